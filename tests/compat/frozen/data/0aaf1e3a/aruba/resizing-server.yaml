# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:15:03.823718+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop
      namespace: default
      uid: 5584b532-7e22-4d0d-b5e2-2bf8d4f401de
      creationTimestamp: '2027-01-05T17:14:56Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:00Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '169'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"7f67dd90-4b50-47ee-af7e-c97a85a774d9","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:57.237Z 5584b532-7e22-4d0d-b5e2-2bf8d4f401de', arubacloud.com/resource-tenant: ARU-000001 5584b532-7e22-4d0d-b5e2-2bf8d4f401de, arubacloud.com/installation: '- 82079adb-38c3-4823-8180-db6e95fa11e8 5584b532-7e22-4d0d-b5e2-2bf8d4f401de', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 5584b532-7e22-4d0d-b5e2-2bf8d4f401de, arubacloud.com/resource-account: 654c2dacc8d7 5584b532-7e22-4d0d-b5e2-2bf8d4f401de, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 5584b532-7e22-4d0d-b5e2-2bf8d4f401de, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: 7f67dd90-4b50-47ee-af7e-c97a85a774d9}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:57Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:58Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:58Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:58Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:56Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: af6fe3657b62
      installation: '- 82079adb-38c3-4823-8180-db6e95fa11e8'
      cloudState: Used
      sizeGB: 40
      usedBy: default/shop
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-data
      namespace: default
      uid: 120b4a75-0578-4228-b1a8-158437d312ac
      creationTimestamp: '2027-01-05T17:14:56Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:00Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '172'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"7f67dd90-4b50-47ee-af7e-c97a85a774d9","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:57.238Z 120b4a75-0578-4228-b1a8-158437d312ac', arubacloud.com/resource-tenant: ARU-000001 120b4a75-0578-4228-b1a8-158437d312ac, arubacloud.com/installation: '- 82079adb-38c3-4823-8180-db6e95fa11e8 120b4a75-0578-4228-b1a8-158437d312ac', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 120b4a75-0578-4228-b1a8-158437d312ac, arubacloud.com/resource-account: 654c2dacc8d7 120b4a75-0578-4228-b1a8-158437d312ac, arubacloud.com/created-id: e87a1613e443df789558867f 120b4a75-0578-4228-b1a8-158437d312ac, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: 7f67dd90-4b50-47ee-af7e-c97a85a774d9}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:57Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:57Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:57Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:57Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:56Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: a98dae8db182
      installation: '- 82079adb-38c3-4823-8180-db6e95fa11e8'
      cloudState: Used
      sizeGB: 40
      usedBy: default/shop
  cloudservers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: CloudServer
    metadata:
      name: shop
      namespace: default
      uid: 99bf0b9d-6d0c-4931-ac8b-b194a47454a4
      creationTimestamp: '2027-01-05T17:14:56Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-cloudservers.arubacloud.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:00Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:bootVolumeReference': {'f:name': {}, 'f:namespace': {}}, 'f:dataVolumeReferences': {}, 'f:elasticIPReference': {'f:name': {}, 'f:namespace': {}}, 'f:flavorName': {}, 'f:keyPairReference': {'f:name': {}, 'f:namespace': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:resizePolicy': {}, 'f:securityGroupReferences': {}, 'f:subnetReferences': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:02Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/attachments': {}, 'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resizing': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-blhvbffo-1035cc56-d20f-4961-92c7-55e125911416': {}, 'f:arubacloud.com/uses-mfnblsgg-5584b532-7e22-4d0d-b5e2-2bf8d4f401de': {}, 'f:arubacloud.com/uses-oacsmdmx-bd2be5a7-78d0-448d-91bc-195435f80ef2': {}, 'f:arubacloud.com/uses-oisivhqo-83062a59-7c8d-4675-843e-0fd85027b2f0': {}, 'f:arubacloud.com/uses-qilfrres-41ded3ae-d5b2-461d-bf57-aa218cc5b10d': {}, 'f:arubacloud.com/uses-rfbhgmnj-120b4a75-0578-4228-b1a8-158437d312ac': {}, 'f:arubacloud.com/uses-sfszfpil-96dd8f8e-4425-4d93-aeb9-51a7e3f07f6e': {}}}}}]
      resourceVersion: '176'
      finalizers: [metacontroller.io/compositecontroller-cloudservers.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"7f67dd90-4b50-47ee-af7e-c97a85a774d9","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:58.444Z 99bf0b9d-6d0c-4931-ac8b-b194a47454a4', arubacloud.com/resource-tenant: ARU-000001 99bf0b9d-6d0c-4931-ac8b-b194a47454a4, arubacloud.com/installation: '- 82079adb-38c3-4823-8180-db6e95fa11e8 99bf0b9d-6d0c-4931-ac8b-b194a47454a4', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers 99bf0b9d-6d0c-4931-ac8b-b194a47454a4, arubacloud.com/resource-account: 654c2dacc8d7 99bf0b9d-6d0c-4931-ac8b-b194a47454a4, arubacloud.com/attachments: '{"dataVolumeReferences":["e87a1613e443df789558867f"],"elasticIPReference":["c17c627923c6612f48268673"],"securityGroupReferences":["e8e5216afcbd04c340212ef7"],"subnetReferences":["b4862b21fb97d43588561712"]} 99bf0b9d-6d0c-4931-ac8b-b194a47454a4', arubacloud.com/requested: bootVolumeReference default/shop 5ba91faf7a024204f7c1bd87;keyPairReference default/shop cca5a5a19e4d6e3c1846d424;userData none;userDataFrom.secretKeyRef none 99bf0b9d-6d0c-4931-ac8b-b194a47454a4, arubacloud.com/created-id: e6f4590b9a164106cf6a659e 99bf0b9d-6d0c-4931-ac8b-b194a47454a4, arubacloud.com/resizing: '{"resourceID":"e6f4590b9a164106cf6a659e","previous":"CSO1A2","stopped":false,"losses":["its private address may change from 192.168.1.10"],"sent_at":"2027-01-05T17:15:02.436698Z"} 99bf0b9d-6d0c-4931-ac8b-b194a47454a4'}
      labels: {arubacloud.com/uses-blhvbffo-1035cc56-d20f-4961-92c7-55e125911416: 'true', arubacloud.com/uses-mfnblsgg-5584b532-7e22-4d0d-b5e2-2bf8d4f401de: 'true', arubacloud.com/uses-oacsmdmx-bd2be5a7-78d0-448d-91bc-195435f80ef2: 'true', arubacloud.com/uses-oisivhqo-83062a59-7c8d-4675-843e-0fd85027b2f0: 'true', arubacloud.com/uses-qilfrres-41ded3ae-d5b2-461d-bf57-aa218cc5b10d: 'true', arubacloud.com/uses-rfbhgmnj-120b4a75-0578-4228-b1a8-158437d312ac: 'true', arubacloud.com/uses-sfszfpil-96dd8f8e-4425-4d93-aeb9-51a7e3f07f6e: 'true', arubacloud.com/owner-project: 7f67dd90-4b50-47ee-af7e-c97a85a774d9}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:58Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:59Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:59Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:00Z'}, {type: Updating, status: 'True', reason: Synchronizing, message: Updating Synchronizing - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:00Z'}, {type: Ready, status: 'False', reason: Resizing, message: Waiting until the cloud has deleted the server e6f4590b9a164106cf6a659e for the resize, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:00Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:56Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      flavorName: CSO1A2
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      boundReferences: [bootVolumeReference default/shop 5ba91faf7a024204f7c1bd87, keyPairReference default/shop cca5a5a19e4d6e3c1846d424, projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 23a7711a8133287637ebdcd9]
      builtFrom: [bootVolumeReference default/shop 5ba91faf7a024204f7c1bd87, keyPairReference default/shop cca5a5a19e4d6e3c1846d424, userData none, userDataFrom.secretKeyRef none]
      installation: '- 82079adb-38c3-4823-8180-db6e95fa11e8'
      cloudState: Deleting
      addresses: 192.168.1.10
      publicIP: 203.0.113.1
      vpcID: 23a7711a8133287637ebdcd9
      subnetIDs: [b4862b21fb97d43588561712]
      securityGroupIDs: [e8e5216afcbd04c340212ef7]
      keyPairID: cca5a5a19e4d6e3c1846d424
      bootVolumeID: 5ba91faf7a024204f7c1bd87
      elasticIPID: c17c627923c6612f48268673
      volumeIDs: [5ba91faf7a024204f7c1bd87, e87a1613e443df789558867f]
      managedTags: [web-server]
      appliedSpec: 9ad5890b16e6
      dataVolumeIDs: [e87a1613e443df789558867f]
      differingFields: [flavorName]
      resize: {resourceID: e6f4590b9a164106cf6a659e, previous: CSO1A2, stopped: false, deleteAccepted: true, losses: [its private address may change from 192.168.1.10]}
      phaseStartTime: '2027-01-05T17:15:00.166Z'
      message: Waiting until the cloud has deleted the server e6f4590b9a164106cf6a659e for the resize
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop
      namespace: default
      uid: 1035cc56-d20f-4961-92c7-55e125911416
      creationTimestamp: '2027-01-05T17:14:56Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:00Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '170'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"7f67dd90-4b50-47ee-af7e-c97a85a774d9","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:57.238Z 1035cc56-d20f-4961-92c7-55e125911416', arubacloud.com/resource-tenant: ARU-000001 1035cc56-d20f-4961-92c7-55e125911416, arubacloud.com/installation: '- 82079adb-38c3-4823-8180-db6e95fa11e8 1035cc56-d20f-4961-92c7-55e125911416', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 1035cc56-d20f-4961-92c7-55e125911416, arubacloud.com/resource-account: 654c2dacc8d7 1035cc56-d20f-4961-92c7-55e125911416, arubacloud.com/created-id: c17c627923c6612f48268673 1035cc56-d20f-4961-92c7-55e125911416, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: 7f67dd90-4b50-47ee-af7e-c97a85a774d9}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [public, front-end]
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:57Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:57Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:57Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:57Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:56Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 86cae09423aa
      installation: '- 82079adb-38c3-4823-8180-db6e95fa11e8'
      cloudState: Used
      address: 203.0.113.1
      usedBy: default/shop
  keypairs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KeyPair
    metadata:
      name: shop
      namespace: default
      uid: bd2be5a7-78d0-448d-91bc-195435f80ef2
      creationTimestamp: '2027-01-05T17:14:56Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:value': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-keypairs.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:57Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '135'
      finalizers: [metacontroller.io/compositecontroller-keypairs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"7f67dd90-4b50-47ee-af7e-c97a85a774d9","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:57.239Z bd2be5a7-78d0-448d-91bc-195435f80ef2', arubacloud.com/resource-tenant: ARU-000001 bd2be5a7-78d0-448d-91bc-195435f80ef2, arubacloud.com/installation: '- 82079adb-38c3-4823-8180-db6e95fa11e8 bd2be5a7-78d0-448d-91bc-195435f80ef2', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/keyPairs bd2be5a7-78d0-448d-91bc-195435f80ef2, arubacloud.com/resource-account: 654c2dacc8d7 bd2be5a7-78d0-448d-91bc-195435f80ef2, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 bd2be5a7-78d0-448d-91bc-195435f80ef2}
      labels: {arubacloud.com/owner-project: 7f67dd90-4b50-47ee-af7e-c97a85a774d9}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [admins]
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:57Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:57Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:57Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:57Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:56Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 6ea504239475
      installation: '- 82079adb-38c3-4823-8180-db6e95fa11e8'
      cloudState: Active
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 73c4bd15-a653-4205-a21d-a6ddafa8b183
      creationTimestamp: '2027-01-05T17:14:55Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 82079adb-38c3-4823-8180-db6e95fa11e8
      creationTimestamp: '2027-01-05T17:14:55Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 5fb651d7-4bd9-4bb5-bc98-298798a3e288
      creationTimestamp: '2027-01-05T17:14:55Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 7f67dd90-4b50-47ee-af7e-c97a85a774d9
      creationTimestamp: '2027-01-05T17:14:56Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:57Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}]
      resourceVersion: '103'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:14:57.006Z 7f67dd90-4b50-47ee-af7e-c97a85a774d9', arubacloud.com/resource-tenant: ARU-000001 7f67dd90-4b50-47ee-af7e-c97a85a774d9, arubacloud.com/installation: '- 82079adb-38c3-4823-8180-db6e95fa11e8 7f67dd90-4b50-47ee-af7e-c97a85a774d9', arubacloud.com/resource-path: /projects 7f67dd90-4b50-47ee-af7e-c97a85a774d9, arubacloud.com/resource-account: 654c2dacc8d7 7f67dd90-4b50-47ee-af7e-c97a85a774d9, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 7f67dd90-4b50-47ee-af7e-c97a85a774d9}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:57Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:57Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:57Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:56Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 82079adb-38c3-4823-8180-db6e95fa11e8'
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: shop
      namespace: default
      uid: 41ded3ae-d5b2-461d-bf57-aa218cc5b10d
      creationTimestamp: '2027-01-05T17:14:56Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-dnvzyaxi-7f67dd90-4b50-47ee-af7e-c97a85a774d9': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:58Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '152'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"96dd8f8e-4425-4d93-aeb9-51a7e3f07f6e","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:57.838Z 41ded3ae-d5b2-461d-bf57-aa218cc5b10d', arubacloud.com/resource-tenant: ARU-000001 41ded3ae-d5b2-461d-bf57-aa218cc5b10d, arubacloud.com/installation: '- 82079adb-38c3-4823-8180-db6e95fa11e8 41ded3ae-d5b2-461d-bf57-aa218cc5b10d', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/securityGroups 41ded3ae-d5b2-461d-bf57-aa218cc5b10d, arubacloud.com/resource-account: 654c2dacc8d7 41ded3ae-d5b2-461d-bf57-aa218cc5b10d, arubacloud.com/created-id: e8e5216afcbd04c340212ef7 41ded3ae-d5b2-461d-bf57-aa218cc5b10d}
      labels: {arubacloud.com/uses-dnvzyaxi-7f67dd90-4b50-47ee-af7e-c97a85a774d9: 'true', arubacloud.com/owner-vpc: 96dd8f8e-4425-4d93-aeb9-51a7e3f07f6e}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [firewall, front-end]
      vpcReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:57Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:58Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:58Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:58Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:56Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      account: 654c2dacc8d7
      resourceID: e8e5216afcbd04c340212ef7
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 23a7711a8133287637ebdcd9]
      appliedSpec: 69d10899f193
      installation: '- 82079adb-38c3-4823-8180-db6e95fa11e8'
      cloudState: Active
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop
      namespace: default
      uid: 83062a59-7c8d-4675-843e-0fd85027b2f0
      creationTimestamp: '2027-01-05T17:14:56Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:enabled': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-dnvzyaxi-7f67dd90-4b50-47ee-af7e-c97a85a774d9': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:58Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '151'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"96dd8f8e-4425-4d93-aeb9-51a7e3f07f6e","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:57.839Z 83062a59-7c8d-4675-843e-0fd85027b2f0', arubacloud.com/resource-tenant: ARU-000001 83062a59-7c8d-4675-843e-0fd85027b2f0, arubacloud.com/installation: '- 82079adb-38c3-4823-8180-db6e95fa11e8 83062a59-7c8d-4675-843e-0fd85027b2f0', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/subnets 83062a59-7c8d-4675-843e-0fd85027b2f0, arubacloud.com/resource-account: 654c2dacc8d7 83062a59-7c8d-4675-843e-0fd85027b2f0, arubacloud.com/created-id: b4862b21fb97d43588561712 83062a59-7c8d-4675-843e-0fd85027b2f0}
      labels: {arubacloud.com/uses-dnvzyaxi-7f67dd90-4b50-47ee-af7e-c97a85a774d9: 'true', arubacloud.com/owner-vpc: 96dd8f8e-4425-4d93-aeb9-51a7e3f07f6e}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:57Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:58Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:58Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:58Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:56Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      account: 654c2dacc8d7
      resourceID: b4862b21fb97d43588561712
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 23a7711a8133287637ebdcd9]
      appliedSpec: 4d32624feaf4
      installation: '- 82079adb-38c3-4823-8180-db6e95fa11e8'
      cloudState: Active
      cidr: 192.168.1.0/24
      gateway: 192.168.1.1
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop
      namespace: default
      uid: 96dd8f8e-4425-4d93-aeb9-51a7e3f07f6e
      creationTimestamp: '2027-01-05T17:14:56Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:57Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '136'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"7f67dd90-4b50-47ee-af7e-c97a85a774d9","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:57.238Z 96dd8f8e-4425-4d93-aeb9-51a7e3f07f6e', arubacloud.com/resource-tenant: ARU-000001 96dd8f8e-4425-4d93-aeb9-51a7e3f07f6e, arubacloud.com/installation: '- 82079adb-38c3-4823-8180-db6e95fa11e8 96dd8f8e-4425-4d93-aeb9-51a7e3f07f6e', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs 96dd8f8e-4425-4d93-aeb9-51a7e3f07f6e, arubacloud.com/resource-account: 654c2dacc8d7 96dd8f8e-4425-4d93-aeb9-51a7e3f07f6e, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 96dd8f8e-4425-4d93-aeb9-51a7e3f07f6e}
      labels: {arubacloud.com/owner-project: 7f67dd90-4b50-47ee-af7e-c97a85a774d9}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [network, backbone]
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:57Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:57Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:57Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:57Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:56Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 1d9ff83e2e44
      installation: '- 82079adb-38c3-4823-8180-db6e95fa11e8'
      cloudState: Active
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:14:57.007946+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-2pozpnpi2al35y64
    state: Active
    since: 2027-01-05 17:14:57.007967+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:57.007966+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:57.243533+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-r2d52apvzbkamhmg
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:14:58.448872+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:14:57.843561+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
    hidden:
      booted: true
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: shop-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:57.244028+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - disk
    - k8s-vwqqcb7qlku5thyq
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:14:59.824536+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:14:59.424534+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
  - kind: VPC
    id: 23a7711a8133287637ebdcd9
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:57.244391+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-stx4rt4hsg7d7vwk
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:57.644410+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:57.244409+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
  - kind: ElasticIP
    id: c17c627923c6612f48268673
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:57.249345+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - public
    - front-end
    - k8s-5p2ytzplxmcq5ywd
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:14:58.448886+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:14:57.549371+00:00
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
    created: 2027-01-05 17:14:57.249764+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    tags:
    - admins
    - k8s-vindn7gcnmgglijo
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:57.249778+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:57.249777+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
  - kind: SecurityGroup
    id: e8e5216afcbd04c340212ef7
    name: shop
    parent:
      $resource: 23a7711a8133287637ebdcd9
    owner: aruba-local
    created: 2027-01-05 17:14:57.841839+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-itzmchyrivjmqktm
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:58.241872+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:57.841870+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
  - kind: Subnet
    id: b4862b21fb97d43588561712
    name: shop
    parent:
      $resource: 23a7711a8133287637ebdcd9
    owner: aruba-local
    created: 2027-01-05 17:14:57.842759+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-7dzbecgl6eikuqzz
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:58.242783+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:57.842782+00:00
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
    created: 2027-01-05 17:14:58.448803+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO1A2
    tags:
    - web-server
    - k8s-wzouczrkyyah7yh6
    region: ITBG-Bergamo
    state: Deleting
    since: 2027-01-05 17:15:00.014925+00:00
    previous_state:
    - Active
    - 2027-01-05 17:14:59.824516+00:00
    disabled_for: []
    revision: 1
    links:
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
      b4862b21fb97d43588561712: {$resource: b4862b21fb97d43588561712}
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
    hidden:
      vpc: {$resource: 23a7711a8133287637ebdcd9}
      boot: {$resource: 5ba91faf7a024204f7c1bd87}
      key: {$resource: cca5a5a19e4d6e3c1846d424}
      interfaces: [{subnet: {$resource: b4862b21fb97d43588561712}, mac: 'fa:16:3e:00:00:01', ip: 192.168.1.10}]
      userData: ''
      halts: false
  settled:
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:57.243533+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-r2d52apvzbkamhmg
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:15:00.614925+00:00
    previous_state:
    - Used
    - 2027-01-05 17:14:58.448872+00:00
    disabled_for: []
    revision: 1
    hidden:
      booted: true
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: shop-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:57.244028+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - disk
    - k8s-vwqqcb7qlku5thyq
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:15:00.614925+00:00
    previous_state:
    - Used
    - 2027-01-05 17:14:59.824536+00:00
    disabled_for: []
    revision: 1
  - kind: VPC
    id: 23a7711a8133287637ebdcd9
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:57.244391+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-stx4rt4hsg7d7vwk
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:57.644410+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:57.244409+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: c17c627923c6612f48268673
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:57.249345+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - public
    - front-end
    - k8s-5p2ytzplxmcq5ywd
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:15:00.614925+00:00
    previous_state:
    - Used
    - 2027-01-05 17:14:58.448886+00:00
    disabled_for: []
    revision: 1
  - kind: KeyPair
    id: cca5a5a19e4d6e3c1846d424
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:57.249764+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    tags:
    - admins
    - k8s-vindn7gcnmgglijo
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:57.249778+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:57.249777+00:00
    disabled_for: []
    revision: 1
  - kind: SecurityGroup
    id: e8e5216afcbd04c340212ef7
    name: shop
    parent:
      $resource: 23a7711a8133287637ebdcd9
    owner: aruba-local
    created: 2027-01-05 17:14:57.841839+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-itzmchyrivjmqktm
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:58.241872+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:57.841870+00:00
    disabled_for: []
    revision: 1
  - kind: Subnet
    id: b4862b21fb97d43588561712
    name: shop
    parent:
      $resource: 23a7711a8133287637ebdcd9
    owner: aruba-local
    created: 2027-01-05 17:14:57.842759+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-7dzbecgl6eikuqzz
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:58.242783+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:57.842782+00:00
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
    created: 2027-01-05 17:14:58.448803+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO1A2
    tags:
    - web-server
    - k8s-wzouczrkyyah7yh6
    region: ITBG-Bergamo
    state: Deleted
    since: 2027-01-05 17:15:00.614925+00:00
    previous_state:
    - Deleting
    - 2027-01-05 17:15:00.014925+00:00
    disabled_for: []
    revision: 1
    deleted: 2027-01-05 17:15:00.614925+00:00
    hidden:
      vpc: {$resource: 23a7711a8133287637ebdcd9}
      boot: {$resource: 5ba91faf7a024204f7c1bd87}
      key: {$resource: cca5a5a19e4d6e3c1846d424}
      interfaces: [{subnet: {$resource: b4862b21fb97d43588561712}, mac: 'fa:16:3e:00:00:01', ip: 192.168.1.10}]
      userData: ''
      halts: false
