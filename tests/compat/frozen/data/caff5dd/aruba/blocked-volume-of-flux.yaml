# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:17:25.184193+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: pruned
      namespace: default
      labels: {kustomize.toolkit.fluxcd.io/name: cloud, kustomize.toolkit.fluxcd.io/namespace: flux-system, arubacloud.com/owner-project: 84c50958-1d96-41be-85e5-d1ea45875c90}
      uid: 981a9cc5-b905-44c2-ac2a-f17973fc0574
      creationTimestamp: '2027-01-05T17:17:21Z'
      generation: 2
      managedFields: [{manager: kustomize-controller, operation: Apply, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kustomize.toolkit.fluxcd.io/name': {}, 'f:kustomize.toolkit.fluxcd.io/namespace': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:23Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '95'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"84c50958-1d96-41be-85e5-d1ea45875c90","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:21.965Z 981a9cc5-b905-44c2-ac2a-f17973fc0574', arubacloud.com/resource-tenant: ARU-000001 981a9cc5-b905-44c2-ac2a-f17973fc0574, arubacloud.com/installation: '- a23ee771-0dbb-44c8-a1fd-01797a54f13d 981a9cc5-b905-44c2-ac2a-f17973fc0574', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 981a9cc5-b905-44c2-ac2a-f17973fc0574, arubacloud.com/resource-account: 654c2dacc8d7 981a9cc5-b905-44c2-ac2a-f17973fc0574, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 981a9cc5-b905-44c2-ac2a-f17973fc0574}
      deletionTimestamp: '2027-01-05T17:17:23Z'
      deletionGracePeriodSeconds: 0
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
      zone: ITBG-1
      sizeGB: 40
      type: Performance
    status:
      observedGeneration: 2
      phase: Deleting
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:21Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:22Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:23Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:23Z'}, {type: Ready, status: 'False', reason: DeletionDelayed, message: 'The deletion is delayed until 2027-01-05T17:17:28Z, because a new object may still take over the resource. No action is needed', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:23Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:21Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- a23ee771-0dbb-44c8-a1fd-01797a54f13d'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:17:23.446Z'
      message: The deletion is delayed until 2027-01-05T17:17:28Z, because a new object may still take over the resource. No action is needed
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 55524c5e-63ef-4b3a-b1ca-2083d6bf0180
      creationTimestamp: '2027-01-05T17:17:16Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: a23ee771-0dbb-44c8-a1fd-01797a54f13d
      creationTimestamp: '2027-01-05T17:17:16Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 96d0ee07-265d-4950-9652-afaf4559476f
      creationTimestamp: '2027-01-05T17:17:16Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  projects.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Project
    metadata:
      name: shop
      namespace: default
      uid: 84c50958-1d96-41be-85e5-d1ea45875c90
      creationTimestamp: '2027-01-05T17:17:21Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:21Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:21Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '79'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:17:21.762Z 84c50958-1d96-41be-85e5-d1ea45875c90', arubacloud.com/resource-tenant: ARU-000001 84c50958-1d96-41be-85e5-d1ea45875c90, arubacloud.com/installation: '- a23ee771-0dbb-44c8-a1fd-01797a54f13d 84c50958-1d96-41be-85e5-d1ea45875c90', arubacloud.com/resource-path: /projects 84c50958-1d96-41be-85e5-d1ea45875c90, arubacloud.com/resource-account: 654c2dacc8d7 84c50958-1d96-41be-85e5-d1ea45875c90, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 84c50958-1d96-41be-85e5-d1ea45875c90}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:21Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:21Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:21Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:21Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- a23ee771-0dbb-44c8-a1fd-01797a54f13d'
  snapshots.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Snapshot
    metadata:
      name: shop
      namespace: default
      uid: 8cd3926c-ae84-4fcc-b3a5-1f0b2f4533e2
      creationTimestamp: '2027-01-05T17:17:21Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:21Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-snapshots.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-wlqbanwg-981a9cc5-b905-44c2-ac2a-f17973fc0574': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:23Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '93'
      finalizers: [metacontroller.io/compositecontroller-snapshots.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"84c50958-1d96-41be-85e5-d1ea45875c90","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:22.574Z 8cd3926c-ae84-4fcc-b3a5-1f0b2f4533e2', arubacloud.com/resource-tenant: ARU-000001 8cd3926c-ae84-4fcc-b3a5-1f0b2f4533e2, arubacloud.com/installation: '- a23ee771-0dbb-44c8-a1fd-01797a54f13d 8cd3926c-ae84-4fcc-b3a5-1f0b2f4533e2', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/snapshots 8cd3926c-ae84-4fcc-b3a5-1f0b2f4533e2, arubacloud.com/resource-account: 654c2dacc8d7 8cd3926c-ae84-4fcc-b3a5-1f0b2f4533e2, arubacloud.com/created-id: e87a1613e443df789558867f 8cd3926c-ae84-4fcc-b3a5-1f0b2f4533e2}
      labels: {arubacloud.com/uses-wlqbanwg-981a9cc5-b905-44c2-ac2a-f17973fc0574: 'true', arubacloud.com/owner-project: 84c50958-1d96-41be-85e5-d1ea45875c90}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [nightly, of-the-shop]
      volumeReference: {name: pruned, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:22Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:23Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:23Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:23Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:21Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, volumeReference default/pruned 5ba91faf7a024204f7c1bd87]
      appliedSpec: 4caccf53dcd6
      installation: '- a23ee771-0dbb-44c8-a1fd-01797a54f13d'
      cloudState: Active
      volumeName: pruned
      sizeGB: 40
      creationTime: '2027-01-05T17:17:22Z'
      volumeID: 5ba91faf7a024204f7c1bd87
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:17:21.768988+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-73vvu4bufzwmhqrz
    state: Active
    since: 2027-01-05 17:17:21.769014+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:21.769013+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: pruned
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:21.975539+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-gd2zfum4vgzkesuk
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:22.375567+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:21.975565+00:00
    disabled_for: []
    revision: 1
  - kind: Snapshot
    id: e87a1613e443df789558867f
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:22.581615+00:00
    properties:
      billingPeriod: Hour
      sizeGb: 40
      dataCenter: ITBG-1
      type: Performance
      bootable: false
    tags:
    - nightly
    - of-the-shop
    - k8s-gs4w3mlwjnehgzfn
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:22.981644+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:22.581643+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: 5ba91faf7a024204f7c1bd87}
  settled: []
