# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:14.247955+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 4d7a7b54-6b46-4928-a297-b97dca8ee0f1
      creationTimestamp: '2027-01-05T17:12:12Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:12Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:12Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: fbe4757a-a0d2-4233-9e49-8784cd373734
      creationTimestamp: '2027-01-05T17:12:12Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:12Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 6c566739-355e-4fb5-b807-edf0a7143e82
      creationTimestamp: '2027-01-05T17:12:12Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:12Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:12Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '25'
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
      operation: {type: Install, stage: Done, revision: 1, digest: a898c6aa63ad2ffc273d192413d05cc77fe4a06d2e9c49bb4b5b8b12b4f5b4d6, processingDigest: ec9e875acb3c9830c8b67b400bd96d75ad19d545429e3b45285681b0afb1bc6d, storedHooks: 16c82bcb86a736945f0b5e2f2354e3c5b18aa8a17bdd0a65944fc9d1477d7eb6, deleteHooksIn: [default], rulesVersion: 1}
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, message: All objects are ready (1), lastTransitionTime: '2027-01-05T17:12:12Z'}]
      keyFingerprint: 6c566739-355e-4fb5-b807-edf0a7143e82.aaea276dab9d2a7052d45f4415ef6785
      cluster: local
      clusterID: 373aebcb-2544-44d7-8398-7d48477075d2
      lastObservedAt: '2027-01-05T17:12:12.919Z'
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 9d22f0afdea3feb73165611b5070fce8f5b6943d0b0f34247c3c8f4827396187, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:12.913919Z'}]
      existingObjects: {digest: fd76555b562d7723be1c3f00768bba12, since: '2027-01-05T17:12:12.919209Z'}
      appliedGeneration: 1
      lastAppliedDigest: 94e10d13eeb9f88fd2007c972796197547f6cadbabfc2f34021318ba936931ff
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:12:12Z'
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-6c566739-355e-4fb5-b807-edf0a7143e82
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 6c566739-355e-4fb5-b807-edf0a7143e82}]
      uid: fc662636-b599-4359-bffe-ef655cc89c0c
      creationTimestamp: '2027-01-05T17:12:12Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"6c566739-355e-4fb5-b807-edf0a7143e82"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 10f536cd-a26d-46df-931a-9c2edd9d7c84
      creationTimestamp: '2027-01-05T17:12:10Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 373aebcb-2544-44d7-8398-7d48477075d2
      creationTimestamp: '2027-01-05T17:12:10Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 34f1f957-354e-4151-b2e7-80e81afbaf8c
      creationTimestamp: '2027-01-05T17:12:10Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 71e055a4-ee7f-4f81-83a4-cfb42bfb7ef2
      creationTimestamp: '2027-01-05T17:12:12Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:12Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: i//J2CsLGuL/vWsauN4YkV1zO07s2ebdB9L5dSmT5UE=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-hooks-6c566739-355e-4fb5-b807-edf0a7143e82
      namespace: default
      uid: b4c9424f-fa2c-417d-9852-88f63e8b3036
      creationTimestamp: '2027-01-05T17:12:12Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:12Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:16c82bcb86a736945f0b5e2f2354e3c5b18aa8a17bdd0a65944fc9d1477d7eb6': {}}, 'f:type': {}}}]
      resourceVersion: '20'
    type: component-operator.cs.sap.com/hooks
    data:
      16c82bcb86a736945f0b5e2f2354e3c5b18aa8a17bdd0a65944fc9d1477d7eb6: eJw9j01uAjEMha+Csi5M2XKELqquukEsPMmDSUniKDGoCM3d61ii2b2fz7GPT0c1fqP1yMUdNm4m8ct037u3jbvGEob3wfOQGUKBhNRSqhQWEqW66QUp7/oyLczXwdSGbUCCYKA95lsiQZgaKDy2dBa0UXvvbtW8UMaQRqtONCPZ4FfaK3mrBJzplsSwXuHtd0GuY76Jf9dzEYpFj1N5fLqY6WIz8Evax47bZfrh+WDXvnbIirj1pE5DF2ryxSn6x4g+cde1V32nP68VZWE=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: pgwafjzjhmexg6uquolaoq4dt4hro3pfemsjlwuq5parbhpa2vnq}
      annotations: {component-operator.cs.sap.com/owner-id: 373aebcb-2544-44d7-8398-7d48477075d2/default/app, component-operator.cs.sap.com/digest: 9d22f0afdea3feb73165611b5070fce8f5b6943d0b0f34247c3c8f4827396187}
      namespace: default
      uid: 9966926a-0832-48c0-ad25-6d35fa7e6ed7
      creationTimestamp: '2027-01-05T17:12:12Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:12Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '23'
    data:
      word: WmNPSzRtMEJLQzNh
    type: Opaque
