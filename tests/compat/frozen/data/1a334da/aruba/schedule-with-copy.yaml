# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:18:10.614343+00:00
objects:
  backupschedules.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BackupSchedule
    metadata:
      name: leap-day
      namespace: default
      uid: 71cb9267-a5ce-49fa-ba8a-e57570f7812e
      creationTimestamp: '2027-01-05T17:18:06Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/run-at': {}}}, 'f:spec': {'f:keep': {}, 'f:schedule': {}, 'f:template': {'f:kind': {}, 'f:spec': {'f:volumeReference': {'f:name': {}}}}, 'f:timeZone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      conditions: [{type: Ready, status: 'True', reason: Available, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:06Z'}]
      lastScheduleTime: '2027-01-05T17:18:06Z'
      lastSuccessTime: '2027-01-05T17:18:06Z'
      nextScheduleTime: '2028-02-29T03:00:00Z'
      overdueTime: '2028-02-29T05:00:00Z'
      copies: 1
      lastCopy: leap-day-run-a7937b64b
      lastHandledRunAt: first
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop
      namespace: default
      uid: fae64419-adb8-4219-b5a9-0d106aa7c3d5
      creationTimestamp: '2027-01-05T17:18:05Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:06Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '82'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"a81f842c-ff65-4888-9f8a-ddf8caa3d3a3","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:18:05.626Z fae64419-adb8-4219-b5a9-0d106aa7c3d5', arubacloud.com/resource-tenant: ARU-000001 fae64419-adb8-4219-b5a9-0d106aa7c3d5, arubacloud.com/installation: '- e993a875-0509-4b29-a943-fe1f8e422ac3 fae64419-adb8-4219-b5a9-0d106aa7c3d5', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages fae64419-adb8-4219-b5a9-0d106aa7c3d5, arubacloud.com/resource-account: 654c2dacc8d7 fae64419-adb8-4219-b5a9-0d106aa7c3d5, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 fae64419-adb8-4219-b5a9-0d106aa7c3d5}
      labels: {arubacloud.com/owner-project: a81f842c-ff65-4888-9f8a-ddf8caa3d3a3}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:05Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:06Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:06Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:06Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:05Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: af6fe3657b62
      installation: '- e993a875-0509-4b29-a943-fe1f8e422ac3'
      cloudState: NotUsed
      sizeGB: 40
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: f73b46b5-076d-49fe-ae96-82ac216fe142
      creationTimestamp: '2027-01-05T17:18:04Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:18:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: e993a875-0509-4b29-a943-fe1f8e422ac3
      creationTimestamp: '2027-01-05T17:18:04Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:18:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 74f43c57-251c-4509-a446-ebd6f9d4b74b
      creationTimestamp: '2027-01-05T17:18:04Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:18:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: a81f842c-ff65-4888-9f8a-ddf8caa3d3a3
      creationTimestamp: '2027-01-05T17:18:05Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:05Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '75'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:18:05.365Z a81f842c-ff65-4888-9f8a-ddf8caa3d3a3', arubacloud.com/resource-tenant: ARU-000001 a81f842c-ff65-4888-9f8a-ddf8caa3d3a3, arubacloud.com/installation: '- e993a875-0509-4b29-a943-fe1f8e422ac3 a81f842c-ff65-4888-9f8a-ddf8caa3d3a3', arubacloud.com/resource-path: /projects a81f842c-ff65-4888-9f8a-ddf8caa3d3a3, arubacloud.com/resource-account: 654c2dacc8d7 a81f842c-ff65-4888-9f8a-ddf8caa3d3a3, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 a81f842c-ff65-4888-9f8a-ddf8caa3d3a3}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:05Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:05Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:05Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:05Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- e993a875-0509-4b29-a943-fe1f8e422ac3'
  snapshots.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Snapshot
    metadata:
      name: leap-day-run-a7937b64b
      namespace: default
      labels: {arubacloud.com/schedule: leap-day, arubacloud.com/uses-fjazbyue-fae64419-adb8-4219-b5a9-0d106aa7c3d5: 'true', arubacloud.com/owner-project: a81f842c-ff65-4888-9f8a-ddf8caa3d3a3}
      annotations: {arubacloud.com/scheduled-for: '2027-01-05T17:18:06Z', arubacloud.com/adoption-policy: never, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"a81f842c-ff65-4888-9f8a-ddf8caa3d3a3","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:18:07.743Z 2f6e0717-b625-4dce-981a-b99135484802', arubacloud.com/resource-tenant: ARU-000001 2f6e0717-b625-4dce-981a-b99135484802, arubacloud.com/installation: '- e993a875-0509-4b29-a943-fe1f8e422ac3 2f6e0717-b625-4dce-981a-b99135484802', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/snapshots 2f6e0717-b625-4dce-981a-b99135484802, arubacloud.com/resource-account: 654c2dacc8d7 2f6e0717-b625-4dce-981a-b99135484802, arubacloud.com/created-id: e87a1613e443df789558867f 2f6e0717-b625-4dce-981a-b99135484802}
      uid: 2f6e0717-b625-4dce-981a-b99135484802
      creationTimestamp: '2027-01-05T17:18:06Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-snapshots.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/adoption-policy': {}, 'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/scheduled-for': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/schedule': {}, 'f:arubacloud.com/uses-fjazbyue-fae64419-adb8-4219-b5a9-0d106aa7c3d5': {}}}, 'f:spec': {'f:region': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '96'
      finalizers: [metacontroller.io/compositecontroller-snapshots.arubacloud.com]
    spec:
      region: ITBG-Bergamo
      volumeReference: {name: shop}
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      projectReference: {name: shop, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:07Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:08Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:08Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:08Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:07Z'}]
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, volumeReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 7b50bff0d44c
      installation: '- e993a875-0509-4b29-a943-fe1f8e422ac3'
      cloudState: Active
      volumeName: shop
      sizeGB: 40
      volumeID: 5ba91faf7a024204f7c1bd87
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:18:05.368647+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-lza3frybeabnn2ws
    state: Active
    since: 2027-01-05 17:18:05.368678+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:18:05.368676+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:18:05.635557+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-q5lqagmdtkyfeatp
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:18:06.235579+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:18:05.635577+00:00
    disabled_for: []
    revision: 1
  - kind: Snapshot
    id: e87a1613e443df789558867f
    name: leap-day-run-a7937b64b
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:18:07.747448+00:00
    properties:
      billingPeriod: Hour
      sizeGb: 40
      dataCenter: ITBG-1
      type: Standard
      bootable: true
    tags:
    - k8s-fjto2c3yp5idj22t
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:18:08.147476+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:18:07.747475+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: 5ba91faf7a024204f7c1bd87}
  settled: []
