# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:19:34.760154+00:00
objects:
  dbaasbackups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSBackup
    metadata:
      name: shop
      namespace: default
      uid: 9b76685b-5bd7-4c3d-9bad-38e5cfd17abd
      creationTimestamp: '2027-01-05T17:19:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:databaseReference': {'f:name': {}, 'f:namespace': {}}, 'f:dbaasReference': {'f:name': {}, 'f:namespace': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:32Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-bmegottr-52cbc9c7-4be5-4157-a38a-3e9abb30f691': {}, 'f:arubacloud.com/uses-tbkbzuqh-52e5faed-8e2c-4fcf-a465-6db5aa8fd779': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:33Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '139'
      finalizers: [metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"a2321d9f-540e-46ca-a2f0-d1e2062fc3be","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:32.489Z 9b76685b-5bd7-4c3d-9bad-38e5cfd17abd', arubacloud.com/resource-tenant: ARU-000001 9b76685b-5bd7-4c3d-9bad-38e5cfd17abd, arubacloud.com/installation: '- cf797f41-23db-452e-aee6-c6d8a6d41055 9b76685b-5bd7-4c3d-9bad-38e5cfd17abd', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups 9b76685b-5bd7-4c3d-9bad-38e5cfd17abd, arubacloud.com/resource-account: 654c2dacc8d7 9b76685b-5bd7-4c3d-9bad-38e5cfd17abd, arubacloud.com/created-id: e6f4590b9a164106cf6a659e 9b76685b-5bd7-4c3d-9bad-38e5cfd17abd}
      labels: {arubacloud.com/uses-bmegottr-52cbc9c7-4be5-4157-a38a-3e9abb30f691: 'true', arubacloud.com/uses-tbkbzuqh-52e5faed-8e2c-4fcf-a465-6db5aa8fd779: 'true', arubacloud.com/owner-project: a2321d9f-540e-46ca-a2f0-d1e2062fc3be}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:32Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:33Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:33Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:33Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:29Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      boundReferences: [databaseReference default/shop shop~74ff9c72f727, dbaasReference default/shop c17c627923c6612f48268673, projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: fa7e38e710c5
      installation: '- cf797f41-23db-452e-aee6-c6d8a6d41055'
      cloudState: Active
      cloudName: mysql_shop_20270105171932
      sizeBytes: 136
      creationTime: '2027-01-05T17:19:32Z'
      databaseID: shop~74ff9c72f727
      dbaasID: c17c627923c6612f48268673
  dbaasdatabases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSDatabase
    metadata:
      name: shop
      namespace: default
      annotations: {arubacloud.com/allow-restore: shop, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop","uid":"52cbc9c7-4be5-4157-a38a-3e9abb30f691","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:32.295Z 52e5faed-8e2c-4fcf-a465-6db5aa8fd779', arubacloud.com/resource-tenant: ARU-000001 52e5faed-8e2c-4fcf-a465-6db5aa8fd779, arubacloud.com/installation: '- cf797f41-23db-452e-aee6-c6d8a6d41055 52e5faed-8e2c-4fcf-a465-6db5aa8fd779', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/c17c627923c6612f48268673/databases 52e5faed-8e2c-4fcf-a465-6db5aa8fd779, arubacloud.com/resource-account: 654c2dacc8d7 52e5faed-8e2c-4fcf-a465-6db5aa8fd779, arubacloud.com/requested: shop 52e5faed-8e2c-4fcf-a465-6db5aa8fd779, arubacloud.com/created-id: shop~74ff9c72f727 52e5faed-8e2c-4fcf-a465-6db5aa8fd779, arubacloud.com/overwritten-by: default/shop 7238b26d-dd50-41c3-a6a5-44fd78f5584b, arubacloud.com/overwritten-at: '2027-01-05T17:19:33Z 52e5faed-8e2c-4fcf-a465-6db5aa8fd779'}
      uid: 52e5faed-8e2c-4fcf-a465-6db5aa8fd779
      creationTimestamp: '2027-01-05T17:19:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/allow-restore': {}}}, 'f:spec': {'f:dbaasReference': {'f:name': {}, 'f:namespace': {}}, 'f:name': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:32Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/overwritten-at': {}, 'f:arubacloud.com/overwritten-by': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-ovnasvxy-a2321d9f-540e-46ca-a2f0-d1e2062fc3be': {}}}}}]
      resourceVersion: '147'
      finalizers: [metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com]
      labels: {arubacloud.com/uses-ovnasvxy-a2321d9f-540e-46ca-a2f0-d1e2062fc3be: 'true', arubacloud.com/owner-dbaas: 52cbc9c7-4be5-4157-a38a-3e9abb30f691}
    spec:
      tenant: ARU-000001
      projectReference: {name: shop, namespace: default}
      dbaasReference: {name: shop, namespace: default}
      name: shop
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:32Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:32Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:32Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:32Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:29Z'}]
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: c17c627923c6612f48268673
      account: 654c2dacc8d7
      resourceID: shop~74ff9c72f727
      origin: Created
      boundReferences: [dbaasReference default/shop c17c627923c6612f48268673, projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 45eb53e244ad
      installation: '- cf797f41-23db-452e-aee6-c6d8a6d41055'
      creationTime: '2027-01-05T17:19:32Z'
  dbaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: shop
      namespace: default
      uid: 52cbc9c7-4be5-4157-a38a-3e9abb30f691
      creationTimestamp: '2027-01-05T17:19:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:autoscaling': {'f:enabled': {}, 'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:engine': {}, 'f:flavorName': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-fklfozjp-aaf9a202-0472-465b-a0d9-eb09de56999e': {}, 'f:arubacloud.com/uses-nsunydgf-ee74b3d1-74f1-4048-adcd-8c69ce5fdeb2': {}, 'f:arubacloud.com/uses-yyhmtfbh-24a10afc-41e4-4498-9c19-e126c3cf17e5': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:32Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '124'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"a2321d9f-540e-46ca-a2f0-d1e2062fc3be","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:31.261Z 52cbc9c7-4be5-4157-a38a-3e9abb30f691', arubacloud.com/resource-tenant: ARU-000001 52cbc9c7-4be5-4157-a38a-3e9abb30f691, arubacloud.com/installation: '- cf797f41-23db-452e-aee6-c6d8a6d41055 52cbc9c7-4be5-4157-a38a-3e9abb30f691', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas 52cbc9c7-4be5-4157-a38a-3e9abb30f691, arubacloud.com/resource-account: 654c2dacc8d7 52cbc9c7-4be5-4157-a38a-3e9abb30f691, arubacloud.com/created-id: c17c627923c6612f48268673 52cbc9c7-4be5-4157-a38a-3e9abb30f691}
      labels: {arubacloud.com/uses-fklfozjp-aaf9a202-0472-465b-a0d9-eb09de56999e: 'true', arubacloud.com/uses-nsunydgf-ee74b3d1-74f1-4048-adcd-8c69ce5fdeb2: 'true', arubacloud.com/uses-yyhmtfbh-24a10afc-41e4-4498-9c19-e126c3cf17e5: 'true', arubacloud.com/owner-project: a2321d9f-540e-46ca-a2f0-d1e2062fc3be}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:31Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:32Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:32Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:32Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:29Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop e87a1613e443df789558867f, subnetReference default/shop 23a7711a8133287637ebdcd9, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 44f586bd604d
      installation: '- cf797f41-23db-452e-aee6-c6d8a6d41055'
      cloudState: Active
      sizeGB: 40
      privateIP: 192.168.1.10
      vpcID: 5ba91faf7a024204f7c1bd87
      subnetID: 23a7711a8133287637ebdcd9
      securityGroupID: e87a1613e443df789558867f
  dbaasrestores.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSRestore
    metadata:
      name: shop
      namespace: default
      uid: 7238b26d-dd50-41c3-a6a5-44fd78f5584b
      creationTimestamp: '2027-01-05T17:19:33Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:33Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:backupReference': {'f:name': {}, 'f:namespace': {}}, 'f:databaseReference': {'f:name': {}, 'f:namespace': {}}, 'f:dbaasReference': {'f:name': {}, 'f:namespace': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasrestores.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-bmegottr-52cbc9c7-4be5-4157-a38a-3e9abb30f691': {}, 'f:arubacloud.com/uses-spwoqjqd-9b76685b-5bd7-4c3d-9bad-38e5cfd17abd': {}, 'f:arubacloud.com/uses-tbkbzuqh-52e5faed-8e2c-4fcf-a465-6db5aa8fd779': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:33Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '149'
      finalizers: [metacontroller.io/compositecontroller-dbaasrestores.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"a2321d9f-540e-46ca-a2f0-d1e2062fc3be","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:33.366Z 7238b26d-dd50-41c3-a6a5-44fd78f5584b', arubacloud.com/resource-tenant: ARU-000001 7238b26d-dd50-41c3-a6a5-44fd78f5584b, arubacloud.com/installation: '- cf797f41-23db-452e-aee6-c6d8a6d41055 7238b26d-dd50-41c3-a6a5-44fd78f5584b', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups 7238b26d-dd50-41c3-a6a5-44fd78f5584b, arubacloud.com/resource-account: 654c2dacc8d7 7238b26d-dd50-41c3-a6a5-44fd78f5584b}
      labels: {arubacloud.com/uses-bmegottr-52cbc9c7-4be5-4157-a38a-3e9abb30f691: 'true', arubacloud.com/uses-spwoqjqd-9b76685b-5bd7-4c3d-9bad-38e5cfd17abd: 'true', arubacloud.com/uses-tbkbzuqh-52e5faed-8e2c-4fcf-a465-6db5aa8fd779: 'true', arubacloud.com/owner-project: a2321d9f-540e-46ca-a2f0-d1e2062fc3be}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:33Z'}, {type: Creating, status: 'True', reason: Synchronizing, message: 'Creating Synchronizing - ERROR [technical]:  (status: 0, detail: the request to 127.0.0.1 failed: the connection ended without a complete and valid response)', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:33Z'}, {type: Ready, status: 'False', reason: CreateOutcomeUnknown, message: 'Create failed: the request to 127.0.0.1 failed: the connection ended without a complete and valid response. A request may have reached the cloud, which shows no record of it. The operator does not send it again', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:33Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:33Z'}, {type: MayHaveRun, status: 'True', reason: OutcomeUnknown, message: A request may have reached the cloud, observedGeneration: 0, lastTransitionTime: '2027-01-05T17:19:33Z'}]
      account: 654c2dacc8d7
      phaseStartTime: '2027-01-05T17:19:33.207Z'
      lastError: 'the request to 127.0.0.1 failed: the connection ended without a complete and valid response'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 2f53c9e3-a487-4795-ba24-8753960745ef
      creationTimestamp: '2027-01-05T17:19:25Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: cf797f41-23db-452e-aee6-c6d8a6d41055
      creationTimestamp: '2027-01-05T17:19:25Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: ca81a369-95cb-499c-a1af-cb200273cc51
      creationTimestamp: '2027-01-05T17:19:25Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: a2321d9f-540e-46ca-a2f0-d1e2062fc3be
      creationTimestamp: '2027-01-05T17:19:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '96'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:19:29.592Z a2321d9f-540e-46ca-a2f0-d1e2062fc3be', arubacloud.com/resource-tenant: ARU-000001 a2321d9f-540e-46ca-a2f0-d1e2062fc3be, arubacloud.com/installation: '- cf797f41-23db-452e-aee6-c6d8a6d41055 a2321d9f-540e-46ca-a2f0-d1e2062fc3be', arubacloud.com/resource-path: /projects a2321d9f-540e-46ca-a2f0-d1e2062fc3be, arubacloud.com/resource-account: 654c2dacc8d7 a2321d9f-540e-46ca-a2f0-d1e2062fc3be, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 a2321d9f-540e-46ca-a2f0-d1e2062fc3be}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:29Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:29Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:29Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:29Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- cf797f41-23db-452e-aee6-c6d8a6d41055'
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: password
      namespace: default
      uid: c8a08c4c-1f3b-4ede-845e-a74e4353950c
      creationTimestamp: '2027-01-05T17:19:29Z'
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:type': {}}}]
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
      uid: 24a10afc-41e4-4498-9c19-e126c3cf17e5
      creationTimestamp: '2027-01-05T17:19:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:30Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-ovnasvxy-a2321d9f-540e-46ca-a2f0-d1e2062fc3be': {}}}}}]
      resourceVersion: '116'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"ee74b3d1-74f1-4048-adcd-8c69ce5fdeb2","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:30.451Z 24a10afc-41e4-4498-9c19-e126c3cf17e5', arubacloud.com/resource-tenant: ARU-000001 24a10afc-41e4-4498-9c19-e126c3cf17e5, arubacloud.com/installation: '- cf797f41-23db-452e-aee6-c6d8a6d41055 24a10afc-41e4-4498-9c19-e126c3cf17e5', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/securityGroups 24a10afc-41e4-4498-9c19-e126c3cf17e5, arubacloud.com/resource-account: 654c2dacc8d7 24a10afc-41e4-4498-9c19-e126c3cf17e5, arubacloud.com/created-id: e87a1613e443df789558867f 24a10afc-41e4-4498-9c19-e126c3cf17e5}
      labels: {arubacloud.com/uses-ovnasvxy-a2321d9f-540e-46ca-a2f0-d1e2062fc3be: 'true', arubacloud.com/owner-vpc: ee74b3d1-74f1-4048-adcd-8c69ce5fdeb2}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [firewall, front-end]
      vpcReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:30Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:30Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:30Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:30Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:29Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5ba91faf7a024204f7c1bd87
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 69d10899f193
      installation: '- cf797f41-23db-452e-aee6-c6d8a6d41055'
      cloudState: Active
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop
      namespace: default
      uid: aaf9a202-0472-465b-a0d9-eb09de56999e
      creationTimestamp: '2027-01-05T17:19:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:enabled': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:30Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-ovnasvxy-a2321d9f-540e-46ca-a2f0-d1e2062fc3be': {}}}}}]
      resourceVersion: '117'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"ee74b3d1-74f1-4048-adcd-8c69ce5fdeb2","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:30.453Z aaf9a202-0472-465b-a0d9-eb09de56999e', arubacloud.com/resource-tenant: ARU-000001 aaf9a202-0472-465b-a0d9-eb09de56999e, arubacloud.com/installation: '- cf797f41-23db-452e-aee6-c6d8a6d41055 aaf9a202-0472-465b-a0d9-eb09de56999e', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/subnets aaf9a202-0472-465b-a0d9-eb09de56999e, arubacloud.com/resource-account: 654c2dacc8d7 aaf9a202-0472-465b-a0d9-eb09de56999e, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 aaf9a202-0472-465b-a0d9-eb09de56999e}
      labels: {arubacloud.com/uses-ovnasvxy-a2321d9f-540e-46ca-a2f0-d1e2062fc3be: 'true', arubacloud.com/owner-vpc: ee74b3d1-74f1-4048-adcd-8c69ce5fdeb2}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:30Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:30Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:30Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:30Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:29Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5ba91faf7a024204f7c1bd87
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 4d32624feaf4
      installation: '- cf797f41-23db-452e-aee6-c6d8a6d41055'
      cloudState: Active
      cidr: 192.168.1.0/24
      gateway: 192.168.1.1
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop
      namespace: default
      uid: ee74b3d1-74f1-4048-adcd-8c69ce5fdeb2
      creationTimestamp: '2027-01-05T17:19:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:30Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '103'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"a2321d9f-540e-46ca-a2f0-d1e2062fc3be","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:29.813Z ee74b3d1-74f1-4048-adcd-8c69ce5fdeb2', arubacloud.com/resource-tenant: ARU-000001 ee74b3d1-74f1-4048-adcd-8c69ce5fdeb2, arubacloud.com/installation: '- cf797f41-23db-452e-aee6-c6d8a6d41055 ee74b3d1-74f1-4048-adcd-8c69ce5fdeb2', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs ee74b3d1-74f1-4048-adcd-8c69ce5fdeb2, arubacloud.com/resource-account: 654c2dacc8d7 ee74b3d1-74f1-4048-adcd-8c69ce5fdeb2, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 ee74b3d1-74f1-4048-adcd-8c69ce5fdeb2}
      labels: {arubacloud.com/owner-project: a2321d9f-540e-46ca-a2f0-d1e2062fc3be}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [network, backbone]
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:29Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:30Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:30Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:30Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:29Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 1d9ff83e2e44
      installation: '- cf797f41-23db-452e-aee6-c6d8a6d41055'
      cloudState: Active
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:19:29.601304+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-iix4ggwijgzwmhqi
    state: Active
    since: 2027-01-05 17:19:29.601322+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:29.601321+00:00
    disabled_for: []
    revision: 1
  - kind: VPC
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:19:29.816762+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-e7ejnxjskeqdsohm
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:30.216792+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:29.816791+00:00
    disabled_for: []
    revision: 1
    links:
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
  - kind: SecurityGroup
    id: e87a1613e443df789558867f
    name: shop
    parent:
      $resource: 5ba91faf7a024204f7c1bd87
    owner: aruba-local
    created: 2027-01-05 17:19:30.456101+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-zzgkgwrn57vyt7uq
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:30.856131+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:30.456129+00:00
    disabled_for: []
    revision: 1
    links:
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
  - kind: Subnet
    id: 23a7711a8133287637ebdcd9
    name: shop
    parent:
      $resource: 5ba91faf7a024204f7c1bd87
    owner: aruba-local
    created: 2027-01-05 17:19:30.466280+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-he7mdimq5hzxptiw
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:30.866304+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:30.466303+00:00
    disabled_for: []
    revision: 1
    links:
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
    hidden:
      leases: 1
  - kind: DBaaS
    id: c17c627923c6612f48268673
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:19:31.267389+00:00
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
    - k8s-2hoffvs4cnd6dagm
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:34.277767+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:19:33.377765+00:00
    disabled_for: []
    revision: 1
    links:
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
    hidden:
      network: {vpc: {$resource: 5ba91faf7a024204f7c1bd87}, subnet: {$resource: 23a7711a8133287637ebdcd9}, securityGroup: {$resource: e87a1613e443df789558867f}}
      ready: 2027-01-05 17:19:32.067431+00:00
  - kind: DBaaSDatabase
    id: b4862b21fb97d43588561712
    name: shop
    parent:
      $resource: c17c627923c6612f48268673
    owner: aruba-local
    created: 2027-01-05 17:19:32.300852+00:00
    state: Active
    since: 2027-01-05 17:19:32.300857+00:00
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
    created: 2027-01-05 17:19:32.491643+00:00
    properties:
      dataCenter: ITBG-1
      billingPlan: {billingPeriod: Hour}
      dbaas: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/c17c627923c6612f48268673, name: shop}
      database: {name: shop}
      linkedResources: []
      storage: {size: 136}
    tags:
    - nightly
    - k8s-4j3zr6ggogjfcvl7
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:32.891692+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:32.491690+00:00
    disabled_for: []
    revision: 1
    overrides:
      name: mysql_shop_20270105171932
    hidden:
      service: {$resource: c17c627923c6612f48268673}
      data: b4862b21fb97d43588561712
  settled: []
