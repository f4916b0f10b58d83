# Rendered from helm/rechain-dao; k8s/README.md says how. Change the chart or the values, not this.
---
# Source: rechain-dao/templates/trial/kafka.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: dao-kafka
  namespace: dao
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: kafka
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: rechain-dao-0.0.0-dev
spec:
  serviceName: dao-kafka
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: kafka
      app.kubernetes.io/instance: dao
      app.kubernetes.io/component: kafka
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kafka
        app.kubernetes.io/instance: dao
        app.kubernetes.io/component: kafka
        app.kubernetes.io/version: "dev"
        app.kubernetes.io/part-of: rechain-dao
        app.kubernetes.io/managed-by: Kustomize
        helm.sh/chart: rechain-dao-0.0.0-dev
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      terminationGracePeriodSeconds: 60
      containers:
        - name: kafka
          image: apache/kafka:4.1.1
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            runAsNonRoot: true
            capabilities: {drop: [ALL]}
          env:
            - {name: KAFKA_NODE_ID, value: "1"}
            - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
            - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://dao-kafka:9092"}
            - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
            - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@localhost:9093"}
            - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT"}
            - {name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data/log}
            - {name: KAFKA_NUM_PARTITIONS, value: "6"}
            - {name: KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS, value: "3"}
            - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
            - {name: KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR, value: "1"}
            - {name: KAFKA_TRANSACTION_STATE_LOG_MIN_ISR, value: "1"}
            - {name: KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS, value: "0"}
            - {name: KAFKA_HEAP_OPTS, value: "-Xms256m -Xmx384m"}
          ports:
            - {name: kafka, containerPort: 9092}
          startupProbe:
            tcpSocket: {port: kafka}
            periodSeconds: 2
            failureThreshold: 90
          readinessProbe:
            tcpSocket: {port: kafka}
            periodSeconds: 5
          livenessProbe:
            tcpSocket: {port: kafka}
            periodSeconds: 15
            timeoutSeconds: 5
            failureThreshold: 4
          resources:
            limits:
              memory: 768Mi
            requests:
              cpu: 100m
              memory: 768Mi
          volumeMounts:
            - {name: data, mountPath: /var/lib/kafka/data}
            - {name: config, mountPath: /opt/kafka/config}
            - {name: logs, mountPath: /opt/kafka/logs}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: config
          emptyDir: {sizeLimit: 16Mi}
        - name: logs
          emptyDir: {sizeLimit: 64Mi}
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}
---
# Source: rechain-dao/templates/trial/kafka.yaml
apiVersion: v1
kind: Service
metadata:
  name: dao-kafka
  namespace: dao
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: kafka
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: rechain-dao-0.0.0-dev
spec:
  # The broker has to reach itself by the name it gives to clients, before it is ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: kafka
  ports:
    - {name: kafka, port: 9092, targetPort: kafka}
---
# Source: rechain-dao/templates/trial/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: dao-kafka
  namespace: dao
  labels:
    app.kubernetes.io/name: kafka
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: kafka
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: rechain-dao-0.0.0-dev
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: dao
      app.kubernetes.io/component: kafka
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{protocol: TCP, port: 9092}]
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
            matchExpressions:
              - {key: app.kubernetes.io/name, operator: In, values: [user-service, proposal-service, voting-service, notification-service, media-service]}
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/component: kafka
  egress:
    - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: kube-system
      ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/component: kafka
      ports: [{protocol: TCP, port: 9092}]
