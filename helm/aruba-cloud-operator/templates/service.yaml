apiVersion: v1
kind: Service
metadata:
  {{- include "aruba.metadata" . | nindent 2 }}
spec:
  type: ClusterIP
  selector:
    {{- include "aruba.selector" . | nindent 4 }}
  ports:
    - {name: hooks, port: {{ include "aruba.port" . }}, targetPort: hooks, protocol: TCP}
---
# A separate Service, because metrics need no authentication. They contain no secrets.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "aruba.name" . }}-metrics
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "aruba.labels" . | nindent 4 }}
    arubacloud.com/serves: metrics
spec:
  type: {{ .Values.metricsService.type }}
  selector:
    {{- include "aruba.selector" . | nindent 4 }}
  ports:
    - {name: metrics, port: 8081, targetPort: metrics, protocol: TCP}
