{{- with .Values.monitoring.serviceMonitor }}
{{- if .enabled }}
# One for all services: it takes every Service of the release that has the management port, which is the headless ones.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $.Release.Name }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "rechain-dao.labels" (list $ "rechain-dao" "monitoring") | nindent 4 }}
    {{- with .labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  # The name of the service becomes the label "job".
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels:
      app.kubernetes.io/instance: {{ $.Release.Name }}
      app.kubernetes.io/component: service
  endpoints:
    - port: management
      path: /q/metrics
      interval: {{ .interval }}
      # The operator's label "service" displaces that of the gateway, which alerts and dashboards need.
      metricRelabelings:
        - {action: replace, sourceLabels: [exported_service], regex: (.+), targetLabel: service}
{{- end }}
{{- end }}
