# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:06.991583+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: e6404d34-259a-4eb0-acaf-44d6bcfa0e98
      creationTimestamp: '2027-01-05T17:12:05Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:05Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '16'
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
      uid: 72ebe8ab-da80-448f-b581-29f26d39c62b
      creationTimestamp: '2027-01-05T17:12:05Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '18'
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
      uid: 4e609b3b-8f5b-43a9-87dc-acf7f21413f0
      creationTimestamp: '2027-01-05T17:12:05Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:05Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:adoptionPolicy': {}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:05Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '21'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
      adoptionPolicy: Always
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/4070473a83cf18873784630a909b64c28a0fe0e02673933ff46db9e974f9d3da', digest: 4070473a83cf18873784630a909b64c28a0fe0e02673933ff46db9e974f9d3da, revision: 'generation:1'}, digest: 6e9b3365fc65306c5ccc59d4efee185a92b65cc14d482f593c63b6a50302d8cd}
      lastAttemptedDigest: 4070473a83cf18873784630a909b64c28a0fe0e02673933ff46db9e974f9d3da
      lastAttemptedRevision: generation:1
      processingDigest: 70c1831d07d680c4623d68311e50b239831bbfed14ac45832d9f239aa84f6aec
      revision: 1
      lastProcessingDigest: 70c1831d07d680c4623d68311e50b239831bbfed14ac45832d9f239aa84f6aec
      state: Error
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-05T17:12:05Z', message: 'Newly generated values would overwrite those in Secret default/db. To keep the values, pass them to the chart in spec.valuesFrom. To keep the values after a restore, restore the Secret component-operator-random too, and set the annotation component-operator.cs.sap.com/confirm of the Component to restored:<status.keyFingerprint in the backup>. To discard the generated passwords and keys and any data that needs them, run `kubectl annotate component.core.cs.sap.com/app -n default --overwrite component-operator.cs.sap.com/confirm=new-key:32681aac4a10`'}]
      details: {cause: Newly generated values would overwrite those in Secret default/db, advice: [{name: pass-values, action: 'To keep the values, pass them to the chart in spec.valuesFrom'}, {name: restore-fingerprint, action: 'To keep the values after a restore, restore the Secret component-operator-random too, and set the annotation component-operator.cs.sap.com/confirm of the Component to restored:<status.keyFingerprint in the backup>'}, {name: confirm-new-values, action: 'To discard the generated passwords and keys and any data that needs them, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, 'component-operator.cs.sap.com/confirm=new-key:32681aac4a10'], destroysData: true}]}
      lastObservedAt: '2027-01-05T17:12:05.682Z'
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-4e609b3b-8f5b-43a9-87dc-acf7f21413f0
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 4e609b3b-8f5b-43a9-87dc-acf7f21413f0}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 269afd75-1819-4529-9190-87589f5cbd04
      creationTimestamp: '2027-01-05T17:12:05Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"4e609b3b-8f5b-43a9-87dc-acf7f21413f0"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '17'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: ff50907e-dbaa-44a2-9225-aa1e3eb99fbd
      creationTimestamp: '2027-01-05T17:12:04Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 6795a0ff-50b7-49aa-872e-35e5777e8a4e
      creationTimestamp: '2027-01-05T17:12:04Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: e4859164-12f7-4b6e-840c-1665b7afc08d
      creationTimestamp: '2027-01-05T17:12:04Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      namespace: default
      uid: 9f766e8a-0c0a-4dcf-a060-656eb81da0a4
      creationTimestamp: '2027-01-05T17:12:05Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:05Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}}}]
      resourceVersion: '11'
    data:
      word: ZnJvbSBhIGJhY2t1cA==
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-operator-random
      namespace: component-system
      uid: 5b518440-84a6-4d08-94d4-267ae26a7227
      creationTimestamp: '2027-01-05T17:12:05Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:05Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '19'
    immutable: true
    data:
      key: 8oZ0VgVoQSoRCgDFjLsK92bgESTe/lnKkxC405FS5sc=
    type: Opaque
