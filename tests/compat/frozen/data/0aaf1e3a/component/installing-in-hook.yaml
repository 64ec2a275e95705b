# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:49.253575+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: eaca1a5d-9973-46b0-a97e-6ce7eb41603c
      creationTimestamp: '2027-01-05T17:10:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '15'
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
      uid: 659782e6-6b8a-47a7-ad4c-42c5123effdd
      creationTimestamp: '2027-01-05T17:10:44Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 796c2f82-6194-4dc6-9510-47130bb06866
      creationTimestamp: '2027-01-05T17:10:44Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '26'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169044743-f013ad2b82ccd3dc}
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
      operation: {type: Install, revision: 1, digest: d314f599585976c2df677f15138c4155705ef3bb94d0bf9da70d83847009204f, processingDigest: 75ec11e08e2d17891fa7be78131f1c0fd7b17492dafd97a59c7fe43aefca93ee, rulesVersion: 3, stage: PreHooks}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: ScheduledForApplication}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: e960c7f5b5d2217a2845e3ef7c6213e15af16ef18e87ff68652c9dcf91336d55, phase: ScheduledForApplication}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: Once, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: __once__, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:10:44.683072Z', hook: {id: 244fdccd46e6e1d2, event: pre-install, operation: 1, manifest: 9a02ea3f7ea8cdb1}}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, lastTransitionTime: '2027-01-05T17:10:44Z', message: 'The pre-install hook Job default/hook has not finished: it is still running'}]
      keyFingerprint: 796c2f82-6194-4dc6-9510-47130bb06866.3de5fe7e7aa9904a771c2000b45b015e
      cluster: local
      clusterID: 78929b9e-c1f3-4588-a1a3-a5748f36a524
      lastObservedAt: '2027-01-05T17:10:44.720Z'
      existingObjects: {digest: cf1cbb66a638b4860a516671fb74850e, since: '2027-01-05T17:10:44.568144Z'}
      sinceReady: {source: ed0fbf0263410859ad46d76ec6c118c67579372d5e9846a27f47d55f78b3cf0e, ran: [Job default/hook]}
      shortRevisions: {attempted: 'generation:1'}
      release: {render: 5c6da4451db132a6, target: 429be22a5bed4dc21e98dc1b6238d1ba52741a24cb761192013fe52c0634b5f8}
      processingSince: '2027-01-05T17:10:44Z'
      details: {objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-install, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: 244fdccd46e6e1d2, component-operator.cs.sap.com/owner-id: 78929b9e-c1f3-4588-a1a3-a5748f36a524/default/app, component-operator.cs.sap.com/digest: __once__}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: 5xa74difx3zhuxzfakyeg5idanuh22c5rkjioygzwiikxilppwha}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: c95a6876-db45-41d3-9a33-50d1f26e2aba
      creationTimestamp: '2027-01-05T17:10:44Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '23'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:10:44Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-796c2f82-6194-4dc6-9510-47130bb06866
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 796c2f82-6194-4dc6-9510-47130bb06866}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 62e27e62-c432-4f4b-9abc-187de4d9bd56
      creationTimestamp: '2027-01-05T17:10:44Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"796c2f82-6194-4dc6-9510-47130bb06866"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 2ead3620-75d0-405a-88af-943a17701a32
      creationTimestamp: '2027-01-05T17:10:42Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 78929b9e-c1f3-4588-a1a3-a5748f36a524
      creationTimestamp: '2027-01-05T17:10:42Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 21d4573a-1ba6-4437-9e73-38a320dd40f4
      creationTimestamp: '2027-01-05T17:10:42Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:42Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 66949e76-74d1-4b9f-ab76-510cdad03a8b
      creationTimestamp: '2027-01-05T17:10:44Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: mLvJzXh5SouLaj5x1KN33q/npMXk28xGYztcjEweq6w=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: ce6c26ab-11b5-47ef-b97c-9c9f424ca7e5
      creationTimestamp: '2027-01-05T17:10:44Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:44Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:429be22a5bed4dc21e98dc1b6238d1ba52741a24cb761192013fe52c0634b5f8': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '20'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI3OTZjMmY4Mi02MTk0LTRkYzYtOTUxMC00NzEzMGJiMDY4NjYiLCJjbHVzdGVyIjoiNzg5MjliOWUtYzFmMy00NTg4LWExYTMtYTU3NDhmMzZhNTI0IiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTA6NDRaIiwiZmluZ2VycHJpbnQiOiI3OTZjMmY4Mi02MTk0LTRkYzYtOTUxMC00NzEzMGJiMDY4NjYuM2RlNWZlN2U3YWE5OTA0YTc3MWMyMDAwYjQ1YjAxNWUiLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiZDMxNGY1OTk1ODU5NzZjMmRmNjc3ZjE1MTM4YzQxNTU3MDVlZjNiYjk0ZDBiZjlkYTcwZDgzODQ3MDA5MjA0ZiIsInJ1bGVzVmVyc2lvbiI6M30sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      sealed-values: XTxFs70WqzSIKZwJKe0Wzsc1h5nTcijnulXeaN0FVmBDBLxpwPzm0f56tGuZeaPqBs0cOpT3obYNvmyOVzwK2z5OWqv5uIUsQ3Pb2dQhMzXfXrlU5o3t2/aO8T6OF02K857W1ZH2QLPJ7yUjmlV/JenKL6SpsKBgg7Vw5Sohhidvlzb//6Rpxm/kkCwOwT59cCBV2fXVoA+3XZLptIIYLkGK0rh64Ggismjvm09HgEeO6KMcH+Jfx0mTPQmzV8vehWBy9g==
      values: eJw1TzsOwjAMvQrKjMBxkiZh4wIsjCWDEzsCqXzUFjEg7k4jxOBnv4+e5LcqNAyT2q3eChiNwewkC7MwbfQi92qkG++Hx5kOz6tar5SOFiN66wPkzBRiEPRVBAO6IqVqwozAkbpqmL0TGyhILKYA5EqldThbXdudztyRVE9suBi7aH2vjlJGmZvfhnPDLdNM29d95MZOTwDQ/4RK6XdVGiZJn4W8xsss7a0elsqUPl8j/0B/
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      429be22a5bed4dc21e98dc1b6238d1ba52741a24cb761192013fe52c0634b5f8: eJx1UclOwzAQ/ZVqzkCoKg703AMS3JC4oBwm9jQYvMme0kZR/p2x01QsIreZN2/xywiheyfFGbar1xEwmhdK2QQvM3yu4WoFH8brMj2TSsRl44hRI6NsR/DoqMC6g0mwzMn4fregx5Aq+fRImTb3m7vBPsAkh7+9MMbc/DTcUbRhcOT/mqL3gZGFm+ucjTtYZNJNItTDNe6ZUtG4zTXVEvJI55SRVCUm8TAKi8q67MlKGSFVzCGrtyfsyM4mEvGiUUSYXCym8/H3ePZ/0sVZBc9ovDQwV28c9jUjnVB06SakvhH2tnayPMAJBaZ2kq+VtUq60tvzSY6o5r9BezxYhukL72SZmA==
