# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:55:07.535050+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 6fbbc340-b67c-4571-9292-f7f897745a87
      creationTimestamp: '2027-01-05T17:54:56Z'
      generation: 3
      resourceVersion: '42'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:55:03Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:54:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:55:03Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 248b0a12-1d8c-4598-9219-838394fbe6db
      creationTimestamp: '2027-01-05T17:54:56Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:54:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: a2a4115c-7d0f-4f30-8271-82395ff29eee
      creationTimestamp: '2027-01-05T17:54:58Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:54:58Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '29'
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
      uid: 58fc167a-14a3-4a33-b114-b420fa4ff9f4
      creationTimestamp: '2027-01-05T17:55:03Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:55:03Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '43'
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
      uid: dddc6645-cc9b-4ec2-b7fb-cb0b6a1b233c
      creationTimestamp: '2027-01-05T17:54:56Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:54:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:54:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:55:03Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:55:03Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '45'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799171703053-ee6ba784e46de194}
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
      operation: {type: Upgrade, revision: 3, startedAt: '2027-01-05T17:55:03Z', digest: d6989af07eb1359ee4b0c84e39fae8d224e533159291185326723c1bbf6cb934, processingDigest: d0859200cefaf5d0cd762b159a49035aac8aaf897da218d45e14f2231d62e0f0, rulesVersion: 1, stage: PreHooks}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:54:59.333847Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: 101, deleteOrder: 0, digest: f66b5ab1c155238564269cd8d07f87d7f03dadfcde0d99e90d6e992835a69a4d, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:54:59.862728Z', hook: {id: 3d29cdd908cf26ff, event: post-upgrade, operation: 2, manifest: f66b5ab1c1552385}}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, message: 'The hook Job default/hook of an earlier operation is still running: wait, or delete it', lastTransitionTime: '2027-01-05T17:54:58Z'}]
      cluster: local
      clusterID: 1e96a96d-d2e5-4ffe-b685-d8974737f4b9
      lastObservedAt: '2027-01-05T17:55:03.146Z'
      existingObjects: {digest: 0543eef0cd7c7116fee25fd5fa41e668, since: '2027-01-05T17:54:57.977703Z'}
      appliedGeneration: 1
      lastAppliedDigest: 2fff7666fd810579c5b8a0198ac41eee1a770226590c4be8e4d8eb281970562e
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:54:58Z'
      revisedAt: '2027-01-05T17:55:03Z'
      processingSince: '2027-01-05T17:55:03Z'
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 1e96a96d-d2e5-4ffe-b685-d8974737f4b9/default/app, component-operator.cs.sap.com/digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: gigst6uqywmswtxx6zx45kmpgicledj2q5gqbpb2e3hi6ckqqy5q}
      namespace: default
      uid: bb0cab08-6b93-44ff-a291-39865a59d7b1
      creationTimestamp: '2027-01-05T17:54:57Z'
      generation: 2
      resourceVersion: '32'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:54:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:54:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:54:57Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:54:57Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: post-upgrade, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: 3d29cdd908cf26ff, component-operator.cs.sap.com/owner-id: 1e96a96d-d2e5-4ffe-b685-d8974737f4b9/default/app, component-operator.cs.sap.com/digest: f66b5ab1c155238564269cd8d07f87d7f03dadfcde0d99e90d6e992835a69a4d}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: gigst6uqywmswtxx6zx45kmpgicledj2q5gqbpb2e3hi6ckqqy5q}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: f38d3e06-33e2-4634-9239-d1d1e7919141
      creationTimestamp: '2027-01-05T17:54:59Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:54:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:54:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '36'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:54:59Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-dddc6645-cc9b-4ec2-b7fb-cb0b6a1b233c
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: dddc6645-cc9b-4ec2-b7fb-cb0b6a1b233c}]
      uid: b5d31560-ba6f-4199-a505-adc4259fee47
      creationTimestamp: '2027-01-05T17:54:56Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:54:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"dddc6645-cc9b-4ec2-b7fb-cb0b6a1b233c"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-ac869c9c9bd0cce3
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 98b6759c02a2b5b2}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: bb0cab08-6b93-44ff-a291-39865a59d7b1}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: dddc6645-cc9b-4ec2-b7fb-cb0b6a1b233c}]
      uid: ed32e7b5-4862-448a-a31f-2a39c617a1ca
      creationTimestamp: '2027-01-05T17:54:58Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:54:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"bb0cab08-6b93-44ff-a291-39865a59d7b1"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"dddc6645-cc9b-4ec2-b7fb-cb0b6a1b233c"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '23'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 7efa3076-44dc-4ad7-bba4-3bd4f3f5e9a9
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
      uid: 1e96a96d-d2e5-4ffe-b685-d8974737f4b9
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
      uid: d69ac132-9d15-4699-b153-97fafa1b8bc8
      creationTimestamp: '2027-01-05T17:54:44Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:54:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
