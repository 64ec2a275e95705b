# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:18:07.498807+00:00
objects:
  backups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Backup
    metadata:
      name: shop-backup
      namespace: default
      uid: 4a9b774e-c94e-4623-89f2-77d90330c0dd
      creationTimestamp: '2027-01-05T17:17:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:retentionDays': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-backups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-yesdxqpe-b9268fe9-a39b-4dcd-8bc3-04653d139627': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '437'
      finalizers: [metacontroller.io/compositecontroller-backups.arubacloud.com]
      labels: {arubacloud.com/uses-yesdxqpe-b9268fe9-a39b-4dcd-8bc3-04653d139627: 'true', arubacloud.com/owner-project: da46fa7b-7098-499e-a86f-a7af2887abd4}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"da46fa7b-7098-499e-a86f-a7af2887abd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:43.388Z 4a9b774e-c94e-4623-89f2-77d90330c0dd', arubacloud.com/resource-tenant: ARU-000001 4a9b774e-c94e-4623-89f2-77d90330c0dd, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c 4a9b774e-c94e-4623-89f2-77d90330c0dd', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/backups 4a9b774e-c94e-4623-89f2-77d90330c0dd, arubacloud.com/resource-account: 654c2dacc8d7 4a9b774e-c94e-4623-89f2-77d90330c0dd, arubacloud.com/created-id: 8c778ea6eb2083e6ce164dba 4a9b774e-c94e-4623-89f2-77d90330c0dd}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:35Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 8c778ea6eb2083e6ce164dba
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, volumeReference default/shop-web1-data 19c78df48f4ff31e78de5857]
      appliedSpec: 0ba576cbc93a
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
      volumeName: shop-web1-data
      expiryTime: '2027-02-04T17:17:43Z'
      volumeID: 19c78df48f4ff31e78de5857
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-registry-data
      namespace: default
      uid: f0ed0745-38a1-4f01-b9d8-0e223461eada
      creationTimestamp: '2027-01-05T17:17:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '565'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"da46fa7b-7098-499e-a86f-a7af2887abd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:41.291Z f0ed0745-38a1-4f01-b9d8-0e223461eada', arubacloud.com/resource-tenant: ARU-000001 f0ed0745-38a1-4f01-b9d8-0e223461eada, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c f0ed0745-38a1-4f01-b9d8-0e223461eada', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages f0ed0745-38a1-4f01-b9d8-0e223461eada, arubacloud.com/resource-account: 654c2dacc8d7 f0ed0745-38a1-4f01-b9d8-0e223461eada, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 f0ed0745-38a1-4f01-b9d8-0e223461eada, arubacloud.com/used-by: ContainerRegistry default/shop-containerregistry}
      labels: {arubacloud.com/owner-project: da46fa7b-7098-499e-a86f-a7af2887abd4}
    spec:
      sizeGB: 20
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      zone: ITBG-1
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:40Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:35Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 5a74ff756b4a
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Used
      sizeGB: 20
      usedBy: default/shop-containerregistry
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-scratch
      annotations: {arubacloud.com/allow-restore: shop-volumerestore, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"da46fa7b-7098-499e-a86f-a7af2887abd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:41.293Z 3ca1d347-bf11-4bbd-b3ea-d422e7d95597', arubacloud.com/resource-tenant: ARU-000001 3ca1d347-bf11-4bbd-b3ea-d422e7d95597, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c 3ca1d347-bf11-4bbd-b3ea-d422e7d95597', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 3ca1d347-bf11-4bbd-b3ea-d422e7d95597, arubacloud.com/resource-account: 654c2dacc8d7 3ca1d347-bf11-4bbd-b3ea-d422e7d95597, arubacloud.com/created-id: e87a1613e443df789558867f 3ca1d347-bf11-4bbd-b3ea-d422e7d95597, arubacloud.com/overwritten-by: default/shop-volumerestore 6bf11248-13f4-49ca-98d4-3dd7a4268154}
      namespace: default
      uid: 3ca1d347-bf11-4bbd-b3ea-d422e7d95597
      creationTimestamp: '2027-01-05T17:17:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/allow-restore': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:42Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/overwritten-by': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '480'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      labels: {arubacloud.com/owner-project: da46fa7b-7098-499e-a86f-a7af2887abd4}
    spec:
      sizeGB: 20
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      zone: ITBG-1
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:40Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:35Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 5a74ff756b4a
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: NotUsed
      sizeGB: 20
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-web1-boot
      namespace: default
      uid: 973a713c-6688-4d59-a5d0-8a1b382a3bb3
      creationTimestamp: '2027-01-05T17:17:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '536'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"da46fa7b-7098-499e-a86f-a7af2887abd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:41.430Z 973a713c-6688-4d59-a5d0-8a1b382a3bb3', arubacloud.com/resource-tenant: ARU-000001 973a713c-6688-4d59-a5d0-8a1b382a3bb3, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c 973a713c-6688-4d59-a5d0-8a1b382a3bb3', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 973a713c-6688-4d59-a5d0-8a1b382a3bb3, arubacloud.com/resource-account: 654c2dacc8d7 973a713c-6688-4d59-a5d0-8a1b382a3bb3, arubacloud.com/created-id: e8e5216afcbd04c340212ef7 973a713c-6688-4d59-a5d0-8a1b382a3bb3, arubacloud.com/used-by: CloudServer default/shop-cloudserver}
      labels: {arubacloud.com/owner-project: da46fa7b-7098-499e-a86f-a7af2887abd4}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:40Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:43Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:43Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:43Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:35Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e8e5216afcbd04c340212ef7
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: b68c4ef4caaf
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Used
      sizeGB: 40
      usedBy: default/shop-cloudserver
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-web1-data
      namespace: default
      uid: b9268fe9-a39b-4dcd-8bc3-04653d139627
      creationTimestamp: '2027-01-05T17:17:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '549'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"da46fa7b-7098-499e-a86f-a7af2887abd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:41.889Z b9268fe9-a39b-4dcd-8bc3-04653d139627', arubacloud.com/resource-tenant: ARU-000001 b9268fe9-a39b-4dcd-8bc3-04653d139627, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c b9268fe9-a39b-4dcd-8bc3-04653d139627', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages b9268fe9-a39b-4dcd-8bc3-04653d139627, arubacloud.com/resource-account: 654c2dacc8d7 b9268fe9-a39b-4dcd-8bc3-04653d139627, arubacloud.com/created-id: 19c78df48f4ff31e78de5857 b9268fe9-a39b-4dcd-8bc3-04653d139627, arubacloud.com/used-by: CloudServer default/shop-cloudserver}
      labels: {arubacloud.com/owner-project: da46fa7b-7098-499e-a86f-a7af2887abd4}
    spec:
      sizeGB: 20
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      zone: ITBG-1
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:40Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:35Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 19c78df48f4ff31e78de5857
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 5a74ff756b4a
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Used
      sizeGB: 20
      usedBy: default/shop-cloudserver
  cloudservers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: CloudServer
    metadata:
      name: shop-cloudserver
      namespace: default
      uid: afcc6d0b-4d78-4c72-aa9c-6fc6a57fc221
      creationTimestamp: '2027-01-05T17:17:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:bootVolumeReference': {'f:name': {}}, 'f:dataVolumeReferences': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:flavorName': {}, 'f:keyPairReference': {'f:name': {}}, 'f:region': {}, 'f:resizePolicy': {}, 'f:securityGroupReferences': {}, 'f:subnetReferences': {}, 'f:tags': {}, 'f:tenant': {}, 'f:userData': {}, 'f:vpcReference': {'f:name': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-cloudservers.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/attachments': {}, 'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-aknmbiug-319a5f35-0731-49e3-818f-c2041d7421b9': {}, 'f:arubacloud.com/uses-amcgcmza-31e6b40c-8048-4717-8b8b-78aa29f34126': {}, 'f:arubacloud.com/uses-bybeoasz-973a713c-6688-4d59-a5d0-8a1b382a3bb3': {}, 'f:arubacloud.com/uses-crsydarl-0ec4bb7e-bf7b-4c99-8339-6bde2e72b394': {}, 'f:arubacloud.com/uses-pewgkjke-c0e84100-dcea-4bd4-bb0e-87fa2c2b714e': {}, 'f:arubacloud.com/uses-vojihhfb-81f4993b-f7a2-4898-8b85-93925fc8e675': {}, 'f:arubacloud.com/uses-yesdxqpe-b9268fe9-a39b-4dcd-8bc3-04653d139627': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '539'
      finalizers: [metacontroller.io/compositecontroller-cloudservers.arubacloud.com]
      labels: {arubacloud.com/uses-bybeoasz-973a713c-6688-4d59-a5d0-8a1b382a3bb3: 'true', arubacloud.com/uses-yesdxqpe-b9268fe9-a39b-4dcd-8bc3-04653d139627: 'true', arubacloud.com/uses-aknmbiug-319a5f35-0731-49e3-818f-c2041d7421b9: 'true', arubacloud.com/uses-crsydarl-0ec4bb7e-bf7b-4c99-8339-6bde2e72b394: 'true', arubacloud.com/uses-pewgkjke-c0e84100-dcea-4bd4-bb0e-87fa2c2b714e: 'true', arubacloud.com/uses-vojihhfb-81f4993b-f7a2-4898-8b85-93925fc8e675: 'true', arubacloud.com/uses-amcgcmza-31e6b40c-8048-4717-8b8b-78aa29f34126: 'true', arubacloud.com/owner-project: da46fa7b-7098-499e-a86f-a7af2887abd4}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"da46fa7b-7098-499e-a86f-a7af2887abd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:45.105Z afcc6d0b-4d78-4c72-aa9c-6fc6a57fc221', arubacloud.com/resource-tenant: ARU-000001 afcc6d0b-4d78-4c72-aa9c-6fc6a57fc221, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c afcc6d0b-4d78-4c72-aa9c-6fc6a57fc221', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers afcc6d0b-4d78-4c72-aa9c-6fc6a57fc221, arubacloud.com/resource-account: 654c2dacc8d7 afcc6d0b-4d78-4c72-aa9c-6fc6a57fc221, arubacloud.com/attachments: '{"dataVolumeReferences":["19c78df48f4ff31e78de5857"],"elasticIPReference":["c17c627923c6612f48268673"],"securityGroupReferences":["50f244556f25e2a25a921187"],"subnetReferences":["e9bb17bca3f2c9bf9c6316b9"]} afcc6d0b-4d78-4c72-aa9c-6fc6a57fc221', arubacloud.com/created-id: ded733e8b421eaeb534097ca afcc6d0b-4d78-4c72-aa9c-6fc6a57fc221}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      zone: ITBG-1
      tags: [shop]
      flavorName: CSO2A4
      resizePolicy: Refuse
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:47Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:47Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:47Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:35Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      flavorName: CSO2A4
      resourceID: ded733e8b421eaeb534097ca
      origin: Created
      boundReferences: [bootVolumeReference default/shop-web1-boot e8e5216afcbd04c340212ef7, keyPairReference default/ops-laptop e61a441c12e0c8b2bad640fb, projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-net e6f4590b9a164106cf6a659e]
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
      publicIP: 203.0.113.2
      vpcID: e6f4590b9a164106cf6a659e
      subnetIDs: [e9bb17bca3f2c9bf9c6316b9]
      securityGroupIDs: [50f244556f25e2a25a921187]
      keyPairID: e61a441c12e0c8b2bad640fb
      bootVolumeID: e8e5216afcbd04c340212ef7
      elasticIPID: c17c627923c6612f48268673
      volumeIDs: [e8e5216afcbd04c340212ef7, 19c78df48f4ff31e78de5857]
      appliedSpec: 875425f930b8
      dataVolumeIDs: [19c78df48f4ff31e78de5857]
  containerregistries.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ContainerRegistry
    metadata:
      name: shop-containerregistry
      namespace: default
      uid: c928afac-5fb2-4af5-ab02-24fa6d0aa214
      creationTimestamp: '2027-01-05T17:17:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:adminUsername': {}, 'f:billingPeriod': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:size': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-containerregistries.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-amcgcmza-31e6b40c-8048-4717-8b8b-78aa29f34126': {}, 'f:arubacloud.com/uses-axgmwkkp-2ab5b9df-bfc1-40ed-8f16-ac4eb56ed6c1': {}, 'f:arubacloud.com/uses-jbbdbave-f0ed0745-38a1-4f01-b9d8-0e223461eada': {}, 'f:arubacloud.com/uses-pewgkjke-c0e84100-dcea-4bd4-bb0e-87fa2c2b714e': {}, 'f:arubacloud.com/uses-vojihhfb-81f4993b-f7a2-4898-8b85-93925fc8e675': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '561'
      finalizers: [metacontroller.io/compositecontroller-containerregistries.arubacloud.com]
      labels: {arubacloud.com/uses-jbbdbave-f0ed0745-38a1-4f01-b9d8-0e223461eada: 'true', arubacloud.com/uses-axgmwkkp-2ab5b9df-bfc1-40ed-8f16-ac4eb56ed6c1: 'true', arubacloud.com/uses-pewgkjke-c0e84100-dcea-4bd4-bb0e-87fa2c2b714e: 'true', arubacloud.com/uses-vojihhfb-81f4993b-f7a2-4898-8b85-93925fc8e675: 'true', arubacloud.com/uses-amcgcmza-31e6b40c-8048-4717-8b8b-78aa29f34126: 'true', arubacloud.com/owner-project: da46fa7b-7098-499e-a86f-a7af2887abd4}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"da46fa7b-7098-499e-a86f-a7af2887abd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:47.354Z c928afac-5fb2-4af5-ab02-24fa6d0aa214', arubacloud.com/resource-tenant: ARU-000001 c928afac-5fb2-4af5-ab02-24fa6d0aa214, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c c928afac-5fb2-4af5-ab02-24fa6d0aa214', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Container/registries c928afac-5fb2-4af5-ab02-24fa6d0aa214, arubacloud.com/resource-account: 654c2dacc8d7 c928afac-5fb2-4af5-ab02-24fa6d0aa214, arubacloud.com/created-id: 71eacd0549a3e80e966e1277 c928afac-5fb2-4af5-ab02-24fa6d0aa214}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:35Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 71eacd0549a3e80e966e1277
      origin: Created
      boundReferences: [elasticIPReference default/shop-registry-ip 23a7711a8133287637ebdcd9, projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web 50f244556f25e2a25a921187, subnetReference default/shop-front e9bb17bca3f2c9bf9c6316b9, volumeReference default/shop-registry-data 5ba91faf7a024204f7c1bd87, vpcReference default/shop-net e6f4590b9a164106cf6a659e]
      appliedSpec: e3c40d85d7de
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
      url: https://71eacd0549a3e80e966e1277.registry.invalid
      passwordState: Missing
      vpcID: e6f4590b9a164106cf6a659e
      subnetID: e9bb17bca3f2c9bf9c6316b9
      securityGroupID: 50f244556f25e2a25a921187
      elasticIPID: 23a7711a8133287637ebdcd9
      volumeID: 5ba91faf7a024204f7c1bd87
  dbaasbackups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSBackup
    metadata:
      name: shop-dbaasbackup
      namespace: default
      uid: bde6ffcf-8f19-471d-95e2-a954039575dd
      creationTimestamp: '2027-01-05T17:17:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:databaseReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:49Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-grskbjmi-e9518af5-8fd3-4dd5-85ad-9d9091f1d451': {}, 'f:arubacloud.com/uses-nkkjdnwa-ee2f946b-2c13-4760-aa7f-88cadff3ca35': {}}}}}]
      resourceVersion: '593'
      finalizers: [metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com]
      labels: {arubacloud.com/uses-grskbjmi-e9518af5-8fd3-4dd5-85ad-9d9091f1d451: 'true', arubacloud.com/uses-nkkjdnwa-ee2f946b-2c13-4760-aa7f-88cadff3ca35: 'true', arubacloud.com/owner-project: da46fa7b-7098-499e-a86f-a7af2887abd4}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"da46fa7b-7098-499e-a86f-a7af2887abd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:48.970Z bde6ffcf-8f19-471d-95e2-a954039575dd', arubacloud.com/resource-tenant: ARU-000001 bde6ffcf-8f19-471d-95e2-a954039575dd, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c bde6ffcf-8f19-471d-95e2-a954039575dd', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups bde6ffcf-8f19-471d-95e2-a954039575dd, arubacloud.com/resource-account: 654c2dacc8d7 bde6ffcf-8f19-471d-95e2-a954039575dd, arubacloud.com/created-id: 642bfa42aef9c00b8a64c1b9 bde6ffcf-8f19-471d-95e2-a954039575dd}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:49Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:49Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:49Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:36Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 642bfa42aef9c00b8a64c1b9
      origin: Created
      boundReferences: [databaseReference default/shop shop~bd7440bf38a0, dbaasReference default/shop-dbaas 51ef1922fe43c49e149818d1, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: fd37e46b1b5f
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
      cloudName: mysql_shop_20270105171749
      sizeBytes: 136
      databaseID: shop~bd7440bf38a0
      dbaasID: 51ef1922fe43c49e149818d1
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSBackup
    metadata:
      name: shop-scratch
      namespace: default
      uid: 12d30f89-6e00-4484-83dc-c84419935fa3
      creationTimestamp: '2027-01-05T17:17:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:databaseReference': {'f:name': {}}, 'f:region': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:49Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-grskbjmi-e9518af5-8fd3-4dd5-85ad-9d9091f1d451': {}, 'f:arubacloud.com/uses-ofjiotul-43baf17b-77e3-4560-aa8f-170b85538dc4': {}}}}}]
      resourceVersion: '592'
      finalizers: [metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com]
      labels: {arubacloud.com/uses-grskbjmi-e9518af5-8fd3-4dd5-85ad-9d9091f1d451: 'true', arubacloud.com/uses-ofjiotul-43baf17b-77e3-4560-aa8f-170b85538dc4: 'true', arubacloud.com/owner-project: da46fa7b-7098-499e-a86f-a7af2887abd4}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"da46fa7b-7098-499e-a86f-a7af2887abd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:48.969Z 12d30f89-6e00-4484-83dc-c84419935fa3', arubacloud.com/resource-tenant: ARU-000001 12d30f89-6e00-4484-83dc-c84419935fa3, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c 12d30f89-6e00-4484-83dc-c84419935fa3', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups 12d30f89-6e00-4484-83dc-c84419935fa3, arubacloud.com/resource-account: 654c2dacc8d7 12d30f89-6e00-4484-83dc-c84419935fa3, arubacloud.com/created-id: d450fe4aec4f217bb306d1a8 12d30f89-6e00-4484-83dc-c84419935fa3}
    spec:
      databaseReference: {name: shop-scratch}
      region: ITBG-Bergamo
      zone: ''
    status:
      observedGeneration: 1
      dbaasReference: {name: shop-dbaas, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:49Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:49Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:49Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:36Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: d450fe4aec4f217bb306d1a8
      origin: Created
      boundReferences: [databaseReference default/shop-scratch scratch~5a34f626eeb9, dbaasReference default/shop-dbaas 51ef1922fe43c49e149818d1, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 1ed26a27e713
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
      cloudName: mysql_scratch_20270105171749
      sizeBytes: 139
      databaseID: scratch~5a34f626eeb9
      dbaasID: 51ef1922fe43c49e149818d1
  dbaasdatabases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSDatabase
    metadata:
      name: shop-scratch
      annotations: {arubacloud.com/allow-restore: shop-dbaasrestore, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop-dbaas","uid":"e9518af5-8fd3-4dd5-85ad-9d9091f1d451","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:47.487Z 43baf17b-77e3-4560-aa8f-170b85538dc4', arubacloud.com/resource-tenant: ARU-000001 43baf17b-77e3-4560-aa8f-170b85538dc4, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c 43baf17b-77e3-4560-aa8f-170b85538dc4', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/51ef1922fe43c49e149818d1/databases 43baf17b-77e3-4560-aa8f-170b85538dc4, arubacloud.com/resource-account: 654c2dacc8d7 43baf17b-77e3-4560-aa8f-170b85538dc4, arubacloud.com/requested: scratch 43baf17b-77e3-4560-aa8f-170b85538dc4, arubacloud.com/created-id: scratch~5a34f626eeb9 43baf17b-77e3-4560-aa8f-170b85538dc4, arubacloud.com/overwritten-by: default/shop-dbaasrestore c411f4fb-219a-44e1-80bd-35228d206b75}
      namespace: default
      uid: 43baf17b-77e3-4560-aa8f-170b85538dc4
      creationTimestamp: '2027-01-05T17:17:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/allow-restore': {}}}, 'f:spec': {'f:dbaasReference': {'f:name': {}}, 'f:name': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/overwritten-by': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4': {}}}}}]
      resourceVersion: '600'
      finalizers: [metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com]
      labels: {arubacloud.com/owner-dbaas: e9518af5-8fd3-4dd5-85ad-9d9091f1d451, arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4: 'true'}
    spec:
      dbaasReference: {name: shop-dbaas}
      name: scratch
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:35Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: 51ef1922fe43c49e149818d1
      account: 654c2dacc8d7
      resourceID: scratch~5a34f626eeb9
      origin: Created
      boundReferences: [dbaasReference default/shop-dbaas 51ef1922fe43c49e149818d1, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: a1ef828c8919
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSDatabase
    metadata:
      name: shop
      namespace: default
      uid: ee2f946b-2c13-4760-aa7f-88cadff3ca35
      creationTimestamp: '2027-01-05T17:17:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dbaasReference': {'f:name': {}}, 'f:name': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '568'
      finalizers: [metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop-dbaas","uid":"e9518af5-8fd3-4dd5-85ad-9d9091f1d451","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:47.487Z ee2f946b-2c13-4760-aa7f-88cadff3ca35', arubacloud.com/resource-tenant: ARU-000001 ee2f946b-2c13-4760-aa7f-88cadff3ca35, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c ee2f946b-2c13-4760-aa7f-88cadff3ca35', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/51ef1922fe43c49e149818d1/databases ee2f946b-2c13-4760-aa7f-88cadff3ca35, arubacloud.com/resource-account: 654c2dacc8d7 ee2f946b-2c13-4760-aa7f-88cadff3ca35, arubacloud.com/requested: shop ee2f946b-2c13-4760-aa7f-88cadff3ca35, arubacloud.com/created-id: shop~bd7440bf38a0 ee2f946b-2c13-4760-aa7f-88cadff3ca35}
      labels: {arubacloud.com/owner-dbaas: e9518af5-8fd3-4dd5-85ad-9d9091f1d451, arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4: 'true'}
    spec:
      tenant: ARU-000001
      dbaasReference: {name: shop-dbaas}
      name: shop
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:35Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: 51ef1922fe43c49e149818d1
      account: 654c2dacc8d7
      resourceID: shop~bd7440bf38a0
      origin: Created
      boundReferences: [dbaasReference default/shop-dbaas 51ef1922fe43c49e149818d1, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 45eb53e244ad
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
  dbaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: shop-dbaas
      namespace: default
      uid: e9518af5-8fd3-4dd5-85ad-9d9091f1d451
      creationTimestamp: '2027-01-05T17:17:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:autoscaling': {'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:engine': {}, 'f:flavorName': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-amcgcmza-31e6b40c-8048-4717-8b8b-78aa29f34126': {}, 'f:arubacloud.com/uses-pewgkjke-c0e84100-dcea-4bd4-bb0e-87fa2c2b714e': {}, 'f:arubacloud.com/uses-umshcner-27b78a44-e21f-4e60-a324-f797c15176f3': {}, 'f:arubacloud.com/uses-vojihhfb-81f4993b-f7a2-4898-8b85-93925fc8e675': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '518'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      labels: {arubacloud.com/uses-umshcner-27b78a44-e21f-4e60-a324-f797c15176f3: 'true', arubacloud.com/uses-vojihhfb-81f4993b-f7a2-4898-8b85-93925fc8e675: 'true', arubacloud.com/uses-pewgkjke-c0e84100-dcea-4bd4-bb0e-87fa2c2b714e: 'true', arubacloud.com/uses-amcgcmza-31e6b40c-8048-4717-8b8b-78aa29f34126: 'true', arubacloud.com/owner-project: da46fa7b-7098-499e-a86f-a7af2887abd4}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"da46fa7b-7098-499e-a86f-a7af2887abd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:45.198Z e9518af5-8fd3-4dd5-85ad-9d9091f1d451', arubacloud.com/resource-tenant: ARU-000001 e9518af5-8fd3-4dd5-85ad-9d9091f1d451, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c e9518af5-8fd3-4dd5-85ad-9d9091f1d451', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas e9518af5-8fd3-4dd5-85ad-9d9091f1d451, arubacloud.com/resource-account: 654c2dacc8d7 e9518af5-8fd3-4dd5-85ad-9d9091f1d451, arubacloud.com/created-id: 51ef1922fe43c49e149818d1 e9518af5-8fd3-4dd5-85ad-9d9091f1d451}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:36Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 51ef1922fe43c49e149818d1
      origin: Created
      boundReferences: [elasticIPReference default/shop-db-ip 19488dec4f65d4d9259f4329, projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web 50f244556f25e2a25a921187, subnetReference default/shop-front e9bb17bca3f2c9bf9c6316b9, vpcReference default/shop-net e6f4590b9a164106cf6a659e]
      appliedSpec: dfa85c7307b3
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
      sizeGB: 40
      privateIP: 10.20.1.11
      publicIP: 203.0.113.4
      vpcID: e6f4590b9a164106cf6a659e
      subnetID: e9bb17bca3f2c9bf9c6316b9
      securityGroupID: 50f244556f25e2a25a921187
      elasticIPID: 19488dec4f65d4d9259f4329
  dbaasgrants.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSGrant
    metadata:
      name: shop-dbaasgrant
      namespace: default
      uid: 0d1ce0cd-47bd-4b72-b723-ca17e9d92f13
      creationTimestamp: '2027-01-05T17:17:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:connectionSecret': {'f:name': {}}, 'f:databaseReference': {'f:name': {}}, 'f:role': {}, 'f:tenant': {}, 'f:userReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasgrants.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:49Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaasdatabase': {}, 'f:arubacloud.com/uses-ddwaqlea-a3cc123d-d7b5-44b5-85a5-5b3506a721c1': {}, 'f:arubacloud.com/uses-grskbjmi-e9518af5-8fd3-4dd5-85ad-9d9091f1d451': {}, 'f:arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4': {}}}}}]
      resourceVersion: '596'
      finalizers: [metacontroller.io/compositecontroller-dbaasgrants.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaSDatabase","namespace":"default","name":"shop","uid":"ee2f946b-2c13-4760-aa7f-88cadff3ca35","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:49.093Z 0d1ce0cd-47bd-4b72-b723-ca17e9d92f13', arubacloud.com/resource-tenant: ARU-000001 0d1ce0cd-47bd-4b72-b723-ca17e9d92f13, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c 0d1ce0cd-47bd-4b72-b723-ca17e9d92f13', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/51ef1922fe43c49e149818d1/databases/shop~bd7440bf38a0/grants 0d1ce0cd-47bd-4b72-b723-ca17e9d92f13, arubacloud.com/resource-account: 654c2dacc8d7 0d1ce0cd-47bd-4b72-b723-ca17e9d92f13, arubacloud.com/requested: shop 0d1ce0cd-47bd-4b72-b723-ca17e9d92f13, arubacloud.com/created-id: shop~830b2ed2c36d 0d1ce0cd-47bd-4b72-b723-ca17e9d92f13}
      labels: {arubacloud.com/uses-ddwaqlea-a3cc123d-d7b5-44b5-85a5-5b3506a721c1: 'true', arubacloud.com/uses-grskbjmi-e9518af5-8fd3-4dd5-85ad-9d9091f1d451: 'true', arubacloud.com/owner-dbaasdatabase: ee2f946b-2c13-4760-aa7f-88cadff3ca35, arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:49Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:49Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:49Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:36Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: 51ef1922fe43c49e149818d1
      databaseID: shop~bd7440bf38a0
      account: 654c2dacc8d7
      resourceID: shop~830b2ed2c36d
      origin: Created
      boundReferences: [databaseReference default/shop shop~bd7440bf38a0, dbaasReference default/shop-dbaas 51ef1922fe43c49e149818d1, projectReference default/shop-prod 4da5e709d4713d60c8a70639, userReference default/shop shop~8746802551a8]
      appliedSpec: 3ca390b0386f
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      userID: shop~8746802551a8
      connection: {names: [shop-database], version: ff02e894-29ae-4fd0-be54-0bc27d63e47e/594, source: 52b9f21f-86fd-45cd-942e-cd5e815a0d64/63/password, time: '2027-01-05T17:17:49Z'}
  dbaasrestores.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSRestore
    metadata:
      name: shop-dbaasrestore
      namespace: default
      uid: c411f4fb-219a-44e1-80bd-35228d206b75
      creationTimestamp: '2027-01-05T17:17:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:backupReference': {'f:name': {}}, 'f:databaseReference': {'f:name': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasrestores.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-grskbjmi-e9518af5-8fd3-4dd5-85ad-9d9091f1d451': {}, 'f:arubacloud.com/uses-ofjiotul-43baf17b-77e3-4560-aa8f-170b85538dc4': {}, 'f:arubacloud.com/uses-xpviliyo-12d30f89-6e00-4484-83dc-c84419935fa3': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:05Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '606'
      finalizers: [metacontroller.io/compositecontroller-dbaasrestores.arubacloud.com]
      labels: {arubacloud.com/uses-grskbjmi-e9518af5-8fd3-4dd5-85ad-9d9091f1d451: 'true', arubacloud.com/uses-ofjiotul-43baf17b-77e3-4560-aa8f-170b85538dc4: 'true', arubacloud.com/uses-xpviliyo-12d30f89-6e00-4484-83dc-c84419935fa3: 'true', arubacloud.com/owner-project: da46fa7b-7098-499e-a86f-a7af2887abd4}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"da46fa7b-7098-499e-a86f-a7af2887abd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:49.963Z c411f4fb-219a-44e1-80bd-35228d206b75', arubacloud.com/resource-tenant: ARU-000001 c411f4fb-219a-44e1-80bd-35228d206b75, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c c411f4fb-219a-44e1-80bd-35228d206b75', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups c411f4fb-219a-44e1-80bd-35228d206b75, arubacloud.com/resource-account: 654c2dacc8d7 c411f4fb-219a-44e1-80bd-35228d206b75, arubacloud.com/created-id: accepted-c411f4fb-219a-44e1-80bd-35228d206b75 c411f4fb-219a-44e1-80bd-35228d206b75}
    spec:
      tenant: ARU-000001
      backupReference: {name: shop-scratch}
      databaseReference: {name: shop-scratch}
    status:
      observedGeneration: 1
      dbaasReference: {name: shop-dbaas, namespace: default}
      phase: Active
      message: 'The cloud has accepted the restore, but does not report its result: check the data, then delete this object'
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:49Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:52Z'}, {type: Provisioning, status: 'False', reason: Synchronized, message: Provisioning Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:05Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:05Z'}, {type: Ready, status: 'True', reason: Available, message: 'The cloud has accepted the restore, but does not report its result: check the data, then delete this object', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:05Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:36Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: accepted-c411f4fb-219a-44e1-80bd-35228d206b75
      origin: Created
      boundReferences: [backupReference default/shop-scratch d450fe4aec4f217bb306d1a8, databaseReference default/shop-scratch scratch~5a34f626eeb9, dbaasReference default/shop-dbaas 51ef1922fe43c49e149818d1, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      backupID: d450fe4aec4f217bb306d1a8
      databaseID: scratch~5a34f626eeb9
      dbaasID: 51ef1922fe43c49e149818d1
      appliedSpec: 44136fa355b3
      cloudState: Active
  dbaasusers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSUser
    metadata:
      name: shop
      namespace: default
      uid: a3cc123d-d7b5-44b5-85a5-5b3506a721c1
      creationTimestamp: '2027-01-05T17:17:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dbaasReference': {'f:name': {}}, 'f:passwordFrom': {'f:secretKeyRef': {'f:key': {}, 'f:name': {}}}, 'f:tenant': {}, 'f:username': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasusers.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '571'
      finalizers: [metacontroller.io/compositecontroller-dbaasusers.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop-dbaas","uid":"e9518af5-8fd3-4dd5-85ad-9d9091f1d451","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:47.697Z a3cc123d-d7b5-44b5-85a5-5b3506a721c1', arubacloud.com/resource-tenant: ARU-000001 a3cc123d-d7b5-44b5-85a5-5b3506a721c1, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c a3cc123d-d7b5-44b5-85a5-5b3506a721c1', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/51ef1922fe43c49e149818d1/users a3cc123d-d7b5-44b5-85a5-5b3506a721c1, arubacloud.com/resource-account: 654c2dacc8d7 a3cc123d-d7b5-44b5-85a5-5b3506a721c1, arubacloud.com/requested: shop a3cc123d-d7b5-44b5-85a5-5b3506a721c1, arubacloud.com/created-id: shop~8746802551a8 a3cc123d-d7b5-44b5-85a5-5b3506a721c1}
      labels: {arubacloud.com/owner-dbaas: e9518af5-8fd3-4dd5-85ad-9d9091f1d451, arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4: 'true'}
    spec:
      tenant: ARU-000001
      dbaasReference: {name: shop-dbaas}
      username: shop
      passwordFrom: {secretKeyRef: {name: shop-password, key: password}}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:36Z'}]
      seenSecret: 52b9f21f-86fd-45cd-942e-cd5e815a0d64/63/password
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: 51ef1922fe43c49e149818d1
      account: 654c2dacc8d7
      resourceID: shop~8746802551a8
      origin: Created
      boundReferences: [dbaasReference default/shop-dbaas 51ef1922fe43c49e149818d1, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      sentSecret: 52b9f21f-86fd-45cd-942e-cd5e815a0d64/63/password
      secretDigest: bd05c69e9b5f853a:4392f950ea227715bfd10c70
      appliedSpec: dc0425d44b3a
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-db-ip
      namespace: default
      uid: 27b78a44-e21f-4e60-a324-f797c15176f3
      creationTimestamp: '2027-01-05T17:17:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '528'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"da46fa7b-7098-499e-a86f-a7af2887abd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:41.373Z 27b78a44-e21f-4e60-a324-f797c15176f3', arubacloud.com/resource-tenant: ARU-000001 27b78a44-e21f-4e60-a324-f797c15176f3, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c 27b78a44-e21f-4e60-a324-f797c15176f3', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 27b78a44-e21f-4e60-a324-f797c15176f3, arubacloud.com/resource-account: 654c2dacc8d7 27b78a44-e21f-4e60-a324-f797c15176f3, arubacloud.com/created-id: 19488dec4f65d4d9259f4329 27b78a44-e21f-4e60-a324-f797c15176f3, arubacloud.com/used-by: DBaaS default/shop-dbaas}
      labels: {arubacloud.com/owner-project: da46fa7b-7098-499e-a86f-a7af2887abd4}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:40Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:36Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 19488dec4f65d4d9259f4329
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Used
      address: 203.0.113.4
      usedBy: default/shop-dbaas
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-front-ip
      namespace: default
      uid: 0ec4bb7e-bf7b-4c99-8339-6bde2e72b394
      creationTimestamp: '2027-01-05T17:17:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '537'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"da46fa7b-7098-499e-a86f-a7af2887abd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:41.373Z 0ec4bb7e-bf7b-4c99-8339-6bde2e72b394', arubacloud.com/resource-tenant: ARU-000001 0ec4bb7e-bf7b-4c99-8339-6bde2e72b394, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c 0ec4bb7e-bf7b-4c99-8339-6bde2e72b394', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 0ec4bb7e-bf7b-4c99-8339-6bde2e72b394, arubacloud.com/resource-account: 654c2dacc8d7 0ec4bb7e-bf7b-4c99-8339-6bde2e72b394, arubacloud.com/created-id: c17c627923c6612f48268673 0ec4bb7e-bf7b-4c99-8339-6bde2e72b394, arubacloud.com/used-by: CloudServer default/shop-cloudserver}
      labels: {arubacloud.com/owner-project: da46fa7b-7098-499e-a86f-a7af2887abd4}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:40Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:36Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Used
      address: 203.0.113.2
      usedBy: default/shop-cloudserver
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-registry-ip
      namespace: default
      uid: 2ab5b9df-bfc1-40ed-8f16-ac4eb56ed6c1
      creationTimestamp: '2027-01-05T17:17:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '579'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"da46fa7b-7098-499e-a86f-a7af2887abd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:41.372Z 2ab5b9df-bfc1-40ed-8f16-ac4eb56ed6c1', arubacloud.com/resource-tenant: ARU-000001 2ab5b9df-bfc1-40ed-8f16-ac4eb56ed6c1, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c 2ab5b9df-bfc1-40ed-8f16-ac4eb56ed6c1', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 2ab5b9df-bfc1-40ed-8f16-ac4eb56ed6c1, arubacloud.com/resource-account: 654c2dacc8d7 2ab5b9df-bfc1-40ed-8f16-ac4eb56ed6c1, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 2ab5b9df-bfc1-40ed-8f16-ac4eb56ed6c1, arubacloud.com/used-by: ContainerRegistry default/shop-containerregistry}
      labels: {arubacloud.com/owner-project: da46fa7b-7098-499e-a86f-a7af2887abd4}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:40Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:36Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Used
      address: 203.0.113.1
      usedBy: default/shop-containerregistry
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-vpn
      namespace: default
      uid: a45f4ad4-dbae-4057-a431-2b4817f00193
      creationTimestamp: '2027-01-05T17:17:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:45Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '468'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"da46fa7b-7098-499e-a86f-a7af2887abd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:41.373Z a45f4ad4-dbae-4057-a431-2b4817f00193', arubacloud.com/resource-tenant: ARU-000001 a45f4ad4-dbae-4057-a431-2b4817f00193, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c a45f4ad4-dbae-4057-a431-2b4817f00193', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps a45f4ad4-dbae-4057-a431-2b4817f00193, arubacloud.com/resource-account: 654c2dacc8d7 a45f4ad4-dbae-4057-a431-2b4817f00193, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 a45f4ad4-dbae-4057-a431-2b4817f00193, arubacloud.com/used-by: VPNTunnel default/shop-office}
      labels: {arubacloud.com/owner-project: da46fa7b-7098-499e-a86f-a7af2887abd4}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:40Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:36Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Used
      address: 203.0.113.3
      usedBy: default/shop-office
  kaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KaaS
    metadata:
      name: shop-kaas
      namespace: default
      uid: c54ea41c-4cf2-4f33-8fdf-6752f62855ea
      creationTimestamp: '2027-01-05T17:17:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:apiServer': {'f:allowedCIDRs': {}, 'f:private': {}}, 'f:billingPeriod': {}, 'f:connectionSecret': {'f:name': {}}, 'f:deleteLoadBalancerIPs': {}, 'f:highAvailability': {}, 'f:kubernetesVersion': {}, 'f:maxStorageGB': {}, 'f:nodeCIDR': {}, 'f:nodePools': {'k:{"name":"jobs"}': {.: {}, 'f:autoscaling': {'f:max': {}, 'f:min': {}}, 'f:flavorName': {}, 'f:name': {}, 'f:nodes': {}, 'f:zone': {}}, 'k:{"name":"main"}': {.: {}, 'f:flavorName': {}, 'f:name': {}, 'f:nodes': {}, 'f:zone': {}}}, 'f:podCIDR': {}, 'f:region': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/items-requested': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-amcgcmza-31e6b40c-8048-4717-8b8b-78aa29f34126': {}, 'f:arubacloud.com/uses-pewgkjke-c0e84100-dcea-4bd4-bb0e-87fa2c2b714e': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '523'
      finalizers: [metacontroller.io/compositecontroller-kaases.arubacloud.com]
      labels: {arubacloud.com/uses-pewgkjke-c0e84100-dcea-4bd4-bb0e-87fa2c2b714e: 'true', arubacloud.com/uses-amcgcmza-31e6b40c-8048-4717-8b8b-78aa29f34126: 'true', arubacloud.com/owner-project: da46fa7b-7098-499e-a86f-a7af2887abd4}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"da46fa7b-7098-499e-a86f-a7af2887abd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:45.107Z c54ea41c-4cf2-4f33-8fdf-6752f62855ea', arubacloud.com/resource-tenant: ARU-000001 c54ea41c-4cf2-4f33-8fdf-6752f62855ea, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c c54ea41c-4cf2-4f33-8fdf-6752f62855ea', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Container/kaas c54ea41c-4cf2-4f33-8fdf-6752f62855ea, arubacloud.com/resource-account: 654c2dacc8d7 c54ea41c-4cf2-4f33-8fdf-6752f62855ea, arubacloud.com/items-requested: '{"nodePools":{"jobs":"new@456","main":"new@456"}} c54ea41c-4cf2-4f33-8fdf-6752f62855ea', arubacloud.com/created-id: eac1c14f30e9c5cc101fbccc c54ea41c-4cf2-4f33-8fdf-6752f62855ea}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:36Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: eac1c14f30e9c5cc101fbccc
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, subnetReference default/shop-front e9bb17bca3f2c9bf9c6316b9, vpcReference default/shop-net e6f4590b9a164106cf6a659e]
      appliedSpec: a257ad1f476b
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
      kubernetesVersion: 1.33.2
      nodes: 4
      managementIP: 203.0.113.5
      vpcID: e6f4590b9a164106cf6a659e
      subnetID: e9bb17bca3f2c9bf9c6316b9
      nodePoolsMade: ['jobs 2027-01-05T17:17:45.239882Z new@456', 'main 2027-01-05T17:17:45.239869Z new@456']
      connection: {names: [shop-kubeconfig], version: b7ba694a-36b7-4296-9671-85bd9a08adc9/520, source: eac1c14f30e9c5cc101fbccc/1.33.2, time: '2027-01-05T17:17:46Z'}
  keypairs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KeyPair
    metadata:
      name: ops-laptop
      namespace: default
      uid: 319a5f35-0731-49e3-818f-c2041d7421b9
      creationTimestamp: '2027-01-05T17:17:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:value': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-keypairs.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:42Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '371'
      finalizers: [metacontroller.io/compositecontroller-keypairs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"da46fa7b-7098-499e-a86f-a7af2887abd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:41.373Z 319a5f35-0731-49e3-818f-c2041d7421b9', arubacloud.com/resource-tenant: ARU-000001 319a5f35-0731-49e3-818f-c2041d7421b9, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c 319a5f35-0731-49e3-818f-c2041d7421b9', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/keyPairs 319a5f35-0731-49e3-818f-c2041d7421b9, arubacloud.com/resource-account: 654c2dacc8d7 319a5f35-0731-49e3-818f-c2041d7421b9, arubacloud.com/created-id: e61a441c12e0c8b2bad640fb 319a5f35-0731-49e3-818f-c2041d7421b9}
      labels: {arubacloud.com/owner-project: da46fa7b-7098-499e-a86f-a7af2887abd4}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE ops
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:40Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:36Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e61a441c12e0c8b2bad640fb
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: d35baf4c5f3d
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
  kmips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KMIP
    metadata:
      name: shop-kmip
      namespace: default
      uid: 4fb68703-5341-4f6e-a91d-73ced02c1308
      creationTimestamp: '2027-01-05T17:17:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:connectionSecret': {'f:name': {}}, 'f:kmsReference': {'f:name': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kmips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-kms': {}, 'f:arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:45Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '463'
      finalizers: [metacontroller.io/compositecontroller-kmips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"KMS","namespace":"default","name":"shop-kms","uid":"0abeab65-ee78-41e0-bc51-30f2c9a9b73b","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:43.389Z 4fb68703-5341-4f6e-a91d-73ced02c1308', arubacloud.com/resource-tenant: ARU-000001 4fb68703-5341-4f6e-a91d-73ced02c1308, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c 4fb68703-5341-4f6e-a91d-73ced02c1308', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Security/kms/5487ce1eaf19922ad9b8a714/kmip 4fb68703-5341-4f6e-a91d-73ced02c1308, arubacloud.com/resource-account: 654c2dacc8d7 4fb68703-5341-4f6e-a91d-73ced02c1308, arubacloud.com/created-id: 66194cb1d71037d1b83e90ec 4fb68703-5341-4f6e-a91d-73ced02c1308}
      labels: {arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4: 'true', arubacloud.com/owner-kms: 0abeab65-ee78-41e0-bc51-30f2c9a9b73b}
    spec:
      tenant: ARU-000001
      kmsReference: {name: shop-kms}
      connectionSecret: {name: shop-kmip}
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:37Z'}]
      projectID: 4da5e709d4713d60c8a70639
      kmsID: 5487ce1eaf19922ad9b8a714
      account: 654c2dacc8d7
      resourceID: 66194cb1d71037d1b83e90ec
      origin: Created
      boundReferences: [kmsReference default/shop-kms 5487ce1eaf19922ad9b8a714, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 44136fa355b3
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: CertificateAvailable
      connection: {names: [shop-kmip], version: 6d361ff6-c21c-429b-8639-f18433243a97/459, source: '66194cb1d71037d1b83e90ec/2027-01-05T17:17:43.452744Z', time: '2027-01-05T17:17:44Z'}
  kmses.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KMS
    metadata:
      name: shop-kms
      namespace: default
      uid: 0abeab65-ee78-41e0-bc51-30f2c9a9b73b
      creationTimestamp: '2027-01-05T17:17:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kmses.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:42Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '372'
      finalizers: [metacontroller.io/compositecontroller-kmses.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"da46fa7b-7098-499e-a86f-a7af2887abd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:41.866Z 0abeab65-ee78-41e0-bc51-30f2c9a9b73b', arubacloud.com/resource-tenant: ARU-000001 0abeab65-ee78-41e0-bc51-30f2c9a9b73b, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c 0abeab65-ee78-41e0-bc51-30f2c9a9b73b', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Security/kms 0abeab65-ee78-41e0-bc51-30f2c9a9b73b, arubacloud.com/resource-account: 654c2dacc8d7 0abeab65-ee78-41e0-bc51-30f2c9a9b73b, arubacloud.com/created-id: 5487ce1eaf19922ad9b8a714 0abeab65-ee78-41e0-bc51-30f2c9a9b73b}
      labels: {arubacloud.com/owner-project: da46fa7b-7098-499e-a86f-a7af2887abd4}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      billingPeriod: Hour
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:40Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:37Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5487ce1eaf19922ad9b8a714
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: fa5fd1b46889
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
  kmskeys.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KMSKey
    metadata:
      name: shop-kmskey
      namespace: default
      uid: 50f38243-e2ba-4cc8-a0b0-bdc53add11b1
      creationTimestamp: '2027-01-05T17:17:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:algorithm': {}, 'f:kmsReference': {'f:name': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kmskeys.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-kms': {}, 'f:arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '439'
      finalizers: [metacontroller.io/compositecontroller-kmskeys.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"KMS","namespace":"default","name":"shop-kms","uid":"0abeab65-ee78-41e0-bc51-30f2c9a9b73b","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:43.389Z 50f38243-e2ba-4cc8-a0b0-bdc53add11b1', arubacloud.com/resource-tenant: ARU-000001 50f38243-e2ba-4cc8-a0b0-bdc53add11b1, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c 50f38243-e2ba-4cc8-a0b0-bdc53add11b1', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Security/kms/5487ce1eaf19922ad9b8a714/keys 50f38243-e2ba-4cc8-a0b0-bdc53add11b1, arubacloud.com/resource-account: 654c2dacc8d7 50f38243-e2ba-4cc8-a0b0-bdc53add11b1, arubacloud.com/created-id: 9ca5499d004ae545a0116be5 50f38243-e2ba-4cc8-a0b0-bdc53add11b1}
      labels: {arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4: 'true', arubacloud.com/owner-kms: 0abeab65-ee78-41e0-bc51-30f2c9a9b73b}
    spec:
      tenant: ARU-000001
      kmsReference: {name: shop-kms}
      algorithm: Aes
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:43Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:37Z'}]
      projectID: 4da5e709d4713d60c8a70639
      kmsID: 5487ce1eaf19922ad9b8a714
      account: 654c2dacc8d7
      resourceID: 9ca5499d004ae545a0116be5
      origin: Created
      boundReferences: [kmsReference default/shop-kms 5487ce1eaf19922ad9b8a714, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 9b0d7c690fd3
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: fe0dcd48-b94c-46d5-824a-96f6c460cfd0
      creationTimestamp: '2027-01-05T17:17:27Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 4de83c56-b110-423f-9387-3eb28066992c
      creationTimestamp: '2027-01-05T17:17:27Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 01b5ac75-7c96-41fe-a5cf-9e743c6a52ff
      creationTimestamp: '2027-01-05T17:17:27Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: da46fa7b-7098-499e-a86f-a7af2887abd4
      creationTimestamp: '2027-01-05T17:17:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '259'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:17:38.628Z da46fa7b-7098-499e-a86f-a7af2887abd4', arubacloud.com/resource-tenant: ARU-000001 da46fa7b-7098-499e-a86f-a7af2887abd4, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c da46fa7b-7098-499e-a86f-a7af2887abd4', arubacloud.com/resource-path: /projects da46fa7b-7098-499e-a86f-a7af2887abd4, arubacloud.com/resource-account: 654c2dacc8d7 da46fa7b-7098-499e-a86f-a7af2887abd4, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 da46fa7b-7098-499e-a86f-a7af2887abd4}
    spec:
      tenant: ARU-000001
      description: Web shop, production
      tags: [shop, production]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:39Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:39Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:39Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:37Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: a7bacd68a612
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
  scheduledjobs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ScheduledJob
    metadata:
      name: shop-scheduledjob
      namespace: default
      uid: 0b52471c-0cb3-445f-b858-838fea5451ae
      creationTimestamp: '2027-01-05T17:17:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:action': {}, 'f:cron': {}, 'f:enabled': {}, 'f:region': {}, 'f:serverReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:until': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-scheduledjobs.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-qbqdarua-afcc6d0b-4d78-4c72-aa9c-6fc6a57fc221': {}}}}}]
      resourceVersion: '578'
      finalizers: [metacontroller.io/compositecontroller-scheduledjobs.arubacloud.com]
      labels: {arubacloud.com/uses-qbqdarua-afcc6d0b-4d78-4c72-aa9c-6fc6a57fc221: 'true', arubacloud.com/owner-project: da46fa7b-7098-499e-a86f-a7af2887abd4}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"da46fa7b-7098-499e-a86f-a7af2887abd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:48.317Z 0b52471c-0cb3-445f-b858-838fea5451ae', arubacloud.com/resource-tenant: ARU-000001 0b52471c-0cb3-445f-b858-838fea5451ae, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c 0b52471c-0cb3-445f-b858-838fea5451ae', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Schedule/jobs 0b52471c-0cb3-445f-b858-838fea5451ae, arubacloud.com/resource-account: 654c2dacc8d7 0b52471c-0cb3-445f-b858-838fea5451ae, arubacloud.com/requested: 0f4bc8055bb6 0b52471c-0cb3-445f-b858-838fea5451ae, arubacloud.com/created-id: e5eeac76148b2758d7ab7928 0b52471c-0cb3-445f-b858-838fea5451ae}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:47Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:37Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e5eeac76148b2758d7ab7928
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 970143d2768d
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
      nextExecution: '2027-01-05T20:00:00Z'
      serverID: ded733e8b421eaeb534097ca
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-password
      namespace: default
      uid: 52b9f21f-86fd-45cd-942e-cd5e815a0d64
      creationTimestamp: '2027-01-05T17:17:34Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-05T17:17:34Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:type': {}}}]
      resourceVersion: '63'
    type: arubacloud.com/password
    data:
      password: Q2FuYXJ5LTEtd29yZA==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-vpn
      namespace: default
      uid: 9a018983-1502-47de-95a3-2bd3ec2a308f
      creationTimestamp: '2027-01-05T17:17:35Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:type': {}}}]
      resourceVersion: '64'
    type: arubacloud.com/password
    data:
      password: Q2FuYXJ5LTEtd29yZA==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-kmip
      namespace: default
      ownerReferences: [{apiVersion: arubacloud.com/v1alpha1, kind: KMIP, name: shop-kmip, uid: 4fb68703-5341-4f6e-a91d-73ced02c1308, controller: true}]
      uid: 6d361ff6-c21c-429b-8639-f18433243a97
      creationTimestamp: '2027-01-05T17:17:44Z'
      managedFields: [{manager: aruba-cloud-operator, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:tls.crt': {}, 'f:tls.key': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"4fb68703-5341-4f6e-a91d-73ced02c1308"}': {.: {}, 'f:apiVersion': {}, 'f:controller': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '459'
    type: arubacloud.com/connection
    data:
      tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCmMybHRkV3hoZEdWa0lHRmlNR014TmpneFl6aG1PR1V6WkRCa016STVNR0UwWTJJMVpETXlZakUyCi0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
      tls.key: LS0tLS1CRUdJTiBTSU1VTEFURUQgS0VZLS0tLS0KYzJsdGRXeGhkR1ZrSUdGaU1HTXhOamd4WXpobU9HVXpaREJrTXpJNU1HRTBZMkkxWkRNeVlqRTIKLS0tLS1FTkQgU0lNVUxBVEVEIEtFWS0tLS0tCg==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-kubeconfig
      namespace: default
      ownerReferences: [{apiVersion: arubacloud.com/v1alpha1, kind: KaaS, name: shop-kaas, uid: c54ea41c-4cf2-4f33-8fdf-6752f62855ea, controller: true}]
      uid: b7ba694a-36b7-4296-9671-85bd9a08adc9
      creationTimestamp: '2027-01-05T17:17:46Z'
      managedFields: [{manager: aruba-cloud-operator, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:46Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:value': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"c54ea41c-4cf2-4f33-8fdf-6752f62855ea"}': {.: {}, 'f:apiVersion': {}, 'f:controller': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '520'
    type: arubacloud.com/connection
    data:
      value: ewogICJhcGlWZXJzaW9uIjogInYxIiwKICAia2luZCI6ICJDb25maWciLAogICJjbHVzdGVycyI6IFsKICAgIHsKICAgICAgIm5hbWUiOiAic2hvcC1rYWFzIiwKICAgICAgImNsdXN0ZXIiOiB7CiAgICAgICAgInNlcnZlciI6ICJodHRwczovL2VhYzFjMTRmMzBlOWM1Y2MxMDFmYmNjYy5rYWFzLmludmFsaWQ6NjQ0MyIKICAgICAgfQogICAgfQogIF0sCiAgInVzZXJzIjogWwogICAgewogICAgICAibmFtZSI6ICJhZG1pbiIsCiAgICAgICJ1c2VyIjogewogICAgICAgICJ0b2tlbiI6ICIxNzU5ZWRjMzcyYWUyMjQ0OGIwMTYzYzFjZDlkMmI3ZCIKICAgICAgfQogICAgfQogIF0sCiAgImNvbnRleHRzIjogWwogICAgewogICAgICAibmFtZSI6ICJzaG9wLWthYXMiLAogICAgICAiY29udGV4dCI6IHsKICAgICAgICAiY2x1c3RlciI6ICJzaG9wLWthYXMiLAogICAgICAgICJ1c2VyIjogImFkbWluIgogICAgICB9CiAgICB9CiAgXSwKICAiY3VycmVudC1jb250ZXh0IjogInNob3Ata2FhcyIKfQo=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-database
      namespace: default
      ownerReferences: [{apiVersion: arubacloud.com/v1alpha1, kind: DBaaSGrant, name: shop-dbaasgrant, uid: 0d1ce0cd-47bd-4b72-b723-ca17e9d92f13, controller: true}]
      uid: ff02e894-29ae-4fd0-be54-0bc27d63e47e
      creationTimestamp: '2027-01-05T17:17:49Z'
      managedFields: [{manager: aruba-cloud-operator, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:49Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:database': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:publicHost': {}, 'f:username': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"0d1ce0cd-47bd-4b72-b723-ca17e9d92f13"}': {.: {}, 'f:apiVersion': {}, 'f:controller': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '594'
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
      uid: 81f4993b-f7a2-4898-8b85-93925fc8e675
      creationTimestamp: '2027-01-05T17:17:37Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '441'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-net","uid":"31e6b40c-8048-4717-8b8b-78aa29f34126","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:43.325Z 81f4993b-f7a2-4898-8b85-93925fc8e675', arubacloud.com/resource-tenant: ARU-000001 81f4993b-f7a2-4898-8b85-93925fc8e675, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c 81f4993b-f7a2-4898-8b85-93925fc8e675', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e6f4590b9a164106cf6a659e/securityGroups 81f4993b-f7a2-4898-8b85-93925fc8e675, arubacloud.com/resource-account: 654c2dacc8d7 81f4993b-f7a2-4898-8b85-93925fc8e675, arubacloud.com/created-id: 50f244556f25e2a25a921187 81f4993b-f7a2-4898-8b85-93925fc8e675}
      labels: {arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4: 'true', arubacloud.com/owner-vpc: 31e6b40c-8048-4717-8b8b-78aa29f34126}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      vpcReference: {name: shop-net}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:37Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e6f4590b9a164106cf6a659e
      account: 654c2dacc8d7
      resourceID: 50f244556f25e2a25a921187
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-net e6f4590b9a164106cf6a659e]
      appliedSpec: 57f542efd378
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
  securityrules.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: shop-https-in
      namespace: default
      uid: f76ad0c0-525e-47ac-81cb-7df698dfc892
      creationTimestamp: '2027-01-05T17:17:37Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:target': {'f:type': {}, 'f:value': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-amcgcmza-31e6b40c-8048-4717-8b8b-78aa29f34126': {}, 'f:arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '516'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop-web","uid":"81f4993b-f7a2-4898-8b85-93925fc8e675","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:45.582Z f76ad0c0-525e-47ac-81cb-7df698dfc892', arubacloud.com/resource-tenant: ARU-000001 f76ad0c0-525e-47ac-81cb-7df698dfc892, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c f76ad0c0-525e-47ac-81cb-7df698dfc892', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e6f4590b9a164106cf6a659e/securityGroups/50f244556f25e2a25a921187/securityRules f76ad0c0-525e-47ac-81cb-7df698dfc892, arubacloud.com/resource-account: 654c2dacc8d7 f76ad0c0-525e-47ac-81cb-7df698dfc892, arubacloud.com/requested: 2c02d66a3b3d f76ad0c0-525e-47ac-81cb-7df698dfc892, arubacloud.com/created-id: ec188efbd080e66e552f233a f76ad0c0-525e-47ac-81cb-7df698dfc892}
      labels: {arubacloud.com/owner-securitygroup: 81f4993b-f7a2-4898-8b85-93925fc8e675, arubacloud.com/uses-amcgcmza-31e6b40c-8048-4717-8b8b-78aa29f34126: 'true', arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:38Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e6f4590b9a164106cf6a659e
      securityGroupID: 50f244556f25e2a25a921187
      account: 654c2dacc8d7
      resourceID: ec188efbd080e66e552f233a
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web 50f244556f25e2a25a921187, vpcReference default/shop-net e6f4590b9a164106cf6a659e]
      appliedSpec: 5222ed56a2b5
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: shop-securityrule
      namespace: default
      uid: 53f80521-f510-40f2-b352-3d6e8360c987
      creationTimestamp: '2027-01-05T17:17:37Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:tags': {}, 'f:target': {'f:type': {}, 'f:value': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-amcgcmza-31e6b40c-8048-4717-8b8b-78aa29f34126': {}, 'f:arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '538'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop-web","uid":"81f4993b-f7a2-4898-8b85-93925fc8e675","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:45.583Z 53f80521-f510-40f2-b352-3d6e8360c987', arubacloud.com/resource-tenant: ARU-000001 53f80521-f510-40f2-b352-3d6e8360c987, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c 53f80521-f510-40f2-b352-3d6e8360c987', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e6f4590b9a164106cf6a659e/securityGroups/50f244556f25e2a25a921187/securityRules 53f80521-f510-40f2-b352-3d6e8360c987, arubacloud.com/resource-account: 654c2dacc8d7 53f80521-f510-40f2-b352-3d6e8360c987, arubacloud.com/requested: 4256a5f20b59 53f80521-f510-40f2-b352-3d6e8360c987, arubacloud.com/created-id: f6be1f723405095c8a5006c1 53f80521-f510-40f2-b352-3d6e8360c987}
      labels: {arubacloud.com/owner-securitygroup: 81f4993b-f7a2-4898-8b85-93925fc8e675, arubacloud.com/uses-amcgcmza-31e6b40c-8048-4717-8b8b-78aa29f34126: 'true', arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:47Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:47Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:47Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:38Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e6f4590b9a164106cf6a659e
      securityGroupID: 50f244556f25e2a25a921187
      account: 654c2dacc8d7
      resourceID: f6be1f723405095c8a5006c1
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web 50f244556f25e2a25a921187, vpcReference default/shop-net e6f4590b9a164106cf6a659e]
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
      appliedSpec: 029a643221c7
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: shop-traffic-out
      namespace: default
      uid: a7e92fcd-0626-45e3-9364-122fb2ba7e5f
      creationTimestamp: '2027-01-05T17:17:37Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:target': {'f:type': {}, 'f:value': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-amcgcmza-31e6b40c-8048-4717-8b8b-78aa29f34126': {}, 'f:arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '513'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop-web","uid":"81f4993b-f7a2-4898-8b85-93925fc8e675","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:45.207Z a7e92fcd-0626-45e3-9364-122fb2ba7e5f', arubacloud.com/resource-tenant: ARU-000001 a7e92fcd-0626-45e3-9364-122fb2ba7e5f, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c a7e92fcd-0626-45e3-9364-122fb2ba7e5f', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e6f4590b9a164106cf6a659e/securityGroups/50f244556f25e2a25a921187/securityRules a7e92fcd-0626-45e3-9364-122fb2ba7e5f, arubacloud.com/resource-account: 654c2dacc8d7 a7e92fcd-0626-45e3-9364-122fb2ba7e5f, arubacloud.com/requested: 5c734d16d28d a7e92fcd-0626-45e3-9364-122fb2ba7e5f, arubacloud.com/created-id: ff7b118e820865d6e005b860 a7e92fcd-0626-45e3-9364-122fb2ba7e5f}
      labels: {arubacloud.com/owner-securitygroup: 81f4993b-f7a2-4898-8b85-93925fc8e675, arubacloud.com/uses-amcgcmza-31e6b40c-8048-4717-8b8b-78aa29f34126: 'true', arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:45Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:45Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:45Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:38Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e6f4590b9a164106cf6a659e
      securityGroupID: 50f244556f25e2a25a921187
      account: 654c2dacc8d7
      resourceID: ff7b118e820865d6e005b860
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web 50f244556f25e2a25a921187, vpcReference default/shop-net e6f4590b9a164106cf6a659e]
      appliedSpec: 94407b64c132
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
  snapshots.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Snapshot
    metadata:
      name: shop-snapshot
      namespace: default
      uid: 3c7f34c8-b042-4215-8e31-cac94c22a256
      creationTimestamp: '2027-01-05T17:17:37Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-snapshots.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-yesdxqpe-b9268fe9-a39b-4dcd-8bc3-04653d139627': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '444'
      finalizers: [metacontroller.io/compositecontroller-snapshots.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"da46fa7b-7098-499e-a86f-a7af2887abd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:43.337Z 3c7f34c8-b042-4215-8e31-cac94c22a256', arubacloud.com/resource-tenant: ARU-000001 3c7f34c8-b042-4215-8e31-cac94c22a256, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c 3c7f34c8-b042-4215-8e31-cac94c22a256', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/snapshots 3c7f34c8-b042-4215-8e31-cac94c22a256, arubacloud.com/resource-account: 654c2dacc8d7 3c7f34c8-b042-4215-8e31-cac94c22a256, arubacloud.com/created-id: 0ff18e0242af9fc385776e9a 3c7f34c8-b042-4215-8e31-cac94c22a256}
      labels: {arubacloud.com/uses-yesdxqpe-b9268fe9-a39b-4dcd-8bc3-04653d139627: 'true', arubacloud.com/owner-project: da46fa7b-7098-499e-a86f-a7af2887abd4}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      volumeReference: {name: shop-web1-data}
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:38Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 0ff18e0242af9fc385776e9a
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, volumeReference default/shop-web1-data 19c78df48f4ff31e78de5857]
      appliedSpec: 5da00a4e75fd
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
      volumeName: shop-web1-data
      sizeGB: 20
      volumeID: 19c78df48f4ff31e78de5857
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop-front
      namespace: default
      uid: c0e84100-dcea-4bd4-bb0e-87fa2c2b714e
      creationTimestamp: '2027-01-05T17:17:37Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:dns': {}, 'f:enabled': {}, 'f:range': {'f:count': {}, 'f:start': {}}, 'f:routes': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '442'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-net","uid":"31e6b40c-8048-4717-8b8b-78aa29f34126","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:43.326Z c0e84100-dcea-4bd4-bb0e-87fa2c2b714e', arubacloud.com/resource-tenant: ARU-000001 c0e84100-dcea-4bd4-bb0e-87fa2c2b714e, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c c0e84100-dcea-4bd4-bb0e-87fa2c2b714e', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e6f4590b9a164106cf6a659e/subnets c0e84100-dcea-4bd4-bb0e-87fa2c2b714e, arubacloud.com/resource-account: 654c2dacc8d7 c0e84100-dcea-4bd4-bb0e-87fa2c2b714e, arubacloud.com/created-id: e9bb17bca3f2c9bf9c6316b9 c0e84100-dcea-4bd4-bb0e-87fa2c2b714e}
      labels: {arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4: 'true', arubacloud.com/owner-vpc: 31e6b40c-8048-4717-8b8b-78aa29f34126}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:38Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e6f4590b9a164106cf6a659e
      account: 654c2dacc8d7
      resourceID: e9bb17bca3f2c9bf9c6316b9
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-net e6f4590b9a164106cf6a659e]
      appliedSpec: 0040dd9adac3
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
      cidr: 10.20.1.0/24
      gateway: 10.20.1.1
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop-tools
      namespace: default
      uid: badb2f50-45a4-4e92-809e-5d3c2be9ecd3
      creationTimestamp: '2027-01-05T17:17:38Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:region': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '438'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-tools","uid":"630d7a54-da7a-4314-8578-ebcaef130345","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:43.389Z badb2f50-45a4-4e92-809e-5d3c2be9ecd3', arubacloud.com/resource-tenant: ARU-000001 badb2f50-45a4-4e92-809e-5d3c2be9ecd3, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c badb2f50-45a4-4e92-809e-5d3c2be9ecd3', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/b4862b21fb97d43588561712/subnets badb2f50-45a4-4e92-809e-5d3c2be9ecd3, arubacloud.com/resource-account: 654c2dacc8d7 badb2f50-45a4-4e92-809e-5d3c2be9ecd3, arubacloud.com/created-id: 17e0aa3c03983ca8ea7e9d49 badb2f50-45a4-4e92-809e-5d3c2be9ecd3}
      labels: {arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4: 'true', arubacloud.com/owner-vpc: 630d7a54-da7a-4314-8578-ebcaef130345}
    spec:
      cidr: 10.30.1.0/24
      vpcReference: {name: shop-tools}
      region: ITBG-Bergamo
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:38Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: b4862b21fb97d43588561712
      account: 654c2dacc8d7
      resourceID: 17e0aa3c03983ca8ea7e9d49
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-tools b4862b21fb97d43588561712]
      appliedSpec: 005fa139eff7
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
      cidr: 10.30.1.0/24
      gateway: 10.30.1.1
  volumerestores.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VolumeRestore
    metadata:
      name: shop-volumerestore
      namespace: default
      uid: 6bf11248-13f4-49ca-98d4-3dd7a4268154
      creationTimestamp: '2027-01-05T17:17:38Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:backupReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-volumerestores.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-backup': {}, 'f:arubacloud.com/uses-ukpyjbtq-3ca1d347-bf11-4bbd-b3ea-d422e7d95597': {}, 'f:arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '514'
      finalizers: [metacontroller.io/compositecontroller-volumerestores.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Backup","namespace":"default","name":"shop-backup","uid":"4a9b774e-c94e-4623-89f2-77d90330c0dd","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:45.112Z 6bf11248-13f4-49ca-98d4-3dd7a4268154', arubacloud.com/resource-tenant: ARU-000001 6bf11248-13f4-49ca-98d4-3dd7a4268154, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c 6bf11248-13f4-49ca-98d4-3dd7a4268154', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/backups/8c778ea6eb2083e6ce164dba/restores 6bf11248-13f4-49ca-98d4-3dd7a4268154, arubacloud.com/resource-account: 654c2dacc8d7 6bf11248-13f4-49ca-98d4-3dd7a4268154, arubacloud.com/created-id: 1beb37117d41e602eece328b 6bf11248-13f4-49ca-98d4-3dd7a4268154}
      labels: {arubacloud.com/uses-ukpyjbtq-3ca1d347-bf11-4bbd-b3ea-d422e7d95597: 'true', arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4: 'true', arubacloud.com/owner-backup: 4a9b774e-c94e-4623-89f2-77d90330c0dd}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:39Z'}]
      projectID: 4da5e709d4713d60c8a70639
      backupID: 8c778ea6eb2083e6ce164dba
      account: 654c2dacc8d7
      resourceID: 1beb37117d41e602eece328b
      origin: Created
      boundReferences: [backupReference default/shop-backup 8c778ea6eb2083e6ce164dba, projectReference default/shop-prod 4da5e709d4713d60c8a70639, volumeReference default/shop-scratch e87a1613e443df789558867f]
      appliedSpec: 57d9037d3487
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
      volumeID: e87a1613e443df789558867f
  vpcpeeringroutes.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPCPeeringRoute
    metadata:
      name: shop-vpcpeeringroute
      namespace: default
      uid: cb09d30f-e2e3-4ce8-a8ae-31eb64e5dfc9
      creationTimestamp: '2027-01-05T17:17:38Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:localSubnetReference': {'f:name': {}}, 'f:peeringReference': {'f:name': {}}, 'f:region': {}, 'f:remoteSubnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcpeeringroutes.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpcpeering': {}, 'f:arubacloud.com/uses-amcgcmza-31e6b40c-8048-4717-8b8b-78aa29f34126': {}, 'f:arubacloud.com/uses-dsaxmcaf-badb2f50-45a4-4e92-809e-5d3c2be9ecd3': {}, 'f:arubacloud.com/uses-pewgkjke-c0e84100-dcea-4bd4-bb0e-87fa2c2b714e': {}, 'f:arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '515'
      finalizers: [metacontroller.io/compositecontroller-vpcpeeringroutes.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPCPeering","namespace":"default","name":"shop-peering","uid":"239c43ff-85e2-4e3b-aeff-8ba3c72c80c8","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:45.549Z cb09d30f-e2e3-4ce8-a8ae-31eb64e5dfc9', arubacloud.com/resource-tenant: ARU-000001 cb09d30f-e2e3-4ce8-a8ae-31eb64e5dfc9, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c cb09d30f-e2e3-4ce8-a8ae-31eb64e5dfc9', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e6f4590b9a164106cf6a659e/vpcPeerings/8d723104f77383c13458a748/vpcPeeringRoutes cb09d30f-e2e3-4ce8-a8ae-31eb64e5dfc9, arubacloud.com/resource-account: 654c2dacc8d7 cb09d30f-e2e3-4ce8-a8ae-31eb64e5dfc9, arubacloud.com/created-id: 4a84eb038d1fd9b74d2b9deb cb09d30f-e2e3-4ce8-a8ae-31eb64e5dfc9}
      labels: {arubacloud.com/uses-amcgcmza-31e6b40c-8048-4717-8b8b-78aa29f34126: 'true', arubacloud.com/uses-dsaxmcaf-badb2f50-45a4-4e92-809e-5d3c2be9ecd3: 'true', arubacloud.com/uses-pewgkjke-c0e84100-dcea-4bd4-bb0e-87fa2c2b714e: 'true', arubacloud.com/owner-vpcpeering: 239c43ff-85e2-4e3b-aeff-8ba3c72c80c8, arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:39Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e6f4590b9a164106cf6a659e
      peeringID: 8d723104f77383c13458a748
      account: 654c2dacc8d7
      resourceID: 4a84eb038d1fd9b74d2b9deb
      origin: Created
      boundReferences: [localSubnetReference default/shop-front e9bb17bca3f2c9bf9c6316b9, peeringReference default/shop-peering 8d723104f77383c13458a748, projectReference default/shop-prod 4da5e709d4713d60c8a70639, remoteSubnetReference default/shop-tools 17e0aa3c03983ca8ea7e9d49, vpcReference default/shop-net e6f4590b9a164106cf6a659e]
      appliedSpec: c149c5665c24
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
      localCIDR: 10.20.1.0/24
      remoteCIDR: 10.30.1.0/24
      localSubnetID: e9bb17bca3f2c9bf9c6316b9
      remoteSubnetID: 17e0aa3c03983ca8ea7e9d49
  vpcpeerings.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPCPeering
    metadata:
      name: shop-peering
      namespace: default
      uid: 239c43ff-85e2-4e3b-aeff-8ba3c72c80c8
      creationTimestamp: '2027-01-05T17:17:38Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:remoteVpcReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcpeerings.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-psmuedim-630d7a54-da7a-4314-8578-ebcaef130345': {}, 'f:arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '443'
      finalizers: [metacontroller.io/compositecontroller-vpcpeerings.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-net","uid":"31e6b40c-8048-4717-8b8b-78aa29f34126","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:43.336Z 239c43ff-85e2-4e3b-aeff-8ba3c72c80c8', arubacloud.com/resource-tenant: ARU-000001 239c43ff-85e2-4e3b-aeff-8ba3c72c80c8, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c 239c43ff-85e2-4e3b-aeff-8ba3c72c80c8', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e6f4590b9a164106cf6a659e/vpcPeerings 239c43ff-85e2-4e3b-aeff-8ba3c72c80c8, arubacloud.com/resource-account: 654c2dacc8d7 239c43ff-85e2-4e3b-aeff-8ba3c72c80c8, arubacloud.com/created-id: 8d723104f77383c13458a748 239c43ff-85e2-4e3b-aeff-8ba3c72c80c8}
      labels: {arubacloud.com/uses-psmuedim-630d7a54-da7a-4314-8578-ebcaef130345: 'true', arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4: 'true', arubacloud.com/owner-vpc: 31e6b40c-8048-4717-8b8b-78aa29f34126}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:39Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e6f4590b9a164106cf6a659e
      account: 654c2dacc8d7
      resourceID: 8d723104f77383c13458a748
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, remoteVpcReference default/shop-tools b4862b21fb97d43588561712, vpcReference default/shop-net e6f4590b9a164106cf6a659e]
      appliedSpec: 1344e6c39fdd
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
      remoteVpcID: b4862b21fb97d43588561712
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop-net
      namespace: default
      uid: 31e6b40c-8048-4717-8b8b-78aa29f34126
      creationTimestamp: '2027-01-05T17:17:38Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:42Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '369'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"da46fa7b-7098-499e-a86f-a7af2887abd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:41.430Z 31e6b40c-8048-4717-8b8b-78aa29f34126', arubacloud.com/resource-tenant: ARU-000001 31e6b40c-8048-4717-8b8b-78aa29f34126, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c 31e6b40c-8048-4717-8b8b-78aa29f34126', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs 31e6b40c-8048-4717-8b8b-78aa29f34126, arubacloud.com/resource-account: 654c2dacc8d7 31e6b40c-8048-4717-8b8b-78aa29f34126, arubacloud.com/created-id: e6f4590b9a164106cf6a659e 31e6b40c-8048-4717-8b8b-78aa29f34126}
      labels: {arubacloud.com/owner-project: da46fa7b-7098-499e-a86f-a7af2887abd4}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:40Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:39Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 57f542efd378
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop-tools
      namespace: default
      uid: 630d7a54-da7a-4314-8578-ebcaef130345
      creationTimestamp: '2027-01-05T17:17:38Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:42Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '368'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"da46fa7b-7098-499e-a86f-a7af2887abd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:41.430Z 630d7a54-da7a-4314-8578-ebcaef130345', arubacloud.com/resource-tenant: ARU-000001 630d7a54-da7a-4314-8578-ebcaef130345, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c 630d7a54-da7a-4314-8578-ebcaef130345', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs 630d7a54-da7a-4314-8578-ebcaef130345, arubacloud.com/resource-account: 654c2dacc8d7 630d7a54-da7a-4314-8578-ebcaef130345, arubacloud.com/created-id: b4862b21fb97d43588561712 630d7a54-da7a-4314-8578-ebcaef130345}
      labels: {arubacloud.com/owner-project: da46fa7b-7098-499e-a86f-a7af2887abd4}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:40Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:39Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: b4862b21fb97d43588561712
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: efc3b6e4b089
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
  vpnroutes.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPNRoute
    metadata:
      name: shop-vpnroute
      namespace: default
      uid: 2cb29861-9d5b-44b7-b36f-2de7c726f562
      creationTimestamp: '2027-01-05T17:17:39Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:39Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:remoteCIDR': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:tunnelReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpnroutes.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpntunnel': {}, 'f:arubacloud.com/uses-pewgkjke-c0e84100-dcea-4bd4-bb0e-87fa2c2b714e': {}, 'f:arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '517'
      finalizers: [metacontroller.io/compositecontroller-vpnroutes.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPNTunnel","namespace":"default","name":"shop-office","uid":"519269c0-e727-4a38-9b48-ee8075edf77a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:45.689Z 2cb29861-9d5b-44b7-b36f-2de7c726f562', arubacloud.com/resource-tenant: ARU-000001 2cb29861-9d5b-44b7-b36f-2de7c726f562, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c 2cb29861-9d5b-44b7-b36f-2de7c726f562', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpnTunnels/de1b372ad3fbf47a7e5b1e7f/vpnRoutes 2cb29861-9d5b-44b7-b36f-2de7c726f562, arubacloud.com/resource-account: 654c2dacc8d7 2cb29861-9d5b-44b7-b36f-2de7c726f562, arubacloud.com/created-id: 8c1745a79a6a5f92cca74147 2cb29861-9d5b-44b7-b36f-2de7c726f562}
      labels: {arubacloud.com/uses-pewgkjke-c0e84100-dcea-4bd4-bb0e-87fa2c2b714e: 'true', arubacloud.com/owner-vpntunnel: 519269c0-e727-4a38-9b48-ee8075edf77a, arubacloud.com/uses-zfnzqjcl-da46fa7b-7098-499e-a86f-a7af2887abd4: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:39Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      tunnelID: de1b372ad3fbf47a7e5b1e7f
      account: 654c2dacc8d7
      resourceID: 8c1745a79a6a5f92cca74147
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, subnetReference default/shop-front e9bb17bca3f2c9bf9c6316b9, tunnelReference default/shop-office de1b372ad3fbf47a7e5b1e7f]
      appliedSpec: 70c37d12db7e
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
      localCIDR: 10.20.1.0/24
      subnetID: e9bb17bca3f2c9bf9c6316b9
  vpntunnels.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPNTunnel
    metadata:
      name: shop-office
      namespace: default
      uid: 519269c0-e727-4a38-9b48-ee8075edf77a
      creationTimestamp: '2027-01-05T17:17:39Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:39Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:cidr': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:esp': {'f:pfs': {}}, 'f:ike': {'f:dhGroup': {}}, 'f:peerAddress': {}, 'f:psk': {'f:cloudSite': {}, 'f:onPremSite': {}, 'f:secretFrom': {'f:secretKeyRef': {'f:key': {}, 'f:name': {}}}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpntunnels.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-amcgcmza-31e6b40c-8048-4717-8b8b-78aa29f34126': {}, 'f:arubacloud.com/uses-fkklmhpj-a45f4ad4-dbae-4057-a431-2b4817f00193': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '447'
      finalizers: [metacontroller.io/compositecontroller-vpntunnels.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"da46fa7b-7098-499e-a86f-a7af2887abd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:43.590Z 519269c0-e727-4a38-9b48-ee8075edf77a', arubacloud.com/resource-tenant: ARU-000001 519269c0-e727-4a38-9b48-ee8075edf77a, arubacloud.com/installation: '- 4de83c56-b110-423f-9387-3eb28066992c 519269c0-e727-4a38-9b48-ee8075edf77a', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpnTunnels 519269c0-e727-4a38-9b48-ee8075edf77a, arubacloud.com/resource-account: 654c2dacc8d7 519269c0-e727-4a38-9b48-ee8075edf77a, arubacloud.com/created-id: de1b372ad3fbf47a7e5b1e7f 519269c0-e727-4a38-9b48-ee8075edf77a}
      labels: {arubacloud.com/uses-amcgcmza-31e6b40c-8048-4717-8b8b-78aa29f34126: 'true', arubacloud.com/uses-fkklmhpj-a45f4ad4-dbae-4057-a431-2b4817f00193: 'true', arubacloud.com/owner-project: da46fa7b-7098-499e-a86f-a7af2887abd4}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:43Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:40Z'}]
      seenSecret: 9a018983-1502-47de-95a3-2bd3ec2a308f/64/password
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: de1b372ad3fbf47a7e5b1e7f
      origin: Created
      boundReferences: [elasticIPReference default/shop-vpn cca5a5a19e4d6e3c1846d424, projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-net e6f4590b9a164106cf6a659e]
      sentSecret: 9a018983-1502-47de-95a3-2bd3ec2a308f/64/password
      secretDigest: 638b9d9c031bfa5f:ae5e3ef1623bb9ba73c6f16f
      appliedSpec: 9bfe02627e1a
      installation: '- 4de83c56-b110-423f-9387-3eb28066992c'
      cloudState: Active
      publicIP: 203.0.113.3
      vpcID: e6f4590b9a164106cf6a659e
      elasticIPID: cca5a5a19e4d6e3c1846d424
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop-prod
    owner: aruba-local
    created: 2027-01-05 17:17:38.765492+00:00
    properties:
      description: Web shop, production
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - shop
    - production
    - k8s-goqvxniqeocd7d2a
    state: Active
    since: 2027-01-05 17:17:38.765515+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:38.765514+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: shop-registry-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:41.354869+00:00
    properties:
      sizeGb: 20
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - k8s-rob6x3jvnb65jfic
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:17:47.377712+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:17:41.754889+00:00
    disabled_for: []
    revision: 1
    links:
      71eacd0549a3e80e966e1277: {$resource: 71eacd0549a3e80e966e1277}
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: shop-scratch
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:41.359063+00:00
    properties:
      sizeGb: 20
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - k8s-szzjczqj2heuicmh
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:41.759081+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:41.359080+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 23a7711a8133287637ebdcd9
    name: shop-registry-ip
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:41.443208+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-adgyqjvsuyskxcrb
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:17:47.377707+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:17:41.743229+00:00
    disabled_for: []
    revision: 1
    links:
      71eacd0549a3e80e966e1277: {$resource: 71eacd0549a3e80e966e1277}
  - kind: ElasticIP
    id: c17c627923c6612f48268673
    name: shop-front-ip
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:41.455018+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-2l57ymqd2avsk67k
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:17:45.229056+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:17:41.755037+00:00
    disabled_for: []
    revision: 1
    links:
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
  - kind: ElasticIP
    id: cca5a5a19e4d6e3c1846d424
    name: shop-vpn
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:41.461059+00:00
    properties:
      address: 203.0.113.3
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-nvzhewimkvbt2m2r
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:17:43.629542+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:17:41.761079+00:00
    disabled_for: []
    revision: 1
    links:
      de1b372ad3fbf47a7e5b1e7f: {$resource: de1b372ad3fbf47a7e5b1e7f}
  - kind: BlockStorage
    id: e8e5216afcbd04c340212ef7
    name: shop-web1-boot
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:42.005779+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: true
      image: LU24-001
    tags:
    - shop
    - k8s-5ntlporitrqbtsoh
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:17:45.229044+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:17:42.605805+00:00
    disabled_for: []
    revision: 1
    links:
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
    hidden:
      booted: true
  - kind: VPC
    id: b4862b21fb97d43588561712
    name: shop-tools
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:42.007056+00:00
    properties:
      default: false
    tags:
    - k8s-vn5azsvanm6mekyl
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:42.407080+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:42.007079+00:00
    disabled_for: []
    revision: 1
  - kind: VPC
    id: e6f4590b9a164106cf6a659e
    name: shop-net
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:42.008053+00:00
    properties:
      default: false
    tags:
    - shop
    - k8s-5khoyveebrg6ubaz
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:42.408072+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:42.008071+00:00
    disabled_for: []
    revision: 1
    links:
      de1b372ad3fbf47a7e5b1e7f: {$resource: de1b372ad3fbf47a7e5b1e7f}
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
      eac1c14f30e9c5cc101fbccc: {$resource: eac1c14f30e9c5cc101fbccc}
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
      71eacd0549a3e80e966e1277: {$resource: 71eacd0549a3e80e966e1277}
  - kind: ElasticIP
    id: 19488dec4f65d4d9259f4329
    name: shop-db-ip
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:42.038884+00:00
    properties:
      address: 203.0.113.4
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-s3bbevjw665ekvns
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:17:45.312750+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:17:42.338908+00:00
    disabled_for: []
    revision: 1
    links:
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
  - kind: KeyPair
    id: e61a441c12e0c8b2bad640fb
    name: ops-laptop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:42.045610+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE ops
    tags:
    - shop
    - k8s-aa7ksjvxkykkfbes
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:42.045636+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:42.045634+00:00
    disabled_for: []
    revision: 1
    links:
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
  - kind: KMS
    id: 5487ce1eaf19922ad9b8a714
    name: shop-kms
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:42.097458+00:00
    properties:
      billingPeriod: Hour
    tags:
    - shop
    - k8s-y762ieqdrt2k5yxd
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:42.497484+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:42.097483+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 19c78df48f4ff31e78de5857
    name: shop-web1-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:42.155968+00:00
    properties:
      sizeGb: 20
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - k8s-wq4mru37pcv2bj7x
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:17:47.133374+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:17:46.733372+00:00
    disabled_for: []
    revision: 1
    links:
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
  - kind: SecurityGroup
    id: 50f244556f25e2a25a921187
    name: shop-web
    parent:
      $resource: e6f4590b9a164106cf6a659e
    owner: aruba-local
    created: 2027-01-05 17:17:43.347490+00:00
    properties:
      default: false
    tags:
    - shop
    - k8s-4wvascejrfwyhyct
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:43.747518+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:43.347517+00:00
    disabled_for: []
    revision: 1
    links:
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
      71eacd0549a3e80e966e1277: {$resource: 71eacd0549a3e80e966e1277}
  - kind: Subnet
    id: e9bb17bca3f2c9bf9c6316b9
    name: shop-front
    parent:
      $resource: e6f4590b9a164106cf6a659e
    owner: aruba-local
    created: 2027-01-05 17:17:43.347979+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 10.20.1.0/24, gateway: 10.20.1.1}
      dhcp: {enabled: true, range: {start: 10.20.1.10, count: 100, last: 10.20.1.109}, routes: [{address: 10.20.1.128/25, gateway: 10.20.1.2}], dns: [10.20.1.53]}
    tags:
    - shop
    - k8s-b4cbmoreenminosc
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:43.747992+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:43.347991+00:00
    disabled_for: []
    revision: 1
    links:
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
      eac1c14f30e9c5cc101fbccc: {$resource: eac1c14f30e9c5cc101fbccc}
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
      4a84eb038d1fd9b74d2b9deb: {$resource: 4a84eb038d1fd9b74d2b9deb}
      8c1745a79a6a5f92cca74147: {$resource: 8c1745a79a6a5f92cca74147}
      71eacd0549a3e80e966e1277: {$resource: 71eacd0549a3e80e966e1277}
    hidden:
      leases: 3
  - kind: VPCPeering
    id: 8d723104f77383c13458a748
    name: shop-peering
    parent:
      $resource: e6f4590b9a164106cf6a659e
    owner: aruba-local
    created: 2027-01-05 17:17:43.365833+00:00
    properties:
      linkedResources: []
      remoteVpc: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/b4862b21fb97d43588561712}
    tags:
    - shop
    - k8s-t7pqfpulpt6fg27f
    state: Active
    since: 2027-01-05 17:17:43.765875+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:43.365874+00:00
    disabled_for: []
    revision: 1
    hidden:
      own: [{$resource: dd84f39e71545a137a1d5006}]
  - kind: VPCPeering
    id: dd84f39e71545a137a1d5006
    name: shop-peering
    parent:
      $resource: b4862b21fb97d43588561712
    owner: aruba-local
    created: 2027-01-05 17:17:43.365853+00:00
    properties:
      linkedResources: []
      remoteVpc: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e6f4590b9a164106cf6a659e}
    state: Active
    since: 2027-01-05 17:17:43.765875+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:43.365858+00:00
    disabled_for: []
    revision: 1
    hidden:
      own: [{$resource: 8d723104f77383c13458a748}]
      mirror: true
  - kind: Snapshot
    id: 0ff18e0242af9fc385776e9a
    name: shop-snapshot
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:43.366325+00:00
    properties:
      billingPeriod: Hour
      sizeGb: 20
      dataCenter: ITBG-1
      type: Standard
      bootable: false
    tags:
    - shop
    - k8s-f7gpjaesvz3eyhcu
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:43.766347+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:43.366346+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: 19c78df48f4ff31e78de5857}
  - kind: Backup
    id: 8c778ea6eb2083e6ce164dba
    name: shop-backup
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:43.445266+00:00
    properties:
      type: Full
      retentionDays: 30
      billingPeriod: Hour
    tags:
    - shop
    - k8s-leumcvo4izg7trrh
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:43.845302+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:43.445300+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: 19c78df48f4ff31e78de5857}
  - kind: Subnet
    id: 17e0aa3c03983ca8ea7e9d49
    name: shop-tools
    parent:
      $resource: b4862b21fb97d43588561712
    owner: aruba-local
    created: 2027-01-05 17:17:43.448825+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 10.30.1.0/24, gateway: 10.30.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 10.30.1.10, count: 245, last: 10.30.1.254}}
    tags:
    - k8s-qvdoumnidrhiprbu
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:43.848843+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:43.448842+00:00
    disabled_for: []
    revision: 1
    links:
      4a84eb038d1fd9b74d2b9deb: {$resource: 4a84eb038d1fd9b74d2b9deb}
  - kind: KMIP
    id: 66194cb1d71037d1b83e90ec
    name: shop-kmip-k8s-mambwdhi6c6jmi7l
    parent:
      $resource: 5487ce1eaf19922ad9b8a714
    owner: aruba-local
    created: 2027-01-05 17:17:43.452744+00:00
    region: ITBG-Bergamo
    state: CertificateAvailable
    since: 2027-01-05 17:17:44.252770+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:43.452768+00:00
    disabled_for: []
    revision: 1
    hidden:
      serial: ab0c1681c8f8e3d0d3290a4cb5d32b16
  - kind: KMSKey
    id: 9ca5499d004ae545a0116be5
    name: shop-kmskey-k8s-jcipxhpnlcljw6d3
    parent:
      $resource: 5487ce1eaf19922ad9b8a714
    owner: aruba-local
    created: 2027-01-05 17:17:43.453895+00:00
    properties:
      privateKeyId: null
      algorithm: Aes
      creationSource: Cmp
      type: Symmetric
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:43.653917+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:43.453915+00:00
    disabled_for: []
    revision: 1
  - kind: VPNTunnel
    id: de1b372ad3fbf47a7e5b1e7f
    name: shop-office
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:43.629427+00:00
    properties:
      vpnType: Site-To-Site
      vpnClientProtocol: ikev2
      vpnClientSettings: {peerClientPublicIp: 203.0.113.1, ike: {lifetime: 86400, dpdInterval: 30, dpdTimeout: 120, encryption: aes256, hash: sha256, dhGroup: '19', dpdAction: restart}, esp: {lifetime: 3600, encryption: aes256, hash: sha256, pfs: dh-group19}, psk: {cloudSite: cloud, onPremSite: office}}
      billingPlan: {billingPeriod: Hour}
    tags:
    - shop
    - k8s-kxpm3yy7jxi45t4j
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:44.429553+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:43.629552+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      baf3897a3e70f16a55485822: {$resource: baf3897a3e70f16a55485822}
    hidden:
      vpc: {$resource: e6f4590b9a164106cf6a659e}
      address: {$resource: cca5a5a19e4d6e3c1846d424}
      own: [{$resource: baf3897a3e70f16a55485822}]
      key: Canary-1-word
  - kind: Subnet
    id: baf3897a3e70f16a55485822
    name: k8s-kxpm3yy7jxi45t4j
    parent:
      $resource: e6f4590b9a164106cf6a659e
    owner: aruba-local
    created: 2027-01-05 17:17:43.629505+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 10.20.255.0/24, gateway: 10.20.255.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 10.20.255.10, count: 245, last: 10.20.255.254}}
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:44.029522+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:43.629521+00:00
    disabled_for: []
    revision: 1
    links:
      de1b372ad3fbf47a7e5b1e7f: {$resource: de1b372ad3fbf47a7e5b1e7f}
  - kind: CloudServer
    id: ded733e8b421eaeb534097ca
    name: shop-cloudserver
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:45.228981+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO2A4
    tags:
    - shop
    - k8s-l2o4mhpky6ye4ozk
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:47.133353+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:17:46.733350+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
      e9bb17bca3f2c9bf9c6316b9: {$resource: e9bb17bca3f2c9bf9c6316b9}
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
      19c78df48f4ff31e78de5857: {$resource: 19c78df48f4ff31e78de5857}
    hidden:
      vpc: {$resource: e6f4590b9a164106cf6a659e}
      boot: {$resource: e8e5216afcbd04c340212ef7}
      key: {$resource: e61a441c12e0c8b2bad640fb}
      interfaces: [{subnet: {$resource: e9bb17bca3f2c9bf9c6316b9}, mac: 'fa:16:3e:00:00:01', ip: 10.20.1.10}]
      userData: I2Nsb3VkLWNvbmZpZwpwYWNrYWdlczogW25naW54XQo=
      halts: false
  - kind: KaaS
    id: eac1c14f30e9c5cc101fbccc
    name: shop-kaas
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:45.240004+00:00
    properties:
      preset: false
      kubernetesVersion: {value: 1.33.2}
      nodePools: [{name: main, nodes: 2, autoscaling: false, creationDate: '2027-01-05T17:17:45.239869Z', instance: {name: K2A4, cpu: '2', ram: '4'}, dataCenter: {name: ITBG-1}, minCount: null, maxCount: null}, {name: jobs, nodes: 2, autoscaling: true, creationDate: '2027-01-05T17:17:45.239882Z', instance: {name: K2A4, cpu: '2', ram: '4'}, dataCenter: {name: ITBG-2}, minCount: 1, maxCount: 5}]
      podcidr: {address: 10.244.0.0/16}
      ha: true
      managementIp: 203.0.113.5
      storage: {maxCumulativeVolumeSize: 200}
      billingPlan: {billingPeriod: Hour}
      apiServerAccessProfile: {authorizedIpRanges: [203.0.113.0/24], enablePrivateCluster: false}
    tags:
    - shop
    - k8s-eyrvq374qerc72zv
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:46.040165+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:45.240164+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
      e9bb17bca3f2c9bf9c6316b9: {$resource: e9bb17bca3f2c9bf9c6316b9}
      3d15eef738c1962e9148624f: {$resource: 3d15eef738c1962e9148624f}
      247a8333f7b0b7d2cda8056c: {$resource: 247a8333f7b0b7d2cda8056c}
    hidden:
      vpc: {$resource: e6f4590b9a164106cf6a659e}
      subnet: {$resource: e9bb17bca3f2c9bf9c6316b9}
      own: [{$resource: 3d15eef738c1962e9148624f}, {$resource: 247a8333f7b0b7d2cda8056c}]
      kubeconfig: null
      token: 1759edc372ae22448b0163c1cd9d2b7d
  - kind: Subnet
    id: 3d15eef738c1962e9148624f
    name: k8s-eyrvq374qerc72zv
    parent:
      $resource: e6f4590b9a164106cf6a659e
    owner: aruba-local
    created: 2027-01-05 17:17:45.240090+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 172.16.0.0/24, gateway: 172.16.0.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 172.16.0.10, count: 245, last: 172.16.0.254}}
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:45.640108+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:45.240106+00:00
    disabled_for: []
    revision: 1
    links:
      eac1c14f30e9c5cc101fbccc: {$resource: eac1c14f30e9c5cc101fbccc}
  - kind: SecurityGroup
    id: 247a8333f7b0b7d2cda8056c
    name: k8s-eyrvq374qerc72zv
    parent:
      $resource: e6f4590b9a164106cf6a659e
    owner: aruba-local
    created: 2027-01-05 17:17:45.240130+00:00
    properties:
      default: false
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:45.640140+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:45.240139+00:00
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
    created: 2027-01-05 17:17:45.312710+00:00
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
    - k8s-hjcwaprv3egiun3p
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:50.884907+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:17:49.984904+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
      e9bb17bca3f2c9bf9c6316b9: {$resource: e9bb17bca3f2c9bf9c6316b9}
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
      19488dec4f65d4d9259f4329: {$resource: 19488dec4f65d4d9259f4329}
    hidden:
      network: {vpc: {$resource: e6f4590b9a164106cf6a659e}, subnet: {$resource: e9bb17bca3f2c9bf9c6316b9}, securityGroup: {$resource: 50f244556f25e2a25a921187}, elasticIp: {$resource: 19488dec4f65d4d9259f4329}}
      ready: 2027-01-05 17:17:46.112771+00:00
  - kind: SecurityRule
    id: ff7b118e820865d6e005b860
    name: shop-traffic-out
    parent:
      $resource: 50f244556f25e2a25a921187
    owner: aruba-local
    created: 2027-01-05 17:17:45.313171+00:00
    properties:
      direction: Egress
      protocol: ANY
      port: null
      target: {kind: IP, value: 0.0.0.0/0}
    tags: []
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:45.513185+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:45.313184+00:00
    disabled_for: []
    revision: 1
    hidden:
      dropped_tags: [k8s-3gmnngerpd53p7fc]
  - kind: VolumeRestore
    id: 1beb37117d41e602eece328b
    name: shop-volumerestore
    parent:
      $resource: 8c778ea6eb2083e6ce164dba
    owner: aruba-local
    created: 2027-01-05 17:17:45.379950+00:00
    tags:
    - shop
    - k8s-s3zjyc46ixbblmy2
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:45.979984+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:45.379983+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: e87a1613e443df789558867f}
  - kind: VPCPeeringRoute
    id: 4a84eb038d1fd9b74d2b9deb
    name: shop-vpcpeeringroute
    parent:
      $resource: 8d723104f77383c13458a748
    owner: aruba-local
    created: 2027-01-05 17:17:45.681125+00:00
    properties:
      linkedResources: []
      localNetworkAddress: 10.20.1.0/24
      remoteNetworkAddress: 10.30.1.0/24
      billingPlan: {billingPeriod: Hour}
    tags:
    - shop
    - k8s-rwn6ri6yuv5zei4h
    state: Active
    since: 2027-01-05 17:17:45.881207+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:45.681206+00:00
    disabled_for: []
    revision: 1
    links:
      e9bb17bca3f2c9bf9c6316b9: {$resource: e9bb17bca3f2c9bf9c6316b9}
      17e0aa3c03983ca8ea7e9d49: {$resource: 17e0aa3c03983ca8ea7e9d49}
    hidden:
      own: [{$resource: 8c25166a1ff39849b4e1357d}]
  - kind: VPCPeeringRoute
    id: 8c25166a1ff39849b4e1357d
    name: shop-vpcpeeringroute
    parent:
      $resource: dd84f39e71545a137a1d5006
    owner: aruba-local
    created: 2027-01-05 17:17:45.681185+00:00
    properties:
      linkedResources: []
      localNetworkAddress: 10.30.1.0/24
      remoteNetworkAddress: 10.20.1.0/24
      billingPlan: {billingPeriod: Hour}
    state: Active
    since: 2027-01-05 17:17:45.881207+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:45.681190+00:00
    disabled_for: []
    revision: 1
    hidden:
      own: [{$resource: 4a84eb038d1fd9b74d2b9deb}]
      mirror: true
  - kind: SecurityRule
    id: ec188efbd080e66e552f233a
    name: shop-https-in
    parent:
      $resource: 50f244556f25e2a25a921187
    owner: aruba-local
    created: 2027-01-05 17:17:45.703748+00:00
    properties:
      direction: Ingress
      protocol: TCP
      port: '443'
      target: {kind: IP, value: 0.0.0.0/0}
    tags: []
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:45.903773+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:45.703772+00:00
    disabled_for: []
    revision: 1
    hidden:
      dropped_tags: [k8s-bbsaq7z6kae4uaux]
  - kind: SecurityRule
    id: f6be1f723405095c8a5006c1
    name: shop-securityrule
    parent:
      $resource: 50f244556f25e2a25a921187
    owner: aruba-local
    created: 2027-01-05 17:17:45.704822+00:00
    properties:
      direction: Ingress
      protocol: TCP
      port: 8000-8100
      target: {kind: IP, value: 10.20.0.0/16}
    tags:
    - shop
    - k8s-cti2odbmny2a2tdv
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:46.756484+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:17:46.556482+00:00
    disabled_for: []
    updated: 2027-01-05 17:17:46.556466+00:00
    revision: 2
    hidden:
      dropped_tags: [shop, k8s-cti2odbmny2a2tdv]
  - kind: VPNRoute
    id: 8c1745a79a6a5f92cca74147
    name: shop-vpnroute
    parent:
      $resource: de1b372ad3fbf47a7e5b1e7f
    owner: aruba-local
    created: 2027-01-05 17:17:45.781981+00:00
    properties:
      onPremSubnet: 192.168.129.0/24
    tags:
    - shop
    - k8s-jycdzqzmapbc6bno
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:45.982007+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:45.782006+00:00
    disabled_for: []
    revision: 1
    links:
      e9bb17bca3f2c9bf9c6316b9: {$resource: e9bb17bca3f2c9bf9c6316b9}
    hidden:
      subnet: {$resource: e9bb17bca3f2c9bf9c6316b9}
  - kind: ContainerRegistry
    id: 71eacd0549a3e80e966e1277
    name: shop-containerregistry
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:47.377676+00:00
    properties:
      preset: false
      billingPlan: {billingPeriod: Hour}
      adminUser: {username: keeper}
      size: Small
    tags:
    - shop
    - k8s-g6c3j7owzyi6uyq5
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:48.177742+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:47.377742+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
      e9bb17bca3f2c9bf9c6316b9: {$resource: e9bb17bca3f2c9bf9c6316b9}
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
    hidden:
      uses: {vpc: {$resource: e6f4590b9a164106cf6a659e}, subnet: {$resource: e9bb17bca3f2c9bf9c6316b9}, securityGroup: {$resource: 50f244556f25e2a25a921187}, publicIp: {$resource: 23a7711a8133287637ebdcd9}, blockStorage: {$resource: 5ba91faf7a024204f7c1bd87}}
      info: {version: 2.12.2, fqdn: 71eacd0549a3e80e966e1277.registry.invalid, publicBaseUrl: 'https://71eacd0549a3e80e966e1277.registry.invalid', privateBaseUrl: 'https://10.20.1.12'}
  - kind: DBaaSDatabase
    id: fb3675b89cdeb3e60870e15c
    name: scratch
    parent:
      $resource: 51ef1922fe43c49e149818d1
    owner: aruba-local
    created: 2027-01-05 17:17:47.535955+00:00
    state: Active
    since: 2027-01-05 17:17:47.535959+00:00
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
      $resource: 51ef1922fe43c49e149818d1
    owner: aruba-local
    created: 2027-01-05 17:17:47.545076+00:00
    state: Active
    since: 2027-01-05 17:17:47.545082+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
  - kind: DBaaSUser
    id: 09e469e6ec62b2c82648ee38
    name: shop
    parent:
      $resource: 51ef1922fe43c49e149818d1
    owner: aruba-local
    created: 2027-01-05 17:17:47.763114+00:00
    state: Active
    since: 2027-01-05 17:17:47.763119+00:00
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
    created: 2027-01-05 17:17:48.347230+00:00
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
    - k8s-lwjkiczzetkyoov6
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:48.547260+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:48.347258+00:00
    disabled_for: []
    revision: 1
    hidden:
      server: {$resource: ded733e8b421eaeb534097ca}
      schedule: {enabled: true, scheduleJobType: Recurring, scheduleAt: null, executeUntil: '2099-12-31T00:00:00+00:00', cron: 0 20 * * *, steps: [{name: power, httpVerb: POST, body: null, resourceUri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers/ded733e8b421eaeb534097ca, actionUri: /poweroff}], nextExecution: null, deactiveReason: None}
      power: Active
  - kind: DBaaSBackup
    id: d450fe4aec4f217bb306d1a8
    name: shop-scratch
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:49.023795+00:00
    properties:
      dataCenter: ITBG-1
      billingPlan: {billingPeriod: Hour}
      dbaas: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/51ef1922fe43c49e149818d1, name: shop-dbaas}
      database: {name: scratch}
      linkedResources: []
      storage: {size: 139}
    tags:
    - k8s-zv34x4szbamfyvfc
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:49.423876+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:49.023874+00:00
    disabled_for: []
    revision: 1
    overrides:
      name: mysql_scratch_20270105171749
    hidden:
      service: {$resource: 51ef1922fe43c49e149818d1}
      data: fb3675b89cdeb3e60870e15c
  - kind: DBaaSBackup
    id: 642bfa42aef9c00b8a64c1b9
    name: shop-dbaasbackup
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:49.034312+00:00
    properties:
      dataCenter: ITBG-1
      billingPlan: {billingPeriod: Hour}
      dbaas: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/51ef1922fe43c49e149818d1, name: shop-dbaas}
      database: {name: shop}
      linkedResources: []
      storage: {size: 136}
    tags:
    - shop
    - k8s-eyxop75zq2bjbcqe
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:49.434411+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:49.034407+00:00
    disabled_for: []
    revision: 1
    overrides:
      name: mysql_shop_20270105171749
    hidden:
      service: {$resource: 51ef1922fe43c49e149818d1}
      data: 79fdef7c42930b33a81ad477
  - kind: DBaaSGrant
    id: 37176e84d977e9933c49d76f
    name: shop
    parent:
      $resource: 79fdef7c42930b33a81ad477
    owner: aruba-local
    created: 2027-01-05 17:17:49.170207+00:00
    state: Active
    since: 2027-01-05 17:17:49.170213+00:00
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
