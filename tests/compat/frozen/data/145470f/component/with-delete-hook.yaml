# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:10.522073+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 4c1c38f8-04dc-454b-99ed-8c28faabd42a
      creationTimestamp: '2027-01-05T17:11:08Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:08Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '15'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-delete\n    simulated/ready-after: 0s\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
    status:
      observedGeneration: 1
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--94e10d13eeb9f88fd2007c972796197547f6cadbabfc2f34021318ba936931ff
      uid: 648c623b-6a0a-4332-8c01-7bbc8ddff6e6
      creationTimestamp: '2027-01-05T17:11:08Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: 94e10d13eeb9f88fd2007c972796197547f6cadbabfc2f34021318ba936931ff
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-delete\n    simulated/ready-after: 0s\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: 27d1c19b-5108-429b-ad75-6ecb8f1064dd
      creationTimestamp: '2027-01-05T17:11:08Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com/cascade, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"orphan"': {}}}}}, {manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:09Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '25'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/94e10d13eeb9f88fd2007c972796197547f6cadbabfc2f34021318ba936931ff', digest: 94e10d13eeb9f88fd2007c972796197547f6cadbabfc2f34021318ba936931ff, revision: 'generation:1'}, digest: b66ac73550123de0508ecc1927206f7c2a29fb09e45cc6c33c0559643e316207}
      lastAttemptedDigest: 94e10d13eeb9f88fd2007c972796197547f6cadbabfc2f34021318ba936931ff
      lastAttemptedRevision: generation:1
      processingDigest: ec9e875acb3c9830c8b67b400bd96d75ad19d545429e3b45285681b0afb1bc6d
      revision: 1
      lastProcessingDigest: ec9e875acb3c9830c8b67b400bd96d75ad19d545429e3b45285681b0afb1bc6d
      release: {render: d4367522275118c1, target: fba1a6a9b134461e682314a7f4348658f5673854a678446f412b0451d1d19024}
      operation: {type: Install, stage: Done, revision: 1, digest: a898c6aa63ad2ffc273d192413d05cc77fe4a06d2e9c49bb4b5b8b12b4f5b4d6, processingDigest: ec9e875acb3c9830c8b67b400bd96d75ad19d545429e3b45285681b0afb1bc6d, storedHooks: 16c82bcb86a736945f0b5e2f2354e3c5b18aa8a17bdd0a65944fc9d1477d7eb6, deleteHooksIn: [default], rulesVersion: 2}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 21e09a2d4dee20fa8612d06952baac7cd98580625e60beacf16677a5a14fd6c2, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:09.231145Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:11:09Z', message: All objects are ready (1)}]
      keyFingerprint: 27d1c19b-5108-429b-ad75-6ecb8f1064dd.43280f0aa2cba1d1c082df5eb8317c80
      cluster: local
      clusterID: 3b1e574c-2b66-4655-9f52-7c98c2bbbe01
      lastObservedAt: '2027-01-05T17:11:09.234Z'
      existingObjects: {digest: f0d28a73db2099e5d4f227b9d8729dce, since: '2027-01-05T17:11:09.233328Z'}
      shortRevisions: {applied: 'generation:1'}
      appliedGeneration: 1
      lastAppliedDigest: 94e10d13eeb9f88fd2007c972796197547f6cadbabfc2f34021318ba936931ff
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-05T17:11:09Z'
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-27d1c19b-5108-429b-ad75-6ecb8f1064dd
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 27d1c19b-5108-429b-ad75-6ecb8f1064dd}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 576f4c37-ca5d-47d0-b3ff-0188d7d9f1fe
      creationTimestamp: '2027-01-05T17:11:08Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"27d1c19b-5108-429b-ad75-6ecb8f1064dd"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 0156eeb0-a3e4-4be4-bcb3-f55c08ba9df7
      creationTimestamp: '2027-01-05T17:11:07Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 3b1e574c-2b66-4655-9f52-7c98c2bbbe01
      creationTimestamp: '2027-01-05T17:11:07Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 57844c5c-201a-4aef-a7d0-44ae4a7896a9
      creationTimestamp: '2027-01-05T17:11:07Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:07Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: d0c17648-ab82-46ab-8ca2-63b2aaa379a3
      creationTimestamp: '2027-01-05T17:11:09Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:09Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: D6jnaODXXYpMjkJn/YxJ1zjMRzqMHf/LLnINajgs43k=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: ce2330cd-5f81-44dc-91b5-63dd1791d8d3
      creationTimestamp: '2027-01-05T17:11:09Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:09Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:16c82bcb86a736945f0b5e2f2354e3c5b18aa8a17bdd0a65944fc9d1477d7eb6': {}, 'f:fba1a6a9b134461e682314a7f4348658f5673854a678446f412b0451d1d19024': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '23'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIyN2QxYzE5Yi01MTA4LTQyOWItYWQ3NS02ZWNiOGYxMDY0ZGQiLCJjbHVzdGVyIjoiM2IxZTU3NGMtMmI2Ni00NjU1LTlmNTItN2M5OGMyYmJiZTAxIiwiY3JlYXRlZCI6IjIwMjctMDEtMDVUMTc6MTE6MDhaIiwiZmluZ2VycHJpbnQiOiIyN2QxYzE5Yi01MTA4LTQyOWItYWQ3NS02ZWNiOGYxMDY0ZGQuNDMyODBmMGFhMmNiYTFkMWMwODJkZjVlYjgzMTdjODAiLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiYTg5OGM2YWE2M2FkMmZmYzI3M2QxOTI0MTNkMDVjYzc3ZmU0YTA2ZDJlOWM0OWJiNGI1YjhiMTJiNGY1YjRkNiIsInJ1bGVzVmVyc2lvbiI6Mn19
      values: eJw1T7sOwjAM/BWUGdE8S8PGD7AwhgxObAuk8lAf6lD130mEGGzfnU8n3Soy9P0oTrtVSNTG6OQoESIhHFSRgxjghef+c4fL/BT7nVDJWqPAsZesu9Zg5xJ6wwjW6k4yJuW7rDQx6YIJSPHRevbsQHpNNcNZdvW2mDIZAFu8Kre5aCGIK+WBpvqvg6nuBmGCZnkPWNltllKqv0PE+EMM/UhxK2QZHhPVWkGWyBi3LyQLQHg=
      sealed-values: xSUvyPL8boS78v412QnZFdoGVwFX9Zc7/epVxlZjhSP4vpchxVrDGXaj3KjlRCBRq4KhAT4C48cImSbRDw3ZrOFYzchQr2qTXbMVN0lnSlAlfrHO+PHl+OisUe7Arfp/0juOBOcqaCIF4xSp4hlnRhwljawECo41MvPyVer5LLOxrv3Gs5hlk7XtDkl4XVj2nPyZ0i6ukAA7ydtaDLPw/+4LXj26n85rB/IUoYwAk2jhOVsJlJqJ27Bw/Ng/O0WkLCXt
      16c82bcb86a736945f0b5e2f2354e3c5b18aa8a17bdd0a65944fc9d1477d7eb6: eJw9j01uAjEMha+Csi5M2XKELqquukEsPMmDSUniKDGoCM3d61ii2b2fz7GPT0c1fqP1yMUdNm4m8ct037u3jbvGEob3wfOQGUKBhNRSqhQWEqW66QUp7/oyLczXwdSGbUCCYKA95lsiQZgaKDy2dBa0UXvvbtW8UMaQRqtONCPZ4FfaK3mrBJzplsSwXuHtd0GuY76Jf9dzEYpFj1N5fLqY6WIz8Evax47bZfrh+WDXvnbIirj1pE5DF2ryxSn6x4g+cde1V32nP68VZWE=
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      fba1a6a9b134461e682314a7f4348658f5673854a678446f412b0451d1d19024: eJw1jbEOwjAMRH+l8szSlbl/UKkSQgyubVCAJpVjQFWUfycuYru75zsXSPNdyDIcu3MBXMMkmkOKzcO7h0MHjxDZ3SikYp4sYsho2NICERdxzDPUxrJpiLfhTz9J9/JG/TZMI56CMdR6aZekvH917SN5RfotyRVfT4P6BTj3MY0=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: f6tvi2up3jlgncxttsgfcruqaoyk2pptgdn56g7tjt76hnm7fu2q}
      annotations: {component-operator.cs.sap.com/owner-id: 3b1e574c-2b66-4655-9f52-7c98c2bbbe01/default/app, component-operator.cs.sap.com/digest: 21e09a2d4dee20fa8612d06952baac7cd98580625e60beacf16677a5a14fd6c2}
      namespace: default
      uid: fd1aa478-fa21-4910-ab0c-c97edbf76d35
      creationTimestamp: '2027-01-05T17:11:09Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:09Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '22'
    data:
      word: eWMxeURWU2FZaXRk
    type: Opaque
