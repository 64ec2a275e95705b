# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:10.303347+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 2ac85323-1623-4034-a87f-cbff35fbf0b0
      creationTimestamp: '2027-01-05T17:11:06Z'
      generation: 2
      resourceVersion: '55'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:07Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/announce.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/migrate.yaml': {}, 'f:templates/settings.yaml': {}, 'f:templates/setup.yaml': {}, 'f:templates/store.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:07Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: be08ae59-965c-499a-a200-570f001c2d39
      creationTimestamp: '2027-01-05T17:11:06Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:06Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/announce.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/migrate.yaml': {}, 'f:templates/settings.yaml': {}, 'f:templates/setup.yaml': {}, 'f:templates/store.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 4b9a09c2-06d3-45bb-9d11-7430f69517ca
      creationTimestamp: '2027-01-05T17:11:07Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:07Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/announce.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/migrate.yaml': {}, 'f:templates/settings.yaml': {}, 'f:templates/setup.yaml': {}, 'f:templates/store.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 16d6b759-b59b-4526-b37a-9a59f8c4632b
      creationTimestamp: '2027-01-05T17:11:06Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:06Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '83'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169068964-a6bbb038053fb21d}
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
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:11:07Z', digest: 436f069f50547fcf826c1071331d705f7cd17911fe76728e1e9d5ef851ec6d79, processingDigest: 89af2d3984e15a7ebd3f8e9114184abba27a3e83ac589312f504d8fb9a56f481, rulesVersion: 2}
      inventory: [{group: apps, version: v1, kind: StatefulSet, namespace: default, name: store, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 4c9405fe5959a1923295d8d93382a52671ad2a6740145f1b817795f16c2fbceb, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:07.351662Z', statefulSet: {replicas: 1, sizes: {files: 1Gi}, manifestReplicas: 1, manifestStart: 0}}, {group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 9cfd4db71e865355a3e08fd9a0d6ca5c25d84e43bb454cf449ff259a42be97fe, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:08.589266Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: b767c6f4b54bdbb32a924f9424996caadbed04f9daf49504bff9164088cdd436, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:07.351662Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: settings, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ff5ae65a7402d49cf2222aad4fa2cb6f1b48dc94e729a8a3f871da62fc9df87a, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:08.589266Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: setup, adoptionPolicy: IfUnowned, reconcilePolicy: Once, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: __once__, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:07.293612Z', hook: {id: f3ccf842cd079ee7, event: pre-install, operation: 1, manifest: 31e9f46e047e77b5, result: Succeeded}}, {group: batch, version: v1, kind: Job, namespace: default, name: announce, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: 101, deleteOrder: 0, digest: b42374c0260f1e30c62f7ce0bbf28dec9f84893a4d5ecbe9f9abe29a4c83d51a, phase: Completed, lastAppliedAt: '2027-01-05T17:11:08.883419Z', hook: {id: 86be69183ab441f3, event: post-upgrade, operation: 2, manifest: b42374c0260f1e30, result: Succeeded}}, {group: batch, version: v1, kind: Job, namespace: default, name: migrate, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 6d0439471e4e4f4dcf2e4ee34199fb79233d0517bfe399e59f3d1f0f0a99ea57, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:08.496155Z', hook: {id: 14b61cf3958eb211, event: pre-upgrade, operation: 2, manifest: 6d0439471e4e4f4d, result: Succeeded}}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:11:08Z', message: All objects are ready (4)}]
      keyFingerprint: 16d6b759-b59b-4526-b37a-9a59f8c4632b.054b5157d68d50e4fd72cafc491df7d6
      cluster: local
      clusterID: ac73aa10-7bd5-4ad9-b930-435dd92adeac
      lastObservedAt: '2027-01-05T17:11:08.976Z'
      existingObjects: {digest: 453ebd52a8baaf6c87548c94beff26a4, since: '2027-01-05T17:11:07.359694Z'}
      shortRevisions: {applied: 'generation:2'}
      release: {render: da6e7a84a1b1cf8a, target: 2e745164390e15c31618421fb25bd8800d9e3e1e042a237f76f32edc55f94900}
      appliedGeneration: 1
      lastAppliedDigest: 325cc7e7de96507a31f1b0d077af8f74ca703f29d3da96f9bd820307aa755bf9
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:11:08Z'
      revisedAt: '2027-01-05T17:11:07Z'
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: ac73aa10-7bd5-4ad9-b930-435dd92adeac/default/app, component-operator.cs.sap.com/digest: ff5ae65a7402d49cf2222aad4fa2cb6f1b48dc94e729a8a3f871da62fc9df87a}
      name: settings
      labels: {component-operator.cs.sap.com/owner-id: pupw2kjircxyu64ufrxpqp3k3gm55idx34l3birldqpatsqjbr3a}
      namespace: default
      uid: d8344c1a-4938-4364-801f-eed405695a7e
      creationTimestamp: '2027-01-05T17:11:07Z'
      resourceVersion: '67'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:08Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      text: '2'
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: ac73aa10-7bd5-4ad9-b930-435dd92adeac/default/app, component-operator.cs.sap.com/digest: 9cfd4db71e865355a3e08fd9a0d6ca5c25d84e43bb454cf449ff259a42be97fe}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: pupw2kjircxyu64ufrxpqp3k3gm55idx34l3birldqpatsqjbr3a}
      namespace: default
      uid: 9bd31dfa-ead0-4091-9296-1dcb3e2b7ae2
      creationTimestamp: '2027-01-05T17:11:07Z'
      generation: 2
      resourceVersion: '70'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:11:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:annotations': {'f:rollme': {}}, 'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:11:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template: {metadata: {annotations: {rollme: rdyNWZ}, labels: {app: web}}, spec: {containers: [{image: 'example.org/app:1', name: main}]}}
      progressDeadlineSeconds: 600
    status:
      observedGeneration: 2
      replicas: 1
      updatedReplicas: 1
      readyReplicas: 1
      availableReplicas: 1
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:11:07Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:11:07Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-install, simulated/ready-after: 0s, component-operator.cs.sap.com/hook-run: f3ccf842cd079ee7, component-operator.cs.sap.com/owner-id: ac73aa10-7bd5-4ad9-b930-435dd92adeac/default/app, component-operator.cs.sap.com/digest: __once__}
      name: setup
      labels: {component-operator.cs.sap.com/owner-id: pupw2kjircxyu64ufrxpqp3k3gm55idx34l3birldqpatsqjbr3a}
      namespace: default
      uid: 94f66a0b-aac7-4b9d-af7b-31c9238f5923
      creationTimestamp: '2027-01-05T17:11:07Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:07Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {'k:{"type":"Complete"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"SuccessCriteriaMet"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:startTime': {}, 'f:succeeded': {}}}, subresource: status}]
      resourceVersion: '29'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:11:07Z'
      completionTime: '2027-01-05T17:11:07Z'
      succeeded: 1
      conditions: [{type: SuccessCriteriaMet, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:11:07Z'}, {type: Complete, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:11:07Z'}]
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-upgrade, simulated/ready-after: 0s, component-operator.cs.sap.com/hook-run: 14b61cf3958eb211, component-operator.cs.sap.com/owner-id: ac73aa10-7bd5-4ad9-b930-435dd92adeac/default/app, component-operator.cs.sap.com/digest: 6d0439471e4e4f4dcf2e4ee34199fb79233d0517bfe399e59f3d1f0f0a99ea57}
      name: migrate
      labels: {component-operator.cs.sap.com/owner-id: pupw2kjircxyu64ufrxpqp3k3gm55idx34l3birldqpatsqjbr3a}
      namespace: default
      uid: b7cfb268-aad9-4831-9756-e510c923bb9c
      creationTimestamp: '2027-01-05T17:11:08Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {'k:{"type":"Complete"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"SuccessCriteriaMet"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:startTime': {}, 'f:succeeded': {}}}, subresource: status}]
      resourceVersion: '66'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:11:08Z'
      completionTime: '2027-01-05T17:11:08Z'
      succeeded: 1
      conditions: [{type: SuccessCriteriaMet, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:11:08Z'}, {type: Complete, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:11:08Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-16d6b759-b59b-4526-b37a-9a59f8c4632b
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 16d6b759-b59b-4526-b37a-9a59f8c4632b}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 6325d694-418f-451b-84ae-56fb772ee05a
      creationTimestamp: '2027-01-05T17:11:06Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"16d6b759-b59b-4526-b37a-9a59f8c4632b"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-3ed5e651b9a60a17
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 1986c757809c9256, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/StatefulSet/store}
      ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: store, uid: 03d7e10e-589d-4730-944a-d304ea44eb8b}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 16d6b759-b59b-4526-b37a-9a59f8c4632b}]
      uid: 8a86d0da-7a77-4083-8c8c-4612feb46a7a
      creationTimestamp: '2027-01-05T17:11:07Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"03d7e10e-589d-4730-944a-d304ea44eb8b"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"16d6b759-b59b-4526-b37a-9a59f8c4632b"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '37'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-5dcf65aae86aa26f
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 1986c757809c9256, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 9bd31dfa-ead0-4091-9296-1dcb3e2b7ae2}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 16d6b759-b59b-4526-b37a-9a59f8c4632b}]
      uid: 1618ef2f-92f9-47e3-9061-4a34ee24705e
      creationTimestamp: '2027-01-05T17:11:07Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"16d6b759-b59b-4526-b37a-9a59f8c4632b"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"9bd31dfa-ead0-4091-9296-1dcb3e2b7ae2"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '38'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 527673a6-110d-4452-8253-666e99bc1b0b
      creationTimestamp: '2027-01-05T17:11:05Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: ac73aa10-7bd5-4ad9-b930-435dd92adeac
      creationTimestamp: '2027-01-05T17:11:05Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 2ed21096-fddf-48bd-be2e-73c387cc71f6
      creationTimestamp: '2027-01-05T17:11:05Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 3f54546f-5227-420b-afc4-50d9779b2482
      creationTimestamp: '2027-01-05T17:11:06Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:06Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: 7z+utQHLIYFC/KIdVy7ZSYei5KFeaZkZvNQ/f0k7aI8=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 7e038789-23fe-4e25-ae75-a1e5a19aa274
      creationTimestamp: '2027-01-05T17:11:07Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:08Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:2e745164390e15c31618421fb25bd8800d9e3e1e042a237f76f32edc55f94900': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '84'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIxNmQ2Yjc1OS1iNTliLTQ1MjYtYjM3YS05YTU5ZjhjNDYzMmIiLCJjbHVzdGVyIjoiYWM3M2FhMTAtN2JkNS00YWQ5LWI5MzAtNDM1ZGQ5MmFkZWFjIiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjExOjA2WiIsImZpbmdlcnByaW50IjoiMTZkNmI3NTktYjU5Yi00NTI2LWIzN2EtOWE1OWY4YzQ2MzJiLjA1NGI1MTU3ZDY4ZDUwZTRmZDcyY2FmYzQ5MWRmN2Q2Iiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjIsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDVUMTc6MTE6MDdaIiwiZGlnZXN0IjoiNDM2ZjA2OWY1MDU0N2ZjZjgyNmMxMDcxMzMxZDcwNWY3Y2QxNzkxMWZlNzY3MjhlMWU5ZDVlZjg1MWVjNmQ3OSIsInJ1bGVzVmVyc2lvbiI6Mn19
      values: eJyNlUFvHDcMhf+KseeiISVRFHsreixQFPDRzYESyXiRrWOs1zGKIP+9nEmANokDB1iMdoSd0fvIx7cfDktPp4fDL1cfDlAIeTACgdVu8DPm9s3hrHf26+n+Vg8/XR3Q1MccNKCwtFVJqSg3HqvNRqsGhDAYcolFUkJraUUGVcBhI2B/R1fe1qbUxXuHERVmWO7dvM79XENPD759/1bT1dnv/ElPV+VbdSqVTJgBUpovR/ZF1GwNMXTsvhYTKEC1snTmjhEajRKEWhb+Xx321rTkc7UOhsXPqmtzlmYpD6bPwp8r9sbv/jwf3+vFf/d/tndFm0tdpReqGkCSN6p1ehj0AqaWugRlzTZCWtQ8VmOUVnuMXvv2jllEtnVYVhprgWWiSJvmm5vDta+zXw6f9B1sbtdXphd99faThL8eAeAT4LTqKKrkZX/g9TdYVmotk3y6mZt+bYQ/Hv/eHpQ2SRx8DCWZ2WvqNjSZmijVWStHG45z2UqwZso+GosjNdDwnYZa0LZ2hNBIr2BB4UUvUT29O9uXWM+jVG5ZY5qmpZtCfAcl6hDBbCWmd9Igc+i0HlXHWooRhshMHYwsJuLkyiYrzSlzccJu71g8dhTODiWt1Sywj1VeQrnVh1v/IZiWxiXo2lfFAt3/s9u1n+L6+ObO7Tc/76dYlTDDMvJTgHplXunjrDsWbtK9gK9aZ+iK4d0md/BWYMpIb+k+Ttt521qsE3rtK8dFXOpLRCs1HOO4cgC+xGKfaZJGrLU9j2iVaXYfuMYgku/1CzJnGqTTIsWCFs+GMMzZxGlK7+6dAbOBGS/5wxSdXs6RwzXNRHY6SyU7Ha+sREdi15Elenmg7i8/0i3LAEwXcW+6mCt+Rrm93OvDw9PecMoxFOtlQA77CJSBLAHG1jY1Lacf8pph2mPCcpGiS1rOVWpX3g9fGcf7BMkYkd7o2XjFFi9hnN69Od79CEfOxkDJzODpq8H6zPH4eLT3ewEtOPO/CAFlcKXxsoxNZx3AMQTUZnDgHEJRZ1vpsZaRkOSRGVtX7OnW5z48GDmAPbRkflht8yWKy7u3/gyF18wjNEiDy1dEH/Pm6Xy8+PandwNbqr/++C/Af9e+
      sealed-values: cldxYrj1267v3mKnjbfbdAc075ImSiPWV+wyjoBjn53cprZmfTB9Ma92UcfWz7RDwnbXwJW3bPecirCrLoRKHp1SL7tR2oWMPoRbXNuKUL0Mgo/MciK5+DLgoX4atW+fzyS7xcOVpox1Q9zy3SXI9pa94Ovklx+qXCwyl9g4etIbDEEYBU1VbZwKSLilnrTJQvvNB01S8neaMyNE3Wu07NGx/7gOnBCVwvW/iIrISfb9TZFg46l4m0prNC9meHAqdOZxk1LQuzmj7ADnfnsLrCqxQl+GVzpjUKTLmWE9DLqK+UjxcPlZ+f9a2cPiuIUYfLI5QzEtGE2HR42SHOMWtk8tW5vAdJ7TpAfAq3t8fzDV/dgx2mUwCWF6+cPwa7gxMMTMkNuAov9AHVIkAd1XdWCMnIpNO0Y1IWfBLzDDZcFggolZS4fbuykIWZ3LHMzTmKDEAIZGfwxNtdRfUDbD9Nt9DF1qcJ1mO/YgQ8j0sdLiSR20ETlUF5GT6SGOTPXF44i5scs+kK7quL5ovBIxFvYMNpqHwyS4Zky/VrBb8iklRxHu9Y+4n3T21RSduWzFkLuxqid35M5lDjpFmuntYMhXzWMVJX1isPFRz5DEmQqXIkx0+YPcNvnntnD9iT2YdtUYVK8lR1NsOqRTe3pIZC69saOBzacJQ5gqFagnouy2cFPkKJOYARvSjn2v+bKW2vuV1X9Cp7wmaTZq7/SrdRgI1YxPCcg13KmfOBGOjOLUDC6N5BlKse216GaZdVTgVyCf2WZJlLBcLwR3akVrm7uDfCnBoAM5+6WNFM0JC7ckOB+gSTf2RmoRFcevO4PRuYrykrK9+AyaaSfWpb2I0vMCHvGDSvoXQmFgbj6QY7SgvqsDDLP+i+oH85z+F3DY9NkfEOj4F5YedZTF5aGYf/lPGiKF3YxYOhvC2fFjuSgLfbWAyofC/RxIZCiVabeXNVXF5Adt43n5LjPHme/H9KjoezWYD8GSZ4rGxqUc091wV9aQ/AKsoxd4iIJsFmzTQz67AY0BrLgAHMbRx/eILSlaGCW0TwPedGjRDWJdXc88RhDRnDWLqzF25DOnntcvNlPhTK1dXay0cdzWrlSb1jbzSsM3SFii4NJGk6MfWI/fvg==
      objects: eJztk7FuwzAMRH/F0JyhXbsmS4fCRYxOQQdGPCtKFUqQ5ARG0X+v5CCojX5AhnbjPYrC4UDuPhWxD9l6efXO6lE9Neq5fxN/EbBaNYpCcGMbGbG0HgpgOGT8Jj/zm0nXYbYGKVdWlYl+CDfxYYVr3UFH5EqETqiE9zeVAukrQk+Dm16FA6WJbUE8VhKhvWjrZg5aafdH6Lw+kJjJyRCY5h67RO0ZMVqe2qVMJYPaOT+qr1Vz91zWXnprXijMo0nI2YpJfzWg8mdaLE8unvvBdcsNStlH/Gd0zWiD4Px4giwiuuD+V/b+DbHqa2E=
      2e745164390e15c31618421fb25bd8800d9e3e1e042a237f76f32edc55f94900: eJy9Vl2TokgW/SsdRr+51QICQkfMQ/IllAKioKVrPySQIMo3yFdF//dJrK6J7Z7amXnYWF80b+Y9nJvneg+vk8y9Iq+uJl8//ft1AvNoj8oqylK8njTk5F+fJrco9cfVDnklqsdIgmrowxri6OskhQkat3138h3vVXUZpaH0vuuhso6CyIP149DT+BHkpWZ8EuWtrSmaCGz5ET2nuqZJ4CqKABUhaDUBhJqlMMMlpHvEz+ftMivy9YLjhSswhPBWXG7Rkm8JAViVAiRgYASrakXrKO0tS5LA8+14BUhpid4YQKdLToe/KV06wTFmSu8xuRtjOiC6cyoO4FkIjb0AdB0k2whzErQ/PU9WADBFYHFg3BfDFf4tg4JZYgS3XJ6izmj8yDppkS3Y1D1ymu1dWNNCSQ2GxoJCWxJ0nNExBeL7hVvTU2YP0J703cNzdU79VVDYkT5sN+TgrHtpekGlfZGiLn/ZN3sI1lgIXTD4hpkOLjdtX9aFQAwt7w8b+3CPg3O6Vlsl4g43clMb8JY45nKzd1t6p572Gd31rHmNF3LqXDPgdAIvbueFsuCSnLssPYOfz5Jzqlz5fAZuvGf2uRzntnf1ojUVXaccGdw3AnvJWle6ci7/DNd+v/R7hdH8veZMn3VPrd3snDL7WKD3iAtZ3XRETjHXG8UE+RDHrbynhUUzrJxQPF1EmxCiO7Lzti7v+8vust3LnLhxzylc2hSRt8Fp2K3ATq12Fu4PCwgZSbcvEjBHnVSLE0DAyVgvUYCgVUf1t0QsCMcWVwGO2qo9CoLlqKCVl6JYLYHlKEKrizpol4B0fLmVhVlr4fUf2SbOlhX1ZX9OW+WYM15L9+qipFbJSltHdHQyBNwtS3FXLHeaO5csWRBbBwAa96wlOtGSHG6RRK/t0j6nSA7ggrLu3Z4pdnrY5hSZx2vTm1pBaxhd68+S7qB2hjXLrNNQSCeZ02FNrMx5w852t8s53a5upd+kwellirycmfcb1IYzfucYU8S9cItTw1l9QF/SbF1BeWnHqknP1fnenuqgU1ZHXEW2ZUmnSzvS1HbFi+ImXXONEC6zpFcrehjIORLVOCCcEtBHKoJ8CIbO2UxRkau9ROCepBlV9a+HtXYoayM5LO71ve89NhODU7og8uyZyTZRlOxOLWuajDa1UzdfFwHV80YjBttzqg0hBy/OfCjkrA/VUirx34dgNB6ULyykdnHAq/a8My2yFp7tYlDtdZfN1Qurp/Zue+nPadlGlSiR+H/+GBiyIX0wRMb5dIHVBT1mlkcgggt8zmeZgKK4YIEYhiehhyiK4CgCkTRDosUCBpDhIAqgSwaER9KLgCfnLLOYP+YfyusRiz4q8MU4SsqcE97i/S8jTRY/bbbaHpP5tJKP71NN9cbpIGtSw2VOqzSlHRfezbpKKK1eGloODmQ43TKH3SIehoZJUG9lIMO9irtLp/lzijtXzRxLskIgXwrZ8fiDQQBnFogbqj8pTCNyvU085x7X1L7t5+JOUHjXjRq7yMmAxQheeI9MO9dCkWRMgiU7tlrcyR1l+W3vxZ7Atr/99h+3+mEdY8lxFkYPZ4B+EqVfP1PwM0l8HgjxC7cQC6jpomfNloeCks0vJCtI5BockSpC+dBAIeYVY6OtQl3cWTo7wtXZDT3gKNcjFu6CeIIUwz/RwZx+gpBjn1iXYBcconnIeWNCm5UPWTcywvN4P1fYeT75jm3nY+f6w6Nq1D0kpB4W9W5oYpYGUajD/E+eBtM0q2GNwUZffB2T3m2uQnWNDa768LEwz6vZL66JcVBwj3cfWOdfPabOSvRmqDnyHqdLlMfYSMej5BhHMfbtrHzsJbD2Lmvoorh6Q87zEaVF7oMnPlw2kYeMn9BHBVCSx2/e/Pozt/gvwN4ZeVlawyjF9b+9PUQJDB/4qIMYF33JynCGs78+buS9tASnTL5/e0A1WXxPkBjDKLF/UPmB9eE7RhDFeP8nDtDzUFXpmf+WONki6B/KqEZm6qHJN3y0RFV2Lz1U/bjF4o6q+m0x3sMPyuQywtV9f+P1D3SVsBpZn6D0b2WdVFFyHyvzZyUm1z/BoEajbBPirZb36h4X/L9S/L8r+yu9MovjNwKl3xuH04PD/0F+fNc47JX+I/3bjyNVjqfz430Sj+N7XE++/w4BLWLs
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: pupw2kjircxyu64ufrxpqp3k3gm55idx34l3birldqpatsqjbr3a}
      annotations: {component-operator.cs.sap.com/owner-id: ac73aa10-7bd5-4ad9-b930-435dd92adeac/default/app, component-operator.cs.sap.com/digest: b767c6f4b54bdbb32a924f9424996caadbed04f9daf49504bff9164088cdd436}
      namespace: default
      uid: 5c34fedb-0ee1-460d-b81e-8be3886e0852
      creationTimestamp: '2027-01-05T17:11:07Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:07Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:certificate': {}, 'f:hashed': {}, 'f:kept': {}, 'f:key': {}, 'f:login': {}, 'f:token': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '30'
    data:
      certificate: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSURBakNDQWVxZ0F3SUJBZ0lRRjV6aGc0eWU5MzN3R29xcEw3ODlCakFOQmdrcWhraUc5dzBCQVFzRkFEQU4KTVFzd0NRWURWUVFEREFKa1lqQWVGdzB5TnpBeE1EVXhOekEyTURaYUZ3MHlPREF4TURVeE56RXhNRFphTUEweApDekFKQmdOVkJBTU1BbVJpTUlJQklqQU5CZ2txaGtpRzl3MEJBUUVGQUFPQ0FROEFNSUlCQ2dLQ0FRRUFxNUd4CmJyR1ppeE52ZGlRWklpVEJUMnVpVXZSdUJMNEJyMnpOSTZBcUlHMDRsbzRsMkFsdWg4TDQrNVZBZVYxZGJXSnMKZEtmcVRpTXpSUDF6VUx5RCtoZXJUaERpeHBYVnZWYUFMZWNyTUJOOXY1K3piOCt3WExxQjB6dzlkelBUV3VsZgpMSHdGaThXazFQdE5ha21VT0dQVmJ3NFNIWlZvNHh5Nk9qbDdFblVqb0FVeEI5Q1IzcUY3OG1wOGhHY045My9tCkZqOXAvQWs5Y095cEVscFRjamNpTDJpais4MWZ1UEI2aG93YkRqOGI5SmFMZHlHZHlGNUlkVklVK0pNY0h0Ym8KNVZsQjRWZThnNk1PVUM4Rk9MUEZPQXB6bGx3RVY0Qjd2ektVZ0NaaENUMEJpdWVUcHd0cnVWaFNoUlZFOENQYgphR1QyMHB3Zlp6U0tBU0hzU1FJREFRQUJvMTR3WERBT0JnTlZIUThCQWY4RUJBTUNCYUF3SFFZRFZSMGxCQll3CkZBWUlLd1lCQlFVSEF3RUdDQ3NHQVFVRkJ3TUNNQXdHQTFVZEV3RUIvd1FDTUFBd0hRWURWUjBPQkJZRUZIWFYKd0ZZcDVjdzR5SDdyMkttS0lMaTRpWk5CTUEwR0NTcUdTSWIzRFFFQkN3VUFBNElCQVFDVWlHMXpraUQ0TFRyVAplRWZhNzJRdXhWNXFTTWd3cDIxcGxMT2MrUWZ3Tk54d2QvbXhXSHhOUS9vUVp6cURaRThNYXQwS08zdjYvU2toClJLa3Jkdm5mWlgrZWNwNTN5UGV3Zy85U1VOK2U4WDg3WnY4UXlmNGhub0xzYUVHVGxITzQzSDNWVCtNQXhGS1kKd29SNjFVeG54MU9JU3FYRmJteHZqaWVCQllyNEtLNHp6MTNlQ0hsZjBVckE0WTJpYTlnQXp4VVArZXFwSHlEMApkNDVISGRqV0xJV3J0Tm1XN3V0dXl5YzZvQ2ZabjcwcG9KNW9QaWltU1p3Nk9PNUkrVG5icExxZjJ5OU52Q2ZSCkl6ZzhhaFUzenFFb3lnSHJEclE4QTA1STlBclg2YTJTbGY5SFQzeE9RMXRCSlRxekhUTHhvM0hoNk1uVFNSaHkKcndpc0NEMU4KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
      hashed: YzBlMDhmZDhkNjVmMjI4ZjdlNTU5MWFjZTIyMDgyMGUxNDUxZTc3YWZhNThhZWZhYjFmMGMxNDdmOTEzNjU3Mw==
      kept: NFlGYVhOWURGMzhC
      key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCk1IY0NBUUVFSUR2OG9Vd0Z2clRscWNrUWpEZW5zWHY0RWZXMWcrUjVXUzdsenp2NW1leVFvQW9HQ0NxR1NNNDkKQXdFSG9VUURRZ0FFaHFFVWM5V04wQVUvZkNQMnlaRjV2Qzh5VDBKcGM4dnRkVGRwQ1NCRjliYml2VHFwMWY2OQpjZ3VpT1RwSWdDMTVPMDYxeDZzN3UxUzJRZHd5Y2xjQjZ3PT0KLS0tLS1FTkQgRUMgUFJJVkFURSBLRVktLS0tLQo=
      login: YWRtaW46JDJhJDEwJHowQy44N0NxYUlNQ2NRL0dXcTJFTy4xNkJEMUxBWWVIQ2FFV3ZhQmw5Rk5QSUtnTUNTUU02
      token: MmJjMDdiNzAtYTI1OS00ZjM0LWFhODYtNmIwNjc4ZTQ5YThj
      word: UEVlZ2txVjNGNjNw
    type: Opaque
  statefulsets.apps:
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: ac73aa10-7bd5-4ad9-b930-435dd92adeac/default/app, component-operator.cs.sap.com/digest: 4c9405fe5959a1923295d8d93382a52671ad2a6740145f1b817795f16c2fbceb}
      name: store
      labels: {component-operator.cs.sap.com/owner-id: pupw2kjircxyu64ufrxpqp3k3gm55idx34l3birldqpatsqjbr3a}
      namespace: default
      uid: 03d7e10e-589d-4730-944a-d304ea44eb8b
      creationTimestamp: '2027-01-05T17:11:07Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:11:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:serviceName': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}, 'f:volumeClaimTemplates': {}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:11:07Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:currentReplicas': {}, 'f:currentRevision': {}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updateRevision': {}, 'f:updatedReplicas': {}}}, subresource: status}]
      resourceVersion: '33'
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
