# A three-member Synod cluster. Set your image and storage size below, then create the key file and apply:
#   synod keys new cluster.keys
#   kubectl create secret generic synod-keys --from-file=cluster.keys
#   kubectl apply -f synod.yaml
# A later change of the pods takes effect only when you run the script next to this file:
#   kubectl apply -f synod.yaml && ./rolling-update
# Clients in the same namespace use
#   --members 0=synod-0.synod:20110,1=synod-1.synod:20110,2=synod-2.synod:20110
# For Kafka clients, enable kafka.listen below. They use bootstrap.servers=synod:9092, and 'synod keys sasl'.
apiVersion: v1
kind: Service
metadata:
  name: synod
  labels: {app: synod}
spec:
  clusterIP: None
  # Members have to find one another before they are ready.
  publishNotReadyAddresses: true
  selector: {app: synod}
  ports:
    - {name: members, port: 20110, protocol: UDP}
    - {name: http, port: 9190}
    - {name: kafka, port: 9092}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: synod
  labels: {app: synod}
data:
  synod.properties: |
    members=0=synod-0.synod:20110,1=synod-1.synod:20110,2=synod-2.synod:20110
    keys=/etc/synod/keys/cluster.keys
    dataDirectory=/var/lib/synod/data
    # A new pod's DNS name takes a few seconds to appear, so a member does not resolve its own name.
    listen=0.0.0.0
    # Serves the probes, the metrics and the status page. The page needs a token from 'synod keys page-token'.
    http=0.0.0.0:9190
    # A member that has lost its volume rejoins automatically.
    autoReplace=true
    # Serves Kafka clients, and enables named logs. Each pod advertises its own name: see args below.
    #kafka.listen=0.0.0.0:9092
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: synod
  labels: {app: synod}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: synod}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: synod
  labels: {app: synod}
spec:
  serviceName: synod
  replicas: 3
  # A member is not ready without a majority, so pods must start together: at first, and after all of them have died.
  podManagementPolicy: Parallel
  # With Parallel, RollingUpdate would stop synod-2 even while synod-0 is down, and it ignores the disruption budget.
  # The script rolling-update replaces the pods instead.
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels: {app: synod}
  template:
    metadata:
      labels: {app: synod}
    spec:
      # A leader transfers leadership before it exits.
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 800
        runAsGroup: 800
        fsGroup: 800
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          # Remove this to try the cluster on a single node.
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: synod}
      topologySpreadConstraints:
        # Three zones let the cluster survive the loss of one. With fewer, the pods still start.
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: synod}
      containers:
        - name: synod
          image: synod:2.0.0
          args:
            - node
            - --service
            - --config=/etc/synod/config/synod.properties
            - --id=$(MEMBER)
            - --set=zone=$(ZONE)
            # Clients in any namespace can resolve this name. It has no effect without kafka.listen.
            - --set=kafka.advertise=synod-$(MEMBER).synod.$(NAMESPACE).svc:9092
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef: {fieldPath: metadata.namespace}
            - name: MEMBER
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}
            # Kubernetes 1.35 and later copy this label from the node. Without it, the member has no zone.
            - name: ZONE
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}
            # This heap holds about 2,400 replicas of named logs. All 16,384 need -Xmx4g, and more memory below.
            - {name: SYNOD_JAVA_OPTS, value: -Xmx512m}
          ports:
            - {name: members, containerPort: 20110, protocol: UDP}
            - {name: http, containerPort: 9190}
            - {name: kafka, containerPort: 9092}
          # A member that is waiting for the others passes this probe.
          livenessProbe:
            httpGet: {path: /livez, port: http}
            initialDelaySeconds: 30
            timeoutSeconds: 5
            failureThreshold: 6
          # The other pods stay ready while one is down. The budget and rolling-update then prevent evictions.
          readinessProbe:
            httpGet: {path: "/readyz?exclude=redundancy", port: http}
            periodSeconds: 2
            timeoutSeconds: 2
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            # The heap, the JVM's own memory, and /dev/shm.
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/synod}
            - {name: config, mountPath: /etc/synod/config}
            - {name: keys, mountPath: /etc/synod/keys}
            - {name: shm, mountPath: /dev/shm}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: config
          configMap: {name: synod}
        - name: keys
          secret: {secretName: synod-keys, defaultMode: 0440}
        # The default of 64 MiB is too small for the connection buffers.
        - name: shm
          emptyDir: {medium: Memory, sizeLimit: 1Gi}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}
