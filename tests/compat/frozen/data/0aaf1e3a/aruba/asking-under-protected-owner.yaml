# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:15:12.421656+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: asked
      namespace: default
      uid: 1b563447-1acc-42ae-90c9-650a8e408212
      creationTimestamp: '2027-01-05T17:15:09Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:10Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '100'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"cf6db6e2-6e47-45a8-8429-9e820bf197cd","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:09.922Z 1b563447-1acc-42ae-90c9-650a8e408212', arubacloud.com/resource-tenant: ARU-000001 1b563447-1acc-42ae-90c9-650a8e408212, arubacloud.com/installation: '- 4417d502-0d7f-422e-a9d4-d0b2cd9eafad 1b563447-1acc-42ae-90c9-650a8e408212', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 1b563447-1acc-42ae-90c9-650a8e408212, arubacloud.com/resource-account: 654c2dacc8d7 1b563447-1acc-42ae-90c9-650a8e408212, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 1b563447-1acc-42ae-90c9-650a8e408212}
      labels: {arubacloud.com/owner-project: cf6db6e2-6e47-45a8-8429-9e820bf197cd}
      deletionTimestamp: '2027-01-05T17:15:10Z'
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:09Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:10Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:10Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:10Z'}, {type: Ready, status: 'False', reason: DeletionBlocked, message: 'The deletion is blocked: it is inside Project default/shop, which is protected. To cancel the deletion of Project default/shop, run `kubectl aruba undelete project.arubacloud.com/shop -n default`. For other options, run `kubectl aruba why blockstorage/asked -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:10Z'}, {type: Stalled, status: 'True', reason: DeletionBlocked, message: 'The deletion is blocked: it is inside Project default/shop, which is protected. To cancel the deletion of Project default/shop, run `kubectl aruba undelete project.arubacloud.com/shop -n default`. For other options, run `kubectl aruba why blockstorage/asked -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:10Z'}, {type: DeletionBlocked, status: 'True', reason: ConsentRequired, message: 'The deletion has been blocked, and has not continued', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:10Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 4417d502-0d7f-422e-a9d4-d0b2cd9eafad'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:15:10.957Z'
      message: 'The deletion is blocked: it is inside Project default/shop, which is protected. To cancel the deletion of Project default/shop, run `kubectl aruba undelete project.arubacloud.com/shop -n default`. For other options, run `kubectl aruba why blockstorage/asked -n default`'
      details: {cause: 'The deletion is blocked: it is inside Project default/shop, which is protected', advice: [{name: undelete, action: 'To cancel the deletion of Project default/shop, run', command: [kubectl, aruba, undelete, project.arubacloud.com/shop, -n, default]}, {name: keep-resource, action: 'To remove BlockStorage default/asked and keep its resource, run', command: [kubectl, annotate, blockstorage.arubacloud.com/asked, -n, default, --overwrite, arubacloud.com/delete-policy=orphan]}, {name: delete-on-purpose, action: 'To delete BlockStorage default/asked and any data in it on purpose, at the risk of losing its backups, run', command: [kubectl, annotate, blockstorage.arubacloud.com/asked, -n, default, --overwrite, arubacloud.com/allow-delete=asked], destroysData: true}]}
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: other
      namespace: default
      uid: 03d3f995-96a9-4647-b37e-9990f44c31f3
      creationTimestamp: '2027-01-05T17:15:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:10Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '93'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"cf6db6e2-6e47-45a8-8429-9e820bf197cd","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:15:09.923Z 03d3f995-96a9-4647-b37e-9990f44c31f3', arubacloud.com/resource-tenant: ARU-000001 03d3f995-96a9-4647-b37e-9990f44c31f3, arubacloud.com/installation: '- 4417d502-0d7f-422e-a9d4-d0b2cd9eafad 03d3f995-96a9-4647-b37e-9990f44c31f3', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages 03d3f995-96a9-4647-b37e-9990f44c31f3, arubacloud.com/resource-account: 654c2dacc8d7 03d3f995-96a9-4647-b37e-9990f44c31f3, arubacloud.com/created-id: e87a1613e443df789558867f 03d3f995-96a9-4647-b37e-9990f44c31f3}
      labels: {arubacloud.com/owner-project: cf6db6e2-6e47-45a8-8429-9e820bf197cd}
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:09Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:10Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:10Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:10Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:09Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: b2e3704c17f3
      installation: '- 4417d502-0d7f-422e-a9d4-d0b2cd9eafad'
      cloudState: NotUsed
      sizeGB: 40
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: a784ea2c-ded3-4477-845a-1ce863e1ee1e
      creationTimestamp: '2027-01-05T17:15:08Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 4417d502-0d7f-422e-a9d4-d0b2cd9eafad
      creationTimestamp: '2027-01-05T17:15:08Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: fb073c9e-2613-47dd-a601-11f64ecd48b2
      creationTimestamp: '2027-01-05T17:15:08Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:15:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: cf6db6e2-6e47-45a8-8429-9e820bf197cd
      creationTimestamp: '2027-01-05T17:15:09Z'
      generation: 2
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:10Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:15:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/deletion-protection': {}}}, 'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}]
      resourceVersion: '97'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:15:09.524Z cf6db6e2-6e47-45a8-8429-9e820bf197cd', arubacloud.com/resource-tenant: ARU-000001 cf6db6e2-6e47-45a8-8429-9e820bf197cd, arubacloud.com/installation: '- 4417d502-0d7f-422e-a9d4-d0b2cd9eafad cf6db6e2-6e47-45a8-8429-9e820bf197cd', arubacloud.com/resource-path: /projects cf6db6e2-6e47-45a8-8429-9e820bf197cd, arubacloud.com/resource-account: 654c2dacc8d7 cf6db6e2-6e47-45a8-8429-9e820bf197cd, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 cf6db6e2-6e47-45a8-8429-9e820bf197cd, arubacloud.com/deletion-protection: 'true'}
      deletionTimestamp: '2027-01-05T17:15:10Z'
      deletionGracePeriodSeconds: 0
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 2
      account: 654c2dacc8d7
      phase: Deleting
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:09Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:15:10Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:10Z'}, {type: Ready, status: 'False', reason: DeletionBlocked, message: 'The deletion is blocked: this object is protected. To cancel the deletion of Project default/shop, run `kubectl aruba undelete project.arubacloud.com/shop -n default`. For other options, run `kubectl aruba why project/shop -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:10Z'}, {type: Stalled, status: 'True', reason: DeletionBlocked, message: 'The deletion is blocked: this object is protected. To cancel the deletion of Project default/shop, run `kubectl aruba undelete project.arubacloud.com/shop -n default`. For other options, run `kubectl aruba why project/shop -n default`', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:10Z'}, {type: DeletionBlocked, status: 'True', reason: Blocked, message: 'The deletion has been blocked, and has not continued', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:15:10Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 4417d502-0d7f-422e-a9d4-d0b2cd9eafad'
      phaseStartTime: '2027-01-05T17:15:10.681Z'
      message: 'The deletion is blocked: this object is protected. To cancel the deletion of Project default/shop, run `kubectl aruba undelete project.arubacloud.com/shop -n default`. For other options, run `kubectl aruba why project/shop -n default`'
      details: {cause: 'The deletion is blocked: this object is protected', advice: [{name: undelete, action: 'To cancel the deletion of Project default/shop, run', command: [kubectl, aruba, undelete, project.arubacloud.com/shop, -n, default]}, {name: keep-resource, action: 'To remove Project default/shop and keep its resource, run', command: [kubectl, annotate, project.arubacloud.com/shop, -n, default, --overwrite, arubacloud.com/delete-policy=orphan]}, {name: delete-protected, action: 'To delete Project default/shop and any data in it, run', command: [kubectl, annotate, project.arubacloud.com/shop, -n, default, --overwrite, arubacloud.com/deletion-protection=false], destroysData: true}]}
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:15:09.526756+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-wzrodhyllnxxfsbw
    state: Active
    since: 2027-01-05 17:15:09.526783+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:09.526781+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: asked
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:09.937303+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-e4nsqzzdl6av5hcd
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:15:10.337327+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:09.937325+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: e87a1613e443df789558867f
    name: other
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:15:09.944086+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-podbt35oc6j3uade
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:15:10.344106+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:15:09.944104+00:00
    disabled_for: []
    revision: 1
  settled: []
