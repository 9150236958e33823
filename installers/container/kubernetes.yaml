# A three-server ensemble. Clients in the same namespace connect to zookeeper:2181, without authentication.
# Push the image to your registry and set `image` below. Then run:
#   kubectl apply -f installers/container/kubernetes.yaml
apiVersion: v1
kind: Service
metadata: {name: zookeeper-headless}
spec:
  clusterIP: None
  publishNotReadyAddresses: true # The servers must find each other before any of them is ready.
  selector: {app.kubernetes.io/name: zookeeper}
  ports: [{name: client, port: 2181}, {name: quorum, port: 2888}, {name: election, port: 3888}]
---
apiVersion: v1
kind: Service
metadata: {name: zookeeper}
spec:
  selector: {app.kubernetes.io/name: zookeeper}
  ports: [{name: client, port: 2181}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: zookeeper}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: zookeeper}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: zookeeper}
spec:
  replicas: 3 # ZOO_SERVERS must list every replica.
  serviceName: zookeeper-headless
  podManagementPolicy: Parallel # The first server cannot become ready without a second one.
  selector:
    matchLabels: {app.kubernetes.io/name: zookeeper}
  template:
    metadata:
      labels: {app.kubernetes.io/name: zookeeper}
    spec:
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, runAsUser: 1000, runAsGroup: 1000, fsGroup: 1000, seccompProfile: {type: RuntimeDefault}}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: zookeeper}
      containers:
        - name: zookeeper
          image: registry.example/vivarium:0.1.0
          command: [bash, -c, "ZOO_MY_ID=$((${HOSTNAME##*-} + 1)) exec /docker-entrypoint.sh zkServer.sh start-foreground"]
          env:
            - name: ZOO_SERVERS
              value: >-
                server.1=zookeeper-0.zookeeper-headless:2888:3888;2181
                server.2=zookeeper-1.zookeeper-headless:2888:3888;2181
                server.3=zookeeper-2.zookeeper-headless:2888:3888;2181
            - {name: ZOO_LISTEN_ALLIPS_ENABLED, value: "yes"} # DNS may still return the previous pod's address.
            - {name: ZOO_DATA_LOG_DIR, value: /data/log}
            - {name: ZOO_AUTOPURGE_PURGEINTERVAL, value: "1"}
          ports: [{name: client, containerPort: 2181}, {name: admin, containerPort: 8080}]
          # Only readiness requires a quorum, because restarting a server does not restore one.
          startupProbe: {httpGet: {path: /commands/ruok, port: admin}, periodSeconds: 2, failureThreshold: 300}
          livenessProbe: {httpGet: {path: /commands/ruok, port: admin}, timeoutSeconds: 5, failureThreshold: 6}
          readinessProbe: {exec: {command: [zkServer.sh, status]}, periodSeconds: 5, timeoutSeconds: 5}
          resources:
            requests: {cpu: 100m, memory: 256Mi}
          securityContext: {readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          volumeMounts: [{name: data, mountPath: /data}, {name: conf, mountPath: /conf}]
      volumes: [{name: conf, emptyDir: {}}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 8Gi}
