{{/* Fills in the values that `helm upgrade --reuse-values` leaves out, because the older chart did not have them.
Every template includes this, and the first one does the work. */}}
{{- define "@operator@.defaults" -}}
{{- if not (hasKey . "defaultsApplied") -}}
{{- $_ := set . "defaultsApplied" true -}}
{{- $given := deepCopy (merge dict .Values) -}}
{{- $_ := set . "givenValues" $given -}}
{{- range $value := (.Files.Get "generated/defaults.yaml" | fromYaml).items -}}
{{- $place := $.Values -}}
{{- $before := $given -}}
{{- range $value.section -}}
{{- if not (get $place .) }}{{ $_ := set $place . dict }}{{ end -}}
{{- $place = get $place . -}}
{{- $before = get $before . | default dict -}}
{{- end -}}
{{- if and (not (hasKey $place $value.name)) (or $value.always (not $before)) -}}
{{- $_ := set $place $value.name $value.default -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* The name does not contain the release's name, because a cluster can have only one release of this chart. */}}
{{- define "@operator@.name" -}}
{{- .Values.fullnameOverride | default .Values.nameOverride | default "@chart@-hooks" -}}
{{- end }}

{{- define "@operator@.account" -}}
{{- .Values.serviceAccount.name | default (ternary (include "@operator@.name" .) "default" .Values.serviceAccount.create) -}}
{{- end }}

{{- define "@operator@.selector" -}}
app.kubernetes.io/name: @chart@
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/component: hooks
{{- end }}

{{- define "@operator@.metacontrollerSelector" -}}
app.kubernetes.io/name: metacontroller
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/component: metacontroller
{{- end }}

{{/* commonLabels cannot replace the chart's own labels, because selectors use them. */}}
{{- define "@operator@.labels" -}}
{{- $own := include "@operator@.ownLabels" . -}}
{{ $own }}
{{- range $name, $value := .Values.commonLabels }}
{{- if not (hasKey (fromYaml $own) $name) }}
{{ quote $name }}: {{ quote $value }}
{{- end }}
{{- end }}
{{- end }}

{{- define "@operator@.ownLabels" -}}
{{ include "@operator@.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/part-of: @chart@
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end }}

{{/* Metadata of an object in the release's namespace. */}}
{{- define "@operator@.metadata" -}}
name: {{ include "@operator@.name" . }}
namespace: {{ .Release.Namespace }}
labels:
  {{- include "@operator@.labels" . | nindent 2 }}
{{- end }}

{{/* The start of an image's name, from a list of the chart's context and the image's values. */}}
{{- define "@operator@.registry" -}}
{{- with ((first .).Values.global).imageRegistry | default (last .).registry }}{{ trimSuffix "/" . }}/{{ end -}}
{{- end }}

{{/*
The image of a released chart, from its annotation HOST/PATH@DIGEST. It is not a default of the values, because Helm
would then combine a user's repository or tag with this digest. A registry in the values replaces the host.
*/}}
{{- define "@operator@.releasedImage" -}}
{{- $released := splitList "@" (.Chart.Annotations.image | default "") -}}
{{- $parts := splitList "/" (first $released) -}}
{{- include "@operator@.registry" (list . .Values.image) | default (printf "%s/" (first $parts)) }}{{ join "/" (rest $parts) }}
{{- if .Values.image.digest }}@{{ .Values.image.digest }}
{{- else if .Values.image.tag }}:{{ .Values.image.tag }}
{{- else }}@{{ last $released }}
{{- end -}}
{{- end }}

{{/* The Secret with the webhooks' certificate. Empty without TLS. */}}
{{- define "@operator@.tls" -}}
{{- if .Values.tls.certManager.enabled }}{{ include "@operator@.name" . }}-tls{{ else }}{{ .Values.tls.existingSecret }}{{ end -}}
{{- end }}

{{- define "@operator@.port" -}}
{{- ternary 8443 8080 (ne (include "@operator@.tls" .) "") -}}
{{- end }}

{{/* The URL at which Metacontroller calls the webhooks. */}}
{{- define "@operator@.url" -}}
{{- $domain := ternary (printf ".%s" .Values.kubernetesClusterDomain) "" (ne .Values.kubernetesClusterDomain "") -}}
{{- $scheme := ternary "https" "http" (ne (include "@operator@.tls" .) "") -}}
{{- printf "%s://%s.%s.svc%s:%s" $scheme (include "@operator@.name" .) .Release.Namespace $domain (include "@operator@.port" .) -}}
{{- end }}

{{/* A setting as text, which is JSON for a map. Helm passes integers as floats, and 67108864 must not become 6.7108864e+07. */}}
{{- define "@operator@.text" -}}
{{- if and (kindIs "float64" .) (eq (floor .) .) }}{{ printf "%.0f" . }}{{ else if kindIs "map" . }}{{ toJson . }}{{ else }}{{ toString . }}{{ end -}}
{{- end }}

{{/* The source of a volume with the file ca.crt, from {configMap, secret, key}. */}}
{{- define "@operator@.caVolume" -}}
{{- if .configMap -}}
configMap: {name: {{ .configMap }}, items: [{key: {{ .key }}, path: ca.crt}]}
{{- else -}}
secret: {secretName: {{ .secret }}, items: [{key: {{ .key }}, path: ca.crt}], defaultMode: 288}
{{- end -}}
{{- end }}

{{- define "@operator@.clientCa" -}}
{{- with .Values.hookAuth.clientCertificate.ca }}{{ if or .configMap .secret }}true{{ end }}{{ end -}}
{{- end }}

{{/* The token as a source of a projected volume. */}}
{{- define "@operator@.tokenSource" -}}
{{- with .Values.hookAuth.token }}
{{- if .existingSecret }}
- secret: {name: {{ .existingSecret }}, items: [{key: {{ .acceptedKey | default .key }}, path: hook-token}]}
{{- end }}
{{- end }}
{{- end }}

{{/* The probes of a container, from a list of its values and the name of its port. A slow node can take minutes to start it. */}}
{{- define "@operator@.probes" -}}
{{- $values := first . }}
{{- $healthz := dict "path" "/healthz" "port" (last .) }}
{{- $probes := dict
  "startupProbe" (dict "httpGet" $healthz "periodSeconds" 5 "timeoutSeconds" 5 "failureThreshold" 120)
  "livenessProbe" (dict "httpGet" $healthz "periodSeconds" 20 "timeoutSeconds" 10)
  "readinessProbe" (dict "httpGet" (dict "path" "/readyz" "port" (last .)) "periodSeconds" 5 "timeoutSeconds" 5) }}
{{- range $name, $probe := $probes }}
{{- $own := get $values $name | default dict }}
{{- if or $own.exec $own.tcpSocket $own.grpc }}{{ $probe = omit $probe "httpGet" }}{{ end }}
{{- $_ := set $probes $name (mergeOverwrite (deepCopy $probe) $own) }}
{{- end }}
{{- toYaml $probes }}
{{- end }}

{{/* What the specs of all Pods have in common. */}}
{{- define "@operator@.pod" -}}
# The operator does not use the environment variables that Kubernetes adds for each Service.
enableServiceLinks: false
{{- $secrets := .Values.image.pullSecrets | default list }}
{{- range (.Values.global).imagePullSecrets }}
{{- $secrets = append $secrets (ternary (dict "name" .) . (kindIs "string" .)) }}
{{- end }}
{{- with $secrets }}
imagePullSecrets:
  {{- uniq . | toYaml | nindent 2 }}
{{- end }}
{{- with .Values.controller.podSecurityContext }}
securityContext:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- range $field := list "priorityClassName" "runtimeClassName" "nodeSelector" "tolerations" "dnsPolicy" "dnsConfig" "hostAliases" }}
{{- with get $.Values.controller $field }}
{{ toYaml (dict $field .) }}
{{- end }}
{{- end }}
{{- end }}

