{{- include "aruba.defaults" . -}}
{{- /* The CRDs are templates because Helm never upgrades the folder crds/. `helm uninstall` keeps them. */}}
{{- if .Values.crds.enabled }}
{{- if .Release.IsInstall }}{{ include "aruba.checkRestrictions" (list . "projects.arubacloud.com") }}{{ end }}
{{- range (include "aruba.withGroups" (list . "kinds") | fromYaml).plurals }}
---
{{- $crd := $.Files.Get (printf "generated/crds/%s.yaml" .) }}
{{ eq . "projects" | ternary (include "aruba.withRestrictions" (list $ $crd)) $crd }}
{{- end }}
{{- end }}
