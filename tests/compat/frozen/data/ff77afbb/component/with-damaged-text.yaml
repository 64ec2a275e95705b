# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:11.806690+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: b4772a61-6fa4-4a22-ad67-2b9a0f0e6d73
      creationTimestamp: '2027-01-05T17:10:08Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:script.yaml': {}, 'f:url.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: ebf15734-c6b5-4fc9-a42e-804dc888e254
      creationTimestamp: '2027-01-05T17:10:08Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:script.yaml': {}, 'f:url.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 917d15f4-830b-4f7e-ac3a-dd179f234ab5
      creationTimestamp: '2027-01-05T17:10:08Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:postBuild': {'f:substitute': {'f:DOMAIN': {}}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      operation: {type: Install, stage: Done, revision: 1, digest: 671cf60a95e492199cf8f667f6315ae68d532f3372e319ac0b45bba3e60f4e75, result: {values: 01e27da957dfd6d1, objects: 3c8ae77ed5f940b3, hooks: 33ea8a78f520f455}, processingDigest: d6841f9d7be1b8df89b76033cd43d4d2adc833789d5897d1d7432c166ce81cde, rulesVersion: 4}
      inventory: [{group: '', version: v1, kind: ConfigMap, namespace: default, name: script, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 8b597fc8f6d35c3c08841f3c0f89a1a34c3299b3cf1b3038e7c1dc3bdff2e5e0, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:10.365048Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: url, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: eba938d1259737c7505b013713843a6a1693c4d07283a89abf45cf6c5993156e, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:10.365048Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:10:10Z', message: 'All objects are ready (2). A template printed a missing value in url.yaml:6 (spec.skipTemplates turns templates off). These variables are not set, and became an empty text: CACHE_DIR. If no file is meant as a template, set spec.skipTemplates to true. Otherwise set the missing value, add | default "" to it, or write {{"{{"}} for a literal {{. If your own templates only seem meant for another program, add an empty .component-config.yaml to the folder. For other options, run `kubectl component why app -n default`'}]
      details: {cause: 'All objects are ready (2). A template printed a missing value in url.yaml:6 (spec.skipTemplates turns templates off). These variables are not set, and became an empty text: CACHE_DIR', advice: [{name: keep-braces, action: 'If no file is meant as a template, set spec.skipTemplates to true. Otherwise set the missing value, add | default "" to it, or write {{"{{"}} for a literal {{. If your own templates only seem meant for another program, add an empty .component-config.yaml to the folder'}, {name: set-variable, action: 'Set each one in spec.postBuild.substitute, or with the option --substitute of deploy. An empty value is allowed'}]}
      cluster: local
      clusterID: c4f64671-c862-47e4-8b4e-3376c6bda688
      lastObservedAt: '2027-01-05T17:10:10.406Z'
      existingObjects: {digest: c7a34e6dab72da7d517ec9fb4ff8173d, since: '2027-01-05T17:10:10.386066Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: 80f4d7391adddbed, target: 4f85d58d1a909ac98a55096d3a28db1713bbb7c7bb3603dde65bd2a4978b039a}
      appliedGeneration: 1
      lastAppliedDigest: 2b748d1bdb7685d07e8cdbb8797463fe507370be85807ec7eda524a761b938c1
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:10:10Z'
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: script
      labels: {component-operator.cs.sap.com/owner-id: ocrroxlszhv4ty63pgdyva5ioxgv7v32ixokexb7w6r4rkrf26aa}
      annotations: {component-operator.cs.sap.com/owner-id: c4f64671-c862-47e4-8b4e-3376c6bda688/default/app, component-operator.cs.sap.com/digest: 8b597fc8f6d35c3c08841f3c0f89a1a34c3299b3cf1b3038e7c1dc3bdff2e5e0}
      namespace: default
      uid: 2754cf76-e60f-4d83-8d57-46473b72a97f
      creationTimestamp: '2027-01-05T17:10:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '20'
    data:
      text: "rm -rf \"/\"* # example.com\n"
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: url
      labels: {component-operator.cs.sap.com/owner-id: ocrroxlszhv4ty63pgdyva5ioxgv7v32ixokexb7w6r4rkrf26aa}
      annotations: {component-operator.cs.sap.com/owner-id: c4f64671-c862-47e4-8b4e-3376c6bda688/default/app, component-operator.cs.sap.com/digest: eba938d1259737c7505b013713843a6a1693c4d07283a89abf45cf6c5993156e}
      namespace: default
      uid: 4f69c58a-a41b-4feb-8f05-0b3d34355551
      creationTimestamp: '2027-01-05T17:10:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      text: "postgres://:@db\n"
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-917d15f4-830b-4f7e-ac3a-dd179f234ab5
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 917d15f4-830b-4f7e-ac3a-dd179f234ab5}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: e00a4d91-98ae-4f6a-9d63-b825d22dcee3
      creationTimestamp: '2027-01-05T17:10:08Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"917d15f4-830b-4f7e-ac3a-dd179f234ab5"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: a9257096-26a6-4fcb-bc5a-f11f1aa1e04f
      creationTimestamp: '2027-01-05T17:10:00Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: c4f64671-c862-47e4-8b4e-3376c6bda688
      creationTimestamp: '2027-01-05T17:10:00Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 1314c94c-92f1-4748-b268-c54b07198ac4
      creationTimestamp: '2027-01-05T17:10:00Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: ed53fd53-795d-4d4a-989c-85004a6a3022
      creationTimestamp: '2027-01-05T17:10:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:4f85d58d1a909ac98a55096d3a28db1713bbb7c7bb3603dde65bd2a4978b039a': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '22'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI5MTdkMTVmNC04MzBiLTRmN2UtYWMzYS1kZDE3OWYyMzRhYjUiLCJjbHVzdGVyIjoiYzRmNjQ2NzEtYzg2Mi00N2U0LThiNGUtMzM3NmM2YmRhNjg4IiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTA6MDhaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6IjY3MWNmNjBhOTVlNDkyMTk5Y2Y4ZjY2N2Y2MzE1YWU2OGQ1MzJmMzM3MmUzMTlhYzBiNDViYmEzZTYwZjRlNzUiLCJydWxlc1ZlcnNpb24iOjR9LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZX0=
      objects: eJzNkMEKwjAQRH+l5NyDXr3WiwepKJ7Ew5rdttG4WZJUKeK/2wTEgh+gt5k3DAxzeChAJ9E43jhr9KAWhVo1e3Z3JlRloUDEDrVH8mM0GwGSpUjf5NNfZp/KaFoKMbHkWu96eZuLYUy6ctyYdg2SIMOVEgzaG4lvEgR0xkgN9DZz6SBktiXAIRFP2rE2djKk5vp0Jh2rDrjNg3pBmE7dBahv5L3BHI8yjFek5DZXz7L4z3t6b3/+zfEFHXaz8w==
      4f85d58d1a909ac98a55096d3a28db1713bbb7c7bb3603dde65bd2a4978b039a: eJyVTzsOwjAMvUpkNgRUrJ2QmFlZKIObuFUgPzkpqlT17jgMzDA+v68XiP2DdMnQqtsCmOyVONsYBMPrCDsFBgsKWqDQXOqZvdrzoDpoOtiqjaIZfXJ00NF3AVaxPG0wVXmOYbDjBVPN8VTwmxXQU1VkzTYVWMX1Y3uKuYxMuW2a9mT6vxsndlJ3F1qzqW+HyTlBlc8J9UdkaMDJya43YuNZ+g==
