# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:57.975609+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: e3c7118d-c3a7-4399-b6fa-0b615b1fc103
      creationTimestamp: '2027-01-05T17:12:56Z'
      generation: 2
      resourceVersion: '29'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:data.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 71b22059-fc73-4ea2-8f89-a2cbb16a420e
      creationTimestamp: '2027-01-05T17:12:56Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}, 'f:removed.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 91880b6e-8333-40af-a756-ae1bba116116
      creationTimestamp: '2027-01-05T17:12:56Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '28'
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
      uid: 3c871231-645c-4751-b54b-a78700729fb9
      creationTimestamp: '2027-01-05T17:12:56Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/prune': {}}}}}]
      resourceVersion: '32'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      annotations: {component-operator.cs.sap.com/prune: confirm-data}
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
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:12:56Z', digest: 0383fba5ec2524437c8afc16b71c9839d6cd44432627ba035a33be4121705ace, processingDigest: f16d6d4bcd3ac1b0b90a28fdb4f25ee22c2f9401b63e841646944457a4836da6}
      inventory: [{group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: removed, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: '', phase: ScheduledForDeletion, status: Current, lastAppliedAt: '2027-01-05T17:12:56.450615Z', since: '2027-01-05T17:12:56.660344Z'}, {group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:56.450615Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, message: 'All objects are ready (1). Objects with data wait for consent before they are pruned. To delete them with their data, annotate the Component with component-operator.cs.sap.com/confirm=PersistentVolumeClaim/default/removed@8bce3ddb', lastTransitionTime: '2027-01-05T17:12:56Z'}]
      cluster: local
      clusterID: 66c91679-98d3-429f-bfbd-d17074eeddba
      lastObservedAt: '2027-01-05T17:12:56.663Z'
      appliedGeneration: 1
      lastAppliedDigest: 92c19063902b02e31ae1d110ec3eb1d59ea53a925dda38a7be1a3e3b4e3868ef
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:12:56Z'
      revisedAt: '2027-01-05T17:12:56Z'
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-3c871231-645c-4751-b54b-a78700729fb9
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 3c871231-645c-4751-b54b-a78700729fb9}]
      uid: 6b80577e-10a2-4ef4-829d-2156e1464038
      creationTimestamp: '2027-01-05T17:12:56Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"3c871231-645c-4751-b54b-a78700729fb9"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 5deeafbb-d1c6-4d4f-88e8-631f92c2f36e
      creationTimestamp: '2027-01-05T17:12:55Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 66c91679-98d3-429f-bfbd-d17074eeddba
      creationTimestamp: '2027-01-05T17:12:55Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: ea3a8226-3db3-4569-a11f-91c8e0fa28dd
      creationTimestamp: '2027-01-05T17:12:55Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 66c91679-98d3-429f-bfbd-d17074eeddba/default/app, component-operator.cs.sap.com/digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: p5dbfq4ggy7qaxtjwbfsxbudepnkgqkqsr7w6baraw75zw7yq43q}
      namespace: default
      uid: 9f871099-7ea9-45ec-b517-a03120d9a6b9
      creationTimestamp: '2027-01-05T17:12:56Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
      resourceVersion: '20'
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
      annotations: {component-operator.cs.sap.com/owner-id: 66c91679-98d3-429f-bfbd-d17074eeddba/default/app, component-operator.cs.sap.com/digest: 0d9f2b783a409ceeb6584b4b45078c68d18a4325647df04679c36c749daa8dbc}
      name: removed
      labels: {component-operator.cs.sap.com/owner-id: p5dbfq4ggy7qaxtjwbfsxbudepnkgqkqsr7w6baraw75zw7yq43q}
      namespace: default
      uid: cab991df-e6ce-44f1-b6fd-41e18bce3ddb
      creationTimestamp: '2027-01-05T17:12:56Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
      resourceVersion: '22'
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 1Gi}}
      volumeMode: Filesystem
    status:
      phase: Bound
      accessModes: [ReadWriteOnce]
      capacity: {storage: 1Gi}
