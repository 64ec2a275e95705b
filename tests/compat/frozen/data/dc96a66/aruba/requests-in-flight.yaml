# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:17:55.008543+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: growing
      namespace: default
      uid: 0aac28b1-5b87-4592-8c2a-debcdf77cb56
      creationTimestamp: '2027-01-05T17:17:52Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:53Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:53Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '105'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"476f39d2-0ac9-4969-857b-6e9a88b8d438","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:52.601Z 0aac28b1-5b87-4592-8c2a-debcdf77cb56', arubacloud.com/resource-tenant: ARU-000001 0aac28b1-5b87-4592-8c2a-debcdf77cb56, arubacloud.com/installation: '- 8065dcc3-795c-43b0-a5ec-282f82014cbe 0aac28b1-5b87-4592-8c2a-debcdf77cb56', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 0aac28b1-5b87-4592-8c2a-debcdf77cb56, arubacloud.com/resource-account: 654c2dacc8d7 0aac28b1-5b87-4592-8c2a-debcdf77cb56, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 0aac28b1-5b87-4592-8c2a-debcdf77cb56}
      labels: {arubacloud.com/owner-project: 476f39d2-0ac9-4969-857b-6e9a88b8d438}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
      zone: ITBG-1
      sizeGB: 60
      type: Performance
    status:
      observedGeneration: 2
      phase: Updating
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:52Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:53Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:53Z'}, {type: Updating, status: 'True', reason: Synchronizing, message: Updating Synchronizing - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:53Z'}, {type: Ready, status: 'False', reason: Updating, message: Waiting until the cloud has applied spec.sizeGB, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:53Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:52Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      appliedSpec: b2e3704c17f3
      installation: '- 8065dcc3-795c-43b0-a5ec-282f82014cbe'
      cloudState: NotUsed
      sizeGB: 40
      lastChange: eea144bf9ffd taken
      phaseStartTime: '2027-01-05T17:17:53.473Z'
      nextAttemptTime: '2027-01-05T17:18:53Z'
      message: Waiting until the cloud has applied spec.sizeGB
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: leaving
      namespace: default
      uid: 8575d273-ebc0-4976-9058-86666c7f099d
      creationTimestamp: '2027-01-05T17:17:52Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:52Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:53Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '114'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"476f39d2-0ac9-4969-857b-6e9a88b8d438","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:52.602Z 8575d273-ebc0-4976-9058-86666c7f099d', arubacloud.com/resource-tenant: ARU-000001 8575d273-ebc0-4976-9058-86666c7f099d, arubacloud.com/installation: '- 8065dcc3-795c-43b0-a5ec-282f82014cbe 8575d273-ebc0-4976-9058-86666c7f099d', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 8575d273-ebc0-4976-9058-86666c7f099d, arubacloud.com/resource-account: 654c2dacc8d7 8575d273-ebc0-4976-9058-86666c7f099d, arubacloud.com/created-id: e87a1613e443df789558867f 8575d273-ebc0-4976-9058-86666c7f099d}
      labels: {arubacloud.com/owner-project: 476f39d2-0ac9-4969-857b-6e9a88b8d438}
      deletionTimestamp: '2027-01-05T17:17:53Z'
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:52Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:53Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:53Z'}, {type: Deleting, status: 'True', reason: Synchronizing, message: Deleting Synchronizing - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:53Z'}, {type: Ready, status: 'False', reason: Deleting, message: Waiting until the cloud has deleted the resource, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:53Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:52Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      appliedSpec: b2e3704c17f3
      installation: '- 8065dcc3-795c-43b0-a5ec-282f82014cbe'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:17:53.555Z'
      message: Waiting until the cloud has deleted the resource
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: creating
      namespace: default
      uid: 4db6f1b4-9fee-414b-a601-080550841452
      creationTimestamp: '2027-01-05T17:17:53Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:53Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:53Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '112'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"476f39d2-0ac9-4969-857b-6e9a88b8d438","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:53.516Z 4db6f1b4-9fee-414b-a601-080550841452', arubacloud.com/resource-tenant: ARU-000001 4db6f1b4-9fee-414b-a601-080550841452, arubacloud.com/installation: '- 8065dcc3-795c-43b0-a5ec-282f82014cbe 4db6f1b4-9fee-414b-a601-080550841452', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 4db6f1b4-9fee-414b-a601-080550841452, arubacloud.com/resource-account: 654c2dacc8d7 4db6f1b4-9fee-414b-a601-080550841452, arubacloud.com/created-id: c17c627923c6612f48268673 4db6f1b4-9fee-414b-a601-080550841452}
      labels: {arubacloud.com/owner-project: 476f39d2-0ac9-4969-857b-6e9a88b8d438}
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
      projectID: 4da5e709d4713d60c8a70639
      phase: Creating
      message: Created; waiting until the cloud shows it
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:53Z'}, {type: Creating, status: 'True', reason: Synchronizing, message: Creating Synchronizing - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:53Z'}, {type: Ready, status: 'False', reason: Created, message: Created; waiting until the cloud shows it, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:53Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:53Z'}]
      account: 654c2dacc8d7
      phaseStartTime: '2027-01-05T17:17:53.460Z'
      resourceID: c17c627923c6612f48268673
      origin: Created
      lastProgressTime: '2027-01-05T17:17:53.527Z'
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: unanswered
      namespace: default
      uid: 4fe2ecfe-4f0a-404c-8519-a2660832e721
      creationTimestamp: '2027-01-05T17:17:53Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:53Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:53Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '110'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"476f39d2-0ac9-4969-857b-6e9a88b8d438","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:53.514Z 4fe2ecfe-4f0a-404c-8519-a2660832e721', arubacloud.com/resource-tenant: ARU-000001 4fe2ecfe-4f0a-404c-8519-a2660832e721, arubacloud.com/installation: '- 8065dcc3-795c-43b0-a5ec-282f82014cbe 4fe2ecfe-4f0a-404c-8519-a2660832e721', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 4fe2ecfe-4f0a-404c-8519-a2660832e721, arubacloud.com/resource-account: 654c2dacc8d7 4fe2ecfe-4f0a-404c-8519-a2660832e721}
      labels: {arubacloud.com/owner-project: 476f39d2-0ac9-4969-857b-6e9a88b8d438}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Creating
      message: 'Create failed: the request to 127.0.0.1 failed: the connection ended without a complete and valid response. The operator looks for the resource. If there is none, it sends another request at 2027-01-05T17:18:53Z'
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:53Z'}, {type: Creating, status: 'True', reason: Synchronizing, message: 'Creating Synchronizing - ERROR [technical]:  (status: 0, detail: the request to 127.0.0.1 failed: the connection ended without a complete and valid response)', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:53Z'}, {type: Ready, status: 'False', reason: CreateOutcomeUnknown, message: 'Create failed: the request to 127.0.0.1 failed: the connection ended without a complete and valid response. The operator looks for the resource. If there is none, it sends another request at 2027-01-05T17:18:53Z', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:53Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:53Z'}]
      account: 654c2dacc8d7
      phaseStartTime: '2027-01-05T17:17:53.453Z'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: c51d1ae4-4454-451a-a797-34bb2d333b3a
      creationTimestamp: '2027-01-05T17:17:49Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 8065dcc3-795c-43b0-a5ec-282f82014cbe
      creationTimestamp: '2027-01-05T17:17:49Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 778153ad-286d-42a6-8e7b-8691fe95360c
      creationTimestamp: '2027-01-05T17:17:49Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 476f39d2-0ac9-4969-857b-6e9a88b8d438
      creationTimestamp: '2027-01-05T17:17:52Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:52Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:52Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '75'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:17:52.301Z 476f39d2-0ac9-4969-857b-6e9a88b8d438', arubacloud.com/resource-tenant: ARU-000001 476f39d2-0ac9-4969-857b-6e9a88b8d438, arubacloud.com/installation: '- 8065dcc3-795c-43b0-a5ec-282f82014cbe 476f39d2-0ac9-4969-857b-6e9a88b8d438', arubacloud.com/resource-path: /projects 476f39d2-0ac9-4969-857b-6e9a88b8d438, arubacloud.com/resource-account: 654c2dacc8d7 476f39d2-0ac9-4969-857b-6e9a88b8d438, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 476f39d2-0ac9-4969-857b-6e9a88b8d438}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:52Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:52Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:52Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:52Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 8065dcc3-795c-43b0-a5ec-282f82014cbe'
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:17:52.320683+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-zidmz2a3dlhvpowx
    state: Active
    since: 2027-01-05 17:17:52.320707+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:52.320705+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: growing
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:52.621960+00:00
    properties:
      sizeGb: 60
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-yz6fztykjqamejeo
    region: ITBG-Bergamo
    state: Updating
    since: 2027-01-05 17:17:53.362684+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:17:53.021984+00:00
    disabled_for: []
    updated: 2027-01-05 17:17:53.362684+00:00
    revision: 2
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: leaving
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:52.629739+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-ti3qskz6hldetmqg
    region: ITBG-Bergamo
    state: Deleting
    since: 2027-01-05 17:17:53.362684+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:17:53.029770+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 23a7711a8133287637ebdcd9
    name: unanswered
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:53.362684+00:00
    properties:
      address: null
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-zqmdf6pvwebuiwlt
    region: ITBG-Bergamo
    state: InCreation
    since: 2027-01-05 17:17:53.362684+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: c17c627923c6612f48268673
    name: creating
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:53.362684+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-23ybsbx3c7pluk2t
    region: ITBG-Bergamo
    state: InCreation
    since: 2027-01-05 17:17:53.362684+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
  settled:
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: growing
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:52.621960+00:00
    properties:
      sizeGb: 60
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-yz6fztykjqamejeo
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:53.662684+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:17:53.362684+00:00
    disabled_for: []
    updated: 2027-01-05 17:17:53.362684+00:00
    revision: 2
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: leaving
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:52.629739+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-ti3qskz6hldetmqg
    region: ITBG-Bergamo
    state: Deleted
    since: 2027-01-05 17:17:53.762684+00:00
    previous_state:
    - Deleting
    - 2027-01-05 17:17:53.362684+00:00
    disabled_for: []
    revision: 1
    deleted: 2027-01-05 17:17:53.762684+00:00
  - kind: ElasticIP
    id: 23a7711a8133287637ebdcd9
    name: unanswered
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:53.362684+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-zqmdf6pvwebuiwlt
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:53.662684+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:53.362684+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: c17c627923c6612f48268673
    name: creating
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:53.362684+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-23ybsbx3c7pluk2t
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:53.762684+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:53.362684+00:00
    disabled_for: []
    revision: 1
