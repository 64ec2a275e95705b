# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:00.782218+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 9f7f2e12-3ef1-428a-8700-30890bf6633b
      creationTimestamp: '2027-01-05T17:10:54Z'
      generation: 2
      resourceVersion: '33'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:55Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:55Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 976629e5-085b-4764-b97f-4b9f8a4c4262
      creationTimestamp: '2027-01-05T17:10:54Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:54Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: beaa9d23-08e3-4b93-b96a-9b404a71de88
      creationTimestamp: '2027-01-05T17:10:55Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:55Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '34'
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
      uid: f9c55cf4-6886-4978-87d2-c6b40b8db8b5
      creationTimestamp: '2027-01-05T17:10:54Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:54Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:automatic': {}, 'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/rollback': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '58'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169056320-42c28dc6d7d7d6d6}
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
      operation: {type: Rollback, stage: PostHooks, revision: 3, startedAt: '2027-01-05T17:10:55Z', digest: b63203b4820b40be68b744e9612a6e7003e9c6e44fe64b39bf8e286bcc00aba0, processingDigest: f37c6c57d921929660a63597e43a89a84f18608cdfe2196f9a6d713d0dc41ec3, rollback: {to: 1, intent: 621d9b1691812448, rejectedRevision: 2, rejected: dacc5464412125a2, rejectedHooks: 33ea8a78f520f455}, rulesVersion: 3}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:56.133093Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 583af5900a8d033186e06dc5bea0dab9fa12334f59076ade5dc8b162bd8f7117, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:56.133093Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: 101, deleteOrder: 0, digest: cd06851d34868307c4afe16414f69d5180c4a82441428335ec89bfabbe3171f7, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:10:56.286697Z', hook: {id: a8257cb114062a2d, event: post-rollback, operation: 3, manifest: cd06851d34868307}}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: RollingBack, lastTransitionTime: '2027-01-05T17:10:55Z', message: 'Rolling back to revision 1, as requested. The post-rollback hook Job default/hook has not finished: it is still running'}]
      keyFingerprint: f9c55cf4-6886-4978-87d2-c6b40b8db8b5.72aaa135e334240439c240cf29fa2691
      cluster: local
      clusterID: f7cfad4b-2cd7-489b-aa37-18075f8339d8
      lastObservedAt: '2027-01-05T17:10:56.310Z'
      existingObjects: {digest: dcd356870f70f1a187fb673fbb5f2078, since: '2027-01-05T17:10:55.417494Z'}
      shortRevisions: {applied: 'generation:2'}
      release: {render: e83e1dd6cc82e2b8, target: fc5f7ea95bb6ebe9c19d5c09b5e853e1d8a55104ca50fc5ddb67abf8292bfe04, applied: e1ea61d6cb0bb2ff8003145f15259c4744b25715775077dbd9841f2a5ff25011}
      history: [{revision: 2, readyAt: '2027-01-05T17:10:55Z', sourceRevision: 'generation:2', chart: shop-1.0.0, changes: 'changed: Deployment/web, Secret/db', objects: 2, manifests: 57422a436ec14c73, content: dacc5464412125a2, secret: component-history-f9c55cf4-6886-4978-87d2-c6b40b8db8b5-2, digest: e1ea61d6cb0bb2ff8003145f15259c4744b25715775077dbd9841f2a5ff25011}, {revision: 1, readyAt: '2027-01-05T17:10:55Z', sourceRevision: 'generation:1', chart: shop-1.0.0, objects: 2, manifests: a66e813435a68cf7, content: f9acfb91c90e0e8e, secret: component-history-f9c55cf4-6886-4978-87d2-c6b40b8db8b5-1, digest: 98f5b617287774ef9d05b6dd2c8ea13c1f787bde53f607df24a49a97ed077429}]
      appliedGeneration: 1
      lastAppliedDigest: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:10:55Z'
      revisedAt: '2027-01-05T17:10:55Z'
      sinceReady: {source: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4, changed: [Deployment default/web, Secret default/db], ran: [Job default/hook]}
      rollbackRequest: '1'
      processingSince: '2027-01-05T17:10:56Z'
      details: {objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: f7cfad4b-2cd7-489b-aa37-18075f8339d8/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: nq3xtv2ppkst47eurfdqqxbovi2wnxq3ubzjhmkyym57dbo6uala}
      namespace: default
      uid: e83faf2a-47cd-4d95-88a3-76a41594fe60
      creationTimestamp: '2027-01-05T17:10:55Z'
      generation: 3
      resourceVersion: '51'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:10:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:10:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:10:55Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:10:55Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: post-rollback, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: a8257cb114062a2d, component-operator.cs.sap.com/owner-id: f7cfad4b-2cd7-489b-aa37-18075f8339d8/default/app, component-operator.cs.sap.com/digest: cd06851d34868307c4afe16414f69d5180c4a82441428335ec89bfabbe3171f7}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: nq3xtv2ppkst47eurfdqqxbovi2wnxq3ubzjhmkyym57dbo6uala}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: f69dd4f5-bd14-4114-8684-3748bb53acce
      creationTimestamp: '2027-01-05T17:10:56Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '55'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:10:56Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-f9c55cf4-6886-4978-87d2-c6b40b8db8b5
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: f9c55cf4-6886-4978-87d2-c6b40b8db8b5}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 0e526b28-10c5-4538-a5f8-0d3b9e25d96c
      creationTimestamp: '2027-01-05T17:10:54Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"f9c55cf4-6886-4978-87d2-c6b40b8db8b5"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-55d600bd4417175c
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: dcfdd65c49576d4d, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: e83faf2a-47cd-4d95-88a3-76a41594fe60}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: f9c55cf4-6886-4978-87d2-c6b40b8db8b5}]
      uid: 3990119e-52c3-426b-9285-dacdee370dbd
      creationTimestamp: '2027-01-05T17:10:55Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"e83faf2a-47cd-4d95-88a3-76a41594fe60"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"f9c55cf4-6886-4978-87d2-c6b40b8db8b5"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: c226fb22-9a26-4285-bae5-63c9e1e50244
      creationTimestamp: '2027-01-05T17:10:52Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: f7cfad4b-2cd7-489b-aa37-18075f8339d8
      creationTimestamp: '2027-01-05T17:10:52Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: faca6234-2131-450b-ab84-bc03febb1ba3
      creationTimestamp: '2027-01-05T17:10:52Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: ab054513-f0d7-49ca-9d0b-cfe9d656d7d0
      creationTimestamp: '2027-01-05T17:10:55Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:55Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: CYvyMpsY8CyFK0vcKFPKesLB7z/xBIVTL9LoRL7nytE=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: cfae08c5-b22a-4f4d-8b4d-712db2ad1f79
      creationTimestamp: '2027-01-05T17:10:55Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:56Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:e1ea61d6cb0bb2ff8003145f15259c4744b25715775077dbd9841f2a5ff25011': {}, 'f:fc5f7ea95bb6ebe9c19d5c09b5e853e1d8a55104ca50fc5ddb67abf8292bfe04': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '48'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJmOWM1NWNmNC02ODg2LTQ5NzgtODdkMi1jNmI0MGI4ZGI4YjUiLCJjbHVzdGVyIjoiZjdjZmFkNGItMmNkNy00ODliLWFhMzctMTgwNzVmODMzOWQ4IiwicmV2aXNpb24iOjMsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjEwOjU0WiIsImZpbmdlcnByaW50IjoiZjljNTVjZjQtNjg4Ni00OTc4LTg3ZDItYzZiNDBiOGRiOGI1LjcyYWFhMTM1ZTMzNDI0MDQzOWMyNDBjZjI5ZmEyNjkxIiwib3BlcmF0aW9uIjp7InR5cGUiOiJSb2xsYmFjayIsInJldmlzaW9uIjozLCJzdGFydGVkQXQiOiIyMDI3LTAxLTA1VDE3OjEwOjU1WiIsImRpZ2VzdCI6ImI2MzIwM2I0ODIwYjQwYmU2OGI3NDRlOTYxMmE2ZTcwMDNlOWM2ZTQ0ZmU2NGIzOWJmOGUyODZiY2MwMGFiYTAiLCJyb2xsYmFjayI6eyJ0byI6MSwiaW50ZW50IjoiNjIxZDliMTY5MTgxMjQ0OCIsInJlamVjdGVkUmV2aXNpb24iOjIsInJlamVjdGVkIjoiZGFjYzU0NjQ0MTIxMjVhMiIsInJlamVjdGVkSG9va3MiOiIzM2VhOGE3OGY1MjBmNDU1In0sInJ1bGVzVmVyc2lvbiI6M30sImhpc3RvcnkiOnsiMiI6ImNvbXBvbmVudC1oaXN0b3J5LWY5YzU1Y2Y0LTY4ODYtNDk3OC04N2QyLWM2YjQwYjhkYjhiNS0yIiwiMSI6ImNvbXBvbmVudC1oaXN0b3J5LWY5YzU1Y2Y0LTY4ODYtNDk3OC04N2QyLWM2YjQwYjhkYjhiNS0xIn19
      values: eJyFkclOAzEMhl8F5YxoYmfxcOMFuHAc5uDEtkAaFk1b9VD13UmKOKIevMb65c85u8brunePd2fnBRChJq0qosIPobdnt/GnPK3fb/x8/HD3d86oBLRYImj1VIo1QykkkGIKxkYqOUMsQRUCommokJOqTa0RQRkaKVoasXGfToxIZUpQqPfm2b1o2/Qw3odJHX4nfODd6WuTUb0evffhb8Ity29mvO515FiiiU9VGLKwt39QamARIms0abK+dAIswtMUMOeMjUFD81RLFGtALF0XvFaMtdTa2hWh0BUlU2wpR4lYfQxTvIXC48Y3WS69OG3vBx1fNPuuuSyXHylCdG4=
      sealed-values: bxNq3zL3BM4uuG3rv6jk/Qz1ELb8BCVj4GMOwGkXaDRLt5AwYP64srabwiOB0qxFJoY5JAo3sVvy/fl1qalj9FUE83mnqFH1uWCpbT+NFYV2q05MN2gETtX6/Z8p1Sl11kAa7UUDBD8UB1/0yVThG9hRdzwy0zgo4Gwt15kVkTNlNszUThnycef78Hxvx5OxRBfPmKzKcbdAHeg76Gf7vCUNuXAHQpo5NVsFhnKtlRQ51zYOY/58iFBb0uxn60ULynKpwWBWWARaUAlFOpAXR7gCVnsqq/S4s/o8VMTC0iQFy0gmYbDAtCk4NOfcG+TD/9U56yHhJOBZufjV2bEHgNIXGrne7kvphZ0CVL/i8Kyy
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      e1ea61d6cb0bb2ff8003145f15259c4744b25715775077dbd9841f2a5ff25011: eJx1kT1PAzEMhv9K5RkoBQbUuUOF6IRgQTf4EvcayBeJy1FV999xcm1VQGTzx/v6ib2H0L6R4gzzyeseMJoXStkELzF8zuBiAu/G6xI9kUrEJeOIUSOjZPfg0VEp6xYGqWVOxneLYxW1pqrOH/0qRpWf75mKRx/S6Hq7WdEy3T0sWwuDOPyGwBjz9CfJgqINO0f+Lw16HxhZtLnG2bitRSY9TYR6d4lrplQ8rnPFPdL3dMCPpKowyQyjsLjMSp6sbCmkWnPIavOILdlxiCCePIoJk4tl6Nh8jmf/F50mq+AZjZcNjDcxDrvKSF8ovnQVUjcV9fwGzj7gRAJDM8hrJK2SrvLm0JIjqvFMtMatZRi+AQWsoWo=
      fc5f7ea95bb6ebe9c19d5c09b5e853e1d8a55104ca50fc5ddb67abf8292bfe04: eJx1UclOwzAQ/ZXKZ0qoyqnnHioEJyQuKIeJPU0N3jSeUqoo/87YaSoWkdvMm7f4ZVCxe0PNWW0Wr4OCZF+Qso1BZvWxUjcL9W6DKdMzakIuG48MBhhkO6gAHgtsOjUKlpls6Lczeoo0kdeHJ9zR/cOuc2qUw99ekFJufhpuMbl49hj+mkIIkYGFm+ucrT86YDQNIZjzEvaMVDTuck01hzzhJWVCXYkkHlZDUVmVPTopI1LFPLA+PEKHbjKRiFeNIsLoUzGdjr/Hc/+Trs46BgYbpIGpeuuhrxnxE0QXbyP1jbA3tZP5AV4oamxH+VpZazKV3l5OcgI9/Q3cw9GxGr8A0hCZhQ==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: nq3xtv2ppkst47eurfdqqxbovi2wnxq3ubzjhmkyym57dbo6uala}
      annotations: {component-operator.cs.sap.com/owner-id: f7cfad4b-2cd7-489b-aa37-18075f8339d8/default/app, component-operator.cs.sap.com/digest: 583af5900a8d033186e06dc5bea0dab9fa12334f59076ade5dc8b162bd8f7117}
      namespace: default
      uid: a59da67b-ef60-4d28-8508-83921c19a5e9
      creationTimestamp: '2027-01-05T17:10:55Z'
      resourceVersion: '49'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:56Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: UzNoTWVIcjRKSGJs
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-f9c55cf4-6886-4978-87d2-c6b40b8db8b5-1
      namespace: default
      uid: c0bdc713-cddc-476f-9011-e59dd05ad141
      creationTimestamp: '2027-01-05T17:10:55Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:55Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '28'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyVUrtuAjEQ/BXkOnBBSUVNgVCIIkVKE1GsfQtn8Ev2AkHo/j1eX0A6HkU672Nmd2Z9El5uUFESk8H3SUDQXxiT9i7HYj8WTwOx1a7m6BNVROKMRYIaCHL2JBxY5HItRZtriaJ26+m5evCxA780C5zF1/lMGtHmxutZEkg1VX/i3MubceCcJ6CMSiVu0NhRaqrG+y1jgk80jN4YCWrL6KTtzgBhXUWE+jiEFWHkTof7/OCdzxIKRxERUBV2QhsYXIJLVnlHoF1evnNNW1gXAvyB3I8jH9fVxstJUXNmtxki2mXOREwEkT680erIpfdulfaeMRBCuvJlisH4o0V3e41rex6qf0496QeUfeUxz9AKmGXMeTT5l/hYapZv9QYSTTckr3jhYJKea731zGPQ/9zN6LvusodssYp1gS//WlIA1X1TXMHOkGh/AUy09Tc=
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: g0PLjFAZhJN3iK8FgAdQ09tAV4Ok3tPz2LwsCTJeZtgvBp7t94iromiYGXycCYHNGcTDXe7RvmfuxSFCbRy7Qk8k5x5BkpT0jelSMW7Gk/qjd0VKPkUvG9C+gYuNS1mIwmjFCuqUx9llg9AlshpDWi1Nl74YF8DXLI1IYGASLtO42OfzqlManiGeUmHoC29i/1aaxbHA/OYRINduNgD+XlFEUluW6rOjCdhocfCtpaFrA3wfC75bxnHI803puVpEccstgcOntjeLInpdf9IotDQ2OWuhxZHj3sreHQ7Bp0t2t/YnmTwuAbhz4x8ggRRlZBZk2m4GCKw2rHRLurmA/gA=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-f9c55cf4-6886-4978-87d2-c6b40b8db8b5-2
      namespace: default
      uid: dde0dbd7-1bc3-44da-9514-7d5f6c330aab
      creationTimestamp: '2027-01-05T17:10:55Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:55Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '42'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1kT1PAzEMhv9K5RkoBQbUuUOF6IRgQTf4EvcayBeJy1FV999xcm1VQGTzx/v6ib2H0L6R4gzzyeseMJoXStkELzF8zuBiAu/G6xI9kUrEJeOIUSOjZPfg0VEp6xYGqWVOxneLYxW1pqrOH/0qRpWf75mKRx/S6Hq7WdEy3T0sWwuDOPyGwBjz9CfJgqINO0f+Lw16HxhZtLnG2bitRSY9TYR6d4lrplQ8rnPFPdL3dMCPpKowyQyjsLjMSp6sbCmkWnPIavOILdlxiCCePIoJk4tl6Nh8jmf/F50mq+AZjZcNjDcxDrvKSF8ovnQVUjcV9fwGzj7gRAJDM8hrJK2SrvLm0JIjqvFMtMatZRi+AQWsoWo=
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: F1P4C2T16IW4Lb8TjZC6Zwvx0vc3LRheneREKQonAFB8UKda9yRBSRPDYTbbeVezuNhXu3J9yZuImE6lVAG8csb3ODXK/sRe+kcHR3jfujofizQ29vPWBSXWQjmSY7Bms3jWRIOQvGxJeaELZv1DOw8RE5WP/d2HrKArcU4EuE2ofD4VEz/hj5eJqTibxtT043nOcWBuVxCJrdffsEgfzVxmeZvpgnU/IHtpN8K+PQCGlbtKOIWLvQ9AjKD4KY2nlCw22gbcletHESf3cpsZ4dCBgvsqg5R0ohKZM0LaKXnek95UwJ56ySqbR7VzFq7QbF9463Ju82c/JLPumlENZrUutF3eV0cqwEYGS/OqKkOGmg6SB6uCt7kEglW4Pg77dKjQJU+JXzEpKHXlfS4HlkUak2EMgnChuDG9abkmNAlGh4vyU1Rdg3LZVXjst4S0g95Jsa5WP+S7LjSafx9PHcYDmgAnien1YuF64AApKQKFMH6Nk8lp
