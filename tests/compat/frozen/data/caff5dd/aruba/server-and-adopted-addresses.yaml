# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:16:59.112013+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop
      namespace: default
      uid: 04de4847-24a1-483b-8bf2-5508023507c6
      creationTimestamp: '2027-01-05T17:16:54Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:image': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:57Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '220'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"4bde2d72-cf85-4ddc-abf9-5771030494bf","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:54.459Z 04de4847-24a1-483b-8bf2-5508023507c6', arubacloud.com/resource-tenant: ARU-000001 04de4847-24a1-483b-8bf2-5508023507c6, arubacloud.com/installation: '- 61951328-d403-4e40-8eed-07181e8effc3 04de4847-24a1-483b-8bf2-5508023507c6', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 04de4847-24a1-483b-8bf2-5508023507c6, arubacloud.com/resource-account: 654c2dacc8d7 04de4847-24a1-483b-8bf2-5508023507c6, arubacloud.com/created-id: e8e5216afcbd04c340212ef7 04de4847-24a1-483b-8bf2-5508023507c6, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: 4bde2d72-cf85-4ddc-abf9-5771030494bf}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}]
      account: 654c2dacc8d7
      resourceID: e8e5216afcbd04c340212ef7
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: af6fe3657b62
      installation: '- 61951328-d403-4e40-8eed-07181e8effc3'
      cloudState: Used
      sizeGB: 40
      usedBy: default/shop
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: shop-data
      namespace: default
      uid: 048fee90-8310-4d86-9fcd-818220aa907b
      creationTimestamp: '2027-01-05T17:16:54Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:bootable': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tags': {}, 'f:tenant': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:55Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '212'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"4bde2d72-cf85-4ddc-abf9-5771030494bf","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:54.458Z 048fee90-8310-4d86-9fcd-818220aa907b', arubacloud.com/resource-tenant: ARU-000001 048fee90-8310-4d86-9fcd-818220aa907b, arubacloud.com/installation: '- 61951328-d403-4e40-8eed-07181e8effc3 048fee90-8310-4d86-9fcd-818220aa907b', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 048fee90-8310-4d86-9fcd-818220aa907b, arubacloud.com/resource-account: 654c2dacc8d7 048fee90-8310-4d86-9fcd-818220aa907b, arubacloud.com/created-id: cca5a5a19e4d6e3c1846d424 048fee90-8310-4d86-9fcd-818220aa907b, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: 4bde2d72-cf85-4ddc-abf9-5771030494bf}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}]
      account: 654c2dacc8d7
      resourceID: cca5a5a19e4d6e3c1846d424
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: a98dae8db182
      installation: '- 61951328-d403-4e40-8eed-07181e8effc3'
      cloudState: NotUsed
      sizeGB: 40
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: protected
      namespace: default
      annotations: {arubacloud.com/deletion-protection: 'true', arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"4bde2d72-cf85-4ddc-abf9-5771030494bf","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:54.462Z cbe83a6f-3055-4465-aa48-68c25cf37d66', arubacloud.com/resource-tenant: ARU-000001 cbe83a6f-3055-4465-aa48-68c25cf37d66, arubacloud.com/installation: '- 61951328-d403-4e40-8eed-07181e8effc3 cbe83a6f-3055-4465-aa48-68c25cf37d66', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages cbe83a6f-3055-4465-aa48-68c25cf37d66, arubacloud.com/resource-account: 654c2dacc8d7 cbe83a6f-3055-4465-aa48-68c25cf37d66, arubacloud.com/created-id: b4862b21fb97d43588561712 cbe83a6f-3055-4465-aa48-68c25cf37d66}
      uid: cbe83a6f-3055-4465-aa48-68c25cf37d66
      creationTimestamp: '2027-01-05T17:16:54Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/deletion-protection': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:55Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '180'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      labels: {arubacloud.com/owner-project: 4bde2d72-cf85-4ddc-abf9-5771030494bf}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}]
      account: 654c2dacc8d7
      resourceID: b4862b21fb97d43588561712
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 61951328-d403-4e40-8eed-07181e8effc3'
      cloudState: NotUsed
      sizeGB: 40
  cloudservers.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: CloudServer
    metadata:
      name: shop
      namespace: default
      uid: fb53272a-eaba-4494-9209-6b56ac26a6e9
      creationTimestamp: '2027-01-05T17:16:54Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:bootVolumeReference': {'f:name': {}, 'f:namespace': {}}, 'f:dataVolumeReferences': {}, 'f:elasticIPReference': {'f:name': {}, 'f:namespace': {}}, 'f:flavorName': {}, 'f:keyPairReference': {'f:name': {}, 'f:namespace': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:securityGroupReferences': {}, 'f:subnetReferences': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-cloudservers.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:57Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/attachments': {}, 'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-ehfjoivg-ff506d72-bee5-45e4-b346-adc962a0db8a': {}, 'f:arubacloud.com/uses-ghybfpur-04de4847-24a1-483b-8bf2-5508023507c6': {}, 'f:arubacloud.com/uses-hopkxufq-b0cfacbc-681c-4764-9727-15a6e8032e99': {}, 'f:arubacloud.com/uses-hzzuluzr-f1411e1e-dcf8-4df0-89a8-9f1ce94958d7': {}, 'f:arubacloud.com/uses-igdcmhxt-8e318536-a055-42f5-b0cc-2aa3f74fe235': {}, 'f:arubacloud.com/uses-qlajeqhy-43a53d0a-b35b-4e54-958b-90219c88827d': {}, 'f:arubacloud.com/uses-rxmhuphj-048fee90-8310-4d86-9fcd-818220aa907b': {}}}}}]
      resourceVersion: '221'
      finalizers: [metacontroller.io/compositecontroller-cloudservers.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"4bde2d72-cf85-4ddc-abf9-5771030494bf","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:56.177Z fb53272a-eaba-4494-9209-6b56ac26a6e9', arubacloud.com/resource-tenant: ARU-000001 fb53272a-eaba-4494-9209-6b56ac26a6e9, arubacloud.com/installation: '- 61951328-d403-4e40-8eed-07181e8effc3 fb53272a-eaba-4494-9209-6b56ac26a6e9', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/cloudServers fb53272a-eaba-4494-9209-6b56ac26a6e9, arubacloud.com/resource-account: 654c2dacc8d7 fb53272a-eaba-4494-9209-6b56ac26a6e9, arubacloud.com/attachments: '{"dataVolumeReferences":["cca5a5a19e4d6e3c1846d424"],"elasticIPReference":["c17c627923c6612f48268673"],"securityGroupReferences":["19488dec4f65d4d9259f4329"],"subnetReferences":["e61a441c12e0c8b2bad640fb"]} fb53272a-eaba-4494-9209-6b56ac26a6e9', arubacloud.com/created-id: 50f244556f25e2a25a921187 fb53272a-eaba-4494-9209-6b56ac26a6e9}
      labels: {arubacloud.com/uses-ehfjoivg-ff506d72-bee5-45e4-b346-adc962a0db8a: 'true', arubacloud.com/uses-ghybfpur-04de4847-24a1-483b-8bf2-5508023507c6: 'true', arubacloud.com/uses-hopkxufq-b0cfacbc-681c-4764-9727-15a6e8032e99: 'true', arubacloud.com/uses-hzzuluzr-f1411e1e-dcf8-4df0-89a8-9f1ce94958d7: 'true', arubacloud.com/uses-igdcmhxt-8e318536-a055-42f5-b0cc-2aa3f74fe235: 'true', arubacloud.com/uses-qlajeqhy-43a53d0a-b35b-4e54-958b-90219c88827d: 'true', arubacloud.com/uses-rxmhuphj-048fee90-8310-4d86-9fcd-818220aa907b: 'true', arubacloud.com/owner-project: 4bde2d72-cf85-4ddc-abf9-5771030494bf}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:57Z'}, {type: WaitingCondition, status: 'False', reason: Synchronized, message: WaitingCondition Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:57Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:57Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:57Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      flavorName: CSO4A8
      resourceID: 50f244556f25e2a25a921187
      origin: Created
      boundReferences: [bootVolumeReference default/shop e8e5216afcbd04c340212ef7, keyPairReference default/shop e6f4590b9a164106cf6a659e, projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 23a7711a8133287637ebdcd9]
      installation: '- 61951328-d403-4e40-8eed-07181e8effc3'
      cloudState: Active
      publicIP: 203.0.113.3
      vpcID: 23a7711a8133287637ebdcd9
      subnetIDs: [e61a441c12e0c8b2bad640fb]
      securityGroupIDs: [19488dec4f65d4d9259f4329]
      keyPairID: e6f4590b9a164106cf6a659e
      bootVolumeID: e8e5216afcbd04c340212ef7
      elasticIPID: c17c627923c6612f48268673
      volumeIDs: [e8e5216afcbd04c340212ef7, cca5a5a19e4d6e3c1846d424]
      appliedSpec: 27f17ef18323
      dataVolumeIDs: [cca5a5a19e4d6e3c1846d424]
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: shop
      namespace: default
      uid: b0cfacbc-681c-4764-9727-15a6e8032e99
      creationTimestamp: '2027-01-05T17:16:54Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}, 'f:arubacloud.com/used-by': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:57Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '219'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"4bde2d72-cf85-4ddc-abf9-5771030494bf","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:54.441Z b0cfacbc-681c-4764-9727-15a6e8032e99', arubacloud.com/resource-tenant: ARU-000001 b0cfacbc-681c-4764-9727-15a6e8032e99, arubacloud.com/installation: '- 61951328-d403-4e40-8eed-07181e8effc3 b0cfacbc-681c-4764-9727-15a6e8032e99', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps b0cfacbc-681c-4764-9727-15a6e8032e99, arubacloud.com/resource-account: 654c2dacc8d7 b0cfacbc-681c-4764-9727-15a6e8032e99, arubacloud.com/created-id: c17c627923c6612f48268673 b0cfacbc-681c-4764-9727-15a6e8032e99, arubacloud.com/used-by: CloudServer default/shop}
      labels: {arubacloud.com/owner-project: 4bde2d72-cf85-4ddc-abf9-5771030494bf}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}]
      account: 654c2dacc8d7
      resourceID: c17c627923c6612f48268673
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 86cae09423aa
      installation: '- 61951328-d403-4e40-8eed-07181e8effc3'
      cloudState: NotUsed
      address: 203.0.113.3
      usedBy: default/shop
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: by-id
      namespace: default
      annotations: {arubacloud.com/resource-id: 5ba91faf7a024204f7c1bd87, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"4bde2d72-cf85-4ddc-abf9-5771030494bf","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/installation: '- 61951328-d403-4e40-8eed-07181e8effc3 1dfe3686-135e-481b-b661-9609ae101772', arubacloud.com/resource-tenant: ARU-000001 1dfe3686-135e-481b-b661-9609ae101772, arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 1dfe3686-135e-481b-b661-9609ae101772, arubacloud.com/resource-account: 654c2dacc8d7 1dfe3686-135e-481b-b661-9609ae101772}
      uid: 1dfe3686-135e-481b-b661-9609ae101772
      creationTimestamp: '2027-01-05T17:16:54Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/resource-id': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '170'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      labels: {arubacloud.com/owner-project: 4bde2d72-cf85-4ddc-abf9-5771030494bf}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}]
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Adopted
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      account: 654c2dacc8d7
      installation: '- 61951328-d403-4e40-8eed-07181e8effc3'
      cloudState: NotUsed
      address: 203.0.113.1
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: by-name
      namespace: default
      annotations: {arubacloud.com/adoption-policy: if-unowned, arubacloud.com/delete-policy: delete, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"4bde2d72-cf85-4ddc-abf9-5771030494bf","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: none 754e0d45-9c7f-43af-9a51-1f4ef44c477d, arubacloud.com/resource-tenant: ARU-000001 754e0d45-9c7f-43af-9a51-1f4ef44c477d, arubacloud.com/installation: '- 61951328-d403-4e40-8eed-07181e8effc3 754e0d45-9c7f-43af-9a51-1f4ef44c477d', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 754e0d45-9c7f-43af-9a51-1f4ef44c477d, arubacloud.com/resource-account: 654c2dacc8d7 754e0d45-9c7f-43af-9a51-1f4ef44c477d, arubacloud.com/resource-id: e87a1613e443df789558867f}
      uid: 754e0d45-9c7f-43af-9a51-1f4ef44c477d
      creationTimestamp: '2027-01-05T17:16:54Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/adoption-policy': {}, 'f:arubacloud.com/delete-policy': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-id': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '173'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      labels: {arubacloud.com/owner-project: 4bde2d72-cf85-4ddc-abf9-5771030494bf}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}]
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Adopted
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      defaultedFields: [region, billingPeriod]
      installation: '- 61951328-d403-4e40-8eed-07181e8effc3'
      cloudState: NotUsed
      address: 203.0.113.2
  keypairs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: KeyPair
    metadata:
      name: shop
      namespace: default
      uid: f1411e1e-dcf8-4df0-89a8-9f1ce94958d7
      creationTimestamp: '2027-01-05T17:16:54Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:value': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-keypairs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '172'
      finalizers: [metacontroller.io/compositecontroller-keypairs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"4bde2d72-cf85-4ddc-abf9-5771030494bf","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:54.463Z f1411e1e-dcf8-4df0-89a8-9f1ce94958d7', arubacloud.com/resource-tenant: ARU-000001 f1411e1e-dcf8-4df0-89a8-9f1ce94958d7, arubacloud.com/installation: '- 61951328-d403-4e40-8eed-07181e8effc3 f1411e1e-dcf8-4df0-89a8-9f1ce94958d7', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Compute/keyPairs f1411e1e-dcf8-4df0-89a8-9f1ce94958d7, arubacloud.com/resource-account: 654c2dacc8d7 f1411e1e-dcf8-4df0-89a8-9f1ce94958d7, arubacloud.com/created-id: e6f4590b9a164106cf6a659e f1411e1e-dcf8-4df0-89a8-9f1ce94958d7}
      labels: {arubacloud.com/owner-project: 4bde2d72-cf85-4ddc-abf9-5771030494bf}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}]
      account: 654c2dacc8d7
      resourceID: e6f4590b9a164106cf6a659e
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 6ea504239475
      installation: '- 61951328-d403-4e40-8eed-07181e8effc3'
      cloudState: Active
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 3a9be18e-9024-45d7-a593-91d1ff6b155a
      creationTimestamp: '2027-01-05T17:16:50Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 61951328-d403-4e40-8eed-07181e8effc3
      creationTimestamp: '2027-01-05T17:16:50Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 4d488b29-f1fe-4c83-a7c3-65e09d5da0fd
      creationTimestamp: '2027-01-05T17:16:50Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 4bde2d72-cf85-4ddc-abf9-5771030494bf
      creationTimestamp: '2027-01-05T17:16:53Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:53Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:53Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '71'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:16:53.804Z 4bde2d72-cf85-4ddc-abf9-5771030494bf', arubacloud.com/resource-tenant: ARU-000001 4bde2d72-cf85-4ddc-abf9-5771030494bf, arubacloud.com/installation: '- 61951328-d403-4e40-8eed-07181e8effc3 4bde2d72-cf85-4ddc-abf9-5771030494bf', arubacloud.com/resource-path: /projects 4bde2d72-cf85-4ddc-abf9-5771030494bf, arubacloud.com/resource-account: 654c2dacc8d7 4bde2d72-cf85-4ddc-abf9-5771030494bf, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 4bde2d72-cf85-4ddc-abf9-5771030494bf}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:53Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:53Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:53Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:53Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 61951328-d403-4e40-8eed-07181e8effc3'
  securitygroups.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityGroup
    metadata:
      name: shop
      namespace: default
      uid: 43a53d0a-b35b-4e54-958b-90219c88827d
      creationTimestamp: '2027-01-05T17:16:54Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securitygroups.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-rstcibml-4bde2d72-cf85-4ddc-abf9-5771030494bf': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:55Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '190'
      finalizers: [metacontroller.io/compositecontroller-securitygroups.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"8e318536-a055-42f5-b0cc-2aa3f74fe235","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:55.202Z 43a53d0a-b35b-4e54-958b-90219c88827d', arubacloud.com/resource-tenant: ARU-000001 43a53d0a-b35b-4e54-958b-90219c88827d, arubacloud.com/installation: '- 61951328-d403-4e40-8eed-07181e8effc3 43a53d0a-b35b-4e54-958b-90219c88827d', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/securityGroups 43a53d0a-b35b-4e54-958b-90219c88827d, arubacloud.com/resource-account: 654c2dacc8d7 43a53d0a-b35b-4e54-958b-90219c88827d, arubacloud.com/created-id: 19488dec4f65d4d9259f4329 43a53d0a-b35b-4e54-958b-90219c88827d}
      labels: {arubacloud.com/uses-rstcibml-4bde2d72-cf85-4ddc-abf9-5771030494bf: 'true', arubacloud.com/owner-vpc: 8e318536-a055-42f5-b0cc-2aa3f74fe235}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [firewall, front-end]
      vpcReference: {name: shop, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      account: 654c2dacc8d7
      resourceID: 19488dec4f65d4d9259f4329
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 23a7711a8133287637ebdcd9]
      appliedSpec: 69d10899f193
      installation: '- 61951328-d403-4e40-8eed-07181e8effc3'
      cloudState: Active
  securityrules.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: egress-shop
      namespace: default
      uid: e7332127-a719-45f2-9c12-e315dc6a7a9e
      creationTimestamp: '2027-01-05T17:16:54Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:target': {'f:type': {}, 'f:value': {}}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-igdcmhxt-8e318536-a055-42f5-b0cc-2aa3f74fe235': {}, 'f:arubacloud.com/uses-rstcibml-4bde2d72-cf85-4ddc-abf9-5771030494bf': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '213'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop","uid":"43a53d0a-b35b-4e54-958b-90219c88827d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:55.854Z e7332127-a719-45f2-9c12-e315dc6a7a9e', arubacloud.com/resource-tenant: ARU-000001 e7332127-a719-45f2-9c12-e315dc6a7a9e, arubacloud.com/installation: '- 61951328-d403-4e40-8eed-07181e8effc3 e7332127-a719-45f2-9c12-e315dc6a7a9e', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/securityGroups/19488dec4f65d4d9259f4329/securityRules e7332127-a719-45f2-9c12-e315dc6a7a9e, arubacloud.com/resource-account: 654c2dacc8d7 e7332127-a719-45f2-9c12-e315dc6a7a9e, arubacloud.com/requested: 08c9964f0540 e7332127-a719-45f2-9c12-e315dc6a7a9e, arubacloud.com/created-id: 5487ce1eaf19922ad9b8a714 e7332127-a719-45f2-9c12-e315dc6a7a9e}
      labels: {arubacloud.com/uses-igdcmhxt-8e318536-a055-42f5-b0cc-2aa3f74fe235: 'true', arubacloud.com/uses-rstcibml-4bde2d72-cf85-4ddc-abf9-5771030494bf: 'true', arubacloud.com/owner-securitygroup: 43a53d0a-b35b-4e54-958b-90219c88827d}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      securityGroupID: 19488dec4f65d4d9259f4329
      account: 654c2dacc8d7
      resourceID: 5487ce1eaf19922ad9b8a714
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop 19488dec4f65d4d9259f4329, vpcReference default/shop 23a7711a8133287637ebdcd9]
      appliedSpec: ac3e15664eab
      hiddenFields: [tags]
      installation: '- 61951328-d403-4e40-8eed-07181e8effc3'
      cloudState: Active
  - apiVersion: arubacloud.com/v1alpha1
    kind: SecurityRule
    metadata:
      name: ingress-shop
      namespace: default
      uid: f4d49949-062f-47a7-905c-a56505213861
      creationTimestamp: '2027-01-05T17:16:54Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:direction': {}, 'f:port': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:protocol': {}, 'f:region': {}, 'f:securityGroupReference': {'f:name': {}, 'f:namespace': {}}, 'f:tags': {}, 'f:target': {'f:type': {}, 'f:value': {}}, 'f:tenant': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-securityrules.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/requested': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-securitygroup': {}, 'f:arubacloud.com/uses-igdcmhxt-8e318536-a055-42f5-b0cc-2aa3f74fe235': {}, 'f:arubacloud.com/uses-rstcibml-4bde2d72-cf85-4ddc-abf9-5771030494bf': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '214'
      finalizers: [metacontroller.io/compositecontroller-securityrules.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"SecurityGroup","namespace":"default","name":"shop","uid":"43a53d0a-b35b-4e54-958b-90219c88827d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:55.858Z f4d49949-062f-47a7-905c-a56505213861', arubacloud.com/resource-tenant: ARU-000001 f4d49949-062f-47a7-905c-a56505213861, arubacloud.com/installation: '- 61951328-d403-4e40-8eed-07181e8effc3 f4d49949-062f-47a7-905c-a56505213861', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/securityGroups/19488dec4f65d4d9259f4329/securityRules f4d49949-062f-47a7-905c-a56505213861, arubacloud.com/resource-account: 654c2dacc8d7 f4d49949-062f-47a7-905c-a56505213861, arubacloud.com/requested: 9ae231ca4ab6 f4d49949-062f-47a7-905c-a56505213861, arubacloud.com/created-id: 19c78df48f4ff31e78de5857 f4d49949-062f-47a7-905c-a56505213861}
      labels: {arubacloud.com/uses-igdcmhxt-8e318536-a055-42f5-b0cc-2aa3f74fe235: 'true', arubacloud.com/uses-rstcibml-4bde2d72-cf85-4ddc-abf9-5771030494bf: 'true', arubacloud.com/owner-securitygroup: 43a53d0a-b35b-4e54-958b-90219c88827d}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:56Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      securityGroupID: 19488dec4f65d4d9259f4329
      account: 654c2dacc8d7
      resourceID: 19c78df48f4ff31e78de5857
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, securityGroupReference default/shop 19488dec4f65d4d9259f4329, vpcReference default/shop 23a7711a8133287637ebdcd9]
      appliedSpec: 2e0f63853832
      hiddenFields: [tags]
      installation: '- 61951328-d403-4e40-8eed-07181e8effc3'
      cloudState: Active
  subnets.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Subnet
    metadata:
      name: shop
      namespace: default
      uid: ff506d72-bee5-45e4-b346-adc962a0db8a
      creationTimestamp: '2027-01-05T17:16:54Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:cidr': {}, 'f:dhcp': {'f:enabled': {}}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:type': {}, 'f:vpcReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-subnets.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-vpc': {}, 'f:arubacloud.com/uses-rstcibml-4bde2d72-cf85-4ddc-abf9-5771030494bf': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:55Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '195'
      finalizers: [metacontroller.io/compositecontroller-subnets.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"VPC","namespace":"default","name":"shop","uid":"8e318536-a055-42f5-b0cc-2aa3f74fe235","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:55.203Z ff506d72-bee5-45e4-b346-adc962a0db8a', arubacloud.com/resource-tenant: ARU-000001 ff506d72-bee5-45e4-b346-adc962a0db8a, arubacloud.com/installation: '- 61951328-d403-4e40-8eed-07181e8effc3 ff506d72-bee5-45e4-b346-adc962a0db8a', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs/23a7711a8133287637ebdcd9/subnets ff506d72-bee5-45e4-b346-adc962a0db8a, arubacloud.com/resource-account: 654c2dacc8d7 ff506d72-bee5-45e4-b346-adc962a0db8a, arubacloud.com/created-id: e61a441c12e0c8b2bad640fb ff506d72-bee5-45e4-b346-adc962a0db8a}
      labels: {arubacloud.com/uses-rstcibml-4bde2d72-cf85-4ddc-abf9-5771030494bf: 'true', arubacloud.com/owner-vpc: 8e318536-a055-42f5-b0cc-2aa3f74fe235}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:55Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}]
      projectID: 4da5e709d4713d60c8a70639
      vpcID: 23a7711a8133287637ebdcd9
      account: 654c2dacc8d7
      resourceID: e61a441c12e0c8b2bad640fb
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639, vpcReference default/shop 23a7711a8133287637ebdcd9]
      appliedSpec: 4d32624feaf4
      installation: '- 61951328-d403-4e40-8eed-07181e8effc3'
      cloudState: Active
      cidr: 192.168.1.0/24
      gateway: 192.168.1.1
  vpcs.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: VPC
    metadata:
      name: shop
      namespace: default
      uid: 8e318536-a055-42f5-b0cc-2aa3f74fe235
      creationTimestamp: '2027-01-05T17:16:54Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-vpcs.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:54Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '174'
      finalizers: [metacontroller.io/compositecontroller-vpcs.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"4bde2d72-cf85-4ddc-abf9-5771030494bf","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:54.318Z 8e318536-a055-42f5-b0cc-2aa3f74fe235', arubacloud.com/resource-tenant: ARU-000001 8e318536-a055-42f5-b0cc-2aa3f74fe235, arubacloud.com/installation: '- 61951328-d403-4e40-8eed-07181e8effc3 8e318536-a055-42f5-b0cc-2aa3f74fe235', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/vpcs 8e318536-a055-42f5-b0cc-2aa3f74fe235, arubacloud.com/resource-account: 654c2dacc8d7 8e318536-a055-42f5-b0cc-2aa3f74fe235, arubacloud.com/created-id: 23a7711a8133287637ebdcd9 8e318536-a055-42f5-b0cc-2aa3f74fe235}
      labels: {arubacloud.com/owner-project: 4bde2d72-cf85-4ddc-abf9-5771030494bf}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [network, backbone]
    status:
      observedGeneration: 1
      projectID: 4da5e709d4713d60c8a70639
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:54Z'}]
      account: 654c2dacc8d7
      resourceID: 23a7711a8133287637ebdcd9
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 1d9ff83e2e44
      installation: '- 61951328-d403-4e40-8eed-07181e8effc3'
      cloudState: Active
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:16:53.807566+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-vv5jkuek2fnft7mx
    state: Active
    since: 2027-01-05 17:16:53.807589+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:53.807587+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: from-console
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:54.008526+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Hour}
    tags: []
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:16:54.008576+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:54.008556+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: by-name
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:54.009300+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Hour}
    tags: []
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:16:54.009336+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:54.009323+00:00
    disabled_for: []
    revision: 1
  - kind: VPC
    id: 23a7711a8133287637ebdcd9
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:54.338324+00:00
    properties:
      default: false
    tags:
    - network
    - backbone
    - k8s-rlygxhviupt6hoyu
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:54.738357+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:54.338355+00:00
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
    created: 2027-01-05 17:16:54.450014+00:00
    properties:
      address: 203.0.113.3
      billingPlan: {billingPeriod: Hour}
    tags:
    - public
    - front-end
    - k8s-hp4jdjwnf3ksvdqr
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:16:56.185498+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:16:54.750043+00:00
    disabled_for: []
    revision: 1
    links:
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
  - kind: BlockStorage
    id: cca5a5a19e4d6e3c1846d424
    name: shop-data
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:54.469089+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: false
      image: null
    tags:
    - disk
    - k8s-cff5yb3clud5svh6
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:16:57.541313+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:16:57.141311+00:00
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
    created: 2027-01-05 17:16:54.475383+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Standard
      bootable: true
      image: LU20-001
    tags:
    - disk
    - k8s-a3yuyakt36yk2db4
    region: ITBG-Bergamo
    state: Used
    since: 2027-01-05 17:16:56.185486+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:16:55.075406+00:00
    disabled_for: []
    revision: 1
    links:
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
    hidden:
      booted: true
  - kind: BlockStorage
    id: b4862b21fb97d43588561712
    name: protected
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:54.475784+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-kub6czotbrv62qgm
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:16:54.875801+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:54.475800+00:00
    disabled_for: []
    revision: 1
  - kind: KeyPair
    id: e6f4590b9a164106cf6a659e
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:54.476074+00:00
    properties:
      value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
    tags:
    - admins
    - k8s-n5twp7rfcsnswimc
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:54.476086+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:54.476084+00:00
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
    created: 2027-01-05 17:16:55.236021+00:00
    properties:
      default: false
    tags:
    - firewall
    - front-end
    - k8s-7lawrp6ul2rrqwyp
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:55.636066+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:55.236063+00:00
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
    created: 2027-01-05 17:16:55.255669+00:00
    properties:
      type: Advanced
      default: false
      network: {address: 192.168.1.0/24, gateway: 192.168.1.1}
      dhcp: {enabled: true, routes: [], dns: [], range: {start: 192.168.1.10, count: 245, last: 192.168.1.254}}
    tags:
    - front-end
    - private
    - k8s-arxr64nkrl7qmn6f
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:55.655699+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:55.255697+00:00
    disabled_for: []
    revision: 1
    links:
      50f244556f25e2a25a921187: {$resource: 50f244556f25e2a25a921187}
    hidden:
      leases: 1
  - kind: SecurityRule
    id: 5487ce1eaf19922ad9b8a714
    name: egress-shop
    parent:
      $resource: 19488dec4f65d4d9259f4329
    owner: aruba-local
    created: 2027-01-05 17:16:55.866063+00:00
    properties:
      direction: Egress
      protocol: TCP
      port: 8080-8090
      target: {kind: IP, value: 0.0.0.0/0}
    tags: []
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:56.066115+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:55.866112+00:00
    disabled_for: []
    revision: 1
    hidden:
      dropped_tags: [firewall, front-end, k8s-wjnvvqwh7wdpy3vu]
  - kind: SecurityRule
    id: 19c78df48f4ff31e78de5857
    name: ingress-shop
    parent:
      $resource: 19488dec4f65d4d9259f4329
    owner: aruba-local
    created: 2027-01-05 17:16:55.872968+00:00
    properties:
      direction: Ingress
      protocol: TCP
      port: 8080-8090
      target: {kind: IP, value: 0.0.0.0/0}
    tags: []
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:56.073002+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:55.872999+00:00
    disabled_for: []
    revision: 1
    hidden:
      dropped_tags: [firewall, front-end, k8s-skpq6jl72se5unbc]
  - kind: CloudServer
    id: 50f244556f25e2a25a921187
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:56.185422+00:00
    properties:
      dataCenter: ITBG-1
      flavorName: CSO4A8
    tags:
    - web-server
    - k8s-d7y63cav2sklkzox
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:16:57.541295+00:00
    previous_state:
    - Updating
    - 2027-01-05 17:16:57.141292+00:00
    disabled_for: []
    revision: 1
    links:
      23a7711a8133287637ebdcd9: {$resource: 23a7711a8133287637ebdcd9}
      e8e5216afcbd04c340212ef7: {$resource: e8e5216afcbd04c340212ef7}
      e61a441c12e0c8b2bad640fb: {$resource: e61a441c12e0c8b2bad640fb}
      19488dec4f65d4d9259f4329: {$resource: 19488dec4f65d4d9259f4329}
      e6f4590b9a164106cf6a659e: {$resource: e6f4590b9a164106cf6a659e}
      c17c627923c6612f48268673: {$resource: c17c627923c6612f48268673}
      cca5a5a19e4d6e3c1846d424: {$resource: cca5a5a19e4d6e3c1846d424}
    hidden:
      vpc: {$resource: 23a7711a8133287637ebdcd9}
      boot: {$resource: e8e5216afcbd04c340212ef7}
      key: {$resource: e6f4590b9a164106cf6a659e}
      interfaces: [{subnet: {$resource: e61a441c12e0c8b2bad640fb}, mac: 'fa:16:3e:00:00:01', ip: 192.168.1.10}]
      userData: ''
      halts: false
  settled: []
