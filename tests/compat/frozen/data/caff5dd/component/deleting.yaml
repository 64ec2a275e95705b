# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:51.904974+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: b79ea609-6086-4ba8-884d-96795c0b241a
      creationTimestamp: '2027-01-05T17:11:50Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:data.yaml': {}, 'f:held.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:50Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '15'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
    spec:
      files: {held.yaml: "apiVersion: v1\ndata:\n  text: hello\nkind: ConfigMap\nmetadata:\n  annotations: {}\n  name: held\n", data.yaml: "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n  annotations:\n    component-operator.cs.sap.com/delete-order: '1'\n  name: data\nspec:\n  accessModes:\n  - ReadWriteOnce\n  resources:\n    requests:\n      storage: 1Gi\n"}
    status:
      observedGeneration: 1
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--e03fb1f11d707bab5462e58b7481685675ba8d775846ff57597ba1e3c15dc9f2
      uid: 0b65113e-7787-4369-8c5b-937964d6b1b8
      creationTimestamp: '2027-01-05T17:11:50Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:data.yaml': {}, 'f:held.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: e03fb1f11d707bab5462e58b7481685675ba8d775846ff57597ba1e3c15dc9f2
      revision: generation:1
      files: {held.yaml: "apiVersion: v1\ndata:\n  text: hello\nkind: ConfigMap\nmetadata:\n  annotations: {}\n  name: held\n", data.yaml: "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n  annotations:\n    component-operator.cs.sap.com/delete-order: '1'\n  name: data\nspec:\n  accessModes:\n  - ReadWriteOnce\n  resources:\n    requests:\n      storage: 1Gi\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: 551e7eb1-d489-4337-bba6-c6660b20c827
      creationTimestamp: '2027-01-05T17:11:50Z'
      generation: 2
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:50Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:50Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '29'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      deletionTimestamp: '2027-01-05T17:11:50Z'
      deletionGracePeriodSeconds: 0
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 2
      sourceRef: {artifact: {url: 'blueprint://default/app/e03fb1f11d707bab5462e58b7481685675ba8d775846ff57597ba1e3c15dc9f2', digest: e03fb1f11d707bab5462e58b7481685675ba8d775846ff57597ba1e3c15dc9f2, revision: 'generation:1'}, digest: 0b2d82c780d879e3e8b27fd2a31e6271e9fb91cde56ab0dddf83d22c40a23535}
      lastAttemptedDigest: e03fb1f11d707bab5462e58b7481685675ba8d775846ff57597ba1e3c15dc9f2
      lastAttemptedRevision: generation:1
      processingDigest: d2ffe66b72fe25b1e8b2fa09e7eca3192417168af47e950662b07d0b2e9a5c5f
      revision: 1
      lastProcessingDigest: d2ffe66b72fe25b1e8b2fa09e7eca3192417168af47e950662b07d0b2e9a5c5f
      operation: {type: Delete, stage: Objects, revision: 1, digest: eafff93034ce6708dee8bd66fb6524d8bf0d3530e090d0bbc2882d8550777a2a, processingDigest: d2ffe66b72fe25b1e8b2fa09e7eca3192417168af47e950662b07d0b2e9a5c5f, rulesVersion: 1}
      inventory: [{group: '', version: v1, kind: ConfigMap, namespace: default, name: held, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: '', phase: Deleting, status: Terminating, lastAppliedAt: '2027-01-05T17:11:50.374406Z', since: '2027-01-05T17:11:50.521691Z'}, {group: '', version: v1, kind: PersistentVolumeClaim, namespace: default, name: data, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 1, digest: '', phase: ScheduledForDeletion, status: Current, lastAppliedAt: '2027-01-05T17:11:50.374406Z', since: '2027-01-05T17:11:50.521691Z'}]
      state: Deleting
      conditions: [{type: Ready, status: Unknown, reason: DeletionProcessing, lastTransitionTime: '2027-01-05T17:11:50Z', message: ConfigMap default/held is being deleted and waits for its finalizers example.com/hold}]
      cluster: local
      clusterID: d54f0c24-975d-4763-b1fa-7a63a6583c6c
      lastObservedAt: '2027-01-05T17:11:50.528Z'
      existingObjects: {digest: e888601cac96cc2c1957e854a7625597, since: '2027-01-05T17:11:50.379896Z'}
      appliedGeneration: 1
      lastAppliedDigest: e03fb1f11d707bab5462e58b7481685675ba8d775846ff57597ba1e3c15dc9f2
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:50Z'
      beforeDeletion: eJzNkztvHSEQhf+KtbUdDbC83Fl24yK6Vh4uEqUYmOF6kzW72seNriz/98A6cSxFkSK5Scd8wMA5Bx6aLh84L8N0bM5PPj80SMO4dEO+GfouVtZcp495+J6ZmtOTBsexP+4m4qlMQQHEPS/8J/m9/2qr62bq9jwvlTnpnXECJCQS6DyHJAw64byIFkglkQwJ57SKSTmDnnQMRiWKQjon29ptPw3rWJvV4luXqY4vh5y6/VscK+xxXi7KhTumi+1YCdKegTgD/UHYcyHONbxRtm3BfKrrM95zXXbHPf2q5xHjBokTrv1S+XiH88beMdKxkonjkGPXv5C9y7vwleNyeYd5v8mfF1zWebvlOk3F9ArXkfClW+9n3B14mjra9pThXNKoMwfRPJ6evDYh8Y8JRVDaBgKBBOyEhGiF9ZFCS8kgGFAWVSSgZH0qSYIyrVMiStVi8lb9NaGbqmheivzboV/v+bLH7v41aRX/8P9M60tBw8gTLk/w4YW/jCklr0C1kY0FR8wukDEpGC1bciGVb6AVMHggCCHWd09Oa7DWotwUj9MQeZ67vL967ksyJTYmWJlY6iBKV5kQPFuOqISXrbDCOEytZa/BGBnAlgMke9RRpyd/Dt1PHfW5TGvP8+2zNPFkzn7z9GrIm/LlOG71dS5Tfd88Pv4AJDRPVg==
      details: {objects: [{kind: ConfigMap, namespace: default, name: held}]}
      waits: {objects: [{kind: ConfigMap, namespace: default, name: held, message: it is being deleted and waits for its finalizers example.com/hold}]}
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      annotations: {component-operator.cs.sap.com/owner-id: d54f0c24-975d-4763-b1fa-7a63a6583c6c/default/app, component-operator.cs.sap.com/digest: 8298681020fd1a89ebf16a81891c70d3f1f6d18853cf386a9d5cb63fdc128824}
      name: held
      labels: {component-operator.cs.sap.com/owner-id: cpe7ryuv6aqnw2k5czvdbo2t3t3rkkcnhm6klgivqvem2wr6kgda}
      namespace: default
      uid: 6bb2e9f9-53d9-434e-a30c-10c0293613d2
      creationTimestamp: '2027-01-05T17:11:50Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:50Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}, {manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"example.com/hold"': {}}}}}]
      resourceVersion: '28'
      finalizers: [example.com/hold]
      deletionTimestamp: '2027-01-05T17:11:50Z'
      deletionGracePeriodSeconds: 0
    data:
      text: hello
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-551e7eb1-d489-4337-bba6-c6660b20c827
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 551e7eb1-d489-4337-bba6-c6660b20c827}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: a6478805-9963-4a10-b6f3-3067ef2d64c0
      creationTimestamp: '2027-01-05T17:11:50Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"551e7eb1-d489-4337-bba6-c6660b20c827"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 8bf345a0-f51e-41a5-96f5-57f357bbd630
      creationTimestamp: '2027-01-05T17:11:49Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: d54f0c24-975d-4763-b1fa-7a63a6583c6c
      creationTimestamp: '2027-01-05T17:11:49Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 2fe98dd4-7b82-4150-8ec5-a5525b85f122
      creationTimestamp: '2027-01-05T17:11:49Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:49Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  persistentvolumeclaims:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      annotations: {component-operator.cs.sap.com/delete-order: '1', component-operator.cs.sap.com/owner-id: d54f0c24-975d-4763-b1fa-7a63a6583c6c/default/app, component-operator.cs.sap.com/digest: c0357bd01ad0e8120c7179cdb4df6a06037a3cd0df79f8100364831c234af973}
      name: data
      labels: {component-operator.cs.sap.com/owner-id: cpe7ryuv6aqnw2k5czvdbo2t3t3rkkcnhm6klgivqvem2wr6kgda}
      namespace: default
      uid: b685b8f7-4ff0-403c-90b9-ca793922cbd7
      creationTimestamp: '2027-01-05T17:11:50Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:50Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/delete-order': {}, 'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:accessModes': {}, 'f:resources': {'f:requests': {'f:storage': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:50Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:accessModes': {}, 'f:capacity': {'f:storage': {}}, 'f:phase': {}}}, subresource: status}]
      resourceVersion: '22'
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 1Gi}}
      volumeMode: Filesystem
    status:
      phase: Bound
      accessModes: [ReadWriteOnce]
      capacity: {storage: 1Gi}
