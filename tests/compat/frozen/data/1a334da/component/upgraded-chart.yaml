# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:16.216832+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 5f2ca5a2-edc6-47ff-b884-faf5104dc79a
      creationTimestamp: '2027-01-05T17:12:11Z'
      generation: 2
      resourceVersion: '55'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:13Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/announce.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/migrate.yaml': {}, 'f:templates/settings.yaml': {}, 'f:templates/setup.yaml': {}, 'f:templates/store.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:13Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  token: {{ uuidv4 | quote }}\n  hashed: {{ randAlphaNum 12 | sha256sum | quote }}\n  key: {{ genPrivateKey \"ecdsa\" | quote }}\n  certificate: {{ (genSelfSignedCert \"db\" nil nil 365).Cert | quote }}\n  login: {{ htpasswd \"admin\" \"secret\" | quote }}\n  kept: {{ lookup \"v1\" \"Secret\" \"default\" \"db\" | dig \"data\" \"kept\" (randAlphaNum 12 | b64enc) | b64dec | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      annotations: {rollme: 'r{{ randAlpha 5 }}'}\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n", templates/store.yaml: "apiVersion: apps/v1\nkind: StatefulSet\nmetadata:\n  annotations: {}\n  name: store\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  serviceName: store\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n  volumeClaimTemplates:\n  - metadata:\n      name: files\n    spec:\n      accessModes:\n      - ReadWriteOnce\n      resources:\n        requests:\n          storage: 1Gi\n", templates/setup.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-install\n    simulated/ready-after: 0s\n  name: setup\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n", templates/migrate.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-upgrade\n    simulated/ready-after: 0s\n  name: migrate\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n", templates/announce.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: post-install,post-upgrade\n    helm.sh/hook-delete-policy: hook-succeeded\n    simulated/ready-after: 0s\n  name: announce\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n", templates/settings.yaml: "apiVersion: v1\ndata:\n  text: '2'\nkind: ConfigMap\nmetadata:\n  annotations: {}\n  name: settings\n"}
    status:
      observedGeneration: 2
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--ce5377538f6c2c9371887b9df1de35a7684305683da8284a301e47c919e623e9
      uid: 229e2f90-fe78-420e-9d42-e3bcb5b6ecf1
      creationTimestamp: '2027-01-05T17:12:11Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:11Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/announce.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/migrate.yaml': {}, 'f:templates/settings.yaml': {}, 'f:templates/setup.yaml': {}, 'f:templates/store.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: ce5377538f6c2c9371887b9df1de35a7684305683da8284a301e47c919e623e9
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  token: {{ uuidv4 | quote }}\n  hashed: {{ randAlphaNum 12 | sha256sum | quote }}\n  key: {{ genPrivateKey \"ecdsa\" | quote }}\n  certificate: {{ (genSelfSignedCert \"db\" nil nil 365).Cert | quote }}\n  login: {{ htpasswd \"admin\" \"secret\" | quote }}\n  kept: {{ lookup \"v1\" \"Secret\" \"default\" \"db\" | dig \"data\" \"kept\" (randAlphaNum 12 | b64enc) | b64dec | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      annotations: {rollme: 'r{{ randAlpha 5 }}'}\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n", templates/store.yaml: "apiVersion: apps/v1\nkind: StatefulSet\nmetadata:\n  annotations: {}\n  name: store\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  serviceName: store\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n  volumeClaimTemplates:\n  - metadata:\n      name: files\n    spec:\n      accessModes:\n      - ReadWriteOnce\n      resources:\n        requests:\n          storage: 1Gi\n", templates/setup.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-install\n    simulated/ready-after: 0s\n  name: setup\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n", templates/migrate.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-upgrade\n    simulated/ready-after: 0s\n  name: migrate\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n", templates/announce.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: post-install,post-upgrade\n    helm.sh/hook-delete-policy: hook-succeeded\n    simulated/ready-after: 0s\n  name: announce\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n", templates/settings.yaml: "apiVersion: v1\ndata:\n  text: '1'\nkind: ConfigMap\nmetadata:\n  annotations: {}\n  name: settings\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--325cc7e7de96507a31f1b0d077af8f74ca703f29d3da96f9bd820307aa755bf9
      uid: 21badc00-ce2f-49e2-a724-708587af42bc
      creationTimestamp: '2027-01-05T17:12:13Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:13Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/announce.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/migrate.yaml': {}, 'f:templates/settings.yaml': {}, 'f:templates/setup.yaml': {}, 'f:templates/store.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '56'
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
      uid: ac253c3a-2a57-4322-a7bf-c8661aea1e19
      creationTimestamp: '2027-01-05T17:12:11Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:11Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:14Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '84'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169134574-94df96668e75df85}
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
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:12:13Z', digest: 436f069f50547fcf826c1071331d705f7cd17911fe76728e1e9d5ef851ec6d79, processingDigest: 89af2d3984e15a7ebd3f8e9114184abba27a3e83ac589312f504d8fb9a56f481, rulesVersion: 1}
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, message: All objects are ready (4), lastTransitionTime: '2027-01-05T17:12:14Z'}]
      keyFingerprint: ac253c3a-2a57-4322-a7bf-c8661aea1e19.e5e02eb872a240ac6c767ccb430ee6c5
      cluster: local
      clusterID: 5bdf5470-9473-45df-b567-80624bcb6df6
      lastObservedAt: '2027-01-05T17:12:14.849Z'
      inventory: [{group: apps, version: v1, kind: StatefulSet, namespace: default, name: store, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 4c9405fe5959a1923295d8d93382a52671ad2a6740145f1b817795f16c2fbceb, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:13.734817Z'}, {group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 2fa186ea6927e97677615c512d614049d6f43cd783ee48a0f82d5605b7c8ba0e, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:14.433769Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 814ed1d1668fc6bcf0f8d4581deab946aeca53cd2b587b7e2495fdd8b2296589, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:13.734817Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: settings, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ff5ae65a7402d49cf2222aad4fa2cb6f1b48dc94e729a8a3f871da62fc9df87a, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:14.433769Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: setup, adoptionPolicy: IfUnowned, reconcilePolicy: Once, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: __once__, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:13.651391Z', hook: {id: 0e704f8f7286194b, event: pre-install, operation: 1, manifest: 31e9f46e047e77b5, result: Succeeded}}, {group: batch, version: v1, kind: Job, namespace: default, name: announce, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: 101, deleteOrder: 0, digest: b42374c0260f1e30c62f7ce0bbf28dec9f84893a4d5ecbe9f9abe29a4c83d51a, phase: Completed, lastAppliedAt: '2027-01-05T17:12:14.501456Z', hook: {id: 2498697f85112c20, event: post-upgrade, operation: 2, manifest: b42374c0260f1e30, result: Succeeded}}, {group: batch, version: v1, kind: Job, namespace: default, name: migrate, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 6d0439471e4e4f4dcf2e4ee34199fb79233d0517bfe399e59f3d1f0f0a99ea57, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:14.345422Z', hook: {id: be77482166663b19, event: pre-upgrade, operation: 2, manifest: 6d0439471e4e4f4d, result: Succeeded}}]
      existingObjects: {digest: f4b01e81892dd101c7141756a058ae2d, since: '2027-01-05T17:12:13.749770Z'}
      appliedGeneration: 1
      lastAppliedDigest: 325cc7e7de96507a31f1b0d077af8f74ca703f29d3da96f9bd820307aa755bf9
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:12:14Z'
      revisedAt: '2027-01-05T17:12:13Z'
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 5bdf5470-9473-45df-b567-80624bcb6df6/default/app, component-operator.cs.sap.com/digest: ff5ae65a7402d49cf2222aad4fa2cb6f1b48dc94e729a8a3f871da62fc9df87a}
      name: settings
      labels: {component-operator.cs.sap.com/owner-id: 2dsxgatnupd3a2l3c5jpl6wxn7f5t3legq7x3ihyqzknqhtnt3lq}
      namespace: default
      uid: 2bea1c87-edd2-4308-8ed5-817b61d567c2
      creationTimestamp: '2027-01-05T17:12:13Z'
      resourceVersion: '68'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:14Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      text: '2'
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 5bdf5470-9473-45df-b567-80624bcb6df6/default/app, component-operator.cs.sap.com/digest: 2fa186ea6927e97677615c512d614049d6f43cd783ee48a0f82d5605b7c8ba0e}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: 2dsxgatnupd3a2l3c5jpl6wxn7f5t3legq7x3ihyqzknqhtnt3lq}
      namespace: default
      uid: 8c43056f-43eb-444c-9d0c-24688949bbe8
      creationTimestamp: '2027-01-05T17:12:13Z'
      generation: 2
      resourceVersion: '71'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:12:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:annotations': {'f:rollme': {}}, 'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:12:14Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template: {metadata: {annotations: {rollme: rNsQby}, labels: {app: web}}, spec: {containers: [{image: 'example.org/app:1', name: main}]}}
      progressDeadlineSeconds: 600
    status:
      observedGeneration: 2
      replicas: 1
      updatedReplicas: 1
      readyReplicas: 1
      availableReplicas: 1
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:12:13Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:12:13Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-install, simulated/ready-after: 0s, component-operator.cs.sap.com/hook-run: 0e704f8f7286194b, component-operator.cs.sap.com/owner-id: 5bdf5470-9473-45df-b567-80624bcb6df6/default/app, component-operator.cs.sap.com/digest: __once__}
      name: setup
      labels: {component-operator.cs.sap.com/owner-id: 2dsxgatnupd3a2l3c5jpl6wxn7f5t3legq7x3ihyqzknqhtnt3lq}
      namespace: default
      uid: 7ac4ba11-42f9-4280-bc61-046e940a139c
      creationTimestamp: '2027-01-05T17:12:13Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:12:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:12:13Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {'k:{"type":"Complete"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"SuccessCriteriaMet"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:startTime': {}, 'f:succeeded': {}}}, subresource: status}]
      resourceVersion: '30'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:12:13Z'
      completionTime: '2027-01-05T17:12:13Z'
      succeeded: 1
      conditions: [{type: SuccessCriteriaMet, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:12:13Z'}, {type: Complete, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:12:13Z'}]
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-upgrade, simulated/ready-after: 0s, component-operator.cs.sap.com/hook-run: be77482166663b19, component-operator.cs.sap.com/owner-id: 5bdf5470-9473-45df-b567-80624bcb6df6/default/app, component-operator.cs.sap.com/digest: 6d0439471e4e4f4dcf2e4ee34199fb79233d0517bfe399e59f3d1f0f0a99ea57}
      name: migrate
      labels: {component-operator.cs.sap.com/owner-id: 2dsxgatnupd3a2l3c5jpl6wxn7f5t3legq7x3ihyqzknqhtnt3lq}
      namespace: default
      uid: ef03e6a8-ecb9-4219-be2c-10f28548ed45
      creationTimestamp: '2027-01-05T17:12:14Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:12:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:12:14Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {'k:{"type":"Complete"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"SuccessCriteriaMet"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:startTime': {}, 'f:succeeded': {}}}, subresource: status}]
      resourceVersion: '67'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:12:14Z'
      completionTime: '2027-01-05T17:12:14Z'
      succeeded: 1
      conditions: [{type: SuccessCriteriaMet, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:12:14Z'}, {type: Complete, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:12:14Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-ac253c3a-2a57-4322-a7bf-c8661aea1e19
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ac253c3a-2a57-4322-a7bf-c8661aea1e19}]
      uid: cb9e9e43-6d00-4129-ae56-18a14894d8d7
      creationTimestamp: '2027-01-05T17:12:11Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"ac253c3a-2a57-4322-a7bf-c8661aea1e19"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-a7cd34baff51138e
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 59f19395864b0ccf}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/StatefulSet/store}
      ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: store, uid: 61d9e880-6dd0-4567-92fd-e5828d8aa13d}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ac253c3a-2a57-4322-a7bf-c8661aea1e19}]
      uid: 15d56d81-f126-402c-8b62-32c040a588c1
      creationTimestamp: '2027-01-05T17:12:13Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"61d9e880-6dd0-4567-92fd-e5828d8aa13d"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"ac253c3a-2a57-4322-a7bf-c8661aea1e19"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '39'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-11cd7c6a162e8a9c
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 59f19395864b0ccf}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 8c43056f-43eb-444c-9d0c-24688949bbe8}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ac253c3a-2a57-4322-a7bf-c8661aea1e19}]
      uid: 49b5ab04-f969-40ce-9410-f637bfca2be1
      creationTimestamp: '2027-01-05T17:12:13Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"8c43056f-43eb-444c-9d0c-24688949bbe8"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"ac253c3a-2a57-4322-a7bf-c8661aea1e19"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '40'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: dd09e5a1-5a2a-4d4d-a5a7-d8d2ef5ea822
      creationTimestamp: '2027-01-05T17:12:10Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 5bdf5470-9473-45df-b567-80624bcb6df6
      creationTimestamp: '2027-01-05T17:12:10Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 83e0b6b8-5a65-4f0b-bb1b-2ac58af1b247
      creationTimestamp: '2027-01-05T17:12:10Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 86a6580b-bb9a-4f7a-add5-94b54a19bcc9
      creationTimestamp: '2027-01-05T17:12:11Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:11Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: tdnNLAS2tVHI8XeAzKw9qlUKPNu1AhQDG3B0Le8MQHQ=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 2dsxgatnupd3a2l3c5jpl6wxn7f5t3legq7x3ihyqzknqhtnt3lq}
      annotations: {component-operator.cs.sap.com/owner-id: 5bdf5470-9473-45df-b567-80624bcb6df6/default/app, component-operator.cs.sap.com/digest: 814ed1d1668fc6bcf0f8d4581deab946aeca53cd2b587b7e2495fdd8b2296589}
      namespace: default
      uid: cb50e1f9-5388-40aa-9096-da45566b2e91
      creationTimestamp: '2027-01-05T17:12:13Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:13Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:certificate': {}, 'f:hashed': {}, 'f:kept': {}, 'f:key': {}, 'f:login': {}, 'f:token': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '31'
    data:
      certificate: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSURBekNDQWV1Z0F3SUJBZ0lSQUtRRVNaeTgwSnZnVWR0NUE1TVZaSUV3RFFZSktvWklodmNOQVFFTEJRQXcKRFRFTE1Ba0dBMVVFQXd3Q1pHSXdIaGNOTWpjd01UQTFNVGN3TnpFeFdoY05Namd3TVRBMU1UY3hNakV4V2pBTgpNUXN3Q1FZRFZRUUREQUprWWpDQ0FTSXdEUVlKS29aSWh2Y05BUUVCQlFBRGdnRVBBRENDQVFvQ2dnRUJBTHFjCmtYTHV0RnkyWmEwSHNJYWVwcElNNzNNekcvc2pxY2E1eDVTaUh5UFN2em84UE5GbGJTL1ROSFdTbzNxT0NCVUkKNGpPdjluMXJBdjdhcHJnajR0UkZ2UXJxSkNMVDI5MThWczdQWmV5eHhCR2Q2Z2QxQWVQWkZBU0pDd3ZIQmV1KwpnU1Y3Q1dsNmcxUjAvNHNGb1gwNzlNZUs1WlpIRnBmY3FqL3g2S3J2Vy9vcUdMeG9pN2d0V0h4RERPZ1ZOVU5lCjlYVUc0QmxDcnIyYjlKMTMxOWQyUEZkMDN6bmhSRzR4NlN0WU9tcGVqZ244d0ZITExUajIrWWo1dDhZYkhXK08KbWNiVi9zSWorL2hWUDBoektORXFyQ3NxcUpDOWw3amRwSVJTU3c0U3NoU3JWS2NCUmRxZlhodFVFeUdmUjNacgp5Z01YdDVWSjhPUG5zdnAzMUxjQ0F3RUFBYU5lTUZ3d0RnWURWUjBQQVFIL0JBUURBZ1dnTUIwR0ExVWRKUVFXCk1CUUdDQ3NHQVFVRkJ3TUJCZ2dyQmdFRkJRY0RBakFNQmdOVkhSTUJBZjhFQWpBQU1CMEdBMVVkRGdRV0JCUzkKczY5YVZ6U0ppejlvYUNGRFUwQk1xS093ZWpBTkJna3Foa2lHOXcwQkFRc0ZBQU9DQVFFQXBKTjN6R2J0cmZGZApkVEx3NjNGc1J3Y0RudzRMNWtUdnpINjhkck1XZS9kVnBvOUc1VXFxVCttTjBZV1lKSm1Samd3YmJNVmRQaHloCnZwbHFpaWFtZkI2WjBuKzQzdkRUOFYvR09RdFhMTmdQOGYrNDhoc0VvbjNIWS9uVVRBcGRiRjJYMURIdkthMVIKS1g0RGx4TDd5Z1pPcnZoYkt5bmNnSWNtY1hWQWZYWXVacXJFQVRFcEF6NGtxR1I1TkdwK1UxdUNDNXIveW5DTwp1RkdsM08vZHpuclFmR2dGN1hpZTIzenRCVXF1c0JvMnhYT2RSWXgxWXRvUHdab28zRXk3UUFRaWx6RS9nWEpPCjc3R2hEUjZiYVpPbWNxZjgyc0JyZSswVnZFMlB6NEJ1WW4rb1FTMVFsbnQxM1g4UFoyZEgvZkFUaHNqc2FuWm4KWUl2Yk14RGpYdz09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
      hashed: ZDM4OGFmMTA1NDhjZjQ4N2JlMmYyYzk0YzJiNDg4Y2ZjODEyZDIwZTkyYTFhYzcwZDI3ODkwY2IxZmEyM2M1Ng==
      kept: VmU5bUxTMENwaDVN
      key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUxHbFdXVWhFNGlJa0w4a2hwdFZXR0lsWm9mTVJJYjdnZ3R1L05nMG40R0NvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFSnVsckgzNG1pR05WZGtwUHdIbkpPMVRkaVFWblFDbFRJYzZsdTI0ci82ZXZCZ0NrdGdPcApKYVRKTndIUG9jT2Z6R1d3MS9YZ1VSbWwzOW51WjhBcGx3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
      login: YWRtaW46JDJhJDEwJElucWRhdVUxUm5QajBsZFM0Y2xTYWVmR0ZXOURpLlRNaE9rd29MNDVUc3ZwSFBkandRcy9x
      token: ZTM4NDAyMGItM2FjYy00MjMxLTkxMjMtODBhZWFmMjcxYWZm
      word: bUNPUmlwczRwMXdN
    type: Opaque
  statefulsets.apps:
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 5bdf5470-9473-45df-b567-80624bcb6df6/default/app, component-operator.cs.sap.com/digest: 4c9405fe5959a1923295d8d93382a52671ad2a6740145f1b817795f16c2fbceb}
      name: store
      labels: {component-operator.cs.sap.com/owner-id: 2dsxgatnupd3a2l3c5jpl6wxn7f5t3legq7x3ihyqzknqhtnt3lq}
      namespace: default
      uid: 61d9e880-6dd0-4567-92fd-e5828d8aa13d
      creationTimestamp: '2027-01-05T17:12:13Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:12:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:serviceName': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}, 'f:volumeClaimTemplates': {}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:12:13Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:currentReplicas': {}, 'f:currentRevision': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updateRevision': {}, 'f:updatedReplicas': {}}}, subresource: status}]
      resourceVersion: '35'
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
