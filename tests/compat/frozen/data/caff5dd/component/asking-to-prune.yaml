# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:01.422266+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 9ca609d6-1bf3-48db-9b75-ca3327c76286
      creationTimestamp: '2027-01-05T17:11:59Z'
      generation: 2
      resourceVersion: '32'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:data.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: aa656ef0-9bd5-4751-93d6-05b4b14c2b1e
      creationTimestamp: '2027-01-05T17:11:59Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}, 'f:removed.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 13678c27-c26f-49bb-acde-3f84daf282e8
      creationTimestamp: '2027-01-05T17:11:59Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '29'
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
      uid: 67e65aa0-ebee-4840-97f2-425d27aafc82
      creationTimestamp: '2027-01-05T17:11:59Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/prune': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '34'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      annotations: {component-operator.cs.sap.com/prune: confirm-data}
      labels: {component-operator.cs.sap.com/woken: 1799169119941-e89c4e162bf955a6}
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
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:11:59Z', digest: 0383fba5ec2524437c8afc16b71c9839d6cd44432627ba035a33be4121705ace, processingDigest: f16d6d4bcd3ac1b0b90a28fdb4f25ee22c2f9401b63e841646944457a4836da6, rulesVersion: 1}
      inventory: [{group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: removed, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: '', phase: ScheduledForDeletion, status: Current, lastAppliedAt: '2027-01-05T17:11:59.835883Z', since: '2027-01-05T17:11:59.960485Z'}, {group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:59.835883Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:11:59Z', message: 'All objects are ready (1). Objects with data need your confirmation before they are pruned: PersistentVolumeClaim default/removed. To keep PersistentVolumeClaim default/removed and stop managing it, run `kubectl annotate persistentvolumeclaim/removed -n default --overwrite component-operator.cs.sap.com/delete-policy=orphan`. To delete PersistentVolumeClaim default/removed with all data, run `kubectl annotate component.core.cs.sap.com/app -n default --overwrite component-operator.cs.sap.com/confirm=PersistentVolumeClaim/default/removed@0e9c6a83`'}]
      cluster: local
      clusterID: f6d4f557-fec1-45eb-a904-fb0b62dd51ba
      lastObservedAt: '2027-01-05T17:11:59.964Z'
      existingObjects: {digest: 9d8f207491eab83c3f2e485a2dfb4b47, since: '2027-01-05T17:11:59.841875Z'}
      appliedGeneration: 1
      lastAppliedDigest: 92c19063902b02e31ae1d110ec3eb1d59ea53a925dda38a7be1a3e3b4e3868ef
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:11:59Z'
      revisedAt: '2027-01-05T17:11:59Z'
      details: {cause: 'All objects are ready (1). Objects with data need your confirmation before they are pruned: PersistentVolumeClaim default/removed', advice: [{name: orphan-object, action: 'To keep PersistentVolumeClaim default/removed and stop managing it, run', command: [kubectl, annotate, persistentvolumeclaim/removed, -n, default, --overwrite, component-operator.cs.sap.com/delete-policy=orphan]}, {name: confirm-deletion, action: 'To delete PersistentVolumeClaim default/removed with all data, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, component-operator.cs.sap.com/confirm=PersistentVolumeClaim/default/removed@0e9c6a83], destroysData: true}], objects: [{kind: PersistentVolumeClaim, namespace: default, name: removed}]}
      unconfirmed: [PersistentVolumeClaim/default/removed@0e9c6a83]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-67e65aa0-ebee-4840-97f2-425d27aafc82
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 67e65aa0-ebee-4840-97f2-425d27aafc82}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 21316b63-d8f0-47f5-bfa7-712dac5b4f1f
      creationTimestamp: '2027-01-05T17:11:59Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"67e65aa0-ebee-4840-97f2-425d27aafc82"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 6d94759a-2df1-4c05-ba8c-bbf7eee2779f
      creationTimestamp: '2027-01-05T17:11:58Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: f6d4f557-fec1-45eb-a904-fb0b62dd51ba
      creationTimestamp: '2027-01-05T17:11:58Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 87b21311-f86b-41a7-b613-776bfa0869a5
      creationTimestamp: '2027-01-05T17:11:58Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: f6d4f557-fec1-45eb-a904-fb0b62dd51ba/default/app, component-operator.cs.sap.com/digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: nyphskrcvqxdlsljhnr6m2yvy4tmociwdwv5rmhfujv73duspcza}
      namespace: default
      uid: fd912d15-f63c-4e7c-b8a9-44ac8dbc2b53
      creationTimestamp: '2027-01-05T17:11:59Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
      resourceVersion: '21'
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
      annotations: {component-operator.cs.sap.com/owner-id: f6d4f557-fec1-45eb-a904-fb0b62dd51ba/default/app, component-operator.cs.sap.com/digest: 0d9f2b783a409ceeb6584b4b45078c68d18a4325647df04679c36c749daa8dbc}
      name: removed
      labels: {component-operator.cs.sap.com/owner-id: nyphskrcvqxdlsljhnr6m2yvy4tmociwdwv5rmhfujv73duspcza}
      namespace: default
      uid: fa638a99-4a93-4ed9-b8b1-92460e9c6a83
      creationTimestamp: '2027-01-05T17:11:59Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
      resourceVersion: '23'
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 1Gi}}
      volumeMode: Filesystem
    status:
      phase: Bound
      accessModes: [ReadWriteOnce]
      capacity: {storage: 1Gi}
