# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:18:05.093111+00:00
objects:
  backups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Backup
    metadata:
      name: shop-backup
      namespace: default
      uid: 4030bdf1-c510-4371-91a1-7a6e1ccf339c
      creationTimestamp: '2027-01-05T17:17:59Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:retentionDays': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-backups.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:01Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:account': {}, 'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:expiryTime': {}, 'f:installation': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:resourceID': {}, 'f:volumeID': {}, 'f:volumeName': {}}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-lkbkhxni-c35dd011-d644-4242-849d-85dba5570888': {}}}}}]
      resourceVersion: '162'
      finalizers: [metacontroller.io/compositecontroller-backups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"52b0f462-f915-4dea-bd53-b9febe499c5f","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:18:01.257Z 4030bdf1-c510-4371-91a1-7a6e1ccf339c', arubacloud.com/resource-tenant: ARU-000001 4030bdf1-c510-4371-91a1-7a6e1ccf339c, arubacloud.com/installation: '- ef8d739c-2dea-40cf-b22a-7cb66b7125a7 4030bdf1-c510-4371-91a1-7a6e1ccf339c', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/backups 4030bdf1-c510-4371-91a1-7a6e1ccf339c, arubacloud.com/resource-account: 654c2dacc8d7 4030bdf1-c510-4371-91a1-7a6e1ccf339c, arubacloud.com/created-id: e8e5216afcbd04c340212ef7 4030bdf1-c510-4371-91a1-7a6e1ccf339c}
      labels: {arubacloud.com/uses-lkbkhxni-c35dd011-d644-4242-849d-85dba5570888: 'true', arubacloud.com/owner-project: 52b0f462-f915-4dea-bd53-b9febe499c5f}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      volumeReference: {name: shop-web1-data}
      type: Full
      retentionDays: 30
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:59Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e8e5216afcbd04c340212ef7
      origin: Created
      appliedSpec: 56f87983ac63
      installation: '- ef8d739c-2dea-40cf-b22a-7cb66b7125a7'
      cloudState: Active
      volumeName: shop-web1-data
      expiryTime: '2027-02-04T17:18:01Z'
      volumeID: 5ba91faf7a024204f7c1bd87
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-web1-boot
      namespace: default
      uid: 00c30c05-d49b-4691-ae8d-e7972b250fcb
      creationTimestamp: '2027-01-05T17:17:59Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:03Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:account': {}, 'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:installation': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}, 'f:sizeGB': {}, 'f:usedBy': {}}}, subresource: status}]
      resourceVersion: '189'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"52b0f462-f915-4dea-bd53-b9febe499c5f","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:18:00.524Z 00c30c05-d49b-4691-ae8d-e7972b250fcb', arubacloud.com/resource-tenant: ARU-000001 00c30c05-d49b-4691-ae8d-e7972b250fcb, arubacloud.com/installation: '- ef8d739c-2dea-40cf-b22a-7cb66b7125a7 00c30c05-d49b-4691-ae8d-e7972b250fcb', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 00c30c05-d49b-4691-ae8d-e7972b250fcb, arubacloud.com/resource-account: 654c2dacc8d7 00c30c05-d49b-4691-ae8d-e7972b250fcb, arubacloud.com/created-id: e87a1613e443df789558867f 00c30c05-d49b-4691-ae8d-e7972b250fcb, arubacloud.com/used-by: CloudServer default/shop-cloudserver}
      labels: {arubacloud.com/owner-project: 52b0f462-f915-4dea-bd53-b9febe499c5f}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      zone: ITBG-1
      tags: [shop]
      sizeGB: 40
      billingPeriod: Hour
      type: Performance
      bootable: true
      image: LU24-001
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:00Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:59Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      appliedSpec: b68c4ef4caaf
      installation: '- ef8d739c-2dea-40cf-b22a-7cb66b7125a7'
      cloudState: NotUsed
      sizeGB: 40
      usedBy: default/shop-cloudserver
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-web1-data
      namespace: default
      uid: c35dd011-d644-4242-849d-85dba5570888
      creationTimestamp: '2027-01-05T17:17:59Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:01Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:account': {}, 'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:installation': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}, 'f:sizeGB': {}}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '182'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"52b0f462-f915-4dea-bd53-b9febe499c5f","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:18:00.519Z c35dd011-d644-4242-849d-85dba5570888', arubacloud.com/resource-tenant: ARU-000001 c35dd011-d644-4242-849d-85dba5570888, arubacloud.com/installation: '- ef8d739c-2dea-40cf-b22a-7cb66b7125a7 c35dd011-d644-4242-849d-85dba5570888', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages c35dd011-d644-4242-849d-85dba5570888, arubacloud.com/resource-account: 654c2dacc8d7 c35dd011-d644-4242-849d-85dba5570888, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 c35dd011-d644-4242-849d-85dba5570888, arubacloud.com/used-by: CloudServer default/shop-cloudserver}
      labels: {arubacloud.com/owner-project: 52b0f462-f915-4dea-bd53-b9febe499c5f}
    spec:
      sizeGB: 20
      projectReference: {name: shop-prod}
      region: ITBG-Bergamo
      zone: ITBG-1
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:00Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:59Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      appliedSpec: 5a74ff756b4a
      installation: '- ef8d739c-2dea-40cf-b22a-7cb66b7125a7'
      cloudState: NotUsed
      sizeGB: 20
  cloudservers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: CloudServer
    metadata:
      name: shop-cloudserver
      namespace: default
      uid: 9d478eeb-a193-4a62-9b6f-0ac390a199b1
      creationTimestamp: '2027-01-05T17:17:59Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:bootVolumeReference': {'f:name': {}}, 'f:dataVolumeReferences': {}, 'f:elasticIPReference': {'f:name': {}}, 'f:flavorName': {}, 'f:keyPairReference': {'f:name': {}}, 'f:region': {}, 'f:securityGroupReferences': {}, 'f:subnetReferences': {}, 'f:tags': {}, 'f:tenant': {}, 'f:userData': {}, 'f:vpcReference': {'f:name': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-cloudservers.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-ehcwmmzy-e304da4a-ce8c-4fd0-92c3-cac234158ff2': {}, 'f:arubacloud.com/uses-kmxrjzfj-3a16c46e-e921-4027-b85d-bbb14632fe7f': {}, 'f:arubacloud.com/uses-lkbkhxni-c35dd011-d644-4242-849d-85dba5570888': {}, 'f:arubacloud.com/uses-mnmopqqf-71a2da5b-b9a4-4125-9073-f2c32e868ac3': {}, 'f:arubacloud.com/uses-tkkkopul-c5fac2ea-53e0-45e4-9eec-a55ded2f3acc': {}, 'f:arubacloud.com/uses-wgzhqvwc-1b1600cb-4eeb-4b83-a8ce-90e8d1ef27eb': {}, 'f:arubacloud.com/uses-yieoiabh-00c30c05-d49b-4691-ae8d-e7972b250fcb': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:03Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:account': {}, 'f:appliedSpec': {}, 'f:bootVolumeID': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WaitingCondition"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:dataVolumeIDs': {}, 'f:elasticIPID': {}, 'f:installation': {}, 'f:keyPairID': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:publicIP': {}, 'f:resourceID': {}, 'f:securityGroupIDs': {}, 'f:subnetIDs': {}, 'f:volumeIDs': {}, 'f:vpcID': {}}}, subresource: status}]
      resourceVersion: '192'
      finalizers: [metacontroller.io/compositecontroller-cloudservers.arubacloud.com]
      labels: {arubacloud.com/uses-kmxrjzfj-3a16c46e-e921-4027-b85d-bbb14632fe7f: 'true', arubacloud.com/uses-lkbkhxni-c35dd011-d644-4242-849d-85dba5570888: 'true', arubacloud.com/uses-mnmopqqf-71a2da5b-b9a4-4125-9073-f2c32e868ac3: 'true', arubacloud.com/uses-tkkkopul-c5fac2ea-53e0-45e4-9eec-a55ded2f3acc: 'true', arubacloud.com/uses-yieoiabh-00c30c05-d49b-4691-ae8d-e7972b250fcb: 'true', arubacloud.com/uses-ehcwmmzy-e304da4a-ce8c-4fd0-92c3-cac234158ff2: 'true', arubacloud.com/uses-wgzhqvwc-1b1600cb-4eeb-4b83-a8ce-90e8d1ef27eb: 'true', arubacloud.com/owner-project: 52b0f462-f915-4dea-bd53-b9febe499c5f}
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"52b0f462-f915-4dea-bd53-b9febe499c5f","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:18:02.023Z 9d478eeb-a193-4a62-9b6f-0ac390a199b1', arubacloud.com/resource-tenant: ARU-000001 9d478eeb-a193-4a62-9b6f-0ac390a199b1, arubacloud.com/installation: '- ef8d739c-2dea-40cf-b22a-7cb66b7125a7 9d478eeb-a193-4a62-9b6f-0ac390a199b1', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers 9d478eeb-a193-4a62-9b6f-0ac390a199b1, arubacloud.com/resource-account: 654c2dacc8d7 9d478eeb-a193-4a62-9b6f-0ac390a199b1, arubacloud.com/created-id: e61a441c12e0c8b2bad640fb 9d478eeb-a193-4a62-9b6f-0ac390a199b1}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      zone: ITBG-1
      tags: [shop]
      flavorName: CSO2A4
      vpcReference: {name: shop-net}
      subnetReferences: [{name: shop-front}]
      securityGroupReferences: [{name: shop-web}]
      keyPairReference: {name: ops-laptop}
      bootVolumeReference: {name: shop-web1-boot}
      dataVolumeReferences: [{name: shop-web1-data}]
      userData: "#cloud-config\npackages: [nginx]\n"
      elasticIPReference: {name: shop-front-ip}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:03Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:03Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:03Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:03Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:59Z'}]
      projectReference: {name: shop-prod, namespace: default}
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e61a441c12e0c8b2bad640fb
      origin: Created
      installation: '- ef8d739c-2dea-40cf-b22a-7cb66b7125a7'
      cloudState: Active
      publicIP: 203.0.113.1
      vpcID: cca5a5a19e4d6e3c1846d424
      subnetIDs: [19488dec4f65d4d9259f4329]
      securityGroupIDs: [e6f4590b9a164106cf6a659e]
      keyPairID: 23a7711a8133287637ebdcd9
      bootVolumeID: e87a1613e443df789558867f
      elasticIPID: c17c627923c6612f48268673
      volumeIDs: [e87a1613e443df789558867f, 5ba91faf7a024204f7c1bd87]
      appliedSpec: ef19b56c7efa
      dataVolumeIDs: [5ba91faf7a024204f7c1bd87]
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop-front-ip
      namespace: default
      uid: 3a16c46e-e921-4027-b85d-bbb14632fe7f
      creationTimestamp: '2027-01-05T17:17:59Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:03Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:account': {}, 'f:address': {}, 'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:installation': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}, 'f:usedBy': {}}}, subresource: status}]
      resourceVersion: '190'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"52b0f462-f915-4dea-bd53-b9febe499c5f","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:18:00.554Z 3a16c46e-e921-4027-b85d-bbb14632fe7f', arubacloud.com/resource-tenant: ARU-000001 3a16c46e-e921-4027-b85d-bbb14632fe7f, arubacloud.com/installation: '- ef8d739c-2dea-40cf-b22a-7cb66b7125a7 3a16c46e-e921-4027-b85d-bbb14632fe7f', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 3a16c46e-e921-4027-b85d-bbb14632fe7f, arubacloud.com/resource-account: 654c2dacc8d7 3a16c46e-e921-4027-b85d-bbb14632fe7f, arubacloud.com/created-id: c17c627923c6612f48268673 3a16c46e-e921-4027-b85d-bbb14632fe7f, arubacloud.com/used-by: CloudServer default/shop-cloudserver}
      labels: {arubacloud.com/owner-project: 52b0f462-f915-4dea-bd53-b9febe499c5f}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      billingPeriod: Hour
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:00Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:00Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:00Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:00Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:59Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      appliedSpec: fa5fd1b46889
      installation: '- ef8d739c-2dea-40cf-b22a-7cb66b7125a7'
      cloudState: NotUsed
      address: 203.0.113.1
      usedBy: default/shop-cloudserver
  keypairs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KeyPair
    metadata:
      name: ops-laptop
      namespace: default
      uid: 71a2da5b-b9a4-4125-9073-f2c32e868ac3
      creationTimestamp: '2027-01-05T17:17:59Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:value': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-keypairs.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:00Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:account': {}, 'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:installation': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '127'
      finalizers: [metacontroller.io/compositecontroller-keypairs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"52b0f462-f915-4dea-bd53-b9febe499c5f","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:18:00.554Z 71a2da5b-b9a4-4125-9073-f2c32e868ac3', arubacloud.com/resource-tenant: ARU-000001 71a2da5b-b9a4-4125-9073-f2c32e868ac3, arubacloud.com/installation: '- ef8d739c-2dea-40cf-b22a-7cb66b7125a7 71a2da5b-b9a4-4125-9073-f2c32e868ac3', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/keyPairs 71a2da5b-b9a4-4125-9073-f2c32e868ac3, arubacloud.com/resource-account: 654c2dacc8d7 71a2da5b-b9a4-4125-9073-f2c32e868ac3, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 71a2da5b-b9a4-4125-9073-f2c32e868ac3}
      labels: {arubacloud.com/owner-project: 52b0f462-f915-4dea-bd53-b9febe499c5f}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE ops
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:00Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:00Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:00Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:00Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:59Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      appliedSpec: d35baf4c5f3d
      installation: '- ef8d739c-2dea-40cf-b22a-7cb66b7125a7'
      cloudState: Active
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 1a56b0dc-2235-43e3-a06c-7259fd480348
      creationTimestamp: '2027-01-05T17:17:59Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: ef8d739c-2dea-40cf-b22a-7cb66b7125a7
      creationTimestamp: '2027-01-05T17:17:59Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 41509f2e-8188-4382-a350-1e7df6606947
      creationTimestamp: '2027-01-05T17:17:59Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  projects.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Project
    metadata:
      name: shop-prod
      namespace: default
      uid: 52b0f462-f915-4dea-bd53-b9febe499c5f
      creationTimestamp: '2027-01-05T17:17:59Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:00Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:account': {}, 'f:appliedSpec': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:installation': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:resourceID': {}}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}]
      resourceVersion: '93'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:18:00.005Z 52b0f462-f915-4dea-bd53-b9febe499c5f', arubacloud.com/resource-tenant: ARU-000001 52b0f462-f915-4dea-bd53-b9febe499c5f, arubacloud.com/installation: '- ef8d739c-2dea-40cf-b22a-7cb66b7125a7 52b0f462-f915-4dea-bd53-b9febe499c5f', arubacloud.com/resource-path: /projects 52b0f462-f915-4dea-bd53-b9febe499c5f, arubacloud.com/resource-account: 654c2dacc8d7 52b0f462-f915-4dea-bd53-b9febe499c5f, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 52b0f462-f915-4dea-bd53-b9febe499c5f}
    spec:
      tenant: ARU-000001
      description: Web shop, production
      tags: [shop, production]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:00Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:00Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:00Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:59Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: a7bacd68a612
      installation: '- ef8d739c-2dea-40cf-b22a-7cb66b7125a7'
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-password
      namespace: default
      uid: 75b9d817-89c1-4a2d-bceb-6a7c2b32d6db
      creationTimestamp: '2027-01-05T17:17:59Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:type': {}}}]
      resourceVersion: '27'
    type: arubacloud.com/password
    data:
      password: Q2FuYXJ5LTEtd29yZA==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: shop-vpn
      namespace: default
      uid: f1320046-1f64-4151-9d13-20475090900e
      creationTimestamp: '2027-01-05T17:17:59Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:type': {}}}]
      resourceVersion: '28'
    type: arubacloud.com/password
    data:
      password: Q2FuYXJ5LTEtd29yZA==
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: shop-web
      namespace: default
      uid: c5fac2ea-53e0-45e4-9eec-a55ded2f3acc
      creationTimestamp: '2027-01-05T17:17:59Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:01Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:account': {}, 'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:installation': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:resourceID': {}, 'f:vpcID': {}}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-dmejtznp-52b0f462-f915-4dea-bd53-b9febe499c5f': {}}}}}]
      resourceVersion: '165'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-net","uid":"e304da4a-ce8c-4fd0-92c3-cac234158ff2","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:18:01.331Z c5fac2ea-53e0-45e4-9eec-a55ded2f3acc', arubacloud.com/resource-tenant: ARU-000001 c5fac2ea-53e0-45e4-9eec-a55ded2f3acc, arubacloud.com/installation: '- ef8d739c-2dea-40cf-b22a-7cb66b7125a7 c5fac2ea-53e0-45e4-9eec-a55ded2f3acc', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/cca5a5a19e4d6e3c1846d424/securityGroups c5fac2ea-53e0-45e4-9eec-a55ded2f3acc, arubacloud.com/resource-account: 654c2dacc8d7 c5fac2ea-53e0-45e4-9eec-a55ded2f3acc, arubacloud.com/created-id: e6f4590b9a164106cf6a659e c5fac2ea-53e0-45e4-9eec-a55ded2f3acc}
      labels: {arubacloud.com/uses-dmejtznp-52b0f462-f915-4dea-bd53-b9febe499c5f: 'true', arubacloud.com/owner-vpc: e304da4a-ce8c-4fd0-92c3-cac234158ff2}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      vpcReference: {name: shop-net}
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:59Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: cca5a5a19e4d6e3c1846d424
      account: 654c2dacc8d7
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      appliedSpec: 57f542efd378
      installation: '- ef8d739c-2dea-40cf-b22a-7cb66b7125a7'
      cloudState: Active
  securityrules.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: shop-securityrule
      namespace: default
      uid: 5d78bf8c-b0a8-48b7-bac9-b5423aef6d54
      creationTimestamp: '2027-01-05T17:17:59Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}}, 'f:tags': {}, 'f:target': {'f:type': {}, 'f:value': {}}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-dmejtznp-52b0f462-f915-4dea-bd53-b9febe499c5f': {}, 'f:arubacloud.com/uses-ehcwmmzy-e304da4a-ce8c-4fd0-92c3-cac234158ff2': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:03Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:account': {}, 'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"WaitingCondition"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:installation': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:resourceID': {}, 'f:securityGroupID': {}, 'f:vpcID': {}}}, subresource: status}]
      resourceVersion: '188'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop-web","uid":"c5fac2ea-53e0-45e4-9eec-a55ded2f3acc","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:18:02.024Z 5d78bf8c-b0a8-48b7-bac9-b5423aef6d54', arubacloud.com/resource-tenant: ARU-000001 5d78bf8c-b0a8-48b7-bac9-b5423aef6d54, arubacloud.com/installation: '- ef8d739c-2dea-40cf-b22a-7cb66b7125a7 5d78bf8c-b0a8-48b7-bac9-b5423aef6d54', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/cca5a5a19e4d6e3c1846d424/securityGroups/e6f4590b9a164106cf6a659e/securityRules 5d78bf8c-b0a8-48b7-bac9-b5423aef6d54, arubacloud.com/resource-account: 654c2dacc8d7 5d78bf8c-b0a8-48b7-bac9-b5423aef6d54, arubacloud.com/created-id: 5487ce1eaf19922ad9b8a714 5d78bf8c-b0a8-48b7-bac9-b5423aef6d54}
      labels: {arubacloud.com/uses-dmejtznp-52b0f462-f915-4dea-bd53-b9febe499c5f: 'true', arubacloud.com/uses-ehcwmmzy-e304da4a-ce8c-4fd0-92c3-cac234158ff2: 'true', arubacloud.com/owner-securitygroup: c5fac2ea-53e0-45e4-9eec-a55ded2f3acc}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      protocol: TCP
      port: 8000-8100
      direction: Ingress
      target: {type: Ip, value: 10.20.0.0/16}
      securityGroupReference: {name: shop-web}
      vpcReference: {name: shop-net}
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:02Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:03Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:03Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:03Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:59Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: cca5a5a19e4d6e3c1846d424
      securityGroupID: e6f4590b9a164106cf6a659e
      account: 654c2dacc8d7
      resourceID: 5487ce1eaf19922ad9b8a714
      origin: Created
      installation: '- ef8d739c-2dea-40cf-b22a-7cb66b7125a7'
      cloudState: Active
      appliedSpec: 029a643221c7
  snapshots.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Snapshot
    metadata:
      name: shop-snapshot
      namespace: default
      uid: 47fd7644-b285-4c1d-940e-5f22ec1efe04
      creationTimestamp: '2027-01-05T17:17:59Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-snapshots.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:01Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:account': {}, 'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:installation': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:resourceID': {}, 'f:sizeGB': {}, 'f:volumeID': {}, 'f:volumeName': {}}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-lkbkhxni-c35dd011-d644-4242-849d-85dba5570888': {}}}}}]
      resourceVersion: '163'
      finalizers: [metacontroller.io/compositecontroller-snapshots.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"52b0f462-f915-4dea-bd53-b9febe499c5f","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:18:01.258Z 47fd7644-b285-4c1d-940e-5f22ec1efe04', arubacloud.com/resource-tenant: ARU-000001 47fd7644-b285-4c1d-940e-5f22ec1efe04, arubacloud.com/installation: '- ef8d739c-2dea-40cf-b22a-7cb66b7125a7 47fd7644-b285-4c1d-940e-5f22ec1efe04', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/snapshots 47fd7644-b285-4c1d-940e-5f22ec1efe04, arubacloud.com/resource-account: 654c2dacc8d7 47fd7644-b285-4c1d-940e-5f22ec1efe04, arubacloud.com/created-id: b4862b21fb97d43588561712 47fd7644-b285-4c1d-940e-5f22ec1efe04}
      labels: {arubacloud.com/uses-lkbkhxni-c35dd011-d644-4242-849d-85dba5570888: 'true', arubacloud.com/owner-project: 52b0f462-f915-4dea-bd53-b9febe499c5f}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      volumeReference: {name: shop-web1-data}
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:59Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: b4862b21fb97d43588561712
      origin: Created
      appliedSpec: facd5e751300
      installation: '- ef8d739c-2dea-40cf-b22a-7cb66b7125a7'
      cloudState: Active
      volumeName: shop-web1-data
      sizeGB: 20
      volumeID: 5ba91faf7a024204f7c1bd87
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop-front
      namespace: default
      uid: 1b1600cb-4eeb-4b83-a8ce-90e8d1ef27eb
      creationTimestamp: '2027-01-05T17:17:59Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:enabled': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:01Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:account': {}, 'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:gateway': {}, 'f:installation': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:resourceID': {}, 'f:vpcID': {}}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-dmejtznp-52b0f462-f915-4dea-bd53-b9febe499c5f': {}}}}}]
      resourceVersion: '166'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop-net","uid":"e304da4a-ce8c-4fd0-92c3-cac234158ff2","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:18:01.333Z 1b1600cb-4eeb-4b83-a8ce-90e8d1ef27eb', arubacloud.com/resource-tenant: ARU-000001 1b1600cb-4eeb-4b83-a8ce-90e8d1ef27eb, arubacloud.com/installation: '- ef8d739c-2dea-40cf-b22a-7cb66b7125a7 1b1600cb-4eeb-4b83-a8ce-90e8d1ef27eb', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/cca5a5a19e4d6e3c1846d424/subnets 1b1600cb-4eeb-4b83-a8ce-90e8d1ef27eb, arubacloud.com/resource-account: 654c2dacc8d7 1b1600cb-4eeb-4b83-a8ce-90e8d1ef27eb, arubacloud.com/created-id: 19488dec4f65d4d9259f4329 1b1600cb-4eeb-4b83-a8ce-90e8d1ef27eb}
      labels: {arubacloud.com/uses-dmejtznp-52b0f462-f915-4dea-bd53-b9febe499c5f: 'true', arubacloud.com/owner-vpc: e304da4a-ce8c-4fd0-92c3-cac234158ff2}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      type: Advanced
      cidr: 10.20.1.0/24
      dhcp: {enabled: true}
      tags: [shop]
      vpcReference: {name: shop-net}
    status:
      observedGeneration: 1
      projectReference: {name: shop-prod, namespace: default}
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:59Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: cca5a5a19e4d6e3c1846d424
      account: 654c2dacc8d7
      resourceID: 19488dec4f65d4d9259f4329
      origin: Created
      appliedSpec: 78bd026f6baf
      installation: '- ef8d739c-2dea-40cf-b22a-7cb66b7125a7'
      cloudState: Active
      gateway: 10.20.1.1
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop-net
      namespace: default
      uid: e304da4a-ce8c-4fd0-92c3-cac234158ff2
      creationTimestamp: '2027-01-05T17:17:59Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:01Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:account': {}, 'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:installation': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}}}, subresource: status}]
      resourceVersion: '137'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop-prod","uid":"52b0f462-f915-4dea-bd53-b9febe499c5f","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:18:00.555Z e304da4a-ce8c-4fd0-92c3-cac234158ff2', arubacloud.com/resource-tenant: ARU-000001 e304da4a-ce8c-4fd0-92c3-cac234158ff2, arubacloud.com/installation: '- ef8d739c-2dea-40cf-b22a-7cb66b7125a7 e304da4a-ce8c-4fd0-92c3-cac234158ff2', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs e304da4a-ce8c-4fd0-92c3-cac234158ff2, arubacloud.com/resource-account: 654c2dacc8d7 e304da4a-ce8c-4fd0-92c3-cac234158ff2, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 e304da4a-ce8c-4fd0-92c3-cac234158ff2}
      labels: {arubacloud.com/owner-project: 52b0f462-f915-4dea-bd53-b9febe499c5f}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      tags: [shop]
      projectReference: {name: shop-prod}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:00Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:01Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:59Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      appliedSpec: 57f542efd378
      installation: '- ef8d739c-2dea-40cf-b22a-7cb66b7125a7'
      cloudState: Active
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop-prod
    owner: aruba-local
    created: 2027-01-05 17:18:00.008611+00:00
    properties:
      description: Web shop, production
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - shop
    - production
    - k8s-g6uajp2hjxbxoect
    state: Active
    since: 2027-01-05 17:18:00.008630+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:18:00.008628+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: shop-web1-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:18:00.533945+00:00
    properties:
      sizeGb: 20
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - k8s-exaowpqhgh3yvq5g
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:18:03.402259+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:18:03.002257+00:00
    disabled_for: []
    revision: 1
    links:
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: shop-web1-boot
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:18:00.538855+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: true
      image: LU24-001
    tags:
    - shop
    - k8s-m2fb45sw5lvys5oh
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:18:02.027222+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:18:01.138874+00:00
    disabled_for: []
    revision: 1
    links:
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
    hidden:
      booted: true
  - kind: KeyPair
    id: 23a7711a8133287637ebdcd9
    name: ops-laptop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:18:00.566779+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE ops
    tags:
    - shop
    - k8s-lit4exerslqfhtb5
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:18:00.566799+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:18:00.566798+00:00
    disabled_for: []
    revision: 1
    links:
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
  - kind: ElasticIP
    id: c17c627923c6612f48268673
    name: shop-front-ip
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:18:00.567052+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags:
    - shop
    - k8s-etbewrj5z6dyxdav
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:18:02.027234+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:18:00.867065+00:00
    disabled_for: []
    revision: 1
    links:
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
  - kind: VPC
    id: cca5a5a19e4d6e3c1846d424
    name: shop-net
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:18:00.570200+00:00
    properties:
      default: false
    tags:
    - shop
    - k8s-hc65e7w4eyz3ilk5
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:18:00.970218+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:18:00.570217+00:00
    disabled_for: []
    revision: 1
    links:
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
  - kind: Backup
    id: e8e5216afcbd04c340212ef7
    name: shop-backup
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:18:01.273835+00:00
    properties:
      type: Full
      retentionDays: 30
      billingPeriod: Hour
    tags:
    - shop
    - k8s-c3suieb3nyweh4hh
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:18:01.673878+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:18:01.273876+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: 5ba91faf7a024204f7c1bd87}
  - kind: Snapshot
    id: b4862b21fb97d43588561712
    name: shop-snapshot
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:18:01.276140+00:00
    properties:
      billingPeriod: Hour
      sizeGb: 20
      dataCenter: ITBG-1
      type: Standard
      bootable: false
    tags:
    - shop
    - k8s-4gevh6thkykdz4vd
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:18:01.676166+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:18:01.276165+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: 5ba91faf7a024204f7c1bd87}
  - kind: SecurityGroup
    id: e6f4590b9a164106cf6a659e
    name: shop-web
    parent:
      $resource: cca5a5a19e4d6e3c1846d424
    owner: aruba-local
    created: 2027-01-05 17:18:01.335698+00:00
    properties:
      default: false
    tags:
    - shop
    - k8s-7xad4cwevmxd6sao
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:18:01.735732+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:18:01.335730+00:00
    disabled_for: []
    revision: 1
    links:
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
  - kind: Subnet
    id: 19488dec4f65d4d9259f4329
    name: shop-front
    parent:
      $resource: cca5a5a19e4d6e3c1846d424
    owner: aruba-local
    created: 2027-01-05 17:18:01.337201+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 10.20.1.0/24, gateway: 10.20.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 10.20.1.10, count: 245, last: 10.20.1.254}}
    tags:
    - shop
    - k8s-ztlid4pa4vfdn6nx
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:18:01.737223+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:18:01.337221+00:00
    disabled_for: []
    revision: 1
    links:
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
    hidden:
      leases: 1
  - kind: CloudServer
    id: e61a441c12e0c8b2bad640fb
    name: shop-cloudserver
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:18:02.027162+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO2A4
    tags:
    - shop
    - k8s-i7dfpz2ds4kcsoxk
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:18:03.402240+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:18:03.002237+00:00
    disabled_for: []
    revision: 1
    links:
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      e87a1613e443df789558867f: {$resource: e87a1613e443df789558867f}
      19488dec4f65d4d9259f4329: {$resource: 19488dec4f65d4d9259f4329}
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
      5ba91faf7a024204f7c1bd87: {$resource: 5ba91faf7a024204f7c1bd87}
    hidden:
      vpc: {$resource: cca5a5a19e4d6e3c1846d424}
      boot: {$resource: e87a1613e443df789558867f}
      key: {$resource: 23a7711a8133287637ebdcd9}
      interfaces: [{subnet: {$resource: 19488dec4f65d4d9259f4329}, mac: 'fa:16:3e:00:00:01', ip: 10.20.1.10}]
      userData: I2Nsb3VkLWNvbmZpZwpwYWNrYWdlczogW25naW54XQo=
      halts: false
  - kind: SecurityRule
    id: 5487ce1eaf19922ad9b8a714
    name: shop-securityrule
    parent:
      $resource: e6f4590b9a164106cf6a659e
    owner: aruba-local
    created: 2027-01-05 17:18:02.029161+00:00
    properties:
      direction: Ingress
      protocol: TCP
      port: 8000-8100
      target: {kind: IP, value: 10.20.0.0/16}
    tags:
    - shop
    - k8s-q6hkwtyrxuzjpoc5
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:18:02.842519+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:18:02.642517+00:00
    disabled_for: []
    updated: 2027-01-05 17:18:02.642504+00:00
    revision: 2
    hidden:
      dropped_tags: [shop, k8s-q6hkwtyrxuzjpoc5]
  settled: []
