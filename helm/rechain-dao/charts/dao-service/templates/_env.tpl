{{/* One variable out of a Secret: (list name secret key). */}}
{{- define "dao-service.fromSecret" -}}
- name: {{ index . 0 }}
  valueFrom:
    secretKeyRef: {name: {{ index . 1 | quote }}, key: {{ index . 2 | quote }}}
{{- end }}

{{/* User name and password of a database account: (dict "context" . "role" "app" "prefix" "DAO_DB"). */}}
{{- define "dao-service.env.account" -}}
{{- $database := .context.Values.database }}
{{- $account := get $database .role }}
{{- if .context.Values.global.trial.enabled }}
- {name: {{ .prefix }}_USERNAME, value: {{ printf "%s_%s" $database.schema .role | quote }}}
{{ include "dao-service.fromSecret" (list (printf "%s_PASSWORD" .prefix) (include "dao-service.trialSecret" .context) (printf "%s-%s" $database.schema .role)) }}
{{- else }}
{{ include "dao-service.fromSecret" (list (printf "%s_USERNAME" .prefix) $account.secretName $account.usernameKey) }}
{{ include "dao-service.fromSecret" (list (printf "%s_PASSWORD" .prefix) $account.secretName $account.passwordKey) }}
{{- end }}
{{- end }}

{{- define "dao-service.env.database" -}}
{{- with .Values.database }}
{{- $trial := $.Values.global.trial.enabled }}
{{- $primary := ternary (printf "jdbc:mysql://%s-mysql-primary:3306/%s" $.Release.Name .schema) .primaryUrl $trial }}
{{- $replica := ternary (printf "jdbc:mysql://%s-mysql-replica:3306/%s" $.Release.Name .schema) (.replicaUrl | default .primaryUrl) $trial }}
- {name: DAO_DB_PRIMARY_URL, value: {{ $primary | quote }}}
- {name: DAO_DB_REPLICA_URL, value: {{ $replica | quote }}}
- {name: DAO_DB_POOL, value: {{ .pool | quote }}}
- {name: DAO_DB_REPLICA_POOL, value: {{ .replicaPool | quote }}}
{{- include "dao-service.env.account" (dict "context" $ "role" "app" "prefix" "DAO_DB") }}
{{- include "dao-service.env.account" (dict "context" $ "role" "read" "prefix" "DAO_DB_REPLICA") }}
{{- end }}
{{- end }}

{{- define "dao-service.env.backing" -}}
{{- $global := .Values.global }}
{{- $trial := $global.trial.enabled }}
{{- if .Values.database.enabled }}
{{- include "dao-service.env.database" . }}
{{- end }}
{{- if .Values.redis }}
{{- if and (not $trial) $global.redis.secretName }}
{{ include "dao-service.fromSecret" (list "DAO_REDIS_URL" $global.redis.secretName $global.redis.key) }}
{{- else }}
- {name: DAO_REDIS_URL, value: {{ ternary (printf "redis://%s-redis:6379" .Release.Name) $global.redis.url $trial | quote }}}
{{- end }}
{{- if ne $global.redis.mode "standalone" }}
- {name: DAO_REDIS_MODE, value: {{ $global.redis.mode }}}
{{- end }}
{{- with $global.redis.masterName }}
- {name: DAO_REDIS_MASTER_NAME, value: {{ . | quote }}}
{{- end }}
{{- end }}
{{- if .Values.kafka }}
- {name: DAO_KAFKA_BOOTSTRAP, value: {{ ternary (printf "%s-kafka:9092" .Release.Name) $global.kafka.bootstrapServers $trial | quote }}}
{{- end }}
{{- end }}

