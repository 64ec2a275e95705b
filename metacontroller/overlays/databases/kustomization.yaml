# Written by `python -m tools.overlays --write` from the chart: do not edit.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - compositecontrollers.yaml
patches:
  - target:
      kind: ClusterRole
      name: aruba-cloud-operator-hooks
    patch: |
      - op: add
        path: /rules/-
        value:
          apiGroups:
            - arubacloud.com
          resources:
            - dbaasbackups
            - dbaasdatabases
            - dbaases
            - dbaasgrants
            - dbaasrestores
            - dbaasusers
          verbs:
            - get
            - list
            - patch
            - delete
            - adopt
      - op: add
        path: /rules/-
        value:
          apiGroups:
            - apiextensions.k8s.io
          resourceNames:
            - dbaasbackups.arubacloud.com
            - dbaasdatabases.arubacloud.com
            - dbaases.arubacloud.com
            - dbaasgrants.arubacloud.com
            - dbaasrestores.arubacloud.com
            - dbaasusers.arubacloud.com
          resources:
            - customresourcedefinitions
          verbs:
            - get
  - target:
      kind: ClusterRole
      name: aruba-cloud-operator-metacontroller
    patch: |
      - op: add
        path: /rules/-
        value:
          apiGroups:
            - arubacloud.com
          resources:
            - dbaasbackups
            - dbaasdatabases
            - dbaases
            - dbaasgrants
            - dbaasrestores
            - dbaasusers
          verbs:
            - get
            - list
            - watch
            - update
      - op: add
        path: /rules/-
        value:
          apiGroups:
            - arubacloud.com
          resources:
            - dbaasbackups/status
            - dbaasdatabases/status
            - dbaases/status
            - dbaasgrants/status
            - dbaasrestores/status
            - dbaasusers/status
          verbs:
            - update
  - target:
      kind: ClusterRole
      name: aruba-cloud-operator-edit
    patch: |
      - op: add
        path: /rules/-
        value:
          apiGroups:
            - arubacloud.com
          resources:
            - dbaasbackups
            - dbaasdatabases
            - dbaases
            - dbaasgrants
            - dbaasrestores
            - dbaasusers
            - dbaasbackups/status
            - dbaasdatabases/status
            - dbaases/status
            - dbaasgrants/status
            - dbaasrestores/status
            - dbaasusers/status
          verbs:
            - get
            - list
            - watch
      - op: add
        path: /rules/-
        value:
          apiGroups:
            - arubacloud.com
          resources:
            - dbaasbackups
            - dbaasdatabases
            - dbaases
            - dbaasgrants
            - dbaasrestores
            - dbaasusers
          verbs:
            - create
            - update
            - patch
            - delete
            - deletecollection
  - target:
      kind: ClusterRole
      name: aruba-cloud-operator-view
    patch: |
      - op: add
        path: /rules/-
        value:
          apiGroups:
            - arubacloud.com
          resources:
            - dbaasbackups
            - dbaasdatabases
            - dbaases
            - dbaasgrants
            - dbaasrestores
            - dbaasusers
            - dbaasbackups/status
            - dbaasdatabases/status
            - dbaases/status
            - dbaasgrants/status
            - dbaasrestores/status
            - dbaasusers/status
          verbs:
            - get
            - list
            - watch
  - target:
      kind: ValidatingAdmissionPolicy
      name: deletion-protection.arubacloud.com
    patch: |
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaasbackups
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaasdatabases
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaases
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaasgrants
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaasrestores
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaasusers
  - target:
      kind: ValidatingAdmissionPolicy
      name: in-use.arubacloud.com
    patch: |
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaasbackups
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaasdatabases
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaases
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaasgrants
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaasrestores
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaasusers
  - target:
      kind: ValidatingAdmissionPolicy
      name: cascade-orphan.arubacloud.com
    patch: |
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaasbackups
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaasdatabases
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaases
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaasgrants
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaasrestores
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaasusers
  - target:
      kind: ValidatingAdmissionPolicy
      name: confirm-deletion.arubacloud.com
    patch: |
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaasbackups
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaasdatabases
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaases
  - target:
      kind: ValidatingAdmissionPolicy
      name: names.arubacloud.com
    patch: |
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaasbackups
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaasdatabases
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaases
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaasgrants
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaasrestores
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: dbaasusers
      - op: replace
        path: /spec/validations/0/expression
        value: variables.adopts || variables.objectName == variables.oldObjectName || object.kind in ["DBaaSDatabase","DBaaSGrant","DBaaSRestore","DBaaSUser"]
          || variables.objectName.matches('^[A-Za-z0-9][A-Za-z0-9-]{2,48}[A-Za-z0-9]$')
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["DBaaSBackup","DBaaSDatabase","DBaaS","DBaaSGrant","DBaaSRestore","DBaaSUser"]) || !(variables.specs.map(self,
            has(self.projectReference) && [self.projectReference].exists(one, !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?|)$'')))
            in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.projectReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["DBaaSBackup","DBaaSGrant","DBaaSRestore"]) || !(variables.specs.map(self, has(self.databaseReference)
            && [self.databaseReference].exists(one, !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$''))) in [[true], [true,
            false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.databaseReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["DBaaSBackup","DBaaSGrant","DBaaSRestore"]) || !(variables.specs.map(self, has(self.dbaasReference)
            && [self.dbaasReference].exists(one, !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?|)$''))) in [[true], [true,
            false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.dbaasReference needs the name of an object: lowercase
            letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["DBaaSDatabase"]) || !(variables.specs.map(self, !self.name.matches(''^[a-z][a-z0-9_]*$''))
            in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.name must start with a letter and contain only
            lower-case letters, digits and underscores: use _ instead of a hyphen"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["DBaaSDatabase","DBaaSUser"]) || !(variables.specs.map(self, has(self.dbaasReference)
            && [self.dbaasReference].exists(one, !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$''))) in [[true], [true,
            false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.dbaasReference needs the name of an object: lowercase
            letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["DBaaS"]) || !(variables.specs.map(self, has(self.autoscaling) && !(has(self.autoscaling)
            && has(self.autoscaling.enabled) && !self.autoscaling.enabled) && !(has(self.autoscaling.freeGB) && has(self.autoscaling.stepGB)))
            in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.autoscaling needs freeGB and stepGB, or enabled:
            false"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["DBaaS"]) || !(variables.specs.map(self, has(self.vpcReference) && [self.vpcReference].exists(one,
            !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$''))) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.vpcReference needs the name of an object: lowercase
            letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["DBaaS"]) || !(variables.specs.map(self, has(self.subnetReference) && [self.subnetReference].exists(one,
            !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$''))) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.subnetReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["DBaaS"]) || !(variables.specs.map(self, has(self.securityGroupReference) && [self.securityGroupReference].exists(one,
            !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$''))) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.securityGroupReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["DBaaS"]) || !(variables.specs.map(self, has(self.elasticIPReference) && [self.elasticIPReference].exists(one,
            !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?|)$''))) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.elasticIPReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["DBaaSGrant"]) || !(variables.specs.map(self, has(self.userReference) && [self.userReference].exists(one,
            !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$''))) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.userReference needs the name of an object: lowercase
            letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["DBaaSRestore"]) || !(variables.specs.map(self, has(self.backupReference) && [self.backupReference].exists(one,
            !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$''))) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.backupReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["DBaaSUser"]) || !(variables.specs.map(self, !self.username.matches(''^[a-z][a-z0-9_]*$''))
            in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.username must start with a letter and contain
            only lower-case letters, digits and underscores: use _ instead of a hyphen"'
replacements:
  - source:
      kind: CompositeController
      name: dbaasbackups.arubacloud.com
      fieldPath: metadata.annotations.kind-group
    targets:
      - select:
          kind: Deployment
          labelSelector: app.kubernetes.io/name=aruba-cloud-operator
        fieldPaths:
          - spec.template.spec.containers.0.env.[name=ARUBA_KIND_GROUPS].value
        options:
          create: true
          delimiter: ','
          index: 99
