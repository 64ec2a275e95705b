# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:10.012048+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 0405e4e1-2a48-453f-8344-4a07fb6d7c14
      creationTimestamp: '2027-01-05T17:12:07Z'
      generation: 2
      resourceVersion: '29'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n"}
    status:
      observedGeneration: 2
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--4070473a83cf18873784630a909b64c28a0fe0e02673933ff46db9e974f9d3da
      uid: c62177d4-f8bc-4157-80b2-7521b8bf3643
      creationTimestamp: '2027-01-05T17:12:08Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '19'
    spec:
      blueprint: app
      digest: 4070473a83cf18873784630a909b64c28a0fe0e02673933ff46db9e974f9d3da
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2
      uid: b3bb0c35-12d7-4cca-9ae9-66da4ae87fd7
      creationTimestamp: '2027-01-05T17:12:08Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '30'
    spec:
      blueprint: app
      digest: b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2
      revision: generation:2
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: b7721acb-3c7a-4db7-81ce-6898e7b2b4d1
      creationTimestamp: '2027-01-05T17:12:07Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:07Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}, 'f:values': {'f:n': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '33'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169128680-351e5b3998eba7af}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
      values: {n: 1}
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2', digest: b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2, revision: 'generation:2'}, digest: 54cd651bde59d73b2c49196579de0570645a5e40639dbd14febe1ff1c1f15db1}
      lastAttemptedDigest: b8b98c29067feb78c5916009cba2a2c0175b8e5369c80a764ed3bc64bdcee9a2
      lastAttemptedRevision: generation:2
      processingDigest: 4e0bb629d7614aaca3431779a7edbb60e1724aff359a090c71e41bf12915980e
      revision: 2
      lastProcessingDigest: 4e0bb629d7614aaca3431779a7edbb60e1724aff359a090c71e41bf12915980e
      operation: {type: Upgrade, stage: Done, revision: 1, startedAt: '2026-01-01T00:00:00.123456Z', digest: e701225452cdc5101344cdca00c791ef7b832841aafde7f93b225a2a3c24669d, processingDigest: b2e07854e661d67f247a49d419f92dda5b0fefa2c9aa464aa7b29c20cc1158c6, takeover: {offset: 0, values: [{replaces: a9acf0b22a1f1800b2e21253, namespace: default, name: db, key: word}]}}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: caa92d7a80193196d3f9e4c76871786dd8b7726ea835148c1ce77a7b8b0a1739, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:08.580517Z'}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-05T17:12:08Z', message: 'Helm had generated word in Secret default/db, which no longer exists. The operator cannot generate the same value, but Helm''s saved records, a backup or a renamed Secret may have it. To keep the values, pass them to the chart in spec.valuesFrom. To discard the generated passwords and keys and any data that needs them, run `kubectl annotate component.core.cs.sap.com/app -n default --overwrite component-operator.cs.sap.com/confirm=helm-passwords:6adcf9452720`'}]
      keyFingerprint: b7721acb-3c7a-4db7-81ce-6898e7b2b4d1.cf9613380acd7b648cf10cb2aa32fed2
      cluster: local
      clusterID: 31b981d9-f32d-4b94-8f43-8d079e490b92
      lastObservedAt: '2027-01-05T17:12:08.740Z'
      existingObjects: {digest: e48c0db343b5790fef5adc2e5b4d0564, since: '2027-01-05T17:12:08.587912Z'}
      appliedGeneration: 1
      lastAppliedDigest: 4070473a83cf18873784630a909b64c28a0fe0e02673933ff46db9e974f9d3da
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:12:08Z'
      revisedAt: '2027-01-05T17:12:08Z'
      details: {cause: 'Helm had generated word in Secret default/db, which no longer exists. The operator cannot generate the same value, but Helm''s saved records, a backup or a renamed Secret may have it', advice: [{name: pass-values, action: 'To keep the values, pass them to the chart in spec.valuesFrom'}, {name: confirm-new-values, action: 'To discard the generated passwords and keys and any data that needs them, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, 'component-operator.cs.sap.com/confirm=helm-passwords:6adcf9452720'], destroysData: true}]}
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-b7721acb-3c7a-4db7-81ce-6898e7b2b4d1
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: b7721acb-3c7a-4db7-81ce-6898e7b2b4d1}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: ccb04490-2d7b-433f-8d2e-97154b50fb83
      creationTimestamp: '2027-01-05T17:12:08Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"b7721acb-3c7a-4db7-81ce-6898e7b2b4d1"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '18'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 1c7b8c4b-9469-4795-844b-e39b5e54a204
      creationTimestamp: '2027-01-05T17:12:07Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 31b981d9-f32d-4b94-8f43-8d079e490b92
      creationTimestamp: '2027-01-05T17:12:07Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: fe60eded-41fd-4348-90c3-5e1ce7628f70
      creationTimestamp: '2027-01-05T17:12:07Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 19edfd86-5892-4361-9a84-322fd44e96b1
      creationTimestamp: '2027-01-05T17:12:07Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:07Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:release': {}}, 'f:metadata': {'f:labels': {'f:name': {}, 'f:owner': {}, 'f:status': {}, 'f:version': {}}}}}]
      resourceVersion: '11'
    data:
      release: SDRzSUFHY2tQV3NDLzBWUVhVL0NNQlQ5SzZUUE9ydWlJTHdKYkJOSk5DR3dqQmxpU3R0MXhYNHNySnRaeVA2N2F6V2EzSmR6Y2o3dXZWZWdzV0oxaFFrRDh4R2dyTUNOdE9CbUJJUXV6RUJkZ2NTMS9hQ3NrcVpqMUlrUVJKTmJHQTZ6ZzNEdUp3alIrUDVoTW4yYzVhQWZ6S1RFRit2ZGlsbE1zY1VlNEVxazdGSUxvMTFPaTF5UDYzZW9MazNsY1BzdkNBTVlRSi9YWXRtd2V1QjBJK1dBTFZPVnhOWlQ3OWUvakQvNmpwNkNEaXZwQW4vYndTRmJWS2xLTzRKa2V6b2JUcy9SQmlQWjVDdkQ5eWc5RTVYQ3BRb2xUZUxQUTdZdDM4UmllbEt4elhlRzU4bkxiS2xmSVZHREhtNUxta1NUcFhqaUZNMDY1MmZqbWhNVk4za1UxeVFweTUxTzdYb1ZkZXZuTDA2eXRLWEpuaGNaM0lEK09HeFVDUG16K2RIL3l1aENjUDhmZDNYWTk5L08yUzFibFFFQUFBPT0=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      annotations: {component-operator.cs.sap.com/owner-id: 31b981d9-f32d-4b94-8f43-8d079e490b92/default/app, component-operator.cs.sap.com/digest: caa92d7a80193196d3f9e4c76871786dd8b7726ea835148c1ce77a7b8b0a1739}
      namespace: default
      uid: a36ac675-f0b8-4ddb-800e-1d5659dd9dfe
      creationTimestamp: '2027-01-05T17:12:07Z'
      resourceVersion: '26'
      labels: {component-operator.cs.sap.com/owner-id: dautnsoflpntkx3bsszxwm2medemoxapux5s2c4eyqc364zxoeeq}
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}, {manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:08Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:other': {}}}}]
    data:
      other: YQ==
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-operator-random
      namespace: component-system
      uid: f270d8b4-b425-4209-ac24-03e5d1bc5b46
      creationTimestamp: '2027-01-05T17:12:08Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:08Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '20'
    immutable: true
    data:
      key: h/HKQhnC1bz6ktmoXJGdyWeOTZCia2ovKvYEM/osDbE=
    type: Opaque
