# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:51:51.034350+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: afd3f241-c551-49a5-93f8-1a60ed936ceb
      creationTimestamp: '2027-01-09T18:51:30Z'
      generation: 2
      resourceVersion: '37'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:51:41Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:51:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:51:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  added: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:2\n        name: main\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-upgrade\n    simulated/ready-after: 0s\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
    status:
      observedGeneration: 2
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2
      uid: fdac0e1f-ea99-4a60-9373-d3ce8780cf2c
      creationTimestamp: '2027-01-09T18:51:32Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:51:32Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      name: app--dc1a59e06896530261e303cbbe9b4582635ca5507d6b55c598eb27856276cc53
      uid: ed0aab35-d3e4-4f66-9281-62b2bf701563
      creationTimestamp: '2027-01-09T18:51:41Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:51:41Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '38'
    spec:
      blueprint: app
      digest: dc1a59e06896530261e303cbbe9b4582635ca5507d6b55c598eb27856276cc53
      revision: generation:2
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  added: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:2\n        name: main\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-upgrade\n    simulated/ready-after: 0s\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: cea940f1-064a-4f41-aef6-d4eef39b017d
      creationTimestamp: '2027-01-09T18:51:30Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:51:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:automatic': {}, 'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:51:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:51:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:release': {'f:approval': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:51:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:51:43Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '42'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799520701380-db780bd3d04bdc3d}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
      rollback: {history: 3, automatic: false}
      release: {approval: true}
    status:
      observedGeneration: 2
      sourceRef: {artifact: {url: 'blueprint://default/app/dc1a59e06896530261e303cbbe9b4582635ca5507d6b55c598eb27856276cc53', digest: dc1a59e06896530261e303cbbe9b4582635ca5507d6b55c598eb27856276cc53, revision: 'generation:2'}, digest: a4ba7b8b3373015cdb30ef8b4241028bdec3c73d2fb157bdb985b0b49ac8aa96}
      lastAttemptedDigest: dc1a59e06896530261e303cbbe9b4582635ca5507d6b55c598eb27856276cc53
      lastAttemptedRevision: generation:2
      processingDigest: 5c88a45a6c3c980a5a49567aa063a69cb5b583c3f12b886d638558c3e3416a1e
      revision: 3
      lastProcessingDigest: 5c88a45a6c3c980a5a49567aa063a69cb5b583c3f12b886d638558c3e3416a1e
      operation: {type: Install, stage: Done, revision: 1, digest: 497d9622bb8f1d802717096fa393f009af257db505ba91ca7f201ce4602b9366, result: {values: 8e6289ee4abfe740, objects: 9de31370a5374ed4, hooks: 33ea8a78f520f455}, processingDigest: 8bf741f35be2d92b79b8e2aa166f557835c6e6a0f0bb770fff692e2da2400226, rulesVersion: 5}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:51:36.028270Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f87755a4c3a67b932ec2dbff260cbcff41a5c44c2412d92c943da2933be70e1b, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:51:36.028270Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: WaitingForApproval, lastTransitionTime: '2027-01-09T18:51:43Z', message: 'The release of generation:2 waits for an approval. All objects are ready (2). To review and approve it, run `kubectl component confirm app -n default`'}]
      keyFingerprint: cea940f1-064a-4f41-aef6-d4eef39b017d.9afe706867d645035fdd245e153cc232
      cluster: local
      clusterID: 70565031-7e30-48d6-9f83-4dff2e99d977
      lastObservedAt: '2027-01-09T18:51:43.607Z'
      existingObjects: {digest: 47ba2a8248f36eebad21022f94e58f97, since: '2027-01-09T18:51:36.174326Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: f217313a97923f3d, target: 355fa3e9b342369d29109aa837308cb9a05e4f41e84546fe93c4121bae86d5bc}
      history: [{revision: 1, readyAt: '2027-01-09T18:51:37Z', sourceRevision: 'generation:1', chart: shop-1.0.0, objects: 2, manifests: 5ebb05d49f3a4446, content: 9de31370a5374ed4, secret: component-history-cea940f1-064a-4f41-aef6-d4eef39b017d-1, digest: 355fa3e9b342369d29109aa837308cb9a05e4f41e84546fe93c4121bae86d5bc}]
      appliedGeneration: 2
      lastAppliedDigest: b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-09T18:51:43Z'
      revisedAt: '2027-01-09T18:51:41Z'
      gate: {rules: {approval: true}, waitsFor: approval, waiting: {processingDigest: 5c88a45a6c3c980a5a49567aa063a69cb5b583c3f12b886d638558c3e3416a1e, release: {operation: {type: Upgrade, revision: 3, startedAt: '2027-01-09T18:51:41Z', digest: 4e5db63665a34fbe4d8a9c107e614afb6feb2eea459480be86a62ef5e8a87054, result: {values: 8e6289ee4abfe740, objects: a282e23d8196814e, hooks: 25f385d9f48740a8}, processingDigest: 5c88a45a6c3c980a5a49567aa063a69cb5b583c3f12b886d638558c3e3416a1e, nothingWritten: true, rulesVersion: 5}, source: {url: 'blueprint://default/app/dc1a59e06896530261e303cbbe9b4582635ca5507d6b55c598eb27856276cc53', digest: dc1a59e06896530261e303cbbe9b4582635ca5507d6b55c598eb27856276cc53, revision: 'generation:2'}, inputs: 1ed32f96950cd767, chart: shop-1.0.0, secret: component-gate-app-2, digest: 518a58c68d1aaa811d7f2a9a62738958f8ddb14011d4bcbef08a451933670834}, token: 'release:46916d335c20298e', needsApproval: true, changes: ['update Secret default/db: data.added', 'update Deployment default/web: spec.template.spec.containers[main].image', run Job default/hook]}, running: {operation: {type: Install, stage: Done, revision: 1, digest: 497d9622bb8f1d802717096fa393f009af257db505ba91ca7f201ce4602b9366, result: {values: 8e6289ee4abfe740, objects: 9de31370a5374ed4, hooks: 33ea8a78f520f455}, processingDigest: 8bf741f35be2d92b79b8e2aa166f557835c6e6a0f0bb770fff692e2da2400226, rulesVersion: 5}, source: {url: 'blueprint://default/app/b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2', digest: b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2, revision: 'generation:1'}, inputs: 3bd7f1e6ebcd82fb, chart: shop-1.0.0, secret: component-gate-app-1, digest: 355fa3e9b342369d29109aa837308cb9a05e4f41e84546fe93c4121bae86d5bc}, earlier: [f6274aa6a86f0f73]}
      pendingChange: {processingDigest: 5c88a45a6c3c980a5a49567aa063a69cb5b583c3f12b886d638558c3e3416a1e, added: []}
      details: {cause: 'The release of generation:2 waits for an approval. All objects are ready (2)', advice: [{name: approve-release, action: 'To review and approve it, run', command: [kubectl, component, confirm, app, -n, default]}]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 70565031-7e30-48d6-9f83-4dff2e99d977/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: bxdqcs4xkgk5fykmkluvkaurh7pyfat5ofoe3juudwjsr3b2b7nq}
      namespace: default
      uid: 33c60681-c7c0-43e9-9832-3ba4f896a6d1
      creationTimestamp: '2027-01-09T18:51:36Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-09T18:51:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-09T18:51:36Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-09T18:51:36Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-09T18:51:36Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-cea940f1-064a-4f41-aef6-d4eef39b017d
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: cea940f1-064a-4f41-aef6-d4eef39b017d}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: dceed4ad-9045-442b-a2ea-d985d676ad35
      creationTimestamp: '2027-01-09T18:51:31Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:51:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"cea940f1-064a-4f41-aef6-d4eef39b017d"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '15'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-ee07dc9884f9b7d4
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: d06f50d1de84afbc, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 33c60681-c7c0-43e9-9832-3ba4f896a6d1}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: cea940f1-064a-4f41-aef6-d4eef39b017d}]
      uid: c286382c-e25c-4b56-a6cb-d3e5b52f671b
      creationTimestamp: '2027-01-09T18:51:36Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:51:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"33c60681-c7c0-43e9-9832-3ba4f896a6d1"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"cea940f1-064a-4f41-aef6-d4eef39b017d"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 1ebcf996-226a-44db-bb72-4347a7ef959f
      creationTimestamp: '2027-01-09T18:50:58Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:50:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 70565031-7e30-48d6-9f83-4dff2e99d977
      creationTimestamp: '2027-01-09T18:50:58Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:50:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 3b61445d-6ed5-4253-9466-e5dd64f71159
      creationTimestamp: '2027-01-09T18:50:58Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:50:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 6dea2046-7460-41e8-94fe-f13884f5b157
      creationTimestamp: '2027-01-09T18:51:34Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:51:34Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: cSsrr7Ykp0G5XaKN9VitD/wzwgGK+cKGp3ACWCjnA5Q=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 58baf8fd-1459-4b00-857e-de1ac3a3a174
      creationTimestamp: '2027-01-09T18:51:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:51:37Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:355fa3e9b342369d29109aa837308cb9a05e4f41e84546fe93c4121bae86d5bc': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '26'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJjZWE5NDBmMS0wNjRhLTRmNDEtYWVmNi1kNGVlZjM5YjAxN2QiLCJjbHVzdGVyIjoiNzA1NjUwMzEtN2UzMC00OGQ2LTlmODMtNGRmZjJlOTlkOTc3IiwiY3JlYXRlZCI6IjIwMjctMDEtMDlUMTg6NTE6MzBaIiwiZmluZ2VycHJpbnQiOiJjZWE5NDBmMS0wNjRhLTRmNDEtYWVmNi1kNGVlZjM5YjAxN2QuOWFmZTcwNjg2N2Q2NDUwMzVmZGQyNDVlMTUzY2MyMzIiLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiNDk3ZDk2MjJiYjhmMWQ4MDI3MTcwOTZmYTM5M2YwMDlhZjI1N2RiNTA1YmE5MWNhN2YyMDFjZTQ2MDJiOTM2NiIsInJ1bGVzVmVyc2lvbiI6NX0sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      values: eJw1T7tuwzAM/BWDc9DobalbfyBLRlcDRVJIACctbAcegvx7JRQZeCSPdwfwCYTzvMLn8ATFxlpTvBRhFsYP3egJFrzz1/x7wdPjBocBQqRRavTamxC1EyRLXkzlmkZxFimKk+CCaBsVBmc4VCpj9WwwJjI9w7vqe49SUYdUKKWx+bhx0wRnoUW2fu/FpeORccPj/rN0DXw/lFL6rYCc/6eK8yr51ZZ9uW7S35pUi8z59QcCbUAa
      sealed-values: PQ1Pu92IfVGIkWOFVnKQhFeyDOkhIgvaLa0koWuARkQneK8iqWQawsPQuKoo0Te0lCnVRMm5GHSIszHYnI6J/7k3kh8hKGux+SS2V2kOHYvjO3Hu3Q3sMbY/aXQdhw3ZcA02vJHROkvIGL887+FW3fw+esDOuzKWl/zfxc2RyD3UxXk/BfxP3kXThgHQM7iQxyLTi0BrI68uzTVvNLSOhDnt1L6800AXj0bzEpfvuehJaPSEsOL6a89g98yuhWap22VSdXSfLg==
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      355fa3e9b342369d29109aa837308cb9a05e4f41e84546fe93c4121bae86d5bc: eJx1UUtLAzEQ/islZ+3aQz30XNCD1IMgaFnKNJndRvMik1pL2f/uJNkWH7iHhflmvkdmTsJv31AmEovJ+iQg6GeMpL3jWnzMxNVEvGuncvWEMmLKiMUEChIwehIOLOa22oqBe5Sidv3y3D34WMirx5fb5Xz+ek93Tgw8+NsLQqDmp+ESg/FHi+6vKTjnEyTmUqlJ272BhKqJCOp4DV3CmDVuqKQ6hzzgmDKgLMTIHlpCVpllHA0vw8fSs5Dk7gG2aKoJR7xoZJGENmTTOvw9nvmfdHGW3iXQjjdQV68t9CUjfgLr4tTHvmH2ouzk/ADLFDG0A38twzKqQm/HEQog6zWwg70pi6Nyt02n0aiaqV6y4YsV5xx7Oh5q3XLIdZv/IgBRhgspAzugTecj6t5tqmpudWAIhy+wrLya
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: bxdqcs4xkgk5fykmkluvkaurh7pyfat5ofoe3juudwjsr3b2b7nq}
      annotations: {component-operator.cs.sap.com/owner-id: 70565031-7e30-48d6-9f83-4dff2e99d977/default/app, component-operator.cs.sap.com/digest: f87755a4c3a67b932ec2dbff260cbcff41a5c44c2412d92c943da2933be70e1b}
      namespace: default
      uid: a9b54a26-ecd7-4446-9d5e-abf37bb535ba
      creationTimestamp: '2027-01-09T18:51:36Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T18:51:36Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      word: Tk9ZNkQ1NVpIc0du
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-cea940f1-064a-4f41-aef6-d4eef39b017d-1
      namespace: default
      uid: 15da3331-d2de-40a3-a6fb-0a7ac64a371c
      creationTimestamp: '2027-01-09T18:51:37Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:51:37Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '27'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1UUtLAzEQ/islZ+3aQz30XNCD1IMgaFnKNJndRvMik1pL2f/uJNkWH7iHhflmvkdmTsJv31AmEovJ+iQg6GeMpL3jWnzMxNVEvGuncvWEMmLKiMUEChIwehIOLOa22oqBe5Sidv3y3D34WMirx5fb5Xz+ek93Tgw8+NsLQqDmp+ESg/FHi+6vKTjnEyTmUqlJ272BhKqJCOp4DV3CmDVuqKQ6hzzgmDKgLMTIHlpCVpllHA0vw8fSs5Dk7gG2aKoJR7xoZJGENmTTOvw9nvmfdHGW3iXQjjdQV68t9CUjfgLr4tTHvmH2ouzk/ADLFDG0A38twzKqQm/HEQog6zWwg70pi6Nyt02n0aiaqV6y4YsV5xx7Oh5q3XLIdZv/IgBRhgspAzugTecj6t5tqmpudWAIhy+wrLya
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: JIfmh+VMR0jNcHW4QFSy+UcfmDu8HPaPwr9jQEaMhoEbb4c4lpIXuofBgqmoNyssKYleqTe0K3fzQEJO6Bd4io5ctVP9/LW7JAdWdl7e4k+6I0+Y7L5NKDVj8wcqoYQGNJOe4TwckUOMTkeguBgQ5cmzYGAHPYnDwJoGcRi1PwKcRUbkcwUrDOanYdaRzDmUdt+9BClEcBTq6y6lypnzVGkFaZnzlohPCbDe/thRJJPx0ILrDcU7s3XQBfnE3ewlKgwGF0bwQHyIqhCPAoxR2+rA/DsfL0lNvf4iODILzEmRC8uonDUvR6/oSpx+SI9wUGkqkijnXyHLUBv8HdiwQlOE
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-gate-app-1
      namespace: default
      uid: bca95bfd-8951-46bb-9d39-cdeed507d66c
      creationTimestamp: '2027-01-09T18:51:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:51:39Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '32'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1UUtLAzEQ/islZ+3aQz30XNCD1IMgaFnKNJndRvMik1pL2f/uJNkWH7iHhflmvkdmTsJv31AmEovJ+iQg6GeMpL3jWnzMxNVEvGuncvWEMmLKiMUEChIwehIOLOa22oqBe5Sidv3y3D34WMirx5fb5Xz+ek93Tgw8+NsLQqDmp+ESg/FHi+6vKTjnEyTmUqlJ272BhKqJCOp4DV3CmDVuqKQ6hzzgmDKgLMTIHlpCVpllHA0vw8fSs5Dk7gG2aKoJR7xoZJGENmTTOvw9nvmfdHGW3iXQjjdQV68t9CUjfgLr4tTHvmH2ouzk/ADLFDG0A38twzKqQm/HEQog6zWwg70pi6Nyt02n0aiaqV6y4YsV5xx7Oh5q3XLIdZv/IgBRhgspAzugTecj6t5tqmpudWAIhy+wrLya
      value-digests: eJyrrgUAAXUA+Q==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-gate-app-2
      namespace: default
      uid: 7fb353b6-b716-4595-9e52-c76a6415d100
      creationTimestamp: '2027-01-09T18:51:43Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:51:43Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '40'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyVUl1LAzEQ/CuSZ+2poA99rigqfiAIWkrZS/buovkiSdVS7r+b3bOFVgV9OdjZzOzs3K6Er19Q5iTGe9OVgKAfMSbtXanF25HY3xOv2imqHlBGzIRYzKAgQ0FXwoFFaqta9KWXctSunay7oBQy+/rxvl2c3Zszf3VLGu8+Mn5z+3Q6OTl5vkjnTvRFYddEDVl21baVS19/8wHO+Qy5sBLXHRo7Sl3Vef9KnBDxYBHaCAqJm7RdGMioqoiglgfQZIz07jDxHuu1mM6LBZQsnNEGYnKxQaV3GbQrvocktYWWBfADynsc+dhWL74e8yJrdVsoop8VJGLKEPOdN1ouORh8K4b6/qdMIIS0E8kEg/FLi+77H9pN5q+rv2O9vXksM7QEUjkiHE25HB+5Z+k3XUONZhhSLG40SGQrtS175nfS/9It7PHxD+lShhSxjIrps68nKYAcThcbWBgOLvGRzxuNRg2ehrOvynnzZLI9Wl81SzHydc7TWbE9ndFXBEiJYJYhoIM0b3xE3br5MIdaDZiE/SfX0iKZ
      value-digests: eJyrrgUAAXUA+Q==
