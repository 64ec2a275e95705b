# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:25.732000+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 279a82d5-089f-4d2e-b0c6-da32d1e21bab
      creationTimestamp: '2027-01-05T17:11:20Z'
      generation: 2
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:21Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:21Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 85703d3b-1448-47f9-9e44-3dbc768399f8
      creationTimestamp: '2027-01-05T17:11:20Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:20Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: ac0be334-f1e3-424b-aae1-ce819d2acee0
      creationTimestamp: '2027-01-05T17:11:21Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:21Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 4c664fda-4147-4382-9758-38625e141764
      creationTimestamp: '2027-01-05T17:11:20Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:20Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:21Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '44'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169081339-db337779f6800a34}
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
      operation: {type: Upgrade, revision: 2, startedAt: '2027-01-05T17:11:21Z', digest: 92dc195521bd86a4828662fcfa892be729290bda1542895477a4483cd4b310ba, processingDigest: ce15de0924801765b7a9f2ee33e050d83c9ffc560976ca466831b5e2c2f0cd55, rulesVersion: 2, stage: PreHooks}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: ScheduledForApplication, status: Current, lastAppliedAt: '2027-01-05T17:11:21.002875Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: eb94f590dd878dbb260ea8dd4b2af134e63ddfb88fb14a5360eb639fe707b31c, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:21.002875Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 0724b9c4f764d1a03a0b937b5fbc04411a0e18c5555c7929b7620c6548e6a579, phase: Creating, status: Failed, lastAppliedAt: '2027-01-05T17:11:21.278549Z', hook: {id: 9a15f88aa614fd61, event: pre-upgrade, operation: 2, manifest: 0724b9c4f764d1a0, result: Failed, message: 'BackoffLimitExceeded: Job has reached the specified backoff limit'}, failedIn: ce15de0924801765b7a9f2ee33e050d83c9ffc560976ca466831b5e2c2f0cd55}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-05T17:11:21Z', message: 'The pre-upgrade hook Job default/hook failed: BackoffLimitExceeded: Job has reached the specified backoff limit. Correct the cause. To run it again without a change of the source, run `kubectl component reconcile app -n default`'}]
      keyFingerprint: 4c664fda-4147-4382-9758-38625e141764.60e23853e5e8df0f7c2777ffa8855d6a
      cluster: local
      clusterID: 0034a680-86a4-4033-801e-5f5830479cb5
      lastObservedAt: '2027-01-05T17:11:21.337Z'
      existingObjects: {digest: d95341555c4117fea6ab6ac342e8e9b1, since: '2027-01-05T17:11:21.006703Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: 8ee7123ff4f94244, target: 5bdda70a5b72a71541a0ac62a73e14eb4106fa1d76f5d39e70ed11ec065d6c1e, applied: 0aca126cb588871bf5ee842e7b7628a04c8b4d278223a4976d90256451d896c5}
      appliedGeneration: 1
      lastAppliedDigest: b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:21Z'
      revisedAt: '2027-01-05T17:11:21Z'
      sinceReady: {source: 27db6b836d871decc3a6638bbaafc3cac70d25fc205b84ae186fb89816ede3a9, ran: [Job default/hook], reported: a611fd0b640e1e70, reportedFor: 'generation:2'}
      processingSince: '2027-01-05T17:11:21Z'
      details: {cause: 'The pre-upgrade hook Job default/hook failed: BackoffLimitExceeded: Job has reached the specified backoff limit', advice: [{name: retry-job, action: 'Correct the cause. To run it again without a change of the source, run', command: [kubectl, component, reconcile, app, -n, default]}], objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 0034a680-86a4-4033-801e-5f5830479cb5/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: qskyfxhk7l4goslskabj7fa2hdp53dillsnqrb4gefiwxfztaxmq}
      namespace: default
      uid: b1329fb8-fdbb-4063-b9d1-9c8dbe23447c
      creationTimestamp: '2027-01-05T17:11:21Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:11:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:11:21Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:11:21Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:11:21Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-upgrade, simulated/ready-after: failed, component-operator.cs.sap.com/hook-run: 9a15f88aa614fd61, component-operator.cs.sap.com/owner-id: 0034a680-86a4-4033-801e-5f5830479cb5/default/app, component-operator.cs.sap.com/digest: 0724b9c4f764d1a03a0b937b5fbc04411a0e18c5555c7929b7620c6548e6a579}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: qskyfxhk7l4goslskabj7fa2hdp53dillsnqrb4gefiwxfztaxmq}
      namespace: default
      uid: 14edc887-6274-42ea-a990-dc6e9799533b
      creationTimestamp: '2027-01-05T17:11:21Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:21Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Failed"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"FailureTarget"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:failed': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '41'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:11:21Z'
      failed: 7
      conditions: [{type: FailureTarget, status: 'True', reason: BackoffLimitExceeded, message: Job has reached the specified backoff limit, lastTransitionTime: '2027-01-05T17:11:21Z'}, {type: Failed, status: 'True', reason: BackoffLimitExceeded, message: Job has reached the specified backoff limit, lastTransitionTime: '2027-01-05T17:11:21Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-4c664fda-4147-4382-9758-38625e141764
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 4c664fda-4147-4382-9758-38625e141764}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 97455b6c-b935-47c1-9acd-855e016dc7dd
      creationTimestamp: '2027-01-05T17:11:20Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"4c664fda-4147-4382-9758-38625e141764"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-eb0ae2098dc7fb4a
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: e21a8355290d147f, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: b1329fb8-fdbb-4063-b9d1-9c8dbe23447c}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 4c664fda-4147-4382-9758-38625e141764}]
      uid: 00150d33-2d6f-4be7-aad6-a9e766b0b2cc
      creationTimestamp: '2027-01-05T17:11:21Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"4c664fda-4147-4382-9758-38625e141764"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"b1329fb8-fdbb-4063-b9d1-9c8dbe23447c"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: f20d5cb4-309b-4171-87e8-8305b4b3f103
      creationTimestamp: '2027-01-05T17:11:19Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 0034a680-86a4-4033-801e-5f5830479cb5
      creationTimestamp: '2027-01-05T17:11:19Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 929e1244-cc66-42e3-ab58-d0a40ed431f3
      creationTimestamp: '2027-01-05T17:11:19Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 03d7f1b8-7ce7-4ebe-ba09-1c950a02d317
      creationTimestamp: '2027-01-05T17:11:20Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:20Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: bytLPYHWXHnUw1CckMmz5MOpi409kYaW+fqVKH1k/Dk=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: a65ec04b-9e64-4088-aaaf-d74b17431d58
      creationTimestamp: '2027-01-05T17:11:21Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:21Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:0aca126cb588871bf5ee842e7b7628a04c8b4d278223a4976d90256451d896c5': {}, 'f:5bdda70a5b72a71541a0ac62a73e14eb4106fa1d76f5d39e70ed11ec065d6c1e': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '34'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI0YzY2NGZkYS00MTQ3LTQzODItOTc1OC0zODYyNWUxNDE3NjQiLCJjbHVzdGVyIjoiMDAzNGE2ODAtODZhNC00MDMzLTgwMWUtNWY1ODMwNDc5Y2I1IiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjExOjIwWiIsImZpbmdlcnByaW50IjoiNGM2NjRmZGEtNDE0Ny00MzgyLTk3NTgtMzg2MjVlMTQxNzY0LjYwZTIzODUzZTVlOGRmMGY3YzI3NzdmZmE4ODU1ZDZhIiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwicmV2aXNpb24iOjIsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDVUMTc6MTE6MjFaIiwiZGlnZXN0IjoiOTJkYzE5NTUyMWJkODZhNDgyODY2MmZjZmE4OTJiZTcyOTI5MGJkYTE1NDI4OTU0NzdhNDQ4M2NkNGIzMTBiYSIsInJ1bGVzVmVyc2lvbiI6Mn19
      values: eJw1T7kOwjAM/ZUqMwLnbMLGD7AwlgxO7AikcqiHOlT8O40Qg5/9Dj3Jq8jY96M4NqsAUlqrZDkxERPu5SZ3YsAnnfr3Dc/zQ+waISFAMLa1wYDP2jmHQD60nBxL7cGTgtYbo1V2IJERtfecXVCy5OBk7bCm2LqzzaUU05YUiLTTm9Z14sJ54Kn6dShVPBBOeFheA1V2nQFA/hMixt9VsB85fjayDPeJ61sdbJUxfr7j/z5V
      sealed-values: X20eMeU6xFLNe2C0IX1npa4OA2Mo9XEefitIjidzS7NGnuPvh4WgevIjkL9UHemkZXQBG5H6rH9YaPAM0xclpg2ZRjIMx3xxi77XMgIGPiZvdZVZpZopiAoKP/T2qvBoizMRyia4ahjRTl+hix5PRNwSXP/HHBeroJLK7HyIQ6CHhb5/I/vylmX5fj6O4pWDWl0E1pH6cAo1Zl9pH3lgAuy4xBIUAbqvGV54uI6/8lqkFnW+OcIaOKeYpSEAFr6paklu1Q==
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      0aca126cb588871bf5ee842e7b7628a04c8b4d278223a4976d90256451d896c5: eJx1UTtPwzAQ/ivVzUDbhaFruyDBAhIDKMPFvgZTv2RfKVGU/87ZaSoeItvdd9/DXwYI7TspzrBZvA6A0TxTyiZ4meFjDVcLOBivy/REKhGXjSNGjYyyHcCjowLrFkbBMifju92MnkKq5Du/2j4+vNyaw7aHUQ5/e2GMefnTcEfRht6R/2uK3gdGFm6uczbuaJFJLxOh7q9xz5SKxirXVHPIE51TRlKVmMTDKCwq67InK2WEVDGHrN7usSU7mUjEi0YRYXKxmE7H3+PZ/0kXZxU8o/HSwFS9cdjVjPSJoks3IXVLYW9qJ/MDnFBgbEb5GlmrpCu9OZ/kiGr6G7THo2UYvwDKL5mA
      5bdda70a5b72a71541a0ac62a73e14eb4106fa1d76f5d39e70ed11ec065d6c1e: eJx1UT1PwzAQ/SvVzUBaBoau7YIEC0gMoAxX+xpM/SX7Somi/HfOTlsVENnuvXsfvgwQNh+kOMNy9jYARvNCKZvgZYbPBVzNYGe8LtMzqURcEEeMGhkFHcCjo0LrDYzCZU7Gd+sTewipiu/9fPX0+HpndqseRln8nYUx5uZn4JqiDb0j/zcUvQ+MLNpc52zc3iKTbhKh7q9xy5SKxzzXVqeSBzq2jKSqMEmGUVhcFgUnK8cIqXIOWb0/4IbsFCIVzx7FhMnFEjotX9az/4vOySp4RuPlAtPpjcOudqQvFF+6CalrRL28hYsHOJHA2I7ytQKrpKu8Pa7kiGr6G7TFvWUYvwHKbZmB
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: qskyfxhk7l4goslskabj7fa2hdp53dillsnqrb4gefiwxfztaxmq}
      annotations: {component-operator.cs.sap.com/owner-id: 0034a680-86a4-4033-801e-5f5830479cb5/default/app, component-operator.cs.sap.com/digest: eb94f590dd878dbb260ea8dd4b2af134e63ddfb88fb14a5360eb639fe707b31c}
      namespace: default
      uid: f4ae0650-2634-40f0-9095-ba04f4259dd9
      creationTimestamp: '2027-01-05T17:11:21Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:21Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      word: SW4wQ1JNWjZpa0N5
    type: Opaque
