# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:12.306958+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: f15301fd-2feb-442b-a625-bb22b664f925
      creationTimestamp: '2027-01-05T17:10:08Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: e49332d6-96ea-45db-8fc9-4e6990e10108
      creationTimestamp: '2027-01-05T17:10:08Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 268b2ad4-9ae0-4f6d-9601-8ace6f14d595
      creationTimestamp: '2027-01-05T17:10:08Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      release: {render: eed4d6ffb23b8cf6, target: 1b5b82a364d2f6322aeb404deb9c50208f5e26eb2a7f57000f8baacee7e0ff97}
      operation: {type: Install, stage: Done, revision: 1, digest: a898c6aa63ad2ffc273d192413d05cc77fe4a06d2e9c49bb4b5b8b12b4f5b4d6, result: {values: 8e6289ee4abfe740, objects: 4e7a76a52bc916d6, hooks: f63056952f951cad}, processingDigest: ec9e875acb3c9830c8b67b400bd96d75ad19d545429e3b45285681b0afb1bc6d, storedHooks: 16c82bcb86a736945f0b5e2f2354e3c5b18aa8a17bdd0a65944fc9d1477d7eb6, deleteHooksIn: [default], rulesVersion: 4}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 029102e36181e0aedf15956cfadbe6bf3f74de22e2aa3a66a1be500b4a2f40e1, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:10.855184Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:10:10Z', message: All objects are ready (1)}]
      keyFingerprint: 268b2ad4-9ae0-4f6d-9601-8ace6f14d595.7cafadde4fcce35b80778fe29adb0458
      cluster: local
      clusterID: b2e6a5dc-eac9-4458-b2ed-6c0bc2b072b8
      lastObservedAt: '2027-01-05T17:10:10.882Z'
      existingObjects: {digest: 13a4ca22d36c0d3b69f2848be2ee276b, since: '2027-01-05T17:10:10.878200Z'}
      shortRevisions: {applied: 'generation:1'}
      appliedGeneration: 1
      lastAppliedDigest: 94e10d13eeb9f88fd2007c972796197547f6cadbabfc2f34021318ba936931ff
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:10:10Z'
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-268b2ad4-9ae0-4f6d-9601-8ace6f14d595
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 268b2ad4-9ae0-4f6d-9601-8ace6f14d595}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: f0f154d5-b184-49a2-a452-e1ae81082f87
      creationTimestamp: '2027-01-05T17:10:08Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"268b2ad4-9ae0-4f6d-9601-8ace6f14d595"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 957a324c-241a-4a81-a3fb-7353faafe134
      creationTimestamp: '2027-01-05T17:10:00Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: b2e6a5dc-eac9-4458-b2ed-6c0bc2b072b8
      creationTimestamp: '2027-01-05T17:10:00Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 47fea122-b5cb-436c-bc1f-5231f5048f71
      creationTimestamp: '2027-01-05T17:10:00Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 6f24e0f0-177e-4b37-89d8-7d273eb98611
      creationTimestamp: '2027-01-05T17:10:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: y7913TQ98SkDx4HyO4whNL/JqgPI+Vf5SVernwBcPjY=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 1b249bb9-39eb-4654-9125-d482687b1dac
      creationTimestamp: '2027-01-05T17:10:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:16c82bcb86a736945f0b5e2f2354e3c5b18aa8a17bdd0a65944fc9d1477d7eb6': {}, 'f:1b5b82a364d2f6322aeb404deb9c50208f5e26eb2a7f57000f8baacee7e0ff97': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '23'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIyNjhiMmFkNC05YWUwLTRmNmQtOTYwMS04YWNlNmYxNGQ1OTUiLCJjbHVzdGVyIjoiYjJlNmE1ZGMtZWFjOS00NDU4LWIyZWQtNmMwYmMyYjA3MmI4IiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTA6MDhaIiwiZmluZ2VycHJpbnQiOiIyNjhiMmFkNC05YWUwLTRmNmQtOTYwMS04YWNlNmYxNGQ1OTUuN2NhZmFkZGU0ZmNjZTM1YjgwNzc4ZmUyOWFkYjA0NTgiLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiYTg5OGM2YWE2M2FkMmZmYzI3M2QxOTI0MTNkMDVjYzc3ZmU0YTA2ZDJlOWM0OWJiNGI1YjhiMTJiNGY1YjRkNiIsInJ1bGVzVmVyc2lvbiI6NH0sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      values: eJw1j7sOwjAMRX+l8owgTZoXGz/AwlgyOLEjkMpDbVEHxL9TCzFY9j32vZLfUHAYJtg3b1CkjdHZcmYiJty2K+5hxDsdhucFj68bbBrAGFvnLfoclEN0NViOYsJSui6EXKKpaLTqPAZ2JkZJbYstOmdiLRm2q1Z60cFoh9H7qixxXlnfw4nLyLPspUgo7Ahn3C2PkUSdX0qp9n8BKf2misPE6bOKZbzOLG/1ao1M6fMFzRg/mw==
      sealed-values: WDJ7uybBjKkfkzMk2jqWcChzPdS+cN7KeocQEyTtZImc6mtulgSyDpaCq5O9Pv++j2yBhBiXtXbTu0PMgx2qnYh5AVVd8AP6vF8npVbnuQASkrEiD385cN6/T9bPeREOwREsg94l2csFQDswnru7otZBN/nie0j58XeYGoRTQerTBYqo2OFJMP9561DiomUFsHWEBqv9qXOPulsmKanKB1XjddbO/9PwLFoHiZLZ7HzkqmQYNdVAugd/rhSE17iIq6iJYwg=
      16c82bcb86a736945f0b5e2f2354e3c5b18aa8a17bdd0a65944fc9d1477d7eb6: eJw9j01uAjEMha+Csi5M2XKELqquukEsPMmDSUniKDGoCM3d61ii2b2fz7GPT0c1fqP1yMUdNm4m8ct037u3jbvGEob3wfOQGUKBhNRSqhQWEqW66QUp7/oyLczXwdSGbUCCYKA95lsiQZgaKDy2dBa0UXvvbtW8UMaQRqtONCPZ4FfaK3mrBJzplsSwXuHtd0GuY76Jf9dzEYpFj1N5fLqY6WIz8Evax47bZfrh+WDXvnbIirj1pE5DF2ryxSn6x4g+cde1V32nP68VZWE=
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      1b5b82a364d2f6322aeb404deb9c50208f5e26eb2a7f57000f8baacee7e0ff97: eJw1jbEOwjAMRH+l8swAEhISa9kYkRASYnAdgwKt0zqGDlH+naSI7e6e75wgdE8mi7Bvrglw9GfW6IMUD58NrBp4eXHVnZiUrSYDGzo0LGkCwYErdh3kwqKpl8fhT+egS7nftmuU47SjC0LOt3JJ6pavVdeROCL9lviO794gfwEhTzEQ
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: iwazzjodkxozwdzajomqhbqfr2wnock4kcw5buo5vv6qu5z43rzq}
      annotations: {component-operator.cs.sap.com/owner-id: b2e6a5dc-eac9-4458-b2ed-6c0bc2b072b8/default/app, component-operator.cs.sap.com/digest: 029102e36181e0aedf15956cfadbe6bf3f74de22e2aa3a66a1be500b4a2f40e1}
      namespace: default
      uid: 75b95aab-cbae-4db7-86ad-fb81eea50c0f
      creationTimestamp: '2027-01-05T17:10:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '22'
    data:
      word: bDRDMGFuS3E3Y1hh
    type: Opaque
