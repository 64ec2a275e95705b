# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:45:19.535781+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: node-1
      namespace: default
      uid: f61da3be-dc8e-4447-bb85-e146aff494a0
      creationTimestamp: '2027-01-09T18:43:53Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:53Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:37Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '152'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"05794fdf-0634-4459-9306-8938ce089a69","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:44:13.897Z f61da3be-dc8e-4447-bb85-e146aff494a0', arubacloud.com/resource-tenant: ARU-000001 f61da3be-dc8e-4447-bb85-e146aff494a0, arubacloud.com/installation: '- 7795255f-94a7-4969-a821-50950bec9f2c f61da3be-dc8e-4447-bb85-e146aff494a0', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages f61da3be-dc8e-4447-bb85-e146aff494a0, arubacloud.com/resource-account: 654c2dacc8d7 f61da3be-dc8e-4447-bb85-e146aff494a0, arubacloud.com/created-id: e87a1613e443df789558867f f61da3be-dc8e-4447-bb85-e146aff494a0, arubacloud.com/used-by: CloudServer default/node-1}
      labels: {arubacloud.com/owner-project: 05794fdf-0634-4459-9306-8938ce089a69}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:09Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:17Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:17Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:17Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:57Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: af6fe3657b62
      installation: '- 7795255f-94a7-4969-a821-50950bec9f2c'
      cloudState: Used
      sizeGB: 40
      usedBy: default/node-1
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: node-2
      namespace: default
      uid: 7d1e4466-9273-472c-bf20-c4b8d7214735
      creationTimestamp: '2027-01-09T18:43:53Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:53Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '153'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"05794fdf-0634-4459-9306-8938ce089a69","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:44:13.915Z 7d1e4466-9273-472c-bf20-c4b8d7214735', arubacloud.com/resource-tenant: ARU-000001 7d1e4466-9273-472c-bf20-c4b8d7214735, arubacloud.com/installation: '- 7795255f-94a7-4969-a821-50950bec9f2c 7d1e4466-9273-472c-bf20-c4b8d7214735', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 7d1e4466-9273-472c-bf20-c4b8d7214735, arubacloud.com/resource-account: 654c2dacc8d7 7d1e4466-9273-472c-bf20-c4b8d7214735, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 7d1e4466-9273-472c-bf20-c4b8d7214735, arubacloud.com/used-by: CloudServer default/node-2}
      labels: {arubacloud.com/owner-project: 05794fdf-0634-4459-9306-8938ce089a69}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:09Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:18Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:18Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:18Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:58Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: af6fe3657b62
      installation: '- 7795255f-94a7-4969-a821-50950bec9f2c'
      cloudState: Used
      sizeGB: 40
      usedBy: default/node-2
  cloudservers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: CloudServer
    metadata:
      name: node-1
      namespace: default
      uid: 2d2d3241-3cc3-416d-b33a-529bee65ce6c
      creationTimestamp: '2027-01-09T18:43:54Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-cloudservers.arubacloud.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:bootVolumeReference': {'f:name': {}, 'f:namespace': {}}, 'f:flavorName': {}, 'f:region': {}, 'f:resizePolicy': {}, 'f:securityGroupReferences': {}, 'f:subnetReferences': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/attachments': {}, 'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resizing': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-lkkolscq-f61da3be-dc8e-4447-bb85-e146aff494a0': {}, 'f:arubacloud.com/uses-opqqgqsd-559c546b-5b3a-498b-b328-738a36a31762': {}, 'f:arubacloud.com/uses-thhvwpeo-e92f7aee-91b6-42f3-8d8f-12d311aeb1e7': {}, 'f:arubacloud.com/uses-wfqamejy-9e3f3394-df23-4ca2-81b3-8f962e3a0fdc': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:57Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '159'
      finalizers: [metacontroller.io/compositecontroller-cloudservers.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"05794fdf-0634-4459-9306-8938ce089a69","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:44:32.102Z 2d2d3241-3cc3-416d-b33a-529bee65ce6c', arubacloud.com/resource-tenant: ARU-000001 2d2d3241-3cc3-416d-b33a-529bee65ce6c, arubacloud.com/installation: '- 7795255f-94a7-4969-a821-50950bec9f2c 2d2d3241-3cc3-416d-b33a-529bee65ce6c', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers 2d2d3241-3cc3-416d-b33a-529bee65ce6c, arubacloud.com/resource-account: 654c2dacc8d7 2d2d3241-3cc3-416d-b33a-529bee65ce6c, arubacloud.com/attachments: '{"dataVolumeReferences":[],"elasticIPReference":[],"securityGroupReferences":["cca5a5a19e4d6e3c1846d424"],"subnetReferences":["c17c627923c6612f48268673"]} 2d2d3241-3cc3-416d-b33a-529bee65ce6c', arubacloud.com/requested: bootVolumeReference default/node-1 e87a1613e443df789558867f;keyPairReference none;userData none;userDataFrom.secretKeyRef none;userDataRevision none;userDataVariables none 2d2d3241-3cc3-416d-b33a-529bee65ce6c, arubacloud.com/created-id: b4862b21fb97d43588561712 2d2d3241-3cc3-416d-b33a-529bee65ce6c, arubacloud.com/resizing: '{"resourceID":"b4862b21fb97d43588561712","previous":"CSO1A2","stopped":false,"losses":["its private address may change from 192.168.1.11"],"sent_at":"2027-01-09T18:44:56.421663Z"} 2d2d3241-3cc3-416d-b33a-529bee65ce6c'}
      labels: {arubacloud.com/uses-lkkolscq-f61da3be-dc8e-4447-bb85-e146aff494a0: 'true', arubacloud.com/uses-opqqgqsd-559c546b-5b3a-498b-b328-738a36a31762: 'true', arubacloud.com/uses-thhvwpeo-e92f7aee-91b6-42f3-8d8f-12d311aeb1e7: 'true', arubacloud.com/uses-wfqamejy-9e3f3394-df23-4ca2-81b3-8f962e3a0fdc: 'true', arubacloud.com/owner-project: 05794fdf-0634-4459-9306-8938ce089a69}
    spec:
      flavorName: CSO4A8
      bootVolumeReference: {name: node-1, namespace: default}
      vpcReference: {name: shop, namespace: default}
      subnetReferences: [{name: shop, namespace: default}]
      securityGroupReferences: [{name: shop, namespace: default}]
      region: ITBG-Bergamo
      zone: ITBG-1
      resizePolicy: Replace
    status:
      observedGeneration: 2
      projectReference: {name: shop, namespace: default}
      phase: Updating
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:27Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:35Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 2, lastTransitionTime: '2027-01-09T18:44:51Z'}, {type: Updating, status: 'True', reason: Synchronizing, message: Updating Synchronizing - OK, observedGeneration: 2, lastTransitionTime: '2027-01-09T18:44:51Z'}, {type: Ready, status: 'False', reason: Resizing, message: Waiting until the cloud has deleted the server b4862b21fb97d43588561712 for the resize, observedGeneration: 2, lastTransitionTime: '2027-01-09T18:44:39Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 2, lastTransitionTime: '2027-01-09T18:43:59Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      flavorName: CSO1A2
      resourceID: b4862b21fb97d43588561712
      origin: Created
      boundReferences: [bootVolumeReference default/node-1 e87a1613e443df789558867f, projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      builtFrom: [bootVolumeReference default/node-1 e87a1613e443df789558867f, keyPairReference none, userData none, userDataFrom.secretKeyRef none, userDataRevision none, userDataVariables none]
      appliedSpec: fa7559014ece
      installation: '- 7795255f-94a7-4969-a821-50950bec9f2c'
      cloudState: Active
      addresses: 192.168.1.11
      vpcID: 5ba91faf7a024204f7c1bd87
      subnetIDs: [c17c627923c6612f48268673]
      securityGroupIDs: [cca5a5a19e4d6e3c1846d424]
      bootVolumeID: e87a1613e443df789558867f
      volumeIDs: [e87a1613e443df789558867f]
      differingFields: [flavorName]
      message: Waiting until the cloud has deleted the server b4862b21fb97d43588561712 for the resize
      resize: {resourceID: b4862b21fb97d43588561712, previous: CSO1A2, stopped: false, deleteAccepted: true, losses: [its private address may change from 192.168.1.11]}
      phaseStartTime: '2027-01-09T18:44:51.216Z'
  - apiVersion: arubacloud.com/v1alpha1
    kind: CloudServer
    metadata:
      name: node-2
      namespace: default
      uid: ed3a337b-8ab5-4fff-b8e8-d3a83d5b5f6e
      creationTimestamp: '2027-01-09T18:43:55Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-cloudservers.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/attachments': {}, 'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-opqqgqsd-559c546b-5b3a-498b-b328-738a36a31762': {}, 'f:arubacloud.com/uses-thhvwpeo-e92f7aee-91b6-42f3-8d8f-12d311aeb1e7': {}, 'f:arubacloud.com/uses-wfqamejy-9e3f3394-df23-4ca2-81b3-8f962e3a0fdc': {}, 'f:arubacloud.com/uses-xqzunpel-7d1e4466-9273-472c-bf20-c4b8d7214735': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:57Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:bootVolumeReference': {'f:name': {}, 'f:namespace': {}}, 'f:flavorName': {}, 'f:region': {}, 'f:resizePolicy': {}, 'f:securityGroupReferences': {}, 'f:subnetReferences': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:58Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '160'
      finalizers: [metacontroller.io/compositecontroller-cloudservers.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"05794fdf-0634-4459-9306-8938ce089a69","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:44:32.099Z ed3a337b-8ab5-4fff-b8e8-d3a83d5b5f6e', arubacloud.com/resource-tenant: ARU-000001 ed3a337b-8ab5-4fff-b8e8-d3a83d5b5f6e, arubacloud.com/installation: '- 7795255f-94a7-4969-a821-50950bec9f2c ed3a337b-8ab5-4fff-b8e8-d3a83d5b5f6e', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers ed3a337b-8ab5-4fff-b8e8-d3a83d5b5f6e, arubacloud.com/resource-account: 654c2dacc8d7 ed3a337b-8ab5-4fff-b8e8-d3a83d5b5f6e, arubacloud.com/attachments: '{"dataVolumeReferences":[],"elasticIPReference":[],"securityGroupReferences":["cca5a5a19e4d6e3c1846d424"],"subnetReferences":["c17c627923c6612f48268673"]} ed3a337b-8ab5-4fff-b8e8-d3a83d5b5f6e', arubacloud.com/requested: bootVolumeReference default/node-2 23a7711a8133287637ebdcd9;keyPairReference none;userData none;userDataFrom.secretKeyRef none;userDataRevision none;userDataVariables none ed3a337b-8ab5-4fff-b8e8-d3a83d5b5f6e, arubacloud.com/created-id: e8e5216afcbd04c340212ef7 ed3a337b-8ab5-4fff-b8e8-d3a83d5b5f6e}
      labels: {arubacloud.com/uses-opqqgqsd-559c546b-5b3a-498b-b328-738a36a31762: 'true', arubacloud.com/uses-thhvwpeo-e92f7aee-91b6-42f3-8d8f-12d311aeb1e7: 'true', arubacloud.com/uses-wfqamejy-9e3f3394-df23-4ca2-81b3-8f962e3a0fdc: 'true', arubacloud.com/uses-xqzunpel-7d1e4466-9273-472c-bf20-c4b8d7214735: 'true', arubacloud.com/owner-project: 05794fdf-0634-4459-9306-8938ce089a69}
    spec:
      flavorName: CSO4A8
      bootVolumeReference: {name: node-2, namespace: default}
      vpcReference: {name: shop, namespace: default}
      subnetReferences: [{name: shop, namespace: default}]
      securityGroupReferences: [{name: shop, namespace: default}]
      region: ITBG-Bergamo
      zone: ITBG-1
      resizePolicy: Replace
    status:
      observedGeneration: 2
      projectReference: {name: shop, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:28Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:35Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 2, lastTransitionTime: '2027-01-09T18:44:35Z'}, {type: Ready, status: 'False', reason: WaitingForTurn, message: Waiting until CloudServer default/node-1 is replaced and Ready. The operator then replaces this server to resize it from CSO1A2 to CSO4A8, observedGeneration: 2, lastTransitionTime: '2027-01-09T18:44:58Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 2, lastTransitionTime: '2027-01-09T18:44:00Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      flavorName: CSO1A2
      resourceID: e8e5216afcbd04c340212ef7
      origin: Created
      boundReferences: [bootVolumeReference default/node-2 23a7711a8133287637ebdcd9, projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      builtFrom: [bootVolumeReference default/node-2 23a7711a8133287637ebdcd9, keyPairReference none, userData none, userDataFrom.secretKeyRef none, userDataRevision none, userDataVariables none]
      appliedSpec: e7fab0d0419d
      installation: '- 7795255f-94a7-4969-a821-50950bec9f2c'
      cloudState: Active
      addresses: 192.168.1.10
      vpcID: 5ba91faf7a024204f7c1bd87
      subnetIDs: [c17c627923c6612f48268673]
      securityGroupIDs: [cca5a5a19e4d6e3c1846d424]
      bootVolumeID: 23a7711a8133287637ebdcd9
      volumeIDs: [23a7711a8133287637ebdcd9]
      differingFields: [flavorName]
      message: Waiting until CloudServer default/node-1 is replaced and Ready. The operator then replaces this server to resize it from CSO1A2 to CSO4A8
      details: {objects: [{kind: CloudServer, namespace: default, name: node-1, group: arubacloud.com}]}
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 0cfb7e6c-7b65-44c9-94fb-13234d79c54f
      creationTimestamp: '2027-01-09T18:42:43Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:42:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 7795255f-94a7-4969-a821-50950bec9f2c
      creationTimestamp: '2027-01-09T18:42:43Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:42:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 0830996f-b4d5-4c77-9aaf-0f01e2cf2b5f
      creationTimestamp: '2027-01-09T18:42:43Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:42:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 05794fdf-0634-4459-9306-8938ce089a69
      creationTimestamp: '2027-01-09T18:43:51Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:51Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:06Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '99'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-09T18:44:04.511Z 05794fdf-0634-4459-9306-8938ce089a69', arubacloud.com/resource-tenant: ARU-000001 05794fdf-0634-4459-9306-8938ce089a69, arubacloud.com/installation: '- 7795255f-94a7-4969-a821-50950bec9f2c 05794fdf-0634-4459-9306-8938ce089a69', arubacloud.com/resource-path: /projects 05794fdf-0634-4459-9306-8938ce089a69, arubacloud.com/resource-account: 654c2dacc8d7 05794fdf-0634-4459-9306-8938ce089a69, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 05794fdf-0634-4459-9306-8938ce089a69}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:08Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:08Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:08Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:57Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 7795255f-94a7-4969-a821-50950bec9f2c'
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: shop
      namespace: default
      uid: 559c546b-5b3a-498b-b328-738a36a31762
      creationTimestamp: '2027-01-09T18:43:52Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:52Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-xaaidkol-05794fdf-0634-4459-9306-8938ce089a69': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:25Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '133'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"e92f7aee-91b6-42f3-8d8f-12d311aeb1e7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:44:22.092Z 559c546b-5b3a-498b-b328-738a36a31762', arubacloud.com/resource-tenant: ARU-000001 559c546b-5b3a-498b-b328-738a36a31762, arubacloud.com/installation: '- 7795255f-94a7-4969-a821-50950bec9f2c 559c546b-5b3a-498b-b328-738a36a31762', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/securityGroups 559c546b-5b3a-498b-b328-738a36a31762, arubacloud.com/resource-account: 654c2dacc8d7 559c546b-5b3a-498b-b328-738a36a31762, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 559c546b-5b3a-498b-b328-738a36a31762}
      labels: {arubacloud.com/uses-xaaidkol-05794fdf-0634-4459-9306-8938ce089a69: 'true', arubacloud.com/owner-vpc: e92f7aee-91b6-42f3-8d8f-12d311aeb1e7}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [firewall, front-end]
      vpcReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:19Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:24Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:24Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:24Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:57Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5ba91faf7a024204f7c1bd87
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 69d10899f193
      installation: '- 7795255f-94a7-4969-a821-50950bec9f2c'
      cloudState: Active
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop
      namespace: default
      uid: 9e3f3394-df23-4ca2-81b3-8f962e3a0fdc
      creationTimestamp: '2027-01-09T18:43:52Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:52Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:enabled': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-xaaidkol-05794fdf-0634-4459-9306-8938ce089a69': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:25Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '134'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"e92f7aee-91b6-42f3-8d8f-12d311aeb1e7","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:44:21.906Z 9e3f3394-df23-4ca2-81b3-8f962e3a0fdc', arubacloud.com/resource-tenant: ARU-000001 9e3f3394-df23-4ca2-81b3-8f962e3a0fdc, arubacloud.com/installation: '- 7795255f-94a7-4969-a821-50950bec9f2c 9e3f3394-df23-4ca2-81b3-8f962e3a0fdc', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/5ba91faf7a024204f7c1bd87/subnets 9e3f3394-df23-4ca2-81b3-8f962e3a0fdc, arubacloud.com/resource-account: 654c2dacc8d7 9e3f3394-df23-4ca2-81b3-8f962e3a0fdc, arubacloud.com/created-id: c17c627923c6612f48268673 9e3f3394-df23-4ca2-81b3-8f962e3a0fdc}
      labels: {arubacloud.com/uses-xaaidkol-05794fdf-0634-4459-9306-8938ce089a69: 'true', arubacloud.com/owner-vpc: e92f7aee-91b6-42f3-8d8f-12d311aeb1e7}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:18Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:24Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:24Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:24Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:58Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 5ba91faf7a024204f7c1bd87
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 5ba91faf7a024204f7c1bd87]
      appliedSpec: 4d32624feaf4
      installation: '- 7795255f-94a7-4969-a821-50950bec9f2c'
      cloudState: Active
      cidr: 192.168.1.0/24
      gateway: 192.168.1.1
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop
      namespace: default
      uid: e92f7aee-91b6-42f3-8d8f-12d311aeb1e7
      creationTimestamp: '2027-01-09T18:43:51Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:51Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:43:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:44:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '118'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"05794fdf-0634-4459-9306-8938ce089a69","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:44:12.730Z e92f7aee-91b6-42f3-8d8f-12d311aeb1e7', arubacloud.com/resource-tenant: ARU-000001 e92f7aee-91b6-42f3-8d8f-12d311aeb1e7, arubacloud.com/installation: '- 7795255f-94a7-4969-a821-50950bec9f2c e92f7aee-91b6-42f3-8d8f-12d311aeb1e7', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs e92f7aee-91b6-42f3-8d8f-12d311aeb1e7, arubacloud.com/resource-account: 654c2dacc8d7 e92f7aee-91b6-42f3-8d8f-12d311aeb1e7, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 e92f7aee-91b6-42f3-8d8f-12d311aeb1e7}
      labels: {arubacloud.com/owner-project: 05794fdf-0634-4459-9306-8938ce089a69}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [network, backbone]
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:09Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:16Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:16Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:44:16Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:43:58Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 1d9ff83e2e44
      installation: '- 7795255f-94a7-4969-a821-50950bec9f2c'
      cloudState: Active
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-09 18:44:05.903808+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-tgoifpu73iunxn7k
    state: Active
    since: 2027-01-09 18:44:05.903840+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:44:05.903838+00:00
    disabled_for: []
    revision: 1
  - kind: VPC
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:44:13.674345+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-i5x7cfleywda43mz
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:44:14.074379+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:44:13.674377+00:00
    disabled_for: []
    revision: 1
    links:
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
      b4862b21fb97d43588561712: {$resource: b4862b21fb97d43588561712}
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: node-1
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:44:14.402211+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-lfmmaqszi2ccvcaw
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-09 18:44:33.795614+00:00
    previous_state:
    - NotUsed
    - 2027-01-09 18:44:15.002251+00:00
    disabled_for: []
    revision: 1
    links:
      b4862b21fb97d43588561712: {$resource: b4862b21fb97d43588561712}
    hidden:
      booted: true
  - kind: BlockStorage
    id: 23a7711a8133287637ebdcd9
    name: node-2
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:44:14.516298+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-ggwbslsb34caxj2q
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-09 18:44:33.011208+00:00
    previous_state:
    - NotUsed
    - 2027-01-09 18:44:15.116333+00:00
    disabled_for: []
    revision: 1
    links:
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
    hidden:
      booted: true
  - kind: Subnet
    id: c17c627923c6612f48268673
    name: shop
    parent:
      $resource: 5ba91faf7a024204f7c1bd87
    owner: aruba-local
    created: 2027-01-09 18:44:22.653288+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-ga44mgvi52f6rvxw
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:44:23.053330+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:44:22.653328+00:00
    disabled_for: []
    revision: 1
    links:
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
      b4862b21fb97d43588561712: {$resource: b4862b21fb97d43588561712}
    hidden:
      leases: 2
  - kind: SecurityGroup
    id: cca5a5a19e4d6e3c1846d424
    name: shop
    parent:
      $resource: 5ba91faf7a024204f7c1bd87
    owner: aruba-local
    created: 2027-01-09 18:44:22.839751+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-fd46aedo4ckilrum
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:44:23.239789+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:44:22.839786+00:00
    disabled_for: []
    revision: 1
    links:
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
      b4862b21fb97d43588561712: {$resource: b4862b21fb97d43588561712}
  - kind: CloudServer
    id: e8e5216afcbd04c340212ef7
    name: node-2
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:44:33.011013+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO1A2
    tags:
    - k8s-xotbj3bkwsl5zbuo
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:44:33.811250+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:44:33.011247+00:00
    disabled_for: []
    revision: 1
    links:
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
    hidden:
      vpc: {$resource: 5ba91faf7a024204f7c1bd87}
      boot: {$resource: 23a7711a8133287637ebdcd9}
      key: null
      interfaces: [{subnet: {$resource: c17c627923c6612f48268673}, mac: 'fa:16:3e:00:00:01', ip: 192.168.1.10}]
      userData: ''
      halts: false
  - kind: CloudServer
    id: b4862b21fb97d43588561712
    name: node-1
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:44:33.795517+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO1A2
    tags:
    - k8s-7izbw7yo2bwp6fas
    region: ITBG-Bergamo
    state: Deleting
    since: 2027-01-09 18:44:36.761007+00:00
    previous_state:
    - Active
    - 2027-01-09 18:44:34.595652+00:00
    disabled_for: []
    revision: 1
    links:
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
    hidden:
      vpc: {$resource: 5ba91faf7a024204f7c1bd87}
      boot: {$resource: e87a1613e443df789558867f}
      key: null
      interfaces: [{subnet: {$resource: c17c627923c6612f48268673}, mac: 'fa:16:3e:00:00:02', ip: 192.168.1.11}]
      userData: ''
      halts: false
  settled:
  - kind: VPC
    id: 5ba91faf7a024204f7c1bd87
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:44:13.674345+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-i5x7cfleywda43mz
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:44:14.074379+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:44:13.674377+00:00
    disabled_for: []
    revision: 1
    links:
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: node-1
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:44:14.402211+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-lfmmaqszi2ccvcaw
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-09 18:44:37.361007+00:00
    previous_state:
    - Used
    - 2027-01-09 18:44:33.795614+00:00
    disabled_for: []
    revision: 1
    hidden:
      booted: true
  - kind: Subnet
    id: c17c627923c6612f48268673
    name: shop
    parent:
      $resource: 5ba91faf7a024204f7c1bd87
    owner: aruba-local
    created: 2027-01-09 18:44:22.653288+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-ga44mgvi52f6rvxw
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:44:23.053330+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:44:22.653328+00:00
    disabled_for: []
    revision: 1
    links:
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
    hidden:
      leases: 2
  - kind: SecurityGroup
    id: cca5a5a19e4d6e3c1846d424
    name: shop
    parent:
      $resource: 5ba91faf7a024204f7c1bd87
    owner: aruba-local
    created: 2027-01-09 18:44:22.839751+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-fd46aedo4ckilrum
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-09 18:44:23.239789+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:44:22.839786+00:00
    disabled_for: []
    revision: 1
    links:
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
  - kind: CloudServer
    id: b4862b21fb97d43588561712
    name: node-1
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:44:33.795517+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO1A2
    tags:
    - k8s-7izbw7yo2bwp6fas
    region: ITBG-Bergamo
    state: Deleted
    since: 2027-01-09 18:44:37.361007+00:00
    previous_state:
    - Deleting
    - 2027-01-09 18:44:36.761007+00:00
    disabled_for: []
    revision: 1
    deleted: 2027-01-09 18:44:37.361007+00:00
    hidden:
      vpc: {$resource: 5ba91faf7a024204f7c1bd87}
      boot: {$resource: e87a1613e443df789558867f}
      key: null
      interfaces: [{subnet: {$resource: c17c627923c6612f48268673}, mac: 'fa:16:3e:00:00:02', ip: 192.168.1.11}]
      userData: ''
      halts: false
