# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:28:35.221400+00:00
objects:
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: tagged
      namespace: default
      annotations: {arubacloud.com/drift-policy: report, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"13ce28e3-6104-49b0-85a1-42fd282668c9","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:28:33.145Z 080f8256-c3ba-4f3f-ad59-f23142d02fbd', arubacloud.com/resource-tenant: ARU-000001 080f8256-c3ba-4f3f-ad59-f23142d02fbd, arubacloud.com/installation: '- cd88325a-32a8-45e9-bfe5-1cdf701b037e 080f8256-c3ba-4f3f-ad59-f23142d02fbd', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 080f8256-c3ba-4f3f-ad59-f23142d02fbd, arubacloud.com/resource-account: 654c2dacc8d7 080f8256-c3ba-4f3f-ad59-f23142d02fbd, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 080f8256-c3ba-4f3f-ad59-f23142d02fbd, arubacloud.com/reconcile-at: drifted}
      uid: 080f8256-c3ba-4f3f-ad59-f23142d02fbd
      creationTimestamp: '2027-01-05T17:28:32Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:32Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/drift-policy': {}, 'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:33Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:account': {}, 'f:address': {}, 'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:installation': {}, 'f:lastHandledReconcileAt': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '66'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      labels: {arubacloud.com/owner-project: 13ce28e3-6104-49b0-85a1-42fd282668c9}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
      tags: [declared]
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:33Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:33Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:33Z'}, {type: Ready, status: 'False', reason: Drifted, message: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report. Change the spec, or set arubacloud.com/drift-policy: correct', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:33Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:32Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      appliedSpec: 6b98cc25ebc4
      installation: '- cd88325a-32a8-45e9-bfe5-1cdf701b037e'
      cloudState: NotUsed
      address: 203.0.113.1
      message: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report. Change the spec, or set arubacloud.com/drift-policy: correct'
      lastHandledReconcileAt: drifted
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: untagged
      namespace: default
      annotations: {arubacloud.com/drift-policy: report, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"13ce28e3-6104-49b0-85a1-42fd282668c9","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:28:33.232Z 8f835b2a-a84a-4f98-b72a-a65354d95433', arubacloud.com/resource-tenant: ARU-000001 8f835b2a-a84a-4f98-b72a-a65354d95433, arubacloud.com/installation: '- cd88325a-32a8-45e9-bfe5-1cdf701b037e 8f835b2a-a84a-4f98-b72a-a65354d95433', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 8f835b2a-a84a-4f98-b72a-a65354d95433, arubacloud.com/resource-account: 654c2dacc8d7 8f835b2a-a84a-4f98-b72a-a65354d95433, arubacloud.com/created-id: e87a1613e443df789558867f 8f835b2a-a84a-4f98-b72a-a65354d95433, arubacloud.com/reconcile-at: drifted}
      uid: 8f835b2a-a84a-4f98-b72a-a65354d95433
      creationTimestamp: '2027-01-05T17:28:32Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:32Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/drift-policy': {}, 'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:33Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:account': {}, 'f:address': {}, 'f:appliedSpec': {}, 'f:cloudState': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Pending"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:installation': {}, 'f:lastHandledReconcileAt': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:projectID': {}, 'f:resourceID': {}}}, subresource: status}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:33Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}]
      resourceVersion: '68'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      labels: {arubacloud.com/owner-project: 13ce28e3-6104-49b0-85a1-42fd282668c9}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:33Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:33Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:33Z'}, {type: Ready, status: 'False', reason: Drifted, message: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report. Change the spec, or set arubacloud.com/drift-policy: correct', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:33Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:32Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      appliedSpec: c6d899b79620
      installation: '- cd88325a-32a8-45e9-bfe5-1cdf701b037e'
      cloudState: NotUsed
      address: 203.0.113.2
      message: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report. Change the spec, or set arubacloud.com/drift-policy: correct'
      lastHandledReconcileAt: drifted
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: d71c2927-4c74-40b3-97b6-5229c4ca6a6c
      creationTimestamp: '2027-01-05T17:28:28Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:28:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: cd88325a-32a8-45e9-bfe5-1cdf701b037e
      creationTimestamp: '2027-01-05T17:28:28Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:28:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: aruba-system
      uid: ef68a66c-729b-4ef7-b91d-a518e36d3b18
      creationTimestamp: '2027-01-05T17:28:28Z'
      labels: {kubernetes.io/metadata.name: aruba-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:28:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 13ce28e3-6104-49b0-85a1-42fd282668c9
      creationTimestamp: '2027-01-05T17:28:32Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:32Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:32Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:32Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:32Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:account': {}, 'f:appliedSpec': {}, 'f:conditions': {'k:{"type":"Active"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Creating"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Ready"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Stalled"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:observedGeneration': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:installation': {}, 'f:observedGeneration': {}, 'f:origin': {}, 'f:phase': {}, 'f:resourceID': {}}}, subresource: status}]
      resourceVersion: '46'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:28:32.815Z 13ce28e3-6104-49b0-85a1-42fd282668c9', arubacloud.com/resource-tenant: ARU-000001 13ce28e3-6104-49b0-85a1-42fd282668c9, arubacloud.com/installation: '- cd88325a-32a8-45e9-bfe5-1cdf701b037e 13ce28e3-6104-49b0-85a1-42fd282668c9', arubacloud.com/resource-path: /projects 13ce28e3-6104-49b0-85a1-42fd282668c9, arubacloud.com/resource-account: 654c2dacc8d7 13ce28e3-6104-49b0-85a1-42fd282668c9, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 13ce28e3-6104-49b0-85a1-42fd282668c9}
    spec:
      tenant: ARU-000001
      description: Everything of the web shop
      tags: [web-shop, staging]
    status:
      observedGeneration: 1
      account: 654c2dacc8d7
      phase: Active
      conditions: [{type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:32Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:32Z'}, {type: Ready, status: 'True', reason: Available, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:32Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:32Z'}]
      resourceID: 4da5e709d4713d60c8a70639
      origin: Created
      appliedSpec: 20ad1d418b92
      installation: '- cd88325a-32a8-45e9-bfe5-1cdf701b037e'
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:28:32.831708+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-l6tme7lo7w5iem26
    state: Active
    since: 2027-01-05 17:28:32.831719+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:28:32.831718+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: tagged
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:28:33.169342+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Month}
    tags:
    - declared
    - k8s-gforqkind7gy6ng5
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:28:33.469366+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:28:33.169365+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: untagged
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:28:33.246808+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Month}
    tags:
    - k8s-j25753cy3x47vqpf
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:28:33.546836+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:28:33.246834+00:00
    disabled_for: []
    revision: 1
  settled: []
