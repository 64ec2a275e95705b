{{- include "component.defaults" . -}}
{{- /* The CRDs are templates because Helm never upgrades the folder crds/. `helm uninstall` keeps them. */}}
{{- if .Values.crds.install }}
{{- if .Release.IsInstall }}{{ include "component.checkRestrictions" (list . "components.core.cs.sap.com") }}{{ end }}
{{- include "component.checkStoredFields" . }}
{{- range $path, $_ := .Files.Glob "generated/crds/*.yaml" }}
---
{{- $crd := $.Files.Get $path }}
{{ hasSuffix "/components.yaml" $path | ternary (include "component.withRestrictions" (list $ $crd)) $crd }}
{{- end }}
{{- end }}
