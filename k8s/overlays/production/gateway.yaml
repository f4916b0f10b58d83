# Rendered from helm/rechain-dao; k8s/README.md says how. Change the chart or the values, not this.
---
# Source: rechain-dao/charts/gateway/templates/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: dao-gateway
  namespace: dao
  labels:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: service
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: gateway-0.0.0-dev
spec:
  revisionHistoryLimit: 5
  minReadySeconds: 15
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels:
      app.kubernetes.io/name: gateway
      app.kubernetes.io/instance: dao
      app.kubernetes.io/component: service
  template:
    metadata:
      labels:
        app.kubernetes.io/name: gateway
        app.kubernetes.io/instance: dao
        app.kubernetes.io/component: service
        app.kubernetes.io/version: "dev"
        app.kubernetes.io/part-of: rechain-dao
        app.kubernetes.io/managed-by: Kustomize
        helm.sh/chart: gateway-0.0.0-dev
    spec:
      serviceAccountName: dao-gateway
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
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: gateway
              app.kubernetes.io/instance: dao
              app.kubernetes.io/component: service
          matchLabelKeys: [pod-template-hash]
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: gateway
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
                    app.kubernetes.io/name: gateway
                    app.kubernetes.io/instance: dao
                    app.kubernetes.io/component: service
      terminationGracePeriodSeconds: 40
      containers:
        - name: gateway
          image: registry.example.org/rechain-dao/gateway:dev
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
            - {name: DAO_GATEWAY_HTTP_DRAIN_TIMEOUT, value: "20s"}
            - {name: DAO_GATEWAY_FORWARDED_TRUSTED_PROXIES, value: "10.0.0.0/8"}
            - {name: DAO_GATEWAY_MEDIA_SERVICE, value: "dns:http://dao-media-service-headless:8080"}
            - {name: DAO_GATEWAY_NOTIFICATION_SERVICE, value: "dns:http://dao-notification-service-headless:8080"}
            - {name: DAO_GATEWAY_PROPOSAL_SERVICE, value: "dns:http://dao-proposal-service-headless:8080"}
            - {name: DAO_GATEWAY_USER_SERVICE, value: "dns:http://dao-user-service-headless:8080"}
            - {name: DAO_GATEWAY_VOTING_SERVICE, value: "dns:http://dao-voting-service-headless:8080"}
            - name: DAO_REDIS_URL
              valueFrom:
                secretKeyRef: {name: "dao-redis", key: "url"}
            - name: DAO_INTERNAL_SECRET
              valueFrom:
                secretKeyRef: {name: "dao-internal", key: "internal"}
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
              memory: 384Mi
            requests:
              cpu: "1"
              memory: 384Mi
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          emptyDir: {sizeLimit: 256Mi}
---
# Source: rechain-dao/charts/gateway/templates/hpa.yaml
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: dao-gateway
  namespace: dao
  labels:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: service
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: gateway-0.0.0-dev
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: dao-gateway
  minReplicas: 3
  maxReplicas: 9
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: 70}
    - type: Pods
      pods:
        metric: {name: http_server_requests_per_second}
        target: {type: AverageValue, averageValue: "1090"}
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
# Source: rechain-dao/charts/gateway/templates/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: dao-gateway
  namespace: dao
  labels:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: service
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: gateway-0.0.0-dev
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: gateway
      app.kubernetes.io/instance: dao
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{protocol: TCP, port: http}]
      from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: traefik
    # helm test
    - ports: [{protocol: TCP, port: http}, {protocol: TCP, port: management}]
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/component: test
    - ports: [{protocol: TCP, port: management}]
      from:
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
        - {protocol: TCP, port: 9000}
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/name: proposal-service
              app.kubernetes.io/component: service
      ports:
        - {protocol: TCP, port: 8080}
        - {protocol: TCP, port: 9000}
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/name: voting-service
              app.kubernetes.io/component: service
      ports:
        - {protocol: TCP, port: 8080}
        - {protocol: TCP, port: 9000}
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/name: notification-service
              app.kubernetes.io/component: service
      ports:
        - {protocol: TCP, port: 8080}
        - {protocol: TCP, port: 9000}
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
              app.kubernetes.io/name: media-service
              app.kubernetes.io/component: service
      ports:
        - {protocol: TCP, port: 8080}
        - {protocol: TCP, port: 9000}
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
# Source: rechain-dao/templates/ingress.yaml
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: dao-gateway
  namespace: dao
  labels:
    app.kubernetes.io/name: gateway
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: ingress
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: rechain-dao-0.0.0-dev
  annotations:
    nginx.ingress.kubernetes.io/enable-access-log: "false"
    nginx.ingress.kubernetes.io/proxy-body-size: 12m
    nginx.ingress.kubernetes.io/proxy-buffer-size: 24k
    nginx.ingress.kubernetes.io/proxy-buffering: "off"
    nginx.ingress.kubernetes.io/proxy-busy-buffers-size: 24k
    nginx.ingress.kubernetes.io/proxy-connect-timeout: "2"
    nginx.ingress.kubernetes.io/proxy-next-upstream: "off"
    nginx.ingress.kubernetes.io/proxy-read-timeout: "75"
    nginx.ingress.kubernetes.io/proxy-request-buffering: "off"
    nginx.ingress.kubernetes.io/proxy-send-timeout: "75"
    nginx.ingress.kubernetes.io/ssl-redirect: "true"
spec:
  tls:
    - secretName: dao-tls
      hosts:
        - dao.example.org
  rules:
    - host: "dao.example.org"
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: dao-gateway
                port: {name: http}
