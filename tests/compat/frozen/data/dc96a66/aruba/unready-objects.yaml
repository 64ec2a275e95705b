# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:24:48.961475+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: blocked
      namespace: default
      annotations: {arubacloud.com/deletion-protection: 'true', arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"534eb94f-87b1-477b-9443-7cfc60fc4fac","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:46.780Z 5280b694-fb52-478c-8339-35d22f933447', arubacloud.com/resource-tenant: ARU-000001 5280b694-fb52-478c-8339-35d22f933447, arubacloud.com/installation: '- eeb8ab2d-d6d7-4ce9-87c2-4d5a01acaa05 5280b694-fb52-478c-8339-35d22f933447', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 5280b694-fb52-478c-8339-35d22f933447, arubacloud.com/resource-account: 654c2dacc8d7 5280b694-fb52-478c-8339-35d22f933447, arubacloud.com/created-id: c17c627923c6612f48268673 5280b694-fb52-478c-8339-35d22f933447}
      uid: 5280b694-fb52-478c-8339-35d22f933447
      creationTimestamp: '2027-01-05T17:23:45Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/deletion-protection': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:49Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '130'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      labels: {arubacloud.com/owner-project: 534eb94f-87b1-477b-9443-7cfc60fc4fac}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:46Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:47Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:49Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:23:49Z'}, {type: Ready, status: 'False', reason: DeletionBlocked, message: 'The deletion waits: this object is protected: remove arubacloud.com/deletion-protection from it, its Namespace or the settings. To remove the object and keep the resources, set arubacloud.com/delete-policy: orphan on it', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:23:49Z'}, {type: Stalled, status: 'True', reason: DeletionBlocked, message: 'The deletion waits: this object is protected: remove arubacloud.com/deletion-protection from it, its Namespace or the settings. To remove the object and keep the resources, set arubacloud.com/delete-policy: orphan on it', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:23:49Z'}]
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      appliedSpec: b2e3704c17f3
      installation: '- eeb8ab2d-d6d7-4ce9-87c2-4d5a01acaa05'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:23:49.089Z'
      message: 'The deletion waits: this object is protected: remove arubacloud.com/deletion-protection from it, its Namespace or the settings. To remove the object and keep the resources, set arubacloud.com/delete-policy: orphan on it'
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: failed
      namespace: default
      uid: b2f2761c-9c31-4ebf-8aa0-6a9d00552aba
      creationTimestamp: '2027-01-05T17:23:45Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:49Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '131'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"534eb94f-87b1-477b-9443-7cfc60fc4fac","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:46.602Z b2f2761c-9c31-4ebf-8aa0-6a9d00552aba', arubacloud.com/resource-tenant: ARU-000001 b2f2761c-9c31-4ebf-8aa0-6a9d00552aba, arubacloud.com/installation: '- eeb8ab2d-d6d7-4ce9-87c2-4d5a01acaa05 b2f2761c-9c31-4ebf-8aa0-6a9d00552aba', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps b2f2761c-9c31-4ebf-8aa0-6a9d00552aba, arubacloud.com/resource-account: 654c2dacc8d7 b2f2761c-9c31-4ebf-8aa0-6a9d00552aba, arubacloud.com/created-id: e87a1613e443df789558867f b2f2761c-9c31-4ebf-8aa0-6a9d00552aba, arubacloud.com/reconcile-at: damaged}
      labels: {arubacloud.com/owner-project: 534eb94f-87b1-477b-9443-7cfc60fc4fac}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Failed
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:46Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:47Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:49Z'}, {type: Failed, status: 'True', reason: Synchronized, message: Failed Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:49Z'}, {type: Ready, status: 'False', reason: CloudFailed, message: 'The cloud reports Failed. Repair the resource in the cloud, or delete this object; the operator keeps checking', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:49Z'}, {type: Stalled, status: 'True', reason: CloudFailed, message: 'The cloud reports Failed. Repair the resource in the cloud, or delete this object; the operator keeps checking', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:49Z'}]
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      appliedSpec: c6d899b79620
      installation: '- eeb8ab2d-d6d7-4ce9-87c2-4d5a01acaa05'
      cloudState: Failed
      address: 203.0.113.2
      message: The cloud reports Failed. Repair the resource in the cloud, or delete this object; the operator keeps checking
      lastHandledReconcileAt: damaged
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: vanished
      namespace: default
      uid: 99b140aa-eaec-469b-9766-3d0d8854f51e
      creationTimestamp: '2027-01-05T17:23:45Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:24:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '137'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"534eb94f-87b1-477b-9443-7cfc60fc4fac","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:46.717Z 99b140aa-eaec-469b-9766-3d0d8854f51e', arubacloud.com/resource-tenant: ARU-000001 99b140aa-eaec-469b-9766-3d0d8854f51e, arubacloud.com/installation: '- eeb8ab2d-d6d7-4ce9-87c2-4d5a01acaa05 99b140aa-eaec-469b-9766-3d0d8854f51e', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 99b140aa-eaec-469b-9766-3d0d8854f51e, arubacloud.com/resource-account: 654c2dacc8d7 99b140aa-eaec-469b-9766-3d0d8854f51e, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 99b140aa-eaec-469b-9766-3d0d8854f51e, arubacloud.com/reconcile-at: damaged}
      labels: {arubacloud.com/owner-project: 534eb94f-87b1-477b-9443-7cfc60fc4fac}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Failed
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:46Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:47Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:24:47Z'}, {type: Failed, status: 'True', reason: Synchronized, message: Failed Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:24:47Z'}, {type: Ready, status: 'False', reason: ExternallyDeleted, message: 'The resource 23a7711a8133287637ebdcd9 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost: set the annotation arubacloud.com/on-external-delete: recreate, or delete the object', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:24:47Z'}, {type: Stalled, status: 'True', reason: ExternallyDeleted, message: 'The resource 23a7711a8133287637ebdcd9 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost: set the annotation arubacloud.com/on-external-delete: recreate, or delete the object', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:24:47Z'}]
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      appliedSpec: c6d899b79620
      installation: '- eeb8ab2d-d6d7-4ce9-87c2-4d5a01acaa05'
      cloudState: NotUsed
      address: 203.0.113.3
      lastHandledReconcileAt: damaged
      message: 'The resource 23a7711a8133287637ebdcd9 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost: set the annotation arubacloud.com/on-external-delete: recreate, or delete the object'
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: suspended
      namespace: default
      uid: 54203072-934a-41ee-8002-0a0f61ddc038
      creationTimestamp: '2027-01-05T17:23:45Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/suspend': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '120'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"534eb94f-87b1-477b-9443-7cfc60fc4fac","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:46.781Z 54203072-934a-41ee-8002-0a0f61ddc038', arubacloud.com/resource-tenant: ARU-000001 54203072-934a-41ee-8002-0a0f61ddc038, arubacloud.com/installation: '- eeb8ab2d-d6d7-4ce9-87c2-4d5a01acaa05 54203072-934a-41ee-8002-0a0f61ddc038', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 54203072-934a-41ee-8002-0a0f61ddc038, arubacloud.com/resource-account: 654c2dacc8d7 54203072-934a-41ee-8002-0a0f61ddc038, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 54203072-934a-41ee-8002-0a0f61ddc038, arubacloud.com/suspend: 'true'}
      labels: {arubacloud.com/owner-project: 534eb94f-87b1-477b-9443-7cfc60fc4fac}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:46Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:47Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:47Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:47Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:46Z'}, {type: Suspended, status: 'True', reason: AskedFor, message: 'Suspended: the operator does nothing until arubacloud.com/suspend is removed from the object, its Namespace and the settings', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:23:48Z'}]
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      appliedSpec: c6d899b79620
      installation: '- eeb8ab2d-d6d7-4ce9-87c2-4d5a01acaa05'
      cloudState: NotUsed
      address: 203.0.113.4
      message: 'Suspended: the operator does nothing until arubacloud.com/suspend is removed from the object, its Namespace and the settings'
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: name-taken
      namespace: default
      uid: f7e655da-1bc1-403e-997f-7708bfe57c82
      creationTimestamp: '2027-01-05T17:23:48Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:48Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:49Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '135'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"534eb94f-87b1-477b-9443-7cfc60fc4fac","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: none f7e655da-1bc1-403e-997f-7708bfe57c82, arubacloud.com/resource-tenant: ARU-000001 f7e655da-1bc1-403e-997f-7708bfe57c82, arubacloud.com/installation: '- eeb8ab2d-d6d7-4ce9-87c2-4d5a01acaa05 f7e655da-1bc1-403e-997f-7708bfe57c82'}
      labels: {arubacloud.com/owner-project: 534eb94f-87b1-477b-9443-7cfc60fc4fac}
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
      phaseStartTime: '2027-01-05T17:23:49.190Z'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 07e7d74e-cb96-4b8f-98e7-ee4f98c84f64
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
      uid: eeb8ab2d-d6d7-4ce9-87c2-4d5a01acaa05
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
      uid: dcad21e6-41a1-4388-9438-190307e3f30d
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
      uid: 534eb94f-87b1-477b-9443-7cfc60fc4fac
      creationTimestamp: '2027-01-05T17:23:43Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:43Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:44Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '67'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:23:44.656Z 534eb94f-87b1-477b-9443-7cfc60fc4fac', arubacloud.com/resource-tenant: ARU-000001 534eb94f-87b1-477b-9443-7cfc60fc4fac, arubacloud.com/installation: '- eeb8ab2d-d6d7-4ce9-87c2-4d5a01acaa05 534eb94f-87b1-477b-9443-7cfc60fc4fac', arubacloud.com/resource-path: /projects 534eb94f-87b1-477b-9443-7cfc60fc4fac, arubacloud.com/resource-account: 654c2dacc8d7 534eb94f-87b1-477b-9443-7cfc60fc4fac, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 534eb94f-87b1-477b-9443-7cfc60fc4fac}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:44Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:44Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:44Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:44Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- eeb8ab2d-d6d7-4ce9-87c2-4d5a01acaa05'
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: waiting
      namespace: default
      uid: 2cce4020-6e36-458d-84f3-4712a0822509
      creationTimestamp: '2027-01-05T17:23:48Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:48Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:arubacloud.com/uses-ybyuiqhv-534eb94f-87b1-477b-9443-7cfc60fc4fac': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:49Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '126'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      labels: {arubacloud.com/uses-ybyuiqhv-534eb94f-87b1-477b-9443-7cfc60fc4fac: 'true'}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      vpcReference: {name: later, namespace: default}
    status:
      observedGeneration: 1
      phase: Pending
      message: 'Waiting: VPC default/later does not exist. Create the missing object, or correct spec.vpcReference'
      conditions: [{type: Pending, status: 'True', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:49Z'}, {type: Ready, status: 'False', reason: WaitingForReferences, message: 'Waiting: VPC default/later does not exist. Create the missing object, or correct spec.vpcReference', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:49Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:49Z'}]
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:23:44.698706+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-gkb3ilswsk6zpqic
    state: Active
    since: 2027-01-05 17:23:44.698727+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:44.698725+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: name-taken
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:45.210604+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags: []
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:23:45.210665+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:45.210637+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: failed
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:46.729140+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-6y3smxzksjcm37av
    region: ITBG-Bergamo
    state: Failed
    since: 2027-01-05 17:23:48.577632+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:23:47.029169+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 23a7711a8133287637ebdcd9
    name: vanished
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:46.771992+00:00
    properties:
      address: 203.0.113.3
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-w5qb35dhw3umeaja
    region: ITBG-Bergamo
    state: Deleted
    since: 2027-01-05 17:23:48.605014+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:23:47.072015+00:00
    disabled_for: []
    revision: 1
    deleted: 2027-01-05 17:23:48.605014+00:00
  - kind: BlockStorage
    id: c17c627923c6612f48268673
    name: blocked
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:46.850296+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-p5sruht5mcocbus3
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:23:47.250322+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:46.850320+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: cca5a5a19e4d6e3c1846d424
    name: suspended
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:46.855609+00:00
    properties:
      address: 203.0.113.4
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-bezjbbzwplqx73hw
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:23:47.155637+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:46.855635+00:00
    disabled_for: []
    revision: 1
  settled: []
