# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:51:16.860916+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: f92c6ad2-d185-463d-929f-c32b2a7e19c6
      creationTimestamp: '2027-01-09T18:50:35Z'
      generation: 2
      resourceVersion: '32'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:49Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:51Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: f5fb2687-0a99-4184-95f2-81b4b7b36d70
      creationTimestamp: '2027-01-09T18:50:38Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:38Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 93a9bc6b-141c-4cab-8764-f96928d02e4e
      creationTimestamp: '2027-01-09T18:50:52Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:52Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: c26a8acc-e0fa-469e-b9f8-758bad8b1c44
      creationTimestamp: '2027-01-09T18:50:35Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:35Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:automatic': {}, 'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:50:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:51:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/rollback': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:51:10Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:51:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '64'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799520670231-86229dbd760b4359}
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
      operation: {type: Rollback, stage: Done, revision: 3, startedAt: '2027-01-09T18:50:52Z', digest: b63203b4820b40be68b744e9612a6e7003e9c6e44fe64b39bf8e286bcc00aba0, processingDigest: f37c6c57d921929660a63597e43a89a84f18608cdfe2196f9a6d713d0dc41ec3, rollback: {to: 1, intent: 621d9b1691812448, rejectedRevision: 2, rejected: fd699d8e61a363ed, rejectedHooks: 33ea8a78f520f455}, rulesVersion: 5}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:51:04.218400Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ac69fca2e8842f9e57b61e94463c060dd3dc78e17f7b44cdff52b08b371ab5c5, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:51:04.218400Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: 101, deleteOrder: 0, digest: 7054b48b6ee7df9daefd68cd0c27fb21738e47d6d24807f7a74870b42edfb922, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:51:07.226452Z', hook: {id: 10bfa4f8836fb18b, event: post-rollback, operation: 3, manifest: 7054b48b6ee7df9d, result: Succeeded}}]
      state: Pending
      conditions: [{type: Ready, status: Unknown, reason: RolledBack, lastTransitionTime: '2027-01-09T18:51:02Z', message: 'Rolled back to revision 1, as requested. Correct the source or the values to upgrade again. To apply the unchanged source again, run `kubectl component rollback app -n default --undo`'}]
      keyFingerprint: c26a8acc-e0fa-469e-b9f8-758bad8b1c44.f712047468920fc0b431bc8278f89b2f
      cluster: local
      clusterID: 6d9a6cb5-6e42-4ec9-a12a-8a5238e81f36
      lastObservedAt: '2027-01-09T18:51:10.253Z'
      existingObjects: {digest: 383dd02a063296a1d22205b1fcd3e3e2, since: '2027-01-09T18:50:44.428172Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: 6259dc5e3b75b1b7, target: ed301e783bfc50f07047f06f87880d010b3bac7f6ed4346fa753cfa5f866ef94}
      history: [{revision: 2, readyAt: '2027-01-09T18:50:59Z', sourceRevision: 'generation:2', chart: shop-1.0.0, changes: 'changed: Deployment/web, Secret/db', objects: 2, manifests: 3f8a011baba1076f, content: fd699d8e61a363ed, secret: component-history-c26a8acc-e0fa-469e-b9f8-758bad8b1c44-2, digest: 3840f2f7809091c949d28107ac141ae24204e13e886779102cc4b37e957b5bb1}, {revision: 1, readyAt: '2027-01-09T18:50:48Z', sourceRevision: 'generation:1', chart: shop-1.0.0, objects: 2, manifests: 52c4b8a205b4a72a, content: 233ead8634bb3964, secret: component-history-c26a8acc-e0fa-469e-b9f8-758bad8b1c44-1, digest: 57271d91342d12fccd4539f76ba03a72fa2ddbdb3b84d34b10abbb722447b08b}]
      appliedGeneration: 1
      lastAppliedDigest: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-09T18:51:00Z'
      revisedAt: '2027-01-09T18:51:02Z'
      sinceReady: {source: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4, changed: [Deployment default/web, Secret default/db], ran: [Job default/hook], reported: RolledBack, reportedFor: 'generation:2'}
      rollbackRequest: '1'
      details: {cause: 'Rolled back to revision 1, as requested. Correct the source or the values to upgrade again', advice: [{name: undo-rollback, action: 'To apply the unchanged source again, run', command: [kubectl, component, rollback, app, -n, default, --undo]}]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 6d9a6cb5-6e42-4ec9-a12a-8a5238e81f36/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: vzp3xcgjz2h5odg4xv6rz6pbvutae76jg4zf7ospzcfenex23n7q}
      namespace: default
      uid: 9a1f1987-edde-4d84-b6d1-9c66dc050f46
      creationTimestamp: '2027-01-09T18:50:44Z'
      generation: 3
      resourceVersion: '51'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-09T18:51:04Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-09T18:51:04Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-09T18:50:44Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-09T18:50:44Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: post-rollback, simulated/ready-after: 0s, component-operator.cs.sap.com/hook-run: 10bfa4f8836fb18b, component-operator.cs.sap.com/owner-id: 6d9a6cb5-6e42-4ec9-a12a-8a5238e81f36/default/app, component-operator.cs.sap.com/digest: 7054b48b6ee7df9daefd68cd0c27fb21738e47d6d24807f7a74870b42edfb922}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: vzp3xcgjz2h5odg4xv6rz6pbvutae76jg4zf7ospzcfenex23n7q}
      namespace: default
      uid: 6a0729d5-c7a9-4963-86bf-a4d7345299b7
      creationTimestamp: '2027-01-09T18:51:07Z'
      generation: 1
      managedFields: [{manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-09T18:51:07Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {'k:{"type":"Complete"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"SuccessCriteriaMet"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:startTime': {}, 'f:succeeded': {}}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-09T18:51:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}]
      resourceVersion: '60'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-09T18:51:07Z'
      completionTime: '2027-01-09T18:51:07Z'
      succeeded: 1
      conditions: [{type: SuccessCriteriaMet, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-09T18:51:07Z'}, {type: Complete, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-09T18:51:07Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-c26a8acc-e0fa-469e-b9f8-758bad8b1c44
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: c26a8acc-e0fa-469e-b9f8-758bad8b1c44}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: c254d8fe-bc37-42b2-9d1b-6920339b7e01
      creationTimestamp: '2027-01-09T18:50:37Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:50:37Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"c26a8acc-e0fa-469e-b9f8-758bad8b1c44"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '15'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-cf0f0bef44243cba
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 60e171e0c1066075, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: 9a1f1987-edde-4d84-b6d1-9c66dc050f46}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: c26a8acc-e0fa-469e-b9f8-758bad8b1c44}]
      uid: 16cf5b0d-a4dd-439a-93a4-100a48dba04c
      creationTimestamp: '2027-01-09T18:50:44Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:50:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"9a1f1987-edde-4d84-b6d1-9c66dc050f46"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"c26a8acc-e0fa-469e-b9f8-758bad8b1c44"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 69de5453-83f2-4cc5-bff1-313ffc69ef78
      creationTimestamp: '2027-01-09T18:49:44Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:49:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 6d9a6cb5-6e42-4ec9-a12a-8a5238e81f36
      creationTimestamp: '2027-01-09T18:49:44Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:49:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 64684a36-9f3c-45c3-bd9c-74f5475cfc5c
      creationTimestamp: '2027-01-09T18:49:44Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:49:44Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 47dc6f1c-a2b5-4a87-b8c8-1ba4803ca822
      creationTimestamp: '2027-01-09T18:50:41Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:50:41Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: aLzI+8eBvGzdGa0XpH6sA3eojwDjM8gdgIU0vbneZ54=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 01356532-3902-4848-9160-462502678955
      creationTimestamp: '2027-01-09T18:50:43Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:51:10Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:ed301e783bfc50f07047f06f87880d010b3bac7f6ed4346fa753cfa5f866ef94': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '61'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJjMjZhOGFjYy1lMGZhLTQ2OWUtYjlmOC03NThiYWQ4YjFjNDQiLCJjbHVzdGVyIjoiNmQ5YTZjYjUtNmU0Mi00ZWM5LWExMmEtOGE1MjM4ZTgxZjM2IiwicmV2aXNpb24iOjMsImNyZWF0ZWQiOiIyMDI3LTAxLTA5VDE4OjUwOjM1WiIsImZpbmdlcnByaW50IjoiYzI2YThhY2MtZTBmYS00NjllLWI5ZjgtNzU4YmFkOGIxYzQ0LmY3MTIwNDc0Njg5MjBmYzBiNDMxYmM4Mjc4Zjg5YjJmIiwib3BlcmF0aW9uIjp7InR5cGUiOiJSb2xsYmFjayIsInN0YWdlIjoiRG9uZSIsInJldmlzaW9uIjozLCJzdGFydGVkQXQiOiIyMDI3LTAxLTA5VDE4OjUwOjUyWiIsImRpZ2VzdCI6ImI2MzIwM2I0ODIwYjQwYmU2OGI3NDRlOTYxMmE2ZTcwMDNlOWM2ZTQ0ZmU2NGIzOWJmOGUyODZiY2MwMGFiYTAiLCJyb2xsYmFjayI6eyJ0byI6MSwiaW50ZW50IjoiNjIxZDliMTY5MTgxMjQ0OCIsInJlamVjdGVkUmV2aXNpb24iOjIsInJlamVjdGVkIjoiZmQ2OTlkOGU2MWEzNjNlZCIsInJlamVjdGVkSG9va3MiOiIzM2VhOGE3OGY1MjBmNDU1In0sInJ1bGVzVmVyc2lvbiI6NX0sImhpc3RvcnkiOnsiMiI6ImNvbXBvbmVudC1oaXN0b3J5LWMyNmE4YWNjLWUwZmEtNDY5ZS1iOWY4LTc1OGJhZDhiMWM0NC0yIiwiMSI6ImNvbXBvbmVudC1oaXN0b3J5LWMyNmE4YWNjLWUwZmEtNDY5ZS1iOWY4LTc1OGJhZDhiMWM0NC0xIn19
      values: eJyFkb1OAzEMx18FZUbUds6XhI0XYGE8bnBiWyAdH7q26lD13bkUMaIO/k7+0s8+hybLsg+Pd+cASjFSZaumaioPuLWnsMqnPi3fb/J8/Aj3d4FZjJ1HzcqI7NFgHCAxu9fRSiqoVM0bJYGEMcVSmGJhIS6qFa8ag3OPEBupjNVr0u13n01TeLG22qHPu2ntfqdykN3pa9VevR4BAP9ehHn+zVyWvfU8psEVuKrQqAL+H4pJyVipUU6DJKFKxtgUCASxoVganZWamrUhbVzgSAbZTKywd42W8hWFnWBw4CwCWU1uoUjf8U2Wy1ac1veD9RNNsGnO8+UHnAB1ow==
      sealed-values: SPf5F3LpGH0u3PaHPxZ0RvIXLPJbZ7IUIR4o5xeg3lg2Ck6CSJj6YNF9+1yFaD6A6C3UHhhlTkJfgO/7CcOdE7CTED1eR81sq9TVxrxvMV7nAa+nYs3VnGnL6XhKG+Oa2TfRcsQNYRdQFdZhV62tGrHRaiINTCJqH2g1Qz8iYlSmeNPh3yM/uTGnxTAaoNRUCzU/XpuclBiC4ifwqsIhQbME2Hj4EEbYAWEk+hgvzAoqarURR5Zw1DJOwEfz605GvUnz7dIcP16i5pUlrNEpFp3Ni9vEjLbNycWUG2WeBFBoyE8V+hpsPqX68AwsuusVa/QwdCeu+8IRUvdhUrBk9mB/SoGLHiNe8cc+8h4=
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      ed301e783bfc50f07047f06f87880d010b3bac7f6ed4346fa753cfa5f866ef94: eJx1UUtPwzAM/itTzrDS6847gMQBgUDAVE1e4naBvJRkjGrqf8dOtomH6KGSP/t7xD4Iv3lDmZNYzFYHAUE/YUzaO6rFRysuZuJdO8XVA8qImRGLGRRkIPQgHFjkttqIiXopR+2G5am797GQX65vxvuxfY6Pr3diosHfXhBCan4aLjEYP1p0f03BOZ8hEzeVOmm7M5BRNRFBjZfQZ4yscZVKqlPIPR5TBpSFGMlDS2CVlnE0tAwfS89Clttb2KCpJhTxrMEiGW1g0zr8PZ75n3R2lt5l0I42UFevLQwlI34C6eLcx6Eh9qLs5PQASxQxdRN9HcEyqkLvjiMpgKzXwB52piwulbute41G1Uz1kg1drDhz7PnxUKuOQq46/osAKTFcSAxsIa17H1EPbl1VudWDSTh9AacBvR4=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: vzp3xcgjz2h5odg4xv6rz6pbvutae76jg4zf7ospzcfenex23n7q}
      annotations: {component-operator.cs.sap.com/owner-id: 6d9a6cb5-6e42-4ec9-a12a-8a5238e81f36/default/app, component-operator.cs.sap.com/digest: ac69fca2e8842f9e57b61e94463c060dd3dc78e17f7b44cdff52b08b371ab5c5}
      namespace: default
      uid: b18a114d-8ba5-4db0-a5f1-54a4ceaa4965
      creationTimestamp: '2027-01-09T18:50:44Z'
      resourceVersion: '49'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T18:51:04Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: WUhJeVJ5MVhyVVpQ
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-c26a8acc-e0fa-469e-b9f8-758bad8b1c44-1
      namespace: default
      uid: d30ecec9-e073-491d-bead-e8b865513d89
      creationTimestamp: '2027-01-09T18:50:48Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:50:48Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '27'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyVUk1PAjEQ/SukZ2HlypmDGmOIRqOSDZntzu4W+pW2gBuy/91OF0gWNNFLk/l4b968zoGZYo08eDYbLQ8MrHhD54XRMWa7KbsZsY3QJUUvyB0GyigMUEKAmD0wDQqpXBasizUfnND1/FTdG5fAH3f37XM7fXevnwvWxcbLWQUE3mTDiQ+muBoHWpsAIaJ8ihuUauKbrDFmQxhrfBg7I2UBfENoL9RWQsAycwhlO4YqoKPOW58En/QngrSBRZ6oAypLyBScs9zoAEJH5b1lQkGdCPALYj9OjKuztSlmaZUTu4oQ1uUx49AHcGFhpOAtlZ5wFwV13U+ugLX+wpQ5Wmlahfr6Ky69+evqeyyGm7s4Q3AglinlUcYTMS7VFH3UIxQo+yFR4pmDSAauDeTJ30H/czeif3SXPCSLuSsTPD+2eAu8v1GsYCuTcT5d86oSKMteU3/fWbzjNJlkT47nu8yjyGVOL7PgPaUTiBIN+FVlHIpar3pWKlUgPXbfIQwXYg==
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: nEs2oClMs4et5lbBHkltW/t8njXBwdY8Jbd2Z3pE6cTqGVLFomKjDDiwx/mPghHIBxLT9FLX75rvmV5O4JTgqcMhtvYORYbQ9IeyGKpq3f04rIk0PV+UbY5Jxfd2H3YoeXjjMFLKlljeFlLR12Ug+LaehpwWVI2aH3bDyLF54cVd9ucQakTMD811b9k7dfj4mSl3rXXg3FHvWS2TFTRLee9fT+EBnyc/1y3WvG8IWv/wNyNv1wqrISnrucuNxefrYzFYKit1Hhwq+4GT66k+tl1ZScjBjYvFQ3nUvgqvPQ6tJFAuCv8+QqfkQDv2Iba2mom4z7+gQnyB486YV2waJwBG
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-c26a8acc-e0fa-469e-b9f8-758bad8b1c44-2
      namespace: default
      uid: 78081f80-7b20-411c-8a30-97e0df1c05ce
      creationTimestamp: '2027-01-09T18:50:59Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:50:59Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '42'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1UU1PAjEQ/SukZ2VFb5xJ1MSDwUgUsiFDO7sU+pW2iBuy/91pCwQl7mGTedP30b4Ds6sN8hjYeLA4MHByhj5Ia2hmXyN2M2BbaUSa3pB7jAnRGEFABEIPzIDGtBYr1tMuRC9NOzltQQjM7Nl2Pn3Qm8nssdknjb31Gf98eu6m3ejDv89fWU8Kf0OAc6H6nWSCTtlOo7lOA8bYCJG4Ic9B6p2CiKLyCKK7hSaiTxp3Icc9pd/jMb5DnomePCSHpDJKOCp6JevzTkPk6xdYoSomFPGskUQiapdMy+HLeOp/0tmZWxNBGnqB0onU0OaM+A2ki0Pr24rY43t2cQFNFNbXPX01wdyLTK+PR4IDXmrCBnYqP1zIhS4biUqUTKXiiqrMzin28NRglsrIsbpFTbEXdfozByEkOMskYA1h2ViPsjXL4pNWDaiA/Q/Ay8nQ
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: jZU0KUONAXioTkhaUGbwy+If4HZWhNDG7sO2Q6ZYUP2SahTzwm3rTJd0TJTgm63HxMSy3JmuVRWy61RI8055W0DFZCgcjaTUjaktE6N41HZvfodkHmqHkR0uY2K5cDvmXzGCaeUYwQ+RmidD0PanNAoc6zw3KMl5Dba9WZD7TPJO34lVViZrdnYx1iKc/5nTn9FEYjpEkI8esB7DZNkSWYZX7XLLxPV3VaRRvttDje7pAloJn5m5kTS1rHtEAaq6VKQXIaf9EFynqIZV6AHCAqdo6pCYTjzU4NatA0lxTJd9GpIN/cZ8r0ShnB1ON+3n8136d9kHilLF+wuSAaL7w3pCXt5+0VU9Yx7K1fEUwEGF+DBPIX8bN55YuB6H79aRW5RnH0qT1btX9Ad1MOUDV8830Bn82QzUDtjksfJucLTuRcAzDORBFvxVAAummD0L7E5fWck9TnyemFd9Mik571pimPfOKwy6WkKyLZ7tHw8aHGEAz41M81Pr
