# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:28:27.555686+00:00
objects:
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: tagged
      namespace: default
      annotations: {arubacloud.com/drift-policy: report, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"765ec8f6-3f86-430a-8b6b-3ac386c744db","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:28:24.257Z 78962546-2142-4c69-aa5d-0ed0985c03ad', arubacloud.com/resource-tenant: ARU-000001 78962546-2142-4c69-aa5d-0ed0985c03ad, arubacloud.com/installation: '- 875ee48a-b329-4456-9f0b-587d729ced82 78962546-2142-4c69-aa5d-0ed0985c03ad', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 78962546-2142-4c69-aa5d-0ed0985c03ad, arubacloud.com/resource-account: 654c2dacc8d7 78962546-2142-4c69-aa5d-0ed0985c03ad, arubacloud.com/created-id: e87a1613e443df789558867f 78962546-2142-4c69-aa5d-0ed0985c03ad, arubacloud.com/reconcile-at: drifted}
      uid: 78962546-2142-4c69-aa5d-0ed0985c03ad
      creationTimestamp: '2027-01-05T17:28:21Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/drift-policy': {}, 'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:25Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '97'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      labels: {arubacloud.com/owner-project: 765ec8f6-3f86-430a-8b6b-3ac386c744db}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
      tags: [declared]
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:23Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:24Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:24Z'}, {type: Ready, status: 'False', reason: Drifted, message: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report. To keep the values of the cloud, change the spec. For other options, run `kubectl aruba why elasticip/tagged -n default`', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:25Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:22Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 6b98cc25ebc4
      installation: '- 875ee48a-b329-4456-9f0b-587d729ced82'
      cloudState: NotUsed
      address: 203.0.113.2
      differingFields: [billingPeriod]
      message: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report. To keep the values of the cloud, change the spec. For other options, run `kubectl aruba why elasticip/tagged -n default`'
      details: {cause: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report', advice: [{name: manual-step, action: 'To keep the values of the cloud, change the spec'}, {name: correct-drift, action: 'To give the resource the values of the spec, run', command: [kubectl, annotate, elasticip.arubacloud.com/tagged, -n, default, --overwrite, arubacloud.com/drift-policy=correct]}]}
      lastHandledReconcileAt: drifted
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: untagged
      namespace: default
      annotations: {arubacloud.com/drift-policy: report, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"765ec8f6-3f86-430a-8b6b-3ac386c744db","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:28:24.102Z 614c1d88-c941-48b5-b3b4-293b887a1b66', arubacloud.com/resource-tenant: ARU-000001 614c1d88-c941-48b5-b3b4-293b887a1b66, arubacloud.com/installation: '- 875ee48a-b329-4456-9f0b-587d729ced82 614c1d88-c941-48b5-b3b4-293b887a1b66', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 614c1d88-c941-48b5-b3b4-293b887a1b66, arubacloud.com/resource-account: 654c2dacc8d7 614c1d88-c941-48b5-b3b4-293b887a1b66, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 614c1d88-c941-48b5-b3b4-293b887a1b66, arubacloud.com/reconcile-at: drifted}
      uid: 614c1d88-c941-48b5-b3b4-293b887a1b66
      creationTimestamp: '2027-01-05T17:28:21Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:25Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/drift-policy': {}, 'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}]
      resourceVersion: '99'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      labels: {arubacloud.com/owner-project: 765ec8f6-3f86-430a-8b6b-3ac386c744db}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:23Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:24Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:24Z'}, {type: Ready, status: 'False', reason: Drifted, message: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report. To keep the values of the cloud, change the spec. For other options, run `kubectl aruba why elasticip/untagged -n default`', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:25Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:22Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 875ee48a-b329-4456-9f0b-587d729ced82'
      cloudState: NotUsed
      address: 203.0.113.1
      differingFields: [billingPeriod]
      message: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report. To keep the values of the cloud, change the spec. For other options, run `kubectl aruba why elasticip/untagged -n default`'
      details: {cause: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report', advice: [{name: manual-step, action: 'To keep the values of the cloud, change the spec'}, {name: correct-drift, action: 'To give the resource the values of the spec, run', command: [kubectl, annotate, elasticip.arubacloud.com/untagged, -n, default, --overwrite, arubacloud.com/drift-policy=correct]}]}
      lastHandledReconcileAt: drifted
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: c9d889fa-46f6-4c28-996b-c3d984486a95
      creationTimestamp: '2027-01-05T17:28:03Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:28:03Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 875ee48a-b329-4456-9f0b-587d729ced82
      creationTimestamp: '2027-01-05T17:28:03Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:28:03Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: 5c07562d-862f-47ec-a7c2-85254b46f634
      creationTimestamp: '2027-01-05T17:28:03Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:28:03Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 765ec8f6-3f86-430a-8b6b-3ac386c744db
      creationTimestamp: '2027-01-05T17:28:21Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:21Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:23Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}]
      resourceVersion: '79'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:28:22.834Z 765ec8f6-3f86-430a-8b6b-3ac386c744db', arubacloud.com/resource-tenant: ARU-000001 765ec8f6-3f86-430a-8b6b-3ac386c744db, arubacloud.com/installation: '- 875ee48a-b329-4456-9f0b-587d729ced82 765ec8f6-3f86-430a-8b6b-3ac386c744db', arubacloud.com/resource-path: /projects 765ec8f6-3f86-430a-8b6b-3ac386c744db, arubacloud.com/resource-account: 654c2dacc8d7 765ec8f6-3f86-430a-8b6b-3ac386c744db, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 765ec8f6-3f86-430a-8b6b-3ac386c744db}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:23Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:23Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:23Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:22Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 875ee48a-b329-4456-9f0b-587d729ced82'
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:28:23.009626+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-376ohj6kaktssxcr
    state: Active
    since: 2027-01-05 17:28:23.009672+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:28:23.009669+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: untagged
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:28:24.174251+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Month}
    tags:
    - k8s-27vzhs5q7vtebabf
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:28:24.474277+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:28:24.174276+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: tagged
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:28:24.340944+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Month}
    tags:
    - declared
    - k8s-w2ah7nf7qqrwujan
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:28:24.640953+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:28:24.340953+00:00
    disabled_for: []
    revision: 1
  settled: []
