# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:29.100035+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: e0416213-c75f-4e4d-9fb0-354a8d235b68
      creationTimestamp: '2027-01-05T17:11:26Z'
      generation: 2
      resourceVersion: '32'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:27Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:27Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: adf62640-32e1-4716-8a55-acd4c721ed03
      creationTimestamp: '2027-01-05T17:11:26Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:26Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: fefc534f-3f46-4672-a2b7-a1ccc62a0828
      creationTimestamp: '2027-01-05T17:11:27Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:27Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: ac108960-0b97-4385-b495-cee1c14530df
      creationTimestamp: '2027-01-05T17:11:26Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:26Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:automatic': {}, 'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:27Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/rollback': {}}}}}]
      resourceVersion: '62'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169087628-0a205d656299e2d6}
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
      operation: {type: Rollback, stage: Done, revision: 3, startedAt: '2027-01-05T17:11:27Z', digest: b63203b4820b40be68b744e9612a6e7003e9c6e44fe64b39bf8e286bcc00aba0, processingDigest: f37c6c57d921929660a63597e43a89a84f18608cdfe2196f9a6d713d0dc41ec3, rollback: {to: 1, intent: 621d9b1691812448}, rulesVersion: 2}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:27.473293Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: d91d35c85614cc5652103bcbea44613f1b4ae9a7d95ca34675ff55e289cbd725, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:27.473293Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: 101, deleteOrder: 0, digest: 7054b48b6ee7df9daefd68cd0c27fb21738e47d6d24807f7a74870b42edfb922, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:27.570165Z', hook: {id: f26e9e774ddc2826, event: post-rollback, operation: 3, manifest: 7054b48b6ee7df9d, result: Succeeded}}]
      state: Pending
      conditions: [{type: Ready, status: Unknown, reason: RolledBack, lastTransitionTime: '2027-01-05T17:11:27Z', message: 'Rolled back to revision 1, as requested. Correct the source or the values to upgrade again. To apply the unchanged source again, run `kubectl component rollback app -n default --undo`'}]
      keyFingerprint: ac108960-0b97-4385-b495-cee1c14530df.2d8e649a86d3086656f2f4f8aecdd1d6
      cluster: local
      clusterID: 201f255f-afc1-46b4-ba39-2c8d694e23b6
      lastObservedAt: '2027-01-05T17:11:27.626Z'
      existingObjects: {digest: 2206e718d9a986b9dd340d157ef8e000, since: '2027-01-05T17:11:27.050836Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: 790514484604e111, target: 1a06fe63c6bf1cb0a65b5098280790f844db7df4eaf7ad2db50a161c7bec2fcd}
      history: [{revision: 2, readyAt: '2027-01-05T17:11:27Z', sourceRevision: 'generation:2', chart: shop-1.0.0, changes: 'changed: Deployment/web, Secret/db', objects: 2, manifests: 198b6e74f3721fb0, secret: component-history-ac108960-0b97-4385-b495-cee1c14530df-2, digest: 71b8b6cd8bedc8d0004faf416ea8b9bb38e132b49e1cc560fd1f23ce6ed2e77a}, {revision: 1, readyAt: '2027-01-05T17:11:27Z', sourceRevision: 'generation:1', chart: shop-1.0.0, objects: 2, manifests: 3ecc5e99676e6787, secret: component-history-ac108960-0b97-4385-b495-cee1c14530df-1, digest: 3e298d17951fb74e6ac09e3e8e9443fd1f89f682f1cb281d349e015f4968e197}]
      appliedGeneration: 1
      lastAppliedDigest: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:11:27Z'
      revisedAt: '2027-01-05T17:11:27Z'
      sinceReady: {source: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4, changed: [Deployment default/web, Secret default/db], ran: [Job default/hook], reported: RolledBack, reportedFor: 'generation:2'}
      rollbackRequest: '1'
      details: {cause: 'Rolled back to revision 1, as requested. Correct the source or the values to upgrade again', advice: [{name: undo-rollback, action: 'To apply the unchanged source again, run', command: [kubectl, component, rollback, app, -n, default, --undo]}]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: 201f255f-afc1-46b4-ba39-2c8d694e23b6/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: l2khk7vle7arwixhuybfamwhxgfi7r5ffnowveazvbpac7sihhfq}
      namespace: default
      uid: db9f6265-38c3-4e4e-9547-1113fe95295c
      creationTimestamp: '2027-01-05T17:11:27Z'
      generation: 3
      resourceVersion: '50'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:11:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:11:27Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:11:27Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:11:27Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: post-rollback, simulated/ready-after: 0s, component-operator.cs.sap.com/hook-run: f26e9e774ddc2826, component-operator.cs.sap.com/owner-id: 201f255f-afc1-46b4-ba39-2c8d694e23b6/default/app, component-operator.cs.sap.com/digest: 7054b48b6ee7df9daefd68cd0c27fb21738e47d6d24807f7a74870b42edfb922}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: l2khk7vle7arwixhuybfamwhxgfi7r5ffnowveazvbpac7sihhfq}
      namespace: default
      uid: 47106a57-9b50-4661-935d-f93765d3c0d0
      creationTimestamp: '2027-01-05T17:11:27Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:27Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {'k:{"type":"Complete"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"SuccessCriteriaMet"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:startTime': {}, 'f:succeeded': {}}}, subresource: status}]
      resourceVersion: '58'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:11:27Z'
      completionTime: '2027-01-05T17:11:27Z'
      succeeded: 1
      conditions: [{type: SuccessCriteriaMet, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:11:27Z'}, {type: Complete, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:11:27Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-ac108960-0b97-4385-b495-cee1c14530df
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ac108960-0b97-4385-b495-cee1c14530df}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: b577fe10-87f6-4ed9-9289-cab82533a1da
      creationTimestamp: '2027-01-05T17:11:26Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"ac108960-0b97-4385-b495-cee1c14530df"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-ca028cee1b90740c
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 5e511750d8f6b9c6, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: db9f6265-38c3-4e4e-9547-1113fe95295c}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ac108960-0b97-4385-b495-cee1c14530df}]
      uid: 4c1f2dfa-237a-44f6-8dd4-e1c5c2e134a0
      creationTimestamp: '2027-01-05T17:11:27Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:27Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"ac108960-0b97-4385-b495-cee1c14530df"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"db9f6265-38c3-4e4e-9547-1113fe95295c"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 03256845-65f7-41c7-aa69-8b4900f8d0a7
      creationTimestamp: '2027-01-05T17:11:26Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 201f255f-afc1-46b4-ba39-2c8d694e23b6
      creationTimestamp: '2027-01-05T17:11:26Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: a3f865d6-ecb4-4331-9b19-9865cd34549a
      creationTimestamp: '2027-01-05T17:11:26Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 484c4ce2-0db7-4b00-8a29-0ab4511038a2
      creationTimestamp: '2027-01-05T17:11:26Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:26Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: SzVkNfLE1KAHocFAQTgUOr6v0DkMyEitvy8NKXM+3Zc=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: cb1fe26e-fa00-4097-9469-b3690f4d083c
      creationTimestamp: '2027-01-05T17:11:27Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:27Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:1a06fe63c6bf1cb0a65b5098280790f844db7df4eaf7ad2db50a161c7bec2fcd': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '59'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJhYzEwODk2MC0wYjk3LTQzODUtYjQ5NS1jZWUxYzE0NTMwZGYiLCJjbHVzdGVyIjoiMjAxZjI1NWYtYWZjMS00NmI0LWJhMzktMmM4ZDY5NGUyM2I2IiwicmV2aXNpb24iOjMsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjExOjI2WiIsImZpbmdlcnByaW50IjoiYWMxMDg5NjAtMGI5Ny00Mzg1LWI0OTUtY2VlMWMxNDUzMGRmLjJkOGU2NDlhODZkMzA4NjY1NmYyZjRmOGFlY2RkMWQ2Iiwib3BlcmF0aW9uIjp7InR5cGUiOiJSb2xsYmFjayIsInN0YWdlIjoiRG9uZSIsInJldmlzaW9uIjozLCJzdGFydGVkQXQiOiIyMDI3LTAxLTA1VDE3OjExOjI3WiIsImRpZ2VzdCI6ImI2MzIwM2I0ODIwYjQwYmU2OGI3NDRlOTYxMmE2ZTcwMDNlOWM2ZTQ0ZmU2NGIzOWJmOGUyODZiY2MwMGFiYTAiLCJyb2xsYmFjayI6eyJ0byI6MSwiaW50ZW50IjoiNjIxZDliMTY5MTgxMjQ0OCJ9LCJydWxlc1ZlcnNpb24iOjJ9fQ==
      values: eJyFkb1uAyEMx1+lYq4aHzYGuvUFunS83mBjUCtdP3RJlCHKuxdSdawyGP42tuUfPrsi67p3j3dnB+YRvYaq1ayaPEw9PLtNPu1p/X6T5+OHu79zjECKQgZaWmsRPXHRXgAI7IsmIkqFLEPAgDFna1SDJm5mMNU8egRqYdwllGiYGAp1EaDH5tm91LLVw3gfZjrOnclBdqevzYb3egSA6S/DLcuvarLu69AYqRkENfFsAu0fFFLDwJo9+hQp+xSi11IYaAwoxSvlEDuETYlRpELkxlyBYypicEWI6YpitaWAeaKIUltst1Bk/PFNlkt3Ttv7oY4VzdB7LsvlB93ac/4=
      sealed-values: f+0FBdOhSRKbM0DF+SwWSe/uus5NXDp3ZMozYsNki6ytrm1zIxnVYUu9ezPYN0Tlt0BBLAIgSYeUgzXweOsyPzaKuiNI54Qk6vI64jkA1NmpZLWT//dcuNc+RqsWCKlNpVuHep5S2eMAawMorVU3qwq1wMj4yhqFnoPEHR+IK82yw2qnOP9tIt+/pfETcc2cxfoMTJOeIpwIbnPym3tQlxebZgeObirLksw4sWz3d2d3kPjrE5gJb4yiwLWV03etbglEU6Ism/LSsQlTyJcgq4Z/orItG264ooSFK7jkqfGvSBhDEYA2UGBIMKKhYJd1MK+f+rbdH6yNtmIqeCIXlmpNNsex6mksnMfDEZB3ZKAS
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      1a06fe63c6bf1cb0a65b5098280790f844db7df4eaf7ad2db50a161c7bec2fcd: eJx1UclOwzAQ/ZXKZyCNhITUcw8cegIJhFAOE3saDN5kT2mjyP/O2GkqFpHbzJu3+GUSvn9HSUlsVq+TgKCfMCbtHc/isxVXK/GhnSrTI8qIVDYWCRQQ8HYSDiwWWPUiM5YoajdsF/ToYyXrXXv7PN49rF/uTyLz4W8vCCE1Pw23GIwfLbq/puCcJyDmpjonbQ8GCFUTEdR4DXvCWDTWqaZaQh7xnDKgrMTIHlpCUWnLHg2X4WPFLJB820GPZjbhiBeNIkJoQzGdj7/HM/+TLs7SOwLtuIG5em1hqBnxBKyLNz4ODbM3tZPlAZYpIneZv47XMqpK784nKYCc/wbu4WBI5C+JmJlT
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: l2khk7vle7arwixhuybfamwhxgfi7r5ffnowveazvbpac7sihhfq}
      annotations: {component-operator.cs.sap.com/owner-id: 201f255f-afc1-46b4-ba39-2c8d694e23b6/default/app, component-operator.cs.sap.com/digest: d91d35c85614cc5652103bcbea44613f1b4ae9a7d95ca34675ff55e289cbd725}
      namespace: default
      uid: 89249bb9-ca3c-41f8-a2aa-1bb54005b87b
      creationTimestamp: '2027-01-05T17:11:27Z'
      resourceVersion: '48'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:27Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: aUwxNFd5N1IwWUh4
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-ac108960-0b97-4385-b495-cee1c14530df-1
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ac108960-0b97-4385-b495-cee1c14530df}]
      uid: 13e24486-0a1f-4d5d-b01c-fd63dbc07808
      creationTimestamp: '2027-01-05T17:11:27Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:27Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"ac108960-0b97-4385-b495-cee1c14530df"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '27'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyVUl1rAjEQ/CuS5+opFAo++1CKlNJCSyk+bHKrF02yIVm/kPvvTWIVTi20jzu7Mzs7yUGQXKLiKMa9r4MAr98xRE0u1WIzEnc9sdKuztUbqoCcEYsMNTAk9CAcWMztWoo29SIH7RaTU3dLoZD1dHT/sX94HX4+7kSbBi93SWDVVN2NTySv1oFzxMCJFUvdoLGD2FQN0SpzPEXuBzJGglpldtR2bYCxrgJCve/DnDHkyWEshk/+i0C5wKMq0ozWZ2Ypzqgix6Bdcn6MTFtYFAHcQZrHAYVFtSQ5Lqec1G2iiHaWkICRIfALGa32ufWMm2SobW+lAt7Hi1Am6A3tLbrrp7jM5q+nb1F2Lw9ph1aQVUYZR5O+CIXSs/mhpiDRHJcki2eNLNJJrWPP/E76X7qJfTPdnGGOWIW60Gc/I9GDOv5RnMPasGi/AeaZ84g=
      value-digests: eJyrrgUAAXUA+Q==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-ac108960-0b97-4385-b495-cee1c14530df-2
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: ac108960-0b97-4385-b495-cee1c14530df}]
      uid: 83089688-b270-4582-8037-aaac83d08575
      creationTimestamp: '2027-01-05T17:11:27Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:27Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"ac108960-0b97-4385-b495-cee1c14530df"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '41'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1kU9LAzEQxb9KyVltVypCry4itPSgoIjsYTaZrtHNH5JZ27Lsd3eSbUtVzG3ezHvzS9ILV3+gpCgWk7degNfPGKJ2lmvxVYiLifjUVqXqCWVASopBAgUErPbCgsHUVrUYuBcpaNuUxy4ohdk9X94v1/au9OubLmVsXci6XhXzl/3t4+z1YScGTvgNAd7H6U+SEn3r9gbtXxqw1hEQe2OuozZdC4RqGhDU/hI2hCFlzGLGPdJv8YDvUWZj4B1aQkopko4tv5ILuWeA5PsKamzHJYx4ykghhManpePwOV77v+m0WTpLoC2/wPgn2kCTGXEHnItXLjRTdi+uxdkFDFvEUA18KpZlUNleHUaiBzl+E26ga0kM3yFOoC8=
      value-digests: eJyrrgUAAXUA+Q==
