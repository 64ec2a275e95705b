# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:17:15.084969+00:00
objects:
  dbaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: resized
      namespace: default
      uid: 9c683a43-eec8-4dfb-a728-0378000f9055
      creationTimestamp: '2027-01-05T17:17:06Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-cyjvmjok-376104d7-a8a4-4457-a75f-7a662854fbee': {}, 'f:arubacloud.com/uses-givoxjqg-5b0dacc7-7ead-48a8-904c-354d19ea7da7': {}, 'f:arubacloud.com/uses-znxdkxdn-51baca5f-6f40-4403-b127-ecdbac67343e': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:autoscaling': {'f:enabled': {}, 'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:engine': {}, 'f:flavorName': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:11Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '203'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"3e6ab443-5cd5-4270-a653-82c67d381ae7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:10.023Z 9c683a43-eec8-4dfb-a728-0378000f9055', arubacloud.com/resource-tenant: ARU-000001 9c683a43-eec8-4dfb-a728-0378000f9055, arubacloud.com/installation: '- 3cd78cfc-47b0-4677-9455-00e437fb272b 9c683a43-eec8-4dfb-a728-0378000f9055', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas 9c683a43-eec8-4dfb-a728-0378000f9055, arubacloud.com/resource-account: 654c2dacc8d7 9c683a43-eec8-4dfb-a728-0378000f9055, arubacloud.com/created-id: b4862b21fb97d43588561712 9c683a43-eec8-4dfb-a728-0378000f9055, arubacloud.com/reconcile-at: edited}
      labels: {arubacloud.com/uses-cyjvmjok-376104d7-a8a4-4457-a75f-7a662854fbee: 'true', arubacloud.com/uses-givoxjqg-5b0dacc7-7ead-48a8-904c-354d19ea7da7: 'true', arubacloud.com/uses-znxdkxdn-51baca5f-6f40-4403-b127-ecdbac67343e: 'true', arubacloud.com/owner-project: 3e6ab443-5cd5-4270-a653-82c67d381ae7}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:10Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:10Z'}, {type: Ready, status: 'False', reason: ChangeRefused, message: 'The cloud cannot change this: spec.flavorName is DBO2A4, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year. Set the spec to the cloud''s value (this changes nothing in the cloud), or change it back in the console if that is possible', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:11Z'}, {type: Stalled, status: 'True', reason: ChangeRefused, message: 'The cloud cannot change this: spec.flavorName is DBO2A4, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year. Set the spec to the cloud''s value (this changes nothing in the cloud), or change it back in the console if that is possible', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:11Z'}, {type: ChangeRefused, status: 'True', reason: FieldsFixed, message: 'The cloud cannot change this: spec.flavorName is DBO2A4, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year. Set the spec to the cloud''s value (this changes nothing in the cloud), or change it back in the console if that is possible', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:11Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: b4862b21fb97d43588561712
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop c17c627923c6612f48268673, subnetReference default/shop cca5a5a19e4d6e3c1846d424, vpcReference default/shop 23a7711a8133287637ebdcd9]
      appliedSpec: f569270bcc7b
      installation: '- 3cd78cfc-47b0-4677-9455-00e437fb272b'
      cloudState: Active
      sizeGB: 40
      privateIP: 192.168.1.11
      vpcID: 23a7711a8133287637ebdcd9
      subnetID: cca5a5a19e4d6e3c1846d424
      securityGroupID: c17c627923c6612f48268673
      differingFields: [billingPeriod, flavorName]
      message: 'The cloud cannot change this: spec.flavorName is DBO2A4, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year. Set the spec to the cloud''s value (this changes nothing in the cloud), or change it back in the console if that is possible'
      lastHandledReconcileAt: edited
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: edited
      namespace: default
      uid: 307cf86e-c948-4d9f-a070-6feb7d9eda53
      creationTimestamp: '2027-01-05T17:17:06Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-cyjvmjok-376104d7-a8a4-4457-a75f-7a662854fbee': {}, 'f:arubacloud.com/uses-givoxjqg-5b0dacc7-7ead-48a8-904c-354d19ea7da7': {}, 'f:arubacloud.com/uses-znxdkxdn-51baca5f-6f40-4403-b127-ecdbac67343e': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:autoscaling': {'f:enabled': {}, 'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:engine': {}, 'f:flavorName': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:11Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '208'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"3e6ab443-5cd5-4270-a653-82c67d381ae7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:10.065Z 307cf86e-c948-4d9f-a070-6feb7d9eda53', arubacloud.com/resource-tenant: ARU-000001 307cf86e-c948-4d9f-a070-6feb7d9eda53, arubacloud.com/installation: '- 3cd78cfc-47b0-4677-9455-00e437fb272b 307cf86e-c948-4d9f-a070-6feb7d9eda53', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas 307cf86e-c948-4d9f-a070-6feb7d9eda53, arubacloud.com/resource-account: 654c2dacc8d7 307cf86e-c948-4d9f-a070-6feb7d9eda53, arubacloud.com/created-id: e6f4590b9a164106cf6a659e 307cf86e-c948-4d9f-a070-6feb7d9eda53, arubacloud.com/reconcile-at: edited}
      labels: {arubacloud.com/uses-cyjvmjok-376104d7-a8a4-4457-a75f-7a662854fbee: 'true', arubacloud.com/uses-givoxjqg-5b0dacc7-7ead-48a8-904c-354d19ea7da7: 'true', arubacloud.com/uses-znxdkxdn-51baca5f-6f40-4403-b127-ecdbac67343e: 'true', arubacloud.com/owner-project: 3e6ab443-5cd5-4270-a653-82c67d381ae7}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [database]
      engine: mysql-8.0
      flavorName: DBO4A8
      zone: ITBG-1
      sizeGB: 40
      autoscaling: {enabled: true, freeGB: 2, stepGB: 5}
      billingPeriod: Hour
      vpcReference: {name: shop, namespace: default}
      subnetReference: {name: shop, namespace: default}
      securityGroupReference: {name: shop, namespace: default}
    status:
      observedGeneration: 2
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:11Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:11Z'}, {type: Ready, status: 'False', reason: ChangeRefused, message: 'The cloud cannot change this: spec.flavorName is DBO4A8, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year. Set the spec to the cloud''s value (this changes nothing in the cloud), or change it back in the console if that is possible', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:11Z'}, {type: Stalled, status: 'True', reason: ChangeRefused, message: 'The cloud cannot change this: spec.flavorName is DBO4A8, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year. Set the spec to the cloud''s value (this changes nothing in the cloud), or change it back in the console if that is possible', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:11Z'}, {type: ChangeRefused, status: 'True', reason: FieldsFixed, message: 'The cloud cannot change this: spec.flavorName is DBO4A8, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year. Set the spec to the cloud''s value (this changes nothing in the cloud), or change it back in the console if that is possible', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:11Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop c17c627923c6612f48268673, subnetReference default/shop cca5a5a19e4d6e3c1846d424, vpcReference default/shop 23a7711a8133287637ebdcd9]
      appliedSpec: 84002eb1bfd2
      installation: '- 3cd78cfc-47b0-4677-9455-00e437fb272b'
      cloudState: Active
      sizeGB: 40
      privateIP: 192.168.1.12
      vpcID: 23a7711a8133287637ebdcd9
      subnetID: cca5a5a19e4d6e3c1846d424
      securityGroupID: c17c627923c6612f48268673
      differingFields: [billingPeriod, flavorName]
      message: 'The cloud cannot change this: spec.flavorName is DBO4A8, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year. Set the spec to the cloud''s value (this changes nothing in the cloud), or change it back in the console if that is possible'
      lastHandledReconcileAt: edited
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: redirected
      namespace: default
      uid: c91fe8ec-39bf-4b11-98d6-52ad75696867
      creationTimestamp: '2027-01-05T17:17:06Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-aqyfohpc-7b3399f7-e704-41bf-b36b-18f9ee2c69d8': {}, 'f:arubacloud.com/uses-cyjvmjok-376104d7-a8a4-4457-a75f-7a662854fbee': {}, 'f:arubacloud.com/uses-fuxckazk-e4bd1b44-9e47-4759-97f6-5dc1d01a0fc5': {}, 'f:arubacloud.com/uses-givoxjqg-5b0dacc7-7ead-48a8-904c-354d19ea7da7': {}, 'f:arubacloud.com/uses-znxdkxdn-51baca5f-6f40-4403-b127-ecdbac67343e': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:autoscaling': {'f:enabled': {}, 'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:elasticIPReference': {'f:name': {}, 'f:namespace': {}}, 'f:engine': {}, 'f:flavorName': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:12Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '211'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"3e6ab443-5cd5-4270-a653-82c67d381ae7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:10.108Z c91fe8ec-39bf-4b11-98d6-52ad75696867', arubacloud.com/resource-tenant: ARU-000001 c91fe8ec-39bf-4b11-98d6-52ad75696867, arubacloud.com/installation: '- 3cd78cfc-47b0-4677-9455-00e437fb272b c91fe8ec-39bf-4b11-98d6-52ad75696867', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas c91fe8ec-39bf-4b11-98d6-52ad75696867, arubacloud.com/resource-account: 654c2dacc8d7 c91fe8ec-39bf-4b11-98d6-52ad75696867, arubacloud.com/created-id: 19488dec4f65d4d9259f4329 c91fe8ec-39bf-4b11-98d6-52ad75696867, arubacloud.com/reconcile-at: edited}
      labels: {arubacloud.com/uses-cyjvmjok-376104d7-a8a4-4457-a75f-7a662854fbee: 'true', arubacloud.com/uses-fuxckazk-e4bd1b44-9e47-4759-97f6-5dc1d01a0fc5: 'true', arubacloud.com/uses-givoxjqg-5b0dacc7-7ead-48a8-904c-354d19ea7da7: 'true', arubacloud.com/uses-znxdkxdn-51baca5f-6f40-4403-b127-ecdbac67343e: 'true', arubacloud.com/owner-project: 3e6ab443-5cd5-4270-a653-82c67d381ae7, arubacloud.com/uses-aqyfohpc-7b3399f7-e704-41bf-b36b-18f9ee2c69d8: 'true'}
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
      elasticIPReference: {name: second, namespace: default}
    status:
      observedGeneration: 2
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:11Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:11Z'}, {type: Ready, status: 'False', reason: ChangeRefused, message: 'The cloud cannot change this: spec.elasticIPReference is 5ba91faf7a024204f7c1bd87 (ElasticIP default/second), the cloud has e87a1613e443df789558867f. This DBaaS continues to use its current resource. Refer to the object that manages that resource, or remove the reference. To use the other resource, create another DBaaS', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:11Z'}, {type: Stalled, status: 'True', reason: ChangeRefused, message: 'The cloud cannot change this: spec.elasticIPReference is 5ba91faf7a024204f7c1bd87 (ElasticIP default/second), the cloud has e87a1613e443df789558867f. This DBaaS continues to use its current resource. Refer to the object that manages that resource, or remove the reference. To use the other resource, create another DBaaS', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:11Z'}, {type: ChangeRefused, status: 'True', reason: FieldsFixed, message: 'The cloud cannot change this: spec.elasticIPReference is 5ba91faf7a024204f7c1bd87 (ElasticIP default/second), the cloud has e87a1613e443df789558867f. This DBaaS continues to use its current resource. Refer to the object that manages that resource, or remove the reference. To use the other resource, create another DBaaS', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:11Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 19488dec4f65d4d9259f4329
      origin: Created
      boundReferences: [elasticIPReference default/first e87a1613e443df789558867f, projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop c17c627923c6612f48268673, subnetReference default/shop cca5a5a19e4d6e3c1846d424, vpcReference default/shop 23a7711a8133287637ebdcd9]
      appliedSpec: 70a3e331d7ed
      installation: '- 3cd78cfc-47b0-4677-9455-00e437fb272b'
      cloudState: Active
      sizeGB: 40
      privateIP: 192.168.1.13
      vpcID: 23a7711a8133287637ebdcd9
      subnetID: cca5a5a19e4d6e3c1846d424
      securityGroupID: c17c627923c6612f48268673
      elasticIPID: e87a1613e443df789558867f
      lastHandledReconcileAt: edited
      differingFields: [elasticIPReference]
      message: 'The cloud cannot change this: spec.elasticIPReference is 5ba91faf7a024204f7c1bd87 (ElasticIP default/second), the cloud has e87a1613e443df789558867f. This DBaaS continues to use its current resource. Refer to the object that manages that resource, or remove the reference. To use the other resource, create another DBaaS'
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: unnoticed
      namespace: default
      uid: dbcc8d62-553e-40e1-b0ca-00b563d9b2e3
      creationTimestamp: '2027-01-05T17:17:06Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-cyjvmjok-376104d7-a8a4-4457-a75f-7a662854fbee': {}, 'f:arubacloud.com/uses-givoxjqg-5b0dacc7-7ead-48a8-904c-354d19ea7da7': {}, 'f:arubacloud.com/uses-znxdkxdn-51baca5f-6f40-4403-b127-ecdbac67343e': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:autoscaling': {'f:enabled': {}, 'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:engine': {}, 'f:flavorName': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:11Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '204'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"3e6ab443-5cd5-4270-a653-82c67d381ae7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:10.185Z dbcc8d62-553e-40e1-b0ca-00b563d9b2e3', arubacloud.com/resource-tenant: ARU-000001 dbcc8d62-553e-40e1-b0ca-00b563d9b2e3, arubacloud.com/installation: '- 3cd78cfc-47b0-4677-9455-00e437fb272b dbcc8d62-553e-40e1-b0ca-00b563d9b2e3', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas dbcc8d62-553e-40e1-b0ca-00b563d9b2e3, arubacloud.com/resource-account: 654c2dacc8d7 dbcc8d62-553e-40e1-b0ca-00b563d9b2e3, arubacloud.com/created-id: e61a441c12e0c8b2bad640fb dbcc8d62-553e-40e1-b0ca-00b563d9b2e3, arubacloud.com/reconcile-at: edited}
      labels: {arubacloud.com/uses-cyjvmjok-376104d7-a8a4-4457-a75f-7a662854fbee: 'true', arubacloud.com/uses-givoxjqg-5b0dacc7-7ead-48a8-904c-354d19ea7da7: 'true', arubacloud.com/uses-znxdkxdn-51baca5f-6f40-4403-b127-ecdbac67343e: 'true', arubacloud.com/owner-project: 3e6ab443-5cd5-4270-a653-82c67d381ae7}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:11Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:11Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:11Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:07Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e61a441c12e0c8b2bad640fb
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop c17c627923c6612f48268673, subnetReference default/shop cca5a5a19e4d6e3c1846d424, vpcReference default/shop 23a7711a8133287637ebdcd9]
      appliedSpec: f569270bcc7b
      installation: '- 3cd78cfc-47b0-4677-9455-00e437fb272b'
      cloudState: Active
      sizeGB: 40
      privateIP: 192.168.1.14
      vpcID: 23a7711a8133287637ebdcd9
      subnetID: cca5a5a19e4d6e3c1846d424
      securityGroupID: c17c627923c6612f48268673
      lastHandledReconcileAt: edited
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: matching
      namespace: default
      uid: baac6cb7-091d-4a43-9b40-6539e9ae19ce
      creationTimestamp: '2027-01-05T17:17:06Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-cyjvmjok-376104d7-a8a4-4457-a75f-7a662854fbee': {}, 'f:arubacloud.com/uses-givoxjqg-5b0dacc7-7ead-48a8-904c-354d19ea7da7': {}, 'f:arubacloud.com/uses-znxdkxdn-51baca5f-6f40-4403-b127-ecdbac67343e': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:11Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:autoscaling': {'f:enabled': {}, 'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:engine': {}, 'f:flavorName': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}]
      resourceVersion: '207'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"3e6ab443-5cd5-4270-a653-82c67d381ae7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:09.834Z baac6cb7-091d-4a43-9b40-6539e9ae19ce', arubacloud.com/resource-tenant: ARU-000001 baac6cb7-091d-4a43-9b40-6539e9ae19ce, arubacloud.com/installation: '- 3cd78cfc-47b0-4677-9455-00e437fb272b baac6cb7-091d-4a43-9b40-6539e9ae19ce', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas baac6cb7-091d-4a43-9b40-6539e9ae19ce, arubacloud.com/resource-account: 654c2dacc8d7 baac6cb7-091d-4a43-9b40-6539e9ae19ce, arubacloud.com/created-id: e8e5216afcbd04c340212ef7 baac6cb7-091d-4a43-9b40-6539e9ae19ce, arubacloud.com/reconcile-at: edited}
      labels: {arubacloud.com/uses-cyjvmjok-376104d7-a8a4-4457-a75f-7a662854fbee: 'true', arubacloud.com/uses-givoxjqg-5b0dacc7-7ead-48a8-904c-354d19ea7da7: 'true', arubacloud.com/uses-znxdkxdn-51baca5f-6f40-4403-b127-ecdbac67343e: 'true', arubacloud.com/owner-project: 3e6ab443-5cd5-4270-a653-82c67d381ae7}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:10Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:10Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:10Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:07Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e8e5216afcbd04c340212ef7
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop c17c627923c6612f48268673, subnetReference default/shop cca5a5a19e4d6e3c1846d424, vpcReference default/shop 23a7711a8133287637ebdcd9]
      appliedSpec: f569270bcc7b
      installation: '- 3cd78cfc-47b0-4677-9455-00e437fb272b'
      cloudState: Active
      sizeGB: 40
      privateIP: 192.168.1.10
      vpcID: 23a7711a8133287637ebdcd9
      subnetID: cca5a5a19e4d6e3c1846d424
      securityGroupID: c17c627923c6612f48268673
      lastHandledReconcileAt: edited
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: first
      namespace: default
      uid: e4bd1b44-9e47-4759-97f6-5dc1d01a0fc5
      creationTimestamp: '2027-01-05T17:17:06Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:06Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:11Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '188'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"3e6ab443-5cd5-4270-a653-82c67d381ae7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:07.866Z e4bd1b44-9e47-4759-97f6-5dc1d01a0fc5', arubacloud.com/resource-tenant: ARU-000001 e4bd1b44-9e47-4759-97f6-5dc1d01a0fc5, arubacloud.com/installation: '- 3cd78cfc-47b0-4677-9455-00e437fb272b e4bd1b44-9e47-4759-97f6-5dc1d01a0fc5', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps e4bd1b44-9e47-4759-97f6-5dc1d01a0fc5, arubacloud.com/resource-account: 654c2dacc8d7 e4bd1b44-9e47-4759-97f6-5dc1d01a0fc5, arubacloud.com/created-id: e87a1613e443df789558867f e4bd1b44-9e47-4759-97f6-5dc1d01a0fc5, arubacloud.com/used-by: DBaaS default/redirected}
      labels: {arubacloud.com/owner-project: 3e6ab443-5cd5-4270-a653-82c67d381ae7}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [public, front-end]
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:07Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:07Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 86cae09423aa
      installation: '- 3cd78cfc-47b0-4677-9455-00e437fb272b'
      cloudState: Used
      address: 203.0.113.2
      usedBy: default/redirected
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: second
      namespace: default
      uid: 7b3399f7-e704-41bf-b36b-18f9ee2c69d8
      creationTimestamp: '2027-01-05T17:17:06Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:06Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '209'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"3e6ab443-5cd5-4270-a653-82c67d381ae7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:07.795Z 7b3399f7-e704-41bf-b36b-18f9ee2c69d8', arubacloud.com/resource-tenant: ARU-000001 7b3399f7-e704-41bf-b36b-18f9ee2c69d8, arubacloud.com/installation: '- 3cd78cfc-47b0-4677-9455-00e437fb272b 7b3399f7-e704-41bf-b36b-18f9ee2c69d8', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 7b3399f7-e704-41bf-b36b-18f9ee2c69d8, arubacloud.com/resource-account: 654c2dacc8d7 7b3399f7-e704-41bf-b36b-18f9ee2c69d8, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 7b3399f7-e704-41bf-b36b-18f9ee2c69d8, arubacloud.com/used-by: DBaaS default/redirected}
      labels: {arubacloud.com/owner-project: 3e6ab443-5cd5-4270-a653-82c67d381ae7}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [public, front-end]
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:07Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:07Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 86cae09423aa
      installation: '- 3cd78cfc-47b0-4677-9455-00e437fb272b'
      cloudState: NotUsed
      address: 203.0.113.1
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 3dc6d5b1-7238-4d13-9af9-7e84c4096e74
      creationTimestamp: '2027-01-05T17:17:02Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 3cd78cfc-47b0-4677-9455-00e437fb272b
      creationTimestamp: '2027-01-05T17:17:02Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 8de7c04f-75da-4852-a701-69684ecaec0c
      creationTimestamp: '2027-01-05T17:17:02Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 3e6ab443-5cd5-4270-a653-82c67d381ae7
      creationTimestamp: '2027-01-05T17:17:06Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:06Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:07Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '111'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:17:07.355Z 3e6ab443-5cd5-4270-a653-82c67d381ae7', arubacloud.com/resource-tenant: ARU-000001 3e6ab443-5cd5-4270-a653-82c67d381ae7, arubacloud.com/installation: '- 3cd78cfc-47b0-4677-9455-00e437fb272b 3e6ab443-5cd5-4270-a653-82c67d381ae7', arubacloud.com/resource-path: /projects 3e6ab443-5cd5-4270-a653-82c67d381ae7, arubacloud.com/resource-account: 654c2dacc8d7 3e6ab443-5cd5-4270-a653-82c67d381ae7, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 3e6ab443-5cd5-4270-a653-82c67d381ae7}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:07Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:07Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:07Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:06Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 3cd78cfc-47b0-4677-9455-00e437fb272b'
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: shop
      namespace: default
      uid: 376104d7-a8a4-4457-a75f-7a662854fbee
      creationTimestamp: '2027-01-05T17:17:06Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:06Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-yimvmsfw-3e6ab443-5cd5-4270-a653-82c67d381ae7': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:09Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '145'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"5b0dacc7-7ead-48a8-904c-354d19ea7da7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:08.885Z 376104d7-a8a4-4457-a75f-7a662854fbee', arubacloud.com/resource-tenant: ARU-000001 376104d7-a8a4-4457-a75f-7a662854fbee, arubacloud.com/installation: '- 3cd78cfc-47b0-4677-9455-00e437fb272b 376104d7-a8a4-4457-a75f-7a662854fbee', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/securityGroups 376104d7-a8a4-4457-a75f-7a662854fbee, arubacloud.com/resource-account: 654c2dacc8d7 376104d7-a8a4-4457-a75f-7a662854fbee, arubacloud.com/created-id: c17c627923c6612f48268673 376104d7-a8a4-4457-a75f-7a662854fbee}
      labels: {arubacloud.com/uses-yimvmsfw-3e6ab443-5cd5-4270-a653-82c67d381ae7: 'true', arubacloud.com/owner-vpc: 5b0dacc7-7ead-48a8-904c-354d19ea7da7}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [firewall, front-end]
      vpcReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:07Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 23a7711a8133287637ebdcd9]
      appliedSpec: 69d10899f193
      installation: '- 3cd78cfc-47b0-4677-9455-00e437fb272b'
      cloudState: Active
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop
      namespace: default
      uid: 51baca5f-6f40-4403-b127-ecdbac67343e
      creationTimestamp: '2027-01-05T17:17:06Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:06Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:enabled': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-yimvmsfw-3e6ab443-5cd5-4270-a653-82c67d381ae7': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:09Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '146'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"5b0dacc7-7ead-48a8-904c-354d19ea7da7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:08.900Z 51baca5f-6f40-4403-b127-ecdbac67343e', arubacloud.com/resource-tenant: ARU-000001 51baca5f-6f40-4403-b127-ecdbac67343e, arubacloud.com/installation: '- 3cd78cfc-47b0-4677-9455-00e437fb272b 51baca5f-6f40-4403-b127-ecdbac67343e', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/subnets 51baca5f-6f40-4403-b127-ecdbac67343e, arubacloud.com/resource-account: 654c2dacc8d7 51baca5f-6f40-4403-b127-ecdbac67343e, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 51baca5f-6f40-4403-b127-ecdbac67343e}
      labels: {arubacloud.com/uses-yimvmsfw-3e6ab443-5cd5-4270-a653-82c67d381ae7: 'true', arubacloud.com/owner-vpc: 5b0dacc7-7ead-48a8-904c-354d19ea7da7}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:07Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 23a7711a8133287637ebdcd9]
      appliedSpec: 4d32624feaf4
      installation: '- 3cd78cfc-47b0-4677-9455-00e437fb272b'
      cloudState: Active
      cidr: 192.168.1.0/24
      gateway: 192.168.1.1
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop
      namespace: default
      uid: 5b0dacc7-7ead-48a8-904c-354d19ea7da7
      creationTimestamp: '2027-01-05T17:17:06Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:06Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '132'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"3e6ab443-5cd5-4270-a653-82c67d381ae7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:07.976Z 5b0dacc7-7ead-48a8-904c-354d19ea7da7', arubacloud.com/resource-tenant: ARU-000001 5b0dacc7-7ead-48a8-904c-354d19ea7da7, arubacloud.com/installation: '- 3cd78cfc-47b0-4677-9455-00e437fb272b 5b0dacc7-7ead-48a8-904c-354d19ea7da7', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs 5b0dacc7-7ead-48a8-904c-354d19ea7da7, arubacloud.com/resource-account: 654c2dacc8d7 5b0dacc7-7ead-48a8-904c-354d19ea7da7, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 5b0dacc7-7ead-48a8-904c-354d19ea7da7}
      labels: {arubacloud.com/owner-project: 3e6ab443-5cd5-4270-a653-82c67d381ae7}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [network, backbone]
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:07Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:07Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 1d9ff83e2e44
      installation: '- 3cd78cfc-47b0-4677-9455-00e437fb272b'
      cloudState: Active
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:17:07.403256+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-5aei57ymfrjzruzx
    state: Active
    since: 2027-01-05 17:17:07.403285+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:07.403283+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: second
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:07.836012+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - public
    - front-end
    - k8s-acjbq3io27p3ql3z
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:08.136047+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:07.836044+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: first
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:07.900032+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Hour}
    tags:
    - public
    - front-end
    - k8s-q4xlhhxuqimqvmbx
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:17:10.137181+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:17:08.200056+00:00
    disabled_for: []
    revision: 1
    links:
      19488dec4f65d4d9259f4329: {$resource: 19488dec4f65d4d9259f4329}
  - kind: VPC
    id: 23a7711a8133287637ebdcd9
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:08.068532+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-uk7et6clx5pfjsn4
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:08.468577+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:08.068574+00:00
    disabled_for: []
    revision: 1
    links:
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
      b4862b21fb97d43588561712: {$resource: b4862b21fb97d43588561712}
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
      19488dec4f65d4d9259f4329: {$resource: 19488dec4f65d4d9259f4329}
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
  - kind: SecurityGroup
    id: c17c627923c6612f48268673
    name: shop
    parent:
      $resource: 23a7711a8133287637ebdcd9
    owner: aruba-local
    created: 2027-01-05 17:17:08.913933+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-dqzixzk26pcizs3k
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:09.313970+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:08.913968+00:00
    disabled_for: []
    revision: 1
    links:
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
      b4862b21fb97d43588561712: {$resource: b4862b21fb97d43588561712}
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
      19488dec4f65d4d9259f4329: {$resource: 19488dec4f65d4d9259f4329}
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
  - kind: Subnet
    id: cca5a5a19e4d6e3c1846d424
    name: shop
    parent:
      $resource: 23a7711a8133287637ebdcd9
    owner: aruba-local
    created: 2027-01-05 17:17:08.914692+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-tpbx6n4mzuoq3o54
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:09.314714+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:08.914713+00:00
    disabled_for: []
    revision: 1
    links:
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
      b4862b21fb97d43588561712: {$resource: b4862b21fb97d43588561712}
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
      19488dec4f65d4d9259f4329: {$resource: 19488dec4f65d4d9259f4329}
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
    hidden:
      leases: 5
  - kind: DBaaS
    id: e8e5216afcbd04c340212ef7
    name: matching
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:09.840959+00:00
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
    - k8s-z4jqomwldebuiqn5
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:10.641003+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:09.841002+00:00
    disabled_for: []
    revision: 1
    links:
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
    hidden:
      network: {vpc: {$resource: 23a7711a8133287637ebdcd9}, subnet: {$resource: cca5a5a19e4d6e3c1846d424}, securityGroup: {$resource: c17c627923c6612f48268673}}
      ready: 2027-01-05 17:17:10.641003+00:00
  - kind: DBaaS
    id: b4862b21fb97d43588561712
    name: resized
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:10.056527+00:00
    properties:
      dataCenter: ITBG-1
      privateIpAddress: 192.168.1.11
      storage: {sizeGb: 40}
      billingPlan: {billingPeriod: Year}
      autoscaling: {status: Enabled, availableSpace: 2, stepSize: 5, ruleId: null}
      engine: {id: mysql-8.0, type: mysql, name: mysql, version: '8.0'}
      flavor: {name: DBO8A16}
    tags:
    - database
    - k8s-5dy2jf6v6tiangsl
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:10.856574+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:10.056572+00:00
    disabled_for: []
    revision: 1
    links:
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
    hidden:
      network: {vpc: {$resource: 23a7711a8133287637ebdcd9}, subnet: {$resource: cca5a5a19e4d6e3c1846d424}, securityGroup: {$resource: c17c627923c6612f48268673}}
      ready: 2027-01-05 17:17:10.856574+00:00
  - kind: DBaaS
    id: e6f4590b9a164106cf6a659e
    name: edited
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:10.081885+00:00
    properties:
      dataCenter: ITBG-1
      privateIpAddress: 192.168.1.12
      storage: {sizeGb: 40}
      billingPlan: {billingPeriod: Year}
      autoscaling: {status: Enabled, availableSpace: 2, stepSize: 5, ruleId: null}
      engine: {id: mysql-8.0, type: mysql, name: mysql, version: '8.0'}
      flavor: {name: DBO8A16}
    tags:
    - database
    - k8s-tv4ieowpcwiulexf
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:10.881930+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:10.081929+00:00
    disabled_for: []
    revision: 1
    links:
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
    hidden:
      network: {vpc: {$resource: 23a7711a8133287637ebdcd9}, subnet: {$resource: cca5a5a19e4d6e3c1846d424}, securityGroup: {$resource: c17c627923c6612f48268673}}
      ready: 2027-01-05 17:17:10.881930+00:00
  - kind: DBaaS
    id: 19488dec4f65d4d9259f4329
    name: redirected
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:10.137148+00:00
    properties:
      dataCenter: ITBG-1
      privateIpAddress: 192.168.1.13
      storage: {sizeGb: 40}
      billingPlan: {billingPeriod: Hour}
      autoscaling: {status: Enabled, availableSpace: 2, stepSize: 5, ruleId: null}
      engine: {id: mysql-8.0, type: mysql, name: mysql, version: '8.0'}
      flavor: {name: DBO2A4, category: General Purpose, cpu: 2, ram: 4}
    tags:
    - database
    - k8s-442brrwycaskomi4
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:10.937197+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:10.137197+00:00
    disabled_for: []
    revision: 1
    links:
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
    hidden:
      network: {vpc: {$resource: 23a7711a8133287637ebdcd9}, subnet: {$resource: cca5a5a19e4d6e3c1846d424}, securityGroup: {$resource: c17c627923c6612f48268673}, elasticIp: {$resource: e87a1613e443df789558867f}}
      ready: 2027-01-05 17:17:10.937197+00:00
  - kind: DBaaS
    id: e61a441c12e0c8b2bad640fb
    name: unnoticed
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:10.213807+00:00
    properties:
      dataCenter: ITBG-1
      privateIpAddress: 192.168.1.14
      storage: {sizeGb: 40}
      billingPlan: {billingPeriod: Hour}
      autoscaling: {status: Enabled, availableSpace: 2, stepSize: 5, ruleId: null}
      engine: {id: mysql-8.0, type: mysql, name: mysql, version: '8.0'}
      flavor: {name: DBO2A4, category: General Purpose, cpu: 2, ram: 4}
    tags:
    - database
    - k8s-alvcfdyietsekvqp
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:11.013847+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:10.213846+00:00
    disabled_for: []
    revision: 1
    links:
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
    hidden:
      network: {vpc: {$resource: 23a7711a8133287637ebdcd9}, subnet: {$resource: cca5a5a19e4d6e3c1846d424}, securityGroup: {$resource: c17c627923c6612f48268673}}
      ready: 2027-01-05 17:17:11.013847+00:00
  settled: []
