# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:14.839905+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 160b07c8-69a7-4c3f-8c76-2f9b008092f5
      creationTimestamp: '2027-01-05T17:12:12Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:12Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:12Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 7cf3b51c-b45d-4708-8e01-ae2368135df3
      creationTimestamp: '2027-01-05T17:12:12Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:12Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 2a836bc4-fa6f-4dc5-be6a-567b785953f2
      creationTimestamp: '2027-01-05T17:12:12Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:12Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}, 'f:values': {'f:n': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:13Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '25'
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
      operation: {type: Upgrade, stage: Done, revision: 1, startedAt: '2026-01-01T00:00:00.123456Z', digest: e701225452cdc5101344cdca00c791ef7b832841aafde7f93b225a2a3c24669d, processingDigest: b2e07854e661d67f247a49d419f92dda5b0fefa2c9aa464aa7b29c20cc1158c6, takeover: {offset: 0, values: [{replaces: b7dde7be4c1e9f2755063ada, namespace: default, name: db, key: word}]}}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: caa92d7a80193196d3f9e4c76871786dd8b7726ea835148c1ce77a7b8b0a1739, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:13.268353Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, message: All objects are ready (1), lastTransitionTime: '2027-01-05T17:12:13Z'}]
      keyFingerprint: 2a836bc4-fa6f-4dc5-be6a-567b785953f2.d2da9295843460bd7adb958bbe2a5bc5
      cluster: local
      clusterID: c684fc13-1637-4d1d-9434-595c2e88706d
      lastObservedAt: '2027-01-05T17:12:13.275Z'
      existingObjects: {digest: 049fb8fb1a236c73b7bdf994d7528df5, since: '2027-01-05T17:12:13.275479Z'}
      appliedGeneration: 1
      lastAppliedDigest: 4070473a83cf18873784630a909b64c28a0fe0e02673933ff46db9e974f9d3da
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:12:13Z'
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-2a836bc4-fa6f-4dc5-be6a-567b785953f2
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 2a836bc4-fa6f-4dc5-be6a-567b785953f2}]
      uid: 8c3fe903-0986-4461-ada1-04924ce1f671
      creationTimestamp: '2027-01-05T17:12:12Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"2a836bc4-fa6f-4dc5-be6a-567b785953f2"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '18'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: b7c3c8f3-046f-4abb-95fa-91a2e00c6a19
      creationTimestamp: '2027-01-05T17:12:11Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: c684fc13-1637-4d1d-9434-595c2e88706d
      creationTimestamp: '2027-01-05T17:12:11Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 8a56d27d-7898-492a-9d26-5e610edf4a7d
      creationTimestamp: '2027-01-05T17:12:11Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:11Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 17cfc3e1-93a1-456b-bb27-380e03faa7b5
      creationTimestamp: '2027-01-05T17:12:12Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:12Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:release': {}}, 'f:metadata': {'f:labels': {'f:name': {}, 'f:owner': {}, 'f:status': {}, 'f:version': {}}}}}]
      resourceVersion: '11'
    data:
      release: SDRzSUFHd2tQV3NDLzBWUVhVL0NNQlQ5SzZUUE9ydWlJTHdKYkJOSk5DR3dqQmxpU3R0MXhYNHNySnRaeVA2N2F6V2EzSmR6Y2o3dXZWZWdzV0oxaFFrRDh4R2dyTUNOdE9CbUJJUXV6RUJkZ2NTMS9hQ3NrcVpqMUlrUVJKTmJHQTZ6ZzNEdUp3alIrUDVoTW4yYzVhQWZ6S1RFRit2ZGlsbE1zY1VlNEVxazdGSUxvMTFPaTF5UDYzZW9MazNsY1BzdkNBTVlRSi9YWXRtd2V1QjBJK1dBTFZPVnhOWlQ3OWUvakQvNmpwNkNEaXZwQW4vYndTRmJWS2xLTzRKa2V6b2JUcy9SQmlQWjVDdkQ5eWc5RTVYQ3BRb2xUZUxQUTdZdDM4UmllbEt4elhlRzU4bkxiS2xmSVZHREhtNUxta1NUcFhqaUZNMDY1MmZqbWhNVk4za1UxeVFweTUxTzdYb1ZkZXZuTDA2eXRLWEpuaGNaM0lEK09HeFVDUG16K2RIL3l1aENjUDhmZDNYWTk5L08yUzFibFFFQUFBPT0=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      annotations: {component-operator.cs.sap.com/owner-id: c684fc13-1637-4d1d-9434-595c2e88706d/default/app, component-operator.cs.sap.com/digest: caa92d7a80193196d3f9e4c76871786dd8b7726ea835148c1ce77a7b8b0a1739}
      namespace: default
      uid: 6add99ce-bd35-4d7d-aab6-3abb3aec3a3d
      creationTimestamp: '2027-01-05T17:12:12Z'
      resourceVersion: '23'
      labels: {component-operator.cs.sap.com/owner-id: tniq3rzm5rxmg3ta2tiuyzncpaybzmwrxevr5g7hix4dcgq5c2lq}
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:13Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: bWFkZUJ5SGVsbTEy
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-operator-random
      namespace: component-system
      uid: 89769ca5-bb8d-407b-a951-b46741bd0bd6
      creationTimestamp: '2027-01-05T17:12:13Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:13Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '20'
    immutable: true
    data:
      key: /OJmzbu1PaQ0KcMpkDJF1bVL97YhuB9RzoeuyYr3qgA=
    type: Opaque
