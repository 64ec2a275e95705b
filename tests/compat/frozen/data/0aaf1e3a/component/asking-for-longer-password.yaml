# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:02.858103+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 5d1b972f-dbf8-4a70-92be-0d4fb01dc24b
      creationTimestamp: '2027-01-05T17:11:00Z'
      generation: 2
      resourceVersion: '27'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:01Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:01Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: d2239fda-ce91-4851-ae2a-ed35b4ebe856
      creationTimestamp: '2027-01-05T17:11:00Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:00Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 51651af2-7fe5-49d3-948d-2262ae1a40ff
      creationTimestamp: '2027-01-05T17:11:01Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:01Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      uid: c0f36f2a-ee0a-4118-b2c8-80bf2a6da793
      creationTimestamp: '2027-01-05T17:11:00Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:00Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:01Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169061345-4ad8456285a012ee}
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
      operation: {type: Install, stage: Done, revision: 1, digest: 5031ee58cff511abd03814f18a5155b3f08217bac591f3da59629a587221e056, processingDigest: 47742652d849ab43503f71ffedef35d2caa3b9fa5b8089046a031e9fa60582ff, rulesVersion: 3}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 3b8d5bf61463acdd29c90d5f2aff2ed6e36c18ace49bf94a19717ba4876d1398, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:01.232683Z'}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-05T17:11:01Z', message: 'The upgrade would generate another value for word in Secret default/db, because the arguments of its random function have changed. To keep the values, pass them to the chart in spec.valuesFrom. For other options, run `kubectl component why app -n default`'}]
      keyFingerprint: c0f36f2a-ee0a-4118-b2c8-80bf2a6da793.3f22b6e488d7e16e5066e5d01a4acc4d
      cluster: local
      clusterID: 6bf55383-8fa1-49c5-979a-87974dda3c0e
      lastObservedAt: '2027-01-05T17:11:01.438Z'
      existingObjects: {digest: 959a778ce03c6240aa3da7271b2a2bbc, since: '2027-01-05T17:11:01.235428Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: a2e017940bba3615, target: 05b40d298d3c9ea3a6b163eb85579fbd2f61a16da4fe567169c8f59429d66e6b}
      appliedGeneration: 1
      lastAppliedDigest: 755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:01Z'
      revisedAt: '2027-01-05T17:11:01Z'
      sinceReady: {source: 4eb31f4bde39eac9d5cb0d39db23aef80155144729a11aa0040257ec1497eed0, reported: 6d0422d0d8c56844, reportedFor: 'generation:2'}
      details: {cause: 'The upgrade would generate another value for word in Secret default/db, because the arguments of its random function have changed', advice: [{name: pass-values, action: 'To keep the values, pass them to the chart in spec.valuesFrom'}, {name: confirm-new-values, action: 'To discard the affected passwords or keys and any data that needs them, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, 'component-operator.cs.sap.com/confirm=new-passwords:24924ef4471c'], destroysData: true}]}
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-c0f36f2a-ee0a-4118-b2c8-80bf2a6da793
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: c0f36f2a-ee0a-4118-b2c8-80bf2a6da793}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 44ee6342-9f06-4ef6-b097-ea215e67c24e
      creationTimestamp: '2027-01-05T17:11:00Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"c0f36f2a-ee0a-4118-b2c8-80bf2a6da793"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: f407cfd8-8b4f-43a6-9e11-7cd9b2ec545a
      creationTimestamp: '2027-01-05T17:10:58Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 6bf55383-8fa1-49c5-979a-87974dda3c0e
      creationTimestamp: '2027-01-05T17:10:58Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 4111267d-81f7-4202-9529-6cb6628aeaa0
      creationTimestamp: '2027-01-05T17:10:58Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 3f05b1ee-7cac-4bc2-abe6-dd5bb6f559f5
      creationTimestamp: '2027-01-05T17:11:01Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:01Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: INL15T9qSM8xEeLQKGTxy9n0zzakcPy3RduiSf87BPY=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: a6a1e796-99ff-49e5-b351-e5d8c824da35
      creationTimestamp: '2027-01-05T17:11:01Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:01Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:05b40d298d3c9ea3a6b163eb85579fbd2f61a16da4fe567169c8f59429d66e6b': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '22'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJjMGYzNmYyYS1lZTBhLTQxMTgtYjJjOC04MGJmMmE2ZGE3OTMiLCJjbHVzdGVyIjoiNmJmNTUzODMtOGZhMS00OWM1LTk3OWEtODc5NzRkZGEzYzBlIiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTE6MDBaIiwiZmluZ2VycHJpbnQiOiJjMGYzNmYyYS1lZTBhLTQxMTgtYjJjOC04MGJmMmE2ZGE3OTMuM2YyMmI2ZTQ4OGQ3ZTE2ZTUwNjZlNWQwMWE0YWNjNGQiLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiNTAzMWVlNThjZmY1MTFhYmQwMzgxNGYxOGE1MTU1YjNmMDgyMTdiYWM1OTFmM2RhNTk2MjlhNTg3MjIxZTA1NiIsInJ1bGVzVmVyc2lvbiI6M30sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      values: eJyFkbtOA0EMRX8FTY2IPTOeBx0/QEO5bOEZ2wJpIWiTKEWUf2cHRIlS+H11pSNfXOdlObjHu4sD8SH4RtpURIUfcFtPbuVPeVq+3vj59OHu71wSLWiVxCL12FJBIgGrXXPLHqiGKoQSA3mSmEQCdcQKUjREtTw8KBqNWhJmU2LP7C0023bT5F60r3oc9xHSRt4JH3l33q8yptcTAOCfws3zb2e8HHT0IUcToCbskzDYPyiFlcjQR2AUz9ANmBNG4VRRCc1CTxGLwabL1rAFwM5SauZaqh8ePZcfFPUp6YbaWH2BehNlv9wmuW7DeX0/6njQBJvjPF+/AVZIdCI=
      sealed-values: rx6l6ioR1hcozHtoIHUMkZvPdFdqgfrMttq+nVi6a7dotMzkjXgERU/ITZFhoR5JiErRQNDybS2aeqmkgr7IoofLAqMstKWWQwPKBUgM2FZTtiYpwr2UKhNul0xBsi/3+9KikpkzboC4OuAynrbk6mIcZ31c54Kkyu3CWAokS6DwHAC3MWjb9BXvzwea+4OuHMIs9Wxv+K7g7GFmb2dtovuZdHdxH+t8fK6/A51TNF1aj9s7knsB2D2EwOakRUDoWTwbVQxnqXfrDJynNNWd6Q4kW62pT6BqNbRgqiLMpF+oNSDyO+fhB255fNKfnJUUYGm9xEdJ1M0c4ZMY+iClyCw+D1bYPcD2gumO4B+2
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      05b40d298d3c9ea3a6b163eb85579fbd2f61a16da4fe567169c8f59429d66e6b: eJw1jrEOwiAQhl+ludlBjRp11cSmSSeNi3G4wrWhUiCAdSC8u4Bxu//7cv9dAN2NxLyDY/UIgEbcyTqhVcowr2BRwUsontOVmCWfyUQeOXpMNIDCibLmHcTknLdCDee/1bLsrneDbXpe306NzA0fbQvfdJd62c7bvWkPEOMzKWZ5eSbPudsZZL8D1ONbeohfjA028Q==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 6qcqdvi6yjjrjdsu2yixz773ywdoiehrzwkz24vatzkj2mm3lgvq}
      annotations: {component-operator.cs.sap.com/owner-id: 6bf55383-8fa1-49c5-979a-87974dda3c0e/default/app, component-operator.cs.sap.com/digest: 3b8d5bf61463acdd29c90d5f2aff2ed6e36c18ace49bf94a19717ba4876d1398}
      namespace: default
      uid: 66e0e739-8e1e-4556-87ed-9150d5bbdba3
      creationTimestamp: '2027-01-05T17:11:01Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:01Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:old': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      old: MjZnckpmZEhUQ0ps
      word: NGJHSDBNdjU4cE05
    type: Opaque
