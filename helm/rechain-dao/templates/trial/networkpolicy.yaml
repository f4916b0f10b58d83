{{- if and .Values.global.trial.enabled .Values.global.networkPolicy.enabled }}
{{- $ports := dict "mysql-primary" 3306 "mysql-replica" 3306 "redis" 6379 "kafka" 9092 }}
{{- if include "dao-service.catchesMail" . }}
{{- $_ := set $ports "mail" 2525 }}
{{- end }}
{{- range $component, $port := $ports }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $.Release.Name }}-{{ $component }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "rechain-dao.labels" (list $ (first (splitList "-" $component)) $component) | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: {{ $.Release.Name }}
      app.kubernetes.io/component: {{ $component }}
  policyTypes: [Ingress, Egress]
  ingress:
    - ports: [{protocol: TCP, port: {{ $port }}}]
      from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: {{ $.Release.Name }}
            matchExpressions:
              {{- if eq $component "mail" }}
              - {key: app.kubernetes.io/name, operator: In, values: [notification-service]}
              {{- else }}
              - {key: app.kubernetes.io/name, operator: In, values: [user-service, proposal-service, voting-service, notification-service, media-service{{ ternary ", gateway" "" (eq $component "redis") }}]}
              {{- end }}
        {{- if eq $component "mysql-primary" }}
        {{- include "dao-service.peerByComponent" (list $ "mysql-replica") | nindent 8 }}
        {{- end }}
        {{- if eq $component "kafka" }}
        {{- include "dao-service.peerByComponent" (list $ "kafka") | nindent 8 }}
        {{- end }}
  {{- if has $component (list "mysql-replica" "kafka") }}
  egress:
    - to: {{- toYaml $.Values.global.networkPolicy.dns.to | nindent 8 }}
      ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]
    {{- $peer := ternary "kafka" "mysql-primary" (eq $component "kafka") }}
    - to: {{- include "dao-service.peerByComponent" (list $ $peer) | nindent 8 }}
      ports: [{protocol: TCP, port: {{ $port }}}]
  {{- end }}
{{- end }}
{{- end }}
