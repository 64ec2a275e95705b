# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:18:00.497355+00:00
objects:
  blockstorages.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: BlockStorage
    metadata:
      name: pruned
      namespace: default
      labels: {kustomize.toolkit.fluxcd.io/name: cloud, kustomize.toolkit.fluxcd.io/namespace: flux-system, arubacloud.com/owner-project: aee819b0-ad40-4939-ab4c-01bb3ae05853}
      uid: f23c279c-ea86-4cb8-8809-74903ccd769b
      creationTimestamp: '2027-01-05T17:17:57Z'
      generation: 2
      managedFields: [{manager: kustomize-controller, operation: Apply, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kustomize.toolkit.fluxcd.io/name': {}, 'f:kustomize.toolkit.fluxcd.io/namespace': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:sizeGB': {}, 'f:tenant': {}, 'f:type': {}, 'f:zone': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blockstorages.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:58Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '91'
      finalizers: [metacontroller.io/compositecontroller-blockstorages.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"aee819b0-ad40-4939-ab4c-01bb3ae05853","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:57.554Z f23c279c-ea86-4cb8-8809-74903ccd769b', arubacloud.com/resource-tenant: ARU-000001 f23c279c-ea86-4cb8-8809-74903ccd769b, arubacloud.com/installation: '- ecee9a89-bae2-4fdf-9b6d-c18c4d6289b9 f23c279c-ea86-4cb8-8809-74903ccd769b', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/blockStorages f23c279c-ea86-4cb8-8809-74903ccd769b, arubacloud.com/resource-account: 654c2dacc8d7 f23c279c-ea86-4cb8-8809-74903ccd769b, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 f23c279c-ea86-4cb8-8809-74903ccd769b}
      deletionTimestamp: '2027-01-05T17:17:58Z'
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
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:57Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:58Z'}, {type: Active, status: 'False', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:58Z'}, {type: Deleting, status: 'True', reason: ShallSynchronize, message: Deleting ShallSynchronize - OK, observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:58Z'}, {type: Ready, status: 'False', reason: InUse, message: 'Still used by Snapshot default/shop. Delete these first, if you no longer need their data', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:58Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 2, lastTransitionTime: '2027-01-05T17:17:57Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      appliedSpec: b2e3704c17f3
      installation: '- ecee9a89-bae2-4fdf-9b6d-c18c4d6289b9'
      cloudState: NotUsed
      sizeGB: 40
      phaseStartTime: '2027-01-05T17:17:58.781Z'
      message: Still used by Snapshot default/shop. Delete these first, if you no longer need their data
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: d04fbc53-c4ed-45d1-bc80-6531eceb201d
      creationTimestamp: '2027-01-05T17:17:56Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: ecee9a89-bae2-4fdf-9b6d-c18c4d6289b9
      creationTimestamp: '2027-01-05T17:17:56Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: aac6fae8-9706-4a00-9863-02102b05e172
      creationTimestamp: '2027-01-05T17:17:56Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:17:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: aee819b0-ad40-4939-ab4c-01bb3ae05853
      creationTimestamp: '2027-01-05T17:17:57Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:57Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:57Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '75'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:17:57.350Z aee819b0-ad40-4939-ab4c-01bb3ae05853', arubacloud.com/resource-tenant: ARU-000001 aee819b0-ad40-4939-ab4c-01bb3ae05853, arubacloud.com/installation: '- ecee9a89-bae2-4fdf-9b6d-c18c4d6289b9 aee819b0-ad40-4939-ab4c-01bb3ae05853', arubacloud.com/resource-path: /projects aee819b0-ad40-4939-ab4c-01bb3ae05853, arubacloud.com/resource-account: 654c2dacc8d7 aee819b0-ad40-4939-ab4c-01bb3ae05853, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 aee819b0-ad40-4939-ab4c-01bb3ae05853}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:57Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:57Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:57Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:57Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- ecee9a89-bae2-4fdf-9b6d-c18c4d6289b9'
  snapshots.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: Snapshot
    metadata:
      name: shop
      namespace: default
      uid: 59bb096e-2cb6-41c0-86e0-14347ccbb51e
      creationTimestamp: '2027-01-05T17:17:57Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:57Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}, 'f:volumeReference': {'f:name': {}, 'f:namespace': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:57Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-snapshots.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:58Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:17:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}, 'f:arubacloud.com/uses-yxokrmrw-f23c279c-ea86-4cb8-8809-74903ccd769b': {}}}}}]
      resourceVersion: '89'
      finalizers: [metacontroller.io/compositecontroller-snapshots.arubacloud.com]
      annotations: {arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"aee819b0-ad40-4939-ab4c-01bb3ae05853","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:17:58.159Z 59bb096e-2cb6-41c0-86e0-14347ccbb51e', arubacloud.com/resource-tenant: ARU-000001 59bb096e-2cb6-41c0-86e0-14347ccbb51e, arubacloud.com/installation: '- ecee9a89-bae2-4fdf-9b6d-c18c4d6289b9 59bb096e-2cb6-41c0-86e0-14347ccbb51e', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Storage/snapshots 59bb096e-2cb6-41c0-86e0-14347ccbb51e, arubacloud.com/resource-account: 654c2dacc8d7 59bb096e-2cb6-41c0-86e0-14347ccbb51e, arubacloud.com/created-id: e87a1613e443df789558867f 59bb096e-2cb6-41c0-86e0-14347ccbb51e}
      labels: {arubacloud.com/uses-yxokrmrw-f23c279c-ea86-4cb8-8809-74903ccd769b: 'true', arubacloud.com/owner-project: aee819b0-ad40-4939-ab4c-01bb3ae05853}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      tags: [nightly, of-the-shop]
      volumeReference: {name: pruned, namespace: default}
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:58Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:58Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:58Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:58Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:17:57Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      appliedSpec: 4caccf53dcd6
      installation: '- ecee9a89-bae2-4fdf-9b6d-c18c4d6289b9'
      cloudState: Active
      volumeName: pruned
      sizeGB: 40
      volumeID: 5ba91faf7a024204f7c1bd87
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:17:57.351841+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-bkpidi5ch56nxyqh
    state: Active
    since: 2027-01-05 17:17:57.351862+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:57.351861+00:00
    disabled_for: []
    revision: 1
  - kind: BlockStorage
    id: 5ba91faf7a024204f7c1bd87
    name: pruned
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:57.556942+00:00
    properties:
      sizeGb: 40
      billingPeriod: Hour
      dataCenter: ITBG-1
      type: Performance
      bootable: false
      image: null
    tags:
    - k8s-tiy2ucuteyizrlw4
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:17:57.956964+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:57.556962+00:00
    disabled_for: []
    revision: 1
  - kind: Snapshot
    id: e87a1613e443df789558867f
    name: shop
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:17:58.162613+00:00
    properties:
      billingPeriod: Hour
      sizeGb: 40
      dataCenter: ITBG-1
      type: Performance
      bootable: false
    tags:
    - nightly
    - of-the-shop
    - k8s-w4tvrzwbt6asg6sb
    region: ITBG-Bergamo
    state: Active
    since: 2027-01-05 17:17:58.562643+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:17:58.162641+00:00
    disabled_for: []
    revision: 1
    hidden:
      volume: {$resource: 5ba91faf7a024204f7c1bd87}
  settled: []
