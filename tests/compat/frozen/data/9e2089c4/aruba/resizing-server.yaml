# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:44:48.852905+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop
      namespace: default
      uid: 1805998e-a7cc-4f5b-8e6b-9dcba3282ee1
      creationTimestamp: '2027-01-09T18:43:22Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:22Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:24Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '167'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"b72aa47b-a217-42c3-aaed-33abdec4b0a1","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:43:51.243Z 1805998e-a7cc-4f5b-8e6b-9dcba3282ee1', arubacloud.com/resource-tenant: ARU-000001 1805998e-a7cc-4f5b-8e6b-9dcba3282ee1, arubacloud.com/installation: '- d0b38b1c-255d-4e4a-8cd1-0035493b470f 1805998e-a7cc-4f5b-8e6b-9dcba3282ee1', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 1805998e-a7cc-4f5b-8e6b-9dcba3282ee1, arubacloud.com/resource-account: 654c2dacc8d7 1805998e-a7cc-4f5b-8e6b-9dcba3282ee1, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 1805998e-a7cc-4f5b-8e6b-9dcba3282ee1, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: b72aa47b-a217-42c3-aaed-33abdec4b0a1}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:39Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:54Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:54Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:54Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:25Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: af6fe3657b62
      installation: '- d0b38b1c-255d-4e4a-8cd1-0035493b470f'
      cloudState: Used
      sizeGB: 40
      usedBy: default/shop
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-data
      namespace: default
      uid: be69d0af-a3a7-4f07-833f-c95e0d8c2af1
      creationTimestamp: '2027-01-09T18:43:23Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:23Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:27Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '171'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"b72aa47b-a217-42c3-aaed-33abdec4b0a1","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:43:51.246Z be69d0af-a3a7-4f07-833f-c95e0d8c2af1', arubacloud.com/resource-tenant: ARU-000001 be69d0af-a3a7-4f07-833f-c95e0d8c2af1, arubacloud.com/installation: '- d0b38b1c-255d-4e4a-8cd1-0035493b470f be69d0af-a3a7-4f07-833f-c95e0d8c2af1', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages be69d0af-a3a7-4f07-833f-c95e0d8c2af1, arubacloud.com/resource-account: 654c2dacc8d7 be69d0af-a3a7-4f07-833f-c95e0d8c2af1, arubacloud.com/created-id: c17c627923c6612f48268673 be69d0af-a3a7-4f07-833f-c95e0d8c2af1, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: b72aa47b-a217-42c3-aaed-33abdec4b0a1}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:39Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:55Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:55Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:55Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:26Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: a98dae8db182
      installation: '- d0b38b1c-255d-4e4a-8cd1-0035493b470f'
      cloudState: Used
      sizeGB: 40
      usedBy: default/shop
  cloudservers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: CloudServer
    metadata:
      name: shop
      namespace: default
      uid: f53345d5-9f9f-4b33-aa71-52e3768db6ea
      creationTimestamp: '2027-01-09T18:43:23Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-cloudservers.arubacloud.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:26Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:bootVolumeReference': {'f:name': {}, 'f:namespace': {}}, 'f:dataVolumeReferences': {}, 'f:elasticIPReference': {'f:name': {}, 'f:namespace': {}}, 'f:flavorName': {}, 'f:keyPairReference': {'f:name': {}, 'f:namespace': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:resizePolicy': {}, 'f:securityGroupReferences': {}, 'f:subnetReferences': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/attachments': {}, 'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resizing': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-iqqtrazd-4b322603-023b-4706-83ee-d429d49d223c': {}, 'f:arubacloud.com/uses-jqgkkace-b11e1f67-7a1b-476e-8f79-61f16980ada7': {}, 'f:arubacloud.com/uses-rmwyiwhq-f7628f75-0437-4965-a00f-ec44d9e0b88c': {}, 'f:arubacloud.com/uses-snbismdc-53ceebc2-b87a-49fe-87fa-461e2e1d209c': {}, 'f:arubacloud.com/uses-sxmwtndp-be69d0af-a3a7-4f07-833f-c95e0d8c2af1': {}, 'f:arubacloud.com/uses-tpslemhm-1805998e-a7cc-4f5b-8e6b-9dcba3282ee1': {}, 'f:arubacloud.com/uses-vtmcrzyy-3ae96f33-3139-46a5-a9a0-f5b3bdcef68f': {}}}}}]
      resourceVersion: '176'
      finalizers: [metacontroller.io/compositecontroller-cloudservers.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"b72aa47b-a217-42c3-aaed-33abdec4b0a1","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:44:17.064Z f53345d5-9f9f-4b33-aa71-52e3768db6ea', arubacloud.com/resource-tenant: ARU-000001 f53345d5-9f9f-4b33-aa71-52e3768db6ea, arubacloud.com/installation: '- d0b38b1c-255d-4e4a-8cd1-0035493b470f f53345d5-9f9f-4b33-aa71-52e3768db6ea', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers f53345d5-9f9f-4b33-aa71-52e3768db6ea, arubacloud.com/resource-account: 654c2dacc8d7 f53345d5-9f9f-4b33-aa71-52e3768db6ea, arubacloud.com/attachments: '{"dataVolumeReferences":["c17c627923c6612f48268673"],"elasticIPReference":["e87a1613e443df789558867f"],"securityGroupReferences":["b4862b21fb97d43588561712"],"subnetReferences":["e8e5216afcbd04c340212ef7"]} f53345d5-9f9f-4b33-aa71-52e3768db6ea', arubacloud.com/requested: bootVolumeReference default/shop 23a7711a8133287637ebdcd9;keyPairReference default/shop cca5a5a19e4d6e3c1846d424;userData none;userDataFrom.secretKeyRef none;userDataRevision none;userDataVariables none f53345d5-9f9f-4b33-aa71-52e3768db6ea, arubacloud.com/created-id: e6f4590b9a164106cf6a659e f53345d5-9f9f-4b33-aa71-52e3768db6ea, arubacloud.com/resizing: '{"resourceID":"e6f4590b9a164106cf6a659e","previous":"CSO1A2","stopped":false,"losses":["its private address may change from 192.168.1.10"],"sent_at":"2027-01-09T18:44:38.431863Z"} f53345d5-9f9f-4b33-aa71-52e3768db6ea'}
      labels: {arubacloud.com/uses-iqqtrazd-4b322603-023b-4706-83ee-d429d49d223c: 'true', arubacloud.com/uses-jqgkkace-b11e1f67-7a1b-476e-8f79-61f16980ada7: 'true', arubacloud.com/uses-rmwyiwhq-f7628f75-0437-4965-a00f-ec44d9e0b88c: 'true', arubacloud.com/uses-snbismdc-53ceebc2-b87a-49fe-87fa-461e2e1d209c: 'true', arubacloud.com/uses-sxmwtndp-be69d0af-a3a7-4f07-833f-c95e0d8c2af1: 'true', arubacloud.com/uses-tpslemhm-1805998e-a7cc-4f5b-8e6b-9dcba3282ee1: 'true', arubacloud.com/uses-vtmcrzyy-3ae96f33-3139-46a5-a9a0-f5b3bdcef68f: 'true', arubacloud.com/owner-project: b72aa47b-a217-42c3-aaed-33abdec4b0a1}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:09Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:22Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:24Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:34Z'}, {type: Updating, status: 'True', reason: Synchronizing, message: Updating Synchronizing - OK, observedGeneration: 2, lastTransitionTime: '2027-01-09T18:44:34Z'}, {type: Ready, status: 'False', reason: Resizing, message: Waiting until the cloud has deleted the server e6f4590b9a164106cf6a659e for the resize, observedGeneration: 2, lastTransitionTime: '2027-01-09T18:44:34Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 2, lastTransitionTime: '2027-01-09T18:43:26Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      flavorName: CSO1A2
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      boundReferences: [bootVolumeReference default/shop 23a7711a8133287637ebdcd9, keyPairReference default/shop cca5a5a19e4d6e3c1846d424, projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      builtFrom: [bootVolumeReference default/shop 23a7711a8133287637ebdcd9, keyPairReference default/shop cca5a5a19e4d6e3c1846d424, userData none, userDataFrom.secretKeyRef none, userDataRevision none, userDataVariables none]
      installation: '- d0b38b1c-255d-4e4a-8cd1-0035493b470f'
      cloudState: Active
      addresses: 192.168.1.10
      publicIP: 203.0.113.1
      vpcID: 5ba91faf7a024204f7c1bd87
      subnetIDs: [e8e5216afcbd04c340212ef7]
      securityGroupIDs: [b4862b21fb97d43588561712]
      keyPairID: cca5a5a19e4d6e3c1846d424
      bootVolumeID: 23a7711a8133287637ebdcd9
      elasticIPID: e87a1613e443df789558867f
      volumeIDs: [23a7711a8133287637ebdcd9, c17c627923c6612f48268673]
      managedTags: [web-server]
      appliedSpec: f660210301ca
      dataVolumeIDs: [c17c627923c6612f48268673]
      differingFields: [flavorName]
      resize: {resourceID: e6f4590b9a164106cf6a659e, previous: CSO1A2, stopped: false, deleteAccepted: true, losses: [its private address may change from 192.168.1.10]}
      phaseStartTime: '2027-01-09T18:44:34.640Z'
      message: Waiting until the cloud has deleted the server e6f4590b9a164106cf6a659e for the resize
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop
      namespace: default
      uid: f7628f75-0437-4965-a00f-ec44d9e0b88c
      creationTimestamp: '2027-01-09T18:43:22Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:22Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:27Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '172'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"b72aa47b-a217-42c3-aaed-33abdec4b0a1","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:43:51.116Z f7628f75-0437-4965-a00f-ec44d9e0b88c', arubacloud.com/resource-tenant: ARU-000001 f7628f75-0437-4965-a00f-ec44d9e0b88c, arubacloud.com/installation: '- d0b38b1c-255d-4e4a-8cd1-0035493b470f f7628f75-0437-4965-a00f-ec44d9e0b88c', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps f7628f75-0437-4965-a00f-ec44d9e0b88c, arubacloud.com/resource-account: 654c2dacc8d7 f7628f75-0437-4965-a00f-ec44d9e0b88c, arubacloud.com/created-id: e87a1613e443df789558867f f7628f75-0437-4965-a00f-ec44d9e0b88c, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: b72aa47b-a217-42c3-aaed-33abdec4b0a1}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [public, front-end]
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:39Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:54Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:54Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:54Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:25Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 86cae09423aa
      installation: '- d0b38b1c-255d-4e4a-8cd1-0035493b470f'
      cloudState: Used
      address: 203.0.113.1
      usedBy: default/shop
  keypairs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KeyPair
    metadata:
      name: shop
      namespace: default
      uid: 53ceebc2-b87a-49fe-87fa-461e2e1d209c
      creationTimestamp: '2027-01-09T18:43:23Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:23Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:value': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-keypairs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '138'
      finalizers: [metacontroller.io/compositecontroller-keypairs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"b72aa47b-a217-42c3-aaed-33abdec4b0a1","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:43:51.671Z 53ceebc2-b87a-49fe-87fa-461e2e1d209c', arubacloud.com/resource-tenant: ARU-000001 53ceebc2-b87a-49fe-87fa-461e2e1d209c, arubacloud.com/installation: '- d0b38b1c-255d-4e4a-8cd1-0035493b470f 53ceebc2-b87a-49fe-87fa-461e2e1d209c', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/keyPairs 53ceebc2-b87a-49fe-87fa-461e2e1d209c, arubacloud.com/resource-account: 654c2dacc8d7 53ceebc2-b87a-49fe-87fa-461e2e1d209c, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 53ceebc2-b87a-49fe-87fa-461e2e1d209c}
      labels: {arubacloud.com/owner-project: b72aa47b-a217-42c3-aaed-33abdec4b0a1}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [admins]
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:39Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:55Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:55Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:55Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:25Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 6ea504239475
      installation: '- d0b38b1c-255d-4e4a-8cd1-0035493b470f'
      cloudState: Active
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 518b7f12-ed3d-4887-9129-a9f544b38b21
      creationTimestamp: '2027-01-09T18:42:24Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:42:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: d0b38b1c-255d-4e4a-8cd1-0035493b470f
      creationTimestamp: '2027-01-09T18:42:24Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:42:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: e49ba99a-ad07-4bda-a281-c0305d437478
      creationTimestamp: '2027-01-09T18:42:24Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:42:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: b72aa47b-a217-42c3-aaed-33abdec4b0a1
      creationTimestamp: '2027-01-09T18:43:22Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:22Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '103'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-09T18:43:28.713Z b72aa47b-a217-42c3-aaed-33abdec4b0a1', arubacloud.com/resource-tenant: ARU-000001 b72aa47b-a217-42c3-aaed-33abdec4b0a1, arubacloud.com/installation: '- d0b38b1c-255d-4e4a-8cd1-0035493b470f b72aa47b-a217-42c3-aaed-33abdec4b0a1', arubacloud.com/resource-path: /projects b72aa47b-a217-42c3-aaed-33abdec4b0a1, arubacloud.com/resource-account: 654c2dacc8d7 b72aa47b-a217-42c3-aaed-33abdec4b0a1, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 b72aa47b-a217-42c3-aaed-33abdec4b0a1}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:37Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:37Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:37Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:24Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- d0b38b1c-255d-4e4a-8cd1-0035493b470f'
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: shop
      namespace: default
      uid: 4b322603-023b-4706-83ee-d429d49d223c
      creationTimestamp: '2027-01-09T18:43:22Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:22Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-zolxzcpk-b72aa47b-a217-42c3-aaed-33abdec4b0a1': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:07Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '151'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"3ae96f33-3139-46a5-a9a0-f5b3bdcef68f","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:44:00.429Z 4b322603-023b-4706-83ee-d429d49d223c', arubacloud.com/resource-tenant: ARU-000001 4b322603-023b-4706-83ee-d429d49d223c, arubacloud.com/installation: '- d0b38b1c-255d-4e4a-8cd1-0035493b470f 4b322603-023b-4706-83ee-d429d49d223c', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/securityGroups 4b322603-023b-4706-83ee-d429d49d223c, arubacloud.com/resource-account: 654c2dacc8d7 4b322603-023b-4706-83ee-d429d49d223c, arubacloud.com/created-id: b4862b21fb97d43588561712 4b322603-023b-4706-83ee-d429d49d223c}
      labels: {arubacloud.com/uses-zolxzcpk-b72aa47b-a217-42c3-aaed-33abdec4b0a1: 'true', arubacloud.com/owner-vpc: 3ae96f33-3139-46a5-a9a0-f5b3bdcef68f}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [firewall, front-end]
      vpcReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:56Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:06Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:06Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:06Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:25Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5ba91faf7a024204f7c1bd87
      account: 654c2dacc8d7
      resourceID: b4862b21fb97d43588561712
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 69d10899f193
      installation: '- d0b38b1c-255d-4e4a-8cd1-0035493b470f'
      cloudState: Active
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop
      namespace: default
      uid: b11e1f67-7a1b-476e-8f79-61f16980ada7
      creationTimestamp: '2027-01-09T18:43:22Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:22Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:enabled': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:03Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-zolxzcpk-b72aa47b-a217-42c3-aaed-33abdec4b0a1': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:07Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '152'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"3ae96f33-3139-46a5-a9a0-f5b3bdcef68f","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:44:00.238Z b11e1f67-7a1b-476e-8f79-61f16980ada7', arubacloud.com/resource-tenant: ARU-000001 b11e1f67-7a1b-476e-8f79-61f16980ada7, arubacloud.com/installation: '- d0b38b1c-255d-4e4a-8cd1-0035493b470f b11e1f67-7a1b-476e-8f79-61f16980ada7', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/subnets b11e1f67-7a1b-476e-8f79-61f16980ada7, arubacloud.com/resource-account: 654c2dacc8d7 b11e1f67-7a1b-476e-8f79-61f16980ada7, arubacloud.com/created-id: e8e5216afcbd04c340212ef7 b11e1f67-7a1b-476e-8f79-61f16980ada7}
      labels: {arubacloud.com/uses-zolxzcpk-b72aa47b-a217-42c3-aaed-33abdec4b0a1: 'true', arubacloud.com/owner-vpc: 3ae96f33-3139-46a5-a9a0-f5b3bdcef68f}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:56Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:07Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:07Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:07Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:25Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5ba91faf7a024204f7c1bd87
      account: 654c2dacc8d7
      resourceID: e8e5216afcbd04c340212ef7
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 4d32624feaf4
      installation: '- d0b38b1c-255d-4e4a-8cd1-0035493b470f'
      cloudState: Active
      cidr: 192.168.1.0/24
      gateway: 192.168.1.1
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop
      namespace: default
      uid: 3ae96f33-3139-46a5-a9a0-f5b3bdcef68f
      creationTimestamp: '2027-01-09T18:43:22Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:22Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:54Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '134'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"b72aa47b-a217-42c3-aaed-33abdec4b0a1","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:43:43.257Z 3ae96f33-3139-46a5-a9a0-f5b3bdcef68f', arubacloud.com/resource-tenant: ARU-000001 3ae96f33-3139-46a5-a9a0-f5b3bdcef68f, arubacloud.com/installation: '- d0b38b1c-255d-4e4a-8cd1-0035493b470f 3ae96f33-3139-46a5-a9a0-f5b3bdcef68f', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs 3ae96f33-3139-46a5-a9a0-f5b3bdcef68f, arubacloud.com/resource-account: 654c2dacc8d7 3ae96f33-3139-46a5-a9a0-f5b3bdcef68f, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 3ae96f33-3139-46a5-a9a0-f5b3bdcef68f}
      labels: {arubacloud.com/owner-project: b72aa47b-a217-42c3-aaed-33abdec4b0a1}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [network, backbone]
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:39Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:53Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:53Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:53Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:24Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 1d9ff83e2e44
      installation: '- d0b38b1c-255d-4e4a-8cd1-0035493b470f'
      cloudState: Active
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-09 18:43:29.027006+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-5ehi3m2nkcivryla
    state: Active
    since: 2027-01-09 18:43:29.027123+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:43:29.027118+00:00
    disabled_for: []
    revision: 1
  - kind: VPC
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:43:51.055887+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-zp67noarz62ezian
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:43:51.455929+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:43:51.055926+00:00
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
    created: 2027-01-09 18:43:51.829385+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - public
    - front-end
    - k8s-y7bh4mv64zk6ax5w
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-09 18:44:17.952657+00:00
    previous_state:
    - NotUsed
    - 2027-01-09 18:43:52.129427+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
  - kind: BlockStorage
    id: 23a7711a8133287637ebdcd9
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:43:52.191923+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-v4hxujksyke2r7lw
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-09 18:44:17.952627+00:00
    previous_state:
    - NotUsed
    - 2027-01-09 18:43:52.791965+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
    hidden:
      booted: true
  - kind: BlockStorage
    id: c17c627923c6612f48268673
    name: shop-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:43:52.193328+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - disk
    - k8s-plt4eftboviq6k2s
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-09 18:44:22.899979+00:00
    previous_state:
    - Updating
    - 2027-01-09 18:44:22.499975+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
  - kind: KeyPair
    id: cca5a5a19e4d6e3c1846d424
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:43:52.360845+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    tags:
    - admins
    - k8s-sqgwsvtae3wrycsk
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:43:52.360895+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:43:52.360891+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
  - kind: Subnet
    id: e8e5216afcbd04c340212ef7
    name: shop
    parent:
      $resource: 5ba91faf7a024204f7c1bd87
    owner: aruba-local
    created: 2027-01-09 18:44:03.038184+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-ohdfjjqkqi3gyzh2
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:44:03.438224+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:44:03.038221+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
    hidden:
      leases: 1
  - kind: SecurityGroup
    id: b4862b21fb97d43588561712
    name: shop
    parent:
      $resource: 5ba91faf7a024204f7c1bd87
    owner: aruba-local
    created: 2027-01-09 18:44:03.470413+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-6kwkz7irtqzvdhv3
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:44:03.870455+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:44:03.470452+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
  - kind: CloudServer
    id: e6f4590b9a164106cf6a659e
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:44:17.952498+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO1A2
    tags:
    - web-server
    - k8s-j6k3ji4ghuxpcj6n
    region: ITBG-Bergamo
    state: Deleting
    since: 2027-01-09 18:44:25.869935+00:00
    previous_state:
    - Active
    - 2027-01-09 18:44:22.899944+00:00
    disabled_for: []
    revision: 1
    links:
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
      b4862b21fb97d43588561712: {$resource: b4862b21fb97d43588561712}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
    hidden:
      vpc: {$resource: 5ba91faf7a024204f7c1bd87}
      boot: {$resource: 23a7711a8133287637ebdcd9}
      key: {$resource: cca5a5a19e4d6e3c1846d424}
      interfaces: [{subnet: {$resource: e8e5216afcbd04c340212ef7}, mac: 'fa:16:3e:00:00:01', ip: 192.168.1.10}]
      userData: ''
      halts: false
  settled:
  - kind: VPC
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:43:51.055887+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-zp67noarz62ezian
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:43:51.455929+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:43:51.055926+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:43:51.829385+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - public
    - front-end
    - k8s-y7bh4mv64zk6ax5w
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-09 18:44:26.469935+00:00
    previous_state:
    - Used
    - 2027-01-09 18:44:17.952657+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 23a7711a8133287637ebdcd9
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:43:52.191923+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-v4hxujksyke2r7lw
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-09 18:44:26.469935+00:00
    previous_state:
    - Used
    - 2027-01-09 18:44:17.952627+00:00
    disabled_for: []
    revision: 1
    hidden:
      booted: true
  - kind: BlockStorage
    id: c17c627923c6612f48268673
    name: shop-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:43:52.193328+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - disk
    - k8s-plt4eftboviq6k2s
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-09 18:44:26.469935+00:00
    previous_state:
    - Used
    - 2027-01-09 18:44:22.899979+00:00
    disabled_for: []
    revision: 1
  - kind: KeyPair
    id: cca5a5a19e4d6e3c1846d424
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:43:52.360845+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    tags:
    - admins
    - k8s-sqgwsvtae3wrycsk
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:43:52.360895+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:43:52.360891+00:00
    disabled_for: []
    revision: 1
  - kind: Subnet
    id: e8e5216afcbd04c340212ef7
    name: shop
    parent:
      $resource: 5ba91faf7a024204f7c1bd87
    owner: aruba-local
    created: 2027-01-09 18:44:03.038184+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-ohdfjjqkqi3gyzh2
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:44:03.438224+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:44:03.038221+00:00
    disabled_for: []
    revision: 1
    hidden:
      leases: 1
  - kind: SecurityGroup
    id: b4862b21fb97d43588561712
    name: shop
    parent:
      $resource: 5ba91faf7a024204f7c1bd87
    owner: aruba-local
    created: 2027-01-09 18:44:03.470413+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-6kwkz7irtqzvdhv3
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:44:03.870455+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:44:03.470452+00:00
    disabled_for: []
    revision: 1
  - kind: CloudServer
    id: e6f4590b9a164106cf6a659e
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:44:17.952498+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO1A2
    tags:
    - web-server
    - k8s-j6k3ji4ghuxpcj6n
    region: ITBG-Bergamo
    state: Deleted
    since: 2027-01-09 18:44:26.469935+00:00
    previous_state:
    - Deleting
    - 2027-01-09 18:44:25.869935+00:00
    disabled_for: []
    revision: 1
    deleted: 2027-01-09 18:44:26.469935+00:00
    hidden:
      vpc: {$resource: 5ba91faf7a024204f7c1bd87}
      boot: {$resource: 23a7711a8133287637ebdcd9}
      key: {$resource: cca5a5a19e4d6e3c1846d424}
      interfaces: [{subnet: {$resource: e8e5216afcbd04c340212ef7}, mac: 'fa:16:3e:00:00:01', ip: 192.168.1.10}]
      userData: ''
      halts: false
