# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:00.763924+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 5d3ffbf4-3683-43c8-9bb7-dd3b3135b671
      creationTimestamp: '2027-01-05T17:10:58Z'
      generation: 2
      resourceVersion: '34'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:58Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:data.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:58Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 1f858f83-63ae-4da1-a314-d34cbf200cfc
      creationTimestamp: '2027-01-05T17:10:58Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:58Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}, 'f:removed.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 353f574c-b093-4e64-804e-818feb83cbbd
      creationTimestamp: '2027-01-05T17:10:58Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:58Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '31'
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
      uid: 705d6ee8-370e-4fdf-bcf1-44ecd5959729
      creationTimestamp: '2027-01-05T17:10:58Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:58Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/prune': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '38'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      annotations: {component-operator.cs.sap.com/prune: confirm-data}
      labels: {component-operator.cs.sap.com/woken: 1799169058966-c2f5d0a9c97b055b}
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
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:10:58Z', digest: 0383fba5ec2524437c8afc16b71c9839d6cd44432627ba035a33be4121705ace, processingDigest: f16d6d4bcd3ac1b0b90a28fdb4f25ee22c2f9401b63e841646944457a4836da6, rulesVersion: 3}
      inventory: [{group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: removed, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: '', phase: ScheduledForDeletion, status: Current, lastAppliedAt: '2027-01-05T17:10:58.741871Z', since: '2027-01-05T17:10:59.025353Z', readyWith: 0d9f2b78}, {group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:58.741871Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:10:59Z', message: 'All objects are ready (1). PersistentVolumeClaim default/removed is kept, because a PersistentVolumeClaim cannot be renamed: copy its data to PersistentVolumeClaim default/data. Objects with data need your confirmation before they are pruned: PersistentVolumeClaim default/removed. To review this and decide, run `kubectl component confirm app -n default`. For other options, run `kubectl component why app -n default`'}]
      cluster: local
      clusterID: 357f082a-6785-4af4-a922-21f7faf214a0
      lastObservedAt: '2027-01-05T17:10:59.045Z'
      existingObjects: {digest: 3361c67f335ba8468d55d06d81ea53c3, since: '2027-01-05T17:10:58.747006Z'}
      shortRevisions: {applied: 'generation:2'}
      release: {render: e9decc6c4d379856, target: fa38b7097b7f7a4f3ae0ebcdf64ae369d56f283f83028db6914ad59acb6d2b7a}
      appliedGeneration: 1
      lastAppliedDigest: 92c19063902b02e31ae1d110ec3eb1d59ea53a925dda38a7be1a3e3b4e3868ef
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:10:59Z'
      revisedAt: '2027-01-05T17:10:58Z'
      details: {cause: 'All objects are ready (1). PersistentVolumeClaim default/removed is kept, because a PersistentVolumeClaim cannot be renamed: copy its data to PersistentVolumeClaim default/data. Objects with data need your confirmation before they are pruned: PersistentVolumeClaim default/removed', advice: [{name: confirm, action: 'To review this and decide, run', command: [kubectl, component, confirm, app, -n, default]}, {name: keep-data, action: 'To keep PersistentVolumeClaim default/removed and stop managing it, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, 'component-operator.cs.sap.com/confirm=keep:PersistentVolumeClaim/default/removed@ef1069f7']}, {name: confirm-deletion, action: 'To delete PersistentVolumeClaim default/removed with all data, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, component-operator.cs.sap.com/confirm=PersistentVolumeClaim/default/removed@ef1069f7], destroysData: true}], objects: [{kind: PersistentVolumeClaim, namespace: default, name: removed}]}
      unconfirmed: [PersistentVolumeClaim/default/removed@ef1069f7]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-705d6ee8-370e-4fdf-bcf1-44ecd5959729
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 705d6ee8-370e-4fdf-bcf1-44ecd5959729}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 27bff221-2ebb-4cfc-9350-852489b6f865
      creationTimestamp: '2027-01-05T17:10:58Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"705d6ee8-370e-4fdf-bcf1-44ecd5959729"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: b67fa449-fff0-4f08-a16e-087bb44fa6e3
      creationTimestamp: '2027-01-05T17:10:57Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 357f082a-6785-4af4-a922-21f7faf214a0
      creationTimestamp: '2027-01-05T17:10:57Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: ee9915b0-1828-4305-b328-a2abeff09b0a
      creationTimestamp: '2027-01-05T17:10:57Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 357f082a-6785-4af4-a922-21f7faf214a0/default/app, component-operator.cs.sap.com/digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: 6ynaqdpp3pmomwurqd2m6j2vodpnlofm6ygaju4fosricfexqpja}
      namespace: default
      uid: 6f194160-d516-4a44-9f3d-983cd86ec1b1
      creationTimestamp: '2027-01-05T17:10:58Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:58Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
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
      annotations: {component-operator.cs.sap.com/owner-id: 357f082a-6785-4af4-a922-21f7faf214a0/default/app, component-operator.cs.sap.com/digest: 0d9f2b783a409ceeb6584b4b45078c68d18a4325647df04679c36c749daa8dbc}
      name: removed
      labels: {component-operator.cs.sap.com/owner-id: 6ynaqdpp3pmomwurqd2m6j2vodpnlofm6ygaju4fosricfexqpja}
      namespace: default
      uid: 87e453f4-0c98-42da-bfcc-ea1fef1069f7
      creationTimestamp: '2027-01-05T17:10:58Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:58Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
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
      uid: 7f7bc3a9-44f8-4b2a-88d5-7001db5d1d49
      creationTimestamp: '2027-01-05T17:10:58Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:59Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:fa38b7097b7f7a4f3ae0ebcdf64ae369d56f283f83028db6914ad59acb6d2b7a': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '36'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI3MDVkNmVlOC0zNzBlLTRmZGYtYmNmMS00NGVjZDU5NTk3MjkiLCJjbHVzdGVyIjoiMzU3ZjA4MmEtNjc4NS00YWY0LWE5MjItMjFmN2ZhZjIxNGEwIiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjEwOjU4WiIsIm9wZXJhdGlvbiI6eyJ0eXBlIjoiVXBncmFkZSIsInN0YWdlIjoiRG9uZSIsInJldmlzaW9uIjoyLCJzdGFydGVkQXQiOiIyMDI3LTAxLTA1VDE3OjEwOjU4WiIsImRpZ2VzdCI6IjAzODNmYmE1ZWMyNTI0NDM3YzhhZmMxNmI3MWM5ODM5ZDZjZDQ0NDMyNjI3YmEwMzVhMzNiZTQxMjE3MDVhY2UiLCJydWxlc1ZlcnNpb24iOjN9LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZX0=
      objects: eJxljrEOwjAMRH+lyswAK2tZmFqBYEEMJnbbQOpESVpUIf6duqiiEpvv3Z11l5cCdD4Zx6WzRg9qm6l9dWL3ZEK1yhR4b4ciIIXRWo8AyVKif/Lr7yYtZTQ1xSRMVB1c52fxMIxylxSiiYk4nZ3tWsotmFYCDC1JACHBrKMH/YVUQWeTcN9AnNiBAAchgbRjbexiUsHF7U465Q1wPU3r/Ph4kThGKHoKweBk9zLLsTj9Rr2vHzjhXvE=
      fa38b7097b7f7a4f3ae0ebcdf64ae369d56f283f83028db6914ad59acb6d2b7a: eJwtjrsOwjAMRX+l8szSlZWBCYEYyoAYjGNQII8SOyxR/50kJdvNPT52gXh/ManAdrgWwNlOnMTGUDN8R9gM8LbBtHRqhSgHnaLLnncOrW+AZ0WDihWqhhCiolZDU5al9gE9N0Fn2ofMTCtMxCKHaLjvhzOjuSSrfAzEcKtoYok5Ue9LTZ/MomsQjQmf3TzuLSz1tQlKpvUhO/ffLTPSegA/MDuF5Qc1j1FC
