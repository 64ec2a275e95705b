# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:32.188298+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 25ae6ade-b213-45c2-911c-b2b2ab23bd8c
      creationTimestamp: '2027-01-05T17:11:30Z'
      generation: 2
      resourceVersion: '27'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 30 | quote }}\n  old: {{ randAlphaNum 12 | quote }}\n"}
    status:
      observedGeneration: 2
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      uid: dfb7de47-824c-4324-9d69-85774299dbd1
      creationTimestamp: '2027-01-05T17:11:30Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: 755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  old: {{ randAlphaNum 12 | quote }}\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--4eb31f4bde39eac9d5cb0d39db23aef80155144729a11aa0040257ec1497eed0
      uid: 413b66c2-e6de-4663-8360-43487ff3d19c
      creationTimestamp: '2027-01-05T17:11:30Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '28'
    spec:
      blueprint: app
      digest: 4eb31f4bde39eac9d5cb0d39db23aef80155144729a11aa0040257ec1497eed0
      revision: generation:2
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 30 | quote }}\n  old: {{ randAlphaNum 12 | quote }}\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: e5ecbf1d-33a5-425c-a024-67593933c47e
      creationTimestamp: '2027-01-05T17:11:30Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169090828-6eb28f0c7400205d}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/4eb31f4bde39eac9d5cb0d39db23aef80155144729a11aa0040257ec1497eed0', digest: 4eb31f4bde39eac9d5cb0d39db23aef80155144729a11aa0040257ec1497eed0, revision: 'generation:2'}, digest: ff1a9e7acfabd35cfa7069e9ac6156f36cc74ed3b7578082a167f5453de96c4e}
      lastAttemptedDigest: 4eb31f4bde39eac9d5cb0d39db23aef80155144729a11aa0040257ec1497eed0
      lastAttemptedRevision: generation:2
      processingDigest: 0faf78515b5deab6f174808da5347f916ccfdcb8a6b9d6f630c8876f7e291ec0
      revision: 2
      lastProcessingDigest: 0faf78515b5deab6f174808da5347f916ccfdcb8a6b9d6f630c8876f7e291ec0
      operation: {type: Install, stage: Done, revision: 1, digest: 5031ee58cff511abd03814f18a5155b3f08217bac591f3da59629a587221e056, processingDigest: 47742652d849ab43503f71ffedef35d2caa3b9fa5b8089046a031e9fa60582ff, rulesVersion: 2}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 134d2a24ebd1704757cd84970fa898a9982b922905af073e60946301a29bbfc2, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:30.776748Z'}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-05T17:11:30Z', message: 'The upgrade would generate another value for word in Secret db, because the arguments of its random function have changed. To keep the values, pass them to the chart in spec.valuesFrom. For other options, run `kubectl component why app -n default`'}]
      keyFingerprint: e5ecbf1d-33a5-425c-a024-67593933c47e.5cca6d6af5a4d019c109ecfc71cd2e1e
      cluster: local
      clusterID: ec158964-d23a-4805-878c-69433731779a
      lastObservedAt: '2027-01-05T17:11:30.886Z'
      existingObjects: {digest: fb6203bca5d6e5b20d61511ac7880f95, since: '2027-01-05T17:11:30.781987Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: 58780701823d93bd, target: 6dc094a96bc65ffc0e465e7cb646c7f4a0484f931d07332e86dcd697d9e18cf9}
      appliedGeneration: 1
      lastAppliedDigest: 755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:30Z'
      revisedAt: '2027-01-05T17:11:30Z'
      sinceReady: {source: 4eb31f4bde39eac9d5cb0d39db23aef80155144729a11aa0040257ec1497eed0, reported: f6299b49c9e13e0f, reportedFor: 'generation:2'}
      details: {cause: 'The upgrade would generate another value for word in Secret db, because the arguments of its random function have changed', advice: [{name: pass-values, action: 'To keep the values, pass them to the chart in spec.valuesFrom'}, {name: confirm-new-values, action: 'To discard the affected passwords or keys and any data that needs them, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, 'component-operator.cs.sap.com/confirm=new-passwords:6f20b6a498c2'], destroysData: true}]}
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-e5ecbf1d-33a5-425c-a024-67593933c47e
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: e5ecbf1d-33a5-425c-a024-67593933c47e}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 59a3c6d7-a56f-4b7d-ae46-7b93166a277e
      creationTimestamp: '2027-01-05T17:11:30Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"e5ecbf1d-33a5-425c-a024-67593933c47e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 397fb688-33bf-4f9c-bd54-6bcbe4955a61
      creationTimestamp: '2027-01-05T17:11:29Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: ec158964-d23a-4805-878c-69433731779a
      creationTimestamp: '2027-01-05T17:11:29Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: f131e2fc-6966-4f01-abc8-a315a3fdeec6
      creationTimestamp: '2027-01-05T17:11:29Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 42ab03d2-9554-4226-9620-4cbe87d4d047
      creationTimestamp: '2027-01-05T17:11:30Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: A7l0pnRY5sLQjlOMXs90T7Ni3o5nTw3U8ggD/1GpgMc=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 412f0427-04f7-442f-a634-4c8b1f9f36c4
      creationTimestamp: '2027-01-05T17:11:30Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:6dc094a96bc65ffc0e465e7cb646c7f4a0484f931d07332e86dcd697d9e18cf9': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '22'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJlNWVjYmYxZC0zM2E1LTQyNWMtYTAyNC02NzU5MzkzM2M0N2UiLCJjbHVzdGVyIjoiZWMxNTg5NjQtZDIzYS00ODA1LTg3OGMtNjk0MzM3MzE3NzlhIiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTE6MzBaIiwiZmluZ2VycHJpbnQiOiJlNWVjYmYxZC0zM2E1LTQyNWMtYTAyNC02NzU5MzkzM2M0N2UuNWNjYTZkNmFmNWE0ZDAxOWMxMDllY2ZjNzFjZDJlMWUiLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiNTAzMWVlNThjZmY1MTFhYmQwMzgxNGYxOGE1MTU1YjNmMDgyMTdiYWM1OTFmM2RhNTk2MjlhNTg3MjIxZTA1NiIsInJ1bGVzVmVyc2lvbiI6Mn19
      values: eJyFkb1OAzEMx1+lyoyoz3EuMRsvwMJ43ODYiUA6KLpe1aHqu5MUMaIO/v7L8k++OJVlObqn3cWBofeYQ8nFrJg8Dq09uVW+7Hn5fpeX06d72Lng0RfQiiUbACcvQRmHQQhDFM4jQ7HAVXXIRZm5UhUMBkRM2cfbDqqhR7ExCHrygcQ8WOtNk3stupatz7tZ7n5vssn+fFi7xr2dAGD4U7h5/s2qLMfScx+pGoRsgqMJ1H9QDJHBqjTsRAFZU/bBUIFZ/eg5W0MYM6VMHkVDTA0lR4gFUAvfDtCYbihokRIWijUC1qr3UA7LfZJrK87rx1b6gyZoG+f5+gPlqnOC
      sealed-values: HNpKpwS6XEIX2w68NjLtYh/L6AtgMZKWjQ0VjrviCHluIt2r5sCjOvyf9oxt8tCyu57auUxG1AGRloZQSSWsl9UYoh4W1ATRCfpaKTG7BweNtjcXxd9ptabLT8JWVuS+KonZcGl6wUNUoejx+Gd4tFisREw2lXdB2+dzSs7gYDmlAYGLU1lV+nRjYlLbtrY17wUZAAopzMdBibKWjWfQghW8C4zVBYlBca8MavDXiZ3/Imt8bS+zmSFN7QVAm1pLSvVvfCDLBXDT2oOR7c2bfwsec3RrXFaXV26LzQqxtDbEbdm1Bx0tA0tUxLHa+8sDDB3TTybqHIQmgFHLHSogpwewuOUG5GZXYvx/dNKiSw==
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      6dc094a96bc65ffc0e465e7cb646c7f4a0484f931d07332e86dcd697d9e18cf9: eJw1jssKwjAQRX+lzNqFj4XgThBE0FUxRcTFNJlqapPUJPVByL+bVNzNPYe5MwFM3RL3DlbFOQD2kpF10uiU4TmDSQF3qUVOJXFLPhNFHgV6TDSARkVZixpics5bqa+bvzXduHvaLw/b6Wd9rN6P3PAyduSNKtmumg/stuAQ4yUpbsX4TJ5zt+uR/w5Qg0PnIX4BqiQ3kg==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: dp4cm7eiamkbs46jcxkvua2ucmsakfvlgw5wydiabv3vkzzfvqaq}
      annotations: {component-operator.cs.sap.com/owner-id: ec158964-d23a-4805-878c-69433731779a/default/app, component-operator.cs.sap.com/digest: 134d2a24ebd1704757cd84970fa898a9982b922905af073e60946301a29bbfc2}
      namespace: default
      uid: 91e61ed5-86ff-4e4a-91ed-c21a79e745d8
      creationTimestamp: '2027-01-05T17:11:30Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:old': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      old: WUw3TUcweUFVV3hx
      word: Zm1TVklXMnVWaDNj
    type: Opaque
