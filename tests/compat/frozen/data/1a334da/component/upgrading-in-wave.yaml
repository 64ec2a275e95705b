# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:25.464344+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: c7e493b5-00e2-4c0a-8d0b-3eb73490a925
      creationTimestamp: '2027-01-05T17:12:20Z'
      generation: 2
      resourceVersion: '30'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:20Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/late.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:20Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 1ae211e2-cb76-407b-9c11-f67eb19e9c71
      creationTimestamp: '2027-01-05T17:12:20Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:20Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/old.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 65ecc868-ba8d-406b-a671-89089e781b6c
      creationTimestamp: '2027-01-05T17:12:20Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:20Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/late.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 2d27c74f-7671-486f-8735-37dab01c599b
      creationTimestamp: '2027-01-05T17:12:20Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:20Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:postBuild': {'f:patches': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:21Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '38'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169140847-a5d5d71b6bdb5ba1}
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
      operation: {type: Upgrade, stage: Objects, revision: 2, startedAt: '2027-01-05T17:12:20Z', digest: 352ac740b1a09e6b38f03c6cc188368d21ed810f9c709c561c6b70097eb3552f, processingDigest: 77feeada5b5114318da28ffd9eb04002c81989ab71651977c4dad7df2adb2086, rulesVersion: 1}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 95e2633778fa87ca8c5082435ace9ad095302e331dcc5aee16ec5b9d2cb19e3e, phase: Updating, status: InProgress, lastAppliedAt: '2027-01-05T17:12:21.140341Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: old, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: '', phase: ScheduledForDeletion, status: Current, lastAppliedAt: '2027-01-05T17:12:20.726999Z', since: '2027-01-05T17:12:21.113310Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ec0096cc1dbcccbf9aa536249d15c8fac13d286a072c769dac7d778bcd39306e, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:21.140341Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: late, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 1, deleteOrder: 0, digest: 32778df6f10086efd34881f4d8100526658c89ee7a0b2da9cff24ff5b2e7603d, phase: ScheduledForApplication}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, message: 'Deployment default/web is not ready: 0 of 1 replicas are available. Held back until wave 0 is ready: ConfigMap default/late', lastTransitionTime: '2027-01-05T17:12:20Z'}]
      keyFingerprint: 2d27c74f-7671-486f-8735-37dab01c599b.7d06b66b30320a5d4f91c5e2a138b96d
      cluster: local
      clusterID: 04187aef-a1cd-4b7e-a095-ebe574bbab48
      lastObservedAt: '2027-01-05T17:12:21.225Z'
      existingObjects: {digest: 120720c8836d5f8225f1889e6e0e2324, since: '2027-01-05T17:12:20.733685Z'}
      appliedGeneration: 1
      lastAppliedDigest: 7601959a6e49b48f417b8c8e2695597583c967fa198fdd475e3a03c30d051f85
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:12:20Z'
      revisedAt: '2027-01-05T17:12:20Z'
      processingSince: '2027-01-05T17:12:21Z'
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: old
      labels: {component-operator.cs.sap.com/owner-id: omed7v72p5gjdzhkbzsqh5qd5au4mbqaoouhnl6wnvgrpvc766ha}
      annotations: {component-operator.cs.sap.com/owner-id: 04187aef-a1cd-4b7e-a095-ebe574bbab48/default/app, component-operator.cs.sap.com/digest: db669dd902179d2af24e9eb1928060735aee4300ebd4a55c03046f44bfeb6ca1}
      namespace: default
      uid: 8f00c08e-3fc4-4dba-aee7-e503d4f16eac
      creationTimestamp: '2027-01-05T17:12:20Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:20Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      text: hello
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: never, component-operator.cs.sap.com/owner-id: 04187aef-a1cd-4b7e-a095-ebe574bbab48/default/app, component-operator.cs.sap.com/digest: 95e2633778fa87ca8c5082435ace9ad095302e331dcc5aee16ec5b9d2cb19e3e}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: omed7v72p5gjdzhkbzsqh5qd5au4mbqaoouhnl6wnvgrpvc766ha}
      namespace: default
      uid: 27c1e905-8431-4e9c-a403-183ba19403c5
      creationTimestamp: '2027-01-05T17:12:20Z'
      generation: 2
      resourceVersion: '36'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:12:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:12:21Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:replicas': {}, 'f:unavailableReplicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'False', reason: MinimumReplicasUnavailable, message: '', lastTransitionTime: '2027-01-05T17:12:21Z'}, {type: Progressing, status: 'True', reason: ReplicaSetUpdated, message: ReplicaSet "web" is progressing., lastTransitionTime: '2027-01-05T17:12:20Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-2d27c74f-7671-486f-8735-37dab01c599b
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 2d27c74f-7671-486f-8735-37dab01c599b}]
      uid: b7dd39b1-bba3-43e3-857b-d9d0901ea51b
      creationTimestamp: '2027-01-05T17:12:20Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"2d27c74f-7671-486f-8735-37dab01c599b"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-5582c72f90432ff4
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 5cc3b0d397aa7fd1}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 27c1e905-8431-4e9c-a403-183ba19403c5}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 2d27c74f-7671-486f-8735-37dab01c599b}]
      uid: 04cd22d3-fe30-422b-80cc-d339207b4a6b
      creationTimestamp: '2027-01-05T17:12:20Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"27c1e905-8431-4e9c-a403-183ba19403c5"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"2d27c74f-7671-486f-8735-37dab01c599b"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '25'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: efd4bcb7-4955-423c-9415-73b224f276ae
      creationTimestamp: '2027-01-05T17:12:19Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 04187aef-a1cd-4b7e-a095-ebe574bbab48
      creationTimestamp: '2027-01-05T17:12:19Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: b06d3997-9966-41df-989a-b16b6dbe2cac
      creationTimestamp: '2027-01-05T17:12:19Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: cea42f29-c8d9-4c26-9810-18aa45562447
      creationTimestamp: '2027-01-05T17:12:20Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:20Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: w+Xh9DTbrQSGuKTAorvIclOwJjnX0lAECurpWVDWgBQ=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: omed7v72p5gjdzhkbzsqh5qd5au4mbqaoouhnl6wnvgrpvc766ha}
      annotations: {component-operator.cs.sap.com/owner-id: 04187aef-a1cd-4b7e-a095-ebe574bbab48/default/app, component-operator.cs.sap.com/digest: ec0096cc1dbcccbf9aa536249d15c8fac13d286a072c769dac7d778bcd39306e}
      namespace: default
      uid: 778b3c10-dd23-4aec-82fd-eb9a4db5ca07
      creationTimestamp: '2027-01-05T17:12:20Z'
      resourceVersion: '34'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:21Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:added': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: VVlKbWJNZGhKVkV5
      added: clg1a25ZdkYzQ3BH
    type: Opaque
