# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:12.930407+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: a26ddcd6-ea44-4676-86b4-56aada3e3b93
      creationTimestamp: '2027-01-05T17:10:08Z'
      generation: 2
      resourceVersion: '37'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:11Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/data.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/shared.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:11Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: f957fafc-5dbc-49e0-8154-fcc140111b01
      creationTimestamp: '2027-01-05T17:10:08Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/data.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/shared.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 47ac3b09-65e5-4cef-a8d4-1c4d10cb021f
      creationTimestamp: '2027-01-05T17:10:11Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:11Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/data.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/shared.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '38'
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
      uid: bf9fc77f-deed-4967-9a56-9f83024589dc
      creationTimestamp: '2027-01-05T17:10:08Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:automatic': {}, 'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:11Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '48'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169011172-0083a271cf169474}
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
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:10:11Z', digest: a01ab3ef925709bb2aab0119e1797fa5e7b384381fb697db6f89aa616de22c73, result: {values: 8e6289ee4abfe740, objects: b1b01a8ccf74a803, hooks: 33ea8a78f520f455}, processingDigest: 47d3121d96f2bfa0d9182afe8e224bf094a32219deb3c1a125b0265c8ce6f4b5, rulesVersion: 4}
      inventory: [{group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:10.788693Z'}, {group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:11.294847Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ef2ef62ddf47c8a3241cfddc46f5c37c1265c5cab231ac8516622f8212c42f3e, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:10.788693Z'}, {group: '', version: v1, kind: Secret, namespace: other, name: shared, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ef853691fc48691ee93eeb4fac90cf8ea28e08cdc6551fd25b23f287541e6745, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:11.294847Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:10:11Z', message: All objects are ready (4)}]
      keyFingerprint: bf9fc77f-deed-4967-9a56-9f83024589dc.4522cd33da40d94a37ad196cef3833e7
      cluster: local
      clusterID: 53038a5b-f9b4-45d2-81f6-14d99710de9e
      lastObservedAt: '2027-01-05T17:10:11.443Z'
      existingObjects: {digest: ff4ec1e76ce61f4b3607322d196bd059, since: '2027-01-05T17:10:10.827749Z'}
      shortRevisions: {applied: 'generation:2'}
      release: {render: 57e04996fdc5cfa1, target: 01d66b9050dbb22e208a6514b87d955f7e245ac992add2ef019cb3f0e74eb9f7}
      history: [{revision: 1, readyAt: '2027-01-05T17:10:11Z', sourceRevision: 'generation:1', chart: shop-1.0.0, objects: 4, manifests: 9854ebd75b59c2f4, content: d4096f17b132cdf4, secret: component-history-bf9fc77f-deed-4967-9a56-9f83024589dc-1, digest: 23367fa5e0e482966f4653f25d9e1d371f878146c10332b652cd3032dc7e188c}, {revision: 2, readyAt: '2027-01-05T17:10:11Z', sourceRevision: 'generation:2', chart: shop-1.0.0, changes: 'changed: Deployment/web, Secret/shared', objects: 4, manifests: 92483a8cb8a6e866, content: b1b01a8ccf74a803, secret: component-history-bf9fc77f-deed-4967-9a56-9f83024589dc-2, digest: 1b7ae58da82e45bf2b93ce3201a13995001fd5f6a75d3efccc38ad89708cf9c2}]
      appliedGeneration: 1
      lastAppliedDigest: 1a8c865a8b7713d876dd814c5587d3923b9ddcc97044dd57f106ef9d0e4baeed
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:10:11Z'
      revisedAt: '2027-01-05T17:10:11Z'
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 53038a5b-f9b4-45d2-81f6-14d99710de9e/default/app, component-operator.cs.sap.com/digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: 3ufxeqmz3px7rmpcgeuap3khzohgii76qs2nwzcqjbd6glzfjzpa}
      namespace: default
      uid: afc39eed-9e81-43d6-a0d1-c11f95d50262
      creationTimestamp: '2027-01-05T17:10:10Z'
      generation: 2
      resourceVersion: '43'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:10:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:10:11Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:10:10Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:10:10Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-bf9fc77f-deed-4967-9a56-9f83024589dc
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: bf9fc77f-deed-4967-9a56-9f83024589dc}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 49f01933-2a5d-4449-9f79-84261b511e06
      creationTimestamp: '2027-01-05T17:10:08Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"bf9fc77f-deed-4967-9a56-9f83024589dc"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '17'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-666290a80f7cb774
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: fa24d649f3b2639e, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: afc39eed-9e81-43d6-a0d1-c11f95d50262}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: bf9fc77f-deed-4967-9a56-9f83024589dc}]
      uid: c9fada02-6afb-4b74-a622-69d161142e8c
      creationTimestamp: '2027-01-05T17:10:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"afc39eed-9e81-43d6-a0d1-c11f95d50262"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"bf9fc77f-deed-4967-9a56-9f83024589dc"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '29'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 789a9bee-52f4-4c92-8002-a2b873140903
      creationTimestamp: '2027-01-05T17:10:00Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 53038a5b-f9b4-45d2-81f6-14d99710de9e
      creationTimestamp: '2027-01-05T17:10:00Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 4a1c1958-2e20-442e-a2e9-b3c284e1b5a2
      creationTimestamp: '2027-01-05T17:10:00Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: other
      uid: 1f63dfd5-f93e-4445-8474-7cd7134beced
      creationTimestamp: '2027-01-05T17:10:08Z'
      labels: {kubernetes.io/metadata.name: other}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '11'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 53038a5b-f9b4-45d2-81f6-14d99710de9e/default/app, component-operator.cs.sap.com/digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: 3ufxeqmz3px7rmpcgeuap3khzohgii76qs2nwzcqjbd6glzfjzpa}
      namespace: default
      uid: 2df93b94-2cf6-46ec-8b3d-cb4269372d11
      creationTimestamp: '2027-01-05T17:10:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
      resourceVersion: '26'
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
      uid: 1b3156aa-4646-478a-a4a7-a905cb4fdee1
      creationTimestamp: '2027-01-05T17:10:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '19'
    immutable: true
    data:
      key: TgFAc9ucojkUuYSXvLfcABZlaiiqwEi1Xzod5F3+Iiw=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: b320d124-f575-4054-b55b-54f1babdd7a2
      creationTimestamp: '2027-01-05T17:10:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:11Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:01d66b9050dbb22e208a6514b87d955f7e245ac992add2ef019cb3f0e74eb9f7': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}}, 'f:type': {}}}]
      resourceVersion: '45'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJiZjlmYzc3Zi1kZWVkLTQ5NjctOWE1Ni05ZjgzMDI0NTg5ZGMiLCJjbHVzdGVyIjoiNTMwMzhhNWItZjliNC00NWQyLTgxZjYtMTRkOTk3MTBkZTllIiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjEwOjA4WiIsImZpbmdlcnByaW50IjoiYmY5ZmM3N2YtZGVlZC00OTY3LTlhNTYtOWY4MzAyNDU4OWRjLjQ1MjJjZDMzZGE0MGQ5NGEzN2FkMTk2Y2VmMzgzM2U3Iiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjIsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDVUMTc6MTA6MTFaIiwiZGlnZXN0IjoiYTAxYWIzZWY5MjU3MDliYjJhYWIwMTE5ZTE3OTdmYTVlN2IzODQzODFmYjY5N2RiNmY4OWFhNjE2ZGUyMmM3MyIsInJ1bGVzVmVyc2lvbiI6NH0sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlLCJoaXN0b3J5Ijp7IjEiOiJjb21wb25lbnQtaGlzdG9yeS1iZjlmYzc3Zi1kZWVkLTQ5NjctOWE1Ni05ZjgzMDI0NTg5ZGMtMSJ9fQ==
      sealed-values: A9GdDni/OePA6bCjU94jScD8K0VfOncGb45Fo15zWugmSK3MHPfR2ku/9PRhS3f6bN6S3UgeUR35Mt1HovnQuIeaobY5piSPYNKCsU1KCMKLUhYNKawkghoOxU/I4DXjkwJCO28XGAhB6H6RyVtnXYwJ9Lg2VRI2djv8imKl6EArJyqoZDgqeZfOPTIK673Dd9bJoCCqVxcwlwJGYeoIaYgfehlPP1PnBv4lnvzQpPHKOtIF32De9E39K1Y+2bCyP9UCr48w
      objects: eJztkz1vwjAQhv9K5JmhrF1hYQoqahfEcNhH4ta5s+xLUFT1v9cXhAhqd6Sqm9/3PvXovP804DiKZ9py8HY0z5XZnF6Jz4TOLCoDMYaxTg5TCT0Vw2FAwZ/OrX49aS12vsEs6qlqEvfxKj48OX1vMWWfBUneOPQdrgL4ThMIOtQEBwJXnSPYi4kn6IOoH1vIk/eC4EZ1Elom68NspZrq4ztaWbVAzbRaH0vjWcYuQz1gSt5N4UHXYtLIsDRfi+rhoHZoE8odmeM/l9+45BbSZfYdG5a2TPzjZErPPKezxhh47Mr3mhM64+NP5/ANAANqag==
      01d66b9050dbb22e208a6514b87d955f7e245ac992add2ef019cb3f0e74eb9f7: c2VhbGVkOjHN9e61A4urGwMJQIveTWNoWn1Hk2TFQB/SmgdC4LaW5wlzhib+NI4HVbD7nZcRNjjBpkIpJG2IeaeF3+aGq63ih6+Lh3lPovtOsG1ay5f8qktesW+EMXhSUIoAGf0UOt+WvFeKyHQxQVson/21U3KL5/KEaCfhNP+BaEI7jzzSfwkU3mZoRaiBMSK+5JY1J2wh1YKj4/NB+62xUB7PDyN+Dkqq8UGy6+9Uip+KtcpvIDsNG9BdftvB9VZr3JhlBgufKPmE7cpytorYdxdDYCx+HNOi6+pJqPOvKS4UsypL89NvHD/l8C1P1ZwPI7otKzAdRs4ko61sQs0hTI2Eb0eMKKfsUbFs7ngFPPrlSdnUgebuxStUHFqotejtXC+PPEUZhtjhDxpTzNXGNuVpTzR8j3HHVbWNyEQ8QlBEh9IqpbwgKneiZFbFEVvgxXrHQrx4arvti2fXYqrORD1dQgxIm4m+58MAw4NGGkv3l1zqJ/OLkBg2azfPWqGjnPc2myY=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 3ufxeqmz3px7rmpcgeuap3khzohgii76qs2nwzcqjbd6glzfjzpa}
      annotations: {component-operator.cs.sap.com/owner-id: 53038a5b-f9b4-45d2-81f6-14d99710de9e/default/app, component-operator.cs.sap.com/digest: ef2ef62ddf47c8a3241cfddc46f5c37c1265c5cab231ac8516622f8212c42f3e}
      namespace: default
      uid: 1e2773ed-8f11-4fb5-a072-7dc5522ced1d
      creationTimestamp: '2027-01-05T17:10:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '23'
    data:
      word: ZjM1QzZrTk50MU9h
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shared
      labels: {component-operator.cs.sap.com/owner-id: 3ufxeqmz3px7rmpcgeuap3khzohgii76qs2nwzcqjbd6glzfjzpa}
      annotations: {component-operator.cs.sap.com/owner-id: 53038a5b-f9b4-45d2-81f6-14d99710de9e/default/app, component-operator.cs.sap.com/digest: ef853691fc48691ee93eeb4fac90cf8ea28e08cdc6551fd25b23f287541e6745}
      namespace: other
      uid: e398757a-dbee-49f2-9389-24b6ee73c492
      creationTimestamp: '2027-01-05T17:10:10Z'
      resourceVersion: '41'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:11Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: c2VjcmV0LTI=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-bf9fc77f-deed-4967-9a56-9f83024589dc-1
      namespace: default
      uid: 35d07722-219a-4da4-b1e9-4bb84e13bf8f
      creationTimestamp: '2027-01-05T17:10:11Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:11Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '32'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyNUk1PAjEQ/SukZxRWowcST2C8IBg1eDAchnaAwrZd21mRbPjvTrtIAEXtbTpv3nvzUQk3WaCkIDqN10pAoUfog3aWY/GeiWZDLLVVMXqIiUBoaeTy0mA3B20iwCCBAgIGMYO1joCYIVJWG85bMBgJEiZ+hAJlDZYSQ7h3CpO+eERQL14TDq1EMWaox+BKL1O+4uitxEB1EMh5mCXm7E6LDb9m4/cWnlB6pG+edwYntT3y2s56X9mV86l4ennVvV4OBpQNuY2TWuq4Tl6MFtKM2v3n25vE/083YQ4eldgOMBQg07ejOfof9aEoQuuw4R4WuVsb3tlfixJBmzIHQtXyvIX1GUyJdZijHcT+Flc4OVyiZw0tIbJk8R9zvifnU84AyXkfJpjXImxxxxFJCE0RRWvwvr38dNFOWTpLoC1PoL5ebbb3gB/AvHju/KzF1Z1M7DVguERsxvFe4oVJr1L5+HjQCqdQ5iQ2n2/ZALU=
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: JYH9S0agqw3Yt4rF4WzaFKzkUZu9l8IrrjL2rA7jJbqkv8wrpH/ZGhGNp/LPn29sc8/DC5vzB3Fv2l8nKJzz4GAjhwazU88KdLau4Fxgz0LCbh2vTeYojeQxhuflBfum4oCXcpw06DVbipZOEr/il0R2MY0glvdQaTLZ0RUEtQyj8NnXma3RE9hfIfGNaCFUnPQAITh9Xm5gBnZrlLJVQsPaPDOjUYcQxoHqaXzFVbCeA1QxL7TzZJEcPzFUmYDtkSSyr/rQU5ySSVlbmSTrTZo/fG53L/a4K6FSIQJFydOGo7RPOjNZwJCel6bvY2CWm85WoLdBYBbHu28afsBKU8U=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-bf9fc77f-deed-4967-9a56-9f83024589dc-2
      namespace: default
      uid: 99f4ee2c-2a92-4abb-a569-d7e2a7f58179
      creationTimestamp: '2027-01-05T17:10:11Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:11Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '46'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyNUk1PAjEQ/SukZxQWowcST5IYEwSjBg+Gw9AOUNi2azsrErL/3WkXCaCovU3nzXtvPjbCTRYoKYhu43UjoNAj9EE7y7F4z0SzIZbaqhg9xEQgtDRyeWnwJgdtIsAggQICBjGDtY6AmCFSbirOWzAYCRImfoQCZQ2WEkO4dwqTvnhEUC9eEw6tRDFmqMfgSi9TfsPRW4mB6iCQ8zBLzNmtFhW/ZuP3Fp5QeqRvnncGJ7U98trOel/ZlfOpeHpxeXO1HAwoG3IbJ7XUcZ3sjBbSjNr957vrxP9PN2EOHpXYDjAUINO3ozn6H/WhKELrsOEeFrlbG97ZX4sSQZsyB0LV8ryF9RlMiXWYox3E/hZXODlcomcNLSGyZPEfc74n51POAMl5HyaY1yJscccRSQhNEUVr8L69/HTRTlk6S6AtT6C+Xm2294AfwLx47vysxdXdjthrwHCJqMbxXuKFSa9S+fh40AqnUOYkqk928wC6
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: Gv/bFAVCExDbrNXoGq5QLm0xB3FmudBdtCqDevYtlIMqHoHZs/ONNU7e0/nvI1IpgQaPfEA6Ns08vKbWKyTj4WHV9LnzxXm7m/KUethBnRMOjfMSPXwzuZEOPLMmsF+7WPRaUMyuItU/5Dz1Lz/svIT6A9bYxcxs4q0hMdam15Ll0/kvXAKTOZfvU3Iwk6Doy78jeWvBRkRnm5H+1XHIksrhYSYBvRw3JgVjd7wPTVjYl55nkreXuwTaNonF9bc68CqNIck+EbkTpmp3xeEVlAjbnY94ZvVCFET86bNIe+ZGbzeL1EWM4/qD0YeZkeIATg4KMDARYxbHcgTi5nUL1G/FG3iAdfEqNbHM6QEv1Q/ziEK/TuTEGa3UxewxhIXQqH8nsb7pYm3r7kFiQK+WJoOrrOVFgRHmwU+w3xbP52UCcyVTuOjFLcWyB7vXLJ3nLMVFE1DFW8hJ/y+IpBX+t1eX8zxZTAuuTVn/tJJjMj84T+/8xxx30JA=
