# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:29.027979+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 636013c5-2fe3-4cc4-a609-6c8094f58433
      creationTimestamp: '2027-01-05T17:11:23Z'
      generation: 2
      resourceVersion: '32'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:24Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:24Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  added: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:2\n        name: main\n"}
    status:
      observedGeneration: 2
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--cceb4dfe5969c37520acd3d03cb9350dcef40e7375cf63d0dfcd9f77459d6860
      uid: 41cfe497-74ae-4887-975a-2356145a3d9c
      creationTimestamp: '2027-01-05T17:11:23Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:23Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: cceb4dfe5969c37520acd3d03cb9350dcef40e7375cf63d0dfcd9f77459d6860
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: post-rollback\n    simulated/ready-after: never\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4
      uid: 29217c1c-df9e-4d5e-b9a0-98281c59c5ed
      creationTimestamp: '2027-01-05T17:11:24Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:24Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '33'
    spec:
      blueprint: app
      digest: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4
      revision: generation:2
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  added: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:2\n        name: main\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: 13807110-4931-4506-843f-81c1b5fb5d3c
      creationTimestamp: '2027-01-05T17:11:23Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:23Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:automatic': {}, 'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:24Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/rollback': {}}}}}]
      resourceVersion: '57'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169084637-75a5603962803491}
      annotations: {component-operator.cs.sap.com/rollback: '1'}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
      rollback: {history: 3, automatic: false}
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4', digest: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4, revision: 'generation:2'}, digest: 954918feb3f053c488595a07c079b29fbb6a67f7c2fb3d791d08b9ef2442de4e}
      lastAttemptedDigest: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4
      lastAttemptedRevision: generation:2
      processingDigest: f37c6c57d921929660a63597e43a89a84f18608cdfe2196f9a6d713d0dc41ec3
      revision: 3
      lastProcessingDigest: f37c6c57d921929660a63597e43a89a84f18608cdfe2196f9a6d713d0dc41ec3
      operation: {type: Rollback, stage: PostHooks, revision: 3, startedAt: '2027-01-05T17:11:24Z', digest: b63203b4820b40be68b744e9612a6e7003e9c6e44fe64b39bf8e286bcc00aba0, processingDigest: f37c6c57d921929660a63597e43a89a84f18608cdfe2196f9a6d713d0dc41ec3, rollback: {to: 1, intent: 621d9b1691812448}, rulesVersion: 2}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:24.527323Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ff4390190b0a9d95f3442929a260b48a0530f8053644048796247c57c1e3d1d9, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:24.527323Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: 101, deleteOrder: 0, digest: cd06851d34868307c4afe16414f69d5180c4a82441428335ec89bfabbe3171f7, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:11:24.627688Z', hook: {id: f85115a8543c013f, event: post-rollback, operation: 3, manifest: cd06851d34868307}}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: RollingBack, lastTransitionTime: '2027-01-05T17:11:24Z', message: 'Rolling back to revision 1, as requested. The post-rollback hook Job default/hook has not finished: it is still running'}]
      keyFingerprint: 13807110-4931-4506-843f-81c1b5fb5d3c.d1c561e5654d926fb9889e480a5cb072
      cluster: local
      clusterID: acd7a354-c82f-46c7-8404-9c44c5b9ced8
      lastObservedAt: '2027-01-05T17:11:24.635Z'
      existingObjects: {digest: 8a9bd54a386c5598c91616f90ba03fc5, since: '2027-01-05T17:11:24.114508Z'}
      shortRevisions: {applied: 'generation:2'}
      release: {render: bcd590e5bcd5fc00, target: 7e0aabd20805fee49b880ca8013e67072f68358b8f34c71b3924564177406890, applied: 22aaae02c297be9761c2926b27f2d8697c46c161710a736337b0d2f49ee56303}
      history: [{revision: 2, readyAt: '2027-01-05T17:11:24Z', sourceRevision: 'generation:2', chart: shop-1.0.0, changes: 'changed: Deployment/web, Secret/db', objects: 2, manifests: 4b56b1969f0c379b, secret: component-history-13807110-4931-4506-843f-81c1b5fb5d3c-2, digest: 22aaae02c297be9761c2926b27f2d8697c46c161710a736337b0d2f49ee56303}, {revision: 1, readyAt: '2027-01-05T17:11:24Z', sourceRevision: 'generation:1', chart: shop-1.0.0, objects: 2, manifests: 04fad284683a7e50, secret: component-history-13807110-4931-4506-843f-81c1b5fb5d3c-1, digest: 06e7251d82b89786e0b2359195760ccdf0ec168cdd327ddf1e1f810b4bc14b23}]
      appliedGeneration: 1
      lastAppliedDigest: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:11:24Z'
      revisedAt: '2027-01-05T17:11:24Z'
      sinceReady: {source: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4, changed: [Deployment default/web, Secret default/db], ran: [Job default/hook]}
      rollbackRequest: '1'
      processingSince: '2027-01-05T17:11:24Z'
      details: {objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: acd7a354-c82f-46c7-8404-9c44c5b9ced8/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: cbmgozwkra526c3otjdgu5vvc3dfuy2la3ze4ufjnglr3hfc4ppq}
      namespace: default
      uid: 09bea6e7-64f1-4620-a580-d89b4d0f9b7d
      creationTimestamp: '2027-01-05T17:11:24Z'
      generation: 3
      resourceVersion: '50'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:11:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:11:24Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{image: 'example.org/app:1', name: main}]}}
      progressDeadlineSeconds: 600
    status:
      observedGeneration: 3
      replicas: 1
      updatedReplicas: 1
      readyReplicas: 1
      availableReplicas: 1
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:11:24Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:11:24Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: post-rollback, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: f85115a8543c013f, component-operator.cs.sap.com/owner-id: acd7a354-c82f-46c7-8404-9c44c5b9ced8/default/app, component-operator.cs.sap.com/digest: cd06851d34868307c4afe16414f69d5180c4a82441428335ec89bfabbe3171f7}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: cbmgozwkra526c3otjdgu5vvc3dfuy2la3ze4ufjnglr3hfc4ppq}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: cd39b7e2-eb53-4bd2-a86e-f27ca8e0a252
      creationTimestamp: '2027-01-05T17:11:24Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:24Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '54'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:11:24Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-13807110-4931-4506-843f-81c1b5fb5d3c
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 13807110-4931-4506-843f-81c1b5fb5d3c}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 232f1587-41d5-4cfe-a64a-abe027e896f6
      creationTimestamp: '2027-01-05T17:11:23Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"13807110-4931-4506-843f-81c1b5fb5d3c"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-dcb1ffcefcd3f6f1
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 445db8e44025658c, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 09bea6e7-64f1-4620-a580-d89b4d0f9b7d}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 13807110-4931-4506-843f-81c1b5fb5d3c}]
      uid: 3c5d5abe-67a1-4a71-878d-056364f668ab
      creationTimestamp: '2027-01-05T17:11:24Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"09bea6e7-64f1-4620-a580-d89b4d0f9b7d"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"13807110-4931-4506-843f-81c1b5fb5d3c"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: d0c6ebad-cecb-45f6-ad51-00d005e4e7f3
      creationTimestamp: '2027-01-05T17:11:23Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: acd7a354-c82f-46c7-8404-9c44c5b9ced8
      creationTimestamp: '2027-01-05T17:11:23Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: ab694a4a-4ca9-4c7c-9791-fca2551eed09
      creationTimestamp: '2027-01-05T17:11:23Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 16179b17-4a1b-4dd7-a6a7-0c44e37cf991
      creationTimestamp: '2027-01-05T17:11:24Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:24Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: mIbK0W1RleE1Zla88B9mnsDGCcWlREjeaj7hSj+hxnA=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 5b0bfdb0-cd80-4c62-82c5-aa75d985b8fd
      creationTimestamp: '2027-01-05T17:11:24Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:24Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:22aaae02c297be9761c2926b27f2d8697c46c161710a736337b0d2f49ee56303': {}, 'f:7e0aabd20805fee49b880ca8013e67072f68358b8f34c71b3924564177406890': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '47'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIxMzgwNzExMC00OTMxLTQ1MDYtODQzZi04MWMxYjVmYjVkM2MiLCJjbHVzdGVyIjoiYWNkN2EzNTQtYzgyZi00NmM3LTg0MDQtOWM0NGM1YjljZWQ4IiwicmV2aXNpb24iOjMsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjExOjIzWiIsImZpbmdlcnByaW50IjoiMTM4MDcxMTAtNDkzMS00NTA2LTg0M2YtODFjMWI1ZmI1ZDNjLmQxYzU2MWU1NjU0ZDkyNmZiOTg4OWU0ODBhNWNiMDcyIiwib3BlcmF0aW9uIjp7InR5cGUiOiJSb2xsYmFjayIsInJldmlzaW9uIjozLCJzdGFydGVkQXQiOiIyMDI3LTAxLTA1VDE3OjExOjI0WiIsImRpZ2VzdCI6ImI2MzIwM2I0ODIwYjQwYmU2OGI3NDRlOTYxMmE2ZTcwMDNlOWM2ZTQ0ZmU2NGIzOWJmOGUyODZiY2MwMGFiYTAiLCJyb2xsYmFjayI6eyJ0byI6MSwiaW50ZW50IjoiNjIxZDliMTY5MTgxMjQ0OCJ9LCJydWxlc1ZlcnNpb24iOjJ9fQ==
      values: eJyFUbtuwzAM/JVAc9FQIiVL3foDXTq6HiiKRAu4DzgOMgT591oJOhYZ+LgjQfDIsxOe54N72p0dtIAYatSqrWnjR7/Ro1v4qz3PP+/8cvx0DzsXkjCi99CweKtSS0VS0WAERJksSDaIOakY+IY4gAoHgCFlEeQ+I5LFazQihhS8eI+edePG0b2qLLr2erdWu983Xnl/+l5aR29HAPB/HW6abpnxfNCe40DWINbGITUG+0dKpEDiB+IqalRYOXqIYAZsCp6wMIENLanlIiWXWCQmDCoi5G+LyZCvUoCKMbKAYqoc6Z4U7je+q+WygdPysWp/0QjbzGm6/AIxcHTx
      sealed-values: +6SR6eUAL+xCKimDxe1mtvritzpVxEoVJQ9wMNIbjIFekj7qGL+6drq9ZDnlW2wLm6AYwpDl6VOpijO6iEqIzmOzXuNVveIBDr4N6PVyhVVJ13nDgDSiNUGdi83dA5LEiNTD6pYQJ0HGsyVtK6MDj4dQCXrT6w1xlhohm3c2URHSKtOzCorB9tB/gu9wpZ7MsVTrROBv+WlpxJyI8IzknFYacfHmauGjA+VSoBd/smLKZj3bBZdW/IslsDwmNVL/KsnTfAxZJDS3Dur5tM9H8LRc1MqdUZPcWtSpDhJftBIjxBb4rMflFcWtkyxUOy80j+CMB4ATkObp4iXFVuFmdJmjzERVYV6fr6haSwISxA==
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      22aaae02c297be9761c2926b27f2d8697c46c161710a736337b0d2f49ee56303: eJx1kU9PwzAMxb/KlDNQinaAnSdxgQOqVGmgHtzE6wLNHyUe26j63XHSbRogcvOz3/MvySBc+46SoljM3gYBXtcYonaWa/FZiquZ+NBWpapCGZCSYpBAAQGrg7BgMLVVK0buRQradstTF5TC7N53j+5rJet59VCnjJ0LWS9fn7GK89UL3DsxcsJvCPA+Fj9Jluh7dzBo/9KAtY6A2BtzHbXZ9kCoioCgDtewJgwp4zZm3BP9Do/4HmU2Bt6hJaSUMunY8yu5kHsGSG6eoMV+WsKI54wUQmh8WjoNX+L1/5vOm6WzBNryC0x/og10mRH3wLl440JXsHtxJy4uYNgixmbk07Asg8r25jgSPcjpm3AN257E+A0lmKDY
      7e0aabd20805fee49b880ca8013e67072f68358b8f34c71b3924564177406890: eJx1UclOwzAQ/ZVqzkCIxAH13CMcUCUkQDlM7GkweJM9pVRR/p2x01QsIreZN2/xywihfyPFGdarlxEwmkdK2QQvM3y0cLGCd+N1mbakEnHZOGLUyCjbETw6KrDuYRIsczJ+2CzoIaRKbp/vaZtvnh7wNsAkh7+9MMbc/DTcULTh6Mj/NUXvAyMLN9c5G7e3yKSbRKiPl7hjSkXjOtdUS8gDnVJGUpWYxMMoLCpt2ZOVMkKqmENWr3fYk51NJOJZo4gwuVhM5+Pv8ez/pLOzCp7ReGlgrt44HGpG+kTRpauQhkbY69rJ8gAnFJi6Sb5O1irpSu9OJzmimv8G7XBvGaYvysaZgA==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: cbmgozwkra526c3otjdgu5vvc3dfuy2la3ze4ufjnglr3hfc4ppq}
      annotations: {component-operator.cs.sap.com/owner-id: acd7a354-c82f-46c7-8404-9c44c5b9ced8/default/app, component-operator.cs.sap.com/digest: ff4390190b0a9d95f3442929a260b48a0530f8053644048796247c57c1e3d1d9}
      namespace: default
      uid: 17ba2acc-cc71-4ea3-8614-b501c38973d7
      creationTimestamp: '2027-01-05T17:11:24Z'
      resourceVersion: '48'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:24Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: MVpNZVNzNFlRYThv
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-13807110-4931-4506-843f-81c1b5fb5d3c-1
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 13807110-4931-4506-843f-81c1b5fb5d3c}]
      uid: 87145d8d-5306-4a52-864f-678bc57d93fb
      creationTimestamp: '2027-01-05T17:11:24Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:24Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"13807110-4931-4506-843f-81c1b5fb5d3c"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '27'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyVUk1PAjEQ/SukZ2El8WA4czJqNCQmajhMuwNbaDtNO4CE7H+37QrJ8nHw1vl4b+a96UGQXKHiKCaD74MArz8wRE0uxWI7FncDsdauztEMVUDOGYsMNTCk7EE4sJjLtRRtqkUO2i2nx+qOQgGPv15wFh8+3+GRRJsaz2dJYNVU/YlPJC/GgXPEwAkVS9ygsaPYVA3ROmM8RR4GMkaCWmd01HZjgLGuAkK9H8KCMeROh9v0yDsfJRSOIsKjKuyM1mdwCU5ZRY5Bu7R855q2sCwE+AOpH0cUltWK5KSoObLbBBHtPGUCRobAb2S02ufSa7dKe80Y8D6e+TJFb2hv0V1e49yem+rvY0/6DmVfeUgztILMMs55NOmXUCg1m2/1DBJNNySteOLIJD3XeuuZ26D/uZvQV93NHmaLVagLfP7XEj2o7pviAjaGRfsLP+31Mg==
      value-digests: eJyrrgUAAXUA+Q==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-13807110-4931-4506-843f-81c1b5fb5d3c-2
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 13807110-4931-4506-843f-81c1b5fb5d3c}]
      uid: eda65ccf-82b5-49a1-a677-cf5614987200
      creationTimestamp: '2027-01-05T17:11:24Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:24Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"13807110-4931-4506-843f-81c1b5fb5d3c"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '41'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1kU9PwzAMxb/KlDNQinaAnSdxgQOqVGmgHtzE6wLNHyUe26j63XHSbRogcvOz3/MvySBc+46SoljM3gYBXtcYonaWa/FZiquZ+NBWpapCGZCSYpBAAQGrg7BgMLVVK0buRQradstTF5TC7N53j+5rJet59VCnjJ0LWS9fn7GK89UL3DsxcsJvCPA+Fj9Jluh7dzBo/9KAtY6A2BtzHbXZ9kCoioCgDtewJgwp4zZm3BP9Do/4HmU2Bt6hJaSUMunY8yu5kHsGSG6eoMV+WsKI54wUQmh8WjoNX+L1/5vOm6WzBNryC0x/og10mRH3wLl440JXsHtxJy4uYNgixmbk07Asg8r25jgSPcjpm3AN257E+A0lmKDY
      value-digests: eJyrrgUAAXUA+Q==
