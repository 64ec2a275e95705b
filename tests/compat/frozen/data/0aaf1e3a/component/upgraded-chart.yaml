# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:40.741690+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 67c202c7-383e-4bbe-b61c-1e4f5fbb147f
      creationTimestamp: '2027-01-05T17:10:35Z'
      generation: 2
      resourceVersion: '55'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/announce.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/migrate.yaml': {}, 'f:templates/settings.yaml': {}, 'f:templates/setup.yaml': {}, 'f:templates/store.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:37Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: a3eef4e0-06eb-4f15-9fe3-53c371fc1710
      creationTimestamp: '2027-01-05T17:10:35Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/announce.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/migrate.yaml': {}, 'f:templates/settings.yaml': {}, 'f:templates/setup.yaml': {}, 'f:templates/store.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 9c7932c8-3d2e-4978-8951-38ab614ff08d
      creationTimestamp: '2027-01-05T17:10:37Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/announce.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/migrate.yaml': {}, 'f:templates/settings.yaml': {}, 'f:templates/setup.yaml': {}, 'f:templates/store.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 844c7b7b-ce48-4f79-9b63-623c7086234b
      creationTimestamp: '2027-01-05T17:10:35Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '83'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169039430-bf1432e561a17d40}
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
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:10:37Z', digest: 436f069f50547fcf826c1071331d705f7cd17911fe76728e1e9d5ef851ec6d79, processingDigest: 89af2d3984e15a7ebd3f8e9114184abba27a3e83ac589312f504d8fb9a56f481, rulesVersion: 3}
      inventory: [{group: apps, version: v1, kind: StatefulSet, namespace: default, name: store, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 4c9405fe5959a1923295d8d93382a52671ad2a6740145f1b817795f16c2fbceb, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:36.795590Z', statefulSet: {replicas: 1, sizes: {files: 1Gi}, manifestReplicas: 1, manifestStart: 0}}, {group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 673f8255c3731e2f76020809e12c4b0ac4001a4aaba2186a074e3218831b7378, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:38.721425Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: e64924512caecf8b318d4fd1f44df6c6bb5e7ccf0a9166ee22ff71cfa29b4c1a, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:36.795590Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: settings, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ff5ae65a7402d49cf2222aad4fa2cb6f1b48dc94e729a8a3f871da62fc9df87a, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:38.721425Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: setup, adoptionPolicy: IfUnowned, reconcilePolicy: Once, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: __once__, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:36.684515Z', hook: {id: b79a91b90899052c, event: pre-install, operation: 1, manifest: 31e9f46e047e77b5, result: Succeeded}}, {group: batch, version: v1, kind: Job, namespace: default, name: announce, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: 101, deleteOrder: 0, digest: b42374c0260f1e30c62f7ce0bbf28dec9f84893a4d5ecbe9f9abe29a4c83d51a, phase: Completed, lastAppliedAt: '2027-01-05T17:10:39.293218Z', hook: {id: d0d1eb0af1093ea7, event: post-upgrade, operation: 2, manifest: b42374c0260f1e30, result: Succeeded}}, {group: batch, version: v1, kind: Job, namespace: default, name: migrate, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 6d0439471e4e4f4dcf2e4ee34199fb79233d0517bfe399e59f3d1f0f0a99ea57, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:38.533298Z', hook: {id: 9dd2d9fd18e7b7d8, event: pre-upgrade, operation: 2, manifest: 6d0439471e4e4f4d, result: Succeeded}}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:10:39Z', message: All objects are ready (4)}]
      keyFingerprint: 844c7b7b-ce48-4f79-9b63-623c7086234b.9b6b87868d284fcc7aec764a7782b76d
      cluster: local
      clusterID: a83435df-2f50-4cc9-87f9-c4ed99615cbd
      lastObservedAt: '2027-01-05T17:10:39.457Z'
      existingObjects: {digest: 52d524846d4d80f974c63173c97f8d1c, since: '2027-01-05T17:10:36.849507Z'}
      shortRevisions: {applied: 'generation:2'}
      release: {render: f78c4ecc3ec4afbf, target: d20d09cba44a501ec332f93711bd2a05b6f67ba05c73eaeb0465db15c55596b3}
      appliedGeneration: 1
      lastAppliedDigest: 325cc7e7de96507a31f1b0d077af8f74ca703f29d3da96f9bd820307aa755bf9
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:10:39Z'
      revisedAt: '2027-01-05T17:10:37Z'
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: a83435df-2f50-4cc9-87f9-c4ed99615cbd/default/app, component-operator.cs.sap.com/digest: ff5ae65a7402d49cf2222aad4fa2cb6f1b48dc94e729a8a3f871da62fc9df87a}
      name: settings
      labels: {component-operator.cs.sap.com/owner-id: z7bhbyynvqm5xqe4qf2zaerlzpjf3vg2logx5lpkjtbmpruzgtkq}
      namespace: default
      uid: 4c0a9dca-6c25-4541-98c2-6b7707758850
      creationTimestamp: '2027-01-05T17:10:36Z'
      resourceVersion: '68'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:38Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      text: '2'
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: a83435df-2f50-4cc9-87f9-c4ed99615cbd/default/app, component-operator.cs.sap.com/digest: 673f8255c3731e2f76020809e12c4b0ac4001a4aaba2186a074e3218831b7378}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: z7bhbyynvqm5xqe4qf2zaerlzpjf3vg2logx5lpkjtbmpruzgtkq}
      namespace: default
      uid: 46356e39-57e9-4ba4-b33c-0ab3509153ec
      creationTimestamp: '2027-01-05T17:10:36Z'
      generation: 2
      resourceVersion: '70'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:10:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:annotations': {'f:rollme': {}}, 'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:10:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template: {metadata: {annotations: {rollme: rRIrRV}, labels: {app: web}}, spec: {containers: [{image: 'example.org/app:1', name: main}]}}
      progressDeadlineSeconds: 600
    status:
      observedGeneration: 2
      replicas: 1
      updatedReplicas: 1
      readyReplicas: 1
      availableReplicas: 1
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:10:36Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:10:36Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-install, simulated/ready-after: 0s, component-operator.cs.sap.com/hook-run: b79a91b90899052c, component-operator.cs.sap.com/owner-id: a83435df-2f50-4cc9-87f9-c4ed99615cbd/default/app, component-operator.cs.sap.com/digest: __once__}
      name: setup
      labels: {component-operator.cs.sap.com/owner-id: z7bhbyynvqm5xqe4qf2zaerlzpjf3vg2logx5lpkjtbmpruzgtkq}
      namespace: default
      uid: d7f70457-3559-499d-8687-7d9272ca12f5
      creationTimestamp: '2027-01-05T17:10:36Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:36Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {'k:{"type":"Complete"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"SuccessCriteriaMet"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:startTime': {}, 'f:succeeded': {}}}, subresource: status}]
      resourceVersion: '29'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:10:36Z'
      completionTime: '2027-01-05T17:10:36Z'
      succeeded: 1
      conditions: [{type: SuccessCriteriaMet, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:10:36Z'}, {type: Complete, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:10:36Z'}]
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-upgrade, simulated/ready-after: 0s, component-operator.cs.sap.com/hook-run: 9dd2d9fd18e7b7d8, component-operator.cs.sap.com/owner-id: a83435df-2f50-4cc9-87f9-c4ed99615cbd/default/app, component-operator.cs.sap.com/digest: 6d0439471e4e4f4dcf2e4ee34199fb79233d0517bfe399e59f3d1f0f0a99ea57}
      name: migrate
      labels: {component-operator.cs.sap.com/owner-id: z7bhbyynvqm5xqe4qf2zaerlzpjf3vg2logx5lpkjtbmpruzgtkq}
      namespace: default
      uid: 9f99440d-56cb-41e6-b5df-2067462ecef5
      creationTimestamp: '2027-01-05T17:10:38Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {'k:{"type":"Complete"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"SuccessCriteriaMet"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:startTime': {}, 'f:succeeded': {}}}, subresource: status}]
      resourceVersion: '66'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:10:38Z'
      completionTime: '2027-01-05T17:10:38Z'
      succeeded: 1
      conditions: [{type: SuccessCriteriaMet, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:10:38Z'}, {type: Complete, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:10:38Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-844c7b7b-ce48-4f79-9b63-623c7086234b
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 844c7b7b-ce48-4f79-9b63-623c7086234b}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: f49f6d06-1388-4d9e-bfb5-1e6c663ac2d3
      creationTimestamp: '2027-01-05T17:10:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"844c7b7b-ce48-4f79-9b63-623c7086234b"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-6e5ffc77c7267888
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 81c6843dadd89ba7, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/StatefulSet/store}
      ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: store, uid: 2140be64-8752-4956-b311-a89d22734f22}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 844c7b7b-ce48-4f79-9b63-623c7086234b}]
      uid: 391392d5-2dbe-4631-89c2-6c224ca58f6b
      creationTimestamp: '2027-01-05T17:10:36Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"2140be64-8752-4956-b311-a89d22734f22"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"844c7b7b-ce48-4f79-9b63-623c7086234b"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '37'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-55b4b963ffb1cccf
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 81c6843dadd89ba7, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 46356e39-57e9-4ba4-b33c-0ab3509153ec}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 844c7b7b-ce48-4f79-9b63-623c7086234b}]
      uid: a7078079-23ea-4c42-b3a7-4d83a948a6ac
      creationTimestamp: '2027-01-05T17:10:36Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"46356e39-57e9-4ba4-b33c-0ab3509153ec"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"844c7b7b-ce48-4f79-9b63-623c7086234b"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '38'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 39f766ff-b8d5-4e9e-b3a7-72d6e23898f9
      creationTimestamp: '2027-01-05T17:10:33Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: a83435df-2f50-4cc9-87f9-c4ed99615cbd
      creationTimestamp: '2027-01-05T17:10:33Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: feb91cfb-4470-46c7-8d7f-5843c2fe1e0c
      creationTimestamp: '2027-01-05T17:10:33Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 65220ea2-9939-4c81-9867-7b362afecdc8
      creationTimestamp: '2027-01-05T17:10:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:35Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: VsKPeheMdCaCoXdGpSteIy1oA4XBVKKapdVl/B7Xl/I=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 8523bf3c-f5fc-4598-ac37-1a26d6d1669f
      creationTimestamp: '2027-01-05T17:10:36Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:39Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:9d949a893decb1d1105dc28bb04d6fda09352947d601d9803abfe22a3aab3420': {}, 'f:d20d09cba44a501ec332f93711bd2a05b6f67ba05c73eaeb0465db15c55596b3': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '81'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI4NDRjN2I3Yi1jZTQ4LTRmNzktOWI2My02MjNjNzA4NjIzNGIiLCJjbHVzdGVyIjoiYTgzNDM1ZGYtMmY1MC00Y2M5LTg3ZjktYzRlZDk5NjE1Y2JkIiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjEwOjM1WiIsImZpbmdlcnByaW50IjoiODQ0YzdiN2ItY2U0OC00Zjc5LTliNjMtNjIzYzcwODYyMzRiLjliNmI4Nzg2OGQyODRmY2M3YWVjNzY0YTc3ODJiNzZkIiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjIsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDVUMTc6MTA6MzdaIiwiZGlnZXN0IjoiNDM2ZjA2OWY1MDU0N2ZjZjgyNmMxMDcxMzMxZDcwNWY3Y2QxNzkxMWZlNzY3MjhlMWU5ZDVlZjg1MWVjNmQ3OSIsInJ1bGVzVmVyc2lvbiI6M30sImxvb2tzX3VwX3NlY3JldHMiOnRydWV9
      values: eJyNVctuHDcQ/BVhz0HMJtlsMrcgxwBBAB0VHfppLbyRhNXKQmD439M7EpDYliFfdnbIYU9Vd1XNp53y4fCw++Xi065UBJoEBYu1YeVnyOWr3ZFv7dfD/Q3vfrrY5S6oLvQxWlMKYNAuglSoL1kRpAXQlWxC1aCFTBXmGuczVOlcAwZvV24d1KhLnU0dMdeurnM9r8GHBz///xbTxdFv/YkPF/VbdD6EahnL9Vw6WKgorlW8WFkUjHNCLNRw4YQbavkkF+eizr2N/6MbDahWqVa5lbbWq+iSeu2W8Iq4VHrp2Hu//fO4/8gn/93/OdfCvqBBHRJka2XJCR4yotoA0BXQO0aXFhUEs3fDo6lgyFRpTP1cQ+qGYQdaurpHtnoUxPPe1dXu0vXop90zvp3J+fed8YnffXiG8NdjKQW2AmLNYTGj1+3A9Te0rLZWBV3czI2/FsIfj39vhbhqpWkwsOCsJSHzEF5rdo8FRAqIpmjSBJomncrczbrAnMT23JnArdakJNxZ+iTKUb3F6unuaF/Sep1Kox5WUIzrMC7xHSoR1jjYXXqHfH9tWMtyt7byXEF2UtdSgkunwImUWHtuNOUiYxOO0tyohA0EpuUzSXcpb1G54Ycb/yEyvZSGZfDQFFMZ/p/cLv0Ql/v3t26/+fH03FhK+YD32tOExRtRSy31RAarSFKhsDVRZeV82lgIko7xGLFM+2aB8/u24TQ0ZgDI8ejS9RYjTQz72Gsa4EtalL7D0ZHS+q9TtEYoI1uncyKu781r+WDopAi1UWbL0pRXGyCZPW2Rc635RFawOSYtyafJa9qGVwwf28sNX67pMTCD3hpzbW9K74Pfn35kWqn8xWI0Oms2H16o3Jzu+eHhaRu4gGGMtKNX7xkzOSqti4ol0A6pucKOBsJtTAtfI6NjLKK0cFSHDb5OmVstMWWZvkpZY/CbuXC4e7+//REe0TI1V4Ikce1FX3g8Pu7t44Ygozk1GflZcF09znm+0hw6SvWYGpoxZ2oTF4RwBgbWOsso0T1F3GNDP2QzD9ZMxjlqdGLsbb7F4nT3wV9h4U1qgJXWZH3F6HPePB33Jz9/9K7KOdWvP/8L8R7a0g==
      sealed-values: qzdtEyQP4GG98v5d4o2qFDAFTPzmRN69tb2pLEh8nxWUQxcImazXNPwxZ7HGkXltwJ9qYkDqLHEeW0i3Hak6s6PwrQI0auz6KawYyl9VIEMMH0ZQPTzILNBBdRKwAjMJVMCMoED9LUC2GmGMyONzs9nCZwfrUhs47mzT1W9bKuLzSHmLwfAO4WIWBnrERG9tuWpaCv9JUn6YIPBv6uTTHobbZy9LHox+OQOLzzS++tcbvDDSzotV92PGTLFATEaiShfNoPUrZjwZTotumCXMpwzeGhIHaxsAK17LDuQ0PCxU28dkc5ss/tZh6Z250On5FNdXG5+SpDfiNbdOgKzxvFNJwyGe9CXpcY+NmN2htRYlopvwwrhjuSlVitS1gGEr+bW1QHR0WvQ6SKW01vYTioqIB0UB9EDA2kNlo/UNnj8QclLUOexnC6pHRzwIrY958v64KGDGy/Umb5vJuxZ95MbDL1Vtqn47tS2fRgy7ptyobgRDfCX27zKQqzJpoDz75W3v5y7O4QBC9o7lYn/bI+Di/7mpYwEqaExjd2SSlgXmkh2cY52zwNtZLAnn1MqiA3qTAdZ+uatNzFm6jRUQbnc/YcvEjY3SCPs/5yJRSjtH7L31/UOo6hO4eEz1d2oDN0AUNNjWxVTvCCftozVcbQqOTTit12GmObBYKg2ZXuFyqcNAMF1M8EfxuD02uwVEyJLjYiP+9/01FxNd6G8/ff8XioOhPGITtP/bdcH5leivS13Pq0YYzINYglHwTTKMwUDRteEQANkP2z4u9e7ReT+8bdfwRK5pZm5A4eGonaJKMFHmiCDn4pvnFehDAtgW0PhoXtBCuJJyx7WBlyhK6Pi6F/zT/1ME5Sv566SZzv8A6cBpVSLgxAysJ0ppwZk/KEAx3zlb8roylpPermuoQf/Jl5pqUVtbZfLex5WzFFbN/wnBRHitEov9EyNcF8yo8YLnkuo+l/HISljpE6+p2Q7s+pogtBf1lhrf3NZLY4oo95YX/ZubeDkj97qYH/Jdo33EnP/Pf68uoIrgfuUcldza1w6HaqM+xwDY4XdK2/swl7KQ1aiS6r1S9BU3UNb9E8qXwOMEId5RV/r2rQTIzKWue7tCZ/axHBvMsWI=
      9d949a893decb1d1105dc28bb04d6fda09352947d601d9803abfe22a3aab3420: eJzVULtuwzAQ+xVDcxw3az6hQ9GpS5DhLDG2Gr0gnYMGgf+9JwE1snboUG3kkToeTw9FyX4gFxuDOnZqJNbzcDuoXaeuNpjKvcaxQg8mQ0xCiSuEyMTiKg3PcH5f5mGO8Vo9KaNf0pTJoHqL9YsjhhkyyNx7ujBy1b0Utco8kEeF3oqFm8XRCNc+/xGURLqpDC60OG7OkqBbAoZPdUUDG6tjYLJBDhR4eijraWp/4ItEj33M0/AZx2O7eIshFrWehckoTJnfo7P6XkdvuEnyVd6u+7PyYuHeBtns3K6Bpyqfxb2BA6NPW7zGlkVrwMD8pvoaagn6f3R//gaFD+RP
      objects: eJztk7FuwzAMRH/F0JyhXbsmS4fCRYxOQQdGPCtKFUqQ5ARG0X+v5CCojX5AhnbjPYrC4UDuPhWxD9l6efXO6lE9Neq5fxN/EbBaNYpCcGMbGbG0HgpgOGT8Jj/zm0nXYbYGKVdWlYl+CDfxYYVr3UFH5EqETqiE9zeVAukrQk+Dm16FA6WJbUE8VhKhvWjrZg5aafdH6Lw+kJjJyRCY5h67RO0ZMVqe2qVMJYPaOT+qr1Vz91zWXnprXijMo0nI2YpJfzWg8mdaLE8unvvBdcsNStlH/Gd0zWiD4Px4giwiuuD+V/b+DbHqa2E=
      d20d09cba44a501ec332f93711bd2a05b6f67ba05c73eaeb0465db15c55596b3: eJy9VtuSokoW/ZUOo99q6giKgh1xHpKLAgrIRbyM/ZBAgiAkyEXUivr3SbBqIrqn5sw8TIxP5t65V66dK2Mv3ga5lyC/rgY/vv39bQCL2EVlFeeYrAdXevC3b4NzjINuZSO/RHUXyVANA1hDEn0bYJihLh14g3eSq+oyxpH4mfVRWcdh7MO63/Ta/XhpoejfBMlylLkiAEfqo0esKYoIHoIAUBOBVuFBpFhgRXNDWYS7cwNVxx4KSXaBDdeK5l5d5gfldPV1YEor3gTtEYuOtNLAeQHojQTaVjgslFY++bqW+K3mAFpz/FZ3NHrbx6LP2E0TSSwBOuFgVq1g7kXXNEURqOd9QvjYyu/n8eQ8MYqkNRBJ3swF8p8HhsccMT1p2LIqweqmX53GBUKyriZJOE5GHL0uyzhZ+N5pGlAuvi0v7MpxTvONNldP82E9tJC3POJgWxuTSzRqQFDC5d1bxrNzJDbyeovrtESind4WIzUJJuflSpYt+8ws1/tNmWjuIuVg6h1x6nlmbFvK9ZZMPfZq4dlBCfziIEZtLDvOHaxdKAj5RNvkzKyJJmtVhWfViMeGjh/cyTnii6HYN0xLa0PLbd+wWS6qWWVjuIWzsbCEmNOoDeYO9lc5J+4cW9xh3ZByGd6kwJBrcMTF6BDeRmN0qdQprKhgN9VTNhEv4l6YbASpTJpy2kz0PVUZeAuuh1UzoVTdWm/c0zbX0fWIh7s5ze29eDvf5k1bMPREE0ArAQB1pM3bVoyITha1BqY85IEpgmgbaTzVqR+oprklavLmQhCqBTA3c77VeD6KSj6S5rzpiyABGh/prmxpPAg5iazBZ7UYmVsiMTzi8HZo0AY6orqXWm8zH/EymyxfysUD6Hx0vpzO8WLWUuT4ag6AQd6CBB5uaTe0rJxseD9iudWg3zQSZIaudXDP+LBSc527cLvllB+Gp4pvVvtgaU0XZxhMiTrTw7JVOXECoqlyaQjCzrh7+vKhpkXpskv7Rb6mRnKuRXe3kFN1e5ojba/nPD+UjeRKXrO74adrwcWi/CLyTDI7YofasWrC3RYHa8XQobeMike25KJ0Vvm04m3qeh6xl3jGbQWNkalrICVVeTdy8XwbRc4pO+J6g9F51F7OyqWmmVTFjxfHbNvxhfYjumDRlo93rDi9LQ+7xX4ir4dgug2xC8RLOgzyE33EVO3YxqXWJodJ4Y2X1m0t1dwDMYWn2bHMHyxlrt9RshvvzeFpXV2YszVlqUyuH8VMvCo2UVNdHziJQi74888j7oeGpItfDJJuRp1gdUL93PLCADLUaExBGqJxyLBTbkoz4wDOvOmY8qcMPWJZip2OGHbGsGM4hpQPw9loHI45CrKzfgaiou6wLhW/jnTKt2zJeMbvv401Sfi2thSXkPm2lPafk032u5chKcZYvKX8YxgmcrEZBewtLaT8FM9fYGk1yIzPuU3XPrMMWisHOXm7l4WtMURB8u7lfGOKZgQkIauuDzFSpmefSWSY5bWNAC1py7b2aW6rm9u0vO4PKN0ZAdNUi4Y97Y+4yaW4oLa+vkcJY+xjDJA9KeYZSoW1QGmLYfTLrX7ZR9dymkdx7w4wyGL84/sIfqep7/YwR0jURbwQ+b3R+jtZbWZ/rK73u9VoMkyvmXyT8p1ws6l7Ya7bVJWirIOr8zPq4VgaTiYUN3plWTp8ZbwJ8+ohNHr1mGAGEZwxYxR2BW1e9rImmdWAZNds/YoZvBPr+dq9/ulTNbr1Eo56m/o0NSHHYRxpsPgXX4MY5zWsCVjnjW9d0afVVaiuiclVXx4Li6Ia/uacBAeFTWp/YZ9/dUydl+hpqgXy+90lKlJipt1WuoujlHh3Xva5DNb+aQU9lFZP5KLoUFrk9TzJ5vIa+0j/Bb1TAGVF+vTnt1+5pX8B9snIz3ENY0z6f35BxBmMenx0gwQX/ZGX0ZBU/+hv5LO1jJQM3n/2UNc8bTIkpDDOnA8qH1hffmeEcUryv3CAvo+qSsuDZ+HAQjDYlnGNDOyjwU+ytURV3pQ+qj5u8dKgqn4uunv4oEwvYtLd+5PXf6GrSNTI7xnC/1HWQRVnTddZMCwJufsrDGvUyTagnr18dtdf8P9K8X+v7O/0yjxNnwRKSyktt+fwf5Cf3DUJ+2XQl//82FIV0H9+U6IQNmk9eP8H6xNpCw==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: z7bhbyynvqm5xqe4qf2zaerlzpjf3vg2logx5lpkjtbmpruzgtkq}
      annotations: {component-operator.cs.sap.com/owner-id: a83435df-2f50-4cc9-87f9-c4ed99615cbd/default/app, component-operator.cs.sap.com/digest: e64924512caecf8b318d4fd1f44df6c6bb5e7ccf0a9166ee22ff71cfa29b4c1a}
      namespace: default
      uid: 4b5a2e53-1020-4289-9bc4-41573ce7d1e8
      creationTimestamp: '2027-01-05T17:10:36Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:36Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:certificate': {}, 'f:hashed': {}, 'f:kept': {}, 'f:key': {}, 'f:login': {}, 'f:token': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '30'
    data:
      certificate: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSURBekNDQWV1Z0F3SUJBZ0lSQUwxOC9IRGFYa3VhSlRTL0NqbXFhdTh3RFFZSktvWklodmNOQVFFTEJRQXcKRFRFTE1Ba0dBMVVFQXd3Q1pHSXdIaGNOTWpjd01UQTFNVGN3TlRNMVdoY05Namd3TVRBMU1UY3hNRE0xV2pBTgpNUXN3Q1FZRFZRUUREQUprWWpDQ0FTSXdEUVlKS29aSWh2Y05BUUVCQlFBRGdnRVBBRENDQVFvQ2dnRUJBT2I0CjE1dTdyc3JBTHhOdlR1VkFDalBzNWpmM2oyODFQcnJpakdjYmg2ZDBWbnhLcTdMVFRoRlVNRkpoRi90L1JlYksKZFd0TzVxZzJ1QWRyYUt5YktpOWtnRHVIUFdudGxyZURTbHhHMkpqZDVrS0xISFJTazRLUFlVcmpNVkdsOGFsYgpsYmJRaVNSSXZ4ajZiN3ZSbjlaSWRjcFpEZ3dpSFRUeUFQVmFDQ281TVVvNDl1ZzVQSkpha0pPaTNPTm56OGhUCnFPSVN4bjFFUE9Nb1NjT1M3OGd0N0lVT1ZwVFVSbkVlNGgyd2RGVG5jTG84RFhUU0RYbk5PRW9IYXhFZE9IdEEKcDJaZngyM2Vxc0o2YXMwZFg2Tmw3akRxRFlDNVVDRXJqdXI2dTVOWTBzT25XQXZaTHU1MEpOUlBVVmhXb05ldgovWEYxOFliaVdGV291d3A0MTVNQ0F3RUFBYU5lTUZ3d0RnWURWUjBQQVFIL0JBUURBZ1dnTUIwR0ExVWRKUVFXCk1CUUdDQ3NHQVFVRkJ3TUJCZ2dyQmdFRkJRY0RBakFNQmdOVkhSTUJBZjhFQWpBQU1CMEdBMVVkRGdRV0JCUWEKZnhadWVVYVRESllFd2JVRjJCSDdqSytyR3pBTkJna3Foa2lHOXcwQkFRc0ZBQU9DQVFFQXpWclN1MUhJaFNheQpId01hY3V1RWE0L1ZSWlZrblpMSm9OOHE4WEs2Qi9maHNCdUxZZEtSNkdrYWQ2SFRUNlpLd0o4RDVBZzZJcXV5ClhPeWJOS3pKbHByVjdLUytIdmxPamt0RFZYR0hsSldoRmVNWU5vQkIvSE9qdlRjeFZVQjZQQ1ZuREgrREI0ajkKVDBYN0pqOHhHWlJMNDFmYktncHptSzhnbDlzYzFJYlV0dEZnN3FpOThXQ000SDB2ZEVqc3J5T29Ea3gyZ1RobQp0VW5lazJ3cWtJcXQxNGxKbnorVFF3dzNxMWNnMXA3ZVdCaVg3RDZ4S1pYR1k1SFAvQTZXZm5WQURxbC9kb2gxCjB0VFNPcXRNNVo1cGIzS1J4UEV0OHplNHBiTVNpSEJaUklGTnllalgzWVEvaFBzcTRrUjY3MG1IdHpwOUR2SVMKTUpQWjhFMGVWQT09Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
      hashed: YmZkYTQwMjMwYTFhZTNmNDc2ODYxNDNkYTliNjMwYzY0MTI3NzA3NjI0Nzk0NzNhM2EwY2FmOTIzZjM4MGE3OQ==
      kept: cXNCUGdOMGNSU0VP
      key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU8zRHhsQnovZmpIcFUyZDd4bHBFb2hpRithclJ1ZVFpa29TMXRjNEtkd1JvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFQ21zdnpEZ0k2a2M0akhhbW90U2VBMUVNS3d0YzE4V05RV2xydllaZWxYT2Q0dXNHdTdoWQp1b0VpcDBXY05ZZWo0T1lpbkFlUzVwRm1lbENQQzBNRy9nPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
      login: YWRtaW46JDJhJDEwJFMvb2VlRE5EbkdEQllPd2NYSEp1OS5Mdnl5UnVNSGFsdm1IeEVvWEN4UzB5cFFQd2xKRWdt
      token: NzFhNTUwODItNzcxZi00YjU0LWJlZTItYjRkOWFlYTk0M2Vm
      word: am1SdUFqWHVXY3M0
    type: Opaque
  statefulsets.apps:
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: a83435df-2f50-4cc9-87f9-c4ed99615cbd/default/app, component-operator.cs.sap.com/digest: 4c9405fe5959a1923295d8d93382a52671ad2a6740145f1b817795f16c2fbceb}
      name: store
      labels: {component-operator.cs.sap.com/owner-id: z7bhbyynvqm5xqe4qf2zaerlzpjf3vg2logx5lpkjtbmpruzgtkq}
      namespace: default
      uid: 2140be64-8752-4956-b311-a89d22734f22
      creationTimestamp: '2027-01-05T17:10:36Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:10:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:serviceName': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}, 'f:volumeClaimTemplates': {}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:10:36Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:currentReplicas': {}, 'f:currentRevision': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updateRevision': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
