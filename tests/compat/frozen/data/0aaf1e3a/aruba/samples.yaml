# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:14:55.134861+00:00
objects:
  backups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Backup
    metadata:
      name: shop-backup
      namespace: default
      uid: d34e0764-891f-4c07-8b85-152fdbebf71b
      creationTimestamp: '2027-01-05T17:14:30Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:retentionDays': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-backups.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:33Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-geslhxit-f1e3d2ce-1db8-4edd-8249-206984bc6ee3': {}}}}}]
      resourceVersion: '423'
      finalizers: [metacontroller.io/compositecontroller-backups.arubacloud.com]
      labels: {arubacloud.com/uses-geslhxit-f1e3d2ce-1db8-4edd-8249-206984bc6ee3: 'true', arubacloud.com/owner-project: a7a93a52-2338-49c1-9d7e-2180a4c9ecca}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a7a93a52-2338-49c1-9d7e-2180a4c9ecca","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:33.270Z d34e0764-891f-4c07-8b85-152fdbebf71b', arubacloud.com/resource-tenant: ARU-000001 d34e0764-891f-4c07-8b85-152fdbebf71b, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 d34e0764-891f-4c07-8b85-152fdbebf71b', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/backups d34e0764-891f-4c07-8b85-152fdbebf71b, arubacloud.com/resource-account: 654c2dacc8d7 d34e0764-891f-4c07-8b85-152fdbebf71b, arubacloud.com/created-id: 50f244556f25e2a25a921187 d34e0764-891f-4c07-8b85-152fdbebf71b}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:30Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 50f244556f25e2a25a921187
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, volumeReference default/shop-web1-data e87a1613e443df789558867f]
      appliedSpec: 331027312d81
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
      volumeName: shop-web1-data
      expiryTime: '2027-02-04T17:14:33Z'
      creationTime: '2027-01-05T17:14:33Z'
      sizeGB: 20
      volumeID: e87a1613e443df789558867f
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-registry-data
      namespace: default
      uid: 448aa876-bdd4-4042-898d-128aaf90826c
      creationTimestamp: '2027-01-05T17:14:30Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '579'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a7a93a52-2338-49c1-9d7e-2180a4c9ecca","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:32.537Z 448aa876-bdd4-4042-898d-128aaf90826c', arubacloud.com/resource-tenant: ARU-000001 448aa876-bdd4-4042-898d-128aaf90826c, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 448aa876-bdd4-4042-898d-128aaf90826c', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 448aa876-bdd4-4042-898d-128aaf90826c, arubacloud.com/resource-account: 654c2dacc8d7 448aa876-bdd4-4042-898d-128aaf90826c, arubacloud.com/created-id: c17c627923c6612f48268673 448aa876-bdd4-4042-898d-128aaf90826c, arubacloud.com/used-by: ContainerRegistry default/shop-containerregistry}
      labels: {arubacloud.com/owner-project: a7a93a52-2338-49c1-9d7e-2180a4c9ecca}
    spec:
      sizeGB: 20
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      zone: ITBG-1
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:30Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 5a74ff756b4a
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Used
      sizeGB: 20
      usedBy: default/shop-containerregistry
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-scratch
      annotations: {arubacloud.com/allow-restore: shop-volumerestore, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a7a93a52-2338-49c1-9d7e-2180a4c9ecca","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:32.537Z a578e836-42c2-4ec0-9e17-62222bfe59d3', arubacloud.com/resource-tenant: ARU-000001 a578e836-42c2-4ec0-9e17-62222bfe59d3, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 a578e836-42c2-4ec0-9e17-62222bfe59d3', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages a578e836-42c2-4ec0-9e17-62222bfe59d3, arubacloud.com/resource-account: 654c2dacc8d7 a578e836-42c2-4ec0-9e17-62222bfe59d3, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 a578e836-42c2-4ec0-9e17-62222bfe59d3, arubacloud.com/overwritten-by: default/shop-volumerestore cfcdfa19-f48a-4467-8ab3-2da43759d5fd}
      namespace: default
      uid: a578e836-42c2-4ec0-9e17-62222bfe59d3
      creationTimestamp: '2027-01-05T17:14:30Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/allow-restore': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:33Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/overwritten-by': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '431'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      labels: {arubacloud.com/owner-project: a7a93a52-2338-49c1-9d7e-2180a4c9ecca}
    spec:
      sizeGB: 20
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      zone: ITBG-1
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:30Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 5a74ff756b4a
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: NotUsed
      sizeGB: 20
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-web1-boot
      namespace: default
      uid: 0793066d-2fe9-44b0-953f-76c7597f2811
      creationTimestamp: '2027-01-05T17:14:30Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '511'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a7a93a52-2338-49c1-9d7e-2180a4c9ecca","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:32.500Z 0793066d-2fe9-44b0-953f-76c7597f2811', arubacloud.com/resource-tenant: ARU-000001 0793066d-2fe9-44b0-953f-76c7597f2811, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 0793066d-2fe9-44b0-953f-76c7597f2811', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 0793066d-2fe9-44b0-953f-76c7597f2811, arubacloud.com/resource-account: 654c2dacc8d7 0793066d-2fe9-44b0-953f-76c7597f2811, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 0793066d-2fe9-44b0-953f-76c7597f2811, arubacloud.com/used-by: CloudServer default/shop-cloudserver}
      labels: {arubacloud.com/owner-project: a7a93a52-2338-49c1-9d7e-2180a4c9ecca}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:30Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: b68c4ef4caaf
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Used
      sizeGB: 40
      usedBy: default/shop-cloudserver
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-web1-data
      namespace: default
      uid: f1e3d2ce-1db8-4edd-8249-206984bc6ee3
      creationTimestamp: '2027-01-05T17:14:30Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:36Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '543'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a7a93a52-2338-49c1-9d7e-2180a4c9ecca","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:32.495Z f1e3d2ce-1db8-4edd-8249-206984bc6ee3', arubacloud.com/resource-tenant: ARU-000001 f1e3d2ce-1db8-4edd-8249-206984bc6ee3, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 f1e3d2ce-1db8-4edd-8249-206984bc6ee3', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages f1e3d2ce-1db8-4edd-8249-206984bc6ee3, arubacloud.com/resource-account: 654c2dacc8d7 f1e3d2ce-1db8-4edd-8249-206984bc6ee3, arubacloud.com/created-id: e87a1613e443df789558867f f1e3d2ce-1db8-4edd-8249-206984bc6ee3, arubacloud.com/used-by: CloudServer default/shop-cloudserver}
      labels: {arubacloud.com/owner-project: a7a93a52-2338-49c1-9d7e-2180a4c9ecca}
    spec:
      sizeGB: 20
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      zone: ITBG-1
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:30Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 5a74ff756b4a
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Used
      sizeGB: 20
      usedBy: default/shop-cloudserver
  cloudservers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: CloudServer
    metadata:
      name: shop-cloudserver
      namespace: default
      uid: 6933c141-917c-4006-badb-150b7e586629
      creationTimestamp: '2027-01-05T17:14:30Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:bootVolumeReference': {'f:name': {}}, 'f:dataVolumeReferences': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:flavorName': {}, 'f:keyPairReference': {'f:name': {}}, 'f:rebuildPolicy': {}, 'f:region': {}, 'f:resizePolicy': {}, 'f:securityGroupReferences': {}, 'f:subnetReferences': {}, 'f:tags': {}, 'f:tenant': {}, 'f:userData': {}, 'f:vpcReference': {'f:name': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-cloudservers.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/attachments': {}, 'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-bqrjsdhl-9128cf3e-bb63-4c53-84da-a8f81d9ad057': {}, 'f:arubacloud.com/uses-geslhxit-f1e3d2ce-1db8-4edd-8249-206984bc6ee3': {}, 'f:arubacloud.com/uses-mfluqdqg-f3ffeeab-8f00-4af4-a436-69151da72820': {}, 'f:arubacloud.com/uses-mvhqjyes-0793066d-2fe9-44b0-953f-76c7597f2811': {}, 'f:arubacloud.com/uses-rsnaosnr-af486b09-481e-447a-b02d-8940a9c32b56': {}, 'f:arubacloud.com/uses-uoehpyxn-e0c81d87-41d5-4789-a56e-c99318197881': {}, 'f:arubacloud.com/uses-wmmykjbk-ee9d1aef-3660-4f46-bf01-71bfc7862179': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:36Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '539'
      finalizers: [metacontroller.io/compositecontroller-cloudservers.arubacloud.com]
      labels: {arubacloud.com/uses-geslhxit-f1e3d2ce-1db8-4edd-8249-206984bc6ee3: 'true', arubacloud.com/uses-mvhqjyes-0793066d-2fe9-44b0-953f-76c7597f2811: 'true', arubacloud.com/uses-bqrjsdhl-9128cf3e-bb63-4c53-84da-a8f81d9ad057: 'true', arubacloud.com/uses-rsnaosnr-af486b09-481e-447a-b02d-8940a9c32b56: 'true', arubacloud.com/uses-uoehpyxn-e0c81d87-41d5-4789-a56e-c99318197881: 'true', arubacloud.com/uses-wmmykjbk-ee9d1aef-3660-4f46-bf01-71bfc7862179: 'true', arubacloud.com/uses-mfluqdqg-f3ffeeab-8f00-4af4-a436-69151da72820: 'true', arubacloud.com/owner-project: a7a93a52-2338-49c1-9d7e-2180a4c9ecca}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a7a93a52-2338-49c1-9d7e-2180a4c9ecca","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:34.612Z 6933c141-917c-4006-badb-150b7e586629', arubacloud.com/resource-tenant: ARU-000001 6933c141-917c-4006-badb-150b7e586629, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 6933c141-917c-4006-badb-150b7e586629', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers 6933c141-917c-4006-badb-150b7e586629, arubacloud.com/resource-account: 654c2dacc8d7 6933c141-917c-4006-badb-150b7e586629, arubacloud.com/attachments: '{"dataVolumeReferences":["e87a1613e443df789558867f"],"elasticIPReference":["b4862b21fb97d43588561712"],"securityGroupReferences":["9ca5499d004ae545a0116be5"],"subnetReferences":["b5d32b1666194cb1d71037d1"]} 6933c141-917c-4006-badb-150b7e586629', arubacloud.com/requested: bootVolumeReference default/shop-web1-boot 23a7711a8133287637ebdcd9;keyPairReference default/ops-laptop 5ba91faf7a024204f7c1bd87;userData cb596b243ea2;userDataFrom.secretKeyRef none 6933c141-917c-4006-badb-150b7e586629, arubacloud.com/created-id: 4a84eb038d1fd9b74d2b9deb 6933c141-917c-4006-badb-150b7e586629}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:36Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:36Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:36Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:30Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      flavorName: CSO2A4
      resourceID: 4a84eb038d1fd9b74d2b9deb
      origin: Created
      boundReferences: [bootVolumeReference default/shop-web1-boot 23a7711a8133287637ebdcd9, keyPairReference default/ops-laptop 5ba91faf7a024204f7c1bd87, projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-net 5487ce1eaf19922ad9b8a714]
      builtFrom: [bootVolumeReference default/shop-web1-boot 23a7711a8133287637ebdcd9, keyPairReference default/ops-laptop 5ba91faf7a024204f7c1bd87, userData cb596b243ea2, userDataFrom.secretKeyRef none]
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
      addresses: 10.20.1.10
      publicIP: 203.0.113.1
      vpcID: 5487ce1eaf19922ad9b8a714
      subnetIDs: [b5d32b1666194cb1d71037d1]
      securityGroupIDs: [9ca5499d004ae545a0116be5]
      keyPairID: 5ba91faf7a024204f7c1bd87
      bootVolumeID: 23a7711a8133287637ebdcd9
      elasticIPID: b4862b21fb97d43588561712
      volumeIDs: [23a7711a8133287637ebdcd9, e87a1613e443df789558867f]
      managedTags: [shop]
      appliedSpec: 5cfed7b5869c
      dataVolumeIDs: [e87a1613e443df789558867f]
  containerregistries.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ContainerRegistry
    metadata:
      name: shop-containerregistry
      namespace: default
      uid: b112825e-6ff1-4aa5-bc8b-f354bd06b5f8
      creationTimestamp: '2027-01-05T17:14:30Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:adminUsername': {}, 'f:billingPeriod': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:size': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-containerregistries.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-mfluqdqg-f3ffeeab-8f00-4af4-a436-69151da72820': {}, 'f:arubacloud.com/uses-njriodeo-5421fe5b-d14f-458d-b314-c469ae94583f': {}, 'f:arubacloud.com/uses-prfhpkia-448aa876-bdd4-4042-898d-128aaf90826c': {}, 'f:arubacloud.com/uses-uoehpyxn-e0c81d87-41d5-4789-a56e-c99318197881': {}, 'f:arubacloud.com/uses-wmmykjbk-ee9d1aef-3660-4f46-bf01-71bfc7862179': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:37Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '576'
      finalizers: [metacontroller.io/compositecontroller-containerregistries.arubacloud.com]
      labels: {arubacloud.com/uses-prfhpkia-448aa876-bdd4-4042-898d-128aaf90826c: 'true', arubacloud.com/uses-njriodeo-5421fe5b-d14f-458d-b314-c469ae94583f: 'true', arubacloud.com/uses-mfluqdqg-f3ffeeab-8f00-4af4-a436-69151da72820: 'true', arubacloud.com/uses-uoehpyxn-e0c81d87-41d5-4789-a56e-c99318197881: 'true', arubacloud.com/uses-wmmykjbk-ee9d1aef-3660-4f46-bf01-71bfc7862179: 'true', arubacloud.com/owner-project: a7a93a52-2338-49c1-9d7e-2180a4c9ecca}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a7a93a52-2338-49c1-9d7e-2180a4c9ecca","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:36.734Z b112825e-6ff1-4aa5-bc8b-f354bd06b5f8', arubacloud.com/resource-tenant: ARU-000001 b112825e-6ff1-4aa5-bc8b-f354bd06b5f8, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 b112825e-6ff1-4aa5-bc8b-f354bd06b5f8', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Container/registries b112825e-6ff1-4aa5-bc8b-f354bd06b5f8, arubacloud.com/resource-account: 654c2dacc8d7 b112825e-6ff1-4aa5-bc8b-f354bd06b5f8, arubacloud.com/created-id: 09e469e6ec62b2c82648ee38 b112825e-6ff1-4aa5-bc8b-f354bd06b5f8}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:37Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:37Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:37Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:30Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      edits: [{field: elasticIPReference, settled: e6f4590b9a164106cf6a659e}]
      resourceID: 09e469e6ec62b2c82648ee38
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web 9ca5499d004ae545a0116be5, subnetReference default/shop-front b5d32b1666194cb1d71037d1, volumeReference default/shop-registry-data c17c627923c6612f48268673, vpcReference default/shop-net 5487ce1eaf19922ad9b8a714]
      appliedSpec: d36ce140c965
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
      url: https://09e469e6ec62b2c82648ee38.registry.invalid
      passwordState: Missing
      vpcID: 5487ce1eaf19922ad9b8a714
      subnetID: b5d32b1666194cb1d71037d1
      securityGroupID: 9ca5499d004ae545a0116be5
      elasticIPID: e6f4590b9a164106cf6a659e
      volumeID: c17c627923c6612f48268673
  dbaasbackups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSBackup
    metadata:
      name: shop-dbaasbackup
      namespace: default
      uid: d39d104f-a33a-47c4-9da8-b0c06b08f145
      creationTimestamp: '2027-01-05T17:14:30Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:databaseReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:37Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-msnlbjqx-581ecc4a-964a-41cc-abc9-4625dea5596a': {}, 'f:arubacloud.com/uses-xrbrxecp-a2f3fe08-04b7-4546-b034-e5b596a5f076': {}}}}}]
      resourceVersion: '575'
      finalizers: [metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com]
      labels: {arubacloud.com/uses-msnlbjqx-581ecc4a-964a-41cc-abc9-4625dea5596a: 'true', arubacloud.com/uses-xrbrxecp-a2f3fe08-04b7-4546-b034-e5b596a5f076: 'true', arubacloud.com/owner-project: a7a93a52-2338-49c1-9d7e-2180a4c9ecca}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a7a93a52-2338-49c1-9d7e-2180a4c9ecca","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:37.035Z d39d104f-a33a-47c4-9da8-b0c06b08f145', arubacloud.com/resource-tenant: ARU-000001 d39d104f-a33a-47c4-9da8-b0c06b08f145, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 d39d104f-a33a-47c4-9da8-b0c06b08f145', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups d39d104f-a33a-47c4-9da8-b0c06b08f145, arubacloud.com/resource-account: 654c2dacc8d7 d39d104f-a33a-47c4-9da8-b0c06b08f145, arubacloud.com/created-id: cfc6e62585940927468ff53d d39d104f-a33a-47c4-9da8-b0c06b08f145}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:36Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:37Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:37Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:37Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: cfc6e62585940927468ff53d
      origin: Created
      boundReferences: [databaseReference default/shop shop~d63051db1106, dbaasReference default/shop-dbaas f6be1f723405095c8a5006c1, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: db13c4081a45
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
      cloudName: mysql_shop_20270105171437
      sizeBytes: 136
      creationTime: '2027-01-05T17:14:37Z'
      databaseID: shop~d63051db1106
      dbaasID: f6be1f723405095c8a5006c1
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSBackup
    metadata:
      name: shop-scratch
      namespace: default
      uid: 71b0fff6-b4d0-49ea-b2da-24bf87555705
      creationTimestamp: '2027-01-05T17:14:30Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:databaseReference': {'f:name': {}}, 'f:region': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:37Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-msnlbjqx-581ecc4a-964a-41cc-abc9-4625dea5596a': {}, 'f:arubacloud.com/uses-xyiavoxu-c8bfcaaa-62da-4312-892f-e8325744cde2': {}}}}}]
      resourceVersion: '574'
      finalizers: [metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com]
      labels: {arubacloud.com/uses-msnlbjqx-581ecc4a-964a-41cc-abc9-4625dea5596a: 'true', arubacloud.com/uses-xyiavoxu-c8bfcaaa-62da-4312-892f-e8325744cde2: 'true', arubacloud.com/owner-project: a7a93a52-2338-49c1-9d7e-2180a4c9ecca}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a7a93a52-2338-49c1-9d7e-2180a4c9ecca","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:37.035Z 71b0fff6-b4d0-49ea-b2da-24bf87555705', arubacloud.com/resource-tenant: ARU-000001 71b0fff6-b4d0-49ea-b2da-24bf87555705, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 71b0fff6-b4d0-49ea-b2da-24bf87555705', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups 71b0fff6-b4d0-49ea-b2da-24bf87555705, arubacloud.com/resource-account: 654c2dacc8d7 71b0fff6-b4d0-49ea-b2da-24bf87555705, arubacloud.com/created-id: 864a7a50b48d73f1d67e55fd 71b0fff6-b4d0-49ea-b2da-24bf87555705}
    spec:
      databaseReference: {name: shop-scratch}
      region: ITBG-Bergamo
      zone: ''
    status:
      observedGeneration: 1
      dbaasReference: {name: shop-dbaas, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:36Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:37Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:37Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:37Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 864a7a50b48d73f1d67e55fd
      origin: Created
      boundReferences: [databaseReference default/shop-scratch scratch~72373af01b60, dbaasReference default/shop-dbaas f6be1f723405095c8a5006c1, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: fff0f323697d
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
      cloudName: mysql_scratch_20270105171437
      sizeBytes: 139
      creationTime: '2027-01-05T17:14:37Z'
      databaseID: scratch~72373af01b60
      dbaasID: f6be1f723405095c8a5006c1
  dbaasdatabases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSDatabase
    metadata:
      name: shop-scratch
      annotations: {arubacloud.com/allow-restore: shop-dbaasrestore, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop-dbaas","uid":"581ecc4a-964a-41cc-abc9-4625dea5596a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:35.963Z c8bfcaaa-62da-4312-892f-e8325744cde2', arubacloud.com/resource-tenant: ARU-000001 c8bfcaaa-62da-4312-892f-e8325744cde2, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 c8bfcaaa-62da-4312-892f-e8325744cde2', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/f6be1f723405095c8a5006c1/databases c8bfcaaa-62da-4312-892f-e8325744cde2, arubacloud.com/resource-account: 654c2dacc8d7 c8bfcaaa-62da-4312-892f-e8325744cde2, arubacloud.com/requested: scratch c8bfcaaa-62da-4312-892f-e8325744cde2, arubacloud.com/created-id: scratch~72373af01b60 c8bfcaaa-62da-4312-892f-e8325744cde2, arubacloud.com/overwritten-by: default/shop-dbaasrestore c086a21c-0f6f-4304-a319-9100b15095af, arubacloud.com/overwritten-at: '2027-01-05T17:14:38Z c8bfcaaa-62da-4312-892f-e8325744cde2'}
      namespace: default
      uid: c8bfcaaa-62da-4312-892f-e8325744cde2
      creationTimestamp: '2027-01-05T17:14:30Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/allow-restore': {}}}, 'f:spec': {'f:dbaasReference': {'f:name': {}}, 'f:name': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:36Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/overwritten-at': {}, 'f:arubacloud.com/overwritten-by': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca': {}}}}}]
      resourceVersion: '582'
      finalizers: [metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com]
      labels: {arubacloud.com/owner-dbaas: 581ecc4a-964a-41cc-abc9-4625dea5596a, arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca: 'true'}
    spec:
      dbaasReference: {name: shop-dbaas}
      name: scratch
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:36Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:36Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:36Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:30Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: f6be1f723405095c8a5006c1
      account: 654c2dacc8d7
      resourceID: scratch~72373af01b60
      origin: Created
      boundReferences: [dbaasReference default/shop-dbaas f6be1f723405095c8a5006c1, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: a1ef828c8919
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      creationTime: '2027-01-05T17:14:35Z'
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSDatabase
    metadata:
      name: shop
      namespace: default
      uid: a2f3fe08-04b7-4546-b034-e5b596a5f076
      creationTimestamp: '2027-01-05T17:14:30Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dbaasReference': {'f:name': {}}, 'f:name': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:36Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '536'
      finalizers: [metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop-dbaas","uid":"581ecc4a-964a-41cc-abc9-4625dea5596a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:35.970Z a2f3fe08-04b7-4546-b034-e5b596a5f076', arubacloud.com/resource-tenant: ARU-000001 a2f3fe08-04b7-4546-b034-e5b596a5f076, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 a2f3fe08-04b7-4546-b034-e5b596a5f076', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/f6be1f723405095c8a5006c1/databases a2f3fe08-04b7-4546-b034-e5b596a5f076, arubacloud.com/resource-account: 654c2dacc8d7 a2f3fe08-04b7-4546-b034-e5b596a5f076, arubacloud.com/requested: shop a2f3fe08-04b7-4546-b034-e5b596a5f076, arubacloud.com/created-id: shop~d63051db1106 a2f3fe08-04b7-4546-b034-e5b596a5f076}
      labels: {arubacloud.com/owner-dbaas: 581ecc4a-964a-41cc-abc9-4625dea5596a, arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca: 'true'}
    spec:
      tenant: ARU-000001
      dbaasReference: {name: shop-dbaas}
      name: shop
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:36Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:36Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:36Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:30Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: f6be1f723405095c8a5006c1
      account: 654c2dacc8d7
      resourceID: shop~d63051db1106
      origin: Created
      boundReferences: [dbaasReference default/shop-dbaas f6be1f723405095c8a5006c1, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 45eb53e244ad
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      creationTime: '2027-01-05T17:14:35Z'
  dbaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: shop-dbaas
      namespace: default
      uid: 581ecc4a-964a-41cc-abc9-4625dea5596a
      creationTimestamp: '2027-01-05T17:14:30Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:autoscaling': {'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:engine': {}, 'f:flavorName': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-bpuuamwl-afdbb657-1301-4096-8951-ccd6b3c18e7b': {}, 'f:arubacloud.com/uses-mfluqdqg-f3ffeeab-8f00-4af4-a436-69151da72820': {}, 'f:arubacloud.com/uses-uoehpyxn-e0c81d87-41d5-4789-a56e-c99318197881': {}, 'f:arubacloud.com/uses-wmmykjbk-ee9d1aef-3660-4f46-bf01-71bfc7862179': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '513'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      labels: {arubacloud.com/uses-bpuuamwl-afdbb657-1301-4096-8951-ccd6b3c18e7b: 'true', arubacloud.com/uses-mfluqdqg-f3ffeeab-8f00-4af4-a436-69151da72820: 'true', arubacloud.com/uses-uoehpyxn-e0c81d87-41d5-4789-a56e-c99318197881: 'true', arubacloud.com/uses-wmmykjbk-ee9d1aef-3660-4f46-bf01-71bfc7862179: 'true', arubacloud.com/owner-project: a7a93a52-2338-49c1-9d7e-2180a4c9ecca}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a7a93a52-2338-49c1-9d7e-2180a4c9ecca","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:34.746Z 581ecc4a-964a-41cc-abc9-4625dea5596a', arubacloud.com/resource-tenant: ARU-000001 581ecc4a-964a-41cc-abc9-4625dea5596a, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 581ecc4a-964a-41cc-abc9-4625dea5596a', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas 581ecc4a-964a-41cc-abc9-4625dea5596a, arubacloud.com/resource-account: 654c2dacc8d7 581ecc4a-964a-41cc-abc9-4625dea5596a, arubacloud.com/created-id: f6be1f723405095c8a5006c1 581ecc4a-964a-41cc-abc9-4625dea5596a}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:30Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: f6be1f723405095c8a5006c1
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web 9ca5499d004ae545a0116be5, subnetReference default/shop-front b5d32b1666194cb1d71037d1, vpcReference default/shop-net 5487ce1eaf19922ad9b8a714]
      edits: [{field: flavorName, settled: dbo2a4}, {field: elasticIPReference, settled: e61a441c12e0c8b2bad640fb}, {field: billingPeriod, settled: hour}]
      appliedSpec: 2e0270e4d359
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
      sizeGB: 40
      privateIP: 10.20.1.11
      publicIP: 203.0.113.4
      vpcID: 5487ce1eaf19922ad9b8a714
      subnetID: b5d32b1666194cb1d71037d1
      securityGroupID: 9ca5499d004ae545a0116be5
      elasticIPID: e61a441c12e0c8b2bad640fb
  dbaasgrants.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSGrant
    metadata:
      name: shop-dbaasgrant
      namespace: default
      uid: ba2c5734-95c7-491c-a6d2-eeaabc869bda
      creationTimestamp: '2027-01-05T17:14:30Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:connectionSecret': {'f:name': {}}, 'f:databaseReference': {'f:name': {}}, 'f:role': {}, 'f:tenant': {}, 'f:userReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasgrants.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:37Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaasdatabase': {}, 'f:arubacloud.com/uses-macftsit-be2fc4d7-b190-4f73-b3f3-2a1c05705ba3': {}, 'f:arubacloud.com/uses-msnlbjqx-581ecc4a-964a-41cc-abc9-4625dea5596a': {}, 'f:arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca': {}}}}}]
      resourceVersion: '571'
      finalizers: [metacontroller.io/compositecontroller-dbaasgrants.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaSDatabase","namespace":"default","name":"shop","uid":"a2f3fe08-04b7-4546-b034-e5b596a5f076","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:37.036Z ba2c5734-95c7-491c-a6d2-eeaabc869bda', arubacloud.com/resource-tenant: ARU-000001 ba2c5734-95c7-491c-a6d2-eeaabc869bda, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 ba2c5734-95c7-491c-a6d2-eeaabc869bda', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/f6be1f723405095c8a5006c1/databases/shop~d63051db1106/grants ba2c5734-95c7-491c-a6d2-eeaabc869bda, arubacloud.com/resource-account: 654c2dacc8d7 ba2c5734-95c7-491c-a6d2-eeaabc869bda, arubacloud.com/requested: shop ba2c5734-95c7-491c-a6d2-eeaabc869bda, arubacloud.com/created-id: shop~3a95c00f6a76 ba2c5734-95c7-491c-a6d2-eeaabc869bda}
      labels: {arubacloud.com/uses-macftsit-be2fc4d7-b190-4f73-b3f3-2a1c05705ba3: 'true', arubacloud.com/uses-msnlbjqx-581ecc4a-964a-41cc-abc9-4625dea5596a: 'true', arubacloud.com/owner-dbaasdatabase: a2f3fe08-04b7-4546-b034-e5b596a5f076, arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:36Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:37Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:37Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:37Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: f6be1f723405095c8a5006c1
      databaseID: shop~d63051db1106
      account: 654c2dacc8d7
      resourceID: shop~3a95c00f6a76
      origin: Created
      boundReferences: [databaseReference default/shop shop~d63051db1106, dbaasReference default/shop-dbaas f6be1f723405095c8a5006c1, projectReference default/shop-prod 4da5e709d4713d60c8a70639, userReference default/shop shop~01d90de6ccef]
      appliedSpec: 3ca390b0386f
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      userID: shop~01d90de6ccef
      connection: {names: [shop-database], version: 2e3f6b45-ba2d-45cc-a1d6-1bc03401787b/569, source: 54b1487f-df77-40cb-9c4c-9cc6c964c1b8/63/password, time: '2027-01-05T17:14:37Z'}
  dbaasrestores.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSRestore
    metadata:
      name: shop-dbaasrestore
      namespace: default
      uid: c086a21c-0f6f-4304-a319-9100b15095af
      creationTimestamp: '2027-01-05T17:14:30Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:backupReference': {'f:name': {}}, 'f:databaseReference': {'f:name': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasrestores.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-msnlbjqx-581ecc4a-964a-41cc-abc9-4625dea5596a': {}, 'f:arubacloud.com/uses-wwdosclq-71b0fff6-b4d0-49ea-b2da-24bf87555705': {}, 'f:arubacloud.com/uses-xyiavoxu-c8bfcaaa-62da-4312-892f-e8325744cde2': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:53Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '588'
      finalizers: [metacontroller.io/compositecontroller-dbaasrestores.arubacloud.com]
      labels: {arubacloud.com/uses-msnlbjqx-581ecc4a-964a-41cc-abc9-4625dea5596a: 'true', arubacloud.com/uses-wwdosclq-71b0fff6-b4d0-49ea-b2da-24bf87555705: 'true', arubacloud.com/uses-xyiavoxu-c8bfcaaa-62da-4312-892f-e8325744cde2: 'true', arubacloud.com/owner-project: a7a93a52-2338-49c1-9d7e-2180a4c9ecca}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a7a93a52-2338-49c1-9d7e-2180a4c9ecca","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:38.101Z c086a21c-0f6f-4304-a319-9100b15095af', arubacloud.com/resource-tenant: ARU-000001 c086a21c-0f6f-4304-a319-9100b15095af, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 c086a21c-0f6f-4304-a319-9100b15095af', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups c086a21c-0f6f-4304-a319-9100b15095af, arubacloud.com/resource-account: 654c2dacc8d7 c086a21c-0f6f-4304-a319-9100b15095af, arubacloud.com/created-id: accepted-c086a21c-0f6f-4304-a319-9100b15095af c086a21c-0f6f-4304-a319-9100b15095af}
    spec:
      tenant: ARU-000001
      backupReference: {name: shop-scratch}
      databaseReference: {name: shop-scratch}
    status:
      observedGeneration: 1
      dbaasReference: {name: shop-dbaas, namespace: default}
      phase: Active
      message: 'The cloud has accepted the restore, but does not report its result: check the data, then delete this object'
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:37Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:40Z'}, {type: Provisioning, status: 'False', reason: Synchronized, message: Provisioning Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:53Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:53Z'}, {type: Ready, status: 'True', reason: Available, message: 'The cloud has accepted the restore, but does not report its result: check the data, then delete this object', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:53Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: accepted-c086a21c-0f6f-4304-a319-9100b15095af
      origin: Created
      boundReferences: [backupReference default/shop-scratch 864a7a50b48d73f1d67e55fd, databaseReference default/shop-scratch scratch~72373af01b60, dbaasReference default/shop-dbaas f6be1f723405095c8a5006c1, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      backupID: 864a7a50b48d73f1d67e55fd
      databaseID: scratch~72373af01b60
      dbaasID: f6be1f723405095c8a5006c1
      appliedSpec: 44136fa355b3
      cloudState: Active
  dbaasusers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSUser
    metadata:
      name: shop
      namespace: default
      uid: be2fc4d7-b190-4f73-b3f3-2a1c05705ba3
      creationTimestamp: '2027-01-05T17:14:30Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dbaasReference': {'f:name': {}}, 'f:passwordFrom': {'f:secretKeyRef': {'f:key': {}, 'f:name': {}}}, 'f:tenant': {}, 'f:username': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasusers.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:36Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca': {}}}}}]
      resourceVersion: '545'
      finalizers: [metacontroller.io/compositecontroller-dbaasusers.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop-dbaas","uid":"581ecc4a-964a-41cc-abc9-4625dea5596a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:36.019Z be2fc4d7-b190-4f73-b3f3-2a1c05705ba3', arubacloud.com/resource-tenant: ARU-000001 be2fc4d7-b190-4f73-b3f3-2a1c05705ba3, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 be2fc4d7-b190-4f73-b3f3-2a1c05705ba3', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/f6be1f723405095c8a5006c1/users be2fc4d7-b190-4f73-b3f3-2a1c05705ba3, arubacloud.com/resource-account: 654c2dacc8d7 be2fc4d7-b190-4f73-b3f3-2a1c05705ba3, arubacloud.com/requested: shop be2fc4d7-b190-4f73-b3f3-2a1c05705ba3, arubacloud.com/created-id: shop~01d90de6ccef be2fc4d7-b190-4f73-b3f3-2a1c05705ba3}
      labels: {arubacloud.com/owner-dbaas: 581ecc4a-964a-41cc-abc9-4625dea5596a, arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca: 'true'}
    spec:
      tenant: ARU-000001
      dbaasReference: {name: shop-dbaas}
      username: shop
      passwordFrom: {secretKeyRef: {name: shop-password, key: password}}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:36Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:36Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:36Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      seenSecret: 54b1487f-df77-40cb-9c4c-9cc6c964c1b8/63/password
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: f6be1f723405095c8a5006c1
      account: 654c2dacc8d7
      resourceID: shop~01d90de6ccef
      origin: Created
      boundReferences: [dbaasReference default/shop-dbaas f6be1f723405095c8a5006c1, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      sentSecret: 54b1487f-df77-40cb-9c4c-9cc6c964c1b8/63/password
      secretDigest: fa7db3dc5c328329:387d73bc1c5ebc7cb2ca58c8
      appliedSpec: dc0425d44b3a
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-db-ip
      namespace: default
      uid: afdbb657-1301-4096-8951-ccd6b3c18e7b
      creationTimestamp: '2027-01-05T17:14:30Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '520'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a7a93a52-2338-49c1-9d7e-2180a4c9ecca","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:32.545Z afdbb657-1301-4096-8951-ccd6b3c18e7b', arubacloud.com/resource-tenant: ARU-000001 afdbb657-1301-4096-8951-ccd6b3c18e7b, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 afdbb657-1301-4096-8951-ccd6b3c18e7b', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps afdbb657-1301-4096-8951-ccd6b3c18e7b, arubacloud.com/resource-account: 654c2dacc8d7 afdbb657-1301-4096-8951-ccd6b3c18e7b, arubacloud.com/created-id: e61a441c12e0c8b2bad640fb afdbb657-1301-4096-8951-ccd6b3c18e7b, arubacloud.com/used-by: DBaaS default/shop-dbaas}
      labels: {arubacloud.com/owner-project: a7a93a52-2338-49c1-9d7e-2180a4c9ecca}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e61a441c12e0c8b2bad640fb
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Used
      address: 203.0.113.4
      usedBy: default/shop-dbaas
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-front-ip
      namespace: default
      uid: 9128cf3e-bb63-4c53-84da-a8f81d9ad057
      creationTimestamp: '2027-01-05T17:14:30Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '512'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a7a93a52-2338-49c1-9d7e-2180a4c9ecca","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:32.538Z 9128cf3e-bb63-4c53-84da-a8f81d9ad057', arubacloud.com/resource-tenant: ARU-000001 9128cf3e-bb63-4c53-84da-a8f81d9ad057, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 9128cf3e-bb63-4c53-84da-a8f81d9ad057', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 9128cf3e-bb63-4c53-84da-a8f81d9ad057, arubacloud.com/resource-account: 654c2dacc8d7 9128cf3e-bb63-4c53-84da-a8f81d9ad057, arubacloud.com/created-id: b4862b21fb97d43588561712 9128cf3e-bb63-4c53-84da-a8f81d9ad057, arubacloud.com/used-by: CloudServer default/shop-cloudserver}
      labels: {arubacloud.com/owner-project: a7a93a52-2338-49c1-9d7e-2180a4c9ecca}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: b4862b21fb97d43588561712
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Used
      address: 203.0.113.1
      usedBy: default/shop-cloudserver
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-registry-ip
      namespace: default
      uid: 5421fe5b-d14f-458d-b314-c469ae94583f
      creationTimestamp: '2027-01-05T17:14:30Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '580'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a7a93a52-2338-49c1-9d7e-2180a4c9ecca","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:32.539Z 5421fe5b-d14f-458d-b314-c469ae94583f', arubacloud.com/resource-tenant: ARU-000001 5421fe5b-d14f-458d-b314-c469ae94583f, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 5421fe5b-d14f-458d-b314-c469ae94583f', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 5421fe5b-d14f-458d-b314-c469ae94583f, arubacloud.com/resource-account: 654c2dacc8d7 5421fe5b-d14f-458d-b314-c469ae94583f, arubacloud.com/created-id: e6f4590b9a164106cf6a659e 5421fe5b-d14f-458d-b314-c469ae94583f, arubacloud.com/used-by: ContainerRegistry default/shop-containerregistry}
      labels: {arubacloud.com/owner-project: a7a93a52-2338-49c1-9d7e-2180a4c9ecca}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Used
      address: 203.0.113.2
      usedBy: default/shop-containerregistry
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-vpn
      namespace: default
      uid: c2c46ffc-3144-42f8-b97f-1eee22d6c368
      creationTimestamp: '2027-01-05T17:14:30Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:34Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '489'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a7a93a52-2338-49c1-9d7e-2180a4c9ecca","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:32.539Z c2c46ffc-3144-42f8-b97f-1eee22d6c368', arubacloud.com/resource-tenant: ARU-000001 c2c46ffc-3144-42f8-b97f-1eee22d6c368, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 c2c46ffc-3144-42f8-b97f-1eee22d6c368', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps c2c46ffc-3144-42f8-b97f-1eee22d6c368, arubacloud.com/resource-account: 654c2dacc8d7 c2c46ffc-3144-42f8-b97f-1eee22d6c368, arubacloud.com/created-id: 19488dec4f65d4d9259f4329 c2c46ffc-3144-42f8-b97f-1eee22d6c368, arubacloud.com/used-by: VPNTunnel default/shop-office}
      labels: {arubacloud.com/owner-project: a7a93a52-2338-49c1-9d7e-2180a4c9ecca}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 19488dec4f65d4d9259f4329
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Used
      address: 203.0.113.3
      usedBy: default/shop-office
  kaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KaaS
    metadata:
      name: shop-kaas
      namespace: default
      uid: b515a613-73cc-4114-b26d-62a340eaca78
      creationTimestamp: '2027-01-05T17:14:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:apiServer': {'f:allowedCIDRs': {}, 'f:private': {}}, 'f:billingPeriod': {}, 'f:connectionSecret': {'f:name': {}}, 'f:deleteLoadBalancerIPs': {}, 'f:highAvailability': {}, 'f:kubernetesVersion': {}, 'f:maxStorageGB': {}, 'f:nodeCIDR': {}, 'f:nodePools': {'k:{"name":"jobs"}': {.: {}, 'f:autoscaling': {'f:max': {}, 'f:min': {}}, 'f:flavorName': {}, 'f:name': {}, 'f:nodes': {}, 'f:zone': {}}, 'k:{"name":"main"}': {.: {}, 'f:flavorName': {}, 'f:name': {}, 'f:nodes': {}, 'f:zone': {}}}, 'f:podCIDR': {}, 'f:region': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/items-requested': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-mfluqdqg-f3ffeeab-8f00-4af4-a436-69151da72820': {}, 'f:arubacloud.com/uses-wmmykjbk-ee9d1aef-3660-4f46-bf01-71bfc7862179': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '507'
      finalizers: [metacontroller.io/compositecontroller-kaases.arubacloud.com]
      labels: {arubacloud.com/uses-wmmykjbk-ee9d1aef-3660-4f46-bf01-71bfc7862179: 'true', arubacloud.com/uses-mfluqdqg-f3ffeeab-8f00-4af4-a436-69151da72820: 'true', arubacloud.com/owner-project: a7a93a52-2338-49c1-9d7e-2180a4c9ecca}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a7a93a52-2338-49c1-9d7e-2180a4c9ecca","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:34.595Z b515a613-73cc-4114-b26d-62a340eaca78', arubacloud.com/resource-tenant: ARU-000001 b515a613-73cc-4114-b26d-62a340eaca78, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 b515a613-73cc-4114-b26d-62a340eaca78', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Container/kaas b515a613-73cc-4114-b26d-62a340eaca78, arubacloud.com/resource-account: 654c2dacc8d7 b515a613-73cc-4114-b26d-62a340eaca78, arubacloud.com/items-requested: '{"nodePools":{"jobs":"new@445","main":"new@445"}} b515a613-73cc-4114-b26d-62a340eaca78', arubacloud.com/created-id: 72ae22448b0163c1cd9d2b7d b515a613-73cc-4114-b26d-62a340eaca78}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 72ae22448b0163c1cd9d2b7d
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, subnetReference default/shop-front b5d32b1666194cb1d71037d1, vpcReference default/shop-net 5487ce1eaf19922ad9b8a714]
      appliedSpec: f80bedaac599
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
      kubernetesVersion: 1.33.2
      nodes: 4
      managementIP: 203.0.113.5
      vpcID: 5487ce1eaf19922ad9b8a714
      subnetID: b5d32b1666194cb1d71037d1
      nodePoolsMade: ['jobs 2027-01-05T17:14:34.618211Z new@445', 'main 2027-01-05T17:14:34.618198Z new@445']
      connection: {names: [shop-kubeconfig], version: 38d3ad61-fb95-4d11-aeea-0999e322016a/506, source: 72ae22448b0163c1cd9d2b7d/1.33.2, time: '2027-01-05T17:14:35Z'}
  keypairs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KeyPair
    metadata:
      name: ops-laptop
      namespace: default
      uid: af486b09-481e-447a-b02d-8940a9c32b56
      creationTimestamp: '2027-01-05T17:14:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:value': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-keypairs.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:32Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:32Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '342'
      finalizers: [metacontroller.io/compositecontroller-keypairs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a7a93a52-2338-49c1-9d7e-2180a4c9ecca","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:32.452Z af486b09-481e-447a-b02d-8940a9c32b56', arubacloud.com/resource-tenant: ARU-000001 af486b09-481e-447a-b02d-8940a9c32b56, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 af486b09-481e-447a-b02d-8940a9c32b56', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/keyPairs af486b09-481e-447a-b02d-8940a9c32b56, arubacloud.com/resource-account: 654c2dacc8d7 af486b09-481e-447a-b02d-8940a9c32b56, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 af486b09-481e-447a-b02d-8940a9c32b56}
      labels: {arubacloud.com/owner-project: a7a93a52-2338-49c1-9d7e-2180a4c9ecca}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE ops
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: d35baf4c5f3d
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
  kmips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KMIP
    metadata:
      name: shop-kmip
      namespace: default
      uid: cce2f893-fa6f-4a00-aede-e908f84e44c2
      creationTimestamp: '2027-01-05T17:14:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:connectionSecret': {'f:name': {}}, 'f:kmsReference': {'f:name': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kmips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-kms': {}, 'f:arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:34Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '451'
      finalizers: [metacontroller.io/compositecontroller-kmips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"KMS","namespace":"default","name":"shop-kms","uid":"6a2095d2-25f0-435e-8657-307fedf4f830","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:33.322Z cce2f893-fa6f-4a00-aede-e908f84e44c2', arubacloud.com/resource-tenant: ARU-000001 cce2f893-fa6f-4a00-aede-e908f84e44c2, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 cce2f893-fa6f-4a00-aede-e908f84e44c2', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Security/kms/e8e5216afcbd04c340212ef7/kmip cce2f893-fa6f-4a00-aede-e908f84e44c2, arubacloud.com/resource-account: 654c2dacc8d7 cce2f893-fa6f-4a00-aede-e908f84e44c2, arubacloud.com/created-id: dd84f39e71545a137a1d5006 cce2f893-fa6f-4a00-aede-e908f84e44c2}
      labels: {arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca: 'true', arubacloud.com/owner-kms: 6a2095d2-25f0-435e-8657-307fedf4f830}
    spec:
      tenant: ARU-000001
      kmsReference: {name: shop-kms}
      connectionSecret: {name: shop-kmip}
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      projectID: 4da5e709d4713d60c8a70639
      kmsID: e8e5216afcbd04c340212ef7
      account: 654c2dacc8d7
      resourceID: dd84f39e71545a137a1d5006
      origin: Created
      boundReferences: [kmsReference default/shop-kms e8e5216afcbd04c340212ef7, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 44136fa355b3
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: CertificateAvailable
      connection: {names: [shop-kmip], version: be9ce300-294f-4acb-a191-abd8c95881b0/449, source: 'dd84f39e71545a137a1d5006/2027-01-05T17:14:33.336520Z', time: '2027-01-05T17:14:34Z'}
  kmses.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KMS
    metadata:
      name: shop-kms
      namespace: default
      uid: 6a2095d2-25f0-435e-8657-307fedf4f830
      creationTimestamp: '2027-01-05T17:14:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kmses.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:32Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:33Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '365'
      finalizers: [metacontroller.io/compositecontroller-kmses.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a7a93a52-2338-49c1-9d7e-2180a4c9ecca","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:32.538Z 6a2095d2-25f0-435e-8657-307fedf4f830', arubacloud.com/resource-tenant: ARU-000001 6a2095d2-25f0-435e-8657-307fedf4f830, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 6a2095d2-25f0-435e-8657-307fedf4f830', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Security/kms 6a2095d2-25f0-435e-8657-307fedf4f830, arubacloud.com/resource-account: 654c2dacc8d7 6a2095d2-25f0-435e-8657-307fedf4f830, arubacloud.com/created-id: e8e5216afcbd04c340212ef7 6a2095d2-25f0-435e-8657-307fedf4f830}
      labels: {arubacloud.com/owner-project: a7a93a52-2338-49c1-9d7e-2180a4c9ecca}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      billingPeriod: Hour
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e8e5216afcbd04c340212ef7
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: fa5fd1b46889
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
  kmskeys.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KMSKey
    metadata:
      name: shop-kmskey
      namespace: default
      uid: f5ef2604-a12c-4b9a-809e-f54003574d72
      creationTimestamp: '2027-01-05T17:14:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:algorithm': {}, 'f:kmsReference': {'f:name': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kmskeys.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:33Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-kms': {}, 'f:arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca': {}}}}}]
      resourceVersion: '425'
      finalizers: [metacontroller.io/compositecontroller-kmskeys.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"KMS","namespace":"default","name":"shop-kms","uid":"6a2095d2-25f0-435e-8657-307fedf4f830","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:33.321Z f5ef2604-a12c-4b9a-809e-f54003574d72', arubacloud.com/resource-tenant: ARU-000001 f5ef2604-a12c-4b9a-809e-f54003574d72, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 f5ef2604-a12c-4b9a-809e-f54003574d72', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Security/kms/e8e5216afcbd04c340212ef7/keys f5ef2604-a12c-4b9a-809e-f54003574d72, arubacloud.com/resource-account: 654c2dacc8d7 f5ef2604-a12c-4b9a-809e-f54003574d72, arubacloud.com/created-id: 8d723104f77383c13458a748 f5ef2604-a12c-4b9a-809e-f54003574d72}
      labels: {arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca: 'true', arubacloud.com/owner-kms: 6a2095d2-25f0-435e-8657-307fedf4f830}
    spec:
      tenant: ARU-000001
      kmsReference: {name: shop-kms}
      algorithm: Aes
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      projectID: 4da5e709d4713d60c8a70639
      kmsID: e8e5216afcbd04c340212ef7
      account: 654c2dacc8d7
      resourceID: 8d723104f77383c13458a748
      origin: Created
      boundReferences: [kmsReference default/shop-kms e8e5216afcbd04c340212ef7, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 9b0d7c690fd3
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: ff4b8022-d06c-4c8b-a0b1-9a7edff5bf23
      creationTimestamp: '2027-01-05T17:14:27Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: ce1c0c3b-129c-40ec-b523-cf192ed76d21
      creationTimestamp: '2027-01-05T17:14:27Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: d783d902-b3f4-430f-89a1-78a4836e55ae
      creationTimestamp: '2027-01-05T17:14:27Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: a7a93a52-2338-49c1-9d7e-2180a4c9ecca
      creationTimestamp: '2027-01-05T17:14:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:32Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '250'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:14:31.671Z a7a93a52-2338-49c1-9d7e-2180a4c9ecca', arubacloud.com/resource-tenant: ARU-000001 a7a93a52-2338-49c1-9d7e-2180a4c9ecca, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 a7a93a52-2338-49c1-9d7e-2180a4c9ecca', arubacloud.com/resource-path: /projects a7a93a52-2338-49c1-9d7e-2180a4c9ecca, arubacloud.com/resource-account: 654c2dacc8d7 a7a93a52-2338-49c1-9d7e-2180a4c9ecca, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 a7a93a52-2338-49c1-9d7e-2180a4c9ecca}
    spec:
      tenant: ARU-000001
      description: Web shop, production
      tags: [shop, production]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: a7bacd68a612
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
  scheduledjobs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ScheduledJob
    metadata:
      name: shop-scheduledjob
      namespace: default
      uid: 32a8a4e3-b636-400e-bae0-27f9b076cd99
      creationTimestamp: '2027-01-05T17:14:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:action': {}, 'f:cron': {}, 'f:enabled': {}, 'f:region': {}, 'f:serverReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:until': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-scheduledjobs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-euucgrhb-6933c141-917c-4006-badb-150b7e586629': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:37Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '572'
      finalizers: [metacontroller.io/compositecontroller-scheduledjobs.arubacloud.com]
      labels: {arubacloud.com/uses-euucgrhb-6933c141-917c-4006-badb-150b7e586629: 'true', arubacloud.com/owner-project: a7a93a52-2338-49c1-9d7e-2180a4c9ecca}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a7a93a52-2338-49c1-9d7e-2180a4c9ecca","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:36.953Z 32a8a4e3-b636-400e-bae0-27f9b076cd99', arubacloud.com/resource-tenant: ARU-000001 32a8a4e3-b636-400e-bae0-27f9b076cd99, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 32a8a4e3-b636-400e-bae0-27f9b076cd99', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Schedule/jobs 32a8a4e3-b636-400e-bae0-27f9b076cd99, arubacloud.com/resource-account: 654c2dacc8d7 32a8a4e3-b636-400e-bae0-27f9b076cd99, arubacloud.com/requested: b4e174750399 32a8a4e3-b636-400e-bae0-27f9b076cd99, arubacloud.com/created-id: e5eeac76148b2758d7ab7928 32a8a4e3-b636-400e-bae0-27f9b076cd99}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:36Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:37Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:37Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:37Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e5eeac76148b2758d7ab7928
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 9e4d215dc02f
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
      nextExecution: '2027-01-05T20:00:00Z'
      serverID: 4a84eb038d1fd9b74d2b9deb
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-password
      namespace: default
      uid: 54b1487f-df77-40cb-9c4c-9cc6c964c1b8
      creationTimestamp: '2027-01-05T17:14:30Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:type': {}}}]
      resourceVersion: '63'
    type: arubacloud.com/password
    data:
      password: Q2FuYXJ5LTEtd29yZA==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-vpn
      namespace: default
      uid: ca989a06-a90e-44da-8d0a-ee0d4d254b70
      creationTimestamp: '2027-01-05T17:14:30Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-05T17:14:30Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:type': {}}}]
      resourceVersion: '64'
    type: arubacloud.com/password
    data:
      password: Q2FuYXJ5LTEtd29yZA==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-kmip
      namespace: default
      ownerReferences: [{apiVersion: arubacloud.com/v1alpha1, kind: KMIP, name: shop-kmip, uid: cce2f893-fa6f-4a00-aede-e908f84e44c2, controller: true}]
      uid: be9ce300-294f-4acb-a191-abd8c95881b0
      creationTimestamp: '2027-01-05T17:14:34Z'
      managedFields: [{manager: aruba-cloud-operator, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:34Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:tls.crt': {}, 'f:tls.key': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"cce2f893-fa6f-4a00-aede-e908f84e44c2"}': {.: {}, 'f:apiVersion': {}, 'f:controller': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '449'
    type: arubacloud.com/connection
    data:
      tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCmMybHRkV3hoZEdWa0lHTmxNVFkwWkdKaE1HWm1NVGhsTURJME1tRm1PV1pqTXpnMU56YzJaVGxoCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
      tls.key: LS0tLS1CRUdJTiBTSU1VTEFURUQgS0VZLS0tLS0KYzJsdGRXeGhkR1ZrSUdObE1UWTBaR0poTUdabU1UaGxNREkwTW1GbU9XWmpNemcxTnpjMlpUbGgKLS0tLS1FTkQgU0lNVUxBVEVEIEtFWS0tLS0tCg==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-kubeconfig
      namespace: default
      ownerReferences: [{apiVersion: arubacloud.com/v1alpha1, kind: KaaS, name: shop-kaas, uid: b515a613-73cc-4114-b26d-62a340eaca78, controller: true}]
      uid: 38d3ad61-fb95-4d11-aeea-0999e322016a
      creationTimestamp: '2027-01-05T17:14:35Z'
      managedFields: [{manager: aruba-cloud-operator, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:35Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:value': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"b515a613-73cc-4114-b26d-62a340eaca78"}': {.: {}, 'f:apiVersion': {}, 'f:controller': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '506'
    type: arubacloud.com/connection
    data:
      value: ewogICJhcGlWZXJzaW9uIjogInYxIiwKICAia2luZCI6ICJDb25maWciLAogICJjbHVzdGVycyI6IFsKICAgIHsKICAgICAgIm5hbWUiOiAic2hvcC1rYWFzIiwKICAgICAgImNsdXN0ZXIiOiB7CiAgICAgICAgInNlcnZlciI6ICJodHRwczovLzcyYWUyMjQ0OGIwMTYzYzFjZDlkMmI3ZC5rYWFzLmludmFsaWQ6NjQ0MyIKICAgICAgfQogICAgfQogIF0sCiAgInVzZXJzIjogWwogICAgewogICAgICAibmFtZSI6ICJhZG1pbiIsCiAgICAgICJ1c2VyIjogewogICAgICAgICJ0b2tlbiI6ICIxYmViMzcxMTdkNDFlNjAyZWVjZTMyOGJmZjdiMTE4ZSIKICAgICAgfQogICAgfQogIF0sCiAgImNvbnRleHRzIjogWwogICAgewogICAgICAibmFtZSI6ICJzaG9wLWthYXMiLAogICAgICAiY29udGV4dCI6IHsKICAgICAgICAiY2x1c3RlciI6ICJzaG9wLWthYXMiLAogICAgICAgICJ1c2VyIjogImFkbWluIgogICAgICB9CiAgICB9CiAgXSwKICAiY3VycmVudC1jb250ZXh0IjogInNob3Ata2FhcyIKfQo=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-database
      namespace: default
      ownerReferences: [{apiVersion: arubacloud.com/v1alpha1, kind: DBaaSGrant, name: shop-dbaasgrant, uid: ba2c5734-95c7-491c-a6d2-eeaabc869bda, controller: true}]
      uid: 2e3f6b45-ba2d-45cc-a1d6-1bc03401787b
      creationTimestamp: '2027-01-05T17:14:37Z'
      managedFields: [{manager: aruba-cloud-operator, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:37Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:database': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:publicHost': {}, 'f:username': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"ba2c5734-95c7-491c-a6d2-eeaabc869bda"}': {.: {}, 'f:apiVersion': {}, 'f:controller': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '569'
    type: arubacloud.com/connection
    data:
      host: MTAuMjAuMS4xMQ==
      publicHost: MjAzLjAuMTEzLjQ=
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
      uid: e0c81d87-41d5-4789-a56e-c99318197881
      creationTimestamp: '2027-01-05T17:14:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:34Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '437'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-net","uid":"f3ffeeab-8f00-4af4-a436-69151da72820","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:33.585Z e0c81d87-41d5-4789-a56e-c99318197881', arubacloud.com/resource-tenant: ARU-000001 e0c81d87-41d5-4789-a56e-c99318197881, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 e0c81d87-41d5-4789-a56e-c99318197881', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5487ce1eaf19922ad9b8a714/securityGroups e0c81d87-41d5-4789-a56e-c99318197881, arubacloud.com/resource-account: 654c2dacc8d7 e0c81d87-41d5-4789-a56e-c99318197881, arubacloud.com/created-id: 9ca5499d004ae545a0116be5 e0c81d87-41d5-4789-a56e-c99318197881}
      labels: {arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca: 'true', arubacloud.com/owner-vpc: f3ffeeab-8f00-4af4-a436-69151da72820}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      vpcReference: {name: shop-net}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5487ce1eaf19922ad9b8a714
      account: 654c2dacc8d7
      resourceID: 9ca5499d004ae545a0116be5
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-net 5487ce1eaf19922ad9b8a714]
      appliedSpec: 57f542efd378
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
  securityrules.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: shop-https-in
      namespace: default
      uid: 77d35ba9-e65a-4ad7-bd39-9282a900fba9
      creationTimestamp: '2027-01-05T17:14:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:target': {'f:type': {}, 'f:value': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:34Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-mfluqdqg-f3ffeeab-8f00-4af4-a436-69151da72820': {}, 'f:arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca': {}}}}}]
      resourceVersion: '488'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop-web","uid":"e0c81d87-41d5-4789-a56e-c99318197881","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:34.542Z 77d35ba9-e65a-4ad7-bd39-9282a900fba9', arubacloud.com/resource-tenant: ARU-000001 77d35ba9-e65a-4ad7-bd39-9282a900fba9, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 77d35ba9-e65a-4ad7-bd39-9282a900fba9', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5487ce1eaf19922ad9b8a714/securityGroups/9ca5499d004ae545a0116be5/securityRules 77d35ba9-e65a-4ad7-bd39-9282a900fba9, arubacloud.com/resource-account: 654c2dacc8d7 77d35ba9-e65a-4ad7-bd39-9282a900fba9, arubacloud.com/requested: 2c02d66a3b3d 77d35ba9-e65a-4ad7-bd39-9282a900fba9, arubacloud.com/created-id: eac1c14f30e9c5cc101fbccc 77d35ba9-e65a-4ad7-bd39-9282a900fba9}
      labels: {arubacloud.com/owner-securitygroup: e0c81d87-41d5-4789-a56e-c99318197881, arubacloud.com/uses-mfluqdqg-f3ffeeab-8f00-4af4-a436-69151da72820: 'true', arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5487ce1eaf19922ad9b8a714
      securityGroupID: 9ca5499d004ae545a0116be5
      account: 654c2dacc8d7
      resourceID: eac1c14f30e9c5cc101fbccc
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web 9ca5499d004ae545a0116be5, vpcReference default/shop-net 5487ce1eaf19922ad9b8a714]
      appliedSpec: 5222ed56a2b5
      hiddenFields: [tags]
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: shop-securityrule
      namespace: default
      uid: 44b3514f-762e-409b-9489-c98de2d2ed97
      creationTimestamp: '2027-01-05T17:14:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:tags': {}, 'f:target': {'f:type': {}, 'f:value': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-mfluqdqg-f3ffeeab-8f00-4af4-a436-69151da72820': {}, 'f:arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '491'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop-web","uid":"e0c81d87-41d5-4789-a56e-c99318197881","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:34.544Z 44b3514f-762e-409b-9489-c98de2d2ed97', arubacloud.com/resource-tenant: ARU-000001 44b3514f-762e-409b-9489-c98de2d2ed97, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 44b3514f-762e-409b-9489-c98de2d2ed97', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5487ce1eaf19922ad9b8a714/securityGroups/9ca5499d004ae545a0116be5/securityRules 44b3514f-762e-409b-9489-c98de2d2ed97, arubacloud.com/resource-account: 654c2dacc8d7 44b3514f-762e-409b-9489-c98de2d2ed97, arubacloud.com/requested: 4256a5f20b59 44b3514f-762e-409b-9489-c98de2d2ed97, arubacloud.com/created-id: 3d15eef738c1962e9148624f 44b3514f-762e-409b-9489-c98de2d2ed97}
      labels: {arubacloud.com/owner-securitygroup: e0c81d87-41d5-4789-a56e-c99318197881, arubacloud.com/uses-mfluqdqg-f3ffeeab-8f00-4af4-a436-69151da72820: 'true', arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5487ce1eaf19922ad9b8a714
      securityGroupID: 9ca5499d004ae545a0116be5
      account: 654c2dacc8d7
      resourceID: 3d15eef738c1962e9148624f
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web 9ca5499d004ae545a0116be5, vpcReference default/shop-net 5487ce1eaf19922ad9b8a714]
      appliedSpec: 029a643221c7
      hiddenFields: [tags]
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: shop-traffic-out
      namespace: default
      uid: a2908624-05cb-43ce-a2b7-748c9af818d1
      creationTimestamp: '2027-01-05T17:14:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:target': {'f:type': {}, 'f:value': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-mfluqdqg-f3ffeeab-8f00-4af4-a436-69151da72820': {}, 'f:arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '498'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop-web","uid":"e0c81d87-41d5-4789-a56e-c99318197881","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:34.545Z a2908624-05cb-43ce-a2b7-748c9af818d1', arubacloud.com/resource-tenant: ARU-000001 a2908624-05cb-43ce-a2b7-748c9af818d1, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 a2908624-05cb-43ce-a2b7-748c9af818d1', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5487ce1eaf19922ad9b8a714/securityGroups/9ca5499d004ae545a0116be5/securityRules a2908624-05cb-43ce-a2b7-748c9af818d1, arubacloud.com/resource-account: 654c2dacc8d7 a2908624-05cb-43ce-a2b7-748c9af818d1, arubacloud.com/requested: 5c734d16d28d a2908624-05cb-43ce-a2b7-748c9af818d1, arubacloud.com/created-id: 247a8333f7b0b7d2cda8056c a2908624-05cb-43ce-a2b7-748c9af818d1}
      labels: {arubacloud.com/owner-securitygroup: e0c81d87-41d5-4789-a56e-c99318197881, arubacloud.com/uses-mfluqdqg-f3ffeeab-8f00-4af4-a436-69151da72820: 'true', arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5487ce1eaf19922ad9b8a714
      securityGroupID: 9ca5499d004ae545a0116be5
      account: 654c2dacc8d7
      resourceID: 247a8333f7b0b7d2cda8056c
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web 9ca5499d004ae545a0116be5, vpcReference default/shop-net 5487ce1eaf19922ad9b8a714]
      appliedSpec: 94407b64c132
      hiddenFields: [tags]
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
  snapshots.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Snapshot
    metadata:
      name: shop-snapshot
      namespace: default
      uid: b2cd0f58-5cf4-447f-9c53-b462c323484a
      creationTimestamp: '2027-01-05T17:14:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-snapshots.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:33Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-geslhxit-f1e3d2ce-1db8-4edd-8249-206984bc6ee3': {}}}}}]
      resourceVersion: '424'
      finalizers: [metacontroller.io/compositecontroller-snapshots.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a7a93a52-2338-49c1-9d7e-2180a4c9ecca","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:33.270Z b2cd0f58-5cf4-447f-9c53-b462c323484a', arubacloud.com/resource-tenant: ARU-000001 b2cd0f58-5cf4-447f-9c53-b462c323484a, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 b2cd0f58-5cf4-447f-9c53-b462c323484a', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/snapshots b2cd0f58-5cf4-447f-9c53-b462c323484a, arubacloud.com/resource-account: 654c2dacc8d7 b2cd0f58-5cf4-447f-9c53-b462c323484a, arubacloud.com/created-id: e9bb17bca3f2c9bf9c6316b9 b2cd0f58-5cf4-447f-9c53-b462c323484a}
      labels: {arubacloud.com/uses-geslhxit-f1e3d2ce-1db8-4edd-8249-206984bc6ee3: 'true', arubacloud.com/owner-project: a7a93a52-2338-49c1-9d7e-2180a4c9ecca}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      volumeReference: {name: shop-web1-data}
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e9bb17bca3f2c9bf9c6316b9
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, volumeReference default/shop-web1-data e87a1613e443df789558867f]
      appliedSpec: 57d9037d3487
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
      volumeName: shop-web1-data
      sizeGB: 20
      creationTime: '2027-01-05T17:14:33Z'
      volumeID: e87a1613e443df789558867f
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop-front
      namespace: default
      uid: ee9d1aef-3660-4f46-bf01-71bfc7862179
      creationTimestamp: '2027-01-05T17:14:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:dns': {}, 'f:enabled': {}, 'f:range': {'f:count': {}, 'f:start': {}}, 'f:routes': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:34Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '435'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-net","uid":"f3ffeeab-8f00-4af4-a436-69151da72820","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:33.513Z ee9d1aef-3660-4f46-bf01-71bfc7862179', arubacloud.com/resource-tenant: ARU-000001 ee9d1aef-3660-4f46-bf01-71bfc7862179, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 ee9d1aef-3660-4f46-bf01-71bfc7862179', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5487ce1eaf19922ad9b8a714/subnets ee9d1aef-3660-4f46-bf01-71bfc7862179, arubacloud.com/resource-account: 654c2dacc8d7 ee9d1aef-3660-4f46-bf01-71bfc7862179, arubacloud.com/created-id: b5d32b1666194cb1d71037d1 ee9d1aef-3660-4f46-bf01-71bfc7862179}
      labels: {arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca: 'true', arubacloud.com/owner-vpc: f3ffeeab-8f00-4af4-a436-69151da72820}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5487ce1eaf19922ad9b8a714
      account: 654c2dacc8d7
      resourceID: b5d32b1666194cb1d71037d1
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-net 5487ce1eaf19922ad9b8a714]
      appliedSpec: 0040dd9adac3
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
      cidr: 10.20.1.0/24
      gateway: 10.20.1.1
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop-tools
      namespace: default
      uid: 6d8042e7-f713-4555-91dc-20eec57c61ca
      creationTimestamp: '2027-01-05T17:14:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:region': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:34Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '436'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-tools","uid":"7c61ccd5-5d44-49e8-aada-1491ebce143b","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:33.514Z 6d8042e7-f713-4555-91dc-20eec57c61ca', arubacloud.com/resource-tenant: ARU-000001 6d8042e7-f713-4555-91dc-20eec57c61ca, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 6d8042e7-f713-4555-91dc-20eec57c61ca', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/19c78df48f4ff31e78de5857/subnets 6d8042e7-f713-4555-91dc-20eec57c61ca, arubacloud.com/resource-account: 654c2dacc8d7 6d8042e7-f713-4555-91dc-20eec57c61ca, arubacloud.com/created-id: ab0c1681c8f8e3d0d3290a4c 6d8042e7-f713-4555-91dc-20eec57c61ca}
      labels: {arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca: 'true', arubacloud.com/owner-vpc: 7c61ccd5-5d44-49e8-aada-1491ebce143b}
    spec:
      cidr: 10.30.1.0/24
      vpcReference: {name: shop-tools}
      region: ITBG-Bergamo
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 19c78df48f4ff31e78de5857
      account: 654c2dacc8d7
      resourceID: ab0c1681c8f8e3d0d3290a4c
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-tools 19c78df48f4ff31e78de5857]
      appliedSpec: 005fa139eff7
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
      cidr: 10.30.1.0/24
      gateway: 10.30.1.1
  volumerestores.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VolumeRestore
    metadata:
      name: shop-volumerestore
      namespace: default
      uid: cfcdfa19-f48a-4467-8ab3-2da43759d5fd
      creationTimestamp: '2027-01-05T17:14:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:backupReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-volumerestores.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-backup': {}, 'f:arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca': {}, 'f:arubacloud.com/uses-vhrfhzdc-a578e836-42c2-4ec0-9e17-62222bfe59d3': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '499'
      finalizers: [metacontroller.io/compositecontroller-volumerestores.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Backup","namespace":"default","name":"shop-backup","uid":"d34e0764-891f-4c07-8b85-152fdbebf71b","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:34.066Z cfcdfa19-f48a-4467-8ab3-2da43759d5fd', arubacloud.com/resource-tenant: ARU-000001 cfcdfa19-f48a-4467-8ab3-2da43759d5fd, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 cfcdfa19-f48a-4467-8ab3-2da43759d5fd', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/backups/50f244556f25e2a25a921187/restores cfcdfa19-f48a-4467-8ab3-2da43759d5fd, arubacloud.com/resource-account: 654c2dacc8d7 cfcdfa19-f48a-4467-8ab3-2da43759d5fd, arubacloud.com/created-id: ded733e8b421eaeb534097ca cfcdfa19-f48a-4467-8ab3-2da43759d5fd}
      labels: {arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca: 'true', arubacloud.com/uses-vhrfhzdc-a578e836-42c2-4ec0-9e17-62222bfe59d3: 'true', arubacloud.com/owner-backup: d34e0764-891f-4c07-8b85-152fdbebf71b}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      projectID: 4da5e709d4713d60c8a70639
      backupID: 50f244556f25e2a25a921187
      account: 654c2dacc8d7
      resourceID: ded733e8b421eaeb534097ca
      origin: Created
      boundReferences: [backupReference default/shop-backup 50f244556f25e2a25a921187, projectReference default/shop-prod 4da5e709d4713d60c8a70639, volumeReference default/shop-scratch cca5a5a19e4d6e3c1846d424]
      appliedSpec: bf791dcdd180
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
      volumeID: cca5a5a19e4d6e3c1846d424
  vpcpeeringroutes.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPCPeeringRoute
    metadata:
      name: shop-vpcpeeringroute
      namespace: default
      uid: 825276a0-4051-4a5d-bb29-1b2a1aa42b75
      creationTimestamp: '2027-01-05T17:14:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:localSubnetReference': {'f:name': {}}, 'f:peeringReference': {'f:name': {}}, 'f:region': {}, 'f:remoteSubnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcpeeringroutes.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpcpeering': {}, 'f:arubacloud.com/uses-mfluqdqg-f3ffeeab-8f00-4af4-a436-69151da72820': {}, 'f:arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca': {}, 'f:arubacloud.com/uses-wmmykjbk-ee9d1aef-3660-4f46-bf01-71bfc7862179': {}, 'f:arubacloud.com/uses-xuvkpnqy-6d8042e7-f713-4555-91dc-20eec57c61ca': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '500'
      finalizers: [metacontroller.io/compositecontroller-vpcpeeringroutes.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPCPeering","namespace":"default","name":"shop-peering","uid":"4d11283e-4d6b-4986-9770-77283fdb32f6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:34.712Z 825276a0-4051-4a5d-bb29-1b2a1aa42b75', arubacloud.com/resource-tenant: ARU-000001 825276a0-4051-4a5d-bb29-1b2a1aa42b75, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 825276a0-4051-4a5d-bb29-1b2a1aa42b75', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5487ce1eaf19922ad9b8a714/vpcPeerings/ea7e9d498c778ea6eb2083e6/vpcPeeringRoutes 825276a0-4051-4a5d-bb29-1b2a1aa42b75, arubacloud.com/resource-account: 654c2dacc8d7 825276a0-4051-4a5d-bb29-1b2a1aa42b75, arubacloud.com/created-id: 8c25166a1ff39849b4e1357d 825276a0-4051-4a5d-bb29-1b2a1aa42b75}
      labels: {arubacloud.com/uses-mfluqdqg-f3ffeeab-8f00-4af4-a436-69151da72820: 'true', arubacloud.com/uses-wmmykjbk-ee9d1aef-3660-4f46-bf01-71bfc7862179: 'true', arubacloud.com/uses-xuvkpnqy-6d8042e7-f713-4555-91dc-20eec57c61ca: 'true', arubacloud.com/owner-vpcpeering: 4d11283e-4d6b-4986-9770-77283fdb32f6, arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5487ce1eaf19922ad9b8a714
      peeringID: ea7e9d498c778ea6eb2083e6
      account: 654c2dacc8d7
      resourceID: 8c25166a1ff39849b4e1357d
      origin: Created
      boundReferences: [localSubnetReference default/shop-front b5d32b1666194cb1d71037d1, peeringReference default/shop-peering ea7e9d498c778ea6eb2083e6, projectReference default/shop-prod 4da5e709d4713d60c8a70639, remoteSubnetReference default/shop-tools ab0c1681c8f8e3d0d3290a4c, vpcReference default/shop-net 5487ce1eaf19922ad9b8a714]
      appliedSpec: c149c5665c24
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
      localCIDR: 10.20.1.0/24
      remoteCIDR: 10.30.1.0/24
      localSubnetID: b5d32b1666194cb1d71037d1
      remoteSubnetID: ab0c1681c8f8e3d0d3290a4c
  vpcpeerings.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPCPeering
    metadata:
      name: shop-peering
      namespace: default
      uid: 4d11283e-4d6b-4986-9770-77283fdb32f6
      creationTimestamp: '2027-01-05T17:14:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:remoteVpcReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcpeerings.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-coikaqkf-7c61ccd5-5d44-49e8-aada-1491ebce143b': {}, 'f:arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:34Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '429'
      finalizers: [metacontroller.io/compositecontroller-vpcpeerings.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-net","uid":"f3ffeeab-8f00-4af4-a436-69151da72820","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:33.457Z 4d11283e-4d6b-4986-9770-77283fdb32f6', arubacloud.com/resource-tenant: ARU-000001 4d11283e-4d6b-4986-9770-77283fdb32f6, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 4d11283e-4d6b-4986-9770-77283fdb32f6', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5487ce1eaf19922ad9b8a714/vpcPeerings 4d11283e-4d6b-4986-9770-77283fdb32f6, arubacloud.com/resource-account: 654c2dacc8d7 4d11283e-4d6b-4986-9770-77283fdb32f6, arubacloud.com/created-id: ea7e9d498c778ea6eb2083e6 4d11283e-4d6b-4986-9770-77283fdb32f6}
      labels: {arubacloud.com/uses-coikaqkf-7c61ccd5-5d44-49e8-aada-1491ebce143b: 'true', arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca: 'true', arubacloud.com/owner-vpc: f3ffeeab-8f00-4af4-a436-69151da72820}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5487ce1eaf19922ad9b8a714
      account: 654c2dacc8d7
      resourceID: ea7e9d498c778ea6eb2083e6
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, remoteVpcReference default/shop-tools 19c78df48f4ff31e78de5857, vpcReference default/shop-net 5487ce1eaf19922ad9b8a714]
      appliedSpec: c610bc346838
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
      remoteVpcID: 19c78df48f4ff31e78de5857
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop-net
      namespace: default
      uid: f3ffeeab-8f00-4af4-a436-69151da72820
      creationTimestamp: '2027-01-05T17:14:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:32Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:33Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '372'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a7a93a52-2338-49c1-9d7e-2180a4c9ecca","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:32.644Z f3ffeeab-8f00-4af4-a436-69151da72820', arubacloud.com/resource-tenant: ARU-000001 f3ffeeab-8f00-4af4-a436-69151da72820, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 f3ffeeab-8f00-4af4-a436-69151da72820', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs f3ffeeab-8f00-4af4-a436-69151da72820, arubacloud.com/resource-account: 654c2dacc8d7 f3ffeeab-8f00-4af4-a436-69151da72820, arubacloud.com/created-id: 5487ce1eaf19922ad9b8a714 f3ffeeab-8f00-4af4-a436-69151da72820}
      labels: {arubacloud.com/owner-project: a7a93a52-2338-49c1-9d7e-2180a4c9ecca}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5487ce1eaf19922ad9b8a714
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 57f542efd378
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop-tools
      namespace: default
      uid: 7c61ccd5-5d44-49e8-aada-1491ebce143b
      creationTimestamp: '2027-01-05T17:14:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:32Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:33Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '373'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a7a93a52-2338-49c1-9d7e-2180a4c9ecca","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:32.645Z 7c61ccd5-5d44-49e8-aada-1491ebce143b', arubacloud.com/resource-tenant: ARU-000001 7c61ccd5-5d44-49e8-aada-1491ebce143b, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 7c61ccd5-5d44-49e8-aada-1491ebce143b', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs 7c61ccd5-5d44-49e8-aada-1491ebce143b, arubacloud.com/resource-account: 654c2dacc8d7 7c61ccd5-5d44-49e8-aada-1491ebce143b, arubacloud.com/created-id: 19c78df48f4ff31e78de5857 7c61ccd5-5d44-49e8-aada-1491ebce143b}
      labels: {arubacloud.com/owner-project: a7a93a52-2338-49c1-9d7e-2180a4c9ecca}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:31Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 19c78df48f4ff31e78de5857
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: efc3b6e4b089
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
  vpnroutes.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPNRoute
    metadata:
      name: shop-vpnroute
      namespace: default
      uid: a0176f5a-26e1-4442-91e7-ac303a801f7e
      creationTimestamp: '2027-01-05T17:14:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:remoteCIDR': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:tunnelReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpnroutes.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpntunnel': {}, 'f:arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca': {}, 'f:arubacloud.com/uses-wmmykjbk-ee9d1aef-3660-4f46-bf01-71bfc7862179': {}}}}}]
      resourceVersion: '504'
      finalizers: [metacontroller.io/compositecontroller-vpnroutes.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPNTunnel","namespace":"default","name":"shop-office","uid":"e49c422d-5220-4151-b661-0bdb8b8c9782","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:35.010Z a0176f5a-26e1-4442-91e7-ac303a801f7e', arubacloud.com/resource-tenant: ARU-000001 a0176f5a-26e1-4442-91e7-ac303a801f7e, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 a0176f5a-26e1-4442-91e7-ac303a801f7e', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpnTunnels/de1b372ad3fbf47a7e5b1e7f/vpnRoutes a0176f5a-26e1-4442-91e7-ac303a801f7e, arubacloud.com/resource-account: 654c2dacc8d7 a0176f5a-26e1-4442-91e7-ac303a801f7e, arubacloud.com/created-id: 8c1745a79a6a5f92cca74147 a0176f5a-26e1-4442-91e7-ac303a801f7e}
      labels: {arubacloud.com/uses-wmmykjbk-ee9d1aef-3660-4f46-bf01-71bfc7862179: 'true', arubacloud.com/owner-vpntunnel: e49c422d-5220-4151-b661-0bdb8b8c9782, arubacloud.com/uses-paystbxw-a7a93a52-2338-49c1-9d7e-2180a4c9ecca: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:35Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      tunnelID: de1b372ad3fbf47a7e5b1e7f
      account: 654c2dacc8d7
      resourceID: 8c1745a79a6a5f92cca74147
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, subnetReference default/shop-front b5d32b1666194cb1d71037d1, tunnelReference default/shop-office de1b372ad3fbf47a7e5b1e7f]
      appliedSpec: 70c37d12db7e
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
      localCIDR: 10.20.1.0/24
      subnetID: b5d32b1666194cb1d71037d1
  vpntunnels.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPNTunnel
    metadata:
      name: shop-office
      namespace: default
      uid: e49c422d-5220-4151-b661-0bdb8b8c9782
      creationTimestamp: '2027-01-05T17:14:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:cidr': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:esp': {'f:pfs': {}}, 'f:ike': {'f:dhGroup': {}}, 'f:peerAddress': {}, 'f:psk': {'f:cloudSite': {}, 'f:onPremSite': {}, 'f:secretFrom': {'f:secretKeyRef': {'f:key': {}, 'f:name': {}}}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpntunnels.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-mfluqdqg-f3ffeeab-8f00-4af4-a436-69151da72820': {}, 'f:arubacloud.com/uses-vrrcwzdz-c2c46ffc-3144-42f8-b97f-1eee22d6c368': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:34Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '485'
      finalizers: [metacontroller.io/compositecontroller-vpntunnels.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"a7a93a52-2338-49c1-9d7e-2180a4c9ecca","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:33.767Z e49c422d-5220-4151-b661-0bdb8b8c9782', arubacloud.com/resource-tenant: ARU-000001 e49c422d-5220-4151-b661-0bdb8b8c9782, arubacloud.com/installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21 e49c422d-5220-4151-b661-0bdb8b8c9782', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpnTunnels e49c422d-5220-4151-b661-0bdb8b8c9782, arubacloud.com/resource-account: 654c2dacc8d7 e49c422d-5220-4151-b661-0bdb8b8c9782, arubacloud.com/created-id: de1b372ad3fbf47a7e5b1e7f e49c422d-5220-4151-b661-0bdb8b8c9782}
      labels: {arubacloud.com/uses-mfluqdqg-f3ffeeab-8f00-4af4-a436-69151da72820: 'true', arubacloud.com/uses-vrrcwzdz-c2c46ffc-3144-42f8-b97f-1eee22d6c368: 'true', arubacloud.com/owner-project: a7a93a52-2338-49c1-9d7e-2180a4c9ecca}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:33Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:34Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:32Z'}]
      seenSecret: ca989a06-a90e-44da-8d0a-ee0d4d254b70/64/password
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: de1b372ad3fbf47a7e5b1e7f
      origin: Created
      boundReferences: [elasticIPReference default/shop-vpn 19488dec4f65d4d9259f4329, projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-net 5487ce1eaf19922ad9b8a714]
      sentSecret: ca989a06-a90e-44da-8d0a-ee0d4d254b70/64/password
      secretDigest: 21dbf58014fab27e:56ec1215f13e96452110b060
      appliedSpec: 91ab71aa532a
      installation: '- ce1c0c3b-129c-40ec-b523-cf192ed76d21'
      cloudState: Active
      publicIP: 203.0.113.3
      vpcID: 5487ce1eaf19922ad9b8a714
      elasticIPID: 19488dec4f65d4d9259f4329
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop-prod
    owner: aruba-local
    created: 2027-01-05 17:14:31.696668+00:00
    properties:
      description: Web shop, production
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - shop
    - production
    - k8s-b42ibyvp5pgtaqs7
    state: Active
    since: 2027-01-05 17:14:31.696695+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:31.696694+00:00
    disabled_for: []
    revision: 1
  - kind: KeyPair
    id: 5ba91faf7a024204f7c1bd87
    name: ops-laptop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:32.483944+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE ops
    tags:
    - shop
    - k8s-ixra3ns4vznxsn6m
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:32.483970+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:32.483968+00:00
    disabled_for: []
    revision: 1
    links:
      4a84eb038d1fd9b74d2b9deb: {$resource: 4a84eb038d1fd9b74d2b9deb}
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: shop-web1-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:32.521530+00:00
    properties:
      sizeGb: 20
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - k8s-a25emcyhjmrk7lq5
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:14:36.047481+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:14:35.647479+00:00
    disabled_for: []
    revision: 1
    links:
      4a84eb038d1fd9b74d2b9deb: {$resource: 4a84eb038d1fd9b74d2b9deb}
  - kind: BlockStorage
    id: 23a7711a8133287637ebdcd9
    name: shop-web1-boot
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:32.528925+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: true
      image: LU24-001
    tags:
    - shop
    - k8s-eyk7cxwz5cqjj4wq
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:14:34.646357+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:14:33.128954+00:00
    disabled_for: []
    revision: 1
    links:
      4a84eb038d1fd9b74d2b9deb: {$resource: 4a84eb038d1fd9b74d2b9deb}
    hidden:
      booted: true
  - kind: BlockStorage
    id: c17c627923c6612f48268673
    name: shop-registry-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:32.595232+00:00
    properties:
      sizeGb: 20
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - k8s-35pqkijj3i6nbmd6
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:14:36.743784+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:14:32.995260+00:00
    disabled_for: []
    revision: 1
    links:
      09e469e6ec62b2c82648ee38: {$resource: 09e469e6ec62b2c82648ee38}
  - kind: BlockStorage
    id: cca5a5a19e4d6e3c1846d424
    name: shop-scratch
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:32.596781+00:00
    properties:
      sizeGb: 20
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - k8s-cwerc3prm7j5enkp
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:14:32.996805+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:32.596803+00:00
    disabled_for: []
    revision: 1
  - kind: KMS
    id: e8e5216afcbd04c340212ef7
    name: shop-kms
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:32.597311+00:00
    properties:
      billingPeriod: Hour
    tags:
    - shop
    - k8s-bql4xexpqr2nz5rc
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:32.997340+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:32.597338+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: b4862b21fb97d43588561712
    name: shop-front-ip
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:32.630697+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-qncmovysdwexhyb4
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:14:34.646368+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:14:32.930779+00:00
    disabled_for: []
    revision: 1
    links:
      4a84eb038d1fd9b74d2b9deb: {$resource: 4a84eb038d1fd9b74d2b9deb}
  - kind: ElasticIP
    id: e6f4590b9a164106cf6a659e
    name: shop-registry-ip
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:32.632080+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-3uextjbikgdcrcvt
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:14:36.743779+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:14:32.932110+00:00
    disabled_for: []
    revision: 1
    links:
      09e469e6ec62b2c82648ee38: {$resource: 09e469e6ec62b2c82648ee38}
  - kind: ElasticIP
    id: 19488dec4f65d4d9259f4329
    name: shop-vpn
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:32.633532+00:00
    properties:
      address: 203.0.113.3
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-whdswnt65hjthsh2
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:14:33.780820+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:14:32.933558+00:00
    disabled_for: []
    revision: 1
    links:
      de1b372ad3fbf47a7e5b1e7f: {$resource: de1b372ad3fbf47a7e5b1e7f}
  - kind: ElasticIP
    id: e61a441c12e0c8b2bad640fb
    name: shop-db-ip
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:32.635101+00:00
    properties:
      address: 203.0.113.4
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-dno3bzhkbsmi3yxo
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:14:34.758712+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:14:32.935127+00:00
    disabled_for: []
    revision: 1
    links:
      f6be1f723405095c8a5006c1: {$resource: f6be1f723405095c8a5006c1}
  - kind: VPC
    id: 5487ce1eaf19922ad9b8a714
    name: shop-net
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:32.704725+00:00
    properties:
      default: false
    tags:
    - shop
    - k8s-idkqwyrkkgjg4jkk
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:33.104769+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:32.704766+00:00
    disabled_for: []
    revision: 1
    links:
      de1b372ad3fbf47a7e5b1e7f: {$resource: de1b372ad3fbf47a7e5b1e7f}
      72ae22448b0163c1cd9d2b7d: {$resource: 72ae22448b0163c1cd9d2b7d}
      4a84eb038d1fd9b74d2b9deb: {$resource: 4a84eb038d1fd9b74d2b9deb}
      f6be1f723405095c8a5006c1: {$resource: f6be1f723405095c8a5006c1}
      09e469e6ec62b2c82648ee38: {$resource: 09e469e6ec62b2c82648ee38}
  - kind: VPC
    id: 19c78df48f4ff31e78de5857
    name: shop-tools
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:32.709337+00:00
    properties:
      default: false
    tags:
    - k8s-dtpivwqa4a7aklun
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:33.109375+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:32.709373+00:00
    disabled_for: []
    revision: 1
  - kind: Backup
    id: 50f244556f25e2a25a921187
    name: shop-backup
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:33.285526+00:00
    properties:
      type: Full
      retentionDays: 30
      billingPeriod: Hour
    tags:
    - shop
    - k8s-ve6kk5pw75dge4ss
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:33.685575+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:33.285573+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: e87a1613e443df789558867f}
  - kind: Snapshot
    id: e9bb17bca3f2c9bf9c6316b9
    name: shop-snapshot
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:33.286342+00:00
    properties:
      billingPeriod: Hour
      sizeGb: 20
      dataCenter: ITBG-1
      type: Standard
      bootable: false
    tags:
    - shop
    - k8s-ka6fjmr4z3kjogfj
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:33.686370+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:33.286369+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: e87a1613e443df789558867f}
  - kind: KMSKey
    id: 8d723104f77383c13458a748
    name: shop-kmskey-k8s-l3aokcjywcntiocy
    parent:
      $resource: e8e5216afcbd04c340212ef7
    owner: aruba-local
    created: 2027-01-05 17:14:33.335366+00:00
    properties:
      privateKeyId: null
      algorithm: Aes
      creationSource: Cmp
      type: Symmetric
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:33.535391+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:33.335389+00:00
    disabled_for: []
    revision: 1
  - kind: KMIP
    id: dd84f39e71545a137a1d5006
    name: shop-kmip-k8s-ji7nblepgcagsysj
    parent:
      $resource: e8e5216afcbd04c340212ef7
    owner: aruba-local
    created: 2027-01-05 17:14:33.336520+00:00
    region: ITBG-Bergamo
    state: CertificateAvailable
    since: 2027-01-05 17:14:34.136543+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:33.336541+00:00
    disabled_for: []
    revision: 1
    hidden:
      serial: ce164dba0ff18e0242af9fc385776e9a
  - kind: VPCPeering
    id: ea7e9d498c778ea6eb2083e6
    name: shop-peering
    parent:
      $resource: 5487ce1eaf19922ad9b8a714
    owner: aruba-local
    created: 2027-01-05 17:14:33.459833+00:00
    properties:
      linkedResources: []
      remoteVpc: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/19c78df48f4ff31e78de5857}
    tags:
    - shop
    - k8s-yqho5tdwlyssgznd
    state: Active
    since: 2027-01-05 17:14:33.859879+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:33.459877+00:00
    disabled_for: []
    revision: 1
    hidden:
      own: [{$resource: b83e90ec17e0aa3c03983ca8}]
  - kind: VPCPeering
    id: b83e90ec17e0aa3c03983ca8
    name: shop-peering
    parent:
      $resource: 19c78df48f4ff31e78de5857
    owner: aruba-local
    created: 2027-01-05 17:14:33.459854+00:00
    properties:
      linkedResources: []
      remoteVpc: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5487ce1eaf19922ad9b8a714}
    state: Active
    since: 2027-01-05 17:14:33.859879+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:33.459860+00:00
    disabled_for: []
    revision: 1
    hidden:
      own: [{$resource: ea7e9d498c778ea6eb2083e6}]
      mirror: true
  - kind: Subnet
    id: b5d32b1666194cb1d71037d1
    name: shop-front
    parent:
      $resource: 5487ce1eaf19922ad9b8a714
    owner: aruba-local
    created: 2027-01-05 17:14:33.534524+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 10.20.1.0/24, gateway: 10.20.1.1}
      dhcp: {enabled: true, range: {start: 10.20.1.10, count: 100, last: 10.20.1.109}, routes: [{address: 10.20.1.128/25, gateway: 10.20.1.2}], dns: [10.20.1.53]}
    tags:
    - shop
    - k8s-gbakqgg2eobt5nyi
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:33.934548+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:33.534546+00:00
    disabled_for: []
    revision: 1
    links:
      72ae22448b0163c1cd9d2b7d: {$resource: 72ae22448b0163c1cd9d2b7d}
      4a84eb038d1fd9b74d2b9deb: {$resource: 4a84eb038d1fd9b74d2b9deb}
      8c25166a1ff39849b4e1357d: {$resource: 8c25166a1ff39849b4e1357d}
      f6be1f723405095c8a5006c1: {$resource: f6be1f723405095c8a5006c1}
      8c1745a79a6a5f92cca74147: {$resource: 8c1745a79a6a5f92cca74147}
      09e469e6ec62b2c82648ee38: {$resource: 09e469e6ec62b2c82648ee38}
    hidden:
      leases: 3
  - kind: Subnet
    id: ab0c1681c8f8e3d0d3290a4c
    name: shop-tools
    parent:
      $resource: 19c78df48f4ff31e78de5857
    owner: aruba-local
    created: 2027-01-05 17:14:33.535005+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 10.30.1.0/24, gateway: 10.30.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 10.30.1.10, count: 245, last: 10.30.1.254}}
    tags:
    - k8s-thsjpdhz3wjia6qh
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:33.935020+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:33.535019+00:00
    disabled_for: []
    revision: 1
    links:
      8c25166a1ff39849b4e1357d: {$resource: 8c25166a1ff39849b4e1357d}
  - kind: SecurityGroup
    id: 9ca5499d004ae545a0116be5
    name: shop-web
    parent:
      $resource: 5487ce1eaf19922ad9b8a714
    owner: aruba-local
    created: 2027-01-05 17:14:33.590555+00:00
    properties:
      default: false
    tags:
    - shop
    - k8s-psvdq36ftlt52uaj
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:33.990584+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:33.590582+00:00
    disabled_for: []
    revision: 1
    links:
      4a84eb038d1fd9b74d2b9deb: {$resource: 4a84eb038d1fd9b74d2b9deb}
      f6be1f723405095c8a5006c1: {$resource: f6be1f723405095c8a5006c1}
      09e469e6ec62b2c82648ee38: {$resource: 09e469e6ec62b2c82648ee38}
  - kind: VPNTunnel
    id: de1b372ad3fbf47a7e5b1e7f
    name: shop-office
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:33.780618+00:00
    properties:
      vpnType: Site-To-Site
      vpnClientProtocol: ikev2
      vpnClientSettings: {peerClientPublicIp: 203.0.113.1, ike: {lifetime: 86400, dpdInterval: 30, dpdTimeout: 120, encryption: aes256, hash: sha256, dhGroup: '19', dpdAction: restart}, esp: {lifetime: 3600, encryption: aes256, hash: sha256, pfs: dh-group19}, psk: {cloudSite: cloud, onPremSite: office}}
      billingPlan: {billingPeriod: Hour}
    tags:
    - shop
    - k8s-dhgit53yxpx6fffc
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:34.580837+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:33.780836+00:00
    disabled_for: []
    revision: 1
    links:
      5487ce1eaf19922ad9b8a714: {$resource: 5487ce1eaf19922ad9b8a714}
      19488dec4f65d4d9259f4329: {$resource: 19488dec4f65d4d9259f4329}
      baf3897a3e70f16a55485822: {$resource: baf3897a3e70f16a55485822}
    hidden:
      vpc: {$resource: 5487ce1eaf19922ad9b8a714}
      address: {$resource: 19488dec4f65d4d9259f4329}
      own: [{$resource: baf3897a3e70f16a55485822}]
      key: Canary-1-word
  - kind: Subnet
    id: baf3897a3e70f16a55485822
    name: k8s-dhgit53yxpx6fffc
    parent:
      $resource: 5487ce1eaf19922ad9b8a714
    owner: aruba-local
    created: 2027-01-05 17:14:33.780772+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 10.20.255.0/24, gateway: 10.20.255.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 10.20.255.10, count: 245, last: 10.20.255.254}}
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:34.180794+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:33.780792+00:00
    disabled_for: []
    revision: 1
    links:
      de1b372ad3fbf47a7e5b1e7f: {$resource: de1b372ad3fbf47a7e5b1e7f}
  - kind: VolumeRestore
    id: ded733e8b421eaeb534097ca
    name: shop-volumerestore
    parent:
      $resource: 50f244556f25e2a25a921187
    owner: aruba-local
    created: 2027-01-05 17:14:34.078496+00:00
    tags:
    - shop
    - k8s-jivzw4i6l3f4uxb5
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:34.678530+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:34.078528+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: cca5a5a19e4d6e3c1846d424}
  - kind: SecurityRule
    id: eac1c14f30e9c5cc101fbccc
    name: shop-https-in
    parent:
      $resource: 9ca5499d004ae545a0116be5
    owner: aruba-local
    created: 2027-01-05 17:14:34.570360+00:00
    properties:
      direction: Ingress
      protocol: TCP
      port: '443'
      target: {kind: IP, value: 0.0.0.0/0}
    tags: []
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:34.770385+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:34.570383+00:00
    disabled_for: []
    revision: 1
    hidden:
      dropped_tags: [k8s-6ru5i5gbvdnvyppa]
  - kind: SecurityRule
    id: 3d15eef738c1962e9148624f
    name: shop-securityrule
    parent:
      $resource: 9ca5499d004ae545a0116be5
    owner: aruba-local
    created: 2027-01-05 17:14:34.586252+00:00
    properties:
      direction: Ingress
      protocol: TCP
      port: 8000-8100
      target: {kind: IP, value: 10.20.0.0/16}
    tags: []
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:34.786282+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:34.586279+00:00
    disabled_for: []
    revision: 1
    hidden:
      dropped_tags: [shop, k8s-vtrmcpluucjibwun]
  - kind: SecurityRule
    id: 247a8333f7b0b7d2cda8056c
    name: shop-traffic-out
    parent:
      $resource: 9ca5499d004ae545a0116be5
    owner: aruba-local
    created: 2027-01-05 17:14:34.586817+00:00
    properties:
      direction: Egress
      protocol: ANY
      port: null
      target: {kind: IP, value: 0.0.0.0/0}
    tags: []
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:34.786833+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:34.586832+00:00
    disabled_for: []
    revision: 1
    hidden:
      dropped_tags: [k8s-lni45lsm34apeo3v]
  - kind: KaaS
    id: 72ae22448b0163c1cd9d2b7d
    name: shop-kaas
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:34.618342+00:00
    properties:
      preset: false
      kubernetesVersion: {value: 1.33.2}
      nodePools: [{name: main, nodes: 2, autoscaling: false, creationDate: '2027-01-05T17:14:34.618198Z', instance: {name: K2A4, cpu: '2', ram: '4'}, dataCenter: {name: ITBG-1}, minCount: null, maxCount: null}, {name: jobs, nodes: 2, autoscaling: true, creationDate: '2027-01-05T17:14:34.618211Z', instance: {name: K2A4, cpu: '2', ram: '4'}, dataCenter: {name: ITBG-2}, minCount: 1, maxCount: 5}]
      podcidr: {address: 10.244.0.0/16}
      ha: true
      managementIp: 203.0.113.5
      storage: {maxCumulativeVolumeSize: 200}
      billingPlan: {billingPeriod: Hour}
      apiServerAccessProfile: {authorizedIpRanges: [203.0.113.0/24], enablePrivateCluster: false}
    tags:
    - shop
    - k8s-7gfpabkxwsqcx4ki
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:35.418515+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:34.618514+00:00
    disabled_for: []
    revision: 1
    links:
      5487ce1eaf19922ad9b8a714: {$resource: 5487ce1eaf19922ad9b8a714}
      b5d32b1666194cb1d71037d1: {$resource: b5d32b1666194cb1d71037d1}
      fe43c49e149818d11759edc3: {$resource: fe43c49e149818d11759edc3}
      820865d6e005b86051ef1922: {$resource: 820865d6e005b86051ef1922}
    hidden:
      vpc: {$resource: 5487ce1eaf19922ad9b8a714}
      subnet: {$resource: b5d32b1666194cb1d71037d1}
      own: [{$resource: fe43c49e149818d11759edc3}, {$resource: 820865d6e005b86051ef1922}]
      kubeconfig: null
      token: 1beb37117d41e602eece328bff7b118e
  - kind: Subnet
    id: fe43c49e149818d11759edc3
    name: k8s-7gfpabkxwsqcx4ki
    parent:
      $resource: 5487ce1eaf19922ad9b8a714
    owner: aruba-local
    created: 2027-01-05 17:14:34.618432+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 172.16.0.0/24, gateway: 172.16.0.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 172.16.0.10, count: 245, last: 172.16.0.254}}
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:35.018450+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:34.618449+00:00
    disabled_for: []
    revision: 1
    links:
      72ae22448b0163c1cd9d2b7d: {$resource: 72ae22448b0163c1cd9d2b7d}
  - kind: SecurityGroup
    id: 820865d6e005b86051ef1922
    name: k8s-7gfpabkxwsqcx4ki
    parent:
      $resource: 5487ce1eaf19922ad9b8a714
    owner: aruba-local
    created: 2027-01-05 17:14:34.618475+00:00
    properties:
      default: false
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:35.018487+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:34.618486+00:00
    disabled_for: []
    revision: 1
    links:
      72ae22448b0163c1cd9d2b7d: {$resource: 72ae22448b0163c1cd9d2b7d}
  - kind: CloudServer
    id: 4a84eb038d1fd9b74d2b9deb
    name: shop-cloudserver
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:34.646289+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO2A4
    tags:
    - shop
    - k8s-ubebjbagvvxrwuvu
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:36.047465+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:14:35.647463+00:00
    disabled_for: []
    revision: 1
    links:
      5487ce1eaf19922ad9b8a714: {$resource: 5487ce1eaf19922ad9b8a714}
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
      b5d32b1666194cb1d71037d1: {$resource: b5d32b1666194cb1d71037d1}
      9ca5499d004ae545a0116be5: {$resource: 9ca5499d004ae545a0116be5}
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
      b4862b21fb97d43588561712: {$resource: b4862b21fb97d43588561712}
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
    hidden:
      vpc: {$resource: 5487ce1eaf19922ad9b8a714}
      boot: {$resource: 23a7711a8133287637ebdcd9}
      key: {$resource: 5ba91faf7a024204f7c1bd87}
      interfaces: [{subnet: {$resource: b5d32b1666194cb1d71037d1}, mac: 'fa:16:3e:00:00:01', ip: 10.20.1.10}]
      userData: I2Nsb3VkLWNvbmZpZwpwYWNrYWdlczogW25naW54XQo=
      halts: false
  - kind: VPCPeeringRoute
    id: 8c25166a1ff39849b4e1357d
    name: shop-vpcpeeringroute
    parent:
      $resource: ea7e9d498c778ea6eb2083e6
    owner: aruba-local
    created: 2027-01-05 17:14:34.727300+00:00
    properties:
      linkedResources: []
      localNetworkAddress: 10.20.1.0/24
      remoteNetworkAddress: 10.30.1.0/24
      billingPlan: {billingPeriod: Hour}
    tags:
    - shop
    - k8s-bgsdxj46ncqpjbun
    state: Active
    since: 2027-01-05 17:14:34.927366+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:34.727365+00:00
    disabled_for: []
    revision: 1
    links:
      b5d32b1666194cb1d71037d1: {$resource: b5d32b1666194cb1d71037d1}
      ab0c1681c8f8e3d0d3290a4c: {$resource: ab0c1681c8f8e3d0d3290a4c}
    hidden:
      own: [{$resource: ec188efbd080e66e552f233a}]
  - kind: VPCPeeringRoute
    id: ec188efbd080e66e552f233a
    name: shop-vpcpeeringroute
    parent:
      $resource: b83e90ec17e0aa3c03983ca8
    owner: aruba-local
    created: 2027-01-05 17:14:34.727335+00:00
    properties:
      linkedResources: []
      localNetworkAddress: 10.30.1.0/24
      remoteNetworkAddress: 10.20.1.0/24
      billingPlan: {billingPeriod: Hour}
    state: Active
    since: 2027-01-05 17:14:34.927366+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:34.727342+00:00
    disabled_for: []
    revision: 1
    hidden:
      own: [{$resource: 8c25166a1ff39849b4e1357d}]
      mirror: true
  - kind: DBaaS
    id: f6be1f723405095c8a5006c1
    name: shop-dbaas
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:34.758630+00:00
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
    - k8s-e2xa245xhvpopx6j
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:39.005129+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:14:38.105127+00:00
    disabled_for: []
    revision: 1
    links:
      5487ce1eaf19922ad9b8a714: {$resource: 5487ce1eaf19922ad9b8a714}
      b5d32b1666194cb1d71037d1: {$resource: b5d32b1666194cb1d71037d1}
      9ca5499d004ae545a0116be5: {$resource: 9ca5499d004ae545a0116be5}
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
    hidden:
      network: {vpc: {$resource: 5487ce1eaf19922ad9b8a714}, subnet: {$resource: b5d32b1666194cb1d71037d1}, securityGroup: {$resource: 9ca5499d004ae545a0116be5}, elasticIp: {$resource: e61a441c12e0c8b2bad640fb}}
      ready: 2027-01-05 17:14:35.558742+00:00
  - kind: VPNRoute
    id: 8c1745a79a6a5f92cca74147
    name: shop-vpnroute
    parent:
      $resource: de1b372ad3fbf47a7e5b1e7f
    owner: aruba-local
    created: 2027-01-05 17:14:35.020596+00:00
    properties:
      onPremSubnet: 192.168.129.0/24
    tags:
    - shop
    - k8s-wjjv7x3u6g5mizy7
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:35.220643+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:35.020641+00:00
    disabled_for: []
    revision: 1
    links:
      b5d32b1666194cb1d71037d1: {$resource: b5d32b1666194cb1d71037d1}
    hidden:
      subnet: {$resource: b5d32b1666194cb1d71037d1}
  - kind: DBaaSDatabase
    id: 2fcd81b5d24bace4307bf326
    name: scratch
    parent:
      $resource: f6be1f723405095c8a5006c1
    owner: aruba-local
    created: 2027-01-05 17:14:35.987648+00:00
    state: Active
    since: 2027-01-05 17:14:35.987652+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
    hidden:
      data: 2fcd81b5d24bace4307bf326
  - kind: DBaaSDatabase
    id: fb3675b89cdeb3e60870e15c
    name: shop
    parent:
      $resource: f6be1f723405095c8a5006c1
    owner: aruba-local
    created: 2027-01-05 17:14:35.987937+00:00
    state: Active
    since: 2027-01-05 17:14:35.987940+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
  - kind: DBaaSUser
    id: e07405eb215663abc1f254b8
    name: shop
    parent:
      $resource: f6be1f723405095c8a5006c1
    owner: aruba-local
    created: 2027-01-05 17:14:36.022716+00:00
    state: Active
    since: 2027-01-05 17:14:36.022720+00:00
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
    id: 09e469e6ec62b2c82648ee38
    name: shop-containerregistry
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:36.743745+00:00
    properties:
      preset: false
      billingPlan: {billingPeriod: Hour}
      adminUser: {username: keeper}
      size: Small
    tags:
    - shop
    - k8s-nk5mdfeclfze4x7z
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:37.543814+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:36.743813+00:00
    disabled_for: []
    revision: 1
    links:
      5487ce1eaf19922ad9b8a714: {$resource: 5487ce1eaf19922ad9b8a714}
      b5d32b1666194cb1d71037d1: {$resource: b5d32b1666194cb1d71037d1}
      9ca5499d004ae545a0116be5: {$resource: 9ca5499d004ae545a0116be5}
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
    hidden:
      uses: {vpc: {$resource: 5487ce1eaf19922ad9b8a714}, subnet: {$resource: b5d32b1666194cb1d71037d1}, securityGroup: {$resource: 9ca5499d004ae545a0116be5}, publicIp: {$resource: e6f4590b9a164106cf6a659e}, blockStorage: {$resource: c17c627923c6612f48268673}}
      info: {version: 2.12.2, fqdn: 09e469e6ec62b2c82648ee38.registry.invalid, publicBaseUrl: 'https://09e469e6ec62b2c82648ee38.registry.invalid', privateBaseUrl: 'https://10.20.1.12'}
  - kind: ScheduledJob
    id: e5eeac76148b2758d7ab7928
    name: shop-scheduledjob
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:36.961911+00:00
    properties:
      enabled: true
      scheduleJobType: Recurring
      scheduleAt: null
      executeUntil: '2099-12-31T00:00:00+00:00'
      cron: 0 20 * * *
      steps: [{name: power, httpVerb: POST, body: null, resourceUri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers/4a84eb038d1fd9b74d2b9deb, actionUri: /poweroff}]
      nextExecution: '2027-01-05T20:00:00+00:00'
      deactiveReason: None
    tags:
    - shop
    - k8s-en5hecxlwx6lwo6y
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:37.161937+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:36.961936+00:00
    disabled_for: []
    revision: 1
    hidden:
      server: {$resource: 4a84eb038d1fd9b74d2b9deb}
      schedule: {enabled: true, scheduleJobType: Recurring, scheduleAt: null, executeUntil: '2099-12-31T00:00:00+00:00', cron: 0 20 * * *, steps: [{name: power, httpVerb: POST, body: null, resourceUri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers/4a84eb038d1fd9b74d2b9deb, actionUri: /poweroff}], nextExecution: null, deactiveReason: None}
      power: Active
  - kind: DBaaSBackup
    id: 864a7a50b48d73f1d67e55fd
    name: shop-scratch
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:37.041003+00:00
    properties:
      dataCenter: ITBG-1
      billingPlan: {billingPeriod: Hour}
      dbaas: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/f6be1f723405095c8a5006c1, name: shop-dbaas}
      database: {name: scratch}
      linkedResources: []
      storage: {size: 139}
    tags:
    - k8s-p3go3xt2qsgxrhab
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:37.441055+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:37.041054+00:00
    disabled_for: []
    revision: 1
    overrides:
      name: mysql_scratch_20270105171437
    hidden:
      service: {$resource: f6be1f723405095c8a5006c1}
      data: 2fcd81b5d24bace4307bf326
  - kind: DBaaSBackup
    id: cfc6e62585940927468ff53d
    name: shop-dbaasbackup
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:37.042005+00:00
    properties:
      dataCenter: ITBG-1
      billingPlan: {billingPeriod: Hour}
      dbaas: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/f6be1f723405095c8a5006c1, name: shop-dbaas}
      database: {name: shop}
      linkedResources: []
      storage: {size: 136}
    tags:
    - shop
    - k8s-oktgrrk34pfecqel
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:37.442044+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:37.042043+00:00
    disabled_for: []
    revision: 1
    overrides:
      name: mysql_shop_20270105171437
    hidden:
      service: {$resource: f6be1f723405095c8a5006c1}
      data: fb3675b89cdeb3e60870e15c
  - kind: DBaaSGrant
    id: 37176e84d977e9933c49d76f
    name: shop
    parent:
      $resource: fb3675b89cdeb3e60870e15c
    owner: aruba-local
    created: 2027-01-05 17:14:37.042731+00:00
    state: Active
    since: 2027-01-05 17:14:37.042734+00:00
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
