# WordPress on a server, with a managed database that it reaches at a public address.
apiVersion: core.cs.sap.com/v1alpha1
kind: Component
metadata:
  name: blog
  namespace: default
spec:
  sourceRef:
    blueprint: {name: wordpress}
  timeout: 1h
  values:
    tenant: ARU-000001
  postBuild:
    patches:
      - target: {kind: CloudServer}
        patch: |
          kind: any
          metadata:
            name: any
            annotations:
              component-operator.cs.sap.com/apply-order: "1"   # its user data needs the address of the database
---
apiVersion: core.cs.sap.com/v1alpha1
kind: Blueprint
metadata: {name: wordpress, namespace: default}
spec:
  files:
    Chart.yaml: |
      apiVersion: v2
      name: wordpress
      version: 1.0.0
    values.yaml: |
      tenant: ""
      visitors: 198.51.100.0/24   # only you, until you have finished the setup of WordPress; then 0.0.0.0/0
      publicKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    templates/network.yaml: |
      {{- $name := .Release.Name }}
      apiVersion: arubacloud.com/v1alpha1
      kind: Project
      metadata: {name: {{ $name }}}
      spec:
        tenant: {{ required "set spec.values.tenant of the Component" .Values.tenant | quote }}
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: VPC
      metadata: {name: {{ $name }}}
      spec:
        projectReference: {name: {{ $name }}}
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: Subnet
      metadata: {name: {{ $name }}}
      spec:
        vpcReference: {name: {{ $name }}}
        type: Basic
      {{- range list "web" "db" }}
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: SecurityGroup
      metadata: {name: {{ $name }}-{{ . }}}
      spec:
        vpcReference: {name: {{ $name }}}
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: ElasticIP
      metadata: {name: {{ $name }}-{{ . }}}
      spec:
        projectReference: {name: {{ $name }}}
      {{- end }}
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: SecurityRule
      metadata: {name: {{ $name }}-http}
      spec:
        securityGroupReference: {name: {{ $name }}-web}
        direction: Ingress
        protocol: TCP
        port: "80"
        target: {type: Ip, value: {{ quote .Values.visitors }}}
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: SecurityRule
      metadata: {name: {{ $name }}-out}
      spec:
        securityGroupReference: {name: {{ $name }}-web}
        direction: Egress
        protocol: ALL
        target: {type: Ip, value: 0.0.0.0/0}
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: SecurityRule   # only the server may reach the database
      metadata: {name: {{ $name }}-mysql}
      spec:
        securityGroupReference: {name: {{ $name }}-db}
        direction: Ingress
        protocol: TCP
        port: "3306"
        target: {type: Ip, elasticIPReference: {name: {{ $name }}-web}}
    templates/database.yaml: |
      {{- $name := .Release.Name }}
      apiVersion: v1
      kind: Secret
      metadata: {name: {{ $name }}-password}
      type: arubacloud.com/password
      stringData: {password: "{{ randAlphaNum 12 }}aA1!"}
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: DBaaS
      metadata: {name: {{ $name }}}
      spec:
        engine: mysql-8.0
        flavorName: DBO2A4
        vpcReference: {name: {{ $name }}}
        subnetReference: {name: {{ $name }}}
        securityGroupReference: {name: {{ $name }}-db}
        elasticIPReference: {name: {{ $name }}-db}
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: DBaaSDatabase
      metadata: {name: {{ $name }}}
      spec:
        dbaasReference: {name: {{ $name }}}
        name: wordpress
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: DBaaSUser
      metadata: {name: {{ $name }}}
      spec:
        dbaasReference: {name: {{ $name }}}
        username: wordpress
        passwordFrom:
          secretKeyRef: {name: {{ $name }}-password, key: password}
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: DBaaSGrant
      metadata: {name: {{ $name }}}
      spec:
        databaseReference: {name: {{ $name }}}
        userReference: {name: {{ $name }}}
        connectionSecret: {name: {{ $name }}-database}
    templates/server.yaml: |
      {{- $name := .Release.Name }}
      apiVersion: arubacloud.com/v1alpha1
      kind: KeyPair
      metadata: {name: {{ $name }}}
      spec:
        projectReference: {name: {{ $name }}}
        value: {{ quote .Values.publicKey }}
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: BlockStorage
      metadata: {name: {{ $name }}}
      spec:
        projectReference: {name: {{ $name }}}
        sizeGB: 40
        bootable: true
        image: LU24-001
      ---
      apiVersion: arubacloud.com/v1alpha1
      kind: CloudServer
      metadata: {name: {{ $name }}}
      spec:
        flavorName: CSO2A4
        vpcReference: {name: {{ $name }}}
        subnetReferences: [{name: {{ $name }}}]
        securityGroupReferences: [{name: {{ $name }}-web}]
        elasticIPReference: {name: {{ $name }}-web}
        keyPairReference: {name: {{ $name }}}
        bootVolumeReference: {name: {{ $name }}}
        userDataFrom:
          secretKeyRef: {name: {{ $name }}-start, key: userData}
      {{- /* User data counts only at the first start, so its Secret must not exist before the login does. */}}
      {{- $login := (lookup "v1" "Secret" .Release.Namespace (print $name "-database")).data | default dict }}
      {{- if $login.publicHost }}
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: {{ $name }}-start}
      type: arubacloud.com/user-data
      stringData:
        userData: |
          #cloud-config
          packages: [docker.io]
          write_files:
            - path: /etc/wordpress.env
              permissions: "0600"
              content: |
                WORDPRESS_DB_HOST={{ b64dec $login.publicHost }}:{{ b64dec $login.port }}
                WORDPRESS_DB_NAME={{ b64dec $login.database }}
                WORDPRESS_DB_USER={{ b64dec $login.username }}
                WORDPRESS_DB_PASSWORD={{ b64dec $login.password }}
          runcmd:  # Docker's own network has an MTU that is reportedly too large for a VPC
            - docker run -d --restart=always --network=host --env-file=/etc/wordpress.env -v wordpress:/var/www/html wordpress:6
      {{- end }}
