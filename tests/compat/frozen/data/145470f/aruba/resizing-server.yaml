# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:16:37.201250+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop
      namespace: default
      uid: 03dc5b49-703a-4dad-bac2-4a5df8ae85e0
      creationTimestamp: '2027-01-05T17:16:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:32Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '166'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"57c75d7e-62be-4aba-8150-934531f89d6d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:29.738Z 03dc5b49-703a-4dad-bac2-4a5df8ae85e0', arubacloud.com/resource-tenant: ARU-000001 03dc5b49-703a-4dad-bac2-4a5df8ae85e0, arubacloud.com/installation: '- b2fd0208-cde5-416e-b11c-ccc99091e56b 03dc5b49-703a-4dad-bac2-4a5df8ae85e0', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 03dc5b49-703a-4dad-bac2-4a5df8ae85e0, arubacloud.com/resource-account: 654c2dacc8d7 03dc5b49-703a-4dad-bac2-4a5df8ae85e0, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 03dc5b49-703a-4dad-bac2-4a5df8ae85e0, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: 57c75d7e-62be-4aba-8150-934531f89d6d}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:29Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:30Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:30Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:30Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:29Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: af6fe3657b62
      installation: '- b2fd0208-cde5-416e-b11c-ccc99091e56b'
      cloudState: Used
      sizeGB: 40
      usedBy: default/shop
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-data
      namespace: default
      uid: 65e5a6f2-af2a-45f4-adad-6498969f1f5f
      creationTimestamp: '2027-01-05T17:16:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:33Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '171'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"57c75d7e-62be-4aba-8150-934531f89d6d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:29.744Z 65e5a6f2-af2a-45f4-adad-6498969f1f5f', arubacloud.com/resource-tenant: ARU-000001 65e5a6f2-af2a-45f4-adad-6498969f1f5f, arubacloud.com/installation: '- b2fd0208-cde5-416e-b11c-ccc99091e56b 65e5a6f2-af2a-45f4-adad-6498969f1f5f', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 65e5a6f2-af2a-45f4-adad-6498969f1f5f, arubacloud.com/resource-account: 654c2dacc8d7 65e5a6f2-af2a-45f4-adad-6498969f1f5f, arubacloud.com/created-id: c17c627923c6612f48268673 65e5a6f2-af2a-45f4-adad-6498969f1f5f, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: 57c75d7e-62be-4aba-8150-934531f89d6d}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:29Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:30Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:30Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:30Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:29Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: a98dae8db182
      installation: '- b2fd0208-cde5-416e-b11c-ccc99091e56b'
      cloudState: Used
      sizeGB: 40
      usedBy: default/shop
  cloudservers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: CloudServer
    metadata:
      name: shop
      namespace: default
      uid: 17add951-0ce5-41d0-832a-5f18a5fbf1aa
      creationTimestamp: '2027-01-05T17:16:29Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-cloudservers.arubacloud.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:33Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:bootVolumeReference': {'f:name': {}, 'f:namespace': {}}, 'f:dataVolumeReferences': {}, 'f:elasticIPReference': {'f:name': {}, 'f:namespace': {}}, 'f:flavorName': {}, 'f:keyPairReference': {'f:name': {}, 'f:namespace': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:resizePolicy': {}, 'f:securityGroupReferences': {}, 'f:subnetReferences': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/attachments': {}, 'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resizing': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-bddwjlkb-a39aed82-dfd8-4c82-86c4-f76b6055cf1f': {}, 'f:arubacloud.com/uses-imchvghq-03dc5b49-703a-4dad-bac2-4a5df8ae85e0': {}, 'f:arubacloud.com/uses-kpapbivi-47ddceaa-3be3-4c26-a913-a68823a799d3': {}, 'f:arubacloud.com/uses-ktydjbfa-fe14dbba-8a90-4869-9971-59b05dae0339': {}, 'f:arubacloud.com/uses-mdnfmway-65e5a6f2-af2a-45f4-adad-6498969f1f5f': {}, 'f:arubacloud.com/uses-nvbsrhpu-434a9099-b1d8-4af6-befe-ba34b9c03eb6': {}, 'f:arubacloud.com/uses-wncvgwkl-60d943d1-4a3d-4052-85e8-26537cf5f7de': {}}}}}]
      resourceVersion: '176'
      finalizers: [metacontroller.io/compositecontroller-cloudservers.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"57c75d7e-62be-4aba-8150-934531f89d6d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:31.299Z 17add951-0ce5-41d0-832a-5f18a5fbf1aa', arubacloud.com/resource-tenant: ARU-000001 17add951-0ce5-41d0-832a-5f18a5fbf1aa, arubacloud.com/installation: '- b2fd0208-cde5-416e-b11c-ccc99091e56b 17add951-0ce5-41d0-832a-5f18a5fbf1aa', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers 17add951-0ce5-41d0-832a-5f18a5fbf1aa, arubacloud.com/resource-account: 654c2dacc8d7 17add951-0ce5-41d0-832a-5f18a5fbf1aa, arubacloud.com/attachments: '{"dataVolumeReferences":["c17c627923c6612f48268673"],"elasticIPReference":["cca5a5a19e4d6e3c1846d424"],"securityGroupReferences":["e8e5216afcbd04c340212ef7"],"subnetReferences":["b4862b21fb97d43588561712"]} 17add951-0ce5-41d0-832a-5f18a5fbf1aa', arubacloud.com/requested: bootVolumeReference default/shop 5ba91faf7a024204f7c1bd87;keyPairReference default/shop 23a7711a8133287637ebdcd9;userData none;userDataFrom.secretKeyRef none 17add951-0ce5-41d0-832a-5f18a5fbf1aa, arubacloud.com/created-id: e6f4590b9a164106cf6a659e 17add951-0ce5-41d0-832a-5f18a5fbf1aa, arubacloud.com/resizing: '{"resourceID":"e6f4590b9a164106cf6a659e","previous":"CSO1A2","stopped":false,"losses":["its private address may change from 192.168.1.10"],"sent_at":"2027-01-05T17:16:35.606696Z"} 17add951-0ce5-41d0-832a-5f18a5fbf1aa'}
      labels: {arubacloud.com/uses-bddwjlkb-a39aed82-dfd8-4c82-86c4-f76b6055cf1f: 'true', arubacloud.com/uses-imchvghq-03dc5b49-703a-4dad-bac2-4a5df8ae85e0: 'true', arubacloud.com/uses-kpapbivi-47ddceaa-3be3-4c26-a913-a68823a799d3: 'true', arubacloud.com/uses-ktydjbfa-fe14dbba-8a90-4869-9971-59b05dae0339: 'true', arubacloud.com/uses-mdnfmway-65e5a6f2-af2a-45f4-adad-6498969f1f5f: 'true', arubacloud.com/uses-nvbsrhpu-434a9099-b1d8-4af6-befe-ba34b9c03eb6: 'true', arubacloud.com/uses-wncvgwkl-60d943d1-4a3d-4052-85e8-26537cf5f7de: 'true', arubacloud.com/owner-project: 57c75d7e-62be-4aba-8150-934531f89d6d}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:31Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:32Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:32Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:33Z'}, {type: Updating, status: 'True', reason: Synchronizing, message: Updating Synchronizing - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:33Z'}, {type: Ready, status: 'False', reason: Resizing, message: Waiting until the cloud has deleted the server e6f4590b9a164106cf6a659e for the resize, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:33Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:29Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      flavorName: CSO1A2
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      boundReferences: [bootVolumeReference default/shop 5ba91faf7a024204f7c1bd87, keyPairReference default/shop 23a7711a8133287637ebdcd9, projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop e87a1613e443df789558867f]
      builtFrom: [bootVolumeReference default/shop 5ba91faf7a024204f7c1bd87, keyPairReference default/shop 23a7711a8133287637ebdcd9, userData none, userDataFrom.secretKeyRef none]
      installation: '- b2fd0208-cde5-416e-b11c-ccc99091e56b'
      cloudState: Deleting
      addresses: 192.168.1.10
      publicIP: 203.0.113.1
      vpcID: e87a1613e443df789558867f
      subnetIDs: [b4862b21fb97d43588561712]
      securityGroupIDs: [e8e5216afcbd04c340212ef7]
      keyPairID: 23a7711a8133287637ebdcd9
      bootVolumeID: 5ba91faf7a024204f7c1bd87
      elasticIPID: cca5a5a19e4d6e3c1846d424
      volumeIDs: [5ba91faf7a024204f7c1bd87, c17c627923c6612f48268673]
      managedTags: [web-server]
      appliedSpec: 4d99efc70c47
      dataVolumeIDs: [c17c627923c6612f48268673]
      differingFields: [flavorName]
      resize: {resourceID: e6f4590b9a164106cf6a659e, previous: CSO1A2, stopped: false, deleteAccepted: true, losses: [its private address may change from 192.168.1.10]}
      phaseStartTime: '2027-01-05T17:16:33.345Z'
      message: Waiting until the cloud has deleted the server e6f4590b9a164106cf6a659e for the resize
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop
      namespace: default
      uid: fe14dbba-8a90-4869-9971-59b05dae0339
      creationTimestamp: '2027-01-05T17:16:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:33Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '170'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"57c75d7e-62be-4aba-8150-934531f89d6d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:29.747Z fe14dbba-8a90-4869-9971-59b05dae0339', arubacloud.com/resource-tenant: ARU-000001 fe14dbba-8a90-4869-9971-59b05dae0339, arubacloud.com/installation: '- b2fd0208-cde5-416e-b11c-ccc99091e56b fe14dbba-8a90-4869-9971-59b05dae0339', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps fe14dbba-8a90-4869-9971-59b05dae0339, arubacloud.com/resource-account: 654c2dacc8d7 fe14dbba-8a90-4869-9971-59b05dae0339, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 fe14dbba-8a90-4869-9971-59b05dae0339, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: 57c75d7e-62be-4aba-8150-934531f89d6d}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [public, front-end]
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:29Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:30Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:30Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:30Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:29Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 86cae09423aa
      installation: '- b2fd0208-cde5-416e-b11c-ccc99091e56b'
      cloudState: Used
      address: 203.0.113.1
      usedBy: default/shop
  keypairs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KeyPair
    metadata:
      name: shop
      namespace: default
      uid: 60d943d1-4a3d-4052-85e8-26537cf5f7de
      creationTimestamp: '2027-01-05T17:16:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:value': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-keypairs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:30Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '134'
      finalizers: [metacontroller.io/compositecontroller-keypairs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"57c75d7e-62be-4aba-8150-934531f89d6d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:29.748Z 60d943d1-4a3d-4052-85e8-26537cf5f7de', arubacloud.com/resource-tenant: ARU-000001 60d943d1-4a3d-4052-85e8-26537cf5f7de, arubacloud.com/installation: '- b2fd0208-cde5-416e-b11c-ccc99091e56b 60d943d1-4a3d-4052-85e8-26537cf5f7de', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/keyPairs 60d943d1-4a3d-4052-85e8-26537cf5f7de, arubacloud.com/resource-account: 654c2dacc8d7 60d943d1-4a3d-4052-85e8-26537cf5f7de, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 60d943d1-4a3d-4052-85e8-26537cf5f7de}
      labels: {arubacloud.com/owner-project: 57c75d7e-62be-4aba-8150-934531f89d6d}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [admins]
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:29Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:30Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:30Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:30Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:29Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 6ea504239475
      installation: '- b2fd0208-cde5-416e-b11c-ccc99091e56b'
      cloudState: Active
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: cfab423e-0dc1-458a-bb0f-998c12ea0911
      creationTimestamp: '2027-01-05T17:16:28Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: b2fd0208-cde5-416e-b11c-ccc99091e56b
      creationTimestamp: '2027-01-05T17:16:28Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 6dcca068-1de0-4ec3-8abf-5db17ec1202a
      creationTimestamp: '2027-01-05T17:16:28Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 57c75d7e-62be-4aba-8150-934531f89d6d
      creationTimestamp: '2027-01-05T17:16:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:29Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '103'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:16:29.495Z 57c75d7e-62be-4aba-8150-934531f89d6d', arubacloud.com/resource-tenant: ARU-000001 57c75d7e-62be-4aba-8150-934531f89d6d, arubacloud.com/installation: '- b2fd0208-cde5-416e-b11c-ccc99091e56b 57c75d7e-62be-4aba-8150-934531f89d6d', arubacloud.com/resource-path: /projects 57c75d7e-62be-4aba-8150-934531f89d6d, arubacloud.com/resource-account: 654c2dacc8d7 57c75d7e-62be-4aba-8150-934531f89d6d, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 57c75d7e-62be-4aba-8150-934531f89d6d}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:29Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:29Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:29Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:29Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- b2fd0208-cde5-416e-b11c-ccc99091e56b'
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: shop
      namespace: default
      uid: a39aed82-dfd8-4c82-86c4-f76b6055cf1f
      creationTimestamp: '2027-01-05T17:16:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-dfqtjhkx-57c75d7e-62be-4aba-8150-934531f89d6d': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:31Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '151'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"47ddceaa-3be3-4c26-a913-a68823a799d3","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:30.510Z a39aed82-dfd8-4c82-86c4-f76b6055cf1f', arubacloud.com/resource-tenant: ARU-000001 a39aed82-dfd8-4c82-86c4-f76b6055cf1f, arubacloud.com/installation: '- b2fd0208-cde5-416e-b11c-ccc99091e56b a39aed82-dfd8-4c82-86c4-f76b6055cf1f', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e87a1613e443df789558867f/securityGroups a39aed82-dfd8-4c82-86c4-f76b6055cf1f, arubacloud.com/resource-account: 654c2dacc8d7 a39aed82-dfd8-4c82-86c4-f76b6055cf1f, arubacloud.com/created-id: e8e5216afcbd04c340212ef7 a39aed82-dfd8-4c82-86c4-f76b6055cf1f}
      labels: {arubacloud.com/uses-dfqtjhkx-57c75d7e-62be-4aba-8150-934531f89d6d: 'true', arubacloud.com/owner-vpc: 47ddceaa-3be3-4c26-a913-a68823a799d3}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [firewall, front-end]
      vpcReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:30Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:31Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:31Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:31Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:29Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e87a1613e443df789558867f
      account: 654c2dacc8d7
      resourceID: e8e5216afcbd04c340212ef7
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop e87a1613e443df789558867f]
      appliedSpec: 69d10899f193
      installation: '- b2fd0208-cde5-416e-b11c-ccc99091e56b'
      cloudState: Active
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop
      namespace: default
      uid: 434a9099-b1d8-4af6-befe-ba34b9c03eb6
      creationTimestamp: '2027-01-05T17:16:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:enabled': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-dfqtjhkx-57c75d7e-62be-4aba-8150-934531f89d6d': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:31Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '152'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"47ddceaa-3be3-4c26-a913-a68823a799d3","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:30.511Z 434a9099-b1d8-4af6-befe-ba34b9c03eb6', arubacloud.com/resource-tenant: ARU-000001 434a9099-b1d8-4af6-befe-ba34b9c03eb6, arubacloud.com/installation: '- b2fd0208-cde5-416e-b11c-ccc99091e56b 434a9099-b1d8-4af6-befe-ba34b9c03eb6', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/e87a1613e443df789558867f/subnets 434a9099-b1d8-4af6-befe-ba34b9c03eb6, arubacloud.com/resource-account: 654c2dacc8d7 434a9099-b1d8-4af6-befe-ba34b9c03eb6, arubacloud.com/created-id: b4862b21fb97d43588561712 434a9099-b1d8-4af6-befe-ba34b9c03eb6}
      labels: {arubacloud.com/uses-dfqtjhkx-57c75d7e-62be-4aba-8150-934531f89d6d: 'true', arubacloud.com/owner-vpc: 47ddceaa-3be3-4c26-a913-a68823a799d3}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:30Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:31Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:31Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:31Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:29Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: e87a1613e443df789558867f
      account: 654c2dacc8d7
      resourceID: b4862b21fb97d43588561712
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop e87a1613e443df789558867f]
      appliedSpec: 4d32624feaf4
      installation: '- b2fd0208-cde5-416e-b11c-ccc99091e56b'
      cloudState: Active
      cidr: 192.168.1.0/24
      gateway: 192.168.1.1
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop
      namespace: default
      uid: 47ddceaa-3be3-4c26-a913-a68823a799d3
      creationTimestamp: '2027-01-05T17:16:29Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:29Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:30Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '137'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"57c75d7e-62be-4aba-8150-934531f89d6d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:29.739Z 47ddceaa-3be3-4c26-a913-a68823a799d3', arubacloud.com/resource-tenant: ARU-000001 47ddceaa-3be3-4c26-a913-a68823a799d3, arubacloud.com/installation: '- b2fd0208-cde5-416e-b11c-ccc99091e56b 47ddceaa-3be3-4c26-a913-a68823a799d3', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs 47ddceaa-3be3-4c26-a913-a68823a799d3, arubacloud.com/resource-account: 654c2dacc8d7 47ddceaa-3be3-4c26-a913-a68823a799d3, arubacloud.com/created-id: e87a1613e443df789558867f 47ddceaa-3be3-4c26-a913-a68823a799d3}
      labels: {arubacloud.com/owner-project: 57c75d7e-62be-4aba-8150-934531f89d6d}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [network, backbone]
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:29Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:30Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:30Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:30Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:29Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 1d9ff83e2e44
      installation: '- b2fd0208-cde5-416e-b11c-ccc99091e56b'
      cloudState: Active
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:16:29.497942+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-2odxrfijhpndc3i5
    state: Active
    since: 2027-01-05 17:16:29.497967+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:29.497965+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:29.751528+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-rlblqiiv2y54mhhi
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:16:31.304097+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:16:30.351555+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
    hidden:
      booted: true
  - kind: VPC
    id: e87a1613e443df789558867f
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:29.752019+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-bjoruxkphtssegtp
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:30.152044+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:29.752043+00:00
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
    created: 2027-01-05 17:16:29.755510+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    tags:
    - admins
    - k8s-jigtnsygc3ahhehi
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:29.755535+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:29.755533+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
  - kind: BlockStorage
    id: c17c627923c6612f48268673
    name: shop-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:29.762356+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - disk
    - k8s-oq3523k2jkoey3hr
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:16:32.657332+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:16:32.257330+00:00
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
    created: 2027-01-05 17:16:29.763148+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - public
    - front-end
    - k8s-lderquj5qm4u4uaq
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:16:31.304114+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:16:30.063176+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
  - kind: SecurityGroup
    id: e8e5216afcbd04c340212ef7
    name: shop
    parent:
      $resource: e87a1613e443df789558867f
    owner: aruba-local
    created: 2027-01-05 17:16:30.514146+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-j5vvdtbdlesj2jmg
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:30.914180+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:30.514178+00:00
    disabled_for: []
    revision: 1
    links:
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
  - kind: Subnet
    id: b4862b21fb97d43588561712
    name: shop
    parent:
      $resource: e87a1613e443df789558867f
    owner: aruba-local
    created: 2027-01-05 17:16:30.515003+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-vfrz2rs76fos4grj
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:30.915025+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:30.515024+00:00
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
    created: 2027-01-05 17:16:31.304018+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO1A2
    tags:
    - web-server
    - k8s-xjl2gcn27znhxmla
    region: ITBG-Bergamo
    state: Deleting
    since: 2027-01-05 17:16:33.262240+00:00
    previous_state:
    - Active
    - 2027-01-05 17:16:32.657313+00:00
    disabled_for: []
    revision: 1
    links:
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
      b4862b21fb97d43588561712: {$resource: b4862b21fb97d43588561712}
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
    hidden:
      vpc: {$resource: e87a1613e443df789558867f}
      boot: {$resource: 5ba91faf7a024204f7c1bd87}
      key: {$resource: 23a7711a8133287637ebdcd9}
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
    created: 2027-01-05 17:16:29.751528+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-rlblqiiv2y54mhhi
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:16:33.862240+00:00
    previous_state:
    - Used
    - 2027-01-05 17:16:31.304097+00:00
    disabled_for: []
    revision: 1
    hidden:
      booted: true
  - kind: VPC
    id: e87a1613e443df789558867f
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:29.752019+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-bjoruxkphtssegtp
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:30.152044+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:29.752043+00:00
    disabled_for: []
    revision: 1
  - kind: KeyPair
    id: 23a7711a8133287637ebdcd9
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:29.755510+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    tags:
    - admins
    - k8s-jigtnsygc3ahhehi
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:29.755535+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:29.755533+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: c17c627923c6612f48268673
    name: shop-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:29.762356+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - disk
    - k8s-oq3523k2jkoey3hr
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:16:33.862240+00:00
    previous_state:
    - Used
    - 2027-01-05 17:16:32.657332+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: cca5a5a19e4d6e3c1846d424
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:29.763148+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - public
    - front-end
    - k8s-lderquj5qm4u4uaq
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:16:33.862240+00:00
    previous_state:
    - Used
    - 2027-01-05 17:16:31.304114+00:00
    disabled_for: []
    revision: 1
  - kind: SecurityGroup
    id: e8e5216afcbd04c340212ef7
    name: shop
    parent:
      $resource: e87a1613e443df789558867f
    owner: aruba-local
    created: 2027-01-05 17:16:30.514146+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-j5vvdtbdlesj2jmg
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:30.914180+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:30.514178+00:00
    disabled_for: []
    revision: 1
  - kind: Subnet
    id: b4862b21fb97d43588561712
    name: shop
    parent:
      $resource: e87a1613e443df789558867f
    owner: aruba-local
    created: 2027-01-05 17:16:30.515003+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-vfrz2rs76fos4grj
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:30.915025+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:30.515024+00:00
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
    created: 2027-01-05 17:16:31.304018+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO1A2
    tags:
    - web-server
    - k8s-xjl2gcn27znhxmla
    region: ITBG-Bergamo
    state: Deleted
    since: 2027-01-05 17:16:33.862240+00:00
    previous_state:
    - Deleting
    - 2027-01-05 17:16:33.262240+00:00
    disabled_for: []
    revision: 1
    deleted: 2027-01-05 17:16:33.862240+00:00
    hidden:
      vpc: {$resource: e87a1613e443df789558867f}
      boot: {$resource: 5ba91faf7a024204f7c1bd87}
      key: {$resource: 23a7711a8133287637ebdcd9}
      interfaces: [{subnet: {$resource: b4862b21fb97d43588561712}, mac: 'fa:16:3e:00:00:01', ip: 192.168.1.10}]
      userData: ''
      halts: false
