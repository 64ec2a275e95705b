# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:15:42.990165+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: asked
      namespace: default
      uid: d69b9478-8b67-47d5-9890-6b5777d84519
      creationTimestamp: '2027-01-05T17:15:29Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:36Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '97'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e7e552a9-5c7e-449f-bf7f-f6b73f135f4d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:30.861Z d69b9478-8b67-47d5-9890-6b5777d84519', arubacloud.com/resource-tenant: ARU-000001 d69b9478-8b67-47d5-9890-6b5777d84519, arubacloud.com/installation: '- 19681a4e-bb62-414b-b9c5-f6762b93250e d69b9478-8b67-47d5-9890-6b5777d84519', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages d69b9478-8b67-47d5-9890-6b5777d84519, arubacloud.com/resource-account: 654c2dacc8d7 d69b9478-8b67-47d5-9890-6b5777d84519, arubacloud.com/created-id: e87a1613e443df789558867f d69b9478-8b67-47d5-9890-6b5777d84519}
      labels: {arubacloud.com/owner-project: e7e552a9-5c7e-449f-bf7f-f6b73f135f4d}
      deletionTimestamp: '2027-01-05T17:15:31Z'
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:30Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: Ready, status: 'False', reason: ConfirmationRequired, message: 'The deletion is blocked: it needs a confirmation, because it destroys the data of BlockStorage default/asked. To review this and decide, run `kubectl aruba confirm blockstorage/asked -n default`. For other options, run `kubectl aruba why blockstorage/asked -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: Stalled, status: 'True', reason: ConfirmationRequired, message: 'The deletion is blocked: it needs a confirmation, because it destroys the data of BlockStorage default/asked. To review this and decide, run `kubectl aruba confirm blockstorage/asked -n default`. For other options, run `kubectl aruba why blockstorage/asked -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:36Z'}, {type: DeletionBlocked, status: 'True', reason: ConsentRequired, message: 'The deletion has been blocked, and has not continued', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:36Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 19681a4e-bb62-414b-b9c5-f6762b93250e'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:15:31.594Z'
      message: 'The deletion is blocked: it needs a confirmation, because it destroys the data of BlockStorage default/asked. To review this and decide, run `kubectl aruba confirm blockstorage/asked -n default`. For other options, run `kubectl aruba why blockstorage/asked -n default`'
      details: {cause: 'The deletion is blocked: it needs a confirmation, because it destroys the data of BlockStorage default/asked', advice: [{name: confirm, action: 'To review this and decide, run', command: [kubectl, aruba, confirm, blockstorage/asked, -n, default]}, {name: undelete, action: 'To cancel the deletion of BlockStorage default/asked, run', command: [kubectl, aruba, undelete, blockstorage.arubacloud.com/asked, -n, default]}, {name: keep-resource, action: 'To remove BlockStorage default/asked and keep its resource, run', command: [kubectl, annotate, blockstorage.arubacloud.com/asked, -n, default, --overwrite, arubacloud.com/delete-policy=orphan]}, {name: delete-on-purpose, action: 'To delete BlockStorage default/asked and any data in it on purpose, at the risk of losing its backups, run', command: [kubectl, annotate, blockstorage.arubacloud.com/asked, -n, default, --overwrite, arubacloud.com/allow-delete=asked], destroysData: true}]}
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: other
      namespace: default
      uid: c02dcd1f-abd8-48ba-9a9c-3a0959a8a77c
      creationTimestamp: '2027-01-05T17:15:29Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '101'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e7e552a9-5c7e-449f-bf7f-f6b73f135f4d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:30.779Z c02dcd1f-abd8-48ba-9a9c-3a0959a8a77c', arubacloud.com/resource-tenant: ARU-000001 c02dcd1f-abd8-48ba-9a9c-3a0959a8a77c, arubacloud.com/installation: '- 19681a4e-bb62-414b-b9c5-f6762b93250e c02dcd1f-abd8-48ba-9a9c-3a0959a8a77c', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages c02dcd1f-abd8-48ba-9a9c-3a0959a8a77c, arubacloud.com/resource-account: 654c2dacc8d7 c02dcd1f-abd8-48ba-9a9c-3a0959a8a77c, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 c02dcd1f-abd8-48ba-9a9c-3a0959a8a77c}
      labels: {arubacloud.com/owner-project: e7e552a9-5c7e-449f-bf7f-f6b73f135f4d}
      deletionTimestamp: '2027-01-05T17:15:36Z'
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:30Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:36Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:36Z'}, {type: Ready, status: 'False', reason: ConfirmationRequired, message: 'The deletion is blocked: it needs a confirmation, because it destroys the data of BlockStorage default/other. To review this and decide, run `kubectl aruba confirm blockstorage/other -n default`. For other options, run `kubectl aruba why blockstorage/other -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:36Z'}, {type: Stalled, status: 'True', reason: ConfirmationRequired, message: 'The deletion is blocked: it needs a confirmation, because it destroys the data of BlockStorage default/other. To review this and decide, run `kubectl aruba confirm blockstorage/other -n default`. For other options, run `kubectl aruba why blockstorage/other -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:41Z'}, {type: DeletionBlocked, status: 'True', reason: ConsentRequired, message: 'The deletion has been blocked, and has not continued', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:41Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 19681a4e-bb62-414b-b9c5-f6762b93250e'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:15:36.575Z'
      message: 'The deletion is blocked: it needs a confirmation, because it destroys the data of BlockStorage default/other. To review this and decide, run `kubectl aruba confirm blockstorage/other -n default`. For other options, run `kubectl aruba why blockstorage/other -n default`'
      details: {cause: 'The deletion is blocked: it needs a confirmation, because it destroys the data of BlockStorage default/other', advice: [{name: confirm, action: 'To review this and decide, run', command: [kubectl, aruba, confirm, blockstorage/other, -n, default]}, {name: undelete, action: 'To cancel the deletion of BlockStorage default/other, run', command: [kubectl, aruba, undelete, blockstorage.arubacloud.com/other, -n, default]}, {name: keep-resource, action: 'To remove BlockStorage default/other and keep its resource, run', command: [kubectl, annotate, blockstorage.arubacloud.com/other, -n, default, --overwrite, arubacloud.com/delete-policy=orphan]}, {name: delete-on-purpose, action: 'To delete BlockStorage default/other and any data in it on purpose, at the risk of losing its backups, run', command: [kubectl, annotate, blockstorage.arubacloud.com/other, -n, default, --overwrite, arubacloud.com/allow-delete=other], destroysData: true}]}
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 157fbbee-dd6d-4ac5-8a2b-a8ea46c1f869
      creationTimestamp: '2027-01-05T17:15:19Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 19681a4e-bb62-414b-b9c5-f6762b93250e
      creationTimestamp: '2027-01-05T17:15:19Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: b073824f-b2b6-49a2-8c9b-d737174599da
      creationTimestamp: '2027-01-05T17:15:19Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: e7e552a9-5c7e-449f-bf7f-f6b73f135f4d
      creationTimestamp: '2027-01-05T17:15:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '79'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:15:30.370Z e7e552a9-5c7e-449f-bf7f-f6b73f135f4d', arubacloud.com/resource-tenant: ARU-000001 e7e552a9-5c7e-449f-bf7f-f6b73f135f4d, arubacloud.com/installation: '- 19681a4e-bb62-414b-b9c5-f6762b93250e e7e552a9-5c7e-449f-bf7f-f6b73f135f4d', arubacloud.com/resource-path: /projects e7e552a9-5c7e-449f-bf7f-f6b73f135f4d, arubacloud.com/resource-account: 654c2dacc8d7 e7e552a9-5c7e-449f-bf7f-f6b73f135f4d, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 e7e552a9-5c7e-449f-bf7f-f6b73f135f4d}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:30Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:30Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:30Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:30Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 19681a4e-bb62-414b-b9c5-f6762b93250e'
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:15:30.392624+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-mukajqjaio7mzype
    state: Active
    since: 2027-01-05 17:15:30.392654+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:30.392652+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: other
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:30.816271+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-po75otycqwqfiqkv
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:15:31.216304+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:30.816301+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: asked
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:30.865882+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-ylxbsjsfqke6bhla
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:15:31.265902+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:30.865901+00:00
    disabled_for: []
    revision: 1
  settled: []
