# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:16:07.431521+00:00
objects:
  backups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Backup
    metadata:
      name: shop-backup
      namespace: default
      uid: 7e860a72-48b0-4ada-9f72-dc2f93239b22
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:retentionDays': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-backups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-qfavjqtc-ab22ecf4-09d0-4743-abbe-ddfde4768dbe': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '427'
      finalizers: [metacontroller.io/compositecontroller-backups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"0de241cd-f7b8-4346-8a56-397964f426f6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:46.641Z 7e860a72-48b0-4ada-9f72-dc2f93239b22', arubacloud.com/resource-tenant: ARU-000001 7e860a72-48b0-4ada-9f72-dc2f93239b22, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 7e860a72-48b0-4ada-9f72-dc2f93239b22', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/backups 7e860a72-48b0-4ada-9f72-dc2f93239b22, arubacloud.com/resource-account: 654c2dacc8d7 7e860a72-48b0-4ada-9f72-dc2f93239b22, arubacloud.com/created-id: 8c778ea6eb2083e6ce164dba 7e860a72-48b0-4ada-9f72-dc2f93239b22}
      labels: {arubacloud.com/uses-qfavjqtc-ab22ecf4-09d0-4743-abbe-ddfde4768dbe: 'true', arubacloud.com/owner-project: 0de241cd-f7b8-4346-8a56-397964f426f6}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 8c778ea6eb2083e6ce164dba
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, volumeReference default/shop-web1-data cca5a5a19e4d6e3c1846d424]
      appliedSpec: 55707499e0e5
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
      volumeName: shop-web1-data
      expiryTime: '2027-02-04T17:15:46Z'
      creationTime: '2027-01-05T17:15:46Z'
      sizeGB: 20
      volumeID: cca5a5a19e4d6e3c1846d424
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-registry-data
      namespace: default
      uid: 5b72e9a4-4a5f-40f2-8168-2938733b9ac8
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:50Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '573'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"0de241cd-f7b8-4346-8a56-397964f426f6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:45.365Z 5b72e9a4-4a5f-40f2-8168-2938733b9ac8', arubacloud.com/resource-tenant: ARU-000001 5b72e9a4-4a5f-40f2-8168-2938733b9ac8, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 5b72e9a4-4a5f-40f2-8168-2938733b9ac8', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 5b72e9a4-4a5f-40f2-8168-2938733b9ac8, arubacloud.com/resource-account: 654c2dacc8d7 5b72e9a4-4a5f-40f2-8168-2938733b9ac8, arubacloud.com/created-id: e6f4590b9a164106cf6a659e 5b72e9a4-4a5f-40f2-8168-2938733b9ac8, arubacloud.com/used-by: ContainerRegistry default/shop-containerregistry}
      labels: {arubacloud.com/owner-project: 0de241cd-f7b8-4346-8a56-397964f426f6}
    spec:
      sizeGB: 20
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      zone: ITBG-1
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 5a74ff756b4a
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Used
      sizeGB: 20
      usedBy: default/shop-containerregistry
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-scratch
      annotations: {arubacloud.com/allow-restore: shop-volumerestore, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"0de241cd-f7b8-4346-8a56-397964f426f6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:45.626Z b261dc59-314c-436a-88da-ce25ea64b63a', arubacloud.com/resource-tenant: ARU-000001 b261dc59-314c-436a-88da-ce25ea64b63a, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed b261dc59-314c-436a-88da-ce25ea64b63a', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages b261dc59-314c-436a-88da-ce25ea64b63a, arubacloud.com/resource-account: 654c2dacc8d7 b261dc59-314c-436a-88da-ce25ea64b63a, arubacloud.com/created-id: 5487ce1eaf19922ad9b8a714 b261dc59-314c-436a-88da-ce25ea64b63a, arubacloud.com/overwritten-by: default/shop-volumerestore 5ce7f1f1-2821-492f-a16c-f39cb6c6289a}
      namespace: default
      uid: b261dc59-314c-436a-88da-ce25ea64b63a
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/allow-restore': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/overwritten-by': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '471'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      labels: {arubacloud.com/owner-project: 0de241cd-f7b8-4346-8a56-397964f426f6}
    spec:
      sizeGB: 20
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      zone: ITBG-1
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5487ce1eaf19922ad9b8a714
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 5a74ff756b4a
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: NotUsed
      sizeGB: 20
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-web1-boot
      namespace: default
      uid: 53ac3d38-9f3c-4a02-9c39-619e518f3a26
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '509'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"0de241cd-f7b8-4346-8a56-397964f426f6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:45.364Z 53ac3d38-9f3c-4a02-9c39-619e518f3a26', arubacloud.com/resource-tenant: ARU-000001 53ac3d38-9f3c-4a02-9c39-619e518f3a26, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 53ac3d38-9f3c-4a02-9c39-619e518f3a26', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 53ac3d38-9f3c-4a02-9c39-619e518f3a26, arubacloud.com/resource-account: 654c2dacc8d7 53ac3d38-9f3c-4a02-9c39-619e518f3a26, arubacloud.com/created-id: e8e5216afcbd04c340212ef7 53ac3d38-9f3c-4a02-9c39-619e518f3a26, arubacloud.com/used-by: CloudServer default/shop-cloudserver}
      labels: {arubacloud.com/owner-project: 0de241cd-f7b8-4346-8a56-397964f426f6}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e8e5216afcbd04c340212ef7
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: b68c4ef4caaf
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Used
      sizeGB: 40
      usedBy: default/shop-cloudserver
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-web1-data
      namespace: default
      uid: ab22ecf4-09d0-4743-abbe-ddfde4768dbe
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '512'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"0de241cd-f7b8-4346-8a56-397964f426f6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:45.361Z ab22ecf4-09d0-4743-abbe-ddfde4768dbe', arubacloud.com/resource-tenant: ARU-000001 ab22ecf4-09d0-4743-abbe-ddfde4768dbe, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed ab22ecf4-09d0-4743-abbe-ddfde4768dbe', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages ab22ecf4-09d0-4743-abbe-ddfde4768dbe, arubacloud.com/resource-account: 654c2dacc8d7 ab22ecf4-09d0-4743-abbe-ddfde4768dbe, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 ab22ecf4-09d0-4743-abbe-ddfde4768dbe, arubacloud.com/used-by: CloudServer default/shop-cloudserver}
      labels: {arubacloud.com/owner-project: 0de241cd-f7b8-4346-8a56-397964f426f6}
    spec:
      sizeGB: 20
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      zone: ITBG-1
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 5a74ff756b4a
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Used
      sizeGB: 20
      usedBy: default/shop-cloudserver
  cloudservers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: CloudServer
    metadata:
      name: shop-cloudserver
      namespace: default
      uid: e6cb3726-804c-4174-86e6-0d6b3116bb78
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:bootVolumeReference': {'f:name': {}}, 'f:dataVolumeReferences': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:flavorName': {}, 'f:keyPairReference': {'f:name': {}}, 'f:rebuildPolicy': {}, 'f:region': {}, 'f:resizePolicy': {}, 'f:securityGroupReferences': {}, 'f:subnetReferences': {}, 'f:tags': {}, 'f:tenant': {}, 'f:userData': {}, 'f:vpcReference': {'f:name': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-cloudservers.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/attachments': {}, 'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-cafgfxsw-647717bd-71a2-4328-a501-0e9cfac31827': {}, 'f:arubacloud.com/uses-miggstdo-e0a2e78f-133f-4eef-ad3f-5af1e6c19529': {}, 'f:arubacloud.com/uses-oviktxnp-62103174-b18b-462c-b293-e4d317c2999a': {}, 'f:arubacloud.com/uses-qfavjqtc-ab22ecf4-09d0-4743-abbe-ddfde4768dbe': {}, 'f:arubacloud.com/uses-qrbangpd-9513965a-fddf-4502-a768-79458aa9e89c': {}, 'f:arubacloud.com/uses-sxmusmxe-53ac3d38-9f3c-4a02-9c39-619e518f3a26': {}, 'f:arubacloud.com/uses-ylskvjit-9f4d3fb7-d4a9-4466-a07a-74bd139c5b45': {}}}}}]
      resourceVersion: '511'
      finalizers: [metacontroller.io/compositecontroller-cloudservers.arubacloud.com]
      labels: {arubacloud.com/uses-qfavjqtc-ab22ecf4-09d0-4743-abbe-ddfde4768dbe: 'true', arubacloud.com/uses-sxmusmxe-53ac3d38-9f3c-4a02-9c39-619e518f3a26: 'true', arubacloud.com/uses-cafgfxsw-647717bd-71a2-4328-a501-0e9cfac31827: 'true', arubacloud.com/uses-miggstdo-e0a2e78f-133f-4eef-ad3f-5af1e6c19529: 'true', arubacloud.com/uses-oviktxnp-62103174-b18b-462c-b293-e4d317c2999a: 'true', arubacloud.com/uses-qrbangpd-9513965a-fddf-4502-a768-79458aa9e89c: 'true', arubacloud.com/uses-ylskvjit-9f4d3fb7-d4a9-4466-a07a-74bd139c5b45: 'true', arubacloud.com/owner-project: 0de241cd-f7b8-4346-8a56-397964f426f6}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"0de241cd-f7b8-4346-8a56-397964f426f6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:47.132Z e6cb3726-804c-4174-86e6-0d6b3116bb78', arubacloud.com/resource-tenant: ARU-000001 e6cb3726-804c-4174-86e6-0d6b3116bb78, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed e6cb3726-804c-4174-86e6-0d6b3116bb78', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers e6cb3726-804c-4174-86e6-0d6b3116bb78, arubacloud.com/resource-account: 654c2dacc8d7 e6cb3726-804c-4174-86e6-0d6b3116bb78, arubacloud.com/attachments: '{"dataVolumeReferences":["cca5a5a19e4d6e3c1846d424"],"elasticIPReference":["19488dec4f65d4d9259f4329"],"securityGroupReferences":["dd84f39e71545a137a1d5006"],"subnetReferences":["8d723104f77383c13458a748"]} e6cb3726-804c-4174-86e6-0d6b3116bb78', arubacloud.com/requested: bootVolumeReference default/shop-web1-boot e8e5216afcbd04c340212ef7;keyPairReference default/ops-laptop b4862b21fb97d43588561712;userData cb596b243ea2;userDataFrom.secretKeyRef none e6cb3726-804c-4174-86e6-0d6b3116bb78, arubacloud.com/created-id: ded733e8b421eaeb534097ca e6cb3726-804c-4174-86e6-0d6b3116bb78}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      zone: ITBG-1
      tags: [shop]
      flavorName: CSO2A4
      resizePolicy: Refuse
      rebuildPolicy: Refuse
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      flavorName: CSO2A4
      resourceID: ded733e8b421eaeb534097ca
      origin: Created
      boundReferences: [bootVolumeReference default/shop-web1-boot e8e5216afcbd04c340212ef7, keyPairReference default/ops-laptop b4862b21fb97d43588561712, projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-net e87a1613e443df789558867f]
      builtFrom: [bootVolumeReference default/shop-web1-boot e8e5216afcbd04c340212ef7, keyPairReference default/ops-laptop b4862b21fb97d43588561712, userData cb596b243ea2, userDataFrom.secretKeyRef none]
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
      addresses: 10.20.1.10
      publicIP: 203.0.113.3
      vpcID: e87a1613e443df789558867f
      subnetIDs: [8d723104f77383c13458a748]
      securityGroupIDs: [dd84f39e71545a137a1d5006]
      keyPairID: b4862b21fb97d43588561712
      bootVolumeID: e8e5216afcbd04c340212ef7
      elasticIPID: 19488dec4f65d4d9259f4329
      volumeIDs: [e8e5216afcbd04c340212ef7, cca5a5a19e4d6e3c1846d424]
      managedTags: [shop]
      appliedSpec: 3f3d67ace095
      dataVolumeIDs: [cca5a5a19e4d6e3c1846d424]
  containerregistries.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ContainerRegistry
    metadata:
      name: shop-containerregistry
      namespace: default
      uid: e857b7c9-5385-4548-9221-3004dc904d05
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:adminUsername': {}, 'f:billingPeriod': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:size': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-containerregistries.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-cafgfxsw-647717bd-71a2-4328-a501-0e9cfac31827': {}, 'f:arubacloud.com/uses-fftppcvc-5b72e9a4-4a5f-40f2-8168-2938733b9ac8': {}, 'f:arubacloud.com/uses-oviktxnp-62103174-b18b-462c-b293-e4d317c2999a': {}, 'f:arubacloud.com/uses-sspyjhof-55b5d2fa-48a2-4b4b-a12b-137a4b3efc86': {}, 'f:arubacloud.com/uses-ylskvjit-9f4d3fb7-d4a9-4466-a07a-74bd139c5b45': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:50Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '566'
      finalizers: [metacontroller.io/compositecontroller-containerregistries.arubacloud.com]
      labels: {arubacloud.com/uses-fftppcvc-5b72e9a4-4a5f-40f2-8168-2938733b9ac8: 'true', arubacloud.com/uses-cafgfxsw-647717bd-71a2-4328-a501-0e9cfac31827: 'true', arubacloud.com/uses-oviktxnp-62103174-b18b-462c-b293-e4d317c2999a: 'true', arubacloud.com/uses-sspyjhof-55b5d2fa-48a2-4b4b-a12b-137a4b3efc86: 'true', arubacloud.com/uses-ylskvjit-9f4d3fb7-d4a9-4466-a07a-74bd139c5b45: 'true', arubacloud.com/owner-project: 0de241cd-f7b8-4346-8a56-397964f426f6}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"0de241cd-f7b8-4346-8a56-397964f426f6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:49.379Z e857b7c9-5385-4548-9221-3004dc904d05', arubacloud.com/resource-tenant: ARU-000001 e857b7c9-5385-4548-9221-3004dc904d05, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed e857b7c9-5385-4548-9221-3004dc904d05', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Container/registries e857b7c9-5385-4548-9221-3004dc904d05, arubacloud.com/resource-account: 654c2dacc8d7 e857b7c9-5385-4548-9221-3004dc904d05, arubacloud.com/created-id: e5eeac76148b2758d7ab7928 e857b7c9-5385-4548-9221-3004dc904d05}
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
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:50Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:50Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:50Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e5eeac76148b2758d7ab7928
      origin: Created
      boundReferences: [elasticIPReference default/shop-registry-ip e61a441c12e0c8b2bad640fb, projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web dd84f39e71545a137a1d5006, subnetReference default/shop-front 8d723104f77383c13458a748, volumeReference default/shop-registry-data e6f4590b9a164106cf6a659e, vpcReference default/shop-net e87a1613e443df789558867f]
      appliedSpec: e81edec8eba2
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
      url: https://e5eeac76148b2758d7ab7928.registry.invalid
      passwordState: Missing
      vpcID: e87a1613e443df789558867f
      subnetID: 8d723104f77383c13458a748
      securityGroupID: dd84f39e71545a137a1d5006
      elasticIPID: e61a441c12e0c8b2bad640fb
      volumeID: e6f4590b9a164106cf6a659e
  dbaasbackups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSBackup
    metadata:
      name: shop-dbaasbackup
      namespace: default
      uid: 8e5bbe39-9a74-4ce3-8823-ebe780943296
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:databaseReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-pnrpjhvp-ced28e04-90ca-43a7-9334-27429faa9f36': {}, 'f:arubacloud.com/uses-wlyuiqlk-df02657f-087e-46be-8a90-7a31c46fbb6e': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:50Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '563'
      finalizers: [metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com]
      labels: {arubacloud.com/uses-pnrpjhvp-ced28e04-90ca-43a7-9334-27429faa9f36: 'true', arubacloud.com/uses-wlyuiqlk-df02657f-087e-46be-8a90-7a31c46fbb6e: 'true', arubacloud.com/owner-project: 0de241cd-f7b8-4346-8a56-397964f426f6}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"0de241cd-f7b8-4346-8a56-397964f426f6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:49.670Z 8e5bbe39-9a74-4ce3-8823-ebe780943296', arubacloud.com/resource-tenant: ARU-000001 8e5bbe39-9a74-4ce3-8823-ebe780943296, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 8e5bbe39-9a74-4ce3-8823-ebe780943296', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups 8e5bbe39-9a74-4ce3-8823-ebe780943296, arubacloud.com/resource-account: 654c2dacc8d7 8e5bbe39-9a74-4ce3-8823-ebe780943296, arubacloud.com/created-id: 642bfa42aef9c00b8a64c1b9 8e5bbe39-9a74-4ce3-8823-ebe780943296}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:49Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:50Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:50Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:50Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 642bfa42aef9c00b8a64c1b9
      origin: Created
      boundReferences: [databaseReference default/shop shop~64fbc5d99cfe, dbaasReference default/shop-dbaas 51ef1922fe43c49e149818d1, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: d0c7338cc46a
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
      cloudName: mysql_shop_20270105171549
      sizeBytes: 136
      creationTime: '2027-01-05T17:15:49Z'
      databaseID: shop~64fbc5d99cfe
      dbaasID: 51ef1922fe43c49e149818d1
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSBackup
    metadata:
      name: shop-scratch
      namespace: default
      uid: 63605138-33bb-49fd-a12f-aea909c2e4c1
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:databaseReference': {'f:name': {}}, 'f:region': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-udvefhai-57e34cc8-25f9-4f84-b4b5-19665437a0dc': {}, 'f:arubacloud.com/uses-wlyuiqlk-df02657f-087e-46be-8a90-7a31c46fbb6e': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:50Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '556'
      finalizers: [metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com]
      labels: {arubacloud.com/uses-udvefhai-57e34cc8-25f9-4f84-b4b5-19665437a0dc: 'true', arubacloud.com/uses-wlyuiqlk-df02657f-087e-46be-8a90-7a31c46fbb6e: 'true', arubacloud.com/owner-project: 0de241cd-f7b8-4346-8a56-397964f426f6}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"0de241cd-f7b8-4346-8a56-397964f426f6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:49.668Z 63605138-33bb-49fd-a12f-aea909c2e4c1', arubacloud.com/resource-tenant: ARU-000001 63605138-33bb-49fd-a12f-aea909c2e4c1, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 63605138-33bb-49fd-a12f-aea909c2e4c1', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups 63605138-33bb-49fd-a12f-aea909c2e4c1, arubacloud.com/resource-account: 654c2dacc8d7 63605138-33bb-49fd-a12f-aea909c2e4c1, arubacloud.com/created-id: d450fe4aec4f217bb306d1a8 63605138-33bb-49fd-a12f-aea909c2e4c1}
    spec:
      databaseReference: {name: shop-scratch}
      region: ITBG-Bergamo
      zone: ''
    status:
      observedGeneration: 1
      dbaasReference: {name: shop-dbaas, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:49Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:50Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:50Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:50Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: d450fe4aec4f217bb306d1a8
      origin: Created
      boundReferences: [databaseReference default/shop-scratch scratch~54fc2423a711, dbaasReference default/shop-dbaas 51ef1922fe43c49e149818d1, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 499db523da7d
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
      cloudName: mysql_scratch_20270105171549
      sizeBytes: 139
      creationTime: '2027-01-05T17:15:49Z'
      databaseID: scratch~54fc2423a711
      dbaasID: 51ef1922fe43c49e149818d1
  dbaasdatabases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSDatabase
    metadata:
      name: shop-scratch
      annotations: {arubacloud.com/allow-restore: shop-dbaasrestore, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop-dbaas","uid":"df02657f-087e-46be-8a90-7a31c46fbb6e","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:48.885Z 57e34cc8-25f9-4f84-b4b5-19665437a0dc', arubacloud.com/resource-tenant: ARU-000001 57e34cc8-25f9-4f84-b4b5-19665437a0dc, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 57e34cc8-25f9-4f84-b4b5-19665437a0dc', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/51ef1922fe43c49e149818d1/databases 57e34cc8-25f9-4f84-b4b5-19665437a0dc, arubacloud.com/resource-account: 654c2dacc8d7 57e34cc8-25f9-4f84-b4b5-19665437a0dc, arubacloud.com/requested: scratch 57e34cc8-25f9-4f84-b4b5-19665437a0dc, arubacloud.com/created-id: scratch~54fc2423a711 57e34cc8-25f9-4f84-b4b5-19665437a0dc, arubacloud.com/overwritten-by: default/shop-dbaasrestore 40f0b9e5-cea6-4a26-95cb-978008522d59, arubacloud.com/overwritten-at: '2027-01-05T17:15:50Z 57e34cc8-25f9-4f84-b4b5-19665437a0dc'}
      namespace: default
      uid: 57e34cc8-25f9-4f84-b4b5-19665437a0dc
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/allow-restore': {}}}, 'f:spec': {'f:dbaasReference': {'f:name': {}}, 'f:name': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/overwritten-at': {}, 'f:arubacloud.com/overwritten-by': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6': {}}}}}]
      resourceVersion: '568'
      finalizers: [metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com]
      labels: {arubacloud.com/owner-dbaas: df02657f-087e-46be-8a90-7a31c46fbb6e, arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6: 'true'}
    spec:
      dbaasReference: {name: shop-dbaas}
      name: scratch
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: 51ef1922fe43c49e149818d1
      account: 654c2dacc8d7
      resourceID: scratch~54fc2423a711
      origin: Created
      boundReferences: [dbaasReference default/shop-dbaas 51ef1922fe43c49e149818d1, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: a1ef828c8919
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      creationTime: '2027-01-05T17:15:48Z'
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSDatabase
    metadata:
      name: shop
      namespace: default
      uid: ced28e04-90ca-43a7-9334-27429faa9f36
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dbaasReference': {'f:name': {}}, 'f:name': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6': {}}}}}]
      resourceVersion: '533'
      finalizers: [metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop-dbaas","uid":"df02657f-087e-46be-8a90-7a31c46fbb6e","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:48.882Z ced28e04-90ca-43a7-9334-27429faa9f36', arubacloud.com/resource-tenant: ARU-000001 ced28e04-90ca-43a7-9334-27429faa9f36, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed ced28e04-90ca-43a7-9334-27429faa9f36', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/51ef1922fe43c49e149818d1/databases ced28e04-90ca-43a7-9334-27429faa9f36, arubacloud.com/resource-account: 654c2dacc8d7 ced28e04-90ca-43a7-9334-27429faa9f36, arubacloud.com/requested: shop ced28e04-90ca-43a7-9334-27429faa9f36, arubacloud.com/created-id: shop~64fbc5d99cfe ced28e04-90ca-43a7-9334-27429faa9f36}
      labels: {arubacloud.com/owner-dbaas: df02657f-087e-46be-8a90-7a31c46fbb6e, arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6: 'true'}
    spec:
      tenant: ARU-000001
      dbaasReference: {name: shop-dbaas}
      name: shop
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: 51ef1922fe43c49e149818d1
      account: 654c2dacc8d7
      resourceID: shop~64fbc5d99cfe
      origin: Created
      boundReferences: [dbaasReference default/shop-dbaas 51ef1922fe43c49e149818d1, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 45eb53e244ad
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      creationTime: '2027-01-05T17:15:48Z'
  dbaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: shop-dbaas
      namespace: default
      uid: df02657f-087e-46be-8a90-7a31c46fbb6e
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:autoscaling': {'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:engine': {}, 'f:flavorName': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-cafgfxsw-647717bd-71a2-4328-a501-0e9cfac31827': {}, 'f:arubacloud.com/uses-oviktxnp-62103174-b18b-462c-b293-e4d317c2999a': {}, 'f:arubacloud.com/uses-ylskvjit-9f4d3fb7-d4a9-4466-a07a-74bd139c5b45': {}, 'f:arubacloud.com/uses-yogqeyqi-6914aaaf-75f4-489f-820f-75d2ac3816a0': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '501'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      labels: {arubacloud.com/uses-yogqeyqi-6914aaaf-75f4-489f-820f-75d2ac3816a0: 'true', arubacloud.com/uses-cafgfxsw-647717bd-71a2-4328-a501-0e9cfac31827: 'true', arubacloud.com/uses-oviktxnp-62103174-b18b-462c-b293-e4d317c2999a: 'true', arubacloud.com/uses-ylskvjit-9f4d3fb7-d4a9-4466-a07a-74bd139c5b45: 'true', arubacloud.com/owner-project: 0de241cd-f7b8-4346-8a56-397964f426f6}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"0de241cd-f7b8-4346-8a56-397964f426f6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:47.370Z df02657f-087e-46be-8a90-7a31c46fbb6e', arubacloud.com/resource-tenant: ARU-000001 df02657f-087e-46be-8a90-7a31c46fbb6e, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed df02657f-087e-46be-8a90-7a31c46fbb6e', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas df02657f-087e-46be-8a90-7a31c46fbb6e, arubacloud.com/resource-account: 654c2dacc8d7 df02657f-087e-46be-8a90-7a31c46fbb6e, arubacloud.com/created-id: 51ef1922fe43c49e149818d1 df02657f-087e-46be-8a90-7a31c46fbb6e}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 51ef1922fe43c49e149818d1
      origin: Created
      boundReferences: [elasticIPReference default/shop-db-ip 5ba91faf7a024204f7c1bd87, projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web dd84f39e71545a137a1d5006, subnetReference default/shop-front 8d723104f77383c13458a748, vpcReference default/shop-net e87a1613e443df789558867f]
      appliedSpec: 09031af4ee90
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
      sizeGB: 40
      privateIP: 10.20.1.11
      publicIP: 203.0.113.1
      vpcID: e87a1613e443df789558867f
      subnetID: 8d723104f77383c13458a748
      securityGroupID: dd84f39e71545a137a1d5006
      elasticIPID: 5ba91faf7a024204f7c1bd87
  dbaasgrants.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSGrant
    metadata:
      name: shop-dbaasgrant
      namespace: default
      uid: 39d5f1ca-8409-48ec-80ed-4db6db73044d
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:connectionSecret': {'f:name': {}}, 'f:databaseReference': {'f:name': {}}, 'f:role': {}, 'f:tenant': {}, 'f:userReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasgrants.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:50Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaasdatabase': {}, 'f:arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6': {}, 'f:arubacloud.com/uses-bwwnfefa-9e060ac2-c5fd-4121-8986-30145205e281': {}, 'f:arubacloud.com/uses-wlyuiqlk-df02657f-087e-46be-8a90-7a31c46fbb6e': {}}}}}]
      resourceVersion: '569'
      finalizers: [metacontroller.io/compositecontroller-dbaasgrants.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaSDatabase","namespace":"default","name":"shop","uid":"ced28e04-90ca-43a7-9334-27429faa9f36","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:50.150Z 39d5f1ca-8409-48ec-80ed-4db6db73044d', arubacloud.com/resource-tenant: ARU-000001 39d5f1ca-8409-48ec-80ed-4db6db73044d, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 39d5f1ca-8409-48ec-80ed-4db6db73044d', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/51ef1922fe43c49e149818d1/databases/shop~64fbc5d99cfe/grants 39d5f1ca-8409-48ec-80ed-4db6db73044d, arubacloud.com/resource-account: 654c2dacc8d7 39d5f1ca-8409-48ec-80ed-4db6db73044d, arubacloud.com/requested: shop 39d5f1ca-8409-48ec-80ed-4db6db73044d, arubacloud.com/created-id: shop~f68ae045d36e 39d5f1ca-8409-48ec-80ed-4db6db73044d}
      labels: {arubacloud.com/uses-bwwnfefa-9e060ac2-c5fd-4121-8986-30145205e281: 'true', arubacloud.com/uses-wlyuiqlk-df02657f-087e-46be-8a90-7a31c46fbb6e: 'true', arubacloud.com/owner-dbaasdatabase: ced28e04-90ca-43a7-9334-27429faa9f36, arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:49Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:50Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:50Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:50Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: 51ef1922fe43c49e149818d1
      databaseID: shop~64fbc5d99cfe
      account: 654c2dacc8d7
      resourceID: shop~f68ae045d36e
      origin: Created
      boundReferences: [databaseReference default/shop shop~64fbc5d99cfe, dbaasReference default/shop-dbaas 51ef1922fe43c49e149818d1, projectReference default/shop-prod 4da5e709d4713d60c8a70639, userReference default/shop shop~94c2d1076949]
      appliedSpec: 3ca390b0386f
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      userID: shop~94c2d1076949
      connection: {names: [shop-database], version: be53c39e-cdcb-4f2d-b7c0-6e6c932057a7/564, source: ead87610-394b-46f2-94b5-0edcda118373/63/password, time: '2027-01-05T17:15:50Z'}
  dbaasrestores.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSRestore
    metadata:
      name: shop-dbaasrestore
      namespace: default
      uid: 40f0b9e5-cea6-4a26-95cb-978008522d59
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:backupReference': {'f:name': {}}, 'f:databaseReference': {'f:name': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasrestores.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-grnxhuee-63605138-33bb-49fd-a12f-aea909c2e4c1': {}, 'f:arubacloud.com/uses-udvefhai-57e34cc8-25f9-4f84-b4b5-19665437a0dc': {}, 'f:arubacloud.com/uses-wlyuiqlk-df02657f-087e-46be-8a90-7a31c46fbb6e': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:05Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '577'
      finalizers: [metacontroller.io/compositecontroller-dbaasrestores.arubacloud.com]
      labels: {arubacloud.com/uses-grnxhuee-63605138-33bb-49fd-a12f-aea909c2e4c1: 'true', arubacloud.com/uses-udvefhai-57e34cc8-25f9-4f84-b4b5-19665437a0dc: 'true', arubacloud.com/uses-wlyuiqlk-df02657f-087e-46be-8a90-7a31c46fbb6e: 'true', arubacloud.com/owner-project: 0de241cd-f7b8-4346-8a56-397964f426f6}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"0de241cd-f7b8-4346-8a56-397964f426f6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:50.463Z 40f0b9e5-cea6-4a26-95cb-978008522d59', arubacloud.com/resource-tenant: ARU-000001 40f0b9e5-cea6-4a26-95cb-978008522d59, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 40f0b9e5-cea6-4a26-95cb-978008522d59', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups 40f0b9e5-cea6-4a26-95cb-978008522d59, arubacloud.com/resource-account: 654c2dacc8d7 40f0b9e5-cea6-4a26-95cb-978008522d59, arubacloud.com/created-id: accepted-40f0b9e5-cea6-4a26-95cb-978008522d59 40f0b9e5-cea6-4a26-95cb-978008522d59}
    spec:
      tenant: ARU-000001
      backupReference: {name: shop-scratch}
      databaseReference: {name: shop-scratch}
    status:
      observedGeneration: 1
      dbaasReference: {name: shop-dbaas, namespace: default}
      phase: Active
      message: 'The cloud has accepted the restore, but does not report its result: check the data, then delete this object'
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:50Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:52Z'}, {type: Provisioning, status: 'False', reason: Synchronized, message: Provisioning Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:05Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:05Z'}, {type: Ready, status: 'True', reason: Available, message: 'The cloud has accepted the restore, but does not report its result: check the data, then delete this object', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:05Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: accepted-40f0b9e5-cea6-4a26-95cb-978008522d59
      origin: Created
      boundReferences: [backupReference default/shop-scratch d450fe4aec4f217bb306d1a8, databaseReference default/shop-scratch scratch~54fc2423a711, dbaasReference default/shop-dbaas 51ef1922fe43c49e149818d1, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      backupID: d450fe4aec4f217bb306d1a8
      databaseID: scratch~54fc2423a711
      dbaasID: 51ef1922fe43c49e149818d1
      appliedSpec: 44136fa355b3
      cloudState: Active
  dbaasusers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSUser
    metadata:
      name: shop
      namespace: default
      uid: 9e060ac2-c5fd-4121-8986-30145205e281
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dbaasReference': {'f:name': {}}, 'f:passwordFrom': {'f:secretKeyRef': {'f:key': {}, 'f:name': {}}}, 'f:tenant': {}, 'f:username': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasusers.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:49Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6': {}}}}}]
      resourceVersion: '545'
      finalizers: [metacontroller.io/compositecontroller-dbaasusers.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop-dbaas","uid":"df02657f-087e-46be-8a90-7a31c46fbb6e","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:49.009Z 9e060ac2-c5fd-4121-8986-30145205e281', arubacloud.com/resource-tenant: ARU-000001 9e060ac2-c5fd-4121-8986-30145205e281, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 9e060ac2-c5fd-4121-8986-30145205e281', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/51ef1922fe43c49e149818d1/users 9e060ac2-c5fd-4121-8986-30145205e281, arubacloud.com/resource-account: 654c2dacc8d7 9e060ac2-c5fd-4121-8986-30145205e281, arubacloud.com/requested: shop 9e060ac2-c5fd-4121-8986-30145205e281, arubacloud.com/created-id: shop~94c2d1076949 9e060ac2-c5fd-4121-8986-30145205e281}
      labels: {arubacloud.com/owner-dbaas: df02657f-087e-46be-8a90-7a31c46fbb6e, arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6: 'true'}
    spec:
      tenant: ARU-000001
      dbaasReference: {name: shop-dbaas}
      username: shop
      passwordFrom: {secretKeyRef: {name: shop-password, key: password}}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:49Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:49Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:49Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      seenSecret: ead87610-394b-46f2-94b5-0edcda118373/63/password
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: 51ef1922fe43c49e149818d1
      account: 654c2dacc8d7
      resourceID: shop~94c2d1076949
      origin: Created
      boundReferences: [dbaasReference default/shop-dbaas 51ef1922fe43c49e149818d1, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      sentSecret: ead87610-394b-46f2-94b5-0edcda118373/63/password
      secretDigest: cd3408caefab0a7e:81f536c0d6217f6ea8ffefdd
      appliedSpec: dc0425d44b3a
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-db-ip
      namespace: default
      uid: 6914aaaf-75f4-489f-820f-75d2ac3816a0
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '504'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"0de241cd-f7b8-4346-8a56-397964f426f6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:45.137Z 6914aaaf-75f4-489f-820f-75d2ac3816a0', arubacloud.com/resource-tenant: ARU-000001 6914aaaf-75f4-489f-820f-75d2ac3816a0, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 6914aaaf-75f4-489f-820f-75d2ac3816a0', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 6914aaaf-75f4-489f-820f-75d2ac3816a0, arubacloud.com/resource-account: 654c2dacc8d7 6914aaaf-75f4-489f-820f-75d2ac3816a0, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 6914aaaf-75f4-489f-820f-75d2ac3816a0, arubacloud.com/used-by: DBaaS default/shop-dbaas}
      labels: {arubacloud.com/owner-project: 0de241cd-f7b8-4346-8a56-397964f426f6}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Used
      address: 203.0.113.1
      usedBy: default/shop-dbaas
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-front-ip
      namespace: default
      uid: e0a2e78f-133f-4eef-ad3f-5af1e6c19529
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '499'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"0de241cd-f7b8-4346-8a56-397964f426f6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:45.365Z e0a2e78f-133f-4eef-ad3f-5af1e6c19529', arubacloud.com/resource-tenant: ARU-000001 e0a2e78f-133f-4eef-ad3f-5af1e6c19529, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed e0a2e78f-133f-4eef-ad3f-5af1e6c19529', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps e0a2e78f-133f-4eef-ad3f-5af1e6c19529, arubacloud.com/resource-account: 654c2dacc8d7 e0a2e78f-133f-4eef-ad3f-5af1e6c19529, arubacloud.com/created-id: 19488dec4f65d4d9259f4329 e0a2e78f-133f-4eef-ad3f-5af1e6c19529, arubacloud.com/used-by: CloudServer default/shop-cloudserver}
      labels: {arubacloud.com/owner-project: 0de241cd-f7b8-4346-8a56-397964f426f6}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 19488dec4f65d4d9259f4329
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Used
      address: 203.0.113.3
      usedBy: default/shop-cloudserver
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-registry-ip
      namespace: default
      uid: 55b5d2fa-48a2-4b4b-a12b-137a4b3efc86
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:50Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '574'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"0de241cd-f7b8-4346-8a56-397964f426f6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:45.625Z 55b5d2fa-48a2-4b4b-a12b-137a4b3efc86', arubacloud.com/resource-tenant: ARU-000001 55b5d2fa-48a2-4b4b-a12b-137a4b3efc86, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 55b5d2fa-48a2-4b4b-a12b-137a4b3efc86', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 55b5d2fa-48a2-4b4b-a12b-137a4b3efc86, arubacloud.com/resource-account: 654c2dacc8d7 55b5d2fa-48a2-4b4b-a12b-137a4b3efc86, arubacloud.com/created-id: e61a441c12e0c8b2bad640fb 55b5d2fa-48a2-4b4b-a12b-137a4b3efc86, arubacloud.com/used-by: ContainerRegistry default/shop-containerregistry}
      labels: {arubacloud.com/owner-project: 0de241cd-f7b8-4346-8a56-397964f426f6}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e61a441c12e0c8b2bad640fb
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Used
      address: 203.0.113.4
      usedBy: default/shop-containerregistry
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-vpn
      namespace: default
      uid: e1ca815c-0de8-4c5e-8f66-7d0c03180b34
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '480'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"0de241cd-f7b8-4346-8a56-397964f426f6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:45.317Z e1ca815c-0de8-4c5e-8f66-7d0c03180b34', arubacloud.com/resource-tenant: ARU-000001 e1ca815c-0de8-4c5e-8f66-7d0c03180b34, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed e1ca815c-0de8-4c5e-8f66-7d0c03180b34', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps e1ca815c-0de8-4c5e-8f66-7d0c03180b34, arubacloud.com/resource-account: 654c2dacc8d7 e1ca815c-0de8-4c5e-8f66-7d0c03180b34, arubacloud.com/created-id: c17c627923c6612f48268673 e1ca815c-0de8-4c5e-8f66-7d0c03180b34, arubacloud.com/used-by: VPNTunnel default/shop-office}
      labels: {arubacloud.com/owner-project: 0de241cd-f7b8-4346-8a56-397964f426f6}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Used
      address: 203.0.113.2
      usedBy: default/shop-office
  kaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KaaS
    metadata:
      name: shop-kaas
      namespace: default
      uid: 5281aae1-4189-4b7a-8fd9-e266b0aa15b9
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:apiServer': {'f:allowedCIDRs': {}, 'f:private': {}}, 'f:billingPeriod': {}, 'f:connectionSecret': {'f:name': {}}, 'f:deleteLoadBalancerIPs': {}, 'f:highAvailability': {}, 'f:kubernetesVersion': {}, 'f:maxStorageGB': {}, 'f:nodeCIDR': {}, 'f:nodePools': {'k:{"name":"jobs"}': {.: {}, 'f:autoscaling': {'f:max': {}, 'f:min': {}}, 'f:flavorName': {}, 'f:name': {}, 'f:nodes': {}, 'f:zone': {}}, 'k:{"name":"main"}': {.: {}, 'f:flavorName': {}, 'f:name': {}, 'f:nodes': {}, 'f:zone': {}}}, 'f:podCIDR': {}, 'f:region': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/items-requested': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-oviktxnp-62103174-b18b-462c-b293-e4d317c2999a': {}, 'f:arubacloud.com/uses-ylskvjit-9f4d3fb7-d4a9-4466-a07a-74bd139c5b45': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '498'
      finalizers: [metacontroller.io/compositecontroller-kaases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"0de241cd-f7b8-4346-8a56-397964f426f6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:47.184Z 5281aae1-4189-4b7a-8fd9-e266b0aa15b9', arubacloud.com/resource-tenant: ARU-000001 5281aae1-4189-4b7a-8fd9-e266b0aa15b9, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 5281aae1-4189-4b7a-8fd9-e266b0aa15b9', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Container/kaas 5281aae1-4189-4b7a-8fd9-e266b0aa15b9, arubacloud.com/resource-account: 654c2dacc8d7 5281aae1-4189-4b7a-8fd9-e266b0aa15b9, arubacloud.com/items-requested: '{"nodePools":{"jobs":"new@412","main":"new@412"}} 5281aae1-4189-4b7a-8fd9-e266b0aa15b9', arubacloud.com/created-id: eac1c14f30e9c5cc101fbccc 5281aae1-4189-4b7a-8fd9-e266b0aa15b9}
      labels: {arubacloud.com/uses-oviktxnp-62103174-b18b-462c-b293-e4d317c2999a: 'true', arubacloud.com/uses-ylskvjit-9f4d3fb7-d4a9-4466-a07a-74bd139c5b45: 'true', arubacloud.com/owner-project: 0de241cd-f7b8-4346-8a56-397964f426f6}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: eac1c14f30e9c5cc101fbccc
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, subnetReference default/shop-front 8d723104f77383c13458a748, vpcReference default/shop-net e87a1613e443df789558867f]
      appliedSpec: 2a010aa5b32e
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
      kubernetesVersion: 1.33.2
      nodes: 4
      managementIP: 203.0.113.5
      vpcID: e87a1613e443df789558867f
      subnetID: 8d723104f77383c13458a748
      nodePoolsMade: ['jobs 2027-01-05T17:15:47.208722Z new@412', 'main 2027-01-05T17:15:47.208707Z new@412']
      connection: {names: [shop-kubeconfig], version: e5ca7416-76b0-4f43-a8a8-721af241f039/497, source: eac1c14f30e9c5cc101fbccc/1.33.2, time: '2027-01-05T17:15:48Z'}
  keypairs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KeyPair
    metadata:
      name: ops-laptop
      namespace: default
      uid: 9513965a-fddf-4502-a768-79458aa9e89c
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:value': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-keypairs.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:45Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '337'
      finalizers: [metacontroller.io/compositecontroller-keypairs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"0de241cd-f7b8-4346-8a56-397964f426f6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:45.365Z 9513965a-fddf-4502-a768-79458aa9e89c', arubacloud.com/resource-tenant: ARU-000001 9513965a-fddf-4502-a768-79458aa9e89c, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 9513965a-fddf-4502-a768-79458aa9e89c', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/keyPairs 9513965a-fddf-4502-a768-79458aa9e89c, arubacloud.com/resource-account: 654c2dacc8d7 9513965a-fddf-4502-a768-79458aa9e89c, arubacloud.com/created-id: b4862b21fb97d43588561712 9513965a-fddf-4502-a768-79458aa9e89c}
      labels: {arubacloud.com/owner-project: 0de241cd-f7b8-4346-8a56-397964f426f6}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE ops
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: b4862b21fb97d43588561712
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: d35baf4c5f3d
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
  kmips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KMIP
    metadata:
      name: shop-kmip
      namespace: default
      uid: 8f6b3089-2323-4be4-bd3d-2a42406443e2
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:connectionSecret': {'f:name': {}}, 'f:kmsReference': {'f:name': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kmips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-kms': {}, 'f:arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '484'
      finalizers: [metacontroller.io/compositecontroller-kmips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"KMS","namespace":"default","name":"shop-kms","uid":"cb9bbf48-1272-47af-9098-40a81b2e4f1e","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:46.744Z 8f6b3089-2323-4be4-bd3d-2a42406443e2', arubacloud.com/resource-tenant: ARU-000001 8f6b3089-2323-4be4-bd3d-2a42406443e2, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 8f6b3089-2323-4be4-bd3d-2a42406443e2', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Security/kms/19c78df48f4ff31e78de5857/kmip 8f6b3089-2323-4be4-bd3d-2a42406443e2, arubacloud.com/resource-account: 654c2dacc8d7 8f6b3089-2323-4be4-bd3d-2a42406443e2, arubacloud.com/created-id: d3fbf47a7e5b1e7f9ca5499d 8f6b3089-2323-4be4-bd3d-2a42406443e2}
      labels: {arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6: 'true', arubacloud.com/owner-kms: cb9bbf48-1272-47af-9098-40a81b2e4f1e}
    spec:
      tenant: ARU-000001
      kmsReference: {name: shop-kms}
      connectionSecret: {name: shop-kmip}
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectID: 4da5e709d4713d60c8a70639
      kmsID: 19c78df48f4ff31e78de5857
      account: 654c2dacc8d7
      resourceID: d3fbf47a7e5b1e7f9ca5499d
      origin: Created
      boundReferences: [kmsReference default/shop-kms 19c78df48f4ff31e78de5857, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 44136fa355b3
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: CertificateAvailable
      connection: {names: [shop-kmip], version: 2d1b8b3d-4a8a-4fcf-93d6-7e676fd9d4e0/483, source: 'd3fbf47a7e5b1e7f9ca5499d/2027-01-05T17:15:46.844387Z', time: '2027-01-05T17:15:47Z'}
  kmses.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KMS
    metadata:
      name: shop-kms
      namespace: default
      uid: cb9bbf48-1272-47af-9098-40a81b2e4f1e
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kmses.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '350'
      finalizers: [metacontroller.io/compositecontroller-kmses.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"0de241cd-f7b8-4346-8a56-397964f426f6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:45.626Z cb9bbf48-1272-47af-9098-40a81b2e4f1e', arubacloud.com/resource-tenant: ARU-000001 cb9bbf48-1272-47af-9098-40a81b2e4f1e, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed cb9bbf48-1272-47af-9098-40a81b2e4f1e', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Security/kms cb9bbf48-1272-47af-9098-40a81b2e4f1e, arubacloud.com/resource-account: 654c2dacc8d7 cb9bbf48-1272-47af-9098-40a81b2e4f1e, arubacloud.com/created-id: 19c78df48f4ff31e78de5857 cb9bbf48-1272-47af-9098-40a81b2e4f1e}
      labels: {arubacloud.com/owner-project: 0de241cd-f7b8-4346-8a56-397964f426f6}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      billingPeriod: Hour
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 19c78df48f4ff31e78de5857
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: fa5fd1b46889
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
  kmskeys.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KMSKey
    metadata:
      name: shop-kmskey
      namespace: default
      uid: bc0c271a-0f1b-4554-94f3-f38df4b25b57
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:algorithm': {}, 'f:kmsReference': {'f:name': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kmskeys.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-kms': {}, 'f:arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '414'
      finalizers: [metacontroller.io/compositecontroller-kmskeys.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"KMS","namespace":"default","name":"shop-kms","uid":"cb9bbf48-1272-47af-9098-40a81b2e4f1e","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:46.660Z bc0c271a-0f1b-4554-94f3-f38df4b25b57', arubacloud.com/resource-tenant: ARU-000001 bc0c271a-0f1b-4554-94f3-f38df4b25b57, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed bc0c271a-0f1b-4554-94f3-f38df4b25b57', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Security/kms/19c78df48f4ff31e78de5857/keys bc0c271a-0f1b-4554-94f3-f38df4b25b57, arubacloud.com/resource-account: 654c2dacc8d7 bc0c271a-0f1b-4554-94f3-f38df4b25b57, arubacloud.com/created-id: 66194cb1d71037d1b83e90ec bc0c271a-0f1b-4554-94f3-f38df4b25b57}
      labels: {arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6: 'true', arubacloud.com/owner-kms: cb9bbf48-1272-47af-9098-40a81b2e4f1e}
    spec:
      tenant: ARU-000001
      kmsReference: {name: shop-kms}
      algorithm: Aes
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectID: 4da5e709d4713d60c8a70639
      kmsID: 19c78df48f4ff31e78de5857
      account: 654c2dacc8d7
      resourceID: 66194cb1d71037d1b83e90ec
      origin: Created
      boundReferences: [kmsReference default/shop-kms 19c78df48f4ff31e78de5857, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 9b0d7c690fd3
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: f03bfe56-a79f-4086-9b97-57664df9ec83
      creationTimestamp: '2027-01-05T17:15:43Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 4141ca16-13c6-41d1-9aad-5f090b0817ed
      creationTimestamp: '2027-01-05T17:15:43Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: de6fb4ca-5c5b-42b5-8e3c-793211aa3ffe
      creationTimestamp: '2027-01-05T17:15:43Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 0de241cd-f7b8-4346-8a56-397964f426f6
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:45Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '238'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:15:44.944Z 0de241cd-f7b8-4346-8a56-397964f426f6', arubacloud.com/resource-tenant: ARU-000001 0de241cd-f7b8-4346-8a56-397964f426f6, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 0de241cd-f7b8-4346-8a56-397964f426f6', arubacloud.com/resource-path: /projects 0de241cd-f7b8-4346-8a56-397964f426f6, arubacloud.com/resource-account: 654c2dacc8d7 0de241cd-f7b8-4346-8a56-397964f426f6, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 0de241cd-f7b8-4346-8a56-397964f426f6}
    spec:
      tenant: ARU-000001
      description: Web shop, production
      tags: [shop, production]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: a7bacd68a612
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
  scheduledjobs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ScheduledJob
    metadata:
      name: shop-scheduledjob
      namespace: default
      uid: 55051a75-cd3a-45b7-a341-0adfc7c87004
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:action': {}, 'f:cron': {}, 'f:enabled': {}, 'f:region': {}, 'f:serverReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:until': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-scheduledjobs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-rspjaenz-e6cb3726-804c-4174-86e6-0d6b3116bb78': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:49Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '544'
      finalizers: [metacontroller.io/compositecontroller-scheduledjobs.arubacloud.com]
      labels: {arubacloud.com/uses-rspjaenz-e6cb3726-804c-4174-86e6-0d6b3116bb78: 'true', arubacloud.com/owner-project: 0de241cd-f7b8-4346-8a56-397964f426f6}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"0de241cd-f7b8-4346-8a56-397964f426f6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:48.939Z 55051a75-cd3a-45b7-a341-0adfc7c87004', arubacloud.com/resource-tenant: ARU-000001 55051a75-cd3a-45b7-a341-0adfc7c87004, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 55051a75-cd3a-45b7-a341-0adfc7c87004', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Schedule/jobs 55051a75-cd3a-45b7-a341-0adfc7c87004, arubacloud.com/resource-account: 654c2dacc8d7 55051a75-cd3a-45b7-a341-0adfc7c87004, arubacloud.com/requested: 0f4bc8055bb6 55051a75-cd3a-45b7-a341-0adfc7c87004, arubacloud.com/created-id: 79fdef7c42930b33a81ad477 55051a75-cd3a-45b7-a341-0adfc7c87004}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:49Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:49Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:49Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 79fdef7c42930b33a81ad477
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 970143d2768d
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
      nextExecution: '2027-01-05T20:00:00Z'
      serverID: ded733e8b421eaeb534097ca
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-password
      namespace: default
      uid: ead87610-394b-46f2-94b5-0edcda118373
      creationTimestamp: '2027-01-05T17:15:44Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:type': {}}}]
      resourceVersion: '63'
    type: arubacloud.com/password
    data:
      password: Q2FuYXJ5LTEtd29yZA==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-vpn
      namespace: default
      uid: 067e3cbb-90b0-491d-be5d-93aeae867d2e
      creationTimestamp: '2027-01-05T17:15:44Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:type': {}}}]
      resourceVersion: '64'
    type: arubacloud.com/password
    data:
      password: Q2FuYXJ5LTEtd29yZA==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-kmip
      namespace: default
      ownerReferences: [{apiVersion: arubacloud.com/v1alpha1, kind: KMIP, name: shop-kmip, uid: 8f6b3089-2323-4be4-bd3d-2a42406443e2, controller: true}]
      uid: 2d1b8b3d-4a8a-4fcf-93d6-7e676fd9d4e0
      creationTimestamp: '2027-01-05T17:15:47Z'
      managedFields: [{manager: aruba-cloud-operator, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:tls.crt': {}, 'f:tls.key': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"8f6b3089-2323-4be4-bd3d-2a42406443e2"}': {.: {}, 'f:apiVersion': {}, 'f:controller': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '483'
    type: arubacloud.com/connection
    data:
      tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCmMybHRkV3hoZEdWa0lHSmhaak00T1RkaE0yVTNNR1l4Tm1FMU5UUTROVGd5TW1SbE1XSXpOekpoCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
      tls.key: LS0tLS1CRUdJTiBTSU1VTEFURUQgS0VZLS0tLS0KYzJsdGRXeGhkR1ZrSUdKaFpqTTRPVGRoTTJVM01HWXhObUUxTlRRNE5UZ3lNbVJsTVdJek56SmgKLS0tLS1FTkQgU0lNVUxBVEVEIEtFWS0tLS0tCg==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-kubeconfig
      namespace: default
      ownerReferences: [{apiVersion: arubacloud.com/v1alpha1, kind: KaaS, name: shop-kaas, uid: 5281aae1-4189-4b7a-8fd9-e266b0aa15b9, controller: true}]
      uid: e5ca7416-76b0-4f43-a8a8-721af241f039
      creationTimestamp: '2027-01-05T17:15:48Z'
      managedFields: [{manager: aruba-cloud-operator, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:48Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:value': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"5281aae1-4189-4b7a-8fd9-e266b0aa15b9"}': {.: {}, 'f:apiVersion': {}, 'f:controller': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '497'
    type: arubacloud.com/connection
    data:
      value: ewogICJhcGlWZXJzaW9uIjogInYxIiwKICAia2luZCI6ICJDb25maWciLAogICJjbHVzdGVycyI6IFsKICAgIHsKICAgICAgIm5hbWUiOiAic2hvcC1rYWFzIiwKICAgICAgImNsdXN0ZXIiOiB7CiAgICAgICAgInNlcnZlciI6ICJodHRwczovL2VhYzFjMTRmMzBlOWM1Y2MxMDFmYmNjYy5rYWFzLmludmFsaWQ6NjQ0MyIKICAgICAgfQogICAgfQogIF0sCiAgInVzZXJzIjogWwogICAgewogICAgICAibmFtZSI6ICJhZG1pbiIsCiAgICAgICJ1c2VyIjogewogICAgICAgICJ0b2tlbiI6ICIxNzU5ZWRjMzcyYWUyMjQ0OGIwMTYzYzFjZDlkMmI3ZCIKICAgICAgfQogICAgfQogIF0sCiAgImNvbnRleHRzIjogWwogICAgewogICAgICAibmFtZSI6ICJzaG9wLWthYXMiLAogICAgICAiY29udGV4dCI6IHsKICAgICAgICAiY2x1c3RlciI6ICJzaG9wLWthYXMiLAogICAgICAgICJ1c2VyIjogImFkbWluIgogICAgICB9CiAgICB9CiAgXSwKICAiY3VycmVudC1jb250ZXh0IjogInNob3Ata2FhcyIKfQo=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-database
      namespace: default
      ownerReferences: [{apiVersion: arubacloud.com/v1alpha1, kind: DBaaSGrant, name: shop-dbaasgrant, uid: 39d5f1ca-8409-48ec-80ed-4db6db73044d, controller: true}]
      uid: be53c39e-cdcb-4f2d-b7c0-6e6c932057a7
      creationTimestamp: '2027-01-05T17:15:50Z'
      managedFields: [{manager: aruba-cloud-operator, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:50Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:database': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:publicHost': {}, 'f:username': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"39d5f1ca-8409-48ec-80ed-4db6db73044d"}': {.: {}, 'f:apiVersion': {}, 'f:controller': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '564'
    type: arubacloud.com/connection
    data:
      host: MTAuMjAuMS4xMQ==
      publicHost: MjAzLjAuMTEzLjE=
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
      uid: 647717bd-71a2-4328-a501-0e9cfac31827
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6': {}}}}}]
      resourceVersion: '406'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-net","uid":"62103174-b18b-462c-b293-e4d317c2999a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:46.279Z 647717bd-71a2-4328-a501-0e9cfac31827', arubacloud.com/resource-tenant: ARU-000001 647717bd-71a2-4328-a501-0e9cfac31827, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 647717bd-71a2-4328-a501-0e9cfac31827', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e87a1613e443df789558867f/securityGroups 647717bd-71a2-4328-a501-0e9cfac31827, arubacloud.com/resource-account: 654c2dacc8d7 647717bd-71a2-4328-a501-0e9cfac31827, arubacloud.com/created-id: dd84f39e71545a137a1d5006 647717bd-71a2-4328-a501-0e9cfac31827}
      labels: {arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6: 'true', arubacloud.com/owner-vpc: 62103174-b18b-462c-b293-e4d317c2999a}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      vpcReference: {name: shop-net}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e87a1613e443df789558867f
      account: 654c2dacc8d7
      resourceID: dd84f39e71545a137a1d5006
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-net e87a1613e443df789558867f]
      appliedSpec: 57f542efd378
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
  securityrules.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: shop-https-in
      namespace: default
      uid: a5f6177b-3c76-451d-ab28-42ae48f03df1
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:target': {'f:type': {}, 'f:value': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6': {}, 'f:arubacloud.com/uses-oviktxnp-62103174-b18b-462c-b293-e4d317c2999a': {}}}}}]
      resourceVersion: '486'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop-web","uid":"647717bd-71a2-4328-a501-0e9cfac31827","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:47.516Z a5f6177b-3c76-451d-ab28-42ae48f03df1', arubacloud.com/resource-tenant: ARU-000001 a5f6177b-3c76-451d-ab28-42ae48f03df1, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed a5f6177b-3c76-451d-ab28-42ae48f03df1', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e87a1613e443df789558867f/securityGroups/dd84f39e71545a137a1d5006/securityRules a5f6177b-3c76-451d-ab28-42ae48f03df1, arubacloud.com/resource-account: 654c2dacc8d7 a5f6177b-3c76-451d-ab28-42ae48f03df1, arubacloud.com/requested: 2c02d66a3b3d a5f6177b-3c76-451d-ab28-42ae48f03df1, arubacloud.com/created-id: 1beb37117d41e602eece328b a5f6177b-3c76-451d-ab28-42ae48f03df1}
      labels: {arubacloud.com/owner-securitygroup: 647717bd-71a2-4328-a501-0e9cfac31827, arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6: 'true', arubacloud.com/uses-oviktxnp-62103174-b18b-462c-b293-e4d317c2999a: 'true'}
    spec:
      protocol: TCP
      port: '443'
      direction: Ingress
      target: {type: Ip, value: 0.0.0.0/0}
      securityGroupReference: {name: shop-web}
      region: ITBG-Bergamo
    status:
      observedGeneration: 1
      vpcReference: {name: shop-net, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e87a1613e443df789558867f
      securityGroupID: dd84f39e71545a137a1d5006
      account: 654c2dacc8d7
      resourceID: 1beb37117d41e602eece328b
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web dd84f39e71545a137a1d5006, vpcReference default/shop-net e87a1613e443df789558867f]
      appliedSpec: 5222ed56a2b5
      hiddenFields: [tags]
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: shop-securityrule
      namespace: default
      uid: 744a64d0-c72c-450a-8327-316d3999d67c
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:tags': {}, 'f:target': {'f:type': {}, 'f:value': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6': {}, 'f:arubacloud.com/uses-oviktxnp-62103174-b18b-462c-b293-e4d317c2999a': {}}}}}]
      resourceVersion: '485'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop-web","uid":"647717bd-71a2-4328-a501-0e9cfac31827","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:47.514Z 744a64d0-c72c-450a-8327-316d3999d67c', arubacloud.com/resource-tenant: ARU-000001 744a64d0-c72c-450a-8327-316d3999d67c, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 744a64d0-c72c-450a-8327-316d3999d67c', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e87a1613e443df789558867f/securityGroups/dd84f39e71545a137a1d5006/securityRules 744a64d0-c72c-450a-8327-316d3999d67c, arubacloud.com/resource-account: 654c2dacc8d7 744a64d0-c72c-450a-8327-316d3999d67c, arubacloud.com/requested: 4256a5f20b59 744a64d0-c72c-450a-8327-316d3999d67c, arubacloud.com/created-id: ff7b118e820865d6e005b860 744a64d0-c72c-450a-8327-316d3999d67c}
      labels: {arubacloud.com/owner-securitygroup: 647717bd-71a2-4328-a501-0e9cfac31827, arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6: 'true', arubacloud.com/uses-oviktxnp-62103174-b18b-462c-b293-e4d317c2999a: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e87a1613e443df789558867f
      securityGroupID: dd84f39e71545a137a1d5006
      account: 654c2dacc8d7
      resourceID: ff7b118e820865d6e005b860
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web dd84f39e71545a137a1d5006, vpcReference default/shop-net e87a1613e443df789558867f]
      appliedSpec: 029a643221c7
      hiddenFields: [tags]
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: shop-traffic-out
      namespace: default
      uid: 0973d510-4a6c-488e-9676-2e05e33992f0
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:target': {'f:type': {}, 'f:value': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6': {}, 'f:arubacloud.com/uses-oviktxnp-62103174-b18b-462c-b293-e4d317c2999a': {}}}}}]
      resourceVersion: '487'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop-web","uid":"647717bd-71a2-4328-a501-0e9cfac31827","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:47.517Z 0973d510-4a6c-488e-9676-2e05e33992f0', arubacloud.com/resource-tenant: ARU-000001 0973d510-4a6c-488e-9676-2e05e33992f0, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 0973d510-4a6c-488e-9676-2e05e33992f0', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e87a1613e443df789558867f/securityGroups/dd84f39e71545a137a1d5006/securityRules 0973d510-4a6c-488e-9676-2e05e33992f0, arubacloud.com/resource-account: 654c2dacc8d7 0973d510-4a6c-488e-9676-2e05e33992f0, arubacloud.com/requested: 5c734d16d28d 0973d510-4a6c-488e-9676-2e05e33992f0, arubacloud.com/created-id: 4a84eb038d1fd9b74d2b9deb 0973d510-4a6c-488e-9676-2e05e33992f0}
      labels: {arubacloud.com/owner-securitygroup: 647717bd-71a2-4328-a501-0e9cfac31827, arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6: 'true', arubacloud.com/uses-oviktxnp-62103174-b18b-462c-b293-e4d317c2999a: 'true'}
    spec:
      protocol: ALL
      port: ALL
      direction: Egress
      target: {type: Ip, value: 0.0.0.0/0}
      securityGroupReference: {name: shop-web}
      region: ITBG-Bergamo
    status:
      observedGeneration: 1
      vpcReference: {name: shop-net, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e87a1613e443df789558867f
      securityGroupID: dd84f39e71545a137a1d5006
      account: 654c2dacc8d7
      resourceID: 4a84eb038d1fd9b74d2b9deb
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web dd84f39e71545a137a1d5006, vpcReference default/shop-net e87a1613e443df789558867f]
      appliedSpec: 94407b64c132
      hiddenFields: [tags]
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
  snapshots.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Snapshot
    metadata:
      name: shop-snapshot
      namespace: default
      uid: 85f26463-8482-4b71-8203-b26649be0946
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-snapshots.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-qfavjqtc-ab22ecf4-09d0-4743-abbe-ddfde4768dbe': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '428'
      finalizers: [metacontroller.io/compositecontroller-snapshots.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"0de241cd-f7b8-4346-8a56-397964f426f6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:46.644Z 85f26463-8482-4b71-8203-b26649be0946', arubacloud.com/resource-tenant: ARU-000001 85f26463-8482-4b71-8203-b26649be0946, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 85f26463-8482-4b71-8203-b26649be0946', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/snapshots 85f26463-8482-4b71-8203-b26649be0946, arubacloud.com/resource-account: 654c2dacc8d7 85f26463-8482-4b71-8203-b26649be0946, arubacloud.com/created-id: 17e0aa3c03983ca8ea7e9d49 85f26463-8482-4b71-8203-b26649be0946}
      labels: {arubacloud.com/uses-qfavjqtc-ab22ecf4-09d0-4743-abbe-ddfde4768dbe: 'true', arubacloud.com/owner-project: 0de241cd-f7b8-4346-8a56-397964f426f6}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      volumeReference: {name: shop-web1-data}
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 17e0aa3c03983ca8ea7e9d49
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, volumeReference default/shop-web1-data cca5a5a19e4d6e3c1846d424]
      appliedSpec: bf791dcdd180
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
      volumeName: shop-web1-data
      sizeGB: 20
      creationTime: '2027-01-05T17:15:46Z'
      volumeID: cca5a5a19e4d6e3c1846d424
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop-front
      namespace: default
      uid: 9f4d3fb7-d4a9-4466-a07a-74bd139c5b45
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:dns': {}, 'f:enabled': {}, 'f:range': {'f:count': {}, 'f:start': {}}, 'f:routes': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6': {}}}}}]
      resourceVersion: '407'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-net","uid":"62103174-b18b-462c-b293-e4d317c2999a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:46.101Z 9f4d3fb7-d4a9-4466-a07a-74bd139c5b45', arubacloud.com/resource-tenant: ARU-000001 9f4d3fb7-d4a9-4466-a07a-74bd139c5b45, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 9f4d3fb7-d4a9-4466-a07a-74bd139c5b45', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e87a1613e443df789558867f/subnets 9f4d3fb7-d4a9-4466-a07a-74bd139c5b45, arubacloud.com/resource-account: 654c2dacc8d7 9f4d3fb7-d4a9-4466-a07a-74bd139c5b45, arubacloud.com/created-id: 8d723104f77383c13458a748 9f4d3fb7-d4a9-4466-a07a-74bd139c5b45}
      labels: {arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6: 'true', arubacloud.com/owner-vpc: 62103174-b18b-462c-b293-e4d317c2999a}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e87a1613e443df789558867f
      account: 654c2dacc8d7
      resourceID: 8d723104f77383c13458a748
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-net e87a1613e443df789558867f]
      appliedSpec: 0040dd9adac3
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
      cidr: 10.20.1.0/24
      gateway: 10.20.1.1
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop-tools
      namespace: default
      uid: 9942416f-0b07-41db-a4f9-c332cb0607ea
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:region': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '413'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-tools","uid":"4e8341b5-3402-44aa-930d-3808be37a621","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:46.464Z 9942416f-0b07-41db-a4f9-c332cb0607ea', arubacloud.com/resource-tenant: ARU-000001 9942416f-0b07-41db-a4f9-c332cb0607ea, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 9942416f-0b07-41db-a4f9-c332cb0607ea', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/subnets 9942416f-0b07-41db-a4f9-c332cb0607ea, arubacloud.com/resource-account: 654c2dacc8d7 9942416f-0b07-41db-a4f9-c332cb0607ea, arubacloud.com/created-id: 0ff18e0242af9fc385776e9a 9942416f-0b07-41db-a4f9-c332cb0607ea}
      labels: {arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6: 'true', arubacloud.com/owner-vpc: 4e8341b5-3402-44aa-930d-3808be37a621}
    spec:
      cidr: 10.30.1.0/24
      vpcReference: {name: shop-tools}
      region: ITBG-Bergamo
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      account: 654c2dacc8d7
      resourceID: 0ff18e0242af9fc385776e9a
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-tools 23a7711a8133287637ebdcd9]
      appliedSpec: 005fa139eff7
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
      cidr: 10.30.1.0/24
      gateway: 10.30.1.1
  volumerestores.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VolumeRestore
    metadata:
      name: shop-volumerestore
      namespace: default
      uid: 5ce7f1f1-2821-492f-a16c-f39cb6c6289a
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:backupReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-volumerestores.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-backup': {}, 'f:arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6': {}, 'f:arubacloud.com/uses-tbfcpnpn-b261dc59-314c-436a-88da-ce25ea64b63a': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '510'
      finalizers: [metacontroller.io/compositecontroller-volumerestores.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Backup","namespace":"default","name":"shop-backup","uid":"7e860a72-48b0-4ada-9f72-dc2f93239b22","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:47.597Z 5ce7f1f1-2821-492f-a16c-f39cb6c6289a', arubacloud.com/resource-tenant: ARU-000001 5ce7f1f1-2821-492f-a16c-f39cb6c6289a, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 5ce7f1f1-2821-492f-a16c-f39cb6c6289a', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/backups/8c778ea6eb2083e6ce164dba/restores 5ce7f1f1-2821-492f-a16c-f39cb6c6289a, arubacloud.com/resource-account: 654c2dacc8d7 5ce7f1f1-2821-492f-a16c-f39cb6c6289a, arubacloud.com/created-id: f6be1f723405095c8a5006c1 5ce7f1f1-2821-492f-a16c-f39cb6c6289a}
      labels: {arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6: 'true', arubacloud.com/uses-tbfcpnpn-b261dc59-314c-436a-88da-ce25ea64b63a: 'true', arubacloud.com/owner-backup: 7e860a72-48b0-4ada-9f72-dc2f93239b22}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectID: 4da5e709d4713d60c8a70639
      backupID: 8c778ea6eb2083e6ce164dba
      account: 654c2dacc8d7
      resourceID: f6be1f723405095c8a5006c1
      origin: Created
      boundReferences: [backupReference default/shop-backup 8c778ea6eb2083e6ce164dba, projectReference default/shop-prod 4da5e709d4713d60c8a70639, volumeReference default/shop-scratch 5487ce1eaf19922ad9b8a714]
      appliedSpec: 7b85b5a61c12
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
      volumeID: 5487ce1eaf19922ad9b8a714
  vpcpeeringroutes.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPCPeeringRoute
    metadata:
      name: shop-vpcpeeringroute
      namespace: default
      uid: 6d0a2125-9559-4390-a255-8f681112169c
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:localSubnetReference': {'f:name': {}}, 'f:peeringReference': {'f:name': {}}, 'f:region': {}, 'f:remoteSubnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcpeeringroutes.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpcpeering': {}, 'f:arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6': {}, 'f:arubacloud.com/uses-oviktxnp-62103174-b18b-462c-b293-e4d317c2999a': {}, 'f:arubacloud.com/uses-rgwnjaab-9942416f-0b07-41db-a4f9-c332cb0607ea': {}, 'f:arubacloud.com/uses-ylskvjit-9f4d3fb7-d4a9-4466-a07a-74bd139c5b45': {}}}}}]
      resourceVersion: '488'
      finalizers: [metacontroller.io/compositecontroller-vpcpeeringroutes.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPCPeering","namespace":"default","name":"shop-peering","uid":"ba35cd25-63ab-4e56-be35-e76ad6a21d41","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:47.541Z 6d0a2125-9559-4390-a255-8f681112169c', arubacloud.com/resource-tenant: ARU-000001 6d0a2125-9559-4390-a255-8f681112169c, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 6d0a2125-9559-4390-a255-8f681112169c', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e87a1613e443df789558867f/vpcPeerings/50f244556f25e2a25a921187/vpcPeeringRoutes 6d0a2125-9559-4390-a255-8f681112169c, arubacloud.com/resource-account: 654c2dacc8d7 6d0a2125-9559-4390-a255-8f681112169c, arubacloud.com/created-id: 8c25166a1ff39849b4e1357d 6d0a2125-9559-4390-a255-8f681112169c}
      labels: {arubacloud.com/uses-oviktxnp-62103174-b18b-462c-b293-e4d317c2999a: 'true', arubacloud.com/uses-rgwnjaab-9942416f-0b07-41db-a4f9-c332cb0607ea: 'true', arubacloud.com/uses-ylskvjit-9f4d3fb7-d4a9-4466-a07a-74bd139c5b45: 'true', arubacloud.com/owner-vpcpeering: ba35cd25-63ab-4e56-be35-e76ad6a21d41, arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e87a1613e443df789558867f
      peeringID: 50f244556f25e2a25a921187
      account: 654c2dacc8d7
      resourceID: 8c25166a1ff39849b4e1357d
      origin: Created
      boundReferences: [localSubnetReference default/shop-front 8d723104f77383c13458a748, peeringReference default/shop-peering 50f244556f25e2a25a921187, projectReference default/shop-prod 4da5e709d4713d60c8a70639, remoteSubnetReference default/shop-tools 0ff18e0242af9fc385776e9a, vpcReference default/shop-net e87a1613e443df789558867f]
      appliedSpec: c149c5665c24
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
      localCIDR: 10.20.1.0/24
      remoteCIDR: 10.30.1.0/24
      localSubnetID: 8d723104f77383c13458a748
      remoteSubnetID: 0ff18e0242af9fc385776e9a
  vpcpeerings.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPCPeering
    metadata:
      name: shop-peering
      namespace: default
      uid: ba35cd25-63ab-4e56-be35-e76ad6a21d41
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:remoteVpcReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcpeerings.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6': {}, 'f:arubacloud.com/uses-laskiefe-4e8341b5-3402-44aa-930d-3808be37a621': {}}}}}]
      resourceVersion: '383'
      finalizers: [metacontroller.io/compositecontroller-vpcpeerings.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-net","uid":"62103174-b18b-462c-b293-e4d317c2999a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:46.101Z ba35cd25-63ab-4e56-be35-e76ad6a21d41', arubacloud.com/resource-tenant: ARU-000001 ba35cd25-63ab-4e56-be35-e76ad6a21d41, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed ba35cd25-63ab-4e56-be35-e76ad6a21d41', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e87a1613e443df789558867f/vpcPeerings ba35cd25-63ab-4e56-be35-e76ad6a21d41, arubacloud.com/resource-account: 654c2dacc8d7 ba35cd25-63ab-4e56-be35-e76ad6a21d41, arubacloud.com/created-id: 50f244556f25e2a25a921187 ba35cd25-63ab-4e56-be35-e76ad6a21d41}
      labels: {arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6: 'true', arubacloud.com/uses-laskiefe-4e8341b5-3402-44aa-930d-3808be37a621: 'true', arubacloud.com/owner-vpc: 62103174-b18b-462c-b293-e4d317c2999a}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e87a1613e443df789558867f
      account: 654c2dacc8d7
      resourceID: 50f244556f25e2a25a921187
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, remoteVpcReference default/shop-tools 23a7711a8133287637ebdcd9, vpcReference default/shop-net e87a1613e443df789558867f]
      appliedSpec: cb9ddbc66e09
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
      remoteVpcID: 23a7711a8133287637ebdcd9
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop-net
      namespace: default
      uid: 62103174-b18b-462c-b293-e4d317c2999a
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:45Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '303'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"0de241cd-f7b8-4346-8a56-397964f426f6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:45.215Z 62103174-b18b-462c-b293-e4d317c2999a', arubacloud.com/resource-tenant: ARU-000001 62103174-b18b-462c-b293-e4d317c2999a, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 62103174-b18b-462c-b293-e4d317c2999a', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs 62103174-b18b-462c-b293-e4d317c2999a, arubacloud.com/resource-account: 654c2dacc8d7 62103174-b18b-462c-b293-e4d317c2999a, arubacloud.com/created-id: e87a1613e443df789558867f 62103174-b18b-462c-b293-e4d317c2999a}
      labels: {arubacloud.com/owner-project: 0de241cd-f7b8-4346-8a56-397964f426f6}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 57f542efd378
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop-tools
      namespace: default
      uid: 4e8341b5-3402-44aa-930d-3808be37a621
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:45Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '334'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"0de241cd-f7b8-4346-8a56-397964f426f6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:45.215Z 4e8341b5-3402-44aa-930d-3808be37a621', arubacloud.com/resource-tenant: ARU-000001 4e8341b5-3402-44aa-930d-3808be37a621, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 4e8341b5-3402-44aa-930d-3808be37a621', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs 4e8341b5-3402-44aa-930d-3808be37a621, arubacloud.com/resource-account: 654c2dacc8d7 4e8341b5-3402-44aa-930d-3808be37a621, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 4e8341b5-3402-44aa-930d-3808be37a621}
      labels: {arubacloud.com/owner-project: 0de241cd-f7b8-4346-8a56-397964f426f6}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: efc3b6e4b089
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
  vpnroutes.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPNRoute
    metadata:
      name: shop-vpnroute
      namespace: default
      uid: be61491c-52cb-48cc-890d-d17c36dad55a
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:remoteCIDR': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:tunnelReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpnroutes.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpntunnel': {}, 'f:arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6': {}, 'f:arubacloud.com/uses-ylskvjit-9f4d3fb7-d4a9-4466-a07a-74bd139c5b45': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '500'
      finalizers: [metacontroller.io/compositecontroller-vpnroutes.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPNTunnel","namespace":"default","name":"shop-office","uid":"73dcecfd-8780-4c4d-8e45-52e3fc951c5c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:47.968Z be61491c-52cb-48cc-890d-d17c36dad55a', arubacloud.com/resource-tenant: ARU-000001 be61491c-52cb-48cc-890d-d17c36dad55a, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed be61491c-52cb-48cc-890d-d17c36dad55a', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpnTunnels/c8f8e3d0d3290a4cb5d32b16/vpnRoutes be61491c-52cb-48cc-890d-d17c36dad55a, arubacloud.com/resource-account: 654c2dacc8d7 be61491c-52cb-48cc-890d-d17c36dad55a, arubacloud.com/created-id: 8c1745a79a6a5f92cca74147 be61491c-52cb-48cc-890d-d17c36dad55a}
      labels: {arubacloud.com/uses-ylskvjit-9f4d3fb7-d4a9-4466-a07a-74bd139c5b45: 'true', arubacloud.com/owner-vpntunnel: 73dcecfd-8780-4c4d-8e45-52e3fc951c5c, arubacloud.com/uses-blgxgevp-0de241cd-f7b8-4346-8a56-397964f426f6: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:48Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:44Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      tunnelID: c8f8e3d0d3290a4cb5d32b16
      account: 654c2dacc8d7
      resourceID: 8c1745a79a6a5f92cca74147
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, subnetReference default/shop-front 8d723104f77383c13458a748, tunnelReference default/shop-office c8f8e3d0d3290a4cb5d32b16]
      appliedSpec: 70c37d12db7e
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
      localCIDR: 10.20.1.0/24
      subnetID: 8d723104f77383c13458a748
  vpntunnels.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPNTunnel
    metadata:
      name: shop-office
      namespace: default
      uid: 73dcecfd-8780-4c4d-8e45-52e3fc951c5c
      creationTimestamp: '2027-01-05T17:15:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:cidr': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:esp': {'f:pfs': {}}, 'f:ike': {'f:dhGroup': {}}, 'f:peerAddress': {}, 'f:psk': {'f:cloudSite': {}, 'f:onPremSite': {}, 'f:secretFrom': {'f:secretKeyRef': {'f:key': {}, 'f:name': {}}}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpntunnels.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-oviktxnp-62103174-b18b-462c-b293-e4d317c2999a': {}, 'f:arubacloud.com/uses-rvtncikk-e1ca815c-0de8-4c5e-8f66-7d0c03180b34': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '479'
      finalizers: [metacontroller.io/compositecontroller-vpntunnels.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"0de241cd-f7b8-4346-8a56-397964f426f6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:46.675Z 73dcecfd-8780-4c4d-8e45-52e3fc951c5c', arubacloud.com/resource-tenant: ARU-000001 73dcecfd-8780-4c4d-8e45-52e3fc951c5c, arubacloud.com/installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed 73dcecfd-8780-4c4d-8e45-52e3fc951c5c', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpnTunnels 73dcecfd-8780-4c4d-8e45-52e3fc951c5c, arubacloud.com/resource-account: 654c2dacc8d7 73dcecfd-8780-4c4d-8e45-52e3fc951c5c, arubacloud.com/created-id: c8f8e3d0d3290a4cb5d32b16 73dcecfd-8780-4c4d-8e45-52e3fc951c5c}
      labels: {arubacloud.com/uses-oviktxnp-62103174-b18b-462c-b293-e4d317c2999a: 'true', arubacloud.com/uses-rvtncikk-e1ca815c-0de8-4c5e-8f66-7d0c03180b34: 'true', arubacloud.com/owner-project: 0de241cd-f7b8-4346-8a56-397964f426f6}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:46Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:47Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:45Z'}]
      seenSecret: 067e3cbb-90b0-491d-be5d-93aeae867d2e/64/password
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: c8f8e3d0d3290a4cb5d32b16
      origin: Created
      boundReferences: [elasticIPReference default/shop-vpn c17c627923c6612f48268673, projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-net e87a1613e443df789558867f]
      sentSecret: 067e3cbb-90b0-491d-be5d-93aeae867d2e/64/password
      secretDigest: 381670fd09f70956:7be1d371bc3f43e5f10a4ca9
      appliedSpec: 46d5131ec44c
      installation: '- 4141ca16-13c6-41d1-9aad-5f090b0817ed'
      cloudState: Active
      publicIP: 203.0.113.2
      vpcID: e87a1613e443df789558867f
      elasticIPID: c17c627923c6612f48268673
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop-prod
    owner: aruba-local
    created: 2027-01-05 17:15:44.967775+00:00
    properties:
      description: Web shop, production
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - shop
    - production
    - k8s-j4fqm7ygd37sszjn
    state: Active
    since: 2027-01-05 17:15:44.967810+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:44.967808+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: shop-db-ip
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:45.139553+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-mzofikwujtdha5tj
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:15:47.391895+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:15:45.439574+00:00
    disabled_for: []
    revision: 1
    links:
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
  - kind: VPC
    id: e87a1613e443df789558867f
    name: shop-net
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:45.225276+00:00
    properties:
      default: false
    tags:
    - shop
    - k8s-fakqqcx5zvnq6fpl
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:45.625303+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:45.225302+00:00
    disabled_for: []
    revision: 1
    links:
      c8f8e3d0d3290a4cb5d32b16: {$resource: c8f8e3d0d3290a4cb5d32b16}
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
      eac1c14f30e9c5cc101fbccc: {$resource: eac1c14f30e9c5cc101fbccc}
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
      e5eeac76148b2758d7ab7928: {$resource: e5eeac76148b2758d7ab7928}
  - kind: VPC
    id: 23a7711a8133287637ebdcd9
    name: shop-tools
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:45.246212+00:00
    properties:
      default: false
    tags:
    - k8s-6ximqjf6xicwy3ik
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:45.646239+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:45.246238+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: c17c627923c6612f48268673
    name: shop-vpn
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:45.340598+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-y4krgj7moa7ci3xr
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:15:46.708731+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:15:45.640630+00:00
    disabled_for: []
    revision: 1
    links:
      c8f8e3d0d3290a4cb5d32b16: {$resource: c8f8e3d0d3290a4cb5d32b16}
  - kind: BlockStorage
    id: cca5a5a19e4d6e3c1846d424
    name: shop-web1-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:45.575208+00:00
    properties:
      sizeGb: 20
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - k8s-fjwwqyyjl36z5loa
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:15:48.535247+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:15:48.135246+00:00
    disabled_for: []
    revision: 1
    links:
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
  - kind: BlockStorage
    id: e8e5216afcbd04c340212ef7
    name: shop-web1-boot
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:45.578961+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: true
      image: LU24-001
    tags:
    - shop
    - k8s-clgy5zhcyiy65rs4
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:15:47.145340+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:15:46.178988+00:00
    disabled_for: []
    revision: 1
    links:
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
    hidden:
      booted: true
  - kind: KeyPair
    id: b4862b21fb97d43588561712
    name: ops-laptop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:45.599836+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE ops
    tags:
    - shop
    - k8s-cdqu6tupxr33skgk
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:45.599861+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:45.599860+00:00
    disabled_for: []
    revision: 1
    links:
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
  - kind: BlockStorage
    id: e6f4590b9a164106cf6a659e
    name: shop-registry-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:45.632299+00:00
    properties:
      sizeGb: 20
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - k8s-2wd72kkd2lfvbnoj
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:15:49.410166+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:15:46.032321+00:00
    disabled_for: []
    revision: 1
    links:
      e5eeac76148b2758d7ab7928: {$resource: e5eeac76148b2758d7ab7928}
  - kind: ElasticIP
    id: 19488dec4f65d4d9259f4329
    name: shop-front-ip
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:45.632649+00:00
    properties:
      address: 203.0.113.3
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-62slzcgisvixncjy
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:15:47.145353+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:15:45.932659+00:00
    disabled_for: []
    revision: 1
    links:
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
  - kind: ElasticIP
    id: e61a441c12e0c8b2bad640fb
    name: shop-registry-ip
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:45.685195+00:00
    properties:
      address: 203.0.113.4
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-i2xhp2elumufhiqv
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:15:49.410158+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:15:45.985220+00:00
    disabled_for: []
    revision: 1
    links:
      e5eeac76148b2758d7ab7928: {$resource: e5eeac76148b2758d7ab7928}
  - kind: BlockStorage
    id: 5487ce1eaf19922ad9b8a714
    name: shop-scratch
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:45.686423+00:00
    properties:
      sizeGb: 20
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - k8s-pnu3xhvlymuq3jj4
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:15:46.086443+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:45.686441+00:00
    disabled_for: []
    revision: 1
  - kind: KMS
    id: 19c78df48f4ff31e78de5857
    name: shop-kms
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:45.687166+00:00
    properties:
      billingPeriod: Hour
    tags:
    - shop
    - k8s-gxiqgzmtzy7drdcr
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:46.087183+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:45.687181+00:00
    disabled_for: []
    revision: 1
  - kind: VPCPeering
    id: 50f244556f25e2a25a921187
    name: shop-peering
    parent:
      $resource: e87a1613e443df789558867f
    owner: aruba-local
    created: 2027-01-05 17:15:46.122433+00:00
    properties:
      linkedResources: []
      remoteVpc: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9}
    tags:
    - shop
    - k8s-sjjbabzqwnk6khjx
    state: Active
    since: 2027-01-05 17:15:46.522480+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:46.122478+00:00
    disabled_for: []
    revision: 1
    hidden:
      own: [{$resource: e9bb17bca3f2c9bf9c6316b9}]
  - kind: VPCPeering
    id: e9bb17bca3f2c9bf9c6316b9
    name: shop-peering
    parent:
      $resource: 23a7711a8133287637ebdcd9
    owner: aruba-local
    created: 2027-01-05 17:15:46.122457+00:00
    properties:
      linkedResources: []
      remoteVpc: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e87a1613e443df789558867f}
    state: Active
    since: 2027-01-05 17:15:46.522480+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:46.122462+00:00
    disabled_for: []
    revision: 1
    hidden:
      own: [{$resource: 50f244556f25e2a25a921187}]
      mirror: true
  - kind: Subnet
    id: 8d723104f77383c13458a748
    name: shop-front
    parent:
      $resource: e87a1613e443df789558867f
    owner: aruba-local
    created: 2027-01-05 17:15:46.128760+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 10.20.1.0/24, gateway: 10.20.1.1}
      dhcp: {enabled: true, range: {start: 10.20.1.10, count: 100, last: 10.20.1.109}, routes: [{address: 10.20.1.128/25, gateway: 10.20.1.2}], dns: [10.20.1.53]}
    tags:
    - shop
    - k8s-wrz24jd53hzohz3e
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:46.528787+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:46.128785+00:00
    disabled_for: []
    revision: 1
    links:
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
      eac1c14f30e9c5cc101fbccc: {$resource: eac1c14f30e9c5cc101fbccc}
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
      8c25166a1ff39849b4e1357d: {$resource: 8c25166a1ff39849b4e1357d}
      8c1745a79a6a5f92cca74147: {$resource: 8c1745a79a6a5f92cca74147}
      e5eeac76148b2758d7ab7928: {$resource: e5eeac76148b2758d7ab7928}
    hidden:
      leases: 3
  - kind: SecurityGroup
    id: dd84f39e71545a137a1d5006
    name: shop-web
    parent:
      $resource: e87a1613e443df789558867f
    owner: aruba-local
    created: 2027-01-05 17:15:46.342780+00:00
    properties:
      default: false
    tags:
    - shop
    - k8s-2infhcaf47emyhqd
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:46.742814+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:46.342812+00:00
    disabled_for: []
    revision: 1
    links:
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
      e5eeac76148b2758d7ab7928: {$resource: e5eeac76148b2758d7ab7928}
  - kind: Subnet
    id: 0ff18e0242af9fc385776e9a
    name: shop-tools
    parent:
      $resource: 23a7711a8133287637ebdcd9
    owner: aruba-local
    created: 2027-01-05 17:15:46.519684+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 10.30.1.0/24, gateway: 10.30.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 10.30.1.10, count: 245, last: 10.30.1.254}}
    tags:
    - k8s-iweh4dn7qlvbwwar
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:46.919711+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:46.519709+00:00
    disabled_for: []
    revision: 1
    links:
      8c25166a1ff39849b4e1357d: {$resource: 8c25166a1ff39849b4e1357d}
  - kind: Backup
    id: 8c778ea6eb2083e6ce164dba
    name: shop-backup
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:46.674745+00:00
    properties:
      type: Full
      retentionDays: 30
      billingPeriod: Hour
    tags:
    - shop
    - k8s-qr6noldpqrzpajse
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:47.074784+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:46.674782+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: cca5a5a19e4d6e3c1846d424}
  - kind: Snapshot
    id: 17e0aa3c03983ca8ea7e9d49
    name: shop-snapshot
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:46.675140+00:00
    properties:
      billingPeriod: Hour
      sizeGb: 20
      dataCenter: ITBG-1
      type: Standard
      bootable: false
    tags:
    - shop
    - k8s-t7qd3qzq667ksha2
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:47.075156+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:46.675155+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: cca5a5a19e4d6e3c1846d424}
  - kind: KMSKey
    id: 66194cb1d71037d1b83e90ec
    name: shop-kmskey-k8s-nm56swn6vaxqiwnh
    parent:
      $resource: 19c78df48f4ff31e78de5857
    owner: aruba-local
    created: 2027-01-05 17:15:46.682200+00:00
    properties:
      privateKeyId: null
      algorithm: Aes
      creationSource: Cmp
      type: Symmetric
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:46.882227+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:46.682225+00:00
    disabled_for: []
    revision: 1
  - kind: VPNTunnel
    id: c8f8e3d0d3290a4cb5d32b16
    name: shop-office
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:46.708521+00:00
    properties:
      vpnType: Site-To-Site
      vpnClientProtocol: ikev2
      vpnClientSettings: {peerClientPublicIp: 203.0.113.1, ike: {lifetime: 86400, dpdInterval: 30, dpdTimeout: 120, encryption: aes256, hash: sha256, dhGroup: '19', dpdAction: restart}, esp: {lifetime: 3600, encryption: aes256, hash: sha256, pfs: dh-group19}, psk: {cloudSite: cloud, onPremSite: office}}
      billingPlan: {billingPeriod: Hour}
    tags:
    - shop
    - k8s-6caisy4hhbnrxbxd
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:47.508751+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:46.708751+00:00
    disabled_for: []
    revision: 1
    links:
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
      004ae545a0116be5ab0c1681: {$resource: 004ae545a0116be5ab0c1681}
    hidden:
      vpc: {$resource: e87a1613e443df789558867f}
      address: {$resource: c17c627923c6612f48268673}
      own: [{$resource: 004ae545a0116be5ab0c1681}]
      key: Canary-1-word
  - kind: Subnet
    id: 004ae545a0116be5ab0c1681
    name: k8s-6caisy4hhbnrxbxd
    parent:
      $resource: e87a1613e443df789558867f
    owner: aruba-local
    created: 2027-01-05 17:15:46.708671+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 10.20.255.0/24, gateway: 10.20.255.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 10.20.255.10, count: 245, last: 10.20.255.254}}
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:47.108694+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:46.708692+00:00
    disabled_for: []
    revision: 1
    links:
      c8f8e3d0d3290a4cb5d32b16: {$resource: c8f8e3d0d3290a4cb5d32b16}
  - kind: KMIP
    id: d3fbf47a7e5b1e7f9ca5499d
    name: shop-kmip-k8s-atwgp2vxibyclgb6
    parent:
      $resource: 19c78df48f4ff31e78de5857
    owner: aruba-local
    created: 2027-01-05 17:15:46.844387+00:00
    region: ITBG-Bergamo
    state: CertificateAvailable
    since: 2027-01-05 17:15:47.644417+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:46.844416+00:00
    disabled_for: []
    revision: 1
    hidden:
      serial: baf3897a3e70f16a55485822de1b372a
  - kind: CloudServer
    id: ded733e8b421eaeb534097ca
    name: shop-cloudserver
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:47.145269+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO2A4
    tags:
    - shop
    - k8s-y5dmlp44q3bzx7mw
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:48.535231+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:15:48.135229+00:00
    disabled_for: []
    revision: 1
    links:
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
      8d723104f77383c13458a748: {$resource: 8d723104f77383c13458a748}
      dd84f39e71545a137a1d5006: {$resource: dd84f39e71545a137a1d5006}
      b4862b21fb97d43588561712: {$resource: b4862b21fb97d43588561712}
      19488dec4f65d4d9259f4329: {$resource: 19488dec4f65d4d9259f4329}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
    hidden:
      vpc: {$resource: e87a1613e443df789558867f}
      boot: {$resource: e8e5216afcbd04c340212ef7}
      key: {$resource: b4862b21fb97d43588561712}
      interfaces: [{subnet: {$resource: 8d723104f77383c13458a748}, mac: 'fa:16:3e:00:00:01', ip: 10.20.1.10}]
      userData: I2Nsb3VkLWNvbmZpZwpwYWNrYWdlczogW25naW54XQo=
      halts: false
  - kind: KaaS
    id: eac1c14f30e9c5cc101fbccc
    name: shop-kaas
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:47.208866+00:00
    properties:
      preset: false
      kubernetesVersion: {value: 1.33.2}
      nodePools: [{name: main, nodes: 2, autoscaling: false, creationDate: '2027-01-05T17:15:47.208707Z', instance: {name: K2A4, cpu: '2', ram: '4'}, dataCenter: {name: ITBG-1}, minCount: null, maxCount: null}, {name: jobs, nodes: 2, autoscaling: true, creationDate: '2027-01-05T17:15:47.208722Z', instance: {name: K2A4, cpu: '2', ram: '4'}, dataCenter: {name: ITBG-2}, minCount: 1, maxCount: 5}]
      podcidr: {address: 10.244.0.0/16}
      ha: true
      managementIp: 203.0.113.5
      storage: {maxCumulativeVolumeSize: 200}
      billingPlan: {billingPeriod: Hour}
      apiServerAccessProfile: {authorizedIpRanges: [203.0.113.0/24], enablePrivateCluster: false}
    tags:
    - shop
    - k8s-izkvmjtgvkvccnoh
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:48.009058+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:47.209057+00:00
    disabled_for: []
    revision: 1
    links:
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
      8d723104f77383c13458a748: {$resource: 8d723104f77383c13458a748}
      3d15eef738c1962e9148624f: {$resource: 3d15eef738c1962e9148624f}
      247a8333f7b0b7d2cda8056c: {$resource: 247a8333f7b0b7d2cda8056c}
    hidden:
      vpc: {$resource: e87a1613e443df789558867f}
      subnet: {$resource: 8d723104f77383c13458a748}
      own: [{$resource: 3d15eef738c1962e9148624f}, {$resource: 247a8333f7b0b7d2cda8056c}]
      kubeconfig: null
      token: 1759edc372ae22448b0163c1cd9d2b7d
  - kind: Subnet
    id: 3d15eef738c1962e9148624f
    name: k8s-izkvmjtgvkvccnoh
    parent:
      $resource: e87a1613e443df789558867f
    owner: aruba-local
    created: 2027-01-05 17:15:47.208974+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 172.16.0.0/24, gateway: 172.16.0.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 172.16.0.10, count: 245, last: 172.16.0.254}}
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:47.608995+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:47.208993+00:00
    disabled_for: []
    revision: 1
    links:
      eac1c14f30e9c5cc101fbccc: {$resource: eac1c14f30e9c5cc101fbccc}
  - kind: SecurityGroup
    id: 247a8333f7b0b7d2cda8056c
    name: k8s-izkvmjtgvkvccnoh
    parent:
      $resource: e87a1613e443df789558867f
    owner: aruba-local
    created: 2027-01-05 17:15:47.209019+00:00
    properties:
      default: false
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:47.609030+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:47.209030+00:00
    disabled_for: []
    revision: 1
    links:
      eac1c14f30e9c5cc101fbccc: {$resource: eac1c14f30e9c5cc101fbccc}
  - kind: DBaaS
    id: 51ef1922fe43c49e149818d1
    name: shop-dbaas
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:47.391856+00:00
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
    - k8s-p2gtfmai7l27jlwk
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:51.406848+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:15:50.506846+00:00
    disabled_for: []
    revision: 1
    links:
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
      8d723104f77383c13458a748: {$resource: 8d723104f77383c13458a748}
      dd84f39e71545a137a1d5006: {$resource: dd84f39e71545a137a1d5006}
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
    hidden:
      network: {vpc: {$resource: e87a1613e443df789558867f}, subnet: {$resource: 8d723104f77383c13458a748}, securityGroup: {$resource: dd84f39e71545a137a1d5006}, elasticIp: {$resource: 5ba91faf7a024204f7c1bd87}}
      ready: 2027-01-05 17:15:48.191915+00:00
  - kind: SecurityRule
    id: ff7b118e820865d6e005b860
    name: shop-securityrule
    parent:
      $resource: dd84f39e71545a137a1d5006
    owner: aruba-local
    created: 2027-01-05 17:15:47.530295+00:00
    properties:
      direction: Ingress
      protocol: TCP
      port: 8000-8100
      target: {kind: IP, value: 10.20.0.0/16}
    tags: []
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:47.730327+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:47.530326+00:00
    disabled_for: []
    revision: 1
    hidden:
      dropped_tags: [shop, k8s-b6mkxepps2mqhuzi]
  - kind: SecurityRule
    id: 1beb37117d41e602eece328b
    name: shop-https-in
    parent:
      $resource: dd84f39e71545a137a1d5006
    owner: aruba-local
    created: 2027-01-05 17:15:47.536361+00:00
    properties:
      direction: Ingress
      protocol: TCP
      port: '443'
      target: {kind: IP, value: 0.0.0.0/0}
    tags: []
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:47.736421+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:47.536419+00:00
    disabled_for: []
    revision: 1
    hidden:
      dropped_tags: [k8s-pmg6eybnsqogcp6f]
  - kind: SecurityRule
    id: 4a84eb038d1fd9b74d2b9deb
    name: shop-traffic-out
    parent:
      $resource: dd84f39e71545a137a1d5006
    owner: aruba-local
    created: 2027-01-05 17:15:47.537084+00:00
    properties:
      direction: Egress
      protocol: ANY
      port: null
      target: {kind: IP, value: 0.0.0.0/0}
    tags: []
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:47.737104+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:47.537102+00:00
    disabled_for: []
    revision: 1
    hidden:
      dropped_tags: [k8s-ynxdkej4wp4my2rq]
  - kind: VPCPeeringRoute
    id: 8c25166a1ff39849b4e1357d
    name: shop-vpcpeeringroute
    parent:
      $resource: 50f244556f25e2a25a921187
    owner: aruba-local
    created: 2027-01-05 17:15:47.568497+00:00
    properties:
      linkedResources: []
      localNetworkAddress: 10.20.1.0/24
      remoteNetworkAddress: 10.30.1.0/24
      billingPlan: {billingPeriod: Hour}
    tags:
    - shop
    - k8s-xm6ojkxjm7kywrhm
    state: Active
    since: 2027-01-05 17:15:47.768552+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:47.568551+00:00
    disabled_for: []
    revision: 1
    links:
      8d723104f77383c13458a748: {$resource: 8d723104f77383c13458a748}
      0ff18e0242af9fc385776e9a: {$resource: 0ff18e0242af9fc385776e9a}
    hidden:
      own: [{$resource: ec188efbd080e66e552f233a}]
  - kind: VPCPeeringRoute
    id: ec188efbd080e66e552f233a
    name: shop-vpcpeeringroute
    parent:
      $resource: e9bb17bca3f2c9bf9c6316b9
    owner: aruba-local
    created: 2027-01-05 17:15:47.568528+00:00
    properties:
      linkedResources: []
      localNetworkAddress: 10.30.1.0/24
      remoteNetworkAddress: 10.20.1.0/24
      billingPlan: {billingPeriod: Hour}
    state: Active
    since: 2027-01-05 17:15:47.768552+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:47.568533+00:00
    disabled_for: []
    revision: 1
    hidden:
      own: [{$resource: 8c25166a1ff39849b4e1357d}]
      mirror: true
  - kind: VolumeRestore
    id: f6be1f723405095c8a5006c1
    name: shop-volumerestore
    parent:
      $resource: 8c778ea6eb2083e6ce164dba
    owner: aruba-local
    created: 2027-01-05 17:15:47.624840+00:00
    tags:
    - shop
    - k8s-3u3frua6rc4wzgck
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:48.224870+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:47.624869+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: 5487ce1eaf19922ad9b8a714}
  - kind: VPNRoute
    id: 8c1745a79a6a5f92cca74147
    name: shop-vpnroute
    parent:
      $resource: c8f8e3d0d3290a4cb5d32b16
    owner: aruba-local
    created: 2027-01-05 17:15:47.978042+00:00
    properties:
      onPremSubnet: 192.168.129.0/24
    tags:
    - shop
    - k8s-niaolzzu5odi77ig
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:48.178081+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:47.978079+00:00
    disabled_for: []
    revision: 1
    links:
      8d723104f77383c13458a748: {$resource: 8d723104f77383c13458a748}
    hidden:
      subnet: {$resource: 8d723104f77383c13458a748}
  - kind: DBaaSDatabase
    id: 2fcd81b5d24bace4307bf326
    name: shop
    parent:
      $resource: 51ef1922fe43c49e149818d1
    owner: aruba-local
    created: 2027-01-05 17:15:48.901511+00:00
    state: Active
    since: 2027-01-05 17:15:48.901517+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
  - kind: DBaaSDatabase
    id: fb3675b89cdeb3e60870e15c
    name: scratch
    parent:
      $resource: 51ef1922fe43c49e149818d1
    owner: aruba-local
    created: 2027-01-05 17:15:48.901830+00:00
    state: Active
    since: 2027-01-05 17:15:48.901833+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
    hidden:
      data: fb3675b89cdeb3e60870e15c
  - kind: ScheduledJob
    id: 79fdef7c42930b33a81ad477
    name: shop-scheduledjob
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:48.944531+00:00
    properties:
      enabled: true
      scheduleJobType: Recurring
      scheduleAt: null
      executeUntil: '2099-12-31T00:00:00+00:00'
      cron: 0 20 * * *
      steps: [{name: power, httpVerb: POST, body: null, resourceUri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers/ded733e8b421eaeb534097ca, actionUri: /poweroff}]
      nextExecution: '2027-01-05T20:00:00+00:00'
      deactiveReason: None
    tags:
    - shop
    - k8s-4tx75b7bwk3z4zom
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:49.144558+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:48.944556+00:00
    disabled_for: []
    revision: 1
    hidden:
      server: {$resource: ded733e8b421eaeb534097ca}
      schedule: {enabled: true, scheduleJobType: Recurring, scheduleAt: null, executeUntil: '2099-12-31T00:00:00+00:00', cron: 0 20 * * *, steps: [{name: power, httpVerb: POST, body: null, resourceUri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers/ded733e8b421eaeb534097ca, actionUri: /poweroff}], nextExecution: null, deactiveReason: None}
      power: Active
  - kind: DBaaSUser
    id: 09e469e6ec62b2c82648ee38
    name: shop
    parent:
      $resource: 51ef1922fe43c49e149818d1
    owner: aruba-local
    created: 2027-01-05 17:15:49.018997+00:00
    state: Active
    since: 2027-01-05 17:15:49.019002+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
    links:
      37176e84d977e9933c49d76f: {$resource: 37176e84d977e9933c49d76f}
    hidden:
      password: Canary-1-word
  - kind: ContainerRegistry
    id: e5eeac76148b2758d7ab7928
    name: shop-containerregistry
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:49.410103+00:00
    properties:
      preset: false
      billingPlan: {billingPeriod: Hour}
      adminUser: {username: keeper}
      size: Small
    tags:
    - shop
    - k8s-hg6ez7elb6lspeog
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:50.210205+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:49.410204+00:00
    disabled_for: []
    revision: 1
    links:
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
      8d723104f77383c13458a748: {$resource: 8d723104f77383c13458a748}
      dd84f39e71545a137a1d5006: {$resource: dd84f39e71545a137a1d5006}
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
    hidden:
      uses: {vpc: {$resource: e87a1613e443df789558867f}, subnet: {$resource: 8d723104f77383c13458a748}, securityGroup: {$resource: dd84f39e71545a137a1d5006}, publicIp: {$resource: e61a441c12e0c8b2bad640fb}, blockStorage: {$resource: e6f4590b9a164106cf6a659e}}
      info: {version: 2.12.2, fqdn: e5eeac76148b2758d7ab7928.registry.invalid, publicBaseUrl: 'https://e5eeac76148b2758d7ab7928.registry.invalid', privateBaseUrl: 'https://10.20.1.12'}
  - kind: DBaaSBackup
    id: d450fe4aec4f217bb306d1a8
    name: shop-scratch
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:49.677186+00:00
    properties:
      dataCenter: ITBG-1
      billingPlan: {billingPeriod: Hour}
      dbaas: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/51ef1922fe43c49e149818d1, name: shop-dbaas}
      database: {name: scratch}
      linkedResources: []
      storage: {size: 139}
    tags:
    - k8s-xrpy6s5dcs5kanwg
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:50.077257+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:49.677255+00:00
    disabled_for: []
    revision: 1
    overrides:
      name: mysql_scratch_20270105171549
    hidden:
      service: {$resource: 51ef1922fe43c49e149818d1}
      data: fb3675b89cdeb3e60870e15c
  - kind: DBaaSBackup
    id: 642bfa42aef9c00b8a64c1b9
    name: shop-dbaasbackup
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:49.685090+00:00
    properties:
      dataCenter: ITBG-1
      billingPlan: {billingPeriod: Hour}
      dbaas: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/51ef1922fe43c49e149818d1, name: shop-dbaas}
      database: {name: shop}
      linkedResources: []
      storage: {size: 136}
    tags:
    - shop
    - k8s-qvm7nrl2tyujbhkh
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:15:50.085152+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:49.685150+00:00
    disabled_for: []
    revision: 1
    overrides:
      name: mysql_shop_20270105171549
    hidden:
      service: {$resource: 51ef1922fe43c49e149818d1}
      data: 2fcd81b5d24bace4307bf326
  - kind: DBaaSGrant
    id: 37176e84d977e9933c49d76f
    name: shop
    parent:
      $resource: 2fcd81b5d24bace4307bf326
    owner: aruba-local
    created: 2027-01-05 17:15:50.155189+00:00
    state: Active
    since: 2027-01-05 17:15:50.155195+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
    links:
      09e469e6ec62b2c82648ee38: {$resource: 09e469e6ec62b2c82648ee38}
    hidden:
      user: {$resource: 09e469e6ec62b2c82648ee38}
      role: liteadmin
  settled: []
