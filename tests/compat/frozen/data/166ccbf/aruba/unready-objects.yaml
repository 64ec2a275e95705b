# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:24:48.212683+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: blocked
      namespace: default
      annotations: {arubacloud.com/deletion-protection: 'true', arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"22b9aa0d-6541-4445-bb56-2d6984694e00","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:46.377Z 615119a4-e8cd-481d-9c62-e882bc8013cc', arubacloud.com/resource-tenant: ARU-000001 615119a4-e8cd-481d-9c62-e882bc8013cc, arubacloud.com/installation: '- eb0920e2-b7fc-4916-9cd9-20323e065e86 615119a4-e8cd-481d-9c62-e882bc8013cc', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 615119a4-e8cd-481d-9c62-e882bc8013cc, arubacloud.com/resource-account: 654c2dacc8d7 615119a4-e8cd-481d-9c62-e882bc8013cc, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 615119a4-e8cd-481d-9c62-e882bc8013cc}
      uid: 615119a4-e8cd-481d-9c62-e882bc8013cc
      creationTimestamp: '2027-01-05T17:23:45Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/deletion-protection': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:account': {}, 'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Deleting"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:installation': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:phaseStartTime': {}, 'f:projectID': {}, 'f:resourceID': {}, 'f:sizeGB': {}}}, subresource: status}]
      resourceVersion: '103'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      labels: {arubacloud.com/owner-project: 22b9aa0d-6541-4445-bb56-2d6984694e00}
      deletionTimestamp: '2027-01-05T17:23:47Z'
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:46Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:48Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:23:48Z'}, {type: Ready, status: 'False', reason: DeletionBlocked, message: 'The deletion waits: this object is protected: remove arubacloud.com/deletion-protection from it, its Namespace or the settings. To remove the object and keep the resources, set arubacloud.com/delete-policy: orphan on it', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:23:48Z'}, {type: Stalled, status: 'True', reason: DeletionBlocked, message: 'The deletion waits: this object is protected: remove arubacloud.com/deletion-protection from it, its Namespace or the settings. To remove the object and keep the resources, set arubacloud.com/delete-policy: orphan on it', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:23:48Z'}]
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      appliedSpec: b2e3704c17f3
      installation: '- eb0920e2-b7fc-4916-9cd9-20323e065e86'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:23:48.661Z'
      message: 'The deletion waits: this object is protected: remove arubacloud.com/deletion-protection from it, its Namespace or the settings. To remove the object and keep the resources, set arubacloud.com/delete-policy: orphan on it'
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: failed
      namespace: default
      uid: 6a9b7013-3691-4320-91f7-d6c05058d975
      creationTimestamp: '2027-01-05T17:23:44Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:49Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:account': {}, 'f:address': {}, 'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Failed"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:installation': {}, 'f:lastHandledReconcileAt': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}}}, subresource: status}]
      resourceVersion: '106'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"22b9aa0d-6541-4445-bb56-2d6984694e00","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:46.163Z 6a9b7013-3691-4320-91f7-d6c05058d975', arubacloud.com/resource-tenant: ARU-000001 6a9b7013-3691-4320-91f7-d6c05058d975, arubacloud.com/installation: '- eb0920e2-b7fc-4916-9cd9-20323e065e86 6a9b7013-3691-4320-91f7-d6c05058d975', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 6a9b7013-3691-4320-91f7-d6c05058d975, arubacloud.com/resource-account: 654c2dacc8d7 6a9b7013-3691-4320-91f7-d6c05058d975, arubacloud.com/created-id: e87a1613e443df789558867f 6a9b7013-3691-4320-91f7-d6c05058d975, arubacloud.com/reconcile-at: damaged}
      labels: {arubacloud.com/owner-project: 22b9aa0d-6541-4445-bb56-2d6984694e00}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Failed
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:46Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:48Z'}, {type: Failed, status: 'True', reason: Synchronized, message: Failed Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:48Z'}, {type: Ready, status: 'False', reason: CloudFailed, message: 'The cloud reports Failed. Repair the resource in the cloud, or delete this object; the operator keeps checking', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:48Z'}, {type: Stalled, status: 'True', reason: CloudFailed, message: 'The cloud reports Failed. Repair the resource in the cloud, or delete this object; the operator keeps checking', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:48Z'}]
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      appliedSpec: c6d899b79620
      installation: '- eb0920e2-b7fc-4916-9cd9-20323e065e86'
      cloudState: Failed
      address: 203.0.113.2
      message: The cloud reports Failed. Repair the resource in the cloud, or delete this object; the operator keeps checking
      lastHandledReconcileAt: damaged
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: vanished
      namespace: default
      uid: 07ab615f-5da2-4efd-82c2-497330fbbeaf
      creationTimestamp: '2027-01-05T17:23:44Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:24:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:account': {}, 'f:address': {}, 'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Failed"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:installation': {}, 'f:lastHandledReconcileAt': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}}}, subresource: status}]
      resourceVersion: '112'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"22b9aa0d-6541-4445-bb56-2d6984694e00","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:46.177Z 07ab615f-5da2-4efd-82c2-497330fbbeaf', arubacloud.com/resource-tenant: ARU-000001 07ab615f-5da2-4efd-82c2-497330fbbeaf, arubacloud.com/installation: '- eb0920e2-b7fc-4916-9cd9-20323e065e86 07ab615f-5da2-4efd-82c2-497330fbbeaf', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 07ab615f-5da2-4efd-82c2-497330fbbeaf, arubacloud.com/resource-account: 654c2dacc8d7 07ab615f-5da2-4efd-82c2-497330fbbeaf, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 07ab615f-5da2-4efd-82c2-497330fbbeaf, arubacloud.com/reconcile-at: damaged}
      labels: {arubacloud.com/owner-project: 22b9aa0d-6541-4445-bb56-2d6984694e00}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Failed
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:46Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:24:46Z'}, {type: Failed, status: 'True', reason: Synchronized, message: Failed Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:24:46Z'}, {type: Ready, status: 'False', reason: ExternallyDeleted, message: 'The resource 23a7711a8133287637ebdcd9 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost: set the annotation arubacloud.com/on-external-delete: recreate, or delete the object', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:24:46Z'}, {type: Stalled, status: 'True', reason: ExternallyDeleted, message: 'The resource 23a7711a8133287637ebdcd9 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost: set the annotation arubacloud.com/on-external-delete: recreate, or delete the object', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:24:46Z'}]
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      appliedSpec: c6d899b79620
      installation: '- eb0920e2-b7fc-4916-9cd9-20323e065e86'
      cloudState: NotUsed
      address: 203.0.113.3
      lastHandledReconcileAt: damaged
      message: 'The resource 23a7711a8133287637ebdcd9 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost: set the annotation arubacloud.com/on-external-delete: recreate, or delete the object'
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: suspended
      namespace: default
      uid: 6d26e82d-eea1-4240-b8b6-ae5d177b26be
      creationTimestamp: '2027-01-05T17:23:45Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/suspend': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:account': {}, 'f:address': {}, 'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Suspended"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:installation': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}}}, subresource: status}]
      resourceVersion: '97'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"22b9aa0d-6541-4445-bb56-2d6984694e00","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:46.305Z 6d26e82d-eea1-4240-b8b6-ae5d177b26be', arubacloud.com/resource-tenant: ARU-000001 6d26e82d-eea1-4240-b8b6-ae5d177b26be, arubacloud.com/installation: '- eb0920e2-b7fc-4916-9cd9-20323e065e86 6d26e82d-eea1-4240-b8b6-ae5d177b26be', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 6d26e82d-eea1-4240-b8b6-ae5d177b26be, arubacloud.com/resource-account: 654c2dacc8d7 6d26e82d-eea1-4240-b8b6-ae5d177b26be, arubacloud.com/created-id: c17c627923c6612f48268673 6d26e82d-eea1-4240-b8b6-ae5d177b26be, arubacloud.com/suspend: 'true'}
      labels: {arubacloud.com/owner-project: 22b9aa0d-6541-4445-bb56-2d6984694e00}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:45Z'}, {type: Suspended, status: 'True', reason: AskedFor, message: 'Suspended: the operator does nothing until arubacloud.com/suspend is removed from the object, its Namespace and the settings', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:23:47Z'}]
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      appliedSpec: c6d899b79620
      installation: '- eb0920e2-b7fc-4916-9cd9-20323e065e86'
      cloudState: NotUsed
      address: 203.0.113.4
      message: 'Suspended: the operator does nothing until arubacloud.com/suspend is removed from the object, its Namespace and the settings'
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: name-taken
      namespace: default
      uid: 5ab30999-0967-4938-8cff-8cdac71828f6
      creationTimestamp: '2027-01-05T17:23:47Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:47Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:49Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:account': {}, 'f:conditions': {'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Failed"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:message': {}, 'f:observedGeneration': {}, 'f:phase': {}, 'f:phaseStartTime': {}, 'f:projectID': {}}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '110'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"22b9aa0d-6541-4445-bb56-2d6984694e00","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: none 5ab30999-0967-4938-8cff-8cdac71828f6, arubacloud.com/resource-tenant: ARU-000001 5ab30999-0967-4938-8cff-8cdac71828f6, arubacloud.com/installation: '- eb0920e2-b7fc-4916-9cd9-20323e065e86 5ab30999-0967-4938-8cff-8cdac71828f6'}
      labels: {arubacloud.com/owner-project: 22b9aa0d-6541-4445-bb56-2d6984694e00}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Failed
      message: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed. To adopt it, set arubacloud.com/resource-id: 5ba91faf7a024204f7c1bd87; otherwise choose another metadata.name, or set the annotation arubacloud.com/resource-name'
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:49Z'}, {type: Creating, status: 'False', reason: ShallSynchronize, message: Creating ShallSynchronize - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:49Z'}, {type: Failed, status: 'True', reason: IntentionValidationFailed, message: 'Failed IntentionValidationFailed - ERROR: ''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed. To adopt it, set arubacloud.com/resource-id: 5ba91faf7a024204f7c1bd87; otherwise choose another metadata.name, or set the annotation arubacloud.com/resource-name', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:49Z'}, {type: Ready, status: 'False', reason: AlreadyExists, message: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed. To adopt it, set arubacloud.com/resource-id: 5ba91faf7a024204f7c1bd87; otherwise choose another metadata.name, or set the annotation arubacloud.com/resource-name', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:48Z'}, {type: Stalled, status: 'True', reason: AlreadyExists, message: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed. To adopt it, set arubacloud.com/resource-id: 5ba91faf7a024204f7c1bd87; otherwise choose another metadata.name, or set the annotation arubacloud.com/resource-name', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:49Z'}]
      account: 654c2dacc8d7
      phaseStartTime: '2027-01-05T17:23:49.019Z'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 611cda24-6ae0-4f13-8290-d6d209b2615b
      creationTimestamp: '2027-01-05T17:23:34Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:23:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: eb0920e2-b7fc-4916-9cd9-20323e065e86
      creationTimestamp: '2027-01-05T17:23:34Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:23:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 3b006ed2-16da-4b35-be6c-6af19256bd58
      creationTimestamp: '2027-01-05T17:23:34Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:23:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 22b9aa0d-6541-4445-bb56-2d6984694e00
      creationTimestamp: '2027-01-05T17:23:43Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:43Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:44Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:account': {}, 'f:appliedSpec': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:installation': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:resourceID': {}}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}]
      resourceVersion: '36'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:23:44.327Z 22b9aa0d-6541-4445-bb56-2d6984694e00', arubacloud.com/resource-tenant: ARU-000001 22b9aa0d-6541-4445-bb56-2d6984694e00, arubacloud.com/installation: '- eb0920e2-b7fc-4916-9cd9-20323e065e86 22b9aa0d-6541-4445-bb56-2d6984694e00', arubacloud.com/resource-path: /projects 22b9aa0d-6541-4445-bb56-2d6984694e00, arubacloud.com/resource-account: 654c2dacc8d7 22b9aa0d-6541-4445-bb56-2d6984694e00, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 22b9aa0d-6541-4445-bb56-2d6984694e00}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:44Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:44Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:44Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:43Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- eb0920e2-b7fc-4916-9cd9-20323e065e86'
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: waiting
      namespace: default
      uid: 55afd5b3-0281-4791-8d15-d6a4ae33fc8c
      creationTimestamp: '2027-01-05T17:23:47Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:47Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:arubacloud.com/uses-ujncrqtp-22b9aa0d-6541-4445-bb56-2d6984694e00': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:conditions': {'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:message': {}, 'f:observedGeneration': {}, 'f:phase': {}}}, subresource: status}]
      resourceVersion: '102'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      labels: {arubacloud.com/uses-ujncrqtp-22b9aa0d-6541-4445-bb56-2d6984694e00: 'true'}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      vpcReference: {name: later, namespace: default}
    status:
      observedGeneration: 1
      phase: Pending
      message: 'Waiting: VPC default/later does not exist. Create the missing object, or correct spec.vpcReference'
      conditions: [{type: Pending, status: 'True', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:48Z'}, {type: Ready, status: 'False', reason: WaitingForReferences, message: 'Waiting: VPC default/later does not exist. Create the missing object, or correct spec.vpcReference', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:48Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:48Z'}]
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:23:44.371008+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-wcf7phs7cdrzcssy
    state: Active
    since: 2027-01-05 17:23:44.371028+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:44.371027+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: name-taken
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:44.871474+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags: []
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:23:44.871508+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:44.871492+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: failed
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:46.296797+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-eazstkbayg2unrny
    region: ITBG-Bergamo
    state: Failed
    since: 2027-01-05 17:23:48.457282+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:23:46.596822+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 23a7711a8133287637ebdcd9
    name: vanished
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:46.303195+00:00
    properties:
      address: 203.0.113.3
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-hqciue3q2rsxnxx6
    region: ITBG-Bergamo
    state: Deleted
    since: 2027-01-05 17:23:48.482256+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:23:46.603244+00:00
    disabled_for: []
    revision: 1
    deleted: 2027-01-05 17:23:48.482256+00:00
  - kind: ElasticIP
    id: c17c627923c6612f48268673
    name: suspended
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:46.402502+00:00
    properties:
      address: 203.0.113.4
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-3yk7yaey72trlymp
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:23:46.702524+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:46.402523+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: cca5a5a19e4d6e3c1846d424
    name: blocked
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:46.477256+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-naw7hohie7rxvz3l
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:23:46.877282+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:46.477280+00:00
    disabled_for: []
    revision: 1
  settled: []
