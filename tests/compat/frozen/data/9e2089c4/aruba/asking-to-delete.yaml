# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:46:36.792448+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: asked
      namespace: default
      uid: 8c7d2e97-f497-4c54-aebe-86bf5b51adfb
      creationTimestamp: '2027-01-09T18:45:49Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:45:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:45:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:46:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:46:18Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '97'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"ea18fdc2-d907-438c-8742-41fa57fae9c9","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:46:06.420Z 8c7d2e97-f497-4c54-aebe-86bf5b51adfb', arubacloud.com/resource-tenant: ARU-000001 8c7d2e97-f497-4c54-aebe-86bf5b51adfb, arubacloud.com/installation: '- 21d1c59b-e222-4de6-a0c4-a87b786562f4 8c7d2e97-f497-4c54-aebe-86bf5b51adfb', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 8c7d2e97-f497-4c54-aebe-86bf5b51adfb, arubacloud.com/resource-account: 654c2dacc8d7 8c7d2e97-f497-4c54-aebe-86bf5b51adfb, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 8c7d2e97-f497-4c54-aebe-86bf5b51adfb}
      labels: {arubacloud.com/owner-project: ea18fdc2-d907-438c-8742-41fa57fae9c9}
      deletionTimestamp: '2027-01-09T18:46:09Z'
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:46:04Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:46:08Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:46:10Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-09T18:46:10Z'}, {type: Ready, status: 'False', reason: ConfirmationRequired, message: 'The deletion is blocked: it needs a confirmation, because it destroys the data of BlockStorage default/asked. To review this and decide, run `kubectl aruba confirm blockstorage/asked -n default`. For other options, run `kubectl aruba why blockstorage/asked -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-09T18:46:10Z'}, {type: Stalled, status: 'True', reason: ConfirmationRequired, message: 'The deletion is blocked: it needs a confirmation, because it destroys the data of BlockStorage default/asked. To review this and decide, run `kubectl aruba confirm blockstorage/asked -n default`. For other options, run `kubectl aruba why blockstorage/asked -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-09T18:46:17Z'}, {type: DeletionBlocked, status: 'True', reason: ConsentRequired, message: 'The deletion has been blocked, and has not continued', observedGeneration: 2, lastTransitionTime: '2027-01-09T18:46:17Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 21d1c59b-e222-4de6-a0c4-a87b786562f4'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-09T18:46:10.532Z'
      message: 'The deletion is blocked: it needs a confirmation, because it destroys the data of BlockStorage default/asked. To review this and decide, run `kubectl aruba confirm blockstorage/asked -n default`. For other options, run `kubectl aruba why blockstorage/asked -n default`'
      details: {cause: 'The deletion is blocked: it needs a confirmation, because it destroys the data of BlockStorage default/asked', advice: [{name: confirm, action: 'To review this and decide, run', command: [kubectl, aruba, confirm, blockstorage/asked, -n, default]}, {name: undelete, action: 'To cancel the deletion of BlockStorage default/asked, run', command: [kubectl, aruba, undelete, blockstorage.arubacloud.com/asked, -n, default]}, {name: keep-resource, action: 'To remove BlockStorage default/asked and keep its resource, run', command: [kubectl, annotate, blockstorage.arubacloud.com/asked, -n, default, --overwrite, arubacloud.com/delete-policy=orphan]}, {name: delete-on-purpose, action: 'To delete BlockStorage default/asked and any data in it on purpose, at the risk of losing its backups, run', command: [kubectl, annotate, blockstorage.arubacloud.com/asked, -n, default, --overwrite, arubacloud.com/allow-delete=asked], destroysData: true}]}
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: other
      namespace: default
      uid: e8ed72fa-d94c-46e8-a4ab-fc3977540953
      creationTimestamp: '2027-01-09T18:45:49Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:45:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:45:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:46:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:46:25Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '101'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"ea18fdc2-d907-438c-8742-41fa57fae9c9","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:46:06.483Z e8ed72fa-d94c-46e8-a4ab-fc3977540953', arubacloud.com/resource-tenant: ARU-000001 e8ed72fa-d94c-46e8-a4ab-fc3977540953, arubacloud.com/installation: '- 21d1c59b-e222-4de6-a0c4-a87b786562f4 e8ed72fa-d94c-46e8-a4ab-fc3977540953', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages e8ed72fa-d94c-46e8-a4ab-fc3977540953, arubacloud.com/resource-account: 654c2dacc8d7 e8ed72fa-d94c-46e8-a4ab-fc3977540953, arubacloud.com/created-id: e87a1613e443df789558867f e8ed72fa-d94c-46e8-a4ab-fc3977540953}
      labels: {arubacloud.com/owner-project: ea18fdc2-d907-438c-8742-41fa57fae9c9}
      deletionTimestamp: '2027-01-09T18:46:18Z'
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:46:05Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:46:08Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:46:20Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-09T18:46:20Z'}, {type: Ready, status: 'False', reason: ConfirmationRequired, message: 'The deletion is blocked: it needs a confirmation, because it destroys the data of BlockStorage default/other. To review this and decide, run `kubectl aruba confirm blockstorage/other -n default`. For other options, run `kubectl aruba why blockstorage/other -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-09T18:46:20Z'}, {type: Stalled, status: 'True', reason: ConfirmationRequired, message: 'The deletion is blocked: it needs a confirmation, because it destroys the data of BlockStorage default/other. To review this and decide, run `kubectl aruba confirm blockstorage/other -n default`. For other options, run `kubectl aruba why blockstorage/other -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-09T18:46:24Z'}, {type: DeletionBlocked, status: 'True', reason: ConsentRequired, message: 'The deletion has been blocked, and has not continued', observedGeneration: 2, lastTransitionTime: '2027-01-09T18:46:24Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 21d1c59b-e222-4de6-a0c4-a87b786562f4'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-09T18:46:20.876Z'
      message: 'The deletion is blocked: it needs a confirmation, because it destroys the data of BlockStorage default/other. To review this and decide, run `kubectl aruba confirm blockstorage/other -n default`. For other options, run `kubectl aruba why blockstorage/other -n default`'
      details: {cause: 'The deletion is blocked: it needs a confirmation, because it destroys the data of BlockStorage default/other', advice: [{name: confirm, action: 'To review this and decide, run', command: [kubectl, aruba, confirm, blockstorage/other, -n, default]}, {name: undelete, action: 'To cancel the deletion of BlockStorage default/other, run', command: [kubectl, aruba, undelete, blockstorage.arubacloud.com/other, -n, default]}, {name: keep-resource, action: 'To remove BlockStorage default/other and keep its resource, run', command: [kubectl, annotate, blockstorage.arubacloud.com/other, -n, default, --overwrite, arubacloud.com/delete-policy=orphan]}, {name: delete-on-purpose, action: 'To delete BlockStorage default/other and any data in it on purpose, at the risk of losing its backups, run', command: [kubectl, annotate, blockstorage.arubacloud.com/other, -n, default, --overwrite, arubacloud.com/allow-delete=other], destroysData: true}]}
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 5a70d9e9-a867-47c0-9da9-bd7a8d3112c3
      creationTimestamp: '2027-01-09T18:44:49Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:44:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 21d1c59b-e222-4de6-a0c4-a87b786562f4
      creationTimestamp: '2027-01-09T18:44:49Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:44:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 46d4e3c6-a883-407b-ac12-f8c854d1a5d2
      creationTimestamp: '2027-01-09T18:44:49Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:44:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: ea18fdc2-d907-438c-8742-41fa57fae9c9
      creationTimestamp: '2027-01-09T18:45:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:45:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:45:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:46:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:46:04Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '79'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-09T18:45:59.737Z ea18fdc2-d907-438c-8742-41fa57fae9c9', arubacloud.com/resource-tenant: ARU-000001 ea18fdc2-d907-438c-8742-41fa57fae9c9, arubacloud.com/installation: '- 21d1c59b-e222-4de6-a0c4-a87b786562f4 ea18fdc2-d907-438c-8742-41fa57fae9c9', arubacloud.com/resource-path: /projects ea18fdc2-d907-438c-8742-41fa57fae9c9, arubacloud.com/resource-account: 654c2dacc8d7 ea18fdc2-d907-438c-8742-41fa57fae9c9, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 ea18fdc2-d907-438c-8742-41fa57fae9c9}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:46:03Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:46:03Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:46:03Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:45:50Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 21d1c59b-e222-4de6-a0c4-a87b786562f4'
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-09 18:46:00.398506+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-avgo4ls6wctnrauo
    state: Active
    since: 2027-01-09 18:46:00.398536+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:46:00.398534+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: asked
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:46:06.801941+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-3iiine2e36wzyvik
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-09 18:46:07.201983+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:46:06.801979+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: other
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:46:07.074639+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-hds4zxcp7ubjlukf
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-09 18:46:07.474708+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:46:07.074673+00:00
    disabled_for: []
    revision: 1
  settled: []
