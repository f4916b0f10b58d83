{{- include "dao-service.validate" . }}
{{- $migrates := eq (include "dao-service.migration" .) "initContainer" }}
{{- $kept := and .Values.autoscaling.enabled (include "dao-service.keptReplicas" .) }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "dao-service.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "dao-service.labels" . | nindent 4 }}
  {{- if $kept }}
  annotations: {rechain.dao/kept-replicas: "true"}
  {{- end }}
spec:
  {{- if not .Values.autoscaling.enabled }}
  replicas: {{ .Values.replicas }}
  {{- else if $kept }}
  replicas: {{ $kept }}
  {{- end }}
  revisionHistoryLimit: {{ .Values.revisionHistoryLimit }}
  minReadySeconds: {{ .Values.minReadySeconds }}
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: {{ .Values.maxSurge }}, maxUnavailable: 0}
  selector:
    matchLabels: {{- include "dao-service.servingSelector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "dao-service.labels" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: {{ include "dao-service.fullname" . }}
      {{- include "dao-service.podCommon" . | nindent 6 }}
      {{- include "dao-service.spread" . | trim | nindent 6 }}
      terminationGracePeriodSeconds: {{ include "dao-service.gracePeriod" . }}
      {{- if or $migrates .Values.global.newRelic.enabled }}
      initContainers:
        {{- if $migrates }}
        - {{- include "dao-service.migrationContainer" . | nindent 10 }}
        {{- end }}
        {{- if .Values.global.newRelic.enabled }}
        - {{- include "dao-service.newRelicContainer" . | nindent 10 }}
        {{- end }}
      {{- end }}
      containers:
        - name: {{ .Chart.Name }}
          image: {{ include "dao-service.image" . }}
          imagePullPolicy: {{ .Values.global.image.pullPolicy }}
          securityContext: {{- include "dao-service.containerSecurity" . | nindent 12 }}
          ports:
            - {name: http, containerPort: 8080}
            - {name: management, containerPort: 9000}
          env: {{- include "dao-service.env" . | trim | nindent 12 }}
          {{- range $probe, $path := dict "startup" "started" "liveness" "live" "readiness" "ready" }}
          {{ $probe }}Probe:
            httpGet: {path: /q/health/{{ $path }}, port: management}
            {{- toYaml (get $.Values.probes $probe) | nindent 12 }}
          {{- end }}
          {{- if .Values.shutdown.preStopSeconds }}
          lifecycle:
            preStop:
              sleep: {seconds: {{ .Values.shutdown.preStopSeconds }}}
          {{- end }}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            {{- include "dao-service.volumeMounts" . | trim | nindent 12 }}
            {{- if .Values.global.newRelic.enabled }}
            - {name: newrelic, mountPath: /newrelic, readOnly: true}
            {{- end }}
            {{- if include "dao-service.filesClaim" . }}
            - {name: media, mountPath: /media, subPath: media}
            {{- end }}
      volumes:
        {{- include "dao-service.volumes" . | nindent 8 }}
        {{- with include "dao-service.filesClaim" . }}
        - name: media
          persistentVolumeClaim: {claimName: {{ . | quote }}}
        {{- end }}
