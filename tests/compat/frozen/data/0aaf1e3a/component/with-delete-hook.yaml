# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:40.191565+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 4ba546f3-e7d0-43f4-8f2a-c7c0a7172e8f
      creationTimestamp: '2027-01-05T17:10:37Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:37Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 84541640-12ca-4f9e-a91c-e1502a51160d
      creationTimestamp: '2027-01-05T17:10:38Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 9ff808f1-0b1c-4ef5-b4a1-0f01b0151e57
      creationTimestamp: '2027-01-05T17:10:37Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      release: {render: cde74f005370ee85, target: 58dd49a06a7effa9cd5999602a431c7f662ce707f4bae3e610c8871202d649b4}
      operation: {type: Install, stage: Done, revision: 1, digest: a898c6aa63ad2ffc273d192413d05cc77fe4a06d2e9c49bb4b5b8b12b4f5b4d6, processingDigest: ec9e875acb3c9830c8b67b400bd96d75ad19d545429e3b45285681b0afb1bc6d, storedHooks: 16c82bcb86a736945f0b5e2f2354e3c5b18aa8a17bdd0a65944fc9d1477d7eb6, deleteHooksIn: [default], rulesVersion: 3}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6bae6043b4bc3c22fb2c47cb7139fd3a52daecba7c46f968d4ceb6327174f650, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:38.598193Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:10:38Z', message: All objects are ready (1)}]
      keyFingerprint: 9ff808f1-0b1c-4ef5-b4a1-0f01b0151e57.7c05ad810e344e0e5249c4a4360cdf9a
      cluster: local
      clusterID: cf7f9b9f-1f75-444a-9e0e-631655db4bf9
      lastObservedAt: '2027-01-05T17:10:38.617Z'
      existingObjects: {digest: 5617d272c1779823ccfc595ef3ca08e3, since: '2027-01-05T17:10:38.605773Z'}
      shortRevisions: {applied: 'generation:1'}
      appliedGeneration: 1
      lastAppliedDigest: 94e10d13eeb9f88fd2007c972796197547f6cadbabfc2f34021318ba936931ff
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:10:38Z'
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-9ff808f1-0b1c-4ef5-b4a1-0f01b0151e57
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 9ff808f1-0b1c-4ef5-b4a1-0f01b0151e57}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: f2661fc3-20c3-4f52-884d-c56cd450404b
      creationTimestamp: '2027-01-05T17:10:37Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"9ff808f1-0b1c-4ef5-b4a1-0f01b0151e57"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 54105024-2806-4612-b30a-4fc5406dc373
      creationTimestamp: '2027-01-05T17:10:35Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: cf7f9b9f-1f75-444a-9e0e-631655db4bf9
      creationTimestamp: '2027-01-05T17:10:35Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 576b35b0-13f0-4cb1-ba40-72089e80363d
      creationTimestamp: '2027-01-05T17:10:35Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 71ffaaaf-9e7d-4bf9-bdf8-408d4534cd55
      creationTimestamp: '2027-01-05T17:10:38Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:38Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: GigNzE51amfmhA1lCF2R+L+cxR27Cw7hpA2iNNg9i2Q=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 5f5f7525-1feb-4553-b93b-534c4404ea02
      creationTimestamp: '2027-01-05T17:10:38Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:38Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:16c82bcb86a736945f0b5e2f2354e3c5b18aa8a17bdd0a65944fc9d1477d7eb6': {}, 'f:58dd49a06a7effa9cd5999602a431c7f662ce707f4bae3e610c8871202d649b4': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '23'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI5ZmY4MDhmMS0wYjFjLTRlZjUtYjRhMS0wZjAxYjAxNTFlNTciLCJjbHVzdGVyIjoiY2Y3ZjliOWYtMWY3NS00NDRhLTllMGUtNjMxNjU1ZGI0YmY5IiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTA6MzdaIiwiZmluZ2VycHJpbnQiOiI5ZmY4MDhmMS0wYjFjLTRlZjUtYjRhMS0wZjAxYjAxNTFlNTcuN2MwNWFkODEwZTM0NGUwZTUyNDljNGE0MzYwY2RmOWEiLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiYTg5OGM2YWE2M2FkMmZmYzI3M2QxOTI0MTNkMDVjYzc3ZmU0YTA2ZDJlOWM0OWJiNGI1YjhiMTJiNGY1YjRkNiIsInJ1bGVzVmVyc2lvbiI6M30sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      values: eJw1j7sOwjAMRX8FZUYQJ82LjR9gYSwZHDsRSOWhUtSh4t9JQAx+nOurK3kRhMPwFLvVIiQrrVUyOWXmzLiBKvdixBvvh8cZD6+rWK8EOUnOeu2kBTCaSTsKWtkE1jhTMHDng+oSdA60V1QsFYVFBl2RiFqG6Yr5Tk/FZQ7glfMUoGp9L46Zxjy1eytOrW8ZJ9zO95EbnV5SSvg7RIy/reDwzPFdYR4vU25v9bJGxvj+AO+vPic=
      sealed-values: mBL/v+bCv3W6Eo1Q5GV8z4ztsb6xk9xhrw/ysBlKPKP89qpb1gg09JScWxeWp5ocUZN0iJFfUNFnSjP7ubpstZqrnIYU9kpogeapMZWzixvaBzheNp/vlzqPGgUM6cZGlS7YRIt2+jqUs0H2z/TfZESYLlvlIY9IzxdJ+QQh87M79egp9L9KAHJXlUulUzCZODMS55sSMnmedv0lm+bPm55NJpfml0lHKyp5H47VVFulnfr1RqyEKRTfoWlynHVWntAA8YA4
      16c82bcb86a736945f0b5e2f2354e3c5b18aa8a17bdd0a65944fc9d1477d7eb6: eJw9j01uAjEMha+Csi5M2XKELqquukEsPMmDSUniKDGoCM3d61ii2b2fz7GPT0c1fqP1yMUdNm4m8ct037u3jbvGEob3wfOQGUKBhNRSqhQWEqW66QUp7/oyLczXwdSGbUCCYKA95lsiQZgaKDy2dBa0UXvvbtW8UMaQRqtONCPZ4FfaK3mrBJzplsSwXuHtd0GuY76Jf9dzEYpFj1N5fLqY6WIz8Evax47bZfrh+WDXvnbIirj1pE5DF2ryxSn6x4g+cde1V32nP68VZWE=
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      58dd49a06a7effa9cd5999602a431c7f662ce707f4bae3e610c8871202d649b4: eJw1jbEOwjAMRH+l8szCyswfICEhxOAmDkpLneKYVlWUfycuYru75zsXSP1ATjOcunsBnOOVJMfEzcNyhEMHY2Rv7kJOSC2ZSNGjYksLME5k2PdQG8sqkZ/nP12T7OVlc/gO423jMECtj3bpxO9fTdtIntH9lijg56VQv1XJMiQ=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 62rgn255hfxvvx3dfos3sc4elp7qkbj5lqalskwlr3s3z5w6ad4q}
      annotations: {component-operator.cs.sap.com/owner-id: cf7f9b9f-1f75-444a-9e0e-631655db4bf9/default/app, component-operator.cs.sap.com/digest: 6bae6043b4bc3c22fb2c47cb7139fd3a52daecba7c46f968d4ceb6327174f650}
      namespace: default
      uid: df17bdc9-cc83-4769-a412-22720294e8d1
      creationTimestamp: '2027-01-05T17:10:38Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:38Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '22'
    data:
      word: dnljYXFma1l5bmZq
    type: Opaque
