# Rendered from helm/rechain-dao; k8s/README.md says how. Change the chart or the values, not this.
---
# Source: rechain-dao/templates/servicemonitor.yaml
# One for all services: it takes every Service of the release that has the management port, which is the headless ones.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: dao
  namespace: dao
  labels:
    app.kubernetes.io/name: rechain-dao
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: monitoring
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: rechain-dao-0.0.0-dev
spec:
  # The name of the service becomes the label "job".
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels:
      app.kubernetes.io/instance: dao
      app.kubernetes.io/component: service
  endpoints:
    - port: management
      path: /q/metrics
      interval: 15s
      # The operator's label "service" displaces that of the gateway, which alerts and dashboards need.
      metricRelabelings:
        - {action: replace, sourceLabels: [exported_service], regex: (.+), targetLabel: service}
