# Rendered from helm/rechain-dao; k8s/README.md says how. Change the chart or the values, not this.
---
# Source: rechain-dao/templates/trial/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: dao-redis
  namespace: dao
  labels:
    app.kubernetes.io/name: redis
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: redis
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: rechain-dao-0.0.0-dev
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: dao
      app.kubernetes.io/component: redis
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{protocol: TCP, port: 6379}]
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
            matchExpressions:
              - {key: app.kubernetes.io/name, operator: In, values: [user-service, proposal-service, voting-service, notification-service, media-service, gateway]}
---
# Source: rechain-dao/templates/trial/redis.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: dao-redis
  namespace: dao
  labels:
    app.kubernetes.io/name: redis
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: redis
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: rechain-dao-0.0.0-dev
spec:
  # Two of them would be two truths.
  replicas: 1
  strategy: {type: Recreate}
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: redis
      app.kubernetes.io/instance: dao
      app.kubernetes.io/component: redis
  template:
    metadata:
      labels:
        app.kubernetes.io/name: redis
        app.kubernetes.io/instance: dao
        app.kubernetes.io/component: redis
        app.kubernetes.io/version: "dev"
        app.kubernetes.io/part-of: rechain-dao
        app.kubernetes.io/managed-by: Kustomize
        helm.sh/chart: rechain-dao-0.0.0-dev
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: redis
          image: redis:8.2
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            runAsNonRoot: true
            capabilities: {drop: [ALL]}
          # Nothing in it may not be lost, so nothing is written down.
          args: [--save, "", --appendonly, "no", --maxmemory, 64mb, --maxmemory-policy, allkeys-lru]
          ports:
            - {name: redis, containerPort: 6379}
          readinessProbe:
            tcpSocket: {port: redis}
            periodSeconds: 5
          livenessProbe:
            tcpSocket: {port: redis}
            periodSeconds: 15
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 20m
              memory: 128Mi
          volumeMounts:
            - {name: data, mountPath: /data}
      volumes:
        - name: data
          emptyDir: {sizeLimit: 64Mi}
---
# Source: rechain-dao/templates/trial/redis.yaml
apiVersion: v1
kind: Service
metadata:
  name: dao-redis
  namespace: dao
  labels:
    app.kubernetes.io/name: redis
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: redis
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: rechain-dao-0.0.0-dev
spec:
  selector:
    app.kubernetes.io/name: redis
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: redis
  ports:
    - {name: redis, port: 6379, targetPort: redis}
