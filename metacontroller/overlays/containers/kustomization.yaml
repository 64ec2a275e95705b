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
            - containerregistries
            - kaases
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
            - containerregistries.arubacloud.com
            - kaases.arubacloud.com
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
            - containerregistries
            - kaases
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
            - containerregistries/status
            - kaases/status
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
            - containerregistries
            - kaases
            - containerregistries/status
            - kaases/status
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
            - containerregistries
            - kaases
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
            - containerregistries
            - kaases
            - containerregistries/status
            - kaases/status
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
        value: containerregistries
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: kaases
  - target:
      kind: ValidatingAdmissionPolicy
      name: in-use.arubacloud.com
    patch: |
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: containerregistries
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: kaases
  - target:
      kind: ValidatingAdmissionPolicy
      name: cascade-orphan.arubacloud.com
    patch: |
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: containerregistries
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: kaases
  - target:
      kind: ValidatingAdmissionPolicy
      name: confirm-deletion.arubacloud.com
    patch: |
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: containerregistries
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: kaases
  - target:
      kind: ValidatingAdmissionPolicy
      name: names.arubacloud.com
    patch: |
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: containerregistries
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: kaases
      - op: replace
        path: /spec/validations/0/expression
        value: variables.adopts || variables.objectName == variables.oldObjectName || object.kind in ["DBaaSDatabase","DBaaSGrant","DBaaSRestore","DBaaSUser"]
          || variables.objectName.matches('^[A-Za-z0-9][A-Za-z0-9-]{2,48}[A-Za-z0-9]$')
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["ContainerRegistry"]) || !(variables.specs.map(self, self.adminUsername.matches(''^([Aa][Dd][Mm][Ii][Nn])$''))
            in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.adminUsername must not be admin, which the cloud
            reserves: choose another name"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["ContainerRegistry","KaaS"]) || !(variables.specs.map(self, has(self.projectReference)
            && [self.projectReference].exists(one, !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?|)$''))) in [[true], [true,
            false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.projectReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["ContainerRegistry","KaaS"]) || !(variables.specs.map(self, has(self.vpcReference) &&
            [self.vpcReference].exists(one, !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$''))) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.vpcReference needs the name of an object: lowercase
            letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["ContainerRegistry","KaaS"]) || !(variables.specs.map(self, has(self.subnetReference)
            && [self.subnetReference].exists(one, !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$''))) in [[true], [true,
            false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.subnetReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["ContainerRegistry"]) || !(variables.specs.map(self, has(self.securityGroupReference)
            && [self.securityGroupReference].exists(one, !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$''))) in [[true],
            [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.securityGroupReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["ContainerRegistry"]) || !(variables.specs.map(self, has(self.elasticIPReference) &&
            [self.elasticIPReference].exists(one, !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$''))) in [[true], [true,
            false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.elasticIPReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["ContainerRegistry"]) || !(variables.specs.map(self, has(self.volumeReference) && [self.volumeReference].exists(one,
            !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$''))) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.volumeReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["KaaS"]) || !(variables.specs.map(self, self.nodePools.exists(one, !has(one.autoscaling)
            && (!has(one.nodes) || one.nodes < 1))) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": each pool of spec.nodePools needs at least 1 node,
            or autoscaling"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["KaaS"]) || !(variables.specs.map(self, self.nodePools.exists(one, has(one.autoscaling)
            && one.autoscaling.min > one.autoscaling.max)) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": autoscaling.min of a pool in spec.nodePools is above
            its max: lower it, or raise max"'
replacements:
  - source:
      kind: CompositeController
      name: containerregistries.arubacloud.com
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
