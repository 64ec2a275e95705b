# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:26.580733+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 8875966d-d417-49d7-969e-de64ceac340d
      creationTimestamp: '2027-01-05T17:10:22Z'
      generation: 2
      resourceVersion: '32'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:23Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:23Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: ae35a36f-8ead-4460-9c0d-ad958306704f
      creationTimestamp: '2027-01-05T17:10:22Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:22Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: e67f09e1-3a2a-4f7e-9d64-b7aaa4ed720c
      creationTimestamp: '2027-01-05T17:10:23Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:23Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 03617994-bcaa-49c1-a5db-b53c5350a964
      creationTimestamp: '2027-01-05T17:10:22Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:22Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:automatic': {}, 'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:24Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/rollback': {}}}}}]
      resourceVersion: '63'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169024805-30f59e42a834e5ca}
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
      operation: {type: Rollback, stage: Done, revision: 3, startedAt: '2027-01-05T17:10:23Z', digest: b63203b4820b40be68b744e9612a6e7003e9c6e44fe64b39bf8e286bcc00aba0, processingDigest: f37c6c57d921929660a63597e43a89a84f18608cdfe2196f9a6d713d0dc41ec3, rollback: {to: 1, intent: 621d9b1691812448, rejectedRevision: 2, rejected: 869599bdfd02edc2, rejectedHooks: 33ea8a78f520f455}, rulesVersion: 4}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:24.204634Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 64777b0fc035dfba7155c02c09b258ff8e70a040ef2500dac5b488417ff11d50, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:24.204634Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: 101, deleteOrder: 0, digest: 7054b48b6ee7df9daefd68cd0c27fb21738e47d6d24807f7a74870b42edfb922, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:24.621580Z', hook: {id: 8989416f1a46b0ab, event: post-rollback, operation: 3, manifest: 7054b48b6ee7df9d, result: Succeeded}}]
      state: Pending
      conditions: [{type: Ready, status: Unknown, reason: RolledBack, lastTransitionTime: '2027-01-05T17:10:24Z', message: 'Rolled back to revision 1, as requested. Correct the source or the values to upgrade again. To apply the unchanged source again, run `kubectl component rollback app -n default --undo`'}]
      keyFingerprint: 03617994-bcaa-49c1-a5db-b53c5350a964.bb8fde52f8834591c90e5901765d8981
      cluster: local
      clusterID: b1b4611a-6959-4fa2-aa14-be23c3eae422
      lastObservedAt: '2027-01-05T17:10:24.863Z'
      existingObjects: {digest: 9ba9ffc2b313cb383fc4622254dcedf0, since: '2027-01-05T17:10:23.428080Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: c4145e8fb0c276d1, target: 9641278c6c00e8732497ed2bb75359119f927327f5e330138063c4834c2a8316}
      history: [{revision: 2, readyAt: '2027-01-05T17:10:23Z', sourceRevision: 'generation:2', chart: shop-1.0.0, changes: 'changed: Deployment/web, Secret/db', objects: 2, manifests: 77e94516b7fa0c11, content: 869599bdfd02edc2, secret: component-history-03617994-bcaa-49c1-a5db-b53c5350a964-2, digest: 3829ec7deb5c75bf48c91345452846170121fcd403bfbdb699760f14b2e199db}, {revision: 1, readyAt: '2027-01-05T17:10:23Z', sourceRevision: 'generation:1', chart: shop-1.0.0, objects: 2, manifests: 0a98751f75cf7355, content: acc2c1059f83a886, secret: component-history-03617994-bcaa-49c1-a5db-b53c5350a964-1, digest: f78a26b1a875629564b74d95ffcbf6b156af03e911da5af93abd178a284c2e67}]
      appliedGeneration: 1
      lastAppliedDigest: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:10:23Z'
      revisedAt: '2027-01-05T17:10:24Z'
      sinceReady: {source: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4, changed: [Deployment default/web, Secret default/db], ran: [Job default/hook], reported: RolledBack, reportedFor: 'generation:2'}
      rollbackRequest: '1'
      details: {cause: 'Rolled back to revision 1, as requested. Correct the source or the values to upgrade again', advice: [{name: undo-rollback, action: 'To apply the unchanged source again, run', command: [kubectl, component, rollback, app, -n, default, --undo]}]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: b1b4611a-6959-4fa2-aa14-be23c3eae422/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: rszm6utybkmkj2ax4snmkkh2lnys6hbarjsesa7wm3zzyairbj3q}
      namespace: default
      uid: d59350d5-eb8f-44af-8c59-52bd4139302f
      creationTimestamp: '2027-01-05T17:10:23Z'
      generation: 3
      resourceVersion: '50'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:10:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:10:24Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:10:23Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:10:23Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: post-rollback, simulated/ready-after: 0s, component-operator.cs.sap.com/hook-run: 8989416f1a46b0ab, component-operator.cs.sap.com/owner-id: b1b4611a-6959-4fa2-aa14-be23c3eae422/default/app, component-operator.cs.sap.com/digest: 7054b48b6ee7df9daefd68cd0c27fb21738e47d6d24807f7a74870b42edfb922}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: rszm6utybkmkj2ax4snmkkh2lnys6hbarjsesa7wm3zzyairbj3q}
      namespace: default
      uid: 11ba77c8-1566-4247-9c04-2c96d929e603
      creationTimestamp: '2027-01-05T17:10:24Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:10:24Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {'k:{"type":"Complete"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"SuccessCriteriaMet"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:startTime': {}, 'f:succeeded': {}}}, subresource: status}]
      resourceVersion: '59'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:10:24Z'
      completionTime: '2027-01-05T17:10:24Z'
      succeeded: 1
      conditions: [{type: SuccessCriteriaMet, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:10:24Z'}, {type: Complete, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:10:24Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-03617994-bcaa-49c1-a5db-b53c5350a964
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 03617994-bcaa-49c1-a5db-b53c5350a964}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: c11d645d-9b96-450a-8eac-11dede85cbe1
      creationTimestamp: '2027-01-05T17:10:22Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:22Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"03617994-bcaa-49c1-a5db-b53c5350a964"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-07d7cc5d999c2669
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 3a38ac97851005f1, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: d59350d5-eb8f-44af-8c59-52bd4139302f}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 03617994-bcaa-49c1-a5db-b53c5350a964}]
      uid: 6533d706-3cf9-4f82-94b3-56455895306a
      creationTimestamp: '2027-01-05T17:10:23Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"03617994-bcaa-49c1-a5db-b53c5350a964"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"d59350d5-eb8f-44af-8c59-52bd4139302f"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: a77608b6-20ba-4fb1-914c-2aafd8e068e7
      creationTimestamp: '2027-01-05T17:10:21Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: b1b4611a-6959-4fa2-aa14-be23c3eae422
      creationTimestamp: '2027-01-05T17:10:21Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: ef7c0584-3a4e-4054-8ba6-7cc71fa7c656
      creationTimestamp: '2027-01-05T17:10:21Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 94b1ce92-a0ad-4155-9d93-812faab2d94d
      creationTimestamp: '2027-01-05T17:10:23Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:23Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: /1O8gh/SG6PQ9aLPo0UbslKII12j2+P0EmfKn8PPEMU=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 0a872968-43c1-4885-997e-67d1a88f99d0
      creationTimestamp: '2027-01-05T17:10:23Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:24Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:9641278c6c00e8732497ed2bb75359119f927327f5e330138063c4834c2a8316': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '61'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIwMzYxNzk5NC1iY2FhLTQ5YzEtYTVkYi1iNTNjNTM1MGE5NjQiLCJjbHVzdGVyIjoiYjFiNDYxMWEtNjk1OS00ZmEyLWFhMTQtYmUyM2MzZWFlNDIyIiwicmV2aXNpb24iOjMsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjEwOjIyWiIsImZpbmdlcnByaW50IjoiMDM2MTc5OTQtYmNhYS00OWMxLWE1ZGItYjUzYzUzNTBhOTY0LmJiOGZkZTUyZjg4MzQ1OTFjOTBlNTkwMTc2NWQ4OTgxIiwib3BlcmF0aW9uIjp7InR5cGUiOiJSb2xsYmFjayIsInN0YWdlIjoiRG9uZSIsInJldmlzaW9uIjozLCJzdGFydGVkQXQiOiIyMDI3LTAxLTA1VDE3OjEwOjIzWiIsImRpZ2VzdCI6ImI2MzIwM2I0ODIwYjQwYmU2OGI3NDRlOTYxMmE2ZTcwMDNlOWM2ZTQ0ZmU2NGIzOWJmOGUyODZiY2MwMGFiYTAiLCJyb2xsYmFjayI6eyJ0byI6MSwiaW50ZW50IjoiNjIxZDliMTY5MTgxMjQ0OCIsInJlamVjdGVkUmV2aXNpb24iOjIsInJlamVjdGVkIjoiODY5NTk5YmRmZDAyZWRjMiIsInJlamVjdGVkSG9va3MiOiIzM2VhOGE3OGY1MjBmNDU1In0sInJ1bGVzVmVyc2lvbiI6NH0sImhpc3RvcnkiOnsiMiI6ImNvbXBvbmVudC1oaXN0b3J5LTAzNjE3OTk0LWJjYWEtNDljMS1hNWRiLWI1M2M1MzUwYTk2NC0yIiwiMSI6ImNvbXBvbmVudC1oaXN0b3J5LTAzNjE3OTk0LWJjYWEtNDljMS1hNWRiLWI1M2M1MzUwYTk2NC0xIn19
      values: eJyFUb1OAzEMfpUqM6LOnxOz8QIsjMcNTuwIpCug61Udqr47SREj6uB/+5M/+2IqL8vRPO0uBsR570rUoiIq/Gh7ejIrf8rz8v3OL6eDediZQDZlDBgK2YIhiyfrCGrCHkmE5LLLwhiVY9ZQNCdw0XsvLmELMjBiaHFYqiiOUNC6ws1iz02TedW66jbqQ6QMvRfeeH/+Wm/zbycAsH8dZp5/vcbLUYfvU2gCsQg7FIb2DxUJnjlbx5GYiFCZbUkpEljrmbyVUKPavnvOChk8l+aJoB+puoppYNSUb1RykMTZY40MGpXuUeFx47tcrj04rx+bjhdN0DHn+foDpg9yTg==
      sealed-values: q3zJlkAU+DiRE6mY7AbN6VANDM2C+UVZqPdyJjk3+7s6YOTXUH4f5SySodWJJwIbWoK2hpw1nL76r08rQaC1mRJjJ0WZAw4eY6xnAODZ7rjRq5qFhY4C8j2gM0KPq/cDyjdvrxZEdIBbLTZcumi+ygTurOoDwLiT8byPQihjWeTtpdsllwh7knhtwvvRj72DDOd5QLy656BeL8coKrfyR9wa8TyPNTXrBndQl9jprD8UvKj9raXO+yvvUPQidVRmSKr5C/FrLGXA/ibMDbNL4/S5OLGPFGLHwP5MV+nw3g0IPaE1BL29ieRnHGFmbffjVGuFTV6lh22zCsYNhIuS/5hZORoqC0I/yihGMpCQyf8=
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      9641278c6c00e8732497ed2bb75359119f927327f5e330138063c4834c2a8316: eJx1UUtLAzEQ/islZ3UtikhvQkGRgoeCF9nDbDLdRvMimVrrkv/uJNstPnBvM998j3w7CN+9oqQkFrOXQUDQzxiT9o5n8T4XZzPxpp0q0xplRCobiwQKCHg7CAcWC6w6kRlLFLXrlxO697GS72+fPq/uHq8f1jcrkfnwtxeEkJqfhksMxh8sur+m4JwnIOamOidtdwYIVRMR1OEcNoSxaFymmmoKucdjyoCyEiN7aAlFZV72aLgMHytmgeR2BR2a0YQjnjSKCKENxXQ8/h7P/E86OUvvCLTjBsbqtYW+ZsQPYF288LFvmL2onUwPsEwRuc38tbyWUVV6ezxJAeT4N3ADO0MifwH36Jju
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: rszm6utybkmkj2ax4snmkkh2lnys6hbarjsesa7wm3zzyairbj3q}
      annotations: {component-operator.cs.sap.com/owner-id: b1b4611a-6959-4fa2-aa14-be23c3eae422/default/app, component-operator.cs.sap.com/digest: 64777b0fc035dfba7155c02c09b258ff8e70a040ef2500dac5b488417ff11d50}
      namespace: default
      uid: 60a26636-fabd-4d4c-aa39-2540db8ef336
      creationTimestamp: '2027-01-05T17:10:23Z'
      resourceVersion: '48'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:24Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: RzhPejNBSjRIUzZM
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-03617994-bcaa-49c1-a5db-b53c5350a964-1
      namespace: default
      uid: 553f9b04-3601-47d4-b470-93d6100a00da
      creationTimestamp: '2027-01-05T17:10:23Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:23Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '27'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyVUsFqQjEQ/BXJufoqLaV4KxRaRNqC0EvxsMlbNZpkQ7Jqrbx/bxKr8NRCe9zZndnZSXaC5AIVRzHofOwEeP2OIWpyqRbrvrjqiKV2da7GqAJyRiwy1MCQ0J1wYDG3ayma1IsctJs9HrobCoX8dP/6dfMwvH0e341EkwZPd0lgNa/aG4ckz9aBc8TAiRVLPUdje3FezYmWmeMpcjeQMRLUMrOjtisDjHUVEOptF6aMIU9ex2L44L8IlAs8qiLNaH1mluKIKnIM2iXn+8i0hVkRwE9I89ijMKsWJAfllIO6TRTRTBISMDIEfiOj1Ta3XnCdDDXNpVTA+3gSyiN6Q1uL7vwpTrP56+kblO3LQ9qhFWSVfsbRpC9CofRsfqgRSDT7JcniUSOLtFJr2TO/k/6XbmJfTDdnmCNWoS70yc9I9KD2fxSnsDIsmm/nO/Mj
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: 3CK/Ez7RiEEYWN7lkTwy/VoB+pY61qDEAGVfYeOnxoYYhjZ4hoSjmtS8SCQjb1q6r/8QE5CmRY4FPObNSRjbQwO8NAh0WEYcVw5GURAPpifH5syHaDxud4hAcrxUtFftsLFEW/C432OYfXjX6KPtUFh1qasEuYa3CPz2Xxh6WGreb2rxuomQ+HnlqwxG755EeMryrym/ffm+vuRoijESj2nZGbfZmH3kFdbQKq/ePN9Wm792IkhKh+R9C8WjZTAyx2BYO81qMnWhGOUixl8qKqIfRSPmPFOD3pr1mEi84O2o+743twg0GTtR/WOWGZwSfYIh/HyMpV+0B5vE/3fygqRk
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-03617994-bcaa-49c1-a5db-b53c5350a964-2
      namespace: default
      uid: b57fbc02-ae2b-49bc-ab61-2f31d8c42b7d
      creationTimestamp: '2027-01-05T17:10:23Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:23Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:sealed-index': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '41'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1kctOwzAQRX+l8hoIhYpHd4hIPFTEohIblMXEngZD/JA9pZQo/87YaasWhHdzZ+6dY7sTrn5HSVFMR6+dAK9fMETtLNficyyORuJDW5WqOcqAlBSDBAoIWO2EBYOprWrRcy9S0LYpt11QCrObHq6lvIxm8nRbpoyVC1m/u3r+Pr95nNzPL2ai54TfEOB9LA5JSvStWxu0f2nAWkdA7I25jtosWyBURUBQ62NYEIaUcRoz7pZ+hRt8jzIbA+/QElLKOOnY8iu5kHsGSL7NoMZ2WMKIu4wUQmh8WjoM7+O1/5t2m6WzBNryCwx/og00mRG/gHPxxIWmYPf0TOxdwLBF9FXPp2JZBpXt1WYkepDDN+ECli2J/gfDip/q
      value-digests: eJyrrgUAAXUA+Q==
      sealed-index: dyb2BcYVMj3waFA+ui0gpePnzVAOJFgP0d5kYwnDACh6pmOpGTYJ+mbziPruVSYigpeJYlRdDQKkBgi/ixwLJYPcVo0VSVkYrhl/AqfYf2e+qjqZFaKLXsPtKQuQeVKWEMV2JuY/YAfznZIjxG6DtWH1RQpYAp7J2pmtcR//B7fxK1ZPC6OavwJKBcAy75vESVT6R03X2K5pPDBV0WtOIu2ojBvPawZGeegy3bKzhNZOa3eKypMTAZPO90G79XIlVK5YNyuTD9A3L1xRDU4OipxntpO8C2cVK58o7mFHxspJnp+lONHY6qRuNb5oWg3WyqdWWP8ngdN3T4Xw3z4IL5gNsLnQo70s0133/EUlZDD8XLI+CCghGa29Yiz63z4bWl/g3FpmT7NdtvVNOvpp48I/a7fduEytyO6l9u0Jn2uK9yqOhuAbYKANH18PRgBJIJLwDW+x2GbjixjIovxxEjOf3cqp3lNmAv655QKdiTNIsQew0ULKwA==
