# Takes a backup every night and keeps the newest 14. Apply it in the same namespace as synod.yaml. The volume should
# not share disks with the members.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: synod-backups
  labels: {app: synod-backup}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 50Gi}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: synod-backup
  labels: {app: synod-backup}
spec:
  schedule: "15 2 * * *"
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 3600
  jobTemplate:
    spec:
      backoffLimit: 3
      # An incomplete backup fails the job. Retries would only fill the volume with more of them.
      podFailurePolicy:
        rules:
          - action: FailJob
            onExitCodes: {operator: In, values: [5]}
      template:
        metadata:
          labels: {app: synod-backup}
        spec:
          restartPolicy: Never
          securityContext:
            runAsNonRoot: true
            runAsUser: 800
            runAsGroup: 800
            fsGroup: 800
            seccompProfile: {type: RuntimeDefault}
          containers:
            - name: backup
              image: synod:2.0.0
              args: [backup, --config, /etc/synod/config/synod.properties, --keep, "14", /backups]
              env:
                - {name: SYNOD_JAVA_OPTS, value: -Xmx256m}
              resources:
                requests: {cpu: 100m, memory: 512Mi}
                limits: {memory: 1Gi}
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: {drop: [ALL]}
              volumeMounts:
                - {name: backups, mountPath: /backups}
                - {name: config, mountPath: /etc/synod/config}
                - {name: keys, mountPath: /etc/synod/keys}
                - {name: tmp, mountPath: /tmp}
          volumes:
            - name: backups
              persistentVolumeClaim: {claimName: synod-backups}
            - name: config
              configMap: {name: synod}
            - name: keys
              secret: {secretName: synod-keys, defaultMode: 0440}
            - name: tmp
              emptyDir: {}
