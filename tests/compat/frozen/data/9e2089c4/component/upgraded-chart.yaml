# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:47:19.861537+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 6cc30202-0c0e-49b1-8cb5-128105537be0
      creationTimestamp: '2027-01-09T18:46:04Z'
      generation: 2
      resourceVersion: '56'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:46:48Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/announce.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/migrate.yaml': {}, 'f:templates/settings.yaml': {}, 'f:templates/setup.yaml': {}, 'f:templates/store.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:46:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:46:49Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  token: {{ uuidv4 | quote }}\n  hashed: {{ randAlphaNum 12 | sha256sum | quote }}\n  key: {{ genPrivateKey \"ecdsa\" | quote }}\n  certificate: {{ (genSelfSignedCert \"db\" nil nil 365).Cert | quote }}\n  login: {{ htpasswd \"admin\" \"secret\" | quote }}\n  kept: {{ lookup \"v1\" \"Secret\" \"default\" \"db\" | dig \"data\" \"kept\" (randAlphaNum 12 | b64enc) | b64dec | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      annotations: {rollme: 'r{{ randAlpha 5 }}'}\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n", templates/store.yaml: "apiVersion: apps/v1\nkind: StatefulSet\nmetadata:\n  annotations: {}\n  name: store\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  serviceName: store\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n  volumeClaimTemplates:\n  - metadata:\n      name: files\n    spec:\n      accessModes:\n      - ReadWriteOnce\n      resources:\n        requests:\n          storage: 1Gi\n", templates/setup.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-install\n    simulated/ready-after: 0s\n  name: setup\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n", templates/migrate.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-upgrade\n    simulated/ready-after: 0s\n  name: migrate\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n", templates/announce.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: post-install,post-upgrade\n    helm.sh/hook-delete-policy: hook-succeeded\n    simulated/ready-after: 0s\n  name: announce\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n", templates/settings.yaml: "apiVersion: v1\ndata:\n  text: '2'\nkind: ConfigMap\nmetadata:\n  annotations: {}\n  name: settings\n"}
    status:
      observedGeneration: 2
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--325cc7e7de96507a31f1b0d077af8f74ca703f29d3da96f9bd820307aa755bf9
      uid: 67650d8a-8c03-4830-ab9a-59008c705d9b
      creationTimestamp: '2027-01-09T18:46:50Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:46:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/announce.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/migrate.yaml': {}, 'f:templates/settings.yaml': {}, 'f:templates/setup.yaml': {}, 'f:templates/store.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '57'
    spec:
      blueprint: app
      digest: 325cc7e7de96507a31f1b0d077af8f74ca703f29d3da96f9bd820307aa755bf9
      revision: generation:2
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  token: {{ uuidv4 | quote }}\n  hashed: {{ randAlphaNum 12 | sha256sum | quote }}\n  key: {{ genPrivateKey \"ecdsa\" | quote }}\n  certificate: {{ (genSelfSignedCert \"db\" nil nil 365).Cert | quote }}\n  login: {{ htpasswd \"admin\" \"secret\" | quote }}\n  kept: {{ lookup \"v1\" \"Secret\" \"default\" \"db\" | dig \"data\" \"kept\" (randAlphaNum 12 | b64enc) | b64dec | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      annotations: {rollme: 'r{{ randAlpha 5 }}'}\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n", templates/store.yaml: "apiVersion: apps/v1\nkind: StatefulSet\nmetadata:\n  annotations: {}\n  name: store\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  serviceName: store\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n  volumeClaimTemplates:\n  - metadata:\n      name: files\n    spec:\n      accessModes:\n      - ReadWriteOnce\n      resources:\n        requests:\n          storage: 1Gi\n", templates/setup.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-install\n    simulated/ready-after: 0s\n  name: setup\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n", templates/migrate.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-upgrade\n    simulated/ready-after: 0s\n  name: migrate\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n", templates/announce.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: post-install,post-upgrade\n    helm.sh/hook-delete-policy: hook-succeeded\n    simulated/ready-after: 0s\n  name: announce\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n", templates/settings.yaml: "apiVersion: v1\ndata:\n  text: '2'\nkind: ConfigMap\nmetadata:\n  annotations: {}\n  name: settings\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: 811d9787-7769-434a-a826-cbf1dc69441e
      creationTimestamp: '2027-01-09T18:46:04Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:46:04Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:46:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:13Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '85'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799520432794-b3f5467ba2127d45}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/325cc7e7de96507a31f1b0d077af8f74ca703f29d3da96f9bd820307aa755bf9', digest: 325cc7e7de96507a31f1b0d077af8f74ca703f29d3da96f9bd820307aa755bf9, revision: 'generation:2'}, digest: 9728a033f8886702eff5e04958fe06b588ffd2a1403fb15e9b523834069bfe5b}
      lastAttemptedDigest: 325cc7e7de96507a31f1b0d077af8f74ca703f29d3da96f9bd820307aa755bf9
      lastAttemptedRevision: generation:2
      processingDigest: 89af2d3984e15a7ebd3f8e9114184abba27a3e83ac589312f504d8fb9a56f481
      revision: 2
      lastProcessingDigest: 89af2d3984e15a7ebd3f8e9114184abba27a3e83ac589312f504d8fb9a56f481
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-09T18:46:50Z', digest: 436f069f50547fcf826c1071331d705f7cd17911fe76728e1e9d5ef851ec6d79, result: {values: 8e6289ee4abfe740, objects: ebc0a612eb54d32f, hooks: 938631d587bb5535}, processingDigest: 89af2d3984e15a7ebd3f8e9114184abba27a3e83ac589312f504d8fb9a56f481, rulesVersion: 5}
      inventory: [{group: apps, version: v1, kind: StatefulSet, namespace: default, name: store, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 4c9405fe5959a1923295d8d93382a52671ad2a6740145f1b817795f16c2fbceb, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:46:28.093737Z', statefulSet: {replicas: 1, sizes: {files: 1Gi}, manifestReplicas: 1, manifestStart: 0}}, {group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 5c884db02e55d1261ba00d3028daa2e34e823919eda48eeb507121453b65bdb9, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:47:02.740604Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 12f67c788f4a3477df8a7255847910d4150e400fb39d6bb5802686524d70dc59, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:46:28.093737Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: settings, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ff5ae65a7402d49cf2222aad4fa2cb6f1b48dc94e729a8a3f871da62fc9df87a, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:47:02.740604Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: setup, adoptionPolicy: IfUnowned, reconcilePolicy: Once, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: __once__, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:46:24.980539Z', hook: {id: 8d1067add1d39baa, event: pre-install, operation: 1, manifest: 31e9f46e047e77b5, result: Succeeded}}, {group: batch, version: v1, kind: Job, namespace: default, name: announce, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: 101, deleteOrder: 0, digest: b42374c0260f1e30c62f7ce0bbf28dec9f84893a4d5ecbe9f9abe29a4c83d51a, phase: Completed, lastAppliedAt: '2027-01-09T18:47:08.953449Z', hook: {id: 3e6882c7b564bddb, event: post-upgrade, operation: 2, manifest: b42374c0260f1e30, result: Succeeded}}, {group: batch, version: v1, kind: Job, namespace: default, name: migrate, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 6d0439471e4e4f4dcf2e4ee34199fb79233d0517bfe399e59f3d1f0f0a99ea57, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:46:59.678922Z', hook: {id: d4bc6848e88f1080, event: pre-upgrade, operation: 2, manifest: 6d0439471e4e4f4d, result: Succeeded}}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-09T18:47:13Z', message: All objects are ready (4)}]
      keyFingerprint: 811d9787-7769-434a-a826-cbf1dc69441e.6fd3c813592afbcffd5bf408bb308cc8
      cluster: local
      clusterID: 4e8b01ca-ce0a-413f-bd2b-49b0c556ce90
      lastObservedAt: '2027-01-09T18:47:13.234Z'
      existingObjects: {digest: 3d122fae2b63a8d900f2c13b9e95270f, since: '2027-01-09T18:46:28.881209Z'}
      shortRevisions: {applied: 'generation:2'}
      release: {render: ddaf01a50380249b, target: ae216383332ba67b5bd071c10948b20bbc11c25619e8493631ba658671760e2b}
      appliedGeneration: 1
      lastAppliedDigest: 325cc7e7de96507a31f1b0d077af8f74ca703f29d3da96f9bd820307aa755bf9
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-09T18:47:13Z'
      revisedAt: '2027-01-09T18:46:50Z'
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 4e8b01ca-ce0a-413f-bd2b-49b0c556ce90/default/app, component-operator.cs.sap.com/digest: ff5ae65a7402d49cf2222aad4fa2cb6f1b48dc94e729a8a3f871da62fc9df87a}
      name: settings
      labels: {component-operator.cs.sap.com/owner-id: p3joy6phhbmpdlyjulnubgp74ouddwhmdlm2yn3p44xdafdcmpma}
      namespace: default
      uid: bcd26aed-41b4-425b-a2ee-d03d39654125
      creationTimestamp: '2027-01-09T18:46:28Z'
      resourceVersion: '69'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T18:47:03Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      text: '2'
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 4e8b01ca-ce0a-413f-bd2b-49b0c556ce90/default/app, component-operator.cs.sap.com/digest: 5c884db02e55d1261ba00d3028daa2e34e823919eda48eeb507121453b65bdb9}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: p3joy6phhbmpdlyjulnubgp74ouddwhmdlm2yn3p44xdafdcmpma}
      namespace: default
      uid: 09334023-25ea-4f33-9587-9e8aa8fa926a
      creationTimestamp: '2027-01-09T18:46:28Z'
      generation: 2
      resourceVersion: '71'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-09T18:47:03Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:annotations': {'f:rollme': {}}, 'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-09T18:47:03Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template: {metadata: {annotations: {rollme: ranbXq}, labels: {app: web}}, spec: {containers: [{image: 'example.org/app:1', name: main}]}}
      progressDeadlineSeconds: 600
    status:
      observedGeneration: 2
      replicas: 1
      updatedReplicas: 1
      readyReplicas: 1
      availableReplicas: 1
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-09T18:46:28Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-09T18:46:28Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-install, simulated/ready-after: 0s, component-operator.cs.sap.com/hook-run: 8d1067add1d39baa, component-operator.cs.sap.com/owner-id: 4e8b01ca-ce0a-413f-bd2b-49b0c556ce90/default/app, component-operator.cs.sap.com/digest: __once__}
      name: setup
      labels: {component-operator.cs.sap.com/owner-id: p3joy6phhbmpdlyjulnubgp74ouddwhmdlm2yn3p44xdafdcmpma}
      namespace: default
      uid: 378beadb-59e7-4530-9073-3812509ff648
      creationTimestamp: '2027-01-09T18:46:25Z'
      generation: 1
      managedFields: [{manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-09T18:46:25Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {'k:{"type":"Complete"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"SuccessCriteriaMet"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:startTime': {}, 'f:succeeded': {}}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-09T18:46:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}]
      resourceVersion: '29'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-09T18:46:25Z'
      completionTime: '2027-01-09T18:46:25Z'
      succeeded: 1
      conditions: [{type: SuccessCriteriaMet, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-09T18:46:25Z'}, {type: Complete, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-09T18:46:25Z'}]
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-upgrade, simulated/ready-after: 0s, component-operator.cs.sap.com/hook-run: d4bc6848e88f1080, component-operator.cs.sap.com/owner-id: 4e8b01ca-ce0a-413f-bd2b-49b0c556ce90/default/app, component-operator.cs.sap.com/digest: 6d0439471e4e4f4dcf2e4ee34199fb79233d0517bfe399e59f3d1f0f0a99ea57}
      name: migrate
      labels: {component-operator.cs.sap.com/owner-id: p3joy6phhbmpdlyjulnubgp74ouddwhmdlm2yn3p44xdafdcmpma}
      namespace: default
      uid: f257494b-90cf-49c1-96db-25c98fc08d67
      creationTimestamp: '2027-01-09T18:46:59Z'
      generation: 1
      managedFields: [{manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-09T18:46:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {'k:{"type":"Complete"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"SuccessCriteriaMet"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:startTime': {}, 'f:succeeded': {}}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-09T18:47:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}]
      resourceVersion: '67'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-09T18:46:59Z'
      completionTime: '2027-01-09T18:46:59Z'
      succeeded: 1
      conditions: [{type: SuccessCriteriaMet, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-09T18:46:59Z'}, {type: Complete, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-09T18:46:59Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-811d9787-7769-434a-a826-cbf1dc69441e
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 811d9787-7769-434a-a826-cbf1dc69441e}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 7d825715-757c-47ae-9a19-f2513228b8ab
      creationTimestamp: '2027-01-09T18:46:06Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:46:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"811d9787-7769-434a-a826-cbf1dc69441e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '15'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-22875159e0a28968
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: b6706069ad76a4f6, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/StatefulSet/store}
      ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: store, uid: 0477dbec-b8a5-448c-8efe-310516dae227}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 811d9787-7769-434a-a826-cbf1dc69441e}]
      uid: a92beed6-3bd1-4876-bcd1-7ee4c30d9b4e
      creationTimestamp: '2027-01-09T18:46:38Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:46:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"0477dbec-b8a5-448c-8efe-310516dae227"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"811d9787-7769-434a-a826-cbf1dc69441e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '37'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-d8271bab1b49dda2
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: b6706069ad76a4f6, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 09334023-25ea-4f33-9587-9e8aa8fa926a}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 811d9787-7769-434a-a826-cbf1dc69441e}]
      uid: a63a5426-0fcf-4674-831d-da6abd82637d
      creationTimestamp: '2027-01-09T18:46:47Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:46:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"09334023-25ea-4f33-9587-9e8aa8fa926a"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"811d9787-7769-434a-a826-cbf1dc69441e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '50'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: db584401-6ade-4857-9651-3ae1e63088dd
      creationTimestamp: '2027-01-09T18:45:20Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:45:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 4e8b01ca-ce0a-413f-bd2b-49b0c556ce90
      creationTimestamp: '2027-01-09T18:45:20Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:45:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 33777cbb-621e-481f-bab0-a358368a7c0c
      creationTimestamp: '2027-01-09T18:45:20Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:45:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 37eb24bb-c8ba-4ee5-87a7-df66fda4445a
      creationTimestamp: '2027-01-09T18:46:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:46:10Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: 8pf5rST3/eofEnSNVJT4jJROlenlPVYmlaBw2YsW6uY=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: c94eaf87-a35b-4019-af65-c01b504d41ae
      creationTimestamp: '2027-01-09T18:46:18Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:47:13Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:9d949a893decb1d1105dc28bb04d6fda09352947d601d9803abfe22a3aab3420': {}, 'f:ae216383332ba67b5bd071c10948b20bbc11c25619e8493631ba658671760e2b': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '83'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI4MTFkOTc4Ny03NzY5LTQzNGEtYTgyNi1jYmYxZGM2OTQ0MWUiLCJjbHVzdGVyIjoiNGU4YjAxY2EtY2UwYS00MTNmLWJkMmItNDliMGM1NTZjZTkwIiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA5VDE4OjQ2OjA0WiIsImZpbmdlcnByaW50IjoiODExZDk3ODctNzc2OS00MzRhLWE4MjYtY2JmMWRjNjk0NDFlLjZmZDNjODEzNTkyYWZiY2ZmZDViZjQwOGJiMzA4Y2M4Iiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjIsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDlUMTg6NDY6NTBaIiwiZGlnZXN0IjoiNDM2ZjA2OWY1MDU0N2ZjZjgyNmMxMDcxMzMxZDcwNWY3Y2QxNzkxMWZlNzY3MjhlMWU5ZDVlZjg1MWVjNmQ3OSIsInJ1bGVzVmVyc2lvbiI6NX0sImxvb2tzX3VwX3NlY3JldHMiOnRydWV9
      values: eJyNlUFvHDcMhf+KseeiISmRknIreixQFMjRzYGkqHiRrROs1zGKIP+9nHGANolT57Lamd2R3kc+vvl4cD2d7g4vrz4egBhbbwgMs8iEnzFvXx/Oejt/Ob2/0cNPV4cyFxstWuBOEkBOcw6VHgtGnT6kd2ygsFhcbJUyKkxZvnBgD9z2QNG2rSGFozGJksDq2/7Xr/N+rktPd7F9/1bT1Tlu40FPV/StujBhJ9LGPki9SQlH4bm06WIcYtFqnjVKMRylRXQtY9KqnVQA/qtOcFCrtSoLJy8+qa6aUZ0pDyyM2ueKvYnbP87HD3qJ3+Lvba+Wv4rWrgtVt4PNyUYMdqDFUNArYBZSRQ1l8GouUYN69T6k7XqMxtjWKijSqjWoPeHqpuv68Cr8HJfDo77DtO3zxdSLvnj7KOHPewB4LL/NEjhUOWh/4PU3WJNKIeOwmDOmfm2E3+//2pUwwfIaIlnz2XsbEdMrN0TxMUZFGxa9DGLwQi06sZcxCoSAWmx7cF28rasED3DtTWspUp6jenh3nl9iPY1SWl0T2GZ6bKYrv4OClsciz4lYcXkrSgi96ubNle3izjyyEgDT0raaBgqlMbmbl1i7FG99R+loK9ogh8lrITyHcqN3N/FDMBWgMIiKFySQ+Ndur+K0Xh3f3Mb8Nc77KVa6JYSvxdMWgc9RvUBdPc+IiQHaCBUqyMwZbj56X9mrtmpe+u6M7bxtpXwg7TiCCSv38RyRp4bjOnoOwJdYLSzHKR2ipT6NOEtjk+jofSv59/olaM4oK9fZWFrHTB+DFZKz2BtZG+nuPnCwDC9bvCBxOmD72fs+UJP34Tkge13CbANjGMXzA/X+8iPdms5DU57UTKJW8DPKzeW93t097A0PrIUxrNmk1hdsA5D9cXYdukAwKFprNXRVhrSVTOpZoozelVJ3+d6t7w2vHZFLck9odc+M/8U4vXtzvP0RjlUy0kdmRqZY5pR/5ri/P84Pu4KglFNmBpiupmSZnKVkdFXraTey2lzBs/etE/aM0qhS8+/ak6KuPXVNjB8tlw6BYurZOUV/juLy7m08QRElX1I4IXN+fEX0KS8ezsdLbC+9a9hS/fWnfwChGtSQ
      sealed-values: P7DT7q/F1mzKV9aLtWK5ja2YjJQ5pR6m37xMLU1HDDOURcseGk4xolI3g7B+hjbSAa8qkz0S1dUDvagrowMt2PZNEyLn40m4/DbMjpwfipztbyoiiwH/YY/WEoKME36nxIsX9HDYrKtV2uYHyVYjWFU8rXqjzY7IdChAyNJ0S+zJo6PKT5N49nzVmMQJ8UapAMMUkOAygaBndXozctVJgno85ZQ8o0MevmIMxluvEw2WpljZbaG5g3JK7lMf1jt3w24Xm4s01ep6YOOsexF2e8uv0kHv3eDZnytzP5M5p4gHi78/Kt6uN9la6Kh1HjxJK+Uw5eFCHjnyMiMgc7+zMlgI59UyF4jNWcuawmpmg6W2Xh10AmIsEbTnq2RtwXKaq1ksPcE4HzC/9YbUe1f10/ZDKUiUGTjZKTlPeeOJTwmjTdDcvu8U8KS6IMqAhXrKvSGzJY8i1ax2CUFuJFES2x1ecY25EE+SlzCwCFoRYbUVyvG5FgvXc7AIWbdP4dIc2ycdRN17//QAunDkB4QIirtvmXOyLMbknM+qR/vUmjZdJbWaE4j6Bb6D7jV3+1wPzZsy5H/pWTL6IwsNZrOcohL/pespurVF5HlP5u/XNR0AnROXT8ykKZy/MRzXGJDaN8xoYCK7DfohyA58iBs3x5xoHe0UB76DOki547I1/I2Ymd1A3w3tN+weQOh8PUOpTJEMnUArncbe43bm9mUjogiBt/6pzTTBRD1pzv/72GOGhM7Q4+rZpzLAfDpAEjM13ZH8+T06tjlmHCQkc151SFVCerh0zzX4XjDiX4rcTarb/pvgRWKJOurTNczusS0sg4UGoAF4t0CwgMsdRN55NpDDlqlU+JiLnJnLfNH22Etq4UAJAy1jRpfMxFxPcQqS9vwSnCzTwJp5M76ZtPflSBWdygh30GKHe6adDRWdqQUopb7ykjwKwX/ojjJxo/poyFbClK+L1jDR1x5YRw0mHzmjpJ5bNhKab+icvNY9ZX4G9JPf/lXBByNwPiqOxecUyW5qdGvsNt9s4RPbhiyalQLnkuKYiT5KXKktpgRj2sxvWO2ZOiEAXTdTuV1Q3YanoiDSzvL4RWidXi5qUtC4W8nf1eP95zOGgkevqfsXjaXbkQ==
      9d949a893decb1d1105dc28bb04d6fda09352947d601d9803abfe22a3aab3420: eJzVULtuwzAQ+xVDcxw3az6hQ9GpS5DhLDG2Gr0gnYMGgf+9JwE1snboUG3kkToeTw9FyX4gFxuDOnZqJNbzcDuoXaeuNpjKvcaxQg8mQ0xCiSuEyMTiKg3PcH5f5mGO8Vo9KaNf0pTJoHqL9YsjhhkyyNx7ujBy1b0Utco8kEeF3oqFm8XRCNc+/xGURLqpDC60OG7OkqBbAoZPdUUDG6tjYLJBDhR4eijraWp/4ItEj33M0/AZx2O7eIshFrWehckoTJnfo7P6XkdvuEnyVd6u+7PyYuHeBtns3K6Bpyqfxb2BA6NPW7zGlkVrwMD8pvoaagn6f3R//gaFD+RP
      objects: eJztk7FuwzAMRH/F0JyhXbsmS4fCRYxOQQdGPCtKFUqQ5ARG0X+v5CCojX5AhnbjPYrC4UDuPhWxD9l6efXO6lE9Neq5fxN/EbBaNYpCcGMbGbG0HgpgOGT8Jj/zm0nXYbYGKVdWlYl+CDfxYYVr3UFH5EqETqiE9zeVAukrQk+Dm16FA6WJbUE8VhKhvWjrZg5aafdH6Lw+kJjJyRCY5h67RO0ZMVqe2qVMJYPaOT+qr1Vz91zWXnprXijMo0nI2YpJfzWg8mdaLE8unvvBdcsNStlH/Gd0zWiD4Px4giwiuuD+V/b+DbHqa2E=
      ae216383332ba67b5bd071c10948b20bbc11c25619e8493631ba658671760e2b: eJy9VtuSokoW/ZUOo9+cKgFBpCPOQ3JRUUFR8NZ2nEggQe53UDv63yfBsvtUT82ZeZgYXzRXZu5ce690r/zeS0wfWWXR+/Lp6/ceTL0dygsvifG4V5O9f3zqBV5st6MtsnJUtkiESmjDEmL0ey+GEWqnbbP3A88VZe7FrvictVBeeo5nwbJb9NJ+eGkqq58EaaPLE1kAutSh51iRZRHcBQGgygWNzANX3gBl60yWrBNl09VuXDXUlTqtLKsRteN8kZzkS22pQJOWvAaacyzq0lIBwRSQhgSaRjhN5WZ2sVTFtxpFB4yiuwT+JvYd5v7EVB9jPlAxB61oBO0o7jRNFME8OPqYz1b+/Twenye6rrQGIp7XEgH/5sHKMc+xNLSqVegbXLAJzaKOqVJLL8ahKuz0ilxhj+jrJowK68DS1kyQxGvfVq2LnPO6Cv3ZkDvHM+aujOJo7EwUdAgLOLyvjdw9Agpcxe0BEJPdQr9Q2/V1NLJzWSUzUq88uvJtou8dGQ7XQZ7tnDCUBydzM976zsiG7o3MkvWE9Q9Kv++lQKlHYV8LhE09HxCQqxdeWsQUW0zqbDRenOPslmWgGefxfC9nO16mBZK7LcWrqFqThAaxERm0f1uMvaSPjH7OktPhlCCNBX25H/rytcBaJIVZH2x4q8fsPtghQpmHiWTO6ookeXNeL0G+oKeBIZxuBy6FabnmrvTIpjmacmz3lJ7jSrKX63I/5ri1slLT8ORaAmgkAKCKlEnTiC7WaUOsgTYb8EATgbt3FZ5o1bfnmrbHavLaVBCKKdCMCd8oPO+6Oe9KE16zROADhXfV3Wyj8MAZS3gMnrtFV9vz/AZrAfmCowL/Sh013dhyybVyjgm8Ly86UHk3yC6BN+UaAh9fTABY4bsggVRv5my0mCr+fnaOwbKQNVeZLWk4VrPUVhN+VEuHamABR3CjNZPNF3q5bS71IihMf7AaGop5POn7ahayQhGd49TZX+NqQ9jDu64fSs9NRrRlkDbMjAlc5YaCVRWkka+PLD6WR4Q23m5DwO8jdAebWRCc4+loz4ScRefcLKbLNNlUw92OLDNpRq4gE1uWH3rGlb0waJatqKBPkhkzOKHAXEvGwRCEc7wRhNXwSu4uN8PVS4WtG9/eqnEu7taiAA/5wkeJEF76e08xXcO410lS+ae5OQhniQPY+hyPN8QkRWMzA/aFv5mrQNdLasnOV8ExddztnLNFPbbutG0Nrlbq9ONsR6acNdxePD9eH+7neNmfCWyd3vXmjz/Ocdc0JFX8oJG0PeoCiwvq+hbNOKTDsDbNcOMhR5iWRZnMkCUIjmOGhEOP2JFt2SxL2SbFkKzjEAykTMiyHMmxzNDseiBKyzbWUjvacRAVR+02fOC339qaJHxab+QdJvNpIR2fnW1mtTdDkldp5sJdFmvM9nI7wuGe1VO3njN2onF+KNkTyJyCQKL0wyoBCb672XSr0Pge4ns/SwxN1FwgpUoi3xT9koV6OKWCqzowUXNbRcFcb9ajgxrmRd+lAVLXInOfZkTlovAcW8NJMpSLSAhDDe5czvWmlVE16QWk0UnzDqv3Vf0wjzblMHG9zh2gHXnxl88U/EwSn9faUUjN42ydEFQxep3RTDXO0Ci9m6heg2sE63rla8nufl+Tr0N3Z6RXU2jDlUmAunAjG0HOZIkX2qGtF5oluBfOGTIvNmuaJEMyBCKodkOT5J2skh5qlBDcF1rm9X5g6/nYvX76VImunYRUZ1NPUxOS2PFcBab/4mswjpMSljhY643f201PqytQWWKTKz48FqZpMfjNOXEc5FTh9gP7/LtjyiRHD1NNkdWtzlEaYjNtl5ItjkLs3UnezUWwtC5LaKKweERO0zZKg8yOJ16c156F1HfRWwVQlIYPf/7+nlv4N8GejKwkLqEX4/wfLwgvgm4XH10hjotek9wd4N1fuoo8U4vwlt6Pb12oOgmrCAkh9CL9jcpbrA/fGY4X4vl3HKBloaJQEvuxsbdB0N7nXolWsYV63/DSHBVJlVuoeKtiVqGifAzaOrxRJqftTfrx4PVf6CpiNZJbhOL/KGuv8KKqzcwe5Jjc7QU6JWpl6xGPXJ7ZdQX+Xyn+75X9nV6ehOGDQA5j85B1HP4P8uNaY9jK7W77t7clRQqtx5sSObAKu+oW3evzT8dDof3g9HiPDvC7szu5ze31/XOzC9jhP93gF/TW0v8K3N6Nn43uF/LsVb+Qt2b09RsuytdvLfzrTgzaanXU2mq9PsV4fQrx+hcRXn8K8AzVVjmFRdGe8LMz4DT+dPDf1nPjPx8FaaccGBboxz8Bl1DLxw==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: p3joy6phhbmpdlyjulnubgp74ouddwhmdlm2yn3p44xdafdcmpma}
      annotations: {component-operator.cs.sap.com/owner-id: 4e8b01ca-ce0a-413f-bd2b-49b0c556ce90/default/app, component-operator.cs.sap.com/digest: 12f67c788f4a3477df8a7255847910d4150e400fb39d6bb5802686524d70dc59}
      namespace: default
      uid: 5edf0354-77c9-480e-a4f1-b0604efe1942
      creationTimestamp: '2027-01-09T18:46:28Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T18:46:28Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:certificate': {}, 'f:hashed': {}, 'f:kept': {}, 'f:key': {}, 'f:login': {}, 'f:token': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '30'
    data:
      certificate: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSURBekNDQWV1Z0F3SUJBZ0lSQU1TZkZMN2ZtcUdPVjh1dzJ4MlpPY2N3RFFZSktvWklodmNOQVFFTEJRQXcKRFRFTE1Ba0dBMVVFQXd3Q1pHSXdIaGNOTWpjd01UQTVNVGcwTVRBMFdoY05Namd3TVRBNU1UZzBOakEwV2pBTgpNUXN3Q1FZRFZRUUREQUprWWpDQ0FTSXdEUVlKS29aSWh2Y05BUUVCQlFBRGdnRVBBRENDQVFvQ2dnRUJBT2ZiCkUzY3VPbGpVOWtSbGJzdm4ydFFwaFVYdXNkcHhlZ0NXZTR4Umxtc2NYNzRjSENFRHgrZE5jaElyQlROYWpIMzkKSDV6TTZubThmRk1lWGxzYTN6UFVyZ1lBMkF4RFNYQTBGVktUaDJTUHg2NmRySU4xcTFUdWk0dWpkMCtpWTU5dwpJSFZmbGxJL1piUjhTamY2ZGFneTFxb1BGN2pYTSsraXBBTXY2bCtRa0NSdkovMGE5dktpcHNuMjdzRnZxNjhLCnF5cXFBdzhybkpXSXFWQkk0QzE5eUxEeEROY0ZvNEFuVW1VNGp5SzhpbytlVStyNzFHM0cwMVVLNGh6WCtJeHMKRG9zYnZYZGF5djg3V2tWZTBNSmxvRWJIdnUxMUJiSnZMQXJLNEdrVUNaeVg5cGFwdFA5eDQ2ZDQ5NDJmZGdacAp1RWRMUHRXODk5UE1PTnBsWmdjQ0F3RUFBYU5lTUZ3d0RnWURWUjBQQVFIL0JBUURBZ1dnTUIwR0ExVWRKUVFXCk1CUUdDQ3NHQVFVRkJ3TUJCZ2dyQmdFRkJRY0RBakFNQmdOVkhSTUJBZjhFQWpBQU1CMEdBMVVkRGdRV0JCUjkKYUJzOTJrangyWVFUVVM5b3h1ZllvYXpMaFRBTkJna3Foa2lHOXcwQkFRc0ZBQU9DQVFFQXBUd0o3bUtHTWpXSApBTHNJUWdNSEw0YThOcXBkTm9CNnZFWHUvY0FmQ2dtUDVxSktUdFN3aHZLa3Niai9PM1VNYllaVFd1SGw3Q3NtCnBmV3hudVIwZDN6VFRYdGlnbzY0Y1UxZGFxVUZhT3JVTTdqWENFNmpUNmNCbkk2MFE4U1NsQUJXbWV6QVJIa2sKRzZXNWw5YzRyOUhuNHRwb1J1M1ZWMXRxRUgxT2E1bmNjamxpVXg3aDVlSHFPMmsrMTFxNS9aZWtiUEVVWFVDQwpSQ0NPM3gxVmh5VWdUdE03dndqZFNObnJEVlBEQ2FYcktqZW9DbGgrV2lNYmdVVXp2b291alpKYi9sSG9mQTd2CjhSMEZwZThicUFkaEJ5Yk9rVFR0Mkw3Sk9rWXBmZ1NKOWREVG5jejRkYy94Y3BmK25xVjFwOWMzU2hpam5QWHoKTCtIQzd2cHpUdz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
      hashed: NDVmMWY1N2Q0NTk4MzkwYmNjMmI1MzcwMDk5NTMwZjQ2NzZkY2Q3NzJkYjI1MTdmZjA1YTJiYTc3OTE5NzUzYg==
      kept: TFFZZG5rbXNZUXkz
      key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU9wcWdhVnFuUTVTaHlZYTNXN1RwZ3ZKNWRvUTlqbEVkRmE1WmtrRTJUWE9vQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFcE1vSXlNVGhxbFRsRzJreE4vYmV3eU9ta0pUd1A2WE5scnMrZzRBZU5QRDV6R3EwdWdlbApjM0ZvM0lzbUNsbFFhVmc5Z2lHdVV1d3BoQXBtWlFpWE93PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
      login: YWRtaW46JDJhJDEwJFBRWUNwYllIUG8wMnM2Lkg0NXU4cWU2cHpiZXZQQXhtYXZ2T2pRb1Z6elAxLjNnVlVweGJD
      token: NmRlYTliNzAtNGY0Yy00NzA5LTlmMzUtZDdiYjE1MTUwZTAy
      word: RVRsUTJDa3pLUXFp
    type: Opaque
  statefulsets.apps:
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 4e8b01ca-ce0a-413f-bd2b-49b0c556ce90/default/app, component-operator.cs.sap.com/digest: 4c9405fe5959a1923295d8d93382a52671ad2a6740145f1b817795f16c2fbceb}
      name: store
      labels: {component-operator.cs.sap.com/owner-id: p3joy6phhbmpdlyjulnubgp74ouddwhmdlm2yn3p44xdafdcmpma}
      namespace: default
      uid: 0477dbec-b8a5-448c-8efe-310516dae227
      creationTimestamp: '2027-01-09T18:46:28Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-09T18:46:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:serviceName': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}, 'f:volumeClaimTemplates': {}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-09T18:46:28Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:currentReplicas': {}, 'f:currentRevision': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updateRevision': {}, 'f:updatedReplicas': {}}}, subresource: status}]
      resourceVersion: '34'
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      serviceName: store
      template: {metadata: {labels: {app: web}}, spec: {containers: [{image: 'example.org/app:1', name: main}]}}
      volumeClaimTemplates: [{metadata: {name: files}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeMode: Filesystem}, apiVersion: v1, kind: PersistentVolumeClaim, status: {phase: Pending}}]
      persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
      podManagementPolicy: OrderedReady
      revisionHistoryLimit: 10
      updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
    status:
      observedGeneration: 1
      replicas: 1
      availableReplicas: 1
      readyReplicas: 1
      currentReplicas: 1
      updatedReplicas: 1
      currentRevision: store-7a65925de7
      updateRevision: store-7a65925de7
