# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:24.526951+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: c34feae2-4f45-4daf-a41c-40044555d35c
      creationTimestamp: '2027-01-05T17:10:19Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:19Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:19Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 55059031-c8d2-4739-b698-e9afe867c8c9
      creationTimestamp: '2027-01-05T17:10:19Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:19Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}, 'f:revision': {}}}}]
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
      uid: be1017e5-635b-4b3b-861e-21c9112d843a
      creationTimestamp: '2027-01-05T17:10:19Z'
      generation: 2
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:19Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:20Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '32'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      deletionTimestamp: '2027-01-05T17:10:20Z'
      deletionGracePeriodSeconds: 0
      labels: {component-operator.cs.sap.com/woken: 1799169020113-4e0710f7f802a5bb}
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
      release: {render: 01f50b207c5a818a, target: c6fdc13b3c95f9c9eb7393b47fed982b15a9f3849565ed21daa39aad86d768af}
      operation: {type: Delete, revision: 1, digest: 44c9138e05d09b0b0b9f850e6e1faa0b2a37b05180136e5a0b5f9fc421c9d1e4, result: {values: 8e6289ee4abfe740, objects: 08d8a5d4026ea902, hooks: bea475da18112634}, processingDigest: 22683cc32492e65fd687d7912eecdd316c6f6435c68771fcc88d1eeba5f15337, storedHooks: 9c6e65a30e385cdfe522e8ab6f73942da96f2ff9b68e70493a08fc119813f6d1, deleteHooksIn: [default], rulesVersion: 4, stage: PreHooks}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: e5ea2e7058e09bf59f6fc97200d3e59e5e28ad3abacad2c4782ebc462a035617, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:19.950567Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 16b335d8da7850b85f736093d0723e3d47db80f7538c7111425c549d52cdaa1d, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:10:20.088068Z', hook: {id: 43838466a888ad45, event: pre-delete, operation: 1, manifest: 16b335d8da7850b8}}]
      state: Deleting
      conditions: [{type: Ready, status: Unknown, reason: DeletionProcessing, lastTransitionTime: '2027-01-05T17:10:20Z', message: 'The pre-delete hook Job default/hook has not finished: it is still running. To delete the Component without hooks, run `kubectl patch component.core.cs.sap.com/app -n default --type=merge -p ''{"spec":{"skipHooks":true}}''`'}]
      keyFingerprint: be1017e5-635b-4b3b-861e-21c9112d843a.64454203168462b1bcd6de4c89d4eedc
      cluster: local
      clusterID: d74b000f-4c18-4b20-bd4d-a7d794511420
      lastObservedAt: '2027-01-05T17:10:20.102Z'
      existingObjects: {digest: f4b4a6f3b1931ccb176654a455facd0f, since: '2027-01-05T17:10:19.958610Z'}
      shortRevisions: {applied: 'generation:1'}
      appliedGeneration: 1
      lastAppliedDigest: 28837c59e82a7a91cd98eba55f623839c64b9a68285f5e5bf3dfead2e0d32a8d
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:10:19Z'
      beforeDeletion: eJxlkslu3DAMhl8l8LkptC+5Bckhc5qiaXtokAMtUhM3rmV4mWIQzLtX0kyWovBF/Cj9JH/6pemGPQ1Lmg7N1cXDSwOYxqVLw5fUd6GwZhO/D+nPQNh8umhgHPvDdkKacoplgNTTQv+T9/e3NS6PsdvRvBRGmkCQZdoR823UPpoYvBWMoSTtc1o4QAktBEARlHWC2qCMACa14bao7aa0jkWsBM/dgOV8T2GipZAe5uU6d9sRXteaggl7yfgl09+4veLsivvPXjNt7M9yf4DfVK5h+xrNI4QToghrX1XHJ5gr+0qAh0ImCmkIXf9h4u2wbX9RWG6eYNjVyecFlnUuuZt1mrLfBa4jwkej7mfY7mmaOqxv8nHOiyiZPW+OjxmlkSZYTvDlbPRdSs/zppCHt0Yf/zFbqeC5zE5rzGaz/PnoNCNDPAKwVoC0LdPcMS4N6Ux09DEowYNHTqrOPaVA89wNu9s3XSGMkyFIobwgoyMaZ9F6LogCouQmmGiU1CFzy2MIzmU5akFHrqW0J/fm0nAZ56kMUnRbAmU1AnecCyNr/VQNrWnm0IFGxYQh8ExUr6BfqWYdGeE8kYI2klWsOdYq++7sJS/h2tP8481edVrQru71Ng3njaWJ8O61Jx9MHhEkI+l0wEhaCHLQmmilVwLBmyhi9K1x+bdWXgJzMXDuHZfRIC+Sy2GsJTZDrtb3zfH4FysICP0=
      sinceReady: {source: 28837c59e82a7a91cd98eba55f623839c64b9a68285f5e5bf3dfead2e0d32a8d, ran: [Job default/hook]}
      details: {cause: 'The pre-delete hook Job default/hook has not finished: it is still running', advice: [{name: skip-hooks, action: 'To delete the Component without hooks, run', command: [kubectl, patch, component.core.cs.sap.com/app, -n, default, --type=merge, -p, '{"spec":{"skipHooks":true}}']}], objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-delete, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: 43838466a888ad45, component-operator.cs.sap.com/owner-id: d74b000f-4c18-4b20-bd4d-a7d794511420/default/app, component-operator.cs.sap.com/digest: 16b335d8da7850b85f736093d0723e3d47db80f7538c7111425c549d52cdaa1d}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: uuppgiovt2jvsy7snyhezip4h3c6xo2uazjw3xcdvl6ywcnx35oa}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: 88a990ba-06c2-4ea3-a8b5-961f0ed025a7
      creationTimestamp: '2027-01-05T17:10:20Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:20Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:20Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '29'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:10:20Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-be1017e5-635b-4b3b-861e-21c9112d843a
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: be1017e5-635b-4b3b-861e-21c9112d843a}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: a8260641-3327-4b4d-b058-042219890cba
      creationTimestamp: '2027-01-05T17:10:19Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:19Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"be1017e5-635b-4b3b-861e-21c9112d843a"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: a07d5373-cffd-43a9-9ca0-f164b75e090a
      creationTimestamp: '2027-01-05T17:10:15Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: d74b000f-4c18-4b20-bd4d-a7d794511420
      creationTimestamp: '2027-01-05T17:10:15Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 1298ab4e-8167-48a4-82ae-df2facba90f9
      creationTimestamp: '2027-01-05T17:10:15Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: f5098cbb-3ab0-432b-bb79-52c398857528
      creationTimestamp: '2027-01-05T17:10:19Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:19Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: f5q3HKT5YFXR046VdMkcLtIFiihNKhZQahjEZmtG+2g=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 55bff2e9-c9bc-4e1e-9ffb-22ab3333d9ea
      creationTimestamp: '2027-01-05T17:10:19Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:19Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:9c6e65a30e385cdfe522e8ab6f73942da96f2ff9b68e70493a08fc119813f6d1': {}, 'f:c6fdc13b3c95f9c9eb7393b47fed982b15a9f3849565ed21daa39aad86d768af': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '23'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJiZTEwMTdlNS02MzViLTRiM2ItODYxZS0yMWM5MTEyZDg0M2EiLCJjbHVzdGVyIjoiZDc0YjAwMGYtNGMxOC00YjIwLWJkNGQtYTdkNzk0NTExNDIwIiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTA6MTlaIiwiZmluZ2VycHJpbnQiOiJiZTEwMTdlNS02MzViLTRiM2ItODYxZS0yMWM5MTEyZDg0M2EuNjQ0NTQyMDMxNjg0NjJiMWJjZDZkZTRjODlkNGVlZGMiLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiNDRjOTEzOGUwNWQwOWIwYjBiOWY4NTBlNmUxZmFhMGIyYTM3YjA1MTgwMTM2ZTVhMGI1ZjlmYzQyMWM5ZDFlNCIsInJ1bGVzVmVyc2lvbiI6NH0sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      values: eJw1TzsOwjAMvQrKjMD5OErYuAALY8ngxI5AKh+1RQxV704jxOBnv4+e5FkV6vtRHTazAjbWmoyShVmYdnqVOzXQg4/960qn911tN0p8tDVKKKY4FCTHuVop0YaCZJ0QVK5ao9OuFh8hB8FivWRgzdmY1oGuYtvZU3UBTPAeQ9R+1bpOnaUMMjW/DeeGe6aJ9p/nwI1d3gCg/wmV0u+q1I+SlpV8htsk7a0O1sqUli/1iD+W
      sealed-values: gnJhc+ahslNSFP7piYcVF4EySRXrkU2lVPFQyiqrK282k15GMwEJt4Q/o2KbTmXD9f/USNqbP51umgFaZTrC5MuIQIKERKnTza5Y6axYtVDQMBf9FyTkIjl0jg2Y6l0hPI17cWilOz2nU4V9tEBK24HbCoe4BAmJk51Xg/5urKW+/pQZnT1NOPiScjIsskrDUZnTtQY2mTSiikUGZm89wTTHkH+Wucz05X+QarNWgfIhVriIfsj2Rrj2UuEm/EkF+C0SDQ==
      9c6e65a30e385cdfe522e8ab6f73942da96f2ff9b68e70493a08fc119813f6d1: eJw9T7FuQjEM/BWUufDUlU/ogDp1QQx+ycFLSeIoMQiE+Pc6RjRT7nx3Pu8fjmr8QeuRi9uu3Ezil+n66T5W7hxLGNwXzwNmCAUSUkpdpbCQqKsbXpDypi/TwnwentqwDkgQDGuP+ZJIEKYGCvc1HQVtyAqu+nmqpFDGYCxAcaIZybLf017JmyTgSJckZusV3goIch0rDPyznotQLHqfwv3DxUwny8CNVI8Nt9P0y/PWDn53yGpxz4MyDV2oyTen6O9jtHsV1nf4A0JHZt4=
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      c6fdc13b3c95f9c9eb7393b47fed982b15a9f3849565ed21daa39aad86d768af: eJw1jbEOwjAMRH+l8szSCYkZCalbQGIAdXATg0JoUjkGhij/TlzEdnfPdy6QpgdZybDrrgVw8Wfi7FNsHt49bDoIPjp1J7JMoslMgg4FW1og4kyK3QS1sSzs433/p5/EazmE7cEeh4tBY6DWsV1adutX1TqSF7S/Jbrh6ylQvyWeMSA=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: uuppgiovt2jvsy7snyhezip4h3c6xo2uazjw3xcdvl6ywcnx35oa}
      annotations: {component-operator.cs.sap.com/owner-id: d74b000f-4c18-4b20-bd4d-a7d794511420/default/app, component-operator.cs.sap.com/digest: e5ea2e7058e09bf59f6fc97200d3e59e5e28ad3abacad2c4782ebc462a035617}
      namespace: default
      uid: 6015ce25-b491-4a85-ab76-5e61f50e02f6
      creationTimestamp: '2027-01-05T17:10:19Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:19Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '22'
    data:
      word: a2s3R2NSSlpRYVFR
    type: Opaque
