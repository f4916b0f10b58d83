# Rendered from helm/rechain-dao; k8s/README.md says how. Change the chart or the values, not this.
---
# Source: rechain-dao/templates/tests/networkpolicy.yaml
# The test pod reaches what it asks, and nothing else. Not a hook: it has to be there before the pod.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: dao-test
  namespace: dao
  labels:
    app.kubernetes.io/name: rechain-dao
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: test
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: rechain-dao-0.0.0-dev
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: dao
      app.kubernetes.io/component: test
  policyTypes: [Egress]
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
              app.kubernetes.io/component: service
      ports: [{protocol: TCP, port: 8080}, {protocol: TCP, port: 9000}]
