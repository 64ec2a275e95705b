# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:42:21.374423+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: blocked
      namespace: default
      annotations: {arubacloud.com/deletion-protection: 'true', arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e682c1d9-3c97-4c01-9a97-bd17f9c09194","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:40:59.536Z ee7eccfa-5b3d-4ec4-9c94-97326bd20866', arubacloud.com/resource-tenant: ARU-000001 ee7eccfa-5b3d-4ec4-9c94-97326bd20866, arubacloud.com/installation: '- 84700d34-7286-470d-bd9a-d73c9d1ef271 ee7eccfa-5b3d-4ec4-9c94-97326bd20866', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages ee7eccfa-5b3d-4ec4-9c94-97326bd20866, arubacloud.com/resource-account: 654c2dacc8d7 ee7eccfa-5b3d-4ec4-9c94-97326bd20866, arubacloud.com/created-id: c17c627923c6612f48268673 ee7eccfa-5b3d-4ec4-9c94-97326bd20866}
      uid: ee7eccfa-5b3d-4ec4-9c94-97326bd20866
      creationTimestamp: '2027-01-09T18:40:33Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/deletion-protection': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:13Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '131'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      labels: {arubacloud.com/owner-project: e682c1d9-3c97-4c01-9a97-bd17f9c09194}
      deletionTimestamp: '2027-01-09T18:41:08Z'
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:56Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:03Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:13Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-09T18:41:13Z'}, {type: Ready, status: 'False', reason: DeletionBlocked, message: 'The deletion is blocked: this object is protected. To cancel the deletion of BlockStorage default/blocked, run `kubectl aruba undelete blockstorage.arubacloud.com/blocked -n default`. For other options, run `kubectl aruba why blockstorage/blocked -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-09T18:41:13Z'}, {type: Stalled, status: 'True', reason: DeletionBlocked, message: 'The deletion is blocked: this object is protected. To cancel the deletion of BlockStorage default/blocked, run `kubectl aruba undelete blockstorage.arubacloud.com/blocked -n default`. For other options, run `kubectl aruba why blockstorage/blocked -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-09T18:41:13Z'}, {type: DeletionBlocked, status: 'True', reason: Blocked, message: 'The deletion has been blocked, and has not continued', observedGeneration: 2, lastTransitionTime: '2027-01-09T18:41:13Z'}]
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 84700d34-7286-470d-bd9a-d73c9d1ef271'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-09T18:41:13.339Z'
      message: 'The deletion is blocked: this object is protected. To cancel the deletion of BlockStorage default/blocked, run `kubectl aruba undelete blockstorage.arubacloud.com/blocked -n default`. For other options, run `kubectl aruba why blockstorage/blocked -n default`'
      details: {cause: 'The deletion is blocked: this object is protected', advice: [{name: undelete, action: 'To cancel the deletion of BlockStorage default/blocked, run', command: [kubectl, aruba, undelete, blockstorage.arubacloud.com/blocked, -n, default]}, {name: keep-resource, action: 'To remove BlockStorage default/blocked and keep its resource, run', command: [kubectl, annotate, blockstorage.arubacloud.com/blocked, -n, default, --overwrite, arubacloud.com/delete-policy=orphan]}, {name: delete-protected, action: 'To delete BlockStorage default/blocked and any data in it, run', command: [kubectl, annotate, blockstorage.arubacloud.com/blocked, -n, default, --overwrite, arubacloud.com/deletion-protection=false], destroysData: true}]}
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: failed
      namespace: default
      uid: ee9a9a36-b4d6-49c8-932b-4625df42ffb1
      creationTimestamp: '2027-01-09T18:40:30Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:14Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '135'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e682c1d9-3c97-4c01-9a97-bd17f9c09194","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:40:58.616Z ee9a9a36-b4d6-49c8-932b-4625df42ffb1', arubacloud.com/resource-tenant: ARU-000001 ee9a9a36-b4d6-49c8-932b-4625df42ffb1, arubacloud.com/installation: '- 84700d34-7286-470d-bd9a-d73c9d1ef271 ee9a9a36-b4d6-49c8-932b-4625df42ffb1', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps ee9a9a36-b4d6-49c8-932b-4625df42ffb1, arubacloud.com/resource-account: 654c2dacc8d7 ee9a9a36-b4d6-49c8-932b-4625df42ffb1, arubacloud.com/created-id: e87a1613e443df789558867f ee9a9a36-b4d6-49c8-932b-4625df42ffb1, arubacloud.com/reconcile-at: damaged}
      labels: {arubacloud.com/owner-project: e682c1d9-3c97-4c01-9a97-bd17f9c09194}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Failed
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:52Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:02Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:13Z'}, {type: Failed, status: 'True', reason: Synchronized, message: Failed Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:13Z'}, {type: Ready, status: 'False', reason: CloudFailed, message: 'The cloud reports Failed. Repair the resource in the cloud, or ask Aruba''s support; the operator keeps checking', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:13Z'}, {type: Stalled, status: 'True', reason: CloudFailed, message: 'The cloud reports Failed. Repair the resource in the cloud, or ask Aruba''s support; the operator keeps checking', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:13Z'}]
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 84700d34-7286-470d-bd9a-d73c9d1ef271'
      cloudState: Failed
      address: 203.0.113.2
      message: The cloud reports Failed. Repair the resource in the cloud, or ask Aruba's support; the operator keeps checking
      lastHandledReconcileAt: damaged
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: vanished
      namespace: default
      uid: 9d5d543f-3876-4629-8532-d882bce680fd
      creationTimestamp: '2027-01-09T18:40:31Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:42:05Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '142'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e682c1d9-3c97-4c01-9a97-bd17f9c09194","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:40:59.169Z 9d5d543f-3876-4629-8532-d882bce680fd', arubacloud.com/resource-tenant: ARU-000001 9d5d543f-3876-4629-8532-d882bce680fd, arubacloud.com/installation: '- 84700d34-7286-470d-bd9a-d73c9d1ef271 9d5d543f-3876-4629-8532-d882bce680fd', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 9d5d543f-3876-4629-8532-d882bce680fd, arubacloud.com/resource-account: 654c2dacc8d7 9d5d543f-3876-4629-8532-d882bce680fd, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 9d5d543f-3876-4629-8532-d882bce680fd, arubacloud.com/reconcile-at: damaged}
      labels: {arubacloud.com/owner-project: e682c1d9-3c97-4c01-9a97-bd17f9c09194}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Failed
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:55Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:02Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:42:04Z'}, {type: Failed, status: 'True', reason: Failed, message: 'The resource 23a7711a8133287637ebdcd9 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:42:04Z'}, {type: Ready, status: 'False', reason: ExternallyDeleted, message: 'The resource 23a7711a8133287637ebdcd9 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost. To create a new resource, now and after each later loss, run `kubectl annotate elasticip.arubacloud.com/vanished -n default --overwrite arubacloud.com/on-external-delete=recreate`. For other options, run `kubectl aruba why elasticip/vanished -n default`', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:42:04Z'}, {type: Stalled, status: 'True', reason: ExternallyDeleted, message: 'The resource 23a7711a8133287637ebdcd9 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost. To create a new resource, now and after each later loss, run `kubectl annotate elasticip.arubacloud.com/vanished -n default --overwrite arubacloud.com/on-external-delete=recreate`. For other options, run `kubectl aruba why elasticip/vanished -n default`', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:42:04Z'}]
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 84700d34-7286-470d-bd9a-d73c9d1ef271'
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
      uid: 28c992bf-cc59-4865-aefc-fa816c377f32
      creationTimestamp: '2027-01-09T18:40:32Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/suspend': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:11Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '124'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e682c1d9-3c97-4c01-9a97-bd17f9c09194","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:41:01.237Z 28c992bf-cc59-4865-aefc-fa816c377f32', arubacloud.com/resource-tenant: ARU-000001 28c992bf-cc59-4865-aefc-fa816c377f32, arubacloud.com/installation: '- 84700d34-7286-470d-bd9a-d73c9d1ef271 28c992bf-cc59-4865-aefc-fa816c377f32', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 28c992bf-cc59-4865-aefc-fa816c377f32, arubacloud.com/resource-account: 654c2dacc8d7 28c992bf-cc59-4865-aefc-fa816c377f32, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 28c992bf-cc59-4865-aefc-fa816c377f32, arubacloud.com/suspend: 'true'}
      labels: {arubacloud.com/owner-project: e682c1d9-3c97-4c01-9a97-bd17f9c09194}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:56Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:05Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:05Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:05Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:50Z'}, {type: Suspended, status: 'True', reason: AskedFor, message: 'Suspended: the operator does nothing until arubacloud.com/suspend is removed from the object, its Namespace and the settings', observedGeneration: 2, lastTransitionTime: '2027-01-09T18:41:09Z'}]
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 84700d34-7286-470d-bd9a-d73c9d1ef271'
      cloudState: NotUsed
      address: 203.0.113.4
      message: 'Suspended: the operator does nothing until arubacloud.com/suspend is removed from the object, its Namespace and the settings'
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: name-taken
      namespace: default
      uid: f80518a7-378a-40f3-b60d-b1c2ee35eaef
      creationTimestamp: '2027-01-09T18:41:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '140'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e682c1d9-3c97-4c01-9a97-bd17f9c09194","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: none f80518a7-378a-40f3-b60d-b1c2ee35eaef, arubacloud.com/resource-tenant: ARU-000001 f80518a7-378a-40f3-b60d-b1c2ee35eaef, arubacloud.com/installation: '- 84700d34-7286-470d-bd9a-d73c9d1ef271 f80518a7-378a-40f3-b60d-b1c2ee35eaef'}
      labels: {arubacloud.com/owner-project: e682c1d9-3c97-4c01-9a97-bd17f9c09194}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:14Z'}, {type: Creating, status: 'False', reason: ShallSynchronize, message: Creating ShallSynchronize - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:17Z'}, {type: Failed, status: 'True', reason: IntentionValidationFailed, message: 'Failed IntentionValidationFailed - ERROR: ''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:17Z'}, {type: Ready, status: 'False', reason: AlreadyExists, message: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed. If the resource is meant for this object, run `kubectl annotate elasticip.arubacloud.com/name-taken -n default --overwrite arubacloud.com/resource-id=5ba91faf7a024204f7c1bd87`. For other options, run `kubectl aruba why elasticip/name-taken -n default`', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:12Z'}, {type: Stalled, status: 'True', reason: AlreadyExists, message: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed. If the resource is meant for this object, run `kubectl annotate elasticip.arubacloud.com/name-taken -n default --overwrite arubacloud.com/resource-id=5ba91faf7a024204f7c1bd87`. For other options, run `kubectl aruba why elasticip/name-taken -n default`', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:17Z'}]
      account: 654c2dacc8d7
      phaseStartTime: '2027-01-09T18:41:14.875Z'
      details: {cause: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed', advice: [{name: adopt, action: 'If the resource is meant for this object, run', command: [kubectl, annotate, elasticip.arubacloud.com/name-taken, -n, default, --overwrite, arubacloud.com/resource-id=5ba91faf7a024204f7c1bd87]}, {name: new-resource, action: 'To create a new, empty resource, run', command: [kubectl, annotate, elasticip.arubacloud.com/name-taken, -n, default, --overwrite, arubacloud.com/resource-name=name-taken-f8051]}]}
      conflict: 5ba91faf7a024204f7c1bd87
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: adbc3800-1dac-4a23-ab18-30f7e2ad77a3
      creationTimestamp: '2027-01-09T18:38:41Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:38:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 84700d34-7286-470d-bd9a-d73c9d1ef271
      creationTimestamp: '2027-01-09T18:38:41Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:38:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 155535f7-a9eb-42d7-b78b-7b33a2b608dc
      creationTimestamp: '2027-01-09T18:38:43Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:38:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: e682c1d9-3c97-4c01-9a97-bd17f9c09194
      creationTimestamp: '2027-01-09T18:40:03Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:03Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:27Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '71'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-09T18:40:16.556Z e682c1d9-3c97-4c01-9a97-bd17f9c09194', arubacloud.com/resource-tenant: ARU-000001 e682c1d9-3c97-4c01-9a97-bd17f9c09194, arubacloud.com/installation: '- 84700d34-7286-470d-bd9a-d73c9d1ef271 e682c1d9-3c97-4c01-9a97-bd17f9c09194', arubacloud.com/resource-path: /projects e682c1d9-3c97-4c01-9a97-bd17f9c09194, arubacloud.com/resource-account: 654c2dacc8d7 e682c1d9-3c97-4c01-9a97-bd17f9c09194, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 e682c1d9-3c97-4c01-9a97-bd17f9c09194}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:22Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:22Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:22Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:12Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 84700d34-7286-470d-bd9a-d73c9d1ef271'
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: waiting
      namespace: default
      uid: 46e08938-23b0-4cd6-838c-a6c4c940f9e0
      creationTimestamp: '2027-01-09T18:41:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:arubacloud.com/uses-ifqlycqx-e682c1d9-3c97-4c01-9a97-bd17f9c09194': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:14Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '134'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      labels: {arubacloud.com/uses-ifqlycqx-e682c1d9-3c97-4c01-9a97-bd17f9c09194: 'true'}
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
      conditions: [{type: Pending, status: 'True', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:13Z'}, {type: Ready, status: 'False', reason: WaitingForReferences, message: 'Waiting: VPC default/later does not exist. Create the missing object, or correct spec.vpcReference', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:13Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:13Z'}]
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-09 18:40:17.708357+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-bdk4nj2mdsjm3v5u
    state: Active
    since: 2027-01-09 18:40:17.708391+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:40:17.708389+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: name-taken
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:40:29.184490+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags: []
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-09 18:40:29.184544+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:40:29.184519+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: failed
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:40:59.436958+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-efcxgznlat2fy3fz
    region: ITBG-Bergamo
    state: Failed
    since: 2027-01-09 18:41:11.145747+00:00
    previous_state:
    - NotUsed
    - 2027-01-09 18:40:59.736994+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 23a7711a8133287637ebdcd9
    name: vanished
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:40:59.585000+00:00
    properties:
      address: 203.0.113.3
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-dcvfnpncdodmotko
    region: ITBG-Bergamo
    state: Deleted
    since: 2027-01-09 18:41:11.465374+00:00
    previous_state:
    - NotUsed
    - 2027-01-09 18:40:59.885027+00:00
    disabled_for: []
    revision: 1
    deleted: 2027-01-09 18:41:11.465374+00:00
  - kind: BlockStorage
    id: c17c627923c6612f48268673
    name: blocked
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:41:00.166711+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-mvdopwzljdcnfgxi
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-09 18:41:00.566752+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:41:00.166748+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: cca5a5a19e4d6e3c1846d424
    name: suspended
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:41:02.516364+00:00
    properties:
      address: 203.0.113.4
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-3riglgiyqs2ly67l
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-09 18:41:02.816408+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:41:02.516405+00:00
    disabled_for: []
    revision: 1
  settled: []
