{{/* Rejects values that cannot work, with all errors at once. Called by deployment.yaml. */}}
{{- define "aruba.validate" -}}
{{- $wrong := concat
      (include "aruba.wrongImage" . | fromJsonArray)
      (include "aruba.wrongCallers" . | fromJsonArray)
      (include "aruba.wrongCredentials" . | fromJsonArray)
      (include "aruba.wrongVault" . | fromJsonArray)
      (include "aruba.wrongPlaces" . | fromJsonArray)
      (include "aruba.wrongGroups" . | fromJsonArray)
      (include "aruba.wrongUpstream" . | fromJsonArray) -}}
{{- if $wrong -}}
{{- fail (printf "\n\n- %s\n" (join "\n- " $wrong)) -}}
{{- end -}}
{{- end }}

{{- define "aruba.wrongImage" -}}
{{- $wrong := list -}}
{{- $theirs := dig "manager" "image" "repository" "" .Values.controller -}}
{{- $repository := .Values.image.repository | default $theirs | default "" -}}
{{- if not (or $repository .Chart.Annotations.image) -}}
{{- $wrong = append $wrong "image.repository is required: this chart is not from a release, so it has no default image. Build one with `make image IMAGE=registry.example/team/aruba-cloud-operator:0.1.0`, push it to your registry, and set image.repository: registry.example/team/aruba-cloud-operator (docs/operate/install.md)" -}}
{{- else if hasSuffix "arubacloud-resource-operator" $repository -}}
{{- $wrong = append $wrong (printf "image.repository: %s is the Go operator's image, which this chart cannot run: build this operator's image with `make image` and set image.repository to it (docs/operate/install.md)" $repository) -}}
{{- end -}}
{{- toJson $wrong -}}
{{- end }}

{{- define "aruba.wrongCredentials" -}}
{{- $wrong := list -}}
{{- $config := .Values.config -}}
{{- if eq $config.auth.mode "single" -}}
{{- with $config.auth.single -}}
{{- if and $config.existingSecret (or .clientId .clientSecret) -}}
{{- $wrong = append $wrong "config.existingSecret cannot be combined with config.auth.single.clientId or clientSecret: remove one of them" -}}
{{- else if and (not $config.existingSecret) (not (and .clientId .clientSecret)) -}}
{{- $missing := ternary "clientId" (ternary "clientSecret" "clientId and clientSecret" (ne .clientId "")) (and (eq .clientId "") (ne .clientSecret "")) -}}
{{- $wrong = append $wrong (printf "config.auth.single: %s missing. Put client-id and client-secret into a Secret and set config.existingSecret to its name, or set both values here (docs/operate/install.md)" $missing) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- toJson $wrong -}}
{{- end }}

{{- define "aruba.wrongVault" -}}
{{- $wrong := list -}}
{{- $config := .Values.config -}}
{{- $vault := $config.auth.multi.vault -}}
{{- range $name, $ref := dict "roleIdFrom" $vault.roleIdFrom.secretKeyRef "roleSecretFrom" $vault.roleSecretFrom.secretKeyRef -}}
{{- if ne (empty $ref.name) (empty $ref.key) -}}
{{- $wrong = append $wrong (printf "config.auth.multi.vault.%s.secretKeyRef: %s missing: set both name and key" $name (ternary "name" "key" (empty $ref.name))) -}}
{{- end -}}
{{- end -}}
{{- if and (eq $config.auth.mode "multi") (not $config.existingConfigMap) -}}
{{- if not $vault.address -}}
{{- $wrong = append $wrong "config.auth.multi.vault.address missing: set it to the URL of Vault (docs/operate/vault.md)" -}}
{{- end -}}
{{- if and (eq $vault.auth "kubernetes") (not $vault.role) -}}
{{- $wrong = append $wrong "config.auth.multi.vault.role missing: set it to the operator's role in Vault's Kubernetes auth method" -}}
{{- end -}}
{{- if and (eq $vault.auth "token") (not $vault.tokenFile) -}}
{{- $wrong = append $wrong "config.auth.multi.vault.tokenFile missing: set it to the file in which a Vault agent stores the token" -}}
{{- end -}}
{{- end -}}
{{- if and (eq $config.auth.mode "multi") (eq $vault.auth "approle") (not $config.existingSecret) -}}
{{- if not (or $vault.roleId $vault.roleIdFrom.secretKeyRef.name) -}}
{{- $wrong = append $wrong "config.auth.multi.vault: the role_id is missing: set roleIdFrom.secretKeyRef or roleId here, or config.existingSecret to a Secret with the key role-id" -}}
{{- end -}}
{{- if not (or $vault.roleSecret $vault.roleSecretFrom.secretKeyRef.name) -}}
{{- $wrong = append $wrong "config.auth.multi.vault: the secret_id is missing: set roleSecretFrom.secretKeyRef or roleSecret here, or config.existingSecret to a Secret with the key role-secret" -}}
{{- end -}}
{{- end -}}
{{- toJson $wrong -}}
{{- end }}

{{- define "aruba.wrongPlaces" -}}
{{- $wrong := list -}}
{{- $once := include "aruba.atStart" . | fromJsonArray -}}
{{- if .Values.config.existingConfigMap -}}
{{- range $key, $said := .Values.settings -}}
{{- /* The access policy repeats adoption-policy, and cannot read it from that ConfigMap. */ -}}
{{- if not (or (has $key $once) (eq $key "adoption-policy")) -}}
{{- $wrong = append $wrong (printf "settings.%s has no effect together with config.existingConfigMap: put the setting into that ConfigMap" $key) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- $ca := .Values.config.auth.multi.vault.ca -}}
{{- if and $ca.configMap $ca.secret -}}
{{- $wrong = append $wrong "config.auth.multi.vault.ca: configMap and secret are both set: remove one of them" -}}
{{- end -}}
{{- toJson $wrong -}}
{{- end }}

{{- define "aruba.wrongUpstream" -}}
{{- $wrong := list -}}
{{- if dig "manager" "args" list .Values.controller -}}
{{- $wrong = append $wrong "controller.manager.args: arguments of the Go operator are not supported. Remove them, and use the value settings instead (docs/reference/settings.md)" -}}
{{- end -}}
{{- if dig "ports" list .Values.metricsService -}}
{{- $wrong = append $wrong "metricsService.ports is not supported, because metrics are always plain HTTP on port 8081: remove it" -}}
{{- end -}}
{{- $multi := .Values.config.auth.multi -}}
{{- if or (dig "enabled" false (.Values.vault | default dict)) (and (eq .Values.config.auth.mode "multi") (eq $multi.setup "auto")) -}}
{{- $wrong = append $wrong "vault.enabled: true and config.auth.multi.setup: auto are not supported, because this chart does not install Vault. Install Vault yourself, and set vault.enabled: false and config.auth.multi.setup: manual (docs/operate/vault.md)" -}}
{{- end -}}
{{- toJson $wrong -}}
{{- end }}
