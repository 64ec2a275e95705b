# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:49:43.501362+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 0b8a03a2-4e70-4d4f-bc09-cede56e2611d
      creationTimestamp: '2027-01-09T18:48:55Z'
      generation: 2
      resourceVersion: '34'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:15Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/late.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:48:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: ceffc173-854a-48a4-aed3-98ee34d5fdb4
      creationTimestamp: '2027-01-09T18:49:00Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:00Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/old.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 012d64a1-b9f5-4777-ad41-e4a95e58d536
      creationTimestamp: '2027-01-09T18:49:16Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:16Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/late.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '32'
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
      uid: 74e8eaba-55ed-4ca1-ae34-761538a4ca7f
      creationTimestamp: '2027-01-09T18:48:55Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:48:55Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:postBuild': {'f:patches': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:48:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '41'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799520551549-d73639a4577ca422}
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
      operation: {type: Upgrade, stage: Objects, revision: 2, startedAt: '2027-01-09T18:49:16Z', digest: 352ac740b1a09e6b38f03c6cc188368d21ed810f9c709c561c6b70097eb3552f, result: {values: 83e695ef6cee7baa, objects: 1b035f72868674e4, hooks: 33ea8a78f520f455}, processingDigest: 77feeada5b5114318da28ffd9eb04002c81989ab71651977c4dad7df2adb2086, rulesVersion: 5}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 95e2633778fa87ca8c5082435ace9ad095302e331dcc5aee16ec5b9d2cb19e3e, phase: Updating, status: InProgress, lastAppliedAt: '2027-01-09T18:49:28.537070Z', readyWith: f32be678}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: old, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: '', phase: ScheduledForDeletion, status: Current, lastAppliedAt: '2027-01-09T18:49:09.924487Z', since: '2027-01-09T18:49:25.852946Z', settled: true, readyWith: db669dd9}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 86ba49b2f11f5b1866f64dcc23dd35a441b90ad7fbf3ef2ddb6dd7cfb43f9321, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:49:28.537070Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: late, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 1, deleteOrder: 0, digest: 0281a3286637a30ab934d4c347a9be7fe8966f9f0810d823627d1f1429f7f79a, phase: ScheduledForApplication}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, lastTransitionTime: '2027-01-09T18:49:16Z', message: 'Deployment default/web is not ready: 0 of 1 replicas are available. Held back until wave 0 is ready: ConfigMap default/late. Not removed until the other objects are ready: ConfigMap default/old'}]
      keyFingerprint: 74e8eaba-55ed-4ca1-ae34-761538a4ca7f.2849ff89b135391cab0fc53589c4ed58
      cluster: local
      clusterID: 482e2cf7-8d96-4591-8f70-d0d174a56e0a
      lastObservedAt: '2027-01-09T18:49:33.424Z'
      existingObjects: {digest: 900dd5d0417889e7afef6d0a3f04af46, since: '2027-01-09T18:49:10.479797Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: efeffe24b5eca8c6, target: af429b5597ead993f608532711a628cada7f1788136a8e2b892984856f6645e4, applied: b7e83ffb6dd25545f80d7e04e43568e890750a87efc03a24491f561198b7421d}
      appliedGeneration: 1
      lastAppliedDigest: 7601959a6e49b48f417b8c8e2695597583c967fa198fdd475e3a03c30d051f85
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-09T18:49:13Z'
      revisedAt: '2027-01-09T18:49:16Z'
      sinceReady: {source: 1fc8770f1d770927aa116e567c79de4af8480c354d91c14b8162559e2908a128, dropped: [ConfigMap default/old], changed: [Deployment default/web, Secret default/db]}
      processingSince: '2027-01-09T18:49:33Z'
      details: {objects: [{kind: Deployment, namespace: default, name: web, group: apps}]}
      waits: {objects: [{group: apps, kind: Deployment, namespace: default, name: web, message: 0 of 1 replicas are available}], summary: 'Held back until wave 0 is ready: ConfigMap default/late. Not removed until the other objects are ready: ConfigMap default/old'}
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: old
      labels: {component-operator.cs.sap.com/owner-id: kyqdpmitazzeedb3ieqo56ve7qjywbjriq2j437kskuwblkokgbq}
      annotations: {component-operator.cs.sap.com/owner-id: 482e2cf7-8d96-4591-8f70-d0d174a56e0a/default/app, component-operator.cs.sap.com/digest: db669dd902179d2af24e9eb1928060735aee4300ebd4a55c03046f44bfeb6ca1}
      namespace: default
      uid: a68b3dbf-9a7e-454b-97fd-6a0a2a9e68b6
      creationTimestamp: '2027-01-09T18:49:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T18:49:10Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '22'
    data:
      text: hello
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: never, component-operator.cs.sap.com/owner-id: 482e2cf7-8d96-4591-8f70-d0d174a56e0a/default/app, component-operator.cs.sap.com/digest: 95e2633778fa87ca8c5082435ace9ad095302e331dcc5aee16ec5b9d2cb19e3e}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: kyqdpmitazzeedb3ieqo56ve7qjywbjriq2j437kskuwblkokgbq}
      namespace: default
      uid: c4c98288-62e2-4391-9d90-98e91e764d75
      creationTimestamp: '2027-01-09T18:49:10Z'
      generation: 2
      resourceVersion: '39'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-09T18:49:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-09T18:49:33Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:replicas': {}, 'f:unavailableReplicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'False', reason: MinimumReplicasUnavailable, message: '', lastTransitionTime: '2027-01-09T18:49:33Z'}, {type: Progressing, status: 'True', reason: ReplicaSetUpdated, message: ReplicaSet "web" is progressing., lastTransitionTime: '2027-01-09T18:49:10Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-74e8eaba-55ed-4ca1-ae34-761538a4ca7f
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 74e8eaba-55ed-4ca1-ae34-761538a4ca7f}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: f57228e3-fbe2-4408-b97b-01d77de56ad9
      creationTimestamp: '2027-01-09T18:48:58Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:48:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"74e8eaba-55ed-4ca1-ae34-761538a4ca7f"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '15'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-8b1b5e86d76101f1
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 07f225faca6c5197, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: c4c98288-62e2-4391-9d90-98e91e764d75}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 74e8eaba-55ed-4ca1-ae34-761538a4ca7f}]
      uid: c93c9c8c-0834-4614-8f37-e55a83b3f386
      creationTimestamp: '2027-01-09T18:49:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:49:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"74e8eaba-55ed-4ca1-ae34-761538a4ca7f"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"c4c98288-62e2-4391-9d90-98e91e764d75"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '25'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: d591cbe1-820a-4221-ae27-13bfeac4e289
      creationTimestamp: '2027-01-09T18:47:56Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:47:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 482e2cf7-8d96-4591-8f70-d0d174a56e0a
      creationTimestamp: '2027-01-09T18:47:56Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:47:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 88903ee3-0aa2-41a4-9a7d-2d2468e510b2
      creationTimestamp: '2027-01-09T18:47:56Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:47:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 696a17f3-1d68-4384-81cb-de42c03f25b8
      creationTimestamp: '2027-01-09T18:49:03Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:49:03Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: 4dK/UdTa/SSP/Jq5q6sI9wkPGQIhA9th0DnoE/SC+Vg=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 9125872b-24a7-4a50-8114-ff912c5f218f
      creationTimestamp: '2027-01-09T18:49:09Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:49:28Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:af429b5597ead993f608532711a628cada7f1788136a8e2b892984856f6645e4': {}, 'f:b7e83ffb6dd25545f80d7e04e43568e890750a87efc03a24491f561198b7421d': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '36'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI3NGU4ZWFiYS01NWVkLTRjYTEtYWUzNC03NjE1MzhhNGNhN2YiLCJjbHVzdGVyIjoiNDgyZTJjZjctOGQ5Ni00NTkxLThmNzAtZDBkMTc0YTU2ZTBhIiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA5VDE4OjQ4OjU1WiIsImZpbmdlcnByaW50IjoiNzRlOGVhYmEtNTVlZC00Y2ExLWFlMzQtNzYxNTM4YTRjYTdmLjI4NDlmZjg5YjEzNTM5MWNhYjBmYzUzNTg5YzRlZDU4Iiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwicmV2aXNpb24iOjIsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDlUMTg6NDk6MTZaIiwiZGlnZXN0IjoiMzUyYWM3NDBiMWEwOWU2YjM4ZjAzYzZjYzE4ODM2OGQyMWVkODEwZjljNzA5YzU2MWM2YjcwMDk3ZWIzNTUyZiIsInJ1bGVzVmVyc2lvbiI6NX0sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      sealed-values: uNTaO8kkC1EWuc11wsaHtmS2Yxbcxttdw23Lg7KC7I4pWq1xgpRRwYFCgUchkIqPjLEleIiMANGOIWSDS3Pnr+p0iaTCpOpcFthavDbMGni87ZEnQxDDPj1K4XsnVAU3wmXoiPL31laIukLvx0OggXymu+0+LaSMPD4rsov/xrKG9TW7LrKaR7Poga+YCeip2YhXhMZb8+zRSoUNu7dUqCDEubJrwu964u/nYqbkEULL1Ox0/bseUT/6H9XVBUAmf81XfMDgxWBkghvk9j9fMY6LH/RwMk8YavJb/2pByE8s5RZxnQR9jNMNTo36IiK0ftM9e9wda+8mU61N2EydmkaIE3LhmLl3vxT9vCSc87oyE15iUyr+tQ470R9kONOMz/3bmt/vZyECPtjjpIdtAQIucXPKlynqUpg/pkDAi67HcIK4CaagAdsFVjBrTZVVCdLPukP3hRkrmJxjxWeD2kNa7CuUNIShtbxTDlc=
      values: eJyNkstqHTEMhl8lzLo0siX50l3JOt10eXoWkiW1gWkSTiakEPLuHZ8QCoWSLqybjfx/sp+XIev6sHy6eF7AMmJWdnUzN/mY9vJhOcmtfV7vf8iXx5/Lh4ulR62ppIGjDKzYQhQ6NHYrTJDIqLekvbGl1EdLRBmb9+wMEVFp9mAKnl5QSpKakBE1ed1rh8Py1cfJt7k/l+m0lyabXD7dnWxm3x4BIL2dWI7H1yhkffAZY6UwYDXJxQTiHyiVmu5atYJ77NeLumiUXKkTBmJDGj1MMFoaPSlgs5wtd9VWrJ4FjNrOKMCt5aEJa5u0+B6KzBn/DwvhkGhQeScyIP+b5QzSmJRLV9AqzeuIPooMyczOqmodOxFjeDYExsEG2HO3/XVMGM7imPL0rWYFV8o1NIv3V5Cru9u4+X4t929CV9n8D83mv7Z3YV725Ol0s/n8bwfY+x6PL78BypKo4Q==
      objects: eJzVkjGLAjEQhf/KktpCW1ttLGSPE6vjijEzu+aMkyHJKov4300i4spVgiB2877JC4/H/JwUoJNoHH85a3SvppVaNGt2RyZUo0qBiO1rj+TTapwAkqVI/8ndPy86m9G0FGJmWbXedXITO8OY5xVpTzEThj1lgpubCgL6iqiBzpZXsoVQ2DcB9pl40o61sYMENdebP9JxtgVuS5JOEIYZVwHqA3lvsKzTGFIHeXOYqPOoeq6Xyet7mTluTLsEGVZj4er/qHJedDTpzzAsaE5iXb8nfjieI73/en4vvjMM5w==
      b7e83ffb6dd25545f80d7e04e43568e890750a87efc03a24491f561198b7421d: eJx1UktPwzAM/itTzrBuEqfdEOMEiAMSB6Zq8hK3DeSlJGObpv537HSdQGw9VMrnfA87Pgq/+USZk1hMVkcBQb9jTNo7OovvubiZiC/tFJ/eUEbMjFjMoCADoUfhwCKX1Ub0VEs5atcux+rOx0K+f/rYvYZZkI93rejp4mWvs2rGfWa4Q2N8ER5jPHjX6PYFwtUk3qiLFhBCqv72tMRg/MGi+98XOOczZOKmck7abg1kVFVEUIdbaDJG1pilkm903+FpEAFlIUby0BJYZc44Gpq3j6VmIcvuGTZoBhOKeNZgkYw2sOlw+Xc8c510dpbeZdCOJjC8rrbQloy4B9LFqY9tRexFmcnYgCWK6OuevppgGVWh16crKYAcHhwb2JoyuFRWY91oNGrINCxLRUtRnDn29LQLq5pCrmr+iwApMVxIDHSQ1o2PqFu3HlS51IBJ2P8Ay2jbRg==
      af429b5597ead993f608532711a628cada7f1788136a8e2b892984856f6645e4: eJyFUl1P4zAQ/CvIzzRpEU+8nSj3cqCTQAKpVVRt7U1q8JdsQ6mq/PfbdZKqJzhdnuxZ78zsZo7Cb19R5iRuLtZHAUE/Y0zaO7qLj4W4vBBv2im+PaGMmBmxmEFBBkKPwoFFLqut6KmWctSuW05VUApL9/zx5SVcrR7upZozx97Hgv/4tdr/DvMg76470RPD9yZOchk/M8Pe361+Lp2Bojp5vPWu1d0DhC82wTmfIRNpKnfpbfAOXZ75gBGyj5VMVYJQUaWGEMxhRhYxMu2iiEyTGsj4rVXqSvXfS1tiMP5gSee/jpK270yt6oigDjNo86Du8IMO5w72OC47oCy9kWS0BCZaMI6G/qmPpWYhy909bNEMOuTyxMEkGW0oI5XH5w7Nv5tOytK7DNrREoYEaQtd8YifQLxY+djxOm+uxNkAllpE3/T0NQTLqEp7Mz5JAeQQKmzh3ZTdpRK/TavRqMHTEMiagleU2XY15a1QFWQM2roh2+uG4VNI6nHsqXnM1vSU5wyQEjMURQZ2kDatj6g7txkscakFk7D/AwuqD/o=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: kyqdpmitazzeedb3ieqo56ve7qjywbjriq2j437kskuwblkokgbq}
      annotations: {component-operator.cs.sap.com/owner-id: 482e2cf7-8d96-4591-8f70-d0d174a56e0a/default/app, component-operator.cs.sap.com/digest: 86ba49b2f11f5b1866f64dcc23dd35a441b90ad7fbf3ef2ddb6dd7cfb43f9321}
      namespace: default
      uid: e0b5c842-cb17-4a08-94d5-fed9f6bd5218
      creationTimestamp: '2027-01-09T18:49:10Z'
      resourceVersion: '37'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T18:49:29Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:added': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: QUtad09wMHBjRTRn
      added: MFJXV3AyWk1MY2Qw
    type: Opaque
