# Rendered from helm/rechain-dao; k8s/README.md says how. Change the chart or the values, not this.
---
# Source: rechain-dao/templates/networkpolicy.yaml
# Nothing in, nothing out, for every pod of the release; the other policies say what may.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: dao-default-deny
  namespace: dao
  labels:
    app.kubernetes.io/instance: dao
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: rechain-dao-0.0.0-dev
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/instance: dao}
  policyTypes: [Ingress, Egress]
