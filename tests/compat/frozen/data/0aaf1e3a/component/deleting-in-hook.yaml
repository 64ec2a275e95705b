# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:57.100478+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 99680b63-64e3-4adf-9884-925c9b14f8de
      creationTimestamp: '2027-01-05T17:10:52Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:52Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:52Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 801a01dc-d00f-4241-9a9e-7519188976c4
      creationTimestamp: '2027-01-05T17:10:52Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:52Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}, 'f:revision': {}}}}]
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
      uid: af265b53-93f4-4e69-991e-2db7ba709545
      creationTimestamp: '2027-01-05T17:10:52Z'
      generation: 2
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:52Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:52Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '32'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      deletionTimestamp: '2027-01-05T17:10:52Z'
      deletionGracePeriodSeconds: 0
      labels: {component-operator.cs.sap.com/woken: 1799169052797-68c82130e835cc78}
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
      release: {render: 7d1f01d9f47d5160, target: c21acb30d981c0c55c1c897c6041610cbfc9ded6627017c76a92e111e1e5ebc5}
      operation: {type: Delete, revision: 1, digest: 44c9138e05d09b0b0b9f850e6e1faa0b2a37b05180136e5a0b5f9fc421c9d1e4, processingDigest: 22683cc32492e65fd687d7912eecdd316c6f6435c68771fcc88d1eeba5f15337, storedHooks: 9c6e65a30e385cdfe522e8ab6f73942da96f2ff9b68e70493a08fc119813f6d1, deleteHooksIn: [default], rulesVersion: 3, stage: PreHooks}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 70bf4dbe88b43ae87c9893f6c2e29abfc40af30ec42124f143d27c6346e5c1d3, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:52.609817Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 16b335d8da7850b85f736093d0723e3d47db80f7538c7111425c549d52cdaa1d, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:10:52.767008Z', hook: {id: fe5d603124ea7c2e, event: pre-delete, operation: 1, manifest: 16b335d8da7850b8}}]
      state: Deleting
      conditions: [{type: Ready, status: Unknown, reason: DeletionProcessing, lastTransitionTime: '2027-01-05T17:10:52Z', message: 'The pre-delete hook Job default/hook has not finished: it is still running. To delete the Component without hooks, run `kubectl patch component.core.cs.sap.com/app -n default --type=merge -p ''{"spec":{"skipHooks":true}}''`'}]
      keyFingerprint: af265b53-93f4-4e69-991e-2db7ba709545.65422ea18a51fac7d49f55a836222be6
      cluster: local
      clusterID: 6e3f931a-c98b-47cf-b5dc-779357ad2696
      lastObservedAt: '2027-01-05T17:10:52.776Z'
      existingObjects: {digest: 8f833e6600c26ae069bf8512f4695884, since: '2027-01-05T17:10:52.617765Z'}
      shortRevisions: {applied: 'generation:1'}
      appliedGeneration: 1
      lastAppliedDigest: 28837c59e82a7a91cd98eba55f623839c64b9a68285f5e5bf3dfead2e0d32a8d
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:10:52Z'
      beforeDeletion: eJxlkk1vGyEQhv9KtOem4vvDtyg+1CdXTdtDoxxgGJxttrBi164sy/+9sE6dVBUX5hnmHeaFU9enA6Y5l2O3unk8dS7kce5z+pyHHhrrNvFbyr8Thu7DTefGcThuS8BSU6SCgAPO+D95q18vcSsO/Q6nuTFNfBTBozFecIdGgzWWRwUMmXU+giAucoIgGGUiUsED06C4UCiBBt7UdiXvxybWgpc+hbZ/QCg4NzK4ab6rt+0x3C09GWH6ltBbIr9SvaJkJdlHRayh+kc7n9wvbMeC/xtNo4MLwuj2w6I6PrtpYV/QhWMjBSEn6Id3E2/T1v9EmO+fXdotk0+zm/dTy93vS6l+N7gfg3tv1MPktgcspQ9LTd1O9SFa5kC781NFecTi5gs8vRr9KeeXadPI4/WiT/+YLQRYyg0SGYj1pC4bjSSokEbniGeOa08kNYTy6m8lMtrYrAcbKIpl7pIBp6lPu/VVlzFlOABnwjJUMgZldNCWMkQIgVMFKirBJVSuaQQwpsqhdzJSybm+uHfoX6ekLdwPOH2/Ds4v1u0Wx9c5vXqZC4Zl7IYtqNrc1c/CjYQQUTKGxnkVNbeCBWdVZDFarwxqIix3xESgtD58/XCBNsn5OC4tNql2G4bufP4Dpxjsaw==
      sinceReady: {source: 28837c59e82a7a91cd98eba55f623839c64b9a68285f5e5bf3dfead2e0d32a8d, ran: [Job default/hook]}
      details: {cause: 'The pre-delete hook Job default/hook has not finished: it is still running', advice: [{name: skip-hooks, action: 'To delete the Component without hooks, run', command: [kubectl, patch, component.core.cs.sap.com/app, -n, default, --type=merge, -p, '{"spec":{"skipHooks":true}}']}], objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-delete, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: fe5d603124ea7c2e, component-operator.cs.sap.com/owner-id: 6e3f931a-c98b-47cf-b5dc-779357ad2696/default/app, component-operator.cs.sap.com/digest: 16b335d8da7850b85f736093d0723e3d47db80f7538c7111425c549d52cdaa1d}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: 4ds4ltizaeabsfqau7ev7irdl3fcnxim4y5f7tvdgc2gk5v2x75a}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: 554ab657-0b9d-4a3b-892a-3a0832788b5d
      creationTimestamp: '2027-01-05T17:10:52Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:52Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '29'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:10:52Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-af265b53-93f4-4e69-991e-2db7ba709545
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: af265b53-93f4-4e69-991e-2db7ba709545}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 971c0a55-d596-42a9-86b4-50ca2fc11000
      creationTimestamp: '2027-01-05T17:10:52Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"af265b53-93f4-4e69-991e-2db7ba709545"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: cef85848-224c-4b17-b919-92ecf0fb037c
      creationTimestamp: '2027-01-05T17:10:51Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 6e3f931a-c98b-47cf-b5dc-779357ad2696
      creationTimestamp: '2027-01-05T17:10:51Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: de1dbf4f-d7cc-49c2-bc6f-7c766329c2d1
      creationTimestamp: '2027-01-05T17:10:51Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 4658368e-a9cf-4b8c-943d-8607dc32aa63
      creationTimestamp: '2027-01-05T17:10:52Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:52Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: I/19muXVcnEx3ErviprWExa5sCxj/yVF84958R66vC8=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: f9df2a83-0ce3-4803-9d6c-e81a786e32de
      creationTimestamp: '2027-01-05T17:10:52Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:52Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:9c6e65a30e385cdfe522e8ab6f73942da96f2ff9b68e70493a08fc119813f6d1': {}, 'f:c21acb30d981c0c55c1c897c6041610cbfc9ded6627017c76a92e111e1e5ebc5': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '23'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJhZjI2NWI1My05M2Y0LTRlNjktOTkxZS0yZGI3YmE3MDk1NDUiLCJjbHVzdGVyIjoiNmUzZjkzMWEtYzk4Yi00N2NmLWI1ZGMtNzc5MzU3YWQyNjk2IiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTA6NTJaIiwiZmluZ2VycHJpbnQiOiJhZjI2NWI1My05M2Y0LTRlNjktOTkxZS0yZGI3YmE3MDk1NDUuNjU0MjJlYTE4YTUxZmFjN2Q0OWY1NWE4MzYyMjJiZTYiLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiNDRjOTEzOGUwNWQwOWIwYjBiOWY4NTBlNmUxZmFhMGIyYTM3YjA1MTgwMTM2ZTVhMGI1ZjlmYzQyMWM5ZDFlNCIsInJ1bGVzVmVyc2lvbiI6M30sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      values: eJw1TzsOwjAMvQrKjKidJmnDxgVYGEMGJ3YEUvmoLWJAvTuNEIOf/T56kj8q0zBMar/5KGDdtjpZScIsTDtc5aBGuvNheF7o+Lqp7UYVw4WotOIzskstgyOdtLZYSNBKbwS0h9zZToz3BjL63mVCyZ1L2tQOa4qtu0+9RjSSoHPWY/VCUCfJo8zVr8OpYsM0U/N+jFzZ+QUA+E+oGH9XoWGSuKzkPV5nqW8FWCtjXL6rDT71
      sealed-values: eTqTEIl69PE4VSNrmqKkpimrTsIOwtDwU0nAZcp7H/HKTrFkH8h7eTeZgQZP9nbxo5rXORTpL7ULwBFOO04+ugc7COu5oTLPP3KqBUhLdGfcS3rJP1RqOi+yaJ2sN1VBREFFkhH+rCAsk3weMW6M3oG6SL8k6V/jo0c3gupvM/2RT426sz0cKm2Loe+d+4AuwivJap+el9k9htrSPTjqct7Dw/ne9lQJfR2uRMspIlbl5QyfO8s0H3sb7L9svt5QbAoUZA==
      9c6e65a30e385cdfe522e8ab6f73942da96f2ff9b68e70493a08fc119813f6d1: eJw9T7FuQjEM/BWUufDUlU/ogDp1QQx+ycFLSeIoMQiE+Pc6RjRT7nx3Pu8fjmr8QeuRi9uu3Ezil+n66T5W7hxLGNwXzwNmCAUSUkpdpbCQqKsbXpDypi/TwnwentqwDkgQDGuP+ZJIEKYGCvc1HQVtyAqu+nmqpFDGYCxAcaIZybLf017JmyTgSJckZusV3goIch0rDPyznotQLHqfwv3DxUwny8CNVI8Nt9P0y/PWDn53yGpxz4MyDV2oyTen6O9jtHsV1nf4A0JHZt4=
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      c21acb30d981c0c55c1c897c6041610cbfc9ded6627017c76a92e111e1e5ebc5: eJw1jbEOwjAMRH+l8swAAwszEx2RkCrE4MYGAjSpHBcEUf6duIjt7p7vnCH2N3aaYNMcM+DoDyzJx1A9PFewaODuA5nbsxNWSwZWJFSsaYaAAxumHkplScWHy/ZPX1Hmcse7T9uuu+uS3lDKqV46ofmraRtJI7rfEp9xeiiULynaMTo=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 4ds4ltizaeabsfqau7ev7irdl3fcnxim4y5f7tvdgc2gk5v2x75a}
      annotations: {component-operator.cs.sap.com/owner-id: 6e3f931a-c98b-47cf-b5dc-779357ad2696/default/app, component-operator.cs.sap.com/digest: 70bf4dbe88b43ae87c9893f6c2e29abfc40af30ec42124f143d27c6346e5c1d3}
      namespace: default
      uid: f9ceeb73-a2d1-43f2-a6e4-cf1d3b2f446b
      creationTimestamp: '2027-01-05T17:10:52Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:52Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '22'
    data:
      word: WWVKektLNVloMGR5
    type: Opaque
