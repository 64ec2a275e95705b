# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:45.240601+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: a8b89e51-e1a7-4e8b-ba19-07d7bd808cf2
      creationTimestamp: '2027-01-05T17:12:43Z'
      generation: 2
      resourceVersion: '30'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:43Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Rollout.yaml': {}, 'f:SealedSecret.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:43Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 5766f77f-3b55-4ade-8c5b-af3725a823f8
      creationTimestamp: '2027-01-05T17:12:43Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:43Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Rollout.yaml': {}, 'f:SealedSecret.yaml': {}}, 'f:revision': {}}}}]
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
      uid: ea44cdcd-0a3e-4134-955a-8201cced2803
      creationTimestamp: '2027-01-05T17:12:43Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:43Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Rollout.yaml': {}, 'f:SealedSecret.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '29'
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
      uid: e8067c1e-ed54-494c-8066-cce2b207b5e9
      creationTimestamp: '2027-01-05T17:12:43Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:43Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:43Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '36'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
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
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:12:43Z', digest: f12e5580b11beba61f6a7517dc5ae312c0c8f746650d05c020289dc9676ecd19, processingDigest: c51892529e26c975b2ee798a89aef628ac926c6dcd3cc3c4378a44d57351b087}
      inventory: [{group: argoproj.io, version: v1alpha1, kind: Rollout, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: dfe1ab3f46b2b8e7f6ae90ab0d8786101deffa59d0e9b9c28d1bf2b6a1e1add5, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:43.910851Z'}, {group: bitnami.com, version: v1alpha1, kind: SealedSecret, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: af8ee582e7f4f3aa46813244175d7e1bb1b8dbabdc70460c618b4fdbac210c1c, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:43.910851Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, message: All objects are ready (2), lastTransitionTime: '2027-01-05T17:12:43Z'}]
      cluster: local
      clusterID: 6a30826c-9bf3-4370-aea0-688987bf05e6
      lastObservedAt: '2027-01-05T17:12:43.920Z'
      history: [{revision: 1, readyAt: '2027-01-05T17:12:43Z', sourceRevision: 'generation:1', objects: 2, manifests: b3cda3486aab2feb, secret: component-history-e8067c1e-ed54-494c-8066-cce2b207b5e9-1, digest: 63f8d26370defc26a5a82a432de22c433f437e67d4ed143c97941c176cd81ffb}, {revision: 2, readyAt: '2027-01-05T17:12:43Z', sourceRevision: 'generation:2', objects: 2, manifests: e20ccd914a8c452f, secret: component-history-e8067c1e-ed54-494c-8066-cce2b207b5e9-2, digest: 7fafb3be9aca987d11bf8c157fa41be0167d258fa010b7fc3e6c2137a335062f}]
      appliedGeneration: 1
      lastAppliedDigest: 40d1c4a58d2ae32a296bbc41b8e23b1209f73ea51fa4f804ea86a2a3bce139fb
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:12:43Z'
      revisedAt: '2027-01-05T17:12:43Z'
  customresourcedefinitions.apiextensions.k8s.io:
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: rollouts.argoproj.io
      uid: bd8e7b78-6df7-448d-a7c0-6a9dda12275e
      creationTimestamp: '2027-01-05T17:12:43Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: apiextensions.k8s.io/v1, time: '2027-01-05T17:12:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {}}, 'f:spec': {'f:group': {}, 'f:names': {'f:kind': {}, 'f:listKind': {}, 'f:plural': {}, 'f:singular': {}}, 'f:scope': {}, 'f:versions': {}}}}]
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
      conditions: [{type: NamesAccepted, status: 'True', reason: NoConflicts, message: no conflicts found, lastTransitionTime: '2027-01-05T17:12:43Z'}, {type: Established, status: 'True', reason: InitialNamesAccepted, message: the initial names have been accepted, lastTransitionTime: '2027-01-05T17:12:43Z'}]
  - apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata:
      name: sealedsecrets.bitnami.com
      uid: 2d03c4a9-76f0-48f5-b3bb-2654c5acf5e5
      creationTimestamp: '2027-01-05T17:12:43Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: apiextensions.k8s.io/v1, time: '2027-01-05T17:12:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {}}, 'f:spec': {'f:group': {}, 'f:names': {'f:kind': {}, 'f:listKind': {}, 'f:plural': {}, 'f:singular': {}}, 'f:scope': {}, 'f:versions': {}}}}]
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
      conditions: [{type: NamesAccepted, status: 'True', reason: NoConflicts, message: no conflicts found, lastTransitionTime: '2027-01-05T17:12:43Z'}, {type: Established, status: 'True', reason: InitialNamesAccepted, message: the initial names have been accepted, lastTransitionTime: '2027-01-05T17:12:43Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-e8067c1e-ed54-494c-8066-cce2b207b5e9
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: e8067c1e-ed54-494c-8066-cce2b207b5e9}]
      uid: 5dca6c4f-6fd3-4bb0-8f9d-2ad71aac108d
      creationTimestamp: '2027-01-05T17:12:43Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"e8067c1e-ed54-494c-8066-cce2b207b5e9"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '20'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: cb237ede-44c3-4497-95c9-088e8360a066
      creationTimestamp: '2027-01-05T17:12:41Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 6a30826c-9bf3-4370-aea0-688987bf05e6
      creationTimestamp: '2027-01-05T17:12:41Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 995fe834-5f4d-423b-870e-4bb6d34adfc0
      creationTimestamp: '2027-01-05T17:12:41Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  rollouts.argoproj.io:
  - apiVersion: argoproj.io/v1alpha1
    kind: Rollout
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 6a30826c-9bf3-4370-aea0-688987bf05e6/default/app, component-operator.cs.sap.com/digest: dfe1ab3f46b2b8e7f6ae90ab0d8786101deffa59d0e9b9c28d1bf2b6a1e1add5}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: det7spp5q5zs4skuer2vt4pmtptamkg7eafhbbiaw4wzauecqjdq}
      namespace: default
      uid: 806a04d6-2208-42f6-a25a-0c2619d72ba3
      creationTimestamp: '2027-01-05T17:12:43Z'
      generation: 2
      resourceVersion: '37'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: argoproj.io/v1alpha1, time: '2027-01-05T17:12:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:version': {}}}}, {manager: kubectl, operation: Update, apiVersion: argoproj.io/v1alpha1, time: '2027-01-05T17:12:43Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:message': {}, 'f:phase': {}}}, subresource: status}]
    spec:
      version: 2
    status:
      phase: Degraded
      message: ProgressDeadlineExceeded
  sealedsecrets.bitnami.com:
  - apiVersion: bitnami.com/v1alpha1
    kind: SealedSecret
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 6a30826c-9bf3-4370-aea0-688987bf05e6/default/app, component-operator.cs.sap.com/digest: af8ee582e7f4f3aa46813244175d7e1bb1b8dbabdc70460c618b4fdbac210c1c}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: det7spp5q5zs4skuer2vt4pmtptamkg7eafhbbiaw4wzauecqjdq}
      namespace: default
      uid: 4ae1bf1c-d566-4b47-9c57-ddb52ac0724f
      creationTimestamp: '2027-01-05T17:12:43Z'
      generation: 2
      resourceVersion: '38'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: bitnami.com/v1alpha1, time: '2027-01-05T17:12:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:version': {}}}}, {manager: kubectl, operation: Update, apiVersion: bitnami.com/v1alpha1, time: '2027-01-05T17:12:43Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {}}}, subresource: status}]
    spec:
      version: 2
    status:
      conditions: [{type: Synced, status: 'False'}]
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-e8067c1e-ed54-494c-8066-cce2b207b5e9-1
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: e8067c1e-ed54-494c-8066-cce2b207b5e9}]
      uid: 5b52d3ce-ed1c-4bc8-ab32-ccbe49e31db3
      creationTimestamp: '2027-01-05T17:12:43Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:43Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"e8067c1e-ed54-494c-8066-cce2b207b5e9"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '25'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJytjrEOwjAMRH+l8oyKuvIZVGJBDG5iICWNo8QpQ9V/x6kQA2JkvDu/8y3Aw0hGMhya8wIY3YlSdhxUA6Ybx8Rj63g/d+jjHTvYNfBwwdb8yN5zkWpNJGhRUG1tCYEFRVtq7bJqHnCiijxpgKpzJLPdzp933arB94TBiaKuNTz9nNATerI9mUR/3HHRxCRbqVC8f3M5otlgS1csXmB9Adv7Z1g=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-e8067c1e-ed54-494c-8066-cce2b207b5e9-2
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: e8067c1e-ed54-494c-8066-cce2b207b5e9}]
      uid: 0dc24c09-ea44-4dcf-8a75-8a73e730a7e5
      creationTimestamp: '2027-01-05T17:12:43Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:43Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"e8067c1e-ed54-494c-8066-cce2b207b5e9"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '34'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJytjrEOwjAMRH+l8oyKyshnUIkFMbiJgZQ0jhK3Har+O06FGBAj4935nW8B7noykuFYXRbA6M6UsuOgGjDdOSbua8f7qUEfH9jAroKnC7bkJ/aeRynWQIIWBdXWlhBYULSl1C6r5gEHKshMHRSdI5ntdvq8O6wafE/onCjqasPDzwktoSfbkkn0xx1XTUyyhQqj928uRzQbbOmGoxdYX9zZZ1o=
