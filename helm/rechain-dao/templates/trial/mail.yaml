{{- if include "dao-service.catchesMail" . }}
{{- $who := list . "mail" "mail" }}
{{- $image := dict "repository" .Values.trial.mail.image.repository "tag" .Values.trial.mail.image.tag }}
# The page with the mails listens on loopback, because their links sign people in: only a port-forward reaches it.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-mail
  namespace: {{ .Release.Namespace }}
  labels: {{- include "rechain-dao.labels" $who | nindent 4 }}
spec:
  selector: {{- include "rechain-dao.selector" $who | nindent 4 }}
  ports:
    - {name: smtp, port: 2525, targetPort: smtp}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-mail
  namespace: {{ .Release.Namespace }}
  labels: {{- include "rechain-dao.labels" $who | nindent 4 }}
spec:
  # The mails are in its memory.
  replicas: 1
  strategy: {type: Recreate}
  revisionHistoryLimit: 3
  selector:
    matchLabels: {{- include "rechain-dao.selector" $who | nindent 6 }}
  template:
    metadata:
      labels: {{- include "rechain-dao.labels" $who | nindent 8 }}
    spec:
      {{- include "rechain-dao.trial.podSecurity" 10001 | nindent 6 }}
      {{- with .Values.global.image.pullSecrets }}
      imagePullSecrets: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: mail
          image: {{ include "dao-service.image" (dict "Values" (dict "global" .Values.global "image" $image) "Chart" .Chart) }}
          imagePullPolicy: {{ .Values.global.image.pullPolicy }}
          securityContext: {{- include "rechain-dao.trial.containerSecurity" . | nindent 12 }}
          ports:
            - {name: smtp, containerPort: 2525}
          readinessProbe:
            tcpSocket: {port: smtp}
            periodSeconds: 5
          resources: {{- toYaml .Values.trial.mail.resources | nindent 12 }}
{{- end }}
