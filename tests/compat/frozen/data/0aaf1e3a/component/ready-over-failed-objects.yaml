# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:46.408453+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 7b085234-4bae-450d-a263-03c8f9128e86
      creationTimestamp: '2027-01-05T17:10:44Z'
      generation: 2
      resourceVersion: '34'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Rollout.yaml': {}, 'f:SealedSecret.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 31e5f62f-2ed2-4dcf-8ec3-ca5da34dbd1e
      creationTimestamp: '2027-01-05T17:10:44Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Rollout.yaml': {}, 'f:SealedSecret.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 8c6e8a89-ef65-43ca-8e0e-6c82cdc251ac
      creationTimestamp: '2027-01-05T17:10:44Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Rollout.yaml': {}, 'f:SealedSecret.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 2cb92b55-54db-4ba9-9c18-79497596a6ec
      creationTimestamp: '2027-01-05T17:10:44Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '43'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169044866-0386cacd596ab503}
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
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:10:44Z', digest: f12e5580b11beba61f6a7517dc5ae312c0c8f746650d05c020289dc9676ecd19, processingDigest: c51892529e26c975b2ee798a89aef628ac926c6dcd3cc3c4378a44d57351b087, rulesVersion: 3}
      inventory: [{group: argoproj.io, version: v1alpha1, kind: Rollout, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: dfe1ab3f46b2b8e7f6ae90ab0d8786101deffa59d0e9b9c28d1bf2b6a1e1add5, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:44.943622Z'}, {group: bitnami.com, version: v1alpha1, kind: SealedSecret, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: af8ee582e7f4f3aa46813244175d7e1bb1b8dbabdc70460c618b4fdbac210c1c, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:44.943622Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:10:44Z', message: All objects are ready (2)}]
      cluster: local
      clusterID: 3293dbbd-b199-43cc-9ed3-d757a07b5017
      lastObservedAt: '2027-01-05T17:10:44.967Z'
      existingObjects: {digest: 45c17ad3496e4ac76ef1fb3106038096, since: '2027-01-05T17:10:44.703868Z'}
      shortRevisions: {applied: 'generation:2'}
      release: {render: d6581640e282de4e, target: 7fafb3be9aca987d11bf8c157fa41be0167d258fa010b7fc3e6c2137a335062f}
      history: [{revision: 1, readyAt: '2027-01-05T17:10:44Z', sourceRevision: 'generation:1', objects: 2, manifests: b3cda3486aab2feb, content: a83100d7f4c00624, secret: component-history-2cb92b55-54db-4ba9-9c18-79497596a6ec-1, digest: 63f8d26370defc26a5a82a432de22c433f437e67d4ed143c97941c176cd81ffb}, {revision: 2, readyAt: '2027-01-05T17:10:44Z', sourceRevision: 'generation:2', changes: 'changed: Rollout/web, SealedSecret/web', objects: 2, manifests: e20ccd914a8c452f, content: d686d031e35643fb, secret: component-history-2cb92b55-54db-4ba9-9c18-79497596a6ec-2, digest: 7fafb3be9aca987d11bf8c157fa41be0167d258fa010b7fc3e6c2137a335062f}]
      appliedGeneration: 1
      lastAppliedDigest: 40d1c4a58d2ae32a296bbc41b8e23b1209f73ea51fa4f804ea86a2a3bce139fb
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:10:44Z'
      revisedAt: '2027-01-05T17:10:44Z'
  customresourcedefinitions.apiextensions.k8s.io:
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: rollouts.argoproj.io
      uid: 49ee703e-7932-4cf7-afcf-7ad0a5849395
      creationTimestamp: '2027-01-05T17:10:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: apiextensions.k8s.io/v1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {}}, 'f:spec': {'f:group': {}, 'f:names': {'f:kind': {}, 'f:listKind': {}, 'f:plural': {}, 'f:singular': {}}, 'f:scope': {}, 'f:versions': {}}}}]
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
      conditions: [{type: NamesAccepted, status: 'True', reason: NoConflicts, message: no conflicts found, lastTransitionTime: '2027-01-05T17:10:44Z'}, {type: Established, status: 'True', reason: InitialNamesAccepted, message: the initial names have been accepted, lastTransitionTime: '2027-01-05T17:10:44Z'}]
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: sealedsecrets.bitnami.com
      uid: ae399add-c98b-4c7c-b9e9-8c516d3c5ed5
      creationTimestamp: '2027-01-05T17:10:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: apiextensions.k8s.io/v1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {}}, 'f:spec': {'f:group': {}, 'f:names': {'f:kind': {}, 'f:listKind': {}, 'f:plural': {}, 'f:singular': {}}, 'f:scope': {}, 'f:versions': {}}}}]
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
      conditions: [{type: NamesAccepted, status: 'True', reason: NoConflicts, message: no conflicts found, lastTransitionTime: '2027-01-05T17:10:44Z'}, {type: Established, status: 'True', reason: InitialNamesAccepted, message: the initial names have been accepted, lastTransitionTime: '2027-01-05T17:10:44Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-2cb92b55-54db-4ba9-9c18-79497596a6ec
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 2cb92b55-54db-4ba9-9c18-79497596a6ec}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 2c4f93ea-77ee-496e-adb2-35fab9af98d8
      creationTimestamp: '2027-01-05T17:10:44Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"2cb92b55-54db-4ba9-9c18-79497596a6ec"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '20'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: f52a3822-00e6-4503-8ca8-e93af09e47e3
      creationTimestamp: '2027-01-05T17:10:42Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 3293dbbd-b199-43cc-9ed3-d757a07b5017
      creationTimestamp: '2027-01-05T17:10:42Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 60428f45-edbf-4ad3-9806-87b8950eee3e
      creationTimestamp: '2027-01-05T17:10:42Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  rollouts.argoproj.io:
  - apiVersion: argoproj.io/v1alpha1
    kind: Rollout
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 3293dbbd-b199-43cc-9ed3-d757a07b5017/default/app, component-operator.cs.sap.com/digest: dfe1ab3f46b2b8e7f6ae90ab0d8786101deffa59d0e9b9c28d1bf2b6a1e1add5}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: biqjkksinvzbsmqk2lxzbg5ujdrknirltolc7wdbqa55jkedg46a}
      namespace: default
      uid: b075f28e-1f86-4d7b-991c-027cfc497ee4
      creationTimestamp: '2027-01-05T17:10:44Z'
      generation: 2
      resourceVersion: '44'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: argoproj.io/v1alpha1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:version': {}}}}, {manager: kubectl, operation: Update, apiVersion: argoproj.io/v1alpha1, time: '2027-01-05T17:10:45Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:message': {}, 'f:phase': {}}}, subresource: status}]
    spec:
      version: 2
    status:
      phase: Degraded
      message: ProgressDeadlineExceeded
  sealedsecrets.bitnami.com:
  - apiVersion: bitnami.com/v1alpha1
    kind: SealedSecret
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 3293dbbd-b199-43cc-9ed3-d757a07b5017/default/app, component-operator.cs.sap.com/digest: af8ee582e7f4f3aa46813244175d7e1bb1b8dbabdc70460c618b4fdbac210c1c}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: biqjkksinvzbsmqk2lxzbg5ujdrknirltolc7wdbqa55jkedg46a}
      namespace: default
      uid: 85306d66-e10a-4ff4-88ae-075b9623e7d4
      creationTimestamp: '2027-01-05T17:10:44Z'
      generation: 2
      resourceVersion: '45'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: bitnami.com/v1alpha1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:version': {}}}}, {manager: kubectl, operation: Update, apiVersion: bitnami.com/v1alpha1, time: '2027-01-05T17:10:45Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {}}}, subresource: status}]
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
      uid: d0b452be-b941-43ae-8b1a-610051d0ea2d
      creationTimestamp: '2027-01-05T17:10:44Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:7fafb3be9aca987d11bf8c157fa41be0167d258fa010b7fc3e6c2137a335062f': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '40'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIyY2I5MmI1NS01NGRiLTRiYTktOWMxOC03OTQ5NzU5NmE2ZWMiLCJjbHVzdGVyIjoiMzI5M2RiYmQtYjE5OS00M2NjLTllZDMtZDc1N2EwN2I1MDE3IiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjEwOjQ0WiIsIm9wZXJhdGlvbiI6eyJ0eXBlIjoiVXBncmFkZSIsInN0YWdlIjoiRG9uZSIsInJldmlzaW9uIjoyLCJzdGFydGVkQXQiOiIyMDI3LTAxLTA1VDE3OjEwOjQ0WiIsImRpZ2VzdCI6ImYxMmU1NTgwYjExYmViYTYxZjZhNzUxN2RjNWFlMzEyYzBjOGY3NDY2NTBkMDVjMDIwMjg5ZGM5Njc2ZWNkMTkiLCJydWxlc1ZlcnNpb24iOjN9LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZSwiaGlzdG9yeSI6eyIxIjoiY29tcG9uZW50LWhpc3RvcnktMmNiOTJiNTUtNTRkYi00YmE5LTljMTgtNzk0OTc1OTZhNmVjLTEifX0=
      objects: eJzNkLFuwzAMRH/F0BwEzdq1XTq5iNGp6ECLjMOUEQVJTmAE+feKAooa6Ae0G++dCJ7u/eYANRbW8KrCfnGPnXs5vAW9BkK36RzEKEufkFK1HipAEir0m/zsPzdty8gT5WLM1JR0jiYgTRqTnrasxj85oOG9iuhcDAU4k6Erjd8yR/CNIR1glvYsHiE3tifAxUgir8GzrOL0oR9P5MvTEcLUYs0RYR14yNBfKCXGZtcx10LMuexA6pGdu2+6P6lq5FI/z1uv53VVA4EQDuQT/dO+Pr4Au6zAbQ==
      7fafb3be9aca987d11bf8c157fa41be0167d258fa010b7fc3e6c2137a335062f: eJytjrEOwjAMRH+l8oyKyshnUIkFMbiJgZQ0jhK3Har+O06FGBAj4935nW8B7noykuFYXRbA6M6UsuOgGjDdOSbua8f7qUEfH9jAroKnC7bkJ/aeRynWQIIWBdXWlhBYULSl1C6r5gEHKshMHRSdI5ntdvq8O6wafE/onCjqasPDzwktoSfbkkn0xx1XTUyyhQqj928uRzQbbOmGoxdYX9zZZ1o=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-operator-random
      namespace: component-system
      uid: 7e21d572-2d0f-4748-bc91-e9e220c10ed4
      creationTimestamp: '2027-01-05T17:10:44Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '28'
    immutable: true
    data:
      key: VFabV+N6B6bX7rDBr8y2uTinS6E5c81Z+2qOzb3U4JE=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-2cb92b55-54db-4ba9-9c18-79497596a6ec-1
      namespace: default
      uid: aef5645e-4b7c-4038-bb22-2606d33ae30f
      creationTimestamp: '2027-01-05T17:10:44Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '29'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJytjrEOwjAMRH+l8oyKuvIZVGJBDG5iICWNo8QpQ9V/x6kQA2JkvDu/8y3Aw0hGMhya8wIY3YlSdhxUA6Ybx8Rj63g/d+jjHTvYNfBwwdb8yN5zkWpNJGhRUG1tCYEFRVtq7bJqHnCiijxpgKpzJLPdzp933arB94TBiaKuNTz9nNATerI9mUR/3HHRxCRbqVC8f3M5otlgS1csXmB9Adv7Z1g=
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: BolGfhOyypzDS7oBE48KFUDoyu3I1ZrBTqfHrwYr5cOI/WfIAnvd5sJBgMgIO+DC9XNmxGUiI1xYxT1FI8vX6xUDrmTODstvh/DCOOqHIYuW4LFfsLITkJcQjOZ6FOLDthM+NuGt7O4MQIIjJzrF7DU1iKppmq9dUFWoMJ2s8GmHYYu+E/nEJgP+LiCkWizZf6D5EbsmdlURE335eTFeaSJi/HQ4ueMUIiQNPGcgg2TZVFh33vDtgGl+tynLD1az2pP6j0ehWKOR8VcLOzFpq58sJTO6PtpbMG0wBZm4pKU7DhLEqqxK6tloCmQMXMJO2R/juw==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-2cb92b55-54db-4ba9-9c18-79497596a6ec-2
      namespace: default
      uid: 3aab45c3-07c3-4303-9be4-f5886259d6d2
      creationTimestamp: '2027-01-05T17:10:44Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '41'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJytjrEOwjAMRH+l8oyKyshnUIkFMbiJgZQ0jhK3Har+O06FGBAj4935nW8B7noykuFYXRbA6M6UsuOgGjDdOSbua8f7qUEfH9jAroKnC7bkJ/aeRynWQIIWBdXWlhBYULSl1C6r5gEHKshMHRSdI5ntdvq8O6wafE/onCjqasPDzwktoSfbkkn0xx1XTUyyhQqj928uRzQbbOmGoxdYX9zZZ1o=
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: gZrOjVzBLtOIdrSs13igvmdcVWffbHNQ4Sll59F4616V3dKFusX5y3kXOeH09njpCB5/UMaesLrbeOul+KuGAzBWhRj/XFt9ZhkIgPGKTVJeoEY2xLVF2SKEW4nKGQe0l1Sevra68je7xXCIunUhEBbuuwQRVj1AJv9WIw93Ol491awu8+P16jqw3xzv7SHOifqpFGNJI3cUWQjV8v8gglN/Ewc3kCz99J3Y3qBQ0gzawqA6iOCqF9c2RSMcJ4H7eTyyhKUoKULa726YufF/Su2u9rUSLoZA8RMF3w2QtBUwR1HTb+uYjiDqRZ5DflLhJZXfkuZI20snW4VQ0h/7OaDUJ9vFXeqaDR0tv+csJWnbgotohWGxl0Y7GcIwTXs202ekl9M6WJm+vr0j5IdWDZSu8kTbKtXAR+66d//EDWOenXvppd1pZaTsFmLbYsVMbN6jekPECsKvhLV/9/nj0xwieqLMqxvv+mzBHBY=
