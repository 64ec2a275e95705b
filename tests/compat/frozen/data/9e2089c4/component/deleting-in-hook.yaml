# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:50:57.144102+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 75de10df-3318-46fb-988e-cd328ad72c86
      creationTimestamp: '2027-01-09T18:50:30Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:30Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:36Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '16'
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
      uid: 5a53ac63-ff02-4d2d-b720-5ed34addf4cd
      creationTimestamp: '2027-01-09T18:50:36Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:36Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 51341c48-27c0-4b51-89fe-faf9db1cbf73
      creationTimestamp: '2027-01-09T18:50:30Z'
      generation: 2
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:30Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:51Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '32'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      deletionTimestamp: '2027-01-09T18:50:44Z'
      deletionGracePeriodSeconds: 0
      labels: {component-operator.cs.sap.com/woken: 1799520648924-26c91948c13d8320}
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
      release: {render: a8618fd1c4c8c840, target: 8826f9090b0654a8ffdba247986dbf7ba4b0f05ca06e9fdb065d174b4f24c49e}
      operation: {type: Delete, revision: 1, digest: 44c9138e05d09b0b0b9f850e6e1faa0b2a37b05180136e5a0b5f9fc421c9d1e4, result: {values: 8e6289ee4abfe740, objects: add1249808b11e7f, hooks: bea475da18112634}, processingDigest: 22683cc32492e65fd687d7912eecdd316c6f6435c68771fcc88d1eeba5f15337, storedHooks: 9c6e65a30e385cdfe522e8ab6f73942da96f2ff9b68e70493a08fc119813f6d1, deleteHooksIn: [default], rulesVersion: 5, stage: PreHooks}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 454dbbafd77cf6dde848699914d39fb459655553ec95b70ea3a3cfb3aacfc8db, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:50:42.991143Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 16b335d8da7850b85f736093d0723e3d47db80f7538c7111425c549d52cdaa1d, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-09T18:50:47.988928Z', hook: {id: da66cad24cd33ee3, event: pre-delete, operation: 1, manifest: 16b335d8da7850b8}}]
      state: Deleting
      conditions: [{type: Ready, status: Unknown, reason: DeletionProcessing, lastTransitionTime: '2027-01-09T18:50:46Z', message: 'The pre-delete hook Job default/hook has not finished: it is still running. To delete the Component without hooks, run `kubectl patch component.core.cs.sap.com/app -n default --type=merge -p ''{"spec":{"skipHooks":true}}''`'}]
      keyFingerprint: 51341c48-27c0-4b51-89fe-faf9db1cbf73.0051277fae905d3ea9f278be6053c487
      cluster: local
      clusterID: 1360bf59-0ff3-4132-a492-f27b80560b3b
      lastObservedAt: '2027-01-09T18:50:48.362Z'
      existingObjects: {digest: 2f659982c7c37d64ee4d5e01ca2b1879, since: '2027-01-09T18:50:43.150757Z'}
      shortRevisions: {applied: 'generation:1'}
      appliedGeneration: 1
      lastAppliedDigest: 28837c59e82a7a91cd98eba55f623839c64b9a68285f5e5bf3dfead2e0d32a8d
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-09T18:50:43Z'
      beforeDeletion: eJxlkk1v2zAMhv9K4fM66Pujt6I9tKcM67bDih4okUq8epZhOxmCIv99ktJ1HWZfxIfWS/KlX7p+PNC45vnYXV08vnSAeVr7PH7KQx8r6+7T1zH/Ggm7DxcdTNNw3MxIc0mxApAGWul/8vf+bYvrZey3tKyVKa0wBEhobUwGkZxyxnvPFUqfgtLe6PJIil4HywgkyJiCBIgpOgxVbTvn/VTFavDcj1jPDxRnWisZYFmvS7c94XWrKZiwl4xfMv+FuyvNrpT4WCpyJb/X70f4SfWzs3iNlgniGVGC/dBUpx0sjX0mwGMlM8U8xn54N/Fm3IQfFNebHYzbNvmywrpfau5mP8/F7wr3E8J7ox4W2Bxonntsd8pxKYuomQPvTk8F5YlmWM/w5dXou5yfl/tKHt8affrXbBU9l46YRuYDK69PTjMyxBMACwKkDUxzx7g0pAvRyaeoBI8eOak295wjLUs/bm/fdIUwTsYohfKCjE5onEXruSCKiJKbaJJRUsfCLU8xOlfkKIBOXEtpz+4tteE6zq4OUnUDgbIagTvOhZGtfm6GtjQg8lLSMRc4J5uaVzDsqWUdGeE8kYKQyCrWnVqVQ//qJa/hfqDl25u9+rygbdvrbR5fN5Znwrs/PfloyoggGUmnIybSQpCDYJKVXgkEb5JIyQfjyDLlJTCXIufecVl+cF4l1+PUStyPpdowdKfTbzFZCd8=
      sinceReady: {source: 28837c59e82a7a91cd98eba55f623839c64b9a68285f5e5bf3dfead2e0d32a8d, ran: [Job default/hook]}
      details: {cause: 'The pre-delete hook Job default/hook has not finished: it is still running', advice: [{name: skip-hooks, action: 'To delete the Component without hooks, run', command: [kubectl, patch, component.core.cs.sap.com/app, -n, default, --type=merge, -p, '{"spec":{"skipHooks":true}}']}], objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-delete, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: da66cad24cd33ee3, component-operator.cs.sap.com/owner-id: 1360bf59-0ff3-4132-a492-f27b80560b3b/default/app, component-operator.cs.sap.com/digest: 16b335d8da7850b85f736093d0723e3d47db80f7538c7111425c549d52cdaa1d}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: 75o3jxnxwpvpxpa4jk647x4oj2hi2zmi25x5r72e6f5vc65d7egq}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: f701a195-b624-4b5b-97fd-c1c3be28d585
      creationTimestamp: '2027-01-09T18:50:48Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-09T18:50:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-09T18:50:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '29'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-09T18:50:48Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-51341c48-27c0-4b51-89fe-faf9db1cbf73
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 51341c48-27c0-4b51-89fe-faf9db1cbf73}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 5eb4898e-bbcd-40ce-882c-8066b7504ed3
      creationTimestamp: '2027-01-09T18:50:35Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:50:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"51341c48-27c0-4b51-89fe-faf9db1cbf73"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '15'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: df012619-c026-4f32-8221-442b94cc9cd8
      creationTimestamp: '2027-01-09T18:49:36Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:49:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 1360bf59-0ff3-4132-a492-f27b80560b3b
      creationTimestamp: '2027-01-09T18:49:36Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:49:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: b2a16bec-251d-4ca3-8b45-455f1b971041
      creationTimestamp: '2027-01-09T18:49:36Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:49:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 96912dd7-5c98-4f3e-ae52-94be189e1803
      creationTimestamp: '2027-01-09T18:50:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:50:39Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: D601oKOQdCEKLX8iRHeeXr3UmhiDJKIGgbksFj8qfPY=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 349be1ee-37ff-43a7-83dc-d40c27fe2c3c
      creationTimestamp: '2027-01-09T18:50:41Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:50:43Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:8826f9090b0654a8ffdba247986dbf7ba4b0f05ca06e9fdb065d174b4f24c49e': {}, 'f:9c6e65a30e385cdfe522e8ab6f73942da96f2ff9b68e70493a08fc119813f6d1': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '23'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI1MTM0MWM0OC0yN2MwLTRiNTEtODlmZS1mYWY5ZGIxY2JmNzMiLCJjbHVzdGVyIjoiMTM2MGJmNTktMGZmMy00MTMyLWE0OTItZjI3YjgwNTYwYjNiIiwiY3JlYXRlZCI6IjIwMjctMDEtMDlUMTg6NTA6MzBaIiwiZmluZ2VycHJpbnQiOiI1MTM0MWM0OC0yN2MwLTRiNTEtODlmZS1mYWY5ZGIxY2JmNzMuMDA1MTI3N2ZhZTkwNWQzZWE5ZjI3OGJlNjA1M2M0ODciLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiNDRjOTEzOGUwNWQwOWIwYjBiOWY4NTBlNmUxZmFhMGIyYTM3YjA1MTgwMTM2ZTVhMGI1ZjlmYzQyMWM5ZDFlNCIsInJ1bGVzVmVyc2lvbiI6NX0sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      values: eJw1T8tuAjEM/BWUMyoOjjHpjR/g0uM2Bzt2VKSlrZZFHBD/3g2oF4/noZHmHqqM4yW8r+4BbIu4VXJ1Mzd5i4s8hEm+7TD+fsnxeg7rVai0A9039RTjDjW2FLFidmKJyMyomTQxIHGKmTNldAJvuRmwa+0dlBp1NGw5G9cqKvvIsmjDED68Tj53/5nRfjcms2xuP5N19nkFgPifCKW8vibjxctjIbfpNHufNcBSWcrjD2A2PxE=
      sealed-values: UKYG8CMz3HkNMB2617HGARxiRVThwW8SHoLfe0elS3hQ9Qx+zsBsu/Ca/84cP6xbAF4ibPQxmUlmKehIZ9u2x3XujpAxAZNTtfLXfq3JmxnWBGD5d7I04Ii6/fExYOAvf/XrOj1qq6H4aGG3sRaqNnMsjKDRUVX41j1b5fCJ+uP320lombEBxqkt8bOpdZu8y3gfKc/Ji9v6IKlXX5tdJEZf3RZI1pFjY2JzJSdOP26GgIgb/ugiRv3ct055lu8zVxzEQIh/
      9c6e65a30e385cdfe522e8ab6f73942da96f2ff9b68e70493a08fc119813f6d1: eJw9T7FuQjEM/BWUufDUlU/ogDp1QQx+ycFLSeIoMQiE+Pc6RjRT7nx3Pu8fjmr8QeuRi9uu3Ezil+n66T5W7hxLGNwXzwNmCAUSUkpdpbCQqKsbXpDypi/TwnwentqwDkgQDGuP+ZJIEKYGCvc1HQVtyAqu+nmqpFDGYCxAcaIZybLf017JmyTgSJckZusV3goIch0rDPyznotQLHqfwv3DxUwny8CNVI8Nt9P0y/PWDn53yGpxz4MyDV2oyTen6O9jtHsV1nf4A0JHZt4=
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      8826f9090b0654a8ffdba247986dbf7ba4b0f05ca06e9fdb065d174b4f24c49e: eJw1jkEPgjAMhf8K6dlojIkmnuXgyYMJF0JI2QoOYZB1aAzhv7sOvSzre+373gxD1ZLyDOcknwFHk5FjM9gww2sPmwSexmqZ7qQceVF68qjRY1BnsNiT2LqCJXjsnbHN5e++BxePD3zK2vSYTp/rDZalCJvK6UiVv4TwiGpNohqnLpI4MsvaUBeX51+LXaDFwlJj+4PkRSiQF/LCiMwixyMRHshlPTgyjS3XVLFq7JiWLw+2VGE=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 75o3jxnxwpvpxpa4jk647x4oj2hi2zmi25x5r72e6f5vc65d7egq}
      annotations: {component-operator.cs.sap.com/owner-id: 1360bf59-0ff3-4132-a492-f27b80560b3b/default/app, component-operator.cs.sap.com/digest: 454dbbafd77cf6dde848699914d39fb459655553ec95b70ea3a3cfb3aacfc8db}
      namespace: default
      uid: cd5a2627-198f-4fa8-a8ed-196a5edf4c48
      creationTimestamp: '2027-01-09T18:50:43Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T18:50:43Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '22'
    data:
      word: M3M3VmpFNkV1eUlP
    type: Opaque
