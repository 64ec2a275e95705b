# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:04.354250+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 08797192-3252-48b0-b9cd-edb6d6d52179
      creationTimestamp: '2027-01-05T17:12:02Z'
      generation: 2
      resourceVersion: '25'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:02Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:02Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  inserted: {{ randAlphaNum 12 | quote }}\n  word: {{ randAlphaNum 12 | quote }}\n  old: {{ randAlphaNum 12 | quote }}\n"}
    status:
      observedGeneration: 2
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      uid: 4aa04085-7b38-4262-bcaf-d19b4b22ecb1
      creationTimestamp: '2027-01-05T17:12:02Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:02Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      name: app--fbb32e0de28a26c26f9188abbf41d3a33808078ba5974994f5b2758e4bb48d0f
      uid: 34ea17f5-13ab-457e-b8bc-75871717da68
      creationTimestamp: '2027-01-05T17:12:02Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:02Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '26'
    spec:
      blueprint: app
      digest: fbb32e0de28a26c26f9188abbf41d3a33808078ba5974994f5b2758e4bb48d0f
      revision: generation:2
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  inserted: {{ randAlphaNum 12 | quote }}\n  word: {{ randAlphaNum 12 | quote }}\n  old: {{ randAlphaNum 12 | quote }}\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: 65a46ec8-9b3b-45f3-ac9c-5f48d523fad2
      creationTimestamp: '2027-01-05T17:12:02Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:02Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:03Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '29'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169122964-30d7890cb1382dbd}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/fbb32e0de28a26c26f9188abbf41d3a33808078ba5974994f5b2758e4bb48d0f', digest: fbb32e0de28a26c26f9188abbf41d3a33808078ba5974994f5b2758e4bb48d0f, revision: 'generation:2'}, digest: 123138cea6abdf433f8faa0e7ae0a254f5c3a8d27aa39a37a648cef551a1de44}
      lastAttemptedDigest: fbb32e0de28a26c26f9188abbf41d3a33808078ba5974994f5b2758e4bb48d0f
      lastAttemptedRevision: generation:2
      processingDigest: 6f6c0336af7765627a8a0341cdcfd02120457c1b54c37f2ed9992ddc0676bffe
      revision: 2
      lastProcessingDigest: 6f6c0336af7765627a8a0341cdcfd02120457c1b54c37f2ed9992ddc0676bffe
      operation: {type: Install, stage: Done, revision: 1, digest: 5031ee58cff511abd03814f18a5155b3f08217bac591f3da59629a587221e056, processingDigest: 47742652d849ab43503f71ffedef35d2caa3b9fa5b8089046a031e9fa60582ff, rulesVersion: 1}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 8ecb5cac68b4738f3ee2acf8dddf8bd71912f89474864dce7076057061827f9d, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:02.884863Z'}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-05T17:12:03Z', message: 'The upgrade would generate another value for old in Secret default/db, word in Secret default/db, because a call of a random function is new, has moved, or is in a changed text of tpl. To keep the values, pass them to the chart in spec.valuesFrom. To discard the generated passwords and keys and any data that needs them, run `kubectl annotate component.core.cs.sap.com/app -n default --overwrite component-operator.cs.sap.com/confirm=new-passwords:476859ad5557`'}]
      keyFingerprint: 65a46ec8-9b3b-45f3-ac9c-5f48d523fad2.488ad47cd90d95747c69366e7f2e8735
      cluster: local
      clusterID: 0f5c44fe-0047-46bb-9f50-0c4336cbda6e
      lastObservedAt: '2027-01-05T17:12:03.007Z'
      existingObjects: {digest: dcff4e97e91dda99c6b04b06d234c0b1, since: '2027-01-05T17:12:02.887624Z'}
      appliedGeneration: 1
      lastAppliedDigest: 755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:12:02Z'
      revisedAt: '2027-01-05T17:12:02Z'
      details: {cause: 'The upgrade would generate another value for old in Secret default/db, word in Secret default/db, because a call of a random function is new, has moved, or is in a changed text of tpl', advice: [{name: pass-values, action: 'To keep the values, pass them to the chart in spec.valuesFrom'}, {name: confirm-new-values, action: 'To discard the generated passwords and keys and any data that needs them, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, 'component-operator.cs.sap.com/confirm=new-passwords:476859ad5557'], destroysData: true}]}
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-65a46ec8-9b3b-45f3-ac9c-5f48d523fad2
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 65a46ec8-9b3b-45f3-ac9c-5f48d523fad2}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 489d1f64-4fd4-4a43-99be-c394a8c4adac
      creationTimestamp: '2027-01-05T17:12:02Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"65a46ec8-9b3b-45f3-ac9c-5f48d523fad2"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 6d719c2b-911d-49aa-bdf7-cb257654099b
      creationTimestamp: '2027-01-05T17:12:01Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 0f5c44fe-0047-46bb-9f50-0c4336cbda6e
      creationTimestamp: '2027-01-05T17:12:01Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 0314982c-043c-4bd2-b885-c9288eed101f
      creationTimestamp: '2027-01-05T17:12:01Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 710a8b08-f528-490a-8f55-337929ee3d4a
      creationTimestamp: '2027-01-05T17:12:02Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:02Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: IBQg7/RyE73mfSkbzr/BlJIuaKcbzxq0Xu/LCbCOa5I=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: qv23f7q5ucsam3kywdricfwsdm6ikqxwzewpn246hwyae4ygu7ja}
      annotations: {component-operator.cs.sap.com/owner-id: 0f5c44fe-0047-46bb-9f50-0c4336cbda6e/default/app, component-operator.cs.sap.com/digest: 8ecb5cac68b4738f3ee2acf8dddf8bd71912f89474864dce7076057061827f9d}
      namespace: default
      uid: b4c7f103-23e5-4624-aa1b-b7d517544aed
      creationTimestamp: '2027-01-05T17:12:02Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:02Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:old': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '20'
    data:
      old: aWZKUERseE5ta1Ro
      word: dkVYd2NtNFNtTHdm
    type: Opaque
