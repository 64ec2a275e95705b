# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:17:36.602565+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: asked
      namespace: default
      uid: 92460175-af16-40fd-b6b4-c30cf6631400
      creationTimestamp: '2027-01-05T17:17:31Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:32Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:34Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '100'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"9cbe260f-c958-47e7-89db-926449dff66e","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:32.461Z 92460175-af16-40fd-b6b4-c30cf6631400', arubacloud.com/resource-tenant: ARU-000001 92460175-af16-40fd-b6b4-c30cf6631400, arubacloud.com/installation: '- 4ec8dec8-34fd-4372-bfda-3312a6c471e2 92460175-af16-40fd-b6b4-c30cf6631400', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 92460175-af16-40fd-b6b4-c30cf6631400, arubacloud.com/resource-account: 654c2dacc8d7 92460175-af16-40fd-b6b4-c30cf6631400, arubacloud.com/created-id: e87a1613e443df789558867f 92460175-af16-40fd-b6b4-c30cf6631400}
      labels: {arubacloud.com/owner-project: 9cbe260f-c958-47e7-89db-926449dff66e}
      deletionTimestamp: '2027-01-05T17:17:34Z'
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:32Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:33Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:34Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:34Z'}, {type: Ready, status: 'False', reason: DeletionBlocked, message: 'The deletion is blocked: it is inside Project default/shop, which is protected. To remove BlockStorage default/asked and keep its resource, run `kubectl annotate blockstorage.arubacloud.com/asked -n default --overwrite arubacloud.com/delete-policy=orphan`. To delete BlockStorage default/asked and any data in it on purpose, at the risk of losing its backups, run `kubectl annotate blockstorage.arubacloud.com/asked -n default --overwrite arubacloud.com/allow-delete=asked`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:34Z'}, {type: Stalled, status: 'True', reason: DeletionBlocked, message: 'The deletion is blocked: it is inside Project default/shop, which is protected. To remove BlockStorage default/asked and keep its resource, run `kubectl annotate blockstorage.arubacloud.com/asked -n default --overwrite arubacloud.com/delete-policy=orphan`. To delete BlockStorage default/asked and any data in it on purpose, at the risk of losing its backups, run `kubectl annotate blockstorage.arubacloud.com/asked -n default --overwrite arubacloud.com/allow-delete=asked`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:34Z'}, {type: DeletionBlocked, status: 'True', reason: ConsentRequired, message: 'The deletion has been blocked, and has not continued', observedGeneration: 0, lastTransitionTime: '2027-01-05T17:17:34Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 4ec8dec8-34fd-4372-bfda-3312a6c471e2'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:17:34.337Z'
      message: 'The deletion is blocked: it is inside Project default/shop, which is protected. To remove BlockStorage default/asked and keep its resource, run `kubectl annotate blockstorage.arubacloud.com/asked -n default --overwrite arubacloud.com/delete-policy=orphan`. To delete BlockStorage default/asked and any data in it on purpose, at the risk of losing its backups, run `kubectl annotate blockstorage.arubacloud.com/asked -n default --overwrite arubacloud.com/allow-delete=asked`'
      details: {cause: 'The deletion is blocked: it is inside Project default/shop, which is protected', advice: [{name: keep-resource, action: 'To remove BlockStorage default/asked and keep its resource, run', command: [kubectl, annotate, blockstorage.arubacloud.com/asked, -n, default, --overwrite, arubacloud.com/delete-policy=orphan]}, {name: delete-on-purpose, action: 'To delete BlockStorage default/asked and any data in it on purpose, at the risk of losing its backups, run', command: [kubectl, annotate, blockstorage.arubacloud.com/asked, -n, default, --overwrite, arubacloud.com/allow-delete=asked], destroysData: true}]}
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: other
      namespace: default
      uid: 620d95ff-4162-43e2-8ec8-b308dfca80f8
      creationTimestamp: '2027-01-05T17:17:31Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:32Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:33Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '92'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"9cbe260f-c958-47e7-89db-926449dff66e","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:32.449Z 620d95ff-4162-43e2-8ec8-b308dfca80f8', arubacloud.com/resource-tenant: ARU-000001 620d95ff-4162-43e2-8ec8-b308dfca80f8, arubacloud.com/installation: '- 4ec8dec8-34fd-4372-bfda-3312a6c471e2 620d95ff-4162-43e2-8ec8-b308dfca80f8', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 620d95ff-4162-43e2-8ec8-b308dfca80f8, arubacloud.com/resource-account: 654c2dacc8d7 620d95ff-4162-43e2-8ec8-b308dfca80f8, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 620d95ff-4162-43e2-8ec8-b308dfca80f8}
      labels: {arubacloud.com/owner-project: 9cbe260f-c958-47e7-89db-926449dff66e}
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
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:32Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:33Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:33Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:33Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:31Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 4ec8dec8-34fd-4372-bfda-3312a6c471e2'
      cloudState: NotUsed
      sizeGB: 40
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: e7827544-824a-4b2e-afe3-8519d990b340
      creationTimestamp: '2027-01-05T17:17:25Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 4ec8dec8-34fd-4372-bfda-3312a6c471e2
      creationTimestamp: '2027-01-05T17:17:25Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 703b8cc7-ec26-4f52-8055-70ca8d5eebe8
      creationTimestamp: '2027-01-05T17:17:25Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 9cbe260f-c958-47e7-89db-926449dff66e
      creationTimestamp: '2027-01-05T17:17:31Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:33Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/deletion-protection': {}}}, 'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}]
      resourceVersion: '97'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:17:31.897Z 9cbe260f-c958-47e7-89db-926449dff66e', arubacloud.com/resource-tenant: ARU-000001 9cbe260f-c958-47e7-89db-926449dff66e, arubacloud.com/installation: '- 4ec8dec8-34fd-4372-bfda-3312a6c471e2 9cbe260f-c958-47e7-89db-926449dff66e', arubacloud.com/resource-path: /projects 9cbe260f-c958-47e7-89db-926449dff66e, arubacloud.com/resource-account: 654c2dacc8d7 9cbe260f-c958-47e7-89db-926449dff66e, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 9cbe260f-c958-47e7-89db-926449dff66e, arubacloud.com/deletion-protection: 'true'}
      deletionTimestamp: '2027-01-05T17:17:33Z'
      deletionGracePeriodSeconds: 0
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 2
      account: 654c2dacc8d7
      phase: Deleting
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:32Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:33Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:33Z'}, {type: Ready, status: 'False', reason: DeletionBlocked, message: 'The deletion is blocked: this object is protected. To remove Project default/shop and keep its resource, run `kubectl annotate project.arubacloud.com/shop -n default --overwrite arubacloud.com/delete-policy=orphan`. To delete Project default/shop and any data in it, run `kubectl annotate project.arubacloud.com/shop -n default --overwrite arubacloud.com/deletion-protection=false`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:33Z'}, {type: Stalled, status: 'True', reason: DeletionBlocked, message: 'The deletion is blocked: this object is protected. To remove Project default/shop and keep its resource, run `kubectl annotate project.arubacloud.com/shop -n default --overwrite arubacloud.com/delete-policy=orphan`. To delete Project default/shop and any data in it, run `kubectl annotate project.arubacloud.com/shop -n default --overwrite arubacloud.com/deletion-protection=false`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:33Z'}, {type: DeletionBlocked, status: 'True', reason: Blocked, message: 'The deletion has been blocked, and has not continued', observedGeneration: 0, lastTransitionTime: '2027-01-05T17:17:33Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 4ec8dec8-34fd-4372-bfda-3312a6c471e2'
      phaseStartTime: '2027-01-05T17:17:33.466Z'
      message: 'The deletion is blocked: this object is protected. To remove Project default/shop and keep its resource, run `kubectl annotate project.arubacloud.com/shop -n default --overwrite arubacloud.com/delete-policy=orphan`. To delete Project default/shop and any data in it, run `kubectl annotate project.arubacloud.com/shop -n default --overwrite arubacloud.com/deletion-protection=false`'
      details: {cause: 'The deletion is blocked: this object is protected', advice: [{name: keep-resource, action: 'To remove Project default/shop and keep its resource, run', command: [kubectl, annotate, project.arubacloud.com/shop, -n, default, --overwrite, arubacloud.com/delete-policy=orphan]}, {name: delete-protected, action: 'To delete Project default/shop and any data in it, run', command: [kubectl, annotate, project.arubacloud.com/shop, -n, default, --overwrite, arubacloud.com/deletion-protection=false], destroysData: true}]}
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:17:31.921412+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-nlffa5fuowq44mux
    state: Active
    since: 2027-01-05 17:17:31.921435+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:31.921434+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: other
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:32.494161+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-ik7v2hw55zl26bqd
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:32.894185+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:32.494184+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: asked
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:32.495369+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-ecn6plvv27pjhfra
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:32.895387+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:32.495385+00:00
    disabled_for: []
    revision: 1
  settled: []