{{- define "dao-service.env.secrets" -}}
{{- $global := .Values.global }}
{{- $trial := $global.trial.enabled }}
{{- if .Values.internalSecret }}
{{ include "dao-service.fromSecret" (list "DAO_INTERNAL_SECRET" (ternary (include "dao-service.trialSecret" .) $global.internalSecret.secretName $trial) (ternary "internal" $global.internalSecret.key $trial)) }}
{{- end }}
{{- if .Values.voteSecrets }}
{{- $own := keys .Values.env }}
{{- range concat $global.extraEnv .Values.extraEnv }}
{{- $own = append $own .name }}
{{- end }}
{{- $secret := ternary (include "dao-service.trialSecret" .) $global.internalSecret.secretName $trial }}
{{- range $name, $key := dict "DAO_PUBLIC_LOG_SECRET" "public-log" "DAO_SECRET_BALLOTS_SECRETS" "secret-ballots" }}
{{- if not (has $name $own) }}
- name: {{ $name }}
  valueFrom:
    secretKeyRef: {name: {{ $secret | quote }}, key: {{ $key | quote }}, optional: true}
{{- end }}
{{- end }}
{{- end }}
{{- if .Values.keyEncryption.enabled }}
{{ include "dao-service.fromSecret" (list "DAO_TOKENS_KEY_ENCRYPTION_KEY" (ternary (include "dao-service.trialSecret" .) .Values.keyEncryption.secretName $trial) (ternary "key-encryption" .Values.keyEncryption.key $trial)) }}
{{- end }}
{{- if .Values.webhooks.enabled }}
{{ include "dao-service.fromSecret" (list "DAO_PROPOSAL_WEBHOOK_SECRET" (ternary (include "dao-service.trialSecret" .) .Values.webhooks.secretName $trial) (ternary "webhook" .Values.webhooks.key $trial)) }}
{{- end }}
{{- end }}

{{/* The address that links begin with, and the SMTP server. */}}
{{- define "dao-service.env.mail" -}}
{{- if and .Values.database.enabled .Values.global.publicUrl }}
- {name: DAO_PUBLIC_URL, value: {{ .Values.global.publicUrl | quote }}}
{{- end }}
{{- if .Values.smtp }}
{{- $catcher := dict }}
{{- if include "dao-service.catchesMail" . }}
{{- $catcher = dict "host" (printf "%s-mail" .Release.Name) "port" 2525 "tls" "DISABLED" "from" (.Values.global.smtp.from | default "dao@example.org") }}
{{- end }}
{{- with merge $catcher .Values.global.smtp }}
- {name: DAO_MAIL_ENABLED, value: {{ ternary "true" "false" (ne .host "") | quote }}}
{{- if .host }}
- {name: DAO_MAIL_FROM, value: {{ .from | quote }}}
- {name: DAO_SMTP_HOST, value: {{ .host | quote }}}
- {name: DAO_SMTP_PORT, value: {{ .port | quote }}}
- {name: DAO_SMTP_TLS, value: {{ .tls }}}
{{- with .heloName }}
- {name: DAO_SMTP_HELO_NAME, value: {{ . | quote }}}
{{- end }}
{{- /* An operator's own variable wins, and a name must not appear twice. */}}
{{- $own := keys $.Values.env }}
{{- range concat $.Values.global.extraEnv $.Values.extraEnv }}
{{- $own = append $own .name }}
{{- end }}
{{- if not (has "DAO_MAIL_CONNECTIONS" $own) }}
- {name: DAO_MAIL_CONNECTIONS, value: {{ int .connections | quote }}}
{{- end }}
{{- if not (has "DAO_MAIL_PER_MINUTE" $own) }}
- {name: DAO_MAIL_PER_MINUTE, value: {{ int .perMinute | quote }}}
{{- end }}
{{- if .secretName }}
{{ include "dao-service.fromSecret" (list "DAO_SMTP_USER" .secretName .usernameKey) }}
{{- if (.oauth).tokenUrl }}
- {name: DAO_SMTP_OAUTH_TOKEN_URL, value: {{ .oauth.tokenUrl | quote }}}
- {name: DAO_SMTP_OAUTH_CLIENT_ID, value: {{ .oauth.clientId | quote }}}
{{- with .oauth.scope }}
- {name: DAO_SMTP_OAUTH_SCOPE, value: {{ . | quote }}}
{{- end }}
{{- if .oauth.clientSecretKey }}
{{ include "dao-service.fromSecret" (list "DAO_SMTP_OAUTH_CLIENT_SECRET" .secretName .oauth.clientSecretKey) }}
{{- end }}
{{- if .oauth.refreshTokenKey }}
{{ include "dao-service.fromSecret" (list "DAO_SMTP_OAUTH_REFRESH_TOKEN" .secretName .oauth.refreshTokenKey) }}
{{- end }}
{{- else }}
{{ include "dao-service.fromSecret" (list "DAO_SMTP_PASSWORD" .secretName .passwordKey) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* The look that the operator gives the platform. */}}
{{- define "dao-service.env.brand" -}}
{{- with .Values.global.brand }}
{{- with .name }}
- {name: DAO_BRAND_NAME, value: {{ . | quote }}}
{{- end }}
{{- with .color }}
- {name: DAO_BRAND_COLOR, value: {{ . | quote }}}
{{- end }}
{{- if and .configMap $.Values.upstreams }}
- {name: DAO_BRAND_FOLDER, value: /brand}
{{- end }}
{{- end }}
{{- end }}

