# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:12:54.754135+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: c561a8cb-3ec7-464b-8e86-12996c8c552e
      creationTimestamp: '2027-01-05T17:12:52Z'
      generation: 2
      resourceVersion: '28'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:53Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:53Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: befbf3b5-dd48-4419-8071-a0b6e00a02fd
      creationTimestamp: '2027-01-05T17:12:52Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:52Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: c9ddba69-329d-406c-944f-ff21776d7b1f
      creationTimestamp: '2027-01-05T17:12:53Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:53Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '29'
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
      uid: d35a3f40-d772-4a51-9a87-c7eadf4b0401
      creationTimestamp: '2027-01-05T17:12:52Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:52Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:rollback': {'f:automatic': {}, 'f:history': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:53Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:12:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/rollback': {}}}}}]
      resourceVersion: '57'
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
      operation: {type: Rollback, stage: Done, revision: 3, startedAt: '2027-01-05T17:12:53Z', digest: b63203b4820b40be68b744e9612a6e7003e9c6e44fe64b39bf8e286bcc00aba0, processingDigest: f37c6c57d921929660a63597e43a89a84f18608cdfe2196f9a6d713d0dc41ec3, rollback: {to: 1, intent: 621d9b1691812448}}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:53.319652Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 0b659201d709e9b1735ea2496a183b6202064e878b4dd35e4fe1d54efd31cd2e, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:53.319652Z'}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: 101, deleteOrder: 0, digest: 7054b48b6ee7df9daefd68cd0c27fb21738e47d6d24807f7a74870b42edfb922, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:12:53.375924Z', hook: {id: 7953b01330b02261, event: post-rollback, operation: 3, manifest: 7054b48b6ee7df9d, result: Succeeded}}]
      state: Pending
      conditions: [{type: Ready, status: Unknown, reason: RolledBack, message: 'Rolled back to revision 1, as requested. The next change upgrades again, and so does the command rollback --undo', lastTransitionTime: '2027-01-05T17:12:53Z'}]
      keyFingerprint: d35a3f40-d772-4a51-9a87-c7eadf4b0401.24d240b431a5c817278be3f75962b9f9
      cluster: local
      clusterID: db26074c-ebe1-4199-b421-1d6d398cb6cd
      lastObservedAt: '2027-01-05T17:12:53.434Z'
      history: [{revision: 2, readyAt: '2027-01-05T17:12:53Z', sourceRevision: 'generation:2', objects: 2, manifests: c189c94e59548846, secret: component-history-d35a3f40-d772-4a51-9a87-c7eadf4b0401-2, digest: 2921eaa40e54a29b39463b83843e336e593f8db0072f1a1e5c7f3bd102c8f407}, {revision: 1, readyAt: '2027-01-05T17:12:53Z', sourceRevision: 'generation:1', objects: 2, manifests: 387a74ebb287e55e, secret: component-history-d35a3f40-d772-4a51-9a87-c7eadf4b0401-1, digest: aed43aa6a50da8ccbbace10f4246294270933061b6f5f09d58ad6e4505f3b78a}]
      appliedGeneration: 1
      lastAppliedDigest: 5b284855909fb2772d2029026741d22f66bcaa316c29d87b8c216b13b99f8de4
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:12:53Z'
      revisedAt: '2027-01-05T17:12:53Z'
      rollbackRequest: '1'
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: db26074c-ebe1-4199-b421-1d6d398cb6cd/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: mtimzlhvemr4d5rfhkuj5aqftrtvmus5fkpcjhjsviovavlffytq}
      namespace: default
      uid: 4065915c-dfd0-4a91-af0c-b251fb6b7d59
      creationTimestamp: '2027-01-05T17:12:53Z'
      generation: 3
      resourceVersion: '44'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-05T17:12:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-05T17:12:53Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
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
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-05T17:12:53Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-05T17:12:53Z'}]
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: post-rollback, simulated/ready-after: 0s, component-operator.cs.sap.com/hook-run: 7953b01330b02261, component-operator.cs.sap.com/owner-id: db26074c-ebe1-4199-b421-1d6d398cb6cd/default/app, component-operator.cs.sap.com/digest: 7054b48b6ee7df9daefd68cd0c27fb21738e47d6d24807f7a74870b42edfb922}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: mtimzlhvemr4d5rfhkuj5aqftrtvmus5fkpcjhjsviovavlffytq}
      namespace: default
      uid: 423aebec-5c1e-4afb-a98e-1c09be2c96f8
      creationTimestamp: '2027-01-05T17:12:53Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:12:53Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:12:53Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:completionTime': {}, 'f:conditions': {'k:{"type":"Complete"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"SuccessCriteriaMet"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:startTime': {}, 'f:succeeded': {}}}, subresource: status}]
      resourceVersion: '55'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:12:53Z'
      completionTime: '2027-01-05T17:12:53Z'
      succeeded: 1
      conditions: [{type: SuccessCriteriaMet, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:12:53Z'}, {type: Complete, status: 'True', reason: CompletionsReached, message: Reached expected number of succeeded pods, lastTransitionTime: '2027-01-05T17:12:53Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-d35a3f40-d772-4a51-9a87-c7eadf4b0401
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: d35a3f40-d772-4a51-9a87-c7eadf4b0401}]
      uid: f8873cb8-78cd-4124-aba4-8ee33540f0a9
      creationTimestamp: '2027-01-05T17:12:52Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:12:52Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:ownerReferences': {'k:{"uid":"d35a3f40-d772-4a51-9a87-c7eadf4b0401"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 781c5584-b609-4911-847a-1ee37983a2e3
      creationTimestamp: '2027-01-05T17:12:51Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: db26074c-ebe1-4199-b421-1d6d398cb6cd
      creationTimestamp: '2027-01-05T17:12:51Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 8bd119e8-302c-4772-983a-b9886d06d79f
      creationTimestamp: '2027-01-05T17:12:51Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:51Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: eaca3241-5e2e-433f-9410-12598592eee2
      creationTimestamp: '2027-01-05T17:12:52Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:52Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: XknYkvic1Mu9zwNL5kZExOmkfVFP7Iez7xzJv34ZTYs=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: mtimzlhvemr4d5rfhkuj5aqftrtvmus5fkpcjhjsviovavlffytq}
      annotations: {component-operator.cs.sap.com/owner-id: db26074c-ebe1-4199-b421-1d6d398cb6cd/default/app, component-operator.cs.sap.com/digest: 0b659201d709e9b1735ea2496a183b6202064e878b4dd35e4fe1d54efd31cd2e}
      namespace: default
      uid: 36f890e7-900e-4059-9547-4b907dec0b6c
      creationTimestamp: '2027-01-05T17:12:53Z'
      resourceVersion: '42'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:12:53Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: ZWRDMmNsOVZBb1ZP
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-d35a3f40-d772-4a51-9a87-c7eadf4b0401-1
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: d35a3f40-d772-4a51-9a87-c7eadf4b0401}]
      uid: 1f64a6f4-435f-4919-90d7-231b1d665f3b
      creationTimestamp: '2027-01-05T17:12:53Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:53Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"d35a3f40-d772-4a51-9a87-c7eadf4b0401"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '24'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJyVUsFOQjEQ/BXTs/DEm9yMnIxRExMuhsO2XXiFttu0C0jI+3fbIiQPMNHjzu7Mzk67FySXqDiJ8c3nXkAwU4zJkM+12IzE7Y1YGa9L9YEqIhfEIYMGhozuhQeHpa2l6HIvcTR+MTl2txQrGfXTvbIP00eavokuD57vksCqbfobn0lerAPviYEzK9W6ReuGqW1aolXhBEo8iGStBLUq7GTc2gKjbiKC3g1gzhjL5F2qho/+q0C9IKCq0owuFGYtTqgiz2B8dn6IzDhYVAH8gjyPQ4qLZklyXE85qrtMEd0sIxETQ+R3skbtSusVN9lQ111LBUJIZ6FMMFjaOfSXT3GezV9P36LsXx7zDqOgqIwKjjZ/EYq158pDvYBEe1iSLZ40ikgvtZ49+zvpf+lm9tV0S4YlYhV1pc9+RlIAdfijOIe1ZdF9A23f870=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-history-d35a3f40-d772-4a51-9a87-c7eadf4b0401-2
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: d35a3f40-d772-4a51-9a87-c7eadf4b0401}]
      uid: b65bf4f9-1bf0-4305-bb30-d79595f0f597
      creationTimestamp: '2027-01-05T17:12:53Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:12:53Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}}, 'f:metadata': {'f:ownerReferences': {'k:{"uid":"d35a3f40-d772-4a51-9a87-c7eadf4b0401"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}, 'f:type': {}}}]
      resourceVersion: '35'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1kctOwzAQRX+l8hoIrdjQHdAlEhKPbFAWE3saDH7JnlCiKP/O2GmrAsK7uTP3zrE9Ct++o6Qk1ovXUUDQNcakveNafC7F2UJ8aKdy9YQyImXFIoECAlZH4cBibqtWTNxLFLXrNocuKIXF/Tj08JLcbW2er3LGzseio7pbSXNd3/j6QUyc8BsCQkjVT5INBuMHi+4vDTjnCYi9qdRJ294AoaoighrOYUsYc8ZlKrgH+h3u8QPKYoy8Q0vIKcuso+FX8rH0LJB8u4cWzbyEEY8ZOYTQhrx0Hj7FM/+bjpuldwTa8QvMf6ItdIURv4Bz8cLHrmL3eiVOLmDZIqZm4tOwLKMq9mY/kgLI+ZtwC70hMX0DdY6hDA==
