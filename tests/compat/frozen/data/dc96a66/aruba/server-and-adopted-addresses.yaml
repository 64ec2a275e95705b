# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:17:45.637224+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop
      namespace: default
      uid: e423ff93-8f48-4058-b21a-4676f6f21341
      creationTimestamp: '2027-01-05T17:17:32Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:32Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:32Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:43Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '220'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"be2efb19-e394-4d98-a362-3112d2a07224","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:36.018Z e423ff93-8f48-4058-b21a-4676f6f21341', arubacloud.com/resource-tenant: ARU-000001 e423ff93-8f48-4058-b21a-4676f6f21341, arubacloud.com/installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40 e423ff93-8f48-4058-b21a-4676f6f21341', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages e423ff93-8f48-4058-b21a-4676f6f21341, arubacloud.com/resource-account: 654c2dacc8d7 e423ff93-8f48-4058-b21a-4676f6f21341, arubacloud.com/created-id: e8e5216afcbd04c340212ef7 e423ff93-8f48-4058-b21a-4676f6f21341, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: be2efb19-e394-4d98-a362-3112d2a07224}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [disk]
      sizeGB: 40
      billingPeriod: Hour
      zone: ITBG-1
      bootable: true
      image: LU20-001
      type: Standard
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:35Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:37Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:37Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:37Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:33Z'}]
      account: 654c2dacc8d7
      resourceID: e8e5216afcbd04c340212ef7
      origin: Created
      appliedSpec: af6fe3657b62
      installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40'
      cloudState: Used
      sizeGB: 40
      usedBy: default/shop
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-data
      namespace: default
      uid: bd299fc0-9aed-4c4e-abfa-dfa653aeca5d
      creationTimestamp: '2027-01-05T17:17:33Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:33Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:37Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '197'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"be2efb19-e394-4d98-a362-3112d2a07224","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:36.017Z bd299fc0-9aed-4c4e-abfa-dfa653aeca5d', arubacloud.com/resource-tenant: ARU-000001 bd299fc0-9aed-4c4e-abfa-dfa653aeca5d, arubacloud.com/installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40 bd299fc0-9aed-4c4e-abfa-dfa653aeca5d', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages bd299fc0-9aed-4c4e-abfa-dfa653aeca5d, arubacloud.com/resource-account: 654c2dacc8d7 bd299fc0-9aed-4c4e-abfa-dfa653aeca5d, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 bd299fc0-9aed-4c4e-abfa-dfa653aeca5d, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: be2efb19-e394-4d98-a362-3112d2a07224}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [disk]
      sizeGB: 40
      billingPeriod: Hour
      zone: ITBG-1
      bootable: false
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:35Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:37Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:37Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:37Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:34Z'}]
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      appliedSpec: a98dae8db182
      installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40'
      cloudState: NotUsed
      sizeGB: 40
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: protected
      namespace: default
      annotations: {arubacloud.com/deletion-protection: 'true', arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"be2efb19-e394-4d98-a362-3112d2a07224","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:36.789Z 5ebbd17c-04b8-4993-baa9-eb55262941c9', arubacloud.com/resource-tenant: ARU-000001 5ebbd17c-04b8-4993-baa9-eb55262941c9, arubacloud.com/installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40 5ebbd17c-04b8-4993-baa9-eb55262941c9', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 5ebbd17c-04b8-4993-baa9-eb55262941c9, arubacloud.com/resource-account: 654c2dacc8d7 5ebbd17c-04b8-4993-baa9-eb55262941c9, arubacloud.com/created-id: e6f4590b9a164106cf6a659e 5ebbd17c-04b8-4993-baa9-eb55262941c9}
      uid: 5ebbd17c-04b8-4993-baa9-eb55262941c9
      creationTimestamp: '2027-01-05T17:17:33Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/deletion-protection': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '176'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      labels: {arubacloud.com/owner-project: be2efb19-e394-4d98-a362-3112d2a07224}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
      zone: ITBG-1
      sizeGB: 40
      type: Performance
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:35Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:38Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:38Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:38Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:35Z'}]
      account: 654c2dacc8d7
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      appliedSpec: b2e3704c17f3
      installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40'
      cloudState: NotUsed
      sizeGB: 40
  cloudservers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: CloudServer
    metadata:
      name: shop
      namespace: default
      uid: 42ba9a33-2344-463e-8da8-12093b9aee96
      creationTimestamp: '2027-01-05T17:17:33Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:33Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:bootVolumeReference': {'f:name': {}, 'f:namespace': {}}, 'f:dataVolumeReferences': {}, 'f:elasticIPReference': {'f:name': {}, 'f:namespace': {}}, 'f:flavorName': {}, 'f:keyPairReference': {'f:name': {}, 'f:namespace': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReferences': {}, 'f:subnetReferences': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-cloudservers.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/attachments': {}, 'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-bypsjarp-df8769a7-d2f2-45a5-9d53-4085b7a87d37': {}, 'f:arubacloud.com/uses-dgzburxg-385865ec-9701-489d-8263-069e52a4b652': {}, 'f:arubacloud.com/uses-inrqfyif-e423ff93-8f48-4058-b21a-4676f6f21341': {}, 'f:arubacloud.com/uses-wcwmalns-bd299fc0-9aed-4c4e-abfa-dfa653aeca5d': {}, 'f:arubacloud.com/uses-xvurwaqo-f4eb8c0f-5864-4683-a779-753255711e80': {}, 'f:arubacloud.com/uses-ykvmnvkb-f180e044-8066-4cba-976c-32888e925c7b': {}, 'f:arubacloud.com/uses-ylehclac-0e26bfc4-2b6b-43f9-81db-bb40d80cc280': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:43Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '222'
      finalizers: [metacontroller.io/compositecontroller-cloudservers.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"be2efb19-e394-4d98-a362-3112d2a07224","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:40.988Z 42ba9a33-2344-463e-8da8-12093b9aee96', arubacloud.com/resource-tenant: ARU-000001 42ba9a33-2344-463e-8da8-12093b9aee96, arubacloud.com/installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40 42ba9a33-2344-463e-8da8-12093b9aee96', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers 42ba9a33-2344-463e-8da8-12093b9aee96, arubacloud.com/resource-account: 654c2dacc8d7 42ba9a33-2344-463e-8da8-12093b9aee96, arubacloud.com/attachments: '{"dataVolumeReferences":["cca5a5a19e4d6e3c1846d424"],"elasticIPReference":["c17c627923c6612f48268673"],"securityGroupReferences":["e61a441c12e0c8b2bad640fb"],"subnetReferences":["19488dec4f65d4d9259f4329"]} 42ba9a33-2344-463e-8da8-12093b9aee96', arubacloud.com/created-id: 50f244556f25e2a25a921187 42ba9a33-2344-463e-8da8-12093b9aee96}
      labels: {arubacloud.com/uses-bypsjarp-df8769a7-d2f2-45a5-9d53-4085b7a87d37: 'true', arubacloud.com/uses-dgzburxg-385865ec-9701-489d-8263-069e52a4b652: 'true', arubacloud.com/uses-inrqfyif-e423ff93-8f48-4058-b21a-4676f6f21341: 'true', arubacloud.com/uses-wcwmalns-bd299fc0-9aed-4c4e-abfa-dfa653aeca5d: 'true', arubacloud.com/uses-xvurwaqo-f4eb8c0f-5864-4683-a779-753255711e80: 'true', arubacloud.com/uses-ykvmnvkb-f180e044-8066-4cba-976c-32888e925c7b: 'true', arubacloud.com/uses-ylehclac-0e26bfc4-2b6b-43f9-81db-bb40d80cc280: 'true', arubacloud.com/owner-project: be2efb19-e394-4d98-a362-3112d2a07224}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [web-server]
      zone: ITBG-1
      flavorName: CSO4A8
      vpcReference: {name: shop, namespace: default}
      subnetReferences: [{name: shop, namespace: default}]
      securityGroupReferences: [{name: shop, namespace: default}]
      elasticIPReference: {name: shop, namespace: default}
      keyPairReference: {name: shop, namespace: default}
      bootVolumeReference: {name: shop, namespace: default}
      dataVolumeReferences: [{name: shop-data, namespace: default}]
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:39Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:43Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:43Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:43Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:34Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 50f244556f25e2a25a921187
      origin: Created
      installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40'
      cloudState: Active
      publicIP: 203.0.113.3
      vpcID: 23a7711a8133287637ebdcd9
      subnetIDs: [19488dec4f65d4d9259f4329]
      securityGroupIDs: [e61a441c12e0c8b2bad640fb]
      keyPairID: b4862b21fb97d43588561712
      bootVolumeID: e8e5216afcbd04c340212ef7
      elasticIPID: c17c627923c6612f48268673
      volumeIDs: [e8e5216afcbd04c340212ef7, cca5a5a19e4d6e3c1846d424]
      appliedSpec: 3032983e3bde
      dataVolumeIDs: [cca5a5a19e4d6e3c1846d424]
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop
      namespace: default
      uid: 0e26bfc4-2b6b-43f9-81db-bb40d80cc280
      creationTimestamp: '2027-01-05T17:17:32Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:32Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:43Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '221'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"be2efb19-e394-4d98-a362-3112d2a07224","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:35.813Z 0e26bfc4-2b6b-43f9-81db-bb40d80cc280', arubacloud.com/resource-tenant: ARU-000001 0e26bfc4-2b6b-43f9-81db-bb40d80cc280, arubacloud.com/installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40 0e26bfc4-2b6b-43f9-81db-bb40d80cc280', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 0e26bfc4-2b6b-43f9-81db-bb40d80cc280, arubacloud.com/resource-account: 654c2dacc8d7 0e26bfc4-2b6b-43f9-81db-bb40d80cc280, arubacloud.com/created-id: c17c627923c6612f48268673 0e26bfc4-2b6b-43f9-81db-bb40d80cc280, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: be2efb19-e394-4d98-a362-3112d2a07224}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [public, front-end]
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:34Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:37Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:37Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:37Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:33Z'}]
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      appliedSpec: 86cae09423aa
      installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40'
      cloudState: NotUsed
      address: 203.0.113.3
      usedBy: default/shop
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: by-id
      namespace: default
      annotations: {arubacloud.com/resource-id: 5ba91faf7a024204f7c1bd87, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"be2efb19-e394-4d98-a362-3112d2a07224","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/resource-tenant: ARU-000001 00425b64-12ac-48da-bf19-0791c854e00e, arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 00425b64-12ac-48da-bf19-0791c854e00e, arubacloud.com/resource-account: 654c2dacc8d7 00425b64-12ac-48da-bf19-0791c854e00e, arubacloud.com/installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40 00425b64-12ac-48da-bf19-0791c854e00e'}
      uid: 00425b64-12ac-48da-bf19-0791c854e00e
      creationTimestamp: '2027-01-05T17:17:34Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/resource-id': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '179'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      labels: {arubacloud.com/owner-project: be2efb19-e394-4d98-a362-3112d2a07224}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      defaultedFields: [region, billingPeriod]
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:38Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:38Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:38Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:35Z'}]
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Adopted
      appliedSpec: c6d899b79620
      account: 654c2dacc8d7
      installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40'
      cloudState: NotUsed
      address: 203.0.113.1
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: by-name
      namespace: default
      annotations: {arubacloud.com/adoption-policy: if-unowned, arubacloud.com/delete-policy: delete, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"be2efb19-e394-4d98-a362-3112d2a07224","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: none 5ff24852-fa52-4dcb-b2d0-c1e03ac037d2, arubacloud.com/resource-tenant: ARU-000001 5ff24852-fa52-4dcb-b2d0-c1e03ac037d2, arubacloud.com/installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40 5ff24852-fa52-4dcb-b2d0-c1e03ac037d2', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 5ff24852-fa52-4dcb-b2d0-c1e03ac037d2, arubacloud.com/resource-account: 654c2dacc8d7 5ff24852-fa52-4dcb-b2d0-c1e03ac037d2, arubacloud.com/resource-id: e87a1613e443df789558867f}
      uid: 5ff24852-fa52-4dcb-b2d0-c1e03ac037d2
      creationTimestamp: '2027-01-05T17:17:34Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/adoption-policy': {}, 'f:arubacloud.com/delete-policy': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-id': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '186'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      labels: {arubacloud.com/owner-project: be2efb19-e394-4d98-a362-3112d2a07224}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:35Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:38Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:38Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:38Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:35Z'}]
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Adopted
      appliedSpec: c6d899b79620
      defaultedFields: [region, billingPeriod]
      installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40'
      cloudState: NotUsed
      address: 203.0.113.2
  keypairs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KeyPair
    metadata:
      name: shop
      namespace: default
      uid: f180e044-8066-4cba-976c-32888e925c7b
      creationTimestamp: '2027-01-05T17:17:33Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:33Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:value': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-keypairs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:37Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '174'
      finalizers: [metacontroller.io/compositecontroller-keypairs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"be2efb19-e394-4d98-a362-3112d2a07224","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:36.423Z f180e044-8066-4cba-976c-32888e925c7b', arubacloud.com/resource-tenant: ARU-000001 f180e044-8066-4cba-976c-32888e925c7b, arubacloud.com/installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40 f180e044-8066-4cba-976c-32888e925c7b', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/keyPairs f180e044-8066-4cba-976c-32888e925c7b, arubacloud.com/resource-account: 654c2dacc8d7 f180e044-8066-4cba-976c-32888e925c7b, arubacloud.com/created-id: b4862b21fb97d43588561712 f180e044-8066-4cba-976c-32888e925c7b}
      labels: {arubacloud.com/owner-project: be2efb19-e394-4d98-a362-3112d2a07224}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [admins]
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:35Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:37Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:37Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:37Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:34Z'}]
      account: 654c2dacc8d7
      resourceID: b4862b21fb97d43588561712
      origin: Created
      appliedSpec: 6ea504239475
      installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40'
      cloudState: Active
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 4ad41196-dfbd-41a7-9325-39523c8a5c5c
      creationTimestamp: '2027-01-05T17:17:22Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40
      creationTimestamp: '2027-01-05T17:17:22Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 929ff38c-1a52-4743-8898-304ab992bd74
      creationTimestamp: '2027-01-05T17:17:22Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: be2efb19-e394-4d98-a362-3112d2a07224
      creationTimestamp: '2027-01-05T17:17:25Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:25Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:30Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '67'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:17:29.579Z be2efb19-e394-4d98-a362-3112d2a07224', arubacloud.com/resource-tenant: ARU-000001 be2efb19-e394-4d98-a362-3112d2a07224, arubacloud.com/installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40 be2efb19-e394-4d98-a362-3112d2a07224', arubacloud.com/resource-path: /projects be2efb19-e394-4d98-a362-3112d2a07224, arubacloud.com/resource-account: 654c2dacc8d7 be2efb19-e394-4d98-a362-3112d2a07224, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 be2efb19-e394-4d98-a362-3112d2a07224}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:30Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:30Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:30Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:28Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40'
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: shop
      namespace: default
      uid: f4eb8c0f-5864-4683-a779-753255711e80
      creationTimestamp: '2027-01-05T17:17:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-vkfwktct-be2efb19-e394-4d98-a362-3112d2a07224': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '188'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"385865ec-9701-489d-8263-069e52a4b652","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:38.199Z f4eb8c0f-5864-4683-a779-753255711e80', arubacloud.com/resource-tenant: ARU-000001 f4eb8c0f-5864-4683-a779-753255711e80, arubacloud.com/installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40 f4eb8c0f-5864-4683-a779-753255711e80', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/securityGroups f4eb8c0f-5864-4683-a779-753255711e80, arubacloud.com/resource-account: 654c2dacc8d7 f4eb8c0f-5864-4683-a779-753255711e80, arubacloud.com/created-id: e61a441c12e0c8b2bad640fb f4eb8c0f-5864-4683-a779-753255711e80}
      labels: {arubacloud.com/uses-vkfwktct-be2efb19-e394-4d98-a362-3112d2a07224: 'true', arubacloud.com/owner-vpc: 385865ec-9701-489d-8263-069e52a4b652}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [firewall, front-end]
      vpcReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:37Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:39Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:39Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:39Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:32Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      account: 654c2dacc8d7
      resourceID: e61a441c12e0c8b2bad640fb
      origin: Created
      appliedSpec: 69d10899f193
      installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40'
      cloudState: Active
  securityrules.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: egress-shop
      namespace: default
      uid: 767ec49a-f08c-4cc1-9a3a-84423dad09d1
      creationTimestamp: '2027-01-05T17:17:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:target': {'f:type': {}, 'f:value': {}}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:32Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-dgzburxg-385865ec-9701-489d-8263-069e52a4b652': {}, 'f:arubacloud.com/uses-vkfwktct-be2efb19-e394-4d98-a362-3112d2a07224': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:43Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '218'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop","uid":"f4eb8c0f-5864-4683-a779-753255711e80","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:40.896Z 767ec49a-f08c-4cc1-9a3a-84423dad09d1', arubacloud.com/resource-tenant: ARU-000001 767ec49a-f08c-4cc1-9a3a-84423dad09d1, arubacloud.com/installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40 767ec49a-f08c-4cc1-9a3a-84423dad09d1', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/securityGroups/e61a441c12e0c8b2bad640fb/securityRules 767ec49a-f08c-4cc1-9a3a-84423dad09d1, arubacloud.com/resource-account: 654c2dacc8d7 767ec49a-f08c-4cc1-9a3a-84423dad09d1, arubacloud.com/requested: 08c9964f0540 767ec49a-f08c-4cc1-9a3a-84423dad09d1, arubacloud.com/created-id: 5487ce1eaf19922ad9b8a714 767ec49a-f08c-4cc1-9a3a-84423dad09d1}
      labels: {arubacloud.com/uses-dgzburxg-385865ec-9701-489d-8263-069e52a4b652: 'true', arubacloud.com/uses-vkfwktct-be2efb19-e394-4d98-a362-3112d2a07224: 'true', arubacloud.com/owner-securitygroup: f4eb8c0f-5864-4683-a779-753255711e80}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [firewall, front-end]
      protocol: TCP
      port: 8080-8090
      direction: Egress
      target: {type: Ip, value: 0.0.0.0/0}
      securityGroupReference: {name: shop, namespace: default}
      vpcReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:39Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:43Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:43Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:43Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:33Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      securityGroupID: e61a441c12e0c8b2bad640fb
      account: 654c2dacc8d7
      resourceID: 5487ce1eaf19922ad9b8a714
      origin: Created
      installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40'
      cloudState: Active
      appliedSpec: ac3e15664eab
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: ingress-shop
      namespace: default
      uid: 17365aa1-4db8-4129-9391-854ba4bd8c22
      creationTimestamp: '2027-01-05T17:17:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:target': {'f:type': {}, 'f:value': {}}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:32Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-dgzburxg-385865ec-9701-489d-8263-069e52a4b652': {}, 'f:arubacloud.com/uses-vkfwktct-be2efb19-e394-4d98-a362-3112d2a07224': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:43Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '219'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop","uid":"f4eb8c0f-5864-4683-a779-753255711e80","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:40.896Z 17365aa1-4db8-4129-9391-854ba4bd8c22', arubacloud.com/resource-tenant: ARU-000001 17365aa1-4db8-4129-9391-854ba4bd8c22, arubacloud.com/installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40 17365aa1-4db8-4129-9391-854ba4bd8c22', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/securityGroups/e61a441c12e0c8b2bad640fb/securityRules 17365aa1-4db8-4129-9391-854ba4bd8c22, arubacloud.com/resource-account: 654c2dacc8d7 17365aa1-4db8-4129-9391-854ba4bd8c22, arubacloud.com/requested: 9ae231ca4ab6 17365aa1-4db8-4129-9391-854ba4bd8c22, arubacloud.com/created-id: 19c78df48f4ff31e78de5857 17365aa1-4db8-4129-9391-854ba4bd8c22}
      labels: {arubacloud.com/uses-dgzburxg-385865ec-9701-489d-8263-069e52a4b652: 'true', arubacloud.com/uses-vkfwktct-be2efb19-e394-4d98-a362-3112d2a07224: 'true', arubacloud.com/owner-securitygroup: f4eb8c0f-5864-4683-a779-753255711e80}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [firewall, front-end]
      protocol: TCP
      port: 8080-8090
      direction: Ingress
      target: {type: Ip, value: 0.0.0.0/0}
      securityGroupReference: {name: shop, namespace: default}
      vpcReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:39Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:42Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:43Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:43Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:43Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:33Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      securityGroupID: e61a441c12e0c8b2bad640fb
      account: 654c2dacc8d7
      resourceID: 19c78df48f4ff31e78de5857
      origin: Created
      installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40'
      cloudState: Active
      appliedSpec: 2e0f63853832
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop
      namespace: default
      uid: df8769a7-d2f2-45a5-9d53-4085b7a87d37
      creationTimestamp: '2027-01-05T17:17:32Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:32Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:enabled': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:32Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-vkfwktct-be2efb19-e394-4d98-a362-3112d2a07224': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '187'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"385865ec-9701-489d-8263-069e52a4b652","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:38.198Z df8769a7-d2f2-45a5-9d53-4085b7a87d37', arubacloud.com/resource-tenant: ARU-000001 df8769a7-d2f2-45a5-9d53-4085b7a87d37, arubacloud.com/installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40 df8769a7-d2f2-45a5-9d53-4085b7a87d37', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/subnets df8769a7-d2f2-45a5-9d53-4085b7a87d37, arubacloud.com/resource-account: 654c2dacc8d7 df8769a7-d2f2-45a5-9d53-4085b7a87d37, arubacloud.com/created-id: 19488dec4f65d4d9259f4329 df8769a7-d2f2-45a5-9d53-4085b7a87d37}
      labels: {arubacloud.com/uses-vkfwktct-be2efb19-e394-4d98-a362-3112d2a07224: 'true', arubacloud.com/owner-vpc: 385865ec-9701-489d-8263-069e52a4b652}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:37Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:39Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:39Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:39Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:33Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      account: 654c2dacc8d7
      resourceID: 19488dec4f65d4d9259f4329
      origin: Created
      appliedSpec: 4d32624feaf4
      installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40'
      cloudState: Active
      cidr: 192.168.1.0/24
      gateway: 192.168.1.1
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop
      namespace: default
      uid: 385865ec-9701-489d-8263-069e52a4b652
      creationTimestamp: '2027-01-05T17:17:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:36Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '146'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"be2efb19-e394-4d98-a362-3112d2a07224","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:34.893Z 385865ec-9701-489d-8263-069e52a4b652', arubacloud.com/resource-tenant: ARU-000001 385865ec-9701-489d-8263-069e52a4b652, arubacloud.com/installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40 385865ec-9701-489d-8263-069e52a4b652', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs 385865ec-9701-489d-8263-069e52a4b652, arubacloud.com/resource-account: 654c2dacc8d7 385865ec-9701-489d-8263-069e52a4b652, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 385865ec-9701-489d-8263-069e52a4b652}
      labels: {arubacloud.com/owner-project: be2efb19-e394-4d98-a362-3112d2a07224}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [network, backbone]
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:33Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:36Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:36Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:36Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:32Z'}]
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      appliedSpec: 1d9ff83e2e44
      installation: '- 9f3d23f2-f0f1-4600-abf6-bb1dbc27be40'
      cloudState: Active
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:17:29.799177+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-74siosvgmfveo2fz
    state: Active
    since: 2027-01-05 17:17:29.799195+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:29.799194+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: from-console
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:30.891534+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags: []
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:30.891573+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:30.891557+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: by-name
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:31.127826+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Hour}
    tags: []
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:31.127868+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:31.127850+00:00
    disabled_for: []
    revision: 1
  - kind: VPC
    id: 23a7711a8133287637ebdcd9
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:35.367129+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-dwrllhkiixgtu2i5
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:35.767161+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:35.367159+00:00
    disabled_for: []
    revision: 1
    links:
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
  - kind: ElasticIP
    id: c17c627923c6612f48268673
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:36.069871+00:00
    properties:
      address: 203.0.113.3
      billingPlan: {billingPeriod: Hour}
    tags:
    - public
    - front-end
    - k8s-jqs5ji2qonhj5a5l
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:17:41.178806+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:17:36.369903+00:00
    disabled_for: []
    revision: 1
    links:
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
  - kind: BlockStorage
    id: cca5a5a19e4d6e3c1846d424
    name: shop-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:36.334928+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - disk
    - k8s-gbvh4wvw3oh4qjdp
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:17:43.311397+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:17:42.911396+00:00
    disabled_for: []
    revision: 1
    links:
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
  - kind: BlockStorage
    id: e8e5216afcbd04c340212ef7
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:36.360947+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-rkhzgrafwqro627e
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:17:41.178792+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:17:36.960976+00:00
    disabled_for: []
    revision: 1
    links:
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
    hidden:
      booted: true
  - kind: KeyPair
    id: b4862b21fb97d43588561712
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:36.746479+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    tags:
    - admins
    - k8s-tlnokqc3znmndm47
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:36.746511+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:36.746509+00:00
    disabled_for: []
    revision: 1
    links:
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
  - kind: BlockStorage
    id: e6f4590b9a164106cf6a659e
    name: protected
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:37.083952+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-s4b7icy6tnxvu4yv
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:37.483989+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:37.083986+00:00
    disabled_for: []
    revision: 1
  - kind: Subnet
    id: 19488dec4f65d4d9259f4329
    name: shop
    parent:
      $resource: 23a7711a8133287637ebdcd9
    owner: aruba-local
    created: 2027-01-05 17:17:38.220108+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-doaehlqjqkwxoayh
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:38.620134+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:38.220133+00:00
    disabled_for: []
    revision: 1
    links:
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
    hidden:
      leases: 1
  - kind: SecurityGroup
    id: e61a441c12e0c8b2bad640fb
    name: shop
    parent:
      $resource: 23a7711a8133287637ebdcd9
    owner: aruba-local
    created: 2027-01-05 17:17:38.223401+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-wp7zne7gwz4a4oet
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:38.623431+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:38.223429+00:00
    disabled_for: []
    revision: 1
    links:
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
  - kind: SecurityRule
    id: 5487ce1eaf19922ad9b8a714
    name: egress-shop
    parent:
      $resource: e61a441c12e0c8b2bad640fb
    owner: aruba-local
    created: 2027-01-05 17:17:41.071727+00:00
    properties:
      direction: Egress
      protocol: TCP
      port: 8080-8090
      target: {kind: IP, value: 0.0.0.0/0}
    tags:
    - firewall
    - front-end
    - k8s-n5fq22bqlzbb4bhx
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:42.926820+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:17:42.726819+00:00
    disabled_for: []
    updated: 2027-01-05 17:17:42.726809+00:00
    revision: 2
    hidden:
      dropped_tags: [firewall, front-end, k8s-n5fq22bqlzbb4bhx]
  - kind: SecurityRule
    id: 19c78df48f4ff31e78de5857
    name: ingress-shop
    parent:
      $resource: e61a441c12e0c8b2bad640fb
    owner: aruba-local
    created: 2027-01-05 17:17:41.077868+00:00
    properties:
      direction: Ingress
      protocol: TCP
      port: 8080-8090
      target: {kind: IP, value: 0.0.0.0/0}
    tags:
    - firewall
    - front-end
    - k8s-h6o5ehol7y6lsvn4
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:42.934290+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:17:42.734288+00:00
    disabled_for: []
    updated: 2027-01-05 17:17:42.734280+00:00
    revision: 2
    hidden:
      dropped_tags: [firewall, front-end, k8s-h6o5ehol7y6lsvn4]
  - kind: CloudServer
    id: 50f244556f25e2a25a921187
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:41.178725+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO4A8
    tags:
    - web-server
    - k8s-b6k5x35p4s5h4y4b
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:43.311382+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:17:42.911380+00:00
    disabled_for: []
    revision: 1
    links:
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
      19488dec4f65d4d9259f4329: {$resource: 19488dec4f65d4d9259f4329}
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
      b4862b21fb97d43588561712: {$resource: b4862b21fb97d43588561712}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
    hidden:
      vpc: {$resource: 23a7711a8133287637ebdcd9}
      boot: {$resource: e8e5216afcbd04c340212ef7}
      key: {$resource: b4862b21fb97d43588561712}
      interfaces: [{subnet: {$resource: 19488dec4f65d4d9259f4329}, mac: 'fa:16:3e:00:00:01', ip: 192.168.1.10}]
      userData: ''
      halts: false
  settled: []
