# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:53.070612+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: f56c746e-eac3-46c7-a1f6-f5f349a2f055
      creationTimestamp: '2027-01-05T17:10:47Z'
      generation: 2
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:48Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: e33f423d-0a16-4e00-bd2a-fbb37b2d441f
      creationTimestamp: '2027-01-05T17:10:48Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:48Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 7bf78957-8802-4f1e-b199-3d7e35781bbb
      creationTimestamp: '2027-01-05T17:10:48Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:48Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 26e85a7f-c153-4224-9a72-213c6129c943
      creationTimestamp: '2027-01-05T17:10:47Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:47Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '44'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169048633-af32f59279d9ac75}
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
      operation: {type: Upgrade, revision: 2, startedAt: '2027-01-05T17:10:48Z', digest: 92dc195521bd86a4828662fcfa892be729290bda1542895477a4483cd4b310ba, processingDigest: ce15de0924801765b7a9f2ee33e050d83c9ffc560976ca466831b5e2c2f0cd55, rulesVersion: 3, stage: PreHooks}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: ScheduledForApplication, status: Current, lastAppliedAt: '2027-01-05T17:10:48.346265Z', readyWith: f32be678}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 8c61204d6b41e4d7d23600a166c33078bad781b5800253f2c7017f0ed25dfa68, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:48.346265Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 0724b9c4f764d1a03a0b937b5fbc04411a0e18c5555c7929b7620c6548e6a579, phase: Creating, status: Failed, lastAppliedAt: '2027-01-05T17:10:48.564670Z', hook: {id: 92589ce65c965a7c, event: pre-upgrade, operation: 2, manifest: 0724b9c4f764d1a0, result: Failed, message: 'BackoffLimitExceeded: Job has reached the specified backoff limit'}, failedIn: ce15de0924801765b7a9f2ee33e050d83c9ffc560976ca466831b5e2c2f0cd55}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-05T17:10:48Z', message: 'The pre-upgrade hook Job default/hook failed: BackoffLimitExceeded: Job has reached the specified backoff limit. Correct the cause. To run it again without a change of the source, run `kubectl component reconcile app -n default`'}]
      keyFingerprint: 26e85a7f-c153-4224-9a72-213c6129c943.6c9ab9f7435b9af3f2f27d8a11ef0cb4
      cluster: local
      clusterID: 2d85faa6-7ecc-4d8e-b42b-a4f08ffb69e3
      lastObservedAt: '2027-01-05T17:10:48.638Z'
      existingObjects: {digest: 6ebe4bc14cb0d5d5286f3325d9c99e5e, since: '2027-01-05T17:10:48.354278Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: 55ec3b4254dad031, target: 3bc921a66721d6c84ec8bf9c408ed54dde6fb91ba2afa086e3d0322c7f7d4e84, applied: f40de837defa8072c1b7a7df1b6d9ef336f10f3acc7eeedbda5d655ad4bfd5bd}
      appliedGeneration: 1
      lastAppliedDigest: b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:10:48Z'
      revisedAt: '2027-01-05T17:10:48Z'
      sinceReady: {source: 27db6b836d871decc3a6638bbaafc3cac70d25fc205b84ae186fb89816ede3a9, ran: [Job default/hook], reported: a611fd0b640e1e70, reportedFor: 'generation:2'}
      processingSince: '2027-01-05T17:10:48Z'
      details: {cause: 'The pre-upgrade hook Job default/hook failed: BackoffLimitExceeded: Job has reached the specified backoff limit', advice: [{name: retry-job, action: 'Correct the cause. To run it again without a change of the source, run', command: [kubectl, component, reconcile, app, -n, default]}], objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 2d85faa6-7ecc-4d8e-b42b-a4f08ffb69e3/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: rsasnehqpfn3iz57gluunw3brlimwllm6emjrd54lv47elwj5s2a}
      namespace: default
      uid: a9fe1ea8-0fcb-4c3f-b87b-08245f30997e
      creationTimestamp: '2027-01-05T17:10:48Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:10:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:10:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:10:48Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:10:48Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-upgrade, simulated/ready-after: failed, component-operator.cs.sap.com/hook-run: 92589ce65c965a7c, component-operator.cs.sap.com/owner-id: 2d85faa6-7ecc-4d8e-b42b-a4f08ffb69e3/default/app, component-operator.cs.sap.com/digest: 0724b9c4f764d1a03a0b937b5fbc04411a0e18c5555c7929b7620c6548e6a579}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: rsasnehqpfn3iz57gluunw3brlimwllm6emjrd54lv47elwj5s2a}
      namespace: default
      uid: 6fe7d561-a435-4745-88c7-0685ef617d12
      creationTimestamp: '2027-01-05T17:10:48Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Failed"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"FailureTarget"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:failed': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '41'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:10:48Z'
      failed: 7
      conditions: [{type: FailureTarget, status: 'True', reason: BackoffLimitExceeded, message: Job has reached the specified backoff limit, lastTransitionTime: '2027-01-05T17:10:48Z'}, {type: Failed, status: 'True', reason: BackoffLimitExceeded, message: Job has reached the specified backoff limit, lastTransitionTime: '2027-01-05T17:10:48Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-26e85a7f-c153-4224-9a72-213c6129c943
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 26e85a7f-c153-4224-9a72-213c6129c943}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 0cbdac6e-21e4-4321-9f39-5e8d23e9d855
      creationTimestamp: '2027-01-05T17:10:48Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"26e85a7f-c153-4224-9a72-213c6129c943"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-3ebbc7f4e574cfd9
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 31a29a7412674c90, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: a9fe1ea8-0fcb-4c3f-b87b-08245f30997e}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 26e85a7f-c153-4224-9a72-213c6129c943}]
      uid: 785e7f99-01aa-4568-b927-ff7570ef9d94
      creationTimestamp: '2027-01-05T17:10:48Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"26e85a7f-c153-4224-9a72-213c6129c943"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"a9fe1ea8-0fcb-4c3f-b87b-08245f30997e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 24d96b6a-4ac1-4cc6-84b8-8cf74d888d5a
      creationTimestamp: '2027-01-05T17:10:46Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 2d85faa6-7ecc-4d8e-b42b-a4f08ffb69e3
      creationTimestamp: '2027-01-05T17:10:46Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 58631ab4-2838-4e65-99b5-2a0df5125417
      creationTimestamp: '2027-01-05T17:10:46Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 67a3d265-fef0-4d5e-b2f7-1316736adef6
      creationTimestamp: '2027-01-05T17:10:48Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:48Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: tOZSS1FF5yR0DXZqkYBS/UdKselD2yMPmzYrAkS5ehY=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 7c95563c-5cac-48ad-ac45-6807e570a209
      creationTimestamp: '2027-01-05T17:10:48Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:48Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:3bc921a66721d6c84ec8bf9c408ed54dde6fb91ba2afa086e3d0322c7f7d4e84': {}, 'f:f40de837defa8072c1b7a7df1b6d9ef336f10f3acc7eeedbda5d655ad4bfd5bd': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '34'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIyNmU4NWE3Zi1jMTUzLTQyMjQtOWE3Mi0yMTNjNjEyOWM5NDMiLCJjbHVzdGVyIjoiMmQ4NWZhYTYtN2VjYy00ZDhlLWI0MmItYTRmMDhmZmI2OWUzIiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjEwOjQ3WiIsImZpbmdlcnByaW50IjoiMjZlODVhN2YtYzE1My00MjI0LTlhNzItMjEzYzYxMjljOTQzLjZjOWFiOWY3NDM1YjlhZjNmMmYyN2Q4YTExZWYwY2I0Iiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwicmV2aXNpb24iOjIsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDVUMTc6MTA6NDhaIiwiZGlnZXN0IjoiOTJkYzE5NTUyMWJkODZhNDgyODY2MmZjZmE4OTJiZTcyOTI5MGJkYTE1NDI4OTU0NzdhNDQ4M2NkNGIzMTBiYSIsInJ1bGVzVmVyc2lvbiI6M30sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      values: eJw1jzkOwjAQRa8SuUYw2JmQ0HEBGsrgYjyLQAqLsogCcXdsIYpZ/p+nL83bMQ3D5PbV24H4EHxCTSqiQutttns30l0Ow/NCx+XmVpVrPVHIjLXeWzKUjjPPqhbIjFRrwk52DBY8m2GDwFBjSMJt3TCUDKwNy0zmc1Qg7swjIGWv791JedS53EtJKn0jNNPm9RilqPMCANs/4WL8bUbDpPGTxWu8zlre6iFHxvj5AiHVQcA=
      sealed-values: s/1VBTTi3sf4kPQTE3Gi2DprF7D6+X1yNxvQ36A7e9TKsdQbpx8y9wzyiA+k3Usr9Uprc2p0vGV5I25InmqW19MGlZWjia/I7+4uLAoEeLlyXx7wUgZJC5tyBujul5Ap32xREWeX5Bq9twm3oW2tQNudHYmR66g/s/ftEZnF6J5cc9VeW3j688ZDAeVmwhlp8atygDVWXAz3WmNAiBy7vLMbW1lYtUz5jP16QZbsppiPqFSq062XNZn6qX3/gPriqfFZ
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      f40de837defa8072c1b7a7df1b6d9ef336f10f3acc7eeedbda5d655ad4bfd5bd: eJx1UclOwzAQ/ZVqzkCohATqEXqqkDggcUE5TOxpcPEme0qpovw7Y6epWERuM2/e4pcBQrcjxRlWi9cBMJoXStkELzN8LOFiAe/G6zI9k0rEZeOIUSOjbAfw6KjAuoNRsMzJ+H49o4eQKnlDvbm9e7rZPNh7GOXwtxfGmJufhmuKNhwd+b+m6H1gZOHmOmfj9haZdJMI9fESt0ypaFznmmoOeaBTykiqEpN4GIVFZVn2ZKWMkCrmkNXbI3ZkJxOJeNYoIkwuFtPp+Hs8+z/p7KyCZzReGpiqNw77mpE+UXTpKqS+EfaqdjI/wAkFxnaUr5W1SrrS29NJjqimv0Fb3FuG8Qtzy5lD
      3bc921a66721d6c84ec8bf9c408ed54dde6fb91ba2afa086e3d0322c7f7d4e84: eJx1UU1PwzAM/SuTz0AZQgLtCDtNSByQuKAe3MQrGflS4jGmqv8dJ92mAaI3v+f3EXeA0G1IcYbF7G0AjOaVUjbBywyfc7iYwYfxukwvpBJxQRwxamQUdACPjgqtOxiFy5yM75dHdhdSFa+oN3f3z7erR/sAoyz+zsIYc/MzcEnRhr0j/zcUvQ+MLNpc52zc1iKTbhKh3l/imikVj+tcWx1L7ujQMpKqwiQZRmFxmRecrBwjpMo5ZPX+hB3ZKUQqnjyKCZOLJXRaPq9n/xedklXwjMbLBabTG4d97UhfKL50FVLfiHpxA2cPcCKBsR3lawVWSVd5e1jJEdX0N2iNW8swfgN0CZlE
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: rsasnehqpfn3iz57gluunw3brlimwllm6emjrd54lv47elwj5s2a}
      annotations: {component-operator.cs.sap.com/owner-id: 2d85faa6-7ecc-4d8e-b42b-a4f08ffb69e3/default/app, component-operator.cs.sap.com/digest: 8c61204d6b41e4d7d23600a166c33078bad781b5800253f2c7017f0ed25dfa68}
      namespace: default
      uid: 2064d7d4-1449-4f85-bf93-df3098072057
      creationTimestamp: '2027-01-05T17:10:48Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:48Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      word: SmVnaTc4TzRKQ2xC
    type: Opaque
