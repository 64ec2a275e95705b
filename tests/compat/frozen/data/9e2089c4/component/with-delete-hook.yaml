# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:46:21.855525+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 2308bd4c-3c76-4a10-ba40-8edf808ec028
      creationTimestamp: '2027-01-09T18:46:03Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:46:03Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:46:03Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:46:06Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '16'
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
      uid: dc09de49-edbe-492c-a150-0fffb017689a
      creationTimestamp: '2027-01-09T18:46:06Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:46:06Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 221bfb68-0813-461d-89c1-3700db5ec33a
      creationTimestamp: '2027-01-09T18:46:03Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:46:03Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:46:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:46:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      release: {render: 5c40949cf32dae18, target: cf84536350bf024305981a364b39fec06e244186264b33d6d977699b5411ca8b}
      operation: {type: Install, stage: Done, revision: 1, digest: a898c6aa63ad2ffc273d192413d05cc77fe4a06d2e9c49bb4b5b8b12b4f5b4d6, result: {values: 8e6289ee4abfe740, objects: 4f252de0323d63c0, hooks: f63056952f951cad}, processingDigest: ec9e875acb3c9830c8b67b400bd96d75ad19d545429e3b45285681b0afb1bc6d, storedHooks: 16c82bcb86a736945f0b5e2f2354e3c5b18aa8a17bdd0a65944fc9d1477d7eb6, deleteHooksIn: [default], rulesVersion: 5}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: d12333598a9ee2be0fc68777093d45fb04ca53d12af0067bf0e53982f23b0d92, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:46:13.854694Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-09T18:46:14Z', message: All objects are ready (1)}]
      keyFingerprint: 221bfb68-0813-461d-89c1-3700db5ec33a.a1935ef884fa84975545d18b5e2728e1
      cluster: local
      clusterID: 321e1060-8edf-46fc-9ba1-b59818b32bbb
      lastObservedAt: '2027-01-09T18:46:14.556Z'
      existingObjects: {digest: d23028c97fec4abc1418b06364b9dd1e, since: '2027-01-09T18:46:14.230983Z'}
      shortRevisions: {applied: 'generation:1'}
      appliedGeneration: 1
      lastAppliedDigest: 94e10d13eeb9f88fd2007c972796197547f6cadbabfc2f34021318ba936931ff
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-09T18:46:14Z'
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-221bfb68-0813-461d-89c1-3700db5ec33a
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 221bfb68-0813-461d-89c1-3700db5ec33a}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 74b77b6f-0eea-4c63-886b-0533443d2d8a
      creationTimestamp: '2027-01-09T18:46:06Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:46:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"221bfb68-0813-461d-89c1-3700db5ec33a"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '15'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 08240d43-3f45-45cc-9ed0-a5cbcbc36c3f
      creationTimestamp: '2027-01-09T18:45:20Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:45:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 321e1060-8edf-46fc-9ba1-b59818b32bbb
      creationTimestamp: '2027-01-09T18:45:20Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:45:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: a0b68ef4-f495-45d7-a81b-e0556249165a
      creationTimestamp: '2027-01-09T18:45:20Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:45:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 133dfe98-e35c-4872-a584-e99147c5f123
      creationTimestamp: '2027-01-09T18:46:09Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:46:09Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: Qa35PLCLO6XsDIrqUYMScfyNF0ox/NLYVnmkGJTiKgw=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 102d3dc8-c859-41f4-b045-6d869a86cf5c
      creationTimestamp: '2027-01-09T18:46:12Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:46:14Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:16c82bcb86a736945f0b5e2f2354e3c5b18aa8a17bdd0a65944fc9d1477d7eb6': {}, 'f:cf84536350bf024305981a364b39fec06e244186264b33d6d977699b5411ca8b': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '23'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIyMjFiZmI2OC0wODEzLTQ2MWQtODljMS0zNzAwZGI1ZWMzM2EiLCJjbHVzdGVyIjoiMzIxZTEwNjAtOGVkZi00NmZjLTliYTEtYjU5ODE4YjMyYmJiIiwiY3JlYXRlZCI6IjIwMjctMDEtMDlUMTg6NDY6MDNaIiwiZmluZ2VycHJpbnQiOiIyMjFiZmI2OC0wODEzLTQ2MWQtODljMS0zNzAwZGI1ZWMzM2EuYTE5MzVlZjg4NGZhODQ5NzU1NDVkMThiNWUyNzI4ZTEiLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiYTg5OGM2YWE2M2FkMmZmYzI3M2QxOTI0MTNkMDVjYzc3ZmU0YTA2ZDJlOWM0OWJiNGI1YjhiMTJiNGY1YjRkNiIsInJ1bGVzVmVyc2lvbiI6NX0sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      values: eJw1T7sOwjAM/JUqM6JOQtKUjR9gYSwZnNgRSOWhPtSh6r+TgJBs2Xe+O8mriNj3ozhWqwBSWqtgODARE+5lpjsx4JNO/fuG5/khdpWILYI07FKuyKiV0yFRAB20bClSQisxGgNOtcFqSNS6YBpuyDqwTSgZ5pBMmaqxHGO2AbPKrsx1nbhwHHgq99L0ddSEE9bLa6CCrjMAyL9CeP/bEvYj+y2DZbhPXN7qIEd6v30APCtATA==
      sealed-values: eXou3oyGkbZpKlzb0E24mxTJTYLrIbXjY30RyVHG2R6umgi/k0pFm1TWusRQGUhZ7l9kX2y3eMNkL9Pjoc3QBShtNi5fX6oc7fLXlux90Aiybbn6ymmiOlxYkMJQQYpRMRhlJv7v4s3hR2LbOP2/GsbTPTMZrzWeS3OFVVXXbrwKGVgR7HhbSWyp++rNUp9+/t2N72lu6tYBATqwLpOPxUBswLHZj+W6FTAkcoMc4HnQwaRMTpyUkltNDVrqv2gyhsE4FDw=
      16c82bcb86a736945f0b5e2f2354e3c5b18aa8a17bdd0a65944fc9d1477d7eb6: eJw9j01uAjEMha+Csi5M2XKELqquukEsPMmDSUniKDGoCM3d61ii2b2fz7GPT0c1fqP1yMUdNm4m8ct037u3jbvGEob3wfOQGUKBhNRSqhQWEqW66QUp7/oyLczXwdSGbUCCYKA95lsiQZgaKDy2dBa0UXvvbtW8UMaQRqtONCPZ4FfaK3mrBJzplsSwXuHtd0GuY76Jf9dzEYpFj1N5fLqY6WIz8Evax47bZfrh+WDXvnbIirj1pE5DF2ryxSn6x4g+cde1V32nP68VZWE=
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      cf84536350bf024305981a364b39fec06e244186264b33d6d977699b5411ca8b: eJw1js0KwjAQhF+l7Fn8OQjiUbx6URChlLJttm1sm5ZsVCT03c2m9RKyM7vzjYeheFLpGI5J6gFHfSfLejBhhvcOVgm02iiZblRacqL05FChw6B6MNiT2KqAKXjsrDb1+e9+BhuP2+ahTvZw3e4vX5imLGyWVkWq/CWERyznJKrw1UUSR2Zeaerisl9abAItFpYa6wWSZqFAmskLIzKLHI9EaJDzarCka5PPqWJV2DFNPx4kVHY=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: wlgyq6gavhyycqvykbsquxc454rprcc4qty4w7kxoyqga32zjwcq}
      annotations: {component-operator.cs.sap.com/owner-id: 321e1060-8edf-46fc-9ba1-b59818b32bbb/default/app, component-operator.cs.sap.com/digest: d12333598a9ee2be0fc68777093d45fb04ca53d12af0067bf0e53982f23b0d92}
      namespace: default
      uid: ae34b0a8-fdef-4288-8f01-eb20a5875304
      creationTimestamp: '2027-01-09T18:46:14Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T18:46:14Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '22'
    data:
      word: a2hYZEJyOFIwNU15
    type: Opaque
