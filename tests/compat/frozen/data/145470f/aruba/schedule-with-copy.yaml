# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:16:12.967762+00:00
objects:
  backupschedules.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BackupSchedule
    metadata:
      name: leap-day
      namespace: default
      uid: b32f612f-d764-4ae0-ae11-782a8e2d65bf
      creationTimestamp: '2027-01-05T17:16:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/run-at': {}}}, 'f:spec': {'f:keep': {}, 'f:schedule': {}, 'f:template': {'f:kind': {}, 'f:spec': {'f:volumeReference': {'f:name': {}}}}, 'f:timeZone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:10Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      conditions: [{type: Ready, status: 'True', reason: Available, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:10Z'}]
      lastScheduleTime: '2027-01-05T17:16:10Z'
      nextScheduleTime: '2028-02-29T03:00:00Z'
      overdueTime: '2028-02-29T05:00:00Z'
      copies: 0
      lastCopy: leap-day-run-9a0479aab
      lastHandledRunAt: first
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop
      namespace: default
      uid: fa72f23f-deda-41e8-a5ad-f9b088146d9b
      creationTimestamp: '2027-01-05T17:16:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:10Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '82'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"a99f9cd8-fdef-47de-8a62-c4afd1a3e261","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:09.431Z fa72f23f-deda-41e8-a5ad-f9b088146d9b', arubacloud.com/resource-tenant: ARU-000001 fa72f23f-deda-41e8-a5ad-f9b088146d9b, arubacloud.com/installation: '- 14b9a69f-cc07-4d25-b1df-8388deba1363 fa72f23f-deda-41e8-a5ad-f9b088146d9b', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages fa72f23f-deda-41e8-a5ad-f9b088146d9b, arubacloud.com/resource-account: 654c2dacc8d7 fa72f23f-deda-41e8-a5ad-f9b088146d9b, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 fa72f23f-deda-41e8-a5ad-f9b088146d9b}
      labels: {arubacloud.com/owner-project: a99f9cd8-fdef-47de-8a62-c4afd1a3e261}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:09Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:10Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:10Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:10Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:09Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: af6fe3657b62
      installation: '- 14b9a69f-cc07-4d25-b1df-8388deba1363'
      cloudState: NotUsed
      sizeGB: 40
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 7b289d7f-33c6-4f77-8252-d4b3a8814c3d
      creationTimestamp: '2027-01-05T17:16:08Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 14b9a69f-cc07-4d25-b1df-8388deba1363
      creationTimestamp: '2027-01-05T17:16:08Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: ad042f3c-3f2f-465b-a268-2fa615a8dd72
      creationTimestamp: '2027-01-05T17:16:08Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: a99f9cd8-fdef-47de-8a62-c4afd1a3e261
      creationTimestamp: '2027-01-05T17:16:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:09Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '75'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:16:09.218Z a99f9cd8-fdef-47de-8a62-c4afd1a3e261', arubacloud.com/resource-tenant: ARU-000001 a99f9cd8-fdef-47de-8a62-c4afd1a3e261, arubacloud.com/installation: '- 14b9a69f-cc07-4d25-b1df-8388deba1363 a99f9cd8-fdef-47de-8a62-c4afd1a3e261', arubacloud.com/resource-path: /projects a99f9cd8-fdef-47de-8a62-c4afd1a3e261, arubacloud.com/resource-account: 654c2dacc8d7 a99f9cd8-fdef-47de-8a62-c4afd1a3e261, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 a99f9cd8-fdef-47de-8a62-c4afd1a3e261}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:09Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:09Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:09Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:09Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 14b9a69f-cc07-4d25-b1df-8388deba1363'
  snapshots.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Snapshot
    metadata:
      name: leap-day-run-9a0479aab
      namespace: default
      labels: {arubacloud.com/schedule: leap-day, arubacloud.com/uses-hvpirsmv-fa72f23f-deda-41e8-a5ad-f9b088146d9b: 'true', arubacloud.com/owner-project: a99f9cd8-fdef-47de-8a62-c4afd1a3e261}
      annotations: {arubacloud.com/scheduled-for: '2027-01-05T17:16:10Z', arubacloud.com/adoption-policy: never, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"a99f9cd8-fdef-47de-8a62-c4afd1a3e261","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:10.674Z 9540901f-1761-485a-9bc3-e8172f9cea32', arubacloud.com/resource-tenant: ARU-000001 9540901f-1761-485a-9bc3-e8172f9cea32, arubacloud.com/installation: '- 14b9a69f-cc07-4d25-b1df-8388deba1363 9540901f-1761-485a-9bc3-e8172f9cea32', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/snapshots 9540901f-1761-485a-9bc3-e8172f9cea32, arubacloud.com/resource-account: 654c2dacc8d7 9540901f-1761-485a-9bc3-e8172f9cea32, arubacloud.com/created-id: e87a1613e443df789558867f 9540901f-1761-485a-9bc3-e8172f9cea32}
      uid: 9540901f-1761-485a-9bc3-e8172f9cea32
      creationTimestamp: '2027-01-05T17:16:10Z'
      generation: 1
      managedFields: [{manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/adoption-policy': {}, 'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/scheduled-for': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/schedule': {}, 'f:arubacloud.com/uses-hvpirsmv-fa72f23f-deda-41e8-a5ad-f9b088146d9b': {}}}, 'f:spec': {'f:region': {}, 'f:tags': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-snapshots.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:11Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '96'
      finalizers: [metacontroller.io/compositecontroller-snapshots.arubacloud.com]
    spec:
      region: ITBG-Bergamo
      volumeReference: {name: shop}
      tags: [sched-37a8eef7109055, run-20270105171610]
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      projectReference: {name: shop, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:10Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:11Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:11Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:11Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:10Z'}]
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, volumeReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 021f52d79887
      installation: '- 14b9a69f-cc07-4d25-b1df-8388deba1363'
      cloudState: Active
      volumeName: shop
      sizeGB: 40
      creationTime: '2027-01-05T17:16:10Z'
      volumeID: 5ba91faf7a024204f7c1bd87
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:16:09.221350+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-xqk3bjupzach46np
    state: Active
    since: 2027-01-05 17:16:09.221377+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:09.221375+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:09.434815+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-un62xcxb4igblknx
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:16:10.034841+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:09.434839+00:00
    disabled_for: []
    revision: 1
  - kind: Snapshot
    id: e87a1613e443df789558867f
    name: leap-day-run-9a0479aab
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:10.677748+00:00
    properties:
      billingPeriod: Hour
      sizeGb: 40
      dataCenter: ITBG-1
      type: Standard
      bootable: true
    tags:
    - sched-37a8eef7109055
    - run-20270105171610
    - k8s-bfetgbpvkpxra5xd
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:11.077782+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:10.677781+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: 5ba91faf7a024204f7c1bd87}
  settled: []
