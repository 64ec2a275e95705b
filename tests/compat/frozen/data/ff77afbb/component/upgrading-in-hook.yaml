# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:22.524106+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 9da34af5-5dad-4a3e-8afd-4744d423273b
      creationTimestamp: '2027-01-05T17:10:16Z'
      generation: 2
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  added: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:2\n        name: main\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-upgrade\n    simulated/ready-after: never\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
    status:
      observedGeneration: 2
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2
      uid: aae0a67d-184b-49f9-928e-9f4b872ae9ae
      creationTimestamp: '2027-01-05T17:10:16Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:16Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--d4bfe146bd186fe25daa64f3b55a9edf27b981152f7e4d179047554eb1948391
      uid: d10d506b-8d79-4520-a6f7-b4aa2e9bd592
      creationTimestamp: '2027-01-05T17:10:17Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '32'
    spec:
      blueprint: app
      digest: d4bfe146bd186fe25daa64f3b55a9edf27b981152f7e4d179047554eb1948391
      revision: generation:2
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  added: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:2\n        name: main\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-upgrade\n    simulated/ready-after: never\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: 514cd9e7-a6bb-403f-9f61-691b1183792c
      creationTimestamp: '2027-01-05T17:10:16Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:16Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:18Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '40'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169018220-5ea9293c92153619}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/d4bfe146bd186fe25daa64f3b55a9edf27b981152f7e4d179047554eb1948391', digest: d4bfe146bd186fe25daa64f3b55a9edf27b981152f7e4d179047554eb1948391, revision: 'generation:2'}, digest: 52eadfd76506b44b299c5feb9bc3b0e8b55eed0d31520570b361136699c78504}
      lastAttemptedDigest: d4bfe146bd186fe25daa64f3b55a9edf27b981152f7e4d179047554eb1948391
      lastAttemptedRevision: generation:2
      processingDigest: 0d44cfbb3f38a12c43e8ee98a3ab249aa4d272db73728331a7df231d4139e81c
      revision: 2
      lastProcessingDigest: 0d44cfbb3f38a12c43e8ee98a3ab249aa4d272db73728331a7df231d4139e81c
      operation: {type: Upgrade, revision: 2, startedAt: '2027-01-05T17:10:17Z', digest: 5160d461db64f67d4476c3420d3d29b8ba8d3b0e0897a749247487de8f9bd52a, result: {values: 8e6289ee4abfe740, objects: 842c0ac2c6d25f2a, hooks: be203496f66a2e54}, processingDigest: 0d44cfbb3f38a12c43e8ee98a3ab249aa4d272db73728331a7df231d4139e81c, rulesVersion: 4, stage: PreHooks}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: ScheduledForApplication, status: Current, lastAppliedAt: '2027-01-05T17:10:17.005066Z', readyWith: f32be678}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 556d0469cebbbdefeb781212ea49752c8fc8fc80d60b6dd6ea8e8d3c254126e7, phase: ScheduledForApplication, status: Current, lastAppliedAt: '2027-01-05T17:10:17.005066Z', readyWith: c1b54fbb}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 217c10d76f387a4f0969a9f971d6f39ab0358cefd5653a93ad09b36771591b7f, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:10:18.179526Z', hook: {id: 9db49c023df300ec, event: pre-upgrade, operation: 2, manifest: 217c10d76f387a4f}}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, lastTransitionTime: '2027-01-05T17:10:17Z', message: 'The pre-upgrade hook Job default/hook has not finished: it is still running'}]
      keyFingerprint: 514cd9e7-a6bb-403f-9f61-691b1183792c.ede7816ddb4c5f1d144b5a80e86854bd
      cluster: local
      clusterID: 71710a4e-f4f5-4e42-b3d3-6e8adb6581ed
      lastObservedAt: '2027-01-05T17:10:18.204Z'
      existingObjects: {digest: 5edb6ce37c3cf5cc43ef67fd8d14328c, since: '2027-01-05T17:10:17.024873Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: d114d350cbbb5716, target: a69225efc64e0242e805197d0d448e26071c018997d2cbed76fccdc23ccfb2ed, applied: 55bbf34b7a624bd6efed54cd454ce9a389453351d143674a36db0e56605d572f}
      appliedGeneration: 1
      lastAppliedDigest: b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:10:17Z'
      revisedAt: '2027-01-05T17:10:17Z'
      sinceReady: {source: d4bfe146bd186fe25daa64f3b55a9edf27b981152f7e4d179047554eb1948391, ran: [Job default/hook]}
      processingSince: '2027-01-05T17:10:18Z'
      details: {objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 71710a4e-f4f5-4e42-b3d3-6e8adb6581ed/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: iw6jw7bl37wyzqh6exl2vyvjj3ugszcuwhtcwpvrrgfgvjalb73a}
      namespace: default
      uid: 20e7094a-fe0f-4bde-9484-9d0ff81cab9e
      creationTimestamp: '2027-01-05T17:10:17Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
      resourceVersion: '23'
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{image: 'example.org/app:1', name: main}]}}
      progressDeadlineSeconds: 600
    status:
      observedGeneration: 1
      replicas: 1
      updatedReplicas: 1
      readyReplicas: 1
      availableReplicas: 1
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:10:17Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:10:17Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-upgrade, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: 9db49c023df300ec, component-operator.cs.sap.com/owner-id: 71710a4e-f4f5-4e42-b3d3-6e8adb6581ed/default/app, component-operator.cs.sap.com/digest: 217c10d76f387a4f0969a9f971d6f39ab0358cefd5653a93ad09b36771591b7f}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: iw6jw7bl37wyzqh6exl2vyvjj3ugszcuwhtcwpvrrgfgvjalb73a}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: c1f0e8f8-96f1-4bbe-8cdd-0d6b23f004c3
      creationTimestamp: '2027-01-05T17:10:18Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:18Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '37'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:10:18Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-514cd9e7-a6bb-403f-9f61-691b1183792c
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 514cd9e7-a6bb-403f-9f61-691b1183792c}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 577ff471-92c3-42b4-ba3f-66e4e1e14564
      creationTimestamp: '2027-01-05T17:10:16Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"514cd9e7-a6bb-403f-9f61-691b1183792c"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-9e22c31d605957d7
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 893d6e1e3b637bd6, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 20e7094a-fe0f-4bde-9484-9d0ff81cab9e}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 514cd9e7-a6bb-403f-9f61-691b1183792c}]
      uid: 142458ce-0722-48a0-91aa-d5e5b9243e81
      creationTimestamp: '2027-01-05T17:10:17Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"20e7094a-fe0f-4bde-9484-9d0ff81cab9e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"514cd9e7-a6bb-403f-9f61-691b1183792c"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: e6cf5456-c333-4e73-9ff4-8f5362c73a1b
      creationTimestamp: '2027-01-05T17:10:12Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 71710a4e-f4f5-4e42-b3d3-6e8adb6581ed
      creationTimestamp: '2027-01-05T17:10:12Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 3a7d026d-1788-4101-a0a7-871dd2e5edab
      creationTimestamp: '2027-01-05T17:10:12Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 509acc17-638b-4828-9204-115155f703c7
      creationTimestamp: '2027-01-05T17:10:16Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:16Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: VUkV2RFFiTsQ8mm4PEt0GDkMNiOkE7PBV0jq6pNqbLY=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 838ea6a1-ae91-4da4-8365-ad21cd0764d9
      creationTimestamp: '2027-01-05T17:10:17Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:55bbf34b7a624bd6efed54cd454ce9a389453351d143674a36db0e56605d572f': {}, 'f:a69225efc64e0242e805197d0d448e26071c018997d2cbed76fccdc23ccfb2ed': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '34'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI1MTRjZDllNy1hNmJiLTQwM2YtOWY2MS02OTFiMTE4Mzc5MmMiLCJjbHVzdGVyIjoiNzE3MTBhNGUtZjRmNS00ZTQyLWIzZDMtNmU4YWRiNjU4MWVkIiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjEwOjE2WiIsImZpbmdlcnByaW50IjoiNTE0Y2Q5ZTctYTZiYi00MDNmLTlmNjEtNjkxYjExODM3OTJjLmVkZTc4MTZkZGI0YzVmMWQxNDRiNWE4MGU4Njg1NGJkIiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwicmV2aXNpb24iOjIsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDVUMTc6MTA6MTdaIiwiZGlnZXN0IjoiNTE2MGQ0NjFkYjY0ZjY3ZDQ0NzZjMzQyMGQzZDI5YjhiYThkM2IwZTA4OTdhNzQ5MjQ3NDg3ZGU4ZjliZDUyYSIsInJ1bGVzVmVyc2lvbiI6NH0sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      sealed-values: mnVUK40HVmOoQ8IC2Jkw64XSU4YW11Z5pKP+vHP8/gsL8HU6QUbbGtUkVmvjeT2CQOCd8rQ7xYW473swDMm+0amQCXx05cgK7d2JNsfbMFrNt9F+HqNXqukbKG6q2+gj0v+lVAlVDapRdslzI61/dzbDwtlQ93PweLakcpolBMDRBbKeebNVC55jxMKnxiREAPXEDaolOsQw+JQ7oYPBNUO88H5rBjxMccKJimFuo1DYKFXp9HqsONtygySK4sVTcQva9RjxFE/YNo3yN2znk4pFGRxjlYObmdr4jtftd3pTZLAMHQN5L7uWbsuKWPahD8tqu+7Uut8UjWrrGkpUXQG/nSampkzMXwLlp3K2lpI=
      values: eJyFkb1OAzEMx1+lyoxo4thxjo0XYGE8bnBiRyBdAV2v6lD13bkUMaIOtv/+kKWffXFV5vnonnYX5xVihEJWTNVUHsNWHt0in/o8f7/Ly+ngHnYugTbJGQhBKSJ4zAQtQrZWY2xxYKwiqDkBQAgsFpSDcEJJAQffdxA26rGSYsJoJQy5Vu21cXSvVhdbe7+blu73Kqvsz1+L9uzt5L0PfxNumn5Vk/loXUfGpp6KCiQV3/5BITUWND8ELRKFESVAGgg1bEcQllowA2IETISVUmQrQB6LZ0vKNwTON5TBoITMUDHUxqneQ5F+47ss1y05Lx+r9ReNfts5TdcfnotzPw==
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      55bbf34b7a624bd6efed54cd454ce9a389453351d143674a36db0e56605d572f: eJx1UclOwzAQ/ZVqzkDoAQn13AsStwqEhHKY2JPW4E32hFJF+XfGTlOxiNxm3rzFLyOE7o0UZ9isXkfAaJ4pZRO8zPCxhqsVvBuvy7QjlYjLxhGjRkbZjuDRUYF1B5NgmZPx++2CHkOq5OHevfTD3QMfdk8wyeFvL4wxNz8NtxRtODnyf03R+8DIws11zsYNFpl0kwj16Rp7plQ0bnNNtYQ80jllJFWJSTyMwqKyLnuyUkZIFXPI6vCIHdnZRCJeNIoIk4vFdD7+Hs/+T7o4q+AZjZcG5uqNw33NSJ8ounQT0r4R9qZ2sjzACQWmdpKvlbVKutLb80mOqOa/QT0OlmH6Al/hmeY=
      a69225efc64e0242e805197d0d448e26071c018997d2cbed76fccdc23ccfb2ed: eJx1kU9LAzEQxb9KyVldKwjS8yIIniwVQfYwTWa3afOPZNZal/3uTrJtqYq5zZt5b35JBuHXW5SUxGL2PggI+hVj0t5xLT7m4momdtqpXC1RRqSsWCRQQMDqIBxYzG21FiP3EkXtuvrUBaWwuLcvX+bRtbja1TZn7H0sev9g39r+/ok2y5UYOeE3BISQqp8kNQbjDxbdXxpwzhMQe1Opk7a9AUJVRQR1uIaWMOaM21RwT/R7POIHlMUYeYeWkFPmWUfDr+Rj6VkguXmGNZppCSOeM3IIoQ156TR8iWf+N503S+8ItOMXmP5EW+gKI34C5+KNj13F7sWduLiAZYsYm5FPw7KMqtib40gKIKdvwhZ6Q2L8BkWXoZk=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: iw6jw7bl37wyzqh6exl2vyvjj3ugszcuwhtcwpvrrgfgvjalb73a}
      annotations: {component-operator.cs.sap.com/owner-id: 71710a4e-f4f5-4e42-b3d3-6e8adb6581ed/default/app, component-operator.cs.sap.com/digest: c1b54fbb890d6aeee50c342ddcbd719564e0840f3734ebf54ba6267decb85327}
      namespace: default
      uid: 00c35d01-a616-4f31-a59f-cee9eccccee4
      creationTimestamp: '2027-01-05T17:10:17Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:17Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      word: dThtWGZ1NUl0aFNV
    type: Opaque
