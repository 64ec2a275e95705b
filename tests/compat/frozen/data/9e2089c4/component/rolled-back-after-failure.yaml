# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:51:30.490746+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 348d2999-aa99-4517-a725-c714d8a11cef
      creationTimestamp: '2027-01-09T18:50:35Z'
      generation: 3
      resourceVersion: '48'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:51:00Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:51:01Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: f9cb4f43-cba0-4b5f-ab3d-215142b468a3
      creationTimestamp: '2027-01-09T18:50:38Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: fde79aa4-7a25-4407-8f66-9527fc3c6c37
      creationTimestamp: '2027-01-09T18:50:52Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:52Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '33'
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
      uid: d8ac86fd-23f5-4135-b257-c566cfb98492
      creationTimestamp: '2027-01-09T18:51:01Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:51:01Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '45'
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
      uid: 5774fb8d-c34d-4d18-9421-4f26f5506b96
      creationTimestamp: '2027-01-09T18:50:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:51:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:51:26Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '73'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799520669365-6ebd57ced145ca24}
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
      operation: {type: Rollback, stage: Done, revision: 3, startedAt: '2027-01-09T18:51:01Z', digest: 90beeeae53c895b70fb21bfeca9c4bf981aade8e1627d1fe7f023c96f92aefb3, processingDigest: 98b0efa8fc113d348808770f8a6312ff388c8319e6c10d5c30f0e80fcba3609f, rollback: {to: 2, failure: 'Not finished within 15s. The post-upgrade hook Job default/hook failed: BackoffLimitExceeded: Job has reached the specified backoff limit', intent: 3cec2874e9d9c83e, rejectedRevision: 3, rejected: ffcb23f20b31a989, rejectedHooks: d7460faa17042c24}, rulesVersion: 5}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:51:25.301041Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 21b2b6320724f4bc6e3f33d021a6d76e798001f5dfee57c30b8eea4f27ee205a, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:50:45.313215Z'}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: RolledBack, lastTransitionTime: '2027-01-09T18:51:26Z', message: 'The upgrade failed: Not finished within 15s. The post-upgrade hook Job default/hook failed: BackoffLimitExceeded: Job has reached the specified backoff limit. Rolled back to revision 2. Correct the source or the values to upgrade again. To try the same version again, if the cause was elsewhere, run `kubectl component reconcile app -n default`'}]
      keyFingerprint: 5774fb8d-c34d-4d18-9421-4f26f5506b96.722ccbb1199f73c5c6389b8b4e9b24ca
      cluster: local
      clusterID: 2dbc3b6d-fe49-4bdd-8754-2e088057fe48
      lastObservedAt: '2027-01-09T18:51:26.508Z'
      existingObjects: {digest: bb33e37bccd9ddd8d72b439523c53d3b, since: '2027-01-09T18:50:45.641941Z'}
      shortRevisions: {applied: 'generation:2', attempted: 'generation:3'}
      release: {render: 4bd9d8b119bbc597, target: dacf6993aa5f5fe6d94a5b00ec9aab9f1c2bb2ce86a4199f605a22e2a73514a8}
      history: [{revision: 1, readyAt: '2027-01-09T18:50:48Z', sourceRevision: 'generation:1', chart: shop-1.0.0, objects: 2, manifests: deb08bdc4a826058, content: 5112ada4ff1db8d8, secret: component-history-5774fb8d-c34d-4d18-9421-4f26f5506b96-1, digest: 4fd10dc8c697116f5d1c0e681564521755f963eb3b1e3dabfeebc98107a28043}, {revision: 2, readyAt: '2027-01-09T18:50:59Z', sourceRevision: 'generation:2', chart: shop-1.0.0, changes: 'changed: Deployment/web', objects: 2, manifests: b05ef02736e72421, content: d223f30e8f3c8ce0, secret: component-history-5774fb8d-c34d-4d18-9421-4f26f5506b96-2, digest: dacf6993aa5f5fe6d94a5b00ec9aab9f1c2bb2ce86a4199f605a22e2a73514a8}]
      appliedGeneration: 1
      lastAppliedDigest: 0c4ca9c30cc952bab14ab9f5e2de022f7edcc3092fbb8c2fd72e3f51ed8a5126
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-09T18:50:59Z'
      revisedAt: '2027-01-09T18:51:01Z'
      sinceReady: {source: 0a66e9b5d9400dba7f13b6a3cc3b9c613c8c8e66abbe0c4bbc6e4d4169d282ae, changed: [Deployment default/web], ran: [Job default/hook], reported: RolledBack, reportedFor: 'generation:3'}
      details: {cause: 'The upgrade failed: Not finished within 15s. The post-upgrade hook Job default/hook failed: BackoffLimitExceeded: Job has reached the specified backoff limit. Rolled back to revision 2. Correct the source or the values to upgrade again', advice: [{name: retry-upgrade, action: 'To try the same version again, if the cause was elsewhere, run', command: [kubectl, component, reconcile, app, -n, default]}]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 2dbc3b6d-fe49-4bdd-8754-2e088057fe48/default/app, component-operator.cs.sap.com/digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: klmaay4vu3m7v2m7cbq6fb4vhxbfncutfbnpxounjbrbgfbph76a}
      namespace: default
      uid: 5b527531-54f0-49b9-b656-e6fc9ca77c84
      creationTimestamp: '2027-01-09T18:50:45Z'
      generation: 4
      resourceVersion: '69'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-09T18:51:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-09T18:51:25Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-09T18:50:45Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-09T18:50:45Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: post-upgrade, simulated/ready-after: failed, component-operator.cs.sap.com/hook-run: deff27d10d3345b2, component-operator.cs.sap.com/owner-id: 2dbc3b6d-fe49-4bdd-8754-2e088057fe48/default/app, component-operator.cs.sap.com/digest: 19965dced7cd02aed865fd6e76b83322d437d5efcff355ca2b6186612207a430}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: klmaay4vu3m7v2m7cbq6fb4vhxbfncutfbnpxounjbrbgfbph76a}
      namespace: default
      uid: ac78c248-0367-43a9-b5f5-9d2347548883
      creationTimestamp: '2027-01-09T18:51:06Z'
      generation: 1
      managedFields: [{manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-09T18:51:06Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Failed"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"FailureTarget"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:failed': {}, 'f:startTime': {}}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-09T18:51:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}]
      resourceVersion: '60'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-09T18:51:06Z'
      failed: 7
      conditions: [{type: FailureTarget, status: 'True', reason: BackoffLimitExceeded, message: Job has reached the specified backoff limit, lastTransitionTime: '2027-01-09T18:51:06Z'}, {type: Failed, status: 'True', reason: BackoffLimitExceeded, message: Job has reached the specified backoff limit, lastTransitionTime: '2027-01-09T18:51:06Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-5774fb8d-c34d-4d18-9421-4f26f5506b96
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 5774fb8d-c34d-4d18-9421-4f26f5506b96}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 584b76ea-f3d0-438c-9e5b-11829ad2cb91
      creationTimestamp: '2027-01-09T18:50:38Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:50:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"5774fb8d-c34d-4d18-9421-4f26f5506b96"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '15'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-03b46db28179f051
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: b1915f6540535301, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 5b527531-54f0-49b9-b656-e6fc9ca77c84}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 5774fb8d-c34d-4d18-9421-4f26f5506b96}]
      uid: 12fd47a4-4446-4a82-8f88-1abbf14046fd
      creationTimestamp: '2027-01-09T18:50:45Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:50:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"5774fb8d-c34d-4d18-9421-4f26f5506b96"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"5b527531-54f0-49b9-b656-e6fc9ca77c84"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 784406f9-c0e1-4126-bf2e-91b91ec3b80e
      creationTimestamp: '2027-01-09T18:49:52Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:49:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 2dbc3b6d-fe49-4bdd-8754-2e088057fe48
      creationTimestamp: '2027-01-09T18:49:52Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:49:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 8a0af7a4-c62d-4413-a775-75fbfaacbff5
      creationTimestamp: '2027-01-09T18:49:52Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:49:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 096fb63e-9f6a-4ebc-9f48-279664494c2f
      creationTimestamp: '2027-01-09T18:50:41Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:50:41Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: pqAycz6HPi4B3z0I+Zq5SVb32V19fMK+VyrwUyj47FE=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 9fc0eb30-2f35-4255-99bc-bdf74ebd7a89
      creationTimestamp: '2027-01-09T18:50:45Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:51:26Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:dacf6993aa5f5fe6d94a5b00ec9aab9f1c2bb2ce86a4199f605a22e2a73514a8': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '71'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI1Nzc0ZmI4ZC1jMzRkLTRkMTgtOTQyMS00ZjI2ZjU1MDZiOTYiLCJjbHVzdGVyIjoiMmRiYzNiNmQtZmU0OS00YmRkLTg3NTQtMmUwODgwNTdmZTQ4IiwicmV2aXNpb24iOjMsImNyZWF0ZWQiOiIyMDI3LTAxLTA5VDE4OjUwOjM2WiIsImZpbmdlcnByaW50IjoiNTc3NGZiOGQtYzM0ZC00ZDE4LTk0MjEtNGYyNmY1NTA2Yjk2LjcyMmNjYmIxMTk5ZjczYzVjNjM4OWI4YjRlOWIyNGNhIiwib3BlcmF0aW9uIjp7InR5cGUiOiJSb2xsYmFjayIsInN0YWdlIjoiRG9uZSIsInJldmlzaW9uIjozLCJzdGFydGVkQXQiOiIyMDI3LTAxLTA5VDE4OjUxOjAxWiIsImRpZ2VzdCI6IjkwYmVlZWFlNTNjODk1YjcwZmIyMWJmZWNhOWM0YmY5ODFhYWRlOGUxNjI3ZDFmZTdmMDIzYzk2ZjkyYWVmYjMiLCJyb2xsYmFjayI6eyJ0byI6MiwiZmFpbHVyZSI6IiIsImludGVudCI6IjNjZWMyODc0ZTlkOWM4M2UiLCJyZWplY3RlZFJldmlzaW9uIjozLCJyZWplY3RlZCI6ImZmY2IyM2YyMGIzMWE5ODkiLCJyZWplY3RlZEhvb2tzIjoiZDc0NjBmYWExNzA0MmMyNCJ9LCJydWxlc1ZlcnNpb24iOjV9LCJoaXN0b3J5Ijp7IjEiOiJjb21wb25lbnQtaGlzdG9yeS01Nzc0ZmI4ZC1jMzRkLTRkMTgtOTQyMS00ZjI2ZjU1MDZiOTYtMSIsIjIiOiJjb21wb25lbnQtaGlzdG9yeS01Nzc0ZmI4ZC1jMzRkLTRkMTgtOTQyMS00ZjI2ZjU1MDZiOTYtMiJ9fQ==
      values: eJw1j7sOwjAMRX8FeUbgPNwmbPwAC2PJ4MSuQCoPlSIGxL/TgBgs+R5bR7ovKDwMd9gsXoBinbOZNKuICq/MjDsY+SLb4Xbk3eMMywWEtoSmz4Yp5uzI+hjZsBOmNobeB1tsxtgEhyWWQOyzIc8tYeNabgJWB/mevi6DzpAqG+WCLs+s62CvZdSp3utIpbAWnnj9vI5S0+GBiOb/ASn9tp6Hu6b3HJ7jadJaq8NZmdL7AyW5PmQ=
      sealed-values: mrT+px8MRT9oWk9eRF3XcG3E38xrKraff6g4hE3zLdTbAvAUcpQk7lNFOQBXE6hycCcUV39k4fGl62sNuaYZIvjN8mJx7k/oEPfw+Lk0Fm0qfP2TNz0qVGttr+mbhsCE5eHCozn1ZAUmrYb5bmMpdWjkINAXPRH6rxr/t7yWv2IMYYL2/8zjMSwnbAnhANv4rpTVjonCTJiXAI0Bpey9Bs0Yfo6LxhAtbyWM9ZK9ieLDnzYVeNkTAlRAlr/hKkLvVLYZERlU
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      dacf6993aa5f5fe6d94a5b00ec9aab9f1c2bb2ce86a4199f605a22e2a73514a8: eJx1UUtrwzAM/ivF561ZC2PQ26DHsctglxKCaiupV7+w3WWl5L9PstvSbSyHgD7pe1g6Cb/9QJmTWM02JwFBv2NM2juqxedC3M3EXjvF1RvKiJkRixkUZCD0JBxY5Lbaiol6KUfthvWlO/pYyM9RZW0eX93TchQTDf72ghBS89NwjcH4o0X31xSc8xkycVOpk7YHAxlVExHU8R76jJE1HlJJdQk54jllQFmIkTy0BFZZMI6GluFj6VnIcvcCWzTVhCJeNVgkow1sWodv45n/SVdn6V0G7WgDdfXawlAy4heQLs59HBpir5bi5gGWKGJqJ/pagmVUhd6eR1IAWa+BPRxMWVwqd+t6jUbVTPWSDV2sOHPs+flQm5ZCblr+iwApMVxIDOwgdb2PqAfXVVVu9WASTt+5Y70o
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: klmaay4vu3m7v2m7cbq6fb4vhxbfncutfbnpxounjbrbgfbph76a}
      annotations: {component-operator.cs.sap.com/owner-id: 2dbc3b6d-fe49-4bdd-8754-2e088057fe48/default/app, component-operator.cs.sap.com/digest: 21b2b6320724f4bc6e3f33d021a6d76e798001f5dfee57c30b8eea4f27ee205a}
      namespace: default
      uid: 23021371-af51-4a56-99ea-5ca3f3208888
      creationTimestamp: '2027-01-09T18:50:45Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T18:50:45Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      word: QXJkdGlsNU5uNzJ3
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-5774fb8d-c34d-4d18-9421-4f26f5506b96-1
      namespace: default
      uid: 8d6939e6-b6da-42ba-8b65-594b50dccf18
      creationTimestamp: '2027-01-09T18:50:49Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:50:49Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '27'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1UUtLAzEQ/iuSs3atIEJvQo/iRfBSljJNZrfRvMhMraXsf3eStMUH7mFhvpnvkZmjips31ExqcbU6Kkj2FTPZGKRWH3N1faXebTClekGdkQvikcEAg6BHFcBjaZuNmqRHnG0Yl+fuPuZKfsyGrbt/Dg93ezXJ4G8vSIm6n4ZLTC4ePIa/phBCZGDhUq3J+p0DRtNlBHO4gYExF41bqqnOIfd4SplQV2IWD6uhqMwLjk6WEXPteWC9fYINumYiES8aRYTRp2Lahr/Hc/+TLs46BgYbZANt9dbDWDPiJ4guzmIeO2Ev6k7OD/BCUVM/ydcLrLOp9P40Qgl0uwYOsHN1cVTvth4sOtMytUt2crHqXGLPToda9RJy1Ze/SkBU4EoqwBZoPcSMdgzrplpaAzjC6Qu4vb0n
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: HBcf29a3wNnE9icvZptDjuVbiQAc2bDpNRG2ifuPkrmhcySnpZQ+HHXhOfy4vZjd0WmyFrfaLiKdND+bDutPVXMVinEwOQXh2Vtdf7KOI3k/jSyZ64S2d+KpV6YLQsLl1/G1608kd64mm7jx/qtmrxkkNAhy8qrzi7qDx2KKDJns2gwmvV1MMim2NsxSUUZ6g0ospMGeIo0OfMSu9ifX18Q058MtbHeZTmXAWDrW6GvNL7VXnuXcnITouAgqT5UBiFLA8xSW1gsD3fkaSBIV/1H8xfr0Bs2brgcuR/nYmBm8DgW8Xopk0GkwnHpL8YpilcO6LjCvwDiialV+dz9INuXW
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-5774fb8d-c34d-4d18-9421-4f26f5506b96-2
      namespace: default
      uid: 58cf40fd-9eca-4326-a9ff-7bafe446aa03
      creationTimestamp: '2027-01-09T18:50:59Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:50:59Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '41'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1UUtrwzAM/ivF561ZC2PQ26DHsctglxKCaiupV7+w3WWl5L9PstvSbSyHgD7pe1g6Cb/9QJmTWM02JwFBv2NM2juqxedC3M3EXjvF1RvKiJkRixkUZCD0JBxY5Lbaiol6KUfthvWlO/pYyM9RZW0eX93TchQTDf72ghBS89NwjcH4o0X31xSc8xkycVOpk7YHAxlVExHU8R76jJE1HlJJdQk54jllQFmIkTy0BFZZMI6GluFj6VnIcvcCWzTVhCJeNVgkow1sWodv45n/SVdn6V0G7WgDdfXawlAy4heQLs59HBpir5bi5gGWKGJqJ/pagmVUhd6eR1IAWa+BPRxMWVwqd+t6jUbVTPWSDV2sOHPs+flQm5ZCblr+iwApMVxIDOwgdb2PqAfXVVVu9WASTt+5Y70o
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: 9ih+UcTId5OKAKBPVRgyDNs7BcHGNPoKuGpzNA0af+pj8/+lzlJYp9zihe8PR+wypFTRns9dIt2lCEuSsqULViMAkdlu/pEpFBXENubIE1E85vCRAS74DbliNi5nVRGaqgl1FfIgCZbrmnwAnzZg+lVjTZNTlO5zI5BidosnvtALvMojhJnw0jy+Oc8pqMc8O7YTmu0cdm5iN1IlgaMubhUXXMm2Gj9fVMKswQlwmcuUwWfiGIOW44djsfS7tcKSA7L5FselDJX42gXOJjgASCC+Ba5t9JNpiVGQRBnGo3r7w6HnHiO/248jpM6uKQwTYIzB58h+qaR7QXdH66y/NRIQx0XMLun+MFkVLwsZrqXLjjcwweLzzlAkHCU0JOrMPcZXaIIFAgqc8GJsnwB4pl0CpOtii+ZK/hkqNnj3oiKtGH/XD9EqNqgy3VS1hqk3UWPIWMLlQzdc9xO8VB20UwvDhHx9Nm0HP9BnWLpBtrIsMFwH
