# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:11:11.242326+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 8434288c-ff57-4c9e-a334-7e2d923b5e6e
      creationTimestamp: '2027-01-05T17:11:08Z'
      generation: 2
      resourceVersion: '27'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/renamed.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:09Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
    spec:
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/renamed.yaml: "{{ define \"hex\" }}{{ range until 64 }}{{ randInt 0 16 | printf \"%x\" }}{{ end }}{{ end }}\napiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  first: {{ include \"hex\" . | quote }}\n  second: {{ include \"hex\" . | quote }}\n"}
    status:
      observedGeneration: 2
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--4070473a83cf18873784630a909b64c28a0fe0e02673933ff46db9e974f9d3da
      uid: c6cb641b-9323-47ef-ba33-f9f9337acb48
      creationTimestamp: '2027-01-05T17:11:08Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '17'
    spec:
      blueprint: app
      digest: 4070473a83cf18873784630a909b64c28a0fe0e02673933ff46db9e974f9d3da
      revision: generation:1
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/db.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--7853becb4e57bdc0b24f0cf40eca2f3b6964886ee91d925e31e4920fe13e1f22
      uid: 6c8f0314-881c-49c0-88d0-bf00a98a8447
      creationTimestamp: '2027-01-05T17:11:09Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/renamed.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '28'
    spec:
      blueprint: app
      digest: 7853becb4e57bdc0b24f0cf40eca2f3b6964886ee91d925e31e4920fe13e1f22
      revision: generation:2
      files: {Chart.yaml: '{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}', templates/renamed.yaml: "{{ define \"hex\" }}{{ range until 64 }}{{ randInt 0 16 | printf \"%x\" }}{{ end }}{{ end }}\napiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: {{ randAlphaNum 12 | quote }}\n  first: {{ include \"hex\" . | quote }}\n  second: {{ include \"hex\" . | quote }}\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: 688e06ef-b81e-453a-999a-489d1737dced
      creationTimestamp: '2027-01-05T17:11:08Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:09Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:11:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}]
      resourceVersion: '34'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169069296-bdbeded871e9dbc0}
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/7853becb4e57bdc0b24f0cf40eca2f3b6964886ee91d925e31e4920fe13e1f22', digest: 7853becb4e57bdc0b24f0cf40eca2f3b6964886ee91d925e31e4920fe13e1f22, revision: 'generation:2'}, digest: 5f9912bf1941df28b17c5238a8dabfa199362eb4159f758c8e33a6f6550ca9ed}
      lastAttemptedDigest: 7853becb4e57bdc0b24f0cf40eca2f3b6964886ee91d925e31e4920fe13e1f22
      lastAttemptedRevision: generation:2
      processingDigest: 9cabf293a891cc333425f612ebf0600460945c1a0bf7e855bf48da65a52f3ead
      revision: 2
      lastProcessingDigest: 9cabf293a891cc333425f612ebf0600460945c1a0bf7e855bf48da65a52f3ead
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:11:09Z', digest: 667416b41e5e9a954ed0ec86ea51eaf4cb14d8fe1ebd81797d70aacc203cbfb5, processingDigest: 9cabf293a891cc333425f612ebf0600460945c1a0bf7e855bf48da65a52f3ead, rulesVersion: 2}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: e2b441d16d50208399e82b51fa0aed0af6a71099d51f2793af8b67f36374ba76, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:11:09.817274Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:11:09Z', message: All objects are ready (1)}]
      keyFingerprint: 688e06ef-b81e-453a-999a-489d1737dced.396de75631d21206145843127736db9c
      cluster: local
      clusterID: d14fcb4f-5e4f-424b-b47e-b5501dc92130
      lastObservedAt: '2027-01-05T17:11:09.823Z'
      existingObjects: {digest: 4ef33e7bb82234db23c0d5f9d13a4353, since: '2027-01-05T17:11:09.219537Z'}
      shortRevisions: {applied: 'generation:2'}
      release: {render: 107b5aa547668356, target: 238e0681a43043af63a99c5653427583d69f037cac0f0bb075f624123bae17f3}
      appliedGeneration: 1
      lastAppliedDigest: 7853becb4e57bdc0b24f0cf40eca2f3b6964886ee91d925e31e4920fe13e1f22
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:11:09Z'
      revisedAt: '2027-01-05T17:11:09Z'
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-688e06ef-b81e-453a-999a-489d1737dced
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 688e06ef-b81e-453a-999a-489d1737dced}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: ad063592-78bf-4f17-b14e-3629e2e39f51
      creationTimestamp: '2027-01-05T17:11:08Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:11:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"688e06ef-b81e-453a-999a-489d1737dced"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 9ef82f48-38d7-4b94-a2b2-e07e4a5a6d86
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
      uid: d14fcb4f-5e4f-424b-b47e-b5501dc92130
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
      uid: e5b72292-18ab-414c-a73b-a86cf98645ea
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
      uid: 160ac188-4f21-45be-bcf8-c96ba0723f89
      creationTimestamp: '2027-01-05T17:11:09Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:09Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: rPJFBeUFtV2MFvSO4YbCFatIlm8ON+nfG7V5owPn9vs=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 60fbe8a4-eb52-4d93-b3bd-9a709885f5e2
      creationTimestamp: '2027-01-05T17:11:09Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:11:09Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:238e0681a43043af63a99c5653427583d69f037cac0f0bb075f624123bae17f3': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '32'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI2ODhlMDZlZi1iODFlLTQ1M2EtOTk5YS00ODlkMTczN2RjZWQiLCJjbHVzdGVyIjoiZDE0ZmNiNGYtNWU0Zi00MjRiLWI0N2UtYjU1MDFkYzkyMTMwIiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjExOjA4WiIsImZpbmdlcnByaW50IjoiNjg4ZTA2ZWYtYjgxZS00NTNhLTk5OWEtNDg5ZDE3MzdkY2VkLjM5NmRlNzU2MzFkMjEyMDYxNDU4NDMxMjc3MzZkYjljIiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjIsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDVUMTc6MTE6MDlaIiwiZGlnZXN0IjoiNjY3NDE2YjQxZTVlOWE5NTRlZDBlYzg2ZWE1MWVhZjRjYjE0ZDhmZTFlYmQ4MTc5N2Q3MGFhY2MyMDNjYmZiNSIsInJ1bGVzVmVyc2lvbiI6Mn0sImZvbGxvd3NfcG9zaXRpb25zIjpmYWxzZX0=
      values: eJzNnU2vbTlunv+KUeMg1gcpipllmEkmGTo9IEUKCdCxg+42PDD83/PydBLf1auRAJlkVdWtOnefffYtSfx4XorS+uffjv3+93/87d/9zT//pj1PcPR15tU2+7/tePnvfvuD/X38+9//9/9i//Ef/9tv/+ZvflPmq96Sgve5U+Y6t2fQTR7zxgjpbLH4mgcru4uqhHc9SdaN6zPwu1v/NSGm8Nbk4FsSeO3v/u63/5TnD/mn+n79Cq9//23Yn+xv/+kf/lDv+e0//2Nrrf+vd/z2u9/9+atrv/9j1tca7Y7WItum1r39MpT/8Pc/nzzWppnU8M4Ww9iP93lTpIef9LaILNvqPfvOvHPS5S6T06/MsJ8/O/f+n6MZvmnrvofprP/rKO5//cMf//TXhoGf+z/82B/z/MPf/z8Ov/3l+K3f6/2OnCG2jNtajHeHhZ61dj/bz1RZQ6ZL2D0txaV10sanq/w6/onh22AO/Oqs9sXxvybgUpuGAdwhN0PmmKuTZB/3tlzaBJPTVhPtXUfcoc1zWHaa7sZxfp2A7elEjLe4T2nyxQl4ecDUvV0S7onBBS8Z63QacOwxhCfDLvYIHz5viyWufTtf6ku707r66wTAXSyDO90Gr4r7xQkYfzkBeom6erhdM0SvbGP55TY1bY4+dvg1DFzW7WuqbkOYIucIYbfGv04Aqd1NttqFGzTNL07AfMeAdqW3M8fFMFZg5YnGtLW3cg4KGX3PFe7t+sA/iV/OzMdO2z0fMQDhIaPfTgxfuvOLE0B/OQER51wVD3i8tGR8oCnTRFRcO+amtXqktUyldq3rGip4S8xkGcN+nQBZsCMYTIUAX/lJF+B3DJA7rtRglG3GaLADjxsNcQyJMGD6OnI1OMDxMYnPFmEEiAFOuP7rBMQ4ntowo8Q71vniBKy/nAA5uqPnbDnnYhg4KKThBaHYLAh2jWePcPUl1I7OZrNsXxATd5/zmQbbyZb9Go+Dd39xAuQvJ6AD9xJkw2sGkOgiyCPVb+Ac0p2fPnnoPIiSZ7WD3E6dSPvifec4jR8xAP8lTOPYWP9j8kkO2H85ARgE0UVMB+wNUkFITMEax4kzOsPcVWeqLapFByNtNpmd+zwL0POYgI2lnwdgteELhnjzwQnQVxB00L7f9Lm8y2JB7Fc4eR5EsnUB+9yA6YlkQQA8A9uvi8QIOqCkfJAwMohYrjGW2IAJfHACXhxkkQAf7fcgp19kvZHgn5BFiAB68DcSnkQH3zcbUW8Q5L+zrwMXdP86/tuPYabgUvgCyPTF8b9IuM05y2wNzHPO2UdBge4LwAM73tumQ+BtxwwcQ0gAFTY780h5h+nDAFYD/x4+RAgB+NgvTsDLApw3QaaOkxC0mVABeWjnZL2GVecbkyGQIITcAHkXcTIIE3FEzO9ev04AxBFfgV6SwGfxF5NAf5EwuwiQJ5VlNxi9zAs5cLRQnxs8g8+Y7Uf9wDUWXo62BpQu2FlWe4jBBgtLWEoAqy7p+OIEvEhYSNOhYK4D8LcMvnnEIYlZVkLrXMzJXXMj81XBwmw2nUrmf6510CMGDLWmAzny9k75RRLuLxI+HUY9RuJdHioDPk/IcTEQ8PoSxXB972Uxdm4oXTPkiyr2jAHb+Sl5/O8JAEErCHHCgXIe+yIJ9xcJd1sOyNkpYV55PKd6nx6raeCru5D95gIkQgT16PVOYzjM8LYaPcoBQw+Jb6UOxdDzi2Kwv0hYtbVx4erQA4vh+kDeXC7g2YUFRY4s/GEo/xUbJDhC+2BkREVyMHpKgQWEvgTBPHRDSXxxAl4kHMgMN5Daofn77jv2ze65k8ib54QWyA21fGY48TLJmFD8d/BSUMGjHDBD14ag9M4nYU9fnIAXCV8MKxxYT4JMmDeSjgKDCNIfa7513qkDAZCvAxWG9xOzQuSttMiPNNi0pwKSIJnUvH+RhPuLhCvQOQZ9oP8UiH/dERM7QQtM5LMEEyysuh3OtQRiB2F+7+lcxdLVHiAUCP0NTIEPcprbPzgBLwwQ/H/Oq8AcGvB/YzlMVRlA+EdEtKjsP/pJORMyGFgMM+nEzoAiuY/xK8zFrCN85t3IIl8c/4uEKS3VLxBALeeG2Okw7259TB9VBOhQSCUKJqJeIBCalHvLtB9qfmCAjBCBEAq2oyCrL07Ai4QDGR6rC8IHB3ABPFJZzN7gGQQpjMTuCInzgoSvQBcOv3YxBQ5iOE8SnienG1hRIS3I+xcn4O0CiO4YbNW5jaMHYW1BOOpjY4jOgdFtpi6i2aUhXcQ0XSFInPHnVf5XKRCCDwAynZGsn0wC40XCy8qZ4fNdEdPxcXITyqc3OQ2uzJp3+O54bQ581vFFC/K5KGEgWz5iAOIkpmVP1eX7jE9OwIuEXUk3YKeBBJgSCz9bD8Q+JIO26DioZ3IQb3AfnKXPRkMdLyAAzHF/nYBhtCY13sgQG/LhixPwIuF2EBmBB0oAPpBtH/siCG4C8sSaAkpi1QP9FwpeWHkcauncWaVSZI5HFjzGHTyRzbps/uQEvEiYENKQ0GEGgP52+FZ1AMaAsH+8ykFIjWAEQfpz2gtxfgADU25wdkzGYwIGUSCZYDpvV/lkEHyRMBSeH0g7G6cDAb108SVIOQxgyrwXCgGyJgF/yPpbY9sOzEbyhky2RzkAP9Dx0hHZOY58sRwwXiTcvDLbRmQXo5OnYSIYXIwJQey7Fm12hHS6QtfPRmbE2sJE2jrtRn+UBKuIfJfyqfKh7i9ywF/ZGLytj4ulM7o5IQVoN+BwG0gDSbKRBi15uV6GLWxIhVp98kEwHXmI4QnfgHDcZ/MCJ3/RA145gLsjZCOYqwjWlH0hhUvA0KmTI+GBfiYiB5RNmFbTgyEx0gYQZcebHg7QqOeWqp9e+NIXhcC7GCIb3EoBfx1w8L4SyrC3qP1ys8UE70BYaIYUsEYbMfX+VM0WSVN+7IqxH3zaXhLsk9cXC6KvDGAdBos1H7To8rHA/zxhzSFmk9ZG0s+25mjTF5AQ715rWlpV0KGc7mNPiC7IYO4dvtuBxP7g+F8JgJHiEedKurfaFQDjQA5DBwy3AQiqggeiH0KbeJXNsOxwCOdWm0Saj2qgbQRKrZ4y8zjji9XAdyVknQXfvwh/eUZLXRDDA0LGbMIVTBiGAZV4Peb92RRP8omkATeHVHzEP/iDH72ARvAzwsgHx/8qhIyGkd1BIFuDAQAE1mqnWiOqTWSG8azJqUDQJ+DfLkIB5kh9nsnn2RnjKSUTKfbS0z/o/y8ROJN5Ru3groDIY4xkLDajGL3TOjqWioLqAQhw+sa6Jygw+1AIgnym/9lXtcWNbgGB8EHzf5dBvKogu+1ZHUF+7gXFe1X6IffGyhk376XRquVLWzcZUEyrb18CVrCHAhBQU+iM3hEt834w/f+VKki2E3evWl0MulXJvzaAUkruUkjNTmcd6X4w/o7XRrRwiQ2V/DD/g+mZ7fa58AORH1RA7yLICL8TXGfZWIgS8p9z3pN4BV8jBbBDA4jaMmhePi2tzZ0RLLzkUQX6aRdCUggCQA36YPp710CGLujVJgHGhZ65njWKuMjeN7HEgeA4szN+dW0ukIm2haxqJS750D8wmmoj3X3MUcW0D47/hb8Tgh4GC60LC5C4dPqGhEM2gBRElp+3QfEaMqThG35WddEptHLhnz13Q/l2T61SUU+FK3xw/G/8xesKRz85qrBxVx5yhS/kiOp6kVYbQCtWH1nbYJ5GO3lCIZdNPPCHT78Ap+ot8ab+wa64dwFkI51b7e/4SQW9n9Ng3TACTEA230ayEBfm2rtNIOKZ1SCvrQAP2vDRFgl97Ba9uBlkfD7YE/ZX6h9AGLAMFrmbhVU/I4jXnLRXe9i+a8IlaLUu5nsiLpZ332HkkAk/PR//ejZg2QE5zTm0DdEv5r93+YNmJoAVQLt87+178RrnLMQFYH40so2Ah3RQPSODkC22hyYooYU+20F8TDHgwsac4Z3rg+N/4S+segiyObXMAxs4AyLg2HY6Cunfzo4qkMckL0dBclzM+8hRgLLQswaOUKKzeUP6tJUfXP9X+gt4uZRobWwBK0i9feckDa4eeahiLKfpxuQ43kJQAkrBVwcQGSDw6/AVPnRNQUkDrGQfrH7MF/52gDysWfjGqZL+cechsH6F/G2YiVk7IgqpizWN7VplYZUFQz9zxcP9N/IfvguOhlpe+cH0P99Ho3jMZlD0LpMblHu1RRAkbBXDPEK3sh3wEDQRRs/lELz88G7Ndj7wrytkX2fqNCchi3xw/C/8XeJI8Wu0QKKHl49J22AGmIkBjNVA1NfLdVJo6oX6iQOJf2Tu0aALH9WfdVc/rfJfjwFy/OD4X/5PCrS5Y8H5d0xZy5mBvGt7L/AH7QDywYaN9uzS915/Pkm3b2Hx8F/HDyDoDR/mHntL+2L4e+FveTSUDLk4g2+R5nUSS3f8HJVnDMTHObGqNxR4iHdXc5RTtTu1+TwWMxYhOFKHStrti10A84W/QcTg2XYZdgA/370hDFYj/IV3r6M9EBjTt3rf9c6zeiExJOCstvlfx0+QzBkCUWSAp/NB/J0v/PUqd1Qh28bsURVgXlXsTET5MVOuIp5B/bntkC1eneBC4MM6FgR7eIwf2j8MdqOU4Kgvrv8Lf2kCZBWgh/XiSKJYuldgWs5Oh3Ukll/vxZpn0Ji+8do+SUiYmIBH/L9Rm0RBWH6AtH9Q/s0X/gJU10yTXrqtGZAW+pUQ4HpfkDDDwTq5dIF/EdV6NUhD+E5MTmeJ9vB/4a2kdTC077Poi/zzwl+kLEpE+8VYY/BPq1Oh66xpF9NQ2zx1AjA7FD+wth9OqQ1RX1eUfD7WX9pcY3IA/Ranf3D8r/A/HKk8ZN6e0LkX64wQvy9B44/sEAVTJY/eBVHQeYF9tYUJYCFz5XPzy/EtpWZ1Lk7P+KD70xt/HYGtEv+V237qwAs5bMG+rVfLawMeBa2JP8jnBvt1pL5MnYI3hD6WP+ucpHmONhAJv3gYgF74K6y3YfVPtn7Ae/122Lb2I3sA+0oIrduDNOENC3ALGtwzoBnW6MGP6j9z7QszoGAxjS9W/+h9LHp7Qs+Dd+2cHL2fnsU9OxEKd50KgY4RaAOYiBX7cnUJSB8Jv4A2+HX8KkBmgNGtc1XyxTZgesvfJUMQyDF433dLZhOtrS9pg+eBOdwOmV87IWDEU3vC1xmUWKeG6Dzw90BDN6iDMRVJ4Hxw84ve1d9wR7Kumi307Ry8RjXCa8cAqAPxDlJDdQThhdHg4Fw9AFdhBZCGzwa4rD+nDk6otGj7g7sf9MJfgK5vmssR1UCAm3lA4aYsIByAGCu9swqDvXkdEZY6CngukecSs3ymf220rkEnnubti9U/euEvV8uq9ytyDUHLErIW6k9q8QNzcUwvKHCyukMmtxUYegMLtTpMTY/178MQI4yqmrIhAz84/hf+YnSb1uAN0Qv/nrXpPbaB/yADuN3Jsw64D+CQQAVYkULfgyD0+Uo+dv/WraAwpuCPEwiID47/hb9d6vyTJOiOr+2xr+pGdD+QOoQ5uOq3tnrb6gql3HfGHXf26eDfHI/4bwBlqxQyKwHYB6u/9MJfjSi4U1uB8RyapXqRALC6c+uZP9Vh4y20fCAqxAIU4a1XJ1xlPKq/Y8+huqguVpD8YvnjFf5uR1pfNxDOlavuqxk2q4UTOv4i55fXC59ZtU+Wu3btlkPgyiQo5Ef6Q/QoNCJoZx1bP5j++IW/gQR3uWWV86vp+5qzZHW59AXX3+Bi9yIBRMTehBDZxomRdVQgRjzCP69tg0wRJM32/GDvD7+bH6wuOxn7tBkBbgPCOx/1VZfAQMsf8ssWBr3zA37RBpJ7XzCWvs59NH84uOBCO0Myp0AFfXD8L/wlM62Tn5Wvf0SbLZpnEHwdPtBrDxw4pAiKE8vuwsgLynB9UXzgePR+CWKFHpG8a/lpH0x//MJf39A6mROJbsPKNzd2I4T7OIExhEMJ6+DoCAPHkQTPjTrlczaVnTzGH4IASH1ithIM8MHrEPh9/mMypFwnm5K9jQmyW1C2sWH2A/wjdVsWgsNYCzFAT69rr4wXwmao9cfmp7EYJGTVP/Gv80H5z6/4LxujBdyPzic2RGDdgtAT2Y9rDydkYbwByx+gY9lT6dTtfuDcuRARHul/196BEghwQxvIF8f/rv5C5bS6Dg6ujvgXc1E5Od00MgTA2hsvHHCKiQU3aAOsrIZDGSgS/cP/+247ancQeWN8sfeZ38egq7h54hoQWGWdbdXZBdBLyovs5zk6nF9HpxWlfO5PGQgC4efk/PMgPMEpZNR5Modg/qD84xf+hoF+56m2DsjbFRHT64rENg0qdiMgWKudTuft1qsnwGIm3nV5QiM/q99ah8IGIKoZ8xdvhOIX/h5JgWb76e3HamP5KrLnji6BQAaJf5wal1t0OpgrAhs0sTZ9ij57f+usYDVLV4vQ7f7B/Pdy/9YUgj341LmnyTttL4xYaxMcYv5i9Xc1gUDPDjY7oF6HEKjD8aBFedD/nNEO97omqA5If3Dzd73wdxSztAZo8xSam6rEC85DlpepczEYB/wrl8WVk5uAfREgT7uYlmf1e1bmh3Pse2X7F48+rBf+LkaYa47F9nWm2gDTAPQsqv+vroKc987RAD8pa57TmmldFqTL+pHn5h/oAK+MBq9AqDgfDH/rrzQ/HIfRj4PlPAkDTulChoywum3TOglTx2AnwxgMXAsRMKoZ3m5ddvIIf8iQdmxs7jAq2h+8BmS98BfLhJBdwpXvrnrmqh63VU7fbm9MVqPbzvB/M8eEIOf5QSr0C83wsH+k0ESmGNHWXiCpD47/hb/V87uoY8Fln74GoOccBHceUH335K3LYE1++qFhIMNgCW6H6u4/VqVfxw9O3rzSTBpcRT+4+b9e+OuxCZbds8nuA/lvwx16ZDqCeI8ti7KPOu69pIP68Re0AVVr9+79Kf9MckJIW86qgX/xXuT1xt/tWVeghNSO98FfaYsTodyaUJ3iP/0OiJ109lunugLGQgt8KLLs0fw29xZMHeQjUdUHPzj+F/6CUzDsUUf9Ri08xB/S+ljcct2mWMWDgSM6jEakUpfgXIhB2mCFNp9HfwnEhOghtfcz8nyw/LFe+Esg/5x1javUHW+AgDr9dRD2ioQKCY/jL8T7FSWJFsIFiyJilDbyB/+AobtB+ScE0vX2weaP9cJfKNxSN05z+DnVCqOJ3yEWXLhC3M5IAzaHgOeVZwPguM0FxlMfPB7yr+07jyN9QEoqIun3xv8yf59dW5X2DyPk+9KMNFh9IhOAfH5aAxVLSXUnWPvpbJgLFDRg6nUx7K/DP5dvtK51j5S0Tw7/fS2+H10IcxdrR9sR7oDCPuu5CHUbDiE9Lkih2g7uXFeFssENsu6Cq4Nhj/EDGtvyOh6mkBP+QfyRF/62gLAB6YenboDfmbCE2gZTOdHCrKlWAKQ98DHIFHCJE1MHYarIH71/c89ZoQIy2jZ9cfNbXvjrfdWNXr0Qd8TVuZHbtmxBPoi5kzpPYMBdGBQbosI2jG9cDH7o1If706yLs0+ETygG/uDmj7x7fxHtiX8uf6K65u3WyeVqbQHAIMZTiX5dCW/u4F5K7xfzIUYXMeGc58nn3dbdqkgBnGN+8OirvKu/4RdLCoHf1Trk/x2geAT/ZN+i28G0sepWuNPquRHZm/e+Wl3yAhz0X8e/lgySrffnOtQvHn2VF/4mcKf69WxN49q26XUWIGJstzoGgSFiJrLX7aAgXuhgmtqBi4iQPOSB/15non5UlN4L7fDB8b/LP3V1N8JdXenS7l3AAO2QtxhctcDVjdgGm6iHxWgeNa9igV/EP5qzPY/+eN0eTcH1CA3lL/a+yiv/A2EQzvQeiNrZoo64y6FoIDyKutGw5ZQb1SGqdB0BsM7DZj28x8DGD/ydeFP3afAghP/+Qfkj7+rvgYo5ILk4WHaYdqtOV8HnLmIp7rcL+Tu5IAF4KGsD7M+lyzP+svd5GRRDPT/DZpJ8Mf698HcZxE7Q9LucszpXpMEBvEPxypXMQPqH/ON74RS7LnxAmENoxMee4Y/qb1juTu6IffhM+2D8ey0/BsTTGTrf0+vJQHsZ1H76uas8oWrZBu9YUheBwjDu6bOxpovV2dhH+jur+wgEfuQQHh/c/Nwv/N3mdX/NqbsfYkYiDFAF8Uwns2u9G4YdB1owGYBQV2JHHY+u69HEnif/AxNou0E31RnRD6r//T761udS6cFWT3uqYl/IRfhCAB+bYRh3Z+sJTV/X4m+Gfdcd0ayImlfsUf2TnwOxyq3t0/v9IP7vF/7uPuuqM17rsNXh754J/6d960x4EJZdqe73z5omuImFrObw9IRWHI/mF4S/JoiOSAFQAeeDvV/7hb876srrvZbaYk452Y7XzX2A2FYnQDsFEHAZ3wZ1bDN6RAMFhZP4s/cx6qCcIpnIwjv5g5vf+4W/vfWoU51jZl3xDc7POXXnqmYAhd1fRhZcMzaZKrRSz3qI2mowfpen/PXYdWmIgRMT0vGL8e9984PHxeBB87DrfvRcxHgEcRb5cYdDQEAIXhGIwNFrX+tU+18dAb/zPNYfP4yB151I4yA1fnH8L/ydt9fNzlitC263ehJQ7XX9CBlPuQAe6/XPqgapFfUAMZIGFYysEc+7P6vhIUtMnow+vtj7vF/4a9T4IFpDBkUVdc+tneArCN8LWNQxFYasCDjSNvq+I8Ndbq8n4VDPh/zB8PdPCUEYs/DF5pf95h9IXKmHQCC8rYSxb6nWT2+QvR3JHgm9L4WoEbO6JRxJX6CITtOL1LH+ovlh1/MVh2Ydkv5i+WO/b4AfPpoudQOzHbh2O/UESBo7CGxE1RymwD3ufpvgi4nvyh47qw9uPpqfet0HDEQajQnK+IP57138Zlr4LsJ1PQdDqAH56urSS3rGKYs/rTPVaaebtgZQuMtBzFxVKZqPi18Y6Q/wx/i91nnCDw7/hb8LPtyCB9eBhnoWIFQdUBDRHlKAbICGlafMamZsCG6gv/NzFATfNvdH758ik4Ae61Gq2WN+UP3q+0FIUrivGgbdd2jtefGLlHr1tsL4tZ7uS1F3IF8wj1udiFXK+dP/8Lz4DIzcO5Fw1gx9sPqvL/zt8OuzmzeacAFfXUBDIrwCKT9oafa8IsH1xCzYA204RkvWOv266IH/ICa1qhaRxG5fvPhNX/hbTa2ni0DwjS0WWo8AAtr3ehw0HNxNbj3U4hKoN6kRjTajQlznugP9Yf91I+iCUAZKUnzxeZj6rv6SQ/Tty20LbWUQYFumAFlwgR9m4Cw0XWIyWEZdAb289zoumHtaf6w/kADsuLszwuXZH6z+6fvqd5USLKcqm+q718nfOAhxVRA5hjDWcg44+pxne5SN0M/dr9dvnYr4dfx7nQP0UchlyIUv4o++mx/uuue0Oam2fNbPZaYTbs8bQn/23urhwBt5EDYisG3of2/Aw7G8nhHzzH8xoZ0TugnfgZD64Pjf9/4O/rnk2aHpj6hZg8LRvX4kP3w/B1vpf60mIMTHCVkvG/poM+l63vyym7XaJtQhde/5B+WPvp8FCpmyrZ5gKvvCalsVvaCFkAxtc90LBKKxemQ6dM+qB4EZ+OjnQSeRUx/xL/hCH2Dy6pmaLB9s/tAX/9XjjXLThq4bsFyVizQ3F2I+NBzs+8DVA2oucnPsgCxYZ9bJ9to1CHvu/koyj9m5bs71+/85/v8LfvNPf/ivf8o/1pgbPvN3v/uX/wEbD9Ph
      sealed-values: eutiOir7zdvNomaBs4w6ZChmUoj+2Injw5MK1rPThFh7nN3anp1LMDqjyvHCJ47ekkoraoxr28p+U9PPdNMLgufLlWPHnhKtL0AV30MYPuUNGcNvDI8mldTa7zBUj7YFP1mpKEDBwpwXdA8uFNO/asoa0838VumZ8jaLXWRqvxZDQwOZP1EB+E/OSU++hVaexeu91TD4DAGLkXTVjJFYFGMEQ8qUkbJAQ0oUN2bIKK/5M8Su0XulJhj0UuwbPUVDzO+Wrj0V5vAzIOwKZrbuJVMUvbyeN0otH0IGK7CdwzuCFn4fIBFyYnSnsxU9IJWqpHqsMOtU6OG+G0OMfOicNoKxEIe9kdyhvYCoUIHkUrQ75oz5hZHcmU9dDHis18ev3Ja51wr4HWIVWy8DU2j9iCZjhKxqBFaFVVzM8GO5CTKCOXjUMyNar/kw3ibaiGGvktMrYPbT79J43DY14YiTzDNaBMe/c0IvRgSAc9IrY9z2KsdYuoG2nTA9tPnsNi/1Z4RwUmYBOMhoP3Qy7cNHmGRA28BkyJBmGdwzMWNvPt3L+KGTsbRH0nXjWcKSj4jknicUxvO772WvqBwg/4scFRsPwfOUUxXg91ZaMMlWK8ZjUi8sSXKZnZnB3LAow660ylMKZu9RIegm/1Et/opj4I8rJlv+QWXcZdACired4j/AueE9C863mg98mteg7au7tiNHs9QzEzV75HAx2TNkcUh1Iph05pByGeNnypWekuN/iRSm48dNncVu9IKs8eJUFjYygUHyADa5acyvWFk4hg4iL2Dbx01/DXj+bRs0GotSoymimNDngqUm4ekuU7iBZwDBFhkRQwXZTv2WQ4RVPDwPsV7mZPNstXEHigzZaln5yCYWxJTHuZ4ivkx448ozEjuweixSkVGucoV5hk3OR0x8YEmVi+WaDWH2weOWokqFEZqSQfpebngNiPeOXGovCbWogafpDKvi4yknbGAiXzRww3e2s+lc0BVTHy8lAY60MG4DS7ruHxRANwDETHyee7scZazkm/QHvvwl8yCGQ5ZE+vpISGtsI7ZF3ENyTwQVo4moOemdXdfUCyv9GTNOPHyrZ72Ga6PQbn7A5uAxbunq1xeKHPSTWEl6vtuC1rFAJZ+AWs/xt2ksh70jayjWy66APCdkmmb8Tjz3MOCEP/HWIV8opLdMCcFHihx/D7Gk6IlbcvOrj4m1gABHmjvXPUmOTxB2AQnNnN+0s9/ZuVoUgKNCFEgDxWEqLzcJNV36pQAnUALGESIwy4cMMaxQtFRQU0f9DoB49SP3jIzCLYOGd+Qa2cKFIptUNuNEilqIkuPMFr+Q6YirxwbFx03AuAokiflCucJsNwxiP22ZVHHoRWgHDNw6PoAPIIe40FmAhU42K/uPzvk+R4fQoTtu4Fib1+Y1HvgtAeFVUGTNJNGrTpqPDAH4Jj4u+ztKA1tLVcc/J19TG/ghA72aFBE5aEt+LKH/3pJaRqH91GvtX2/xywfiWoRGKQcXY7Wpr825iPeDTBQNedR7pizqbzeWb5RU3fIPnblHN/JUw+q+dX8hP1Q5NdNtf5YEgAWTLoIeyJM3aM1/crwQZ5B7eZQwrbJo1rrm+sGVKEe5g0xGeb4qmLrgRLGVWbGdRFafTXv6Kh8fOLF2PVVDV7Xg2cxt+3HQh40zcrvztfk8FmeCZZsWAt0V4ZBDXb9eLoqM98FAEl4ivgfuRDXMzU3Vuckh3yWAJ5AaEYqNFehY+lmHu4QmodIviCL5rC8XwBMxENbQQzXjBoiKXMV5LayY8lNmjr5LxulK6nxQkt7UbdNt8Z2qP/y/tuuJAWZmDVsjczniEbMCibatS4pALr8q9gh4z3BlkD1+XBHUCCt6KlDgFjxezoAz4LOA09g29B+jazNqyorrGxWthTmIELE+vZgD3IM2lqE3nWkFEdBJIDTZFmNqQRyoOnZgGzquMhybpgk/FZnDomjPdFC5tKTy01bsSNN/yzhnfT/0yOTx/0KNWV9rHvsLdRAW8Syvkx74GDIcS3YVWipfgKyZ+SBNCsZpt6TaUBtlCDLoWemwIEIM95fwzm3h8a/Ac1JcI5EzUL8N+hQArXLZeXaagXVII+qsLt5ArZFTlhAUQWzvpxzbx5tQM/yymb0FlfS/sWRTXpe3d2tTsQkMqAe7wTZu5CEnqSGB7rmt/iL0cAhCCaQ3uYyMnvxxOEADm4hsY3AJkAG+IQhHGZrwt5jRmpiULFXjW66fKihLyb/7Hhs6QQgZPLndx8djCw1dkpzqMTdeyn5S+PSLi6dFqtfHS6fA3uckSC/pnLgZdFkgomeqEOmZxH2GfFpRywy4l3fe/hPudrDvxLYvvO3LAg8caRo+i040peueXpG0PV85AGKlXUJz/mv2ZVwo0hyHKFcPq/blcNaQNcfaCdk3n2dQ6FQYioPzyyhz68Za8flPb+5GrKwfVntlnFJ1Uckec2EXy+xTSeLyccN5noQZ9YUF24nyBE6oUtANddPzIirAekIy4FJCoN7r+5rjdMUha6Z0vFENblTfBLmqVjb1Df/NpanGV7pwwR2nF6lz/i+4SwlimS7Q0OXJ8T167RmzPU1CIHlQbf89za8fSYGfza2VaOHQX4z8JYQS1RfkZEq0qqZv0woi8HkHbFIjZFy1oeZGcZiNqcAYQXhC2v+/FksjIxp4afqfCIPgHpkd1qnK2Lb89YrvXUI3pGSwCv9t2n04rv+lCJw+Tcg4qIm6NvM2hcKqPwNyfIRxfyaUwypoI+O5VIjVoVuovQiiX7puTCvi9zswO46oFX/AjaJ1L+a/QqTEjoxr0Hkh3GmQsAx7aCVeiHPlPvAV5VCNPoWFrMHGjYV8z2DDMCLICqT8at4u8ThXGyw4yWNa0t/Vk7RQBKnsHS1vyjFvF0dLBPpULgA5G+TcokWVcZfi22bCFypLQ7nh57e4c68kAvEIHdhehjJjOpqPbAe74vkcrye6S6S4r90hr75mM4Iym/wP/kDA67amSrnrBBLNIKPuqXSPvH09AcPibR99ng0lIJpphCoEBeh6K7TfWfVUDnuY6Wo11qid/an+7E6QJkKwr6PeiW3fg1KOJERz4fITIYcOHLB0uioeW5Bp+mxignyWaBjZ51mg0d6KgXLw84/nMwcK88QwqR1ZjvpA2yi+/Tyui8UQahI6vJrwFJYuMmsXqNq3NhdDjrLo0LQLPd4gsKjJ4LVaAZkUOOBFOkWUtManV9vA1BKse6HQFM3sOHf+vRBTo3u1jr6tngtJK8iS3WNNEnT1MFSb7ChLgc0hWGnHfV6nHKtBS+nyPJmGJGmUyNflI5JlngKv01ioGwixRx3xtSMf9hh/AY99K/p+UxyId99izFC9nJkbJ+WjEKR75lDEdg1d6yhNr0ORu0mXQXCUpKfcG5kZTyRAfSogo434nDRpoegoVJ1vIb61SxXGOsck3lL/7CvEJNk3HJ2g1D1+EOG9riqFbWJHfUFMEBTQCtBfYwqUSF6R3JZ19c0khweEio/OWV3vgEzR7VI1PLoVRHiG50t973V0O6IbGZ19CjFMBEMxUkpm+8B50xVqLlFl0BqciXVAN++DBgZb0iDtc5Z2jKR03GCyP9AxyaxDuCrHG/iyiUOaPH4BY0d3CvF0Ja7cvea6oGW6IiWluyH3Jss7q7aXNzprqZqVLct/4kRujLoApHqjAZx7GZWLWkQaal+W2nJv98z9Ris0+6aDLP4S5RkCpfjvszo4J+AlfviHyCf9Gb/dPsplEwh4S+JCqTEVOqabQAbrC9C6jeS2E2F4WafYBATwhH82elqUcSpbF8JGfvDNA6U2sxsiv66S2DzCluPwnPtCts0mxvSlMO+mL5V4ak1FhxsC8zddNIEzqxiYK/qOuZ4ov7Jy0H57O8tOq+nTjx94Lnh/oQbrF1fwHa6z+sa4rhx2/yOpD+YQuQsPBXf5n2eZ51bbe+QeYFFfxKmOAaxhUF/Tq2TgeFqJUbJAwvrm1JOtvv0l5vRV5e9r6kM3zfSuMppI6jnW75lX1F9Ov0GULKgN9IWOyb8KfQrAKT/LEAwImOZw5HilS5f56MPKM1aEgpAVCBXS4nyEmzVOwpmmP/GQXKysL8kQPuwEDoEDsW6wjGGEeQfhxD7xvvRb7gIT8StbBs1gEdwGuaiWorIw8zhLpJnwXcAdLcVCwDSrU6X1jAu4f3wcW6EMjS3O5W1s9HncerDZunDAFkDI9vpzu2VcS1YRVcHHDztYBWQ7j1FnSaumekFp8JKPcijU1zR9c/th8WkUWRRuLDmzHjeWGUsh3qMdTgjbQr/L5Ghami/W8KVo/jenppQRxQzf1U5mEvKPUU2aLfT4+A/3VqJFEoIuEeyoCOqp4SSCNwPuUoREOyU+rU6SNYXo7EAK7T5U4tMe92VQu1t8DtTc9ID8czY3B/s7NLAbaIQDrEZ7BGvIy1kqKj/HUvDtCw6J3zyXfEVKa292UtyePTux7A+OVvm586aRFtAfyjObChwYRSrqVdKNxsBeNq2ehjjPzyuqHgDAE75X+aVdlfwvAUT6AjMPDZ/968PzXeXivHM8m04/m97Y6o9oCdX+aO0IBO9u1AzvG00n0Noxs5wwLMv3Opl9jasw+gGNJezVwZ7xTweVWGxdjgCGoKh1LzpDCGoeuGgiAGTG0o+jeLQT6wev61Z9g1OQEgJ0Y/czuHkBf9UY0sM+9m88BsxNDBbjQXa0GWqZUJ+nsPefW+XNudUZ3QkZz3V7n/Pt3KzloA6JCP6YBBqoP8+/iPn3/qAFLffTd2TtqYCfkHhXF5Tw5NdQ7pQ/TSjjhukCQogGbj7oCfiFYOr5lfmCok3rmUW05t0nd5b7V1DiWIjrEG+V4g/o51Zw9xrtVfhRnFLl6I8uOLjFA4XOdFiHRISlWjq9g3z/d/ZzrnxidoaaKV0UfyNK6zFiGBBFUCudAqrSan6+5EIHkuoZkHo5+IWNr58e7ElaD8nHbzfGuGRADgn1eb5iVGha6NiI+OtnTrndEfdE2L5at2GS1IcEsg7DgcCH8YpkSrIx7TwUyMvqiReoKcoKNBmHat0KE5OLoOak4cdZYPu6NE1/PEZW8e20M9tMS5ulYzwkLTNjSIkBw44F8P/AjuBZPsYfuC+S66oFoN0w+K8xorcVe1XHmf3p19Z1Manq8wuE38V6QZpVeDSgU+eh/R6V/YQY/xNQ83YgfQB41n/fsP9Yy+OQJjiYC8jEO4C24MDGVRzCLfi1DsZjSvU0f/g8Fepk8+Qj+UabW64UxdHO/9NyDUoLFTQKnVzwr4rVoMhte7D9IBdy7d3GkOSMcoyZk1uoJZf5g9JDRzKszYSMZQuOQHzFc5eKlT+SgtlmKu/c3XFXbuOsAu7P2kacdakHo53PzdFGDj7nKNQf7af1NAQkZIgrVPHFWF1wtlm2u9Gq2sBBSFTy4j0iZVdqSVFm08DNFBrlebkd53/05LNyjaf+83H9hu+GM+bbjee0Okoj4krxVNHefAVfXUkB+3oNSk5d2cbqf/tKf8HIW2xrpBjp6bE5bgPSAQAxw5k2lanxDt6eF1ER4Y8uYheJk4Nl6//rUd9wdllx8Sq4L3bGdrMsFAEw17S5pVXMRfVhy56KGU1D1/xa7omNLXt9pDKuzRALpiPDWCNP+nq383cArhr3M0oQsfrxAVMdSD3fwGH402Fq9LKreit3Kr89s3CCWyqQ2ZgfIA95n6/c5icK6a5o3oJvFNeKiewX8G6Buj6oCmPmGHfdgzjL2FVosTFdXb0mIoBfX9Bo2WowxZg+FpVpfjX3Ep7Rn8gpl5lwTJCR3UfjGOiJJnNsVdola1A2o1bvlTzOB6S6lB6V0PvJgyvisb0ExHG6nl1mmY220oQis6B+8B6IZ0jmSS9c5zYKxhUiMbo8CpfIW8lZnxK7U5O7dMMVKxG00J1fFYvUnkwODgvYJhiyoijccqSgSGFZJK7a8OJDUUOIis5xjpm1Mgsn3E/0/VgzY3RXNd03QZF2ScEn+gihtP+4b1l8L3NC/GnXRY5ePY0I3IpTbsMzIyQWxF7e/oOGKFPlf20Uwcn1DU4hCnvt3vP0ACl0YVJ1uP6MKwrRKItIL7uTEq7H0lObqJqZei5qlsx9qd9yhl8ien/Q4qu9WtjmPFeMhX+bR/J7PPycRJOA6LyezIqzKN+wlm4hnk55Tq0ouvq1dG1Wfik98BriRRPxnrUB1THVb9bDNf/QybR4yxt61MihVYrPseCPadwSDsgGoIdu8UqMSvhGErX8cJ6yDLIOSf5zkzywVI3jVYdIbGFDdg2zBQeDhLRuD+bLvqhOttJdlWehTOtJM2ZAUR6YUw8Wc2JyWvM3nY/maoylCZtEpaFKtwb2avT2RMiUr8CtZmbk9APWgrMvmkChiDjODI5R5rKofd5KyTmn08rwzq5bu/qwHJyIHu0HQJOKdNlbut6j0/M9KvAHRyqPZ+ujE/fG2NCOUATFvSOkkyAUqYg8zVzurhuGQRsRfVmdPq5dkxgyMaZ7zxGSSymKLhFOcwF0pxTQyBYPtcsNN7mXMzE3PH5mAY4YY94buD9xDlefVoECyqLo+eOJyy4jW1DKEU6HqMRRBJkc6nyb43VolhBOxXs8Pl+Lf+c2PHJOLLiCo3pOZVza0KeSusSZMBZ7naOn3xpOSimCtnFW2K2TA01poqcHUaQ6RAMlVxzEhaeh4xfD4XOWngfhINu+QAepUwcqSXzD3wcftGqMN7CrN5oYUg3S0mw7/pbTQlekEIHzxt9JafIGl8+5fLuD06ECTJyEKw3vOTlT1vmBIpt0kRYM8QgUvEpR9O4ZOBt4KU2kPgBkLTxXHylORisPowqRlKRcrkKD7xnTTib9d+c/pR5NaFCsF9rNuDHsU/vhyeIDwuCZ1B6JujDKckQhP3wQjF4Zn850dB7Vn0bCkegF30xig5xgwUygHDZAAWq6ctPkt+/gkfUb2y03JfnEbsdg75XXV6uKL5BwBPJPUZeImtYNZ7P3vXSAMOFg8iQO1qBbT8qYLXfj/oI1+Js88GqgGvLguI+eQv0Eoh+Z5ewIYJ1HWFy5dr5+jJU25Gk3+pX6IWVbDW1bOoZYoMzAs10cwZ0ZAgB3m6yUpdotEP98x+Evzo7GHg89+KfKIy6N0pjZ427EOlXKJKU0tergK8RJpS45djGJZTabqUY+e6GedQ4o9WWIKAS2OTH0NJsn9dfjV0YO+ItXcrF1jcp3+8iiNNLmoZY8yfFa1L0n0x9EHXz/8HIWaF5wkswpmmZLaCLrI4miAuvamuxwHqGLrXXsBhN6stO/q3+x4CVmzE3SRpsbWSs6455Gdx8YTdnA/QB17uHZeSxsSKMa8izE4Dm1bti9Z+EJKv5rj3XknLh903dteOigXIf4HvOyl2Tn63VKpRpbSNJDLuilswzjE3S5qiH3cYDXQypqdLfynuwUsgFj51VaAp0fwuzxgSvnhdExG6+lgs0FjiYvXFaNktm7Ua4ZozAK/OQ+k9hwTEulOxw4Ej6vU5eU+DxSnK7a35imjCClPDUhCXez66GDbmhgtM0SVHs+sIcKjGoOtC1zyeAGKX5wHC/d+CsxQv8SHFGcaIy1D2hlKV+uqJyqFpwdNsfq1ZtuFIxfsslPcgrKJGV6thf0mFOlMpJEiUV4kwURod2329iHCJK3CbNIsMu+Ygu0Zc0X2JABlvxE7wlp6/g4hdvsOBqoHl3fR9GYLZP+lwWq3GoiiBpzZrdHxri9WsNMCWsrW5TbKO7SvzV30LJirYXGMcNZSzSl6DHNbNjlSdR0okW7PFraKFnm7/EXiIDWlFZ61rcI9OlhLD8MujBeSJtysR9VqMeLHPp/ZuRxSjgkTeas0jgtjfp2ZeYUPUvPXx0W0HBtBBLkZ9vNgvc85MWTXHdnVgKTwYovDDfQCpace/u2hzeBxMEI+hL9QZSk3gOZw2YwAQjIlzihyY14qQ547J9uvDPo5Z1wLVAjWvshubSy/DbRhHIHHAtRaGYhXdLSVgheGlrYW1zPMIhpS+Uq7Do+DHfLO2rZ6jMEtQUWmiBhRwA2BjXqK+WZGzeorGKQWF8DKWyO+fGi2CipwZUR/oLXsfIb1ihldDsCUfh1UrjOUpu9XCFxrMDC8oJhb3skvJBuRwxtgYhKMqzz7wqDWzMa+C1tD8rziAlTuAAM5P/4YSl5sw6W3foJNBznYZvSlHvKZp9o1X+ezKkQSLZYnihZHxr0YdL+seUsNaMcaIt0T88Fw4LqWyqWRaSVFRQGXMz7hhmw2iK4ks7jtmbNqNA2zORzQZj/E7dtqTEKildAMNk2iX6BR4y7Jk75iZCbWIqf7u0ya0C4LfXG/FWUxk2HVoSuLv0P5YaqNgRshGg91yYYCO3JhSupHdPsOuqPKSlpn4ZPgyo7K8K4YPKvY0abf5LSH5387SAK0rJ7kAFwgfwPhI2Stm/qbnyrf35Wj+QWeu3iwCt5keQ0GEFE7zQrIoiOWU6gNbL2G2esmlNnt+bVSHF0H/dEBV1jxyvRrthGqSjcenYjQb8OV7jMlmKHhv6NGat66bwWi8afp1TouipMe6fg6+Jckl/720c6k2yOhaPRjJCuJKnrkROwfL7Rc4Wva1pbO86yjNjWtnnr+9YLiWqOS0dFZk/5ExA6y0rI16eP5X82+ONOxtXDZFVX6VROCAFPkIWKuEnvjgs+1S5tmBSsPCWi+sR52W4GCLe8f7wM1PfDCtDLf2GYDYnD69At1LzBDZwEEN63JCdYpkfeVdWm9f7hMDeRgXPN6js/qHR/9BQ13s3zlErzlLv27w/vk0A8/H4OOzURbM8LJXG6s4NbgUPC2PIDrsynKIXmrTSvDO64YJ/DAZiZDUhUlFgepfNvdt4oD38V1R2BFSXesOd6HgOCuZLNnVwsfy2MUKA0qOAlFwgBbiDpeZUYd9aWA1UoVcUidSlj2IRAVHTczxGt0MWqLr9YEq45XnuXtTJw/AXWNX0GDmX6p+loqLupwgvQ3LJ0nCcpTP8pLK2z7VHnP8FddgSKOwyACG5lPdNV88N5YGzhxSF8XUcXinUbHb3urHflmJEm8GtU8JH1YR3mYbjxO8eOzrSEWYmqjqy7v/quYdJMyAIpwTjMJWUd5g4V2fMFaKgNvVE/P9C9XBNDp8MUjp3mCw9uq60Yz4SMXpzs+VywjMV3/GtXmuuAInwSmC80J+NOz+YK7UQczmcsnxZX+7P5BLYLy4Lb08YKriI5RZNNMWWq/a5pVS+p+yJoVCSolEEzJuaKjV0MbbL8KlqXJ4/n0oWoDKMtGMfT5pgdBqGy5T3/sm69W1wGT9xFvwj5M9XIY0nJSHvsH81/qzoawr4DWTXvUiZ4/oB1mPQmxKBKFUpovSxsKk3I2huY2cQ5ODlTQwvDPdbPfuSTVGvhz3Be5VlVzDgyjvFNhBDMamcNfNXmOtgHxQre/2uan4ttN3QV+FuJ40ljK5SduFt2cBK3YEJaG92eMip7W7ldvjJcYBnCli5oycesrtIp+iSwZHsM3jtDXuY1sArUXnT0OWoe7ovF3sOGUpBExpnVJjGytaxK084f5q8/Xy/yXmNMv3SJ8Fu2FJZmjHBhfI3PyLjT56SyOQQxBddW+tCk4a2yGc6CfxQ33DUOiN6TXsSGV4o2chnnQd/y7885b+dbsK0MZxfIU3j7l8oe6bS9VHZ/3C9rncWfQjfAKgrECWNrUN1w9f+hgWi8nG2Cqn1AFA1HtGWqUNL7b5l5SPCg8zb9Kc6saEXWmcxZe2t9kqBX84E7jaLq+BvBbnB2lw==
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      238e0681a43043af63a99c5653427583d69f037cac0f0bb075f624123bae17f3: eJw1kD9PxDAMxb/KKTNDEydtwwZiRwKJBTE4tgM5uPaUBBiqfneSO7FYfu8nPf/Z1BqOQrWo28PrpvCcXiSXtC5Nqx+tbg7qMy3c1bNQltqdk1RkrNjcTS14ko45qL2xUnNa3h/+aUy51I7dzMTRhji4EY1r1c9GrDZRxxj1bILnWfsIbFozkAWKbPUk5NhMDvvcIrRedwEBE7T2EwCwgAsSCQYtjmGk0Ahb6xhFrB2wRY8jG/QeSLdooLGn/a75kuX88fHj/mnSd9arfX9riDJfHtL7fl85I12PlIjfX1Xtf0sWWrM=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: g2o6vju46ggpan5o65a6vnffvdaiwrv3cz5gg7skc7kohi2rf4xq}
      annotations: {component-operator.cs.sap.com/owner-id: d14fcb4f-5e4f-424b-b47e-b5501dc92130/default/app, component-operator.cs.sap.com/digest: e2b441d16d50208399e82b51fa0aed0af6a71099d51f2793af8b67f36374ba76}
      namespace: default
      uid: 92d33b25-d04b-4589-8b37-b098c4f888af
      creationTimestamp: '2027-01-05T17:11:09Z'
      resourceVersion: '31'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:11:09Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:first': {}, 'f:second': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: NTlqT2hCUjcxQTQ5
      first: NThkY2RmNGJmMDU2YTI1MDU2OTgyZTQxMmYxZmZmMTgyYjlkODE5ZjNkMjlkODBjNDNjZmQ0MTdlYzVkMjc1YQ==
      second: M2UzMmIxMTk3MzMzZGUzNWJlZmMzMDFlNWQzNmNiYjExZDQ0NWRhZWU0NDBhMmI5NjZkMmE5OTNjMTgwYzNjNg==
    type: Opaque
