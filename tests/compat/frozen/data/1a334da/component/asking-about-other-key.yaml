# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:36.807841+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: e035b0cf-e079-4758-881a-79531f0ca316
      creationTimestamp: '2027-01-05T17:12:35Z'
      generation: 2
      resourceVersion: '26'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n"}
    status:
      observedGeneration: 2
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--4070473a83cf18873784630a909b64c28a0fe0e02673933ff46db9e974f9d3da
      uid: 8765130b-c5bd-4cfd-83b8-8cfa447c6104
      creationTimestamp: '2027-01-05T17:12:35Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: 4070473a83cf18873784630a909b64c28a0fe0e02673933ff46db9e974f9d3da
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2
      uid: 1175f456-5b6c-499d-a2c2-6e033b9d76f9
      creationTimestamp: '2027-01-05T17:12:35Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '27'
    spec:
      blueprint: app
      digest: b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2
      revision: generation:2
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: fcd41e51-52d8-430c-b546-ad27128a1c17
      creationTimestamp: '2027-01-05T17:12:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '30'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169155450-5ac0d20fb3ab6662}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2', digest: b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2, revision: 'generation:2'}, digest: 54cd651bde59d73b2c49196579de0570645a5e40639dbd14febe1ff1c1f15db1}
      lastAttemptedDigest: b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2
      lastAttemptedRevision: generation:2
      processingDigest: d8a4961e32cac691dc736b2e6d0549ee3a534c4e9ea37d661fc7026a4ecfc97f
      revision: 2
      lastProcessingDigest: d8a4961e32cac691dc736b2e6d0549ee3a534c4e9ea37d661fc7026a4ecfc97f
      operation: {type: Install, stage: Done, revision: 1, digest: dde45dc7f98027d63263791a861284c11f2837caf81e6eae8560dc207cd18911, processingDigest: 82f20057749487a79898deae6eab64a785dda08509004d613682f6319c86a52b, rulesVersion: 1}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6db7bf19a89620af8ea2665eaeab4da55ec99e17aaec209a4f380de1e3b41e6c, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:35.331504Z'}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: Error, message: 'Cannot render the manifests: templates/db.yaml, line 5: randAlphaNum: the Secret component-system/component-operator-random does not contain the random key that generated the passwords of this Component (fingerprint fcd41e51-52d8-430c-b546-ad27128a1c17.f4f6275f3742f9f988e4c50f657b13ac): delete that Secret and restore it from a backup. Or, to replace all generated passwords and keys, annotate the Component with component-operator.cs.sap.com/confirm=new-key:8f659bd2b6b4', lastTransitionTime: '2027-01-05T17:12:35Z'}]
      keyFingerprint: fcd41e51-52d8-430c-b546-ad27128a1c17.f4f6275f3742f9f988e4c50f657b13ac
      cluster: local
      clusterID: b552b595-30b7-46aa-9c4b-1642c0f3195f
      lastObservedAt: '2027-01-05T17:12:35.496Z'
      existingObjects: {digest: cf8cf61038b99521fe79af0839fb2db2, since: '2027-01-05T17:12:35.334448Z'}
      appliedGeneration: 1
      lastAppliedDigest: 4070473a83cf18873784630a909b64c28a0fe0e02673933ff46db9e974f9d3da
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:12:35Z'
      revisedAt: '2027-01-05T17:12:35Z'
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-fcd41e51-52d8-430c-b546-ad27128a1c17
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: fcd41e51-52d8-430c-b546-ad27128a1c17}]
      uid: 1decba00-bdda-47f0-b3c9-34973e5e3388
      creationTimestamp: '2027-01-05T17:12:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"fcd41e51-52d8-430c-b546-ad27128a1c17"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 05cb00fe-263e-45a9-816b-bf9e99f24a47
      creationTimestamp: '2027-01-05T17:12:33Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: b552b595-30b7-46aa-9c4b-1642c0f3195f
      creationTimestamp: '2027-01-05T17:12:33Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: ac70aa99-0b69-4a3c-b881-32be6e6368b3
      creationTimestamp: '2027-01-05T17:12:33Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-operator-random
      namespace: component-system
      uid: 8ad199ab-8341-4df9-9721-80b834689ca8
      creationTimestamp: '2027-01-05T17:12:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:35Z', fieldsType: FieldsV1, fieldsV1: {'f:immutable': {}, 'f:type': {}}}, {manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:35Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}}}]
      resourceVersion: '23'
    immutable: true
    data:
      key: eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHg=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: jisaoygoj6at56ba7dszldrifmoanbbftpywc7sgejvbte5tyyqq}
      annotations: {component-operator.cs.sap.com/owner-id: b552b595-30b7-46aa-9c4b-1642c0f3195f/default/app, component-operator.cs.sap.com/digest: 6db7bf19a89620af8ea2665eaeab4da55ec99e17aaec209a4f380de1e3b41e6c}
      namespace: default
      uid: 6ef79093-3879-461d-a080-44ae657742ff
      creationTimestamp: '2027-01-05T17:12:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:35Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '20'
    data:
      word: WG5UUTRNYkwyV09p
    type: Opaque
