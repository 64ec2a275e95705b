# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:17.444095+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: bf0bb9c9-cfd6-43f2-8f88-2de170e64376
      creationTimestamp: '2027-01-05T17:12:15Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:15Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:script.yaml': {}, 'f:url.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '15'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
    spec:
      files: {url.yaml: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: url}\ndata:\n  text: |\n    postgres://{{ .user }}:{{ .password }}@db\n", script.yaml: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: script}\ndata:\n  text: |\n    rm -rf \"${CACHE_DIR}/\"* # ${DOMAIN}\n"}
    status:
      observedGeneration: 1
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--2b748d1bdb7685d07e8cdbb8797463fe507370be85807ec7eda524a761b938c1
      uid: 8b947dee-4b0d-4629-b44c-9f484b29d347
      creationTimestamp: '2027-01-05T17:12:15Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:15Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:script.yaml': {}, 'f:url.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: 2b748d1bdb7685d07e8cdbb8797463fe507370be85807ec7eda524a761b938c1
      revision: generation:1
      files: {url.yaml: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: url}\ndata:\n  text: |\n    postgres://{{ .user }}:{{ .password }}@db\n", script.yaml: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: script}\ndata:\n  text: |\n    rm -rf \"${CACHE_DIR}/\"* # ${DOMAIN}\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: a7003c18-6066-4208-a8f2-d77120d17298
      creationTimestamp: '2027-01-05T17:12:15Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:15Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:postBuild': {'f:substitute': {'f:DOMAIN': {}}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:16Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '22'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
      postBuild: {substitute: {DOMAIN: example.com}}
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/2b748d1bdb7685d07e8cdbb8797463fe507370be85807ec7eda524a761b938c1', digest: 2b748d1bdb7685d07e8cdbb8797463fe507370be85807ec7eda524a761b938c1, revision: 'generation:1'}, digest: fa9157aa0a9a852485d457b53d32dfe5ac53a0e4da10020a72c95be8a93b8156}
      lastAttemptedDigest: 2b748d1bdb7685d07e8cdbb8797463fe507370be85807ec7eda524a761b938c1
      lastAttemptedRevision: generation:1
      processingDigest: d6841f9d7be1b8df89b76033cd43d4d2adc833789d5897d1d7432c166ce81cde
      revision: 1
      lastProcessingDigest: d6841f9d7be1b8df89b76033cd43d4d2adc833789d5897d1d7432c166ce81cde
      operation: {type: Install, stage: Done, revision: 1, digest: 671cf60a95e492199cf8f667f6315ae68d532f3372e319ac0b45bba3e60f4e75, processingDigest: d6841f9d7be1b8df89b76033cd43d4d2adc833789d5897d1d7432c166ce81cde, rulesVersion: 1}
      inventory: [{group: '', version: v1, kind: ConfigMap, namespace: default, name: script, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 8b597fc8f6d35c3c08841f3c0f89a1a34c3299b3cf1b3038e7c1dc3bdff2e5e0, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:16.151789Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: url, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: eba938d1259737c7505b013713843a6a1693c4d07283a89abf45cf6c5993156e, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:16.151789Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, message: All objects are ready (2), lastTransitionTime: '2027-01-05T17:12:16Z'}]
      cluster: local
      clusterID: 9a306478-0ee1-43f1-ab7d-425c67c7c81e
      lastObservedAt: '2027-01-05T17:12:16.157Z'
      existingObjects: {digest: dfec9d98e459ab9372ccba2183d0879e, since: '2027-01-05T17:12:16.157650Z'}
      appliedGeneration: 1
      lastAppliedDigest: 2b748d1bdb7685d07e8cdbb8797463fe507370be85807ec7eda524a761b938c1
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:12:16Z'
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: script
      labels: {component-operator.cs.sap.com/owner-id: uo2nv46jsts5j3nsoacakw73sm6odk5rq27fpnvr3qrxyiqey6kq}
      annotations: {component-operator.cs.sap.com/owner-id: 9a306478-0ee1-43f1-ab7d-425c67c7c81e/default/app, component-operator.cs.sap.com/digest: 8b597fc8f6d35c3c08841f3c0f89a1a34c3299b3cf1b3038e7c1dc3bdff2e5e0}
      namespace: default
      uid: 58185907-e5b9-410e-a231-9081697ce7aa
      creationTimestamp: '2027-01-05T17:12:16Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:16Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '19'
    data:
      text: "rm -rf \"/\"* # example.com\n"
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: url
      labels: {component-operator.cs.sap.com/owner-id: uo2nv46jsts5j3nsoacakw73sm6odk5rq27fpnvr3qrxyiqey6kq}
      annotations: {component-operator.cs.sap.com/owner-id: 9a306478-0ee1-43f1-ab7d-425c67c7c81e/default/app, component-operator.cs.sap.com/digest: eba938d1259737c7505b013713843a6a1693c4d07283a89abf45cf6c5993156e}
      namespace: default
      uid: bcd25900-3f27-4b87-8424-de889beacf98
      creationTimestamp: '2027-01-05T17:12:16Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:16Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '20'
    data:
      text: "postgres://:@db\n"
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-a7003c18-6066-4208-a8f2-d77120d17298
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: a7003c18-6066-4208-a8f2-d77120d17298}]
      uid: 5f3ebdc4-b9d2-45cb-89b7-a200a52a4af3
      creationTimestamp: '2027-01-05T17:12:15Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"a7003c18-6066-4208-a8f2-d77120d17298"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: ebc073db-6e69-4a0a-a6b4-f8dd964dc082
      creationTimestamp: '2027-01-05T17:12:15Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 9a306478-0ee1-43f1-ab7d-425c67c7c81e
      creationTimestamp: '2027-01-05T17:12:15Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: d40f6641-07cc-42fd-8745-d4f2364d333b
      creationTimestamp: '2027-01-05T17:12:15Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
