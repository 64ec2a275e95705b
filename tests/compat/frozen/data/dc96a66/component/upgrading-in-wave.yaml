# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:50.662745+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 43ec26ad-120d-423d-917e-901dc6afda00
      creationTimestamp: '2027-01-05T17:12:45Z'
      generation: 2
      resourceVersion: '29'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:46Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/late.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: de785062-27d0-486e-b73f-cafa53b3eb56
      creationTimestamp: '2027-01-05T17:12:45Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:45Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/old.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: c4f477ef-9c02-4795-9fd4-7d8523718b3d
      creationTimestamp: '2027-01-05T17:12:46Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:46Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/late.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '28'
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
      uid: 8aa8124d-52fa-4236-a04a-653f38eadcca
      creationTimestamp: '2027-01-05T17:12:45Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:45Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:postBuild': {'f:patches': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '36'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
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
      operation: {type: Upgrade, stage: Objects, revision: 2, startedAt: '2027-01-05T17:12:46Z', digest: 352ac740b1a09e6b38f03c6cc188368d21ed810f9c709c561c6b70097eb3552f, processingDigest: 77feeada5b5114318da28ffd9eb04002c81989ab71651977c4dad7df2adb2086}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 95e2633778fa87ca8c5082435ace9ad095302e331dcc5aee16ec5b9d2cb19e3e, phase: Updating, status: InProgress, lastAppliedAt: '2027-01-05T17:12:46.335528Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: old, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: '', phase: ScheduledForDeletion, status: Current, lastAppliedAt: '2027-01-05T17:12:45.907457Z', since: '2027-01-05T17:12:46.287683Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 8606f0925e56354666526812f1a4e9102b9b43c323a941cba0980f3264060680, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:46.335528Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: late, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 1, deleteOrder: 0, digest: 950c5705bfdff1130846213c0b1a1d0c353585c85f7715d76a7a2f8fe4f068cd, phase: ScheduledForApplication}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, message: 'Deployment default/web is not ready: 0 of 1 replicas are available. Held back until wave 0 is ready: ConfigMap default/late', lastTransitionTime: '2027-01-05T17:12:46Z'}]
      keyFingerprint: 8aa8124d-52fa-4236-a04a-653f38eadcca.4d6c2827886ef67cd4ed90aa02a5f165
      cluster: local
      clusterID: e3d254a0-d4f0-4ae6-aded-44f9e3806e93
      lastObservedAt: '2027-01-05T17:12:46.370Z'
      appliedGeneration: 1
      lastAppliedDigest: 7601959a6e49b48f417b8c8e2695597583c967fa198fdd475e3a03c30d051f85
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:12:45Z'
      revisedAt: '2027-01-05T17:12:46Z'
      processingSince: '2027-01-05T17:12:46Z'
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: old
      labels: {component-operator.cs.sap.com/owner-id: 7njoctmwsr6zaeyqaqmfyni25fuksbscdxmzekkfjubmg3r3s32a}
      annotations: {component-operator.cs.sap.com/owner-id: e3d254a0-d4f0-4ae6-aded-44f9e3806e93/default/app, component-operator.cs.sap.com/digest: db669dd902179d2af24e9eb1928060735aee4300ebd4a55c03046f44bfeb6ca1}
      namespace: default
      uid: 2c329071-b632-4e76-8818-f8502c0bc555
      creationTimestamp: '2027-01-05T17:12:45Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:45Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      text: hello
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: never, component-operator.cs.sap.com/owner-id: e3d254a0-d4f0-4ae6-aded-44f9e3806e93/default/app, component-operator.cs.sap.com/digest: 95e2633778fa87ca8c5082435ace9ad095302e331dcc5aee16ec5b9d2cb19e3e}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: 7njoctmwsr6zaeyqaqmfyni25fuksbscdxmzekkfjubmg3r3s32a}
      namespace: default
      uid: 2fbc3be0-dcc5-4452-8816-c4fb8d585a31
      creationTimestamp: '2027-01-05T17:12:45Z'
      generation: 2
      resourceVersion: '34'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:12:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:12:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:replicas': {}, 'f:unavailableReplicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'False', reason: MinimumReplicasUnavailable, message: '', lastTransitionTime: '2027-01-05T17:12:46Z'}, {type: Progressing, status: 'True', reason: ReplicaSetUpdated, message: ReplicaSet "web" is progressing., lastTransitionTime: '2027-01-05T17:12:45Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-8aa8124d-52fa-4236-a04a-653f38eadcca
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 8aa8124d-52fa-4236-a04a-653f38eadcca}]
      uid: eb8483bf-3cb3-4510-ad73-0cbb62a14611
      creationTimestamp: '2027-01-05T17:12:45Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"8aa8124d-52fa-4236-a04a-653f38eadcca"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 7d7910d1-3530-41e3-8a9a-99246f53a35d
      creationTimestamp: '2027-01-05T17:12:44Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: e3d254a0-d4f0-4ae6-aded-44f9e3806e93
      creationTimestamp: '2027-01-05T17:12:44Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: eff6d837-b431-4e9d-8d84-15575c91ecf0
      creationTimestamp: '2027-01-05T17:12:44Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: d1583fce-3f54-41ef-8953-ef010b5ce2f2
      creationTimestamp: '2027-01-05T17:12:45Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:45Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: +g/CxETGJSh38u6QEO/M61exiJcp7vTzGZSKJ42nZXo=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 7njoctmwsr6zaeyqaqmfyni25fuksbscdxmzekkfjubmg3r3s32a}
      annotations: {component-operator.cs.sap.com/owner-id: e3d254a0-d4f0-4ae6-aded-44f9e3806e93/default/app, component-operator.cs.sap.com/digest: 8606f0925e56354666526812f1a4e9102b9b43c323a941cba0980f3264060680}
      namespace: default
      uid: b8d9164e-419f-4d6f-98fc-25314d17e280
      creationTimestamp: '2027-01-05T17:12:45Z'
      resourceVersion: '32'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:46Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:added': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: WDZPd1I1MEw1RU1E
      added: NDRKenFCeHVEVzFT
    type: Opaque
