# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:20:46.405256+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: blocked
      namespace: default
      annotations: {arubacloud.com/deletion-protection: 'true', arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e52145de-3e02-430f-9c93-573f622cdeae","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:20:40.263Z 360c3a44-c41c-4ac9-8e62-2f623f718aa9', arubacloud.com/resource-tenant: ARU-000001 360c3a44-c41c-4ac9-8e62-2f623f718aa9, arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 360c3a44-c41c-4ac9-8e62-2f623f718aa9}
      uid: 360c3a44-c41c-4ac9-8e62-2f623f718aa9
      creationTimestamp: '2027-01-05T17:20:39Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/deletion-protection': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:43Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Deleting"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:message': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:phaseStartTime': {}, 'f:projectID': {}, 'f:resourceID': {}, 'f:sizeGB': {}}}, subresource: status}]
      resourceVersion: '88'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      labels: {arubacloud.com/owner-project: e52145de-3e02-430f-9c93-573f622cdeae}
      deletionTimestamp: '2027-01-05T17:20:43Z'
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
      projectID: 4da5e709d4713d60c8a70639
      phase: Deleting
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:39Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:43Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:43Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:20:43Z'}, {type: Ready, status: 'False', reason: DeletionBlocked, message: 'The deletion waits: It is protected: remove arubacloud.com/deletion-protection from it, its Namespace or the settings. To let go of all and leave it in the cloud, set arubacloud.com/delete-policy: orphan on this object', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:20:43Z'}, {type: Stalled, status: 'True', reason: DeletionBlocked, message: 'The deletion waits: It is protected: remove arubacloud.com/deletion-protection from it, its Namespace or the settings. To let go of all and leave it in the cloud, set arubacloud.com/delete-policy: orphan on this object', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:20:43Z'}]
      resourceID: c17c627923c6612f48268673
      appliedSpec: 38786a98cf98
      origin: Created
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:20:43.524Z'
      message: 'The deletion waits: It is protected: remove arubacloud.com/deletion-protection from it, its Namespace or the settings. To let go of all and leave it in the cloud, set arubacloud.com/delete-policy: orphan on this object'
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: failed
      namespace: default
      uid: 9ae9e6a0-4668-49bf-aa1a-dc9d4019935c
      creationTimestamp: '2027-01-05T17:20:39Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:43Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:address': {}, 'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Failed"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:lastHandledReconcileAt': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}]
      resourceVersion: '94'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e52145de-3e02-430f-9c93-573f622cdeae","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:20:40.098Z 9ae9e6a0-4668-49bf-aa1a-dc9d4019935c', arubacloud.com/resource-tenant: ARU-000001 9ae9e6a0-4668-49bf-aa1a-dc9d4019935c, arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 9ae9e6a0-4668-49bf-aa1a-dc9d4019935c, arubacloud.com/reconcile-at: damaged}
      labels: {arubacloud.com/owner-project: e52145de-3e02-430f-9c93-573f622cdeae}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Failed
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:39Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:42Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:43Z'}, {type: Failed, status: 'True', reason: Synchronized, message: Failed Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:43Z'}, {type: Ready, status: 'False', reason: CloudFailed, message: The cloud reports Failed. It is looked at again; delete the object to be rid of it, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:43Z'}, {type: Stalled, status: 'True', reason: CloudFailed, message: The cloud reports Failed. It is looked at again; delete the object to be rid of it, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:43Z'}]
      resourceID: e87a1613e443df789558867f
      appliedSpec: 75f8583261ba
      origin: Created
      cloudState: Failed
      address: 203.0.113.2
      message: The cloud reports Failed. It is looked at again; delete the object to be rid of it
      lastHandledReconcileAt: damaged
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: vanished
      namespace: default
      uid: a813d78e-27bd-4e82-aeb8-daed48dc58b6
      creationTimestamp: '2027-01-05T17:20:39Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:43Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:address': {}, 'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Failed"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:lastHandledReconcileAt': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}]
      resourceVersion: '98'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e52145de-3e02-430f-9c93-573f622cdeae","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:20:40.172Z a813d78e-27bd-4e82-aeb8-daed48dc58b6', arubacloud.com/resource-tenant: ARU-000001 a813d78e-27bd-4e82-aeb8-daed48dc58b6, arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps a813d78e-27bd-4e82-aeb8-daed48dc58b6, arubacloud.com/reconcile-at: damaged}
      labels: {arubacloud.com/owner-project: e52145de-3e02-430f-9c93-573f622cdeae}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Failed
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:39Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:42Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:43Z'}, {type: Failed, status: 'True', reason: Synchronized, message: Failed Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:43Z'}, {type: Ready, status: 'False', reason: ExternallyDeleted, message: 'The resource 23a7711a8133287637ebdcd9 is gone from the cloud. A new one would be another thing, so none is made by itself: set the annotation arubacloud.com/on-external-delete: recreate, or delete the object', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:43Z'}, {type: Stalled, status: 'True', reason: ExternallyDeleted, message: 'The resource 23a7711a8133287637ebdcd9 is gone from the cloud. A new one would be another thing, so none is made by itself: set the annotation arubacloud.com/on-external-delete: recreate, or delete the object', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:43Z'}]
      resourceID: 23a7711a8133287637ebdcd9
      appliedSpec: 75f8583261ba
      origin: Created
      cloudState: NotUsed
      address: 203.0.113.3
      message: 'The resource 23a7711a8133287637ebdcd9 is gone from the cloud. A new one would be another thing, so none is made by itself: set the annotation arubacloud.com/on-external-delete: recreate, or delete the object'
      lastHandledReconcileAt: damaged
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: suspended
      namespace: default
      uid: 35926e76-6812-430b-9c8a-a5a47f0f3320
      creationTimestamp: '2027-01-05T17:20:39Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/suspend': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:43Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:address': {}, 'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Suspended"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:message': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}}}, subresource: status}]
      resourceVersion: '86'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e52145de-3e02-430f-9c93-573f622cdeae","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:20:40.366Z 35926e76-6812-430b-9c8a-a5a47f0f3320', arubacloud.com/resource-tenant: ARU-000001 35926e76-6812-430b-9c8a-a5a47f0f3320, arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 35926e76-6812-430b-9c8a-a5a47f0f3320, arubacloud.com/suspend: 'true'}
      labels: {arubacloud.com/owner-project: e52145de-3e02-430f-9c93-573f622cdeae}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
      tags: [resumed]
    status:
      observedGeneration: 2
      projectID: 4da5e709d4713d60c8a70639
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:40Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:43Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:43Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:43Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:39Z'}, {type: Suspended, status: 'True', reason: AskedFor, message: 'Suspended: nothing is looked at or sent until arubacloud.com/suspend is gone from object, Namespace and settings', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:20:43Z'}]
      resourceID: cca5a5a19e4d6e3c1846d424
      appliedSpec: 75f8583261ba
      origin: Created
      cloudState: NotUsed
      address: 203.0.113.4
      message: 'Suspended: nothing is looked at or sent until arubacloud.com/suspend is gone from object, Namespace and settings'
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: name-taken
      namespace: default
      uid: 9115e907-006b-4cad-9cf0-fc8f2dbf4b54
      creationTimestamp: '2027-01-05T17:20:43Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:43Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:43Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Failed"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:message': {}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:phaseStartTime': {}, 'f:projectID': {}}}, subresource: status}]
      resourceVersion: '100'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e52145de-3e02-430f-9c93-573f622cdeae","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: none 9115e907-006b-4cad-9cf0-fc8f2dbf4b54, arubacloud.com/resource-tenant: ARU-000001 9115e907-006b-4cad-9cf0-fc8f2dbf4b54}
      labels: {arubacloud.com/owner-project: e52145de-3e02-430f-9c93-573f622cdeae}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Failed
      message: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not made for this object. Nothing was touched. Choose another metadata.name, or set the annotation arubacloud.com/resource-name; to adopt what is there, set arubacloud.com/resource-id: 5ba91faf7a024204f7c1bd87'
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:43Z'}, {type: Creating, status: 'False', reason: ShallSynchronize, message: Creating ShallSynchronize - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:43Z'}, {type: Failed, status: 'True', reason: IntentionValidationFailed, message: 'Failed IntentionValidationFailed - ERROR: ''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not made for this object. Nothing was touched. Choose another metadata.name, or set the annotation arubacloud.com/resource-name; to adopt what is there, set arubacloud.com/resource-id: 5ba91faf7a024204f7c1bd87', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:43Z'}, {type: Ready, status: 'False', reason: AlreadyExists, message: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not made for this object. Nothing was touched. Choose another metadata.name, or set the annotation arubacloud.com/resource-name; to adopt what is there, set arubacloud.com/resource-id: 5ba91faf7a024204f7c1bd87', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:43Z'}, {type: Stalled, status: 'True', reason: AlreadyExists, message: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not made for this object. Nothing was touched. Choose another metadata.name, or set the annotation arubacloud.com/resource-name; to adopt what is there, set arubacloud.com/resource-id: 5ba91faf7a024204f7c1bd87', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:43Z'}]
      phaseStartTime: '2027-01-05T17:20:43.794Z'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 86ba93d3-bb2f-4398-bbb1-f5f3db2b0374
      creationTimestamp: '2027-01-05T17:20:35Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:20:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: afaf8066-f258-4288-811c-d92df3ea64ac
      creationTimestamp: '2027-01-05T17:20:35Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:20:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: af87b817-6bb8-4b6a-a497-0c2a84fad47e
      creationTimestamp: '2027-01-05T17:20:35Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:20:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: e52145de-3e02-430f-9c93-573f622cdeae
      creationTimestamp: '2027-01-05T17:20:39Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:39Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:appliedSpec': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:resourceID': {}}}, subresource: status}]
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:20:39.194Z e52145de-3e02-430f-9c93-573f622cdeae', arubacloud.com/resource-tenant: ARU-000001 e52145de-3e02-430f-9c93-573f622cdeae, arubacloud.com/resource-path: /projects e52145de-3e02-430f-9c93-573f622cdeae}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:39Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:39Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:39Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:39Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      appliedSpec: 20ad1d418b92
      origin: Created
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: waiting
      namespace: default
      uid: a6e66f72-496d-4e26-a6a1-5d27ab6fe129
      creationTimestamp: '2027-01-05T17:20:43Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:43Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:arubacloud.com/uses-laceufil-e52145de-3e02-430f-9c93-573f622cdeae': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:43Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:message': {}, 'f:observedGeneration': {}, 'f:phase': {}}}, subresource: status}]
      resourceVersion: '92'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      labels: {arubacloud.com/uses-laceufil-e52145de-3e02-430f-9c93-573f622cdeae: 'true'}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      vpcReference: {name: later, namespace: default}
    status:
      observedGeneration: 1
      phase: Pending
      message: 'Waiting: VPC default/later does not exist. Create what does not exist, or correct spec.vpcReference'
      conditions: [{type: Pending, status: 'True', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:43Z'}, {type: Ready, status: 'False', reason: WaitingForReferences, message: 'Waiting: VPC default/later does not exist. Create what does not exist, or correct spec.vpcReference', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:43Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:43Z'}]
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:20:39.213635+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-omafaoaunxzftk2k
    state: Active
    since: 2027-01-05 17:20:39.214116+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:20:39.214113+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: name-taken
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:20:39.533564+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags: []
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:20:39.533615+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:20:39.533594+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: failed
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:20:40.183938+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-xvkclnccldnbcpew
    region: ITBG-Bergamo
    state: Failed
    since: 2027-01-05 17:20:43.407475+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:20:40.483967+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 23a7711a8133287637ebdcd9
    name: vanished
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:20:40.279756+00:00
    properties:
      address: 203.0.113.3
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-mzhdzqymonut3cpt
    region: ITBG-Bergamo
    state: Deleted
    since: 2027-01-05 17:20:43.409678+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:20:40.579788+00:00
    disabled_for: []
    revision: 1
    deleted: 2027-01-05 17:20:43.409678+00:00
  - kind: BlockStorage
    id: c17c627923c6612f48268673
    name: blocked
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:20:40.402943+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-qdunxl52gfszjlbs
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:20:40.802976+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:20:40.402974+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: cca5a5a19e4d6e3c1846d424
    name: suspended
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:20:40.512718+00:00
    properties:
      address: 203.0.113.4
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-teueok5dbhkpjfrq
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:20:40.812748+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:20:40.512746+00:00
    disabled_for: []
    revision: 1
  settled: []
