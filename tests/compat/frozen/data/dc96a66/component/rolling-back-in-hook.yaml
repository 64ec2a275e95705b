# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:57.443856+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 53201ca0-eaad-4a27-861e-93b88433a7c3
      creationTimestamp: '2027-01-05T17:12:51Z'
      generation: 2
      resourceVersion: '29'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:52Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:52Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  added: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:2\n        name: main\n"}
    status:
      observedGeneration: 2
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--cceb4dfe5969c37520acd3d03cb9350dcef40e7375cf63d0dfcd9f77459d6860
      uid: 11429228-fcce-4164-b6b1-359a490259c2
      creationTimestamp: '2027-01-05T17:12:51Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:51Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: cceb4dfe5969c37520acd3d03cb9350dcef40e7375cf63d0dfcd9f77459d6860
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: post-rollback\n    simulated/ready-after: never\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4
      uid: fad3566d-e5c2-4845-be48-4e3686bca4f3
      creationTimestamp: '2027-01-05T17:12:52Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:52Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '28'
    spec:
      blueprint: app
      digest: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4
      revision: generation:2
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  added: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:2\n        name: main\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: d95fe51d-695e-4539-a335-45e9f0408e9a
      creationTimestamp: '2027-01-05T17:12:51Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:51Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:automatic': {}, 'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/rollback': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:53Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '54'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      annotations: {component-operator.cs.sap.com/rollback: '1'}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
      rollback: {history: 3, automatic: false}
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4', digest: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4, revision: 'generation:2'}, digest: 954918feb3f053c488595a07c079b29fbb6a67f7c2fb3d791d08b9ef2442de4e}
      lastAttemptedDigest: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4
      lastAttemptedRevision: generation:2
      processingDigest: f37c6c57d921929660a63597e43a89a84f18608cdfe2196f9a6d713d0dc41ec3
      revision: 3
      lastProcessingDigest: f37c6c57d921929660a63597e43a89a84f18608cdfe2196f9a6d713d0dc41ec3
      operation: {type: Rollback, stage: PostHooks, revision: 3, startedAt: '2027-01-05T17:12:52Z', digest: b63203b4820b40be68b744e9612a6e7003e9c6e44fe64b39bf8e286bcc00aba0, processingDigest: f37c6c57d921929660a63597e43a89a84f18608cdfe2196f9a6d713d0dc41ec3, rollback: {to: 1, intent: 621d9b1691812448}}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:52.939115Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f4168a83fb3ff02b1cb27fb863503dd62a58749e8104282960f1bc1e7768d6b0, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:52.939115Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: 101, deleteOrder: 0, digest: cd06851d34868307c4afe16414f69d5180c4a82441428335ec89bfabbe3171f7, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:12:53.048016Z', hook: {id: 41fccbe32d783a82, event: post-rollback, operation: 3, manifest: cd06851d34868307}}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: RollingBack, message: 'Rolling back to revision 1, as requested. The post-rollback hook Job default/hook has not finished: condition Complete is not True', lastTransitionTime: '2027-01-05T17:12:52Z'}]
      keyFingerprint: d95fe51d-695e-4539-a335-45e9f0408e9a.7afdb841b3353c5f7c69cad0372960ee
      cluster: local
      clusterID: a08cadf1-ccd0-4700-83f9-95a9f5620c1d
      lastObservedAt: '2027-01-05T17:12:53.115Z'
      history: [{revision: 2, readyAt: '2027-01-05T17:12:52Z', sourceRevision: 'generation:2', objects: 2, manifests: 8723479a93ebba83, secret: component-history-d95fe51d-695e-4539-a335-45e9f0408e9a-2, digest: ac54aad43483d82008c5be1e4d9994b6e8fb996bd280b55fde330f6952b92ad6}, {revision: 1, readyAt: '2027-01-05T17:12:52Z', sourceRevision: 'generation:1', objects: 2, manifests: ab386d7eb0205d54, secret: component-history-d95fe51d-695e-4539-a335-45e9f0408e9a-1, digest: b66a52cb59e8476afd2913b6b80091826388fc4c6865f1b430084646a4edf3af}]
      appliedGeneration: 1
      lastAppliedDigest: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:12:52Z'
      revisedAt: '2027-01-05T17:12:52Z'
      rollbackRequest: '1'
      processingSince: '2027-01-05T17:12:52Z'
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: a08cadf1-ccd0-4700-83f9-95a9f5620c1d/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: 4dy3dzl2emob562mq3xaqvfazazlsdjc2bzwcyzbsedag2usmiqq}
      namespace: default
      uid: 8e3198e4-5fbb-411a-96de-ed4961d36a13
      creationTimestamp: '2027-01-05T17:12:52Z'
      generation: 3
      resourceVersion: '44'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:12:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:12:52Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{image: 'example.org/app:1', name: main}]}}
      progressDeadlineSeconds: 600
    status:
      observedGeneration: 3
      replicas: 1
      updatedReplicas: 1
      readyReplicas: 1
      availableReplicas: 1
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:12:52Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:12:52Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: post-rollback, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: 41fccbe32d783a82, component-operator.cs.sap.com/owner-id: a08cadf1-ccd0-4700-83f9-95a9f5620c1d/default/app, component-operator.cs.sap.com/digest: cd06851d34868307c4afe16414f69d5180c4a82441428335ec89bfabbe3171f7}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: 4dy3dzl2emob562mq3xaqvfazazlsdjc2bzwcyzbsedag2usmiqq}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: 23537254-a379-40d0-9b35-4103e8fe42b2
      creationTimestamp: '2027-01-05T17:12:53Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:12:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:12:53Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '50'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:12:53Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-d95fe51d-695e-4539-a335-45e9f0408e9a
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: d95fe51d-695e-4539-a335-45e9f0408e9a}]
      uid: a09e16f7-7602-4b44-a255-7b8fc5a7f168
      creationTimestamp: '2027-01-05T17:12:51Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"d95fe51d-695e-4539-a335-45e9f0408e9a"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 605ae544-f93c-4ac4-994c-1590282c55d0
      creationTimestamp: '2027-01-05T17:12:50Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: a08cadf1-ccd0-4700-83f9-95a9f5620c1d
      creationTimestamp: '2027-01-05T17:12:50Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: cbc29a93-ecb3-4ded-8a8f-0eb4138aab2c
      creationTimestamp: '2027-01-05T17:12:50Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: f2dc2860-b14f-4629-b54f-0186c20d8cd3
      creationTimestamp: '2027-01-05T17:12:52Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:52Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: GcVIIFUO0ceWK6zwhKyzDkiPfotOcu1qoz+sBmU2u08=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 4dy3dzl2emob562mq3xaqvfazazlsdjc2bzwcyzbsedag2usmiqq}
      annotations: {component-operator.cs.sap.com/owner-id: a08cadf1-ccd0-4700-83f9-95a9f5620c1d/default/app, component-operator.cs.sap.com/digest: f4168a83fb3ff02b1cb27fb863503dd62a58749e8104282960f1bc1e7768d6b0}
      namespace: default
      uid: f520966b-636c-40ce-b55f-e0d9f0ff0da9
      creationTimestamp: '2027-01-05T17:12:52Z'
      resourceVersion: '42'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:52Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: VUtHMVlGTWdHVVF5
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-d95fe51d-695e-4539-a335-45e9f0408e9a-1
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: d95fe51d-695e-4539-a335-45e9f0408e9a}]
      uid: 76be2fe2-2e67-440d-9b64-1aba9283a65d
      creationTimestamp: '2027-01-05T17:12:52Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:52Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"d95fe51d-695e-4539-a335-45e9f0408e9a"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '24'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyVUsluwjAQ/RXkcyHNlTMqUje1qqhUVRzGzpAYvMkeoBHKv9d2ClJYDr15lvdm3hsfmOVrFBTYdPR9YODkJ/ogrYkx25XsbsQ20lQp+kDhkVJGI0EFBDF7YAY0pnLFWRdrgbw09exY3VufwYunefn18FLPF+8t62Lj+SwOJJpiOPHR8otxYIwloIgKOW5Q6UloisbaTcI4G2jsrVIcxCahg9RbBYRV4RGqdgwrQp86De7iI+18lJA5sgiHIrMTapfAOThlhTUE0sTle9ekhjoT4A/EfpxYXxdry6dZzZFdRwjrljHjMRB4erNKijaVXvtVumvGgHPhzJcZOmVbjebyGuf23FR/HwbS98iHyn2cIQUkljLlUcVfYn2u6XSrZ+Co+iFxxRNHIhm4NlhP3Qb9z92Ivupu8jBZLHyV4cu/luBA9N8UV7BVxLpfAhn1Gg==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-d95fe51d-695e-4539-a335-45e9f0408e9a-2
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: d95fe51d-695e-4539-a335-45e9f0408e9a}]
      uid: 75642354-6579-4591-9b07-10ae0c8bf2bf
      creationTimestamp: '2027-01-05T17:12:52Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:52Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"d95fe51d-695e-4539-a335-45e9f0408e9a"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '35'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1kU9PwzAMxb/KlDNQygW082BIgwOgIRDqwU28Emj+KPEoU9XvjpNu0wYiNz/7Pf+S9MLVHygpiunkrRfg9TOGqJ3lWnyV4mQiPrVVqXpCGZCSYpBAAQGrvbBgMLVVLQbuRQraNrNdF5TC7L66XTxev0DnQV+mjM6FrC8X8/L15r6ZLx82YuCE3xDgfSyOSWboW7cxaP/SgLWOgNgbcx21WbdAqIqAoDansCIMKeM8ZtwdfYdbfI8yGwPv0BJSSpl0bPmVXMg9AyTf76DGdlzCiPuMFEJofFo6Dh/itf+b9pulswTa8guMf6INNJkRv4Fz8cyFpmD39EIcXMCwRQzVwKdiWQaV7dV2JHqQ4zfhCtYtieEHrhygjA==
