# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:17.574574+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 95a0600a-8cd5-4322-b793-386e9e46071c
      creationTimestamp: '2027-01-05T17:12:15Z'
      generation: 2
      resourceVersion: '35'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:16Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/data.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/shared.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:16Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:2\n        name: main\n", templates/data.yaml: "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n  annotations: {}\n  name: data\nspec:\n  accessModes:\n  - ReadWriteOnce\n  resources:\n    requests:\n      storage: 1Gi\n", templates/shared.yaml: "apiVersion: v1\ndata:\n  word: c2VjcmV0LTI=\nkind: Secret\nmetadata:\n  name: shared\n  namespace: other\n"}
    status:
      observedGeneration: 2
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--665fe552dbd6fb0b94102554f7990c60af89355072a35dedbabe4d15597a787b
      uid: a9e62eab-336c-4fb0-8d14-46f979475e69
      creationTimestamp: '2027-01-05T17:12:15Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:15Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/data.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/shared.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '18'
    spec:
      blueprint: app
      digest: 665fe552dbd6fb0b94102554f7990c60af89355072a35dedbabe4d15597a787b
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n", templates/data.yaml: "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n  annotations: {}\n  name: data\nspec:\n  accessModes:\n  - ReadWriteOnce\n  resources:\n    requests:\n      storage: 1Gi\n", templates/shared.yaml: "apiVersion: v1\ndata:\n  word: c2VjcmV0LTE=\nkind: Secret\nmetadata:\n  name: shared\n  namespace: other\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--1a8c865a8b7713d876dd814c5587d3923b9ddcc97044dd57f106ef9d0e4baeed
      uid: 95c16a98-4ee5-4ad0-bc17-fb2b5786c281
      creationTimestamp: '2027-01-05T17:12:16Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:16Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/data.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/shared.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '36'
    spec:
      blueprint: app
      digest: 1a8c865a8b7713d876dd814c5587d3923b9ddcc97044dd57f106ef9d0e4baeed
      revision: generation:2
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:2\n        name: main\n", templates/data.yaml: "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n  annotations: {}\n  name: data\nspec:\n  accessModes:\n  - ReadWriteOnce\n  resources:\n    requests:\n      storage: 1Gi\n", templates/shared.yaml: "apiVersion: v1\ndata:\n  word: c2VjcmV0LTI=\nkind: Secret\nmetadata:\n  name: shared\n  namespace: other\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: 59d97b31-f15e-4e08-aa78-18e04bca126e
      creationTimestamp: '2027-01-05T17:12:15Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:15Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:automatic': {}, 'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:16Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '44'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169136139-57deb1965aba5b9c}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
      rollback: {history: 3, automatic: false}
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/1a8c865a8b7713d876dd814c5587d3923b9ddcc97044dd57f106ef9d0e4baeed', digest: 1a8c865a8b7713d876dd814c5587d3923b9ddcc97044dd57f106ef9d0e4baeed, revision: 'generation:2'}, digest: 0a275ed304bc087ea849f215f6314f193254a3b690f1d3083da486916c5e20ed}
      lastAttemptedDigest: 1a8c865a8b7713d876dd814c5587d3923b9ddcc97044dd57f106ef9d0e4baeed
      lastAttemptedRevision: generation:2
      processingDigest: 47d3121d96f2bfa0d9182afe8e224bf094a32219deb3c1a125b0265c8ce6f4b5
      revision: 2
      lastProcessingDigest: 47d3121d96f2bfa0d9182afe8e224bf094a32219deb3c1a125b0265c8ce6f4b5
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:12:16Z', digest: a01ab3ef925709bb2aab0119e1797fa5e7b384381fb697db6f89aa616de22c73, processingDigest: 47d3121d96f2bfa0d9182afe8e224bf094a32219deb3c1a125b0265c8ce6f4b5, rulesVersion: 1}
      inventory: [{group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:16.035665Z'}, {group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:16.179186Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: d8727bc3ae436733f0392460c7849177dde9dd6754feeaae8038de5e11c4787d, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:16.035665Z'}, {group: '', version: v1, kind: Secret, namespace: other, name: shared, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ef853691fc48691ee93eeb4fac90cf8ea28e08cdc6551fd25b23f287541e6745, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:16.179186Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, message: All objects are ready (4), lastTransitionTime: '2027-01-05T17:12:16Z'}]
      keyFingerprint: 59d97b31-f15e-4e08-aa78-18e04bca126e.34c0c72a515b49c72fe6c634ed5c4cf8
      cluster: local
      clusterID: a413f588-3f98-4417-8607-b3650628ecfd
      lastObservedAt: '2027-01-05T17:12:16.256Z'
      existingObjects: {digest: 9a8e37e3d11138f4a4d9d5eb17f928f5, since: '2027-01-05T17:12:16.043095Z'}
      history: [{revision: 1, readyAt: '2027-01-05T17:12:16Z', sourceRevision: 'generation:1', chart: shop-1.0.0, objects: 4, manifests: 030fe132192997fb, secret: component-history-59d97b31-f15e-4e08-aa78-18e04bca126e-1, digest: 016faf8db20dc8b0f4d88231c5ff48b17a5ad1a562d936b80a41b21861a1222b}, {revision: 2, readyAt: '2027-01-05T17:12:16Z', sourceRevision: 'generation:2', chart: shop-1.0.0, changes: 'changed: Deployment/web, Secret/shared', objects: 4, manifests: 72b3528f05dd45fb, secret: component-history-59d97b31-f15e-4e08-aa78-18e04bca126e-2, digest: c2893f68dbd655d05bbb0d311dde64ecd11ebaa20e822994616d155d47007e02}]
      appliedGeneration: 1
      lastAppliedDigest: 1a8c865a8b7713d876dd814c5587d3923b9ddcc97044dd57f106ef9d0e4baeed
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:12:16Z'
      revisedAt: '2027-01-05T17:12:16Z'
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: a413f588-3f98-4417-8607-b3650628ecfd/default/app, component-operator.cs.sap.com/digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: notyfnu4vxaejkwf66j4d664tvb2nclvsggz47yxqtt4abhlyuhq}
      namespace: default
      uid: 7d3fb16f-4b0f-4118-9412-c3e46514abf9
      creationTimestamp: '2027-01-05T17:12:16Z'
      generation: 2
      resourceVersion: '40'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:12:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:12:16Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{image: 'example.org/app:2', name: main}]}}
      progressDeadlineSeconds: 600
    status:
      observedGeneration: 2
      replicas: 1
      updatedReplicas: 1
      readyReplicas: 1
      availableReplicas: 1
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:12:16Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:12:16Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-59d97b31-f15e-4e08-aa78-18e04bca126e
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 59d97b31-f15e-4e08-aa78-18e04bca126e}]
      uid: 44fe9515-0143-4a29-98d4-68cf9c1e3713
      creationTimestamp: '2027-01-05T17:12:15Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"59d97b31-f15e-4e08-aa78-18e04bca126e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '17'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-3dedbdf1d7bc680e
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 2e41748288735416}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 7d3fb16f-4b0f-4118-9412-c3e46514abf9}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 59d97b31-f15e-4e08-aa78-18e04bca126e}]
      uid: df9276fe-e6cb-4f6d-8211-c40bddd3d202
      creationTimestamp: '2027-01-05T17:12:16Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"59d97b31-f15e-4e08-aa78-18e04bca126e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"7d3fb16f-4b0f-4118-9412-c3e46514abf9"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '29'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: f39d7a23-5e38-44dc-a5c3-5ed9378f061d
      creationTimestamp: '2027-01-05T17:12:14Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: a413f588-3f98-4417-8607-b3650628ecfd
      creationTimestamp: '2027-01-05T17:12:14Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: f9562010-eae8-47ed-b333-7bbb1038ebea
      creationTimestamp: '2027-01-05T17:12:14Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: other
      uid: 6e6d5203-a694-45e7-8bc1-f20b07c64849
      creationTimestamp: '2027-01-05T17:12:15Z'
      labels: {kubernetes.io/metadata.name: other}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '11'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: a413f588-3f98-4417-8607-b3650628ecfd/default/app, component-operator.cs.sap.com/digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: notyfnu4vxaejkwf66j4d664tvb2nclvsggz47yxqtt4abhlyuhq}
      namespace: default
      uid: 200160bf-439f-4116-a62c-38b82aef160f
      creationTimestamp: '2027-01-05T17:12:16Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:16Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
      resourceVersion: '25'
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
      name: component-operator-random
      namespace: component-system
      uid: 51641c8c-f6df-466f-8e0a-9455801fd70d
      creationTimestamp: '2027-01-05T17:12:15Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:15Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '19'
    immutable: true
    data:
      key: fhOjOyAUFToj6Kst88P5k09A49xk55VrlqCiV1Xgi8E=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: notyfnu4vxaejkwf66j4d664tvb2nclvsggz47yxqtt4abhlyuhq}
      annotations: {component-operator.cs.sap.com/owner-id: a413f588-3f98-4417-8607-b3650628ecfd/default/app, component-operator.cs.sap.com/digest: d8727bc3ae436733f0392460c7849177dde9dd6754feeaae8038de5e11c4787d}
      namespace: default
      uid: aa628975-1cd3-4772-ac21-fade239a4299
      creationTimestamp: '2027-01-05T17:12:16Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:16Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '22'
    data:
      word: ZFc1b29nckttVFla
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shared
      labels: {component-operator.cs.sap.com/owner-id: notyfnu4vxaejkwf66j4d664tvb2nclvsggz47yxqtt4abhlyuhq}
      annotations: {component-operator.cs.sap.com/owner-id: a413f588-3f98-4417-8607-b3650628ecfd/default/app, component-operator.cs.sap.com/digest: ef853691fc48691ee93eeb4fac90cf8ea28e08cdc6551fd25b23f287541e6745}
      namespace: other
      uid: 2ddcc340-158f-496f-a438-31c5d82b2945
      creationTimestamp: '2027-01-05T17:12:16Z'
      resourceVersion: '38'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:16Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: c2VjcmV0LTI=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-59d97b31-f15e-4e08-aa78-18e04bca126e-1
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 59d97b31-f15e-4e08-aa78-18e04bca126e}]
      uid: 0b840608-71eb-48e9-8317-4ef8274a0117
      creationTimestamp: '2027-01-05T17:12:16Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:16Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"59d97b31-f15e-4e08-aa78-18e04bca126e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '30'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyNUk1PAjEQ/SukZxTWxAuJJzEexGiUQNRwmG0HKG7btZ0VCdn/7rSLBFDU3qbz5r03H2vh8gVKCqLXelkLKPUIfdDOcizeM9FuiVdtVYzuYyIQWhq5ojJ4WYA2EWCQQAEBg5jBWkdAzBAp1zXnLRiMBAkTP0KJsgFLiSHcOoVJXzwgqLHXhHdWopgw1GNwlZcpv+borcJATRDIeZgl5uxai5pfu/V7C48oPdI3z1uDeWOPvLaz/ld26XwqVuNz52b+xgyfnsVxLXVYJ89GC2lG3cHw6iLx/9NNmINHJTYDDCXI9O1ojv5HfSjL0NlvuI9l4VaGd/bXokTQpiqAUHU8b2F1AlNiHeboBrG7xSXm+0v0rKElRJYs/mPB9+R8yhkgOR9AjkUjwha3HJGE0JRRtAHv2iuOF22VpbME2vIEmuvVZnMP+AHMi6fOzzpc3cvETgOGS0Q9ifcSL0x6lconh4NWOIWqIFF/Au0+AXg=
      value-digests: eJyrrgUAAXUA+Q==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-59d97b31-f15e-4e08-aa78-18e04bca126e-2
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 59d97b31-f15e-4e08-aa78-18e04bca126e}]
      uid: c1671c34-3c4f-446e-a981-a34eb7e5c177
      creationTimestamp: '2027-01-05T17:12:16Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:16Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"59d97b31-f15e-4e08-aa78-18e04bca126e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '42'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyNUk1PAjEQ/SukZxQh8ULiSRJjxGiULFHDYbYdoLht13ZWJBv+u9MuEkBRe5vOm/fefNTC5QuUFES/9VILKHWGPmhnORbvXdFuiVdtVYzuYyIQWspcURm8LECbCDBIoICAQcxgrSMgZoiU9ZrzFgxGgoSJH6FE2YClxBBuncKkLx4Q1NhrwjsrUUwY6jG4ysuUrzl6qzBQEwRyHmaJuXulxZpfu/V7C48oPdI3z1uDeWOPvLazwVd26XwqVuNz52b+xoyensVxLXVYJ3vZQprsbDi6vkj8/3QT5uBRic0AQwkyfTuao/9RH8oydPYbHmBZuJXhnf21KBG0qQogVB3PW1idwJRYhznOgtjd4hLz/SV61tASIks3/mPB9+R8yhkgOR9CjkUjwha3HJGE0JRRtAHv2iuOF22VpbME2vIEmuvVZnMP+AHMi6fOzzpc3e+JnQYMl4j1JN5LvDDpVSqfHA5a4RSqgsT6E/RYAX0=
      value-digests: eJyrrgUAAXUA+Q==
