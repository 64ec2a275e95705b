# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:17:02.494187+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 962b5000-4d38-4a23-9712-509f2de80962
      creationTimestamp: '2027-01-05T17:16:44Z'
      generation: 3
      resourceVersion: '45'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:16:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:3\n        name: main\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: post-upgrade\n    simulated/ready-after: failed\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
    status:
      observedGeneration: 3
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2
      uid: bc08cd3e-7594-4c8c-a9a8-2817e95c0845
      creationTimestamp: '2027-01-05T17:16:44Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:16:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      name: app--0c4ca9c30cc952bab14ab9f5e2de022f7edcc3092fbb8c2fd72e3f51ed8a5126
      uid: 7da81d4b-d50d-4d96-aa1c-a6ef145a2b93
      creationTimestamp: '2027-01-05T17:16:44Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:16:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '33'
    spec:
      blueprint: app
      digest: 0c4ca9c30cc952bab14ab9f5e2de022f7edcc3092fbb8c2fd72e3f51ed8a5126
      revision: generation:2
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:2\n        name: main\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--0a66e9b5d9400dba7f13b6a3cc3b9c613c8c8e66abbe0c4bbc6e4d4169d282ae
      uid: 1e571ab1-313a-44ac-8973-e074fcacb5f8
      creationTimestamp: '2027-01-05T17:16:45Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '46'
    spec:
      blueprint: app
      digest: 0a66e9b5d9400dba7f13b6a3cc3b9c613c8c8e66abbe0c4bbc6e4d4169d282ae
      revision: generation:3
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:3\n        name: main\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: post-upgrade\n    simulated/ready-after: failed\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: ee8068a9-79d1-4ada-8240-2da24f928788
      creationTimestamp: '2027-01-05T17:16:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:16:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:16:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:17:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:17:00Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '70'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169420088-83bd126aa83bd33c}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 15s
      rollback: {history: 3}
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/0a66e9b5d9400dba7f13b6a3cc3b9c613c8c8e66abbe0c4bbc6e4d4169d282ae', digest: 0a66e9b5d9400dba7f13b6a3cc3b9c613c8c8e66abbe0c4bbc6e4d4169d282ae, revision: 'generation:3'}, digest: 096ccfcc107d3a8134c17ff9777b7126d96ed2c8862534bbfe859231ff51e906}
      lastAttemptedDigest: 0a66e9b5d9400dba7f13b6a3cc3b9c613c8c8e66abbe0c4bbc6e4d4169d282ae
      lastAttemptedRevision: generation:3
      processingDigest: 98b0efa8fc113d348808770f8a6312ff388c8319e6c10d5c30f0e80fcba3609f
      revision: 3
      lastProcessingDigest: 98b0efa8fc113d348808770f8a6312ff388c8319e6c10d5c30f0e80fcba3609f
      operation: {type: Rollback, stage: Done, revision: 3, startedAt: '2027-01-05T17:16:45Z', digest: 90beeeae53c895b70fb21bfeca9c4bf981aade8e1627d1fe7f023c96f92aefb3, processingDigest: 98b0efa8fc113d348808770f8a6312ff388c8319e6c10d5c30f0e80fcba3609f, rollback: {to: 2, failure: 'The post-upgrade hook Job default/hook failed: BackoffLimitExceeded: Job has reached the specified backoff limit', intent: 3cec2874e9d9c83e}, rulesVersion: 2}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:17:00.068124Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 8c998de03b93ba60bc0e659714146d8367841b3df9ba8fc75591b46e1fd53985, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:16:44.636469Z'}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: RolledBack, lastTransitionTime: '2027-01-05T17:17:00Z', message: 'The upgrade failed: The post-upgrade hook Job default/hook failed: BackoffLimitExceeded: Job has reached the specified backoff limit. Rolled back to revision 2. Correct the source or the values to upgrade again'}]
      keyFingerprint: ee8068a9-79d1-4ada-8240-2da24f928788.8cc558ebcd895493483f14498b87d34f
      cluster: local
      clusterID: fe110896-eb26-425b-b86e-845338d1ca90
      lastObservedAt: '2027-01-05T17:17:00.109Z'
      existingObjects: {digest: 55609f68a310313368b0aafcd1e6e0a8, since: '2027-01-05T17:16:44.642879Z'}
      shortRevisions: {applied: 'generation:2', attempted: 'generation:3'}
      release: {render: 6f219c21657af2e4, target: bd545b242717137709112ee4a58fef4ad50f6379e63c73ee1fa2f3e15275d6b6}
      history: [{revision: 1, readyAt: '2027-01-05T17:16:44Z', sourceRevision: 'generation:1', chart: shop-1.0.0, objects: 2, manifests: 78ba511045b6e84b, secret: component-history-ee8068a9-79d1-4ada-8240-2da24f928788-1, digest: 4635c01968d0e426fa49e0ae0598079cf0c298ef82193e3d5888c501b989f315}, {revision: 2, readyAt: '2027-01-05T17:16:44Z', sourceRevision: 'generation:2', chart: shop-1.0.0, changes: 'changed: Deployment/web', objects: 2, manifests: d03e6c8e7c371660, secret: component-history-ee8068a9-79d1-4ada-8240-2da24f928788-2, digest: bd545b242717137709112ee4a58fef4ad50f6379e63c73ee1fa2f3e15275d6b6}]
      appliedGeneration: 1
      lastAppliedDigest: 0c4ca9c30cc952bab14ab9f5e2de022f7edcc3092fbb8c2fd72e3f51ed8a5126
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:16:44Z'
      revisedAt: '2027-01-05T17:16:45Z'
      sinceReady: {source: 0a66e9b5d9400dba7f13b6a3cc3b9c613c8c8e66abbe0c4bbc6e4d4169d282ae, changed: [Deployment default/web], ran: [Job default/hook], reported: RolledBack, reportedFor: 'generation:3'}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: fe110896-eb26-425b-b86e-845338d1ca90/default/app, component-operator.cs.sap.com/digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: t7ytlilylgi42sqkabgf22b4p7giqaxcqsmawoivldy4l424ncva}
      namespace: default
      uid: adf15b10-b647-4d7d-a219-79eb0deede84
      creationTimestamp: '2027-01-05T17:16:44Z'
      generation: 4
      resourceVersion: '65'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:17:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:17:00Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{image: 'example.org/app:2', name: main}]}}
      progressDeadlineSeconds: 600
    status:
      observedGeneration: 4
      replicas: 1
      updatedReplicas: 1
      readyReplicas: 1
      availableReplicas: 1
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:16:44Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:16:44Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: post-upgrade, simulated/ready-after: failed, component-operator.cs.sap.com/hook-run: 701c01a5c8dcd680, component-operator.cs.sap.com/owner-id: fe110896-eb26-425b-b86e-845338d1ca90/default/app, component-operator.cs.sap.com/digest: 19965dced7cd02aed865fd6e76b83322d437d5efcff355ca2b6186612207a430}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: t7ytlilylgi42sqkabgf22b4p7giqaxcqsmawoivldy4l424ncva}
      namespace: default
      uid: c305cf1f-0415-4766-91bf-722687505a22
      creationTimestamp: '2027-01-05T17:16:45Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Failed"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"FailureTarget"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:failed': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '58'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:16:45Z'
      failed: 7
      conditions: [{type: FailureTarget, status: 'True', reason: BackoffLimitExceeded, message: Job has reached the specified backoff limit, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Failed, status: 'True', reason: BackoffLimitExceeded, message: Job has reached the specified backoff limit, lastTransitionTime: '2027-01-05T17:16:45Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-ee8068a9-79d1-4ada-8240-2da24f928788
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ee8068a9-79d1-4ada-8240-2da24f928788}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 4ada6aaf-624f-4101-9e2b-8718a1b7e93c
      creationTimestamp: '2027-01-05T17:16:44Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:16:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"ee8068a9-79d1-4ada-8240-2da24f928788"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-acb830b27c380db2
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: aa7b2c55684ed596, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: adf15b10-b647-4d7d-a219-79eb0deede84}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ee8068a9-79d1-4ada-8240-2da24f928788}]
      uid: 826de62e-a5a4-4800-ad17-1c879fac3e6d
      creationTimestamp: '2027-01-05T17:16:44Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:16:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"adf15b10-b647-4d7d-a219-79eb0deede84"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"ee8068a9-79d1-4ada-8240-2da24f928788"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 7c317a02-34c9-474d-84a6-97d5e03cb29a
      creationTimestamp: '2027-01-05T17:16:42Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: fe110896-eb26-425b-b86e-845338d1ca90
      creationTimestamp: '2027-01-05T17:16:42Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 5e526c65-c610-4d8e-8858-9c01ab3fabed
      creationTimestamp: '2027-01-05T17:16:42Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 7965d41e-aeab-45d9-baab-7e924c767fa7
      creationTimestamp: '2027-01-05T17:16:44Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:44Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: W5F7T9Cp/FzyZKVjpazGUzIguDJFtm3OnuKtAprFPUY=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 4c269eab-de86-4f77-82ff-fe7df176e1ec
      creationTimestamp: '2027-01-05T17:16:44Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:00Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:bd545b242717137709112ee4a58fef4ad50f6379e63c73ee1fa2f3e15275d6b6': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '68'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJlZTgwNjhhOS03OWQxLTRhZGEtODI0MC0yZGEyNGY5Mjg3ODgiLCJjbHVzdGVyIjoiZmUxMTA4OTYtZWIyNi00MjViLWI4NmUtODQ1MzM4ZDFjYTkwIiwicmV2aXNpb24iOjMsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjE2OjQ0WiIsImZpbmdlcnByaW50IjoiZWU4MDY4YTktNzlkMS00YWRhLTgyNDAtMmRhMjRmOTI4Nzg4LjhjYzU1OGViY2Q4OTU0OTM0ODNmMTQ0OThiODdkMzRmIiwib3BlcmF0aW9uIjp7InR5cGUiOiJSb2xsYmFjayIsInN0YWdlIjoiRG9uZSIsInJldmlzaW9uIjozLCJzdGFydGVkQXQiOiIyMDI3LTAxLTA1VDE3OjE2OjQ1WiIsImRpZ2VzdCI6IjkwYmVlZWFlNTNjODk1YjcwZmIyMWJmZWNhOWM0YmY5ODFhYWRlOGUxNjI3ZDFmZTdmMDIzYzk2ZjkyYWVmYjMiLCJyb2xsYmFjayI6eyJ0byI6MiwiZmFpbHVyZSI6IiIsImludGVudCI6IjNjZWMyODc0ZTlkOWM4M2UifSwicnVsZXNWZXJzaW9uIjoyfX0=
      values: eJw1T7sOwjAM/BWUGUHs1A1l4wdYGEsGJ3YEUnmoFHWo+HcSIQbbd2f7pFtM4mF4mf1qMVbQOYykUUVUeANF7s3IdzkMzwsf3zezXpUHl8FRS51P6htoyfrUgQUhwchAXsmlLseGqGusat6JemxRnU+IqXpQk6lOhEQIOUbKwt5B0frenDSNOtV9LYm1b4Un3s6PUSo7v6218L8wIfxQ5uGl4VPIPF4nrbF6WyxD+HwBY38+9A==
      sealed-values: fqbms2RO5bg9rqB0HqVnsN/UfYRjDweIgkEA863jx60RTQ06pwRio6lhsr8H8yv6CII9sNNQRu+BgqgP435F3c/jHumF0di7BByWZGOGDsuxMc1p7IVMtZk8D1uPDU1WvinRTyeP8YRtWnO6fa+ybMGHO392FY4LFYSBvuWEy9uPrp6fkjImeQennK1CCni++hZJbi49Fxx5hARZFFCJ1w/YxKJUjJdSW9v5mjp2K9VIIMKlV8lJs5EkZ4wewgiYMawteDA=
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      bd545b242717137709112ee4a58fef4ad50f6379e63c73ee1fa2f3e15275d6b6: eJx1UT1PwzAQ/SvVzUBox84dmYrEUmW42Ndg6i/sS0sV5b9zdtqqgMh279378GWE0H2Q4gzrxW4EjOaNUjbBywzHJTws4GC8LtMrqURcEEeMGhkFHcGjo0LrDibhMifj+82VPYVUxavusN1+HikaM8Aki7+zMMbc/AzcULTh7Mj/DUXvAyOLNtc5GzdYZNJNItTnR9wzpeLxnGura8kTXVpGUlWYJMMoLC7LgpOVY4RUOYes3l+wIzuHSMWbRzFhcrGEzsv39ez/oluyCp7ReLnAfHrjsK8d6QvFl55C6htRr1dw9wAnEpjaSb5WYJV0lbeXlRxRzX+D9jhYhukb3B+aPg==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: t7ytlilylgi42sqkabgf22b4p7giqaxcqsmawoivldy4l424ncva}
      annotations: {component-operator.cs.sap.com/owner-id: fe110896-eb26-425b-b86e-845338d1ca90/default/app, component-operator.cs.sap.com/digest: 8c998de03b93ba60bc0e659714146d8367841b3df9ba8fc75591b46e1fd53985}
      namespace: default
      uid: ede2556a-52f6-4679-81bd-b617f194b365
      creationTimestamp: '2027-01-05T17:16:44Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:16:44Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      word: MmJrUlJxdmVwaWl1
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-ee8068a9-79d1-4ada-8240-2da24f928788-1
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ee8068a9-79d1-4ada-8240-2da24f928788}]
      uid: 6e8b8b04-66d1-4d84-921f-36d99de37a1d
      creationTimestamp: '2027-01-05T17:16:44Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:44Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"ee8068a9-79d1-4ada-8240-2da24f928788"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '27'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1UbluwzAM/ZWAc1s3HTNn7JQCXQIPtMS4anRVopMGhv+9lBwHPVBv5OM79DxC6N5JcYbNaj8CRvNKKZvgZYbTGu5WcDRel+mFVCIuG0eMGhllO4JHRwXWHUyCZU7G99sFPYdUyU/dcbf7OFE0ZoBJDn97YYy5+Wm4pWjDxZH/a4reB0YWbq5zNm6wyKSbRKgv93hgSkXjMddUS8gzXVNGUpWYxMMoLCrrsicrZYRUMYes3p6xIzubSMSbRhFhcrGYzsff49n/STdnFTyj8dLAXL1x2NeM9ImiSw8h9Y2wN7WT5QFOKDC1k3ytrFXSld5eT3JENf8NOuBgGaYv2+GaPQ==
      value-digests: eJyrrgUAAXUA+Q==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-ee8068a9-79d1-4ada-8240-2da24f928788-2
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ee8068a9-79d1-4ada-8240-2da24f928788}]
      uid: a6215e1d-5541-44d3-9fa3-6ba43b16ab5e
      creationTimestamp: '2027-01-05T17:16:44Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:44Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"ee8068a9-79d1-4ada-8240-2da24f928788"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '40'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1UT1PwzAQ/SvVzUBox84dmYrEUmW42Ndg6i/sS0sV5b9zdtqqgMh279378GWE0H2Q4gzrxW4EjOaNUjbBywzHJTws4GC8LtMrqURcEEeMGhkFHcGjo0LrDibhMifj+82VPYVUxavusN1+HikaM8Aki7+zMMbc/AzcULTh7Mj/DUXvAyOLNtc5GzdYZNJNItTnR9wzpeLxnGura8kTXVpGUlWYJMMoLC7LgpOVY4RUOYes3l+wIzuHSMWbRzFhcrGEzsv39ez/oluyCp7ReLnAfHrjsK8d6QvFl55C6htRr1dw9wAnEpjaSb5WYJV0lbeXlRxRzX+D9jhYhukb3B+aPg==
      value-digests: eJyrrgUAAXUA+Q==
