{{- include "aruba.defaults" . -}}
{{- with include "aruba.secretData" . }}
# These values are also stored in the Helm release. config.existingSecret avoids that.
apiVersion: v1
kind: Secret
metadata:
  {{- include "aruba.metadata" $ | nindent 2 }}
type: Opaque
stringData:
  {{- . | nindent 2 }}
{{- end }}
