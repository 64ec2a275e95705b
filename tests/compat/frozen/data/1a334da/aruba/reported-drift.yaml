# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:28:28.184725+00:00
objects:
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: tagged
      namespace: default
      annotations: {arubacloud.com/drift-policy: report, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"9c1faf79-8687-4ae3-b859-7cdaca89cd6c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:28:24.281Z 4c563b7a-b178-46c6-9562-3ab33a1a337b', arubacloud.com/resource-tenant: ARU-000001 4c563b7a-b178-46c6-9562-3ab33a1a337b, arubacloud.com/installation: '- 30f41ad7-e3b5-47b1-9afa-2fffbe83c906 4c563b7a-b178-46c6-9562-3ab33a1a337b', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 4c563b7a-b178-46c6-9562-3ab33a1a337b, arubacloud.com/resource-account: 654c2dacc8d7 4c563b7a-b178-46c6-9562-3ab33a1a337b, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 4c563b7a-b178-46c6-9562-3ab33a1a337b, arubacloud.com/reconcile-at: drifted}
      uid: 4c563b7a-b178-46c6-9562-3ab33a1a337b
      creationTimestamp: '2027-01-05T17:28:21Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:25Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/drift-policy': {}, 'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}]
      resourceVersion: '98'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      labels: {arubacloud.com/owner-project: 9c1faf79-8687-4ae3-b859-7cdaca89cd6c}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
      tags: [declared]
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:23Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:24Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:24Z'}, {type: Ready, status: 'False', reason: Drifted, message: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report. Change the spec, or set arubacloud.com/drift-policy: correct', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:25Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:22Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 6b98cc25ebc4
      installation: '- 30f41ad7-e3b5-47b1-9afa-2fffbe83c906'
      cloudState: NotUsed
      address: 203.0.113.1
      differingFields: [billingPeriod]
      message: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report. Change the spec, or set arubacloud.com/drift-policy: correct'
      lastHandledReconcileAt: drifted
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: untagged
      namespace: default
      annotations: {arubacloud.com/drift-policy: report, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"9c1faf79-8687-4ae3-b859-7cdaca89cd6c","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:28:24.289Z e1fff301-2e54-455b-8cae-e3c8fda11f50', arubacloud.com/resource-tenant: ARU-000001 e1fff301-2e54-455b-8cae-e3c8fda11f50, arubacloud.com/installation: '- 30f41ad7-e3b5-47b1-9afa-2fffbe83c906 e1fff301-2e54-455b-8cae-e3c8fda11f50', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps e1fff301-2e54-455b-8cae-e3c8fda11f50, arubacloud.com/resource-account: 654c2dacc8d7 e1fff301-2e54-455b-8cae-e3c8fda11f50, arubacloud.com/created-id: e87a1613e443df789558867f e1fff301-2e54-455b-8cae-e3c8fda11f50, arubacloud.com/reconcile-at: drifted}
      uid: e1fff301-2e54-455b-8cae-e3c8fda11f50
      creationTimestamp: '2027-01-05T17:28:21Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:25Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/drift-policy': {}, 'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}]
      resourceVersion: '99'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      labels: {arubacloud.com/owner-project: 9c1faf79-8687-4ae3-b859-7cdaca89cd6c}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:23Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:24Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:24Z'}, {type: Ready, status: 'False', reason: Drifted, message: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report. Change the spec, or set arubacloud.com/drift-policy: correct', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:25Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:22Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 30f41ad7-e3b5-47b1-9afa-2fffbe83c906'
      cloudState: NotUsed
      address: 203.0.113.2
      differingFields: [billingPeriod]
      message: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report. Change the spec, or set arubacloud.com/drift-policy: correct'
      lastHandledReconcileAt: drifted
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 4d0028fe-9845-48e9-b820-28a7a6955e05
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
      uid: 30f41ad7-e3b5-47b1-9afa-2fffbe83c906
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
      uid: 7dcbaef4-a105-4880-b7b1-8e5edab7f31e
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
      uid: 9c1faf79-8687-4ae3-b859-7cdaca89cd6c
      creationTimestamp: '2027-01-05T17:28:21Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:21Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:23Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}]
      resourceVersion: '79'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:28:22.858Z 9c1faf79-8687-4ae3-b859-7cdaca89cd6c', arubacloud.com/resource-tenant: ARU-000001 9c1faf79-8687-4ae3-b859-7cdaca89cd6c, arubacloud.com/installation: '- 30f41ad7-e3b5-47b1-9afa-2fffbe83c906 9c1faf79-8687-4ae3-b859-7cdaca89cd6c', arubacloud.com/resource-path: /projects 9c1faf79-8687-4ae3-b859-7cdaca89cd6c, arubacloud.com/resource-account: 654c2dacc8d7 9c1faf79-8687-4ae3-b859-7cdaca89cd6c, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 9c1faf79-8687-4ae3-b859-7cdaca89cd6c}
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
      installation: '- 30f41ad7-e3b5-47b1-9afa-2fffbe83c906'
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:28:23.016914+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-cwenhcf37pzyormw
    state: Active
    since: 2027-01-05 17:28:23.016958+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:28:23.016956+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: tagged
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:28:24.365073+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Month}
    tags:
    - declared
    - k8s-fdirvnbw5eiysjqj
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:28:24.665095+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:28:24.365093+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: untagged
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:28:24.430850+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Month}
    tags:
    - k8s-nwuy3a5lns7xobuk
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:28:24.730880+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:28:24.430878+00:00
    disabled_for: []
    revision: 1
  settled: []
