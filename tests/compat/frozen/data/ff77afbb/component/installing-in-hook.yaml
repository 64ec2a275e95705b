# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:21.089813+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 793ee06a-fc01-4b6c-9fa8-8d5595d2d391
      creationTimestamp: '2027-01-05T17:10:15Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:15Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '15'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-install\n    simulated/ready-after: never\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
    status:
      observedGeneration: 1
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--ed0fbf0263410859ad46d76ec6c118c67579372d5e9846a27f47d55f78b3cf0e
      uid: 6e679033-d279-4c0b-986a-49b1d01a6f0e
      creationTimestamp: '2027-01-05T17:10:15Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:15Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: ed0fbf0263410859ad46d76ec6c118c67579372d5e9846a27f47d55f78b3cf0e
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-install\n    simulated/ready-after: never\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: 8d677c68-a5af-4412-a9ac-02b9b32829c9
      creationTimestamp: '2027-01-05T17:10:15Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:15Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:16Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '26'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169016678-04139a83f4930414}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/ed0fbf0263410859ad46d76ec6c118c67579372d5e9846a27f47d55f78b3cf0e', digest: ed0fbf0263410859ad46d76ec6c118c67579372d5e9846a27f47d55f78b3cf0e, revision: 'generation:1'}, digest: fb716c2adefce910eab05bdd7df8f42260690d5d0500050f2d064c78181d42d0}
      lastAttemptedDigest: ed0fbf0263410859ad46d76ec6c118c67579372d5e9846a27f47d55f78b3cf0e
      lastAttemptedRevision: generation:1
      processingDigest: 75ec11e08e2d17891fa7be78131f1c0fd7b17492dafd97a59c7fe43aefca93ee
      revision: 1
      lastProcessingDigest: 75ec11e08e2d17891fa7be78131f1c0fd7b17492dafd97a59c7fe43aefca93ee
      operation: {type: Install, revision: 1, digest: d314f599585976c2df677f15138c4155705ef3bb94d0bf9da70d83847009204f, result: {values: 8e6289ee4abfe740, objects: d76fbc63defeff83, hooks: 3d4acfa72ca46a73}, processingDigest: 75ec11e08e2d17891fa7be78131f1c0fd7b17492dafd97a59c7fe43aefca93ee, rulesVersion: 4, stage: PreHooks}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: ScheduledForApplication}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: a87b5075967fa64736695d010fe651f66b67577a1fa3682ba8537d32d17fdbec, phase: ScheduledForApplication}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: Once, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: __once__, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:10:16.607853Z', hook: {id: 3d60ebf56af826e7, event: pre-install, operation: 1, manifest: 9a02ea3f7ea8cdb1}}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, lastTransitionTime: '2027-01-05T17:10:16Z', message: 'The pre-install hook Job default/hook has not finished: it is still running'}]
      keyFingerprint: 8d677c68-a5af-4412-a9ac-02b9b32829c9.c4a5a16a5dc807a60b7857cae0b5b771
      cluster: local
      clusterID: 1b3410e6-9817-4087-ab18-4fc0d3d3f5d9
      lastObservedAt: '2027-01-05T17:10:16.646Z'
      existingObjects: {digest: cf1cbb66a638b4860a516671fb74850e, since: '2027-01-05T17:10:16.220865Z'}
      sinceReady: {source: ed0fbf0263410859ad46d76ec6c118c67579372d5e9846a27f47d55f78b3cf0e, ran: [Job default/hook]}
      shortRevisions: {attempted: 'generation:1'}
      release: {render: 5bf0613efc17fc03, target: 2fb0c4cc41b04b31bdba6ef896df7e0e7f23a55a821a232e775e0db6a8e2a0a4}
      processingSince: '2027-01-05T17:10:16Z'
      details: {objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-install, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: 3d60ebf56af826e7, component-operator.cs.sap.com/owner-id: 1b3410e6-9817-4087-ab18-4fc0d3d3f5d9/default/app, component-operator.cs.sap.com/digest: __once__}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: 4qzuxvimkxvtyh4ukkuupkavey6yef3rrvks2xuf22uta4vdhczq}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: 8917e34c-24c0-4840-b7a7-b5b4a94fdfe0
      creationTimestamp: '2027-01-05T17:10:16Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:16Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:16Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '23'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:10:16Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-8d677c68-a5af-4412-a9ac-02b9b32829c9
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 8d677c68-a5af-4412-a9ac-02b9b32829c9}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: e0dcfd13-d013-4eb6-8494-ebb03d9a3f5f
      creationTimestamp: '2027-01-05T17:10:15Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"8d677c68-a5af-4412-a9ac-02b9b32829c9"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 27e80a59-f9cf-4e08-b867-db8f44762409
      creationTimestamp: '2027-01-05T17:10:12Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 1b3410e6-9817-4087-ab18-4fc0d3d3f5d9
      creationTimestamp: '2027-01-05T17:10:12Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 70aa4e75-6aa7-402f-a4e6-641e58c06d3b
      creationTimestamp: '2027-01-05T17:10:12Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:12Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: f1aa6516-d5eb-4921-817f-2768b5946a69
      creationTimestamp: '2027-01-05T17:10:16Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:16Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: qOO7NWjQkF/srKFq80JND2GJV3JlHnTDA3dq3B1e800=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 65af7df0-6a26-417a-9b74-74ff7eee2c37
      creationTimestamp: '2027-01-05T17:10:16Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:16Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:2fb0c4cc41b04b31bdba6ef896df7e0e7f23a55a821a232e775e0db6a8e2a0a4': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '20'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI4ZDY3N2M2OC1hNWFmLTQ0MTItYTlhYy0wMmI5YjMyODI5YzkiLCJjbHVzdGVyIjoiMWIzNDEwZTYtOTgxNy00MDg3LWFiMTgtNGZjMGQzZDNmNWQ5IiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTA6MTVaIiwiZmluZ2VycHJpbnQiOiI4ZDY3N2M2OC1hNWFmLTQ0MTItYTlhYy0wMmI5YjMyODI5YzkuYzRhNWExNmE1ZGM4MDdhNjBiNzg1N2NhZTBiNWI3NzEiLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiZDMxNGY1OTk1ODU5NzZjMmRmNjc3ZjE1MTM4YzQxNTU3MDVlZjNiYjk0ZDBiZjlkYTcwZDgzODQ3MDA5MjA0ZiIsInJ1bGVzVmVyc2lvbiI6NH0sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      sealed-values: q5tLAM2+ZGMjbIlX8VHtaABud4K2MlNGtEZvklGyRcGryT4mGZx05taa16L8e7jIKrtRNQ0UYFftpO+xJw5mdgHkUV4meX2COJL8eUKkSAnbiwrOHoLNiD8IMpspe8/SG9sTDlc9q+bqdo99ZuEPBld7zNeVFgFRIXm4QDwEUIYj4yvACRN5yx/+o3dQLNSpwu1OCU7sq4GNY/rpuDXXVyA3f49GMOd9WEE+0djmsH14YOPtARsbeTtfHdPEE/kchUBRJtlXSlE=
      values: eJw1TzFuwzAM/IqhOWhEWrKkbv1AloyuBpqkkABOWtgOPAT5eyUUGUjeHQ8H3NMwzfNqPrunsYJ9j5PXSUVU6AOqPJqF7vI1/17o9LiZQ2cY+hQtlZAKc2DnZPJcAibH4IRIADGKDNHFgXXgIXgMiYoDtJigbxneFd8uVpuwsxCKlghatXE0Z+VFt/ZvI1PbR6GNjvvPIo19P6y18HaYnP9RoXnV/KpkX66btlqjrZE5v/4AqPo/PA==
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      2fb0c4cc41b04b31bdba6ef896df7e0e7f23a55a821a232e775e0db6a8e2a0a4: eJx1UclOwzAQ/ZXKZyBEhQM9oh65VUIFlMPEngaDN9kTQhXl3xk7TcUicpt58xa/jMK3bygpic3qZRQQ9CPGpL3jWXzU4mIl3rVTedqhjEh5Y5FAAQFvR+HAYoZVKybGEkXtuu2CDj4W8v1dvd7f9s+7p+FGTHz42wtCSNVPwy0G448W3V9TcM4TEHNTmZO2vQFCVUUEdbyEA2HMGteppFpCDnhKGVAWYmQPLSGr1HmPhsvwsWAWSL4+QItmNuGIZ40sQmhDNp2Pv8cz/5POztI7Au24gbl6baErGfETWBevfOwqZm9KJ8sDLFPE1Ez8NbyWURV6czpJAeT8N/AAvSExfQFLdpkp
