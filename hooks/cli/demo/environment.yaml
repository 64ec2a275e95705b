# A whole environment as one Component: a server in Aruba Cloud with all that it needs, and an application that uses it.
apiVersion: core.cs.sap.com/v1alpha1
kind: Component
metadata:
  name: shop
  namespace: default
spec:
  sourceRef:
    blueprint: {name: environment}
  timeout: 30m
  values:
    tenant: ARU-000001
  postBuild:
    patches:
      - target: {labelSelector: part=application}
        patch: |
          kind: any
          metadata:
            name: any
            annotations:
              component-operator.cs.sap.com/apply-order: "1"     # after the cloud is ready
              component-operator.cs.sap.com/delete-order: "-1"   # before the cloud is deleted
---
apiVersion: core.cs.sap.com/v1alpha1
kind: Blueprint
metadata: {name: environment, namespace: default}
spec:
  files:
    Chart.yaml: |
      apiVersion: v2
      name: environment
      version: 1.0.0
    values.yaml: |
      tenant: ""
      region: ITBG-Bergamo
      zone: ITBG-1
      flavor: CSO4A8
      diskGB: 40
      clients: 198.51.100.0/24   # the addresses from which the cluster reaches the server
      publicKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
      image: registry.example/web:1
    templates/_helpers.tpl: |
      {{/* All objects have the name of the Component, so this is their metadata and a reference to any of them. */}}
      {{- define "own" -}}
      {name: {{ quote .Release.Name }}, namespace: {{ quote .Release.Namespace }}}
      {{- end }}

      {{- define "inProject" -}}
      tenant: {{ .Values.tenant }}
      region: {{ .Values.region }}
      projectReference: {{ include "own" . }}
      {{- end }}
    templates/cloud.yaml: |
      # These objects need no waves: the Aruba operator finds their order from the references.
      apiVersion: arubacloud.com/v1alpha1
      kind: Project
      metadata: {{ include "own" . }}
      spec:
        tenant: {{ required "set spec.values.tenant of the Component" .Values.tenant }}
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: VPC
      metadata: {{ include "own" . }}
      spec:
        {{- include "inProject" . | nindent 2 }}
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: Subnet
      metadata: {{ include "own" . }}
      spec:
        {{- include "inProject" . | nindent 2 }}
        vpcReference: {{ include "own" . }}
        type: Advanced
        cidr: 192.168.1.0/24
        dhcp: {enabled: true}
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: SecurityGroup
      metadata: {{ include "own" . }}
      spec:
        {{- include "inProject" . | nindent 2 }}
        vpcReference: {{ include "own" . }}
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: SecurityRule
      metadata: {{ include "own" . }}
      spec:
        {{- include "inProject" . | nindent 2 }}
        vpcReference: {{ include "own" . }}
        securityGroupReference: {{ include "own" . }}
        direction: Ingress
        protocol: TCP
        port: "5432"
        target: {type: Ip, value: {{ .Values.clients }}}
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: ElasticIP
      metadata: {{ include "own" . }}
      spec:
        {{- include "inProject" . | nindent 2 }}
        billingPeriod: Hour
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: KeyPair
      metadata: {{ include "own" . }}
      spec:
        {{- include "inProject" . | nindent 2 }}
        value: {{ quote .Values.publicKey }}
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: BlockStorage
      metadata: {{ include "own" . }}
      spec:
        {{- include "inProject" . | nindent 2 }}
        zone: {{ .Values.zone }}
        sizeGB: {{ .Values.diskGB }}
        billingPeriod: Hour
        bootable: true
        image: LU24-001
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: CloudServer
      metadata: {{ include "own" . }}
      spec:
        {{- include "inProject" . | nindent 2 }}
        zone: {{ .Values.zone }}
        flavorName: {{ .Values.flavor }}
        vpcReference: {{ include "own" . }}
        subnetReferences: [{{ include "own" . }}]
        securityGroupReferences: [{{ include "own" . }}]
        elasticIPReference: {{ include "own" . }}
        keyPairReference: {{ include "own" . }}
        bootVolumeReference: {{ include "own" . }}
    templates/application.yaml: |
      {{- $ip := lookup "arubacloud.com/v1alpha1" "ElasticIP" .Release.Namespace .Release.Name }}
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: {{ .Release.Name }}
        labels: {part: application}
      spec:
        selector:
          matchLabels: {app: {{ .Release.Name }}}
        template:
          metadata:
            labels: {app: {{ .Release.Name }}}
          spec:
            containers:
              - name: web
                image: {{ .Values.image }}
                env:
                  - name: DATABASE_HOST
                    value: {{ dig "status" "address" "" $ip | quote }}
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: {{ .Release.Name }}
        labels: {part: application}
      spec:
        selector: {app: {{ .Release.Name }}}
        ports:
          - port: 80
