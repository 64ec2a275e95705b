# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:58.322160+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: b36a27ac-fbdb-4af5-9a03-32b553b29559
      creationTimestamp: '2027-01-05T17:10:55Z'
      generation: 2
      resourceVersion: '32'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: 0bfbdd51-9167-428b-a244-7592b8498253
      creationTimestamp: '2027-01-05T17:10:55Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:55Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 5cfeba42-3894-4b73-b816-4c8103537dc4
      creationTimestamp: '2027-01-05T17:10:56Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:56Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '33'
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
      uid: dcd78d07-078a-47af-92b1-cb2a5d57b3f1
      creationTimestamp: '2027-01-05T17:10:55Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:55Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:automatic': {}, 'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/rollback': {}}}}}]
      resourceVersion: '63'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169056882-8794da5fc26fa35e}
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
      operation: {type: Rollback, stage: Done, revision: 3, startedAt: '2027-01-05T17:10:56Z', digest: b63203b4820b40be68b744e9612a6e7003e9c6e44fe64b39bf8e286bcc00aba0, processingDigest: f37c6c57d921929660a63597e43a89a84f18608cdfe2196f9a6d713d0dc41ec3, rollback: {to: 1, intent: 621d9b1691812448, rejectedRevision: 2, rejected: 36fc1a1fe63c5fa9, rejectedHooks: 33ea8a78f520f455}, rulesVersion: 3}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:56.667017Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 95c64a40e8c01685ec614e855a0b91f05c5e4c70bbff731809641a55f598510e, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:56.667017Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: 101, deleteOrder: 0, digest: 7054b48b6ee7df9daefd68cd0c27fb21738e47d6d24807f7a74870b42edfb922, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:56.771443Z', hook: {id: d37369ec69b0ac13, event: post-rollback, operation: 3, manifest: 7054b48b6ee7df9d, result: Succeeded}}]
      state: Pending
      conditions: [{type: Ready, status: Unknown, reason: RolledBack, lastTransitionTime: '2027-01-05T17:10:56Z', message: 'Rolled back to revision 1, as requested. Correct the source or the values to upgrade again. To apply the unchanged source again, run `kubectl component rollback app -n default --undo`'}]
      keyFingerprint: dcd78d07-078a-47af-92b1-cb2a5d57b3f1.0648694cd68f6115a006ca7434d89d1e
      cluster: local
      clusterID: bb4772ef-3e64-46e3-92f9-c362c30ee359
      lastObservedAt: '2027-01-05T17:10:56.892Z'
      existingObjects: {digest: 2e9e1971cd3544bc9d815fe506aebfe8, since: '2027-01-05T17:10:56.017595Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: e8520e28a8998630, target: 48322ae8c2be168d5e92a40a0dda8f63eaf9aff1768d296f09a42fc435451d1d}
      history: [{revision: 2, readyAt: '2027-01-05T17:10:56Z', sourceRevision: 'generation:2', chart: shop-1.0.0, changes: 'changed: Deployment/web, Secret/db', objects: 2, manifests: 78170d61a123d144, content: 36fc1a1fe63c5fa9, secret: component-history-dcd78d07-078a-47af-92b1-cb2a5d57b3f1-2, digest: d3a65b10ec9ebad87990ea7992193aae8a9dd14c0e993794cca1c467147ede3b}, {revision: 1, readyAt: '2027-01-05T17:10:56Z', sourceRevision: 'generation:1', chart: shop-1.0.0, objects: 2, manifests: b006de4d0459cb1d, content: 2bdab9894ffb653f, secret: component-history-dcd78d07-078a-47af-92b1-cb2a5d57b3f1-1, digest: 6f36f83e0d474491246744d8f6effcc759e7712aa38611733be5864c23d98e5c}]
      appliedGeneration: 1
      lastAppliedDigest: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:10:56Z'
      revisedAt: '2027-01-05T17:10:56Z'
      sinceReady: {source: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4, changed: [Deployment default/web, Secret default/db], ran: [Job default/hook], reported: RolledBack, reportedFor: 'generation:2'}
      rollbackRequest: '1'
      details: {cause: 'Rolled back to revision 1, as requested. Correct the source or the values to upgrade again', advice: [{name: undo-rollback, action: 'To apply the unchanged source again, run', command: [kubectl, component, rollback, app, -n, default, --undo]}]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: bb4772ef-3e64-46e3-92f9-c362c30ee359/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: 3zgvu4jn5od3ovs24gqxlnm3tnwsai4citov3na7nc32de76n4pq}
      namespace: default
      uid: 596a5c12-3c28-4d13-af10-5338006e003f
      creationTimestamp: '2027-01-05T17:10:56Z'
      generation: 3
      resourceVersion: '51'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:10:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:10:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:10:56Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:10:56Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: post-rollback, simulated/ready-after: 0s, component-operator.cs.sap.com/hook-run: d37369ec69b0ac13, component-operator.cs.sap.com/owner-id: bb4772ef-3e64-46e3-92f9-c362c30ee359/default/app, component-operator.cs.sap.com/digest: 7054b48b6ee7df9daefd68cd0c27fb21738e47d6d24807f7a74870b42edfb922}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: 3zgvu4jn5od3ovs24gqxlnm3tnwsai4citov3na7nc32de76n4pq}
      namespace: default
      uid: de00a6b8-aef1-4f8d-863d-c3f4ab8d2cc5
      creationTimestamp: '2027-01-05T17:10:56Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:56Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {'k:{"type":"Complete"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"SuccessCriteriaMet"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:startTime': {}, 'f:succeeded': {}}}, subresource: status}]
      resourceVersion: '59'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:10:56Z'
      completionTime: '2027-01-05T17:10:56Z'
      succeeded: 1
      conditions: [{type: SuccessCriteriaMet, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:10:56Z'}, {type: Complete, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:10:56Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-dcd78d07-078a-47af-92b1-cb2a5d57b3f1
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: dcd78d07-078a-47af-92b1-cb2a5d57b3f1}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 64c7df78-7901-4f76-8727-9329c51c6199
      creationTimestamp: '2027-01-05T17:10:55Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:55Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"dcd78d07-078a-47af-92b1-cb2a5d57b3f1"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-c87406ad1893f0c5
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 01df1b5c29fae6d9, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 596a5c12-3c28-4d13-af10-5338006e003f}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: dcd78d07-078a-47af-92b1-cb2a5d57b3f1}]
      uid: 64452906-2777-467a-a13b-fb749757e082
      creationTimestamp: '2027-01-05T17:10:56Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:56Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"596a5c12-3c28-4d13-af10-5338006e003f"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"dcd78d07-078a-47af-92b1-cb2a5d57b3f1"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: c8aadcbb-34a3-4cc3-9c74-5797177d873a
      creationTimestamp: '2027-01-05T17:10:52Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: bb4772ef-3e64-46e3-92f9-c362c30ee359
      creationTimestamp: '2027-01-05T17:10:52Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 0e80b958-425e-41b5-86a8-cb46053fafe9
      creationTimestamp: '2027-01-05T17:10:52Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: c31e5af7-8a8f-432e-b779-ffe7d49e5200
      creationTimestamp: '2027-01-05T17:10:55Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:55Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: yyg5/To395HnNP8rmsELCNJbPEH4d+3A8glE4BmItuk=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 6431f8d1-2260-4e5e-8430-c0d8bcd12551
      creationTimestamp: '2027-01-05T17:10:55Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:56Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:48322ae8c2be168d5e92a40a0dda8f63eaf9aff1768d296f09a42fc435451d1d': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '60'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJkY2Q3OGQwNy0wNzhhLTQ3YWYtOTJiMS1jYjJhNWQ1N2IzZjEiLCJjbHVzdGVyIjoiYmI0NzcyZWYtM2U2NC00NmUzLTkyZjktYzM2MmMzMGVlMzU5IiwicmV2aXNpb24iOjMsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjEwOjU1WiIsImZpbmdlcnByaW50IjoiZGNkNzhkMDctMDc4YS00N2FmLTkyYjEtY2IyYTVkNTdiM2YxLjA2NDg2OTRjZDY4ZjYxMTVhMDA2Y2E3NDM0ZDg5ZDFlIiwib3BlcmF0aW9uIjp7InR5cGUiOiJSb2xsYmFjayIsInN0YWdlIjoiRG9uZSIsInJldmlzaW9uIjozLCJzdGFydGVkQXQiOiIyMDI3LTAxLTA1VDE3OjEwOjU2WiIsImRpZ2VzdCI6ImI2MzIwM2I0ODIwYjQwYmU2OGI3NDRlOTYxMmE2ZTcwMDNlOWM2ZTQ0ZmU2NGIzOWJmOGUyODZiY2MwMGFiYTAiLCJyb2xsYmFjayI6eyJ0byI6MSwiaW50ZW50IjoiNjIxZDliMTY5MTgxMjQ0OCIsInJlamVjdGVkUmV2aXNpb24iOjIsInJlamVjdGVkIjoiMzZmYzFhMWZlNjNjNWZhOSIsInJlamVjdGVkSG9va3MiOiIzM2VhOGE3OGY1MjBmNDU1In0sInJ1bGVzVmVyc2lvbiI6M30sImhpc3RvcnkiOnsiMiI6ImNvbXBvbmVudC1oaXN0b3J5LWRjZDc4ZDA3LTA3OGEtNDdhZi05MmIxLWNiMmE1ZDU3YjNmMS0yIiwiMSI6ImNvbXBvbmVudC1oaXN0b3J5LWRjZDc4ZDA3LTA3OGEtNDdhZi05MmIxLWNiMmE1ZDU3YjNmMS0xIn19
      values: eJyFkbFOAzEMhl+lyoyoE8eXhI0XYGE8bnBsRyBdAV2v6lD13bkUMaIOSX7/tix/8cUJz/PRPe0uDjQghkpWTdWUH/1mj27hT32ev9/55XRwDztXGDnGEmr2UkVEC4kPlUsmheyJOZHU1NQ3aygYgVsDTNpCZgnWe1Bs1F+UnI1z0CFBscabN47u1WSxtef70drvvfLK+/PXoj16OwGA/6tw0/SrGs9H6xpTbApUlcOgDO0flJbQYtZSmRSNKtEQBhJgVA9qxTAWqOJT5bixFChkokRmlRD5NpikfEPZjFA4m9SWvUG5h8L9j++yXLfgvHys1lc0wtZzmq4/cHB2rQ==
      sealed-values: fdS2kVcx93ZULdnq4oaU0mp92roOV2Vn+i48TmDdBqE4yJKILY/zvIrdTMCxPxLnHrVim4KTHkNqyPISHXpTO+KuWidn9sX6xyVm3e6OIMQ33qwBZafb1wEd8NHah38NK69BbMHr07tQbuGNIBKCjgiKzP2GlBZKXHWR6gFYJD4/Jmj9vbMFVW58ToLsGCt2GaimLPCwAjI9/WopmSw1okWn40eW1BvDGIrQJsaG7fOEmaB6+iM1RYBkPDmNjrPSrnnFCmfeWyQdRjssx8OpqTWXGepADCpZ8V4NtCNzQlpgyFj6UFPeqvBstpisKpHzZvOTUV60xM2LwHmk8ijxl9MUu/2xIvwEQmYKHDEsOC8=
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      48322ae8c2be168d5e92a40a0dda8f63eaf9aff1768d296f09a42fc435451d1d: eJx1UclOwzAQ/ZVqzkDoCdRbpR4RHJB6QTlM7Gkw9YY9pVRR/p2x01QsIreZN2/xywCheyPFGVaLlwEwmi2lbIKXGT6WcLWAvfG6TM+kEnHZOGLUyCjbATw6KrDuYBQsczK+38zoMaRKzu92b+7un9brxy2McvjbC2PMzU/DDUUbTo78X1P0PjCycHOds3EHi0y6SYT6dI07plQ0bnNNNYc80jllJFWJSTyMwqKyLHuyUkZIFXPI6vUBO7KTiUS8aBQRJheL6XT8PZ79n3RxVsEzGi8NTNUbh33NSJ8ounQTUt8Ie1U7mR/ghAJjO8rXylolXent+SRHVNPfoB0eLMP4BfrfmZ8=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 3zgvu4jn5od3ovs24gqxlnm3tnwsai4citov3na7nc32de76n4pq}
      annotations: {component-operator.cs.sap.com/owner-id: bb4772ef-3e64-46e3-92f9-c362c30ee359/default/app, component-operator.cs.sap.com/digest: 95c64a40e8c01685ec614e855a0b91f05c5e4c70bbff731809641a55f598510e}
      namespace: default
      uid: 25840e0b-c9b4-4857-a1a6-5d58e0e6311c
      creationTimestamp: '2027-01-05T17:10:56Z'
      resourceVersion: '49'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:56Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: c3Fsa2k3OE9BQU5W
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-dcd78d07-078a-47af-92b1-cb2a5d57b3f1-1
      namespace: default
      uid: e02415af-4f92-42e6-a2f5-cb4608c22e77
      creationTimestamp: '2027-01-05T17:10:56Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:56Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '27'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyVUsFOAjEQ/RXSs7By0nAj4WQMmphwMRym3YGt23ZqO4CE7L/bFiFZwESP82bemzevPQiSH6g4isng/SDA6wWGqMmlWmzH4m4gWu3qXL2hCsgZschQA0NCD8KBxdyupehSL3LQbj07dXcUCjl+mlY/PL5Mp/OF6NLg5S4JrJqqv/GJ5NU6cI4YOLFiqRs0dhSbqiFqM8dT5GEgYySoNrOjthsDjHUVEOr9EFaMIU/ex2L45L8IlAs8qiLNaH1mluKMKnIM2iXnx8i0hXURwC9I8ziisK4+SE7KKSd1myiiWyYkYGQI/EpGq31uzXGbDHXdrVTA+3gRygy9ob1Fd/0Ul9n89fQdyv7lIe3QCrLKOONo0hehUHo2P9QzSDTHJcniWSOL9FLr2TO/k/6XbmLfTDdnmCNWoS705c9I9KCOfxRXsDEsum+qd/PU
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: fIvChporGnncvrLpl1jtDx0BgunD3L2VYWjJTCB35cecYgkzO85NNT/CdlQZsUS+IHcHEFeynbURtrpSGugd09Y4rUa0i6brNaDwAiluY9BBg0C640hNiFOWO41yxLIUmrPzuBxX8LG/EE439hDS4cLonyr/xciKyPlr5yGNZCEtgFijBUXHQJ5M/nl1e5xZy4nYvGgKP7gfY3PiuKPPzKLZ7yLIjCP6h+HZkxJJ0cr6OVOhFyCdB2npyLdKh/yhTv74dRtz00sG6WatiyUwuc5O+UxynkQjXGX7RN4DO5XjVDpAsfQg03zrkGBLaINLFJ503MiCDwvuR3vIQg2OPLzEZg==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-dcd78d07-078a-47af-92b1-cb2a5d57b3f1-2
      namespace: default
      uid: 3d72f5bf-05c4-4461-bdf5-102d2ef82801
      creationTimestamp: '2027-01-05T17:10:56Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:56Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '42'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1kU1PAjEQhv8K6Vld8eKGG5HE+BE5mODB7GG2HbDSL9sBJGT/u9MuEMTY27wz7ztP253w7SdKSmI0eN8JCHqGMWnvuBbrobgYiKV2KlevKCNSViwSKCBgdSccWMxt1YqOe4midovJoQtKYXHX9DC9e6zXT/ezt5yx8bHo6css9W09HY9fZqLjhHMICCFVv0kmGIzfWnR/acA5T0DsTaVO2q4MEKoqIqjtJcwJY864TgX3QL/BPX5AWYyRd2gJOWWYdTT8Sj6WngWSH8/QoumXMOIxI4cQ2pCX9sOneOZ/03Gz9I5AO36B/k+0hUVhxG/gXLzycVGxe3QjTi5g2SK6puPTsCyjKvZmP5ICyP6bcA4rQ6L7AZg4oH4=
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: gCQqNVdpuuX2JZImZ+AYptXwlMRpgcGdKWnTm9DEeHmPNQlu+laXNZIPTLcptwWrZzjtGBgPZtBAZtxpRnJo3HoskpKon1CJEE+GZGKE2L+M0u9+7XL6vzbWepmTXMMKSnoGMdqAOGFry2lM4cXc+V62/MpTbb5Jdq1CqLbRTOqi3hb30hUZrVrxRjn2dqVX7P+qkic2rH7thqQMvdLwSnTibqmmiY06UbjN18zSRirBbB20GK386DE9yAPqaOxXqrahJT9vfb/OjALmLuPvheQpgN4T/x/PmS3DsOU44w18qHnoOTV2C8XO+2T5qMp5r34HNI9PU1w4FWblaQqm0Lwo9AHnE+74wmt4ZoSHvRrc0xkW1PuBFC8DzRmWtDromSIMaCeYMGdWPX5VbdU1xUKLHLkOG0HsewfgO94R+7FbFbZ3v7DcmpcthM/3I8zZH6ElabCoCvGuPmDc5aT4ZYXEDxRVda++77F8SxZ0UZovs3cqRTsg
