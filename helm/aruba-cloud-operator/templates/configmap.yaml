{{- include "aruba.defaults" . -}}
{{- if not .Values.config.existingConfigMap }}
{{- $vault := .Values.config.auth.multi.vault }}
{{- $once := include "aruba.atStart" . | fromJsonArray }}
# The running operator reads changes of this ConfigMap. It needs no restart.
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "aruba.metadata" . | nindent 2 }}
data:
  {{- with .Values.config.gateway }}
  api-gateway: {{ . | quote }}
  {{- end }}
  {{- with .Values.config.auth.idp }}
  keycloak-url: {{ . | quote }}
  {{- end }}
  realm-api: {{ .Values.config.auth.realm | quote }}
  {{- if eq .Values.config.auth.mode "multi" }}
  vault-enabled: "true"
  vault-address: {{ $vault.address | quote }}
  vault-auth: {{ $vault.auth | quote }}
  kv-mount: {{ $vault.kvMount | quote }}
  role-path: {{ $vault.rolePath | quote }}
  {{- with $vault.kvPrefix }}
  kv-prefix: {{ . | quote }}
  {{- end }}
  {{- with $vault.roleNamespace }}
  role-namespace: {{ . | quote }}
  {{- end }}
  {{- with $vault.role }}
  vault-role: {{ . | quote }}
  {{- end }}
  {{- with $vault.tokenFile }}
  vault-token-file: {{ . | quote }}
  {{- end }}
  {{- if include "aruba.vaultCa" . }}
  vault-ca-file: /etc/aruba/vault-ca/ca.crt
  {{- end }}
  {{- end }}
  {{- range $key, $said := .Values.settings }}
  {{- if and (not (has $key $once)) (include "aruba.text" $said) }}
  {{ $key }}: {{ include "aruba.text" $said | quote }}
  {{- end }}
  {{- end }}
{{- end }}
