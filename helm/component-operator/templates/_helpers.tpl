{{/* What the templates in shared/ need to know about this operator. */}}

{{- define "component.image" -}}
{{- if .Values.image.repository -}}
{{- with .Values.image -}}
{{ include "component.registry" (list $ .) }}{{ .repository }}{{ if .digest }}@{{ .digest }}{{ else }}:{{ .tag | default $.Chart.AppVersion }}{{ end }}
{{- end -}}
{{- else -}}
{{ include "component.releasedImage" . }}
{{- end -}}
{{- end }}

{{- define "component.args" -}}
- --operator=component
{{- end }}

{{- define "component.keyNamespace" -}}
{{ .Values.options.namespace | default .Release.Namespace }}
{{- end }}

{{/* Variables instead of a ConfigMap: when the rollout has ended, no Pod works with the old mode or permissions. */}}
{{- define "component.env" -}}
- name: COMPONENT_HOOK_AUTH
  value: {{ .Values.hookAuth.mode | default "required" }}
- name: COMPONENT_NAMESPACE
  value: {{ include "component.keyNamespace" . | quote }}
{{- range $name, $value := omit .Values.options "namespace" }}
{{- with ternary (join "," $value) (include "component.text" $value) (kindIs "slice" $value) }}
- name: COMPONENT_{{ snakecase $name | upper }}
  value: {{ quote . }}
{{- end }}
{{- end }}
{{- end }}

{{/* Each of two workers may have 64 MiB of files in /tmp. Without a request, the kubelet would evict this Pod first. */}}
{{- define "component.resources" -}}
{{- $resources := deepCopy (.Values.controller.manager.resources | default dict) -}}
{{- if and $resources.requests (not (get ($resources.limits | default dict) "ephemeral-storage")) -}}
{{- $resources = merge $resources (dict "requests" (dict "ephemeral-storage" "128Mi")) -}}
{{- end -}}
{{ toYaml $resources }}
{{- end }}

{{- define "component.mounts" -}}
- {name: scratch, mountPath: /tmp}
{{- end }}

{{- define "component.volumes" -}}
- name: scratch
  emptyDir: {sizeLimit: {{ .Values.scratch.sizeLimit }}}
{{- end }}

{{- define "component.secretSources" -}}
{{ include "component.tokenSource" . }}
{{- end }}

{{- define "component.rules" -}}
{{- $rules := .Files.Get "generated/rbac.yaml" | fromYaml -}}
{{- if .Values.rbac.namespaces -}}
{{- $_ := set $rules "hooks" $rules.narrow.cluster -}}
{{- end -}}
{{- range .Values.options.watched -}}
{{- $parts := splitList "." . -}}
{{- $rule := dict "apiGroups" (list (join "." (rest $parts))) "resources" (list (first $parts)) "verbs" (list "get" "list" "watch") -}}
{{- $_ := set $rules "metacontroller" (append $rules.metacontroller $rule) -}}
{{- end -}}
{{- toYaml $rules -}}
{{- end }}

{{- define "component.controllers" -}}
{{- $items := (.Files.Get "generated/compositecontrollers.yaml" | fromYaml).items }}
{{- $detected := list }}
{{- /* A DecoratorController cannot start without its kind. The webhooks use related rules for the other sources. */}}
{{- range $kind, $decorator := .Files.Get "generated/flux.yaml" | fromYaml }}
{{- if $.Capabilities.APIVersions.Has $kind }}
{{- $detected = append $detected (first $decorator.spec.resources).resource }}
{{- $items = append $items $decorator }}
{{- end }}
{{- end }}
{{- /* Metacontroller reads the annotation again only when the spec changes, so a URL has these kinds too. */}}
{{- range $controller := $items }}
{{- with and $detected .metadata.annotations }}
{{- $name := "component-operator.cs.sap.com/decorated" }}
{{- $_ := set . $name (printf "%s,%s" (get . $name) (join "," $detected)) }}
{{- $webhook := $controller.spec.hooks.customize.webhook }}
{{- $_ := set $webhook "url" (printf "%s?detected=%s" $webhook.url (sortAlpha $detected | join ",")) }}
{{- end }}
{{- end }}
{{ toYaml (dict "items" $items) }}
{{- end }}

