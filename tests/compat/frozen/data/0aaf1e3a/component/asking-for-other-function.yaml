# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:37:58.402447+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 731da3d1-4f86-45a0-8dc9-6211330312f2
      creationTimestamp: '2027-01-05T17:37:54Z'
      generation: 2
      resourceVersion: '27'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: b10973e7-e962-4a4e-9a6d-ce7600431bb0
      creationTimestamp: '2027-01-05T17:37:55Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:55Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 295a363d-9ceb-41a4-8c8b-36e25bcaef27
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
      uid: d34dc949-cc45-4b78-b1a1-b10080a25a30
      creationTimestamp: '2027-01-05T17:37:55Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:55Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799170676733-5478bd099000960a}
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
      operation: {type: Install, stage: Done, revision: 1, digest: bb5f7dacd8bdb871d6a6eaeec53c4458c82c29245b4c9aff3fee2d0d8df6cf32, processingDigest: a473ab46f7088e151eaa6008e152a45f3ff1cf2d790ea8bbc79d02d90124c402, rulesVersion: 3}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: c76c27b5c0592b25b0f1b9e7127287b0d960a4f7ca75c73fc8f04365f8153c7b, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:37:56.553387Z'}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-05T17:37:56Z', message: 'The upgrade would generate another value for word in Secret default/db, because the existing value was not generated by this call, and the operator cannot keep it. To keep the values, pass them to the chart in spec.valuesFrom. For other options, run `kubectl component why app -n default`'}]
      keyFingerprint: d34dc949-cc45-4b78-b1a1-b10080a25a30.afa45c9bff259a9163805f65e4242a75
      cluster: local
      clusterID: da05e35a-e13f-425f-ab49-81a53ccad7f6
      lastObservedAt: '2027-01-05T17:37:56.930Z'
      existingObjects: {digest: a794e5b5c8422026a5eff597189c8791, since: '2027-01-05T17:37:56.571169Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: 4fafefde1cf3a116, target: 5b5b9df858ef4456e8f2c7cfd6ea78480b91f19322dd6362617e8da2a452c9d0}
      appliedGeneration: 1
      lastAppliedDigest: 9bff07351e04d340c10a9f7c6d926a6c3f30c957f975aca0955c4f658c603385
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:37:56Z'
      revisedAt: '2027-01-05T17:37:56Z'
      sinceReady: {source: 1e5913ee3c5eee77f3e49e1e941ab740b71b0a2b2ae17c040bc0474969d6b8ca, reported: 0d2e4dcec8667604, reportedFor: 'generation:2'}
      details: {cause: 'The upgrade would generate another value for word in Secret default/db, because the existing value was not generated by this call, and the operator cannot keep it', advice: [{name: pass-values, action: 'To keep the values, pass them to the chart in spec.valuesFrom'}, {name: confirm-new-values, action: 'To discard the affected passwords or keys and any data that needs them, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, 'component-operator.cs.sap.com/confirm=new-passwords:08a299b5f885'], destroysData: true}]}
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-d34dc949-cc45-4b78-b1a1-b10080a25a30
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: d34dc949-cc45-4b78-b1a1-b10080a25a30}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 759805ea-a789-4bda-a144-ee754f390cca
      creationTimestamp: '2027-01-05T17:37:55Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:37:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"d34dc949-cc45-4b78-b1a1-b10080a25a30"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: ca7d69a8-c555-48ba-9cb0-db94bbcc3acf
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
      uid: da05e35a-e13f-425f-ab49-81a53ccad7f6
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
      uid: bedad770-1a19-4e73-aada-6fbc9d24887b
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
      uid: 0134b147-e7ad-45ac-9611-b6c65fef2242
      creationTimestamp: '2027-01-05T17:37:56Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:37:56Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: UMn/I8WJkZ+F3VLRLoJjd5NpRD8/KP3fpknqSvTDm+c=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: f8657870-d91a-42f0-b7e2-94ac69fd2fa2
      creationTimestamp: '2027-01-05T17:37:56Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:37:56Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:5b5b9df858ef4456e8f2c7cfd6ea78480b91f19322dd6362617e8da2a452c9d0': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '22'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJkMzRkYzk0OS1jYzQ1LTRiNzgtYjFhMS1iMTAwODBhMjVhMzAiLCJjbHVzdGVyIjoiZGEwNWUzNWEtZTEzZi00MjVmLWFiNDktODFhNTNjY2FkN2Y2IiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6Mzc6NTVaIiwiZmluZ2VycHJpbnQiOiJkMzRkYzk0OS1jYzQ1LTRiNzgtYjFhMS1iMTAwODBhMjVhMzAuYWZhNDVjOWJmZjI1OWE5MTYzODA1ZjY1ZTQyNDJhNzUiLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiYmI1ZjdkYWNkOGJkYjg3MWQ2YTZlYWVlYzUzYzQ0NThjODJjMjkyNDViNGM5YWZmM2ZlZTJkMGQ4ZGY2Y2YzMiIsInJ1bGVzVmVyc2lvbiI6M30sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      values: eJyFUbtOA0EM/BW0NSK2903HD9BQHld417ZAOgi6JEoR5d+5BVGiFLZnxtZII19c52U5uMe7iwMh76lFbSqiwg+4yZNb+VOelq83fj59uPs7V3qsyFZTgxIUGFMx6ajUzaLGVrEm31uwRsqWk1eUIhE2bwmKNDxisDhmU08orUfhjFRt06bJvWhf9Tj2o6SNvhM+8m6/yCCvJwDAvwM3z7/IeDnowD4HE4hNmJIw2D9JIDJEomJWfWkKFmLwhkiQS8kh155yFYzRaoBEnFOiSDVjN6Toy/DoufwkQagCoL2SGJdEt5Kc9+vtKNeNnNf3o44HTbBZzvP1GwIBcqg=
      sealed-values: GLy6Wwi8j/I0Oh1kCZH8fFiTAV+nM5C/2Kt39qbLbJdtAYFqYesmgjq/vrL59zoO4ApJtqQXjta5BP8aY/1DQzQkite9E4wKpDtdjX2A1/rge7+L/mtaNdPmAjYpho3mySUVuOKal9/dNobibsNVOENh9JvtW01KlGsDJjy9YA7LPl0nlIwMBbJCaYVGD9VWd5c9Ne2FYyygA2wGQiFUSIgYAtp/KZJMrokkUkiXPMlY8kIFBbbPZl3Lb1pONc25J/OqmpAWbKAAXw6hC9ZyWKv2MX/fqhpbo/c9tFEAdI/9SBS/YoxQBGBvnXxs0TZbtk0RwLwR02gJUeG8K/IyxlpNntClP+e4uxM9I0O2
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      5b5b9df858ef4456e8f2c7cfd6ea78480b91f19322dd6362617e8da2a452c9d0: eJw1jsEKAiEQhl9lmXOXIAo6xtI5CjoUHUadFXNXF7WsxHdPjW7zfx/zzySw7E48eNh21wQ4qzM5r6wpGZ5LWHSglRE1nYg7CpVMFFBgwEITGJyoasEgF+eDU0b2f2vHtns8bF7qI7Ue1rE2ROsa3zO+W/XSRnpfIOdbUdyJ9kyda7efkf8O0ICPMUD+AtvmOFo=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: ngghnfkggramdajnruvmppwun35nkndyvy5pmpm5fsrk4hwdi63q}
      annotations: {component-operator.cs.sap.com/owner-id: da05e35a-e13f-425f-ab49-81a53ccad7f6/default/app, component-operator.cs.sap.com/digest: c76c27b5c0592b25b0f1b9e7127287b0d960a4f7ca75c73fc8f04365f8153c7b}
      namespace: default
      uid: d724f168-ec09-4081-9cc6-ce9c3eb0d9c8
      creationTimestamp: '2027-01-05T17:37:56Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:37:56Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:old': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      old: UlA3eGl6Z2trZjZ3
      word: RmJjQjREZ293ZXla
    type: Opaque
