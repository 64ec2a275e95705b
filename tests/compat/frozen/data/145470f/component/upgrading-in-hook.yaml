# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:19.900673+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: dfd0ab53-8fe4-4e76-8798-b1f0c9cdd303
      creationTimestamp: '2027-01-05T17:11:15Z'
      generation: 2
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:15Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 42506f0d-4252-453a-b1f0-b8e3fd6087d6
      creationTimestamp: '2027-01-05T17:11:15Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:15Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 478222ba-ed63-4e2c-b673-9e76745076f5
      creationTimestamp: '2027-01-05T17:11:15Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:15Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: c18a01df-bf57-41d1-88ce-443a8e3d26d1
      creationTimestamp: '2027-01-05T17:11:15Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:15Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '40'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169075675-1e662832a2af09f3}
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
      operation: {type: Upgrade, revision: 2, startedAt: '2027-01-05T17:11:15Z', digest: 5160d461db64f67d4476c3420d3d29b8ba8d3b0e0897a749247487de8f9bd52a, processingDigest: 0d44cfbb3f38a12c43e8ee98a3ab249aa4d272db73728331a7df231d4139e81c, rulesVersion: 2, stage: PreHooks}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: ScheduledForApplication, status: Current, lastAppliedAt: '2027-01-05T17:11:15.441642Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 35dce77300a23023fb6ad711c489f3604787fd27d2198e6b41e871c964c77da8, phase: ScheduledForApplication, status: Current, lastAppliedAt: '2027-01-05T17:11:15.441642Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 217c10d76f387a4f0969a9f971d6f39ab0358cefd5653a93ad09b36771591b7f, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:11:15.669801Z', hook: {id: f2792ff87c0526e5, event: pre-upgrade, operation: 2, manifest: 217c10d76f387a4f}}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, lastTransitionTime: '2027-01-05T17:11:15Z', message: 'The pre-upgrade hook Job default/hook has not finished: it is still running'}]
      keyFingerprint: c18a01df-bf57-41d1-88ce-443a8e3d26d1.5abe994862762a7ad6a182418645400a
      cluster: local
      clusterID: 7233e422-9c59-484a-b97c-f18d23ae05aa
      lastObservedAt: '2027-01-05T17:11:15.673Z'
      existingObjects: {digest: a3fb7a3a0e7becd4bdbc0b37d4b7c21f, since: '2027-01-05T17:11:15.446534Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: b195413b7419e77b, target: bccc653b6146a7998d78f928dbd9c72842d9f5b4640ecb55a6b609bee473da8d, applied: 5fc2c00e9473010c9cf84acb0ccb4aeb6e3875d95bc40868f8b34a11ff6316b3}
      appliedGeneration: 1
      lastAppliedDigest: b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:15Z'
      revisedAt: '2027-01-05T17:11:15Z'
      sinceReady: {source: d4bfe146bd186fe25daa64f3b55a9edf27b981152f7e4d179047554eb1948391, ran: [Job default/hook]}
      processingSince: '2027-01-05T17:11:15Z'
      details: {objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 7233e422-9c59-484a-b97c-f18d23ae05aa/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: 63smux7p2dyszchf3a6ypxau23rlpt4dqqcx5gsb4gxk6tryq2ca}
      namespace: default
      uid: 82b846ce-b6e6-41e8-9fe8-9d9a9905f3ab
      creationTimestamp: '2027-01-05T17:11:15Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:11:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:11:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:11:15Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:11:15Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-upgrade, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: f2792ff87c0526e5, component-operator.cs.sap.com/owner-id: 7233e422-9c59-484a-b97c-f18d23ae05aa/default/app, component-operator.cs.sap.com/digest: 217c10d76f387a4f0969a9f971d6f39ab0358cefd5653a93ad09b36771591b7f}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: 63smux7p2dyszchf3a6ypxau23rlpt4dqqcx5gsb4gxk6tryq2ca}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: 41f3d8bc-d9ff-462b-8eb6-2f9ee51af965
      creationTimestamp: '2027-01-05T17:11:15Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '37'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:11:15Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-c18a01df-bf57-41d1-88ce-443a8e3d26d1
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: c18a01df-bf57-41d1-88ce-443a8e3d26d1}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 85bc004d-d52d-4cf4-8ccb-bc0ce721f9e7
      creationTimestamp: '2027-01-05T17:11:15Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"c18a01df-bf57-41d1-88ce-443a8e3d26d1"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-75432e19f148df42
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 82fc0f825da58fa0, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 82b846ce-b6e6-41e8-9fe8-9d9a9905f3ab}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: c18a01df-bf57-41d1-88ce-443a8e3d26d1}]
      uid: 739679d3-96e2-4541-9230-1cd69a449186
      creationTimestamp: '2027-01-05T17:11:15Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"82b846ce-b6e6-41e8-9fe8-9d9a9905f3ab"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"c18a01df-bf57-41d1-88ce-443a8e3d26d1"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: b1a82056-1ffd-4721-ac47-2fc17260d2fd
      creationTimestamp: '2027-01-05T17:11:14Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 7233e422-9c59-484a-b97c-f18d23ae05aa
      creationTimestamp: '2027-01-05T17:11:14Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 69b67407-60cc-40ee-8f0b-353e3d5a8da7
      creationTimestamp: '2027-01-05T17:11:14Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 1220beb4-0b94-4d60-bdea-be4cb5a9972f
      creationTimestamp: '2027-01-05T17:11:15Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:15Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: kn7CNrm3rnmhqDYZqx0t50Q8aMDpltjWV3HXmaAlKf8=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 39701e6f-3c4d-43cd-ac6c-6018529160c5
      creationTimestamp: '2027-01-05T17:11:15Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:15Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:5fc2c00e9473010c9cf84acb0ccb4aeb6e3875d95bc40868f8b34a11ff6316b3': {}, 'f:bccc653b6146a7998d78f928dbd9c72842d9f5b4640ecb55a6b609bee473da8d': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '34'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJjMThhMDFkZi1iZjU3LTQxZDEtODhjZS00NDNhOGUzZDI2ZDEiLCJjbHVzdGVyIjoiNzIzM2U0MjItOWM1OS00ODRhLWI5N2MtZjE4ZDIzYWUwNWFhIiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjExOjE1WiIsImZpbmdlcnByaW50IjoiYzE4YTAxZGYtYmY1Ny00MWQxLTg4Y2UtNDQzYThlM2QyNmQxLjVhYmU5OTQ4NjI3NjJhN2FkNmExODI0MTg2NDU0MDBhIiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwicmV2aXNpb24iOjIsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDVUMTc6MTE6MTVaIiwiZGlnZXN0IjoiNTE2MGQ0NjFkYjY0ZjY3ZDQ0NzZjMzQyMGQzZDI5YjhiYThkM2IwZTA4OTdhNzQ5MjQ3NDg3ZGU4ZjliZDUyYSIsInJ1bGVzVmVyc2lvbiI6Mn19
      sealed-values: HHGsYun7FpjEM5CKrS04H5GTSJ9L3dKl1kQEcWoWeurXPAAHAlyBh/wc40imQmE5gR0BK8Voh1Kjh3EV885hhVMFSSLiCnXj10rIIMFjntNongvON0J4CxOD5Fp+cMYYBVUgfh/aLheANxKF4Fj3tZ9re+qB4f+rCUFAg/Zb8O3c0BcuP7MD0xdQCgHT6rqtcWs6fYnuzHNkzp6sD0XkLxnJ/yCqXxMeWOvWpx/JMlXI+FqVSBUkW9a3IPfUQM5JcjSvPQPMxHSfMV+BjuF5pjD6bgmNGSFzFBer+nGOLtu/+lkYyX1zmd4cffiY9J565p9HkTFS7ofPw1l/RMQLOIblNMEJsA+AsFCr60acAk8=
      values: eJyFUclOAzEM/ZUqZ0QTO4vDjR/gwnGYgxPbAmlYNG3VQ9V/ZwLiiHrw/vSsZ19c52U5uIfdxXkBRGhJm4qo8H3Y2pNb+UMel69Xfjq9u7udM2hRNJh5I8nUs2RsPRHFiIzcqiaqPQNkVGDBaNKoUDWrG6vvgyNFSyNCwZpDQsIcW+l1602Te9a+6nHMh0kbfi985P35c5VRvZy89+EP4eb5NzNeDjpyLNtWn5owZGFv/0mpuWltYC1jNkaohIGSAEHvpDXGcQcuvnOj5CvULEE9UqgqJcHg6IV+pOQkYQN1X6zHZHRLCo8b39Ry3Yrz+nbU8aLJb5zzfP0Gyup06Q==
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      5fc2c00e9473010c9cf84acb0ccb4aeb6e3875d95bc40868f8b34a11ff6316b3: eJx1UTtPwzAQ/ivVzUDowtARdQPEgMSCMlzsa2rql+wrJYry3zk7TcVDZLv77nv4ywiheyfFGTartxEwmldK2QQvM3ys4WoFB+N1mV5IJeKyccSokVG2I3h0VGDdwSRY5mR8v13QU0iV7NOAz+ph/3S4v4NJDn97YYy5+Wm4pWjD4Mj/NUXvAyMLN9c5G3e0yKSbRKiHa9wxpaJxm2uqJeSJzikjqUpM4mEUFpV12ZOVMkKqmENW+0fsyM4mEvGiUUSYXCym8/H3ePZ/0sVZBc9ovDQwV28c9jUjfaLo0k1IfSPsTe1keYATCkztJF8ra5V0pbfnkxxRzX+Ddni0DNMXYemZ5g==
      bccc653b6146a7998d78f928dbd9c72842d9f5b4640ecb55a6b609bee473da8d: eJx1kctOwzAQRX+l8hoIZcGiSxSJBSAWSDyEspjY08TUL+wppYry74ydtiqgejd35t45tgfh2w+UlMRi9j4ICPoZY9LecS2+5uJsJlbaqVw9oYxIWbFIoICA1UE4sJjbqhUj9xJF7bp63wWlsLj7N//6WUd6CbcqZ2x8LLqLW3iUd/3D6uZajJzwFwJCSNVvkhqD8VuL7j8NOOcJiL2p1EnbtQFCVUUEtT2HJWHMGZep4O7pN7jDDyiLMfIOLSGnzLOOhl/Jx9KzQLK/hxbNtIQRDxk5hNCGvHQaPsYzp02HzdI7Au34BaY/0Ra6wojfwLl44WNXsXtxJY4uYNkixmbk07Asoyr2ZjeSAsjpm3AJa0Ni/AFMGqGc
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 63smux7p2dyszchf3a6ypxau23rlpt4dqqcx5gsb4gxk6tryq2ca}
      annotations: {component-operator.cs.sap.com/owner-id: 7233e422-9c59-484a-b97c-f18d23ae05aa/default/app, component-operator.cs.sap.com/digest: 5b5be5b156ca074cdafbefa8ab5a36bb84040c71c53428bff2d158de186536f4}
      namespace: default
      uid: b19e85d6-5a82-43b8-b268-43dacaef38a2
      creationTimestamp: '2027-01-05T17:11:15Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:15Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      word: bnJ5YU9jS2hNa0I2
    type: Opaque
