# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:31.687622+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 02763888-53ce-4d15-a33f-52f26f02454a
      creationTimestamp: '2027-01-05T17:10:28Z'
      generation: 2
      resourceVersion: '27'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:29Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 90be7734-228d-4179-ac87-1956e5d88eb1
      creationTimestamp: '2027-01-05T17:10:28Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:28Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      uid: e2612c75-4f7a-4f0a-9638-f15271b89281
      creationTimestamp: '2027-01-05T17:10:30Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 1e7bdb0d-042d-4af0-a38e-2f2bc8d82201
      creationTimestamp: '2027-01-05T17:10:28Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:28Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:30Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169029969-f30202b942e3ecc8}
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
      operation: {type: Install, stage: Done, revision: 1, digest: 5031ee58cff511abd03814f18a5155b3f08217bac591f3da59629a587221e056, result: {values: 8e6289ee4abfe740, objects: 1d3555730303e6ce, hooks: 33ea8a78f520f455}, processingDigest: 47742652d849ab43503f71ffedef35d2caa3b9fa5b8089046a031e9fa60582ff, rulesVersion: 4}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 5e9dac797db6353c800002e1849a30708f4d63882184f5629f50e7db13cb0385, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:29.366885Z'}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-05T17:10:30Z', message: 'The upgrade would generate another value for word in Secret default/db, because the arguments of its random function have changed. To keep the values, pass them to the chart in spec.valuesFrom. For other options, run `kubectl component why app -n default`'}]
      keyFingerprint: 1e7bdb0d-042d-4af0-a38e-2f2bc8d82201.aa4611b431005b5f3c9b6add4c9e8b0a
      cluster: local
      clusterID: 153918e2-7eb1-40b4-998f-94d32169c990
      lastObservedAt: '2027-01-05T17:10:30.098Z'
      existingObjects: {digest: f1185f81d3bbc9087eb28871f8de03a9, since: '2027-01-05T17:10:29.373834Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: 9048980370aba0cb, target: bc7f531e80d9910cd6212041af042d25b31664811a371049277e1a0cf1a99f58}
      appliedGeneration: 1
      lastAppliedDigest: 755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:10:29Z'
      revisedAt: '2027-01-05T17:10:30Z'
      sinceReady: {source: 4eb31f4bde39eac9d5cb0d39db23aef80155144729a11aa0040257ec1497eed0, reported: 6d0422d0d8c56844, reportedFor: 'generation:2'}
      details: {cause: 'The upgrade would generate another value for word in Secret default/db, because the arguments of its random function have changed', advice: [{name: pass-values, action: 'To keep the values, pass them to the chart in spec.valuesFrom'}, {name: confirm-new-values, action: 'To discard the affected passwords or keys and any data that needs them, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, 'component-operator.cs.sap.com/confirm=new-passwords:0bac948d45b2'], destroysData: true}]}
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-1e7bdb0d-042d-4af0-a38e-2f2bc8d82201
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 1e7bdb0d-042d-4af0-a38e-2f2bc8d82201}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 3ac29f23-8f3b-4ec3-b6a5-4c194de2d77a
      creationTimestamp: '2027-01-05T17:10:28Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"1e7bdb0d-042d-4af0-a38e-2f2bc8d82201"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 5f282301-1a1d-4981-8927-fba2ddaea1fd
      creationTimestamp: '2027-01-05T17:10:26Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 153918e2-7eb1-40b4-998f-94d32169c990
      creationTimestamp: '2027-01-05T17:10:26Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 2851c8e4-ab75-4eb8-bf31-46a6b7bf4952
      creationTimestamp: '2027-01-05T17:10:26Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: af6cb113-347d-4108-9356-7a7a0bd6d6bf
      creationTimestamp: '2027-01-05T17:10:29Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:29Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: GybiZsJT+RKr/fCrpl/P3IXfLZM+tlRyfdMfvMVgRzY=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: dcf7d719-c34a-40be-a5a9-c7fbfe852f6c
      creationTimestamp: '2027-01-05T17:10:29Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:29Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:bc7f531e80d9910cd6212041af042d25b31664811a371049277e1a0cf1a99f58': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '22'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIxZTdiZGIwZC0wNDJkLTRhZjAtYTM4ZS0yZjJiYzhkODIyMDEiLCJjbHVzdGVyIjoiMTUzOTE4ZTItN2ViMS00MGI0LTk5OGYtOTRkMzIxNjljOTkwIiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTA6MjhaIiwiZmluZ2VycHJpbnQiOiIxZTdiZGIwZC0wNDJkLTRhZjAtYTM4ZS0yZjJiYzhkODIyMDEuYWE0NjExYjQzMTAwNWI1ZjNjOWI2YWRkNGM5ZThiMGEiLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiNTAzMWVlNThjZmY1MTFhYmQwMzgxNGYxOGE1MTU1YjNmMDgyMTdiYWM1OTFmM2RhNTk2MjlhNTg3MjIxZTA1NiIsInJ1bGVzVmVyc2lvbiI6NH0sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      values: eJyFUT1PAzEM/StVZkSdOHESNv4AC+NxgxM7AulK0fWqDlX/O4kqRtTBX8/Wk599NZWX5WRedlcD4hBdCVpURIWfbYcns/K3vC4/n/x2PpinnWkVQva12uY0YtBAnqFmFotJbIQUyRJRAARNlLMtbHOztbREVLIbHMG3MGL0lbIrDEoxIGDHpsm8a111G/1hUobfC2+8vxxXGdXHGQDs34SZ53vWeDnpyDH6JhCKsCNhaP9IKeC9oBMpOSvlIuiTchXCJk4i5dpJBKEjQqoqDiKDVakSWnNjXVNjCvc1Uz8Aa+bYZVN8JOW4PFZy68Vl/dp0PGiCzjjPt1+acHQ0
      sealed-values: 3wPY6HiqI+/85ILa2jfypO7mlXAY4qaEvsEKyRG70sLHCqMn+nVk5WSoygPp1609KlgrM6PcCGGA6nnjbu8wvN0OvvXpnf07dAcd9KmIckNBC4PAJge+A3iTBzOq+2F+AlJnRaKuABziCdLM6vgcMPKGO6YLDKx4hV5a15UeHRfCs4uyMUM5BFbEMGERn5e2JluKGYAkonsQ4chmQWSe30rk3FoVoU43HGgotxszv8b8JQa+kHx3Z7S/uA8XIYJFjj5tH2frRMwp+DGEk3CQmAHnaJgYAWpBP0wpUrdh2TjTIjHkuSM68IT9Kfa7okaGLfb2JR42GaHyDsYNeuo3We80e1K6JeLX+rlUrKWwsw==
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      bc7f531e80d9910cd6212041af042d25b31664811a371049277e1a0cf1a99f58: eJw1jsEKwjAMhl9l5OyllyHeBE/iTsIOioc0jVLd2tF2Eyl9d5uJt/zfR/4kg9dPphRh11wz4GR7DtF6VzMsCjYNvKwzks5MgZOQkRMaTFhpBocjizYaSnUxBeseh7/1w7rb9tTRtufPRQ/S8PZh5R0pPB1btV+6GUq5VUXBrM/ILN1xQvod4DvOQ4LyBaonN3c=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: fgop3wkcqga3cetuhe6nffqfg2zyonvs73hgvwawajvjvzh7omqq}
      annotations: {component-operator.cs.sap.com/owner-id: 153918e2-7eb1-40b4-998f-94d32169c990/default/app, component-operator.cs.sap.com/digest: 5e9dac797db6353c800002e1849a30708f4d63882184f5629f50e7db13cb0385}
      namespace: default
      uid: 84b22bdc-c0d6-486f-9fe1-c57738b4e0ea
      creationTimestamp: '2027-01-05T17:10:29Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:29Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:old': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      old: NlZjTWM4VmV5WmJs
      word: TWMxYUxKNjFBdk11
    type: Opaque
