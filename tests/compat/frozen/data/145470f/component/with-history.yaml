# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:13.632000+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 299b5d0c-dab0-4257-9310-dc72fe2ee64d
      creationTimestamp: '2027-01-05T17:11:11Z'
      generation: 2
      resourceVersion: '37'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:12Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/data.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/shared.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:12Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 097189af-2bc4-4ead-80d6-003e25c912f9
      creationTimestamp: '2027-01-05T17:11:11Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/data.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/shared.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: a8e73a51-6628-4500-93cb-ad825ae34bef
      creationTimestamp: '2027-01-05T17:11:12Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:12Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/data.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/shared.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 488e628d-48c4-4f82-ad23-82f9e58d087a
      creationTimestamp: '2027-01-05T17:11:11Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:automatic': {}, 'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:12Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '48'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169072135-567d9f161cbc63fe}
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
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:11:12Z', digest: a01ab3ef925709bb2aab0119e1797fa5e7b384381fb697db6f89aa616de22c73, processingDigest: 47d3121d96f2bfa0d9182afe8e224bf094a32219deb3c1a125b0265c8ce6f4b5, rulesVersion: 2}
      inventory: [{group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:11.939661Z'}, {group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:12.184670Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 4b8f6cc9a7bfbf5e816d3f383ca1405bf6440c2b23783db7bd6cec921ad1a727, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:11.939661Z'}, {group: '', version: v1, kind: Secret, namespace: other, name: shared, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ef853691fc48691ee93eeb4fac90cf8ea28e08cdc6551fd25b23f287541e6745, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:12.184670Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:11:12Z', message: All objects are ready (4)}]
      keyFingerprint: 488e628d-48c4-4f82-ad23-82f9e58d087a.9c0be68f721b603955a255155e56ea00
      cluster: local
      clusterID: 45695b08-c97f-4127-b63b-f388456644e8
      lastObservedAt: '2027-01-05T17:11:12.265Z'
      existingObjects: {digest: 6f6bd548b624a1eb3dbd698bbca2bff8, since: '2027-01-05T17:11:11.947075Z'}
      shortRevisions: {applied: 'generation:2'}
      release: {render: f49caf497f06bed2, target: 520a9fccb3cd419d773d4e02d1e373cbd37525ef4621f38aa3e2552681b47817}
      history: [{revision: 1, readyAt: '2027-01-05T17:11:12Z', sourceRevision: 'generation:1', chart: shop-1.0.0, objects: 4, manifests: c1279f8740f41b0d, secret: component-history-488e628d-48c4-4f82-ad23-82f9e58d087a-1, digest: fd812fa5b8fe82c5351fb5dc9ae5d0072aa9cee80adc1ef6fca82d97298e99f3}, {revision: 2, readyAt: '2027-01-05T17:11:12Z', sourceRevision: 'generation:2', chart: shop-1.0.0, changes: 'changed: Deployment/web, Secret/shared', objects: 4, manifests: 8cae4ac92bc814d7, secret: component-history-488e628d-48c4-4f82-ad23-82f9e58d087a-2, digest: 6a38b6ff2fc0a9e246235fc14a9b2dccc0f74d10ab88a4979f9a9eb52bdc9537}]
      appliedGeneration: 1
      lastAppliedDigest: 1a8c865a8b7713d876dd814c5587d3923b9ddcc97044dd57f106ef9d0e4baeed
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:11:12Z'
      revisedAt: '2027-01-05T17:11:12Z'
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 45695b08-c97f-4127-b63b-f388456644e8/default/app, component-operator.cs.sap.com/digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: vhswyulqvm7jrxaoseosspev2gtdmpttsszd5k5t3rhpmcrz6jnq}
      namespace: default
      uid: 8eeda12c-39bf-40f2-8816-038ea44a5d00
      creationTimestamp: '2027-01-05T17:11:11Z'
      generation: 2
      resourceVersion: '43'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:11:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:11:12Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:11:11Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:11:11Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-488e628d-48c4-4f82-ad23-82f9e58d087a
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 488e628d-48c4-4f82-ad23-82f9e58d087a}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: de1a9017-41cf-4114-9f87-726ee7502847
      creationTimestamp: '2027-01-05T17:11:11Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"488e628d-48c4-4f82-ad23-82f9e58d087a"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '17'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-e961aaab8e574ed9
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: bff0f9a96de2d2cc, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 8eeda12c-39bf-40f2-8816-038ea44a5d00}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 488e628d-48c4-4f82-ad23-82f9e58d087a}]
      uid: 933fd280-4c98-4ef2-8901-13bb1ee4f088
      creationTimestamp: '2027-01-05T17:11:11Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"488e628d-48c4-4f82-ad23-82f9e58d087a"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"8eeda12c-39bf-40f2-8816-038ea44a5d00"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '29'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: c6e402e1-e5ae-4dce-ac62-3538d7dab0b3
      creationTimestamp: '2027-01-05T17:11:10Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 45695b08-c97f-4127-b63b-f388456644e8
      creationTimestamp: '2027-01-05T17:11:10Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 10d738cf-e8de-4647-b175-3e3a7879dfb4
      creationTimestamp: '2027-01-05T17:11:10Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: other
      uid: 8cbeb9d9-aa54-4f8e-a1d1-e4d13f2ad824
      creationTimestamp: '2027-01-05T17:11:11Z'
      labels: {kubernetes.io/metadata.name: other}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '11'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 45695b08-c97f-4127-b63b-f388456644e8/default/app, component-operator.cs.sap.com/digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: vhswyulqvm7jrxaoseosspev2gtdmpttsszd5k5t3rhpmcrz6jnq}
      namespace: default
      uid: a7fc5c3e-def0-4736-92b7-a5978308c4f4
      creationTimestamp: '2027-01-05T17:11:11Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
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
      uid: 4f6b84dc-67b8-4371-8613-83843a8ecf6c
      creationTimestamp: '2027-01-05T17:11:11Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '19'
    immutable: true
    data:
      key: Y1H5I5BOz7YBbClF+7TkpCkSeQrv7+fRu84ZXBQR8LU=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: c331cc4d-a86e-40c3-b9e0-55158eadb4cf
      creationTimestamp: '2027-01-05T17:11:11Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:12Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:520a9fccb3cd419d773d4e02d1e373cbd37525ef4621f38aa3e2552681b47817': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}}, 'f:type': {}}}]
      resourceVersion: '45'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI0ODhlNjI4ZC00OGM0LTRmODItYWQyMy04MmY5ZTU4ZDA4N2EiLCJjbHVzdGVyIjoiNDU2OTViMDgtYzk3Zi00MTI3LWI2M2ItZjM4ODQ1NjY0NGU4IiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjExOjExWiIsImZpbmdlcnByaW50IjoiNDg4ZTYyOGQtNDhjNC00ZjgyLWFkMjMtODJmOWU1OGQwODdhLjljMGJlNjhmNzIxYjYwMzk1NWEyNTUxNTVlNTZlYTAwIiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjIsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDVUMTc6MTE6MTJaIiwiZGlnZXN0IjoiYTAxYWIzZWY5MjU3MDliYjJhYWIwMTE5ZTE3OTdmYTVlN2IzODQzODFmYjY5N2RiNmY4OWFhNjE2ZGUyMmM3MyIsInJ1bGVzVmVyc2lvbiI6Mn19
      sealed-values: lJE2HQaQS+QBDZkN6lQAukw8XNDnRUXRcy0T0qQNXMSUeos/xU2kVHmGSo7ZJZdMvnmI/mSRhmcnV8uyVPIq2K5/FQLG1jsC6Q30RfFlhZk38NfsnyTyJ/l1uWNz501ZX3tiaBi6qitkrqxN7mCnzkJimWJsqIz0itU7u7TTIHce29rbkDMEAFXI0/LLRetQzopzLZfGlRCq8+ZbmtRq8qT8dal/XnAAtdtBJGiVIYP6fGBlm512yRceXK0ZrZ6nJy1Ux9M=
      objects: eJztkz1vwjAQhv9K5JmhrF1hYQoqahfEcNhH4ta5s+xLUFT1v9cXhAhqd6Sqm9/3PvXovP804DiKZ9py8HY0z5XZnF6Jz4TOLCoDMYaxTg5TCT0Vw2FAwZ/OrX49aS12vsEs6qlqEvfxKj48OX1vMWWfBUneOPQdrgL4ThMIOtQEBwJXnSPYi4kn6IOoH1vIk/eC4EZ1Elom68NspZrq4ztaWbVAzbRaH0vjWcYuQz1gSt5N4UHXYtLIsDRfi+rhoHZoE8odmeM/l9+45BbSZfYdG5a2TPzjZErPPKezxhh47Mr3mhM64+NP5/ANAANqag==
      520a9fccb3cd419d773d4e02d1e373cbd37525ef4621f38aa3e2552681b47817: c2VhbGVkOgI1tj0T/DU9Q+mmmS4sdYyKBUvTgYB8KTdMHnNAEoLdNGY2gfAIz4Y1TH2TYSqpVnB5RdgKnCFrPd+Qc4w82uDbqECPbQ09ITBUD7RG9Vuwp3E+Bx/KvcEPro48G1AR+HqM86BFIibkTmCfN0Y4e19RWv9X/oVEljB7F3eEDQPPonqcU6WoGwa9p1O+04EYHD51IwnQqBKVz9xKqM63vP/yrNGE3ERss5qn+23s52+mXOJVJjeZXKRU3Z2IxdqUv/D1OnQLnzOKNc0mEhdrBB+Z8XyiJwcBzV0DTqqHDTCdU9oC+DM18e6kTpvNxoULbYhZNspq8lAi18zcqOrGfsPMNtbYjxgEVEuHr7Aga2u/EzgeOpjqGoq8EZxylygrrE7Fe34pZhMBfHO3VV5+pUeJs5N2gZ28NabD+rzjZAAUf7si0I6nMqUcHLrZ1FE2iSHnYd++wp4SF2uHgMzy4PyZvSXBlBsj33CGJbgxjCCPE6041uNVuzH8HV6iDtnbUA==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: vhswyulqvm7jrxaoseosspev2gtdmpttsszd5k5t3rhpmcrz6jnq}
      annotations: {component-operator.cs.sap.com/owner-id: 45695b08-c97f-4127-b63b-f388456644e8/default/app, component-operator.cs.sap.com/digest: 4b8f6cc9a7bfbf5e816d3f383ca1405bf6440c2b23783db7bd6cec921ad1a727}
      namespace: default
      uid: 2949d317-2cf6-4a09-9cc7-a02dd398c9d8
      creationTimestamp: '2027-01-05T17:11:11Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '23'
    data:
      word: N2NxbUVxY0R6YlBk
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shared
      labels: {component-operator.cs.sap.com/owner-id: vhswyulqvm7jrxaoseosspev2gtdmpttsszd5k5t3rhpmcrz6jnq}
      annotations: {component-operator.cs.sap.com/owner-id: 45695b08-c97f-4127-b63b-f388456644e8/default/app, component-operator.cs.sap.com/digest: ef853691fc48691ee93eeb4fac90cf8ea28e08cdc6551fd25b23f287541e6745}
      namespace: other
      uid: 167d705c-085d-4090-b3b4-7553717ea1fe
      creationTimestamp: '2027-01-05T17:11:11Z'
      resourceVersion: '41'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:12Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: c2VjcmV0LTI=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-488e628d-48c4-4f82-ad23-82f9e58d087a-1
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 488e628d-48c4-4f82-ad23-82f9e58d087a}]
      uid: fbe31f0d-4666-434b-b9bf-a2b4ec5d2a9b
      creationTimestamp: '2027-01-05T17:11:12Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:12Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"488e628d-48c4-4f82-ad23-82f9e58d087a"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '32'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyNUk1PAjEQ/SukZxTXiwmJJyFeMBI168FwmG0HKG7bpZ0VccN/d9pFAihqb9N5896bj0a4YoGSguh3XhoBlc7RB+0sx+ItE92OeNVWxWgcE4HQUu7K2uBNCdpEgEECBQQMYgZrHQExQ6RsNpy3YDASJEz8CBXKFiwlhnDnFCZ98YCgnr0mvLcSxYShHoOrvUz5hqNljYHaIJDzMEvM2a0WG37dzu8tPKL0SN887wwWrT3y2s4GX9mV86n4Si7NcCkHH8VYidNa6rhOXuYLafKL0dPwOvH/002Yg0cltgMMFcj07WiO/kd9qKrQO2x4gFXp1oZ39teiRNCmLoFQ9TxvYX0GU2Id5rgIYn+LKywOl+hZQ0uILFn8x5LvyfmUM0ByPoICy1aELe44IgmhqaJoC963V54u2ilLZwm05Qm016vN9h7wHZgXz52f9bi6n4m9BgyXiM0k3ku8MOlVKp8cD1rhFOqSxOYT6s4Bdw==
      value-digests: eJyrrgUAAXUA+Q==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-488e628d-48c4-4f82-ad23-82f9e58d087a-2
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 488e628d-48c4-4f82-ad23-82f9e58d087a}]
      uid: dfb84fce-9ee6-43ad-8697-200fe3f8f5db
      creationTimestamp: '2027-01-05T17:11:12Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:12Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"488e628d-48c4-4f82-ad23-82f9e58d087a"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '46'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyNUk1PAjEQ/SukZ5SPiwmJJzHGBCNRgwfDYbYdoLhtl3ZWxM3+d6ddJICi9jadN++9+aiEy5YoKYhB66USUOgJ+qCd5Vi89US7JV61VTEax0QgtDRxeWnwKgdtIsAggQICBjGDtY6AmCFSVjXnLRiMBAkTP0KBsgFLiSHcOYVJXzwgqGevCe+tRDFlqMfgSi9TvuJoVWKgJgjkPMwTc+9Gi5pfu/V7C48oPdI3zzuDWWOPvLbz4Vd27XwqvpArc72Sw49srMRpLXVcJ/uTpTST7ujp9jLx/9NNWIBHJbYDDAXI9O1ogf5HfSiK0DlseIhF7jaGd/bXokTQpsyBUHU8b2FzBjNiHeboBrG/xTVmh0v0rKElRJZe/Mec78n5lDNAcjGCDPNGhC3uOCIJoSmiaAPet5efLtopS2cJtOUJNNerzfYe8B2YF8+dn3e4etAXew0YLhH1NN5LvDDpVSqfHg9a4QzKnET9CfHoAXw=
      value-digests: eJyrrgUAAXUA+Q==
