# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:31.391439+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 657018ac-a76e-46b0-a579-a116693a381b
      creationTimestamp: '2027-01-05T17:12:26Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:26Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:26Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: f8046c24-f760-4850-a712-98f8044964ed
      creationTimestamp: '2027-01-05T17:12:26Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:26Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 8c85fb1f-1edc-4ded-9b8b-4bba7468dd3b
      creationTimestamp: '2027-01-05T17:12:26Z'
      generation: 2
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:26Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:27Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '33'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      deletionTimestamp: '2027-01-05T17:12:26Z'
      deletionGracePeriodSeconds: 0
      labels: {component-operator.cs.sap.com/woken: 1799169147068-e1b3fa2b572a82d4}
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
      operation: {type: Delete, revision: 1, digest: 44c9138e05d09b0b0b9f850e6e1faa0b2a37b05180136e5a0b5f9fc421c9d1e4, processingDigest: 22683cc32492e65fd687d7912eecdd316c6f6435c68771fcc88d1eeba5f15337, storedHooks: 9c6e65a30e385cdfe522e8ab6f73942da96f2ff9b68e70493a08fc119813f6d1, deleteHooksIn: [default], rulesVersion: 1, stage: PreHooks}
      state: Deleting
      conditions: [{type: Ready, status: Unknown, reason: DeletionProcessing, message: 'The pre-delete hook Job default/hook has not finished: condition Complete is not True. To delete the Component without its hooks, set spec.skipHooks to true', lastTransitionTime: '2027-01-05T17:12:27Z'}]
      keyFingerprint: 8c85fb1f-1edc-4ded-9b8b-4bba7468dd3b.0412b656f231cec7801708f20a74ea68
      cluster: local
      clusterID: cc67082f-62ce-474c-97a2-5c752a12e941
      lastObservedAt: '2027-01-05T17:12:27.080Z'
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 8b83aba7a675fff4816031c3c431d19873fbe126c9e2f7ad7feb682a83aacc9e, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:26.933273Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 16b335d8da7850b85f736093d0723e3d47db80f7538c7111425c549d52cdaa1d, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:12:27.057241Z', hook: {id: 0c8923670a22a73e, event: pre-delete, operation: 1, manifest: 16b335d8da7850b8}}]
      existingObjects: {digest: 4f87ea7d40e69999b3c0f9039e1ceeb9, since: '2027-01-05T17:12:26.935837Z'}
      appliedGeneration: 1
      lastAppliedDigest: 28837c59e82a7a91cd98eba55f623839c64b9a68285f5e5bf3dfead2e0d32a8d
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:12:26Z'
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-delete, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: 0c8923670a22a73e, component-operator.cs.sap.com/owner-id: cc67082f-62ce-474c-97a2-5c752a12e941/default/app, component-operator.cs.sap.com/digest: 16b335d8da7850b85f736093d0723e3d47db80f7538c7111425c549d52cdaa1d}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: 6ierokh6trlkvuix3meljqab5355guhpio7n75oiu6hbqoiypyja}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: bfa5e190-1856-4a0f-8825-881bf940f355
      creationTimestamp: '2027-01-05T17:12:27Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:12:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:12:27Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '30'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:12:27Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-8c85fb1f-1edc-4ded-9b8b-4bba7468dd3b
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 8c85fb1f-1edc-4ded-9b8b-4bba7468dd3b}]
      uid: 540ec6db-b527-4dcf-b9b5-02132f84e823
      creationTimestamp: '2027-01-05T17:12:26Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"8c85fb1f-1edc-4ded-9b8b-4bba7468dd3b"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 382ac51f-b717-492d-ad5e-026eebc522b9
      creationTimestamp: '2027-01-05T17:12:25Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: cc67082f-62ce-474c-97a2-5c752a12e941
      creationTimestamp: '2027-01-05T17:12:25Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 4f596efe-ed2b-4904-b6cd-27cfba9c4b8e
      creationTimestamp: '2027-01-05T17:12:25Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:25Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: dde9d8ab-357b-44c2-8e3d-fe3a76aeacc7
      creationTimestamp: '2027-01-05T17:12:26Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:26Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: ewzmx/lP3OGwjZ6Uy/22G+rXIhV1Lur36TiU/PMyQP4=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-hooks-8c85fb1f-1edc-4ded-9b8b-4bba7468dd3b
      namespace: default
      uid: 9a8610ea-ec24-436b-863f-efcf872761f9
      creationTimestamp: '2027-01-05T17:12:26Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:27Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:9c6e65a30e385cdfe522e8ab6f73942da96f2ff9b68e70493a08fc119813f6d1': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"8c85fb1f-1edc-4ded-9b8b-4bba7468dd3b"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '27'
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 8c85fb1f-1edc-4ded-9b8b-4bba7468dd3b}]
    type: component-operator.cs.sap.com/hooks
    data:
      9c6e65a30e385cdfe522e8ab6f73942da96f2ff9b68e70493a08fc119813f6d1: eJw9T7FuQjEM/BWUufDUlU/ogDp1QQx+ycFLSeIoMQiE+Pc6RjRT7nx3Pu8fjmr8QeuRi9uu3Ezil+n66T5W7hxLGNwXzwNmCAUSUkpdpbCQqKsbXpDypi/TwnwentqwDkgQDGuP+ZJIEKYGCvc1HQVtyAqu+nmqpFDGYCxAcaIZybLf017JmyTgSJckZusV3goIch0rDPyznotQLHqfwv3DxUwny8CNVI8Nt9P0y/PWDn53yGpxz4MyDV2oyTen6O9jtHsV1nf4A0JHZt4=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 6ierokh6trlkvuix3meljqab5355guhpio7n75oiu6hbqoiypyja}
      annotations: {component-operator.cs.sap.com/owner-id: cc67082f-62ce-474c-97a2-5c752a12e941/default/app, component-operator.cs.sap.com/digest: 8b83aba7a675fff4816031c3c431d19873fbe126c9e2f7ad7feb682a83aacc9e}
      namespace: default
      uid: 348028fb-d503-4a63-885e-98f9a319a094
      creationTimestamp: '2027-01-05T17:12:26Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:26Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '23'
    data:
      word: RE40ZG02N0hmT2FL
    type: Opaque
