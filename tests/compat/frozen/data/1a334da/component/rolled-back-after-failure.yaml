# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:20:17.598839+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 27ecf584-a3e0-49c5-b044-6bd93bb334a1
      creationTimestamp: '2027-01-05T17:19:44Z'
      generation: 3
      resourceVersion: '41'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:19:45Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:19:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:19:45Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:3\n        name: main\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: post-upgrade\n    simulated/ready-after: failed\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
    status:
      observedGeneration: 3
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2
      uid: 6a6d76f8-9c6e-4c02-8155-62dd3872dfc2
      creationTimestamp: '2027-01-05T17:19:44Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:19:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--0c4ca9c30cc952bab14ab9f5e2de022f7edcc3092fbb8c2fd72e3f51ed8a5126
      uid: 3b398c51-e972-4954-bbfe-b880438aaf25
      creationTimestamp: '2027-01-05T17:19:45Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:19:45Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '31'
    spec:
      blueprint: app
      digest: 0c4ca9c30cc952bab14ab9f5e2de022f7edcc3092fbb8c2fd72e3f51ed8a5126
      revision: generation:2
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:2\n        name: main\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--0a66e9b5d9400dba7f13b6a3cc3b9c613c8c8e66abbe0c4bbc6e4d4169d282ae
      uid: 6b1c2189-1d00-4ba8-ab63-6416e0a9ef01
      creationTimestamp: '2027-01-05T17:19:45Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:19:45Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '42'
    spec:
      blueprint: app
      digest: 0a66e9b5d9400dba7f13b6a3cc3b9c613c8c8e66abbe0c4bbc6e4d4169d282ae
      revision: generation:3
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:3\n        name: main\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: post-upgrade\n    simulated/ready-after: failed\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: 464696d9-965f-468d-8e4c-7ca5827c95ba
      creationTimestamp: '2027-01-05T17:19:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:19:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:19:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:20:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:20:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '68'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169615931-3bb1cd34364d672f}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 15s
      rollback: {history: 3}
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/0a66e9b5d9400dba7f13b6a3cc3b9c613c8c8e66abbe0c4bbc6e4d4169d282ae', digest: 0a66e9b5d9400dba7f13b6a3cc3b9c613c8c8e66abbe0c4bbc6e4d4169d282ae, revision: 'generation:3'}, digest: 096ccfcc107d3a8134c17ff9777b7126d96ed2c8862534bbfe859231ff51e906}
      lastAttemptedDigest: 0a66e9b5d9400dba7f13b6a3cc3b9c613c8c8e66abbe0c4bbc6e4d4169d282ae
      lastAttemptedRevision: generation:3
      processingDigest: 98b0efa8fc113d348808770f8a6312ff388c8319e6c10d5c30f0e80fcba3609f
      revision: 3
      lastProcessingDigest: 98b0efa8fc113d348808770f8a6312ff388c8319e6c10d5c30f0e80fcba3609f
      operation: {type: Rollback, stage: Done, revision: 3, startedAt: '2027-01-05T17:19:45Z', digest: 90beeeae53c895b70fb21bfeca9c4bf981aade8e1627d1fe7f023c96f92aefb3, processingDigest: 98b0efa8fc113d348808770f8a6312ff388c8319e6c10d5c30f0e80fcba3609f, rollback: {to: 2, failure: 'Not finished within 15s. The post-upgrade hook Job default/hook failed (condition Failed is True (BackoffLimitExceeded: Job has reached the specified backoff limit)): fix the cause. If the cause is outside the chart, run kubectl component reconcile afterwards', intent: 3cec2874e9d9c83e}, rulesVersion: 1}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:20:15.892982Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: c26895fb176d6193bb2fdfd19777b2dd1ef60a7aac7dad4e50914acaec2e7fa0, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:19:45.194256Z'}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: RolledBack, message: 'The upgrade failed: Not finished within 15s. The post-upgrade hook Job default/hook failed (condition Failed is True (BackoffLimitExceeded: Job has reached the specified backoff limit)): fix the cause. If the cause is outside the chart, run kubectl component reconcile afterwards. Rolled back to revision 2. Correct the source or the values to upgrade again', lastTransitionTime: '2027-01-05T17:20:15Z'}]
      keyFingerprint: 464696d9-965f-468d-8e4c-7ca5827c95ba.73be7429743735d2d032a4a2ee6f38f8
      cluster: local
      clusterID: 22c7bde6-2d2e-42d9-b1b5-b5d909f36118
      lastObservedAt: '2027-01-05T17:20:15.960Z'
      existingObjects: {digest: 537a1fe68a988966116421e9b6bd452d, since: '2027-01-05T17:19:45.206751Z'}
      history: [{revision: 1, readyAt: '2027-01-05T17:19:45Z', sourceRevision: 'generation:1', chart: shop-1.0.0, objects: 2, manifests: 394ffb1626872fdb, secret: component-history-464696d9-965f-468d-8e4c-7ca5827c95ba-1, digest: d753ee9e377cbd8445cf614a484cb517f85e71d962d2c1a0be3c254cf1f25908}, {revision: 2, readyAt: '2027-01-05T17:19:45Z', sourceRevision: 'generation:2', chart: shop-1.0.0, changes: 'changed: Deployment/web', objects: 2, manifests: 832bc3408623e7cb, secret: component-history-464696d9-965f-468d-8e4c-7ca5827c95ba-2, digest: 1b0fad0ee8ea2b5a493f5eb1b72d29985af80e798e57b2e5cfc6e7ca66d729c6}]
      appliedGeneration: 1
      lastAppliedDigest: 0c4ca9c30cc952bab14ab9f5e2de022f7edcc3092fbb8c2fd72e3f51ed8a5126
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:19:45Z'
      revisedAt: '2027-01-05T17:19:45Z'
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 22c7bde6-2d2e-42d9-b1b5-b5d909f36118/default/app, component-operator.cs.sap.com/digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: yj7pxvmluj3vn5vgohpvt6uyyf4iqerl6spfh6a5ohjstmjcwu3a}
      namespace: default
      uid: a73e6c50-24f7-4f72-abb5-bf951c9baf05
      creationTimestamp: '2027-01-05T17:19:45Z'
      generation: 4
      resourceVersion: '63'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:20:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:20:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{image: 'example.org/app:2', name: main}]}}
      progressDeadlineSeconds: 600
    status:
      observedGeneration: 4
      replicas: 1
      updatedReplicas: 1
      readyReplicas: 1
      availableReplicas: 1
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:19:45Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:19:45Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: post-upgrade, simulated/ready-after: failed, component-operator.cs.sap.com/hook-run: 57814a800c040dc8, component-operator.cs.sap.com/owner-id: 22c7bde6-2d2e-42d9-b1b5-b5d909f36118/default/app, component-operator.cs.sap.com/digest: 19965dced7cd02aed865fd6e76b83322d437d5efcff355ca2b6186612207a430}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: yj7pxvmluj3vn5vgohpvt6uyyf4iqerl6spfh6a5ohjstmjcwu3a}
      namespace: default
      uid: e5a417fa-d41e-461a-9210-ac0314a0b82b
      creationTimestamp: '2027-01-05T17:19:45Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:19:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:19:45Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Failed"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"FailureTarget"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:failed': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '54'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:19:45Z'
      failed: 7
      conditions: [{type: FailureTarget, status: 'True', reason: BackoffLimitExceeded, message: Job has reached the specified backoff limit, lastTransitionTime: '2027-01-05T17:19:45Z'}, {type: Failed, status: 'True', reason: BackoffLimitExceeded, message: Job has reached the specified backoff limit, lastTransitionTime: '2027-01-05T17:19:45Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-464696d9-965f-468d-8e4c-7ca5827c95ba
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 464696d9-965f-468d-8e4c-7ca5827c95ba}]
      uid: cd9f4d36-d0c5-41ad-b2cc-380e8bbe4b67
      creationTimestamp: '2027-01-05T17:19:44Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:19:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"464696d9-965f-468d-8e4c-7ca5827c95ba"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-c1b87661cbdd9a4e
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 54b417f8917e4eb2}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: a73e6c50-24f7-4f72-abb5-bf951c9baf05}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 464696d9-965f-468d-8e4c-7ca5827c95ba}]
      uid: 6c0aae36-f65d-482a-99fc-60748d633922
      creationTimestamp: '2027-01-05T17:19:45Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:19:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"464696d9-965f-468d-8e4c-7ca5827c95ba"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"a73e6c50-24f7-4f72-abb5-bf951c9baf05"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: fe6c16da-5d70-4905-ab39-77b757832dff
      creationTimestamp: '2027-01-05T17:19:43Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 22c7bde6-2d2e-42d9-b1b5-b5d909f36118
      creationTimestamp: '2027-01-05T17:19:43Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: a39171e2-0355-418c-9d0b-fb3abbd901fd
      creationTimestamp: '2027-01-05T17:19:43Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-operator-random
      namespace: component-system
      uid: a54d17dd-c410-4e2b-9c82-9f83736696a0
      creationTimestamp: '2027-01-05T17:19:45Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:45Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: 69CdIwIV1MZtDJRZaoOiyD7OggCoYO2bmKHjTNgnMsM=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: yj7pxvmluj3vn5vgohpvt6uyyf4iqerl6spfh6a5ohjstmjcwu3a}
      annotations: {component-operator.cs.sap.com/owner-id: 22c7bde6-2d2e-42d9-b1b5-b5d909f36118/default/app, component-operator.cs.sap.com/digest: c26895fb176d6193bb2fdfd19777b2dd1ef60a7aac7dad4e50914acaec2e7fa0}
      namespace: default
      uid: 08021cfd-fb0d-4ca6-8d92-ab16234f18fd
      creationTimestamp: '2027-01-05T17:19:45Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:19:45Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '20'
    data:
      word: MGN6cThnUVhtb0FM
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-464696d9-965f-468d-8e4c-7ca5827c95ba-1
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 464696d9-965f-468d-8e4c-7ca5827c95ba}]
      uid: d4bf7043-60b9-42c9-9187-9e77f5ab048e
      creationTimestamp: '2027-01-05T17:19:45Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:45Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"464696d9-965f-468d-8e4c-7ca5827c95ba"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '25'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1UctOwzAQ/JVqz5TQW9UbUo+9ICSEhHLY2Ntg8At7SylR/p2101Q8RG47s7MzngwQuhdSnGGzeBoAo3mglE3wMsP7Cq4W8Gq8LtM9qURcEEeMGhkFHcCjo0LrDkbhMifj++3MHkOq4hv1+bbu7x5duN3BKIu/vTDG3Pw03FK04eTI/zVF7wMjizbXORt3sMikm0SoT0vcM6Xqm2uqOeSRzikjqSpM4mEUliurgpOVMkKqnENWzzvsyE4mEvFyoxxhcrGYTsvf49n/RRdnFTyj8dLAVL1x2NeM9IFyl65D6htRb2on8wOcSGBsR/lagVXSVd6eV3JENf0N2uPBMoxfMS6Zxg==
      value-digests: eJyrrgUAAXUA+Q==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-464696d9-965f-468d-8e4c-7ca5827c95ba-2
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 464696d9-965f-468d-8e4c-7ca5827c95ba}]
      uid: c6e763da-8798-4454-8e7c-4f7d7b4aa170
      creationTimestamp: '2027-01-05T17:19:45Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:45Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"464696d9-965f-468d-8e4c-7ca5827c95ba"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '36'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1UU1PwzAM/SuTz0DZTmg3pB13QUgIaerBTbwSyBeJxxhV/ztOuk0DRG9+z+8j7gCheyXFGZazzQAYzROlbIKXGT7mcDWDN+N1mR5JJeKCOGLUyCjoAB4dFVp3MAqXORnfr07sPqQqvlVf73f9w7ML92sYZfF3FsaYm5+BK4o2HBz5v6HofWBk0eY6Z+N2Fpl0kwj14Rq3TKnm5trqVHJPx5aRVBUmyTAKi8u84GTlGCFVziGrlzV2ZKcQqXj2KCZMLpbQafmynv1fdE5WwTMaLxeYTm8c9rUjfaL40k1IfSPq5QIuHuBEAmM7ytcKrJKu8va4kiOq6W/QFneWYfwGMWyZxw==
      value-digests: eJyrrgUAAXUA+Q==
