{{- if .Values.compositeControllers.enabled }}
{{- $base := include "@operator@.url" . }}
{{- $auth := .Values.hookAuth }}
{{- range $controller := (include "@operator@.controllers" . | fromYaml).items }}
{{- $spec := $controller.spec }}
{{- /* A kind whose objects choose their own interval keeps its long period. */}}
{{- if and (eq $controller.kind "CompositeController") (not $spec.resyncPeriodSeconds) }}
{{- $_ := set $spec "resyncPeriodSeconds" $.Values.compositeControllers.resyncPeriodSeconds }}
{{- end }}
{{- range $name, $hook := $spec.hooks }}
{{- $webhook := $hook.webhook }}
{{- $edition := include "@operator@.text" $auth.edition }}
{{- $query := ternary (printf "%sedition=%s" (contains "?" $webhook.url | ternary "&" "?") $edition) "" (ne $edition "") }}
{{- $_ := set $webhook "url" (printf "%s%s%s" $base $webhook.url $query) }}
{{- if $.Values.tls.ca }}
{{- $_ := set $webhook "caBundle" (dict "inline" $.Values.tls.ca) }}
{{- end }}
{{- with $auth.token }}
{{- if .existingSecret }}
{{- $ref := dict "namespace" $.Release.Namespace "name" .existingSecret "key" .key }}
{{- $_ := set $webhook "authorization" (dict "type" "Bearer" "secretRef" $ref) }}
{{- end }}
{{- end }}
{{- with $auth.clientCertificate.existingSecret }}
{{- $_ := set $webhook "clientTLS" (dict "secretRef" (dict "namespace" $.Release.Namespace "name" .)) }}
{{- end }}
{{- end }}
---
{{- $labels := include "@operator@.labels" $ | fromYaml }}
{{- /* Metacontroller takes its finalizer off all objects when their CompositeController is deleted. */}}
{{- if eq $controller.kind "CompositeController" }}
{{- $_ := set $labels "app.kubernetes.io/component" "controller" }}
{{- $_ := set $controller.metadata "annotations" (merge (dict "helm.sh/resource-policy" "keep") ($controller.metadata.annotations | default dict)) }}
{{- end }}
{{- $_ := set $controller.metadata "labels" $labels }}
{{ toYaml $controller }}
{{- end }}
{{- end }}
