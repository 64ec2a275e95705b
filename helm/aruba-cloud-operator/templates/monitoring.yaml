{{- include "aruba.defaults" . -}}
{{- if .Values.kubeStateMetrics.enabled }}
# For the option --custom-resource-state-config-file of kube-state-metrics. Bind its ServiceAccount to the ClusterRole
# aruba-cloud-operator-view, so that it can list and watch the objects.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "aruba.name" . }}-kube-state-metrics
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "aruba.labels" . | nindent 4 }}
data:
  config.yaml: |
    {{- $config := .Files.Get "generated/kube-state-metrics.yaml" }}
    {{- /* The file ends with the list of resources. */}}
    {{- include "aruba.readGroups" . }}
    {{- range include "aruba.groups" . | fromJsonArray }}
    {{- $group := get $.allGroups . }}
    {{- $config = printf "%s%s\n" $config (toYaml $group.metrics | indent 4) }}
    {{- end }}
    {{- $config | nindent 4 }}
{{- end }}
