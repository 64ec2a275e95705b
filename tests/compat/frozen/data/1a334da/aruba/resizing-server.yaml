# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:17:16.820804+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop
      namespace: default
      uid: ef3f359b-249a-4e0f-b5a5-3cf06c879af4
      creationTimestamp: '2027-01-05T17:17:07Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:07Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:12Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '166'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"066ccb7a-cb04-4706-8b72-9c4ec25786f5","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:09.029Z ef3f359b-249a-4e0f-b5a5-3cf06c879af4', arubacloud.com/resource-tenant: ARU-000001 ef3f359b-249a-4e0f-b5a5-3cf06c879af4, arubacloud.com/installation: '- 2d6daa45-334a-4e54-92ef-c15c9b793fa5 ef3f359b-249a-4e0f-b5a5-3cf06c879af4', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages ef3f359b-249a-4e0f-b5a5-3cf06c879af4, arubacloud.com/resource-account: 654c2dacc8d7 ef3f359b-249a-4e0f-b5a5-3cf06c879af4, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 ef3f359b-249a-4e0f-b5a5-3cf06c879af4, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: 066ccb7a-cb04-4706-8b72-9c4ec25786f5}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: af6fe3657b62
      installation: '- 2d6daa45-334a-4e54-92ef-c15c9b793fa5'
      cloudState: Used
      sizeGB: 40
      usedBy: default/shop
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-data
      namespace: default
      uid: 67034fe7-1399-4cd1-95de-0dc48aaddf86
      creationTimestamp: '2027-01-05T17:17:07Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:07Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:12Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '171'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"066ccb7a-cb04-4706-8b72-9c4ec25786f5","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:09.024Z 67034fe7-1399-4cd1-95de-0dc48aaddf86', arubacloud.com/resource-tenant: ARU-000001 67034fe7-1399-4cd1-95de-0dc48aaddf86, arubacloud.com/installation: '- 2d6daa45-334a-4e54-92ef-c15c9b793fa5 67034fe7-1399-4cd1-95de-0dc48aaddf86', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 67034fe7-1399-4cd1-95de-0dc48aaddf86, arubacloud.com/resource-account: 654c2dacc8d7 67034fe7-1399-4cd1-95de-0dc48aaddf86, arubacloud.com/created-id: e87a1613e443df789558867f 67034fe7-1399-4cd1-95de-0dc48aaddf86, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: 066ccb7a-cb04-4706-8b72-9c4ec25786f5}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: a98dae8db182
      installation: '- 2d6daa45-334a-4e54-92ef-c15c9b793fa5'
      cloudState: Used
      sizeGB: 40
      usedBy: default/shop
  cloudservers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: CloudServer
    metadata:
      name: shop
      namespace: default
      uid: 2dd7d61d-3dc1-4388-9d3a-cf7d97c50f23
      creationTimestamp: '2027-01-05T17:17:07Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-cloudservers.arubacloud.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:12Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:bootVolumeReference': {'f:name': {}, 'f:namespace': {}}, 'f:dataVolumeReferences': {}, 'f:elasticIPReference': {'f:name': {}, 'f:namespace': {}}, 'f:flavorName': {}, 'f:keyPairReference': {'f:name': {}, 'f:namespace': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:resizePolicy': {}, 'f:securityGroupReferences': {}, 'f:subnetReferences': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/attachments': {}, 'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resizing': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-bdhbksoi-ef3f359b-249a-4e0f-b5a5-3cf06c879af4': {}, 'f:arubacloud.com/uses-bjozmkhn-4ba8da57-94bc-4d02-9708-17192d1ef302': {}, 'f:arubacloud.com/uses-cejfshni-b1fc2da5-7d4e-49d8-af28-1b17d0a43060': {}, 'f:arubacloud.com/uses-manbheyi-67034fe7-1399-4cd1-95de-0dc48aaddf86': {}, 'f:arubacloud.com/uses-mvrabuad-1fae720f-17d0-4252-a674-ba3ca72ae16f': {}, 'f:arubacloud.com/uses-vlpxdoae-08420fea-7763-416d-81d0-f31eafbc9556': {}, 'f:arubacloud.com/uses-zhrahuqm-d3cca862-23ba-4a43-9fc3-5d15d8f2adbe': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '176'
      finalizers: [metacontroller.io/compositecontroller-cloudservers.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"066ccb7a-cb04-4706-8b72-9c4ec25786f5","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:10.824Z 2dd7d61d-3dc1-4388-9d3a-cf7d97c50f23', arubacloud.com/resource-tenant: ARU-000001 2dd7d61d-3dc1-4388-9d3a-cf7d97c50f23, arubacloud.com/installation: '- 2d6daa45-334a-4e54-92ef-c15c9b793fa5 2dd7d61d-3dc1-4388-9d3a-cf7d97c50f23', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers 2dd7d61d-3dc1-4388-9d3a-cf7d97c50f23, arubacloud.com/resource-account: 654c2dacc8d7 2dd7d61d-3dc1-4388-9d3a-cf7d97c50f23, arubacloud.com/attachments: '{"dataVolumeReferences":["e87a1613e443df789558867f"],"elasticIPReference":["cca5a5a19e4d6e3c1846d424"],"securityGroupReferences":["e8e5216afcbd04c340212ef7"],"subnetReferences":["b4862b21fb97d43588561712"]} 2dd7d61d-3dc1-4388-9d3a-cf7d97c50f23', arubacloud.com/created-id: e6f4590b9a164106cf6a659e 2dd7d61d-3dc1-4388-9d3a-cf7d97c50f23, arubacloud.com/resizing: '{"resourceID":"e6f4590b9a164106cf6a659e","previous":"CSO1A2","stopped":false,"sent_at":"2027-01-05T17:17:14.934629Z"} 2dd7d61d-3dc1-4388-9d3a-cf7d97c50f23'}
      labels: {arubacloud.com/uses-bdhbksoi-ef3f359b-249a-4e0f-b5a5-3cf06c879af4: 'true', arubacloud.com/uses-bjozmkhn-4ba8da57-94bc-4d02-9708-17192d1ef302: 'true', arubacloud.com/uses-cejfshni-b1fc2da5-7d4e-49d8-af28-1b17d0a43060: 'true', arubacloud.com/uses-manbheyi-67034fe7-1399-4cd1-95de-0dc48aaddf86: 'true', arubacloud.com/uses-mvrabuad-1fae720f-17d0-4252-a674-ba3ca72ae16f: 'true', arubacloud.com/uses-vlpxdoae-08420fea-7763-416d-81d0-f31eafbc9556: 'true', arubacloud.com/uses-zhrahuqm-d3cca862-23ba-4a43-9fc3-5d15d8f2adbe: 'true', arubacloud.com/owner-project: 066ccb7a-cb04-4706-8b72-9c4ec25786f5}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:10Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:11Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:12Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:12Z'}, {type: Updating, status: 'True', reason: Synchronizing, message: Updating Synchronizing - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:12Z'}, {type: Ready, status: 'False', reason: Resizing, message: Waiting until the cloud has deleted the server e6f4590b9a164106cf6a659e for the resize. Its volumes and its public address are kept, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:12Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:08Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      flavorName: CSO1A2
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      boundReferences: [bootVolumeReference default/shop 23a7711a8133287637ebdcd9, keyPairReference default/shop c17c627923c6612f48268673, projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      installation: '- 2d6daa45-334a-4e54-92ef-c15c9b793fa5'
      cloudState: Deleting
      publicIP: 203.0.113.1
      vpcID: 5ba91faf7a024204f7c1bd87
      subnetIDs: [b4862b21fb97d43588561712]
      securityGroupIDs: [e8e5216afcbd04c340212ef7]
      keyPairID: c17c627923c6612f48268673
      bootVolumeID: 23a7711a8133287637ebdcd9
      elasticIPID: cca5a5a19e4d6e3c1846d424
      volumeIDs: [23a7711a8133287637ebdcd9, e87a1613e443df789558867f]
      appliedSpec: d8eb2b82c589
      dataVolumeIDs: [e87a1613e443df789558867f]
      differingFields: [flavorName]
      resize: {resourceID: e6f4590b9a164106cf6a659e, previous: CSO1A2, stopped: false, deleteAccepted: true}
      phaseStartTime: '2027-01-05T17:17:12.572Z'
      message: Waiting until the cloud has deleted the server e6f4590b9a164106cf6a659e for the resize. Its volumes and its public address are kept
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop
      namespace: default
      uid: 1fae720f-17d0-4252-a674-ba3ca72ae16f
      creationTimestamp: '2027-01-05T17:17:07Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:07Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:12Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '172'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"066ccb7a-cb04-4706-8b72-9c4ec25786f5","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:09.031Z 1fae720f-17d0-4252-a674-ba3ca72ae16f', arubacloud.com/resource-tenant: ARU-000001 1fae720f-17d0-4252-a674-ba3ca72ae16f, arubacloud.com/installation: '- 2d6daa45-334a-4e54-92ef-c15c9b793fa5 1fae720f-17d0-4252-a674-ba3ca72ae16f', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 1fae720f-17d0-4252-a674-ba3ca72ae16f, arubacloud.com/resource-account: 654c2dacc8d7 1fae720f-17d0-4252-a674-ba3ca72ae16f, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 1fae720f-17d0-4252-a674-ba3ca72ae16f, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: 066ccb7a-cb04-4706-8b72-9c4ec25786f5}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [public, front-end]
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 86cae09423aa
      installation: '- 2d6daa45-334a-4e54-92ef-c15c9b793fa5'
      cloudState: Used
      address: 203.0.113.1
      usedBy: default/shop
  keypairs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KeyPair
    metadata:
      name: shop
      namespace: default
      uid: 08420fea-7763-416d-81d0-f31eafbc9556
      creationTimestamp: '2027-01-05T17:17:07Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:07Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:value': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-keypairs.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:09Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '134'
      finalizers: [metacontroller.io/compositecontroller-keypairs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"066ccb7a-cb04-4706-8b72-9c4ec25786f5","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:09.030Z 08420fea-7763-416d-81d0-f31eafbc9556', arubacloud.com/resource-tenant: ARU-000001 08420fea-7763-416d-81d0-f31eafbc9556, arubacloud.com/installation: '- 2d6daa45-334a-4e54-92ef-c15c9b793fa5 08420fea-7763-416d-81d0-f31eafbc9556', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/keyPairs 08420fea-7763-416d-81d0-f31eafbc9556, arubacloud.com/resource-account: 654c2dacc8d7 08420fea-7763-416d-81d0-f31eafbc9556, arubacloud.com/created-id: c17c627923c6612f48268673 08420fea-7763-416d-81d0-f31eafbc9556}
      labels: {arubacloud.com/owner-project: 066ccb7a-cb04-4706-8b72-9c4ec25786f5}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [admins]
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 6ea504239475
      installation: '- 2d6daa45-334a-4e54-92ef-c15c9b793fa5'
      cloudState: Active
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: e2879837-69ec-445b-a7ac-8d7d3a7adfa2
      creationTimestamp: '2027-01-05T17:17:03Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:03Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 2d6daa45-334a-4e54-92ef-c15c9b793fa5
      creationTimestamp: '2027-01-05T17:17:03Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:03Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 665664d0-9381-4b9f-807f-19a57029d0d3
      creationTimestamp: '2027-01-05T17:17:03Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:03Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 066ccb7a-cb04-4706-8b72-9c4ec25786f5
      creationTimestamp: '2027-01-05T17:17:07Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:07Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '103'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:17:08.545Z 066ccb7a-cb04-4706-8b72-9c4ec25786f5', arubacloud.com/resource-tenant: ARU-000001 066ccb7a-cb04-4706-8b72-9c4ec25786f5, arubacloud.com/installation: '- 2d6daa45-334a-4e54-92ef-c15c9b793fa5 066ccb7a-cb04-4706-8b72-9c4ec25786f5', arubacloud.com/resource-path: /projects 066ccb7a-cb04-4706-8b72-9c4ec25786f5, arubacloud.com/resource-account: 654c2dacc8d7 066ccb7a-cb04-4706-8b72-9c4ec25786f5, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 066ccb7a-cb04-4706-8b72-9c4ec25786f5}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 2d6daa45-334a-4e54-92ef-c15c9b793fa5'
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: shop
      namespace: default
      uid: d3cca862-23ba-4a43-9fc3-5d15d8f2adbe
      creationTimestamp: '2027-01-05T17:17:07Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:07Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-kaptyrtg-066ccb7a-cb04-4706-8b72-9c4ec25786f5': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:10Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '151'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"b1fc2da5-7d4e-49d8-af28-1b17d0a43060","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:09.913Z d3cca862-23ba-4a43-9fc3-5d15d8f2adbe', arubacloud.com/resource-tenant: ARU-000001 d3cca862-23ba-4a43-9fc3-5d15d8f2adbe, arubacloud.com/installation: '- 2d6daa45-334a-4e54-92ef-c15c9b793fa5 d3cca862-23ba-4a43-9fc3-5d15d8f2adbe', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/securityGroups d3cca862-23ba-4a43-9fc3-5d15d8f2adbe, arubacloud.com/resource-account: 654c2dacc8d7 d3cca862-23ba-4a43-9fc3-5d15d8f2adbe, arubacloud.com/created-id: e8e5216afcbd04c340212ef7 d3cca862-23ba-4a43-9fc3-5d15d8f2adbe}
      labels: {arubacloud.com/uses-kaptyrtg-066ccb7a-cb04-4706-8b72-9c4ec25786f5: 'true', arubacloud.com/owner-vpc: b1fc2da5-7d4e-49d8-af28-1b17d0a43060}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [firewall, front-end]
      vpcReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:10Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:10Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:10Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5ba91faf7a024204f7c1bd87
      account: 654c2dacc8d7
      resourceID: e8e5216afcbd04c340212ef7
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 69d10899f193
      installation: '- 2d6daa45-334a-4e54-92ef-c15c9b793fa5'
      cloudState: Active
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop
      namespace: default
      uid: 4ba8da57-94bc-4d02-9708-17192d1ef302
      creationTimestamp: '2027-01-05T17:17:07Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:07Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:enabled': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-kaptyrtg-066ccb7a-cb04-4706-8b72-9c4ec25786f5': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:10Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '152'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"b1fc2da5-7d4e-49d8-af28-1b17d0a43060","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:09.929Z 4ba8da57-94bc-4d02-9708-17192d1ef302', arubacloud.com/resource-tenant: ARU-000001 4ba8da57-94bc-4d02-9708-17192d1ef302, arubacloud.com/installation: '- 2d6daa45-334a-4e54-92ef-c15c9b793fa5 4ba8da57-94bc-4d02-9708-17192d1ef302', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/subnets 4ba8da57-94bc-4d02-9708-17192d1ef302, arubacloud.com/resource-account: 654c2dacc8d7 4ba8da57-94bc-4d02-9708-17192d1ef302, arubacloud.com/created-id: b4862b21fb97d43588561712 4ba8da57-94bc-4d02-9708-17192d1ef302}
      labels: {arubacloud.com/uses-kaptyrtg-066ccb7a-cb04-4706-8b72-9c4ec25786f5: 'true', arubacloud.com/owner-vpc: b1fc2da5-7d4e-49d8-af28-1b17d0a43060}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:10Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:10Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:10Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5ba91faf7a024204f7c1bd87
      account: 654c2dacc8d7
      resourceID: b4862b21fb97d43588561712
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 4d32624feaf4
      installation: '- 2d6daa45-334a-4e54-92ef-c15c9b793fa5'
      cloudState: Active
      cidr: 192.168.1.0/24
      gateway: 192.168.1.1
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop
      namespace: default
      uid: b1fc2da5-7d4e-49d8-af28-1b17d0a43060
      creationTimestamp: '2027-01-05T17:17:07Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:07Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:09Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '136'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"066ccb7a-cb04-4706-8b72-9c4ec25786f5","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:08.995Z b1fc2da5-7d4e-49d8-af28-1b17d0a43060', arubacloud.com/resource-tenant: ARU-000001 b1fc2da5-7d4e-49d8-af28-1b17d0a43060, arubacloud.com/installation: '- 2d6daa45-334a-4e54-92ef-c15c9b793fa5 b1fc2da5-7d4e-49d8-af28-1b17d0a43060', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs b1fc2da5-7d4e-49d8-af28-1b17d0a43060, arubacloud.com/resource-account: 654c2dacc8d7 b1fc2da5-7d4e-49d8-af28-1b17d0a43060, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 b1fc2da5-7d4e-49d8-af28-1b17d0a43060}
      labels: {arubacloud.com/owner-project: 066ccb7a-cb04-4706-8b72-9c4ec25786f5}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [network, backbone]
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:09Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:08Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 1d9ff83e2e44
      installation: '- 2d6daa45-334a-4e54-92ef-c15c9b793fa5'
      cloudState: Active
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:17:08.565852+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-h2bmke2mcfdqmgml
    state: Active
    since: 2027-01-05 17:17:08.565894+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:08.565892+00:00
    disabled_for: []
    revision: 1
  - kind: VPC
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:09.004578+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-xcdphb4ukv2seuq7
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:09.404616+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:09.004613+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: shop-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:09.039813+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - disk
    - k8s-vann2t6xnsncepp2
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:17:12.214628+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:17:11.814626+00:00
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
    created: 2027-01-05 17:17:09.055818+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-nhj7cg2yst4pfmoz
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:17:10.833940+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:17:09.655856+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
    hidden:
      booted: true
  - kind: KeyPair
    id: c17c627923c6612f48268673
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:09.079136+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    tags:
    - admins
    - k8s-mmssszi5323kbte2
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:09.079166+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:09.079164+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
  - kind: ElasticIP
    id: cca5a5a19e4d6e3c1846d424
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:09.086317+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - public
    - front-end
    - k8s-yj67wgtjzk3lsmwx
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:17:10.833957+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:17:09.386351+00:00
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
    created: 2027-01-05 17:17:09.942649+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-dg6swagxcrcpmxql
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:10.342678+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:09.942676+00:00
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
    created: 2027-01-05 17:17:09.946698+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-5m6vytniycesp4c4
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:10.346719+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:09.946718+00:00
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
    created: 2027-01-05 17:17:10.833864+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO1A2
    tags:
    - web-server
    - k8s-feflue6ub77aejq4
    region: ITBG-Bergamo
    state: Deleting
    since: 2027-01-05 17:17:12.381839+00:00
    previous_state:
    - Active
    - 2027-01-05 17:17:12.214608+00:00
    disabled_for: []
    revision: 1
    links:
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
      b4862b21fb97d43588561712: {$resource: b4862b21fb97d43588561712}
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
    hidden:
      vpc: {$resource: 5ba91faf7a024204f7c1bd87}
      boot: {$resource: 23a7711a8133287637ebdcd9}
      key: {$resource: c17c627923c6612f48268673}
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
    created: 2027-01-05 17:17:09.004578+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-xcdphb4ukv2seuq7
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:09.404616+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:09.004613+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: shop-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:09.039813+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - disk
    - k8s-vann2t6xnsncepp2
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:12.981839+00:00
    previous_state:
    - Used
    - 2027-01-05 17:17:12.214628+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 23a7711a8133287637ebdcd9
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:09.055818+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-nhj7cg2yst4pfmoz
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:12.981839+00:00
    previous_state:
    - Used
    - 2027-01-05 17:17:10.833940+00:00
    disabled_for: []
    revision: 1
    hidden:
      booted: true
  - kind: KeyPair
    id: c17c627923c6612f48268673
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:09.079136+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    tags:
    - admins
    - k8s-mmssszi5323kbte2
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:09.079166+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:09.079164+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: cca5a5a19e4d6e3c1846d424
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:09.086317+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - public
    - front-end
    - k8s-yj67wgtjzk3lsmwx
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:12.981839+00:00
    previous_state:
    - Used
    - 2027-01-05 17:17:10.833957+00:00
    disabled_for: []
    revision: 1
  - kind: SecurityGroup
    id: e8e5216afcbd04c340212ef7
    name: shop
    parent:
      $resource: 5ba91faf7a024204f7c1bd87
    owner: aruba-local
    created: 2027-01-05 17:17:09.942649+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-dg6swagxcrcpmxql
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:10.342678+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:09.942676+00:00
    disabled_for: []
    revision: 1
  - kind: Subnet
    id: b4862b21fb97d43588561712
    name: shop
    parent:
      $resource: 5ba91faf7a024204f7c1bd87
    owner: aruba-local
    created: 2027-01-05 17:17:09.946698+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-5m6vytniycesp4c4
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:10.346719+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:09.946718+00:00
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
    created: 2027-01-05 17:17:10.833864+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO1A2
    tags:
    - web-server
    - k8s-feflue6ub77aejq4
    region: ITBG-Bergamo
    state: Deleted
    since: 2027-01-05 17:17:12.981839+00:00
    previous_state:
    - Deleting
    - 2027-01-05 17:17:12.381839+00:00
    disabled_for: []
    revision: 1
    deleted: 2027-01-05 17:17:12.981839+00:00
    hidden:
      vpc: {$resource: 5ba91faf7a024204f7c1bd87}
      boot: {$resource: 23a7711a8133287637ebdcd9}
      key: {$resource: c17c627923c6612f48268673}
      interfaces: [{subnet: {$resource: b4862b21fb97d43588561712}, mac: 'fa:16:3e:00:00:01', ip: 192.168.1.10}]
      userData: ''
      halts: false
