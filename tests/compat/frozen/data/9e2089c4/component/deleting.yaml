# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:49:51.452108+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 98d5dbec-39e0-4fb6-814f-eabaa8f4a38f
      creationTimestamp: '2027-01-09T18:49:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:data.yaml': {}, 'f:held.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '16'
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
      uid: e80ba14a-d126-452a-a3cf-8a4232999806
      creationTimestamp: '2027-01-09T18:49:38Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}, 'f:held.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 9442f0c6-b159-46eb-a26c-228c2f9f641e
      creationTimestamp: '2027-01-09T18:49:36Z'
      generation: 2
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      deletionTimestamp: '2027-01-09T18:49:45Z'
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
      operation: {type: Delete, stage: Objects, revision: 1, digest: eafff93034ce6708dee8bd66fb6524d8bf0d3530e090d0bbc2882d8550777a2a, result: {values: c286dc845125011f, objects: 3896a88be1ce95d6, hooks: 33ea8a78f520f455}, processingDigest: d2ffe66b72fe25b1e8b2fa09e7eca3192417168af47e950662b07d0b2e9a5c5f, rulesVersion: 5}
      inventory: [{group: '', version: v1, kind: ConfigMap, namespace: default, name: held, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: '', phase: Deleting, status: Terminating, lastAppliedAt: '2027-01-09T18:49:41.687886Z', since: '2027-01-09T18:49:46.010635Z', settled: true, readyWith: '82986810'}, {group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 1, digest: '', phase: ScheduledForDeletion, status: Current, lastAppliedAt: '2027-01-09T18:49:41.687886Z', since: '2027-01-09T18:49:46.010635Z', settled: true, readyWith: c0357bd0}]
      state: Deleting
      conditions: [{type: Ready, status: Unknown, reason: DeletionProcessing, lastTransitionTime: '2027-01-09T18:49:46Z', message: ConfigMap default/held is being deleted and waits for its finalizers example.com/hold}]
      cluster: local
      clusterID: e8f2d14e-1181-4d9f-901d-f3c4bec54681
      lastObservedAt: '2027-01-09T18:49:46.410Z'
      existingObjects: {digest: fcaec2845071c411c0f9bbcf4e6c910e, since: '2027-01-09T18:49:41.953725Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: da612a653e511357, target: 1e912551560abdeba40a86e730f57f87a79ed6edef64795a2dae4f6dd6ccc088}
      appliedGeneration: 1
      lastAppliedDigest: e03fb1f11d707bab5462e58b7481685675ba8d775846ff57597ba1e3c15dc9f2
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-09T18:49:44Z'
      beforeDeletion: eJzNU8lqHDEQ/RXTZztoaW1zM/bFhzAmiw8JOZRUpZmO262mlwmD8b9H0iS2IQQCvuSmerW/V3psuuFAw5KmY7M5+/rYAKZx6dJwm/ouFKy5iZ+H9GMgbM7PGhjH/ridkKbsYhlA6mmhP5GX/Otql2TsdjQvBbPCWW05EywiB+vIR67Bcut4MAxl5FEjt1bJEKXV4FAFr2XEwIW1oi3VdlNax1KsGPfdgOV9lYbY7d7DWMAe5uUyD9wRXta2gglzwfgFc5+43bRu0/J32hpr9ZcSP8ADlbA99fjbnkcIFUSKsPZLwcc9zBX7QIDHgkwU0hC6/tXa22Hrv1NYrvYw7Or68wLLOtcp12nKpBdwHRFes/Vxhu2BpqnDmpOfc1ajeA68eTo/e6tC/B8VCkwq45FxQEaWCxYMNy6gbzFqYJpJAzIgw2hczEoyqVsreRCyheiM/KtCt2Wjecnr36V+faCrHrqHt6iV+YP/U61vGUojTbCcwMdX/BLEGJ1ksg2kDbNIZD1qHb1WokXrY/4GSjJijiHzPpS7R6sUM8aAqBuPUwo0z92wu36uiyJG0tobEUkoz3NVEYE5MhRAcidabri2EFtDTjGthWcmNxDkQAUVT/zMhbsy8D6l+0qClAQWjI0q/9lWqRKXKmUnt3X5/1pPPOSyqCsb0K9UvXl4jcG2igvFOI/lkHOXQ/eLrXKU09rTfPdMoDpJsKvKXaeh8rscx2rfDNnV983T009Yymug
      details: {objects: [{kind: ConfigMap, namespace: default, name: held}]}
      waits: {objects: [{kind: ConfigMap, namespace: default, name: held, message: it is being deleted and waits for its finalizers example.com/hold}]}
      sinceReady: {source: e03fb1f11d707bab5462e58b7481685675ba8d775846ff57597ba1e3c15dc9f2, dropped: [ConfigMap default/held, PersistentVolumeClaim default/data]}
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: e8f2d14e-1181-4d9f-901d-f3c4bec54681/default/app, component-operator.cs.sap.com/digest: 8298681020fd1a89ebf16a81891c70d3f1f6d18853cf386a9d5cb63fdc128824}
      name: held
      labels: {component-operator.cs.sap.com/owner-id: wjlnfujwzjhgy5kwhp356wm7ttvf2kdgj4veo7t6tz3ctizag7aa}
      namespace: default
      uid: 4241b8dc-5774-4790-a134-37eeeaaa7c80
      creationTimestamp: '2027-01-09T18:49:41Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T18:49:41Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}, {manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:49:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"example.com/hold"': {}}}}}]
      resourceVersion: '30'
      finalizers: [example.com/hold]
      deletionTimestamp: '2027-01-09T18:49:46Z'
      deletionGracePeriodSeconds: 0
    data:
      text: hello
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-9442f0c6-b159-46eb-a26c-228c2f9f641e
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 9442f0c6-b159-46eb-a26c-228c2f9f641e}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 4f226c49-631b-4520-b6f0-47f3dec66c83
      creationTimestamp: '2027-01-09T18:49:37Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:49:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"9442f0c6-b159-46eb-a26c-228c2f9f641e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '15'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: cf1a3b0e-6083-4350-9f56-146eb86e4eec
      creationTimestamp: '2027-01-09T18:48:44Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:48:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: e8f2d14e-1181-4d9f-901d-f3c4bec54681
      creationTimestamp: '2027-01-09T18:48:44Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:48:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: d676d9f4-0446-4a53-aca8-22fe981b0c43
      creationTimestamp: '2027-01-09T18:48:44Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:48:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/delete-order: '1', component-operator.cs.sap.com/owner-id: e8f2d14e-1181-4d9f-901d-f3c4bec54681/default/app, component-operator.cs.sap.com/digest: c0357bd01ad0e8120c7179cdb4df6a06037a3cd0df79f8100364831c234af973}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: wjlnfujwzjhgy5kwhp356wm7ttvf2kdgj4veo7t6tz3ctizag7aa}
      namespace: default
      uid: cd351f55-4c4a-4e85-9e1d-ad00fba4618a
      creationTimestamp: '2027-01-09T18:49:41Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T18:49:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/delete-order': {}, 'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-09T18:49:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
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
      uid: 28a7f10e-41ad-4b26-9e56-2a4dd16d9d53
      creationTimestamp: '2027-01-09T18:49:41Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:49:44Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:1e912551560abdeba40a86e730f57f87a79ed6edef64795a2dae4f6dd6ccc088': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '25'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI5NDQyZjBjNi1iMTU5LTQ2ZWItYTI2Yy0yMjhjMmY5ZjY0MWUiLCJjbHVzdGVyIjoiZThmMmQxNGUtMTE4MS00ZDlmLTkwMWQtZjNjNGJlYzU0NjgxIiwiY3JlYXRlZCI6IjIwMjctMDEtMDlUMTg6NDk6MzZaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6ImVhZmZmOTMwMzRjZTY3MDhkZWU4YmQ2NmZiNjUyNGQ4YmYwZDM1MzBlMDkwZDBiYmMyODgyZDg1NTA3NzdhMmEiLCJydWxlc1ZlcnNpb24iOjV9LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZX0=
      objects: eJzFkLFOxDAQRH8lcn3FXUsbGgqUE4hrEMXi3SQLzq5lO0ER4t/JBgXSX0HneTNrjeb50wFqLKxy1sB+djeVu2ufRD+E0B0qBzGGuUlIabGOC0AKVGgjp1/yd3+7ajtG7igXY6a6pGPcxDsL2vtMKXMuJOWiYRyoDsCDBQQGsgBCgU3nCP4HUgtjKMZjD3llDwQ4G0nkVTyHXaVGmtc38qXuQbq12hiXj3eJxwzNRCkxrvZktVTMmU7u61BdO9Tx2qFqlZa7e4j7cXoK+O/jvHwDnSG4Xg==
      1e912551560abdeba40a86e730f57f87a79ed6edef64795a2dae4f6dd6ccc088: eJyFkL1OAzEQhF8lcp0EpaVNQRWBKJICoWix5xKDz2u8e4AU5d1Z30GgQMLd7M83Oz45fnqGV3HXs4eToxK3qBI5m3ZvKzefuZeYQ1N3rSGKrFtOQ491oti3gR5KgZRsyAg5s5IaQUbtuS+cbWnBBZWU69LLUqgsrXMVkKBYcA2ozWPlzgbM1KOpEdoKUuAnuvcQ2XDAeLC7B4VdjYrb7OEebbRCeKgek3vF6wDRSYiZ02Ekr26iO9ubz/7OfImj+NBWPiIlHm/5/o415y4eNlT++4LfiQwTzLgd6mto7Tyk9DUghfyUGx0NSRtY4Ct030VbvNAKibxz/SkcSfYdV8RD3k8brdVREpw/AbUAn6Y=
