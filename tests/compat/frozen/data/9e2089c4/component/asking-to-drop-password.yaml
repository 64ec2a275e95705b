# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:53:24.260504+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 3a0f86e1-3b83-4b68-89bb-9a5500e65c43
      creationTimestamp: '2027-01-09T18:53:09Z'
      generation: 2
      resourceVersion: '27'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:53:16Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:53:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:53:17Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  new: {{ randAlphaNum 12 | quote }}\n"}
    status:
      observedGeneration: 2
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      uid: ff3c6799-508c-4d26-893a-4a763c918dde
      creationTimestamp: '2027-01-09T18:53:10Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:53:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      name: app--073a3bd95483873726bf33415246172b8afb6ef58355c58554d52d3c6576b7d3
      uid: 6ae858b7-ff74-4457-9c1e-6bf6a7e95bd3
      creationTimestamp: '2027-01-09T18:53:17Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:53:17Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '28'
    spec:
      blueprint: app
      digest: 073a3bd95483873726bf33415246172b8afb6ef58355c58554d52d3c6576b7d3
      revision: generation:2
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  new: {{ randAlphaNum 12 | quote }}\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: 022a7470-d197-489a-9de4-ff48a74d178d
      creationTimestamp: '2027-01-09T18:53:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:53:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:53:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:53:17Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:53:19Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '31'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799520797048-7682ef9cfa67f9bc}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/073a3bd95483873726bf33415246172b8afb6ef58355c58554d52d3c6576b7d3', digest: 073a3bd95483873726bf33415246172b8afb6ef58355c58554d52d3c6576b7d3, revision: 'generation:2'}, digest: d671145e43a3983b6ee0c4c9e6b53bc7b7de990f484a3540e41554734c3e0f17}
      lastAttemptedDigest: 073a3bd95483873726bf33415246172b8afb6ef58355c58554d52d3c6576b7d3
      lastAttemptedRevision: generation:2
      processingDigest: 3b876a4d2fb59c5dc573e51fa798aa76eca66804c7399efafefea28305a9bd71
      revision: 2
      lastProcessingDigest: 3b876a4d2fb59c5dc573e51fa798aa76eca66804c7399efafefea28305a9bd71
      operation: {type: Install, stage: Done, revision: 1, digest: 5031ee58cff511abd03814f18a5155b3f08217bac591f3da59629a587221e056, result: {values: 8e6289ee4abfe740, objects: f8b1e35208ce4098, hooks: 33ea8a78f520f455}, processingDigest: 47742652d849ab43503f71ffedef35d2caa3b9fa5b8089046a031e9fa60582ff, rulesVersion: 5}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ded5acab50e4ebc58f3466c923119591932575158296ec9b0c32abca01ca7e94, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:53:15.917157Z'}]
      state: Error
      conditions: [{type: Ready, status: 'False', reason: Error, lastTransitionTime: '2027-01-09T18:53:19Z', message: 'The upgrade would drop the generated value of old in Secret default/db, and generate a new one for new in Secret default/db. If that is the same user under a new name, it would lose its password. To keep the values, pass them to the chart in spec.valuesFrom. For other options, run `kubectl component why app -n default`'}]
      keyFingerprint: 022a7470-d197-489a-9de4-ff48a74d178d.432191f294bbdee0f0f59abf8709fb3e
      cluster: local
      clusterID: 029fc944-29e4-4f6f-86dd-1622e2ee614b
      lastObservedAt: '2027-01-09T18:53:19.307Z'
      existingObjects: {digest: fed6a49181f63eefe4d0abcd1abfeb5f, since: '2027-01-09T18:53:16.116245Z'}
      shortRevisions: {applied: 'generation:1', attempted: 'generation:2'}
      release: {render: b5f3865b3d2689da, target: 0f9f7e87233d8fc9d342138c80e21d0924e67a460829c5d6a5b7811ac2013a04}
      appliedGeneration: 1
      lastAppliedDigest: 755b90e96a0e7f70bdc396caedff3d7e06f0a795193a594fdfd234b9b1176f8b
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-09T18:53:16Z'
      revisedAt: '2027-01-09T18:53:17Z'
      sinceReady: {source: 073a3bd95483873726bf33415246172b8afb6ef58355c58554d52d3c6576b7d3, reported: 701a52bfa0aa7615, reportedFor: 'generation:2'}
      details: {cause: 'The upgrade would drop the generated value of old in Secret default/db, and generate a new one for new in Secret default/db. If that is the same user under a new name, it would lose its password', advice: [{name: pass-values, action: 'To keep the values, pass them to the chart in spec.valuesFrom'}, {name: confirm-new-values, action: 'To discard the affected passwords or keys and any data that needs them, run', command: [kubectl, annotate, component.core.cs.sap.com/app, -n, default, --overwrite, 'component-operator.cs.sap.com/confirm=new-passwords:fd5df213f45e'], destroysData: true}]}
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-022a7470-d197-489a-9de4-ff48a74d178d
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 022a7470-d197-489a-9de4-ff48a74d178d}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: c1fd4c6b-1c4e-4158-bb3b-7fabc353ea9f
      creationTimestamp: '2027-01-09T18:53:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:53:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"022a7470-d197-489a-9de4-ff48a74d178d"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '15'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: b623c405-e14d-4fe8-8a40-7d3e47c79590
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
      uid: 029fc944-29e4-4f6f-86dd-1622e2ee614b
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
      uid: 931bc732-dc62-448e-89a1-4dcad39810b3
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
      uid: 2f79a5d9-4bd1-4900-b9c4-8ce61ab5779d
      creationTimestamp: '2027-01-09T18:53:13Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:53:13Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: mqVr2Ttv98Qc9SvzJ4375a4bvx93swXIBQmRPdrdWgY=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 974093a8-976f-4768-a7b3-27d74c08e6e7
      creationTimestamp: '2027-01-09T18:53:15Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:53:16Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:0f9f7e87233d8fc9d342138c80e21d0924e67a460829c5d6a5b7811ac2013a04': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '22'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIwMjJhNzQ3MC1kMTk3LTQ4OWEtOWRlNC1mZjQ4YTc0ZDE3OGQiLCJjbHVzdGVyIjoiMDI5ZmM5NDQtMjllNC00ZjZmLTg2ZGQtMTYyMmUyZWU2MTRiIiwiY3JlYXRlZCI6IjIwMjctMDEtMDlUMTg6NTM6MDlaIiwiZmluZ2VycHJpbnQiOiIwMjJhNzQ3MC1kMTk3LTQ4OWEtOWRlNC1mZjQ4YTc0ZDE3OGQuNDMyMTkxZjI5NGJiZGVlMGYwZjU5YWJmODcwOWZiM2UiLCJvcGVyYXRpb24iOnsidHlwZSI6Ikluc3RhbGwiLCJzdGFnZSI6IkRvbmUiLCJyZXZpc2lvbiI6MSwiZGlnZXN0IjoiNTAzMWVlNThjZmY1MTFhYmQwMzgxNGYxOGE1MTU1YjNmMDgyMTdiYWM1OTFmM2RhNTk2MjlhNTg3MjIxZTA1NiIsInJ1bGVzVmVyc2lvbiI6NX0sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      values: eJyFkb1OQzEMhV+lyoxo7MRJysYLsDBe7uDYjkC6UHTbqkPVdycpYkQdHB//6ERfcnHCy3JwT5uL84ohYCWrpmrKj9Dbk1v5S5+X73d+OX26h43bESSoRYuCYGPhFKBR8hlYQwAmk9YEUSsQByNMSWMOO8wGVNWGB8VGI2eVEEuhkneZMLbemyb3arLaccxHaB3nVvnI2/N+1VG9nbz38Lfh5vlXNV4ONnTIsanvtzEmZd/+QTH0pQGJr5iirwSdpebgM0ptBaIKqNbO0h+muwBgVCqoSMUkwg1BcrllEGNfqqKSr5rkHsp+uU9y7cV5/Tja+KDJd8d5vv4A18Fzgg==
      sealed-values: wZQdfW1axPn5+sIArtXE65VoZioR23GBVmWPl5GepHbZmLLjSm6dD2gBNydARxcI3er+2LFubR2UmqAJgfHeDUIPygSqGLt0cCiF1Zru0BONze/biqdh4svRygYlm4937dmlNeZQmHDUE6Yc+KWGyc8aV7yflwyF8mf7na5CDi6XPzFeks39YGl1NpkHTMjHrE4M22T9FGGx9cKcJDaKXEKBne04FkVHFD7USQLOYTFOb5fN/MF5SffCkkbO+3SNNmTFOCjbJf54z3q4PeCbwuQVmOhbTVDt8FIUJOoGnbJCxbihnxCIbAlZ+2Ayt/EPqgdaKFPT5gkIvVMAN9ToGW3pmgazpC5+ImTJE0y589I=
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      0f9f7e87233d8fc9d342138c80e21d0924e67a460829c5d6a5b7811ac2013a04: eJw1j80KwjAQhF9F9iyKCB48i3hW7KWUsm23Gm2TkI0/WPruZrd6CdmZZObbAVx1ozoybGf5AOhNRoGNs2mG5wrmM7gb28h0ojpQFKWniA1GTOoAFnsSu6lgTB7HYOxl93ddp3/X+0NPZlW5885LwssF1bPP8f1+PDfHk7/COBbJqkOjMHKXbPZYTwXU4qNTAFaUsjXU6ePhB7dMELqH0C2mbg3S+VeaF4kzL+QEj8wia4gIV+SydYHMxZZTi1gtdkzjF1f9YEs=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: jmqtev3dj4ymccwpieideaonsbuhfqxg3esrq6kwis55vbwga2cq}
      annotations: {component-operator.cs.sap.com/owner-id: 029fc944-29e4-4f6f-86dd-1622e2ee614b/default/app, component-operator.cs.sap.com/digest: ded5acab50e4ebc58f3466c923119591932575158296ec9b0c32abca01ca7e94}
      namespace: default
      uid: 09da5f21-1627-4339-8d46-a53b2c0613de
      creationTimestamp: '2027-01-09T18:53:15Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T18:53:15Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:old': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      old: M0ZIbWVpMWJvVURw
      word: VnpSeHh1djZSU3Bo
    type: Opaque
