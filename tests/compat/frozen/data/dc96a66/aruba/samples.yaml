# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:23:48.232423+00:00
objects:
  backups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Backup
    metadata:
      name: shop-backup
      namespace: default
      uid: 493c2b81-2614-4841-94dd-8685a7e13e21
      creationTimestamp: '2027-01-05T17:23:23Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:23Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:retentionDays': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-backups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-gtjvfrsf-6218bbe7-3c3b-488c-9909-1b6bf25a5773': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:34Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '390'
      finalizers: [metacontroller.io/compositecontroller-backups.arubacloud.com]
      labels: {arubacloud.com/uses-gtjvfrsf-6218bbe7-3c3b-488c-9909-1b6bf25a5773: 'true', arubacloud.com/owner-project: 052595bd-a6a0-495b-918e-d64a24fab19c}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"052595bd-a6a0-495b-918e-d64a24fab19c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:31.534Z 493c2b81-2614-4841-94dd-8685a7e13e21', arubacloud.com/resource-tenant: ARU-000001 493c2b81-2614-4841-94dd-8685a7e13e21, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 493c2b81-2614-4841-94dd-8685a7e13e21', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/backups 493c2b81-2614-4841-94dd-8685a7e13e21, arubacloud.com/resource-account: 654c2dacc8d7 493c2b81-2614-4841-94dd-8685a7e13e21, arubacloud.com/created-id: 50f244556f25e2a25a921187 493c2b81-2614-4841-94dd-8685a7e13e21}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      volumeReference: {name: shop-web1-data}
      type: Full
      retentionDays: 30
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:31Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:33Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:33Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:33Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:24Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 50f244556f25e2a25a921187
      origin: Created
      appliedSpec: 048abf92e1c0
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Active
      volumeName: shop-web1-data
      expiryTime: '2027-02-04T17:23:31Z'
      volumeID: c17c627923c6612f48268673
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-registry-data
      namespace: default
      uid: f9af15b7-ad6a-47f5-91c5-6b12be8a0187
      creationTimestamp: '2027-01-05T17:23:23Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:23Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '475'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"052595bd-a6a0-495b-918e-d64a24fab19c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:29.678Z f9af15b7-ad6a-47f5-91c5-6b12be8a0187', arubacloud.com/resource-tenant: ARU-000001 f9af15b7-ad6a-47f5-91c5-6b12be8a0187, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 f9af15b7-ad6a-47f5-91c5-6b12be8a0187', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages f9af15b7-ad6a-47f5-91c5-6b12be8a0187, arubacloud.com/resource-account: 654c2dacc8d7 f9af15b7-ad6a-47f5-91c5-6b12be8a0187, arubacloud.com/created-id: e87a1613e443df789558867f f9af15b7-ad6a-47f5-91c5-6b12be8a0187, arubacloud.com/used-by: ContainerRegistry default/shop-containerregistry}
      labels: {arubacloud.com/owner-project: 052595bd-a6a0-495b-918e-d64a24fab19c}
    spec:
      sizeGB: 20
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      zone: ITBG-1
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:28Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:24Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      appliedSpec: 5a74ff756b4a
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Used
      sizeGB: 20
      usedBy: default/shop-containerregistry
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-scratch
      annotations: {arubacloud.com/allow-restore: shop-volumerestore, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"052595bd-a6a0-495b-918e-d64a24fab19c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:29.678Z 8d624c2b-863b-4168-8820-353e1ffd453d', arubacloud.com/resource-tenant: ARU-000001 8d624c2b-863b-4168-8820-353e1ffd453d, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 8d624c2b-863b-4168-8820-353e1ffd453d', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 8d624c2b-863b-4168-8820-353e1ffd453d, arubacloud.com/resource-account: 654c2dacc8d7 8d624c2b-863b-4168-8820-353e1ffd453d, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 8d624c2b-863b-4168-8820-353e1ffd453d, arubacloud.com/overwritten-by: default/shop-volumerestore e75f3bca-b807-4fe0-88d3-a402461a52f6}
      namespace: default
      uid: 8d624c2b-863b-4168-8820-353e1ffd453d
      creationTimestamp: '2027-01-05T17:23:23Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/allow-restore': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:30Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/overwritten-by': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '427'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      labels: {arubacloud.com/owner-project: 052595bd-a6a0-495b-918e-d64a24fab19c}
    spec:
      sizeGB: 20
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      zone: ITBG-1
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:28Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:24Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      appliedSpec: 5a74ff756b4a
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: NotUsed
      sizeGB: 20
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-web1-boot
      namespace: default
      uid: ea928fe0-42fc-4543-b772-0eb6a860352b
      creationTimestamp: '2027-01-05T17:23:23Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:23Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '483'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"052595bd-a6a0-495b-918e-d64a24fab19c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:29.677Z ea928fe0-42fc-4543-b772-0eb6a860352b', arubacloud.com/resource-tenant: ARU-000001 ea928fe0-42fc-4543-b772-0eb6a860352b, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 ea928fe0-42fc-4543-b772-0eb6a860352b', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages ea928fe0-42fc-4543-b772-0eb6a860352b, arubacloud.com/resource-account: 654c2dacc8d7 ea928fe0-42fc-4543-b772-0eb6a860352b, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 ea928fe0-42fc-4543-b772-0eb6a860352b, arubacloud.com/used-by: CloudServer default/shop-cloudserver}
      labels: {arubacloud.com/owner-project: 052595bd-a6a0-495b-918e-d64a24fab19c}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      zone: ITBG-1
      tags: [shop]
      sizeGB: 40
      billingPeriod: Hour
      type: Performance
      bootable: true
      image: LU24-001
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:28Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:24Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      appliedSpec: b68c4ef4caaf
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Used
      sizeGB: 40
      usedBy: default/shop-cloudserver
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-web1-data
      namespace: default
      uid: 6218bbe7-3c3b-488c-9909-1b6bf25a5773
      creationTimestamp: '2027-01-05T17:23:23Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:23Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:40Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '492'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"052595bd-a6a0-495b-918e-d64a24fab19c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:29.854Z 6218bbe7-3c3b-488c-9909-1b6bf25a5773', arubacloud.com/resource-tenant: ARU-000001 6218bbe7-3c3b-488c-9909-1b6bf25a5773, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 6218bbe7-3c3b-488c-9909-1b6bf25a5773', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 6218bbe7-3c3b-488c-9909-1b6bf25a5773, arubacloud.com/resource-account: 654c2dacc8d7 6218bbe7-3c3b-488c-9909-1b6bf25a5773, arubacloud.com/created-id: c17c627923c6612f48268673 6218bbe7-3c3b-488c-9909-1b6bf25a5773, arubacloud.com/used-by: CloudServer default/shop-cloudserver}
      labels: {arubacloud.com/owner-project: 052595bd-a6a0-495b-918e-d64a24fab19c}
    spec:
      sizeGB: 20
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      zone: ITBG-1
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:29Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:24Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      appliedSpec: 5a74ff756b4a
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Used
      sizeGB: 20
      usedBy: default/shop-cloudserver
  cloudservers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: CloudServer
    metadata:
      name: shop-cloudserver
      namespace: default
      uid: 44ea2791-6f63-4ca5-9b65-3bcccfd24ccd
      creationTimestamp: '2027-01-05T17:23:24Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:24Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:bootVolumeReference': {'f:name': {}}, 'f:dataVolumeReferences': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:flavorName': {}, 'f:keyPairReference': {'f:name': {}}, 'f:region': {}, 'f:securityGroupReferences': {}, 'f:subnetReferences': {}, 'f:tags': {}, 'f:tenant': {}, 'f:userData': {}, 'f:vpcReference': {'f:name': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-cloudservers.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/attachments': {}, 'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-gcbnbqfn-a850d80b-1c68-4a44-a051-d39b2ab6518b': {}, 'f:arubacloud.com/uses-gtjvfrsf-6218bbe7-3c3b-488c-9909-1b6bf25a5773': {}, 'f:arubacloud.com/uses-hjqreqod-820f975c-7614-48f0-806f-d579f506ba60': {}, 'f:arubacloud.com/uses-lnjegdey-ea928fe0-42fc-4543-b772-0eb6a860352b': {}, 'f:arubacloud.com/uses-mhneglui-785af3fa-0172-4c38-90f2-f00feaa1f550': {}, 'f:arubacloud.com/uses-nvfpptnl-498fa939-0eb5-494a-8dc4-2245e6ca4605': {}, 'f:arubacloud.com/uses-uphtmrut-9a6254d2-3dad-431a-917f-5f7e97a743d5': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:40Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '489'
      finalizers: [metacontroller.io/compositecontroller-cloudservers.arubacloud.com]
      labels: {arubacloud.com/uses-gtjvfrsf-6218bbe7-3c3b-488c-9909-1b6bf25a5773: 'true', arubacloud.com/uses-lnjegdey-ea928fe0-42fc-4543-b772-0eb6a860352b: 'true', arubacloud.com/uses-nvfpptnl-498fa939-0eb5-494a-8dc4-2245e6ca4605: 'true', arubacloud.com/uses-hjqreqod-820f975c-7614-48f0-806f-d579f506ba60: 'true', arubacloud.com/uses-mhneglui-785af3fa-0172-4c38-90f2-f00feaa1f550: 'true', arubacloud.com/uses-uphtmrut-9a6254d2-3dad-431a-917f-5f7e97a743d5: 'true', arubacloud.com/uses-gcbnbqfn-a850d80b-1c68-4a44-a051-d39b2ab6518b: 'true', arubacloud.com/owner-project: 052595bd-a6a0-495b-918e-d64a24fab19c}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"052595bd-a6a0-495b-918e-d64a24fab19c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:36.813Z 44ea2791-6f63-4ca5-9b65-3bcccfd24ccd', arubacloud.com/resource-tenant: ARU-000001 44ea2791-6f63-4ca5-9b65-3bcccfd24ccd, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 44ea2791-6f63-4ca5-9b65-3bcccfd24ccd', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers 44ea2791-6f63-4ca5-9b65-3bcccfd24ccd, arubacloud.com/resource-account: 654c2dacc8d7 44ea2791-6f63-4ca5-9b65-3bcccfd24ccd, arubacloud.com/attachments: '{"dataVolumeReferences":["c17c627923c6612f48268673"],"elasticIPReference":["5487ce1eaf19922ad9b8a714"],"securityGroupReferences":["dd84f39e71545a137a1d5006"],"subnetReferences":["8d723104f77383c13458a748"]} 44ea2791-6f63-4ca5-9b65-3bcccfd24ccd', arubacloud.com/created-id: 51ef1922fe43c49e149818d1 44ea2791-6f63-4ca5-9b65-3bcccfd24ccd}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      zone: ITBG-1
      tags: [shop]
      flavorName: CSO2A4
      vpcReference: {name: shop-net}
      subnetReferences: [{name: shop-front}]
      securityGroupReferences: [{name: shop-web}]
      keyPairReference: {name: ops-laptop}
      bootVolumeReference: {name: shop-web1-boot}
      dataVolumeReferences: [{name: shop-web1-data}]
      userData: "#cloud-config\npackages: [nginx]\n"
      elasticIPReference: {name: shop-front-ip}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:35Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:39Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:39Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:39Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:39Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:24Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 51ef1922fe43c49e149818d1
      origin: Created
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Active
      publicIP: 203.0.113.3
      vpcID: cca5a5a19e4d6e3c1846d424
      subnetIDs: [8d723104f77383c13458a748]
      securityGroupIDs: [dd84f39e71545a137a1d5006]
      keyPairID: 19488dec4f65d4d9259f4329
      bootVolumeID: 5ba91faf7a024204f7c1bd87
      elasticIPID: 5487ce1eaf19922ad9b8a714
      volumeIDs: [5ba91faf7a024204f7c1bd87, c17c627923c6612f48268673]
      appliedSpec: 81aae0777154
      dataVolumeIDs: [c17c627923c6612f48268673]
  containerregistries.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ContainerRegistry
    metadata:
      name: shop-containerregistry
      namespace: default
      uid: 15c4cbbd-c4ce-41fc-b585-77fb83423a8b
      creationTimestamp: '2027-01-05T17:23:24Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:24Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:adminUsername': {}, 'f:billingPeriod': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:size': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-containerregistries.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-gcbnbqfn-a850d80b-1c68-4a44-a051-d39b2ab6518b': {}, 'f:arubacloud.com/uses-jjujqjwy-189cffbf-1591-41cf-83f2-b46046d9f590': {}, 'f:arubacloud.com/uses-mhneglui-785af3fa-0172-4c38-90f2-f00feaa1f550': {}, 'f:arubacloud.com/uses-nlbisqyq-f9af15b7-ad6a-47f5-91c5-6b12be8a0187': {}, 'f:arubacloud.com/uses-uphtmrut-9a6254d2-3dad-431a-917f-5f7e97a743d5': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '468'
      finalizers: [metacontroller.io/compositecontroller-containerregistries.arubacloud.com]
      labels: {arubacloud.com/uses-nlbisqyq-f9af15b7-ad6a-47f5-91c5-6b12be8a0187: 'true', arubacloud.com/uses-jjujqjwy-189cffbf-1591-41cf-83f2-b46046d9f590: 'true', arubacloud.com/uses-mhneglui-785af3fa-0172-4c38-90f2-f00feaa1f550: 'true', arubacloud.com/uses-gcbnbqfn-a850d80b-1c68-4a44-a051-d39b2ab6518b: 'true', arubacloud.com/uses-uphtmrut-9a6254d2-3dad-431a-917f-5f7e97a743d5: 'true', arubacloud.com/owner-project: 052595bd-a6a0-495b-918e-d64a24fab19c}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"052595bd-a6a0-495b-918e-d64a24fab19c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:37.307Z 15c4cbbd-c4ce-41fc-b585-77fb83423a8b', arubacloud.com/resource-tenant: ARU-000001 15c4cbbd-c4ce-41fc-b585-77fb83423a8b, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 15c4cbbd-c4ce-41fc-b585-77fb83423a8b', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Container/registries 15c4cbbd-c4ce-41fc-b585-77fb83423a8b, arubacloud.com/resource-account: 654c2dacc8d7 15c4cbbd-c4ce-41fc-b585-77fb83423a8b, arubacloud.com/created-id: ff7b118e820865d6e005b860 15c4cbbd-c4ce-41fc-b585-77fb83423a8b}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      size: Small
      billingPeriod: Hour
      adminUsername: keeper
      vpcReference: {name: shop-net}
      subnetReference: {name: shop-front}
      securityGroupReference: {name: shop-web}
      elasticIPReference: {name: shop-registry-ip}
      volumeReference: {name: shop-registry-data}
    status:
      observedGeneration: 1
      phase: Failed
      message: The cloud reports Failed. Repair the resource in the cloud, or delete this object; the operator keeps checking
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:35Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:38Z'}, {type: Failed, status: 'True', reason: Synchronized, message: Failed Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:38Z'}, {type: Ready, status: 'False', reason: CloudFailed, message: 'The cloud reports Failed. Repair the resource in the cloud, or delete this object; the operator keeps checking', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:24Z'}, {type: Stalled, status: 'True', reason: CloudFailed, message: 'The cloud reports Failed. Repair the resource in the cloud, or delete this object; the operator keeps checking', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:38Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      phaseStartTime: '2027-01-05T17:23:35.681Z'
      resourceID: ff7b118e820865d6e005b860
      origin: Created
      lastProgressTime: '2027-01-05T17:23:37.606Z'
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Failed
      passwordState: Missing
      vpcID: cca5a5a19e4d6e3c1846d424
      subnetID: 8d723104f77383c13458a748
      securityGroupID: dd84f39e71545a137a1d5006
      elasticIPID: b4862b21fb97d43588561712
      volumeID: e87a1613e443df789558867f
  dbaasbackups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSBackup
    metadata:
      name: shop-dbaasbackup
      namespace: default
      uid: 6c3154c9-68c5-4207-833e-4d1039155b38
      creationTimestamp: '2027-01-05T17:23:24Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:24Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:databaseReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-dzmuqwmd-057091c8-664a-430d-8f11-5e60777e6d94': {}, 'f:arubacloud.com/uses-fuvjokpw-e673a495-0ef0-4de7-9a95-e456146c3752': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:43Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '520'
      finalizers: [metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com]
      labels: {arubacloud.com/uses-dzmuqwmd-057091c8-664a-430d-8f11-5e60777e6d94: 'true', arubacloud.com/uses-fuvjokpw-e673a495-0ef0-4de7-9a95-e456146c3752: 'true', arubacloud.com/owner-project: 052595bd-a6a0-495b-918e-d64a24fab19c}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"052595bd-a6a0-495b-918e-d64a24fab19c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:42.779Z 6c3154c9-68c5-4207-833e-4d1039155b38', arubacloud.com/resource-tenant: ARU-000001 6c3154c9-68c5-4207-833e-4d1039155b38, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 6c3154c9-68c5-4207-833e-4d1039155b38', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups 6c3154c9-68c5-4207-833e-4d1039155b38, arubacloud.com/resource-account: 654c2dacc8d7 6c3154c9-68c5-4207-833e-4d1039155b38, arubacloud.com/created-id: 79fdef7c42930b33a81ad477 6c3154c9-68c5-4207-833e-4d1039155b38}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      zone: ITBG-1
      tags: [shop]
      databaseReference: {name: shop}
    status:
      observedGeneration: 1
      dbaasReference: {name: shop-dbaas, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:41Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:43Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:43Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:43Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:24Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 79fdef7c42930b33a81ad477
      origin: Created
      appliedSpec: b1da3aec3f33
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Active
      cloudName: mysql_shop_20270105172342
      sizeBytes: 136
      databaseID: shop~2e93f82216be
      dbaasID: 1beb37117d41e602eece328b
  dbaasdatabases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSDatabase
    metadata:
      name: shop
      namespace: default
      uid: 057091c8-664a-430d-8f11-5e60777e6d94
      creationTimestamp: '2027-01-05T17:23:24Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:24Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dbaasReference': {'f:name': {}}, 'f:name': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '509'
      finalizers: [metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop-dbaas","uid":"e673a495-0ef0-4de7-9a95-e456146c3752","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:40.774Z 057091c8-664a-430d-8f11-5e60777e6d94', arubacloud.com/resource-tenant: ARU-000001 057091c8-664a-430d-8f11-5e60777e6d94, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 057091c8-664a-430d-8f11-5e60777e6d94', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/1beb37117d41e602eece328b/databases 057091c8-664a-430d-8f11-5e60777e6d94, arubacloud.com/resource-account: 654c2dacc8d7 057091c8-664a-430d-8f11-5e60777e6d94, arubacloud.com/requested: shop 057091c8-664a-430d-8f11-5e60777e6d94, arubacloud.com/created-id: shop~2e93f82216be 057091c8-664a-430d-8f11-5e60777e6d94}
      labels: {arubacloud.com/owner-dbaas: e673a495-0ef0-4de7-9a95-e456146c3752, arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c: 'true'}
    spec:
      tenant: ARU-000001
      dbaasReference: {name: shop-dbaas}
      name: shop
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:39Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:41Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:41Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:41Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:24Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: 1beb37117d41e602eece328b
      account: 654c2dacc8d7
      resourceID: shop~2e93f82216be
      origin: Created
      appliedSpec: 45eb53e244ad
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
  dbaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: shop-dbaas
      namespace: default
      uid: e673a495-0ef0-4de7-9a95-e456146c3752
      creationTimestamp: '2027-01-05T17:23:24Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:24Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:autoscaling': {'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:engine': {}, 'f:flavorName': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-gcbnbqfn-a850d80b-1c68-4a44-a051-d39b2ab6518b': {}, 'f:arubacloud.com/uses-mhneglui-785af3fa-0172-4c38-90f2-f00feaa1f550': {}, 'f:arubacloud.com/uses-svadpuda-e319f15b-7d82-4fd6-9733-8cb09494d094': {}, 'f:arubacloud.com/uses-uphtmrut-9a6254d2-3dad-431a-917f-5f7e97a743d5': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '469'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      labels: {arubacloud.com/uses-svadpuda-e319f15b-7d82-4fd6-9733-8cb09494d094: 'true', arubacloud.com/uses-mhneglui-785af3fa-0172-4c38-90f2-f00feaa1f550: 'true', arubacloud.com/uses-gcbnbqfn-a850d80b-1c68-4a44-a051-d39b2ab6518b: 'true', arubacloud.com/uses-uphtmrut-9a6254d2-3dad-431a-917f-5f7e97a743d5: 'true', arubacloud.com/owner-project: 052595bd-a6a0-495b-918e-d64a24fab19c}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"052595bd-a6a0-495b-918e-d64a24fab19c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:37.307Z e673a495-0ef0-4de7-9a95-e456146c3752', arubacloud.com/resource-tenant: ARU-000001 e673a495-0ef0-4de7-9a95-e456146c3752, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 e673a495-0ef0-4de7-9a95-e456146c3752', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas e673a495-0ef0-4de7-9a95-e456146c3752, arubacloud.com/resource-account: 654c2dacc8d7 e673a495-0ef0-4de7-9a95-e456146c3752, arubacloud.com/created-id: 1beb37117d41e602eece328b e673a495-0ef0-4de7-9a95-e456146c3752}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      zone: ITBG-1
      tags: [shop]
      sizeGB: 40
      autoscaling: {freeGB: 2, stepGB: 5}
      billingPeriod: Hour
      elasticIPReference: {name: shop-db-ip}
      engine: mysql-8.0
      flavorName: DBO2A4
      vpcReference: {name: shop-net}
      subnetReference: {name: shop-front}
      securityGroupReference: {name: shop-web}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:35Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:38Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:38Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:38Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:24Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 1beb37117d41e602eece328b
      origin: Created
      appliedSpec: d60ab21dd841
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Active
      sizeGB: 40
      privateIP: 10.20.1.11
      publicIP: 203.0.113.2
      vpcID: cca5a5a19e4d6e3c1846d424
      subnetID: 8d723104f77383c13458a748
      securityGroupID: dd84f39e71545a137a1d5006
      elasticIPID: e6f4590b9a164106cf6a659e
  dbaasgrants.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSGrant
    metadata:
      name: shop-dbaasgrant
      namespace: default
      uid: 03830d86-5b7e-4bbe-bbcf-6c8f183364c2
      creationTimestamp: '2027-01-05T17:23:24Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:24Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:connectionSecret': {'f:name': {}}, 'f:databaseReference': {'f:name': {}}, 'f:role': {}, 'f:tenant': {}, 'f:userReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasgrants.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaasdatabase': {}, 'f:arubacloud.com/uses-bswkdyhp-a8c3e265-3eef-4c89-bc4a-08f3307ae186': {}, 'f:arubacloud.com/uses-fuvjokpw-e673a495-0ef0-4de7-9a95-e456146c3752': {}, 'f:arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:44Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '527'
      finalizers: [metacontroller.io/compositecontroller-dbaasgrants.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaSDatabase","namespace":"default","name":"shop","uid":"057091c8-664a-430d-8f11-5e60777e6d94","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:43.674Z 03830d86-5b7e-4bbe-bbcf-6c8f183364c2', arubacloud.com/resource-tenant: ARU-000001 03830d86-5b7e-4bbe-bbcf-6c8f183364c2, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 03830d86-5b7e-4bbe-bbcf-6c8f183364c2', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/1beb37117d41e602eece328b/databases/shop~2e93f82216be/grants 03830d86-5b7e-4bbe-bbcf-6c8f183364c2, arubacloud.com/resource-account: 654c2dacc8d7 03830d86-5b7e-4bbe-bbcf-6c8f183364c2, arubacloud.com/requested: shop 03830d86-5b7e-4bbe-bbcf-6c8f183364c2, arubacloud.com/created-id: shop~877d84596e3e 03830d86-5b7e-4bbe-bbcf-6c8f183364c2}
      labels: {arubacloud.com/uses-bswkdyhp-a8c3e265-3eef-4c89-bc4a-08f3307ae186: 'true', arubacloud.com/uses-fuvjokpw-e673a495-0ef0-4de7-9a95-e456146c3752: 'true', arubacloud.com/owner-dbaasdatabase: 057091c8-664a-430d-8f11-5e60777e6d94, arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c: 'true'}
    spec:
      tenant: ARU-000001
      databaseReference: {name: shop}
      userReference: {name: shop}
      role: liteadmin
      connectionSecret: {name: shop-database}
    status:
      observedGeneration: 1
      dbaasReference: {name: shop-dbaas, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:42Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:44Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:44Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:44Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:24Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: 1beb37117d41e602eece328b
      databaseID: shop~2e93f82216be
      account: 654c2dacc8d7
      resourceID: shop~877d84596e3e
      origin: Created
      appliedSpec: 3ca390b0386f
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      userID: shop~2d6ddd237873
      connection: {names: [shop-database], version: 19756349-77b9-4163-b6ff-5de9d71e9794/525, source: 42f887c0-fc30-497e-920f-e791da7eeb00/59/password, time: '2027-01-05T17:23:44Z'}
  dbaasusers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSUser
    metadata:
      name: shop
      namespace: default
      uid: a8c3e265-3eef-4c89-bc4a-08f3307ae186
      creationTimestamp: '2027-01-05T17:23:24Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:24Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dbaasReference': {'f:name': {}}, 'f:passwordFrom': {'f:secretKeyRef': {'f:key': {}, 'f:name': {}}}, 'f:tenant': {}, 'f:username': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasusers.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c': {}}}}}]
      resourceVersion: '513'
      finalizers: [metacontroller.io/compositecontroller-dbaasusers.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop-dbaas","uid":"e673a495-0ef0-4de7-9a95-e456146c3752","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:41.086Z a8c3e265-3eef-4c89-bc4a-08f3307ae186', arubacloud.com/resource-tenant: ARU-000001 a8c3e265-3eef-4c89-bc4a-08f3307ae186, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 a8c3e265-3eef-4c89-bc4a-08f3307ae186', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/1beb37117d41e602eece328b/users a8c3e265-3eef-4c89-bc4a-08f3307ae186, arubacloud.com/resource-account: 654c2dacc8d7 a8c3e265-3eef-4c89-bc4a-08f3307ae186, arubacloud.com/requested: shop a8c3e265-3eef-4c89-bc4a-08f3307ae186, arubacloud.com/created-id: shop~2d6ddd237873 a8c3e265-3eef-4c89-bc4a-08f3307ae186}
      labels: {arubacloud.com/owner-dbaas: e673a495-0ef0-4de7-9a95-e456146c3752, arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c: 'true'}
    spec:
      tenant: ARU-000001
      dbaasReference: {name: shop-dbaas}
      username: shop
      passwordFrom: {secretKeyRef: {name: shop-password, key: password}}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:39Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:41Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:41Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:41Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:24Z'}]
      seenSecret: 42f887c0-fc30-497e-920f-e791da7eeb00/59/password
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: 1beb37117d41e602eece328b
      account: 654c2dacc8d7
      resourceID: shop~2d6ddd237873
      origin: Created
      sentSecret: 42f887c0-fc30-497e-920f-e791da7eeb00/59/password
      appliedSpec: dc0425d44b3a
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-db-ip
      namespace: default
      uid: e319f15b-7d82-4fd6-9733-8cb09494d094
      creationTimestamp: '2027-01-05T17:23:24Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:24Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '481'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"052595bd-a6a0-495b-918e-d64a24fab19c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:29.939Z e319f15b-7d82-4fd6-9733-8cb09494d094', arubacloud.com/resource-tenant: ARU-000001 e319f15b-7d82-4fd6-9733-8cb09494d094, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 e319f15b-7d82-4fd6-9733-8cb09494d094', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps e319f15b-7d82-4fd6-9733-8cb09494d094, arubacloud.com/resource-account: 654c2dacc8d7 e319f15b-7d82-4fd6-9733-8cb09494d094, arubacloud.com/created-id: e6f4590b9a164106cf6a659e e319f15b-7d82-4fd6-9733-8cb09494d094, arubacloud.com/used-by: DBaaS default/shop-dbaas}
      labels: {arubacloud.com/owner-project: 052595bd-a6a0-495b-918e-d64a24fab19c}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:29Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:25Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      appliedSpec: c6d899b79620
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Used
      address: 203.0.113.2
      usedBy: default/shop-dbaas
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-front-ip
      namespace: default
      uid: 498fa939-0eb5-494a-8dc4-2245e6ca4605
      creationTimestamp: '2027-01-05T17:23:24Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:24Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:40Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '490'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"052595bd-a6a0-495b-918e-d64a24fab19c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:30.257Z 498fa939-0eb5-494a-8dc4-2245e6ca4605', arubacloud.com/resource-tenant: ARU-000001 498fa939-0eb5-494a-8dc4-2245e6ca4605, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 498fa939-0eb5-494a-8dc4-2245e6ca4605', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 498fa939-0eb5-494a-8dc4-2245e6ca4605, arubacloud.com/resource-account: 654c2dacc8d7 498fa939-0eb5-494a-8dc4-2245e6ca4605, arubacloud.com/created-id: 5487ce1eaf19922ad9b8a714 498fa939-0eb5-494a-8dc4-2245e6ca4605, arubacloud.com/used-by: CloudServer default/shop-cloudserver}
      labels: {arubacloud.com/owner-project: 052595bd-a6a0-495b-918e-d64a24fab19c}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:29Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:31Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:31Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:31Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:25Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5487ce1eaf19922ad9b8a714
      origin: Created
      appliedSpec: c6d899b79620
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Used
      address: 203.0.113.3
      usedBy: default/shop-cloudserver
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-registry-ip
      namespace: default
      uid: 189cffbf-1591-41cf-83f2-b46046d9f590
      creationTimestamp: '2027-01-05T17:23:24Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:24Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '486'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"052595bd-a6a0-495b-918e-d64a24fab19c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:29.939Z 189cffbf-1591-41cf-83f2-b46046d9f590', arubacloud.com/resource-tenant: ARU-000001 189cffbf-1591-41cf-83f2-b46046d9f590, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 189cffbf-1591-41cf-83f2-b46046d9f590', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 189cffbf-1591-41cf-83f2-b46046d9f590, arubacloud.com/resource-account: 654c2dacc8d7 189cffbf-1591-41cf-83f2-b46046d9f590, arubacloud.com/created-id: b4862b21fb97d43588561712 189cffbf-1591-41cf-83f2-b46046d9f590, arubacloud.com/used-by: ContainerRegistry default/shop-containerregistry}
      labels: {arubacloud.com/owner-project: 052595bd-a6a0-495b-918e-d64a24fab19c}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:28Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:25Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: b4862b21fb97d43588561712
      origin: Created
      appliedSpec: c6d899b79620
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Used
      address: 203.0.113.1
      usedBy: default/shop-containerregistry
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-vpn
      namespace: default
      uid: 56f3eefc-f087-4d55-af1b-66f048b48166
      creationTimestamp: '2027-01-05T17:23:24Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:24Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:36Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '431'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"052595bd-a6a0-495b-918e-d64a24fab19c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:30.316Z 56f3eefc-f087-4d55-af1b-66f048b48166', arubacloud.com/resource-tenant: ARU-000001 56f3eefc-f087-4d55-af1b-66f048b48166, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 56f3eefc-f087-4d55-af1b-66f048b48166', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 56f3eefc-f087-4d55-af1b-66f048b48166, arubacloud.com/resource-account: 654c2dacc8d7 56f3eefc-f087-4d55-af1b-66f048b48166, arubacloud.com/created-id: 19c78df48f4ff31e78de5857 56f3eefc-f087-4d55-af1b-66f048b48166, arubacloud.com/used-by: VPNTunnel default/shop-office}
      labels: {arubacloud.com/owner-project: 052595bd-a6a0-495b-918e-d64a24fab19c}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:29Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:31Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:31Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:31Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:25Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 19c78df48f4ff31e78de5857
      origin: Created
      appliedSpec: c6d899b79620
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Used
      address: 203.0.113.4
      usedBy: default/shop-office
  kaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KaaS
    metadata:
      name: shop-kaas
      namespace: default
      uid: c95a5924-d141-4666-81a2-6802288b1622
      creationTimestamp: '2027-01-05T17:23:24Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:24Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:apiServer': {'f:allowedCIDRs': {}, 'f:private': {}}, 'f:billingPeriod': {}, 'f:connectionSecret': {'f:name': {}}, 'f:deleteLoadBalancerIPs': {}, 'f:highAvailability': {}, 'f:kubernetesVersion': {}, 'f:maxStorageGB': {}, 'f:nodeCIDR': {}, 'f:nodePools': {'k:{"name":"jobs"}': {.: {}, 'f:autoscaling': {'f:max': {}, 'f:min': {}}, 'f:flavorName': {}, 'f:name': {}, 'f:nodes': {}, 'f:zone': {}}, 'k:{"name":"main"}': {.: {}, 'f:flavorName': {}, 'f:name': {}, 'f:nodes': {}, 'f:zone': {}}}, 'f:podCIDR': {}, 'f:region': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/items-requested': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-gcbnbqfn-a850d80b-1c68-4a44-a051-d39b2ab6518b': {}, 'f:arubacloud.com/uses-uphtmrut-9a6254d2-3dad-431a-917f-5f7e97a743d5': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:37Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '452'
      finalizers: [metacontroller.io/compositecontroller-kaases.arubacloud.com]
      labels: {arubacloud.com/uses-uphtmrut-9a6254d2-3dad-431a-917f-5f7e97a743d5: 'true', arubacloud.com/uses-gcbnbqfn-a850d80b-1c68-4a44-a051-d39b2ab6518b: 'true', arubacloud.com/owner-project: 052595bd-a6a0-495b-918e-d64a24fab19c}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"052595bd-a6a0-495b-918e-d64a24fab19c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:35.269Z c95a5924-d141-4666-81a2-6802288b1622', arubacloud.com/resource-tenant: ARU-000001 c95a5924-d141-4666-81a2-6802288b1622, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 c95a5924-d141-4666-81a2-6802288b1622', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Container/kaas c95a5924-d141-4666-81a2-6802288b1622, arubacloud.com/resource-account: 654c2dacc8d7 c95a5924-d141-4666-81a2-6802288b1622, arubacloud.com/items-requested: '{"nodePools":{"jobs":"new@402","main":"new@402"}} c95a5924-d141-4666-81a2-6802288b1622', arubacloud.com/created-id: ded733e8b421eaeb534097ca c95a5924-d141-4666-81a2-6802288b1622}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      kubernetesVersion: 1.33.2
      vpcReference: {name: shop-net}
      subnetReference: {name: shop-front}
      nodeCIDR: 172.16.0.0/24
      nodePools: [{name: main, flavorName: K2A4, zone: ITBG-1, nodes: 2}, {name: jobs, flavorName: K2A4, zone: ITBG-2, nodes: 2, autoscaling: {min: 1, max: 5}}]
      podCIDR: 10.244.0.0/16
      highAvailability: true
      maxStorageGB: 200
      apiServer: {allowedCIDRs: [203.0.113.0/24], private: false}
      billingPeriod: Hour
      deleteLoadBalancerIPs: false
      connectionSecret: {name: shop-kubeconfig}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:34Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:37Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:37Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:37Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:25Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: ded733e8b421eaeb534097ca
      origin: Created
      appliedSpec: dff5af98aa87
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Active
      kubernetesVersion: 1.33.2
      nodes: 4
      managementIP: 203.0.113.5
      vpcID: cca5a5a19e4d6e3c1846d424
      subnetID: 8d723104f77383c13458a748
      nodePoolsMade: ['jobs 2027-01-05T17:23:35.378543Z new@402', 'main 2027-01-05T17:23:35.378529Z new@402']
      connection: {names: [shop-kubeconfig], version: 84a4b75d-4303-4ee7-a00a-1bd2e60073f2/445, source: ded733e8b421eaeb534097ca/1.33.2, time: '2027-01-05T17:23:36Z'}
  keypairs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KeyPair
    metadata:
      name: ops-laptop
      namespace: default
      uid: 820f975c-7614-48f0-806f-d579f506ba60
      creationTimestamp: '2027-01-05T17:23:25Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:25Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:value': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-keypairs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:31Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '339'
      finalizers: [metacontroller.io/compositecontroller-keypairs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"052595bd-a6a0-495b-918e-d64a24fab19c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:30.110Z 820f975c-7614-48f0-806f-d579f506ba60', arubacloud.com/resource-tenant: ARU-000001 820f975c-7614-48f0-806f-d579f506ba60, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 820f975c-7614-48f0-806f-d579f506ba60', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/keyPairs 820f975c-7614-48f0-806f-d579f506ba60, arubacloud.com/resource-account: 654c2dacc8d7 820f975c-7614-48f0-806f-d579f506ba60, arubacloud.com/created-id: 19488dec4f65d4d9259f4329 820f975c-7614-48f0-806f-d579f506ba60}
      labels: {arubacloud.com/owner-project: 052595bd-a6a0-495b-918e-d64a24fab19c}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE ops
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:28Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:25Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 19488dec4f65d4d9259f4329
      origin: Created
      appliedSpec: d35baf4c5f3d
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Active
  kmips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KMIP
    metadata:
      name: shop-kmip
      namespace: default
      uid: f4818f92-afac-4cc7-9999-43b54aaaab89
      creationTimestamp: '2027-01-05T17:23:25Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:25Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:connectionSecret': {'f:name': {}}, 'f:kmsReference': {'f:name': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kmips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-kms': {}, 'f:arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:36Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '426'
      finalizers: [metacontroller.io/compositecontroller-kmips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"KMS","namespace":"default","name":"shop-kms","uid":"b4cbc8b2-1b30-47bc-9281-c4f8daff6c29","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:32.925Z f4818f92-afac-4cc7-9999-43b54aaaab89', arubacloud.com/resource-tenant: ARU-000001 f4818f92-afac-4cc7-9999-43b54aaaab89, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 f4818f92-afac-4cc7-9999-43b54aaaab89', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Security/kms/e61a441c12e0c8b2bad640fb/kmip f4818f92-afac-4cc7-9999-43b54aaaab89, arubacloud.com/resource-account: 654c2dacc8d7 f4818f92-afac-4cc7-9999-43b54aaaab89, arubacloud.com/created-id: 66194cb1d71037d1b83e90ec f4818f92-afac-4cc7-9999-43b54aaaab89}
      labels: {arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c: 'true', arubacloud.com/owner-kms: b4cbc8b2-1b30-47bc-9281-c4f8daff6c29}
    spec:
      tenant: ARU-000001
      kmsReference: {name: shop-kms}
      connectionSecret: {name: shop-kmip}
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:31Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:36Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:36Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:36Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:25Z'}]
      projectID: 4da5e709d4713d60c8a70639
      kmsID: e61a441c12e0c8b2bad640fb
      account: 654c2dacc8d7
      resourceID: 66194cb1d71037d1b83e90ec
      origin: Created
      appliedSpec: 44136fa355b3
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: CertificateAvailable
      connection: {names: [shop-kmip], version: 67bc0b72-bcd5-407b-9c52-169dce9a2ebb/424, source: '66194cb1d71037d1b83e90ec/2027-01-05T17:23:33.955325Z', time: '2027-01-05T17:23:35Z'}
  kmses.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KMS
    metadata:
      name: shop-kms
      namespace: default
      uid: b4cbc8b2-1b30-47bc-9281-c4f8daff6c29
      creationTimestamp: '2027-01-05T17:23:25Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:25Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kmses.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:31Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '340'
      finalizers: [metacontroller.io/compositecontroller-kmses.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"052595bd-a6a0-495b-918e-d64a24fab19c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:30.111Z b4cbc8b2-1b30-47bc-9281-c4f8daff6c29', arubacloud.com/resource-tenant: ARU-000001 b4cbc8b2-1b30-47bc-9281-c4f8daff6c29, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 b4cbc8b2-1b30-47bc-9281-c4f8daff6c29', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Security/kms b4cbc8b2-1b30-47bc-9281-c4f8daff6c29, arubacloud.com/resource-account: 654c2dacc8d7 b4cbc8b2-1b30-47bc-9281-c4f8daff6c29, arubacloud.com/created-id: e61a441c12e0c8b2bad640fb b4cbc8b2-1b30-47bc-9281-c4f8daff6c29}
      labels: {arubacloud.com/owner-project: 052595bd-a6a0-495b-918e-d64a24fab19c}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      billingPeriod: Hour
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:28Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:25Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e61a441c12e0c8b2bad640fb
      origin: Created
      appliedSpec: fa5fd1b46889
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Active
  kmskeys.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KMSKey
    metadata:
      name: shop-kmskey
      namespace: default
      uid: d385fc58-40dc-4ec9-9bfe-baa98d4a1973
      creationTimestamp: '2027-01-05T17:23:25Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:25Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:algorithm': {}, 'f:kmsReference': {'f:name': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kmskeys.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-kms': {}, 'f:arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '408'
      finalizers: [metacontroller.io/compositecontroller-kmskeys.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"KMS","namespace":"default","name":"shop-kms","uid":"b4cbc8b2-1b30-47bc-9281-c4f8daff6c29","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:32.925Z d385fc58-40dc-4ec9-9bfe-baa98d4a1973', arubacloud.com/resource-tenant: ARU-000001 d385fc58-40dc-4ec9-9bfe-baa98d4a1973, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 d385fc58-40dc-4ec9-9bfe-baa98d4a1973', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Security/kms/e61a441c12e0c8b2bad640fb/keys d385fc58-40dc-4ec9-9bfe-baa98d4a1973, arubacloud.com/resource-account: 654c2dacc8d7 d385fc58-40dc-4ec9-9bfe-baa98d4a1973, arubacloud.com/created-id: 9ca5499d004ae545a0116be5 d385fc58-40dc-4ec9-9bfe-baa98d4a1973}
      labels: {arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c: 'true', arubacloud.com/owner-kms: b4cbc8b2-1b30-47bc-9281-c4f8daff6c29}
    spec:
      tenant: ARU-000001
      kmsReference: {name: shop-kms}
      algorithm: Aes
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:31Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:34Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:34Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:34Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:25Z'}]
      projectID: 4da5e709d4713d60c8a70639
      kmsID: e61a441c12e0c8b2bad640fb
      account: 654c2dacc8d7
      resourceID: 9ca5499d004ae545a0116be5
      origin: Created
      appliedSpec: 9b0d7c690fd3
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Active
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 1ca45f28-a061-4a22-ac38-97343288d4c5
      creationTimestamp: '2027-01-05T17:23:06Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:23:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18
      creationTimestamp: '2027-01-05T17:23:06Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:23:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 580046e0-d36e-4351-ab9f-e9ef077b4b8e
      creationTimestamp: '2027-01-05T17:23:06Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:23:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  projects.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Project
    metadata:
      name: shop-prod
      namespace: default
      uid: 052595bd-a6a0-495b-918e-d64a24fab19c
      creationTimestamp: '2027-01-05T17:23:25Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:25Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:28Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '242'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:23:27.230Z 052595bd-a6a0-495b-918e-d64a24fab19c', arubacloud.com/resource-tenant: ARU-000001 052595bd-a6a0-495b-918e-d64a24fab19c, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 052595bd-a6a0-495b-918e-d64a24fab19c', arubacloud.com/resource-path: /projects 052595bd-a6a0-495b-918e-d64a24fab19c, arubacloud.com/resource-account: 654c2dacc8d7 052595bd-a6a0-495b-918e-d64a24fab19c, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 052595bd-a6a0-495b-918e-d64a24fab19c}
    spec:
      tenant: ARU-000001
      description: Web shop, production
      tags: [shop, production]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:28Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:28Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:28Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:26Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: a7bacd68a612
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
  scheduledjobs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ScheduledJob
    metadata:
      name: shop-scheduledjob
      namespace: default
      uid: 302bfc2c-1815-4a64-9141-bc900d368d3e
      creationTimestamp: '2027-01-05T17:23:25Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:25Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:action': {}, 'f:cron': {}, 'f:enabled': {}, 'f:region': {}, 'f:serverReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:until': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-scheduledjobs.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-szzgjszw-44ea2791-6f63-4ca5-9b65-3bcccfd24ccd': {}}}}}]
      resourceVersion: '508'
      finalizers: [metacontroller.io/compositecontroller-scheduledjobs.arubacloud.com]
      labels: {arubacloud.com/uses-szzgjszw-44ea2791-6f63-4ca5-9b65-3bcccfd24ccd: 'true', arubacloud.com/owner-project: 052595bd-a6a0-495b-918e-d64a24fab19c}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"052595bd-a6a0-495b-918e-d64a24fab19c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:41.040Z 302bfc2c-1815-4a64-9141-bc900d368d3e', arubacloud.com/resource-tenant: ARU-000001 302bfc2c-1815-4a64-9141-bc900d368d3e, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 302bfc2c-1815-4a64-9141-bc900d368d3e', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Schedule/jobs 302bfc2c-1815-4a64-9141-bc900d368d3e, arubacloud.com/resource-account: 654c2dacc8d7 302bfc2c-1815-4a64-9141-bc900d368d3e, arubacloud.com/requested: 89b5aaa6b126 302bfc2c-1815-4a64-9141-bc900d368d3e, arubacloud.com/created-id: 2fcd81b5d24bace4307bf326 302bfc2c-1815-4a64-9141-bc900d368d3e}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      serverReference: {name: shop-cloudserver}
      action: PowerOff
      cron: 0 20 * * *
      until: '2099-12-31T00:00:00Z'
      enabled: true
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:40Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:41Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:41Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:41Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:26Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 2fcd81b5d24bace4307bf326
      origin: Created
      appliedSpec: 655471581c2c
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Active
      nextExecution: '2027-01-05T20:00:00Z'
      serverID: 51ef1922fe43c49e149818d1
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-password
      namespace: default
      uid: 42f887c0-fc30-497e-920f-e791da7eeb00
      creationTimestamp: '2027-01-05T17:23:23Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-05T17:23:23Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:type': {}}}]
      resourceVersion: '59'
    type: arubacloud.com/password
    data:
      password: Q2FuYXJ5LTEtd29yZA==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-vpn
      namespace: default
      uid: 3e1317f1-216e-4ec8-9d26-765d4149be8f
      creationTimestamp: '2027-01-05T17:23:23Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-05T17:23:23Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:type': {}}}]
      resourceVersion: '60'
    type: arubacloud.com/password
    data:
      password: Q2FuYXJ5LTEtd29yZA==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-kmip
      namespace: default
      ownerReferences: [{apiVersion: arubacloud.com/v1alpha1, kind: KMIP, name: shop-kmip, uid: f4818f92-afac-4cc7-9999-43b54aaaab89, controller: true}]
      uid: 67bc0b72-bcd5-407b-9c52-169dce9a2ebb
      creationTimestamp: '2027-01-05T17:23:36Z'
      managedFields: [{manager: aruba-cloud-operator, operation: Update, apiVersion: v1, time: '2027-01-05T17:23:36Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:tls.crt': {}, 'f:tls.key': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"f4818f92-afac-4cc7-9999-43b54aaaab89"}': {.: {}, 'f:apiVersion': {}, 'f:controller': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '424'
    type: arubacloud.com/connection
    data:
      tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCmMybHRkV3hoZEdWa0lHRmlNR014TmpneFl6aG1PR1V6WkRCa016STVNR0UwWTJJMVpETXlZakUyCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
      tls.key: LS0tLS1CRUdJTiBTSU1VTEFURUQgS0VZLS0tLS0KYzJsdGRXeGhkR1ZrSUdGaU1HTXhOamd4WXpobU9HVXpaREJrTXpJNU1HRTBZMkkxWkRNeVlqRTIKLS0tLS1FTkQgU0lNVUxBVEVEIEtFWS0tLS0tCg==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-kubeconfig
      namespace: default
      ownerReferences: [{apiVersion: arubacloud.com/v1alpha1, kind: KaaS, name: shop-kaas, uid: c95a5924-d141-4666-81a2-6802288b1622, controller: true}]
      uid: 84a4b75d-4303-4ee7-a00a-1bd2e60073f2
      creationTimestamp: '2027-01-05T17:23:37Z'
      managedFields: [{manager: aruba-cloud-operator, operation: Update, apiVersion: v1, time: '2027-01-05T17:23:37Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:value': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"c95a5924-d141-4666-81a2-6802288b1622"}': {.: {}, 'f:apiVersion': {}, 'f:controller': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '445'
    type: arubacloud.com/connection
    data:
      value: ewogICJhcGlWZXJzaW9uIjogInYxIiwKICAia2luZCI6ICJDb25maWciLAogICJjbHVzdGVycyI6IFsKICAgIHsKICAgICAgIm5hbWUiOiAic2hvcC1rYWFzIiwKICAgICAgImNsdXN0ZXIiOiB7CiAgICAgICAgInNlcnZlciI6ICJodHRwczovL2RlZDczM2U4YjQyMWVhZWI1MzQwOTdjYS5rYWFzLmludmFsaWQ6NjQ0MyIKICAgICAgfQogICAgfQogIF0sCiAgInVzZXJzIjogWwogICAgewogICAgICAibmFtZSI6ICJhZG1pbiIsCiAgICAgICJ1c2VyIjogewogICAgICAgICJ0b2tlbiI6ICJjZDlkMmI3ZDI0N2E4MzMzZjdiMGI3ZDJjZGE4MDU2YyIKICAgICAgfQogICAgfQogIF0sCiAgImNvbnRleHRzIjogWwogICAgewogICAgICAibmFtZSI6ICJzaG9wLWthYXMiLAogICAgICAiY29udGV4dCI6IHsKICAgICAgICAiY2x1c3RlciI6ICJzaG9wLWthYXMiLAogICAgICAgICJ1c2VyIjogImFkbWluIgogICAgICB9CiAgICB9CiAgXSwKICAiY3VycmVudC1jb250ZXh0IjogInNob3Ata2FhcyIKfQo=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-database
      namespace: default
      ownerReferences: [{apiVersion: arubacloud.com/v1alpha1, kind: DBaaSGrant, name: shop-dbaasgrant, uid: 03830d86-5b7e-4bbe-bbcf-6c8f183364c2, controller: true}]
      uid: 19756349-77b9-4163-b6ff-5de9d71e9794
      creationTimestamp: '2027-01-05T17:23:44Z'
      managedFields: [{manager: aruba-cloud-operator, operation: Update, apiVersion: v1, time: '2027-01-05T17:23:44Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:database': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:publicHost': {}, 'f:username': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"03830d86-5b7e-4bbe-bbcf-6c8f183364c2"}': {.: {}, 'f:apiVersion': {}, 'f:controller': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '525'
    type: arubacloud.com/connection
    data:
      host: MTAuMjAuMS4xMQ==
      publicHost: MjAzLjAuMTEzLjI=
      port: MzMwNg==
      database: c2hvcA==
      username: c2hvcA==
      password: Q2FuYXJ5LTEtd29yZA==
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: shop-web
      namespace: default
      uid: 785af3fa-0172-4c38-90f2-f00feaa1f550
      creationTimestamp: '2027-01-05T17:23:25Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:25Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:34Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '405'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-net","uid":"a850d80b-1c68-4a44-a051-d39b2ab6518b","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:32.021Z 785af3fa-0172-4c38-90f2-f00feaa1f550', arubacloud.com/resource-tenant: ARU-000001 785af3fa-0172-4c38-90f2-f00feaa1f550, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 785af3fa-0172-4c38-90f2-f00feaa1f550', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/cca5a5a19e4d6e3c1846d424/securityGroups 785af3fa-0172-4c38-90f2-f00feaa1f550, arubacloud.com/resource-account: 654c2dacc8d7 785af3fa-0172-4c38-90f2-f00feaa1f550, arubacloud.com/created-id: dd84f39e71545a137a1d5006 785af3fa-0172-4c38-90f2-f00feaa1f550}
      labels: {arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c: 'true', arubacloud.com/owner-vpc: a850d80b-1c68-4a44-a051-d39b2ab6518b}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      vpcReference: {name: shop-net}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:31Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:34Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:34Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:34Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:26Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: cca5a5a19e4d6e3c1846d424
      account: 654c2dacc8d7
      resourceID: dd84f39e71545a137a1d5006
      origin: Created
      appliedSpec: 57f542efd378
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Active
  securityrules.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: shop-securityrule
      namespace: default
      uid: e1b4ec74-e3f1-4407-a45e-3abd6bfc2a7c
      creationTimestamp: '2027-01-05T17:23:25Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:25Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:tags': {}, 'f:target': {'f:type': {}, 'f:value': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-gcbnbqfn-a850d80b-1c68-4a44-a051-d39b2ab6518b': {}, 'f:arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:40Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '494'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop-web","uid":"785af3fa-0172-4c38-90f2-f00feaa1f550","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:37.603Z e1b4ec74-e3f1-4407-a45e-3abd6bfc2a7c', arubacloud.com/resource-tenant: ARU-000001 e1b4ec74-e3f1-4407-a45e-3abd6bfc2a7c, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 e1b4ec74-e3f1-4407-a45e-3abd6bfc2a7c', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/cca5a5a19e4d6e3c1846d424/securityGroups/dd84f39e71545a137a1d5006/securityRules e1b4ec74-e3f1-4407-a45e-3abd6bfc2a7c, arubacloud.com/resource-account: 654c2dacc8d7 e1b4ec74-e3f1-4407-a45e-3abd6bfc2a7c, arubacloud.com/requested: 4256a5f20b59 e1b4ec74-e3f1-4407-a45e-3abd6bfc2a7c, arubacloud.com/created-id: ec188efbd080e66e552f233a e1b4ec74-e3f1-4407-a45e-3abd6bfc2a7c}
      labels: {arubacloud.com/owner-securitygroup: 785af3fa-0172-4c38-90f2-f00feaa1f550, arubacloud.com/uses-gcbnbqfn-a850d80b-1c68-4a44-a051-d39b2ab6518b: 'true', arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c: 'true'}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      protocol: TCP
      port: 8000-8100
      direction: Ingress
      target: {type: Ip, value: 10.20.0.0/16}
      securityGroupReference: {name: shop-web}
    status:
      observedGeneration: 1
      vpcReference: {name: shop-net, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:35Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:39Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:40Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:40Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:40Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:26Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: cca5a5a19e4d6e3c1846d424
      securityGroupID: dd84f39e71545a137a1d5006
      account: 654c2dacc8d7
      resourceID: ec188efbd080e66e552f233a
      origin: Created
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Active
      appliedSpec: 029a643221c7
  snapshots.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Snapshot
    metadata:
      name: shop-snapshot
      namespace: default
      uid: 9774c40c-265f-4ed2-ba88-2016838eee1a
      creationTimestamp: '2027-01-05T17:23:25Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:25Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-snapshots.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-gtjvfrsf-6218bbe7-3c3b-488c-9909-1b6bf25a5773': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:34Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '396'
      finalizers: [metacontroller.io/compositecontroller-snapshots.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"052595bd-a6a0-495b-918e-d64a24fab19c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:31.570Z 9774c40c-265f-4ed2-ba88-2016838eee1a', arubacloud.com/resource-tenant: ARU-000001 9774c40c-265f-4ed2-ba88-2016838eee1a, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 9774c40c-265f-4ed2-ba88-2016838eee1a', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/snapshots 9774c40c-265f-4ed2-ba88-2016838eee1a, arubacloud.com/resource-account: 654c2dacc8d7 9774c40c-265f-4ed2-ba88-2016838eee1a, arubacloud.com/created-id: e9bb17bca3f2c9bf9c6316b9 9774c40c-265f-4ed2-ba88-2016838eee1a}
      labels: {arubacloud.com/uses-gtjvfrsf-6218bbe7-3c3b-488c-9909-1b6bf25a5773: 'true', arubacloud.com/owner-project: 052595bd-a6a0-495b-918e-d64a24fab19c}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      volumeReference: {name: shop-web1-data}
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:31Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:34Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:34Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:34Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:26Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e9bb17bca3f2c9bf9c6316b9
      origin: Created
      appliedSpec: 5faf32d70b54
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Active
      volumeName: shop-web1-data
      sizeGB: 20
      volumeID: c17c627923c6612f48268673
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop-front
      namespace: default
      uid: 9a6254d2-3dad-431a-917f-5f7e97a743d5
      creationTimestamp: '2027-01-05T17:23:26Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:26Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:dns': {}, 'f:enabled': {}, 'f:range': {'f:count': {}, 'f:start': {}}, 'f:routes': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:34Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '398'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-net","uid":"a850d80b-1c68-4a44-a051-d39b2ab6518b","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:31.571Z 9a6254d2-3dad-431a-917f-5f7e97a743d5', arubacloud.com/resource-tenant: ARU-000001 9a6254d2-3dad-431a-917f-5f7e97a743d5, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 9a6254d2-3dad-431a-917f-5f7e97a743d5', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/cca5a5a19e4d6e3c1846d424/subnets 9a6254d2-3dad-431a-917f-5f7e97a743d5, arubacloud.com/resource-account: 654c2dacc8d7 9a6254d2-3dad-431a-917f-5f7e97a743d5, arubacloud.com/created-id: 8d723104f77383c13458a748 9a6254d2-3dad-431a-917f-5f7e97a743d5}
      labels: {arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c: 'true', arubacloud.com/owner-vpc: a850d80b-1c68-4a44-a051-d39b2ab6518b}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      type: Advanced
      cidr: 10.20.1.0/24
      dhcp: {enabled: true, range: {start: 10.20.1.10, count: 100}, routes: [{address: 10.20.1.128/25, gateway: 10.20.1.2}], dns: [10.20.1.53]}
      tags: [shop]
      vpcReference: {name: shop-net}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:31Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:34Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:34Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:34Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:26Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: cca5a5a19e4d6e3c1846d424
      account: 654c2dacc8d7
      resourceID: 8d723104f77383c13458a748
      origin: Created
      appliedSpec: 0040dd9adac3
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Active
      cidr: 10.20.1.0/24
      gateway: 10.20.1.1
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop-tools
      namespace: default
      uid: 8e27b476-d770-4ffd-8cb2-228e2cd156f5
      creationTimestamp: '2027-01-05T17:23:26Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:26Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:region': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:34Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '407'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-tools","uid":"98874041-43f0-442c-a935-061abab82247","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:32.924Z 8e27b476-d770-4ffd-8cb2-228e2cd156f5', arubacloud.com/resource-tenant: ARU-000001 8e27b476-d770-4ffd-8cb2-228e2cd156f5, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 8e27b476-d770-4ffd-8cb2-228e2cd156f5', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e8e5216afcbd04c340212ef7/subnets 8e27b476-d770-4ffd-8cb2-228e2cd156f5, arubacloud.com/resource-account: 654c2dacc8d7 8e27b476-d770-4ffd-8cb2-228e2cd156f5, arubacloud.com/created-id: 17e0aa3c03983ca8ea7e9d49 8e27b476-d770-4ffd-8cb2-228e2cd156f5}
      labels: {arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c: 'true', arubacloud.com/owner-vpc: 98874041-43f0-442c-a935-061abab82247}
    spec:
      cidr: 10.30.1.0/24
      vpcReference: {name: shop-tools}
      region: ITBG-Bergamo
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:31Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:34Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:34Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:34Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:26Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e8e5216afcbd04c340212ef7
      account: 654c2dacc8d7
      resourceID: 17e0aa3c03983ca8ea7e9d49
      origin: Created
      appliedSpec: 005fa139eff7
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Active
      cidr: 10.30.1.0/24
      gateway: 10.30.1.1
  volumerestores.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VolumeRestore
    metadata:
      name: shop-volumerestore
      namespace: default
      uid: e75f3bca-b807-4fe0-88d3-a402461a52f6
      creationTimestamp: '2027-01-05T17:23:26Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:26Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:backupReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-volumerestores.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-backup': {}, 'f:arubacloud.com/uses-fymzeody-8d624c2b-863b-4168-8820-353e1ffd453d': {}, 'f:arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '459'
      finalizers: [metacontroller.io/compositecontroller-volumerestores.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Backup","namespace":"default","name":"shop-backup","uid":"493c2b81-2614-4841-94dd-8685a7e13e21","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:36.114Z e75f3bca-b807-4fe0-88d3-a402461a52f6', arubacloud.com/resource-tenant: ARU-000001 e75f3bca-b807-4fe0-88d3-a402461a52f6, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 e75f3bca-b807-4fe0-88d3-a402461a52f6', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/backups/50f244556f25e2a25a921187/restores e75f3bca-b807-4fe0-88d3-a402461a52f6, arubacloud.com/resource-account: 654c2dacc8d7 e75f3bca-b807-4fe0-88d3-a402461a52f6, arubacloud.com/created-id: 1759edc372ae22448b0163c1 e75f3bca-b807-4fe0-88d3-a402461a52f6}
      labels: {arubacloud.com/uses-fymzeody-8d624c2b-863b-4168-8820-353e1ffd453d: 'true', arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c: 'true', arubacloud.com/owner-backup: 493c2b81-2614-4841-94dd-8685a7e13e21}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      backupReference: {name: shop-backup}
      volumeReference: {name: shop-scratch}
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:34Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:37Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:37Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:37Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:27Z'}]
      projectID: 4da5e709d4713d60c8a70639
      backupID: 50f244556f25e2a25a921187
      account: 654c2dacc8d7
      resourceID: 1759edc372ae22448b0163c1
      origin: Created
      appliedSpec: c0f123f66e98
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Active
      volumeID: 23a7711a8133287637ebdcd9
  vpcpeeringroutes.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPCPeeringRoute
    metadata:
      name: shop-vpcpeeringroute
      namespace: default
      uid: d8d15029-0859-4268-bea4-9a54452f5a32
      creationTimestamp: '2027-01-05T17:23:26Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:26Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:localSubnetReference': {'f:name': {}}, 'f:peeringReference': {'f:name': {}}, 'f:region': {}, 'f:remoteSubnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcpeeringroutes.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpcpeering': {}, 'f:arubacloud.com/uses-gcbnbqfn-a850d80b-1c68-4a44-a051-d39b2ab6518b': {}, 'f:arubacloud.com/uses-gklvzghk-8e27b476-d770-4ffd-8cb2-228e2cd156f5': {}, 'f:arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c': {}, 'f:arubacloud.com/uses-uphtmrut-9a6254d2-3dad-431a-917f-5f7e97a743d5': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '472'
      finalizers: [metacontroller.io/compositecontroller-vpcpeeringroutes.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPCPeering","namespace":"default","name":"shop-peering","uid":"e3860100-5ce4-4296-8e9c-d715eee88007","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:37.565Z d8d15029-0859-4268-bea4-9a54452f5a32', arubacloud.com/resource-tenant: ARU-000001 d8d15029-0859-4268-bea4-9a54452f5a32, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 d8d15029-0859-4268-bea4-9a54452f5a32', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/cca5a5a19e4d6e3c1846d424/vpcPeerings/0ff18e0242af9fc385776e9a/vpcPeeringRoutes d8d15029-0859-4268-bea4-9a54452f5a32, arubacloud.com/resource-account: 654c2dacc8d7 d8d15029-0859-4268-bea4-9a54452f5a32, arubacloud.com/created-id: 4a84eb038d1fd9b74d2b9deb d8d15029-0859-4268-bea4-9a54452f5a32}
      labels: {arubacloud.com/uses-gcbnbqfn-a850d80b-1c68-4a44-a051-d39b2ab6518b: 'true', arubacloud.com/uses-gklvzghk-8e27b476-d770-4ffd-8cb2-228e2cd156f5: 'true', arubacloud.com/uses-uphtmrut-9a6254d2-3dad-431a-917f-5f7e97a743d5: 'true', arubacloud.com/owner-vpcpeering: e3860100-5ce4-4296-8e9c-d715eee88007, arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c: 'true'}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      peeringReference: {name: shop-peering}
      localSubnetReference: {name: shop-front}
      remoteSubnetReference: {name: shop-tools}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      vpcReference: {name: shop-net, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:35Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:38Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:38Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:38Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:27Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: cca5a5a19e4d6e3c1846d424
      peeringID: 0ff18e0242af9fc385776e9a
      account: 654c2dacc8d7
      resourceID: 4a84eb038d1fd9b74d2b9deb
      origin: Created
      appliedSpec: c149c5665c24
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Active
      localCIDR: 10.20.1.0/24
      remoteCIDR: 10.30.1.0/24
      localSubnetID: 8d723104f77383c13458a748
      remoteSubnetID: 17e0aa3c03983ca8ea7e9d49
  vpcpeerings.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPCPeering
    metadata:
      name: shop-peering
      namespace: default
      uid: e3860100-5ce4-4296-8e9c-d715eee88007
      creationTimestamp: '2027-01-05T17:23:26Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:26Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:remoteVpcReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcpeerings.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-lrcbixhw-98874041-43f0-442c-a935-061abab82247': {}, 'f:arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:34Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '406'
      finalizers: [metacontroller.io/compositecontroller-vpcpeerings.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-net","uid":"a850d80b-1c68-4a44-a051-d39b2ab6518b","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:32.173Z e3860100-5ce4-4296-8e9c-d715eee88007', arubacloud.com/resource-tenant: ARU-000001 e3860100-5ce4-4296-8e9c-d715eee88007, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 e3860100-5ce4-4296-8e9c-d715eee88007', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/cca5a5a19e4d6e3c1846d424/vpcPeerings e3860100-5ce4-4296-8e9c-d715eee88007, arubacloud.com/resource-account: 654c2dacc8d7 e3860100-5ce4-4296-8e9c-d715eee88007, arubacloud.com/created-id: 0ff18e0242af9fc385776e9a e3860100-5ce4-4296-8e9c-d715eee88007}
      labels: {arubacloud.com/uses-lrcbixhw-98874041-43f0-442c-a935-061abab82247: 'true', arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c: 'true', arubacloud.com/owner-vpc: a850d80b-1c68-4a44-a051-d39b2ab6518b}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      vpcReference: {name: shop-net}
      remoteVpcReference: {name: shop-tools}
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:31Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:34Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:34Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:34Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:27Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: cca5a5a19e4d6e3c1846d424
      account: 654c2dacc8d7
      resourceID: 0ff18e0242af9fc385776e9a
      origin: Created
      appliedSpec: 22fc38244a04
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Active
      remoteVpcID: e8e5216afcbd04c340212ef7
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop-net
      namespace: default
      uid: a850d80b-1c68-4a44-a051-d39b2ab6518b
      creationTimestamp: '2027-01-05T17:23:26Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:26Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:30Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '331'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"052595bd-a6a0-495b-918e-d64a24fab19c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:29.888Z a850d80b-1c68-4a44-a051-d39b2ab6518b', arubacloud.com/resource-tenant: ARU-000001 a850d80b-1c68-4a44-a051-d39b2ab6518b, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 a850d80b-1c68-4a44-a051-d39b2ab6518b', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs a850d80b-1c68-4a44-a051-d39b2ab6518b, arubacloud.com/resource-account: 654c2dacc8d7 a850d80b-1c68-4a44-a051-d39b2ab6518b, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 a850d80b-1c68-4a44-a051-d39b2ab6518b}
      labels: {arubacloud.com/owner-project: 052595bd-a6a0-495b-918e-d64a24fab19c}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:28Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:27Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      appliedSpec: 57f542efd378
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Active
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop-tools
      namespace: default
      uid: 98874041-43f0-442c-a935-061abab82247
      creationTimestamp: '2027-01-05T17:23:27Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:27Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:30Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '332'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"052595bd-a6a0-495b-918e-d64a24fab19c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:29.889Z 98874041-43f0-442c-a935-061abab82247', arubacloud.com/resource-tenant: ARU-000001 98874041-43f0-442c-a935-061abab82247, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 98874041-43f0-442c-a935-061abab82247', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs 98874041-43f0-442c-a935-061abab82247, arubacloud.com/resource-account: 654c2dacc8d7 98874041-43f0-442c-a935-061abab82247, arubacloud.com/created-id: e8e5216afcbd04c340212ef7 98874041-43f0-442c-a935-061abab82247}
      labels: {arubacloud.com/owner-project: 052595bd-a6a0-495b-918e-d64a24fab19c}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:28Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:30Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:27Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e8e5216afcbd04c340212ef7
      origin: Created
      appliedSpec: efc3b6e4b089
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Active
  vpnroutes.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPNRoute
    metadata:
      name: shop-vpnroute
      namespace: default
      uid: 403bc6bf-d0d3-455e-91ee-f599861395e2
      creationTimestamp: '2027-01-05T17:23:27Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:27Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:remoteCIDR': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:tunnelReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpnroutes.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpntunnel': {}, 'f:arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c': {}, 'f:arubacloud.com/uses-uphtmrut-9a6254d2-3dad-431a-917f-5f7e97a743d5': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '477'
      finalizers: [metacontroller.io/compositecontroller-vpnroutes.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPNTunnel","namespace":"default","name":"shop-office","uid":"37c90bc3-c29b-4139-bad3-f48def05661c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:38.157Z 403bc6bf-d0d3-455e-91ee-f599861395e2', arubacloud.com/resource-tenant: ARU-000001 403bc6bf-d0d3-455e-91ee-f599861395e2, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 403bc6bf-d0d3-455e-91ee-f599861395e2', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpnTunnels/de1b372ad3fbf47a7e5b1e7f/vpnRoutes 403bc6bf-d0d3-455e-91ee-f599861395e2, arubacloud.com/resource-account: 654c2dacc8d7 403bc6bf-d0d3-455e-91ee-f599861395e2, arubacloud.com/created-id: f6be1f723405095c8a5006c1 403bc6bf-d0d3-455e-91ee-f599861395e2}
      labels: {arubacloud.com/uses-uphtmrut-9a6254d2-3dad-431a-917f-5f7e97a743d5: 'true', arubacloud.com/owner-vpntunnel: 37c90bc3-c29b-4139-bad3-f48def05661c, arubacloud.com/uses-mtdxomka-052595bd-a6a0-495b-918e-d64a24fab19c: 'true'}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      tunnelReference: {name: shop-office}
      subnetReference: {name: shop-front}
      remoteCIDR: 192.168.129.0/24
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:36Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:39Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:39Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:39Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:27Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      tunnelID: de1b372ad3fbf47a7e5b1e7f
      account: 654c2dacc8d7
      resourceID: f6be1f723405095c8a5006c1
      origin: Created
      appliedSpec: 70c37d12db7e
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Active
      localCIDR: 10.20.1.0/24
      subnetID: 8d723104f77383c13458a748
  vpntunnels.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPNTunnel
    metadata:
      name: shop-office
      namespace: default
      uid: 37c90bc3-c29b-4139-bad3-f48def05661c
      creationTimestamp: '2027-01-05T17:23:27Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:27Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:cidr': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:esp': {'f:pfs': {}}, 'f:ike': {'f:dhGroup': {}}, 'f:peerAddress': {}, 'f:psk': {'f:cloudSite': {}, 'f:onPremSite': {}, 'f:secretFrom': {'f:secretKeyRef': {'f:key': {}, 'f:name': {}}}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpntunnels.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-eijmyime-56f3eefc-f087-4d55-af1b-66f048b48166': {}, 'f:arubacloud.com/uses-gcbnbqfn-a850d80b-1c68-4a44-a051-d39b2ab6518b': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:23:36Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '421'
      finalizers: [metacontroller.io/compositecontroller-vpntunnels.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"052595bd-a6a0-495b-918e-d64a24fab19c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:23:33.983Z 37c90bc3-c29b-4139-bad3-f48def05661c', arubacloud.com/resource-tenant: ARU-000001 37c90bc3-c29b-4139-bad3-f48def05661c, arubacloud.com/installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18 37c90bc3-c29b-4139-bad3-f48def05661c', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpnTunnels 37c90bc3-c29b-4139-bad3-f48def05661c, arubacloud.com/resource-account: 654c2dacc8d7 37c90bc3-c29b-4139-bad3-f48def05661c, arubacloud.com/created-id: de1b372ad3fbf47a7e5b1e7f 37c90bc3-c29b-4139-bad3-f48def05661c}
      labels: {arubacloud.com/uses-eijmyime-56f3eefc-f087-4d55-af1b-66f048b48166: 'true', arubacloud.com/uses-gcbnbqfn-a850d80b-1c68-4a44-a051-d39b2ab6518b: 'true', arubacloud.com/owner-project: 052595bd-a6a0-495b-918e-d64a24fab19c}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      vpcReference: {name: shop-net}
      elasticIPReference: {name: shop-vpn}
      cidr: 10.20.255.0/24
      peerAddress: 203.0.113.1
      psk: {cloudSite: cloud, onPremSite: office, secretFrom: {secretKeyRef: {name: shop-vpn, key: password}}}
      ike: {dhGroup: '19'}
      esp: {pfs: dh-group19}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:31Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:35Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:35Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:35Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:23:28Z'}]
      seenSecret: 3e1317f1-216e-4ec8-9d26-765d4149be8f/60/password
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: de1b372ad3fbf47a7e5b1e7f
      origin: Created
      sentSecret: 3e1317f1-216e-4ec8-9d26-765d4149be8f/60/password
      appliedSpec: 500cee9f6271
      installation: '- 66a3c7ff-edbd-4e8e-be4d-f0e3ab168a18'
      cloudState: Active
      publicIP: 203.0.113.4
      vpcID: cca5a5a19e4d6e3c1846d424
      elasticIPID: 19c78df48f4ff31e78de5857
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop-prod
    owner: aruba-local
    created: 2027-01-05 17:23:27.427579+00:00
    properties:
      description: Web shop, production
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - shop
    - production
    - k8s-id662s2cot2jzyqz
    state: Active
    since: 2027-01-05 17:23:27.427606+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:27.427604+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: shop-web1-boot
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:29.842515+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: true
      image: LU24-001
    tags:
    - shop
    - k8s-ewhxdifcqucjuhrd
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:23:37.164761+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:23:30.442537+00:00
    disabled_for: []
    revision: 1
    links:
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
    hidden:
      booted: true
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: shop-registry-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:29.843826+00:00
    properties:
      sizeGb: 20
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - k8s-67nz2vrmyzgoaqti
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:23:37.462005+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:23:30.243840+00:00
    disabled_for: []
    revision: 1
    links:
      ff7b118e820865d6e005b860: {$resource: ff7b118e820865d6e005b860}
  - kind: BlockStorage
    id: 23a7711a8133287637ebdcd9
    name: shop-scratch
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:29.844120+00:00
    properties:
      sizeGb: 20
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - k8s-kngi4z3mikctebmt
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:23:30.244128+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:29.844128+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: c17c627923c6612f48268673
    name: shop-web1-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:30.043415+00:00
    properties:
      sizeGb: 20
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - k8s-a3r36l5bvxekcoul
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:23:39.462134+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:23:39.062133+00:00
    disabled_for: []
    revision: 1
    links:
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
  - kind: VPC
    id: cca5a5a19e4d6e3c1846d424
    name: shop-net
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:30.061934+00:00
    properties:
      default: false
    tags:
    - shop
    - k8s-a3wihd6rl3ky6wnm
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:23:30.461977+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:30.061975+00:00
    disabled_for: []
    revision: 1
    links:
      de1b372ad3fbf47a7e5b1e7f: {$resource: de1b372ad3fbf47a7e5b1e7f}
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
      ff7b118e820865d6e005b860: {$resource: ff7b118e820865d6e005b860}
      1beb37117d41e602eece328b: {$resource: 1beb37117d41e602eece328b}
  - kind: VPC
    id: e8e5216afcbd04c340212ef7
    name: shop-tools
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:30.063892+00:00
    properties:
      default: false
    tags:
    - k8s-yh56yt56ghltatzy
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:23:30.463918+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:30.063917+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: b4862b21fb97d43588561712
    name: shop-registry-ip
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:30.150925+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-x7zznp2ehxggn6jl
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:23:37.461998+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:23:30.450949+00:00
    disabled_for: []
    revision: 1
    links:
      ff7b118e820865d6e005b860: {$resource: ff7b118e820865d6e005b860}
  - kind: ElasticIP
    id: e6f4590b9a164106cf6a659e
    name: shop-db-ip
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:30.155300+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-zbr5anzjfyb5aqab
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:23:37.478317+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:23:30.455325+00:00
    disabled_for: []
    revision: 1
    links:
      1beb37117d41e602eece328b: {$resource: 1beb37117d41e602eece328b}
  - kind: KeyPair
    id: 19488dec4f65d4d9259f4329
    name: ops-laptop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:30.310039+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE ops
    tags:
    - shop
    - k8s-egs7u6i6yzbik7wv
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:23:30.310062+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:30.310061+00:00
    disabled_for: []
    revision: 1
    links:
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
  - kind: KMS
    id: e61a441c12e0c8b2bad640fb
    name: shop-kms
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:30.350483+00:00
    properties:
      billingPeriod: Hour
    tags:
    - shop
    - k8s-bvt7pqomd6ef7s4d
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:23:30.750510+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:30.350508+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5487ce1eaf19922ad9b8a714
    name: shop-front-ip
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:30.485256+00:00
    properties:
      address: 203.0.113.3
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-r7fr7eipzhby3qfw
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:23:37.164774+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:23:30.785279+00:00
    disabled_for: []
    revision: 1
    links:
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
  - kind: ElasticIP
    id: 19c78df48f4ff31e78de5857
    name: shop-vpn
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:30.555038+00:00
    properties:
      address: 203.0.113.4
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-dyeixxe2uqtkbsok
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:23:34.035314+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:23:30.855061+00:00
    disabled_for: []
    revision: 1
    links:
      de1b372ad3fbf47a7e5b1e7f: {$resource: de1b372ad3fbf47a7e5b1e7f}
  - kind: Backup
    id: 50f244556f25e2a25a921187
    name: shop-backup
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:31.614037+00:00
    properties:
      type: Full
      retentionDays: 30
      billingPeriod: Hour
    tags:
    - shop
    - k8s-cq6mlwibwtoymtzm
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:23:32.014080+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:31.614079+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: c17c627923c6612f48268673}
  - kind: Snapshot
    id: e9bb17bca3f2c9bf9c6316b9
    name: shop-snapshot
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:31.643000+00:00
    properties:
      billingPeriod: Hour
      sizeGb: 20
      dataCenter: ITBG-1
      type: Standard
      bootable: false
    tags:
    - shop
    - k8s-vy2pfdl7rhsdyvlb
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:23:32.043033+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:31.643031+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: c17c627923c6612f48268673}
  - kind: Subnet
    id: 8d723104f77383c13458a748
    name: shop-front
    parent:
      $resource: cca5a5a19e4d6e3c1846d424
    owner: aruba-local
    created: 2027-01-05 17:23:31.687391+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 10.20.1.0/24, gateway: 10.20.1.1}
      dhcp: {enabled: true, range: {start: 10.20.1.10, count: 100, last: 10.20.1.109}, routes: [{address: 10.20.1.128/25, gateway: 10.20.1.2}], dns: [10.20.1.53]}
    tags:
    - shop
    - k8s-ct42h7imsn6gdroz
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:23:32.087418+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:31.687416+00:00
    disabled_for: []
    revision: 1
    links:
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
      ff7b118e820865d6e005b860: {$resource: ff7b118e820865d6e005b860}
      1beb37117d41e602eece328b: {$resource: 1beb37117d41e602eece328b}
      4a84eb038d1fd9b74d2b9deb: {$resource: 4a84eb038d1fd9b74d2b9deb}
      f6be1f723405095c8a5006c1: {$resource: f6be1f723405095c8a5006c1}
    hidden:
      leases: 2
  - kind: SecurityGroup
    id: dd84f39e71545a137a1d5006
    name: shop-web
    parent:
      $resource: cca5a5a19e4d6e3c1846d424
    owner: aruba-local
    created: 2027-01-05 17:23:33.837379+00:00
    properties:
      default: false
    tags:
    - shop
    - k8s-r2exlowwyexl5xv6
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:23:34.237411+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:33.837410+00:00
    disabled_for: []
    revision: 1
    links:
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
      ff7b118e820865d6e005b860: {$resource: ff7b118e820865d6e005b860}
      1beb37117d41e602eece328b: {$resource: 1beb37117d41e602eece328b}
  - kind: VPCPeering
    id: 0ff18e0242af9fc385776e9a
    name: shop-peering
    parent:
      $resource: cca5a5a19e4d6e3c1846d424
    owner: aruba-local
    created: 2027-01-05 17:23:33.887312+00:00
    properties:
      linkedResources: []
      remoteVpc: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e8e5216afcbd04c340212ef7}
    tags:
    - shop
    - k8s-nam34g45wwcazlq7
    state: Active
    since: 2027-01-05 17:23:34.287355+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:33.887354+00:00
    disabled_for: []
    revision: 1
    hidden:
      own: [{$resource: 8c778ea6eb2083e6ce164dba}]
  - kind: VPCPeering
    id: 8c778ea6eb2083e6ce164dba
    name: shop-peering
    parent:
      $resource: e8e5216afcbd04c340212ef7
    owner: aruba-local
    created: 2027-01-05 17:23:33.887332+00:00
    properties:
      linkedResources: []
      remoteVpc: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/cca5a5a19e4d6e3c1846d424}
    state: Active
    since: 2027-01-05 17:23:34.287355+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:33.887337+00:00
    disabled_for: []
    revision: 1
    hidden:
      own: [{$resource: 0ff18e0242af9fc385776e9a}]
      mirror: true
  - kind: Subnet
    id: 17e0aa3c03983ca8ea7e9d49
    name: shop-tools
    parent:
      $resource: e8e5216afcbd04c340212ef7
    owner: aruba-local
    created: 2027-01-05 17:23:33.954981+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 10.30.1.0/24, gateway: 10.30.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 10.30.1.10, count: 245, last: 10.30.1.254}}
    tags:
    - k8s-ectclzpjrdl4a7zy
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:23:34.355003+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:33.955002+00:00
    disabled_for: []
    revision: 1
    links:
      4a84eb038d1fd9b74d2b9deb: {$resource: 4a84eb038d1fd9b74d2b9deb}
  - kind: KMIP
    id: 66194cb1d71037d1b83e90ec
    name: shop-kmip-k8s-mojzz3arf3aacapl
    parent:
      $resource: e61a441c12e0c8b2bad640fb
    owner: aruba-local
    created: 2027-01-05 17:23:33.955325+00:00
    region: ITBG-Bergamo
    state: CertificateAvailable
    since: 2027-01-05 17:23:34.755338+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:33.955337+00:00
    disabled_for: []
    revision: 1
    hidden:
      serial: ab0c1681c8f8e3d0d3290a4cb5d32b16
  - kind: KMSKey
    id: 9ca5499d004ae545a0116be5
    name: shop-kmskey-k8s-ywsb7hwcx2fnkbk7
    parent:
      $resource: e61a441c12e0c8b2bad640fb
    owner: aruba-local
    created: 2027-01-05 17:23:33.955516+00:00
    properties:
      privateKeyId: null
      algorithm: Aes
      creationSource: Cmp
      type: Symmetric
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:23:34.155526+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:33.955525+00:00
    disabled_for: []
    revision: 1
  - kind: VPNTunnel
    id: de1b372ad3fbf47a7e5b1e7f
    name: shop-office
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:34.035197+00:00
    properties:
      vpnType: Site-To-Site
      vpnClientProtocol: ikev2
      vpnClientSettings: {peerClientPublicIp: 203.0.113.1, ike: {lifetime: 86400, dpdInterval: 30, dpdTimeout: 120, encryption: aes256, hash: sha256, dhGroup: '19', dpdAction: restart}, esp: {lifetime: 3600, encryption: aes256, hash: sha256, pfs: dh-group19}, psk: {cloudSite: cloud, onPremSite: office}}
      billingPlan: {billingPeriod: Hour}
    tags:
    - shop
    - k8s-ecavqwofxmc7h6up
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:23:34.835326+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:34.035325+00:00
    disabled_for: []
    revision: 1
    links:
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      19c78df48f4ff31e78de5857: {$resource: 19c78df48f4ff31e78de5857}
      baf3897a3e70f16a55485822: {$resource: baf3897a3e70f16a55485822}
    hidden:
      vpc: {$resource: cca5a5a19e4d6e3c1846d424}
      address: {$resource: 19c78df48f4ff31e78de5857}
      own: [{$resource: baf3897a3e70f16a55485822}]
      key: Canary-1-word
  - kind: Subnet
    id: baf3897a3e70f16a55485822
    name: k8s-ecavqwofxmc7h6up
    parent:
      $resource: cca5a5a19e4d6e3c1846d424
    owner: aruba-local
    created: 2027-01-05 17:23:34.035277+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 10.20.255.0/24, gateway: 10.20.255.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 10.20.255.10, count: 245, last: 10.20.255.254}}
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:23:34.435293+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:34.035292+00:00
    disabled_for: []
    revision: 1
    links:
      de1b372ad3fbf47a7e5b1e7f: {$resource: de1b372ad3fbf47a7e5b1e7f}
  - kind: KaaS
    id: ded733e8b421eaeb534097ca
    name: shop-kaas
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:35.378670+00:00
    properties:
      preset: false
      kubernetesVersion: {value: 1.33.2}
      nodePools: [{name: main, nodes: 2, autoscaling: false, creationDate: '2027-01-05T17:23:35.378529Z', instance: {name: K2A4, cpu: '2', ram: '4'}, dataCenter: {name: ITBG-1}, minCount: null, maxCount: null}, {name: jobs, nodes: 2, autoscaling: true, creationDate: '2027-01-05T17:23:35.378543Z', instance: {name: K2A4, cpu: '2', ram: '4'}, dataCenter: {name: ITBG-2}, minCount: 1, maxCount: 5}]
      podcidr: {address: 10.244.0.0/16}
      ha: true
      managementIp: 203.0.113.5
      storage: {maxCumulativeVolumeSize: 200}
      billingPlan: {billingPeriod: Hour}
      apiServerAccessProfile: {authorizedIpRanges: [203.0.113.0/24], enablePrivateCluster: false}
    tags:
    - shop
    - k8s-stea4a45bmcw2wpy
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:23:36.178844+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:35.378843+00:00
    disabled_for: []
    revision: 1
    links:
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      8d723104f77383c13458a748: {$resource: 8d723104f77383c13458a748}
      eac1c14f30e9c5cc101fbccc: {$resource: eac1c14f30e9c5cc101fbccc}
      3d15eef738c1962e9148624f: {$resource: 3d15eef738c1962e9148624f}
    hidden:
      vpc: {$resource: cca5a5a19e4d6e3c1846d424}
      subnet: {$resource: 8d723104f77383c13458a748}
      own: [{$resource: eac1c14f30e9c5cc101fbccc}, {$resource: 3d15eef738c1962e9148624f}]
      kubeconfig: null
      token: cd9d2b7d247a8333f7b0b7d2cda8056c
  - kind: Subnet
    id: eac1c14f30e9c5cc101fbccc
    name: k8s-stea4a45bmcw2wpy
    parent:
      $resource: cca5a5a19e4d6e3c1846d424
    owner: aruba-local
    created: 2027-01-05 17:23:35.378771+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 172.16.0.0/24, gateway: 172.16.0.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 172.16.0.10, count: 245, last: 172.16.0.254}}
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:23:35.778789+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:35.378788+00:00
    disabled_for: []
    revision: 1
    links:
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
  - kind: SecurityGroup
    id: 3d15eef738c1962e9148624f
    name: k8s-stea4a45bmcw2wpy
    parent:
      $resource: cca5a5a19e4d6e3c1846d424
    owner: aruba-local
    created: 2027-01-05 17:23:35.378808+00:00
    properties:
      default: false
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:23:35.778819+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:35.378818+00:00
    disabled_for: []
    revision: 1
    links:
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
  - kind: VolumeRestore
    id: 1759edc372ae22448b0163c1
    name: shop-volumerestore
    parent:
      $resource: 50f244556f25e2a25a921187
    owner: aruba-local
    created: 2027-01-05 17:23:36.735469+00:00
    tags:
    - shop
    - k8s-vzdnffr5rfjb6qyg
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:23:37.335494+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:36.735493+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: 23a7711a8133287637ebdcd9}
  - kind: CloudServer
    id: 51ef1922fe43c49e149818d1
    name: shop-cloudserver
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:37.164689+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO2A4
    tags:
    - shop
    - k8s-4knydphtvyzzqqfu
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:23:39.462121+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:23:39.062119+00:00
    disabled_for: []
    revision: 1
    links:
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
      8d723104f77383c13458a748: {$resource: 8d723104f77383c13458a748}
      dd84f39e71545a137a1d5006: {$resource: dd84f39e71545a137a1d5006}
      19488dec4f65d4d9259f4329: {$resource: 19488dec4f65d4d9259f4329}
      5487ce1eaf19922ad9b8a714: {$resource: 5487ce1eaf19922ad9b8a714}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
    hidden:
      vpc: {$resource: cca5a5a19e4d6e3c1846d424}
      boot: {$resource: 5ba91faf7a024204f7c1bd87}
      key: {$resource: 19488dec4f65d4d9259f4329}
      interfaces: [{subnet: {$resource: 8d723104f77383c13458a748}, mac: 'fa:16:3e:00:00:01', ip: 10.20.1.10}]
      userData: I2Nsb3VkLWNvbmZpZwpwYWNrYWdlczogW25naW54XQo=
      halts: false
  - kind: ContainerRegistry
    id: ff7b118e820865d6e005b860
    name: shop-containerregistry
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:37.461961+00:00
    properties:
      preset: false
      billingPlan: {billingPeriod: Hour}
      adminUser: {username: keeper}
      size: Small
    tags:
    - shop
    - k8s-4l3ilsl4gxip5iqw
    region: ITBG-Bergamo
    state: Failed
    since: 2027-01-05 17:23:38.262026+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:37.462019+00:00
    disabled_for: []
    revision: 1
    links:
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      8d723104f77383c13458a748: {$resource: 8d723104f77383c13458a748}
      dd84f39e71545a137a1d5006: {$resource: dd84f39e71545a137a1d5006}
      b4862b21fb97d43588561712: {$resource: b4862b21fb97d43588561712}
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
    hidden:
      uses: {vpc: {$resource: cca5a5a19e4d6e3c1846d424}, subnet: {$resource: 8d723104f77383c13458a748}, securityGroup: {$resource: dd84f39e71545a137a1d5006}, publicIp: {$resource: b4862b21fb97d43588561712}, blockStorage: {$resource: e87a1613e443df789558867f}}
  - kind: DBaaS
    id: 1beb37117d41e602eece328b
    name: shop-dbaas
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:37.478272+00:00
    properties:
      dataCenter: ITBG-1
      privateIpAddress: 10.20.1.11
      storage: {sizeGb: 40}
      billingPlan: {billingPeriod: Hour}
      autoscaling: {status: Enabled, availableSpace: 2, stepSize: 5, ruleId: null}
      engine: {id: mysql-8.0, type: mysql, name: mysql, version: '8.0'}
      flavor: {name: DBO2A4, category: General Purpose, cpu: 2, ram: 4}
    tags:
    - shop
    - k8s-nvrc7c5k6tczqn4d
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:23:38.278340+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:37.478339+00:00
    disabled_for: []
    revision: 1
    links:
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      8d723104f77383c13458a748: {$resource: 8d723104f77383c13458a748}
      dd84f39e71545a137a1d5006: {$resource: dd84f39e71545a137a1d5006}
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
    hidden:
      network: {vpc: {$resource: cca5a5a19e4d6e3c1846d424}, subnet: {$resource: 8d723104f77383c13458a748}, securityGroup: {$resource: dd84f39e71545a137a1d5006}, elasticIp: {$resource: e6f4590b9a164106cf6a659e}}
      ready: 2027-01-05 17:23:38.278340+00:00
  - kind: VPCPeeringRoute
    id: 4a84eb038d1fd9b74d2b9deb
    name: shop-vpcpeeringroute
    parent:
      $resource: 0ff18e0242af9fc385776e9a
    owner: aruba-local
    created: 2027-01-05 17:23:37.934532+00:00
    properties:
      linkedResources: []
      localNetworkAddress: 10.20.1.0/24
      remoteNetworkAddress: 10.30.1.0/24
      billingPlan: {billingPeriod: Hour}
    tags:
    - shop
    - k8s-e5lirqmicrzvrop2
    state: Active
    since: 2027-01-05 17:23:38.134593+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:37.934592+00:00
    disabled_for: []
    revision: 1
    links:
      8d723104f77383c13458a748: {$resource: 8d723104f77383c13458a748}
      17e0aa3c03983ca8ea7e9d49: {$resource: 17e0aa3c03983ca8ea7e9d49}
    hidden:
      own: [{$resource: 8c25166a1ff39849b4e1357d}]
  - kind: VPCPeeringRoute
    id: 8c25166a1ff39849b4e1357d
    name: shop-vpcpeeringroute
    parent:
      $resource: 8c778ea6eb2083e6ce164dba
    owner: aruba-local
    created: 2027-01-05 17:23:37.934565+00:00
    properties:
      linkedResources: []
      localNetworkAddress: 10.30.1.0/24
      remoteNetworkAddress: 10.20.1.0/24
      billingPlan: {billingPeriod: Hour}
    state: Active
    since: 2027-01-05 17:23:38.134593+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:37.934570+00:00
    disabled_for: []
    revision: 1
    hidden:
      own: [{$resource: 4a84eb038d1fd9b74d2b9deb}]
      mirror: true
  - kind: SecurityRule
    id: ec188efbd080e66e552f233a
    name: shop-securityrule
    parent:
      $resource: dd84f39e71545a137a1d5006
    owner: aruba-local
    created: 2027-01-05 17:23:37.934963+00:00
    properties:
      direction: Ingress
      protocol: TCP
      port: 8000-8100
      target: {kind: IP, value: 10.20.0.0/16}
    tags:
    - shop
    - k8s-6uvgtz2hiny66hqm
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:23:40.040606+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:23:39.840603+00:00
    disabled_for: []
    updated: 2027-01-05 17:23:39.840592+00:00
    revision: 2
    hidden:
      dropped_tags: [shop, k8s-6uvgtz2hiny66hqm]
  - kind: VPNRoute
    id: f6be1f723405095c8a5006c1
    name: shop-vpnroute
    parent:
      $resource: de1b372ad3fbf47a7e5b1e7f
    owner: aruba-local
    created: 2027-01-05 17:23:38.343476+00:00
    properties:
      onPremSubnet: 192.168.129.0/24
    tags:
    - shop
    - k8s-e7samytkeqnn75zx
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:23:38.543501+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:38.343500+00:00
    disabled_for: []
    revision: 1
    links:
      8d723104f77383c13458a748: {$resource: 8d723104f77383c13458a748}
    hidden:
      subnet: {$resource: 8d723104f77383c13458a748}
  - kind: DBaaSDatabase
    id: cc45782198a6416d1775336d
    name: shop
    parent:
      $resource: 1beb37117d41e602eece328b
    owner: aruba-local
    created: 2027-01-05 17:23:40.875865+00:00
    state: Active
    since: 2027-01-05 17:23:40.875869+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
  - kind: ScheduledJob
    id: 2fcd81b5d24bace4307bf326
    name: shop-scheduledjob
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:41.119555+00:00
    properties:
      enabled: true
      scheduleJobType: Recurring
      scheduleAt: null
      executeUntil: '2099-12-31T00:00:00+00:00'
      cron: 0 20 * * *
      steps: [{name: power, httpVerb: POST, body: null, resourceUri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers/51ef1922fe43c49e149818d1, actionUri: /poweroff}]
      nextExecution: '2027-01-05T20:00:00+00:00'
      deactiveReason: None
    tags:
    - shop
    - k8s-uecz65nyswn5vweq
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:23:41.319584+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:41.119583+00:00
    disabled_for: []
    revision: 1
    hidden:
      server: {$resource: 51ef1922fe43c49e149818d1}
      schedule: {enabled: true, scheduleJobType: Recurring, scheduleAt: null, executeUntil: '2099-12-31T00:00:00+00:00', cron: 0 20 * * *, steps: [{name: power, httpVerb: POST, body: null, resourceUri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers/51ef1922fe43c49e149818d1, actionUri: /poweroff}], nextExecution: null, deactiveReason: None}
      power: Active
  - kind: DBaaSUser
    id: fb3675b89cdeb3e60870e15c
    name: shop
    parent:
      $resource: 1beb37117d41e602eece328b
    owner: aruba-local
    created: 2027-01-05 17:23:41.182000+00:00
    state: Active
    since: 2027-01-05 17:23:41.182004+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
    links:
      09e469e6ec62b2c82648ee38: {$resource: 09e469e6ec62b2c82648ee38}
    hidden:
      password: Canary-1-word
  - kind: DBaaSBackup
    id: 79fdef7c42930b33a81ad477
    name: shop-dbaasbackup
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:23:42.821776+00:00
    properties:
      dataCenter: ITBG-1
      billingPlan: {billingPeriod: Hour}
      dbaas: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/1beb37117d41e602eece328b, name: shop-dbaas}
      database: {name: shop}
      linkedResources: []
      storage: {size: 136}
    tags:
    - shop
    - k8s-nji2dg7ezumdugzy
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:23:43.221815+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:23:42.821813+00:00
    disabled_for: []
    revision: 1
    overrides:
      name: mysql_shop_20270105172342
    hidden:
      service: {$resource: 1beb37117d41e602eece328b}
      data: cc45782198a6416d1775336d
  - kind: DBaaSGrant
    id: 09e469e6ec62b2c82648ee38
    name: shop
    parent:
      $resource: cc45782198a6416d1775336d
    owner: aruba-local
    created: 2027-01-05 17:23:43.712988+00:00
    state: Active
    since: 2027-01-05 17:23:43.712995+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
    links:
      fb3675b89cdeb3e60870e15c: {$resource: fb3675b89cdeb3e60870e15c}
    hidden:
      user: {$resource: fb3675b89cdeb3e60870e15c}
      role: liteadmin
  settled: []
