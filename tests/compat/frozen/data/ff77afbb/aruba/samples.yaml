# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:14:35.353837+00:00
objects:
  backups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Backup
    metadata:
      name: shop-backup
      namespace: default
      uid: ffae4a02-4bea-4461-9bb1-bae38864f233
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:retentionDays': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-backups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-oxazjpxk-417a9a9b-2029-43b9-b98d-7b3b011f209f': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '437'
      finalizers: [metacontroller.io/compositecontroller-backups.arubacloud.com]
      labels: {arubacloud.com/uses-oxazjpxk-417a9a9b-2029-43b9-b98d-7b3b011f209f: 'true', arubacloud.com/owner-project: a2e98a54-9d53-43e1-9ec9-3f597a756e1a}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a2e98a54-9d53-43e1-9ec9-3f597a756e1a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:13.579Z ffae4a02-4bea-4461-9bb1-bae38864f233', arubacloud.com/resource-tenant: ARU-000001 ffae4a02-4bea-4461-9bb1-bae38864f233, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 ffae4a02-4bea-4461-9bb1-bae38864f233', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/backups ffae4a02-4bea-4461-9bb1-bae38864f233, arubacloud.com/resource-account: 654c2dacc8d7 ffae4a02-4bea-4461-9bb1-bae38864f233, arubacloud.com/created-id: 8c778ea6eb2083e6ce164dba ffae4a02-4bea-4461-9bb1-bae38864f233}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:09Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 8c778ea6eb2083e6ce164dba
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, volumeReference default/shop-web1-data e6f4590b9a164106cf6a659e]
      appliedSpec: 4f6d82be35c0
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
      volumeName: shop-web1-data
      expiryTime: '2027-02-04T17:14:13Z'
      creationTime: '2027-01-05T17:14:13Z'
      sizeGB: 20
      volumeID: e6f4590b9a164106cf6a659e
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-registry-data
      namespace: default
      uid: 067a9e61-f85e-473c-a5b6-15df6f329604
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '578'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a2e98a54-9d53-43e1-9ec9-3f597a756e1a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:12.374Z 067a9e61-f85e-473c-a5b6-15df6f329604', arubacloud.com/resource-tenant: ARU-000001 067a9e61-f85e-473c-a5b6-15df6f329604, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 067a9e61-f85e-473c-a5b6-15df6f329604', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 067a9e61-f85e-473c-a5b6-15df6f329604, arubacloud.com/resource-account: 654c2dacc8d7 067a9e61-f85e-473c-a5b6-15df6f329604, arubacloud.com/created-id: e61a441c12e0c8b2bad640fb 067a9e61-f85e-473c-a5b6-15df6f329604, arubacloud.com/used-by: ContainerRegistry default/shop-containerregistry}
      labels: {arubacloud.com/owner-project: a2e98a54-9d53-43e1-9ec9-3f597a756e1a}
    spec:
      sizeGB: 20
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      zone: ITBG-1
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:09Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e61a441c12e0c8b2bad640fb
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 5a74ff756b4a
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Used
      sizeGB: 20
      usedBy: default/shop-containerregistry
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-scratch
      annotations: {arubacloud.com/allow-restore: shop-volumerestore, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a2e98a54-9d53-43e1-9ec9-3f597a756e1a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:12.384Z b6462e2b-5ddb-486a-a451-c5e8e9535069', arubacloud.com/resource-tenant: ARU-000001 b6462e2b-5ddb-486a-a451-c5e8e9535069, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 b6462e2b-5ddb-486a-a451-c5e8e9535069', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages b6462e2b-5ddb-486a-a451-c5e8e9535069, arubacloud.com/resource-account: 654c2dacc8d7 b6462e2b-5ddb-486a-a451-c5e8e9535069, arubacloud.com/created-id: 19c78df48f4ff31e78de5857 b6462e2b-5ddb-486a-a451-c5e8e9535069, arubacloud.com/overwritten-by: default/shop-volumerestore 82e7d4e7-a2b5-4c50-9173-0b74c884449a}
      namespace: default
      uid: b6462e2b-5ddb-486a-a451-c5e8e9535069
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/allow-restore': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/overwritten-by': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '454'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      labels: {arubacloud.com/owner-project: a2e98a54-9d53-43e1-9ec9-3f597a756e1a}
    spec:
      sizeGB: 20
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      zone: ITBG-1
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:09Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 19c78df48f4ff31e78de5857
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 5a74ff756b4a
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: NotUsed
      sizeGB: 20
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-web1-boot
      namespace: default
      uid: aecbb6cb-87c9-4c30-82a2-855f0244f8b9
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:16Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '533'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a2e98a54-9d53-43e1-9ec9-3f597a756e1a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:12.369Z aecbb6cb-87c9-4c30-82a2-855f0244f8b9', arubacloud.com/resource-tenant: ARU-000001 aecbb6cb-87c9-4c30-82a2-855f0244f8b9, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 aecbb6cb-87c9-4c30-82a2-855f0244f8b9', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages aecbb6cb-87c9-4c30-82a2-855f0244f8b9, arubacloud.com/resource-account: 654c2dacc8d7 aecbb6cb-87c9-4c30-82a2-855f0244f8b9, arubacloud.com/created-id: b4862b21fb97d43588561712 aecbb6cb-87c9-4c30-82a2-855f0244f8b9, arubacloud.com/used-by: CloudServer default/shop-cloudserver}
      labels: {arubacloud.com/owner-project: a2e98a54-9d53-43e1-9ec9-3f597a756e1a}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:09Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: b4862b21fb97d43588561712
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: b68c4ef4caaf
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Used
      sizeGB: 40
      usedBy: default/shop-cloudserver
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-web1-data
      namespace: default
      uid: 417a9a9b-2029-43b9-b98d-7b3b011f209f
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '577'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a2e98a54-9d53-43e1-9ec9-3f597a756e1a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:12.369Z 417a9a9b-2029-43b9-b98d-7b3b011f209f', arubacloud.com/resource-tenant: ARU-000001 417a9a9b-2029-43b9-b98d-7b3b011f209f, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 417a9a9b-2029-43b9-b98d-7b3b011f209f', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 417a9a9b-2029-43b9-b98d-7b3b011f209f, arubacloud.com/resource-account: 654c2dacc8d7 417a9a9b-2029-43b9-b98d-7b3b011f209f, arubacloud.com/created-id: e6f4590b9a164106cf6a659e 417a9a9b-2029-43b9-b98d-7b3b011f209f, arubacloud.com/used-by: CloudServer default/shop-cloudserver}
      labels: {arubacloud.com/owner-project: a2e98a54-9d53-43e1-9ec9-3f597a756e1a}
    spec:
      sizeGB: 20
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      zone: ITBG-1
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:09Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 5a74ff756b4a
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Used
      sizeGB: 20
      usedBy: default/shop-cloudserver
  cloudservers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: CloudServer
    metadata:
      name: shop-cloudserver
      namespace: default
      uid: 0e14fe80-d1f9-4b3f-8546-a33534814af9
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:bootVolumeReference': {'f:name': {}}, 'f:dataVolumeReferences': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:flavorName': {}, 'f:keyPairReference': {'f:name': {}}, 'f:rebuildPolicy': {}, 'f:region': {}, 'f:resizePolicy': {}, 'f:securityGroupReferences': {}, 'f:subnetReferences': {}, 'f:tags': {}, 'f:tenant': {}, 'f:userData': {}, 'f:vpcReference': {'f:name': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-cloudservers.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:16Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/attachments': {}, 'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-atfguyfr-c7a66027-260b-481f-9f05-47bc5d51cf2e': {}, 'f:arubacloud.com/uses-dxjzmyvl-aecbb6cb-87c9-4c30-82a2-855f0244f8b9': {}, 'f:arubacloud.com/uses-eqyopcby-9af6b5bd-4b73-4ce5-83ac-ec7fab853f08': {}, 'f:arubacloud.com/uses-miypcfub-a7879d7b-dc39-4e8b-9d3d-df572843e956': {}, 'f:arubacloud.com/uses-oxazjpxk-417a9a9b-2029-43b9-b98d-7b3b011f209f': {}, 'f:arubacloud.com/uses-wdvnodwv-efdf63d8-991d-4af1-bdb0-342f746939e5': {}, 'f:arubacloud.com/uses-zlnruubk-6b2c2ad6-7148-42aa-996b-61c41e40ae7f': {}}}}}]
      resourceVersion: '550'
      finalizers: [metacontroller.io/compositecontroller-cloudservers.arubacloud.com]
      labels: {arubacloud.com/uses-dxjzmyvl-aecbb6cb-87c9-4c30-82a2-855f0244f8b9: 'true', arubacloud.com/uses-oxazjpxk-417a9a9b-2029-43b9-b98d-7b3b011f209f: 'true', arubacloud.com/uses-atfguyfr-c7a66027-260b-481f-9f05-47bc5d51cf2e: 'true', arubacloud.com/uses-eqyopcby-9af6b5bd-4b73-4ce5-83ac-ec7fab853f08: 'true', arubacloud.com/uses-miypcfub-a7879d7b-dc39-4e8b-9d3d-df572843e956: 'true', arubacloud.com/uses-wdvnodwv-efdf63d8-991d-4af1-bdb0-342f746939e5: 'true', arubacloud.com/uses-zlnruubk-6b2c2ad6-7148-42aa-996b-61c41e40ae7f: 'true', arubacloud.com/owner-project: a2e98a54-9d53-43e1-9ec9-3f597a756e1a}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a2e98a54-9d53-43e1-9ec9-3f597a756e1a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:14.765Z 0e14fe80-d1f9-4b3f-8546-a33534814af9', arubacloud.com/resource-tenant: ARU-000001 0e14fe80-d1f9-4b3f-8546-a33534814af9, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 0e14fe80-d1f9-4b3f-8546-a33534814af9', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers 0e14fe80-d1f9-4b3f-8546-a33534814af9, arubacloud.com/resource-account: 654c2dacc8d7 0e14fe80-d1f9-4b3f-8546-a33534814af9, arubacloud.com/attachments: '{"dataVolumeReferences":["e6f4590b9a164106cf6a659e"],"elasticIPReference":["5ba91faf7a024204f7c1bd87"],"securityGroupReferences":["17e0aa3c03983ca8ea7e9d49"],"subnetReferences":["50f244556f25e2a25a921187"]} 0e14fe80-d1f9-4b3f-8546-a33534814af9', arubacloud.com/requested: bootVolumeReference default/shop-web1-boot b4862b21fb97d43588561712;keyPairReference default/ops-laptop e8e5216afcbd04c340212ef7;userData cb596b243ea2;userDataFrom.secretKeyRef none 0e14fe80-d1f9-4b3f-8546-a33534814af9, arubacloud.com/created-id: 51ef1922fe43c49e149818d1 0e14fe80-d1f9-4b3f-8546-a33534814af9}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:16Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:16Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:16Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:16Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:09Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      flavorName: CSO2A4
      resourceID: 51ef1922fe43c49e149818d1
      origin: Created
      boundReferences: [bootVolumeReference default/shop-web1-boot b4862b21fb97d43588561712, keyPairReference default/ops-laptop e8e5216afcbd04c340212ef7, projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-net cca5a5a19e4d6e3c1846d424]
      builtFrom: [bootVolumeReference default/shop-web1-boot b4862b21fb97d43588561712, keyPairReference default/ops-laptop e8e5216afcbd04c340212ef7, userData cb596b243ea2, userDataFrom.secretKeyRef none]
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
      addresses: 10.20.1.10
      publicIP: 203.0.113.1
      vpcID: cca5a5a19e4d6e3c1846d424
      subnetIDs: [50f244556f25e2a25a921187]
      securityGroupIDs: [17e0aa3c03983ca8ea7e9d49]
      keyPairID: e8e5216afcbd04c340212ef7
      bootVolumeID: b4862b21fb97d43588561712
      elasticIPID: 5ba91faf7a024204f7c1bd87
      volumeIDs: [b4862b21fb97d43588561712, e6f4590b9a164106cf6a659e]
      managedTags: [shop]
      appliedSpec: ee3087bfccc1
      dataVolumeIDs: [e6f4590b9a164106cf6a659e]
  containerregistries.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ContainerRegistry
    metadata:
      name: shop-containerregistry
      namespace: default
      uid: e0a5494e-f999-4280-bb43-49d32a7f6fcc
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:adminUsername': {}, 'f:billingPeriod': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:size': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-containerregistries.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-dzgcgfuy-c66b6f9b-3033-4c49-bbd3-1dd393f4d828': {}, 'f:arubacloud.com/uses-miypcfub-a7879d7b-dc39-4e8b-9d3d-df572843e956': {}, 'f:arubacloud.com/uses-ndjprpus-067a9e61-f85e-473c-a5b6-15df6f329604': {}, 'f:arubacloud.com/uses-wdvnodwv-efdf63d8-991d-4af1-bdb0-342f746939e5': {}, 'f:arubacloud.com/uses-zlnruubk-6b2c2ad6-7148-42aa-996b-61c41e40ae7f': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '566'
      finalizers: [metacontroller.io/compositecontroller-containerregistries.arubacloud.com]
      labels: {arubacloud.com/uses-ndjprpus-067a9e61-f85e-473c-a5b6-15df6f329604: 'true', arubacloud.com/uses-dzgcgfuy-c66b6f9b-3033-4c49-bbd3-1dd393f4d828: 'true', arubacloud.com/uses-wdvnodwv-efdf63d8-991d-4af1-bdb0-342f746939e5: 'true', arubacloud.com/uses-miypcfub-a7879d7b-dc39-4e8b-9d3d-df572843e956: 'true', arubacloud.com/uses-zlnruubk-6b2c2ad6-7148-42aa-996b-61c41e40ae7f: 'true', arubacloud.com/owner-project: a2e98a54-9d53-43e1-9ec9-3f597a756e1a}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a2e98a54-9d53-43e1-9ec9-3f597a756e1a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:16.260Z e0a5494e-f999-4280-bb43-49d32a7f6fcc', arubacloud.com/resource-tenant: ARU-000001 e0a5494e-f999-4280-bb43-49d32a7f6fcc, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 e0a5494e-f999-4280-bb43-49d32a7f6fcc', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Container/registries e0a5494e-f999-4280-bb43-49d32a7f6fcc, arubacloud.com/resource-account: 654c2dacc8d7 e0a5494e-f999-4280-bb43-49d32a7f6fcc, arubacloud.com/created-id: 71eacd0549a3e80e966e1277 e0a5494e-f999-4280-bb43-49d32a7f6fcc}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:17Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:17Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:17Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:09Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      edits: [{field: elasticIPReference, settled: 23a7711a8133287637ebdcd9}]
      resourceID: 71eacd0549a3e80e966e1277
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web 17e0aa3c03983ca8ea7e9d49, subnetReference default/shop-front 50f244556f25e2a25a921187, volumeReference default/shop-registry-data e61a441c12e0c8b2bad640fb, vpcReference default/shop-net cca5a5a19e4d6e3c1846d424]
      appliedSpec: dc94c7f4825f
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
      url: https://71eacd0549a3e80e966e1277.registry.invalid
      passwordState: Missing
      vpcID: cca5a5a19e4d6e3c1846d424
      subnetID: 50f244556f25e2a25a921187
      securityGroupID: 17e0aa3c03983ca8ea7e9d49
      elasticIPID: 23a7711a8133287637ebdcd9
      volumeID: e61a441c12e0c8b2bad640fb
  dbaasbackups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSBackup
    metadata:
      name: shop-dbaasbackup
      namespace: default
      uid: 3a8f964c-a920-45b5-89a6-cf7d44baec51
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:databaseReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-vhlaznye-359e9073-ceaa-4094-9753-3b1fed5e0e0e': {}, 'f:arubacloud.com/uses-wotkhvbj-47cd85e4-df5a-4d39-8c21-7128f03d4c5c': {}}}}}]
      resourceVersion: '589'
      finalizers: [metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com]
      labels: {arubacloud.com/uses-vhlaznye-359e9073-ceaa-4094-9753-3b1fed5e0e0e: 'true', arubacloud.com/uses-wotkhvbj-47cd85e4-df5a-4d39-8c21-7128f03d4c5c: 'true', arubacloud.com/owner-project: a2e98a54-9d53-43e1-9ec9-3f597a756e1a}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a2e98a54-9d53-43e1-9ec9-3f597a756e1a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:17.299Z 3a8f964c-a920-45b5-89a6-cf7d44baec51', arubacloud.com/resource-tenant: ARU-000001 3a8f964c-a920-45b5-89a6-cf7d44baec51, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 3a8f964c-a920-45b5-89a6-cf7d44baec51', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups 3a8f964c-a920-45b5-89a6-cf7d44baec51, arubacloud.com/resource-account: 654c2dacc8d7 3a8f964c-a920-45b5-89a6-cf7d44baec51, arubacloud.com/created-id: 642bfa42aef9c00b8a64c1b9 3a8f964c-a920-45b5-89a6-cf7d44baec51}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:17Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:17Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:17Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:17Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:09Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 642bfa42aef9c00b8a64c1b9
      origin: Created
      boundReferences: [databaseReference default/shop shop~909060047b9b, dbaasReference default/shop-dbaas ff7b118e820865d6e005b860, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 4615bb2b5d2d
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
      cloudName: mysql_shop_20270105171417
      sizeBytes: 136
      creationTime: '2027-01-05T17:14:17Z'
      databaseID: shop~909060047b9b
      dbaasID: ff7b118e820865d6e005b860
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSBackup
    metadata:
      name: shop-scratch
      namespace: default
      uid: 272cabdd-a8b1-49bc-93d0-39e3770a8e39
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:databaseReference': {'f:name': {}}, 'f:region': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-nrqjwyqu-47217366-4156-4768-8c27-0eb386de0cf8': {}, 'f:arubacloud.com/uses-wotkhvbj-47cd85e4-df5a-4d39-8c21-7128f03d4c5c': {}}}}}]
      resourceVersion: '588'
      finalizers: [metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com]
      labels: {arubacloud.com/uses-nrqjwyqu-47217366-4156-4768-8c27-0eb386de0cf8: 'true', arubacloud.com/uses-wotkhvbj-47cd85e4-df5a-4d39-8c21-7128f03d4c5c: 'true', arubacloud.com/owner-project: a2e98a54-9d53-43e1-9ec9-3f597a756e1a}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a2e98a54-9d53-43e1-9ec9-3f597a756e1a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:17.299Z 272cabdd-a8b1-49bc-93d0-39e3770a8e39', arubacloud.com/resource-tenant: ARU-000001 272cabdd-a8b1-49bc-93d0-39e3770a8e39, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 272cabdd-a8b1-49bc-93d0-39e3770a8e39', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups 272cabdd-a8b1-49bc-93d0-39e3770a8e39, arubacloud.com/resource-account: 654c2dacc8d7 272cabdd-a8b1-49bc-93d0-39e3770a8e39, arubacloud.com/created-id: d450fe4aec4f217bb306d1a8 272cabdd-a8b1-49bc-93d0-39e3770a8e39}
    spec:
      databaseReference: {name: shop-scratch}
      region: ITBG-Bergamo
      zone: ''
    status:
      observedGeneration: 1
      dbaasReference: {name: shop-dbaas, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:17Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:17Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:17Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:17Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:09Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: d450fe4aec4f217bb306d1a8
      origin: Created
      boundReferences: [databaseReference default/shop-scratch scratch~f2698f6ab123, dbaasReference default/shop-dbaas ff7b118e820865d6e005b860, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 70324a6a3cdd
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
      cloudName: mysql_scratch_20270105171417
      sizeBytes: 139
      creationTime: '2027-01-05T17:14:17Z'
      databaseID: scratch~f2698f6ab123
      dbaasID: ff7b118e820865d6e005b860
  dbaasdatabases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSDatabase
    metadata:
      name: shop-scratch
      annotations: {arubacloud.com/allow-restore: shop-dbaasrestore, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop-dbaas","uid":"47cd85e4-df5a-4d39-8c21-7128f03d4c5c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:16.411Z 47217366-4156-4768-8c27-0eb386de0cf8', arubacloud.com/resource-tenant: ARU-000001 47217366-4156-4768-8c27-0eb386de0cf8, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 47217366-4156-4768-8c27-0eb386de0cf8', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/ff7b118e820865d6e005b860/databases 47217366-4156-4768-8c27-0eb386de0cf8, arubacloud.com/resource-account: 654c2dacc8d7 47217366-4156-4768-8c27-0eb386de0cf8, arubacloud.com/requested: scratch 47217366-4156-4768-8c27-0eb386de0cf8, arubacloud.com/created-id: scratch~f2698f6ab123 47217366-4156-4768-8c27-0eb386de0cf8, arubacloud.com/overwritten-by: default/shop-dbaasrestore 2001a527-193c-46e0-a68b-6aec6cf850fb, arubacloud.com/overwritten-at: '2027-01-05T17:14:18Z 47217366-4156-4768-8c27-0eb386de0cf8'}
      namespace: default
      uid: 47217366-4156-4768-8c27-0eb386de0cf8
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/allow-restore': {}}}, 'f:spec': {'f:dbaasReference': {'f:name': {}}, 'f:name': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:16Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/overwritten-at': {}, 'f:arubacloud.com/overwritten-by': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a': {}}}}}]
      resourceVersion: '593'
      finalizers: [metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com]
      labels: {arubacloud.com/owner-dbaas: 47cd85e4-df5a-4d39-8c21-7128f03d4c5c, arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a: 'true'}
    spec:
      dbaasReference: {name: shop-dbaas}
      name: scratch
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:16Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:16Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:16Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:16Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:09Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: ff7b118e820865d6e005b860
      account: 654c2dacc8d7
      resourceID: scratch~f2698f6ab123
      origin: Created
      boundReferences: [dbaasReference default/shop-dbaas ff7b118e820865d6e005b860, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: a1ef828c8919
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      creationTime: '2027-01-05T17:14:16Z'
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSDatabase
    metadata:
      name: shop
      namespace: default
      uid: 359e9073-ceaa-4094-9753-3b1fed5e0e0e
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dbaasReference': {'f:name': {}}, 'f:name': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:16Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a': {}}}}}]
      resourceVersion: '552'
      finalizers: [metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop-dbaas","uid":"47cd85e4-df5a-4d39-8c21-7128f03d4c5c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:16.412Z 359e9073-ceaa-4094-9753-3b1fed5e0e0e', arubacloud.com/resource-tenant: ARU-000001 359e9073-ceaa-4094-9753-3b1fed5e0e0e, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 359e9073-ceaa-4094-9753-3b1fed5e0e0e', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/ff7b118e820865d6e005b860/databases 359e9073-ceaa-4094-9753-3b1fed5e0e0e, arubacloud.com/resource-account: 654c2dacc8d7 359e9073-ceaa-4094-9753-3b1fed5e0e0e, arubacloud.com/requested: shop 359e9073-ceaa-4094-9753-3b1fed5e0e0e, arubacloud.com/created-id: shop~909060047b9b 359e9073-ceaa-4094-9753-3b1fed5e0e0e}
      labels: {arubacloud.com/owner-dbaas: 47cd85e4-df5a-4d39-8c21-7128f03d4c5c, arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a: 'true'}
    spec:
      tenant: ARU-000001
      dbaasReference: {name: shop-dbaas}
      name: shop
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:16Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:16Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:16Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:16Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:09Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: ff7b118e820865d6e005b860
      account: 654c2dacc8d7
      resourceID: shop~909060047b9b
      origin: Created
      boundReferences: [dbaasReference default/shop-dbaas ff7b118e820865d6e005b860, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 45eb53e244ad
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      creationTime: '2027-01-05T17:14:16Z'
  dbaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: shop-dbaas
      namespace: default
      uid: 47cd85e4-df5a-4d39-8c21-7128f03d4c5c
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:autoscaling': {'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:engine': {}, 'f:flavorName': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-miypcfub-a7879d7b-dc39-4e8b-9d3d-df572843e956': {}, 'f:arubacloud.com/uses-wdvnodwv-efdf63d8-991d-4af1-bdb0-342f746939e5': {}, 'f:arubacloud.com/uses-ywbtplai-641cc47e-0de2-4f89-9b77-81982c97ea2a': {}, 'f:arubacloud.com/uses-zlnruubk-6b2c2ad6-7148-42aa-996b-61c41e40ae7f': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:16Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '517'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      labels: {arubacloud.com/uses-ywbtplai-641cc47e-0de2-4f89-9b77-81982c97ea2a: 'true', arubacloud.com/uses-miypcfub-a7879d7b-dc39-4e8b-9d3d-df572843e956: 'true', arubacloud.com/uses-wdvnodwv-efdf63d8-991d-4af1-bdb0-342f746939e5: 'true', arubacloud.com/uses-zlnruubk-6b2c2ad6-7148-42aa-996b-61c41e40ae7f: 'true', arubacloud.com/owner-project: a2e98a54-9d53-43e1-9ec9-3f597a756e1a}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a2e98a54-9d53-43e1-9ec9-3f597a756e1a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:14.816Z 47cd85e4-df5a-4d39-8c21-7128f03d4c5c', arubacloud.com/resource-tenant: ARU-000001 47cd85e4-df5a-4d39-8c21-7128f03d4c5c, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 47cd85e4-df5a-4d39-8c21-7128f03d4c5c', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas 47cd85e4-df5a-4d39-8c21-7128f03d4c5c, arubacloud.com/resource-account: 654c2dacc8d7 47cd85e4-df5a-4d39-8c21-7128f03d4c5c, arubacloud.com/created-id: ff7b118e820865d6e005b860 47cd85e4-df5a-4d39-8c21-7128f03d4c5c}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:16Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:16Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:16Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:09Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: ff7b118e820865d6e005b860
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web 17e0aa3c03983ca8ea7e9d49, subnetReference default/shop-front 50f244556f25e2a25a921187, vpcReference default/shop-net cca5a5a19e4d6e3c1846d424]
      edits: [{field: flavorName, settled: dbo2a4}, {field: elasticIPReference, settled: e87a1613e443df789558867f}, {field: billingPeriod, settled: hour}]
      appliedSpec: 744bf33fdb18
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
      sizeGB: 40
      privateIP: 10.20.1.11
      publicIP: 203.0.113.2
      vpcID: cca5a5a19e4d6e3c1846d424
      subnetID: 50f244556f25e2a25a921187
      securityGroupID: 17e0aa3c03983ca8ea7e9d49
      elasticIPID: e87a1613e443df789558867f
  dbaasgrants.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSGrant
    metadata:
      name: shop-dbaasgrant
      namespace: default
      uid: b773ab86-272e-48fb-a664-1ae8893a1d89
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:connectionSecret': {'f:name': {}}, 'f:databaseReference': {'f:name': {}}, 'f:role': {}, 'f:tenant': {}, 'f:userReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasgrants.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaasdatabase': {}, 'f:arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a': {}, 'f:arubacloud.com/uses-vwdpsstr-9fac3d6b-aa7f-4d5d-be84-efd6b9683eb2': {}, 'f:arubacloud.com/uses-wotkhvbj-47cd85e4-df5a-4d39-8c21-7128f03d4c5c': {}}}}}]
      resourceVersion: '587'
      finalizers: [metacontroller.io/compositecontroller-dbaasgrants.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaSDatabase","namespace":"default","name":"shop","uid":"359e9073-ceaa-4094-9753-3b1fed5e0e0e","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:17.605Z b773ab86-272e-48fb-a664-1ae8893a1d89', arubacloud.com/resource-tenant: ARU-000001 b773ab86-272e-48fb-a664-1ae8893a1d89, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 b773ab86-272e-48fb-a664-1ae8893a1d89', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/ff7b118e820865d6e005b860/databases/shop~909060047b9b/grants b773ab86-272e-48fb-a664-1ae8893a1d89, arubacloud.com/resource-account: 654c2dacc8d7 b773ab86-272e-48fb-a664-1ae8893a1d89, arubacloud.com/requested: shop b773ab86-272e-48fb-a664-1ae8893a1d89, arubacloud.com/created-id: shop~7bbfe6f4ab2f b773ab86-272e-48fb-a664-1ae8893a1d89}
      labels: {arubacloud.com/uses-vwdpsstr-9fac3d6b-aa7f-4d5d-be84-efd6b9683eb2: 'true', arubacloud.com/uses-wotkhvbj-47cd85e4-df5a-4d39-8c21-7128f03d4c5c: 'true', arubacloud.com/owner-dbaasdatabase: 359e9073-ceaa-4094-9753-3b1fed5e0e0e, arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:17Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:17Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:17Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:17Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: ff7b118e820865d6e005b860
      databaseID: shop~909060047b9b
      account: 654c2dacc8d7
      resourceID: shop~7bbfe6f4ab2f
      origin: Created
      boundReferences: [databaseReference default/shop shop~909060047b9b, dbaasReference default/shop-dbaas ff7b118e820865d6e005b860, projectReference default/shop-prod 4da5e709d4713d60c8a70639, userReference default/shop shop~d357795797c3]
      appliedSpec: 3ca390b0386f
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      userID: shop~d357795797c3
      connection: {names: [shop-database], version: 61467707-a02e-46bc-844f-44e0478a97e8/585, source: 90e1fac2-2182-40a4-baad-488a4b11f754/63/password, time: '2027-01-05T17:14:17Z'}
  dbaasrestores.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSRestore
    metadata:
      name: shop-dbaasrestore
      namespace: default
      uid: 2001a527-193c-46e0-a68b-6aec6cf850fb
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:backupReference': {'f:name': {}}, 'f:databaseReference': {'f:name': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasrestores.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-hralbqoq-272cabdd-a8b1-49bc-93d0-39e3770a8e39': {}, 'f:arubacloud.com/uses-nrqjwyqu-47217366-4156-4768-8c27-0eb386de0cf8': {}, 'f:arubacloud.com/uses-wotkhvbj-47cd85e4-df5a-4d39-8c21-7128f03d4c5c': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:33Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '599'
      finalizers: [metacontroller.io/compositecontroller-dbaasrestores.arubacloud.com]
      labels: {arubacloud.com/uses-hralbqoq-272cabdd-a8b1-49bc-93d0-39e3770a8e39: 'true', arubacloud.com/uses-nrqjwyqu-47217366-4156-4768-8c27-0eb386de0cf8: 'true', arubacloud.com/uses-wotkhvbj-47cd85e4-df5a-4d39-8c21-7128f03d4c5c: 'true', arubacloud.com/owner-project: a2e98a54-9d53-43e1-9ec9-3f597a756e1a}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a2e98a54-9d53-43e1-9ec9-3f597a756e1a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:18.252Z 2001a527-193c-46e0-a68b-6aec6cf850fb', arubacloud.com/resource-tenant: ARU-000001 2001a527-193c-46e0-a68b-6aec6cf850fb, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 2001a527-193c-46e0-a68b-6aec6cf850fb', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups 2001a527-193c-46e0-a68b-6aec6cf850fb, arubacloud.com/resource-account: 654c2dacc8d7 2001a527-193c-46e0-a68b-6aec6cf850fb, arubacloud.com/created-id: accepted-2001a527-193c-46e0-a68b-6aec6cf850fb 2001a527-193c-46e0-a68b-6aec6cf850fb}
    spec:
      tenant: ARU-000001
      backupReference: {name: shop-scratch}
      databaseReference: {name: shop-scratch}
    status:
      observedGeneration: 1
      dbaasReference: {name: shop-dbaas, namespace: default}
      phase: Active
      message: 'The cloud has accepted the restore, but does not report its result: check the data, then delete this object'
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:18Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:20Z'}, {type: Provisioning, status: 'False', reason: Synchronized, message: Provisioning Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Ready, status: 'True', reason: Available, message: 'The cloud has accepted the restore, but does not report its result: check the data, then delete this object', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: accepted-2001a527-193c-46e0-a68b-6aec6cf850fb
      origin: Created
      boundReferences: [backupReference default/shop-scratch d450fe4aec4f217bb306d1a8, databaseReference default/shop-scratch scratch~f2698f6ab123, dbaasReference default/shop-dbaas ff7b118e820865d6e005b860, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      backupID: d450fe4aec4f217bb306d1a8
      databaseID: scratch~f2698f6ab123
      dbaasID: ff7b118e820865d6e005b860
      appliedSpec: 44136fa355b3
      cloudState: Active
  dbaasusers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSUser
    metadata:
      name: shop
      namespace: default
      uid: 9fac3d6b-aa7f-4d5d-be84-efd6b9683eb2
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dbaasReference': {'f:name': {}}, 'f:passwordFrom': {'f:secretKeyRef': {'f:key': {}, 'f:name': {}}}, 'f:tenant': {}, 'f:username': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasusers.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '561'
      finalizers: [metacontroller.io/compositecontroller-dbaasusers.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop-dbaas","uid":"47cd85e4-df5a-4d39-8c21-7128f03d4c5c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:16.557Z 9fac3d6b-aa7f-4d5d-be84-efd6b9683eb2', arubacloud.com/resource-tenant: ARU-000001 9fac3d6b-aa7f-4d5d-be84-efd6b9683eb2, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 9fac3d6b-aa7f-4d5d-be84-efd6b9683eb2', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/ff7b118e820865d6e005b860/users 9fac3d6b-aa7f-4d5d-be84-efd6b9683eb2, arubacloud.com/resource-account: 654c2dacc8d7 9fac3d6b-aa7f-4d5d-be84-efd6b9683eb2, arubacloud.com/requested: shop 9fac3d6b-aa7f-4d5d-be84-efd6b9683eb2, arubacloud.com/created-id: shop~d357795797c3 9fac3d6b-aa7f-4d5d-be84-efd6b9683eb2}
      labels: {arubacloud.com/owner-dbaas: 47cd85e4-df5a-4d39-8c21-7128f03d4c5c, arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a: 'true'}
    spec:
      tenant: ARU-000001
      dbaasReference: {name: shop-dbaas}
      username: shop
      passwordFrom: {secretKeyRef: {name: shop-password, key: password}}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:16Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:17Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:17Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:17Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}]
      seenSecret: 90e1fac2-2182-40a4-baad-488a4b11f754/63/password
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: ff7b118e820865d6e005b860
      account: 654c2dacc8d7
      resourceID: shop~d357795797c3
      origin: Created
      boundReferences: [dbaasReference default/shop-dbaas ff7b118e820865d6e005b860, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      sentSecret: 90e1fac2-2182-40a4-baad-488a4b11f754/63/password
      secretDigest: 955df2221877f4fd:f18f84ee119acc1be2dad6ff
      appliedSpec: dc0425d44b3a
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-db-ip
      namespace: default
      uid: 641cc47e-0de2-4f89-9b77-81982c97ea2a
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:16Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '519'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a2e98a54-9d53-43e1-9ec9-3f597a756e1a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:12.302Z 641cc47e-0de2-4f89-9b77-81982c97ea2a', arubacloud.com/resource-tenant: ARU-000001 641cc47e-0de2-4f89-9b77-81982c97ea2a, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 641cc47e-0de2-4f89-9b77-81982c97ea2a', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 641cc47e-0de2-4f89-9b77-81982c97ea2a, arubacloud.com/resource-account: 654c2dacc8d7 641cc47e-0de2-4f89-9b77-81982c97ea2a, arubacloud.com/created-id: e87a1613e443df789558867f 641cc47e-0de2-4f89-9b77-81982c97ea2a, arubacloud.com/used-by: DBaaS default/shop-dbaas}
      labels: {arubacloud.com/owner-project: a2e98a54-9d53-43e1-9ec9-3f597a756e1a}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Used
      address: 203.0.113.2
      usedBy: default/shop-dbaas
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-front-ip
      namespace: default
      uid: c7a66027-260b-481f-9f05-47bc5d51cf2e
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:16Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '553'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a2e98a54-9d53-43e1-9ec9-3f597a756e1a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:12.302Z c7a66027-260b-481f-9f05-47bc5d51cf2e', arubacloud.com/resource-tenant: ARU-000001 c7a66027-260b-481f-9f05-47bc5d51cf2e, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 c7a66027-260b-481f-9f05-47bc5d51cf2e', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps c7a66027-260b-481f-9f05-47bc5d51cf2e, arubacloud.com/resource-account: 654c2dacc8d7 c7a66027-260b-481f-9f05-47bc5d51cf2e, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 c7a66027-260b-481f-9f05-47bc5d51cf2e, arubacloud.com/used-by: CloudServer default/shop-cloudserver}
      labels: {arubacloud.com/owner-project: a2e98a54-9d53-43e1-9ec9-3f597a756e1a}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Used
      address: 203.0.113.1
      usedBy: default/shop-cloudserver
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-registry-ip
      namespace: default
      uid: c66b6f9b-3033-4c49-bbd3-1dd393f4d828
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '580'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a2e98a54-9d53-43e1-9ec9-3f597a756e1a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:12.302Z c66b6f9b-3033-4c49-bbd3-1dd393f4d828', arubacloud.com/resource-tenant: ARU-000001 c66b6f9b-3033-4c49-bbd3-1dd393f4d828, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 c66b6f9b-3033-4c49-bbd3-1dd393f4d828', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps c66b6f9b-3033-4c49-bbd3-1dd393f4d828, arubacloud.com/resource-account: 654c2dacc8d7 c66b6f9b-3033-4c49-bbd3-1dd393f4d828, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 c66b6f9b-3033-4c49-bbd3-1dd393f4d828, arubacloud.com/used-by: ContainerRegistry default/shop-containerregistry}
      labels: {arubacloud.com/owner-project: a2e98a54-9d53-43e1-9ec9-3f597a756e1a}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Used
      address: 203.0.113.3
      usedBy: default/shop-containerregistry
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-vpn
      namespace: default
      uid: 65cf1a0f-5cb0-439d-aec6-94facecb6825
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '498'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a2e98a54-9d53-43e1-9ec9-3f597a756e1a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:12.302Z 65cf1a0f-5cb0-439d-aec6-94facecb6825', arubacloud.com/resource-tenant: ARU-000001 65cf1a0f-5cb0-439d-aec6-94facecb6825, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 65cf1a0f-5cb0-439d-aec6-94facecb6825', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 65cf1a0f-5cb0-439d-aec6-94facecb6825, arubacloud.com/resource-account: 654c2dacc8d7 65cf1a0f-5cb0-439d-aec6-94facecb6825, arubacloud.com/created-id: c17c627923c6612f48268673 65cf1a0f-5cb0-439d-aec6-94facecb6825, arubacloud.com/used-by: VPNTunnel default/shop-office}
      labels: {arubacloud.com/owner-project: a2e98a54-9d53-43e1-9ec9-3f597a756e1a}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Used
      address: 203.0.113.4
      usedBy: default/shop-office
  kaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KaaS
    metadata:
      name: shop-kaas
      namespace: default
      uid: db6ba27b-79d3-4888-841f-da9808152991
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:apiServer': {'f:allowedCIDRs': {}, 'f:private': {}}, 'f:billingPeriod': {}, 'f:connectionSecret': {'f:name': {}}, 'f:deleteLoadBalancerIPs': {}, 'f:highAvailability': {}, 'f:kubernetesVersion': {}, 'f:maxStorageGB': {}, 'f:nodeCIDR': {}, 'f:nodePools': {'k:{"name":"jobs"}': {.: {}, 'f:autoscaling': {'f:max': {}, 'f:min': {}}, 'f:flavorName': {}, 'f:name': {}, 'f:nodes': {}, 'f:zone': {}}, 'k:{"name":"main"}': {.: {}, 'f:flavorName': {}, 'f:name': {}, 'f:nodes': {}, 'f:zone': {}}}, 'f:podCIDR': {}, 'f:region': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/items-requested': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-miypcfub-a7879d7b-dc39-4e8b-9d3d-df572843e956': {}, 'f:arubacloud.com/uses-zlnruubk-6b2c2ad6-7148-42aa-996b-61c41e40ae7f': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:16Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '518'
      finalizers: [metacontroller.io/compositecontroller-kaases.arubacloud.com]
      labels: {arubacloud.com/uses-miypcfub-a7879d7b-dc39-4e8b-9d3d-df572843e956: 'true', arubacloud.com/uses-zlnruubk-6b2c2ad6-7148-42aa-996b-61c41e40ae7f: 'true', arubacloud.com/owner-project: a2e98a54-9d53-43e1-9ec9-3f597a756e1a}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a2e98a54-9d53-43e1-9ec9-3f597a756e1a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:14.648Z db6ba27b-79d3-4888-841f-da9808152991', arubacloud.com/resource-tenant: ARU-000001 db6ba27b-79d3-4888-841f-da9808152991, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 db6ba27b-79d3-4888-841f-da9808152991', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Container/kaas db6ba27b-79d3-4888-841f-da9808152991, arubacloud.com/resource-account: 654c2dacc8d7 db6ba27b-79d3-4888-841f-da9808152991, arubacloud.com/items-requested: '{"nodePools":{"jobs":"new@440","main":"new@440"}} db6ba27b-79d3-4888-841f-da9808152991', arubacloud.com/created-id: ded733e8b421eaeb534097ca db6ba27b-79d3-4888-841f-da9808152991}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:16Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:16Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:16Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: ded733e8b421eaeb534097ca
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, subnetReference default/shop-front 50f244556f25e2a25a921187, vpcReference default/shop-net cca5a5a19e4d6e3c1846d424]
      appliedSpec: 418af92fd721
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
      kubernetesVersion: 1.33.2
      nodes: 4
      managementIP: 203.0.113.5
      vpcID: cca5a5a19e4d6e3c1846d424
      subnetID: 50f244556f25e2a25a921187
      nodePoolsMade: ['jobs 2027-01-05T17:14:14.665693Z new@440', 'main 2027-01-05T17:14:14.665674Z new@440']
      connection: {names: [shop-kubeconfig], version: fc4d184e-3720-4eb3-a3d2-9c250909c375/515, source: ded733e8b421eaeb534097ca/1.33.2, time: '2027-01-05T17:14:15Z'}
  keypairs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KeyPair
    metadata:
      name: ops-laptop
      namespace: default
      uid: 9af6b5bd-4b73-4ce5-83ac-ec7fab853f08
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:value': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-keypairs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '356'
      finalizers: [metacontroller.io/compositecontroller-keypairs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a2e98a54-9d53-43e1-9ec9-3f597a756e1a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:12.369Z 9af6b5bd-4b73-4ce5-83ac-ec7fab853f08', arubacloud.com/resource-tenant: ARU-000001 9af6b5bd-4b73-4ce5-83ac-ec7fab853f08, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 9af6b5bd-4b73-4ce5-83ac-ec7fab853f08', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/keyPairs 9af6b5bd-4b73-4ce5-83ac-ec7fab853f08, arubacloud.com/resource-account: 654c2dacc8d7 9af6b5bd-4b73-4ce5-83ac-ec7fab853f08, arubacloud.com/created-id: e8e5216afcbd04c340212ef7 9af6b5bd-4b73-4ce5-83ac-ec7fab853f08}
      labels: {arubacloud.com/owner-project: a2e98a54-9d53-43e1-9ec9-3f597a756e1a}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE ops
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e8e5216afcbd04c340212ef7
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: d35baf4c5f3d
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
  kmips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KMIP
    metadata:
      name: shop-kmip
      namespace: default
      uid: 17303834-209e-4ba9-8bd4-8aa76dbcda9a
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:connectionSecret': {'f:name': {}}, 'f:kmsReference': {'f:name': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kmips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-kms': {}, 'f:arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '483'
      finalizers: [metacontroller.io/compositecontroller-kmips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"KMS","namespace":"default","name":"shop-kms","uid":"b1c6eed0-f82d-413f-ba9d-6e7c765a90b1","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:13.722Z 17303834-209e-4ba9-8bd4-8aa76dbcda9a', arubacloud.com/resource-tenant: ARU-000001 17303834-209e-4ba9-8bd4-8aa76dbcda9a, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 17303834-209e-4ba9-8bd4-8aa76dbcda9a', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Security/kms/5487ce1eaf19922ad9b8a714/kmip 17303834-209e-4ba9-8bd4-8aa76dbcda9a, arubacloud.com/resource-account: 654c2dacc8d7 17303834-209e-4ba9-8bd4-8aa76dbcda9a, arubacloud.com/created-id: c8f8e3d0d3290a4cb5d32b16 17303834-209e-4ba9-8bd4-8aa76dbcda9a}
      labels: {arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a: 'true', arubacloud.com/owner-kms: b1c6eed0-f82d-413f-ba9d-6e7c765a90b1}
    spec:
      tenant: ARU-000001
      kmsReference: {name: shop-kms}
      connectionSecret: {name: shop-kmip}
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}]
      projectID: 4da5e709d4713d60c8a70639
      kmsID: 5487ce1eaf19922ad9b8a714
      account: 654c2dacc8d7
      resourceID: c8f8e3d0d3290a4cb5d32b16
      origin: Created
      boundReferences: [kmsReference default/shop-kms 5487ce1eaf19922ad9b8a714, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 44136fa355b3
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: CertificateAvailable
      connection: {names: [shop-kmip], version: b8722036-5e16-495c-b10b-6cfd0d16015a/480, source: 'c8f8e3d0d3290a4cb5d32b16/2027-01-05T17:14:13.758171Z', time: '2027-01-05T17:14:14Z'}
  kmses.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KMS
    metadata:
      name: shop-kms
      namespace: default
      uid: b1c6eed0-f82d-413f-ba9d-6e7c765a90b1
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kmses.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '366'
      finalizers: [metacontroller.io/compositecontroller-kmses.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a2e98a54-9d53-43e1-9ec9-3f597a756e1a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:12.420Z b1c6eed0-f82d-413f-ba9d-6e7c765a90b1', arubacloud.com/resource-tenant: ARU-000001 b1c6eed0-f82d-413f-ba9d-6e7c765a90b1, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 b1c6eed0-f82d-413f-ba9d-6e7c765a90b1', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Security/kms b1c6eed0-f82d-413f-ba9d-6e7c765a90b1, arubacloud.com/resource-account: 654c2dacc8d7 b1c6eed0-f82d-413f-ba9d-6e7c765a90b1, arubacloud.com/created-id: 5487ce1eaf19922ad9b8a714 b1c6eed0-f82d-413f-ba9d-6e7c765a90b1}
      labels: {arubacloud.com/owner-project: a2e98a54-9d53-43e1-9ec9-3f597a756e1a}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      billingPeriod: Hour
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5487ce1eaf19922ad9b8a714
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: fa5fd1b46889
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
  kmskeys.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KMSKey
    metadata:
      name: shop-kmskey
      namespace: default
      uid: 67148e6f-7572-41a5-8da7-ae905e29464a
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:algorithm': {}, 'f:kmsReference': {'f:name': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kmskeys.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-kms': {}, 'f:arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '443'
      finalizers: [metacontroller.io/compositecontroller-kmskeys.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"KMS","namespace":"default","name":"shop-kms","uid":"b1c6eed0-f82d-413f-ba9d-6e7c765a90b1","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:13.721Z 67148e6f-7572-41a5-8da7-ae905e29464a', arubacloud.com/resource-tenant: ARU-000001 67148e6f-7572-41a5-8da7-ae905e29464a, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 67148e6f-7572-41a5-8da7-ae905e29464a', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Security/kms/5487ce1eaf19922ad9b8a714/keys 67148e6f-7572-41a5-8da7-ae905e29464a, arubacloud.com/resource-account: 654c2dacc8d7 67148e6f-7572-41a5-8da7-ae905e29464a, arubacloud.com/created-id: 66194cb1d71037d1b83e90ec 67148e6f-7572-41a5-8da7-ae905e29464a}
      labels: {arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a: 'true', arubacloud.com/owner-kms: b1c6eed0-f82d-413f-ba9d-6e7c765a90b1}
    spec:
      tenant: ARU-000001
      kmsReference: {name: shop-kms}
      algorithm: Aes
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}]
      projectID: 4da5e709d4713d60c8a70639
      kmsID: 5487ce1eaf19922ad9b8a714
      account: 654c2dacc8d7
      resourceID: 66194cb1d71037d1b83e90ec
      origin: Created
      boundReferences: [kmsReference default/shop-kms 5487ce1eaf19922ad9b8a714, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 9b0d7c690fd3
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 1c579615-f94d-49dd-b7a5-2a48042850b3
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
      uid: 84aa4682-bf29-4d79-904e-5c5324037706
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
      uid: a63a4e01-74f7-4a8d-babd-1b3cdbe58977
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
      name: shop-prod
      namespace: default
      uid: a2e98a54-9d53-43e1-9ec9-3f597a756e1a
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}]
      resourceVersion: '250'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:14:11.107Z a2e98a54-9d53-43e1-9ec9-3f597a756e1a', arubacloud.com/resource-tenant: ARU-000001 a2e98a54-9d53-43e1-9ec9-3f597a756e1a, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 a2e98a54-9d53-43e1-9ec9-3f597a756e1a', arubacloud.com/resource-path: /projects a2e98a54-9d53-43e1-9ec9-3f597a756e1a, arubacloud.com/resource-account: 654c2dacc8d7 a2e98a54-9d53-43e1-9ec9-3f597a756e1a, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 a2e98a54-9d53-43e1-9ec9-3f597a756e1a}
    spec:
      tenant: ARU-000001
      description: Web shop, production
      tags: [shop, production]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: a7bacd68a612
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
  scheduledjobs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ScheduledJob
    metadata:
      name: shop-scheduledjob
      namespace: default
      uid: bd99b7ef-fae2-4619-bd2e-9db56c582783
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:action': {}, 'f:cron': {}, 'f:enabled': {}, 'f:region': {}, 'f:serverReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:until': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-scheduledjobs.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-dsrtjoab-0e14fe80-d1f9-4b3f-8546-a33534814af9': {}}}}}]
      resourceVersion: '579'
      finalizers: [metacontroller.io/compositecontroller-scheduledjobs.arubacloud.com]
      labels: {arubacloud.com/uses-dsrtjoab-0e14fe80-d1f9-4b3f-8546-a33534814af9: 'true', arubacloud.com/owner-project: a2e98a54-9d53-43e1-9ec9-3f597a756e1a}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a2e98a54-9d53-43e1-9ec9-3f597a756e1a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:17.154Z bd99b7ef-fae2-4619-bd2e-9db56c582783', arubacloud.com/resource-tenant: ARU-000001 bd99b7ef-fae2-4619-bd2e-9db56c582783, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 bd99b7ef-fae2-4619-bd2e-9db56c582783', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Schedule/jobs bd99b7ef-fae2-4619-bd2e-9db56c582783, arubacloud.com/resource-account: 654c2dacc8d7 bd99b7ef-fae2-4619-bd2e-9db56c582783, arubacloud.com/requested: 89b5aaa6b126 bd99b7ef-fae2-4619-bd2e-9db56c582783, arubacloud.com/created-id: e5eeac76148b2758d7ab7928 bd99b7ef-fae2-4619-bd2e-9db56c582783}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:17Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:17Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:17Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:17Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e5eeac76148b2758d7ab7928
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 655471581c2c
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
      nextExecution: '2027-01-05T20:00:00Z'
      serverID: 51ef1922fe43c49e149818d1
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-password
      namespace: default
      uid: 90e1fac2-2182-40a4-baad-488a4b11f754
      creationTimestamp: '2027-01-05T17:14:09Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:type': {}}}]
      resourceVersion: '63'
    type: arubacloud.com/password
    data:
      password: Q2FuYXJ5LTEtd29yZA==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-vpn
      namespace: default
      uid: 1754f416-7846-481b-8770-ebc5af650c69
      creationTimestamp: '2027-01-05T17:14:09Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:type': {}}}]
      resourceVersion: '64'
    type: arubacloud.com/password
    data:
      password: Q2FuYXJ5LTEtd29yZA==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-kmip
      namespace: default
      ownerReferences: [{apiVersion: arubacloud.com/v1alpha1, kind: KMIP, name: shop-kmip, uid: 17303834-209e-4ba9-8bd4-8aa76dbcda9a, controller: true}]
      uid: b8722036-5e16-495c-b10b-6cfd0d16015a
      creationTimestamp: '2027-01-05T17:14:14Z'
      managedFields: [{manager: aruba-cloud-operator, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:tls.crt': {}, 'f:tls.key': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"17303834-209e-4ba9-8bd4-8aa76dbcda9a"}': {.: {}, 'f:apiVersion': {}, 'f:controller': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '480'
    type: arubacloud.com/connection
    data:
      tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCmMybHRkV3hoZEdWa0lEbGpZVFUwT1Rsa01EQTBZV1UxTkRWaE1ERXhObUpsTldGaU1HTXhOamd4Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
      tls.key: LS0tLS1CRUdJTiBTSU1VTEFURUQgS0VZLS0tLS0KYzJsdGRXeGhkR1ZrSURsallUVTBPVGxrTURBMFlXVTFORFZoTURFeE5tSmxOV0ZpTUdNeE5qZ3gKLS0tLS1FTkQgU0lNVUxBVEVEIEtFWS0tLS0tCg==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-kubeconfig
      namespace: default
      ownerReferences: [{apiVersion: arubacloud.com/v1alpha1, kind: KaaS, name: shop-kaas, uid: db6ba27b-79d3-4888-841f-da9808152991, controller: true}]
      uid: fc4d184e-3720-4eb3-a3d2-9c250909c375
      creationTimestamp: '2027-01-05T17:14:16Z'
      managedFields: [{manager: aruba-cloud-operator, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:16Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:value': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"db6ba27b-79d3-4888-841f-da9808152991"}': {.: {}, 'f:apiVersion': {}, 'f:controller': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '515'
    type: arubacloud.com/connection
    data:
      value: ewogICJhcGlWZXJzaW9uIjogInYxIiwKICAia2luZCI6ICJDb25maWciLAogICJjbHVzdGVycyI6IFsKICAgIHsKICAgICAgIm5hbWUiOiAic2hvcC1rYWFzIiwKICAgICAgImNsdXN0ZXIiOiB7CiAgICAgICAgInNlcnZlciI6ICJodHRwczovL2RlZDczM2U4YjQyMWVhZWI1MzQwOTdjYS5rYWFzLmludmFsaWQ6NjQ0MyIKICAgICAgfQogICAgfQogIF0sCiAgInVzZXJzIjogWwogICAgewogICAgICAibmFtZSI6ICJhZG1pbiIsCiAgICAgICJ1c2VyIjogewogICAgICAgICJ0b2tlbiI6ICJjZDlkMmI3ZDI0N2E4MzMzZjdiMGI3ZDJjZGE4MDU2YyIKICAgICAgfQogICAgfQogIF0sCiAgImNvbnRleHRzIjogWwogICAgewogICAgICAibmFtZSI6ICJzaG9wLWthYXMiLAogICAgICAiY29udGV4dCI6IHsKICAgICAgICAiY2x1c3RlciI6ICJzaG9wLWthYXMiLAogICAgICAgICJ1c2VyIjogImFkbWluIgogICAgICB9CiAgICB9CiAgXSwKICAiY3VycmVudC1jb250ZXh0IjogInNob3Ata2FhcyIKfQo=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-database
      namespace: default
      ownerReferences: [{apiVersion: arubacloud.com/v1alpha1, kind: DBaaSGrant, name: shop-dbaasgrant, uid: b773ab86-272e-48fb-a664-1ae8893a1d89, controller: true}]
      uid: 61467707-a02e-46bc-844f-44e0478a97e8
      creationTimestamp: '2027-01-05T17:14:17Z'
      managedFields: [{manager: aruba-cloud-operator, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:17Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:database': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:publicHost': {}, 'f:username': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"b773ab86-272e-48fb-a664-1ae8893a1d89"}': {.: {}, 'f:apiVersion': {}, 'f:controller': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '585'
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
      uid: efdf63d8-991d-4af1-bdb0-342f746939e5
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '441'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-net","uid":"6b2c2ad6-7148-42aa-996b-61c41e40ae7f","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:13.721Z efdf63d8-991d-4af1-bdb0-342f746939e5', arubacloud.com/resource-tenant: ARU-000001 efdf63d8-991d-4af1-bdb0-342f746939e5, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 efdf63d8-991d-4af1-bdb0-342f746939e5', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/cca5a5a19e4d6e3c1846d424/securityGroups efdf63d8-991d-4af1-bdb0-342f746939e5, arubacloud.com/resource-account: 654c2dacc8d7 efdf63d8-991d-4af1-bdb0-342f746939e5, arubacloud.com/created-id: 17e0aa3c03983ca8ea7e9d49 efdf63d8-991d-4af1-bdb0-342f746939e5}
      labels: {arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a: 'true', arubacloud.com/owner-vpc: 6b2c2ad6-7148-42aa-996b-61c41e40ae7f}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      vpcReference: {name: shop-net}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: cca5a5a19e4d6e3c1846d424
      account: 654c2dacc8d7
      resourceID: 17e0aa3c03983ca8ea7e9d49
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-net cca5a5a19e4d6e3c1846d424]
      appliedSpec: 57f542efd378
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
  securityrules.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: shop-https-in
      namespace: default
      uid: 54e102ad-9ad2-41bb-98ba-87de0d7a1922
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:target': {'f:type': {}, 'f:value': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a': {}, 'f:arubacloud.com/uses-zlnruubk-6b2c2ad6-7148-42aa-996b-61c41e40ae7f': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '507'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop-web","uid":"efdf63d8-991d-4af1-bdb0-342f746939e5","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:14.933Z 54e102ad-9ad2-41bb-98ba-87de0d7a1922', arubacloud.com/resource-tenant: ARU-000001 54e102ad-9ad2-41bb-98ba-87de0d7a1922, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 54e102ad-9ad2-41bb-98ba-87de0d7a1922', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/cca5a5a19e4d6e3c1846d424/securityGroups/17e0aa3c03983ca8ea7e9d49/securityRules 54e102ad-9ad2-41bb-98ba-87de0d7a1922, arubacloud.com/resource-account: 654c2dacc8d7 54e102ad-9ad2-41bb-98ba-87de0d7a1922, arubacloud.com/requested: 2c02d66a3b3d 54e102ad-9ad2-41bb-98ba-87de0d7a1922, arubacloud.com/created-id: 4a84eb038d1fd9b74d2b9deb 54e102ad-9ad2-41bb-98ba-87de0d7a1922}
      labels: {arubacloud.com/owner-securitygroup: efdf63d8-991d-4af1-bdb0-342f746939e5, arubacloud.com/uses-zlnruubk-6b2c2ad6-7148-42aa-996b-61c41e40ae7f: 'true', arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:15Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:15Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:15Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: cca5a5a19e4d6e3c1846d424
      securityGroupID: 17e0aa3c03983ca8ea7e9d49
      account: 654c2dacc8d7
      resourceID: 4a84eb038d1fd9b74d2b9deb
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web 17e0aa3c03983ca8ea7e9d49, vpcReference default/shop-net cca5a5a19e4d6e3c1846d424]
      appliedSpec: 5222ed56a2b5
      hiddenFields: [tags]
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: shop-securityrule
      namespace: default
      uid: a69f5a17-ef8e-4de9-9704-047b55e18554
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:tags': {}, 'f:target': {'f:type': {}, 'f:value': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a': {}, 'f:arubacloud.com/uses-zlnruubk-6b2c2ad6-7148-42aa-996b-61c41e40ae7f': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '510'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop-web","uid":"efdf63d8-991d-4af1-bdb0-342f746939e5","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:14.934Z a69f5a17-ef8e-4de9-9704-047b55e18554', arubacloud.com/resource-tenant: ARU-000001 a69f5a17-ef8e-4de9-9704-047b55e18554, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 a69f5a17-ef8e-4de9-9704-047b55e18554', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/cca5a5a19e4d6e3c1846d424/securityGroups/17e0aa3c03983ca8ea7e9d49/securityRules a69f5a17-ef8e-4de9-9704-047b55e18554, arubacloud.com/resource-account: 654c2dacc8d7 a69f5a17-ef8e-4de9-9704-047b55e18554, arubacloud.com/requested: 4256a5f20b59 a69f5a17-ef8e-4de9-9704-047b55e18554, arubacloud.com/created-id: 8c25166a1ff39849b4e1357d a69f5a17-ef8e-4de9-9704-047b55e18554}
      labels: {arubacloud.com/owner-securitygroup: efdf63d8-991d-4af1-bdb0-342f746939e5, arubacloud.com/uses-zlnruubk-6b2c2ad6-7148-42aa-996b-61c41e40ae7f: 'true', arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:15Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:15Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:15Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: cca5a5a19e4d6e3c1846d424
      securityGroupID: 17e0aa3c03983ca8ea7e9d49
      account: 654c2dacc8d7
      resourceID: 8c25166a1ff39849b4e1357d
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web 17e0aa3c03983ca8ea7e9d49, vpcReference default/shop-net cca5a5a19e4d6e3c1846d424]
      appliedSpec: 029a643221c7
      hiddenFields: [tags]
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: shop-traffic-out
      namespace: default
      uid: c48574c8-4a82-4ffc-94c6-72d11a68d831
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:target': {'f:type': {}, 'f:value': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a': {}, 'f:arubacloud.com/uses-zlnruubk-6b2c2ad6-7148-42aa-996b-61c41e40ae7f': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '506'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop-web","uid":"efdf63d8-991d-4af1-bdb0-342f746939e5","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:14.818Z c48574c8-4a82-4ffc-94c6-72d11a68d831', arubacloud.com/resource-tenant: ARU-000001 c48574c8-4a82-4ffc-94c6-72d11a68d831, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 c48574c8-4a82-4ffc-94c6-72d11a68d831', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/cca5a5a19e4d6e3c1846d424/securityGroups/17e0aa3c03983ca8ea7e9d49/securityRules c48574c8-4a82-4ffc-94c6-72d11a68d831, arubacloud.com/resource-account: 654c2dacc8d7 c48574c8-4a82-4ffc-94c6-72d11a68d831, arubacloud.com/requested: 5c734d16d28d c48574c8-4a82-4ffc-94c6-72d11a68d831, arubacloud.com/created-id: 1beb37117d41e602eece328b c48574c8-4a82-4ffc-94c6-72d11a68d831}
      labels: {arubacloud.com/owner-securitygroup: efdf63d8-991d-4af1-bdb0-342f746939e5, arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a: 'true', arubacloud.com/uses-zlnruubk-6b2c2ad6-7148-42aa-996b-61c41e40ae7f: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:15Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:15Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:15Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: cca5a5a19e4d6e3c1846d424
      securityGroupID: 17e0aa3c03983ca8ea7e9d49
      account: 654c2dacc8d7
      resourceID: 1beb37117d41e602eece328b
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web 17e0aa3c03983ca8ea7e9d49, vpcReference default/shop-net cca5a5a19e4d6e3c1846d424]
      appliedSpec: 94407b64c132
      hiddenFields: [tags]
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
  snapshots.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Snapshot
    metadata:
      name: shop-snapshot
      namespace: default
      uid: 5c576604-72f0-4b3d-8dcd-1b36aa3efe43
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-snapshots.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-oxazjpxk-417a9a9b-2029-43b9-b98d-7b3b011f209f': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '436'
      finalizers: [metacontroller.io/compositecontroller-snapshots.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a2e98a54-9d53-43e1-9ec9-3f597a756e1a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:13.560Z 5c576604-72f0-4b3d-8dcd-1b36aa3efe43', arubacloud.com/resource-tenant: ARU-000001 5c576604-72f0-4b3d-8dcd-1b36aa3efe43, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 5c576604-72f0-4b3d-8dcd-1b36aa3efe43', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/snapshots 5c576604-72f0-4b3d-8dcd-1b36aa3efe43, arubacloud.com/resource-account: 654c2dacc8d7 5c576604-72f0-4b3d-8dcd-1b36aa3efe43, arubacloud.com/created-id: 0ff18e0242af9fc385776e9a 5c576604-72f0-4b3d-8dcd-1b36aa3efe43}
      labels: {arubacloud.com/uses-oxazjpxk-417a9a9b-2029-43b9-b98d-7b3b011f209f: 'true', arubacloud.com/owner-project: a2e98a54-9d53-43e1-9ec9-3f597a756e1a}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      volumeReference: {name: shop-web1-data}
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 0ff18e0242af9fc385776e9a
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, volumeReference default/shop-web1-data e6f4590b9a164106cf6a659e]
      appliedSpec: 095a571353cc
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
      volumeName: shop-web1-data
      sizeGB: 20
      creationTime: '2027-01-05T17:14:13Z'
      volumeID: e6f4590b9a164106cf6a659e
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop-front
      namespace: default
      uid: a7879d7b-dc39-4e8b-9d3d-df572843e956
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:dns': {}, 'f:enabled': {}, 'f:range': {'f:count': {}, 'f:start': {}}, 'f:routes': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '434'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-net","uid":"6b2c2ad6-7148-42aa-996b-61c41e40ae7f","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:13.547Z a7879d7b-dc39-4e8b-9d3d-df572843e956', arubacloud.com/resource-tenant: ARU-000001 a7879d7b-dc39-4e8b-9d3d-df572843e956, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 a7879d7b-dc39-4e8b-9d3d-df572843e956', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/cca5a5a19e4d6e3c1846d424/subnets a7879d7b-dc39-4e8b-9d3d-df572843e956, arubacloud.com/resource-account: 654c2dacc8d7 a7879d7b-dc39-4e8b-9d3d-df572843e956, arubacloud.com/created-id: 50f244556f25e2a25a921187 a7879d7b-dc39-4e8b-9d3d-df572843e956}
      labels: {arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a: 'true', arubacloud.com/owner-vpc: 6b2c2ad6-7148-42aa-996b-61c41e40ae7f}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: cca5a5a19e4d6e3c1846d424
      account: 654c2dacc8d7
      resourceID: 50f244556f25e2a25a921187
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-net cca5a5a19e4d6e3c1846d424]
      appliedSpec: 0040dd9adac3
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
      cidr: 10.20.1.0/24
      gateway: 10.20.1.1
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop-tools
      namespace: default
      uid: 0cc71d5f-0a64-4fa2-8bc4-339b20180cd9
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:region': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '435'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-tools","uid":"10785cd5-2c15-464b-8759-8ee43cb4a3f9","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:13.548Z 0cc71d5f-0a64-4fa2-8bc4-339b20180cd9', arubacloud.com/resource-tenant: ARU-000001 0cc71d5f-0a64-4fa2-8bc4-339b20180cd9, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 0cc71d5f-0a64-4fa2-8bc4-339b20180cd9', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/19488dec4f65d4d9259f4329/subnets 0cc71d5f-0a64-4fa2-8bc4-339b20180cd9, arubacloud.com/resource-account: 654c2dacc8d7 0cc71d5f-0a64-4fa2-8bc4-339b20180cd9, arubacloud.com/created-id: dd84f39e71545a137a1d5006 0cc71d5f-0a64-4fa2-8bc4-339b20180cd9}
      labels: {arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a: 'true', arubacloud.com/owner-vpc: 10785cd5-2c15-464b-8759-8ee43cb4a3f9}
    spec:
      cidr: 10.30.1.0/24
      vpcReference: {name: shop-tools}
      region: ITBG-Bergamo
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 19488dec4f65d4d9259f4329
      account: 654c2dacc8d7
      resourceID: dd84f39e71545a137a1d5006
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-tools 19488dec4f65d4d9259f4329]
      appliedSpec: 005fa139eff7
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
      cidr: 10.30.1.0/24
      gateway: 10.30.1.1
  volumerestores.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VolumeRestore
    metadata:
      name: shop-volumerestore
      namespace: default
      uid: 82e7d4e7-a2b5-4c50-9173-0b74c884449a
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:backupReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-volumerestores.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-backup': {}, 'f:arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a': {}, 'f:arubacloud.com/uses-morauiqw-b6462e2b-5ddb-486a-a451-c5e8e9535069': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:16Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '514'
      finalizers: [metacontroller.io/compositecontroller-volumerestores.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Backup","namespace":"default","name":"shop-backup","uid":"ffae4a02-4bea-4461-9bb1-bae38864f233","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:14.659Z 82e7d4e7-a2b5-4c50-9173-0b74c884449a', arubacloud.com/resource-tenant: ARU-000001 82e7d4e7-a2b5-4c50-9173-0b74c884449a, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 82e7d4e7-a2b5-4c50-9173-0b74c884449a', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/backups/8c778ea6eb2083e6ce164dba/restores 82e7d4e7-a2b5-4c50-9173-0b74c884449a, arubacloud.com/resource-account: 654c2dacc8d7 82e7d4e7-a2b5-4c50-9173-0b74c884449a, arubacloud.com/created-id: 1759edc372ae22448b0163c1 82e7d4e7-a2b5-4c50-9173-0b74c884449a}
      labels: {arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a: 'true', arubacloud.com/uses-morauiqw-b6462e2b-5ddb-486a-a451-c5e8e9535069: 'true', arubacloud.com/owner-backup: ffae4a02-4bea-4461-9bb1-bae38864f233}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:16Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:16Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:16Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}]
      projectID: 4da5e709d4713d60c8a70639
      backupID: 8c778ea6eb2083e6ce164dba
      account: 654c2dacc8d7
      resourceID: 1759edc372ae22448b0163c1
      origin: Created
      boundReferences: [backupReference default/shop-backup 8c778ea6eb2083e6ce164dba, projectReference default/shop-prod 4da5e709d4713d60c8a70639, volumeReference default/shop-scratch 19c78df48f4ff31e78de5857]
      appliedSpec: 5da00a4e75fd
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
      volumeID: 19c78df48f4ff31e78de5857
  vpcpeeringroutes.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPCPeeringRoute
    metadata:
      name: shop-vpcpeeringroute
      namespace: default
      uid: f68c5c8c-0941-417d-b27a-5427df277c78
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:localSubnetReference': {'f:name': {}}, 'f:peeringReference': {'f:name': {}}, 'f:region': {}, 'f:remoteSubnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcpeeringroutes.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpcpeering': {}, 'f:arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a': {}, 'f:arubacloud.com/uses-miypcfub-a7879d7b-dc39-4e8b-9d3d-df572843e956': {}, 'f:arubacloud.com/uses-socofkcj-0cc71d5f-0a64-4fa2-8bc4-339b20180cd9': {}, 'f:arubacloud.com/uses-zlnruubk-6b2c2ad6-7148-42aa-996b-61c41e40ae7f': {}}}}}]
      resourceVersion: '511'
      finalizers: [metacontroller.io/compositecontroller-vpcpeeringroutes.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPCPeering","namespace":"default","name":"shop-peering","uid":"aac1038d-c1ec-4f54-a1ba-14f6718982f4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:14.970Z f68c5c8c-0941-417d-b27a-5427df277c78', arubacloud.com/resource-tenant: ARU-000001 f68c5c8c-0941-417d-b27a-5427df277c78, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 f68c5c8c-0941-417d-b27a-5427df277c78', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/cca5a5a19e4d6e3c1846d424/vpcPeerings/e9bb17bca3f2c9bf9c6316b9/vpcPeeringRoutes f68c5c8c-0941-417d-b27a-5427df277c78, arubacloud.com/resource-account: 654c2dacc8d7 f68c5c8c-0941-417d-b27a-5427df277c78, arubacloud.com/created-id: ec188efbd080e66e552f233a f68c5c8c-0941-417d-b27a-5427df277c78}
      labels: {arubacloud.com/uses-miypcfub-a7879d7b-dc39-4e8b-9d3d-df572843e956: 'true', arubacloud.com/uses-socofkcj-0cc71d5f-0a64-4fa2-8bc4-339b20180cd9: 'true', arubacloud.com/uses-zlnruubk-6b2c2ad6-7148-42aa-996b-61c41e40ae7f: 'true', arubacloud.com/owner-vpcpeering: aac1038d-c1ec-4f54-a1ba-14f6718982f4, arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:15Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:15Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:15Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: cca5a5a19e4d6e3c1846d424
      peeringID: e9bb17bca3f2c9bf9c6316b9
      account: 654c2dacc8d7
      resourceID: ec188efbd080e66e552f233a
      origin: Created
      boundReferences: [localSubnetReference default/shop-front 50f244556f25e2a25a921187, peeringReference default/shop-peering e9bb17bca3f2c9bf9c6316b9, projectReference default/shop-prod 4da5e709d4713d60c8a70639, remoteSubnetReference default/shop-tools dd84f39e71545a137a1d5006, vpcReference default/shop-net cca5a5a19e4d6e3c1846d424]
      appliedSpec: c149c5665c24
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
      localCIDR: 10.20.1.0/24
      remoteCIDR: 10.30.1.0/24
      localSubnetID: 50f244556f25e2a25a921187
      remoteSubnetID: dd84f39e71545a137a1d5006
  vpcpeerings.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPCPeering
    metadata:
      name: shop-peering
      namespace: default
      uid: aac1038d-c1ec-4f54-a1ba-14f6718982f4
      creationTimestamp: '2027-01-05T17:14:11Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:remoteVpcReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcpeerings.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a': {}, 'f:arubacloud.com/uses-uwblckoi-10785cd5-2c15-464b-8759-8ee43cb4a3f9': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '433'
      finalizers: [metacontroller.io/compositecontroller-vpcpeerings.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-net","uid":"6b2c2ad6-7148-42aa-996b-61c41e40ae7f","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:13.548Z aac1038d-c1ec-4f54-a1ba-14f6718982f4', arubacloud.com/resource-tenant: ARU-000001 aac1038d-c1ec-4f54-a1ba-14f6718982f4, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 aac1038d-c1ec-4f54-a1ba-14f6718982f4', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/cca5a5a19e4d6e3c1846d424/vpcPeerings aac1038d-c1ec-4f54-a1ba-14f6718982f4, arubacloud.com/resource-account: 654c2dacc8d7 aac1038d-c1ec-4f54-a1ba-14f6718982f4, arubacloud.com/created-id: e9bb17bca3f2c9bf9c6316b9 aac1038d-c1ec-4f54-a1ba-14f6718982f4}
      labels: {arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a: 'true', arubacloud.com/uses-uwblckoi-10785cd5-2c15-464b-8759-8ee43cb4a3f9: 'true', arubacloud.com/owner-vpc: 6b2c2ad6-7148-42aa-996b-61c41e40ae7f}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: cca5a5a19e4d6e3c1846d424
      account: 654c2dacc8d7
      resourceID: e9bb17bca3f2c9bf9c6316b9
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, remoteVpcReference default/shop-tools 19488dec4f65d4d9259f4329, vpcReference default/shop-net cca5a5a19e4d6e3c1846d424]
      appliedSpec: 40ca9cdc9e03
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
      remoteVpcID: 19488dec4f65d4d9259f4329
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop-net
      namespace: default
      uid: 6b2c2ad6-7148-42aa-996b-61c41e40ae7f
      creationTimestamp: '2027-01-05T17:14:11Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '361'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a2e98a54-9d53-43e1-9ec9-3f597a756e1a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:12.369Z 6b2c2ad6-7148-42aa-996b-61c41e40ae7f', arubacloud.com/resource-tenant: ARU-000001 6b2c2ad6-7148-42aa-996b-61c41e40ae7f, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 6b2c2ad6-7148-42aa-996b-61c41e40ae7f', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs 6b2c2ad6-7148-42aa-996b-61c41e40ae7f, arubacloud.com/resource-account: 654c2dacc8d7 6b2c2ad6-7148-42aa-996b-61c41e40ae7f, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 6b2c2ad6-7148-42aa-996b-61c41e40ae7f}
      labels: {arubacloud.com/owner-project: a2e98a54-9d53-43e1-9ec9-3f597a756e1a}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 57f542efd378
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop-tools
      namespace: default
      uid: 10785cd5-2c15-464b-8759-8ee43cb4a3f9
      creationTimestamp: '2027-01-05T17:14:11Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '362'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a2e98a54-9d53-43e1-9ec9-3f597a756e1a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:12.373Z 10785cd5-2c15-464b-8759-8ee43cb4a3f9', arubacloud.com/resource-tenant: ARU-000001 10785cd5-2c15-464b-8759-8ee43cb4a3f9, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 10785cd5-2c15-464b-8759-8ee43cb4a3f9', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs 10785cd5-2c15-464b-8759-8ee43cb4a3f9, arubacloud.com/resource-account: 654c2dacc8d7 10785cd5-2c15-464b-8759-8ee43cb4a3f9, arubacloud.com/created-id: 19488dec4f65d4d9259f4329 10785cd5-2c15-464b-8759-8ee43cb4a3f9}
      labels: {arubacloud.com/owner-project: a2e98a54-9d53-43e1-9ec9-3f597a756e1a}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 19488dec4f65d4d9259f4329
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: efc3b6e4b089
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
  vpnroutes.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPNRoute
    metadata:
      name: shop-vpnroute
      namespace: default
      uid: 1e7b28b5-18f0-4d20-8174-ee764de123e0
      creationTimestamp: '2027-01-05T17:14:11Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:remoteCIDR': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:tunnelReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpnroutes.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpntunnel': {}, 'f:arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a': {}, 'f:arubacloud.com/uses-miypcfub-a7879d7b-dc39-4e8b-9d3d-df572843e956': {}}}}}]
      resourceVersion: '512'
      finalizers: [metacontroller.io/compositecontroller-vpnroutes.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPNTunnel","namespace":"default","name":"shop-office","uid":"aa148743-1f29-4aac-988b-29a2a0ce3115","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:15.130Z 1e7b28b5-18f0-4d20-8174-ee764de123e0', arubacloud.com/resource-tenant: ARU-000001 1e7b28b5-18f0-4d20-8174-ee764de123e0, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 1e7b28b5-18f0-4d20-8174-ee764de123e0', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpnTunnels/de1b372ad3fbf47a7e5b1e7f/vpnRoutes 1e7b28b5-18f0-4d20-8174-ee764de123e0, arubacloud.com/resource-account: 654c2dacc8d7 1e7b28b5-18f0-4d20-8174-ee764de123e0, arubacloud.com/created-id: 8c1745a79a6a5f92cca74147 1e7b28b5-18f0-4d20-8174-ee764de123e0}
      labels: {arubacloud.com/uses-miypcfub-a7879d7b-dc39-4e8b-9d3d-df572843e956: 'true', arubacloud.com/owner-vpntunnel: aa148743-1f29-4aac-988b-29a2a0ce3115, arubacloud.com/uses-etktnjrn-a2e98a54-9d53-43e1-9ec9-3f597a756e1a: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:15Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:15Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:15Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:15Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      tunnelID: de1b372ad3fbf47a7e5b1e7f
      account: 654c2dacc8d7
      resourceID: 8c1745a79a6a5f92cca74147
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, subnetReference default/shop-front 50f244556f25e2a25a921187, tunnelReference default/shop-office de1b372ad3fbf47a7e5b1e7f]
      appliedSpec: 70c37d12db7e
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
      localCIDR: 10.20.1.0/24
      subnetID: 50f244556f25e2a25a921187
  vpntunnels.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPNTunnel
    metadata:
      name: shop-office
      namespace: default
      uid: aa148743-1f29-4aac-988b-29a2a0ce3115
      creationTimestamp: '2027-01-05T17:14:11Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:cidr': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:esp': {'f:pfs': {}}, 'f:ike': {'f:dhGroup': {}}, 'f:peerAddress': {}, 'f:psk': {'f:cloudSite': {}, 'f:onPremSite': {}, 'f:secretFrom': {'f:secretKeyRef': {'f:key': {}, 'f:name': {}}}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpntunnels.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-rflyalvd-65cf1a0f-5cb0-439d-aec6-94facecb6825': {}, 'f:arubacloud.com/uses-zlnruubk-6b2c2ad6-7148-42aa-996b-61c41e40ae7f': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '482'
      finalizers: [metacontroller.io/compositecontroller-vpntunnels.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a2e98a54-9d53-43e1-9ec9-3f597a756e1a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:13.790Z aa148743-1f29-4aac-988b-29a2a0ce3115', arubacloud.com/resource-tenant: ARU-000001 aa148743-1f29-4aac-988b-29a2a0ce3115, arubacloud.com/installation: '- 84aa4682-bf29-4d79-904e-5c5324037706 aa148743-1f29-4aac-988b-29a2a0ce3115', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpnTunnels aa148743-1f29-4aac-988b-29a2a0ce3115, arubacloud.com/resource-account: 654c2dacc8d7 aa148743-1f29-4aac-988b-29a2a0ce3115, arubacloud.com/created-id: de1b372ad3fbf47a7e5b1e7f aa148743-1f29-4aac-988b-29a2a0ce3115}
      labels: {arubacloud.com/uses-rflyalvd-65cf1a0f-5cb0-439d-aec6-94facecb6825: 'true', arubacloud.com/uses-zlnruubk-6b2c2ad6-7148-42aa-996b-61c41e40ae7f: 'true', arubacloud.com/owner-project: a2e98a54-9d53-43e1-9ec9-3f597a756e1a}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}]
      seenSecret: 1754f416-7846-481b-8770-ebc5af650c69/64/password
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: de1b372ad3fbf47a7e5b1e7f
      origin: Created
      boundReferences: [elasticIPReference default/shop-vpn c17c627923c6612f48268673, projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-net cca5a5a19e4d6e3c1846d424]
      sentSecret: 1754f416-7846-481b-8770-ebc5af650c69/64/password
      secretDigest: e353b597273db835:853dbbd5a0385d4e9267f56d
      appliedSpec: b413648f2b51
      installation: '- 84aa4682-bf29-4d79-904e-5c5324037706'
      cloudState: Active
      publicIP: 203.0.113.4
      vpcID: cca5a5a19e4d6e3c1846d424
      elasticIPID: c17c627923c6612f48268673
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop-prod
    owner: aruba-local
    created: 2027-01-05 17:14:11.202837+00:00
    properties:
      description: Web shop, production
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - shop
    - production
    - k8s-klrqvflvhv4xkc47
    state: Active
    since: 2027-01-05 17:14:11.202865+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:11.202863+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: shop-front-ip
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:12.349847+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-gteql4dcgkqswjw3
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:14:14.796093+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:14:12.649868+00:00
    disabled_for: []
    revision: 1
    links:
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: shop-db-ip
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:12.350788+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-wrsgty6f6vunrsqi
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:14:14.840943+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:14:12.650800+00:00
    disabled_for: []
    revision: 1
    links:
      ff7b118e820865d6e005b860: {$resource: ff7b118e820865d6e005b860}
  - kind: ElasticIP
    id: 23a7711a8133287637ebdcd9
    name: shop-registry-ip
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:12.351840+00:00
    properties:
      address: 203.0.113.3
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-qxusb3b2kpfeycvk
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:14:16.285274+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:14:12.651858+00:00
    disabled_for: []
    revision: 1
    links:
      71eacd0549a3e80e966e1277: {$resource: 71eacd0549a3e80e966e1277}
  - kind: ElasticIP
    id: c17c627923c6612f48268673
    name: shop-vpn
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:12.353261+00:00
    properties:
      address: 203.0.113.4
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-cepqx2hkyfrqgt6d
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:14:13.814566+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:14:12.653283+00:00
    disabled_for: []
    revision: 1
    links:
      de1b372ad3fbf47a7e5b1e7f: {$resource: de1b372ad3fbf47a7e5b1e7f}
  - kind: VPC
    id: cca5a5a19e4d6e3c1846d424
    name: shop-net
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:12.431353+00:00
    properties:
      default: false
    tags:
    - shop
    - k8s-wus7pykimko2ndms
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:12.831380+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:12.431379+00:00
    disabled_for: []
    revision: 1
    links:
      de1b372ad3fbf47a7e5b1e7f: {$resource: de1b372ad3fbf47a7e5b1e7f}
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
      ff7b118e820865d6e005b860: {$resource: ff7b118e820865d6e005b860}
      71eacd0549a3e80e966e1277: {$resource: 71eacd0549a3e80e966e1277}
  - kind: KeyPair
    id: e8e5216afcbd04c340212ef7
    name: ops-laptop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:12.433110+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE ops
    tags:
    - shop
    - k8s-atdbqxcd5tiybhlr
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:12.433131+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:12.433130+00:00
    disabled_for: []
    revision: 1
    links:
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
  - kind: BlockStorage
    id: b4862b21fb97d43588561712
    name: shop-web1-boot
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:12.434392+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: true
      image: LU24-001
    tags:
    - shop
    - k8s-t7gqsm6c5bry2ftb
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:14:14.796075+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:14:13.034408+00:00
    disabled_for: []
    revision: 1
    links:
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
    hidden:
      booted: true
  - kind: BlockStorage
    id: e6f4590b9a164106cf6a659e
    name: shop-web1-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:12.435129+00:00
    properties:
      sizeGb: 20
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - k8s-7cm3mmzdipg5u74k
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:14:16.612316+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:14:16.212314+00:00
    disabled_for: []
    revision: 1
    links:
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
  - kind: VPC
    id: 19488dec4f65d4d9259f4329
    name: shop-tools
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:12.462790+00:00
    properties:
      default: false
    tags:
    - k8s-crfgtdpmrsinro2n
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:12.862814+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:12.462812+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: e61a441c12e0c8b2bad640fb
    name: shop-registry-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:12.463573+00:00
    properties:
      sizeGb: 20
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - k8s-e43shrmto4xemnzv
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:14:16.285282+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:14:12.863587+00:00
    disabled_for: []
    revision: 1
    links:
      71eacd0549a3e80e966e1277: {$resource: 71eacd0549a3e80e966e1277}
  - kind: KMS
    id: 5487ce1eaf19922ad9b8a714
    name: shop-kms
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:12.470955+00:00
    properties:
      billingPeriod: Hour
    tags:
    - shop
    - k8s-7m3rdg7xibwxtmnm
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:12.870979+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:12.470978+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 19c78df48f4ff31e78de5857
    name: shop-scratch
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:12.486086+00:00
    properties:
      sizeGb: 20
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - k8s-bqujg2aurj4myzge
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:14:12.886110+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:12.486109+00:00
    disabled_for: []
    revision: 1
  - kind: Subnet
    id: 50f244556f25e2a25a921187
    name: shop-front
    parent:
      $resource: cca5a5a19e4d6e3c1846d424
    owner: aruba-local
    created: 2027-01-05 17:14:13.591432+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 10.20.1.0/24, gateway: 10.20.1.1}
      dhcp: {enabled: true, range: {start: 10.20.1.10, count: 100, last: 10.20.1.109}, routes: [{address: 10.20.1.128/25, gateway: 10.20.1.2}], dns: [10.20.1.53]}
    tags:
    - shop
    - k8s-ezlgmxi4ufej35nz
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:13.991457+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:13.591455+00:00
    disabled_for: []
    revision: 1
    links:
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
      ff7b118e820865d6e005b860: {$resource: ff7b118e820865d6e005b860}
      ec188efbd080e66e552f233a: {$resource: ec188efbd080e66e552f233a}
      8c1745a79a6a5f92cca74147: {$resource: 8c1745a79a6a5f92cca74147}
      71eacd0549a3e80e966e1277: {$resource: 71eacd0549a3e80e966e1277}
    hidden:
      leases: 3
  - kind: VPCPeering
    id: e9bb17bca3f2c9bf9c6316b9
    name: shop-peering
    parent:
      $resource: cca5a5a19e4d6e3c1846d424
    owner: aruba-local
    created: 2027-01-05 17:14:13.591791+00:00
    properties:
      linkedResources: []
      remoteVpc: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/19488dec4f65d4d9259f4329}
    tags:
    - shop
    - k8s-gf4jr5tijzcbeqnl
    state: Active
    since: 2027-01-05 17:14:13.991820+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:13.591819+00:00
    disabled_for: []
    revision: 1
    hidden:
      own: [{$resource: 8d723104f77383c13458a748}]
  - kind: VPCPeering
    id: 8d723104f77383c13458a748
    name: shop-peering
    parent:
      $resource: 19488dec4f65d4d9259f4329
    owner: aruba-local
    created: 2027-01-05 17:14:13.591806+00:00
    properties:
      linkedResources: []
      remoteVpc: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/cca5a5a19e4d6e3c1846d424}
    state: Active
    since: 2027-01-05 17:14:13.991820+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:13.591810+00:00
    disabled_for: []
    revision: 1
    hidden:
      own: [{$resource: e9bb17bca3f2c9bf9c6316b9}]
      mirror: true
  - kind: Subnet
    id: dd84f39e71545a137a1d5006
    name: shop-tools
    parent:
      $resource: 19488dec4f65d4d9259f4329
    owner: aruba-local
    created: 2027-01-05 17:14:13.592087+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 10.30.1.0/24, gateway: 10.30.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 10.30.1.10, count: 245, last: 10.30.1.254}}
    tags:
    - k8s-7t4lrxv3eq3chafo
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:13.992096+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:13.592095+00:00
    disabled_for: []
    revision: 1
    links:
      ec188efbd080e66e552f233a: {$resource: ec188efbd080e66e552f233a}
  - kind: Snapshot
    id: 0ff18e0242af9fc385776e9a
    name: shop-snapshot
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:13.600100+00:00
    properties:
      billingPeriod: Hour
      sizeGb: 20
      dataCenter: ITBG-1
      type: Standard
      bootable: false
    tags:
    - shop
    - k8s-ok2ciq6r4xpibqhx
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:14.000130+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:13.600128+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: e6f4590b9a164106cf6a659e}
  - kind: Backup
    id: 8c778ea6eb2083e6ce164dba
    name: shop-backup
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:13.633597+00:00
    properties:
      type: Full
      retentionDays: 30
      billingPeriod: Hour
    tags:
    - shop
    - k8s-po4qtwfwhnhgjhr6
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:14.033634+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:13.633633+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: e6f4590b9a164106cf6a659e}
  - kind: SecurityGroup
    id: 17e0aa3c03983ca8ea7e9d49
    name: shop-web
    parent:
      $resource: cca5a5a19e4d6e3c1846d424
    owner: aruba-local
    created: 2027-01-05 17:14:13.751504+00:00
    properties:
      default: false
    tags:
    - shop
    - k8s-ga3rkjyodulol5ws
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:14.151530+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:13.751529+00:00
    disabled_for: []
    revision: 1
    links:
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
      ff7b118e820865d6e005b860: {$resource: ff7b118e820865d6e005b860}
      71eacd0549a3e80e966e1277: {$resource: 71eacd0549a3e80e966e1277}
  - kind: KMSKey
    id: 66194cb1d71037d1b83e90ec
    name: shop-kmskey-k8s-qt5v4yyzp6axsqut
    parent:
      $resource: 5487ce1eaf19922ad9b8a714
    owner: aruba-local
    created: 2027-01-05 17:14:13.757223+00:00
    properties:
      privateKeyId: null
      algorithm: Aes
      creationSource: Cmp
      type: Symmetric
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:13.957251+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:13.757249+00:00
    disabled_for: []
    revision: 1
  - kind: KMIP
    id: c8f8e3d0d3290a4cb5d32b16
    name: shop-kmip-k8s-exvfg3dbvunpbtzu
    parent:
      $resource: 5487ce1eaf19922ad9b8a714
    owner: aruba-local
    created: 2027-01-05 17:14:13.758171+00:00
    region: ITBG-Bergamo
    state: CertificateAvailable
    since: 2027-01-05 17:14:14.558192+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:13.758191+00:00
    disabled_for: []
    revision: 1
    hidden:
      serial: 9ca5499d004ae545a0116be5ab0c1681
  - kind: VPNTunnel
    id: de1b372ad3fbf47a7e5b1e7f
    name: shop-office
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:13.814431+00:00
    properties:
      vpnType: Site-To-Site
      vpnClientProtocol: ikev2
      vpnClientSettings: {peerClientPublicIp: 203.0.113.1, ike: {lifetime: 86400, dpdInterval: 30, dpdTimeout: 120, encryption: aes256, hash: sha256, dhGroup: '19', dpdAction: restart}, esp: {lifetime: 3600, encryption: aes256, hash: sha256, pfs: dh-group19}, psk: {cloudSite: cloud, onPremSite: office}}
      billingPlan: {billingPeriod: Hour}
    tags:
    - shop
    - k8s-tjcjiq4ay6fwielo
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:14.614578+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:13.814578+00:00
    disabled_for: []
    revision: 1
    links:
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
      baf3897a3e70f16a55485822: {$resource: baf3897a3e70f16a55485822}
    hidden:
      vpc: {$resource: cca5a5a19e4d6e3c1846d424}
      address: {$resource: c17c627923c6612f48268673}
      own: [{$resource: baf3897a3e70f16a55485822}]
      key: Canary-1-word
  - kind: Subnet
    id: baf3897a3e70f16a55485822
    name: k8s-tjcjiq4ay6fwielo
    parent:
      $resource: cca5a5a19e4d6e3c1846d424
    owner: aruba-local
    created: 2027-01-05 17:14:13.814522+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 10.20.255.0/24, gateway: 10.20.255.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 10.20.255.10, count: 245, last: 10.20.255.254}}
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:14.214540+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:13.814539+00:00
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
    created: 2027-01-05 17:14:14.665940+00:00
    properties:
      preset: false
      kubernetesVersion: {value: 1.33.2}
      nodePools: [{name: main, nodes: 2, autoscaling: false, creationDate: '2027-01-05T17:14:14.665674Z', instance: {name: K2A4, cpu: '2', ram: '4'}, dataCenter: {name: ITBG-1}, minCount: null, maxCount: null}, {name: jobs, nodes: 2, autoscaling: true, creationDate: '2027-01-05T17:14:14.665693Z', instance: {name: K2A4, cpu: '2', ram: '4'}, dataCenter: {name: ITBG-2}, minCount: 1, maxCount: 5}]
      podcidr: {address: 10.244.0.0/16}
      ha: true
      managementIp: 203.0.113.5
      storage: {maxCumulativeVolumeSize: 200}
      billingPlan: {billingPeriod: Hour}
      apiServerAccessProfile: {authorizedIpRanges: [203.0.113.0/24], enablePrivateCluster: false}
    tags:
    - shop
    - k8s-lyonwk7bfonoufvk
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:15.466527+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:14.666525+00:00
    disabled_for: []
    revision: 1
    links:
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
      eac1c14f30e9c5cc101fbccc: {$resource: eac1c14f30e9c5cc101fbccc}
      3d15eef738c1962e9148624f: {$resource: 3d15eef738c1962e9148624f}
    hidden:
      vpc: {$resource: cca5a5a19e4d6e3c1846d424}
      subnet: {$resource: 50f244556f25e2a25a921187}
      own: [{$resource: eac1c14f30e9c5cc101fbccc}, {$resource: 3d15eef738c1962e9148624f}]
      kubeconfig: null
      token: cd9d2b7d247a8333f7b0b7d2cda8056c
  - kind: Subnet
    id: eac1c14f30e9c5cc101fbccc
    name: k8s-lyonwk7bfonoufvk
    parent:
      $resource: cca5a5a19e4d6e3c1846d424
    owner: aruba-local
    created: 2027-01-05 17:14:14.666401+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 172.16.0.0/24, gateway: 172.16.0.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 172.16.0.10, count: 245, last: 172.16.0.254}}
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:15.066433+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:14.666431+00:00
    disabled_for: []
    revision: 1
    links:
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
  - kind: SecurityGroup
    id: 3d15eef738c1962e9148624f
    name: k8s-lyonwk7bfonoufvk
    parent:
      $resource: cca5a5a19e4d6e3c1846d424
    owner: aruba-local
    created: 2027-01-05 17:14:14.666474+00:00
    properties:
      default: false
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:15.066488+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:14.666487+00:00
    disabled_for: []
    revision: 1
    links:
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
  - kind: VolumeRestore
    id: 1759edc372ae22448b0163c1
    name: shop-volumerestore
    parent:
      $resource: 8c778ea6eb2083e6ce164dba
    owner: aruba-local
    created: 2027-01-05 17:14:14.690064+00:00
    tags:
    - shop
    - k8s-cupsm5qfzxbaum67
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:15.290106+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:14.690103+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: 19c78df48f4ff31e78de5857}
  - kind: CloudServer
    id: 51ef1922fe43c49e149818d1
    name: shop-cloudserver
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:14.795993+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO2A4
    tags:
    - shop
    - k8s-nmwmpy5flrhlp7ud
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:16.612298+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:14:16.212284+00:00
    disabled_for: []
    revision: 1
    links:
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      b4862b21fb97d43588561712: {$resource: b4862b21fb97d43588561712}
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
      17e0aa3c03983ca8ea7e9d49: {$resource: 17e0aa3c03983ca8ea7e9d49}
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
    hidden:
      vpc: {$resource: cca5a5a19e4d6e3c1846d424}
      boot: {$resource: b4862b21fb97d43588561712}
      key: {$resource: e8e5216afcbd04c340212ef7}
      interfaces: [{subnet: {$resource: 50f244556f25e2a25a921187}, mac: 'fa:16:3e:00:00:01', ip: 10.20.1.10}]
      userData: I2Nsb3VkLWNvbmZpZwpwYWNrYWdlczogW25naW54XQo=
      halts: false
  - kind: DBaaS
    id: ff7b118e820865d6e005b860
    name: shop-dbaas
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:14.840898+00:00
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
    - k8s-wlck75b3we2364mn
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:19.156382+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:14:18.256380+00:00
    disabled_for: []
    revision: 1
    links:
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
      17e0aa3c03983ca8ea7e9d49: {$resource: 17e0aa3c03983ca8ea7e9d49}
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
    hidden:
      network: {vpc: {$resource: cca5a5a19e4d6e3c1846d424}, subnet: {$resource: 50f244556f25e2a25a921187}, securityGroup: {$resource: 17e0aa3c03983ca8ea7e9d49}, elasticIp: {$resource: e87a1613e443df789558867f}}
      ready: 2027-01-05 17:14:15.640968+00:00
  - kind: SecurityRule
    id: 1beb37117d41e602eece328b
    name: shop-traffic-out
    parent:
      $resource: 17e0aa3c03983ca8ea7e9d49
    owner: aruba-local
    created: 2027-01-05 17:14:14.841730+00:00
    properties:
      direction: Egress
      protocol: ANY
      port: null
      target: {kind: IP, value: 0.0.0.0/0}
    tags: []
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:15.041757+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:14.841755+00:00
    disabled_for: []
    revision: 1
    hidden:
      dropped_tags: [k8s-5bhro3lces6hvj5p]
  - kind: SecurityRule
    id: 4a84eb038d1fd9b74d2b9deb
    name: shop-https-in
    parent:
      $resource: 17e0aa3c03983ca8ea7e9d49
    owner: aruba-local
    created: 2027-01-05 17:14:14.947171+00:00
    properties:
      direction: Ingress
      protocol: TCP
      port: '443'
      target: {kind: IP, value: 0.0.0.0/0}
    tags: []
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:15.147203+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:14.947201+00:00
    disabled_for: []
    revision: 1
    hidden:
      dropped_tags: [k8s-a6uctctqqwt6wdgo]
  - kind: SecurityRule
    id: 8c25166a1ff39849b4e1357d
    name: shop-securityrule
    parent:
      $resource: 17e0aa3c03983ca8ea7e9d49
    owner: aruba-local
    created: 2027-01-05 17:14:14.947790+00:00
    properties:
      direction: Ingress
      protocol: TCP
      port: 8000-8100
      target: {kind: IP, value: 10.20.0.0/16}
    tags: []
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:15.147812+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:14.947811+00:00
    disabled_for: []
    revision: 1
    hidden:
      dropped_tags: [shop, k8s-cnfzbfydtmq5ccs6]
  - kind: VPCPeeringRoute
    id: ec188efbd080e66e552f233a
    name: shop-vpcpeeringroute
    parent:
      $resource: e9bb17bca3f2c9bf9c6316b9
    owner: aruba-local
    created: 2027-01-05 17:14:15.000485+00:00
    properties:
      linkedResources: []
      localNetworkAddress: 10.20.1.0/24
      remoteNetworkAddress: 10.30.1.0/24
      billingPlan: {billingPeriod: Hour}
    tags:
    - shop
    - k8s-axpcsu2ax55hlkos
    state: Active
    since: 2027-01-05 17:14:15.200553+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:15.000552+00:00
    disabled_for: []
    revision: 1
    links:
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
      dd84f39e71545a137a1d5006: {$resource: dd84f39e71545a137a1d5006}
    hidden:
      own: [{$resource: f6be1f723405095c8a5006c1}]
  - kind: VPCPeeringRoute
    id: f6be1f723405095c8a5006c1
    name: shop-vpcpeeringroute
    parent:
      $resource: 8d723104f77383c13458a748
    owner: aruba-local
    created: 2027-01-05 17:14:15.000520+00:00
    properties:
      linkedResources: []
      localNetworkAddress: 10.30.1.0/24
      remoteNetworkAddress: 10.20.1.0/24
      billingPlan: {billingPeriod: Hour}
    state: Active
    since: 2027-01-05 17:14:15.200553+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:15.000527+00:00
    disabled_for: []
    revision: 1
    hidden:
      own: [{$resource: ec188efbd080e66e552f233a}]
      mirror: true
  - kind: VPNRoute
    id: 8c1745a79a6a5f92cca74147
    name: shop-vpnroute
    parent:
      $resource: de1b372ad3fbf47a7e5b1e7f
    owner: aruba-local
    created: 2027-01-05 17:14:15.133867+00:00
    properties:
      onPremSubnet: 192.168.129.0/24
    tags:
    - shop
    - k8s-dubyynow7tjtzzbu
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:15.333894+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:15.133893+00:00
    disabled_for: []
    revision: 1
    links:
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
    hidden:
      subnet: {$resource: 50f244556f25e2a25a921187}
  - kind: ContainerRegistry
    id: 71eacd0549a3e80e966e1277
    name: shop-containerregistry
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:16.285227+00:00
    properties:
      preset: false
      billingPlan: {billingPeriod: Hour}
      adminUser: {username: keeper}
      size: Small
    tags:
    - shop
    - k8s-zxfdxwppfotflrjj
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:17.085322+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:16.285321+00:00
    disabled_for: []
    revision: 1
    links:
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
      17e0aa3c03983ca8ea7e9d49: {$resource: 17e0aa3c03983ca8ea7e9d49}
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
    hidden:
      uses: {vpc: {$resource: cca5a5a19e4d6e3c1846d424}, subnet: {$resource: 50f244556f25e2a25a921187}, securityGroup: {$resource: 17e0aa3c03983ca8ea7e9d49}, publicIp: {$resource: 23a7711a8133287637ebdcd9}, blockStorage: {$resource: e61a441c12e0c8b2bad640fb}}
      info: {version: 2.12.2, fqdn: 71eacd0549a3e80e966e1277.registry.invalid, publicBaseUrl: 'https://71eacd0549a3e80e966e1277.registry.invalid', privateBaseUrl: 'https://10.20.1.12'}
  - kind: DBaaSDatabase
    id: fb3675b89cdeb3e60870e15c
    name: scratch
    parent:
      $resource: ff7b118e820865d6e005b860
    owner: aruba-local
    created: 2027-01-05 17:14:16.429192+00:00
    state: Active
    since: 2027-01-05 17:14:16.429199+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
    hidden:
      data: fb3675b89cdeb3e60870e15c
  - kind: DBaaSDatabase
    id: 79fdef7c42930b33a81ad477
    name: shop
    parent:
      $resource: ff7b118e820865d6e005b860
    owner: aruba-local
    created: 2027-01-05 17:14:16.437257+00:00
    state: Active
    since: 2027-01-05 17:14:16.437261+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
  - kind: DBaaSUser
    id: 09e469e6ec62b2c82648ee38
    name: shop
    parent:
      $resource: ff7b118e820865d6e005b860
    owner: aruba-local
    created: 2027-01-05 17:14:16.611462+00:00
    state: Active
    since: 2027-01-05 17:14:16.611466+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
    links:
      37176e84d977e9933c49d76f: {$resource: 37176e84d977e9933c49d76f}
    hidden:
      password: Canary-1-word
  - kind: ScheduledJob
    id: e5eeac76148b2758d7ab7928
    name: shop-scheduledjob
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:17.157731+00:00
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
    - k8s-r5xlofywuft5rzne
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:17.357759+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:17.157758+00:00
    disabled_for: []
    revision: 1
    hidden:
      server: {$resource: 51ef1922fe43c49e149818d1}
      schedule: {enabled: true, scheduleJobType: Recurring, scheduleAt: null, executeUntil: '2099-12-31T00:00:00+00:00', cron: 0 20 * * *, steps: [{name: power, httpVerb: POST, body: null, resourceUri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers/51ef1922fe43c49e149818d1, actionUri: /poweroff}], nextExecution: null, deactiveReason: None}
      power: Active
  - kind: DBaaSBackup
    id: d450fe4aec4f217bb306d1a8
    name: shop-scratch
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:17.313439+00:00
    properties:
      dataCenter: ITBG-1
      billingPlan: {billingPeriod: Hour}
      dbaas: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/ff7b118e820865d6e005b860, name: shop-dbaas}
      database: {name: scratch}
      linkedResources: []
      storage: {size: 139}
    tags:
    - k8s-a6j6v5jvpauoasms
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:17.713495+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:17.313494+00:00
    disabled_for: []
    revision: 1
    overrides:
      name: mysql_scratch_20270105171417
    hidden:
      service: {$resource: ff7b118e820865d6e005b860}
      data: fb3675b89cdeb3e60870e15c
  - kind: DBaaSBackup
    id: 642bfa42aef9c00b8a64c1b9
    name: shop-dbaasbackup
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:17.314203+00:00
    properties:
      dataCenter: ITBG-1
      billingPlan: {billingPeriod: Hour}
      dbaas: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/ff7b118e820865d6e005b860, name: shop-dbaas}
      database: {name: shop}
      linkedResources: []
      storage: {size: 136}
    tags:
    - shop
    - k8s-qn5ppki43goqd3nr
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:17.714237+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:17.314235+00:00
    disabled_for: []
    revision: 1
    overrides:
      name: mysql_shop_20270105171417
    hidden:
      service: {$resource: ff7b118e820865d6e005b860}
      data: 79fdef7c42930b33a81ad477
  - kind: DBaaSGrant
    id: 37176e84d977e9933c49d76f
    name: shop
    parent:
      $resource: 79fdef7c42930b33a81ad477
    owner: aruba-local
    created: 2027-01-05 17:14:17.623141+00:00
    state: Active
    since: 2027-01-05 17:14:17.623146+00:00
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
