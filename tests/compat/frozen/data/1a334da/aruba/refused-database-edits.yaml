# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:17:00.718981+00:00
objects:
  dbaases.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: resized
      namespace: default
      uid: 116c9b4c-8db5-4a91-aa94-80452f27299e
      creationTimestamp: '2027-01-05T17:16:56Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-qtwufmch-8f4967b3-c6cb-48c3-aca9-3cfc21928f6c': {}, 'f:arubacloud.com/uses-rsnruqtq-571ae412-65bc-4003-b3fa-32674541a9e6': {}, 'f:arubacloud.com/uses-sibbhmcq-2a658988-b93b-44a4-aaa3-35258c2c47cb': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:autoscaling': {'f:enabled': {}, 'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:engine': {}, 'f:flavorName': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}]
      resourceVersion: '206'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"c22128f7-8cec-4515-b996-b3fd5b3d6c33","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:57.633Z 116c9b4c-8db5-4a91-aa94-80452f27299e', arubacloud.com/resource-tenant: ARU-000001 116c9b4c-8db5-4a91-aa94-80452f27299e, arubacloud.com/installation: '- 9e6d66b3-6b7d-4419-b97e-890440513d0b 116c9b4c-8db5-4a91-aa94-80452f27299e', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas 116c9b4c-8db5-4a91-aa94-80452f27299e, arubacloud.com/resource-account: 654c2dacc8d7 116c9b4c-8db5-4a91-aa94-80452f27299e, arubacloud.com/created-id: e8e5216afcbd04c340212ef7 116c9b4c-8db5-4a91-aa94-80452f27299e, arubacloud.com/reconcile-at: edited}
      labels: {arubacloud.com/uses-qtwufmch-8f4967b3-c6cb-48c3-aca9-3cfc21928f6c: 'true', arubacloud.com/uses-rsnruqtq-571ae412-65bc-4003-b3fa-32674541a9e6: 'true', arubacloud.com/uses-sibbhmcq-2a658988-b93b-44a4-aaa3-35258c2c47cb: 'true', arubacloud.com/owner-project: c22128f7-8cec-4515-b996-b3fd5b3d6c33}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:57Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:58Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:58Z'}, {type: Ready, status: 'False', reason: ChangeRefused, message: 'The cloud cannot change this: spec.flavorName is DBO2A4, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year. Set the spec to the cloud''s value (this changes nothing in the cloud), or change it back in the console if that is possible', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:58Z'}, {type: Stalled, status: 'True', reason: ChangeRefused, message: 'The cloud cannot change this: spec.flavorName is DBO2A4, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year. Set the spec to the cloud''s value (this changes nothing in the cloud), or change it back in the console if that is possible', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:58Z'}, {type: ChangeRefused, status: 'True', reason: FieldsFixed, message: 'The cloud cannot change this: spec.flavorName is DBO2A4, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year. Set the spec to the cloud''s value (this changes nothing in the cloud), or change it back in the console if that is possible', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:58Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e8e5216afcbd04c340212ef7
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop cca5a5a19e4d6e3c1846d424, subnetReference default/shop c17c627923c6612f48268673, vpcReference default/shop e87a1613e443df789558867f]
      appliedSpec: 5b96b297345e
      installation: '- 9e6d66b3-6b7d-4419-b97e-890440513d0b'
      cloudState: Active
      sizeGB: 40
      privateIP: 192.168.1.10
      vpcID: e87a1613e443df789558867f
      subnetID: c17c627923c6612f48268673
      securityGroupID: cca5a5a19e4d6e3c1846d424
      differingFields: [billingPeriod, flavorName]
      message: 'The cloud cannot change this: spec.flavorName is DBO2A4, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year. Set the spec to the cloud''s value (this changes nothing in the cloud), or change it back in the console if that is possible'
      lastHandledReconcileAt: edited
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: edited
      namespace: default
      uid: 9e1968d3-8927-412e-9063-d52fd5c25354
      creationTimestamp: '2027-01-05T17:16:56Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-qtwufmch-8f4967b3-c6cb-48c3-aca9-3cfc21928f6c': {}, 'f:arubacloud.com/uses-rsnruqtq-571ae412-65bc-4003-b3fa-32674541a9e6': {}, 'f:arubacloud.com/uses-sibbhmcq-2a658988-b93b-44a4-aaa3-35258c2c47cb': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:autoscaling': {'f:enabled': {}, 'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:engine': {}, 'f:flavorName': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}]
      resourceVersion: '208'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"c22128f7-8cec-4515-b996-b3fd5b3d6c33","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:57.634Z 9e1968d3-8927-412e-9063-d52fd5c25354', arubacloud.com/resource-tenant: ARU-000001 9e1968d3-8927-412e-9063-d52fd5c25354, arubacloud.com/installation: '- 9e6d66b3-6b7d-4419-b97e-890440513d0b 9e1968d3-8927-412e-9063-d52fd5c25354', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas 9e1968d3-8927-412e-9063-d52fd5c25354, arubacloud.com/resource-account: 654c2dacc8d7 9e1968d3-8927-412e-9063-d52fd5c25354, arubacloud.com/created-id: b4862b21fb97d43588561712 9e1968d3-8927-412e-9063-d52fd5c25354, arubacloud.com/reconcile-at: edited}
      labels: {arubacloud.com/uses-qtwufmch-8f4967b3-c6cb-48c3-aca9-3cfc21928f6c: 'true', arubacloud.com/uses-rsnruqtq-571ae412-65bc-4003-b3fa-32674541a9e6: 'true', arubacloud.com/uses-sibbhmcq-2a658988-b93b-44a4-aaa3-35258c2c47cb: 'true', arubacloud.com/owner-project: c22128f7-8cec-4515-b996-b3fd5b3d6c33}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:57Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:58Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:58Z'}, {type: Ready, status: 'False', reason: ChangeRefused, message: 'The cloud cannot change this: spec.flavorName is DBO4A8, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year. Set the spec to the cloud''s value (this changes nothing in the cloud), or change it back in the console if that is possible', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:58Z'}, {type: Stalled, status: 'True', reason: ChangeRefused, message: 'The cloud cannot change this: spec.flavorName is DBO4A8, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year. Set the spec to the cloud''s value (this changes nothing in the cloud), or change it back in the console if that is possible', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:58Z'}, {type: ChangeRefused, status: 'True', reason: FieldsFixed, message: 'The cloud cannot change this: spec.flavorName is DBO4A8, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year. Set the spec to the cloud''s value (this changes nothing in the cloud), or change it back in the console if that is possible', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:58Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: b4862b21fb97d43588561712
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop cca5a5a19e4d6e3c1846d424, subnetReference default/shop c17c627923c6612f48268673, vpcReference default/shop e87a1613e443df789558867f]
      appliedSpec: 5290a23a2095
      installation: '- 9e6d66b3-6b7d-4419-b97e-890440513d0b'
      cloudState: Active
      sizeGB: 40
      privateIP: 192.168.1.11
      vpcID: e87a1613e443df789558867f
      subnetID: c17c627923c6612f48268673
      securityGroupID: cca5a5a19e4d6e3c1846d424
      differingFields: [billingPeriod, flavorName]
      message: 'The cloud cannot change this: spec.flavorName is DBO4A8, the cloud has DBO8A16; spec.billingPeriod is Hour, the cloud has Year. Set the spec to the cloud''s value (this changes nothing in the cloud), or change it back in the console if that is possible'
      lastHandledReconcileAt: edited
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: redirected
      namespace: default
      uid: 2d049e8b-9394-48ff-9a2b-7c3078ffd908
      creationTimestamp: '2027-01-05T17:16:56Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-erdvwtiu-c5fe5039-99bd-4539-8a88-73beef6e2cde': {}, 'f:arubacloud.com/uses-qtwufmch-8f4967b3-c6cb-48c3-aca9-3cfc21928f6c': {}, 'f:arubacloud.com/uses-rsnruqtq-571ae412-65bc-4003-b3fa-32674541a9e6': {}, 'f:arubacloud.com/uses-sibbhmcq-2a658988-b93b-44a4-aaa3-35258c2c47cb': {}, 'f:arubacloud.com/uses-wiqufapf-790758e0-f070-4a7b-8bdd-7530ccec8341': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:autoscaling': {'f:enabled': {}, 'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:elasticIPReference': {'f:name': {}, 'f:namespace': {}}, 'f:engine': {}, 'f:flavorName': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}]
      resourceVersion: '211'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"c22128f7-8cec-4515-b996-b3fd5b3d6c33","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:57.641Z 2d049e8b-9394-48ff-9a2b-7c3078ffd908', arubacloud.com/resource-tenant: ARU-000001 2d049e8b-9394-48ff-9a2b-7c3078ffd908, arubacloud.com/installation: '- 9e6d66b3-6b7d-4419-b97e-890440513d0b 2d049e8b-9394-48ff-9a2b-7c3078ffd908', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas 2d049e8b-9394-48ff-9a2b-7c3078ffd908, arubacloud.com/resource-account: 654c2dacc8d7 2d049e8b-9394-48ff-9a2b-7c3078ffd908, arubacloud.com/created-id: e61a441c12e0c8b2bad640fb 2d049e8b-9394-48ff-9a2b-7c3078ffd908, arubacloud.com/reconcile-at: edited}
      labels: {arubacloud.com/uses-erdvwtiu-c5fe5039-99bd-4539-8a88-73beef6e2cde: 'true', arubacloud.com/uses-qtwufmch-8f4967b3-c6cb-48c3-aca9-3cfc21928f6c: 'true', arubacloud.com/uses-rsnruqtq-571ae412-65bc-4003-b3fa-32674541a9e6: 'true', arubacloud.com/uses-sibbhmcq-2a658988-b93b-44a4-aaa3-35258c2c47cb: 'true', arubacloud.com/owner-project: c22128f7-8cec-4515-b996-b3fd5b3d6c33, arubacloud.com/uses-wiqufapf-790758e0-f070-4a7b-8bdd-7530ccec8341: 'true'}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:57Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:58Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:58Z'}, {type: Ready, status: 'False', reason: ChangeRefused, message: 'The cloud cannot change this: spec.elasticIPReference is 23a7711a8133287637ebdcd9 (ElasticIP default/second), the cloud has 5ba91faf7a024204f7c1bd87. This DBaaS continues to use its current resource. Refer to the object that manages that resource, or remove the reference. To use the other resource, create another DBaaS', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:59Z'}, {type: Stalled, status: 'True', reason: ChangeRefused, message: 'The cloud cannot change this: spec.elasticIPReference is 23a7711a8133287637ebdcd9 (ElasticIP default/second), the cloud has 5ba91faf7a024204f7c1bd87. This DBaaS continues to use its current resource. Refer to the object that manages that resource, or remove the reference. To use the other resource, create another DBaaS', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:59Z'}, {type: ChangeRefused, status: 'True', reason: FieldsFixed, message: 'The cloud cannot change this: spec.elasticIPReference is 23a7711a8133287637ebdcd9 (ElasticIP default/second), the cloud has 5ba91faf7a024204f7c1bd87. This DBaaS continues to use its current resource. Refer to the object that manages that resource, or remove the reference. To use the other resource, create another DBaaS', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:59Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e61a441c12e0c8b2bad640fb
      origin: Created
      boundReferences: [elasticIPReference default/first 5ba91faf7a024204f7c1bd87, projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop cca5a5a19e4d6e3c1846d424, subnetReference default/shop c17c627923c6612f48268673, vpcReference default/shop e87a1613e443df789558867f]
      appliedSpec: bbccf02fe263
      installation: '- 9e6d66b3-6b7d-4419-b97e-890440513d0b'
      cloudState: Active
      sizeGB: 40
      privateIP: 192.168.1.14
      vpcID: e87a1613e443df789558867f
      subnetID: c17c627923c6612f48268673
      securityGroupID: cca5a5a19e4d6e3c1846d424
      elasticIPID: 5ba91faf7a024204f7c1bd87
      lastHandledReconcileAt: edited
      differingFields: [elasticIPReference]
      message: 'The cloud cannot change this: spec.elasticIPReference is 23a7711a8133287637ebdcd9 (ElasticIP default/second), the cloud has 5ba91faf7a024204f7c1bd87. This DBaaS continues to use its current resource. Refer to the object that manages that resource, or remove the reference. To use the other resource, create another DBaaS'
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: unnoticed
      namespace: default
      uid: 1ca4a917-4b66-4b98-9cec-06c9f1e3300b
      creationTimestamp: '2027-01-05T17:16:56Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-qtwufmch-8f4967b3-c6cb-48c3-aca9-3cfc21928f6c': {}, 'f:arubacloud.com/uses-rsnruqtq-571ae412-65bc-4003-b3fa-32674541a9e6': {}, 'f:arubacloud.com/uses-sibbhmcq-2a658988-b93b-44a4-aaa3-35258c2c47cb': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:autoscaling': {'f:enabled': {}, 'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:engine': {}, 'f:flavorName': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}]
      resourceVersion: '203'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"c22128f7-8cec-4515-b996-b3fd5b3d6c33","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:57.635Z 1ca4a917-4b66-4b98-9cec-06c9f1e3300b', arubacloud.com/resource-tenant: ARU-000001 1ca4a917-4b66-4b98-9cec-06c9f1e3300b, arubacloud.com/installation: '- 9e6d66b3-6b7d-4419-b97e-890440513d0b 1ca4a917-4b66-4b98-9cec-06c9f1e3300b', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas 1ca4a917-4b66-4b98-9cec-06c9f1e3300b, arubacloud.com/resource-account: 654c2dacc8d7 1ca4a917-4b66-4b98-9cec-06c9f1e3300b, arubacloud.com/created-id: 19488dec4f65d4d9259f4329 1ca4a917-4b66-4b98-9cec-06c9f1e3300b, arubacloud.com/reconcile-at: edited}
      labels: {arubacloud.com/uses-qtwufmch-8f4967b3-c6cb-48c3-aca9-3cfc21928f6c: 'true', arubacloud.com/uses-rsnruqtq-571ae412-65bc-4003-b3fa-32674541a9e6: 'true', arubacloud.com/uses-sibbhmcq-2a658988-b93b-44a4-aaa3-35258c2c47cb: 'true', arubacloud.com/owner-project: c22128f7-8cec-4515-b996-b3fd5b3d6c33}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:57Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:58Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:58Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:58Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 19488dec4f65d4d9259f4329
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop cca5a5a19e4d6e3c1846d424, subnetReference default/shop c17c627923c6612f48268673, vpcReference default/shop e87a1613e443df789558867f]
      appliedSpec: 5b96b297345e
      installation: '- 9e6d66b3-6b7d-4419-b97e-890440513d0b'
      cloudState: Active
      sizeGB: 40
      privateIP: 192.168.1.13
      vpcID: e87a1613e443df789558867f
      subnetID: c17c627923c6612f48268673
      securityGroupID: cca5a5a19e4d6e3c1846d424
      lastHandledReconcileAt: edited
  - apiVersion: arubacloud.com/v1alpha1
    kind: DBaaS
    metadata:
      name: matching
      namespace: default
      uid: 2ff768de-1199-4ba4-a4b6-78e10ebd307e
      creationTimestamp: '2027-01-05T17:16:56Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-dbaases.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-qtwufmch-8f4967b3-c6cb-48c3-aca9-3cfc21928f6c': {}, 'f:arubacloud.com/uses-rsnruqtq-571ae412-65bc-4003-b3fa-32674541a9e6': {}, 'f:arubacloud.com/uses-sibbhmcq-2a658988-b93b-44a4-aaa3-35258c2c47cb': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:autoscaling': {'f:enabled': {}, 'f:freeGB': {}, 'f:stepGB': {}}, 'f:billingPeriod': {}, 'f:engine': {}, 'f:flavorName': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:sizeGB': {}, 'f:subnetReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}]
      resourceVersion: '205'
      finalizers: [metacontroller.io/compositecontroller-dbaases.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"c22128f7-8cec-4515-b996-b3fd5b3d6c33","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:57.634Z 2ff768de-1199-4ba4-a4b6-78e10ebd307e', arubacloud.com/resource-tenant: ARU-000001 2ff768de-1199-4ba4-a4b6-78e10ebd307e, arubacloud.com/installation: '- 9e6d66b3-6b7d-4419-b97e-890440513d0b 2ff768de-1199-4ba4-a4b6-78e10ebd307e', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Database/dbaas 2ff768de-1199-4ba4-a4b6-78e10ebd307e, arubacloud.com/resource-account: 654c2dacc8d7 2ff768de-1199-4ba4-a4b6-78e10ebd307e, arubacloud.com/created-id: e6f4590b9a164106cf6a659e 2ff768de-1199-4ba4-a4b6-78e10ebd307e, arubacloud.com/reconcile-at: edited}
      labels: {arubacloud.com/uses-qtwufmch-8f4967b3-c6cb-48c3-aca9-3cfc21928f6c: 'true', arubacloud.com/uses-rsnruqtq-571ae412-65bc-4003-b3fa-32674541a9e6: 'true', arubacloud.com/uses-sibbhmcq-2a658988-b93b-44a4-aaa3-35258c2c47cb: 'true', arubacloud.com/owner-project: c22128f7-8cec-4515-b996-b3fd5b3d6c33}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:57Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:58Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:58Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:58Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop cca5a5a19e4d6e3c1846d424, subnetReference default/shop c17c627923c6612f48268673, vpcReference default/shop e87a1613e443df789558867f]
      appliedSpec: 5b96b297345e
      installation: '- 9e6d66b3-6b7d-4419-b97e-890440513d0b'
      cloudState: Active
      sizeGB: 40
      privateIP: 192.168.1.12
      vpcID: e87a1613e443df789558867f
      subnetID: c17c627923c6612f48268673
      securityGroupID: cca5a5a19e4d6e3c1846d424
      lastHandledReconcileAt: edited
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: first
      namespace: default
      uid: c5fe5039-99bd-4539-8a88-73beef6e2cde
      creationTimestamp: '2027-01-05T17:16:56Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '202'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"c22128f7-8cec-4515-b996-b3fd5b3d6c33","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:56.387Z c5fe5039-99bd-4539-8a88-73beef6e2cde', arubacloud.com/resource-tenant: ARU-000001 c5fe5039-99bd-4539-8a88-73beef6e2cde, arubacloud.com/installation: '- 9e6d66b3-6b7d-4419-b97e-890440513d0b c5fe5039-99bd-4539-8a88-73beef6e2cde', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps c5fe5039-99bd-4539-8a88-73beef6e2cde, arubacloud.com/resource-account: 654c2dacc8d7 c5fe5039-99bd-4539-8a88-73beef6e2cde, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 c5fe5039-99bd-4539-8a88-73beef6e2cde, arubacloud.com/used-by: DBaaS default/redirected}
      labels: {arubacloud.com/owner-project: c22128f7-8cec-4515-b996-b3fd5b3d6c33}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [public, front-end]
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 86cae09423aa
      installation: '- 9e6d66b3-6b7d-4419-b97e-890440513d0b'
      cloudState: Used
      address: 203.0.113.1
      usedBy: default/redirected
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: second
      namespace: default
      uid: 790758e0-f070-4a7b-8bdd-7530ccec8341
      creationTimestamp: '2027-01-05T17:16:56Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '209'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"c22128f7-8cec-4515-b996-b3fd5b3d6c33","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:56.390Z 790758e0-f070-4a7b-8bdd-7530ccec8341', arubacloud.com/resource-tenant: ARU-000001 790758e0-f070-4a7b-8bdd-7530ccec8341, arubacloud.com/installation: '- 9e6d66b3-6b7d-4419-b97e-890440513d0b 790758e0-f070-4a7b-8bdd-7530ccec8341', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 790758e0-f070-4a7b-8bdd-7530ccec8341, arubacloud.com/resource-account: 654c2dacc8d7 790758e0-f070-4a7b-8bdd-7530ccec8341, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 790758e0-f070-4a7b-8bdd-7530ccec8341, arubacloud.com/used-by: DBaaS default/redirected}
      labels: {arubacloud.com/owner-project: c22128f7-8cec-4515-b996-b3fd5b3d6c33}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [public, front-end]
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 86cae09423aa
      installation: '- 9e6d66b3-6b7d-4419-b97e-890440513d0b'
      cloudState: NotUsed
      address: 203.0.113.2
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 2a4da4b7-00e3-49b9-b956-510ac0ad70c6
      creationTimestamp: '2027-01-05T17:16:54Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 9e6d66b3-6b7d-4419-b97e-890440513d0b
      creationTimestamp: '2027-01-05T17:16:54Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 4e39b558-e9bb-4ef8-bcd9-93768a5fc624
      creationTimestamp: '2027-01-05T17:16:54Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: c22128f7-8cec-4515-b996-b3fd5b3d6c33
      creationTimestamp: '2027-01-05T17:16:56Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '111'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:16:56.182Z c22128f7-8cec-4515-b996-b3fd5b3d6c33', arubacloud.com/resource-tenant: ARU-000001 c22128f7-8cec-4515-b996-b3fd5b3d6c33, arubacloud.com/installation: '- 9e6d66b3-6b7d-4419-b97e-890440513d0b c22128f7-8cec-4515-b996-b3fd5b3d6c33', arubacloud.com/resource-path: /projects c22128f7-8cec-4515-b996-b3fd5b3d6c33, arubacloud.com/resource-account: 654c2dacc8d7 c22128f7-8cec-4515-b996-b3fd5b3d6c33, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 c22128f7-8cec-4515-b996-b3fd5b3d6c33}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 9e6d66b3-6b7d-4419-b97e-890440513d0b'
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: shop
      namespace: default
      uid: 2a658988-b93b-44a4-aaa3-35258c2c47cb
      creationTimestamp: '2027-01-05T17:16:56Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:57Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-jmudatgs-c22128f7-8cec-4515-b996-b3fd5b3d6c33': {}}}}}]
      resourceVersion: '146'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"8f4967b3-c6cb-48c3-aca9-3cfc21928f6c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:57.016Z 2a658988-b93b-44a4-aaa3-35258c2c47cb', arubacloud.com/resource-tenant: ARU-000001 2a658988-b93b-44a4-aaa3-35258c2c47cb, arubacloud.com/installation: '- 9e6d66b3-6b7d-4419-b97e-890440513d0b 2a658988-b93b-44a4-aaa3-35258c2c47cb', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e87a1613e443df789558867f/securityGroups 2a658988-b93b-44a4-aaa3-35258c2c47cb, arubacloud.com/resource-account: 654c2dacc8d7 2a658988-b93b-44a4-aaa3-35258c2c47cb, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 2a658988-b93b-44a4-aaa3-35258c2c47cb}
      labels: {arubacloud.com/uses-jmudatgs-c22128f7-8cec-4515-b996-b3fd5b3d6c33: 'true', arubacloud.com/owner-vpc: 8f4967b3-c6cb-48c3-aca9-3cfc21928f6c}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [firewall, front-end]
      vpcReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:57Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:57Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:57Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e87a1613e443df789558867f
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop e87a1613e443df789558867f]
      appliedSpec: 69d10899f193
      installation: '- 9e6d66b3-6b7d-4419-b97e-890440513d0b'
      cloudState: Active
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop
      namespace: default
      uid: 571ae412-65bc-4003-b3fa-32674541a9e6
      creationTimestamp: '2027-01-05T17:16:56Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:enabled': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:57Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-jmudatgs-c22128f7-8cec-4515-b996-b3fd5b3d6c33': {}}}}}]
      resourceVersion: '145'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"8f4967b3-c6cb-48c3-aca9-3cfc21928f6c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:57.016Z 571ae412-65bc-4003-b3fa-32674541a9e6', arubacloud.com/resource-tenant: ARU-000001 571ae412-65bc-4003-b3fa-32674541a9e6, arubacloud.com/installation: '- 9e6d66b3-6b7d-4419-b97e-890440513d0b 571ae412-65bc-4003-b3fa-32674541a9e6', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e87a1613e443df789558867f/subnets 571ae412-65bc-4003-b3fa-32674541a9e6, arubacloud.com/resource-account: 654c2dacc8d7 571ae412-65bc-4003-b3fa-32674541a9e6, arubacloud.com/created-id: c17c627923c6612f48268673 571ae412-65bc-4003-b3fa-32674541a9e6}
      labels: {arubacloud.com/uses-jmudatgs-c22128f7-8cec-4515-b996-b3fd5b3d6c33: 'true', arubacloud.com/owner-vpc: 8f4967b3-c6cb-48c3-aca9-3cfc21928f6c}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:57Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:57Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:57Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e87a1613e443df789558867f
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop e87a1613e443df789558867f]
      appliedSpec: 4d32624feaf4
      installation: '- 9e6d66b3-6b7d-4419-b97e-890440513d0b'
      cloudState: Active
      cidr: 192.168.1.0/24
      gateway: 192.168.1.1
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop
      namespace: default
      uid: 8f4967b3-c6cb-48c3-aca9-3cfc21928f6c
      creationTimestamp: '2027-01-05T17:16:56Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '131'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"c22128f7-8cec-4515-b996-b3fd5b3d6c33","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:56.391Z 8f4967b3-c6cb-48c3-aca9-3cfc21928f6c', arubacloud.com/resource-tenant: ARU-000001 8f4967b3-c6cb-48c3-aca9-3cfc21928f6c, arubacloud.com/installation: '- 9e6d66b3-6b7d-4419-b97e-890440513d0b 8f4967b3-c6cb-48c3-aca9-3cfc21928f6c', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs 8f4967b3-c6cb-48c3-aca9-3cfc21928f6c, arubacloud.com/resource-account: 654c2dacc8d7 8f4967b3-c6cb-48c3-aca9-3cfc21928f6c, arubacloud.com/created-id: e87a1613e443df789558867f 8f4967b3-c6cb-48c3-aca9-3cfc21928f6c}
      labels: {arubacloud.com/owner-project: c22128f7-8cec-4515-b996-b3fd5b3d6c33}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [network, backbone]
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 1d9ff83e2e44
      installation: '- 9e6d66b3-6b7d-4419-b97e-890440513d0b'
      cloudState: Active
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:16:56.194540+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-ep3jnuzuv7lgaoi7
    state: Active
    since: 2027-01-05 17:16:56.194573+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:56.194571+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: first
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:56.399595+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - public
    - front-end
    - k8s-xl5tol6mppzlbup3
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:16:57.666803+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:16:56.699626+00:00
    disabled_for: []
    revision: 1
    links:
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
  - kind: VPC
    id: e87a1613e443df789558867f
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:56.405894+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-cbqx4lq7r3wg733b
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:56.805930+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:56.405928+00:00
    disabled_for: []
    revision: 1
    links:
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
      b4862b21fb97d43588561712: {$resource: b4862b21fb97d43588561712}
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
      19488dec4f65d4d9259f4329: {$resource: 19488dec4f65d4d9259f4329}
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
  - kind: ElasticIP
    id: 23a7711a8133287637ebdcd9
    name: second
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:56.414111+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Hour}
    tags:
    - public
    - front-end
    - k8s-gaekzfstql4yo7cz
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:16:56.714138+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:56.414136+00:00
    disabled_for: []
    revision: 1
  - kind: Subnet
    id: c17c627923c6612f48268673
    name: shop
    parent:
      $resource: e87a1613e443df789558867f
    owner: aruba-local
    created: 2027-01-05 17:16:57.019745+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-pfqcox7ecbqujhx3
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:57.419778+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:57.019776+00:00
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
  - kind: SecurityGroup
    id: cca5a5a19e4d6e3c1846d424
    name: shop
    parent:
      $resource: e87a1613e443df789558867f
    owner: aruba-local
    created: 2027-01-05 17:16:57.020555+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-fryncnj3rzvcvxtz
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:57.420578+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:57.020577+00:00
    disabled_for: []
    revision: 1
    links:
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
      b4862b21fb97d43588561712: {$resource: b4862b21fb97d43588561712}
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
      19488dec4f65d4d9259f4329: {$resource: 19488dec4f65d4d9259f4329}
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
  - kind: DBaaS
    id: e8e5216afcbd04c340212ef7
    name: resized
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:57.639102+00:00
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
    - k8s-vwluxa5tl4bmkqrc
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:58.439143+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:57.639142+00:00
    disabled_for: []
    revision: 1
    links:
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
    hidden:
      network: {vpc: {$resource: e87a1613e443df789558867f}, subnet: {$resource: c17c627923c6612f48268673}, securityGroup: {$resource: cca5a5a19e4d6e3c1846d424}}
      ready: 2027-01-05 17:16:58.439143+00:00
  - kind: DBaaS
    id: b4862b21fb97d43588561712
    name: edited
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:57.639639+00:00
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
    - k8s-gukb3kfuaxgnf7vg
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:58.439669+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:57.639668+00:00
    disabled_for: []
    revision: 1
    links:
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
    hidden:
      network: {vpc: {$resource: e87a1613e443df789558867f}, subnet: {$resource: c17c627923c6612f48268673}, securityGroup: {$resource: cca5a5a19e4d6e3c1846d424}}
      ready: 2027-01-05 17:16:58.439669+00:00
  - kind: DBaaS
    id: e6f4590b9a164106cf6a659e
    name: matching
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:57.641913+00:00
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
    - k8s-lrvbrh7wttlxpdqq
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:58.441946+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:57.641945+00:00
    disabled_for: []
    revision: 1
    links:
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
    hidden:
      network: {vpc: {$resource: e87a1613e443df789558867f}, subnet: {$resource: c17c627923c6612f48268673}, securityGroup: {$resource: cca5a5a19e4d6e3c1846d424}}
      ready: 2027-01-05 17:16:58.441946+00:00
  - kind: DBaaS
    id: 19488dec4f65d4d9259f4329
    name: unnoticed
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:57.644464+00:00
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
    - k8s-ax42dq3bhf7cd7xy
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:58.444501+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:57.644500+00:00
    disabled_for: []
    revision: 1
    links:
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
    hidden:
      network: {vpc: {$resource: e87a1613e443df789558867f}, subnet: {$resource: c17c627923c6612f48268673}, securityGroup: {$resource: cca5a5a19e4d6e3c1846d424}}
      ready: 2027-01-05 17:16:58.444501+00:00
  - kind: DBaaS
    id: e61a441c12e0c8b2bad640fb
    name: redirected
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:57.666771+00:00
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
    - k8s-rdq7is2egfc3xeoi
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:58.466822+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:57.666821+00:00
    disabled_for: []
    revision: 1
    links:
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
    hidden:
      network: {vpc: {$resource: e87a1613e443df789558867f}, subnet: {$resource: c17c627923c6612f48268673}, securityGroup: {$resource: cca5a5a19e4d6e3c1846d424}, elasticIp: {$resource: 5ba91faf7a024204f7c1bd87}}
      ready: 2027-01-05 17:16:58.466822+00:00
  settled: []
