# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:20:51.150272+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop
      namespace: default
      uid: a4a3f7a2-40c0-45bf-991a-9d6a8af822fe
      creationTimestamp: '2027-01-05T17:20:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}, 'f:sizeGB': {}}}, subresource: status}]
      resourceVersion: '156'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"8e490c47-83cd-4d8f-8d4f-b65c547cd703","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:20:38.107Z a4a3f7a2-40c0-45bf-991a-9d6a8af822fe', arubacloud.com/resource-tenant: ARU-000001 a4a3f7a2-40c0-45bf-991a-9d6a8af822fe, arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages a4a3f7a2-40c0-45bf-991a-9d6a8af822fe}
      labels: {arubacloud.com/owner-project: 8e490c47-83cd-4d8f-8d4f-b65c547cd703}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:37Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:41Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:41Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:41Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:36Z'}]
      resourceID: e8e5216afcbd04c340212ef7
      appliedSpec: af6fe3657b62
      origin: Created
      cloudState: NotUsed
      sizeGB: 40
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-data
      namespace: default
      uid: 5101b0bc-0b6f-47c9-a7d5-451a9c8bf016
      creationTimestamp: '2027-01-05T17:20:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}, 'f:sizeGB': {}}}, subresource: status}]
      resourceVersion: '155'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"8e490c47-83cd-4d8f-8d4f-b65c547cd703","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:20:38.122Z 5101b0bc-0b6f-47c9-a7d5-451a9c8bf016', arubacloud.com/resource-tenant: ARU-000001 5101b0bc-0b6f-47c9-a7d5-451a9c8bf016, arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 5101b0bc-0b6f-47c9-a7d5-451a9c8bf016}
      labels: {arubacloud.com/owner-project: 8e490c47-83cd-4d8f-8d4f-b65c547cd703}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:37Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:41Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:41Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:41Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:37Z'}]
      resourceID: b4862b21fb97d43588561712
      appliedSpec: a98dae8db182
      origin: Created
      cloudState: NotUsed
      sizeGB: 40
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: protected
      namespace: default
      annotations: {arubacloud.com/deletion-protection: 'true', arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"8e490c47-83cd-4d8f-8d4f-b65c547cd703","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:20:38.196Z 6adc53aa-7166-4948-ae64-55e8879a5765', arubacloud.com/resource-tenant: ARU-000001 6adc53aa-7166-4948-ae64-55e8879a5765, arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 6adc53aa-7166-4948-ae64-55e8879a5765}
      uid: 6adc53aa-7166-4948-ae64-55e8879a5765
      creationTimestamp: '2027-01-05T17:20:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/deletion-protection': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}, 'f:sizeGB': {}}}, subresource: status}]
      resourceVersion: '157'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      labels: {arubacloud.com/owner-project: 8e490c47-83cd-4d8f-8d4f-b65c547cd703}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:37Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:41Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:41Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:41Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:37Z'}]
      resourceID: e6f4590b9a164106cf6a659e
      appliedSpec: 38786a98cf98
      origin: Created
      cloudState: NotUsed
      sizeGB: 40
  cloudservers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: CloudServer
    metadata:
      name: shop
      namespace: default
      uid: 66db7f6c-10b6-4548-93f2-2e6ba1958446
      creationTimestamp: '2027-01-05T17:20:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:bootVolumeReference': {'f:name': {}, 'f:namespace': {}}, 'f:dataVolumeReferences': {}, 'f:elasticIPReference': {'f:name': {}, 'f:namespace': {}}, 'f:flavorName': {}, 'f:keyPairReference': {'f:name': {}, 'f:namespace': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReferences': {}, 'f:subnetReferences': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-cloudservers.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-akgeslyv-c6ba16e5-6a49-47eb-b5ed-8160c9e86d75': {}, 'f:arubacloud.com/uses-pxeigwuk-940bc379-fdf6-4fc3-be6d-9b68130c0052': {}, 'f:arubacloud.com/uses-tavbyvif-833b9644-3207-4bbd-a092-c63f980d1c4e': {}, 'f:arubacloud.com/uses-vtulxijb-eab871d3-6018-4b94-a679-e7af3404fd69': {}, 'f:arubacloud.com/uses-vyuzdipg-5101b0bc-0b6f-47c9-a7d5-451a9c8bf016': {}, 'f:arubacloud.com/uses-wrayvyja-9ffa2354-0021-44d8-a7bf-7f27e307c5e0': {}, 'f:arubacloud.com/uses-wurlopdo-a4a3f7a2-40c0-45bf-991a-9d6a8af822fe': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:49Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:appliedSpec': {}, 'f:bootVolumeID': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WaitingCondition"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:dataVolumeIDs': {}, 'f:elasticIPID': {}, 'f:keyPairID': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:publicIP': {}, 'f:resourceID': {}, 'f:securityGroupIDs': {}, 'f:subnetIDs': {}, 'f:volumeIDs': {}, 'f:vpcID': {}}}, subresource: status}]
      resourceVersion: '203'
      finalizers: [metacontroller.io/compositecontroller-cloudservers.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"8e490c47-83cd-4d8f-8d4f-b65c547cd703","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:20:44.555Z 66db7f6c-10b6-4548-93f2-2e6ba1958446', arubacloud.com/resource-tenant: ARU-000001 66db7f6c-10b6-4548-93f2-2e6ba1958446, arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers 66db7f6c-10b6-4548-93f2-2e6ba1958446}
      labels: {arubacloud.com/uses-akgeslyv-c6ba16e5-6a49-47eb-b5ed-8160c9e86d75: 'true', arubacloud.com/uses-pxeigwuk-940bc379-fdf6-4fc3-be6d-9b68130c0052: 'true', arubacloud.com/uses-tavbyvif-833b9644-3207-4bbd-a092-c63f980d1c4e: 'true', arubacloud.com/uses-vtulxijb-eab871d3-6018-4b94-a679-e7af3404fd69: 'true', arubacloud.com/uses-vyuzdipg-5101b0bc-0b6f-47c9-a7d5-451a9c8bf016: 'true', arubacloud.com/uses-wrayvyja-9ffa2354-0021-44d8-a7bf-7f27e307c5e0: 'true', arubacloud.com/uses-wurlopdo-a4a3f7a2-40c0-45bf-991a-9d6a8af822fe: 'true', arubacloud.com/owner-project: 8e490c47-83cd-4d8f-8d4f-b65c547cd703}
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
      projectID: 4da5e709d4713d60c8a70639
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:44Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:47Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:49Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:49Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:49Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:36Z'}]
      resourceID: 50f244556f25e2a25a921187
      origin: Created
      cloudState: Active
      publicIP: 203.0.113.3
      vpcID: 23a7711a8133287637ebdcd9
      subnetIDs: [19488dec4f65d4d9259f4329]
      securityGroupIDs: [e61a441c12e0c8b2bad640fb]
      keyPairID: cca5a5a19e4d6e3c1846d424
      bootVolumeID: e8e5216afcbd04c340212ef7
      elasticIPID: c17c627923c6612f48268673
      volumeIDs: [e8e5216afcbd04c340212ef7, b4862b21fb97d43588561712]
      appliedSpec: b0f6aa1f0993
      dataVolumeIDs: [b4862b21fb97d43588561712]
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop
      namespace: default
      uid: 833b9644-3207-4bbd-a092-c63f980d1c4e
      creationTimestamp: '2027-01-05T17:20:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:address': {}, 'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}}}, subresource: status}]
      resourceVersion: '152'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"8e490c47-83cd-4d8f-8d4f-b65c547cd703","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:20:37.882Z 833b9644-3207-4bbd-a092-c63f980d1c4e', arubacloud.com/resource-tenant: ARU-000001 833b9644-3207-4bbd-a092-c63f980d1c4e, arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 833b9644-3207-4bbd-a092-c63f980d1c4e}
      labels: {arubacloud.com/owner-project: 8e490c47-83cd-4d8f-8d4f-b65c547cd703}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:37Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:41Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:41Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:41Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:36Z'}]
      resourceID: c17c627923c6612f48268673
      appliedSpec: 86cae09423aa
      origin: Created
      cloudState: NotUsed
      address: 203.0.113.3
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: by-id
      namespace: default
      annotations: {arubacloud.com/resource-id: 5ba91faf7a024204f7c1bd87, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"8e490c47-83cd-4d8f-8d4f-b65c547cd703","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/resource-tenant: ARU-000001 64e4ce82-8565-47a7-91d8-b71a245a096a, arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 64e4ce82-8565-47a7-91d8-b71a245a096a}
      uid: 64e4ce82-8565-47a7-91d8-b71a245a096a
      creationTimestamp: '2027-01-05T17:20:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/resource-id': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:38Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:address': {}, 'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '137'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      labels: {arubacloud.com/owner-project: 8e490c47-83cd-4d8f-8d4f-b65c547cd703}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:38Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:38Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:38Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:37Z'}]
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Adopted
      appliedSpec: 75f8583261ba
      cloudState: NotUsed
      address: 203.0.113.1
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: by-name
      namespace: default
      annotations: {arubacloud.com/adoption-policy: if-unowned, arubacloud.com/delete-policy: delete, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"8e490c47-83cd-4d8f-8d4f-b65c547cd703","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: none 413b8655-0653-42e1-b1ff-edab3c672ab6, arubacloud.com/resource-tenant: ARU-000001 413b8655-0653-42e1-b1ff-edab3c672ab6, arubacloud.com/resource-id: e87a1613e443df789558867f, arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 413b8655-0653-42e1-b1ff-edab3c672ab6}
      uid: 413b8655-0653-42e1-b1ff-edab3c672ab6
      creationTimestamp: '2027-01-05T17:20:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/adoption-policy': {}, 'f:arubacloud.com/delete-policy': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-id': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:address': {}, 'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}}}, subresource: status}]
      resourceVersion: '160'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      labels: {arubacloud.com/owner-project: 8e490c47-83cd-4d8f-8d4f-b65c547cd703}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:37Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:41Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:41Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:41Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:37Z'}]
      resourceID: e87a1613e443df789558867f
      origin: Adopted
      appliedSpec: 75f8583261ba
      cloudState: NotUsed
      address: 203.0.113.2
  keypairs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KeyPair
    metadata:
      name: shop
      namespace: default
      uid: 940bc379-fdf6-4fc3-be6d-9b68130c0052
      creationTimestamp: '2027-01-05T17:20:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:value': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-keypairs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}}}, subresource: status}]
      resourceVersion: '154'
      finalizers: [metacontroller.io/compositecontroller-keypairs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"8e490c47-83cd-4d8f-8d4f-b65c547cd703","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:20:37.966Z 940bc379-fdf6-4fc3-be6d-9b68130c0052', arubacloud.com/resource-tenant: ARU-000001 940bc379-fdf6-4fc3-be6d-9b68130c0052, arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/keyPairs 940bc379-fdf6-4fc3-be6d-9b68130c0052}
      labels: {arubacloud.com/owner-project: 8e490c47-83cd-4d8f-8d4f-b65c547cd703}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:37Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:41Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:41Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:41Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:36Z'}]
      resourceID: cca5a5a19e4d6e3c1846d424
      appliedSpec: 6ea504239475
      origin: Created
      cloudState: Active
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 0605f092-db62-4cab-9501-8c2f9c8d67ea
      creationTimestamp: '2027-01-05T17:20:33Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:20:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 7491a021-4f90-4710-af7a-f6f98c2f8fd8
      creationTimestamp: '2027-01-05T17:20:33Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:20:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 99476475-1988-49f3-966d-2a950a4381fb
      creationTimestamp: '2027-01-05T17:20:33Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:20:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 8e490c47-83cd-4d8f-8d4f-b65c547cd703
      creationTimestamp: '2027-01-05T17:20:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:appliedSpec': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:resourceID': {}}}, subresource: status}]
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:20:35.729Z 8e490c47-83cd-4d8f-8d4f-b65c547cd703', arubacloud.com/resource-tenant: ARU-000001 8e490c47-83cd-4d8f-8d4f-b65c547cd703, arubacloud.com/resource-path: /projects 8e490c47-83cd-4d8f-8d4f-b65c547cd703}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:35Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:35Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:35Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:35Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      appliedSpec: 20ad1d418b92
      origin: Created
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: shop
      namespace: default
      uid: 9ffa2354-0021-44d8-a7bf-7f27e307c5e0
      creationTimestamp: '2027-01-05T17:20:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-fdgxqxmt-8e490c47-83cd-4d8f-8d4f-b65c547cd703': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:44Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}, 'f:vpcID': {}}}, subresource: status}]
      resourceVersion: '175'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"eab871d3-6018-4b94-a679-e7af3404fd69","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:20:41.374Z 9ffa2354-0021-44d8-a7bf-7f27e307c5e0', arubacloud.com/resource-tenant: ARU-000001 9ffa2354-0021-44d8-a7bf-7f27e307c5e0, arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/securityGroups 9ffa2354-0021-44d8-a7bf-7f27e307c5e0}
      labels: {arubacloud.com/uses-fdgxqxmt-8e490c47-83cd-4d8f-8d4f-b65c547cd703: 'true', arubacloud.com/owner-vpc: eab871d3-6018-4b94-a679-e7af3404fd69}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [firewall, front-end]
      vpcReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:40Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:44Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:44Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:44Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:36Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      resourceID: e61a441c12e0c8b2bad640fb
      appliedSpec: 69d10899f193
      origin: Created
      cloudState: Active
  securityrules.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: egress-shop
      namespace: default
      uid: d99b1073-e6a5-44b7-af21-288a832035b0
      creationTimestamp: '2027-01-05T17:20:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:target': {'f:type': {}, 'f:value': {}}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-fdgxqxmt-8e490c47-83cd-4d8f-8d4f-b65c547cd703': {}, 'f:arubacloud.com/uses-vtulxijb-eab871d3-6018-4b94-a679-e7af3404fd69': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:49Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WaitingCondition"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}, 'f:securityGroupID': {}, 'f:vpcID': {}}}, subresource: status}]
      resourceVersion: '201'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop","uid":"9ffa2354-0021-44d8-a7bf-7f27e307c5e0","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:20:44.376Z d99b1073-e6a5-44b7-af21-288a832035b0', arubacloud.com/resource-tenant: ARU-000001 d99b1073-e6a5-44b7-af21-288a832035b0, arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/securityGroups/e61a441c12e0c8b2bad640fb/securityRules d99b1073-e6a5-44b7-af21-288a832035b0}
      labels: {arubacloud.com/uses-fdgxqxmt-8e490c47-83cd-4d8f-8d4f-b65c547cd703: 'true', arubacloud.com/uses-vtulxijb-eab871d3-6018-4b94-a679-e7af3404fd69: 'true', arubacloud.com/owner-securitygroup: 9ffa2354-0021-44d8-a7bf-7f27e307c5e0}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:44Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:46Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:49Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:49Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:49Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:36Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      securityGroupID: e61a441c12e0c8b2bad640fb
      resourceID: 5487ce1eaf19922ad9b8a714
      origin: Created
      cloudState: Active
      appliedSpec: ac3e15664eab
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: ingress-shop
      namespace: default
      uid: 1ed27829-213b-479e-93ea-2064b61c7c9b
      creationTimestamp: '2027-01-05T17:20:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:target': {'f:type': {}, 'f:value': {}}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-fdgxqxmt-8e490c47-83cd-4d8f-8d4f-b65c547cd703': {}, 'f:arubacloud.com/uses-vtulxijb-eab871d3-6018-4b94-a679-e7af3404fd69': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:49Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WaitingCondition"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}, 'f:securityGroupID': {}, 'f:vpcID': {}}}, subresource: status}]
      resourceVersion: '199'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop","uid":"9ffa2354-0021-44d8-a7bf-7f27e307c5e0","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:20:44.387Z 1ed27829-213b-479e-93ea-2064b61c7c9b', arubacloud.com/resource-tenant: ARU-000001 1ed27829-213b-479e-93ea-2064b61c7c9b, arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/securityGroups/e61a441c12e0c8b2bad640fb/securityRules 1ed27829-213b-479e-93ea-2064b61c7c9b}
      labels: {arubacloud.com/uses-fdgxqxmt-8e490c47-83cd-4d8f-8d4f-b65c547cd703: 'true', arubacloud.com/uses-vtulxijb-eab871d3-6018-4b94-a679-e7af3404fd69: 'true', arubacloud.com/owner-securitygroup: 9ffa2354-0021-44d8-a7bf-7f27e307c5e0}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:44Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:46Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:49Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:49Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:49Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:36Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      securityGroupID: e61a441c12e0c8b2bad640fb
      resourceID: 19c78df48f4ff31e78de5857
      origin: Created
      cloudState: Active
      appliedSpec: 2e0f63853832
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop
      namespace: default
      uid: c6ba16e5-6a49-47eb-b5ed-8160c9e86d75
      creationTimestamp: '2027-01-05T17:20:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:enabled': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-fdgxqxmt-8e490c47-83cd-4d8f-8d4f-b65c547cd703': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:43Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:gateway': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}, 'f:vpcID': {}}}, subresource: status}]
      resourceVersion: '173'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"eab871d3-6018-4b94-a679-e7af3404fd69","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:20:41.355Z c6ba16e5-6a49-47eb-b5ed-8160c9e86d75', arubacloud.com/resource-tenant: ARU-000001 c6ba16e5-6a49-47eb-b5ed-8160c9e86d75, arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/subnets c6ba16e5-6a49-47eb-b5ed-8160c9e86d75}
      labels: {arubacloud.com/uses-fdgxqxmt-8e490c47-83cd-4d8f-8d4f-b65c547cd703: 'true', arubacloud.com/owner-vpc: eab871d3-6018-4b94-a679-e7af3404fd69}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:40Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:43Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:43Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:43Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:36Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      resourceID: 19488dec4f65d4d9259f4329
      appliedSpec: 4d32624feaf4
      origin: Created
      cloudState: Active
      gateway: 192.168.1.1
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop
      namespace: default
      uid: eab871d3-6018-4b94-a679-e7af3404fd69
      creationTimestamp: '2027-01-05T17:20:36Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:20:40Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}}}, subresource: status}]
      resourceVersion: '140'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"8e490c47-83cd-4d8f-8d4f-b65c547cd703","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:20:37.527Z eab871d3-6018-4b94-a679-e7af3404fd69', arubacloud.com/resource-tenant: ARU-000001 eab871d3-6018-4b94-a679-e7af3404fd69, arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs eab871d3-6018-4b94-a679-e7af3404fd69}
      labels: {arubacloud.com/owner-project: 8e490c47-83cd-4d8f-8d4f-b65c547cd703}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [network, backbone]
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:36Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:40Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:40Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:40Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:20:36Z'}]
      resourceID: 23a7711a8133287637ebdcd9
      appliedSpec: 1d9ff83e2e44
      origin: Created
      cloudState: Active
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:20:35.761962+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-xm3yqzly473gdvkd
    state: Active
    since: 2027-01-05 17:20:35.761987+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:20:35.761985+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: from-console
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:20:36.055403+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags: []
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:20:36.055443+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:20:36.055427+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: by-name
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:20:36.056013+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Hour}
    tags: []
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:20:36.056038+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:20:36.056029+00:00
    disabled_for: []
    revision: 1
  - kind: VPC
    id: 23a7711a8133287637ebdcd9
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:20:37.685649+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-mperjqnt3cs5co4b
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:20:38.085676+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:20:37.685675+00:00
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
    created: 2027-01-05 17:20:38.207134+00:00
    properties:
      address: 203.0.113.3
      billingPlan: {billingPeriod: Hour}
    tags:
    - public
    - front-end
    - k8s-4pip7n5u4urakssk
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:20:44.621846+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:20:38.507157+00:00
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
    created: 2027-01-05 17:20:38.250738+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    tags:
    - admins
    - k8s-34ywz4tocyxcix5l
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:20:38.250763+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:20:38.250761+00:00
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
    created: 2027-01-05 17:20:38.359934+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-wlfocp3wo4bvysou
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:20:44.621820+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:20:38.959960+00:00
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
    created: 2027-01-05 17:20:38.372463+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - disk
    - k8s-wezhzt7nhrbqm5na
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:20:47.591546+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:20:47.191545+00:00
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
    created: 2027-01-05 17:20:38.537687+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-62opffv335bz36zy
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:20:38.937710+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:20:38.537709+00:00
    disabled_for: []
    revision: 1
  - kind: Subnet
    id: 19488dec4f65d4d9259f4329
    name: shop
    parent:
      $resource: 23a7711a8133287637ebdcd9
    owner: aruba-local
    created: 2027-01-05 17:20:41.509273+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-2bmnnih4bngetqdb
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:20:41.909311+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:20:41.509309+00:00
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
    created: 2027-01-05 17:20:41.509939+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-ztdtitavqcftj4bc
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:20:41.909965+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:20:41.509963+00:00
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
    created: 2027-01-05 17:20:44.408774+00:00
    properties:
      direction: Egress
      protocol: TCP
      port: 8080-8090
      target: {kind: IP, value: 0.0.0.0/0}
    tags:
    - firewall
    - front-end
    - k8s-a2qusv5hqt7ntg4p
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:20:47.085972+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:20:46.885971+00:00
    disabled_for: []
    updated: 2027-01-05 17:20:46.885958+00:00
    revision: 2
    hidden:
      dropped_tags: [firewall, front-end, k8s-a2qusv5hqt7ntg4p]
  - kind: SecurityRule
    id: 19c78df48f4ff31e78de5857
    name: ingress-shop
    parent:
      $resource: e61a441c12e0c8b2bad640fb
    owner: aruba-local
    created: 2027-01-05 17:20:44.430294+00:00
    properties:
      direction: Ingress
      protocol: TCP
      port: 8080-8090
      target: {kind: IP, value: 0.0.0.0/0}
    tags:
    - firewall
    - front-end
    - k8s-gmwuy3ti2o54l25l
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:20:47.053257+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:20:46.853254+00:00
    disabled_for: []
    updated: 2027-01-05 17:20:46.853239+00:00
    revision: 2
    hidden:
      dropped_tags: [firewall, front-end, k8s-gmwuy3ti2o54l25l]
  - kind: CloudServer
    id: 50f244556f25e2a25a921187
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:20:44.621743+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO4A8
    tags:
    - web-server
    - k8s-6dde7a3z7n6c6qhd
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:20:47.591529+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:20:47.191527+00:00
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
