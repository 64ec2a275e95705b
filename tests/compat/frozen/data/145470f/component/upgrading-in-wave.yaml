# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:21.988179+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 4ece0deb-4a47-4a9c-8ca2-369178ab5d3d
      creationTimestamp: '2027-01-05T17:11:16Z'
      generation: 2
      resourceVersion: '32'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/late.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 67c66f32-f25f-411c-84de-f9d62c9dc8cb
      creationTimestamp: '2027-01-05T17:11:16Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:16Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/old.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 629f72cc-e0f5-4f2a-afa5-ed0432b3c8a9
      creationTimestamp: '2027-01-05T17:11:17Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/late.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 46481fc4-80f6-4bf5-875e-b62d0bca84ed
      creationTimestamp: '2027-01-05T17:11:16Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:16Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:postBuild': {'f:patches': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '41'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169077325-712e4c5c11da21e1}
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
      operation: {type: Upgrade, stage: Objects, revision: 2, startedAt: '2027-01-05T17:11:17Z', digest: 352ac740b1a09e6b38f03c6cc188368d21ed810f9c709c561c6b70097eb3552f, processingDigest: 77feeada5b5114318da28ffd9eb04002c81989ab71651977c4dad7df2adb2086, rulesVersion: 2}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 95e2633778fa87ca8c5082435ace9ad095302e331dcc5aee16ec5b9d2cb19e3e, phase: Updating, status: InProgress, lastAppliedAt: '2027-01-05T17:11:17.690421Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: old, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: '', phase: ScheduledForDeletion, status: Current, lastAppliedAt: '2027-01-05T17:11:17.192992Z', since: '2027-01-05T17:11:17.661634Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 5a950236634b13242d5a9c8d5d7cd4c7fbdb108e3837a85cb545cd5ee363bb6d, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:17.690421Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: late, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 1, deleteOrder: 0, digest: bf36a4207ff07c6d599b7096f584b3ec26eff8d49113bef5639cdc64f2cb8bad, phase: ScheduledForApplication}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, lastTransitionTime: '2027-01-05T17:11:17Z', message: 'Deployment default/web is not ready: 0 of 1 replicas are available. Held back until wave 0 is ready: ConfigMap default/late. Not removed until the other objects are ready: ConfigMap default/old'}]
      keyFingerprint: 46481fc4-80f6-4bf5-875e-b62d0bca84ed.b9dda9554e0f25bf208e6781bc95e59e
      cluster: local
      clusterID: 94fc36c0-51f9-40e2-becf-a93ab00aec76
      lastObservedAt: '2027-01-05T17:11:17.698Z'
      existingObjects: {digest: 173a10d103a0c018c9875180316965b4, since: '2027-01-05T17:11:17.199023Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: 9299a0b608872ed0, target: 4d4a371f8dc4f181f598d76c2d1e75c7b41e55528c8da6bfba8d9dbc2b56472d, applied: 90a3a32b03f690bdc96091cfae87b136a3e09f781ffbf87a3d059e5c01199810}
      appliedGeneration: 1
      lastAppliedDigest: 7601959a6e49b48f417b8c8e2695597583c967fa198fdd475e3a03c30d051f85
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:17Z'
      revisedAt: '2027-01-05T17:11:17Z'
      sinceReady: {source: 1fc8770f1d770927aa116e567c79de4af8480c354d91c14b8162559e2908a128, dropped: [ConfigMap default/old], changed: [Deployment default/web, Secret default/db]}
      processingSince: '2027-01-05T17:11:17Z'
      details: {objects: [{kind: Deployment, namespace: default, name: web, group: apps}]}
      waits: {objects: [{group: apps, kind: Deployment, namespace: default, name: web, message: 0 of 1 replicas are available}], summary: 'Held back until wave 0 is ready: ConfigMap default/late. Not removed until the other objects are ready: ConfigMap default/old'}
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: old
      labels: {component-operator.cs.sap.com/owner-id: ixdu43jbri3xlyx6k43eqo4ukomvrfuyy47cjzzbvvlenudr6axa}
      annotations: {component-operator.cs.sap.com/owner-id: 94fc36c0-51f9-40e2-becf-a93ab00aec76/default/app, component-operator.cs.sap.com/digest: db669dd902179d2af24e9eb1928060735aee4300ebd4a55c03046f44bfeb6ca1}
      namespace: default
      uid: 128b4797-66b3-453f-aa0f-f55fa5316ed7
      creationTimestamp: '2027-01-05T17:11:17Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:17Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '22'
    data:
      text: hello
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: never, component-operator.cs.sap.com/owner-id: 94fc36c0-51f9-40e2-becf-a93ab00aec76/default/app, component-operator.cs.sap.com/digest: 95e2633778fa87ca8c5082435ace9ad095302e331dcc5aee16ec5b9d2cb19e3e}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: ixdu43jbri3xlyx6k43eqo4ukomvrfuyy47cjzzbvvlenudr6axa}
      namespace: default
      uid: 14499783-b1b4-46db-a864-62290d46901a
      creationTimestamp: '2027-01-05T17:11:17Z'
      generation: 2
      resourceVersion: '39'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:11:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:11:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:replicas': {}, 'f:unavailableReplicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'False', reason: MinimumReplicasUnavailable, message: '', lastTransitionTime: '2027-01-05T17:11:17Z'}, {type: Progressing, status: 'True', reason: ReplicaSetUpdated, message: ReplicaSet "web" is progressing., lastTransitionTime: '2027-01-05T17:11:17Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-46481fc4-80f6-4bf5-875e-b62d0bca84ed
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 46481fc4-80f6-4bf5-875e-b62d0bca84ed}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: bdc9ad48-d222-4da5-a632-3f4d1b34cf45
      creationTimestamp: '2027-01-05T17:11:16Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"46481fc4-80f6-4bf5-875e-b62d0bca84ed"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-0382bc341e9213a2
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 7104da8cc7765c57, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 14499783-b1b4-46db-a864-62290d46901a}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 46481fc4-80f6-4bf5-875e-b62d0bca84ed}]
      uid: cf53910d-acf2-4adc-90f8-a98c7c4aa0c8
      creationTimestamp: '2027-01-05T17:11:17Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"14499783-b1b4-46db-a864-62290d46901a"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"46481fc4-80f6-4bf5-875e-b62d0bca84ed"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '25'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 491e05ab-90d3-4f9e-9ab3-958c5a64df39
      creationTimestamp: '2027-01-05T17:11:16Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 94fc36c0-51f9-40e2-becf-a93ab00aec76
      creationTimestamp: '2027-01-05T17:11:16Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 4c032f1c-0793-4d77-b5ea-44a4cd280672
      creationTimestamp: '2027-01-05T17:11:16Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 38ec8cb7-b233-4059-850d-7027eb95fcce
      creationTimestamp: '2027-01-05T17:11:17Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:17Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: MFcc2A9ZJ/7xbYQ39PV5iJyvoJmmHgI2Bqe94sQpFqw=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 2d66b1e4-8d89-4890-96c0-dcd6e05450b0
      creationTimestamp: '2027-01-05T17:11:17Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:17Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:4d4a371f8dc4f181f598d76c2d1e75c7b41e55528c8da6bfba8d9dbc2b56472d': {}, 'f:90a3a32b03f690bdc96091cfae87b136a3e09f781ffbf87a3d059e5c01199810': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '36'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI0NjQ4MWZjNC04MGY2LTRiZjUtODc1ZS1iNjJkMGJjYTg0ZWQiLCJjbHVzdGVyIjoiOTRmYzM2YzAtNTFmOS00MGUyLWJlY2YtYTkzYWIwMGFlYzc2IiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjExOjE2WiIsImZpbmdlcnByaW50IjoiNDY0ODFmYzQtODBmNi00YmY1LTg3NWUtYjYyZDBiY2E4NGVkLmI5ZGRhOTU1NGUwZjI1YmYyMDhlNjc4MWJjOTVlNTllIiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwicmV2aXNpb24iOjIsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDVUMTc6MTE6MTdaIiwiZGlnZXN0IjoiMzUyYWM3NDBiMWEwOWU2YjM4ZjAzYzZjYzE4ODM2OGQyMWVkODEwZjljNzA5YzU2MWM2YjcwMDk3ZWIzNTUyZiIsInJ1bGVzVmVyc2lvbiI6Mn19
      sealed-values: +lFo5aSQ/QKboW7tozGDc0ppnvfqtvU8O0DGh04jM4UQbCySeSqQvAtvvL2GWV987Gr83jvFTAfOgypgLm19AzxxyUQ2WenTdjVu7G9JZgZx+PMZbUCTU2lKEEy5R3b+d8bX+aloiKQdfd+hsR10jRb+2dpegh1W8b4j4QDD6dAWBsraIPyojQvy5NVMvN1Z0u+06wyXlsYUOHT7OhOmBYGscwkEQpE+qfZrwZJPVT05TF7wVtYI2EuzdlZ4SMekr3Q3aaJBtTF0l5ZW4Ca+wfSpL8PfNnzF60TQcsA6GWSSYGRx5uxrRx29zLDPcDQtm0DqXHZrotnH32OSmtU6Lu7XimaExrcwNjpRzbc0LBp5bZggQ75clhKPCvzDJrtVJXjAJo5Ev+rYxaUaJDQDmciSUkCMsBjHDaPXnLWcZiACjJxb9bGkntK1OTq/IfY01C67oSijG579ct//c7Os/mCdgE4my5b41CcifzY=
      values: eJyNks1qHTEMhV8lzLo0siR7rO5K1ummy9u7kC2pDUyTcDMhhZB3r31DKBRKurD1Y3N8PtvPS9dte1g+XTwvYEiELXtzMzf9mEb7sJz01j5v9z/0y+PP5cPF0vKapBcqhTSjY9QQZi85Wa4FMYtDq07h4RKlsUmlrIIsNVFbp0bmyDNyIytNEkTp40wevcNh+er95Ptcn8PanC9Nd718ujvZrL49AkB627Ecj69Z6PbgM6eVwyA3UyymEP9AqbCuxFYldbbknSgqOq+IGgwE7hGppwDmGlmMeksO0iXY+1rr1BjxjBJYqqAkHpxZEN5D0XnH/8PC1DWG0zyIDNj/Zjm/SXGuPSpnKpEUB3IHaxHggEYsDQeXGVOjSKLFU5IkwuhWrMDZXGacEap7w1Ra5c6K6yvI1d1t3Hy/1vs3o5vu/odm91/7uzAvo3g63ew+/9sBhu7x+PIbGZypWA==
      objects: eJzVkjGLAjEQhf/KktpCW1ttLGSPE6vjijEzu+aMkyHJKov4300i4spVgiB2877JC4/H/JwUoJNoHH85a3SvppVaNGt2RyZUo0qBiO1rj+TTapwAkqVI/8ndPy86m9G0FGJmWbXedXITO8OY5xVpTzEThj1lgpubCgL6iqiBzpZXsoVQ2DcB9pl40o61sYMENdebP9JxtgVuS5JOEIYZVwHqA3lvsKzTGFIHeXOYqPOoeq6Xyet7mTluTLsEGVZj4er/qHJedDTpzzAsaE5iXb8nfjieI73/en4vvjMM5w==
      90a3a32b03f690bdc96091cfae87b136a3e09f781ffbf87a3d059e5c01199810: eJx1UUtvwjAM/iso520FaSeucNx2YUKTph7cxJSMvJSYAar63+ektNo0yM2f/T3sdMI3XygpieXssxMQ9BZj0t5xLb4X4mEmDtqpXG1QRqSMWCRQQMBoJxxYzG3ViJ57iaJ27Xrsnnws5LD5sCv//LZ9nx9Ez4O3vSZVwjNleI/G+CI8xlh5t9PtK4S7SbxRNy0ghFT93WmNwfiLRfd/L3DOExBzU6mTtkcDhKqKCOryCDvCmDXmqeQb3U94PURAWYiRPbSErLLIOBq+t4+lZ4Hk/gUaNIMJR5w0sgihDdl0GP4dz9wnTc7SOwLt+ALD72oLbcmIZ2BdfPKxrZi9LDcZF7BMEX3d86sZllEVen0dSQHk8OG4g6Mh0f8ADwu36Q==
      4d4a371f8dc4f181f598d76c2d1e75c7b41e55528c8da6bfba8d9dbc2b56472d: eJyFUktPAjEQ/iukZ1nEGA9cAU/IZZVoDIehO6yFvtIOLITsf3daHsGIcU+db/o9ZrYH4RYrlBTFoPN5EODVDENUznIttn1x1xFrZatUlSgDUkIMElRAwOhBWDCY2tVCtNyLFJStR+cuVBVmdqPN+mlSrt4+puOk0biQcV++m6F7nM5e79eiZYXbIS52hDtKcFzVzaYch+fses44dHap6hfwv2KCtY6AWDTmWjrjnUVLXecxALlQyFhE8AV3euC93nc5IoYk288m50k1EN6MyqzY+7m0EXrt9oZ9/k0Uldkk6aoXEKp9F5Z0dLe45cN1ggZPy/YoMzewjZKQhPoJR83/1IXcM0DyawIL1EcfTnnRSCKExueR8uXrhPpv0sVZOkugLC/h+IKUgTpnxB2wLhYu1GmdgwdxNYBhimjnLX9zhmWoMn1+uhI9yOOjwiVsNIn2G00H2iU=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: ixdu43jbri3xlyx6k43eqo4ukomvrfuyy47cjzzbvvlenudr6axa}
      annotations: {component-operator.cs.sap.com/owner-id: 94fc36c0-51f9-40e2-becf-a93ab00aec76/default/app, component-operator.cs.sap.com/digest: 5a950236634b13242d5a9c8d5d7cd4c7fbdb108e3837a85cb545cd5ee363bb6d}
      namespace: default
      uid: 80edc746-badc-411f-a66f-c8451c72c6e8
      creationTimestamp: '2027-01-05T17:11:17Z'
      resourceVersion: '37'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:17Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:added': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: cFNYbUNvNE5WVDBr
      added: d2xtazZMU2pVWU5F
    type: Opaque
