# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:51:15.864129+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 1b9b96f5-0679-41d4-9d4b-55a66f20aa41
      creationTimestamp: '2027-01-09T18:50:30Z'
      generation: 2
      resourceVersion: '32'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:32Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:50Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 1875d923-896c-4063-8ca1-314b1c40efcf
      creationTimestamp: '2027-01-09T18:50:37Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 7141557c-fe50-4579-a552-0925f54a34b1
      creationTimestamp: '2027-01-09T18:50:51Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:51Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: f1803486-1bc7-440a-b750-8919c2b398d2
      creationTimestamp: '2027-01-09T18:50:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:automatic': {}, 'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/rollback': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:51:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:51:09Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '59'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799520667450-8547bfa26677aad5}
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
      operation: {type: Rollback, stage: PostHooks, revision: 3, startedAt: '2027-01-09T18:50:51Z', digest: b63203b4820b40be68b744e9612a6e7003e9c6e44fe64b39bf8e286bcc00aba0, processingDigest: f37c6c57d921929660a63597e43a89a84f18608cdfe2196f9a6d713d0dc41ec3, rollback: {to: 1, intent: 621d9b1691812448, rejectedRevision: 2, rejected: 8d0af60440bf5496, rejectedHooks: 33ea8a78f520f455}, rulesVersion: 5}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:51:03.947674Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: c82d9dc79248256dcc2627f4c667c8ef3741d146e7f3a7fef7777af143d01a28, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:51:03.947674Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: 101, deleteOrder: 0, digest: cd06851d34868307c4afe16414f69d5180c4a82441428335ec89bfabbe3171f7, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-09T18:51:07.240606Z', hook: {id: 0e341135b68f01d0, event: post-rollback, operation: 3, manifest: cd06851d34868307}}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: RollingBack, lastTransitionTime: '2027-01-09T18:51:01Z', message: 'Rolling back to revision 1, as requested. The post-rollback hook Job default/hook has not finished: it is still running'}]
      keyFingerprint: f1803486-1bc7-440a-b750-8919c2b398d2.49a65a4ecd48a8ee8b950fe28be2b2c8
      cluster: local
      clusterID: b9c94b66-f05f-4eea-a912-817c714654f1
      lastObservedAt: '2027-01-09T18:51:07.638Z'
      existingObjects: {digest: 01cf3e122d006e11c99162b2cda61781, since: '2027-01-09T18:50:44.067235Z'}
      shortRevisions: {applied: 'generation:2'}
      release: {render: 4af4d894cc59ca7b, target: eeb9e67f90ae8e93e4f679a5bfcf06b4fa3986f15fd1fbeb54bab564189e36ac, applied: 309896865d9d8f66573f953f98b6baa6338377538561f0930e022a70658b2bd7}
      history: [{revision: 2, readyAt: '2027-01-09T18:50:59Z', sourceRevision: 'generation:2', chart: shop-1.0.0, changes: 'changed: Deployment/web, Secret/db', objects: 2, manifests: b3f876493296ad95, content: 8d0af60440bf5496, secret: component-history-f1803486-1bc7-440a-b750-8919c2b398d2-2, digest: 309896865d9d8f66573f953f98b6baa6338377538561f0930e022a70658b2bd7}, {revision: 1, readyAt: '2027-01-09T18:50:47Z', sourceRevision: 'generation:1', chart: shop-1.0.0, objects: 2, manifests: 3c5047bbc1e36192, content: 32698925efb491aa, secret: component-history-f1803486-1bc7-440a-b750-8919c2b398d2-1, digest: 65dcc3dd54aca94ee35830df571a9d96d0552bc70cd0476bedbd63ad580cafb4}]
      appliedGeneration: 1
      lastAppliedDigest: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-09T18:50:59Z'
      revisedAt: '2027-01-09T18:51:01Z'
      sinceReady: {source: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4, changed: [Deployment default/web, Secret default/db], ran: [Job default/hook]}
      rollbackRequest: '1'
      processingSince: '2027-01-09T18:51:07Z'
      details: {objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: b9c94b66-f05f-4eea-a912-817c714654f1/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: tml27kg4yxi5hvjxjnqpeavqla5uqqxlwdtuqlcnb6hkc3rcduya}
      namespace: default
      uid: d44511b7-f56b-4946-ab14-aefa28f78725
      creationTimestamp: '2027-01-09T18:50:43Z'
      generation: 3
      resourceVersion: '51'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-09T18:51:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-09T18:51:04Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-09T18:50:43Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-09T18:50:43Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: post-rollback, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: 0e341135b68f01d0, component-operator.cs.sap.com/owner-id: b9c94b66-f05f-4eea-a912-817c714654f1/default/app, component-operator.cs.sap.com/digest: cd06851d34868307c4afe16414f69d5180c4a82441428335ec89bfabbe3171f7}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: tml27kg4yxi5hvjxjnqpeavqla5uqqxlwdtuqlcnb6hkc3rcduya}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: 2072c8c1-1a46-40e1-8919-9ea164bc711d
      creationTimestamp: '2027-01-09T18:51:07Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-09T18:51:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-09T18:51:07Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '56'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-09T18:51:07Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-f1803486-1bc7-440a-b750-8919c2b398d2
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: f1803486-1bc7-440a-b750-8919c2b398d2}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 01b148ea-636f-4fdc-bc9e-8b05b6d02e48
      creationTimestamp: '2027-01-09T18:50:36Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:50:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"f1803486-1bc7-440a-b750-8919c2b398d2"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '15'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-61a96e750da1fbbc
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: c703b742e42909c4, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: d44511b7-f56b-4946-ab14-aefa28f78725}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: f1803486-1bc7-440a-b750-8919c2b398d2}]
      uid: 52c33e5b-90d0-4eff-8770-d66f2cd7bcd5
      creationTimestamp: '2027-01-09T18:50:44Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:50:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"d44511b7-f56b-4946-ab14-aefa28f78725"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"f1803486-1bc7-440a-b750-8919c2b398d2"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 828bda90-83fd-4beb-b830-ec94f8607ff6
      creationTimestamp: '2027-01-09T18:49:36Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:49:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: b9c94b66-f05f-4eea-a912-817c714654f1
      creationTimestamp: '2027-01-09T18:49:36Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:49:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: b28f372d-b4b1-4d4e-9c21-eb39af1880f6
      creationTimestamp: '2027-01-09T18:49:36Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:49:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 28b52ff4-d810-474f-8e72-1361dfcbaa00
      creationTimestamp: '2027-01-09T18:50:40Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:50:40Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: cJIRsDonkD6Bc6XSkJ8MEA1JyZzMH7UkTuW0hbbELic=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: a78c4764-8f23-4bd5-8eca-f1c35ff8622f
      creationTimestamp: '2027-01-09T18:50:43Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:51:03Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:309896865d9d8f66573f953f98b6baa6338377538561f0930e022a70658b2bd7': {}, 'f:eeb9e67f90ae8e93e4f679a5bfcf06b4fa3986f15fd1fbeb54bab564189e36ac': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '48'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJmMTgwMzQ4Ni0xYmM3LTQ0MGEtYjc1MC04OTE5YzJiMzk4ZDIiLCJjbHVzdGVyIjoiYjljOTRiNjYtZjA1Zi00ZWVhLWE5MTItODE3YzcxNDY1NGYxIiwicmV2aXNpb24iOjMsImNyZWF0ZWQiOiIyMDI3LTAxLTA5VDE4OjUwOjMxWiIsImZpbmdlcnByaW50IjoiZjE4MDM0ODYtMWJjNy00NDBhLWI3NTAtODkxOWMyYjM5OGQyLjQ5YTY1YTRlY2Q0OGE4ZWU4Yjk1MGZlMjhiZTJiMmM4Iiwib3BlcmF0aW9uIjp7InR5cGUiOiJSb2xsYmFjayIsInJldmlzaW9uIjozLCJzdGFydGVkQXQiOiIyMDI3LTAxLTA5VDE4OjUwOjUxWiIsImRpZ2VzdCI6ImI2MzIwM2I0ODIwYjQwYmU2OGI3NDRlOTYxMmE2ZTcwMDNlOWM2ZTQ0ZmU2NGIzOWJmOGUyODZiY2MwMGFiYTAiLCJyb2xsYmFjayI6eyJ0byI6MSwiaW50ZW50IjoiNjIxZDliMTY5MTgxMjQ0OCIsInJlamVjdGVkUmV2aXNpb24iOjIsInJlamVjdGVkIjoiOGQwYWY2MDQ0MGJmNTQ5NiIsInJlamVjdGVkSG9va3MiOiIzM2VhOGE3OGY1MjBmNDU1In0sInJ1bGVzVmVyc2lvbiI6NX0sImhpc3RvcnkiOnsiMiI6ImNvbXBvbmVudC1oaXN0b3J5LWYxODAzNDg2LTFiYzctNDQwYS1iNzUwLTg5MTljMmIzOThkMi0yIiwiMSI6ImNvbXBvbmVudC1oaXN0b3J5LWYxODAzNDg2LTFiYzctNDQwYS1iNzUwLTg5MTljMmIzOThkMi0xIn19
      values: eJyFkb1OAzEMgF+lyoyo48T5YeMFWBiPG5zYEUhXQNerOlR9d5IiRtQhlu1En/w5F1N5WY7maXcxIOgcFtKiIir8aHt7Mit/yvPy/c4vp4N52BkbsEpOwbXC1rE6qpQw+waebNOqmEMTjZgweWSfxJaIqoXZBpfjYJBvdGNlwlBtylHUV4e9N03mVeuq27gfR8qIe+GN9+evVUb1dgIA+/fCzPNv1ng56shd9E2AijAGYWj/qDgOhEqAKhZS80VSiAKWXAUJhUKDpLFPX2300vVChJaKLZkdMMBg1JhuKsVhotAhXSg6G++p8NjxXZdrL87rx6bjiybozHm+/gAX5XLs
      sealed-values: 9H3pdcYnYdbHGMnX5i5OMKxDy51iPrUKAwEukAkWZb6s6W0DnSfUSnSYq8RN/MP3NKunWgps7m1HdmnpX2vpaZAPRswuRo+63AQl1Ut2UiQTwX8NlOz48xwuSk6otVQRkHH0rOxfxVHLLeb6Zzeg6zIuLkIH57AdvzUhKN/Wx3i7968bJ0uh+Ff9BnYPzHTdVlL+px2py1wmxadXRTiyUukli6VhVyHJ40Lg7SzH0JGPQTTKszLbr2V+p5T1XFbX4goa67Tz/ZA1iHN9c8j5rrgTxqQwOsTNTdDxWHspA8NYKa9beYI2Er/AjxAvh6mNkBgUWpGno2ZDo58baUBXaIf8RiiOC5kBNwPkDnL/UGI/Mg==
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      309896865d9d8f66573f953f98b6baa6338377538561f0930e022a70658b2bd7: eJx1UU1rAjEQ/SuSc+tq6aXeBC+V3opSkEXGZHbNmi+SqLWy/72TRMW2dA8L8ybvI3lnZjcd8hjYZLA6M3ByiT5Ia2hmhzF7GLCdNCJN78g9xoRojCAgAqFnZkBjWosN62kXopemnV23IARm9qn7eFm8fqnnaTdKGkfrM74bLeeL+XbcTA8H1pPC7xDgXKh+JpmhU/ak0fxNA8bYCJG4Ic9B6r2CiKLyCOL0CE1EnzRGIce9pj/iJb5DnomePCSHpDJOOCp6JevzTkPk2zfYoComFPGmkUQiapdMy+H7eOp/0s2ZWxNBGnqB0onU0OaM+Amki0Pr24rYkyd2dwFNFNbXPX01wdyLTK8vR4IDXmrCBvYqP1zIha4biUqUTKXiiqrMzin28NpglsrIpbpVTbFXdfozByEkOMskYAth3ViPsjXr4pNWDaiA/TcjRcmA
      eeb9e67f90ae8e93e4f679a5bfcf06b4fa3986f15fd1fbeb54bab564189e36ac: eJx1UUtvwjAM/iso543CldskTmi3aVxQhdzELRl5KQ4wVPW/z0kA7aH1UMmf/T1ij8J3HygTidVsNwoIeouRtHdci/NSPM3EUTuVqzeUEVNGLCZQkIDRUTiwmNuqExP3KEXthvW9e/GxkI+L7eZ9c1j2L+ezmHjwtxeEQM1PwzUG468W3V9TcM4nSMylUpO2JwMJVRMR1PUZ+oQxayyopLqHvOAtZUBZiJE9tISsssw4Gl6Gj6VnIcnDK3RoqglHfGhkkYQ2ZNM6/D2e+Z/0cJbeJdCON1BXry0MJSN+Auvi3MehYfaq7OT+AMsUMbUTfy3DMqpCb28jFEDWa2APJ1MWR+Vu+16jUTVTvWTDFyvOOfb8dqhdyyF3bf6LAEQZLqQMHID2vY+oB7evqrnVgyGcvgBmqrz8
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: tml27kg4yxi5hvjxjnqpeavqla5uqqxlwdtuqlcnb6hkc3rcduya}
      annotations: {component-operator.cs.sap.com/owner-id: b9c94b66-f05f-4eea-a912-817c714654f1/default/app, component-operator.cs.sap.com/digest: c82d9dc79248256dcc2627f4c667c8ef3741d146e7f3a7fef7777af143d01a28}
      namespace: default
      uid: e190c54a-e5f6-425c-a58a-0c4874974f34
      creationTimestamp: '2027-01-09T18:50:43Z'
      resourceVersion: '49'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T18:51:04Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: azBWSlVKaDFmQXZ2
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-f1803486-1bc7-440a-b750-8919c2b398d2-1
      namespace: default
      uid: d26e7f58-4bc9-431a-b92b-b53ac91267b8
      creationTimestamp: '2027-01-09T18:50:47Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:50:47Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '27'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyVUstuwjAQ/BXkcyFw5VaJE6qqSlW5oAhtnE1i4pdsE4pQ/r1eB5DC49BLlH3M7Ox4z8wUe+TBs+Vke2ZgxQadF0bHmHUL9jZhrdAlRd/IHQbKKAxQQoCYPTMNCqlcFqyPNR+c0PXqWj0al8DtfLP+WTeL6r3rWB8b72cVEHiTjSeuTfEwDrQ2AUJE+RQ3KNXMN1ljTEsYa3yYOiNlAbwltBfqICFgmTmE8jSFKqCjTo1d/CHN1xUSR1rCIk/sAZUlcApuWW50AKGj+ME1oaBOBPgLsR9nxtXZ3hTLtM2VXUUI6/OYcegDuPBlpOAnKn0OUvpnxoC1/s6XFVppTgr142vc2/Ny+7kfrX7EYry5izMEB2JZUB5lvBLjUk3RW31AgXIYEiXeOIhk5NpInnwN+p+7Ef3UXfKQLOauTPD80uIt8OFMsYKDTMb5dNC7SqAsB03DiWfxlNNkkj27XPA2jyK3OX2ZBe8pnUCUaMDvKuNQ1Ho3sFKpAumx/wM+IRi9
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: 9uv+ZoQVT1eov9P73qP4ulKFPo313v9oVz5n/rC8rDTmFbBDlpXWLBt8nBb6Q1VPRxLiUn+03XTYsiRiZ4QX3oCB9HM9UMBGS+wotJWvxWMdWj4iV0uYg3uh3ACZso5pHBy4xjYU5F6gwjtuYxkSHNBIJ/jJm6qrWVj8t3hxoC5qFBAv2U+CkcaPaGOz+UbKBvnT4vsDTrGTTkhxPjuZMLKQPT88F+FmW9spLNgwgXGp+GNzdbmlPerdCZrYkyd9bj7bAtMT4Xblv15CurVAIwGQZ3bMqt2piTiYt9NW4elLGg/eSu9BS9W+0qB5Vm2wd8XmU7syMZce7RDfz+1nGbmd
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-f1803486-1bc7-440a-b750-8919c2b398d2-2
      namespace: default
      uid: b11286b9-547c-41e0-abc0-7503f5a74724
      creationTimestamp: '2027-01-09T18:50:59Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:50:59Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '42'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1UU1rAjEQ/SuSc+tq6aXeBC+V3opSkEXGZHbNmi+SqLWy/72TRMW2dA8L8ybvI3lnZjcd8hjYZLA6M3ByiT5Ia2hmhzF7GLCdNCJN78g9xoRojCAgAqFnZkBjWosN62kXopemnV23IARm9qn7eFm8fqnnaTdKGkfrM74bLeeL+XbcTA8H1pPC7xDgXKh+JpmhU/ak0fxNA8bYCJG4Ic9B6r2CiKLyCOL0CE1EnzRGIce9pj/iJb5DnomePCSHpDJOOCp6JevzTkPk2zfYoComFPGmkUQiapdMy+H7eOp/0s2ZWxNBGnqB0onU0OaM+Amki0Pr24rYkyd2dwFNFNbXPX01wdyLTK8vR4IDXmrCBvYqP1zIha4biUqUTKXiiqrMzin28NpglsrIpbpVTbFXdfozByEkOMskYAth3ViPsjXr4pNWDaiA/TcjRcmA
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: P56JEX2iPEOIIQBg8iy1u1YXBH2cX+YMjPj0LV0fr8JGSZL13CSxX+D8H8K/0UVjkHK+ZRin4poFw9ZtfFfHAj6Xybuh/gLFBBcbW05BWRpDbQGE+YM2nVK9i/dZad1lOGRbGIZeJTnAZH8fKKmAkcRmg/B8usHbq+q/2p8VQBMtFP0RrJX8yZ5LAC4/WiWD6RwRImIPcOph6RY3vlY6grNZFElYOvU8AnIOE0u8ZEerRkrmRqaFYRV/EPBwS0FG6rt/bDvbGF20Wd6lqHQyeQR1Zvva36Nrlvjrgr7X0P8NG5qd7srZBdA1uZCrj8vgccyFkHJrx6NNmwoc8zjUiFV9Yj/kbjud0iU82W4l4wxO4/MIpnMJdhARuTBho7x2a5cEnX/QnFF+0sH+8PXwFIY9L0BT5jY2mJ2ubuQ4kUkPcNOsdvd9cl4Q0gzOwGCmictAe5aGXLtxYuX+2+3O2dwrnV+cDpBC5jlpKakrVImLDTKT63czEO44d9GRqQ==
