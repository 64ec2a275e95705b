# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:17:51.686986+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop
      namespace: default
      uid: 07051d2b-eacf-4c92-afd0-c398e6c487a2
      creationTimestamp: '2027-01-05T17:17:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:49Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '224'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e66b5664-1683-45fd-9f46-832bcf755b4d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:45.965Z 07051d2b-eacf-4c92-afd0-c398e6c487a2', arubacloud.com/resource-tenant: ARU-000001 07051d2b-eacf-4c92-afd0-c398e6c487a2, arubacloud.com/installation: '- 75959776-424b-491c-b53e-8dea71bc5958 07051d2b-eacf-4c92-afd0-c398e6c487a2', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 07051d2b-eacf-4c92-afd0-c398e6c487a2, arubacloud.com/resource-account: 654c2dacc8d7 07051d2b-eacf-4c92-afd0-c398e6c487a2, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 07051d2b-eacf-4c92-afd0-c398e6c487a2, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: e66b5664-1683-45fd-9f46-832bcf755b4d}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:47Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:47Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:47Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}]
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: af6fe3657b62
      installation: '- 75959776-424b-491c-b53e-8dea71bc5958'
      cloudState: Used
      sizeGB: 40
      usedBy: default/shop
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-data
      namespace: default
      uid: 7f749134-b2d1-4411-a315-91f8d0195c31
      creationTimestamp: '2027-01-05T17:17:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:49Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '227'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e66b5664-1683-45fd-9f46-832bcf755b4d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:46.145Z 7f749134-b2d1-4411-a315-91f8d0195c31', arubacloud.com/resource-tenant: ARU-000001 7f749134-b2d1-4411-a315-91f8d0195c31, arubacloud.com/installation: '- 75959776-424b-491c-b53e-8dea71bc5958 7f749134-b2d1-4411-a315-91f8d0195c31', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 7f749134-b2d1-4411-a315-91f8d0195c31, arubacloud.com/resource-account: 654c2dacc8d7 7f749134-b2d1-4411-a315-91f8d0195c31, arubacloud.com/created-id: e6f4590b9a164106cf6a659e 7f749134-b2d1-4411-a315-91f8d0195c31, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: e66b5664-1683-45fd-9f46-832bcf755b4d}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:45Z'}]
      account: 654c2dacc8d7
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: a98dae8db182
      installation: '- 75959776-424b-491c-b53e-8dea71bc5958'
      cloudState: Used
      sizeGB: 40
      usedBy: default/shop
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: protected
      namespace: default
      annotations: {arubacloud.com/deletion-protection: 'true', arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e66b5664-1683-45fd-9f46-832bcf755b4d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:46.105Z 6f6f42f8-dae7-4f7c-9713-8f57fa7297d7', arubacloud.com/resource-tenant: ARU-000001 6f6f42f8-dae7-4f7c-9713-8f57fa7297d7, arubacloud.com/installation: '- 75959776-424b-491c-b53e-8dea71bc5958 6f6f42f8-dae7-4f7c-9713-8f57fa7297d7', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 6f6f42f8-dae7-4f7c-9713-8f57fa7297d7, arubacloud.com/resource-account: 654c2dacc8d7 6f6f42f8-dae7-4f7c-9713-8f57fa7297d7, arubacloud.com/created-id: b4862b21fb97d43588561712 6f6f42f8-dae7-4f7c-9713-8f57fa7297d7}
      uid: 6f6f42f8-dae7-4f7c-9713-8f57fa7297d7
      creationTimestamp: '2027-01-05T17:17:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/deletion-protection': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '179'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      labels: {arubacloud.com/owner-project: e66b5664-1683-45fd-9f46-832bcf755b4d}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:45Z'}]
      account: 654c2dacc8d7
      resourceID: b4862b21fb97d43588561712
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 75959776-424b-491c-b53e-8dea71bc5958'
      cloudState: NotUsed
      sizeGB: 40
  cloudservers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: CloudServer
    metadata:
      name: shop
      namespace: default
      uid: d1326d62-0084-4e1e-be3e-dccaa4ddc2d4
      creationTimestamp: '2027-01-05T17:17:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:bootVolumeReference': {'f:name': {}, 'f:namespace': {}}, 'f:dataVolumeReferences': {}, 'f:elasticIPReference': {'f:name': {}, 'f:namespace': {}}, 'f:flavorName': {}, 'f:keyPairReference': {'f:name': {}, 'f:namespace': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReferences': {}, 'f:subnetReferences': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-cloudservers.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:49Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/attachments': {}, 'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-bqzbcgll-2dd531ce-0c2e-4e37-99c3-3c446009bfff': {}, 'f:arubacloud.com/uses-dyphjpxs-cb17c034-2ea2-4ea2-8a9d-f3868d7aa387': {}, 'f:arubacloud.com/uses-gqusipjr-7f749134-b2d1-4411-a315-91f8d0195c31': {}, 'f:arubacloud.com/uses-iwaehril-07051d2b-eacf-4c92-afd0-c398e6c487a2': {}, 'f:arubacloud.com/uses-saggowla-e3c4c2e4-8af0-4f35-86ce-11f9e41aa650': {}, 'f:arubacloud.com/uses-ucepkbwi-a90fc4e1-80bd-4cde-91c5-ec6a2d312f77': {}, 'f:arubacloud.com/uses-yngnvtsl-344a7a67-a413-4900-b0de-2fb1578e7ad3': {}}}}}]
      resourceVersion: '225'
      finalizers: [metacontroller.io/compositecontroller-cloudservers.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e66b5664-1683-45fd-9f46-832bcf755b4d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:47.901Z d1326d62-0084-4e1e-be3e-dccaa4ddc2d4', arubacloud.com/resource-tenant: ARU-000001 d1326d62-0084-4e1e-be3e-dccaa4ddc2d4, arubacloud.com/installation: '- 75959776-424b-491c-b53e-8dea71bc5958 d1326d62-0084-4e1e-be3e-dccaa4ddc2d4', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers d1326d62-0084-4e1e-be3e-dccaa4ddc2d4, arubacloud.com/resource-account: 654c2dacc8d7 d1326d62-0084-4e1e-be3e-dccaa4ddc2d4, arubacloud.com/attachments: '{"dataVolumeReferences":["e6f4590b9a164106cf6a659e"],"elasticIPReference":["c17c627923c6612f48268673"],"securityGroupReferences":["19488dec4f65d4d9259f4329"],"subnetReferences":["e61a441c12e0c8b2bad640fb"]} d1326d62-0084-4e1e-be3e-dccaa4ddc2d4', arubacloud.com/created-id: 50f244556f25e2a25a921187 d1326d62-0084-4e1e-be3e-dccaa4ddc2d4}
      labels: {arubacloud.com/uses-bqzbcgll-2dd531ce-0c2e-4e37-99c3-3c446009bfff: 'true', arubacloud.com/uses-dyphjpxs-cb17c034-2ea2-4ea2-8a9d-f3868d7aa387: 'true', arubacloud.com/uses-gqusipjr-7f749134-b2d1-4411-a315-91f8d0195c31: 'true', arubacloud.com/uses-iwaehril-07051d2b-eacf-4c92-afd0-c398e6c487a2: 'true', arubacloud.com/uses-saggowla-e3c4c2e4-8af0-4f35-86ce-11f9e41aa650: 'true', arubacloud.com/uses-ucepkbwi-a90fc4e1-80bd-4cde-91c5-ec6a2d312f77: 'true', arubacloud.com/uses-yngnvtsl-344a7a67-a413-4900-b0de-2fb1578e7ad3: 'true', arubacloud.com/owner-project: e66b5664-1683-45fd-9f46-832bcf755b4d}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:47Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:49Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:49Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:49Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:49Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:45Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      flavorName: CSO4A8
      resourceID: 50f244556f25e2a25a921187
      origin: Created
      boundReferences: [bootVolumeReference default/shop cca5a5a19e4d6e3c1846d424, keyPairReference default/shop e8e5216afcbd04c340212ef7, projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 23a7711a8133287637ebdcd9]
      installation: '- 75959776-424b-491c-b53e-8dea71bc5958'
      cloudState: Active
      publicIP: 203.0.113.3
      vpcID: 23a7711a8133287637ebdcd9
      subnetIDs: [e61a441c12e0c8b2bad640fb]
      securityGroupIDs: [19488dec4f65d4d9259f4329]
      keyPairID: e8e5216afcbd04c340212ef7
      bootVolumeID: cca5a5a19e4d6e3c1846d424
      elasticIPID: c17c627923c6612f48268673
      volumeIDs: [cca5a5a19e4d6e3c1846d424, e6f4590b9a164106cf6a659e]
      appliedSpec: 315c9305062d
      dataVolumeIDs: [e6f4590b9a164106cf6a659e]
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop
      namespace: default
      uid: a90fc4e1-80bd-4cde-91c5-ec6a2d312f77
      creationTimestamp: '2027-01-05T17:17:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:49Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '226'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e66b5664-1683-45fd-9f46-832bcf755b4d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:45.814Z a90fc4e1-80bd-4cde-91c5-ec6a2d312f77', arubacloud.com/resource-tenant: ARU-000001 a90fc4e1-80bd-4cde-91c5-ec6a2d312f77, arubacloud.com/installation: '- 75959776-424b-491c-b53e-8dea71bc5958 a90fc4e1-80bd-4cde-91c5-ec6a2d312f77', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps a90fc4e1-80bd-4cde-91c5-ec6a2d312f77, arubacloud.com/resource-account: 654c2dacc8d7 a90fc4e1-80bd-4cde-91c5-ec6a2d312f77, arubacloud.com/created-id: c17c627923c6612f48268673 a90fc4e1-80bd-4cde-91c5-ec6a2d312f77, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: e66b5664-1683-45fd-9f46-832bcf755b4d}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}]
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 86cae09423aa
      installation: '- 75959776-424b-491c-b53e-8dea71bc5958'
      cloudState: Used
      address: 203.0.113.3
      usedBy: default/shop
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: by-id
      namespace: default
      annotations: {arubacloud.com/resource-id: 5ba91faf7a024204f7c1bd87, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e66b5664-1683-45fd-9f46-832bcf755b4d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/resource-tenant: ARU-000001 14c432bf-15cc-417f-a722-a752c3bd834d, arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 14c432bf-15cc-417f-a722-a752c3bd834d, arubacloud.com/resource-account: 654c2dacc8d7 14c432bf-15cc-417f-a722-a752c3bd834d, arubacloud.com/installation: '- 75959776-424b-491c-b53e-8dea71bc5958 14c432bf-15cc-417f-a722-a752c3bd834d'}
      uid: 14c432bf-15cc-417f-a722-a752c3bd834d
      creationTimestamp: '2027-01-05T17:17:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/resource-id': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '177'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      labels: {arubacloud.com/owner-project: e66b5664-1683-45fd-9f46-832bcf755b4d}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:45Z'}]
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Adopted
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      account: 654c2dacc8d7
      installation: '- 75959776-424b-491c-b53e-8dea71bc5958'
      cloudState: NotUsed
      address: 203.0.113.1
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: by-name
      namespace: default
      annotations: {arubacloud.com/adoption-policy: if-unowned, arubacloud.com/delete-policy: delete, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e66b5664-1683-45fd-9f46-832bcf755b4d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: none 362c65b3-6c92-4ad0-8b6c-68854412db40, arubacloud.com/resource-tenant: ARU-000001 362c65b3-6c92-4ad0-8b6c-68854412db40, arubacloud.com/installation: '- 75959776-424b-491c-b53e-8dea71bc5958 362c65b3-6c92-4ad0-8b6c-68854412db40', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 362c65b3-6c92-4ad0-8b6c-68854412db40, arubacloud.com/resource-account: 654c2dacc8d7 362c65b3-6c92-4ad0-8b6c-68854412db40, arubacloud.com/resource-id: e87a1613e443df789558867f}
      uid: 362c65b3-6c92-4ad0-8b6c-68854412db40
      creationTimestamp: '2027-01-05T17:17:45Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/adoption-policy': {}, 'f:arubacloud.com/delete-policy': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-id': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '183'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      labels: {arubacloud.com/owner-project: e66b5664-1683-45fd-9f46-832bcf755b4d}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:45Z'}]
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Adopted
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      defaultedFields: [region, billingPeriod]
      installation: '- 75959776-424b-491c-b53e-8dea71bc5958'
      cloudState: NotUsed
      address: 203.0.113.2
  keypairs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KeyPair
    metadata:
      name: shop
      namespace: default
      uid: 344a7a67-a413-4900-b0de-2fb1578e7ad3
      creationTimestamp: '2027-01-05T17:17:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:value': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-keypairs.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '176'
      finalizers: [metacontroller.io/compositecontroller-keypairs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e66b5664-1683-45fd-9f46-832bcf755b4d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:46.010Z 344a7a67-a413-4900-b0de-2fb1578e7ad3', arubacloud.com/resource-tenant: ARU-000001 344a7a67-a413-4900-b0de-2fb1578e7ad3, arubacloud.com/installation: '- 75959776-424b-491c-b53e-8dea71bc5958 344a7a67-a413-4900-b0de-2fb1578e7ad3', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/keyPairs 344a7a67-a413-4900-b0de-2fb1578e7ad3, arubacloud.com/resource-account: 654c2dacc8d7 344a7a67-a413-4900-b0de-2fb1578e7ad3, arubacloud.com/created-id: e8e5216afcbd04c340212ef7 344a7a67-a413-4900-b0de-2fb1578e7ad3}
      labels: {arubacloud.com/owner-project: e66b5664-1683-45fd-9f46-832bcf755b4d}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:45Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}]
      account: 654c2dacc8d7
      resourceID: e8e5216afcbd04c340212ef7
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 6ea504239475
      installation: '- 75959776-424b-491c-b53e-8dea71bc5958'
      cloudState: Active
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 170d2c2b-65ca-4a6e-8011-d0b2b309cbdb
      creationTimestamp: '2027-01-05T17:17:37Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 75959776-424b-491c-b53e-8dea71bc5958
      creationTimestamp: '2027-01-05T17:17:37Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 8af02ab9-c109-464a-8bfd-a58231a60dde
      creationTimestamp: '2027-01-05T17:17:37Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: e66b5664-1683-45fd-9f46-832bcf755b4d
      creationTimestamp: '2027-01-05T17:17:42Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:42Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:43Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:43Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '71'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:17:43.718Z e66b5664-1683-45fd-9f46-832bcf755b4d', arubacloud.com/resource-tenant: ARU-000001 e66b5664-1683-45fd-9f46-832bcf755b4d, arubacloud.com/installation: '- 75959776-424b-491c-b53e-8dea71bc5958 e66b5664-1683-45fd-9f46-832bcf755b4d', arubacloud.com/resource-path: /projects e66b5664-1683-45fd-9f46-832bcf755b4d, arubacloud.com/resource-account: 654c2dacc8d7 e66b5664-1683-45fd-9f46-832bcf755b4d, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 e66b5664-1683-45fd-9f46-832bcf755b4d}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:43Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:43Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:43Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:43Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 75959776-424b-491c-b53e-8dea71bc5958'
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: shop
      namespace: default
      uid: 2dd531ce-0c2e-4e37-99c3-3c446009bfff
      creationTimestamp: '2027-01-05T17:17:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:46Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-govykygj-e66b5664-1683-45fd-9f46-832bcf755b4d': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '189'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"cb17c034-2ea2-4ea2-8a9d-f3868d7aa387","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:46.538Z 2dd531ce-0c2e-4e37-99c3-3c446009bfff', arubacloud.com/resource-tenant: ARU-000001 2dd531ce-0c2e-4e37-99c3-3c446009bfff, arubacloud.com/installation: '- 75959776-424b-491c-b53e-8dea71bc5958 2dd531ce-0c2e-4e37-99c3-3c446009bfff', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/securityGroups 2dd531ce-0c2e-4e37-99c3-3c446009bfff, arubacloud.com/resource-account: 654c2dacc8d7 2dd531ce-0c2e-4e37-99c3-3c446009bfff, arubacloud.com/created-id: 19488dec4f65d4d9259f4329 2dd531ce-0c2e-4e37-99c3-3c446009bfff}
      labels: {arubacloud.com/uses-govykygj-e66b5664-1683-45fd-9f46-832bcf755b4d: 'true', arubacloud.com/owner-vpc: cb17c034-2ea2-4ea2-8a9d-f3868d7aa387}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [firewall, front-end]
      vpcReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:47Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:47Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:47Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      account: 654c2dacc8d7
      resourceID: 19488dec4f65d4d9259f4329
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 23a7711a8133287637ebdcd9]
      appliedSpec: 69d10899f193
      installation: '- 75959776-424b-491c-b53e-8dea71bc5958'
      cloudState: Active
  securityrules.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: egress-shop
      namespace: default
      uid: aabd5daf-3ba5-4aef-8d2f-847655dc5575
      creationTimestamp: '2027-01-05T17:17:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:target': {'f:type': {}, 'f:value': {}}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-dyphjpxs-cb17c034-2ea2-4ea2-8a9d-f3868d7aa387': {}, 'f:arubacloud.com/uses-govykygj-e66b5664-1683-45fd-9f46-832bcf755b4d': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '218'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop","uid":"2dd531ce-0c2e-4e37-99c3-3c446009bfff","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:47.554Z aabd5daf-3ba5-4aef-8d2f-847655dc5575', arubacloud.com/resource-tenant: ARU-000001 aabd5daf-3ba5-4aef-8d2f-847655dc5575, arubacloud.com/installation: '- 75959776-424b-491c-b53e-8dea71bc5958 aabd5daf-3ba5-4aef-8d2f-847655dc5575', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/securityGroups/19488dec4f65d4d9259f4329/securityRules aabd5daf-3ba5-4aef-8d2f-847655dc5575, arubacloud.com/resource-account: 654c2dacc8d7 aabd5daf-3ba5-4aef-8d2f-847655dc5575, arubacloud.com/requested: 08c9964f0540 aabd5daf-3ba5-4aef-8d2f-847655dc5575, arubacloud.com/created-id: 19c78df48f4ff31e78de5857 aabd5daf-3ba5-4aef-8d2f-847655dc5575}
      labels: {arubacloud.com/uses-dyphjpxs-cb17c034-2ea2-4ea2-8a9d-f3868d7aa387: 'true', arubacloud.com/uses-govykygj-e66b5664-1683-45fd-9f46-832bcf755b4d: 'true', arubacloud.com/owner-securitygroup: 2dd531ce-0c2e-4e37-99c3-3c446009bfff}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:47Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      securityGroupID: 19488dec4f65d4d9259f4329
      account: 654c2dacc8d7
      resourceID: 19c78df48f4ff31e78de5857
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop 19488dec4f65d4d9259f4329, vpcReference default/shop 23a7711a8133287637ebdcd9]
      installation: '- 75959776-424b-491c-b53e-8dea71bc5958'
      cloudState: Active
      appliedSpec: ac3e15664eab
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: ingress-shop
      namespace: default
      uid: b35efaf1-628b-4d95-a730-956527fed701
      creationTimestamp: '2027-01-05T17:17:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:target': {'f:type': {}, 'f:value': {}}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-dyphjpxs-cb17c034-2ea2-4ea2-8a9d-f3868d7aa387': {}, 'f:arubacloud.com/uses-govykygj-e66b5664-1683-45fd-9f46-832bcf755b4d': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '215'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop","uid":"2dd531ce-0c2e-4e37-99c3-3c446009bfff","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:47.397Z b35efaf1-628b-4d95-a730-956527fed701', arubacloud.com/resource-tenant: ARU-000001 b35efaf1-628b-4d95-a730-956527fed701, arubacloud.com/installation: '- 75959776-424b-491c-b53e-8dea71bc5958 b35efaf1-628b-4d95-a730-956527fed701', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/securityGroups/19488dec4f65d4d9259f4329/securityRules b35efaf1-628b-4d95-a730-956527fed701, arubacloud.com/resource-account: 654c2dacc8d7 b35efaf1-628b-4d95-a730-956527fed701, arubacloud.com/requested: 9ae231ca4ab6 b35efaf1-628b-4d95-a730-956527fed701, arubacloud.com/created-id: 5487ce1eaf19922ad9b8a714 b35efaf1-628b-4d95-a730-956527fed701}
      labels: {arubacloud.com/uses-dyphjpxs-cb17c034-2ea2-4ea2-8a9d-f3868d7aa387: 'true', arubacloud.com/uses-govykygj-e66b5664-1683-45fd-9f46-832bcf755b4d: 'true', arubacloud.com/owner-securitygroup: 2dd531ce-0c2e-4e37-99c3-3c446009bfff}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:47Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:48Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      securityGroupID: 19488dec4f65d4d9259f4329
      account: 654c2dacc8d7
      resourceID: 5487ce1eaf19922ad9b8a714
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop 19488dec4f65d4d9259f4329, vpcReference default/shop 23a7711a8133287637ebdcd9]
      installation: '- 75959776-424b-491c-b53e-8dea71bc5958'
      cloudState: Active
      appliedSpec: 2e0f63853832
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop
      namespace: default
      uid: e3c4c2e4-8af0-4f35-86ce-11f9e41aa650
      creationTimestamp: '2027-01-05T17:17:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:enabled': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-govykygj-e66b5664-1683-45fd-9f46-832bcf755b4d': {}}}}}]
      resourceVersion: '200'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"cb17c034-2ea2-4ea2-8a9d-f3868d7aa387","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:46.855Z e3c4c2e4-8af0-4f35-86ce-11f9e41aa650', arubacloud.com/resource-tenant: ARU-000001 e3c4c2e4-8af0-4f35-86ce-11f9e41aa650, arubacloud.com/installation: '- 75959776-424b-491c-b53e-8dea71bc5958 e3c4c2e4-8af0-4f35-86ce-11f9e41aa650', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/subnets e3c4c2e4-8af0-4f35-86ce-11f9e41aa650, arubacloud.com/resource-account: 654c2dacc8d7 e3c4c2e4-8af0-4f35-86ce-11f9e41aa650, arubacloud.com/created-id: e61a441c12e0c8b2bad640fb e3c4c2e4-8af0-4f35-86ce-11f9e41aa650}
      labels: {arubacloud.com/uses-govykygj-e66b5664-1683-45fd-9f46-832bcf755b4d: 'true', arubacloud.com/owner-vpc: cb17c034-2ea2-4ea2-8a9d-f3868d7aa387}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:46Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:47Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:47Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:47Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      account: 654c2dacc8d7
      resourceID: e61a441c12e0c8b2bad640fb
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 23a7711a8133287637ebdcd9]
      appliedSpec: 4d32624feaf4
      installation: '- 75959776-424b-491c-b53e-8dea71bc5958'
      cloudState: Active
      cidr: 192.168.1.0/24
      gateway: 192.168.1.1
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop
      namespace: default
      uid: cb17c034-2ea2-4ea2-8a9d-f3868d7aa387
      creationTimestamp: '2027-01-05T17:17:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:46Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '148'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"e66b5664-1683-45fd-9f46-832bcf755b4d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:45.331Z cb17c034-2ea2-4ea2-8a9d-f3868d7aa387', arubacloud.com/resource-tenant: ARU-000001 cb17c034-2ea2-4ea2-8a9d-f3868d7aa387, arubacloud.com/installation: '- 75959776-424b-491c-b53e-8dea71bc5958 cb17c034-2ea2-4ea2-8a9d-f3868d7aa387', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs cb17c034-2ea2-4ea2-8a9d-f3868d7aa387, arubacloud.com/resource-account: 654c2dacc8d7 cb17c034-2ea2-4ea2-8a9d-f3868d7aa387, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 cb17c034-2ea2-4ea2-8a9d-f3868d7aa387}
      labels: {arubacloud.com/owner-project: e66b5664-1683-45fd-9f46-832bcf755b4d}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [network, backbone]
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:45Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:45Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:45Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:44Z'}]
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 1d9ff83e2e44
      installation: '- 75959776-424b-491c-b53e-8dea71bc5958'
      cloudState: Active
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:17:43.742541+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-hjoblnemgi5kkwgk
    state: Active
    since: 2027-01-05 17:17:43.742561+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:43.742559+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: from-console
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:44.171832+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags: []
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:44.171873+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:44.171856+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: by-name
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:44.207696+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Hour}
    tags: []
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:44.207740+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:44.207724+00:00
    disabled_for: []
    revision: 1
  - kind: VPC
    id: 23a7711a8133287637ebdcd9
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:45.474794+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-t7ukxclrff7umufp
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:45.874821+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:45.474820+00:00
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
    created: 2027-01-05 17:17:45.897084+00:00
    properties:
      address: 203.0.113.3
      billingPlan: {billingPeriod: Hour}
    tags:
    - public
    - front-end
    - k8s-mjvgzk2yj4lkjp5a
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:17:47.922349+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:17:46.197108+00:00
    disabled_for: []
    revision: 1
    links:
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
  - kind: BlockStorage
    id: cca5a5a19e4d6e3c1846d424
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:46.057608+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-rjfaahujspmi2cjc
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:17:47.922335+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:17:46.657688+00:00
    disabled_for: []
    revision: 1
    links:
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
    hidden:
      booted: true
  - kind: KeyPair
    id: e8e5216afcbd04c340212ef7
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:46.078133+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    tags:
    - admins
    - k8s-5ba7bxnr7wknxwxu
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:46.078156+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:46.078154+00:00
    disabled_for: []
    revision: 1
    links:
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
  - kind: BlockStorage
    id: b4862b21fb97d43588561712
    name: protected
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:46.177903+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-knweoau5vh5mnxni
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:46.577927+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:46.177925+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: e6f4590b9a164106cf6a659e
    name: shop-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:46.214722+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - disk
    - k8s-ujcjnfaivny4oiyv
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:17:49.477965+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:17:49.077963+00:00
    disabled_for: []
    revision: 1
    links:
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
  - kind: SecurityGroup
    id: 19488dec4f65d4d9259f4329
    name: shop
    parent:
      $resource: 23a7711a8133287637ebdcd9
    owner: aruba-local
    created: 2027-01-05 17:17:46.645217+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-qmigpumenyfvsnc2
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:47.045243+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:46.645241+00:00
    disabled_for: []
    revision: 1
    links:
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
  - kind: Subnet
    id: e61a441c12e0c8b2bad640fb
    name: shop
    parent:
      $resource: 23a7711a8133287637ebdcd9
    owner: aruba-local
    created: 2027-01-05 17:17:46.961685+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-izhiqibi4y7yed6o
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:47.361710+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:46.961709+00:00
    disabled_for: []
    revision: 1
    links:
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
    hidden:
      leases: 1
  - kind: SecurityRule
    id: 5487ce1eaf19922ad9b8a714
    name: ingress-shop
    parent:
      $resource: 19488dec4f65d4d9259f4329
    owner: aruba-local
    created: 2027-01-05 17:17:47.422843+00:00
    properties:
      direction: Ingress
      protocol: TCP
      port: 8080-8090
      target: {kind: IP, value: 0.0.0.0/0}
    tags:
    - firewall
    - front-end
    - k8s-alyrdvgdka55c7iu
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:48.230540+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:17:48.030538+00:00
    disabled_for: []
    updated: 2027-01-05 17:17:48.030527+00:00
    revision: 2
    hidden:
      dropped_tags: [firewall, front-end, k8s-alyrdvgdka55c7iu]
  - kind: SecurityRule
    id: 19c78df48f4ff31e78de5857
    name: egress-shop
    parent:
      $resource: 19488dec4f65d4d9259f4329
    owner: aruba-local
    created: 2027-01-05 17:17:47.589797+00:00
    properties:
      direction: Egress
      protocol: TCP
      port: 8080-8090
      target: {kind: IP, value: 0.0.0.0/0}
    tags:
    - firewall
    - front-end
    - k8s-obc2257yyxhxa6mk
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:48.348476+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:17:48.148473+00:00
    disabled_for: []
    updated: 2027-01-05 17:17:48.148461+00:00
    revision: 2
    hidden:
      dropped_tags: [firewall, front-end, k8s-obc2257yyxhxa6mk]
  - kind: CloudServer
    id: 50f244556f25e2a25a921187
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:47.922273+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO4A8
    tags:
    - web-server
    - k8s-lsqflwnynmfsl36v
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:49.477946+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:17:49.077943+00:00
    disabled_for: []
    revision: 1
    links:
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
      19488dec4f65d4d9259f4329: {$resource: 19488dec4f65d4d9259f4329}
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
    hidden:
      vpc: {$resource: 23a7711a8133287637ebdcd9}
      boot: {$resource: cca5a5a19e4d6e3c1846d424}
      key: {$resource: e8e5216afcbd04c340212ef7}
      interfaces: [{subnet: {$resource: e61a441c12e0c8b2bad640fb}, mac: 'fa:16:3e:00:00:01', ip: 192.168.1.10}]
      userData: ''
      halts: false
  settled: []
