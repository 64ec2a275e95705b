# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:19:36.079869+00:00
objects:
  dbaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: shop
      namespace: default
      uid: 1d906582-1335-473b-876f-fcf24d86b381
      creationTimestamp: '2027-01-05T17:19:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:autoscaling': {'f:enabled': {}, 'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:engine': {}, 'f:flavorName': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-cdspqiwx-1617c023-3f99-4530-a8a2-c14cc9fec7cc': {}, 'f:arubacloud.com/uses-hxjysdrm-2fa53779-90ba-4a30-9d2b-e492599d6c10': {}, 'f:arubacloud.com/uses-ypishyvr-23517be3-5336-4fc7-826d-a7fcaa7d8257': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:32Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '116'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"caa84773-f1d5-4504-b2ed-93afa9756dc7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:31.466Z 1d906582-1335-473b-876f-fcf24d86b381', arubacloud.com/resource-tenant: ARU-000001 1d906582-1335-473b-876f-fcf24d86b381, arubacloud.com/installation: '- aff8ba82-8646-42f7-8177-5ed0eaf21f27 1d906582-1335-473b-876f-fcf24d86b381', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas 1d906582-1335-473b-876f-fcf24d86b381, arubacloud.com/resource-account: 654c2dacc8d7 1d906582-1335-473b-876f-fcf24d86b381, arubacloud.com/created-id: c17c627923c6612f48268673 1d906582-1335-473b-876f-fcf24d86b381}
      labels: {arubacloud.com/uses-cdspqiwx-1617c023-3f99-4530-a8a2-c14cc9fec7cc: 'true', arubacloud.com/uses-hxjysdrm-2fa53779-90ba-4a30-9d2b-e492599d6c10: 'true', arubacloud.com/uses-ypishyvr-23517be3-5336-4fc7-826d-a7fcaa7d8257: 'true', arubacloud.com/owner-project: caa84773-f1d5-4504-b2ed-93afa9756dc7}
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
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop 23a7711a8133287637ebdcd9, subnetReference default/shop e87a1613e443df789558867f, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 51b8e667c409
      installation: '- aff8ba82-8646-42f7-8177-5ed0eaf21f27'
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
      uid: af326534-633c-4676-986d-1472d0ee24c8
      creationTimestamp: '2027-01-05T17:19:33Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:33Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dbaasReference': {'f:name': {}, 'f:namespace': {}}, 'f:passwordFrom': {'f:secretKeyRef': {'f:key': {}, 'f:name': {}}}, 'f:username': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasusers.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:33Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-xbidtkqo-caa84773-f1d5-4504-b2ed-93afa9756dc7': {}}}}}]
      resourceVersion: '138'
      finalizers: [metacontroller.io/compositecontroller-dbaasusers.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop","uid":"1d906582-1335-473b-876f-fcf24d86b381","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:33.798Z af326534-633c-4676-986d-1472d0ee24c8', arubacloud.com/resource-tenant: ARU-000001 af326534-633c-4676-986d-1472d0ee24c8, arubacloud.com/installation: '- aff8ba82-8646-42f7-8177-5ed0eaf21f27 af326534-633c-4676-986d-1472d0ee24c8', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/c17c627923c6612f48268673/users af326534-633c-4676-986d-1472d0ee24c8, arubacloud.com/resource-account: 654c2dacc8d7 af326534-633c-4676-986d-1472d0ee24c8, arubacloud.com/requested: shop af326534-633c-4676-986d-1472d0ee24c8, arubacloud.com/created-id: shop~0421c7b22061 af326534-633c-4676-986d-1472d0ee24c8}
      labels: {arubacloud.com/uses-xbidtkqo-caa84773-f1d5-4504-b2ed-93afa9756dc7: 'true', arubacloud.com/owner-dbaas: 1d906582-1335-473b-876f-fcf24d86b381}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:33Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:33Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:33Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:33Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:33Z'}]
      seenSecret: 9d5ae069-8b5c-422f-8aac-ac23bb65527d/63/password
      account: 654c2dacc8d7
      resourceID: shop~0421c7b22061
      origin: Created
      boundReferences: [dbaasReference default/shop c17c627923c6612f48268673, projectReference default/shop 4da5e709d4713d60c8a70639]
      sentSecret: 9d5ae069-8b5c-422f-8aac-ac23bb65527d/63/password
      secretDigest: bc191e0b2195fa0e:b9c475b9d7fed1eff8c3e41e
      appliedSpec: dc0425d44b3a
      installation: '- aff8ba82-8646-42f7-8177-5ed0eaf21f27'
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaSUser
    metadata:
      name: legacy
      namespace: default
      annotations: {arubacloud.com/resource-id: legacy~a2bd5490db74, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"DBaaS","namespace":"default","name":"shop","uid":"1d906582-1335-473b-876f-fcf24d86b381","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/resource-tenant: ARU-000001 d3968c61-3fdd-4340-a320-8e46ca5550b4, arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas/c17c627923c6612f48268673/users d3968c61-3fdd-4340-a320-8e46ca5550b4, arubacloud.com/resource-account: 654c2dacc8d7 d3968c61-3fdd-4340-a320-8e46ca5550b4, arubacloud.com/installation: '- aff8ba82-8646-42f7-8177-5ed0eaf21f27 d3968c61-3fdd-4340-a320-8e46ca5550b4'}
      uid: d3968c61-3fdd-4340-a320-8e46ca5550b4
      creationTimestamp: '2027-01-05T17:19:33Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:33Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:dbaasReference': {'f:name': {}, 'f:namespace': {}}, 'f:username': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaasusers.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-id': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-dbaas': {}, 'f:arubacloud.com/uses-xbidtkqo-caa84773-f1d5-4504-b2ed-93afa9756dc7': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:33Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '132'
      finalizers: [metacontroller.io/compositecontroller-dbaasusers.arubacloud.com]
      labels: {arubacloud.com/uses-xbidtkqo-caa84773-f1d5-4504-b2ed-93afa9756dc7: 'true', arubacloud.com/owner-dbaas: 1d906582-1335-473b-876f-fcf24d86b381}
    spec:
      dbaasReference: {name: shop, namespace: default}
      username: legacy
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      dbaasID: c17c627923c6612f48268673
      projectReference: {name: shop, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:33Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:33Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:33Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:33Z'}]
      resourceID: legacy~a2bd5490db74
      origin: Adopted
      boundReferences: [dbaasReference default/shop c17c627923c6612f48268673, projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: e9a540143d3a
      account: 654c2dacc8d7
      installation: '- aff8ba82-8646-42f7-8177-5ed0eaf21f27'
      sentSecret: none unsent
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 1368c252-6103-42c2-8eaa-3ab0575d28b8
      creationTimestamp: '2027-01-05T17:19:25Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}, {manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:19:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/allow-adoption-in': {}}}}}]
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
      uid: aff8ba82-8646-42f7-8177-5ed0eaf21f27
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
      uid: abf2a514-001a-4f82-87f8-65a4cf58dddd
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
      uid: caa84773-f1d5-4504-b2ed-93afa9756dc7
      creationTimestamp: '2027-01-05T17:19:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '88'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:19:29.612Z caa84773-f1d5-4504-b2ed-93afa9756dc7', arubacloud.com/resource-tenant: ARU-000001 caa84773-f1d5-4504-b2ed-93afa9756dc7, arubacloud.com/installation: '- aff8ba82-8646-42f7-8177-5ed0eaf21f27 caa84773-f1d5-4504-b2ed-93afa9756dc7', arubacloud.com/resource-path: /projects caa84773-f1d5-4504-b2ed-93afa9756dc7, arubacloud.com/resource-account: 654c2dacc8d7 caa84773-f1d5-4504-b2ed-93afa9756dc7, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 caa84773-f1d5-4504-b2ed-93afa9756dc7}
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
      installation: '- aff8ba82-8646-42f7-8177-5ed0eaf21f27'
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: password
      namespace: default
      uid: 9d5ae069-8b5c-422f-8aac-ac23bb65527d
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
      uid: 23517be3-5336-4fc7-826d-a7fcaa7d8257
      creationTimestamp: '2027-01-05T17:19:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-xbidtkqo-caa84773-f1d5-4504-b2ed-93afa9756dc7': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:31Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '109'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"2fa53779-90ba-4a30-9d2b-e492599d6c10","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:30.657Z 23517be3-5336-4fc7-826d-a7fcaa7d8257', arubacloud.com/resource-tenant: ARU-000001 23517be3-5336-4fc7-826d-a7fcaa7d8257, arubacloud.com/installation: '- aff8ba82-8646-42f7-8177-5ed0eaf21f27 23517be3-5336-4fc7-826d-a7fcaa7d8257', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/securityGroups 23517be3-5336-4fc7-826d-a7fcaa7d8257, arubacloud.com/resource-account: 654c2dacc8d7 23517be3-5336-4fc7-826d-a7fcaa7d8257, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 23517be3-5336-4fc7-826d-a7fcaa7d8257}
      labels: {arubacloud.com/uses-xbidtkqo-caa84773-f1d5-4504-b2ed-93afa9756dc7: 'true', arubacloud.com/owner-vpc: 2fa53779-90ba-4a30-9d2b-e492599d6c10}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [firewall, front-end]
      vpcReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:30Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:31Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:31Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:31Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:29Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5ba91faf7a024204f7c1bd87
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 69d10899f193
      installation: '- aff8ba82-8646-42f7-8177-5ed0eaf21f27'
      cloudState: Active
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop
      namespace: default
      uid: 1617c023-3f99-4530-a8a2-c14cc9fec7cc
      creationTimestamp: '2027-01-05T17:19:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:enabled': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-xbidtkqo-caa84773-f1d5-4504-b2ed-93afa9756dc7': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:31Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '108'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"2fa53779-90ba-4a30-9d2b-e492599d6c10","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:30.616Z 1617c023-3f99-4530-a8a2-c14cc9fec7cc', arubacloud.com/resource-tenant: ARU-000001 1617c023-3f99-4530-a8a2-c14cc9fec7cc, arubacloud.com/installation: '- aff8ba82-8646-42f7-8177-5ed0eaf21f27 1617c023-3f99-4530-a8a2-c14cc9fec7cc', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/subnets 1617c023-3f99-4530-a8a2-c14cc9fec7cc, arubacloud.com/resource-account: 654c2dacc8d7 1617c023-3f99-4530-a8a2-c14cc9fec7cc, arubacloud.com/created-id: e87a1613e443df789558867f 1617c023-3f99-4530-a8a2-c14cc9fec7cc}
      labels: {arubacloud.com/uses-xbidtkqo-caa84773-f1d5-4504-b2ed-93afa9756dc7: 'true', arubacloud.com/owner-vpc: 2fa53779-90ba-4a30-9d2b-e492599d6c10}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:30Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:31Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:31Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:31Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:19:29Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5ba91faf7a024204f7c1bd87
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 4d32624feaf4
      installation: '- aff8ba82-8646-42f7-8177-5ed0eaf21f27'
      cloudState: Active
      cidr: 192.168.1.0/24
      gateway: 192.168.1.1
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop
      namespace: default
      uid: 2fa53779-90ba-4a30-9d2b-e492599d6c10
      creationTimestamp: '2027-01-05T17:19:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:19:30Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '95'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"caa84773-f1d5-4504-b2ed-93afa9756dc7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:19:29.833Z 2fa53779-90ba-4a30-9d2b-e492599d6c10', arubacloud.com/resource-tenant: ARU-000001 2fa53779-90ba-4a30-9d2b-e492599d6c10, arubacloud.com/installation: '- aff8ba82-8646-42f7-8177-5ed0eaf21f27 2fa53779-90ba-4a30-9d2b-e492599d6c10', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs 2fa53779-90ba-4a30-9d2b-e492599d6c10, arubacloud.com/resource-account: 654c2dacc8d7 2fa53779-90ba-4a30-9d2b-e492599d6c10, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 2fa53779-90ba-4a30-9d2b-e492599d6c10}
      labels: {arubacloud.com/owner-project: caa84773-f1d5-4504-b2ed-93afa9756dc7}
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
      installation: '- aff8ba82-8646-42f7-8177-5ed0eaf21f27'
      cloudState: Active
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:19:29.620538+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-47vqroith3dhn5uo
    state: Active
    since: 2027-01-05 17:19:29.620558+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:29.620557+00:00
    disabled_for: []
    revision: 1
  - kind: VPC
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:19:29.842900+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-kwm5tnd2t4iubn6y
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:30.242924+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:29.842923+00:00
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
    created: 2027-01-05 17:19:30.621402+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-alj6eq72kzfgke2p
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:31.021429+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:30.621428+00:00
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
    created: 2027-01-05 17:19:30.660035+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-jqu35scvm37sxccn
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:31.060061+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:30.660060+00:00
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
    created: 2027-01-05 17:19:31.473341+00:00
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
    - k8s-ov5tk3fy5u6jkqab
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:19:32.273384+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:19:31.473383+00:00
    disabled_for: []
    revision: 1
    links:
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
    hidden:
      network: {vpc: {$resource: 5ba91faf7a024204f7c1bd87}, subnet: {$resource: e87a1613e443df789558867f}, securityGroup: {$resource: 23a7711a8133287637ebdcd9}}
      ready: 2027-01-05 17:19:32.273384+00:00
  - kind: DBaaSUser
    id: cca5a5a19e4d6e3c1846d424
    name: legacy
    parent:
      $resource: c17c627923c6612f48268673
    owner: aruba-local
    created: 2027-01-05 17:19:33.397206+00:00
    state: Active
    since: 2027-01-05 17:19:33.397211+00:00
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
    created: 2027-01-05 17:19:33.806299+00:00
    state: Active
    since: 2027-01-05 17:19:33.806303+00:00
    previous_state:
    - ''
    - null
    disabled_for: []
    revision: 1
    hidden:
      password: Canary-1-word
  settled: []
