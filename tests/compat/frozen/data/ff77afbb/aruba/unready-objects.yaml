# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:15:13.756370+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: blocked
      namespace: default
      annotations: {arubacloud.com/deletion-protection: 'true', arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"cff88f2b-101b-4041-b3a0-77135cf1a00b","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:11.986Z 58ce1cd7-1f82-4758-a953-5c8368a247bd', arubacloud.com/resource-tenant: ARU-000001 58ce1cd7-1f82-4758-a953-5c8368a247bd, arubacloud.com/installation: '- bed0e04b-1133-4eb2-a720-b9c93dba1329 58ce1cd7-1f82-4758-a953-5c8368a247bd', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 58ce1cd7-1f82-4758-a953-5c8368a247bd, arubacloud.com/resource-account: 654c2dacc8d7 58ce1cd7-1f82-4758-a953-5c8368a247bd, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 58ce1cd7-1f82-4758-a953-5c8368a247bd}
      uid: 58ce1cd7-1f82-4758-a953-5c8368a247bd
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/deletion-protection': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '134'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      labels: {arubacloud.com/owner-project: cff88f2b-101b-4041-b3a0-77135cf1a00b}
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
      projectID: 4da5e709d4713d60c8a70639
      phase: Deleting
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Ready, status: 'False', reason: DeletionBlocked, message: 'The deletion is blocked: this object is protected. To cancel the deletion of BlockStorage default/blocked, run `kubectl aruba undelete blockstorage.arubacloud.com/blocked -n default`. For other options, run `kubectl aruba why blockstorage/blocked -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Stalled, status: 'True', reason: DeletionBlocked, message: 'The deletion is blocked: this object is protected. To cancel the deletion of BlockStorage default/blocked, run `kubectl aruba undelete blockstorage.arubacloud.com/blocked -n default`. For other options, run `kubectl aruba why blockstorage/blocked -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: DeletionBlocked, status: 'True', reason: Blocked, message: 'The deletion has been blocked, and has not continued', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:13Z'}]
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- bed0e04b-1133-4eb2-a720-b9c93dba1329'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:14:13.306Z'
      message: 'The deletion is blocked: this object is protected. To cancel the deletion of BlockStorage default/blocked, run `kubectl aruba undelete blockstorage.arubacloud.com/blocked -n default`. For other options, run `kubectl aruba why blockstorage/blocked -n default`'
      details: {cause: 'The deletion is blocked: this object is protected', advice: [{name: undelete, action: 'To cancel the deletion of BlockStorage default/blocked, run', command: [kubectl, aruba, undelete, blockstorage.arubacloud.com/blocked, -n, default]}, {name: keep-resource, action: 'To remove BlockStorage default/blocked and keep its resource, run', command: [kubectl, annotate, blockstorage.arubacloud.com/blocked, -n, default, --overwrite, arubacloud.com/delete-policy=orphan]}, {name: delete-protected, action: 'To delete BlockStorage default/blocked and any data in it, run', command: [kubectl, annotate, blockstorage.arubacloud.com/blocked, -n, default, --overwrite, arubacloud.com/deletion-protection=false], destroysData: true}]}
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: failed
      namespace: default
      uid: f0c8087f-5586-4eb2-9d8b-6700ad0f3882
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}]
      resourceVersion: '135'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"cff88f2b-101b-4041-b3a0-77135cf1a00b","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:11.744Z f0c8087f-5586-4eb2-9d8b-6700ad0f3882', arubacloud.com/resource-tenant: ARU-000001 f0c8087f-5586-4eb2-9d8b-6700ad0f3882, arubacloud.com/installation: '- bed0e04b-1133-4eb2-a720-b9c93dba1329 f0c8087f-5586-4eb2-9d8b-6700ad0f3882', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps f0c8087f-5586-4eb2-9d8b-6700ad0f3882, arubacloud.com/resource-account: 654c2dacc8d7 f0c8087f-5586-4eb2-9d8b-6700ad0f3882, arubacloud.com/created-id: e87a1613e443df789558867f f0c8087f-5586-4eb2-9d8b-6700ad0f3882, arubacloud.com/reconcile-at: damaged}
      labels: {arubacloud.com/owner-project: cff88f2b-101b-4041-b3a0-77135cf1a00b}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Failed
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Failed, status: 'True', reason: Synchronized, message: Failed Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Ready, status: 'False', reason: CloudFailed, message: 'The cloud reports Failed. Repair the resource in the cloud, or ask Aruba''s support; the operator keeps checking', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Stalled, status: 'True', reason: CloudFailed, message: 'The cloud reports Failed. Repair the resource in the cloud, or ask Aruba''s support; the operator keeps checking', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}]
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- bed0e04b-1133-4eb2-a720-b9c93dba1329'
      cloudState: Failed
      address: 203.0.113.2
      message: The cloud reports Failed. Repair the resource in the cloud, or ask Aruba's support; the operator keeps checking
      lastHandledReconcileAt: damaged
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: vanished
      namespace: default
      uid: 72479e99-8575-409f-b018-8d80cbcecd7a
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:12Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '142'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"cff88f2b-101b-4041-b3a0-77135cf1a00b","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:11.745Z 72479e99-8575-409f-b018-8d80cbcecd7a', arubacloud.com/resource-tenant: ARU-000001 72479e99-8575-409f-b018-8d80cbcecd7a, arubacloud.com/installation: '- bed0e04b-1133-4eb2-a720-b9c93dba1329 72479e99-8575-409f-b018-8d80cbcecd7a', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 72479e99-8575-409f-b018-8d80cbcecd7a, arubacloud.com/resource-account: 654c2dacc8d7 72479e99-8575-409f-b018-8d80cbcecd7a, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 72479e99-8575-409f-b018-8d80cbcecd7a, arubacloud.com/reconcile-at: damaged}
      labels: {arubacloud.com/owner-project: cff88f2b-101b-4041-b3a0-77135cf1a00b}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Failed
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:12Z'}, {type: Failed, status: 'True', reason: Failed, message: 'The resource 23a7711a8133287637ebdcd9 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:12Z'}, {type: Ready, status: 'False', reason: ExternallyDeleted, message: 'The resource 23a7711a8133287637ebdcd9 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost. To create a new resource, now and after each later loss, run `kubectl annotate elasticip.arubacloud.com/vanished -n default --overwrite arubacloud.com/on-external-delete=recreate`. For other options, run `kubectl aruba why elasticip/vanished -n default`', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:12Z'}, {type: Stalled, status: 'True', reason: ExternallyDeleted, message: 'The resource 23a7711a8133287637ebdcd9 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost. To create a new resource, now and after each later loss, run `kubectl annotate elasticip.arubacloud.com/vanished -n default --overwrite arubacloud.com/on-external-delete=recreate`. For other options, run `kubectl aruba why elasticip/vanished -n default`', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:12Z'}]
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- bed0e04b-1133-4eb2-a720-b9c93dba1329'
      cloudState: NotUsed
      address: 203.0.113.3
      lastHandledReconcileAt: damaged
      message: The resource 23a7711a8133287637ebdcd9 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost. To create a new resource, now and after each later loss, run `kubectl annotate elasticip.arubacloud.com/vanished -n default --overwrite arubacloud.com/on-external-delete=recreate`. For other options, run `kubectl aruba why elasticip/vanished -n default`
      details: {cause: 'The resource 23a7711a8133287637ebdcd9 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost', advice: [{name: recreate, action: 'To create a new resource, now and after each later loss, run', command: [kubectl, annotate, elasticip.arubacloud.com/vanished, -n, default, --overwrite, arubacloud.com/on-external-delete=recreate]}, {name: manual-step, action: 'If you no longer need it, delete the object'}]}
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: suspended
      namespace: default
      uid: 53751313-bfe3-43e5-b0a3-6ac9600ee265
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/suspend': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '128'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"cff88f2b-101b-4041-b3a0-77135cf1a00b","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:11.957Z 53751313-bfe3-43e5-b0a3-6ac9600ee265', arubacloud.com/resource-tenant: ARU-000001 53751313-bfe3-43e5-b0a3-6ac9600ee265, arubacloud.com/installation: '- bed0e04b-1133-4eb2-a720-b9c93dba1329 53751313-bfe3-43e5-b0a3-6ac9600ee265', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 53751313-bfe3-43e5-b0a3-6ac9600ee265, arubacloud.com/resource-account: 654c2dacc8d7 53751313-bfe3-43e5-b0a3-6ac9600ee265, arubacloud.com/created-id: c17c627923c6612f48268673 53751313-bfe3-43e5-b0a3-6ac9600ee265, arubacloud.com/suspend: 'true'}
      labels: {arubacloud.com/owner-project: cff88f2b-101b-4041-b3a0-77135cf1a00b}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Suspended, status: 'True', reason: AskedFor, message: 'Suspended: the operator does nothing until arubacloud.com/suspend is removed from the object, its Namespace and the settings', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:12Z'}]
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- bed0e04b-1133-4eb2-a720-b9c93dba1329'
      cloudState: NotUsed
      address: 203.0.113.4
      message: 'Suspended: the operator does nothing until arubacloud.com/suspend is removed from the object, its Namespace and the settings'
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: name-taken
      namespace: default
      uid: b39a505d-06b8-4d9f-a04c-38c967293b77
      creationTimestamp: '2027-01-05T17:14:13Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '140'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"cff88f2b-101b-4041-b3a0-77135cf1a00b","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: none b39a505d-06b8-4d9f-a04c-38c967293b77, arubacloud.com/resource-tenant: ARU-000001 b39a505d-06b8-4d9f-a04c-38c967293b77, arubacloud.com/installation: '- bed0e04b-1133-4eb2-a720-b9c93dba1329 b39a505d-06b8-4d9f-a04c-38c967293b77'}
      labels: {arubacloud.com/owner-project: cff88f2b-101b-4041-b3a0-77135cf1a00b}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Failed
      message: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed. If the resource is meant for this object, run `kubectl annotate elasticip.arubacloud.com/name-taken -n default --overwrite arubacloud.com/resource-id=5ba91faf7a024204f7c1bd87`. For other options, run `kubectl aruba why elasticip/name-taken -n default`'
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Creating, status: 'False', reason: ShallSynchronize, message: Creating ShallSynchronize - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Failed, status: 'True', reason: IntentionValidationFailed, message: 'Failed IntentionValidationFailed - ERROR: ''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Ready, status: 'False', reason: AlreadyExists, message: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed. If the resource is meant for this object, run `kubectl annotate elasticip.arubacloud.com/name-taken -n default --overwrite arubacloud.com/resource-id=5ba91faf7a024204f7c1bd87`. For other options, run `kubectl aruba why elasticip/name-taken -n default`', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Stalled, status: 'True', reason: AlreadyExists, message: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed. If the resource is meant for this object, run `kubectl annotate elasticip.arubacloud.com/name-taken -n default --overwrite arubacloud.com/resource-id=5ba91faf7a024204f7c1bd87`. For other options, run `kubectl aruba why elasticip/name-taken -n default`', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}]
      account: 654c2dacc8d7
      phaseStartTime: '2027-01-05T17:14:13.387Z'
      details: {cause: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed', advice: [{name: adopt, action: 'If the resource is meant for this object, run', command: [kubectl, annotate, elasticip.arubacloud.com/name-taken, -n, default, --overwrite, arubacloud.com/resource-id=5ba91faf7a024204f7c1bd87]}, {name: new-resource, action: 'To create a new, empty resource, run', command: [kubectl, annotate, elasticip.arubacloud.com/name-taken, -n, default, --overwrite, arubacloud.com/resource-name=name-taken-b39a5]}]}
      conflict: 5ba91faf7a024204f7c1bd87
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: fc934a74-00e6-4337-a9d1-57de0ccb88d3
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
      uid: bed0e04b-1133-4eb2-a720-b9c93dba1329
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
      uid: edab134d-269c-483d-8cab-cc5c6872ea04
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
      uid: cff88f2b-101b-4041-b3a0-77135cf1a00b
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '71'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:14:09.878Z cff88f2b-101b-4041-b3a0-77135cf1a00b', arubacloud.com/resource-tenant: ARU-000001 cff88f2b-101b-4041-b3a0-77135cf1a00b, arubacloud.com/installation: '- bed0e04b-1133-4eb2-a720-b9c93dba1329 cff88f2b-101b-4041-b3a0-77135cf1a00b', arubacloud.com/resource-path: /projects cff88f2b-101b-4041-b3a0-77135cf1a00b, arubacloud.com/resource-account: 654c2dacc8d7 cff88f2b-101b-4041-b3a0-77135cf1a00b, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 cff88f2b-101b-4041-b3a0-77135cf1a00b}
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
      installation: '- bed0e04b-1133-4eb2-a720-b9c93dba1329'
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: waiting
      namespace: default
      uid: 8eda03bb-0eaf-4eb6-90c1-4fa012fa4476
      creationTimestamp: '2027-01-05T17:14:13Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:arubacloud.com/uses-rpptzsgi-cff88f2b-101b-4041-b3a0-77135cf1a00b': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '131'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      labels: {arubacloud.com/uses-rpptzsgi-cff88f2b-101b-4041-b3a0-77135cf1a00b: 'true'}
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
      conditions: [{type: Pending, status: 'True', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Ready, status: 'False', reason: WaitingForReferences, message: 'Waiting: VPC default/later does not exist. Create the missing object, or correct spec.vpcReference', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}]
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:14:09.930734+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-y5b2wr6pizxarwsq
    state: Active
    since: 2027-01-05 17:14:09.930750+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:09.930749+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: name-taken
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:10.531068+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags: []
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:14:10.531162+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:10.531129+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: failed
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:11.887088+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-pn2ejkgvfqsnwlha
    region: ITBG-Bergamo
    state: Failed
    since: 2027-01-05 17:14:13.107066+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:14:12.187117+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 23a7711a8133287637ebdcd9
    name: vanished
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:11.949075+00:00
    properties:
      address: 203.0.113.3
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-cbew546g2cd6tscf
    region: ITBG-Bergamo
    state: Deleted
    since: 2027-01-05 17:14:13.140878+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:14:12.249101+00:00
    disabled_for: []
    revision: 1
    deleted: 2027-01-05 17:14:13.140878+00:00
  - kind: ElasticIP
    id: c17c627923c6612f48268673
    name: suspended
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:12.011541+00:00
    properties:
      address: 203.0.113.4
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-jh7jqnm5yutsvmpt
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:14:12.311570+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:12.011569+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: cca5a5a19e4d6e3c1846d424
    name: blocked
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:12.067103+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-3fvtsntjt72b3mmb
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:14:12.467124+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:12.067123+00:00
    disabled_for: []
    revision: 1
  settled: []
