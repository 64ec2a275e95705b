# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:55:09.023722+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 1caf8569-d9ba-4051-aeb9-9176a8d7db48
      creationTimestamp: '2027-01-05T17:54:57Z'
      generation: 3
      resourceVersion: '42'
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
      uid: 64107642-91c8-41a8-922b-36b0bae3b0cb
      creationTimestamp: '2027-01-05T17:54:57Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:54:57Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 012532ad-28e5-471a-8c99-f4b84887186f
      creationTimestamp: '2027-01-05T17:55:00Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:55:00Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 3383892a-dc39-4f41-a514-bfd22769af06
      creationTimestamp: '2027-01-05T17:55:04Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:55:04Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: cbbcb221-4420-422b-b6b4-adfd7ce7e3bc
      creationTimestamp: '2027-01-05T17:54:57Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:54:57Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:54:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:55:04Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:55:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '45'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799171704274-803fb05473ceeb9e}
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
      operation: {type: Upgrade, revision: 3, startedAt: '2027-01-05T17:55:04Z', digest: d6989af07eb1359ee4b0c84e39fae8d224e533159291185326723c1bbf6cb934, processingDigest: d0859200cefaf5d0cd762b159a49035aac8aaf897da218d45e14f2231d62e0f0, rulesVersion: 1, stage: PreHooks}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:55:00.615368Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: 101, deleteOrder: 0, digest: f66b5ab1c155238564269cd8d07f87d7f03dadfcde0d99e90d6e992835a69a4d, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:55:01.106212Z', hook: {id: d7cd32b70c35bcdb, event: post-upgrade, operation: 2, manifest: f66b5ab1c1552385}}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, lastTransitionTime: '2027-01-05T17:55:00Z', message: 'The hook Job default/hook of an earlier operation is still running: wait, or delete it'}]
      cluster: local
      clusterID: 1f6348d7-8fe2-4582-afe5-03e80c7356aa
      lastObservedAt: '2027-01-05T17:55:04.425Z'
      existingObjects: {digest: 81ab178d09e587b9158fc89a080cdf3a, since: '2027-01-05T17:54:59.712601Z'}
      appliedGeneration: 1
      lastAppliedDigest: 2fff7666fd810579c5b8a0198ac41eee1a770226590c4be8e4d8eb281970562e
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:55:00Z'
      revisedAt: '2027-01-05T17:55:04Z'
      processingSince: '2027-01-05T17:55:04Z'
      details: {objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 1f6348d7-8fe2-4582-afe5-03e80c7356aa/default/app, component-operator.cs.sap.com/digest: 6f1cf68d2750ef3e5032d0bf17a9e6e06825d008ee1698445e4736b9d46aae8b}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: e5einfs6ilhyx2vszydbzg6qzi4i6xpg247iqsd4wcufl6krb66q}
      namespace: default
      uid: a6246ee2-a363-4311-bd2d-690af82e72fc
      creationTimestamp: '2027-01-05T17:54:59Z'
      generation: 2
      resourceVersion: '32'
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
      annotations: {helm.sh/hook: post-upgrade, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: d7cd32b70c35bcdb, component-operator.cs.sap.com/owner-id: 1f6348d7-8fe2-4582-afe5-03e80c7356aa/default/app, component-operator.cs.sap.com/digest: f66b5ab1c155238564269cd8d07f87d7f03dadfcde0d99e90d6e992835a69a4d}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: e5einfs6ilhyx2vszydbzg6qzi4i6xpg247iqsd4wcufl6krb66q}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: c3f11227-2cfe-4f62-8255-f8a5ea811bfe
      creationTimestamp: '2027-01-05T17:55:01Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:55:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:55:01Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '36'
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
      name: component-cbbcb221-4420-422b-b6b4-adfd7ce7e3bc
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: cbbcb221-4420-422b-b6b4-adfd7ce7e3bc}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: ff6284f8-c391-42d6-89d6-4b14ba6acafa
      creationTimestamp: '2027-01-05T17:54:57Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:54:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"cbbcb221-4420-422b-b6b4-adfd7ce7e3bc"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '15'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-2a28b7a01cfc149b
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: a20fd6f5f2c6b6c4, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: a6246ee2-a363-4311-bd2d-690af82e72fc}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: cbbcb221-4420-422b-b6b4-adfd7ce7e3bc}]
      uid: a44fa918-80ac-4a44-8fba-dc15a696a75f
      creationTimestamp: '2027-01-05T17:54:59Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:54:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"a6246ee2-a363-4311-bd2d-690af82e72fc"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"cbbcb221-4420-422b-b6b4-adfd7ce7e3bc"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '21'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: fd7db6c9-0d3a-490c-bd47-247e0a00eda7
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
      uid: 1f6348d7-8fe2-4582-afe5-03e80c7356aa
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
      uid: f054a98d-cff2-4232-b5fb-54c654e1528b
      creationTimestamp: '2027-01-05T17:54:44Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:54:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
