# Rendered from helm/rechain-dao; k8s/README.md says how. Change the chart or the values, not this.
---
# Source: rechain-dao/templates/trial/mail.yaml
# The page with the mails listens on loopback, because their links sign people in: only a port-forward reaches it.
apiVersion: v1
kind: Service
metadata:
  name: dao-mail
  namespace: dao
  labels:
    app.kubernetes.io/name: mail
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: mail
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: rechain-dao-0.0.0-dev
spec:
  selector:
    app.kubernetes.io/name: mail
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: mail
  ports:
    - {name: smtp, port: 2525, targetPort: smtp}
---
# Source: rechain-dao/templates/trial/mail.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: dao-mail
  namespace: dao
  labels:
    app.kubernetes.io/name: mail
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: mail
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: rechain-dao-0.0.0-dev
spec:
  # The mails are in its memory.
  replicas: 1
  strategy: {type: Recreate}
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: mail
      app.kubernetes.io/instance: dao
      app.kubernetes.io/component: mail
  template:
    metadata:
      labels:
        app.kubernetes.io/name: mail
        app.kubernetes.io/instance: dao
        app.kubernetes.io/component: mail
        app.kubernetes.io/version: "dev"
        app.kubernetes.io/part-of: rechain-dao
        app.kubernetes.io/managed-by: Kustomize
        helm.sh/chart: rechain-dao-0.0.0-dev
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: mail
          image: rechain-dao/mail-catcher:dev
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            runAsNonRoot: true
            capabilities: {drop: [ALL]}
          ports:
            - {name: smtp, containerPort: 2525}
          readinessProbe:
            tcpSocket: {port: smtp}
            periodSeconds: 5
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 10m
              memory: 256Mi
---
# Source: rechain-dao/templates/trial/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: dao-mail
  namespace: dao
  labels:
    app.kubernetes.io/name: mail
    app.kubernetes.io/instance: dao
    app.kubernetes.io/component: mail
    app.kubernetes.io/version: "dev"
    app.kubernetes.io/part-of: rechain-dao
    app.kubernetes.io/managed-by: Kustomize
    helm.sh/chart: rechain-dao-0.0.0-dev
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: dao
      app.kubernetes.io/component: mail
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{protocol: TCP, port: 2525}]
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: dao
            matchExpressions:
              - {key: app.kubernetes.io/name, operator: In, values: [notification-service]}
