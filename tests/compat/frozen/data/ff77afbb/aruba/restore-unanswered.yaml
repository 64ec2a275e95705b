# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:19:11.518041+00:00
objects:
  dbaasbackups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSBackup
    metadata:
      name: shop
      namespace: default
      uid: 9900c747-eff5-4a44-9cf1-6464d79bd729
      creationTimestamp: '2027-01-05T17:19:04Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:databaseReference': {'f:name': {}, 'f:namespace': {}}, 'f:dbaasReference': {'f:name': {}, 'f:namespace': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-pxbdndfb-6ee34610-715e-4880-9ba8-792be2d76c70': {}, 'f:arubacloud.com/uses-rjuhrhbm-3dab5957-afa6-4ca8-ab22-f544fe92ebaa': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:09Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '139'
      finalizers: [metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"bd181696-a438-4cda-b0f4-c059d6af6b78","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:08.621Z 9900c747-eff5-4a44-9cf1-6464d79bd729', arubacloud.com/resource-tenant: ARU-000001 9900c747-eff5-4a44-9cf1-6464d79bd729, arubacloud.com/installation: '- d312ca1b-b60e-4229-a67b-a3b743f74183 9900c747-eff5-4a44-9cf1-6464d79bd729', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups 9900c747-eff5-4a44-9cf1-6464d79bd729, arubacloud.com/resource-account: 654c2dacc8d7 9900c747-eff5-4a44-9cf1-6464d79bd729, arubacloud.com/created-id: e6f4590b9a164106cf6a659e 9900c747-eff5-4a44-9cf1-6464d79bd729}
      labels: {arubacloud.com/uses-pxbdndfb-6ee34610-715e-4880-9ba8-792be2d76c70: 'true', arubacloud.com/uses-rjuhrhbm-3dab5957-afa6-4ca8-ab22-f544fe92ebaa: 'true', arubacloud.com/owner-project: bd181696-a438-4cda-b0f4-c059d6af6b78}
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
      installation: '- d312ca1b-b60e-4229-a67b-a3b743f74183'
      cloudState: Active
      cloudName: mysql_shop_20270105171908
      sizeBytes: 136
      creationTime: '2027-01-05T17:19:08Z'
      databaseID: shop~04c9c45878d0
      dbaasID: c17c627923c6612f48268673
  dbaasdatabases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSDatabase
    metadata:
      name: shop
      namespace: default
      annotations: {arubacloud.com/allow-restore: shop, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop","uid":"3dab5957-afa6-4ca8-ab22-f544fe92ebaa","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:08.279Z 6ee34610-715e-4880-9ba8-792be2d76c70', arubacloud.com/resource-tenant: ARU-000001 6ee34610-715e-4880-9ba8-792be2d76c70, arubacloud.com/installation: '- d312ca1b-b60e-4229-a67b-a3b743f74183 6ee34610-715e-4880-9ba8-792be2d76c70', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/c17c627923c6612f48268673/databases 6ee34610-715e-4880-9ba8-792be2d76c70, arubacloud.com/resource-account: 654c2dacc8d7 6ee34610-715e-4880-9ba8-792be2d76c70, arubacloud.com/requested: shop 6ee34610-715e-4880-9ba8-792be2d76c70, arubacloud.com/created-id: shop~04c9c45878d0 6ee34610-715e-4880-9ba8-792be2d76c70, arubacloud.com/overwritten-by: default/shop b83394ad-dbc0-4f3c-beb0-7c0c30681813, arubacloud.com/overwritten-at: '2027-01-05T17:19:09Z 6ee34610-715e-4880-9ba8-792be2d76c70'}
      uid: 6ee34610-715e-4880-9ba8-792be2d76c70
      creationTimestamp: '2027-01-05T17:19:04Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/allow-restore': {}}}, 'f:spec': {'f:dbaasReference': {'f:name': {}, 'f:namespace': {}}, 'f:name': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/overwritten-at': {}, 'f:arubacloud.com/overwritten-by': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-jlqtyrlq-bd181696-a438-4cda-b0f4-c059d6af6b78': {}}}}}]
      resourceVersion: '147'
      finalizers: [metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com]
      labels: {arubacloud.com/uses-jlqtyrlq-bd181696-a438-4cda-b0f4-c059d6af6b78: 'true', arubacloud.com/owner-dbaas: 3dab5957-afa6-4ca8-ab22-f544fe92ebaa}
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
      installation: '- d312ca1b-b60e-4229-a67b-a3b743f74183'
      creationTime: '2027-01-05T17:19:08Z'
  dbaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: shop
      namespace: default
      uid: 3dab5957-afa6-4ca8-ab22-f544fe92ebaa
      creationTimestamp: '2027-01-05T17:19:04Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:autoscaling': {'f:enabled': {}, 'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:engine': {}, 'f:flavorName': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-mndhbaev-91647828-d177-4880-8b8b-f16580ac3250': {}, 'f:arubacloud.com/uses-pnyetpbw-9c03a7af-cca9-4e36-89ad-3586441fddb6': {}, 'f:arubacloud.com/uses-rvnhzxul-0ec1ced1-b939-40d7-af3a-f0d419fecc0a': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '124'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"bd181696-a438-4cda-b0f4-c059d6af6b78","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:07.217Z 3dab5957-afa6-4ca8-ab22-f544fe92ebaa', arubacloud.com/resource-tenant: ARU-000001 3dab5957-afa6-4ca8-ab22-f544fe92ebaa, arubacloud.com/installation: '- d312ca1b-b60e-4229-a67b-a3b743f74183 3dab5957-afa6-4ca8-ab22-f544fe92ebaa', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas 3dab5957-afa6-4ca8-ab22-f544fe92ebaa, arubacloud.com/resource-account: 654c2dacc8d7 3dab5957-afa6-4ca8-ab22-f544fe92ebaa, arubacloud.com/created-id: c17c627923c6612f48268673 3dab5957-afa6-4ca8-ab22-f544fe92ebaa}
      labels: {arubacloud.com/uses-mndhbaev-91647828-d177-4880-8b8b-f16580ac3250: 'true', arubacloud.com/uses-pnyetpbw-9c03a7af-cca9-4e36-89ad-3586441fddb6: 'true', arubacloud.com/uses-rvnhzxul-0ec1ced1-b939-40d7-af3a-f0d419fecc0a: 'true', arubacloud.com/owner-project: bd181696-a438-4cda-b0f4-c059d6af6b78}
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
      installation: '- d312ca1b-b60e-4229-a67b-a3b743f74183'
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
      uid: b83394ad-dbc0-4f3c-beb0-7c0c30681813
      creationTimestamp: '2027-01-05T17:19:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:backupReference': {'f:name': {}, 'f:namespace': {}}, 'f:databaseReference': {'f:name': {}, 'f:namespace': {}}, 'f:dbaasReference': {'f:name': {}, 'f:namespace': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasrestores.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-pxbdndfb-6ee34610-715e-4880-9ba8-792be2d76c70': {}, 'f:arubacloud.com/uses-rjuhrhbm-3dab5957-afa6-4ca8-ab22-f544fe92ebaa': {}, 'f:arubacloud.com/uses-vrpodheq-9900c747-eff5-4a44-9cf1-6464d79bd729': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:09Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '149'
      finalizers: [metacontroller.io/compositecontroller-dbaasrestores.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"bd181696-a438-4cda-b0f4-c059d6af6b78","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:09.671Z b83394ad-dbc0-4f3c-beb0-7c0c30681813', arubacloud.com/resource-tenant: ARU-000001 b83394ad-dbc0-4f3c-beb0-7c0c30681813, arubacloud.com/installation: '- d312ca1b-b60e-4229-a67b-a3b743f74183 b83394ad-dbc0-4f3c-beb0-7c0c30681813', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups b83394ad-dbc0-4f3c-beb0-7c0c30681813, arubacloud.com/resource-account: 654c2dacc8d7 b83394ad-dbc0-4f3c-beb0-7c0c30681813}
      labels: {arubacloud.com/uses-pxbdndfb-6ee34610-715e-4880-9ba8-792be2d76c70: 'true', arubacloud.com/uses-rjuhrhbm-3dab5957-afa6-4ca8-ab22-f544fe92ebaa: 'true', arubacloud.com/uses-vrpodheq-9900c747-eff5-4a44-9cf1-6464d79bd729: 'true', arubacloud.com/owner-project: bd181696-a438-4cda-b0f4-c059d6af6b78}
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
      phaseStartTime: '2027-01-05T17:19:09.479Z'
      lastError: 'the request to 127.0.0.1 failed: the connection ended without a complete and valid response'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 2d3b746e-40c3-455a-afb3-5d5f03f8f3ba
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
      uid: d312ca1b-b60e-4229-a67b-a3b743f74183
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
      uid: 0bba76bb-d1c9-4ba8-ac24-181b0b583307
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
      uid: bd181696-a438-4cda-b0f4-c059d6af6b78
      creationTimestamp: '2027-01-05T17:19:04Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:05Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '96'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:19:05.469Z bd181696-a438-4cda-b0f4-c059d6af6b78', arubacloud.com/resource-tenant: ARU-000001 bd181696-a438-4cda-b0f4-c059d6af6b78, arubacloud.com/installation: '- d312ca1b-b60e-4229-a67b-a3b743f74183 bd181696-a438-4cda-b0f4-c059d6af6b78', arubacloud.com/resource-path: /projects bd181696-a438-4cda-b0f4-c059d6af6b78, arubacloud.com/resource-account: 654c2dacc8d7 bd181696-a438-4cda-b0f4-c059d6af6b78, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 bd181696-a438-4cda-b0f4-c059d6af6b78}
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
      installation: '- d312ca1b-b60e-4229-a67b-a3b743f74183'
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: password
      namespace: default
      uid: 65eb6a28-697f-4fe2-afc9-67d344ace712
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
      uid: 91647828-d177-4880-8b8b-f16580ac3250
      creationTimestamp: '2027-01-05T17:19:05Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:06Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-jlqtyrlq-bd181696-a438-4cda-b0f4-c059d6af6b78': {}}}}}]
      resourceVersion: '116'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"0ec1ced1-b939-40d7-af3a-f0d419fecc0a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:06.369Z 91647828-d177-4880-8b8b-f16580ac3250', arubacloud.com/resource-tenant: ARU-000001 91647828-d177-4880-8b8b-f16580ac3250, arubacloud.com/installation: '- d312ca1b-b60e-4229-a67b-a3b743f74183 91647828-d177-4880-8b8b-f16580ac3250', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/securityGroups 91647828-d177-4880-8b8b-f16580ac3250, arubacloud.com/resource-account: 654c2dacc8d7 91647828-d177-4880-8b8b-f16580ac3250, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 91647828-d177-4880-8b8b-f16580ac3250}
      labels: {arubacloud.com/uses-jlqtyrlq-bd181696-a438-4cda-b0f4-c059d6af6b78: 'true', arubacloud.com/owner-vpc: 0ec1ced1-b939-40d7-af3a-f0d419fecc0a}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [firewall, front-end]
      vpcReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:06Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:06Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:06Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:06Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:05Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5ba91faf7a024204f7c1bd87
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 69d10899f193
      installation: '- d312ca1b-b60e-4229-a67b-a3b743f74183'
      cloudState: Active
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop
      namespace: default
      uid: 9c03a7af-cca9-4e36-89ad-3586441fddb6
      creationTimestamp: '2027-01-05T17:19:04Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:enabled': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:06Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-jlqtyrlq-bd181696-a438-4cda-b0f4-c059d6af6b78': {}}}}}]
      resourceVersion: '117'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"0ec1ced1-b939-40d7-af3a-f0d419fecc0a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:06.368Z 9c03a7af-cca9-4e36-89ad-3586441fddb6', arubacloud.com/resource-tenant: ARU-000001 9c03a7af-cca9-4e36-89ad-3586441fddb6, arubacloud.com/installation: '- d312ca1b-b60e-4229-a67b-a3b743f74183 9c03a7af-cca9-4e36-89ad-3586441fddb6', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/subnets 9c03a7af-cca9-4e36-89ad-3586441fddb6, arubacloud.com/resource-account: 654c2dacc8d7 9c03a7af-cca9-4e36-89ad-3586441fddb6, arubacloud.com/created-id: e87a1613e443df789558867f 9c03a7af-cca9-4e36-89ad-3586441fddb6}
      labels: {arubacloud.com/uses-jlqtyrlq-bd181696-a438-4cda-b0f4-c059d6af6b78: 'true', arubacloud.com/owner-vpc: 0ec1ced1-b939-40d7-af3a-f0d419fecc0a}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:06Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:06Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:06Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:06Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:05Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5ba91faf7a024204f7c1bd87
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 4d32624feaf4
      installation: '- d312ca1b-b60e-4229-a67b-a3b743f74183'
      cloudState: Active
      cidr: 192.168.1.0/24
      gateway: 192.168.1.1
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop
      namespace: default
      uid: 0ec1ced1-b939-40d7-af3a-f0d419fecc0a
      creationTimestamp: '2027-01-05T17:19:04Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:06Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '103'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"bd181696-a438-4cda-b0f4-c059d6af6b78","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:05.762Z 0ec1ced1-b939-40d7-af3a-f0d419fecc0a', arubacloud.com/resource-tenant: ARU-000001 0ec1ced1-b939-40d7-af3a-f0d419fecc0a, arubacloud.com/installation: '- d312ca1b-b60e-4229-a67b-a3b743f74183 0ec1ced1-b939-40d7-af3a-f0d419fecc0a', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs 0ec1ced1-b939-40d7-af3a-f0d419fecc0a, arubacloud.com/resource-account: 654c2dacc8d7 0ec1ced1-b939-40d7-af3a-f0d419fecc0a, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 0ec1ced1-b939-40d7-af3a-f0d419fecc0a}
      labels: {arubacloud.com/owner-project: bd181696-a438-4cda-b0f4-c059d6af6b78}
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
      installation: '- d312ca1b-b60e-4229-a67b-a3b743f74183'
      cloudState: Active
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:19:05.490884+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-ogtv4r7iphn6aahs
    state: Active
    since: 2027-01-05 17:19:05.492049+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:05.492044+00:00
    disabled_for: []
    revision: 1
  - kind: VPC
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:19:05.768835+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-y5r7pcknzxshh64x
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:06.168862+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:05.768861+00:00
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
    created: 2027-01-05 17:19:06.377758+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-imgrquxdb7vuu2y2
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:06.777787+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:06.377785+00:00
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
    created: 2027-01-05 17:19:06.378716+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-llo3ti4dadkld6cx
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:06.778737+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:06.378735+00:00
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
    created: 2027-01-05 17:19:07.225086+00:00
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
    - k8s-4erurcjlhma4e6qj
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:10.587356+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:19:09.687354+00:00
    disabled_for: []
    revision: 1
    links:
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
    hidden:
      network: {vpc: {$resource: 5ba91faf7a024204f7c1bd87}, subnet: {$resource: e87a1613e443df789558867f}, securityGroup: {$resource: 23a7711a8133287637ebdcd9}}
      ready: 2027-01-05 17:19:08.025159+00:00
  - kind: DBaaSDatabase
    id: b4862b21fb97d43588561712
    name: shop
    parent:
      $resource: c17c627923c6612f48268673
    owner: aruba-local
    created: 2027-01-05 17:19:08.286607+00:00
    state: Active
    since: 2027-01-05 17:19:08.286612+00:00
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
    created: 2027-01-05 17:19:08.638981+00:00
    properties:
      dataCenter: ITBG-1
      billingPlan: {billingPeriod: Hour}
      dbaas: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/c17c627923c6612f48268673, name: shop}
      database: {name: shop}
      linkedResources: []
      storage: {size: 136}
    tags:
    - nightly
    - k8s-zoj2wxefkxxoaeuz
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:09.039030+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:08.639029+00:00
    disabled_for: []
    revision: 1
    overrides:
      name: mysql_shop_20270105171908
    hidden:
      service: {$resource: c17c627923c6612f48268673}
      data: b4862b21fb97d43588561712
  settled: []
