# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:14:16.027691+00:00
objects:
  backupschedules.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BackupSchedule
    metadata:
      name: leap-day
      namespace: default
      uid: 2638dc3a-12dc-4b79-bc44-07577ccca06c
      creationTimestamp: '2027-01-05T17:14:11Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/run-at': {}}}, 'f:spec': {'f:keep': {}, 'f:schedule': {}, 'f:template': {'f:kind': {}, 'f:spec': {'f:volumeReference': {'f:name': {}}}}, 'f:timeZone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '97'
      annotations: {arubacloud.com/run-at: first}
    spec:
      schedule: 0 3 29 2 *
      keep: 2
      template: {kind: Snapshot, spec: {volumeReference: {name: shop}}}
      timeZone: UTC
    status:
      phase: Active
      observedGeneration: 1
      conditions: [{type: Ready, status: 'True', reason: Available, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}]
      lastScheduleTime: '2027-01-05T17:14:12Z'
      lastSuccessTime: '2027-01-05T17:14:12Z'
      nextScheduleTime: '2028-02-29T03:00:00Z'
      overdueTime: '2028-02-29T05:00:00Z'
      copies: 1
      lastCopy: leap-day-run-81f63f6c9
      lastCompleteCopy: leap-day-run-81f63f6c9
      lastHandledRunAt: first
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop
      namespace: default
      uid: 3a844e2e-7630-4de0-aa41-ef81fc7de0a9
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '82'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"0409da67-4462-4e80-b285-a5c937c1c7fc","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:10.829Z 3a844e2e-7630-4de0-aa41-ef81fc7de0a9', arubacloud.com/resource-tenant: ARU-000001 3a844e2e-7630-4de0-aa41-ef81fc7de0a9, arubacloud.com/installation: '- c49dc304-a3a9-4d8c-ba74-513630081b30 3a844e2e-7630-4de0-aa41-ef81fc7de0a9', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 3a844e2e-7630-4de0-aa41-ef81fc7de0a9, arubacloud.com/resource-account: 654c2dacc8d7 3a844e2e-7630-4de0-aa41-ef81fc7de0a9, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 3a844e2e-7630-4de0-aa41-ef81fc7de0a9}
      labels: {arubacloud.com/owner-project: 0409da67-4462-4e80-b285-a5c937c1c7fc}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:09Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: af6fe3657b62
      installation: '- c49dc304-a3a9-4d8c-ba74-513630081b30'
      cloudState: NotUsed
      sizeGB: 40
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 7088f0b0-ac57-48d5-9262-32d096320be8
      creationTimestamp: '2027-01-05T17:14:02Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: c49dc304-a3a9-4d8c-ba74-513630081b30
      creationTimestamp: '2027-01-05T17:14:02Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: d263b698-19a5-4582-85e0-56e49bca900b
      creationTimestamp: '2027-01-05T17:14:02Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 0409da67-4462-4e80-b285-a5c937c1c7fc
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '75'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:14:09.840Z 0409da67-4462-4e80-b285-a5c937c1c7fc', arubacloud.com/resource-tenant: ARU-000001 0409da67-4462-4e80-b285-a5c937c1c7fc, arubacloud.com/installation: '- c49dc304-a3a9-4d8c-ba74-513630081b30 0409da67-4462-4e80-b285-a5c937c1c7fc', arubacloud.com/resource-path: /projects 0409da67-4462-4e80-b285-a5c937c1c7fc, arubacloud.com/resource-account: 654c2dacc8d7 0409da67-4462-4e80-b285-a5c937c1c7fc, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 0409da67-4462-4e80-b285-a5c937c1c7fc}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:09Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- c49dc304-a3a9-4d8c-ba74-513630081b30'
  snapshots.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Snapshot
    metadata:
      name: leap-day-run-81f63f6c9
      namespace: default
      labels: {arubacloud.com/schedule: leap-day, arubacloud.com/uses-ylktoqmk-3a844e2e-7630-4de0-aa41-ef81fc7de0a9: 'true', arubacloud.com/owner-project: 0409da67-4462-4e80-b285-a5c937c1c7fc}
      annotations: {arubacloud.com/scheduled-for: '2027-01-05T17:14:12Z', arubacloud.com/adoption-policy: never, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"0409da67-4462-4e80-b285-a5c937c1c7fc","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:13.378Z ce97cb39-44bb-4283-86b3-77b2dcc4bbfb', arubacloud.com/resource-tenant: ARU-000001 ce97cb39-44bb-4283-86b3-77b2dcc4bbfb, arubacloud.com/installation: '- c49dc304-a3a9-4d8c-ba74-513630081b30 ce97cb39-44bb-4283-86b3-77b2dcc4bbfb', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/snapshots ce97cb39-44bb-4283-86b3-77b2dcc4bbfb, arubacloud.com/resource-account: 654c2dacc8d7 ce97cb39-44bb-4283-86b3-77b2dcc4bbfb, arubacloud.com/created-id: e87a1613e443df789558867f ce97cb39-44bb-4283-86b3-77b2dcc4bbfb}
      uid: ce97cb39-44bb-4283-86b3-77b2dcc4bbfb
      creationTimestamp: '2027-01-05T17:14:12Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-snapshots.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/adoption-policy': {}, 'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/scheduled-for': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/schedule': {}, 'f:arubacloud.com/uses-ylktoqmk-3a844e2e-7630-4de0-aa41-ef81fc7de0a9': {}}}, 'f:spec': {'f:region': {}, 'f:tags': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '96'
      finalizers: [metacontroller.io/compositecontroller-snapshots.arubacloud.com]
    spec:
      region: ITBG-Bergamo
      volumeReference: {name: shop}
      tags: [sched-37a8eef7109055, run-20270105171412]
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      projectReference: {name: shop, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}]
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, volumeReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 271a762da804
      installation: '- c49dc304-a3a9-4d8c-ba74-513630081b30'
      cloudState: Active
      volumeName: shop
      sizeGB: 40
      creationTime: '2027-01-05T17:14:13Z'
      volumeID: 5ba91faf7a024204f7c1bd87
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:14:09.900141+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-g236sfkgsozocev4
    state: Active
    since: 2027-01-05 17:14:09.900178+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:09.900175+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:10.882803+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-5d2sjfjipcumb7mg
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:14:11.482847+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:10.882845+00:00
    disabled_for: []
    revision: 1
  - kind: Snapshot
    id: e87a1613e443df789558867f
    name: leap-day-run-81f63f6c9
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:13.424516+00:00
    properties:
      billingPeriod: Hour
      sizeGb: 40
      dataCenter: ITBG-1
      type: Standard
      bootable: true
    tags:
    - sched-37a8eef7109055
    - run-20270105171412
    - k8s-37763rgn7u6f7p7k
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:13.824549+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:13.424547+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: 5ba91faf7a024204f7c1bd87}
  settled: []
