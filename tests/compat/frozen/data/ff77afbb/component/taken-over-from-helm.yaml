# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:12.663260+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: fd403c38-5b7f-44d9-91cc-51176a9f25cf
      creationTimestamp: '2027-01-05T17:10:08Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 0ea94ac7-0dba-4b49-89da-26efa72ab611
      creationTimestamp: '2027-01-05T17:10:08Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 1b38e335-76ea-4fbe-8901-7a1f9360e6b1
      creationTimestamp: '2027-01-05T17:10:08Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}, 'f:values': {'f:n': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:11Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      operation: {type: Upgrade, stage: Done, revision: 1, startedAt: '2026-01-01T00:00:00.123456Z', digest: e701225452cdc5101344cdca00c791ef7b832841aafde7f93b225a2a3c24669d, result: {values: ed156749150fef9c, objects: aca5cb154ddfe5ab, hooks: 33ea8a78f520f455}, processingDigest: b2e07854e661d67f247a49d419f92dda5b0fefa2c9aa464aa7b29c20cc1158c6, takeover: {offset: 0}}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: caa92d7a80193196d3f9e4c76871786dd8b7726ea835148c1ce77a7b8b0a1739, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:11.050479Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:10:11Z', message: All objects are ready (1)}]
      keyFingerprint: 1b38e335-76ea-4fbe-8901-7a1f9360e6b1.69307c7c965898589771e4e363b51d25
      cluster: local
      clusterID: b9c06991-2c17-4581-9c96-f431195f3f2b
      lastObservedAt: '2027-01-05T17:10:11.082Z'
      existingObjects: {digest: b30f96c36f3893e8500d260e002ec7ea, since: '2027-01-05T17:10:11.076644Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: 16cb58a016ff9aae, target: b9da4ef51ec98af1cf7f3ed50452c766835621beb21d1e33c2777cea05b1ec07}
      appliedGeneration: 1
      lastAppliedDigest: 4070473a83cf18873784630a909b64c28a0fe0e02673933ff46db9e974f9d3da
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:10:11Z'
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-1b38e335-76ea-4fbe-8901-7a1f9360e6b1
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 1b38e335-76ea-4fbe-8901-7a1f9360e6b1}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: f4c0b411-f6bf-43ae-b2df-1501feba8302
      creationTimestamp: '2027-01-05T17:10:08Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"1b38e335-76ea-4fbe-8901-7a1f9360e6b1"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '18'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 065b3dfe-97d4-4700-a63f-2983d5ef6cfe
      creationTimestamp: '2027-01-05T17:10:00Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: b9c06991-2c17-4581-9c96-f431195f3f2b
      creationTimestamp: '2027-01-05T17:10:00Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: e1f4ea50-e696-4359-8320-de97fdba1b2c
      creationTimestamp: '2027-01-05T17:10:00Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: d02d5f1c-f6cf-4420-bffc-a0ec4de6a44d
      creationTimestamp: '2027-01-05T17:10:08Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:release': {}}, 'f:metadata': {'f:labels': {'f:name': {}, 'f:owner': {}, 'f:status': {}, 'f:version': {}}}}}]
      resourceVersion: '11'
    data:
      release: SDRzSUFQQWpQV3NDLzBWUVhVL0NNQlQ5SzZUUE9ydWlJTHdKYkJOSk5DR3dqQmxpU3R0MXhYNHNySnRaeVA2N2F6V2EzSmR6Y2o3dXZWZWdzV0oxaFFrRDh4R2dyTUNOdE9CbUJJUXV6RUJkZ2NTMS9hQ3NrcVpqMUlrUVJKTmJHQTZ6ZzNEdUp3alIrUDVoTW4yYzVhQWZ6S1RFRit2ZGlsbE1zY1VlNEVxazdGSUxvMTFPaTF5UDYzZW9MazNsY1BzdkNBTVlRSi9YWXRtd2V1QjBJK1dBTFZPVnhOWlQ3OWUvakQvNmpwNkNEaXZwQW4vYndTRmJWS2xLTzRKa2V6b2JUcy9SQmlQWjVDdkQ5eWc5RTVYQ3BRb2xUZUxQUTdZdDM4UmllbEt4elhlRzU4bkxiS2xmSVZHREhtNUxta1NUcFhqaUZNMDY1MmZqbWhNVk4za1UxeVFweTUxTzdYb1ZkZXZuTDA2eXRLWEpuaGNaM0lEK09HeFVDUG16K2RIL3l1aENjUDhmZDNYWTk5L08yUzFibFFFQUFBPT0=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      annotations: {component-operator.cs.sap.com/owner-id: b9c06991-2c17-4581-9c96-f431195f3f2b/default/app, component-operator.cs.sap.com/digest: caa92d7a80193196d3f9e4c76871786dd8b7726ea835148c1ce77a7b8b0a1739}
      namespace: default
      uid: ffa82638-5c49-4314-bf56-12013125bd86
      creationTimestamp: '2027-01-05T17:10:08Z'
      resourceVersion: '24'
      labels: {component-operator.cs.sap.com/owner-id: mctmxtl26dyk3bmzwquisftplrier5bqc42wukcknymk6dbydzyq}
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:11Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: bWFkZUJ5SGVsbTEy
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-operator-random
      namespace: component-system
      uid: b8b761e8-b92d-41d8-8fd1-a27276461446
      creationTimestamp: '2027-01-05T17:10:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '20'
    immutable: true
    data:
      key: 9N7zWPN4cdsstDUYX5ZDMnMBlO6C6dPfz0OgM6FRp08=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 53deeda3-d34e-462d-ac39-bb47bc7f395a
      creationTimestamp: '2027-01-05T17:10:11Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:11Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:b9da4ef51ec98af1cf7f3ed50452c766835621beb21d1e33c2777cea05b1ec07': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '22'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIxYjM4ZTMzNS03NmVhLTRmYmUtODkwMS03YTFmOTM2MGU2YjEiLCJjbHVzdGVyIjoiYjljMDY5OTEtMmMxNy00NTgxLTljOTYtZjQzMTE5NWYzZjJiIiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTA6MDhaIiwiZmluZ2VycHJpbnQiOiIxYjM4ZTMzNS03NmVhLTRmYmUtODkwMS03YTFmOTM2MGU2YjEuNjkzMDdjN2M5NjU4OTg1ODk3NzFlNGUzNjNiNTFkMjUiLCJvcGVyYXRpb24iOnsidHlwZSI6IlVwZ3JhZGUiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwic3RhcnRlZEF0IjoiMjAyNi0wMS0wMVQwMDowMDowMC4xMjM0NTZaIiwiZGlnZXN0IjoiZTcwMTIyNTQ1MmNkYzUxMDEzNDRjZGNhMDBjNzkxZWY3YjgzMjg0MWFhZmRlN2Y5M2IyMjVhMmEzYzI0NjY5ZCIsInRha2VvdmVyIjp7Im9mZnNldCI6MH19LCJmb2xsb3dzX3Bvc2l0aW9ucyI6ZmFsc2UsImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      sealed-values: qEzINXkn+x5t4cO5uKLZEImsJk+GEP7ELjoZGP7oJBbsu9TSO/HPkIClZQlc2TCep69V3ZHgD878jGdk9CXSdRCTmUFW5Aa03Dr/QDKOlv/1aXjoe9nZU32FmLEf3EhtmC1H8eC07D6C2UkfrwGG5wAU1SDMY5dUfEePHS+EsXNt4h3Qrb23S/v/5E8Kr04jddsk7Aeidiaau4shSfBrDTUMh5BSq3pN9JdVdodv0mGJRNBiSi7FqFEgY7SiGHZ5eFOmMzX6J0Mmv57v3iQCUCty
      values: eJw1j7FuwzAMRH8l0FwklGjJVLZ2ytSlo6uBMik0gJwWjoOgCPLvlYYOPIJ3xAPuYWau9WqOu4cBcYgue80qosJ72+zJrHyR1/rzxe+3xbzsDINDimW06KMPmD1xLJ5GLeiGqIJA1FHZKUSLUXEo2eJIfqQQNHSGH4rvG62bixAVihIyzM2bJvOh86pbz/tI7noQ3vhw/16lX583ALD/HyalpguLvv2etC7WNbdwvWp6tuC+njftFSdo+JSef/IGQkQ=
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      b9da4ef51ec98af1cf7f3ed50452c766835621beb21d1e33c2777cea05b1ec07: eJw1jbEOwjAMRH+l8sxSRkbEwI7Eghjc2EWBJqkcF4Si/HvjIra7e75zgTQ82WmGQ3crgLO/smSfYvPw7mHXwctHMndhJ6yWBFYkVGxpgYiBDdMAtbGs4uPj9KefJFs5IPHxe+Yp9Huo9d4undD21bSN5Bndb4lHXCaFugIxxzFa
