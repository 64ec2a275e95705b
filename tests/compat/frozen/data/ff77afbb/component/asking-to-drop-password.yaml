# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:32.652966+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: d85c5edf-926d-45d9-883d-3e25af8bf19b
      creationTimestamp: '2027-01-05T17:10:29Z'
      generation: 2
      resourceVersion: '27'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:30Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  new: {{ randAlphaNum 12 | quote }}\n"}
    status:
      observedGeneration: 2
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      uid: ed119cf6-d11e-4a17-bd8e-411ac170f27f
      creationTimestamp: '2027-01-05T17:10:30Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      name: app--073a3bd95483873726bf33415246172b8afb6ef58355c58554d52d3c6576b7d3
      uid: 8030460e-be59-49a2-8d2f-f4f2dcfa7221
      creationTimestamp: '2027-01-05T17:10:30Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '28'
    spec:
      blueprint: app
      digest: 073a3bd95483873726bf33415246172b8afb6ef58355c58554d52d3c6576b7d3
      revision: generation:2
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  new: {{ randAlphaNum 12 | quote }}\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: e8815be1-fb8a-4b22-b4c1-038f468e1a16
      creationTimestamp: '2027-01-05T17:10:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:31Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169030863-f8a4dbe019ce18ba}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/073a3bd95483873726bf33415246172b8afb6ef58355c58554d52d3c6576b7d3', digest: 073a3bd95483873726bf33415246172b8afb6ef58355c58554d52d3c6576b7d3, revision: 'generation:2'}, digest: d671145e43a3983b6ee0c4c9e6b53bc7b7de990f484a3540e41554734c3e0f17}
      lastAttemptedDigest: 073a3bd95483873726bf33415246172b8afb6ef58355c58554d52d3c6576b7d3
      lastAttemptedRevision: generation:2
      processingDigest: 3b876a4d2fb59c5dc573e51fa798aa76eca66804c7399efafefea28305a9bd71
      revision: 2
      lastProcessingDigest: 3b876a4d2fb59c5dc573e51fa798aa76eca66804c7399efafefea28305a9bd71
      operation: {type: Install, stage: Done, revision: 1, digest: 5031ee58cff511abd03814f18a5155b3f08217bac591f3da59629a587221e056, result: {values: 8e6289ee4abfe740, objects: b31ec8167f298f6a, hooks: 33ea8a78f520f455}, processingDigest: 47742652d849ab43503f71ffedef35d2caa3b9fa5b8089046a031e9fa60582ff, rulesVersion: 4}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: b54200886bdc7e655c617852e26553d0524652a2e33ccb3a050509d0a8754e81, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:30.790189Z'}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-05T17:10:31Z', message: 'The upgrade would drop the generated value of old in Secret default/db, and generate a new one for new in Secret default/db. If that is the same user under a new name, it would lose its password. To keep the values, pass them to the chart in spec.valuesFrom. For other options, run `kubectl component why app -n default`'}]
      keyFingerprint: e8815be1-fb8a-4b22-b4c1-038f468e1a16.158c99735de02a8ef75e9ad6c67aae78
      cluster: local
      clusterID: c21ab062-6c8f-4b47-9f1e-f7db8e705488
      lastObservedAt: '2027-01-05T17:10:31.129Z'
      existingObjects: {digest: ea373ed74123bc6125e50cde46669e81, since: '2027-01-05T17:10:30.793337Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: 00644ad951f92eaf, target: e9acc1e8ed621f582be5ab9ce24154332a3629cf54fbe0ccaa930a555361f105}
      appliedGeneration: 1
      lastAppliedDigest: 755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:10:30Z'
      revisedAt: '2027-01-05T17:10:30Z'
      sinceReady: {source: 073a3bd95483873726bf33415246172b8afb6ef58355c58554d52d3c6576b7d3, reported: 701a52bfa0aa7615, reportedFor: 'generation:2'}
      details: {cause: 'The upgrade would drop the generated value of old in Secret default/db, and generate a new one for new in Secret default/db. If that is the same user under a new name, it would lose its password', advice: [{name: pass-values, action: 'To keep the values, pass them to the chart in spec.valuesFrom'}, {name: confirm-new-values, action: 'To discard the affected passwords or keys and any data that needs them, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, 'component-operator.cs.sap.com/confirm=new-passwords:e92c815993b7'], destroysData: true}]}
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-e8815be1-fb8a-4b22-b4c1-038f468e1a16
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: e8815be1-fb8a-4b22-b4c1-038f468e1a16}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: cca49805-35c6-44c6-96b2-09d8159602b0
      creationTimestamp: '2027-01-05T17:10:30Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"e8815be1-fb8a-4b22-b4c1-038f468e1a16"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: e493e24e-6bc5-4cd6-8178-88b383743079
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
      uid: c21ab062-6c8f-4b47-9f1e-f7db8e705488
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
      uid: 1c1b49bd-bb2a-4017-8950-d748dcf8eb66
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
      uid: e37ddb53-3925-4126-8111-7837d32baf32
      creationTimestamp: '2027-01-05T17:10:30Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:30Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: zvP534fbOpb1UQ8s2szXiN+Rv/eOJOZfB/pX2Jd80Wc=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 075fa6db-814c-48cb-b4d5-37f6126e3b67
      creationTimestamp: '2027-01-05T17:10:30Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:30Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:e9acc1e8ed621f582be5ab9ce24154332a3629cf54fbe0ccaa930a555361f105': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '22'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJlODgxNWJlMS1mYjhhLTRiMjItYjRjMS0wMzhmNDY4ZTFhMTYiLCJjbHVzdGVyIjoiYzIxYWIwNjItNmM4Zi00YjQ3LTlmMWUtZjdkYjhlNzA1NDg4IiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTA6MjlaIiwiZmluZ2VycHJpbnQiOiJlODgxNWJlMS1mYjhhLTRiMjItYjRjMS0wMzhmNDY4ZTFhMTYuMTU4Yzk5NzM1ZGUwMmE4ZWY3NWU5YWQ2YzY3YWFlNzgiLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiNTAzMWVlNThjZmY1MTFhYmQwMzgxNGYxOGE1MTU1YjNmMDgyMTdiYWM1OTFmM2RhNTk2MjlhNTg3MjIxZTA1NiIsInJ1bGVzVmVyc2lvbiI6NH0sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      values: eJyFkbFOAzEMhl+lyoyoz3HshI0XYGE8OjhxIpAOiq6tOlR9d5IiRtTB8f/blpUvubiiy3JwT5uLA0PvMYeaq1k1fZx6eXarftnz8v2uL6dP97BxpRRhMNIkaUq5USMNk+aIMVIrWiRCb2Yii5qScKyMyGxTSZBqGzsCtTAyhwBqSRS1xuCp1+bZvday1uPoj7A8zq3pUbfn/WrDvZ0AYPqbcLvdr2q6HOrQXqgZhGyKbArtHxQlME2G/RLSKCeM2LCSscVOqb5ZyMgpFqiWqwhzVN8dec8SzN+eQ+INBUkSsWRENCmq91D2y32Sazfn9eNYxwfN0DfudtcfUvpz5Q==
      sealed-values: 0Nq0mOnjThB5FW84pvcF6+kB+NS/B1nKXucCyY96b1SidiRr1Zg0P+ZDBLYiAK14DCoo2nfhf3myaqWEI3ImFp8kuKnoK4tBrDPqjt+XejL8QmgpIqP92zQL4LjkLyvAKaqCog7aRPqgADrtXXCT2jxnr+LJMnazBela1kPt7AlqTvNQfS6lnAFTDOOyT1VpC41FPuVvkt2s7gijl54NTwi6r3IZP4TstBHplzc+MA7WERnZjqsL8dmO7MgGM9k916uVbqWfEr2KmvlS4y3qDN7anhVVkl6MK9Hu90PirHYpIGhWArOrymCdWt9ndUxtZTfhaT6ld7LJ+V9LBQjaf8j5Wt2bRti42tCCDLS0c8k=
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      e9acc1e8ed621f582be5ab9ce24154332a3629cf54fbe0ccaa930a555361f105: eJw1jjEOwjAMRa9SeWaBAQRzBOoASyUWxOAmBgXaJHLcMlS5O0kQm/978rcX8P2LtEQ4NLcFMNgrcbTe5QzzGlYNvK0zJXWkmaSQkQQNCma6gMORijY9pOyisHVP9bd+qLuBw06JPc8Tb0vDx3PlkzsOcdOe2r26QEr3rDSb+kyZS3cMqH8H6IHTIJC+zv839A==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 22p3mrikzoit6sadhhvs6llk35nk5frichydnai4kpccvb6hokzq}
      annotations: {component-operator.cs.sap.com/owner-id: c21ab062-6c8f-4b47-9f1e-f7db8e705488/default/app, component-operator.cs.sap.com/digest: b54200886bdc7e655c617852e26553d0524652a2e33ccb3a050509d0a8754e81}
      namespace: default
      uid: 13103f6e-0995-408e-9186-b7f9666cccf5
      creationTimestamp: '2027-01-05T17:10:30Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:30Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:old': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      old: cHJwN0R0aU12dXI2
      word: dW5GbHMySUdJOURO
    type: Opaque
