# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:41.046734+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 6e586481-1d1a-4b48-ae45-bb19f43dbf38
      creationTimestamp: '2027-01-05T17:12:38Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '15'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-delete\n    simulated/ready-after: 0s\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
    status:
      observedGeneration: 1
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--94e10d13eeb9f88fd2007c972796197547f6cadbabfc2f34021318ba936931ff
      uid: 14630d68-9c36-4182-bcd2-33dc92ec6d48
      creationTimestamp: '2027-01-05T17:12:38Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: 94e10d13eeb9f88fd2007c972796197547f6cadbabfc2f34021318ba936931ff
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-delete\n    simulated/ready-after: 0s\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: 1128ad5c-1d09-455d-91ef-009cc93fdf63
      creationTimestamp: '2027-01-05T17:12:38Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '24'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/94e10d13eeb9f88fd2007c972796197547f6cadbabfc2f34021318ba936931ff', digest: 94e10d13eeb9f88fd2007c972796197547f6cadbabfc2f34021318ba936931ff, revision: 'generation:1'}, digest: b66ac73550123de0508ecc1927206f7c2a29fb09e45cc6c33c0559643e316207}
      lastAttemptedDigest: 94e10d13eeb9f88fd2007c972796197547f6cadbabfc2f34021318ba936931ff
      lastAttemptedRevision: generation:1
      processingDigest: ec9e875acb3c9830c8b67b400bd96d75ad19d545429e3b45285681b0afb1bc6d
      revision: 1
      lastProcessingDigest: ec9e875acb3c9830c8b67b400bd96d75ad19d545429e3b45285681b0afb1bc6d
      operation: {type: Install, stage: Done, revision: 1, digest: a898c6aa63ad2ffc273d192413d05cc77fe4a06d2e9c49bb4b5b8b12b4f5b4d6, processingDigest: ec9e875acb3c9830c8b67b400bd96d75ad19d545429e3b45285681b0afb1bc6d, storedHooks: 16c82bcb86a736945f0b5e2f2354e3c5b18aa8a17bdd0a65944fc9d1477d7eb6, deleteHooksIn: [default]}
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, message: All objects are ready (1), lastTransitionTime: '2027-01-05T17:12:39Z'}]
      keyFingerprint: 1128ad5c-1d09-455d-91ef-009cc93fdf63.9b08d1ef5f022fde37d2260393aae491
      cluster: local
      clusterID: 9bfa6b0c-01e2-4318-97d7-7acccb06a1df
      lastObservedAt: '2027-01-05T17:12:39.661Z'
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 168bcc01b202a9835a1402bd074934dee5a450db78220676b8ef9fe7dd70df81, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:39.656305Z'}]
      appliedGeneration: 1
      lastAppliedDigest: 94e10d13eeb9f88fd2007c972796197547f6cadbabfc2f34021318ba936931ff
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:12:39Z'
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-1128ad5c-1d09-455d-91ef-009cc93fdf63
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 1128ad5c-1d09-455d-91ef-009cc93fdf63}]
      uid: b2130695-7dea-4403-8d60-6e37e7dd2c62
      creationTimestamp: '2027-01-05T17:12:38Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"1128ad5c-1d09-455d-91ef-009cc93fdf63"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 0dfd8eaa-8c59-45d0-90bb-a4d4503b2f42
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
      uid: 9bfa6b0c-01e2-4318-97d7-7acccb06a1df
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
      uid: 06be7d2a-8056-49ba-8f17-b988e7a80ae5
      creationTimestamp: '2027-01-05T17:12:36Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 57f1fca4-f3fa-488c-90c6-0a6a720be96f
      creationTimestamp: '2027-01-05T17:12:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: Ic5ATLsy0zrnLasPX7bhACCkKLaOSSslEThEYv13hic=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-hooks-1128ad5c-1d09-455d-91ef-009cc93fdf63
      namespace: default
      uid: 409f21ab-ca39-469e-8618-2fc4b26c0ab8
      creationTimestamp: '2027-01-05T17:12:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:16c82bcb86a736945f0b5e2f2354e3c5b18aa8a17bdd0a65944fc9d1477d7eb6': {}}, 'f:type': {}}}]
      resourceVersion: '20'
    type: component-operator.cs.sap.com/hooks
    data:
      16c82bcb86a736945f0b5e2f2354e3c5b18aa8a17bdd0a65944fc9d1477d7eb6: eJw9j01uAjEMha+Csi5M2XKELqquukEsPMmDSUniKDGoCM3d61ii2b2fz7GPT0c1fqP1yMUdNm4m8ct037u3jbvGEob3wfOQGUKBhNRSqhQWEqW66QUp7/oyLczXwdSGbUCCYKA95lsiQZgaKDy2dBa0UXvvbtW8UMaQRqtONCPZ4FfaK3mrBJzplsSwXuHtd0GuY76Jf9dzEYpFj1N5fLqY6WIz8Evax47bZfrh+WDXvnbIirj1pE5DF2ryxSn6x4g+cde1V32nP68VZWE=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: wl5r35nfq3miqnqa3dfuj3zo4ez36gprzrjykgl54gu4dtuatvsq}
      annotations: {component-operator.cs.sap.com/owner-id: 9bfa6b0c-01e2-4318-97d7-7acccb06a1df/default/app, component-operator.cs.sap.com/digest: 168bcc01b202a9835a1402bd074934dee5a450db78220676b8ef9fe7dd70df81}
      namespace: default
      uid: ad14adf6-ca1a-4aa5-8ca4-4028df6a5c88
      creationTimestamp: '2027-01-05T17:12:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '22'
    data:
      word: MjZmZ2JVZ2tXSm5u
    type: Opaque
