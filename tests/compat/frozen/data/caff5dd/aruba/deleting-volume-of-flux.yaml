# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:17:29.920024+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: pruned
      namespace: default
      labels: {kustomize.toolkit.fluxcd.io/name: cloud, kustomize.toolkit.fluxcd.io/namespace: flux-system, arubacloud.com/owner-project: bc86ce7d-b0f6-4da7-a06f-5ea7e0867def}
      uid: 94e2e782-0149-4edf-a14c-4cbcaedbdfcd
      creationTimestamp: '2027-01-05T17:17:21Z'
      generation: 2
      managedFields: [{manager: kustomize-controller, operation: Apply, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kustomize.toolkit.fluxcd.io/name': {}, 'f:kustomize.toolkit.fluxcd.io/namespace': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:27Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '86'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"bc86ce7d-b0f6-4da7-a06f-5ea7e0867def","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:22.008Z 94e2e782-0149-4edf-a14c-4cbcaedbdfcd', arubacloud.com/resource-tenant: ARU-000001 94e2e782-0149-4edf-a14c-4cbcaedbdfcd, arubacloud.com/installation: '- 82bc8072-98d8-441f-b53b-c2dd703dbc6a 94e2e782-0149-4edf-a14c-4cbcaedbdfcd', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 94e2e782-0149-4edf-a14c-4cbcaedbdfcd, arubacloud.com/resource-account: 654c2dacc8d7 94e2e782-0149-4edf-a14c-4cbcaedbdfcd, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 94e2e782-0149-4edf-a14c-4cbcaedbdfcd}
      deletionTimestamp: '2027-01-05T17:17:22Z'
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:21Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:22Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:22Z'}, {type: Deleting, status: 'True', reason: Synchronizing, message: Deleting Synchronizing - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:22Z'}, {type: Ready, status: 'False', reason: Deleting, message: Waiting until the cloud has deleted the resource, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:22Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:21Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 82bc8072-98d8-441f-b53b-c2dd703dbc6a'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:17:22.710Z'
      message: Waiting until the cloud has deleted the resource
      lastProgressTime: '2027-01-05T17:17:27.809Z'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 80b58d6a-3bc7-4510-bb07-0e2949ba5adb
      creationTimestamp: '2027-01-05T17:17:16Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 82bc8072-98d8-441f-b53b-c2dd703dbc6a
      creationTimestamp: '2027-01-05T17:17:16Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: ea4dacbe-4ff0-4ff5-bb77-89c0b8907788
      creationTimestamp: '2027-01-05T17:17:16Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: bc86ce7d-b0f6-4da7-a06f-5ea7e0867def
      creationTimestamp: '2027-01-05T17:17:21Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:21Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:21Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '75'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:17:21.782Z bc86ce7d-b0f6-4da7-a06f-5ea7e0867def', arubacloud.com/resource-tenant: ARU-000001 bc86ce7d-b0f6-4da7-a06f-5ea7e0867def, arubacloud.com/installation: '- 82bc8072-98d8-441f-b53b-c2dd703dbc6a bc86ce7d-b0f6-4da7-a06f-5ea7e0867def', arubacloud.com/resource-path: /projects bc86ce7d-b0f6-4da7-a06f-5ea7e0867def, arubacloud.com/resource-account: 654c2dacc8d7 bc86ce7d-b0f6-4da7-a06f-5ea7e0867def, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 bc86ce7d-b0f6-4da7-a06f-5ea7e0867def}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:21Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:21Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:21Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:21Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 82bc8072-98d8-441f-b53b-c2dd703dbc6a'
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:17:21.788057+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-pukxqyl6lnkgfbq4
    state: Active
    since: 2027-01-05 17:17:21.788076+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:21.788075+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: pruned
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:22.025470+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-bg4jffw6d37vvbgw
    region: ITBG-Bergamo
    state: Deleting
    since: 2027-01-05 17:17:22.580161+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:17:22.425497+00:00
    disabled_for: []
    revision: 1
  settled:
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: pruned
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:22.025470+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-bg4jffw6d37vvbgw
    region: ITBG-Bergamo
    state: Deleted
    since: 2027-01-05 17:17:22.980161+00:00
    previous_state:
    - Deleting
    - 2027-01-05 17:17:22.580161+00:00
    disabled_for: []
    revision: 1
    deleted: 2027-01-05 17:17:22.980161+00:00
