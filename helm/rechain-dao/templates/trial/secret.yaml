{{- if and .Values.global.trial.enabled (not .Values.global.trial.existingSecret) }}
{{- $name := include "rechain-dao.trialSecret" . }}
{{- $kept := (lookup "v1" "Secret" .Release.Namespace $name).data | default dict }}
{{- $lengths := dict "mysql-root" 32 "mysql-replicator" 24 "internal" 32 "key-encryption" 32 "webhook" 48 "secret-ballots" 32 }}
{{- /* Not for a trial that began without it: the key of its public log would change. */}}
{{- if or (not $kept) (hasKey $kept "public-log") }}
{{- $_ := set $lengths "public-log" 32 }}
{{- end }}
{{- range $schema := list "users" "proposals" "voting" "notifications" "media" }}
{{- range $role := list "owner" "app" "read" }}
{{- $_ := set $lengths (printf "%s-%s" $schema $role) 32 }}
{{- end }}
{{- end }}
# Made up once. It outlives the release, as the volumes do that can be opened by nothing else.
# helm template and Argo CD make it up anew each time: set global.trial.existingSecret there.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "rechain-dao.labels" (list . "trial" "trial") | nindent 4 }}
  annotations: {helm.sh/resource-policy: keep}
type: Opaque
data:
  {{- range $key, $length := $lengths }}
  {{- $value := randAlphaNum $length }}
  {{- if eq $key "key-encryption" }}
  {{- $value = randBytes $length }}
  {{- end }}
  {{ $key }}: {{ get $kept $key | default (b64enc $value) }}
  {{- end }}
{{- end }}
