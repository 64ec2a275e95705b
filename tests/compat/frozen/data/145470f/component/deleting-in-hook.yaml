# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:27.658740+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: f8645187-e03d-4f26-8cfb-dba0101bf3d1
      creationTimestamp: '2027-01-05T17:11:23Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:23Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:23Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 636710af-a7a0-4ffb-a38c-356520dc1a0c
      creationTimestamp: '2027-01-05T17:11:23Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:23Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}, 'f:revision': {}}}}]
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
      uid: c8e3cccd-22b7-4b0e-981f-afb4bdf3e8db
      creationTimestamp: '2027-01-05T17:11:23Z'
      generation: 2
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:23Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:23Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '32'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      deletionTimestamp: '2027-01-05T17:11:23Z'
      deletionGracePeriodSeconds: 0
      labels: {component-operator.cs.sap.com/woken: 1799169083389-341713b2d4c6b5ee}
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
      release: {render: 7da451564db7e4c0, target: 4f833e90e2b3b0e211e166610ce90a060a06de4c147021095871263eae7ca6bd}
      operation: {type: Delete, revision: 1, digest: 44c9138e05d09b0b0b9f850e6e1faa0b2a37b05180136e5a0b5f9fc421c9d1e4, processingDigest: 22683cc32492e65fd687d7912eecdd316c6f6435c68771fcc88d1eeba5f15337, storedHooks: 9c6e65a30e385cdfe522e8ab6f73942da96f2ff9b68e70493a08fc119813f6d1, deleteHooksIn: [default], rulesVersion: 2, stage: PreHooks}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 421cce522bda3ff332e002e35ab9c92d3b54ad4f64b9cf345818529cbf105487, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:23.298647Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 16b335d8da7850b85f736093d0723e3d47db80f7538c7111425c549d52cdaa1d, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:11:23.378620Z', hook: {id: 2f9d5a317b219c94, event: pre-delete, operation: 1, manifest: 16b335d8da7850b8}}]
      state: Deleting
      conditions: [{type: Ready, status: Unknown, reason: DeletionProcessing, lastTransitionTime: '2027-01-05T17:11:23Z', message: 'The pre-delete hook Job default/hook has not finished: it is still running. To delete the Component without hooks, run `kubectl patch component.core.cs.sap.com/app -n default --type=merge -p ''{"spec":{"skipHooks":true}}''`'}]
      keyFingerprint: c8e3cccd-22b7-4b0e-981f-afb4bdf3e8db.6f0e9ae56ad4c72cc9d943030adba9d4
      cluster: local
      clusterID: 95101b77-417d-4c53-861b-7d8d672f672a
      lastObservedAt: '2027-01-05T17:11:23.381Z'
      existingObjects: {digest: f47460a0cb071967ebbaa4b977092e32, since: '2027-01-05T17:11:23.301119Z'}
      shortRevisions: {applied: 'generation:1'}
      appliedGeneration: 1
      lastAppliedDigest: 28837c59e82a7a91cd98eba55f623839c64b9a68285f5e5bf3dfead2e0d32a8d
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:23Z'
      beforeDeletion: eJxlkk1v2zAMhv9K4fM66NtSbkVzWE4Z1m2HFT1QEpV69SRDcjIEQf77JKdLOwy+iA/Fl+JLn7ohHjDOKR+71c3jqQOfpnlI8XMaB9dYtwnfYvod0XcfbjqYpvG4zR5zTZEKPI444//krX69xK3YDzssc2OCUedQMmY98BA4Z0gIQy7BGmeY51YK8CIoUePAhdRUS2acDZRIofumtstpPzWxFrwM0bfzA7qMcyMjlPmuvnZAf7f0ZIT1t4TeEvmV9itKV4x/ZEYr0f9o9yP8wnbN279RmcBdEAbYj4vq9AxlYV8Q/LGRjC5FN4zvJt7Grf2Jbr5/hrhbJi8zzPvScvf7nKvfDe4nD++NeiiwPWDOg19q6rHURbTMgXbnp4rShBnmCzy9Gv0ppZeyaeTx+tCnf80WzlCukUhPjCX1M0FLggppACCWAe8tkVQTyhXKSmQwwbUdGU9RLHPn5LCUIe7WV13GlObOcSYMQyWDV7r3vaEM0XnPqXKqLpBLV3lPg3NaVzm0IAOVnPcX9w7D65S0hfsRy/fr4Oxi3W5xfJ3iq5cpo1/Gbtg4VZsDJ8i1dD60vwo1WBV6bgTzYFRgIRirNPZEGA5EB0ep0ZQH5WmTnI/T0mITa7dx7M7nP6Js7AM=
      sinceReady: {source: 28837c59e82a7a91cd98eba55f623839c64b9a68285f5e5bf3dfead2e0d32a8d, ran: [Job default/hook]}
      details: {cause: 'The pre-delete hook Job default/hook has not finished: it is still running', advice: [{name: skip-hooks, action: 'To delete the Component without hooks, run', command: [kubectl, patch, component.core.cs.sap.com/app, -n, default, --type=merge, -p, '{"spec":{"skipHooks":true}}']}], objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-delete, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: 2f9d5a317b219c94, component-operator.cs.sap.com/owner-id: 95101b77-417d-4c53-861b-7d8d672f672a/default/app, component-operator.cs.sap.com/digest: 16b335d8da7850b85f736093d0723e3d47db80f7538c7111425c549d52cdaa1d}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: yynlaug6npirtlw7ftvfnvskqtg5a3iwyrgs6a4zwddequivoj2q}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: eadf7884-9635-47e5-9176-6f867b9bb7b8
      creationTimestamp: '2027-01-05T17:11:23Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:23Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '29'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:11:23Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-c8e3cccd-22b7-4b0e-981f-afb4bdf3e8db
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: c8e3cccd-22b7-4b0e-981f-afb4bdf3e8db}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: dc3c2112-f52b-455d-9066-a89065d5a2b4
      creationTimestamp: '2027-01-05T17:11:23Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"c8e3cccd-22b7-4b0e-981f-afb4bdf3e8db"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 3becc953-25bf-45b1-a1dd-b95f68192f1a
      creationTimestamp: '2027-01-05T17:11:22Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 95101b77-417d-4c53-861b-7d8d672f672a
      creationTimestamp: '2027-01-05T17:11:22Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 190bd913-5a32-4327-93b5-940e813ec475
      creationTimestamp: '2027-01-05T17:11:22Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: e80a2951-102b-4835-86a3-2243a560e300
      creationTimestamp: '2027-01-05T17:11:23Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:23Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: vECuYfPkNZtUSmVr6lxoB8D994yrB5U2Ey+QY+i0jN0=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 2b23bf4e-8c9e-401a-95c5-8b1082ba91a0
      creationTimestamp: '2027-01-05T17:11:23Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:23Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:4f833e90e2b3b0e211e166610ce90a060a06de4c147021095871263eae7ca6bd': {}, 'f:9c6e65a30e385cdfe522e8ab6f73942da96f2ff9b68e70493a08fc119813f6d1': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '23'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJjOGUzY2NjZC0yMmI3LTRiMGUtOTgxZi1hZmI0YmRmM2U4ZGIiLCJjbHVzdGVyIjoiOTUxMDFiNzctNDE3ZC00YzUzLTg2MWItN2Q4ZDY3MmY2NzJhIiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTE6MjNaIiwiZmluZ2VycHJpbnQiOiJjOGUzY2NjZC0yMmI3LTRiMGUtOTgxZi1hZmI0YmRmM2U4ZGIuNmYwZTlhZTU2YWQ0YzcyY2M5ZDk0MzAzMGFkYmE5ZDQiLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiNDRjOTEzOGUwNWQwOWIwYjBiOWY4NTBlNmUxZmFhMGIyYTM3YjA1MTgwMTM2ZTVhMGI1ZjlmYzQyMWM5ZDFlNCIsInJ1bGVzVmVyc2lvbiI6Mn19
      values: eJw1T7uOAjEM/BWUGh12Xs7S3Q/QUC4pktgWSHvHaVlEgfj32whReOx5aCQ/TSvTdDP7zdMAW+dsDVKFWbh84SqPZi6//D39ncvh/mO2G+OhaY1AiapPQdE5TBKIIlqLcRDEpoQ+RIrU4oCekrNYY2NX1YP2juA19K2hiBdqSQeFIXZvHM1R2ixL9/tw7bjjspTd4zpzZ6c7AOAnYXJ+X1qmm+TXSh7zZZH+1ghrZc6vf+DiPi4=
      sealed-values: YaiuPT+o0Bz5vyDtSuz+vHLwAU7K5rRZOh41vM0c20FX8UnarW2cyLOFDl3bPba9HjTGWPZV1v1uPK2AuJ1fofGZ/jYM/PrayhzqRA/s9bpLkdPNdovdH0dtbE2DbbtuX5ryuF48Rh7a0yYr4iIJeof9YldMxifBZnZHaXp40fjdCEc2SnKFL/czyNlkMVMZbMZmHVwsa+w3dC4cTlGdSNN6kaIk4XuIT/fziEi6mMRk1NBo20MtlfYis+pdUo+cGhTcUX6O
      9c6e65a30e385cdfe522e8ab6f73942da96f2ff9b68e70493a08fc119813f6d1: eJw9T7FuQjEM/BWUufDUlU/ogDp1QQx+ycFLSeIoMQiE+Pc6RjRT7nx3Pu8fjmr8QeuRi9uu3Ezil+n66T5W7hxLGNwXzwNmCAUSUkpdpbCQqKsbXpDypi/TwnwentqwDkgQDGuP+ZJIEKYGCvc1HQVtyAqu+nmqpFDGYCxAcaIZybLf017JmyTgSJckZusV3goIch0rDPyznotQLHqfwv3DxUwny8CNVI8Nt9P0y/PWDn53yGpxz4MyDV2oyTen6O9jtHsV1nf4A0JHZt4=
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      4f833e90e2b3b0e211e166610ce90a060a06de4c147021095871263eae7ca6bd: eJw1jbEOwjAMRH+l8swAA1JhRIxsIBgQg5sY5EKT4hgYovw7cRHb3T3fOUPsenKaYN2cM+DIR5LEMVQP7wXMGrhz8Ob25ITUkoEUPSrWNEPAgQz7DkplSYXDbfunnyhTud0tn6tDP9+cuIVSLvXSiZ++mraRNKL7LdEVXw+F8gUOzjCq
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: yynlaug6npirtlw7ftvfnvskqtg5a3iwyrgs6a4zwddequivoj2q}
      annotations: {component-operator.cs.sap.com/owner-id: 95101b77-417d-4c53-861b-7d8d672f672a/default/app, component-operator.cs.sap.com/digest: 421cce522bda3ff332e002e35ab9c92d3b54ad4f64b9cf345818529cbf105487}
      namespace: default
      uid: 3f8d424b-3cfe-4f34-89ae-a41b36920477
      creationTimestamp: '2027-01-05T17:11:23Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:23Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '22'
    data:
      word: OEw1cTlUajBCV2k4
    type: Opaque
