# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:42.602503+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: f0d9ac5b-e0f4-4f04-947c-be0b71acbca6
      creationTimestamp: '2027-01-05T17:11:40Z'
      generation: 2
      resourceVersion: '35'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:40Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/data.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/shared.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:40Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: d8898fe4-66e2-4aaa-a729-5021e311e0a7
      creationTimestamp: '2027-01-05T17:11:40Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:40Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/data.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/shared.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 9b541f14-8be8-49aa-9107-654285c0400f
      creationTimestamp: '2027-01-05T17:11:40Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:40Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/data.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/shared.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: ef8e9fa7-fc37-4e77-90c8-90df56bf510c
      creationTimestamp: '2027-01-05T17:11:40Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:40Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:automatic': {}, 'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '44'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169100982-02338b357be7b7f7}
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
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:11:40Z', digest: a01ab3ef925709bb2aab0119e1797fa5e7b384381fb697db6f89aa616de22c73, processingDigest: 47d3121d96f2bfa0d9182afe8e224bf094a32219deb3c1a125b0265c8ce6f4b5, rulesVersion: 1}
      inventory: [{group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:40.828904Z'}, {group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:41.086835Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 758d22e2536b228c48065d015dd79bd4423bc5f49cb80291424d24236c582a53, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:40.828904Z'}, {group: '', version: v1, kind: Secret, namespace: other, name: shared, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ef853691fc48691ee93eeb4fac90cf8ea28e08cdc6551fd25b23f287541e6745, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:41.086835Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:11:41Z', message: All objects are ready (4)}]
      keyFingerprint: ef8e9fa7-fc37-4e77-90c8-90df56bf510c.86722e21ce4957a1c4028a4bfb56ba68
      cluster: local
      clusterID: acdaf978-60f4-4b72-a5d0-76c8d394a824
      lastObservedAt: '2027-01-05T17:11:41.242Z'
      existingObjects: {digest: c1b12147794ed1e35da572baf525b791, since: '2027-01-05T17:11:40.842016Z'}
      history: [{revision: 1, readyAt: '2027-01-05T17:11:40Z', sourceRevision: 'generation:1', chart: shop-1.0.0, objects: 4, manifests: 398ef9ed50de8152, secret: component-history-ef8e9fa7-fc37-4e77-90c8-90df56bf510c-1, digest: dd1494f7afdbb690080fc8dc425fd7491a9a5697d5b160c2c4ea6e17672d15ce}, {revision: 2, readyAt: '2027-01-05T17:11:41Z', sourceRevision: 'generation:2', chart: shop-1.0.0, changes: 'changed: Deployment/web, Secret/shared', objects: 4, manifests: c01c29a4209ac4a9, secret: component-history-ef8e9fa7-fc37-4e77-90c8-90df56bf510c-2, digest: a33b7d624e8d08e6cbdd415259ae6cf9b76d16dad041e4b380a45c1a150ee2e0}]
      appliedGeneration: 1
      lastAppliedDigest: 1a8c865a8b7713d876dd814c5587d3923b9ddcc97044dd57f106ef9d0e4baeed
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:11:41Z'
      revisedAt: '2027-01-05T17:11:40Z'
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: acdaf978-60f4-4b72-a5d0-76c8d394a824/default/app, component-operator.cs.sap.com/digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: sz4tnx7eonxalemqavvdj5bn24t3icmyce323nrj7rt4jevaymcq}
      namespace: default
      uid: 87bb2cf6-2c0c-43e1-8fca-8eee18f62a79
      creationTimestamp: '2027-01-05T17:11:40Z'
      generation: 2
      resourceVersion: '40'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:11:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:11:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:11:40Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:11:40Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-ef8e9fa7-fc37-4e77-90c8-90df56bf510c
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ef8e9fa7-fc37-4e77-90c8-90df56bf510c}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 19e074fe-c7c1-4a4e-a328-2c0be39bea16
      creationTimestamp: '2027-01-05T17:11:40Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"ef8e9fa7-fc37-4e77-90c8-90df56bf510c"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '17'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-8a8a574f4dd5b240
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: f6e8ff0bef3996cd, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 87bb2cf6-2c0c-43e1-8fca-8eee18f62a79}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ef8e9fa7-fc37-4e77-90c8-90df56bf510c}]
      uid: 653e7c8a-8df2-4e24-8822-c41d3fdba919
      creationTimestamp: '2027-01-05T17:11:40Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"87bb2cf6-2c0c-43e1-8fca-8eee18f62a79"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"ef8e9fa7-fc37-4e77-90c8-90df56bf510c"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '28'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 7bbada66-1da7-4d9e-9b5f-84691ee19b35
      creationTimestamp: '2027-01-05T17:11:39Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: acdaf978-60f4-4b72-a5d0-76c8d394a824
      creationTimestamp: '2027-01-05T17:11:39Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 5dd65cd3-701d-49d6-8155-ef6524389cd3
      creationTimestamp: '2027-01-05T17:11:39Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: other
      uid: fb9ad71d-3399-4131-a2d8-8458580766de
      creationTimestamp: '2027-01-05T17:11:40Z'
      labels: {kubernetes.io/metadata.name: other}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '11'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: acdaf978-60f4-4b72-a5d0-76c8d394a824/default/app, component-operator.cs.sap.com/digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: sz4tnx7eonxalemqavvdj5bn24t3icmyce323nrj7rt4jevaymcq}
      namespace: default
      uid: 2ebe25d8-f1c3-4cae-85ec-6126b6dfdeeb
      creationTimestamp: '2027-01-05T17:11:40Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:40Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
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
      uid: 023ea94c-72b8-4b94-a771-0a8771887815
      creationTimestamp: '2027-01-05T17:11:40Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:40Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '19'
    immutable: true
    data:
      key: abKRd22ShiEIZBfTFtedccRwEBuhDN7JEeqhsJmP5vw=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: sz4tnx7eonxalemqavvdj5bn24t3icmyce323nrj7rt4jevaymcq}
      annotations: {component-operator.cs.sap.com/owner-id: acdaf978-60f4-4b72-a5d0-76c8d394a824/default/app, component-operator.cs.sap.com/digest: 758d22e2536b228c48065d015dd79bd4423bc5f49cb80291424d24236c582a53}
      namespace: default
      uid: b4eec72c-fa97-44fe-b84e-37afb408b3a4
      creationTimestamp: '2027-01-05T17:11:40Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:40Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '22'
    data:
      word: S3VXOXdQSVVHcXhr
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shared
      labels: {component-operator.cs.sap.com/owner-id: sz4tnx7eonxalemqavvdj5bn24t3icmyce323nrj7rt4jevaymcq}
      annotations: {component-operator.cs.sap.com/owner-id: acdaf978-60f4-4b72-a5d0-76c8d394a824/default/app, component-operator.cs.sap.com/digest: ef853691fc48691ee93eeb4fac90cf8ea28e08cdc6551fd25b23f287541e6745}
      namespace: other
      uid: 6a2580bf-19ee-4fdb-ae6f-eadca55b7fc2
      creationTimestamp: '2027-01-05T17:11:40Z'
      resourceVersion: '38'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:41Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: c2VjcmV0LTI=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-ef8e9fa7-fc37-4e77-90c8-90df56bf510c-1
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ef8e9fa7-fc37-4e77-90c8-90df56bf510c}]
      uid: 6251b278-2398-4ba3-8955-ee233817a3e9
      creationTimestamp: '2027-01-05T17:11:40Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:40Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"ef8e9fa7-fc37-4e77-90c8-90df56bf510c"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '30'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyNUk1PAjEQ/SukZxTwJoknMcSIkfgBB8NhaAcobNulnRXIhv/utIsEUNTepvPmvTcfpXDjOUoKol17LwXkeoA+aGc5Fh8tUa+JhbYqRv2YCISWBi4rDN5moE0EGCRQQMAgZrDWERAzRMpyy3kLBiNBwsSPkKOswFJiCI9OYdIXzwhq6DXhk5UoRgz1GFzhZcqXHC0LDFQFgZyHaWJudbXY8qvXfm/hBaVH+uZ5b3Bc2SOv7bTzlV05n4ofiuH1qn//1l2uF+K8ljqtk1eDuTSDZu/17ibx/9NNmIFHJXYDDDnI9O1ohv5Hfcjz0DhuuIN55jaGd/bXokTQpsiAUDU8b2FzARNiHeZoBnG4xRWOj5foWUNLiCyt+I8Z35PzKWeA5KwHY8wqEba454gkhCaPohX40F52vmivLJ0l0JYnUF2vNrt7wDUwL146P21wdbslDhowXCK2o3gv8cKkV6l8dDpohRMoMhLbT8FVAWI=
      value-digests: eJyrrgUAAXUA+Q==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-ef8e9fa7-fc37-4e77-90c8-90df56bf510c-2
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ef8e9fa7-fc37-4e77-90c8-90df56bf510c}]
      uid: 4a28d78b-dc5b-41be-82db-369decd500c5
      creationTimestamp: '2027-01-05T17:11:41Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:41Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"ef8e9fa7-fc37-4e77-90c8-90df56bf510c"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '42'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyNUsluAjEM/RWUMy3LrUg9FQmhUhV1gUPFwSQGApNkSDwFhObf62QoArrm5vj5vedlL9x0iZKC6NTe9gJyPUIftLMci/eWqNfESlsVo2FMBEJLI5cVBu8y0CYCDBIoIGAQM1jrCIgZIuW+5LwFg5EgYeJHyFFWYCkxhAenMOmLJwQ19prw0UoUE4Z6DK7wMuX3HK0LDFQFgZyHeWJu9bQo+dVrv7fwjNIjffF8NDit7JHXdt79zG6cT8X3xfhmM+y/9tbblfhZS13WyfZoKc2oOXjp3yb+f7oJC/CoxGGAIQeZvh0t0H+rD3keGucNdzHP3M7wzv5alAjaFBkQqobnLeyuYEaswxzNIE63uMHp+RI9a2gJkaUV/zHje3I+5QyQXAxgilklwhaPHJGE0ORRtAKf2st+LjoqS2cJtOUJVNerzeEecAvMi9fOzxtc3WmLkwYMl4hyEu8lXpj0KpVPLgetcAZFRqL8AMhvAWc=
      value-digests: eJyrrgUAAXUA+Q==
