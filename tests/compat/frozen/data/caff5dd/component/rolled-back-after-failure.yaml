# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:18:04.565607+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 1d72ebd1-5660-4b87-a3af-dd321c8503e3
      creationTimestamp: '2027-01-05T17:17:31Z'
      generation: 3
      resourceVersion: '44'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:17:34Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:17:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: bc6aa4fe-0987-45f1-9cf0-cfdf70878ad1
      creationTimestamp: '2027-01-05T17:17:31Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:17:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 14f26dc3-9f51-4220-878b-6c3d6a183ac4
      creationTimestamp: '2027-01-05T17:17:33Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:17:33Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 04c6acbd-0576-45d7-b12c-8647ceab088b
      creationTimestamp: '2027-01-05T17:17:34Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:17:34Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '41'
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
      uid: efd09a71-05d3-4dc0-b05b-c73ca7166e1e
      creationTimestamp: '2027-01-05T17:17:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:17:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:17:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:17:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:18:02Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '68'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169459005-37af67a37b212ec1}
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
      operation: {type: Rollback, stage: Done, revision: 3, startedAt: '2027-01-05T17:17:35Z', digest: 90beeeae53c895b70fb21bfeca9c4bf981aade8e1627d1fe7f023c96f92aefb3, processingDigest: 98b0efa8fc113d348808770f8a6312ff388c8319e6c10d5c30f0e80fcba3609f, rollback: {to: 2, failure: 'Not finished within 15s. The post-upgrade hook Job default/hook failed (condition Failed is True (BackoffLimitExceeded: Job has reached the specified backoff limit))', intent: 3cec2874e9d9c83e}, rulesVersion: 1}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:18:02.860163Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 4a9d5964567deb799ef07404299fae5891eefeca5a5084a0181286bb5c2e3208, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:17:32.846022Z'}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: RolledBack, lastTransitionTime: '2027-01-05T17:18:02Z', message: 'The upgrade failed: Not finished within 15s. The post-upgrade hook Job default/hook failed (condition Failed is True (BackoffLimitExceeded: Job has reached the specified backoff limit)). Rolled back to revision 2. Correct the source or the values to upgrade again. If both are correct, turn off spec.rollback.automatic to see what the upgrade needs'}]
      keyFingerprint: efd09a71-05d3-4dc0-b05b-c73ca7166e1e.b90a139b93b36461e155541568252ef2
      cluster: local
      clusterID: 3604f6c8-9f87-4b6e-b20e-8e518ad95b16
      lastObservedAt: '2027-01-05T17:18:02.931Z'
      existingObjects: {digest: 9e82c5c9354b1dd7fce11cce1bb66cd8, since: '2027-01-05T17:17:32.874401Z'}
      history: [{revision: 1, readyAt: '2027-01-05T17:17:33Z', sourceRevision: 'generation:1', chart: shop-1.0.0, objects: 2, manifests: bc68e09e91e02ffd, secret: component-history-efd09a71-05d3-4dc0-b05b-c73ca7166e1e-1, digest: 8ad5ce7ce8ec322601cc2a866b3156218c3325c807dcb76fce3d9d70b663edc7}, {revision: 2, readyAt: '2027-01-05T17:17:34Z', sourceRevision: 'generation:2', chart: shop-1.0.0, changes: 'changed: Deployment/web', objects: 2, manifests: 8f7b0a7bb2df1a06, secret: component-history-efd09a71-05d3-4dc0-b05b-c73ca7166e1e-2, digest: eb589d90d8b16d9a9f016d8874bee40b8be250af6f513693026f823dede6b704}]
      appliedGeneration: 1
      lastAppliedDigest: 0c4ca9c30cc952bab14ab9f5e2de022f7edcc3092fbb8c2fd72e3f51ed8a5126
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:17:34Z'
      revisedAt: '2027-01-05T17:17:35Z'
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 3604f6c8-9f87-4b6e-b20e-8e518ad95b16/default/app, component-operator.cs.sap.com/digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: ougrsulj5dfof6mm7umdmtbbxf6d2mx76yy4cjur7ab5aul74vqq}
      namespace: default
      uid: 97cede23-67f8-48aa-ac6b-03a53629d59e
      creationTimestamp: '2027-01-05T17:17:32Z'
      generation: 4
      resourceVersion: '64'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:18:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:18:02Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:17:32Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:17:32Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: post-upgrade, simulated/ready-after: failed, component-operator.cs.sap.com/hook-run: 03011f0ea277d4e0, component-operator.cs.sap.com/owner-id: 3604f6c8-9f87-4b6e-b20e-8e518ad95b16/default/app, component-operator.cs.sap.com/digest: 19965dced7cd02aed865fd6e76b83322d437d5efcff355ca2b6186612207a430}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: ougrsulj5dfof6mm7umdmtbbxf6d2mx76yy4cjur7ab5aul74vqq}
      namespace: default
      uid: 0f56b7c7-6b8f-4877-a27b-4f31f52fcbcb
      creationTimestamp: '2027-01-05T17:17:36Z'
      generation: 1
      managedFields: [{manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Failed"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"FailureTarget"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:failed': {}, 'f:startTime': {}}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:17:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}]
      resourceVersion: '55'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:17:36Z'
      failed: 7
      conditions: [{type: FailureTarget, status: 'True', reason: BackoffLimitExceeded, message: Job has reached the specified backoff limit, lastTransitionTime: '2027-01-05T17:17:36Z'}, {type: Failed, status: 'True', reason: BackoffLimitExceeded, message: Job has reached the specified backoff limit, lastTransitionTime: '2027-01-05T17:17:36Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-efd09a71-05d3-4dc0-b05b-c73ca7166e1e
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: efd09a71-05d3-4dc0-b05b-c73ca7166e1e}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: d8e1c493-cfbb-44af-9e2d-fed7c9857ccb
      creationTimestamp: '2027-01-05T17:17:31Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:17:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"efd09a71-05d3-4dc0-b05b-c73ca7166e1e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-d4ec3f0d7b7f4ed8
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 6097b2392ce52131, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 97cede23-67f8-48aa-ac6b-03a53629d59e}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: efd09a71-05d3-4dc0-b05b-c73ca7166e1e}]
      uid: 7e7424f3-2404-466f-ab03-6bc92d2f0ce6
      creationTimestamp: '2027-01-05T17:17:32Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:17:32Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"97cede23-67f8-48aa-ac6b-03a53629d59e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"efd09a71-05d3-4dc0-b05b-c73ca7166e1e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '23'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 2e7886d9-5d67-4fa9-80a0-8d52bae79f3c
      creationTimestamp: '2027-01-05T17:17:25Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 3604f6c8-9f87-4b6e-b20e-8e518ad95b16
      creationTimestamp: '2027-01-05T17:17:25Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 991c7246-a96e-4538-b5b2-1afaac434038
      creationTimestamp: '2027-01-05T17:17:25Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 668521c3-da8e-40a4-96e5-c028d172c47b
      creationTimestamp: '2027-01-05T17:17:32Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:32Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: D84uOIPEjRdnrEsv0dsdM0Jt/6+xHANXmhnuJqL/ihI=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: ougrsulj5dfof6mm7umdmtbbxf6d2mx76yy4cjur7ab5aul74vqq}
      annotations: {component-operator.cs.sap.com/owner-id: 3604f6c8-9f87-4b6e-b20e-8e518ad95b16/default/app, component-operator.cs.sap.com/digest: 4a9d5964567deb799ef07404299fae5891eefeca5a5084a0181286bb5c2e3208}
      namespace: default
      uid: 104a9467-adff-486d-8823-b0da2c93eb27
      creationTimestamp: '2027-01-05T17:17:32Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:17:32Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '20'
    data:
      word: WmxEQWFkQjc1Umd3
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-efd09a71-05d3-4dc0-b05b-c73ca7166e1e-1
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: efd09a71-05d3-4dc0-b05b-c73ca7166e1e}]
      uid: 2abe7343-1a67-468c-8501-c00a459c6bb7
      creationTimestamp: '2027-01-05T17:17:33Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:33Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"efd09a71-05d3-4dc0-b05b-c73ca7166e1e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '25'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1UclOwzAQ/ZVqzkDoASH1BsqRE0gcQDlM7Gkw9SZ7Sqmi/Dtjp6lYRG4zb97ilxFC/06KM2xWryNgNM+UsgleZvhYw8UKdsbrMj2RSsRl44hRI6NsR/DoqMC6h0mwzMn4oV3QQ0iV/GLbO9T3tzePwwEmOfzthTHm5qdhS9GGoyP/1xS9D4ws3FznbNzeIpNuEqE+XuKWKRWN61xTLSEPdEoZSVViEg+jsKisy56slBFSxRyyenvAnuxsIhHPGkWEycViOh9/j2f/J52dVfCMxksDc/XG4VAz0ieKLl2FNDTC3tROlgc4ocDUTfJ1slZJV3p3OskR1fw3aIt7yzB9AdJ1mYU=
      value-digests: eJyrrgUAAXUA+Q==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-efd09a71-05d3-4dc0-b05b-c73ca7166e1e-2
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: efd09a71-05d3-4dc0-b05b-c73ca7166e1e}]
      uid: bf51d146-6050-49c7-a5bf-fd492d64f036
      creationTimestamp: '2027-01-05T17:17:34Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:34Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"efd09a71-05d3-4dc0-b05b-c73ca7166e1e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '37'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1UU1PwzAM/SuTz0AZEkLaDdQjJ5A4gHpwE69k5EuJx5iq/necdJsGiN78nt9H3BFCvyHFGVaLtxEwmhdK2QQvM3wu4WIBH8brMj2TSsQFccSokVHQETw6KrTuYRIuczJ+aI/sLqQqfrXtPeqHu9unYQeTLP7Owhhz8zOwpWjD3pH/G4reB0YWba5zNm5rkUk3iVDvL3HNlIrHda6tjiV3dGgZSVVhkgyjsLgsC05WjhFS5Ryyen/EnuwcIhVPHsWEycUSOi+f17P/i07JKnhG4+UC8+mNw6F2pC8UX7oKaWhEvbqBswc4kcDUTfJ1Aqukq7w7rOSIav4btMatZZi+AdKzmYY=
      value-digests: eJyrrgUAAXUA+Q==
