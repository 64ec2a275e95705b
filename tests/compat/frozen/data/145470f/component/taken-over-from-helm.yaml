# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:13.182901+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: e731e496-541c-4d5d-9e44-efbecfdfbb23
      creationTimestamp: '2027-01-05T17:11:11Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: b872710d-8f6c-4cbb-8d07-2916ed0601c9
      creationTimestamp: '2027-01-05T17:11:11Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 887b6019-690d-4519-8740-4d2bea4c50f3
      creationTimestamp: '2027-01-05T17:11:11Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}, 'f:values': {'f:n': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: caa92d7a80193196d3f9e4c76871786dd8b7726ea835148c1ce77a7b8b0a1739, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:11.651663Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:11:11Z', message: All objects are ready (1)}]
      keyFingerprint: 887b6019-690d-4519-8740-4d2bea4c50f3.00cf061a403021fb40d663c07a751705
      cluster: local
      clusterID: 5001c216-1a25-457b-b267-1d048470f705
      lastObservedAt: '2027-01-05T17:11:11.658Z'
      existingObjects: {digest: a73e011f058b7febb1aa1d0f08742eb2, since: '2027-01-05T17:11:11.656191Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: 16cb58a016ff9aae, target: b9da4ef51ec98af1cf7f3ed50452c766835621beb21d1e33c2777cea05b1ec07}
      appliedGeneration: 1
      lastAppliedDigest: 4070473a83cf18873784630a909b64c28a0fe0e02673933ff46db9e974f9d3da
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:11Z'
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-887b6019-690d-4519-8740-4d2bea4c50f3
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 887b6019-690d-4519-8740-4d2bea4c50f3}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: caf0187c-6d49-464d-ae69-cb2652670474
      creationTimestamp: '2027-01-05T17:11:11Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"887b6019-690d-4519-8740-4d2bea4c50f3"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '18'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 42514710-8a99-4226-8f5d-0d764729d3f4
      creationTimestamp: '2027-01-05T17:11:10Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 5001c216-1a25-457b-b267-1d048470f705
      creationTimestamp: '2027-01-05T17:11:10Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 6413c7af-658d-495d-a13d-93bd918e4e45
      creationTimestamp: '2027-01-05T17:11:10Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 0edd72de-5abf-47bc-b435-8131e3361ba0
      creationTimestamp: '2027-01-05T17:11:11Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:release': {}}, 'f:metadata': {'f:labels': {'f:name': {}, 'f:owner': {}, 'f:status': {}, 'f:version': {}}}}}]
      resourceVersion: '11'
    data:
      release: SDRzSUFDOGtQV3NDLzBWUVhVL0NNQlQ5SzZUUE9ydWlJTHdKYkJOSk5DR3dqQmxpU3R0MXhYNHNySnRaeVA2N2F6V2EzSmR6Y2o3dXZWZWdzV0oxaFFrRDh4R2dyTUNOdE9CbUJJUXV6RUJkZ2NTMS9hQ3NrcVpqMUlrUVJKTmJHQTZ6ZzNEdUp3alIrUDVoTW4yYzVhQWZ6S1RFRit2ZGlsbE1zY1VlNEVxazdGSUxvMTFPaTF5UDYzZW9MazNsY1BzdkNBTVlRSi9YWXRtd2V1QjBJK1dBTFZPVnhOWlQ3OWUvakQvNmpwNkNEaXZwQW4vYndTRmJWS2xLTzRKa2V6b2JUcy9SQmlQWjVDdkQ5eWc5RTVYQ3BRb2xUZUxQUTdZdDM4UmllbEt4elhlRzU4bkxiS2xmSVZHREhtNUxta1NUcFhqaUZNMDY1MmZqbWhNVk4za1UxeVFweTUxTzdYb1ZkZXZuTDA2eXRLWEpuaGNaM0lEK09HeFVDUG16K2RIL3l1aENjUDhmZDNYWTk5L08yUzFibFFFQUFBPT0=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      annotations: {component-operator.cs.sap.com/owner-id: 5001c216-1a25-457b-b267-1d048470f705/default/app, component-operator.cs.sap.com/digest: caa92d7a80193196d3f9e4c76871786dd8b7726ea835148c1ce77a7b8b0a1739}
      namespace: default
      uid: 0f50e75a-ea78-42c2-bcba-5ffb9ca2cc56
      creationTimestamp: '2027-01-05T17:11:11Z'
      resourceVersion: '24'
      labels: {component-operator.cs.sap.com/owner-id: iamqztk33lgtkdzeyoyjiajyzawttc56smr3p3zsn2yr5ikuovpa}
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: bWFkZUJ5SGVsbTEy
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-operator-random
      namespace: component-system
      uid: b37c4807-f781-4536-91e8-8b04eacc7fb9
      creationTimestamp: '2027-01-05T17:11:11Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '20'
    immutable: true
    data:
      key: qGBarhzz+y8ta81N15pXSksgW2hG+grctKvUgsKROnA=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 617b6152-e92f-47d1-9c27-9b14cabce1c2
      creationTimestamp: '2027-01-05T17:11:11Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:11Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:b9da4ef51ec98af1cf7f3ed50452c766835621beb21d1e33c2777cea05b1ec07': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '22'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI4ODdiNjAxOS02OTBkLTQ1MTktODc0MC00ZDJiZWE0YzUwZjMiLCJjbHVzdGVyIjoiNTAwMWMyMTYtMWEyNS00NTdiLWIyNjctMWQwNDg0NzBmNzA1IiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTE6MTFaIiwiZmluZ2VycHJpbnQiOiI4ODdiNjAxOS02OTBkLTQ1MTktODc0MC00ZDJiZWE0YzUwZjMuMDBjZjA2MWE0MDMwMjFmYjQwZDY2M2MwN2E3NTE3MDUiLCJvcGVyYXRpb24iOnsidHlwZSI6IlVwZ3JhZGUiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwic3RhcnRlZEF0IjoiMjAyNi0wMS0wMVQwMDowMDowMC4xMjM0NTZaIiwiZGlnZXN0IjoiZTcwMTIyNTQ1MmNkYzUxMDEzNDRjZGNhMDBjNzkxZWY3YjgzMjg0MWFhZmRlN2Y5M2IyMjVhMmEzYzI0NjY5ZCIsInRha2VvdmVyIjp7Im9mZnNldCI6MH19LCJmb2xsb3dzX3Bvc2l0aW9ucyI6ZmFsc2V9
      sealed-values: R4fWH/XNFy2UWvv0vtfD/OLncDiW5hmr+ZOqbU0hGpIK3HKbWnfvwn5j++Cn/l9KwmANm1BGNDhs00jkaUk6rcZWzvcImiEMdZvubhU8F5urRjEawcOKWDivQCTKkIrzey3CBXWQkUs6VlG2o8WWr/Tck6zV37KOUZrMIzwfrFJyTh2lR0Mz3LznHnpn5RgFm9XXtU/zTe7kMj6i3f4AROL/hFsgUQw/onu5dMpue50ibnxHwzzKa7s9STwakEpz/d9Hc8U7URiJI80hEuAkLQ==
      values: eJw1TzFuwzAQ+0qguUikk06xs7VTpi4dXQ2U74wGkNPCcRAUQf5eKUAXEiB5JO5uRpRyMYfN3Vgh7ymzZhVRwdZVeTALzvJafr7wfp3Ny8YIRw45c4T4LN3IFIPH6AM59EBfOVgGkev6jnqCgHO0iJ2Inby0Dg4TN4Zodi0ptFfifdWGwXzouOja/OdebrgTrNjdvpfn/efVWuv+EyalinMte/s9apkdVXVCuWh6VOO2nFZtLw621qf0+AOG0UMV
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      b9da4ef51ec98af1cf7f3ed50452c766835621beb21d1e33c2777cea05b1ec07: eJw1jbEOwjAMRH+l8sxSRkbEwI7Eghjc2EWBJqkcF4Si/HvjIra7e75zgTQ82WmGQ3crgLO/smSfYvPw7mHXwctHMndhJ6yWBFYkVGxpgYiBDdMAtbGs4uPj9KefJFs5IPHxe+Yp9Huo9d4undD21bSN5Bndb4lHXCaFugIxxzFa
