# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:19:11.675255+00:00
objects:
  dbaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: shop
      namespace: default
      uid: f6ea7d78-b9fd-4a9f-9cf9-10ea78777cb0
      creationTimestamp: '2027-01-05T17:19:04Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:autoscaling': {'f:enabled': {}, 'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:engine': {}, 'f:flavorName': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-hfrpdiyk-44a8b78a-9100-4efc-a6a0-3a77437787f7': {}, 'f:arubacloud.com/uses-uqvqigdi-a6bf4ec3-8b31-41e1-b555-fd0080e77eca': {}, 'f:arubacloud.com/uses-zfwplzjf-08a19fcc-2010-4b4d-b926-8a69675a6bf4': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '116'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"985d2bad-084c-4628-b71c-763beaf2c52c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:07.493Z f6ea7d78-b9fd-4a9f-9cf9-10ea78777cb0', arubacloud.com/resource-tenant: ARU-000001 f6ea7d78-b9fd-4a9f-9cf9-10ea78777cb0, arubacloud.com/installation: '- aa1cf767-19d8-4d36-8f7a-1a2810392f11 f6ea7d78-b9fd-4a9f-9cf9-10ea78777cb0', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas f6ea7d78-b9fd-4a9f-9cf9-10ea78777cb0, arubacloud.com/resource-account: 654c2dacc8d7 f6ea7d78-b9fd-4a9f-9cf9-10ea78777cb0, arubacloud.com/created-id: c17c627923c6612f48268673 f6ea7d78-b9fd-4a9f-9cf9-10ea78777cb0}
      labels: {arubacloud.com/uses-hfrpdiyk-44a8b78a-9100-4efc-a6a0-3a77437787f7: 'true', arubacloud.com/uses-uqvqigdi-a6bf4ec3-8b31-41e1-b555-fd0080e77eca: 'true', arubacloud.com/uses-zfwplzjf-08a19fcc-2010-4b4d-b926-8a69675a6bf4: 'true', arubacloud.com/owner-project: 985d2bad-084c-4628-b71c-763beaf2c52c}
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
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop e87a1613e443df789558867f, subnetReference default/shop 23a7711a8133287637ebdcd9, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      edits: [{field: flavorName, settled: dbo2a4}, {field: elasticIPReference, settled: ''}, {field: billingPeriod, settled: hour}]
      appliedSpec: 44f586bd604d
      installation: '- aa1cf767-19d8-4d36-8f7a-1a2810392f11'
      cloudState: Active
      sizeGB: 40
      privateIP: 192.168.1.10
      vpcID: 5ba91faf7a024204f7c1bd87
      subnetID: 23a7711a8133287637ebdcd9
      securityGroupID: e87a1613e443df789558867f
  dbaasusers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSUser
    metadata:
      name: shop
      namespace: default
      uid: 8ce882d2-e284-4dd7-8db8-9c97f178e1c7
      creationTimestamp: '2027-01-05T17:19:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dbaasReference': {'f:name': {}, 'f:namespace': {}}, 'f:passwordFrom': {'f:secretKeyRef': {'f:key': {}, 'f:name': {}}}, 'f:username': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasusers.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-oxujdnnp-985d2bad-084c-4628-b71c-763beaf2c52c': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:09Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '138'
      finalizers: [metacontroller.io/compositecontroller-dbaasusers.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop","uid":"f6ea7d78-b9fd-4a9f-9cf9-10ea78777cb0","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:09.550Z 8ce882d2-e284-4dd7-8db8-9c97f178e1c7', arubacloud.com/resource-tenant: ARU-000001 8ce882d2-e284-4dd7-8db8-9c97f178e1c7, arubacloud.com/installation: '- aa1cf767-19d8-4d36-8f7a-1a2810392f11 8ce882d2-e284-4dd7-8db8-9c97f178e1c7', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/c17c627923c6612f48268673/users 8ce882d2-e284-4dd7-8db8-9c97f178e1c7, arubacloud.com/resource-account: 654c2dacc8d7 8ce882d2-e284-4dd7-8db8-9c97f178e1c7, arubacloud.com/requested: shop 8ce882d2-e284-4dd7-8db8-9c97f178e1c7, arubacloud.com/created-id: shop~1c6b8f52cd62 8ce882d2-e284-4dd7-8db8-9c97f178e1c7}
      labels: {arubacloud.com/uses-oxujdnnp-985d2bad-084c-4628-b71c-763beaf2c52c: 'true', arubacloud.com/owner-dbaas: f6ea7d78-b9fd-4a9f-9cf9-10ea78777cb0}
    spec:
      dbaasReference: {name: shop, namespace: default}
      username: shop
      passwordFrom: {secretKeyRef: {name: password, key: password}}
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: c17c627923c6612f48268673
      projectReference: {name: shop, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:09Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:09Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:09Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:09Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:09Z'}]
      seenSecret: 577e1a41-1cdc-4066-a21c-11c23fac25eb/63/password
      account: 654c2dacc8d7
      resourceID: shop~1c6b8f52cd62
      origin: Created
      boundReferences: [dbaasReference default/shop c17c627923c6612f48268673, projectReference default/shop 4da5e709d4713d60c8a70639]
      sentSecret: 577e1a41-1cdc-4066-a21c-11c23fac25eb/63/password
      secretDigest: 822c0d91fa88e9b6:53322c8fcda784b38c5c4689
      appliedSpec: dc0425d44b3a
      installation: '- aa1cf767-19d8-4d36-8f7a-1a2810392f11'
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSUser
    metadata:
      name: legacy
      namespace: default
      annotations: {arubacloud.com/resource-id: legacy~0dabdf4fb936, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop","uid":"f6ea7d78-b9fd-4a9f-9cf9-10ea78777cb0","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/installation: '- aa1cf767-19d8-4d36-8f7a-1a2810392f11 06406405-348b-4b91-a7f8-23a11b080561', arubacloud.com/resource-tenant: ARU-000001 06406405-348b-4b91-a7f8-23a11b080561, arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/c17c627923c6612f48268673/users 06406405-348b-4b91-a7f8-23a11b080561, arubacloud.com/resource-account: 654c2dacc8d7 06406405-348b-4b91-a7f8-23a11b080561}
      uid: 06406405-348b-4b91-a7f8-23a11b080561
      creationTimestamp: '2027-01-05T17:19:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dbaasReference': {'f:name': {}, 'f:namespace': {}}, 'f:username': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasusers.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-id': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-oxujdnnp-985d2bad-084c-4628-b71c-763beaf2c52c': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:09Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '132'
      finalizers: [metacontroller.io/compositecontroller-dbaasusers.arubacloud.com]
      labels: {arubacloud.com/uses-oxujdnnp-985d2bad-084c-4628-b71c-763beaf2c52c: 'true', arubacloud.com/owner-dbaas: f6ea7d78-b9fd-4a9f-9cf9-10ea78777cb0}
    spec:
      dbaasReference: {name: shop, namespace: default}
      username: legacy
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: c17c627923c6612f48268673
      projectReference: {name: shop, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:09Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:09Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:09Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:09Z'}]
      resourceID: legacy~0dabdf4fb936
      origin: Adopted
      boundReferences: [dbaasReference default/shop c17c627923c6612f48268673, projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: e9a540143d3a
      account: 654c2dacc8d7
      installation: '- aa1cf767-19d8-4d36-8f7a-1a2810392f11'
      sentSecret: none unsent
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: a780d752-3c07-45c2-adcf-9da1ab491d45
      creationTimestamp: '2027-01-05T17:18:55Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:18:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}, {manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/allow-adoption-in': {}}}}}]
      resourceVersion: '117'
      annotations: {arubacloud.com/allow-adoption-in: '*'}
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: aa1cf767-19d8-4d36-8f7a-1a2810392f11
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
      uid: 0dc4c8f1-b656-4bf5-add6-80faf45a97e5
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
      uid: 985d2bad-084c-4628-b71c-763beaf2c52c
      creationTimestamp: '2027-01-05T17:19:04Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:05Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '88'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:19:05.499Z 985d2bad-084c-4628-b71c-763beaf2c52c', arubacloud.com/resource-tenant: ARU-000001 985d2bad-084c-4628-b71c-763beaf2c52c, arubacloud.com/installation: '- aa1cf767-19d8-4d36-8f7a-1a2810392f11 985d2bad-084c-4628-b71c-763beaf2c52c', arubacloud.com/resource-path: /projects 985d2bad-084c-4628-b71c-763beaf2c52c, arubacloud.com/resource-account: 654c2dacc8d7 985d2bad-084c-4628-b71c-763beaf2c52c, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 985d2bad-084c-4628-b71c-763beaf2c52c}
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
      installation: '- aa1cf767-19d8-4d36-8f7a-1a2810392f11'
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: password
      namespace: default
      uid: 577e1a41-1cdc-4066-a21c-11c23fac25eb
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
      uid: 08a19fcc-2010-4b4d-b926-8a69675a6bf4
      creationTimestamp: '2027-01-05T17:19:04Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-oxujdnnp-985d2bad-084c-4628-b71c-763beaf2c52c': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:07Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '108'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"44a8b78a-9100-4efc-a6a0-3a77437787f7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:06.675Z 08a19fcc-2010-4b4d-b926-8a69675a6bf4', arubacloud.com/resource-tenant: ARU-000001 08a19fcc-2010-4b4d-b926-8a69675a6bf4, arubacloud.com/installation: '- aa1cf767-19d8-4d36-8f7a-1a2810392f11 08a19fcc-2010-4b4d-b926-8a69675a6bf4', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/securityGroups 08a19fcc-2010-4b4d-b926-8a69675a6bf4, arubacloud.com/resource-account: 654c2dacc8d7 08a19fcc-2010-4b4d-b926-8a69675a6bf4, arubacloud.com/created-id: e87a1613e443df789558867f 08a19fcc-2010-4b4d-b926-8a69675a6bf4}
      labels: {arubacloud.com/uses-oxujdnnp-985d2bad-084c-4628-b71c-763beaf2c52c: 'true', arubacloud.com/owner-vpc: 44a8b78a-9100-4efc-a6a0-3a77437787f7}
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
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 69d10899f193
      installation: '- aa1cf767-19d8-4d36-8f7a-1a2810392f11'
      cloudState: Active
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop
      namespace: default
      uid: a6bf4ec3-8b31-41e1-b555-fd0080e77eca
      creationTimestamp: '2027-01-05T17:19:04Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:enabled': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-oxujdnnp-985d2bad-084c-4628-b71c-763beaf2c52c': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:07Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '109'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"44a8b78a-9100-4efc-a6a0-3a77437787f7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:06.679Z a6bf4ec3-8b31-41e1-b555-fd0080e77eca', arubacloud.com/resource-tenant: ARU-000001 a6bf4ec3-8b31-41e1-b555-fd0080e77eca, arubacloud.com/installation: '- aa1cf767-19d8-4d36-8f7a-1a2810392f11 a6bf4ec3-8b31-41e1-b555-fd0080e77eca', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/subnets a6bf4ec3-8b31-41e1-b555-fd0080e77eca, arubacloud.com/resource-account: 654c2dacc8d7 a6bf4ec3-8b31-41e1-b555-fd0080e77eca, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 a6bf4ec3-8b31-41e1-b555-fd0080e77eca}
      labels: {arubacloud.com/uses-oxujdnnp-985d2bad-084c-4628-b71c-763beaf2c52c: 'true', arubacloud.com/owner-vpc: 44a8b78a-9100-4efc-a6a0-3a77437787f7}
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
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 4d32624feaf4
      installation: '- aa1cf767-19d8-4d36-8f7a-1a2810392f11'
      cloudState: Active
      cidr: 192.168.1.0/24
      gateway: 192.168.1.1
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop
      namespace: default
      uid: 44a8b78a-9100-4efc-a6a0-3a77437787f7
      creationTimestamp: '2027-01-05T17:19:04Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:06Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '95'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"985d2bad-084c-4628-b71c-763beaf2c52c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:05.981Z 44a8b78a-9100-4efc-a6a0-3a77437787f7', arubacloud.com/resource-tenant: ARU-000001 44a8b78a-9100-4efc-a6a0-3a77437787f7, arubacloud.com/installation: '- aa1cf767-19d8-4d36-8f7a-1a2810392f11 44a8b78a-9100-4efc-a6a0-3a77437787f7', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs 44a8b78a-9100-4efc-a6a0-3a77437787f7, arubacloud.com/resource-account: 654c2dacc8d7 44a8b78a-9100-4efc-a6a0-3a77437787f7, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 44a8b78a-9100-4efc-a6a0-3a77437787f7}
      labels: {arubacloud.com/owner-project: 985d2bad-084c-4628-b71c-763beaf2c52c}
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
      installation: '- aa1cf767-19d8-4d36-8f7a-1a2810392f11'
      cloudState: Active
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:19:05.527022+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-o2m6jp3loxo57hz4
    state: Active
    since: 2027-01-05 17:19:05.527056+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:05.527054+00:00
    disabled_for: []
    revision: 1
  - kind: VPC
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:19:06.012501+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-hm4zg5yd3ampjvh3
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:06.412546+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:06.012544+00:00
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
    created: 2027-01-05 17:19:06.684994+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-5e4uvx2zz7zypa4u
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:07.085024+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:06.685023+00:00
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
    created: 2027-01-05 17:19:06.685700+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-ct5okxveayb7fho3
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:07.085718+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:06.685717+00:00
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
    created: 2027-01-05 17:19:07.502392+00:00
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
    - k8s-34mjsztjvqvnceqe
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:08.302451+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:07.502449+00:00
    disabled_for: []
    revision: 1
    links:
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
    hidden:
      network: {vpc: {$resource: 5ba91faf7a024204f7c1bd87}, subnet: {$resource: 23a7711a8133287637ebdcd9}, securityGroup: {$resource: e87a1613e443df789558867f}}
      ready: 2027-01-05 17:19:08.302451+00:00
  - kind: DBaaSUser
    id: cca5a5a19e4d6e3c1846d424
    name: legacy
    parent:
      $resource: c17c627923c6612f48268673
    owner: aruba-local
    created: 2027-01-05 17:19:09.045958+00:00
    state: Active
    since: 2027-01-05 17:19:09.045964+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
    hidden:
      password: Aa1!Aa1!Aa1!
  - kind: DBaaSUser
    id: e6f4590b9a164106cf6a659e
    name: shop
    parent:
      $resource: c17c627923c6612f48268673
    owner: aruba-local
    created: 2027-01-05 17:19:09.559525+00:00
    state: Active
    since: 2027-01-05 17:19:09.559529+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
    hidden:
      password: Canary-1-word
  settled: []
