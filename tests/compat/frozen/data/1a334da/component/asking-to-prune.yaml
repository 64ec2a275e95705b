# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:36.461620+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 46999ff6-0cee-41fb-8141-8868c9392ca8
      creationTimestamp: '2027-01-05T17:12:34Z'
      generation: 2
      resourceVersion: '32'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:data.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 39275e65-7346-4d21-a6ac-469a827a54f9
      creationTimestamp: '2027-01-05T17:12:34Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:34Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}, 'f:removed.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 952eb1fb-be99-4bc2-a7a4-6d3780f545c6
      creationTimestamp: '2027-01-05T17:12:35Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 46784c2e-4b44-49d9-bb90-46923ec7d171
      creationTimestamp: '2027-01-05T17:12:34Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:34Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/prune': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '34'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      annotations: {component-operator.cs.sap.com/prune: confirm-data}
      labels: {component-operator.cs.sap.com/woken: 1799169155150-35c15b8d4c56071d}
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
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:12:35Z', digest: 0383fba5ec2524437c8afc16b71c9839d6cd44432627ba035a33be4121705ace, processingDigest: f16d6d4bcd3ac1b0b90a28fdb4f25ee22c2f9401b63e841646944457a4836da6, rulesVersion: 1}
      inventory: [{group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: removed, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: '', phase: ScheduledForDeletion, status: Current, lastAppliedAt: '2027-01-05T17:12:34.542165Z', since: '2027-01-05T17:12:35.159794Z'}, {group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:34.542165Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, message: 'All objects are ready (1). Objects with data need your confirmation before they are pruned. To delete them with their data, annotate the Component with component-operator.cs.sap.com/confirm=PersistentVolumeClaim/default/removed@e506bcbb', lastTransitionTime: '2027-01-05T17:12:35Z'}]
      cluster: local
      clusterID: d8a18654-55a9-4465-a94f-8e7814f6ae15
      lastObservedAt: '2027-01-05T17:12:35.163Z'
      existingObjects: {digest: d06a70fe2a6c0a646298cced82cbc789, since: '2027-01-05T17:12:34.551071Z'}
      appliedGeneration: 1
      lastAppliedDigest: 92c19063902b02e31ae1d110ec3eb1d59ea53a925dda38a7be1a3e3b4e3868ef
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:12:35Z'
      revisedAt: '2027-01-05T17:12:35Z'
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-46784c2e-4b44-49d9-bb90-46923ec7d171
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 46784c2e-4b44-49d9-bb90-46923ec7d171}]
      uid: 363b3082-478d-4d8a-909b-656ef3dc8311
      creationTimestamp: '2027-01-05T17:12:34Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"46784c2e-4b44-49d9-bb90-46923ec7d171"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 839522da-a12a-42cd-bad2-650a354e8ad6
      creationTimestamp: '2027-01-05T17:12:32Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:32Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: d8a18654-55a9-4465-a94f-8e7814f6ae15
      creationTimestamp: '2027-01-05T17:12:32Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:32Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: a626e3ea-0ac2-4e34-9bdc-0f27f1a042cd
      creationTimestamp: '2027-01-05T17:12:32Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:32Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: d8a18654-55a9-4465-a94f-8e7814f6ae15/default/app, component-operator.cs.sap.com/digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: 3cndxmw3rp7ydi5sw4wrs2to2mn4s5arsp7nb2zq5fjbtnswnwqq}
      namespace: default
      uid: 62b4ea21-9062-454d-85ee-d14ce6c51813
      creationTimestamp: '2027-01-05T17:12:34Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:34Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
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
      annotations: {component-operator.cs.sap.com/owner-id: d8a18654-55a9-4465-a94f-8e7814f6ae15/default/app, component-operator.cs.sap.com/digest: 0d9f2b783a409ceeb6584b4b45078c68d18a4325647df04679c36c749daa8dbc}
      name: removed
      labels: {component-operator.cs.sap.com/owner-id: 3cndxmw3rp7ydi5sw4wrs2to2mn4s5arsp7nb2zq5fjbtnswnwqq}
      namespace: default
      uid: 81833948-2202-4965-9e07-87ffe506bcbb
      creationTimestamp: '2027-01-05T17:12:34Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:34Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
      resourceVersion: '23'
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 1Gi}}
      volumeMode: Filesystem
    status:
      phase: Bound
      accessModes: [ReadWriteOnce]
      capacity: {storage: 1Gi}
