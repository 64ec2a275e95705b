{{- include "component.defaults" . -}}
{{- range (.Files.Get "generated/access.yaml" | fromYaml).items }}
{{- range .spec.variables }}
{{- if eq .name "defaultAccount" }}
{{- $_ := set . "expression" ($.Values.options.defaultServiceAccount | default "" | toJson) }}
{{- else if eq .name "httpSources" }}
{{- $_ := set . "expression" (toRawJson $.Values.options.httpSources) }}
{{- end }}
{{- end }}
---
{{- $_ := set .metadata "labels" (include "component.labels" $ | fromYaml) }}
{{ toYaml . }}
{{- end }}
