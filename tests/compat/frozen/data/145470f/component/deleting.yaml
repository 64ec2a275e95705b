# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:22.788841+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: e8ddc502-1b2c-4089-aae2-8216de2c92de
      creationTimestamp: '2027-01-05T17:11:20Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:20Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:data.yaml': {}, 'f:held.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:20Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: a2358522-746b-4396-9429-13173a384ce4
      creationTimestamp: '2027-01-05T17:11:21Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:21Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}, 'f:held.yaml': {}}, 'f:revision': {}}}}]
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
      uid: ce3370e0-3e5c-4abe-b5f6-d9b0995a7476
      creationTimestamp: '2027-01-05T17:11:20Z'
      generation: 2
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:20Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:21Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      deletionTimestamp: '2027-01-05T17:11:21Z'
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
      operation: {type: Delete, stage: Objects, revision: 1, digest: eafff93034ce6708dee8bd66fb6524d8bf0d3530e090d0bbc2882d8550777a2a, processingDigest: d2ffe66b72fe25b1e8b2fa09e7eca3192417168af47e950662b07d0b2e9a5c5f, rulesVersion: 2}
      inventory: [{group: '', version: v1, kind: ConfigMap, namespace: default, name: held, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: '', phase: Deleting, status: Terminating, lastAppliedAt: '2027-01-05T17:11:21.216463Z', since: '2027-01-05T17:11:21.436380Z'}, {group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 1, digest: '', phase: ScheduledForDeletion, status: Current, lastAppliedAt: '2027-01-05T17:11:21.216463Z', since: '2027-01-05T17:11:21.436380Z'}]
      state: Deleting
      conditions: [{type: Ready, status: Unknown, reason: DeletionProcessing, lastTransitionTime: '2027-01-05T17:11:21Z', message: ConfigMap default/held is being deleted and waits for its finalizers example.com/hold}]
      cluster: local
      clusterID: 0fa3378f-3532-44f5-b813-2dc3f969ceb5
      lastObservedAt: '2027-01-05T17:11:21.439Z'
      existingObjects: {digest: b40a7cf68d61db831cfb965c0d770eee, since: '2027-01-05T17:11:21.220468Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: da612a653e511357, target: a8bc1dfa6c70685e5f647dcd05a6f1bd94552ca0a173858b039c025ae39a8bad}
      appliedGeneration: 1
      lastAppliedDigest: e03fb1f11d707bab5462e58b7481685675ba8d775846ff57597ba1e3c15dc9f2
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:21Z'
      beforeDeletion: eJzNk8tuHCEQRX/F6rUdFdDNY3bWeONFNFYeXiTKoqCKcSdtutWPiUaj+fdAO3EsRZEieZMddYCCey+cqjYdOM39eKw2F59PFVI/zG2f7vquDYVVt/Fj6r8npuryosJh6I67kXjMU5ABcccz/0l+779Z67KZ2j1Pc2FWOqutAAmRBFrHPgqNVlgnggFSUURNwtpGhaisRkdN8FpFCkJaK+vSbT/2y1CaleJbm6iMt32K7f4tDgV2OM3X+cIt0/V6rARprkBcQfNBmI0QGyneSKFrrT6V9QkfuSx74I5+1dOAYYXEEZduLnx4wGll7xjpWMjIoU+h7V7I3qWd/8ph3j5g2q/ypxnnZVpvuYxjNr3AZSB86db7CXcHHseW1j15OOU0ysxBVOfLi9cmJP4xoQCqMZ5AIAFbISEYYVwgX1PUCBqUQRUIKBoXc5KgdG2VCFLVGJ1Rf03oriia5iz/vu+WR9522D6+Jq3sH/6faX3JqB94xPkJnl74yxhjdApUHVgbsMRsPWkdvW5kTdbH/A0aBQwOCLwP5d2TbRowxqBcFQ9jH3ia2rS/ee5LMkbW2hsZWTZe5K4yIjg2HFAJJ2thhLYYa8OuAa2lB5MPkOywCU188ufQ/tRRnsu4dDzdP0uTT+bsV09v+rQqn4/DWt+mPNV11fn8AxA3T08=
      details: {objects: [{kind: ConfigMap, namespace: default, name: held}]}
      waits: {objects: [{kind: ConfigMap, namespace: default, name: held, message: it is being deleted and waits for its finalizers example.com/hold}]}
      sinceReady: {source: e03fb1f11d707bab5462e58b7481685675ba8d775846ff57597ba1e3c15dc9f2, dropped: [ConfigMap default/held, PersistentVolumeClaim default/data]}
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 0fa3378f-3532-44f5-b813-2dc3f969ceb5/default/app, component-operator.cs.sap.com/digest: 8298681020fd1a89ebf16a81891c70d3f1f6d18853cf386a9d5cb63fdc128824}
      name: held
      labels: {component-operator.cs.sap.com/owner-id: cxxl6e7tctvxxdbnm2l6xq5llopvndglmhh3ikrokiv3khlmjbiq}
      namespace: default
      uid: 9caf03ad-b108-4fe4-9f5d-0fc90526372f
      creationTimestamp: '2027-01-05T17:11:21Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:21Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}, {manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"example.com/hold"': {}}}}}]
      resourceVersion: '30'
      finalizers: [example.com/hold]
      deletionTimestamp: '2027-01-05T17:11:21Z'
      deletionGracePeriodSeconds: 0
    data:
      text: hello
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-ce3370e0-3e5c-4abe-b5f6-d9b0995a7476
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ce3370e0-3e5c-4abe-b5f6-d9b0995a7476}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 4fa2dcc9-9baa-4dd9-bfd9-8c3019d5d4c8
      creationTimestamp: '2027-01-05T17:11:21Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"ce3370e0-3e5c-4abe-b5f6-d9b0995a7476"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 70721a1c-5ca1-4e07-8f31-d4f32dd9779c
      creationTimestamp: '2027-01-05T17:11:20Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 0fa3378f-3532-44f5-b813-2dc3f969ceb5
      creationTimestamp: '2027-01-05T17:11:20Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 9ea9f9f6-cbbc-4db8-8bf4-8724fde3661c
      creationTimestamp: '2027-01-05T17:11:20Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/delete-order: '1', component-operator.cs.sap.com/owner-id: 0fa3378f-3532-44f5-b813-2dc3f969ceb5/default/app, component-operator.cs.sap.com/digest: c0357bd01ad0e8120c7179cdb4df6a06037a3cd0df79f8100364831c234af973}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: cxxl6e7tctvxxdbnm2l6xq5llopvndglmhh3ikrokiv3khlmjbiq}
      namespace: default
      uid: ec0d751c-6c25-4b9f-99e6-f0c1e84a0b0f
      creationTimestamp: '2027-01-05T17:11:21Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/delete-order': {}, 'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:21Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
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
      uid: 077d7792-abd8-4647-ad7d-efe0cc08ef3e
      creationTimestamp: '2027-01-05T17:11:21Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:21Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:a8bc1dfa6c70685e5f647dcd05a6f1bd94552ca0a173858b039c025ae39a8bad': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '25'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJjZTMzNzBlMC0zZTVjLTRhYmUtYjVmNi1kOWIwOTk1YTc0NzYiLCJjbHVzdGVyIjoiMGZhMzM3OGYtMzUzMi00NGY1LWI4MTMtMmRjM2Y5NjljZWI1IiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTE6MjBaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6ImVhZmZmOTMwMzRjZTY3MDhkZWU4YmQ2NmZiNjUyNGQ4YmYwZDM1MzBlMDkwZDBiYmMyODgyZDg1NTA3NzdhMmEiLCJydWxlc1ZlcnNpb24iOjJ9fQ==
      objects: eJzFkLFOxDAQRH8lcn3FXUsbGgqUE4hrEMXi3SQLzq5lO0ER4t/JBgXSX0HneTNrjeb50wFqLKxy1sB+djeVu2ufRD+E0B0qBzGGuUlIabGOC0AKVGgjp1/yd3+7ajtG7igXY6a6pGPcxDsL2vtMKXMuJOWiYRyoDsCDBQQGsgBCgU3nCP4HUgtjKMZjD3llDwQ4G0nkVTyHXaVGmtc38qXuQbq12hiXj3eJxwzNRCkxrvZktVTMmU7u61BdO9Tx2qFqlZa7e4j7cXoK+O/jvHwDnSG4Xg==
      a8bc1dfa6c70685e5f647dcd05a6f1bd94552ca0a173858b039c025ae39a8bad: eJyFUD1PwzAQ/SuR5zYoK2sHpgrE0A6I4bBfi8HxGd8FIVX575wTQAxIeHt3z+/jLo6fXuBV3HX3cHFU4gFVImfD7n1wm869xhwaumsLUWQ9cJpG7BLFsRFGKAVSMpIp5MxKagqyYM9j4WyftlxQSbn2Xnqh0tvmKiBBseUaUJvH4GYTzDSioUW0DaTAr+reQ2TPAUtgdw8KxxoVt9nDPRq1QniqHqt7xdsE0RWImdN5UR5uopvtbbq/O//UUXxoGz8jJV6yfJ9jx/kUz3sq/53gdyOTCWbcgvoa2jpPKX0RpJBfe+NEU1I3fwKHN4fO
