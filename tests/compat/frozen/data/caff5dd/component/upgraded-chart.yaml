# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:40.753832+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 18763f0c-56c0-4f04-926a-3367bb2fa1ec
      creationTimestamp: '2027-01-05T17:11:36Z'
      generation: 2
      resourceVersion: '55'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/announce.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/migrate.yaml': {}, 'f:templates/settings.yaml': {}, 'f:templates/setup.yaml': {}, 'f:templates/store.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: c41db8cc-095c-4516-b7fd-043da57e458b
      creationTimestamp: '2027-01-05T17:11:36Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/announce.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/migrate.yaml': {}, 'f:templates/settings.yaml': {}, 'f:templates/setup.yaml': {}, 'f:templates/store.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: ae0d8d17-ebcc-47a5-ba6b-213645b9c393
      creationTimestamp: '2027-01-05T17:11:38Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/announce.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/migrate.yaml': {}, 'f:templates/settings.yaml': {}, 'f:templates/setup.yaml': {}, 'f:templates/store.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 5e92361f-962d-4b18-838a-0d57a78ef734
      creationTimestamp: '2027-01-05T17:11:36Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '84'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169099077-73744984a1f7cce0}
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
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:11:38Z', digest: 436f069f50547fcf826c1071331d705f7cd17911fe76728e1e9d5ef851ec6d79, processingDigest: 89af2d3984e15a7ebd3f8e9114184abba27a3e83ac589312f504d8fb9a56f481, rulesVersion: 1}
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:11:39Z', message: All objects are ready (4)}]
      keyFingerprint: 5e92361f-962d-4b18-838a-0d57a78ef734.a73fad44cd0b2b891a0a8c72dd19f54e
      cluster: local
      clusterID: 66f25e67-5740-47c2-9735-e72bae48bff0
      lastObservedAt: '2027-01-05T17:11:39.081Z'
      inventory: [{group: apps, version: v1, kind: StatefulSet, namespace: default, name: store, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 4c9405fe5959a1923295d8d93382a52671ad2a6740145f1b817795f16c2fbceb, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:37.929686Z', statefulSet: {replicas: 1, sizes: {files: 1Gi}, manifestReplicas: 1, manifestStart: 0}}, {group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 28ba82ea1b863d451e404bb3cfb9f3c9bc3479a7aa7b8abb6ada73a357d9dfa3, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:38.887446Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: dadb0f5ecfb0621a1cb00c21c0c0f4861c835a139f8257d4b942c1ccbc56dec7, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:37.929686Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: settings, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ff5ae65a7402d49cf2222aad4fa2cb6f1b48dc94e729a8a3f871da62fc9df87a, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:38.887446Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: setup, adoptionPolicy: IfUnowned, reconcilePolicy: Once, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: __once__, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:37.844666Z', hook: {id: 2da0c5ecb4804788, event: pre-install, operation: 1, manifest: 31e9f46e047e77b5, result: Succeeded}}, {group: batch, version: v1, kind: Job, namespace: default, name: announce, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: 101, deleteOrder: 0, digest: b42374c0260f1e30c62f7ce0bbf28dec9f84893a4d5ecbe9f9abe29a4c83d51a, phase: Completed, lastAppliedAt: '2027-01-05T17:11:38.996894Z', hook: {id: 3020fe8197fad86e, event: post-upgrade, operation: 2, manifest: b42374c0260f1e30, result: Succeeded}}, {group: batch, version: v1, kind: Job, namespace: default, name: migrate, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 6d0439471e4e4f4dcf2e4ee34199fb79233d0517bfe399e59f3d1f0f0a99ea57, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:38.799874Z', hook: {id: 52c6201b85464dad, event: pre-upgrade, operation: 2, manifest: 6d0439471e4e4f4d, result: Succeeded}}]
      existingObjects: {digest: f00467db79753f79b35f4ca5a2014e52, since: '2027-01-05T17:11:37.952155Z'}
      appliedGeneration: 1
      lastAppliedDigest: 325cc7e7de96507a31f1b0d077af8f74ca703f29d3da96f9bd820307aa755bf9
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:11:39Z'
      revisedAt: '2027-01-05T17:11:38Z'
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 66f25e67-5740-47c2-9735-e72bae48bff0/default/app, component-operator.cs.sap.com/digest: ff5ae65a7402d49cf2222aad4fa2cb6f1b48dc94e729a8a3f871da62fc9df87a}
      name: settings
      labels: {component-operator.cs.sap.com/owner-id: 4o27q4bmywpq7t7fvzbqn34evh7qic4phxjqs467yzxiofxxl3wa}
      namespace: default
      uid: 1bf98102-be98-4af9-81f7-fb02bf985bfb
      creationTimestamp: '2027-01-05T17:11:37Z'
      resourceVersion: '69'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:38Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      text: '2'
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 66f25e67-5740-47c2-9735-e72bae48bff0/default/app, component-operator.cs.sap.com/digest: 28ba82ea1b863d451e404bb3cfb9f3c9bc3479a7aa7b8abb6ada73a357d9dfa3}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: 4o27q4bmywpq7t7fvzbqn34evh7qic4phxjqs467yzxiofxxl3wa}
      namespace: default
      uid: 940188cf-7799-41b5-a959-4e7a74e4b7e1
      creationTimestamp: '2027-01-05T17:11:37Z'
      generation: 2
      resourceVersion: '71'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:11:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:annotations': {'f:rollme': {}}, 'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:11:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template: {metadata: {annotations: {rollme: ryFrTI}, labels: {app: web}}, spec: {containers: [{image: 'example.org/app:1', name: main}]}}
      progressDeadlineSeconds: 600
    status:
      observedGeneration: 2
      replicas: 1
      updatedReplicas: 1
      readyReplicas: 1
      availableReplicas: 1
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:11:37Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:11:37Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-install, simulated/ready-after: 0s, component-operator.cs.sap.com/hook-run: 2da0c5ecb4804788, component-operator.cs.sap.com/owner-id: 66f25e67-5740-47c2-9735-e72bae48bff0/default/app, component-operator.cs.sap.com/digest: __once__}
      name: setup
      labels: {component-operator.cs.sap.com/owner-id: 4o27q4bmywpq7t7fvzbqn34evh7qic4phxjqs467yzxiofxxl3wa}
      namespace: default
      uid: bcce78a5-f67d-4065-b63a-d4eec78db36d
      creationTimestamp: '2027-01-05T17:11:37Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:37Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {'k:{"type":"Complete"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"SuccessCriteriaMet"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:startTime': {}, 'f:succeeded': {}}}, subresource: status}]
      resourceVersion: '30'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:11:37Z'
      completionTime: '2027-01-05T17:11:37Z'
      succeeded: 1
      conditions: [{type: SuccessCriteriaMet, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:11:37Z'}, {type: Complete, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:11:37Z'}]
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-upgrade, simulated/ready-after: 0s, component-operator.cs.sap.com/hook-run: 52c6201b85464dad, component-operator.cs.sap.com/owner-id: 66f25e67-5740-47c2-9735-e72bae48bff0/default/app, component-operator.cs.sap.com/digest: 6d0439471e4e4f4dcf2e4ee34199fb79233d0517bfe399e59f3d1f0f0a99ea57}
      name: migrate
      labels: {component-operator.cs.sap.com/owner-id: 4o27q4bmywpq7t7fvzbqn34evh7qic4phxjqs467yzxiofxxl3wa}
      namespace: default
      uid: 80fdc25c-be82-4b27-86b9-0ef58782faf8
      creationTimestamp: '2027-01-05T17:11:38Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {'k:{"type":"Complete"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"SuccessCriteriaMet"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:startTime': {}, 'f:succeeded': {}}}, subresource: status}]
      resourceVersion: '67'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:11:38Z'
      completionTime: '2027-01-05T17:11:38Z'
      succeeded: 1
      conditions: [{type: SuccessCriteriaMet, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:11:38Z'}, {type: Complete, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:11:38Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-5e92361f-962d-4b18-838a-0d57a78ef734
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 5e92361f-962d-4b18-838a-0d57a78ef734}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: c2792a9f-01a6-4822-bb0f-0403a4bc4a42
      creationTimestamp: '2027-01-05T17:11:36Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"5e92361f-962d-4b18-838a-0d57a78ef734"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-4ca7435ab06dd785
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 97ee0681b1826fe6, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/StatefulSet/store}
      ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: store, uid: b3ee0505-20a7-4f0d-a9f1-150a3d68c41f}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 5e92361f-962d-4b18-838a-0d57a78ef734}]
      uid: 41c590ac-b078-41c7-bec0-83f7a66a44aa
      creationTimestamp: '2027-01-05T17:11:37Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"5e92361f-962d-4b18-838a-0d57a78ef734"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"b3ee0505-20a7-4f0d-a9f1-150a3d68c41f"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '38'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-47509152157f59c3
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 97ee0681b1826fe6, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 940188cf-7799-41b5-a959-4e7a74e4b7e1}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 5e92361f-962d-4b18-838a-0d57a78ef734}]
      uid: cb96c77b-a080-44cb-8e3a-9098cefbcac9
      creationTimestamp: '2027-01-05T17:11:37Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"5e92361f-962d-4b18-838a-0d57a78ef734"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"940188cf-7799-41b5-a959-4e7a74e4b7e1"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '39'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: adba7932-beaa-4d6f-86af-5b86535e2216
      creationTimestamp: '2027-01-05T17:11:35Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 66f25e67-5740-47c2-9735-e72bae48bff0
      creationTimestamp: '2027-01-05T17:11:35Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 2a49bd55-bbfc-4cbd-8732-d6b4981d8082
      creationTimestamp: '2027-01-05T17:11:35Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 674f10c4-5412-4197-9d50-f78cd1ef02d1
      creationTimestamp: '2027-01-05T17:11:36Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:36Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: dNDEboCpsi106+a96fPg6nqybwckG4DPESflLYsOlYA=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 4o27q4bmywpq7t7fvzbqn34evh7qic4phxjqs467yzxiofxxl3wa}
      annotations: {component-operator.cs.sap.com/owner-id: 66f25e67-5740-47c2-9735-e72bae48bff0/default/app, component-operator.cs.sap.com/digest: dadb0f5ecfb0621a1cb00c21c0c0f4861c835a139f8257d4b942c1ccbc56dec7}
      namespace: default
      uid: 6499b92a-0135-49ad-aac3-72de785cf6ed
      creationTimestamp: '2027-01-05T17:11:37Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:37Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:certificate': {}, 'f:hashed': {}, 'f:kept': {}, 'f:key': {}, 'f:login': {}, 'f:token': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '32'
    data:
      certificate: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSURBakNDQWVxZ0F3SUJBZ0lRVWVRcUNSOFlyQWIyUGFJd3B5UzVmVEFOQmdrcWhraUc5dzBCQVFzRkFEQU4KTVFzd0NRWURWUVFEREFKa1lqQWVGdzB5TnpBeE1EVXhOekEyTXpaYUZ3MHlPREF4TURVeE56RXhNelphTUEweApDekFKQmdOVkJBTU1BbVJpTUlJQklqQU5CZ2txaGtpRzl3MEJBUUVGQUFPQ0FROEFNSUlCQ2dLQ0FRRUE2dU5GCjNVRXFZUnV5RGtuOUdMVlV4QmJpMHNESm9uRmRyY1FCUEowNkRueGRHVU5rNS8wSVJVVTB0UVlMbVcxMGZPcUIKK1krQnVpYXRPaWFZL0t2YmRaTFNCZUZrYUxNbUl3VWN0YnQwQzJWQ2thMk9mcFl2MDM2YmY0SHhoczdFb0FmbQpTR3BRMStFa2JsUmd1M2dyd0E4VzVKZ3dxbUxFVlpCVUpQak9nNXpPRWpoNFRrVkdzR2JBNis0ZjhkT0pSdGprCjBiNWV3dUx0dTdCMDJpZmNMQ3E2dWRNcE9KTURRMFJKV1NjU1FmRHlERnpPNENzcUkxbjdEQUZUb0Y5d0ExY0wKZ0pUcWNJckVsSVEyNzFTZmNyTlorRGpadld1bE9nQkRsYS96MGJ0Zng0bGRHOTd4Mi9Ta1Z1S24wRGFKM1l1TwplR0g2OHlQY1pTMjZ0SVJmd3dJREFRQUJvMTR3WERBT0JnTlZIUThCQWY4RUJBTUNCYUF3SFFZRFZSMGxCQll3CkZBWUlLd1lCQlFVSEF3RUdDQ3NHQVFVRkJ3TUNNQXdHQTFVZEV3RUIvd1FDTUFBd0hRWURWUjBPQkJZRUZLQWcKRXA5RzN2ekp2S245MUIxU2NDNGZ1OW9OTUEwR0NTcUdTSWIzRFFFQkN3VUFBNElCQVFCdUZoTDUvZXBuRi93dApNdmd5SUtOKzZBZTUzWGJmQXh2cDFCdFJORXFZc1RYK3BmTzZ0cE9DTVFXWTdCVEN4dDArVnBtTU5QTURlTGlMCmpJUGdkWE9uNVJ4ck9zUUpkM0pBbDV6Y0hINzAzdXpBdEVmNHVLQUxTOEI1cGhGMmhxOU02cWZTSnAwbmdxNloKcGxlUDVEQURYcjhqUWliVTdtL2tSK2FnN0s3aCs2Z3dPQU9VSDJVVjdOaDErT2dMZktzdVhqazRtSjhKTU9DZApOZUowdFI3bTlzb3VhRDFWaktLUnFOZTg3UGI2UUFYVFRLWFJXRmRSbjBVTHhuQm1xbmRRdDdCZHd0bTBML1N0CnpGQ0hjZkZMQWhCTlM4bi9TeHBWc244VWYwK2FUdi8xTzlnRnowK1F6Y3I2ditmc2FySU9PTnJ1d0g1ODVBbXcKZS9UelN5UVMKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
      hashed: NGNiYmE2MmFmY2EyZGJjNDA5MTBhZmE1MTBhYzcyM2RmNzY4NDJiNmNjMTRkODc1NmYzM2JmN2UxMTZmNDg3YQ==
      kept: WGpKdUJPQ2EzdHZu
      key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSURCM0VyM3VPcWRlVlVzc1dPVjZvN1BTRE1sSTV5MHdsbnc1K1RvT2JvY0NvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFc1U3VzUzdXpOeWh6VVh5dXpTTFZYQS9YVlRKT3NFamI2K0t6VHlHVXQ2bjlBeUVhdmlhdgo2VDlYRVN2Smg3dzFFR0JIV0p4MkNJYWRHN0l5eE9JNnZBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
      login: YWRtaW46JDJhJDEwJHVrVXFJVEY1N3RZcm1MNk9rOHFZWk9KRzM4SVNGOGlHUjdHUVFhWVRSNTd4RlduQXFZWkh1
      token: N2QwZDA3YjMtZTdhYS00MzZiLTlmMTgtZWEwMDBlYTY4YTI3
      word: anU0cUM0dnFlbXZE
    type: Opaque
  statefulsets.apps:
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 66f25e67-5740-47c2-9735-e72bae48bff0/default/app, component-operator.cs.sap.com/digest: 4c9405fe5959a1923295d8d93382a52671ad2a6740145f1b817795f16c2fbceb}
      name: store
      labels: {component-operator.cs.sap.com/owner-id: 4o27q4bmywpq7t7fvzbqn34evh7qic4phxjqs467yzxiofxxl3wa}
      namespace: default
      uid: b3ee0505-20a7-4f0d-a9f1-150a3d68c41f
      creationTimestamp: '2027-01-05T17:11:37Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:11:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:serviceName': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}, 'f:volumeClaimTemplates': {}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:11:37Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:currentReplicas': {}, 'f:currentRevision': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updateRevision': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
