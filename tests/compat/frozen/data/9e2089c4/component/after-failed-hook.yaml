# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:49:34.137827+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 7d81164c-3e99-4e52-afb8-8e7930db0c63
      creationTimestamp: '2027-01-09T18:48:59Z'
      generation: 2
      resourceVersion: '34'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:13Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:16Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:2\n        name: main\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-upgrade\n    simulated/ready-after: failed\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
    status:
      observedGeneration: 2
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2
      uid: a2fef34b-30de-4bcd-9263-582ed6690e1d
      creationTimestamp: '2027-01-09T18:49:01Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:01Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      name: app--27db6b836d871decc3a6638bbaafc3cac70d25fc205b84ae186fb89816ede3a9
      uid: df5d44c4-d68c-450c-8c5a-778949c684e3
      creationTimestamp: '2027-01-09T18:49:15Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:15Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '31'
    spec:
      blueprint: app
      digest: 27db6b836d871decc3a6638bbaafc3cac70d25fc205b84ae186fb89816ede3a9
      revision: generation:2
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:2\n        name: main\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-upgrade\n    simulated/ready-after: failed\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: 8903204d-fa10-4417-9a04-21d2d7b2cf26
      creationTimestamp: '2027-01-09T18:49:00Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:00Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:24Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '45'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799520564533-eab4440306e470a2}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/27db6b836d871decc3a6638bbaafc3cac70d25fc205b84ae186fb89816ede3a9', digest: 27db6b836d871decc3a6638bbaafc3cac70d25fc205b84ae186fb89816ede3a9, revision: 'generation:2'}, digest: 403e9c3c5b569b47ecaf80011ecc24f161d50cce93750ba1b92683572a590c02}
      lastAttemptedDigest: 27db6b836d871decc3a6638bbaafc3cac70d25fc205b84ae186fb89816ede3a9
      lastAttemptedRevision: generation:2
      processingDigest: ce15de0924801765b7a9f2ee33e050d83c9ffc560976ca466831b5e2c2f0cd55
      revision: 2
      lastProcessingDigest: ce15de0924801765b7a9f2ee33e050d83c9ffc560976ca466831b5e2c2f0cd55
      operation: {type: Upgrade, revision: 2, startedAt: '2027-01-09T18:49:15Z', digest: 92dc195521bd86a4828662fcfa892be729290bda1542895477a4483cd4b310ba, result: {values: 8e6289ee4abfe740, objects: 5ba0e531c42be86b, hooks: 2967327d1730c637}, processingDigest: ce15de0924801765b7a9f2ee33e050d83c9ffc560976ca466831b5e2c2f0cd55, rulesVersion: 5, stage: PreHooks}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: ScheduledForApplication, status: Current, lastAppliedAt: '2027-01-09T18:49:09.657468Z', readyWith: f32be678}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: d291612585d7991a82164e2b5e26a35695fb63a264d50eb996e20152a8a432ea, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:49:09.657468Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 0724b9c4f764d1a03a0b937b5fbc04411a0e18c5555c7929b7620c6548e6a579, phase: Creating, status: Failed, lastAppliedAt: '2027-01-09T18:49:21.759323Z', hook: {id: 938e05ac66557444, event: pre-upgrade, operation: 2, manifest: 0724b9c4f764d1a0, result: Failed, message: 'BackoffLimitExceeded: Job has reached the specified backoff limit'}, failedIn: 5bf1cd1e6ca3496e}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-09T18:49:24Z', message: 'The pre-upgrade hook Job default/hook failed: BackoffLimitExceeded: Job has reached the specified backoff limit. Correct the cause. To run it again without a change of the source, run `kubectl component reconcile app -n default`'}]
      keyFingerprint: 8903204d-fa10-4417-9a04-21d2d7b2cf26.d406a1d4e7e0d02a13f43476a22f4175
      cluster: local
      clusterID: dbd259fe-7c39-4b74-8dba-7dd4de3b2cf8
      lastObservedAt: '2027-01-09T18:49:24.585Z'
      existingObjects: {digest: 9f05a8b004e7bfc9ed1d5e091028d2a6, since: '2027-01-09T18:49:10.116314Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: 7ab7ae843eda610e, target: d777275e6d6565408856cde5f12ea68e704d2396ec0f39fdb7f1620156b7ca79, applied: b16adcc435b1815d27b0db6f77baae7eeadb90aa543fb6698ba12c015157c20f}
      appliedGeneration: 1
      lastAppliedDigest: b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-09T18:49:12Z'
      revisedAt: '2027-01-09T18:49:15Z'
      sinceReady: {source: 27db6b836d871decc3a6638bbaafc3cac70d25fc205b84ae186fb89816ede3a9, ran: [Job default/hook], reported: 3109eef20a356876, reportedFor: 'generation:2'}
      processingSince: '2027-01-09T18:49:22Z'
      details: {cause: 'The pre-upgrade hook Job default/hook failed: BackoffLimitExceeded: Job has reached the specified backoff limit', advice: [{name: retry-job, action: 'Correct the cause. To run it again without a change of the source, run', command: [kubectl, component, reconcile, app, -n, default]}], objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: dbd259fe-7c39-4b74-8dba-7dd4de3b2cf8/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: yw6oojat4skndvgrflba2jgn5ugrdamywwwqfqku5t6ebel2bgnq}
      namespace: default
      uid: 891b0591-7fb5-49a8-8aee-46b2ee5e2c3c
      creationTimestamp: '2027-01-09T18:49:09Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-09T18:49:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-09T18:49:09Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
      resourceVersion: '23'
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{image: 'example.org/app:1', name: main}]}}
      progressDeadlineSeconds: 600
    status:
      observedGeneration: 1
      replicas: 1
      updatedReplicas: 1
      readyReplicas: 1
      availableReplicas: 1
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-09T18:49:09Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-09T18:49:09Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-upgrade, simulated/ready-after: failed, component-operator.cs.sap.com/hook-run: 938e05ac66557444, component-operator.cs.sap.com/owner-id: dbd259fe-7c39-4b74-8dba-7dd4de3b2cf8/default/app, component-operator.cs.sap.com/digest: 0724b9c4f764d1a03a0b937b5fbc04411a0e18c5555c7929b7620c6548e6a579}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: yw6oojat4skndvgrflba2jgn5ugrdamywwwqfqku5t6ebel2bgnq}
      namespace: default
      uid: 2da75203-9d53-4d64-9a86-d2906f501f6c
      creationTimestamp: '2027-01-09T18:49:22Z'
      generation: 1
      managedFields: [{manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-09T18:49:22Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Failed"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"FailureTarget"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:failed': {}, 'f:startTime': {}}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-09T18:49:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}]
      resourceVersion: '42'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-09T18:49:22Z'
      failed: 7
      conditions: [{type: FailureTarget, status: 'True', reason: BackoffLimitExceeded, message: Job has reached the specified backoff limit, lastTransitionTime: '2027-01-09T18:49:22Z'}, {type: Failed, status: 'True', reason: BackoffLimitExceeded, message: Job has reached the specified backoff limit, lastTransitionTime: '2027-01-09T18:49:22Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-8903204d-fa10-4417-9a04-21d2d7b2cf26
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 8903204d-fa10-4417-9a04-21d2d7b2cf26}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 3b7807c2-0da4-4ed6-b185-fdbcbfc469b3
      creationTimestamp: '2027-01-09T18:49:01Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:49:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"8903204d-fa10-4417-9a04-21d2d7b2cf26"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '15'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-15b6a7a876d45047
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 313afe4aa3c825f5, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 891b0591-7fb5-49a8-8aee-46b2ee5e2c3c}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 8903204d-fa10-4417-9a04-21d2d7b2cf26}]
      uid: 8636c8ed-b25b-4bdf-98ed-14f9d97e818d
      creationTimestamp: '2027-01-09T18:49:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:49:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"8903204d-fa10-4417-9a04-21d2d7b2cf26"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"891b0591-7fb5-49a8-8aee-46b2ee5e2c3c"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 280f1d94-f2ef-46a5-b6f9-e88bce04c507
      creationTimestamp: '2027-01-09T18:48:06Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:48:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: dbd259fe-7c39-4b74-8dba-7dd4de3b2cf8
      creationTimestamp: '2027-01-09T18:48:06Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:48:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 78df5103-6e12-4cf1-a592-c044086a4814
      creationTimestamp: '2027-01-09T18:48:06Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:48:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 1984984f-1bb7-4587-9e3c-3ed1267902d7
      creationTimestamp: '2027-01-09T18:49:05Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:49:05Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: 3+cdjC12/j66BjIiolhyG/IwvMNgAwETLp4gbIOdSSU=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: b116a813-a63f-4fca-b059-7dffdbc269b3
      creationTimestamp: '2027-01-09T18:49:09Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:49:19Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:b16adcc435b1815d27b0db6f77baae7eeadb90aa543fb6698ba12c015157c20f': {}, 'f:d777275e6d6565408856cde5f12ea68e704d2396ec0f39fdb7f1620156b7ca79': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '35'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI4OTAzMjA0ZC1mYTEwLTQ0MTctOWEwNC0yMWQyZDdiMmNmMjYiLCJjbHVzdGVyIjoiZGJkMjU5ZmUtN2MzOS00Yjc0LThkYmEtN2RkNGRlM2IyY2Y4IiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA5VDE4OjQ5OjAwWiIsImZpbmdlcnByaW50IjoiODkwMzIwNGQtZmExMC00NDE3LTlhMDQtMjFkMmQ3YjJjZjI2LmQ0MDZhMWQ0ZTdlMGQwMmExM2Y0MzQ3NmEyMmY0MTc1Iiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwicmV2aXNpb24iOjIsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDlUMTg6NDk6MTVaIiwiZGlnZXN0IjoiOTJkYzE5NTUyMWJkODZhNDgyODY2MmZjZmE4OTJiZTcyOTI5MGJkYTE1NDI4OTU0NzdhNDQ4M2NkNGIzMTBiYSIsInJ1bGVzVmVyc2lvbiI6NX0sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      values: eJw1jz1uwzAMha8SaC4SiZJlqVsukCWjq4F/Qgs4aWA7yBDk7pFQdOAjv0fiAXwaxnlezefuaayA90CDkoqo4N41ezILXuU4377xdL+Yj52hhDHlkAMQATmuXmJQOyatVRQCMjRg9oqUmrKrnAmSy0zsg/aMIdSh92ghBhows8cRxti8aTJn5UW3vu8l1PUguOHh8btIp6+7tdb9X5hS/qaK86rl1eCx/Gza35psiyzl9QYodkAb
      sealed-values: T1kNiMX0Dci37dLLLj9SoLCB7Zep/W2FU49nObTTzHlLMBEWk/N9w8I9m8qo/rgvSf+MMx6aMSqHv2CgzJUMonXC8jiyWCpH0R7I2viaU921GUoFMgThFs1TUQvTmKwQ4IGQvaB4tkgNQa44Z2Vwfiwtlehf0ziSYPnCq+QCZuRHjVfLVfPFJ3/WzsPinxFFJ3rZDhwKjU5yfo+8xtJfGfY6WW2wB7SD0BqqpMZZFfkqKrH37Im59ePhXn4O7EpJuB0MzrvjoQ==
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      b16adcc435b1815d27b0db6f77baae7eeadb90aa543fb6698ba12c015157c20f: eJx1UUtPwzAM/itTzrCyIzvCDhw4MWlCmqrKS9wukJfijDJN/e84yTbxED1U8md/j9gn4XdvKBOJ5Wx7EhD0BiNp77gWHwtxMxPv2qlcrVFGTBmxmEBBAkZPwoHF3FY7MXGPUtRuWF26o4+F/GA2m1f/8jiun+7FxIO/vSAEan4arjAYf7To/pqCcz5BYi6VmrQ9GEiomoigjrfQJ4xZ445KqkvIEc8pA8pCjOyhJWSVRcbR8DJ8LD0LSe6fYYemmnDEq0YWSWhDNq3D3+OZ/0lXZ+ldAu14A3X12sJQMuInsC7OfRwaZi/LTi4PsEwRUzvx1zIsoyr09jxCAWS9BvZwMGVxVO7W9RqNqpnqJRu+WHHOsefnQ21bDrlt818EIMpwIWVgD9T1PqIeXFdVc6sHQzh9AV9nvPc=
      d777275e6d6565408856cde5f12ea68e704d2396ec0f39fdb7f1620156b7ca79: eJx1UUtPAjEQ/iukZ2XFmxyVgwdPkmxMyIYM7exS7SudIhKy/91pCwQ17mGT+Wa+R2eOwm/eUSYS88nqKCDoFiNp77gWnzNxMxEf2qlcLVFGTBmxmEBBAkaPwoHF3FYbMXKPUtRuWJy7ex8L+dG07Zt/fdovnx/EyIO/vSAEan4aLjAYf7Do/pqCcz5BYi6VmrTdGUiomoigDrfQJ4xZ445KqnPIPZ5SBpSFGNlDS8gqs4yj4WX4WHoWkty+wAZNNeGIF40sktCGbFqHr+OZ/0kXZ+ldAu14A3X12sJQMuIXsC5OfRwaZs/vxdUDLFPE2I38dQzLqAq9O41QAFmvgT3sTFkclbute41G1Uz1kg1frDjn2NPToVYdh1x1+S8CEGW4kDKwBVr3PqIe3Lqq5lYPhnD8BmANvPg=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: yw6oojat4skndvgrflba2jgn5ugrdamywwwqfqku5t6ebel2bgnq}
      annotations: {component-operator.cs.sap.com/owner-id: dbd259fe-7c39-4b74-8dba-7dd4de3b2cf8/default/app, component-operator.cs.sap.com/digest: d291612585d7991a82164e2b5e26a35695fb63a264d50eb996e20152a8a432ea}
      namespace: default
      uid: cddab3ce-5565-4347-9487-488addd270c0
      creationTimestamp: '2027-01-09T18:49:09Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T18:49:09Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      word: QmxWVlhvUkN3U0g5
    type: Opaque
