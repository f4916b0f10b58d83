# Rendered from helm/rechain-dao; k8s/README.md says how. Change the chart or the values, not this.
---
# Source: rechain-dao/charts/user-service/templates/pdb.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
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
  maxUnavailable: 1
  # A pod that is not ready holds no drain up.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: user-service
      app.kubernetes.io/instance: dao
      app.kubernetes.io/component: service
---
# Source: rechain-dao/charts/user-service/templates/service-headless.yaml
# Every instance by itself: for the gateway, which balances and asks each whether it is ready, and for Prometheus.
apiVersion: v1
kind: Service
metadata:
  name: dao-user-service-headless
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
  clusterIP: None
  # All instances lose readiness together with the primary, and must still be found for reads (ADR 0014).
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: user-service
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: service
  ports:
    - {name: http, port: 8080, targetPort: http}
    - {name: management, port: 9000, targetPort: management}
---
# Source: rechain-dao/charts/user-service/templates/service.yaml
apiVersion: v1
kind: Service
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
  type: ClusterIP
  selector:
    app.kubernetes.io/name: user-service
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: service
  ports:
    - name: http
      port: 8080
      targetPort: http
---
# Source: rechain-dao/charts/user-service/templates/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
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
automountServiceAccountToken: false
