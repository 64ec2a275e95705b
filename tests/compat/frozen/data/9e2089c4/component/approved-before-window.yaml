# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:52:25.948463+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: cf5da32c-145e-471c-90e9-9d4cf1672688
      creationTimestamp: '2027-01-09T18:51:52Z'
      generation: 2
      resourceVersion: '37'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:52:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:51:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:52:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 6fd6b689-221d-4981-826b-f1589d42ee2e
      creationTimestamp: '2027-01-09T18:51:53Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:51:53Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 42f42935-b781-498b-b46b-9258820a104a
      creationTimestamp: '2027-01-09T18:52:13Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:52:13Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '35'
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
      uid: 262a6ec0-2129-4638-8414-83264262ab3e
      creationTimestamp: '2027-01-09T18:51:52Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:51:52Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:automatic': {}, 'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:51:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:52:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/approve': {}}}, 'f:spec': {'f:release': {'f:approval': {}, 'f:windows': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:52:22Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '43'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      annotations: {component-operator.cs.sap.com/approve: 'release:3019200274a7104d'}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
      rollback: {history: 3, automatic: false}
      release: {approval: true, windows: [{schedule: 0 3 29 2 *, duration: 4h}]}
    status:
      observedGeneration: 2
      sourceRef: {artifact: {url: 'blueprint://default/app/dc1a59e06896530261e303cbbe9b4582635ca5507d6b55c598eb27856276cc53', digest: dc1a59e06896530261e303cbbe9b4582635ca5507d6b55c598eb27856276cc53, revision: 'generation:2'}, digest: a4ba7b8b3373015cdb30ef8b4241028bdec3c73d2fb157bdb985b0b49ac8aa96}
      lastAttemptedDigest: dc1a59e06896530261e303cbbe9b4582635ca5507d6b55c598eb27856276cc53
      lastAttemptedRevision: generation:2
      processingDigest: 9260535597b40e4bcda243ee3304caab547f917027f376e39b24d4845b48aeea
      revision: 3
      lastProcessingDigest: 9260535597b40e4bcda243ee3304caab547f917027f376e39b24d4845b48aeea
      operation: {type: Install, stage: Done, revision: 1, digest: 497d9622bb8f1d802717096fa393f009af257db505ba91ca7f201ce4602b9366, result: {values: 8e6289ee4abfe740, objects: 896740f859b2bd6e, hooks: 33ea8a78f520f455}, processingDigest: 9e85bc0a0eb96a5f50a6e7357db6e822bb2a6e31733e9722225478eecfa44d4f, rulesVersion: 5}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:51:58.415635Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: bfc5f319ad2b2a401e2a21cb753652a327cde64a873b99399eaa725fd1e44038, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:51:58.415635Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: WaitingForWindow, lastTransitionTime: '2027-01-09T18:52:17Z', message: 'The release of generation:2 waits for the window that opens at 2028-02-29 03:00 UTC. All objects are ready (2). To release it at once in an emergency, run `kubectl component confirm app -n default --now`'}]
      keyFingerprint: 262a6ec0-2129-4638-8414-83264262ab3e.c698ba38c9f37949b92163b042053525
      cluster: local
      clusterID: 933425d4-f405-4dec-ad62-e56923e39290
      lastObservedAt: '2027-01-09T18:52:22.336Z'
      existingObjects: {digest: 2dab752a70d8bb7009422bc28a1f7bfe, since: '2027-01-09T18:51:58.677094Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: 9270446478238d71, target: e9a82a88053eedf6da91cff1ee958710e3bc524c6e61fbcc922f8f728b2e5f14}
      history: [{revision: 1, readyAt: '2027-01-09T18:52:00Z', sourceRevision: 'generation:1', chart: shop-1.0.0, objects: 2, manifests: aa079500838aefd6, content: 896740f859b2bd6e, secret: component-history-262a6ec0-2129-4638-8414-83264262ab3e-1, digest: e9a82a88053eedf6da91cff1ee958710e3bc524c6e61fbcc922f8f728b2e5f14}]
      appliedGeneration: 1
      lastAppliedDigest: b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-09T18:52:22Z'
      revisedAt: '2027-01-09T18:52:13Z'
      gate: {rules: {approval: true, windows: [{schedule: 0 3 29 2 *, duration: 4h}]}, waitsFor: '2028-02-29 03:00 UTC', waiting: {processingDigest: 9260535597b40e4bcda243ee3304caab547f917027f376e39b24d4845b48aeea, release: {operation: {type: Upgrade, revision: 3, startedAt: '2027-01-09T18:52:13Z', digest: 4e5db63665a34fbe4d8a9c107e614afb6feb2eea459480be86a62ef5e8a87054, result: {values: 8e6289ee4abfe740, objects: dcb3e5d608c2d997, hooks: 25f385d9f48740a8}, processingDigest: 9260535597b40e4bcda243ee3304caab547f917027f376e39b24d4845b48aeea, nothingWritten: true, rulesVersion: 5}, source: {url: 'blueprint://default/app/dc1a59e06896530261e303cbbe9b4582635ca5507d6b55c598eb27856276cc53', digest: dc1a59e06896530261e303cbbe9b4582635ca5507d6b55c598eb27856276cc53, revision: 'generation:2'}, inputs: 1ed32f96950cd767, secret: component-gate-app-2, digest: 04cdf8537bcda88cdf88326674bac8cbbb760c3511ecfa982727a491ff606f59}, token: 'release:3019200274a7104d', opensAt: '2028-02-29T03:00:00Z', changes: ['update Secret default/db: data.added', 'update Deployment default/web: spec.template.spec.containers[main].image', run Job default/hook]}, running: {operation: {type: Install, stage: Done, revision: 1, digest: 497d9622bb8f1d802717096fa393f009af257db505ba91ca7f201ce4602b9366, result: {values: 8e6289ee4abfe740, objects: 896740f859b2bd6e, hooks: 33ea8a78f520f455}, processingDigest: 1cda9aa42170a5f6972c80e1bd3b9638fde8b0409ccf2587e325726e05a68d9a, rulesVersion: 5}, source: {url: 'blueprint://default/app/b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2', digest: b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2, revision: 'generation:1'}, inputs: 3bd7f1e6ebcd82fb, chart: shop-1.0.0, secret: component-gate-app-1, digest: e9a82a88053eedf6da91cff1ee958710e3bc524c6e61fbcc922f8f728b2e5f14}, earlier: [f6274aa6a86f0f73]}
      pendingChange: {processingDigest: 9260535597b40e4bcda243ee3304caab547f917027f376e39b24d4845b48aeea, added: []}
      details: {cause: 'The release of generation:2 waits for the window that opens at 2028-02-29 03:00 UTC. All objects are ready (2)', advice: [{name: pass-window, action: 'To release it at once in an emergency, run', command: [kubectl, component, confirm, app, -n, default, --now]}]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 933425d4-f405-4dec-ad62-e56923e39290/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: 27abmxmdhev6hq75dzjbw3guyyaxn7pps5ws4vfnx3ohghrxs6fq}
      namespace: default
      uid: 34094f04-9c7f-4569-b3c8-d64124d0c962
      creationTimestamp: '2027-01-09T18:51:58Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-09T18:51:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-09T18:51:58Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-09T18:51:58Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-09T18:51:58Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-262a6ec0-2129-4638-8414-83264262ab3e
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 262a6ec0-2129-4638-8414-83264262ab3e}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: db8b9a8e-9823-445e-b92e-f5c709fd675e
      creationTimestamp: '2027-01-09T18:51:53Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:51:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"262a6ec0-2129-4638-8414-83264262ab3e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '15'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-069e5f9f7ec067af
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 60fc42fc831d5b39, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 34094f04-9c7f-4569-b3c8-d64124d0c962}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 262a6ec0-2129-4638-8414-83264262ab3e}]
      uid: 6445da5a-2475-4243-9630-82059fa203ba
      creationTimestamp: '2027-01-09T18:51:58Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:51:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"262a6ec0-2129-4638-8414-83264262ab3e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"34094f04-9c7f-4569-b3c8-d64124d0c962"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 4ea70ccc-332a-4f1d-bf55-8f9851cd3c25
      creationTimestamp: '2027-01-09T18:51:17Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:51:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 933425d4-f405-4dec-ad62-e56923e39290
      creationTimestamp: '2027-01-09T18:51:17Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:51:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 09267a98-02a0-4371-8460-1ad7b54fd898
      creationTimestamp: '2027-01-09T18:51:17Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:51:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 87591a65-d21c-45b8-a570-4cf56dc28a70
      creationTimestamp: '2027-01-09T18:51:55Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:51:55Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: fL8cNjVpn/toqHHg14i2cDPyCDl6Uizh5K3vTaNTaAA=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: e5e8a51d-6697-4ff9-970b-dd0765adf52a
      creationTimestamp: '2027-01-09T18:51:58Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:52:00Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:e9a82a88053eedf6da91cff1ee958710e3bc524c6e61fbcc922f8f728b2e5f14': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '26'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIyNjJhNmVjMC0yMTI5LTQ2MzgtODQxNC04MzI2NDI2MmFiM2UiLCJjbHVzdGVyIjoiOTMzNDI1ZDQtZjQwNS00ZGVjLWFkNjItZTU2OTIzZTM5MjkwIiwiY3JlYXRlZCI6IjIwMjctMDEtMDlUMTg6NTE6NTJaIiwiZmluZ2VycHJpbnQiOiIyNjJhNmVjMC0yMTI5LTQ2MzgtODQxNC04MzI2NDI2MmFiM2UuYzY5OGJhMzhjOWYzNzk0OWI5MjE2M2IwNDIwNTM1MjUiLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiNDk3ZDk2MjJiYjhmMWQ4MDI3MTcwOTZmYTM5M2YwMDlhZjI1N2RiNTA1YmE5MWNhN2YyMDFjZTQ2MDJiOTM2NiIsInJ1bGVzVmVyc2lvbiI6NX0sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      values: eJw1T7sOwjAM/BWUGdG83BI2foCFMWSwY0cglYfaIgbEv5MIMdi+851P8ltlHMdZ7VZvpdk6ZwmEhFkYN6auo5rwxvvxccbD86rWK+XJi7YIZvA59EFQCwEPbEl0xQBo+jBwQWB2wZjgoQTOJWcHXAZsGeALtElbR/UokwOLmJsWozpKnmRpeium1jvGBbvXfeLGTk+ttfk7VEo/VHCcJX0qeU2XRdpbUdfIlD5fPF5Ajw==
      sealed-values: blckasJbmGidQddCojXnMyZwMv9JlFGuur65xmG9Grg/1pFJ63+hI1d94/aT5vCvnKPuK5U4qFQTleQbuUGTa67Pnovk1aXNRvFRqCArFA19ykrsFMYGyfzB4AJ9LuPfg+eAzyuqVa5z8/Dm9p2hMs5uHcPxlCwDGcBUZEkzz05YQGUuUJ4TIosOrANdyY6qctK8ehb8ThM/GbX9uOoYrqizkW/T7O55kZK2LYPlRgICvwNWx+wlridkiKIOQuooRpA=
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      e9a82a88053eedf6da91cff1ee958710e3bc524c6e61fbcc922f8f728b2e5f14: eJx1UUtvwjAM/iso540OaSeuY7fdhrhUFXITt2TLiziMIdT/PicBtIfWQyV/9veIfRa+f0OZSCxn7VlA0BuMpL3jWnwsxN1MvGuncvWKMmLKiMUEChIwehYOLOa26sXEPUpRu3F17R59LOSNX5vnp37vHv1eTDz42wtCoOan4QqD8SeL7q8pOOcTJOZSqUnbg4GEqokI6nQPQ8KYNR6opLqGPOIlZUBZiJE9tISsssg4Gl6Gj6VnIcndC/RoqglHvGlkkYQ2ZNM6/D2e+Z90c5beJdCON1BXry2MJSN+Auvi3MexYfay7OT6AMsUMXUTfx3DMqpC7y4jFEDWa+AAB1MWR+Vu20GjUTVTvWTDFyvOOfb8cqi245Btl/8iAFGGCykDO6Dt4CPq0W2ram4NYAinLxJtvVg=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 27abmxmdhev6hq75dzjbw3guyyaxn7pps5ws4vfnx3ohghrxs6fq}
      annotations: {component-operator.cs.sap.com/owner-id: 933425d4-f405-4dec-ad62-e56923e39290/default/app, component-operator.cs.sap.com/digest: bfc5f319ad2b2a401e2a21cb753652a327cde64a873b99399eaa725fd1e44038}
      namespace: default
      uid: 35ffaea7-bf9e-4086-80f0-27b5e17368ed
      creationTimestamp: '2027-01-09T18:51:58Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T18:51:58Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      word: Vm9UbEVDYnFuNG9x
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-262a6ec0-2129-4638-8414-83264262ab3e-1
      namespace: default
      uid: 0c31416c-1a4f-4195-a3f1-e3767898de12
      creationTimestamp: '2027-01-09T18:52:01Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:52:01Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '27'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1UUtvwjAM/iso540OaSeuY7fdhrhUFXITt2TLiziMIdT/PicBtIfWQyV/9veIfRa+f0OZSCxn7VlA0BuMpL3jWnwsxN1MvGuncvWKMmLKiMUEChIwehYOLOa26sXEPUpRu3F17R59LOSNX5vnp37vHv1eTDz42wtCoOan4QqD8SeL7q8pOOcTJOZSqUnbg4GEqokI6nQPQ8KYNR6opLqGPOIlZUBZiJE9tISsssg4Gl6Gj6VnIcndC/RoqglHvGlkkYQ2ZNM6/D2e+Z90c5beJdCON1BXry2MJSN+Auvi3MexYfay7OT6AMsUMXUTfx3DMqpC7y4jFEDWa+AAB1MWR+Vu20GjUTVTvWTDFyvOOfb8cqi245Btl/8iAFGGCykDO6Dt4CPq0W2ram4NYAinLxJtvVg=
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: f6BwnEsByTTiAgqM9KHWT2L+P9uwqB8Jv2p9DVi8O5ToVt/E9l9SkH/d1Npb554cCOa4Vo3yzOegPW6KdIWtarFaf6VONcwtxWv2XR1lt8Nd0uHvSPziaYnZfjq/7SO+yHtI1/+MjHDFQ0q5i0NSl+63XQjtbGqnc3P7rlk6lyh4+AP7hol1mMz0ZsY67Y3yxv5OBRCSB1k2a9cjjgWRpiX6sSJHPTm9HDPc6Soobkjdx3GPXpDycX43xbCz1IXhNBHdzcVox05D9GQ/iRlKWdSAb+YvsB8VjvWp9Rkprb/wPx+Lu3krdoY8WqZvX1TgDcddo/dKKq0B6WyCM4OjBTk=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-gate-app-1
      namespace: default
      uid: b4d287ec-c2c1-49cb-b66d-a6b85e61dac9
      creationTimestamp: '2027-01-09T18:52:04Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:52:04Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '32'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1UUtvwjAM/iso540OaSeuY7fdhrhUFXITt2TLiziMIdT/PicBtIfWQyV/9veIfRa+f0OZSCxn7VlA0BuMpL3jWnwsxN1MvGuncvWKMmLKiMUEChIwehYOLOa26sXEPUpRu3F17R59LOSNX5vnp37vHv1eTDz42wtCoOan4QqD8SeL7q8pOOcTJOZSqUnbg4GEqokI6nQPQ8KYNR6opLqGPOIlZUBZiJE9tISsssg4Gl6Gj6VnIcndC/RoqglHvGlkkYQ2ZNM6/D2e+Z90c5beJdCON1BXry2MJSN+Auvi3MexYfay7OT6AMsUMXUTfx3DMqpC7y4jFEDWa+AAB1MWR+Vu20GjUTVTvWTDFyvOOfb8cqi245Btl/8iAFGGCykDO6Dt4CPq0W2ram4NYAinLxJtvVg=
      value-digests: eJyrrgUAAXUA+Q==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-gate-app-2
      namespace: default
      uid: 7d0cc649-7540-4b8f-8f5f-118116a4b465
      creationTimestamp: '2027-01-09T18:52:17Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:52:17Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '38'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyVUstOwzAQ/BXkMzS8Tr1SLoAQEohLVVUbe5OY+oXtllZV/h3vhiK1FAkukXbWMzs72a3w9RvKnMT4ZLoVEPQrxqS9K7VYXYjTE7HQTlH1jDJiJsRiBgUZCroVDixSW9WiL72Uo3btZNcFpZDZzeLqXjZXqzVM1qTx4SPjr/7F3N7U7+7av4u+KByaqCHLrtq3cufrHz7AOZ8hF1biukNjR6mrOu8XxAkRz5ahjaCQuEnbpYGMqooIanMGTcZI784T77Fbi+m8WEDJwhltICYX36j0LoN2xfeQpLbQsgCuobzHkY9t9ebrMS+yU7eFIvpZQSKmDDE/eaPlhlqPuCqG+v5YJhBCOohkgsH4jUX38w8dJvPX1T+w3t88lhlaAqlcEI6mXI6P3LP0mx6gRjMMKRa/NUhkL7U9e+Z30v/SLezx5ZF0KUOKWEbF9NnXkxRADqeLDSwNB5f4yOeNRqMGT8PZV+W8eTLZHu2umqUY+Trn6azYns7oKwKkRDDLENBBmjc+om7dfJhDrQZMwv4TvXQjjg==
      value-digests: eJyrrgUAAXUA+Q==
