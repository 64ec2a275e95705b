# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:14:19.232847+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: growing
      namespace: default
      uid: cc1f1f3b-60b4-4711-bea1-bd7075b506f3
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '118'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e54df40f-d9fd-4f77-a248-1242ae80b314","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:10.892Z cc1f1f3b-60b4-4711-bea1-bd7075b506f3', arubacloud.com/resource-tenant: ARU-000001 cc1f1f3b-60b4-4711-bea1-bd7075b506f3, arubacloud.com/installation: '- c18d507c-3239-4b85-ae18-1d3d7a0731bd cc1f1f3b-60b4-4711-bea1-bd7075b506f3', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages cc1f1f3b-60b4-4711-bea1-bd7075b506f3, arubacloud.com/resource-account: 654c2dacc8d7 cc1f1f3b-60b4-4711-bea1-bd7075b506f3, arubacloud.com/created-id: e87a1613e443df789558867f cc1f1f3b-60b4-4711-bea1-bd7075b506f3}
      labels: {arubacloud.com/owner-project: e54df40f-d9fd-4f77-a248-1242ae80b314}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Updating, status: 'True', reason: Synchronizing, message: Updating Synchronizing - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Ready, status: 'False', reason: Updating, message: The cloud reports Updating; waiting until it is ready, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:09Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- c18d507c-3239-4b85-ae18-1d3d7a0731bd'
      cloudState: Updating
      sizeGB: 60
      lastChange: eea144bf9ffd taken
      phaseStartTime: '2027-01-05T17:14:12.553Z'
      nextAttemptTime: '2027-01-05T17:15:12Z'
      message: The cloud reports Updating; waiting until it is ready
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: leaving
      namespace: default
      uid: 71d50693-a95a-4739-8513-2e7f2beb23e6
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '121'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e54df40f-d9fd-4f77-a248-1242ae80b314","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:10.889Z 71d50693-a95a-4739-8513-2e7f2beb23e6', arubacloud.com/resource-tenant: ARU-000001 71d50693-a95a-4739-8513-2e7f2beb23e6, arubacloud.com/installation: '- c18d507c-3239-4b85-ae18-1d3d7a0731bd 71d50693-a95a-4739-8513-2e7f2beb23e6', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 71d50693-a95a-4739-8513-2e7f2beb23e6, arubacloud.com/resource-account: 654c2dacc8d7 71d50693-a95a-4739-8513-2e7f2beb23e6, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 71d50693-a95a-4739-8513-2e7f2beb23e6}
      labels: {arubacloud.com/owner-project: e54df40f-d9fd-4f77-a248-1242ae80b314}
      deletionTimestamp: '2027-01-05T17:14:12Z'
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Deleting, status: 'True', reason: Synchronizing, message: Deleting Synchronizing - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Ready, status: 'False', reason: Deleting, message: Waiting until the cloud has deleted the resource, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:09Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- c18d507c-3239-4b85-ae18-1d3d7a0731bd'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:14:12.668Z'
      message: Waiting until the cloud has deleted the resource
      lastProgressTime: '2027-01-05T17:14:17.445Z'
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: creating
      namespace: default
      uid: 50068b5f-98a3-4041-b9fd-c629831ae7ad
      creationTimestamp: '2027-01-05T17:14:12Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '119'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e54df40f-d9fd-4f77-a248-1242ae80b314","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:12.897Z 50068b5f-98a3-4041-b9fd-c629831ae7ad', arubacloud.com/resource-tenant: ARU-000001 50068b5f-98a3-4041-b9fd-c629831ae7ad, arubacloud.com/installation: '- c18d507c-3239-4b85-ae18-1d3d7a0731bd 50068b5f-98a3-4041-b9fd-c629831ae7ad', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 50068b5f-98a3-4041-b9fd-c629831ae7ad, arubacloud.com/resource-account: 654c2dacc8d7 50068b5f-98a3-4041-b9fd-c629831ae7ad, arubacloud.com/created-id: c17c627923c6612f48268673 50068b5f-98a3-4041-b9fd-c629831ae7ad}
      labels: {arubacloud.com/owner-project: e54df40f-d9fd-4f77-a248-1242ae80b314}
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
      phase: Provisioning
      message: The cloud reports InCreation; waiting until it is ready
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:15Z'}, {type: Provisioning, status: 'True', reason: Synchronizing, message: Provisioning Synchronizing - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:15Z'}, {type: Ready, status: 'False', reason: Provisioning, message: The cloud reports InCreation; waiting until it is ready, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}]
      account: 654c2dacc8d7
      phaseStartTime: '2027-01-05T17:14:12.632Z'
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      lastProgressTime: '2027-01-05T17:14:13.037Z'
      installation: '- c18d507c-3239-4b85-ae18-1d3d7a0731bd'
      cloudState: InCreation
      sizeGB: 40
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: unanswered
      namespace: default
      uid: 3f20359e-f9ed-467e-9ad0-41f52fcac2bf
      creationTimestamp: '2027-01-05T17:14:12Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '115'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e54df40f-d9fd-4f77-a248-1242ae80b314","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:12.863Z 3f20359e-f9ed-467e-9ad0-41f52fcac2bf', arubacloud.com/resource-tenant: ARU-000001 3f20359e-f9ed-467e-9ad0-41f52fcac2bf, arubacloud.com/installation: '- c18d507c-3239-4b85-ae18-1d3d7a0731bd 3f20359e-f9ed-467e-9ad0-41f52fcac2bf', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 3f20359e-f9ed-467e-9ad0-41f52fcac2bf, arubacloud.com/resource-account: 654c2dacc8d7 3f20359e-f9ed-467e-9ad0-41f52fcac2bf}
      labels: {arubacloud.com/owner-project: e54df40f-d9fd-4f77-a248-1242ae80b314}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Creating
      message: 'Create failed: the request to 127.0.0.1 failed: the connection ended without a complete and valid response. The operator looks for the resource. If there is none, it sends another request at 2027-01-05T17:15:12Z'
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Creating, status: 'True', reason: Synchronizing, message: 'Creating Synchronizing - ERROR [technical]:  (status: 0, detail: the request to 127.0.0.1 failed: the connection ended without a complete and valid response)', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Ready, status: 'False', reason: CreateOutcomeUnknown, message: 'Create failed: the request to 127.0.0.1 failed: the connection ended without a complete and valid response. The operator looks for the resource. If there is none, it sends another request at 2027-01-05T17:15:12Z', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}]
      account: 654c2dacc8d7
      phaseStartTime: '2027-01-05T17:14:12.598Z'
      lastError: 'the request to 127.0.0.1 failed: the connection ended without a complete and valid response'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 32019666-6bca-48a1-a402-995b16318bd7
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
      uid: c18d507c-3239-4b85-ae18-1d3d7a0731bd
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
      uid: 1720e853-ef9a-4dea-acef-e3d3620a7de9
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
      uid: e54df40f-d9fd-4f77-a248-1242ae80b314
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '79'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:14:09.871Z e54df40f-d9fd-4f77-a248-1242ae80b314', arubacloud.com/resource-tenant: ARU-000001 e54df40f-d9fd-4f77-a248-1242ae80b314, arubacloud.com/installation: '- c18d507c-3239-4b85-ae18-1d3d7a0731bd e54df40f-d9fd-4f77-a248-1242ae80b314', arubacloud.com/resource-path: /projects e54df40f-d9fd-4f77-a248-1242ae80b314, arubacloud.com/resource-account: 654c2dacc8d7 e54df40f-d9fd-4f77-a248-1242ae80b314, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 e54df40f-d9fd-4f77-a248-1242ae80b314}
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
      installation: '- c18d507c-3239-4b85-ae18-1d3d7a0731bd'
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:14:09.930276+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-6fzd5n3k3bl2lo3m
    state: Active
    since: 2027-01-05 17:14:09.930318+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:09.930315+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: leaving
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:10.979302+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-vstpliiq3dq7atxm
    region: ITBG-Bergamo
    state: Deleting
    since: 2027-01-05 17:14:12.020867+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:14:11.379329+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: growing
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:11.050276+00:00
    properties:
      sizeGb: 60
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-5pmq2zv4yvquilrk
    region: ITBG-Bergamo
    state: Updating
    since: 2027-01-05 17:14:12.020867+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:14:11.450307+00:00
    disabled_for: []
    updated: 2027-01-05 17:14:12.020867+00:00
    revision: 2
  - kind: ElasticIP
    id: 23a7711a8133287637ebdcd9
    name: unanswered
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:12.020867+00:00
    properties:
      address: null
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-xkgnfdm5g7na4vh3
    region: ITBG-Bergamo
    state: InCreation
    since: 2027-01-05 17:14:12.020867+00:00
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
    created: 2027-01-05 17:14:12.020867+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-yeu5mvpbqyrizsdy
    region: ITBG-Bergamo
    state: InCreation
    since: 2027-01-05 17:14:12.020867+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
  settled:
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: leaving
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:10.979302+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-vstpliiq3dq7atxm
    region: ITBG-Bergamo
    state: Deleted
    since: 2027-01-05 17:14:12.420867+00:00
    previous_state:
    - Deleting
    - 2027-01-05 17:14:12.020867+00:00
    disabled_for: []
    revision: 1
    deleted: 2027-01-05 17:14:12.420867+00:00
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: growing
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:11.050276+00:00
    properties:
      sizeGb: 60
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-5pmq2zv4yvquilrk
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:14:12.320867+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:14:12.020867+00:00
    disabled_for: []
    updated: 2027-01-05 17:14:12.020867+00:00
    revision: 2
  - kind: ElasticIP
    id: 23a7711a8133287637ebdcd9
    name: unanswered
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:12.020867+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-xkgnfdm5g7na4vh3
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:14:12.320867+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:12.020867+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: c17c627923c6612f48268673
    name: creating
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:12.020867+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-yeu5mvpbqyrizsdy
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:14:12.420867+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:12.020867+00:00
    disabled_for: []
    revision: 1
