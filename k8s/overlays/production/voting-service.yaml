# Rendered from helm/rechain-dao; k8s/README.md says how. Change the chart or the values, not this.
---
# Source: rechain-dao/charts/voting-service/templates/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: dao-voting-service
  namespace: dao
  labels:
    app.kubernetes.io/name: voting-service
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: service
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: voting-service-0.0.0-dev
spec:
  revisionHistoryLimit: 5
  minReadySeconds: 15
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels:
      app.kubernetes.io/name: voting-service
      app.kubernetes.io/instance: dao
      app.kubernetes.io/component: service
  template:
    metadata:
      labels:
        app.kubernetes.io/name: voting-service
        app.kubernetes.io/instance: dao
        app.kubernetes.io/component: service
        app.kubernetes.io/version: "dev"
        app.kubernetes.io/part-of: rechain-dao
        app.kubernetes.io/managed-by: Kustomize
        helm.sh/chart: voting-service-0.0.0-dev
    spec:
      serviceAccountName: dao-voting-service
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      priorityClassName: dao-serving
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: voting-service
              app.kubernetes.io/instance: dao
              app.kubernetes.io/component: service
          matchLabelKeys: [pod-template-hash]
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: voting-service
              app.kubernetes.io/instance: dao
              app.kubernetes.io/component: service
          matchLabelKeys: [pod-template-hash]
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: voting-service
                    app.kubernetes.io/instance: dao
                    app.kubernetes.io/component: service
      terminationGracePeriodSeconds: 40
      initContainers:
        -
          name: migrate
          image: registry.example.org/rechain-dao/voting-service:dev
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            runAsNonRoot: true
            capabilities: {drop: [ALL]}
          env:
            - {name: QUARKUS_INIT_AND_EXIT, value: "true"}
            - {name: DAO_DB_MIGRATE_AT_START, value: "true"}
            - {name: DAO_LOG_JSON, value: "true"}
            - {name: JAVA_OPTS_APPEND, value: "-Xmx128m"}
            - name: DAO_DB_OWNER_USERNAME
              valueFrom:
                secretKeyRef: {name: "dao-voting-owner", key: "username"}
            - name: DAO_DB_OWNER_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-voting-owner", key: "password"}
            - {name: DAO_USER_SERVICE_URL, value: "http://dao-user-service:8080"}
            - {name: DAO_PROPOSAL_SERVICE_URL, value: "http://dao-proposal-service:8080"}
            - {name: DAO_DB_PRIMARY_URL, value: "jdbc:mysql://voting-primary.example.org:3306/voting"}
            - {name: DAO_DB_REPLICA_URL, value: "jdbc:mysql://voting-replica.example.org:3306/voting"}
            - {name: DAO_DB_POOL, value: "4"}
            - {name: DAO_DB_REPLICA_POOL, value: "4"}
            - name: DAO_DB_USERNAME
              valueFrom:
                secretKeyRef: {name: "dao-voting-app", key: "username"}
            - name: DAO_DB_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-voting-app", key: "password"}
            - name: DAO_DB_REPLICA_USERNAME
              valueFrom:
                secretKeyRef: {name: "dao-voting-read", key: "username"}
            - name: DAO_DB_REPLICA_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-voting-read", key: "password"}
            - name: DAO_REDIS_URL
              valueFrom:
                secretKeyRef: {name: "dao-redis", key: "url"}
            - {name: DAO_KAFKA_BOOTSTRAP, value: "kafka-1.example.org:9092,kafka-2.example.org:9092,kafka-3.example.org:9092"}
            - name: DAO_INTERNAL_SECRET
              valueFrom:
                secretKeyRef: {name: "dao-internal", key: "internal"}
            - name: DAO_PUBLIC_LOG_SECRET
              valueFrom:
                secretKeyRef: {name: "dao-internal", key: "public-log", optional: true}
            - name: DAO_SECRET_BALLOTS_SECRETS
              valueFrom:
                secretKeyRef: {name: "dao-internal", key: "secret-ballots", optional: true}
          resources:
            limits:
              cpu: "2"
              memory: 384Mi
            requests:
              cpu: 100m
              memory: 384Mi
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      containers:
        - name: voting-service
          image: registry.example.org/rechain-dao/voting-service:dev
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            runAsNonRoot: true
            capabilities: {drop: [ALL]}
          ports:
            - {name: http, containerPort: 8080}
            - {name: management, containerPort: 9000}
          env:
            - {name: DAO_LOG_JSON, value: "true"}
            - {name: DAO_WARM_UP_TIME, value: "4s"}
            - {name: DAO_SHUTDOWN_DELAY, value: "5s"}
            - {name: DAO_SHUTDOWN_TIMEOUT, value: "20s"}
            - {name: DAO_USER_SERVICE_URL, value: "http://dao-user-service:8080"}
            - {name: DAO_PROPOSAL_SERVICE_URL, value: "http://dao-proposal-service:8080"}
            - {name: DAO_DB_PRIMARY_URL, value: "jdbc:mysql://voting-primary.example.org:3306/voting"}
            - {name: DAO_DB_REPLICA_URL, value: "jdbc:mysql://voting-replica.example.org:3306/voting"}
            - {name: DAO_DB_POOL, value: "4"}
            - {name: DAO_DB_REPLICA_POOL, value: "4"}
            - name: DAO_DB_USERNAME
              valueFrom:
                secretKeyRef: {name: "dao-voting-app", key: "username"}
            - name: DAO_DB_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-voting-app", key: "password"}
            - name: DAO_DB_REPLICA_USERNAME
              valueFrom:
                secretKeyRef: {name: "dao-voting-read", key: "username"}
            - name: DAO_DB_REPLICA_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-voting-read", key: "password"}
            - name: DAO_REDIS_URL
              valueFrom:
                secretKeyRef: {name: "dao-redis", key: "url"}
            - {name: DAO_KAFKA_BOOTSTRAP, value: "kafka-1.example.org:9092,kafka-2.example.org:9092,kafka-3.example.org:9092"}
            - name: DAO_INTERNAL_SECRET
              valueFrom:
                secretKeyRef: {name: "dao-internal", key: "internal"}
            - name: DAO_PUBLIC_LOG_SECRET
              valueFrom:
                secretKeyRef: {name: "dao-internal", key: "public-log", optional: true}
            - name: DAO_SECRET_BALLOTS_SECRETS
              valueFrom:
                secretKeyRef: {name: "dao-internal", key: "secret-ballots", optional: true}
            - {name: DAO_PUBLIC_URL, value: "https://dao.example.org"}
            - {name: DAO_OTEL_ENABLED, value: "true"}
            - {name: DAO_OTEL_ENDPOINT, value: "http://otel-collector.monitoring:4318"}
            - {name: DAO_OTEL_SAMPLE_RATIO, value: "0.05"}
            - {name: DAO_METRICS_OTLP_ENABLED, value: "false"}
          livenessProbe:
            httpGet: {path: /q/health/live, port: management}
            failureThreshold: 3
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /q/health/ready, port: management}
            failureThreshold: 2
            periodSeconds: 2
            timeoutSeconds: 2
          startupProbe:
            httpGet: {path: /q/health/started, port: management}
            failureThreshold: 180
            periodSeconds: 1
            timeoutSeconds: 2
          lifecycle:
            preStop:
              sleep: {seconds: 5}
          resources:
            limits:
              cpu: "2"
              memory: 640Mi
            requests:
              cpu: "1"
              memory: 640Mi
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          emptyDir: {sizeLimit: 256Mi}
---
# Source: rechain-dao/charts/voting-service/templates/hpa.yaml
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: dao-voting-service
  namespace: dao
  labels:
    app.kubernetes.io/name: voting-service
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: service
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: voting-service-0.0.0-dev
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: dao-voting-service
  minReplicas: 3
  maxReplicas: 12
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: 70}
    - type: Pods
      pods:
        metric: {name: http_server_requests_per_second}
        target: {type: AverageValue, averageValue: "340"}
    - type: Pods
      pods:
        metric: {name: kafka_consumer_records_lag}
        target: {type: AverageValue, averageValue: "500"}
    - type: External
      external:
        metric:
          name: dao_outbox_oldest_age_seconds
          selector:
            matchLabels: {application: voting-service}
        target: {type: Value, value: "10"}
  behavior:
    scaleDown:
      policies:
      - periodSeconds: 60
        type: Pods
        value: 1
      selectPolicy: Min
      stabilizationWindowSeconds: 300
    scaleUp:
      policies:
      - periodSeconds: 15
        type: Percent
        value: 100
      - periodSeconds: 15
        type: Pods
        value: 2
      selectPolicy: Max
      stabilizationWindowSeconds: 0
