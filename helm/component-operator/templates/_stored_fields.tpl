{{- /*
Fails if stored objects have fields that the chart's CRDs lack, because the API server would remove them silently.
An upgrade skips this check if the CRDs are already this operator's: its releases only add fields.
*/ -}}
{{- define "component.checkStoredFields" -}}
{{- $lost := list -}}
{{- range $path, $_ := .Files.Glob "generated/crds/*.yaml" -}}
{{- $crd := $.Files.Get $path | fromYaml -}}
{{- $live := lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" $crd.metadata.name -}}
{{- $owner := dig "metadata" "annotations" "meta.helm.sh/release-name" "" $live -}}
{{- if and $live (or $.Release.IsInstall (ne $owner $.Release.Name)) -}}
{{- $version := first $crd.spec.versions -}}
{{- range (lookup (printf "%s/%s" $crd.spec.group $version.name) $crd.spec.names.kind "" "").items -}}
{{- $content := omit . "apiVersion" "kind" "metadata" -}}
{{- $fields := include "component.unknownFields" (list $content $version.schema.openAPIV3Schema "") -}}
{{- if $fields -}}
{{- $names := splitList "\n" $fields | compact | uniq | join ", " -}}
{{- $lost = append $lost (printf "%s %s/%s: %s" $crd.spec.names.kind .metadata.namespace .metadata.name $names) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- if $lost -}}
{{- $step := "Keep the installed CRDs, and use a version of this operator that has these fields (docs/apps/from-sap.md)." -}}
{{- fail (printf "\n\nThe CRDs of this chart lack fields that stored objects have, so these would be lost:\n  %s\n%s\n" (join "\n  " $lost) $step) -}}
{{- end -}}
{{- end -}}

{{- /* Prints one line for each field of a value that a schema lacks. The arguments are the value, the schema and the path. */ -}}
{{- define "component.unknownFields" -}}
{{- $value := index . 0 -}}
{{- $schema := index . 1 -}}
{{- $path := index . 2 -}}
{{- if and (kindIs "slice" $value) $schema.items -}}
{{- range $value }}{{ include "component.unknownFields" (list . $schema.items (printf "%s[]" $path)) }}{{ end -}}
{{- else if kindIs "map" $value -}}
{{- range $name, $member := $value -}}
{{- $inner := get ($schema.properties | default dict) $name | default $schema.additionalProperties -}}
{{- if not (or $inner (get $schema "x-kubernetes-preserve-unknown-fields")) -}}
{{- printf "%s.%s\n" $path $name | trimPrefix "." -}}
{{- else if and (kindIs "map" $inner) (or (kindIs "map" $member) (kindIs "slice" $member)) -}}
{{- include "component.unknownFields" (list $member $inner (printf "%s.%s" $path $name)) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
