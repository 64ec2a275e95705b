{{- include "aruba.defaults" . -}}
{{- if .Values.rbac.create }}
{{- range $namespace, $secrets := .Values.rbac.userDataSecrets }}
{{- $name := printf "%s-user-data" (include "aruba.name" $) }}
{{- /* A rule without names would allow all Secrets. */}}
{{- if $secrets }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  namespace: {{ $namespace | quote }}
  labels:
    {{- include "aruba.labels" $ | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get]
    resourceNames:
      {{- toYaml $secrets | nindent 6 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  namespace: {{ $namespace | quote }}
  labels:
    {{- include "aruba.labels" $ | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ include "aruba.account" $ }}, namespace: {{ $.Release.Namespace }}}
{{- end }}
{{- end }}
{{- end }}
