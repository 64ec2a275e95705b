# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:47:54.542598+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 1ffcd2fa-353d-49e6-bcf3-7d1eb379073e
      creationTimestamp: '2027-01-09T18:47:34Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:34Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:34Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:37Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '18'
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
      uid: 2db4962c-a500-4e1a-a97b-e43d4ebe7409
      creationTimestamp: '2027-01-09T18:47:37Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:37Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 13ed9b9e-91ee-49e3-bb0d-ef72bc5da51e
      creationTimestamp: '2027-01-09T18:47:34Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:34Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}, 'f:values': {'f:n': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:35Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      operation: {type: Upgrade, stage: Done, revision: 1, startedAt: '2026-01-01T00:00:00.123456Z', digest: e701225452cdc5101344cdca00c791ef7b832841aafde7f93b225a2a3c24669d, result: {values: ed156749150fef9c, objects: aca5cb154ddfe5ab, hooks: 33ea8a78f520f455}, processingDigest: b2e07854e661d67f247a49d419f92dda5b0fefa2c9aa464aa7b29c20cc1158c6, takeover: {offset: 0}, converted: {keepsRandomTriggers: true, keepsVolumes: true, ignoresArgoHooks: true, defersRelease: true, gated: true}}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: caa92d7a80193196d3f9e4c76871786dd8b7726ea835148c1ce77a7b8b0a1739, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:47:46.333493Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-09T18:47:47Z', message: All objects are ready (1)}]
      keyFingerprint: 13ed9b9e-91ee-49e3-bb0d-ef72bc5da51e.eebaaf5d9cd2c468ac67605a332bd073
      cluster: local
      clusterID: c21d3e3d-4162-46a4-a304-376988d17783
      lastObservedAt: '2027-01-09T18:47:47.574Z'
      existingObjects: {digest: 986291963c8214f55f55abd7d1747404, since: '2027-01-09T18:47:47.473647Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: 16cb58a016ff9aae, target: dfdc2b5bdd70392b72c11587a6a06e4bc01210ca4e4a627ff2e1e86cd736f157}
      appliedGeneration: 1
      lastAppliedDigest: 4070473a83cf18873784630a909b64c28a0fe0e02673933ff46db9e974f9d3da
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-09T18:47:47Z'
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-13ed9b9e-91ee-49e3-bb0d-ef72bc5da51e
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 13ed9b9e-91ee-49e3-bb0d-ef72bc5da51e}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 45c4c89c-b431-4c92-ba55-1f6c32258b10
      creationTimestamp: '2027-01-09T18:47:36Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:47:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"13ed9b9e-91ee-49e3-bb0d-ef72bc5da51e"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '17'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 531844ff-f6cf-40ff-a372-83f268a02362
      creationTimestamp: '2027-01-09T18:46:38Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:46:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: c21d3e3d-4162-46a4-a304-376988d17783
      creationTimestamp: '2027-01-09T18:46:38Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:46:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 4d1df5ca-da15-49cd-a04d-5a5b968c638e
      creationTimestamp: '2027-01-09T18:46:38Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:46:38Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 42d5d10f-a278-4c29-af01-dda3ee1db935
      creationTimestamp: '2027-01-09T18:47:33Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-09T18:47:33Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:release': {}}, 'f:metadata': {'f:labels': {'f:name': {}, 'f:owner': {}, 'f:status': {}, 'f:version': {}}}}}]
      resourceVersion: '11'
    data:
      release: SDRzSUFNU0FRbXNDLzBWUVhVL0NNQlQ5SzZUUE9ydWlJTHdKYkJOSk5DR3dqQmxpU3R0MXhYNHNySnRaeVA2N2F6V2EzSmR6Y2o3dXZWZWdzV0oxaFFrRDh4R2dyTUNOdE9CbUJJUXV6RUJkZ2NTMS9hQ3NrcVpqMUlrUVJKTmJHQTZ6ZzNEdUp3alIrUDVoTW4yYzVhQWZ6S1RFRit2ZGlsbE1zY1VlNEVxazdGSUxvMTFPaTF5UDYzZW9MazNsY1BzdkNBTVlRSi9YWXRtd2V1QjBJK1dBTFZPVnhOWlQ3OWUvakQvNmpwNkNEaXZwQW4vYndTRmJWS2xLTzRKa2V6b2JUcy9SQmlQWjVDdkQ5eWc5RTVYQ3BRb2xUZUxQUTdZdDM4UmllbEt4elhlRzU4bkxiS2xmSVZHREhtNUxta1NUcFhqaUZNMDY1MmZqbWhNVk4za1UxeVFweTUxTzdYb1ZkZXZuTDA2eXRLWEpuaGNaM0lEK09HeFVDUG16K2RIL3l1aENjUDhmZDNYWTk5L08yUzFibFFFQUFBPT0=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      annotations: {component-operator.cs.sap.com/owner-id: c21d3e3d-4162-46a4-a304-376988d17783/default/app, component-operator.cs.sap.com/digest: caa92d7a80193196d3f9e4c76871786dd8b7726ea835148c1ce77a7b8b0a1739}
      namespace: default
      uid: 5dfcc6ba-b37e-4392-9cdd-0d88b2c52b95
      creationTimestamp: '2027-01-09T18:47:33Z'
      resourceVersion: '24'
      labels: {component-operator.cs.sap.com/owner-id: m27mxlc2uctpq3ovtbffnltczi6mhgj37wnjd5y2623zs4vefyeq}
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T18:47:47Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: bWFkZUJ5SGVsbTEy
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-operator-random
      namespace: component-system
      uid: 2dcf0825-6bf9-4b68-81a8-a36e56953088
      creationTimestamp: '2027-01-09T18:47:41Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:47:41Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '20'
    immutable: true
    data:
      key: VhsWQlkE3/oQi/lLlZYwTr+4pzy4jsa6R/gU10xyF3g=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 93614228-f264-4498-bc36-0af4f4b0a1e1
      creationTimestamp: '2027-01-09T18:47:46Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:47:46Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:dfdc2b5bdd70392b72c11587a6a06e4bc01210ca4e4a627ff2e1e86cd736f157': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '22'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIxM2VkOWI5ZS05MWVlLTQ5ZTMtYmIwZC1lZjcyYmM1ZGE1MWUiLCJjbHVzdGVyIjoiYzIxZDNlM2QtNDE2Mi00NmE0LWEzMDQtMzc2OTg4ZDE3NzgzIiwiY3JlYXRlZCI6IjIwMjctMDEtMDlUMTg6NDc6MzRaIiwiZmluZ2VycHJpbnQiOiIxM2VkOWI5ZS05MWVlLTQ5ZTMtYmIwZC1lZjcyYmM1ZGE1MWUuZWViYWFmNWQ5Y2QyYzQ2OGFjNjc2MDVhMzMyYmQwNzMiLCJvcGVyYXRpb24iOnsidHlwZSI6IlVwZ3JhZGUiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwic3RhcnRlZEF0IjoiMjAyNi0wMS0wMVQwMDowMDowMC4xMjM0NTZaIiwiZGlnZXN0IjoiZTcwMTIyNTQ1MmNkYzUxMDEzNDRjZGNhMDBjNzkxZWY3YjgzMjg0MWFhZmRlN2Y5M2IyMjVhMmEzYzI0NjY5ZCIsInRha2VvdmVyIjp7Im9mZnNldCI6MH19LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZX0=
      sealed-values: SyygbFGXI4QpXWz+OjXHseJumr5r8W7eYMwCkpL9mjYLIS/a1cw0NuIs/Tt+Hv9ZDi+RVIXxsDB3zsiGDmnWofidCL+laeeA4bYxYBdAW0672w8qieBsEAowjPIAwccTN3FIXXpOAoAI7ELxRWMX2Bg2l4IsLS/VuGPYpPM0QVRkLQyjBxKq1sI+vsq0yJDvQY30XppMTdXQGhQkRrucO88kSVYNM7NrU+f2tUyEgqu2Z94AmMP/lul1XX9qUfBE1fBIHOUXPM7GuqEQi1oL9oU=
      values: eJw1T7tOBDEM/JVTasQ5ib0POqioaCiXFI7tiJOygPb2dEKn+3eSgsJjecYzlm9OuNazezrcHGiIMWSybKqm/OgbvbiNv/S5/nzy22V1DwcHhMMoFMuMxSYLgWSC5oKIxFEy+RltFiqjSrYcpSCwTcMYcRz8NPQMwkK9o5KiEHst0o52blncu8lme9d7ae54VN75eP3etE8fFwDw/xsupYYrq738vlpdfWhs4Xq2dG/CdTvt1l9coMWndP8D8CJEBA==
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      dfdc2b5bdd70392b72c11587a6a06e4bc01210ca4e4a627ff2e1e86cd736f157: eJw1jrEOwjAMRH8FeUagMjIiBnYklqqq3MQpgTat4gBCUf6dOC1LFN/Z9y7C1D1IBYbjpo6As72RZzu5PMO7gu0GntZpma6kPAVRRgqoMWBWIzgcSWzdQcoeB29df/67n8mX4xE1nb4XGsbqACk1eVN5XajylxCeUS1JZPA1FBIXZmssDWU5ri32mVYKS43dCqmbXKBu5IUZmUUuRyLckVszebK9a5dUsQwOTOkHRmxUuQ==