{{/* The OpenID Connect provider that people can sign in with. */}}
{{- define "dao-service.env.oidc" -}}
{{- with .Values.oidc }}
{{- if .issuer }}
- {name: DAO_OIDC_ISSUER, value: {{ .issuer | quote }}}
- {name: DAO_OIDC_CLIENT_ID, value: {{ .clientId | quote }}}
{{- with .name }}
- {name: DAO_OIDC_NAME, value: {{ . | quote }}}
{{- end }}
{{ include "dao-service.fromSecret" (list "DAO_OIDC_CLIENT_SECRET" .secretName .key) }}
{{- end }}
{{- end }}
{{- end }}

{{/* The chains of token communities. Helm reads numbers as floats, and would print 1.1155111e+07. */}}
{{- define "dao-service.env.chains" -}}
{{- range .Values.chains }}
{{- $prefix := printf "DAO_CHAINS_%d" (int64 .id) }}
- {name: {{ $prefix }}_NAME, value: {{ .name | quote }}}
{{- with .callsPerDay }}
- {name: {{ $prefix }}_CALLS_PER_DAY, value: {{ int64 . | quote }}}
{{- end }}
{{- if hasKey . "leadSeconds" }}
- {name: {{ $prefix }}_LEAD_SECONDS, value: {{ int64 .leadSeconds | quote }}}
{{- end }}
{{ include "dao-service.fromSecret" (list (print $prefix "_RPC_URLS") .secretName (.key | default "rpc-urls")) }}
{{- end }}
{{- end }}

{{- define "dao-service.env.telemetry" -}}
{{- with .Values.global }}
- {name: DAO_OTEL_ENABLED, value: {{ .otel.enabled | quote }}}
{{- if .otel.enabled }}
- {name: DAO_OTEL_ENDPOINT, value: {{ .otel.endpoint | quote }}}
- {name: DAO_OTEL_SAMPLE_RATIO, value: {{ .otel.sampleRatio | quote }}}
{{- end }}
- {name: DAO_METRICS_OTLP_ENABLED, value: {{ .otlpMetrics.enabled | quote }}}
{{- if .otlpMetrics.enabled }}
- {name: DAO_METRICS_OTLP_URL, value: {{ .otlpMetrics.url | quote }}}
{{- with .otlpMetrics.headersSecret.name }}
{{ include "dao-service.fromSecret" (list "DAO_METRICS_OTLP_HEADERS" . $.Values.global.otlpMetrics.headersSecret.key) }}
{{- end }}
{{- end }}
{{- if .newRelic.enabled }}
- {name: NEW_RELIC_APP_NAME, value: {{ printf "%s%s" .newRelic.appNamePrefix $.Chart.Name | quote }}}
{{ include "dao-service.fromSecret" (list "NEW_RELIC_LICENSE_KEY" .newRelic.secretName .newRelic.key) }}
- {name: NEW_RELIC_LOG_FILE_NAME, value: STDOUT}
{{- end }}
{{- end }}
{{- end }}

