# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:38:31.621554+00:00
objects:
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: tagged
      namespace: default
      annotations: {arubacloud.com/drift-policy: report, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"584089b2-523a-48aa-ab40-365eda0e27df","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:37:20.579Z de232f31-0c31-467c-8f57-890472a05447', arubacloud.com/resource-tenant: ARU-000001 de232f31-0c31-467c-8f57-890472a05447, arubacloud.com/installation: '- 1c572c91-79cd-440b-80d3-7b249142ba05 de232f31-0c31-467c-8f57-890472a05447', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps de232f31-0c31-467c-8f57-890472a05447, arubacloud.com/resource-account: 654c2dacc8d7 de232f31-0c31-467c-8f57-890472a05447, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 de232f31-0c31-467c-8f57-890472a05447, arubacloud.com/reconcile-at: drifted}
      uid: de232f31-0c31-467c-8f57-890472a05447
      creationTimestamp: '2027-01-09T18:36:50Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/drift-policy': {}, 'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:38:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '100'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      labels: {arubacloud.com/owner-project: 584089b2-523a-48aa-ab40-365eda0e27df}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
      tags: [declared]
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:10Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:36Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:36Z'}, {type: Ready, status: 'False', reason: Drifted, message: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report. To keep the values of the cloud, change the spec. For other options, run `kubectl aruba why elasticip/tagged -n default`', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:04Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:36:54Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 6b98cc25ebc4
      installation: '- 1c572c91-79cd-440b-80d3-7b249142ba05'
      cloudState: NotUsed
      address: 203.0.113.1
      differingFields: [billingPeriod]
      message: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report. To keep the values of the cloud, change the spec. For other options, run `kubectl aruba why elasticip/tagged -n default`'
      details: {cause: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report', advice: [{name: manual-step, action: 'To keep the values of the cloud, change the spec'}, {name: correct-drift, action: 'To give the resource the values of the spec, run', command: [kubectl, annotate, elasticip.arubacloud.com/tagged, -n, default, --overwrite, arubacloud.com/drift-policy=correct]}]}
      lastHandledReconcileAt: drifted
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: untagged
      namespace: default
      annotations: {arubacloud.com/drift-policy: report, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"584089b2-523a-48aa-ab40-365eda0e27df","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-09T18:37:20.581Z 856f543b-afc7-4a27-9fae-d80dcc5c2555', arubacloud.com/resource-tenant: ARU-000001 856f543b-afc7-4a27-9fae-d80dcc5c2555, arubacloud.com/installation: '- 1c572c91-79cd-440b-80d3-7b249142ba05 856f543b-afc7-4a27-9fae-d80dcc5c2555', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 856f543b-afc7-4a27-9fae-d80dcc5c2555, arubacloud.com/resource-account: 654c2dacc8d7 856f543b-afc7-4a27-9fae-d80dcc5c2555, arubacloud.com/created-id: e87a1613e443df789558867f 856f543b-afc7-4a27-9fae-d80dcc5c2555, arubacloud.com/reconcile-at: drifted}
      uid: 856f543b-afc7-4a27-9fae-d80dcc5c2555
      creationTimestamp: '2027-01-09T18:36:50Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/drift-policy': {}, 'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:38:06Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '98'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      labels: {arubacloud.com/owner-project: 584089b2-523a-48aa-ab40-365eda0e27df}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:10Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:39Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:39Z'}, {type: Ready, status: 'False', reason: Drifted, message: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report. To keep the values of the cloud, change the spec. For other options, run `kubectl aruba why elasticip/untagged -n default`', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:38:02Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:36:54Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- 1c572c91-79cd-440b-80d3-7b249142ba05'
      cloudState: NotUsed
      address: 203.0.113.2
      differingFields: [billingPeriod]
      message: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report. To keep the values of the cloud, change the spec. For other options, run `kubectl aruba why elasticip/untagged -n default`'
      details: {cause: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report', advice: [{name: manual-step, action: 'To keep the values of the cloud, change the spec'}, {name: correct-drift, action: 'To give the resource the values of the spec, run', command: [kubectl, annotate, elasticip.arubacloud.com/untagged, -n, default, --overwrite, arubacloud.com/drift-policy=correct]}]}
      lastHandledReconcileAt: drifted
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: fe80e10a-c5d9-4b80-a112-5ef8299fa6c9
      creationTimestamp: '2027-01-09T18:35:00Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:35:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 1c572c91-79cd-440b-80d3-7b249142ba05
      creationTimestamp: '2027-01-09T18:35:00Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:35:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: fd7c43a6-9e01-47f6-973c-28f0877f2435
      creationTimestamp: '2027-01-09T18:35:01Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:35:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 584089b2-523a-48aa-ab40-365eda0e27df
      creationTimestamp: '2027-01-09T18:36:49Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:36:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-09T18:37:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '79'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-09T18:37:00.288Z 584089b2-523a-48aa-ab40-365eda0e27df', arubacloud.com/resource-tenant: ARU-000001 584089b2-523a-48aa-ab40-365eda0e27df, arubacloud.com/installation: '- 1c572c91-79cd-440b-80d3-7b249142ba05 584089b2-523a-48aa-ab40-365eda0e27df', arubacloud.com/resource-path: /projects 584089b2-523a-48aa-ab40-365eda0e27df, arubacloud.com/resource-account: 654c2dacc8d7 584089b2-523a-48aa-ab40-365eda0e27df, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 584089b2-523a-48aa-ab40-365eda0e27df}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:05Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:05Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-09T18:37:05Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-09T18:36:53Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- 1c572c91-79cd-440b-80d3-7b249142ba05'
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-09 18:37:01.528488+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-cl4vz7ytphao2fa6
    state: Active
    since: 2027-01-09 18:37:01.528544+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:37:01.528539+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: tagged
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:37:22.934082+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Month}
    tags:
    - declared
    - k8s-i5g7d634ctz4zgwl
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-09 18:37:23.234139+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:37:22.934134+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: untagged
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-09 18:37:25.313581+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Month}
    tags:
    - k8s-ctyryt32ms67bk5h
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-09 18:37:25.613644+00:00
    previous_state:
    - InCreation
    - 2027-01-09 18:37:25.313640+00:00
    disabled_for: []
    revision: 1
  settled: []
