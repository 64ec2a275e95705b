# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:25.808708+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: d58b291e-c172-48d1-83bb-f22a9770974b
      creationTimestamp: '2027-01-05T17:10:17Z'
      generation: 2
      resourceVersion: '32'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:18Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/late.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:19Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  added: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: never\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:2\n        name: main\n", templates/late.yaml: "apiVersion: v1\ndata:\n  text: '{{ randAlpha 9 }}'\nkind: ConfigMap\nmetadata:\n  annotations: {}\n  name: late\n"}
    status:
      observedGeneration: 2
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--7601959a6e49b48f417b8c8e2695597583c967fa198fdd475e3a03c30d051f85
      uid: 10498c5a-c446-461a-811e-8a323c7c6d6a
      creationTimestamp: '2027-01-05T17:10:17Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/old.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: 7601959a6e49b48f417b8c8e2695597583c967fa198fdd475e3a03c30d051f85
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n", templates/old.yaml: "apiVersion: v1\ndata:\n  text: hello\nkind: ConfigMap\nmetadata:\n  annotations: {}\n  name: old\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--1fc8770f1d770927aa116e567c79de4af8480c354d91c14b8162559e2908a128
      uid: 8d5a020d-ad58-4e1a-a18d-9e194a993568
      creationTimestamp: '2027-01-05T17:10:19Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:19Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/late.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '33'
    spec:
      blueprint: app
      digest: 1fc8770f1d770927aa116e567c79de4af8480c354d91c14b8162559e2908a128
      revision: generation:2
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  added: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: never\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:2\n        name: main\n", templates/late.yaml: "apiVersion: v1\ndata:\n  text: '{{ randAlpha 9 }}'\nkind: ConfigMap\nmetadata:\n  annotations: {}\n  name: late\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: d6ce0205-21ee-4b1c-af9c-e525aa3b1648
      creationTimestamp: '2027-01-05T17:10:17Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:postBuild': {'f:patches': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:21Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '41'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169019226-2b36c8cbdd39e1de}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
      postBuild: {patches: [{target: {kind: ConfigMap, name: late}, patch: "apiVersion: v1\nkind: Any\nmetadata:\n  annotations:\n    component-operator.cs.sap.com/apply-order: '1'\n  name: any\n"}]}
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/1fc8770f1d770927aa116e567c79de4af8480c354d91c14b8162559e2908a128', digest: 1fc8770f1d770927aa116e567c79de4af8480c354d91c14b8162559e2908a128, revision: 'generation:2'}, digest: 8dca4679a5b702e5b05e29e359379b2558165b686dd4ae6f678d3e95ee2300c6}
      lastAttemptedDigest: 1fc8770f1d770927aa116e567c79de4af8480c354d91c14b8162559e2908a128
      lastAttemptedRevision: generation:2
      processingDigest: 77feeada5b5114318da28ffd9eb04002c81989ab71651977c4dad7df2adb2086
      revision: 2
      lastProcessingDigest: 77feeada5b5114318da28ffd9eb04002c81989ab71651977c4dad7df2adb2086
      operation: {type: Upgrade, stage: Objects, revision: 2, startedAt: '2027-01-05T17:10:19Z', digest: 352ac740b1a09e6b38f03c6cc188368d21ed810f9c709c561c6b70097eb3552f, result: {values: 83e695ef6cee7baa, objects: f3875a787cc14d39, hooks: 33ea8a78f520f455}, processingDigest: 77feeada5b5114318da28ffd9eb04002c81989ab71651977c4dad7df2adb2086, rulesVersion: 4}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 95e2633778fa87ca8c5082435ace9ad095302e331dcc5aee16ec5b9d2cb19e3e, phase: Updating, status: InProgress, lastAppliedAt: '2027-01-05T17:10:21.130521Z', readyWith: f32be678}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: old, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: '', phase: ScheduledForDeletion, status: Current, lastAppliedAt: '2027-01-05T17:10:18.707302Z', since: '2027-01-05T17:10:21.000775Z', readyWith: db669dd9}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: c8c11dd6a1a697e160ab3af52b08d77549f1f7970e881c6250affb98012939d1, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:21.130521Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: late, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 1, deleteOrder: 0, digest: 1a16cc395ac041bdb1a004efa24f5560103275b1a05a54bc4181ef816a96d35c, phase: ScheduledForApplication}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, lastTransitionTime: '2027-01-05T17:10:19Z', message: 'Deployment default/web is not ready: 0 of 1 replicas are available. Held back until wave 0 is ready: ConfigMap default/late. Not removed until the other objects are ready: ConfigMap default/old'}]
      keyFingerprint: d6ce0205-21ee-4b1c-af9c-e525aa3b1648.56a32cfa642542e49b3cc6f88fda6540
      cluster: local
      clusterID: 8c6cc9d8-cdc9-4359-8096-f6fc4883feab
      lastObservedAt: '2027-01-05T17:10:21.154Z'
      existingObjects: {digest: 96dbb9388955eba1e170a141b1a2e83d, since: '2027-01-05T17:10:18.740765Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: e773456b60196be1, target: e5179fe098e5fd082a72dabc614142bbc54848ccecde8751dd1ee3e5f752c30f, applied: 42630fc2abbbede2168f32b0ec2e04645cb272942433c6ab4476a941cf595ff3}
      appliedGeneration: 1
      lastAppliedDigest: 7601959a6e49b48f417b8c8e2695597583c967fa198fdd475e3a03c30d051f85
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:10:18Z'
      revisedAt: '2027-01-05T17:10:19Z'
      sinceReady: {source: 1fc8770f1d770927aa116e567c79de4af8480c354d91c14b8162559e2908a128, dropped: [ConfigMap default/old], changed: [Deployment default/web, Secret default/db]}
      processingSince: '2027-01-05T17:10:21Z'
      details: {objects: [{kind: Deployment, namespace: default, name: web, group: apps}]}
      waits: {objects: [{group: apps, kind: Deployment, namespace: default, name: web, message: 0 of 1 replicas are available}], summary: 'Held back until wave 0 is ready: ConfigMap default/late. Not removed until the other objects are ready: ConfigMap default/old'}
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: old
      labels: {component-operator.cs.sap.com/owner-id: rugvs2e56wnebo6sy5n6tjocvrx6najcu4pnbhc2cx2s3qjh75lq}
      annotations: {component-operator.cs.sap.com/owner-id: 8c6cc9d8-cdc9-4359-8096-f6fc4883feab/default/app, component-operator.cs.sap.com/digest: db669dd902179d2af24e9eb1928060735aee4300ebd4a55c03046f44bfeb6ca1}
      namespace: default
      uid: 6cb7907f-b71f-417d-9343-4dea142e6501
      creationTimestamp: '2027-01-05T17:10:18Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:18Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '22'
    data:
      text: hello
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: never, component-operator.cs.sap.com/owner-id: 8c6cc9d8-cdc9-4359-8096-f6fc4883feab/default/app, component-operator.cs.sap.com/digest: 95e2633778fa87ca8c5082435ace9ad095302e331dcc5aee16ec5b9d2cb19e3e}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: rugvs2e56wnebo6sy5n6tjocvrx6najcu4pnbhc2cx2s3qjh75lq}
      namespace: default
      uid: 64cae7c1-0e58-4d60-aaaa-169407dd4f37
      creationTimestamp: '2027-01-05T17:10:18Z'
      generation: 2
      resourceVersion: '39'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:10:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:10:21Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:replicas': {}, 'f:unavailableReplicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{image: 'example.org/app:2', name: main}]}}
      progressDeadlineSeconds: 600
    status:
      observedGeneration: 2
      replicas: 1
      updatedReplicas: 1
      unavailableReplicas: 1
      conditions: [{type: Available, status: 'False', reason: MinimumReplicasUnavailable, message: '', lastTransitionTime: '2027-01-05T17:10:21Z'}, {type: Progressing, status: 'True', reason: ReplicaSetUpdated, message: ReplicaSet "web" is progressing., lastTransitionTime: '2027-01-05T17:10:18Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-d6ce0205-21ee-4b1c-af9c-e525aa3b1648
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: d6ce0205-21ee-4b1c-af9c-e525aa3b1648}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: d0cb1bc5-d403-49a3-b25f-dac685d85c0f
      creationTimestamp: '2027-01-05T17:10:17Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"d6ce0205-21ee-4b1c-af9c-e525aa3b1648"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-899671358bb2ab25
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 2cf95c34e2528e16, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 64cae7c1-0e58-4d60-aaaa-169407dd4f37}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: d6ce0205-21ee-4b1c-af9c-e525aa3b1648}]
      uid: 681938cd-bf2d-4360-b1f0-68b21af9d6eb
      creationTimestamp: '2027-01-05T17:10:18Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"64cae7c1-0e58-4d60-aaaa-169407dd4f37"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"d6ce0205-21ee-4b1c-af9c-e525aa3b1648"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '25'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: d5cf1ca1-99d2-4aa3-bb2b-a37578e43f83
      creationTimestamp: '2027-01-05T17:10:13Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 8c6cc9d8-cdc9-4359-8096-f6fc4883feab
      creationTimestamp: '2027-01-05T17:10:13Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: d14c136d-44ca-4a49-8c6e-bc5cff1748ec
      creationTimestamp: '2027-01-05T17:10:13Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: b5d59c0f-65e5-4e74-b9c3-f2545d0a00d5
      creationTimestamp: '2027-01-05T17:10:18Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:18Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: 9l2P5X9W2hCW/n1xLOdlzYY76STHoaWLTklp2/Y2+q0=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 5080c40f-8cfd-42a0-be45-8fa2de35e0aa
      creationTimestamp: '2027-01-05T17:10:18Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:21Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:42630fc2abbbede2168f32b0ec2e04645cb272942433c6ab4476a941cf595ff3': {}, 'f:e5179fe098e5fd082a72dabc614142bbc54848ccecde8751dd1ee3e5f752c30f': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '36'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJkNmNlMDIwNS0yMWVlLTRiMWMtYWY5Yy1lNTI1YWEzYjE2NDgiLCJjbHVzdGVyIjoiOGM2Y2M5ZDgtY2RjOS00MzU5LTgwOTYtZjZmYzQ4ODNmZWFiIiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjEwOjE3WiIsImZpbmdlcnByaW50IjoiZDZjZTAyMDUtMjFlZS00YjFjLWFmOWMtZTUyNWFhM2IxNjQ4LjU2YTMyY2ZhNjQyNTQyZTQ5YjNjYzZmODhmZGE2NTQwIiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwicmV2aXNpb24iOjIsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDVUMTc6MTA6MTlaIiwiZGlnZXN0IjoiMzUyYWM3NDBiMWEwOWU2YjM4ZjAzYzZjYzE4ODM2OGQyMWVkODEwZjljNzA5YzU2MWM2YjcwMDk3ZWIzNTUyZiIsInJ1bGVzVmVyc2lvbiI6NH0sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      sealed-values: t9lSrLQYRgJiurHJra+m5NqKE1AdlhnEhYZau8IQc4eC3CQVJfeTZYebdAcy+tkfxOMJGhqQIW1rYS5JHzIdO5n3R9hn2p+TV2TlKQO7/sbeBErT0YhCgCVfu3mRDdYvGiUsY0r74DF6m+hVFpbpiln4TZ74Ybh39hhlkyD2g3dAQHU/cQg51lnsZ/p1yYXt+n3RAYOWZ0hwjRVulkKaKCZSry033Ua/Tm3WQht3bUsja+1vEoeDjDbwO4kOyFQiRq+amAe6x4oLcgoZYKZrgVGzX3myEzu0IpWvrYb10iYXR/IjaCbUob+LJ+gt4m+R6yDaQDJoM6Ie4GkCMZltAerPK9AF/ew1dJMsBBzZyWkhQ69mcEU4lr1xNnsIOF1qAB48KfIlRTJ0u4lytJR5Ihwq/ElSjX2th9bsY6vvKesGdwb2arUkuN1Ea7jn2xfG2GmBB0YAyjheQQL2Ot9sG9x51cSzuQ/kaA==
      values: eJyNkktLZTEMgP+KnPWgSdOnO3Gtm1neuYs0j1E4PrgecUD879N6kYEB0UWbZ9N8aV8X4XV9Ws5PXhfQQBR6sm6qpnyKw71bDnyvF+vjDV8/3y0/ThZHpyqRsZp6oSI9uGuu2JENKVZSBZfMjhzJWwYgMUQwqom1zBopepqyCjShwK312NBk+Ha75afJwbYZn0v73M+UNz57eTjotH49AwB+ZCz7/VFzXp9s6lSiK6SuHLIy+CcoZBASAVfX5kCVlS0WwVqD2ohIEIA8pkGZQEeHuTfN0gxzkgbvKFLqEYVrFq4JrWkQxq9QeM74OyyRhL1CSYNIIdr/LPMUlpqpdC1aQBNIsubWIJQAEbEWaM2YQhQsVKPquHy8WRfB1jFxe28uxTBlY644sAOJB8J0BLl8uPfb31f8+NHoypv9o9nsz/YlzNswXg63m83/toNRd79/+wu4Dapc
      objects: eJzVkjGLAjEQhf/KktpCW1ttLGSPE6vjijEzu+aMkyHJKov4300i4spVgiB2877JC4/H/JwUoJNoHH85a3SvppVaNGt2RyZUo0qBiO1rj+TTapwAkqVI/8ndPy86m9G0FGJmWbXedXITO8OY5xVpTzEThj1lgpubCgL6iqiBzpZXsoVQ2DcB9pl40o61sYMENdebP9JxtgVuS5JOEIYZVwHqA3lvsKzTGFIHeXOYqPOoeq6Xyet7mTluTLsEGVZj4er/qHJedDTpzzAsaE5iXb8nfjieI73/en4vvjMM5w==
      42630fc2abbbede2168f32b0ec2e04645cb272942433c6ab4476a941cf595ff3: eJx1UUtPwzAM/itTzkDZDXZlEpeNCxIX1IObeF0gLyUe66j633HStQKx5ebP/h52euGbD5SUxGrx3gsI+g1j0t5xLb6W4mYhPrVTuXpFGZEyYpFAAQGjvXBgMbdVIwbuJYrateupe/SxkNcv389dR4/bhw2JgQcve82qhB1leI/G+CI8xXjybqfbLYSrSbxRFy0ghFT93WmNwfiTRfd/L3DOExBzU6mTtgcDhKqKCOp0CzvCmDXuU8k3uR/xfIiAshAje2gJWWWZcTR8bx9LzwLJ/QYaNKMJR5w1sgihDdl0HP4dz1wnzc7SOwLt+ALj72oLbcmIHbAu3vnYVsxelZtMC1imiKEe+NUMy6gKvT6PpABy/HDcwcHwb/4Abcm4HQ==
      e5179fe098e5fd082a72dabc614142bbc54848ccecde8751dd1ee3e5f752c30f: eJyFUktPAjEQ/iukZ1kCJ+UqUROBi9FEDYfZdlir20faARbJ/nenXSAYMO6p802/x8x2J1z5iZKiGPfedwK8fsEQtbNci/VQXPXEl7YqVU8oA1JCDBIoIGB0JywYTG1VipZ7kYK21eTQBaUws2cUy/nzKLzOVVbduJDxyfz7vmnoZnY9JdGywuUQRzvChhL8eOftw1tFq+x6yHjr7FJXM/BnMcFaR0AsGnMtnfHOoqW+8xiAXChkLCL4gjsD8L7e9jkihiQ7zCaHSWsgvBiVWXHwe2kT9LXbGvb5N1HUZpWk1SAgqG0fltS5W1zz4TTBBvfL9igzN7CNlpCEhgnHmv+pC7lngOTHFEqsOx9OedRIIoTG55Hy5dOE9d+ko7N0lkBbXkL3grSBKmfEBlgXCxeqtM7xSJwMYJgi2kXL34JhGVSmL/ZXogfZPSpcwqrmh/EDMWnaGA==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: rugvs2e56wnebo6sy5n6tjocvrx6najcu4pnbhc2cx2s3qjh75lq}
      annotations: {component-operator.cs.sap.com/owner-id: 8c6cc9d8-cdc9-4359-8096-f6fc4883feab/default/app, component-operator.cs.sap.com/digest: c8c11dd6a1a697e160ab3af52b08d77549f1f7970e881c6250affb98012939d1}
      namespace: default
      uid: ba1a8af4-aa2d-4abf-99f0-5f71db8bac51
      creationTimestamp: '2027-01-05T17:10:18Z'
      resourceVersion: '37'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:21Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:added': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: RE56R3h4dDlNOEx0
      added: TXRzYk5VMnJZTmQx
    type: Opaque
