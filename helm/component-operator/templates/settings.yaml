{{- include "component.defaults" . -}}
{{- /*
A preview must know the cluster's ID and the settings that decide what happens to a Component. The members of a team
cannot read the operator's Deployment, so this ClusterRole has those settings, and lets every user read them. A setting
from a Secret or ConfigMap is null, which means unknown.
*/}}
{{- if .Values.rbac.aggregate }}
{{- $public := list "MODE" "DEFAULT_SERVICE_ACCOUNT" "PRUNE" "REMOTE_CLUSTERS" "CROSS_NAMESPACE_DEPENDENCIES" "HTTP_SOURCES" "ARTIFACT_SERVERS" "NAMESPACE" }}
{{- $settings := dict }}
{{- range concat (include "component.env" . | fromYamlArray) (.Values.controller.extraEnv | default list) }}
{{- if and (hasPrefix "COMPONENT_" .name) (has (trimPrefix "COMPONENT_" .name) $public) }}
{{- $_ := set $settings .name (ternary nil (.value | default "") (hasKey . "valueFrom")) }}
{{- end }}
{{- end }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: component-operator-settings
  labels:
    {{- include "component.labels" . | nindent 4 }}
  annotations:
    component-operator.cs.sap.com/settings: {{ toJson $settings | quote }}
rules:
  - {apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], resourceNames: [component-operator-settings], verbs: [get]}
  - {apiGroups: [""], resources: [namespaces], resourceNames: [kube-system], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: component-operator-settings
  labels:
    {{- include "component.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: component-operator-settings}
subjects:
  - {apiGroup: rbac.authorization.k8s.io, kind: Group, name: "system:authenticated"}
{{- end }}
