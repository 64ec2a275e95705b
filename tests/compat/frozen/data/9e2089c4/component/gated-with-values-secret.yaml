# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 19:44:26.438599+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 6da241ba-fc45-45e3-b105-e86a3a428f81
      creationTimestamp: '2027-01-09T19:44:17Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T19:44:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T19:44:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T19:44:18Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '17'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ .Values.password | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n"}
    status:
      observedGeneration: 1
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--ec607c5875533515f9ff181f2083a658748c6d46dcfc67534ec958184e1864be
      uid: a19b2e1a-c667-4582-ba47-0f0bd3943162
      creationTimestamp: '2027-01-09T19:44:18Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T19:44:18Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '18'
    spec:
      blueprint: app
      digest: ec607c5875533515f9ff181f2083a658748c6d46dcfc67534ec958184e1864be
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ .Values.password | quote }}\n", templates/web.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  annotations:\n    simulated/ready-after: 0s\n  name: web\nspec:\n  replicas: 1\n  selector:\n    matchLabels: &id001\n      app: web\n  template:\n    metadata:\n      labels: *id001\n    spec:\n      containers:\n      - image: example.org/app:1\n        name: main\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: 0033e271-7bdf-4665-bac7-959587dc8451
      creationTimestamp: '2027-01-09T19:44:18Z'
      generation: 2
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T19:44:18Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}, 'f:valuesFrom': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T19:44:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T19:44:21Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:release': {'f:approval': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T19:44:22Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '33'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
      valuesFrom: [{name: values}]
      release: {approval: true}
    status:
      observedGeneration: 2
      sourceRef: {artifact: {url: 'blueprint://default/app/ec607c5875533515f9ff181f2083a658748c6d46dcfc67534ec958184e1864be', digest: ec607c5875533515f9ff181f2083a658748c6d46dcfc67534ec958184e1864be, revision: 'generation:1'}, digest: b78b21d3544509bec71f99ad247b521dc4fd6284c6f20c15d3cbf3be02f12005}
      lastAttemptedDigest: ec607c5875533515f9ff181f2083a658748c6d46dcfc67534ec958184e1864be
      lastAttemptedRevision: generation:1
      processingDigest: cab2de525757e7b83db48e955af64de9f7d7169276410ed38d1b8dbad607d328
      revision: 2
      lastProcessingDigest: cab2de525757e7b83db48e955af64de9f7d7169276410ed38d1b8dbad607d328
      operation: {type: Install, stage: Done, revision: 1, digest: 6bec25b313b4b0c1b04e2272c39aac2d8b4a09362968b1e24b333d52b4279981, result: {values: a35740e85b6e1a1c, objects: 119e05022741eeaf, hooks: 33ea8a78f520f455}, processingDigest: cab2de525757e7b83db48e955af64de9f7d7169276410ed38d1b8dbad607d328, rulesVersion: 5}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T19:44:21.124752Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 90b80437fb231cf4b02ad950d6aac63f915b4b22f4896b7aa6b1666b80615965, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T19:44:21.124752Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-09T19:44:22Z', message: All objects are ready (2)}]
      cluster: local
      clusterID: d7a58e7f-9c55-472b-b214-fbbdbf99ad47
      lastObservedAt: '2027-01-09T19:44:22.280Z'
      existingObjects: {digest: a5b2dc932398c130e7bf352edd17cf0f, since: '2027-01-09T19:44:21.202299Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: 9618fa0322ac5b68, target: 24a79969770fd1caff949bea5b327e21a5e9647f266326fb23998c178fb232d0}
      appliedGeneration: 2
      lastAppliedDigest: ec607c5875533515f9ff181f2083a658748c6d46dcfc67534ec958184e1864be
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-09T19:44:22Z'
      revisedAt: '2027-01-09T19:44:21Z'
      gate: {rules: {approval: true}, running: {operation: {type: Install, stage: Done, revision: 1, digest: 6bec25b313b4b0c1b04e2272c39aac2d8b4a09362968b1e24b333d52b4279981, result: {values: a35740e85b6e1a1c, objects: 119e05022741eeaf, hooks: 33ea8a78f520f455}, processingDigest: cab2de525757e7b83db48e955af64de9f7d7169276410ed38d1b8dbad607d328, rulesVersion: 5}, source: {url: 'blueprint://default/app/ec607c5875533515f9ff181f2083a658748c6d46dcfc67534ec958184e1864be', digest: ec607c5875533515f9ff181f2083a658748c6d46dcfc67534ec958184e1864be, revision: 'generation:1'}, inputs: a43500ad6b769886, chart: shop-1.0.0, secret: component-gate-app-1, digest: 24a79969770fd1caff949bea5b327e21a5e9647f266326fb23998c178fb232d0}, earlier: [77de440329d9ad9e]}
  deployments.apps:
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      annotations: {simulated/ready-after: 0s, component-operator.cs.sap.com/owner-id: d7a58e7f-9c55-472b-b214-fbbdbf99ad47/default/app, component-operator.cs.sap.com/digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457}
      name: web
      labels: {component-operator.cs.sap.com/owner-id: 7exouenri5cp7peotjqio5zdnn2ll56btwqnvsyvemqguo4agr6a}
      namespace: default
      uid: d20fb58a-ed78-4a72-948c-ba6bcda871ee
      creationTimestamp: '2027-01-09T19:44:21Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: apps/v1, time: '2027-01-09T19:44:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:simulated/ready-after': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:replicas': {}, 'f:selector': {}, 'f:template': {'f:metadata': {'f:labels': {'f:app': {}}}, 'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: apps/v1, time: '2027-01-09T19:44:21Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:availableReplicas': {}, 'f:conditions': {'k:{"type":"Available"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}, 'k:{"type":"Progressing"}': {.: {}, 'f:lastTransitionTime': {}, 'f:message': {}, 'f:reason': {}, 'f:status': {}, 'f:type': {}}}, 'f:observedGeneration': {}, 'f:readyReplicas': {}, 'f:replicas': {}, 'f:updatedReplicas': {}}}, subresource: status}]
      resourceVersion: '23'
    spec:
      replicas: 1
      selector: {matchLabels: {app: web}}
      template: {metadata: {labels: {app: web}}, spec: {containers: [{image: 'example.org/app:1', name: main}]}}
      progressDeadlineSeconds: 600
    status:
      observedGeneration: 1
      replicas: 1
      updatedReplicas: 1
      readyReplicas: 1
      availableReplicas: 1
      conditions: [{type: Available, status: 'True', reason: MinimumReplicasAvailable, message: '', lastTransitionTime: '2027-01-09T19:44:21Z'}, {type: Progressing, status: 'True', reason: NewReplicaSetAvailable, message: ReplicaSet "web" has successfully progressed., lastTransitionTime: '2027-01-09T19:44:21Z'}]
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-0033e271-7bdf-4665-bac7-959587dc8451
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 0033e271-7bdf-4665-bac7-959587dc8451}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: e52c6e6a-afd5-43b7-930b-6c04993bada8
      creationTimestamp: '2027-01-09T19:44:18Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T19:44:18Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"0033e271-7bdf-4665-bac7-959587dc8451"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-watch-9edb0196d3df38f6
      namespace: default
      labels: {component-operator.cs.sap.com/watches-deletion: 0fa7bcbe6e418fed, component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      annotations: {component-operator.cs.sap.com/watches-deletion: default/app/Deployment/web}
      ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: d20fb58a-ed78-4a72-948c-ba6bcda871ee}, {apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 0033e271-7bdf-4665-bac7-959587dc8451}]
      uid: 6a627eef-56f8-41b0-9585-9ade9f9f9474
      creationTimestamp: '2027-01-09T19:44:21Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T19:44:21Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}, 'f:component-operator.cs.sap.com/watches-deletion': {}}, 'f:ownerReferences': {'k:{"uid":"0033e271-7bdf-4665-bac7-959587dc8451"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}, 'k:{"uid":"d20fb58a-ed78-4a72-948c-ba6bcda871ee"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '24'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 6b82347c-8252-4074-a9f6-f87b0404c3fa
      creationTimestamp: '2027-01-09T19:44:07Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T19:44:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: d7a58e7f-9c55-472b-b214-fbbdbf99ad47
      creationTimestamp: '2027-01-09T19:44:07Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T19:44:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: ce059a36-e3dd-4563-8893-870fe991133d
      creationTimestamp: '2027-01-09T19:44:07Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T19:44:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: values
      namespace: default
      uid: 694b7f46-1831-4b89-8811-7a9be3712c6f
      creationTimestamp: '2027-01-09T19:44:17Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-09T19:44:17Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:values': {}}}}]
      resourceVersion: '11'
    data:
      values: cGFzc3dvcmQ6IGZpcnN0LWV4YW1wbGU=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 0c5d4959-061e-4051-905e-cedcc1a4c436
      creationTimestamp: '2027-01-09T19:44:21Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T19:44:21Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:24a79969770fd1caff949bea5b327e21a5e9647f266326fb23998c178fb232d0': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '26'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIwMDMzZTI3MS03YmRmLTQ2NjUtYmFjNy05NTk1ODdkYzg0NTEiLCJjbHVzdGVyIjoiZDdhNThlN2YtOWM1NS00NzJiLWIyMTQtZmJiZGJmOTlhZDQ3IiwiY3JlYXRlZCI6IjIwMjctMDEtMDlUMTk6NDQ6MThaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6IjZiZWMyNWIzMTNiNGIwYzFiMDRlMjI3MmMzOWFhYzJkOGI0YTA5MzYyOTY4YjFlMjRiMzMzZDUyYjQyNzk5ODEiLCJydWxlc1ZlcnNpb24iOjV9LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZX0=
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      24a79969770fd1caff949bea5b327e21a5e9647f266326fb23998c178fb232d0: eJx1UbtuwzAM/JVAcxM3a+aM3Qp0CQyDlmhHrV4QlaaB4X8vJdlBnx4M8HG8090kfP+KMpE4bE6TgKBfMJL2jmvxvhcPG/GmncrVM8qIKXcsJlCQgLuTcGAxj1UvZp5RitqNx3V69bGABx0pbfEDbDAoZt78SQYhUPOd8YjB+JtF95sVnPMJEmOp1KTtxUBC1UQEddvCkDDmG49UZK0qr7jIDCgLMDKHlpCv7HMfDbvhY5lZSPL8BD2aSsIS7zfykYT8Giaty1/lmf9Bd2bpXQLt2IHqvbYwFo2LSzsfx4bRh+LJ+gDLEDG3M38tt2VUBd4uKxRA1jhwgIspxlEJrhs0GlU11SgbjqwwZ9m7JalTyyJPbf6LAES5XUFr9UecvHsG6gYfUY+uq4QZNYAhnD8BXp7HzQ==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 7exouenri5cp7peotjqio5zdnn2ll56btwqnvsyvemqguo4agr6a}
      annotations: {component-operator.cs.sap.com/owner-id: d7a58e7f-9c55-472b-b214-fbbdbf99ad47/default/app, component-operator.cs.sap.com/digest: 90b80437fb231cf4b02ad950d6aac63f915b4b22f4896b7aa6b1666b80615965}
      namespace: default
      uid: 6d9fc2fa-2e65-4701-ae33-824b87d902e8
      creationTimestamp: '2027-01-09T19:44:21Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T19:44:21Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      word: Zmlyc3QtZXhhbXBsZQ==
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-gate-app-1
      namespace: default
      uid: e097824e-68c5-4c23-8302-0911050903c1
      creationTimestamp: '2027-01-09T19:44:22Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T19:44:22Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:manifests': {}, 'f:value-digests': {}}, 'f:type': {}}}]
      resourceVersion: '31'
    type: component-operator.cs.sap.com/revision
    data:
      manifests: eJx1UbtuwzAM/JVAcxM3a+aM3Qp0CQyDlmhHrV4QlaaB4X8vJdlBnx4M8HG8090kfP+KMpE4bE6TgKBfMJL2jmvxvhcPG/GmncrVM8qIKXcsJlCQgLuTcGAxj1UvZp5RitqNx3V69bGABx0pbfEDbDAoZt78SQYhUPOd8YjB+JtF95sVnPMJEmOp1KTtxUBC1UQEddvCkDDmG49UZK0qr7jIDCgLMDKHlpCv7HMfDbvhY5lZSPL8BD2aSsIS7zfykYT8Giaty1/lmf9Bd2bpXQLt2IHqvbYwFo2LSzsfx4bRh+LJ+gDLEDG3M38tt2VUBd4uKxRA1jhwgIspxlEJrhs0GlU11SgbjqwwZ9m7JalTyyJPbf6LAES5XUFr9UecvHsG6gYfUY+uq4QZNYAhnD8BXp7HzQ==
      value-digests: eJyrVkorys9VCE5NLkotUUhJTUsszSnRL0vMKU0tVrJSUEpKMbdMM0lNMU6ySDRMNTVVqgUAwCgQoA==
