# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:41.343771+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 764012a4-48b0-4ed0-a86d-7a1b2338c3ac
      creationTimestamp: '2027-01-05T17:12:38Z'
      generation: 2
      resourceVersion: '33'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/data.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/shared.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:40Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 972260e1-b713-4205-b622-34fd191e6107
      creationTimestamp: '2027-01-05T17:12:38Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/data.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/shared.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 862489fe-a728-400e-b5f5-83d59fe8d226
      creationTimestamp: '2027-01-05T17:12:39Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/data.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/shared.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '32'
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
      uid: 0ad3beee-9c67-4681-be1c-2a6392dd8c98
      creationTimestamp: '2027-01-05T17:12:38Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:automatic': {}, 'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:40Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '41'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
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
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:12:39Z', digest: a01ab3ef925709bb2aab0119e1797fa5e7b384381fb697db6f89aa616de22c73, processingDigest: 47d3121d96f2bfa0d9182afe8e224bf094a32219deb3c1a125b0265c8ce6f4b5}
      inventory: [{group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:39.835269Z'}, {group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:40.037776Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 37cbc0eeeb47658ab9b179c4629c7558124e0d6ac27326314dd748588f1320b9, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:39.835269Z'}, {group: '', version: v1, kind: Secret, namespace: other, name: shared, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ef853691fc48691ee93eeb4fac90cf8ea28e08cdc6551fd25b23f287541e6745, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:40.037776Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, message: All objects are ready (4), lastTransitionTime: '2027-01-05T17:12:40Z'}]
      keyFingerprint: 0ad3beee-9c67-4681-be1c-2a6392dd8c98.bc1570de554d64e52e235a0e6d5d0ced
      cluster: local
      clusterID: 681aba7a-8801-44ab-845a-346024fb1711
      lastObservedAt: '2027-01-05T17:12:40.073Z'
      history: [{revision: 1, readyAt: '2027-01-05T17:12:39Z', sourceRevision: 'generation:1', objects: 4, manifests: 0e3d75a0fdbe8da1, secret: component-history-0ad3beee-9c67-4681-be1c-2a6392dd8c98-1, digest: 81e651aeb2c3f59c47869be2633470cdcb4f74f450cf30ecb50e6309023d8189}, {revision: 2, readyAt: '2027-01-05T17:12:40Z', sourceRevision: 'generation:2', objects: 4, manifests: 658873354edd1491, secret: component-history-0ad3beee-9c67-4681-be1c-2a6392dd8c98-2, digest: 68a0946e92d1f8a3f1d3f987c47e0241d6d211e0b61d71f23c546af830143a11}]
      appliedGeneration: 1
      lastAppliedDigest: 1a8c865a8b7713d876dd814c5587d3923b9ddcc97044dd57f106ef9d0e4baeed
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:12:40Z'
      revisedAt: '2027-01-05T17:12:39Z'
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 681aba7a-8801-44ab-845a-346024fb1711/default/app, component-operator.cs.sap.com/digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: um6fk5h2db635swcurlawqohkyzj355j53jewevjj5mhoohet5iq}
      namespace: default
      uid: 5f96ff4f-3cd5-4dc5-8c56-5326c5272826
      creationTimestamp: '2027-01-05T17:12:39Z'
      generation: 2
      resourceVersion: '37'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:12:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:12:40Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:12:39Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:12:39Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-0ad3beee-9c67-4681-be1c-2a6392dd8c98
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 0ad3beee-9c67-4681-be1c-2a6392dd8c98}]
      uid: 5ee8a46e-792c-4314-841f-59b09c8e1c7e
      creationTimestamp: '2027-01-05T17:12:38Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"0ad3beee-9c67-4681-be1c-2a6392dd8c98"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '17'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 80bba914-b8fc-4977-92d3-5a1fc6555897
      creationTimestamp: '2027-01-05T17:12:37Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 681aba7a-8801-44ab-845a-346024fb1711
      creationTimestamp: '2027-01-05T17:12:37Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: b1fbebf5-196a-4541-acb4-44013a9a4410
      creationTimestamp: '2027-01-05T17:12:37Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: other
      uid: 89f404e8-8f03-4262-8ed0-8f9008c33d45
      creationTimestamp: '2027-01-05T17:12:38Z'
      labels: {kubernetes.io/metadata.name: other}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '11'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 681aba7a-8801-44ab-845a-346024fb1711/default/app, component-operator.cs.sap.com/digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: um6fk5h2db635swcurlawqohkyzj355j53jewevjj5mhoohet5iq}
      namespace: default
      uid: 7c38a60a-6f0d-4702-9721-0486144f4ca6
      creationTimestamp: '2027-01-05T17:12:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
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
      name: component-operator-random
      namespace: component-system
      uid: 3d9cc160-e888-4f22-bc80-d9d7922b4e7b
      creationTimestamp: '2027-01-05T17:12:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '19'
    immutable: true
    data:
      key: QiX6+cxzVcWAe13idgMLuTXMRS2stay+iIlaSa+g7ko=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: um6fk5h2db635swcurlawqohkyzj355j53jewevjj5mhoohet5iq}
      annotations: {component-operator.cs.sap.com/owner-id: 681aba7a-8801-44ab-845a-346024fb1711/default/app, component-operator.cs.sap.com/digest: 37cbc0eeeb47658ab9b179c4629c7558124e0d6ac27326314dd748588f1320b9}
      namespace: default
      uid: c715ee5a-4449-4598-b245-7737be23d083
      creationTimestamp: '2027-01-05T17:12:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      word: N0k4RkloWXNMU3NP
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shared
      labels: {component-operator.cs.sap.com/owner-id: um6fk5h2db635swcurlawqohkyzj355j53jewevjj5mhoohet5iq}
      annotations: {component-operator.cs.sap.com/owner-id: 681aba7a-8801-44ab-845a-346024fb1711/default/app, component-operator.cs.sap.com/digest: ef853691fc48691ee93eeb4fac90cf8ea28e08cdc6551fd25b23f287541e6745}
      namespace: other
      uid: f6073940-c9cb-4803-b2b6-16dff1684e2f
      creationTimestamp: '2027-01-05T17:12:39Z'
      resourceVersion: '35'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:40Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: c2VjcmV0LTI=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-0ad3beee-9c67-4681-be1c-2a6392dd8c98-1
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 0ad3beee-9c67-4681-be1c-2a6392dd8c98}]
      uid: 7b6e9ba7-6834-4994-a4b4-0d3d128ba514
      creationTimestamp: '2027-01-05T17:12:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"0ad3beee-9c67-4681-be1c-2a6392dd8c98"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '28'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyNUk1PAjEQ/SukZxTwoiHxJGpIMBgxGGM4DO3AFrft2s6KhOx/d9pFAihqb9N5896bj7Vw0wVKCqLbeFkLKPQYfdDOcizeO6LZEK/aqhjdx0QgtDR2eWnwKgdtIsAggQICBjGDtY6AmCFSrivOWzAYCRImfoQCZQ2WEkO4cwqTvnhAUE9eEw6tRDFhqMfgSi9Tfs3RW4mB6iCQ8zBPzJ1bLSp+zcbvLYxQeqRvnrcGp7U98trOe1/ZpfOp+Lx/cdPPnsNgFIbiuJY6rJNn44U04/bg8foy8f/TTcjAoxKbAYYCZPp2lKH/UR+KIrT2G+5hkbuV4Z39tSgRtClzIFQtz1tYncCMWIc52kHsbnGJ0/0letbQEiJLJ/5jzvfkfMoZIJkNYIp5LcIWtxyRhNAUUbQG79rLjxdtlaWzBNryBOrr1WZzD/gBzIunzs9bXN3tiJ0GDJeIahLvJV6Y9CqVTw4HrXAGZU6i+gTeDwDu
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-0ad3beee-9c67-4681-be1c-2a6392dd8c98-2
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 0ad3beee-9c67-4681-be1c-2a6392dd8c98}]
      uid: bac32279-3f5b-4399-a61a-35ea98d3fbe1
      creationTimestamp: '2027-01-05T17:12:40Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:40Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"0ad3beee-9c67-4681-be1c-2a6392dd8c98"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '39'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyNUk1PAjEQ/SukZ5SPi4bEk0RDgsGIWWMMh6EdoLht13ZWJBv+u9MuEkBRe5vOm/fefFTCTZcoKYhe46USUOgMfdDOcizeO6LZEK/aqhjdx0QgtJS5vDR4nYM2EWCQQAEBg5jBWkdAzBApqw3nLRiMBAkTP0KBsgZLiSHcOYVJXzwgqCevCUdWopgw1GNwpZcpX3H0VmKgOgjkPMwTc+dWiw2/ZuP3FsYoPdI3zzuD09oeeW3n/a/syvlUfDG4vBksnsNwHEbitJY6rpPdbClN1h4+Dq4S/z/dhAV4VGI7wFCATN+OFuh/1IeiCK3DhvtY5G5teGd/LUoEbcocCFXL8xbWZzAj1mGOdhD7W1zh9HCJnjW0hMjSif+Y8z05n3IGSC6GMMW8FmGLO45IQmiKKFqD9+3lp4t2ytJZAm15AvX1arO9B/wA5sVz5+ctru51xV4DhkvEZhLvJV6Y9CqVT44HrXAGZU5i8wnlKQDz
