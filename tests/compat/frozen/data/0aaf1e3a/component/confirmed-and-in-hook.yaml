# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:07.150662+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: d8a64fdb-09a3-4897-8a80-85e792643565
      creationTimestamp: '2027-01-05T17:11:01Z'
      generation: 2
      resourceVersion: '27'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:02Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:02Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 524c08ec-5c0b-4c67-a53f-26518039cf59
      creationTimestamp: '2027-01-05T17:11:02Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:02Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 63d63006-cfe9-4961-9aab-e16ed6cdb33b
      creationTimestamp: '2027-01-05T17:11:02Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:02Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 0304bfff-39d2-411f-95bf-048c63b1ad7b
      creationTimestamp: '2027-01-05T17:11:01Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:01Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:02Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/confirm': {}}}}}]
      resourceVersion: '40'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169062600-5710817c397ddfd5}
      annotations: {component-operator.cs.sap.com/confirm: 'new-passwords:efb930abbcb5'}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5', digest: 9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5, revision: 'generation:2'}, digest: bbcc9b848464354a2cab00fbac33f6925e34368c3309e20c8db1bfecb555bac1}
      lastAttemptedDigest: 9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5
      lastAttemptedRevision: generation:2
      processingDigest: c4e522cb813210b77da7f41b4e7871dce3790a15572915c3937cf0c5e5da2afc
      revision: 3
      lastProcessingDigest: c4e522cb813210b77da7f41b4e7871dce3790a15572915c3937cf0c5e5da2afc
      operation: {type: Upgrade, revision: 3, startedAt: '2027-01-05T17:11:02Z', digest: 0e0c37fe83eb0f5877fa876c803316f0dc0a880d9ab5f7e671ab1666072e4b4b, processingDigest: c4e522cb813210b77da7f41b4e7871dce3790a15572915c3937cf0c5e5da2afc, rulesVersion: 3, stage: PreHooks}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: e9ed855ed2e2197295a9bca28797a265f71c35e97ed42bf532cec1c10d9c77cb, phase: ScheduledForApplication, status: Current, lastAppliedAt: '2027-01-05T17:11:02.327273Z', readyWith: f4f345de}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 217c10d76f387a4f0969a9f971d6f39ab0358cefd5653a93ad09b36771591b7f, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:11:02.595090Z', hook: {id: e9cc92727c75c035, event: pre-upgrade, operation: 3, manifest: 217c10d76f387a4f}}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, lastTransitionTime: '2027-01-05T17:11:02Z', message: 'The pre-upgrade hook Job default/hook has not finished: it is still running'}]
      keyFingerprint: 0304bfff-39d2-411f-95bf-048c63b1ad7b.4b5ee62baa4fa47d0881382dec15c86b
      cluster: local
      clusterID: d52d1f84-3a30-4935-9f82-0cf5d9c999f7
      lastObservedAt: '2027-01-05T17:11:02.598Z'
      existingObjects: {digest: f1eb5afc3f9ad8ac9a535a26f88d2e5b, since: '2027-01-05T17:11:02.330201Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: 90f040cb4f7bcc6d, target: 2b9df2809babd08ab4412ba455a7885c6f8db923eeb7727dcdf6b93dc1be34ee, applied: 7c0e514581f1e7fb5e631fc344d597112905f2d1729a726e6a5b1e342ddcc384}
      appliedGeneration: 1
      lastAppliedDigest: 755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:02Z'
      revisedAt: '2027-01-05T17:11:02Z'
      sinceReady: {source: 9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5, reported: Superseded, ran: [Job default/hook]}
      processingSince: '2027-01-05T17:11:02Z'
      details: {objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-upgrade, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: e9cc92727c75c035, component-operator.cs.sap.com/owner-id: d52d1f84-3a30-4935-9f82-0cf5d9c999f7/default/app, component-operator.cs.sap.com/digest: 217c10d76f387a4f0969a9f971d6f39ab0358cefd5653a93ad09b36771591b7f}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: 5rk5lsnp6dn2pxxuwf2wu6f34uicapjninjdbvda57mi2gxnaoua}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: a2be05e6-128d-4188-93dc-1572849b2bd1
      creationTimestamp: '2027-01-05T17:11:02Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:02Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '37'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:11:02Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-0304bfff-39d2-411f-95bf-048c63b1ad7b
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 0304bfff-39d2-411f-95bf-048c63b1ad7b}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 84f6b682-1f19-4633-8a99-f883f9d15d13
      creationTimestamp: '2027-01-05T17:11:02Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"0304bfff-39d2-411f-95bf-048c63b1ad7b"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 09c5663e-4acb-4483-9917-ae79df2e8e3d
      creationTimestamp: '2027-01-05T17:11:01Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: d52d1f84-3a30-4935-9f82-0cf5d9c999f7
      creationTimestamp: '2027-01-05T17:11:01Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: de9d9063-6e2c-4e3f-9377-e96575eb2206
      creationTimestamp: '2027-01-05T17:11:01Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 74756221-b4e3-4976-8212-c3a3fdda3ec3
      creationTimestamp: '2027-01-05T17:11:02Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:02Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: zYL+CcvTodtmjpqiUje59QrzAxytlCScbV33q31wBuM=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: b5ec22fc-a380-41e9-89cc-f76be211bc01
      creationTimestamp: '2027-01-05T17:11:02Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:02Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:2b9df2809babd08ab4412ba455a7885c6f8db923eeb7727dcdf6b93dc1be34ee': {}, 'f:7c0e514581f1e7fb5e631fc344d597112905f2d1729a726e6a5b1e342ddcc384': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '34'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIwMzA0YmZmZi0zOWQyLTQxMWYtOTViZi0wNDhjNjNiMWFkN2IiLCJjbHVzdGVyIjoiZDUyZDFmODQtM2EzMC00OTM1LTlmODItMGNmNWQ5Yzk5OWY3IiwicmV2aXNpb24iOjMsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjExOjAxWiIsImZpbmdlcnByaW50IjoiMDMwNGJmZmYtMzlkMi00MTFmLTk1YmYtMDQ4YzYzYjFhZDdiLjRiNWVlNjJiYWE0ZmE0N2QwODgxMzgyZGVjMTVjODZiIiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwicmV2aXNpb24iOjMsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDVUMTc6MTE6MDJaIiwiZGlnZXN0IjoiMGUwYzM3ZmU4M2ViMGY1ODc3ZmE4NzZjODAzMzE2ZjBkYzBhODgwZDlhYjVmN2U2NzFhYjE2NjYwNzJlNGI0YiIsInJ1bGVzVmVyc2lvbiI6M30sImZvbGxvd3NfcG9zaXRpb25zIjpmYWxzZSwibG9va3NfdXBfc2VjcmV0cyI6ZmFsc2V9
      sealed-values: WTCqXyE5CUwUuPBokYy6UoV8NOnEu4bgMAghoXYzTy6ExJLrrUgT+sWMwOmQZrKRUDPkysqIwaEEkiv3xagCGGGHKSKRI4YhGtY05NZDgX8lU0HZBB44zescUyomDbkukVY+oYNIuMZFvma3VtO54d3KHk1fAr73TuyWD4vjUYsjmr8CpO+NSUk0e60UYBuFwf7aHS5vL7cOgDlcUmeL0tZcL7hsZgqK6+Eenwm+aRpk6EFwAYHtKywiSP7xCKrbIBLeyN8NxV5npaQfxxP0x+PQV7BUsz9SQpktYBONKH9JV39cEH93JRNhcFA5SHyRAQzAMVnPdBQIyFW6vNTxavfFrYWoeU8RDxYLZdi7bQ==
      values: eJyFkb1OAzEMgF8FZUbUSc5xwsYLsDAeNzixLZAOiq6tOlR9dxIQI+rgf8vyZ19c43U9uMe7iwMJMYaKWlVEhR98T89u4095Wr/e+Pn04e7vHGAq3jRrQjUJaEyVIQqokNcytVw4tQLIsWSiajUWSiVn0xbNhzEDK+VhE0/olaAQslXEnptn96Jt0+OoD5E69E74yLvzfpMRvZ4AwP91uGX59YzXgw4/0mQCWIVDEgb7B8WqeoPCBbIGIjLxlkgy1lSoei5iuUgvW+gElifLpJoqxkyM8oPQKI+1XYwoLcV+lilNU6NbKPv1Nsm1B+ft/ajjQTP0icty/QaTXnQH
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      7c0e514581f1e7fb5e631fc344d597112905f2d1729a726e6a5b1e342ddcc384: eJw1jrsOwjAMRX+l8sxAGUCw0SIYEDAgsSAGNzEokCZV4vJQlH8nKWLzPUe+dgDb3Emwh0VxDoCdOpHzypqU4VnCqICHMjKnIwlHnElLjBIZEw1gsKWsZQMxOc9Omdvqb60edg+faVn3tqpnOM8NL+sGXu3X4wm/d1u93ECMl6SEk8Mzec7dvkPxO0BX7DVD/AKFgzbo
      2b9df2809babd08ab4412ba455a7885c6f8db923eeb7727dcdf6b93dc1be34ee: eJw1jsEOgjAQRH/F7NmDeNDgTUA0MeiBSEiMh4VWUi0taYtiSP/dFuNt583uzowgqwetjYbN7DoCdqygSjMpnIZXAPMZPJkgXuW0VtR40lKDBA06OoLAlnqbVGCdp41iokn+ruTT7fmzCuJeRvEaQ//hLdXEo1O6WJohO/LtXmN1OYRpVvI4b3ZDUhZg7c0t14pM9fzs03SH9S+S3rHnBuwXqko89w==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 5rk5lsnp6dn2pxxuwf2wu6f34uicapjninjdbvda57mi2gxnaoua}
      annotations: {component-operator.cs.sap.com/owner-id: d52d1f84-3a30-4935-9f82-0cf5d9c999f7/default/app, component-operator.cs.sap.com/digest: f4f345ded47bddce51e5fe98c6b1550de789e5d2266c8f9ca58cf82c5c265f0b}
      namespace: default
      uid: d9e00aa1-9e9d-46be-921b-fb3792536585
      creationTimestamp: '2027-01-05T17:11:02Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:02Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:old': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      old: T3k2MUN1b0JDN2E5
      word: Qk5GMDJ0eE1LbEFH
    type: Opaque
