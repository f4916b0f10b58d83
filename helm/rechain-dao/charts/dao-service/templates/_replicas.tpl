{{/*
How many pods a Deployment keeps although an autoscaler is to decide; empty if the field can be left out.

If an upgrade drops `replicas`, Kubernetes goes back to one pod. So a Deployment that had the field keeps it, with the number that
runs. With server-side apply that ends as soon as the autoscaler has set the field. See ADR 0023.
*/}}
{{- define "dao-service.keptReplicas" -}}
{{- $name := include "dao-service.fullname" . }}
{{- with lookup "apps/v1" "Deployment" .Release.Namespace $name }}
{{- $isAutoscaled := lookup "autoscaling/v2" "HorizontalPodAutoscaler" $.Release.Namespace $name }}
{{- $hadField := or (not $isAutoscaled) (dig "metadata" "annotations" "rechain.dao/kept-replicas" "" .) }}
{{- $isApplied := false }}
{{- $isTakenOver := false }}
{{- range .metadata.managedFields }}
{{- $isApplied = or $isApplied (eq .operation "Apply") }}
{{- $isTakenOver = or $isTakenOver (eq (.subresource | default "") "scale") }}
{{- end }}
{{- if and $hadField (not (and $isApplied $isTakenOver)) }}
{{- max .spec.replicas $.Values.autoscaling.minReplicas }}
{{- end }}
{{- end }}
{{- end }}
