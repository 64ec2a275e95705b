# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:17:12.102234+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: growing
      namespace: default
      uid: a045ed92-552c-4986-aed6-727092fedbee
      creationTimestamp: '2027-01-05T17:17:03Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:03Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '118'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"4158b350-680c-4176-b9ce-30aa09357a13","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:04.339Z a045ed92-552c-4986-aed6-727092fedbee', arubacloud.com/resource-tenant: ARU-000001 a045ed92-552c-4986-aed6-727092fedbee, arubacloud.com/installation: '- c81a35b5-7bb9-42b9-a3df-f4911422ea9f a045ed92-552c-4986-aed6-727092fedbee', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages a045ed92-552c-4986-aed6-727092fedbee, arubacloud.com/resource-account: 654c2dacc8d7 a045ed92-552c-4986-aed6-727092fedbee, arubacloud.com/created-id: e87a1613e443df789558867f a045ed92-552c-4986-aed6-727092fedbee}
      labels: {arubacloud.com/owner-project: 4158b350-680c-4176-b9ce-30aa09357a13}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:04Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:04Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:05Z'}, {type: Updating, status: 'True', reason: Synchronizing, message: Updating Synchronizing - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:05Z'}, {type: Ready, status: 'False', reason: Updating, message: The cloud reports Updating; waiting until it is ready, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:05Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:03Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- c81a35b5-7bb9-42b9-a3df-f4911422ea9f'
      cloudState: Updating
      sizeGB: 60
      lastChange: eea144bf9ffd taken
      phaseStartTime: '2027-01-05T17:17:05.423Z'
      nextAttemptTime: '2027-01-05T17:18:05Z'
      message: The cloud reports Updating; waiting until it is ready
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: leaving
      namespace: default
      uid: 0f58fc4e-a491-49c1-8a93-e2698fdbec7b
      creationTimestamp: '2027-01-05T17:17:03Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:03Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:03Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:10Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '121'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"4158b350-680c-4176-b9ce-30aa09357a13","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:04.328Z 0f58fc4e-a491-49c1-8a93-e2698fdbec7b', arubacloud.com/resource-tenant: ARU-000001 0f58fc4e-a491-49c1-8a93-e2698fdbec7b, arubacloud.com/installation: '- c81a35b5-7bb9-42b9-a3df-f4911422ea9f 0f58fc4e-a491-49c1-8a93-e2698fdbec7b', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 0f58fc4e-a491-49c1-8a93-e2698fdbec7b, arubacloud.com/resource-account: 654c2dacc8d7 0f58fc4e-a491-49c1-8a93-e2698fdbec7b, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 0f58fc4e-a491-49c1-8a93-e2698fdbec7b}
      labels: {arubacloud.com/owner-project: 4158b350-680c-4176-b9ce-30aa09357a13}
      deletionTimestamp: '2027-01-05T17:17:05Z'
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:04Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:04Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:05Z'}, {type: Deleting, status: 'True', reason: Synchronizing, message: Deleting Synchronizing - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:05Z'}, {type: Ready, status: 'False', reason: Deleting, message: Waiting until the cloud has deleted the resource, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:05Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:03Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- c81a35b5-7bb9-42b9-a3df-f4911422ea9f'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:17:05.562Z'
      message: Waiting until the cloud has deleted the resource
      lastProgressTime: '2027-01-05T17:17:10.369Z'
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: creating
      namespace: default
      uid: 7f118a8e-e1a9-4c83-bc37-2ddf21cdd37a
      creationTimestamp: '2027-01-05T17:17:05Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '119'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"4158b350-680c-4176-b9ce-30aa09357a13","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:05.962Z 7f118a8e-e1a9-4c83-bc37-2ddf21cdd37a', arubacloud.com/resource-tenant: ARU-000001 7f118a8e-e1a9-4c83-bc37-2ddf21cdd37a, arubacloud.com/installation: '- c81a35b5-7bb9-42b9-a3df-f4911422ea9f 7f118a8e-e1a9-4c83-bc37-2ddf21cdd37a', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 7f118a8e-e1a9-4c83-bc37-2ddf21cdd37a, arubacloud.com/resource-account: 654c2dacc8d7 7f118a8e-e1a9-4c83-bc37-2ddf21cdd37a, arubacloud.com/created-id: c17c627923c6612f48268673 7f118a8e-e1a9-4c83-bc37-2ddf21cdd37a}
      labels: {arubacloud.com/owner-project: 4158b350-680c-4176-b9ce-30aa09357a13}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:05Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}, {type: Provisioning, status: 'True', reason: Synchronizing, message: Provisioning Synchronizing - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}, {type: Ready, status: 'False', reason: Provisioning, message: The cloud reports InCreation; waiting until it is ready, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:05Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:05Z'}]
      account: 654c2dacc8d7
      phaseStartTime: '2027-01-05T17:17:05.422Z'
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      lastProgressTime: '2027-01-05T17:17:05.993Z'
      installation: '- c81a35b5-7bb9-42b9-a3df-f4911422ea9f'
      cloudState: InCreation
      sizeGB: 40
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: unanswered
      namespace: default
      uid: 10dead41-bb7f-432b-b8f9-359b8b7b5ec1
      creationTimestamp: '2027-01-05T17:17:05Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:05Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '114'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"4158b350-680c-4176-b9ce-30aa09357a13","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:05.932Z 10dead41-bb7f-432b-b8f9-359b8b7b5ec1', arubacloud.com/resource-tenant: ARU-000001 10dead41-bb7f-432b-b8f9-359b8b7b5ec1, arubacloud.com/installation: '- c81a35b5-7bb9-42b9-a3df-f4911422ea9f 10dead41-bb7f-432b-b8f9-359b8b7b5ec1', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 10dead41-bb7f-432b-b8f9-359b8b7b5ec1, arubacloud.com/resource-account: 654c2dacc8d7 10dead41-bb7f-432b-b8f9-359b8b7b5ec1}
      labels: {arubacloud.com/owner-project: 4158b350-680c-4176-b9ce-30aa09357a13}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Creating
      message: 'Create failed: the request to 127.0.0.1 failed: the connection ended without a complete and valid response. The operator looks for the resource. If there is none, it sends another request at 2027-01-05T17:18:05Z'
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:05Z'}, {type: Creating, status: 'True', reason: Synchronizing, message: 'Creating Synchronizing - ERROR [technical]:  (status: 0, detail: the request to 127.0.0.1 failed: the connection ended without a complete and valid response)', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:05Z'}, {type: Ready, status: 'False', reason: CreateOutcomeUnknown, message: 'Create failed: the request to 127.0.0.1 failed: the connection ended without a complete and valid response. The operator looks for the resource. If there is none, it sends another request at 2027-01-05T17:18:05Z', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:05Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:05Z'}]
      account: 654c2dacc8d7
      phaseStartTime: '2027-01-05T17:17:05.386Z'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 1ade0b59-c835-4087-9408-5b39fea714f0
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
      uid: c81a35b5-7bb9-42b9-a3df-f4911422ea9f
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
      uid: bcd10e11-1605-4863-a46a-94397e4e2524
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
      uid: 4158b350-680c-4176-b9ce-30aa09357a13
      creationTimestamp: '2027-01-05T17:17:03Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:03Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:03Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:03Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:03Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '79'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:17:03.740Z 4158b350-680c-4176-b9ce-30aa09357a13', arubacloud.com/resource-tenant: ARU-000001 4158b350-680c-4176-b9ce-30aa09357a13, arubacloud.com/installation: '- c81a35b5-7bb9-42b9-a3df-f4911422ea9f 4158b350-680c-4176-b9ce-30aa09357a13', arubacloud.com/resource-path: /projects 4158b350-680c-4176-b9ce-30aa09357a13, arubacloud.com/resource-account: 654c2dacc8d7 4158b350-680c-4176-b9ce-30aa09357a13, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 4158b350-680c-4176-b9ce-30aa09357a13}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:03Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:03Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:03Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:03Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- c81a35b5-7bb9-42b9-a3df-f4911422ea9f'
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:17:03.764194+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-lggzm4jxr64uvqnl
    state: Active
    since: 2027-01-05 17:17:03.772397+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:03.772381+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: leaving
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:04.353566+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-u7mdk5jqwji45amp
    region: ITBG-Bergamo
    state: Deleting
    since: 2027-01-05 17:17:05.097361+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:17:04.753597+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: growing
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:04.374764+00:00
    properties:
      sizeGb: 60
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-okaj3b4xkyiituq3
    region: ITBG-Bergamo
    state: Updating
    since: 2027-01-05 17:17:05.097361+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:17:04.774814+00:00
    disabled_for: []
    updated: 2027-01-05 17:17:05.097361+00:00
    revision: 2
  - kind: ElasticIP
    id: 23a7711a8133287637ebdcd9
    name: unanswered
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:05.097361+00:00
    properties:
      address: null
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-s4u5mxucacyhmnvh
    region: ITBG-Bergamo
    state: InCreation
    since: 2027-01-05 17:17:05.097361+00:00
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
    created: 2027-01-05 17:17:05.097361+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-2jdxtmrnc7togytq
    region: ITBG-Bergamo
    state: InCreation
    since: 2027-01-05 17:17:05.097361+00:00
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
    created: 2027-01-05 17:17:04.353566+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-u7mdk5jqwji45amp
    region: ITBG-Bergamo
    state: Deleted
    since: 2027-01-05 17:17:05.497361+00:00
    previous_state:
    - Deleting
    - 2027-01-05 17:17:05.097361+00:00
    disabled_for: []
    revision: 1
    deleted: 2027-01-05 17:17:05.497361+00:00
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: growing
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:04.374764+00:00
    properties:
      sizeGb: 60
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-okaj3b4xkyiituq3
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:05.397361+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:17:05.097361+00:00
    disabled_for: []
    updated: 2027-01-05 17:17:05.097361+00:00
    revision: 2
  - kind: ElasticIP
    id: 23a7711a8133287637ebdcd9
    name: unanswered
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:05.097361+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-s4u5mxucacyhmnvh
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:05.397361+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:05.097361+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: c17c627923c6612f48268673
    name: creating
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:05.097361+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-2jdxtmrnc7togytq
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:05.497361+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:05.097361+00:00
    disabled_for: []
    revision: 1
