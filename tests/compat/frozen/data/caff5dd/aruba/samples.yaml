# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:17:15.733256+00:00
objects:
  backups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Backup
    metadata:
      name: shop-backup
      namespace: default
      uid: 434af0ac-7d2e-450a-aaa9-71285b9a323d
      creationTimestamp: '2027-01-05T17:16:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:retentionDays': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-backups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-eeqqvnmm-32c3ae86-d967-4e73-83e3-605215a1d1c9': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:53Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '419'
      finalizers: [metacontroller.io/compositecontroller-backups.arubacloud.com]
      labels: {arubacloud.com/uses-eeqqvnmm-32c3ae86-d967-4e73-83e3-605215a1d1c9: 'true', arubacloud.com/owner-project: 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3107c6c9-cffb-4675-bd0b-fa88d92bf5d6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:52.113Z 434af0ac-7d2e-450a-aaa9-71285b9a323d', arubacloud.com/resource-tenant: ARU-000001 434af0ac-7d2e-450a-aaa9-71285b9a323d, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c 434af0ac-7d2e-450a-aaa9-71285b9a323d', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/backups 434af0ac-7d2e-450a-aaa9-71285b9a323d, arubacloud.com/resource-account: 654c2dacc8d7 434af0ac-7d2e-450a-aaa9-71285b9a323d, arubacloud.com/created-id: b83e90ec17e0aa3c03983ca8 434af0ac-7d2e-450a-aaa9-71285b9a323d}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:52Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:52Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:52Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:49Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: b83e90ec17e0aa3c03983ca8
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, volumeReference default/shop-web1-data e6f4590b9a164106cf6a659e]
      appliedSpec: 4f6d82be35c0
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
      volumeName: shop-web1-data
      expiryTime: '2027-02-04T17:16:52Z'
      creationTime: '2027-01-05T17:16:52Z'
      volumeID: e6f4590b9a164106cf6a659e
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-registry-data
      namespace: default
      uid: 5a8f85c3-52e0-465f-ba4f-cd6f63b3b2c7
      creationTimestamp: '2027-01-05T17:16:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '582'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3107c6c9-cffb-4675-bd0b-fa88d92bf5d6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:50.776Z 5a8f85c3-52e0-465f-ba4f-cd6f63b3b2c7', arubacloud.com/resource-tenant: ARU-000001 5a8f85c3-52e0-465f-ba4f-cd6f63b3b2c7, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c 5a8f85c3-52e0-465f-ba4f-cd6f63b3b2c7', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 5a8f85c3-52e0-465f-ba4f-cd6f63b3b2c7, arubacloud.com/resource-account: 654c2dacc8d7 5a8f85c3-52e0-465f-ba4f-cd6f63b3b2c7, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 5a8f85c3-52e0-465f-ba4f-cd6f63b3b2c7, arubacloud.com/used-by: ContainerRegistry default/shop-containerregistry}
      labels: {arubacloud.com/owner-project: 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6}
    spec:
      sizeGB: 20
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      zone: ITBG-1
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:49Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 5a74ff756b4a
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Used
      sizeGB: 20
      usedBy: default/shop-containerregistry
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-scratch
      annotations: {arubacloud.com/allow-restore: shop-volumerestore, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3107c6c9-cffb-4675-bd0b-fa88d92bf5d6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:50.776Z 608413af-5b26-44d1-935e-a3a96a534167', arubacloud.com/resource-tenant: ARU-000001 608413af-5b26-44d1-935e-a3a96a534167, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c 608413af-5b26-44d1-935e-a3a96a534167', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 608413af-5b26-44d1-935e-a3a96a534167, arubacloud.com/resource-account: 654c2dacc8d7 608413af-5b26-44d1-935e-a3a96a534167, arubacloud.com/created-id: e87a1613e443df789558867f 608413af-5b26-44d1-935e-a3a96a534167, arubacloud.com/overwritten-by: default/shop-volumerestore a8ca3d0a-70b5-4820-91ef-bb5b8c5d5201}
      namespace: default
      uid: 608413af-5b26-44d1-935e-a3a96a534167
      creationTimestamp: '2027-01-05T17:16:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/allow-restore': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:51Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/overwritten-by': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '452'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      labels: {arubacloud.com/owner-project: 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6}
    spec:
      sizeGB: 20
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      zone: ITBG-1
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:49Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 5a74ff756b4a
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: NotUsed
      sizeGB: 20
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-web1-boot
      namespace: default
      uid: 4f692549-5967-4b52-ac4c-2334ddae94fe
      creationTimestamp: '2027-01-05T17:16:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:55Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '530'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3107c6c9-cffb-4675-bd0b-fa88d92bf5d6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:50.818Z 4f692549-5967-4b52-ac4c-2334ddae94fe', arubacloud.com/resource-tenant: ARU-000001 4f692549-5967-4b52-ac4c-2334ddae94fe, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c 4f692549-5967-4b52-ac4c-2334ddae94fe', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 4f692549-5967-4b52-ac4c-2334ddae94fe, arubacloud.com/resource-account: 654c2dacc8d7 4f692549-5967-4b52-ac4c-2334ddae94fe, arubacloud.com/created-id: e8e5216afcbd04c340212ef7 4f692549-5967-4b52-ac4c-2334ddae94fe, arubacloud.com/used-by: CloudServer default/shop-cloudserver}
      labels: {arubacloud.com/owner-project: 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:49Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e8e5216afcbd04c340212ef7
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: b68c4ef4caaf
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Used
      sizeGB: 40
      usedBy: default/shop-cloudserver
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-web1-data
      namespace: default
      uid: 32c3ae86-d967-4e73-83e3-605215a1d1c9
      creationTimestamp: '2027-01-05T17:16:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:55Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '561'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3107c6c9-cffb-4675-bd0b-fa88d92bf5d6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:50.819Z 32c3ae86-d967-4e73-83e3-605215a1d1c9', arubacloud.com/resource-tenant: ARU-000001 32c3ae86-d967-4e73-83e3-605215a1d1c9, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c 32c3ae86-d967-4e73-83e3-605215a1d1c9', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 32c3ae86-d967-4e73-83e3-605215a1d1c9, arubacloud.com/resource-account: 654c2dacc8d7 32c3ae86-d967-4e73-83e3-605215a1d1c9, arubacloud.com/created-id: e6f4590b9a164106cf6a659e 32c3ae86-d967-4e73-83e3-605215a1d1c9, arubacloud.com/used-by: CloudServer default/shop-cloudserver}
      labels: {arubacloud.com/owner-project: 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6}
    spec:
      sizeGB: 20
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      zone: ITBG-1
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:49Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 5a74ff756b4a
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Used
      sizeGB: 20
      usedBy: default/shop-cloudserver
  cloudservers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: CloudServer
    metadata:
      name: shop-cloudserver
      namespace: default
      uid: 2ad8425b-e871-46d2-bc04-c5a95f51896c
      creationTimestamp: '2027-01-05T17:16:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:bootVolumeReference': {'f:name': {}}, 'f:dataVolumeReferences': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:flavorName': {}, 'f:keyPairReference': {'f:name': {}}, 'f:region': {}, 'f:resizePolicy': {}, 'f:securityGroupReferences': {}, 'f:subnetReferences': {}, 'f:tags': {}, 'f:tenant': {}, 'f:userData': {}, 'f:vpcReference': {'f:name': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-cloudservers.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/attachments': {}, 'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-cplmtfbr-5e3d39d0-b7e0-4d93-b677-88038beca6e2': {}, 'f:arubacloud.com/uses-eeqqvnmm-32c3ae86-d967-4e73-83e3-605215a1d1c9': {}, 'f:arubacloud.com/uses-esquanab-4f692549-5967-4b52-ac4c-2334ddae94fe': {}, 'f:arubacloud.com/uses-giptoutl-ffc81c28-8a01-4df3-b753-540261326d6a': {}, 'f:arubacloud.com/uses-ibttkbji-ced3d7e6-b554-438b-ac47-00a0b6957698': {}, 'f:arubacloud.com/uses-qjzzeayp-e4bf26d9-c9ae-4380-8c4b-8af962fd42ff': {}, 'f:arubacloud.com/uses-wmgjjdpg-26289696-cafb-41e6-8881-ca74bf2ce8fd': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:55Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '533'
      finalizers: [metacontroller.io/compositecontroller-cloudservers.arubacloud.com]
      labels: {arubacloud.com/uses-eeqqvnmm-32c3ae86-d967-4e73-83e3-605215a1d1c9: 'true', arubacloud.com/uses-esquanab-4f692549-5967-4b52-ac4c-2334ddae94fe: 'true', arubacloud.com/uses-cplmtfbr-5e3d39d0-b7e0-4d93-b677-88038beca6e2: 'true', arubacloud.com/uses-giptoutl-ffc81c28-8a01-4df3-b753-540261326d6a: 'true', arubacloud.com/uses-ibttkbji-ced3d7e6-b554-438b-ac47-00a0b6957698: 'true', arubacloud.com/uses-qjzzeayp-e4bf26d9-c9ae-4380-8c4b-8af962fd42ff: 'true', arubacloud.com/uses-wmgjjdpg-26289696-cafb-41e6-8881-ca74bf2ce8fd: 'true', arubacloud.com/owner-project: 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3107c6c9-cffb-4675-bd0b-fa88d92bf5d6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:53.600Z 2ad8425b-e871-46d2-bc04-c5a95f51896c', arubacloud.com/resource-tenant: ARU-000001 2ad8425b-e871-46d2-bc04-c5a95f51896c, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c 2ad8425b-e871-46d2-bc04-c5a95f51896c', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers 2ad8425b-e871-46d2-bc04-c5a95f51896c, arubacloud.com/resource-account: 654c2dacc8d7 2ad8425b-e871-46d2-bc04-c5a95f51896c, arubacloud.com/attachments: '{"dataVolumeReferences":["e6f4590b9a164106cf6a659e"],"elasticIPReference":["e61a441c12e0c8b2bad640fb"],"securityGroupReferences":["ea7e9d498c778ea6eb2083e6"],"subnetReferences":["ce164dba0ff18e0242af9fc3"]} 2ad8425b-e871-46d2-bc04-c5a95f51896c', arubacloud.com/created-id: ded733e8b421eaeb534097ca 2ad8425b-e871-46d2-bc04-c5a95f51896c}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:53Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:49Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      flavorName: CSO2A4
      resourceID: ded733e8b421eaeb534097ca
      origin: Created
      boundReferences: [bootVolumeReference default/shop-web1-boot e8e5216afcbd04c340212ef7, keyPairReference default/ops-laptop cca5a5a19e4d6e3c1846d424, projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-net 19c78df48f4ff31e78de5857]
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
      publicIP: 203.0.113.3
      vpcID: 19c78df48f4ff31e78de5857
      subnetIDs: [ce164dba0ff18e0242af9fc3]
      securityGroupIDs: [ea7e9d498c778ea6eb2083e6]
      keyPairID: cca5a5a19e4d6e3c1846d424
      bootVolumeID: e8e5216afcbd04c340212ef7
      elasticIPID: e61a441c12e0c8b2bad640fb
      volumeIDs: [e8e5216afcbd04c340212ef7, e6f4590b9a164106cf6a659e]
      appliedSpec: a4984105cf85
      dataVolumeIDs: [e6f4590b9a164106cf6a659e]
  containerregistries.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ContainerRegistry
    metadata:
      name: shop-containerregistry
      namespace: default
      uid: c3286b4e-64dc-4b00-8cc8-287ceb689173
      creationTimestamp: '2027-01-05T17:16:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:adminUsername': {}, 'f:billingPeriod': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:size': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-containerregistries.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-cplmtfbr-5e3d39d0-b7e0-4d93-b677-88038beca6e2': {}, 'f:arubacloud.com/uses-ibttkbji-ced3d7e6-b554-438b-ac47-00a0b6957698': {}, 'f:arubacloud.com/uses-mslgldbm-5a8f85c3-52e0-465f-ba4f-cd6f63b3b2c7': {}, 'f:arubacloud.com/uses-qjzzeayp-e4bf26d9-c9ae-4380-8c4b-8af962fd42ff': {}, 'f:arubacloud.com/uses-wochhthv-90cbf068-e07c-4c7a-b7ae-aca31b82f225': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '573'
      finalizers: [metacontroller.io/compositecontroller-containerregistries.arubacloud.com]
      labels: {arubacloud.com/uses-mslgldbm-5a8f85c3-52e0-465f-ba4f-cd6f63b3b2c7: 'true', arubacloud.com/uses-cplmtfbr-5e3d39d0-b7e0-4d93-b677-88038beca6e2: 'true', arubacloud.com/uses-ibttkbji-ced3d7e6-b554-438b-ac47-00a0b6957698: 'true', arubacloud.com/uses-qjzzeayp-e4bf26d9-c9ae-4380-8c4b-8af962fd42ff: 'true', arubacloud.com/uses-wochhthv-90cbf068-e07c-4c7a-b7ae-aca31b82f225: 'true', arubacloud.com/owner-project: 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3107c6c9-cffb-4675-bd0b-fa88d92bf5d6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:55.473Z c3286b4e-64dc-4b00-8cc8-287ceb689173', arubacloud.com/resource-tenant: ARU-000001 c3286b4e-64dc-4b00-8cc8-287ceb689173, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c c3286b4e-64dc-4b00-8cc8-287ceb689173', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Container/registries c3286b4e-64dc-4b00-8cc8-287ceb689173, arubacloud.com/resource-account: 654c2dacc8d7 c3286b4e-64dc-4b00-8cc8-287ceb689173, arubacloud.com/created-id: 09e469e6ec62b2c82648ee38 c3286b4e-64dc-4b00-8cc8-287ceb689173}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:53Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:49Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 09e469e6ec62b2c82648ee38
      origin: Created
      boundReferences: [elasticIPReference default/shop-registry-ip 19488dec4f65d4d9259f4329, projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web ea7e9d498c778ea6eb2083e6, subnetReference default/shop-front ce164dba0ff18e0242af9fc3, volumeReference default/shop-registry-data 23a7711a8133287637ebdcd9, vpcReference default/shop-net 19c78df48f4ff31e78de5857]
      appliedSpec: 10793ccff27f
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
      url: https://09e469e6ec62b2c82648ee38.registry.invalid
      passwordState: Missing
      vpcID: 19c78df48f4ff31e78de5857
      subnetID: ce164dba0ff18e0242af9fc3
      securityGroupID: ea7e9d498c778ea6eb2083e6
      elasticIPID: 19488dec4f65d4d9259f4329
      volumeID: 23a7711a8133287637ebdcd9
  dbaasbackups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSBackup
    metadata:
      name: shop-dbaasbackup
      namespace: default
      uid: 30c29c53-4aa7-4f07-9fc6-72ce26e0341d
      creationTimestamp: '2027-01-05T17:16:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:databaseReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-raznunsu-366bb94d-1b13-4651-997f-9ab1f45f5f77': {}, 'f:arubacloud.com/uses-wiotkuvd-2e751a27-e03e-477b-8d6a-70b2c8c340f8': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '568'
      finalizers: [metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com]
      labels: {arubacloud.com/uses-raznunsu-366bb94d-1b13-4651-997f-9ab1f45f5f77: 'true', arubacloud.com/uses-wiotkuvd-2e751a27-e03e-477b-8d6a-70b2c8c340f8: 'true', arubacloud.com/owner-project: 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3107c6c9-cffb-4675-bd0b-fa88d92bf5d6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:55.673Z 30c29c53-4aa7-4f07-9fc6-72ce26e0341d', arubacloud.com/resource-tenant: ARU-000001 30c29c53-4aa7-4f07-9fc6-72ce26e0341d, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c 30c29c53-4aa7-4f07-9fc6-72ce26e0341d', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups 30c29c53-4aa7-4f07-9fc6-72ce26e0341d, arubacloud.com/resource-account: 654c2dacc8d7 30c29c53-4aa7-4f07-9fc6-72ce26e0341d, arubacloud.com/created-id: 642bfa42aef9c00b8a64c1b9 30c29c53-4aa7-4f07-9fc6-72ce26e0341d}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:49Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 642bfa42aef9c00b8a64c1b9
      origin: Created
      boundReferences: [databaseReference default/shop shop~cea9a344d15f, dbaasReference default/shop-dbaas 51ef1922fe43c49e149818d1, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c87c32fa705a
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
      cloudName: mysql_shop_20270105171655
      sizeBytes: 136
      creationTime: '2027-01-05T17:16:55Z'
      databaseID: shop~cea9a344d15f
      dbaasID: 51ef1922fe43c49e149818d1
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSBackup
    metadata:
      name: shop-scratch
      namespace: default
      uid: c2d93bed-9034-491d-8c2b-e6a1d440f36b
      creationTimestamp: '2027-01-05T17:16:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:databaseReference': {'f:name': {}}, 'f:region': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-nsvefsek-23f81637-9bac-4e07-98f9-8f531c4e5ebc': {}, 'f:arubacloud.com/uses-wiotkuvd-2e751a27-e03e-477b-8d6a-70b2c8c340f8': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '567'
      finalizers: [metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com]
      labels: {arubacloud.com/uses-nsvefsek-23f81637-9bac-4e07-98f9-8f531c4e5ebc: 'true', arubacloud.com/uses-wiotkuvd-2e751a27-e03e-477b-8d6a-70b2c8c340f8: 'true', arubacloud.com/owner-project: 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3107c6c9-cffb-4675-bd0b-fa88d92bf5d6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:55.673Z c2d93bed-9034-491d-8c2b-e6a1d440f36b', arubacloud.com/resource-tenant: ARU-000001 c2d93bed-9034-491d-8c2b-e6a1d440f36b, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c c2d93bed-9034-491d-8c2b-e6a1d440f36b', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups c2d93bed-9034-491d-8c2b-e6a1d440f36b, arubacloud.com/resource-account: 654c2dacc8d7 c2d93bed-9034-491d-8c2b-e6a1d440f36b, arubacloud.com/created-id: d450fe4aec4f217bb306d1a8 c2d93bed-9034-491d-8c2b-e6a1d440f36b}
    spec:
      databaseReference: {name: shop-scratch}
      region: ITBG-Bergamo
      zone: ''
    status:
      observedGeneration: 1
      dbaasReference: {name: shop-dbaas, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:49Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: d450fe4aec4f217bb306d1a8
      origin: Created
      boundReferences: [databaseReference default/shop-scratch scratch~df8815378ebd, dbaasReference default/shop-dbaas 51ef1922fe43c49e149818d1, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 267bed85ea4d
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
      cloudName: mysql_scratch_20270105171655
      sizeBytes: 139
      creationTime: '2027-01-05T17:16:55Z'
      databaseID: scratch~df8815378ebd
      dbaasID: 51ef1922fe43c49e149818d1
  dbaasdatabases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSDatabase
    metadata:
      name: shop-scratch
      annotations: {arubacloud.com/allow-restore: shop-dbaasrestore, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop-dbaas","uid":"2e751a27-e03e-477b-8d6a-70b2c8c340f8","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:54.817Z 23f81637-9bac-4e07-98f9-8f531c4e5ebc', arubacloud.com/resource-tenant: ARU-000001 23f81637-9bac-4e07-98f9-8f531c4e5ebc, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c 23f81637-9bac-4e07-98f9-8f531c4e5ebc', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/51ef1922fe43c49e149818d1/databases 23f81637-9bac-4e07-98f9-8f531c4e5ebc, arubacloud.com/resource-account: 654c2dacc8d7 23f81637-9bac-4e07-98f9-8f531c4e5ebc, arubacloud.com/requested: scratch 23f81637-9bac-4e07-98f9-8f531c4e5ebc, arubacloud.com/created-id: scratch~df8815378ebd 23f81637-9bac-4e07-98f9-8f531c4e5ebc, arubacloud.com/overwritten-by: default/shop-dbaasrestore c7d1b05f-6239-40a4-9829-6051f09fc5b8, arubacloud.com/overwritten-at: '2027-01-05T17:16:56Z 23f81637-9bac-4e07-98f9-8f531c4e5ebc'}
      namespace: default
      uid: 23f81637-9bac-4e07-98f9-8f531c4e5ebc
      creationTimestamp: '2027-01-05T17:16:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/allow-restore': {}}}, 'f:spec': {'f:dbaasReference': {'f:name': {}}, 'f:name': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:55Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/overwritten-at': {}, 'f:arubacloud.com/overwritten-by': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6': {}}}}}]
      resourceVersion: '577'
      finalizers: [metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com]
      labels: {arubacloud.com/owner-dbaas: 2e751a27-e03e-477b-8d6a-70b2c8c340f8, arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6: 'true'}
    spec:
      dbaasReference: {name: shop-dbaas}
      name: scratch
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:49Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: 51ef1922fe43c49e149818d1
      account: 654c2dacc8d7
      resourceID: scratch~df8815378ebd
      origin: Created
      boundReferences: [dbaasReference default/shop-dbaas 51ef1922fe43c49e149818d1, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: a1ef828c8919
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      creationTime: '2027-01-05T17:16:54Z'
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSDatabase
    metadata:
      name: shop
      namespace: default
      uid: 366bb94d-1b13-4651-997f-9ab1f45f5f77
      creationTimestamp: '2027-01-05T17:16:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dbaasReference': {'f:name': {}}, 'f:name': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:55Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '534'
      finalizers: [metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop-dbaas","uid":"2e751a27-e03e-477b-8d6a-70b2c8c340f8","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:54.866Z 366bb94d-1b13-4651-997f-9ab1f45f5f77', arubacloud.com/resource-tenant: ARU-000001 366bb94d-1b13-4651-997f-9ab1f45f5f77, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c 366bb94d-1b13-4651-997f-9ab1f45f5f77', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/51ef1922fe43c49e149818d1/databases 366bb94d-1b13-4651-997f-9ab1f45f5f77, arubacloud.com/resource-account: 654c2dacc8d7 366bb94d-1b13-4651-997f-9ab1f45f5f77, arubacloud.com/requested: shop 366bb94d-1b13-4651-997f-9ab1f45f5f77, arubacloud.com/created-id: shop~cea9a344d15f 366bb94d-1b13-4651-997f-9ab1f45f5f77}
      labels: {arubacloud.com/owner-dbaas: 2e751a27-e03e-477b-8d6a-70b2c8c340f8, arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6: 'true'}
    spec:
      tenant: ARU-000001
      dbaasReference: {name: shop-dbaas}
      name: shop
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:49Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: 51ef1922fe43c49e149818d1
      account: 654c2dacc8d7
      resourceID: shop~cea9a344d15f
      origin: Created
      boundReferences: [dbaasReference default/shop-dbaas 51ef1922fe43c49e149818d1, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 45eb53e244ad
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      creationTime: '2027-01-05T17:16:54Z'
  dbaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: shop-dbaas
      namespace: default
      uid: 2e751a27-e03e-477b-8d6a-70b2c8c340f8
      creationTimestamp: '2027-01-05T17:16:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:autoscaling': {'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:engine': {}, 'f:flavorName': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-buwejmuk-3cf1b0e1-1339-4b79-bc65-58dfbd30f282': {}, 'f:arubacloud.com/uses-cplmtfbr-5e3d39d0-b7e0-4d93-b677-88038beca6e2': {}, 'f:arubacloud.com/uses-ibttkbji-ced3d7e6-b554-438b-ac47-00a0b6957698': {}, 'f:arubacloud.com/uses-qjzzeayp-e4bf26d9-c9ae-4380-8c4b-8af962fd42ff': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '503'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      labels: {arubacloud.com/uses-buwejmuk-3cf1b0e1-1339-4b79-bc65-58dfbd30f282: 'true', arubacloud.com/uses-ibttkbji-ced3d7e6-b554-438b-ac47-00a0b6957698: 'true', arubacloud.com/uses-cplmtfbr-5e3d39d0-b7e0-4d93-b677-88038beca6e2: 'true', arubacloud.com/uses-qjzzeayp-e4bf26d9-c9ae-4380-8c4b-8af962fd42ff: 'true', arubacloud.com/owner-project: 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3107c6c9-cffb-4675-bd0b-fa88d92bf5d6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:53.629Z 2e751a27-e03e-477b-8d6a-70b2c8c340f8', arubacloud.com/resource-tenant: ARU-000001 2e751a27-e03e-477b-8d6a-70b2c8c340f8, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c 2e751a27-e03e-477b-8d6a-70b2c8c340f8', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas 2e751a27-e03e-477b-8d6a-70b2c8c340f8, arubacloud.com/resource-account: 654c2dacc8d7 2e751a27-e03e-477b-8d6a-70b2c8c340f8, arubacloud.com/created-id: 51ef1922fe43c49e149818d1 2e751a27-e03e-477b-8d6a-70b2c8c340f8}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:53Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:49Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 51ef1922fe43c49e149818d1
      origin: Created
      boundReferences: [elasticIPReference default/shop-db-ip b4862b21fb97d43588561712, projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web ea7e9d498c778ea6eb2083e6, subnetReference default/shop-front ce164dba0ff18e0242af9fc3, vpcReference default/shop-net 19c78df48f4ff31e78de5857]
      appliedSpec: 8797364242a0
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
      sizeGB: 40
      privateIP: 10.20.1.11
      publicIP: 203.0.113.1
      vpcID: 19c78df48f4ff31e78de5857
      subnetID: ce164dba0ff18e0242af9fc3
      securityGroupID: ea7e9d498c778ea6eb2083e6
      elasticIPID: b4862b21fb97d43588561712
  dbaasgrants.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSGrant
    metadata:
      name: shop-dbaasgrant
      namespace: default
      uid: bfc9210f-226a-443d-8531-a097d702baab
      creationTimestamp: '2027-01-05T17:16:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:connectionSecret': {'f:name': {}}, 'f:databaseReference': {'f:name': {}}, 'f:role': {}, 'f:tenant': {}, 'f:userReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasgrants.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaasdatabase': {}, 'f:arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6': {}, 'f:arubacloud.com/uses-wiotkuvd-2e751a27-e03e-477b-8d6a-70b2c8c340f8': {}, 'f:arubacloud.com/uses-yivmhpcz-d0ce2b56-6ac7-474f-aeec-76d20aa239cc': {}}}}}]
      resourceVersion: '572'
      finalizers: [metacontroller.io/compositecontroller-dbaasgrants.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaSDatabase","namespace":"default","name":"shop","uid":"366bb94d-1b13-4651-997f-9ab1f45f5f77","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:56.077Z bfc9210f-226a-443d-8531-a097d702baab', arubacloud.com/resource-tenant: ARU-000001 bfc9210f-226a-443d-8531-a097d702baab, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c bfc9210f-226a-443d-8531-a097d702baab', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/51ef1922fe43c49e149818d1/databases/shop~cea9a344d15f/grants bfc9210f-226a-443d-8531-a097d702baab, arubacloud.com/resource-account: 654c2dacc8d7 bfc9210f-226a-443d-8531-a097d702baab, arubacloud.com/requested: shop bfc9210f-226a-443d-8531-a097d702baab, arubacloud.com/created-id: shop~e5e8d16977c2 bfc9210f-226a-443d-8531-a097d702baab}
      labels: {arubacloud.com/uses-wiotkuvd-2e751a27-e03e-477b-8d6a-70b2c8c340f8: 'true', arubacloud.com/uses-yivmhpcz-d0ce2b56-6ac7-474f-aeec-76d20aa239cc: 'true', arubacloud.com/owner-dbaasdatabase: 366bb94d-1b13-4651-997f-9ab1f45f5f77, arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:49Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: 51ef1922fe43c49e149818d1
      databaseID: shop~cea9a344d15f
      account: 654c2dacc8d7
      resourceID: shop~e5e8d16977c2
      origin: Created
      boundReferences: [databaseReference default/shop shop~cea9a344d15f, dbaasReference default/shop-dbaas 51ef1922fe43c49e149818d1, projectReference default/shop-prod 4da5e709d4713d60c8a70639, userReference default/shop shop~dfd3d0aa8f15]
      appliedSpec: 3ca390b0386f
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      userID: shop~dfd3d0aa8f15
      connection: {names: [shop-database], version: beba2944-eeda-4653-a26a-5385f75c9600/570, source: 41cbeaac-acbb-4104-8f22-ea731d295e2f/63/password, time: '2027-01-05T17:16:56Z'}
  dbaasrestores.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSRestore
    metadata:
      name: shop-dbaasrestore
      namespace: default
      uid: c7d1b05f-6239-40a4-9829-6051f09fc5b8
      creationTimestamp: '2027-01-05T17:16:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:backupReference': {'f:name': {}}, 'f:databaseReference': {'f:name': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasrestores.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-nsvefsek-23f81637-9bac-4e07-98f9-8f531c4e5ebc': {}, 'f:arubacloud.com/uses-wiotkuvd-2e751a27-e03e-477b-8d6a-70b2c8c340f8': {}, 'f:arubacloud.com/uses-ydfjpuhx-c2d93bed-9034-491d-8c2b-e6a1d440f36b': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:13Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '585'
      finalizers: [metacontroller.io/compositecontroller-dbaasrestores.arubacloud.com]
      labels: {arubacloud.com/uses-nsvefsek-23f81637-9bac-4e07-98f9-8f531c4e5ebc: 'true', arubacloud.com/uses-wiotkuvd-2e751a27-e03e-477b-8d6a-70b2c8c340f8: 'true', arubacloud.com/uses-ydfjpuhx-c2d93bed-9034-491d-8c2b-e6a1d440f36b: 'true', arubacloud.com/owner-project: 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3107c6c9-cffb-4675-bd0b-fa88d92bf5d6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:56.722Z c7d1b05f-6239-40a4-9829-6051f09fc5b8', arubacloud.com/resource-tenant: ARU-000001 c7d1b05f-6239-40a4-9829-6051f09fc5b8, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c c7d1b05f-6239-40a4-9829-6051f09fc5b8', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups c7d1b05f-6239-40a4-9829-6051f09fc5b8, arubacloud.com/resource-account: 654c2dacc8d7 c7d1b05f-6239-40a4-9829-6051f09fc5b8, arubacloud.com/created-id: accepted-c7d1b05f-6239-40a4-9829-6051f09fc5b8 c7d1b05f-6239-40a4-9829-6051f09fc5b8}
    spec:
      tenant: ARU-000001
      backupReference: {name: shop-scratch}
      databaseReference: {name: shop-scratch}
    status:
      observedGeneration: 1
      dbaasReference: {name: shop-dbaas, namespace: default}
      phase: Active
      message: 'The cloud has accepted the restore, but does not report its result: check the data, then delete this object'
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:59Z'}, {type: Provisioning, status: 'False', reason: Synchronized, message: Provisioning Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:13Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:13Z'}, {type: Ready, status: 'True', reason: Available, message: 'The cloud has accepted the restore, but does not report its result: check the data, then delete this object', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:13Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:49Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: accepted-c7d1b05f-6239-40a4-9829-6051f09fc5b8
      origin: Created
      boundReferences: [backupReference default/shop-scratch d450fe4aec4f217bb306d1a8, databaseReference default/shop-scratch scratch~df8815378ebd, dbaasReference default/shop-dbaas 51ef1922fe43c49e149818d1, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      backupID: d450fe4aec4f217bb306d1a8
      databaseID: scratch~df8815378ebd
      dbaasID: 51ef1922fe43c49e149818d1
      appliedSpec: 44136fa355b3
      cloudState: Active
  dbaasusers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSUser
    metadata:
      name: shop
      namespace: default
      uid: d0ce2b56-6ac7-474f-aeec-76d20aa239cc
      creationTimestamp: '2027-01-05T17:16:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dbaasReference': {'f:name': {}}, 'f:passwordFrom': {'f:secretKeyRef': {'f:key': {}, 'f:name': {}}}, 'f:tenant': {}, 'f:username': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasusers.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:55Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6': {}}}}}]
      resourceVersion: '546'
      finalizers: [metacontroller.io/compositecontroller-dbaasusers.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop-dbaas","uid":"2e751a27-e03e-477b-8d6a-70b2c8c340f8","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:55.011Z d0ce2b56-6ac7-474f-aeec-76d20aa239cc', arubacloud.com/resource-tenant: ARU-000001 d0ce2b56-6ac7-474f-aeec-76d20aa239cc, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c d0ce2b56-6ac7-474f-aeec-76d20aa239cc', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/51ef1922fe43c49e149818d1/users d0ce2b56-6ac7-474f-aeec-76d20aa239cc, arubacloud.com/resource-account: 654c2dacc8d7 d0ce2b56-6ac7-474f-aeec-76d20aa239cc, arubacloud.com/requested: shop d0ce2b56-6ac7-474f-aeec-76d20aa239cc, arubacloud.com/created-id: shop~dfd3d0aa8f15 d0ce2b56-6ac7-474f-aeec-76d20aa239cc}
      labels: {arubacloud.com/owner-dbaas: 2e751a27-e03e-477b-8d6a-70b2c8c340f8, arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6: 'true'}
    spec:
      tenant: ARU-000001
      dbaasReference: {name: shop-dbaas}
      username: shop
      passwordFrom: {secretKeyRef: {name: shop-password, key: password}}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:49Z'}]
      seenSecret: 41cbeaac-acbb-4104-8f22-ea731d295e2f/63/password
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: 51ef1922fe43c49e149818d1
      account: 654c2dacc8d7
      resourceID: shop~dfd3d0aa8f15
      origin: Created
      boundReferences: [dbaasReference default/shop-dbaas 51ef1922fe43c49e149818d1, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      sentSecret: 41cbeaac-acbb-4104-8f22-ea731d295e2f/63/password
      secretDigest: 8ada0fe43585b708:fc3c6f76520e0d291dfc0e81
      appliedSpec: dc0425d44b3a
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-db-ip
      namespace: default
      uid: 3cf1b0e1-1339-4b79-bc65-58dfbd30f282
      creationTimestamp: '2027-01-05T17:16:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '517'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3107c6c9-cffb-4675-bd0b-fa88d92bf5d6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:50.818Z 3cf1b0e1-1339-4b79-bc65-58dfbd30f282', arubacloud.com/resource-tenant: ARU-000001 3cf1b0e1-1339-4b79-bc65-58dfbd30f282, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c 3cf1b0e1-1339-4b79-bc65-58dfbd30f282', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 3cf1b0e1-1339-4b79-bc65-58dfbd30f282, arubacloud.com/resource-account: 654c2dacc8d7 3cf1b0e1-1339-4b79-bc65-58dfbd30f282, arubacloud.com/created-id: b4862b21fb97d43588561712 3cf1b0e1-1339-4b79-bc65-58dfbd30f282, arubacloud.com/used-by: DBaaS default/shop-dbaas}
      labels: {arubacloud.com/owner-project: 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:49Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: b4862b21fb97d43588561712
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Used
      address: 203.0.113.1
      usedBy: default/shop-dbaas
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-front-ip
      namespace: default
      uid: ffc81c28-8a01-4df3-b753-540261326d6a
      creationTimestamp: '2027-01-05T17:16:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:55Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '531'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3107c6c9-cffb-4675-bd0b-fa88d92bf5d6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:50.879Z ffc81c28-8a01-4df3-b753-540261326d6a', arubacloud.com/resource-tenant: ARU-000001 ffc81c28-8a01-4df3-b753-540261326d6a, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c ffc81c28-8a01-4df3-b753-540261326d6a', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps ffc81c28-8a01-4df3-b753-540261326d6a, arubacloud.com/resource-account: 654c2dacc8d7 ffc81c28-8a01-4df3-b753-540261326d6a, arubacloud.com/created-id: e61a441c12e0c8b2bad640fb ffc81c28-8a01-4df3-b753-540261326d6a, arubacloud.com/used-by: CloudServer default/shop-cloudserver}
      labels: {arubacloud.com/owner-project: 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:49Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e61a441c12e0c8b2bad640fb
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Used
      address: 203.0.113.3
      usedBy: default/shop-cloudserver
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-registry-ip
      namespace: default
      uid: 90cbf068-e07c-4c7a-b7ae-aca31b82f225
      creationTimestamp: '2027-01-05T17:16:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '581'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3107c6c9-cffb-4675-bd0b-fa88d92bf5d6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:50.819Z 90cbf068-e07c-4c7a-b7ae-aca31b82f225', arubacloud.com/resource-tenant: ARU-000001 90cbf068-e07c-4c7a-b7ae-aca31b82f225, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c 90cbf068-e07c-4c7a-b7ae-aca31b82f225', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 90cbf068-e07c-4c7a-b7ae-aca31b82f225, arubacloud.com/resource-account: 654c2dacc8d7 90cbf068-e07c-4c7a-b7ae-aca31b82f225, arubacloud.com/created-id: 19488dec4f65d4d9259f4329 90cbf068-e07c-4c7a-b7ae-aca31b82f225, arubacloud.com/used-by: ContainerRegistry default/shop-containerregistry}
      labels: {arubacloud.com/owner-project: 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:49Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 19488dec4f65d4d9259f4329
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Used
      address: 203.0.113.2
      usedBy: default/shop-containerregistry
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-vpn
      namespace: default
      uid: 68f31c31-1581-4964-b7b6-dc31e218c9bf
      creationTimestamp: '2027-01-05T17:16:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '494'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3107c6c9-cffb-4675-bd0b-fa88d92bf5d6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:50.879Z 68f31c31-1581-4964-b7b6-dc31e218c9bf', arubacloud.com/resource-tenant: ARU-000001 68f31c31-1581-4964-b7b6-dc31e218c9bf, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c 68f31c31-1581-4964-b7b6-dc31e218c9bf', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 68f31c31-1581-4964-b7b6-dc31e218c9bf, arubacloud.com/resource-account: 654c2dacc8d7 68f31c31-1581-4964-b7b6-dc31e218c9bf, arubacloud.com/created-id: 5487ce1eaf19922ad9b8a714 68f31c31-1581-4964-b7b6-dc31e218c9bf, arubacloud.com/used-by: VPNTunnel default/shop-office}
      labels: {arubacloud.com/owner-project: 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:49Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5487ce1eaf19922ad9b8a714
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Used
      address: 203.0.113.4
      usedBy: default/shop-office
  kaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KaaS
    metadata:
      name: shop-kaas
      namespace: default
      uid: c57e52ee-13bb-4e94-8e75-3aec4eb95de8
      creationTimestamp: '2027-01-05T17:16:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:apiServer': {'f:allowedCIDRs': {}, 'f:private': {}}, 'f:billingPeriod': {}, 'f:connectionSecret': {'f:name': {}}, 'f:deleteLoadBalancerIPs': {}, 'f:highAvailability': {}, 'f:kubernetesVersion': {}, 'f:maxStorageGB': {}, 'f:nodeCIDR': {}, 'f:nodePools': {'k:{"name":"jobs"}': {.: {}, 'f:autoscaling': {'f:max': {}, 'f:min': {}}, 'f:flavorName': {}, 'f:name': {}, 'f:nodes': {}, 'f:zone': {}}, 'k:{"name":"main"}': {.: {}, 'f:flavorName': {}, 'f:name': {}, 'f:nodes': {}, 'f:zone': {}}}, 'f:podCIDR': {}, 'f:region': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/items-requested': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-cplmtfbr-5e3d39d0-b7e0-4d93-b677-88038beca6e2': {}, 'f:arubacloud.com/uses-qjzzeayp-e4bf26d9-c9ae-4380-8c4b-8af962fd42ff': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '504'
      finalizers: [metacontroller.io/compositecontroller-kaases.arubacloud.com]
      labels: {arubacloud.com/uses-cplmtfbr-5e3d39d0-b7e0-4d93-b677-88038beca6e2: 'true', arubacloud.com/uses-qjzzeayp-e4bf26d9-c9ae-4380-8c4b-8af962fd42ff: 'true', arubacloud.com/owner-project: 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3107c6c9-cffb-4675-bd0b-fa88d92bf5d6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:53.622Z c57e52ee-13bb-4e94-8e75-3aec4eb95de8', arubacloud.com/resource-tenant: ARU-000001 c57e52ee-13bb-4e94-8e75-3aec4eb95de8, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c c57e52ee-13bb-4e94-8e75-3aec4eb95de8', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Container/kaas c57e52ee-13bb-4e94-8e75-3aec4eb95de8, arubacloud.com/resource-account: 654c2dacc8d7 c57e52ee-13bb-4e94-8e75-3aec4eb95de8, arubacloud.com/items-requested: '{"nodePools":{"jobs":"new@437","main":"new@437"}} c57e52ee-13bb-4e94-8e75-3aec4eb95de8', arubacloud.com/created-id: eac1c14f30e9c5cc101fbccc c57e52ee-13bb-4e94-8e75-3aec4eb95de8}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:53Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:49Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: eac1c14f30e9c5cc101fbccc
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, subnetReference default/shop-front ce164dba0ff18e0242af9fc3, vpcReference default/shop-net 19c78df48f4ff31e78de5857]
      appliedSpec: ce6baaa32573
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
      kubernetesVersion: 1.33.2
      nodes: 4
      managementIP: 203.0.113.5
      vpcID: 19c78df48f4ff31e78de5857
      subnetID: ce164dba0ff18e0242af9fc3
      nodePoolsMade: ['jobs 2027-01-05T17:16:53.636416Z new@437', 'main 2027-01-05T17:16:53.636397Z new@437']
      connection: {names: [shop-kubeconfig], version: 08179e81-4d2d-4c26-a898-e37a86fcf33d/501, source: eac1c14f30e9c5cc101fbccc/1.33.2, time: '2027-01-05T17:16:54Z'}
  keypairs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KeyPair
    metadata:
      name: ops-laptop
      namespace: default
      uid: 26289696-cafb-41e6-8881-ca74bf2ce8fd
      creationTimestamp: '2027-01-05T17:16:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:value': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-keypairs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:51Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '336'
      finalizers: [metacontroller.io/compositecontroller-keypairs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3107c6c9-cffb-4675-bd0b-fa88d92bf5d6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:50.817Z 26289696-cafb-41e6-8881-ca74bf2ce8fd', arubacloud.com/resource-tenant: ARU-000001 26289696-cafb-41e6-8881-ca74bf2ce8fd, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c 26289696-cafb-41e6-8881-ca74bf2ce8fd', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/keyPairs 26289696-cafb-41e6-8881-ca74bf2ce8fd, arubacloud.com/resource-account: 654c2dacc8d7 26289696-cafb-41e6-8881-ca74bf2ce8fd, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 26289696-cafb-41e6-8881-ca74bf2ce8fd}
      labels: {arubacloud.com/owner-project: 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE ops
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: d35baf4c5f3d
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
  kmips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KMIP
    metadata:
      name: shop-kmip
      namespace: default
      uid: bfd4454e-c37f-4b13-92e3-fd5107f83d95
      creationTimestamp: '2027-01-05T17:16:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:connectionSecret': {'f:name': {}}, 'f:kmsReference': {'f:name': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kmips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-kms': {}, 'f:arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:53Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '427'
      finalizers: [metacontroller.io/compositecontroller-kmips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"KMS","namespace":"default","name":"shop-kms","uid":"d6482aab-498c-4bfa-aed4-7e44a4844764","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:51.929Z bfd4454e-c37f-4b13-92e3-fd5107f83d95', arubacloud.com/resource-tenant: ARU-000001 bfd4454e-c37f-4b13-92e3-fd5107f83d95, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c bfd4454e-c37f-4b13-92e3-fd5107f83d95', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Security/kms/c17c627923c6612f48268673/kmip bfd4454e-c37f-4b13-92e3-fd5107f83d95, arubacloud.com/resource-account: 654c2dacc8d7 bfd4454e-c37f-4b13-92e3-fd5107f83d95, arubacloud.com/created-id: e9bb17bca3f2c9bf9c6316b9 bfd4454e-c37f-4b13-92e3-fd5107f83d95}
      labels: {arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6: 'true', arubacloud.com/owner-kms: d6482aab-498c-4bfa-aed4-7e44a4844764}
    spec:
      tenant: ARU-000001
      kmsReference: {name: shop-kms}
      connectionSecret: {name: shop-kmip}
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:53Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:53Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:53Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}]
      projectID: 4da5e709d4713d60c8a70639
      kmsID: c17c627923c6612f48268673
      account: 654c2dacc8d7
      resourceID: e9bb17bca3f2c9bf9c6316b9
      origin: Created
      boundReferences: [kmsReference default/shop-kms c17c627923c6612f48268673, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 44136fa355b3
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: CertificateAvailable
      connection: {names: [shop-kmip], version: 1e990a45-bfaf-4fd2-8c34-e6c1ee0ceeaa/425, source: 'e9bb17bca3f2c9bf9c6316b9/2027-01-05T17:16:51.958839Z', time: '2027-01-05T17:16:52Z'}
  kmses.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KMS
    metadata:
      name: shop-kms
      namespace: default
      uid: d6482aab-498c-4bfa-aed4-7e44a4844764
      creationTimestamp: '2027-01-05T17:16:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kmses.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:51Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '347'
      finalizers: [metacontroller.io/compositecontroller-kmses.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3107c6c9-cffb-4675-bd0b-fa88d92bf5d6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:50.777Z d6482aab-498c-4bfa-aed4-7e44a4844764', arubacloud.com/resource-tenant: ARU-000001 d6482aab-498c-4bfa-aed4-7e44a4844764, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c d6482aab-498c-4bfa-aed4-7e44a4844764', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Security/kms d6482aab-498c-4bfa-aed4-7e44a4844764, arubacloud.com/resource-account: 654c2dacc8d7 d6482aab-498c-4bfa-aed4-7e44a4844764, arubacloud.com/created-id: c17c627923c6612f48268673 d6482aab-498c-4bfa-aed4-7e44a4844764}
      labels: {arubacloud.com/owner-project: 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      billingPeriod: Hour
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: fa5fd1b46889
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
  kmskeys.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KMSKey
    metadata:
      name: shop-kmskey
      namespace: default
      uid: bf18f589-b2d5-4614-a62b-fecd9b3c8049
      creationTimestamp: '2027-01-05T17:16:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:algorithm': {}, 'f:kmsReference': {'f:name': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-kmskeys.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-kms': {}, 'f:arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:52Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '410'
      finalizers: [metacontroller.io/compositecontroller-kmskeys.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"KMS","namespace":"default","name":"shop-kms","uid":"d6482aab-498c-4bfa-aed4-7e44a4844764","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:51.930Z bf18f589-b2d5-4614-a62b-fecd9b3c8049', arubacloud.com/resource-tenant: ARU-000001 bf18f589-b2d5-4614-a62b-fecd9b3c8049, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c bf18f589-b2d5-4614-a62b-fecd9b3c8049', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Security/kms/c17c627923c6612f48268673/keys bf18f589-b2d5-4614-a62b-fecd9b3c8049, arubacloud.com/resource-account: 654c2dacc8d7 bf18f589-b2d5-4614-a62b-fecd9b3c8049, arubacloud.com/created-id: 85776e9add84f39e71545a13 bf18f589-b2d5-4614-a62b-fecd9b3c8049}
      labels: {arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6: 'true', arubacloud.com/owner-kms: d6482aab-498c-4bfa-aed4-7e44a4844764}
    spec:
      tenant: ARU-000001
      kmsReference: {name: shop-kms}
      algorithm: Aes
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:52Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:52Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:52Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}]
      projectID: 4da5e709d4713d60c8a70639
      kmsID: c17c627923c6612f48268673
      account: 654c2dacc8d7
      resourceID: 85776e9add84f39e71545a13
      origin: Created
      boundReferences: [kmsReference default/shop-kms c17c627923c6612f48268673, projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 9b0d7c690fd3
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: c68b28d7-546f-4cef-bc1a-b9e817f6fdd7
      creationTimestamp: '2027-01-05T17:16:47Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 8c2e43dc-584e-448a-acbd-ae62c586eb8c
      creationTimestamp: '2027-01-05T17:16:47Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 0bfc5707-15dc-417a-bbcd-8f83e305148c
      creationTimestamp: '2027-01-05T17:16:47Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6
      creationTimestamp: '2027-01-05T17:16:50Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '247'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:16:50.478Z 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6', arubacloud.com/resource-tenant: ARU-000001 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6', arubacloud.com/resource-path: /projects 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6, arubacloud.com/resource-account: 654c2dacc8d7 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6}
    spec:
      tenant: ARU-000001
      description: Web shop, production
      tags: [shop, production]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: a7bacd68a612
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
  scheduledjobs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ScheduledJob
    metadata:
      name: shop-scheduledjob
      namespace: default
      uid: b18562ae-8369-40a8-8241-9436a1c871c8
      creationTimestamp: '2027-01-05T17:16:50Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:action': {}, 'f:cron': {}, 'f:enabled': {}, 'f:region': {}, 'f:serverReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:until': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-scheduledjobs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-xobpxdsv-2ad8425b-e871-46d2-bc04-c5a95f51896c': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '562'
      finalizers: [metacontroller.io/compositecontroller-scheduledjobs.arubacloud.com]
      labels: {arubacloud.com/uses-xobpxdsv-2ad8425b-e871-46d2-bc04-c5a95f51896c: 'true', arubacloud.com/owner-project: 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3107c6c9-cffb-4675-bd0b-fa88d92bf5d6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:55.652Z b18562ae-8369-40a8-8241-9436a1c871c8', arubacloud.com/resource-tenant: ARU-000001 b18562ae-8369-40a8-8241-9436a1c871c8, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c b18562ae-8369-40a8-8241-9436a1c871c8', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Schedule/jobs b18562ae-8369-40a8-8241-9436a1c871c8, arubacloud.com/resource-account: 654c2dacc8d7 b18562ae-8369-40a8-8241-9436a1c871c8, arubacloud.com/requested: 0f4bc8055bb6 b18562ae-8369-40a8-8241-9436a1c871c8, arubacloud.com/created-id: e5eeac76148b2758d7ab7928 b18562ae-8369-40a8-8241-9436a1c871c8}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e5eeac76148b2758d7ab7928
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 970143d2768d
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
      nextExecution: '2027-01-05T20:00:00Z'
      serverID: ded733e8b421eaeb534097ca
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-password
      namespace: default
      uid: 41cbeaac-acbb-4104-8f22-ea731d295e2f
      creationTimestamp: '2027-01-05T17:16:49Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:type': {}}}]
      resourceVersion: '63'
    type: arubacloud.com/password
    data:
      password: Q2FuYXJ5LTEtd29yZA==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-vpn
      namespace: default
      uid: b7cfb75d-7251-4d9a-a4ed-f26f0de2e956
      creationTimestamp: '2027-01-05T17:16:49Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-05T17:16:49Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:type': {}}}]
      resourceVersion: '64'
    type: arubacloud.com/password
    data:
      password: Q2FuYXJ5LTEtd29yZA==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-kmip
      namespace: default
      ownerReferences: [{apiVersion: arubacloud.com/v1alpha1, kind: KMIP, name: shop-kmip, uid: bfd4454e-c37f-4b13-92e3-fd5107f83d95, controller: true}]
      uid: 1e990a45-bfaf-4fd2-8c34-e6c1ee0ceeaa
      creationTimestamp: '2027-01-05T17:16:53Z'
      managedFields: [{manager: aruba-cloud-operator, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:53Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:tls.crt': {}, 'f:tls.key': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"bfd4454e-c37f-4b13-92e3-fd5107f83d95"}': {.: {}, 'f:apiVersion': {}, 'f:controller': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '425'
    type: arubacloud.com/connection
    data:
      tls.crt: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCmMybHRkV3hoZEdWa0lEZGhNV1ExTURBMk9HUTNNak14TURSbU56Y3pPRE5qTVRNME5UaGhOelE0Ci0tLS0tRU5EIENFUlRJRklDQVRFLS0tLS0K
      tls.key: LS0tLS1CRUdJTiBTSU1VTEFURUQgS0VZLS0tLS0KYzJsdGRXeGhkR1ZrSURkaE1XUTFNREEyT0dRM01qTXhNRFJtTnpjek9ETmpNVE0wTlRoaE56UTQKLS0tLS1FTkQgU0lNVUxBVEVEIEtFWS0tLS0tCg==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-kubeconfig
      namespace: default
      ownerReferences: [{apiVersion: arubacloud.com/v1alpha1, kind: KaaS, name: shop-kaas, uid: c57e52ee-13bb-4e94-8e75-3aec4eb95de8, controller: true}]
      uid: 08179e81-4d2d-4c26-a898-e37a86fcf33d
      creationTimestamp: '2027-01-05T17:16:54Z'
      managedFields: [{manager: aruba-cloud-operator, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:value': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"c57e52ee-13bb-4e94-8e75-3aec4eb95de8"}': {.: {}, 'f:apiVersion': {}, 'f:controller': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '501'
    type: arubacloud.com/connection
    data:
      value: ewogICJhcGlWZXJzaW9uIjogInYxIiwKICAia2luZCI6ICJDb25maWciLAogICJjbHVzdGVycyI6IFsKICAgIHsKICAgICAgIm5hbWUiOiAic2hvcC1rYWFzIiwKICAgICAgImNsdXN0ZXIiOiB7CiAgICAgICAgInNlcnZlciI6ICJodHRwczovL2VhYzFjMTRmMzBlOWM1Y2MxMDFmYmNjYy5rYWFzLmludmFsaWQ6NjQ0MyIKICAgICAgfQogICAgfQogIF0sCiAgInVzZXJzIjogWwogICAgewogICAgICAibmFtZSI6ICJhZG1pbiIsCiAgICAgICJ1c2VyIjogewogICAgICAgICJ0b2tlbiI6ICIxNzU5ZWRjMzcyYWUyMjQ0OGIwMTYzYzFjZDlkMmI3ZCIKICAgICAgfQogICAgfQogIF0sCiAgImNvbnRleHRzIjogWwogICAgewogICAgICAibmFtZSI6ICJzaG9wLWthYXMiLAogICAgICAiY29udGV4dCI6IHsKICAgICAgICAiY2x1c3RlciI6ICJzaG9wLWthYXMiLAogICAgICAgICJ1c2VyIjogImFkbWluIgogICAgICB9CiAgICB9CiAgXSwKICAiY3VycmVudC1jb250ZXh0IjogInNob3Ata2FhcyIKfQo=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-database
      namespace: default
      ownerReferences: [{apiVersion: arubacloud.com/v1alpha1, kind: DBaaSGrant, name: shop-dbaasgrant, uid: bfc9210f-226a-443d-8531-a097d702baab, controller: true}]
      uid: beba2944-eeda-4653-a26a-5385f75c9600
      creationTimestamp: '2027-01-05T17:16:56Z'
      managedFields: [{manager: aruba-cloud-operator, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:database': {}, 'f:host': {}, 'f:password': {}, 'f:port': {}, 'f:publicHost': {}, 'f:username': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"bfc9210f-226a-443d-8531-a097d702baab"}': {.: {}, 'f:apiVersion': {}, 'f:controller': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '570'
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
      uid: ced3d7e6-b554-438b-ac47-00a0b6957698
      creationTimestamp: '2027-01-05T17:16:50Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:53Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '418'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-net","uid":"e4bf26d9-c9ae-4380-8c4b-8af962fd42ff","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:52.086Z ced3d7e6-b554-438b-ac47-00a0b6957698', arubacloud.com/resource-tenant: ARU-000001 ced3d7e6-b554-438b-ac47-00a0b6957698, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c ced3d7e6-b554-438b-ac47-00a0b6957698', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/19c78df48f4ff31e78de5857/securityGroups ced3d7e6-b554-438b-ac47-00a0b6957698, arubacloud.com/resource-account: 654c2dacc8d7 ced3d7e6-b554-438b-ac47-00a0b6957698, arubacloud.com/created-id: ea7e9d498c778ea6eb2083e6 ced3d7e6-b554-438b-ac47-00a0b6957698}
      labels: {arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6: 'true', arubacloud.com/owner-vpc: e4bf26d9-c9ae-4380-8c4b-8af962fd42ff}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      vpcReference: {name: shop-net}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:52Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:52Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:52Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 19c78df48f4ff31e78de5857
      account: 654c2dacc8d7
      resourceID: ea7e9d498c778ea6eb2083e6
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-net 19c78df48f4ff31e78de5857]
      appliedSpec: 57f542efd378
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
  securityrules.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: shop-https-in
      namespace: default
      uid: d2e96169-fcaf-483f-9cc5-f9bdb2716dda
      creationTimestamp: '2027-01-05T17:16:50Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:target': {'f:type': {}, 'f:value': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6': {}, 'f:arubacloud.com/uses-qjzzeayp-e4bf26d9-c9ae-4380-8c4b-8af962fd42ff': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '495'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop-web","uid":"ced3d7e6-b554-438b-ac47-00a0b6957698","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:53.736Z d2e96169-fcaf-483f-9cc5-f9bdb2716dda', arubacloud.com/resource-tenant: ARU-000001 d2e96169-fcaf-483f-9cc5-f9bdb2716dda, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c d2e96169-fcaf-483f-9cc5-f9bdb2716dda', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/19c78df48f4ff31e78de5857/securityGroups/ea7e9d498c778ea6eb2083e6/securityRules d2e96169-fcaf-483f-9cc5-f9bdb2716dda, arubacloud.com/resource-account: 654c2dacc8d7 d2e96169-fcaf-483f-9cc5-f9bdb2716dda, arubacloud.com/requested: 2c02d66a3b3d d2e96169-fcaf-483f-9cc5-f9bdb2716dda, arubacloud.com/created-id: 1beb37117d41e602eece328b d2e96169-fcaf-483f-9cc5-f9bdb2716dda}
      labels: {arubacloud.com/owner-securitygroup: ced3d7e6-b554-438b-ac47-00a0b6957698, arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6: 'true', arubacloud.com/uses-qjzzeayp-e4bf26d9-c9ae-4380-8c4b-8af962fd42ff: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:53Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 19c78df48f4ff31e78de5857
      securityGroupID: ea7e9d498c778ea6eb2083e6
      account: 654c2dacc8d7
      resourceID: 1beb37117d41e602eece328b
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web ea7e9d498c778ea6eb2083e6, vpcReference default/shop-net 19c78df48f4ff31e78de5857]
      appliedSpec: 5222ed56a2b5
      hiddenFields: [tags]
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: shop-securityrule
      namespace: default
      uid: 54e8de82-d7b7-4284-8baa-0452e6805d4b
      creationTimestamp: '2027-01-05T17:16:50Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:tags': {}, 'f:target': {'f:type': {}, 'f:value': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6': {}, 'f:arubacloud.com/uses-qjzzeayp-e4bf26d9-c9ae-4380-8c4b-8af962fd42ff': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '496'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop-web","uid":"ced3d7e6-b554-438b-ac47-00a0b6957698","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:53.737Z 54e8de82-d7b7-4284-8baa-0452e6805d4b', arubacloud.com/resource-tenant: ARU-000001 54e8de82-d7b7-4284-8baa-0452e6805d4b, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c 54e8de82-d7b7-4284-8baa-0452e6805d4b', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/19c78df48f4ff31e78de5857/securityGroups/ea7e9d498c778ea6eb2083e6/securityRules 54e8de82-d7b7-4284-8baa-0452e6805d4b, arubacloud.com/resource-account: 654c2dacc8d7 54e8de82-d7b7-4284-8baa-0452e6805d4b, arubacloud.com/requested: 4256a5f20b59 54e8de82-d7b7-4284-8baa-0452e6805d4b, arubacloud.com/created-id: 4a84eb038d1fd9b74d2b9deb 54e8de82-d7b7-4284-8baa-0452e6805d4b}
      labels: {arubacloud.com/owner-securitygroup: ced3d7e6-b554-438b-ac47-00a0b6957698, arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6: 'true', arubacloud.com/uses-qjzzeayp-e4bf26d9-c9ae-4380-8c4b-8af962fd42ff: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:53Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 19c78df48f4ff31e78de5857
      securityGroupID: ea7e9d498c778ea6eb2083e6
      account: 654c2dacc8d7
      resourceID: 4a84eb038d1fd9b74d2b9deb
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web ea7e9d498c778ea6eb2083e6, vpcReference default/shop-net 19c78df48f4ff31e78de5857]
      appliedSpec: 029a643221c7
      hiddenFields: [tags]
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: shop-traffic-out
      namespace: default
      uid: d9f203be-93df-4c08-9438-34f4e4682794
      creationTimestamp: '2027-01-05T17:16:50Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:target': {'f:type': {}, 'f:value': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6': {}, 'f:arubacloud.com/uses-qjzzeayp-e4bf26d9-c9ae-4380-8c4b-8af962fd42ff': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '497'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop-web","uid":"ced3d7e6-b554-438b-ac47-00a0b6957698","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:53.738Z d9f203be-93df-4c08-9438-34f4e4682794', arubacloud.com/resource-tenant: ARU-000001 d9f203be-93df-4c08-9438-34f4e4682794, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c d9f203be-93df-4c08-9438-34f4e4682794', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/19c78df48f4ff31e78de5857/securityGroups/ea7e9d498c778ea6eb2083e6/securityRules d9f203be-93df-4c08-9438-34f4e4682794, arubacloud.com/resource-account: 654c2dacc8d7 d9f203be-93df-4c08-9438-34f4e4682794, arubacloud.com/requested: 5c734d16d28d d9f203be-93df-4c08-9438-34f4e4682794, arubacloud.com/created-id: 8c25166a1ff39849b4e1357d d9f203be-93df-4c08-9438-34f4e4682794}
      labels: {arubacloud.com/uses-qjzzeayp-e4bf26d9-c9ae-4380-8c4b-8af962fd42ff: 'true', arubacloud.com/owner-securitygroup: ced3d7e6-b554-438b-ac47-00a0b6957698, arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:53Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 19c78df48f4ff31e78de5857
      securityGroupID: ea7e9d498c778ea6eb2083e6
      account: 654c2dacc8d7
      resourceID: 8c25166a1ff39849b4e1357d
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, securityGroupReference default/shop-web ea7e9d498c778ea6eb2083e6, vpcReference default/shop-net 19c78df48f4ff31e78de5857]
      appliedSpec: 94407b64c132
      hiddenFields: [tags]
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
  snapshots.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Snapshot
    metadata:
      name: shop-snapshot
      namespace: default
      uid: 09e8b046-1ff1-4a6d-94a0-1e0245b80517
      creationTimestamp: '2027-01-05T17:16:50Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-snapshots.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-eeqqvnmm-32c3ae86-d967-4e73-83e3-605215a1d1c9': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:53Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '422'
      finalizers: [metacontroller.io/compositecontroller-snapshots.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3107c6c9-cffb-4675-bd0b-fa88d92bf5d6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:52.114Z 09e8b046-1ff1-4a6d-94a0-1e0245b80517', arubacloud.com/resource-tenant: ARU-000001 09e8b046-1ff1-4a6d-94a0-1e0245b80517, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c 09e8b046-1ff1-4a6d-94a0-1e0245b80517', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/snapshots 09e8b046-1ff1-4a6d-94a0-1e0245b80517, arubacloud.com/resource-account: 654c2dacc8d7 09e8b046-1ff1-4a6d-94a0-1e0245b80517, arubacloud.com/created-id: b5d32b1666194cb1d71037d1 09e8b046-1ff1-4a6d-94a0-1e0245b80517}
      labels: {arubacloud.com/uses-eeqqvnmm-32c3ae86-d967-4e73-83e3-605215a1d1c9: 'true', arubacloud.com/owner-project: 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      volumeReference: {name: shop-web1-data}
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:52Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:52Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:52Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: b5d32b1666194cb1d71037d1
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, volumeReference default/shop-web1-data e6f4590b9a164106cf6a659e]
      appliedSpec: 095a571353cc
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
      volumeName: shop-web1-data
      sizeGB: 20
      creationTime: '2027-01-05T17:16:52Z'
      volumeID: e6f4590b9a164106cf6a659e
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop-front
      namespace: default
      uid: 5e3d39d0-b7e0-4d93-b677-88038beca6e2
      creationTimestamp: '2027-01-05T17:16:50Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:dns': {}, 'f:enabled': {}, 'f:range': {'f:count': {}, 'f:start': {}}, 'f:routes': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:53Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '417'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-net","uid":"e4bf26d9-c9ae-4380-8c4b-8af962fd42ff","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:52.085Z 5e3d39d0-b7e0-4d93-b677-88038beca6e2', arubacloud.com/resource-tenant: ARU-000001 5e3d39d0-b7e0-4d93-b677-88038beca6e2, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c 5e3d39d0-b7e0-4d93-b677-88038beca6e2', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/19c78df48f4ff31e78de5857/subnets 5e3d39d0-b7e0-4d93-b677-88038beca6e2, arubacloud.com/resource-account: 654c2dacc8d7 5e3d39d0-b7e0-4d93-b677-88038beca6e2, arubacloud.com/created-id: ce164dba0ff18e0242af9fc3 5e3d39d0-b7e0-4d93-b677-88038beca6e2}
      labels: {arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6: 'true', arubacloud.com/owner-vpc: e4bf26d9-c9ae-4380-8c4b-8af962fd42ff}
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
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:52Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:52Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:52Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 19c78df48f4ff31e78de5857
      account: 654c2dacc8d7
      resourceID: ce164dba0ff18e0242af9fc3
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-net 19c78df48f4ff31e78de5857]
      appliedSpec: 0040dd9adac3
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
      cidr: 10.20.1.0/24
      gateway: 10.20.1.1
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop-tools
      namespace: default
      uid: 43aac853-8119-4733-892f-54dce7904672
      creationTimestamp: '2027-01-05T17:16:50Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:region': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:52Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '411'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-tools","uid":"58549429-ec72-4a5a-a575-8b1c5c0b4548","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:51.928Z 43aac853-8119-4733-892f-54dce7904672', arubacloud.com/resource-tenant: ARU-000001 43aac853-8119-4733-892f-54dce7904672, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c 43aac853-8119-4733-892f-54dce7904672', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/subnets 43aac853-8119-4733-892f-54dce7904672, arubacloud.com/resource-account: 654c2dacc8d7 43aac853-8119-4733-892f-54dce7904672, arubacloud.com/created-id: 50f244556f25e2a25a921187 43aac853-8119-4733-892f-54dce7904672}
      labels: {arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6: 'true', arubacloud.com/owner-vpc: 58549429-ec72-4a5a-a575-8b1c5c0b4548}
    spec:
      cidr: 10.30.1.0/24
      vpcReference: {name: shop-tools}
      region: ITBG-Bergamo
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:52Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:52Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:52Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5ba91faf7a024204f7c1bd87
      account: 654c2dacc8d7
      resourceID: 50f244556f25e2a25a921187
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-tools 5ba91faf7a024204f7c1bd87]
      appliedSpec: 005fa139eff7
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
      cidr: 10.30.1.0/24
      gateway: 10.30.1.1
  volumerestores.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VolumeRestore
    metadata:
      name: shop-volumerestore
      namespace: default
      uid: a8ca3d0a-70b5-4820-91ef-bb5b8c5d5201
      creationTimestamp: '2027-01-05T17:16:50Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:backupReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-volumerestores.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-backup': {}, 'f:arubacloud.com/uses-kzqrvlhl-608413af-5b26-44d1-935e-a3a96a534167': {}, 'f:arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '510'
      finalizers: [metacontroller.io/compositecontroller-volumerestores.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Backup","namespace":"default","name":"shop-backup","uid":"434af0ac-7d2e-450a-aaa9-71285b9a323d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:53.625Z a8ca3d0a-70b5-4820-91ef-bb5b8c5d5201', arubacloud.com/resource-tenant: ARU-000001 a8ca3d0a-70b5-4820-91ef-bb5b8c5d5201, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c a8ca3d0a-70b5-4820-91ef-bb5b8c5d5201', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/backups/b83e90ec17e0aa3c03983ca8/restores a8ca3d0a-70b5-4820-91ef-bb5b8c5d5201, arubacloud.com/resource-account: 654c2dacc8d7 a8ca3d0a-70b5-4820-91ef-bb5b8c5d5201, arubacloud.com/created-id: ff7b118e820865d6e005b860 a8ca3d0a-70b5-4820-91ef-bb5b8c5d5201}
      labels: {arubacloud.com/uses-kzqrvlhl-608413af-5b26-44d1-935e-a3a96a534167: 'true', arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6: 'true', arubacloud.com/owner-backup: 434af0ac-7d2e-450a-aaa9-71285b9a323d}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:53Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}]
      projectID: 4da5e709d4713d60c8a70639
      backupID: b83e90ec17e0aa3c03983ca8
      account: 654c2dacc8d7
      resourceID: ff7b118e820865d6e005b860
      origin: Created
      boundReferences: [backupReference default/shop-backup b83e90ec17e0aa3c03983ca8, projectReference default/shop-prod 4da5e709d4713d60c8a70639, volumeReference default/shop-scratch e87a1613e443df789558867f]
      appliedSpec: 57d9037d3487
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
      volumeID: e87a1613e443df789558867f
  vpcpeeringroutes.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPCPeeringRoute
    metadata:
      name: shop-vpcpeeringroute
      namespace: default
      uid: 90757e88-120d-40c5-b131-9de356bb1466
      creationTimestamp: '2027-01-05T17:16:50Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:localSubnetReference': {'f:name': {}}, 'f:peeringReference': {'f:name': {}}, 'f:region': {}, 'f:remoteSubnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcpeeringroutes.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpcpeering': {}, 'f:arubacloud.com/uses-cplmtfbr-5e3d39d0-b7e0-4d93-b677-88038beca6e2': {}, 'f:arubacloud.com/uses-fhtxfoho-43aac853-8119-4733-892f-54dce7904672': {}, 'f:arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6': {}, 'f:arubacloud.com/uses-qjzzeayp-e4bf26d9-c9ae-4380-8c4b-8af962fd42ff': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '498'
      finalizers: [metacontroller.io/compositecontroller-vpcpeeringroutes.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPCPeering","namespace":"default","name":"shop-peering","uid":"7c73d128-baca-4bb0-8a8a-da931724230b","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:53.976Z 90757e88-120d-40c5-b131-9de356bb1466', arubacloud.com/resource-tenant: ARU-000001 90757e88-120d-40c5-b131-9de356bb1466, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c 90757e88-120d-40c5-b131-9de356bb1466', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/19c78df48f4ff31e78de5857/vpcPeerings/ab0c1681c8f8e3d0d3290a4c/vpcPeeringRoutes 90757e88-120d-40c5-b131-9de356bb1466, arubacloud.com/resource-account: 654c2dacc8d7 90757e88-120d-40c5-b131-9de356bb1466, arubacloud.com/created-id: ec188efbd080e66e552f233a 90757e88-120d-40c5-b131-9de356bb1466}
      labels: {arubacloud.com/uses-cplmtfbr-5e3d39d0-b7e0-4d93-b677-88038beca6e2: 'true', arubacloud.com/uses-fhtxfoho-43aac853-8119-4733-892f-54dce7904672: 'true', arubacloud.com/uses-qjzzeayp-e4bf26d9-c9ae-4380-8c4b-8af962fd42ff: 'true', arubacloud.com/owner-vpcpeering: 7c73d128-baca-4bb0-8a8a-da931724230b, arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:53Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 19c78df48f4ff31e78de5857
      peeringID: ab0c1681c8f8e3d0d3290a4c
      account: 654c2dacc8d7
      resourceID: ec188efbd080e66e552f233a
      origin: Created
      boundReferences: [localSubnetReference default/shop-front ce164dba0ff18e0242af9fc3, peeringReference default/shop-peering ab0c1681c8f8e3d0d3290a4c, projectReference default/shop-prod 4da5e709d4713d60c8a70639, remoteSubnetReference default/shop-tools 50f244556f25e2a25a921187, vpcReference default/shop-net 19c78df48f4ff31e78de5857]
      appliedSpec: c149c5665c24
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
      localCIDR: 10.20.1.0/24
      remoteCIDR: 10.30.1.0/24
      localSubnetID: ce164dba0ff18e0242af9fc3
      remoteSubnetID: 50f244556f25e2a25a921187
  vpcpeerings.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPCPeering
    metadata:
      name: shop-peering
      namespace: default
      uid: 7c73d128-baca-4bb0-8a8a-da931724230b
      creationTimestamp: '2027-01-05T17:16:50Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:remoteVpcReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcpeerings.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-hunjwjdc-58549429-ec72-4a5a-a575-8b1c5c0b4548': {}, 'f:arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:53Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '430'
      finalizers: [metacontroller.io/compositecontroller-vpcpeerings.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-net","uid":"e4bf26d9-c9ae-4380-8c4b-8af962fd42ff","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:52.205Z 7c73d128-baca-4bb0-8a8a-da931724230b', arubacloud.com/resource-tenant: ARU-000001 7c73d128-baca-4bb0-8a8a-da931724230b, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c 7c73d128-baca-4bb0-8a8a-da931724230b', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/19c78df48f4ff31e78de5857/vpcPeerings 7c73d128-baca-4bb0-8a8a-da931724230b, arubacloud.com/resource-account: 654c2dacc8d7 7c73d128-baca-4bb0-8a8a-da931724230b, arubacloud.com/created-id: ab0c1681c8f8e3d0d3290a4c 7c73d128-baca-4bb0-8a8a-da931724230b}
      labels: {arubacloud.com/uses-hunjwjdc-58549429-ec72-4a5a-a575-8b1c5c0b4548: 'true', arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6: 'true', arubacloud.com/owner-vpc: e4bf26d9-c9ae-4380-8c4b-8af962fd42ff}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:53Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:53Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:53Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 19c78df48f4ff31e78de5857
      account: 654c2dacc8d7
      resourceID: ab0c1681c8f8e3d0d3290a4c
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, remoteVpcReference default/shop-tools 5ba91faf7a024204f7c1bd87, vpcReference default/shop-net 19c78df48f4ff31e78de5857]
      appliedSpec: f521be40cf5e
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
      remoteVpcID: 5ba91faf7a024204f7c1bd87
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop-net
      namespace: default
      uid: e4bf26d9-c9ae-4380-8c4b-8af962fd42ff
      creationTimestamp: '2027-01-05T17:16:50Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:51Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '356'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3107c6c9-cffb-4675-bd0b-fa88d92bf5d6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:50.916Z e4bf26d9-c9ae-4380-8c4b-8af962fd42ff', arubacloud.com/resource-tenant: ARU-000001 e4bf26d9-c9ae-4380-8c4b-8af962fd42ff, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c e4bf26d9-c9ae-4380-8c4b-8af962fd42ff', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs e4bf26d9-c9ae-4380-8c4b-8af962fd42ff, arubacloud.com/resource-account: 654c2dacc8d7 e4bf26d9-c9ae-4380-8c4b-8af962fd42ff, arubacloud.com/created-id: 19c78df48f4ff31e78de5857 e4bf26d9-c9ae-4380-8c4b-8af962fd42ff}
      labels: {arubacloud.com/owner-project: 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 19c78df48f4ff31e78de5857
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: 57f542efd378
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop-tools
      namespace: default
      uid: 58549429-ec72-4a5a-a575-8b1c5c0b4548
      creationTimestamp: '2027-01-05T17:16:50Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}}, 'f:region': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:51Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '343'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3107c6c9-cffb-4675-bd0b-fa88d92bf5d6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:50.685Z 58549429-ec72-4a5a-a575-8b1c5c0b4548', arubacloud.com/resource-tenant: ARU-000001 58549429-ec72-4a5a-a575-8b1c5c0b4548, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c 58549429-ec72-4a5a-a575-8b1c5c0b4548', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs 58549429-ec72-4a5a-a575-8b1c5c0b4548, arubacloud.com/resource-account: 654c2dacc8d7 58549429-ec72-4a5a-a575-8b1c5c0b4548, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 58549429-ec72-4a5a-a575-8b1c5c0b4548}
      labels: {arubacloud.com/owner-project: 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6}
    spec:
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639]
      appliedSpec: efc3b6e4b089
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
  vpnroutes.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPNRoute
    metadata:
      name: shop-vpnroute
      namespace: default
      uid: a03bb145-9fb5-415b-bfd4-c18879c877f6
      creationTimestamp: '2027-01-05T17:16:50Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:remoteCIDR': {}, 'f:subnetReference': {'f:name': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:tunnelReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpnroutes.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpntunnel': {}, 'f:arubacloud.com/uses-cplmtfbr-5e3d39d0-b7e0-4d93-b677-88038beca6e2': {}, 'f:arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6': {}}}}}]
      resourceVersion: '499'
      finalizers: [metacontroller.io/compositecontroller-vpnroutes.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPNTunnel","namespace":"default","name":"shop-office","uid":"9bf1b9b1-8341-4bc3-823c-996da5704603","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:54.039Z a03bb145-9fb5-415b-bfd4-c18879c877f6', arubacloud.com/resource-tenant: ARU-000001 a03bb145-9fb5-415b-bfd4-c18879c877f6, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c a03bb145-9fb5-415b-bfd4-c18879c877f6', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpnTunnels/de1b372ad3fbf47a7e5b1e7f/vpnRoutes a03bb145-9fb5-415b-bfd4-c18879c877f6, arubacloud.com/resource-account: 654c2dacc8d7 a03bb145-9fb5-415b-bfd4-c18879c877f6, arubacloud.com/created-id: 8c1745a79a6a5f92cca74147 a03bb145-9fb5-415b-bfd4-c18879c877f6}
      labels: {arubacloud.com/uses-cplmtfbr-5e3d39d0-b7e0-4d93-b677-88038beca6e2: 'true', arubacloud.com/owner-vpntunnel: 9bf1b9b1-8341-4bc3-823c-996da5704603, arubacloud.com/uses-mpqjwynj-3107c6c9-cffb-4675-bd0b-fa88d92bf5d6: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:53Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      tunnelID: de1b372ad3fbf47a7e5b1e7f
      account: 654c2dacc8d7
      resourceID: 8c1745a79a6a5f92cca74147
      origin: Created
      boundReferences: [projectReference default/shop-prod 4da5e709d4713d60c8a70639, subnetReference default/shop-front ce164dba0ff18e0242af9fc3, tunnelReference default/shop-office de1b372ad3fbf47a7e5b1e7f]
      appliedSpec: 70c37d12db7e
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
      localCIDR: 10.20.1.0/24
      subnetID: ce164dba0ff18e0242af9fc3
  vpntunnels.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPNTunnel
    metadata:
      name: shop-office
      namespace: default
      uid: 9bf1b9b1-8341-4bc3-823c-996da5704603
      creationTimestamp: '2027-01-05T17:16:50Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:cidr': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:esp': {'f:pfs': {}}, 'f:ike': {'f:dhGroup': {}}, 'f:peerAddress': {}, 'f:psk': {'f:cloudSite': {}, 'f:onPremSite': {}, 'f:secretFrom': {'f:secretKeyRef': {'f:key': {}, 'f:name': {}}}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpntunnels.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-fkiuurcp-68f31c31-1581-4964-b7b6-dc31e218c9bf': {}, 'f:arubacloud.com/uses-qjzzeayp-e4bf26d9-c9ae-4380-8c4b-8af962fd42ff': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:53Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '480'
      finalizers: [metacontroller.io/compositecontroller-vpntunnels.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"3107c6c9-cffb-4675-bd0b-fa88d92bf5d6","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:52.791Z 9bf1b9b1-8341-4bc3-823c-996da5704603', arubacloud.com/resource-tenant: ARU-000001 9bf1b9b1-8341-4bc3-823c-996da5704603, arubacloud.com/installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c 9bf1b9b1-8341-4bc3-823c-996da5704603', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpnTunnels 9bf1b9b1-8341-4bc3-823c-996da5704603, arubacloud.com/resource-account: 654c2dacc8d7 9bf1b9b1-8341-4bc3-823c-996da5704603, arubacloud.com/created-id: de1b372ad3fbf47a7e5b1e7f 9bf1b9b1-8341-4bc3-823c-996da5704603}
      labels: {arubacloud.com/uses-fkiuurcp-68f31c31-1581-4964-b7b6-dc31e218c9bf: 'true', arubacloud.com/uses-qjzzeayp-e4bf26d9-c9ae-4380-8c4b-8af962fd42ff: 'true', arubacloud.com/owner-project: 3107c6c9-cffb-4675-bd0b-fa88d92bf5d6}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:51Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:53Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:53Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:53Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:50Z'}]
      seenSecret: b7cfb75d-7251-4d9a-a4ed-f26f0de2e956/64/password
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: de1b372ad3fbf47a7e5b1e7f
      origin: Created
      boundReferences: [elasticIPReference default/shop-vpn 5487ce1eaf19922ad9b8a714, projectReference default/shop-prod 4da5e709d4713d60c8a70639, vpcReference default/shop-net 19c78df48f4ff31e78de5857]
      sentSecret: b7cfb75d-7251-4d9a-a4ed-f26f0de2e956/64/password
      secretDigest: a41ec308d6d2edca:c65ab1bafe22d96c89c3c419
      appliedSpec: 07186d348389
      installation: '- 8c2e43dc-584e-448a-acbd-ae62c586eb8c'
      cloudState: Active
      publicIP: 203.0.113.4
      vpcID: 19c78df48f4ff31e78de5857
      elasticIPID: 5487ce1eaf19922ad9b8a714
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop-prod
    owner: aruba-local
    created: 2027-01-05 17:16:50.550357+00:00
    properties:
      description: Web shop, production
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - shop
    - production
    - k8s-otpv5c3ewt3vobks
    state: Active
    since: 2027-01-05 17:16:50.550377+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:50.550376+00:00
    disabled_for: []
    revision: 1
  - kind: VPC
    id: 5ba91faf7a024204f7c1bd87
    name: shop-tools
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:50.704861+00:00
    properties:
      default: false
    tags:
    - k8s-kxfksi2keo4vaqc5
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:51.104896+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:50.704894+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: shop-scratch
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:50.801675+00:00
    properties:
      sizeGb: 20
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - k8s-bknv5lnrlhyqxged
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:16:51.201700+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:50.801698+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 23a7711a8133287637ebdcd9
    name: shop-registry-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:50.802066+00:00
    properties:
      sizeGb: 20
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - k8s-ez5i23wbqwoy5nzi
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:16:55.499520+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:16:51.202075+00:00
    disabled_for: []
    revision: 1
    links:
      09e469e6ec62b2c82648ee38: {$resource: 09e469e6ec62b2c82648ee38}
  - kind: KMS
    id: c17c627923c6612f48268673
    name: shop-kms
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:50.802341+00:00
    properties:
      billingPeriod: Hour
    tags:
    - shop
    - k8s-uivp6pfazec7tf3j
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:51.202354+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:50.802354+00:00
    disabled_for: []
    revision: 1
  - kind: KeyPair
    id: cca5a5a19e4d6e3c1846d424
    name: ops-laptop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:50.839906+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE ops
    tags:
    - shop
    - k8s-c3og5c3rt6i7bdc7
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:50.839932+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:50.839931+00:00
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
    created: 2027-01-05 17:16:50.840458+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: true
      image: LU24-001
    tags:
    - shop
    - k8s-2rdhqfa2ovhac6qd
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:16:53.611442+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:16:51.440479+00:00
    disabled_for: []
    revision: 1
    links:
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
    hidden:
      booted: true
  - kind: ElasticIP
    id: b4862b21fb97d43588561712
    name: shop-db-ip
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:50.840808+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-5oyjqbbdyj6d5ypv
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:16:53.649029+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:16:51.140825+00:00
    disabled_for: []
    revision: 1
    links:
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
  - kind: BlockStorage
    id: e6f4590b9a164106cf6a659e
    name: shop-web1-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:50.845538+00:00
    properties:
      sizeGb: 20
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - k8s-5yckyeddveti54f5
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:16:55.030714+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:16:54.630712+00:00
    disabled_for: []
    revision: 1
    links:
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
  - kind: ElasticIP
    id: 19488dec4f65d4d9259f4329
    name: shop-registry-ip
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:50.864697+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-4zogub4jmequtht7
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:16:55.499514+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:16:51.164721+00:00
    disabled_for: []
    revision: 1
    links:
      09e469e6ec62b2c82648ee38: {$resource: 09e469e6ec62b2c82648ee38}
  - kind: ElasticIP
    id: e61a441c12e0c8b2bad640fb
    name: shop-front-ip
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:50.922078+00:00
    properties:
      address: 203.0.113.3
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-kqrkxfmqmkkqxbt3
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:16:53.611461+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:16:51.222103+00:00
    disabled_for: []
    revision: 1
    links:
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
  - kind: ElasticIP
    id: 5487ce1eaf19922ad9b8a714
    name: shop-vpn
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:50.922516+00:00
    properties:
      address: 203.0.113.4
      billingPlan: {billingPeriod: Hour}
    tags:
    - k8s-d72ivmd4y7jmkxpj
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:16:52.851050+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:16:51.222533+00:00
    disabled_for: []
    revision: 1
    links:
      de1b372ad3fbf47a7e5b1e7f: {$resource: de1b372ad3fbf47a7e5b1e7f}
  - kind: VPC
    id: 19c78df48f4ff31e78de5857
    name: shop-net
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:50.930684+00:00
    properties:
      default: false
    tags:
    - shop
    - k8s-pblydg6udjga7ews
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:51.330710+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:50.930708+00:00
    disabled_for: []
    revision: 1
    links:
      de1b372ad3fbf47a7e5b1e7f: {$resource: de1b372ad3fbf47a7e5b1e7f}
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
      eac1c14f30e9c5cc101fbccc: {$resource: eac1c14f30e9c5cc101fbccc}
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
      09e469e6ec62b2c82648ee38: {$resource: 09e469e6ec62b2c82648ee38}
  - kind: Subnet
    id: 50f244556f25e2a25a921187
    name: shop-tools
    parent:
      $resource: 5ba91faf7a024204f7c1bd87
    owner: aruba-local
    created: 2027-01-05 17:16:51.958283+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 10.30.1.0/24, gateway: 10.30.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 10.30.1.10, count: 245, last: 10.30.1.254}}
    tags:
    - k8s-d6ewdtlnls6zby2u
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:52.358309+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:51.958307+00:00
    disabled_for: []
    revision: 1
    links:
      ec188efbd080e66e552f233a: {$resource: ec188efbd080e66e552f233a}
  - kind: KMIP
    id: e9bb17bca3f2c9bf9c6316b9
    name: shop-kmip-k8s-ttgnevxpfbml5tml
    parent:
      $resource: c17c627923c6612f48268673
    owner: aruba-local
    created: 2027-01-05 17:16:51.958839+00:00
    region: ITBG-Bergamo
    state: CertificateAvailable
    since: 2027-01-05 17:16:52.758860+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:51.958859+00:00
    disabled_for: []
    revision: 1
    hidden:
      serial: 7a1d50068d723104f77383c13458a748
  - kind: KMSKey
    id: 85776e9add84f39e71545a13
    name: shop-kmskey-k8s-ugomomco57dv3hvr
    parent:
      $resource: c17c627923c6612f48268673
    owner: aruba-local
    created: 2027-01-05 17:16:51.959149+00:00
    properties:
      privateKeyId: null
      algorithm: Aes
      creationSource: Cmp
      type: Symmetric
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:52.159162+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:51.959161+00:00
    disabled_for: []
    revision: 1
  - kind: Subnet
    id: ce164dba0ff18e0242af9fc3
    name: shop-front
    parent:
      $resource: 19c78df48f4ff31e78de5857
    owner: aruba-local
    created: 2027-01-05 17:16:52.173750+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 10.20.1.0/24, gateway: 10.20.1.1}
      dhcp: {enabled: true, range: {start: 10.20.1.10, count: 100, last: 10.20.1.109}, routes: [{address: 10.20.1.128/25, gateway: 10.20.1.2}], dns: [10.20.1.53]}
    tags:
    - shop
    - k8s-kau4cdh5kpi7wxu3
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:52.573780+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:52.173778+00:00
    disabled_for: []
    revision: 1
    links:
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
      eac1c14f30e9c5cc101fbccc: {$resource: eac1c14f30e9c5cc101fbccc}
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
      ec188efbd080e66e552f233a: {$resource: ec188efbd080e66e552f233a}
      8c1745a79a6a5f92cca74147: {$resource: 8c1745a79a6a5f92cca74147}
      09e469e6ec62b2c82648ee38: {$resource: 09e469e6ec62b2c82648ee38}
    hidden:
      leases: 3
  - kind: SecurityGroup
    id: ea7e9d498c778ea6eb2083e6
    name: shop-web
    parent:
      $resource: 19c78df48f4ff31e78de5857
    owner: aruba-local
    created: 2027-01-05 17:16:52.174371+00:00
    properties:
      default: false
    tags:
    - shop
    - k8s-hqa4tyze2fl7f4ni
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:52.574396+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:52.174394+00:00
    disabled_for: []
    revision: 1
    links:
      ded733e8b421eaeb534097ca: {$resource: ded733e8b421eaeb534097ca}
      51ef1922fe43c49e149818d1: {$resource: 51ef1922fe43c49e149818d1}
      09e469e6ec62b2c82648ee38: {$resource: 09e469e6ec62b2c82648ee38}
  - kind: Backup
    id: b83e90ec17e0aa3c03983ca8
    name: shop-backup
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:52.175934+00:00
    properties:
      type: Full
      retentionDays: 30
      billingPeriod: Hour
    tags:
    - shop
    - k8s-djsrbn73xbbl5syn
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:52.575973+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:52.175972+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: e6f4590b9a164106cf6a659e}
  - kind: Snapshot
    id: b5d32b1666194cb1d71037d1
    name: shop-snapshot
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:52.180999+00:00
    properties:
      billingPeriod: Hour
      sizeGb: 20
      dataCenter: ITBG-1
      type: Standard
      bootable: false
    tags:
    - shop
    - k8s-7gdfbxolki2jkd5v
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:52.581039+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:52.181036+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: e6f4590b9a164106cf6a659e}
  - kind: VPCPeering
    id: ab0c1681c8f8e3d0d3290a4c
    name: shop-peering
    parent:
      $resource: 19c78df48f4ff31e78de5857
    owner: aruba-local
    created: 2027-01-05 17:16:52.659826+00:00
    properties:
      linkedResources: []
      remoteVpc: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87}
    tags:
    - shop
    - k8s-5vje5s4lsb5hhqgw
    state: Active
    since: 2027-01-05 17:16:53.059879+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:52.659878+00:00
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
    created: 2027-01-05 17:16:52.659851+00:00
    properties:
      linkedResources: []
      remoteVpc: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/19c78df48f4ff31e78de5857}
    state: Active
    since: 2027-01-05 17:16:53.059879+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:52.659858+00:00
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
    created: 2027-01-05 17:16:52.850886+00:00
    properties:
      vpnType: Site-To-Site
      vpnClientProtocol: ikev2
      vpnClientSettings: {peerClientPublicIp: 203.0.113.1, ike: {lifetime: 86400, dpdInterval: 30, dpdTimeout: 120, encryption: aes256, hash: sha256, dhGroup: '19', dpdAction: restart}, esp: {lifetime: 3600, encryption: aes256, hash: sha256, pfs: dh-group19}, psk: {cloudSite: cloud, onPremSite: office}}
      billingPlan: {billingPeriod: Hour}
    tags:
    - shop
    - k8s-fnhbekpeaubdffyj
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:53.651069+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:52.851068+00:00
    disabled_for: []
    revision: 1
    links:
      19c78df48f4ff31e78de5857: {$resource: 19c78df48f4ff31e78de5857}
      5487ce1eaf19922ad9b8a714: {$resource: 5487ce1eaf19922ad9b8a714}
      baf3897a3e70f16a55485822: {$resource: baf3897a3e70f16a55485822}
    hidden:
      vpc: {$resource: 19c78df48f4ff31e78de5857}
      address: {$resource: 5487ce1eaf19922ad9b8a714}
      own: [{$resource: baf3897a3e70f16a55485822}]
      key: Canary-1-word
  - kind: Subnet
    id: baf3897a3e70f16a55485822
    name: k8s-fnhbekpeaubdffyj
    parent:
      $resource: 19c78df48f4ff31e78de5857
    owner: aruba-local
    created: 2027-01-05 17:16:52.850998+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 10.20.255.0/24, gateway: 10.20.255.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 10.20.255.10, count: 245, last: 10.20.255.254}}
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:53.251021+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:52.851020+00:00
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
    created: 2027-01-05 17:16:53.611348+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO2A4
    tags:
    - shop
    - k8s-zwilpephg7rbkwvz
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:55.030694+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:16:54.630691+00:00
    disabled_for: []
    revision: 1
    links:
      19c78df48f4ff31e78de5857: {$resource: 19c78df48f4ff31e78de5857}
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
      ce164dba0ff18e0242af9fc3: {$resource: ce164dba0ff18e0242af9fc3}
      ea7e9d498c778ea6eb2083e6: {$resource: ea7e9d498c778ea6eb2083e6}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
    hidden:
      vpc: {$resource: 19c78df48f4ff31e78de5857}
      boot: {$resource: e8e5216afcbd04c340212ef7}
      key: {$resource: cca5a5a19e4d6e3c1846d424}
      interfaces: [{subnet: {$resource: ce164dba0ff18e0242af9fc3}, mac: 'fa:16:3e:00:00:01', ip: 10.20.1.10}]
      userData: I2Nsb3VkLWNvbmZpZwpwYWNrYWdlczogW25naW54XQo=
      halts: false
  - kind: KaaS
    id: eac1c14f30e9c5cc101fbccc
    name: shop-kaas
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:53.636589+00:00
    properties:
      preset: false
      kubernetesVersion: {value: 1.33.2}
      nodePools: [{name: main, nodes: 2, autoscaling: false, creationDate: '2027-01-05T17:16:53.636397Z', instance: {name: K2A4, cpu: '2', ram: '4'}, dataCenter: {name: ITBG-1}, minCount: null, maxCount: null}, {name: jobs, nodes: 2, autoscaling: true, creationDate: '2027-01-05T17:16:53.636416Z', instance: {name: K2A4, cpu: '2', ram: '4'}, dataCenter: {name: ITBG-2}, minCount: 1, maxCount: 5}]
      podcidr: {address: 10.244.0.0/16}
      ha: true
      managementIp: 203.0.113.5
      storage: {maxCumulativeVolumeSize: 200}
      billingPlan: {billingPeriod: Hour}
      apiServerAccessProfile: {authorizedIpRanges: [203.0.113.0/24], enablePrivateCluster: false}
    tags:
    - shop
    - k8s-3rsthflxxaid2e2z
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:54.436811+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:53.636811+00:00
    disabled_for: []
    revision: 1
    links:
      19c78df48f4ff31e78de5857: {$resource: 19c78df48f4ff31e78de5857}
      ce164dba0ff18e0242af9fc3: {$resource: ce164dba0ff18e0242af9fc3}
      3d15eef738c1962e9148624f: {$resource: 3d15eef738c1962e9148624f}
      247a8333f7b0b7d2cda8056c: {$resource: 247a8333f7b0b7d2cda8056c}
    hidden:
      vpc: {$resource: 19c78df48f4ff31e78de5857}
      subnet: {$resource: ce164dba0ff18e0242af9fc3}
      own: [{$resource: 3d15eef738c1962e9148624f}, {$resource: 247a8333f7b0b7d2cda8056c}]
      kubeconfig: null
      token: 1759edc372ae22448b0163c1cd9d2b7d
  - kind: Subnet
    id: 3d15eef738c1962e9148624f
    name: k8s-3rsthflxxaid2e2z
    parent:
      $resource: 19c78df48f4ff31e78de5857
    owner: aruba-local
    created: 2027-01-05 17:16:53.636708+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 172.16.0.0/24, gateway: 172.16.0.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 172.16.0.10, count: 245, last: 172.16.0.254}}
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:54.036734+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:53.636732+00:00
    disabled_for: []
    revision: 1
    links:
      eac1c14f30e9c5cc101fbccc: {$resource: eac1c14f30e9c5cc101fbccc}
  - kind: SecurityGroup
    id: 247a8333f7b0b7d2cda8056c
    name: k8s-3rsthflxxaid2e2z
    parent:
      $resource: 19c78df48f4ff31e78de5857
    owner: aruba-local
    created: 2027-01-05 17:16:53.636761+00:00
    properties:
      default: false
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:54.036775+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:53.636774+00:00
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
    created: 2027-01-05 17:16:53.648988+00:00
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
    - k8s-tc7fzfo273sqgb4m
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:57.633845+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:16:56.733843+00:00
    disabled_for: []
    revision: 1
    links:
      19c78df48f4ff31e78de5857: {$resource: 19c78df48f4ff31e78de5857}
      ce164dba0ff18e0242af9fc3: {$resource: ce164dba0ff18e0242af9fc3}
      ea7e9d498c778ea6eb2083e6: {$resource: ea7e9d498c778ea6eb2083e6}
      b4862b21fb97d43588561712: {$resource: b4862b21fb97d43588561712}
    hidden:
      network: {vpc: {$resource: 19c78df48f4ff31e78de5857}, subnet: {$resource: ce164dba0ff18e0242af9fc3}, securityGroup: {$resource: ea7e9d498c778ea6eb2083e6}, elasticIp: {$resource: b4862b21fb97d43588561712}}
      ready: 2027-01-05 17:16:54.449055+00:00
  - kind: VolumeRestore
    id: ff7b118e820865d6e005b860
    name: shop-volumerestore
    parent:
      $resource: b83e90ec17e0aa3c03983ca8
    owner: aruba-local
    created: 2027-01-05 17:16:53.659663+00:00
    tags:
    - shop
    - k8s-s6daw6fxji5qlzrm
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:54.259698+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:53.659697+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: e87a1613e443df789558867f}
  - kind: SecurityRule
    id: 1beb37117d41e602eece328b
    name: shop-https-in
    parent:
      $resource: ea7e9d498c778ea6eb2083e6
    owner: aruba-local
    created: 2027-01-05 17:16:53.759615+00:00
    properties:
      direction: Ingress
      protocol: TCP
      port: '443'
      target: {kind: IP, value: 0.0.0.0/0}
    tags: []
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:53.959646+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:53.759643+00:00
    disabled_for: []
    revision: 1
    hidden:
      dropped_tags: [k8s-wfmg54ptkjrcpijl]
  - kind: SecurityRule
    id: 4a84eb038d1fd9b74d2b9deb
    name: shop-securityrule
    parent:
      $resource: ea7e9d498c778ea6eb2083e6
    owner: aruba-local
    created: 2027-01-05 17:16:53.761850+00:00
    properties:
      direction: Ingress
      protocol: TCP
      port: 8000-8100
      target: {kind: IP, value: 10.20.0.0/16}
    tags: []
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:53.961876+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:53.761874+00:00
    disabled_for: []
    revision: 1
    hidden:
      dropped_tags: [shop, k8s-b2i4ekozs3gltgsz]
  - kind: SecurityRule
    id: 8c25166a1ff39849b4e1357d
    name: shop-traffic-out
    parent:
      $resource: ea7e9d498c778ea6eb2083e6
    owner: aruba-local
    created: 2027-01-05 17:16:53.762406+00:00
    properties:
      direction: Egress
      protocol: ANY
      port: null
      target: {kind: IP, value: 0.0.0.0/0}
    tags: []
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:53.962428+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:53.762427+00:00
    disabled_for: []
    revision: 1
    hidden:
      dropped_tags: [k8s-ts3mjed2hgwypiae]
  - kind: VPCPeeringRoute
    id: ec188efbd080e66e552f233a
    name: shop-vpcpeeringroute
    parent:
      $resource: ab0c1681c8f8e3d0d3290a4c
    owner: aruba-local
    created: 2027-01-05 17:16:53.979360+00:00
    properties:
      linkedResources: []
      localNetworkAddress: 10.20.1.0/24
      remoteNetworkAddress: 10.30.1.0/24
      billingPlan: {billingPeriod: Hour}
    tags:
    - shop
    - k8s-5phgbpnkngszuxoy
    state: Active
    since: 2027-01-05 17:16:54.179423+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:53.979421+00:00
    disabled_for: []
    revision: 1
    links:
      ce164dba0ff18e0242af9fc3: {$resource: ce164dba0ff18e0242af9fc3}
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
    hidden:
      own: [{$resource: f6be1f723405095c8a5006c1}]
  - kind: VPCPeeringRoute
    id: f6be1f723405095c8a5006c1
    name: shop-vpcpeeringroute
    parent:
      $resource: 9ca5499d004ae545a0116be5
    owner: aruba-local
    created: 2027-01-05 17:16:53.979395+00:00
    properties:
      linkedResources: []
      localNetworkAddress: 10.30.1.0/24
      remoteNetworkAddress: 10.20.1.0/24
      billingPlan: {billingPeriod: Hour}
    state: Active
    since: 2027-01-05 17:16:54.179423+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:53.979401+00:00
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
    created: 2027-01-05 17:16:54.055270+00:00
    properties:
      onPremSubnet: 192.168.129.0/24
    tags:
    - shop
    - k8s-l3h3m7c6u27tduwp
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:54.255314+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:54.055312+00:00
    disabled_for: []
    revision: 1
    links:
      ce164dba0ff18e0242af9fc3: {$resource: ce164dba0ff18e0242af9fc3}
    hidden:
      subnet: {$resource: ce164dba0ff18e0242af9fc3}
  - kind: DBaaSDatabase
    id: 935ddd725129fb7c6288e1a5
    name: scratch
    parent:
      $resource: 51ef1922fe43c49e149818d1
    owner: aruba-local
    created: 2027-01-05 17:16:54.840776+00:00
    state: Active
    since: 2027-01-05 17:16:54.840783+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
    hidden:
      data: 935ddd725129fb7c6288e1a5
  - kind: DBaaSDatabase
    id: fb3675b89cdeb3e60870e15c
    name: shop
    parent:
      $resource: 51ef1922fe43c49e149818d1
    owner: aruba-local
    created: 2027-01-05 17:16:54.906559+00:00
    state: Active
    since: 2027-01-05 17:16:54.906566+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
  - kind: DBaaSUser
    id: e07405eb215663abc1f254b8
    name: shop
    parent:
      $resource: 51ef1922fe43c49e149818d1
    owner: aruba-local
    created: 2027-01-05 17:16:55.059425+00:00
    state: Active
    since: 2027-01-05 17:16:55.059431+00:00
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
    created: 2027-01-05 17:16:55.499475+00:00
    properties:
      preset: false
      billingPlan: {billingPeriod: Hour}
      adminUser: {username: keeper}
      size: Small
    tags:
    - shop
    - k8s-qokefifkyiwjf6bh
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:56.299554+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:55.499553+00:00
    disabled_for: []
    revision: 1
    links:
      19c78df48f4ff31e78de5857: {$resource: 19c78df48f4ff31e78de5857}
      ce164dba0ff18e0242af9fc3: {$resource: ce164dba0ff18e0242af9fc3}
      ea7e9d498c778ea6eb2083e6: {$resource: ea7e9d498c778ea6eb2083e6}
      19488dec4f65d4d9259f4329: {$resource: 19488dec4f65d4d9259f4329}
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
    hidden:
      uses: {vpc: {$resource: 19c78df48f4ff31e78de5857}, subnet: {$resource: ce164dba0ff18e0242af9fc3}, securityGroup: {$resource: ea7e9d498c778ea6eb2083e6}, publicIp: {$resource: 19488dec4f65d4d9259f4329}, blockStorage: {$resource: 23a7711a8133287637ebdcd9}}
      info: {version: 2.12.2, fqdn: 09e469e6ec62b2c82648ee38.registry.invalid, publicBaseUrl: 'https://09e469e6ec62b2c82648ee38.registry.invalid', privateBaseUrl: 'https://10.20.1.12'}
  - kind: ScheduledJob
    id: e5eeac76148b2758d7ab7928
    name: shop-scheduledjob
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:55.661296+00:00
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
    - k8s-wka4khvk6ekurwcn
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:55.861332+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:55.661330+00:00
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
    created: 2027-01-05 17:16:55.683061+00:00
    properties:
      dataCenter: ITBG-1
      billingPlan: {billingPeriod: Hour}
      dbaas: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/51ef1922fe43c49e149818d1, name: shop-dbaas}
      database: {name: scratch}
      linkedResources: []
      storage: {size: 139}
    tags:
    - k8s-myo2ci67jadx6lwj
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:56.083137+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:55.683135+00:00
    disabled_for: []
    revision: 1
    overrides:
      name: mysql_scratch_20270105171655
    hidden:
      service: {$resource: 51ef1922fe43c49e149818d1}
      data: 935ddd725129fb7c6288e1a5
  - kind: DBaaSBackup
    id: 642bfa42aef9c00b8a64c1b9
    name: shop-dbaasbackup
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:55.684995+00:00
    properties:
      dataCenter: ITBG-1
      billingPlan: {billingPeriod: Hour}
      dbaas: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/51ef1922fe43c49e149818d1, name: shop-dbaas}
      database: {name: shop}
      linkedResources: []
      storage: {size: 136}
    tags:
    - shop
    - k8s-htfcshnhgwp3v7wb
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:56.085070+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:55.685068+00:00
    disabled_for: []
    revision: 1
    overrides:
      name: mysql_shop_20270105171655
    hidden:
      service: {$resource: 51ef1922fe43c49e149818d1}
      data: fb3675b89cdeb3e60870e15c
  - kind: DBaaSGrant
    id: 37176e84d977e9933c49d76f
    name: shop
    parent:
      $resource: fb3675b89cdeb3e60870e15c
    owner: aruba-local
    created: 2027-01-05 17:16:56.098519+00:00
    state: Active
    since: 2027-01-05 17:16:56.098526+00:00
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
