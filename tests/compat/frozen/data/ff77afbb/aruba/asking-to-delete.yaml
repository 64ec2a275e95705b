# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:14:41.981270+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: asked
      namespace: default
      uid: dc17e9f3-d9d3-4ef7-8fbe-44fa98c6f535
      creationTimestamp: '2027-01-05T17:14:29Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '97'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"91589873-224a-41d6-aee9-68b0ae50d9e5","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:29.909Z dc17e9f3-d9d3-4ef7-8fbe-44fa98c6f535', arubacloud.com/resource-tenant: ARU-000001 dc17e9f3-d9d3-4ef7-8fbe-44fa98c6f535, arubacloud.com/installation: '- 814ff512-15e3-453d-947d-282a351acf98 dc17e9f3-d9d3-4ef7-8fbe-44fa98c6f535', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages dc17e9f3-d9d3-4ef7-8fbe-44fa98c6f535, arubacloud.com/resource-account: 654c2dacc8d7 dc17e9f3-d9d3-4ef7-8fbe-44fa98c6f535, arubacloud.com/created-id: e87a1613e443df789558867f dc17e9f3-d9d3-4ef7-8fbe-44fa98c6f535}
      labels: {arubacloud.com/owner-project: 91589873-224a-41d6-aee9-68b0ae50d9e5}
      deletionTimestamp: '2027-01-05T17:14:30Z'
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:29Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:30Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:30Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:30Z'}, {type: Ready, status: 'False', reason: ConfirmationRequired, message: 'The deletion is blocked: it needs a confirmation, because it destroys the data of BlockStorage default/asked. To review this and decide, run `kubectl aruba confirm blockstorage/asked -n default`. For other options, run `kubectl aruba why blockstorage/asked -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:30Z'}, {type: Stalled, status: 'True', reason: ConfirmationRequired, message: 'The deletion is blocked: it needs a confirmation, because it destroys the data of BlockStorage default/asked. To review this and decide, run `kubectl aruba confirm blockstorage/asked -n default`. For other options, run `kubectl aruba why blockstorage/asked -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: DeletionBlocked, status: 'True', reason: ConsentRequired, message: 'The deletion has been blocked, and has not continued', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:35Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 814ff512-15e3-453d-947d-282a351acf98'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:14:30.994Z'
      message: 'The deletion is blocked: it needs a confirmation, because it destroys the data of BlockStorage default/asked. To review this and decide, run `kubectl aruba confirm blockstorage/asked -n default`. For other options, run `kubectl aruba why blockstorage/asked -n default`'
      details: {cause: 'The deletion is blocked: it needs a confirmation, because it destroys the data of BlockStorage default/asked', advice: [{name: confirm, action: 'To review this and decide, run', command: [kubectl, aruba, confirm, blockstorage/asked, -n, default]}, {name: undelete, action: 'To cancel the deletion of BlockStorage default/asked, run', command: [kubectl, aruba, undelete, blockstorage.arubacloud.com/asked, -n, default]}, {name: keep-resource, action: 'To remove BlockStorage default/asked and keep its resource, run', command: [kubectl, annotate, blockstorage.arubacloud.com/asked, -n, default, --overwrite, arubacloud.com/delete-policy=orphan]}, {name: delete-on-purpose, action: 'To delete BlockStorage default/asked and any data in it on purpose, at the risk of losing its backups, run', command: [kubectl, annotate, blockstorage.arubacloud.com/asked, -n, default, --overwrite, arubacloud.com/allow-delete=asked], destroysData: true}]}
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: other
      namespace: default
      uid: 2983c8f4-ddbd-4b37-81ae-ab85419f8b6c
      creationTimestamp: '2027-01-05T17:14:29Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:40Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '101'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"91589873-224a-41d6-aee9-68b0ae50d9e5","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:29.901Z 2983c8f4-ddbd-4b37-81ae-ab85419f8b6c', arubacloud.com/resource-tenant: ARU-000001 2983c8f4-ddbd-4b37-81ae-ab85419f8b6c, arubacloud.com/installation: '- 814ff512-15e3-453d-947d-282a351acf98 2983c8f4-ddbd-4b37-81ae-ab85419f8b6c', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 2983c8f4-ddbd-4b37-81ae-ab85419f8b6c, arubacloud.com/resource-account: 654c2dacc8d7 2983c8f4-ddbd-4b37-81ae-ab85419f8b6c, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 2983c8f4-ddbd-4b37-81ae-ab85419f8b6c}
      labels: {arubacloud.com/owner-project: 91589873-224a-41d6-aee9-68b0ae50d9e5}
      deletionTimestamp: '2027-01-05T17:14:35Z'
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:29Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:30Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Ready, status: 'False', reason: ConfirmationRequired, message: 'The deletion is blocked: it needs a confirmation, because it destroys the data of BlockStorage default/other. To review this and decide, run `kubectl aruba confirm blockstorage/other -n default`. For other options, run `kubectl aruba why blockstorage/other -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Stalled, status: 'True', reason: ConfirmationRequired, message: 'The deletion is blocked: it needs a confirmation, because it destroys the data of BlockStorage default/other. To review this and decide, run `kubectl aruba confirm blockstorage/other -n default`. For other options, run `kubectl aruba why blockstorage/other -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:40Z'}, {type: DeletionBlocked, status: 'True', reason: ConsentRequired, message: 'The deletion has been blocked, and has not continued', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:40Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 814ff512-15e3-453d-947d-282a351acf98'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:14:35.862Z'
      message: 'The deletion is blocked: it needs a confirmation, because it destroys the data of BlockStorage default/other. To review this and decide, run `kubectl aruba confirm blockstorage/other -n default`. For other options, run `kubectl aruba why blockstorage/other -n default`'
      details: {cause: 'The deletion is blocked: it needs a confirmation, because it destroys the data of BlockStorage default/other', advice: [{name: confirm, action: 'To review this and decide, run', command: [kubectl, aruba, confirm, blockstorage/other, -n, default]}, {name: undelete, action: 'To cancel the deletion of BlockStorage default/other, run', command: [kubectl, aruba, undelete, blockstorage.arubacloud.com/other, -n, default]}, {name: keep-resource, action: 'To remove BlockStorage default/other and keep its resource, run', command: [kubectl, annotate, blockstorage.arubacloud.com/other, -n, default, --overwrite, arubacloud.com/delete-policy=orphan]}, {name: delete-on-purpose, action: 'To delete BlockStorage default/other and any data in it on purpose, at the risk of losing its backups, run', command: [kubectl, annotate, blockstorage.arubacloud.com/other, -n, default, --overwrite, arubacloud.com/allow-delete=other], destroysData: true}]}
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 74e4c22f-a075-4b36-b907-5b16541f01fd
      creationTimestamp: '2027-01-05T17:14:27Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 814ff512-15e3-453d-947d-282a351acf98
      creationTimestamp: '2027-01-05T17:14:27Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 3c73fe38-1b60-446c-8120-8de04b4a268d
      creationTimestamp: '2027-01-05T17:14:27Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 91589873-224a-41d6-aee9-68b0ae50d9e5
      creationTimestamp: '2027-01-05T17:14:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:29Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '79'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:14:29.689Z 91589873-224a-41d6-aee9-68b0ae50d9e5', arubacloud.com/resource-tenant: ARU-000001 91589873-224a-41d6-aee9-68b0ae50d9e5, arubacloud.com/installation: '- 814ff512-15e3-453d-947d-282a351acf98 91589873-224a-41d6-aee9-68b0ae50d9e5', arubacloud.com/resource-path: /projects 91589873-224a-41d6-aee9-68b0ae50d9e5, arubacloud.com/resource-account: 654c2dacc8d7 91589873-224a-41d6-aee9-68b0ae50d9e5, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 91589873-224a-41d6-aee9-68b0ae50d9e5}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:29Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:29Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:29Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:29Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 814ff512-15e3-453d-947d-282a351acf98'
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:14:29.692629+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-y2umtucchb5ufvcm
    state: Active
    since: 2027-01-05 17:14:29.692667+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:29.692665+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: other
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:29.912993+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-5ur7ilaep7ubffk2
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:14:30.313022+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:29.913021+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: asked
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:29.921231+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-vkmu76bg2xrs3n6b
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:14:30.321260+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:29.921258+00:00
    disabled_for: []
    revision: 1
  settled: []
