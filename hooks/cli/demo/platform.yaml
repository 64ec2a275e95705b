# A platform as one Component: a network, a managed cluster, a managed database, and the application in that cluster.
apiVersion: core.cs.sap.com/v1alpha1
kind: Component
metadata:
  name: shop
  namespace: default
spec:
  sourceRef:
    blueprint: {name: platform}
  timeout: 1h
  values:
    tenant: ARU-000001
  postBuild:
    patches:
      - target: {kind: Component}
        patch: |
          kind: any
          metadata:
            name: any
            annotations:
              component-operator.cs.sap.com/apply-order: "1"     # after the cloud is ready
              component-operator.cs.sap.com/delete-order: "-1"   # before the cloud is deleted
      - target: {kind: Secret}
        patch: |
          kind: any
          metadata:
            name: any
            annotations:
              component-operator.cs.sap.com/reconcile-policy: once   # a password that you set stays
---
apiVersion: core.cs.sap.com/v1alpha1
kind: Blueprint
metadata: {name: platform, namespace: default}
spec:
  files:
    Chart.yaml: |
      apiVersion: v2
      name: platform
      version: 1.0.0
    values.yaml: |
      tenant: ""
      zone: ITBG-1
      kubernetesVersion: 1.33.2
      nodes: 2
      nodeCIDR: 172.16.0.0/24
      databaseGB: 20
      image: registry.example/web:1
    templates/_helpers.tpl: |
      {{/* All cloud objects have the name of the Component, so this is their metadata and a reference to any of them. */}}
      {{- define "own" -}}
      {name: {{ quote .Release.Name }}, namespace: {{ quote .Release.Namespace }}}
      {{- end }}
    templates/network.yaml: |
      # The cloud objects need no waves: the Aruba operator finds their order from the references.
      apiVersion: arubacloud.com/v1alpha1
      kind: Project
      metadata: {{ include "own" . }}
      spec:
        tenant: {{ required "set spec.values.tenant of the Component" .Values.tenant | quote }}
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: VPC
      metadata: {{ include "own" . }}
      spec:
        projectReference: {{ include "own" . }}
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: Subnet
      metadata: {{ include "own" . }}
      spec:
        vpcReference: {{ include "own" . }}
        cidr: 192.168.1.0/24
        dhcp: {enabled: true}
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: SecurityGroup
      metadata: {{ include "own" . }}
      spec:
        vpcReference: {{ include "own" . }}
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: SecurityRule   # the nodes may reach the database
      metadata: {{ include "own" . }}
      spec:
        securityGroupReference: {{ include "own" . }}
        direction: Ingress
        protocol: TCP
        port: "3306"
        target: {type: Ip, value: {{ quote .Values.nodeCIDR }}}
    templates/cluster.yaml: |
      apiVersion: arubacloud.com/v1alpha1
      kind: KaaS
      metadata: {{ include "own" . }}
      spec:
        vpcReference: {{ include "own" . }}
        subnetReference: {{ include "own" . }}
        kubernetesVersion: {{ quote .Values.kubernetesVersion }}
        nodeCIDR: {{ quote .Values.nodeCIDR }}
        nodePools:
          - {name: main, flavorName: K2A4, zone: {{ quote .Values.zone }}, nodes: {{ int .Values.nodes }}}
        deleteLoadBalancerIPs: true
        connectionSecret: {name: {{ .Release.Name }}-kubeconfig}
    templates/database.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: {{ .Release.Name }}-password}
      type: arubacloud.com/password
      stringData: {password: "{{ randAlphaNum 12 }}aA1!"}
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: DBaaS
      metadata: {{ include "own" . }}
      spec:
        engine: mysql-8.0
        flavorName: DBO2A4
        zone: {{ quote .Values.zone }}
        sizeGB: {{ int .Values.databaseGB }}
        vpcReference: {{ include "own" . }}
        subnetReference: {{ include "own" . }}
        securityGroupReference: {{ include "own" . }}
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: DBaaSDatabase
      metadata: {{ include "own" . }}
      spec:
        dbaasReference: {{ include "own" . }}
        name: shop
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: DBaaSUser
      metadata: {{ include "own" . }}
      spec:
        dbaasReference: {{ include "own" . }}
        username: shop
        passwordFrom:
          secretKeyRef: {name: {{ .Release.Name }}-password, key: password}
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: DBaaSGrant
      metadata: {{ include "own" . }}
      spec:
        databaseReference: {{ include "own" . }}
        userReference: {{ include "own" . }}
        connectionSecret: {name: {{ .Release.Name }}-database}
    templates/application.yaml: |
      # A Component has one cluster, so the application is a Component of its own.
      apiVersion: core.cs.sap.com/v1alpha1
      kind: Component
      metadata: {name: {{ .Release.Name }}-app}
      spec:
        kubeConfig:
          secretRef: {name: {{ .Release.Name }}-kubeconfig}
          clusterGoesWithSecret: true
        sourceRef:
          blueprint: {name: application}
        requeueInterval: 10s   # no event tells of a new password
        values:
          database: {{ .Release.Name }}-database
          image: {{ quote .Values.image }}
---
apiVersion: core.cs.sap.com/v1alpha1
kind: Blueprint
metadata: {name: application, namespace: default}
spec:
  files:
    Chart.yaml: |
      apiVersion: v2
      name: application
      version: 1.0.0
    templates/web.yaml: |
      {{- $database := mustLocalLookup "v1" "Secret" .Release.Namespace .Values.database }}
      apiVersion: v1
      kind: Secret
      metadata: {name: database}
      data: {{ toJson $database.data }}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: web}
            annotations:   # new Pods for a new password; a digest of it could be guessed
              database-version: {{ quote $database.metadata.resourceVersion }}
          spec:
            containers:
              - name: web
                image: {{ quote .Values.image }}
                envFrom:
                  - {prefix: DATABASE_, secretRef: {name: database}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec:
        selector: {app: web}
        ports:
          - port: 80
