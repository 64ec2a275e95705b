# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:26.615987+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 6bb9790d-2794-42f1-b1cb-10c6b7627046
      creationTimestamp: '2027-01-05T17:12:24Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:24Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:data.yaml': {}, 'f:held.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:24Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: f8a10e1c-de97-4827-a532-74f740c05319
      creationTimestamp: '2027-01-05T17:12:24Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:24Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}, 'f:held.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 5ca13508-c5af-4d6e-85db-656cc3703beb
      creationTimestamp: '2027-01-05T17:12:24Z'
      generation: 2
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:24Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:25Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '29'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      deletionTimestamp: '2027-01-05T17:12:25Z'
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
      operation: {type: Delete, stage: Objects, revision: 1, digest: eafff93034ce6708dee8bd66fb6524d8bf0d3530e090d0bbc2882d8550777a2a, processingDigest: d2ffe66b72fe25b1e8b2fa09e7eca3192417168af47e950662b07d0b2e9a5c5f, rulesVersion: 1}
      inventory: [{group: '', version: v1, kind: ConfigMap, namespace: default, name: held, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: '', phase: Deleting, status: Terminating, lastAppliedAt: '2027-01-05T17:12:25.200938Z', since: '2027-01-05T17:12:25.346837Z'}, {group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 1, digest: '', phase: ScheduledForDeletion, status: Current, lastAppliedAt: '2027-01-05T17:12:25.200938Z', since: '2027-01-05T17:12:25.346837Z'}]
      state: Deleting
      conditions: [{type: Ready, status: Unknown, reason: DeletionProcessing, message: ConfigMap default/held is being deleted and waits for its finalizers example.com/hold, lastTransitionTime: '2027-01-05T17:12:25Z'}]
      cluster: local
      clusterID: c7022fc0-9649-4d72-b6f8-03d23533af01
      lastObservedAt: '2027-01-05T17:12:25.352Z'
      existingObjects: {digest: 584a29659ca736adba080b096138c550, since: '2027-01-05T17:12:25.211977Z'}
      appliedGeneration: 1
      lastAppliedDigest: e03fb1f11d707bab5462e58b7481685675ba8d775846ff57597ba1e3c15dc9f2
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:12:25Z'
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: c7022fc0-9649-4d72-b6f8-03d23533af01/default/app, component-operator.cs.sap.com/digest: 8298681020fd1a89ebf16a81891c70d3f1f6d18853cf386a9d5cb63fdc128824}
      name: held
      labels: {component-operator.cs.sap.com/owner-id: ggkuieyvy65zomy7dqjltbnb6amuvaqpnp53m5egnxbyglwkdpma}
      namespace: default
      uid: bc38dba2-7a83-40ec-8fca-04cfc78c864c
      creationTimestamp: '2027-01-05T17:12:25Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:25Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}, {manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"example.com/hold"': {}}}}}]
      resourceVersion: '28'
      finalizers: [example.com/hold]
      deletionTimestamp: '2027-01-05T17:12:25Z'
      deletionGracePeriodSeconds: 0
    data:
      text: hello
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-5ca13508-c5af-4d6e-85db-656cc3703beb
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 5ca13508-c5af-4d6e-85db-656cc3703beb}]
      uid: 39cc3034-7acd-48ae-93cd-1d0febf7a77d
      creationTimestamp: '2027-01-05T17:12:24Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"5ca13508-c5af-4d6e-85db-656cc3703beb"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 538a3df1-74bc-4543-b17f-524b73c8617e
      creationTimestamp: '2027-01-05T17:12:24Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: c7022fc0-9649-4d72-b6f8-03d23533af01
      creationTimestamp: '2027-01-05T17:12:24Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 03265dfb-0370-4790-b8d1-761361146cd2
      creationTimestamp: '2027-01-05T17:12:24Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/delete-order: '1', component-operator.cs.sap.com/owner-id: c7022fc0-9649-4d72-b6f8-03d23533af01/default/app, component-operator.cs.sap.com/digest: c0357bd01ad0e8120c7179cdb4df6a06037a3cd0df79f8100364831c234af973}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: ggkuieyvy65zomy7dqjltbnb6amuvaqpnp53m5egnxbyglwkdpma}
      namespace: default
      uid: 2d8ef5a0-a2e0-42c7-aa9a-12d3767a8cfa
      creationTimestamp: '2027-01-05T17:12:25Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/delete-order': {}, 'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:25Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
      resourceVersion: '22'
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 1Gi}}
      volumeMode: Filesystem
    status:
      phase: Bound
      accessModes: [ReadWriteOnce]
      capacity: {storage: 1Gi}
