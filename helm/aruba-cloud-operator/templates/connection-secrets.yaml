{{- include "aruba.defaults" . -}}
{{- if include "aruba.groups" . | fromJsonArray }}
{{- $user := printf "system:serviceaccount:%s:%s" .Release.Namespace (include "aruba.account" .) }}
{{- $secrets := (.Files.Get "generated/groups.yaml" | replace "@user@" $user | fromYaml).secrets }}
{{- $role := ternary $secrets.role list .Values.rbac.create }}
{{- range concat $role (ternary $secrets.policy list .Values.admission.connectionSecrets.enabled) }}
---
{{- $_ := set .metadata "labels" (include "aruba.labels" $ | fromYaml) }}
{{ toYaml . }}
{{- end }}
{{- end }}
