# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:17:00.769181+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: blocked
      namespace: default
      annotations: {arubacloud.com/deletion-protection: 'true', arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"78900249-9cd9-4657-bf6f-cf63039c70be","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:58.502Z 29bbf111-d306-4a95-b21b-f3261d573002', arubacloud.com/resource-tenant: ARU-000001 29bbf111-d306-4a95-b21b-f3261d573002, arubacloud.com/installation: '- 5571845c-d5a5-4c16-a229-c80df860ca93 29bbf111-d306-4a95-b21b-f3261d573002', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 29bbf111-d306-4a95-b21b-f3261d573002, arubacloud.com/resource-account: 654c2dacc8d7 29bbf111-d306-4a95-b21b-f3261d573002, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 29bbf111-d306-4a95-b21b-f3261d573002}
      uid: 29bbf111-d306-4a95-b21b-f3261d573002
      creationTimestamp: '2027-01-05T17:15:58Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/deletion-protection': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '140'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      labels: {arubacloud.com/owner-project: 78900249-9cd9-4657-bf6f-cf63039c70be}
      deletionTimestamp: '2027-01-05T17:15:59Z'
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:58Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:59Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:59Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:59Z'}, {type: Ready, status: 'False', reason: DeletionBlocked, message: 'The deletion is blocked: this object is protected. To cancel the deletion of BlockStorage default/blocked, run `kubectl aruba undelete blockstorage.arubacloud.com/blocked -n default`. For other options, run `kubectl aruba why blockstorage/blocked -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:59Z'}, {type: Stalled, status: 'True', reason: DeletionBlocked, message: 'The deletion is blocked: this object is protected. To cancel the deletion of BlockStorage default/blocked, run `kubectl aruba undelete blockstorage.arubacloud.com/blocked -n default`. For other options, run `kubectl aruba why blockstorage/blocked -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:59Z'}, {type: DeletionBlocked, status: 'True', reason: Blocked, message: 'The deletion has been blocked, and has not continued', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:59Z'}]
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 5571845c-d5a5-4c16-a229-c80df860ca93'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:15:59.283Z'
      message: 'The deletion is blocked: this object is protected. To cancel the deletion of BlockStorage default/blocked, run `kubectl aruba undelete blockstorage.arubacloud.com/blocked -n default`. For other options, run `kubectl aruba why blockstorage/blocked -n default`'
      details: {cause: 'The deletion is blocked: this object is protected', advice: [{name: undelete, action: 'To cancel the deletion of BlockStorage default/blocked, run', command: [kubectl, aruba, undelete, blockstorage.arubacloud.com/blocked, -n, default]}, {name: keep-resource, action: 'To remove BlockStorage default/blocked and keep its resource, run', command: [kubectl, annotate, blockstorage.arubacloud.com/blocked, -n, default, --overwrite, arubacloud.com/delete-policy=orphan]}, {name: delete-protected, action: 'To delete BlockStorage default/blocked and any data in it, run', command: [kubectl, annotate, blockstorage.arubacloud.com/blocked, -n, default, --overwrite, arubacloud.com/deletion-protection=false], destroysData: true}]}
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: failed
      namespace: default
      uid: 8dd2d9e5-5d40-4cf5-98f1-02b89f2babad
      creationTimestamp: '2027-01-05T17:15:58Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}]
      resourceVersion: '133'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"78900249-9cd9-4657-bf6f-cf63039c70be","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:58.490Z 8dd2d9e5-5d40-4cf5-98f1-02b89f2babad', arubacloud.com/resource-tenant: ARU-000001 8dd2d9e5-5d40-4cf5-98f1-02b89f2babad, arubacloud.com/installation: '- 5571845c-d5a5-4c16-a229-c80df860ca93 8dd2d9e5-5d40-4cf5-98f1-02b89f2babad', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 8dd2d9e5-5d40-4cf5-98f1-02b89f2babad, arubacloud.com/resource-account: 654c2dacc8d7 8dd2d9e5-5d40-4cf5-98f1-02b89f2babad, arubacloud.com/created-id: e87a1613e443df789558867f 8dd2d9e5-5d40-4cf5-98f1-02b89f2babad, arubacloud.com/reconcile-at: damaged}
      labels: {arubacloud.com/owner-project: 78900249-9cd9-4657-bf6f-cf63039c70be}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Failed
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:58Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:58Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:59Z'}, {type: Failed, status: 'True', reason: Synchronized, message: Failed Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:59Z'}, {type: Ready, status: 'False', reason: CloudFailed, message: 'The cloud reports Failed. Repair the resource in the cloud, or ask Aruba''s support; the operator keeps checking', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:59Z'}, {type: Stalled, status: 'True', reason: CloudFailed, message: 'The cloud reports Failed. Repair the resource in the cloud, or ask Aruba''s support; the operator keeps checking', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:59Z'}]
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 5571845c-d5a5-4c16-a229-c80df860ca93'
      cloudState: Failed
      address: 203.0.113.2
      message: The cloud reports Failed. Repair the resource in the cloud, or ask Aruba's support; the operator keeps checking
      lastHandledReconcileAt: damaged
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: vanished
      namespace: default
      uid: aa8a6eae-e8ea-4eec-bf5e-74ca978ce6ec
      creationTimestamp: '2027-01-05T17:15:58Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '142'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"78900249-9cd9-4657-bf6f-cf63039c70be","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:58.491Z aa8a6eae-e8ea-4eec-bf5e-74ca978ce6ec', arubacloud.com/resource-tenant: ARU-000001 aa8a6eae-e8ea-4eec-bf5e-74ca978ce6ec, arubacloud.com/installation: '- 5571845c-d5a5-4c16-a229-c80df860ca93 aa8a6eae-e8ea-4eec-bf5e-74ca978ce6ec', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps aa8a6eae-e8ea-4eec-bf5e-74ca978ce6ec, arubacloud.com/resource-account: 654c2dacc8d7 aa8a6eae-e8ea-4eec-bf5e-74ca978ce6ec, arubacloud.com/created-id: c17c627923c6612f48268673 aa8a6eae-e8ea-4eec-bf5e-74ca978ce6ec, arubacloud.com/reconcile-at: damaged}
      labels: {arubacloud.com/owner-project: 78900249-9cd9-4657-bf6f-cf63039c70be}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Failed
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:58Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:59Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:59Z'}, {type: Failed, status: 'True', reason: Failed, message: 'The resource c17c627923c6612f48268673 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:59Z'}, {type: Ready, status: 'False', reason: ExternallyDeleted, message: 'The resource c17c627923c6612f48268673 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost. To create a new resource, now and after each later loss, run `kubectl annotate elasticip.arubacloud.com/vanished -n default --overwrite arubacloud.com/on-external-delete=recreate`. For other options, run `kubectl aruba why elasticip/vanished -n default`', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:59Z'}, {type: Stalled, status: 'True', reason: ExternallyDeleted, message: 'The resource c17c627923c6612f48268673 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost. To create a new resource, now and after each later loss, run `kubectl annotate elasticip.arubacloud.com/vanished -n default --overwrite arubacloud.com/on-external-delete=recreate`. For other options, run `kubectl aruba why elasticip/vanished -n default`', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:59Z'}]
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 5571845c-d5a5-4c16-a229-c80df860ca93'
      cloudState: NotUsed
      address: 203.0.113.3
      lastHandledReconcileAt: damaged
      message: The resource c17c627923c6612f48268673 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost. To create a new resource, now and after each later loss, run `kubectl annotate elasticip.arubacloud.com/vanished -n default --overwrite arubacloud.com/on-external-delete=recreate`. For other options, run `kubectl aruba why elasticip/vanished -n default`
      details: {cause: 'The resource c17c627923c6612f48268673 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost', advice: [{name: recreate, action: 'To create a new resource, now and after each later loss, run', command: [kubectl, annotate, elasticip.arubacloud.com/vanished, -n, default, --overwrite, arubacloud.com/on-external-delete=recreate]}, {name: manual-step, action: 'If you no longer need it, delete the object'}]}
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: suspended
      namespace: default
      uid: f64cce67-eb05-4a8a-a905-7a78cd8c3963
      creationTimestamp: '2027-01-05T17:15:58Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/suspend': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '129'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"78900249-9cd9-4657-bf6f-cf63039c70be","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:58.505Z f64cce67-eb05-4a8a-a905-7a78cd8c3963', arubacloud.com/resource-tenant: ARU-000001 f64cce67-eb05-4a8a-a905-7a78cd8c3963, arubacloud.com/installation: '- 5571845c-d5a5-4c16-a229-c80df860ca93 f64cce67-eb05-4a8a-a905-7a78cd8c3963', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps f64cce67-eb05-4a8a-a905-7a78cd8c3963, arubacloud.com/resource-account: 654c2dacc8d7 f64cce67-eb05-4a8a-a905-7a78cd8c3963, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 f64cce67-eb05-4a8a-a905-7a78cd8c3963, arubacloud.com/suspend: 'true'}
      labels: {arubacloud.com/owner-project: 78900249-9cd9-4657-bf6f-cf63039c70be}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:58Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:59Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:59Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:59Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:58Z'}, {type: Suspended, status: 'True', reason: AskedFor, message: 'Suspended: the operator does nothing until arubacloud.com/suspend is removed from the object, its Namespace and the settings', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:59Z'}]
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 5571845c-d5a5-4c16-a229-c80df860ca93'
      cloudState: NotUsed
      address: 203.0.113.4
      message: 'Suspended: the operator does nothing until arubacloud.com/suspend is removed from the object, its Namespace and the settings'
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: name-taken
      namespace: default
      uid: 439c42a2-86db-4d87-9210-8dc48aa7cdfa
      creationTimestamp: '2027-01-05T17:15:59Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '138'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"78900249-9cd9-4657-bf6f-cf63039c70be","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: none 439c42a2-86db-4d87-9210-8dc48aa7cdfa, arubacloud.com/resource-tenant: ARU-000001 439c42a2-86db-4d87-9210-8dc48aa7cdfa, arubacloud.com/installation: '- 5571845c-d5a5-4c16-a229-c80df860ca93 439c42a2-86db-4d87-9210-8dc48aa7cdfa'}
      labels: {arubacloud.com/owner-project: 78900249-9cd9-4657-bf6f-cf63039c70be}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:59Z'}, {type: Creating, status: 'False', reason: ShallSynchronize, message: Creating ShallSynchronize - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:59Z'}, {type: Failed, status: 'True', reason: IntentionValidationFailed, message: 'Failed IntentionValidationFailed - ERROR: ''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:59Z'}, {type: Ready, status: 'False', reason: AlreadyExists, message: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed. If the resource is meant for this object, run `kubectl annotate elasticip.arubacloud.com/name-taken -n default --overwrite arubacloud.com/resource-id=5ba91faf7a024204f7c1bd87`. For other options, run `kubectl aruba why elasticip/name-taken -n default`', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:59Z'}, {type: Stalled, status: 'True', reason: AlreadyExists, message: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed. If the resource is meant for this object, run `kubectl annotate elasticip.arubacloud.com/name-taken -n default --overwrite arubacloud.com/resource-id=5ba91faf7a024204f7c1bd87`. For other options, run `kubectl aruba why elasticip/name-taken -n default`', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:59Z'}]
      account: 654c2dacc8d7
      phaseStartTime: '2027-01-05T17:15:59.226Z'
      details: {cause: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed', advice: [{name: adopt, action: 'If the resource is meant for this object, run', command: [kubectl, annotate, elasticip.arubacloud.com/name-taken, -n, default, --overwrite, arubacloud.com/resource-id=5ba91faf7a024204f7c1bd87]}, {name: new-resource, action: 'To create a new, empty resource, run', command: [kubectl, annotate, elasticip.arubacloud.com/name-taken, -n, default, --overwrite, arubacloud.com/resource-name=name-taken-439c4]}]}
      conflict: 5ba91faf7a024204f7c1bd87
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 3bbde07d-3bc8-4285-98cf-40b85b3962ec
      creationTimestamp: '2027-01-05T17:15:56Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 5571845c-d5a5-4c16-a229-c80df860ca93
      creationTimestamp: '2027-01-05T17:15:56Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 97813e90-6abc-4c02-9d13-d10d05422047
      creationTimestamp: '2027-01-05T17:15:56Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 78900249-9cd9-4657-bf6f-cf63039c70be
      creationTimestamp: '2027-01-05T17:15:58Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:58Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:58Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '71'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:15:58.194Z 78900249-9cd9-4657-bf6f-cf63039c70be', arubacloud.com/resource-tenant: ARU-000001 78900249-9cd9-4657-bf6f-cf63039c70be, arubacloud.com/installation: '- 5571845c-d5a5-4c16-a229-c80df860ca93 78900249-9cd9-4657-bf6f-cf63039c70be', arubacloud.com/resource-path: /projects 78900249-9cd9-4657-bf6f-cf63039c70be, arubacloud.com/resource-account: 654c2dacc8d7 78900249-9cd9-4657-bf6f-cf63039c70be, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 78900249-9cd9-4657-bf6f-cf63039c70be}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:58Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:58Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:58Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:58Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 5571845c-d5a5-4c16-a229-c80df860ca93'
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: waiting
      namespace: default
      uid: 1f804c3b-1cdf-4902-8b6c-706bd9c44b13
      creationTimestamp: '2027-01-05T17:15:59Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:arubacloud.com/uses-ygbegnhm-78900249-9cd9-4657-bf6f-cf63039c70be': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '131'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      labels: {arubacloud.com/uses-ygbegnhm-78900249-9cd9-4657-bf6f-cf63039c70be: 'true'}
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
      conditions: [{type: Pending, status: 'True', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:59Z'}, {type: Ready, status: 'False', reason: WaitingForReferences, message: 'Waiting: VPC default/later does not exist. Create the missing object, or correct spec.vpcReference', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:59Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:59Z'}]
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:15:58.198011+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-tkee6hrar4d2rei7
    state: Active
    since: 2027-01-05 17:15:58.198042+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:58.198040+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: name-taken
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:58.344879+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags: []
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:15:58.344918+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:58.344902+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: failed
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:58.501628+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-bbixmiwkpmwp56u3
    region: ITBG-Bergamo
    state: Failed
    since: 2027-01-05 17:15:59.149220+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:15:58.801653+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 23a7711a8133287637ebdcd9
    name: blocked
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:58.513138+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-hwq7c66ee7jkthg6
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:15:58.913163+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:58.513161+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: c17c627923c6612f48268673
    name: vanished
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:58.526054+00:00
    properties:
      address: 203.0.113.3
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-mnrkvv2ep63vi7py
    region: ITBG-Bergamo
    state: Deleted
    since: 2027-01-05 17:15:59.151276+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:15:58.826076+00:00
    disabled_for: []
    revision: 1
    deleted: 2027-01-05 17:15:59.151276+00:00
  - kind: ElasticIP
    id: cca5a5a19e4d6e3c1846d424
    name: suspended
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:58.529482+00:00
    properties:
      address: 203.0.113.4
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-hgjytkuhgeq52pvr
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:15:58.829507+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:58.529506+00:00
    disabled_for: []
    revision: 1
  settled: []
