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
            - kmips
            - kmses
            - kmskeys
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
            - kmips.arubacloud.com
            - kmses.arubacloud.com
            - kmskeys.arubacloud.com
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
            - kmips
            - kmses
            - kmskeys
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
            - kmips/status
            - kmses/status
            - kmskeys/status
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
            - kmips
            - kmses
            - kmskeys
            - kmips/status
            - kmses/status
            - kmskeys/status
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
            - kmips
            - kmses
            - kmskeys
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
            - kmips
            - kmses
            - kmskeys
            - kmips/status
            - kmses/status
            - kmskeys/status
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
        value: kmips
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: kmses
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: kmskeys
  - target:
      kind: ValidatingAdmissionPolicy
      name: in-use.arubacloud.com
    patch: |
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: kmips
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: kmses
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: kmskeys
  - target:
      kind: ValidatingAdmissionPolicy
      name: cascade-orphan.arubacloud.com
    patch: |
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: kmips
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: kmses
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: kmskeys
  - target:
      kind: ValidatingAdmissionPolicy
      name: confirm-deletion.arubacloud.com
    patch: |
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: kmips
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: kmses
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: kmskeys
  - target:
      kind: ValidatingAdmissionPolicy
      name: names.arubacloud.com
    patch: |
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: kmips
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: kmses
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: kmskeys
      - op: replace
        path: /spec/validations/0/expression
        value: variables.adopts || variables.objectName == variables.oldObjectName || object.kind in ["DBaaSDatabase","DBaaSGrant","DBaaSRestore","DBaaSUser"]
          || variables.objectName.matches('^[A-Za-z0-9][A-Za-z0-9-]{2,48}[A-Za-z0-9]$')
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["KMIP","KMSKey"]) || !(variables.specs.map(self, has(self.projectReference) && [self.projectReference].exists(one,
            !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?|)$''))) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.projectReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["KMIP","KMSKey"]) || !(variables.specs.map(self, has(self.kmsReference) && [self.kmsReference].exists(one,
            !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$''))) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.kmsReference needs the name of an object: lowercase
            letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["KMS"]) || !(variables.specs.map(self, has(self.projectReference) && [self.projectReference].exists(one,
            !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$''))) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.projectReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
replacements:
  - source:
      kind: CompositeController
      name: kmips.arubacloud.com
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
