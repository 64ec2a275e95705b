# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:19.154022+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: b065de9f-4dad-4fe9-b9e5-6998fa523514
      creationTimestamp: '2027-01-05T17:12:17Z'
      generation: 2
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Rollout.yaml': {}, 'f:SealedSecret.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: c7f69423-d28a-4da8-b8e2-dc87ad0c1cf6
      creationTimestamp: '2027-01-05T17:12:17Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Rollout.yaml': {}, 'f:SealedSecret.yaml': {}}, 'f:revision': {}}}}]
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
      uid: bf7fee1b-a335-4733-a3e8-9b95d0be87e6
      creationTimestamp: '2027-01-05T17:12:17Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Rollout.yaml': {}, 'f:SealedSecret.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '32'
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
      uid: cdc53ad8-bfdf-40c2-adac-b30ae9443b61
      creationTimestamp: '2027-01-05T17:12:17Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '38'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169137539-413830a4245f466b}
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
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:12:17Z', digest: f12e5580b11beba61f6a7517dc5ae312c0c8f746650d05c020289dc9676ecd19, processingDigest: c51892529e26c975b2ee798a89aef628ac926c6dcd3cc3c4378a44d57351b087, rulesVersion: 1}
      inventory: [{group: argoproj.io, version: v1alpha1, kind: Rollout, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: dfe1ab3f46b2b8e7f6ae90ab0d8786101deffa59d0e9b9c28d1bf2b6a1e1add5, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:17.585455Z'}, {group: bitnami.com, version: v1alpha1, kind: SealedSecret, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: af8ee582e7f4f3aa46813244175d7e1bb1b8dbabdc70460c618b4fdbac210c1c, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:17.585455Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, message: All objects are ready (2), lastTransitionTime: '2027-01-05T17:12:17Z'}]
      cluster: local
      clusterID: 9b863366-b06b-45d1-8d1e-3e91c4a11578
      lastObservedAt: '2027-01-05T17:12:17.592Z'
      existingObjects: {digest: aacd5e9f13e9c7764435fe84fcf379d3, since: '2027-01-05T17:12:17.480733Z'}
      history: [{revision: 1, readyAt: '2027-01-05T17:12:17Z', sourceRevision: 'generation:1', objects: 2, manifests: b3cda3486aab2feb, secret: component-history-cdc53ad8-bfdf-40c2-adac-b30ae9443b61-1, digest: 63f8d26370defc26a5a82a432de22c433f437e67d4ed143c97941c176cd81ffb}, {revision: 2, readyAt: '2027-01-05T17:12:17Z', sourceRevision: 'generation:2', changes: 'changed: Rollout/web, SealedSecret/web', objects: 2, manifests: e20ccd914a8c452f, secret: component-history-cdc53ad8-bfdf-40c2-adac-b30ae9443b61-2, digest: 7fafb3be9aca987d11bf8c157fa41be0167d258fa010b7fc3e6c2137a335062f}]
      appliedGeneration: 1
      lastAppliedDigest: 40d1c4a58d2ae32a296bbc41b8e23b1209f73ea51fa4f804ea86a2a3bce139fb
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:12:17Z'
      revisedAt: '2027-01-05T17:12:17Z'
  customresourcedefinitions.apiextensions.k8s.io:
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: rollouts.argoproj.io
      uid: 81ef6e57-321a-475a-843d-4d579f4c2649
      creationTimestamp: '2027-01-05T17:12:17Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: apiextensions.k8s.io/v1, time: '2027-01-05T17:12:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {}}, 'f:spec': {'f:group': {}, 'f:names': {'f:kind': {}, 'f:listKind': {}, 'f:plural': {}, 'f:singular': {}}, 'f:scope': {}, 'f:versions': {}}}}]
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
      conditions: [{type: NamesAccepted, status: 'True', reason: NoConflicts, message: no conflicts found, lastTransitionTime: '2027-01-05T17:12:17Z'}, {type: Established, status: 'True', reason: InitialNamesAccepted, message: the initial names have been accepted, lastTransitionTime: '2027-01-05T17:12:17Z'}]
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: sealedsecrets.bitnami.com
      uid: dd58a7f0-2d18-47d2-b9e9-357a56c02dfc
      creationTimestamp: '2027-01-05T17:12:17Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: apiextensions.k8s.io/v1, time: '2027-01-05T17:12:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {}}, 'f:spec': {'f:group': {}, 'f:names': {'f:kind': {}, 'f:listKind': {}, 'f:plural': {}, 'f:singular': {}}, 'f:scope': {}, 'f:versions': {}}}}]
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
      conditions: [{type: NamesAccepted, status: 'True', reason: NoConflicts, message: no conflicts found, lastTransitionTime: '2027-01-05T17:12:17Z'}, {type: Established, status: 'True', reason: InitialNamesAccepted, message: the initial names have been accepted, lastTransitionTime: '2027-01-05T17:12:17Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-cdc53ad8-bfdf-40c2-adac-b30ae9443b61
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: cdc53ad8-bfdf-40c2-adac-b30ae9443b61}]
      uid: 5d209c15-9756-4050-9255-8362cffd66cc
      creationTimestamp: '2027-01-05T17:12:17Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"cdc53ad8-bfdf-40c2-adac-b30ae9443b61"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '20'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 9359e39a-bcbd-4de0-9919-c5bcb8fbb2b9
      creationTimestamp: '2027-01-05T17:12:16Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 9b863366-b06b-45d1-8d1e-3e91c4a11578
      creationTimestamp: '2027-01-05T17:12:16Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 8d0e9596-a809-41bf-be72-4b2c7b0e1179
      creationTimestamp: '2027-01-05T17:12:16Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  rollouts.argoproj.io:
  - apiVersion: argoproj.io/v1alpha1
    kind: Rollout
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 9b863366-b06b-45d1-8d1e-3e91c4a11578/default/app, component-operator.cs.sap.com/digest: dfe1ab3f46b2b8e7f6ae90ab0d8786101deffa59d0e9b9c28d1bf2b6a1e1add5}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: qryamk35hfntl5qdp66xhm5muvrdmwweg7h34yqr3qkpan5uk4qq}
      namespace: default
      uid: 4c2a7d18-bd8d-4306-b6e2-90d8a9f526dd
      creationTimestamp: '2027-01-05T17:12:17Z'
      generation: 2
      resourceVersion: '39'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: argoproj.io/v1alpha1, time: '2027-01-05T17:12:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:version': {}}}}, {manager: kubectl, operation: Update, apiVersion: argoproj.io/v1alpha1, time: '2027-01-05T17:12:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:message': {}, 'f:phase': {}}}, subresource: status}]
    spec:
      version: 2
    status:
      phase: Degraded
      message: ProgressDeadlineExceeded
  sealedsecrets.bitnami.com:
  - apiVersion: bitnami.com/v1alpha1
    kind: SealedSecret
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 9b863366-b06b-45d1-8d1e-3e91c4a11578/default/app, component-operator.cs.sap.com/digest: af8ee582e7f4f3aa46813244175d7e1bb1b8dbabdc70460c618b4fdbac210c1c}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: qryamk35hfntl5qdp66xhm5muvrdmwweg7h34yqr3qkpan5uk4qq}
      namespace: default
      uid: 9742bc52-67f5-4813-a957-b85902e7d737
      creationTimestamp: '2027-01-05T17:12:17Z'
      generation: 2
      resourceVersion: '40'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: bitnami.com/v1alpha1, time: '2027-01-05T17:12:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:version': {}}}}, {manager: kubectl, operation: Update, apiVersion: bitnami.com/v1alpha1, time: '2027-01-05T17:12:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {}}}, subresource: status}]
    spec:
      version: 2
    status:
      conditions: [{type: Synced, status: 'False'}]
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-cdc53ad8-bfdf-40c2-adac-b30ae9443b61-1
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: cdc53ad8-bfdf-40c2-adac-b30ae9443b61}]
      uid: 41423f7e-b4e0-4ad5-96ad-49407d0e3942
      creationTimestamp: '2027-01-05T17:12:17Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:17Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"cdc53ad8-bfdf-40c2-adac-b30ae9443b61"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '26'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJytjrEOwjAMRH+l8oyKuvIZVGJBDG5iICWNo8QpQ9V/x6kQA2JkvDu/8y3Aw0hGMhya8wIY3YlSdhxUA6Ybx8Rj63g/d+jjHTvYNfBwwdb8yN5zkWpNJGhRUG1tCYEFRVtq7bJqHnCiijxpgKpzJLPdzp933arB94TBiaKuNTz9nNATerI9mUR/3HHRxCRbqVC8f3M5otlgS1csXmB9Adv7Z1g=
      value-digests: eJyrrgUAAXUA+Q==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-cdc53ad8-bfdf-40c2-adac-b30ae9443b61-2
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: cdc53ad8-bfdf-40c2-adac-b30ae9443b61}]
      uid: f1d8d1c1-a554-4414-8589-2d0557fb6428
      creationTimestamp: '2027-01-05T17:12:17Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:17Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"cdc53ad8-bfdf-40c2-adac-b30ae9443b61"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '36'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJytjrEOwjAMRH+l8oyKyshnUIkFMbiJgZQ0jhK3Har+O06FGBAj4935nW8B7noykuFYXRbA6M6UsuOgGjDdOSbua8f7qUEfH9jAroKnC7bkJ/aeRynWQIIWBdXWlhBYULSl1C6r5gEHKshMHRSdI5ntdvq8O6wafE/onCjqasPDzwktoSfbkkn0xx1XTUyyhQqj928uRzQbbOmGoxdYX9zZZ1o=
      value-digests: eJyrrgUAAXUA+Q==
