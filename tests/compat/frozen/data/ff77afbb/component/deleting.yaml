# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:20.312049+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 3f707783-41d8-473c-b7f8-b3511733901b
      creationTimestamp: '2027-01-05T17:10:17Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:data.yaml': {}, 'f:held.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '15'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
    spec:
      files: {held.yaml: "apiVersion: v1\ndata:\n  text: hello\nkind: ConfigMap\nmetadata:\n  annotations: {}\n  name: held\n", data.yaml: "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n  annotations:\n    component-operator.cs.sap.com/delete-order: '1'\n  name: data\nspec:\n  accessModes:\n  - ReadWriteOnce\n  resources:\n    requests:\n      storage: 1Gi\n"}
    status:
      observedGeneration: 1
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--e03fb1f11d707bab5462e58b7481685675ba8d775846ff57597ba1e3c15dc9f2
      uid: 8b1fcb2e-d1bf-4985-bf50-fcd45f79249f
      creationTimestamp: '2027-01-05T17:10:17Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}, 'f:held.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: e03fb1f11d707bab5462e58b7481685675ba8d775846ff57597ba1e3c15dc9f2
      revision: generation:1
      files: {held.yaml: "apiVersion: v1\ndata:\n  text: hello\nkind: ConfigMap\nmetadata:\n  annotations: {}\n  name: held\n", data.yaml: "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n  annotations:\n    component-operator.cs.sap.com/delete-order: '1'\n  name: data\nspec:\n  accessModes:\n  - ReadWriteOnce\n  resources:\n    requests:\n      storage: 1Gi\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: ce37f59e-3801-473b-9103-b17096681280
      creationTimestamp: '2027-01-05T17:10:17Z'
      generation: 2
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:18Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      deletionTimestamp: '2027-01-05T17:10:18Z'
      deletionGracePeriodSeconds: 0
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 2
      sourceRef: {artifact: {url: 'blueprint://default/app/e03fb1f11d707bab5462e58b7481685675ba8d775846ff57597ba1e3c15dc9f2', digest: e03fb1f11d707bab5462e58b7481685675ba8d775846ff57597ba1e3c15dc9f2, revision: 'generation:1'}, digest: 0b2d82c780d879e3e8b27fd2a31e6271e9fb91cde56ab0dddf83d22c40a23535}
      lastAttemptedDigest: e03fb1f11d707bab5462e58b7481685675ba8d775846ff57597ba1e3c15dc9f2
      lastAttemptedRevision: generation:1
      processingDigest: d2ffe66b72fe25b1e8b2fa09e7eca3192417168af47e950662b07d0b2e9a5c5f
      revision: 1
      lastProcessingDigest: d2ffe66b72fe25b1e8b2fa09e7eca3192417168af47e950662b07d0b2e9a5c5f
      operation: {type: Delete, stage: Objects, revision: 1, digest: eafff93034ce6708dee8bd66fb6524d8bf0d3530e090d0bbc2882d8550777a2a, result: {values: c286dc845125011f, objects: 3896a88be1ce95d6, hooks: 33ea8a78f520f455}, processingDigest: d2ffe66b72fe25b1e8b2fa09e7eca3192417168af47e950662b07d0b2e9a5c5f, rulesVersion: 4}
      inventory: [{group: '', version: v1, kind: ConfigMap, namespace: default, name: held, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: '', phase: Deleting, status: Terminating, lastAppliedAt: '2027-01-05T17:10:18.590309Z', since: '2027-01-05T17:10:18.830730Z', readyWith: '82986810'}, {group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 1, digest: '', phase: ScheduledForDeletion, status: Current, lastAppliedAt: '2027-01-05T17:10:18.590309Z', since: '2027-01-05T17:10:18.830730Z', readyWith: c0357bd0}]
      state: Deleting
      conditions: [{type: Ready, status: Unknown, reason: DeletionProcessing, lastTransitionTime: '2027-01-05T17:10:18Z', message: ConfigMap default/held is being deleted and waits for its finalizers example.com/hold}]
      cluster: local
      clusterID: 27453630-9e87-45cf-996a-3a07b41f026c
      lastObservedAt: '2027-01-05T17:10:18.862Z'
      existingObjects: {digest: ac8d083099775a68eeeda339ffdc3267, since: '2027-01-05T17:10:18.613536Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: da612a653e511357, target: a8bc1dfa6c70685e5f647dcd05a6f1bd94552ca0a173858b039c025ae39a8bad}
      appliedGeneration: 1
      lastAppliedDigest: e03fb1f11d707bab5462e58b7481685675ba8d775846ff57597ba1e3c15dc9f2
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:10:18Z'
      beforeDeletion: eJzNU0tr3DAQ/ivB56aMJOuVW0guOZQNfeTQ0sNYM9p141jG9m5ZQv57JW2bBkqhkEtvmm/e3zd6bPrxwOOa5mNzcfblsUFK09qn8TYNfShYcxM/jen7yNS8OWtwmobjZiaeswsyQDzwyn8iv/Ovq12Sqd/yshbMSe+MEyAhkkDnuYvCoBPOi2CBVBTRkHBOqxCVM+hJh86oSEFI52Rbqm3ntJ9KsWLc9yOV91UaY799h1MBB1zWyzxwz3RZ20qQ9hzEOeiPwl4IuBDurfagwH8u8SM+cAnb8UC/7GXCUEHiiPthLfi0w6Vi7xnpWJCZQxpDP7xYezNuum8c1qsdjtu6/rLiul/qlPt5zqQXcD8RvmTrw4KbA89zTzUnP5esRvEcRPP05uy1Col/VCiA0rYjEEjATkgIVlgfqGspGgQDyqIKBBStj1lJUKZ1SgSpWozeqr8qdFs2Wta8/l0a9g98NWD/8Bq1Mn/4f6r1NUNp4hnXE/j4gl/GGKNXoNrAxoIjZteRMbEzWrbkupi/gVbA4IGg60K5e3Jag7UWZd14mlPgZenH7fVzXZIxsjGdlZGl7kSuKiOCZ8sBlfCyFVYYh7G17DUYIzuwuYFkjzroeOJnKdyVgXcp3VcSlGJ0aF3U+c+2Wpe4VCk7uZ3P/9d1LEIuS6aygcOeqzcPbyi4VgupQYhYDjl3OfQ/2SpHOe8HXu6eCWxPEmyrctdprPyux6naN2N2DUPz9PQDqe5rYw==
      details: {objects: [{kind: ConfigMap, namespace: default, name: held}]}
      waits: {objects: [{kind: ConfigMap, namespace: default, name: held, message: it is being deleted and waits for its finalizers example.com/hold}]}
      sinceReady: {source: e03fb1f11d707bab5462e58b7481685675ba8d775846ff57597ba1e3c15dc9f2, dropped: [ConfigMap default/held, PersistentVolumeClaim default/data]}
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 27453630-9e87-45cf-996a-3a07b41f026c/default/app, component-operator.cs.sap.com/digest: 8298681020fd1a89ebf16a81891c70d3f1f6d18853cf386a9d5cb63fdc128824}
      name: held
      labels: {component-operator.cs.sap.com/owner-id: 5exokl4ggeub4qiid55d6iyls3ns6cwcwwb7yq5czgubmqssyvpq}
      namespace: default
      uid: d9b7dcfc-a6d4-4450-b5e8-2952571c1a3c
      creationTimestamp: '2027-01-05T17:10:18Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:18Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}, {manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"example.com/hold"': {}}}}}]
      resourceVersion: '30'
      finalizers: [example.com/hold]
      deletionTimestamp: '2027-01-05T17:10:18Z'
      deletionGracePeriodSeconds: 0
    data:
      text: hello
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-ce37f59e-3801-473b-9103-b17096681280
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ce37f59e-3801-473b-9103-b17096681280}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 1a3a0d94-3127-4116-97b4-51110d59773b
      creationTimestamp: '2027-01-05T17:10:17Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"ce37f59e-3801-473b-9103-b17096681280"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 1134290f-00db-4958-88eb-b2a17e64e09e
      creationTimestamp: '2027-01-05T17:10:13Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 27453630-9e87-45cf-996a-3a07b41f026c
      creationTimestamp: '2027-01-05T17:10:13Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 8f00578e-f5a7-449c-a71c-ffb5e916a8a8
      creationTimestamp: '2027-01-05T17:10:13Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/delete-order: '1', component-operator.cs.sap.com/owner-id: 27453630-9e87-45cf-996a-3a07b41f026c/default/app, component-operator.cs.sap.com/digest: c0357bd01ad0e8120c7179cdb4df6a06037a3cd0df79f8100364831c234af973}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: 5exokl4ggeub4qiid55d6iyls3ns6cwcwwb7yq5czgubmqssyvpq}
      namespace: default
      uid: b84b059a-c5f8-4c29-ad31-0e414d973079
      creationTimestamp: '2027-01-05T17:10:18Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/delete-order': {}, 'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:18Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
      resourceVersion: '23'
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 1Gi}}
      volumeMode: Filesystem
    status:
      phase: Bound
      accessModes: [ReadWriteOnce]
      capacity: {storage: 1Gi}
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 76d932e9-1e16-4c36-b83d-feff0b595dbe
      creationTimestamp: '2027-01-05T17:10:18Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:18Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:a8bc1dfa6c70685e5f647dcd05a6f1bd94552ca0a173858b039c025ae39a8bad': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '25'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJjZTM3ZjU5ZS0zODAxLTQ3M2ItOTEwMy1iMTcwOTY2ODEyODAiLCJjbHVzdGVyIjoiMjc0NTM2MzAtOWU4Ny00NWNmLTk5NmEtM2EwN2I0MWYwMjZjIiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTA6MTdaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6ImVhZmZmOTMwMzRjZTY3MDhkZWU4YmQ2NmZiNjUyNGQ4YmYwZDM1MzBlMDkwZDBiYmMyODgyZDg1NTA3NzdhMmEiLCJydWxlc1ZlcnNpb24iOjR9LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZX0=
      objects: eJzFkLFOxDAQRH8lcn3FXUsbGgqUE4hrEMXi3SQLzq5lO0ER4t/JBgXSX0HneTNrjeb50wFqLKxy1sB+djeVu2ufRD+E0B0qBzGGuUlIabGOC0AKVGgjp1/yd3+7ajtG7igXY6a6pGPcxDsL2vtMKXMuJOWiYRyoDsCDBQQGsgBCgU3nCP4HUgtjKMZjD3llDwQ4G0nkVTyHXaVGmtc38qXuQbq12hiXj3eJxwzNRCkxrvZktVTMmU7u61BdO9Tx2qFqlZa7e4j7cXoK+O/jvHwDnSG4Xg==
      a8bc1dfa6c70685e5f647dcd05a6f1bd94552ca0a173858b039c025ae39a8bad: eJyFUD1PwzAQ/SuR5zYoK2sHpgrE0A6I4bBfi8HxGd8FIVX575wTQAxIeHt3z+/jLo6fXuBV3HX3cHFU4gFVImfD7n1wm869xhwaumsLUWQ9cJpG7BLFsRFGKAVSMpIp5MxKagqyYM9j4WyftlxQSbn2Xnqh0tvmKiBBseUaUJvH4GYTzDSioUW0DaTAr+reQ2TPAUtgdw8KxxoVt9nDPRq1QniqHqt7xdsE0RWImdN5UR5uopvtbbq/O//UUXxoGz8jJV6yfJ9jx/kUz3sq/53gdyOTCWbcgvoa2jpPKX0RpJBfe+NEU1I3fwKHN4fO
