{{/* Uses controller.manager.image, as in the Go operator's chart, if image.repository is empty. */}}
{{- define "aruba.image" -}}
{{- $theirs := dig "manager" "image" dict .Values.controller -}}
{{- $repository := .Values.image.repository | default $theirs.repository -}}
{{- $tag := .Values.image.tag | default (ternary "" ($theirs.tag | default "") (ne .Values.image.repository "")) | default .Chart.AppVersion -}}
{{- $registry := include "aruba.registry" (list . .Values.image) -}}
{{- if not $repository -}}
{{ include "aruba.releasedImage" . }}
{{- else if .Values.image.digest -}}
{{ $registry }}{{ $repository }}@{{ .Values.image.digest }}
{{- else -}}
{{ $registry }}{{ $repository }}:{{ $tag }}
{{- end -}}
{{- end }}

{{- define "aruba.resources" -}}
{{ toYaml (.Values.controller.manager.resources | default dict) }}
{{- end }}

{{/* Checks only the name, because _validate.tpl rejects a reference without a key. */}}
{{- define "aruba.hasRoleIdFrom" -}}
{{- if .Values.config.auth.multi.vault.roleIdFrom.secretKeyRef.name }}true{{ end -}}
{{- end }}

{{- define "aruba.hasRoleSecretFrom" -}}
{{- if .Values.config.auth.multi.vault.roleSecretFrom.secretKeyRef.name }}true{{ end -}}
{{- end }}

{{/* Data of the chart's own Secret: only the credentials in the values that the auth mode uses. */}}
{{- define "aruba.secretData" -}}
{{- $auth := .Values.config.auth -}}
{{- if eq $auth.mode "single" -}}
{{- with $auth.single.clientId }}
client-id: {{ . | quote }}
{{- end }}
{{- with $auth.single.clientSecret }}
client-secret: {{ . | quote }}
{{- end }}
{{- else if eq $auth.multi.vault.auth "approle" -}}
{{- if and $auth.multi.vault.roleId (not (include "aruba.hasRoleIdFrom" .)) }}
role-id: {{ $auth.multi.vault.roleId | quote }}
{{- end }}
{{- if and $auth.multi.vault.roleSecret (not (include "aruba.hasRoleSecretFrom" .)) }}
role-secret: {{ $auth.multi.vault.roleSecret | quote }}
{{- end }}
{{- end -}}
{{- end }}

{{/* The sources of --secret-dir. If two have the same file name, the last one wins, so the token comes last. */}}
{{- define "aruba.secretSources" -}}
{{- $vault := .Values.config.auth.multi.vault -}}
{{- if .Values.config.existingSecret }}
- secret: {name: {{ .Values.config.existingSecret }}}
{{- end }}
{{- if include "aruba.secretData" . }}
- secret: {name: {{ include "aruba.name" . }}}
{{- end }}
{{- if include "aruba.hasRoleIdFrom" . }}
- secret: {name: {{ $vault.roleIdFrom.secretKeyRef.name }}, items: [{key: {{ $vault.roleIdFrom.secretKeyRef.key }}, path: role-id}]}
{{- end }}
{{- if include "aruba.hasRoleSecretFrom" . }}
- secret: {name: {{ $vault.roleSecretFrom.secretKeyRef.name }}, items: [{key: {{ $vault.roleSecretFrom.secretKeyRef.key }}, path: role-secret}]}
{{- end }}
{{- include "aruba.tokenSource" . }}
{{- end }}

{{- define "aruba.vaultCa" -}}
{{- with .Values.config.auth.multi.vault.ca }}{{ if or .configMap .secret }}true{{ end }}{{ end -}}
{{- end }}

{{/* Settings that are read only at startup, see docs/reference/settings.md. */}}
{{- define "aruba.atStart" -}}
{{ list "rate-limit" "body-limit" "in-flight" "log-level" | toJson }}
{{- end }}

{{- define "aruba.args" -}}
- --config-dir=/etc/aruba/config
{{- end }}

{{- define "aruba.env" -}}
{{- $once := include "aruba.atStart" . | fromJsonArray -}}
# Only settings that are read at startup, because a change replaces the Pods. The others are in mounted files.
- name: ARUBA_REPLICAS
  value: {{ max 1 .Values.controller.replicas | quote }}
- name: ARUBA_HOOK_AUTH
  value: {{ .Values.hookAuth.mode | default "required" }}
{{- with include "aruba.groups" . | fromJsonArray }}
- name: ARUBA_KIND_GROUPS
  value: {{ join "," . | quote }}
{{- end }}
{{- range $key, $said := .Values.settings }}
{{- if has $key $once }}
- name: ARUBA_{{ $key | upper | replace "-" "_" }}
  value: {{ include "aruba.text" $said | quote }}
{{- end }}
{{- end }}
{{- end }}

{{- define "aruba.mounts" -}}
- {name: config, mountPath: /etc/aruba/config, readOnly: true}
{{- if include "aruba.vaultCa" . }}
- {name: vault-ca, mountPath: /etc/aruba/vault-ca, readOnly: true}
{{- end }}
{{- end }}

{{- define "aruba.volumes" -}}
- name: config
  configMap: {name: {{ .Values.config.existingConfigMap | default (include "aruba.name" .) }}}
{{- if include "aruba.vaultCa" . }}
- name: vault-ca
  {{- include "aruba.caVolume" .Values.config.auth.multi.vault.ca | nindent 2 }}
{{- end }}
{{- end }}

{{/* The values that can restrict users, each with its default. The CRD of Project records them. */}}
{{- define "aruba.unrestricted" -}}
settings:
  confirm-deletion: false
rbac:
  aggregate: true
{{- end }}
