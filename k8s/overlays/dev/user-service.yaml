# Rendered from helm/rechain-dao; k8s/README.md says how. Change the chart or the values, not this.
---
# Source: rechain-dao/charts/user-service/templates/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: dao-user-service
  namespace: dao
  labels:
    app.kubernetes.io/name: user-service
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: service
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: user-service-0.0.0-dev
spec:
  replicas: 1
  revisionHistoryLimit: 5
  minReadySeconds: 15
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels:
      app.kubernetes.io/name: user-service
      app.kubernetes.io/instance: dao
      app.kubernetes.io/component: service
  template:
    metadata:
      labels:
        app.kubernetes.io/name: user-service
        app.kubernetes.io/instance: dao
        app.kubernetes.io/component: service
        app.kubernetes.io/version: "dev"
        app.kubernetes.io/part-of: rechain-dao
        app.kubernetes.io/managed-by: Kustomize
        helm.sh/chart: user-service-0.0.0-dev
    spec:
      serviceAccountName: dao-user-service
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: user-service
              app.kubernetes.io/instance: dao
              app.kubernetes.io/component: service
          matchLabelKeys: [pod-template-hash]
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: user-service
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
                    app.kubernetes.io/name: user-service
                    app.kubernetes.io/instance: dao
                    app.kubernetes.io/component: service
      terminationGracePeriodSeconds: 40
      containers:
        - name: user-service
          image: rechain-dao/user-service:dev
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
            - {name: DAO_WARM_UP_TIME, value: "0s"}
            - {name: DAO_SHUTDOWN_DELAY, value: "5s"}
            - {name: DAO_SHUTDOWN_TIMEOUT, value: "20s"}
            - {name: DAO_PROPOSAL_SERVICE_URL, value: "http://dao-proposal-service:8080"}
            - {name: DAO_VOTING_SERVICE_URL, value: "http://dao-voting-service:8080"}
            - {name: DAO_NOTIFICATION_SERVICE_URL, value: "http://dao-notification-service:8080"}
            - {name: DAO_MEDIA_SERVICE_URL, value: "http://dao-media-service:8080"}
            - {name: DAO_DB_PRIMARY_URL, value: "jdbc:mysql://dao-mysql-primary:3306/users"}
            - {name: DAO_DB_REPLICA_URL, value: "jdbc:mysql://dao-mysql-replica:3306/users"}
            - {name: DAO_DB_POOL, value: "4"}
            - {name: DAO_DB_REPLICA_POOL, value: "4"}
            - {name: DAO_DB_USERNAME, value: "users_app"}
            - name: DAO_DB_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "users-app"}
            - {name: DAO_DB_REPLICA_USERNAME, value: "users_read"}
            - name: DAO_DB_REPLICA_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "users-read"}
            - {name: DAO_REDIS_URL, value: "redis://dao-redis:6379"}
            - {name: DAO_KAFKA_BOOTSTRAP, value: "dao-kafka:9092"}
            - {name: DAO_DB_MIGRATE_AT_START, value: "true"}
            - {name: DAO_DB_OWNER_USERNAME, value: "users_owner"}
            - name: DAO_DB_OWNER_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "users-owner"}
            - name: DAO_INTERNAL_SECRET
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "internal"}
            - name: DAO_TOKENS_KEY_ENCRYPTION_KEY
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "key-encryption"}
            - {name: DAO_PUBLIC_URL, value: "http://localhost:8080"}
            - {name: DAO_OTEL_ENABLED, value: "false"}
            - {name: DAO_METRICS_OTLP_ENABLED, value: "false"}
            - {name: DAO_LOGIN_BY_MAIL, value: "true"}
            - {name: DAO_SESSIONS_SECURE_COOKIE, value: "false"}
            - name: DAO_MIGRATION_CONNECT_RETRIES
              value: "200"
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
            failureThreshold: 600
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
              cpu: 50m
              memory: 640Mi
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          emptyDir: {sizeLimit: 256Mi}
---
# Source: rechain-dao/charts/user-service/templates/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: dao-user-service
  namespace: dao
  labels:
    app.kubernetes.io/name: user-service
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: service
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: user-service-0.0.0-dev
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: user-service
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
              app.kubernetes.io/name: proposal-service
              app.kubernetes.io/component: service
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/name: voting-service
              app.kubernetes.io/component: service
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/name: notification-service
              app.kubernetes.io/component: service
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/name: media-service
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
              app.kubernetes.io/name: proposal-service
              app.kubernetes.io/component: service
      ports:
        - {protocol: TCP, port: 8080}
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/name: voting-service
              app.kubernetes.io/component: service
      ports:
        - {protocol: TCP, port: 8080}
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/name: notification-service
              app.kubernetes.io/component: service
      ports:
        - {protocol: TCP, port: 8080}
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/name: media-service
              app.kubernetes.io/component: service
      ports:
        - {protocol: TCP, port: 8080}
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/component: mysql-primary
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/component: mysql-replica
      ports: [{protocol: TCP, port: 3306}]
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/component: kafka
      ports: [{protocol: TCP, port: 9092}]
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/component: redis
      ports: [{protocol: TCP, port: 6379}]
