# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:55:20.415497+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 06045745-cc6b-414f-90ef-3f26ea42cbb9
      creationTimestamp: '2027-01-05T17:55:11Z'
      generation: 3
      resourceVersion: '38'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:55:15Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:55:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:55:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: b23c43c0-705e-472e-95fe-58d54affb727
      creationTimestamp: '2027-01-05T17:55:11Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:55:11Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: dca38db8-20e6-4df2-8861-bc91c2f609c0
      creationTimestamp: '2027-01-05T17:55:12Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:55:12Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '25'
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
      uid: 98c0fc83-028f-4b25-80e3-575dab0bf1fd
      creationTimestamp: '2027-01-05T17:55:15Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:55:15Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '37'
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
      uid: 4abc9778-8570-4f78-b2e9-cde8ee0e5c5a
      creationTimestamp: '2027-01-05T17:55:11Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:55:11Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:55:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:55:16Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '40'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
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
      operation: {type: Upgrade, revision: 3, startedAt: '2027-01-05T17:55:15Z', digest: d6989af07eb1359ee4b0c84e39fae8d224e533159291185326723c1bbf6cb934, processingDigest: d0859200cefaf5d0cd762b159a49035aac8aaf897da218d45e14f2231d62e0f0, stage: PreHooks}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:55:12.655558Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: 101, deleteOrder: 0, digest: f66b5ab1c155238564269cd8d07f87d7f03dadfcde0d99e90d6e992835a69a4d, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:55:12.818391Z', hook: {id: 2d8422b796be733e, event: post-upgrade, operation: 2, manifest: f66b5ab1c1552385}}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, message: 'The hook Job default/hook of an earlier operation still works: wait, or delete it', lastTransitionTime: '2027-01-05T17:55:12Z'}]
      cluster: local
      clusterID: 954b079d-057b-4d5d-988c-d20323695014
      lastObservedAt: '2027-01-05T17:55:16.022Z'
      appliedGeneration: 1
      lastAppliedDigest: 2fff7666fd810579c5b8a0198ac41eee1a770226590c4be8e4d8eb281970562e
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:55:12Z'
      revisedAt: '2027-01-05T17:55:15Z'
      processingSince: '2027-01-05T17:55:16Z'
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 954b079d-057b-4d5d-988c-d20323695014/default/app, component-operator.cs.sap.com/digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: j4abol5ubvqf32hmbxlw4nltpubckktos5idfwg6xmfwfocpodna}
      namespace: default
      uid: 8413e332-42ae-41bb-bd59-fa4eae0e2628
      creationTimestamp: '2027-01-05T17:55:12Z'
      generation: 2
      resourceVersion: '29'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:55:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:55:12Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:55:12Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:55:12Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: post-upgrade, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: 2d8422b796be733e, component-operator.cs.sap.com/owner-id: 954b079d-057b-4d5d-988c-d20323695014/default/app, component-operator.cs.sap.com/digest: f66b5ab1c155238564269cd8d07f87d7f03dadfcde0d99e90d6e992835a69a4d}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: j4abol5ubvqf32hmbxlw4nltpubckktos5idfwg6xmfwfocpodna}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: 0a0ff531-5d12-4a96-9cf6-5cf0407e6b41
      creationTimestamp: '2027-01-05T17:55:12Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:55:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:55:12Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '33'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:55:12Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-4abc9778-8570-4f78-b2e9-cde8ee0e5c5a
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 4abc9778-8570-4f78-b2e9-cde8ee0e5c5a}]
      uid: 2eb5a75e-5465-459f-99d3-88d8fa21f2b3
      creationTimestamp: '2027-01-05T17:55:11Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:55:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"4abc9778-8570-4f78-b2e9-cde8ee0e5c5a"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 55067869-be76-43c6-91c6-a8393ff54f39
      creationTimestamp: '2027-01-05T17:55:07Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:55:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 954b079d-057b-4d5d-988c-d20323695014
      creationTimestamp: '2027-01-05T17:55:07Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:55:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: e282fddb-a6f3-4ae0-ad72-3e3136035210
      creationTimestamp: '2027-01-05T17:55:07Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:55:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