{{/* New Relic's agent in browsers. */}}
{{- define "dao-service.env.newRelicBrowser" -}}
{{- with .Values.newRelicBrowser }}
{{- if .applicationId }}
- {name: DAO_GATEWAY_NEW_RELIC_APPLICATION_ID, value: {{ .applicationId | quote }}}
- {name: DAO_GATEWAY_NEW_RELIC_LICENSE_KEY, value: {{ .licenseKey | quote }}}
- {name: DAO_GATEWAY_NEW_RELIC_BEACON, value: {{ .beacon | quote }}}
- {name: DAO_GATEWAY_NEW_RELIC_AGENT_VERSION, value: {{ .agentVersion | quote }}}
{{- with .agentIntegrity }}
- {name: DAO_GATEWAY_NEW_RELIC_AGENT_INTEGRITY, value: {{ . | quote }}}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* What services call each other by. */}}
{{- define "dao-service.env.peers" -}}
{{- if .Values.callsUserService }}
- {name: DAO_USER_SERVICE_URL, value: {{ printf "http://%s-user-service:8080" .Release.Name | quote }}}
{{- end }}
{{- if .Values.callsProposalService }}
- {name: DAO_PROPOSAL_SERVICE_URL, value: {{ printf "http://%s-proposal-service:8080" .Release.Name | quote }}}
{{- end }}
{{- if .Values.callsVotingService }}
- {name: DAO_VOTING_SERVICE_URL, value: {{ printf "http://%s-voting-service:8080" .Release.Name | quote }}}
{{- end }}
{{- if .Values.callsNotificationService }}
- {name: DAO_NOTIFICATION_SERVICE_URL, value: {{ printf "http://%s-notification-service:8080" .Release.Name | quote }}}
{{- end }}
{{- if .Values.callsMediaService }}
- {name: DAO_MEDIA_SERVICE_URL, value: {{ printf "http://%s-media-service:8080" .Release.Name | quote }}}
{{- end }}
{{- range $variable, $service := .Values.upstreams }}
- {name: {{ $variable }}, value: {{ printf "dns:http://%s:8080" (include "dao-service.headless" (list $.Release.Name $service)) | quote }}}
{{- end }}
{{- end }}

{{/* Where uploaded files are kept. A migration keeps none. */}}
{{- define "dao-service.env.files" -}}
{{- with .Values.files }}
{{- if and .enabled .s3.bucket }}
- {name: DAO_MEDIA_STORE, value: s3}
- {name: DAO_MEDIA_S3_BUCKET, value: {{ .s3.bucket | quote }}}
{{- with .s3.prefix }}
- {name: DAO_MEDIA_S3_PREFIX, value: {{ . | quote }}}
{{- end }}
- {name: DAO_MEDIA_S3_REGION, value: {{ .s3.region | quote }}}
{{- with .s3.endpoint }}
- {name: DAO_MEDIA_S3_ENDPOINT, value: {{ . | quote }}}
{{- end }}
- {name: DAO_MEDIA_S3_PATH_STYLE, value: {{ .s3.pathStyle | quote }}}
{{- with .s3.secretName }}
{{ include "dao-service.fromSecret" (list "DAO_MEDIA_S3_ACCESS_KEY" . $.Values.files.s3.accessKeyKey) }}
{{ include "dao-service.fromSecret" (list "DAO_MEDIA_S3_SECRET_KEY" . $.Values.files.s3.secretKeyKey) }}
{{- end }}
{{- else if .enabled }}
- {name: DAO_MEDIA_STORE, value: folder}
- {name: DAO_MEDIA_FOLDER, value: /media}
{{- end }}
{{- end }}
{{- end }}

