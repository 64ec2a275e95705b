# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:19:11.608437+00:00
objects:
  dbaasbackups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSBackup
    metadata:
      name: shop
      namespace: default
      uid: 58014440-59e3-4bab-b965-e56354f8b56b
      creationTimestamp: '2027-01-05T17:19:04Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:databaseReference': {'f:name': {}, 'f:namespace': {}}, 'f:dbaasReference': {'f:name': {}, 'f:namespace': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:09Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-sphrkqum-e53256e9-1366-4489-9437-260d0f9c586c': {}, 'f:arubacloud.com/uses-trxzugyq-079b6ebb-b398-4de1-9ddc-06ad00494cd9': {}}}}}]
      resourceVersion: '139'
      finalizers: [metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"117ec4ea-ef7f-4a2a-8706-f49754a2fa48","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:09.063Z 58014440-59e3-4bab-b965-e56354f8b56b', arubacloud.com/resource-tenant: ARU-000001 58014440-59e3-4bab-b965-e56354f8b56b, arubacloud.com/installation: '- a84f3f92-3c17-45c0-928a-a8317a980b9c 58014440-59e3-4bab-b965-e56354f8b56b', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups 58014440-59e3-4bab-b965-e56354f8b56b, arubacloud.com/resource-account: 654c2dacc8d7 58014440-59e3-4bab-b965-e56354f8b56b, arubacloud.com/created-id: e6f4590b9a164106cf6a659e 58014440-59e3-4bab-b965-e56354f8b56b}
      labels: {arubacloud.com/uses-sphrkqum-e53256e9-1366-4489-9437-260d0f9c586c: 'true', arubacloud.com/uses-trxzugyq-079b6ebb-b398-4de1-9ddc-06ad00494cd9: 'true', arubacloud.com/owner-project: 117ec4ea-ef7f-4a2a-8706-f49754a2fa48}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [nightly]
      databaseReference: {name: shop, namespace: default}
      dbaasReference: {name: shop, namespace: default}
      zone: ITBG-1
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:08Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:09Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:09Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:09Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:05Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      boundReferences: [databaseReference default/shop shop~04c9c45878d0, dbaasReference default/shop c17c627923c6612f48268673, projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 711ef8947aab
      installation: '- a84f3f92-3c17-45c0-928a-a8317a980b9c'
      cloudState: Active
      cloudName: mysql_shop_20270105171909
      sizeBytes: 136
      creationTime: '2027-01-05T17:19:09Z'
      databaseID: shop~04c9c45878d0
      dbaasID: c17c627923c6612f48268673
  dbaasdatabases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSDatabase
    metadata:
      name: shop
      namespace: default
      annotations: {arubacloud.com/allow-restore: shop, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop","uid":"e53256e9-1366-4489-9437-260d0f9c586c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:08.600Z 079b6ebb-b398-4de1-9ddc-06ad00494cd9', arubacloud.com/resource-tenant: ARU-000001 079b6ebb-b398-4de1-9ddc-06ad00494cd9, arubacloud.com/installation: '- a84f3f92-3c17-45c0-928a-a8317a980b9c 079b6ebb-b398-4de1-9ddc-06ad00494cd9', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/c17c627923c6612f48268673/databases 079b6ebb-b398-4de1-9ddc-06ad00494cd9, arubacloud.com/resource-account: 654c2dacc8d7 079b6ebb-b398-4de1-9ddc-06ad00494cd9, arubacloud.com/requested: shop 079b6ebb-b398-4de1-9ddc-06ad00494cd9, arubacloud.com/created-id: shop~04c9c45878d0 079b6ebb-b398-4de1-9ddc-06ad00494cd9, arubacloud.com/overwritten-by: default/shop 6a10a275-eb1c-4d1c-b0ef-b016cd0fbe76, arubacloud.com/overwritten-at: '2027-01-05T17:19:09Z 079b6ebb-b398-4de1-9ddc-06ad00494cd9'}
      uid: 079b6ebb-b398-4de1-9ddc-06ad00494cd9
      creationTimestamp: '2027-01-05T17:19:04Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/allow-restore': {}}}, 'f:spec': {'f:dbaasReference': {'f:name': {}, 'f:namespace': {}}, 'f:name': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/overwritten-at': {}, 'f:arubacloud.com/overwritten-by': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-laoobpdt-117ec4ea-ef7f-4a2a-8706-f49754a2fa48': {}}}}}]
      resourceVersion: '147'
      finalizers: [metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com]
      labels: {arubacloud.com/uses-laoobpdt-117ec4ea-ef7f-4a2a-8706-f49754a2fa48: 'true', arubacloud.com/owner-dbaas: e53256e9-1366-4489-9437-260d0f9c586c}
    spec:
      tenant: ARU-000001
      projectReference: {name: shop, namespace: default}
      dbaasReference: {name: shop, namespace: default}
      name: shop
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:08Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:08Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:08Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:08Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:05Z'}]
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: c17c627923c6612f48268673
      account: 654c2dacc8d7
      resourceID: shop~04c9c45878d0
      origin: Created
      boundReferences: [dbaasReference default/shop c17c627923c6612f48268673, projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 45eb53e244ad
      installation: '- a84f3f92-3c17-45c0-928a-a8317a980b9c'
      creationTime: '2027-01-05T17:19:08Z'
  dbaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: shop
      namespace: default
      uid: e53256e9-1366-4489-9437-260d0f9c586c
      creationTimestamp: '2027-01-05T17:19:04Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:autoscaling': {'f:enabled': {}, 'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:engine': {}, 'f:flavorName': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-gsgafcui-f59ff13d-f7fb-4d2e-964b-39edce62bf93': {}, 'f:arubacloud.com/uses-ifyvopqx-052743bd-06e3-4dc2-aa14-14aaa9cd998b': {}, 'f:arubacloud.com/uses-mlrrsaac-d6bf82d4-4e6a-4dcf-ab58-cee2ec4500d5': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '124'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"117ec4ea-ef7f-4a2a-8706-f49754a2fa48","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:07.434Z e53256e9-1366-4489-9437-260d0f9c586c', arubacloud.com/resource-tenant: ARU-000001 e53256e9-1366-4489-9437-260d0f9c586c, arubacloud.com/installation: '- a84f3f92-3c17-45c0-928a-a8317a980b9c e53256e9-1366-4489-9437-260d0f9c586c', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas e53256e9-1366-4489-9437-260d0f9c586c, arubacloud.com/resource-account: 654c2dacc8d7 e53256e9-1366-4489-9437-260d0f9c586c, arubacloud.com/created-id: c17c627923c6612f48268673 e53256e9-1366-4489-9437-260d0f9c586c}
      labels: {arubacloud.com/uses-gsgafcui-f59ff13d-f7fb-4d2e-964b-39edce62bf93: 'true', arubacloud.com/uses-ifyvopqx-052743bd-06e3-4dc2-aa14-14aaa9cd998b: 'true', arubacloud.com/uses-mlrrsaac-d6bf82d4-4e6a-4dcf-ab58-cee2ec4500d5: 'true', arubacloud.com/owner-project: 117ec4ea-ef7f-4a2a-8706-f49754a2fa48}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [database]
      engine: mysql-8.0
      flavorName: DBO2A4
      zone: ITBG-1
      sizeGB: 40
      autoscaling: {enabled: true, freeGB: 2, stepGB: 5}
      billingPeriod: Hour
      vpcReference: {name: shop, namespace: default}
      subnetReference: {name: shop, namespace: default}
      securityGroupReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:07Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:08Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:08Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:08Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:05Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop 23a7711a8133287637ebdcd9, subnetReference default/shop e87a1613e443df789558867f, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      edits: [{field: flavorName, settled: dbo2a4}, {field: elasticIPReference, settled: ''}, {field: billingPeriod, settled: hour}]
      appliedSpec: 51b8e667c409
      installation: '- a84f3f92-3c17-45c0-928a-a8317a980b9c'
      cloudState: Active
      sizeGB: 40
      privateIP: 192.168.1.10
      vpcID: 5ba91faf7a024204f7c1bd87
      subnetID: e87a1613e443df789558867f
      securityGroupID: 23a7711a8133287637ebdcd9
  dbaasrestores.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSRestore
    metadata:
      name: shop
      namespace: default
      uid: 6a10a275-eb1c-4d1c-b0ef-b016cd0fbe76
      creationTimestamp: '2027-01-05T17:19:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:backupReference': {'f:name': {}, 'f:namespace': {}}, 'f:databaseReference': {'f:name': {}, 'f:namespace': {}}, 'f:dbaasReference': {'f:name': {}, 'f:namespace': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasrestores.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-bketftfm-58014440-59e3-4bab-b965-e56354f8b56b': {}, 'f:arubacloud.com/uses-sphrkqum-e53256e9-1366-4489-9437-260d0f9c586c': {}, 'f:arubacloud.com/uses-trxzugyq-079b6ebb-b398-4de1-9ddc-06ad00494cd9': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:09Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '149'
      finalizers: [metacontroller.io/compositecontroller-dbaasrestores.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"117ec4ea-ef7f-4a2a-8706-f49754a2fa48","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:09.896Z 6a10a275-eb1c-4d1c-b0ef-b016cd0fbe76', arubacloud.com/resource-tenant: ARU-000001 6a10a275-eb1c-4d1c-b0ef-b016cd0fbe76, arubacloud.com/installation: '- a84f3f92-3c17-45c0-928a-a8317a980b9c 6a10a275-eb1c-4d1c-b0ef-b016cd0fbe76', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups 6a10a275-eb1c-4d1c-b0ef-b016cd0fbe76, arubacloud.com/resource-account: 654c2dacc8d7 6a10a275-eb1c-4d1c-b0ef-b016cd0fbe76}
      labels: {arubacloud.com/uses-bketftfm-58014440-59e3-4bab-b965-e56354f8b56b: 'true', arubacloud.com/uses-sphrkqum-e53256e9-1366-4489-9437-260d0f9c586c: 'true', arubacloud.com/uses-trxzugyq-079b6ebb-b398-4de1-9ddc-06ad00494cd9: 'true', arubacloud.com/owner-project: 117ec4ea-ef7f-4a2a-8706-f49754a2fa48}
    spec:
      tenant: ARU-000001
      projectReference: {name: shop, namespace: default}
      dbaasReference: {name: shop, namespace: default}
      databaseReference: {name: shop, namespace: default}
      backupReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Creating
      message: 'Create failed: the request to 127.0.0.1 failed: the connection ended without a complete and valid response. A request may have reached the cloud, which shows no record of it. The operator does not send it again'
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:09Z'}, {type: Creating, status: 'True', reason: Synchronizing, message: 'Creating Synchronizing - ERROR [technical]:  (status: 0, detail: the request to 127.0.0.1 failed: the connection ended without a complete and valid response)', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:09Z'}, {type: Ready, status: 'False', reason: CreateOutcomeUnknown, message: 'Create failed: the request to 127.0.0.1 failed: the connection ended without a complete and valid response. A request may have reached the cloud, which shows no record of it. The operator does not send it again', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:09Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:09Z'}, {type: MayHaveRun, status: 'True', reason: OutcomeUnknown, message: A request may have reached the cloud, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:09Z'}]
      account: 654c2dacc8d7
      phaseStartTime: '2027-01-05T17:19:09.740Z'
      lastError: 'the request to 127.0.0.1 failed: the connection ended without a complete and valid response'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 63e3b2a5-fe46-4713-b3ea-748b99122682
      creationTimestamp: '2027-01-05T17:18:55Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:18:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: a84f3f92-3c17-45c0-928a-a8317a980b9c
      creationTimestamp: '2027-01-05T17:18:55Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:18:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: fb1f974b-fe7c-4463-a3b2-d4c475d4b40f
      creationTimestamp: '2027-01-05T17:18:55Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:18:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 117ec4ea-ef7f-4a2a-8706-f49754a2fa48
      creationTimestamp: '2027-01-05T17:19:04Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:05Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '96'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:19:05.504Z 117ec4ea-ef7f-4a2a-8706-f49754a2fa48', arubacloud.com/resource-tenant: ARU-000001 117ec4ea-ef7f-4a2a-8706-f49754a2fa48, arubacloud.com/installation: '- a84f3f92-3c17-45c0-928a-a8317a980b9c 117ec4ea-ef7f-4a2a-8706-f49754a2fa48', arubacloud.com/resource-path: /projects 117ec4ea-ef7f-4a2a-8706-f49754a2fa48, arubacloud.com/resource-account: 654c2dacc8d7 117ec4ea-ef7f-4a2a-8706-f49754a2fa48, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 117ec4ea-ef7f-4a2a-8706-f49754a2fa48}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:05Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:05Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:05Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:05Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- a84f3f92-3c17-45c0-928a-a8317a980b9c'
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: password
      namespace: default
      uid: 3d0e5570-7b19-4ff2-bc39-fa308f4c88d8
      creationTimestamp: '2027-01-05T17:19:04Z'
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:type': {}}}]
      resourceVersion: '63'
    type: arubacloud.com/password
    data:
      password: Q2FuYXJ5LTEtd29yZA==
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: shop
      namespace: default
      uid: 052743bd-06e3-4dc2-aa14-14aaa9cd998b
      creationTimestamp: '2027-01-05T17:19:05Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-laoobpdt-117ec4ea-ef7f-4a2a-8706-f49754a2fa48': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:07Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '117'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"d6bf82d4-4e6a-4dcf-ab58-cee2ec4500d5","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:06.573Z 052743bd-06e3-4dc2-aa14-14aaa9cd998b', arubacloud.com/resource-tenant: ARU-000001 052743bd-06e3-4dc2-aa14-14aaa9cd998b, arubacloud.com/installation: '- a84f3f92-3c17-45c0-928a-a8317a980b9c 052743bd-06e3-4dc2-aa14-14aaa9cd998b', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/securityGroups 052743bd-06e3-4dc2-aa14-14aaa9cd998b, arubacloud.com/resource-account: 654c2dacc8d7 052743bd-06e3-4dc2-aa14-14aaa9cd998b, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 052743bd-06e3-4dc2-aa14-14aaa9cd998b}
      labels: {arubacloud.com/uses-laoobpdt-117ec4ea-ef7f-4a2a-8706-f49754a2fa48: 'true', arubacloud.com/owner-vpc: d6bf82d4-4e6a-4dcf-ab58-cee2ec4500d5}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [firewall, front-end]
      vpcReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:06Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:07Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:07Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:07Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:05Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5ba91faf7a024204f7c1bd87
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 69d10899f193
      installation: '- a84f3f92-3c17-45c0-928a-a8317a980b9c'
      cloudState: Active
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop
      namespace: default
      uid: f59ff13d-f7fb-4d2e-964b-39edce62bf93
      creationTimestamp: '2027-01-05T17:19:05Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:enabled': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-laoobpdt-117ec4ea-ef7f-4a2a-8706-f49754a2fa48': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:07Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '116'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"d6bf82d4-4e6a-4dcf-ab58-cee2ec4500d5","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:06.566Z f59ff13d-f7fb-4d2e-964b-39edce62bf93', arubacloud.com/resource-tenant: ARU-000001 f59ff13d-f7fb-4d2e-964b-39edce62bf93, arubacloud.com/installation: '- a84f3f92-3c17-45c0-928a-a8317a980b9c f59ff13d-f7fb-4d2e-964b-39edce62bf93', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/subnets f59ff13d-f7fb-4d2e-964b-39edce62bf93, arubacloud.com/resource-account: 654c2dacc8d7 f59ff13d-f7fb-4d2e-964b-39edce62bf93, arubacloud.com/created-id: e87a1613e443df789558867f f59ff13d-f7fb-4d2e-964b-39edce62bf93}
      labels: {arubacloud.com/uses-laoobpdt-117ec4ea-ef7f-4a2a-8706-f49754a2fa48: 'true', arubacloud.com/owner-vpc: d6bf82d4-4e6a-4dcf-ab58-cee2ec4500d5}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [front-end, private]
      type: Advanced
      cidr: 192.168.1.0/24
      dhcp: {enabled: true}
      vpcReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:06Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:07Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:07Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:07Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:05Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5ba91faf7a024204f7c1bd87
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 4d32624feaf4
      installation: '- a84f3f92-3c17-45c0-928a-a8317a980b9c'
      cloudState: Active
      cidr: 192.168.1.0/24
      gateway: 192.168.1.1
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop
      namespace: default
      uid: d6bf82d4-4e6a-4dcf-ab58-cee2ec4500d5
      creationTimestamp: '2027-01-05T17:19:04Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:06Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '103'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"117ec4ea-ef7f-4a2a-8706-f49754a2fa48","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:05.876Z d6bf82d4-4e6a-4dcf-ab58-cee2ec4500d5', arubacloud.com/resource-tenant: ARU-000001 d6bf82d4-4e6a-4dcf-ab58-cee2ec4500d5, arubacloud.com/installation: '- a84f3f92-3c17-45c0-928a-a8317a980b9c d6bf82d4-4e6a-4dcf-ab58-cee2ec4500d5', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs d6bf82d4-4e6a-4dcf-ab58-cee2ec4500d5, arubacloud.com/resource-account: 654c2dacc8d7 d6bf82d4-4e6a-4dcf-ab58-cee2ec4500d5, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 d6bf82d4-4e6a-4dcf-ab58-cee2ec4500d5}
      labels: {arubacloud.com/owner-project: 117ec4ea-ef7f-4a2a-8706-f49754a2fa48}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [network, backbone]
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:05Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:06Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:06Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:06Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:05Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 1d9ff83e2e44
      installation: '- a84f3f92-3c17-45c0-928a-a8317a980b9c'
      cloudState: Active
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:19:05.537427+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-3mncqqxlvmbwcosz
    state: Active
    since: 2027-01-05 17:19:05.537465+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:05.537463+00:00
    disabled_for: []
    revision: 1
  - kind: VPC
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:19:05.886026+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-oqsswx6i2a2oy42k
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:06.286622+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:05.886619+00:00
    disabled_for: []
    revision: 1
    links:
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
  - kind: Subnet
    id: e87a1613e443df789558867f
    name: shop
    parent:
      $resource: 5ba91faf7a024204f7c1bd87
    owner: aruba-local
    created: 2027-01-05 17:19:06.582089+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-ksxcbubzkaxnq243
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:06.982113+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:06.582112+00:00
    disabled_for: []
    revision: 1
    links:
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
    hidden:
      leases: 1
  - kind: SecurityGroup
    id: 23a7711a8133287637ebdcd9
    name: shop
    parent:
      $resource: 5ba91faf7a024204f7c1bd87
    owner: aruba-local
    created: 2027-01-05 17:19:06.598332+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-hsdtelyofhdbokko
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:06.998360+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:06.598358+00:00
    disabled_for: []
    revision: 1
    links:
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
  - kind: DBaaS
    id: c17c627923c6612f48268673
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:19:07.444474+00:00
    properties:
      dataCenter: ITBG-1
      privateIpAddress: 192.168.1.10
      storage: {sizeGb: 40}
      billingPlan: {billingPeriod: Hour}
      autoscaling: {status: Enabled, availableSpace: 2, stepSize: 5, ruleId: null}
      engine: {id: mysql-8.0, type: mysql, name: mysql, version: '8.0'}
      flavor: {name: DBO2A4, category: General Purpose, cpu: 2, ram: 4}
    tags:
    - database
    - k8s-cl43367ul37i4yhv
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:10.801319+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:19:09.901318+00:00
    disabled_for: []
    revision: 1
    links:
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
    hidden:
      network: {vpc: {$resource: 5ba91faf7a024204f7c1bd87}, subnet: {$resource: e87a1613e443df789558867f}, securityGroup: {$resource: 23a7711a8133287637ebdcd9}}
      ready: 2027-01-05 17:19:08.244519+00:00
  - kind: DBaaSDatabase
    id: b4862b21fb97d43588561712
    name: shop
    parent:
      $resource: c17c627923c6612f48268673
    owner: aruba-local
    created: 2027-01-05 17:19:08.615465+00:00
    state: Active
    since: 2027-01-05 17:19:08.615471+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
    hidden:
      data: b4862b21fb97d43588561712
  - kind: DBaaSBackup
    id: e6f4590b9a164106cf6a659e
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:19:09.100821+00:00
    properties:
      dataCenter: ITBG-1
      billingPlan: {billingPeriod: Hour}
      dbaas: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/c17c627923c6612f48268673, name: shop}
      database: {name: shop}
      linkedResources: []
      storage: {size: 136}
    tags:
    - nightly
    - k8s-2haajfktv6dsm56j
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:09.500878+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:09.100876+00:00
    disabled_for: []
    revision: 1
    overrides:
      name: mysql_shop_20270105171909
    hidden:
      service: {$resource: c17c627923c6612f48268673}
      data: b4862b21fb97d43588561712
  settled: []
