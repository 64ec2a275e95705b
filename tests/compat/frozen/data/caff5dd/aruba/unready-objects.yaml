# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:18:03.740912+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: blocked
      namespace: default
      annotations: {arubacloud.com/deletion-protection: 'true', arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"d8cdf8b0-6150-4f90-ae05-6e6dc36adb19","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:01.812Z b89f791c-5dc2-431b-886d-7696aaab20e1', arubacloud.com/resource-tenant: ARU-000001 b89f791c-5dc2-431b-886d-7696aaab20e1, arubacloud.com/installation: '- 1174e5ba-51fd-4c91-a41b-1f39e3749dfe b89f791c-5dc2-431b-886d-7696aaab20e1', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages b89f791c-5dc2-431b-886d-7696aaab20e1, arubacloud.com/resource-account: 654c2dacc8d7 b89f791c-5dc2-431b-886d-7696aaab20e1, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 b89f791c-5dc2-431b-886d-7696aaab20e1}
      uid: b89f791c-5dc2-431b-886d-7696aaab20e1
      creationTimestamp: '2027-01-05T17:17:01Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/deletion-protection': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:03Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '137'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      labels: {arubacloud.com/owner-project: d8cdf8b0-6150-4f90-ae05-6e6dc36adb19}
      deletionTimestamp: '2027-01-05T17:17:02Z'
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:01Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:02Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:03Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:03Z'}, {type: Ready, status: 'False', reason: DeletionBlocked, message: 'The deletion is blocked: this object is protected. To remove BlockStorage default/blocked and keep its resource, run `kubectl annotate blockstorage.arubacloud.com/blocked -n default --overwrite arubacloud.com/delete-policy=orphan`. To delete BlockStorage default/blocked and any data in it, run `kubectl annotate blockstorage.arubacloud.com/blocked -n default --overwrite arubacloud.com/deletion-protection=false`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:03Z'}, {type: Stalled, status: 'True', reason: DeletionBlocked, message: 'The deletion is blocked: this object is protected. To remove BlockStorage default/blocked and keep its resource, run `kubectl annotate blockstorage.arubacloud.com/blocked -n default --overwrite arubacloud.com/delete-policy=orphan`. To delete BlockStorage default/blocked and any data in it, run `kubectl annotate blockstorage.arubacloud.com/blocked -n default --overwrite arubacloud.com/deletion-protection=false`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:03Z'}, {type: DeletionBlocked, status: 'True', reason: Blocked, message: 'The deletion has been blocked, and has not continued', observedGeneration: 0, lastTransitionTime: '2027-01-05T17:17:03Z'}]
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 1174e5ba-51fd-4c91-a41b-1f39e3749dfe'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:17:03.055Z'
      message: 'The deletion is blocked: this object is protected. To remove BlockStorage default/blocked and keep its resource, run `kubectl annotate blockstorage.arubacloud.com/blocked -n default --overwrite arubacloud.com/delete-policy=orphan`. To delete BlockStorage default/blocked and any data in it, run `kubectl annotate blockstorage.arubacloud.com/blocked -n default --overwrite arubacloud.com/deletion-protection=false`'
      details: {cause: 'The deletion is blocked: this object is protected', advice: [{name: keep-resource, action: 'To remove BlockStorage default/blocked and keep its resource, run', command: [kubectl, annotate, blockstorage.arubacloud.com/blocked, -n, default, --overwrite, arubacloud.com/delete-policy=orphan]}, {name: delete-protected, action: 'To delete BlockStorage default/blocked and any data in it, run', command: [kubectl, annotate, blockstorage.arubacloud.com/blocked, -n, default, --overwrite, arubacloud.com/deletion-protection=false], destroysData: true}]}
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: failed
      namespace: default
      uid: 76d70a5a-c45c-4ad7-8bcc-d305c06c010b
      creationTimestamp: '2027-01-05T17:17:01Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:02Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '133'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"d8cdf8b0-6150-4f90-ae05-6e6dc36adb19","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:01.750Z 76d70a5a-c45c-4ad7-8bcc-d305c06c010b', arubacloud.com/resource-tenant: ARU-000001 76d70a5a-c45c-4ad7-8bcc-d305c06c010b, arubacloud.com/installation: '- 1174e5ba-51fd-4c91-a41b-1f39e3749dfe 76d70a5a-c45c-4ad7-8bcc-d305c06c010b', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 76d70a5a-c45c-4ad7-8bcc-d305c06c010b, arubacloud.com/resource-account: 654c2dacc8d7 76d70a5a-c45c-4ad7-8bcc-d305c06c010b, arubacloud.com/created-id: e87a1613e443df789558867f 76d70a5a-c45c-4ad7-8bcc-d305c06c010b, arubacloud.com/reconcile-at: damaged}
      labels: {arubacloud.com/owner-project: d8cdf8b0-6150-4f90-ae05-6e6dc36adb19}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Failed
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:01Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:02Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:02Z'}, {type: Failed, status: 'True', reason: Synchronized, message: Failed Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:02Z'}, {type: Ready, status: 'False', reason: CloudFailed, message: 'The cloud reports Failed. Repair the resource in the cloud, or ask Aruba''s support; the operator keeps checking', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:02Z'}, {type: Stalled, status: 'True', reason: CloudFailed, message: 'The cloud reports Failed. Repair the resource in the cloud, or ask Aruba''s support; the operator keeps checking', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:02Z'}]
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 1174e5ba-51fd-4c91-a41b-1f39e3749dfe'
      cloudState: Failed
      address: 203.0.113.2
      message: The cloud reports Failed. Repair the resource in the cloud, or ask Aruba's support; the operator keeps checking
      lastHandledReconcileAt: damaged
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: vanished
      namespace: default
      uid: 37f35350-e40a-4aec-8e5a-9616564f5d54
      creationTimestamp: '2027-01-05T17:17:01Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:02Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '142'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"d8cdf8b0-6150-4f90-ae05-6e6dc36adb19","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:01.762Z 37f35350-e40a-4aec-8e5a-9616564f5d54', arubacloud.com/resource-tenant: ARU-000001 37f35350-e40a-4aec-8e5a-9616564f5d54, arubacloud.com/installation: '- 1174e5ba-51fd-4c91-a41b-1f39e3749dfe 37f35350-e40a-4aec-8e5a-9616564f5d54', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 37f35350-e40a-4aec-8e5a-9616564f5d54, arubacloud.com/resource-account: 654c2dacc8d7 37f35350-e40a-4aec-8e5a-9616564f5d54, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 37f35350-e40a-4aec-8e5a-9616564f5d54, arubacloud.com/reconcile-at: damaged}
      labels: {arubacloud.com/owner-project: d8cdf8b0-6150-4f90-ae05-6e6dc36adb19}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Failed
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:01Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:02Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:02Z'}, {type: Failed, status: 'True', reason: Synchronized, message: Failed Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:02Z'}, {type: Ready, status: 'False', reason: ExternallyDeleted, message: 'The resource 23a7711a8133287637ebdcd9 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost. If you no longer need it, delete the object. To create a new resource, without any deleted data, now and while the annotation remains, run `kubectl annotate elasticip.arubacloud.com/vanished -n default --overwrite arubacloud.com/on-external-delete=recreate`', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:02Z'}, {type: Stalled, status: 'True', reason: ExternallyDeleted, message: 'The resource 23a7711a8133287637ebdcd9 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost. If you no longer need it, delete the object. To create a new resource, without any deleted data, now and while the annotation remains, run `kubectl annotate elasticip.arubacloud.com/vanished -n default --overwrite arubacloud.com/on-external-delete=recreate`', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:02Z'}]
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 1174e5ba-51fd-4c91-a41b-1f39e3749dfe'
      cloudState: NotUsed
      address: 203.0.113.3
      lastHandledReconcileAt: damaged
      message: The resource 23a7711a8133287637ebdcd9 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost. If you no longer need it, delete the object. To create a new resource, without any deleted data, now and while the annotation remains, run `kubectl annotate elasticip.arubacloud.com/vanished -n default --overwrite arubacloud.com/on-external-delete=recreate`
      details: {cause: 'The resource 23a7711a8133287637ebdcd9 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost. If you no longer need it, delete the object', advice: [{name: recreate, action: 'To create a new resource, without any deleted data, now and while the annotation remains, run', command: [kubectl, annotate, elasticip.arubacloud.com/vanished, -n, default, --overwrite, arubacloud.com/on-external-delete=recreate]}]}
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: suspended
      namespace: default
      uid: 2df7ce03-3c03-4734-8230-9c07b220bc69
      creationTimestamp: '2027-01-05T17:17:01Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/suspend': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:02Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '131'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"d8cdf8b0-6150-4f90-ae05-6e6dc36adb19","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:01.799Z 2df7ce03-3c03-4734-8230-9c07b220bc69', arubacloud.com/resource-tenant: ARU-000001 2df7ce03-3c03-4734-8230-9c07b220bc69, arubacloud.com/installation: '- 1174e5ba-51fd-4c91-a41b-1f39e3749dfe 2df7ce03-3c03-4734-8230-9c07b220bc69', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 2df7ce03-3c03-4734-8230-9c07b220bc69, arubacloud.com/resource-account: 654c2dacc8d7 2df7ce03-3c03-4734-8230-9c07b220bc69, arubacloud.com/created-id: c17c627923c6612f48268673 2df7ce03-3c03-4734-8230-9c07b220bc69, arubacloud.com/suspend: 'true'}
      labels: {arubacloud.com/owner-project: d8cdf8b0-6150-4f90-ae05-6e6dc36adb19}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:01Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:02Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:02Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:02Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:01Z'}, {type: Suspended, status: 'True', reason: AskedFor, message: 'Suspended: the operator does nothing until arubacloud.com/suspend is removed from the object, its Namespace and the settings', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:02Z'}]
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 1174e5ba-51fd-4c91-a41b-1f39e3749dfe'
      cloudState: NotUsed
      address: 203.0.113.4
      message: 'Suspended: the operator does nothing until arubacloud.com/suspend is removed from the object, its Namespace and the settings'
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: name-taken
      namespace: default
      uid: f8a032d4-80ae-49fa-828b-d8639434d5f8
      creationTimestamp: '2027-01-05T17:17:02Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:02Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:03Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '140'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"d8cdf8b0-6150-4f90-ae05-6e6dc36adb19","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: none f8a032d4-80ae-49fa-828b-d8639434d5f8, arubacloud.com/resource-tenant: ARU-000001 f8a032d4-80ae-49fa-828b-d8639434d5f8, arubacloud.com/installation: '- 1174e5ba-51fd-4c91-a41b-1f39e3749dfe f8a032d4-80ae-49fa-828b-d8639434d5f8'}
      labels: {arubacloud.com/owner-project: d8cdf8b0-6150-4f90-ae05-6e6dc36adb19}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Failed
      message: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed. If the resource is meant for this object, run `kubectl annotate elasticip.arubacloud.com/name-taken -n default --overwrite arubacloud.com/resource-id=5ba91faf7a024204f7c1bd87`. To create a new, empty resource, run `kubectl annotate elasticip.arubacloud.com/name-taken -n default --overwrite arubacloud.com/resource-name=name-taken-f8a03`'
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:02Z'}, {type: Creating, status: 'False', reason: ShallSynchronize, message: Creating ShallSynchronize - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:03Z'}, {type: Failed, status: 'True', reason: IntentionValidationFailed, message: 'Failed IntentionValidationFailed - ERROR: ''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:03Z'}, {type: Ready, status: 'False', reason: AlreadyExists, message: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed. If the resource is meant for this object, run `kubectl annotate elasticip.arubacloud.com/name-taken -n default --overwrite arubacloud.com/resource-id=5ba91faf7a024204f7c1bd87`. To create a new, empty resource, run `kubectl annotate elasticip.arubacloud.com/name-taken -n default --overwrite arubacloud.com/resource-name=name-taken-f8a03`', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:02Z'}, {type: Stalled, status: 'True', reason: AlreadyExists, message: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed. If the resource is meant for this object, run `kubectl annotate elasticip.arubacloud.com/name-taken -n default --overwrite arubacloud.com/resource-id=5ba91faf7a024204f7c1bd87`. To create a new, empty resource, run `kubectl annotate elasticip.arubacloud.com/name-taken -n default --overwrite arubacloud.com/resource-name=name-taken-f8a03`', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:03Z'}]
      account: 654c2dacc8d7
      phaseStartTime: '2027-01-05T17:17:02.918Z'
      details: {cause: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed', advice: [{name: adopt, action: 'If the resource is meant for this object, run', command: [kubectl, annotate, elasticip.arubacloud.com/name-taken, -n, default, --overwrite, arubacloud.com/resource-id=5ba91faf7a024204f7c1bd87]}, {name: new-resource, action: 'To create a new, empty resource, run', command: [kubectl, annotate, elasticip.arubacloud.com/name-taken, -n, default, --overwrite, arubacloud.com/resource-name=name-taken-f8a03]}]}
      conflict: 5ba91faf7a024204f7c1bd87
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 2d8e3660-2aa2-46ba-bf4a-8b04b79fc3d6
      creationTimestamp: '2027-01-05T17:16:59Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 1174e5ba-51fd-4c91-a41b-1f39e3749dfe
      creationTimestamp: '2027-01-05T17:16:59Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: a7fcf42f-fdec-45d2-bb8a-b093f66aeff9
      creationTimestamp: '2027-01-05T17:16:59Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: d8cdf8b0-6150-4f90-ae05-6e6dc36adb19
      creationTimestamp: '2027-01-05T17:17:00Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:00Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:01Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '71'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:17:01.125Z d8cdf8b0-6150-4f90-ae05-6e6dc36adb19', arubacloud.com/resource-tenant: ARU-000001 d8cdf8b0-6150-4f90-ae05-6e6dc36adb19, arubacloud.com/installation: '- 1174e5ba-51fd-4c91-a41b-1f39e3749dfe d8cdf8b0-6150-4f90-ae05-6e6dc36adb19', arubacloud.com/resource-path: /projects d8cdf8b0-6150-4f90-ae05-6e6dc36adb19, arubacloud.com/resource-account: 654c2dacc8d7 d8cdf8b0-6150-4f90-ae05-6e6dc36adb19, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 d8cdf8b0-6150-4f90-ae05-6e6dc36adb19}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:01Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:01Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:01Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:01Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 1174e5ba-51fd-4c91-a41b-1f39e3749dfe'
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: waiting
      namespace: default
      uid: b82e6e00-8276-4e73-9d7c-de218f50050c
      creationTimestamp: '2027-01-05T17:17:02Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:02Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:arubacloud.com/uses-tocfmxwz-d8cdf8b0-6150-4f90-ae05-6e6dc36adb19': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:02Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '130'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      labels: {arubacloud.com/uses-tocfmxwz-d8cdf8b0-6150-4f90-ae05-6e6dc36adb19: 'true'}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      vpcReference: {name: later, namespace: default}
    status:
      observedGeneration: 1
      phase: Pending
      message: 'Waiting: VPC default/later does not exist. Create the missing object, or correct spec.vpcReference'
      details: {objects: [{kind: VPC, namespace: default, name: later, group: arubacloud.com}]}
      conditions: [{type: Pending, status: 'True', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:02Z'}, {type: Ready, status: 'False', reason: WaitingForReferences, message: 'Waiting: VPC default/later does not exist. Create the missing object, or correct spec.vpcReference', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:02Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:02Z'}]
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:17:01.154070+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-povlrb6cwnsbstip
    state: Active
    since: 2027-01-05 17:17:01.154105+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:01.154103+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: name-taken
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:01.237613+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags: []
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:01.237660+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:01.237640+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: failed
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:01.770347+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-hpwoxnueqeqpegen
    region: ITBG-Bergamo
    state: Failed
    since: 2027-01-05 17:17:02.681197+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:17:02.070378+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 23a7711a8133287637ebdcd9
    name: vanished
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:01.794573+00:00
    properties:
      address: 203.0.113.3
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-32hps4gjvzz4fn2i
    region: ITBG-Bergamo
    state: Deleted
    since: 2027-01-05 17:17:02.705391+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:17:02.094605+00:00
    disabled_for: []
    revision: 1
    deleted: 2027-01-05 17:17:02.705391+00:00
  - kind: ElasticIP
    id: c17c627923c6612f48268673
    name: suspended
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:01.831064+00:00
    properties:
      address: 203.0.113.4
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-leqwaawrhppxdrtp
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:02.131091+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:01.831089+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: cca5a5a19e4d6e3c1846d424
    name: blocked
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:01.831570+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-2jmunbkypzvfau7c
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:02.231589+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:01.831588+00:00
    disabled_for: []
    revision: 1
  settled: []
