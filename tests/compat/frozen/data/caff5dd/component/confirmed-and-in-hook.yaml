# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:07.441869+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: ab22f5f9-f536-4b8f-a81b-6e4614c46592
      creationTimestamp: '2027-01-05T17:12:02Z'
      generation: 2
      resourceVersion: '25'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:02Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:02Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 30 | quote }}\n  old: {{ randAlphaNum 12 | quote }}\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-upgrade\n    simulated/ready-after: never\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
    status:
      observedGeneration: 2
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      uid: 5386a9be-e72f-49b4-9285-b63fb749d11e
      creationTimestamp: '2027-01-05T17:12:02Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:02Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      name: app--9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5
      uid: d4ef1eff-a8eb-478d-be5f-e67fe6b7bd24
      creationTimestamp: '2027-01-05T17:12:02Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:02Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '26'
    spec:
      blueprint: app
      digest: 9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5
      revision: generation:2
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 30 | quote }}\n  old: {{ randAlphaNum 12 | quote }}\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-upgrade\n    simulated/ready-after: never\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: f957f69b-aeaa-43ec-bcf1-1841bdf97206
      creationTimestamp: '2027-01-05T17:12:02Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:02Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:03Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:03Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:03Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/confirm': {}}}}}]
      resourceVersion: '37'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169123125-11b84d65f8d90bb7}
      annotations: {component-operator.cs.sap.com/confirm: 'new-passwords:15e353b15715'}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5', digest: 9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5, revision: 'generation:2'}, digest: bbcc9b848464354a2cab00fbac33f6925e34368c3309e20c8db1bfecb555bac1}
      lastAttemptedDigest: 9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5
      lastAttemptedRevision: generation:2
      processingDigest: c911667946fe0bcea8343fb2739679673b1091894fecb39e9618bee8fd34c234
      revision: 3
      lastProcessingDigest: c911667946fe0bcea8343fb2739679673b1091894fecb39e9618bee8fd34c234
      operation: {type: Upgrade, revision: 3, startedAt: '2027-01-05T17:12:03Z', digest: 0e0c37fe83eb0f5877fa876c803316f0dc0a880d9ab5f7e671ab1666072e4b4b, processingDigest: c911667946fe0bcea8343fb2739679673b1091894fecb39e9618bee8fd34c234, rulesVersion: 1, stage: PreHooks}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: cc0918edec94c83896b166ee342ff4d64d130792fd5a6d0a8d51795e38210cf8, phase: ScheduledForApplication, status: Current, lastAppliedAt: '2027-01-05T17:12:02.873345Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 217c10d76f387a4f0969a9f971d6f39ab0358cefd5653a93ad09b36771591b7f, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:12:03.118375Z', hook: {id: 683caa483bcfa5aa, event: pre-upgrade, operation: 3, manifest: 217c10d76f387a4f}}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, lastTransitionTime: '2027-01-05T17:12:03Z', message: 'The pre-upgrade hook Job default/hook has not finished: condition Complete is not True'}]
      keyFingerprint: f957f69b-aeaa-43ec-bcf1-1841bdf97206.c46427bf0b4c940032820f3dcb3e5203
      cluster: local
      clusterID: 5a768a40-de86-4806-ac78-efe3c3c23262
      lastObservedAt: '2027-01-05T17:12:03.121Z'
      existingObjects: {digest: d88707fa6d8826ed940c12649961b042, since: '2027-01-05T17:12:02.877712Z'}
      appliedGeneration: 1
      lastAppliedDigest: 755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:12:02Z'
      revisedAt: '2027-01-05T17:12:03Z'
      processingSince: '2027-01-05T17:12:03Z'
      details: {objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-upgrade, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: 683caa483bcfa5aa, component-operator.cs.sap.com/owner-id: 5a768a40-de86-4806-ac78-efe3c3c23262/default/app, component-operator.cs.sap.com/digest: 217c10d76f387a4f0969a9f971d6f39ab0358cefd5653a93ad09b36771591b7f}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: lf7tzmdokod5d5l6phejep643g5wfs4j3dyygmayy6zfrcwknqoa}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: 9e393887-c0d5-4b3d-aaf5-b5cff361e3cf
      creationTimestamp: '2027-01-05T17:12:03Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:12:03Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:12:03Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '34'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:12:03Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-f957f69b-aeaa-43ec-bcf1-1841bdf97206
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: f957f69b-aeaa-43ec-bcf1-1841bdf97206}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: b9c136ce-40ff-4307-84fe-b1190d21c58d
      creationTimestamp: '2027-01-05T17:12:02Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:02Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"f957f69b-aeaa-43ec-bcf1-1841bdf97206"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 903e1654-96d9-4565-b412-59acdb167eab
      creationTimestamp: '2027-01-05T17:12:01Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 5a768a40-de86-4806-ac78-efe3c3c23262
      creationTimestamp: '2027-01-05T17:12:01Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: c51d27a6-267d-4e21-8666-ea42e3fc4ec8
      creationTimestamp: '2027-01-05T17:12:01Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:01Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: b6fd042a-c21d-494a-b2b7-f34388fc01a7
      creationTimestamp: '2027-01-05T17:12:02Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:02Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: 4Qp31rglRFtC9W7cFb5SPsaxSs9pWk3mENAyKA/ibls=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: lf7tzmdokod5d5l6phejep643g5wfs4j3dyygmayy6zfrcwknqoa}
      annotations: {component-operator.cs.sap.com/owner-id: 5a768a40-de86-4806-ac78-efe3c3c23262/default/app, component-operator.cs.sap.com/digest: b47af865ac626516a0568b01397929318221978d9140360a74f0d46f1b27cf92}
      namespace: default
      uid: 616d4804-376d-41ef-a68e-ec59d32d614e
      creationTimestamp: '2027-01-05T17:12:02Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:02Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:old': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '20'
    data:
      old: VkdqdUpyY1lrdE50
      word: NHdkMTIzcnNEWm5n
    type: Opaque
