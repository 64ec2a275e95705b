# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:10.414722+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: fac7059a-f7ab-4188-9f77-157fec5e89da
      creationTimestamp: '2027-01-05T17:12:08Z'
      generation: 2
      resourceVersion: '26'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:09Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 4b7e426a-efad-4da1-8a61-1a0b42409184
      creationTimestamp: '2027-01-05T17:12:08Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      uid: d015eae9-4627-48bb-a8be-84ed77c7d14b
      creationTimestamp: '2027-01-05T17:12:09Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: ae1f06d5-bb5e-4fab-b6fc-7536fbbb38a1
      creationTimestamp: '2027-01-05T17:12:08Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:09Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '30'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169128997-b67463c354dc835e}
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
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 7159ac1bd998cd7ff3f1bddf235e2e4091cb7d5e3f1242f4a1893c661448d707, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:08.895415Z'}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-05T17:12:09Z', message: 'Cannot render the manifests: templates/db.yaml, line 5: randAlphaNum: the Secret component-system/component-operator-random does not contain the random key that generated the passwords of this Component (fingerprint ae1f06d5-bb5e-4fab-b6fc-7536fbbb38a1.c5abd377136993c765fa13b3ac333b10). To keep the generated values, restore the Secret component-system/component-operator-random from a backup. If it exists, save and delete it first. To discard the generated passwords and keys and any data that needs them, run `kubectl annotate component.core.cs.sap.com/app -n default --overwrite component-operator.cs.sap.com/confirm=new-key:baac5a956948`'}]
      keyFingerprint: ae1f06d5-bb5e-4fab-b6fc-7536fbbb38a1.c5abd377136993c765fa13b3ac333b10
      cluster: local
      clusterID: 713b5dac-c322-4d2f-bbe4-158c03aae4c2
      lastObservedAt: '2027-01-05T17:12:09.049Z'
      existingObjects: {digest: 21626498cd8ad38cb6cd5a67f61092de, since: '2027-01-05T17:12:08.899994Z'}
      appliedGeneration: 1
      lastAppliedDigest: 4070473a83cf18873784630a909b64c28a0fe0e02673933ff46db9e974f9d3da
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:12:08Z'
      revisedAt: '2027-01-05T17:12:09Z'
      details: {cause: 'Cannot render the manifests: templates/db.yaml, line 5: randAlphaNum: the Secret component-system/component-operator-random does not contain the random key that generated the passwords of this Component (fingerprint ae1f06d5-bb5e-4fab-b6fc-7536fbbb38a1.c5abd377136993c765fa13b3ac333b10)', advice: [{name: restore-random-key, action: 'To keep the generated values, restore the Secret component-system/component-operator-random from a backup. If it exists, save and delete it first'}, {name: confirm-new-values, action: 'To discard the generated passwords and keys and any data that needs them, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, 'component-operator.cs.sap.com/confirm=new-key:baac5a956948'], destroysData: true}]}
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-ae1f06d5-bb5e-4fab-b6fc-7536fbbb38a1
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ae1f06d5-bb5e-4fab-b6fc-7536fbbb38a1}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 49b813b7-3707-4be4-9e39-53e53a679740
      creationTimestamp: '2027-01-05T17:12:08Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"ae1f06d5-bb5e-4fab-b6fc-7536fbbb38a1"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 86e27387-33cd-40b9-9774-6913b725b981
      creationTimestamp: '2027-01-05T17:12:07Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 713b5dac-c322-4d2f-bbe4-158c03aae4c2
      creationTimestamp: '2027-01-05T17:12:07Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 639a7392-419b-4bd4-9f39-65defcb3ba67
      creationTimestamp: '2027-01-05T17:12:07Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: ead4914e-86d0-4f2c-bab4-01255abddc4f
      creationTimestamp: '2027-01-05T17:12:08Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:08Z', fieldsType: FieldsV1, fieldsV1: {'f:immutable': {}, 'f:type': {}}}, {manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:08Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}}}]
      resourceVersion: '23'
    immutable: true
    data:
      key: eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHh4eHg=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: zhdmixyduwadsha7mdhdfn4wadfekmahevzjneuxewl5qw2xrnca}
      annotations: {component-operator.cs.sap.com/owner-id: 713b5dac-c322-4d2f-bbe4-158c03aae4c2/default/app, component-operator.cs.sap.com/digest: 7159ac1bd998cd7ff3f1bddf235e2e4091cb7d5e3f1242f4a1893c661448d707}
      namespace: default
      uid: 8856b154-bef4-478d-b638-31ad18e71aad
      creationTimestamp: '2027-01-05T17:12:08Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:08Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '20'
    data:
      word: OE5YRGc5ZUJqbThr
    type: Opaque
