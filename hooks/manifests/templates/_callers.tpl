{{/* Errors in the values that say who may call, as a JSON list. */}}
{{- define "@operator@.wrongCallers" -}}
{{- $wrong := list -}}
{{- $auth := .Values.hookAuth -}}
{{- $token := ne $auth.token.existingSecret "" -}}
{{- $ca := ne (include "@operator@.clientCa" .) "" -}}
{{- $shown := ne $auth.clientCertificate.existingSecret "" -}}
{{- $tls := ne (include "@operator@.tls" .) "" -}}
{{- if and (not $token) (not $ca) (not $shown) (ne $auth.mode "none") -}}
{{- $wrong = append $wrong "hookAuth: no authentication is set for calls to the webhooks. Set hookAuth.token.existingSecret (a bearer token) or hookAuth.clientCertificate (client certificates). Set hookAuth.mode: none only if something else, such as a NetworkPolicy, blocks other callers (docs/reference/security.md)" -}}
{{- end -}}
{{- if and (eq $auth.mode "none") (or $token $ca $shown) -}}
{{- $wrong = append $wrong "hookAuth.mode: none disables authentication, but hookAuth.token or hookAuth.clientCertificate is set too: remove one of the two" -}}
{{- end -}}
{{- if ne $ca $shown -}}
{{- $missing := ternary "the CA is missing: set ca.configMap or ca.secret to the CA of Metacontroller's client certificate" "existingSecret is missing: set it to the Secret with Metacontroller's client certificate" $shown -}}
{{- $wrong = append $wrong (printf "hookAuth.clientCertificate: %s" $missing) -}}
{{- end -}}
{{- if and $shown (not $tls) -}}
{{- $wrong = append $wrong "hookAuth.clientCertificate requires TLS: set tls.existingSecret, and tls.ca if the webhooks' certificate has a private CA" -}}
{{- end -}}
{{- if and .Values.tls.ca (not $tls) -}}
{{- $wrong = append $wrong "tls.ca is set without tls.existingSecret: set tls.existingSecret to the Secret with the webhooks' certificate, or remove tls.ca" -}}
{{- end -}}
{{- if and .Values.tls.ca (not (contains "-----BEGIN CERTIFICATE-----" .Values.tls.ca)) -}}
{{- $wrong = append $wrong "tls.ca contains no certificate in PEM format: set it to the content of the file, for example with --set-file tls.ca=ca.crt" -}}
{{- end -}}
{{- if and (or $auth.token.acceptedKey) (not $token) -}}
{{- $wrong = append $wrong "hookAuth.token.acceptedKey is set without hookAuth.token.existingSecret: set existingSecret to the Secret with that key, or remove acceptedKey" -}}
{{- end -}}
{{- if and $auth.clientCertificate.ca.configMap $auth.clientCertificate.ca.secret -}}
{{- $wrong = append $wrong "hookAuth.clientCertificate.ca: configMap and secret are both set: remove one of the two" -}}
{{- end -}}
{{- with .Values.tls.certManager -}}
{{- if and .enabled $.Values.tls.existingSecret -}}
{{- $wrong = append $wrong "tls.certManager.enabled and tls.existingSecret are both set: remove one of the two" -}}
{{- end -}}
{{- if and .enabled (not (and .issuerRef.name $.Values.tls.ca)) -}}
{{- $wrong = append $wrong "tls.certManager needs an issuer and its CA: set tls.certManager.issuerRef.name and tls.ca" -}}
{{- end -}}
{{- end -}}
{{- with .Values.metacontroller -}}
{{- if and .enabled (or .serviceAccount (ne .namespace "metacontroller")) -}}
{{- $wrong = append $wrong "metacontroller.enabled installs a Metacontroller, but metacontroller.namespace or serviceAccount names an existing one: remove one of the two" -}}
{{- end -}}
{{- end -}}
{{- toJson $wrong -}}
{{- end }}

{{/* For NOTES.txt. */}}
{{- define "@operator@.warnings" -}}
{{- if eq .Values.hookAuth.mode "none" }}

WARNING: hookAuth.mode is none. The webhooks accept calls on port {{ include "@operator@.port" . }} without authentication
{{- if not .Values.networkPolicy.enabled }}, and no NetworkPolicy restricts the callers{{ end }}.
{{- end }}
{{- if and (include "@operator@.tls" .) (not .Values.tls.ca) }}

NOTE: tls.ca is empty, so Metacontroller trusts only public CAs. If the webhooks' certificate has a private CA, set tls.ca.
{{- end }}
{{- if and .Values.hookAuth.token.existingSecret (not (include "@operator@.tls" .)) }}

NOTE: Metacontroller sends the token to the webhooks without encryption. Set tls.existingSecret to enable TLS.
{{- end }}
{{- if and .Values.serviceMonitor.enabled .Values.networkPolicy.enabled (not .Values.networkPolicy.metricsFrom) }}

WARNING: networkPolicy.metricsFrom is empty, so Prometheus cannot read the metrics. Add its Pods or its Namespace there.
{{- end }}
{{- end }}
