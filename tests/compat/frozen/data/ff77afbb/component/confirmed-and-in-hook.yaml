# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:36.481014+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 0d11915d-f132-4781-bba3-aa46b7666197
      creationTimestamp: '2027-01-05T17:10:30Z'
      generation: 2
      resourceVersion: '27'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:31Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 30 | quote }}\n  old: {{ randAlphaNum 12 | quote }}\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-upgrade\n    simulated/ready-after: never\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
    status:
      observedGeneration: 2
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      uid: b50fd411-16c5-4477-8406-b9fb4cd4b1ed
      creationTimestamp: '2027-01-05T17:10:30Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: 755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  old: {{ randAlphaNum 12 | quote }}\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5
      uid: d760a752-06bf-48bf-b117-dae681f7f3f0
      creationTimestamp: '2027-01-05T17:10:31Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '28'
    spec:
      blueprint: app
      digest: 9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5
      revision: generation:2
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 30 | quote }}\n  old: {{ randAlphaNum 12 | quote }}\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-upgrade\n    simulated/ready-after: never\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: f0ca8baa-d018-4be8-96a9-3961a9f31365
      creationTimestamp: '2027-01-05T17:10:30Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:31Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/confirm': {}}}}}]
      resourceVersion: '40'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169031798-bbe4b49e9a0207b4}
      annotations: {component-operator.cs.sap.com/confirm: 'new-passwords:5400c357286b'}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5', digest: 9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5, revision: 'generation:2'}, digest: bbcc9b848464354a2cab00fbac33f6925e34368c3309e20c8db1bfecb555bac1}
      lastAttemptedDigest: 9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5
      lastAttemptedRevision: generation:2
      processingDigest: 139d5ff8e4d5785a7adba70d95b59ebe0b4d9fb021c504d49e84ac320ac0fda5
      revision: 3
      lastProcessingDigest: 139d5ff8e4d5785a7adba70d95b59ebe0b4d9fb021c504d49e84ac320ac0fda5
      operation: {type: Upgrade, revision: 3, startedAt: '2027-01-05T17:10:31Z', digest: 0e0c37fe83eb0f5877fa876c803316f0dc0a880d9ab5f7e671ab1666072e4b4b, result: {values: 8e6289ee4abfe740, objects: fe9c1a78231fe86d, hooks: be203496f66a2e54}, processingDigest: 139d5ff8e4d5785a7adba70d95b59ebe0b4d9fb021c504d49e84ac320ac0fda5, rulesVersion: 4, stage: PreHooks}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: c9357acb406ae8a3cda3e2c0a45761dff58b6d0492aec4ab9bf0710b2114d810, phase: ScheduledForApplication, status: Current, lastAppliedAt: '2027-01-05T17:10:31.132466Z', readyWith: 36c32ec8}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 217c10d76f387a4f0969a9f971d6f39ab0358cefd5653a93ad09b36771591b7f, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:10:31.782900Z', hook: {id: f54a8e5be9eee22f, event: pre-upgrade, operation: 3, manifest: 217c10d76f387a4f}}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, lastTransitionTime: '2027-01-05T17:10:31Z', message: 'The pre-upgrade hook Job default/hook has not finished: it is still running'}]
      keyFingerprint: f0ca8baa-d018-4be8-96a9-3961a9f31365.c34f8dd0e902136229bd39ef7cf160c5
      cluster: local
      clusterID: 8db6f179-3574-4b5d-bdd1-a560d828943c
      lastObservedAt: '2027-01-05T17:10:31.792Z'
      existingObjects: {digest: 85db0ee1594382665d42237efebe3deb, since: '2027-01-05T17:10:31.147054Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: 90750f561fa1bfa5, target: 9efa73f466cacbe21c37e738a6f9c87bb99170153c4dbc96bd867952d4c0e7dc, applied: 87d33daa9765d8de68d810b81c3b6e2bde8b83de933dfaadabcaad23c422b701}
      appliedGeneration: 1
      lastAppliedDigest: 755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:10:31Z'
      revisedAt: '2027-01-05T17:10:31Z'
      sinceReady: {source: 9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5, reported: Superseded, ran: [Job default/hook]}
      processingSince: '2027-01-05T17:10:31Z'
      details: {objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-upgrade, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: f54a8e5be9eee22f, component-operator.cs.sap.com/owner-id: 8db6f179-3574-4b5d-bdd1-a560d828943c/default/app, component-operator.cs.sap.com/digest: 217c10d76f387a4f0969a9f971d6f39ab0358cefd5653a93ad09b36771591b7f}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: rjeaezgyhzwixh27ecwqdf4vkppo2mp56xgff2u4uwk4rs2luw3q}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: 13fb4e14-1f51-446b-b485-6a57205794f7
      creationTimestamp: '2027-01-05T17:10:31Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:31Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '37'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:10:31Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-f0ca8baa-d018-4be8-96a9-3961a9f31365
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: f0ca8baa-d018-4be8-96a9-3961a9f31365}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 1151c133-e435-4c2b-933e-474b8ebd071d
      creationTimestamp: '2027-01-05T17:10:30Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"f0ca8baa-d018-4be8-96a9-3961a9f31365"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 8256ab44-94fa-4ee3-bb06-13e41da8b14f
      creationTimestamp: '2027-01-05T17:10:28Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 8db6f179-3574-4b5d-bdd1-a560d828943c
      creationTimestamp: '2027-01-05T17:10:28Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: ccdbc424-a06e-422f-9797-fcb4031a17bc
      creationTimestamp: '2027-01-05T17:10:28Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 226e9f5f-097f-482f-8e49-e12c2b961fb8
      creationTimestamp: '2027-01-05T17:10:30Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:30Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: tujC7VwXDEvi8DIYANFG58DyDfY6qZMD2NN/uIs6q20=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 0501c9e4-3f88-4523-b896-4201cb4b7d37
      creationTimestamp: '2027-01-05T17:10:31Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:31Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:87d33daa9765d8de68d810b81c3b6e2bde8b83de933dfaadabcaad23c422b701': {}, 'f:9efa73f466cacbe21c37e738a6f9c87bb99170153c4dbc96bd867952d4c0e7dc': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '34'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJmMGNhOGJhYS1kMDE4LTRiZTgtOTZhOS0zOTYxYTlmMzEzNjUiLCJjbHVzdGVyIjoiOGRiNmYxNzktMzU3NC00YjVkLWJkZDEtYTU2MGQ4Mjg5NDNjIiwicmV2aXNpb24iOjMsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjEwOjMwWiIsImZpbmdlcnByaW50IjoiZjBjYThiYWEtZDAxOC00YmU4LTk2YTktMzk2MWE5ZjMxMzY1LmMzNGY4ZGQwZTkwMjEzNjIyOWJkMzllZjdjZjE2MGM1Iiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwicmV2aXNpb24iOjMsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDVUMTc6MTA6MzFaIiwiZGlnZXN0IjoiMGUwYzM3ZmU4M2ViMGY1ODc3ZmE4NzZjODAzMzE2ZjBkYzBhODgwZDlhYjVmN2U2NzFhYjE2NjYwNzJlNGI0YiIsInJ1bGVzVmVyc2lvbiI6NH0sImZvbGxvd3NfcG9zaXRpb25zIjpmYWxzZSwibG9va3NfdXBfc2VjcmV0cyI6ZmFsc2V9
      sealed-values: PfmgSViLkIHk5xuuHq44t1ciAdpGAzmgWOyQaCpGKu/MTcRkYPSMf/BaFK28k6Qh88NNZCPVGnRz8ggGQeqx+70HOoN1prGBnXy98Qq3Fqp5V15OzvGNiYIT71NEHHWeRLgx8p0YqApoAYTTfgDqumI0LWpTYezg8kxeEBIgNwJN1+cZbBRIYo992A77jElKYmV3Q0/g/skei/twUFBRSRDn67Um2+NkHXBGM65/w2BBtP6i/iPjzcwgdD+q6nMNhwsT4L4mREVsZC7PdbZ6sLbM34uGxfMMuyFUY7eOPf8IKJhTlxv1f2Dpj7fq4vUodw6vzWtFMW5PGISM1kjlQ2RTfj2Z+dYflmQGKkysMA==
      values: eJyFUctOAzEM/BWUM6LOw3HCjR/gwnHZg2M7AmmhaNuqh6r/zgbEEfVge2ZsjTTyxQkvy8E93l0caIgxNLRmqqb84Dd5cit/6tPy9cbPpw93f+dqCNiwp6a5QgSxmpSTeGT1UouQYq1mKt0SYJGSCLsIppy5hI7DAxuVMc1HKRW4NzbKzTZtmtyLyWrHsR+lbfSd8pF35/2qg72eAMD/Xbh5/kWdl4MNHCl1BWzKIStD/ycKed+wAHAgiNkaUFJFKglEcojaqJMQUOgmJRsQhuw5+wyNOAEND6HyE8msGkIrwXIoiOFWlP1yO8l1I+f1/WjjQRNsjvN8/QbISXOg
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      87d33daa9765d8de68d810b81c3b6e2bde8b83de933dfaadabcaad23c422b701: eJw1jrsOwjAMRX+l8sySsWxABx4bRUgIMbiJqQLNgySFIcq/kwSx+Z4jXzuCGR7Eg4dlc42AVp7JeWl0zvBmsGjgKbUoqSfuKBSiKKDAgJlG0KioaDFAys4HJ/XY/a2Z6q5Fw05rddl1q0Np+BhXeeu2x/08bl6tZpDSLSvuRH2mzKXbW+S/A3THeQqQvqTNN2k=
      9efa73f466cacbe21c37e738a6f9c87bb99170153c4dbc96bd867952d4c0e7dc: eJw1jksPgjAQhP8K2bOXxhPeBDQ+OOEjMcbD0hZShBbaojGk/90W423nm92dmUCVDafWwCq6T4C9uHJthJJew4vAIoKnkCyoE6ea20A6bpGhRU8nkNjxYLMSnPeM1ULW2d9V7XzboyLnpLvts/UxfHgrPfNY74rDWKdDLEnZ5PtlXqWXim3IkHy2BTj38MtUs7lemEOa6ZH+InmFY2vBfQHJMD1L
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: rjeaezgyhzwixh27ecwqdf4vkppo2mp56xgff2u4uwk4rs2luw3q}
      annotations: {component-operator.cs.sap.com/owner-id: 8db6f179-3574-4b5d-bdd1-a560d828943c/default/app, component-operator.cs.sap.com/digest: 36c32ec823346e6b948a3b8815966edcbbbed015027e21197f68c53a178c4a38}
      namespace: default
      uid: d130fc9f-d07e-4b1d-9482-40a52bc7ad5f
      creationTimestamp: '2027-01-05T17:10:31Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:31Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:old': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      old: cGFvMVRCbVlJREFL
      word: OXJIUkp1Z0NxOW4x
    type: Opaque
