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
            - backupschedules
            - scheduledjobs
            - volumerestores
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
            - backupschedules.arubacloud.com
            - scheduledjobs.arubacloud.com
            - volumerestores.arubacloud.com
          resources:
            - customresourcedefinitions
          verbs:
            - get
      - op: add
        path: /rules/-
        value:
          apiGroups:
            - arubacloud.com
          resources:
            - backups
            - dbaasbackups
            - snapshots
          verbs:
            - create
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
            - backupschedules
            - scheduledjobs
            - volumerestores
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
            - backupschedules/status
            - scheduledjobs/status
            - volumerestores/status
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
            - backupschedules
            - scheduledjobs
            - volumerestores
            - backupschedules/status
            - scheduledjobs/status
            - volumerestores/status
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
            - backupschedules
            - scheduledjobs
            - volumerestores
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
            - backupschedules
            - scheduledjobs
            - volumerestores
            - backupschedules/status
            - scheduledjobs/status
            - volumerestores/status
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
        value: backupschedules
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: scheduledjobs
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: volumerestores
  - target:
      kind: ValidatingAdmissionPolicy
      name: in-use.arubacloud.com
    patch: |
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: backupschedules
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: scheduledjobs
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: volumerestores
  - target:
      kind: ValidatingAdmissionPolicy
      name: cascade-orphan.arubacloud.com
    patch: |
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: backupschedules
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: scheduledjobs
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: volumerestores
  - target:
      kind: ValidatingAdmissionPolicy
      name: names.arubacloud.com
    patch: |
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: backupschedules
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: scheduledjobs
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: volumerestores
      - op: replace
        path: /spec/validations/0/expression
        value: variables.adopts || variables.objectName == variables.oldObjectName || object.kind in ["DBaaSDatabase","DBaaSGrant","DBaaSRestore","DBaaSUser","BackupSchedule"]
          || variables.objectName.matches('^[A-Za-z0-9][A-Za-z0-9-]{2,48}[A-Za-z0-9]$')
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["ScheduledJob","VolumeRestore"]) || !(variables.specs.map(self, has(self.projectReference)
            && [self.projectReference].exists(one, !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?|)$''))) in [[true], [true,
            false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.projectReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["ScheduledJob"]) || !(variables.specs.map(self, has(self.serverReference) && [self.serverReference].exists(one,
            !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$''))) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.serverReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VolumeRestore"]) || !(variables.specs.map(self, has(self.backupReference) && [self.backupReference].exists(one,
            !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$''))) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.backupReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VolumeRestore"]) || !(variables.specs.map(self, has(self.volumeReference) && [self.volumeReference].exists(one,
            !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$''))) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.volumeReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
replacements:
  - source:
      kind: CompositeController
      name: backupschedules.arubacloud.com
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