---
# Source: rechain-dao/charts/voting-service/templates/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: dao-voting-service
  namespace: dao
  labels:
    app.kubernetes.io/name: voting-service
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: service
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: voting-service-0.0.0-dev
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: voting-service
      app.kubernetes.io/instance: dao
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{protocol: TCP, port: http}]
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/name: gateway
              app.kubernetes.io/component: service
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/name: user-service
              app.kubernetes.io/component: service
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/name: notification-service
              app.kubernetes.io/component: service
    # helm test
    - ports: [{protocol: TCP, port: http}, {protocol: TCP, port: management}]
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/component: test
    - ports: [{protocol: TCP, port: management}]
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/name: gateway
              app.kubernetes.io/component: service
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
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
              app.kubernetes.io/name: user-service
              app.kubernetes.io/component: service
      ports:
        - {protocol: TCP, port: 8080}
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/name: proposal-service
              app.kubernetes.io/component: service
      ports:
        - {protocol: TCP, port: 8080}
    - to:
        - ipBlock:
            cidr: 10.20.0.0/24
      ports:
        - {protocol: TCP, port: 3306}
    - to:
        - ipBlock:
            cidr: 10.20.2.0/24
      ports:
        - {protocol: TCP, port: 9092}
    - to:
        - ipBlock:
            cidr: 10.20.1.0/24
      ports:
        - {protocol: TCP, port: 6379}
    - to:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - {protocol: TCP, port: 4317}
        - {protocol: TCP, port: 4318}
        - {protocol: TCP, port: 443}
---
# Source: rechain-dao/charts/voting-service/templates/pdb.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: dao-voting-service
  namespace: dao
  labels:
    app.kubernetes.io/name: voting-service
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: service
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: voting-service-0.0.0-dev
spec:
  minAvailable: 2
  # A pod that is not ready holds no drain up.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: voting-service
      app.kubernetes.io/instance: dao
      app.kubernetes.io/component: service
