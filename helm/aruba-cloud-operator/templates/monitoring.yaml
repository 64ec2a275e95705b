{{- if .Values.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "aruba.name" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- merge (include "aruba.labels" . | fromYaml) .Values.serviceMonitor.labels | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels:
      {{- include "aruba.selector" . | nindent 6 }}
      arubacloud.com/serves: metrics
  endpoints:
    - port: metrics
      path: /metrics
      interval: {{ .Values.serviceMonitor.interval }}
{{- end }}
{{- if .Values.kubeStateMetrics.enabled }}
---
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
    {{- .Files.Get "generated/kube-state-metrics.yaml" | nindent 4 }}
{{- end }}
