# An idle pod with the volumes of three stopped members and of the backups, for 'synod restore' and 'synod recover'.
# See docs/operating/containers.md. It needs volumes that one node can attach. If they are tied to different zones,
# keep one member's volume at a time.
apiVersion: v1
kind: Pod
metadata:
  name: synod-maintenance
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  securityContext:
    runAsNonRoot: true
    runAsUser: 800
    runAsGroup: 800
    fsGroup: 800
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile: {type: RuntimeDefault}
  containers:
    - name: maintenance
      image: synod:2.0.0
      command: [sleep, infinity]
      resources:
        requests: {cpu: 100m, memory: 1Gi}
        limits: {memory: 2Gi}
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: {drop: [ALL]}
      volumeMounts:
        - {name: data-0, mountPath: /members/0}
        - {name: data-1, mountPath: /members/1}
        - {name: data-2, mountPath: /members/2}
        - {name: backups, mountPath: /backups}
        - {name: config, mountPath: /etc/synod/config}
        - {name: keys, mountPath: /etc/synod/keys}
        - {name: tmp, mountPath: /tmp}
  volumes:
    - name: data-0
      persistentVolumeClaim: {claimName: data-synod-0}
    - name: data-1
      persistentVolumeClaim: {claimName: data-synod-1}
    - name: data-2
      persistentVolumeClaim: {claimName: data-synod-2}
    - name: backups
      persistentVolumeClaim: {claimName: synod-backups}
    - name: config
      configMap: {name: synod}
    - name: keys
      secret: {secretName: synod-keys, defaultMode: 0440}
    - name: tmp
      emptyDir: {}
