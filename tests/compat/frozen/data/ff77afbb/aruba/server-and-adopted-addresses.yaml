# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:14:16.840097+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop
      namespace: default
      uid: 9512a6af-09e9-4fde-b3e8-01b37c6390c9
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '222'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"7ec43645-2083-462f-901c-bc018a641687","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:11.948Z 9512a6af-09e9-4fde-b3e8-01b37c6390c9', arubacloud.com/resource-tenant: ARU-000001 9512a6af-09e9-4fde-b3e8-01b37c6390c9, arubacloud.com/installation: '- c965505b-bddb-481f-a611-4f20a104a37b 9512a6af-09e9-4fde-b3e8-01b37c6390c9', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 9512a6af-09e9-4fde-b3e8-01b37c6390c9, arubacloud.com/resource-account: 654c2dacc8d7 9512a6af-09e9-4fde-b3e8-01b37c6390c9, arubacloud.com/created-id: e8e5216afcbd04c340212ef7 9512a6af-09e9-4fde-b3e8-01b37c6390c9, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: 7ec43645-2083-462f-901c-bc018a641687}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}]
      account: 654c2dacc8d7
      resourceID: e8e5216afcbd04c340212ef7
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: af6fe3657b62
      installation: '- c965505b-bddb-481f-a611-4f20a104a37b'
      cloudState: Used
      sizeGB: 40
      usedBy: default/shop
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-data
      namespace: default
      uid: dae5b76a-cf8b-4f06-8a92-387bd0d9b95e
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '214'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"7ec43645-2083-462f-901c-bc018a641687","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:12.007Z dae5b76a-cf8b-4f06-8a92-387bd0d9b95e', arubacloud.com/resource-tenant: ARU-000001 dae5b76a-cf8b-4f06-8a92-387bd0d9b95e, arubacloud.com/installation: '- c965505b-bddb-481f-a611-4f20a104a37b dae5b76a-cf8b-4f06-8a92-387bd0d9b95e', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages dae5b76a-cf8b-4f06-8a92-387bd0d9b95e, arubacloud.com/resource-account: 654c2dacc8d7 dae5b76a-cf8b-4f06-8a92-387bd0d9b95e, arubacloud.com/created-id: b4862b21fb97d43588561712 dae5b76a-cf8b-4f06-8a92-387bd0d9b95e, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: 7ec43645-2083-462f-901c-bc018a641687}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}]
      account: 654c2dacc8d7
      resourceID: b4862b21fb97d43588561712
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: a98dae8db182
      installation: '- c965505b-bddb-481f-a611-4f20a104a37b'
      cloudState: NotUsed
      sizeGB: 40
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: protected
      namespace: default
      annotations: {arubacloud.com/deletion-protection: 'true', arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"7ec43645-2083-462f-901c-bc018a641687","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:12.007Z aa06a627-9dcc-4b91-9b2c-92ea55eb90a8', arubacloud.com/resource-tenant: ARU-000001 aa06a627-9dcc-4b91-9b2c-92ea55eb90a8, arubacloud.com/installation: '- c965505b-bddb-481f-a611-4f20a104a37b aa06a627-9dcc-4b91-9b2c-92ea55eb90a8', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages aa06a627-9dcc-4b91-9b2c-92ea55eb90a8, arubacloud.com/resource-account: 654c2dacc8d7 aa06a627-9dcc-4b91-9b2c-92ea55eb90a8, arubacloud.com/created-id: e6f4590b9a164106cf6a659e aa06a627-9dcc-4b91-9b2c-92ea55eb90a8}
      uid: aa06a627-9dcc-4b91-9b2c-92ea55eb90a8
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/deletion-protection': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '188'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      labels: {arubacloud.com/owner-project: 7ec43645-2083-462f-901c-bc018a641687}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}]
      account: 654c2dacc8d7
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- c965505b-bddb-481f-a611-4f20a104a37b'
      cloudState: NotUsed
      sizeGB: 40
  cloudservers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: CloudServer
    metadata:
      name: shop
      namespace: default
      uid: 074f09c8-fdbf-4221-8d7e-7746b40dd197
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:bootVolumeReference': {'f:name': {}, 'f:namespace': {}}, 'f:dataVolumeReferences': {}, 'f:elasticIPReference': {'f:name': {}, 'f:namespace': {}}, 'f:flavorName': {}, 'f:keyPairReference': {'f:name': {}, 'f:namespace': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReferences': {}, 'f:subnetReferences': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-cloudservers.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/attachments': {}, 'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-caeojiqv-9512a6af-09e9-4fde-b3e8-01b37c6390c9': {}, 'f:arubacloud.com/uses-evmynzmd-85661dec-a187-4abf-af00-75dd00d58977': {}, 'f:arubacloud.com/uses-fjixgngu-9ab6b0b3-9af2-47d0-9c5e-f3577da73499': {}, 'f:arubacloud.com/uses-iewvmblh-d9a79e8c-5545-49af-8cea-22b19bf62701': {}, 'f:arubacloud.com/uses-ikichefx-690404f0-30fc-4110-aa83-b14c2a608c92': {}, 'f:arubacloud.com/uses-rznkbdrj-dae5b76a-cf8b-4f06-8a92-387bd0d9b95e': {}, 'f:arubacloud.com/uses-uexowmgi-553d3f0e-c8ca-4bce-8d75-b379512f573f': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '221'
      finalizers: [metacontroller.io/compositecontroller-cloudservers.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"7ec43645-2083-462f-901c-bc018a641687","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:13.701Z 074f09c8-fdbf-4221-8d7e-7746b40dd197', arubacloud.com/resource-tenant: ARU-000001 074f09c8-fdbf-4221-8d7e-7746b40dd197, arubacloud.com/installation: '- c965505b-bddb-481f-a611-4f20a104a37b 074f09c8-fdbf-4221-8d7e-7746b40dd197', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers 074f09c8-fdbf-4221-8d7e-7746b40dd197, arubacloud.com/resource-account: 654c2dacc8d7 074f09c8-fdbf-4221-8d7e-7746b40dd197, arubacloud.com/attachments: '{"dataVolumeReferences":["b4862b21fb97d43588561712"],"elasticIPReference":["c17c627923c6612f48268673"],"securityGroupReferences":["e61a441c12e0c8b2bad640fb"],"subnetReferences":["19488dec4f65d4d9259f4329"]} 074f09c8-fdbf-4221-8d7e-7746b40dd197', arubacloud.com/requested: bootVolumeReference default/shop e8e5216afcbd04c340212ef7;keyPairReference default/shop cca5a5a19e4d6e3c1846d424;userData none;userDataFrom.secretKeyRef none 074f09c8-fdbf-4221-8d7e-7746b40dd197, arubacloud.com/created-id: 50f244556f25e2a25a921187 074f09c8-fdbf-4221-8d7e-7746b40dd197}
      labels: {arubacloud.com/uses-caeojiqv-9512a6af-09e9-4fde-b3e8-01b37c6390c9: 'true', arubacloud.com/uses-evmynzmd-85661dec-a187-4abf-af00-75dd00d58977: 'true', arubacloud.com/uses-fjixgngu-9ab6b0b3-9af2-47d0-9c5e-f3577da73499: 'true', arubacloud.com/uses-iewvmblh-d9a79e8c-5545-49af-8cea-22b19bf62701: 'true', arubacloud.com/uses-ikichefx-690404f0-30fc-4110-aa83-b14c2a608c92: 'true', arubacloud.com/uses-rznkbdrj-dae5b76a-cf8b-4f06-8a92-387bd0d9b95e: 'true', arubacloud.com/uses-uexowmgi-553d3f0e-c8ca-4bce-8d75-b379512f573f: 'true', arubacloud.com/owner-project: 7ec43645-2083-462f-901c-bc018a641687}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:14Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:15Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:15Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:15Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      flavorName: CSO4A8
      resourceID: 50f244556f25e2a25a921187
      origin: Created
      boundReferences: [bootVolumeReference default/shop e8e5216afcbd04c340212ef7, keyPairReference default/shop cca5a5a19e4d6e3c1846d424, projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 23a7711a8133287637ebdcd9]
      builtFrom: [bootVolumeReference default/shop e8e5216afcbd04c340212ef7, keyPairReference default/shop cca5a5a19e4d6e3c1846d424, userData none, userDataFrom.secretKeyRef none]
      installation: '- c965505b-bddb-481f-a611-4f20a104a37b'
      cloudState: Active
      addresses: 192.168.1.10
      publicIP: 203.0.113.3
      vpcID: 23a7711a8133287637ebdcd9
      subnetIDs: [19488dec4f65d4d9259f4329]
      securityGroupIDs: [e61a441c12e0c8b2bad640fb]
      keyPairID: cca5a5a19e4d6e3c1846d424
      bootVolumeID: e8e5216afcbd04c340212ef7
      elasticIPID: c17c627923c6612f48268673
      volumeIDs: [e8e5216afcbd04c340212ef7, b4862b21fb97d43588561712]
      managedTags: [web-server]
      appliedSpec: b0f6aa1f0993
      dataVolumeIDs: [b4862b21fb97d43588561712]
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop
      namespace: default
      uid: 553d3f0e-c8ca-4bce-8d75-b379512f573f
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '220'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"7ec43645-2083-462f-901c-bc018a641687","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:11.794Z 553d3f0e-c8ca-4bce-8d75-b379512f573f', arubacloud.com/resource-tenant: ARU-000001 553d3f0e-c8ca-4bce-8d75-b379512f573f, arubacloud.com/installation: '- c965505b-bddb-481f-a611-4f20a104a37b 553d3f0e-c8ca-4bce-8d75-b379512f573f', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 553d3f0e-c8ca-4bce-8d75-b379512f573f, arubacloud.com/resource-account: 654c2dacc8d7 553d3f0e-c8ca-4bce-8d75-b379512f573f, arubacloud.com/created-id: c17c627923c6612f48268673 553d3f0e-c8ca-4bce-8d75-b379512f573f, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: 7ec43645-2083-462f-901c-bc018a641687}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}]
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 86cae09423aa
      installation: '- c965505b-bddb-481f-a611-4f20a104a37b'
      cloudState: NotUsed
      address: 203.0.113.3
      usedBy: default/shop
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: by-id
      namespace: default
      annotations: {arubacloud.com/resource-id: 5ba91faf7a024204f7c1bd87, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"7ec43645-2083-462f-901c-bc018a641687","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/installation: '- c965505b-bddb-481f-a611-4f20a104a37b c1ed8283-0a5c-44f2-99f0-9cb6f7d5567f', arubacloud.com/resource-tenant: ARU-000001 c1ed8283-0a5c-44f2-99f0-9cb6f7d5567f, arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps c1ed8283-0a5c-44f2-99f0-9cb6f7d5567f, arubacloud.com/resource-account: 654c2dacc8d7 c1ed8283-0a5c-44f2-99f0-9cb6f7d5567f}
      uid: c1ed8283-0a5c-44f2-99f0-9cb6f7d5567f
      creationTimestamp: '2027-01-05T17:14:11Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/resource-id': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '173'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      labels: {arubacloud.com/owner-project: 7ec43645-2083-462f-901c-bc018a641687}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}]
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Adopted
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      account: 654c2dacc8d7
      installation: '- c965505b-bddb-481f-a611-4f20a104a37b'
      cloudState: NotUsed
      address: 203.0.113.1
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: by-name
      namespace: default
      annotations: {arubacloud.com/adoption-policy: if-unowned, arubacloud.com/delete-policy: delete, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"7ec43645-2083-462f-901c-bc018a641687","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: none 3dfe1814-5566-4e89-a10b-312917139b4f, arubacloud.com/resource-tenant: ARU-000001 3dfe1814-5566-4e89-a10b-312917139b4f, arubacloud.com/installation: '- c965505b-bddb-481f-a611-4f20a104a37b 3dfe1814-5566-4e89-a10b-312917139b4f', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 3dfe1814-5566-4e89-a10b-312917139b4f, arubacloud.com/resource-account: 654c2dacc8d7 3dfe1814-5566-4e89-a10b-312917139b4f, arubacloud.com/resource-id: e87a1613e443df789558867f}
      uid: 3dfe1814-5566-4e89-a10b-312917139b4f
      creationTimestamp: '2027-01-05T17:14:11Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/adoption-policy': {}, 'f:arubacloud.com/delete-policy': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-id': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '189'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      labels: {arubacloud.com/owner-project: 7ec43645-2083-462f-901c-bc018a641687}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}]
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Adopted
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      defaultedFields: [region, billingPeriod]
      installation: '- c965505b-bddb-481f-a611-4f20a104a37b'
      cloudState: NotUsed
      address: 203.0.113.2
  keypairs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KeyPair
    metadata:
      name: shop
      namespace: default
      uid: d9a79e8c-5545-49af-8cea-22b19bf62701
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:value': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-keypairs.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '172'
      finalizers: [metacontroller.io/compositecontroller-keypairs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"7ec43645-2083-462f-901c-bc018a641687","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:11.795Z d9a79e8c-5545-49af-8cea-22b19bf62701', arubacloud.com/resource-tenant: ARU-000001 d9a79e8c-5545-49af-8cea-22b19bf62701, arubacloud.com/installation: '- c965505b-bddb-481f-a611-4f20a104a37b d9a79e8c-5545-49af-8cea-22b19bf62701', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/keyPairs d9a79e8c-5545-49af-8cea-22b19bf62701, arubacloud.com/resource-account: 654c2dacc8d7 d9a79e8c-5545-49af-8cea-22b19bf62701, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 d9a79e8c-5545-49af-8cea-22b19bf62701}
      labels: {arubacloud.com/owner-project: 7ec43645-2083-462f-901c-bc018a641687}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}]
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 6ea504239475
      installation: '- c965505b-bddb-481f-a611-4f20a104a37b'
      cloudState: Active
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: b3dd1641-afa9-4de3-b7a9-ac22cf63635f
      creationTimestamp: '2027-01-05T17:14:02Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: c965505b-bddb-481f-a611-4f20a104a37b
      creationTimestamp: '2027-01-05T17:14:02Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 6933091c-3b61-442e-b266-b52833aebba3
      creationTimestamp: '2027-01-05T17:14:02Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 7ec43645-2083-462f-901c-bc018a641687
      creationTimestamp: '2027-01-05T17:14:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '71'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:14:09.829Z 7ec43645-2083-462f-901c-bc018a641687', arubacloud.com/resource-tenant: ARU-000001 7ec43645-2083-462f-901c-bc018a641687, arubacloud.com/installation: '- c965505b-bddb-481f-a611-4f20a104a37b 7ec43645-2083-462f-901c-bc018a641687', arubacloud.com/resource-path: /projects 7ec43645-2083-462f-901c-bc018a641687, arubacloud.com/resource-account: 654c2dacc8d7 7ec43645-2083-462f-901c-bc018a641687, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 7ec43645-2083-462f-901c-bc018a641687}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:09Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- c965505b-bddb-481f-a611-4f20a104a37b'
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: shop
      namespace: default
      uid: 690404f0-30fc-4110-aa83-b14c2a608c92
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-wqyuzrjc-7ec43645-2083-462f-901c-bc018a641687': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '190'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"9ab6b0b3-9af2-47d0-9c5e-f3577da73499","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:12.484Z 690404f0-30fc-4110-aa83-b14c2a608c92', arubacloud.com/resource-tenant: ARU-000001 690404f0-30fc-4110-aa83-b14c2a608c92, arubacloud.com/installation: '- c965505b-bddb-481f-a611-4f20a104a37b 690404f0-30fc-4110-aa83-b14c2a608c92', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/securityGroups 690404f0-30fc-4110-aa83-b14c2a608c92, arubacloud.com/resource-account: 654c2dacc8d7 690404f0-30fc-4110-aa83-b14c2a608c92, arubacloud.com/created-id: e61a441c12e0c8b2bad640fb 690404f0-30fc-4110-aa83-b14c2a608c92}
      labels: {arubacloud.com/uses-wqyuzrjc-7ec43645-2083-462f-901c-bc018a641687: 'true', arubacloud.com/owner-vpc: 9ab6b0b3-9af2-47d0-9c5e-f3577da73499}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [firewall, front-end]
      vpcReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      account: 654c2dacc8d7
      resourceID: e61a441c12e0c8b2bad640fb
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 23a7711a8133287637ebdcd9]
      appliedSpec: 69d10899f193
      installation: '- c965505b-bddb-481f-a611-4f20a104a37b'
      cloudState: Active
  securityrules.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: egress-shop
      namespace: default
      uid: 0653f2f9-d43a-4fc6-9af9-e1f005b141bb
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:target': {'f:type': {}, 'f:value': {}}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-fjixgngu-9ab6b0b3-9af2-47d0-9c5e-f3577da73499': {}, 'f:arubacloud.com/uses-wqyuzrjc-7ec43645-2083-462f-901c-bc018a641687': {}}}}}]
      resourceVersion: '210'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop","uid":"690404f0-30fc-4110-aa83-b14c2a608c92","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:13.405Z 0653f2f9-d43a-4fc6-9af9-e1f005b141bb', arubacloud.com/resource-tenant: ARU-000001 0653f2f9-d43a-4fc6-9af9-e1f005b141bb, arubacloud.com/installation: '- c965505b-bddb-481f-a611-4f20a104a37b 0653f2f9-d43a-4fc6-9af9-e1f005b141bb', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/securityGroups/e61a441c12e0c8b2bad640fb/securityRules 0653f2f9-d43a-4fc6-9af9-e1f005b141bb, arubacloud.com/resource-account: 654c2dacc8d7 0653f2f9-d43a-4fc6-9af9-e1f005b141bb, arubacloud.com/requested: 08c9964f0540 0653f2f9-d43a-4fc6-9af9-e1f005b141bb, arubacloud.com/created-id: 5487ce1eaf19922ad9b8a714 0653f2f9-d43a-4fc6-9af9-e1f005b141bb}
      labels: {arubacloud.com/uses-fjixgngu-9ab6b0b3-9af2-47d0-9c5e-f3577da73499: 'true', arubacloud.com/uses-wqyuzrjc-7ec43645-2083-462f-901c-bc018a641687: 'true', arubacloud.com/owner-securitygroup: 690404f0-30fc-4110-aa83-b14c2a608c92}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      securityGroupID: e61a441c12e0c8b2bad640fb
      account: 654c2dacc8d7
      resourceID: 5487ce1eaf19922ad9b8a714
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop e61a441c12e0c8b2bad640fb, vpcReference default/shop 23a7711a8133287637ebdcd9]
      appliedSpec: ac3e15664eab
      hiddenFields: [tags]
      installation: '- c965505b-bddb-481f-a611-4f20a104a37b'
      cloudState: Active
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: ingress-shop
      namespace: default
      uid: 0b64e0b8-dc7c-4128-bc43-ab1c6975dacf
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:target': {'f:type': {}, 'f:value': {}}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-fjixgngu-9ab6b0b3-9af2-47d0-9c5e-f3577da73499': {}, 'f:arubacloud.com/uses-wqyuzrjc-7ec43645-2083-462f-901c-bc018a641687': {}}}}}]
      resourceVersion: '211'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop","uid":"690404f0-30fc-4110-aa83-b14c2a608c92","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:13.405Z 0b64e0b8-dc7c-4128-bc43-ab1c6975dacf', arubacloud.com/resource-tenant: ARU-000001 0b64e0b8-dc7c-4128-bc43-ab1c6975dacf, arubacloud.com/installation: '- c965505b-bddb-481f-a611-4f20a104a37b 0b64e0b8-dc7c-4128-bc43-ab1c6975dacf', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/securityGroups/e61a441c12e0c8b2bad640fb/securityRules 0b64e0b8-dc7c-4128-bc43-ab1c6975dacf, arubacloud.com/resource-account: 654c2dacc8d7 0b64e0b8-dc7c-4128-bc43-ab1c6975dacf, arubacloud.com/requested: 9ae231ca4ab6 0b64e0b8-dc7c-4128-bc43-ab1c6975dacf, arubacloud.com/created-id: 19c78df48f4ff31e78de5857 0b64e0b8-dc7c-4128-bc43-ab1c6975dacf}
      labels: {arubacloud.com/uses-fjixgngu-9ab6b0b3-9af2-47d0-9c5e-f3577da73499: 'true', arubacloud.com/uses-wqyuzrjc-7ec43645-2083-462f-901c-bc018a641687: 'true', arubacloud.com/owner-securitygroup: 690404f0-30fc-4110-aa83-b14c2a608c92}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      securityGroupID: e61a441c12e0c8b2bad640fb
      account: 654c2dacc8d7
      resourceID: 19c78df48f4ff31e78de5857
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop e61a441c12e0c8b2bad640fb, vpcReference default/shop 23a7711a8133287637ebdcd9]
      appliedSpec: 2e0f63853832
      hiddenFields: [tags]
      installation: '- c965505b-bddb-481f-a611-4f20a104a37b'
      cloudState: Active
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop
      namespace: default
      uid: 85661dec-a187-4abf-af00-75dd00d58977
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:enabled': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-wqyuzrjc-7ec43645-2083-462f-901c-bc018a641687': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:13Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '192'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"9ab6b0b3-9af2-47d0-9c5e-f3577da73499","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:12.478Z 85661dec-a187-4abf-af00-75dd00d58977', arubacloud.com/resource-tenant: ARU-000001 85661dec-a187-4abf-af00-75dd00d58977, arubacloud.com/installation: '- c965505b-bddb-481f-a611-4f20a104a37b 85661dec-a187-4abf-af00-75dd00d58977', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/subnets 85661dec-a187-4abf-af00-75dd00d58977, arubacloud.com/resource-account: 654c2dacc8d7 85661dec-a187-4abf-af00-75dd00d58977, arubacloud.com/created-id: 19488dec4f65d4d9259f4329 85661dec-a187-4abf-af00-75dd00d58977}
      labels: {arubacloud.com/uses-wqyuzrjc-7ec43645-2083-462f-901c-bc018a641687: 'true', arubacloud.com/owner-vpc: 9ab6b0b3-9af2-47d0-9c5e-f3577da73499}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:12Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:13Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      account: 654c2dacc8d7
      resourceID: 19488dec4f65d4d9259f4329
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 23a7711a8133287637ebdcd9]
      appliedSpec: 4d32624feaf4
      installation: '- c965505b-bddb-481f-a611-4f20a104a37b'
      cloudState: Active
      cidr: 192.168.1.0/24
      gateway: 192.168.1.1
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop
      namespace: default
      uid: 9ab6b0b3-9af2-47d0-9c5e-f3577da73499
      creationTimestamp: '2027-01-05T17:14:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '143'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"7ec43645-2083-462f-901c-bc018a641687","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:11.386Z 9ab6b0b3-9af2-47d0-9c5e-f3577da73499', arubacloud.com/resource-tenant: ARU-000001 9ab6b0b3-9af2-47d0-9c5e-f3577da73499, arubacloud.com/installation: '- c965505b-bddb-481f-a611-4f20a104a37b 9ab6b0b3-9af2-47d0-9c5e-f3577da73499', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs 9ab6b0b3-9af2-47d0-9c5e-f3577da73499, arubacloud.com/resource-account: 654c2dacc8d7 9ab6b0b3-9af2-47d0-9c5e-f3577da73499, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 9ab6b0b3-9af2-47d0-9c5e-f3577da73499}
      labels: {arubacloud.com/owner-project: 7ec43645-2083-462f-901c-bc018a641687}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [network, backbone]
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:11Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:10Z'}]
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 1d9ff83e2e44
      installation: '- c965505b-bddb-481f-a611-4f20a104a37b'
      cloudState: Active
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:14:09.871058+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-4z4jufgpivyyigeo
    state: Active
    since: 2027-01-05 17:14:09.871107+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:09.871104+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: from-console
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:10.206191+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags: []
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:14:10.206256+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:10.206233+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: by-name
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:10.254971+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Hour}
    tags: []
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:14:10.255032+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:10.255008+00:00
    disabled_for: []
    revision: 1
  - kind: VPC
    id: 23a7711a8133287637ebdcd9
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:11.501145+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-2vlxbm7q65ker7ze
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:11.901178+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:11.501175+00:00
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
    created: 2027-01-05 17:14:11.963145+00:00
    properties:
      address: 203.0.113.3
      billingPlan: {billingPeriod: Hour}
    tags:
    - public
    - front-end
    - k8s-crwdd6awvdyaqvhf
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:14:13.736928+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:14:12.263173+00:00
    disabled_for: []
    revision: 1
    links:
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
  - kind: KeyPair
    id: cca5a5a19e4d6e3c1846d424
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:11.963622+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    tags:
    - admins
    - k8s-hrjlefpwqnzvlj6m
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:11.963639+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:11.963638+00:00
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
    created: 2027-01-05 17:14:12.001632+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-gy2ajkrdobcc7rgs
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:14:13.736912+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:14:12.601660+00:00
    disabled_for: []
    revision: 1
    links:
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
    hidden:
      booted: true
  - kind: BlockStorage
    id: b4862b21fb97d43588561712
    name: shop-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:12.091261+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - disk
    - k8s-cgnvxjvxnojsgy7a
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:14:15.198868+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:14:14.798867+00:00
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
    created: 2027-01-05 17:14:12.091570+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-3so7ppzalu7xmb76
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:14:12.491579+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:12.091578+00:00
    disabled_for: []
    revision: 1
  - kind: Subnet
    id: 19488dec4f65d4d9259f4329
    name: shop
    parent:
      $resource: 23a7711a8133287637ebdcd9
    owner: aruba-local
    created: 2027-01-05 17:14:12.560066+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-q37y5ndvgmtfdxfu
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:12.960090+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:12.560089+00:00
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
    created: 2027-01-05 17:14:12.561217+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-3ctl5bejxkd3g5qf
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:12.961238+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:12.561237+00:00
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
    created: 2027-01-05 17:14:13.450076+00:00
    properties:
      direction: Egress
      protocol: TCP
      port: 8080-8090
      target: {kind: IP, value: 0.0.0.0/0}
    tags: []
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:13.650102+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:13.450101+00:00
    disabled_for: []
    revision: 1
    hidden:
      dropped_tags: [firewall, front-end, k8s-kuxvawbqzwkp7m2z]
  - kind: SecurityRule
    id: 19c78df48f4ff31e78de5857
    name: ingress-shop
    parent:
      $resource: e61a441c12e0c8b2bad640fb
    owner: aruba-local
    created: 2027-01-05 17:14:13.450393+00:00
    properties:
      direction: Ingress
      protocol: TCP
      port: 8080-8090
      target: {kind: IP, value: 0.0.0.0/0}
    tags: []
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:13.650402+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:13.450401+00:00
    disabled_for: []
    revision: 1
    hidden:
      dropped_tags: [firewall, front-end, k8s-zoixofinmit5mwlh]
  - kind: CloudServer
    id: 50f244556f25e2a25a921187
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:13.736846+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO4A8
    tags:
    - web-server
    - k8s-nsa5g66phacl2gqj
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:15.198849+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:14:14.798846+00:00
    disabled_for: []
    revision: 1
    links:
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
      19488dec4f65d4d9259f4329: {$resource: 19488dec4f65d4d9259f4329}
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
      b4862b21fb97d43588561712: {$resource: b4862b21fb97d43588561712}
    hidden:
      vpc: {$resource: 23a7711a8133287637ebdcd9}
      boot: {$resource: e8e5216afcbd04c340212ef7}
      key: {$resource: cca5a5a19e4d6e3c1846d424}
      interfaces: [{subnet: {$resource: 19488dec4f65d4d9259f4329}, mac: 'fa:16:3e:00:00:01', ip: 192.168.1.10}]
      userData: ''
      halts: false
  settled: []
