# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:23.724492+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: f15b1082-c25a-4368-95ff-1039fa53e778
      creationTimestamp: '2027-01-05T17:12:18Z'
      generation: 2
      resourceVersion: '29'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:19Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:19Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 50a34973-ccfe-4814-924e-152a82faf076
      creationTimestamp: '2027-01-05T17:12:18Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:18Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: a744a593-152f-4b59-a249-af1d88363bd8
      creationTimestamp: '2027-01-05T17:12:19Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:19Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '30'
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
      uid: 057c339f-e45e-4285-bae7-00d9d0eac208
      creationTimestamp: '2027-01-05T17:12:18Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:18Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:19Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '37'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169139472-9fdaa7629437913d}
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
      operation: {type: Upgrade, revision: 2, startedAt: '2027-01-05T17:12:19Z', digest: 5160d461db64f67d4476c3420d3d29b8ba8d3b0e0897a749247487de8f9bd52a, processingDigest: 0d44cfbb3f38a12c43e8ee98a3ab249aa4d272db73728331a7df231d4139e81c, rulesVersion: 1, stage: PreHooks}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: ScheduledForApplication, status: Current, lastAppliedAt: '2027-01-05T17:12:19.235804Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 0a512b4b59c17d34e062512bba3aa7efa23fbc6464b0df9eb7d2d74f6aa03fa6, phase: ScheduledForApplication, status: Current, lastAppliedAt: '2027-01-05T17:12:19.235804Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 217c10d76f387a4f0969a9f971d6f39ab0358cefd5653a93ad09b36771591b7f, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:12:19.461177Z', hook: {id: 57a99d7cb0233704, event: pre-upgrade, operation: 2, manifest: 217c10d76f387a4f}}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, message: 'The pre-upgrade hook Job default/hook has not finished: condition Complete is not True', lastTransitionTime: '2027-01-05T17:12:19Z'}]
      keyFingerprint: 057c339f-e45e-4285-bae7-00d9d0eac208.24c4e7ea7ec955d2f179be1aef3d0292
      cluster: local
      clusterID: 0d6b8eba-4e03-45cf-ad34-ea8e245ec721
      lastObservedAt: '2027-01-05T17:12:19.497Z'
      existingObjects: {digest: 064b13e41d09b2ec8a91e272bbcadf20, since: '2027-01-05T17:12:19.240608Z'}
      appliedGeneration: 1
      lastAppliedDigest: b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:12:19Z'
      revisedAt: '2027-01-05T17:12:19Z'
      processingSince: '2027-01-05T17:12:19Z'
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 0d6b8eba-4e03-45cf-ad34-ea8e245ec721/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: xp6qv36bhcygle3mzayw6dsqci52sexhdmvb3xqmxdns62he4r2a}
      namespace: default
      uid: 76356f88-2e2e-4ee0-bc59-9dcb7d5a1687
      creationTimestamp: '2027-01-05T17:12:19Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:12:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:12:19Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
      resourceVersion: '22'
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:12:19Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:12:19Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-upgrade, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: 57a99d7cb0233704, component-operator.cs.sap.com/owner-id: 0d6b8eba-4e03-45cf-ad34-ea8e245ec721/default/app, component-operator.cs.sap.com/digest: 217c10d76f387a4f0969a9f971d6f39ab0358cefd5653a93ad09b36771591b7f}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: xp6qv36bhcygle3mzayw6dsqci52sexhdmvb3xqmxdns62he4r2a}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: e4330acb-3f56-4a40-9880-692f6d951b6d
      creationTimestamp: '2027-01-05T17:12:19Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:12:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:12:19Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '34'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:12:19Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-057c339f-e45e-4285-bae7-00d9d0eac208
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 057c339f-e45e-4285-bae7-00d9d0eac208}]
      uid: b1d73910-5a28-4243-80d6-a83ed3e41442
      creationTimestamp: '2027-01-05T17:12:18Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"057c339f-e45e-4285-bae7-00d9d0eac208"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-d771eed04c07bbca
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 6b158d249b5813bd}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 76356f88-2e2e-4ee0-bc59-9dcb7d5a1687}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 057c339f-e45e-4285-bae7-00d9d0eac208}]
      uid: 96a27412-c1bd-4cad-bca4-2e94471f0513
      creationTimestamp: '2027-01-05T17:12:19Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"057c339f-e45e-4285-bae7-00d9d0eac208"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"76356f88-2e2e-4ee0-bc59-9dcb7d5a1687"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 7f28468b-c450-42a0-944a-31cc915384a5
      creationTimestamp: '2027-01-05T17:12:17Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 0d6b8eba-4e03-45cf-ad34-ea8e245ec721
      creationTimestamp: '2027-01-05T17:12:17Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 92d3e743-4b3f-499c-a465-47380386d87e
      creationTimestamp: '2027-01-05T17:12:17Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: e9309066-d370-43f7-ade5-ad7121ffbe8b
      creationTimestamp: '2027-01-05T17:12:19Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:19Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: mSKlC9wpkMpMtDb+QycTTHP7u4c1XJ0R8QFfiF4HR7I=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: xp6qv36bhcygle3mzayw6dsqci52sexhdmvb3xqmxdns62he4r2a}
      annotations: {component-operator.cs.sap.com/owner-id: 0d6b8eba-4e03-45cf-ad34-ea8e245ec721/default/app, component-operator.cs.sap.com/digest: dd0bda9000715e2c360d7d3f58d3ead73d189e86ab371509ce9eb31a25161059}
      namespace: default
      uid: afda946c-a050-4c19-8562-02118a570c35
      creationTimestamp: '2027-01-05T17:12:19Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:19Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '20'
    data:
      word: eFVVS0UzbGltdlhI
    type: Opaque
