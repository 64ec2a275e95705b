# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:44.350688+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: f7e0b479-54a9-47eb-940a-b064cd5ebc1d
      creationTimestamp: '2027-01-05T17:10:41Z'
      generation: 2
      resourceVersion: '37'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:42Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/data.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/shared.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:42Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 527b0a2b-d5df-4c20-8e30-6257be8cc29d
      creationTimestamp: '2027-01-05T17:10:41Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:41Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/data.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/shared.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 34441080-f633-442f-b805-11e93812294c
      creationTimestamp: '2027-01-05T17:10:42Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:42Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/data.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/shared.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 47ed469e-2398-45f1-b45d-6eb24df79761
      creationTimestamp: '2027-01-05T17:10:41Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:41Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:automatic': {}, 'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:42Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '48'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169042412-98bf19be33f3b2c6}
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
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:10:42Z', digest: a01ab3ef925709bb2aab0119e1797fa5e7b384381fb697db6f89aa616de22c73, processingDigest: 47d3121d96f2bfa0d9182afe8e224bf094a32219deb3c1a125b0265c8ce6f4b5, rulesVersion: 3}
      inventory: [{group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:42.085066Z'}, {group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:42.641959Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 51a67aad42c932d2e719e5e4836a2351439b020721a99f1d4e0fd1e0467878ea, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:42.085066Z'}, {group: '', version: v1, kind: Secret, namespace: other, name: shared, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ef853691fc48691ee93eeb4fac90cf8ea28e08cdc6551fd25b23f287541e6745, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:42.641959Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:10:42Z', message: All objects are ready (4)}]
      keyFingerprint: 47ed469e-2398-45f1-b45d-6eb24df79761.dbaedb6f589bd7370a20e3c7bbd4236b
      cluster: local
      clusterID: 90b841b0-5a13-4526-9ac4-5ef3fee36e1f
      lastObservedAt: '2027-01-05T17:10:42.855Z'
      existingObjects: {digest: 1a28fb4725ec5c6f537bd0b855a7ffd2, since: '2027-01-05T17:10:42.106357Z'}
      shortRevisions: {applied: 'generation:2'}
      release: {render: 2cdba821f5ac6558, target: 65d027b646fc0b99b1bc9b96678b95686c455c67eb9974e69a9ac8c59a2822f8}
      history: [{revision: 1, readyAt: '2027-01-05T17:10:42Z', sourceRevision: 'generation:1', chart: shop-1.0.0, objects: 4, manifests: ca9435226103ed0a, content: 7a4508d3825a3e2b, secret: component-history-47ed469e-2398-45f1-b45d-6eb24df79761-1, digest: ed1d1df31d89fdc294873691a9704e3b3b7584b2d8f68fa3cf6eb266ad9a3a80}, {revision: 2, readyAt: '2027-01-05T17:10:42Z', sourceRevision: 'generation:2', chart: shop-1.0.0, changes: 'changed: Deployment/web, Secret/shared', objects: 4, manifests: 09364407db527900, content: c1b96c31fb35bdcd, secret: component-history-47ed469e-2398-45f1-b45d-6eb24df79761-2, digest: 03fc660aaad0297f8069ab16d09b9fc752750cb980aa28cb34e29f4aa3178372}]
      appliedGeneration: 1
      lastAppliedDigest: 1a8c865a8b7713d876dd814c5587d3923b9ddcc97044dd57f106ef9d0e4baeed
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:10:42Z'
      revisedAt: '2027-01-05T17:10:42Z'
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 90b841b0-5a13-4526-9ac4-5ef3fee36e1f/default/app, component-operator.cs.sap.com/digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: nlqucwqvetbljeblobaooni4ww4ae325vfeoik7jitzhoxuugmqq}
      namespace: default
      uid: 7e287edd-3e3c-4619-b023-8f561f6ce859
      creationTimestamp: '2027-01-05T17:10:42Z'
      generation: 2
      resourceVersion: '43'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:10:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:10:42Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:10:42Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:10:42Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-47ed469e-2398-45f1-b45d-6eb24df79761
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 47ed469e-2398-45f1-b45d-6eb24df79761}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 166d5e97-85fe-4e3b-a6fe-84b764c06bdd
      creationTimestamp: '2027-01-05T17:10:41Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"47ed469e-2398-45f1-b45d-6eb24df79761"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '17'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-9e2f930acadfa847
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: e6d22cfdfec61073, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 7e287edd-3e3c-4619-b023-8f561f6ce859}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 47ed469e-2398-45f1-b45d-6eb24df79761}]
      uid: 9cd34e28-a0d0-4901-9f84-8abe76ecffc6
      creationTimestamp: '2027-01-05T17:10:42Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"47ed469e-2398-45f1-b45d-6eb24df79761"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"7e287edd-3e3c-4619-b023-8f561f6ce859"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '29'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: f54b84b9-8fbc-4d2c-945f-cd8feb4e03f4
      creationTimestamp: '2027-01-05T17:10:40Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 90b841b0-5a13-4526-9ac4-5ef3fee36e1f
      creationTimestamp: '2027-01-05T17:10:40Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: d6e8ad68-26b4-4ccb-9512-e2d9ad1b4aa4
      creationTimestamp: '2027-01-05T17:10:40Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: other
      uid: 7143448f-be12-45f7-acbb-37848b244eb1
      creationTimestamp: '2027-01-05T17:10:41Z'
      labels: {kubernetes.io/metadata.name: other}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '11'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 90b841b0-5a13-4526-9ac4-5ef3fee36e1f/default/app, component-operator.cs.sap.com/digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: nlqucwqvetbljeblobaooni4ww4ae325vfeoik7jitzhoxuugmqq}
      namespace: default
      uid: 4fc4871b-273c-4124-9b46-58e3079f8a7a
      creationTimestamp: '2027-01-05T17:10:42Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:42Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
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
      uid: ec06d5c2-ff2e-4219-9961-1f722fd84e92
      creationTimestamp: '2027-01-05T17:10:41Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:41Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '19'
    immutable: true
    data:
      key: C87KdlpLXK0QjcrSGBleosrgjuaZ+QyIEkr4B5qOJag=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: da96b9cd-8ee8-4de1-b432-3f1487d6600f
      creationTimestamp: '2027-01-05T17:10:42Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:42Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:65d027b646fc0b99b1bc9b96678b95686c455c67eb9974e69a9ac8c59a2822f8': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}}, 'f:type': {}}}]
      resourceVersion: '45'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI0N2VkNDY5ZS0yMzk4LTQ1ZjEtYjQ1ZC02ZWIyNGRmNzk3NjEiLCJjbHVzdGVyIjoiOTBiODQxYjAtNWExMy00NTI2LTlhYzQtNWVmM2ZlZTM2ZTFmIiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjEwOjQxWiIsImZpbmdlcnByaW50IjoiNDdlZDQ2OWUtMjM5OC00NWYxLWI0NWQtNmViMjRkZjc5NzYxLmRiYWVkYjZmNTg5YmQ3MzcwYTIwZTNjN2JiZDQyMzZiIiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjIsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDVUMTc6MTA6NDJaIiwiZGlnZXN0IjoiYTAxYWIzZWY5MjU3MDliYjJhYWIwMTE5ZTE3OTdmYTVlN2IzODQzODFmYjY5N2RiNmY4OWFhNjE2ZGUyMmM3MyIsInJ1bGVzVmVyc2lvbiI6M30sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlLCJoaXN0b3J5Ijp7IjEiOiJjb21wb25lbnQtaGlzdG9yeS00N2VkNDY5ZS0yMzk4LTQ1ZjEtYjQ1ZC02ZWIyNGRmNzk3NjEtMSJ9fQ==
      sealed-values: POfnjByF17SHz23p3tCmQdRtTE3jcvdDiztTumvVACsEJmSgjL7hVP8ZUPADysxXSXPXqQlUxHz7K+I0q2LTmVi7gkTeEnU5s/XmR6GPD+HC9vPqvwCU12K9wcIeWsP8GFQaXkjFumMm8sKtG7mhhEtMO13UK2JTtwNS0D8xCqYRwUNACPfVsmg/gkCvxEE/sFymCcZ9cd7FrMNB79QxZsLxJNA/cl4HTyFHWgvxVkgTP0BXBpHw8QOBKZ6hJICj6lK6dec=
      objects: eJztkz1vwjAQhv9K5JmhrF1hYQoqahfEcNhH4ta5s+xLUFT1v9cXhAhqd6Sqm9/3PvXovP804DiKZ9py8HY0z5XZnF6Jz4TOLCoDMYaxTg5TCT0Vw2FAwZ/OrX49aS12vsEs6qlqEvfxKj48OX1vMWWfBUneOPQdrgL4ThMIOtQEBwJXnSPYi4kn6IOoH1vIk/eC4EZ1Elom68NspZrq4ztaWbVAzbRaH0vjWcYuQz1gSt5N4UHXYtLIsDRfi+rhoHZoE8odmeM/l9+45BbSZfYdG5a2TPzjZErPPKezxhh47Mr3mhM64+NP5/ANAANqag==
      65d027b646fc0b99b1bc9b96678b95686c455c67eb9974e69a9ac8c59a2822f8: c2VhbGVkOvSb22PtY8bMCpQn01m2DArChKWjoiWRXGl9CWx9YQiKwBB4VM7VAdpIVhzUkZ/bAZ6ErjqBr1fo+WpRVzaa5X6lYG4X1bZ/zwjvc78I3ESXyz1rk+gxOnz1t1xjh2IHOdX90Smky4p7MC0okYjGY+9P48aH1q2+dKcjwaUtws1pWldpDoxsQCqrS129qIMQDj2Ri9Bbe4QMZytPLOILeZYqy6f7jiozInH4cjpT9jgq4GzOQYDIOCeXZzJpkQFBs6uiV5+Puh/ONYUpxJhUYgIiVv3Xhe0r3aEWhkzW/xlUtb7VrZnhA9Fk6QG3EFIkFae8uqfNcY8HspKkRzNZ5TJ8sYnzxMnPfqcktaGts+5WkbFeL00+4lktjnNVjoFRsWCU0u8J7upMPceA4+iES8PICQHiIf1N/HHKe18DWMTHicSGKwpHYrfmiFtmZlbv9afZ+SzJ2/uND+Bk53RTxRrpSpVWNZwz9I4Jfhg7dAlh6Cl2hmmFDX8Ka7fl/IYQ/g==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: nlqucwqvetbljeblobaooni4ww4ae325vfeoik7jitzhoxuugmqq}
      annotations: {component-operator.cs.sap.com/owner-id: 90b841b0-5a13-4526-9ac4-5ef3fee36e1f/default/app, component-operator.cs.sap.com/digest: 51a67aad42c932d2e719e5e4836a2351439b020721a99f1d4e0fd1e0467878ea}
      namespace: default
      uid: e3387cde-7cbd-4cf5-9baf-34a4943b7652
      creationTimestamp: '2027-01-05T17:10:42Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:42Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '23'
    data:
      word: aTA4RER4RnBpNmFH
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shared
      labels: {component-operator.cs.sap.com/owner-id: nlqucwqvetbljeblobaooni4ww4ae325vfeoik7jitzhoxuugmqq}
      annotations: {component-operator.cs.sap.com/owner-id: 90b841b0-5a13-4526-9ac4-5ef3fee36e1f/default/app, component-operator.cs.sap.com/digest: ef853691fc48691ee93eeb4fac90cf8ea28e08cdc6551fd25b23f287541e6745}
      namespace: other
      uid: 3fbf7227-c7c4-40d4-8e11-b69b7c7e6952
      creationTimestamp: '2027-01-05T17:10:42Z'
      resourceVersion: '41'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:42Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: c2VjcmV0LTI=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-47ed469e-2398-45f1-b45d-6eb24df79761-1
      namespace: default
      uid: 60f2324c-bece-4bae-b4b8-a34445b6eb3b
      creationTimestamp: '2027-01-05T17:10:42Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:42Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '32'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyNUk1PAjEQ/SukZxTwYAyJJ1e5YDRq8GA4zLYDFPuxtrMCIfx3p10lgKL2Np037735WAtfzlFSFP3Wy1pApUcYovaOY/HeE+2WeNVOpeg+JSKho5E3tcUrA9omgEUCBQQMYgbnPAExQ6JcbzjvwGIiyJj0ESuUDVhKjPHWK8z64gFBPQdNeOckijFDA0ZfB5nza47eaozUBJF8gGlm7g202PBrt35v4RFlQPrmeWuwbOxR0G5afGUXPuRi3b0oiuVNpc9hII5rqcM6eTaaSzvqDp+uLzP/P93EGQRU4nOAsQKZvz3NMPyoD1UVO/sNF1gZv7K8s78WJaK2tQFC1Qm8hdUJTIh1mKMbxe4WF1juLzGwhpaQWHrpHw3fkw85Z4HkbAglmkaELW45EgmhrZJoA961Z44XbZWldwTa8QSa69X28x5wCcyLpz5MO1zd74mdBiyXiM043Uu6MBlULh8fDlrhBGpDYvMBxAQA4A==
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: 6wK6YjYHpztxW46QB/rc9MpniuvSbDBkq4ETIPwziK0oMcOKvJw1a3gsv6mX8rxL4soX1eYsSikadTQMSXwiMtUXNQ+TyyGwE0JbSVcaDRDjTRZv1jlCGgX1BQjZ5tfci2+w1aJCKdYb4AAr/xumfsUBXm/ftb4F/im6dzGpHLpPHAZrcs4IKYkF2G2yE6xfAFxpSD534AwECpt3ywmLq09apJmSrzFNKSx7NcUEs5Y5XYSrci8ALbIoAroSsBuFIIaI3NFDzvL9GUus9+FhzXGRkiDrpToqjQdE641uMKNLxgVmchsG5EDWMGVzjskCmibI7NetE7unBkoPYBE5Xfum
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-47ed469e-2398-45f1-b45d-6eb24df79761-2
      namespace: default
      uid: cac74430-232a-4d9b-a930-19595ae4e548
      creationTimestamp: '2027-01-05T17:10:42Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:42Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '46'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyNUk1PAjEQ/SukZ5SPgzEkntxITDAaNXgwHGbbAYrbdm1nBUL2vzvtIgEUtbfpvHnvzcdGuHyBkoIYtF43Ako9Rh+0sxyLj55ot8SbtipGDzERCC2NXVEZvC5AmwgwSKCAgEHMYK0jIGaIlJua8xYMRoKEiR+hRNmApcQQ7pzCpC8eEdSL14T3VqKYMNRjcJWXKb/h6L3CQE0QyHmYJebeUIuaX7v1ewtPKD3SN887g3ljj7y2s+wru3Q+FevuZZatbkp9AUNxWksd18n+eCHNuDt6vr1K/P90E+bgUYntAEMJMn07mqP/UR/KMnQOG86wLNza8M7+WpQI2lQFEKqO5y2sz2BKrMMc3SD2t7jE/HCJnjW0hMjSi/9Y8D05n3IGSM5HkGPRiLDFHUckITRlFG3A+/aK00U7ZeksgbY8geZ6tdneA66AefHc+VmHqwd9sdeA4RJRT+K9xAuTXqXyyfGgFU6hKkjUn8seAOU=
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: QBOGLXO0WK3jrUOokeJGni7PMsN/ly9jfORQDYcdBx48e/091vm7l/LDSIQTWn7DehosQMdkNRnJtej2/9DM9jQ3lEmnLD8qjTvmb3mjR9k+BIa9KdNJKfLk05C15JCJ0p5xWn21XyTOLN/Mh/o9iewK6QraixJwVIrhmp/Ffxk5ALhaX4pLWDf1b0OmvLwrSYBjxYJha0W/tUTTrbtxXJDu3KIhlH4kvssj98rNZjhOCGbNFBlY6uoY5F28p5DOulA3iE9Mh77L0fi8zCz80uCUk+AXqqaec6eaPE4btXWyak5ODIGVKnAeM0+N2s2CJ649QKkZBWzXOvegAR4MuPL5bdXKfOqhAT5sKsDD9AXuBAkfWvH7kJSqr23kO/+HdJeu/WhQH5vkXgNtcQiEoRh1LqTfu5FH6jGVpaDyp7UgxIwdO3f0mgKKExE2dMbPZz3Cs2lEfYweZ28+o/CDeojIj6jEOF2Of23/87snSjtolv6M1zP03eyf
