{{- include "component.defaults" . -}}
{{- /* The CRDs are templates because Helm never upgrades the folder crds/. `helm uninstall` keeps them. */}}
{{- if .Values.crds.install }}
{{- $options := pick .Values.options "defaultServiceAccount" "prune" "crossNamespaceSources" "sharedSources" "crossNamespaceDependencies" "httpSources" "artifactServers" "remoteClusters" }}
{{- $restrictions := dict "options" $options "rbac" (pick .Values.rbac "namespaces" "aggregate") }}
{{- range $path, $_ := .Files.Glob "generated/crds/*.yaml" }}
---
{{- $crd := $.Files.Get $path }}
{{ hasSuffix "/components.yaml" $path | ternary (include "component.withRestrictions" (list $crd $restrictions)) $crd }}
{{- end }}
{{- end }}
