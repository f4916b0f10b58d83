{{- with .Values.ingress }}
{{- if .enabled }}
{{- include "rechain-dao.validate.ingress" $ }}
{{- $class := include "rechain-dao.ingress.class" $ }}
{{- /* The cluster's default may be nginx. Other controllers ignore its annotations. */}}
{{- $annotations := include (ternary "rechain-dao.ingress.alb" "rechain-dao.ingress.nginx" (eq $class "alb")) $ | fromYaml }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "rechain-dao.gateway" $ }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "rechain-dao.labels" (list $ "gateway" "ingress") | nindent 4 }}
  annotations: {{- merge (deepCopy .annotations) $annotations | toYaml | nindent 4 }}
spec:
  {{- with $class }}
  ingressClassName: {{ . }}
  {{- end }}
  {{- if and .tls.enabled .tls.secretName }}
  tls:
    - secretName: {{ .tls.secretName }}
      hosts: {{- toYaml .hosts | nindent 8 }}
  {{- end }}
  rules:
    {{- range .hosts | default (list "") }}
    - {{ with . }}host: {{ . | quote }}
      {{ end }}http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ include "rechain-dao.gateway" $ }}
                port: {name: http}
    {{- end }}
{{- end }}
{{- end }}
