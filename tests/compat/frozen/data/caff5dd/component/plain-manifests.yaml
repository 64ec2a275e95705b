# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:37.244353+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 02047cf6-5feb-42c9-89d7-f016a597136d
      creationTimestamp: '2027-01-05T17:11:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:data.yaml': {}, 'f:orphan.yaml': {}, 'f:settings.yaml': {}, 'f:web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: afa90b97-77c5-4eee-abcd-2cfb9b7616db
      creationTimestamp: '2027-01-05T17:11:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:0.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '43'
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
      uid: 94c25924-3203-4d39-834b-6acc6a4657ce
      creationTimestamp: '2027-01-05T17:11:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:0.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: d26c7815-4da0-4162-81d0-5a0dfd616c62
      creationTimestamp: '2027-01-05T17:11:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:0.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '48'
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
      uid: fed7753f-b78b-483c-89e2-611929b54651
      creationTimestamp: '2027-01-05T17:11:35Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}, 'f:orphan.yaml': {}, 'f:settings.yaml': {}, 'f:web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 80f414db-c3e6-4697-be0b-d7b776df0414
      creationTimestamp: '2027-01-05T17:11:35Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:0.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '47'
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
      uid: b076feda-0e17-4984-88ae-13bcdda910a9
      creationTimestamp: '2027-01-05T17:11:35Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:0.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '49'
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
      uid: befddc45-af87-44d6-b74a-8a07c6bf58de
      creationTimestamp: '2027-01-05T17:11:35Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:0.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 439d1507-44d9-4abb-85d8-957b8dd1b5c4
      creationTimestamp: '2027-01-05T17:11:35Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/has-dependers': {}}}}}]
      resourceVersion: '53'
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
      operation: {type: Install, stage: Done, revision: 1, digest: a156d2dad7b92362559915847c3def9ca7bdaf52cd629618753783da4cfb9851, processingDigest: bd852e0643376e2b77172c72f564cf64124bf1b1cfb423425285e1bc67694a3d, rulesVersion: 1}
      inventory: [{group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:35.588275Z'}, {group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:35.588275Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: orphan, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Orphan, applyOrder: 0, deleteOrder: 0, digest: 7471b2dd0f5fafd825e41aa2cfc65ef8959bdab53c2d3a2916cdaa44e88aba9c, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:35.588275Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: settings, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 4f763f1e8be1ea03120a8a73cb7dff394a1152ae6640402b5509bd85cb55deca, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:35.588275Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:11:35Z', message: All objects are ready (4)}]
      cluster: local
      clusterID: 6d862b17-55fb-4998-86cf-8d0e4fba935d
      lastObservedAt: '2027-01-05T17:11:35.671Z'
      existingObjects: {digest: 9113d6e86d546c08b0a17e64cc458345, since: '2027-01-05T17:11:35.596555Z'}
      appliedGeneration: 1
      lastAppliedDigest: d39e52c5ce5db523599f94c985a5a0ef7c86292f4d6323e6aeb1209e79f5a61d
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:35Z'
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: depending
      namespace: default
      uid: e03c7085-ba5e-48a1-8d8c-bf262b204727
      creationTimestamp: '2027-01-05T17:11:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dependencies': {}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:depends-on.component-operator.cs.sap.com/19414bb06906273d': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '64'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {depends-on.component-operator.cs.sap.com/19414bb06906273d: ready-834e1f89ad75b300}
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
      operation: {type: Install, stage: Done, revision: 1, digest: 368ac85ebad1e4466de1ced14004b0dbb7b4764ad11f53ec4a837d2bdc3e5230, processingDigest: f279dec91e6c856e8bda297e632947cdc5ca37ae6bf1b6fa407f1e6241315da6, rulesVersion: 1}
      inventory: [{group: '', version: v1, kind: ConfigMap, namespace: default, name: depending, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ce17c84d4da3ee52a3672eb78fb70875756dcc3d78fde8bfb759d28dd3a40278, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:35.879788Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:11:35Z', message: All objects are ready (1)}]
      cluster: local
      clusterID: 6d862b17-55fb-4998-86cf-8d0e4fba935d
      lastObservedAt: '2027-01-05T17:11:35.886Z'
      existingObjects: {digest: 8394a1521760d12df0b6ea9ca0823177, since: '2027-01-05T17:11:35.886703Z'}
      appliedGeneration: 1
      lastAppliedDigest: c902b2d5f842f832c56efb1eb4f9653bad58860827d56d5bbaadd914d3afa8a2
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:35Z'
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: invalid
      namespace: default
      uid: d618dcc0-706a-40f1-92c1-7f9c473aca79
      creationTimestamp: '2027-01-05T17:11:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '51'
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
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-05T17:11:35Z', message: 'Cannot render the manifests: 0.yaml, document 1, near line 1: did not find expected '','' or '']'''}]
      lastObservedAt: '2027-01-05T17:11:35.805Z'
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: suspended
      namespace: default
      uid: 856f6e7c-ddd4-4756-89f3-56b3aff9b1ce
      creationTimestamp: '2027-01-05T17:11:35Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:suspend': {}}}}]
      resourceVersion: '65'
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
      operation: {type: Install, stage: Done, revision: 1, digest: ca820baf9230f76524449794ac53c5be879445b00a16a3e19874659bff36b627, processingDigest: 297360cd8e94da9a26401dc69a1258a1d86ce5de1ea32da7744c0b48297a3c7a, rulesVersion: 1}
      inventory: [{group: '', version: v1, kind: ConfigMap, namespace: default, name: suspended, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 148ff2c0e201d85e12d1bf6f77a40a6ff3eeb1a1f8bedc4fe7738b56eed04052, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:35.832417Z'}]
      state: Pending
      conditions: [{type: Ready, status: Unknown, reason: Suspended, lastTransitionTime: '2027-01-05T17:11:35Z', message: Nothing is applied while spec.suspend is true}]
      cluster: local
      clusterID: 6d862b17-55fb-4998-86cf-8d0e4fba935d
      lastObservedAt: '2027-01-05T17:11:35.890Z'
      existingObjects: {digest: d1110e00a957ad91166aab004f25e0ea, since: '2027-01-05T17:11:35.834771Z'}
      appliedGeneration: 1
      lastAppliedDigest: e63afa343ec225ab7a383d28650ffc1c2ae3ab51b760d88dc0d570c66ddfc64d
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:35Z'
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/delete-policy: orphan, component-operator.cs.sap.com/owner-id: 6d862b17-55fb-4998-86cf-8d0e4fba935d/default/app, component-operator.cs.sap.com/digest: 7471b2dd0f5fafd825e41aa2cfc65ef8959bdab53c2d3a2916cdaa44e88aba9c}
      name: orphan
      labels: {component-operator.cs.sap.com/owner-id: 6scr5vml4k3egxkl56pmssxjlcbbuzw3hdzpuzdedbzyyygtj7da}
      namespace: default
      uid: 981180b8-57cf-4616-a206-bd6225d82648
      creationTimestamp: '2027-01-05T17:11:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/delete-policy': {}, 'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '20'
    data:
      text: hello
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 6d862b17-55fb-4998-86cf-8d0e4fba935d/default/app, component-operator.cs.sap.com/digest: 4f763f1e8be1ea03120a8a73cb7dff394a1152ae6640402b5509bd85cb55deca}
      name: settings
      labels: {component-operator.cs.sap.com/owner-id: 6scr5vml4k3egxkl56pmssxjlcbbuzw3hdzpuzdedbzyyygtj7da}
      namespace: default
      uid: 903ccfe6-8631-4dde-a92f-e73215787cd0
      creationTimestamp: '2027-01-05T17:11:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      text: hello
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 6d862b17-55fb-4998-86cf-8d0e4fba935d/default/suspended, component-operator.cs.sap.com/digest: 148ff2c0e201d85e12d1bf6f77a40a6ff3eeb1a1f8bedc4fe7738b56eed04052}
      name: suspended
      labels: {component-operator.cs.sap.com/owner-id: 54sigqhmvl6ticg4saylqzaytzgrag2sdmdni7swtwzx2yj6fsaa}
      namespace: default
      uid: eafdd0a3-83c9-4518-b90d-d5f1aaa4d923
      creationTimestamp: '2027-01-05T17:11:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '56'
    data:
      text: hello
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 6d862b17-55fb-4998-86cf-8d0e4fba935d/default/depending, component-operator.cs.sap.com/digest: ce17c84d4da3ee52a3672eb78fb70875756dcc3d78fde8bfb759d28dd3a40278}
      name: depending
      labels: {component-operator.cs.sap.com/owner-id: 67uevivl5dxsfjenhkae6tfkesezgrj4s3rtrmhath3y5bubtd5q}
      namespace: default
      uid: ebe4cb23-2463-404b-b63c-d61ed9b6757a
      creationTimestamp: '2027-01-05T17:11:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '61'
    data:
      text: hello
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 6d862b17-55fb-4998-86cf-8d0e4fba935d/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: 6scr5vml4k3egxkl56pmssxjlcbbuzw3hdzpuzdedbzyyygtj7da}
      namespace: default
      uid: f49b1a90-b332-4e0e-b90a-f2063d42b469
      creationTimestamp: '2027-01-05T17:11:35Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
      resourceVersion: '25'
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:11:35Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:11:35Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-439d1507-44d9-4abb-85d8-957b8dd1b5c4
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 439d1507-44d9-4abb-85d8-957b8dd1b5c4}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 5db55bf5-3331-47ff-b5f8-cc2160cba2ca
      creationTimestamp: '2027-01-05T17:11:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"439d1507-44d9-4abb-85d8-957b8dd1b5c4"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-baa98255f4c646d5
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 9c922fa440916c26, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: f49b1a90-b332-4e0e-b90a-f2063d42b469}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 439d1507-44d9-4abb-85d8-957b8dd1b5c4}]
      uid: 008d57da-727f-43ae-b9a7-96cafa6de47d
      creationTimestamp: '2027-01-05T17:11:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"439d1507-44d9-4abb-85d8-957b8dd1b5c4"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"f49b1a90-b332-4e0e-b90a-f2063d42b469"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '26'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-e03c7085-ba5e-48a1-8d8c-bf262b204727
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: depending, uid: e03c7085-ba5e-48a1-8d8c-bf262b204727}]
      labels: {component-operator.cs.sap.com/stored-for: 92f7a589c9beff09}
      uid: a97e22a3-357b-410b-be86-8b48b5ad5580
      creationTimestamp: '2027-01-05T17:11:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"e03c7085-ba5e-48a1-8d8c-bf262b204727"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '42'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-d618dcc0-706a-40f1-92c1-7f9c473aca79
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: invalid, uid: d618dcc0-706a-40f1-92c1-7f9c473aca79}]
      labels: {component-operator.cs.sap.com/stored-for: 47247a284b1d0ede}
      uid: 6322f524-79fd-4d8a-a340-09d304638791
      creationTimestamp: '2027-01-05T17:11:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"d618dcc0-706a-40f1-92c1-7f9c473aca79"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '45'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-856f6e7c-ddd4-4756-89f3-56b3aff9b1ce
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: suspended, uid: 856f6e7c-ddd4-4756-89f3-56b3aff9b1ce}]
      labels: {component-operator.cs.sap.com/stored-for: 348363e57b17f51d}
      uid: 56cb4ba7-76c4-45f7-aa9c-a606b9945875
      creationTimestamp: '2027-01-05T17:11:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"856f6e7c-ddd4-4756-89f3-56b3aff9b1ce"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '46'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 8c64412d-22e7-491a-821d-cb7f2a9f41b4
      creationTimestamp: '2027-01-05T17:11:33Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 6d862b17-55fb-4998-86cf-8d0e4fba935d
      creationTimestamp: '2027-01-05T17:11:33Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: f2479ea0-a559-46da-9a96-0527259ebf77
      creationTimestamp: '2027-01-05T17:11:33Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 6d862b17-55fb-4998-86cf-8d0e4fba935d/default/app, component-operator.cs.sap.com/digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: 6scr5vml4k3egxkl56pmssxjlcbbuzw3hdzpuzdedbzyyygtj7da}
      namespace: default
      uid: cad64b28-e1bc-4594-8ede-3f724ef36198
      creationTimestamp: '2027-01-05T17:11:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
      resourceVersion: '23'
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 1Gi}}
      volumeMode: Filesystem
    status:
      phase: Bound
      accessModes: [ReadWriteOnce]
      capacity: {storage: 1Gi}
