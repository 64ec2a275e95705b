{{- include "component.defaults" . -}}
{{- /* What an operator without all rights may do in single Namespaces. */}}
{{- if .Values.rbac.namespaces }}
{{- $rules := (include "component.rules" . | fromYaml).narrow }}
{{- range $role, $namespaces := dict "key" (list (include "component.keyNamespace" .)) "components" .Values.rbac.namespaces }}
{{- $name := printf "%s-%s" (include "component.name" $) $role }}
{{- range $namespaces }}
{{- $metadata := dict "name" $name "namespace" . "labels" (include "component.labels" $ | fromYaml) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- toYaml $metadata | nindent 2 }}
rules:
  {{- toYaml (get $rules $role) | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- toYaml $metadata | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ include "component.account" $ }}, namespace: {{ $.Release.Namespace }}}
{{- end }}
{{- end }}
{{- end }}
