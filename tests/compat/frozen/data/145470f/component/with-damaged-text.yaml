# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:14.183634+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: aac340fc-d809-4e15-aca5-e218c61ea6c7
      creationTimestamp: '2027-01-05T17:11:12Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:12Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:script.yaml': {}, 'f:url.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:12Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: b794f67c-161b-4219-a767-22185aea6ca2
      creationTimestamp: '2027-01-05T17:11:12Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:12Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:script.yaml': {}, 'f:url.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 53963511-ee85-4993-9776-397f7581bf36
      creationTimestamp: '2027-01-05T17:11:12Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:12Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:postBuild': {'f:substitute': {'f:DOMAIN': {}}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:12Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '24'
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
      operation: {type: Install, stage: Done, revision: 1, digest: 671cf60a95e492199cf8f667f6315ae68d532f3372e319ac0b45bba3e60f4e75, processingDigest: d6841f9d7be1b8df89b76033cd43d4d2adc833789d5897d1d7432c166ce81cde, rulesVersion: 2}
      inventory: [{group: '', version: v1, kind: ConfigMap, namespace: default, name: script, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 8b597fc8f6d35c3c08841f3c0f89a1a34c3299b3cf1b3038e7c1dc3bdff2e5e0, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:12.780648Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: url, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: eba938d1259737c7505b013713843a6a1693c4d07283a89abf45cf6c5993156e, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:12.780648Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:11:12Z', message: 'All objects are ready (2). These variables are not set, and became an empty text: CACHE_DIR. Set each one in spec.postBuild.substitute, or with the option --substitute of deploy. An empty value is allowed'}]
      details: {cause: 'All objects are ready (2). These variables are not set, and became an empty text: CACHE_DIR', advice: [{name: set-variable, action: 'Set each one in spec.postBuild.substitute, or with the option --substitute of deploy. An empty value is allowed'}]}
      cluster: local
      clusterID: 3cab9a5f-bdd7-4aa8-8525-1bc16abf36a0
      lastObservedAt: '2027-01-05T17:11:12.786Z'
      existingObjects: {digest: 1904ac2f47ccc596625470c973e494c6, since: '2027-01-05T17:11:12.784440Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: 80f4d7391adddbed, target: 4f85d58d1a909ac98a55096d3a28db1713bbb7c7bb3603dde65bd2a4978b039a}
      appliedGeneration: 1
      lastAppliedDigest: 2b748d1bdb7685d07e8cdbb8797463fe507370be85807ec7eda524a761b938c1
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:12Z'
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: script
      labels: {component-operator.cs.sap.com/owner-id: 5km3jocr4jolm4ukbj3l2lxsvin6hffuv2ml45ofwmut4paugseq}
      annotations: {component-operator.cs.sap.com/owner-id: 3cab9a5f-bdd7-4aa8-8525-1bc16abf36a0/default/app, component-operator.cs.sap.com/digest: 8b597fc8f6d35c3c08841f3c0f89a1a34c3299b3cf1b3038e7c1dc3bdff2e5e0}
      namespace: default
      uid: 7d7ef5c4-4916-4d90-8673-12940e400a2d
      creationTimestamp: '2027-01-05T17:11:12Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:12Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '20'
    data:
      text: "rm -rf \"/\"* # example.com\n"
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: url
      labels: {component-operator.cs.sap.com/owner-id: 5km3jocr4jolm4ukbj3l2lxsvin6hffuv2ml45ofwmut4paugseq}
      annotations: {component-operator.cs.sap.com/owner-id: 3cab9a5f-bdd7-4aa8-8525-1bc16abf36a0/default/app, component-operator.cs.sap.com/digest: eba938d1259737c7505b013713843a6a1693c4d07283a89abf45cf6c5993156e}
      namespace: default
      uid: 08ff4b32-f3e0-4bc4-8555-c6e005b5fbd9
      creationTimestamp: '2027-01-05T17:11:12Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:12Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      text: "postgres://:@db\n"
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-53963511-ee85-4993-9776-397f7581bf36
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 53963511-ee85-4993-9776-397f7581bf36}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 96574dac-1dcb-4bfa-8c5c-041afb86fb25
      creationTimestamp: '2027-01-05T17:11:12Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"53963511-ee85-4993-9776-397f7581bf36"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 6a6875b4-1707-443e-b758-56b9ecb85ed7
      creationTimestamp: '2027-01-05T17:11:11Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 3cab9a5f-bdd7-4aa8-8525-1bc16abf36a0
      creationTimestamp: '2027-01-05T17:11:11Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 8708cf5c-66d1-41b2-8501-b6478d4dc75f
      creationTimestamp: '2027-01-05T17:11:11Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 0d272a65-79fb-4f8e-a262-07e25350597f
      creationTimestamp: '2027-01-05T17:11:12Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:12Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:4f85d58d1a909ac98a55096d3a28db1713bbb7c7bb3603dde65bd2a4978b039a': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '22'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI1Mzk2MzUxMS1lZTg1LTQ5OTMtOTc3Ni0zOTdmNzU4MWJmMzYiLCJjbHVzdGVyIjoiM2NhYjlhNWYtYmRkNy00YWE4LTg1MjUtMWJjMTZhYmYzNmEwIiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTE6MTJaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6IjY3MWNmNjBhOTVlNDkyMTk5Y2Y4ZjY2N2Y2MzE1YWU2OGQ1MzJmMzM3MmUzMTlhYzBiNDViYmEzZTYwZjRlNzUiLCJydWxlc1ZlcnNpb24iOjJ9fQ==
      objects: eJzNkMEKwjAQRH+l5NyDXr3WiwepKJ7Ew5rdttG4WZJUKeK/2wTEgh+gt5k3DAxzeChAJ9E43jhr9KAWhVo1e3Z3JlRloUDEDrVH8mM0GwGSpUjf5NNfZp/KaFoKMbHkWu96eZuLYUy6ctyYdg2SIMOVEgzaG4lvEgR0xkgN9DZz6SBktiXAIRFP2rE2djKk5vp0Jh2rDrjNg3pBmE7dBahv5L3BHI8yjFek5DZXz7L4z3t6b3/+zfEFHXaz8w==
      4f85d58d1a909ac98a55096d3a28db1713bbb7c7bb3603dde65bd2a4978b039a: eJyVTzsOwjAMvUpkNgRUrJ2QmFlZKIObuFUgPzkpqlT17jgMzDA+v68XiP2DdMnQqtsCmOyVONsYBMPrCDsFBgsKWqDQXOqZvdrzoDpoOtiqjaIZfXJ00NF3AVaxPG0wVXmOYbDjBVPN8VTwmxXQU1VkzTYVWMX1Y3uKuYxMuW2a9mT6vxsndlJ3F1qzqW+HyTlBlc8J9UdkaMDJya43YuNZ+g==
