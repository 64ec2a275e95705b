# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:19.605744+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: bed1b809-ba18-4919-b1fa-f7c30f574e4b
      creationTimestamp: '2027-01-05T17:11:14Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: a243be5a-38e4-4768-9ac3-095d19c3a5db
      creationTimestamp: '2027-01-05T17:11:14Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}, 'f:templates/web.yaml': {}}, 'f:revision': {}}}}]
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
      uid: e09f7a07-f6a7-4dc7-8da1-4e00d03f26a0
      creationTimestamp: '2027-01-05T17:11:14Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '26'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169075066-46b50fe7802b1756}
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
      operation: {type: Install, revision: 1, digest: d314f599585976c2df677f15138c4155705ef3bb94d0bf9da70d83847009204f, processingDigest: 75ec11e08e2d17891fa7be78131f1c0fd7b17492dafd97a59c7fe43aefca93ee, rulesVersion: 2, stage: PreHooks}
      inventory: [{group: apps, version: v1, kind: Deployment, namespace: default, name: web, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: f32be6788dd6a44d901ba62e0d336c2614dc15596c8dfe2952d8c8b1e99e0457, phase: ScheduledForApplication}, {group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 2a990dac1cce6682b60054a3546d7be3a85ec5cdcdc3159df74251aeea420ade, phase: ScheduledForApplication}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: Once, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: __once__, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-05T17:11:15.058409Z', hook: {id: 26b7f6457f908493, event: pre-install, operation: 1, manifest: 9a02ea3f7ea8cdb1}}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, lastTransitionTime: '2027-01-05T17:11:14Z', message: 'The pre-install hook Job default/hook has not finished: it is still running'}]
      keyFingerprint: e09f7a07-f6a7-4dc7-8da1-4e00d03f26a0.703e60fcd5b7cfa84cb4cb0e88bf15af
      cluster: local
      clusterID: a833ca5f-6d65-4d8c-bea1-3698ed544bd2
      lastObservedAt: '2027-01-05T17:11:15.062Z'
      existingObjects: {digest: cf1cbb66a638b4860a516671fb74850e, since: '2027-01-05T17:11:14.989372Z'}
      sinceReady: {source: ed0fbf0263410859ad46d76ec6c118c67579372d5e9846a27f47d55f78b3cf0e, ran: [Job default/hook]}
      shortRevisions: {attempted: 'generation:1'}
      release: {render: 4cdf5e2b73f707ff, target: b87f2ade00b8000d25ae64607415cbe215ef234b3087bb7222001ff167ed00ec}
      processingSince: '2027-01-05T17:11:15Z'
      details: {objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-install, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: 26b7f6457f908493, component-operator.cs.sap.com/owner-id: a833ca5f-6d65-4d8c-bea1-3698ed544bd2/default/app, component-operator.cs.sap.com/digest: __once__}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: ya4s3cg6gb75psueigiwz33sid45blb3brlwgobvw2pd4cwlne3q}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: fc233104-8e3f-4858-84e1-009bdf842d62
      creationTimestamp: '2027-01-05T17:11:15Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:15Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-05T17:11:15Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '23'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-05T17:11:15Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-e09f7a07-f6a7-4dc7-8da1-4e00d03f26a0
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: e09f7a07-f6a7-4dc7-8da1-4e00d03f26a0}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: d2f9e569-9215-4453-a2a7-e02250d3f078
      creationTimestamp: '2027-01-05T17:11:14Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"e09f7a07-f6a7-4dc7-8da1-4e00d03f26a0"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 81e4599c-5fe0-4cb9-9f8c-e1743d93d8ba
      creationTimestamp: '2027-01-05T17:11:13Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: a833ca5f-6d65-4d8c-bea1-3698ed544bd2
      creationTimestamp: '2027-01-05T17:11:13Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 1e538435-0647-414e-af91-88dc58418b09
      creationTimestamp: '2027-01-05T17:11:14Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 4e3ac536-4970-4b65-8df0-c7052b76c345
      creationTimestamp: '2027-01-05T17:11:14Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:14Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: HB8lbuId7y/MmEusUtv4RTxwi43try7wpJdZiZ5Rkuw=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 26033996-0a8d-4697-afcc-3a75fc4c2f63
      creationTimestamp: '2027-01-05T17:11:15Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:15Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:b87f2ade00b8000d25ae64607415cbe215ef234b3087bb7222001ff167ed00ec': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '20'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiJlMDlmN2EwNy1mNmE3LTRkYzctOGRhMS00ZTAwZDAzZjI2YTAiLCJjbHVzdGVyIjoiYTgzM2NhNWYtNmQ2NS00ZDhjLWJlYTEtMzY5OGVkNTQ0YmQyIiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTE6MTRaIiwiZmluZ2VycHJpbnQiOiJlMDlmN2EwNy1mNmE3LTRkYzctOGRhMS00ZTAwZDAzZjI2YTAuNzAzZTYwZmNkNWI3Y2ZhODRjYjRjYjBlODhiZjE1YWYiLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiZDMxNGY1OTk1ODU5NzZjMmRmNjc3ZjE1MTM4YzQxNTU3MDVlZjNiYjk0ZDBiZjlkYTcwZDgzODQ3MDA5MjA0ZiIsInJ1bGVzVmVyc2lvbiI6Mn19
      sealed-values: EDEXhP48vinZox7+pohslXit7JVcZ8syr4CLVa/wjMmS0jWNhuEVC4nWX7JvBEVwj7aqS699YNlNEbUTE95yVKK0d7zzrs7e1eLV8XRi/snRAKuCjbkiIBqIiUt4aw86rAnJN18cO9CdWemN3OOkfjLwWnbhA10W00GIamR3al4dun3QTi6QyAuGXk3xZqvJLnzAb203W+bJSuCYTMrxEr5zX6w/V03VyK80qxOcZk5XACvkx5LD9+fJpZxW4enQ9m6FwnE=
      values: eJw1TzsOwjAMvQrKjCAfO03YuAALY8ngxI5AKh+1RQyIu9MIMfjZ76Mn+a0KDcOkdqu30mydsxklC7Mwbcwi92qkG++Hx5kOz6tar5RBQPZk0ZWaEQAFCkmInQsYOFhwsYj2MXY+GmNqcdVS8d4A2CoWWgdCxbZ1iBG8hZildOxl0fpeHaWMMje/DeeGW6aZtq/7yI2dnlpr80+olH5XpWGS9FnIa7zM0t7q9VKZ0ucLBeA+Mw==
      objects: eJzFkLGOAjEMRH9llZoCWtqjoVp0iOpEYeJhCQQnSrKgFeLfSYIQi+4D6DxvbGs0fzdF7HwyTlbOGj2oeaOW+424q4DVpFHkvR3awAjZmmbAsEj4T973i6rLMZsOMRVWVBdc71/iZITLvIYOSIUInVEI714qetJPhD31tm75A8XKfkE8FBKgnWhjRwlaaXdH6PRzIOlqkt4zjTOuI7UXhGC42nmMuYPiXGbqPmm+0kv+GcfdLOCtG86Qj36u+H5B2wcaY7Ni
      b87f2ade00b8000d25ae64607415cbe215ef234b3087bb7222001ff167ed00ec: eJx1UclOwzAQ/ZVqzkAox54rcUFCKBIXlMPEngZTb7KntFWUf2fsNBWLyG3mzVv8MkLoP0hxhs3qbQSM5pVSNsHLDJ9ruFnB3nhdppZUIi4bR4waGWU7gkdHBdY9TIJlTsYP2wU9hlTJz/vHlwfLpxbbASY5/O2FMebmp+GWog1nR/6vKXofGFm4uc7ZuINFJt0kQn2+xR1TKhr3uaZaQh7pkjKSqsQkHkZhUVmXPVkpI6SKOWT1/oQ92dlEIl41igiTi8V0Pv4ez/5Pujqr4BmNlwbm6o3DoWakE4ou3YU0NMLe1E6WBzihwNRN8nWyVklXenc5yRHV/DdohwfLMH0BV22Z4Q==
