# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:55:09.266949+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 4ecece12-14e5-4fc8-a65c-5da4a62c077e
      creationTimestamp: '2027-01-05T17:54:57Z'
      generation: 3
      resourceVersion: '46'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:55:04Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:54:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:55:04Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:3\n        name: main\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: post-upgrade\n    simulated/ready-after: 0s\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
    status:
      observedGeneration: 3
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--2fff7666fd810579c5b8a0198ac41eee1a770226590c4be8e4d8eb281970562e
      uid: f44e41f2-aafc-4256-9fb3-a9135eebec97
      creationTimestamp: '2027-01-05T17:54:58Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:54:58Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: 2fff7666fd810579c5b8a0198ac41eee1a770226590c4be8e4d8eb281970562e
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--2ef9f006e630c95919b2d814e94d2f50effdefdc68ee5859f4595eb53efe4430
      uid: c82d91ae-8ca6-4af6-8f73-d667807579ed
      creationTimestamp: '2027-01-05T17:55:00Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:55:00Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '31'
    spec:
      blueprint: app
      digest: 2ef9f006e630c95919b2d814e94d2f50effdefdc68ee5859f4595eb53efe4430
      revision: generation:2
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:2\n        name: main\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: post-upgrade\n    simulated/ready-after: never\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--226875c30368693e541431459e6c7fee47ab9385bc1b4c43d6dd13389c99695b
      uid: efdea7ff-2e0b-4a1e-a395-e6e89d59aaf5
      creationTimestamp: '2027-01-05T17:55:04Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:55:04Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '47'
    spec:
      blueprint: app
      digest: 226875c30368693e541431459e6c7fee47ab9385bc1b4c43d6dd13389c99695b
      revision: generation:3
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:3\n        name: main\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: post-upgrade\n    simulated/ready-after: 0s\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: 1e424d48-1483-40d2-b92c-8a91155d252a
      creationTimestamp: '2027-01-05T17:54:57Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:54:57Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:54:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:55:04Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:55:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '50'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799171704281-3060ebe9e984d217}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/226875c30368693e541431459e6c7fee47ab9385bc1b4c43d6dd13389c99695b', digest: 226875c30368693e541431459e6c7fee47ab9385bc1b4c43d6dd13389c99695b, revision: 'generation:3'}, digest: 20e175612359846a95f1ec21098b47e537911b1c7201d546c00bdbfdb7a47e3d}
      lastAttemptedDigest: 226875c30368693e541431459e6c7fee47ab9385bc1b4c43d6dd13389c99695b
      lastAttemptedRevision: generation:3
      processingDigest: d0859200cefaf5d0cd762b159a49035aac8aaf897da218d45e14f2231d62e0f0
      revision: 3
      lastProcessingDigest: d0859200cefaf5d0cd762b159a49035aac8aaf897da218d45e14f2231d62e0f0
      operation: {type: Upgrade, revision: 3, startedAt: '2027-01-05T17:55:04Z', digest: d6989af07eb1359ee4b0c84e39fae8d224e533159291185326723c1bbf6cb934, processingDigest: d0859200cefaf5d0cd762b159a49035aac8aaf897da218d45e14f2231d62e0f0, rulesVersion: 2, stage: PreHooks}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:55:00.643704Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: 101, deleteOrder: 0, digest: f66b5ab1c155238564269cd8d07f87d7f03dadfcde0d99e90d6e992835a69a4d, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:55:01.106665Z', hook: {id: 751020ca8fd03b18, event: post-upgrade, operation: 2, manifest: f66b5ab1c1552385}}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, lastTransitionTime: '2027-01-05T17:55:00Z', message: 'The hook Job default/hook of an earlier operation is still running: wait, or delete it'}]
      cluster: local
      clusterID: 8d5ecd79-7aea-4df7-ad0b-0dcec8e0646d
      lastObservedAt: '2027-01-05T17:55:04.465Z'
      existingObjects: {digest: ab93bc20a6fff6540eb63eb22c526f65, since: '2027-01-05T17:54:59.713845Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:3'}
      release: {render: ed09a6234b5c6bf3, target: 65d1b0fb0552803c3155f03382ce8a4d876209f387df5cc650e0b4b8059d8e09, applied: 7e3891e008bd5bfe258f7c66e54ac52e3f9a4688ca793417f54416472bb50c46}
      appliedGeneration: 1
      lastAppliedDigest: 2fff7666fd810579c5b8a0198ac41eee1a770226590c4be8e4d8eb281970562e
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:55:00Z'
      revisedAt: '2027-01-05T17:55:04Z'
      sinceReady: {source: 2ef9f006e630c95919b2d814e94d2f50effdefdc68ee5859f4595eb53efe4430, changed: [Deployment default/web], ran: [Job default/hook]}
      processingSince: '2027-01-05T17:55:04Z'
      details: {objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 8d5ecd79-7aea-4df7-ad0b-0dcec8e0646d/default/app, component-operator.cs.sap.com/digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: 5pqo5rsdtvrxly3fh5mjgj2v2ru7tmuxy6jdbvh5khtkdckkipaq}
      namespace: default
      uid: 0fae1280-ea27-4274-b2d3-cdda44f59bdc
      creationTimestamp: '2027-01-05T17:54:59Z'
      generation: 2
      resourceVersion: '35'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:55:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:55:00Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{image: 'example.org/app:2', name: main}]}}
      progressDeadlineSeconds: 600
    status:
      observedGeneration: 2
      replicas: 1
      updatedReplicas: 1
      readyReplicas: 1
      availableReplicas: 1
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:54:59Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:54:59Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: post-upgrade, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: 751020ca8fd03b18, component-operator.cs.sap.com/owner-id: 8d5ecd79-7aea-4df7-ad0b-0dcec8e0646d/default/app, component-operator.cs.sap.com/digest: f66b5ab1c155238564269cd8d07f87d7f03dadfcde0d99e90d6e992835a69a4d}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: 5pqo5rsdtvrxly3fh5mjgj2v2ru7tmuxy6jdbvh5khtkdckkipaq}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: 11d3bf00-6b04-47a1-90d2-13eba4ab9251
      creationTimestamp: '2027-01-05T17:55:01Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:55:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:55:01Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '40'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:55:01Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-1e424d48-1483-40d2-b92c-8a91155d252a
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 1e424d48-1483-40d2-b92c-8a91155d252a}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: a97ff605-8b9a-4771-b646-46aecb4e6b91
      creationTimestamp: '2027-01-05T17:54:58Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:54:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"1e424d48-1483-40d2-b92c-8a91155d252a"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-c5d15f622a73bada
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: e900c6d5470f24ab, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 0fae1280-ea27-4274-b2d3-cdda44f59bdc}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 1e424d48-1483-40d2-b92c-8a91155d252a}]
      uid: 0f3a85c1-d661-4495-b01c-e0fb881b1755
      creationTimestamp: '2027-01-05T17:54:59Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:54:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"0fae1280-ea27-4274-b2d3-cdda44f59bdc"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"1e424d48-1483-40d2-b92c-8a91155d252a"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '22'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: fab76381-b25a-4d3c-a17a-15dc8c9cc09a
      creationTimestamp: '2027-01-05T17:54:44Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:54:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 8d5ecd79-7aea-4df7-ad0b-0dcec8e0646d
      creationTimestamp: '2027-01-05T17:54:44Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:54:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 4a3249b8-5c1c-4a61-b501-26aae246d7d6
      creationTimestamp: '2027-01-05T17:54:44Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:54:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: fe7d7b88-6fbc-456f-aa1f-3a357a0c44de
      creationTimestamp: '2027-01-05T17:54:59Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:55:04Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:65d1b0fb0552803c3155f03382ce8a4d876209f387df5cc650e0b4b8059d8e09': {}, 'f:7e3891e008bd5bfe258f7c66e54ac52e3f9a4688ca793417f54416472bb50c46': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '49'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIxZTQyNGQ0OC0xNDgzLTQwZDItYjkyYy04YTkxMTU1ZDI1MmEiLCJjbHVzdGVyIjoiOGQ1ZWNkNzktN2FlYS00ZGY3LWFkMGItMGRjZWM4ZTA2NDZkIiwicmV2aXNpb24iOjMsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjU0OjU3WiIsIm9wZXJhdGlvbiI6eyJ0eXBlIjoiVXBncmFkZSIsInJldmlzaW9uIjozLCJzdGFydGVkQXQiOiIyMDI3LTAxLTA1VDE3OjU1OjA0WiIsImRpZ2VzdCI6ImQ2OTg5YWYwN2ViMTM1OWVlNGIwYzg0ZTM5ZmFlOGQyMjRlNTMzMTU5MjkxMTg1MzI2NzIzYzFiYmY2Y2I5MzQiLCJydWxlc1ZlcnNpb24iOjJ9fQ==
      objects: eJxlkLEOwjAMRH8FZWaAlRUWpiIQE2JwY7cEghMlaasI8e/EQQgkNt87n3Xy6aEAnU/G8c5Zo7NazdS2O7KbmFDNZwq8t7kJSKFYiwKQLCX6J9/8pmoJo+kpJmGi+uAGL6LcjAJuhvEd8NblO3ESynAnoRO1Hxk96MqQOhhsXfMXiJXtCTALCaQda2N/qjTctFfSaX0B7mulwSP8lj1EaEYKwWC1yxjLM8QZl+p5fgEHdFvb
      7e3891e008bd5bfe258f7c66e54ac52e3f9a4688ca793417f54416472bb50c46: eJx1ULuOAjEM/BWU+mChpaakvua0hTcZIJCXEvMS2n/HyQKiuXQz9jzih4rDEZqLWs/+HoqS/UUuNgbBglLpLiv1M1MnG0ylNkgu3j0CV9aDyRCTTEQbQmRi0ZaGi/VnRwzTZZC5z2nHyNVjWdQo4kAeFV4xNFwSdBNmybCaqsuq8nBSMOY288T6sKUBbgqRih+PasLwqYZOy9/13P+iT7KOgckGucB0Dutp3zriRuKLRcz7TtTrdpP3B7xI1NiP8nqhdTZN3r9WSiLd9gx2dHasxidhWHhz
      65d1b0fb0552803c3155f03382ce8a4d876209f387df5cc650e0b4b8059d8e09: eJx1ULtuAjEQ/BW0deCC0lFTUqeJrtizB2Lil+wlCUL376x9EaKJu5ndeXhvlKYzjFTarT5uxNm9o1SXomJFuQ7fW3pZ0ZeLtlF7ZJ+uAVEaGyBsWVgnqo0xCYtqa8fVhYtngR0K2F7XfBSU5vFaaVZx5IAGfzB1XDNMFxbNcIaby7bx8FowlT4LLObzwBP8EqIVHx7NRBByC12Wn+v5/0WPZJOisIt6geUcLvCpd8Qvqy82qZwGVe/e6OkDQSU0j7O+UWlTbJePfys1s+l7Fke+eKH5DmHUeHU=
