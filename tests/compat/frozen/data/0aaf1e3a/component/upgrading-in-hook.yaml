# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:51.193314+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: bfd49cf5-1d7d-4f52-80ac-68313d155ba6
      creationTimestamp: '2027-01-05T17:10:46Z'
      generation: 2
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: db173b00-4f30-4ac7-bfc1-9bb7348e91f6
      creationTimestamp: '2027-01-05T17:10:46Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: c47a096a-8279-4452-9991-479fe6a47364
      creationTimestamp: '2027-01-05T17:10:46Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 0e2d3af6-ae10-4bf6-bde7-4d41ed5fc6e1
      creationTimestamp: '2027-01-05T17:10:46Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '40'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169046925-60456813c0b33c20}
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
      operation: {type: Upgrade, revision: 2, startedAt: '2027-01-05T17:10:46Z', digest: 5160d461db64f67d4476c3420d3d29b8ba8d3b0e0897a749247487de8f9bd52a, processingDigest: 0d44cfbb3f38a12c43e8ee98a3ab249aa4d272db73728331a7df231d4139e81c, rulesVersion: 3, stage: PreHooks}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: ScheduledForApplication, status: Current, lastAppliedAt: '2027-01-05T17:10:46.549502Z', readyWith: f32be678}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: fa02ac3304db0b9a0569b64d0ff90210d8f6d59e98ba5a450027e1023be763cc, phase: ScheduledForApplication, status: Current, lastAppliedAt: '2027-01-05T17:10:46.549502Z', readyWith: c56d7546}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 217c10d76f387a4f0969a9f971d6f39ab0358cefd5653a93ad09b36771591b7f, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:10:46.914123Z', hook: {id: fa83ec5f00b3a370, event: pre-upgrade, operation: 2, manifest: 217c10d76f387a4f}}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, lastTransitionTime: '2027-01-05T17:10:46Z', message: 'The pre-upgrade hook Job default/hook has not finished: it is still running'}]
      keyFingerprint: 0e2d3af6-ae10-4bf6-bde7-4d41ed5fc6e1.4e7abf2e69debb84975d99c461ae4a79
      cluster: local
      clusterID: bf8d4330-be33-4420-8c33-86ea0044807b
      lastObservedAt: '2027-01-05T17:10:46.917Z'
      existingObjects: {digest: 14558e886fe02d7319290fdfa8fb0ef2, since: '2027-01-05T17:10:46.553583Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: 7d88776a50048ecd, target: 4d271f7f614960aea25407df5be4be7a6fa2cdc975423b88e32998c0df8202d5, applied: f3d4e9aef61ee79229c60308ed3908cd9ce33c78c037b9df23cfe373a13526f8}
      appliedGeneration: 1
      lastAppliedDigest: b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:10:46Z'
      revisedAt: '2027-01-05T17:10:46Z'
      sinceReady: {source: d4bfe146bd186fe25daa64f3b55a9edf27b981152f7e4d179047554eb1948391, ran: [Job default/hook]}
      processingSince: '2027-01-05T17:10:46Z'
      details: {objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: bf8d4330-be33-4420-8c33-86ea0044807b/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: q3kmxyhjwxcnajlpvr3qljttt3du7fb36kwrf5n7s6uz3rxw33iq}
      namespace: default
      uid: c1360984-57a2-4a03-b842-c4dad3ca774d
      creationTimestamp: '2027-01-05T17:10:46Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:10:46Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:10:46Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-upgrade, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: fa83ec5f00b3a370, component-operator.cs.sap.com/owner-id: bf8d4330-be33-4420-8c33-86ea0044807b/default/app, component-operator.cs.sap.com/digest: 217c10d76f387a4f0969a9f971d6f39ab0358cefd5653a93ad09b36771591b7f}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: q3kmxyhjwxcnajlpvr3qljttt3du7fb36kwrf5n7s6uz3rxw33iq}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: b700d5e3-2b49-4ce9-819b-5b44273f9b68
      creationTimestamp: '2027-01-05T17:10:46Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '37'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:10:46Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-0e2d3af6-ae10-4bf6-bde7-4d41ed5fc6e1
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 0e2d3af6-ae10-4bf6-bde7-4d41ed5fc6e1}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 0badc2e3-74d7-423f-8169-553b78d42c5f
      creationTimestamp: '2027-01-05T17:10:46Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"0e2d3af6-ae10-4bf6-bde7-4d41ed5fc6e1"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-220b56be0f7002ca
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 1b75520e22c87fa0, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: c1360984-57a2-4a03-b842-c4dad3ca774d}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 0e2d3af6-ae10-4bf6-bde7-4d41ed5fc6e1}]
      uid: 6961b619-95a7-45fc-ae69-f81217134df0
      creationTimestamp: '2027-01-05T17:10:46Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"0e2d3af6-ae10-4bf6-bde7-4d41ed5fc6e1"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"c1360984-57a2-4a03-b842-c4dad3ca774d"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 77ba3be4-f9d4-4d44-8302-f3345e0bf110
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
      uid: bf8d4330-be33-4420-8c33-86ea0044807b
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
      uid: 8b025a5c-3f8a-4b56-9e25-7be523361762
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
      uid: 0c26c60b-68c3-401c-94ab-cc7e26da8b1c
      creationTimestamp: '2027-01-05T17:10:46Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: Ojz3fRExl5tOnWmPpNNtEitgu67Ni3/kDppguk984+A=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 94aa3e46-6f5b-4e84-8f64-0b2b71a1d28c
      creationTimestamp: '2027-01-05T17:10:46Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:4d271f7f614960aea25407df5be4be7a6fa2cdc975423b88e32998c0df8202d5': {}, 'f:f3d4e9aef61ee79229c60308ed3908cd9ce33c78c037b9df23cfe373a13526f8': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '34'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIwZTJkM2FmNi1hZTEwLTRiZjYtYmRlNy00ZDQxZWQ1ZmM2ZTEiLCJjbHVzdGVyIjoiYmY4ZDQzMzAtYmUzMy00NDIwLThjMzMtODZlYTAwNDQ4MDdiIiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjEwOjQ2WiIsImZpbmdlcnByaW50IjoiMGUyZDNhZjYtYWUxMC00YmY2LWJkZTctNGQ0MWVkNWZjNmUxLjRlN2FiZjJlNjlkZWJiODQ5NzVkOTljNDYxYWU0YTc5Iiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwicmV2aXNpb24iOjIsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDVUMTc6MTA6NDZaIiwiZGlnZXN0IjoiNTE2MGQ0NjFkYjY0ZjY3ZDQ0NzZjMzQyMGQzZDI5YjhiYThkM2IwZTA4OTdhNzQ5MjQ3NDg3ZGU4ZjliZDUyYSIsInJ1bGVzVmVyc2lvbiI6M30sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      sealed-values: rnz2yD7OEojcBa4rU77/tGAk3W/SBpwIb5LOgwyXatugp0CcLs2YmT0eTI67o8abBBuSKZHF/xT5wC51kxn3NdNijMQ4xeB5jiodO3GMTteO7mIp8rr3jniSL56SnbBKpNj9e1tLtspUCBvLc6NALtPEC5ECij2GaBJZj0dmmtzv9NntzY2KgAec5KvlASIi7BcKxGZOtTYEPbrKwhqBWbbnaZcG5b9Z7ZL4Kxsr5va/3Pl+U7n21QXTUM0C/CgusxWegsdrXKkxbmqqPCoKNV/TDuVthcJW/SgYD+NjkA6CY/6xIAB37ZtwPC0GuVVFyO7uGF3dmbbS8hsfqe4s+kUsKAbv9qZaHr8HuoL55aP0
      values: eJyFkb1uAyEMx1+lYq4ag+GAbn2BLh2vN9jYVitdP3RJlCHKuxdSdawyGNt/G4sfPrtG67p3j3dnBxIQAydlFVGhB9/l2W30KU/r9xs9Hz/c/Z0rE6thNZOsEZljasF85Bi88gRNTbSlQAG4TD5psVKVhRuGgiAwZqRoaXjU1DX1LbScY8GuzbN70bbpYdSHCY9zJ3Sg3elrk5G9HgHA/3W4ZfmNjNa9jhhzNIHEQmESAvsHxaPlpt4UIsVI2goJVqUsHYpqZZ8IWsmBfUUfs+dkHCcoYBlFrk9puVxRqm8t4NTvSzKCcguFxh/fZLn05LS9H3SsaIY+c1kuP4ycdbI=
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      f3d4e9aef61ee79229c60308ed3908cd9ce33c78c037b9df23cfe373a13526f8: eJx1UclOwzAQ/ZVqzkDoAQ4991hBJSQuKIeJPQ0u3mRPKSXKvzN2mopF5Dbz5i1+GSB0e1KcYbV4GQCjeaaUTfAyw/sSrhbwZrwu0xOpRFw2jhg1Msp2AI+OCqw7GAXLnIzv1zN6DKmS7x622OFm7+4fP2GUw99eGGNufhquKdpwcuT/mqL3gZGFm+ucjTtYZNJNItSna9wxpaJxm2uqOeSRzikjqUpM4mEUFpVl2ZOVMkKqmENWrxvsyE4mEvGiUUSYXCym0/H3ePZ/0sVZBc9ovDQwVW8c9jUjfaDo0k1IfSPsVe1kfoATCoztKF8ra5V0pbfnkxxRTX+DdniwDOMXD/KZsA==
      4d271f7f614960aea25407df5be4be7a6fa2cdc975423b88e32998c0df8202d5: eJx1kU9PAjEQxb8K6Vld0eiBMwcPRI1GjTF7mG2HtdB/aQcBN/vdnXaBIMbe5s28N7+2nfDNAiUlMRl9dAKCfsWYtHdci6+xOBuJpXYqV88oI1JWLBIoIGC1Ew4s5rZqRM+9RFG7drrvglJY3E8vy7f4bq438S7ljLWPRb+5f4QGZgt7+/Atek44hYAQUvWbZIrB+K1F95cGnPMExN5U6qTtygChqiKC2p7DnDDmjMtUcPf0a9zhB5TFGHmHlpBTxllHw6/kY+lZIPk5gwbNsIQRDxk5hNCGvHQYPsYz/5sOm6V3BNrxCwx/oi20hRE3wLl44WNbsXtyJY4uYNki+rrnU7Msoyr2ejeSAsjhm3AOK0Oi/wHMa6FJ
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: q3kmxyhjwxcnajlpvr3qljttt3du7fb36kwrf5n7s6uz3rxw33iq}
      annotations: {component-operator.cs.sap.com/owner-id: bf8d4330-be33-4420-8c33-86ea0044807b/default/app, component-operator.cs.sap.com/digest: c56d7546be1049eaf6dd289dff0b1331c67b0518baad471037ee92b4bd3df59a}
      namespace: default
      uid: 0ea8845c-66e5-43cc-8412-19eafc59c523
      creationTimestamp: '2027-01-05T17:10:46Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:46Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      word: NU5QYWJhTGptNk96
    type: Opaque
