{{- include "aruba.defaults" . -}}
{{- /* The CRDs are templates because Helm never upgrades the folder crds/. `helm uninstall` keeps them. */}}
{{- if .Values.crds.enabled }}
{{- $settings := pick (.Values.settings | default dict) "tenant-policy" "reference-policy" "adoption-scope" "database-consent" "blocked-prune-policy" }}
{{- $restrictions := dict "settings" $settings "rbac" (pick .Values.rbac "aggregate" "aggregateToEdit") "admission" (pick .Values.admission "tenants") }}
{{- range (include "aruba.withGroups" (list . "kinds") | fromYaml).plurals }}
---
{{- $crd := $.Files.Get (printf "generated/crds/%s.yaml" .) }}
{{ eq . "projects" | ternary (include "aruba.withRestrictions" (list $crd $restrictions)) $crd }}
{{- end }}
{{- end }}
