# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:16:33.246947+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: blocked
      namespace: default
      annotations: {arubacloud.com/deletion-protection: 'true', arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"70c71a53-35c7-481f-9eae-17899969cefb","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:30.860Z 62ba2a5f-2f39-4cac-840e-0d81be6993bc', arubacloud.com/resource-tenant: ARU-000001 62ba2a5f-2f39-4cac-840e-0d81be6993bc, arubacloud.com/installation: '- 0fb70a37-68ad-4235-8861-23c16fa1167d 62ba2a5f-2f39-4cac-840e-0d81be6993bc', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 62ba2a5f-2f39-4cac-840e-0d81be6993bc, arubacloud.com/resource-account: 654c2dacc8d7 62ba2a5f-2f39-4cac-840e-0d81be6993bc, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 62ba2a5f-2f39-4cac-840e-0d81be6993bc}
      uid: 62ba2a5f-2f39-4cac-840e-0d81be6993bc
      creationTimestamp: '2027-01-05T17:15:30Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/deletion-protection': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:31Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '137'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      labels: {arubacloud.com/owner-project: 70c71a53-35c7-481f-9eae-17899969cefb}
      deletionTimestamp: '2027-01-05T17:15:31Z'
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:30Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: Ready, status: 'False', reason: DeletionBlocked, message: 'The deletion is blocked: this object is protected. To cancel the deletion of BlockStorage default/blocked, run `kubectl aruba undelete blockstorage.arubacloud.com/blocked -n default`. For other options, run `kubectl aruba why blockstorage/blocked -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: Stalled, status: 'True', reason: DeletionBlocked, message: 'The deletion is blocked: this object is protected. To cancel the deletion of BlockStorage default/blocked, run `kubectl aruba undelete blockstorage.arubacloud.com/blocked -n default`. For other options, run `kubectl aruba why blockstorage/blocked -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: DeletionBlocked, status: 'True', reason: Blocked, message: 'The deletion has been blocked, and has not continued', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:31Z'}]
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 0fb70a37-68ad-4235-8861-23c16fa1167d'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:15:31.646Z'
      message: 'The deletion is blocked: this object is protected. To cancel the deletion of BlockStorage default/blocked, run `kubectl aruba undelete blockstorage.arubacloud.com/blocked -n default`. For other options, run `kubectl aruba why blockstorage/blocked -n default`'
      details: {cause: 'The deletion is blocked: this object is protected', advice: [{name: undelete, action: 'To cancel the deletion of BlockStorage default/blocked, run', command: [kubectl, aruba, undelete, blockstorage.arubacloud.com/blocked, -n, default]}, {name: keep-resource, action: 'To remove BlockStorage default/blocked and keep its resource, run', command: [kubectl, annotate, blockstorage.arubacloud.com/blocked, -n, default, --overwrite, arubacloud.com/delete-policy=orphan]}, {name: delete-protected, action: 'To delete BlockStorage default/blocked and any data in it, run', command: [kubectl, annotate, blockstorage.arubacloud.com/blocked, -n, default, --overwrite, arubacloud.com/deletion-protection=false], destroysData: true}]}
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: failed
      namespace: default
      uid: 6b8b4758-eafa-4ac2-a013-b2560502786f
      creationTimestamp: '2027-01-05T17:15:30Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:31Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '134'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"70c71a53-35c7-481f-9eae-17899969cefb","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:30.824Z 6b8b4758-eafa-4ac2-a013-b2560502786f', arubacloud.com/resource-tenant: ARU-000001 6b8b4758-eafa-4ac2-a013-b2560502786f, arubacloud.com/installation: '- 0fb70a37-68ad-4235-8861-23c16fa1167d 6b8b4758-eafa-4ac2-a013-b2560502786f', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 6b8b4758-eafa-4ac2-a013-b2560502786f, arubacloud.com/resource-account: 654c2dacc8d7 6b8b4758-eafa-4ac2-a013-b2560502786f, arubacloud.com/created-id: e87a1613e443df789558867f 6b8b4758-eafa-4ac2-a013-b2560502786f, arubacloud.com/reconcile-at: damaged}
      labels: {arubacloud.com/owner-project: 70c71a53-35c7-481f-9eae-17899969cefb}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Failed
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:30Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: Failed, status: 'True', reason: Synchronized, message: Failed Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: Ready, status: 'False', reason: CloudFailed, message: 'The cloud reports Failed. Repair the resource in the cloud, or ask Aruba''s support; the operator keeps checking', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: Stalled, status: 'True', reason: CloudFailed, message: 'The cloud reports Failed. Repair the resource in the cloud, or ask Aruba''s support; the operator keeps checking', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:31Z'}]
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 0fb70a37-68ad-4235-8861-23c16fa1167d'
      cloudState: Failed
      address: 203.0.113.2
      message: The cloud reports Failed. Repair the resource in the cloud, or ask Aruba's support; the operator keeps checking
      lastHandledReconcileAt: damaged
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: vanished
      namespace: default
      uid: 1bfd3b40-0987-4ebe-823f-cc115f595ee5
      creationTimestamp: '2027-01-05T17:15:30Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:31Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '142'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"70c71a53-35c7-481f-9eae-17899969cefb","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:30.825Z 1bfd3b40-0987-4ebe-823f-cc115f595ee5', arubacloud.com/resource-tenant: ARU-000001 1bfd3b40-0987-4ebe-823f-cc115f595ee5, arubacloud.com/installation: '- 0fb70a37-68ad-4235-8861-23c16fa1167d 1bfd3b40-0987-4ebe-823f-cc115f595ee5', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 1bfd3b40-0987-4ebe-823f-cc115f595ee5, arubacloud.com/resource-account: 654c2dacc8d7 1bfd3b40-0987-4ebe-823f-cc115f595ee5, arubacloud.com/created-id: c17c627923c6612f48268673 1bfd3b40-0987-4ebe-823f-cc115f595ee5, arubacloud.com/reconcile-at: damaged}
      labels: {arubacloud.com/owner-project: 70c71a53-35c7-481f-9eae-17899969cefb}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Failed
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:30Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:31Z'}, {type: Failed, status: 'True', reason: Failed, message: 'The resource c17c627923c6612f48268673 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:31Z'}, {type: Ready, status: 'False', reason: ExternallyDeleted, message: 'The resource c17c627923c6612f48268673 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost. To create a new resource, now and after each later loss, run `kubectl annotate elasticip.arubacloud.com/vanished -n default --overwrite arubacloud.com/on-external-delete=recreate`. For other options, run `kubectl aruba why elasticip/vanished -n default`', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:31Z'}, {type: Stalled, status: 'True', reason: ExternallyDeleted, message: 'The resource c17c627923c6612f48268673 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost. To create a new resource, now and after each later loss, run `kubectl annotate elasticip.arubacloud.com/vanished -n default --overwrite arubacloud.com/on-external-delete=recreate`. For other options, run `kubectl aruba why elasticip/vanished -n default`', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:31Z'}]
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 0fb70a37-68ad-4235-8861-23c16fa1167d'
      cloudState: NotUsed
      address: 203.0.113.4
      lastHandledReconcileAt: damaged
      message: The resource c17c627923c6612f48268673 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost. To create a new resource, now and after each later loss, run `kubectl annotate elasticip.arubacloud.com/vanished -n default --overwrite arubacloud.com/on-external-delete=recreate`. For other options, run `kubectl aruba why elasticip/vanished -n default`
      details: {cause: 'The resource c17c627923c6612f48268673 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost', advice: [{name: recreate, action: 'To create a new resource, now and after each later loss, run', command: [kubectl, annotate, elasticip.arubacloud.com/vanished, -n, default, --overwrite, arubacloud.com/on-external-delete=recreate]}, {name: manual-step, action: 'If you no longer need it, delete the object'}]}
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: suspended
      namespace: default
      uid: 984dea29-d053-48da-8751-a5a8b2072cce
      creationTimestamp: '2027-01-05T17:15:30Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/suspend': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:31Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '128'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"70c71a53-35c7-481f-9eae-17899969cefb","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:30.825Z 984dea29-d053-48da-8751-a5a8b2072cce', arubacloud.com/resource-tenant: ARU-000001 984dea29-d053-48da-8751-a5a8b2072cce, arubacloud.com/installation: '- 0fb70a37-68ad-4235-8861-23c16fa1167d 984dea29-d053-48da-8751-a5a8b2072cce', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 984dea29-d053-48da-8751-a5a8b2072cce, arubacloud.com/resource-account: 654c2dacc8d7 984dea29-d053-48da-8751-a5a8b2072cce, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 984dea29-d053-48da-8751-a5a8b2072cce, arubacloud.com/suspend: 'true'}
      labels: {arubacloud.com/owner-project: 70c71a53-35c7-481f-9eae-17899969cefb}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:30Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:30Z'}, {type: Suspended, status: 'True', reason: AskedFor, message: 'Suspended: the operator does nothing until arubacloud.com/suspend is removed from the object, its Namespace and the settings', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:31Z'}]
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 0fb70a37-68ad-4235-8861-23c16fa1167d'
      cloudState: NotUsed
      address: 203.0.113.3
      message: 'Suspended: the operator does nothing until arubacloud.com/suspend is removed from the object, its Namespace and the settings'
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: name-taken
      namespace: default
      uid: 8d3ae8fa-c7d4-4390-9f98-7b34aecfc894
      creationTimestamp: '2027-01-05T17:15:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:31Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '140'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"70c71a53-35c7-481f-9eae-17899969cefb","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: none 8d3ae8fa-c7d4-4390-9f98-7b34aecfc894, arubacloud.com/resource-tenant: ARU-000001 8d3ae8fa-c7d4-4390-9f98-7b34aecfc894, arubacloud.com/installation: '- 0fb70a37-68ad-4235-8861-23c16fa1167d 8d3ae8fa-c7d4-4390-9f98-7b34aecfc894'}
      labels: {arubacloud.com/owner-project: 70c71a53-35c7-481f-9eae-17899969cefb}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: Creating, status: 'False', reason: ShallSynchronize, message: Creating ShallSynchronize - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: Failed, status: 'True', reason: IntentionValidationFailed, message: 'Failed IntentionValidationFailed - ERROR: ''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: Ready, status: 'False', reason: AlreadyExists, message: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed. If the resource is meant for this object, run `kubectl annotate elasticip.arubacloud.com/name-taken -n default --overwrite arubacloud.com/resource-id=5ba91faf7a024204f7c1bd87`. For other options, run `kubectl aruba why elasticip/name-taken -n default`', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: Stalled, status: 'True', reason: AlreadyExists, message: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed. If the resource is meant for this object, run `kubectl annotate elasticip.arubacloud.com/name-taken -n default --overwrite arubacloud.com/resource-id=5ba91faf7a024204f7c1bd87`. For other options, run `kubectl aruba why elasticip/name-taken -n default`', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:31Z'}]
      account: 654c2dacc8d7
      phaseStartTime: '2027-01-05T17:15:31.642Z'
      details: {cause: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed', advice: [{name: adopt, action: 'If the resource is meant for this object, run', command: [kubectl, annotate, elasticip.arubacloud.com/name-taken, -n, default, --overwrite, arubacloud.com/resource-id=5ba91faf7a024204f7c1bd87]}, {name: new-resource, action: 'To create a new, empty resource, run', command: [kubectl, annotate, elasticip.arubacloud.com/name-taken, -n, default, --overwrite, arubacloud.com/resource-name=name-taken-8d3ae]}]}
      conflict: 5ba91faf7a024204f7c1bd87
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 41e8909f-a892-45d0-8fc1-28fe2f1bbc43
      creationTimestamp: '2027-01-05T17:15:19Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 0fb70a37-68ad-4235-8861-23c16fa1167d
      creationTimestamp: '2027-01-05T17:15:19Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 786ce2f4-79e0-4909-b96f-c675306d83a1
      creationTimestamp: '2027-01-05T17:15:19Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 70c71a53-35c7-481f-9eae-17899969cefb
      creationTimestamp: '2027-01-05T17:15:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:30Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '71'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:15:30.398Z 70c71a53-35c7-481f-9eae-17899969cefb', arubacloud.com/resource-tenant: ARU-000001 70c71a53-35c7-481f-9eae-17899969cefb, arubacloud.com/installation: '- 0fb70a37-68ad-4235-8861-23c16fa1167d 70c71a53-35c7-481f-9eae-17899969cefb', arubacloud.com/resource-path: /projects 70c71a53-35c7-481f-9eae-17899969cefb, arubacloud.com/resource-account: 654c2dacc8d7 70c71a53-35c7-481f-9eae-17899969cefb, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 70c71a53-35c7-481f-9eae-17899969cefb}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:30Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:30Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:30Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:30Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 0fb70a37-68ad-4235-8861-23c16fa1167d'
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: waiting
      namespace: default
      uid: 5ecf5415-4720-49b6-afb9-2ad1b741ef24
      creationTimestamp: '2027-01-05T17:15:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:arubacloud.com/uses-oetjnplw-70c71a53-35c7-481f-9eae-17899969cefb': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:31Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '131'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      labels: {arubacloud.com/uses-oetjnplw-70c71a53-35c7-481f-9eae-17899969cefb: 'true'}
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
      conditions: [{type: Pending, status: 'True', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: Ready, status: 'False', reason: WaitingForReferences, message: 'Waiting: VPC default/later does not exist. Create the missing object, or correct spec.vpcReference', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:31Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:31Z'}]
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:15:30.422816+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-32qc2vzhsfmzrdtj
    state: Active
    since: 2027-01-05 17:15:30.422865+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:30.422863+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: name-taken
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:30.648346+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags: []
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:15:30.648876+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:30.648850+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: failed
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:30.831669+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-dqniw5epuks33ahd
    region: ITBG-Bergamo
    state: Failed
    since: 2027-01-05 17:15:31.518100+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:15:31.131702+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 23a7711a8133287637ebdcd9
    name: suspended
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:30.836981+00:00
    properties:
      address: 203.0.113.3
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-ztzasdaafg4bhzrt
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:15:31.137001+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:30.836999+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: c17c627923c6612f48268673
    name: vanished
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:30.840828+00:00
    properties:
      address: 203.0.113.4
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-acpiznku6ri3y4r7
    region: ITBG-Bergamo
    state: Deleted
    since: 2027-01-05 17:15:31.537358+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:15:31.140842+00:00
    disabled_for: []
    revision: 1
    deleted: 2027-01-05 17:15:31.537358+00:00
  - kind: BlockStorage
    id: cca5a5a19e4d6e3c1846d424
    name: blocked
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:30.867806+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-4zoleddbc3duvhpk
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:15:31.267823+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:30.867822+00:00
    disabled_for: []
    revision: 1
  settled: []
