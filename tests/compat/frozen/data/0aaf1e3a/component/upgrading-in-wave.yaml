# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:52.234941+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 5e02c201-638c-40df-8ffe-b367e6507472
      creationTimestamp: '2027-01-05T17:10:46Z'
      generation: 2
      resourceVersion: '32'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:47Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/late.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 00000119-da3a-45da-86da-c91c15fb0c7a
      creationTimestamp: '2027-01-05T17:10:46Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/old.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 8d21c34f-08d8-4e57-ba37-a646490df538
      creationTimestamp: '2027-01-05T17:10:47Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:47Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/late.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 9cd565df-c82b-40a2-a3a3-9845f0a21ea7
      creationTimestamp: '2027-01-05T17:10:46Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:postBuild': {'f:patches': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '41'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169047277-dc3e6087afddb81e}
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
      operation: {type: Upgrade, stage: Objects, revision: 2, startedAt: '2027-01-05T17:10:47Z', digest: 352ac740b1a09e6b38f03c6cc188368d21ed810f9c709c561c6b70097eb3552f, processingDigest: 77feeada5b5114318da28ffd9eb04002c81989ab71651977c4dad7df2adb2086, rulesVersion: 3}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 95e2633778fa87ca8c5082435ace9ad095302e331dcc5aee16ec5b9d2cb19e3e, phase: Updating, status: InProgress, lastAppliedAt: '2027-01-05T17:10:47.818678Z', readyWith: f32be678}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: old, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: '', phase: ScheduledForDeletion, status: Current, lastAppliedAt: '2027-01-05T17:10:47.060890Z', since: '2027-01-05T17:10:47.772772Z', readyWith: db669dd9}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f07ec93b8c71495e26eda8b335f98eb29b570ba2f63d5fd81202387c86410d15, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:47.818678Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: late, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 1, deleteOrder: 0, digest: 0e62895740898d5add5b478376f8b2c32b62299f562ec104156c70d4015d587b, phase: ScheduledForApplication}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, lastTransitionTime: '2027-01-05T17:10:47Z', message: 'Deployment default/web is not ready: 0 of 1 replicas are available. Held back until wave 0 is ready: ConfigMap default/late. Not removed until the other objects are ready: ConfigMap default/old'}]
      keyFingerprint: 9cd565df-c82b-40a2-a3a3-9845f0a21ea7.b67db8f1afeffe1439ae7ff73efed462
      cluster: local
      clusterID: ebe84b80-bc53-458e-a193-1374d3c4246c
      lastObservedAt: '2027-01-05T17:10:47.837Z'
      existingObjects: {digest: 9bfd7626cb904f95ac3283a1dbeb0b76, since: '2027-01-05T17:10:47.071929Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: cec5b09f119ff16d, target: e6c706a399c5658d738746f6afab6fe11cf803e323b180475ebaa5e87ea0c1a0, applied: a2bb87c6c450b619720df52c481125f5de5fed8676b94ab66fdb21ab9ec2baa5}
      appliedGeneration: 1
      lastAppliedDigest: 7601959a6e49b48f417b8c8e2695597583c967fa198fdd475e3a03c30d051f85
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:10:47Z'
      revisedAt: '2027-01-05T17:10:47Z'
      sinceReady: {source: 1fc8770f1d770927aa116e567c79de4af8480c354d91c14b8162559e2908a128, dropped: [ConfigMap default/old], changed: [Deployment default/web, Secret default/db]}
      processingSince: '2027-01-05T17:10:47Z'
      details: {objects: [{kind: Deployment, namespace: default, name: web, group: apps}]}
      waits: {objects: [{group: apps, kind: Deployment, namespace: default, name: web, message: 0 of 1 replicas are available}], summary: 'Held back until wave 0 is ready: ConfigMap default/late. Not removed until the other objects are ready: ConfigMap default/old'}
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: old
      labels: {component-operator.cs.sap.com/owner-id: hjrnocaacxp3bgnaxnmrqhdcmsiaqcnbpgl4hcwrlmpocohfmqya}
      annotations: {component-operator.cs.sap.com/owner-id: ebe84b80-bc53-458e-a193-1374d3c4246c/default/app, component-operator.cs.sap.com/digest: db669dd902179d2af24e9eb1928060735aee4300ebd4a55c03046f44bfeb6ca1}
      namespace: default
      uid: 128cfb00-5a28-419c-8203-d5afaf3041dd
      creationTimestamp: '2027-01-05T17:10:47Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:47Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '22'
    data:
      text: hello
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: never, component-operator.cs.sap.com/owner-id: ebe84b80-bc53-458e-a193-1374d3c4246c/default/app, component-operator.cs.sap.com/digest: 95e2633778fa87ca8c5082435ace9ad095302e331dcc5aee16ec5b9d2cb19e3e}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: hjrnocaacxp3bgnaxnmrqhdcmsiaqcnbpgl4hcwrlmpocohfmqya}
      namespace: default
      uid: 2fef432c-7ce4-4bd3-9512-34634a6d36c3
      creationTimestamp: '2027-01-05T17:10:47Z'
      generation: 2
      resourceVersion: '39'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:10:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:10:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:replicas': {}, 'f:unavailableReplicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'False', reason: MinimumReplicasUnavailable, message: '', lastTransitionTime: '2027-01-05T17:10:47Z'}, {type: Progressing, status: 'True', reason: ReplicaSetUpdated, message: ReplicaSet "web" is progressing., lastTransitionTime: '2027-01-05T17:10:47Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-9cd565df-c82b-40a2-a3a3-9845f0a21ea7
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 9cd565df-c82b-40a2-a3a3-9845f0a21ea7}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 578c61bc-7bf1-4c57-a1ad-60a6a0eb33b8
      creationTimestamp: '2027-01-05T17:10:46Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"9cd565df-c82b-40a2-a3a3-9845f0a21ea7"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-85446115fe8dc1d3
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 76800a0856936b85, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 2fef432c-7ce4-4bd3-9512-34634a6d36c3}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 9cd565df-c82b-40a2-a3a3-9845f0a21ea7}]
      uid: fbf916f7-c19f-422a-ad40-0689e3165fb3
      creationTimestamp: '2027-01-05T17:10:47Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"2fef432c-7ce4-4bd3-9512-34634a6d36c3"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"9cd565df-c82b-40a2-a3a3-9845f0a21ea7"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '25'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 8b269a45-23c2-4ec8-8237-18c234080c09
      creationTimestamp: '2027-01-05T17:10:44Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: ebe84b80-bc53-458e-a193-1374d3c4246c
      creationTimestamp: '2027-01-05T17:10:44Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 58f4e3b1-ab99-4c65-9b11-07dc95b07372
      creationTimestamp: '2027-01-05T17:10:44Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 1f72c657-f20e-40d1-9586-c3d265aed3d2
      creationTimestamp: '2027-01-05T17:10:46Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: cji8bqjGBezH1qOMhsbkzbckdUe2DFYqYS3xecL3Ryk=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 7d86615a-22b0-4ed3-a14a-58bd0a42b0db
      creationTimestamp: '2027-01-05T17:10:47Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:47Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:a2bb87c6c450b619720df52c481125f5de5fed8676b94ab66fdb21ab9ec2baa5': {}, 'f:e6c706a399c5658d738746f6afab6fe11cf803e323b180475ebaa5e87ea0c1a0': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '36'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI5Y2Q1NjVkZi1jODJiLTQwYTItYTNhMy05ODQ1ZjBhMjFlYTciLCJjbHVzdGVyIjoiZWJlODRiODAtYmM1My00NThlLWExOTMtMTM3NGQzYzQyNDZjIiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjEwOjQ2WiIsImZpbmdlcnByaW50IjoiOWNkNTY1ZGYtYzgyYi00MGEyLWEzYTMtOTg0NWYwYTIxZWE3LmI2N2RiOGYxYWZlZmZlMTQzOWFlN2ZmNzNlZmVkNDYyIiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwicmV2aXNpb24iOjIsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDVUMTc6MTA6NDdaIiwiZGlnZXN0IjoiMzUyYWM3NDBiMWEwOWU2YjM4ZjAzYzZjYzE4ODM2OGQyMWVkODEwZjljNzA5YzU2MWM2YjcwMDk3ZWIzNTUyZiIsInJ1bGVzVmVyc2lvbiI6M30sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      sealed-values: KEZaotaHCZEGlOhGVpyKWLScCNRcYOnmeCECew0KwCEpNEL/YNoe0YyoZyhqxUWXVyrouwRs/qnc17tIVcZ2EvzPbF7qbBsJ8H8OkzU6cABwxQ48GHiHMUgulqNkHvSvc5cDTKk7alVKPfAkw2G6gR+MYhpyn0PB1eT2A5HOs8Be+OUVjQO2146uLiO4JlHVvvoJkm8ZZiL334el5cA7joZM6eorOcgnnf1yhLRdwUpW5RHashxYjsJKkv7It8C6isGh5plGrmSOyZXUtzSO21sTVXYOdFCJA2wWAFkAQ1EtpI2PEeu+ALoPspnMQ7zC3/y7LtAW/sDSTP8jOIls21NjXgmPz4wg45vdkfL4u5e6vQJz2Rm+Nctc6+njXBW2X50pqzy3kZO1B0+Y81OzJald5hSDJBUJLJxszNYVAglQ/+qe6OrIStmlEihkW3wsygHMeWzNsGvHLSojDd5356ic6GXX0TzQr94=
      values: eJyNkstqXDEMQH8leF0aWZJf3ZWs002X01nIktwGbpMwuSGFkH+vPSEUCiVd2HoLHcvPQWXbHsKni+cAhkTYk3c3c5OPcboP4SS39nm7/yFfHn+GDxeha++cOrY2vE0NIFdl4AKVMnIUdQFTM+4M2nLPxIN6rCZlRObVI/FIS3rT7LVrc6wAoNN3OISvriffV3wd6+u+NNnl8unuZMv69jiz41tGOB5ftSHbgy+dCg+D1E0wm8D4B8oAS3GkmqySVkzQ0KnUUk2bKFRRVkD3ooPQS295pMESdWIq+Ro3aKlnlERArUY00ZZKzO+hyHrj/2FhUhkVSppEBux/s6wq4jLYIhE3HogqPveTHbGqKA6kGfOc1l679DTJKI0ccxXIHM3PwyXGs5TkhMxDHXPl/gpydXc7br5fy/3boJvs/odm91/7uzAv03g63ey+/tsBZt/j8eU3KLequQ==
      objects: eJzVkjGLAjEQhf/KktpCW1ttLGSPE6vjijEzu+aMkyHJKov4300i4spVgiB2877JC4/H/JwUoJNoHH85a3SvppVaNGt2RyZUo0qBiO1rj+TTapwAkqVI/8ndPy86m9G0FGJmWbXedXITO8OY5xVpTzEThj1lgpubCgL6iqiBzpZXsoVQ2DcB9pl40o61sYMENdebP9JxtgVuS5JOEIYZVwHqA3lvsKzTGFIHeXOYqPOoeq6Xyet7mTluTLsEGVZj4er/qHJedDTpzzAsaE5iXb8nfjieI73/en4vvjMM5w==
      a2bb87c6c450b619720df52c481125f5de5fed8676b94ab66fdb21ab9ec2baa5: eJx1UUtPwzAM/itTzsDoDe1IdwNOSFxQD27idoG8lLhso+p/x0nXCcSWmz/7e9gZhW8/UFISm9X7KCDoN4xJe8e1+KrEzUp8aqdy9YoyImXEIoECAkZH4cBibqtWTNxLFLXrt0t372MhV7UJfqjN0/fDo5h48LLXWZXwQBneoTG+CC8xau863b9AuJrEG3XRAkJI6787bTEYf7To/u8FznkCYm4qddJ2MECo1hFBHW+hI4xZ4z6VfIv7Hk+HCCgLMbKHlpBVqoyj4Xv7WHoWSO6eoUUzm3DEs0YWIbQhm87Dv+OZ66Szs/SOQDu+wPy72kJfMuIBWBfvfOzXzN6UmywLWKaIqZn4NQzLqAq9OY2kAHL+cOxgMCSmH0rBuAo=
      e6c706a399c5658d738746f6afab6fe11cf803e323b180475ebaa5e87ea0c1a0: eJyFUslOwzAQ/ZXKZ5qqnFCPpCxSQRwqISHUw8SZpAZvsqcbVf6dsdNWRRSRU+aN3zJj74WrPlBSFJPB+16AV68YonKWa7Eei6uB+FS2TtUcZUBKiEGCGggY3QsLBlO7rkTHvUhB2XZ67EJdY2aHmVw2+FY9VI/zpLFxIePjUnu3KvXs6+ZWdKxwOcTJjnBLCb5/ubufb8GU2fWYsXS2Ue0z+F8xwVpHQCwacy2d8c6ipaHzGIBcKGQsIviCOyPwXu+GHBFDDplNjpNqILwYlVlx9HNpU/Ta7Qz7/JsoKrNK0vUoINS7ITTUu1tc8895gg0elu1RZm5gGyUhCY0Tjprv1IXcM0By+QQV6t6HU540kgih8XmkfPg8of6bdHKWzhIoy0voX5Ay0OaMyJfjNRYutGmdk2txNoBhiugWHX8LhmWoM31xOBI9yP5RYQMrTaL7BsXw2dk=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: hjrnocaacxp3bgnaxnmrqhdcmsiaqcnbpgl4hcwrlmpocohfmqya}
      annotations: {component-operator.cs.sap.com/owner-id: ebe84b80-bc53-458e-a193-1374d3c4246c/default/app, component-operator.cs.sap.com/digest: f07ec93b8c71495e26eda8b335f98eb29b570ba2f63d5fd81202387c86410d15}
      namespace: default
      uid: 211cffb4-b624-4681-8467-ee809236c7fe
      creationTimestamp: '2027-01-05T17:10:47Z'
      resourceVersion: '37'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:47Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:added': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: MUNscG91Q2xLejhC
      added: cktjaGZlWWJHYkhT
    type: Opaque
