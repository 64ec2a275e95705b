# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:17:27.466957+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop
      namespace: default
      uid: 4b6312e8-9591-409e-9000-990cced35324
      creationTimestamp: '2027-01-05T17:17:16Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:22Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '169'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"f5965fae-194e-4fa3-918e-9919d8922724","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:17.760Z 4b6312e8-9591-409e-9000-990cced35324', arubacloud.com/resource-tenant: ARU-000001 4b6312e8-9591-409e-9000-990cced35324, arubacloud.com/installation: '- 666679f3-a52b-4181-9190-0ca273795ad3 4b6312e8-9591-409e-9000-990cced35324', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 4b6312e8-9591-409e-9000-990cced35324, arubacloud.com/resource-account: 654c2dacc8d7 4b6312e8-9591-409e-9000-990cced35324, arubacloud.com/created-id: c17c627923c6612f48268673 4b6312e8-9591-409e-9000-990cced35324, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: f5965fae-194e-4fa3-918e-9919d8922724}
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
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:17Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:18Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:18Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:18Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:16Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: af6fe3657b62
      installation: '- 666679f3-a52b-4181-9190-0ca273795ad3'
      cloudState: Used
      sizeGB: 40
      usedBy: default/shop
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-data
      namespace: default
      uid: de03cb37-2a86-48d0-9321-14466bbde12c
      creationTimestamp: '2027-01-05T17:17:16Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:22Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '172'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"f5965fae-194e-4fa3-918e-9919d8922724","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:17.785Z de03cb37-2a86-48d0-9321-14466bbde12c', arubacloud.com/resource-tenant: ARU-000001 de03cb37-2a86-48d0-9321-14466bbde12c, arubacloud.com/installation: '- 666679f3-a52b-4181-9190-0ca273795ad3 de03cb37-2a86-48d0-9321-14466bbde12c', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages de03cb37-2a86-48d0-9321-14466bbde12c, arubacloud.com/resource-account: 654c2dacc8d7 de03cb37-2a86-48d0-9321-14466bbde12c, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 de03cb37-2a86-48d0-9321-14466bbde12c, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: f5965fae-194e-4fa3-918e-9919d8922724}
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
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:17Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:18Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:18Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:18Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:16Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: a98dae8db182
      installation: '- 666679f3-a52b-4181-9190-0ca273795ad3'
      cloudState: Used
      sizeGB: 40
      usedBy: default/shop
  cloudservers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: CloudServer
    metadata:
      name: shop
      namespace: default
      uid: 8765fb2a-3faf-4098-949e-bb5e835a51be
      creationTimestamp: '2027-01-05T17:17:16Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-cloudservers.arubacloud.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:22Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:bootVolumeReference': {'f:name': {}, 'f:namespace': {}}, 'f:dataVolumeReferences': {}, 'f:elasticIPReference': {'f:name': {}, 'f:namespace': {}}, 'f:flavorName': {}, 'f:keyPairReference': {'f:name': {}, 'f:namespace': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:resizePolicy': {}, 'f:securityGroupReferences': {}, 'f:subnetReferences': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:24Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/attachments': {}, 'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resizing': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-avlgyrnf-846baf2f-a0cb-4bec-99ab-a6e353acfc68': {}, 'f:arubacloud.com/uses-drursjol-b28857ed-7b25-4d00-a014-3434c073f392': {}, 'f:arubacloud.com/uses-kqgclqva-4b6312e8-9591-409e-9000-990cced35324': {}, 'f:arubacloud.com/uses-mhxxwpsa-643fd96a-909e-438b-8c2e-118e0c21e384': {}, 'f:arubacloud.com/uses-raksbqrr-a9e2af8a-4f60-4b2c-b064-d1f7ef797ce0': {}, 'f:arubacloud.com/uses-uqcsbrbh-e3744e15-8400-46f0-bec8-77a20c09440e': {}, 'f:arubacloud.com/uses-vnkabbcb-de03cb37-2a86-48d0-9321-14466bbde12c': {}}}}}]
      resourceVersion: '177'
      finalizers: [metacontroller.io/compositecontroller-cloudservers.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"f5965fae-194e-4fa3-918e-9919d8922724","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:20.166Z 8765fb2a-3faf-4098-949e-bb5e835a51be', arubacloud.com/resource-tenant: ARU-000001 8765fb2a-3faf-4098-949e-bb5e835a51be, arubacloud.com/installation: '- 666679f3-a52b-4181-9190-0ca273795ad3 8765fb2a-3faf-4098-949e-bb5e835a51be', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers 8765fb2a-3faf-4098-949e-bb5e835a51be, arubacloud.com/resource-account: 654c2dacc8d7 8765fb2a-3faf-4098-949e-bb5e835a51be, arubacloud.com/attachments: '{"dataVolumeReferences":["cca5a5a19e4d6e3c1846d424"],"elasticIPReference":["e87a1613e443df789558867f"],"securityGroupReferences":["e8e5216afcbd04c340212ef7"],"subnetReferences":["b4862b21fb97d43588561712"]} 8765fb2a-3faf-4098-949e-bb5e835a51be', arubacloud.com/created-id: e6f4590b9a164106cf6a659e 8765fb2a-3faf-4098-949e-bb5e835a51be, arubacloud.com/resizing: '{"resourceID":"e6f4590b9a164106cf6a659e","previous":"CSO1A2","stopped":false,"sent_at":"2027-01-05T17:17:24.634686Z"} 8765fb2a-3faf-4098-949e-bb5e835a51be'}
      labels: {arubacloud.com/uses-avlgyrnf-846baf2f-a0cb-4bec-99ab-a6e353acfc68: 'true', arubacloud.com/uses-drursjol-b28857ed-7b25-4d00-a014-3434c073f392: 'true', arubacloud.com/uses-kqgclqva-4b6312e8-9591-409e-9000-990cced35324: 'true', arubacloud.com/uses-mhxxwpsa-643fd96a-909e-438b-8c2e-118e0c21e384: 'true', arubacloud.com/uses-raksbqrr-a9e2af8a-4f60-4b2c-b064-d1f7ef797ce0: 'true', arubacloud.com/uses-uqcsbrbh-e3744e15-8400-46f0-bec8-77a20c09440e: 'true', arubacloud.com/uses-vnkabbcb-de03cb37-2a86-48d0-9321-14466bbde12c: 'true', arubacloud.com/owner-project: f5965fae-194e-4fa3-918e-9919d8922724}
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
      resizePolicy: Replace
    status:
      observedGeneration: 2
      phase: Updating
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:20Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:21Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:22Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:22Z'}, {type: Updating, status: 'True', reason: Synchronizing, message: Updating Synchronizing - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:22Z'}, {type: Ready, status: 'False', reason: Resizing, message: Waiting until the cloud has deleted the server e6f4590b9a164106cf6a659e for the resize, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:22Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:16Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      flavorName: CSO1A2
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      boundReferences: [bootVolumeReference default/shop c17c627923c6612f48268673, keyPairReference default/shop 23a7711a8133287637ebdcd9, projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      installation: '- 666679f3-a52b-4181-9190-0ca273795ad3'
      cloudState: Deleting
      publicIP: 203.0.113.1
      vpcID: 5ba91faf7a024204f7c1bd87
      subnetIDs: [b4862b21fb97d43588561712]
      securityGroupIDs: [e8e5216afcbd04c340212ef7]
      keyPairID: 23a7711a8133287637ebdcd9
      bootVolumeID: c17c627923c6612f48268673
      elasticIPID: e87a1613e443df789558867f
      volumeIDs: [c17c627923c6612f48268673, cca5a5a19e4d6e3c1846d424]
      appliedSpec: 3083e61a6fde
      dataVolumeIDs: [cca5a5a19e4d6e3c1846d424]
      differingFields: [flavorName]
      resize: {resourceID: e6f4590b9a164106cf6a659e, previous: CSO1A2, stopped: false, deleteAccepted: true}
      phaseStartTime: '2027-01-05T17:17:22.357Z'
      message: Waiting until the cloud has deleted the server e6f4590b9a164106cf6a659e for the resize
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop
      namespace: default
      uid: 846baf2f-a0cb-4bec-99ab-a6e353acfc68
      creationTimestamp: '2027-01-05T17:17:16Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:22Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '173'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"f5965fae-194e-4fa3-918e-9919d8922724","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:17.758Z 846baf2f-a0cb-4bec-99ab-a6e353acfc68', arubacloud.com/resource-tenant: ARU-000001 846baf2f-a0cb-4bec-99ab-a6e353acfc68, arubacloud.com/installation: '- 666679f3-a52b-4181-9190-0ca273795ad3 846baf2f-a0cb-4bec-99ab-a6e353acfc68', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 846baf2f-a0cb-4bec-99ab-a6e353acfc68, arubacloud.com/resource-account: 654c2dacc8d7 846baf2f-a0cb-4bec-99ab-a6e353acfc68, arubacloud.com/created-id: e87a1613e443df789558867f 846baf2f-a0cb-4bec-99ab-a6e353acfc68, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: f5965fae-194e-4fa3-918e-9919d8922724}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [public, front-end]
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:17Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:18Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:18Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:18Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:16Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 86cae09423aa
      installation: '- 666679f3-a52b-4181-9190-0ca273795ad3'
      cloudState: Used
      address: 203.0.113.1
      usedBy: default/shop
  keypairs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KeyPair
    metadata:
      name: shop
      namespace: default
      uid: b28857ed-7b25-4d00-a014-3434c073f392
      creationTimestamp: '2027-01-05T17:17:16Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:value': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-keypairs.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:18Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '136'
      finalizers: [metacontroller.io/compositecontroller-keypairs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"f5965fae-194e-4fa3-918e-9919d8922724","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:17.759Z b28857ed-7b25-4d00-a014-3434c073f392', arubacloud.com/resource-tenant: ARU-000001 b28857ed-7b25-4d00-a014-3434c073f392, arubacloud.com/installation: '- 666679f3-a52b-4181-9190-0ca273795ad3 b28857ed-7b25-4d00-a014-3434c073f392', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/keyPairs b28857ed-7b25-4d00-a014-3434c073f392, arubacloud.com/resource-account: 654c2dacc8d7 b28857ed-7b25-4d00-a014-3434c073f392, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 b28857ed-7b25-4d00-a014-3434c073f392}
      labels: {arubacloud.com/owner-project: f5965fae-194e-4fa3-918e-9919d8922724}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [admins]
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:17Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:18Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:18Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:18Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:16Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 6ea504239475
      installation: '- 666679f3-a52b-4181-9190-0ca273795ad3'
      cloudState: Active
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 284c65fe-99cc-4ca8-a4e1-4cae1a36ff5a
      creationTimestamp: '2027-01-05T17:17:13Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 666679f3-a52b-4181-9190-0ca273795ad3
      creationTimestamp: '2027-01-05T17:17:13Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 5db8e5fa-9c7d-41c3-a433-a1c92f86949a
      creationTimestamp: '2027-01-05T17:17:13Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: f5965fae-194e-4fa3-918e-9919d8922724
      creationTimestamp: '2027-01-05T17:17:16Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '103'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:17:16.966Z f5965fae-194e-4fa3-918e-9919d8922724', arubacloud.com/resource-tenant: ARU-000001 f5965fae-194e-4fa3-918e-9919d8922724, arubacloud.com/installation: '- 666679f3-a52b-4181-9190-0ca273795ad3 f5965fae-194e-4fa3-918e-9919d8922724', arubacloud.com/resource-path: /projects f5965fae-194e-4fa3-918e-9919d8922724, arubacloud.com/resource-account: 654c2dacc8d7 f5965fae-194e-4fa3-918e-9919d8922724, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 f5965fae-194e-4fa3-918e-9919d8922724}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:17Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:17Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:17Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:16Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 666679f3-a52b-4181-9190-0ca273795ad3'
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: shop
      namespace: default
      uid: 643fd96a-909e-438b-8c2e-118e0c21e384
      creationTimestamp: '2027-01-05T17:17:16Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:19Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-eocigggn-f5965fae-194e-4fa3-918e-9919d8922724': {}}}}}]
      resourceVersion: '151'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"a9e2af8a-4f60-4b2c-b064-d1f7ef797ce0","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:19.096Z 643fd96a-909e-438b-8c2e-118e0c21e384', arubacloud.com/resource-tenant: ARU-000001 643fd96a-909e-438b-8c2e-118e0c21e384, arubacloud.com/installation: '- 666679f3-a52b-4181-9190-0ca273795ad3 643fd96a-909e-438b-8c2e-118e0c21e384', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/securityGroups 643fd96a-909e-438b-8c2e-118e0c21e384, arubacloud.com/resource-account: 654c2dacc8d7 643fd96a-909e-438b-8c2e-118e0c21e384, arubacloud.com/created-id: e8e5216afcbd04c340212ef7 643fd96a-909e-438b-8c2e-118e0c21e384}
      labels: {arubacloud.com/uses-eocigggn-f5965fae-194e-4fa3-918e-9919d8922724: 'true', arubacloud.com/owner-vpc: a9e2af8a-4f60-4b2c-b064-d1f7ef797ce0}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [firewall, front-end]
      vpcReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:18Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:19Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:19Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:19Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:16Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5ba91faf7a024204f7c1bd87
      account: 654c2dacc8d7
      resourceID: e8e5216afcbd04c340212ef7
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 69d10899f193
      installation: '- 666679f3-a52b-4181-9190-0ca273795ad3'
      cloudState: Active
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop
      namespace: default
      uid: e3744e15-8400-46f0-bec8-77a20c09440e
      creationTimestamp: '2027-01-05T17:17:16Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:enabled': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:19Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-eocigggn-f5965fae-194e-4fa3-918e-9919d8922724': {}}}}}]
      resourceVersion: '152'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"a9e2af8a-4f60-4b2c-b064-d1f7ef797ce0","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:19.165Z e3744e15-8400-46f0-bec8-77a20c09440e', arubacloud.com/resource-tenant: ARU-000001 e3744e15-8400-46f0-bec8-77a20c09440e, arubacloud.com/installation: '- 666679f3-a52b-4181-9190-0ca273795ad3 e3744e15-8400-46f0-bec8-77a20c09440e', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/subnets e3744e15-8400-46f0-bec8-77a20c09440e, arubacloud.com/resource-account: 654c2dacc8d7 e3744e15-8400-46f0-bec8-77a20c09440e, arubacloud.com/created-id: b4862b21fb97d43588561712 e3744e15-8400-46f0-bec8-77a20c09440e}
      labels: {arubacloud.com/uses-eocigggn-f5965fae-194e-4fa3-918e-9919d8922724: 'true', arubacloud.com/owner-vpc: a9e2af8a-4f60-4b2c-b064-d1f7ef797ce0}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:18Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:19Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:19Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:19Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:16Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5ba91faf7a024204f7c1bd87
      account: 654c2dacc8d7
      resourceID: b4862b21fb97d43588561712
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 4d32624feaf4
      installation: '- 666679f3-a52b-4181-9190-0ca273795ad3'
      cloudState: Active
      cidr: 192.168.1.0/24
      gateway: 192.168.1.1
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop
      namespace: default
      uid: a9e2af8a-4f60-4b2c-b064-d1f7ef797ce0
      creationTimestamp: '2027-01-05T17:17:16Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:18Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '134'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"f5965fae-194e-4fa3-918e-9919d8922724","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:17.757Z a9e2af8a-4f60-4b2c-b064-d1f7ef797ce0', arubacloud.com/resource-tenant: ARU-000001 a9e2af8a-4f60-4b2c-b064-d1f7ef797ce0, arubacloud.com/installation: '- 666679f3-a52b-4181-9190-0ca273795ad3 a9e2af8a-4f60-4b2c-b064-d1f7ef797ce0', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs a9e2af8a-4f60-4b2c-b064-d1f7ef797ce0, arubacloud.com/resource-account: 654c2dacc8d7 a9e2af8a-4f60-4b2c-b064-d1f7ef797ce0, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 a9e2af8a-4f60-4b2c-b064-d1f7ef797ce0}
      labels: {arubacloud.com/owner-project: f5965fae-194e-4fa3-918e-9919d8922724}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [network, backbone]
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:17Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:18Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:18Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:18Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:16Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 1d9ff83e2e44
      installation: '- 666679f3-a52b-4181-9190-0ca273795ad3'
      cloudState: Active
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:17:16.975492+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-qyufachqazxcptrt
    state: Active
    since: 2027-01-05 17:17:16.975515+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:16.975513+00:00
    disabled_for: []
    revision: 1
  - kind: VPC
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:17.914718+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-l5hfqlbv7jpzgn2d
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:18.314758+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:17.914755+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:17.915772+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - public
    - front-end
    - k8s-dkyqx4hifmg3whyr
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:17:20.185412+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:17:18.215805+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
  - kind: KeyPair
    id: 23a7711a8133287637ebdcd9
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:17.950165+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    tags:
    - admins
    - k8s-anpurr74rmhnxt6z
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:17.950196+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:17.950194+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
  - kind: BlockStorage
    id: c17c627923c6612f48268673
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:18.066173+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-ojppbhr7sikqbsxj
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:17:20.185401+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:17:18.666214+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
    hidden:
      booted: true
  - kind: BlockStorage
    id: cca5a5a19e4d6e3c1846d424
    name: shop-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:18.080375+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - disk
    - k8s-mna7itspj7jnc5ma
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:17:22.001054+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:17:21.601053+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
  - kind: SecurityGroup
    id: e8e5216afcbd04c340212ef7
    name: shop
    parent:
      $resource: 5ba91faf7a024204f7c1bd87
    owner: aruba-local
    created: 2027-01-05 17:17:19.153549+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-vbkwlz367gxdi5a5
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:19.553577+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:19.153575+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
  - kind: Subnet
    id: b4862b21fb97d43588561712
    name: shop
    parent:
      $resource: 5ba91faf7a024204f7c1bd87
    owner: aruba-local
    created: 2027-01-05 17:17:19.215550+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-ctdijlu5cgbys6js
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:19.615575+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:19.215574+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
    hidden:
      leases: 1
  - kind: CloudServer
    id: e6f4590b9a164106cf6a659e
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:20.185348+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO1A2
    tags:
    - web-server
    - k8s-dh7vkppl5h3urmvn
    region: ITBG-Bergamo
    state: Deleting
    since: 2027-01-05 17:17:22.245359+00:00
    previous_state:
    - Active
    - 2027-01-05 17:17:22.001041+00:00
    disabled_for: []
    revision: 1
    links:
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
      b4862b21fb97d43588561712: {$resource: b4862b21fb97d43588561712}
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
    hidden:
      vpc: {$resource: 5ba91faf7a024204f7c1bd87}
      boot: {$resource: c17c627923c6612f48268673}
      key: {$resource: 23a7711a8133287637ebdcd9}
      interfaces: [{subnet: {$resource: b4862b21fb97d43588561712}, mac: 'fa:16:3e:00:00:01', ip: 192.168.1.10}]
      userData: ''
      halts: false
  settled:
  - kind: VPC
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:17.914718+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-l5hfqlbv7jpzgn2d
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:18.314758+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:17.914755+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:17.915772+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - public
    - front-end
    - k8s-dkyqx4hifmg3whyr
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:22.845359+00:00
    previous_state:
    - Used
    - 2027-01-05 17:17:20.185412+00:00
    disabled_for: []
    revision: 1
  - kind: KeyPair
    id: 23a7711a8133287637ebdcd9
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:17.950165+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    tags:
    - admins
    - k8s-anpurr74rmhnxt6z
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:17.950196+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:17.950194+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: c17c627923c6612f48268673
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:18.066173+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-ojppbhr7sikqbsxj
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:22.845359+00:00
    previous_state:
    - Used
    - 2027-01-05 17:17:20.185401+00:00
    disabled_for: []
    revision: 1
    hidden:
      booted: true
  - kind: BlockStorage
    id: cca5a5a19e4d6e3c1846d424
    name: shop-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:18.080375+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - disk
    - k8s-mna7itspj7jnc5ma
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:22.845359+00:00
    previous_state:
    - Used
    - 2027-01-05 17:17:22.001054+00:00
    disabled_for: []
    revision: 1
  - kind: SecurityGroup
    id: e8e5216afcbd04c340212ef7
    name: shop
    parent:
      $resource: 5ba91faf7a024204f7c1bd87
    owner: aruba-local
    created: 2027-01-05 17:17:19.153549+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-vbkwlz367gxdi5a5
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:19.553577+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:19.153575+00:00
    disabled_for: []
    revision: 1
  - kind: Subnet
    id: b4862b21fb97d43588561712
    name: shop
    parent:
      $resource: 5ba91faf7a024204f7c1bd87
    owner: aruba-local
    created: 2027-01-05 17:17:19.215550+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-ctdijlu5cgbys6js
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:19.615575+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:19.215574+00:00
    disabled_for: []
    revision: 1
    hidden:
      leases: 1
  - kind: CloudServer
    id: e6f4590b9a164106cf6a659e
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:20.185348+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO1A2
    tags:
    - web-server
    - k8s-dh7vkppl5h3urmvn
    region: ITBG-Bergamo
    state: Deleted
    since: 2027-01-05 17:17:22.845359+00:00
    previous_state:
    - Deleting
    - 2027-01-05 17:17:22.245359+00:00
    disabled_for: []
    revision: 1
    deleted: 2027-01-05 17:17:22.845359+00:00
    hidden:
      vpc: {$resource: 5ba91faf7a024204f7c1bd87}
      boot: {$resource: c17c627923c6612f48268673}
      key: {$resource: 23a7711a8133287637ebdcd9}
      interfaces: [{subnet: {$resource: b4862b21fb97d43588561712}, mac: 'fa:16:3e:00:00:01', ip: 192.168.1.10}]
      userData: ''
      halts: false
