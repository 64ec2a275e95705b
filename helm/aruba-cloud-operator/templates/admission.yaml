{{- include "aruba.defaults" . -}}
{{- $kinds := include "aruba.withGroups" (list . "kinds") | fromYaml }}
{{- if .Values.admission.deletionProtection.enabled }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: deletion-protection.{{ $kinds.group }}
  labels:
    {{- include "aruba.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [{{ $kinds.group }}]
        apiVersions: ["*"]
        operations: [DELETE]
        resources:
          {{- toYaml $kinds.plurals | nindent 10 }}
  matchConditions:
    # Checks only the first deletion request. After that, the operator protects the cloud resource.
    - name: not-under-way
      expression: "!has(oldObject.metadata.deletionTimestamp)"
    # The old object of a rename has no resource to protect, so a prune may delete it.
    - name: not-handed-over
      expression: >-
        !has(oldObject.metadata.annotations) || !('{{ $kinds.group }}/handed-over' in oldObject.metadata.annotations)
        || !oldObject.metadata.annotations['{{ $kinds.group }}/handed-over'].endsWith(oldObject.metadata.uid)
    # The operator deletes the children of an orphaned owner after it has orphaned them too, so their resources stay.
    - name: not-orphaned-with-its-owner
      expression: >-
        !has(oldObject.metadata.annotations) || !('{{ $kinds.group }}/delete-policy' in oldObject.metadata.annotations)
        || oldObject.metadata.annotations['{{ $kinds.group }}/delete-policy'] != 'orphan'
        || !request.userInfo.username.endsWith(':{{ include "aruba.account" . }}')
  variables:
    - name: key
      expression: "'{{ $kinds.group }}/deletion-protection'"
    # The object's annotation takes precedence over the Namespace's, as in the operator.
    - name: own
      expression: "has(oldObject.metadata.annotations) && variables.key in oldObject.metadata.annotations"
    - name: shared
      expression: "has(namespaceObject.metadata.annotations) && variables.key in namespaceObject.metadata.annotations"
    - name: word
      expression: >-
        variables.own ? oldObject.metadata.annotations[variables.key]
        : variables.shared ? namespaceObject.metadata.annotations[variables.key] : 'false'
  validations:
    # An invalid value counts as the safest one, 'true'.
    - expression: "variables.word == 'false'"
      reason: Forbidden
      messageExpression: >-
        oldObject.metadata.name + ' is protected by the annotation ' + variables.key + ' ' +
        (variables.own ? 'on it' : 'on its Namespace') + ': set ' + variables.key + '=false on the object to delete it'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: deletion-protection.{{ $kinds.group }}
  labels:
    {{- include "aruba.labels" . | nindent 4 }}
spec:
  policyName: deletion-protection.{{ $kinds.group }}
  validationActions: [Deny]
{{- end }}
{{- if .Values.admission.inUse.enabled }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: in-use.{{ $kinds.group }}
  labels:
    {{- include "aruba.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [{{ $kinds.group }}]
        apiVersions: ["*"]
        operations: [DELETE]
        resources:
          {{- toYaml $kinds.plurals | nindent 10 }}
  matchConditions:
    # The operator writes this annotation, and removes it when the last user is gone or is being deleted.
    - name: in-use
      expression: >-
        !has(oldObject.metadata.deletionTimestamp) && has(oldObject.metadata.annotations) &&
        '{{ $kinds.group }}/used-by' in oldObject.metadata.annotations
    # These delete whole hierarchies, in which the users go too. The operator then keeps the order.
    - name: single-deletion
      expression: >-
        !(request.userInfo.username in ['system:kube-controller-manager',
        'system:serviceaccount:kube-system:namespace-controller',
        'system:serviceaccount:kube-system:generic-garbage-collector']) &&
        !request.userInfo.username.endsWith(':{{ include "aruba.account" . }}')
  variables:
    - name: key
      expression: "'{{ $kinds.group }}/delete-policy'"
    - name: own
      expression: >-
        variables.key in oldObject.metadata.annotations ? oldObject.metadata.annotations[variables.key] : ''
    - name: shared
      expression: >-
        has(namespaceObject.metadata.annotations) && variables.key in namespaceObject.metadata.annotations
        ? namespaceObject.metadata.annotations[variables.key] : ''
    - name: adopted
      expression: "has(oldObject.status) && has(oldObject.status.origin) && oldObject.status.origin == 'Adopted'"
  validations:
    # Allows deletions that keep the cloud resource. An invalid value counts as the safest one, 'orphan'.
    - expression: >-
        variables.adopted ? variables.own != 'delete'
        : !((variables.own != '' ? variables.own : variables.shared) in ['', 'delete'])
      reason: Forbidden
      messageExpression: >-
        oldObject.metadata.name + ' is in use by ' + oldObject.metadata.annotations['{{ $kinds.group }}/used-by'] +
        {{- if eq .Values.admission.inUse.action "Deny" }}
        ': first delete the user, or remove the reference from its spec. To delete only the object and keep the cloud ' +
        'resource, set ' + variables.key + '=orphan on it'
        {{- else }}
        ': it will be deleted as soon as that ends. To keep it: kubectl aruba undelete ' + request.resource.resource +
        '/' + oldObject.metadata.name + ' -n ' + request.namespace
        {{- end }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: in-use.{{ $kinds.group }}
  labels:
    {{- include "aruba.labels" . | nindent 4 }}
spec:
  policyName: in-use.{{ $kinds.group }}
  validationActions: [{{ .Values.admission.inUse.action }}]
{{- end }}
{{- if .Values.admission.cascadeOrphan.enabled }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: cascade-orphan.{{ $kinds.group }}
  labels:
    {{- include "aruba.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [{{ $kinds.group }}]
        apiVersions: ["*"]
        operations: [DELETE]
        resources:
          {{- toYaml $kinds.plurals | nindent 10 }}
  validations:
    # Kubernetes would keep the dependents only if they had its own owner references, which cannot cross Namespaces.
    - expression: >-
        !(has(request.options.propagationPolicy) && request.options.propagationPolicy == 'Orphan') &&
        !(has(request.options.orphanDependents) && request.options.orphanDependents)
      reason: Forbidden
      messageExpression: >-
        '--cascade=orphan would not keep what belongs to ' + oldObject.metadata.name +
        ': to keep all cloud resources, set {{ $kinds.group }}/delete-policy=orphan on it, and delete it without ' +
        '--cascade=orphan'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: cascade-orphan.{{ $kinds.group }}
  labels:
    {{- include "aruba.labels" . | nindent 4 }}
spec:
  policyName: cascade-orphan.{{ $kinds.group }}
  validationActions: [Deny]
{{- end }}
{{- $asksAlways := eq (toString (get .Values.settings "confirm-deletion")) "true" }}
{{- if or $asksAlways .Values.admission.inUse.enabled }}
---
# Without this warning, kubectl delete would wait for the confirmation without saying why.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: confirm-deletion.{{ $kinds.group }}
  labels:
    {{- include "aruba.labels" . | nindent 4 }}
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - apiGroups: [{{ $kinds.group }}]
        apiVersions: ["*"]
        operations: [DELETE]
        resources:
          {{- toYaml $kinds.withData | nindent 10 }}
  {{- if not $asksAlways }}
  matchConditions:
    - name: applied-by-a-tool
      expression: >-
        has(oldObject.metadata.labels) && oldObject.metadata.labels.exists(key,
        key in ['kustomize.toolkit.fluxcd.io/name', 'helm.toolkit.fluxcd.io/name', 'argocd.argoproj.io/instance'])
        || has(oldObject.metadata.annotations) && oldObject.metadata.annotations.exists(key,
        key in ['meta.helm.sh/release-name', 'argocd.argoproj.io/tracking-id'])
  {{- end }}
  validations:
    - expression: "request.userInfo.username.startsWith('system:serviceaccount:')"
      messageExpression: >-
        'if the deletion of ' + oldObject.metadata.name + ' destroys data, it waits for a confirmation. ' +
        'To see what is waiting, run: kubectl aruba confirm -n ' + request.namespace
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: confirm-deletion.{{ $kinds.group }}
  labels:
    {{- include "aruba.labels" . | nindent 4 }}
spec:
  policyName: confirm-deletion.{{ $kinds.group }}
  validationActions: [Warn]
{{- end }}
{{- if .Values.admission.names.enabled }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: names.{{ $kinds.group }}
  labels:
    {{- include "aruba.labels" . | nindent 4 }}
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - apiGroups: [{{ $kinds.group }}]
        apiVersions: ["*"]
        operations: [CREATE, UPDATE]
        resources:
          {{- toYaml $kinds.plurals | nindent 10 }}
  variables:
    - name: key
      expression: "'{{ $kinds.group }}/resource-name'"
    - name: adopts
      expression: "has(object.metadata.annotations) && '{{ $kinds.group }}/resource-id' in object.metadata.annotations"
    {{- range $of := list "object" "oldObject" }}
    - name: {{ $of }}Name
      expression: >-
        {{ $of }} == null ? '' : has({{ $of }}.metadata.annotations) && variables.key in {{ $of }}.metadata.annotations
        && {{ $of }}.metadata.annotations[variables.key] != ''
        ? {{ $of }}.metadata.annotations[variables.key] : {{ $of }}.metadata.name
    - name: {{ $of }}Tags
      expression: "{{ $of }} != null && has({{ $of }}.spec) && has({{ $of }}.spec.tags) ? {{ $of }}.spec.tags : []"
    {{- end }}
    - name: wrongTags
      expression: >-
        variables.objectTags.filter(tag, !(tag in variables.oldObjectTags) && !tag.matches('^{{ $kinds.tag.pattern }}$'))
    # The new spec, and the old one if there is any. Nothing is checked if they are the same.
    - name: specs
      expression: >-
        variables.adopts || !has(object.spec) || (oldObject != null && has(oldObject.spec) && oldObject.spec == object.spec)
        ? [] : oldObject != null && has(oldObject.spec) ? [dyn(object.spec), dyn(oldObject.spec)] : [dyn(object.spec)]
  validations:
    - expression: >-
        variables.adopts || variables.objectName == variables.oldObjectName ||
        {{- with $kinds.namedInSpec }}
        object.kind in {{ uniq . | toJson }} ||
        {{- end }}
        variables.objectName.matches('^{{ $kinds.name.pattern }}$')
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": the name '" + variables.objectName + "' {{ $kinds.name.rule }}"
    - expression: "(variables.adopts && oldObject == null) || size(variables.wrongTags) == 0"
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": spec.tags has '" + variables.wrongTags[0] + "', {{ $kinds.tag.rule }}"
    {{- range $kinds.impossible }}
    - expression: >-
        !(object.kind in {{ toJson .kinds }}) ||
        !(variables.specs.map(self, {{ .when }}) in [[true], [true, false]])
      messageExpression: >-
        object.kind + " " + object.metadata.name + ": {{ .text }}"
    {{- end }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: names.{{ $kinds.group }}
  labels:
    {{- include "aruba.labels" . | nindent 4 }}
spec:
  policyName: names.{{ $kinds.group }}
  # Only warns: a resource that is adopted by its name, or restored, may have any name, tags and values.
  validationActions: [Warn]
{{- end }}
