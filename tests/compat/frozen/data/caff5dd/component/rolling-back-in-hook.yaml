# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:58.287427+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 03566021-2b86-428c-936a-af4aeb2c5577
      creationTimestamp: '2027-01-05T17:11:53Z'
      generation: 2
      resourceVersion: '30'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:53Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:53Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 3e48a8cb-2003-49d2-99f6-a05a9817dc2f
      creationTimestamp: '2027-01-05T17:11:53Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:53Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: fbfefa09-8b14-4d37-9e3a-f1d8ab300bfd
      creationTimestamp: '2027-01-05T17:11:53Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:53Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '31'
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
      uid: 031da306-c889-453c-9191-a9c30271275e
      creationTimestamp: '2027-01-05T17:11:53Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:53Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:automatic': {}, 'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/rollback': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:54Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '57'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169114027-c2e6d4391f0a5ed4}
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
      operation: {type: Rollback, stage: PostHooks, revision: 3, startedAt: '2027-01-05T17:11:53Z', digest: b63203b4820b40be68b744e9612a6e7003e9c6e44fe64b39bf8e286bcc00aba0, processingDigest: f37c6c57d921929660a63597e43a89a84f18608cdfe2196f9a6d713d0dc41ec3, rollback: {to: 1, intent: 621d9b1691812448}, rulesVersion: 1}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:53.907616Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 210e1958ef9ce61d2fe235f221fd6edf50b6e2914c4a386d95992d1cf162601e, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:53.907616Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: 101, deleteOrder: 0, digest: cd06851d34868307c4afe16414f69d5180c4a82441428335ec89bfabbe3171f7, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:11:54.016150Z', hook: {id: 25488968495cc5ea, event: post-rollback, operation: 3, manifest: cd06851d34868307}}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: RollingBack, lastTransitionTime: '2027-01-05T17:11:53Z', message: 'Rolling back to revision 1, as requested. The post-rollback hook Job default/hook has not finished: condition Complete is not True'}]
      keyFingerprint: 031da306-c889-453c-9191-a9c30271275e.39e6e61faaeb9da568bbe08412f905a6
      cluster: local
      clusterID: 92082dc9-c99c-4271-9536-d9e028719005
      lastObservedAt: '2027-01-05T17:11:54.024Z'
      existingObjects: {digest: 531165cadb4b5c1bf1f11b30238c9c3f, since: '2027-01-05T17:11:53.466575Z'}
      history: [{revision: 2, readyAt: '2027-01-05T17:11:53Z', sourceRevision: 'generation:2', chart: shop-1.0.0, changes: 'changed: Deployment/web, Secret/db', objects: 2, manifests: 6d8a0e5a70f92b1c, secret: component-history-031da306-c889-453c-9191-a9c30271275e-2, digest: 95d74c1a122c5a3d3731bfc8157c6e0e8ec0df626911097b2cc9f5bbbb011dd8}, {revision: 1, readyAt: '2027-01-05T17:11:53Z', sourceRevision: 'generation:1', chart: shop-1.0.0, objects: 2, manifests: f4e1cf3cd2b2caa6, secret: component-history-031da306-c889-453c-9191-a9c30271275e-1, digest: 40a3c81520cd27ce4d48b8085013c51478e248845adcda714b72d0bdbe64f44d}]
      appliedGeneration: 1
      lastAppliedDigest: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:11:53Z'
      revisedAt: '2027-01-05T17:11:53Z'
      rollbackRequest: '1'
      processingSince: '2027-01-05T17:11:53Z'
      details: {objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 92082dc9-c99c-4271-9536-d9e028719005/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: gzmo7lw2iqogxaam57ff2s3xbutuwlr7ppvviladyvwqr7jtntkq}
      namespace: default
      uid: 32cceccc-4a7c-4bd0-b76b-cf48ce90c63d
      creationTimestamp: '2027-01-05T17:11:53Z'
      generation: 3
      resourceVersion: '46'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:11:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:11:53Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:11:53Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:11:53Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: post-rollback, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: 25488968495cc5ea, component-operator.cs.sap.com/owner-id: 92082dc9-c99c-4271-9536-d9e028719005/default/app, component-operator.cs.sap.com/digest: cd06851d34868307c4afe16414f69d5180c4a82441428335ec89bfabbe3171f7}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: gzmo7lw2iqogxaam57ff2s3xbutuwlr7ppvviladyvwqr7jtntkq}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: 834f19ac-28c4-46ff-a7d2-5b890e618f02
      creationTimestamp: '2027-01-05T17:11:54Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:54Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '52'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:11:54Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-031da306-c889-453c-9191-a9c30271275e
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 031da306-c889-453c-9191-a9c30271275e}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: f342a2e7-2593-4b6b-b24a-b51c44eb3a4d
      creationTimestamp: '2027-01-05T17:11:53Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"031da306-c889-453c-9191-a9c30271275e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-691ab2a775c95f1a
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 940e70beb5da70a2, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 32cceccc-4a7c-4bd0-b76b-cf48ce90c63d}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 031da306-c889-453c-9191-a9c30271275e}]
      uid: 2b476f5e-191a-447b-b8aa-55e97410830b
      creationTimestamp: '2027-01-05T17:11:53Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"031da306-c889-453c-9191-a9c30271275e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"32cceccc-4a7c-4bd0-b76b-cf48ce90c63d"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '23'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: d5c473d0-f20d-414a-a17e-a7a6fd265234
      creationTimestamp: '2027-01-05T17:11:52Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 92082dc9-c99c-4271-9536-d9e028719005
      creationTimestamp: '2027-01-05T17:11:52Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 4609348e-9647-48ab-b07b-961d19e260e8
      creationTimestamp: '2027-01-05T17:11:52Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: d4595920-7787-49e3-a5c4-64dc77966e34
      creationTimestamp: '2027-01-05T17:11:53Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:53Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: M1rRu4VWFgXmHFiGVYimrTL7/Kye6lJts4yIsK1G6jk=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: gzmo7lw2iqogxaam57ff2s3xbutuwlr7ppvviladyvwqr7jtntkq}
      annotations: {component-operator.cs.sap.com/owner-id: 92082dc9-c99c-4271-9536-d9e028719005/default/app, component-operator.cs.sap.com/digest: 210e1958ef9ce61d2fe235f221fd6edf50b6e2914c4a386d95992d1cf162601e}
      namespace: default
      uid: 9c84a3af-1e36-4911-884a-6a1f9b1dd741
      creationTimestamp: '2027-01-05T17:11:53Z'
      resourceVersion: '44'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:53Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: MTAxaUNYMm55RjZH
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-031da306-c889-453c-9191-a9c30271275e-1
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 031da306-c889-453c-9191-a9c30271275e}]
      uid: a3039d76-7675-45a3-845b-a254aa98a008
      creationTimestamp: '2027-01-05T17:11:53Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:53Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"031da306-c889-453c-9191-a9c30271275e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '25'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyVUstqwzAQ/JWgcxPHPfSQa0MLpZRCoRRKDit5EyvRw0ibpCb436uVm4DzOPSmfczszqwOwss1KopiNvo+CGj0J4aovUux2JXibiQ22lUcfaAKSJyxSFABQcoehAOLXK6k6FItUtBuNT9W9z5kcDkt9ePXvWufHp5FlxrPZ0kgVRfDiS9eXowD5zwBJVTMcY3GTmJd1N5vGNP4SOPgjZGgNoyO2m4NEFZFQKjaMSwJA3c63KUH73yUkDmyiAZVZie0DYNzcMoq7wi0S8v3rmkLq0yAP5D6ceLDqlh7Octqjuw2QUS3SJmAkSDQuzdatVx661fprhkDTRPPfJljY3xr0V1e49yem+qncSB9j3KoPKQZWgGzlJxHk36JD7lm+VavINH0Q9KKJw4mGbg2WM/cBv3P3YS+6i57yBarUGX44q8lNqD6b4pL2BoS3S8QFfS7
      value-digests: eJyrrgUAAXUA+Q==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-031da306-c889-453c-9191-a9c30271275e-2
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 031da306-c889-453c-9191-a9c30271275e}]
      uid: 29b79e28-b8ff-4394-93c3-791a64e5cf38
      creationTimestamp: '2027-01-05T17:11:53Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:53Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"031da306-c889-453c-9191-a9c30271275e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '37'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1kU9PAjEQxb8K6VldlgMHrhI5aMLBxJgYDrPtsBb7z3YAN5v97k67QFBjb/Nm3ptf2174ZoeSklhM3noBQb9gTNo7rsWhFjcT8aGdytUzyoiUFYsECghY7YUDi7mtGjFwL1HUrl2eu6AUFvd6Zeef3aNZzw4qZxx9LHo9rfX968x1D/OVGDjhNwSEkKqfJEsMxncW3V8acM4TEHtTqZO2ewOEqooIqruFLWHMGdNUcM/0RzzhB5TFGHmHlpBT6qyj4VfysfQskHx/ggbNuIQRLxk5hNCGvHQcvsYz/5sum6V3BNrxC4x/oi20hRG/gHPxzse2YvdiJq4uYNkihs3AZ8OyjKrYN6eRFECO34Rb2BsSwzdyi6Bf
      value-digests: eJyrrgUAAXUA+Q==
