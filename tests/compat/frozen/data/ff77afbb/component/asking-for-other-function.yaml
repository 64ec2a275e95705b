# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:37:58.501689+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: b0619c91-116b-45ef-8bce-fb00f2e37866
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
      uid: c7689d29-aec9-49ab-b6f7-96c68a10ab6f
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
      uid: 42ac22fb-5b27-475e-bebd-e366293158bc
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
      uid: 9984698b-f20a-4b8f-8e29-71620c2f46e1
      creationTimestamp: '2027-01-05T17:37:55Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:55Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:57Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799170676733-0c06f0d608413e35}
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
      operation: {type: Install, stage: Done, revision: 1, digest: bb5f7dacd8bdb871d6a6eaeec53c4458c82c29245b4c9aff3fee2d0d8df6cf32, result: {values: 8e6289ee4abfe740, objects: 0e02fb07bf459d8e, hooks: 33ea8a78f520f455}, processingDigest: a473ab46f7088e151eaa6008e152a45f3ff1cf2d790ea8bbc79d02d90124c402, rulesVersion: 4}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ef74ad19323863b6d3eb9bcef6f7b315d5195c8b298274863826b17e0ed8fb63, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:37:56.617218Z'}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-05T17:37:57Z', message: 'The upgrade would generate another value for word in Secret default/db, because the existing value was not generated by this call, and the operator cannot keep it. To keep the values, pass them to the chart in spec.valuesFrom. For other options, run `kubectl component why app -n default`'}]
      keyFingerprint: 9984698b-f20a-4b8f-8e29-71620c2f46e1.1fb81a4d93e810eede932f51588f3327
      cluster: local
      clusterID: fd5d1a8f-af0c-49b5-8ba9-280f73693bac
      lastObservedAt: '2027-01-05T17:37:57.013Z'
      existingObjects: {digest: efdddb4fa04e4685013a514313b5d6b1, since: '2027-01-05T17:37:56.625684Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: ac45714372c98cd5, target: 553b4a317b5079d8c9420949e2f4f12c2e564d6cdd175aa033a750ddc77b8d73}
      appliedGeneration: 1
      lastAppliedDigest: 9bff07351e04d340c10a9f7c6d926a6c3f30c957f975aca0955c4f658c603385
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:37:56Z'
      revisedAt: '2027-01-05T17:37:56Z'
      sinceReady: {source: 1e5913ee3c5eee77f3e49e1e941ab740b71b0a2b2ae17c040bc0474969d6b8ca, reported: 0d2e4dcec8667604, reportedFor: 'generation:2'}
      details: {cause: 'The upgrade would generate another value for word in Secret default/db, because the existing value was not generated by this call, and the operator cannot keep it', advice: [{name: pass-values, action: 'To keep the values, pass them to the chart in spec.valuesFrom'}, {name: confirm-new-values, action: 'To discard the affected passwords or keys and any data that needs them, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, 'component-operator.cs.sap.com/confirm=new-passwords:10df79d075b7'], destroysData: true}]}
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-9984698b-f20a-4b8f-8e29-71620c2f46e1
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 9984698b-f20a-4b8f-8e29-71620c2f46e1}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 5a0f6d93-7c70-49fa-b048-eb6478eb5447
      creationTimestamp: '2027-01-05T17:37:55Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:37:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"9984698b-f20a-4b8f-8e29-71620c2f46e1"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: d5f5a1f8-c694-4fc8-a634-c5eb6531a12d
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
      uid: fd5d1a8f-af0c-49b5-8ba9-280f73693bac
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
      uid: da5e2036-b32f-4129-bfd4-03c962b0af26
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
      uid: 9a7544a0-1d9c-429b-838e-50e616112ae6
      creationTimestamp: '2027-01-05T17:37:56Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:37:56Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: XAXh7iGxo8xcsQ/YEjXldC0aJNkUclOCPifI5+cRONQ=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 955994c0-0fce-4553-9879-a2929181ac82
      creationTimestamp: '2027-01-05T17:37:56Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:37:56Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:553b4a317b5079d8c9420949e2f4f12c2e564d6cdd175aa033a750ddc77b8d73': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '22'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI5OTg0Njk4Yi1mMjBhLTRiOGYtOGUyOS03MTYyMGMyZjQ2ZTEiLCJjbHVzdGVyIjoiZmQ1ZDFhOGYtYWYwYy00OWI1LThiYTktMjgwZjczNjkzYmFjIiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6Mzc6NTVaIiwiZmluZ2VycHJpbnQiOiI5OTg0Njk4Yi1mMjBhLTRiOGYtOGUyOS03MTYyMGMyZjQ2ZTEuMWZiODFhNGQ5M2U4MTBlZWRlOTMyZjUxNTg4ZjMzMjciLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiYmI1ZjdkYWNkOGJkYjg3MWQ2YTZlYWVlYzUzYzQ0NThjODJjMjkyNDViNGM5YWZmM2ZlZTJkMGQ4ZGY2Y2YzMiIsInJ1bGVzVmVyc2lvbiI6NH0sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      values: eJyFUclOAzEM/ZUqZ0SdxYnDjR/gwnGYgxM7AmmgaDpVD1X/naSII+rBy/Om9+SLqbwsR/O0uxgQ570rqEVFVPjR9vJkVv6S5+X7nV9On+ZhZ9Dn5mqqzNkmm12uGSsS1BixVvKOUm6BOAqTlOZjEowhW7IOXOB6uxEajkgCifp+LOoY0PbaNJlXratuoz9MyvB74Y33h0UGeDsBgP0bMPP8mzVejjpyn0ITwCLsOgto/ykJfYZ9Ik0ZSmwualVrcw1EDTFjyT4nJbBMVIq0pjZ4agrcpKUbr5ropsSHJB4Tqkb0NdxVcj6s96VcOzivH5uOB03QT87z9QfoSXMQ
      sealed-values: CovFzpl657ra+7HGCrPgxzlYgfUfwmHMIR2BxRfhM8LnIqRYK52SoeDpwbjlvegTKIyAoQTcJxWP53g3lZSLo8wHVptz9MFsOdcXWCSTzjIrQt1CDb1b1AOXets97UvtzBw7NSWLlYIt/LROKpyFA8Fc+SovAnDEnmTiEQAcZJlDhqHWprxZ/RGEKolfiwNgzkmi5x5EN8WU+HTcJo+HkmP57pCeSgzSPSFKRwKjz6m3VHK1Y5hzlOSuT78HVH5Tl/fyRVB1nYBUNrD3aK9Mmxd5OpWO8IoLp6TsZEffZPpuKFb6JOO6tA5m5vA9FUe+HZHrU+hKAXaHqSKmvXLalkD4YczujG0KfMRgf65r/g==
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      553b4a317b5079d8c9420949e2f4f12c2e564d6cdd175aa033a750ddc77b8d73: eJw1jk0LwjAMhv/KyNmL4MmbHyB6VJiKeMjaOKprO9q4MUv/u23FW97nIW8SwDZPEuxhWd0CYK9qcl5ZkzIMc5hV8FJG5nQi4Ygz0cQokTHRAAY1ZS0biMl5dsq027+1Xdk9TLqWx/11My0uuWG0rnDdfnZuXFm1Pg8Q4z0p4WR5Js+52/cofgfoge+OIX4B1v84WA==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: radqxf2byucop3b3x4xlcq7ms7ig6tfzweddjokl2263inmfvjza}
      annotations: {component-operator.cs.sap.com/owner-id: fd5d1a8f-af0c-49b5-8ba9-280f73693bac/default/app, component-operator.cs.sap.com/digest: ef74ad19323863b6d3eb9bcef6f7b315d5195c8b298274863826b17e0ed8fb63}
      namespace: default
      uid: 7f09b38b-085a-46fd-bdff-1acdc49f4751
      creationTimestamp: '2027-01-05T17:37:56Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:37:56Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:old': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      old: SnltVmRSSVlDeTRY
      word: bWd6R3J3QW9pQld2
    type: Opaque
