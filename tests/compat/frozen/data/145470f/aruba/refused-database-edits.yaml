# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:16:18.733122+00:00
objects:
  dbaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: resized
      namespace: default
      uid: 9a48de95-fe7d-4512-820c-181e764ec077
      creationTimestamp: '2027-01-05T17:16:14Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-ambfheqx-5e058a72-52db-4f72-9674-4bca1a54d5b8': {}, 'f:arubacloud.com/uses-kadsnnsr-b2ce2d45-3fe2-4811-983a-3c6dcc76d0ed': {}, 'f:arubacloud.com/uses-zeydhhzp-f8e840d8-d425-4b29-afe6-0d27cf5058f0': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:autoscaling': {'f:enabled': {}, 'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:engine': {}, 'f:flavorName': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '202'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"4ba34b8d-f653-4066-8f21-99d0c95b647e","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:15.999Z 9a48de95-fe7d-4512-820c-181e764ec077', arubacloud.com/resource-tenant: ARU-000001 9a48de95-fe7d-4512-820c-181e764ec077, arubacloud.com/installation: '- ca59d4a2-fa64-4440-b6fd-d50c582d663e 9a48de95-fe7d-4512-820c-181e764ec077', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas 9a48de95-fe7d-4512-820c-181e764ec077, arubacloud.com/resource-account: 654c2dacc8d7 9a48de95-fe7d-4512-820c-181e764ec077, arubacloud.com/created-id: b4862b21fb97d43588561712 9a48de95-fe7d-4512-820c-181e764ec077, arubacloud.com/reconcile-at: edited}
      labels: {arubacloud.com/uses-ambfheqx-5e058a72-52db-4f72-9674-4bca1a54d5b8: 'true', arubacloud.com/uses-kadsnnsr-b2ce2d45-3fe2-4811-983a-3c6dcc76d0ed: 'true', arubacloud.com/uses-zeydhhzp-f8e840d8-d425-4b29-afe6-0d27cf5058f0: 'true', arubacloud.com/owner-project: 4ba34b8d-f653-4066-8f21-99d0c95b647e}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:15Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:16Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:16Z'}, {type: Ready, status: 'False', reason: ChangeRefused, message: 'The cloud cannot change this: spec.flavorName is DBO2A4, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year. Set the spec to the cloud''s value (this changes nothing in the cloud). For other options, run `kubectl aruba why dbaas/resized -n default`', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:17Z'}, {type: Stalled, status: 'True', reason: ChangeRefused, message: 'The cloud cannot change this: spec.flavorName is DBO2A4, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year. Set the spec to the cloud''s value (this changes nothing in the cloud). For other options, run `kubectl aruba why dbaas/resized -n default`', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:17Z'}, {type: ChangeRefused, status: 'True', reason: FieldsFixed, message: 'The cloud cannot change this: spec.flavorName is DBO2A4, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year. Set the spec to the cloud''s value (this changes nothing in the cloud). For other options, run `kubectl aruba why dbaas/resized -n default`', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:17Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: b4862b21fb97d43588561712
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop c17c627923c6612f48268673, subnetReference default/shop cca5a5a19e4d6e3c1846d424, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 5f2a0edb79c3
      installation: '- ca59d4a2-fa64-4440-b6fd-d50c582d663e'
      cloudState: Active
      sizeGB: 40
      privateIP: 192.168.1.11
      vpcID: 5ba91faf7a024204f7c1bd87
      subnetID: cca5a5a19e4d6e3c1846d424
      securityGroupID: c17c627923c6612f48268673
      differingFields: [billingPeriod, flavorName]
      message: 'The cloud cannot change this: spec.flavorName is DBO2A4, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year. Set the spec to the cloud''s value (this changes nothing in the cloud). For other options, run `kubectl aruba why dbaas/resized -n default`'
      details: {cause: 'The cloud cannot change this: spec.flavorName is DBO2A4, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year', advice: [{name: manual-step, action: Set the spec to the cloud's value (this changes nothing in the cloud)}, {name: manual-step, action: 'To keep the value of the spec, undo the change in the console if that is possible'}]}
      lastHandledReconcileAt: edited
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: edited
      namespace: default
      uid: f880c5a1-3520-471a-9fe2-7cd3d8666096
      creationTimestamp: '2027-01-05T17:16:14Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-ambfheqx-5e058a72-52db-4f72-9674-4bca1a54d5b8': {}, 'f:arubacloud.com/uses-kadsnnsr-b2ce2d45-3fe2-4811-983a-3c6dcc76d0ed': {}, 'f:arubacloud.com/uses-zeydhhzp-f8e840d8-d425-4b29-afe6-0d27cf5058f0': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:autoscaling': {'f:enabled': {}, 'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:engine': {}, 'f:flavorName': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '207'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"4ba34b8d-f653-4066-8f21-99d0c95b647e","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:16.000Z f880c5a1-3520-471a-9fe2-7cd3d8666096', arubacloud.com/resource-tenant: ARU-000001 f880c5a1-3520-471a-9fe2-7cd3d8666096, arubacloud.com/installation: '- ca59d4a2-fa64-4440-b6fd-d50c582d663e f880c5a1-3520-471a-9fe2-7cd3d8666096', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas f880c5a1-3520-471a-9fe2-7cd3d8666096, arubacloud.com/resource-account: 654c2dacc8d7 f880c5a1-3520-471a-9fe2-7cd3d8666096, arubacloud.com/created-id: e8e5216afcbd04c340212ef7 f880c5a1-3520-471a-9fe2-7cd3d8666096, arubacloud.com/reconcile-at: edited}
      labels: {arubacloud.com/uses-ambfheqx-5e058a72-52db-4f72-9674-4bca1a54d5b8: 'true', arubacloud.com/uses-kadsnnsr-b2ce2d45-3fe2-4811-983a-3c6dcc76d0ed: 'true', arubacloud.com/uses-zeydhhzp-f8e840d8-d425-4b29-afe6-0d27cf5058f0: 'true', arubacloud.com/owner-project: 4ba34b8d-f653-4066-8f21-99d0c95b647e}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:15Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:16Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:16Z'}, {type: Ready, status: 'False', reason: ChangeRefused, message: 'The cloud cannot change this: spec.flavorName is DBO4A8, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year. Set the spec to the cloud''s value (this changes nothing in the cloud). For other options, run `kubectl aruba why dbaas/edited -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:17Z'}, {type: Stalled, status: 'True', reason: ChangeRefused, message: 'The cloud cannot change this: spec.flavorName is DBO4A8, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year. Set the spec to the cloud''s value (this changes nothing in the cloud). For other options, run `kubectl aruba why dbaas/edited -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:17Z'}, {type: ChangeRefused, status: 'True', reason: FieldsFixed, message: 'The cloud cannot change this: spec.flavorName is DBO4A8, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year. Set the spec to the cloud''s value (this changes nothing in the cloud). For other options, run `kubectl aruba why dbaas/edited -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:17Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e8e5216afcbd04c340212ef7
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop c17c627923c6612f48268673, subnetReference default/shop cca5a5a19e4d6e3c1846d424, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: d4e84ec8456b
      installation: '- ca59d4a2-fa64-4440-b6fd-d50c582d663e'
      cloudState: Active
      sizeGB: 40
      privateIP: 192.168.1.10
      vpcID: 5ba91faf7a024204f7c1bd87
      subnetID: cca5a5a19e4d6e3c1846d424
      securityGroupID: c17c627923c6612f48268673
      differingFields: [billingPeriod, flavorName]
      message: 'The cloud cannot change this: spec.flavorName is DBO4A8, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year. Set the spec to the cloud''s value (this changes nothing in the cloud). For other options, run `kubectl aruba why dbaas/edited -n default`'
      details: {cause: 'The cloud cannot change this: spec.flavorName is DBO4A8, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year', advice: [{name: manual-step, action: Set the spec to the cloud's value (this changes nothing in the cloud)}, {name: manual-step, action: 'To keep the value of the spec, undo the change in the console if that is possible'}]}
      lastHandledReconcileAt: edited
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: redirected
      namespace: default
      uid: 241f2289-0406-4236-907e-7535075a7481
      creationTimestamp: '2027-01-05T17:16:14Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-ambfheqx-5e058a72-52db-4f72-9674-4bca1a54d5b8': {}, 'f:arubacloud.com/uses-itiwcyje-75baba82-2307-43f8-8ad6-0ec55f707d0a': {}, 'f:arubacloud.com/uses-kadsnnsr-b2ce2d45-3fe2-4811-983a-3c6dcc76d0ed': {}, 'f:arubacloud.com/uses-xyqdobnx-76a339d2-8079-499c-a047-a344c488bafb': {}, 'f:arubacloud.com/uses-zeydhhzp-f8e840d8-d425-4b29-afe6-0d27cf5058f0': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:autoscaling': {'f:enabled': {}, 'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:elasticIPReference': {'f:name': {}, 'f:namespace': {}}, 'f:engine': {}, 'f:flavorName': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '210'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"4ba34b8d-f653-4066-8f21-99d0c95b647e","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:16.002Z 241f2289-0406-4236-907e-7535075a7481', arubacloud.com/resource-tenant: ARU-000001 241f2289-0406-4236-907e-7535075a7481, arubacloud.com/installation: '- ca59d4a2-fa64-4440-b6fd-d50c582d663e 241f2289-0406-4236-907e-7535075a7481', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas 241f2289-0406-4236-907e-7535075a7481, arubacloud.com/resource-account: 654c2dacc8d7 241f2289-0406-4236-907e-7535075a7481, arubacloud.com/created-id: e61a441c12e0c8b2bad640fb 241f2289-0406-4236-907e-7535075a7481, arubacloud.com/reconcile-at: edited}
      labels: {arubacloud.com/uses-ambfheqx-5e058a72-52db-4f72-9674-4bca1a54d5b8: 'true', arubacloud.com/uses-kadsnnsr-b2ce2d45-3fe2-4811-983a-3c6dcc76d0ed: 'true', arubacloud.com/uses-xyqdobnx-76a339d2-8079-499c-a047-a344c488bafb: 'true', arubacloud.com/uses-zeydhhzp-f8e840d8-d425-4b29-afe6-0d27cf5058f0: 'true', arubacloud.com/owner-project: 4ba34b8d-f653-4066-8f21-99d0c95b647e, arubacloud.com/uses-itiwcyje-75baba82-2307-43f8-8ad6-0ec55f707d0a: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:15Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:16Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:16Z'}, {type: Ready, status: 'False', reason: ChangeRefused, message: 'The cloud cannot change this: spec.elasticIPReference is 23a7711a8133287637ebdcd9 (ElasticIP default/second), the cloud has e87a1613e443df789558867f. This DBaaS continues to use its current resource. Refer to the object that manages that resource, or remove the reference. For other options, run `kubectl aruba why dbaas/redirected -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:17Z'}, {type: Stalled, status: 'True', reason: ChangeRefused, message: 'The cloud cannot change this: spec.elasticIPReference is 23a7711a8133287637ebdcd9 (ElasticIP default/second), the cloud has e87a1613e443df789558867f. This DBaaS continues to use its current resource. Refer to the object that manages that resource, or remove the reference. For other options, run `kubectl aruba why dbaas/redirected -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:17Z'}, {type: ChangeRefused, status: 'True', reason: FieldsFixed, message: 'The cloud cannot change this: spec.elasticIPReference is 23a7711a8133287637ebdcd9 (ElasticIP default/second), the cloud has e87a1613e443df789558867f. This DBaaS continues to use its current resource. Refer to the object that manages that resource, or remove the reference. For other options, run `kubectl aruba why dbaas/redirected -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:17Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e61a441c12e0c8b2bad640fb
      origin: Created
      boundReferences: [elasticIPReference default/first e87a1613e443df789558867f, projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop c17c627923c6612f48268673, subnetReference default/shop cca5a5a19e4d6e3c1846d424, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: d8f33b1cfce9
      installation: '- ca59d4a2-fa64-4440-b6fd-d50c582d663e'
      cloudState: Active
      sizeGB: 40
      privateIP: 192.168.1.14
      vpcID: 5ba91faf7a024204f7c1bd87
      subnetID: cca5a5a19e4d6e3c1846d424
      securityGroupID: c17c627923c6612f48268673
      elasticIPID: e87a1613e443df789558867f
      lastHandledReconcileAt: edited
      differingFields: [elasticIPReference]
      message: 'The cloud cannot change this: spec.elasticIPReference is 23a7711a8133287637ebdcd9 (ElasticIP default/second), the cloud has e87a1613e443df789558867f. This DBaaS continues to use its current resource. Refer to the object that manages that resource, or remove the reference. For other options, run `kubectl aruba why dbaas/redirected -n default`'
      details: {cause: 'The cloud cannot change this: spec.elasticIPReference is 23a7711a8133287637ebdcd9 (ElasticIP default/second), the cloud has e87a1613e443df789558867f. This DBaaS continues to use its current resource', advice: [{name: manual-step, action: 'Refer to the object that manages that resource, or remove the reference'}, {name: manual-step, action: 'To use the other resource, create another DBaaS'}]}
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: unnoticed
      namespace: default
      uid: 41647127-ea08-498f-9d2c-07ef23ec1f10
      creationTimestamp: '2027-01-05T17:16:14Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-ambfheqx-5e058a72-52db-4f72-9674-4bca1a54d5b8': {}, 'f:arubacloud.com/uses-kadsnnsr-b2ce2d45-3fe2-4811-983a-3c6dcc76d0ed': {}, 'f:arubacloud.com/uses-zeydhhzp-f8e840d8-d425-4b29-afe6-0d27cf5058f0': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:autoscaling': {'f:enabled': {}, 'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:engine': {}, 'f:flavorName': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '203'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"4ba34b8d-f653-4066-8f21-99d0c95b647e","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:16.001Z 41647127-ea08-498f-9d2c-07ef23ec1f10', arubacloud.com/resource-tenant: ARU-000001 41647127-ea08-498f-9d2c-07ef23ec1f10, arubacloud.com/installation: '- ca59d4a2-fa64-4440-b6fd-d50c582d663e 41647127-ea08-498f-9d2c-07ef23ec1f10', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas 41647127-ea08-498f-9d2c-07ef23ec1f10, arubacloud.com/resource-account: 654c2dacc8d7 41647127-ea08-498f-9d2c-07ef23ec1f10, arubacloud.com/created-id: e6f4590b9a164106cf6a659e 41647127-ea08-498f-9d2c-07ef23ec1f10, arubacloud.com/reconcile-at: edited}
      labels: {arubacloud.com/uses-ambfheqx-5e058a72-52db-4f72-9674-4bca1a54d5b8: 'true', arubacloud.com/uses-kadsnnsr-b2ce2d45-3fe2-4811-983a-3c6dcc76d0ed: 'true', arubacloud.com/uses-zeydhhzp-f8e840d8-d425-4b29-afe6-0d27cf5058f0: 'true', arubacloud.com/owner-project: 4ba34b8d-f653-4066-8f21-99d0c95b647e}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:15Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:16Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:16Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:16Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:14Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop c17c627923c6612f48268673, subnetReference default/shop cca5a5a19e4d6e3c1846d424, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 5f2a0edb79c3
      installation: '- ca59d4a2-fa64-4440-b6fd-d50c582d663e'
      cloudState: Active
      sizeGB: 40
      privateIP: 192.168.1.12
      vpcID: 5ba91faf7a024204f7c1bd87
      subnetID: cca5a5a19e4d6e3c1846d424
      securityGroupID: c17c627923c6612f48268673
      lastHandledReconcileAt: edited
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: matching
      namespace: default
      uid: d389c236-cfed-41c5-993d-281cb80eff4f
      creationTimestamp: '2027-01-05T17:16:14Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-ambfheqx-5e058a72-52db-4f72-9674-4bca1a54d5b8': {}, 'f:arubacloud.com/uses-kadsnnsr-b2ce2d45-3fe2-4811-983a-3c6dcc76d0ed': {}, 'f:arubacloud.com/uses-zeydhhzp-f8e840d8-d425-4b29-afe6-0d27cf5058f0': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:autoscaling': {'f:enabled': {}, 'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:engine': {}, 'f:flavorName': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '206'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"4ba34b8d-f653-4066-8f21-99d0c95b647e","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:16.001Z d389c236-cfed-41c5-993d-281cb80eff4f', arubacloud.com/resource-tenant: ARU-000001 d389c236-cfed-41c5-993d-281cb80eff4f, arubacloud.com/installation: '- ca59d4a2-fa64-4440-b6fd-d50c582d663e d389c236-cfed-41c5-993d-281cb80eff4f', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas d389c236-cfed-41c5-993d-281cb80eff4f, arubacloud.com/resource-account: 654c2dacc8d7 d389c236-cfed-41c5-993d-281cb80eff4f, arubacloud.com/created-id: 19488dec4f65d4d9259f4329 d389c236-cfed-41c5-993d-281cb80eff4f, arubacloud.com/reconcile-at: edited}
      labels: {arubacloud.com/uses-ambfheqx-5e058a72-52db-4f72-9674-4bca1a54d5b8: 'true', arubacloud.com/uses-kadsnnsr-b2ce2d45-3fe2-4811-983a-3c6dcc76d0ed: 'true', arubacloud.com/uses-zeydhhzp-f8e840d8-d425-4b29-afe6-0d27cf5058f0: 'true', arubacloud.com/owner-project: 4ba34b8d-f653-4066-8f21-99d0c95b647e}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:15Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:16Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:16Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:16Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:14Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 19488dec4f65d4d9259f4329
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop c17c627923c6612f48268673, subnetReference default/shop cca5a5a19e4d6e3c1846d424, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 5f2a0edb79c3
      installation: '- ca59d4a2-fa64-4440-b6fd-d50c582d663e'
      cloudState: Active
      sizeGB: 40
      privateIP: 192.168.1.13
      vpcID: 5ba91faf7a024204f7c1bd87
      subnetID: cca5a5a19e4d6e3c1846d424
      securityGroupID: c17c627923c6612f48268673
      lastHandledReconcileAt: edited
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: first
      namespace: default
      uid: 76a339d2-8079-499c-a047-a344c488bafb
      creationTimestamp: '2027-01-05T17:16:14Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:14Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '177'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"4ba34b8d-f653-4066-8f21-99d0c95b647e","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:14.724Z 76a339d2-8079-499c-a047-a344c488bafb', arubacloud.com/resource-tenant: ARU-000001 76a339d2-8079-499c-a047-a344c488bafb, arubacloud.com/installation: '- ca59d4a2-fa64-4440-b6fd-d50c582d663e 76a339d2-8079-499c-a047-a344c488bafb', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 76a339d2-8079-499c-a047-a344c488bafb, arubacloud.com/resource-account: 654c2dacc8d7 76a339d2-8079-499c-a047-a344c488bafb, arubacloud.com/created-id: e87a1613e443df789558867f 76a339d2-8079-499c-a047-a344c488bafb, arubacloud.com/used-by: DBaaS default/redirected}
      labels: {arubacloud.com/owner-project: 4ba34b8d-f653-4066-8f21-99d0c95b647e}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [public, front-end]
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:14Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:15Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:15Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:15Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:14Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 86cae09423aa
      installation: '- ca59d4a2-fa64-4440-b6fd-d50c582d663e'
      cloudState: NotUsed
      address: 203.0.113.1
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: second
      namespace: default
      uid: 75baba82-2307-43f8-8ad6-0ec55f707d0a
      creationTimestamp: '2027-01-05T17:16:14Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:14Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '208'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"4ba34b8d-f653-4066-8f21-99d0c95b647e","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:14.725Z 75baba82-2307-43f8-8ad6-0ec55f707d0a', arubacloud.com/resource-tenant: ARU-000001 75baba82-2307-43f8-8ad6-0ec55f707d0a, arubacloud.com/installation: '- ca59d4a2-fa64-4440-b6fd-d50c582d663e 75baba82-2307-43f8-8ad6-0ec55f707d0a', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 75baba82-2307-43f8-8ad6-0ec55f707d0a, arubacloud.com/resource-account: 654c2dacc8d7 75baba82-2307-43f8-8ad6-0ec55f707d0a, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 75baba82-2307-43f8-8ad6-0ec55f707d0a, arubacloud.com/used-by: DBaaS default/redirected}
      labels: {arubacloud.com/owner-project: 4ba34b8d-f653-4066-8f21-99d0c95b647e}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [public, front-end]
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:14Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:15Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:15Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:15Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:14Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 86cae09423aa
      installation: '- ca59d4a2-fa64-4440-b6fd-d50c582d663e'
      cloudState: NotUsed
      address: 203.0.113.2
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 94b56c77-1acb-4925-90a4-0320109b7b19
      creationTimestamp: '2027-01-05T17:16:13Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: ca59d4a2-fa64-4440-b6fd-d50c582d663e
      creationTimestamp: '2027-01-05T17:16:13Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 2bf75228-f78b-494d-9194-c0ebd270cbb1
      creationTimestamp: '2027-01-05T17:16:13Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 4ba34b8d-f653-4066-8f21-99d0c95b647e
      creationTimestamp: '2027-01-05T17:16:14Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:14Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:14Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '111'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:16:14.527Z 4ba34b8d-f653-4066-8f21-99d0c95b647e', arubacloud.com/resource-tenant: ARU-000001 4ba34b8d-f653-4066-8f21-99d0c95b647e, arubacloud.com/installation: '- ca59d4a2-fa64-4440-b6fd-d50c582d663e 4ba34b8d-f653-4066-8f21-99d0c95b647e', arubacloud.com/resource-path: /projects 4ba34b8d-f653-4066-8f21-99d0c95b647e, arubacloud.com/resource-account: 654c2dacc8d7 4ba34b8d-f653-4066-8f21-99d0c95b647e, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 4ba34b8d-f653-4066-8f21-99d0c95b647e}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:14Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:14Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:14Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:14Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- ca59d4a2-fa64-4440-b6fd-d50c582d663e'
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: shop
      namespace: default
      uid: 5e058a72-52db-4f72-9674-4bca1a54d5b8
      creationTimestamp: '2027-01-05T17:16:14Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:14Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-kwvzsszu-4ba34b8d-f653-4066-8f21-99d0c95b647e': {}}}}}]
      resourceVersion: '145'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"f8e840d8-d425-4b29-afe6-0d27cf5058f0","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:15.314Z 5e058a72-52db-4f72-9674-4bca1a54d5b8', arubacloud.com/resource-tenant: ARU-000001 5e058a72-52db-4f72-9674-4bca1a54d5b8, arubacloud.com/installation: '- ca59d4a2-fa64-4440-b6fd-d50c582d663e 5e058a72-52db-4f72-9674-4bca1a54d5b8', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/securityGroups 5e058a72-52db-4f72-9674-4bca1a54d5b8, arubacloud.com/resource-account: 654c2dacc8d7 5e058a72-52db-4f72-9674-4bca1a54d5b8, arubacloud.com/created-id: c17c627923c6612f48268673 5e058a72-52db-4f72-9674-4bca1a54d5b8}
      labels: {arubacloud.com/uses-kwvzsszu-4ba34b8d-f653-4066-8f21-99d0c95b647e: 'true', arubacloud.com/owner-vpc: f8e840d8-d425-4b29-afe6-0d27cf5058f0}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [firewall, front-end]
      vpcReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:15Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:15Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:15Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:15Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:14Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5ba91faf7a024204f7c1bd87
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 69d10899f193
      installation: '- ca59d4a2-fa64-4440-b6fd-d50c582d663e'
      cloudState: Active
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop
      namespace: default
      uid: b2ce2d45-3fe2-4811-983a-3c6dcc76d0ed
      creationTimestamp: '2027-01-05T17:16:14Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:14Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:enabled': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-kwvzsszu-4ba34b8d-f653-4066-8f21-99d0c95b647e': {}}}}}]
      resourceVersion: '146'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"f8e840d8-d425-4b29-afe6-0d27cf5058f0","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:15.314Z b2ce2d45-3fe2-4811-983a-3c6dcc76d0ed', arubacloud.com/resource-tenant: ARU-000001 b2ce2d45-3fe2-4811-983a-3c6dcc76d0ed, arubacloud.com/installation: '- ca59d4a2-fa64-4440-b6fd-d50c582d663e b2ce2d45-3fe2-4811-983a-3c6dcc76d0ed', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/subnets b2ce2d45-3fe2-4811-983a-3c6dcc76d0ed, arubacloud.com/resource-account: 654c2dacc8d7 b2ce2d45-3fe2-4811-983a-3c6dcc76d0ed, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 b2ce2d45-3fe2-4811-983a-3c6dcc76d0ed}
      labels: {arubacloud.com/uses-kwvzsszu-4ba34b8d-f653-4066-8f21-99d0c95b647e: 'true', arubacloud.com/owner-vpc: f8e840d8-d425-4b29-afe6-0d27cf5058f0}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:15Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:15Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:15Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:15Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:14Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5ba91faf7a024204f7c1bd87
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 4d32624feaf4
      installation: '- ca59d4a2-fa64-4440-b6fd-d50c582d663e'
      cloudState: Active
      cidr: 192.168.1.0/24
      gateway: 192.168.1.1
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop
      namespace: default
      uid: f8e840d8-d425-4b29-afe6-0d27cf5058f0
      creationTimestamp: '2027-01-05T17:16:14Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:14Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '132'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"4ba34b8d-f653-4066-8f21-99d0c95b647e","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:14.724Z f8e840d8-d425-4b29-afe6-0d27cf5058f0', arubacloud.com/resource-tenant: ARU-000001 f8e840d8-d425-4b29-afe6-0d27cf5058f0, arubacloud.com/installation: '- ca59d4a2-fa64-4440-b6fd-d50c582d663e f8e840d8-d425-4b29-afe6-0d27cf5058f0', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs f8e840d8-d425-4b29-afe6-0d27cf5058f0, arubacloud.com/resource-account: 654c2dacc8d7 f8e840d8-d425-4b29-afe6-0d27cf5058f0, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 f8e840d8-d425-4b29-afe6-0d27cf5058f0}
      labels: {arubacloud.com/owner-project: 4ba34b8d-f653-4066-8f21-99d0c95b647e}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [network, backbone]
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:14Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:15Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:15Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:15Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:14Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 1d9ff83e2e44
      installation: '- ca59d4a2-fa64-4440-b6fd-d50c582d663e'
      cloudState: Active
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:16:14.529735+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-rrsh2gnossa4vg6h
    state: Active
    since: 2027-01-05 17:16:14.529759+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:14.529758+00:00
    disabled_for: []
    revision: 1
  - kind: VPC
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:14.730448+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-qg5ezoprxvgzcyfc
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:15.130471+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:14.730470+00:00
    disabled_for: []
    revision: 1
    links:
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
      b4862b21fb97d43588561712: {$resource: b4862b21fb97d43588561712}
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
      19488dec4f65d4d9259f4329: {$resource: 19488dec4f65d4d9259f4329}
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: first
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:14.730732+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - public
    - front-end
    - k8s-47hjfbkc5nnuwjlh
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:16:16.013536+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:16:15.030741+00:00
    disabled_for: []
    revision: 1
    links:
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
  - kind: ElasticIP
    id: 23a7711a8133287637ebdcd9
    name: second
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:14.734765+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Hour}
    tags:
    - public
    - front-end
    - k8s-hsksefu6dblqiq7u
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:16:15.034788+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:14.734787+00:00
    disabled_for: []
    revision: 1
  - kind: SecurityGroup
    id: c17c627923c6612f48268673
    name: shop
    parent:
      $resource: 5ba91faf7a024204f7c1bd87
    owner: aruba-local
    created: 2027-01-05 17:16:15.316819+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-2cudkooxq3qdd542
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:15.716846+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:15.316844+00:00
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
      $resource: 5ba91faf7a024204f7c1bd87
    owner: aruba-local
    created: 2027-01-05 17:16:15.317397+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-ycoo3lw5lndmpjxg
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:15.717411+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:15.317410+00:00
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
    name: edited
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:16.006056+00:00
    properties:
      dataCenter: ITBG-1
      privateIpAddress: 192.168.1.10
      storage: {sizeGb: 40}
      billingPlan: {billingPeriod: Year}
      autoscaling: {status: Enabled, availableSpace: 2, stepSize: 5, ruleId: null}
      engine: {id: mysql-8.0, type: mysql, name: mysql, version: '8.0'}
      flavor: {name: DBO8A16}
    tags:
    - database
    - k8s-b4u7ffj72asu4mzu
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:16.806110+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:16.006108+00:00
    disabled_for: []
    revision: 1
    links:
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
    hidden:
      network: {vpc: {$resource: 5ba91faf7a024204f7c1bd87}, subnet: {$resource: cca5a5a19e4d6e3c1846d424}, securityGroup: {$resource: c17c627923c6612f48268673}}
      ready: 2027-01-05 17:16:16.806110+00:00
  - kind: DBaaS
    id: b4862b21fb97d43588561712
    name: resized
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:16.006728+00:00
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
    - k8s-uzg4hidpc4pmviae
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:16.806769+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:16.006767+00:00
    disabled_for: []
    revision: 1
    links:
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
    hidden:
      network: {vpc: {$resource: 5ba91faf7a024204f7c1bd87}, subnet: {$resource: cca5a5a19e4d6e3c1846d424}, securityGroup: {$resource: c17c627923c6612f48268673}}
      ready: 2027-01-05 17:16:16.806769+00:00
  - kind: DBaaS
    id: e6f4590b9a164106cf6a659e
    name: unnoticed
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:16.007766+00:00
    properties:
      dataCenter: ITBG-1
      privateIpAddress: 192.168.1.12
      storage: {sizeGb: 40}
      billingPlan: {billingPeriod: Hour}
      autoscaling: {status: Enabled, availableSpace: 2, stepSize: 5, ruleId: null}
      engine: {id: mysql-8.0, type: mysql, name: mysql, version: '8.0'}
      flavor: {name: DBO2A4, category: General Purpose, cpu: 2, ram: 4}
    tags:
    - database
    - k8s-fwg36m6dgp7pi2jz
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:16.807803+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:16.007802+00:00
    disabled_for: []
    revision: 1
    links:
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
    hidden:
      network: {vpc: {$resource: 5ba91faf7a024204f7c1bd87}, subnet: {$resource: cca5a5a19e4d6e3c1846d424}, securityGroup: {$resource: c17c627923c6612f48268673}}
      ready: 2027-01-05 17:16:16.807803+00:00
  - kind: DBaaS
    id: 19488dec4f65d4d9259f4329
    name: matching
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:16.012484+00:00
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
    - k8s-w7akmip5cqkiohb2
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:16.812535+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:16.012534+00:00
    disabled_for: []
    revision: 1
    links:
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
    hidden:
      network: {vpc: {$resource: 5ba91faf7a024204f7c1bd87}, subnet: {$resource: cca5a5a19e4d6e3c1846d424}, securityGroup: {$resource: c17c627923c6612f48268673}}
      ready: 2027-01-05 17:16:16.812535+00:00
  - kind: DBaaS
    id: e61a441c12e0c8b2bad640fb
    name: redirected
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:16.013512+00:00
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
    - k8s-kvc4p2lwba5plqrp
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:16.813550+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:16.013548+00:00
    disabled_for: []
    revision: 1
    links:
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
    hidden:
      network: {vpc: {$resource: 5ba91faf7a024204f7c1bd87}, subnet: {$resource: cca5a5a19e4d6e3c1846d424}, securityGroup: {$resource: c17c627923c6612f48268673}, elasticIp: {$resource: e87a1613e443df789558867f}}
      ready: 2027-01-05 17:16:16.813550+00:00
  settled: []
