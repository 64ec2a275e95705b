# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:14:26.906093+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop
      namespace: default
      uid: ff953756-2b2f-4e89-a302-3c5a24010b3d
      creationTimestamp: '2027-01-05T17:14:18Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:18Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:22Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '166'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"16b86628-8674-4d95-97de-1952867be5c2","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:19.528Z ff953756-2b2f-4e89-a302-3c5a24010b3d', arubacloud.com/resource-tenant: ARU-000001 ff953756-2b2f-4e89-a302-3c5a24010b3d, arubacloud.com/installation: '- 17d3714f-76ec-44c7-9796-d26976df003c ff953756-2b2f-4e89-a302-3c5a24010b3d', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages ff953756-2b2f-4e89-a302-3c5a24010b3d, arubacloud.com/resource-account: 654c2dacc8d7 ff953756-2b2f-4e89-a302-3c5a24010b3d, arubacloud.com/created-id: c17c627923c6612f48268673 ff953756-2b2f-4e89-a302-3c5a24010b3d, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: 16b86628-8674-4d95-97de-1952867be5c2}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:19Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:20Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:20Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:20Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:18Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: af6fe3657b62
      installation: '- 17d3714f-76ec-44c7-9796-d26976df003c'
      cloudState: Used
      sizeGB: 40
      usedBy: default/shop
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-data
      namespace: default
      uid: 99db79a3-a0e7-4e49-8983-3119ea4763a9
      creationTimestamp: '2027-01-05T17:14:18Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:18Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:22Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '170'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"16b86628-8674-4d95-97de-1952867be5c2","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:19.529Z 99db79a3-a0e7-4e49-8983-3119ea4763a9', arubacloud.com/resource-tenant: ARU-000001 99db79a3-a0e7-4e49-8983-3119ea4763a9, arubacloud.com/installation: '- 17d3714f-76ec-44c7-9796-d26976df003c 99db79a3-a0e7-4e49-8983-3119ea4763a9', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 99db79a3-a0e7-4e49-8983-3119ea4763a9, arubacloud.com/resource-account: 654c2dacc8d7 99db79a3-a0e7-4e49-8983-3119ea4763a9, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 99db79a3-a0e7-4e49-8983-3119ea4763a9, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: 16b86628-8674-4d95-97de-1952867be5c2}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:19Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:20Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:20Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:20Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:18Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: a98dae8db182
      installation: '- 17d3714f-76ec-44c7-9796-d26976df003c'
      cloudState: Used
      sizeGB: 40
      usedBy: default/shop
  cloudservers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: CloudServer
    metadata:
      name: shop
      namespace: default
      uid: 1cbd0476-2251-4129-89d5-a38beb89f8e8
      creationTimestamp: '2027-01-05T17:14:18Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-cloudservers.arubacloud.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:22Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:bootVolumeReference': {'f:name': {}, 'f:namespace': {}}, 'f:dataVolumeReferences': {}, 'f:elasticIPReference': {'f:name': {}, 'f:namespace': {}}, 'f:flavorName': {}, 'f:keyPairReference': {'f:name': {}, 'f:namespace': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:resizePolicy': {}, 'f:securityGroupReferences': {}, 'f:subnetReferences': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:24Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/attachments': {}, 'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resizing': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-avaqhmvn-99db79a3-a0e7-4e49-8983-3119ea4763a9': {}, 'f:arubacloud.com/uses-byxwsryk-ff953756-2b2f-4e89-a302-3c5a24010b3d': {}, 'f:arubacloud.com/uses-doakfjqu-ab8ef834-012b-4e0a-9c5c-6640ef38e058': {}, 'f:arubacloud.com/uses-egxqcnio-1435cba3-4d81-4119-a31e-72fabf2c7632': {}, 'f:arubacloud.com/uses-iubufbkd-26cc626a-0cc9-426a-aa4f-f4d44bbb482a': {}, 'f:arubacloud.com/uses-lmlunktb-a035d408-2cec-4b5c-bf00-580f7921417b': {}, 'f:arubacloud.com/uses-rqxoapfr-9203df2a-6f92-4d60-b9ba-54bdcd4ead23': {}}}}}]
      resourceVersion: '176'
      finalizers: [metacontroller.io/compositecontroller-cloudservers.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"16b86628-8674-4d95-97de-1952867be5c2","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:20.962Z 1cbd0476-2251-4129-89d5-a38beb89f8e8', arubacloud.com/resource-tenant: ARU-000001 1cbd0476-2251-4129-89d5-a38beb89f8e8, arubacloud.com/installation: '- 17d3714f-76ec-44c7-9796-d26976df003c 1cbd0476-2251-4129-89d5-a38beb89f8e8', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers 1cbd0476-2251-4129-89d5-a38beb89f8e8, arubacloud.com/resource-account: 654c2dacc8d7 1cbd0476-2251-4129-89d5-a38beb89f8e8, arubacloud.com/attachments: '{"dataVolumeReferences":["cca5a5a19e4d6e3c1846d424"],"elasticIPReference":["5ba91faf7a024204f7c1bd87"],"securityGroupReferences":["b4862b21fb97d43588561712"],"subnetReferences":["e8e5216afcbd04c340212ef7"]} 1cbd0476-2251-4129-89d5-a38beb89f8e8', arubacloud.com/requested: bootVolumeReference default/shop c17c627923c6612f48268673;keyPairReference default/shop e87a1613e443df789558867f;userData none;userDataFrom.secretKeyRef none 1cbd0476-2251-4129-89d5-a38beb89f8e8, arubacloud.com/created-id: e6f4590b9a164106cf6a659e 1cbd0476-2251-4129-89d5-a38beb89f8e8, arubacloud.com/resizing: '{"resourceID":"e6f4590b9a164106cf6a659e","previous":"CSO1A2","stopped":false,"losses":["its private address may change from 192.168.1.10"],"sent_at":"2027-01-05T17:14:24.877734Z"} 1cbd0476-2251-4129-89d5-a38beb89f8e8'}
      labels: {arubacloud.com/uses-avaqhmvn-99db79a3-a0e7-4e49-8983-3119ea4763a9: 'true', arubacloud.com/uses-byxwsryk-ff953756-2b2f-4e89-a302-3c5a24010b3d: 'true', arubacloud.com/uses-doakfjqu-ab8ef834-012b-4e0a-9c5c-6640ef38e058: 'true', arubacloud.com/uses-egxqcnio-1435cba3-4d81-4119-a31e-72fabf2c7632: 'true', arubacloud.com/uses-iubufbkd-26cc626a-0cc9-426a-aa4f-f4d44bbb482a: 'true', arubacloud.com/uses-lmlunktb-a035d408-2cec-4b5c-bf00-580f7921417b: 'true', arubacloud.com/uses-rqxoapfr-9203df2a-6f92-4d60-b9ba-54bdcd4ead23: 'true', arubacloud.com/owner-project: 16b86628-8674-4d95-97de-1952867be5c2}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:20Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:21Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:22Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:22Z'}, {type: Updating, status: 'True', reason: Synchronizing, message: Updating Synchronizing - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:22Z'}, {type: Ready, status: 'False', reason: Resizing, message: Waiting until the cloud has deleted the server e6f4590b9a164106cf6a659e for the resize, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:22Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:14:18Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      flavorName: CSO1A2
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      boundReferences: [bootVolumeReference default/shop c17c627923c6612f48268673, keyPairReference default/shop e87a1613e443df789558867f, projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 23a7711a8133287637ebdcd9]
      builtFrom: [bootVolumeReference default/shop c17c627923c6612f48268673, keyPairReference default/shop e87a1613e443df789558867f, userData none, userDataFrom.secretKeyRef none]
      installation: '- 17d3714f-76ec-44c7-9796-d26976df003c'
      cloudState: Deleting
      addresses: 192.168.1.10
      publicIP: 203.0.113.1
      vpcID: 23a7711a8133287637ebdcd9
      subnetIDs: [e8e5216afcbd04c340212ef7]
      securityGroupIDs: [b4862b21fb97d43588561712]
      keyPairID: e87a1613e443df789558867f
      bootVolumeID: c17c627923c6612f48268673
      elasticIPID: 5ba91faf7a024204f7c1bd87
      volumeIDs: [c17c627923c6612f48268673, cca5a5a19e4d6e3c1846d424]
      managedTags: [web-server]
      appliedSpec: 33189404b4f1
      dataVolumeIDs: [cca5a5a19e4d6e3c1846d424]
      differingFields: [flavorName]
      resize: {resourceID: e6f4590b9a164106cf6a659e, previous: CSO1A2, stopped: false, deleteAccepted: true, losses: [its private address may change from 192.168.1.10]}
      phaseStartTime: '2027-01-05T17:14:22.590Z'
      message: Waiting until the cloud has deleted the server e6f4590b9a164106cf6a659e for the resize
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop
      namespace: default
      uid: ab8ef834-012b-4e0a-9c5c-6640ef38e058
      creationTimestamp: '2027-01-05T17:14:18Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:18Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:22Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '172'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"16b86628-8674-4d95-97de-1952867be5c2","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:19.526Z ab8ef834-012b-4e0a-9c5c-6640ef38e058', arubacloud.com/resource-tenant: ARU-000001 ab8ef834-012b-4e0a-9c5c-6640ef38e058, arubacloud.com/installation: '- 17d3714f-76ec-44c7-9796-d26976df003c ab8ef834-012b-4e0a-9c5c-6640ef38e058', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps ab8ef834-012b-4e0a-9c5c-6640ef38e058, arubacloud.com/resource-account: 654c2dacc8d7 ab8ef834-012b-4e0a-9c5c-6640ef38e058, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 ab8ef834-012b-4e0a-9c5c-6640ef38e058, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: 16b86628-8674-4d95-97de-1952867be5c2}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [public, front-end]
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:19Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:19Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:19Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:19Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:18Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 86cae09423aa
      installation: '- 17d3714f-76ec-44c7-9796-d26976df003c'
      cloudState: Used
      address: 203.0.113.1
      usedBy: default/shop
  keypairs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KeyPair
    metadata:
      name: shop
      namespace: default
      uid: 9203df2a-6f92-4d60-b9ba-54bdcd4ead23
      creationTimestamp: '2027-01-05T17:14:18Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:18Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:value': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-keypairs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:19Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '135'
      finalizers: [metacontroller.io/compositecontroller-keypairs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"16b86628-8674-4d95-97de-1952867be5c2","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:19.528Z 9203df2a-6f92-4d60-b9ba-54bdcd4ead23', arubacloud.com/resource-tenant: ARU-000001 9203df2a-6f92-4d60-b9ba-54bdcd4ead23, arubacloud.com/installation: '- 17d3714f-76ec-44c7-9796-d26976df003c 9203df2a-6f92-4d60-b9ba-54bdcd4ead23', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/keyPairs 9203df2a-6f92-4d60-b9ba-54bdcd4ead23, arubacloud.com/resource-account: 654c2dacc8d7 9203df2a-6f92-4d60-b9ba-54bdcd4ead23, arubacloud.com/created-id: e87a1613e443df789558867f 9203df2a-6f92-4d60-b9ba-54bdcd4ead23}
      labels: {arubacloud.com/owner-project: 16b86628-8674-4d95-97de-1952867be5c2}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [admins]
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:19Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:19Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:19Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:19Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:18Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 6ea504239475
      installation: '- 17d3714f-76ec-44c7-9796-d26976df003c'
      cloudState: Active
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: c2926cf9-0ca8-462b-a461-6ecf5d1d5e4c
      creationTimestamp: '2027-01-05T17:14:16Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 17d3714f-76ec-44c7-9796-d26976df003c
      creationTimestamp: '2027-01-05T17:14:16Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: dc91c42a-cb23-4264-9421-54f461160967
      creationTimestamp: '2027-01-05T17:14:16Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:14:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 16b86628-8674-4d95-97de-1952867be5c2
      creationTimestamp: '2027-01-05T17:14:18Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:18Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:19Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}]
      resourceVersion: '103'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:14:19.302Z 16b86628-8674-4d95-97de-1952867be5c2', arubacloud.com/resource-tenant: ARU-000001 16b86628-8674-4d95-97de-1952867be5c2, arubacloud.com/installation: '- 17d3714f-76ec-44c7-9796-d26976df003c 16b86628-8674-4d95-97de-1952867be5c2', arubacloud.com/resource-path: /projects 16b86628-8674-4d95-97de-1952867be5c2, arubacloud.com/resource-account: 654c2dacc8d7 16b86628-8674-4d95-97de-1952867be5c2, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 16b86628-8674-4d95-97de-1952867be5c2}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:19Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:19Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:19Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:18Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 17d3714f-76ec-44c7-9796-d26976df003c'
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: shop
      namespace: default
      uid: a035d408-2cec-4b5c-bf00-580f7921417b
      creationTimestamp: '2027-01-05T17:14:18Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:18Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:20Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-uvmdtnrg-16b86628-8674-4d95-97de-1952867be5c2': {}}}}}]
      resourceVersion: '152'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"1435cba3-4d81-4119-a31e-72fabf2c7632","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:20.191Z a035d408-2cec-4b5c-bf00-580f7921417b', arubacloud.com/resource-tenant: ARU-000001 a035d408-2cec-4b5c-bf00-580f7921417b, arubacloud.com/installation: '- 17d3714f-76ec-44c7-9796-d26976df003c a035d408-2cec-4b5c-bf00-580f7921417b', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/securityGroups a035d408-2cec-4b5c-bf00-580f7921417b, arubacloud.com/resource-account: 654c2dacc8d7 a035d408-2cec-4b5c-bf00-580f7921417b, arubacloud.com/created-id: b4862b21fb97d43588561712 a035d408-2cec-4b5c-bf00-580f7921417b}
      labels: {arubacloud.com/uses-uvmdtnrg-16b86628-8674-4d95-97de-1952867be5c2: 'true', arubacloud.com/owner-vpc: 1435cba3-4d81-4119-a31e-72fabf2c7632}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [firewall, front-end]
      vpcReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:20Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:20Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:20Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:20Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:18Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      account: 654c2dacc8d7
      resourceID: b4862b21fb97d43588561712
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 23a7711a8133287637ebdcd9]
      appliedSpec: 69d10899f193
      installation: '- 17d3714f-76ec-44c7-9796-d26976df003c'
      cloudState: Active
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop
      namespace: default
      uid: 26cc626a-0cc9-426a-aa4f-f4d44bbb482a
      creationTimestamp: '2027-01-05T17:14:18Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:18Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:enabled': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:20Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-uvmdtnrg-16b86628-8674-4d95-97de-1952867be5c2': {}}}}}]
      resourceVersion: '151'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"1435cba3-4d81-4119-a31e-72fabf2c7632","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:20.190Z 26cc626a-0cc9-426a-aa4f-f4d44bbb482a', arubacloud.com/resource-tenant: ARU-000001 26cc626a-0cc9-426a-aa4f-f4d44bbb482a, arubacloud.com/installation: '- 17d3714f-76ec-44c7-9796-d26976df003c 26cc626a-0cc9-426a-aa4f-f4d44bbb482a', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/subnets 26cc626a-0cc9-426a-aa4f-f4d44bbb482a, arubacloud.com/resource-account: 654c2dacc8d7 26cc626a-0cc9-426a-aa4f-f4d44bbb482a, arubacloud.com/created-id: e8e5216afcbd04c340212ef7 26cc626a-0cc9-426a-aa4f-f4d44bbb482a}
      labels: {arubacloud.com/uses-uvmdtnrg-16b86628-8674-4d95-97de-1952867be5c2: 'true', arubacloud.com/owner-vpc: 1435cba3-4d81-4119-a31e-72fabf2c7632}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:20Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:20Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:20Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:20Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:18Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      account: 654c2dacc8d7
      resourceID: e8e5216afcbd04c340212ef7
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 23a7711a8133287637ebdcd9]
      appliedSpec: 4d32624feaf4
      installation: '- 17d3714f-76ec-44c7-9796-d26976df003c'
      cloudState: Active
      cidr: 192.168.1.0/24
      gateway: 192.168.1.1
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop
      namespace: default
      uid: 1435cba3-4d81-4119-a31e-72fabf2c7632
      creationTimestamp: '2027-01-05T17:14:18Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:18Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:14:20Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '137'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"16b86628-8674-4d95-97de-1952867be5c2","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:14:19.529Z 1435cba3-4d81-4119-a31e-72fabf2c7632', arubacloud.com/resource-tenant: ARU-000001 1435cba3-4d81-4119-a31e-72fabf2c7632, arubacloud.com/installation: '- 17d3714f-76ec-44c7-9796-d26976df003c 1435cba3-4d81-4119-a31e-72fabf2c7632', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs 1435cba3-4d81-4119-a31e-72fabf2c7632, arubacloud.com/resource-account: 654c2dacc8d7 1435cba3-4d81-4119-a31e-72fabf2c7632, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 1435cba3-4d81-4119-a31e-72fabf2c7632}
      labels: {arubacloud.com/owner-project: 16b86628-8674-4d95-97de-1952867be5c2}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [network, backbone]
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:19Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:20Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:20Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:20Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:14:18Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 1d9ff83e2e44
      installation: '- 17d3714f-76ec-44c7-9796-d26976df003c'
      cloudState: Active
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:14:19.309615+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-zl72qhkhvhdsb263
    state: Active
    since: 2027-01-05 17:14:19.309632+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:19.309631+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:19.533684+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - public
    - front-end
    - k8s-nmhgr5bzbgjgfzjq
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:14:20.965627+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:14:19.833706+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
  - kind: KeyPair
    id: e87a1613e443df789558867f
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:19.534524+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    tags:
    - admins
    - k8s-7ojm3xru7gd23rue
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:19.534536+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:19.534535+00:00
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
    created: 2027-01-05 17:14:19.537661+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-q2rgllace5lcrliv
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:19.937676+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:19.537675+00:00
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
    created: 2027-01-05 17:14:19.541693+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-5phjsfx4chhcjrk6
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:14:20.965614+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:14:20.141704+00:00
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
    created: 2027-01-05 17:14:19.541949+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - disk
    - k8s-dl7tjlf5vds7oi6j
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:14:22.338977+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:14:21.938975+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
  - kind: Subnet
    id: e8e5216afcbd04c340212ef7
    name: shop
    parent:
      $resource: 23a7711a8133287637ebdcd9
    owner: aruba-local
    created: 2027-01-05 17:14:20.199802+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-ejeowlwvdmso2vpb
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:20.599829+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:20.199827+00:00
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
      $resource: 23a7711a8133287637ebdcd9
    owner: aruba-local
    created: 2027-01-05 17:14:20.200641+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-eutmdftvojdrw4yh
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:20.600654+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:20.200654+00:00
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
    created: 2027-01-05 17:14:20.965556+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO1A2
    tags:
    - web-server
    - k8s-4etqc73jrdiowmhx
    region: ITBG-Bergamo
    state: Deleting
    since: 2027-01-05 17:14:22.530249+00:00
    previous_state:
    - Active
    - 2027-01-05 17:14:22.338950+00:00
    disabled_for: []
    revision: 1
    links:
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
      b4862b21fb97d43588561712: {$resource: b4862b21fb97d43588561712}
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
    hidden:
      vpc: {$resource: 23a7711a8133287637ebdcd9}
      boot: {$resource: c17c627923c6612f48268673}
      key: {$resource: e87a1613e443df789558867f}
      interfaces: [{subnet: {$resource: e8e5216afcbd04c340212ef7}, mac: 'fa:16:3e:00:00:01', ip: 192.168.1.10}]
      userData: ''
      halts: false
  settled:
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:19.533684+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - public
    - front-end
    - k8s-nmhgr5bzbgjgfzjq
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:14:23.130249+00:00
    previous_state:
    - Used
    - 2027-01-05 17:14:20.965627+00:00
    disabled_for: []
    revision: 1
  - kind: KeyPair
    id: e87a1613e443df789558867f
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:19.534524+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    tags:
    - admins
    - k8s-7ojm3xru7gd23rue
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:19.534536+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:19.534535+00:00
    disabled_for: []
    revision: 1
  - kind: VPC
    id: 23a7711a8133287637ebdcd9
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:19.537661+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-q2rgllace5lcrliv
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:19.937676+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:19.537675+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: c17c627923c6612f48268673
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:19.541693+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-5phjsfx4chhcjrk6
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:14:23.130249+00:00
    previous_state:
    - Used
    - 2027-01-05 17:14:20.965614+00:00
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
    created: 2027-01-05 17:14:19.541949+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - disk
    - k8s-dl7tjlf5vds7oi6j
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:14:23.130249+00:00
    previous_state:
    - Used
    - 2027-01-05 17:14:22.338977+00:00
    disabled_for: []
    revision: 1
  - kind: Subnet
    id: e8e5216afcbd04c340212ef7
    name: shop
    parent:
      $resource: 23a7711a8133287637ebdcd9
    owner: aruba-local
    created: 2027-01-05 17:14:20.199802+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-ejeowlwvdmso2vpb
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:20.599829+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:20.199827+00:00
    disabled_for: []
    revision: 1
    hidden:
      leases: 1
  - kind: SecurityGroup
    id: b4862b21fb97d43588561712
    name: shop
    parent:
      $resource: 23a7711a8133287637ebdcd9
    owner: aruba-local
    created: 2027-01-05 17:14:20.200641+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-eutmdftvojdrw4yh
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:14:20.600654+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:14:20.200654+00:00
    disabled_for: []
    revision: 1
  - kind: CloudServer
    id: e6f4590b9a164106cf6a659e
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:14:20.965556+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO1A2
    tags:
    - web-server
    - k8s-4etqc73jrdiowmhx
    region: ITBG-Bergamo
    state: Deleted
    since: 2027-01-05 17:14:23.130249+00:00
    previous_state:
    - Deleting
    - 2027-01-05 17:14:22.530249+00:00
    disabled_for: []
    revision: 1
    deleted: 2027-01-05 17:14:23.130249+00:00
    hidden:
      vpc: {$resource: 23a7711a8133287637ebdcd9}
      boot: {$resource: c17c627923c6612f48268673}
      key: {$resource: e87a1613e443df789558867f}
      interfaces: [{subnet: {$resource: e8e5216afcbd04c340212ef7}, mac: 'fa:16:3e:00:00:01', ip: 192.168.1.10}]
      userData: ''
      halts: false
