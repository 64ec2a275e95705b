# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:17:18.389394+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: pruned
      namespace: default
      labels: {kustomize.toolkit.fluxcd.io/name: cloud, kustomize.toolkit.fluxcd.io/namespace: flux-system, arubacloud.com/owner-project: 20e68b1a-d73f-4cac-82a5-ea42d92457a2}
      uid: 3707fd10-ea8a-46a6-923c-6440bac7c00f
      creationTimestamp: '2027-01-05T17:17:14Z'
      generation: 2
      managedFields: [{manager: kustomize-controller, operation: Apply, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kustomize.toolkit.fluxcd.io/name': {}, 'f:kustomize.toolkit.fluxcd.io/namespace': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '95'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"20e68b1a-d73f-4cac-82a5-ea42d92457a2","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:15.113Z 3707fd10-ea8a-46a6-923c-6440bac7c00f', arubacloud.com/resource-tenant: ARU-000001 3707fd10-ea8a-46a6-923c-6440bac7c00f, arubacloud.com/installation: '- 3a7525b9-fb7d-4bcf-b379-c679d700a2ed 3707fd10-ea8a-46a6-923c-6440bac7c00f', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 3707fd10-ea8a-46a6-923c-6440bac7c00f, arubacloud.com/resource-account: 654c2dacc8d7 3707fd10-ea8a-46a6-923c-6440bac7c00f, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 3707fd10-ea8a-46a6-923c-6440bac7c00f}
      deletionTimestamp: '2027-01-05T17:17:16Z'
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:15Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:15Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:16Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:16Z'}, {type: Ready, status: 'False', reason: InUse, message: 'Still used by Snapshot default/shop. Delete these first, if you no longer need their data', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:16Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:14Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 3a7525b9-fb7d-4bcf-b379-c679d700a2ed'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:17:16.534Z'
      message: Still used by Snapshot default/shop. Delete these first, if you no longer need their data
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 4d26346a-917d-4b4c-b7c5-1379aa37a74b
      creationTimestamp: '2027-01-05T17:17:12Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 3a7525b9-fb7d-4bcf-b379-c679d700a2ed
      creationTimestamp: '2027-01-05T17:17:12Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: d99caa2b-e647-49bf-8a85-a097cef10e63
      creationTimestamp: '2027-01-05T17:17:12Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 20e68b1a-d73f-4cac-82a5-ea42d92457a2
      creationTimestamp: '2027-01-05T17:17:14Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:14Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '79'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:17:14.910Z 20e68b1a-d73f-4cac-82a5-ea42d92457a2', arubacloud.com/resource-tenant: ARU-000001 20e68b1a-d73f-4cac-82a5-ea42d92457a2, arubacloud.com/installation: '- 3a7525b9-fb7d-4bcf-b379-c679d700a2ed 20e68b1a-d73f-4cac-82a5-ea42d92457a2', arubacloud.com/resource-path: /projects 20e68b1a-d73f-4cac-82a5-ea42d92457a2, arubacloud.com/resource-account: 654c2dacc8d7 20e68b1a-d73f-4cac-82a5-ea42d92457a2, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 20e68b1a-d73f-4cac-82a5-ea42d92457a2}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:14Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:14Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:14Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:14Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 3a7525b9-fb7d-4bcf-b379-c679d700a2ed'
  snapshots.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Snapshot
    metadata:
      name: shop
      namespace: default
      uid: a7815961-9fb4-46ea-98c7-03a94ad163bf
      creationTimestamp: '2027-01-05T17:17:14Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:14Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-snapshots.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-daoebvbv-3707fd10-ea8a-46a6-923c-6440bac7c00f': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '93'
      finalizers: [metacontroller.io/compositecontroller-snapshots.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"20e68b1a-d73f-4cac-82a5-ea42d92457a2","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:15.742Z a7815961-9fb4-46ea-98c7-03a94ad163bf', arubacloud.com/resource-tenant: ARU-000001 a7815961-9fb4-46ea-98c7-03a94ad163bf, arubacloud.com/installation: '- 3a7525b9-fb7d-4bcf-b379-c679d700a2ed a7815961-9fb4-46ea-98c7-03a94ad163bf', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/snapshots a7815961-9fb4-46ea-98c7-03a94ad163bf, arubacloud.com/resource-account: 654c2dacc8d7 a7815961-9fb4-46ea-98c7-03a94ad163bf, arubacloud.com/created-id: e87a1613e443df789558867f a7815961-9fb4-46ea-98c7-03a94ad163bf}
      labels: {arubacloud.com/uses-daoebvbv-3707fd10-ea8a-46a6-923c-6440bac7c00f: 'true', arubacloud.com/owner-project: 20e68b1a-d73f-4cac-82a5-ea42d92457a2}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [nightly, of-the-shop]
      volumeReference: {name: pruned, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:15Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:16Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:16Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:16Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:14Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, volumeReference default/pruned 5ba91faf7a024204f7c1bd87]
      appliedSpec: 4caccf53dcd6
      installation: '- 3a7525b9-fb7d-4bcf-b379-c679d700a2ed'
      cloudState: Active
      volumeName: pruned
      sizeGB: 40
      volumeID: 5ba91faf7a024204f7c1bd87
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:17:14.920962+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-7smomyu7kujegsrd
    state: Active
    since: 2027-01-05 17:17:14.920991+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:14.920989+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: pruned
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:15.125050+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-2nuhnbtjznh3cwve
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:15.525073+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:15.125072+00:00
    disabled_for: []
    revision: 1
  - kind: Snapshot
    id: e87a1613e443df789558867f
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:15.750822+00:00
    properties:
      billingPeriod: Hour
      sizeGb: 40
      dataCenter: ITBG-1
      type: Performance
      bootable: false
    tags:
    - nightly
    - of-the-shop
    - k8s-gfolqxwk2cet2ugc
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:16.150854+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:15.750852+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: 5ba91faf7a024204f7c1bd87}
  settled: []
