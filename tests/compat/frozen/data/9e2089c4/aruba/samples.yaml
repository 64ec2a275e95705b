# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:42:38.829136+00:00
objects:
  backups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Backup
    metadata:
      name: shop-backup
      namespace: default
      uid: 21ded756-c201-4b76-a292-3de9a6e8e0c7
      creationTimestamp: '2027-01-09T18:36:50Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:retentionDays': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-backups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:39:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-ohgsiuvy-56fe4ff6-f8cc-4aa7-8758-2e2605616b73': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:39:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '492'
      finalizers: [metacontroller.io/compositecontroller-backups.arubacloud.com]
      labels: {arubacloud.com/uses-ohgsiuvy-56fe4ff6-f8cc-4aa7-8758-2e2605616b73: 'true', arubacloud.com/owner-project: 3b448727-d782-4220-82b2-f7a260c253b7}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3b448727-d782-4220-82b2-f7a260c253b7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:39:26.090Z 21ded756-c201-4b76-a292-3de9a6e8e0c7', arubacloud.com/resource-tenant: ARU-000001 21ded756-c201-4b76-a292-3de9a6e8e0c7, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 21ded756-c201-4b76-a292-3de9a6e8e0c7', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/backups 21ded756-c201-4b76-a292-3de9a6e8e0c7, arubacloud.com/resource-account: 654c2dacc8d7 21ded756-c201-4b76-a292-3de9a6e8e0c7, arubacloud.com/created-id: ea7e9d498c778ea6eb2083e6 21ded756-c201-4b76-a292-3de9a6e8e0c7}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:09Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:39Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:39Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:39Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:36:55Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: ea7e9d498c778ea6eb2083e6
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, volumeReference default/shop-web1-data 19488dec4f65d4d9259f4329]
      appliedSpec: dfc5d03b4dca
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
      volumeName: shop-web1-data
      expiryTime: '2027-02-08T18:39:27Z'
      creationTime: '2027-01-09T18:39:27Z'
      sizeGB: 20
      volumeID: 19488dec4f65d4d9259f4329
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-registry-data
      namespace: default
      uid: b8991b22-d40e-426b-984f-994c385f64d5
      creationTimestamp: '2027-01-09T18:36:50Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:53Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '599'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3b448727-d782-4220-82b2-f7a260c253b7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:38:44.770Z b8991b22-d40e-426b-984f-994c385f64d5', arubacloud.com/resource-tenant: ARU-000001 b8991b22-d40e-426b-984f-994c385f64d5, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b b8991b22-d40e-426b-984f-994c385f64d5', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages b8991b22-d40e-426b-984f-994c385f64d5, arubacloud.com/resource-account: 654c2dacc8d7 b8991b22-d40e-426b-984f-994c385f64d5, arubacloud.com/created-id: e8e5216afcbd04c340212ef7 b8991b22-d40e-426b-984f-994c385f64d5, arubacloud.com/used-by: ContainerRegistry default/shop-containerregistry}
      labels: {arubacloud.com/owner-project: 3b448727-d782-4220-82b2-f7a260c253b7}
    spec:
      sizeGB: 20
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      zone: ITBG-1
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:11Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:58Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:58Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:58Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:36:55Z'}, {type: CloudUnreadable, status: 'False', reason: ReadSucceeded, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:47Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e8e5216afcbd04c340212ef7
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 5a74ff756b4a
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Used
      sizeGB: 20
      usedBy: default/shop-containerregistry
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-scratch
      annotations: {arubacloud.com/allow-restore: shop-volumerestore, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3b448727-d782-4220-82b2-f7a260c253b7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:38:44.832Z 83dd0636-650f-42c1-9c7e-f406d03ce290', arubacloud.com/resource-tenant: ARU-000001 83dd0636-650f-42c1-9c7e-f406d03ce290, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 83dd0636-650f-42c1-9c7e-f406d03ce290', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 83dd0636-650f-42c1-9c7e-f406d03ce290, arubacloud.com/resource-account: 654c2dacc8d7 83dd0636-650f-42c1-9c7e-f406d03ce290, arubacloud.com/created-id: b4862b21fb97d43588561712 83dd0636-650f-42c1-9c7e-f406d03ce290, arubacloud.com/overwritten-by: default/shop-volumerestore 3f5ca2b0-8e2e-4abe-b8ba-3d2be08ef260}
      namespace: default
      uid: 83dd0636-650f-42c1-9c7e-f406d03ce290
      creationTimestamp: '2027-01-09T18:36:51Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/allow-restore': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:39:02Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/overwritten-by': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '527'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      labels: {arubacloud.com/owner-project: 3b448727-d782-4220-82b2-f7a260c253b7}
    spec:
      sizeGB: 20
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      zone: ITBG-1
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:11Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:58Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:58Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:58Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:36:55Z'}, {type: CloudUnreadable, status: 'False', reason: ReadSucceeded, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:47Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: b4862b21fb97d43588561712
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 5a74ff756b4a
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: NotUsed
      sizeGB: 20
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-web1-boot
      namespace: default
      uid: 10c49d1d-af07-481b-9e9d-c310de037423
      creationTimestamp: '2027-01-09T18:36:51Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:51Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:10Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '632'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3b448727-d782-4220-82b2-f7a260c253b7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:38:44.834Z 10c49d1d-af07-481b-9e9d-c310de037423', arubacloud.com/resource-tenant: ARU-000001 10c49d1d-af07-481b-9e9d-c310de037423, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 10c49d1d-af07-481b-9e9d-c310de037423', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 10c49d1d-af07-481b-9e9d-c310de037423, arubacloud.com/resource-account: 654c2dacc8d7 10c49d1d-af07-481b-9e9d-c310de037423, arubacloud.com/created-id: e6f4590b9a164106cf6a659e 10c49d1d-af07-481b-9e9d-c310de037423, arubacloud.com/used-by: CloudServer default/shop-cloudserver}
      labels: {arubacloud.com/owner-project: 3b448727-d782-4220-82b2-f7a260c253b7}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:12Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:58Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:58Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:58Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:36:55Z'}, {type: CloudUnreadable, status: 'False', reason: ReadSucceeded, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:47Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: b68c4ef4caaf
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Used
      sizeGB: 40
      usedBy: default/shop-cloudserver
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-web1-data
      namespace: default
      uid: 56fe4ff6-f8cc-4aa7-8758-2e2605616b73
      creationTimestamp: '2027-01-09T18:36:51Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:51Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:26Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '636'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3b448727-d782-4220-82b2-f7a260c253b7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:38:44.887Z 56fe4ff6-f8cc-4aa7-8758-2e2605616b73', arubacloud.com/resource-tenant: ARU-000001 56fe4ff6-f8cc-4aa7-8758-2e2605616b73, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 56fe4ff6-f8cc-4aa7-8758-2e2605616b73', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 56fe4ff6-f8cc-4aa7-8758-2e2605616b73, arubacloud.com/resource-account: 654c2dacc8d7 56fe4ff6-f8cc-4aa7-8758-2e2605616b73, arubacloud.com/created-id: 19488dec4f65d4d9259f4329 56fe4ff6-f8cc-4aa7-8758-2e2605616b73, arubacloud.com/used-by: CloudServer default/shop-cloudserver}
      labels: {arubacloud.com/owner-project: 3b448727-d782-4220-82b2-f7a260c253b7}
    spec:
      sizeGB: 20
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      zone: ITBG-1
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:12Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:58Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:58Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:58Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:36:56Z'}, {type: CloudUnreadable, status: 'False', reason: ReadSucceeded, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:47Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 19488dec4f65d4d9259f4329
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 5a74ff756b4a
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Used
      sizeGB: 20
      usedBy: default/shop-cloudserver
  cloudservers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: CloudServer
    metadata:
      name: shop-cloudserver
      namespace: default
      uid: 9894d873-4637-4706-b939-e65255ecb888
      creationTimestamp: '2027-01-09T18:36:52Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:52Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:bootVolumeReference': {'f:name': {}}, 'f:dataVolumeReferences': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:flavorName': {}, 'f:keyPairReference': {'f:name': {}}, 'f:rebuildPolicy': {}, 'f:region': {}, 'f:resizePolicy': {}, 'f:securityGroupReferences': {}, 'f:subnetReferences': {}, 'f:tags': {}, 'f:tenant': {}, 'f:userData': {}, 'f:vpcReference': {'f:name': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-cloudservers.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/attachments': {}, 'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-aotxexjb-10c49d1d-af07-481b-9e9d-c310de037423': {}, 'f:arubacloud.com/uses-bxdzcnfp-e30e916a-4dcc-4fff-b8f0-7d81ae200613': {}, 'f:arubacloud.com/uses-dqpsgsgr-0e417b67-d98f-4005-afd7-48328af799d5': {}, 'f:arubacloud.com/uses-jsefqrlo-c74208e4-1a0b-4dec-a50c-bac21ae2f3c5': {}, 'f:arubacloud.com/uses-nmlqjdnq-720df6a5-1c2f-45b8-bc8a-07ad3b925f6c': {}, 'f:arubacloud.com/uses-ohgsiuvy-56fe4ff6-f8cc-4aa7-8758-2e2605616b73': {}, 'f:arubacloud.com/uses-tshvxnzu-417110d3-e7c2-44eb-ae8a-2c36129651cd': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:18Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '634'
      finalizers: [metacontroller.io/compositecontroller-cloudservers.arubacloud.com]
      labels: {arubacloud.com/uses-aotxexjb-10c49d1d-af07-481b-9e9d-c310de037423: 'true', arubacloud.com/uses-ohgsiuvy-56fe4ff6-f8cc-4aa7-8758-2e2605616b73: 'true', arubacloud.com/uses-jsefqrlo-c74208e4-1a0b-4dec-a50c-bac21ae2f3c5: 'true', arubacloud.com/uses-bxdzcnfp-e30e916a-4dcc-4fff-b8f0-7d81ae200613: 'true', arubacloud.com/uses-nmlqjdnq-720df6a5-1c2f-45b8-bc8a-07ad3b925f6c: 'true', arubacloud.com/uses-tshvxnzu-417110d3-e7c2-44eb-ae8a-2c36129651cd: 'true', arubacloud.com/uses-dqpsgsgr-0e417b67-d98f-4005-afd7-48328af799d5: 'true', arubacloud.com/owner-project: 3b448727-d782-4220-82b2-f7a260c253b7}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3b448727-d782-4220-82b2-f7a260c253b7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:40:57.514Z 9894d873-4637-4706-b939-e65255ecb888', arubacloud.com/resource-tenant: ARU-000001 9894d873-4637-4706-b939-e65255ecb888, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 9894d873-4637-4706-b939-e65255ecb888', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers 9894d873-4637-4706-b939-e65255ecb888, arubacloud.com/resource-account: 654c2dacc8d7 9894d873-4637-4706-b939-e65255ecb888, arubacloud.com/attachments: '{"dataVolumeReferences":["19488dec4f65d4d9259f4329"],"elasticIPReference":["e87a1613e443df789558867f"],"securityGroupReferences":["b83e90ec17e0aa3c03983ca8"],"subnetReferences":["b5d32b1666194cb1d71037d1"]} 9894d873-4637-4706-b939-e65255ecb888', arubacloud.com/requested: bootVolumeReference default/shop-web1-boot e6f4590b9a164106cf6a659e;keyPairReference default/ops-laptop 5487ce1eaf19922ad9b8a714;userData cb596b243ea2;userDataFrom.secretKeyRef none;userDataRevision none;userDataVariables none 9894d873-4637-4706-b939-e65255ecb888, arubacloud.com/created-id: 09e469e6ec62b2c82648ee38 9894d873-4637-4706-b939-e65255ecb888}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:46Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:07Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:17Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:17Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:17Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:36:56Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      flavorName: CSO2A4
      resourceID: 09e469e6ec62b2c82648ee38
      origin: Created
      boundReferences: [bootVolumeReference default/shop-web1-boot e6f4590b9a164106cf6a659e, keyPairReference default/ops-laptop 5487ce1eaf19922ad9b8a714, projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-net e61a441c12e0c8b2bad640fb]
      builtFrom: [bootVolumeReference default/shop-web1-boot e6f4590b9a164106cf6a659e, keyPairReference default/ops-laptop 5487ce1eaf19922ad9b8a714, userData cb596b243ea2, userDataFrom.secretKeyRef none, userDataRevision none, userDataVariables none]
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
      addresses: 10.20.1.12
      publicIP: 203.0.113.1
      vpcID: e61a441c12e0c8b2bad640fb
      subnetIDs: [b5d32b1666194cb1d71037d1]
      securityGroupIDs: [b83e90ec17e0aa3c03983ca8]
      keyPairID: 5487ce1eaf19922ad9b8a714
      bootVolumeID: e6f4590b9a164106cf6a659e
      elasticIPID: e87a1613e443df789558867f
      volumeIDs: [e6f4590b9a164106cf6a659e, 19488dec4f65d4d9259f4329]
      managedTags: [shop]
      appliedSpec: d5b54fad5927
      dataVolumeIDs: [19488dec4f65d4d9259f4329]
  containerregistries.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ContainerRegistry
    metadata:
      name: shop-containerregistry
      namespace: default
      uid: c91e171e-e090-4c49-bb5d-01fa3708eab5
      creationTimestamp: '2027-01-09T18:36:53Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:53Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:adminUsername': {}, 'f:billingPeriod': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:size': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-containerregistries.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-dqpsgsgr-0e417b67-d98f-4005-afd7-48328af799d5': {}, 'f:arubacloud.com/uses-nmlqjdnq-720df6a5-1c2f-45b8-bc8a-07ad3b925f6c': {}, 'f:arubacloud.com/uses-tbcsgyvf-5a6fc59e-5ef2-4c5b-88aa-d0b4d899d736': {}, 'f:arubacloud.com/uses-tshvxnzu-417110d3-e7c2-44eb-ae8a-2c36129651cd': {}, 'f:arubacloud.com/uses-vpzrmrcz-b8991b22-d40e-426b-984f-994c385f64d5': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '590'
      finalizers: [metacontroller.io/compositecontroller-containerregistries.arubacloud.com]
      labels: {arubacloud.com/uses-vpzrmrcz-b8991b22-d40e-426b-984f-994c385f64d5: 'true', arubacloud.com/uses-tbcsgyvf-5a6fc59e-5ef2-4c5b-88aa-d0b4d899d736: 'true', arubacloud.com/uses-nmlqjdnq-720df6a5-1c2f-45b8-bc8a-07ad3b925f6c: 'true', arubacloud.com/uses-tshvxnzu-417110d3-e7c2-44eb-ae8a-2c36129651cd: 'true', arubacloud.com/uses-dqpsgsgr-0e417b67-d98f-4005-afd7-48328af799d5: 'true', arubacloud.com/owner-project: 3b448727-d782-4220-82b2-f7a260c253b7}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3b448727-d782-4220-82b2-f7a260c253b7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:40:19.802Z c91e171e-e090-4c49-bb5d-01fa3708eab5', arubacloud.com/resource-tenant: ARU-000001 c91e171e-e090-4c49-bb5d-01fa3708eab5, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b c91e171e-e090-4c49-bb5d-01fa3708eab5', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Container/registries c91e171e-e090-4c49-bb5d-01fa3708eab5, arubacloud.com/resource-account: 654c2dacc8d7 c91e171e-e090-4c49-bb5d-01fa3708eab5, arubacloud.com/created-id: f6be1f723405095c8a5006c1 c91e171e-e090-4c49-bb5d-01fa3708eab5}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:02Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:34Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:34Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:34Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:36:57Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      edits: [{field: elasticIPReference, settled: 19c78df48f4ff31e78de5857}]
      resourceID: f6be1f723405095c8a5006c1
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web b83e90ec17e0aa3c03983ca8, subnetReference default/shop-front b5d32b1666194cb1d71037d1, volumeReference default/shop-registry-data e8e5216afcbd04c340212ef7, vpcReference default/shop-net e61a441c12e0c8b2bad640fb]
      appliedSpec: 5a4265f38d98
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
      url: https://f6be1f723405095c8a5006c1.registry.invalid
      passwordState: Missing
      vpcID: e61a441c12e0c8b2bad640fb
      subnetID: b5d32b1666194cb1d71037d1
      securityGroupID: b83e90ec17e0aa3c03983ca8
      elasticIPID: 19c78df48f4ff31e78de5857
      volumeID: e8e5216afcbd04c340212ef7
  dbaasbackups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSBackup
    metadata:
      name: shop-dbaasbackup
      namespace: default
      uid: 3251abfc-68e2-427b-9401-3a1cda02cf8b
      creationTimestamp: '2027-01-09T18:36:53Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:53Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:databaseReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-iroozbwn-0c0318f6-a465-4dbe-b217-f7b189623d01': {}, 'f:arubacloud.com/uses-tjerupbi-c210acfb-abc6-4521-8c99-2c4fcf526df9': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:36Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '652'
      finalizers: [metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com]
      labels: {arubacloud.com/uses-iroozbwn-0c0318f6-a465-4dbe-b217-f7b189623d01: 'true', arubacloud.com/uses-tjerupbi-c210acfb-abc6-4521-8c99-2c4fcf526df9: 'true', arubacloud.com/owner-project: 3b448727-d782-4220-82b2-f7a260c253b7}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3b448727-d782-4220-82b2-f7a260c253b7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:41:26.680Z 3251abfc-68e2-427b-9401-3a1cda02cf8b', arubacloud.com/resource-tenant: ARU-000001 3251abfc-68e2-427b-9401-3a1cda02cf8b, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 3251abfc-68e2-427b-9401-3a1cda02cf8b', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups 3251abfc-68e2-427b-9401-3a1cda02cf8b, arubacloud.com/resource-account: 654c2dacc8d7 3251abfc-68e2-427b-9401-3a1cda02cf8b, arubacloud.com/created-id: e5eeac76148b2758d7ab7928 3251abfc-68e2-427b-9401-3a1cda02cf8b}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:04Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:34Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:34Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:34Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:00Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e5eeac76148b2758d7ab7928
      origin: Created
      boundReferences: [databaseReference default/shop shop~051f4ad04619, dbaasReference default/shop-dbaas fe43c49e149818d11759edc3, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: cc88a7e3c3aa
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
      cloudName: mysql_shop_20270109184128
      sizeBytes: 136
      creationTime: '2027-01-09T18:41:28Z'
      databaseID: shop~051f4ad04619
      dbaasID: fe43c49e149818d11759edc3
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSBackup
    metadata:
      name: shop-scratch
      namespace: default
      uid: 554b1792-66b6-4769-8e01-c8455e4fd153
      creationTimestamp: '2027-01-09T18:36:54Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:54Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:databaseReference': {'f:name': {}}, 'f:region': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-krhpstov-7f29e2fb-f78c-40b8-ae8b-60f35741d80f': {}, 'f:arubacloud.com/uses-tjerupbi-c210acfb-abc6-4521-8c99-2c4fcf526df9': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:36Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '653'
      finalizers: [metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com]
      labels: {arubacloud.com/uses-krhpstov-7f29e2fb-f78c-40b8-ae8b-60f35741d80f: 'true', arubacloud.com/uses-tjerupbi-c210acfb-abc6-4521-8c99-2c4fcf526df9: 'true', arubacloud.com/owner-project: 3b448727-d782-4220-82b2-f7a260c253b7}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3b448727-d782-4220-82b2-f7a260c253b7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:41:26.681Z 554b1792-66b6-4769-8e01-c8455e4fd153', arubacloud.com/resource-tenant: ARU-000001 554b1792-66b6-4769-8e01-c8455e4fd153, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 554b1792-66b6-4769-8e01-c8455e4fd153', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups 554b1792-66b6-4769-8e01-c8455e4fd153, arubacloud.com/resource-account: 654c2dacc8d7 554b1792-66b6-4769-8e01-c8455e4fd153, arubacloud.com/created-id: d450fe4aec4f217bb306d1a8 554b1792-66b6-4769-8e01-c8455e4fd153}
    spec:
      databaseReference: {name: shop-scratch}
      region: ITBG-Bergamo
      zone: ''
    status:
      observedGeneration: 1
      dbaasReference: {name: shop-dbaas, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:04Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:34Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:34Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:34Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:36:59Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: d450fe4aec4f217bb306d1a8
      origin: Created
      boundReferences: [databaseReference default/shop-scratch scratch~433cbe90ef46, dbaasReference default/shop-dbaas fe43c49e149818d11759edc3, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c96af87bf596
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
      cloudName: mysql_scratch_20270109184128
      sizeBytes: 139
      creationTime: '2027-01-09T18:41:28Z'
      databaseID: scratch~433cbe90ef46
      dbaasID: fe43c49e149818d11759edc3
  dbaasdatabases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSDatabase
    metadata:
      name: shop-scratch
      annotations: {arubacloud.com/allow-restore: shop-dbaasrestore, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop-dbaas","uid":"c210acfb-abc6-4521-8c99-2c4fcf526df9","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:40:49.512Z 7f29e2fb-f78c-40b8-ae8b-60f35741d80f', arubacloud.com/resource-tenant: ARU-000001 7f29e2fb-f78c-40b8-ae8b-60f35741d80f, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 7f29e2fb-f78c-40b8-ae8b-60f35741d80f', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/fe43c49e149818d11759edc3/databases 7f29e2fb-f78c-40b8-ae8b-60f35741d80f, arubacloud.com/resource-account: 654c2dacc8d7 7f29e2fb-f78c-40b8-ae8b-60f35741d80f, arubacloud.com/requested: scratch 7f29e2fb-f78c-40b8-ae8b-60f35741d80f, arubacloud.com/created-id: scratch~433cbe90ef46 7f29e2fb-f78c-40b8-ae8b-60f35741d80f, arubacloud.com/overwritten-by: default/shop-dbaasrestore 95d15145-9ed2-4a98-9a7d-e1ad4294bb9f, arubacloud.com/overwritten-at: '2027-01-09T18:42:04Z 7f29e2fb-f78c-40b8-ae8b-60f35741d80f'}
      namespace: default
      uid: 7f29e2fb-f78c-40b8-ae8b-60f35741d80f
      creationTimestamp: '2027-01-09T18:36:54Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/allow-restore': {}}}, 'f:spec': {'f:dbaasReference': {'f:name': {}}, 'f:name': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:01Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:42:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/overwritten-at': {}, 'f:arubacloud.com/overwritten-by': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7': {}}}}}]
      resourceVersion: '662'
      finalizers: [metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com]
      labels: {arubacloud.com/owner-dbaas: c210acfb-abc6-4521-8c99-2c4fcf526df9, arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7: 'true'}
    spec:
      dbaasReference: {name: shop-dbaas}
      name: scratch
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:26Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:00Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:00Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:00Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:36:59Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: fe43c49e149818d11759edc3
      account: 654c2dacc8d7
      resourceID: scratch~433cbe90ef46
      origin: Created
      boundReferences: [dbaasReference default/shop-dbaas fe43c49e149818d11759edc3, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: a1ef828c8919
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      creationTime: '2027-01-09T18:40:51Z'
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSDatabase
    metadata:
      name: shop
      namespace: default
      uid: 0c0318f6-a465-4dbe-b217-f7b189623d01
      creationTimestamp: '2027-01-09T18:36:55Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:55Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dbaasReference': {'f:name': {}}, 'f:name': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:01Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7': {}}}}}]
      resourceVersion: '618'
      finalizers: [metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop-dbaas","uid":"c210acfb-abc6-4521-8c99-2c4fcf526df9","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:40:48.786Z 0c0318f6-a465-4dbe-b217-f7b189623d01', arubacloud.com/resource-tenant: ARU-000001 0c0318f6-a465-4dbe-b217-f7b189623d01, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 0c0318f6-a465-4dbe-b217-f7b189623d01', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/fe43c49e149818d11759edc3/databases 0c0318f6-a465-4dbe-b217-f7b189623d01, arubacloud.com/resource-account: 654c2dacc8d7 0c0318f6-a465-4dbe-b217-f7b189623d01, arubacloud.com/requested: shop 0c0318f6-a465-4dbe-b217-f7b189623d01, arubacloud.com/created-id: shop~051f4ad04619 0c0318f6-a465-4dbe-b217-f7b189623d01}
      labels: {arubacloud.com/owner-dbaas: c210acfb-abc6-4521-8c99-2c4fcf526df9, arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7: 'true'}
    spec:
      tenant: ARU-000001
      dbaasReference: {name: shop-dbaas}
      name: shop
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:22Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:00Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:00Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:00Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:02Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: fe43c49e149818d11759edc3
      account: 654c2dacc8d7
      resourceID: shop~051f4ad04619
      origin: Created
      boundReferences: [dbaasReference default/shop-dbaas fe43c49e149818d11759edc3, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 45eb53e244ad
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      creationTime: '2027-01-09T18:40:51Z'
  dbaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: shop-dbaas
      namespace: default
      uid: c210acfb-abc6-4521-8c99-2c4fcf526df9
      creationTimestamp: '2027-01-09T18:36:56Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:autoscaling': {'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:engine': {}, 'f:flavorName': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-dqpsgsgr-0e417b67-d98f-4005-afd7-48328af799d5': {}, 'f:arubacloud.com/uses-nmlqjdnq-720df6a5-1c2f-45b8-bc8a-07ad3b925f6c': {}, 'f:arubacloud.com/uses-tshvxnzu-417110d3-e7c2-44eb-ae8a-2c36129651cd': {}, 'f:arubacloud.com/uses-vdeeqzqo-a46223c8-4ba4-44da-9297-90590773c93e': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:19Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '562'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      labels: {arubacloud.com/uses-vdeeqzqo-a46223c8-4ba4-44da-9297-90590773c93e: 'true', arubacloud.com/uses-nmlqjdnq-720df6a5-1c2f-45b8-bc8a-07ad3b925f6c: 'true', arubacloud.com/uses-tshvxnzu-417110d3-e7c2-44eb-ae8a-2c36129651cd: 'true', arubacloud.com/uses-dqpsgsgr-0e417b67-d98f-4005-afd7-48328af799d5: 'true', arubacloud.com/owner-project: 3b448727-d782-4220-82b2-f7a260c253b7}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3b448727-d782-4220-82b2-f7a260c253b7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:40:12.589Z c210acfb-abc6-4521-8c99-2c4fcf526df9', arubacloud.com/resource-tenant: ARU-000001 c210acfb-abc6-4521-8c99-2c4fcf526df9, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b c210acfb-abc6-4521-8c99-2c4fcf526df9', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas c210acfb-abc6-4521-8c99-2c4fcf526df9, arubacloud.com/resource-account: 654c2dacc8d7 c210acfb-abc6-4521-8c99-2c4fcf526df9, arubacloud.com/created-id: fe43c49e149818d11759edc3 c210acfb-abc6-4521-8c99-2c4fcf526df9}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:03Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:18Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:18Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:18Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:01Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: fe43c49e149818d11759edc3
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web b83e90ec17e0aa3c03983ca8, subnetReference default/shop-front b5d32b1666194cb1d71037d1, vpcReference default/shop-net e61a441c12e0c8b2bad640fb]
      edits: [{field: flavorName, settled: dbo2a4}, {field: elasticIPReference, settled: c17c627923c6612f48268673}, {field: billingPeriod, settled: hour}]
      appliedSpec: 8c958f88e4b7
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
      sizeGB: 40
      privateIP: 10.20.1.10
      publicIP: 203.0.113.2
      vpcID: e61a441c12e0c8b2bad640fb
      subnetID: b5d32b1666194cb1d71037d1
      securityGroupID: b83e90ec17e0aa3c03983ca8
      elasticIPID: c17c627923c6612f48268673
  dbaasgrants.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSGrant
    metadata:
      name: shop-dbaasgrant
      namespace: default
      uid: 71ba8ef1-d1ea-44b2-a6cc-b2c5ac26725e
      creationTimestamp: '2027-01-09T18:36:58Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:58Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:connectionSecret': {'f:name': {}}, 'f:databaseReference': {'f:name': {}}, 'f:role': {}, 'f:tenant': {}, 'f:userReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasgrants.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:42:23Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:42:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaasdatabase': {}, 'f:arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7': {}, 'f:arubacloud.com/uses-mjqephqb-75f335a3-69e9-4e2e-8767-7353a2f2b4c7': {}, 'f:arubacloud.com/uses-tjerupbi-c210acfb-abc6-4521-8c99-2c4fcf526df9': {}}}}}]
      resourceVersion: '675'
      finalizers: [metacontroller.io/compositecontroller-dbaasgrants.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaSDatabase","namespace":"default","name":"shop","uid":"0c0318f6-a465-4dbe-b217-f7b189623d01","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:42:07.249Z 71ba8ef1-d1ea-44b2-a6cc-b2c5ac26725e', arubacloud.com/resource-tenant: ARU-000001 71ba8ef1-d1ea-44b2-a6cc-b2c5ac26725e, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 71ba8ef1-d1ea-44b2-a6cc-b2c5ac26725e', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/fe43c49e149818d11759edc3/databases/shop~051f4ad04619/grants 71ba8ef1-d1ea-44b2-a6cc-b2c5ac26725e, arubacloud.com/resource-account: 654c2dacc8d7 71ba8ef1-d1ea-44b2-a6cc-b2c5ac26725e, arubacloud.com/requested: shop 71ba8ef1-d1ea-44b2-a6cc-b2c5ac26725e, arubacloud.com/created-id: shop~c99162c784bf 71ba8ef1-d1ea-44b2-a6cc-b2c5ac26725e}
      labels: {arubacloud.com/uses-mjqephqb-75f335a3-69e9-4e2e-8767-7353a2f2b4c7: 'true', arubacloud.com/uses-tjerupbi-c210acfb-abc6-4521-8c99-2c4fcf526df9: 'true', arubacloud.com/owner-dbaasdatabase: 0c0318f6-a465-4dbe-b217-f7b189623d01, arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:42:02Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:42:23Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:42:23Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:42:23Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:03Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: fe43c49e149818d11759edc3
      databaseID: shop~051f4ad04619
      account: 654c2dacc8d7
      resourceID: shop~c99162c784bf
      origin: Created
      boundReferences: [databaseReference default/shop shop~051f4ad04619, dbaasReference default/shop-dbaas fe43c49e149818d11759edc3, projectReference default/shop-prod 4da5e709d4713d60c8a70639, userReference default/shop shop~424226f674dd]
      appliedSpec: 3ca390b0386f
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      userID: shop~424226f674dd
      connection: {names: [shop-database], version: 5229b8af-8230-4b04-8a3d-2106c941904f/671, source: a90d3fb1-f72f-4e10-87c7-25c00a86cf57/63/password, time: '2027-01-09T18:42:10Z'}
  dbaasrestores.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSRestore
    metadata:
      name: shop-dbaasrestore
      namespace: default
      uid: 95d15145-9ed2-4a98-9a7d-e1ad4294bb9f
      creationTimestamp: '2027-01-09T18:36:59Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:backupReference': {'f:name': {}}, 'f:databaseReference': {'f:name': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasrestores.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:42:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-gtcsotrj-554b1792-66b6-4769-8e01-c8455e4fd153': {}, 'f:arubacloud.com/uses-krhpstov-7f29e2fb-f78c-40b8-ae8b-60f35741d80f': {}, 'f:arubacloud.com/uses-tjerupbi-c210acfb-abc6-4521-8c99-2c4fcf526df9': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:42:24Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '674'
      finalizers: [metacontroller.io/compositecontroller-dbaasrestores.arubacloud.com]
      labels: {arubacloud.com/uses-gtcsotrj-554b1792-66b6-4769-8e01-c8455e4fd153: 'true', arubacloud.com/uses-krhpstov-7f29e2fb-f78c-40b8-ae8b-60f35741d80f: 'true', arubacloud.com/uses-tjerupbi-c210acfb-abc6-4521-8c99-2c4fcf526df9: 'true', arubacloud.com/owner-project: 3b448727-d782-4220-82b2-f7a260c253b7}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3b448727-d782-4220-82b2-f7a260c253b7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:42:04.356Z 95d15145-9ed2-4a98-9a7d-e1ad4294bb9f', arubacloud.com/resource-tenant: ARU-000001 95d15145-9ed2-4a98-9a7d-e1ad4294bb9f, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 95d15145-9ed2-4a98-9a7d-e1ad4294bb9f', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups 95d15145-9ed2-4a98-9a7d-e1ad4294bb9f, arubacloud.com/resource-account: 654c2dacc8d7 95d15145-9ed2-4a98-9a7d-e1ad4294bb9f, arubacloud.com/created-id: accepted-95d15145-9ed2-4a98-9a7d-e1ad4294bb9f 95d15145-9ed2-4a98-9a7d-e1ad4294bb9f}
    spec:
      tenant: ARU-000001
      backupReference: {name: shop-scratch}
      databaseReference: {name: shop-scratch}
    status:
      observedGeneration: 1
      dbaasReference: {name: shop-dbaas, namespace: default}
      phase: Active
      message: 'The cloud has accepted the restore, but does not report its result: check the data, then delete this object'
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:48Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:42:08Z'}, {type: Provisioning, status: 'False', reason: Synchronized, message: Provisioning Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:42:23Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:42:23Z'}, {type: Ready, status: 'True', reason: Available, message: 'The cloud has accepted the restore, but does not report its result: check the data, then delete this object', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:42:23Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:04Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: accepted-95d15145-9ed2-4a98-9a7d-e1ad4294bb9f
      origin: Created
      boundReferences: [backupReference default/shop-scratch d450fe4aec4f217bb306d1a8, databaseReference default/shop-scratch scratch~433cbe90ef46, dbaasReference default/shop-dbaas fe43c49e149818d11759edc3, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      backupID: d450fe4aec4f217bb306d1a8
      databaseID: scratch~433cbe90ef46
      dbaasID: fe43c49e149818d11759edc3
      appliedSpec: 44136fa355b3
      cloudState: Active
  dbaasusers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSUser
    metadata:
      name: shop
      namespace: default
      uid: 75f335a3-69e9-4e2e-8767-7353a2f2b4c7
      creationTimestamp: '2027-01-09T18:37:00Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:00Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dbaasReference': {'f:name': {}}, 'f:passwordFrom': {'f:secretKeyRef': {'f:key': {}, 'f:name': {}}}, 'f:tenant': {}, 'f:username': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasusers.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:57Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '658'
      finalizers: [metacontroller.io/compositecontroller-dbaasusers.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop-dbaas","uid":"c210acfb-abc6-4521-8c99-2c4fcf526df9","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:40:54.453Z 75f335a3-69e9-4e2e-8767-7353a2f2b4c7', arubacloud.com/resource-tenant: ARU-000001 75f335a3-69e9-4e2e-8767-7353a2f2b4c7, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 75f335a3-69e9-4e2e-8767-7353a2f2b4c7', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/fe43c49e149818d11759edc3/users 75f335a3-69e9-4e2e-8767-7353a2f2b4c7, arubacloud.com/resource-account: 654c2dacc8d7 75f335a3-69e9-4e2e-8767-7353a2f2b4c7, arubacloud.com/requested: shop 75f335a3-69e9-4e2e-8767-7353a2f2b4c7, arubacloud.com/created-id: shop~424226f674dd 75f335a3-69e9-4e2e-8767-7353a2f2b4c7}
      labels: {arubacloud.com/owner-dbaas: c210acfb-abc6-4521-8c99-2c4fcf526df9, arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7: 'true'}
    spec:
      tenant: ARU-000001
      dbaasReference: {name: shop-dbaas}
      username: shop
      passwordFrom: {secretKeyRef: {name: shop-password, key: password}}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:26Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:32Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:56Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:56Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:56Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:05Z'}]
      seenSecret: a90d3fb1-f72f-4e10-87c7-25c00a86cf57/63/password
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: fe43c49e149818d11759edc3
      account: 654c2dacc8d7
      resourceID: shop~424226f674dd
      origin: Created
      boundReferences: [dbaasReference default/shop-dbaas fe43c49e149818d11759edc3, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      sentSecret: a90d3fb1-f72f-4e10-87c7-25c00a86cf57/63/password
      secretDigest: b808e460383e8a41:da37c4388e03e48cb135b5ba
      appliedSpec: dc0425d44b3a
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-db-ip
      namespace: default
      uid: a46223c8-4ba4-44da-9297-90590773c93e
      creationTimestamp: '2027-01-09T18:37:01Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:01Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:03Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:22Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '569'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3b448727-d782-4220-82b2-f7a260c253b7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:38:41.189Z a46223c8-4ba4-44da-9297-90590773c93e', arubacloud.com/resource-tenant: ARU-000001 a46223c8-4ba4-44da-9297-90590773c93e, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b a46223c8-4ba4-44da-9297-90590773c93e', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps a46223c8-4ba4-44da-9297-90590773c93e, arubacloud.com/resource-account: 654c2dacc8d7 a46223c8-4ba4-44da-9297-90590773c93e, arubacloud.com/created-id: c17c627923c6612f48268673 a46223c8-4ba4-44da-9297-90590773c93e, arubacloud.com/used-by: DBaaS default/shop-dbaas}
      labels: {arubacloud.com/owner-project: 3b448727-d782-4220-82b2-f7a260c253b7}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:12Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:54Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:54Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:54Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:05Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Used
      address: 203.0.113.2
      usedBy: default/shop-dbaas
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-front-ip
      namespace: default
      uid: c74208e4-1a0b-4dec-a50c-bac21ae2f3c5
      creationTimestamp: '2027-01-09T18:37:02Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:02Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:26Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '637'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3b448727-d782-4220-82b2-f7a260c253b7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:38:39.460Z c74208e4-1a0b-4dec-a50c-bac21ae2f3c5', arubacloud.com/resource-tenant: ARU-000001 c74208e4-1a0b-4dec-a50c-bac21ae2f3c5, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b c74208e4-1a0b-4dec-a50c-bac21ae2f3c5', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps c74208e4-1a0b-4dec-a50c-bac21ae2f3c5, arubacloud.com/resource-account: 654c2dacc8d7 c74208e4-1a0b-4dec-a50c-bac21ae2f3c5, arubacloud.com/created-id: e87a1613e443df789558867f c74208e4-1a0b-4dec-a50c-bac21ae2f3c5, arubacloud.com/used-by: CloudServer default/shop-cloudserver}
      labels: {arubacloud.com/owner-project: 3b448727-d782-4220-82b2-f7a260c253b7}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:13Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:54Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:54Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:54Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:06Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Used
      address: 203.0.113.1
      usedBy: default/shop-cloudserver
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-registry-ip
      namespace: default
      uid: 5a6fc59e-5ef2-4c5b-88aa-d0b4d899d736
      creationTimestamp: '2027-01-09T18:37:03Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:03Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:52Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '595'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3b448727-d782-4220-82b2-f7a260c253b7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:38:47.400Z 5a6fc59e-5ef2-4c5b-88aa-d0b4d899d736', arubacloud.com/resource-tenant: ARU-000001 5a6fc59e-5ef2-4c5b-88aa-d0b4d899d736, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 5a6fc59e-5ef2-4c5b-88aa-d0b4d899d736', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 5a6fc59e-5ef2-4c5b-88aa-d0b4d899d736, arubacloud.com/resource-account: 654c2dacc8d7 5a6fc59e-5ef2-4c5b-88aa-d0b4d899d736, arubacloud.com/created-id: 19c78df48f4ff31e78de5857 5a6fc59e-5ef2-4c5b-88aa-d0b4d899d736, arubacloud.com/used-by: ContainerRegistry default/shop-containerregistry}
      labels: {arubacloud.com/owner-project: 3b448727-d782-4220-82b2-f7a260c253b7}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:14Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:04Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:04Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:04Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:08Z'}, {type: CloudUnreadable, status: 'False', reason: ReadSucceeded, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:53Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 19c78df48f4ff31e78de5857
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Used
      address: 203.0.113.4
      usedBy: default/shop-containerregistry
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-vpn
      namespace: default
      uid: 227225a8-6cae-48f5-99ce-fdc81685730d
      creationTimestamp: '2027-01-09T18:37:04Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:04Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:39:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:12Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '538'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3b448727-d782-4220-82b2-f7a260c253b7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:38:41.640Z 227225a8-6cae-48f5-99ce-fdc81685730d', arubacloud.com/resource-tenant: ARU-000001 227225a8-6cae-48f5-99ce-fdc81685730d, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 227225a8-6cae-48f5-99ce-fdc81685730d', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 227225a8-6cae-48f5-99ce-fdc81685730d, arubacloud.com/resource-account: 654c2dacc8d7 227225a8-6cae-48f5-99ce-fdc81685730d, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 227225a8-6cae-48f5-99ce-fdc81685730d, arubacloud.com/used-by: VPNTunnel default/shop-office}
      labels: {arubacloud.com/owner-project: 3b448727-d782-4220-82b2-f7a260c253b7}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:13Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:54Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:54Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:54Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:09Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Used
      address: 203.0.113.3
      usedBy: default/shop-office
  kaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KaaS
    metadata:
      name: shop-kaas
      namespace: default
      uid: 33a4bbe2-5f57-40f2-bfc7-73575420ba87
      creationTimestamp: '2027-01-09T18:37:05Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:apiServer': {'f:allowedCIDRs': {}, 'f:private': {}}, 'f:billingPeriod': {}, 'f:connectionSecret': {'f:name': {}}, 'f:deleteLoadBalancerIPs': {}, 'f:highAvailability': {}, 'f:kubernetesVersion': {}, 'f:maxStorageGB': {}, 'f:nodeCIDR': {}, 'f:nodePools': {'k:{"name":"jobs"}': {.: {}, 'f:autoscaling': {'f:max': {}, 'f:min': {}}, 'f:flavorName': {}, 'f:name': {}, 'f:nodes': {}, 'f:zone': {}}, 'k:{"name":"main"}': {.: {}, 'f:flavorName': {}, 'f:name': {}, 'f:nodes': {}, 'f:zone': {}}}, 'f:podCIDR': {}, 'f:region': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/items-requested': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-dqpsgsgr-0e417b67-d98f-4005-afd7-48328af799d5': {}, 'f:arubacloud.com/uses-tshvxnzu-417110d3-e7c2-44eb-ae8a-2c36129651cd': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:29Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '580'
      finalizers: [metacontroller.io/compositecontroller-kaases.arubacloud.com]
      labels: {arubacloud.com/uses-tshvxnzu-417110d3-e7c2-44eb-ae8a-2c36129651cd: 'true', arubacloud.com/uses-dqpsgsgr-0e417b67-d98f-4005-afd7-48328af799d5: 'true', arubacloud.com/owner-project: 3b448727-d782-4220-82b2-f7a260c253b7}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3b448727-d782-4220-82b2-f7a260c253b7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:40:12.663Z 33a4bbe2-5f57-40f2-bfc7-73575420ba87', arubacloud.com/resource-tenant: ARU-000001 33a4bbe2-5f57-40f2-bfc7-73575420ba87, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 33a4bbe2-5f57-40f2-bfc7-73575420ba87', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Container/kaas 33a4bbe2-5f57-40f2-bfc7-73575420ba87, arubacloud.com/resource-account: 654c2dacc8d7 33a4bbe2-5f57-40f2-bfc7-73575420ba87, arubacloud.com/items-requested: '{"nodePools":{"jobs":"new@513","main":"new@513"}} 33a4bbe2-5f57-40f2-bfc7-73575420ba87', arubacloud.com/created-id: 820865d6e005b86051ef1922 33a4bbe2-5f57-40f2-bfc7-73575420ba87}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:00Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:26Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:26Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:26Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:11Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 820865d6e005b86051ef1922
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, subnetReference default/shop-front b5d32b1666194cb1d71037d1, vpcReference default/shop-net e61a441c12e0c8b2bad640fb]
      appliedSpec: e92f5486fbe5
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
      kubernetesVersion: 1.33.2
      nodes: 4
      managementIP: 203.0.113.5
      vpcID: e61a441c12e0c8b2bad640fb
      subnetID: b5d32b1666194cb1d71037d1
      nodePoolsMade: ['jobs 2027-01-09T18:40:13.804518Z new@513', 'main 2027-01-09T18:40:13.804466Z new@513']
      connection: {names: [shop-kubeconfig], version: 886aed48-17ec-45d5-a8b5-23db877f8bde/572, source: 820865d6e005b86051ef1922/1.33.2, time: '2027-01-09T18:40:17Z'}
  keypairs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KeyPair
    metadata:
      name: ops-laptop
      namespace: default
      uid: e30e916a-4dcc-4fff-b8f0-7d81ae200613
      creationTimestamp: '2027-01-09T18:37:06Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:06Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:value': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-keypairs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:38:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:39:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '432'
      finalizers: [metacontroller.io/compositecontroller-keypairs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3b448727-d782-4220-82b2-f7a260c253b7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:38:47.368Z e30e916a-4dcc-4fff-b8f0-7d81ae200613', arubacloud.com/resource-tenant: ARU-000001 e30e916a-4dcc-4fff-b8f0-7d81ae200613, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b e30e916a-4dcc-4fff-b8f0-7d81ae200613', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/keyPairs e30e916a-4dcc-4fff-b8f0-7d81ae200613, arubacloud.com/resource-account: 654c2dacc8d7 e30e916a-4dcc-4fff-b8f0-7d81ae200613, arubacloud.com/created-id: 5487ce1eaf19922ad9b8a714 e30e916a-4dcc-4fff-b8f0-7d81ae200613}
      labels: {arubacloud.com/owner-project: 3b448727-d782-4220-82b2-f7a260c253b7}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE ops
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:12Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:05Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:05Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:05Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:12Z'}, {type: CloudUnreadable, status: 'False', reason: ReadSucceeded, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:51Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5487ce1eaf19922ad9b8a714
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: d35baf4c5f3d
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
  kmips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KMIP
    metadata:
      name: shop-kmip
      namespace: default
      uid: 7ca4a4ed-d2b8-4e71-907a-85ce9609a6d2
      creationTimestamp: '2027-01-09T18:37:08Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:connectionSecret': {'f:name': {}}, 'f:kmsReference': {'f:name': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kmips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:39:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-kms': {}, 'f:arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:39:43Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '495'
      finalizers: [metacontroller.io/compositecontroller-kmips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"KMS","namespace":"default","name":"shop-kms","uid":"543efbf3-da36-4911-a340-c269c24ab3c6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:39:19.166Z 7ca4a4ed-d2b8-4e71-907a-85ce9609a6d2', arubacloud.com/resource-tenant: ARU-000001 7ca4a4ed-d2b8-4e71-907a-85ce9609a6d2, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 7ca4a4ed-d2b8-4e71-907a-85ce9609a6d2', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Security/kms/23a7711a8133287637ebdcd9/kmip 7ca4a4ed-d2b8-4e71-907a-85ce9609a6d2, arubacloud.com/resource-account: 654c2dacc8d7 7ca4a4ed-d2b8-4e71-907a-85ce9609a6d2, arubacloud.com/created-id: e9bb17bca3f2c9bf9c6316b9 7ca4a4ed-d2b8-4e71-907a-85ce9609a6d2}
      labels: {arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7: 'true', arubacloud.com/owner-kms: 543efbf3-da36-4911-a340-c269c24ab3c6}
    spec:
      tenant: ARU-000001
      kmsReference: {name: shop-kms}
      connectionSecret: {name: shop-kmip}
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:04Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:41Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:41Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:41Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:15Z'}]
      projectID: 4da5e709d4713d60c8a70639
      kmsID: 23a7711a8133287637ebdcd9
      account: 654c2dacc8d7
      resourceID: e9bb17bca3f2c9bf9c6316b9
      origin: Created
      boundReferences: [kmsReference default/shop-kms 23a7711a8133287637ebdcd9, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 44136fa355b3
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: CertificateAvailable
      connection: {names: [shop-kmip], version: 05691e94-24ea-4568-bda6-5596ebdb584a/493, source: 'e9bb17bca3f2c9bf9c6316b9/2027-01-09T18:39:21.529074Z', time: '2027-01-09T18:39:35Z'}
  kmses.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KMS
    metadata:
      name: shop-kms
      namespace: default
      uid: 543efbf3-da36-4911-a340-c269c24ab3c6
      creationTimestamp: '2027-01-09T18:37:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kmses.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:38:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:38:58Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '412'
      finalizers: [metacontroller.io/compositecontroller-kmses.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3b448727-d782-4220-82b2-f7a260c253b7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:38:39.462Z 543efbf3-da36-4911-a340-c269c24ab3c6', arubacloud.com/resource-tenant: ARU-000001 543efbf3-da36-4911-a340-c269c24ab3c6, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 543efbf3-da36-4911-a340-c269c24ab3c6', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Security/kms 543efbf3-da36-4911-a340-c269c24ab3c6, arubacloud.com/resource-account: 654c2dacc8d7 543efbf3-da36-4911-a340-c269c24ab3c6, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 543efbf3-da36-4911-a340-c269c24ab3c6}
      labels: {arubacloud.com/owner-project: 3b448727-d782-4220-82b2-f7a260c253b7}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      billingPeriod: Hour
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:12Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:54Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:54Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:54Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:16Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: fa5fd1b46889
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
  kmskeys.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KMSKey
    metadata:
      name: shop-kmskey
      namespace: default
      uid: 2f3f5906-e07e-4aa2-9626-0d8aef817246
      creationTimestamp: '2027-01-09T18:37:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:algorithm': {}, 'f:kmsReference': {'f:name': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kmskeys.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:39:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-kms': {}, 'f:arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:39:37Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '489'
      finalizers: [metacontroller.io/compositecontroller-kmskeys.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"KMS","namespace":"default","name":"shop-kms","uid":"543efbf3-da36-4911-a340-c269c24ab3c6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:39:19.528Z 2f3f5906-e07e-4aa2-9626-0d8aef817246', arubacloud.com/resource-tenant: ARU-000001 2f3f5906-e07e-4aa2-9626-0d8aef817246, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 2f3f5906-e07e-4aa2-9626-0d8aef817246', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Security/kms/23a7711a8133287637ebdcd9/keys 2f3f5906-e07e-4aa2-9626-0d8aef817246, arubacloud.com/resource-account: 654c2dacc8d7 2f3f5906-e07e-4aa2-9626-0d8aef817246, arubacloud.com/created-id: 85776e9add84f39e71545a13 2f3f5906-e07e-4aa2-9626-0d8aef817246}
      labels: {arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7: 'true', arubacloud.com/owner-kms: 543efbf3-da36-4911-a340-c269c24ab3c6}
    spec:
      tenant: ARU-000001
      kmsReference: {name: shop-kms}
      algorithm: Aes
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:05Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:35Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:35Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:35Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:18Z'}]
      projectID: 4da5e709d4713d60c8a70639
      kmsID: 23a7711a8133287637ebdcd9
      account: 654c2dacc8d7
      resourceID: 85776e9add84f39e71545a13
      origin: Created
      boundReferences: [kmsReference default/shop-kms 23a7711a8133287637ebdcd9, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 9b0d7c690fd3
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: de02ad33-3026-418b-a598-b745d3e2441e
      creationTimestamp: '2027-01-09T18:35:00Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:35:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 18649350-b7c8-4872-b321-6415fb1d2b6b
      creationTimestamp: '2027-01-09T18:35:00Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:35:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 6a66743d-6233-4b08-9e5a-b93d7f088a41
      creationTimestamp: '2027-01-09T18:35:01Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:35:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 3b448727-d782-4220-82b2-f7a260c253b7
      creationTimestamp: '2027-01-09T18:37:12Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:12Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:maxUnavailableServers': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:38:06Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '285'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-09T18:37:35.808Z 3b448727-d782-4220-82b2-f7a260c253b7', arubacloud.com/resource-tenant: ARU-000001 3b448727-d782-4220-82b2-f7a260c253b7, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 3b448727-d782-4220-82b2-f7a260c253b7', arubacloud.com/resource-path: /projects 3b448727-d782-4220-82b2-f7a260c253b7, arubacloud.com/resource-account: 654c2dacc8d7 3b448727-d782-4220-82b2-f7a260c253b7, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 3b448727-d782-4220-82b2-f7a260c253b7}
    spec:
      tenant: ARU-000001
      description: Web shop, production
      tags: [shop, production]
      maxUnavailableServers: 1
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:02Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:02Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:02Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:19Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: a7bacd68a612
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
  scheduledjobs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ScheduledJob
    metadata:
      name: shop-scheduledjob
      namespace: default
      uid: 19a1a0d3-fbfe-42a0-84b6-5d7b8f9290fd
      creationTimestamp: '2027-01-09T18:37:14Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:14Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:action': {}, 'f:cron': {}, 'f:enabled': {}, 'f:region': {}, 'f:serverReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:until': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-scheduledjobs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-jqvdckkv-9894d873-4637-4706-b939-e65255ecb888': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:41:54Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '657'
      finalizers: [metacontroller.io/compositecontroller-scheduledjobs.arubacloud.com]
      labels: {arubacloud.com/uses-jqvdckkv-9894d873-4637-4706-b939-e65255ecb888: 'true', arubacloud.com/owner-project: 3b448727-d782-4220-82b2-f7a260c253b7}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3b448727-d782-4220-82b2-f7a260c253b7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:41:32.471Z 19a1a0d3-fbfe-42a0-84b6-5d7b8f9290fd', arubacloud.com/resource-tenant: ARU-000001 19a1a0d3-fbfe-42a0-84b6-5d7b8f9290fd, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 19a1a0d3-fbfe-42a0-84b6-5d7b8f9290fd', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Schedule/jobs 19a1a0d3-fbfe-42a0-84b6-5d7b8f9290fd, arubacloud.com/resource-account: 654c2dacc8d7 19a1a0d3-fbfe-42a0-84b6-5d7b8f9290fd, arubacloud.com/requested: 13c18bbff7fa 19a1a0d3-fbfe-42a0-84b6-5d7b8f9290fd, arubacloud.com/created-id: 642bfa42aef9c00b8a64c1b9 19a1a0d3-fbfe-42a0-84b6-5d7b8f9290fd}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:26Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:53Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:53Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:41:53Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:21Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 642bfa42aef9c00b8a64c1b9
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 9c0618fb6ca8
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
      nextExecution: '2027-01-09T20:00:00Z'
      serverID: 09e469e6ec62b2c82648ee38
      lastResult: NotRun
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-password
      namespace: default
      uid: a90d3fb1-f72f-4e10-87c7-25c00a86cf57
      creationTimestamp: '2027-01-09T18:36:49Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-09T18:36:49Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:type': {}}}]
      resourceVersion: '63'
    type: arubacloud.com/password
    data:
      password: Q2FuYXJ5LTEtd29yZA==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-vpn
      namespace: default
      uid: 63c074f8-f60c-41f8-8c86-acffb444863e
      creationTimestamp: '2027-01-09T18:36:49Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-09T18:36:49Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:type': {}}}]
      resourceVersion: '64'
    type: arubacloud.com/password
    data:
      password: Q2FuYXJ5LTEtd29yZA==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-kmip
      namespace: default
      ownerReferences: [{apiVersion: arubacloud.com/v1alpha1, kind: KMIP, name: shop-kmip, uid: 7ca4a4ed-d2b8-4e71-907a-85ce9609a6d2, controller: true}]
      uid: 05691e94-24ea-4568-bda6-5596ebdb584a
      creationTimestamp: '2027-01-09T18:39:41Z'
      managedFields: [{manager: aruba-cloud-operator, operation: Update, apiVersion: v1, time: '2027-01-09T18:39:41Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:tls.crt': {}, 'f:tls.key': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"7ca4a4ed-d2b8-4e71-907a-85ce9609a6d2"}': {.: {}, 'f:apiVersion': {}, 'f:controller': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '493'
    type: arubacloud.com/connection
    data:
      tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCmMybHRkV3hoZEdWa0lEZGhNV1ExTURBMk9HUTNNak14TURSbU56Y3pPRE5qTVRNME5UaGhOelE0Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
      tls.key: LS0tLS1CRUdJTiBTSU1VTEFURUQgS0VZLS0tLS0KYzJsdGRXeGhkR1ZrSURkaE1XUTFNREEyT0dRM01qTXhNRFJtTnpjek9ETmpNVE0wTlRoaE56UTQKLS0tLS1FTkQgU0lNVUxBVEVEIEtFWS0tLS0tCg==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-kubeconfig
      namespace: default
      ownerReferences: [{apiVersion: arubacloud.com/v1alpha1, kind: KaaS, name: shop-kaas, uid: 33a4bbe2-5f57-40f2-bfc7-73575420ba87, controller: true}]
      uid: 886aed48-17ec-45d5-a8b5-23db877f8bde
      creationTimestamp: '2027-01-09T18:40:26Z'
      managedFields: [{manager: aruba-cloud-operator, operation: Update, apiVersion: v1, time: '2027-01-09T18:40:26Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:value': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"33a4bbe2-5f57-40f2-bfc7-73575420ba87"}': {.: {}, 'f:apiVersion': {}, 'f:controller': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '572'
    type: arubacloud.com/connection
    data:
      value: ewogICJhcGlWZXJzaW9uIjogInYxIiwKICAia2luZCI6ICJDb25maWciLAogICJjbHVzdGVycyI6IFsKICAgIHsKICAgICAgIm5hbWUiOiAic2hvcC1rYWFzIiwKICAgICAgImNsdXN0ZXIiOiB7CiAgICAgICAgInNlcnZlciI6ICJodHRwczovLzgyMDg2NWQ2ZTAwNWI4NjA1MWVmMTkyMi5rYWFzLmludmFsaWQ6NjQ0MyIKICAgICAgfQogICAgfQogIF0sCiAgInVzZXJzIjogWwogICAgewogICAgICAibmFtZSI6ICJhZG1pbiIsCiAgICAgICJ1c2VyIjogewogICAgICAgICJ0b2tlbiI6ICI4YzI1MTY2YTFmZjM5ODQ5YjRlMTM1N2Q0YTg0ZWIwMyIKICAgICAgfQogICAgfQogIF0sCiAgImNvbnRleHRzIjogWwogICAgewogICAgICAibmFtZSI6ICJzaG9wLWthYXMiLAogICAgICAiY29udGV4dCI6IHsKICAgICAgICAiY2x1c3RlciI6ICJzaG9wLWthYXMiLAogICAgICAgICJ1c2VyIjogImFkbWluIgogICAgICB9CiAgICB9CiAgXSwKICAiY3VycmVudC1jb250ZXh0IjogInNob3Ata2FhcyIKfQo=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-database
      namespace: default
      ownerReferences: [{apiVersion: arubacloud.com/v1alpha1, kind: DBaaSGrant, name: shop-dbaasgrant, uid: 71ba8ef1-d1ea-44b2-a6cc-b2c5ac26725e, controller: true}]
      uid: 5229b8af-8230-4b04-8a3d-2106c941904f
      creationTimestamp: '2027-01-09T18:42:23Z'
      managedFields: [{manager: aruba-cloud-operator, operation: Update, apiVersion: v1, time: '2027-01-09T18:42:23Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:database': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:publicHost': {}, 'f:username': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"71ba8ef1-d1ea-44b2-a6cc-b2c5ac26725e"}': {.: {}, 'f:apiVersion': {}, 'f:controller': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '671'
    type: arubacloud.com/connection
    data:
      host: MTAuMjAuMS4xMA==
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
      uid: 720df6a5-1c2f-45b8-bc8a-07ad3b925f6c
      creationTimestamp: '2027-01-09T18:37:15Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:15Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:39:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:39:45Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '497'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-net","uid":"0e417b67-d98f-4005-afd7-48328af799d5","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:39:28.124Z 720df6a5-1c2f-45b8-bc8a-07ad3b925f6c', arubacloud.com/resource-tenant: ARU-000001 720df6a5-1c2f-45b8-bc8a-07ad3b925f6c, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 720df6a5-1c2f-45b8-bc8a-07ad3b925f6c', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e61a441c12e0c8b2bad640fb/securityGroups 720df6a5-1c2f-45b8-bc8a-07ad3b925f6c, arubacloud.com/resource-account: 654c2dacc8d7 720df6a5-1c2f-45b8-bc8a-07ad3b925f6c, arubacloud.com/created-id: b83e90ec17e0aa3c03983ca8 720df6a5-1c2f-45b8-bc8a-07ad3b925f6c}
      labels: {arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7: 'true', arubacloud.com/owner-vpc: 0e417b67-d98f-4005-afd7-48328af799d5}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      vpcReference: {name: shop-net}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:15Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:43Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:43Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:43Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:24Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e61a441c12e0c8b2bad640fb
      account: 654c2dacc8d7
      resourceID: b83e90ec17e0aa3c03983ca8
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-net e61a441c12e0c8b2bad640fb]
      appliedSpec: 57f542efd378
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
  securityrules.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: shop-https-in
      namespace: default
      uid: 5ceb8831-394b-4f60-a8ea-f42b2a5b5138
      creationTimestamp: '2027-01-09T18:37:17Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:target': {'f:type': {}, 'f:value': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-dqpsgsgr-0e417b67-d98f-4005-afd7-48328af799d5': {}, 'f:arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:30Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '583'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop-web","uid":"720df6a5-1c2f-45b8-bc8a-07ad3b925f6c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:40:12.664Z 5ceb8831-394b-4f60-a8ea-f42b2a5b5138', arubacloud.com/resource-tenant: ARU-000001 5ceb8831-394b-4f60-a8ea-f42b2a5b5138, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 5ceb8831-394b-4f60-a8ea-f42b2a5b5138', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e61a441c12e0c8b2bad640fb/securityGroups/b83e90ec17e0aa3c03983ca8/securityRules 5ceb8831-394b-4f60-a8ea-f42b2a5b5138, arubacloud.com/resource-account: 654c2dacc8d7 5ceb8831-394b-4f60-a8ea-f42b2a5b5138, arubacloud.com/requested: 2c02d66a3b3d 5ceb8831-394b-4f60-a8ea-f42b2a5b5138, arubacloud.com/created-id: ec188efbd080e66e552f233a 5ceb8831-394b-4f60-a8ea-f42b2a5b5138}
      labels: {arubacloud.com/owner-securitygroup: 720df6a5-1c2f-45b8-bc8a-07ad3b925f6c, arubacloud.com/uses-dqpsgsgr-0e417b67-d98f-4005-afd7-48328af799d5: 'true', arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:04Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:28Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:28Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:28Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:28Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e61a441c12e0c8b2bad640fb
      securityGroupID: b83e90ec17e0aa3c03983ca8
      account: 654c2dacc8d7
      resourceID: ec188efbd080e66e552f233a
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web b83e90ec17e0aa3c03983ca8, vpcReference default/shop-net e61a441c12e0c8b2bad640fb]
      appliedSpec: 5222ed56a2b5
      hiddenFields: [tags]
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: shop-securityrule
      namespace: default
      uid: 85329891-6d20-4a7c-a71e-fc98c47d405d
      creationTimestamp: '2027-01-09T18:37:19Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:19Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:tags': {}, 'f:target': {'f:type': {}, 'f:value': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-dqpsgsgr-0e417b67-d98f-4005-afd7-48328af799d5': {}, 'f:arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '561'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop-web","uid":"720df6a5-1c2f-45b8-bc8a-07ad3b925f6c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:40:11.070Z 85329891-6d20-4a7c-a71e-fc98c47d405d', arubacloud.com/resource-tenant: ARU-000001 85329891-6d20-4a7c-a71e-fc98c47d405d, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 85329891-6d20-4a7c-a71e-fc98c47d405d', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e61a441c12e0c8b2bad640fb/securityGroups/b83e90ec17e0aa3c03983ca8/securityRules 85329891-6d20-4a7c-a71e-fc98c47d405d, arubacloud.com/resource-account: 654c2dacc8d7 85329891-6d20-4a7c-a71e-fc98c47d405d, arubacloud.com/requested: 4256a5f20b59 85329891-6d20-4a7c-a71e-fc98c47d405d, arubacloud.com/created-id: eac1c14f30e9c5cc101fbccc 85329891-6d20-4a7c-a71e-fc98c47d405d}
      labels: {arubacloud.com/owner-securitygroup: 720df6a5-1c2f-45b8-bc8a-07ad3b925f6c, arubacloud.com/uses-dqpsgsgr-0e417b67-d98f-4005-afd7-48328af799d5: 'true', arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:59Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:16Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:16Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:16Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:30Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e61a441c12e0c8b2bad640fb
      securityGroupID: b83e90ec17e0aa3c03983ca8
      account: 654c2dacc8d7
      resourceID: eac1c14f30e9c5cc101fbccc
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web b83e90ec17e0aa3c03983ca8, vpcReference default/shop-net e61a441c12e0c8b2bad640fb]
      appliedSpec: 029a643221c7
      hiddenFields: [tags]
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: shop-traffic-out
      namespace: default
      uid: b45788df-bbee-482f-b23f-2b84f78b61cf
      creationTimestamp: '2027-01-09T18:37:21Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:21Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:target': {'f:type': {}, 'f:value': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-dqpsgsgr-0e417b67-d98f-4005-afd7-48328af799d5': {}, 'f:arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:21Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '566'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop-web","uid":"720df6a5-1c2f-45b8-bc8a-07ad3b925f6c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:40:11.154Z b45788df-bbee-482f-b23f-2b84f78b61cf', arubacloud.com/resource-tenant: ARU-000001 b45788df-bbee-482f-b23f-2b84f78b61cf, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b b45788df-bbee-482f-b23f-2b84f78b61cf', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e61a441c12e0c8b2bad640fb/securityGroups/b83e90ec17e0aa3c03983ca8/securityRules b45788df-bbee-482f-b23f-2b84f78b61cf, arubacloud.com/resource-account: 654c2dacc8d7 b45788df-bbee-482f-b23f-2b84f78b61cf, arubacloud.com/requested: 5c734d16d28d b45788df-bbee-482f-b23f-2b84f78b61cf, arubacloud.com/created-id: 3d15eef738c1962e9148624f b45788df-bbee-482f-b23f-2b84f78b61cf}
      labels: {arubacloud.com/owner-securitygroup: 720df6a5-1c2f-45b8-bc8a-07ad3b925f6c, arubacloud.com/uses-dqpsgsgr-0e417b67-d98f-4005-afd7-48328af799d5: 'true', arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:59Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:19Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:19Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:19Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:33Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e61a441c12e0c8b2bad640fb
      securityGroupID: b83e90ec17e0aa3c03983ca8
      account: 654c2dacc8d7
      resourceID: 3d15eef738c1962e9148624f
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web b83e90ec17e0aa3c03983ca8, vpcReference default/shop-net e61a441c12e0c8b2bad640fb]
      appliedSpec: 94407b64c132
      hiddenFields: [tags]
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
  snapshots.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Snapshot
    metadata:
      name: shop-snapshot
      namespace: default
      uid: 915ecf38-e409-4e88-93f5-8eb89b78952f
      creationTimestamp: '2027-01-09T18:37:24Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:24Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-snapshots.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:39:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-ohgsiuvy-56fe4ff6-f8cc-4aa7-8758-2e2605616b73': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:39:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '490'
      finalizers: [metacontroller.io/compositecontroller-snapshots.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3b448727-d782-4220-82b2-f7a260c253b7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:39:23.120Z 915ecf38-e409-4e88-93f5-8eb89b78952f', arubacloud.com/resource-tenant: ARU-000001 915ecf38-e409-4e88-93f5-8eb89b78952f, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 915ecf38-e409-4e88-93f5-8eb89b78952f', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/snapshots 915ecf38-e409-4e88-93f5-8eb89b78952f, arubacloud.com/resource-account: 654c2dacc8d7 915ecf38-e409-4e88-93f5-8eb89b78952f, arubacloud.com/created-id: ce164dba0ff18e0242af9fc3 915ecf38-e409-4e88-93f5-8eb89b78952f}
      labels: {arubacloud.com/uses-ohgsiuvy-56fe4ff6-f8cc-4aa7-8758-2e2605616b73: 'true', arubacloud.com/owner-project: 3b448727-d782-4220-82b2-f7a260c253b7}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      volumeReference: {name: shop-web1-data}
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:07Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:38Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:38Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:38Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:35Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: ce164dba0ff18e0242af9fc3
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, volumeReference default/shop-web1-data 19488dec4f65d4d9259f4329]
      appliedSpec: 55c1a4620882
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
      volumeName: shop-web1-data
      sizeGB: 20
      creationTime: '2027-01-09T18:39:25Z'
      volumeID: 19488dec4f65d4d9259f4329
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop-front
      namespace: default
      uid: 417110d3-e7c2-44eb-ae8a-2c36129651cd
      creationTimestamp: '2027-01-09T18:37:26Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:26Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:dns': {}, 'f:enabled': {}, 'f:range': {'f:count': {}, 'f:start': {}}, 'f:routes': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:39:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:39:49Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '501'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-net","uid":"0e417b67-d98f-4005-afd7-48328af799d5","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:39:29.505Z 417110d3-e7c2-44eb-ae8a-2c36129651cd', arubacloud.com/resource-tenant: ARU-000001 417110d3-e7c2-44eb-ae8a-2c36129651cd, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 417110d3-e7c2-44eb-ae8a-2c36129651cd', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e61a441c12e0c8b2bad640fb/subnets 417110d3-e7c2-44eb-ae8a-2c36129651cd, arubacloud.com/resource-account: 654c2dacc8d7 417110d3-e7c2-44eb-ae8a-2c36129651cd, arubacloud.com/created-id: b5d32b1666194cb1d71037d1 417110d3-e7c2-44eb-ae8a-2c36129651cd}
      labels: {arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7: 'true', arubacloud.com/owner-vpc: 0e417b67-d98f-4005-afd7-48328af799d5}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:19Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:36Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e61a441c12e0c8b2bad640fb
      account: 654c2dacc8d7
      resourceID: b5d32b1666194cb1d71037d1
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-net e61a441c12e0c8b2bad640fb]
      appliedSpec: 0040dd9adac3
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
      cidr: 10.20.1.0/24
      gateway: 10.20.1.1
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop-tools
      namespace: default
      uid: 13e9a630-d00c-443c-b469-15a99ca224fa
      creationTimestamp: '2027-01-09T18:37:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:region': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:39:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:39:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '481'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-tools","uid":"93faa492-0703-4744-af88-a98bb02bd0fd","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:39:17.660Z 13e9a630-d00c-443c-b469-15a99ca224fa', arubacloud.com/resource-tenant: ARU-000001 13e9a630-d00c-443c-b469-15a99ca224fa, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 13e9a630-d00c-443c-b469-15a99ca224fa', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/subnets 13e9a630-d00c-443c-b469-15a99ca224fa, arubacloud.com/resource-account: 654c2dacc8d7 13e9a630-d00c-443c-b469-15a99ca224fa, arubacloud.com/created-id: 50f244556f25e2a25a921187 13e9a630-d00c-443c-b469-15a99ca224fa}
      labels: {arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7: 'true', arubacloud.com/owner-vpc: 93faa492-0703-4744-af88-a98bb02bd0fd}
    spec:
      cidr: 10.30.1.0/24
      vpcReference: {name: shop-tools}
      region: ITBG-Bergamo
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:59Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:33Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:33Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:33Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:39Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5ba91faf7a024204f7c1bd87
      account: 654c2dacc8d7
      resourceID: 50f244556f25e2a25a921187
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-tools 5ba91faf7a024204f7c1bd87]
      appliedSpec: 005fa139eff7
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
      cidr: 10.30.1.0/24
      gateway: 10.30.1.1
  volumerestores.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VolumeRestore
    metadata:
      name: shop-volumerestore
      namespace: default
      uid: 3f5ca2b0-8e2e-4abe-b8ba-3d2be08ef260
      creationTimestamp: '2027-01-09T18:37:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:backupReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-volumerestores.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-backup': {}, 'f:arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7': {}, 'f:arubacloud.com/uses-opieawky-83dd0636-650f-42c1-9c7e-f406d03ce290': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '557'
      finalizers: [metacontroller.io/compositecontroller-volumerestores.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Backup","namespace":"default","name":"shop-backup","uid":"21ded756-c201-4b76-a292-3de9a6e8e0c7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:40:06.802Z 3f5ca2b0-8e2e-4abe-b8ba-3d2be08ef260', arubacloud.com/resource-tenant: ARU-000001 3f5ca2b0-8e2e-4abe-b8ba-3d2be08ef260, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 3f5ca2b0-8e2e-4abe-b8ba-3d2be08ef260', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/backups/ea7e9d498c778ea6eb2083e6/restores 3f5ca2b0-8e2e-4abe-b8ba-3d2be08ef260, arubacloud.com/resource-account: 654c2dacc8d7 3f5ca2b0-8e2e-4abe-b8ba-3d2be08ef260, arubacloud.com/created-id: ded733e8b421eaeb534097ca 3f5ca2b0-8e2e-4abe-b8ba-3d2be08ef260}
      labels: {arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7: 'true', arubacloud.com/uses-opieawky-83dd0636-650f-42c1-9c7e-f406d03ce290: 'true', arubacloud.com/owner-backup: 21ded756-c201-4b76-a292-3de9a6e8e0c7}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:47Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:14Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:14Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:14Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:45Z'}]
      projectID: 4da5e709d4713d60c8a70639
      backupID: ea7e9d498c778ea6eb2083e6
      account: 654c2dacc8d7
      resourceID: ded733e8b421eaeb534097ca
      origin: Created
      boundReferences: [backupReference default/shop-backup ea7e9d498c778ea6eb2083e6, projectReference default/shop-prod 4da5e709d4713d60c8a70639, volumeReference default/shop-scratch b4862b21fb97d43588561712]
      appliedSpec: 4d34d2f4fed6
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
      volumeID: b4862b21fb97d43588561712
  vpcpeeringroutes.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPCPeeringRoute
    metadata:
      name: shop-vpcpeeringroute
      namespace: default
      uid: 05b76bb1-1d22-4e68-a980-1c8ea6c8926c
      creationTimestamp: '2027-01-09T18:37:33Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:33Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:localSubnetReference': {'f:name': {}}, 'f:peeringReference': {'f:name': {}}, 'f:region': {}, 'f:remoteSubnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcpeeringroutes.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpcpeering': {}, 'f:arubacloud.com/uses-dqpsgsgr-0e417b67-d98f-4005-afd7-48328af799d5': {}, 'f:arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7': {}, 'f:arubacloud.com/uses-qabvysoh-13e9a630-d00c-443c-b469-15a99ca224fa': {}, 'f:arubacloud.com/uses-tshvxnzu-417110d3-e7c2-44eb-ae8a-2c36129651cd': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:19Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '563'
      finalizers: [metacontroller.io/compositecontroller-vpcpeeringroutes.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPCPeering","namespace":"default","name":"shop-peering","uid":"39d16db3-7b9e-4ad3-9eed-3e91c48fa7bd","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:40:11.707Z 05b76bb1-1d22-4e68-a980-1c8ea6c8926c', arubacloud.com/resource-tenant: ARU-000001 05b76bb1-1d22-4e68-a980-1c8ea6c8926c, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 05b76bb1-1d22-4e68-a980-1c8ea6c8926c', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e61a441c12e0c8b2bad640fb/vpcPeerings/ab0c1681c8f8e3d0d3290a4c/vpcPeeringRoutes 05b76bb1-1d22-4e68-a980-1c8ea6c8926c, arubacloud.com/resource-account: 654c2dacc8d7 05b76bb1-1d22-4e68-a980-1c8ea6c8926c, arubacloud.com/created-id: 247a8333f7b0b7d2cda8056c 05b76bb1-1d22-4e68-a980-1c8ea6c8926c}
      labels: {arubacloud.com/uses-dqpsgsgr-0e417b67-d98f-4005-afd7-48328af799d5: 'true', arubacloud.com/uses-qabvysoh-13e9a630-d00c-443c-b469-15a99ca224fa: 'true', arubacloud.com/uses-tshvxnzu-417110d3-e7c2-44eb-ae8a-2c36129651cd: 'true', arubacloud.com/owner-vpcpeering: 39d16db3-7b9e-4ad3-9eed-3e91c48fa7bd, arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:02Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:18Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:18Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:18Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:47Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e61a441c12e0c8b2bad640fb
      peeringID: ab0c1681c8f8e3d0d3290a4c
      account: 654c2dacc8d7
      resourceID: 247a8333f7b0b7d2cda8056c
      origin: Created
      boundReferences: [localSubnetReference default/shop-front b5d32b1666194cb1d71037d1, peeringReference default/shop-peering ab0c1681c8f8e3d0d3290a4c, projectReference default/shop-prod 4da5e709d4713d60c8a70639, remoteSubnetReference default/shop-tools 50f244556f25e2a25a921187, vpcReference default/shop-net e61a441c12e0c8b2bad640fb]
      appliedSpec: c149c5665c24
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
      localCIDR: 10.20.1.0/24
      remoteCIDR: 10.30.1.0/24
      localSubnetID: b5d32b1666194cb1d71037d1
      remoteSubnetID: 50f244556f25e2a25a921187
  vpcpeerings.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPCPeering
    metadata:
      name: shop-peering
      namespace: default
      uid: 39d16db3-7b9e-4ad3-9eed-3e91c48fa7bd
      creationTimestamp: '2027-01-09T18:37:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:remoteVpcReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcpeerings.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:39:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7': {}, 'f:arubacloud.com/uses-pjxebtbt-93faa492-0703-4744-af88-a98bb02bd0fd': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:39:49Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '502'
      finalizers: [metacontroller.io/compositecontroller-vpcpeerings.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-net","uid":"0e417b67-d98f-4005-afd7-48328af799d5","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:39:33.432Z 39d16db3-7b9e-4ad3-9eed-3e91c48fa7bd', arubacloud.com/resource-tenant: ARU-000001 39d16db3-7b9e-4ad3-9eed-3e91c48fa7bd, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 39d16db3-7b9e-4ad3-9eed-3e91c48fa7bd', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e61a441c12e0c8b2bad640fb/vpcPeerings 39d16db3-7b9e-4ad3-9eed-3e91c48fa7bd, arubacloud.com/resource-account: 654c2dacc8d7 39d16db3-7b9e-4ad3-9eed-3e91c48fa7bd, arubacloud.com/created-id: ab0c1681c8f8e3d0d3290a4c 39d16db3-7b9e-4ad3-9eed-3e91c48fa7bd}
      labels: {arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7: 'true', arubacloud.com/uses-pjxebtbt-93faa492-0703-4744-af88-a98bb02bd0fd: 'true', arubacloud.com/owner-vpc: 0e417b67-d98f-4005-afd7-48328af799d5}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:19Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:51Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e61a441c12e0c8b2bad640fb
      account: 654c2dacc8d7
      resourceID: ab0c1681c8f8e3d0d3290a4c
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, remoteVpcReference default/shop-tools 5ba91faf7a024204f7c1bd87, vpcReference default/shop-net e61a441c12e0c8b2bad640fb]
      appliedSpec: f521be40cf5e
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
      remoteVpcID: 5ba91faf7a024204f7c1bd87
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop-net
      namespace: default
      uid: 0e417b67-d98f-4005-afd7-48328af799d5
      creationTimestamp: '2027-01-09T18:37:39Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:39Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:38:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:39:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '431'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3b448727-d782-4220-82b2-f7a260c253b7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:38:47.340Z 0e417b67-d98f-4005-afd7-48328af799d5', arubacloud.com/resource-tenant: ARU-000001 0e417b67-d98f-4005-afd7-48328af799d5, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 0e417b67-d98f-4005-afd7-48328af799d5', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs 0e417b67-d98f-4005-afd7-48328af799d5, arubacloud.com/resource-account: 654c2dacc8d7 0e417b67-d98f-4005-afd7-48328af799d5, arubacloud.com/created-id: e61a441c12e0c8b2bad640fb 0e417b67-d98f-4005-afd7-48328af799d5}
      labels: {arubacloud.com/owner-project: 3b448727-d782-4220-82b2-f7a260c253b7}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:11Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:05Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:05Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:05Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:52Z'}, {type: CloudUnreadable, status: 'False', reason: ReadSucceeded, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:51Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e61a441c12e0c8b2bad640fb
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 57f542efd378
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop-tools
      namespace: default
      uid: 93faa492-0703-4744-af88-a98bb02bd0fd
      creationTimestamp: '2027-01-09T18:37:42Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:42Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:38:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:38:53Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '401'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3b448727-d782-4220-82b2-f7a260c253b7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:38:36.133Z 93faa492-0703-4744-af88-a98bb02bd0fd', arubacloud.com/resource-tenant: ARU-000001 93faa492-0703-4744-af88-a98bb02bd0fd, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 93faa492-0703-4744-af88-a98bb02bd0fd', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs 93faa492-0703-4744-af88-a98bb02bd0fd, arubacloud.com/resource-account: 654c2dacc8d7 93faa492-0703-4744-af88-a98bb02bd0fd, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 93faa492-0703-4744-af88-a98bb02bd0fd}
      labels: {arubacloud.com/owner-project: 3b448727-d782-4220-82b2-f7a260c253b7}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:14Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:50Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:50Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:50Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:56Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: efc3b6e4b089
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
  vpnroutes.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPNRoute
    metadata:
      name: shop-vpnroute
      namespace: default
      uid: 08e7710d-aba7-4d89-aa8e-e92cd47da1d4
      creationTimestamp: '2027-01-09T18:37:45Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:45Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:remoteCIDR': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:tunnelReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpnroutes.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpntunnel': {}, 'f:arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7': {}, 'f:arubacloud.com/uses-tshvxnzu-417110d3-e7c2-44eb-ae8a-2c36129651cd': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '592'
      finalizers: [metacontroller.io/compositecontroller-vpnroutes.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPNTunnel","namespace":"default","name":"shop-office","uid":"9baa96b4-86e4-43dc-8461-67b7adada0eb","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:40:20.488Z 08e7710d-aba7-4d89-aa8e-e92cd47da1d4', arubacloud.com/resource-tenant: ARU-000001 08e7710d-aba7-4d89-aa8e-e92cd47da1d4, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 08e7710d-aba7-4d89-aa8e-e92cd47da1d4', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpnTunnels/de1b372ad3fbf47a7e5b1e7f/vpnRoutes 08e7710d-aba7-4d89-aa8e-e92cd47da1d4, arubacloud.com/resource-account: 654c2dacc8d7 08e7710d-aba7-4d89-aa8e-e92cd47da1d4, arubacloud.com/created-id: 8c1745a79a6a5f92cca74147 08e7710d-aba7-4d89-aa8e-e92cd47da1d4}
      labels: {arubacloud.com/uses-tshvxnzu-417110d3-e7c2-44eb-ae8a-2c36129651cd: 'true', arubacloud.com/owner-vpntunnel: 9baa96b4-86e4-43dc-8461-67b7adada0eb, arubacloud.com/uses-fpupabbc-3b448727-d782-4220-82b2-f7a260c253b7: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:12Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:47Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:47Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:47Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:59Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      tunnelID: de1b372ad3fbf47a7e5b1e7f
      account: 654c2dacc8d7
      resourceID: 8c1745a79a6a5f92cca74147
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, subnetReference default/shop-front b5d32b1666194cb1d71037d1, tunnelReference default/shop-office de1b372ad3fbf47a7e5b1e7f]
      appliedSpec: 70c37d12db7e
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
      localCIDR: 10.20.1.0/24
      subnetID: b5d32b1666194cb1d71037d1
  vpntunnels.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPNTunnel
    metadata:
      name: shop-office
      namespace: default
      uid: 9baa96b4-86e4-43dc-8461-67b7adada0eb
      creationTimestamp: '2027-01-09T18:37:50Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:cidr': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:esp': {'f:pfs': {}}, 'f:ike': {'f:dhGroup': {}}, 'f:peerAddress': {}, 'f:psk': {'f:cloudSite': {}, 'f:onPremSite': {}, 'f:secretFrom': {'f:secretKeyRef': {'f:key': {}, 'f:name': {}}}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpntunnels.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:39:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-dqpsgsgr-0e417b67-d98f-4005-afd7-48328af799d5': {}, 'f:arubacloud.com/uses-vpjvzbez-227225a8-6cae-48f5-99ce-fdc81685730d': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:40:10Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '529'
      finalizers: [metacontroller.io/compositecontroller-vpntunnels.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3b448727-d782-4220-82b2-f7a260c253b7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:39:41.929Z 9baa96b4-86e4-43dc-8461-67b7adada0eb', arubacloud.com/resource-tenant: ARU-000001 9baa96b4-86e4-43dc-8461-67b7adada0eb, arubacloud.com/installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b 9baa96b4-86e4-43dc-8461-67b7adada0eb', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpnTunnels 9baa96b4-86e4-43dc-8461-67b7adada0eb, arubacloud.com/resource-account: 654c2dacc8d7 9baa96b4-86e4-43dc-8461-67b7adada0eb, arubacloud.com/created-id: de1b372ad3fbf47a7e5b1e7f 9baa96b4-86e4-43dc-8461-67b7adada0eb}
      labels: {arubacloud.com/uses-dqpsgsgr-0e417b67-d98f-4005-afd7-48328af799d5: 'true', arubacloud.com/uses-vpjvzbez-227225a8-6cae-48f5-99ce-fdc81685730d: 'true', arubacloud.com/owner-project: 3b448727-d782-4220-82b2-f7a260c253b7}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:39:22Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:09Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:09Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:40:09Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:09Z'}]
      seenSecret: 63c074f8-f60c-41f8-8c86-acffb444863e/64/password
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: de1b372ad3fbf47a7e5b1e7f
      origin: Created
      boundReferences: [elasticIPReference default/shop-vpn cca5a5a19e4d6e3c1846d424, projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-net e61a441c12e0c8b2bad640fb]
      sentSecret: 63c074f8-f60c-41f8-8c86-acffb444863e/64/password
      secretDigest: 5a68a9f1eeed39ca:b366d7c406603c72cd5bbcec
      appliedSpec: eeb98c0689a8
      installation: '- 18649350-b7c8-4872-b321-6415fb1d2b6b'
      cloudState: Active
      publicIP: 203.0.113.3
      vpcID: e61a441c12e0c8b2bad640fb
      elasticIPID: cca5a5a19e4d6e3c1846d424
      connectionState: Up
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop-prod
    owner: aruba-local
    created: 2027-01-09 18:37:41.245734+00:00
    properties:
      description: Web shop, production
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - shop
    - production
    - k8s-54h74dzu2fuz5ucu
    state: Active
    since: 2027-01-09 18:37:41.245772+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:37:41.245769+00:00
    disabled_for: []
    revision: 1
  - kind: VPC
    id: 5ba91faf7a024204f7c1bd87
    name: shop-tools
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:38:39.407179+00:00
    properties:
      default: false
    tags:
    - k8s-lwswkoa3v7v73thh
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:38:39.807243+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:38:39.407239+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: shop-front-ip
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:38:43.210778+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-hv5ino7ay6guejjh
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-09 18:40:58.440683+00:00
    previous_state:
    - NotUsed
    - 2027-01-09 18:38:43.567234+00:00
    disabled_for: []
    revision: 1
    links:
      09e469e6ec62b2c82648ee38: {$resource: 09e469e6ec62b2c82648ee38}
  - kind: KMS
    id: 23a7711a8133287637ebdcd9
    name: shop-kms
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:38:43.268686+00:00
    properties:
      billingPeriod: Hour
    tags:
    - shop
    - k8s-ni3okmpl4uif6shp
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:38:43.668730+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:38:43.268727+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: c17c627923c6612f48268673
    name: shop-db-ip
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:38:43.660315+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-4xj5ioh2tmvkuv3p
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-09 18:40:13.777897+00:00
    previous_state:
    - NotUsed
    - 2027-01-09 18:38:43.960346+00:00
    disabled_for: []
    revision: 1
    links:
      fe43c49e149818d11759edc3: {$resource: fe43c49e149818d11759edc3}
  - kind: ElasticIP
    id: cca5a5a19e4d6e3c1846d424
    name: shop-vpn
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:38:45.401683+00:00
    properties:
      address: 203.0.113.3
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-s6iqsfnvafwm76fq
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-09 18:39:43.609715+00:00
    previous_state:
    - NotUsed
    - 2027-01-09 18:38:45.701716+00:00
    disabled_for: []
    revision: 1
    links:
      de1b372ad3fbf47a7e5b1e7f: {$resource: de1b372ad3fbf47a7e5b1e7f}
  - kind: BlockStorage
    id: e8e5216afcbd04c340212ef7
    name: shop-registry-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:38:46.460908+00:00
    properties:
      sizeGb: 20
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - k8s-zmu6tezg7nvllxnz
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-09 18:40:21.288263+00:00
    previous_state:
    - NotUsed
    - 2027-01-09 18:38:46.860943+00:00
    disabled_for: []
    revision: 1
    links:
      f6be1f723405095c8a5006c1: {$resource: f6be1f723405095c8a5006c1}
  - kind: BlockStorage
    id: b4862b21fb97d43588561712
    name: shop-scratch
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:38:46.461942+00:00
    properties:
      sizeGb: 20
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - k8s-7dp35ie4gbzoqdym
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-09 18:38:46.861973+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:38:46.461971+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: e6f4590b9a164106cf6a659e
    name: shop-web1-boot
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:38:46.536003+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: true
      image: LU24-001
    tags:
    - shop
    - k8s-wyhbhtmg46swtrm2
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-09 18:40:58.440651+00:00
    previous_state:
    - NotUsed
    - 2027-01-09 18:38:47.136048+00:00
    disabled_for: []
    revision: 1
    links:
      09e469e6ec62b2c82648ee38: {$resource: 09e469e6ec62b2c82648ee38}
    hidden:
      booted: true
  - kind: BlockStorage
    id: 19488dec4f65d4d9259f4329
    name: shop-web1-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:38:46.537114+00:00
    properties:
      sizeGb: 20
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - k8s-saq7b7eks2yyap2u
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-09 18:41:06.716035+00:00
    previous_state:
    - Updating
    - 2027-01-09 18:41:06.316030+00:00
    disabled_for: []
    revision: 1
    links:
      09e469e6ec62b2c82648ee38: {$resource: 09e469e6ec62b2c82648ee38}
  - kind: VPC
    id: e61a441c12e0c8b2bad640fb
    name: shop-net
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:38:49.865832+00:00
    properties:
      default: false
    tags:
    - shop
    - k8s-kgwf3fgwckrcwqxj
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:38:50.265872+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:38:49.865870+00:00
    disabled_for: []
    revision: 1
    links:
      de1b372ad3fbf47a7e5b1e7f: {$resource: de1b372ad3fbf47a7e5b1e7f}
      fe43c49e149818d11759edc3: {$resource: fe43c49e149818d11759edc3}
      820865d6e005b86051ef1922: {$resource: 820865d6e005b86051ef1922}
      f6be1f723405095c8a5006c1: {$resource: f6be1f723405095c8a5006c1}
      09e469e6ec62b2c82648ee38: {$resource: 09e469e6ec62b2c82648ee38}
  - kind: KeyPair
    id: 5487ce1eaf19922ad9b8a714
    name: ops-laptop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:38:49.866650+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE ops
    tags:
    - shop
    - k8s-agm62m2q65j7tgct
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:38:49.866678+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:38:49.866676+00:00
    disabled_for: []
    revision: 1
    links:
      09e469e6ec62b2c82648ee38: {$resource: 09e469e6ec62b2c82648ee38}
  - kind: ElasticIP
    id: 19c78df48f4ff31e78de5857
    name: shop-registry-ip
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:38:51.871541+00:00
    properties:
      address: 203.0.113.4
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-7vuryeuitl73wogj
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-09 18:40:21.288250+00:00
    previous_state:
    - NotUsed
    - 2027-01-09 18:38:52.171584+00:00
    disabled_for: []
    revision: 1
    links:
      f6be1f723405095c8a5006c1: {$resource: f6be1f723405095c8a5006c1}
  - kind: Subnet
    id: 50f244556f25e2a25a921187
    name: shop-tools
    parent:
      $resource: 5ba91faf7a024204f7c1bd87
    owner: aruba-local
    created: 2027-01-09 18:39:19.985152+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 10.30.1.0/24, gateway: 10.30.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 10.30.1.10, count: 245, last: 10.30.1.254}}
    tags:
    - k8s-vq2ihf6ozaufk7iy
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:39:20.385203+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:39:19.985199+00:00
    disabled_for: []
    revision: 1
    links:
      247a8333f7b0b7d2cda8056c: {$resource: 247a8333f7b0b7d2cda8056c}
  - kind: KMIP
    id: e9bb17bca3f2c9bf9c6316b9
    name: shop-kmip-k8s-cciqg2entx2kmw5j
    parent:
      $resource: 23a7711a8133287637ebdcd9
    owner: aruba-local
    created: 2027-01-09 18:39:21.529074+00:00
    region: ITBG-Bergamo
    state: CertificateAvailable
    since: 2027-01-09 18:39:22.329126+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:39:21.529122+00:00
    disabled_for: []
    revision: 1
    hidden:
      serial: 7a1d50068d723104f77383c13458a748
  - kind: KMSKey
    id: 85776e9add84f39e71545a13
    name: shop-kmskey-k8s-emeyhx36qi2af5e7
    parent:
      $resource: 23a7711a8133287637ebdcd9
    owner: aruba-local
    created: 2027-01-09 18:39:21.853282+00:00
    properties:
      privateKeyId: null
      algorithm: Aes
      creationSource: Cmp
      type: Symmetric
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:39:22.053334+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:39:21.853330+00:00
    disabled_for: []
    revision: 1
  - kind: Snapshot
    id: ce164dba0ff18e0242af9fc3
    name: shop-snapshot
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:39:25.106173+00:00
    properties:
      billingPeriod: Hour
      sizeGb: 20
      dataCenter: ITBG-1
      type: Standard
      bootable: false
    tags:
    - shop
    - k8s-ylydo2f7twzhpid4
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:39:25.506218+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:39:25.106215+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: 19488dec4f65d4d9259f4329}
  - kind: Backup
    id: ea7e9d498c778ea6eb2083e6
    name: shop-backup
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:39:27.409842+00:00
    properties:
      type: Full
      retentionDays: 30
      billingPeriod: Hour
    tags:
    - shop
    - k8s-whrcrtyr4wrz2zgx
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:39:27.809929+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:39:27.409924+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: 19488dec4f65d4d9259f4329}
  - kind: SecurityGroup
    id: b83e90ec17e0aa3c03983ca8
    name: shop-web
    parent:
      $resource: e61a441c12e0c8b2bad640fb
    owner: aruba-local
    created: 2027-01-09 18:39:29.413544+00:00
    properties:
      default: false
    tags:
    - shop
    - k8s-vhock6ffqx37uyxf
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:39:29.813589+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:39:29.413586+00:00
    disabled_for: []
    revision: 1
    links:
      fe43c49e149818d11759edc3: {$resource: fe43c49e149818d11759edc3}
      f6be1f723405095c8a5006c1: {$resource: f6be1f723405095c8a5006c1}
      09e469e6ec62b2c82648ee38: {$resource: 09e469e6ec62b2c82648ee38}
  - kind: Subnet
    id: b5d32b1666194cb1d71037d1
    name: shop-front
    parent:
      $resource: e61a441c12e0c8b2bad640fb
    owner: aruba-local
    created: 2027-01-09 18:39:34.536778+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 10.20.1.0/24, gateway: 10.20.1.1}
      dhcp: {enabled: true, range: {start: 10.20.1.10, count: 100, last: 10.20.1.109}, routes: [{address: 10.20.1.128/25, gateway: 10.20.1.2}], dns: [10.20.1.53]}
    tags:
    - shop
    - k8s-cp6isy5tig2s4u6v
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:39:34.936811+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:39:34.536808+00:00
    disabled_for: []
    revision: 1
    links:
      247a8333f7b0b7d2cda8056c: {$resource: 247a8333f7b0b7d2cda8056c}
      fe43c49e149818d11759edc3: {$resource: fe43c49e149818d11759edc3}
      820865d6e005b86051ef1922: {$resource: 820865d6e005b86051ef1922}
      f6be1f723405095c8a5006c1: {$resource: f6be1f723405095c8a5006c1}
      8c1745a79a6a5f92cca74147: {$resource: 8c1745a79a6a5f92cca74147}
      09e469e6ec62b2c82648ee38: {$resource: 09e469e6ec62b2c82648ee38}
    hidden:
      leases: 3
  - kind: VPCPeering
    id: ab0c1681c8f8e3d0d3290a4c
    name: shop-peering
    parent:
      $resource: e61a441c12e0c8b2bad640fb
    owner: aruba-local
    created: 2027-01-09 18:39:34.841856+00:00
    properties:
      linkedResources: []
      remoteVpc: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87}
    tags:
    - shop
    - k8s-k2saijgpte7zschv
    state: Active
    since: 2027-01-09 18:39:35.241919+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:39:34.841917+00:00
    disabled_for: []
    revision: 1
    hidden:
      own: [{$resource: 9ca5499d004ae545a0116be5}]
  - kind: VPCPeering
    id: 9ca5499d004ae545a0116be5
    name: shop-peering
    parent:
      $resource: 5ba91faf7a024204f7c1bd87
    owner: aruba-local
    created: 2027-01-09 18:39:34.841886+00:00
    properties:
      linkedResources: []
      remoteVpc: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e61a441c12e0c8b2bad640fb}
    state: Active
    since: 2027-01-09 18:39:35.241919+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:39:34.841895+00:00
    disabled_for: []
    revision: 1
    hidden:
      own: [{$resource: ab0c1681c8f8e3d0d3290a4c}]
      mirror: true
  - kind: VPNTunnel
    id: de1b372ad3fbf47a7e5b1e7f
    name: shop-office
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:39:43.609290+00:00
    properties:
      vpnType: Site-To-Site
      vpnClientProtocol: ikev2
      vpnClientSettings: {peerClientPublicIp: 203.0.113.1, ike: {lifetime: 86400, dpdInterval: 30, dpdTimeout: 120, encryption: aes256, hash: sha256, dhGroup: '19', dpdAction: restart}, esp: {lifetime: 3600, encryption: aes256, hash: sha256, pfs: dh-group19}, psk: {cloudSite: cloud, onPremSite: office}}
      billingPlan: {billingPeriod: Hour}
    tags:
    - shop
    - k8s-7ijft3gex5evgij4
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:39:44.409748+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:39:43.609746+00:00
    disabled_for: []
    revision: 1
    links:
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      baf3897a3e70f16a55485822: {$resource: baf3897a3e70f16a55485822}
    hidden:
      vpc: {$resource: e61a441c12e0c8b2bad640fb}
      address: {$resource: cca5a5a19e4d6e3c1846d424}
      own: [{$resource: baf3897a3e70f16a55485822}]
      key: Canary-1-word
  - kind: Subnet
    id: baf3897a3e70f16a55485822
    name: k8s-7ijft3gex5evgij4
    parent:
      $resource: e61a441c12e0c8b2bad640fb
    owner: aruba-local
    created: 2027-01-09 18:39:43.609607+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 10.20.255.0/24, gateway: 10.20.255.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 10.20.255.10, count: 245, last: 10.20.255.254}}
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:39:44.009653+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:39:43.609649+00:00
    disabled_for: []
    revision: 1
    links:
      de1b372ad3fbf47a7e5b1e7f: {$resource: de1b372ad3fbf47a7e5b1e7f}
  - kind: VolumeRestore
    id: ded733e8b421eaeb534097ca
    name: shop-volumerestore
    parent:
      $resource: ea7e9d498c778ea6eb2083e6
    owner: aruba-local
    created: 2027-01-09 18:40:09.627953+00:00
    tags:
    - shop
    - k8s-5he3ohq4mnrr67la
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:40:10.228015+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:40:09.628011+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: b4862b21fb97d43588561712}
  - kind: SecurityRule
    id: eac1c14f30e9c5cc101fbccc
    name: shop-securityrule
    parent:
      $resource: b83e90ec17e0aa3c03983ca8
    owner: aruba-local
    created: 2027-01-09 18:40:12.020308+00:00
    properties:
      direction: Ingress
      protocol: TCP
      port: 8000-8100
      target: {kind: IP, value: 10.20.0.0/16}
    tags: []
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:40:12.220343+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:40:12.020341+00:00
    disabled_for: []
    revision: 1
    hidden:
      dropped_tags: [shop, k8s-6ethuek2efpx5ybf]
  - kind: SecurityRule
    id: 3d15eef738c1962e9148624f
    name: shop-traffic-out
    parent:
      $resource: b83e90ec17e0aa3c03983ca8
    owner: aruba-local
    created: 2027-01-09 18:40:12.021176+00:00
    properties:
      direction: Egress
      protocol: ANY
      port: null
      target: {kind: IP, value: 0.0.0.0/0}
    tags: []
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:40:12.221200+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:40:12.021198+00:00
    disabled_for: []
    revision: 1
    hidden:
      dropped_tags: [k8s-fijdm4qn4olmn3aj]
  - kind: VPCPeeringRoute
    id: 247a8333f7b0b7d2cda8056c
    name: shop-vpcpeeringroute
    parent:
      $resource: ab0c1681c8f8e3d0d3290a4c
    owner: aruba-local
    created: 2027-01-09 18:40:12.756482+00:00
    properties:
      linkedResources: []
      localNetworkAddress: 10.20.1.0/24
      remoteNetworkAddress: 10.30.1.0/24
      billingPlan: {billingPeriod: Hour}
    tags:
    - shop
    - k8s-qrv6tx5yoq2eelgn
    state: Active
    since: 2027-01-09 18:40:12.956552+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:40:12.756551+00:00
    disabled_for: []
    revision: 1
    links:
      b5d32b1666194cb1d71037d1: {$resource: b5d32b1666194cb1d71037d1}
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
    hidden:
      own: [{$resource: 72ae22448b0163c1cd9d2b7d}]
  - kind: VPCPeeringRoute
    id: 72ae22448b0163c1cd9d2b7d
    name: shop-vpcpeeringroute
    parent:
      $resource: 9ca5499d004ae545a0116be5
    owner: aruba-local
    created: 2027-01-09 18:40:12.756524+00:00
    properties:
      linkedResources: []
      localNetworkAddress: 10.30.1.0/24
      remoteNetworkAddress: 10.20.1.0/24
      billingPlan: {billingPeriod: Hour}
    state: Active
    since: 2027-01-09 18:40:12.956552+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:40:12.756531+00:00
    disabled_for: []
    revision: 1
    hidden:
      own: [{$resource: 247a8333f7b0b7d2cda8056c}]
      mirror: true
  - kind: DBaaS
    id: fe43c49e149818d11759edc3
    name: shop-dbaas
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:40:13.777848+00:00
    properties:
      dataCenter: ITBG-1
      privateIpAddress: 10.20.1.10
      storage: {sizeGb: 40}
      billingPlan: {billingPeriod: Hour}
      autoscaling: {status: Enabled, availableSpace: 2, stepSize: 5, ruleId: null}
      engine: {id: mysql-8.0, type: mysql, name: mysql, version: '8.0'}
      flavor: {name: DBO2A4, category: General Purpose, cpu: 2, ram: 4}
    tags:
    - shop
    - k8s-su6646nqb63xaqsg
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:42:06.214450+00:00
    previous_state:
    - Updating
    - 2027-01-09 18:42:05.314445+00:00
    disabled_for: []
    revision: 1
    links:
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
      b5d32b1666194cb1d71037d1: {$resource: b5d32b1666194cb1d71037d1}
      b83e90ec17e0aa3c03983ca8: {$resource: b83e90ec17e0aa3c03983ca8}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
    hidden:
      network: {vpc: {$resource: e61a441c12e0c8b2bad640fb}, subnet: {$resource: b5d32b1666194cb1d71037d1}, securityGroup: {$resource: b83e90ec17e0aa3c03983ca8}, elasticIp: {$resource: c17c627923c6612f48268673}}
      ready: 2027-01-09 18:40:14.577921+00:00
  - kind: KaaS
    id: 820865d6e005b86051ef1922
    name: shop-kaas
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:40:13.804732+00:00
    properties:
      preset: false
      kubernetesVersion: {value: 1.33.2}
      nodePools: [{name: main, nodes: 2, autoscaling: false, creationDate: '2027-01-09T18:40:13.804466Z', instance: {name: K2A4, cpu: '2', ram: '4'}, dataCenter: {name: ITBG-1}, minCount: null, maxCount: null}, {name: jobs, nodes: 2, autoscaling: true, creationDate: '2027-01-09T18:40:13.804518Z', instance: {name: K2A4, cpu: '2', ram: '4'}, dataCenter: {name: ITBG-2}, minCount: 1, maxCount: 5}]
      podcidr: {address: 10.244.0.0/16}
      ha: true
      managementIp: 203.0.113.5
      storage: {maxCumulativeVolumeSize: 200}
      billingPlan: {billingPeriod: Hour}
      apiServerAccessProfile: {authorizedIpRanges: [203.0.113.0/24], enablePrivateCluster: false}
    tags:
    - shop
    - k8s-atdvm5nkk72nqd5z
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:40:14.624461+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:40:13.824459+00:00
    disabled_for: []
    revision: 1
    links:
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
      b5d32b1666194cb1d71037d1: {$resource: b5d32b1666194cb1d71037d1}
      7d41e602eece328bff7b118e: {$resource: 7d41e602eece328bff7b118e}
      8d1fd9b74d2b9deb1beb3711: {$resource: 8d1fd9b74d2b9deb1beb3711}
    hidden:
      vpc: {$resource: e61a441c12e0c8b2bad640fb}
      subnet: {$resource: b5d32b1666194cb1d71037d1}
      own: [{$resource: 7d41e602eece328bff7b118e}, {$resource: 8d1fd9b74d2b9deb1beb3711}]
      kubeconfig: null
      token: 8c25166a1ff39849b4e1357d4a84eb03
  - kind: Subnet
    id: 7d41e602eece328bff7b118e
    name: k8s-atdvm5nkk72nqd5z
    parent:
      $resource: e61a441c12e0c8b2bad640fb
    owner: aruba-local
    created: 2027-01-09 18:40:13.804908+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 172.16.0.0/24, gateway: 172.16.0.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 172.16.0.10, count: 245, last: 172.16.0.254}}
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:40:14.204937+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:40:13.804934+00:00
    disabled_for: []
    revision: 1
    links:
      820865d6e005b86051ef1922: {$resource: 820865d6e005b86051ef1922}
  - kind: SecurityGroup
    id: 8d1fd9b74d2b9deb1beb3711
    name: k8s-atdvm5nkk72nqd5z
    parent:
      $resource: e61a441c12e0c8b2bad640fb
    owner: aruba-local
    created: 2027-01-09 18:40:13.804974+00:00
    properties:
      default: false
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:40:14.224370+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:40:13.824357+00:00
    disabled_for: []
    revision: 1
    links:
      820865d6e005b86051ef1922: {$resource: 820865d6e005b86051ef1922}
  - kind: SecurityRule
    id: ec188efbd080e66e552f233a
    name: shop-https-in
    parent:
      $resource: b83e90ec17e0aa3c03983ca8
    owner: aruba-local
    created: 2027-01-09 18:40:13.836657+00:00
    properties:
      direction: Ingress
      protocol: TCP
      port: '443'
      target: {kind: IP, value: 0.0.0.0/0}
    tags: []
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:40:14.036686+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:40:13.836684+00:00
    disabled_for: []
    revision: 1
    hidden:
      dropped_tags: [k8s-ya4j2uzsso4deh2a]
  - kind: ContainerRegistry
    id: f6be1f723405095c8a5006c1
    name: shop-containerregistry
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:40:21.288171+00:00
    properties:
      preset: false
      billingPlan: {billingPeriod: Hour}
      adminUser: {username: keeper}
      size: Small
    tags:
    - shop
    - k8s-boxozvjft5xyhuvf
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:40:22.088326+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:40:21.288323+00:00
    disabled_for: []
    revision: 1
    links:
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
      b5d32b1666194cb1d71037d1: {$resource: b5d32b1666194cb1d71037d1}
      b83e90ec17e0aa3c03983ca8: {$resource: b83e90ec17e0aa3c03983ca8}
      19c78df48f4ff31e78de5857: {$resource: 19c78df48f4ff31e78de5857}
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
    hidden:
      uses: {vpc: {$resource: e61a441c12e0c8b2bad640fb}, subnet: {$resource: b5d32b1666194cb1d71037d1}, securityGroup: {$resource: b83e90ec17e0aa3c03983ca8}, publicIp: {$resource: 19c78df48f4ff31e78de5857}, blockStorage: {$resource: e8e5216afcbd04c340212ef7}}
      info: {version: 2.12.2, fqdn: f6be1f723405095c8a5006c1.registry.invalid, publicBaseUrl: 'https://f6be1f723405095c8a5006c1.registry.invalid', privateBaseUrl: 'https://10.20.1.11'}
  - kind: VPNRoute
    id: 8c1745a79a6a5f92cca74147
    name: shop-vpnroute
    parent:
      $resource: de1b372ad3fbf47a7e5b1e7f
    owner: aruba-local
    created: 2027-01-09 18:40:22.113145+00:00
    properties:
      onPremSubnet: 192.168.129.0/24
    tags:
    - shop
    - k8s-ly4dfpndclaa37sg
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:40:22.313204+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:40:22.113201+00:00
    disabled_for: []
    revision: 1
    links:
      b5d32b1666194cb1d71037d1: {$resource: b5d32b1666194cb1d71037d1}
    hidden:
      subnet: {$resource: b5d32b1666194cb1d71037d1}
  - kind: DBaaSDatabase
    id: 2fcd81b5d24bace4307bf326
    name: shop
    parent:
      $resource: fe43c49e149818d11759edc3
    owner: aruba-local
    created: 2027-01-09 18:40:51.072977+00:00
    state: Active
    since: 2027-01-09 18:40:51.072984+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
  - kind: DBaaSDatabase
    id: fb3675b89cdeb3e60870e15c
    name: scratch
    parent:
      $resource: fe43c49e149818d11759edc3
    owner: aruba-local
    created: 2027-01-09 18:40:51.353926+00:00
    state: Active
    since: 2027-01-09 18:40:51.353942+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
    hidden:
      data: fb3675b89cdeb3e60870e15c
  - kind: DBaaSUser
    id: e07405eb215663abc1f254b8
    name: shop
    parent:
      $resource: fe43c49e149818d11759edc3
    owner: aruba-local
    created: 2027-01-09 18:40:56.009343+00:00
    state: Active
    since: 2027-01-09 18:40:56.009352+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
    links:
      37176e84d977e9933c49d76f: {$resource: 37176e84d977e9933c49d76f}
    hidden:
      password: Canary-1-word
  - kind: CloudServer
    id: 09e469e6ec62b2c82648ee38
    name: shop-cloudserver
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:40:58.440515+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO2A4
    tags:
    - shop
    - k8s-oh5ldbpmyasc77tx
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:41:06.715983+00:00
    previous_state:
    - Updating
    - 2027-01-09 18:41:06.315968+00:00
    disabled_for: []
    revision: 1
    links:
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
      b5d32b1666194cb1d71037d1: {$resource: b5d32b1666194cb1d71037d1}
      b83e90ec17e0aa3c03983ca8: {$resource: b83e90ec17e0aa3c03983ca8}
      5487ce1eaf19922ad9b8a714: {$resource: 5487ce1eaf19922ad9b8a714}
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
      19488dec4f65d4d9259f4329: {$resource: 19488dec4f65d4d9259f4329}
    hidden:
      vpc: {$resource: e61a441c12e0c8b2bad640fb}
      boot: {$resource: e6f4590b9a164106cf6a659e}
      key: {$resource: 5487ce1eaf19922ad9b8a714}
      interfaces: [{subnet: {$resource: b5d32b1666194cb1d71037d1}, mac: 'fa:16:3e:00:00:01', ip: 10.20.1.12}]
      userData: I2Nsb3VkLWNvbmZpZwpwYWNrYWdlczogW25naW54XQo=
      halts: false
  - kind: DBaaSBackup
    id: e5eeac76148b2758d7ab7928
    name: shop-dbaasbackup
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:41:28.051380+00:00
    properties:
      dataCenter: ITBG-1
      billingPlan: {billingPeriod: Hour}
      dbaas: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/fe43c49e149818d11759edc3, name: shop-dbaas}
      database: {name: shop}
      linkedResources: []
      storage: {size: 136}
    tags:
    - shop
    - k8s-qw62kbdicoeqahey
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:41:28.455820+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:41:28.055811+00:00
    disabled_for: []
    revision: 1
    overrides:
      name: mysql_shop_20270109184128
    hidden:
      service: {$resource: fe43c49e149818d11759edc3}
      data: 2fcd81b5d24bace4307bf326
  - kind: DBaaSBackup
    id: d450fe4aec4f217bb306d1a8
    name: shop-scratch
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:41:28.115650+00:00
    properties:
      dataCenter: ITBG-1
      billingPlan: {billingPeriod: Hour}
      dbaas: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/fe43c49e149818d11759edc3, name: shop-dbaas}
      database: {name: scratch}
      linkedResources: []
      storage: {size: 139}
    tags:
    - k8s-nzd3qlbizhdqsri3
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:41:28.515728+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:41:28.115725+00:00
    disabled_for: []
    revision: 1
    overrides:
      name: mysql_scratch_20270109184128
    hidden:
      service: {$resource: fe43c49e149818d11759edc3}
      data: fb3675b89cdeb3e60870e15c
  - kind: ScheduledJob
    id: 642bfa42aef9c00b8a64c1b9
    name: shop-scheduledjob
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:41:34.284818+00:00
    properties:
      enabled: true
      scheduleJobType: Recurring
      scheduleAt: null
      executeUntil: '2099-12-31T00:00:00+00:00'
      cron: 0 20 * * *
      steps: [{name: power, httpVerb: POST, body: null, resourceUri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers/09e469e6ec62b2c82648ee38, actionUri: /poweroff}]
      nextExecution: '2027-01-09T20:00:00+00:00'
      deactiveReason: None
    tags:
    - shop
    - k8s-asedlpovntowe6vv
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:41:34.484883+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:41:34.284878+00:00
    disabled_for: []
    revision: 1
    hidden:
      server: {$resource: 09e469e6ec62b2c82648ee38}
      schedule: {enabled: true, scheduleJobType: Recurring, scheduleAt: null, executeUntil: '2099-12-31T00:00:00+00:00', cron: 0 20 * * *, steps: [{name: power, httpVerb: POST, body: null, resourceUri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers/09e469e6ec62b2c82648ee38, actionUri: /poweroff}], nextExecution: null, deactiveReason: None}
      power: Active
  - kind: DBaaSGrant
    id: 37176e84d977e9933c49d76f
    name: shop
    parent:
      $resource: 2fcd81b5d24bace4307bf326
    owner: aruba-local
    created: 2027-01-09 18:42:07.705402+00:00
    state: Active
    since: 2027-01-09 18:42:07.705410+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
    links:
      e07405eb215663abc1f254b8: {$resource: e07405eb215663abc1f254b8}
    hidden:
      user: {$resource: e07405eb215663abc1f254b8}
      role: liteadmin
  settled: []
