{{- include "aruba.defaults" . -}}
{{- /* The CRDs are templates because Helm never upgrades the folder crds/. `helm uninstall` keeps them. */}}
{{- if .Values.crds.enabled }}
{{- range $path, $_ := .Files.Glob "generated/crds/*.yaml" }}
---
{{ $.Files.Get $path }}
{{- end }}
{{- end }}
