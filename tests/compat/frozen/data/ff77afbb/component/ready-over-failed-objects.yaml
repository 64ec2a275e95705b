# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:12.750782+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 907bfbb8-e44a-4cd4-a219-0f9cff24809c
      creationTimestamp: '2027-01-05T17:10:08Z'
      generation: 2
      resourceVersion: '34'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Rollout.yaml': {}, 'f:SealedSecret.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Rollout.yaml: "apiVersion: argoproj.io/v1alpha1\nkind: Rollout\nmetadata:\n  annotations: {}\n  name: web\nspec:\n  version: 2\n", SealedSecret.yaml: "apiVersion: bitnami.com/v1alpha1\nkind: SealedSecret\nmetadata:\n  annotations: {}\n  name: web\nspec:\n  version: 2\n"}
    status:
      observedGeneration: 2
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--bfdca0da219e3e58bacf87f814a1bf712638c09a5d0edae50b4e1fbb294054f8
      uid: f9e7250a-d73c-4c6a-8022-32bde4978bd8
      creationTimestamp: '2027-01-05T17:10:08Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Rollout.yaml': {}, 'f:SealedSecret.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '21'
    spec:
      blueprint: app
      digest: bfdca0da219e3e58bacf87f814a1bf712638c09a5d0edae50b4e1fbb294054f8
      revision: generation:1
      files: {Rollout.yaml: "apiVersion: argoproj.io/v1alpha1\nkind: Rollout\nmetadata:\n  annotations: {}\n  name: web\nspec:\n  version: 1\n", SealedSecret.yaml: "apiVersion: bitnami.com/v1alpha1\nkind: SealedSecret\nmetadata:\n  annotations: {}\n  name: web\nspec:\n  version: 1\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--40d1c4a58d2ae32a296bbc41b8e23b1209f73ea51fa4f804ea86a2a3bce139fb
      uid: 249f9603-055e-4e0e-8ae6-f2c7ff3d80b3
      creationTimestamp: '2027-01-05T17:10:10Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Rollout.yaml': {}, 'f:SealedSecret.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '35'
    spec:
      blueprint: app
      digest: 40d1c4a58d2ae32a296bbc41b8e23b1209f73ea51fa4f804ea86a2a3bce139fb
      revision: generation:2
      files: {Rollout.yaml: "apiVersion: argoproj.io/v1alpha1\nkind: Rollout\nmetadata:\n  annotations: {}\n  name: web\nspec:\n  version: 2\n", SealedSecret.yaml: "apiVersion: bitnami.com/v1alpha1\nkind: SealedSecret\nmetadata:\n  annotations: {}\n  name: web\nspec:\n  version: 2\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: 2e791c0d-230d-496d-8da0-dcb76e941be6
      creationTimestamp: '2027-01-05T17:10:08Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:11Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '43'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169010857-9fb7c01ace289f80}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 5m
      rollback: {history: 3}
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/40d1c4a58d2ae32a296bbc41b8e23b1209f73ea51fa4f804ea86a2a3bce139fb', digest: 40d1c4a58d2ae32a296bbc41b8e23b1209f73ea51fa4f804ea86a2a3bce139fb, revision: 'generation:2'}, digest: e3d195304f63b2d54f07a04f8a072b8b262c90aaf67760d82361c19e4d048935}
      lastAttemptedDigest: 40d1c4a58d2ae32a296bbc41b8e23b1209f73ea51fa4f804ea86a2a3bce139fb
      lastAttemptedRevision: generation:2
      processingDigest: c51892529e26c975b2ee798a89aef628ac926c6dcd3cc3c4378a44d57351b087
      revision: 2
      lastProcessingDigest: c51892529e26c975b2ee798a89aef628ac926c6dcd3cc3c4378a44d57351b087
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:10:10Z', digest: f12e5580b11beba61f6a7517dc5ae312c0c8f746650d05c020289dc9676ecd19, result: {values: c286dc845125011f, objects: d686d031e35643fb, hooks: 33ea8a78f520f455}, processingDigest: c51892529e26c975b2ee798a89aef628ac926c6dcd3cc3c4378a44d57351b087, rulesVersion: 4}
      inventory: [{group: argoproj.io, version: v1alpha1, kind: Rollout, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: dfe1ab3f46b2b8e7f6ae90ab0d8786101deffa59d0e9b9c28d1bf2b6a1e1add5, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:10.974539Z'}, {group: bitnami.com, version: v1alpha1, kind: SealedSecret, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: af8ee582e7f4f3aa46813244175d7e1bb1b8dbabdc70460c618b4fdbac210c1c, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:10.974539Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:10:11Z', message: All objects are ready (2)}]
      cluster: local
      clusterID: 539e7d0c-3463-463d-93dc-fa486b890c16
      lastObservedAt: '2027-01-05T17:10:11.032Z'
      existingObjects: {digest: 97f50913ac333f95527876298be5afba, since: '2027-01-05T17:10:10.523089Z'}
      shortRevisions: {applied: 'generation:2'}
      release: {render: d6581640e282de4e, target: 7fafb3be9aca987d11bf8c157fa41be0167d258fa010b7fc3e6c2137a335062f}
      history: [{revision: 1, readyAt: '2027-01-05T17:10:10Z', sourceRevision: 'generation:1', objects: 2, manifests: b3cda3486aab2feb, content: a83100d7f4c00624, secret: component-history-2e791c0d-230d-496d-8da0-dcb76e941be6-1, digest: 63f8d26370defc26a5a82a432de22c433f437e67d4ed143c97941c176cd81ffb}, {revision: 2, readyAt: '2027-01-05T17:10:11Z', sourceRevision: 'generation:2', changes: 'changed: Rollout/web, SealedSecret/web', objects: 2, manifests: e20ccd914a8c452f, content: d686d031e35643fb, secret: component-history-2e791c0d-230d-496d-8da0-dcb76e941be6-2, digest: 7fafb3be9aca987d11bf8c157fa41be0167d258fa010b7fc3e6c2137a335062f}]
      appliedGeneration: 1
      lastAppliedDigest: 40d1c4a58d2ae32a296bbc41b8e23b1209f73ea51fa4f804ea86a2a3bce139fb
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:10:11Z'
      revisedAt: '2027-01-05T17:10:10Z'
  customresourcedefinitions.apiextensions.k8s.io:
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: rollouts.argoproj.io
      uid: 8368aae9-f3f3-4883-82f5-1fb706f3a246
      creationTimestamp: '2027-01-05T17:10:08Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: apiextensions.k8s.io/v1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {}}, 'f:spec': {'f:group': {}, 'f:names': {'f:kind': {}, 'f:listKind': {}, 'f:plural': {}, 'f:singular': {}}, 'f:scope': {}, 'f:versions': {}}}}]
      resourceVersion: '12'
    spec:
      group: argoproj.io
      names: {kind: Rollout, listKind: RolloutList, plural: rollouts, singular: rollout}
      scope: Namespaced
      versions: [{name: v1alpha1, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}, served: true, storage: true, subresources: {status: {}}}]
      conversion: {strategy: None}
    status:
      acceptedNames: {listKind: RolloutList, singular: rollout, kind: Rollout, plural: rollouts}
      storedVersions: [v1alpha1]
      conditions: [{type: NamesAccepted, status: 'True', reason: NoConflicts, message: no conflicts found, lastTransitionTime: '2027-01-05T17:10:08Z'}, {type: Established, status: 'True', reason: InitialNamesAccepted, message: the initial names have been accepted, lastTransitionTime: '2027-01-05T17:10:08Z'}]
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: sealedsecrets.bitnami.com
      uid: be5e69c9-8778-4d48-9097-03fb6c4cfc99
      creationTimestamp: '2027-01-05T17:10:08Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: apiextensions.k8s.io/v1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {}}, 'f:spec': {'f:group': {}, 'f:names': {'f:kind': {}, 'f:listKind': {}, 'f:plural': {}, 'f:singular': {}}, 'f:scope': {}, 'f:versions': {}}}}]
      resourceVersion: '14'
    spec:
      group: bitnami.com
      names: {kind: SealedSecret, listKind: SealedSecretList, plural: sealedsecrets, singular: sealedsecret}
      scope: Namespaced
      versions: [{name: v1alpha1, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}, served: true, storage: true, subresources: {status: {}}}]
      conversion: {strategy: None}
    status:
      acceptedNames: {listKind: SealedSecretList, singular: sealedsecret, kind: SealedSecret, plural: sealedsecrets}
      storedVersions: [v1alpha1]
      conditions: [{type: NamesAccepted, status: 'True', reason: NoConflicts, message: no conflicts found, lastTransitionTime: '2027-01-05T17:10:08Z'}, {type: Established, status: 'True', reason: InitialNamesAccepted, message: the initial names have been accepted, lastTransitionTime: '2027-01-05T17:10:08Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-2e791c0d-230d-496d-8da0-dcb76e941be6
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 2e791c0d-230d-496d-8da0-dcb76e941be6}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 949ee22e-138d-41e0-8d3e-175e0ecd5c40
      creationTimestamp: '2027-01-05T17:10:08Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"2e791c0d-230d-496d-8da0-dcb76e941be6"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '20'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: ee946434-82f7-4c65-a094-77acd686c67a
      creationTimestamp: '2027-01-05T17:10:00Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 539e7d0c-3463-463d-93dc-fa486b890c16
      creationTimestamp: '2027-01-05T17:10:00Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: e91c2d1b-d18d-45b8-a6e1-50acfee2c8d1
      creationTimestamp: '2027-01-05T17:10:00Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  rollouts.argoproj.io:
  - apiVersion: argoproj.io/v1alpha1
    kind: Rollout
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 539e7d0c-3463-463d-93dc-fa486b890c16/default/app, component-operator.cs.sap.com/digest: dfe1ab3f46b2b8e7f6ae90ab0d8786101deffa59d0e9b9c28d1bf2b6a1e1add5}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: 5c5tu5qywscjgh6alb766qrkjloxpkh3hkvfg5iy6cr3dtwixsba}
      namespace: default
      uid: 7c5aae11-2eaf-4692-8293-4109f69801d8
      creationTimestamp: '2027-01-05T17:10:10Z'
      generation: 2
      resourceVersion: '44'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: argoproj.io/v1alpha1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:version': {}}}}, {manager: kubectl, operation: Update, apiVersion: argoproj.io/v1alpha1, time: '2027-01-05T17:10:11Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:message': {}, 'f:phase': {}}}, subresource: status}]
    spec:
      version: 2
    status:
      phase: Degraded
      message: ProgressDeadlineExceeded
  sealedsecrets.bitnami.com:
  - apiVersion: bitnami.com/v1alpha1
    kind: SealedSecret
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 539e7d0c-3463-463d-93dc-fa486b890c16/default/app, component-operator.cs.sap.com/digest: af8ee582e7f4f3aa46813244175d7e1bb1b8dbabdc70460c618b4fdbac210c1c}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: 5c5tu5qywscjgh6alb766qrkjloxpkh3hkvfg5iy6cr3dtwixsba}
      namespace: default
      uid: 6dd58a6c-d6d0-4ded-9316-aef5cfe82899
      creationTimestamp: '2027-01-05T17:10:10Z'
      generation: 2
      resourceVersion: '45'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: bitnami.com/v1alpha1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:version': {}}}}, {manager: kubectl, operation: Update, apiVersion: bitnami.com/v1alpha1, time: '2027-01-05T17:10:11Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {}}}, subresource: status}]
    spec:
      version: 2
    status:
      conditions: [{type: Synced, status: 'False'}]
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 7e479b69-816b-47d2-bf9a-5e1599a684e1
      creationTimestamp: '2027-01-05T17:10:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:11Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:7fafb3be9aca987d11bf8c157fa41be0167d258fa010b7fc3e6c2137a335062f': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '40'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIyZTc5MWMwZC0yMzBkLTQ5NmQtOGRhMC1kY2I3NmU5NDFiZTYiLCJjbHVzdGVyIjoiNTM5ZTdkMGMtMzQ2My00NjNkLTkzZGMtZmE0ODZiODkwYzE2IiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjEwOjA4WiIsIm9wZXJhdGlvbiI6eyJ0eXBlIjoiVXBncmFkZSIsInN0YWdlIjoiRG9uZSIsInJldmlzaW9uIjoyLCJzdGFydGVkQXQiOiIyMDI3LTAxLTA1VDE3OjEwOjEwWiIsImRpZ2VzdCI6ImYxMmU1NTgwYjExYmViYTYxZjZhNzUxN2RjNWFlMzEyYzBjOGY3NDY2NTBkMDVjMDIwMjg5ZGM5Njc2ZWNkMTkiLCJydWxlc1ZlcnNpb24iOjR9LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZSwiaGlzdG9yeSI6eyIxIjoiY29tcG9uZW50LWhpc3RvcnktMmU3OTFjMGQtMjMwZC00OTZkLThkYTAtZGNiNzZlOTQxYmU2LTEifX0=
      objects: eJzNkLFuwzAMRH/F0BwEzdq1XTq5iNGp6ECLjMOUEQVJTmAE+feKAooa6Ae0G++dCJ7u/eYANRbW8KrCfnGPnXs5vAW9BkK36RzEKEufkFK1HipAEir0m/zsPzdty8gT5WLM1JR0jiYgTRqTnrasxj85oOG9iuhcDAU4k6Erjd8yR/CNIR1glvYsHiE3tifAxUgir8GzrOL0oR9P5MvTEcLUYs0RYR14yNBfKCXGZtcx10LMuexA6pGdu2+6P6lq5FI/z1uv53VVA4EQDuQT/dO+Pr4Au6zAbQ==
      7fafb3be9aca987d11bf8c157fa41be0167d258fa010b7fc3e6c2137a335062f: eJytjrEOwjAMRH+l8oyKyshnUIkFMbiJgZQ0jhK3Har+O06FGBAj4935nW8B7noykuFYXRbA6M6UsuOgGjDdOSbua8f7qUEfH9jAroKnC7bkJ/aeRynWQIIWBdXWlhBYULSl1C6r5gEHKshMHRSdI5ntdvq8O6wafE/onCjqasPDzwktoSfbkkn0xx1XTUyyhQqj928uRzQbbOmGoxdYX9zZZ1o=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-operator-random
      namespace: component-system
      uid: 5893d3a9-7f95-47ed-a9e9-8c6c2da34adb
      creationTimestamp: '2027-01-05T17:10:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '28'
    immutable: true
    data:
      key: /5/Mjb6J5oM3uLILaWXbrHtr53SClNcRKhJKNBgjMFM=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-2e791c0d-230d-496d-8da0-dcb76e941be6-1
      namespace: default
      uid: 2a13f1f9-65b4-4be8-8489-ea207031e86b
      creationTimestamp: '2027-01-05T17:10:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '29'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJytjrEOwjAMRH+l8oyKuvIZVGJBDG5iICWNo8QpQ9V/x6kQA2JkvDu/8y3Aw0hGMhya8wIY3YlSdhxUA6Ybx8Rj63g/d+jjHTvYNfBwwdb8yN5zkWpNJGhRUG1tCYEFRVtq7bJqHnCiijxpgKpzJLPdzp933arB94TBiaKuNTz9nNATerI9mUR/3HHRxCRbqVC8f3M5otlgS1csXmB9Adv7Z1g=
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: zHbaIdHuzItiCr6/Hgfh/ZLmLcczWEPPQsS3f7ur9hEcLRR5saSfbW+SeY433137vKIo9t532Pf8IxvhhCtIxPGv+EVXXTsVKY5Kd7S2cvZst2c3CYRMX1zG4k7KummoPQrUV9u+IuKetADfEe4OLjaQJ9UthOeDYeFgJYNgUwfMm+YwXuCaSqe/iNGWeGDDHndcl35ktLpG+VKx47/KD8HRAg1Qe3XdubNGrBkaW5O0oY745Nrk2PD+AnTcYy32ZJb8ZFJsxbQ52XkolI/UxwwS8qZhWPa3GON87qxKSN/51ODK9XdbTJcMe0VuwvH69Zbxwg==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-2e791c0d-230d-496d-8da0-dcb76e941be6-2
      namespace: default
      uid: 3c2c69e0-f913-422c-965a-54b76cbca9b6
      creationTimestamp: '2027-01-05T17:10:11Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:11Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '41'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJytjrEOwjAMRH+l8oyKyshnUIkFMbiJgZQ0jhK3Har+O06FGBAj4935nW8B7noykuFYXRbA6M6UsuOgGjDdOSbua8f7qUEfH9jAroKnC7bkJ/aeRynWQIIWBdXWlhBYULSl1C6r5gEHKshMHRSdI5ntdvq8O6wafE/onCjqasPDzwktoSfbkkn0xx1XTUyyhQqj928uRzQbbOmGoxdYX9zZZ1o=
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: +CQtVg6cltJw5Ml6ibAH+xLu+LYNHsB7soEALmOHrX2rv0iAYb6aaAHnrietdosMjQICN/sJorrnzmBwdP0dUAMiKicKTidM1ZjGm3wA9clvvJwpcpyeK3m3YAu7qHTBgN0e8TEEfo4PWV0CihQiO9TjPWP0KWsTCVPEIQ1cUfZ7RR3oetFDl49W7GFCM6SIG8k/i2c5HD6d7kfB/AlbOQY5Fcd7pc99ULt/xPFNo71fpOgpQIG8jREjww2OW2vJcllzi1XXraiOiQ4X/IdKfz8ZNUgsgTbip6s97y2CN/f9bhl3PuxsC3+UmAiPqdh9W61Km5HelLvMvp4IDWwYaDe+z+c8BrSkYCRgN8ZU5e7LhG82VG+DfTatfYRzRbD3zeVld9e7nKtxP5CC8pNYNK/QwBgnvpqmgTq541zy4WFdBnRs+8SRihloNCptlaJbew2jVjTNnC0knf3jnezc0hnozt720kxRoFe81cxyzP0=
