# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:19:24.710229+00:00
objects:
  dbaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: shop
      namespace: default
      uid: e83a04fd-0743-4a63-bae5-5a18b68a298e
      creationTimestamp: '2027-01-05T17:19:17Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:autoscaling': {'f:enabled': {}, 'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:engine': {}, 'f:flavorName': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-caeypmat-09863fb8-0c17-44c1-93f4-9aaa53c8d3a8': {}, 'f:arubacloud.com/uses-oewrvmwu-6815e498-31bb-4cf7-ab87-1573bc481f1d': {}, 'f:arubacloud.com/uses-ztmqpklm-b088b5f1-6021-4f12-9997-8d89e0731769': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:21Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '116'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"35c2eeb3-5851-41f7-b1b7-284155e6891a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:20.163Z e83a04fd-0743-4a63-bae5-5a18b68a298e', arubacloud.com/resource-tenant: ARU-000001 e83a04fd-0743-4a63-bae5-5a18b68a298e, arubacloud.com/installation: '- b19456db-2376-47c4-b162-1c282c535b6c e83a04fd-0743-4a63-bae5-5a18b68a298e', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas e83a04fd-0743-4a63-bae5-5a18b68a298e, arubacloud.com/resource-account: 654c2dacc8d7 e83a04fd-0743-4a63-bae5-5a18b68a298e, arubacloud.com/created-id: c17c627923c6612f48268673 e83a04fd-0743-4a63-bae5-5a18b68a298e}
      labels: {arubacloud.com/uses-caeypmat-09863fb8-0c17-44c1-93f4-9aaa53c8d3a8: 'true', arubacloud.com/uses-oewrvmwu-6815e498-31bb-4cf7-ab87-1573bc481f1d: 'true', arubacloud.com/uses-ztmqpklm-b088b5f1-6021-4f12-9997-8d89e0731769: 'true', arubacloud.com/owner-project: 35c2eeb3-5851-41f7-b1b7-284155e6891a}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:20Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:21Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:21Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:21Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:18Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop 23a7711a8133287637ebdcd9, subnetReference default/shop e87a1613e443df789558867f, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 51b8e667c409
      installation: '- b19456db-2376-47c4-b162-1c282c535b6c'
      cloudState: Active
      sizeGB: 40
      privateIP: 192.168.1.10
      vpcID: 5ba91faf7a024204f7c1bd87
      subnetID: e87a1613e443df789558867f
      securityGroupID: 23a7711a8133287637ebdcd9
  dbaasusers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSUser
    metadata:
      name: shop
      namespace: default
      uid: 97002ead-348f-4031-aab0-c00cde66eba6
      creationTimestamp: '2027-01-05T17:19:21Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:21Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dbaasReference': {'f:name': {}, 'f:namespace': {}}, 'f:passwordFrom': {'f:secretKeyRef': {'f:key': {}, 'f:name': {}}}, 'f:username': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasusers.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-sfvwwman-35c2eeb3-5851-41f7-b1b7-284155e6891a': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:22Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '138'
      finalizers: [metacontroller.io/compositecontroller-dbaasusers.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop","uid":"e83a04fd-0743-4a63-bae5-5a18b68a298e","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:22.336Z 97002ead-348f-4031-aab0-c00cde66eba6', arubacloud.com/resource-tenant: ARU-000001 97002ead-348f-4031-aab0-c00cde66eba6, arubacloud.com/installation: '- b19456db-2376-47c4-b162-1c282c535b6c 97002ead-348f-4031-aab0-c00cde66eba6', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/c17c627923c6612f48268673/users 97002ead-348f-4031-aab0-c00cde66eba6, arubacloud.com/resource-account: 654c2dacc8d7 97002ead-348f-4031-aab0-c00cde66eba6, arubacloud.com/requested: shop 97002ead-348f-4031-aab0-c00cde66eba6, arubacloud.com/created-id: shop~b7785cf4e817 97002ead-348f-4031-aab0-c00cde66eba6}
      labels: {arubacloud.com/uses-sfvwwman-35c2eeb3-5851-41f7-b1b7-284155e6891a: 'true', arubacloud.com/owner-dbaas: e83a04fd-0743-4a63-bae5-5a18b68a298e}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:22Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:22Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:22Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:22Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:22Z'}]
      seenSecret: 0f4f01b9-ffbb-4967-8d01-f809e2f6cb72/63/password
      account: 654c2dacc8d7
      resourceID: shop~b7785cf4e817
      origin: Created
      boundReferences: [dbaasReference default/shop c17c627923c6612f48268673, projectReference default/shop 4da5e709d4713d60c8a70639]
      sentSecret: 0f4f01b9-ffbb-4967-8d01-f809e2f6cb72/63/password
      secretDigest: 69db57ae8621cb05:af4b0f8f2e84b4776b5caf5a
      appliedSpec: dc0425d44b3a
      installation: '- b19456db-2376-47c4-b162-1c282c535b6c'
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSUser
    metadata:
      name: legacy
      namespace: default
      annotations: {arubacloud.com/resource-id: legacy~283acfdbfc26, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop","uid":"e83a04fd-0743-4a63-bae5-5a18b68a298e","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/installation: '- b19456db-2376-47c4-b162-1c282c535b6c ba79790c-32f6-443f-bc85-bd1e5d9d846b', arubacloud.com/resource-tenant: ARU-000001 ba79790c-32f6-443f-bc85-bd1e5d9d846b, arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/c17c627923c6612f48268673/users ba79790c-32f6-443f-bc85-bd1e5d9d846b, arubacloud.com/resource-account: 654c2dacc8d7 ba79790c-32f6-443f-bc85-bd1e5d9d846b}
      uid: ba79790c-32f6-443f-bc85-bd1e5d9d846b
      creationTimestamp: '2027-01-05T17:19:21Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:21Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dbaasReference': {'f:name': {}, 'f:namespace': {}}, 'f:username': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasusers.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:22Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-id': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-sfvwwman-35c2eeb3-5851-41f7-b1b7-284155e6891a': {}}}}}]
      resourceVersion: '132'
      finalizers: [metacontroller.io/compositecontroller-dbaasusers.arubacloud.com]
      labels: {arubacloud.com/uses-sfvwwman-35c2eeb3-5851-41f7-b1b7-284155e6891a: 'true', arubacloud.com/owner-dbaas: e83a04fd-0743-4a63-bae5-5a18b68a298e}
    spec:
      dbaasReference: {name: shop, namespace: default}
      username: legacy
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: c17c627923c6612f48268673
      projectReference: {name: shop, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:22Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:22Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:22Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:21Z'}]
      resourceID: legacy~283acfdbfc26
      origin: Adopted
      boundReferences: [dbaasReference default/shop c17c627923c6612f48268673, projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: e9a540143d3a
      account: 654c2dacc8d7
      installation: '- b19456db-2376-47c4-b162-1c282c535b6c'
      sentSecret: none unsent
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 83b7dfe6-36c9-44dd-a8df-703663d90fba
      creationTimestamp: '2027-01-05T17:19:12Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}, {manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/allow-adoption-in': {}}}}}]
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
      uid: b19456db-2376-47c4-b162-1c282c535b6c
      creationTimestamp: '2027-01-05T17:19:12Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 1c9707aa-95d6-474a-8fa9-67f17db151fd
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
      uid: 35c2eeb3-5851-41f7-b1b7-284155e6891a
      creationTimestamp: '2027-01-05T17:19:17Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:18Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '88'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:19:18.307Z 35c2eeb3-5851-41f7-b1b7-284155e6891a', arubacloud.com/resource-tenant: ARU-000001 35c2eeb3-5851-41f7-b1b7-284155e6891a, arubacloud.com/installation: '- b19456db-2376-47c4-b162-1c282c535b6c 35c2eeb3-5851-41f7-b1b7-284155e6891a', arubacloud.com/resource-path: /projects 35c2eeb3-5851-41f7-b1b7-284155e6891a, arubacloud.com/resource-account: 654c2dacc8d7 35c2eeb3-5851-41f7-b1b7-284155e6891a, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 35c2eeb3-5851-41f7-b1b7-284155e6891a}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:18Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:18Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:18Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:18Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- b19456db-2376-47c4-b162-1c282c535b6c'
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: password
      namespace: default
      uid: 0f4f01b9-ffbb-4967-8d01-f809e2f6cb72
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
      uid: 09863fb8-0c17-44c1-93f4-9aaa53c8d3a8
      creationTimestamp: '2027-01-05T17:19:17Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:19Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-sfvwwman-35c2eeb3-5851-41f7-b1b7-284155e6891a': {}}}}}]
      resourceVersion: '109'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"b088b5f1-6021-4f12-9997-8d89e0731769","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:19.364Z 09863fb8-0c17-44c1-93f4-9aaa53c8d3a8', arubacloud.com/resource-tenant: ARU-000001 09863fb8-0c17-44c1-93f4-9aaa53c8d3a8, arubacloud.com/installation: '- b19456db-2376-47c4-b162-1c282c535b6c 09863fb8-0c17-44c1-93f4-9aaa53c8d3a8', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/securityGroups 09863fb8-0c17-44c1-93f4-9aaa53c8d3a8, arubacloud.com/resource-account: 654c2dacc8d7 09863fb8-0c17-44c1-93f4-9aaa53c8d3a8, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 09863fb8-0c17-44c1-93f4-9aaa53c8d3a8}
      labels: {arubacloud.com/uses-sfvwwman-35c2eeb3-5851-41f7-b1b7-284155e6891a: 'true', arubacloud.com/owner-vpc: b088b5f1-6021-4f12-9997-8d89e0731769}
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
      installation: '- b19456db-2376-47c4-b162-1c282c535b6c'
      cloudState: Active
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop
      namespace: default
      uid: 6815e498-31bb-4cf7-ab87-1573bc481f1d
      creationTimestamp: '2027-01-05T17:19:17Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:enabled': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:19Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-sfvwwman-35c2eeb3-5851-41f7-b1b7-284155e6891a': {}}}}}]
      resourceVersion: '108'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"b088b5f1-6021-4f12-9997-8d89e0731769","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:19.364Z 6815e498-31bb-4cf7-ab87-1573bc481f1d', arubacloud.com/resource-tenant: ARU-000001 6815e498-31bb-4cf7-ab87-1573bc481f1d, arubacloud.com/installation: '- b19456db-2376-47c4-b162-1c282c535b6c 6815e498-31bb-4cf7-ab87-1573bc481f1d', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/subnets 6815e498-31bb-4cf7-ab87-1573bc481f1d, arubacloud.com/resource-account: 654c2dacc8d7 6815e498-31bb-4cf7-ab87-1573bc481f1d, arubacloud.com/created-id: e87a1613e443df789558867f 6815e498-31bb-4cf7-ab87-1573bc481f1d}
      labels: {arubacloud.com/uses-sfvwwman-35c2eeb3-5851-41f7-b1b7-284155e6891a: 'true', arubacloud.com/owner-vpc: b088b5f1-6021-4f12-9997-8d89e0731769}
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
      installation: '- b19456db-2376-47c4-b162-1c282c535b6c'
      cloudState: Active
      cidr: 192.168.1.0/24
      gateway: 192.168.1.1
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop
      namespace: default
      uid: b088b5f1-6021-4f12-9997-8d89e0731769
      creationTimestamp: '2027-01-05T17:19:17Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:19Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '95'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"35c2eeb3-5851-41f7-b1b7-284155e6891a","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:18.749Z b088b5f1-6021-4f12-9997-8d89e0731769', arubacloud.com/resource-tenant: ARU-000001 b088b5f1-6021-4f12-9997-8d89e0731769, arubacloud.com/installation: '- b19456db-2376-47c4-b162-1c282c535b6c b088b5f1-6021-4f12-9997-8d89e0731769', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs b088b5f1-6021-4f12-9997-8d89e0731769, arubacloud.com/resource-account: 654c2dacc8d7 b088b5f1-6021-4f12-9997-8d89e0731769, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 b088b5f1-6021-4f12-9997-8d89e0731769}
      labels: {arubacloud.com/owner-project: 35c2eeb3-5851-41f7-b1b7-284155e6891a}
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
      installation: '- b19456db-2376-47c4-b162-1c282c535b6c'
      cloudState: Active
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:19:18.341689+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-i3ks6mckr2ocodrb
    state: Active
    since: 2027-01-05 17:19:18.341711+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:18.341710+00:00
    disabled_for: []
    revision: 1
  - kind: VPC
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:19:18.755634+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-wv5xjyc5blaqzpmk
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:19.155661+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:18.755659+00:00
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
    created: 2027-01-05 17:19:19.369989+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-sa4h46olialbjysr
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:19.770014+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:19.370013+00:00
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
    created: 2027-01-05 17:19:19.373950+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-gzukagapyink6p25
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:19.773971+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:19.373970+00:00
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
    created: 2027-01-05 17:19:20.167121+00:00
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
    - k8s-yeelekawahrvx4go
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:20.967160+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:20.167159+00:00
    disabled_for: []
    revision: 1
    links:
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
    hidden:
      network: {vpc: {$resource: 5ba91faf7a024204f7c1bd87}, subnet: {$resource: e87a1613e443df789558867f}, securityGroup: {$resource: 23a7711a8133287637ebdcd9}}
      ready: 2027-01-05 17:19:20.967160+00:00
  - kind: DBaaSUser
    id: cca5a5a19e4d6e3c1846d424
    name: legacy
    parent:
      $resource: c17c627923c6612f48268673
    owner: aruba-local
    created: 2027-01-05 17:19:21.806280+00:00
    state: Active
    since: 2027-01-05 17:19:21.806282+00:00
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
    created: 2027-01-05 17:19:22.339271+00:00
    state: Active
    since: 2027-01-05 17:19:22.339275+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
    hidden:
      password: Canary-1-word
  settled: []
