# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:19:24.529241+00:00
objects:
  dbaasbackups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSBackup
    metadata:
      name: shop
      namespace: default
      uid: f1f60686-5fbe-43c3-9535-559625faa9f7
      creationTimestamp: '2027-01-05T17:19:17Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:databaseReference': {'f:name': {}, 'f:namespace': {}}, 'f:dbaasReference': {'f:name': {}, 'f:namespace': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:21Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-cxzlpmrk-de983200-0a3b-4d19-b33b-abcd6201fff2': {}, 'f:arubacloud.com/uses-qqyukzch-ce42ae5c-8462-440a-9353-bc51c8b4dd04': {}}}}}]
      resourceVersion: '139'
      finalizers: [metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"3d9b5688-4c9d-437c-83f7-7bb91a0b237c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:21.360Z f1f60686-5fbe-43c3-9535-559625faa9f7', arubacloud.com/resource-tenant: ARU-000001 f1f60686-5fbe-43c3-9535-559625faa9f7, arubacloud.com/installation: '- dc0de373-06b3-4b5b-9d5d-9ffddcdcc2ea f1f60686-5fbe-43c3-9535-559625faa9f7', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups f1f60686-5fbe-43c3-9535-559625faa9f7, arubacloud.com/resource-account: 654c2dacc8d7 f1f60686-5fbe-43c3-9535-559625faa9f7, arubacloud.com/created-id: e6f4590b9a164106cf6a659e f1f60686-5fbe-43c3-9535-559625faa9f7}
      labels: {arubacloud.com/uses-cxzlpmrk-de983200-0a3b-4d19-b33b-abcd6201fff2: 'true', arubacloud.com/uses-qqyukzch-ce42ae5c-8462-440a-9353-bc51c8b4dd04: 'true', arubacloud.com/owner-project: 3d9b5688-4c9d-437c-83f7-7bb91a0b237c}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:21Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:21Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:21Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:21Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:18Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      boundReferences: [databaseReference default/shop shop~727c14e19c6d, dbaasReference default/shop c17c627923c6612f48268673, projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 8cebe9c48c70
      installation: '- dc0de373-06b3-4b5b-9d5d-9ffddcdcc2ea'
      cloudState: Active
      cloudName: mysql_shop_20270105171921
      sizeBytes: 136
      creationTime: '2027-01-05T17:19:21Z'
      databaseID: shop~727c14e19c6d
      dbaasID: c17c627923c6612f48268673
  dbaasdatabases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSDatabase
    metadata:
      name: shop
      namespace: default
      annotations: {arubacloud.com/allow-restore: shop, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop","uid":"de983200-0a3b-4d19-b33b-abcd6201fff2","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:21.023Z ce42ae5c-8462-440a-9353-bc51c8b4dd04', arubacloud.com/resource-tenant: ARU-000001 ce42ae5c-8462-440a-9353-bc51c8b4dd04, arubacloud.com/installation: '- dc0de373-06b3-4b5b-9d5d-9ffddcdcc2ea ce42ae5c-8462-440a-9353-bc51c8b4dd04', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/c17c627923c6612f48268673/databases ce42ae5c-8462-440a-9353-bc51c8b4dd04, arubacloud.com/resource-account: 654c2dacc8d7 ce42ae5c-8462-440a-9353-bc51c8b4dd04, arubacloud.com/requested: shop ce42ae5c-8462-440a-9353-bc51c8b4dd04, arubacloud.com/created-id: shop~727c14e19c6d ce42ae5c-8462-440a-9353-bc51c8b4dd04, arubacloud.com/overwritten-by: default/shop fd6e0aad-85d8-450d-92a0-c57bc50b9f39, arubacloud.com/overwritten-at: '2027-01-05T17:19:22Z ce42ae5c-8462-440a-9353-bc51c8b4dd04'}
      uid: ce42ae5c-8462-440a-9353-bc51c8b4dd04
      creationTimestamp: '2027-01-05T17:19:17Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/allow-restore': {}}}, 'f:spec': {'f:dbaasReference': {'f:name': {}, 'f:namespace': {}}, 'f:name': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:21Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/overwritten-at': {}, 'f:arubacloud.com/overwritten-by': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-jkyhxopu-3d9b5688-4c9d-437c-83f7-7bb91a0b237c': {}}}}}]
      resourceVersion: '147'
      finalizers: [metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com]
      labels: {arubacloud.com/uses-jkyhxopu-3d9b5688-4c9d-437c-83f7-7bb91a0b237c: 'true', arubacloud.com/owner-dbaas: de983200-0a3b-4d19-b33b-abcd6201fff2}
    spec:
      tenant: ARU-000001
      projectReference: {name: shop, namespace: default}
      dbaasReference: {name: shop, namespace: default}
      name: shop
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:20Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:21Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:21Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:21Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:18Z'}]
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: c17c627923c6612f48268673
      account: 654c2dacc8d7
      resourceID: shop~727c14e19c6d
      origin: Created
      boundReferences: [dbaasReference default/shop c17c627923c6612f48268673, projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 45eb53e244ad
      installation: '- dc0de373-06b3-4b5b-9d5d-9ffddcdcc2ea'
      creationTime: '2027-01-05T17:19:21Z'
  dbaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: shop
      namespace: default
      uid: de983200-0a3b-4d19-b33b-abcd6201fff2
      creationTimestamp: '2027-01-05T17:19:17Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:autoscaling': {'f:enabled': {}, 'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:engine': {}, 'f:flavorName': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-gjwdfcuk-cd074e39-4e78-4d4d-ad10-dca04bd7c851': {}, 'f:arubacloud.com/uses-saspacjs-45d39665-ef82-49da-a9b4-c73f22bf5326': {}, 'f:arubacloud.com/uses-yioandvo-5d5ec92a-5996-447d-9b90-723400cce9c5': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:20Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '124'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"3d9b5688-4c9d-437c-83f7-7bb91a0b237c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:19.993Z de983200-0a3b-4d19-b33b-abcd6201fff2', arubacloud.com/resource-tenant: ARU-000001 de983200-0a3b-4d19-b33b-abcd6201fff2, arubacloud.com/installation: '- dc0de373-06b3-4b5b-9d5d-9ffddcdcc2ea de983200-0a3b-4d19-b33b-abcd6201fff2', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas de983200-0a3b-4d19-b33b-abcd6201fff2, arubacloud.com/resource-account: 654c2dacc8d7 de983200-0a3b-4d19-b33b-abcd6201fff2, arubacloud.com/created-id: c17c627923c6612f48268673 de983200-0a3b-4d19-b33b-abcd6201fff2}
      labels: {arubacloud.com/uses-gjwdfcuk-cd074e39-4e78-4d4d-ad10-dca04bd7c851: 'true', arubacloud.com/uses-saspacjs-45d39665-ef82-49da-a9b4-c73f22bf5326: 'true', arubacloud.com/uses-yioandvo-5d5ec92a-5996-447d-9b90-723400cce9c5: 'true', arubacloud.com/owner-project: 3d9b5688-4c9d-437c-83f7-7bb91a0b237c}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:19Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:20Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:20Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:20Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:18Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop 23a7711a8133287637ebdcd9, subnetReference default/shop e87a1613e443df789558867f, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 51b8e667c409
      installation: '- dc0de373-06b3-4b5b-9d5d-9ffddcdcc2ea'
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
      uid: fd6e0aad-85d8-450d-92a0-c57bc50b9f39
      creationTimestamp: '2027-01-05T17:19:22Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:22Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:backupReference': {'f:name': {}, 'f:namespace': {}}, 'f:databaseReference': {'f:name': {}, 'f:namespace': {}}, 'f:dbaasReference': {'f:name': {}, 'f:namespace': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasrestores.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-ahgjgesd-f1f60686-5fbe-43c3-9535-559625faa9f7': {}, 'f:arubacloud.com/uses-cxzlpmrk-de983200-0a3b-4d19-b33b-abcd6201fff2': {}, 'f:arubacloud.com/uses-qqyukzch-ce42ae5c-8462-440a-9353-bc51c8b4dd04': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:22Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '149'
      finalizers: [metacontroller.io/compositecontroller-dbaasrestores.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"3d9b5688-4c9d-437c-83f7-7bb91a0b237c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:22.427Z fd6e0aad-85d8-450d-92a0-c57bc50b9f39', arubacloud.com/resource-tenant: ARU-000001 fd6e0aad-85d8-450d-92a0-c57bc50b9f39, arubacloud.com/installation: '- dc0de373-06b3-4b5b-9d5d-9ffddcdcc2ea fd6e0aad-85d8-450d-92a0-c57bc50b9f39', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups fd6e0aad-85d8-450d-92a0-c57bc50b9f39, arubacloud.com/resource-account: 654c2dacc8d7 fd6e0aad-85d8-450d-92a0-c57bc50b9f39}
      labels: {arubacloud.com/uses-ahgjgesd-f1f60686-5fbe-43c3-9535-559625faa9f7: 'true', arubacloud.com/uses-cxzlpmrk-de983200-0a3b-4d19-b33b-abcd6201fff2: 'true', arubacloud.com/uses-qqyukzch-ce42ae5c-8462-440a-9353-bc51c8b4dd04: 'true', arubacloud.com/owner-project: 3d9b5688-4c9d-437c-83f7-7bb91a0b237c}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:22Z'}, {type: Creating, status: 'True', reason: Synchronizing, message: 'Creating Synchronizing - ERROR [technical]:  (status: 0, detail: the request to 127.0.0.1 failed: the connection ended without a complete and valid response)', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:22Z'}, {type: Ready, status: 'False', reason: CreateOutcomeUnknown, message: 'Create failed: the request to 127.0.0.1 failed: the connection ended without a complete and valid response. A request may have reached the cloud, which shows no record of it. The operator does not send it again', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:22Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:22Z'}, {type: MayHaveRun, status: 'True', reason: OutcomeUnknown, message: A request may have reached the cloud, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:22Z'}]
      account: 654c2dacc8d7
      phaseStartTime: '2027-01-05T17:19:22.228Z'
      lastError: 'the request to 127.0.0.1 failed: the connection ended without a complete and valid response'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 596234e3-64d9-4d38-a355-dedb00810a79
      creationTimestamp: '2027-01-05T17:19:11Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: dc0de373-06b3-4b5b-9d5d-9ffddcdcc2ea
      creationTimestamp: '2027-01-05T17:19:11Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 16200d83-a390-4fd2-89c8-b3b01642147b
      creationTimestamp: '2027-01-05T17:19:12Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 3d9b5688-4c9d-437c-83f7-7bb91a0b237c
      creationTimestamp: '2027-01-05T17:19:17Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:18Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '96'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:19:18.273Z 3d9b5688-4c9d-437c-83f7-7bb91a0b237c', arubacloud.com/resource-tenant: ARU-000001 3d9b5688-4c9d-437c-83f7-7bb91a0b237c, arubacloud.com/installation: '- dc0de373-06b3-4b5b-9d5d-9ffddcdcc2ea 3d9b5688-4c9d-437c-83f7-7bb91a0b237c', arubacloud.com/resource-path: /projects 3d9b5688-4c9d-437c-83f7-7bb91a0b237c, arubacloud.com/resource-account: 654c2dacc8d7 3d9b5688-4c9d-437c-83f7-7bb91a0b237c, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 3d9b5688-4c9d-437c-83f7-7bb91a0b237c}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:18Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:18Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:18Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:17Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- dc0de373-06b3-4b5b-9d5d-9ffddcdcc2ea'
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: password
      namespace: default
      uid: b05f0002-356e-49a9-b18b-05afa44e4a3b
      creationTimestamp: '2027-01-05T17:19:17Z'
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:type': {}}}]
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
      uid: 5d5ec92a-5996-447d-9b90-723400cce9c5
      creationTimestamp: '2027-01-05T17:19:17Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:19Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-jkyhxopu-3d9b5688-4c9d-437c-83f7-7bb91a0b237c': {}}}}}]
      resourceVersion: '117'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"cd074e39-4e78-4d4d-ad10-dca04bd7c851","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:19.182Z 5d5ec92a-5996-447d-9b90-723400cce9c5', arubacloud.com/resource-tenant: ARU-000001 5d5ec92a-5996-447d-9b90-723400cce9c5, arubacloud.com/installation: '- dc0de373-06b3-4b5b-9d5d-9ffddcdcc2ea 5d5ec92a-5996-447d-9b90-723400cce9c5', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/securityGroups 5d5ec92a-5996-447d-9b90-723400cce9c5, arubacloud.com/resource-account: 654c2dacc8d7 5d5ec92a-5996-447d-9b90-723400cce9c5, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 5d5ec92a-5996-447d-9b90-723400cce9c5}
      labels: {arubacloud.com/uses-jkyhxopu-3d9b5688-4c9d-437c-83f7-7bb91a0b237c: 'true', arubacloud.com/owner-vpc: cd074e39-4e78-4d4d-ad10-dca04bd7c851}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [firewall, front-end]
      vpcReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:19Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:19Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:19Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:19Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:18Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5ba91faf7a024204f7c1bd87
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 69d10899f193
      installation: '- dc0de373-06b3-4b5b-9d5d-9ffddcdcc2ea'
      cloudState: Active
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop
      namespace: default
      uid: 45d39665-ef82-49da-a9b4-c73f22bf5326
      creationTimestamp: '2027-01-05T17:19:17Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:enabled': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:19Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-jkyhxopu-3d9b5688-4c9d-437c-83f7-7bb91a0b237c': {}}}}}]
      resourceVersion: '116'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"cd074e39-4e78-4d4d-ad10-dca04bd7c851","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:19.178Z 45d39665-ef82-49da-a9b4-c73f22bf5326', arubacloud.com/resource-tenant: ARU-000001 45d39665-ef82-49da-a9b4-c73f22bf5326, arubacloud.com/installation: '- dc0de373-06b3-4b5b-9d5d-9ffddcdcc2ea 45d39665-ef82-49da-a9b4-c73f22bf5326', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/subnets 45d39665-ef82-49da-a9b4-c73f22bf5326, arubacloud.com/resource-account: 654c2dacc8d7 45d39665-ef82-49da-a9b4-c73f22bf5326, arubacloud.com/created-id: e87a1613e443df789558867f 45d39665-ef82-49da-a9b4-c73f22bf5326}
      labels: {arubacloud.com/uses-jkyhxopu-3d9b5688-4c9d-437c-83f7-7bb91a0b237c: 'true', arubacloud.com/owner-vpc: cd074e39-4e78-4d4d-ad10-dca04bd7c851}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:19Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:19Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:19Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:19Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:18Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5ba91faf7a024204f7c1bd87
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 4d32624feaf4
      installation: '- dc0de373-06b3-4b5b-9d5d-9ffddcdcc2ea'
      cloudState: Active
      cidr: 192.168.1.0/24
      gateway: 192.168.1.1
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop
      namespace: default
      uid: cd074e39-4e78-4d4d-ad10-dca04bd7c851
      creationTimestamp: '2027-01-05T17:19:17Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:19Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '103'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"3d9b5688-4c9d-437c-83f7-7bb91a0b237c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:18.581Z cd074e39-4e78-4d4d-ad10-dca04bd7c851', arubacloud.com/resource-tenant: ARU-000001 cd074e39-4e78-4d4d-ad10-dca04bd7c851, arubacloud.com/installation: '- dc0de373-06b3-4b5b-9d5d-9ffddcdcc2ea cd074e39-4e78-4d4d-ad10-dca04bd7c851', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs cd074e39-4e78-4d4d-ad10-dca04bd7c851, arubacloud.com/resource-account: 654c2dacc8d7 cd074e39-4e78-4d4d-ad10-dca04bd7c851, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 cd074e39-4e78-4d4d-ad10-dca04bd7c851}
      labels: {arubacloud.com/owner-project: 3d9b5688-4c9d-437c-83f7-7bb91a0b237c}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [network, backbone]
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:18Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:19Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:19Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:19Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:18Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 1d9ff83e2e44
      installation: '- dc0de373-06b3-4b5b-9d5d-9ffddcdcc2ea'
      cloudState: Active
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:19:18.277373+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-bhaljpmzo2vzmtjw
    state: Active
    since: 2027-01-05 17:19:18.277395+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:18.277394+00:00
    disabled_for: []
    revision: 1
  - kind: VPC
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:19:18.583454+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-xq63en53nixnvbxm
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:18.983478+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:18.583477+00:00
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
    created: 2027-01-05 17:19:19.184738+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-4limqd6qaieunuzb
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:19.584763+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:19.184762+00:00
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
    created: 2027-01-05 17:19:19.193691+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-gkfmjavj2ol4jwd3
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:19.593714+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:19.193713+00:00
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
    created: 2027-01-05 17:19:19.995476+00:00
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
    - k8s-ajsu3qmreyvt5kd2
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:23.379802+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:19:22.479800+00:00
    disabled_for: []
    revision: 1
    links:
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
    hidden:
      network: {vpc: {$resource: 5ba91faf7a024204f7c1bd87}, subnet: {$resource: e87a1613e443df789558867f}, securityGroup: {$resource: 23a7711a8133287637ebdcd9}}
      ready: 2027-01-05 17:19:20.795516+00:00
  - kind: DBaaSDatabase
    id: b4862b21fb97d43588561712
    name: shop
    parent:
      $resource: c17c627923c6612f48268673
    owner: aruba-local
    created: 2027-01-05 17:19:21.025937+00:00
    state: Active
    since: 2027-01-05 17:19:21.025942+00:00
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
    created: 2027-01-05 17:19:21.364395+00:00
    properties:
      dataCenter: ITBG-1
      billingPlan: {billingPeriod: Hour}
      dbaas: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/c17c627923c6612f48268673, name: shop}
      database: {name: shop}
      linkedResources: []
      storage: {size: 136}
    tags:
    - nightly
    - k8s-5llsapjaq2kfc4xi
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:21.764442+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:21.364441+00:00
    disabled_for: []
    revision: 1
    overrides:
      name: mysql_shop_20270105171921
    hidden:
      service: {$resource: c17c627923c6612f48268673}
      data: b4862b21fb97d43588561712
  settled: []
