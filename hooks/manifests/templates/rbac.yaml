{{- $name := include "@operator@.name" . }}
{{- $rules := include "@operator@.rules" . | fromYaml }}
{{- $seen := or .Values.hookAuth.token.existingSecret .Values.hookAuth.clientCertificate.existingSecret }}
{{- if .Values.rbac.create }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}
  labels:
    {{- include "@operator@.labels" . | nindent 4 }}
rules:
  {{- toYaml $rules.hooks | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $name }}
  labels:
    {{- include "@operator@.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ include "@operator@.account" . }}, namespace: {{ .Release.Namespace }}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: @chart@-metacontroller
  labels:
    {{- include "@operator@.labels" . | nindent 4 }}
    {{ $rules.aggregateLabel }}: "true"
rules:
  {{- toYaml $rules.metacontroller | nindent 2 }}
{{- if $seen }}
---
# If a CompositeController refers to a Secret, Metacontroller watches all Secrets.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: @chart@-metacontroller-secrets
  labels:
    {{- include "@operator@.labels" . | nindent 4 }}
    {{ $rules.aggregateLabel }}: "true"
rules:
  {{- toYaml $rules.metacontrollerSecrets | nindent 2 }}
{{- end }}
{{- $own := .Values.metacontroller.enabled }}
{{- $caller := ternary (dict "serviceAccount" "metacontroller" "namespace" .Release.Namespace) .Values.metacontroller $own }}
{{- if $caller.serviceAccount }}
{{- range $role := ternary (list "" "-secrets") (list "") (ne $seen "") }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  {{- /* Both charts use the first name, so Helm refuses to install a second Metacontroller. */}}
  name: {{ ternary "only-one-metacontroller-per-cluster" "@chart@-metacontroller" $own }}{{ $role }}
  labels:
    {{- include "@operator@.labels" $ | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: @chart@-metacontroller{{ $role }}}
subjects:
  - {kind: ServiceAccount, name: {{ $caller.serviceAccount }}, namespace: {{ $caller.namespace }}}
{{- end }}
{{- end }}
{{- end }}
{{- if .Values.rbac.aggregate }}
{{- range $role, $into := dict "view" (list "view") "edit" $rules.editAggregatesTo }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: @chart@-{{ $role }}
  labels:
    {{- include "@operator@.labels" $ | nindent 4 }}
    {{- range $into }}
    rbac.authorization.k8s.io/aggregate-to-{{ . }}: "true"
    {{- end }}
rules:
  {{- toYaml (get $rules $role) | nindent 2 }}
{{- end }}
{{- end }}
