# Rendered from helm/rechain-dao; k8s/README.md says how. Change the chart or the values, not this.
---
# Source: rechain-dao/charts/media-service/templates/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: dao-media-service
  namespace: dao
  labels:
    app.kubernetes.io/name: media-service
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: service
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: media-service-0.0.0-dev
spec:
  replicas: 1
  revisionHistoryLimit: 5
  minReadySeconds: 15
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels:
      app.kubernetes.io/name: media-service
      app.kubernetes.io/instance: dao
      app.kubernetes.io/component: service
  template:
    metadata:
      labels:
        app.kubernetes.io/name: media-service
        app.kubernetes.io/instance: dao
        app.kubernetes.io/component: service
        app.kubernetes.io/version: "dev"
        app.kubernetes.io/part-of: rechain-dao
        app.kubernetes.io/managed-by: Kustomize
        helm.sh/chart: media-service-0.0.0-dev
    spec:
      serviceAccountName: dao-media-service
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: media-service
                  app.kubernetes.io/instance: dao
                  app.kubernetes.io/component: service
      terminationGracePeriodSeconds: 40
      containers:
        - name: media-service
          image: rechain-dao/media-service:dev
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
            - {name: JAVA_OPTS_APPEND, value: "-XX:MaxRAMPercentage=20"}
            - {name: DAO_USER_SERVICE_URL, value: "http://dao-user-service:8080"}
            - {name: DAO_PROPOSAL_SERVICE_URL, value: "http://dao-proposal-service:8080"}
            - {name: DAO_DB_PRIMARY_URL, value: "jdbc:mysql://dao-mysql-primary:3306/media"}
            - {name: DAO_DB_REPLICA_URL, value: "jdbc:mysql://dao-mysql-replica:3306/media"}
            - {name: DAO_DB_POOL, value: "4"}
            - {name: DAO_DB_REPLICA_POOL, value: "4"}
            - {name: DAO_DB_USERNAME, value: "media_app"}
            - name: DAO_DB_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "media-app"}
            - {name: DAO_DB_REPLICA_USERNAME, value: "media_read"}
            - name: DAO_DB_REPLICA_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "media-read"}
            - {name: DAO_REDIS_URL, value: "redis://dao-redis:6379"}
            - {name: DAO_KAFKA_BOOTSTRAP, value: "dao-kafka:9092"}
            - {name: DAO_DB_MIGRATE_AT_START, value: "true"}
            - {name: DAO_DB_OWNER_USERNAME, value: "media_owner"}
            - name: DAO_DB_OWNER_PASSWORD
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "media-owner"}
            - name: DAO_INTERNAL_SECRET
              valueFrom:
                secretKeyRef: {name: "dao-trial", key: "internal"}
            - {name: DAO_MEDIA_STORE, value: folder}
            - {name: DAO_MEDIA_FOLDER, value: /media}
            - {name: DAO_PUBLIC_URL, value: "http://localhost:8080"}
            - {name: DAO_OTEL_ENABLED, value: "false"}
            - {name: DAO_METRICS_OTLP_ENABLED, value: "false"}
            - {name: DAO_MEDIA_DECODERS_PROCESSES, value: "1"}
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
              memory: 1280Mi
            requests:
              cpu: 50m
              memory: 1280Mi
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: media, mountPath: /media, subPath: media}
      volumes:
        - name: tmp
          emptyDir: {sizeLimit: 2560Mi}
        - name: media
          persistentVolumeClaim: {claimName: "dao-media"}
---
# Source: rechain-dao/charts/media-service/templates/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: dao-media-service
  namespace: dao
  labels:
    app.kubernetes.io/name: media-service
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: service
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: media-service-0.0.0-dev
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: media-service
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
---
# Source: rechain-dao/templates/trial/media.yaml
# Pictures and files. It outlives the release, as the volumes of the databases do.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: dao-media
  namespace: dao
  labels:
    app.kubernetes.io/name: media-service
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: media
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: rechain-dao-0.0.0-dev
  annotations: {helm.sh/resource-policy: keep}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 2Gi}}
