# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-09 18:47:55.572688+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: a398a63c-ecd4-46b2-8ce0-5c149f1d0ee8
      creationTimestamp: '2027-01-09T18:47:09Z'
      generation: 2
      resourceVersion: '28'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:20Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/renamed.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:28Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: cfe70397-8b3c-40bf-809d-312ed89d01cf
      creationTimestamp: '2027-01-09T18:47:11Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:11Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 3f4f79a3-197f-459d-92ed-c34d79b7dd54
      creationTimestamp: '2027-01-09T18:47:31Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:31Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/renamed.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '29'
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
      uid: 6835e1f5-aca6-433d-9011-3d22f05722d6
      creationTimestamp: '2027-01-09T18:47:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:26Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-09T18:47:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '35'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799520446816-7fd81e7d51bc2f7d}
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
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-09T18:47:31Z', digest: 667416b41e5e9a954ed0ec86ea51eaf4cb14d8fe1ebd81797d70aacc203cbfb5, result: {values: 8e6289ee4abfe740, objects: e1094bdd4df5e5a0, hooks: 33ea8a78f520f455}, processingDigest: 9cabf293a891cc333425f612ebf0600460945c1a0bf7e855bf48da65a52f3ead, rulesVersion: 5}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 9d95190e204bf28694514277eead4865dfbd90d270075fe30fc1089367837449, phase: Ready, status: Current, lastAppliedAt: '2027-01-09T18:47:46.669406Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-09T18:47:47Z', message: All objects are ready (1)}]
      keyFingerprint: 6835e1f5-aca6-433d-9011-3d22f05722d6.880aaebc9535e62074eea6e7db529027
      cluster: local
      clusterID: 10eef989-a1d0-4c05-ba08-17ff657ca9fd
      lastObservedAt: '2027-01-09T18:47:47.603Z'
      existingObjects: {digest: 88872c393d33258c6a9c31174e6b1891, since: '2027-01-09T18:47:18.204805Z'}
      shortRevisions: {applied: 'generation:2'}
      release: {render: afc16cc07cf9d524, target: 3a9deac904b8f35ea0950870c17b9b5344578bb8ab388d0978e3d2de1cde9a1a}
      appliedGeneration: 1
      lastAppliedDigest: 7853becb4e57bdc0b24f0cf40eca2f3b6964886ee91d925e31e4920fe13e1f22
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-09T18:47:47Z'
      revisedAt: '2027-01-09T18:47:31Z'
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-6835e1f5-aca6-433d-9011-3d22f05722d6
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 6835e1f5-aca6-433d-9011-3d22f05722d6}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 3b6f5ea4-e3e7-418c-967c-d64630f0aa53
      creationTimestamp: '2027-01-09T18:47:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-09T18:47:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"6835e1f5-aca6-433d-9011-3d22f05722d6"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '15'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 2b41e143-e3cd-4245-ae53-bbd49fa923c2
      creationTimestamp: '2027-01-09T18:46:23Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:46:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 10eef989-a1d0-4c05-ba08-17ff657ca9fd
      creationTimestamp: '2027-01-09T18:46:23Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-09T18:46:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: ff807d77-90ca-4272-a2c2-e3fff23a56b7
      creationTimestamp: '2027-01-09T18:46:23Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-09T18:46:23Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 2b566aaf-54d7-4ffd-ab4c-a96d5d103522
      creationTimestamp: '2027-01-09T18:47:14Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:47:14Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: x1JxTyYW5XY/O6lQ3TZWuDTnI6eB+aHZz1lh1wRHhNc=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 7adccb29-2709-4a34-b28b-c61a18fce912
      creationTimestamp: '2027-01-09T18:47:18Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-09T18:47:47Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:3a9deac904b8f35ea0950870c17b9b5344578bb8ab388d0978e3d2de1cde9a1a': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '33'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI2ODM1ZTFmNS1hY2E2LTQzM2QtOTAxMS0zZDIyZjA1NzIyZDYiLCJjbHVzdGVyIjoiMTBlZWY5ODktYTFkMC00YzA1LWJhMDgtMTdmZjY1N2NhOWZkIiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA5VDE4OjQ3OjA5WiIsImZpbmdlcnByaW50IjoiNjgzNWUxZjUtYWNhNi00MzNkLTkwMTEtM2QyMmYwNTcyMmQ2Ljg4MGFhZWJjOTUzNWU2MjA3NGVlYTZlN2RiNTI5MDI3Iiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjIsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDlUMTg6NDc6MzFaIiwiZGlnZXN0IjoiNjY3NDE2YjQxZTVlOWE5NTRlZDBlYzg2ZWE1MWVhZjRjYjE0ZDhmZTFlYmQ4MTc5N2Q3MGFhY2MyMDNjYmZiNSIsInJ1bGVzVmVyc2lvbiI6NX0sImxvb2tzX3VwX3NlY3JldHMiOmZhbHNlfQ==
      values: eJzVnc2uLUlunV9FqLFhkRFkkNTMQ0888VDuQTB+bAFtyehuQQNB7+7FW7B9s1KQhs6qAurce87e+1QyGVzfih/mP/+y5h//+Odf/uav/vmX4LO2bh6r36DO/5Hx7b/95U/z7/d/+uP/+h/zv/zj//zlP/zVL7abHjmtjTZlu4nP60NnaERmayfWHKvRPs3W6Tx4i9vgFR2v3lqfkRy3vu487Phti3QIfie+97d/+8t/PetP5y/1819fU//96z3/Mv/6n/7hT7v+9t/+kYj4/7zilz/84dc/3fnHP5/6c2y6jfC/QC7EST9dyn/++x+frIKrHOde4jbXYb7csgVzs7TtdBq+s2fQkHa6My5uSzCld/I1pD7juP96NY44zHlDm0cT+/eu4v7dn/78l+dl/Pd/PH/+89m/Xg3e/m+8+89n/cPf73/j7f9+MOi30fBDI/twC5nT1qK13Gk6BbHPcXafS80NF97biHZ8Gadcw/20FuPnaGzliZBt3G5ePef3o/EKxzKbbHSP0MI9TT2uyYdmJw7lMZEEy4fP02iNTtuZzsh2hyKjcv0cDo3kYcfT2tQ2/90U//8fjtdYWdo9DuuN06TJ2u26nH1mYmSojOurydF2xhSey5dvz3WvalPti38OR5w+Yw7vvI1ij++Ho71KBx9pa628x3k4ZW/z3JHHUDymmpohXnIkFv6dMfwktQhax07q/Dkc56Do3DMohEg6fz8c/bfhoO5+pw9ZGDaZudrGFZFMsYyTc0xViIScdVeOdU0RBj/WGuMv7T7CMZPuROgaxhrG1PfDIb8NRx7NSVayOBfC5byTlOxqF2mosNSHEsZQNIwVQ/UM7tsYA+W0w/ZzONZZjNxBcb4SqfT9cOhvw3F0ncG4rjHIz4TMpxDGhBQo0E7jGVBih9Ju1FyEYN6FWPW+U4T2Q2eXOsnSSxCd3O374RivUpoyw+7oMe8QX7kt20SAdG4zdbx5AzJOntBBXRWCDPIYlnIQlXwoS07fl0TwMj93fz8c9hosDUXzzKGX1+ooonexxV4DxZMhp7clVOTMts9YW5ATMTuUqPeRCJ89wwE9mYaSI13Sfwfh8N+GI7oxuAt3PX305Bvu0oBfkNh9BwLYoS+okKRtGSWoE7Qte4BWkTT6EFre0OwgQ4pcjd8Bd8RLWehsxED07DYx6GczBGPQURXqoDLUTxSShL5En3ASe0E/EtCZKDe3/xwOk2wYb7oTYBfr+9zxojC4FY4FyugKbbwzs4O57PRFPAYqCbS1deQDwtLazDUbXAyiBkOTdzzGSsMLT5sm0WKuFd+PxovRMTRGu3AnRR5siyIaiujpp6OcTqgHKYzo7WN5XaOVb1tnW5hu/yEe/zccouGIpRqkCu/5HSTHKzuMoaTQj9nm1n7nwZAHNADMILoXJsbabmmAj22othLmSp7w34svSspDZxlmXci8D9m0vu/g+MXoAzAB+2lLUBc7BjzBlkpe1FSwVsTtuOOs1gtbKSYYSwHihpTC2OJHJb02W78DvzAiMNK+H44Xo3tOQPdmmI2tsG7XIA8oFMTHwKCjF40TMmWtey5+7RrWDsqpwOFteWBHh+M7kRaQpKb3dxCOF6OvMe+BOeu4s74wUDTxJxAo+GKdcrn4jD1RFVafG1lEGDAbunxRRMQehrahEPEAe3jui7h8PxwvRl+Mork61BGSMOaBgJLDt50dKew3wKa4cMjFWEgSplkGpi9k0F5rPLKDxyQpJabJ8/cw3cEvRncUCvUlvclMDwWyD3OUzYYSCjqFmQGrNq4JrrbyIpFO9rx+9uzCD+yQARFms32A9rl/B6X0xeirJmuQEz6bBurjhcrgqik4MLTI9RDjNXBrzZA7a82VQJSzqMnt5zE3WMHKqLmBIz7G96c7+MXo0lfC2KUyKuQUBaO24cMhmfDzQA8gKkKBH8tOyA2jkiJexDMnX31g2Nyw990V7vegvHx/uoNfjJ7DoBVLR79gTqVuuztlyjAISYasRJ2oGTNW2mA0FtU9Zas34PuDOybNqdK8QboR4e/7+xd2rBjqsYBfDpZYDYrAnotREWFTgF8tEsPJDph8TU7xO6GjWy4qi+X5ORoDlQf4TkD+2US+Lyztxej3qIjHXQAt1IfKcVhb0GZFpNOJDdGke+H9YfLuvhgKnVcbhvpAv2H0ATK5azeSku/vW5b2YvQTttKz2Z5GGufAfq1dExyQ1AJPKMyM2XGhsPcJ/RyObHIgBsZTPirpxRjRjTxqRzbA9fvheA0WwBQlymkbTUU7NATvUYN5v90hsXAog+PComworGW4Xr9Q5XOXkz10FkJdU0Sd8x7p8f1K2l6M3nhc1E+5Gd2sDOwwrcHRDOUTZg6ONkDdbLtBhVFiViNLP7lazvZkdLzD7uzr3p06fwe148XowMeTUApFPqCGNKDD0tMnpSFbYlWeQIVtBWwMYqSnJkA6j9OijfkYLKglI2UJUm00l99B7XgxOrApzU5gAHDCw8G0N+4JoXXAOgAC1fNO01WrLg250vYgyI1AhwzV5udw4A3NUHzUQse932f09mJ0GrF7+pyjNx+6+JK5TL3AKckYBI5gACZk5QSlL1oAMN4olfucp9A2fKtPEIytHb8uSH08HC9Gp345O3D8RljCz64IlBPr2scaMHCLUU/7lGnOMPZNVmyIiwBSz30uOlEtRM6aHgCODfn+PHp7MfqZEcPA46w14VPuDIh6rxGqIbS1b4GXm7ap+/WEppx2QfPdFGrznEfXS7AxYBd3Wr6/XztewsIYA0tw3QQTB8banCimBCB3uzqA507a+/LRek2CTr/KUBZioulPRAfOwu7K5bABUPm+sLx0hWz4QfabdIIFdc6FEgqHjjpywePM7QdshdEEsh4MmCV7LtQIpEo85n5QZWByNgQKKL9SPh+Nl6zAtbUewxtlVYqsBcmxe3eYVdzfnvvApE490B+9QcwTPhUvoLhzz0c05onYQNUr+Ef5+4XjpSr7wMgGVVbgtVKb3DRxj3VubRd+TgmVNCCxQK5xdwehX3OwFqzsfE6Tgt4BtQZ4i7zavg/oL1GBQ/eAAsjpIbXFBWChJAfUbh0IfhZ864WYTnX9MVK6wM2AP7aO5McuKCh1EnJmkzSZ9P0VlpemtE4Cx6oxkdsdOG730JCx4eNuQHwDN3nm4JoQ0VzjQHOLSPGpwLR41A1xkji1zkJ27vfdymvaJwCeXCtJu21IKG8iZSGFQ0EpibU2VGSuBY+yB1Rn1spU4EdXt/1aKf9fboBLjkNfeU/q8Xn+ehlZir4H8CJ6eTU4ebx8JXzZuTYhorjZjtRgl43c39Qcbjdqd4PUvlL6ORhig+H3VBYnKsfnZ0jfkz6n5oX3qZnR4+eMU5tEJQzCkptpXbj4hR93XUpck4Ug9wNQ9Xlot0c0UhkVBuAS63TUj89H4zXnAw/PtbHF4EZ67RTNGvlt7jGKP7kYBEXiYgxgCCFCYfAqBHBt4PznQqS0s8rh5aALPPl+NF4jJVAkO+rh4Y6yWXvCGSO+5tKnNcQI4JUXCTKozdYA3QOe3c/AS0Bm/SEpZ2iATiFNGC2un19aec/45IHbVCiGjGF762ojXeHLrOZ+Gs8AmLcNv3KQOr02YTtKK4xZ0N32nB7lgMlBCAnDiNf368Z742Re+BQMd5TQJaNPaMuy2/VKzySMGQVvtMmGMYIiyrGvXbzy1kv9YVNGxAmA/OncNhLu89F4gTkhHS482Mohl3gs9wtUiDVtwLBbk5oVC2P4kz63731OeOOROmPmY99kPyQDLHvWaNO+v9vnPd2zkROC1+Q0/jFDSm2oo37oXoqygYpyeI6Bdxesw6SSQGJPPw15sB4jZSMOXNILVcFA+/z+hfdsj9ce2RDZoC6XsiiN+z18aktYV7pkACq2hDmVtoVRMWg2cwC49HjaFOC9CtXiwyKo8uej8QJzoKVOmPh1EYDRuu2b0NED04WMcOm9AcNgaWvpoE73tCuB3HEeBfLP3FAIEWowYB+F9Pszo+0F5g6bqsjuNGDG4Qu5YBTSYPGrDhS1OLdOYGQHtit0p22lHDF7+bfH4QRpLWweu1Nh5/bnLexLYJWAXreveTxkOyQEouGNOnx941qRX7nu3hggGD814TXGvdYHeC1hU34OxjkdoWs9S6yPfr6I9heYE9IB5VB1zovMH0gFg3HTldcFhbBT6Nlz4htcx3yUGmoKTI2hlgJKf47GpFi37YwBkWr7856tv7fTEu89r6MucAA3THsdW4L/gqLgzRhHCeXdu9NYPHcDo4NGCKBKjZ6mrUNwIb17xm625uc3LvQXmPezWT0m0sKAmXy6w6500AcGhoE8GPYe/JC+Rm1gqOUj70BOiG0eepSNKb2ZqcL7B/X1/Wi86gZoe606wJMJLg8722tOS/3HtE/2DR5luNidtTyvcv3HihtwIxCE5/k/9kT9BLe0PZ3v58/w9BeYw73Xzsc9CVC+ye6Ii6pRh7qIkCPw7iBxMoB6ckdhtXHIqtbAkOz7ENhbpzzuidpo2X8PI+UN5oDsO5gFfFX7UNRW7bm//YCsQZ/jTMG9vtBS6QK/3ieEhprWZsIlj5XHVRsaZitsveCVz8NXf4E5/FfyFeqCogglRdU4a3b2AwrlBGC3lrvX2uOWA0GhNJpIpXZRYsQf0Ri0EcGImoK/6/ua8gJzsUpsl5U/cgEF4ojxGtJwbbJv3M01h7PZitYXKHQzfP3RmwZ6/zkaDbBhVhPrC4Tr3x8pLzBX1InZL7U2L7JcfY8x9o9a4vAsTusWf0E8cc976/jekHSvQ0/E/pgxrwMrCxYWKXMhwN+voi8wn9pQGoBLsdcEdA5uDXd29S554VjOnDZDoBajVqLJhrasXZPH5Y58rLSBuGibTa0zb7+DU8MvSSkJwH0fdNZGSLaM2lMOaFgGx2oGywb+Ap7Bdej22WSkaXT4dcRvPo9ntACqEpyeTyf9vEuRF5jLRDjM6hAT54Ujh4pGOxtm1uHJnLb3BjM3ViyIxaIBz+Z81L16bzx2b/Q7/BbSHmhUfH+gyAvMO+QjadQrGILZxmTZQC3c4a1xu3bISDGV35oMRYSG6u6iZgv19LEtkDaUSbYsMHu16Ph8NF5gDu6mO3fUBh6p04uXhmJ4RA/RJnYug9GR+TAqa0wMp7hrXgKQdVTV51GVc3YdE0WCLLzr85Ii714DtGq2f1vQ0mrAkaeW1ZxqPUVQCSVgOei0m7WzevMFqeZaDEbPFs+5HkgJmdTeZPwy/37deFVRjZr/vkdZc2fNnM9afTeABxALfuVOoOU8fZvUtkeYOFh2eFn8PH08u7YQ4ndT3CkJb/l8NF5grrrAGKAM3HoSXLbAYsCkQld3pNdEBt66LGFhGLYO0oLhI/OYEbk+ciMbR3b8n/VZ+8i+nxvvQ0woBjYachyEoUsmGJw2+ArMoBfK2rIBLdaAV98YL+DVNMdwOCni4xGNqFoiNTt2vP2qvt+OxnsryxywIXXaEcVCYcXgWCCwXN8mRAIj4njuuQFWkGCrA0rEPAy+5uR5TPZ4TZEAVZ0x+kjl89F4gblny2PCIbw3jHqtpLJQtsPTeUjtqd6eHOM6IndyCEFgeOzQ7vextpRVPyGt7KggND+/miLvLgO79p9E7VrzkKyTesE/8qH13ahm0VtviRp7Ztaxxg0uiR9HWhJU+lh3FKouON4w4BZo/vN141VEy5UMX86qVvN3yAcp09bqUGcDf6bVrHHwrHOgioKAIgMxgW/hRvoIhv8Ac6FQgwn8/rKjvsBcKWqpmWqi+0ptauu4YOqsG3Cuuw7hBFBcsk2jiy9wteDVpgx7sx5zPXvptbLAV9ny+23R9N0GTEa1ubrDQJ174woxJKpQ7LG3i1QHlxROIMg0RknAQFhXRsD7r9/MigaB3hQj62gLOp/fK6rvTV+ErN4VCFxmbaeHccONnz6ljnCBwVEvDjJBwdrX4fp7GGDN4XXlzOfBx6j+SKM6tSw69/MzX/reyrLh05rTmjVpMaY3h7wuDAvW0UtOqnIy5bqOLwYLOy7XjAjsXF/PIgp4x2CBUAfc7vdtir7AHPBwfmyJvGzaIKc23Czbataa3LhtIDQQ3tMZnNbw4+pkAwL3EtzHSDF4Gl5buw7u/v05Yn1pitWcp198WRFH4ckDb4DKogr6yZrDws8G3awzjXqOcyhQFKGSuE+b0o9RHZa05SOXfD83XmA+aou5FJjvNtcM6GhOsCi8ulmv0mC6qFbnc+MnAAlqd/COfazfJ4pSG/3a7WvFAML456PxAvPJtUKUYi341pkdldbxz90Jxr7VarQpDJ3+ODVN+24m6YZsGRgRz4NLA4V41ALtzJpj/T5vvGfMF7w8UVbvLtsXNKqBcTHhQKJ54D+QXNxqPwfeA/yJejJXVsPJWL4fvHG8g1JQY1odJj3frxvv1gKtwWpBYAeZhkJU3Xd1oD1lWruNoCaMOBC01bm6T1rzEWvXRjF9rC21Oj6OAXSAsnHP53PjX2lK4rjJ0mcdvNp8AKK1ewOcKaOdi5pxIbG9c3p2FNHmXrN9vGsZLp874Ib7mIYBBWlOn5/HjfHeyjJ2zg55AJDv2etcUqImHOlbqVqa2WkxMD7g0VFefNQKteWV1U6Hif05Giuj2gteZJLVPPPno/Hu/RUt9QxwZggcaDUXPZFH5q2ORHVuMX/MAnL2mCCyuDUXlJfWbSr8PMRVZ5tuSfMkWt/fYz7ePTguEUqDmF6MFjoxsy4dIFmNaRYqQA7ZC7ARUhuKa+fgqDOBeJfJs8uCgmuB7G0RPvTE548tjfeMucU5uPBJjXefKVNRN1wUvJAX1YMRK++14KjcvHckkjRgfO9n6XM/YBFXnIuYHGPu3x8p7xlzvhS7cd+4pnbrEIpUx1nI6a5lZanNCnxnTePs6TJXU92x1OuYxnnuuHfuQhrBSLHz/a0s41/ZynIvRojDhvscYlxNNLY4IH3Dko5mMGyoJ3yra09cnw20ebtvErX9ENiZOk828OxohHh8Phrv1rxAy1ntIqWO7OBaO2jy1LMNerUOROXgQxe3HM62FbzXCdmJIgIG0XhO9igMLspOxFhXOL8fjReYM7xpPc3AD+RDTSAfyYAMMHqZ2VG9I5rAk8DM4qc22h6J68XHKVLnEQ0Y/C4LAs2u9HuIxruhAElNajn8Ovh7wWHsUOtrAjeTqyWHU5n8XWcifVqftHVTcr91kvhRNzrx3AIhjrGB9N/XlBeYA6TaGRHKU7wVR6xTk1feXafTuAqMGseW3Joujz46TNk8pOB2Nvk5GonK4vidNfMBq/v5icB3e7x+ZKNEqLU62Ai7xgxJWfMgMkl7GL5TjfEE2FXzPICvvmrfDsaKzadnw1jq9KMtlG+xz/t5e3flrWOt0NhbkMEG2YSgSu7qNLpqWrQInKG9A3W1zYb7HraqCUP1zePn8YNgqmZw/dxalP780pK995jf1JZ1Igvug/IcWq1QHEUB/h3MWd2cdOP6vDo11YH7hF93OSf72I8dcEMmr+rUQWvikz5fRO0F5jZqhWT1uNCIEbitPTq8Ss+1wFlrgFHXXKSuCdrqDqlJOFqr9l/In5+jwfhVFwoNmaLzO9hHbC8wn1lPhIBowmUpVT+aK3VknE5DpVAoDrLDWAim1AQQ8mNx/vQF79J2f+RG3lmHZpN0b5Tkzxt6e4F5DEU1mOkdwpo/mrofKEqrjonnx9Z7Ria0Vr3ukSy1EtkEZDJgWVifrd6XtqhH1Fzrp170+Wi8wHyfMeZFzYPziNyGdyRM+aiNf7U7+sfDqXyCSW7vY4RWS6tdZ2Q3hpM9qmhzyaPV1HleO/Pze0XtBebwE7isTAJQwJT0eRvsqmrtLodXqx1PF+UE3DFUVWDm1gyprqNT2nw+qmsPPvVcBFleB50+P71hL95AApBYnenk6s5ys/YcoIbWs4dgvWQoysmQnXUgCQUEOfHjjF/kiTpr8HM0ICOtI7V8IrJwMZ+PxgvME3KidRTHMVyGKA8WhxvPWgy4iIneavS+7dauH9s7vSnoCsVyRTzB3PFd1AutdrV3yPer6AvMF4wqUBscpXh1rSrPO3rKMtqbUTwbJ1yJWjXBUyhJP6gusvfqeMlzNeXWwzR2R2Kdffr3e1u9U0NraQD8CSu+xxRaeS2H4/qq6390J14Zi7mvVh1664lvKAqNrA39zc7Z6pPPxPfcahz2+SLqbzDnW+dvyr4r3MqBC91+02PMUX3wV219QtWs7ix1djo23P4Yjf3c6lH7czQY1qWeT9Q6UOTQ53c5+RvMfXoCMmHVttSiosg4Wr2WF6OYAi0ZWmklOPVImUCJRD1F6V3zB5v8HI2BcKF6TtEE136/0Ze/H5aBITCiOgrUJLnI8YObuwVRgYhUN27bdcKxNkN2jJHW7sHrBhJKl538ORqBUVbmN/ARda7689F4Hxpf5cXqOW17pSI7EgRqJ2Djd2fBTW69HpCx9fKsR93ljwmyzhy9z/UQWIPXPwwxilzZz+dnzP0F5qzdUDd1B1miiNbTLg6cF+9rPMhVMFDAIevApezeNCdc+1xFZ0T3uZriSJjRq2ELXvD9vaL+flKGoh6smuMa8Kqi0r23KiQGY3+H49sKsEB16XUWoTrTSBooCyNotec2Jxg1wEmANtY69v11R3+BOd/LEdycGsCbQWAdF+KnmtFkNZ0lXHzVk6nm8/IKWHWOhXqbO+P5qEOb1iNrzz68DX0fN15gXq3Y62i0MkSgr5R+pJ6dAoG9VMuy8G6z1ykUQ5CsnoTQnIEk88fJ+/1zNDDg4Gwxru5t0OLPTwT6i746VY+eG1JPkToNhgWuzcXA5nVsZ/dhLbtyh5+bMCpj18GktbmO/KFoPkbK9Vq9JrkydtfvR+MF5h0jBYoK0K6Hvfar/SAYIY2u4C8OE5O428q7Na29YCdnneBq4Kth9FhpG+ljrcEDfAuJ/jyLvoJxFbpw5pwNhkx6NTWv5sMw8o3vjwW1FWufIbVVIQmOvnBVei26LX7uciKupw1XhzCDLn2/d2S8wLz6BFSnr8zI2T18d/fBteGcKEGmbnbqIUK89OYi7gkXv8rrzjoO+BgoDiC7IJRawL35/Wi8wLw6TjMuR3LOTnMfv8XnUg3dvB6bCnc+bM/OdrmfMVBi9o8m33Rj6WOup55SVQ9V4SMYc/L5shEvMK9moRgIZycSYd/66wFSxoiGygGzf0ViVueA6kKyqznHxFAYcPYMGnkIbD2TC7GCLDms/vl+brzAvNqs5JoaiyZeviPU56xO/3JY49eZHhs8A3amazXNWzTYR+2i5Ge7xINk2YqhVM6Pzvdz41/ZynJadcdUqWY9q8OS6cGXLrFHPT0bcAEPd2tPPgE2jnexay1s1EOKHnWjurLMEf0uJAhsz+ej8QLzejjZYOABoXAg9clRIC8NqdX6gdqxa3dfzXggNvU8NlDGhYqOejyC3YeFRWqN6kswkUXevn/AL15gLoF0vzVZBe4UjYi+OzCcqn0CfHs9N7dNUNke2ZAvWUdnsxbt6wGy9thjXgc1kjo8isv8HcwDxnsrS21pQ1731Wt+vLrf5akOeQokv8gOlThjTfMN2mJZqBse9YBcrh6Tj9ww2rbY6cezMb1//hRXvNsl1pMeuTb7HWLzsimFHyMvu1arq0VGtXm81Rw6MMStZ3RkR7VEfEZj1PPKlyp8znH9/kpbvFi0GgHCeMK1167pH48BncspnGzUaQOth9aHMtVDmOBAGowIrEz1rNlb/GHaIuoBIauOpXRkyafWpP8Ff/mnP/3dX86fKwKEj/7DH/7lfwOME8nD
      sealed-values: hU9tbt12yPPuuoZW53kMctuncuVWSx//rcreSzVJm9wVVKloRFvXtFNM4axjyenj2MQNs/XBvWGjCqouUd1jLjsyxLrlFsDuMBB6KYgvgiFiIkVdpiztkN9KClyIuRr0geurChq0m+iYo8+oX4O/GqtfXpT5HdgyGlAVQ+ewQoOMUldDiQEukC3C1eCjsHe2ETT3gGq1wxQvurDjE86qMHhcMRrozig+SbDx/7BXTNDjyjFnrkxvYhO0nbHYavnWFILD6RjYA7Gl0iG2IaumgC+6YZWCRqDaC+kFx0l1KYJ/ZLZwEYnWX+HCkO9PgFalBSGSCeIF5oyj08HlfuJxyS6bBJtrKzHhC7SzqWzGtHk1fxCqH+PejonSqu7OdqoGyYC3pwL4ECbiZ+iRn03QHHJqzBLj9iwzpF/A9TlO0HtziB7YCNAFL1Nw6KEHINwNwExl5AxmvAspPmiR+7OZozBcMZITjvn0eXrNE+BUzDrzIgtzJgs2hGPFFv7xjPCDLPRqJVdVNnosPNob85yxbtNslRmAPmjAE1rxutbc46lnuXyoEW0OJvB52IYhYFwRJyV+sIDgRbdXFfCz1kXQMotzj74QQzVVGlKqJz29/mf36B0Vkzc9itlpw2h0uARzqnr9nFRqjdfD0uOWkLaMZF4HpzZ6FzW0k+XtVy99QUdseq5m43VTEZaBcuQCO0uHp1NM5Z7bAOzoBs9r3Fop4V2VchvAo/99QNvMnk769HpIRocC5inT62KiBT2OEI/xY125bpttK3fiKieUdBssywvaLM+ufqpkOlZypzmqK5M501ZGNoUX4N3eyFf4es+w8Swl/TZMZXOogLb3Edqw5s4W0RTeI87wgPL3nPrEC+yk6DEbESKFhb52HohI7iizOb5oBrLph/cBPeRS8JqSRg/HZzxObS1HNwZRstNYLTyDm+6hBoyjxAI7ugdPkTvidlX3X+Yd6b8fOGb7dMzaiw51BWxvLEkx7cL+jThEpjbRTjAgbeIdLM5AJ363cj2FH5h9GeHdFkXmSlLDCb0haLGUj4HUaiUKIuOzeNIN43W3mLz1k0t/ylqnugNNu8b3MFFxZebpcgXbnNEVSxkA2ZpTX7ZbyymRVRa41ApWACgYDoiPBMAN6m3vGV2R81JOazkXbXtlSMAaX3X6J0Iuwt/WgAvGRC0yeQ/jVu9rhzVKQfAaqXBMohz+MQPpDmc008B7+A0bOIm7dWj0k0+fa8vumfqGqUdvqmaKR+RjDzwxARgngIVravWSSa7/BK5w2i4Uu8app4beFKCMKHocKRBByO5fLzPsgthm6jNz3AIXaYKZW1+cSL9QiSKcLbsjBtlh6gvI5fFeQE3I6+LspBQqyVvPht0Ix/SfjZltq850fAXqRgzAdxZf7ULzjO/Id3VarzXIo/GUcYNtjRwmVEiTj2mJcnUkdWkjAZrZjzqZKZaFy8R+ZtmOMPiaRIbmMfc88ICcs/9+PJC6h9Fo4F3mCBg7g6C66h+fqWoVGF8svc03DmcSiu/U88UNk8M31Gfj5gDHfVp5ciLGXlLarMTIVTDI1Odp8ih/t9Et1MLFtjjfhDZ2vb+FeEEciOLRCEWNtE/J6I/SkrvKK+GDuIXmWta5lA46V59/aEAxDhRmzdNNAPBGb/0MUf+vKI5LTx6c8hsh3g6oc5+r/W4srt+fd3Yirj3TRW4UoP/EmGhrrJw0IHT+82MctTuXrGpyy7DfSBcn1pXsLP+sZFT90Jo5sHPZzmAJ6VXeaQj0htqDBfqlQNC3OhqAGrr1jETJCeCd8N6Z4H9ULCl0Iy0lxz6poEmORF4hj/54LUmEdNLP+ibFg2qBPyAY9DNyGXpEi3Jrccj0QH2LMsnNgkHpP4WJnANx1o1+z4Ap/b2hVAyXfnxDYJjcEXil7gt/3mIiKa6PrQbOCZU5NpVKRChL3WuecnqtYGwmz9MHzfHQivnveUBCVTpYeBsgDMQUIlm01SDSo1fJitxkgsl7gVSeCwLguNL10k3HYMzUqCPqZ8BAUYIaTuT1/KSlPr4xSRvqMctmibpp1uxBv61eywIPMpd9b/Abtk9ESz98v4GTq+X7eyf3qAU0SPB94Pw+e9bQnjBu1vTixEVzeBgPC2gIyTsHnATNZ++6ryS+oPwyldoss8Mae2VnaQ65/SFnN/WniMiZMORHAv68PbD7oW8va+V5odhlKsAw7e057c6HjfAHNvo945C1rPxJ4ne7CfvF85Kgvl75ePFaYvloqRPWq86apOzxF+MtOxEQIVVkw+/2K159NtPt0yzOa29ZOWhXm3g0m9SZKT/mqThHkT1gIH0J7uwEz9dd3X3Q88f66vx1voWrk7v4ZOQ1k3yT5bwnybXNI5rAgmeViq6MymfCflvgY8PvqsZegx5SW9tnbFs8gOT+AYF5ZdtTnvN/0m+An0Y4+n/4HiCdiLoD4vVduHnRmCT6rvchtMuYJLtIYBEtSiY5LyVqjrwIxp6IyuwJbG+Pfe68LA4ag+LfP6vtRP/K48sWqMPGv5dT5MzbQRCRMzi5Ju94YBkUg9UQLhcinAqdCnP8ZRHvrA37ld+QrIn0dXAbzebWoRp/eSQTBBRx7ugPKkEP+4v8e+rpu7AsvtiyfbeOXIb7Tm5ug2arP1DD1h2za0cjPuBrd9mROOdzeY1DyWoPhNUP+0DuiVSKvVvDbfVfd3v0brvyU7CfcAogFeTiZXtuiS5PmHnrRgMppEV5gKoqLE9/2JusfPbvuaxD+syjydirqYKefh0Yy4Ghp6++Yf3Utq8OVn4Q9tNbFYKYf1OEZcBKBDJTFAFvfws0KF7u6CmxGQT5BLf3TZr8vu8qJygG7cWkkiVaE/6bnqRf03PnCTMXEhU3l+HcN4a2IDw+xmBxOkWsGjPZgzWWETSUB5jAI6+g/XuPcmsRHKAyyzjfAzXNtovDZJNhA8xvLDar3kCegOO2g6Wv8R8n+fSJcEUZlrh4WwaA0FQTcyGHTHxAFHQa4JYas1rFRrxQukYF4gOHRdh1sP8+aVoTkHV8qL9tJpr9wz0jQ1TVVy5gS3am0gKz1U4pcOzZrBALso3LwCnC+prSy4wzurRNpwztwI43IkpEzdjCJ5OBF9FHzaq2lOg7rUVA7q9UxrS9ODECyVBklsUz6xq+Daf5tSB6ZZWKqaPPfBkE2GpKXcpE2qguRwHhDkfwiV8DnBx5D+0GVNQRR8eeyL+jT+3VSP1su5AZhgweiC+Ps4LJVmYbDTj7sbk/XV/cWpACy20fCh9qp/FTZdciNVO4WVAFRYnY/Far8gxK9WF45DG3wo6a3M94Pg8Y1Z17Rn8+TjnQaObvl++owAPqqCg0LyIquRBHJiBsNyMB08WqOM+TqJASEZO1waxqqVNoopGZWgp5IAenm3T+XCmEaZJT7BMIT2rJ4s7vy+o7W2xCsCVEdep0CCtVU5euMOOwfPOa40UrMqxJA5KDNOkmiEEHUEl9J+d6qPWwNhLo7ko/rGZehrSAQZN7QONhHBCPyw0h1R1x4Hmpl7Pgkz2vjrPJbNHdYm+49/D6QXegy8s6Xxm+woqMpgj3ht+aQd34FB1JcgaQDRumpN5f2M5NzIztzkvhyUJWr0qyr8vi9E7ibWqd1OuFflvPTozaoJKwIMgaujSkARtGfQigXfFFk/5hyiYKeLfjSazTsmMZFMzvwPsXxcD5f/usGr3JnKULq+CWRSANK3oUvOeAr6K4sj4IZBquOBDhdjcz/SKWB/3N35SVD2DgyUcDVb3D4vIcnQrmUZliRWojRCdoPx4Slsnsf9Xqtq4Z1undjPFtcMdJkvES0/oFqJXIarJ5jAAv0ahVSoa4OtLOka8+psJoTCaAy5OOoTYr+1PaiQrZk4nWbdjEKXtaLq1D59mdTzX1OFTWo2g7VY3Y560w1mmk7I6iaZXbMPZeqA5GjTmsoT+adnNAsdJvViOIUXYyqzvE7OPnVsssNT6PVDAQbJNCsNWPblx79QEjRpLdV3S1hp/30tAj4WS6EBuflhAF9cbtWwZtOvu8fP22Z67kogqO7C062EXOP3CgrwMoMlisQP3RLcBYcZ6DSQiwPyljGj5LDppRxvHIPGuT8OYye09hv+zkYYuGuK5tcvACevZWoGkSWVXJctwe617+5rasytztGL7QpErXOEHwIq2qRD9s5vLEXQBU2H5kP0QDfDqUfdBCJDmmIkoEf2X0ycn8/G95aoDCGGrv6G/RRs9O4CFOqKfDsR15Qk8eiHSBxTLjbxWoujaHBKlnpvMcj5tY4SMDXG89qP8X+1TY020JBhQ8fGBcRDxDgRo0bGC337M6vjgoaAjRJXIkYgyPoUXUZYwB1X9Ba6gLMDlMiw3TCLVTaRJrb/zxt/DGklpHcay4n/6jArJ7v2nYtFxRcLQpgCgI/jyd94RSVKtBPmfLL7YqX7SwGVdPAYBTvnTouZagKoeL7VV/t2DPWl/+V8edgEEec8JpCJAeWqvYxD9GzuMvJGHK24yhBRm9r15aEGd6FmfPZabh7imWTv//d5k2I1GTga0WM3ivIBJMLBmJIr7B9pQ5rvRIYN2/Tc6FhyzvlzikKb5/DXoCK79wdfohsH6xP4O6Ib58BJOnKxeZZPo8KNAe2BFGvTAldmNBwWUJ3UZIPlNYzGxL3+vqdPomSddkC6LbkqdZuDrPUKYmtYpEoiqtPVM+i2OzQerA9jLx6DH00pxUkr0MlBpPiVOWKBZyNX2+MbI4BNHulsNrmOQ+Zk3j5duKcn5LTudRX4vEMsGipi39vWYN4sBPAp+a7QaNj2i4OxN+Hb70InuLaCuMRUxfHQYc1EqlddxoTIEEmNgIYnDMBEtP+8o3xPbZSVUy/ag6qCU0/hD3czLsz0yC5b6JhtcfJoY1v2I5ubsSr+9Aw55D/wQmsjPhhQ8ohHvkYTVjHGNxa00uazHViWh2MVuQSL2FAxiuigvNEwLOfzicB31ahmXA+j6/SG+yuUHe6VxA2w6bnfbQWyoL2Wd8cQfmGpJ2O+bZOi7hQR78be3W5MMOKGm9U6MDhkHQgHFr1J88QfAAnlheY1XRizYrfsB/JR6/NX7cIdG+cblxjXKv56cpAw6RAc6ZDSCnCfznQ+eF+BQHNtPRajcHMVcjHvM2mNsLNbEcXaGTe+1efZzI8TSo6BbUXHjX0nbhJkhHGhudmWZLD8rlWgecMPb5ezDNuEMr2OUMBuzQj5G2wiQUM5wF7fsne3VyndgGyyDk2RKhBbkXcKigkvAELeRxRbyR40XII4vs2sM8lp3ustkkGkanGSHzKdZTG0DTs110F6oRaw3h97B55B2NlZlwfp9N4wfwa8UG/yHCDGTgQymbyBiytdcCRi5Zs5hrtksJgYefVVr0GVlcHlpzGPHTp5JnBYA3vzNXt15LgHfpKMYN8nombFiaa0knXNRmunKb6Jf8Dqbja7j5i/fvm2e6eAOBla6b73bRG9gja7Mqd7WbnLApwUTTIXRy6JFfJd7ilcQAIuY1dLUbDqW68Od5/bW7kyq3UPOCf/MkEF5Z/fHxWuGw9JREHbL1pIHVTpu9V2bXkdadpDk1shjVrY+lCNOtFf1sqdlA2tsCENWKrs1jY5Pkm/zKNLuDrwtq9S2mNFLyq6HBmYjDgvWJOx79G5jIG9qHZhGAr6BtMlImsFHf2cADtWDeaScrHoFS5GeVnJ2KaUFfiZxfNNDFKBWr0iK2a0Oi75+BtC27l6xLzZM2qWIOi/DlY97Qt0+CdaLwDUETT0LsxQqLpOmcWs6rvzH8Kij71VrgVUJ2G+Q8XcWELbMhGQc1K3fWAXOxoG3Bck6HmJctg3Aif8b4v5adA4Ls376x0hw2t+vk3MUtIzYPPoLdkzMwvI/AR9jl93oO4FvaMMFiFVdc0HrN7hNti3vVhJVRnvS88Lp6S05M/ug/dDItr47fChMx8mla4pDLDp+ST7sEoeZCDR+F1uM9fZa0G7YH6qfQxTpurY38ZIZ/eoSyn+33+Ls5cXMPrHUiRuPVPj/2h63XtoqFMW7z8r7nCchgZhAUyZ7TWGy2sniSJ9kC7LVH3ecOB1NUp3x3HLnVBPGmY8JVN2CbGsH7cutD5SqYRoVzXGGwc4FBAYsHCNr2E6CWyF6a2kMxKyhfG+g/r5YoUG7mul2xHSv4tzG1bYD6mTz+nQYOU/vZhyYjM6SiglJkEp+OKYdWUE60l3xMQiVuLS9+AhL9EfKkjWgL5tVr8S9OAVCRfZR+hawVuTx/3JPT6oVSFbfPN3OM0FUUGnfb943TZqt3VXL5Pmg6G8/2BHvpONBaAKzZ1LuDmZJR0zZuCrdxdeCS/N6gZtRmQpIYHMkm1F7SX2VkAXKdOK3RQXMRq52fOFs0dJsGCREOxRUalDOTc0rErmzzSo2NqFuoUdZRKc8vExXwY0CaGnRew10nvHG+snfaYnyiL0bKa+xDCDiFQ69+/+c8yTQ4zBtX+Zx8wGRSUZJrdZKgEsDAGodV++IJXxzUchje4Qxhcrczlwb9TZ9AE/8s0zfoJk1axuRUG18DGfIp0dXsrKTnNnZj8HldRmr6ZZTRa+sDhYB+W7wbh0KIzM1oESrrcFOvjYPX7o7y9KcrKVqy/WWM2pleFl2Uc41aHVffuPkJVSO0rkxFR5vzkmgjBwRMdR0CtXtF5Kwys/Rfa10/7aqvdFigpBSn8r6O695fA14/AiEbWmrjuX/Y4k5ZYbYl1wN1yj4UFGRsQ2NukLjRz/XANkz5fyD5hYNuJ1/cT0kBH0Pp7wDXhjK6HG7sRF3LzWLQd/L4bDCWQFNQca+AnlwLO5JUNcuHYc2ifHfwfqfNxLLkEmj0w0aPZJRMBU7hIB5Pe0UeZo/02SQLV7fMRcrxxyGQloGyFUWD/FF6slps6Rj9nJ7r9ha/qEN8thcvE6wvDy+4q0XZCQCraHzoKqszn1HKJsba/HxDK/9pOmzxDLabv7iF5GHAj177IkMoWipDkibWymxoNWHId3KJ5Xokmo+Z2gPUpebdPijBnpnrO3lViPejlfZIxkqfaFnxzwU3wish1Gb45kWMCTX9Q8TqZRN1MI1kcNtWz3e/yGHH5aK2xiykvps59W/9XNQKooyDodzn9y5vOIQmFJlfrEGzPk4JewNRi/YXKoZ7DD4cyfWbCu8z3+cEdUTkAl0QsPacgEuPaLhVsmUUy+egvGi6A2sCiTkXLd3+GqfeDpK5dTZVumaQn0sleox/L/QzK/e/jeBi7EkPfcuC0BUJkxVsWJ/OtvR1XXDjDgT+uw24j+H04uok69XNz5Zj60jwuAxnOvNpxcoje8i96n7/Zhx05pZn70nNtXUBwHa8nEw72g66fyIAFYvyT5VEdS4NNVRktKQiyYCOu/jhkXn26rECMH7/cE+9E5FWnuNKjY/qukxKdlHi90lyjQZYloDvwGgl9UN7HcufrGCzDVfxO4PeCU/fVfE/Ks1mQB/7Pskp0K0ehG6nMP77gRyA0xdaLHXmsqsMFz6GnLGOgebQ+srED4yqdX8AipN7cEYbJ8kVYPANRCyfXQpLtCEyTwveJAjkw1TUPxBtEADeCU8yY6EDrl/9qZGlAxXk07Xty2s0r5VhRdpYsUcTvArkYvBBixHQI0GP3VjKnf/WG9I8+SCrgY2w88kcvFXdPmupWaWgYEM7ZCpRWVxtc97+C5wK1aZiqWxlbdC4BFZrr6je0wNnJ607tW3St0kwOALfXJ0d8qCNjtuwwwfowFaQyAt4V5BnUmfITVMoZbqdBbma6xlOs27zNf23otNcpoiti0bD/WSyacZYB+5gddE2mRubMSqxR5XZzJh8RVuWUSU3O0Q/IeN4fALN4ekiFj6R9VaHliMwiTXdGW6MbSGn5lIK8+HDlgsIZIwRWH3FysJ3ync3aywyVd/32mY+A4PKrCGmvYKxvJa2zcotdpIveeekeVc3tlh5AefvlkH6owlHlsNWUzzqGkPGl4lq5LMW0UquaC92s6NTQezg4KdHYi5sVLRsJXVd06+ayq8RdJRgXHhPzpDGwJSWKL1LyFYM4CdVOH8ujihI5dwhPDUwm3tau6Gyxd4cqh7uDBcbt2DqvFhOsJ/h8g45whHMsuB0qPwNvBjKPxz7rLyNLmlbK5MY22GpMqdG9OhLqxRWDpGu8rNcq4sQnyoPBog35qHyQ6Lpzw/wtTU1lWQewWNSywdUUOUr6r5oVK7SSOZK1LfAXN7WncH7H0p+ipesfLZXIec+jj6N2lYbOYENYr5PpZw1xDaiot7JUTlUhUUZHFU/dqG2FsiM9wOkZHq6REvFv3mVo8L39ImUEAmeB/9DB32eJvIDWdTERJcl6yfcYuTsPSYLn0W8nbppcvpjtjsSY8VMmFKmmeU00P+ANysJRcHeFyOMEJej/fFMsSVFbilERqgG9cD6pI3AF58f+jeSlMLmYjwQaTmoO9ayXvZfh/vxVgkASDZ5lQfG6+Fkm0Ck69HPXetXS41xH8DmPx3YgVRBGtgdTHXxJYemjAVIbBtkwtuPe1yAqbmOGu5VlVbzMBuuhID8ZjIJA0O4r7O5FMPDMerd27P8K07/1EuN1fW0FBVVQzNuAMfCtYioZ3qsENZKXeeAj003YG8Vbr4R+VqKGNoGF28/vVJPk5eNt+4e823VCPsehRshsdDII2Pwbu0+dzokDU8yx05/SP6f606u4PtUvJprn1gm43RUPpHMO8/47aAV+aOkPReJygpXcesTyl20RM2XqANAAf382TV+/kycUo0/uOe+oI3iVBzwkThOyiND2PonTOUqr5aQiKkAinMZmLRpzN2b/n36c3hOuiffBQrEURaYDKvhSr78Aw1K9u1vsG3FwF9rv1Zhjvc51+T8JXSU4JR8MUPdSJ6/9OaPiTZQ6ObaFYmoVVuiJsy34qzukxFl4mAm08Kwky7fqdlUtV8H7KppPR8cqRatcVZvHnk3eUtGN3dp9WMzVMxLT3gNfKnm6aY95YGRZ4anxMfqi+6HwTYbGcq+yTWbVg4ij5r62Lzmh1F2owBuRTUEynFM3LvX3SwzBhhDUrceyQVR9jQ+Yx/NoxoBKiuVy1BaPDMbBGrBA7q2aFIn1GsIfj/ieOTfGMyN6yMPX2y0XFhXr2JoIhtN+/hjR6uXxTHFGOZrnAqCWbkqSOiE624iarTGwYkXp33h11OzCA4fPNB2udDEcFZJeqOxKS+4Ps27ZVYEgoHdNYLeid2UAwOB9xBR4YXkXr04c266UqP8essasQZV2A85LwhpWdbMP3tSi2L4A2OpNmzvBL+YBz8af0zg6+9t/ojC0ZFhQ8uTjDzvHG97puZVkKijVH7wzoxwjiNZL9b/6bvkniOm6JRRpNxaXDeTS+0Kfw7j5TSxu7xs1zWGnb/H5aBLuj9h1k3SHUGWKpN8LbRrMiIKCg3Gmvoue02/R1h1uRnJg8gBo8H0cYWWQXFUDLmNOpkfQmsVkOK6CKds2qjNp3MaerqXlLVhAnV9jOB8yWny5ztut9A96M8XBXz6ZJ1PnWVNnyudhiz5yoX1UQZIAITHQzmtf7Ho5na78TZ4kI5r1ejhf8BSWaRdAgFxFHHte9dVc5+0B1ksQc5ZD50R6R8JutTnfIE/MQc/b/Qa6f0HZZjgx8MaBscgN64uRAVqBqwEm38KqyGmH9AqF/7HVQ7DgGIZ+dPMHLeuiNMmwXZ2jxpyaUDfFIyVLqkyHyZTPncDgWSkF2iQKG3mS7J+zovQppDTFPhfnAycZ9nwV9mbd1IRxuEF+ApTqysJC8MmmWDQIefRDmtvpoNAPUhdbyTRQZ4QvSKACDYP902YdTc8sEsspUBAY7RXw+QbZ9iQ3w==
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      3a9deac904b8f35ea0950870c17b9b5344578bb8ab388d0978e3d2de1cde9a1a: eJxFkM1OwzAQhF8F+Ywg/onjcKzKkROCS1VVG++6uLRJZRs4RHl3bLeFi2XPWLM738ym4UA2RfZ0t5kZnP07heinMb/ZN2f3d+zTj1her2QDpaKcKAFCgqzObIQTFRsHtmQvpuDH/frmOh9iKjaBNkYI1LbVgoxTinPjJGqD6JTAVorGoVYEIDqUzujG8IY7FC30oFSZG8lOl12AHCelmt521FjZqM4i5UDeA5Lpehy0sLyxSmrHFVrTm0HhIHTntNStKWk/U6hZz4fV6u1FriFIy5Zlmy0bsAIp99IvnsFeSpKDr2O6LpNx7JynY/08XwE9ZhCVZSH0cOtfo6ryV+Jfum6y2WaAm2052RliLHJNLsIHxJ2bAvn9uLuMLpaDY6TlF8qmiZM=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: js6g2ef5vawctuvcxfiz3ayidhhr6hfo5rdoiolstthm7omkbwma}
      annotations: {component-operator.cs.sap.com/owner-id: 10eef989-a1d0-4c05-ba08-17ff657ca9fd/default/app, component-operator.cs.sap.com/digest: 9d95190e204bf28694514277eead4865dfbd90d270075fe30fc1089367837449}
      namespace: default
      uid: 2081bfb2-fbaf-488e-821a-1d65a773b5a2
      creationTimestamp: '2027-01-09T18:47:18Z'
      resourceVersion: '32'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-09T18:47:47Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:first': {}, 'f:second': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: RWpCQlVNM0RhcjNj
      first: ZWE2ODgyMmQ2YzU2MmU4ZjQ0MTE4ZjNkNjhkZGY0MmQ1MzIwZmQ2NGVhYTI3ZDNmODYwODEwMWZkMjVhOWE0NA==
      second: YWVmMWU0NDA5YzdlMGMzMDQ3Y2RlMTE4MTlhZGU4NzlkYjYyYzEwYzQzNmYxNGRjODk4YjRkYjI2N2Y2MzY1OA==
    type: Opaque
