# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:37:57.399344+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 3d49e92b-5b11-4951-8325-2dc966beeffd
      creationTimestamp: '2027-01-05T17:37:54Z'
      generation: 2
      resourceVersion: '25'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:55Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:55Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 11309bdd-289e-4681-82e1-d5ebdf96d454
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
      uid: 41361c45-90e8-438e-ace2-9593ca482d25
      creationTimestamp: '2027-01-05T17:37:55Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:55Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '26'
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
      uid: fa389bc9-9047-4953-97eb-a39f95ce3dcf
      creationTimestamp: '2027-01-05T17:37:54Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:54Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:37:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '29'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799170675789-b615952315936d55}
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
      operation: {type: Install, stage: Done, revision: 1, digest: bb5f7dacd8bdb871d6a6eaeec53c4458c82c29245b4c9aff3fee2d0d8df6cf32, processingDigest: a473ab46f7088e151eaa6008e152a45f3ff1cf2d790ea8bbc79d02d90124c402, rulesVersion: 1}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f87a849010359deed97df374d6153d228d427cd12485d3ff233090d945ab6854, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:37:55.622821Z'}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-05T17:37:56Z', message: 'The upgrade would generate another value for word in Secret default/db, because a call of a random function is new, has moved, or is in a changed text of tpl. To keep the values, pass them to the chart in spec.valuesFrom. To discard the generated passwords and keys and any data that needs them, run `kubectl annotate component.core.cs.sap.com/app -n default --overwrite component-operator.cs.sap.com/confirm=new-passwords:2588bc121fa4`'}]
      keyFingerprint: fa389bc9-9047-4953-97eb-a39f95ce3dcf.a1e758223414adca64f927e33ada6c69
      cluster: local
      clusterID: 040daadd-387b-42c2-baeb-4d60198d9b20
      lastObservedAt: '2027-01-05T17:37:56.044Z'
      existingObjects: {digest: 55408899afbde369e371ee6495895679, since: '2027-01-05T17:37:55.653599Z'}
      appliedGeneration: 1
      lastAppliedDigest: 9bff07351e04d340c10a9f7c6d926a6c3f30c957f975aca0955c4f658c603385
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:37:55Z'
      revisedAt: '2027-01-05T17:37:55Z'
      details: {cause: 'The upgrade would generate another value for word in Secret default/db, because a call of a random function is new, has moved, or is in a changed text of tpl', advice: [{name: pass-values, action: 'To keep the values, pass them to the chart in spec.valuesFrom'}, {name: confirm-new-values, action: 'To discard the generated passwords and keys and any data that needs them, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, 'component-operator.cs.sap.com/confirm=new-passwords:2588bc121fa4'], destroysData: true}]}
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-fa389bc9-9047-4953-97eb-a39f95ce3dcf
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: fa389bc9-9047-4953-97eb-a39f95ce3dcf}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 1b952b05-f32f-44bd-b351-4787e87bb952
      creationTimestamp: '2027-01-05T17:37:54Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:37:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"fa389bc9-9047-4953-97eb-a39f95ce3dcf"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: df6e232c-dfd6-4fb5-b9dc-43946919d566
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
      uid: 040daadd-387b-42c2-baeb-4d60198d9b20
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
      uid: 726a9ddc-8bea-4d29-bef7-07e391cc1701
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
      uid: 7247592e-ef91-4c6a-ac69-5488e9c3946e
      creationTimestamp: '2027-01-05T17:37:55Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:37:55Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: TPJVjcIBLByVzAIKWGxzPXwx1zoopCp1QxD3GCfAAx0=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 6xu44uvdxg3lmtajobocx4busvp47tng7xpijinrli6umyvsipuq}
      annotations: {component-operator.cs.sap.com/owner-id: 040daadd-387b-42c2-baeb-4d60198d9b20/default/app, component-operator.cs.sap.com/digest: f87a849010359deed97df374d6153d228d427cd12485d3ff233090d945ab6854}
      namespace: default
      uid: a400376f-1d95-41c7-9f16-fde1306decde
      creationTimestamp: '2027-01-05T17:37:55Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:37:55Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:old': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '20'
    data:
      old: RDRuMk9RV1BIWkFN
      word: eWhCZFlmVVh4OEU4
    type: Opaque
