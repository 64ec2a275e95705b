# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:50.612325+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: e076fb22-3bad-4339-bfd8-f306e5849648
      creationTimestamp: '2027-01-05T17:11:45Z'
      generation: 2
      resourceVersion: '30'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:45Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/late.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:45Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: c4e21850-3109-4993-9a7b-24f92c545d63
      creationTimestamp: '2027-01-05T17:11:45Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:45Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/old.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: db45c319-e3f4-4392-ac00-de3925fc88cf
      creationTimestamp: '2027-01-05T17:11:45Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:45Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/late.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '31'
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
      uid: ef13c356-a105-419d-8097-85f95e0e8ea0
      creationTimestamp: '2027-01-05T17:11:45Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:45Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:postBuild': {'f:patches': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '38'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169105904-9cd667b7502e653c}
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
      operation: {type: Upgrade, stage: Objects, revision: 2, startedAt: '2027-01-05T17:11:45Z', digest: 352ac740b1a09e6b38f03c6cc188368d21ed810f9c709c561c6b70097eb3552f, processingDigest: 77feeada5b5114318da28ffd9eb04002c81989ab71651977c4dad7df2adb2086, rulesVersion: 1}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 95e2633778fa87ca8c5082435ace9ad095302e331dcc5aee16ec5b9d2cb19e3e, phase: Updating, status: InProgress, lastAppliedAt: '2027-01-05T17:11:46.238863Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: old, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: '', phase: ScheduledForDeletion, status: Current, lastAppliedAt: '2027-01-05T17:11:45.762192Z', since: '2027-01-05T17:11:46.204012Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 648cf3099ac3110df92615c24cf89388558c9b3dea6e8e07daa4f7e022a050ab, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:46.238863Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: late, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 1, deleteOrder: 0, digest: 2774a4a08a3211c035e1c703eac16cf59e903edadc7d60aa2ff73557927a7889, phase: ScheduledForApplication}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, lastTransitionTime: '2027-01-05T17:11:45Z', message: 'Deployment default/web is not ready: 0 of 1 replicas are available. Held back until wave 0 is ready: ConfigMap default/late'}]
      keyFingerprint: ef13c356-a105-419d-8097-85f95e0e8ea0.2eac4a4f88558ee33195d38162f9cadc
      cluster: local
      clusterID: 53703221-62ac-4e2f-bab0-d58cc9d74dd5
      lastObservedAt: '2027-01-05T17:11:46.251Z'
      existingObjects: {digest: acfb9485a2fd934761487643404e984f, since: '2027-01-05T17:11:45.768138Z'}
      appliedGeneration: 1
      lastAppliedDigest: 7601959a6e49b48f417b8c8e2695597583c967fa198fdd475e3a03c30d051f85
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:45Z'
      revisedAt: '2027-01-05T17:11:45Z'
      processingSince: '2027-01-05T17:11:46Z'
      details: {objects: [{kind: Deployment, namespace: default, name: web, group: apps}]}
      waits: {objects: [{group: apps, kind: Deployment, namespace: default, name: web, message: 0 of 1 replicas are available}], summary: 'Held back until wave 0 is ready: ConfigMap default/late'}
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: old
      labels: {component-operator.cs.sap.com/owner-id: 3vohzcpprgeeyoshfel7jfvpig76m35pz2cqjooem2vikdf37uka}
      annotations: {component-operator.cs.sap.com/owner-id: 53703221-62ac-4e2f-bab0-d58cc9d74dd5/default/app, component-operator.cs.sap.com/digest: db669dd902179d2af24e9eb1928060735aee4300ebd4a55c03046f44bfeb6ca1}
      namespace: default
      uid: 495b998d-cc0c-4c87-a739-9022577b8ee3
      creationTimestamp: '2027-01-05T17:11:45Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:45Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      text: hello
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: never, component-operator.cs.sap.com/owner-id: 53703221-62ac-4e2f-bab0-d58cc9d74dd5/default/app, component-operator.cs.sap.com/digest: 95e2633778fa87ca8c5082435ace9ad095302e331dcc5aee16ec5b9d2cb19e3e}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: 3vohzcpprgeeyoshfel7jfvpig76m35pz2cqjooem2vikdf37uka}
      namespace: default
      uid: c3f8d354-76ad-483a-b4b1-0956996542db
      creationTimestamp: '2027-01-05T17:11:45Z'
      generation: 2
      resourceVersion: '36'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:11:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:11:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:replicas': {}, 'f:unavailableReplicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'False', reason: MinimumReplicasUnavailable, message: '', lastTransitionTime: '2027-01-05T17:11:46Z'}, {type: Progressing, status: 'True', reason: ReplicaSetUpdated, message: ReplicaSet "web" is progressing., lastTransitionTime: '2027-01-05T17:11:45Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-ef13c356-a105-419d-8097-85f95e0e8ea0
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ef13c356-a105-419d-8097-85f95e0e8ea0}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 385c8a9c-2978-4e53-b8a5-d997356ba77b
      creationTimestamp: '2027-01-05T17:11:45Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"ef13c356-a105-419d-8097-85f95e0e8ea0"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-b56bd122e6c9dfbf
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 0a206c04680927fa, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: c3f8d354-76ad-483a-b4b1-0956996542db}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ef13c356-a105-419d-8097-85f95e0e8ea0}]
      uid: a50cbb67-0155-4803-9605-e5ac8235e552
      creationTimestamp: '2027-01-05T17:11:45Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"c3f8d354-76ad-483a-b4b1-0956996542db"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"ef13c356-a105-419d-8097-85f95e0e8ea0"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 4286efe4-99da-4513-8f85-718f00767f20
      creationTimestamp: '2027-01-05T17:11:44Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 53703221-62ac-4e2f-bab0-d58cc9d74dd5
      creationTimestamp: '2027-01-05T17:11:44Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: c286cd37-6106-4377-8759-134e635931ab
      creationTimestamp: '2027-01-05T17:11:44Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 721db19d-b945-4f2b-bc91-cfc1be13ac9c
      creationTimestamp: '2027-01-05T17:11:45Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:45Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: wPEHHKlQumhlVuFFkSCt9UUxVE1Xogf0/xVlM2WbfC8=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 3vohzcpprgeeyoshfel7jfvpig76m35pz2cqjooem2vikdf37uka}
      annotations: {component-operator.cs.sap.com/owner-id: 53703221-62ac-4e2f-bab0-d58cc9d74dd5/default/app, component-operator.cs.sap.com/digest: 648cf3099ac3110df92615c24cf89388558c9b3dea6e8e07daa4f7e022a050ab}
      namespace: default
      uid: 256a9c8f-fc5c-47cf-80f0-1b160f3070e1
      creationTimestamp: '2027-01-05T17:11:45Z'
      resourceVersion: '34'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:46Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:added': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: Ukl2a2I0dU5QVWpK
      added: cFo5Y1JLbk1BZ3d1
    type: Opaque
