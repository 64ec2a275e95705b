# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:14:58.745904+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: growing
      namespace: default
      uid: 593982ee-35ac-4dda-bc98-d2db5dc15b7f
      creationTimestamp: '2027-01-05T17:14:51Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:52Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:54Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '118'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"37eaaff8-10cb-4a49-9a20-370a72d6a84c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:51.573Z 593982ee-35ac-4dda-bc98-d2db5dc15b7f', arubacloud.com/resource-tenant: ARU-000001 593982ee-35ac-4dda-bc98-d2db5dc15b7f, arubacloud.com/installation: '- d66ed0b9-ea08-4057-bba5-c7cec41343ec 593982ee-35ac-4dda-bc98-d2db5dc15b7f', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 593982ee-35ac-4dda-bc98-d2db5dc15b7f, arubacloud.com/resource-account: 654c2dacc8d7 593982ee-35ac-4dda-bc98-d2db5dc15b7f, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 593982ee-35ac-4dda-bc98-d2db5dc15b7f}
      labels: {arubacloud.com/owner-project: 37eaaff8-10cb-4a49-9a20-370a72d6a84c}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:51Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:52Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:52Z'}, {type: Updating, status: 'True', reason: Synchronizing, message: Updating Synchronizing - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:52Z'}, {type: Ready, status: 'False', reason: Updating, message: The cloud reports Updating; waiting until it is ready, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:52Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:51Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- d66ed0b9-ea08-4057-bba5-c7cec41343ec'
      cloudState: Updating
      sizeGB: 60
      lastChange: eea144bf9ffd taken
      phaseStartTime: '2027-01-05T17:14:52.295Z'
      nextAttemptTime: '2027-01-05T17:15:52Z'
      message: The cloud reports Updating; waiting until it is ready
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: leaving
      namespace: default
      uid: e0590ad9-68d7-420a-9a76-c15241d61533
      creationTimestamp: '2027-01-05T17:14:51Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:51Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:57Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '121'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"37eaaff8-10cb-4a49-9a20-370a72d6a84c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:51.577Z e0590ad9-68d7-420a-9a76-c15241d61533', arubacloud.com/resource-tenant: ARU-000001 e0590ad9-68d7-420a-9a76-c15241d61533, arubacloud.com/installation: '- d66ed0b9-ea08-4057-bba5-c7cec41343ec e0590ad9-68d7-420a-9a76-c15241d61533', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages e0590ad9-68d7-420a-9a76-c15241d61533, arubacloud.com/resource-account: 654c2dacc8d7 e0590ad9-68d7-420a-9a76-c15241d61533, arubacloud.com/created-id: e87a1613e443df789558867f e0590ad9-68d7-420a-9a76-c15241d61533}
      labels: {arubacloud.com/owner-project: 37eaaff8-10cb-4a49-9a20-370a72d6a84c}
      deletionTimestamp: '2027-01-05T17:14:52Z'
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:51Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:52Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:52Z'}, {type: Deleting, status: 'True', reason: Synchronizing, message: Deleting Synchronizing - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:52Z'}, {type: Ready, status: 'False', reason: Deleting, message: Waiting until the cloud has deleted the resource, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:52Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:51Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- d66ed0b9-ea08-4057-bba5-c7cec41343ec'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:14:52.365Z'
      message: Waiting until the cloud has deleted the resource
      lastProgressTime: '2027-01-05T17:14:57.308Z'
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: creating
      namespace: default
      uid: aefbe795-18a2-47d2-8576-4c6d832e4e8a
      creationTimestamp: '2027-01-05T17:14:52Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:52Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:54Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '119'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"37eaaff8-10cb-4a49-9a20-370a72d6a84c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:52.283Z aefbe795-18a2-47d2-8576-4c6d832e4e8a', arubacloud.com/resource-tenant: ARU-000001 aefbe795-18a2-47d2-8576-4c6d832e4e8a, arubacloud.com/installation: '- d66ed0b9-ea08-4057-bba5-c7cec41343ec aefbe795-18a2-47d2-8576-4c6d832e4e8a', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages aefbe795-18a2-47d2-8576-4c6d832e4e8a, arubacloud.com/resource-account: 654c2dacc8d7 aefbe795-18a2-47d2-8576-4c6d832e4e8a, arubacloud.com/created-id: c17c627923c6612f48268673 aefbe795-18a2-47d2-8576-4c6d832e4e8a}
      labels: {arubacloud.com/owner-project: 37eaaff8-10cb-4a49-9a20-370a72d6a84c}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:52Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:54Z'}, {type: Provisioning, status: 'True', reason: Synchronizing, message: Provisioning Synchronizing - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:54Z'}, {type: Ready, status: 'False', reason: Provisioning, message: The cloud reports InCreation; waiting until it is ready, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:52Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:52Z'}]
      account: 654c2dacc8d7
      phaseStartTime: '2027-01-05T17:14:52.266Z'
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      lastProgressTime: '2027-01-05T17:14:52.305Z'
      installation: '- d66ed0b9-ea08-4057-bba5-c7cec41343ec'
      cloudState: InCreation
      sizeGB: 40
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: unanswered
      namespace: default
      uid: 944115ec-5892-4e6b-b990-2fcc2a25b86d
      creationTimestamp: '2027-01-05T17:14:52Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:52Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:52Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '115'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"37eaaff8-10cb-4a49-9a20-370a72d6a84c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:52.282Z 944115ec-5892-4e6b-b990-2fcc2a25b86d', arubacloud.com/resource-tenant: ARU-000001 944115ec-5892-4e6b-b990-2fcc2a25b86d, arubacloud.com/installation: '- d66ed0b9-ea08-4057-bba5-c7cec41343ec 944115ec-5892-4e6b-b990-2fcc2a25b86d', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 944115ec-5892-4e6b-b990-2fcc2a25b86d, arubacloud.com/resource-account: 654c2dacc8d7 944115ec-5892-4e6b-b990-2fcc2a25b86d}
      labels: {arubacloud.com/owner-project: 37eaaff8-10cb-4a49-9a20-370a72d6a84c}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Creating
      message: 'Create failed: the request to 127.0.0.1 failed: the connection ended without a complete and valid response. The operator looks for the resource. If there is none, it sends another request at 2027-01-05T17:15:52Z'
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:52Z'}, {type: Creating, status: 'True', reason: Synchronizing, message: 'Creating Synchronizing - ERROR [technical]:  (status: 0, detail: the request to 127.0.0.1 failed: the connection ended without a complete and valid response)', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:52Z'}, {type: Ready, status: 'False', reason: CreateOutcomeUnknown, message: 'Create failed: the request to 127.0.0.1 failed: the connection ended without a complete and valid response. The operator looks for the resource. If there is none, it sends another request at 2027-01-05T17:15:52Z', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:52Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:52Z'}]
      account: 654c2dacc8d7
      phaseStartTime: '2027-01-05T17:14:52.255Z'
      lastError: 'the request to 127.0.0.1 failed: the connection ended without a complete and valid response'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: fcf80f99-ca8a-4c8c-aec4-e833c62555b4
      creationTimestamp: '2027-01-05T17:14:49Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: d66ed0b9-ea08-4057-bba5-c7cec41343ec
      creationTimestamp: '2027-01-05T17:14:49Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: e84b4d2d-ef48-4c60-835e-5a6ad72b2803
      creationTimestamp: '2027-01-05T17:14:49Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 37eaaff8-10cb-4a49-9a20-370a72d6a84c
      creationTimestamp: '2027-01-05T17:14:51Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:51Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:51Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '79'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:14:51.350Z 37eaaff8-10cb-4a49-9a20-370a72d6a84c', arubacloud.com/resource-tenant: ARU-000001 37eaaff8-10cb-4a49-9a20-370a72d6a84c, arubacloud.com/installation: '- d66ed0b9-ea08-4057-bba5-c7cec41343ec 37eaaff8-10cb-4a49-9a20-370a72d6a84c', arubacloud.com/resource-path: /projects 37eaaff8-10cb-4a49-9a20-370a72d6a84c, arubacloud.com/resource-account: 654c2dacc8d7 37eaaff8-10cb-4a49-9a20-370a72d6a84c, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 37eaaff8-10cb-4a49-9a20-370a72d6a84c}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:51Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:51Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:51Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:51Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- d66ed0b9-ea08-4057-bba5-c7cec41343ec'
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:14:51.354821+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-xmsnoea545z426bt
    state: Active
    since: 2027-01-05 17:14:51.354852+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:51.354849+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: growing
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:51.584599+00:00
    properties:
      sizeGb: 60
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-ujzf5d3p7ikbv7nv
    region: ITBG-Bergamo
    state: Updating
    since: 2027-01-05 17:14:52.219511+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:14:51.984639+00:00
    disabled_for: []
    updated: 2027-01-05 17:14:52.219511+00:00
    revision: 2
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: leaving
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:51.590299+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-7qhki5p5sheoquxo
    region: ITBG-Bergamo
    state: Deleting
    since: 2027-01-05 17:14:52.219511+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:14:51.990328+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 23a7711a8133287637ebdcd9
    name: unanswered
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:52.219511+00:00
    properties:
      address: null
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-n2a4hzy5tmnp7p55
    region: ITBG-Bergamo
    state: InCreation
    since: 2027-01-05 17:14:52.219511+00:00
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
    created: 2027-01-05 17:14:52.219511+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-jwaltzc3amqnxw6n
    region: ITBG-Bergamo
    state: InCreation
    since: 2027-01-05 17:14:52.219511+00:00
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
    created: 2027-01-05 17:14:51.584599+00:00
    properties:
      sizeGb: 60
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-ujzf5d3p7ikbv7nv
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:14:52.519511+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:14:52.219511+00:00
    disabled_for: []
    updated: 2027-01-05 17:14:52.219511+00:00
    revision: 2
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: leaving
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:51.590299+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-7qhki5p5sheoquxo
    region: ITBG-Bergamo
    state: Deleted
    since: 2027-01-05 17:14:52.619511+00:00
    previous_state:
    - Deleting
    - 2027-01-05 17:14:52.219511+00:00
    disabled_for: []
    revision: 1
    deleted: 2027-01-05 17:14:52.619511+00:00
  - kind: ElasticIP
    id: 23a7711a8133287637ebdcd9
    name: unanswered
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:52.219511+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-n2a4hzy5tmnp7p55
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:14:52.519511+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:52.219511+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: c17c627923c6612f48268673
    name: creating
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:52.219511+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-jwaltzc3amqnxw6n
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:14:52.619511+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:52.219511+00:00
    disabled_for: []
    revision: 1
