# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:15.858902+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: f0974d25-d0d9-45d6-b85b-7b8807a5e011
      creationTimestamp: '2027-01-05T17:11:14Z'
      generation: 2
      resourceVersion: '33'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Rollout.yaml': {}, 'f:SealedSecret.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: f25cb220-3604-4042-9443-f11cbd003448
      creationTimestamp: '2027-01-05T17:11:14Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Rollout.yaml': {}, 'f:SealedSecret.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 776efd3e-aee1-4f88-9422-50dcfa94bf6f
      creationTimestamp: '2027-01-05T17:11:14Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Rollout.yaml': {}, 'f:SealedSecret.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '34'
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
      uid: 1774e6e3-8d51-487d-b245-cf9f79930871
      creationTimestamp: '2027-01-05T17:11:14Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '42'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169074565-310433bd3441aa07}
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
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:11:14Z', digest: f12e5580b11beba61f6a7517dc5ae312c0c8f746650d05c020289dc9676ecd19, processingDigest: c51892529e26c975b2ee798a89aef628ac926c6dcd3cc3c4378a44d57351b087, rulesVersion: 2}
      inventory: [{group: argoproj.io, version: v1alpha1, kind: Rollout, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: dfe1ab3f46b2b8e7f6ae90ab0d8786101deffa59d0e9b9c28d1bf2b6a1e1add5, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:14.624771Z'}, {group: bitnami.com, version: v1alpha1, kind: SealedSecret, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: af8ee582e7f4f3aa46813244175d7e1bb1b8dbabdc70460c618b4fdbac210c1c, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:14.624771Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:11:14Z', message: All objects are ready (2)}]
      cluster: local
      clusterID: 473d2428-021c-4165-b212-ad7507ba78eb
      lastObservedAt: '2027-01-05T17:11:14.639Z'
      existingObjects: {digest: 6e589c82a290e67cd4e228560193d2fe, since: '2027-01-05T17:11:14.482341Z'}
      shortRevisions: {applied: 'generation:2'}
      release: {render: d6581640e282de4e, target: 7fafb3be9aca987d11bf8c157fa41be0167d258fa010b7fc3e6c2137a335062f}
      history: [{revision: 1, readyAt: '2027-01-05T17:11:14Z', sourceRevision: 'generation:1', objects: 2, manifests: b3cda3486aab2feb, secret: component-history-1774e6e3-8d51-487d-b245-cf9f79930871-1, digest: 63f8d26370defc26a5a82a432de22c433f437e67d4ed143c97941c176cd81ffb}, {revision: 2, readyAt: '2027-01-05T17:11:14Z', sourceRevision: 'generation:2', changes: 'changed: Rollout/web, SealedSecret/web', objects: 2, manifests: e20ccd914a8c452f, secret: component-history-1774e6e3-8d51-487d-b245-cf9f79930871-2, digest: 7fafb3be9aca987d11bf8c157fa41be0167d258fa010b7fc3e6c2137a335062f}]
      appliedGeneration: 1
      lastAppliedDigest: 40d1c4a58d2ae32a296bbc41b8e23b1209f73ea51fa4f804ea86a2a3bce139fb
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:11:14Z'
      revisedAt: '2027-01-05T17:11:14Z'
  customresourcedefinitions.apiextensions.k8s.io:
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: rollouts.argoproj.io
      uid: 40ecac89-a576-498c-ac8b-72b69565066d
      creationTimestamp: '2027-01-05T17:11:14Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: apiextensions.k8s.io/v1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {}}, 'f:spec': {'f:group': {}, 'f:names': {'f:kind': {}, 'f:listKind': {}, 'f:plural': {}, 'f:singular': {}}, 'f:scope': {}, 'f:versions': {}}}}]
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
      conditions: [{type: NamesAccepted, status: 'True', reason: NoConflicts, message: no conflicts found, lastTransitionTime: '2027-01-05T17:11:14Z'}, {type: Established, status: 'True', reason: InitialNamesAccepted, message: the initial names have been accepted, lastTransitionTime: '2027-01-05T17:11:14Z'}]
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: sealedsecrets.bitnami.com
      uid: 2ca6bd1e-50b4-4bed-8ebd-9cc422e4fc29
      creationTimestamp: '2027-01-05T17:11:14Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: apiextensions.k8s.io/v1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {}}, 'f:spec': {'f:group': {}, 'f:names': {'f:kind': {}, 'f:listKind': {}, 'f:plural': {}, 'f:singular': {}}, 'f:scope': {}, 'f:versions': {}}}}]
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
      conditions: [{type: NamesAccepted, status: 'True', reason: NoConflicts, message: no conflicts found, lastTransitionTime: '2027-01-05T17:11:14Z'}, {type: Established, status: 'True', reason: InitialNamesAccepted, message: the initial names have been accepted, lastTransitionTime: '2027-01-05T17:11:14Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-1774e6e3-8d51-487d-b245-cf9f79930871
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 1774e6e3-8d51-487d-b245-cf9f79930871}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 8106083a-0c1c-406e-a04e-554de87f4fd0
      creationTimestamp: '2027-01-05T17:11:14Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"1774e6e3-8d51-487d-b245-cf9f79930871"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '20'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: fcee20d2-52aa-4d3f-b970-677e05e6dbc3
      creationTimestamp: '2027-01-05T17:11:13Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 473d2428-021c-4165-b212-ad7507ba78eb
      creationTimestamp: '2027-01-05T17:11:13Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 3a332c2a-bb78-4cbd-abcb-75d1e884e01b
      creationTimestamp: '2027-01-05T17:11:13Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  rollouts.argoproj.io:
  - apiVersion: argoproj.io/v1alpha1
    kind: Rollout
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 473d2428-021c-4165-b212-ad7507ba78eb/default/app, component-operator.cs.sap.com/digest: dfe1ab3f46b2b8e7f6ae90ab0d8786101deffa59d0e9b9c28d1bf2b6a1e1add5}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: 7y3aipet6tmquznyecvs5kpn4ovftt7mq2fpwolz33vvuirzcjaa}
      namespace: default
      uid: 7d5cbcb4-ae37-49c7-bbc1-54d544324141
      creationTimestamp: '2027-01-05T17:11:14Z'
      generation: 2
      resourceVersion: '43'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: argoproj.io/v1alpha1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:version': {}}}}, {manager: kubectl, operation: Update, apiVersion: argoproj.io/v1alpha1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:message': {}, 'f:phase': {}}}, subresource: status}]
    spec:
      version: 2
    status:
      phase: Degraded
      message: ProgressDeadlineExceeded
  sealedsecrets.bitnami.com:
  - apiVersion: bitnami.com/v1alpha1
    kind: SealedSecret
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 473d2428-021c-4165-b212-ad7507ba78eb/default/app, component-operator.cs.sap.com/digest: af8ee582e7f4f3aa46813244175d7e1bb1b8dbabdc70460c618b4fdbac210c1c}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: 7y3aipet6tmquznyecvs5kpn4ovftt7mq2fpwolz33vvuirzcjaa}
      namespace: default
      uid: 71e03c81-42bd-434f-9225-6f2d41131aff
      creationTimestamp: '2027-01-05T17:11:14Z'
      generation: 2
      resourceVersion: '44'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: bitnami.com/v1alpha1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:version': {}}}}, {manager: kubectl, operation: Update, apiVersion: bitnami.com/v1alpha1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {}}}, subresource: status}]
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
      uid: 10b6a7b1-a730-4826-b219-876f67cae906
      creationTimestamp: '2027-01-05T17:11:14Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:7fafb3be9aca987d11bf8c157fa41be0167d258fa010b7fc3e6c2137a335062f': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '39'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIxNzc0ZTZlMy04ZDUxLTQ4N2QtYjI0NS1jZjlmNzk5MzA4NzEiLCJjbHVzdGVyIjoiNDczZDI0MjgtMDIxYy00MTY1LWIyMTItYWQ3NTA3YmE3OGViIiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjExOjE0WiIsIm9wZXJhdGlvbiI6eyJ0eXBlIjoiVXBncmFkZSIsInN0YWdlIjoiRG9uZSIsInJldmlzaW9uIjoyLCJzdGFydGVkQXQiOiIyMDI3LTAxLTA1VDE3OjExOjE0WiIsImRpZ2VzdCI6ImYxMmU1NTgwYjExYmViYTYxZjZhNzUxN2RjNWFlMzEyYzBjOGY3NDY2NTBkMDVjMDIwMjg5ZGM5Njc2ZWNkMTkiLCJydWxlc1ZlcnNpb24iOjJ9fQ==
      objects: eJzNkLFuwzAMRH/F0BwEzdq1XTq5iNGp6ECLjMOUEQVJTmAE+feKAooa6Ae0G++dCJ7u/eYANRbW8KrCfnGPnXs5vAW9BkK36RzEKEufkFK1HipAEir0m/zsPzdty8gT5WLM1JR0jiYgTRqTnrasxj85oOG9iuhcDAU4k6Erjd8yR/CNIR1glvYsHiE3tifAxUgir8GzrOL0oR9P5MvTEcLUYs0RYR14yNBfKCXGZtcx10LMuexA6pGdu2+6P6lq5FI/z1uv53VVA4EQDuQT/dO+Pr4Au6zAbQ==
      7fafb3be9aca987d11bf8c157fa41be0167d258fa010b7fc3e6c2137a335062f: eJytjrEOwjAMRH+l8oyKyshnUIkFMbiJgZQ0jhK3Har+O06FGBAj4935nW8B7noykuFYXRbA6M6UsuOgGjDdOSbua8f7qUEfH9jAroKnC7bkJ/aeRynWQIIWBdXWlhBYULSl1C6r5gEHKshMHRSdI5ntdvq8O6wafE/onCjqasPDzwktoSfbkkn0xx1XTUyyhQqj928uRzQbbOmGoxdYX9zZZ1o=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-1774e6e3-8d51-487d-b245-cf9f79930871-1
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 1774e6e3-8d51-487d-b245-cf9f79930871}]
      uid: 865b41bd-cd68-4631-8633-eab9989614b3
      creationTimestamp: '2027-01-05T17:11:14Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"1774e6e3-8d51-487d-b245-cf9f79930871"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '28'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJytjrEOwjAMRH+l8oyKuvIZVGJBDG5iICWNo8QpQ9V/x6kQA2JkvDu/8y3Aw0hGMhya8wIY3YlSdhxUA6Ybx8Rj63g/d+jjHTvYNfBwwdb8yN5zkWpNJGhRUG1tCYEFRVtq7bJqHnCiijxpgKpzJLPdzp933arB94TBiaKuNTz9nNATerI9mUR/3HHRxCRbqVC8f3M5otlgS1csXmB9Adv7Z1g=
      value-digests: eJyrrgUAAXUA+Q==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-1774e6e3-8d51-487d-b245-cf9f79930871-2
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 1774e6e3-8d51-487d-b245-cf9f79930871}]
      uid: 3e5d2155-1982-40de-9053-9dd294607918
      creationTimestamp: '2027-01-05T17:11:14Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"1774e6e3-8d51-487d-b245-cf9f79930871"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '40'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJytjrEOwjAMRH+l8oyKyshnUIkFMbiJgZQ0jhK3Har+O06FGBAj4935nW8B7noykuFYXRbA6M6UsuOgGjDdOSbua8f7qUEfH9jAroKnC7bkJ/aeRynWQIIWBdXWlhBYULSl1C6r5gEHKshMHRSdI5ntdvq8O6wafE/onCjqasPDzwktoSfbkkn0xx1XTUyyhQqj928uRzQbbOmGoxdYX9zZZ1o=
      value-digests: eJyrrgUAAXUA+Q==
