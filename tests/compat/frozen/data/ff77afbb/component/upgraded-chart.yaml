# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:09:42.703752+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 85b1e842-728f-416a-9d63-77693d4bc23f
      creationTimestamp: '2027-01-05T17:09:37Z'
      generation: 2
      resourceVersion: '55'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:40Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/announce.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/migrate.yaml': {}, 'f:templates/settings.yaml': {}, 'f:templates/setup.yaml': {}, 'f:templates/store.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:40Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 0fd034ac-d087-4994-849b-9c30080540a5
      creationTimestamp: '2027-01-05T17:09:37Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/announce.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/migrate.yaml': {}, 'f:templates/settings.yaml': {}, 'f:templates/setup.yaml': {}, 'f:templates/store.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 454bd603-a31e-412b-ae34-db4173f92be3
      creationTimestamp: '2027-01-05T17:09:40Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:40Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/announce.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/migrate.yaml': {}, 'f:templates/settings.yaml': {}, 'f:templates/setup.yaml': {}, 'f:templates/store.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: ae7a00e4-418d-496f-bbb1-29028e8b6886
      creationTimestamp: '2027-01-05T17:09:37Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:09:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '83'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799168981344-9e286d9fc11cd69c}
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
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:09:40Z', digest: 436f069f50547fcf826c1071331d705f7cd17911fe76728e1e9d5ef851ec6d79, result: {values: 8e6289ee4abfe740, objects: 3458a045507cbfd5, hooks: 938631d587bb5535}, processingDigest: 89af2d3984e15a7ebd3f8e9114184abba27a3e83ac589312f504d8fb9a56f481, rulesVersion: 4}
      inventory: [{group: apps, version: v1, kind: StatefulSet, namespace: default, name: store, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 4c9405fe5959a1923295d8d93382a52671ad2a6740145f1b817795f16c2fbceb, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:09:39.435455Z', statefulSet: {replicas: 1, sizes: {files: 1Gi}, manifestReplicas: 1, manifestStart: 0}}, {group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 0d7adb9cd059a3fab1e1f6ebea8e3b75bca0f12b9943b366d18e64f11a3ea708, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:09:41.157264Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 1524df13f4b80c6c124841d667964a617e39d5f54ff315da81dade4a9f7b31c1, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:09:39.435455Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: settings, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ff5ae65a7402d49cf2222aad4fa2cb6f1b48dc94e729a8a3f871da62fc9df87a, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:09:41.157264Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: setup, adoptionPolicy: IfUnowned, reconcilePolicy: Once, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: __once__, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:09:39.330645Z', hook: {id: db851cb0f9b196f4, event: pre-install, operation: 1, manifest: 31e9f46e047e77b5, result: Succeeded}}, {group: batch, version: v1, kind: Job, namespace: default, name: announce, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: 101, deleteOrder: 0, digest: b42374c0260f1e30c62f7ce0bbf28dec9f84893a4d5ecbe9f9abe29a4c83d51a, phase: Completed, lastAppliedAt: '2027-01-05T17:09:41.250787Z', hook: {id: 2834fd24f2da908a, event: post-upgrade, operation: 2, manifest: b42374c0260f1e30, result: Succeeded}}, {group: batch, version: v1, kind: Job, namespace: default, name: migrate, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 6d0439471e4e4f4dcf2e4ee34199fb79233d0517bfe399e59f3d1f0f0a99ea57, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:09:41.059067Z', hook: {id: e2fbd48e2b89e0c1, event: pre-upgrade, operation: 2, manifest: 6d0439471e4e4f4d, result: Succeeded}}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:09:41Z', message: All objects are ready (4)}]
      keyFingerprint: ae7a00e4-418d-496f-bbb1-29028e8b6886.2c102408a0a30bb5365c8233c02ff5e8
      cluster: local
      clusterID: 727ce2a3-fcdd-40be-93df-76567fb74540
      lastObservedAt: '2027-01-05T17:09:41.364Z'
      existingObjects: {digest: 80a9816136102a848dbb8f71d40242a4, since: '2027-01-05T17:09:39.446918Z'}
      shortRevisions: {applied: 'generation:2'}
      release: {render: 80162e479c3be359, target: 26474f8e668c8017df4b908bbc41b621a6cc8b2e2e96db9bd2637318d03f7ed3}
      appliedGeneration: 1
      lastAppliedDigest: 325cc7e7de96507a31f1b0d077af8f74ca703f29d3da96f9bd820307aa755bf9
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:09:41Z'
      revisedAt: '2027-01-05T17:09:40Z'
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 727ce2a3-fcdd-40be-93df-76567fb74540/default/app, component-operator.cs.sap.com/digest: ff5ae65a7402d49cf2222aad4fa2cb6f1b48dc94e729a8a3f871da62fc9df87a}
      name: settings
      labels: {component-operator.cs.sap.com/owner-id: 634jglzq4odkqherbqespdkosnpnkmixyrm5vy3zgmkbptpr3qkq}
      namespace: default
      uid: 666602f4-e4e1-43d4-8c3a-46b439e75e92
      creationTimestamp: '2027-01-05T17:09:39Z'
      resourceVersion: '68'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:09:41Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      text: '2'
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 727ce2a3-fcdd-40be-93df-76567fb74540/default/app, component-operator.cs.sap.com/digest: 0d7adb9cd059a3fab1e1f6ebea8e3b75bca0f12b9943b366d18e64f11a3ea708}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: 634jglzq4odkqherbqespdkosnpnkmixyrm5vy3zgmkbptpr3qkq}
      namespace: default
      uid: a4651b96-ff95-43c1-8934-3f590c554675
      creationTimestamp: '2027-01-05T17:09:39Z'
      generation: 2
      resourceVersion: '70'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:09:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:annotations': {'f:rollme': {}}, 'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:09:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template: {metadata: {annotations: {rollme: reSRAr}, labels: {app: web}}, spec: {containers: [{image: 'example.org/app:1', name: main}]}}
      progressDeadlineSeconds: 600
    status:
      observedGeneration: 2
      replicas: 1
      updatedReplicas: 1
      readyReplicas: 1
      availableReplicas: 1
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:09:39Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:09:39Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-install, simulated/ready-after: 0s, component-operator.cs.sap.com/hook-run: db851cb0f9b196f4, component-operator.cs.sap.com/owner-id: 727ce2a3-fcdd-40be-93df-76567fb74540/default/app, component-operator.cs.sap.com/digest: __once__}
      name: setup
      labels: {component-operator.cs.sap.com/owner-id: 634jglzq4odkqherbqespdkosnpnkmixyrm5vy3zgmkbptpr3qkq}
      namespace: default
      uid: 515d973e-48da-4f57-948f-a7b059980e49
      creationTimestamp: '2027-01-05T17:09:39Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:09:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:09:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {'k:{"type":"Complete"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"SuccessCriteriaMet"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:startTime': {}, 'f:succeeded': {}}}, subresource: status}]
      resourceVersion: '29'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:09:39Z'
      completionTime: '2027-01-05T17:09:39Z'
      succeeded: 1
      conditions: [{type: SuccessCriteriaMet, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:09:39Z'}, {type: Complete, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:09:39Z'}]
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-upgrade, simulated/ready-after: 0s, component-operator.cs.sap.com/hook-run: e2fbd48e2b89e0c1, component-operator.cs.sap.com/owner-id: 727ce2a3-fcdd-40be-93df-76567fb74540/default/app, component-operator.cs.sap.com/digest: 6d0439471e4e4f4dcf2e4ee34199fb79233d0517bfe399e59f3d1f0f0a99ea57}
      name: migrate
      labels: {component-operator.cs.sap.com/owner-id: 634jglzq4odkqherbqespdkosnpnkmixyrm5vy3zgmkbptpr3qkq}
      namespace: default
      uid: 0cd9eb10-6de2-4ddf-bedd-746e56124225
      creationTimestamp: '2027-01-05T17:09:41Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:09:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:09:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {'k:{"type":"Complete"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"SuccessCriteriaMet"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:startTime': {}, 'f:succeeded': {}}}, subresource: status}]
      resourceVersion: '66'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:09:41Z'
      completionTime: '2027-01-05T17:09:41Z'
      succeeded: 1
      conditions: [{type: SuccessCriteriaMet, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:09:41Z'}, {type: Complete, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:09:41Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-ae7a00e4-418d-496f-bbb1-29028e8b6886
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ae7a00e4-418d-496f-bbb1-29028e8b6886}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 63f4c25f-8ef6-4020-95d8-e8a39c7a271c
      creationTimestamp: '2027-01-05T17:09:37Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:09:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"ae7a00e4-418d-496f-bbb1-29028e8b6886"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-3725b1713a9bf34d
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 1f7bf91c00fabe25, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/StatefulSet/store}
      ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: store, uid: c9a7b811-53b7-4ea7-bd90-621261768508}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ae7a00e4-418d-496f-bbb1-29028e8b6886}]
      uid: 50e072e6-341c-4c5f-8175-77848da4c415
      creationTimestamp: '2027-01-05T17:09:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:09:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"ae7a00e4-418d-496f-bbb1-29028e8b6886"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"c9a7b811-53b7-4ea7-bd90-621261768508"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '37'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-fc6caa1e87854b8d
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 1f7bf91c00fabe25, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: a4651b96-ff95-43c1-8934-3f590c554675}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ae7a00e4-418d-496f-bbb1-29028e8b6886}]
      uid: 64aedc7a-b011-4ab9-b378-f78e6ce468ec
      creationTimestamp: '2027-01-05T17:09:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:09:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"a4651b96-ff95-43c1-8934-3f590c554675"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"ae7a00e4-418d-496f-bbb1-29028e8b6886"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '38'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: d33bacde-3585-4848-bba6-c6924f5e89ac
      creationTimestamp: '2027-01-05T17:09:33Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:09:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 727ce2a3-fcdd-40be-93df-76567fb74540
      creationTimestamp: '2027-01-05T17:09:33Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:09:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 893f659a-43d8-489b-b3f0-a094af93c791
      creationTimestamp: '2027-01-05T17:09:33Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:09:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 031dc9a1-90cc-4029-b6c2-cde908443e9f
      creationTimestamp: '2027-01-05T17:09:38Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:09:38Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: EREazE0MaXZn+OoeygYxQtRjn5HY4h3XaKju1/mqYcU=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: bfd347d3-d591-409b-b59a-f3337d903242
      creationTimestamp: '2027-01-05T17:09:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:09:41Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:26474f8e668c8017df4b908bbc41b621a6cc8b2e2e96db9bd2637318d03f7ed3': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '84'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJhZTdhMDBlNC00MThkLTQ5NmYtYmJiMS0yOTAyOGU4YjY4ODYiLCJjbHVzdGVyIjoiNzI3Y2UyYTMtZmNkZC00MGJlLTkzZGYtNzY1NjdmYjc0NTQwIiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjA5OjM3WiIsImZpbmdlcnByaW50IjoiYWU3YTAwZTQtNDE4ZC00OTZmLWJiYjEtMjkwMjhlOGI2ODg2LjJjMTAyNDA4YTBhMzBiYjUzNjVjODIzM2MwMmZmNWU4Iiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjIsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDVUMTc6MDk6NDBaIiwiZGlnZXN0IjoiNDM2ZjA2OWY1MDU0N2ZjZjgyNmMxMDcxMzMxZDcwNWY3Y2QxNzkxMWZlNzY3MjhlMWU5ZDVlZjg1MWVjNmQ3OSIsInJ1bGVzVmVyc2lvbiI6NH0sImxvb2tzX3VwX3NlY3JldHMiOnRydWV9
      values: eJyNlUFvHDcMhf+KseeiIUVRlHoreixQFMjRzYESyXiRrROs1zGKIP+9nLGBNolb5zLaFXao94mPbz8dlp5Od4efrj4doDBKFwQGo2bwI+b29eGst/bz6cONHn64Orh6ZW8KFYI6lcHVaCn1MB4wfZVWeY7RVwOEYYa1TrdaKmkf07ca2FT2Wh2dYtHyOqqvmnvXb3I/19DTnW+fv9V0dfZbf9DTVflW3fTpMHnmz2cjY0ZsmwKjUUZNwXMt8t66FcC+hIsKtASw6VrD/q0ulCagz2reuJTyrLo6Z6mW8hJ9Fnm6sbd++/v5+FEv/qv/tdXKm2EIK9JrCabqClI6gtJIwChsLaaiCfRVB40GsPKxYrTOnWlnK2M86irsY65hi1sU3HRdH177Ovvl8KjvYHN7vjK96Kt3jxL+uAcA3AGnkeNQZS/7C2++wbJCVCbnbZq56ddG+O3+z+3FOlFVrVcdZbVakZDcw8uiurQIoUtohdJas0rSRHWsWqmIh6y11eAavK3du4+VBzcZa7XxEtXD+7N9ifU8Ckm2Nd1gWpopxH+hiLU+W1+91+yMKQW3ThNxZfmlo0WDbB9AYEAIEyfsIguYafxdypK+oxCzrj5DRq9pPX4J5Ubvbvy7YCoAMTRti7BA83/s9tpP8fr49tbtFz/vp0xKxbU7mCqQzEBwp8kika7C2Po2mMvSubg6lx4qwtKmdKoSh6fzthVaWL5M5KVXGP4S0UoNxziuHIAvscSncgaEKNXnEY0kRzeTITvBPP6rX0JZpyFuVJFdCxdxbwUbaQyNjshp3sgdSLOtxkDIadIWjhV331sq2VbttnKWQGbyZRK9PFAfLt/Traw5dJq0qktyGJ5Qbi4f9O7uYW+4rLom9tEYnTmPD+DMSZK85FIWRlBkRKlJiZCK2CNfEMsR45zfR9v12feMWZkV3mtyxrR9738xTu/fHm+/hyNjs+PIzJCM9wrrieP+/mgf9wvksNHSHqMHDUHDLjYwJ2SLbmpoJdstDgNxrJ4T31N/IOZ0Ebexq59t7sPTmHtJeCMboPxiDlzev/NnKNLpJdCAaI6viD7nl4fz8eLbn941bKn+5vPfn+PVWg==
      sealed-values: XikQt8HtT143xHDtnWAtm8fsiQYpmG2gKsZsdGaYcNrxdYWoG1zi/ZMXs6mLz9Nxi/JUAezVmM/d6Fc4b7oJh5+D5l3+D/YMvLyR5I+3epYNw8psVmoDIQ8cwvxBeqZc/Pqno1lQXa6hnFBEJJYeM+PMoT9Y2aJlwG0uqlhjw6cn4zpgKVmt7ilAoG5RvWjY8b1p5+mXexBwOeAaOmgyGlWXjkf3tPaLIPwr/gbj2p6ADKAulQsFjedUbF/Ymo4Q97qp47kPVqk9zRX4jx4WcqDPcy8mL+ONFvUgTzYuyO9j/ENoqtc+brRW+BTW+weBraDbVKszp897MSmhPFhntXyaUI9mg8OqdjMN7BNAwggRK7sNLiMfN0TPrsU+XjQTmcYjU28zq8CnTgVgMOndWSYxyLUZZbbcTNkCbjx1bIeVprvNR9JdyZus2Xbv7zciYX8u6VExzJBPgLHuB7/mnOoBTjM3cpCt2gQgmqXSRq6T/DrlygcDOzul4Hh6PuVwi0ifmXF9kTDW7bEP1jBnRTcMGm6qTibDd/VR+WwR1NxF20ZDfHlcuk4Xe8kG1Yt3AoluBLPrB5EeZonT6dpH991Gd7WzSlM+b4ajvZpNllzpMKddUX3/3dj7lb533BvdPc5Vpnb6VZlgFpQMxAhVDN91IxVnyPEkVOLbbkulkerWQaD6PFA1hJTLN7upSYY8Zi5IIbXGKszN802kM0WzCu4j68QZyCYrG8NmgK3mT9U2qNDDx4UmsHxNTVods0MMm8o0IUpiURimhnXEsi/WE5lTCLeKIBXIYxAyMeaX2G+VPkKI3GG23YEdZ0BFoor9VBqv0lIu3vn70soxPr41DgkabtSbRBEHPgabI0+yi+RdA1GQMbN5Gyj4jvSIV5qftikeiiOKzsH0l4HTbQVvZc710mlRaBa3wqiwJB94wYOkZP8/t94NHaBwUxpGvZD2EdFWTYROZV+PPBJbEZhEY0DEYU17VN9/WHJStHXNysPjqucqtsMCY7YRv2YovdpPKU4vwIIX5g7sdo3AK7/VbYF30Mre786t9+Ng58gA8R526+Uuktsd94uKUGhPiGYcUMZcD11fe5jJyKWpm8hVT+k0uglGapV2ZXFZROk=
      objects: eJztk7FuwzAMRH/F0JyhXbsmS4fCRYxOQQdGPCtKFUqQ5ARG0X+v5CCojX5AhnbjPYrC4UDuPhWxD9l6efXO6lE9Neq5fxN/EbBaNYpCcGMbGbG0HgpgOGT8Jj/zm0nXYbYGKVdWlYl+CDfxYYVr3UFH5EqETqiE9zeVAukrQk+Dm16FA6WJbUE8VhKhvWjrZg5aafdH6Lw+kJjJyRCY5h67RO0ZMVqe2qVMJYPaOT+qr1Vz91zWXnprXijMo0nI2YpJfzWg8mdaLE8unvvBdcsNStlH/Gd0zWiD4Px4giwiuuD+V/b+DbHqa2E=
      26474f8e668c8017df4b908bbc41b621a6cc8b2e2e96db9bd2637318d03f7ed3: eJy9VtmyokoW/ZUKo97sc2UWKuI+JDMiKA4otvWQQILIKIOAFfXvDVqnoqv69O1+6GheNHfmXqydK9krv01y94q8upp8+fT3bxNYRDYqqyjPhvHkjk/+9mkSR5k/jrbIK1E9RlJUQx/WcIh+m2QwReO0706+D3NVXUZZKL7PeqisoyDyYP1c9DY+vKRo5idB2uw0WRPATnpGz5mhaSK4CgJAtxC0Gg9CzRLnKSjtxQyyEi4nrfHQVdrYAZMP49sljhSuxXhgVTIQgTkgWFUrWI5oW5YogkXsXAGSW6w3H6AzxH03/GLGw4djbCX+jNFjzABYd86EB1jwoWnzwDBAuokGTrx2/f19kgzASgAWC8Z5IdSH/xIoTd09Z4frkXM8OZM3q0g2t0EoVetD484DdG3o3Kf6KugegFMFYVW5Fntw5NDvpIAOG3wfnAT7nPWX9UVOZHJK2zNmhiXg1Bm9JvDg5jddRt+3WynuQ0ZWDmpiTekdtrxjkCScMorXFaVW5yyi5aiHvXyvGVvLmrvbOflM6vXoPl88TP/ANKeFl6134DSfbYTdtQxP2QHi97JPspjsg3N2bfggBXs23lOrpOxPS9JwIsUR82UtbrTr+rCKp1s7ZS+ComyVmW0srzxOp0vM4mG8GhEAxGfdOmPQBp9LTiMEAVFG3INCii1sFD6cUVRQwBsqiURJBL22bNuvH10dF7eotlz6nM2mUEzsbbidlmCdUtm+Hc6HBfgcp9qjCFajTqrF8iBgpUEvgYegVUf1N1jC8057zmTgaHrr8Ly1V0ErKYJQKcDay3xrCAZoFYDvfamV+FlrDeOf2ashW5J5Kx1O1JFHSQdNZLRqVdQccaidqU5xw2lRhO1N2WouKVoSL7R7AKjhzFqCVd9NNmpWW7USlHOW2Fq511Eke5r4gNNq69ToWttdQwjc45K4i12zGhRJ1am7qyWRgpcsie3NFG+kObhnxDlLbTNq2MRZuDYnFauIT0SO2mZ0y56O+0iZH+0No82lZleuIjetdrbvClPntj4dm/CE0dE5Q6LJeMzKJJZ2rwdr2Vo7t5ly8XuZVkn1sC03EJyaTqVP7fK4Kvw2nrsumbqpxKlSe/DPGeXiBYFVjY2LuK8btMMvV6Q7VzRdgYv6nuG1Xq0K8tKFzvjgdLA3CH1OhFHhckY/qHmT/XvWeKTq2jmW7Q2OwXehwIbr06nkdSFvlhdHd5EfleHMIJnpbCXOj0Xg6iYmJk7Yn7Ou212L3eZ0zp4NQzLFD5rI2J8usLqgZ8/CyQDHCIZk5z7HcXOP5TCI44jySI8hXZag0JwgOAYiJnApkoYEJBgWcpQb4CROBPDZ/1BRj1jziouLhSU73aV/xfvfWpokfFpvNHsg80mXnPeupnpjd5A00zR2eMvyxgxnUHqjHurCgrpZLm+qjmMnqmFCiR6Y4eE6B/lwVofTZVDc8CW1kprvLdEKgeS2xvRY3gxSCpNq2S+mEZ6mFNkrB8eYPbasE9c5Vk53pmQd4tlxr2sFP5xBfalT/X52jFkiCfTHic2YJVcV7iZSJeqkkuDPP/9pVz+sYyw5ycPo6QzQT6Psy2cCfsaxz9c4FbFYvTwe89SzGm3tosJuCJy9RmlSG1sJ62LOswrWxLlmWf8R77s+GuHqPEZPOIaE2Byx8G3OIPeNggT7xs0D5g35yGNchmBo7ylFm5dPWWn6sT+dlobBdunk+2A7HzvXT4+qUfeUkHha1LuhCXkWRKEBi3/xNJhleQ3rAWz0xW9j0rvNVaiuB4OrPnwtLIpq9ptrDjgoaJLtB9b5V6+p8xK9DLVA3nN1iYpkMNJxKT7GUTL4dl4+51JYe5cldFFSvZCLYkRpkfvkOSwu75GHzF/QRwVQWiQvb/72K7fkL8DeGXl5VsMoG+p/3R6iFIZPfNTBARf9kQ/f8pD95bkj76WlQ8rk+9cn1D1PmhQJCYzS3Q8qP7A+vGMEUTLM/8IBeh6qKiP3X4mTDYL+oYxqtMo8NPk6LC1RlTelh6ofu3hrUFW/BuM+/KCMK9FQ3fcXr/9CV3FQI+9TlP1HWSdVlDZjZf6sHMj1bzCo0SjbBHvV8l7dc4P/V4r/e2V/p1fmSfIiUKLtBpRPDv8H+Ye9HsJe6T/Tv/5YUhXQe90nUQCbpJ58/wc+hmO1
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 634jglzq4odkqherbqespdkosnpnkmixyrm5vy3zgmkbptpr3qkq}
      annotations: {component-operator.cs.sap.com/owner-id: 727ce2a3-fcdd-40be-93df-76567fb74540/default/app, component-operator.cs.sap.com/digest: 1524df13f4b80c6c124841d667964a617e39d5f54ff315da81dade4a9f7b31c1}
      namespace: default
      uid: 100973c1-e88f-4838-88a9-7cf85f34bdb8
      creationTimestamp: '2027-01-05T17:09:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:09:39Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:certificate': {}, 'f:hashed': {}, 'f:kept': {}, 'f:key': {}, 'f:login': {}, 'f:token': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '30'
    data:
      certificate: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSURBakNDQWVxZ0F3SUJBZ0lRRDdtQXJWSi9hOEUxRmx3TXpLSDVNVEFOQmdrcWhraUc5dzBCQVFzRkFEQU4KTVFzd0NRWURWUVFEREFKa1lqQWVGdzB5TnpBeE1EVXhOekEwTXpkYUZ3MHlPREF4TURVeE56QTVNemRhTUEweApDekFKQmdOVkJBTU1BbVJpTUlJQklqQU5CZ2txaGtpRzl3MEJBUUVGQUFPQ0FROEFNSUlCQ2dLQ0FRRUFyTktiCldqWDlZY0ZuRlJPaUZOU2ZnRXNQV3ViN2ZlanU1b2Q0eXNmeHpBOUhDQ09zYlE4V1lGZ2R4RWY1Z3UxVWZaQ1YKeWhQaEZsRjMrNVYvNi8wbEFaeE15SUNCQXFkdXhuNXZTU0VreWc2RkdXSGxRKzVUMEx2MGEzMllyaWtQczRIcwppNUZpeWF5RnZ0NlZJbnV2YnhZby9FeUtpdjdKek5kVzZ1WkpjblBUQVo3L1JDVGpyZ1puV2ExdnJ5bG5rM3lmCmp1QmZtQVU4a1U0T2xyeVpMM01ZaUdZRG9MdERSSWpQV09rK1NWbThoQ0dHU0cvVk1MakIxNW1MMFFCYWtPeWYKQWExL3hQbjZlUjE3RVl1Q2ZmMnJpOXo0ZUdWQ1JHQmcvNDRmcGFxZXIybEdsQ0t0UVZWZHR6eHRrcHFpdFFiNQovK2FEbFZTZ1MrckFQbTRuVXdJREFRQUJvMTR3WERBT0JnTlZIUThCQWY4RUJBTUNCYUF3SFFZRFZSMGxCQll3CkZBWUlLd1lCQlFVSEF3RUdDQ3NHQVFVRkJ3TUNNQXdHQTFVZEV3RUIvd1FDTUFBd0hRWURWUjBPQkJZRUZCUW0KTVhCZWx4YU5lTXdIc3B0OTJXdFkrSzQ5TUEwR0NTcUdTSWIzRFFFQkN3VUFBNElCQVFDUXR2TjhpdU9TSHNDRwpsVklyVUtlaUZjSUR6YStzU1l0ZWp0Vnh1MkM5emhsYkpUdU9kVzZtSCtiVHRFRDRhaG5sa1ZSKzF1RTdBdm4yCm1WTml1OGxZSmJWOUVwT2lCbEQ5NFNuNXc4WlhVaUc3WFZSNkk3RXVUck9pYm1zVFZkYkMrWXFQWlh1Z1owNWkKZURONmM2T04yTFZ5S2ZQRlFQWXEvR2hkeUY1SDNIV1NyUmFBWnV4SDVad0xYT3Bkd2s3YmIzbWJtRTlIRXdXZAo0YjFwMjBzdVYxRDFkS001WUJMTzNiN0dJS0dhSnR2bjF0S3NPcDNoeGdZWVlZWTE1ZlVNMks3MmdpcGI5TXk1CnFGZHZudWMzSGJWbzBuVU05NjFUZ0M4Z1BaWnJCS0NvdUxoWUtiZWRpcmcvTTM2Ky9PRDdYcGZiS04wRGxZZ3kKeHhUanBUUloKLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
      hashed: MTNmMTAyNjM4N2Q5OTk3Yzg5MGExMWU0YzNjNjNiODI0ZTcyMjk2YWU2ZmI0MzVhMmEyNjhhOTRiZjEzMTJmYQ==
      kept: N3M5a3BKUUZZeGh5
      key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSU5OTVQxdzhCTS8xNmVtcTR6SEpRYUtOckxxSEsxMFo0dTZnRTU0YzMxZ1BvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFYndNK1hycU0zRWdsc0x5SitpMW1tNDN5R1dZTS96UzhZa3RvMHIrVE5FUVdrL1hVS0lwQgpsS0xLNHlVL1hrODJsZkt6WjhuNkw5c3BiUmlIRTRaSDNBPT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
      login: YWRtaW46JDJhJDEwJGprbUQwa0hoeno3bWNRdUlQYmVwVnUyMThqaW1sdE1TRTB4azljUXA4TjE5dUx0LmtVeHlp
      token: NjNhMDdlOGEtNzZlYi00YTI4LTk3ZjYtZWRlYzZiNjI2NWNh
      word: NTV6VVpaTE1NOHht
    type: Opaque
  statefulsets.apps:
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 727ce2a3-fcdd-40be-93df-76567fb74540/default/app, component-operator.cs.sap.com/digest: 4c9405fe5959a1923295d8d93382a52671ad2a6740145f1b817795f16c2fbceb}
      name: store
      labels: {component-operator.cs.sap.com/owner-id: 634jglzq4odkqherbqespdkosnpnkmixyrm5vy3zgmkbptpr3qkq}
      namespace: default
      uid: c9a7b811-53b7-4ea7-bd90-621261768508
      creationTimestamp: '2027-01-05T17:09:39Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:09:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:serviceName': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}, 'f:volumeClaimTemplates': {}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:09:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:currentReplicas': {}, 'f:currentRevision': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updateRevision': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