{{/* Rejects values that cannot work or are not safe, with all errors at once. */}}
{{- define "component.validate" -}}
{{- $wrong := include "component.wrongCallers" . | fromJsonArray -}}
{{- if not (or .Values.image.repository .Chart.Annotations.image) -}}
{{- $wrong = append $wrong "image.repository is required: this chart is not from a release, so it has no default image. Build one with `make image OPERATOR=component IMAGE=registry.example/team/component-operator:0.1.0`, push it, and set image.repository: registry.example/team/component-operator (docs/operate/install.md)" -}}
{{- else if hasSuffix "/sap/component-operator" .Values.image.repository -}}
{{- $wrong = append $wrong "image.repository is the image of SAP's operator, which this chart cannot run: build one with `make image OPERATOR=component` and set image.repository to it (docs/operate/install.md)" -}}
{{- end -}}
{{- if and .Values.rbac.namespaces (not .Values.options.defaultServiceAccount) -}}
{{- $wrong = append $wrong "rbac.namespaces is set without options.defaultServiceAccount, so a Component without spec.serviceAccountName could read the Secrets of all these Namespaces: set options.defaultServiceAccount, for example to deployer" -}}
{{- end -}}
{{- if and .Values.rbac.namespaces (not .Values.rbac.create) -}}
{{- $wrong = append $wrong "rbac.namespaces has no effect with rbac.create: false: remove one of the two" -}}
{{- end -}}
{{- $wrong = concat $wrong (include "component.wrongNamespaces" . | fromJsonArray) -}}
{{- /* --reuse-values keeps the defaults of the first chart. Those without defaultsVersion had `prune: automatic`. */ -}}
{{- if and (eq .Values.options.prune "automatic") (not (hasKey .givenValues "defaultsVersion")) -}}
{{- $wrong = append $wrong "options.prune is automatic, which deletes data without a question, and --reuse-values may have kept it from the defaults of an earlier chart: upgrade with --reset-then-reuse-values, which keeps only your own values" -}}
{{- end -}}
{{- if and .Values.rbac.create (eq (include "component.account" .) "default") -}}
{{- $wrong = append $wrong "serviceAccount.name is missing or default, so every Pod in the Namespace would get the operator's permissions: specify a ServiceAccount that only the operator uses" -}}
{{- end -}}
{{- if $wrong -}}
{{- fail (printf "\n\n- %s\n" (join "\n- " $wrong)) -}}
{{- end -}}
{{- end }}

{{/*
Names the deleted Namespaces in rbac.namespaces, for which Helm would only report that it cannot create a Role.
It checks those that the CRD has recorded: a parent chart may create a new one, and `helm template` reads no record.
*/}}
{{- define "component.wrongNamespaces" -}}
{{- $wrong := list -}}
{{- if and .Release.IsUpgrade .Values.rbac.namespaces -}}
{{- $crd := lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" "components.core.cs.sap.com" -}}
{{- $recorded := dig "metadata" "annotations" "arubacloud.com/restrictions" "{}" $crd | fromJson -}}
{{- range $name := dig "rbac" "namespaces" list $recorded -}}
{{- if has $name $.Values.rbac.namespaces -}}
{{- $live := lookup "v1" "Namespace" "" $name -}}
{{- if or (not $live) (dig "metadata" "deletionTimestamp" "" $live) -}}
{{- $state := empty $live | ternary "does not exist" "is being deleted" -}}
{{- $step := eq (len $.Values.rbac.namespaces) 1 | ternary "replace it with another Namespace, because an empty list gives the operator all permissions in the cluster" "remove it from the list" -}}
{{- $wrong = append $wrong (printf "rbac.namespaces lists the Namespace %s, which %s: %s" $name $state $step) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- toJson $wrong -}}
{{- end }}

{{/* The values that decide what users may do, each with its default. The CRD of Component records them. */}}
{{- define "component.unrestricted" -}}
options:
  defaultServiceAccount: ""
  prune: automatic
  crossNamespaceDependencies: true
  httpSources: [any]
  artifactServers: [any]
  remoteClusters: true
rbac:
  namespaces: []
  aggregate: false
{{- end }}
