# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:16:47.080644+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: asked
      namespace: default
      uid: 551046b1-a35d-4499-96b5-f85fd30e11d5
      creationTimestamp: '2027-01-05T17:16:44Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '100'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"f0b91863-85ae-43ba-883e-8d1d0f78fd1d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:44.659Z 551046b1-a35d-4499-96b5-f85fd30e11d5', arubacloud.com/resource-tenant: ARU-000001 551046b1-a35d-4499-96b5-f85fd30e11d5, arubacloud.com/installation: '- 7a013666-dd97-4b73-9b34-0bb0be0ea537 551046b1-a35d-4499-96b5-f85fd30e11d5', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 551046b1-a35d-4499-96b5-f85fd30e11d5, arubacloud.com/resource-account: 654c2dacc8d7 551046b1-a35d-4499-96b5-f85fd30e11d5, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 551046b1-a35d-4499-96b5-f85fd30e11d5}
      labels: {arubacloud.com/owner-project: f0b91863-85ae-43ba-883e-8d1d0f78fd1d}
      deletionTimestamp: '2027-01-05T17:16:45Z'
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:44Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Ready, status: 'False', reason: DeletionBlocked, message: 'The deletion is blocked: it is inside Project default/shop, which is protected. To cancel the deletion of Project default/shop, run `kubectl aruba undelete project.arubacloud.com/shop -n default`. For other options, run `kubectl aruba why blockstorage/asked -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Stalled, status: 'True', reason: DeletionBlocked, message: 'The deletion is blocked: it is inside Project default/shop, which is protected. To cancel the deletion of Project default/shop, run `kubectl aruba undelete project.arubacloud.com/shop -n default`. For other options, run `kubectl aruba why blockstorage/asked -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: DeletionBlocked, status: 'True', reason: ConsentRequired, message: 'The deletion has been blocked, and has not continued', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:45Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 7a013666-dd97-4b73-9b34-0bb0be0ea537'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:16:45.595Z'
      message: 'The deletion is blocked: it is inside Project default/shop, which is protected. To cancel the deletion of Project default/shop, run `kubectl aruba undelete project.arubacloud.com/shop -n default`. For other options, run `kubectl aruba why blockstorage/asked -n default`'
      details: {cause: 'The deletion is blocked: it is inside Project default/shop, which is protected', advice: [{name: undelete, action: 'To cancel the deletion of Project default/shop, run', command: [kubectl, aruba, undelete, project.arubacloud.com/shop, -n, default]}, {name: keep-resource, action: 'To remove BlockStorage default/asked and keep its resource, run', command: [kubectl, annotate, blockstorage.arubacloud.com/asked, -n, default, --overwrite, arubacloud.com/delete-policy=orphan]}, {name: delete-on-purpose, action: 'To delete BlockStorage default/asked and any data in it on purpose, at the risk of losing its backups, run', command: [kubectl, annotate, blockstorage.arubacloud.com/asked, -n, default, --overwrite, arubacloud.com/allow-delete=asked], destroysData: true}]}
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: other
      namespace: default
      uid: fade8321-6026-42cb-878a-ec7d9bb92c25
      creationTimestamp: '2027-01-05T17:16:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '93'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"f0b91863-85ae-43ba-883e-8d1d0f78fd1d","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:16:44.662Z fade8321-6026-42cb-878a-ec7d9bb92c25', arubacloud.com/resource-tenant: ARU-000001 fade8321-6026-42cb-878a-ec7d9bb92c25, arubacloud.com/installation: '- 7a013666-dd97-4b73-9b34-0bb0be0ea537 fade8321-6026-42cb-878a-ec7d9bb92c25', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages fade8321-6026-42cb-878a-ec7d9bb92c25, arubacloud.com/resource-account: 654c2dacc8d7 fade8321-6026-42cb-878a-ec7d9bb92c25, arubacloud.com/created-id: e87a1613e443df789558867f fade8321-6026-42cb-878a-ec7d9bb92c25}
      labels: {arubacloud.com/owner-project: f0b91863-85ae-43ba-883e-8d1d0f78fd1d}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:44Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:44Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 7a013666-dd97-4b73-9b34-0bb0be0ea537'
      cloudState: NotUsed
      sizeGB: 40
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: ee720997-5b7b-4f96-a25d-baffeb130b91
      creationTimestamp: '2027-01-05T17:16:42Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 7a013666-dd97-4b73-9b34-0bb0be0ea537
      creationTimestamp: '2027-01-05T17:16:42Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 67df8e12-51ab-4912-83b6-8fca0f3a554e
      creationTimestamp: '2027-01-05T17:16:42Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:16:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: f0b91863-85ae-43ba-883e-8d1d0f78fd1d
      creationTimestamp: '2027-01-05T17:16:44Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:16:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/deletion-protection': {}}}, 'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}]
      resourceVersion: '97'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:16:44.411Z f0b91863-85ae-43ba-883e-8d1d0f78fd1d', arubacloud.com/resource-tenant: ARU-000001 f0b91863-85ae-43ba-883e-8d1d0f78fd1d, arubacloud.com/installation: '- 7a013666-dd97-4b73-9b34-0bb0be0ea537 f0b91863-85ae-43ba-883e-8d1d0f78fd1d', arubacloud.com/resource-path: /projects f0b91863-85ae-43ba-883e-8d1d0f78fd1d, arubacloud.com/resource-account: 654c2dacc8d7 f0b91863-85ae-43ba-883e-8d1d0f78fd1d, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 f0b91863-85ae-43ba-883e-8d1d0f78fd1d, arubacloud.com/deletion-protection: 'true'}
      deletionTimestamp: '2027-01-05T17:16:45Z'
      deletionGracePeriodSeconds: 0
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 2
      account: 654c2dacc8d7
      phase: Deleting
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:44Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Ready, status: 'False', reason: DeletionBlocked, message: 'The deletion is blocked: this object is protected. To cancel the deletion of Project default/shop, run `kubectl aruba undelete project.arubacloud.com/shop -n default`. For other options, run `kubectl aruba why project/shop -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: Stalled, status: 'True', reason: DeletionBlocked, message: 'The deletion is blocked: this object is protected. To cancel the deletion of Project default/shop, run `kubectl aruba undelete project.arubacloud.com/shop -n default`. For other options, run `kubectl aruba why project/shop -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:45Z'}, {type: DeletionBlocked, status: 'True', reason: Blocked, message: 'The deletion has been blocked, and has not continued', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:16:45Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 7a013666-dd97-4b73-9b34-0bb0be0ea537'
      phaseStartTime: '2027-01-05T17:16:45.348Z'
      message: 'The deletion is blocked: this object is protected. To cancel the deletion of Project default/shop, run `kubectl aruba undelete project.arubacloud.com/shop -n default`. For other options, run `kubectl aruba why project/shop -n default`'
      details: {cause: 'The deletion is blocked: this object is protected', advice: [{name: undelete, action: 'To cancel the deletion of Project default/shop, run', command: [kubectl, aruba, undelete, project.arubacloud.com/shop, -n, default]}, {name: keep-resource, action: 'To remove Project default/shop and keep its resource, run', command: [kubectl, annotate, project.arubacloud.com/shop, -n, default, --overwrite, arubacloud.com/delete-policy=orphan]}, {name: delete-protected, action: 'To delete Project default/shop and any data in it, run', command: [kubectl, annotate, project.arubacloud.com/shop, -n, default, --overwrite, arubacloud.com/deletion-protection=false], destroysData: true}]}
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:16:44.418165+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-5nfrcmx4a3mwp5yo
    state: Active
    since: 2027-01-05 17:16:44.418186+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:44.418185+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: asked
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:44.666067+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-mladfsnkotk63g3q
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:16:45.066091+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:44.666090+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: other
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:16:44.669302+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-xgyhyvrgfb47uipz
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:16:45.069330+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:16:44.669329+00:00
    disabled_for: []
    revision: 1
  settled: []
