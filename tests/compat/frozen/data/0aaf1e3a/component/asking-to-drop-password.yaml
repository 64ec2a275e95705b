# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:03.677557+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: cb927a3c-96c4-4824-b735-0d9e45549890
      creationTimestamp: '2027-01-05T17:11:01Z'
      generation: 2
      resourceVersion: '27'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:02Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:02Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: cbf79dd3-f9d1-468a-bead-9516fc12eb62
      creationTimestamp: '2027-01-05T17:11:01Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:01Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 37061e3e-df19-4bc9-8f70-74e58dfa2b2c
      creationTimestamp: '2027-01-05T17:11:02Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:02Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      uid: b3b5bcf7-df43-4f2f-820d-0fcd9c538181
      creationTimestamp: '2027-01-05T17:11:01Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:01Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:02Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169062278-ddcf9d014e56820e}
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
      operation: {type: Install, stage: Done, revision: 1, digest: 5031ee58cff511abd03814f18a5155b3f08217bac591f3da59629a587221e056, processingDigest: 47742652d849ab43503f71ffedef35d2caa3b9fa5b8089046a031e9fa60582ff, rulesVersion: 3}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ddd86a8f36600b245fb64a9e41cf386fe3a8ee19e25a5c8d427bfe90666ba4ba, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:02.253950Z'}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-05T17:11:02Z', message: 'The upgrade would drop the generated value of old in Secret default/db, and generate a new one for new in Secret default/db. If that is the same user under a new name, it would lose its password. To keep the values, pass them to the chart in spec.valuesFrom. For other options, run `kubectl component why app -n default`'}]
      keyFingerprint: b3b5bcf7-df43-4f2f-820d-0fcd9c538181.3e1eb7a849a2edc97809578e00fba934
      cluster: local
      clusterID: b8a58390-a1cf-4994-befa-7983c13e58a1
      lastObservedAt: '2027-01-05T17:11:02.340Z'
      existingObjects: {digest: ea453e614bc56dac2f6b667c969537c2, since: '2027-01-05T17:11:02.257704Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: 60954745e2f687c0, target: 7a92c4cbb70c0862db1464048b0bfa0a2c9527523ad53e8a4642a2ae7c8aa341}
      appliedGeneration: 1
      lastAppliedDigest: 755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:02Z'
      revisedAt: '2027-01-05T17:11:02Z'
      sinceReady: {source: 073a3bd95483873726bf33415246172b8afb6ef58355c58554d52d3c6576b7d3, reported: 701a52bfa0aa7615, reportedFor: 'generation:2'}
      details: {cause: 'The upgrade would drop the generated value of old in Secret default/db, and generate a new one for new in Secret default/db. If that is the same user under a new name, it would lose its password', advice: [{name: pass-values, action: 'To keep the values, pass them to the chart in spec.valuesFrom'}, {name: confirm-new-values, action: 'To discard the affected passwords or keys and any data that needs them, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, 'component-operator.cs.sap.com/confirm=new-passwords:6d5d3547e276'], destroysData: true}]}
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-b3b5bcf7-df43-4f2f-820d-0fcd9c538181
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: b3b5bcf7-df43-4f2f-820d-0fcd9c538181}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: dd805f72-7974-4a20-8d1b-7f95db6ffa88
      creationTimestamp: '2027-01-05T17:11:01Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"b3b5bcf7-df43-4f2f-820d-0fcd9c538181"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 26196900-2c6b-42c9-ade4-8853e6f5d914
      creationTimestamp: '2027-01-05T17:11:01Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: b8a58390-a1cf-4994-befa-7983c13e58a1
      creationTimestamp: '2027-01-05T17:11:01Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: e07160f5-ccb7-4f92-9d54-968ac072b3b6
      creationTimestamp: '2027-01-05T17:11:01Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 2ec7efc9-733a-4a39-a25d-1e9216b2feda
      creationTimestamp: '2027-01-05T17:11:02Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:02Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: MBN5lJQV7zz35VwXt2uDbN9tzrn5dGMmvbyFb2iWfco=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: bb400400-9b0f-446c-95df-721a1b8f2cc6
      creationTimestamp: '2027-01-05T17:11:02Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:02Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:7a92c4cbb70c0862db1464048b0bfa0a2c9527523ad53e8a4642a2ae7c8aa341': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '22'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJiM2I1YmNmNy1kZjQzLTRmMmYtODIwZC0wZmNkOWM1MzgxODEiLCJjbHVzdGVyIjoiYjhhNTgzOTAtYTFjZi00OTk0LWJlZmEtNzk4M2MxM2U1OGExIiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTE6MDFaIiwiZmluZ2VycHJpbnQiOiJiM2I1YmNmNy1kZjQzLTRmMmYtODIwZC0wZmNkOWM1MzgxODEuM2UxZWI3YTg0OWEyZWRjOTc4MDk1NzhlMDBmYmE5MzQiLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiNTAzMWVlNThjZmY1MTFhYmQwMzgxNGYxOGE1MTU1YjNmMDgyMTdiYWM1OTFmM2RhNTk2MjlhNTg3MjIxZTA1NiIsInJ1bGVzVmVyc2lvbiI6M30sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      values: eJyFkbFOAzEMhl8FZUbUsePkwsYLsDAeNzixI5AOiq6tOlR9dxIQI+rg+Ldj/9GnXFyVdT24x7uLA0UiLGzFVE3lwff27Db51Kf1602eTx/u/s4ZpwapNbRCEb0qtZikb+GUUtFklqp6TJNWCMCFSsMgU8lE0bocHhwaj4yB0LK3zC2gTrn35tm9WN3sOO5HaBnnTuUou/N+01G9ngDA/024ZflVTdaDDU0pNO1vq2BUgfYPSqgKoj6GOrF4IYYGpUQAKQlIS05K3I0aMCMDFJNcFbPFaDn4ODxqmn5QIqJhpMydCdDzLZT9epvk2ovz9n608UEzdMdluX4DRwFzFw==
      sealed-values: Z+I7/CAckabbCvFxwyPqolVxa31ha9+vglJHpt8uE1wA6um/9bTaSRK69fvuE3oXRf54g1kcRzzrLMICDupOynGf7iicJ3bhLS3/mP30I60wcTH209ce8u/Bx7pG41Iw+ISBT/TM8RyHIeuuU1+sTgLF1aN0Lw0FAq8vyhGmtIXfMkyxX8H4ccEcrBamW9oy4nTNVKozDscR65nMt9O8FUHCQOXl2+L/aTxD+eRkXbplnTQ/055/iEpcXXaWiSm4cJeygQoyfZTNCzIHxX7MDxynwn7iasObMRo314SWnxTK5jGFIdfdiOvb0rhL5mATrbuVU+QAaxpESKj64qwQ8FTZHNydZQMHHu7MV0nNbb8=
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      7a92c4cbb70c0862db1464048b0bfa0a2c9527523ad53e8a4642a2ae7c8aa341: eJw1jsEKwjAMhl9l5OxB8TI89+ZhE0EG4iFrU6lu7Wg7RUrf3abiLf/3kT9J4MYHyRjg0FwT4GIu5INxtmR47WDTwNNYxelM0lNkMlNEhRELTWBxJtZqhFxciN7Yu/hbN9Xdz9btxUm31PWCG97OV66HfnLSmm49tpDzrSjpVX2GZ+4OC8rfAdK4ThHyF7D0N7w=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 3xg6as5amf4end6q37wsdezqd7dwdr5opt26pikhkqp6hme5xvfq}
      annotations: {component-operator.cs.sap.com/owner-id: b8a58390-a1cf-4994-befa-7983c13e58a1/default/app, component-operator.cs.sap.com/digest: ddd86a8f36600b245fb64a9e41cf386fe3a8ee19e25a5c8d427bfe90666ba4ba}
      namespace: default
      uid: fb8dc27c-6b8f-4eb0-bc1d-6bf714232a4a
      creationTimestamp: '2027-01-05T17:11:02Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:02Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:old': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      old: eTBvM0RRZjhlT1BE
      word: ZlhQbG9jbmlPdUs4
    type: Opaque
