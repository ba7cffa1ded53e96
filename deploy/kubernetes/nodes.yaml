# Gives each node a host name, such as dynamo-0.dynamo, even before it is ready, because nodes must find each other to become ready.
apiVersion: v1
kind: Service
metadata:
  name: dynamo
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: dynamo}
  ports:
    - {name: http, port: 9001}
---
# For clients: http://mini-dynamo:9001/kv/hello reaches any node that is ready.
apiVersion: v1
kind: Service
metadata:
  name: mini-dynamo
spec:
  selector: {app: dynamo}
  ports:
    - {name: http, port: 9001}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: dynamo
spec:
  serviceName: dynamo
  replicas: 3 # kustomization.yaml sets the number
  selector:
    matchLabels: {app: dynamo}
  # Nodes need no order. With an ordered policy, Kubernetes could not remove two nodes that have left the ring, because they are not ready.
  podManagementPolicy: Parallel
  # A rolling update restarts the next node as soon as the readiness probe of the last one passes. Hints are on disk and can
  # arrive later. (With this policy, Kubernetes before 1.37 ignores minReadySeconds.)
  template:
    metadata:
      labels: {app: dynamo}
    spec:
      enableServiceLinks: false
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: dynamo}
      containers:
        - name: node
          image: mini-dynamo
          imagePullPolicy: IfNotPresent
          # Replaces the image's command, which is for agents and has a small heap.
          command:
            - java
            - "@/app/java.options"
            - -XX:AOTCache=/app/start.aot
            # The pod has no limit of processors, so Java would otherwise size its threads for the whole machine.
            - -XX:ActiveProcessorCount=2
            # The other half of the memory is for Java itself, and for the cache of files.
            - -XX:MaxRAMPercentage=50
            # With few processors, this collector is cheapest.
            - -XX:+UseSerialGC
            - -jar
            - /app/mini-dynamo.jar
          # Nodes that are not in nodes.json join the nodes that are.
          args:
            - --id=$(POD)
            - --config=/config/nodes.json
            - --join=dynamo-0.dynamo:9001,dynamo-1.dynamo:9001,dynamo-2.dynamo:9001
            - --addr=$(POD).dynamo:9001
            - --listen=0.0.0.0:9001
            - --data-dir=/data
            # A node that stops or leaves reports at once that it is not ready, but serves requests until no clients are sent to it any more.
            - --drain=6s
          env:
            - name: POD
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - name: DYNAMO_SECRET
              valueFrom:
                secretKeyRef: {name: dynamo, key: secret}
            # Without an API token, clients send the secret.
            - name: DYNAMO_API_TOKEN
              valueFrom:
                secretKeyRef: {name: dynamo, key: api-token, optional: true}
            # Only while the secret is changed.
            - name: DYNAMO_OTHER_SECRET
              valueFrom:
                secretKeyRef: {name: dynamo, key: other-secret, optional: true}
          ports:
            - {name: http, containerPort: 9001}
          # Allows up to ten minutes to read the log. A node that waits to join the ring has started but is not ready.
          startupProbe:
            httpGet: {path: /actuator/health/liveness, port: http}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 300
          # A restarted node becomes ready when it answers strict reads too. The nodes of a new cluster wait for each other.
          readinessProbe:
            httpGet: {path: /actuator/health/readiness, port: http}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 2
          livenessProbe:
            httpGet: {path: /actuator/health/liveness, port: http}
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          resources:
            requests: {cpu: 250m, memory: 768Mi}
            limits: {memory: 768Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /config}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: config
          configMap: {name: dynamo}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
---
# Allows only one node to be evicted at a time, so that every key keeps its quorum.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: dynamo
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: dynamo}
