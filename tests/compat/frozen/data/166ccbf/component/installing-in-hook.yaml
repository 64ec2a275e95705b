# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:13:04.818297+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 39e905bf-f3ac-49cb-996c-edd26c771811
      creationTimestamp: '2027-01-05T17:12:59Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:observedGeneration': {}}}, subresource: status}]
      resourceVersion: '15'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-install\n    simulated/ready-after: never\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
    status:
      observedGeneration: 1
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--ed0fbf0263410859ad46d76ec6c118c67579372d5e9846a27f47d55f78b3cf0e
      uid: 9a78f744-85fe-4e26-b7e5-ea778bd3cf21
      creationTimestamp: '2027-01-05T17:12:59Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '18'
    spec:
      blueprint: app
      digest: ed0fbf0263410859ad46d76ec6c118c67579372d5e9846a27f47d55f78b3cf0e
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-install\n    simulated/ready-after: never\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: 59f9b4a1-2e13-43ff-bb01-a93d79febce3
      creationTimestamp: '2027-01-05T17:12:59Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:13:00Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:cluster': {}, 'f:clusterID': {}, 'f:conditions': {}, 'f:inventory': {}, 'f:lastAttemptedDigest': {}, 'f:lastAttemptedRevision': {}, 'f:lastObservedAt': {}, 'f:lastProcessingDigest': {}, 'f:observedGeneration': {}, 'f:processingDigest': {}, 'f:processingSince': {}, 'f:revision': {}, 'f:sourceRef': {'f:artifact': {'f:digest': {}, 'f:revision': {}, 'f:url': {}}, 'f:digest': {}}, 'f:state': {}}}, subresource: status}]
      resourceVersion: '28'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 1
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, message: 'Job default/hook is not ready: condition Complete is not True', lastTransitionTime: '2027-01-05T17:12:59Z'}]
      lastObservedAt: '2027-01-05T17:13:00.473Z'
      sourceRef: {artifact: {url: 'blueprint://default/app/ed0fbf0263410859ad46d76ec6c118c67579372d5e9846a27f47d55f78b3cf0e', digest: ed0fbf0263410859ad46d76ec6c118c67579372d5e9846a27f47d55f78b3cf0e, revision: 'generation:1'}, digest: fb716c2adefce910eab05bdd7df8f42260690d5d0500050f2d064c78181d42d0}
      lastAttemptedDigest: ed0fbf0263410859ad46d76ec6c118c67579372d5e9846a27f47d55f78b3cf0e
      lastAttemptedRevision: generation:1
      processingDigest: 75ec11e08e2d17891fa7be78131f1c0fd7b17492dafd97a59c7fe43aefca93ee
      revision: 1
      lastProcessingDigest: 75ec11e08e2d17891fa7be78131f1c0fd7b17492dafd97a59c7fe43aefca93ee
      inventory: [{group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: Once, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: __once__, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:13:00.410683Z'}, {group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: ScheduledForApplication}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: bf8800bfb6802b935b24993896a0decc01409fb9e074bdc0495a4d4b9f645ac0, phase: ScheduledForApplication}]
      cluster: local
      clusterID: 29483f3f-e5c6-4fd6-ac10-b8ea3614e7d3
      processingSince: '2027-01-05T17:13:00Z'
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-install, simulated/ready-after: never, component-operator.cs.sap.com/reconcile-policy: once, component-operator.cs.sap.com/apply-order: '-101', component-operator.cs.sap.com/update-policy: recreate, component-operator.cs.sap.com/owner-id: 29483f3f-e5c6-4fd6-ac10-b8ea3614e7d3/default/app, component-operator.cs.sap.com/digest: __once__}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: sh5cnoi36sbet7emu73bfl63j4pz4urmbh32hypdu4kcnobbsnoq}
      namespace: default
      uid: 549c2b80-e082-4d71-8513-e3988a2ebc54
      creationTimestamp: '2027-01-05T17:13:00Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:13:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/apply-order': {}, 'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:component-operator.cs.sap.com/reconcile-policy': {}, 'f:component-operator.cs.sap.com/update-policy': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:13:00Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '23'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:13:00Z'
      active: 1
      ready: 1
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 1e676912-eb82-4368-ad7b-f5161d5fd6ef
      creationTimestamp: '2027-01-05T17:12:58Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 29483f3f-e5c6-4fd6-ac10-b8ea3614e7d3
      creationTimestamp: '2027-01-05T17:12:58Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 5fb41189-9b8e-4d7e-9527-79cedb6f6f53
      creationTimestamp: '2027-01-05T17:12:58Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-operator-random
      namespace: component-system
      uid: 4d347076-fd8a-49cc-b0c0-e1a902f0121c
      creationTimestamp: '2027-01-05T17:13:00Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:13:00Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '19'
    immutable: true
    data:
      key: Uqki3ytesFzW58D2dIJDz6x73OsbO0qww7GTu7GboAk=
    type: Opaque
