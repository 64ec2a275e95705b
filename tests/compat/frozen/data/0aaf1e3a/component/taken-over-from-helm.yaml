# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:41.944585+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 393c09d4-5ab0-4f9d-b00d-4c2889e2a874
      creationTimestamp: '2027-01-05T17:10:40Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:40Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:40Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '17'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n"}
    status:
      observedGeneration: 1
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--4070473a83cf18873784630a909b64c28a0fe0e02673933ff46db9e974f9d3da
      uid: ed59d9a8-9370-4b24-83dd-2bf43166603c
      creationTimestamp: '2027-01-05T17:10:40Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:40Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '19'
    spec:
      blueprint: app
      digest: 4070473a83cf18873784630a909b64c28a0fe0e02673933ff46db9e974f9d3da
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: 7bf15805-214c-488d-993e-59d44f8073a0
      creationTimestamp: '2027-01-05T17:10:40Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:40Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}, 'f:values': {'f:n': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:40Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '26'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
      values: {n: 1}
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/4070473a83cf18873784630a909b64c28a0fe0e02673933ff46db9e974f9d3da', digest: 4070473a83cf18873784630a909b64c28a0fe0e02673933ff46db9e974f9d3da, revision: 'generation:1'}, digest: 6e9b3365fc65306c5ccc59d4efee185a92b65cc14d482f593c63b6a50302d8cd}
      lastAttemptedDigest: 4070473a83cf18873784630a909b64c28a0fe0e02673933ff46db9e974f9d3da
      lastAttemptedRevision: generation:1
      processingDigest: b2e07854e661d67f247a49d419f92dda5b0fefa2c9aa464aa7b29c20cc1158c6
      revision: 1
      lastProcessingDigest: b2e07854e661d67f247a49d419f92dda5b0fefa2c9aa464aa7b29c20cc1158c6
      operation: {type: Upgrade, stage: Done, revision: 1, startedAt: '2026-01-01T00:00:00.123456Z', digest: e701225452cdc5101344cdca00c791ef7b832841aafde7f93b225a2a3c24669d, processingDigest: b2e07854e661d67f247a49d419f92dda5b0fefa2c9aa464aa7b29c20cc1158c6, takeover: {offset: 0}}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: caa92d7a80193196d3f9e4c76871786dd8b7726ea835148c1ce77a7b8b0a1739, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:40.517075Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:10:40Z', message: All objects are ready (1)}]
      keyFingerprint: 7bf15805-214c-488d-993e-59d44f8073a0.c73b73c2b73cd8bf614686b07b2460e1
      cluster: local
      clusterID: e840922c-eed9-47fa-a526-ee9bf871498a
      lastObservedAt: '2027-01-05T17:10:40.535Z'
      existingObjects: {digest: 7d1a5838afe605754b77c5361c19c143, since: '2027-01-05T17:10:40.535463Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: 16cb58a016ff9aae, target: b9da4ef51ec98af1cf7f3ed50452c766835621beb21d1e33c2777cea05b1ec07}
      appliedGeneration: 1
      lastAppliedDigest: 4070473a83cf18873784630a909b64c28a0fe0e02673933ff46db9e974f9d3da
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:10:40Z'
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-7bf15805-214c-488d-993e-59d44f8073a0
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 7bf15805-214c-488d-993e-59d44f8073a0}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 3fe22814-9741-438c-8ea0-9715807ae1e9
      creationTimestamp: '2027-01-05T17:10:40Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:40Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"7bf15805-214c-488d-993e-59d44f8073a0"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '18'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: fceb4d87-2ece-4c12-8473-288cd7faf3d4
      creationTimestamp: '2027-01-05T17:10:38Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: e840922c-eed9-47fa-a526-ee9bf871498a
      creationTimestamp: '2027-01-05T17:10:38Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 0952593b-e947-47d5-8c7d-fb51d68930dc
      creationTimestamp: '2027-01-05T17:10:38Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: sh.helm.release.v1.app.v1
      labels: {owner: helm, name: app, version: '1', status: deployed}
      namespace: default
      uid: ea0710db-252e-4deb-8bdf-d2c12d821c68
      creationTimestamp: '2027-01-05T17:10:40Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:40Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:release': {}}, 'f:metadata': {'f:labels': {'f:name': {}, 'f:owner': {}, 'f:status': {}, 'f:version': {}}}}}]
      resourceVersion: '11'
    data:
      release: SDRzSUFCQWtQV3NDLzBWUVhVL0NNQlQ5SzZUUE9ydWlJTHdKYkJOSk5DR3dqQmxpU3R0MXhYNHNySnRaeVA2N2F6V2EzSmR6Y2o3dXZWZWdzV0oxaFFrRDh4R2dyTUNOdE9CbUJJUXV6RUJkZ2NTMS9hQ3NrcVpqMUlrUVJKTmJHQTZ6ZzNEdUp3alIrUDVoTW4yYzVhQWZ6S1RFRit2ZGlsbE1zY1VlNEVxazdGSUxvMTFPaTF5UDYzZW9MazNsY1BzdkNBTVlRSi9YWXRtd2V1QjBJK1dBTFZPVnhOWlQ3OWUvakQvNmpwNkNEaXZwQW4vYndTRmJWS2xLTzRKa2V6b2JUcy9SQmlQWjVDdkQ5eWc5RTVYQ3BRb2xUZUxQUTdZdDM4UmllbEt4elhlRzU4bkxiS2xmSVZHREhtNUxta1NUcFhqaUZNMDY1MmZqbWhNVk4za1UxeVFweTUxTzdYb1ZkZXZuTDA2eXRLWEpuaGNaM0lEK09HeFVDUG16K2RIL3l1aENjUDhmZDNYWTk5L08yUzFibFFFQUFBPT0=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      annotations: {component-operator.cs.sap.com/owner-id: e840922c-eed9-47fa-a526-ee9bf871498a/default/app, component-operator.cs.sap.com/digest: caa92d7a80193196d3f9e4c76871786dd8b7726ea835148c1ce77a7b8b0a1739}
      namespace: default
      uid: 4c2943e9-d89b-4d7c-896f-6c2aee06c257
      creationTimestamp: '2027-01-05T17:10:40Z'
      resourceVersion: '24'
      labels: {component-operator.cs.sap.com/owner-id: lrjer5grgz65ohl2czekunwkhy4bij25nqgm6ibhd6wjpf5usp4a}
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:40Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: bWFkZUJ5SGVsbTEy
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-operator-random
      namespace: component-system
      uid: d555e3d9-173a-4bed-b49f-b4fdf82f1e1d
      creationTimestamp: '2027-01-05T17:10:40Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:40Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '20'
    immutable: true
    data:
      key: sYRDsJtadZVBsTo3QqSqS0Ra9vMlvN99+dQW8Y5hL8E=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 357388f6-b3f0-4fb5-9f96-bb6889630e9f
      creationTimestamp: '2027-01-05T17:10:40Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:40Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:b9da4ef51ec98af1cf7f3ed50452c766835621beb21d1e33c2777cea05b1ec07': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '22'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI3YmYxNTgwNS0yMTRjLTQ4OGQtOTkzZS01OWQ0NGY4MDczYTAiLCJjbHVzdGVyIjoiZTg0MDkyMmMtZWVkOS00N2ZhLWE1MjYtZWU5YmY4NzE0OThhIiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTA6NDBaIiwiZmluZ2VycHJpbnQiOiI3YmYxNTgwNS0yMTRjLTQ4OGQtOTkzZS01OWQ0NGY4MDczYTAuYzczYjczYzJiNzNjZDhiZjYxNDY4NmIwN2IyNDYwZTEiLCJvcGVyYXRpb24iOnsidHlwZSI6IlVwZ3JhZGUiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwic3RhcnRlZEF0IjoiMjAyNi0wMS0wMVQwMDowMDowMC4xMjM0NTZaIiwiZGlnZXN0IjoiZTcwMTIyNTQ1MmNkYzUxMDEzNDRjZGNhMDBjNzkxZWY3YjgzMjg0MWFhZmRlN2Y5M2IyMjVhMmEzYzI0NjY5ZCIsInRha2VvdmVyIjp7Im9mZnNldCI6MH19LCJmb2xsb3dzX3Bvc2l0aW9ucyI6ZmFsc2UsImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      sealed-values: 54DIHWQF5v2YI+oWWcXgZYNRAOumJAXVCbwVfxRMSj5TOVk6foDsmByEG4BHTLxpH/acA6jqw2tDzgQ74fyW5fXlwVAZbO10MI4Ev3gZoSc3OEbUteEo6M21sED7CdFFGyo/zjjlLfC6OiUiql+3CipdD3QHII4pRods8r2GJL9LhnfYlTq9EOoe0PQUsvXyXhyMDFiGXJ/JExQRQ3QUAs4PbUQYh+9Hr1DLI2OyeAM2bPwVilAOyWHZPg7g68hn+70N9AyC95o1TVtdQfuJnJi+
      values: eJw1j81qAzEMhF8l+FwaWf7d3tJTT730uPFBtmRa8KZlsyGUkHePXehF0nwzDOimCrV2Vi+7mwJGYzA7ycIsTM+641mtdOJD+/mk98uinnaqYsAsRqSw9zmQ51iqjd644E0tYLP2E0C0tZRgyVK/NMbJ0qQRchgdzlY3NrscQy4CAYE85s7mWX1IWWUb/l9mULVn2mh//V55qOMFAPR/QqXU50Isr79v0haNnVZqZ0n3blzXr03GizP0+pTuD8gsQ2g=
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      b9da4ef51ec98af1cf7f3ed50452c766835621beb21d1e33c2777cea05b1ec07: eJw1jbEOwjAMRH+l8sxSRkbEwI7Eghjc2EWBJqkcF4Si/HvjIra7e75zgTQ82WmGQ3crgLO/smSfYvPw7mHXwctHMndhJ6yWBFYkVGxpgYiBDdMAtbGs4uPj9KefJFs5IPHxe+Yp9Huo9d4undD21bSN5Bndb4lHXCaFugIxxzFa
