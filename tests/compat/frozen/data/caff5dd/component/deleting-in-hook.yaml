# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:56.515089+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 478b9a3d-17a4-42be-8159-73b694dc04da
      creationTimestamp: '2027-01-05T17:11:51Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:51Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:51Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 5d0aedaf-654c-4f3d-b6c2-abfb7f478b21
      creationTimestamp: '2027-01-05T17:11:51Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:51Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 24cf2f65-fc1a-46c5-9a3c-a8dfcf56f802
      creationTimestamp: '2027-01-05T17:11:51Z'
      generation: 2
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:51Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:52Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '33'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      deletionTimestamp: '2027-01-05T17:11:52Z'
      deletionGracePeriodSeconds: 0
      labels: {component-operator.cs.sap.com/woken: 1799169112179-8ed4afede13fa264}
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
      conditions: [{type: Ready, status: Unknown, reason: DeletionProcessing, lastTransitionTime: '2027-01-05T17:11:52Z', message: 'The pre-delete hook Job default/hook has not finished: condition Complete is not True. To delete the Component without hooks, run `kubectl patch component.core.cs.sap.com/app -n default --type=merge -p ''{"spec":{"skipHooks":true}}''`'}]
      keyFingerprint: 24cf2f65-fc1a-46c5-9a3c-a8dfcf56f802.550a648bd73980320e2e56169bffa3d2
      cluster: local
      clusterID: 4872d362-f116-488b-aa0f-623a235bf3e3
      lastObservedAt: '2027-01-05T17:11:52.176Z'
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: bc2f98192ce8efa98cb3d9062047fa14fc3db3b16f4e6739140ab9081d502953, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:52.023971Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 16b335d8da7850b85f736093d0723e3d47db80f7538c7111425c549d52cdaa1d, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:11:52.172560Z', hook: {id: adfe14d587331adf, event: pre-delete, operation: 1, manifest: 16b335d8da7850b8}}]
      existingObjects: {digest: 8805b450d053c2f3aab62ad7a2f4d776, since: '2027-01-05T17:11:52.026793Z'}
      appliedGeneration: 1
      lastAppliedDigest: 28837c59e82a7a91cd98eba55f623839c64b9a68285f5e5bf3dfead2e0d32a8d
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:52Z'
      beforeDeletion: eJxlkk1v2zAMhv9K4fM6iPqylFvRHJZThnXbYUUP+qBSr55kSE6GIMh/n+R0aYfBF/Gh+JJ8rVM3xAPGOeVjt7p5PHXGp2keUvycxsE11m3Ct5h+R/Tdh5vOTNN43GaPuaZIBR5HnPF/8la/XuJW7Icdlrkx62jQCjR1qDAYrZxlXhNJCe+DAR4c85ZZkIGj7JkGTozVRIEXhGrBmtoup/3UxFrwMkTfzg/oMs6NjKbMd3XaAf3d0pMS2t8SuCXiK/QrgJWgHwlluocf7X40v7Bd8/ZvVCbjLqiOuB8X1enZlIV9QeOPjWR0KbphfLfxNm7tT3Tz/bOJu2XzMpt5X1rufp9z9bvB/eTNe6MeitkeMOfBLzX1WOqPaJkDdOenitKE2cwXeHo1+lNKL2XTyON10Kd/zObcaWAKifBEW1I/HZQgKBGCMcRSw3pLBCgCTKKoRAQdHKfgtAfky945OSxliLv1VZdSqZhzjHJNUYrgpep9r4EiOu8ZSCeD5Ey4ynsIzilV5dAaEUAw1l/cOwyvW0IL9yOW79fF4WLdbnF8neKrlymjX9ZuWDtZmxtGkCnhfEBBKSpjZajvhlNvtAw0BG2lwp5wzQxRwQHU58eC9NAk5+O0tNjE2m0cu/P5D0SF69Y=
      details: {cause: 'The pre-delete hook Job default/hook has not finished: condition Complete is not True', advice: [{name: skip-hooks, action: 'To delete the Component without hooks, run', command: [kubectl, patch, component.core.cs.sap.com/app, -n, default, --type=merge, -p, '{"spec":{"skipHooks":true}}']}], objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-delete, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: adfe14d587331adf, component-operator.cs.sap.com/owner-id: 4872d362-f116-488b-aa0f-623a235bf3e3/default/app, component-operator.cs.sap.com/digest: 16b335d8da7850b85f736093d0723e3d47db80f7538c7111425c549d52cdaa1d}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: jlmbsnde47efz2huhpjv7j2uvesiszllrwejmnjwkn5e4ozl6s6q}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: 8ceff63a-64cd-48f2-9ead-a8c43795a4b3
      creationTimestamp: '2027-01-05T17:11:52Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:52Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '30'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:11:52Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-24cf2f65-fc1a-46c5-9a3c-a8dfcf56f802
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 24cf2f65-fc1a-46c5-9a3c-a8dfcf56f802}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 061d923a-5151-4e30-8351-bf291cdedfd7
      creationTimestamp: '2027-01-05T17:11:51Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"24cf2f65-fc1a-46c5-9a3c-a8dfcf56f802"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 636e394f-da8b-4abe-b59f-bcf5e11960d8
      creationTimestamp: '2027-01-05T17:11:50Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 4872d362-f116-488b-aa0f-623a235bf3e3
      creationTimestamp: '2027-01-05T17:11:50Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: cfa03f93-c830-4480-9544-16dc03ccd204
      creationTimestamp: '2027-01-05T17:11:50Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 0d4baf0e-0067-4dc2-8e7e-6bfae078bccb
      creationTimestamp: '2027-01-05T17:11:51Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:51Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: PK1C4Yj4lMW2TQt17bBXLaoj/bEeQMgCZX4ytW/GQig=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-hooks-24cf2f65-fc1a-46c5-9a3c-a8dfcf56f802
      namespace: default
      uid: ab67f8ad-caff-4396-a0ba-0b6919e0aa16
      creationTimestamp: '2027-01-05T17:11:51Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:52Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:9c6e65a30e385cdfe522e8ab6f73942da96f2ff9b68e70493a08fc119813f6d1': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"24cf2f65-fc1a-46c5-9a3c-a8dfcf56f802"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '27'
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 24cf2f65-fc1a-46c5-9a3c-a8dfcf56f802}]
    type: component-operator.cs.sap.com/hooks
    data:
      9c6e65a30e385cdfe522e8ab6f73942da96f2ff9b68e70493a08fc119813f6d1: eJw9T7FuQjEM/BWUufDUlU/ogDp1QQx+ycFLSeIoMQiE+Pc6RjRT7nx3Pu8fjmr8QeuRi9uu3Ezil+n66T5W7hxLGNwXzwNmCAUSUkpdpbCQqKsbXpDypi/TwnwentqwDkgQDGuP+ZJIEKYGCvc1HQVtyAqu+nmqpFDGYCxAcaIZybLf017JmyTgSJckZusV3goIch0rDPyznotQLHqfwv3DxUwny8CNVI8Nt9P0y/PWDn53yGpxz4MyDV2oyTen6O9jtHsV1nf4A0JHZt4=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: jlmbsnde47efz2huhpjv7j2uvesiszllrwejmnjwkn5e4ozl6s6q}
      annotations: {component-operator.cs.sap.com/owner-id: 4872d362-f116-488b-aa0f-623a235bf3e3/default/app, component-operator.cs.sap.com/digest: bc2f98192ce8efa98cb3d9062047fa14fc3db3b16f4e6739140ab9081d502953}
      namespace: default
      uid: e9a17d6a-caee-4a74-9f98-4dd384ed6349
      creationTimestamp: '2027-01-05T17:11:52Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:52Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '23'
    data:
      word: YWFxenJYTmswM0FM
    type: Opaque