{{/* JVM options: those of the values, and the agent's. */}}
{{- define "dao-service.env.jvm" -}}
{{- $agent := ternary "-javaagent:/newrelic/newrelic.jar" "" .Values.global.newRelic.enabled }}
{{- with compact (list .Values.javaOpts $agent) | join " " }}
- {name: JAVA_OPTS_APPEND, value: {{ . | quote }}}
{{- end }}
{{- end }}

{{/* What a pod that serves is configured with. */}}
{{- define "dao-service.env" -}}
- {name: DAO_LOG_JSON, value: {{ .Values.global.logJson | quote }}}
- {name: DAO_WARM_UP_TIME, value: {{ printf "%ds" (int .Values.warmUpSeconds) | quote }}}
- {name: DAO_SHUTDOWN_DELAY, value: {{ printf "%ds" (int .Values.shutdown.delaySeconds) | quote }}}
- {name: DAO_SHUTDOWN_TIMEOUT, value: {{ printf "%ds" (int .Values.shutdown.timeoutSeconds) | quote }}}
{{- if .Values.upstreams }}
- {name: DAO_GATEWAY_HTTP_DRAIN_TIMEOUT, value: {{ printf "%ds" (int .Values.shutdown.timeoutSeconds) | quote }}}
{{- end }}
{{- with .Values.trustedProxies }}
- {name: {{ ternary "DAO_GATEWAY_FORWARDED_TRUSTED_PROXIES" "DAO_TRUSTED_PROXIES" (gt (len $.Values.upstreams) 0) }}, value: {{ join "," . | quote }}}
{{- end }}
{{- with .Values.operators }}
- {name: DAO_OPERATORS, value: {{ join "," . | quote }}}
{{- end }}
{{- include "dao-service.env.jvm" . }}
{{- include "dao-service.env.peers" . }}
{{- include "dao-service.env.backing" . }}
{{- if eq (include "dao-service.migration" .) "atStart" }}
- {name: DAO_DB_MIGRATE_AT_START, value: "true"}
{{- include "dao-service.env.account" (dict "context" . "role" "owner" "prefix" "DAO_DB_OWNER") }}
{{- end }}
{{- include "dao-service.env.secrets" . }}
{{- include "dao-service.env.files" . }}
{{- include "dao-service.env.mail" . }}
{{- include "dao-service.env.brand" . }}
{{- include "dao-service.env.oidc" . }}
{{- include "dao-service.env.chains" . }}
{{- include "dao-service.env.telemetry" . }}
{{- include "dao-service.env.newRelicBrowser" . }}
{{- with .Values.safeAppOrigin }}
- {name: DAO_GATEWAY_SAFE_APP_ORIGIN, value: {{ . | quote }}}
{{- end }}
{{- range $name, $value := .Values.env }}
- {name: {{ $name }}, value: {{ tpl (toString $value) $ | quote }}}
{{- end }}
{{- with concat .Values.global.extraEnv .Values.extraEnv }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{/* A migration is the service itself, with the owner's account, that ends when the schema is up to date. */}}
{{- define "dao-service.migrationEnv" -}}
- {name: QUARKUS_INIT_AND_EXIT, value: "true"}
- {name: DAO_DB_MIGRATE_AT_START, value: "true"}
- {name: DAO_LOG_JSON, value: {{ .Values.global.logJson | quote }}}
- {name: JAVA_OPTS_APPEND, value: {{ .Values.global.migration.javaOpts | quote }}}
{{- include "dao-service.env.account" (dict "context" . "role" "owner" "prefix" "DAO_DB_OWNER") }}
{{- include "dao-service.env.peers" . }}
{{- include "dao-service.env.backing" . }}
{{- include "dao-service.env.secrets" . }}
{{- if .Values.files.enabled }}
- {name: DAO_MEDIA_FOLDER, value: /tmp/media}
{{- end }}
{{- with concat .Values.global.extraEnv .Values.extraEnv }}
{{ toYaml . }}
{{- end }}
{{- end }}
