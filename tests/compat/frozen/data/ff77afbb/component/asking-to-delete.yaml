# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:29.881956+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: f40f3ee8-9d16-44d8-aff4-bda524f6898e
      creationTimestamp: '2027-01-05T17:10:27Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:27Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:data.yaml': {}, 'f:orphan.yaml': {}, 'f:settings.yaml': {}, 'f:web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:27Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '15'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
    spec:
      files: {settings.yaml: "apiVersion: v1\ndata:\n  text: hello\nkind: ConfigMap\nmetadata:\n  annotations: {}\n  name: settings\n", web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n", data.yaml: "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n  annotations: {}\n  name: data\nspec:\n  accessModes:\n  - ReadWriteOnce\n  resources:\n    requests:\n      storage: 1Gi\n", orphan.yaml: "apiVersion: v1\ndata:\n  text: hello\nkind: ConfigMap\nmetadata:\n  annotations:\n    component-operator.cs.sap.com/delete-policy: orphan\n  name: orphan\n"}
    status:
      observedGeneration: 1
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--d39e52c5ce5db523599f94c985a5a0ef7c86292f4d6323e6aeb1209e79f5a61d
      uid: 0e14fa62-679d-4821-9a57-d43eae4f962e
      creationTimestamp: '2027-01-05T17:10:27Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:27Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}, 'f:orphan.yaml': {}, 'f:settings.yaml': {}, 'f:web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: d39e52c5ce5db523599f94c985a5a0ef7c86292f4d6323e6aeb1209e79f5a61d
      revision: generation:1
      files: {settings.yaml: "apiVersion: v1\ndata:\n  text: hello\nkind: ConfigMap\nmetadata:\n  annotations: {}\n  name: settings\n", web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n", data.yaml: "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n  annotations: {}\n  name: data\nspec:\n  accessModes:\n  - ReadWriteOnce\n  resources:\n    requests:\n      storage: 1Gi\n", orphan.yaml: "apiVersion: v1\ndata:\n  text: hello\nkind: ConfigMap\nmetadata:\n  annotations:\n    component-operator.cs.sap.com/delete-policy: orphan\n  name: orphan\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: 82b4189f-bd07-484b-ae7b-d45d34597ed5
      creationTimestamp: '2027-01-05T17:10:27Z'
      generation: 2
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:27Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:28Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '35'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      deletionTimestamp: '2027-01-05T17:10:28Z'
      deletionGracePeriodSeconds: 0
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 2
      sourceRef: {artifact: {url: 'blueprint://default/app/d39e52c5ce5db523599f94c985a5a0ef7c86292f4d6323e6aeb1209e79f5a61d', digest: d39e52c5ce5db523599f94c985a5a0ef7c86292f4d6323e6aeb1209e79f5a61d, revision: 'generation:1'}, digest: a403fe6dac6066e2b8af2c1f16d70dbbd37bc935bc63899887732f100a40e084}
      lastAttemptedDigest: d39e52c5ce5db523599f94c985a5a0ef7c86292f4d6323e6aeb1209e79f5a61d
      lastAttemptedRevision: generation:1
      processingDigest: bd852e0643376e2b77172c72f564cf64124bf1b1cfb423425285e1bc67694a3d
      revision: 1
      lastProcessingDigest: bd852e0643376e2b77172c72f564cf64124bf1b1cfb423425285e1bc67694a3d
      operation: {type: Install, stage: Done, revision: 1, digest: a156d2dad7b92362559915847c3def9ca7bdaf52cd629618753783da4cfb9851, result: {values: c286dc845125011f, objects: ac7f9f5dd6d73a24, hooks: 33ea8a78f520f455}, processingDigest: bd852e0643376e2b77172c72f564cf64124bf1b1cfb423425285e1bc67694a3d, rulesVersion: 4}
      inventory: [{group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:27.956914Z'}, {group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:27.956914Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: orphan, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Orphan, applyOrder: 0, deleteOrder: 0, digest: 7471b2dd0f5fafd825e41aa2cfc65ef8959bdab53c2d3a2916cdaa44e88aba9c, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:27.956914Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: settings, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 4f763f1e8be1ea03120a8a73cb7dff394a1152ae6640402b5509bd85cb55deca, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:27.956914Z'}]
      state: Deleting
      conditions: [{type: Ready, status: Unknown, reason: DeletionBlocked, lastTransitionTime: '2027-01-05T17:10:28Z', message: 'Deletion blocked: it needs a confirmation, because it would delete PersistentVolumeClaim default/data with the data. To review this and decide, run `kubectl component confirm app -n default`. For other options, run `kubectl component why app -n default`'}]
      cluster: local
      clusterID: ca2fa209-6cdf-496b-8949-810edab3a062
      lastObservedAt: '2027-01-05T17:10:28.317Z'
      existingObjects: {digest: 11e759fd1c5f5963046258f08cf67c11, since: '2027-01-05T17:10:27.976467Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: 31302fd852365d81, target: 949e0862d1d1124689c6c34a3bf7fa5877c1ce6a139d48e7b75895df48ec4f28}
      appliedGeneration: 1
      lastAppliedDigest: d39e52c5ce5db523599f94c985a5a0ef7c86292f4d6323e6aeb1209e79f5a61d
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:10:28Z'
      beforeDeletion: eJzlVUtv1DAQ/ivVniny+O3eUHvhgBbxOoA4jMfjbWgaR0l20arqf8dOoRQBFxAIiZvnm4dnvi+e3Gy64cDDUqbj5uzk3c0GUxmXrgzPS99RwzZP8+uhfBw4bR6dbHAc++N2SjxVl6hA4p4X/h75mn+x2i05dTuel4aBStEYaSkLI4SXAAzkKBLlYJ3zkYP0jrxKOmt20mEGp70lYa0SYFu13VT2YyvWjKtuSO38nKe5m5c60ZvS76/5vMfuugX0OC9PavMdpydrC1JIdyrgVJhX4M5AnEn3OBgbQL9t8QNecwtLuOAXex6R7kDOuO+Xho+XOK/YC8Z0bMjEVAbq+gcUbIdt/MC0nF/isFupmBdc9nPzne+nqbbbwP1Yb3uQ9nLG7YGnqUtrzqHNVobmOcDm9tHJ31IrKxnZOu9Tsqh1CgIiWskiKWVJWtCJwJhgyafMMhiZPPkIHAILbdw3atWe5oeKXfDYl+P1Zwp+VaaPHP8nlbZTnWj4ViWnHUSZksgmY05eGtaAKCmTNZx9MCEmjEaRTAplAEsJq5zsPUYM9NM3dV6G3O2e4fg7ApX7jv8XjX70knR2VmXguuCAUSiQAj06RdGlnFXQCGAksrVaaCHrjhRVNG+onhIT/lmNZl6WbtjN/6ZK7ytURp5wuQNvHvCKYGySCZOLQSor6zIKYLx2pGrvgdDVTz8bScnKYME7o1z9uaCmHIM3sE42FeJ5rgRc3Ndt3Nc9Z7VSzrKMzoGT5GQ2tqZaDVLHDBFqGS2VlkZ6wxDJOlu1VOmOn7lx1xq+LOVqJUEpbrr72pLI2pgWV1bKVjeSyyGbum6Tq09Vr2xgv+fVS9LbRF4bkEYA5PYB11sO3We2oJn7nuc39wTqOwl2q3IXZVj5XY7jaj8dqqvvN7e3nwB7pWxA
      details: {cause: 'Deletion blocked: it needs a confirmation, because it would delete PersistentVolumeClaim default/data with the data', advice: [{name: confirm, action: 'To review this and decide, run', command: [kubectl, component, confirm, app, -n, default]}, {name: keep-objects, action: 'To keep the objects, run', command: [kubectl, patch, component.core.cs.sap.com/app, -n, default, --type=merge, -p, '{"spec":{"deletePolicy":"Orphan"}}']}, {name: undelete-component, action: 'To cancel the deletion of Component default/app, run', command: [kubectl, component, undelete, app, -n, default]}, {name: confirm-deletion, action: 'To delete the objects with all data, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, 'component-operator.cs.sap.com/confirm=delete:1062a8d211a5'], destroysData: true}]}
      unconfirmed: ['delete:1062a8d211a5']
      sinceReady: {source: d39e52c5ce5db523599f94c985a5a0ef7c86292f4d6323e6aeb1209e79f5a61d, reported: DeletionBlocked, reportedFor: 'generation:1'}
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/delete-policy: orphan, component-operator.cs.sap.com/owner-id: ca2fa209-6cdf-496b-8949-810edab3a062/default/app, component-operator.cs.sap.com/digest: 7471b2dd0f5fafd825e41aa2cfc65ef8959bdab53c2d3a2916cdaa44e88aba9c}
      name: orphan
      labels: {component-operator.cs.sap.com/owner-id: kzcoqpcxx5mbuvgsshgvfapddyiqlxt2oqopptxo2i3qfmkvfywa}
      namespace: default
      uid: 7597b38d-53c9-4e37-b6cc-79c3652452d7
      creationTimestamp: '2027-01-05T17:10:27Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:27Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/delete-policy': {}, 'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      text: hello
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: ca2fa209-6cdf-496b-8949-810edab3a062/default/app, component-operator.cs.sap.com/digest: 4f763f1e8be1ea03120a8a73cb7dff394a1152ae6640402b5509bd85cb55deca}
      name: settings
      labels: {component-operator.cs.sap.com/owner-id: kzcoqpcxx5mbuvgsshgvfapddyiqlxt2oqopptxo2i3qfmkvfywa}
      namespace: default
      uid: aafb73fa-2e55-47d6-9b60-2a17f8d58d2b
      creationTimestamp: '2027-01-05T17:10:27Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:27Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '22'
    data:
      text: hello
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: ca2fa209-6cdf-496b-8949-810edab3a062/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: kzcoqpcxx5mbuvgsshgvfapddyiqlxt2oqopptxo2i3qfmkvfywa}
      namespace: default
      uid: b0c90183-2c59-4f14-bfed-f6cc25b4777e
      creationTimestamp: '2027-01-05T17:10:27Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:10:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:10:27Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
      resourceVersion: '26'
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:10:27Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:10:27Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-82b4189f-bd07-484b-ae7b-d45d34597ed5
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 82b4189f-bd07-484b-ae7b-d45d34597ed5}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 1ba7d597-a5cd-4bf8-9155-fb283c77d736
      creationTimestamp: '2027-01-05T17:10:27Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"82b4189f-bd07-484b-ae7b-d45d34597ed5"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 19364ec3-fff8-4978-be2f-ff5ad51a8a1b
      creationTimestamp: '2027-01-05T17:10:24Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: ca2fa209-6cdf-496b-8949-810edab3a062
      creationTimestamp: '2027-01-05T17:10:24Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: ddf70303-4d04-48ef-8a93-aeccc051e260
      creationTimestamp: '2027-01-05T17:10:24Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: ca2fa209-6cdf-496b-8949-810edab3a062/default/app, component-operator.cs.sap.com/digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: kzcoqpcxx5mbuvgsshgvfapddyiqlxt2oqopptxo2i3qfmkvfywa}
      namespace: default
      uid: c82caf38-eb95-4b64-a29f-e70c5221dbf8
      creationTimestamp: '2027-01-05T17:10:27Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:27Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
      resourceVersion: '24'
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 1Gi}}
      volumeMode: Filesystem
    status:
      phase: Bound
      accessModes: [ReadWriteOnce]
      capacity: {storage: 1Gi}
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 0753de12-ebc5-46db-b697-6e611e6eb493
      creationTimestamp: '2027-01-05T17:10:27Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:28Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:949e0862d1d1124689c6c34a3bf7fa5877c1ce6a139d48e7b75895df48ec4f28': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '29'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI4MmI0MTg5Zi1iZDA3LTQ4NGItYWU3Yi1kNDVkMzQ1OTdlZDUiLCJjbHVzdGVyIjoiY2EyZmEyMDktNmNkZi00OTZiLTg5NDktODEwZWRhYjNhMDYyIiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTA6MjdaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6ImExNTZkMmRhZDdiOTIzNjI1NTk5MTU4NDdjM2RlZjljYTdiZGFmNTJjZDYyOTYxODc1Mzc4M2RhNGNmYjk4NTEiLCJydWxlc1ZlcnNpb24iOjR9LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZX0=
      objects: eJzlkz9PwzAQxb9K5LlDWVnTpQNyBaILYrjaF9fg3Fn2JVWE+O7YQYVIMMCAkGDze/dHTz+d754UWI7imXYcvJnUZaO23S3xidCqVaMgxjDpZDGV0roYFgMKfnTe5zezrsPWO8xSvapc4iGexaMnW987TNlnQZI9h6HHNoDvawNBj7XBgsBZ5wjm1cQOhiDVj0fIs3eNYKfqJDRMxodFJE368IBG2iOQm6MNsSxedNxk0COm5O1cHmssploZL9TzqvkJUDqV8PRFUC1T590VxCUcftvwB/F8644+xZNRxJPL/xVQ2ZmXkDYYA099+WxLSic8/Dqg+xfNxnAa
      949e0862d1d1124689c6c34a3bf7fa5877c1ce6a139d48e7b75895df48ec4f28: eJy9UrFuAjEM/RWUuRxlZaVSl6JWHehQMZicgbRJnMa+FnTi3+vcAQKJiq3ZbD+/Z7+4NbT8QCtsJoP31kByc8zsKGpsvsfmbmA+XaxL9FIKLBhlTr4JOPXgQgEEFKhBQEHKECMJiDIUynav9QgBC0GHKQlOaHuwtcg8oxo7ffOKUL9lJ/gcLZqFQjMyNdl29VajrwZZ+oCFMqw75vGjM3t9d4PrK5ymE9xKSW/Qe+pmOW43pbhy6xmkWxsZSyFRVBuGlDCDTlFZrhhSpZVRjR4Fh4m8s7tCTDltIJpzI46pf5n3XJhRxMU1X5WGlHh0+eUPmDztgu560xV2ofEgWI+yfuJuCCvBXDju+WL3H1xe3kBWDWehsIxLXv2z6mlXCyB28wRL9L2IjnjiKCSCIRXRHnw+nv+76aRsKQq4qA70x+/C4ZxwC8qLFeX1SLsnnSfHBYK2mP2inFs5UJvr0h4b7w8gTmD7e8cVNF7M/hcfdBse
