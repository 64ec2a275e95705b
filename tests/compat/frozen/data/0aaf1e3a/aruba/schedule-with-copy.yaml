# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:14:49.483948+00:00
objects:
  backupschedules.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BackupSchedule
    metadata:
      name: leap-day
      namespace: default
      uid: 99efb923-a237-4c8f-9d4e-39c83cbf0963
      creationTimestamp: '2027-01-05T17:14:46Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/run-at': {}}}, 'f:spec': {'f:keep': {}, 'f:schedule': {}, 'f:template': {'f:kind': {}, 'f:spec': {'f:volumeReference': {'f:name': {}}}}, 'f:timeZone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '87'
      annotations: {arubacloud.com/run-at: first}
    spec:
      schedule: 0 3 29 2 *
      keep: 2
      template: {kind: Snapshot, spec: {volumeReference: {name: shop}}}
      timeZone: UTC
    status:
      phase: Active
      observedGeneration: 1
      conditions: [{type: Ready, status: 'True', reason: Available, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:47Z'}]
      lastScheduleTime: '2027-01-05T17:14:47Z'
      nextScheduleTime: '2028-02-29T03:00:00Z'
      overdueTime: '2028-02-29T05:00:00Z'
      copies: 0
      lastCopy: leap-day-run-f8b1f877f
      lastHandledRunAt: first
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop
      namespace: default
      uid: 68a82b7d-c4c8-445e-9e9b-2c28629e7603
      creationTimestamp: '2027-01-05T17:14:45Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:45Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '82'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"1422aa47-8450-4445-a434-a61ac1778801","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:45.787Z 68a82b7d-c4c8-445e-9e9b-2c28629e7603', arubacloud.com/resource-tenant: ARU-000001 68a82b7d-c4c8-445e-9e9b-2c28629e7603, arubacloud.com/installation: '- b5149720-fcd9-406d-81d7-789536da61a5 68a82b7d-c4c8-445e-9e9b-2c28629e7603', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 68a82b7d-c4c8-445e-9e9b-2c28629e7603, arubacloud.com/resource-account: 654c2dacc8d7 68a82b7d-c4c8-445e-9e9b-2c28629e7603, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 68a82b7d-c4c8-445e-9e9b-2c28629e7603}
      labels: {arubacloud.com/owner-project: 1422aa47-8450-4445-a434-a61ac1778801}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [disk]
      sizeGB: 40
      billingPeriod: Hour
      zone: ITBG-1
      bootable: true
      image: LU20-001
      type: Standard
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:45Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: af6fe3657b62
      installation: '- b5149720-fcd9-406d-81d7-789536da61a5'
      cloudState: NotUsed
      sizeGB: 40
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 276a865c-adcc-4692-ae0c-8a7dfb34bd8f
      creationTimestamp: '2027-01-05T17:14:42Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: b5149720-fcd9-406d-81d7-789536da61a5
      creationTimestamp: '2027-01-05T17:14:42Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 3209fe89-49d8-4221-8824-3aad02568b2f
      creationTimestamp: '2027-01-05T17:14:42Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 1422aa47-8450-4445-a434-a61ac1778801
      creationTimestamp: '2027-01-05T17:14:45Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:45Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:45Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '75'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:14:45.514Z 1422aa47-8450-4445-a434-a61ac1778801', arubacloud.com/resource-tenant: ARU-000001 1422aa47-8450-4445-a434-a61ac1778801, arubacloud.com/installation: '- b5149720-fcd9-406d-81d7-789536da61a5 1422aa47-8450-4445-a434-a61ac1778801', arubacloud.com/resource-path: /projects 1422aa47-8450-4445-a434-a61ac1778801, arubacloud.com/resource-account: 654c2dacc8d7 1422aa47-8450-4445-a434-a61ac1778801, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 1422aa47-8450-4445-a434-a61ac1778801}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:45Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:45Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:45Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:45Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- b5149720-fcd9-406d-81d7-789536da61a5'
  snapshots.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Snapshot
    metadata:
      name: leap-day-run-f8b1f877f
      namespace: default
      labels: {arubacloud.com/schedule: leap-day, arubacloud.com/uses-yjtacljh-68a82b7d-c4c8-445e-9e9b-2c28629e7603: 'true', arubacloud.com/owner-project: 1422aa47-8450-4445-a434-a61ac1778801}
      annotations: {arubacloud.com/scheduled-for: '2027-01-05T17:14:47Z', arubacloud.com/adoption-policy: never, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"1422aa47-8450-4445-a434-a61ac1778801","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:47.165Z 13157530-130c-4229-a88c-c908fb141859', arubacloud.com/resource-tenant: ARU-000001 13157530-130c-4229-a88c-c908fb141859, arubacloud.com/installation: '- b5149720-fcd9-406d-81d7-789536da61a5 13157530-130c-4229-a88c-c908fb141859', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/snapshots 13157530-130c-4229-a88c-c908fb141859, arubacloud.com/resource-account: 654c2dacc8d7 13157530-130c-4229-a88c-c908fb141859, arubacloud.com/created-id: e87a1613e443df789558867f 13157530-130c-4229-a88c-c908fb141859}
      uid: 13157530-130c-4229-a88c-c908fb141859
      creationTimestamp: '2027-01-05T17:14:47Z'
      generation: 1
      managedFields: [{manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/adoption-policy': {}, 'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/scheduled-for': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/schedule': {}, 'f:arubacloud.com/uses-yjtacljh-68a82b7d-c4c8-445e-9e9b-2c28629e7603': {}}}, 'f:spec': {'f:region': {}, 'f:tags': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-snapshots.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '96'
      finalizers: [metacontroller.io/compositecontroller-snapshots.arubacloud.com]
    spec:
      region: ITBG-Bergamo
      volumeReference: {name: shop}
      tags: [sched-37a8eef7109055, run-20270105171447]
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      projectReference: {name: shop, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:47Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:48Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:48Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:48Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:47Z'}]
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, volumeReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 4edec29ffdc3
      installation: '- b5149720-fcd9-406d-81d7-789536da61a5'
      cloudState: Active
      volumeName: shop
      sizeGB: 40
      creationTime: '2027-01-05T17:14:47Z'
      volumeID: 5ba91faf7a024204f7c1bd87
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:14:45.521764+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-ggbnmydib5scm3gr
    state: Active
    since: 2027-01-05 17:14:45.521792+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:45.521790+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:45.798187+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-qar6g2gsbm62huib
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:14:46.398213+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:45.798211+00:00
    disabled_for: []
    revision: 1
  - kind: Snapshot
    id: e87a1613e443df789558867f
    name: leap-day-run-f8b1f877f
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:47.168377+00:00
    properties:
      billingPeriod: Hour
      sizeGb: 40
      dataCenter: ITBG-1
      type: Standard
      bootable: true
    tags:
    - sched-37a8eef7109055
    - run-20270105171447
    - k8s-s6ra4ludoxfvdofh
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:47.568411+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:47.168409+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: 5ba91faf7a024204f7c1bd87}
  settled: []
