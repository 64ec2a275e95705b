# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:30.712037+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 156ce77e-19fd-468a-ba40-1b2c9fccd8cb
      creationTimestamp: '2027-01-05T17:11:28Z'
      generation: 2
      resourceVersion: '34'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:data.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:29Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: f8bd8bc8-471f-41e9-8658-f3b2622adaf1
      creationTimestamp: '2027-01-05T17:11:28Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:28Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}, 'f:removed.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 97223fbc-0053-4f30-b763-d56de4ecb1b7
      creationTimestamp: '2027-01-05T17:11:29Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 068dd92e-e085-4f30-9be5-fbe9708f764e
      creationTimestamp: '2027-01-05T17:11:28Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:28Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:29Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/prune': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '38'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      annotations: {component-operator.cs.sap.com/prune: confirm-data}
      labels: {component-operator.cs.sap.com/woken: 1799169089249-70d54c63fe613445}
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
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:11:29Z', digest: 0383fba5ec2524437c8afc16b71c9839d6cd44432627ba035a33be4121705ace, processingDigest: f16d6d4bcd3ac1b0b90a28fdb4f25ee22c2f9401b63e841646944457a4836da6, rulesVersion: 2}
      inventory: [{group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: removed, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: '', phase: ScheduledForDeletion, status: Current, lastAppliedAt: '2027-01-05T17:11:29.151885Z', since: '2027-01-05T17:11:29.267574Z'}, {group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:29.151885Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:11:29Z', message: 'All objects are ready (1). PersistentVolumeClaim default/removed is kept, because a PersistentVolumeClaim cannot be renamed: copy its data to PersistentVolumeClaim default/data. Objects with data need your confirmation before they are pruned: PersistentVolumeClaim default/removed. To keep PersistentVolumeClaim default/removed and stop managing it, run `kubectl annotate persistentvolumeclaim/removed -n default --overwrite component-operator.cs.sap.com/delete-policy=orphan`. For other options, run `kubectl component why app -n default`'}]
      cluster: local
      clusterID: b7817fc9-d9c6-4e0f-a32b-545e3e631994
      lastObservedAt: '2027-01-05T17:11:29.274Z'
      existingObjects: {digest: 1d9857a29555c6f454b2b52ca8851cb0, since: '2027-01-05T17:11:29.158317Z'}
      shortRevisions: {applied: 'generation:2'}
      release: {render: e9decc6c4d379856, target: fa38b7097b7f7a4f3ae0ebcdf64ae369d56f283f83028db6914ad59acb6d2b7a}
      appliedGeneration: 1
      lastAppliedDigest: 92c19063902b02e31ae1d110ec3eb1d59ea53a925dda38a7be1a3e3b4e3868ef
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:11:29Z'
      revisedAt: '2027-01-05T17:11:29Z'
      details: {cause: 'All objects are ready (1). PersistentVolumeClaim default/removed is kept, because a PersistentVolumeClaim cannot be renamed: copy its data to PersistentVolumeClaim default/data. Objects with data need your confirmation before they are pruned: PersistentVolumeClaim default/removed', advice: [{name: orphan-object, action: 'To keep PersistentVolumeClaim default/removed and stop managing it, run', command: [kubectl, annotate, persistentvolumeclaim/removed, -n, default, --overwrite, component-operator.cs.sap.com/delete-policy=orphan]}, {name: confirm-deletion, action: 'To delete PersistentVolumeClaim default/removed with all data, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, component-operator.cs.sap.com/confirm=PersistentVolumeClaim/default/removed@08dd1374], destroysData: true}], objects: [{kind: PersistentVolumeClaim, namespace: default, name: removed}]}
      unconfirmed: [PersistentVolumeClaim/default/removed@08dd1374]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-068dd92e-e085-4f30-9be5-fbe9708f764e
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 068dd92e-e085-4f30-9be5-fbe9708f764e}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 6bbfd7f0-e000-4167-a908-026fe9146595
      creationTimestamp: '2027-01-05T17:11:28Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"068dd92e-e085-4f30-9be5-fbe9708f764e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: a2f583c1-83e3-4431-abe1-745edabe4ce7
      creationTimestamp: '2027-01-05T17:11:28Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: b7817fc9-d9c6-4e0f-a32b-545e3e631994
      creationTimestamp: '2027-01-05T17:11:28Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: c93e628e-f3c3-44d1-8367-d43af2dc91f1
      creationTimestamp: '2027-01-05T17:11:28Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: b7817fc9-d9c6-4e0f-a32b-545e3e631994/default/app, component-operator.cs.sap.com/digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: 4y6qzov4xj2mkrcqhwsoeebkortdj2wlwotxqdlfhkqlmtqyxipq}
      namespace: default
      uid: c5f2a58c-24c3-425d-aac4-fc689b953d3e
      creationTimestamp: '2027-01-05T17:11:29Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:29Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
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
      annotations: {component-operator.cs.sap.com/owner-id: b7817fc9-d9c6-4e0f-a32b-545e3e631994/default/app, component-operator.cs.sap.com/digest: 0d9f2b783a409ceeb6584b4b45078c68d18a4325647df04679c36c749daa8dbc}
      name: removed
      labels: {component-operator.cs.sap.com/owner-id: 4y6qzov4xj2mkrcqhwsoeebkortdj2wlwotxqdlfhkqlmtqyxipq}
      namespace: default
      uid: 04bd907d-2ab0-4563-8364-7dad08dd1374
      creationTimestamp: '2027-01-05T17:11:29Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:29Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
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
      uid: 42a00c96-587b-4285-b2ce-16e3d9f5d8df
      creationTimestamp: '2027-01-05T17:11:29Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:29Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:fa38b7097b7f7a4f3ae0ebcdf64ae369d56f283f83028db6914ad59acb6d2b7a': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '36'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIwNjhkZDkyZS1lMDg1LTRmMzAtOWJlNS1mYmU5NzA4Zjc2NGUiLCJjbHVzdGVyIjoiYjc4MTdmYzktZDljNi00ZTBmLWEzMmItNTQ1ZTNlNjMxOTk0IiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjExOjI4WiIsIm9wZXJhdGlvbiI6eyJ0eXBlIjoiVXBncmFkZSIsInN0YWdlIjoiRG9uZSIsInJldmlzaW9uIjoyLCJzdGFydGVkQXQiOiIyMDI3LTAxLTA1VDE3OjExOjI5WiIsImRpZ2VzdCI6IjAzODNmYmE1ZWMyNTI0NDM3YzhhZmMxNmI3MWM5ODM5ZDZjZDQ0NDMyNjI3YmEwMzVhMzNiZTQxMjE3MDVhY2UiLCJydWxlc1ZlcnNpb24iOjJ9fQ==
      objects: eJxljrEOwjAMRH+lyswAK2tZmFqBYEEMJnbbQOpESVpUIf6duqiiEpvv3Z11l5cCdD4Zx6WzRg9qm6l9dWL3ZEK1yhR4b4ciIIXRWo8AyVKif/Lr7yYtZTQ1xSRMVB1c52fxMIxylxSiiYk4nZ3tWsotmFYCDC1JACHBrKMH/YVUQWeTcN9AnNiBAAchgbRjbexiUsHF7U465Q1wPU3r/Ph4kThGKHoKweBk9zLLsTj9Rr2vHzjhXvE=
      fa38b7097b7f7a4f3ae0ebcdf64ae369d56f283f83028db6914ad59acb6d2b7a: eJwtjrsOwjAMRX+l8szSlZWBCYEYyoAYjGNQII8SOyxR/50kJdvNPT52gXh/ManAdrgWwNlOnMTGUDN8R9gM8LbBtHRqhSgHnaLLnncOrW+AZ0WDihWqhhCiolZDU5al9gE9N0Fn2ofMTCtMxCKHaLjvhzOjuSSrfAzEcKtoYok5Ue9LTZ/MomsQjQmf3TzuLSz1tQlKpvUhO/ffLTPSegA/MDuF5Qc1j1FC
