{{- include "component.defaults" . -}}
{{- if .Values.uninstallCheck.enabled }}
# Stops `helm uninstall` while objects have the operator's finalizer. Helm prints the log, which says what to do.
apiVersion: v1
kind: Pod
metadata:
  # Helm before 3.18 prints only the name.
  name: delete-components-and-blueprints-first
  namespace: {{ .Release.Namespace }}
  labels:
    {{- /* With the label of the webhooks, their Services would select this Pod. */}}
    {{- merge (dict "app.kubernetes.io/component" "uninstall-check") (include "component.labels" . | fromYaml) .Values.controller.podLabels | toYaml | nindent 4 }}
  annotations:
    helm.sh/hook: pre-delete
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded,hook-failed
    helm.sh/hook-output-log-policy: hook-failed
spec:
  serviceAccountName: {{ include "component.account" . }}
  {{- include "component.pod" . | nindent 2 }}
  restartPolicy: Never
  containers:
    - name: check
      image: {{ include "component.image" . }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      args: [finalizers]
      env:
        - {name: HELM_RELEASE, value: {{ quote .Release.Name }}}
        - {name: HELM_NAMESPACE, value: {{ quote .Release.Namespace }}}
        - {name: HELM_REVISION, value: {{ quote .Release.Revision }}}
      resources:
        {{- toYaml .Values.controller.manager.resources | nindent 8 }}
      securityContext:
        {{- toYaml .Values.controller.manager.containerSecurityContext | nindent 8 }}
{{- end }}
