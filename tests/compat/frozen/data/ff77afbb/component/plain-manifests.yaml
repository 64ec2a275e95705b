# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:09:40.826721+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 8e84bdff-6765-45b6-a1f2-c12410869968
      creationTimestamp: '2027-01-05T17:09:37Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:data.yaml': {}, 'f:orphan.yaml': {}, 'f:settings.yaml': {}, 'f:web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:37Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '15'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
    spec:
      files: {settings.yaml: "apiVersion: v1\ndata:\n  text: hello\nkind: ConfigMap\nmetadata:\n  annotations: {}\n  name: settings\n", web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n", data.yaml: "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n  annotations: {}\n  name: data\nspec:\n  accessModes:\n  - ReadWriteOnce\n  resources:\n    requests:\n      storage: 1Gi\n", orphan.yaml: "apiVersion: v1\ndata:\n  text: hello\nkind: ConfigMap\nmetadata:\n  annotations:\n    component-operator.cs.sap.com/delete-policy: orphan\n  name: orphan\n"}
    status:
      observedGeneration: 1
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: depending
      namespace: default
      uid: 097750b1-ebe9-472c-863f-3319fe86a670
      creationTimestamp: '2027-01-05T17:09:38Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:0.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '45'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
    spec:
      files: {0.yaml: "apiVersion: v1\ndata:\n  text: hello\nkind: ConfigMap\nmetadata:\n  annotations: {}\n  name: depending\n"}
    status:
      observedGeneration: 1
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: invalid
      namespace: default
      uid: 724e54b7-144b-41a2-bfac-f2cd58764aaa
      creationTimestamp: '2027-01-05T17:09:38Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:0.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '47'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
    spec:
      files: {0.yaml: 'not: [yaml'}
    status:
      observedGeneration: 1
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: suspended
      namespace: default
      uid: d2e4f7f1-13dd-43df-8e12-bcaa94e93407
      creationTimestamp: '2027-01-05T17:09:38Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:0.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '49'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
    spec:
      files: {0.yaml: "apiVersion: v1\ndata:\n  text: hello\nkind: ConfigMap\nmetadata:\n  annotations: {}\n  name: suspended\n"}
    status:
      observedGeneration: 1
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--d39e52c5ce5db523599f94c985a5a0ef7c86292f4d6323e6aeb1209e79f5a61d
      uid: 30cf041a-4228-450c-bf3b-e111fa236b70
      creationTimestamp: '2027-01-05T17:09:37Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}, 'f:orphan.yaml': {}, 'f:settings.yaml': {}, 'f:web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: d39e52c5ce5db523599f94c985a5a0ef7c86292f4d6323e6aeb1209e79f5a61d
      revision: generation:1
      files: {settings.yaml: "apiVersion: v1\ndata:\n  text: hello\nkind: ConfigMap\nmetadata:\n  annotations: {}\n  name: settings\n", web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n", data.yaml: "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n  annotations: {}\n  name: data\nspec:\n  accessModes:\n  - ReadWriteOnce\n  resources:\n    requests:\n      storage: 1Gi\n", orphan.yaml: "apiVersion: v1\ndata:\n  text: hello\nkind: ConfigMap\nmetadata:\n  annotations:\n    component-operator.cs.sap.com/delete-policy: orphan\n  name: orphan\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: invalid--82e6b7ee6cbdc0c520f403899020477f7bed5b80a7ddd5d80d8c1f4b846a45b3
      uid: 042259ec-8c87-49aa-b450-f950590bcc90
      creationTimestamp: '2027-01-05T17:09:39Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:39Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:0.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '52'
    spec:
      blueprint: invalid
      digest: 82e6b7ee6cbdc0c520f403899020477f7bed5b80a7ddd5d80d8c1f4b846a45b3
      revision: generation:1
      files: {0.yaml: 'not: [yaml'}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: suspended--e63afa343ec225ab7a383d28650ffc1c2ae3ab51b760d88dc0d570c66ddfc64d
      uid: 421a755d-3814-452a-91a3-acab253aaf00
      creationTimestamp: '2027-01-05T17:09:39Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:39Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:0.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '53'
    spec:
      blueprint: suspended
      digest: e63afa343ec225ab7a383d28650ffc1c2ae3ab51b760d88dc0d570c66ddfc64d
      revision: generation:1
      files: {0.yaml: "apiVersion: v1\ndata:\n  text: hello\nkind: ConfigMap\nmetadata:\n  annotations: {}\n  name: suspended\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: depending--c902b2d5f842f832c56efb1eb4f9653bad58860827d56d5bbaadd914d3afa8a2
      uid: 20120c06-57ee-4749-8da8-2508acfe68a0
      creationTimestamp: '2027-01-05T17:09:39Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:39Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:0.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '55'
    spec:
      blueprint: depending
      digest: c902b2d5f842f832c56efb1eb4f9653bad58860827d56d5bbaadd914d3afa8a2
      revision: generation:1
      files: {0.yaml: "apiVersion: v1\ndata:\n  text: hello\nkind: ConfigMap\nmetadata:\n  annotations: {}\n  name: depending\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: c2cc7742-2733-4d9e-a0e2-429ab5e25f05
      creationTimestamp: '2027-01-05T17:09:37Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/has-dependers': {}}}}}]
      resourceVersion: '50'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/has-dependers: 19414bb06906273d}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/d39e52c5ce5db523599f94c985a5a0ef7c86292f4d6323e6aeb1209e79f5a61d', digest: d39e52c5ce5db523599f94c985a5a0ef7c86292f4d6323e6aeb1209e79f5a61d, revision: 'generation:1'}, digest: a403fe6dac6066e2b8af2c1f16d70dbbd37bc935bc63899887732f100a40e084}
      lastAttemptedDigest: d39e52c5ce5db523599f94c985a5a0ef7c86292f4d6323e6aeb1209e79f5a61d
      lastAttemptedRevision: generation:1
      processingDigest: bd852e0643376e2b77172c72f564cf64124bf1b1cfb423425285e1bc67694a3d
      revision: 1
      lastProcessingDigest: bd852e0643376e2b77172c72f564cf64124bf1b1cfb423425285e1bc67694a3d
      operation: {type: Install, stage: Done, revision: 1, digest: a156d2dad7b92362559915847c3def9ca7bdaf52cd629618753783da4cfb9851, result: {values: c286dc845125011f, objects: ac7f9f5dd6d73a24, hooks: 33ea8a78f520f455}, processingDigest: bd852e0643376e2b77172c72f564cf64124bf1b1cfb423425285e1bc67694a3d, rulesVersion: 4}
      inventory: [{group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:09:38.726913Z'}, {group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:09:38.726913Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: orphan, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Orphan, applyOrder: 0, deleteOrder: 0, digest: 7471b2dd0f5fafd825e41aa2cfc65ef8959bdab53c2d3a2916cdaa44e88aba9c, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:09:38.726913Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: settings, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 4f763f1e8be1ea03120a8a73cb7dff394a1152ae6640402b5509bd85cb55deca, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:09:38.726913Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:09:38Z', message: All objects are ready (4)}]
      cluster: local
      clusterID: 342e6ec7-0040-4ae8-81df-32cee82c5ba4
      lastObservedAt: '2027-01-05T17:09:38.852Z'
      existingObjects: {digest: 4a1a00e9c78c8b3e7aa70a5795830237, since: '2027-01-05T17:09:38.737877Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: 31302fd852365d81, target: 949e0862d1d1124689c6c34a3bf7fa5877c1ce6a139d48e7b75895df48ec4f28}
      appliedGeneration: 1
      lastAppliedDigest: d39e52c5ce5db523599f94c985a5a0ef7c86292f4d6323e6aeb1209e79f5a61d
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:09:38Z'
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: depending
      namespace: default
      uid: 69f9fe9d-a905-4ccb-8a1a-5710bea1d8d4
      creationTimestamp: '2027-01-05T17:09:38Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dependencies': {}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:depends-on.component-operator.cs.sap.com/19414bb06906273d': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '68'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {depends-on.component-operator.cs.sap.com/19414bb06906273d: ready-fb9f5a5ba11da8b3}
    spec:
      sourceRef: {blueprint: {name: depending}}
      dependencies: [{name: app}]
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/depending/c902b2d5f842f832c56efb1eb4f9653bad58860827d56d5bbaadd914d3afa8a2', digest: c902b2d5f842f832c56efb1eb4f9653bad58860827d56d5bbaadd914d3afa8a2, revision: 'generation:1'}, digest: e87e54ff2ec4471eb6c2192b40c7ce1da08e9bcb37bce61bb9bd640fcd68bc90}
      lastAttemptedDigest: c902b2d5f842f832c56efb1eb4f9653bad58860827d56d5bbaadd914d3afa8a2
      lastAttemptedRevision: generation:1
      processingDigest: f279dec91e6c856e8bda297e632947cdc5ca37ae6bf1b6fa407f1e6241315da6
      revision: 1
      lastProcessingDigest: f279dec91e6c856e8bda297e632947cdc5ca37ae6bf1b6fa407f1e6241315da6
      operation: {type: Install, stage: Done, revision: 1, digest: 368ac85ebad1e4466de1ced14004b0dbb7b4764ad11f53ec4a837d2bdc3e5230, result: {values: c286dc845125011f, objects: 76344dc47563e8de, hooks: 33ea8a78f520f455}, processingDigest: f279dec91e6c856e8bda297e632947cdc5ca37ae6bf1b6fa407f1e6241315da6, rulesVersion: 4}
      inventory: [{group: '', version: v1, kind: ConfigMap, namespace: default, name: depending, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ce17c84d4da3ee52a3672eb78fb70875756dcc3d78fde8bfb759d28dd3a40278, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:09:39.209438Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:09:39Z', message: All objects are ready (1)}]
      cluster: local
      clusterID: 342e6ec7-0040-4ae8-81df-32cee82c5ba4
      lastObservedAt: '2027-01-05T17:09:39.214Z'
      existingObjects: {digest: 2bdc35296cc3bf7bcd43b0688cd4dab7, since: '2027-01-05T17:09:39.213005Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: 6e4d6c23b4e84950, target: 5771ab3095e8f973f0d91f25fc7428ea7d15760bb5bf0957570e36dca20cea6b}
      appliedGeneration: 1
      lastAppliedDigest: c902b2d5f842f832c56efb1eb4f9653bad58860827d56d5bbaadd914d3afa8a2
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:09:39Z'
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: invalid
      namespace: default
      uid: de0097f6-117c-4577-8bef-173642e4b29c
      creationTimestamp: '2027-01-05T17:09:38Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '56'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
    spec:
      sourceRef: {blueprint: {name: invalid}}
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/invalid/82e6b7ee6cbdc0c520f403899020477f7bed5b80a7ddd5d80d8c1f4b846a45b3', digest: 82e6b7ee6cbdc0c520f403899020477f7bed5b80a7ddd5d80d8c1f4b846a45b3, revision: 'generation:1'}, digest: c766aff72847b86a8c30bb34108078d9f1e9dc48d8981d5bb055a01b5271ab7e}
      lastAttemptedDigest: 82e6b7ee6cbdc0c520f403899020477f7bed5b80a7ddd5d80d8c1f4b846a45b3
      lastAttemptedRevision: generation:1
      processingDigest: 80f1fb2b22acec78bc8d1938f9ed71e6bad1fbabab6d3c91585303983f5bd327
      revision: 1
      lastProcessingDigest: 80f1fb2b22acec78bc8d1938f9ed71e6bad1fbabab6d3c91585303983f5bd327
      state: Error
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-05T17:09:39Z', message: 'Cannot render the manifests: 0.yaml, document 1, near line 1: did not find expected '','' or '']'''}]
      lastObservedAt: '2027-01-05T17:09:39.067Z'
      sinceReady: {source: 82e6b7ee6cbdc0c520f403899020477f7bed5b80a7ddd5d80d8c1f4b846a45b3, reported: 0ce8cb7aeaf7bb28, reportedFor: 'generation:1'}
      shortRevisions: {attempted: 'generation:1'}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: suspended
      namespace: default
      uid: ec1273e1-937e-4b21-a148-e7cf1dab6345
      creationTimestamp: '2027-01-05T17:09:38Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:39Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:suspend': {}}}}]
      resourceVersion: '71'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
    spec:
      sourceRef: {blueprint: {name: suspended}}
      suspend: true
    status:
      observedGeneration: 2
      sourceRef: {artifact: {url: 'blueprint://default/suspended/e63afa343ec225ab7a383d28650ffc1c2ae3ab51b760d88dc0d570c66ddfc64d', digest: e63afa343ec225ab7a383d28650ffc1c2ae3ab51b760d88dc0d570c66ddfc64d, revision: 'generation:1'}, digest: ae0c8a6e5187e0c55de14e94f0601cc8faed6edd5b48c15a3c301fb5211df718}
      lastAttemptedDigest: e63afa343ec225ab7a383d28650ffc1c2ae3ab51b760d88dc0d570c66ddfc64d
      lastAttemptedRevision: generation:1
      processingDigest: 297360cd8e94da9a26401dc69a1258a1d86ce5de1ea32da7744c0b48297a3c7a
      revision: 1
      lastProcessingDigest: 297360cd8e94da9a26401dc69a1258a1d86ce5de1ea32da7744c0b48297a3c7a
      operation: {type: Install, stage: Done, revision: 1, digest: ca820baf9230f76524449794ac53c5be879445b00a16a3e19874659bff36b627, result: {values: c286dc845125011f, objects: be4e79d7175eb46e, hooks: 33ea8a78f520f455}, processingDigest: 297360cd8e94da9a26401dc69a1258a1d86ce5de1ea32da7744c0b48297a3c7a, rulesVersion: 4}
      inventory: [{group: '', version: v1, kind: ConfigMap, namespace: default, name: suspended, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 148ff2c0e201d85e12d1bf6f77a40a6ff3eeb1a1f8bedc4fe7738b56eed04052, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:09:39.166046Z'}]
      state: Pending
      conditions: [{type: Ready, status: Unknown, reason: Suspended, lastTransitionTime: '2027-01-05T17:09:39Z', message: Nothing is applied while spec.suspend is true}]
      cluster: local
      clusterID: 342e6ec7-0040-4ae8-81df-32cee82c5ba4
      lastObservedAt: '2027-01-05T17:09:39.278Z'
      existingObjects: {digest: 9ecdb326e72ae1d278282d6119695e8f, since: '2027-01-05T17:09:39.173441Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: 1fe8f8dd98546518, target: a09a392431d9bd5d87e60b419d8e85b54566d04295a1f33e4359166f13d673d4}
      appliedGeneration: 1
      lastAppliedDigest: e63afa343ec225ab7a383d28650ffc1c2ae3ab51b760d88dc0d570c66ddfc64d
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:09:39Z'
      sinceReady: {source: e63afa343ec225ab7a383d28650ffc1c2ae3ab51b760d88dc0d570c66ddfc64d, reported: Suspended, reportedFor: 'generation:1'}
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/delete-policy: orphan, component-operator.cs.sap.com/owner-id: 342e6ec7-0040-4ae8-81df-32cee82c5ba4/default/app, component-operator.cs.sap.com/digest: 7471b2dd0f5fafd825e41aa2cfc65ef8959bdab53c2d3a2916cdaa44e88aba9c}
      name: orphan
      labels: {component-operator.cs.sap.com/owner-id: x33byr4a4cpvl5wwbqc7de2kprgj6apdu6xzlnhdwnepzeyg3exa}
      namespace: default
      uid: ef2287a1-2489-4f54-8741-7f986fddd5de
      creationTimestamp: '2027-01-05T17:09:38Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:09:38Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/delete-policy': {}, 'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      text: hello
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 342e6ec7-0040-4ae8-81df-32cee82c5ba4/default/app, component-operator.cs.sap.com/digest: 4f763f1e8be1ea03120a8a73cb7dff394a1152ae6640402b5509bd85cb55deca}
      name: settings
      labels: {component-operator.cs.sap.com/owner-id: x33byr4a4cpvl5wwbqc7de2kprgj6apdu6xzlnhdwnepzeyg3exa}
      namespace: default
      uid: 9ac9d650-2540-4f53-baa4-03c5d635fe99
      creationTimestamp: '2027-01-05T17:09:38Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:09:38Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '22'
    data:
      text: hello
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 342e6ec7-0040-4ae8-81df-32cee82c5ba4/default/suspended, component-operator.cs.sap.com/digest: 148ff2c0e201d85e12d1bf6f77a40a6ff3eeb1a1f8bedc4fe7738b56eed04052}
      name: suspended
      labels: {component-operator.cs.sap.com/owner-id: 2l76vyda4hdfrd36fyojb74g27vrtq4vtpyoiwqspkfzg4hh7d3q}
      namespace: default
      uid: ae136c4b-97f9-49e3-b076-51940dd375b9
      creationTimestamp: '2027-01-05T17:09:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:09:39Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '60'
    data:
      text: hello
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 342e6ec7-0040-4ae8-81df-32cee82c5ba4/default/depending, component-operator.cs.sap.com/digest: ce17c84d4da3ee52a3672eb78fb70875756dcc3d78fde8bfb759d28dd3a40278}
      name: depending
      labels: {component-operator.cs.sap.com/owner-id: xay3g6xjqjhqdo3f43xxqmoa6cx7emlu22nui6dpjxfzpyabyrsq}
      namespace: default
      uid: 22bb4bea-bd78-4b2c-a73d-8fe647a78116
      creationTimestamp: '2027-01-05T17:09:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:09:39Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '65'
    data:
      text: hello
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 342e6ec7-0040-4ae8-81df-32cee82c5ba4/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: x33byr4a4cpvl5wwbqc7de2kprgj6apdu6xzlnhdwnepzeyg3exa}
      namespace: default
      uid: 659fd506-5db7-494f-b2ad-caef29d767f8
      creationTimestamp: '2027-01-05T17:09:38Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:09:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:09:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
      resourceVersion: '26'
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{image: 'example.org/app:1', name: main}]}}
      progressDeadlineSeconds: 600
    status:
      observedGeneration: 1
      replicas: 1
      updatedReplicas: 1
      readyReplicas: 1
      availableReplicas: 1
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:09:38Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:09:38Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-c2cc7742-2733-4d9e-a0e2-429ab5e25f05
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: c2cc7742-2733-4d9e-a0e2-429ab5e25f05}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: f2cf9905-5f34-4ea6-aa57-3e8bfc1b7850
      creationTimestamp: '2027-01-05T17:09:37Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:09:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"c2cc7742-2733-4d9e-a0e2-429ab5e25f05"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-191ae4aa701c2d44
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: c30296d74630d8dc, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 659fd506-5db7-494f-b2ad-caef29d767f8}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: c2cc7742-2733-4d9e-a0e2-429ab5e25f05}]
      uid: bd826018-4be0-4bf3-8caa-f6b79b3057d1
      creationTimestamp: '2027-01-05T17:09:38Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:09:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"659fd506-5db7-494f-b2ad-caef29d767f8"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"c2cc7742-2733-4d9e-a0e2-429ab5e25f05"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '27'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-69f9fe9d-a905-4ccb-8a1a-5710bea1d8d4
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: depending, uid: 69f9fe9d-a905-4ccb-8a1a-5710bea1d8d4}]
      labels: {component-operator.cs.sap.com/stored-for: 92f7a589c9beff09}
      uid: 2c525a7a-b665-4341-bc29-d6bc1b96e4bd
      creationTimestamp: '2027-01-05T17:09:38Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:09:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"69f9fe9d-a905-4ccb-8a1a-5710bea1d8d4"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '44'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-de0097f6-117c-4577-8bef-173642e4b29c
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: invalid, uid: de0097f6-117c-4577-8bef-173642e4b29c}]
      labels: {component-operator.cs.sap.com/stored-for: 47247a284b1d0ede}
      uid: ecf89425-b021-4333-a45d-4e6ec28595ee
      creationTimestamp: '2027-01-05T17:09:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:09:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"de0097f6-117c-4577-8bef-173642e4b29c"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '46'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-ec1273e1-937e-4b21-a148-e7cf1dab6345
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: suspended, uid: ec1273e1-937e-4b21-a148-e7cf1dab6345}]
      labels: {component-operator.cs.sap.com/stored-for: 348363e57b17f51d}
      uid: 818d23fc-e415-4669-8780-9a041fe48ad9
      creationTimestamp: '2027-01-05T17:09:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:09:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"ec1273e1-937e-4b21-a148-e7cf1dab6345"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '48'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: f9080f3a-88d2-4fbc-b146-2ef3ec350610
      creationTimestamp: '2027-01-05T17:09:33Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:09:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 342e6ec7-0040-4ae8-81df-32cee82c5ba4
      creationTimestamp: '2027-01-05T17:09:33Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:09:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 015c9171-3736-4611-bbbc-bc15f3b3b028
      creationTimestamp: '2027-01-05T17:09:33Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:09:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 342e6ec7-0040-4ae8-81df-32cee82c5ba4/default/app, component-operator.cs.sap.com/digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: x33byr4a4cpvl5wwbqc7de2kprgj6apdu6xzlnhdwnepzeyg3exa}
      namespace: default
      uid: 819d7309-680f-43f3-8462-6888f25e1ccf
      creationTimestamp: '2027-01-05T17:09:38Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:09:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:09:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
      resourceVersion: '24'
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 1Gi}}
      volumeMode: Filesystem
    status:
      phase: Bound
      accessModes: [ReadWriteOnce]
      capacity: {storage: 1Gi}
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 2c6d7402-1c23-4b68-8185-57a74d1f118c
      creationTimestamp: '2027-01-05T17:09:38Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:09:38Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:949e0862d1d1124689c6c34a3bf7fa5877c1ce6a139d48e7b75895df48ec4f28': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '29'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJjMmNjNzc0Mi0yNzMzLTRkOWUtYTBlMi00MjlhYjVlMjVmMDUiLCJjbHVzdGVyIjoiMzQyZTZlYzctMDA0MC00YWU4LTgxZGYtMzJjZWU4MmM1YmE0IiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MDk6MzdaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6ImExNTZkMmRhZDdiOTIzNjI1NTk5MTU4NDdjM2RlZjljYTdiZGFmNTJjZDYyOTYxODc1Mzc4M2RhNGNmYjk4NTEiLCJydWxlc1ZlcnNpb24iOjR9LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZX0=
      objects: eJzlkz9PwzAQxb9K5LlDWVnTpQNyBaILYrjaF9fg3Fn2JVWE+O7YQYVIMMCAkGDze/dHTz+d754UWI7imXYcvJnUZaO23S3xidCqVaMgxjDpZDGV0roYFgMKfnTe5zezrsPWO8xSvapc4iGexaMnW987TNlnQZI9h6HHNoDvawNBj7XBgsBZ5wjm1cQOhiDVj0fIs3eNYKfqJDRMxodFJE368IBG2iOQm6MNsSxedNxk0COm5O1cHmssploZL9TzqvkJUDqV8PRFUC1T590VxCUcftvwB/F8644+xZNRxJPL/xVQ2ZmXkDYYA099+WxLSic8/Dqg+xfNxnAa
      949e0862d1d1124689c6c34a3bf7fa5877c1ce6a139d48e7b75895df48ec4f28: eJy9UrFuAjEM/RWUuRxlZaVSl6JWHehQMZicgbRJnMa+FnTi3+vcAQKJiq3ZbD+/Z7+4NbT8QCtsJoP31kByc8zsKGpsvsfmbmA+XaxL9FIKLBhlTr4JOPXgQgEEFKhBQEHKECMJiDIUynav9QgBC0GHKQlOaHuwtcg8oxo7ffOKUL9lJ/gcLZqFQjMyNdl29VajrwZZ+oCFMqw75vGjM3t9d4PrK5ymE9xKSW/Qe+pmOW43pbhy6xmkWxsZSyFRVBuGlDCDTlFZrhhSpZVRjR4Fh4m8s7tCTDltIJpzI46pf5n3XJhRxMU1X5WGlHh0+eUPmDztgu560xV2ofEgWI+yfuJuCCvBXDju+WL3H1xe3kBWDWehsIxLXv2z6mlXCyB28wRL9L2IjnjiKCSCIRXRHnw+nv+76aRsKQq4qA70x+/C4ZxwC8qLFeX1SLsnnSfHBYK2mP2inFs5UJvr0h4b7w8gTmD7e8cVNF7M/hcfdBse
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-suspended
      namespace: default
      uid: 3728e52b-47cc-4a5a-b142-a34827b330ca
      creationTimestamp: '2027-01-05T17:09:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:09:39Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:a09a392431d9bd5d87e60b419d8e85b54566d04295a1f33e4359166f13d673d4': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '61'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJlYzEyNzNlMS05MzdlLTRiMjEtYTE0OC1lN2NmMWRhYjYzNDUiLCJjbHVzdGVyIjoiMzQyZTZlYzctMDA0MC00YWU4LTgxZGYtMzJjZWU4MmM1YmE0IiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MDk6MzhaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6ImNhODIwYmFmOTIzMGY3NjUyNDQ0OTc5NGFjNTNjNWJlODc5NDQ1YjAwYTE2YTNlMTk4NzQ2NTliZmYzNmI2MjciLCJydWxlc1ZlcnNpb24iOjR9LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZX0=
      objects: eJxlkDELAjEMhf+KdHbQ1VUXBzlRnMQhNrm7ak1D2zs5xP/upSIKbnnfx4NHjg8DGCS7wNvgnR3MYmLW9YHDnQnNdGJAxA9VRIqjmo0AyVOmf/Ltr0rWMrqGUlamqYmhk0+4Oka9l4Fr12xAFDLcSGHqkhDje4HCJGCLQaqh81m5tJAK2xHgoCSSDWyd/9lScXW+kM3LFrgpmzpB+F27T1D1FKPDosczjd9Q08/N8/QCNXRcBw==
      a09a392431d9bd5d87e60b419d8e85b54566d04295a1f33e4359166f13d673d4: eJw9jbEOwjAMRH+l8szCysrMyoIYTOxCwHWixkGVovw7MUKM9/zu3CDdnhyswGG6NMAcz7yWmHRkeO9hNwGh4UgNjDdz/GCRBH2cXlHJyTHpHO8nzO4vbPjvoGoytDHoH5qXFBf2UqklsxIT9H4dPKzkjlaRn1Uyhq9KPGMVg/4BKiY4aw==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-depending
      namespace: default
      uid: 55061168-6de2-47c6-ba66-fd73679318c0
      creationTimestamp: '2027-01-05T17:09:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:09:39Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:5771ab3095e8f973f0d91f25fc7428ea7d15760bb5bf0957570e36dca20cea6b': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '66'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI2OWY5ZmU5ZC1hOTA1LTRjY2ItOGExYS01NzEwYmVhMWQ4ZDQiLCJjbHVzdGVyIjoiMzQyZTZlYzctMDA0MC00YWU4LTgxZGYtMzJjZWU4MmM1YmE0IiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MDk6MzhaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6IjM2OGFjODVlYmFkMWU0NDY2ZGUxY2VkMTQwMDRiMGRiYjdiNDc2NGFkMTFmNTNlYzRhODM3ZDJiZGMzZTUyMzAiLCJydWxlc1ZlcnNpb24iOjR9LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZX0=
      objects: eJxlkDELAjEMhf+KdHbQ1VUXBzlRnMQhNrlarWloeyeH+N+9HB4Kbnnfx4NHjk8DGKX4yNsYvO3MYmLW9YHjgwnNdGJAJHRVQkq9mvUAKVChf/Ltr4asZfSOclGmyaXYyBhunlHvZeTauw2IQoY7KUQSYvTsRpgF7MfU0ISiXC6QB7YjwE5JIhvZ+vCzpeLqfCVblhdgN2xqBOF37T5D1VJKHgfdn7n/hpp2bl6nNyWFW+o=
      5771ab3095e8f973f0d91f25fc7428ea7d15760bb5bf0957570e36dca20cea6b: eJw9jbEOwjAMRH+l8szCysrMylIxmNgtgdSJGhchRfl3bKnqeM/vzg3y881BK1yGsQGWeOe1xiyW4XuG0wCEipYaKP/U8YtTytDt9IlCTq5ZpjjfsLi/sOLRQZGsqDboH5qXBBf2EnFhoSgz9P4wHlZyR7aUdqsWDLs64ZYU+h8kEjhO
