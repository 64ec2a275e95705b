# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:02.519543+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 86b51787-e860-474b-ac3a-54e2856c0d05
      creationTimestamp: '2027-01-05T17:11:00Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:00Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:data.yaml': {}, 'f:orphan.yaml': {}, 'f:settings.yaml': {}, 'f:web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:00Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 58a78fd4-b500-46dc-82a1-7576f45db91d
      creationTimestamp: '2027-01-05T17:11:00Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:00Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}, 'f:orphan.yaml': {}, 'f:settings.yaml': {}, 'f:web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 003fb0e4-c6d9-4184-9323-2d94918f5300
      creationTimestamp: '2027-01-05T17:11:00Z'
      generation: 2
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:00Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:01Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '35'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      deletionTimestamp: '2027-01-05T17:11:00Z'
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
      operation: {type: Install, stage: Done, revision: 1, digest: a156d2dad7b92362559915847c3def9ca7bdaf52cd629618753783da4cfb9851, processingDigest: bd852e0643376e2b77172c72f564cf64124bf1b1cfb423425285e1bc67694a3d, rulesVersion: 3}
      inventory: [{group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:00.844923Z'}, {group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:00.844923Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: orphan, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Orphan, applyOrder: 0, deleteOrder: 0, digest: 7471b2dd0f5fafd825e41aa2cfc65ef8959bdab53c2d3a2916cdaa44e88aba9c, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:00.844923Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: settings, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 4f763f1e8be1ea03120a8a73cb7dff394a1152ae6640402b5509bd85cb55deca, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:00.844923Z'}]
      state: Deleting
      conditions: [{type: Ready, status: Unknown, reason: DeletionBlocked, lastTransitionTime: '2027-01-05T17:11:01Z', message: 'Deletion blocked: it needs a confirmation, because it would delete PersistentVolumeClaim default/data with the data. To review this and decide, run `kubectl component confirm app -n default`. For other options, run `kubectl component why app -n default`'}]
      cluster: local
      clusterID: 26a3f209-70c8-44ba-aa45-2667e99755f3
      lastObservedAt: '2027-01-05T17:11:01.114Z'
      existingObjects: {digest: 88ba515adbe62c4421920022bb649339, since: '2027-01-05T17:11:00.853887Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: 31302fd852365d81, target: 949e0862d1d1124689c6c34a3bf7fa5877c1ce6a139d48e7b75895df48ec4f28}
      appliedGeneration: 1
      lastAppliedDigest: d39e52c5ce5db523599f94c985a5a0ef7c86292f4d6323e6aeb1209e79f5a61d
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:00Z'
      beforeDeletion: eJzlVU1v2zAM/StFzu0g6lu9FcmlhyHFPnrYsAMlUak3RzZsJ0VQ9L9PcrsuxbbLhg0DejMfRZrvPYu+WzR5T3nqhsPi/OTj3QJj109Nl6+6tgkVW1ym97m7zRQXpycL7Pv2sB4iDSXFChCppYl+RL7Xr+a4FsdmQ+NUMRDRK8V1SEwxZjkAQTDBh5CcNsZ6ctyaYEWUSZLhBhMYaXVgWgsGunbbDN2ur81q8KXJsT5f0TA241QYXXftbkvLFpttPdDiOF2U4RuKF/MInHFzxuCMqXdgzgHOGXtlpXRcfKjnM26pHos44bd47DE8gJRw104V729wnLE3hPFQkYFCl0PTHkmwzmv/mcK0vMG8maUYJ5x2Y80td8NQxq3gri9vOyp7O+J6T8PQxLlmX7l1uWb2sLg/PflXbiXBPWljbYwapYyOgUfNiUUhdOAaZAyglNPBxkTcKR5tsB7IOWJSmWdulZnGY8dW1LfdYfsowe/adEv+Jbm0Hgqj/NwlIw14HiNLKmGKliuSgMhDClpRsk45H9ErEXgUyB3oELHYSdaiRxd+eaeWXU7N5jX2f2JQ9zTxS/HoZzdJJqNFAioLDgiZAM7QohHBm5iScBIBFEfSWjLJeNmRrJhmVShPkQL+XY9GmqYmb8b/06VPBep6GnB6AO+OdEVQOvKI0fhCSvOyjBwoK00QZXYX0JRPPykeouZOgzVKmPJzQRmSd1bBzGzoAo1jEWD11LdqX/aclkIYTdwbA4YHw5PSpVRL4NIn8FDaSC4kV9wqAh+00cVLER/02TePPKCGu5bG6ydq4kGczazpqssz8+nQz/FlLqm2XdzffwXol0+6
      details: {cause: 'Deletion blocked: it needs a confirmation, because it would delete PersistentVolumeClaim default/data with the data', advice: [{name: confirm, action: 'To review this and decide, run', command: [kubectl, component, confirm, app, -n, default]}, {name: keep-objects, action: 'To keep the objects, run', command: [kubectl, patch, component.core.cs.sap.com/app, -n, default, --type=merge, -p, '{"spec":{"deletePolicy":"Orphan"}}']}, {name: undelete-component, action: 'To cancel the deletion of Component default/app, run', command: [kubectl, component, undelete, app, -n, default]}, {name: confirm-deletion, action: 'To delete the objects with all data, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, 'component-operator.cs.sap.com/confirm=delete:57481b6472bd'], destroysData: true}]}
      unconfirmed: ['delete:57481b6472bd']
      sinceReady: {source: d39e52c5ce5db523599f94c985a5a0ef7c86292f4d6323e6aeb1209e79f5a61d, reported: DeletionBlocked, reportedFor: 'generation:1'}
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/delete-policy: orphan, component-operator.cs.sap.com/owner-id: 26a3f209-70c8-44ba-aa45-2667e99755f3/default/app, component-operator.cs.sap.com/digest: 7471b2dd0f5fafd825e41aa2cfc65ef8959bdab53c2d3a2916cdaa44e88aba9c}
      name: orphan
      labels: {component-operator.cs.sap.com/owner-id: 3qbpbobzykaajlfvwy2rbzzym3xoqppfz2bmt7dh2uy626ud2lta}
      namespace: default
      uid: 6b77c5b4-3fc7-4384-99aa-deb648e03204
      creationTimestamp: '2027-01-05T17:11:00Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:00Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/delete-policy': {}, 'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      text: hello
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 26a3f209-70c8-44ba-aa45-2667e99755f3/default/app, component-operator.cs.sap.com/digest: 4f763f1e8be1ea03120a8a73cb7dff394a1152ae6640402b5509bd85cb55deca}
      name: settings
      labels: {component-operator.cs.sap.com/owner-id: 3qbpbobzykaajlfvwy2rbzzym3xoqppfz2bmt7dh2uy626ud2lta}
      namespace: default
      uid: 5546aac2-b1b3-4b16-b64a-68c8ebf8e65a
      creationTimestamp: '2027-01-05T17:11:00Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:00Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '22'
    data:
      text: hello
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 26a3f209-70c8-44ba-aa45-2667e99755f3/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: 3qbpbobzykaajlfvwy2rbzzym3xoqppfz2bmt7dh2uy626ud2lta}
      namespace: default
      uid: f7eaeef8-5e75-4ff5-b4bd-4691af69ef4f
      creationTimestamp: '2027-01-05T17:11:00Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:11:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:11:00Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:11:00Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:11:00Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-003fb0e4-c6d9-4184-9323-2d94918f5300
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 003fb0e4-c6d9-4184-9323-2d94918f5300}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: bc7368b2-78df-4a12-a47f-e015127f16fb
      creationTimestamp: '2027-01-05T17:11:00Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"003fb0e4-c6d9-4184-9323-2d94918f5300"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 17a313c3-facb-4e42-a647-01161e96708d
      creationTimestamp: '2027-01-05T17:10:58Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 26a3f209-70c8-44ba-aa45-2667e99755f3
      creationTimestamp: '2027-01-05T17:10:58Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: ebc125e5-5e3a-4037-994b-0e77e3594a72
      creationTimestamp: '2027-01-05T17:10:58Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: 26a3f209-70c8-44ba-aa45-2667e99755f3/default/app, component-operator.cs.sap.com/digest: 13db5526cf05008211e1c7cbccf96778be9287c83d4f4e727af17486c0663016}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: 3qbpbobzykaajlfvwy2rbzzym3xoqppfz2bmt7dh2uy626ud2lta}
      namespace: default
      uid: c6d8a47c-692b-4e44-8379-990c6475cedc
      creationTimestamp: '2027-01-05T17:11:00Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:00Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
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
      uid: b9b1c547-136e-4d9f-a7d8-34646f305d1f
      creationTimestamp: '2027-01-05T17:11:00Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:00Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:949e0862d1d1124689c6c34a3bf7fa5877c1ce6a139d48e7b75895df48ec4f28': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '29'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIwMDNmYjBlNC1jNmQ5LTQxODQtOTMyMy0yZDk0OTE4ZjUzMDAiLCJjbHVzdGVyIjoiMjZhM2YyMDktNzBjOC00NGJhLWFhNDUtMjY2N2U5OTc1NWYzIiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTE6MDBaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6ImExNTZkMmRhZDdiOTIzNjI1NTk5MTU4NDdjM2RlZjljYTdiZGFmNTJjZDYyOTYxODc1Mzc4M2RhNGNmYjk4NTEiLCJydWxlc1ZlcnNpb24iOjN9LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZX0=
      objects: eJzlkz9PwzAQxb9K5LlDWVnTpQNyBaILYrjaF9fg3Fn2JVWE+O7YQYVIMMCAkGDze/dHTz+d754UWI7imXYcvJnUZaO23S3xidCqVaMgxjDpZDGV0roYFgMKfnTe5zezrsPWO8xSvapc4iGexaMnW987TNlnQZI9h6HHNoDvawNBj7XBgsBZ5wjm1cQOhiDVj0fIs3eNYKfqJDRMxodFJE368IBG2iOQm6MNsSxedNxk0COm5O1cHmssploZL9TzqvkJUDqV8PRFUC1T590VxCUcftvwB/F8644+xZNRxJPL/xVQ2ZmXkDYYA099+WxLSic8/Dqg+xfNxnAa
      949e0862d1d1124689c6c34a3bf7fa5877c1ce6a139d48e7b75895df48ec4f28: eJy9UrFuAjEM/RWUuRxlZaVSl6JWHehQMZicgbRJnMa+FnTi3+vcAQKJiq3ZbD+/Z7+4NbT8QCtsJoP31kByc8zsKGpsvsfmbmA+XaxL9FIKLBhlTr4JOPXgQgEEFKhBQEHKECMJiDIUynav9QgBC0GHKQlOaHuwtcg8oxo7ffOKUL9lJ/gcLZqFQjMyNdl29VajrwZZ+oCFMqw75vGjM3t9d4PrK5ymE9xKSW/Qe+pmOW43pbhy6xmkWxsZSyFRVBuGlDCDTlFZrhhSpZVRjR4Fh4m8s7tCTDltIJpzI46pf5n3XJhRxMU1X5WGlHh0+eUPmDztgu560xV2ofEgWI+yfuJuCCvBXDju+WL3H1xe3kBWDWehsIxLXv2z6mlXCyB28wRL9L2IjnjiKCSCIRXRHnw+nv+76aRsKQq4qA70x+/C4ZxwC8qLFeX1SLsnnSfHBYK2mP2inFs5UJvr0h4b7w8gTmD7e8cVNF7M/hcfdBse
