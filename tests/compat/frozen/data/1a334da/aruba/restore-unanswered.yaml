# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:19:43.169073+00:00
objects:
  dbaasbackups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSBackup
    metadata:
      name: shop
      namespace: default
      uid: 28da9b27-561c-4af1-8321-b47bcd53ba84
      creationTimestamp: '2027-01-05T17:19:37Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:databaseReference': {'f:name': {}, 'f:namespace': {}}, 'f:dbaasReference': {'f:name': {}, 'f:namespace': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-gxcebnpp-735a9c46-45b2-4d29-aad5-aaee2b5208c3': {}, 'f:arubacloud.com/uses-ibkjwjrc-8c5362b5-5ffa-461e-b7f6-d48d77248485': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '139'
      finalizers: [metacontroller.io/compositecontroller-dbaasbackups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"fd14c78b-0847-48c0-8a09-f27edb987bd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:40.658Z 28da9b27-561c-4af1-8321-b47bcd53ba84', arubacloud.com/resource-tenant: ARU-000001 28da9b27-561c-4af1-8321-b47bcd53ba84, arubacloud.com/installation: '- 52638942-dd5f-4039-9a7f-3099ad749c82 28da9b27-561c-4af1-8321-b47bcd53ba84', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups 28da9b27-561c-4af1-8321-b47bcd53ba84, arubacloud.com/resource-account: 654c2dacc8d7 28da9b27-561c-4af1-8321-b47bcd53ba84, arubacloud.com/created-id: e6f4590b9a164106cf6a659e 28da9b27-561c-4af1-8321-b47bcd53ba84}
      labels: {arubacloud.com/uses-gxcebnpp-735a9c46-45b2-4d29-aad5-aaee2b5208c3: 'true', arubacloud.com/uses-ibkjwjrc-8c5362b5-5ffa-461e-b7f6-d48d77248485: 'true', arubacloud.com/owner-project: fd14c78b-0847-48c0-8a09-f27edb987bd4}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:40Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:41Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:41Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:41Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:37Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      boundReferences: [databaseReference default/shop shop~a98082163d26, dbaasReference default/shop c17c627923c6612f48268673, projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 3818c01592ce
      installation: '- 52638942-dd5f-4039-9a7f-3099ad749c82'
      cloudState: Active
      cloudName: mysql_shop_20270105171940
      sizeBytes: 136
      databaseID: shop~a98082163d26
      dbaasID: c17c627923c6612f48268673
  dbaasdatabases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSDatabase
    metadata:
      name: shop
      namespace: default
      annotations: {arubacloud.com/allow-restore: shop, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop","uid":"8c5362b5-5ffa-461e-b7f6-d48d77248485","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:40.482Z 735a9c46-45b2-4d29-aad5-aaee2b5208c3', arubacloud.com/resource-tenant: ARU-000001 735a9c46-45b2-4d29-aad5-aaee2b5208c3, arubacloud.com/installation: '- 52638942-dd5f-4039-9a7f-3099ad749c82 735a9c46-45b2-4d29-aad5-aaee2b5208c3', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/c17c627923c6612f48268673/databases 735a9c46-45b2-4d29-aad5-aaee2b5208c3, arubacloud.com/resource-account: 654c2dacc8d7 735a9c46-45b2-4d29-aad5-aaee2b5208c3, arubacloud.com/requested: shop 735a9c46-45b2-4d29-aad5-aaee2b5208c3, arubacloud.com/created-id: shop~a98082163d26 735a9c46-45b2-4d29-aad5-aaee2b5208c3, arubacloud.com/overwritten-by: default/shop 2115f253-e347-4970-8eec-5988e617af48}
      uid: 735a9c46-45b2-4d29-aad5-aaee2b5208c3
      creationTimestamp: '2027-01-05T17:19:37Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/allow-restore': {}}}, 'f:spec': {'f:dbaasReference': {'f:name': {}, 'f:namespace': {}}, 'f:name': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:40Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/overwritten-by': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-mpmhfugj-fd14c78b-0847-48c0-8a09-f27edb987bd4': {}}}}}]
      resourceVersion: '147'
      finalizers: [metacontroller.io/compositecontroller-dbaasdatabases.arubacloud.com]
      labels: {arubacloud.com/uses-mpmhfugj-fd14c78b-0847-48c0-8a09-f27edb987bd4: 'true', arubacloud.com/owner-dbaas: 8c5362b5-5ffa-461e-b7f6-d48d77248485}
    spec:
      tenant: ARU-000001
      projectReference: {name: shop, namespace: default}
      dbaasReference: {name: shop, namespace: default}
      name: shop
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:40Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:40Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:40Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:40Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:37Z'}]
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: c17c627923c6612f48268673
      account: 654c2dacc8d7
      resourceID: shop~a98082163d26
      origin: Created
      boundReferences: [dbaasReference default/shop c17c627923c6612f48268673, projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 45eb53e244ad
      installation: '- 52638942-dd5f-4039-9a7f-3099ad749c82'
  dbaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: shop
      namespace: default
      uid: 8c5362b5-5ffa-461e-b7f6-d48d77248485
      creationTimestamp: '2027-01-05T17:19:37Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:autoscaling': {'f:enabled': {}, 'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:engine': {}, 'f:flavorName': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-eraryfuu-93240079-0330-4414-b2e3-de9fa2b9c768': {}, 'f:arubacloud.com/uses-gfcrnukx-863ec16d-4743-4239-9bd6-958c5aae656d': {}, 'f:arubacloud.com/uses-jlrkrjpr-e63cf2f1-dae6-41b9-aabf-8b9f4973e95d': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:40Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '124'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"fd14c78b-0847-48c0-8a09-f27edb987bd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:39.423Z 8c5362b5-5ffa-461e-b7f6-d48d77248485', arubacloud.com/resource-tenant: ARU-000001 8c5362b5-5ffa-461e-b7f6-d48d77248485, arubacloud.com/installation: '- 52638942-dd5f-4039-9a7f-3099ad749c82 8c5362b5-5ffa-461e-b7f6-d48d77248485', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas 8c5362b5-5ffa-461e-b7f6-d48d77248485, arubacloud.com/resource-account: 654c2dacc8d7 8c5362b5-5ffa-461e-b7f6-d48d77248485, arubacloud.com/created-id: c17c627923c6612f48268673 8c5362b5-5ffa-461e-b7f6-d48d77248485}
      labels: {arubacloud.com/uses-eraryfuu-93240079-0330-4414-b2e3-de9fa2b9c768: 'true', arubacloud.com/uses-gfcrnukx-863ec16d-4743-4239-9bd6-958c5aae656d: 'true', arubacloud.com/uses-jlrkrjpr-e63cf2f1-dae6-41b9-aabf-8b9f4973e95d: 'true', arubacloud.com/owner-project: fd14c78b-0847-48c0-8a09-f27edb987bd4}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:39Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:40Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:40Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:40Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:37Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop 23a7711a8133287637ebdcd9, subnetReference default/shop e87a1613e443df789558867f, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 51b8e667c409
      installation: '- 52638942-dd5f-4039-9a7f-3099ad749c82'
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
      uid: 2115f253-e347-4970-8eec-5988e617af48
      creationTimestamp: '2027-01-05T17:19:41Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:41Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:backupReference': {'f:name': {}, 'f:namespace': {}}, 'f:databaseReference': {'f:name': {}, 'f:namespace': {}}, 'f:dbaasReference': {'f:name': {}, 'f:namespace': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasrestores.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-chmphjdc-28da9b27-561c-4af1-8321-b47bcd53ba84': {}, 'f:arubacloud.com/uses-gxcebnpp-735a9c46-45b2-4d29-aad5-aaee2b5208c3': {}, 'f:arubacloud.com/uses-ibkjwjrc-8c5362b5-5ffa-461e-b7f6-d48d77248485': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '149'
      finalizers: [metacontroller.io/compositecontroller-dbaasrestores.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"fd14c78b-0847-48c0-8a09-f27edb987bd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:41.405Z 2115f253-e347-4970-8eec-5988e617af48', arubacloud.com/resource-tenant: ARU-000001 2115f253-e347-4970-8eec-5988e617af48, arubacloud.com/installation: '- 52638942-dd5f-4039-9a7f-3099ad749c82 2115f253-e347-4970-8eec-5988e617af48', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/backups 2115f253-e347-4970-8eec-5988e617af48, arubacloud.com/resource-account: 654c2dacc8d7 2115f253-e347-4970-8eec-5988e617af48}
      labels: {arubacloud.com/uses-chmphjdc-28da9b27-561c-4af1-8321-b47bcd53ba84: 'true', arubacloud.com/uses-gxcebnpp-735a9c46-45b2-4d29-aad5-aaee2b5208c3: 'true', arubacloud.com/uses-ibkjwjrc-8c5362b5-5ffa-461e-b7f6-d48d77248485: 'true', arubacloud.com/owner-project: fd14c78b-0847-48c0-8a09-f27edb987bd4}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:41Z'}, {type: Creating, status: 'True', reason: Synchronizing, message: 'Creating Synchronizing - ERROR [technical]:  (status: 0, detail: the request to 127.0.0.1 failed: the connection ended without a complete and valid response)', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:41Z'}, {type: Ready, status: 'False', reason: CreateOutcomeUnknown, message: 'Create failed: the request to 127.0.0.1 failed: the connection ended without a complete and valid response. A request may have reached the cloud, which shows no record of it. The operator does not send it again', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:41Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:41Z'}]
      account: 654c2dacc8d7
      phaseStartTime: '2027-01-05T17:19:41.347Z'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 857f08e4-57cd-49fb-a0f9-892e1c6982a4
      creationTimestamp: '2027-01-05T17:19:36Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 52638942-dd5f-4039-9a7f-3099ad749c82
      creationTimestamp: '2027-01-05T17:19:36Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 2ed06426-10e5-4dec-8d59-064ac975a8e5
      creationTimestamp: '2027-01-05T17:19:36Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: fd14c78b-0847-48c0-8a09-f27edb987bd4
      creationTimestamp: '2027-01-05T17:19:37Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '96'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:19:37.971Z fd14c78b-0847-48c0-8a09-f27edb987bd4', arubacloud.com/resource-tenant: ARU-000001 fd14c78b-0847-48c0-8a09-f27edb987bd4, arubacloud.com/installation: '- 52638942-dd5f-4039-9a7f-3099ad749c82 fd14c78b-0847-48c0-8a09-f27edb987bd4', arubacloud.com/resource-path: /projects fd14c78b-0847-48c0-8a09-f27edb987bd4, arubacloud.com/resource-account: 654c2dacc8d7 fd14c78b-0847-48c0-8a09-f27edb987bd4, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 fd14c78b-0847-48c0-8a09-f27edb987bd4}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:38Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:38Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:38Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:37Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 52638942-dd5f-4039-9a7f-3099ad749c82'
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: password
      namespace: default
      uid: f3299dae-6f2c-424a-9665-4e6b221927f3
      creationTimestamp: '2027-01-05T17:19:37Z'
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:37Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:type': {}}}]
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
      uid: 863ec16d-4743-4239-9bd6-958c5aae656d
      creationTimestamp: '2027-01-05T17:19:37Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-mpmhfugj-fd14c78b-0847-48c0-8a09-f27edb987bd4': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '117'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"e63cf2f1-dae6-41b9-aabf-8b9f4973e95d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:38.795Z 863ec16d-4743-4239-9bd6-958c5aae656d', arubacloud.com/resource-tenant: ARU-000001 863ec16d-4743-4239-9bd6-958c5aae656d, arubacloud.com/installation: '- 52638942-dd5f-4039-9a7f-3099ad749c82 863ec16d-4743-4239-9bd6-958c5aae656d', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/securityGroups 863ec16d-4743-4239-9bd6-958c5aae656d, arubacloud.com/resource-account: 654c2dacc8d7 863ec16d-4743-4239-9bd6-958c5aae656d, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 863ec16d-4743-4239-9bd6-958c5aae656d}
      labels: {arubacloud.com/uses-mpmhfugj-fd14c78b-0847-48c0-8a09-f27edb987bd4: 'true', arubacloud.com/owner-vpc: e63cf2f1-dae6-41b9-aabf-8b9f4973e95d}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [firewall, front-end]
      vpcReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:38Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:39Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:39Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:39Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:37Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5ba91faf7a024204f7c1bd87
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 69d10899f193
      installation: '- 52638942-dd5f-4039-9a7f-3099ad749c82'
      cloudState: Active
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop
      namespace: default
      uid: 93240079-0330-4414-b2e3-de9fa2b9c768
      creationTimestamp: '2027-01-05T17:19:37Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:enabled': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-mpmhfugj-fd14c78b-0847-48c0-8a09-f27edb987bd4': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '116'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"e63cf2f1-dae6-41b9-aabf-8b9f4973e95d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:38.794Z 93240079-0330-4414-b2e3-de9fa2b9c768', arubacloud.com/resource-tenant: ARU-000001 93240079-0330-4414-b2e3-de9fa2b9c768, arubacloud.com/installation: '- 52638942-dd5f-4039-9a7f-3099ad749c82 93240079-0330-4414-b2e3-de9fa2b9c768', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/subnets 93240079-0330-4414-b2e3-de9fa2b9c768, arubacloud.com/resource-account: 654c2dacc8d7 93240079-0330-4414-b2e3-de9fa2b9c768, arubacloud.com/created-id: e87a1613e443df789558867f 93240079-0330-4414-b2e3-de9fa2b9c768}
      labels: {arubacloud.com/uses-mpmhfugj-fd14c78b-0847-48c0-8a09-f27edb987bd4: 'true', arubacloud.com/owner-vpc: e63cf2f1-dae6-41b9-aabf-8b9f4973e95d}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:38Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:39Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:39Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:39Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:37Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5ba91faf7a024204f7c1bd87
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 4d32624feaf4
      installation: '- 52638942-dd5f-4039-9a7f-3099ad749c82'
      cloudState: Active
      cidr: 192.168.1.0/24
      gateway: 192.168.1.1
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop
      namespace: default
      uid: e63cf2f1-dae6-41b9-aabf-8b9f4973e95d
      creationTimestamp: '2027-01-05T17:19:37Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '103'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"fd14c78b-0847-48c0-8a09-f27edb987bd4","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:38.175Z e63cf2f1-dae6-41b9-aabf-8b9f4973e95d', arubacloud.com/resource-tenant: ARU-000001 e63cf2f1-dae6-41b9-aabf-8b9f4973e95d, arubacloud.com/installation: '- 52638942-dd5f-4039-9a7f-3099ad749c82 e63cf2f1-dae6-41b9-aabf-8b9f4973e95d', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs e63cf2f1-dae6-41b9-aabf-8b9f4973e95d, arubacloud.com/resource-account: 654c2dacc8d7 e63cf2f1-dae6-41b9-aabf-8b9f4973e95d, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 e63cf2f1-dae6-41b9-aabf-8b9f4973e95d}
      labels: {arubacloud.com/owner-project: fd14c78b-0847-48c0-8a09-f27edb987bd4}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [network, backbone]
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:38Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:38Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:38Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:38Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:37Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 1d9ff83e2e44
      installation: '- 52638942-dd5f-4039-9a7f-3099ad749c82'
      cloudState: Active
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:19:37.977467+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-62v4eb6vjbxph3gl
    state: Active
    since: 2027-01-05 17:19:37.977488+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:37.977487+00:00
    disabled_for: []
    revision: 1
  - kind: VPC
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:19:38.177564+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-uvmxswc7hv3swkc5
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:38.577589+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:38.177587+00:00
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
    created: 2027-01-05 17:19:38.800048+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-ucwzze5uuexbjbub
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:39.200073+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:38.800071+00:00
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
    created: 2027-01-05 17:19:38.801358+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-hip6ze23jctoo7s2
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:39.201374+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:38.801373+00:00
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
    created: 2027-01-05 17:19:39.430314+00:00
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
    - k8s-ekbxfp4yrnc6zxa2
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:42.311480+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:19:41.411478+00:00
    disabled_for: []
    revision: 1
    links:
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
    hidden:
      network: {vpc: {$resource: 5ba91faf7a024204f7c1bd87}, subnet: {$resource: e87a1613e443df789558867f}, securityGroup: {$resource: 23a7711a8133287637ebdcd9}}
      ready: 2027-01-05 17:19:40.230362+00:00
  - kind: DBaaSDatabase
    id: b4862b21fb97d43588561712
    name: shop
    parent:
      $resource: c17c627923c6612f48268673
    owner: aruba-local
    created: 2027-01-05 17:19:40.486150+00:00
    state: Active
    since: 2027-01-05 17:19:40.486154+00:00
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
    created: 2027-01-05 17:19:40.665309+00:00
    properties:
      dataCenter: ITBG-1
      billingPlan: {billingPeriod: Hour}
      dbaas: {uri: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/c17c627923c6612f48268673, name: shop}
      database: {name: shop}
      linkedResources: []
      storage: {size: 136}
    tags:
    - nightly
    - k8s-2jk5zx6xk5irzczd
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:41.065365+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:40.665363+00:00
    disabled_for: []
    revision: 1
    overrides:
      name: mysql_shop_20270105171940
    hidden:
      service: {$resource: c17c627923c6612f48268673}
      data: b4862b21fb97d43588561712
  settled: []
