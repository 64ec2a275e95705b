{{- include "aruba.defaults" . -}}
{{- /* The CRDs are templates because Helm never upgrades the folder crds/. `helm uninstall` keeps them. */}}
{{- if .Values.crds.enabled }}
{{- range (include "aruba.withGroups" (list . "kinds") | fromYaml).plurals }}
---
{{ $.Files.Get (printf "generated/crds/%s.yaml" .) }}
{{- end }}
{{- end }}
