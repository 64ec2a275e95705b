# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:42.866380+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 4954a821-e397-4ba5-805a-66dc159d9734
      creationTimestamp: '2027-01-05T17:12:38Z'
      generation: 2
      resourceVersion: '48'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:41Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/announce.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/migrate.yaml': {}, 'f:templates/settings.yaml': {}, 'f:templates/setup.yaml': {}, 'f:templates/store.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 80d56fab-ae57-4f59-9df1-8e311064b7b4
      creationTimestamp: '2027-01-05T17:12:38Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/announce.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/migrate.yaml': {}, 'f:templates/settings.yaml': {}, 'f:templates/setup.yaml': {}, 'f:templates/store.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: d941c060-1677-44a8-9626-9971e331f0b5
      creationTimestamp: '2027-01-05T17:12:41Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:41Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/announce.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/migrate.yaml': {}, 'f:templates/settings.yaml': {}, 'f:templates/setup.yaml': {}, 'f:templates/store.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '47'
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
      uid: 46b9c843-14df-46a3-9702-832ea0627eff
      creationTimestamp: '2027-01-05T17:12:38Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '69'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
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
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:12:41Z', digest: 436f069f50547fcf826c1071331d705f7cd17911fe76728e1e9d5ef851ec6d79, processingDigest: 89af2d3984e15a7ebd3f8e9114184abba27a3e83ac589312f504d8fb9a56f481}
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, message: All objects are ready (4), lastTransitionTime: '2027-01-05T17:12:41Z'}]
      keyFingerprint: 46b9c843-14df-46a3-9702-832ea0627eff.50b9360d1ece4fe45a1b121be4a26a4e
      cluster: local
      clusterID: 96f91905-f64c-4552-ba20-bffffb2e6c6f
      lastObservedAt: '2027-01-05T17:12:41.547Z'
      inventory: [{group: apps, version: v1, kind: StatefulSet, namespace: default, name: store, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 4c9405fe5959a1923295d8d93382a52671ad2a6740145f1b817795f16c2fbceb, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:40.924462Z'}, {group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 0e91d92206c0b256e206dd34473a5e52f1b05c9fa229bcfa5fd90a9d9163d7b3, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:40.924462Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6170157f2fd4aa4588bc5a582f6aeb1ddcafbab20393d89d1a65ed95aff251ad, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:40.924462Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: settings, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ff5ae65a7402d49cf2222aad4fa2cb6f1b48dc94e729a8a3f871da62fc9df87a, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:41.460396Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: setup, adoptionPolicy: IfUnowned, reconcilePolicy: Once, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: __once__, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:40.861787Z', hook: {id: 7b7da972d842f893, event: pre-install, operation: 1, manifest: 31e9f46e047e77b5, result: Succeeded}}, {group: batch, version: v1, kind: Job, namespace: default, name: announce, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: 101, deleteOrder: 0, digest: b42374c0260f1e30c62f7ce0bbf28dec9f84893a4d5ecbe9f9abe29a4c83d51a, phase: Completed, lastAppliedAt: '2027-01-05T17:12:41.485083Z', hook: {id: 77525de4bce37c47, event: post-upgrade, operation: 2, manifest: b42374c0260f1e30, result: Succeeded}}, {group: batch, version: v1, kind: Job, namespace: default, name: migrate, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 6d0439471e4e4f4dcf2e4ee34199fb79233d0517bfe399e59f3d1f0f0a99ea57, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:41.393596Z', hook: {id: e5bb5684bd24ea19, event: pre-upgrade, operation: 2, manifest: 6d0439471e4e4f4d, result: Succeeded}}]
      appliedGeneration: 1
      lastAppliedDigest: 325cc7e7de96507a31f1b0d077af8f74ca703f29d3da96f9bd820307aa755bf9
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:12:41Z'
      revisedAt: '2027-01-05T17:12:41Z'
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 96f91905-f64c-4552-ba20-bffffb2e6c6f/default/app, component-operator.cs.sap.com/digest: ff5ae65a7402d49cf2222aad4fa2cb6f1b48dc94e729a8a3f871da62fc9df87a}
      name: settings
      labels: {component-operator.cs.sap.com/owner-id: 2zuj64tnpxgh4ayi7k4xhuo46gqzxqkeb6zbb23vhgixtradboja}
      namespace: default
      uid: bf9a0d72-a245-42e7-9d5f-756453c00757
      creationTimestamp: '2027-01-05T17:12:40Z'
      resourceVersion: '59'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:41Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      text: '2'
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 96f91905-f64c-4552-ba20-bffffb2e6c6f/default/app, component-operator.cs.sap.com/digest: 0e91d92206c0b256e206dd34473a5e52f1b05c9fa229bcfa5fd90a9d9163d7b3}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: 2zuj64tnpxgh4ayi7k4xhuo46gqzxqkeb6zbb23vhgixtradboja}
      namespace: default
      uid: c81441f5-8891-47bb-a0f7-cc4508494979
      creationTimestamp: '2027-01-05T17:12:40Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:12:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:annotations': {'f:rollme': {}}, 'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:12:40Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
      resourceVersion: '34'
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template: {metadata: {annotations: {rollme: rOXOzr}, labels: {app: web}}, spec: {containers: [{image: 'example.org/app:1', name: main}]}}
      progressDeadlineSeconds: 600
    status:
      observedGeneration: 1
      replicas: 1
      updatedReplicas: 1
      readyReplicas: 1
      availableReplicas: 1
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:12:40Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:12:40Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-install, simulated/ready-after: 0s, component-operator.cs.sap.com/hook-run: 7b7da972d842f893, component-operator.cs.sap.com/owner-id: 96f91905-f64c-4552-ba20-bffffb2e6c6f/default/app, component-operator.cs.sap.com/digest: __once__}
      name: setup
      labels: {component-operator.cs.sap.com/owner-id: 2zuj64tnpxgh4ayi7k4xhuo46gqzxqkeb6zbb23vhgixtradboja}
      namespace: default
      uid: 96abe30f-5948-4083-93ba-40302b7d6c2f
      creationTimestamp: '2027-01-05T17:12:40Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:12:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:12:40Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {'k:{"type":"Complete"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"SuccessCriteriaMet"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:startTime': {}, 'f:succeeded': {}}}, subresource: status}]
      resourceVersion: '28'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:12:40Z'
      completionTime: '2027-01-05T17:12:40Z'
      succeeded: 1
      conditions: [{type: SuccessCriteriaMet, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:12:40Z'}, {type: Complete, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:12:40Z'}]
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-upgrade, simulated/ready-after: 0s, component-operator.cs.sap.com/hook-run: e5bb5684bd24ea19, component-operator.cs.sap.com/owner-id: 96f91905-f64c-4552-ba20-bffffb2e6c6f/default/app, component-operator.cs.sap.com/digest: 6d0439471e4e4f4dcf2e4ee34199fb79233d0517bfe399e59f3d1f0f0a99ea57}
      name: migrate
      labels: {component-operator.cs.sap.com/owner-id: 2zuj64tnpxgh4ayi7k4xhuo46gqzxqkeb6zbb23vhgixtradboja}
      namespace: default
      uid: 3d3f45ff-594f-49bf-a01e-43490d281418
      creationTimestamp: '2027-01-05T17:12:41Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:12:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:12:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {'k:{"type":"Complete"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"SuccessCriteriaMet"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:startTime': {}, 'f:succeeded': {}}}, subresource: status}]
      resourceVersion: '58'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:12:41Z'
      completionTime: '2027-01-05T17:12:41Z'
      succeeded: 1
      conditions: [{type: SuccessCriteriaMet, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:12:41Z'}, {type: Complete, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:12:41Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-46b9c843-14df-46a3-9702-832ea0627eff
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 46b9c843-14df-46a3-9702-832ea0627eff}]
      uid: b3a9ac1f-d6b5-4258-8111-9710e6dab077
      creationTimestamp: '2027-01-05T17:12:38Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"46b9c843-14df-46a3-9702-832ea0627eff"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 6a8e4e2f-d010-4264-b3df-f791b7e3c40c
      creationTimestamp: '2027-01-05T17:12:36Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 96f91905-f64c-4552-ba20-bffffb2e6c6f
      creationTimestamp: '2027-01-05T17:12:36Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: ea777f68-4b05-40da-bbf9-cc256b8c8b20
      creationTimestamp: '2027-01-05T17:12:36Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 2e2298c4-4809-41ac-b56a-caedc30932a9
      creationTimestamp: '2027-01-05T17:12:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:39Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: 0XUQLtnjudSWAyLZJjVfNrOpgSW72etvsZkXHDc5YI8=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 2zuj64tnpxgh4ayi7k4xhuo46gqzxqkeb6zbb23vhgixtradboja}
      annotations: {component-operator.cs.sap.com/owner-id: 96f91905-f64c-4552-ba20-bffffb2e6c6f/default/app, component-operator.cs.sap.com/digest: 6170157f2fd4aa4588bc5a582f6aeb1ddcafbab20393d89d1a65ed95aff251ad}
      namespace: default
      uid: 3c7d48c1-4a36-4d50-b5f2-2416c7c9e0ef
      creationTimestamp: '2027-01-05T17:12:40Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:40Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:certificate': {}, 'f:hashed': {}, 'f:kept': {}, 'f:key': {}, 'f:login': {}, 'f:token': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '29'
    data:
      certificate: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSURBekNDQWV1Z0F3SUJBZ0lSQUxrSlM4cXpzeHFjMDNZaktMQnRCS3N3RFFZSktvWklodmNOQVFFTEJRQXcKRFRFTE1Ba0dBMVVFQXd3Q1pHSXdIaGNOTWpjd01UQTFNVGN3TnpNNFdoY05Namd3TVRBMU1UY3hNak00V2pBTgpNUXN3Q1FZRFZRUUREQUprWWpDQ0FTSXdEUVlKS29aSWh2Y05BUUVCQlFBRGdnRVBBRENDQVFvQ2dnRUJBTU54CnNKTVZxWk1XVmxFTGNwU0hXa2pRV0d3U1krc2ZLQVJDSzJ0Slp0N1JUS1Bwa2NqeEQrM0hlOGhRMXlzb3NMZXEKeDFrbTNCRkhYeVQ1Q2lET0Y4a3R1Ylk1dnFnTW00RjlwOG10cURGdWRTTTBHS29zUFBGZjRmcHNrTTdQZ1ZBeAo5OUFhcVUyUGtHUmdZczZpZnVmNFQrT2c0dml6Z1NZdjZ6eENoL0ZtNmJycktFZEQ2UkN5QURhVnZ3Rm9UVHNWCklkRDdadEFQeFErZFhNYXJ2MitHdDNRa2RLWW5BaERFSVRuRWN2T1pLcWJSbHhpT0tKaHRwNU0wRlN6cXhaaW8KenRjZWcvaTdWZU1KcCtTOHhLU2hBMWNHSVN4RU9UUUdaMFBPUnZvUXpDVHZqMVN4QllyMGdCQ055MVNZZ1hjaQo4NXR2amZxOWgyRFYrOGhvRzBzQ0F3RUFBYU5lTUZ3d0RnWURWUjBQQVFIL0JBUURBZ1dnTUIwR0ExVWRKUVFXCk1CUUdDQ3NHQVFVRkJ3TUJCZ2dyQmdFRkJRY0RBakFNQmdOVkhSTUJBZjhFQWpBQU1CMEdBMVVkRGdRV0JCUisKR2VrQURGM3BUMnNmb1BhMXpmcGlIYzlaU2pBTkJna3Foa2lHOXcwQkFRc0ZBQU9DQVFFQUYwNDROeTZHOCtnVwpvSVhlbmNCZXpORjVlNGYvcnRnMVpOSy9pV2tYazg4T09vNjlqczd1WHdsTDk3YmhqeU9CODBNMFc0Sm9DRmdhCktGTlNmY0pjNVFXQk1hMTdyRDZPOUFDZFhUTitQMm9vME1ycUZWdFE4bkgreEVEQnJTZWUxc3YrVGQvRFp2dEMKaTJ6MStXSFRlZWhrcDR0cktJTWdvQkNFM3JXUzd2Q1lsUmVmY1pZaFczcU9vQ1ZlT1ZLSHZkOTBDVklzQ2ZmZgorbjVlY2F4ejlMOHg3TndqTi9GQ0RhQ0JLL1hmUkpmRUNIUGZseWpxVXcvVDNnek1weDdOOFYvRUlmVmV5K0d5CjR0dGpUb2tBdWZTUlF2d3RMTWdJeVRpNzZUYXQwUnZwKzFHTHovbGk4SHd3U0xFbWNnM1V2NEZRVXBWZjF6VGUKQ0NhdFBhQzhmQT09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
      hashed: MmQ5ZGEwYWVkMzI5OGVlMjE3NjA0ZjM2OTI5MGE2M2ZkNGVkYWZhNmNjZjc1ZDhkMzFlMjlhYmYyNzA0ZjFkZA==
      kept: d29JMVBRc0dsdHh2
      key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUtiTk1UMERieFlYbTQwWThEU1FyVW93d2EwWVd5bUxxb2c2NDFkN2poZElvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFbzBMSnZDVy90bjFlbllrMmUwZmdZcFJjWjcrQkowWFd6MmNCNXdwaXpDc0FTWlY3K1puOAoxWVRYN2xOZ3hGTVlFTUgrck1UMXhPWCtoMlFXRE96ZjJRPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
      login: YWRtaW46JDJhJDEwJHNNb3psWFZGSlQuV0VPYk03ZEJQdGVGZzd0a2Q4Q2F6L09ZYUpURTROOEg1and0amtwM2Vl
      token: MDBkODFmZmItN2FiZS00ZWVhLWEwM2EtNzM2Y2Q1YjQyNTc4
      word: U21VTkFLMkQ1dXN4
    type: Opaque
  statefulsets.apps:
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 96f91905-f64c-4552-ba20-bffffb2e6c6f/default/app, component-operator.cs.sap.com/digest: 4c9405fe5959a1923295d8d93382a52671ad2a6740145f1b817795f16c2fbceb}
      name: store
      labels: {component-operator.cs.sap.com/owner-id: 2zuj64tnpxgh4ayi7k4xhuo46gqzxqkeb6zbb23vhgixtradboja}
      namespace: default
      uid: 228b81b7-a24f-4d1d-9c9e-45b08b37e404
      creationTimestamp: '2027-01-05T17:12:40Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:12:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:serviceName': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}, 'f:volumeClaimTemplates': {}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:12:40Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:currentReplicas': {}, 'f:currentRevision': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updateRevision': {}, 'f:updatedReplicas': {}}}, subresource: status}]
      resourceVersion: '32'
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