{{/* A CRD with the values that restrict users. `helm uninstall` keeps it, so a new release can keep them too. */}}
{{- define "@operator@.withRestrictions" -}}
{{- $root := first . -}}
{{- $restrictions := dict -}}
{{- range $section, $unrestricted := include "@operator@.unrestricted" $root | fromYaml -}}
{{- $values := dict -}}
{{- range $name, $value := get $root.Values $section | default dict -}}
{{- if hasKey $unrestricted $name }}{{ $_ := set $values $name $value }}{{ end -}}
{{- end -}}
{{- $_ := set $restrictions $section $values -}}
{{- end -}}
{{- $annotation := printf "    arubacloud.com/restrictions: %s\n" (toJson $restrictions | quote) -}}
{{ last . | replace "\n  annotations:\n" (print "\n  annotations:\n" $annotation) }}
{{- end }}

{{/* Refuses a first installation that lacks a recorded restriction. Takes the chart's context and the CRD's name. */}}
{{- define "@operator@.checkRestrictions" -}}
{{- $root := first . -}}
{{- $crd := lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" (last .) -}}
{{- $recorded := dig "metadata" "annotations" "arubacloud.com/restrictions" "{}" $crd | fromJson -}}
{{- $flags := list -}}
{{- range $section, $unrestricted := include "@operator@.unrestricted" $root | fromYaml -}}
{{- range $name, $open := $unrestricted -}}
{{- $openTexts := list (toString $open) "" "<nil>" -}}
{{- $before := dig $section $name $open $recorded -}}
{{- $after := get (get $root.Values $section | default dict) $name -}}
{{- if and (has (toString $after) $openTexts) (not (has (toString $before) $openTexts)) -}}
{{- $flags = append $flags (printf "--set-json '%s.%s=%s'" $section $name (toJson $before)) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- if $flags -}}
{{- $keep := printf "To keep them, add these values:\n  %s" (join " " $flags) -}}
{{- $drop := printf "To drop them on purpose, first run:\n  kubectl annotate crd %s arubacloud.com/restrictions-" (last .) -}}
{{- fail (printf "\n\nAn earlier release has restricted its users, and these values would drop its restrictions (docs/operate/uninstall.md).\n%s\n%s\n" $keep $drop) -}}
{{- end -}}
{{- end }}
