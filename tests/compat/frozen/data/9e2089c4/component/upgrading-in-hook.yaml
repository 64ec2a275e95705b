# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:49:30.259911+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 39ab4184-becc-498e-a973-0a1beb2715ea
      creationTimestamp: '2027-01-09T18:48:55Z'
      generation: 2
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:12Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:48:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:12Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 83b99f4e-fbbc-4af0-935b-a45665a8dd88
      creationTimestamp: '2027-01-09T18:48:59Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:48:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 8100e198-7c42-4ff2-8fa0-a84a3ea4356f
      creationTimestamp: '2027-01-09T18:49:14Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:14Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: d4f03f66-73a9-4f6d-b543-97fe8689b6fd
      creationTimestamp: '2027-01-09T18:48:55Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:48:55Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:48:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:49:23Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '40'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799520562219-78698f691803ea74}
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
      operation: {type: Upgrade, revision: 2, startedAt: '2027-01-09T18:49:14Z', digest: 5160d461db64f67d4476c3420d3d29b8ba8d3b0e0897a749247487de8f9bd52a, result: {values: 8e6289ee4abfe740, objects: 0ab8cf8cf79b3093, hooks: be203496f66a2e54}, processingDigest: 0d44cfbb3f38a12c43e8ee98a3ab249aa4d272db73728331a7df231d4139e81c, rulesVersion: 5, stage: PreHooks}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: ScheduledForApplication, status: Current, lastAppliedAt: '2027-01-09T18:49:07.501805Z', readyWith: f32be678}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 5186d3b361e166147bebfae963bd82c523cb0ac736288dbf0cb93d86f4e65f22, phase: ScheduledForApplication, status: Current, lastAppliedAt: '2027-01-09T18:49:07.501805Z', readyWith: bb2a4f71}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 217c10d76f387a4f0969a9f971d6f39ab0358cefd5653a93ad09b36771591b7f, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-09T18:49:21.218380Z', hook: {id: 56e666e87ed184a8, event: pre-upgrade, operation: 2, manifest: 217c10d76f387a4f}}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, lastTransitionTime: '2027-01-09T18:49:14Z', message: 'The pre-upgrade hook Job default/hook has not finished: it is still running'}]
      keyFingerprint: d4f03f66-73a9-4f6d-b543-97fe8689b6fd.b5f2dfa5a564c6039137ccdd57aa78db
      cluster: local
      clusterID: 41d19fb1-ae53-48af-8f6b-c6da31330e8d
      lastObservedAt: '2027-01-09T18:49:21.581Z'
      existingObjects: {digest: 62efd3718a0cc0184766cb665b8cf913, since: '2027-01-09T18:49:08.024885Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: 86e0bfcab9b3e90d, target: 0b00b474083173a889846076877e2b1922e55fd8d02a237b0840c4454b6a3c8e, applied: 235557c329e4b978dcb7fbb008e967d0e3d28e1cd8dcadb1b21485004cc55ad7}
      appliedGeneration: 1
      lastAppliedDigest: b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-09T18:49:10Z'
      revisedAt: '2027-01-09T18:49:14Z'
      sinceReady: {source: d4bfe146bd186fe25daa64f3b55a9edf27b981152f7e4d179047554eb1948391, ran: [Job default/hook]}
      processingSince: '2027-01-09T18:49:21Z'
      details: {objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 41d19fb1-ae53-48af-8f6b-c6da31330e8d/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: m65vzxfaotsb2kyixm6apscmzfxxndjmz4r4y4op7ty5lrbhnwga}
      namespace: default
      uid: 614dc10c-3f8f-46f1-9bb1-6a366e81a02b
      creationTimestamp: '2027-01-09T18:49:07Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-09T18:49:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-09T18:49:07Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-09T18:49:07Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-09T18:49:07Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-upgrade, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: 56e666e87ed184a8, component-operator.cs.sap.com/owner-id: 41d19fb1-ae53-48af-8f6b-c6da31330e8d/default/app, component-operator.cs.sap.com/digest: 217c10d76f387a4f0969a9f971d6f39ab0358cefd5653a93ad09b36771591b7f}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: m65vzxfaotsb2kyixm6apscmzfxxndjmz4r4y4op7ty5lrbhnwga}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: ed363914-aa8f-4e22-a23c-ebe56ccbb8e8
      creationTimestamp: '2027-01-09T18:49:21Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-09T18:49:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-09T18:49:21Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '37'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-09T18:49:21Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-d4f03f66-73a9-4f6d-b543-97fe8689b6fd
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: d4f03f66-73a9-4f6d-b543-97fe8689b6fd}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: e78f61d8-5e61-4521-a50f-17b03fb3857f
      creationTimestamp: '2027-01-09T18:48:58Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:48:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"d4f03f66-73a9-4f6d-b543-97fe8689b6fd"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '15'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-e65da53ae4cd404c
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 20f2d611d123b426, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 614dc10c-3f8f-46f1-9bb1-6a366e81a02b}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: d4f03f66-73a9-4f6d-b543-97fe8689b6fd}]
      uid: 40b7cafa-f848-4a30-bccd-52452b501867
      creationTimestamp: '2027-01-09T18:49:08Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:49:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"614dc10c-3f8f-46f1-9bb1-6a366e81a02b"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"d4f03f66-73a9-4f6d-b543-97fe8689b6fd"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 307b612e-cb23-49c4-8731-d81d5dcfdf05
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
      uid: 41d19fb1-ae53-48af-8f6b-c6da31330e8d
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
      uid: a4e1fc90-c02a-443f-a827-0bb46cf18f8e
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
      uid: 89680df5-4047-47fe-8d56-a2ee0b5c2fd2
      creationTimestamp: '2027-01-09T18:49:02Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:49:02Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: dVUIZ3PU3bmtE30Eyyeu8Jx4kzsDKSC/mgrSw1GrUMs=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 084575cb-0235-4ff6-8e3b-4c2aa060abce
      creationTimestamp: '2027-01-09T18:49:07Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:49:19Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:0b00b474083173a889846076877e2b1922e55fd8d02a237b0840c4454b6a3c8e': {}, 'f:235557c329e4b978dcb7fbb008e967d0e3d28e1cd8dcadb1b21485004cc55ad7': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '34'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJkNGYwM2Y2Ni03M2E5LTRmNmQtYjU0My05N2ZlODY4OWI2ZmQiLCJjbHVzdGVyIjoiNDFkMTlmYjEtYWU1My00OGFmLThmNmItYzZkYTMxMzMwZThkIiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA5VDE4OjQ4OjU1WiIsImZpbmdlcnByaW50IjoiZDRmMDNmNjYtNzNhOS00ZjZkLWI1NDMtOTdmZTg2ODliNmZkLmI1ZjJkZmE1YTU2NGM2MDM5MTM3Y2NkZDU3YWE3OGRiIiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwicmV2aXNpb24iOjIsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDlUMTg6NDk6MTRaIiwiZGlnZXN0IjoiNTE2MGQ0NjFkYjY0ZjY3ZDQ0NzZjMzQyMGQzZDI5YjhiYThkM2IwZTA4OTdhNzQ5MjQ3NDg3ZGU4ZjliZDUyYSIsInJ1bGVzVmVyc2lvbiI6NX0sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      sealed-values: M3cbMADUQ3RZg2B6EEqdKPoB4dm5ZHWPczhKE65Mc1HnxkgryRrTaeOP2ChDgAGQGIjTuGVa2f/oEsiLpgY5OHHPXP5hW0zpiSVsIb6bPuS4hyIfb+jBiVxE9eOTQi6qs7gEp0V3wKqPAoyc8lvoiKqEYomhfb+le+5H6zOzOuk13JKYc3cF+O+Zk7xU1//+7dJymM8qYesMKQJiRykVboI1g0X+nlGMvWCSFYZ5mFJS0Z7yg/29tXgGD3OZy6x54VFNku5tb4x1jniGFKuu450i70SCgy2oeQKWYmboSjEwULi7N0AC5LlXpIb3lmNGY68Wx8kCPaRhsuVEQ6KUfz06nWHbmiBtzi1LWsXdp5Y=
      values: eJyFkbluwzAMhl8l0Fw0lERd3foCXTq6HkiRQgu4BxwHGYK8eyUYHYsMFE/84CdeTaVlOZmnw9WAOO8dB2UVUaFH28uTWelLnpefd3o5f5qHgyHPSVF8RaoAGCHayGoLN/aVCaKQLaUxxWQVbYpFiW3MWjggtTQ0Araw+0jOATpPmGOKvTZN5lXrqtvoDxMe71Foo+Ple5WRvZ0BwP5NmHneo0bLSUfsEzaBwEKurwPtHxTQbKFv3DKRzz4XF4KLjjhJzj5xaqFglIopCFibU8BOmm3T1tmgDI2a8o5SvFXBUF2hgsHfQ6Hxx3dZbj25rB+bjhNN0DXn+fYLcQpzJA==
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      235557c329e4b978dcb7fbb008e967d0e3d28e1cd8dcadb1b21485004cc55ad7: eJx1UUtrwzAM/ivF561ZYTDobaPH3Qa7lBBUW0m9+lXbWVtK/vskuy17sBwC+qTvYeks/OYDZU5iOVufBQT9jjFp76gWnwtxNxM77RRXbygjZkYsZlCQgdCzcGCR22ojJuqlHLUbVtfuwcdCHrfxZff4tN8/HxdiosHfXhBCan4arjAYf7Lo/pqCcz5DJm4qddJ2NJBRNRFBne6hzxhZ4yGVVNeQB7ykDCgLMZKHlsAqC8bR0DJ8LD0LWW5fYYOmmlDEmwaLZLSBTevw93jmf9LNWXqXQTvaQF29tjCUjHgE0sW5j0ND7GXZyfUBlihiaif6WoJlVIXeXkZSAFmvgT2Mpiwulbt1vUajaqZ6yYYuVpw59vxyqHVLIdct/0WAlBguJAa2kLreR9SD66oqt3owCacvvOa9KQ==
      0b00b474083173a889846076877e2b1922e55fd8d02a237b0840c4454b6a3c8e: eJx1UU1LAzEQ/SslZ+3aIhR6U/QgCiKil7KUaTK7G5uvJqltLfvfnSRtqYp7WJg3eR/J2zO7+EAeA5sOZnsGTr6jD9IamtnniF0M2FIakaZX5B5jQjRGEBCB0D0zoDGtxYL1tAvRS9PeHbcgBGb2w9i+PE/ufff1+JY0NtZnfN352+X1ZLW62Y5YTwq/Q4BzofqZ5A6dsjuN5m8aMMZGiMQNeQ5SrxVEFJVHELtLaCL6pHEVctxj+g0e4jvkmejJQ3JIKqOEo6JXsj7vNETePcECVTGhiCeNJBJRu2RaDp/HU/+TTs7cmgjS0AuUTqSGNmfELZAuDq1vK2JPx+zsApoorK97+mqCuReZXh+OBAe81IQNrFV+uJALnTcSlSiZSsUVVZmdU+zhscEslZFDdbOaYs/q9GcOQkhwlklAB2HeWI+yNfPik1YNqID9N19iyaA=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: m65vzxfaotsb2kyixm6apscmzfxxndjmz4r4y4op7ty5lrbhnwga}
      annotations: {component-operator.cs.sap.com/owner-id: 41d19fb1-ae53-48af-8f6b-c6da31330e8d/default/app, component-operator.cs.sap.com/digest: bb2a4f7167c7477dacb00004e431bd337fd897044a76fad3cb431151ab5b078a}
      namespace: default
      uid: de2c1c2a-8dbf-41ea-8b76-331658cdd77f
      creationTimestamp: '2027-01-09T18:49:07Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T18:49:07Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      word: dWhyQms0N3FxQXgx
    type: Opaque
