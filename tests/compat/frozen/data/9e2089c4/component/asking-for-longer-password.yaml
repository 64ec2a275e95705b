# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:52:44.427881+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 7d7a5135-45c0-41f6-911f-b4024d9d938a
      creationTimestamp: '2027-01-09T18:52:29Z'
      generation: 2
      resourceVersion: '27'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:52:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:52:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:52:37Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: e53b0e37-2a96-4e91-8225-a1465a0a139d
      creationTimestamp: '2027-01-09T18:52:30Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:52:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 484b16e3-f18b-43f9-a83e-494b20aa621f
      creationTimestamp: '2027-01-09T18:52:37Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:52:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      uid: aafa43ef-ad42-4be6-8d98-91cd35173a23
      creationTimestamp: '2027-01-09T18:52:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:52:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:52:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:52:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:52:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799520757092-b132cc891fdbae46}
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
      operation: {type: Install, stage: Done, revision: 1, digest: 5031ee58cff511abd03814f18a5155b3f08217bac591f3da59629a587221e056, result: {values: 8e6289ee4abfe740, objects: bea2afc1d5960f70, hooks: 33ea8a78f520f455}, processingDigest: 47742652d849ab43503f71ffedef35d2caa3b9fa5b8089046a031e9fa60582ff, rulesVersion: 5}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: c6d10eddf713d749b3e13c0f507f777c7c32b3dff56fac5a073c9bd41c09466c, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:52:36.021368Z'}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-09T18:52:39Z', message: 'The upgrade would generate another value for word in Secret default/db, because the arguments of its random function have changed. To keep the values, pass them to the chart in spec.valuesFrom. For other options, run `kubectl component why app -n default`'}]
      keyFingerprint: aafa43ef-ad42-4be6-8d98-91cd35173a23.fb2bf77b7cef79639a64361b005034e4
      cluster: local
      clusterID: 28a4f249-1160-4595-bd32-b99c3311a74e
      lastObservedAt: '2027-01-09T18:52:39.177Z'
      existingObjects: {digest: c368dfcfdb99dc01dacf32fd631a1c7d, since: '2027-01-09T18:52:36.138068Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: 417bbb4592d52625, target: 6c74be9df94fe0af93680bea4ae07f84051fcf9ff014e64eb0ba3706d53638ed}
      appliedGeneration: 1
      lastAppliedDigest: 755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-09T18:52:36Z'
      revisedAt: '2027-01-09T18:52:37Z'
      sinceReady: {source: 4eb31f4bde39eac9d5cb0d39db23aef80155144729a11aa0040257ec1497eed0, reported: 6d0422d0d8c56844, reportedFor: 'generation:2'}
      details: {cause: 'The upgrade would generate another value for word in Secret default/db, because the arguments of its random function have changed', advice: [{name: pass-values, action: 'To keep the values, pass them to the chart in spec.valuesFrom'}, {name: confirm-new-values, action: 'To discard the affected passwords or keys and any data that needs them, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, 'component-operator.cs.sap.com/confirm=new-passwords:4ffe009dfdd5'], destroysData: true}]}
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-aafa43ef-ad42-4be6-8d98-91cd35173a23
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: aafa43ef-ad42-4be6-8d98-91cd35173a23}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 3f5d9ab9-6250-438f-b40c-61c201d19900
      creationTimestamp: '2027-01-09T18:52:30Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:52:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"aafa43ef-ad42-4be6-8d98-91cd35173a23"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '15'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 30255faa-c215-4e23-8603-da1ef178dc41
      creationTimestamp: '2027-01-09T18:51:52Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:51:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 28a4f249-1160-4595-bd32-b99c3311a74e
      creationTimestamp: '2027-01-09T18:51:52Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:51:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 61571d1b-6452-42be-9343-4f5a8efccc04
      creationTimestamp: '2027-01-09T18:51:52Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:51:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 02772daf-7aa9-4ace-8a27-90c7865030ec
      creationTimestamp: '2027-01-09T18:52:33Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:52:33Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: 5BdNeJJDho1/rydCv/shkSOkQDuzhE6NYVuI0FTaqxg=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 2dec544d-3654-4bfc-b267-7fc540229252
      creationTimestamp: '2027-01-09T18:52:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:52:36Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:6c74be9df94fe0af93680bea4ae07f84051fcf9ff014e64eb0ba3706d53638ed': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '22'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJhYWZhNDNlZi1hZDQyLTRiZTYtOGQ5OC05MWNkMzUxNzNhMjMiLCJjbHVzdGVyIjoiMjhhNGYyNDktMTE2MC00NTk1LWJkMzItYjk5YzMzMTFhNzRlIiwiY3JlYXRlZCI6IjIwMjctMDEtMDlUMTg6NTI6MjlaIiwiZmluZ2VycHJpbnQiOiJhYWZhNDNlZi1hZDQyLTRiZTYtOGQ5OC05MWNkMzUxNzNhMjMuZmIyYmY3N2I3Y2VmNzk2MzlhNjQzNjFiMDA1MDM0ZTQiLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiNTAzMWVlNThjZmY1MTFhYmQwMzgxNGYxOGE1MTU1YjNmMDgyMTdiYWM1OTFmM2RhNTk2MjlhNTg3MjIxZTA1NiIsInJ1bGVzVmVyc2lvbiI6NX0sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      values: eJyFkbtOA0EMRX8lmhqRWXuedPwADeWyhV8jkDYEbRKliPLv7CSiRCks+/pxpSNfnNA8H9zL5uK8AiJwNDZVU3oe1vboFvrW1/nnk95OO/e0cZGrVcwYkCJzjdUXRYhklSomGZJWyc17NsDAzEg+gJfQ4tBAlW8eq+pZ0ECoQmtgHEKfjaN7N1ns2Oc97hdbpSNtz/tFu/o4ee+Hvw03Tfeq0XywXmMOTX1kJUhKvv2HIgFiU/DVUlQLCVlyqFiIZSWLEtlDClo1FKkRglHRxoMgVEmNbgi53FDySp81ohRoBSE/QtnPj0muqzgvX0frDxr96jhN11/0cHSD
      sealed-values: dQjsnVYNu1UoaapEVL2SvCFnuYrTiIy2QgPjzhZjhO0umXpBSRXh+bLqsusRaXMEuaMYVvsfwVZDgw59Gk5fD5HfhW4oTW9tunlTMATWLmL5x0dbD9f8Gh5VJ4XkBHyD4mP+v+cEJc+qZh/qQLPafHWltBsj6q0pkC+kAiH05JHN3VDr4sydFLch5eFxFC8zQJ8oADjaY/d1VAqIsgp8QcGPpRJJtXic3QMmBKRvREcQzXl4GoUC6JI6YXorJbXoykuRBxgJjbAfnxWorn4jiml0ZF5YAyZcpedfbHVbTyksSz5X5WCw7zLlvV+UUg1OaKnZg8dMgjDzfFYayUsgimPBKLO/ET1s9mbHGA==
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      6c74be9df94fe0af93680bea4ae07f84051fcf9ff014e64eb0ba3706d53638ed: eJw1j0GLwjAQhf+KzFlc9LK4x8WDsODFxUspZdpMarZtUjLRBUv/u5mpXkLmveS9byYI9R81ieFrVUyAo7tQZBd8nuG+hfUKOueNTGdqIiVRBkpoMGFWJ/A4kNimhjl7nKLz7eHthl7/3n9N3F0/D639sZLwH6Lqj9325Otj943DHua5zFYTjcLIXbJ5xGYpIIu3XgFYUSrrqNfH0wvuI0PoHkK3Wbo1SOdXaVFmzqKUE0ZkFllDRLgiVzZEcq2vlhaxLPZM8xMBIl++
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: ki72jlgywcz44mulo2fe263y2njwjtnehpwjiw6z3umhinj6n4jq}
      annotations: {component-operator.cs.sap.com/owner-id: 28a4f249-1160-4595-bd32-b99c3311a74e/default/app, component-operator.cs.sap.com/digest: c6d10eddf713d749b3e13c0f507f777c7c32b3dff56fac5a073c9bd41c09466c}
      namespace: default
      uid: 6bffab0d-85e0-4cfd-8d65-8e5b415fba49
      creationTimestamp: '2027-01-09T18:52:36Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T18:52:36Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:old': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      old: dlRkcjJoN0RnZktm
      word: ejIxTm5iSGtCYW05
    type: Opaque
