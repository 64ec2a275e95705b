# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:07.170267+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 487b0ff8-3463-465a-be57-f314fddd8964
      creationTimestamp: '2027-01-05T17:11:05Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:data.yaml': {}, 'f:orphan.yaml': {}, 'f:settings.yaml': {}, 'f:web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 3338cff8-888e-4a1a-bbfd-add4cb0ab535
      creationTimestamp: '2027-01-05T17:11:05Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:0.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 9cd0398b-eabf-4658-8708-f282ab83458d
      creationTimestamp: '2027-01-05T17:11:05Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:0.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: fb6285df-89ae-4520-85ea-8bab6f5f26d1
      creationTimestamp: '2027-01-05T17:11:05Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:0.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 51324502-ba20-4a5c-a682-9ef79e80c523
      creationTimestamp: '2027-01-05T17:11:05Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}, 'f:orphan.yaml': {}, 'f:settings.yaml': {}, 'f:web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 3e46eb96-c5b8-421a-bf23-f60c8db67676
      creationTimestamp: '2027-01-05T17:11:05Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:0.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '50'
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
      uid: 1bd97885-24ac-4f83-b6f7-fc6101b447d3
      creationTimestamp: '2027-01-05T17:11:05Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:0.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '51'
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
      uid: 8d2be12b-a925-468b-8537-bf7cd52a5216
      creationTimestamp: '2027-01-05T17:11:05Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:0.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '57'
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
      uid: c08b1cd7-2e2e-4631-bb2a-a0275b26201a
      creationTimestamp: '2027-01-05T17:11:05Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/has-dependers': {}}}}}]
      resourceVersion: '54'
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
      operation: {type: Install, stage: Done, revision: 1, digest: a156d2dad7b92362559915847c3def9ca7bdaf52cd629618753783da4cfb9851, processingDigest: bd852e0643376e2b77172c72f564cf64124bf1b1cfb423425285e1bc67694a3d, rulesVersion: 2}
      inventory: [{group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:05.421619Z'}, {group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:05.421619Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: orphan, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Orphan, applyOrder: 0, deleteOrder: 0, digest: 7471b2dd0f5fafd825e41aa2cfc65ef8959bdab53c2d3a2916cdaa44e88aba9c, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:05.421619Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: settings, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 4f763f1e8be1ea03120a8a73cb7dff394a1152ae6640402b5509bd85cb55deca, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:05.421619Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:11:05Z', message: All objects are ready (4)}]
      cluster: local
      clusterID: 026d333a-3313-4e15-b2e6-153c502e9e34
      lastObservedAt: '2027-01-05T17:11:05.508Z'
      existingObjects: {digest: 52bb51ef2c82e991d5fde1063d357bde, since: '2027-01-05T17:11:05.430348Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: 31302fd852365d81, target: 949e0862d1d1124689c6c34a3bf7fa5877c1ce6a139d48e7b75895df48ec4f28}
      appliedGeneration: 1
      lastAppliedDigest: d39e52c5ce5db523599f94c985a5a0ef7c86292f4d6323e6aeb1209e79f5a61d
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:05Z'
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: depending
      namespace: default
      uid: be601efb-c77d-468d-877d-e89904428e0a
      creationTimestamp: '2027-01-05T17:11:05Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dependencies': {}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:depends-on.component-operator.cs.sap.com/19414bb06906273d': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '71'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {depends-on.component-operator.cs.sap.com/19414bb06906273d: ready-a417e9f5a6ccc76b}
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
      operation: {type: Install, stage: Done, revision: 1, digest: 368ac85ebad1e4466de1ced14004b0dbb7b4764ad11f53ec4a837d2bdc3e5230, processingDigest: f279dec91e6c856e8bda297e632947cdc5ca37ae6bf1b6fa407f1e6241315da6, rulesVersion: 2}
      inventory: [{group: '', version: v1, kind: ConfigMap, namespace: default, name: depending, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ce17c84d4da3ee52a3672eb78fb70875756dcc3d78fde8bfb759d28dd3a40278, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:05.672114Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:11:05Z', message: All objects are ready (1)}]
      cluster: local
      clusterID: 026d333a-3313-4e15-b2e6-153c502e9e34
      lastObservedAt: '2027-01-05T17:11:05.675Z'
      existingObjects: {digest: f34ca4eb02d5c040d9df3acf74ca6176, since: '2027-01-05T17:11:05.674360Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: 6e4d6c23b4e84950, target: 5771ab3095e8f973f0d91f25fc7428ea7d15760bb5bf0957570e36dca20cea6b}
      appliedGeneration: 1
      lastAppliedDigest: c902b2d5f842f832c56efb1eb4f9653bad58860827d56d5bbaadd914d3afa8a2
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:05Z'
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: invalid
      namespace: default
      uid: 5f99f91d-4e35-4d02-9ec1-afe24c9e26e9
      creationTimestamp: '2027-01-05T17:11:05Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '53'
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
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-05T17:11:05Z', message: 'Cannot render the manifests: 0.yaml, document 1, near line 1: did not find expected '','' or '']'''}]
      lastObservedAt: '2027-01-05T17:11:05.574Z'
      sinceReady: {source: 82e6b7ee6cbdc0c520f403899020477f7bed5b80a7ddd5d80d8c1f4b846a45b3, reported: 0ce8cb7aeaf7bb28, reportedFor: 'generation:1'}
      shortRevisions: {attempted: 'generation:1'}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: suspended
      namespace: default
      uid: 49522a20-9233-44a3-ba02-751d5c7e28f7
      creationTimestamp: '2027-01-05T17:11:05Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:suspend': {}}}}]
      resourceVersion: '66'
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
      operation: {type: Install, stage: Done, revision: 1, digest: ca820baf9230f76524449794ac53c5be879445b00a16a3e19874659bff36b627, processingDigest: 297360cd8e94da9a26401dc69a1258a1d86ce5de1ea32da7744c0b48297a3c7a, rulesVersion: 2}
      inventory: [{group: '', version: v1, kind: ConfigMap, namespace: default, name: suspended, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 148ff2c0e201d85e12d1bf6f77a40a6ff3eeb1a1f8bedc4fe7738b56eed04052, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:05.626848Z'}]
      state: Pending
      conditions: [{type: Ready, status: Unknown, reason: Suspended, lastTransitionTime: '2027-01-05T17:11:05Z', message: Nothing is applied while spec.suspend is true}]
      cluster: local
      clusterID: 026d333a-3313-4e15-b2e6-153c502e9e34
      lastObservedAt: '2027-01-05T17:11:05.657Z'
      existingObjects: {digest: e108cc7c91211b557502d80445d3e2bf, since: '2027-01-05T17:11:05.630509Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: 1fe8f8dd98546518, target: a09a392431d9bd5d87e60b419d8e85b54566d04295a1f33e4359166f13d673d4}
      appliedGeneration: 1
      lastAppliedDigest: e63afa343ec225ab7a383d28650ffc1c2ae3ab51b760d88dc0d570c66ddfc64d
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:05Z'
      sinceReady: {source: e63afa343ec225ab7a383d28650ffc1c2ae3ab51b760d88dc0d570c66ddfc64d, reported: Suspended, reportedFor: 'generation:1'}
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/delete-policy: orphan, component-operator.cs.sap.com/owner-id: 026d333a-3313-4e15-b2e6-153c502e9e34/default/app, component-operator.cs.sap.com/digest: 7471b2dd0f5fafd825e41aa2cfc65ef8959bdab53c2d3a2916cdaa44e88aba9c}
      name: orphan
      labels: {component-operator.cs.sap.com/owner-id: eihewz6xgeuoqlt7t6l6jmjsniv4gbiqa6gooebscqvyostt5z4q}
      namespace: default
      uid: a94a612c-d48f-4542-a2df-d8edc31b091d
      creationTimestamp: '2027-01-05T17:11:05Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/delete-policy': {}, 'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      text: hello
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 026d333a-3313-4e15-b2e6-153c502e9e34/default/app, component-operator.cs.sap.com/digest: 4f763f1e8be1ea03120a8a73cb7dff394a1152ae6640402b5509bd85cb55deca}
      name: settings
      labels: {component-operator.cs.sap.com/owner-id: eihewz6xgeuoqlt7t6l6jmjsniv4gbiqa6gooebscqvyostt5z4q}
      namespace: default
      uid: fe4c08fa-4259-4336-92fa-b378708b2929
      creationTimestamp: '2027-01-05T17:11:05Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '22'
    data:
      text: hello
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 026d333a-3313-4e15-b2e6-153c502e9e34/default/suspended, component-operator.cs.sap.com/digest: 148ff2c0e201d85e12d1bf6f77a40a6ff3eeb1a1f8bedc4fe7738b56eed04052}
      name: suspended
      labels: {component-operator.cs.sap.com/owner-id: f6ccc7vawb3ile6s4rww6byuzle2jrmuxfja6cvl4uhhwvh3ksva}
      namespace: default
      uid: ea1bc808-00dd-4a83-a55a-c20f48a2c485
      creationTimestamp: '2027-01-05T17:11:05Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '59'
    data:
      text: hello
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 026d333a-3313-4e15-b2e6-153c502e9e34/default/depending, component-operator.cs.sap.com/digest: ce17c84d4da3ee52a3672eb78fb70875756dcc3d78fde8bfb759d28dd3a40278}
      name: depending
      labels: {component-operator.cs.sap.com/owner-id: 7yrq3c6p7nvhuafeoxdgzuskhgl6u36y577cfwbgjuu7ocpmbx3a}
      namespace: default
      uid: 8e181fd7-0dd8-4e64-ae5f-989c80550a9f
      creationTimestamp: '2027-01-05T17:11:05Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '68'
    data:
      text: hello
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 026d333a-3313-4e15-b2e6-153c502e9e34/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: eihewz6xgeuoqlt7t6l6jmjsniv4gbiqa6gooebscqvyostt5z4q}
      namespace: default
      uid: 84896c60-43f4-4617-b888-8f900fe02739
      creationTimestamp: '2027-01-05T17:11:05Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:11:05Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:11:05Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-c08b1cd7-2e2e-4631-bb2a-a0275b26201a
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: c08b1cd7-2e2e-4631-bb2a-a0275b26201a}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: c795347b-571c-40e2-83f7-f043d16968ff
      creationTimestamp: '2027-01-05T17:11:05Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"c08b1cd7-2e2e-4631-bb2a-a0275b26201a"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-4a4a63831889285d
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 421c8f7d1c7988a5, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 84896c60-43f4-4617-b888-8f900fe02739}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: c08b1cd7-2e2e-4631-bb2a-a0275b26201a}]
      uid: 00601e67-4cf2-4d7b-a6ab-4174da7e0a1f
      creationTimestamp: '2027-01-05T17:11:05Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"84896c60-43f4-4617-b888-8f900fe02739"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"c08b1cd7-2e2e-4631-bb2a-a0275b26201a"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '27'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-be601efb-c77d-468d-877d-e89904428e0a
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: depending, uid: be601efb-c77d-468d-877d-e89904428e0a}]
      labels: {component-operator.cs.sap.com/stored-for: 92f7a589c9beff09}
      uid: 172129ce-b11c-4607-9a25-bd57bcaaa09b
      creationTimestamp: '2027-01-05T17:11:05Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"be601efb-c77d-468d-877d-e89904428e0a"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '44'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-5f99f91d-4e35-4d02-9ec1-afe24c9e26e9
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: invalid, uid: 5f99f91d-4e35-4d02-9ec1-afe24c9e26e9}]
      labels: {component-operator.cs.sap.com/stored-for: 47247a284b1d0ede}
      uid: 600cb876-b087-41af-a456-35fa3048ec5e
      creationTimestamp: '2027-01-05T17:11:05Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"5f99f91d-4e35-4d02-9ec1-afe24c9e26e9"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '47'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-49522a20-9233-44a3-ba02-751d5c7e28f7
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: suspended, uid: 49522a20-9233-44a3-ba02-751d5c7e28f7}]
      labels: {component-operator.cs.sap.com/stored-for: 348363e57b17f51d}
      uid: fac50d79-c627-4394-9480-e95b3d6b8b56
      creationTimestamp: '2027-01-05T17:11:05Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"49522a20-9233-44a3-ba02-751d5c7e28f7"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '48'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: b8dc2ddb-aa97-40d5-b634-7679edd0fef9
      creationTimestamp: '2027-01-05T17:11:04Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 026d333a-3313-4e15-b2e6-153c502e9e34
      creationTimestamp: '2027-01-05T17:11:04Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: fadd38cc-b892-43e5-b764-10b7f6635bac
      creationTimestamp: '2027-01-05T17:11:04Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 026d333a-3313-4e15-b2e6-153c502e9e34/default/app, component-operator.cs.sap.com/digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: eihewz6xgeuoqlt7t6l6jmjsniv4gbiqa6gooebscqvyostt5z4q}
      namespace: default
      uid: 05b2bfeb-db10-430b-a8d6-7ba41008bca0
      creationTimestamp: '2027-01-05T17:11:05Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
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
      uid: ec4f996e-09b5-4ec4-be77-4f6d27621f04
      creationTimestamp: '2027-01-05T17:11:05Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:949e0862d1d1124689c6c34a3bf7fa5877c1ce6a139d48e7b75895df48ec4f28': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '29'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJjMDhiMWNkNy0yZTJlLTQ2MzEtYmIyYS1hMDI3NWIyNjIwMWEiLCJjbHVzdGVyIjoiMDI2ZDMzM2EtMzMxMy00ZTE1LWIyZTYtMTUzYzUwMmU5ZTM0IiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTE6MDVaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6ImExNTZkMmRhZDdiOTIzNjI1NTk5MTU4NDdjM2RlZjljYTdiZGFmNTJjZDYyOTYxODc1Mzc4M2RhNGNmYjk4NTEiLCJydWxlc1ZlcnNpb24iOjJ9fQ==
      objects: eJzlkz9PwzAQxb9K5LlDWVnTpQNyBaILYrjaF9fg3Fn2JVWE+O7YQYVIMMCAkGDze/dHTz+d754UWI7imXYcvJnUZaO23S3xidCqVaMgxjDpZDGV0roYFgMKfnTe5zezrsPWO8xSvapc4iGexaMnW987TNlnQZI9h6HHNoDvawNBj7XBgsBZ5wjm1cQOhiDVj0fIs3eNYKfqJDRMxodFJE368IBG2iOQm6MNsSxedNxk0COm5O1cHmssploZL9TzqvkJUDqV8PRFUC1T590VxCUcftvwB/F8644+xZNRxJPL/xVQ2ZmXkDYYA099+WxLSic8/Dqg+xfNxnAa
      949e0862d1d1124689c6c34a3bf7fa5877c1ce6a139d48e7b75895df48ec4f28: eJy9UrFuAjEM/RWUuRxlZaVSl6JWHehQMZicgbRJnMa+FnTi3+vcAQKJiq3ZbD+/Z7+4NbT8QCtsJoP31kByc8zsKGpsvsfmbmA+XaxL9FIKLBhlTr4JOPXgQgEEFKhBQEHKECMJiDIUynav9QgBC0GHKQlOaHuwtcg8oxo7ffOKUL9lJ/gcLZqFQjMyNdl29VajrwZZ+oCFMqw75vGjM3t9d4PrK5ymE9xKSW/Qe+pmOW43pbhy6xmkWxsZSyFRVBuGlDCDTlFZrhhSpZVRjR4Fh4m8s7tCTDltIJpzI46pf5n3XJhRxMU1X5WGlHh0+eUPmDztgu560xV2ofEgWI+yfuJuCCvBXDju+WL3H1xe3kBWDWehsIxLXv2z6mlXCyB28wRL9L2IjnjiKCSCIRXRHnw+nv+76aRsKQq4qA70x+/C4ZxwC8qLFeX1SLsnnSfHBYK2mP2inFs5UJvr0h4b7w8gTmD7e8cVNF7M/hcfdBse
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-suspended
      namespace: default
      uid: e444f6e0-af93-47af-af6d-a448d29a8a14
      creationTimestamp: '2027-01-05T17:11:05Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:a09a392431d9bd5d87e60b419d8e85b54566d04295a1f33e4359166f13d673d4': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '61'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI0OTUyMmEyMC05MjMzLTQ0YTMtYmEwMi03NTFkNWM3ZTI4ZjciLCJjbHVzdGVyIjoiMDI2ZDMzM2EtMzMxMy00ZTE1LWIyZTYtMTUzYzUwMmU5ZTM0IiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTE6MDVaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6ImNhODIwYmFmOTIzMGY3NjUyNDQ0OTc5NGFjNTNjNWJlODc5NDQ1YjAwYTE2YTNlMTk4NzQ2NTliZmYzNmI2MjciLCJydWxlc1ZlcnNpb24iOjJ9fQ==
      objects: eJxlkDELAjEMhf+KdHbQ1VUXBzlRnMQhNrm7ak1D2zs5xP/upSIKbnnfx4NHjg8DGCS7wNvgnR3MYmLW9YHDnQnNdGJAxA9VRIqjmo0AyVOmf/Ltr0rWMrqGUlamqYmhk0+4Oka9l4Fr12xAFDLcSGHqkhDje4HCJGCLQaqh81m5tJAK2xHgoCSSDWyd/9lScXW+kM3LFrgpmzpB+F27T1D1FKPDosczjd9Q08/N8/QCNXRcBw==
      a09a392431d9bd5d87e60b419d8e85b54566d04295a1f33e4359166f13d673d4: eJw9jbEOwjAMRH+l8szCysrMyoIYTOxCwHWixkGVovw7MUKM9/zu3CDdnhyswGG6NMAcz7yWmHRkeO9hNwGh4UgNjDdz/GCRBH2cXlHJyTHpHO8nzO4vbPjvoGoytDHoH5qXFBf2UqklsxIT9H4dPKzkjlaRn1Uyhq9KPGMVg/4BKiY4aw==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-depending
      namespace: default
      uid: 73ce86da-998f-4e3f-81ec-ba76f18ecbfc
      creationTimestamp: '2027-01-05T17:11:05Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:5771ab3095e8f973f0d91f25fc7428ea7d15760bb5bf0957570e36dca20cea6b': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '69'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJiZTYwMWVmYi1jNzdkLTQ2OGQtODc3ZC1lODk5MDQ0MjhlMGEiLCJjbHVzdGVyIjoiMDI2ZDMzM2EtMzMxMy00ZTE1LWIyZTYtMTUzYzUwMmU5ZTM0IiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTE6MDVaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6IjM2OGFjODVlYmFkMWU0NDY2ZGUxY2VkMTQwMDRiMGRiYjdiNDc2NGFkMTFmNTNlYzRhODM3ZDJiZGMzZTUyMzAiLCJydWxlc1ZlcnNpb24iOjJ9fQ==
      objects: eJxlkDELAjEMhf+KdHbQ1VUXBzlRnMQhNrlarWloeyeH+N+9HB4Kbnnfx4NHjk8DGKX4yNsYvO3MYmLW9YHjgwnNdGJAJHRVQkq9mvUAKVChf/Ltr4asZfSOclGmyaXYyBhunlHvZeTauw2IQoY7KUQSYvTsRpgF7MfU0ISiXC6QB7YjwE5JIhvZ+vCzpeLqfCVblhdgN2xqBOF37T5D1VJKHgfdn7n/hpp2bl6nNyWFW+o=
      5771ab3095e8f973f0d91f25fc7428ea7d15760bb5bf0957570e36dca20cea6b: eJw9jbEOwjAMRH+l8szCysrMylIxmNgtgdSJGhchRfl3bKnqeM/vzg3y881BK1yGsQGWeOe1xiyW4XuG0wCEipYaKP/U8YtTytDt9IlCTq5ZpjjfsLi/sOLRQZGsqDboH5qXBBf2EnFhoSgz9P4wHlZyR7aUdqsWDLs64ZYU+h8kEjhO
