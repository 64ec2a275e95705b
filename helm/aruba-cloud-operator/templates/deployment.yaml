{{- include "aruba.validate" . }}
{{- $port := include "aruba.port" . }}
{{- $once := include "aruba.atStart" . | fromJsonArray }}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "aruba.metadata" . | nindent 2 }}
spec:
  replicas: {{ .Values.controller.replicas }}
  selector:
    matchLabels:
      {{- include "aruba.selector" . | nindent 6 }}
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  template:
    metadata:
      labels:
        {{- merge (include "aruba.labels" . | fromYaml) .Values.controller.podLabels | toYaml | nindent 8 }}
      {{- with .Values.controller.podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: {{ include "aruba.account" . }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      # The operator does not use the environment variables that Kubernetes adds for each Service.
      enableServiceLinks: false
      {{- with .Values.controller.podSecurityContext }}
      securityContext:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.controller.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      {{- with .Values.controller.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.controller.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.controller.affinity }}
      affinity:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      topologySpreadConstraints:
        {{- with .Values.controller.topologySpreadConstraints }}
        {{- toYaml . | nindent 8 }}
        {{- else }}
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "aruba.selector" . | nindent 14 }}
        {{- end }}
      # 5 s until no Service sends requests to the Pod (preStop), 5 s until the webhooks have stopped, and 10 s reserve.
      terminationGracePeriodSeconds: 20
      containers:
        - name: hooks
          image: {{ include "aruba.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args:
            - serve
            - --host={{ .Values.controller.host }}
            - --port={{ $port }}
            - --metrics-port=8081
            - --config-dir=/etc/aruba/config
            {{- if include "aruba.secretSources" . }}
            - --secret-dir=/etc/aruba/secret
            {{- end }}
            {{- if include "aruba.tls" . }}
            - --tls-dir=/etc/aruba/tls
            {{- end }}
            {{- if include "aruba.clientCa" . }}
            - --client-ca-file=/etc/aruba/client-ca/ca.crt
            {{- end }}
          # Only settings that are read at startup, because a change replaces the Pods. The others are in mounted files.
          env:
            - name: ARUBA_REPLICAS
              value: {{ max 1 .Values.controller.replicas | quote }}
            - name: ARUBA_HOOK_AUTH
              value: {{ .Values.hookAuth.mode | default "required" }}
            {{- range $key, $said := .Values.settings }}
            {{- if has $key $once }}
            - name: ARUBA_{{ $key | upper | replace "-" "_" }}
              value: {{ include "aruba.text" $said | quote }}
            {{- end }}
            {{- end }}
            {{- with .Values.controller.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - {name: hooks, containerPort: {{ $port }}, protocol: TCP}
            - {name: metrics, containerPort: 8081, protocol: TCP}
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            periodSeconds: 5
            timeoutSeconds: 3
          livenessProbe:
            httpGet: {path: /healthz, port: metrics}
            initialDelaySeconds: 15
            periodSeconds: 20
            timeoutSeconds: 5
          lifecycle:
            preStop:
              sleep: {seconds: 5}
          {{- with .Values.controller.manager.resources }}
          resources:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          {{- with .Values.controller.manager.containerSecurityContext }}
          securityContext:
            {{- toYaml . | nindent 12 }}
          {{- end }}
          # Whole directories, because Kubernetes never updates a file that is mounted with subPath.
          volumeMounts:
            - {name: config, mountPath: /etc/aruba/config, readOnly: true}
            {{- if include "aruba.secretSources" . }}
            - {name: secret, mountPath: /etc/aruba/secret, readOnly: true}
            {{- end }}
            {{- if include "aruba.tls" . }}
            - {name: tls, mountPath: /etc/aruba/tls, readOnly: true}
            {{- end }}
            {{- if include "aruba.clientCa" . }}
            - {name: client-ca, mountPath: /etc/aruba/client-ca, readOnly: true}
            {{- end }}
            {{- if include "aruba.vaultCa" . }}
            - {name: vault-ca, mountPath: /etc/aruba/vault-ca, readOnly: true}
            {{- end }}
            {{- with .Values.controller.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: config
          configMap: {name: {{ .Values.config.existingConfigMap | default (include "aruba.name" .) }}}
        {{- with include "aruba.secretSources" . }}
        - name: secret
          projected:
            defaultMode: 288  # 0440
            sources:
              {{- trim . | nindent 14 }}
        {{- end }}
        {{- if include "aruba.tls" . }}
        - name: tls
          secret: {secretName: {{ .Values.tls.existingSecret }}, defaultMode: 288}
        {{- end }}
        {{- if include "aruba.clientCa" . }}
        - name: client-ca
          {{- include "aruba.caVolume" .Values.hookAuth.clientCertificate.ca | nindent 10 }}
        {{- end }}
        {{- if include "aruba.vaultCa" . }}
        - name: vault-ca
          {{- include "aruba.caVolume" .Values.config.auth.multi.vault.ca | nindent 10 }}
        {{- end }}
        {{- with .Values.controller.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
