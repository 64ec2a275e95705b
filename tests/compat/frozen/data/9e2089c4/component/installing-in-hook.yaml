# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:48:43.717899+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 7caf21ba-cc74-4c8c-b219-ba852c5b7f68
      creationTimestamp: '2027-01-09T18:48:26Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:48:26Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:48:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:48:28Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '16'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-install\n    simulated/ready-after: never\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
    status:
      observedGeneration: 1
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--ed0fbf0263410859ad46d76ec6c118c67579372d5e9846a27f47d55f78b3cf0e
      uid: 24f5b831-2a99-4d5f-b4b3-dec8bdd83e29
      creationTimestamp: '2027-01-09T18:48:28Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:48:28Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: ed0fbf0263410859ad46d76ec6c118c67579372d5e9846a27f47d55f78b3cf0e
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-install\n    simulated/ready-after: never\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: f1f52ae9-be46-4695-b38e-136450b292d6
      creationTimestamp: '2027-01-09T18:48:26Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:48:26Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:48:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:48:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:48:36Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '26'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799520515636-2ed014f525d583ff}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/ed0fbf0263410859ad46d76ec6c118c67579372d5e9846a27f47d55f78b3cf0e', digest: ed0fbf0263410859ad46d76ec6c118c67579372d5e9846a27f47d55f78b3cf0e, revision: 'generation:1'}, digest: fb716c2adefce910eab05bdd7df8f42260690d5d0500050f2d064c78181d42d0}
      lastAttemptedDigest: ed0fbf0263410859ad46d76ec6c118c67579372d5e9846a27f47d55f78b3cf0e
      lastAttemptedRevision: generation:1
      processingDigest: 75ec11e08e2d17891fa7be78131f1c0fd7b17492dafd97a59c7fe43aefca93ee
      revision: 1
      lastProcessingDigest: 75ec11e08e2d17891fa7be78131f1c0fd7b17492dafd97a59c7fe43aefca93ee
      operation: {type: Install, revision: 1, digest: d314f599585976c2df677f15138c4155705ef3bb94d0bf9da70d83847009204f, result: {values: 8e6289ee4abfe740, objects: 3aa290689c7cbbea, hooks: 3d4acfa72ca46a73}, processingDigest: 75ec11e08e2d17891fa7be78131f1c0fd7b17492dafd97a59c7fe43aefca93ee, rulesVersion: 5, stage: PreHooks}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: ScheduledForApplication}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 90bf565ec3638402bbd791bd0007a9cdcad1fd0bc217ad98a13473b182d31787, phase: ScheduledForApplication}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: Once, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: __once__, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-09T18:48:35.158256Z', hook: {id: 1b1545145a364003, event: pre-install, operation: 1, manifest: 9a02ea3f7ea8cdb1}}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, lastTransitionTime: '2027-01-09T18:48:31Z', message: 'The pre-install hook Job default/hook has not finished: it is still running'}]
      keyFingerprint: f1f52ae9-be46-4695-b38e-136450b292d6.60f7c8202ba1c8c5564c60b23c61a28c
      cluster: local
      clusterID: fa9fbc13-722d-49ff-adcd-1f4f4d28d480
      lastObservedAt: '2027-01-09T18:48:35.506Z'
      existingObjects: {digest: cf1cbb66a638b4860a516671fb74850e, since: '2027-01-09T18:48:31.673737Z'}
      sinceReady: {source: ed0fbf0263410859ad46d76ec6c118c67579372d5e9846a27f47d55f78b3cf0e, ran: [Job default/hook]}
      shortRevisions: {attempted: 'generation:1'}
      release: {render: 94ba248ef568b6b9, target: 79117bc26ccd1a7f3a424f3240a99e2cb35738db0424c9afe8f157abad59809e}
      processingSince: '2027-01-09T18:48:35Z'
      details: {objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-install, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: 1b1545145a364003, component-operator.cs.sap.com/owner-id: fa9fbc13-722d-49ff-adcd-1f4f4d28d480/default/app, component-operator.cs.sap.com/digest: __once__}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: 7wqfrap2qpjqvhaxukyooedoimb6eagzt76qw6pwucqdhjyx2b3a}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: 7860a4eb-6096-493f-98c6-ae94a2da2650
      creationTimestamp: '2027-01-09T18:48:35Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-09T18:48:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-09T18:48:35Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '23'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-09T18:48:35Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-f1f52ae9-be46-4695-b38e-136450b292d6
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: f1f52ae9-be46-4695-b38e-136450b292d6}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 64d908ed-5655-49a2-9529-ecf76999696a
      creationTimestamp: '2027-01-09T18:48:28Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:48:28Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"f1f52ae9-be46-4695-b38e-136450b292d6"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '15'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: d6f4aa53-ba82-456e-8e28-fb754fc8be2e
      creationTimestamp: '2027-01-09T18:47:26Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:47:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: fa9fbc13-722d-49ff-adcd-1f4f4d28d480
      creationTimestamp: '2027-01-09T18:47:26Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:47:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 732033e2-7ab7-40c3-99b5-e41a27be8328
      creationTimestamp: '2027-01-09T18:47:26Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:47:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 883531bd-5d1c-4a74-aafd-452069f671ae
      creationTimestamp: '2027-01-09T18:48:30Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:48:30Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: NGME3khv+ABVGk9Yp4iHgMxIQ/yMY4X1a7+LvHA/aL4=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: aace58c2-c240-488c-a826-dc9846e98366
      creationTimestamp: '2027-01-09T18:48:33Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:48:33Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:79117bc26ccd1a7f3a424f3240a99e2cb35738db0424c9afe8f157abad59809e': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '20'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJmMWY1MmFlOS1iZTQ2LTQ2OTUtYjM4ZS0xMzY0NTBiMjkyZDYiLCJjbHVzdGVyIjoiZmE5ZmJjMTMtNzIyZC00OWZmLWFkY2QtMWY0ZjRkMjhkNDgwIiwiY3JlYXRlZCI6IjIwMjctMDEtMDlUMTg6NDg6MjZaIiwiZmluZ2VycHJpbnQiOiJmMWY1MmFlOS1iZTQ2LTQ2OTUtYjM4ZS0xMzY0NTBiMjkyZDYuNjBmN2M4MjAyYmExYzhjNTU2NGM2MGIyM2M2MWEyOGMiLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiZDMxNGY1OTk1ODU5NzZjMmRmNjc3ZjE1MTM4YzQxNTU3MDVlZjNiYjk0ZDBiZjlkYTcwZDgzODQ3MDA5MjA0ZiIsInJ1bGVzVmVyc2lvbiI6NX0sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      sealed-values: RJTurrLZa/zTxJ6s7JVUkfAvQuW10AquxfaBAUZmcM2d4wRjJvtyqZCxgnlnUxd5KVwBjGEL6ZH/hHGCcJ4aUMR+if57AIEHuNVgew2YKkryQ0Q+GJ23qGNaMMmzXmbTZnn8ttIi6nGKuByjNJPU9kz43iqaZ8eOEyYprVnwn+4xjEDDFvUF8NjR0pz+Ryn+qMUpa0YKfgHp6wgHFf8ig5lsx3Cbt/RAnniztwxmPjdfEBVaFW4cfiZRrTN6uKA+Ixs5
      values: eJw1T7sOwjAM/BWUGUHqNCVl4wdYGEsGPwVSeagUdaj4dxohBtt3Z/ukmx1j37/cfjU7LxACUFRSERXcVIvcuQHvcuifFzy+b269csYak6GyGKcEXtqwg9Y3atwsr5CiSku1WRsqjpSAmwBJIllgBobiEWuLZdZKdcMUGL0SStG6zp2UBx3LvpRQ6VvBEbfTY5DCzm/vffW/cDn/kGH/0vxZyDRcRy2xOr9Y5vz5ArkVQUQ=
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      79117bc26ccd1a7f3a424f3240a99e2cb35738db0424c9afe8f157abad59809e: eJx1UUtPwzAM/itTzrCyC4dd2Q2EhJDGoaomL3G7QF5KMrpp6n/HTraJh+ihkj/7e8Q+Cb99R5mTWM7ak4Cg1xiT9o5q8bkQNzPxoZ3i6hVlxMyIxQwKMhB6Eg4sclttxUS9lKN2w+rSHX0s5OfDw+NbHHEt71/ERIO/vSCE1Pw0XGEw/mjR/TUF53yGTNxU6qTt3kBG1UQEdbyFPmNkjbtUUl1CjnhOGVAWYiQPLYFVFoyjoWX4WHoWstw9wRZNNaGIVw0WyWgDm9bh7/HM/6Srs/Qug3a0gbp6bWEoGfEApItzH4eG2Muyk8sDLFHE1E30dQTLqAq9O4+kALJeA3vYm7K4VO626TUaVTPVSzZ0seLMsefnQ7UdhWw7/osAKTFcSAzsIG16H1EPblNVudWDSTh9AccnvS8=
