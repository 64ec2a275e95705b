# A pre-install hook gets a wave before the other objects.
apiVersion: v1
kind: Namespace
metadata:
  name: {{ .Release.Namespace }}
  annotations:
    helm.sh/hook: pre-install
