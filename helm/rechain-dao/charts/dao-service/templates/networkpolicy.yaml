{{- with .Values.global.networkPolicy }}
{{- if .enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "dao-service.fullname" $ }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "dao-service.labels" $ | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "dao-service.selector" $ | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    {{- if $.Values.networkPolicy.public }}
    - ports: [{protocol: TCP, port: http}]
      {{- with $.Values.networkPolicy.publicFrom }}
      from: {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- end }}
    {{- with $.Values.networkPolicy.callers }}
    - ports: [{protocol: TCP, port: http}]
      from:
        {{- range . }}
        {{- include "dao-service.peerByName" (list $ .) | nindent 8 }}
        {{- end }}
    {{- end }}
    # helm test
    - ports: [{protocol: TCP, port: http}, {protocol: TCP, port: management}]
      from: {{- include "dao-service.peerByComponent" (list $ "test") | nindent 8 }}
    {{- if or $.Values.networkPolicy.healthCheckers .metricsFrom $.Values.networkPolicy.managementFrom }}
    - ports: [{protocol: TCP, port: management}]
      from:
        {{- range $.Values.networkPolicy.healthCheckers }}
        {{- include "dao-service.peerByName" (list $ .) | nindent 8 }}
        {{- end }}
        {{- with concat .metricsFrom $.Values.networkPolicy.managementFrom }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    {{- end }}
    {{- with $.Values.networkPolicy.extraIngress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  egress:
    - to: {{- toYaml .dns.to | nindent 8 }}
      ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]
    {{- range $.Values.networkPolicy.calls }}
    - to: {{- include "dao-service.peerByName" (list $ .) | nindent 8 }}
      ports:
        - {protocol: TCP, port: 8080}
        {{- if $.Values.upstreams }}
        - {protocol: TCP, port: 9000}
        {{- end }}
    {{- end }}
    {{- include "dao-service.egressBacking" $ | trim | nindent 4 }}
    {{- if or $.Values.global.otel.enabled $.Values.global.otlpMetrics.enabled $.Values.global.newRelic.enabled }}
    {{- include "dao-service.egressTo" .telemetry | nindent 4 }}
    {{- end }}
    {{- if $.Values.webhooks.enabled }}
    {{- include "dao-service.egressTo" .webhooks | nindent 4 }}
    {{- end }}
    {{- if $.Values.chains }}
    {{- include "dao-service.egressTo" .chains | nindent 4 }}
    {{- end }}
    {{- if $.Values.oidc.issuer }}
    {{- include "dao-service.egressTo" .oidc | nindent 4 }}
    {{- end }}
    {{- if and $.Values.files.enabled $.Values.files.s3.bucket }}
    {{- include "dao-service.egressTo" .files | nindent 4 }}
    {{- end }}
    {{- if and $.Values.smtp $.Values.global.smtp.host }}
    - to: {{- toYaml .smtp.to | nindent 8 }}
      ports: [{protocol: TCP, port: {{ $.Values.global.smtp.port }}}]
    {{- with ($.Values.global.smtp.oauth).tokenUrl }}
    - to: {{- toYaml $.Values.global.networkPolicy.smtp.to | nindent 8 }}
      ports: [{protocol: TCP, port: {{ regexFind ":[0-9]+$" (urlParse .).host | trimPrefix ":" | default 443 }}}]
    {{- end }}
    {{- else if and $.Values.smtp (include "dao-service.catchesMail" $) }}
    - to: {{- include "dao-service.peerByComponent" (list $ "mail") | nindent 8 }}
      ports: [{protocol: TCP, port: 2525}]
    {{- end }}
    {{- with $.Values.networkPolicy.extraEgress }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}
{{- end }}
