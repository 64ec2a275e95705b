# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:42.678612+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: c15c9afe-9a0b-450c-b7f1-de8fe83a417b
      creationTimestamp: '2027-01-05T17:11:41Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:41Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:script.yaml': {}, 'f:url.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 20ba4223-ea73-4194-8aca-8837c7387156
      creationTimestamp: '2027-01-05T17:11:41Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:41Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:script.yaml': {}, 'f:url.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 4f7aa0c6-3619-44c7-9381-95271133c58c
      creationTimestamp: '2027-01-05T17:11:41Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:41Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:postBuild': {'f:substitute': {'f:DOMAIN': {}}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:41Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      inventory: [{group: '', version: v1, kind: ConfigMap, namespace: default, name: script, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 8b597fc8f6d35c3c08841f3c0f89a1a34c3299b3cf1b3038e7c1dc3bdff2e5e0, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:41.403143Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: url, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: eba938d1259737c7505b013713843a6a1693c4d07283a89abf45cf6c5993156e, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:41.403143Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:11:41Z', message: All objects are ready (2)}]
      cluster: local
      clusterID: 6763c4c7-eef4-4830-8f3f-8c9d3a3fe44d
      lastObservedAt: '2027-01-05T17:11:41.409Z'
      existingObjects: {digest: 4f74b25a96e50af38ae05817cad298ea, since: '2027-01-05T17:11:41.408744Z'}
      appliedGeneration: 1
      lastAppliedDigest: 2b748d1bdb7685d07e8cdbb8797463fe507370be85807ec7eda524a761b938c1
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:41Z'
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: script
      labels: {component-operator.cs.sap.com/owner-id: jv3jw2j3x3jrpx7j7joqkc6q5qyctejzinismwpvywgeoxton6da}
      annotations: {component-operator.cs.sap.com/owner-id: 6763c4c7-eef4-4830-8f3f-8c9d3a3fe44d/default/app, component-operator.cs.sap.com/digest: 8b597fc8f6d35c3c08841f3c0f89a1a34c3299b3cf1b3038e7c1dc3bdff2e5e0}
      namespace: default
      uid: ead36c05-e516-4635-9e92-6d6ce8d7f5b8
      creationTimestamp: '2027-01-05T17:11:41Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:41Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '19'
    data:
      text: "rm -rf \"/\"* # example.com\n"
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: url
      labels: {component-operator.cs.sap.com/owner-id: jv3jw2j3x3jrpx7j7joqkc6q5qyctejzinismwpvywgeoxton6da}
      annotations: {component-operator.cs.sap.com/owner-id: 6763c4c7-eef4-4830-8f3f-8c9d3a3fe44d/default/app, component-operator.cs.sap.com/digest: eba938d1259737c7505b013713843a6a1693c4d07283a89abf45cf6c5993156e}
      namespace: default
      uid: 975a48c6-f4df-4d2c-801f-fe87b96b9110
      creationTimestamp: '2027-01-05T17:11:41Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:41Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '20'
    data:
      text: "postgres://:@db\n"
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-4f7aa0c6-3619-44c7-9381-95271133c58c
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 4f7aa0c6-3619-44c7-9381-95271133c58c}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 98512d39-b370-4cac-b031-8b307e8b8f8c
      creationTimestamp: '2027-01-05T17:11:41Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:41Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"4f7aa0c6-3619-44c7-9381-95271133c58c"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: e9fdbb0a-5826-4a96-bd2d-cd8c7705e3a8
      creationTimestamp: '2027-01-05T17:11:40Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 6763c4c7-eef4-4830-8f3f-8c9d3a3fe44d
      creationTimestamp: '2027-01-05T17:11:40Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 83b48d94-e380-43f5-bf5c-53b49579af1e
      creationTimestamp: '2027-01-05T17:11:40Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
