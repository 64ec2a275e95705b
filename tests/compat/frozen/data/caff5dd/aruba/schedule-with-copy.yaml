# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:17:12.862227+00:00
objects:
  backupschedules.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BackupSchedule
    metadata:
      name: leap-day
      namespace: default
      uid: 6323fd3e-4861-4150-b25a-ccce047bdf36
      creationTimestamp: '2027-01-05T17:17:08Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/run-at': {}}}, 'f:spec': {'f:keep': {}, 'f:schedule': {}, 'f:template': {'f:kind': {}, 'f:spec': {'f:volumeReference': {'f:name': {}}}}, 'f:timeZone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:09Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '86'
      annotations: {arubacloud.com/run-at: first}
    spec:
      schedule: 0 3 29 2 *
      keep: 2
      template: {kind: Snapshot, spec: {volumeReference: {name: shop}}}
      timeZone: UTC
    status:
      phase: Active
      observedGeneration: 1
      conditions: [{type: Ready, status: 'True', reason: Available, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}]
      lastScheduleTime: '2027-01-05T17:17:09Z'
      nextScheduleTime: '2028-02-29T03:00:00Z'
      overdueTime: '2028-02-29T05:00:00Z'
      copies: 0
      lastCopy: leap-day-run-e71b983cd
      lastHandledRunAt: first
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop
      namespace: default
      uid: 3505486a-710b-4e15-901f-0196862edc13
      creationTimestamp: '2027-01-05T17:17:06Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:06Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '82'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"f53a63df-8bce-4c1d-8fa1-72d634e03b1f","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:07.745Z 3505486a-710b-4e15-901f-0196862edc13', arubacloud.com/resource-tenant: ARU-000001 3505486a-710b-4e15-901f-0196862edc13, arubacloud.com/installation: '- 33c719cc-21fe-4c20-8d63-9300b2519933 3505486a-710b-4e15-901f-0196862edc13', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 3505486a-710b-4e15-901f-0196862edc13, arubacloud.com/resource-account: 654c2dacc8d7 3505486a-710b-4e15-901f-0196862edc13, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 3505486a-710b-4e15-901f-0196862edc13}
      labels: {arubacloud.com/owner-project: f53a63df-8bce-4c1d-8fa1-72d634e03b1f}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:07Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:07Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: af6fe3657b62
      installation: '- 33c719cc-21fe-4c20-8d63-9300b2519933'
      cloudState: NotUsed
      sizeGB: 40
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 679ee348-63ac-4e7c-a615-290bb5529a04
      creationTimestamp: '2027-01-05T17:17:01Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 33c719cc-21fe-4c20-8d63-9300b2519933
      creationTimestamp: '2027-01-05T17:17:01Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: e94250f1-c42b-4f2f-886a-fcb19519294a
      creationTimestamp: '2027-01-05T17:17:01Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: f53a63df-8bce-4c1d-8fa1-72d634e03b1f
      creationTimestamp: '2027-01-05T17:17:06Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:06Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:07Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '75'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:17:07.346Z f53a63df-8bce-4c1d-8fa1-72d634e03b1f', arubacloud.com/resource-tenant: ARU-000001 f53a63df-8bce-4c1d-8fa1-72d634e03b1f, arubacloud.com/installation: '- 33c719cc-21fe-4c20-8d63-9300b2519933 f53a63df-8bce-4c1d-8fa1-72d634e03b1f', arubacloud.com/resource-path: /projects f53a63df-8bce-4c1d-8fa1-72d634e03b1f, arubacloud.com/resource-account: 654c2dacc8d7 f53a63df-8bce-4c1d-8fa1-72d634e03b1f, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 f53a63df-8bce-4c1d-8fa1-72d634e03b1f}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:07Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:07Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:07Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:06Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 33c719cc-21fe-4c20-8d63-9300b2519933'
  snapshots.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Snapshot
    metadata:
      name: leap-day-run-e71b983cd
      namespace: default
      labels: {arubacloud.com/schedule: leap-day, arubacloud.com/uses-svkqoosw-3505486a-710b-4e15-901f-0196862edc13: 'true', arubacloud.com/owner-project: f53a63df-8bce-4c1d-8fa1-72d634e03b1f}
      annotations: {arubacloud.com/scheduled-for: '2027-01-05T17:17:09Z', arubacloud.com/adoption-policy: never, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"f53a63df-8bce-4c1d-8fa1-72d634e03b1f","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:09.458Z 9b15e0aa-1c90-45e4-9e64-cfa7f204d101', arubacloud.com/resource-tenant: ARU-000001 9b15e0aa-1c90-45e4-9e64-cfa7f204d101, arubacloud.com/installation: '- 33c719cc-21fe-4c20-8d63-9300b2519933 9b15e0aa-1c90-45e4-9e64-cfa7f204d101', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/snapshots 9b15e0aa-1c90-45e4-9e64-cfa7f204d101, arubacloud.com/resource-account: 654c2dacc8d7 9b15e0aa-1c90-45e4-9e64-cfa7f204d101, arubacloud.com/created-id: e87a1613e443df789558867f 9b15e0aa-1c90-45e4-9e64-cfa7f204d101}
      uid: 9b15e0aa-1c90-45e4-9e64-cfa7f204d101
      creationTimestamp: '2027-01-05T17:17:09Z'
      generation: 1
      managedFields: [{manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/adoption-policy': {}, 'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/scheduled-for': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/schedule': {}, 'f:arubacloud.com/uses-svkqoosw-3505486a-710b-4e15-901f-0196862edc13': {}}}, 'f:spec': {'f:region': {}, 'f:tags': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-snapshots.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:10Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '96'
      finalizers: [metacontroller.io/compositecontroller-snapshots.arubacloud.com]
    spec:
      region: ITBG-Bergamo
      volumeReference: {name: shop}
      tags: [sched-37a8eef7109055, run-20270105171709]
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      projectReference: {name: shop, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:10Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:10Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:10Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}]
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, volumeReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 68c509da922a
      installation: '- 33c719cc-21fe-4c20-8d63-9300b2519933'
      cloudState: Active
      volumeName: shop
      sizeGB: 40
      creationTime: '2027-01-05T17:17:09Z'
      volumeID: 5ba91faf7a024204f7c1bd87
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:17:07.381033+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-yos6lak66bb7p567
    state: Active
    since: 2027-01-05 17:17:07.381067+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:07.381064+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:07.775834+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-pikyzldwyrqdbzzt
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:08.375862+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:07.775860+00:00
    disabled_for: []
    revision: 1
  - kind: Snapshot
    id: e87a1613e443df789558867f
    name: leap-day-run-e71b983cd
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:09.474134+00:00
    properties:
      billingPeriod: Hour
      sizeGb: 40
      dataCenter: ITBG-1
      type: Standard
      bootable: true
    tags:
    - sched-37a8eef7109055
    - run-20270105171709
    - k8s-t4hophztlpcqhybj
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:09.874177+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:09.474174+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: 5ba91faf7a024204f7c1bd87}
  settled: []
