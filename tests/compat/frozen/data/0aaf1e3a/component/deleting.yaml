# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:52.208865+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: ca733046-6827-4883-9d93-6406452a41a9
      creationTimestamp: '2027-01-05T17:10:50Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:data.yaml': {}, 'f:held.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:50Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 19d63eb1-e323-4055-828d-9f9d7c300571
      creationTimestamp: '2027-01-05T17:10:50Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}, 'f:held.yaml': {}}, 'f:revision': {}}}}]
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
      uid: d3dd6fbd-7088-44f6-a8e3-b3591816ccaf
      creationTimestamp: '2027-01-05T17:10:50Z'
      generation: 2
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:50Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      deletionTimestamp: '2027-01-05T17:10:50Z'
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
      operation: {type: Delete, stage: Objects, revision: 1, digest: eafff93034ce6708dee8bd66fb6524d8bf0d3530e090d0bbc2882d8550777a2a, processingDigest: d2ffe66b72fe25b1e8b2fa09e7eca3192417168af47e950662b07d0b2e9a5c5f, rulesVersion: 3}
      inventory: [{group: '', version: v1, kind: ConfigMap, namespace: default, name: held, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: '', phase: Deleting, status: Terminating, lastAppliedAt: '2027-01-05T17:10:50.600952Z', since: '2027-01-05T17:10:50.774613Z', readyWith: '82986810'}, {group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 1, digest: '', phase: ScheduledForDeletion, status: Current, lastAppliedAt: '2027-01-05T17:10:50.600952Z', since: '2027-01-05T17:10:50.774613Z', readyWith: c0357bd0}]
      state: Deleting
      conditions: [{type: Ready, status: Unknown, reason: DeletionProcessing, lastTransitionTime: '2027-01-05T17:10:50Z', message: ConfigMap default/held is being deleted and waits for its finalizers example.com/hold}]
      cluster: local
      clusterID: b8ced674-4a65-41ef-bfb6-a15d80331e24
      lastObservedAt: '2027-01-05T17:10:50.784Z'
      existingObjects: {digest: f73f3feb69a502f594afa5a75489fba2, since: '2027-01-05T17:10:50.609677Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: da612a653e511357, target: a8bc1dfa6c70685e5f647dcd05a6f1bd94552ca0a173858b039c025ae39a8bad}
      appliedGeneration: 1
      lastAppliedDigest: e03fb1f11d707bab5462e58b7481685675ba8d775846ff57597ba1e3c15dc9f2
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:10:50Z'
      beforeDeletion: eJzNkztvHSEQhf+KtbUdDbC83Fl24yK6Vh4uEqUYmOF6kzW72seNriz/98A6cSxFkSK5Scd8wMA5Bx6aLh84L8N0bM5PPj80SMO4dEO+GfouVtZcp495+J6ZmtOTBsexP+4m4qlMQQHEPS/8J/m9/2qr62bq9jwvlTnpnXECJCQS6DyHJAw64byIFkglkQwJ57SKSTmDnnQMRiWKQjon29ptPw3rWJvV4luXqY4vh5y6/VscK+xxXi7KhTumi+1YCdKegTgD/UHYcwHnGt4YAK/lp7o+4z3XZXfc0696HjFukDjh2i+Vj3c4b+wdIx0rmTgOOXb9C9m7vAtfOS6Xd5j3m/x5wWWdt1uu01RMr3AdCV+69X7G3YGnqaNtTxnOJY06cxDN4+nJaxMS/5hQBKVtIBBIwE5IiFZYHym0lAyCAWVRRQJK1qeSJCjTOiWiVC0mb9VfE7qpiualyL8d+vWeL3vs7l+TVvEP/8+0vhQ0jDzh8gQfXvjLmFLyClQb2VhwxOwCGZOC0bIlF1L5BloBgweCEGJ99+S0Bmstyk3xOA2R57nL+6vnviRTYmOClYmlDqJ0lQnBs+WISnjZCiuMw9Ra9hqMkQFsOUCyRx11evLn0P3UUZ/LtPY83z5LU0/m7DdPr4a8KV+O41Zf5zLV983j4w8Vck9S
      details: {objects: [{kind: ConfigMap, namespace: default, name: held}]}
      waits: {objects: [{kind: ConfigMap, namespace: default, name: held, message: it is being deleted and waits for its finalizers example.com/hold}]}
      sinceReady: {source: e03fb1f11d707bab5462e58b7481685675ba8d775846ff57597ba1e3c15dc9f2, dropped: [ConfigMap default/held, PersistentVolumeClaim default/data]}
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: b8ced674-4a65-41ef-bfb6-a15d80331e24/default/app, component-operator.cs.sap.com/digest: 8298681020fd1a89ebf16a81891c70d3f1f6d18853cf386a9d5cb63fdc128824}
      name: held
      labels: {component-operator.cs.sap.com/owner-id: rh27avebfcmkc53enrlcjvkto4tlrflv5ttycdls3hkfaaw26xwa}
      namespace: default
      uid: 02e0cd73-93aa-4be0-805d-60f0c445371c
      creationTimestamp: '2027-01-05T17:10:50Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:50Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}, {manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"example.com/hold"': {}}}}}]
      resourceVersion: '30'
      finalizers: [example.com/hold]
      deletionTimestamp: '2027-01-05T17:10:50Z'
      deletionGracePeriodSeconds: 0
    data:
      text: hello
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-d3dd6fbd-7088-44f6-a8e3-b3591816ccaf
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: d3dd6fbd-7088-44f6-a8e3-b3591816ccaf}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 0d042c6d-6c1d-427f-b0ea-b8727f04974e
      creationTimestamp: '2027-01-05T17:10:50Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"d3dd6fbd-7088-44f6-a8e3-b3591816ccaf"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: fc7a9b00-b2cc-4a45-81a7-3fed9cd8db97
      creationTimestamp: '2027-01-05T17:10:49Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: b8ced674-4a65-41ef-bfb6-a15d80331e24
      creationTimestamp: '2027-01-05T17:10:49Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 5a339457-8e71-475a-9c45-8fdc9cd9ed0a
      creationTimestamp: '2027-01-05T17:10:49Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/delete-order: '1', component-operator.cs.sap.com/owner-id: b8ced674-4a65-41ef-bfb6-a15d80331e24/default/app, component-operator.cs.sap.com/digest: c0357bd01ad0e8120c7179cdb4df6a06037a3cd0df79f8100364831c234af973}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: rh27avebfcmkc53enrlcjvkto4tlrflv5ttycdls3hkfaaw26xwa}
      namespace: default
      uid: deb48d1b-6e27-4082-9919-15fc14f6e8b6
      creationTimestamp: '2027-01-05T17:10:50Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/delete-order': {}, 'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:50Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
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
      uid: 8b8fc493-30e4-47fe-aac9-124cc390d72f
      creationTimestamp: '2027-01-05T17:10:50Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:50Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:a8bc1dfa6c70685e5f647dcd05a6f1bd94552ca0a173858b039c025ae39a8bad': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '25'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJkM2RkNmZiZC03MDg4LTQ0ZjYtYThlMy1iMzU5MTgxNmNjYWYiLCJjbHVzdGVyIjoiYjhjZWQ2NzQtNGE2NS00MWVmLWJmYjYtYTE1ZDgwMzMxZTI0IiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTA6NTBaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6ImVhZmZmOTMwMzRjZTY3MDhkZWU4YmQ2NmZiNjUyNGQ4YmYwZDM1MzBlMDkwZDBiYmMyODgyZDg1NTA3NzdhMmEiLCJydWxlc1ZlcnNpb24iOjN9LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZX0=
      objects: eJzFkLFOxDAQRH8lcn3FXUsbGgqUE4hrEMXi3SQLzq5lO0ER4t/JBgXSX0HneTNrjeb50wFqLKxy1sB+djeVu2ufRD+E0B0qBzGGuUlIabGOC0AKVGgjp1/yd3+7ajtG7igXY6a6pGPcxDsL2vtMKXMuJOWiYRyoDsCDBQQGsgBCgU3nCP4HUgtjKMZjD3llDwQ4G0nkVTyHXaVGmtc38qXuQbq12hiXj3eJxwzNRCkxrvZktVTMmU7u61BdO9Tx2qFqlZa7e4j7cXoK+O/jvHwDnSG4Xg==
      a8bc1dfa6c70685e5f647dcd05a6f1bd94552ca0a173858b039c025ae39a8bad: eJyFUD1PwzAQ/SuR5zYoK2sHpgrE0A6I4bBfi8HxGd8FIVX575wTQAxIeHt3z+/jLo6fXuBV3HX3cHFU4gFVImfD7n1wm869xhwaumsLUWQ9cJpG7BLFsRFGKAVSMpIp5MxKagqyYM9j4WyftlxQSbn2Xnqh0tvmKiBBseUaUJvH4GYTzDSioUW0DaTAr+reQ2TPAUtgdw8KxxoVt9nDPRq1QniqHqt7xdsE0RWImdN5UR5uopvtbbq/O//UUXxoGz8jJV6yfJ9jx/kUz3sq/53gdyOTCWbcgvoa2jpPKX0RpJBfe+NEU1I3fwKHN4fO
