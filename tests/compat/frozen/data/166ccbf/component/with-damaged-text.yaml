# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:13:01.756774+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: ddf48472-1aa4-4842-a1e8-c5c170a3ab56
      creationTimestamp: '2027-01-05T17:12:59Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:script.yaml': {}, 'f:url.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:observedGeneration': {}}}, subresource: status}]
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
      uid: 43da776e-36fa-4250-8550-297395bec564
      creationTimestamp: '2027-01-05T17:12:59Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:script.yaml': {}, 'f:url.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '18'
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
      uid: 807dffcd-6068-4721-b86f-f410f0c179cc
      creationTimestamp: '2027-01-05T17:12:59Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:postBuild': {'f:substitute': {'f:DOMAIN': {}}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:13:00Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:appliedGeneration': {}, 'f:cluster': {}, 'f:clusterID': {}, 'f:conditions': {}, 'f:inventory': {}, 'f:lastAppliedAt': {}, 'f:lastAppliedDigest': {}, 'f:lastAppliedRevision': {}, 'f:lastAttemptedDigest': {}, 'f:lastAttemptedRevision': {}, 'f:lastObservedAt': {}, 'f:lastProcessingDigest': {}, 'f:observedGeneration': {}, 'f:processingDigest': {}, 'f:revision': {}, 'f:sourceRef': {'f:artifact': {'f:digest': {}, 'f:revision': {}, 'f:url': {}}, 'f:digest': {}}, 'f:state': {}}}, subresource: status}]
      resourceVersion: '26'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
      postBuild: {substitute: {DOMAIN: example.com}}
    status:
      observedGeneration: 1
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, message: All objects are ready (2), lastTransitionTime: '2027-01-05T17:13:00Z'}]
      lastObservedAt: '2027-01-05T17:13:00.381Z'
      sourceRef: {artifact: {url: 'blueprint://default/app/2b748d1bdb7685d07e8cdbb8797463fe507370be85807ec7eda524a761b938c1', digest: 2b748d1bdb7685d07e8cdbb8797463fe507370be85807ec7eda524a761b938c1, revision: 'generation:1'}, digest: fa9157aa0a9a852485d457b53d32dfe5ac53a0e4da10020a72c95be8a93b8156}
      lastAttemptedDigest: 2b748d1bdb7685d07e8cdbb8797463fe507370be85807ec7eda524a761b938c1
      lastAttemptedRevision: generation:1
      processingDigest: d6841f9d7be1b8df89b76033cd43d4d2adc833789d5897d1d7432c166ce81cde
      revision: 1
      lastProcessingDigest: d6841f9d7be1b8df89b76033cd43d4d2adc833789d5897d1d7432c166ce81cde
      inventory: [{group: '', version: v1, kind: ConfigMap, namespace: default, name: script, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 8b597fc8f6d35c3c08841f3c0f89a1a34c3299b3cf1b3038e7c1dc3bdff2e5e0, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:13:00.374409Z'}, {group: '', version: v1, kind: ConfigMap, namespace: default, name: url, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: eba938d1259737c7505b013713843a6a1693c4d07283a89abf45cf6c5993156e, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:13:00.374409Z'}]
      cluster: local
      clusterID: cf11e150-e51d-4246-b27f-b12f17a19920
      appliedGeneration: 1
      lastAppliedDigest: 2b748d1bdb7685d07e8cdbb8797463fe507370be85807ec7eda524a761b938c1
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:13:00Z'
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: script
      labels: {component-operator.cs.sap.com/owner-id: 5idkuzushix2kr4sepf3lman55lx3m4orwrwaytkkeaa2z6bjj5q}
      annotations: {component-operator.cs.sap.com/owner-id: cf11e150-e51d-4246-b27f-b12f17a19920/default/app, component-operator.cs.sap.com/digest: 8b597fc8f6d35c3c08841f3c0f89a1a34c3299b3cf1b3038e7c1dc3bdff2e5e0}
      namespace: default
      uid: 5330be94-1424-4581-8c59-025e2deb5872
      creationTimestamp: '2027-01-05T17:13:00Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:13:00Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      text: "rm -rf \"/\"* # example.com\n"
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: url
      labels: {component-operator.cs.sap.com/owner-id: 5idkuzushix2kr4sepf3lman55lx3m4orwrwaytkkeaa2z6bjj5q}
      annotations: {component-operator.cs.sap.com/owner-id: cf11e150-e51d-4246-b27f-b12f17a19920/default/app, component-operator.cs.sap.com/digest: eba938d1259737c7505b013713843a6a1693c4d07283a89abf45cf6c5993156e}
      namespace: default
      uid: d85a696a-0887-4121-8fc1-3e3a1fc206d6
      creationTimestamp: '2027-01-05T17:13:00Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:13:00Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '22'
    data:
      text: "postgres://:@db\n"
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 75a70b6b-de84-4c3d-99c7-256de948a9a6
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
      uid: cf11e150-e51d-4246-b27f-b12f17a19920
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
      uid: a4418edb-79ab-451e-baf1-3c66323669e2
      creationTimestamp: '2027-01-05T17:12:58Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
