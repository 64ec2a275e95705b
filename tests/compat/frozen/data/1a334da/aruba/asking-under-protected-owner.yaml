# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:17:24.306305+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: asked
      namespace: default
      uid: 8f96da51-6892-48b0-8cf8-7f1f0389c0ab
      creationTimestamp: '2027-01-05T17:17:20Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:20Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:22Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '100'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e3a407ed-6c96-4078-b6ca-b961a62c6831","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:21.413Z 8f96da51-6892-48b0-8cf8-7f1f0389c0ab', arubacloud.com/resource-tenant: ARU-000001 8f96da51-6892-48b0-8cf8-7f1f0389c0ab, arubacloud.com/installation: '- 2e8dc7fa-61f8-446b-9d47-ec914d824bb3 8f96da51-6892-48b0-8cf8-7f1f0389c0ab', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 8f96da51-6892-48b0-8cf8-7f1f0389c0ab, arubacloud.com/resource-account: 654c2dacc8d7 8f96da51-6892-48b0-8cf8-7f1f0389c0ab, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 8f96da51-6892-48b0-8cf8-7f1f0389c0ab}
      labels: {arubacloud.com/owner-project: e3a407ed-6c96-4078-b6ca-b961a62c6831}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:21Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:22Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:22Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:22Z'}, {type: Ready, status: 'False', reason: DeletionBlocked, message: 'The deletion is blocked: it is inside Project default/shop, which is protected. To delete BlockStorage default/asked and its data on purpose, run: kubectl annotate --overwrite arubs asked -n default arubacloud.com/allow-delete=asked. To remove this object and keep the resources, set arubacloud.com/delete-policy: orphan on it', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:22Z'}, {type: Stalled, status: 'True', reason: DeletionBlocked, message: 'The deletion is blocked: it is inside Project default/shop, which is protected. To delete BlockStorage default/asked and its data on purpose, run: kubectl annotate --overwrite arubs asked -n default arubacloud.com/allow-delete=asked. To remove this object and keep the resources, set arubacloud.com/delete-policy: orphan on it', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:22Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 2e8dc7fa-61f8-446b-9d47-ec914d824bb3'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:17:22.513Z'
      message: 'The deletion is blocked: it is inside Project default/shop, which is protected. To delete BlockStorage default/asked and its data on purpose, run: kubectl annotate --overwrite arubs asked -n default arubacloud.com/allow-delete=asked. To remove this object and keep the resources, set arubacloud.com/delete-policy: orphan on it'
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: other
      namespace: default
      uid: f52a338b-ccd4-4e49-ab2c-4ff5603d8428
      creationTimestamp: '2027-01-05T17:17:20Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:20Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:22Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '93'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e3a407ed-6c96-4078-b6ca-b961a62c6831","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:21.425Z f52a338b-ccd4-4e49-ab2c-4ff5603d8428', arubacloud.com/resource-tenant: ARU-000001 f52a338b-ccd4-4e49-ab2c-4ff5603d8428, arubacloud.com/installation: '- 2e8dc7fa-61f8-446b-9d47-ec914d824bb3 f52a338b-ccd4-4e49-ab2c-4ff5603d8428', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages f52a338b-ccd4-4e49-ab2c-4ff5603d8428, arubacloud.com/resource-account: 654c2dacc8d7 f52a338b-ccd4-4e49-ab2c-4ff5603d8428, arubacloud.com/created-id: e87a1613e443df789558867f f52a338b-ccd4-4e49-ab2c-4ff5603d8428}
      labels: {arubacloud.com/owner-project: e3a407ed-6c96-4078-b6ca-b961a62c6831}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:21Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:22Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:22Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:22Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:20Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 2e8dc7fa-61f8-446b-9d47-ec914d824bb3'
      cloudState: NotUsed
      sizeGB: 40
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 3002ef1d-1b64-407a-bccb-cc41e26af6f1
      creationTimestamp: '2027-01-05T17:17:17Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 2e8dc7fa-61f8-446b-9d47-ec914d824bb3
      creationTimestamp: '2027-01-05T17:17:17Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 8fe0b9ad-0a51-47fb-9bd0-38b90a89bf45
      creationTimestamp: '2027-01-05T17:17:17Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: e3a407ed-6c96-4078-b6ca-b961a62c6831
      creationTimestamp: '2027-01-05T17:17:20Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:22Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/deletion-protection': {}}}, 'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}]
      resourceVersion: '97'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:17:21.129Z e3a407ed-6c96-4078-b6ca-b961a62c6831', arubacloud.com/resource-tenant: ARU-000001 e3a407ed-6c96-4078-b6ca-b961a62c6831, arubacloud.com/installation: '- 2e8dc7fa-61f8-446b-9d47-ec914d824bb3 e3a407ed-6c96-4078-b6ca-b961a62c6831', arubacloud.com/resource-path: /projects e3a407ed-6c96-4078-b6ca-b961a62c6831, arubacloud.com/resource-account: 654c2dacc8d7 e3a407ed-6c96-4078-b6ca-b961a62c6831, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 e3a407ed-6c96-4078-b6ca-b961a62c6831, arubacloud.com/deletion-protection: 'true'}
      deletionTimestamp: '2027-01-05T17:17:22Z'
      deletionGracePeriodSeconds: 0
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 2
      account: 654c2dacc8d7
      phase: Deleting
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:21Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:22Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:22Z'}, {type: Ready, status: 'False', reason: DeletionBlocked, message: 'The deletion is blocked: this object is protected: remove arubacloud.com/deletion-protection from it, its Namespace or the settings. To remove this object and keep the resources, set arubacloud.com/delete-policy: orphan on it', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:22Z'}, {type: Stalled, status: 'True', reason: DeletionBlocked, message: 'The deletion is blocked: this object is protected: remove arubacloud.com/deletion-protection from it, its Namespace or the settings. To remove this object and keep the resources, set arubacloud.com/delete-policy: orphan on it', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:22Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 2e8dc7fa-61f8-446b-9d47-ec914d824bb3'
      phaseStartTime: '2027-01-05T17:17:22.306Z'
      message: 'The deletion is blocked: this object is protected: remove arubacloud.com/deletion-protection from it, its Namespace or the settings. To remove this object and keep the resources, set arubacloud.com/delete-policy: orphan on it'
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:17:21.140656+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-qcgyn5z64ouraea4
    state: Active
    since: 2027-01-05 17:17:21.140678+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:21.140677+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: asked
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:21.433798+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-t72ay5fdceqfoink
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:21.833822+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:21.433820+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: other
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:21.453726+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-hpzxphrrozeldu35
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:21.853751+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:21.453749+00:00
    disabled_for: []
    revision: 1
  settled: []
