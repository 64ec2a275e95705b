# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:53:11.415186+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: e356971b-f7a6-4f60-a079-2e255684f69a
      creationTimestamp: '2027-01-09T18:52:55Z'
      generation: 2
      resourceVersion: '27'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:53:03Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:52:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:53:04Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 71ad68e6-7a3e-46c1-81e3-7adab4e3a13b
      creationTimestamp: '2027-01-09T18:52:57Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:52:57Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      uid: b9ad7335-096b-4f7c-a4bc-2762315c5065
      creationTimestamp: '2027-01-09T18:53:04Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:53:04Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 0a0542e9-c687-4bea-b691-340fcdac83c7
      creationTimestamp: '2027-01-09T18:52:56Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:52:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:52:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:53:03Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:53:06Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799520783896-28a4937e66d491cb}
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
      operation: {type: Install, stage: Done, revision: 1, digest: bb5f7dacd8bdb871d6a6eaeec53c4458c82c29245b4c9aff3fee2d0d8df6cf32, result: {values: 8e6289ee4abfe740, objects: c1c869a9978d82d5, hooks: 33ea8a78f520f455}, processingDigest: a473ab46f7088e151eaa6008e152a45f3ff1cf2d790ea8bbc79d02d90124c402, rulesVersion: 5}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 9c8e5210e03e44273f057cba039763ade0ebfe98c71f8a46779c4efe3f58276e, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:53:02.797936Z'}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-09T18:53:06Z', message: 'The upgrade would generate another value for word in Secret default/db, because the existing value was not generated by this call, and the operator cannot keep it. To keep the values, pass them to the chart in spec.valuesFrom. For other options, run `kubectl component why app -n default`'}]
      keyFingerprint: 0a0542e9-c687-4bea-b691-340fcdac83c7.cf0d3a61e2fa0cc3cfeffa5ff8166ecc
      cluster: local
      clusterID: 25b86438-14b6-4480-b9ad-2d4830ee8dd1
      lastObservedAt: '2027-01-09T18:53:06.333Z'
      existingObjects: {digest: cbbb903121c79bcea2404a10858d1276, since: '2027-01-09T18:53:02.926001Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: 542d822087ed03c0, target: ac3bd51b11709b28743c77287154705c6b0a61f32b428f08620db01a52e66707}
      appliedGeneration: 1
      lastAppliedDigest: 9bff07351e04d340c10a9f7c6d926a6c3f30c957f975aca0955c4f658c603385
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-09T18:53:03Z'
      revisedAt: '2027-01-09T18:53:04Z'
      sinceReady: {source: 1e5913ee3c5eee77f3e49e1e941ab740b71b0a2b2ae17c040bc0474969d6b8ca, reported: 0d2e4dcec8667604, reportedFor: 'generation:2'}
      details: {cause: 'The upgrade would generate another value for word in Secret default/db, because the existing value was not generated by this call, and the operator cannot keep it', advice: [{name: pass-values, action: 'To keep the values, pass them to the chart in spec.valuesFrom'}, {name: confirm-new-values, action: 'To discard the affected passwords or keys and any data that needs them, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, 'component-operator.cs.sap.com/confirm=new-passwords:ebd1f9cadf98'], destroysData: true}]}
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-0a0542e9-c687-4bea-b691-340fcdac83c7
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 0a0542e9-c687-4bea-b691-340fcdac83c7}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 4facb077-31e5-4515-b2e9-4b737721d2d4
      creationTimestamp: '2027-01-09T18:52:57Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:52:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"0a0542e9-c687-4bea-b691-340fcdac83c7"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '15'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: aad6a913-eb60-4a9d-bb6b-fffae59efb2a
      creationTimestamp: '2027-01-09T18:52:14Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:52:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 25b86438-14b6-4480-b9ad-2d4830ee8dd1
      creationTimestamp: '2027-01-09T18:52:14Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:52:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 0e61b434-6183-4593-9824-eb16a1376b49
      creationTimestamp: '2027-01-09T18:52:14Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:52:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: ac24b0c5-2c13-470b-8330-ed9dee120d67
      creationTimestamp: '2027-01-09T18:53:00Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:53:00Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: jz3iqtpEPOLerGlQ2gZ8ThbyXtEDVTQ7/E11yJq8zVo=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 1bb6b0f6-5b11-4ce2-9046-fd2b168e49c1
      creationTimestamp: '2027-01-09T18:53:02Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:53:03Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:ac3bd51b11709b28743c77287154705c6b0a61f32b428f08620db01a52e66707': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '22'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIwYTA1NDJlOS1jNjg3LTRiZWEtYjY5MS0zNDBmY2RhYzgzYzciLCJjbHVzdGVyIjoiMjViODY0MzgtMTRiNi00NDgwLWI5YWQtMmQ0ODMwZWU4ZGQxIiwiY3JlYXRlZCI6IjIwMjctMDEtMDlUMTg6NTI6NTZaIiwiZmluZ2VycHJpbnQiOiIwYTA1NDJlOS1jNjg3LTRiZWEtYjY5MS0zNDBmY2RhYzgzYzcuY2YwZDNhNjFlMmZhMGNjM2NmZWZmYTVmZjgxNjZlY2MiLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiYmI1ZjdkYWNkOGJkYjg3MWQ2YTZlYWVlYzUzYzQ0NThjODJjMjkyNDViNGM5YWZmM2ZlZTJkMGQ4ZGY2Y2YzMiIsInJ1bGVzVmVyc2lvbiI6NX0sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      values: eJyFUctOAzEM/JUqZ0SdOM6DGz/AheOyByd2BNJC0XarHqr+O0kRR9SDX+PRyCNfTOVlOZqn3cWAOERXSIuKqPCj7fBkVv6S5+X7nV9On+ZhZ7Io5sSdF4uvKpSAbKwSPeYcEUlIPGtUhhpDJh9cS6VmCWKzT21okG80atAQWqzOWVRfyXdsmsyr1lW3sR8hZeS98Mb7wyJjeDsBgP0jmHn+7RovRx09Rt8EqAi7IAztHyeutUqZqtcaRVuqjh2Dc8V2MGCjBkya0LuiGBk1aKcSpACxKt4OqDHdnCQEcM16LKkANL3n5HxY71u59uG8fmw6HjRBl5zn6w9FZHQI
      sealed-values: zuTqZrfRQ4us1cToDLXy5PfvOigr7ke5Aeuun18XqJQQXK7aVvE67c1p9vo+qP0A+I2rb2E33NK19SMbw04FGruiUbO6V3Cb2GPYVrdpUGy213g6xTJnNrxtZ9U/tUbvlKwyHYoicY03ATCSKFVQq3Ulb8BLXYAW9FHyuQXjP7HeO5/A64EDpFhp6mDrZxYSiHiEJUKPh7Mwk0rbWEKwh+mgCBxGPfXjZ/Ezhf+UD8aZ89+T9ta0LG+kdPyUgN4B9ijS2ZjK0E0wBnvPtnwP8uGnNut1BeWMawzVhPlVf3gr9SXADH7py+IA2MmY8y+lRqdXnPQmC5mKyLdkiQjvLGNyh/UdSztmwfrn37l5lw==
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      ac3bd51b11709b28743c77287154705c6b0a61f32b428f08620db01a52e66707: eJw1j81qAzEMhF8l6FwaQnvqOVB6SEh/KIRlWRRbmzrr2K7ltoRl372WNrkYa8ae+TRCPJzIFIanRTMCJvdJmV0MdYbfFdwtYHDByvROJlMR5UwFLRas6ggBzyS2PcBUPS7ZheP65kavf0PYJ7N5TduHy6Mk/MWs+vNu+/3xMpz8mx1gmtpqmWwVRu6SzQnNXEA9/ngFYEXpekdeH49XuGWF0D2E7n7u1iCdr6VNWzmbVk5IyCyyhojwhdz1MZM7hm5uEatHzzT9A0tjYC0=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: q75sqqqfcnlzqju2cochc4guluarcbvtx3zk46vwtigtsxidtdoq}
      annotations: {component-operator.cs.sap.com/owner-id: 25b86438-14b6-4480-b9ad-2d4830ee8dd1/default/app, component-operator.cs.sap.com/digest: 9c8e5210e03e44273f057cba039763ade0ebfe98c71f8a46779c4efe3f58276e}
      namespace: default
      uid: 9c306747-8156-4185-937e-a33940b9337a
      creationTimestamp: '2027-01-09T18:53:02Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T18:53:02Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:old': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      old: bm5ZcGNNUXBOM3k0
      word: R1BOcVRJa2psUmRr
    type: Opaque
