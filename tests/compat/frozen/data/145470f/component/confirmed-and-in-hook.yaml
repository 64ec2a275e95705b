# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:35.548288+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: ee732b70-ccae-4192-9bc6-ea9868ede2e9
      creationTimestamp: '2027-01-05T17:11:30Z'
      generation: 2
      resourceVersion: '27'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: d9b59cf3-eecf-43ab-8f06-b14261c6e7a8
      creationTimestamp: '2027-01-05T17:11:30Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 898ae8b9-7414-4dfd-b85a-b41426301cc9
      creationTimestamp: '2027-01-05T17:11:30Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}, 'f:revision': {}}}}]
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
      uid: a6dc0725-1338-4cf8-a441-bbaee4707c59
      creationTimestamp: '2027-01-05T17:11:30Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/confirm': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:31Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '40'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169091020-dadb851b18f6d949}
      annotations: {component-operator.cs.sap.com/confirm: 'new-passwords:978ad158db50'}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5', digest: 9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5, revision: 'generation:2'}, digest: bbcc9b848464354a2cab00fbac33f6925e34368c3309e20c8db1bfecb555bac1}
      lastAttemptedDigest: 9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5
      lastAttemptedRevision: generation:2
      processingDigest: ee478677558075f8235f7251f269a602691d0b108ea13a2d673dc1b723b35d2d
      revision: 3
      lastProcessingDigest: ee478677558075f8235f7251f269a602691d0b108ea13a2d673dc1b723b35d2d
      operation: {type: Upgrade, revision: 3, startedAt: '2027-01-05T17:11:30Z', digest: 0e0c37fe83eb0f5877fa876c803316f0dc0a880d9ab5f7e671ab1666072e4b4b, processingDigest: ee478677558075f8235f7251f269a602691d0b108ea13a2d673dc1b723b35d2d, rulesVersion: 2, stage: PreHooks}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: a2c524aae8d578868e4dc02ef0c235055cfd500c0d8d06f876e6b42af21ea060, phase: ScheduledForApplication, status: Current, lastAppliedAt: '2027-01-05T17:11:30.759689Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 217c10d76f387a4f0969a9f971d6f39ab0358cefd5653a93ad09b36771591b7f, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:11:31.012428Z', hook: {id: 2b97cdd638f4f700, event: pre-upgrade, operation: 3, manifest: 217c10d76f387a4f}}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, lastTransitionTime: '2027-01-05T17:11:30Z', message: 'The pre-upgrade hook Job default/hook has not finished: it is still running'}]
      keyFingerprint: a6dc0725-1338-4cf8-a441-bbaee4707c59.3b112357d4778ea98b1618bf6c9a4226
      cluster: local
      clusterID: 2429badb-2348-49ab-ad5a-daec28d9508a
      lastObservedAt: '2027-01-05T17:11:31.016Z'
      existingObjects: {digest: 05f1aa4199c93e4a595722ada3655b0f, since: '2027-01-05T17:11:30.763169Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: a31935b30a38d291, target: 2b68881fd8e57d7ca625796ce9dd0f278439282ac161a8446871284ee6262d1d, applied: 7dcf9561e2c95c9d5a78fb56bccd7027e09b9bd8d0822f0e96620bf9d2819a96}
      appliedGeneration: 1
      lastAppliedDigest: 755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:30Z'
      revisedAt: '2027-01-05T17:11:30Z'
      sinceReady: {source: 9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5, reported: Superseded, ran: [Job default/hook]}
      processingSince: '2027-01-05T17:11:31Z'
      details: {objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-upgrade, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: 2b97cdd638f4f700, component-operator.cs.sap.com/owner-id: 2429badb-2348-49ab-ad5a-daec28d9508a/default/app, component-operator.cs.sap.com/digest: 217c10d76f387a4f0969a9f971d6f39ab0358cefd5653a93ad09b36771591b7f}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: xafehflbasoqozsjjzsi4skleojx33jchn75yperia2g6dwfrkgq}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: 57e08b3a-7ab3-49f6-96e0-ee1eb7ef70d3
      creationTimestamp: '2027-01-05T17:11:31Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:31Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '37'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:11:31Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-a6dc0725-1338-4cf8-a441-bbaee4707c59
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: a6dc0725-1338-4cf8-a441-bbaee4707c59}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: f5291e15-049a-41c7-9b35-a4cbc3493b2d
      creationTimestamp: '2027-01-05T17:11:30Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"a6dc0725-1338-4cf8-a441-bbaee4707c59"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: e5ee2f16-c916-4839-891d-376e63055872
      creationTimestamp: '2027-01-05T17:11:29Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 2429badb-2348-49ab-ad5a-daec28d9508a
      creationTimestamp: '2027-01-05T17:11:29Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: c0cb7355-9197-4dc4-b628-955d1161c6ae
      creationTimestamp: '2027-01-05T17:11:29Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:29Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: b344a83d-1b8a-4205-a33f-841718a7c84b
      creationTimestamp: '2027-01-05T17:11:30Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: RvwwW/ejnVIUo3QmizcHZJdOWSZSOkCNzXJ9fjw6BB0=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 1bc72177-9be9-476e-92bd-b9963a602a85
      creationTimestamp: '2027-01-05T17:11:30Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:2b68881fd8e57d7ca625796ce9dd0f278439282ac161a8446871284ee6262d1d': {}, 'f:7dcf9561e2c95c9d5a78fb56bccd7027e09b9bd8d0822f0e96620bf9d2819a96': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '34'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJhNmRjMDcyNS0xMzM4LTRjZjgtYTQ0MS1iYmFlZTQ3MDdjNTkiLCJjbHVzdGVyIjoiMjQyOWJhZGItMjM0OC00OWFiLWFkNWEtZGFlYzI4ZDk1MDhhIiwicmV2aXNpb24iOjMsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjExOjMwWiIsImZpbmdlcnByaW50IjoiYTZkYzA3MjUtMTMzOC00Y2Y4LWE0NDEtYmJhZWU0NzA3YzU5LjNiMTEyMzU3ZDQ3NzhlYTk4YjE2MThiZjZjOWE0MjI2Iiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwicmV2aXNpb24iOjMsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDVUMTc6MTE6MzBaIiwiZGlnZXN0IjoiMGUwYzM3ZmU4M2ViMGY1ODc3ZmE4NzZjODAzMzE2ZjBkYzBhODgwZDlhYjVmN2U2NzFhYjE2NjYwNzJlNGI0YiIsInJ1bGVzVmVyc2lvbiI6Mn0sImZvbGxvd3NfcG9zaXRpb25zIjpmYWxzZX0=
      sealed-values: 0ivLAEaSCd9bDgZO6+Qm2Vdb+dbVu1CLKwVtlsIgB+ihsqlrr13oteugdTjGWyllT5IS53sZqSJOUA7GLOpcuSZiTJfFLFUJySDJ6rWsbbzOz55tyNQoxiYlSlsb300RQ5tSs2b/HGOSyG+HGVN02gId3LjRBgFyzF81Ya3aW6lDgkO96odsZOppy29igvAgKhJXYlRTaOMA9KU7sC9IdaGyHKxsxMaHfABJMoZhy18cuFAMlBSjQqdH8T3g6tscui3B+jS3a7C7U6Ef5vnFYTmSZXd6s6PtuGXHvuehF0XP0aVpRjuN9yRMi2K8dJsdbMuafiQfaTS+KVvsC+oBFC+MGjJ+fNxZ2Wv272j19DxN
      values: eJyFkb1OAzEMx1+lyoyoE8f5YOMFWBiPG5zYEUgHRderOlR9d5IiRtQl/oj1t3/2xVRelqN52l0MiEN0hbSoiAo/2p6ezMpf8rx8v/PL6dM87IwEbtQyqpeUEXqhq1QLFko+ctAWQvHaiMhRdDnmmLJWbgW5BiEeGlRiGjZLbbXkGFuCmGzouWkyr1pX3cb/rV8Z71544/35sMqI3k4AYP8qzDz/eo2Xow4fo28CVPpsQRjaPyhKnbQIogZiK6ETqYKrDqv6RgyJXKqRQsAagYKLmaTjBAckFm8D1JhoWISu0HfjLfvsW7mHcljuk1x7cF4/Nh0HmqArzvP1B1lCdE8=
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      7dcf9561e2c95c9d5a78fb56bccd7027e09b9bd8d0822f0e96620bf9d2819a96: eJw1jsEKwjAMhl9l5OxFUAYeh6gIIiKIIB7SNo7OtR1tN8XSd7eteMv/feRPAhjWEfcOVtUtAA7yQtZJo1OGaQ6zCp5Si5zOxC35TBR5FOgx0QAaFWUtGMTknLdSt+u/NX3ZHU9Ns53e18XyuMsNL2MLbzdM152q958DQYz3pLgV5Zk85243IP8doAeOvYf4BawDN5s=
      2b68881fd8e57d7ca625796ce9dd0f278439282ac161a8446871284ee6262d1d: eJw1jkkLwjAQhf9KmbMHVwoeq2gRWxFxAfGQJmlJl6Qm6YIl/92k4m3e92bmvQFEklOsFay95wCoZjcqFRPcamhnMPGgYJw4daFYUu1IRTUiSCNLB+Coos4mCRjrKS0Zz7Z/V5TjbXMOgn3bP5arU+g+dEKOPNsl3M8r//CJ6DWNpvOY4/ex6DbhIr73YMzLLmNJxnpudmmqRvgXSVPUlBrMF9lYPZ4=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: xafehflbasoqozsjjzsi4skleojx33jchn75yperia2g6dwfrkgq}
      annotations: {component-operator.cs.sap.com/owner-id: 2429badb-2348-49ab-ad5a-daec28d9508a/default/app, component-operator.cs.sap.com/digest: d89e06fbb0ebd75d25b0e0c060bc95f476904fccb840a66d4642dd943f0aec4c}
      namespace: default
      uid: bce834f0-f853-43bc-b40f-189065b7a33e
      creationTimestamp: '2027-01-05T17:11:30Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:30Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:old': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      old: dVFCQkd2eFg0NU9I
      word: Z0ZibjdqbTdKek1l
    type: Opaque
