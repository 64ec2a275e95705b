# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:48:05.791218+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 7636d623-bb0c-48e2-a336-0f18391345f0
      creationTimestamp: '2027-01-09T18:47:33Z'
      generation: 2
      resourceVersion: '37'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/data.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/shared.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:50Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: cbe34231-7bfc-42ca-a69e-9196bbfec958
      creationTimestamp: '2027-01-09T18:47:37Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/data.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/shared.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 0b25af43-f3e6-4835-bee7-3d3eee190b86
      creationTimestamp: '2027-01-09T18:47:51Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:51Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/data.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/shared.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: c3e45622-d47f-4a42-b7e4-5ca1b5d91f4d
      creationTimestamp: '2027-01-09T18:47:33Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:33Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:automatic': {}, 'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '49'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799520477136-8cd0ba06846b8d5a}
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
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-09T18:47:51Z', digest: a01ab3ef925709bb2aab0119e1797fa5e7b384381fb697db6f89aa616de22c73, result: {values: 8e6289ee4abfe740, objects: cac795f931fa237f, hooks: 33ea8a78f520f455}, processingDigest: 47d3121d96f2bfa0d9182afe8e224bf094a32219deb3c1a125b0265c8ce6f4b5, rulesVersion: 5}
      inventory: [{group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:47:44.788946Z'}, {group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:47:53.399178Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ae43dc65eea5c66a31d98ec0f7d4085a119d77102c6dc52ed63bac3ede02cfc6, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:47:44.788946Z'}, {group: '', version: v1, kind: Secret, namespace: other, name: shared, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ef853691fc48691ee93eeb4fac90cf8ea28e08cdc6551fd25b23f287541e6745, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:47:53.399178Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-09T18:47:59Z', message: All objects are ready (4)}]
      keyFingerprint: c3e45622-d47f-4a42-b7e4-5ca1b5d91f4d.896801c9e06f02cbab007b8005ab4b01
      cluster: local
      clusterID: 5d1140ea-84a7-4858-8f95-06d0eef10973
      lastObservedAt: '2027-01-09T18:47:59.436Z'
      existingObjects: {digest: 74c3780c1c566b158a8af35571ab22be, since: '2027-01-09T18:47:45.432868Z'}
      shortRevisions: {applied: 'generation:2'}
      release: {render: 51bc8050ed25599a, target: 9c9c0eb606476e31e5c790bc3affd5a8a67cca9c4c5befd5c9332cd2200a4413}
      history: [{revision: 1, readyAt: '2027-01-09T18:47:49Z', sourceRevision: 'generation:1', chart: shop-1.0.0, objects: 4, manifests: f408d6eba8faca24, content: bf3cdd11e0524af4, secret: component-history-c3e45622-d47f-4a42-b7e4-5ca1b5d91f4d-1, digest: dbfa05a25c3f71326309632b20a8e81fef01be7ea88c7d9af7ab7faa3be3e43b, encrypted: true}, {revision: 2, readyAt: '2027-01-09T18:47:58Z', sourceRevision: 'generation:2', chart: shop-1.0.0, changes: 'changed: Deployment/web, Secret/shared', objects: 4, manifests: 378e139c31754e6f, content: cac795f931fa237f, secret: component-history-c3e45622-d47f-4a42-b7e4-5ca1b5d91f4d-2, digest: 4665626b625e057198e74845b4cf50a2f24668239e41ef8ae269afdc1bdf8e96, encrypted: true}]
      appliedGeneration: 1
      lastAppliedDigest: 1a8c865a8b7713d876dd814c5587d3923b9ddcc97044dd57f106ef9d0e4baeed
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-09T18:47:59Z'
      revisedAt: '2027-01-09T18:47:51Z'
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 5d1140ea-84a7-4858-8f95-06d0eef10973/default/app, component-operator.cs.sap.com/digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: 37kukbkling2t5vd2m6knd6ahyfkkw6qvljf245bo2yw4f46podq}
      namespace: default
      uid: 71ec42ff-2d4d-4631-9e51-ba43e9ce633e
      creationTimestamp: '2027-01-09T18:47:45Z'
      generation: 2
      resourceVersion: '43'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-09T18:47:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-09T18:47:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-09T18:47:45Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-09T18:47:45Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-c3e45622-d47f-4a42-b7e4-5ca1b5d91f4d
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: c3e45622-d47f-4a42-b7e4-5ca1b5d91f4d}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: bff1c650-d7bc-4a8f-a32a-26ae0bc8ab8d
      creationTimestamp: '2027-01-09T18:47:36Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:47:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"c3e45622-d47f-4a42-b7e4-5ca1b5d91f4d"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-6031772a68d9c560
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 35d6400625dbc57a, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 71ec42ff-2d4d-4631-9e51-ba43e9ce633e}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: c3e45622-d47f-4a42-b7e4-5ca1b5d91f4d}]
      uid: fbe820f1-1864-4d48-b391-b4d823e07513
      creationTimestamp: '2027-01-09T18:47:45Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:47:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"71ec42ff-2d4d-4631-9e51-ba43e9ce633e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"c3e45622-d47f-4a42-b7e4-5ca1b5d91f4d"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '29'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: fa4b47b5-3d07-48dd-91fd-c5e5a4c811c6
      creationTimestamp: '2027-01-09T18:46:38Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:46:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 5d1140ea-84a7-4858-8f95-06d0eef10973
      creationTimestamp: '2027-01-09T18:46:38Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:46:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 77b18694-1712-4846-8fc4-0925614ebf6d
      creationTimestamp: '2027-01-09T18:46:38Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:46:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: other
      uid: ffce1e3a-8611-4fa0-acb9-bded21c7a0a0
      creationTimestamp: '2027-01-09T18:47:32Z'
      labels: {kubernetes.io/metadata.name: other}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:47:32Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '11'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 5d1140ea-84a7-4858-8f95-06d0eef10973/default/app, component-operator.cs.sap.com/digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: 37kukbkling2t5vd2m6knd6ahyfkkw6qvljf245bo2yw4f46podq}
      namespace: default
      uid: 62847d98-f350-47ae-9c82-d2eec315d6a6
      creationTimestamp: '2027-01-09T18:47:45Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T18:47:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-09T18:47:45Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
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
      uid: 29a9c675-8fbc-4caf-b138-6bc61f943b58
      creationTimestamp: '2027-01-09T18:47:40Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:47:40Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '19'
    immutable: true
    data:
      key: D70Tm+35jN/5cUCoOkISyHHMKdiPz2O+taeLOIOGVr8=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: f0831e72-eff1-4277-9770-b82bb55e6bd2
      creationTimestamp: '2027-01-09T18:47:44Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:47:58Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:9c9c0eb606476e31e5c790bc3affd5a8a67cca9c4c5befd5c9332cd2200a4413': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}}, 'f:type': {}}}]
      resourceVersion: '46'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJjM2U0NTYyMi1kNDdmLTRhNDItYjdlNC01Y2ExYjVkOTFmNGQiLCJjbHVzdGVyIjoiNWQxMTQwZWEtODRhNy00ODU4LThmOTUtMDZkMGVlZjEwOTczIiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA5VDE4OjQ3OjMzWiIsImZpbmdlcnByaW50IjoiYzNlNDU2MjItZDQ3Zi00YTQyLWI3ZTQtNWNhMWI1ZDkxZjRkLjg5NjgwMWM5ZTA2ZjAyY2JhYjAwN2I4MDA1YWI0YjAxIiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjIsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDlUMTg6NDc6NTFaIiwiZGlnZXN0IjoiYTAxYWIzZWY5MjU3MDliYjJhYWIwMTE5ZTE3OTdmYTVlN2IzODQzODFmYjY5N2RiNmY4OWFhNjE2ZGUyMmM3MyIsInJ1bGVzVmVyc2lvbiI6NX0sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlLCJoaXN0b3J5Ijp7IjEiOiJjb21wb25lbnQtaGlzdG9yeS1jM2U0NTYyMi1kNDdmLTRhNDItYjdlNC01Y2ExYjVkOTFmNGQtMSJ9fQ==
      sealed-values: b/Bx+dtyqg6Fx/dcgQHvnmileB8kvrrZ4Ij2nD/LuQBsSo/6UII3QA0gnI2sVQP9CJIipHTAUOK1TdftnEa/8LDU7kSO+1/p/oxRokGCxs3tR33k0JGe1QTHB9aLkJfiiJ5DiPKlp13vR+17RLMD66DMAjVT3bOZeeqS+mLp/6LzFysC8kMkPG8F+eqfuQMBA3QvdYYhSEehMEerQsLvSv+MD2IuIPPPsXYzV/JMnkhQRKLZ8EurRxL4xI/FZXyVK8Tzm1J5oWk=
      objects: eJztkz1vwjAQhv9K5JmhrF1hYQoqahfEcNhH4ta5s+xLUFT1v9cXhAhqd6Sqm9/3PvXovP804DiKZ9py8HY0z5XZnF6Jz4TOLCoDMYaxTg5TCT0Vw2FAwZ/OrX49aS12vsEs6qlqEvfxKj48OX1vMWWfBUneOPQdrgL4ThMIOtQEBwJXnSPYi4kn6IOoH1vIk/eC4EZ1Elom68NspZrq4ztaWbVAzbRaH0vjWcYuQz1gSt5N4UHXYtLIsDRfi+rhoHZoE8odmeM/l9+45BbSZfYdG5a2TPzjZErPPKezxhh47Mr3mhM64+NP5/ANAANqag==
      9c9c0eb606476e31e5c790bc3affd5a8a67cca9c4c5befd5c9332cd2200a4413: c2VhbGVkOvCwFSbF2gmtUC3SdFC/P9ofJiQmU/hf6J9Ib6irxAKmx9D6us9LlHPHgVy1qBIK62RInjVMYBycLzyASCAySDx718O+8Q8XXY7/PKe0Vy5/NQ9N9OHLtVSDZrO/4TCaTjAASORABlYWkGN+XqdMHDURtnEF9IL3CxsAgmhSX8EGYoEadR9mGbohK5NChA6EcV1NwPoI3fuWUyPcWwxAd0DZNFcOy3l9eGHSVSEU2HRwTjbl3NpihkmZdCAG3yneETLUu0sobrPx2YclasruhFfh9z/+Anh6kg8/U03wb/usoVDL7SaJc4BHviL89OD60hXA9pBcgUFC2VMtKGi8Iv4GvHRw57M8uXfrzxGTPaZEyCTcHj1A6GxfTnytb86hS0tw9+x6/Pw3SxaO8VVR1qT0BIZ1DJpmaa6hIoV2mr4LzQwf7tWJc8jicJenjLmwMTqxcLC1z7t+W1Atj1R9nDguA9oBei+MojbF2lh1Nvo0JWa/IK0Yv568uat8hr6MNunkOF4A6ainGyxV1nwuWYWL1JRFqJpm1Okjerx6QuNsCTyjW0FfO7GQKjx14LTPT10P0DdLBGcf
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 37kukbkling2t5vd2m6knd6ahyfkkw6qvljf245bo2yw4f46podq}
      annotations: {component-operator.cs.sap.com/owner-id: 5d1140ea-84a7-4858-8f95-06d0eef10973/default/app, component-operator.cs.sap.com/digest: ae43dc65eea5c66a31d98ec0f7d4085a119d77102c6dc52ed63bac3ede02cfc6}
      namespace: default
      uid: ffb1fb66-a371-4389-9e8d-0ec5c3309cbf
      creationTimestamp: '2027-01-09T18:47:44Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T18:47:44Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '23'
    data:
      word: N3pHSkNIcDFmM1BC
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shared
      labels: {component-operator.cs.sap.com/owner-id: 37kukbkling2t5vd2m6knd6ahyfkkw6qvljf245bo2yw4f46podq}
      annotations: {component-operator.cs.sap.com/owner-id: 5d1140ea-84a7-4858-8f95-06d0eef10973/default/app, component-operator.cs.sap.com/digest: ef853691fc48691ee93eeb4fac90cf8ea28e08cdc6551fd25b23f287541e6745}
      namespace: other
      uid: 6fd73fa9-be33-480d-91b6-31cc0b7ecd90
      creationTimestamp: '2027-01-09T18:47:44Z'
      resourceVersion: '41'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T18:47:56Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: c2VjcmV0LTI=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-c3e45622-d47f-4a42-b7e4-5ca1b5d91f4d-1
      namespace: default
      uid: d5ba2424-42f9-4171-9daa-e62015f87a4e
      creationTimestamp: '2027-01-09T18:47:49Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:47:49Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:sealed-index': {}, 'f:sealed-manifests': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '32'
    type: component-operator.cs.sap.com/revision
    data:
      sealed-manifests: +FK27y3TUILCpmqm+QmyNLninmwz3D44dD5z8OBLzJ97WnywxKQgpmLWJZne2Wngb8tbUcVYOgWs8Wj4d78UwK86LTJBjVjZpLFMIg81DLtUu+zrDM9YrWSwJmIlq5VR2pjDSMFOib/iJ51OOlC3wUCcLF17vbgy8GYM7qPR4nsZCZCUTc/kANmnVm6sxxNMqoeEqUbijYQ8WEN077XPeKEKXXv/wP2AVPoEkp75oVF9IByl57RkOTzY2P6s8lDnNIP1+rsslvjFuai+SsD1yOwpq7rrx4WZR6P25aZh8IZq/C2aCNKJlU3IqEmiWLGzS76STjFGFoI7AljkRdiEyapPllsq+IdwjtWMhCpPoqzaFnQTggmRxQt66Vjc7aJ36HraVkPOIGB1EUn5CNEGCFeH2vwYC+/sZRD3ohf4SkGcTVSe+YPaFFJ8IgzC/f3qTZAA+MXkXn7PnBU7F4dM0OmZik81Y1OQV/bzDERQzTin//J61t2QWjvni3mQCVZnTDK4lXb9sCbPK4XwsrtQNFMpAe6rbjIEl7JuCY1K7g0PckBiqMmLlnCU0EXvFf+K27kdySAzKD0=
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: POSmOEKh03JiuH5rteN4ecq+3pFHdu9vXk1tTmh1lO3s6IwN+htPpHG65FWOzGgG+NFDDZmeGJgLi3KYj/5PmxH+NFRXJrxv7faPNmg4RtL7gfZaf5dsAs2NWF3KfYGy+QAkiKpXwZA3+M8iEJg/rU1XrrETXhjpkCWovVAZF5Q4OY9qaSThzw9OQh867dofikTSnhnmR2oaLHTm0K77dagMJTuqtlU32/79pXciN0HOt7IBidrAbIL6Uh5Brb8tlhl2ko9+xx6VxsCsNvdeyzFcRe74tAs+X03i52DE5O1d7VBdA/IYVaVFuB5VJa/3ddButXMbqOwOfS3t6b2RM7gLajO/yrvltz4PYGu27g==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-c3e45622-d47f-4a42-b7e4-5ca1b5d91f4d-2
      namespace: default
      uid: 2c598f0d-26b3-4194-96c9-91d4fdf9fc86
      creationTimestamp: '2027-01-09T18:47:59Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:47:59Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:sealed-index': {}, 'f:sealed-manifests': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '47'
    type: component-operator.cs.sap.com/revision
    data:
      sealed-manifests: JEKQNb6eqRnQVSvD0rimUB7o5Ham9s6JxH6jkF77Qqet23faJp3QOsltcyJeJlPMLUJzUjql1LGQ/2SnmKO6GMlMD3DUqQLqEqKfSMpd625KoZicIKJV74G/qwO8soZ9Bkreg5e1zAxmFn7XU2eIDiHlVGnIfn/TaY1zQ7MMqDLC+kZYjPn+7ru81yFK2eU7oW5WT7dXhV01MRvsZF8YoZ0jgg6MZTcP0LjaGfKMqZwrz62J4XSlU9rcumBUgF6Ni6tO0pAylGzrsQx0pcWd5JnwPUrqgD58/OQNOGcvy6oNWs4ffJIbRU4IWTALe1T7VOUZYijg5LvTCGwSfDOCquI/mL6ZlsavKWTnLi73QYVazEkyqgXM+uxH8OHIwrNNfhfgNx858kQoqMVI0DbU16OEfCOhD+BFwGix5tEaSBfAkz9duuJ+FFNHfwqHv1ws/TFMPAJ6lj6azyTi9uBBt0wofCvjapDfWrXHlyqe2vbapQgd6US0IJuyhIoaLrxauIOIvZMCcCukEpLaqYF+c9ljAnqsxiJagBoOkXPELqcR1etknjGG6fRW3j6UV/lkk/9Zqy9kUmA=
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: HqYYKIIoDaNWKCJnpVgSBt77CY9WPjEABCA4MHciceMXG7/zeH2ANwJ0f+xdg5XYZExe8Uiu7eWCHV87Em5mAudDCM5qPxKn8TlhvgblMDbKjwxVKeyCTHc7NdOcjv1QfFGePSZJttZj7rOlXU0UP1LZQ2kQaehh+/yBMyNGEWsc9ywfff1w0PLLOQqaEBHInmqmJMrkbwSMpecyepnXvteHgs3Hf/NFg+Jql/CNCD4NkP+oh8Y/rHd8fgaWphwOzNU8SjB4qVdrQFXmrwxHApIZOPcfGfrg3inxHFXzsZsKoV6vLWltiY1MCZbIHCOFwm88GdH63d6n/uYiG0PTKPK6oiAUHEADthFlKxMEUMGKUTE4LCZLFx3lwlfTbzfNcEkdSww+J6VS4MdKcAJkskoVA66ZzA+b0vCsi5lgBonEdQyvlEfydye3QBmi0RqOgkypraaIpIZ6i9yn3zq1V+CmFxsc8SlgxC9ADMQTTysaAJSt6vrFWlwFNm2bze5kYoh2xpfeaymXdQ==
