{{- if .Values.metacontroller.enabled }}
{{- $selector := include "@operator@.metacontrollerSelector" . }}
{{- $labels := merge (fromYaml $selector) (omit (include "@operator@.labels" . | fromYaml) "app.kubernetes.io/version") }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: metacontroller
  namespace: {{ .Release.Namespace }}
  labels:
    {{- toYaml $labels | nindent 4 }}
---
# Unlike a Deployment, a StatefulSet never runs two Pods, which would both call the webhooks.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: metacontroller
  namespace: {{ .Release.Namespace }}
  labels:
    {{- toYaml $labels | nindent 4 }}
spec:
  replicas: 1
  serviceName: ""
  # With the default policy, an upgrade would not replace a Pod that cannot start.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- $selector | nindent 6 }}
  template:
    metadata:
      labels:
        {{- /* Without the chart's version, so that an upgrade does not restart it. */}}
        {{- omit $labels "helm.sh/chart" | toYaml | nindent 8 }}
    spec:
      serviceAccountName: metacontroller
      {{- include "@operator@.pod" . | nindent 6 }}
      containers:
        - name: metacontroller
          {{- with .Values.metacontroller.image }}
          image: {{ include "@operator@.registry" (list $ .) }}{{ .repository }}:{{ .tag }}
          {{- end }}
          command: [/usr/bin/metacontroller]
          args:
            {{- /* The default of args is released, so a value of its own raises the limits. */}}
            {{- $args := .Values.metacontroller.args }}
            {{- if eq (join " " $args) "--discovery-interval=20s --client-go-qps=100 --client-go-burst=200 --workers=20" }}
            {{- $limit := int .Values.metacontroller.requestLimit }}
            {{- $args = list (first $args) (print "--client-go-qps=" $limit) (print "--client-go-burst=" (mul 2 $limit)) (last $args) }}
            {{- end }}
            {{- toYaml $args | nindent 12 }}
          ports:
            - {name: health, containerPort: 8081, protocol: TCP}
            - {name: metrics, containerPort: 9999, protocol: TCP}
          {{- include "@operator@.probes" (list .Values.metacontroller "health") | nindent 10 }}
          terminationMessagePolicy: FallbackToLogsOnError
          resources:
            {{- /* A limit among the default values could be lower than a request that somebody has set. */}}
            {{- $resources := .Values.metacontroller.resources }}
            {{- if deepEqual $resources (dict "requests" (dict "cpu" "50m" "memory" "128Mi")) }}
            {{- $resources = dict "limits" (dict "memory" .Values.metacontroller.memoryLimit) "requests" (dict "cpu" "50m" "memory" .Values.metacontroller.memoryRequest) }}
            {{- end }}
            {{- toYaml $resources | nindent 12 }}
          securityContext:
            {{- toYaml .Values.controller.manager.containerSecurityContext | nindent 12 }}
{{- end }}
