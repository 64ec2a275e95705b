# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:53:38.124468+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: d04d75f0-d48a-498b-86b1-06073853a6a8
      creationTimestamp: '2027-01-09T18:53:13Z'
      generation: 2
      resourceVersion: '27'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:53:21Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:53:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:53:21Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 30 | quote }}\n  old: {{ randAlphaNum 12 | quote }}\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-upgrade\n    simulated/ready-after: never\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
    status:
      observedGeneration: 2
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      uid: 109f3e38-327e-495c-b1c0-9c2278f2c39f
      creationTimestamp: '2027-01-09T18:53:14Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:53:14Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: 755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  old: {{ randAlphaNum 12 | quote }}\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5
      uid: e439bb4a-d9c1-4ba1-a45b-7e6064009109
      creationTimestamp: '2027-01-09T18:53:22Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:53:22Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}, 'f:templates/hook.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '28'
    spec:
      blueprint: app
      digest: 9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5
      revision: generation:2
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 30 | quote }}\n  old: {{ randAlphaNum 12 | quote }}\n", templates/hook.yaml: "apiVersion: batch/v1\nkind: Job\nmetadata:\n  annotations:\n    helm.sh/hook: pre-upgrade\n    simulated/ready-after: never\n  name: hook\nspec:\n  template:\n    spec:\n      containers:\n      - image: example.org/job:1\n        name: main\n      restartPolicy: Never\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: 73845476-dd86-442a-b4b2-83cf19f517da
      creationTimestamp: '2027-01-09T18:53:13Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:53:13Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:53:13Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: kubectl, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:53:24Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/confirm': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:53:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:53:33Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '40'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799520811916-93432417b9499553}
      annotations: {component-operator.cs.sap.com/confirm: 'new-passwords:ed296dfa756d'}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5', digest: 9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5, revision: 'generation:2'}, digest: bbcc9b848464354a2cab00fbac33f6925e34368c3309e20c8db1bfecb555bac1}
      lastAttemptedDigest: 9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5
      lastAttemptedRevision: generation:2
      processingDigest: c8ed18c828b606625ba94dd3e6731084774ced10d1da2ec34025b7c52bcf635a
      revision: 3
      lastProcessingDigest: c8ed18c828b606625ba94dd3e6731084774ced10d1da2ec34025b7c52bcf635a
      operation: {type: Upgrade, revision: 3, startedAt: '2027-01-09T18:53:25Z', digest: 0e0c37fe83eb0f5877fa876c803316f0dc0a880d9ab5f7e671ab1666072e4b4b, result: {values: 8e6289ee4abfe740, objects: f3ca16e59e379ec6, hooks: be203496f66a2e54}, processingDigest: c8ed18c828b606625ba94dd3e6731084774ced10d1da2ec34025b7c52bcf635a, rulesVersion: 5, stage: PreHooks}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 6981610f65ad8d53905a8ab89f33705abe997176dabf361af8ab86f9993d6a3e, phase: ScheduledForApplication, status: Current, lastAppliedAt: '2027-01-09T18:53:21.022795Z', readyWith: 4b664b70}, {group: batch, version: v1, kind: Job, namespace: default, name: hook, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectOrComponentChange, updatePolicy: Recreate, deletePolicy: Delete, applyOrder: -101, deleteOrder: 0, digest: 217c10d76f387a4f0969a9f971d6f39ab0358cefd5653a93ad09b36771591b7f, phase: Creating, status: InProgress, lastAppliedAt: '2027-01-09T18:53:31.500002Z', hook: {id: 907ec557cb5acf78, event: pre-upgrade, operation: 3, manifest: 217c10d76f387a4f}}]
      state: Processing
      conditions: [{type: Ready, status: Unknown, reason: Processing, lastTransitionTime: '2027-01-09T18:53:25Z', message: 'The pre-upgrade hook Job default/hook has not finished: it is still running'}]
      keyFingerprint: 73845476-dd86-442a-b4b2-83cf19f517da.66a5359829e910b95f461a8f7d2c750a
      cluster: local
      clusterID: 5d530e4a-5c91-47c2-948f-f45708198744
      lastObservedAt: '2027-01-09T18:53:31.681Z'
      existingObjects: {digest: 764528d05ae2bf4ba1c4866fdc02b65f, since: '2027-01-09T18:53:21.150698Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: 37709c55bfdf99a3, target: 10c92e68b1d687034c263c45c2605d79a7b0e9da1d358c96e3390cf9f0a02a0c, applied: b7bcc11fafab35aefb5ebba6e8d19a8e058e9b239f8016a98fe2e41cdd8a449e}
      appliedGeneration: 1
      lastAppliedDigest: 755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-09T18:53:21Z'
      revisedAt: '2027-01-09T18:53:25Z'
      sinceReady: {source: 9b75e9fdad8ecdc45ed234772e72d606d81d21c79c95df95c483ec31a62cdfd5, reported: Superseded, ran: [Job default/hook]}
      processingSince: '2027-01-09T18:53:31Z'
      details: {objects: [{kind: Job, namespace: default, name: hook, group: batch}]}
  jobs.batch:
  - apiVersion: batch/v1
    kind: Job
    metadata:
      annotations: {helm.sh/hook: pre-upgrade, simulated/ready-after: never, component-operator.cs.sap.com/hook-run: 907ec557cb5acf78, component-operator.cs.sap.com/owner-id: 5d530e4a-5c91-47c2-948f-f45708198744/default/app, component-operator.cs.sap.com/digest: 217c10d76f387a4f0969a9f971d6f39ab0358cefd5653a93ad09b36771591b7f}
      name: hook
      labels: {component-operator.cs.sap.com/owner-id: 56ejprefm3cx7q2hay5wfffz3p5sqbbpcdyleecisbmqcqs3t6lq}
      namespace: default
      finalizers: [component-operator.cs.sap.com/result]
      uid: d7872b27-7500-4b54-a309-a3851ed8397e
      creationTimestamp: '2027-01-09T18:53:31Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: batch/v1, time: '2027-01-09T18:53:31Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/hook-run': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:helm.sh/hook': {}, 'f:simulated/ready-after': {}}, 'f:finalizers': {'v:"component-operator.cs.sap.com/result"': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}, 'f:spec': {'f:backoffLimit': {}, 'f:completions': {}, 'f:parallelism': {}, 'f:template': {'f:spec': {'f:containers': {'k:{"name":"main"}': {.: {}, 'f:image': {}, 'f:name': {}}}, 'f:restartPolicy': {}}}}}}, {manager: kube-controller-manager, operation: Update, apiVersion: batch/v1, time: '2027-01-09T18:53:31Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {'f:active': {}, 'f:ready': {}, 'f:startTime': {}}}, subresource: status}]
      resourceVersion: '37'
    spec:
      template: {spec: {containers: [{image: 'example.org/job:1', name: main}], restartPolicy: Never}}
      backoffLimit: 6
      completions: 1
      parallelism: 1
    status:
      startTime: '2027-01-09T18:53:31Z'
      active: 1
      ready: 1
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-73845476-dd86-442a-b4b2-83cf19f517da
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 73845476-dd86-442a-b4b2-83cf19f517da}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: bb72d33c-aba8-4d38-8f7a-e061e960cd30
      creationTimestamp: '2027-01-09T18:53:14Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:53:14Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"73845476-dd86-442a-b4b2-83cf19f517da"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '15'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 14573c2d-3570-4183-b98a-f01f3fe92971
      creationTimestamp: '2027-01-09T18:52:26Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:52:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 5d530e4a-5c91-47c2-948f-f45708198744
      creationTimestamp: '2027-01-09T18:52:26Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:52:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: acc2fe7b-1b58-41a0-b67b-aadd1ce50ad1
      creationTimestamp: '2027-01-09T18:52:26Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:52:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 18a9f8e5-5093-4128-a982-00e9bdc86756
      creationTimestamp: '2027-01-09T18:53:17Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:53:17Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: HEDJbG59DOQAvOV2zaIqQvkOxMEo/kYS5xhf4arjuBU=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: e4186c29-c4b3-4218-87b4-94cc2a4e3ea9
      creationTimestamp: '2027-01-09T18:53:21Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:53:26Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:10c92e68b1d687034c263c45c2605d79a7b0e9da1d358c96e3390cf9f0a02a0c': {}, 'f:b7bcc11fafab35aefb5ebba6e8d19a8e058e9b239f8016a98fe2e41cdd8a449e': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '34'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI3Mzg0NTQ3Ni1kZDg2LTQ0MmEtYjRiMi04M2NmMTlmNTE3ZGEiLCJjbHVzdGVyIjoiNWQ1MzBlNGEtNWM5MS00N2MyLTk0OGYtZjQ1NzA4MTk4NzQ0IiwicmV2aXNpb24iOjMsImNyZWF0ZWQiOiIyMDI3LTAxLTA5VDE4OjUzOjEzWiIsImZpbmdlcnByaW50IjoiNzM4NDU0NzYtZGQ4Ni00NDJhLWI0YjItODNjZjE5ZjUxN2RhLjY2YTUzNTk4MjllOTEwYjk1ZjQ2MWE4ZjdkMmM3NTBhIiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwicmV2aXNpb24iOjMsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDlUMTg6NTM6MjVaIiwiZGlnZXN0IjoiMGUwYzM3ZmU4M2ViMGY1ODc3ZmE4NzZjODAzMzE2ZjBkYzBhODgwZDlhYjVmN2U2NzFhYjE2NjYwNzJlNGI0YiIsInJ1bGVzVmVyc2lvbiI6NX0sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      sealed-values: ZV0icslc9e250pNLQzPzKa2RP+nTHmnHzy2OtqLoS4pTLuQkeGuHpYp1/gxAjweJotKGKcwb5/Jy27ARVQldtU4Gn59pwfs2oFtBqoAC9qfY6z9SzgD63nVpdobJXyZ5sdHteHDCfULUOIARz5jhLEejoKtc0+KRmtZlzdav8prWbUmPrGyBuiuN1PvIcfiZSuLKWVQ6ynyVrTYzBrefzjqT40aRTZyNkW8EbbYwr+MwlXC+Cjn08fDxwGLfcE5tqgMgKWYTAAIx7Vd/bo4tYEKl4I4QpkHwlL1BaPoEVyDzTj9lLyeeUVN9gcChiqJZr9vKyui82Uve+GsB484XFqRA4srsCn02IJlN6dkf/A==
      values: eJyFUbtOAzEQ/JXINSJ+re2l4wdoKI8r9mELpAtBl4tSRPl3bBAlSrG7M7PWWKO9GqFlOZmn3dVY9SF4hspVtSo9ui5PZqVPfV6+3unlfDAPO1OztOCxcK0QSyy2+MqFLHj0oqERRogqgVJKES2G1qVWOIM0CpiHB3AuY9rsJILLgMVyKNi1aTKvVda6jf0o5dH3ShvtL8dVB3s7W2vd3wszz7+o0XKqA4ccm1pgJZ+UbPsnSkJBbJhyhpZJlLNK5z5717EDLoI+NGkpZHb9RyBWyzbEIMIRhofk8jMBfAAfGVBTJHL3ohyX+0lunVzWj62OA022O87z7Rt1lXMA
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      b7bcc11fafab35aefb5ebba6e8d19a8e058e9b239f8016a98fe2e41cdd8a449e: eJw1j0ELwjAMhf+K5CyKIgjeFA+evAjuMMaIW6Z1s51Np+DYf7fJ9FKa99r3vvTgLncqAsNmkvaArTmTZ+NsnOG1gOkEamNLmU5UeAqiPChgiQGj2oPFB4ldXmCIHgdv7HX/d12jf5OVN5/nMul2x5MkvJ1Xnbg7HvbJentb1TAMWbQKXyqM3CWbWyzGAqqwaxSAFSWvDDX6uP/BzSOE7iF0s7Fbg3T+laZZ5EwzOaFFZpE1RIQbcl45T+Zq87FFrAobpuELBbFfww==
      10c92e68b1d687034c263c45c2605d79a7b0e9da1d358c96e3390cf9f0a02a0c: eJw1j0FLw0AQhf9KmbMoakDwVinSS+uhYJAQwjQ7Sdcmu+nORtGQ/+7OpF6Wnfdm3/t2An/8pDoyPK+KCXCw7xTYepdm+LqHmxWcrTMyHagOFEXpKaLBiEmdwGFPYpsjzMnjGKxrN/+u7/RtngX7e3nIx5f9QRK+fVCdeNxvN/nT+pSdfz62j7u2XWdvJtSvl95kMM9lWq6DUTy5SxsPWC+V1ODYKRIrXNVY6nR5uuLeJSz9mfDeLjQapPMVoygTeVHKCQMyi6whIpyQq8YHsq2rlhaxGuyY5j8bdWXk
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: 56ejprefm3cx7q2hay5wfffz3p5sqbbpcdyleecisbmqcqs3t6lq}
      annotations: {component-operator.cs.sap.com/owner-id: 5d530e4a-5c91-47c2-948f-f45708198744/default/app, component-operator.cs.sap.com/digest: 4b664b70bc0698eee1d94fbd91c89ebfe12e23f7df9ac58da560764647b66d11}
      namespace: default
      uid: 943d127f-e6e6-4bc1-bc5e-7ff506719521
      creationTimestamp: '2027-01-09T18:53:21Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T18:53:21Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:old': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      old: VzRyaXpxMld1Qk5T
      word: ZXN1TkhEVzdBaDRr
    type: Opaque
