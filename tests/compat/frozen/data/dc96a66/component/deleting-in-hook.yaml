# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:55.251467+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: faa79374-c3dc-4259-b845-9deecd83352b
      creationTimestamp: '2027-01-05T17:12:50Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:50Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '15'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-delete\n    simulated/ready-after: never\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
    status:
      observedGeneration: 1
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--28837c59e82a7a91cd98eba55f623839c64b9a68285f5e5bf3dfead2e0d32a8d
      uid: 649c3056-1fb3-4b99-bdfb-73cb8f5a2094
      creationTimestamp: '2027-01-05T17:12:50Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: 28837c59e82a7a91cd98eba55f623839c64b9a68285f5e5bf3dfead2e0d32a8d
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-delete\n    simulated/ready-after: never\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: ec764a0e-f0e9-4977-a44e-c0ae8bf7fec6
      creationTimestamp: '2027-01-05T17:12:50Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:50Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      deletionTimestamp: '2027-01-05T17:12:50Z'
      deletionGracePeriodSeconds: 0
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 2
      sourceRef: {artifact: {url: 'blueprint://default/app/28837c59e82a7a91cd98eba55f623839c64b9a68285f5e5bf3dfead2e0d32a8d', digest: 28837c59e82a7a91cd98eba55f623839c64b9a68285f5e5bf3dfead2e0d32a8d, revision: 'generation:1'}, digest: d0af2145778fc1dd0e77547fb18e9c599ea58dbbfaf61a52b9395b2eda7fcb2a}
      lastAttemptedDigest: 28837c59e82a7a91cd98eba55f623839c64b9a68285f5e5bf3dfead2e0d32a8d
      lastAttemptedRevision: generation:1
      processingDigest: 22683cc32492e65fd687d7912eecdd316c6f6435c68771fcc88d1eeba5f15337
      revision: 1
      lastProcessingDigest: 22683cc32492e65fd687d7912eecdd316c6f6435c68771fcc88d1eeba5f15337
      operation: {type: Delete, revision: 1, digest: 44c9138e05d09b0b0b9f850e6e1faa0b2a37b05180136e5a0b5f9fc421c9d1e4, processingDigest: 22683cc32492e65fd687d7912eecdd316c6f6435c68771fcc88d1eeba5f15337, storedHooks: 9c6e65a30e385cdfe522e8ab6f73942da96f2ff9b68e70493a08fc119813f6d1, deleteHooksIn: [default], stage: PreHooks}
      state: Deleting
      conditions: [{type: Ready, status: Unknown, reason: DeletionProcessing, message: 'The pre-delete hook Job default/hook has not finished: condition Complete is not True. To delete the Component without its hooks, set spec.skipHooks to true', lastTransitionTime: '2027-01-05T17:12:50Z'}]
      keyFingerprint: ec764a0e-f0e9-4977-a44e-c0ae8bf7fec6.fabd9fb69b46cf92a52691f3721bcd55
      cluster: local
      clusterID: f992a372-c900-4e26-afb9-216f944d858d
      lastObservedAt: '2027-01-05T17:12:50.797Z'
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f7747e44541da78ee387f8e019b0ae39f57b77388fe4539c8335ab5aac2d3ed0, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:50.631229Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 16b335d8da7850b85f736093d0723e3d47db80f7538c7111425c549d52cdaa1d, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:12:50.777024Z', hook: {id: a0af5b3aa92f6e50, event: pre-delete, operation: 1, manifest: 16b335d8da7850b8}}]
      appliedGeneration: 1
      lastAppliedDigest: 28837c59e82a7a91cd98eba55f623839c64b9a68285f5e5bf3dfead2e0d32a8d
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:12:50Z'
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-delete, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: a0af5b3aa92f6e50, component-operator.cs.sap.com/owner-id: f992a372-c900-4e26-afb9-216f944d858d/default/app, component-operator.cs.sap.com/digest: 16b335d8da7850b85f736093d0723e3d47db80f7538c7111425c549d52cdaa1d}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: fryv4bjzwhn3ivmfwjewakvdmcsrmbxydjmkpasirx5q6s6krnbq}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: e27ee459-fccc-4823-bc9d-8ff7b5f20af6
      creationTimestamp: '2027-01-05T17:12:50Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:12:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:12:50Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '29'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:12:50Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-ec764a0e-f0e9-4977-a44e-c0ae8bf7fec6
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ec764a0e-f0e9-4977-a44e-c0ae8bf7fec6}]
      uid: 2e43909b-796f-43cc-ac29-4d979c825034
      creationTimestamp: '2027-01-05T17:12:50Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"ec764a0e-f0e9-4977-a44e-c0ae8bf7fec6"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: ae17bab8-23f5-4a13-a200-beebabd0f38d
      creationTimestamp: '2027-01-05T17:12:49Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: f992a372-c900-4e26-afb9-216f944d858d
      creationTimestamp: '2027-01-05T17:12:49Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: a821aee3-9fb9-44d0-947e-0dd502c8b531
      creationTimestamp: '2027-01-05T17:12:49Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: cb791c39-5880-497e-b2cd-57f2ee28b0f9
      creationTimestamp: '2027-01-05T17:12:50Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:50Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: 0aP+jNuYqsNrUl35lufCKI/ptkxS8rWimrZi/gK85po=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-hooks-ec764a0e-f0e9-4977-a44e-c0ae8bf7fec6
      namespace: default
      uid: 5ffd31c0-e9cd-4797-8954-d527dd14175b
      creationTimestamp: '2027-01-05T17:12:50Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:50Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:9c6e65a30e385cdfe522e8ab6f73942da96f2ff9b68e70493a08fc119813f6d1': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"ec764a0e-f0e9-4977-a44e-c0ae8bf7fec6"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '26'
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ec764a0e-f0e9-4977-a44e-c0ae8bf7fec6}]
    type: component-operator.cs.sap.com/hooks
    data:
      9c6e65a30e385cdfe522e8ab6f73942da96f2ff9b68e70493a08fc119813f6d1: eJw9T7FuQjEM/BWUufDUlU/ogDp1QQx+ycFLSeIoMQiE+Pc6RjRT7nx3Pu8fjmr8QeuRi9uu3Ezil+n66T5W7hxLGNwXzwNmCAUSUkpdpbCQqKsbXpDypi/TwnwentqwDkgQDGuP+ZJIEKYGCvc1HQVtyAqu+nmqpFDGYCxAcaIZybLf017JmyTgSJckZusV3goIch0rDPyznotQLHqfwv3DxUwny8CNVI8Nt9P0y/PWDn53yGpxz4MyDV2oyTen6O9jtHsV1nf4A0JHZt4=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: fryv4bjzwhn3ivmfwjewakvdmcsrmbxydjmkpasirx5q6s6krnbq}
      annotations: {component-operator.cs.sap.com/owner-id: f992a372-c900-4e26-afb9-216f944d858d/default/app, component-operator.cs.sap.com/digest: f7747e44541da78ee387f8e019b0ae39f57b77388fe4539c8335ab5aac2d3ed0}
      namespace: default
      uid: 0fcb8880-0715-4aa5-bd60-63b8ba6c7f55
      creationTimestamp: '2027-01-05T17:12:50Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:50Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '22'
    data:
      word: cThXU240d2R0bGRh
    type: Opaque
