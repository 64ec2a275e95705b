# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:27.897107+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 0280e909-126d-4cfe-8a14-4b4c452b037b
      creationTimestamp: '2027-01-05T17:10:21Z'
      generation: 2
      resourceVersion: '32'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:22Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:22Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 8f88c5dc-773c-4b38-8d92-cd6f4ebf9131
      creationTimestamp: '2027-01-05T17:10:21Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:21Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 7189fda5-0ae4-46fc-b649-bc888e6ba7a7
      creationTimestamp: '2027-01-05T17:10:22Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:22Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 2a7a7705-8e38-42d1-b576-1c793536e02b
      creationTimestamp: '2027-01-05T17:10:21Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:21Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:automatic': {}, 'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/rollback': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:23Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '58'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169023345-7dbacd832010e8f6}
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
      operation: {type: Rollback, stage: PostHooks, revision: 3, startedAt: '2027-01-05T17:10:22Z', digest: b63203b4820b40be68b744e9612a6e7003e9c6e44fe64b39bf8e286bcc00aba0, processingDigest: f37c6c57d921929660a63597e43a89a84f18608cdfe2196f9a6d713d0dc41ec3, rollback: {to: 1, intent: 621d9b1691812448, rejectedRevision: 2, rejected: 631b207b2bd1f325, rejectedHooks: 33ea8a78f520f455}, rulesVersion: 4}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:23.174571Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 9dcb48949fb665fb87c8327b5b3bcaf326300dceea8b598874216e6c4d0882f0, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:23.174571Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: 101, deleteOrder: 0, digest: cd06851d34868307c4afe16414f69d5180c4a82441428335ec89bfabbe3171f7, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:10:23.329463Z', hook: {id: 89f59febdb34ae1b, event: post-rollback, operation: 3, manifest: cd06851d34868307}}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: RollingBack, lastTransitionTime: '2027-01-05T17:10:23Z', message: 'Rolling back to revision 1, as requested. The post-rollback hook Job default/hook has not finished: it is still running'}]
      keyFingerprint: 2a7a7705-8e38-42d1-b576-1c793536e02b.8bb30de352a246413157ad89cecda2d9
      cluster: local
      clusterID: c60dea5c-454e-4a5c-a27f-985d60c3059a
      lastObservedAt: '2027-01-05T17:10:23.362Z'
      existingObjects: {digest: 0fd60b90101632afd81399671a691f41, since: '2027-01-05T17:10:22.456125Z'}
      shortRevisions: {applied: 'generation:2'}
      release: {render: 7dac76e5d05c43be, target: d1251c3285c07ad827eee36918d24b57d40d2036362d93aefba5ea1f2703ef79, applied: 3ec161be23e2bcee80f91cf3972f512250c1ec99d92e1f4c23eabbb8acf085d0}
      history: [{revision: 2, readyAt: '2027-01-05T17:10:22Z', sourceRevision: 'generation:2', chart: shop-1.0.0, changes: 'changed: Deployment/web, Secret/db', objects: 2, manifests: 99e56c36403433f5, content: 631b207b2bd1f325, secret: component-history-2a7a7705-8e38-42d1-b576-1c793536e02b-2, digest: 3ec161be23e2bcee80f91cf3972f512250c1ec99d92e1f4c23eabbb8acf085d0}, {revision: 1, readyAt: '2027-01-05T17:10:22Z', sourceRevision: 'generation:1', chart: shop-1.0.0, objects: 2, manifests: 6c1b3231b60dd172, content: 8dff65e4da91f658, secret: component-history-2a7a7705-8e38-42d1-b576-1c793536e02b-1, digest: 81672488d254678230b3bcd779479561b3b8b4809158785eb359e4f9727762b2}]
      appliedGeneration: 1
      lastAppliedDigest: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:10:22Z'
      revisedAt: '2027-01-05T17:10:23Z'
      sinceReady: {source: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4, changed: [Deployment default/web, Secret default/db], ran: [Job default/hook]}
      rollbackRequest: '1'
      processingSince: '2027-01-05T17:10:23Z'
      details: {objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: c60dea5c-454e-4a5c-a27f-985d60c3059a/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: 32keyhzulpj6rztz53lgho7ikg2ys7d3gjygk5lqzifjg3b4riuq}
      namespace: default
      uid: df7879a9-b063-4013-84b7-e9f8f70722cb
      creationTimestamp: '2027-01-05T17:10:22Z'
      generation: 3
      resourceVersion: '50'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:10:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:10:23Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:10:22Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:10:22Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: post-rollback, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: 89f59febdb34ae1b, component-operator.cs.sap.com/owner-id: c60dea5c-454e-4a5c-a27f-985d60c3059a/default/app, component-operator.cs.sap.com/digest: cd06851d34868307c4afe16414f69d5180c4a82441428335ec89bfabbe3171f7}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: 32keyhzulpj6rztz53lgho7ikg2ys7d3gjygk5lqzifjg3b4riuq}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: a73318e4-a9a3-4fa4-9dfe-a40b8ad1718d
      creationTimestamp: '2027-01-05T17:10:23Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:23Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '55'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:10:23Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-2a7a7705-8e38-42d1-b576-1c793536e02b
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 2a7a7705-8e38-42d1-b576-1c793536e02b}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: d5f0ff42-3aa9-4af0-83c3-95ec2f558bf7
      creationTimestamp: '2027-01-05T17:10:21Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"2a7a7705-8e38-42d1-b576-1c793536e02b"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-cb6c16514aa49392
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: e87c16548ae0f482, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: df7879a9-b063-4013-84b7-e9f8f70722cb}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 2a7a7705-8e38-42d1-b576-1c793536e02b}]
      uid: 179dd82e-2e2a-4563-af8f-881942ecdc02
      creationTimestamp: '2027-01-05T17:10:22Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"2a7a7705-8e38-42d1-b576-1c793536e02b"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"df7879a9-b063-4013-84b7-e9f8f70722cb"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: d45155d3-07b2-4838-9858-184311c24115
      creationTimestamp: '2027-01-05T17:10:20Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: c60dea5c-454e-4a5c-a27f-985d60c3059a
      creationTimestamp: '2027-01-05T17:10:20Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: bb95da30-31ad-4dec-9973-94b7d25c9f45
      creationTimestamp: '2027-01-05T17:10:20Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 66bbf870-41ed-4899-867a-9dda37e7033c
      creationTimestamp: '2027-01-05T17:10:22Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:22Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: oW6xeAyrMfJUNJSkAPahSuYDzgXdLavl5ej04qL9bXo=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 8937b76e-13d1-4767-add7-9c3ba41959dc
      creationTimestamp: '2027-01-05T17:10:22Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:23Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:3ec161be23e2bcee80f91cf3972f512250c1ec99d92e1f4c23eabbb8acf085d0': {}, 'f:d1251c3285c07ad827eee36918d24b57d40d2036362d93aefba5ea1f2703ef79': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '47'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIyYTdhNzcwNS04ZTM4LTQyZDEtYjU3Ni0xYzc5MzUzNmUwMmIiLCJjbHVzdGVyIjoiYzYwZGVhNWMtNDU0ZS00YTVjLWEyN2YtOTg1ZDYwYzMwNTlhIiwicmV2aXNpb24iOjMsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjEwOjIxWiIsImZpbmdlcnByaW50IjoiMmE3YTc3MDUtOGUzOC00MmQxLWI1NzYtMWM3OTM1MzZlMDJiLjhiYjMwZGUzNTJhMjQ2NDEzMTU3YWQ4OWNlY2RhMmQ5Iiwib3BlcmF0aW9uIjp7InR5cGUiOiJSb2xsYmFjayIsInJldmlzaW9uIjozLCJzdGFydGVkQXQiOiIyMDI3LTAxLTA1VDE3OjEwOjIyWiIsImRpZ2VzdCI6ImI2MzIwM2I0ODIwYjQwYmU2OGI3NDRlOTYxMmE2ZTcwMDNlOWM2ZTQ0ZmU2NGIzOWJmOGUyODZiY2MwMGFiYTAiLCJyb2xsYmFjayI6eyJ0byI6MSwiaW50ZW50IjoiNjIxZDliMTY5MTgxMjQ0OCIsInJlamVjdGVkUmV2aXNpb24iOjIsInJlamVjdGVkIjoiNjMxYjIwN2IyYmQxZjMyNSIsInJlamVjdGVkSG9va3MiOiIzM2VhOGE3OGY1MjBmNDU1In0sInJ1bGVzVmVyc2lvbiI6NH0sImhpc3RvcnkiOnsiMiI6ImNvbXBvbmVudC1oaXN0b3J5LTJhN2E3NzA1LThlMzgtNDJkMS1iNTc2LTFjNzkzNTM2ZTAyYi0yIiwiMSI6ImNvbXBvbmVudC1oaXN0b3J5LTJhN2E3NzA1LThlMzgtNDJkMS1iNTc2LTFjNzkzNTM2ZTAyYi0xIn19
      values: eJyFUclOAzEM/ZUqZ0TtOM7CjR/gwnGYQxLbAmlYNG3VQ9V/ZwLiiHrw/vSsZ19cr8tycA+7iwPxRL6xNhVRqfe4tSe31g95XL5e69Pp3d3tXMJm1rq2AY5I2g25sAUUzlaBtRr2lpIgZoRAhurFjLgSxBAGBwfjESFm1LFLAjOhbr1pcs/aVz2O+TBpw++lHuv+/LnKqF5OAIB/CDfPv5nV5aAjpxRMgJtUH6WC/SOFC5Tsc8xcNabUi2kl6z214qNRS5AhApZePHuLmYQUmXPyBNBjGhw95R8poRMxSffSMGtot6TUceObWq5bcV7fjjpeNMHGOc/Xb2YZdA4=
      sealed-values: Dl//RfX+7N+Nn5Ywuya2he+zJlW8zEdlyzPUr7SuVnBkmq/qkYPAj9k3iQSM/rk9SMWGCVgMjmxWnQNuvTAwQZrnLhFFNj4aj0cd1EFbMdMZG6fPRA18RrFJ5miYBM3CQ1HRPifa52LvwaGcl1n3gVLN2yYrJNmk9L1z0rvcs3dlczncJzbIdccwvcOtcsf6s2Zw8e/QURIrNKHtJBmbLbRF2jWhdAZ9sNiADhEKoh0rQw97vbbbaIa5PPG/QeKU51z9tT15LmVcwSoRKFrK1nnIoY+lULsW8ZqZ8GRGv/r/en9uuPCMC5sPbIP8LJXaBRcpnBJJWIKwMFpwr9WdShZwyzNp5+Sp++5AdDdh
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      3ec161be23e2bcee80f91cf3972f512250c1ec99d92e1f4c23eabbb8acf085d0: eJx1kU9PwzAMxb/KlDNQCid2QxonhjSENIRQD17ilbD8U+KxVVW/O066TQNEbn72e/4l6YVffaKkJKaT915A0EuMSXvHtfiqxcVEbLRTuXpBGZGyYpFAAQGrvXBgMbfVSgzcSxS1a2fHLiiFxb28fXwN82fY3C9Kxs7Hoj+0b3UnF04+3e3FwAm/ISCEVP0kmWEwvrPo/tKAc56A2JtKnbTdGiBUVURQ3SWsCWPOuE4F90i/wwN+QFmMkXdoCTmlzjoafiUfS88CyY85rNCMSxjxlJFDCG3IS8fhczzzv+m0WXpHoB2/wPgn2kJbGHEPnItXPrYVu6c34uwCli1iaAY+DcsyqmJvDiMpgBy/CdewNSSGb0PzoPI=
      d1251c3285c07ad827eee36918d24b57d40d2036362d93aefba5ea1f2703ef79: eJx1UclOwzAQ/ZVqzkDIkZ7LDSSkSkgI5TCxp8HgTfaUNory74ydtmIRuc28eYtfJgj9OynOsF69ToDRPFPKJniZ4bOFqxV8GK/LtCWViMvGEaNGRtlO4NFRgXUPs2CZk/HD5oweQqrk++GlHdWTV493R5jl8LcXxpibn4YbijaMjvxfU/Q+MLJwc52zcXuLTLpJhHq8xh1TKhq3uaY6hzzQKWUkVYlJPIzCotKWPVkpI6SKOWT19oA92cVEIl40igiTi8V0Of4ez/5Pujir4BmNlwaW6o3DoWakI4ou3YQ0NMJe107OD3BCgbmb5etkrZKu9O50kiOq5W/QDveWYf4CM4iZyA==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 32keyhzulpj6rztz53lgho7ikg2ys7d3gjygk5lqzifjg3b4riuq}
      annotations: {component-operator.cs.sap.com/owner-id: c60dea5c-454e-4a5c-a27f-985d60c3059a/default/app, component-operator.cs.sap.com/digest: 9dcb48949fb665fb87c8327b5b3bcaf326300dceea8b598874216e6c4d0882f0}
      namespace: default
      uid: b70f0223-7b91-4b63-9810-45ebafe4c94d
      creationTimestamp: '2027-01-05T17:10:22Z'
      resourceVersion: '48'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:23Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: RWdZMXljUG5jTTl4
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-2a7a7705-8e38-42d1-b576-1c793536e02b-1
      namespace: default
      uid: cfb26ed5-4651-40f8-9f23-9c6710bc8746
      creationTimestamp: '2027-01-05T17:10:22Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:22Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '27'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyVUslOAzEM/RWUM23pkZ7LBQGqhISEUA9Oxp1Jm02Ju4yq+XfiDK00XQ7c4uU9+z3nKLxco6IkZg8/RwFBf2FM2rsci91UPD6IjXYVR5+oIhJnLBJUQJCzR+HAIpcrKbpcSxS1q+en6t7HAn6pv6etWjj1/nwQXW68nCWBVDMZTnz18mocOOcJKKNSiRs0dpyaSeP9hjHBJxpFb4wEtWF00nZrgLCaRISqHcGKMHKnw11+8M4nCYWjiAioCjuhDQwuwTmrvCPQLi/fu6Yt1IUAD5D7cexjPVl7OStqTuw2Q0S3zJmIiSDSwhutWi599Kt0t4yBENKFL3MMxrcW3fU1Lu25q/4pDaTvUQ6VxzxDK2CWKefR5F/iY6lZvtUbSDT9kLzimYNJBq4N1jP3Qf9zN6NvussessUqVgW+/GtJAVT/TXEFW0Oi+wX3qPV6
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: C89AYoc9Mx3M9twg7BBrmWxSI6uIDwSQglHTb/TQMWDohyfhvKLC9ohX3RHHQoyLIL9tAQcQRXurTaZhssyALnz1HpbGMm7g1DVg/FLVqzlmloDtHzyz3ap4drfxFwxrmyEXAXYiXEx1IemWWpvgRROHFL975PB3k14QJYPQGGJxG6g6FxZUoCGvcIDc2DjKLo2FQdG5pDkfcu/pcwT2jAu0mYnberVmZL5eZjN4oATQH0VTK7ceuKqNT4U0bKNx176gwyOMKqOzhXkAXGGxwZnV50ZhxcvZIUkse05dFD3niMQtVMCvhu7cm67aZnauIKfIR3bn89K+nQ2L95ZuLQk=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-2a7a7705-8e38-42d1-b576-1c793536e02b-2
      namespace: default
      uid: d77f56a6-2a26-47f4-abed-449c75218597
      creationTimestamp: '2027-01-05T17:10:22Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:22Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '41'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1kU9PwzAMxb/KlDNQCid2QxonhjSENIRQD17ilbD8U+KxVVW/O066TQNEbn72e/4l6YVffaKkJKaT915A0EuMSXvHtfiqxcVEbLRTuXpBGZGyYpFAAQGrvXBgMbfVSgzcSxS1a2fHLiiFxb28fXwN82fY3C9Kxs7Hoj+0b3UnF04+3e3FwAm/ISCEVP0kmWEwvrPo/tKAc56A2JtKnbTdGiBUVURQ3SWsCWPOuE4F90i/wwN+QFmMkXdoCTmlzjoafiUfS88CyY85rNCMSxjxlJFDCG3IS8fhczzzv+m0WXpHoB2/wPgn2kJbGHEPnItXPrYVu6c34uwCli1iaAY+DcsyqmJvDiMpgBy/CdewNSSGb0PzoPI=
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: yGgJKkOUcLTzbCKjZRQ1d2D04OssD6oNzM0QPX0JTf+VpDbSe7DgUO4we2PRlMWEkyr1P4rFzsb7oJTb5CanICLK1ePKDfb8TJ3MurkwqOLTmdugyy6AUG4txA6ihbaZSUdWGwB0W08R67tj/xzgRdsx8G7waPEqM1b7MlFsP3Fueq+7jhoz5Vs0SALULqhlrVic2W5iksNi1MZnQuPL9ELzhIPgEcleTqBa8nerrKhRNmzA/rv/Bv+reYtKUEVwhMhOo5OhQsMzTZGJGMORFHsw3maeQv790gqFl2zSKa8J2K/DGLShrbov4YJm4aUB4yuAIQonTVbG2NpnEgLCMnImiAVpFv6JXd9GUg3IkAIFP458kgymbHyce7+sC7K1zxzET90AsNxdtZyzyXQxM++Zmu9uUHHMnkgNuE/gPro/OidzuDLaI1HRMPZHnS7iMGUZLhmPeRHRIRcP7Xc+u1NPm5alv8dMN4HMcBAbsqvOB3sQyA==
