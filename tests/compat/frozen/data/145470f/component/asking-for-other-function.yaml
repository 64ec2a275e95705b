# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:37:57.727604+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 77674e79-81ca-450e-8cee-2936ee4085ed
      creationTimestamp: '2027-01-05T17:37:54Z'
      generation: 2
      resourceVersion: '27'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  old: {{ randAlphaNum 12 | quote }}\n  word: {{ uuidv4 | quote }}\n"}
    status:
      observedGeneration: 2
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--9bff07351e04d340c10a9f7c6d926a6c3f30c957f975aca0955c4f658c603385
      uid: 826dc20a-5013-40ed-9e26-db4e13f14bda
      creationTimestamp: '2027-01-05T17:37:54Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:54Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: 9bff07351e04d340c10a9f7c6d926a6c3f30c957f975aca0955c4f658c603385
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  old: {{ randAlphaNum 12 | quote }}\n  word: {{ randAlphaNum 12 | quote }}\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--1e5913ee3c5eee77f3e49e1e941ab740b71b0a2b2ae17c040bc0474969d6b8ca
      uid: c198ad39-3da8-4081-beb9-9638cb9ce988
      creationTimestamp: '2027-01-05T17:37:56Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '28'
    spec:
      blueprint: app
      digest: 1e5913ee3c5eee77f3e49e1e941ab740b71b0a2b2ae17c040bc0474969d6b8ca
      revision: generation:2
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  old: {{ randAlphaNum 12 | quote }}\n  word: {{ uuidv4 | quote }}\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: 9b5c8c29-5df0-4e0b-b738-ef93f039f934
      creationTimestamp: '2027-01-05T17:37:54Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:54Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799170676205-df2f27a86042bc06}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/1e5913ee3c5eee77f3e49e1e941ab740b71b0a2b2ae17c040bc0474969d6b8ca', digest: 1e5913ee3c5eee77f3e49e1e941ab740b71b0a2b2ae17c040bc0474969d6b8ca, revision: 'generation:2'}, digest: 8968cdf293fad2e206d6274f20ef16502f362ffb0219b8c13d698db953a898f6}
      lastAttemptedDigest: 1e5913ee3c5eee77f3e49e1e941ab740b71b0a2b2ae17c040bc0474969d6b8ca
      lastAttemptedRevision: generation:2
      processingDigest: f14ae663fa8aac5905eb89efafa82e5406579bb3b3505752b74bfec4b0eeeaaa
      revision: 2
      lastProcessingDigest: f14ae663fa8aac5905eb89efafa82e5406579bb3b3505752b74bfec4b0eeeaaa
      operation: {type: Install, stage: Done, revision: 1, digest: bb5f7dacd8bdb871d6a6eaeec53c4458c82c29245b4c9aff3fee2d0d8df6cf32, processingDigest: a473ab46f7088e151eaa6008e152a45f3ff1cf2d790ea8bbc79d02d90124c402, rulesVersion: 2}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6cb9abd6559a5998272e50a4961bca179a5bc358577b1456c3ce84abe59b8d4b, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:37:56.037899Z'}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-05T17:37:56Z', message: 'The upgrade would generate another value for word in Secret default/db, because the existing value was not generated by this call, and the operator cannot keep it. To keep the values, pass them to the chart in spec.valuesFrom. For other options, run `kubectl component why app -n default`'}]
      keyFingerprint: 9b5c8c29-5df0-4e0b-b738-ef93f039f934.fad192da6fbbf903482b57761db4f434
      cluster: local
      clusterID: cdfa9e92-d442-49e1-92f8-9dbb1c771fba
      lastObservedAt: '2027-01-05T17:37:56.364Z'
      existingObjects: {digest: 2a0bebbb6a29a463bdd4d1d6f4b1beb3, since: '2027-01-05T17:37:56.057846Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: f19e215c15f1a1d3, target: 97049bb8bc093a99741df7973d7d1d2fd30ceaec19ac54770f58f45dbeb70f28}
      appliedGeneration: 1
      lastAppliedDigest: 9bff07351e04d340c10a9f7c6d926a6c3f30c957f975aca0955c4f658c603385
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:37:56Z'
      revisedAt: '2027-01-05T17:37:56Z'
      sinceReady: {source: 1e5913ee3c5eee77f3e49e1e941ab740b71b0a2b2ae17c040bc0474969d6b8ca, reported: 0d2e4dcec8667604, reportedFor: 'generation:2'}
      details: {cause: 'The upgrade would generate another value for word in Secret default/db, because the existing value was not generated by this call, and the operator cannot keep it', advice: [{name: pass-values, action: 'To keep the values, pass them to the chart in spec.valuesFrom'}, {name: confirm-new-values, action: 'To discard the affected passwords or keys and any data that needs them, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, 'component-operator.cs.sap.com/confirm=new-passwords:69d55e3d5854'], destroysData: true}]}
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-9b5c8c29-5df0-4e0b-b738-ef93f039f934
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 9b5c8c29-5df0-4e0b-b738-ef93f039f934}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 2dd7e9fe-2880-4080-9b23-3dcaffa35cf5
      creationTimestamp: '2027-01-05T17:37:54Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:37:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"9b5c8c29-5df0-4e0b-b738-ef93f039f934"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 1437cd1a-8df1-4ada-8bd7-ec481cd92468
      creationTimestamp: '2027-01-05T17:37:44Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:37:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: cdfa9e92-d442-49e1-92f8-9dbb1c771fba
      creationTimestamp: '2027-01-05T17:37:44Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:37:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 079c5991-0ef4-43c8-89c0-b9c25b8d8c0b
      creationTimestamp: '2027-01-05T17:37:44Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:37:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: b0a98d17-a0fe-4d24-a932-b4982d8a36d7
      creationTimestamp: '2027-01-05T17:37:55Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:37:55Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: g36CgDTkXNAD+LaVjqTYKDUKKbqg3TS8v/khcLvJ4ao=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 127cbd3b-df69-43af-9fb1-f9a5e23500ed
      creationTimestamp: '2027-01-05T17:37:56Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:37:56Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:97049bb8bc093a99741df7973d7d1d2fd30ceaec19ac54770f58f45dbeb70f28': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '22'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI5YjVjOGMyOS01ZGYwLTRlMGItYjczOC1lZjkzZjAzOWY5MzQiLCJjbHVzdGVyIjoiY2RmYTllOTItZDQ0Mi00OWUxLTkyZjgtOWRiYjFjNzcxZmJhIiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6Mzc6NTRaIiwiZmluZ2VycHJpbnQiOiI5YjVjOGMyOS01ZGYwLTRlMGItYjczOC1lZjkzZjAzOWY5MzQuZmFkMTkyZGE2ZmJiZjkwMzQ4MmI1Nzc2MWRiNGY0MzQiLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiYmI1ZjdkYWNkOGJkYjg3MWQ2YTZlYWVlYzUzYzQ0NThjODJjMjkyNDViNGM5YWZmM2ZlZTJkMGQ4ZGY2Y2YzMiIsInJ1bGVzVmVyc2lvbiI6Mn19
      values: eJyFkb9OAzEMxl8FZUbUiZ1LwsYLsDAeNzixLZAOiq6tOlR9dxIQI+pg+/MffdJPvrjG63pwj3cXBxIQQ41aVUSFH3wfz27jT3lav974+fTh7u8cILUKE7OkKVX0TL5RoeiTeQxFOBlR7l7AWmoTnYoaAVjAnDTw8IhkcVRqyMHM+4qWc6U+m2f3om3T49iPkDryTvjIu/0qo3k9AYD/O3DL8quM14MOjYlMIFbhMAmD/UOiBSNb8hijr1Y6+ZSTaLKqoZfG6j2o51iRuCQKLVUDYs4WJ0YbHi3lHxLoJDEBUCOllvAWyXm/3Ua59ua8vR91PGiGbrks1292YHSM
      sealed-values: 7GefsOkHcDeQkPAwCqw/fr/VNlDRu+W3wMwz4MZZ5J97W90F3atitnjfiOH/bxAIXdlF7/Gt02OIBarzbdrAIDHpTjDgkyTw8RrbIZdenqWTHQ/J6doLxlU0HxEphyM04XUHHTvuWNXwSY3G76KMan8F+SABFp/QXo+ROhhFICK3EVMxFngdCi98GS73txNcyAWG98DgFE1OfhrZhRTqhhrcMnYFRHn2H9bT1g+Xe/4vEgOAi6zFv2K30iKiS8u4CiCifwcI3PpXc0eYiAeSlBdHzLDRLrctI0aUz6NtIjVI8MtSIy9Crd8n08KkjpYbulgmXf1HnqZiquHr5/BzpRrIRPV4kYcBrMmqbS9CwA==
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      97049bb8bc093a99741df7973d7d1d2fd30ceaec19ac54770f58f45dbeb70f28: eJw1jj0LwjAQhv9KudmhiiC4CdbNohQcKg7X5NT0IynJqUPIfzeJuN37PNx758F0PQl2sC2uHnBWF7JOGR0zvJewKGBQWqbUkLDEiUzEKJExUg8aJ0padhCic2yVfuz/1ox5d3XaHdfnsq0rtqnhY2zm9bM/OFeV7aYREMItKmFlfibNqdvNKH4H6I6vkSF8AY8INyw=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 5dzypn6knnemdsukdpyi37nd26uruxwlba2cykq7lra63g57ho3q}
      annotations: {component-operator.cs.sap.com/owner-id: cdfa9e92-d442-49e1-92f8-9dbb1c771fba/default/app, component-operator.cs.sap.com/digest: 6cb9abd6559a5998272e50a4961bca179a5bc358577b1456c3ce84abe59b8d4b}
      namespace: default
      uid: 0ae7f575-da7f-4c4a-a036-00d8865c46f6
      creationTimestamp: '2027-01-05T17:37:56Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:37:56Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:old': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      old: MlBBTTRRMFpORXRy
      word: TmhqRnNzRTBaN1Nj
    type: Opaque
