# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:15:48.695978+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 2c6db7a8-dee7-47eb-a548-70dc3c926cd6
      creationTimestamp: '2027-01-05T17:15:27Z'
      generation: 3
      resourceVersion: '46'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:15:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 07647002-ad8d-4e0b-9c8d-86b0ad093336
      creationTimestamp: '2027-01-05T17:15:27Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:15:27Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 9b16b7ae-7d3a-43fc-b410-44d84a991493
      creationTimestamp: '2027-01-05T17:15:30Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '34'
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
      uid: feabb7a4-7d3a-4ce6-be5c-189eed5abe8a
      creationTimestamp: '2027-01-05T17:15:30Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '47'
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
      uid: edd1c9a0-a460-4d66-953a-78d3170968d2
      creationTimestamp: '2027-01-05T17:15:27Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:15:27Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:15:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:15:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:15:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '71'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169346487-da78aee1daffe60e}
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
      operation: {type: Rollback, stage: Done, revision: 3, startedAt: '2027-01-05T17:15:30Z', digest: 90beeeae53c895b70fb21bfeca9c4bf981aade8e1627d1fe7f023c96f92aefb3, processingDigest: 98b0efa8fc113d348808770f8a6312ff388c8319e6c10d5c30f0e80fcba3609f, rollback: {to: 2, failure: 'The post-upgrade hook Job default/hook failed: BackoffLimitExceeded: Job has reached the specified backoff limit', intent: 3cec2874e9d9c83e}, rulesVersion: 3}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:15:46.345245Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: a53e29df38efdeb5d55277d811568f813d5ac4234554156265ae5a00f19c47e9, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:15:29.733779Z'}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: RolledBack, lastTransitionTime: '2027-01-05T17:15:46Z', message: 'The upgrade failed: The post-upgrade hook Job default/hook failed: BackoffLimitExceeded: Job has reached the specified backoff limit. Rolled back to revision 2. Correct the source or the values to upgrade again'}]
      keyFingerprint: edd1c9a0-a460-4d66-953a-78d3170968d2.664fa97213bb5ec70f7e0364e1975a97
      cluster: local
      clusterID: 2cab23ea-8536-479c-8988-04c0888d41d9
      lastObservedAt: '2027-01-05T17:15:46.735Z'
      existingObjects: {digest: 26809508bf32b3108e85c670c24e9e72, since: '2027-01-05T17:15:29.795941Z'}
      shortRevisions: {applied: 'generation:2', attempted: 'generation:3'}
      release: {render: b3c9eb28f26a1b8f, target: 44b25ebfd103a49e70e29f131e841666493b16a0c2489c5d49aaefaec1d2d575}
      history: [{revision: 1, readyAt: '2027-01-05T17:15:30Z', sourceRevision: 'generation:1', chart: shop-1.0.0, objects: 2, manifests: 5aaf4f7be6231e63, content: 6a1d0e3ce8cab93b, secret: component-history-edd1c9a0-a460-4d66-953a-78d3170968d2-1, digest: 77ae4e5c78c2afd8ce47444268978fda12489bc9db079bda9697642aaabeca42}, {revision: 2, readyAt: '2027-01-05T17:15:30Z', sourceRevision: 'generation:2', chart: shop-1.0.0, changes: 'changed: Deployment/web', objects: 2, manifests: b453e209472accaa, content: 23e7399393381d49, secret: component-history-edd1c9a0-a460-4d66-953a-78d3170968d2-2, digest: 44b25ebfd103a49e70e29f131e841666493b16a0c2489c5d49aaefaec1d2d575}]
      appliedGeneration: 1
      lastAppliedDigest: 0c4ca9c30cc952bab14ab9f5e2de022f7edcc3092fbb8c2fd72e3f51ed8a5126
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:15:30Z'
      revisedAt: '2027-01-05T17:15:30Z'
      sinceReady: {source: 0a66e9b5d9400dba7f13b6a3cc3b9c613c8c8e66abbe0c4bbc6e4d4169d282ae, changed: [Deployment default/web], ran: [Job default/hook], reported: RolledBack, reportedFor: 'generation:3'}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 2cab23ea-8536-479c-8988-04c0888d41d9/default/app, component-operator.cs.sap.com/digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: pjdandgfomh2s2tge6oaymz55egzd3t6bubu37df7if4zbo6xkza}
      namespace: default
      uid: 8b64ca1f-82f5-41d3-af8e-ad3b11751856
      creationTimestamp: '2027-01-05T17:15:29Z'
      generation: 4
      resourceVersion: '66'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:15:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:15:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:15:29Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:15:29Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: post-upgrade, simulated/ready-after: failed, component-operator.cs.sap.com/hook-run: 2abe685a714b8f83, component-operator.cs.sap.com/owner-id: 2cab23ea-8536-479c-8988-04c0888d41d9/default/app, component-operator.cs.sap.com/digest: 19965dced7cd02aed865fd6e76b83322d437d5efcff355ca2b6186612207a430}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: pjdandgfomh2s2tge6oaymz55egzd3t6bubu37df7if4zbo6xkza}
      namespace: default
      uid: d8c2a8e2-7753-44d2-bbfa-8919bc051e85
      creationTimestamp: '2027-01-05T17:15:31Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:15:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:15:31Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Failed"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"FailureTarget"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:failed': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '59'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:15:31Z'
      failed: 7
      conditions: [{type: FailureTarget, status: 'True', reason: BackoffLimitExceeded, message: Job has reached the specified backoff limit, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: Failed, status: 'True', reason: BackoffLimitExceeded, message: Job has reached the specified backoff limit, lastTransitionTime: '2027-01-05T17:15:31Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-edd1c9a0-a460-4d66-953a-78d3170968d2
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: edd1c9a0-a460-4d66-953a-78d3170968d2}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: a09b3c7a-0ea0-4183-9302-04275bc1a97f
      creationTimestamp: '2027-01-05T17:15:27Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:15:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"edd1c9a0-a460-4d66-953a-78d3170968d2"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-c409002afbe67380
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 28ea0fccdb3da2ed, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 8b64ca1f-82f5-41d3-af8e-ad3b11751856}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: edd1c9a0-a460-4d66-953a-78d3170968d2}]
      uid: f801dffc-e1e2-41de-abdd-7ccfb14bcf47
      creationTimestamp: '2027-01-05T17:15:29Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:15:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"8b64ca1f-82f5-41d3-af8e-ad3b11751856"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"edd1c9a0-a460-4d66-953a-78d3170968d2"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: f208cabf-0fda-4224-86da-03247e9a3bb4
      creationTimestamp: '2027-01-05T17:15:19Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 2cab23ea-8536-479c-8988-04c0888d41d9
      creationTimestamp: '2027-01-05T17:15:19Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 8533c983-55e9-46a8-8aee-245562c73eea
      creationTimestamp: '2027-01-05T17:15:19Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 31b3a9ad-272c-40d8-b4f1-a50f65e886d0
      creationTimestamp: '2027-01-05T17:15:29Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:29Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: uzTq/XvYOwQDKe3deNdbLj6DRdKu5eq5NqGp2T6pN5s=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 0e4613d0-684d-4882-bf8f-d5ddf70129e3
      creationTimestamp: '2027-01-05T17:15:29Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:46Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:44b25ebfd103a49e70e29f131e841666493b16a0c2489c5d49aaefaec1d2d575': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '69'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJlZGQxYzlhMC1hNDYwLTRkNjYtOTUzYS03OGQzMTcwOTY4ZDIiLCJjbHVzdGVyIjoiMmNhYjIzZWEtODUzNi00NzljLTg5ODgtMDRjMDg4OGQ0MWQ5IiwicmV2aXNpb24iOjMsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjE1OjI3WiIsImZpbmdlcnByaW50IjoiZWRkMWM5YTAtYTQ2MC00ZDY2LTk1M2EtNzhkMzE3MDk2OGQyLjY2NGZhOTcyMTNiYjVlYzcwZjdlMDM2NGUxOTc1YTk3Iiwib3BlcmF0aW9uIjp7InR5cGUiOiJSb2xsYmFjayIsInN0YWdlIjoiRG9uZSIsInJldmlzaW9uIjozLCJzdGFydGVkQXQiOiIyMDI3LTAxLTA1VDE3OjE1OjMwWiIsImRpZ2VzdCI6IjkwYmVlZWFlNTNjODk1YjcwZmIyMWJmZWNhOWM0YmY5ODFhYWRlOGUxNjI3ZDFmZTdmMDIzYzk2ZjkyYWVmYjMiLCJyb2xsYmFjayI6eyJ0byI6MiwiZmFpbHVyZSI6IiIsImludGVudCI6IjNjZWMyODc0ZTlkOWM4M2UifSwicnVsZXNWZXJzaW9uIjozfSwiaGlzdG9yeSI6eyIxIjoiY29tcG9uZW50LWhpc3RvcnktZWRkMWM5YTAtYTQ2MC00ZDY2LTk1M2EtNzhkMzE3MDk2OGQyLTEiLCIyIjoiY29tcG9uZW50LWhpc3RvcnktZWRkMWM5YTAtYTQ2MC00ZDY2LTk1M2EtNzhkMzE3MDk2OGQyLTIifX0=
      values: eJw1TzsOwjAMvQrKjMCpnbRl4wIsjCWDEzsCqXxUijpU3J0GxGL7ffSePJvEff80u9VsQCrEKjqNKqLCG7vQnRn4Jvv+cebD62rWKyOu9i5WUDfa+EgqKaIitJgYldRTlZisBWiSJyGPYD35nGys0StyyXCUXdmLHdu6zZJBCXLRus4cNQ06Fv3bF8vcCo+8ne6DFHR6AYD9O0wIvytz/9TwXsA0XEYtb3WwRIbw/gBrnT70
      sealed-values: POK6oIGBm2m8NZMooVoVLEuhNOnoBtuUQuCrPp6kci5RS3LEtSqQAdHP2Qzhod42NPA3yoXP7cuP5mhcdyX/DzUuY/eS3xcfaWI9Pqngq6U+bQ+fSgF5sQsyujklVbNGOipDReUheB/WG2+gl/sb3nbbBBoKyJUaRKTi9JRrBswUYDfvScBhRAfa9Fnf/Za2s45V0DsYPaUMYNgGinZRuTs6zixnv9XpiPR9TXiIn6OtvTYQWu0ArNBLgPg3RrPE3ek93Q==
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      44b25ebfd103a49e70e29f131e841666493b16a0c2489c5d49aaefaec1d2d575: eJx1UT1PwzAQ/SvVzUAoE+rcgQGhIqQuKMPFvgZTf8m+UkqU/87ZaasCItu9d+/DlwFC906KMyxmrwNgNGtK2QQvM3zM4WoGW+N1mV5IJeKCOGLUyCjoAB4dFVp3MAqXORnfL0/sPqQq/jL6Pq344flpvYVRFn9nYYy5+Rm4pGjDwZH/G4reB0YWba5zNm5nkUk3iVAfrnHDlIrHba6tTiX3dGwZSVVhkgyjsLjMC05WjhFS5RyyenvEjuwUIhXPHsWEycUSOi1f1rP/i87JKnhG4+UC0+mNw752pE8UX7oJqW9EvbiDiwc4kcDYjvK1Aqukq7w9ruSIavobtMGdZRi/AXUGmfU=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: pjdandgfomh2s2tge6oaymz55egzd3t6bubu37df7if4zbo6xkza}
      annotations: {component-operator.cs.sap.com/owner-id: 2cab23ea-8536-479c-8988-04c0888d41d9/default/app, component-operator.cs.sap.com/digest: a53e29df38efdeb5d55277d811568f813d5ac4234554156265ae5a00f19c47e9}
      namespace: default
      uid: 2181a597-7e03-46ff-81fb-4fbe3ea68640
      creationTimestamp: '2027-01-05T17:15:29Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:15:29Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      word: emlkOHJQdEhRTlZr
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-edd1c9a0-a460-4d66-953a-78d3170968d2-1
      namespace: default
      uid: 547bc9f3-118c-475a-b502-560d14b31848
      creationTimestamp: '2027-01-05T17:15:30Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '28'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1UclOwzAQ/ZVqzkDoDfXcAweEqJB6QTlM7Gkw9SZ7SilR/p2x01QsIreZN2/xywCheyPFGVaLlwEwmi2lbIKXGd6XcLWAvfG6TM+kEnHZOGLUyCjbATw6KrDuYBQsczK+X8/oMaRK/jT6Lj3x/eZxu4dRDn97YYy5+Wm4pmjDyZH/a4reB0YWbq5zNu5gkUk3iVCfrnHHlIrGba6p5pBHOqeMpCoxiYdRWFSWZU9WygipYg5ZvT5gR3YykYgXjSLC5GIxnY6/x7P/ky7OKnhG46WBqXrjsK8Z6QNFl25C6hthr2on8wOcUGBsR/laWaukK709n+SIavobtMODZRi/AHTImfQ=
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: c7uGQmI6leucPIWl7+pwYBorBompx1C9L2wtyZ5n3a8edkvxPsaDYZR7v8OVNEqyWe23SVu2rJvSGwkm/z9pLNofl2qFS3xTaLDM22LBifsKWKTH5swDE83hJpyoR7j+1VU0dva53MNj9WQILtWdBx4/iZGYvWsAc9813aYhrKMKwEjlnH4M3qKatfvKVUjwuD++vpG9UmTMyfq+2ZHqatOi0YD9KHw/hJPEZSWtGTw2/nPoccnR0FSdxrut96zQzrtNFgHfeY9xoCknNA4ZIqs/W9VM/PR9cZyLv6cbzmM1Dglhu0XTOdpGwojVfhfDygTMa1BSYtPEak1YF+gsHsCMOA==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-edd1c9a0-a460-4d66-953a-78d3170968d2-2
      namespace: default
      uid: 1c2223f4-4af2-4cee-bbac-3afc9332c898
      creationTimestamp: '2027-01-05T17:15:30Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '41'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1UT1PwzAQ/SvVzUAoE+rcgQGhIqQuKMPFvgZTf8m+UkqU/87ZaasCItu9d+/DlwFC906KMyxmrwNgNGtK2QQvM3zM4WoGW+N1mV5IJeKCOGLUyCjoAB4dFVp3MAqXORnfL0/sPqQq/jL6Pq344flpvYVRFn9nYYy5+Rm4pGjDwZH/G4reB0YWba5zNm5nkUk3iVAfrnHDlIrHba6tTiX3dGwZSVVhkgyjsLjMC05WjhFS5RyyenvEjuwUIhXPHsWEycUSOi1f1rP/i87JKnhG4+UC0+mNw752pE8UX7oJqW9EvbiDiwc4kcDYjvK1Aqukq7w9ruSIavobtMGdZRi/AXUGmfU=
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: 9HQgI74S0uddavCj7BtthLQPHSZX6MsV5banq4NA/sYUt9mjtk+abaVe0Wt8mptpSMTjgyRZevUR/KvFJyoQaNbBdVSl9lMo3u5O6hYyfI19/X9jx+tuXChTLZEm5jkHRos93IrrmEYcF2eR6uFUAT6WC+PZMFAJtJ5Sb+nnN+MkK2bnr4QYX9vfe+Afc1t3GTU78OtsH+QbUfzdnfnxO495tFmUSqDgYWl3kwGpLUgSuugXySwUhcKww6x5fYcfU2V5Opdo7fvzcdaJNvSRbjSbfATSiWV97HLvhapvuYXCfZmhbw38GcWCLLkO3rBgQv1phYdAy6S2j2d74+Epe/KhUkU/cnJ3Npj6jzXGb7v0hvSIswwKc2fKfeoxUIxUWMom6UpTflTcbDPbPonaE7skjltnL1+3gB+fvCM+mEgiMT1WQEpY6RAStqL/KqCShfLzR1OcH1mqznewWl1OWrBKV4m000K2Eyw+uc5zRA==
