# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:37.948981+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 57c32ae2-1675-4d12-88f0-9fbf82f401f9
      creationTimestamp: '2027-01-05T17:10:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:data.yaml': {}, 'f:orphan.yaml': {}, 'f:settings.yaml': {}, 'f:web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: a89c3823-0c67-453a-be1b-f225808eff42
      creationTimestamp: '2027-01-05T17:10:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:0.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: d00d06c5-943e-4841-b4af-88c0734e772f
      creationTimestamp: '2027-01-05T17:10:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:0.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '46'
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
      uid: 1417de9d-cf53-4707-a730-ef52e62133be
      creationTimestamp: '2027-01-05T17:10:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:0.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 9fdb568c-900d-4e01-8f2e-5ccddae00876
      creationTimestamp: '2027-01-05T17:10:35Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}, 'f:orphan.yaml': {}, 'f:settings.yaml': {}, 'f:web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 055e3676-f6c4-4433-964c-608584f8daa4
      creationTimestamp: '2027-01-05T17:10:35Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:0.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 5fba1a88-ebce-4d4b-b34a-179f775740f5
      creationTimestamp: '2027-01-05T17:10:35Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:0.yaml': {}}, 'f:revision': {}}}}]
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
      uid: ccd5fab3-fb23-4238-8c66-596be452c320
      creationTimestamp: '2027-01-05T17:10:36Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:0.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '56'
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
      uid: 0ba1f2a6-dce3-4a50-a85c-b5b0a43010ec
      creationTimestamp: '2027-01-05T17:10:35Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/has-dependers': {}}}}}]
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
      operation: {type: Install, stage: Done, revision: 1, digest: a156d2dad7b92362559915847c3def9ca7bdaf52cd629618753783da4cfb9851, processingDigest: bd852e0643376e2b77172c72f564cf64124bf1b1cfb423425285e1bc67694a3d, rulesVersion: 3}
      inventory: [{group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:35.495242Z'}, {group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:35.495242Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: orphan, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Orphan, applyOrder: 0, deleteOrder: 0, digest: 7471b2dd0f5fafd825e41aa2cfc65ef8959bdab53c2d3a2916cdaa44e88aba9c, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:35.495242Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: settings, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 4f763f1e8be1ea03120a8a73cb7dff394a1152ae6640402b5509bd85cb55deca, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:35.495242Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:10:35Z', message: All objects are ready (4)}]
      cluster: local
      clusterID: a7720657-2cd4-447d-a8ed-b3d22ad93ddb
      lastObservedAt: '2027-01-05T17:10:35.641Z'
      existingObjects: {digest: 1e0e483acc20a7d2001afc72bfd768af, since: '2027-01-05T17:10:35.513749Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: 31302fd852365d81, target: 949e0862d1d1124689c6c34a3bf7fa5877c1ce6a139d48e7b75895df48ec4f28}
      appliedGeneration: 1
      lastAppliedDigest: d39e52c5ce5db523599f94c985a5a0ef7c86292f4d6323e6aeb1209e79f5a61d
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:10:35Z'
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: depending
      namespace: default
      uid: 75977c5b-a117-4267-934c-d520c72ca1af
      creationTimestamp: '2027-01-05T17:10:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dependencies': {}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:depends-on.component-operator.cs.sap.com/19414bb06906273d': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:36Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '71'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {depends-on.component-operator.cs.sap.com/19414bb06906273d: ready-f2084320743f48b8}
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
      operation: {type: Install, stage: Done, revision: 1, digest: 368ac85ebad1e4466de1ced14004b0dbb7b4764ad11f53ec4a837d2bdc3e5230, processingDigest: f279dec91e6c856e8bda297e632947cdc5ca37ae6bf1b6fa407f1e6241315da6, rulesVersion: 3}
      inventory: [{group: '', version: v1, kind: ConfigMap, namespace: default, name: depending, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ce17c84d4da3ee52a3672eb78fb70875756dcc3d78fde8bfb759d28dd3a40278, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:36.315879Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:10:36Z', message: All objects are ready (1)}]
      cluster: local
      clusterID: a7720657-2cd4-447d-a8ed-b3d22ad93ddb
      lastObservedAt: '2027-01-05T17:10:36.341Z'
      existingObjects: {digest: 9db0f729adf439f313a5851339f153c6, since: '2027-01-05T17:10:36.322091Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: 6e4d6c23b4e84950, target: 5771ab3095e8f973f0d91f25fc7428ea7d15760bb5bf0957570e36dca20cea6b}
      appliedGeneration: 1
      lastAppliedDigest: c902b2d5f842f832c56efb1eb4f9653bad58860827d56d5bbaadd914d3afa8a2
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:10:36Z'
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: invalid
      namespace: default
      uid: d80ee382-9ac2-4a16-bef6-c0fc26b72f58
      creationTimestamp: '2027-01-05T17:10:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:36Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '55'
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
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-05T17:10:35Z', message: 'Cannot render the manifests: 0.yaml, document 1, near line 1: did not find expected '','' or '']'''}]
      lastObservedAt: '2027-01-05T17:10:35.982Z'
      sinceReady: {source: 82e6b7ee6cbdc0c520f403899020477f7bed5b80a7ddd5d80d8c1f4b846a45b3, reported: 0ce8cb7aeaf7bb28, reportedFor: 'generation:1'}
      shortRevisions: {attempted: 'generation:1'}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: suspended
      namespace: default
      uid: 836ae556-e0e1-4405-b2d9-a9226fcecd95
      creationTimestamp: '2027-01-05T17:10:35Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:36Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:suspend': {}}}}]
      resourceVersion: '70'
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
      operation: {type: Install, stage: Done, revision: 1, digest: ca820baf9230f76524449794ac53c5be879445b00a16a3e19874659bff36b627, processingDigest: 297360cd8e94da9a26401dc69a1258a1d86ce5de1ea32da7744c0b48297a3c7a, rulesVersion: 3}
      inventory: [{group: '', version: v1, kind: ConfigMap, namespace: default, name: suspended, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 148ff2c0e201d85e12d1bf6f77a40a6ff3eeb1a1f8bedc4fe7738b56eed04052, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:36.186011Z'}]
      state: Pending
      conditions: [{type: Ready, status: Unknown, reason: Suspended, lastTransitionTime: '2027-01-05T17:10:36Z', message: Nothing is applied while spec.suspend is true}]
      cluster: local
      clusterID: a7720657-2cd4-447d-a8ed-b3d22ad93ddb
      lastObservedAt: '2027-01-05T17:10:36.337Z'
      existingObjects: {digest: 59a7582dd1e0ffd55ee6eabd50e35dbf, since: '2027-01-05T17:10:36.199472Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: 1fe8f8dd98546518, target: a09a392431d9bd5d87e60b419d8e85b54566d04295a1f33e4359166f13d673d4}
      appliedGeneration: 1
      lastAppliedDigest: e63afa343ec225ab7a383d28650ffc1c2ae3ab51b760d88dc0d570c66ddfc64d
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:10:36Z'
      sinceReady: {source: e63afa343ec225ab7a383d28650ffc1c2ae3ab51b760d88dc0d570c66ddfc64d, reported: Suspended, reportedFor: 'generation:1'}
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/delete-policy: orphan, component-operator.cs.sap.com/owner-id: a7720657-2cd4-447d-a8ed-b3d22ad93ddb/default/app, component-operator.cs.sap.com/digest: 7471b2dd0f5fafd825e41aa2cfc65ef8959bdab53c2d3a2916cdaa44e88aba9c}
      name: orphan
      labels: {component-operator.cs.sap.com/owner-id: xkydycyxzu753taxktxaqaz2fzearjocbaijyxdg2f6vmgpo5lfa}
      namespace: default
      uid: a4989d80-62e9-4b96-98be-2e4516a415aa
      creationTimestamp: '2027-01-05T17:10:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/delete-policy': {}, 'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      text: hello
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: a7720657-2cd4-447d-a8ed-b3d22ad93ddb/default/app, component-operator.cs.sap.com/digest: 4f763f1e8be1ea03120a8a73cb7dff394a1152ae6640402b5509bd85cb55deca}
      name: settings
      labels: {component-operator.cs.sap.com/owner-id: xkydycyxzu753taxktxaqaz2fzearjocbaijyxdg2f6vmgpo5lfa}
      namespace: default
      uid: 6a468c2c-2777-4dcc-8387-aab38914ce87
      creationTimestamp: '2027-01-05T17:10:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '22'
    data:
      text: hello
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: a7720657-2cd4-447d-a8ed-b3d22ad93ddb/default/suspended, component-operator.cs.sap.com/digest: 148ff2c0e201d85e12d1bf6f77a40a6ff3eeb1a1f8bedc4fe7738b56eed04052}
      name: suspended
      labels: {component-operator.cs.sap.com/owner-id: qexpu4alkfh33brsnemlfxmzldhkzpmv6g7sea4zfdezpsskturq}
      namespace: default
      uid: 4ca1c9a9-648a-452b-8c09-a9a2c8f9e8f0
      creationTimestamp: '2027-01-05T17:10:36Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:36Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '60'
    data:
      text: hello
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: a7720657-2cd4-447d-a8ed-b3d22ad93ddb/default/depending, component-operator.cs.sap.com/digest: ce17c84d4da3ee52a3672eb78fb70875756dcc3d78fde8bfb759d28dd3a40278}
      name: depending
      labels: {component-operator.cs.sap.com/owner-id: aow76gazzup2kbjt623rujuri7givhl62oyvmehwmfw7c2r52nda}
      namespace: default
      uid: 1cf75183-b68f-4c5a-a1e7-dafd91e203e0
      creationTimestamp: '2027-01-05T17:10:36Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:36Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '66'
    data:
      text: hello
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: a7720657-2cd4-447d-a8ed-b3d22ad93ddb/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: xkydycyxzu753taxktxaqaz2fzearjocbaijyxdg2f6vmgpo5lfa}
      namespace: default
      uid: a1cc50a7-3b61-468d-a442-93cac67beb0b
      creationTimestamp: '2027-01-05T17:10:35Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:10:35Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:10:35Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-0ba1f2a6-dce3-4a50-a85c-b5b0a43010ec
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 0ba1f2a6-dce3-4a50-a85c-b5b0a43010ec}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 45ec8d6b-2870-46f9-b47d-6839a0679d0e
      creationTimestamp: '2027-01-05T17:10:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"0ba1f2a6-dce3-4a50-a85c-b5b0a43010ec"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-a7f7578d17e28eb2
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: fb066d8099aded88, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: a1cc50a7-3b61-468d-a442-93cac67beb0b}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 0ba1f2a6-dce3-4a50-a85c-b5b0a43010ec}]
      uid: 585305ff-d2d0-403b-a023-0995844a146b
      creationTimestamp: '2027-01-05T17:10:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"0ba1f2a6-dce3-4a50-a85c-b5b0a43010ec"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"a1cc50a7-3b61-468d-a442-93cac67beb0b"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '27'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-75977c5b-a117-4267-934c-d520c72ca1af
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: depending, uid: 75977c5b-a117-4267-934c-d520c72ca1af}]
      labels: {component-operator.cs.sap.com/stored-for: 92f7a589c9beff09}
      uid: 2e2d54b4-4bd8-4946-9d9e-941546694920
      creationTimestamp: '2027-01-05T17:10:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"75977c5b-a117-4267-934c-d520c72ca1af"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '44'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-d80ee382-9ac2-4a16-bef6-c0fc26b72f58
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: invalid, uid: d80ee382-9ac2-4a16-bef6-c0fc26b72f58}]
      labels: {component-operator.cs.sap.com/stored-for: 47247a284b1d0ede}
      uid: 5df40f6b-89f9-425d-bbab-d09747deca8c
      creationTimestamp: '2027-01-05T17:10:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"d80ee382-9ac2-4a16-bef6-c0fc26b72f58"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '47'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-836ae556-e0e1-4405-b2d9-a9226fcecd95
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: suspended, uid: 836ae556-e0e1-4405-b2d9-a9226fcecd95}]
      labels: {component-operator.cs.sap.com/stored-for: 348363e57b17f51d}
      uid: 8a6a6f4b-a977-4e0a-9767-daba8107f4b2
      creationTimestamp: '2027-01-05T17:10:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"836ae556-e0e1-4405-b2d9-a9226fcecd95"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '48'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: dd148f02-1977-4578-a8bf-a29538835422
      creationTimestamp: '2027-01-05T17:10:32Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:32Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: a7720657-2cd4-447d-a8ed-b3d22ad93ddb
      creationTimestamp: '2027-01-05T17:10:32Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:32Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 617922fc-cd86-42db-99b1-a863ddbe1b04
      creationTimestamp: '2027-01-05T17:10:32Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:32Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: a7720657-2cd4-447d-a8ed-b3d22ad93ddb/default/app, component-operator.cs.sap.com/digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: xkydycyxzu753taxktxaqaz2fzearjocbaijyxdg2f6vmgpo5lfa}
      namespace: default
      uid: 6fc6865f-0ae4-4410-9468-6eea431dc911
      creationTimestamp: '2027-01-05T17:10:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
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
      uid: 1e5fde59-cbd7-408b-a019-7f43400f5a99
      creationTimestamp: '2027-01-05T17:10:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:949e0862d1d1124689c6c34a3bf7fa5877c1ce6a139d48e7b75895df48ec4f28': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '29'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIwYmExZjJhNi1kY2UzLTRhNTAtYTg1Yy1iNWIwYTQzMDEwZWMiLCJjbHVzdGVyIjoiYTc3MjA2NTctMmNkNC00NDdkLWE4ZWQtYjNkMjJhZDkzZGRiIiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTA6MzVaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6ImExNTZkMmRhZDdiOTIzNjI1NTk5MTU4NDdjM2RlZjljYTdiZGFmNTJjZDYyOTYxODc1Mzc4M2RhNGNmYjk4NTEiLCJydWxlc1ZlcnNpb24iOjN9LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZX0=
      objects: eJzlkz9PwzAQxb9K5LlDWVnTpQNyBaILYrjaF9fg3Fn2JVWE+O7YQYVIMMCAkGDze/dHTz+d754UWI7imXYcvJnUZaO23S3xidCqVaMgxjDpZDGV0roYFgMKfnTe5zezrsPWO8xSvapc4iGexaMnW987TNlnQZI9h6HHNoDvawNBj7XBgsBZ5wjm1cQOhiDVj0fIs3eNYKfqJDRMxodFJE368IBG2iOQm6MNsSxedNxk0COm5O1cHmssploZL9TzqvkJUDqV8PRFUC1T590VxCUcftvwB/F8644+xZNRxJPL/xVQ2ZmXkDYYA099+WxLSic8/Dqg+xfNxnAa
      949e0862d1d1124689c6c34a3bf7fa5877c1ce6a139d48e7b75895df48ec4f28: eJy9UrFuAjEM/RWUuRxlZaVSl6JWHehQMZicgbRJnMa+FnTi3+vcAQKJiq3ZbD+/Z7+4NbT8QCtsJoP31kByc8zsKGpsvsfmbmA+XaxL9FIKLBhlTr4JOPXgQgEEFKhBQEHKECMJiDIUynav9QgBC0GHKQlOaHuwtcg8oxo7ffOKUL9lJ/gcLZqFQjMyNdl29VajrwZZ+oCFMqw75vGjM3t9d4PrK5ymE9xKSW/Qe+pmOW43pbhy6xmkWxsZSyFRVBuGlDCDTlFZrhhSpZVRjR4Fh4m8s7tCTDltIJpzI46pf5n3XJhRxMU1X5WGlHh0+eUPmDztgu560xV2ofEgWI+yfuJuCCvBXDju+WL3H1xe3kBWDWehsIxLXv2z6mlXCyB28wRL9L2IjnjiKCSCIRXRHnw+nv+76aRsKQq4qA70x+/C4ZxwC8qLFeX1SLsnnSfHBYK2mP2inFs5UJvr0h4b7w8gTmD7e8cVNF7M/hcfdBse
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-suspended
      namespace: default
      uid: 47958ba8-626f-4d14-a567-83945128d7a3
      creationTimestamp: '2027-01-05T17:10:36Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:36Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:a09a392431d9bd5d87e60b419d8e85b54566d04295a1f33e4359166f13d673d4': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '61'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI4MzZhZTU1Ni1lMGUxLTQ0MDUtYjJkOS1hOTIyNmZjZWNkOTUiLCJjbHVzdGVyIjoiYTc3MjA2NTctMmNkNC00NDdkLWE4ZWQtYjNkMjJhZDkzZGRiIiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTA6MzVaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6ImNhODIwYmFmOTIzMGY3NjUyNDQ0OTc5NGFjNTNjNWJlODc5NDQ1YjAwYTE2YTNlMTk4NzQ2NTliZmYzNmI2MjciLCJydWxlc1ZlcnNpb24iOjN9LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZX0=
      objects: eJxlkDELAjEMhf+KdHbQ1VUXBzlRnMQhNrm7ak1D2zs5xP/upSIKbnnfx4NHjg8DGCS7wNvgnR3MYmLW9YHDnQnNdGJAxA9VRIqjmo0AyVOmf/Ltr0rWMrqGUlamqYmhk0+4Oka9l4Fr12xAFDLcSGHqkhDje4HCJGCLQaqh81m5tJAK2xHgoCSSDWyd/9lScXW+kM3LFrgpmzpB+F27T1D1FKPDosczjd9Q08/N8/QCNXRcBw==
      a09a392431d9bd5d87e60b419d8e85b54566d04295a1f33e4359166f13d673d4: eJw9jbEOwjAMRH+l8szCysrMyoIYTOxCwHWixkGVovw7MUKM9/zu3CDdnhyswGG6NMAcz7yWmHRkeO9hNwGh4UgNjDdz/GCRBH2cXlHJyTHpHO8nzO4vbPjvoGoytDHoH5qXFBf2UqklsxIT9H4dPKzkjlaRn1Uyhq9KPGMVg/4BKiY4aw==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-depending
      namespace: default
      uid: cc1ddccb-7b9d-459c-a4f8-09b88f729c29
      creationTimestamp: '2027-01-05T17:10:36Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:36Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:5771ab3095e8f973f0d91f25fc7428ea7d15760bb5bf0957570e36dca20cea6b': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '67'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI3NTk3N2M1Yi1hMTE3LTQyNjctOTM0Yy1kNTIwYzcyY2ExYWYiLCJjbHVzdGVyIjoiYTc3MjA2NTctMmNkNC00NDdkLWE4ZWQtYjNkMjJhZDkzZGRiIiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTA6MzVaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6IjM2OGFjODVlYmFkMWU0NDY2ZGUxY2VkMTQwMDRiMGRiYjdiNDc2NGFkMTFmNTNlYzRhODM3ZDJiZGMzZTUyMzAiLCJydWxlc1ZlcnNpb24iOjN9LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZX0=
      objects: eJxlkDELAjEMhf+KdHbQ1VUXBzlRnMQhNrlarWloeyeH+N+9HB4Kbnnfx4NHjk8DGKX4yNsYvO3MYmLW9YHjgwnNdGJAJHRVQkq9mvUAKVChf/Ltr4asZfSOclGmyaXYyBhunlHvZeTauw2IQoY7KUQSYvTsRpgF7MfU0ISiXC6QB7YjwE5JIhvZ+vCzpeLqfCVblhdgN2xqBOF37T5D1VJKHgfdn7n/hpp2bl6nNyWFW+o=
      5771ab3095e8f973f0d91f25fc7428ea7d15760bb5bf0957570e36dca20cea6b: eJw9jbEOwjAMRH+l8szCysrMylIxmNgtgdSJGhchRfl3bKnqeM/vzg3y881BK1yGsQGWeOe1xiyW4XuG0wCEipYaKP/U8YtTytDt9IlCTq5ZpjjfsLi/sOLRQZGsqDboH5qXBBf2EnFhoSgz9P4wHlZyR7aUdqsWDLs64ZYU+h8kEjhO
