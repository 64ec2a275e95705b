# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:28:27.812098+00:00
objects:
  elasticips.arubacloud.com:
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: tagged
      namespace: default
      annotations: {arubacloud.com/drift-policy: report, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"7966c4a9-5c0b-49e8-9535-1265b3a9fc1f","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:28:24.211Z 8f2ab080-b692-4f9e-9472-01ef4ad2baa9', arubacloud.com/resource-tenant: ARU-000001 8f2ab080-b692-4f9e-9472-01ef4ad2baa9, arubacloud.com/installation: '- fdd44914-adc7-4b37-b4e2-b7f90e35ff7c 8f2ab080-b692-4f9e-9472-01ef4ad2baa9', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps 8f2ab080-b692-4f9e-9472-01ef4ad2baa9, arubacloud.com/resource-account: 654c2dacc8d7 8f2ab080-b692-4f9e-9472-01ef4ad2baa9, arubacloud.com/created-id: e87a1613e443df789558867f 8f2ab080-b692-4f9e-9472-01ef4ad2baa9, arubacloud.com/reconcile-at: drifted}
      uid: 8f2ab080-b692-4f9e-9472-01ef4ad2baa9
      creationTimestamp: '2027-01-05T17:28:21Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/drift-policy': {}, 'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:25Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '98'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      labels: {arubacloud.com/owner-project: 7966c4a9-5c0b-49e8-9535-1265b3a9fc1f}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
      tags: [declared]
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:23Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:24Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:24Z'}, {type: Ready, status: 'False', reason: Drifted, message: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report. To keep the values of the cloud, change the spec. To give the resource the values of the spec, run `kubectl annotate elasticip.arubacloud.com/tagged -n default --overwrite arubacloud.com/drift-policy=correct`', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:25Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:22Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: e87a1613e443df789558867f
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: 6b98cc25ebc4
      installation: '- fdd44914-adc7-4b37-b4e2-b7f90e35ff7c'
      cloudState: NotUsed
      address: 203.0.113.2
      differingFields: [billingPeriod]
      message: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report. To keep the values of the cloud, change the spec. To give the resource the values of the spec, run `kubectl annotate elasticip.arubacloud.com/tagged -n default --overwrite arubacloud.com/drift-policy=correct`'
      details: {cause: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report. To keep the values of the cloud, change the spec', advice: [{name: correct-drift, action: 'To give the resource the values of the spec, run', command: [kubectl, annotate, elasticip.arubacloud.com/tagged, -n, default, --overwrite, arubacloud.com/drift-policy=correct]}]}
      lastHandledReconcileAt: drifted
  - apiVersion: arubacloud.com/v1alpha1
    kind: ElasticIP
    metadata:
      name: untagged
      namespace: default
      annotations: {arubacloud.com/drift-policy: report, arubacloud.com/owner-references: '[{"apiVersion":"arubacloud.com/v1alpha1","kind":"Project","namespace":"default","name":"shop","uid":"7966c4a9-5c0b-49e8-9535-1265b3a9fc1f","controller":true,"blockOwnerDeletion":true}]', arubacloud.com/create-pending: '2027-01-05T17:28:23.997Z da27d2de-1809-409c-aa82-7d8e777b2bfd', arubacloud.com/resource-tenant: ARU-000001 da27d2de-1809-409c-aa82-7d8e777b2bfd, arubacloud.com/installation: '- fdd44914-adc7-4b37-b4e2-b7f90e35ff7c da27d2de-1809-409c-aa82-7d8e777b2bfd', arubacloud.com/resource-path: /projects/4da5e709d4713d60c8a70639/providers/Aruba.Network/elasticIps da27d2de-1809-409c-aa82-7d8e777b2bfd, arubacloud.com/resource-account: 654c2dacc8d7 da27d2de-1809-409c-aa82-7d8e777b2bfd, arubacloud.com/created-id: 5ba91faf7a024204f7c1bd87 da27d2de-1809-409c-aa82-7d8e777b2bfd, arubacloud.com/reconcile-at: drifted}
      uid: da27d2de-1809-409c-aa82-7d8e777b2bfd
      creationTimestamp: '2027-01-05T17:28:21Z'
      generation: 1
      managedFields: [{manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-elasticips.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/owner-references': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}, 'f:labels': {'f:arubacloud.com/owner-project': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:25Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/drift-policy': {}, 'f:arubacloud.com/reconcile-at': {}}}, 'f:spec': {'f:billingPeriod': {}, 'f:projectReference': {'f:name': {}, 'f:namespace': {}}, 'f:region': {}, 'f:tenant': {}}}}]
      resourceVersion: '99'
      finalizers: [metacontroller.io/compositecontroller-elasticips.arubacloud.com]
      labels: {arubacloud.com/owner-project: 7966c4a9-5c0b-49e8-9535-1265b3a9fc1f}
    spec:
      tenant: ARU-000001
      region: ITBG-Bergamo
      projectReference: {name: shop, namespace: default}
      billingPeriod: Hour
    status:
      observedGeneration: 1
      phase: Active
      conditions: [{type: Pending, status: 'False', reason: Synchronized, message: Pending Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:23Z'}, {type: Creating, status: 'False', reason: Synchronized, message: Creating Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:24Z'}, {type: Active, status: 'True', reason: Synchronized, message: Active Synchronized - OK, observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:24Z'}, {type: Ready, status: 'False', reason: Drifted, message: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report. To keep the values of the cloud, change the spec. To give the resource the values of the spec, run `kubectl annotate elasticip.arubacloud.com/untagged -n default --overwrite arubacloud.com/drift-policy=correct`', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:25Z'}, {type: Stalled, status: 'False', reason: NotStalled, message: '', observedGeneration: 1, lastTransitionTime: '2027-01-05T17:28:22Z'}]
      projectID: 4da5e709d4713d60c8a70639
      account: 654c2dacc8d7
      resourceID: 5ba91faf7a024204f7c1bd87
      origin: Created
      boundReferences: [projectReference default/shop 4da5e709d4713d60c8a70639]
      appliedSpec: c6d899b79620
      installation: '- fdd44914-adc7-4b37-b4e2-b7f90e35ff7c'
      cloudState: NotUsed
      address: 203.0.113.1
      differingFields: [billingPeriod]
      message: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report. To keep the values of the cloud, change the spec. To give the resource the values of the spec, run `kubectl annotate elasticip.arubacloud.com/untagged -n default --overwrite arubacloud.com/drift-policy=correct`'
      details: {cause: 'Drift: spec.billingPeriod is Hour, the cloud has Month. The operator does not correct this, because arubacloud.com/drift-policy is report. To keep the values of the cloud, change the spec', advice: [{name: correct-drift, action: 'To give the resource the values of the spec, run', command: [kubectl, annotate, elasticip.arubacloud.com/untagged, -n, default, --overwrite, arubacloud.com/drift-policy=correct]}]}
      lastHandledReconcileAt: drifted
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: c51a8041-5443-4e4c-82b0-0f01c59ae7e4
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
      uid: fdd44914-adc7-4b37-b4e2-b7f90e35ff7c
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
      uid: e3d4bd1b-7d04-4047-bcda-1f36366334e6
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
      uid: 7966c4a9-5c0b-49e8-9535-1265b3a9fc1f
      creationTimestamp: '2027-01-05T17:28:21Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:21Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:description': {}, 'f:tags': {}, 'f:tenant': {}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-projects.arubacloud.com"': {}}}}}, {manager: aruba-cloud-operator, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:arubacloud.com/create-pending': {}, 'f:arubacloud.com/created-id': {}, 'f:arubacloud.com/installation': {}, 'f:arubacloud.com/resource-account': {}, 'f:arubacloud.com/resource-path': {}, 'f:arubacloud.com/resource-tenant': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: arubacloud.com/v1alpha1, time: '2027-01-05T17:28:23Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '79'
      finalizers: [metacontroller.io/compositecontroller-projects.arubacloud.com]
      annotations: {arubacloud.com/create-pending: '2027-01-05T17:28:22.786Z 7966c4a9-5c0b-49e8-9535-1265b3a9fc1f', arubacloud.com/resource-tenant: ARU-000001 7966c4a9-5c0b-49e8-9535-1265b3a9fc1f, arubacloud.com/installation: '- fdd44914-adc7-4b37-b4e2-b7f90e35ff7c 7966c4a9-5c0b-49e8-9535-1265b3a9fc1f', arubacloud.com/resource-path: /projects 7966c4a9-5c0b-49e8-9535-1265b3a9fc1f, arubacloud.com/resource-account: 654c2dacc8d7 7966c4a9-5c0b-49e8-9535-1265b3a9fc1f, arubacloud.com/created-id: 4da5e709d4713d60c8a70639 7966c4a9-5c0b-49e8-9535-1265b3a9fc1f}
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
      installation: '- fdd44914-adc7-4b37-b4e2-b7f90e35ff7c'
cloud:
  stopped:
  - kind: Project
    id: 4da5e709d4713d60c8a70639
    name: shop
    owner: aruba-local
    created: 2027-01-05 17:28:22.861204+00:00
    properties:
      description: Everything of the web shop
      default: false
      folderId: 5f0000000000000000000001
    tags:
    - web-shop
    - staging
    - k8s-3v3suvgnbr5clwph
    state: Active
    since: 2027-01-05 17:28:22.861246+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:28:22.861243+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: 5ba91faf7a024204f7c1bd87
    name: untagged
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:28:24.078771+00:00
    properties:
      address: 203.0.113.1
      billingPlan: {billingPeriod: Month}
    tags:
    - k8s-n5n3okyj75tyhoo3
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:28:24.378795+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:28:24.078793+00:00
    disabled_for: []
    revision: 1
  - kind: ElasticIP
    id: e87a1613e443df789558867f
    name: tagged
    parent:
      $resource: 4da5e709d4713d60c8a70639
    owner: aruba-local
    created: 2027-01-05 17:28:24.306028+00:00
    properties:
      address: 203.0.113.2
      billingPlan: {billingPeriod: Month}
    tags:
    - declared
    - k8s-4do4yb67nkjnqdtv
    region: ITBG-Bergamo
    state: NotUsed
    since: 2027-01-05 17:28:24.606053+00:00
    previous_state:
    - InCreation
    - 2027-01-05 17:28:24.306052+00:00
    disabled_for: []
    revision: 1
  settled: []
