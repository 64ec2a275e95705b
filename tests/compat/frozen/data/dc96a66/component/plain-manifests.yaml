# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:41.321224+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: ba601277-9420-4365-bde2-2160c1454aa7
      creationTimestamp: '2027-01-05T17:12:38Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:data.yaml': {}, 'f:orphan.yaml': {}, 'f:settings.yaml': {}, 'f:web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: f724004a-0926-4a2c-8746-5b9f8f592771
      creationTimestamp: '2027-01-05T17:12:39Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:0.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '40'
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
      uid: 6cd77ed6-ee5e-4615-9ea0-2cde833ccc54
      creationTimestamp: '2027-01-05T17:12:39Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:0.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '44'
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
      uid: ea2f6680-ea88-443f-83ed-401eaaee8027
      creationTimestamp: '2027-01-05T17:12:39Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:0.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '45'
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
      uid: f63357f6-019b-49b6-8fb8-e769a7744841
      creationTimestamp: '2027-01-05T17:12:38Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}, 'f:orphan.yaml': {}, 'f:settings.yaml': {}, 'f:web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: f3c7a3e3-ce9e-4d9f-96a4-5f1d170216a9
      creationTimestamp: '2027-01-05T17:12:39Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:0.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '46'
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
      uid: 70bcbc76-183e-4034-b20c-720dce1d58b0
      creationTimestamp: '2027-01-05T17:12:39Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:0.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '47'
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
      uid: da937365-55b4-4fff-b0ec-a8b3807f32be
      creationTimestamp: '2027-01-05T17:12:39Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:0.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '51'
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
      uid: 8558e873-a5ec-4a6b-a53a-a82579b24e29
      creationTimestamp: '2027-01-05T17:12:38Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '27'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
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
      operation: {type: Install, stage: Done, revision: 1, digest: a156d2dad7b92362559915847c3def9ca7bdaf52cd629618753783da4cfb9851, processingDigest: bd852e0643376e2b77172c72f564cf64124bf1b1cfb423425285e1bc67694a3d}
      inventory: [{group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:39.504332Z'}, {group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:39.504332Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: orphan, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Orphan, applyOrder: 0, deleteOrder: 0, digest: 7471b2dd0f5fafd825e41aa2cfc65ef8959bdab53c2d3a2916cdaa44e88aba9c, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:39.504332Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: settings, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 4f763f1e8be1ea03120a8a73cb7dff394a1152ae6640402b5509bd85cb55deca, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:39.504332Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, message: All objects are ready (4), lastTransitionTime: '2027-01-05T17:12:39Z'}]
      cluster: local
      clusterID: 472297fe-4911-4db0-ae96-c5005cbb9cbf
      lastObservedAt: '2027-01-05T17:12:39.570Z'
      appliedGeneration: 1
      lastAppliedDigest: d39e52c5ce5db523599f94c985a5a0ef7c86292f4d6323e6aeb1209e79f5a61d
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:12:39Z'
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: depending
      namespace: default
      uid: 61c5add6-7571-4867-95bb-f8c30a689a35
      creationTimestamp: '2027-01-05T17:12:39Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dependencies': {}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '58'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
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
      operation: {type: Install, stage: Done, revision: 1, digest: 368ac85ebad1e4466de1ced14004b0dbb7b4764ad11f53ec4a837d2bdc3e5230, processingDigest: f279dec91e6c856e8bda297e632947cdc5ca37ae6bf1b6fa407f1e6241315da6}
      inventory: [{group: '', version: v1, kind: ConfigMap, namespace: default, name: depending, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ce17c84d4da3ee52a3672eb78fb70875756dcc3d78fde8bfb759d28dd3a40278, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:39.867998Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, message: All objects are ready (1), lastTransitionTime: '2027-01-05T17:12:39Z'}]
      cluster: local
      clusterID: 472297fe-4911-4db0-ae96-c5005cbb9cbf
      lastObservedAt: '2027-01-05T17:12:39.872Z'
      appliedGeneration: 1
      lastAppliedDigest: c902b2d5f842f832c56efb1eb4f9653bad58860827d56d5bbaadd914d3afa8a2
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:12:39Z'
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: invalid
      namespace: default
      uid: 71c3cb30-f887-4d6e-b182-c84dd4cbd389
      creationTimestamp: '2027-01-05T17:12:39Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '49'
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
      conditions: [{type: Ready, status: 'False', reason: Error, message: 'Cannot render the manifests: 0.yaml, document 1, near line 1: did not find expected '','' or '']''', lastTransitionTime: '2027-01-05T17:12:39Z'}]
      lastObservedAt: '2027-01-05T17:12:39.736Z'
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: suspended
      namespace: default
      uid: 0c84780b-ab9e-41ca-b19a-3a2d0f655271
      creationTimestamp: '2027-01-05T17:12:39Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:suspend': {}}}}]
      resourceVersion: '61'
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
      operation: {type: Install, stage: Done, revision: 1, digest: ca820baf9230f76524449794ac53c5be879445b00a16a3e19874659bff36b627, processingDigest: 297360cd8e94da9a26401dc69a1258a1d86ce5de1ea32da7744c0b48297a3c7a}
      inventory: [{group: '', version: v1, kind: ConfigMap, namespace: default, name: suspended, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 148ff2c0e201d85e12d1bf6f77a40a6ff3eeb1a1f8bedc4fe7738b56eed04052, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:39.811915Z'}]
      state: Pending
      conditions: [{type: Ready, status: Unknown, reason: Suspended, message: Nothing is applied while spec.suspend is true, lastTransitionTime: '2027-01-05T17:12:39Z'}]
      cluster: local
      clusterID: 472297fe-4911-4db0-ae96-c5005cbb9cbf
      lastObservedAt: '2027-01-05T17:12:39.911Z'
      appliedGeneration: 1
      lastAppliedDigest: e63afa343ec225ab7a383d28650ffc1c2ae3ab51b760d88dc0d570c66ddfc64d
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:12:39Z'
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/delete-policy: orphan, component-operator.cs.sap.com/owner-id: 472297fe-4911-4db0-ae96-c5005cbb9cbf/default/app, component-operator.cs.sap.com/digest: 7471b2dd0f5fafd825e41aa2cfc65ef8959bdab53c2d3a2916cdaa44e88aba9c}
      name: orphan
      labels: {component-operator.cs.sap.com/owner-id: x7d2b4ivpq36a25u2m42cxjez567byfdygfwa7a5xuauw4nglwaq}
      namespace: default
      uid: 08679ae9-9fab-49b1-8ab3-6ad983c6ced4
      creationTimestamp: '2027-01-05T17:12:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/delete-policy': {}, 'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '19'
    data:
      text: hello
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 472297fe-4911-4db0-ae96-c5005cbb9cbf/default/app, component-operator.cs.sap.com/digest: 4f763f1e8be1ea03120a8a73cb7dff394a1152ae6640402b5509bd85cb55deca}
      name: settings
      labels: {component-operator.cs.sap.com/owner-id: x7d2b4ivpq36a25u2m42cxjez567byfdygfwa7a5xuauw4nglwaq}
      namespace: default
      uid: 7ad8f958-d6d0-468c-ba5a-400255ee87c1
      creationTimestamp: '2027-01-05T17:12:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '20'
    data:
      text: hello
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 472297fe-4911-4db0-ae96-c5005cbb9cbf/default/suspended, component-operator.cs.sap.com/digest: 148ff2c0e201d85e12d1bf6f77a40a6ff3eeb1a1f8bedc4fe7738b56eed04052}
      name: suspended
      labels: {component-operator.cs.sap.com/owner-id: hse462dbcnkwdbfrlvvidrkpuw6ro3opz76p6xrxt4u7k32vwrka}
      namespace: default
      uid: 129361ed-6d14-4c73-96a3-ff3c091fc257
      creationTimestamp: '2027-01-05T17:12:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '53'
    data:
      text: hello
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 472297fe-4911-4db0-ae96-c5005cbb9cbf/default/depending, component-operator.cs.sap.com/digest: ce17c84d4da3ee52a3672eb78fb70875756dcc3d78fde8bfb759d28dd3a40278}
      name: depending
      labels: {component-operator.cs.sap.com/owner-id: cusqpignbcdonx5b6rccvrjlgernelmwa3znu3xlezjqbzbm47gq}
      namespace: default
      uid: 3001c45e-fa68-44b7-adf1-1868b0d6cbeb
      creationTimestamp: '2027-01-05T17:12:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '56'
    data:
      text: hello
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 472297fe-4911-4db0-ae96-c5005cbb9cbf/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: x7d2b4ivpq36a25u2m42cxjez567byfdygfwa7a5xuauw4nglwaq}
      namespace: default
      uid: 5f0cbd25-b66b-4f24-a08c-d3ab4bd5118e
      creationTimestamp: '2027-01-05T17:12:39Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
      resourceVersion: '24'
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:12:39Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:12:39Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-8558e873-a5ec-4a6b-a53a-a82579b24e29
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 8558e873-a5ec-4a6b-a53a-a82579b24e29}]
      uid: 498df943-bbdd-4090-a98e-bedd1e92c938
      creationTimestamp: '2027-01-05T17:12:38Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"8558e873-a5ec-4a6b-a53a-a82579b24e29"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-61c5add6-7571-4867-95bb-f8c30a689a35
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: depending, uid: 61c5add6-7571-4867-95bb-f8c30a689a35}]
      uid: be4a3f40-3d83-4403-a608-db22f815dbd2
      creationTimestamp: '2027-01-05T17:12:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"61c5add6-7571-4867-95bb-f8c30a689a35"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '41'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-71c3cb30-f887-4d6e-b182-c84dd4cbd389
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: invalid, uid: 71c3cb30-f887-4d6e-b182-c84dd4cbd389}]
      uid: ef9f537e-2da4-4492-b953-3e1533741f69
      creationTimestamp: '2027-01-05T17:12:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"71c3cb30-f887-4d6e-b182-c84dd4cbd389"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '42'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-0c84780b-ab9e-41ca-b19a-3a2d0f655271
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: suspended, uid: 0c84780b-ab9e-41ca-b19a-3a2d0f655271}]
      uid: 6be5e805-38aa-44fc-9704-cb0c73a12e5c
      creationTimestamp: '2027-01-05T17:12:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"0c84780b-ab9e-41ca-b19a-3a2d0f655271"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '43'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 40125e73-4ca7-4d7b-9543-43328e5c12c2
      creationTimestamp: '2027-01-05T17:12:36Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 472297fe-4911-4db0-ae96-c5005cbb9cbf
      creationTimestamp: '2027-01-05T17:12:36Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: c74b6e12-8acb-4e42-a5ba-01aeac2e58be
      creationTimestamp: '2027-01-05T17:12:36Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 472297fe-4911-4db0-ae96-c5005cbb9cbf/default/app, component-operator.cs.sap.com/digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: x7d2b4ivpq36a25u2m42cxjez567byfdygfwa7a5xuauw4nglwaq}
      namespace: default
      uid: 4b2a861c-bf00-4321-ab06-27de34e91793
      creationTimestamp: '2027-01-05T17:12:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
      resourceVersion: '22'
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 1Gi}}
      volumeMode: Filesystem
    status:
      phase: Bound
      accessModes: [ReadWriteOnce]
      capacity: {storage: 1Gi}
