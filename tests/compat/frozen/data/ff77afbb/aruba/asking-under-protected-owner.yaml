# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:14:29.271331+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: asked
      namespace: default
      uid: c7e7d134-9ec7-4bb5-92ff-aad1ebe12a50
      creationTimestamp: '2027-01-05T17:14:25Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:25Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:27Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '100'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"63273e75-9867-4f3b-bd1d-971fe11ef80d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:25.987Z c7e7d134-9ec7-4bb5-92ff-aad1ebe12a50', arubacloud.com/resource-tenant: ARU-000001 c7e7d134-9ec7-4bb5-92ff-aad1ebe12a50, arubacloud.com/installation: '- 8720075e-52b6-4043-b319-73c4a5c474b9 c7e7d134-9ec7-4bb5-92ff-aad1ebe12a50', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages c7e7d134-9ec7-4bb5-92ff-aad1ebe12a50, arubacloud.com/resource-account: 654c2dacc8d7 c7e7d134-9ec7-4bb5-92ff-aad1ebe12a50, arubacloud.com/created-id: e87a1613e443df789558867f c7e7d134-9ec7-4bb5-92ff-aad1ebe12a50}
      labels: {arubacloud.com/owner-project: 63273e75-9867-4f3b-bd1d-971fe11ef80d}
      deletionTimestamp: '2027-01-05T17:14:27Z'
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:25Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:26Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:27Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:27Z'}, {type: Ready, status: 'False', reason: DeletionBlocked, message: 'The deletion is blocked: it is inside Project default/shop, which is protected. To cancel the deletion of Project default/shop, run `kubectl aruba undelete project.arubacloud.com/shop -n default`. For other options, run `kubectl aruba why blockstorage/asked -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:27Z'}, {type: Stalled, status: 'True', reason: DeletionBlocked, message: 'The deletion is blocked: it is inside Project default/shop, which is protected. To cancel the deletion of Project default/shop, run `kubectl aruba undelete project.arubacloud.com/shop -n default`. For other options, run `kubectl aruba why blockstorage/asked -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:27Z'}, {type: DeletionBlocked, status: 'True', reason: ConsentRequired, message: 'The deletion has been blocked, and has not continued', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:27Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 8720075e-52b6-4043-b319-73c4a5c474b9'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:14:27.527Z'
      message: 'The deletion is blocked: it is inside Project default/shop, which is protected. To cancel the deletion of Project default/shop, run `kubectl aruba undelete project.arubacloud.com/shop -n default`. For other options, run `kubectl aruba why blockstorage/asked -n default`'
      details: {cause: 'The deletion is blocked: it is inside Project default/shop, which is protected', advice: [{name: undelete, action: 'To cancel the deletion of Project default/shop, run', command: [kubectl, aruba, undelete, project.arubacloud.com/shop, -n, default]}, {name: keep-resource, action: 'To remove BlockStorage default/asked and keep its resource, run', command: [kubectl, annotate, blockstorage.arubacloud.com/asked, -n, default, --overwrite, arubacloud.com/delete-policy=orphan]}, {name: delete-on-purpose, action: 'To delete BlockStorage default/asked and any data in it on purpose, at the risk of losing its backups, run', command: [kubectl, annotate, blockstorage.arubacloud.com/asked, -n, default, --overwrite, arubacloud.com/allow-delete=asked], destroysData: true}]}
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: other
      namespace: default
      uid: fd91da0a-4bc9-465c-89b1-7523e1db6c18
      creationTimestamp: '2027-01-05T17:14:25Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:25Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:26Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '93'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"63273e75-9867-4f3b-bd1d-971fe11ef80d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:25.983Z fd91da0a-4bc9-465c-89b1-7523e1db6c18', arubacloud.com/resource-tenant: ARU-000001 fd91da0a-4bc9-465c-89b1-7523e1db6c18, arubacloud.com/installation: '- 8720075e-52b6-4043-b319-73c4a5c474b9 fd91da0a-4bc9-465c-89b1-7523e1db6c18', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages fd91da0a-4bc9-465c-89b1-7523e1db6c18, arubacloud.com/resource-account: 654c2dacc8d7 fd91da0a-4bc9-465c-89b1-7523e1db6c18, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 fd91da0a-4bc9-465c-89b1-7523e1db6c18}
      labels: {arubacloud.com/owner-project: 63273e75-9867-4f3b-bd1d-971fe11ef80d}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
      zone: ITBG-1
      sizeGB: 40
      type: Performance
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:25Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:26Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:26Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:26Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:25Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 8720075e-52b6-4043-b319-73c4a5c474b9'
      cloudState: NotUsed
      sizeGB: 40
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: ca4015f0-ce5d-40f0-886c-502a20b438c7
      creationTimestamp: '2027-01-05T17:14:24Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 8720075e-52b6-4043-b319-73c4a5c474b9
      creationTimestamp: '2027-01-05T17:14:24Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: c51bb006-415f-42db-99ae-1b0ce52e32f1
      creationTimestamp: '2027-01-05T17:14:24Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 63273e75-9867-4f3b-bd1d-971fe11ef80d
      creationTimestamp: '2027-01-05T17:14:25Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/deletion-protection': {}}}, 'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:27Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '97'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:14:25.762Z 63273e75-9867-4f3b-bd1d-971fe11ef80d', arubacloud.com/resource-tenant: ARU-000001 63273e75-9867-4f3b-bd1d-971fe11ef80d, arubacloud.com/installation: '- 8720075e-52b6-4043-b319-73c4a5c474b9 63273e75-9867-4f3b-bd1d-971fe11ef80d', arubacloud.com/resource-path: /projects 63273e75-9867-4f3b-bd1d-971fe11ef80d, arubacloud.com/resource-account: 654c2dacc8d7 63273e75-9867-4f3b-bd1d-971fe11ef80d, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 63273e75-9867-4f3b-bd1d-971fe11ef80d, arubacloud.com/deletion-protection: 'true'}
      deletionTimestamp: '2027-01-05T17:14:26Z'
      deletionGracePeriodSeconds: 0
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 2
      account: 654c2dacc8d7
      phase: Deleting
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:25Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:26Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:26Z'}, {type: Ready, status: 'False', reason: DeletionBlocked, message: 'The deletion is blocked: this object is protected. To cancel the deletion of Project default/shop, run `kubectl aruba undelete project.arubacloud.com/shop -n default`. For other options, run `kubectl aruba why project/shop -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:26Z'}, {type: Stalled, status: 'True', reason: DeletionBlocked, message: 'The deletion is blocked: this object is protected. To cancel the deletion of Project default/shop, run `kubectl aruba undelete project.arubacloud.com/shop -n default`. For other options, run `kubectl aruba why project/shop -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:26Z'}, {type: DeletionBlocked, status: 'True', reason: Blocked, message: 'The deletion has been blocked, and has not continued', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:26Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 8720075e-52b6-4043-b319-73c4a5c474b9'
      phaseStartTime: '2027-01-05T17:14:26.984Z'
      message: 'The deletion is blocked: this object is protected. To cancel the deletion of Project default/shop, run `kubectl aruba undelete project.arubacloud.com/shop -n default`. For other options, run `kubectl aruba why project/shop -n default`'
      details: {cause: 'The deletion is blocked: this object is protected', advice: [{name: undelete, action: 'To cancel the deletion of Project default/shop, run', command: [kubectl, aruba, undelete, project.arubacloud.com/shop, -n, default]}, {name: keep-resource, action: 'To remove Project default/shop and keep its resource, run', command: [kubectl, annotate, project.arubacloud.com/shop, -n, default, --overwrite, arubacloud.com/delete-policy=orphan]}, {name: delete-protected, action: 'To delete Project default/shop and any data in it, run', command: [kubectl, annotate, project.arubacloud.com/shop, -n, default, --overwrite, arubacloud.com/deletion-protection=false], destroysData: true}]}
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:14:25.765161+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-2ebsx7xeo7qhanyf
    state: Active
    since: 2027-01-05 17:14:25.765184+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:25.765182+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: other
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:25.992333+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-judlbaxofpuo7tdb
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:14:26.392368+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:25.992366+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: asked
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:25.998023+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-deg7fgmb6jvzeoo7
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:14:26.398062+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:25.998060+00:00
    disabled_for: []
    revision: 1
  settled: []
