# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:23.938448+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: f7692e33-4b90-405f-a4cd-c1caa2966aea
      creationTimestamp: '2027-01-05T17:10:17Z'
      generation: 2
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:18Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:18Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: f8add729-ffe8-4488-a915-31d7978cf31a
      creationTimestamp: '2027-01-05T17:10:17Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 56b1d64f-5450-45e5-83b3-8e35cbf562f0
      creationTimestamp: '2027-01-05T17:10:18Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:18Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '32'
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
      uid: c04eae59-adc6-4da7-b772-8f36fe07dacf
      creationTimestamp: '2027-01-05T17:10:17Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:19Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '44'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169019601-2475b6f8d55465ab}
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
      operation: {type: Upgrade, revision: 2, startedAt: '2027-01-05T17:10:18Z', digest: 92dc195521bd86a4828662fcfa892be729290bda1542895477a4483cd4b310ba, result: {values: 8e6289ee4abfe740, objects: 02aef00fb13b7538, hooks: 2967327d1730c637}, processingDigest: ce15de0924801765b7a9f2ee33e050d83c9ffc560976ca466831b5e2c2f0cd55, rulesVersion: 4, stage: PreHooks}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: ScheduledForApplication, status: Current, lastAppliedAt: '2027-01-05T17:10:18.705409Z', readyWith: f32be678}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: fffbedc0f3537b2270d8b93d734b9b68d785e7eacb7acd5c3a0294cdb45ada39, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:18.705409Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 0724b9c4f764d1a03a0b937b5fbc04411a0e18c5555c7929b7620c6548e6a579, phase: Creating, status: Failed, lastAppliedAt: '2027-01-05T17:10:19.473382Z', hook: {id: 01ef3d6ea2d0fa88, event: pre-upgrade, operation: 2, manifest: 0724b9c4f764d1a0, result: Failed, message: 'BackoffLimitExceeded: Job has reached the specified backoff limit'}, failedIn: 5bf1cd1e6ca3496e}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-05T17:10:19Z', message: 'The pre-upgrade hook Job default/hook failed: BackoffLimitExceeded: Job has reached the specified backoff limit. Correct the cause. To run it again without a change of the source, run `kubectl component reconcile app -n default`'}]
      keyFingerprint: c04eae59-adc6-4da7-b772-8f36fe07dacf.a0a33b0b8a57f77fd4e794e7fd47d7e1
      cluster: local
      clusterID: 9c958ad4-b81f-4d78-8e3d-4c1a3464a07a
      lastObservedAt: '2027-01-05T17:10:19.613Z'
      existingObjects: {digest: 4b763cbca77e4f2394034be52be27ba6, since: '2027-01-05T17:10:18.723663Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: c9fe652b6342e66d, target: 8026ba51a2d1e76414adb21952ac8e5a5d501f0fd3e368184a239376e09c9107, applied: 59b01ea05399027de903d36106f72fcef2a45074caf416758716ffaa3171ba94}
      appliedGeneration: 1
      lastAppliedDigest: b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:10:18Z'
      revisedAt: '2027-01-05T17:10:18Z'
      sinceReady: {source: 27db6b836d871decc3a6638bbaafc3cac70d25fc205b84ae186fb89816ede3a9, ran: [Job default/hook], reported: 3109eef20a356876, reportedFor: 'generation:2'}
      processingSince: '2027-01-05T17:10:19Z'
      details: {cause: 'The pre-upgrade hook Job default/hook failed: BackoffLimitExceeded: Job has reached the specified backoff limit', advice: [{name: retry-job, action: 'Correct the cause. To run it again without a change of the source, run', command: [kubectl, component, reconcile, app, -n, default]}], objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 9c958ad4-b81f-4d78-8e3d-4c1a3464a07a/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: n5mujgslrjuqyj3vpusjhpubnwebf6yhxxiqhgyzfsvwxjwcgjwa}
      namespace: default
      uid: 9ccfd898-90f0-4acb-a120-bab498e11079
      creationTimestamp: '2027-01-05T17:10:18Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:10:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:10:18Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:10:18Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:10:18Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-upgrade, simulated/ready-after: failed, component-operator.cs.sap.com/hook-run: 01ef3d6ea2d0fa88, component-operator.cs.sap.com/owner-id: 9c958ad4-b81f-4d78-8e3d-4c1a3464a07a/default/app, component-operator.cs.sap.com/digest: 0724b9c4f764d1a03a0b937b5fbc04411a0e18c5555c7929b7620c6548e6a579}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: n5mujgslrjuqyj3vpusjhpubnwebf6yhxxiqhgyzfsvwxjwcgjwa}
      namespace: default
      uid: 53b45556-8545-484b-b204-265edc839163
      creationTimestamp: '2027-01-05T17:10:19Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:19Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Failed"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"FailureTarget"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:failed': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '41'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:10:19Z'
      failed: 7
      conditions: [{type: FailureTarget, status: 'True', reason: BackoffLimitExceeded, message: Job has reached the specified backoff limit, lastTransitionTime: '2027-01-05T17:10:19Z'}, {type: Failed, status: 'True', reason: BackoffLimitExceeded, message: Job has reached the specified backoff limit, lastTransitionTime: '2027-01-05T17:10:19Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-c04eae59-adc6-4da7-b772-8f36fe07dacf
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: c04eae59-adc6-4da7-b772-8f36fe07dacf}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: ea490621-d745-4b3a-b5c2-2ae8fc754379
      creationTimestamp: '2027-01-05T17:10:17Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"c04eae59-adc6-4da7-b772-8f36fe07dacf"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-8ec717748b9bf6a6
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 9dcff0c8b76c7109, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 9ccfd898-90f0-4acb-a120-bab498e11079}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: c04eae59-adc6-4da7-b772-8f36fe07dacf}]
      uid: 1dcdd1f7-f698-4237-a547-a23c116c5c26
      creationTimestamp: '2027-01-05T17:10:18Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"9ccfd898-90f0-4acb-a120-bab498e11079"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"c04eae59-adc6-4da7-b772-8f36fe07dacf"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 33883a9e-e7fd-427c-b87e-c26d90bb0034
      creationTimestamp: '2027-01-05T17:10:13Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 9c958ad4-b81f-4d78-8e3d-4c1a3464a07a
      creationTimestamp: '2027-01-05T17:10:13Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 1e6ac785-86b5-4972-b975-8395b817f3c4
      creationTimestamp: '2027-01-05T17:10:13Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 4c10c29e-f018-4783-80b7-252402759e58
      creationTimestamp: '2027-01-05T17:10:18Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:18Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: fqLz6zwGKctmPyLg0vvfBgO9XF3gikJ/BdMhTvYI1Fg=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 753ae7af-bdea-4ecb-b827-7430c1608844
      creationTimestamp: '2027-01-05T17:10:18Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:19Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:59b01ea05399027de903d36106f72fcef2a45074caf416758716ffaa3171ba94': {}, 'f:8026ba51a2d1e76414adb21952ac8e5a5d501f0fd3e368184a239376e09c9107': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '34'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJjMDRlYWU1OS1hZGM2LTRkYTctYjc3Mi04ZjM2ZmUwN2RhY2YiLCJjbHVzdGVyIjoiOWM5NThhZDQtYjgxZi00ZDc4LThlM2QtNGMxYTM0NjRhMDdhIiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjEwOjE3WiIsImZpbmdlcnByaW50IjoiYzA0ZWFlNTktYWRjNi00ZGE3LWI3NzItOGYzNmZlMDdkYWNmLmEwYTMzYjBiOGE1N2Y3N2ZkNGU3OTRlN2ZkNDdkN2UxIiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwicmV2aXNpb24iOjIsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDVUMTc6MTA6MThaIiwiZGlnZXN0IjoiOTJkYzE5NTUyMWJkODZhNDgyODY2MmZjZmE4OTJiZTcyOTI5MGJkYTE1NDI4OTU0NzdhNDQ4M2NkNGIzMTBiYSIsInJ1bGVzVmVyc2lvbiI6NH0sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      values: eJw1T7tuAzEM+5XAc9HIluVHt/5AloxXD7IlowWuD1wuyBDk32uj6CCJpAgCvJvG63oxL4e7AXGIrpJWFVHhZzvkxWz8Ja/rzzufrp/m6WA4NMzdewDtOScIweeETbkmoIAaNdoOqQrFYfLOMaFN1XlssVmJM4N8p3ktkw8INiCSS5SHtizmrG3Tff7nSJ37KLzz8fa9yWRvVwCw/w5Tyh/qvF60PAa5bR+7zloLjMhSHr+z3j1R
      sealed-values: 9W4m6gKyrDvCnNQBHyRXZ2v/+UXZRMW5z9Qt80DU1WLFuvkhPphGHuqZyXhWb77BRkWMQuQYvOapc+etgxQgJRORVvu0XpgSEM7Ih9Aw9yDslKWmYR0nb6x4NQDLuiGQ73dX/WmE5W+m1C+olVPAX9pArRjZsxMZUxn1JAvq+mntDUxkoeGtBOu1QFuTj6tA70vAxpQLnR3XEcgzlscF8Y0I2js1gSOkgKlKsgC5x95Exd8e99CEp+wKryx9JiCvnaIRNJ9HXg==
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      59b01ea05399027de903d36106f72fcef2a45074caf416758716ffaa3171ba94: eJx1UclOwzAQ/ZVqzkCoAFXquUdOVOoF5TCxp8HgTfa0pYry74ydpmIRuc28eYtfBgjdOynOsF68DoDR7ChlE7zMcFzCzQI+jNdl2pJKxGXjiFEjo2wH8OiowLqDUbDMyfh+M6OnkCq5220fV8cH5NXLE4xy+NsLY8zNT8MNRRvOjvxfU/Q+MLJwc52zcQeLTLpJhPp8i3umVDTuc001hzzRJWUkVYlJPIzCorIse7JSRkgVc8jq7Rk7spOJRLxqFBEmF4vpdPw9nv2fdHVWwTMaLw1M1RuHfc1Inyi6dBdS3wh7XTuZH+CEAmM7ytfKWiVd6e3lJEdU09+gPR4sw/gFfF2ZSQ==
      8026ba51a2d1e76414adb21952ac8e5a5d501f0fd3e368184a239376e09c9107: eJx1UclOwzAQ/ZVqzkAoiyr13CMnKvWCcpjY02DwJnvaUkX5d8ZOWxUQuc178xZPBgjdBynOsJy9DYDRbChlE7zMsJ/DzQw+jddlWpNKxAVxxKiRUdABPDoqtO5gFC5zMr5fndlDSFXcbdZPi/0j8uL1GUZZ/J2FMebmZ+CKog1HR/5vKHofGFm0uc7ZuJ1FJt0kQn28xS1TKh73ubY6lzzQqWUkVYVJMozC4jIvOFk5RkiVc8jq/QU7slOIVLx4FBMmF0votHxdz/4vuiSr4BmNlwtMpzcO+9qRvlB86S6kvhH18gGuHuBEAmM7ytcKrJKu8va0kiOq6W/QFneWYfwGfJuZSg==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: n5mujgslrjuqyj3vpusjhpubnwebf6yhxxiqhgyzfsvwxjwcgjwa}
      annotations: {component-operator.cs.sap.com/owner-id: 9c958ad4-b81f-4d78-8e3d-4c1a3464a07a/default/app, component-operator.cs.sap.com/digest: fffbedc0f3537b2270d8b93d734b9b68d785e7eacb7acd5c3a0294cdb45ada39}
      namespace: default
      uid: 30bb46e3-b529-4be9-9e79-34e40a60737f
      creationTimestamp: '2027-01-05T17:10:18Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:18Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      word: YlZTNDd2M2F0N1I1
    type: Opaque
