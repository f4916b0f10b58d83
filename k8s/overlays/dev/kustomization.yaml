# Rendered from helm/rechain-dao; k8s/README.md says how. Change the chart or the values, not this.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../base
  - gateway.yaml
  - kafka.yaml
  - mail.yaml
  - media-service.yaml
  - mysql.yaml
  - notification-service.yaml
  - proposal-service.yaml
  - redis.yaml
  - user-service.yaml
  - voting-service.yaml
