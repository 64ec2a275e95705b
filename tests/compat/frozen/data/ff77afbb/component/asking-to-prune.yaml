# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:29.910886+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: e676be9a-3dc0-4d92-89d6-e689f9d216df
      creationTimestamp: '2027-01-05T17:10:26Z'
      generation: 2
      resourceVersion: '33'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:27Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:data.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:27Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {data.yaml: "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n  annotations: {}\n  name: data\nspec:\n  accessModes:\n  - ReadWriteOnce\n  resources:\n    requests:\n      storage: 1Gi\n"}
    status:
      observedGeneration: 2
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--6a20725b734bf6dd8ae4a4e1ed035d2a149c5209dafbce4cd5acbfed3e5b753a
      uid: 723617ef-dd04-435f-b3a0-60b66a47ab1d
      creationTimestamp: '2027-01-05T17:10:27Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:27Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}, 'f:removed.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: 6a20725b734bf6dd8ae4a4e1ed035d2a149c5209dafbce4cd5acbfed3e5b753a
      revision: generation:1
      files: {data.yaml: "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n  annotations: {}\n  name: data\nspec:\n  accessModes:\n  - ReadWriteOnce\n  resources:\n    requests:\n      storage: 1Gi\n", removed.yaml: "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n  annotations: {}\n  name: removed\nspec:\n  accessModes:\n  - ReadWriteOnce\n  resources:\n    requests:\n      storage: 1Gi\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--92c19063902b02e31ae1d110ec3eb1d59ea53a925dda38a7be1a3e3b4e3868ef
      uid: 5e42bd27-bc53-4f73-bd65-47fe3a025480
      creationTimestamp: '2027-01-05T17:10:27Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:27Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '32'
    spec:
      blueprint: app
      digest: 92c19063902b02e31ae1d110ec3eb1d59ea53a925dda38a7be1a3e3b4e3868ef
      revision: generation:2
      files: {data.yaml: "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n  annotations: {}\n  name: data\nspec:\n  accessModes:\n  - ReadWriteOnce\n  resources:\n    requests:\n      storage: 1Gi\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: dae40862-23c9-47f0-a328-832eb54f3cc8
      creationTimestamp: '2027-01-05T17:10:26Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:26Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/prune': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:28Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '38'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      annotations: {component-operator.cs.sap.com/prune: confirm-data}
      labels: {component-operator.cs.sap.com/woken: 1799169027837-795bff2402b6178e}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/92c19063902b02e31ae1d110ec3eb1d59ea53a925dda38a7be1a3e3b4e3868ef', digest: 92c19063902b02e31ae1d110ec3eb1d59ea53a925dda38a7be1a3e3b4e3868ef, revision: 'generation:2'}, digest: ee96e464f512499a09dd8b1b314c3c1388faee7d7fc88311ffefa3a8cc32ee3f}
      lastAttemptedDigest: 92c19063902b02e31ae1d110ec3eb1d59ea53a925dda38a7be1a3e3b4e3868ef
      lastAttemptedRevision: generation:2
      processingDigest: f16d6d4bcd3ac1b0b90a28fdb4f25ee22c2f9401b63e841646944457a4836da6
      revision: 2
      lastProcessingDigest: f16d6d4bcd3ac1b0b90a28fdb4f25ee22c2f9401b63e841646944457a4836da6
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:10:27Z', digest: 0383fba5ec2524437c8afc16b71c9839d6cd44432627ba035a33be4121705ace, result: {values: c286dc845125011f, objects: 76eece6d6848327b, hooks: 33ea8a78f520f455}, processingDigest: f16d6d4bcd3ac1b0b90a28fdb4f25ee22c2f9401b63e841646944457a4836da6, rulesVersion: 4}
      inventory: [{group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: removed, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: '', phase: ScheduledForDeletion, status: Current, lastAppliedAt: '2027-01-05T17:10:27.542277Z', since: '2027-01-05T17:10:27.941061Z', readyWith: 0d9f2b78}, {group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:27.542277Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:10:28Z', message: 'All objects are ready (1). PersistentVolumeClaim default/removed is kept, because a PersistentVolumeClaim cannot be renamed: copy its data to PersistentVolumeClaim default/data. Objects with data need your confirmation before they are pruned: PersistentVolumeClaim default/removed. To review this and decide, run `kubectl component confirm app -n default`. For other options, run `kubectl component why app -n default`'}]
      cluster: local
      clusterID: 14a6c9d9-9a9a-4cab-b406-3c171d2635f9
      lastObservedAt: '2027-01-05T17:10:28.003Z'
      existingObjects: {digest: e3cfec0b2d1746b32a7b2622f3a6f1e2, since: '2027-01-05T17:10:27.560189Z'}
      shortRevisions: {applied: 'generation:2'}
      release: {render: e9decc6c4d379856, target: fa38b7097b7f7a4f3ae0ebcdf64ae369d56f283f83028db6914ad59acb6d2b7a}
      appliedGeneration: 1
      lastAppliedDigest: 92c19063902b02e31ae1d110ec3eb1d59ea53a925dda38a7be1a3e3b4e3868ef
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:10:28Z'
      revisedAt: '2027-01-05T17:10:27Z'
      details: {cause: 'All objects are ready (1). PersistentVolumeClaim default/removed is kept, because a PersistentVolumeClaim cannot be renamed: copy its data to PersistentVolumeClaim default/data. Objects with data need your confirmation before they are pruned: PersistentVolumeClaim default/removed', advice: [{name: confirm, action: 'To review this and decide, run', command: [kubectl, component, confirm, app, -n, default]}, {name: keep-data, action: 'To keep PersistentVolumeClaim default/removed and stop managing it, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, 'component-operator.cs.sap.com/confirm=keep:PersistentVolumeClaim/default/removed@09e0646b']}, {name: confirm-deletion, action: 'To delete PersistentVolumeClaim default/removed with all data, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, component-operator.cs.sap.com/confirm=PersistentVolumeClaim/default/removed@09e0646b], destroysData: true}], objects: [{kind: PersistentVolumeClaim, namespace: default, name: removed}]}
      unconfirmed: [PersistentVolumeClaim/default/removed@09e0646b]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-dae40862-23c9-47f0-a328-832eb54f3cc8
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: dae40862-23c9-47f0-a328-832eb54f3cc8}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 44215258-a775-406b-98df-04e3e5b03515
      creationTimestamp: '2027-01-05T17:10:27Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"dae40862-23c9-47f0-a328-832eb54f3cc8"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: fa070966-f33c-4caa-b816-ecc99c45afaf
      creationTimestamp: '2027-01-05T17:10:24Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 14a6c9d9-9a9a-4cab-b406-3c171d2635f9
      creationTimestamp: '2027-01-05T17:10:24Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 229c19de-7fe6-4f9d-b78d-d13e8dd5f4ed
      creationTimestamp: '2027-01-05T17:10:24Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 14a6c9d9-9a9a-4cab-b406-3c171d2635f9/default/app, component-operator.cs.sap.com/digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: zkg6h32mw75cpasyxpwq65b7aup7n72wx2xos4ctjlo4tpkh3diq}
      namespace: default
      uid: af0dfbae-5abc-4c71-a061-09fb8206e229
      creationTimestamp: '2027-01-05T17:10:27Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:27Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
      resourceVersion: '22'
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 1Gi}}
      volumeMode: Filesystem
    status:
      phase: Bound
      accessModes: [ReadWriteOnce]
      capacity: {storage: 1Gi}
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 14a6c9d9-9a9a-4cab-b406-3c171d2635f9/default/app, component-operator.cs.sap.com/digest: 0d9f2b783a409ceeb6584b4b45078c68d18a4325647df04679c36c749daa8dbc}
      name: removed
      labels: {component-operator.cs.sap.com/owner-id: zkg6h32mw75cpasyxpwq65b7aup7n72wx2xos4ctjlo4tpkh3diq}
      namespace: default
      uid: bcb809ba-ac5c-4437-b8cf-3db509e0646b
      creationTimestamp: '2027-01-05T17:10:27Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:27Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
      resourceVersion: '24'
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
      uid: 3d89f266-7192-4cda-b39c-038e9edd9556
      creationTimestamp: '2027-01-05T17:10:27Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:28Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:fa38b7097b7f7a4f3ae0ebcdf64ae369d56f283f83028db6914ad59acb6d2b7a': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '36'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJkYWU0MDg2Mi0yM2M5LTQ3ZjAtYTMyOC04MzJlYjU0ZjNjYzgiLCJjbHVzdGVyIjoiMTRhNmM5ZDktOWE5YS00Y2FiLWI0MDYtM2MxNzFkMjYzNWY5IiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjEwOjI2WiIsIm9wZXJhdGlvbiI6eyJ0eXBlIjoiVXBncmFkZSIsInN0YWdlIjoiRG9uZSIsInJldmlzaW9uIjoyLCJzdGFydGVkQXQiOiIyMDI3LTAxLTA1VDE3OjEwOjI3WiIsImRpZ2VzdCI6IjAzODNmYmE1ZWMyNTI0NDM3YzhhZmMxNmI3MWM5ODM5ZDZjZDQ0NDMyNjI3YmEwMzVhMzNiZTQxMjE3MDVhY2UiLCJydWxlc1ZlcnNpb24iOjR9LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZX0=
      objects: eJxljrEOwjAMRH+lyswAK2tZmFqBYEEMJnbbQOpESVpUIf6duqiiEpvv3Z11l5cCdD4Zx6WzRg9qm6l9dWL3ZEK1yhR4b4ciIIXRWo8AyVKif/Lr7yYtZTQ1xSRMVB1c52fxMIxylxSiiYk4nZ3tWsotmFYCDC1JACHBrKMH/YVUQWeTcN9AnNiBAAchgbRjbexiUsHF7U465Q1wPU3r/Ph4kThGKHoKweBk9zLLsTj9Rr2vHzjhXvE=
      fa38b7097b7f7a4f3ae0ebcdf64ae369d56f283f83028db6914ad59acb6d2b7a: eJwtjrsOwjAMRX+l8szSlZWBCYEYyoAYjGNQII8SOyxR/50kJdvNPT52gXh/ManAdrgWwNlOnMTGUDN8R9gM8LbBtHRqhSgHnaLLnncOrW+AZ0WDihWqhhCiolZDU5al9gE9N0Fn2ofMTCtMxCKHaLjvhzOjuSSrfAzEcKtoYok5Ue9LTZ/MomsQjQmf3TzuLSz1tQlKpvUhO/ffLTPSegA/MDuF5Qc1j1FC
