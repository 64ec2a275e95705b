# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:17:49.203845+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: blocked
      namespace: default
      annotations: {arubacloud.com/deletion-protection: 'true', arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"05f69c57-36aa-40fb-a14e-2ec5d3fa45fa","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:45.318Z 091c7751-cb1a-4f53-8d24-79a5d4a06524', arubacloud.com/resource-tenant: ARU-000001 091c7751-cb1a-4f53-8d24-79a5d4a06524, arubacloud.com/installation: '- 45a8671d-1070-4338-8af6-d7ee9d77e780 091c7751-cb1a-4f53-8d24-79a5d4a06524', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 091c7751-cb1a-4f53-8d24-79a5d4a06524, arubacloud.com/resource-account: 654c2dacc8d7 091c7751-cb1a-4f53-8d24-79a5d4a06524, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 091c7751-cb1a-4f53-8d24-79a5d4a06524}
      uid: 091c7751-cb1a-4f53-8d24-79a5d4a06524
      creationTimestamp: '2027-01-05T17:16:45Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/deletion-protection': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '140'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      labels: {arubacloud.com/owner-project: 05f69c57-36aa-40fb-a14e-2ec5d3fa45fa}
      deletionTimestamp: '2027-01-05T17:16:45Z'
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:46Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:46Z'}, {type: Ready, status: 'False', reason: DeletionBlocked, message: 'The deletion is blocked: this object is protected: remove arubacloud.com/deletion-protection from it, its Namespace or the settings. To remove this object and keep the resources, set arubacloud.com/delete-policy: orphan on it', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:46Z'}, {type: Stalled, status: 'True', reason: DeletionBlocked, message: 'The deletion is blocked: this object is protected: remove arubacloud.com/deletion-protection from it, its Namespace or the settings. To remove this object and keep the resources, set arubacloud.com/delete-policy: orphan on it', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:46Z'}]
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 45a8671d-1070-4338-8af6-d7ee9d77e780'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:16:46.030Z'
      message: 'The deletion is blocked: this object is protected: remove arubacloud.com/deletion-protection from it, its Namespace or the settings. To remove this object and keep the resources, set arubacloud.com/delete-policy: orphan on it'
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: failed
      namespace: default
      uid: 8fcacbf3-d970-47a5-a408-9c85b1d16222
      creationTimestamp: '2027-01-05T17:16:45Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '132'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"05f69c57-36aa-40fb-a14e-2ec5d3fa45fa","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:45.314Z 8fcacbf3-d970-47a5-a408-9c85b1d16222', arubacloud.com/resource-tenant: ARU-000001 8fcacbf3-d970-47a5-a408-9c85b1d16222, arubacloud.com/installation: '- 45a8671d-1070-4338-8af6-d7ee9d77e780 8fcacbf3-d970-47a5-a408-9c85b1d16222', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 8fcacbf3-d970-47a5-a408-9c85b1d16222, arubacloud.com/resource-account: 654c2dacc8d7 8fcacbf3-d970-47a5-a408-9c85b1d16222, arubacloud.com/created-id: e87a1613e443df789558867f 8fcacbf3-d970-47a5-a408-9c85b1d16222, arubacloud.com/reconcile-at: damaged}
      labels: {arubacloud.com/owner-project: 05f69c57-36aa-40fb-a14e-2ec5d3fa45fa}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Failed
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Failed, status: 'True', reason: Synchronized, message: Failed Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Ready, status: 'False', reason: CloudFailed, message: 'The cloud reports Failed. Repair the resource in the cloud, or delete this object; the operator keeps checking', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Stalled, status: 'True', reason: CloudFailed, message: 'The cloud reports Failed. Repair the resource in the cloud, or delete this object; the operator keeps checking', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}]
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 45a8671d-1070-4338-8af6-d7ee9d77e780'
      cloudState: Failed
      address: 203.0.113.2
      message: The cloud reports Failed. Repair the resource in the cloud, or delete this object; the operator keeps checking
      lastHandledReconcileAt: damaged
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: vanished
      namespace: default
      uid: 3f57f3d4-8013-4cd1-806d-1e8d2ad9cab0
      creationTimestamp: '2027-01-05T17:16:45Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '142'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"05f69c57-36aa-40fb-a14e-2ec5d3fa45fa","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:45.316Z 3f57f3d4-8013-4cd1-806d-1e8d2ad9cab0', arubacloud.com/resource-tenant: ARU-000001 3f57f3d4-8013-4cd1-806d-1e8d2ad9cab0, arubacloud.com/installation: '- 45a8671d-1070-4338-8af6-d7ee9d77e780 3f57f3d4-8013-4cd1-806d-1e8d2ad9cab0', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 3f57f3d4-8013-4cd1-806d-1e8d2ad9cab0, arubacloud.com/resource-account: 654c2dacc8d7 3f57f3d4-8013-4cd1-806d-1e8d2ad9cab0, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 3f57f3d4-8013-4cd1-806d-1e8d2ad9cab0, arubacloud.com/reconcile-at: damaged}
      labels: {arubacloud.com/owner-project: 05f69c57-36aa-40fb-a14e-2ec5d3fa45fa}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Failed
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Failed, status: 'True', reason: Synchronized, message: Failed Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Ready, status: 'False', reason: ExternallyDeleted, message: 'The resource 23a7711a8133287637ebdcd9 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost: set the annotation arubacloud.com/on-external-delete: recreate, or delete the object', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Stalled, status: 'True', reason: ExternallyDeleted, message: 'The resource 23a7711a8133287637ebdcd9 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost: set the annotation arubacloud.com/on-external-delete: recreate, or delete the object', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}]
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 45a8671d-1070-4338-8af6-d7ee9d77e780'
      cloudState: NotUsed
      address: 203.0.113.3
      lastHandledReconcileAt: damaged
      message: 'The resource 23a7711a8133287637ebdcd9 was deleted in the cloud. The operator does not create a new one, because its data or address would be lost: set the annotation arubacloud.com/on-external-delete: recreate, or delete the object'
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: suspended
      namespace: default
      uid: 6c96b133-ec77-4419-9176-8c10b4aa2501
      creationTimestamp: '2027-01-05T17:16:45Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/suspend': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '133'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"05f69c57-36aa-40fb-a14e-2ec5d3fa45fa","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:45.317Z 6c96b133-ec77-4419-9176-8c10b4aa2501', arubacloud.com/resource-tenant: ARU-000001 6c96b133-ec77-4419-9176-8c10b4aa2501, arubacloud.com/installation: '- 45a8671d-1070-4338-8af6-d7ee9d77e780 6c96b133-ec77-4419-9176-8c10b4aa2501', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 6c96b133-ec77-4419-9176-8c10b4aa2501, arubacloud.com/resource-account: 654c2dacc8d7 6c96b133-ec77-4419-9176-8c10b4aa2501, arubacloud.com/created-id: c17c627923c6612f48268673 6c96b133-ec77-4419-9176-8c10b4aa2501, arubacloud.com/suspend: 'true'}
      labels: {arubacloud.com/owner-project: 05f69c57-36aa-40fb-a14e-2ec5d3fa45fa}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Suspended, status: 'True', reason: AskedFor, message: 'Suspended: the operator does nothing until arubacloud.com/suspend is removed from the object, its Namespace and the settings', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:45Z'}]
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 45a8671d-1070-4338-8af6-d7ee9d77e780'
      cloudState: NotUsed
      address: 203.0.113.4
      message: 'Suspended: the operator does nothing until arubacloud.com/suspend is removed from the object, its Namespace and the settings'
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: name-taken
      namespace: default
      uid: f0909755-e7ef-4b53-aec0-95f211e86be4
      creationTimestamp: '2027-01-05T17:16:45Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '138'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"05f69c57-36aa-40fb-a14e-2ec5d3fa45fa","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: none f0909755-e7ef-4b53-aec0-95f211e86be4, arubacloud.com/resource-tenant: ARU-000001 f0909755-e7ef-4b53-aec0-95f211e86be4, arubacloud.com/installation: '- 45a8671d-1070-4338-8af6-d7ee9d77e780 f0909755-e7ef-4b53-aec0-95f211e86be4'}
      labels: {arubacloud.com/owner-project: 05f69c57-36aa-40fb-a14e-2ec5d3fa45fa}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Failed
      message: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed. To adopt it, set arubacloud.com/resource-id: 5ba91faf7a024204f7c1bd87. To create a new, empty resource instead, choose another metadata.name, or set the annotation arubacloud.com/resource-name'
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Creating, status: 'False', reason: ShallSynchronize, message: Creating ShallSynchronize - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:46Z'}, {type: Failed, status: 'True', reason: IntentionValidationFailed, message: 'Failed IntentionValidationFailed - ERROR: ''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed. To adopt it, set arubacloud.com/resource-id: 5ba91faf7a024204f7c1bd87. To create a new, empty resource instead, choose another metadata.name, or set the annotation arubacloud.com/resource-name', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:46Z'}, {type: Ready, status: 'False', reason: AlreadyExists, message: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed. To adopt it, set arubacloud.com/resource-id: 5ba91faf7a024204f7c1bd87. To create a new, empty resource instead, choose another metadata.name, or set the annotation arubacloud.com/resource-name', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Stalled, status: 'True', reason: AlreadyExists, message: '''name-taken'' already exists in the cloud with ID 5ba91faf7a024204f7c1bd87 and was not created for this object. Nothing was changed. To adopt it, set arubacloud.com/resource-id: 5ba91faf7a024204f7c1bd87. To create a new, empty resource instead, choose another metadata.name, or set the annotation arubacloud.com/resource-name', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:46Z'}]
      account: 654c2dacc8d7
      phaseStartTime: '2027-01-05T17:16:45.962Z'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 70875184-bcdf-4089-9002-a48217f98d28
      creationTimestamp: '2027-01-05T17:16:41Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 45a8671d-1070-4338-8af6-d7ee9d77e780
      creationTimestamp: '2027-01-05T17:16:41Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 04017188-ee1d-4683-97ef-c257716663f5
      creationTimestamp: '2027-01-05T17:16:41Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 05f69c57-36aa-40fb-a14e-2ec5d3fa45fa
      creationTimestamp: '2027-01-05T17:16:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '71'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:16:45.104Z 05f69c57-36aa-40fb-a14e-2ec5d3fa45fa', arubacloud.com/resource-tenant: ARU-000001 05f69c57-36aa-40fb-a14e-2ec5d3fa45fa, arubacloud.com/installation: '- 45a8671d-1070-4338-8af6-d7ee9d77e780 05f69c57-36aa-40fb-a14e-2ec5d3fa45fa', arubacloud.com/resource-path: /projects 05f69c57-36aa-40fb-a14e-2ec5d3fa45fa, arubacloud.com/resource-account: 654c2dacc8d7 05f69c57-36aa-40fb-a14e-2ec5d3fa45fa, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 05f69c57-36aa-40fb-a14e-2ec5d3fa45fa}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 45a8671d-1070-4338-8af6-d7ee9d77e780'
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: waiting
      namespace: default
      uid: b6226c42-b68d-4cb9-98f3-35d7d6176b07
      creationTimestamp: '2027-01-05T17:16:45Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:arubacloud.com/uses-borfnfmf-05f69c57-36aa-40fb-a14e-2ec5d3fa45fa': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '131'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      labels: {arubacloud.com/uses-borfnfmf-05f69c57-36aa-40fb-a14e-2ec5d3fa45fa: 'true'}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      vpcReference: {name: later, namespace: default}
    status:
      observedGeneration: 1
      phase: Pending
      message: 'Waiting: VPC default/later does not exist. Create the missing object, or correct spec.vpcReference'
      conditions: [{type: Pending, status: 'True', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Ready, status: 'False', reason: WaitingForReferences, message: 'Waiting: VPC default/later does not exist. Create the missing object, or correct spec.vpcReference', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}]
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:16:45.106499+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-nhpcw3k354tg2ytb
    state: Active
    since: 2027-01-05 17:16:45.106520+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:45.106519+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: name-taken
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:45.142480+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags: []
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:16:45.142519+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:45.142504+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: failed
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:45.323235+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-6gntnj2ltls4jxmp
    region: ITBG-Bergamo
    state: Failed
    since: 2027-01-05 17:16:45.924960+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:16:45.623272+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 23a7711a8133287637ebdcd9
    name: vanished
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:45.328513+00:00
    properties:
      address: 203.0.113.3
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-qwlqd3cfotbdtvcl
    region: ITBG-Bergamo
    state: Deleted
    since: 2027-01-05 17:16:45.926832+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:16:45.628548+00:00
    disabled_for: []
    revision: 1
    deleted: 2027-01-05 17:16:45.926832+00:00
  - kind: ElasticIP
    id: c17c627923c6612f48268673
    name: suspended
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:45.340514+00:00
    properties:
      address: 203.0.113.4
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-kexe22r5fh2rmk7j
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:16:45.640539+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:45.340538+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: cca5a5a19e4d6e3c1846d424
    name: blocked
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:45.341608+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-7odqnttq3mfpmscf
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:16:45.741626+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:45.341625+00:00
    disabled_for: []
    revision: 1
  settled: []
