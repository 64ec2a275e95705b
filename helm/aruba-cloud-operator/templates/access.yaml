{{- include "aruba.defaults" . -}}
{{- $adoption := get .Values.settings "adoption-policy" | default "never" }}
{{- /* Without Vault, a tenant is only a label. A user's own ConfigMap may turn Vault on. */}}
{{- $hasTenants := or (eq .Values.config.auth.mode "multi") .Values.config.existingConfigMap }}
{{- range (.Files.Get "generated/access.yaml" | replace "@adoptionPolicy@" $adoption | fromYaml).items }}
{{- if or $hasTenants (ne .metadata.name "tenants.arubacloud.com") }}
---
{{- $_ := set .metadata "labels" (include "aruba.labels" $ | fromYaml) }}
{{ toYaml . }}
{{- end }}
{{- end }}
