# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:01.402440+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 419befa5-100f-4fe6-8718-e0d8e7e35efd
      creationTimestamp: '2027-01-05T17:11:59Z'
      generation: 2
      resourceVersion: '25'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 30 | quote }}\n  old: {{ randAlphaNum 12 | quote }}\n"}
    status:
      observedGeneration: 2
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      uid: 66bd6849-862f-43bb-947f-ede7548af57b
      creationTimestamp: '2027-01-05T17:11:59Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: 755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  old: {{ randAlphaNum 12 | quote }}\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--4eb31f4bde39eac9d5cb0d39db23aef80155144729a11aa0040257ec1497eed0
      uid: e3c32ab3-cc3c-4997-b090-cb8504087923
      creationTimestamp: '2027-01-05T17:11:59Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '26'
    spec:
      blueprint: app
      digest: 4eb31f4bde39eac9d5cb0d39db23aef80155144729a11aa0040257ec1497eed0
      revision: generation:2
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 30 | quote }}\n  old: {{ randAlphaNum 12 | quote }}\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: a451cced-99c0-46ad-8bbe-95bc4fb312ce
      creationTimestamp: '2027-01-05T17:11:59Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '29'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169119809-75e62fe247c7d700}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/4eb31f4bde39eac9d5cb0d39db23aef80155144729a11aa0040257ec1497eed0', digest: 4eb31f4bde39eac9d5cb0d39db23aef80155144729a11aa0040257ec1497eed0, revision: 'generation:2'}, digest: ff1a9e7acfabd35cfa7069e9ac6156f36cc74ed3b7578082a167f5453de96c4e}
      lastAttemptedDigest: 4eb31f4bde39eac9d5cb0d39db23aef80155144729a11aa0040257ec1497eed0
      lastAttemptedRevision: generation:2
      processingDigest: 0faf78515b5deab6f174808da5347f916ccfdcb8a6b9d6f630c8876f7e291ec0
      revision: 2
      lastProcessingDigest: 0faf78515b5deab6f174808da5347f916ccfdcb8a6b9d6f630c8876f7e291ec0
      operation: {type: Install, stage: Done, revision: 1, digest: 5031ee58cff511abd03814f18a5155b3f08217bac591f3da59629a587221e056, processingDigest: 47742652d849ab43503f71ffedef35d2caa3b9fa5b8089046a031e9fa60582ff, rulesVersion: 1}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 7cce8acd6b2a2ed4c586ada8496a9abb297819e9a637688e82541aefc87b4f3e, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:59.781800Z'}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-05T17:11:59Z', message: 'The upgrade would generate another value for word in Secret default/db, because a call of a random function is new, has moved, or is in a changed text of tpl. To keep the values, pass them to the chart in spec.valuesFrom. To discard the generated passwords and keys and any data that needs them, run `kubectl annotate component.core.cs.sap.com/app -n default --overwrite component-operator.cs.sap.com/confirm=new-passwords:106dc81ceb9c`'}]
      keyFingerprint: a451cced-99c0-46ad-8bbe-95bc4fb312ce.853959782a5424fe08ac174d118e5895
      cluster: local
      clusterID: 9a004b7e-e876-41eb-a97b-10914175aece
      lastObservedAt: '2027-01-05T17:11:59.857Z'
      existingObjects: {digest: d36cb82eab3ff20f0385a805621d2a64, since: '2027-01-05T17:11:59.785045Z'}
      appliedGeneration: 1
      lastAppliedDigest: 755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:59Z'
      revisedAt: '2027-01-05T17:11:59Z'
      details: {cause: 'The upgrade would generate another value for word in Secret default/db, because a call of a random function is new, has moved, or is in a changed text of tpl', advice: [{name: pass-values, action: 'To keep the values, pass them to the chart in spec.valuesFrom'}, {name: confirm-new-values, action: 'To discard the generated passwords and keys and any data that needs them, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, 'component-operator.cs.sap.com/confirm=new-passwords:106dc81ceb9c'], destroysData: true}]}
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-a451cced-99c0-46ad-8bbe-95bc4fb312ce
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: a451cced-99c0-46ad-8bbe-95bc4fb312ce}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: ea4521b1-40f8-4e70-bc72-a589d8f90ef9
      creationTimestamp: '2027-01-05T17:11:59Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"a451cced-99c0-46ad-8bbe-95bc4fb312ce"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: fddf7274-6471-472f-b883-4f8927f6f1a7
      creationTimestamp: '2027-01-05T17:11:58Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 9a004b7e-e876-41eb-a97b-10914175aece
      creationTimestamp: '2027-01-05T17:11:58Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 89bf477a-6dd0-492d-a272-8407406a3070
      creationTimestamp: '2027-01-05T17:11:58Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:58Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: d1caf517-a080-4739-b21f-4fff33c168c9
      creationTimestamp: '2027-01-05T17:11:59Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: TRF/CDyO0WY7dqwNzNaRb3pZCv0XXwZcStLIELA1unU=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: zf5gckq6z5mpchovtmw3qg7biv3hog64dued255uy4vahzykskgq}
      annotations: {component-operator.cs.sap.com/owner-id: 9a004b7e-e876-41eb-a97b-10914175aece/default/app, component-operator.cs.sap.com/digest: 7cce8acd6b2a2ed4c586ada8496a9abb297819e9a637688e82541aefc87b4f3e}
      namespace: default
      uid: 84a29454-b674-4964-afcd-04504f662401
      creationTimestamp: '2027-01-05T17:11:59Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:59Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:old': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '20'
    data:
      old: RFZmQ1UyOXRYYkxr
      word: bjBDVXAyRnVuZjJN
    type: Opaque
