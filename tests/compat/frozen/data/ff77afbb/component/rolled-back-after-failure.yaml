# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:15:48.646284+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 5c55463e-171a-425d-a7f9-6f3e5f8bfa1d
      creationTimestamp: '2027-01-05T17:15:29Z'
      generation: 3
      resourceVersion: '45'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:15:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:15:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:15:31Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 99c9597e-26cb-4598-a42a-af5aba8662fd
      creationTimestamp: '2027-01-05T17:15:29Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:15:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 754316be-faa7-4c63-b1ee-8f4f6fd6043c
      creationTimestamp: '2027-01-05T17:15:30Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: b8bea23d-e6b7-4176-bff4-4a798f854b89
      creationTimestamp: '2027-01-05T17:15:31Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:15:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '46'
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
      uid: 8666b968-6af0-4ca3-8f40-3cd8fb0deac5
      creationTimestamp: '2027-01-05T17:15:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:15:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:15:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:15:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:15:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '70'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169346594-cc3b0d43b743f06f}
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
      operation: {type: Rollback, stage: Done, revision: 3, startedAt: '2027-01-05T17:15:31Z', digest: 90beeeae53c895b70fb21bfeca9c4bf981aade8e1627d1fe7f023c96f92aefb3, processingDigest: 98b0efa8fc113d348808770f8a6312ff388c8319e6c10d5c30f0e80fcba3609f, rollback: {to: 2, failure: 'The post-upgrade hook Job default/hook failed: BackoffLimitExceeded: Job has reached the specified backoff limit', intent: 3cec2874e9d9c83e, rejectedRevision: 3, rejected: 715a0dad1aedd1d3, rejectedHooks: d7460faa17042c24}, rulesVersion: 4}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:15:46.369345Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: e5c15bb36dd3d20de3d234121f1cf525f41795b5e542f40940043d40bb0a2370, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:15:30.560014Z'}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: RolledBack, lastTransitionTime: '2027-01-05T17:15:46Z', message: 'The upgrade failed: The post-upgrade hook Job default/hook failed: BackoffLimitExceeded: Job has reached the specified backoff limit. Rolled back to revision 2. Correct the source or the values to upgrade again. To try the same version again, if the cause was elsewhere, run `kubectl component reconcile app -n default`'}]
      keyFingerprint: 8666b968-6af0-4ca3-8f40-3cd8fb0deac5.df02751e6a45519cc3de9522cbdccb67
      cluster: local
      clusterID: c9e8cfbe-82c0-4cbc-b00c-f3f28656d56b
      lastObservedAt: '2027-01-05T17:15:46.782Z'
      existingObjects: {digest: 2bfda0e9ab54e5820f96bf60b4c827e0, since: '2027-01-05T17:15:30.588961Z'}
      shortRevisions: {applied: 'generation:2', attempted: 'generation:3'}
      release: {render: aab726a159323470, target: 89d2a905b25072d7624b58bec84bea39d0d1d76174e69b00010b89e517748776}
      history: [{revision: 1, readyAt: '2027-01-05T17:15:30Z', sourceRevision: 'generation:1', chart: shop-1.0.0, objects: 2, manifests: 5d3f397f35e97833, content: bdb7c65f6bf731b1, secret: component-history-8666b968-6af0-4ca3-8f40-3cd8fb0deac5-1, digest: e28ad30d42207d16ff2840d56baa54e919d235f810bb32941e2043a88d9f8002}, {revision: 2, readyAt: '2027-01-05T17:15:31Z', sourceRevision: 'generation:2', chart: shop-1.0.0, changes: 'changed: Deployment/web', objects: 2, manifests: 80ce950cf2eddbbe, content: 83dca236a5bf56b3, secret: component-history-8666b968-6af0-4ca3-8f40-3cd8fb0deac5-2, digest: 89d2a905b25072d7624b58bec84bea39d0d1d76174e69b00010b89e517748776}]
      appliedGeneration: 1
      lastAppliedDigest: 0c4ca9c30cc952bab14ab9f5e2de022f7edcc3092fbb8c2fd72e3f51ed8a5126
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:15:31Z'
      revisedAt: '2027-01-05T17:15:31Z'
      sinceReady: {source: 0a66e9b5d9400dba7f13b6a3cc3b9c613c8c8e66abbe0c4bbc6e4d4169d282ae, changed: [Deployment default/web], ran: [Job default/hook], reported: RolledBack, reportedFor: 'generation:3'}
      details: {cause: 'The upgrade failed: The post-upgrade hook Job default/hook failed: BackoffLimitExceeded: Job has reached the specified backoff limit. Rolled back to revision 2. Correct the source or the values to upgrade again', advice: [{name: retry-upgrade, action: 'To try the same version again, if the cause was elsewhere, run', command: [kubectl, component, reconcile, app, -n, default]}]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: c9e8cfbe-82c0-4cbc-b00c-f3f28656d56b/default/app, component-operator.cs.sap.com/digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: ix7panzjrifacpoa5e5ivsiqwas5requxsxqa7iorgxtqjbdpr2q}
      namespace: default
      uid: 604bfc5e-7ebc-40e1-a06b-21734fe615d0
      creationTimestamp: '2027-01-05T17:15:30Z'
      generation: 4
      resourceVersion: '65'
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:15:30Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:15:30Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: post-upgrade, simulated/ready-after: failed, component-operator.cs.sap.com/hook-run: 74be8013d53d8f0c, component-operator.cs.sap.com/owner-id: c9e8cfbe-82c0-4cbc-b00c-f3f28656d56b/default/app, component-operator.cs.sap.com/digest: 19965dced7cd02aed865fd6e76b83322d437d5efcff355ca2b6186612207a430}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: ix7panzjrifacpoa5e5ivsiqwas5requxsxqa7iorgxtqjbdpr2q}
      namespace: default
      uid: cc5c8847-7272-4d41-b54e-c93dfe4d2fa4
      creationTimestamp: '2027-01-05T17:15:31Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:15:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:15:31Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Failed"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"FailureTarget"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:failed': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '58'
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
      name: component-8666b968-6af0-4ca3-8f40-3cd8fb0deac5
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 8666b968-6af0-4ca3-8f40-3cd8fb0deac5}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: d19c8efd-9881-4f63-b61a-e2cf24198cc9
      creationTimestamp: '2027-01-05T17:15:29Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:15:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"8666b968-6af0-4ca3-8f40-3cd8fb0deac5"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-0b5b399a327f1cee
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: d5e3279a0c4d8532, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 604bfc5e-7ebc-40e1-a06b-21734fe615d0}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 8666b968-6af0-4ca3-8f40-3cd8fb0deac5}]
      uid: 823746cb-fdd9-4ef8-a2fb-1b8684d0051b
      creationTimestamp: '2027-01-05T17:15:30Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"604bfc5e-7ebc-40e1-a06b-21734fe615d0"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"8666b968-6af0-4ca3-8f40-3cd8fb0deac5"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: fd69e02a-aa88-41ad-9e7a-d85eab26aca3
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
      uid: c9e8cfbe-82c0-4cbc-b00c-f3f28656d56b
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
      uid: 8e570bec-5e0a-4697-b291-90d61dbb7bc0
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
      uid: 07203ddc-b0e6-4b74-9abb-df5f1c5fcd74
      creationTimestamp: '2027-01-05T17:15:30Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: nVQjaWV5QsHaoQL+y7D563038/95uJTeAy9gVna5lqk=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: e8961e7e-34d6-4bd8-8cbb-10b7d86c02ed
      creationTimestamp: '2027-01-05T17:15:30Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:46Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:89d2a905b25072d7624b58bec84bea39d0d1d76174e69b00010b89e517748776': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '68'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI4NjY2Yjk2OC02YWYwLTRjYTMtOGY0MC0zY2Q4ZmIwZGVhYzUiLCJjbHVzdGVyIjoiYzllOGNmYmUtODJjMC00Y2JjLWIwMGMtZjNmMjg2NTZkNTZiIiwicmV2aXNpb24iOjMsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjE1OjI5WiIsImZpbmdlcnByaW50IjoiODY2NmI5NjgtNmFmMC00Y2EzLThmNDAtM2NkOGZiMGRlYWM1LmRmMDI3NTFlNmE0NTUxOWNjM2RlOTUyMmNiZGNjYjY3Iiwib3BlcmF0aW9uIjp7InR5cGUiOiJSb2xsYmFjayIsInN0YWdlIjoiRG9uZSIsInJldmlzaW9uIjozLCJzdGFydGVkQXQiOiIyMDI3LTAxLTA1VDE3OjE1OjMxWiIsImRpZ2VzdCI6IjkwYmVlZWFlNTNjODk1YjcwZmIyMWJmZWNhOWM0YmY5ODFhYWRlOGUxNjI3ZDFmZTdmMDIzYzk2ZjkyYWVmYjMiLCJyb2xsYmFjayI6eyJ0byI6MiwiZmFpbHVyZSI6IiIsImludGVudCI6IjNjZWMyODc0ZTlkOWM4M2UiLCJyZWplY3RlZFJldmlzaW9uIjozLCJyZWplY3RlZCI6IjcxNWEwZGFkMWFlZGQxZDMiLCJyZWplY3RlZEhvb2tzIjoiZDc0NjBmYWExNzA0MmMyNCJ9LCJydWxlc1ZlcnNpb24iOjR9LCJoaXN0b3J5Ijp7IjEiOiJjb21wb25lbnQtaGlzdG9yeS04NjY2Yjk2OC02YWYwLTRjYTMtOGY0MC0zY2Q4ZmIwZGVhYzUtMSIsIjIiOiJjb21wb25lbnQtaGlzdG9yeS04NjY2Yjk2OC02YWYwLTRjYTMtOGY0MC0zY2Q4ZmIwZGVhYzUtMiJ9fQ==
      values: eJw1jz0OwjAMha+CPCPqNE2bsnEBFsaSwY1tgVR+VIoYqt6dpIjBkt/z82d5hkjD8IL9Zgbk0tqyd9ILszDtTLI7GOnOh+F5oeP7BtsNqG2EDaojb8WRI6OtiTGKNK1nrybpliXGSqsUbYnQulqtCqrxvs8MV6lbWehtuuqpVDKu5uR1HZwkjjLleS5eNwqmiYrPY8wZOL8R0fwTEMKvUxpeEpYkPuN1kvxWhwkZwvIFTPRAXg==
      sealed-values: tzXOSgMenb3PmQijG+XzwEKBfr5anpwOVQh82BRilwowqs6H8uzrbltN6j+l1ykkdcr2M2196n1SfNs+4g1jOd9Tgeq+81rE06FWbmI50rdwbjNJvpOfTupC58sEe+cXw/i/n/0SA8YUYjQr1hexK4Qiy1oznntWJE+nnXtu6PTQujEvEILtiv+ktP1sjd0SxDFfFUxY7IaLNGkutMFTOVGwFhhqak8bskt27XRRL5f+KTOhNOD9Zv/Bc2JoHfi3FJPMcrc=
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      89d2a905b25072d7624b58bec84bea39d0d1d76174e69b00010b89e517748776: eJx1UT1Pw0AM/SuVZyAtG50zwoCAMqAMzsUN196X7tyWKsp/x3dpqwIim9/z+zhnAN9uSHGC5exjAAx6RTFp72SG/QJuZrDVrsvTC6lInBFLjB0yCjqAQ0uZ7loYhUsctevrM3vwsYjNav/0/vD6Vj9v5jDK4u8sDCFVPwNrCsYfLbm/oeicZ2TRpjInbXcGmboqEnbHW1wzxewxT6XVueSBTi0DqSKMkqEVZpdFxsnIMXwsnEVWn4/YkplCpOLFI5sw2ZBDp+XreuZ/0SVZeceonVxgOr222JeO9IXiS3c+9pWol/dw9QArEhibUb5GYBW7Im9OKymgmv4GrXFnGMZv0wmZhQ==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: ix7panzjrifacpoa5e5ivsiqwas5requxsxqa7iorgxtqjbdpr2q}
      annotations: {component-operator.cs.sap.com/owner-id: c9e8cfbe-82c0-4cbc-b00c-f3f28656d56b/default/app, component-operator.cs.sap.com/digest: e5c15bb36dd3d20de3d234121f1cf525f41795b5e542f40940043d40bb0a2370}
      namespace: default
      uid: 0ec9f8a3-96d8-494d-ac4a-acf7bd8d5dae
      creationTimestamp: '2027-01-05T17:15:30Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      word: bFZ2TVc5VFVEUWow
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-8666b968-6af0-4ca3-8f40-3cd8fb0deac5-1
      namespace: default
      uid: bf4604fc-f9c5-4552-9dad-650eb4e948e0
      creationTimestamp: '2027-01-05T17:15:30Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '27'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1UblSwzAQ/ZWMasBJSWqXUDBAKBgXa2ljlOgaaZOQ8ejfWclxhmNwt/v2HXoehe93KCmJ9eJ9FBD0BmPS3vEsjitxsxB77VSZnlFGpLKxSKCAgLejcGCxwKoXmbFEUbuhndGTj5VsNsfHt/uX1/ZptxSZD397QQip+WnYYjD+bNH9NQXnPAExN9U5aXswQKiaiKDOt7AljEVjmWqqOeQJLykDykqM7KElFJVV2aPhMnysmAWSHw/Qo5lMOOJVo4gQ2lBMp+Pv8cz/pKuz9I5AO25gql5bGGpG/ATWxTsfh4bZ69rJ/ADLFJG7zF/HaxlVpXeXkxRATn8Dt3AwJPIX0suZhA==
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: Qo2z0wc0mlYgXsWUtjJ5nmKHg435hYPjFhNKH/pefeCa3fKDIZwztqAStpe8AVeS6OBXyDjwEsOGURVNQcKCGbMe3dw/56RgPPUAHioZqzC7PPuIeMtEdIQ1UM/fjh9ZcSMHl0pStVWuSkvXjCH49AXO6G0SbwOVbbsFVPa6XL0CMJMwauT9EM5Vk3zwXEteHXclxcK4ac6oMbXrxuu7Qg19BUIbPmACcMWBcfyE8WmcGIj8ssIC8ctyHN6NvZNMZme9MX77uVZ7WrwU7AVkC8x0ddaZJRm5g4kqr0wixJl6uLBNu5uOV+83b66wDKU8L1wDCaHEyPykRnr/2R/eQNib
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-8666b968-6af0-4ca3-8f40-3cd8fb0deac5-2
      namespace: default
      uid: bdee24fd-3d6e-465c-b674-83ac33687ed8
      creationTimestamp: '2027-01-05T17:15:31Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:31Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '40'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1UT1Pw0AM/SuVZyAtG50zwoCAMqAMzsUN196X7tyWKsp/x3dpqwIim9/z+zhnAN9uSHGC5exjAAx6RTFp72SG/QJuZrDVrsvTC6lInBFLjB0yCjqAQ0uZ7loYhUsctevrM3vwsYjNav/0/vD6Vj9v5jDK4u8sDCFVPwNrCsYfLbm/oeicZ2TRpjInbXcGmboqEnbHW1wzxewxT6XVueSBTi0DqSKMkqEVZpdFxsnIMXwsnEVWn4/YkplCpOLFI5sw2ZBDp+XreuZ/0SVZeceonVxgOr222JeO9IXiS3c+9pWol/dw9QArEhibUb5GYBW7Im9OKymgmv4GrXFnGMZv0wmZhQ==
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: B1nPVH38VnrQ5nGqQGKzBgigFrBNQ//JqhVqfkrQUl6bjnNRoOOath3YQB9sYNNJyMcURF+xGPoqyjlj7XHVHixlWSRJjOj/tfBXqNblUvOL/LFVHSugbitYH34MkUrJuJuubupBfKKyhJONKgLWC9u9QXtKLCox3/CeOv3c6DfCHZDWDoOXBHSziwGirS05H+cTI4wU22ngrV3UmHCu9tnZnnH2FCx4RZHuK0H8OHmROMhWbrQOMprfoFQMbm2Gth9a1TEHkJLI1xHGrfEIoouIGLczZU+Hsg+Hytk8dIYvVSJo05ULiXs5FXZkYU7nnoAziD80253H/90jqHAV3mcwcNZz3IS3BysF8fmoh2ORoYxyhVkWG7TH3TlHz/LhoMGqHG7iNodWkAaYOrG53YjMVqguqvAhTUmUkVQWXb/ZHfAZLUWPmFMwUnG1MO47bjWC8RCU46PBkhSNkSZx1z085ZCWBkbMS9dTs2fwU/onEQ==
