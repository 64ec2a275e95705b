# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:58.197609+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 24faadda-ef61-4193-b2c4-67a95e759d4a
      creationTimestamp: '2027-01-05T17:11:55Z'
      generation: 2
      resourceVersion: '30'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  added: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:2\n        name: main\n"}
    status:
      observedGeneration: 2
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--f1886ef038d7f044a5a3da4a31511521227754ea033ea564feaa707c0825e77f
      uid: a9bf0b73-c4d5-4167-a6ba-bdcbc1533154
      creationTimestamp: '2027-01-05T17:11:55Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:55Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: f1886ef038d7f044a5a3da4a31511521227754ea033ea564feaa707c0825e77f
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: post-rollback\n    simulated/ready-after: 0s\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4
      uid: 5c92fd9b-cab0-4d01-91e3-d38b7259c2f4
      creationTimestamp: '2027-01-05T17:11:56Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '31'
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
      uid: 5b4dd220-b0b5-4720-9559-3fb283bd049d
      creationTimestamp: '2027-01-05T17:11:55Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:55Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:automatic': {}, 'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/rollback': {}}}}}]
      resourceVersion: '61'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169116813-a7e5ca5f77c9f92a}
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
      operation: {type: Rollback, stage: Done, revision: 3, startedAt: '2027-01-05T17:11:56Z', digest: b63203b4820b40be68b744e9612a6e7003e9c6e44fe64b39bf8e286bcc00aba0, processingDigest: f37c6c57d921929660a63597e43a89a84f18608cdfe2196f9a6d713d0dc41ec3, rollback: {to: 1, intent: 621d9b1691812448}, rulesVersion: 1}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:56.653393Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 5caa810cadd8f79d93c723fcf8e73be5c6f873fc0aa71883a04399c627031275, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:56.653393Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: 101, deleteOrder: 0, digest: 7054b48b6ee7df9daefd68cd0c27fb21738e47d6d24807f7a74870b42edfb922, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:56.756509Z', hook: {id: f5700c29a1ca5afa, event: post-rollback, operation: 3, manifest: 7054b48b6ee7df9d, result: Succeeded}}]
      state: Pending
      conditions: [{type: Ready, status: Unknown, reason: RolledBack, lastTransitionTime: '2027-01-05T17:11:56Z', message: 'Rolled back to revision 1, as requested. Correct the source or the values to upgrade again. To apply the unchanged source again, run `kubectl component rollback app -n default --undo`'}]
      keyFingerprint: 5b4dd220-b0b5-4720-9559-3fb283bd049d.ea8b2dba0397377b2815e809d7ee3b5f
      cluster: local
      clusterID: b7856517-486f-4cc8-a1a2-5bce7ab506ea
      lastObservedAt: '2027-01-05T17:11:56.817Z'
      existingObjects: {digest: 1ddb807ad1ec3c16688e5f31912fbffd, since: '2027-01-05T17:11:56.202127Z'}
      history: [{revision: 2, readyAt: '2027-01-05T17:11:56Z', sourceRevision: 'generation:2', chart: shop-1.0.0, changes: 'changed: Deployment/web, Secret/db', objects: 2, manifests: dadcda6e5df412c5, secret: component-history-5b4dd220-b0b5-4720-9559-3fb283bd049d-2, digest: b6940c2009547e9b7a8eb6b7d5c0786e88ebefae98b0ddccc4f7cb73e674310d}, {revision: 1, readyAt: '2027-01-05T17:11:56Z', sourceRevision: 'generation:1', chart: shop-1.0.0, objects: 2, manifests: 4b83b3ef2ca713b0, secret: component-history-5b4dd220-b0b5-4720-9559-3fb283bd049d-1, digest: 5902e14162600b832b35c49f86757f1849221f45fbd90d9238dfefad1d3e92ca}]
      appliedGeneration: 1
      lastAppliedDigest: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:11:56Z'
      revisedAt: '2027-01-05T17:11:56Z'
      rollbackRequest: '1'
      details: {cause: 'Rolled back to revision 1, as requested. Correct the source or the values to upgrade again', advice: [{name: undo-rollback, action: 'To apply the unchanged source again, run', command: [kubectl, component, rollback, app, -n, default, --undo]}]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: b7856517-486f-4cc8-a1a2-5bce7ab506ea/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: is7wdmcpnilt7bmqnzoge5rwwvtsprpr3lzbndemmw255jqsjwna}
      namespace: default
      uid: ce04e85d-df2b-46e3-9da8-1e2a28beceb3
      creationTimestamp: '2027-01-05T17:11:56Z'
      generation: 3
      resourceVersion: '46'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:11:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:11:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:11:56Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:11:56Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: post-rollback, simulated/ready-after: 0s, component-operator.cs.sap.com/hook-run: f5700c29a1ca5afa, component-operator.cs.sap.com/owner-id: b7856517-486f-4cc8-a1a2-5bce7ab506ea/default/app, component-operator.cs.sap.com/digest: 7054b48b6ee7df9daefd68cd0c27fb21738e47d6d24807f7a74870b42edfb922}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: is7wdmcpnilt7bmqnzoge5rwwvtsprpr3lzbndemmw255jqsjwna}
      namespace: default
      uid: 8197239e-bfbc-4077-93af-68e06d524fc7
      creationTimestamp: '2027-01-05T17:11:56Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {'k:{"type":"Complete"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"SuccessCriteriaMet"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:startTime': {}, 'f:succeeded': {}}}, subresource: status}]
      resourceVersion: '58'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:11:56Z'
      completionTime: '2027-01-05T17:11:56Z'
      succeeded: 1
      conditions: [{type: SuccessCriteriaMet, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:11:56Z'}, {type: Complete, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:11:56Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-5b4dd220-b0b5-4720-9559-3fb283bd049d
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 5b4dd220-b0b5-4720-9559-3fb283bd049d}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: ebe3c58d-accb-449b-8877-72f57c1e3600
      creationTimestamp: '2027-01-05T17:11:55Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"5b4dd220-b0b5-4720-9559-3fb283bd049d"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-4d232b16dacaf9e2
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 01bcc2834873fe51, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: ce04e85d-df2b-46e3-9da8-1e2a28beceb3}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 5b4dd220-b0b5-4720-9559-3fb283bd049d}]
      uid: dea6152a-2615-43a9-a686-3f43ecfa967f
      creationTimestamp: '2027-01-05T17:11:56Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"5b4dd220-b0b5-4720-9559-3fb283bd049d"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"ce04e85d-df2b-46e3-9da8-1e2a28beceb3"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '23'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 1bda3e02-77ab-4dd8-9be5-c7443a2c7151
      creationTimestamp: '2027-01-05T17:11:55Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: b7856517-486f-4cc8-a1a2-5bce7ab506ea
      creationTimestamp: '2027-01-05T17:11:55Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 6d124d17-af1e-42a1-8d7c-7cbf4ea9f57d
      creationTimestamp: '2027-01-05T17:11:55Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: df6447c3-b0e1-4495-9769-bf465aa423c1
      creationTimestamp: '2027-01-05T17:11:56Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:56Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: S5xa8TIO94J8Setvqp9DfkNz/caSc4AqKIsV23qbstM=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: is7wdmcpnilt7bmqnzoge5rwwvtsprpr3lzbndemmw255jqsjwna}
      annotations: {component-operator.cs.sap.com/owner-id: b7856517-486f-4cc8-a1a2-5bce7ab506ea/default/app, component-operator.cs.sap.com/digest: 5caa810cadd8f79d93c723fcf8e73be5c6f873fc0aa71883a04399c627031275}
      namespace: default
      uid: b0f17b95-559a-48c6-95a4-16fa43e80d62
      creationTimestamp: '2027-01-05T17:11:56Z'
      resourceVersion: '44'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:56Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: NW8yV3ZoRE5Vc1Jm
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-5b4dd220-b0b5-4720-9559-3fb283bd049d-1
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 5b4dd220-b0b5-4720-9559-3fb283bd049d}]
      uid: 0be6755e-b4c8-4c10-9264-5bd6a9ba221d
      creationTimestamp: '2027-01-05T17:11:56Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:56Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"5b4dd220-b0b5-4720-9559-3fb283bd049d"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '25'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyVUsFOAjEQ/RXSs7Bi4oUzJ2OI0agHw2HaHdiybadpB5CQ/XfbIiQLmMhx3sx78+a1e0FyhYqjmAy+9gK8/sAQNblUi81Y3A1Eq12dqzdUATkjFhlqYEjoXjiwmNu1FF3qRQ7aLafH7pZCIT/Sw+emmc7e4+tCdGnwfJcEVk3V3/hE8mIdOEcMnFix1A0aO4pN1RC1meMp8jCQMRJUm9lR27UBxroKCPVuCAvGkCfvYzF89F8EygUeVZFmtD4zS3FCFTkG7ZLzQ2TawrII4DekeRxRWFYrkpNyylHdJoro5gkJGBkCv5DRapdbM9wkQ113LRXwPp6FMkVvaGfRXT7FeTb/PX2Lsn95SDu0gqwyzjia9EUolJ7ND/UMEs1hSbJ40sgivdR69szfpNvSTeyr6eYMc8Qq1IU+/x2JHtThj+IC1oZF9wPcQPPp
      value-digests: eJyrrgUAAXUA+Q==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-5b4dd220-b0b5-4720-9559-3fb283bd049d-2
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 5b4dd220-b0b5-4720-9559-3fb283bd049d}]
      uid: 0cc2a492-294e-4600-b6d8-988407fcb1c9
      creationTimestamp: '2027-01-05T17:11:56Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:56Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"5b4dd220-b0b5-4720-9559-3fb283bd049d"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '37'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1kU9PAjEQxb8K6VldIeEAZ7wZDxrxYPYwtLNLsf9sh0Wy2e/utAsENfY2b+a9+bXthd/sUFISy8l7LyDoNcakveNadFNxMxEf2qlcvaCMSFmxSKCAgNVeOLCY22ojBu4litq1q3MXlMLiXixmu3nq1p8P00POOPhY9LmfvXXb1dNrem7EwAm/ISCEVP0kWWEw/mjR/aUB5zwBsTeVOmm7N0CoqoigjrfQEMaccZ8K7pn+gCf8gLIYI+/QEnLKNOto+JV8LD0LJLePsEEzLmHES0YOIbQhLx2Hr/HM/6bLZukdgXb8AuOfaAttYcQv4Fy887Gt2L2ciasLWLaIoR741CzLqIq9Po2kAHL8Jmxgb0gM3+ZYoLU=
      value-digests: eJyrrgUAAXUA+Q==
