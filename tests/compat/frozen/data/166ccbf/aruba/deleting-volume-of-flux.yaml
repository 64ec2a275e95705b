# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:18:09.639329+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: pruned
      namespace: default
      labels: {kustomize.toolkit.fluxcd.io/name: cloud, kustomize.toolkit.fluxcd.io/namespace: flux-system, arubacloud.com/owner-project: bc322bbd-2f47-4e78-be71-499db3ab617c}
      uid: afbac982-16da-40cb-ac75-b2c58a04db85
      creationTimestamp: '2027-01-05T17:18:07Z'
      generation: 2
      managedFields: [{manager: kustomize-controller, operation: Apply, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kustomize.toolkit.fluxcd.io/name': {}, 'f:kustomize.toolkit.fluxcd.io/namespace': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:account': {}, 'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Deleting"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:installation': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:phaseStartTime': {}, 'f:projectID': {}, 'f:resourceID': {}, 'f:sizeGB': {}}}, subresource: status}]
      resourceVersion: '52'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"bc322bbd-2f47-4e78-be71-499db3ab617c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:18:07.527Z afbac982-16da-40cb-ac75-b2c58a04db85', arubacloud.com/resource-tenant: ARU-000001 afbac982-16da-40cb-ac75-b2c58a04db85, arubacloud.com/installation: '- 20006081-0071-43e0-8216-41be5767eb56 afbac982-16da-40cb-ac75-b2c58a04db85', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages afbac982-16da-40cb-ac75-b2c58a04db85, arubacloud.com/resource-account: 654c2dacc8d7 afbac982-16da-40cb-ac75-b2c58a04db85, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 afbac982-16da-40cb-ac75-b2c58a04db85}
      deletionTimestamp: '2027-01-05T17:18:08Z'
      deletionGracePeriodSeconds: 0
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
      zone: ITBG-1
      sizeGB: 40
      type: Performance
    status:
      observedGeneration: 2
      phase: Deleting
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:07Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:08Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:08Z'}, {type: Deleting, status: 'True', reason: Synchronizing, message: Deleting Synchronizing - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:18:08Z'}, {type: Ready, status: 'False', reason: Deleting, message: Waiting until the cloud has deleted the resource, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:18:08Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:18:07Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      appliedSpec: b2e3704c17f3
      installation: '- 20006081-0071-43e0-8216-41be5767eb56'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:18:08.301Z'
      message: Waiting until the cloud has deleted the resource
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 026dd1fd-0331-48a3-ba7f-78d14a786211
      creationTimestamp: '2027-01-05T17:18:05Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:18:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 20006081-0071-43e0-8216-41be5767eb56
      creationTimestamp: '2027-01-05T17:18:05Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:18:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 9dca58e1-3bd7-46bf-8cf7-3a234f895d81
      creationTimestamp: '2027-01-05T17:18:05Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:18:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: bc322bbd-2f47-4e78-be71-499db3ab617c
      creationTimestamp: '2027-01-05T17:18:07Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:07Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:18:07Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:account': {}, 'f:appliedSpec': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:installation': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:resourceID': {}}}, subresource: status}]
      resourceVersion: '41'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:18:07.290Z bc322bbd-2f47-4e78-be71-499db3ab617c', arubacloud.com/resource-tenant: ARU-000001 bc322bbd-2f47-4e78-be71-499db3ab617c, arubacloud.com/installation: '- 20006081-0071-43e0-8216-41be5767eb56 bc322bbd-2f47-4e78-be71-499db3ab617c', arubacloud.com/resource-path: /projects bc322bbd-2f47-4e78-be71-499db3ab617c, arubacloud.com/resource-account: 654c2dacc8d7 bc322bbd-2f47-4e78-be71-499db3ab617c, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 bc322bbd-2f47-4e78-be71-499db3ab617c}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:07Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:07Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:07Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:18:07Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 20006081-0071-43e0-8216-41be5767eb56'
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:18:07.294955+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-5kbsrchiq6whicc3
    state: Active
    since: 2027-01-05 17:18:07.294973+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:18:07.294972+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: pruned
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:18:07.541266+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-7hysud24oimbrffz
    region: ITBG-Bergamo
    state: Deleting
    since: 2027-01-05 17:18:08.132845+00:00
    previous_state:
    - NotUsed
    - 2027-01-05 17:18:07.941285+00:00
    disabled_for: []
    revision: 1
  settled:
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: pruned
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:18:07.541266+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-7hysud24oimbrffz
    region: ITBG-Bergamo
    state: Deleted
    since: 2027-01-05 17:18:08.532845+00:00
    previous_state:
    - Deleting
    - 2027-01-05 17:18:08.132845+00:00
    disabled_for: []
    revision: 1
    deleted: 2027-01-05 17:18:08.532845+00:00
