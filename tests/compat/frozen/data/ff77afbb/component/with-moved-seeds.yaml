# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:15.529659+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 1aa4fcdd-3249-4f05-b09e-3af9a78f4456
      creationTimestamp: '2027-01-05T17:10:08Z'
      generation: 2
      resourceVersion: '27'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/renamed.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: d7b1ed60-077c-4a7b-b8f1-d2512d3cdb1e
      creationTimestamp: '2027-01-05T17:10:08Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 4ee274cf-9af2-429a-9572-a0da04213ba0
      creationTimestamp: '2027-01-05T17:10:10Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/renamed.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 055dd60b-2bd9-43d9-8957-76c0e275e518
      creationTimestamp: '2027-01-05T17:10:08Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:13Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '34'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169010927-c3799db622211aef}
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
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:10:10Z', digest: 667416b41e5e9a954ed0ec86ea51eaf4cb14d8fe1ebd81797d70aacc203cbfb5, result: {values: 8e6289ee4abfe740, objects: 6fd9762f4cab84f7, hooks: 33ea8a78f520f455}, processingDigest: 9cabf293a891cc333425f612ebf0600460945c1a0bf7e855bf48da65a52f3ead, rulesVersion: 4}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 00ba48ad24766456550a0496b7d1509f965bc87c8faec4f0b345d870137aaaaf, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:13.672937Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:10:13Z', message: All objects are ready (1)}]
      keyFingerprint: 055dd60b-2bd9-43d9-8957-76c0e275e518.a4941b8e4961ed05eb16833a0fd69794
      cluster: local
      clusterID: ec8dc775-4cfe-4723-946b-65f251158e1f
      lastObservedAt: '2027-01-05T17:10:13.717Z'
      existingObjects: {digest: bb0b3f2a406b6201415fb6e2d3c515b0, since: '2027-01-05T17:10:10.745496Z'}
      shortRevisions: {applied: 'generation:2'}
      release: {render: f7854478fdc2df54, target: fd4ddaee2b11a274077c2000b1ab86d1e9e27413296e5e53554c57ca39cffe37}
      appliedGeneration: 1
      lastAppliedDigest: 7853becb4e57bdc0b24f0cf40eca2f3b6964886ee91d925e31e4920fe13e1f22
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:10:13Z'
      revisedAt: '2027-01-05T17:10:10Z'
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-055dd60b-2bd9-43d9-8957-76c0e275e518
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 055dd60b-2bd9-43d9-8957-76c0e275e518}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: cd9b828f-dc24-4f4e-8f35-e5de7e15d31b
      creationTimestamp: '2027-01-05T17:10:08Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:08Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"055dd60b-2bd9-43d9-8957-76c0e275e518"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 2409d8c0-376a-4272-bca7-932aea561563
      creationTimestamp: '2027-01-05T17:10:00Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: ec8dc775-4cfe-4723-946b-65f251158e1f
      creationTimestamp: '2027-01-05T17:10:00Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: d1d25450-fd5e-44d1-b484-12361f322f66
      creationTimestamp: '2027-01-05T17:10:00Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:00Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 841963c0-67c3-4670-a4ab-d34f007d80f4
      creationTimestamp: '2027-01-05T17:10:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:10Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: LpNT+XQ+wD3EwTXEtlcl5nwpiWhltLV5Azyg+UKn0Lg=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: bc636726-bbb5-4c04-b4b1-0ed58119ca5a
      creationTimestamp: '2027-01-05T17:10:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:13Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:fd4ddaee2b11a274077c2000b1ab86d1e9e27413296e5e53554c57ca39cffe37': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '32'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIwNTVkZDYwYi0yYmQ5LTQzZDktODk1Ny03NmMwZTI3NWU1MTgiLCJjbHVzdGVyIjoiZWM4ZGM3NzUtNGNmZS00NzIzLTk0NmItNjVmMjUxMTU4ZTFmIiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjEwOjA4WiIsImZpbmdlcnByaW50IjoiMDU1ZGQ2MGItMmJkOS00M2Q5LTg5NTctNzZjMGUyNzVlNTE4LmE0OTQxYjhlNDk2MWVkMDVlYjE2ODMzYTBmZDY5Nzk0Iiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjIsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDVUMTc6MTA6MTBaIiwiZGlnZXN0IjoiNjY3NDE2YjQxZTVlOWE5NTRlZDBlYzg2ZWE1MWVhZjRjYjE0ZDhmZTFlYmQ4MTc5N2Q3MGFhY2MyMDNjYmZiNSIsInJ1bGVzVmVyc2lvbiI6NH0sImZvbGxvd3NfcG9zaXRpb25zIjpmYWxzZSwibG9va3NfdXBfc2VjcmV0cyI6ZmFsc2V9
      values: eJzNncGuZTtunl/FuOMgpkiKIjPLMJNMMnR6IFESYqDdDrrb8MDwu+fncRLU6mXEQCZejb5VdersvetQEsnvl0itf/ot5+9//6ff/tNf/dNv0U7uvpul3CBp/7Hhr//mtz/OP+z//Pv/+T/mf/2Hv/vtP/zVbzm82b03ZQwRtmmSRikHf+2Ht3tbMa4QiWU7t2ew0tphPomN6zNWi1u/y5XrFvccPzJS8Xd/8ze//beTfzx/ru/Xf3vVr3+955/nX//j3/9x11f//R+IqP2fV/z2u9/9y5/u/P2fTv05Nl0m2odcqS36xZT/8oefT7Z2rfu24WlMkjLn1klyVrsrAz8p79msR4MNQm7Hr9pc3mGJ9J+f/rj3+p1G3ilH8FbvR+XfsuL+7R//9Od/zQy87//xtj+d/Ps//H+aTy/7deWkE2OFXV8nlYasq646u25ROsv2SRHHJ0TnpePMbstW7ODzq/2h0yX24JFD1c8X7X8NQI9hl3quE5jaPkhj2j1r5YLJlIkZvTqW683W44bj08ytuY/bN/06ADzCbSj+1eRmI744AC8PkAlHTvgt/mtyGxx1tTGYT1PnPVru03VOm/ew0Vxrbe8mejg23/7rAKyYS+a93IfOlPziAPBfDsCN4TruuuXnnEfbwTRSBPPqR3QvwoJAQNSzyaiP0T2HTOE5Z9r6dQA2VggvwaoxQjTbXxwA+csBgGGzO62DIH1TEbfJ9ubNdnfoydOCOwLFihZdF1YL37WmumAh6JSHC2AMZWB52DqcZF8cAH2tgAGfXyY+Gy+/jGTUYsZ07Wru+yIZLu5Crden7CG2EewZA8I95REDpi/irmLR+9jkXxyA/pcDQIo00K/o5Xn73H0ixiWFx0WgQ0Kci8M6wgSv2zWD8PLRNl47MBzxiAEucCShta5dW+uLA2CvLIC1evjCIOQD2oKVS/BhhHznQCRwXjb3OtolgnrsFnvFoWYB/7CHC3jfk8/S01zNrH1xAMZfDsChO68EwSxZOdhpIFRKb8V1rmzbdyK0Ibd7YlEM5P+em2T27Gc8OKjRPKRYKGZ3bPukC/grCOZhdcz42k14kbZQze6sATQcmFQsiibBhTdmc+SaHZwnOhKZ8TEAF3ny4hWuSdLjkwMQrxgAjPd+VzubZbHArY90MXABg4QQFXKv6TD/jB3w/MUOGJwrBCt9PYKgCRgyERpvxZT1RRB6cRA0j+cZwRNzisXrV/IgGyhkQfNRvryx2pEWLBowD3NO4AHD5wESKH+1f4+NJHjqnwIJEn3R/hcJA28V+R6arLNq5wmP970RAWXseUF0a+GtAyqBscC9teU+/cyj12w9PMBzpi7ChwAEpH/RA94rIKAD2m17prszw1LGVzCDOHglDDqRyxQaQXbHsqDj+4ANrMlYyx4rAO+BgIam8jNOfpGD2ouEWZDyYSQCIZI3k/vCOkYwuMB66DrdDZyYhCy4e8L4wVYsOLldRLvHANxpvIXEkR3Z5YtisP0rJLwxpwf6bs62rUH1gwmbOezINns/B8y7DViQqyuCAUEYYP0vNgSORwzEwhgQUvAhMrjDF6VAe5Gwg4JDmzTkgrZzthsMItgJY/OkMOId5rvNCJHsELwDQCS8IfnwvvkYAGipXHkHdTpDvwiC7UXC15EBQhmIn8RKehHaLfte9R46sszGoHSkvJ4cR/UGRAJNomW0HzHAVwpiJj4Jb/5mFniR8JDa9eo/7m3UJiHBXWkT2U54GOcMoQlMaAdr4fCBlaTzxrbVuzzSIHn0DXpyoo6/+yQGvEhYBFEQPzbwBi/zqQsELCYAvi796hmpQhgKR24boGTifcA70/Dnru3XAUiGko45dPAdrX9RCrQXCVOYnXb3D+Yqppjdm8ALxubRFpRAR07j1cfBtF+8piFrNKiCDtEnjwFA/rs81ozWN/X85AC8SFi2DUggpK41D3sbN6+MgUzeIRFP5bpi/56Ibx3RrSMoQCKO1Q9ksT/2RGUglniDmkQU9OAPDsALAzInLOFzbzs3dys5eFkLgYEygMPrERfBb4cpMNnhMgCgFoyMok8xvIzvOVCIhxFM7Is7gvwiYQR1fH9C9yJvHygig8vLDtmYaQghu4aENlR5bYu+IJSu3TYv4h/wkX8dgO6DKCXWBUdu/mIM5BcJe2+AYSQ/hlsfMA6fDK000KcDkfuIPEF1SGC6kCqZwIKCb5h4/Jzf/N8BgFvkIoAyImeh4hcH4OUCLoP72YJ4TiN8EhbEIXg7jIX2ER+IjfCJy9IOB43JkSDgjXCf8z5iIJQE50IQHJkAiE+6wIuEL4APsR6eDgUENTDDBkhn3HtAgh0ZkpQFYQJRsveFiGEbaQCpIKRt9l8HAGxQCSOwdPra+ckV8N4T5lmCOBeXCNC4esnSbzNkvYHJV5dGdQpkuYST17lrY720A1+Phxo+8COER6BgNOv5RTXM7z1hackNLiD4oaEHWI/GuVgWyAbEtEC82bRBEwF9EoGBwcbaHCsDYPRYASFnNE6DfBKL9kUpwC8SXq13pDpvRT6dBJ7ex75gX2/KG/Yqw+UDi2HaQeyDSuJLbmAn6fSIAQ2Rb98LqEY0BEN8cQBeJJwJ7EPuzti84xA8GFRIfSImroA2VLyRwPd1GBQyplu5DAObOJs9tFCNXhuOFdNrtD4ZA14krKdLmaerg3QFMmeJ6Mzr+44LvRMkEIzmLHBxTd00AQuHkQtz2mM/ZDW/PrGMVJaQfJED3kmAlkyEM63DvxYQQHDwnHXuUzt7rV2YDGFzMhcUgOBTcrSyv23r8cCANjfAAdgsCXaaX9wQe+WADeEPjwfmAoINMzrBNuvCy5HOIAvEHHgMj8Dw4HuhlR/mOHd65s71q/1JoGMwhByutaQftP+VAnRsarkWAnt6xyIH6+SoCpB1/URYbQXMHPAIZkgBEPJPwQg0Ej5UHqUBIwQvS+QPTWSJL67/VwbgPFCB0RPRHd4rCZXDzaHjEPwRAAfBJLm9FodWiZPhq8laCBQImr/aj6CJVTLG4HlM7IsZ4J0ASDqWddVrIbJBC7A7t+48tszFuRcQcCI9XgqK04JoISesdY/PtR5CsMlmCGZ4PjARYvGD9r/i/8pzBnweuk7qkNMR6Yae6UhlJ6tU5EykQXiA9iW5N+huHCBB5UEfj/m3wgYHRx841FpfnP/3RogBWoYuWtYUUS+xqueQ6AiId049DkC6tSVe2yVzISvAxTv3PsBA9igLCPNTBXJUgdL5g/a/RWBPLHoBAE4PgM8ExBiIkNeQ2SBnG9kxdyyFcSBzoYpPcSAoZyA1jEf4g/kXvkImgRH9oAh8b4MgsM2NqbqGUMd9zR7HOmAPzHtugowvdO3u2xj6ZoMEFSlhcVUQauwHAKvVgQpGzcVn8gfT/3sXpBIVAHdMpPuO8HUR/QEDQHnryPEdlMu+PHtP2QJVdInuMginoPyL8G9a+4lQB0lYTeeD6e+9CWJ5G19feY28u+7aw7yEaRQmu3qyNM2iGQiSHWDMo1LBGFrnQfyYf0j/WY5yDi+k0Q/Wxr73QOZYExYi/gsFPOBwwMzsmOH9UzLGURs+xYET3NfqgGQjtAft4bc/jkI6Yt9edk+rM+XxQf3z3gLp6rRnR+iqbe0mMqF6POjCFwzWN4zFHtZbgPe3H4TGqVUZxKuDhR76D+yP0fKbY+P/64v2v/AXnAOo6QphdzttTOlS4E8ffTNYBikPC4LbqQHC3FZRyEBMsKoBV+JH/BdlfMTpbNS3+gfx/70B4rtzET9v8xm3or4D37bTIbgxiCYIcVDITLzT3Azyk4s5plrmj/TPk6l7HNcBcOpfnP8X/kLGIs8Rw+qdBwtAJ1UpeHRwIFRx890ms+yoij+70MbIf6dvMu75xF8LBP2peeeRNe4X898Lf08/61Q1VLUDIPAxreHxM7uHteqCEBMwLkBiakC/FRitOh7/OTCXZ11wsACnof3Pxq9fjP9v/J18dR+peqiDoOa55hhurksTegcwDEF0G5G3uCOhBhcjF24Mz/F82J+7BWTRZqna4S8WRL3S30DQvyDb/oP6COsGpkXga9Xvg5VvJ9UhDsfa+KxW28EyBUZiRSDWPWpBCC9ryBdFQWOdD+KvvPB3OnL7mgysR1jzYTKUzr6nNNzPduc8PoDAV44L1aqHShbql8FE+kh/F0IZRAxEUAhG+qD6lRf+cp9VuYWf15nPD8BsRmDv3kP62uMc7ZD7qTQbzNZLCo0I3X9957MglBxuIVVW0ep04IPqT174qw6Zhxx/Qf51iNsPgeIvZ5yFWH/6HHtiyrcmoiJE8Gmt7AYoQw3tx+7vROjcbdPRVgUxH0x/8vJ/vya1U7nnmqD8sQiyZq9zegfidoTAtFvLQYZnNcth5S+scfg5pvjZGqe3bL9B0BQIAV/0/zf+Jq0K/lXlJHselQOutQnXb5C3ircHhBE4iBH26d6BcbFOMkim5fMMGDgsWBPwo3PvF6sh5YW/1fckXS5v6EC1zQkHn1UHscsjLt2tkiBfJMHqHHPAwYx0fNNg6lP+aSHSPdBL/fSfWuGv2f/CX1HLeWdmHduMGBHGkHopQPwFEB6Cb929Rp3qCVTQuSpUjaFiq4/H6ce4k5vq4DGqs+SL/v9uCbmhVOc7yzEKcvsEC8I4WEEdK2NiaCT3QGhbihAQsM+vr7UQHEgf9m/dQunKpZBNvmj/e/c36uxXYyDmDzAwwvdFEog2EN7K7Qd8+gD+T+6YgmAJCYxcOIPBgvQ4/QDyVU2pnNg3+YwP2v/C33u5eh9nYl51DLj0rd5eKJh7vG3EO5N9JU5lwFun3wYX6YGEIXvNB/9BK178T9fOSLIPbn+9wj84Bbg3hAjxDMR+wf9AP0FCBBlNjELfG8G8p4lAF167EMfK1pHiPJ4VMA2smFhPcpEAv7j7oy/83X0i3R3Gjz67zrPW2dUMa8jiAUF0RQLEK42JuUWbJexjHOmD55gP98/UcRE+oQJ2Tv/g8td3XzTCdOQG2BHg7zRaTE6QrxkbM8mr7YPJ7g1qcO+ODH/sKsZld42gx+4vzRtIgb42qHHeD1aC6wt/z4bzn+oBg5axWWXAjDSI1T1c86cZirDiATMKB6gtck3RRjFG3HMfu186gg5XERWGcuoX1/8bf/NIRuP0cfysBiUkxxSLn5aQ+Y6FuFdH4deRHSYwWRXBcBjTRRL81X68G/+ILl8k1SvwQfvfrSAEUc9iVpoXizfkzHZK3Sb5BvFYr8Yw77UJgkjAEAT9NuKzvPXzkL9zDfgJ9EJQm3jzB+1/4e+Ad8vcWPOQuew/BQ8QsVAEhhVe+3mLW48KkqYjE3O8hKGXZgFQe+z+UAKckEcEr3fkkA/a/8LfXeVup8HNEbRMBfjKDMEXEZMCsmCMW1cDVDcQoroi7kMwOPTBUvP2kL9KVCemipUEluYv2v/C3xsMAkbOYyi/uCsahD/0z5KLpAABxACg6BeZnfBRMA8BE2sC7t/A/4/8vyYQeZ6QFhPR8Yv488JfwEquxELWBoPjeq8eeCnOC4Xoqc5fRLQBYTB+9rUYSWDW/vfaIODH7n9C/VNCJBGYCZ/wQftf+AvghVaTQ6e2wZDnr9uRk60tQaS/55A2yONTfZCjCXjJIRC3Rt/30AN/hy5pEEo5hC1jfc/+d+1Xw/TrwawSGFhlQMCCgRyUR2cl8VKSkv51BUbsBancofCQFUly6vNGhOxVT57A3xV5P9gK2V/4u3bvtledWVb160Jk/+H+dXoFOp89laBl2vAptStAgjWC70+8yZ8tEKRgJoQNvC300gd3f/p79/fMycCZKle6yHB9jXE6sjwULpIcIl9Ka90z6+osZIAGw6nlHo0nP3e/kRYYKWAiXiCNng/iT3/3Qie71h02axBU3qht8Bg9kQSm110wWW2/gZS427VorS5COSMNqGP67ABZVUF/++G1/Vz94OFff+EvOM7q1B+Te7N6+CzGFhNqLahqXtTGNXFhMGKdix/w0h2ptdVNz93ffWVr3Rh254UXfPD0o7/wF/quTqt+tkCarDbvvhsRj2ZdEgKlW5wXppCBy7f6ln2hD8HDdZFOf8g/3T26SasK6Kon+aD9r/hvJ1YVABhvnX071rhbQuS16viFNjIa65YoGDpvYt0jUjCIqJoBcj/wh9UBUWCiBXz8l53Rr9n/wt9W/f1V/OZ7kgFcIXSlWr0h8jviXTWB1qngrqoHz/3TIspMU4Ib/UXtp2NFTICU1Y2JXyx+6i/8DT1QrNQAuUtqA9AG1R5n9cSDexAbkR2qKoYW1I1fpH2wMMJBczY7D/lbl0GWPqi7pEi+2ATb370fxtGqv3VwdTtIdtF9rF5/8B1MMy0V0PxBNtC6D6jX7XfIceyg4Af+CiRvNibEv7ajfXH9v4sfji/d10a2xZswy1bn/3UPWp/EgVynrLHORCKgcC5UwhfMB6/Ih//XhSrHRz+t7hX46Qv4mP0v97+LtXq+Z8CkOumPeVUk4AnSZhGBHZMFKFwxfASCYKta+Va3JgY9esD7zYlFxLIPxEJ+8PDLXvjL+1Rbj3HL41D7gjl3K7kT1Qbh8IWJrH4MRrbO3vRaXYeH9D6rye1X+2tzGEoRWXNORVz5oP3vDmg4Mah1VDfndhjV1q46qLrcsJTRShNF4EcgPGCfCZPbjd6YZ/jJh/t7sMtanObVNvFF+1/4C01/CnG1rjeb27xKNwEEdQa0q+8T6WEQb3ZAjVefjMxYswrg/PZn7R8oAX+5m0dVjnzx8N/e+Nuh/qH1p9YNx4gE4No0q0qIAfjbLjHmsmmkHeBTp0RWNfFVGHHueKS/XRFxHI1sEM9fPPy0d+sbNzY9e0Lq9+qBZAQ6wKDWZVa3rrlN4gQUOdRQkq01Is4CFfTldB67/9b7PaNJZN88vngpqr3wF3m6V6PnYHNEeBg5DlZB1i6mNnBw1j44ZpbhDn2vU12dFyLANhyjPeP/Cas7lABTZ50vnv7ZK/8Zfujq89Zq+FnV+iabFpy4r9UJKh6fsMe4Z0tCAfs6KnciTlbut/4s/mI4zcUYIPblJ+WfvfG3brg91efjWfegBUYi4PoG+K9qzwufHyUM/ZRpGUEVLo0I8hDJ8Ff711KEUCyKKQZC+uDpp73wt8eofqZqf06jKlzoCGCrmjiHSxeOKVItgAeRIWsnOK2DkfDrVX7KX8ZK8TGRMRkBtX2Rf174a1z3IbdMVSFoWh9+tA9Qr1R9V/PCgKZrOoivgerwEh5LO2RCFQI87MeAHAxnEwb/f5H/XssfHEPWG93B2kH7EHoX6rW6u7EA4P9L62o7eHsddro6nL9V+1tHGFz3kf66R40NLO9YTO2D4X+88Fd75lCQvZnUIwJmbOgaO5F+gqwOfBe0ME1P53vvrvvNOgdEMJJGf2z++569qka03SXni53P4/1YBALD2a2Db2OsXa65Q2Krr3PGGftA0GzYP+Wk0IYPUBBD3Ncu+fMqzJ3qQCaZc93MD+7+jhf+CtTeqVvPxXbdZVuXYG24OSTgbHW3N0anBL33Hm1YDIg/5AirSriU+2j9glC2PTrE/84hPzsjX7P/hb+BdL8laFfJYj0iAfQy59kqSAZgfyz6nzsxoYn6SpYbmRguuiRbTB/hP+vCSDm24yJW/tsP9/h3sP99+w/NzpOg/pCzp2Y2ZDYAMKYWGeAyc9blCFBFE3kQTLABd/c0Om2K2+P0J7kOv241hnkiAHzQ/vc1mDWNXg3+Qxd08NW665o1wP0z2UfUqcfmaoPAEgAS43euEvcQPfMpf+om2B1zV4Vszy/Gvxf+UqvL/vxfOiAFP7f1uulDJ+IXOPCOc07WQ0Kc6x789XNFTjXEXjm73+fpZ+0M7wuHGVbN9B+0/5X/q+p3nV3gVxc/m1STE42+rxl3ZPrbYjWCO7RWrXCE6C51+UfrPo89tn8Y2nAe4e2tTso/KH/GC38vy9yznuAB2as8ZSEHBMRt9a7WPcBRm4IAJF52SOrMM8yrCUz6IHrInzbqKQmzHQRKQ+b8oP3v2t/RwHmY5dbBv30jAAaXtB9zuVP1v+0MmwQqdmOIXtg+IZCkbvfoz9NfHt6tzTo6ipQPyp/3Fah4/1SFyyKlK8J7dxf8kajXXifE4agNQq3ID4fXu2/1iMI7sCTaeuDfjJkAf+e5gQn0RfNf+EtUt3kCflN/Wn8CaDvXsNkjEslvjVUP67oI/7C/Wh8aVNGNOvrI9Qz/5GAoz+omNMT/D27++wt/64ynTn2A7N3bJTu+RvV5101IyGEeU72uh7/SL8RtPe5h6qyLoE9EPA7/DeO2FVFj3I0l9UH89fcjkapccTY7YDbXOethJzSz9veQCAQwbKDhavVDrh8eUZek00HA7B2s88CfyJ9r8zEq3ABSHwz//q797TOnVEtvg8eCbBolFO85YkOgcwbID9nA6rjLYP1UaGMMDXIgFvp44P8aF0GfsDbOoPji9Z/+3v3ddcdb7WPxkftT5xoxMvNe0E/s6XoUeHSi26p2EFUW+TkjvLM9nwglm9eGSOh1M9jxDxa/+At/D9IfNCsfAK+MyvwJPbA2uFdHpO65fZc+YOS9gBS0lJXb2lp42Xrs/kI9j200NpbM3PTF9f+u/WUF3rSNaYf+rUvbqqxhb7DNnj9FnuD9qWuRHFAhln8db2tVAAXnfMQ/sboqw+pO0Nov/yD++PsO+E5V4VcP7ygKghCqgEebVj3UaVLYVSTAjqWg8AG+cPBrtOpxB+nPm1+MLMeZiiTS6trkD9r/4p9EbjcF/IXsuvpXaGAsqomfx8F8GgZnpfakUZGPTTayg0u1wLXtD/+/Ud1D1hE2kDe/uP3hL/zNhblEhN9Am5i+Fmi44cfvjoQX/WcTePiu+rA+Oz7OCRTEMcZoo+nzQSiK6HFmzzEidH9w++NlPuxakXWPwa16ZXHb9SC0bjMGdQgZIH9SNCf2245MldOucauigfM8/LQqkVtIJ3t5XYz6QfPftb/1AEzELeT6DaNvXx2/td53Rxzfsuqyt6vZxolV972SLeZqh+rS89n6MnKN6n7a4Ae9X2z9ihf+wt4lWZUN9UDXAdyvjau1MO+2kO2o2qAw4xB8OjMYDABiOkSQdyf2w/5+vEEl1sqAYrAPpv94PwBBJ9cTMKxfrOoLoAMB5j6FhLqGXpp13WnfTnUN/NVTVYBn3FkFAM/HAN09u+9m41DAj744/y/8NQ7/35d6WBLmFZhTZx+sJQpHPd6PoWcPHa1dstYb8L4enOc6Brfn8w/g+cpTG3AS6uCDtY/xwt+6oXhzhzvXwgXi7ZVD6wSwquJBBHPt6nquYhhwcYHwz0OwdUpDRnjIH/65O6g2iX1fHR9M//HC31ijY3LreZCEn3+MXqf+NuqxkJDEUDL4lkATVa8vxH9deOTwltr9rsck/mo/mJ8pkRw31ELQBw8/433xWVay6stqe/ukg2qrAvpSs9uFZax5g6Bnqg+CrY3NkD9dvR6Pcffzkci8pU8EAfgBgsAHWx/jhb8K7Cfo20XaO9uuJyFltbkPB/bUtnhd/A+BUGchCfffgbwwicC3ns+bLwjZD9+bxydVC+0H7f9Xtv8GlH51OqtZ1N0eEyKAahWYqNwGHQAtZzIXhI8a72qVxEDta0iRD/xrFDOrVWDVRoJ/cf5f/ActVw+1vYh46Z7Zi2D4RkMCAAjrNttdez0KVXRlPSwuEiHu9qr+fe5+B2TTtAHxG8Jr/jvnv3/GF//4x7/98/lT2Uz4zN/97p//F7krz78=
      sealed-values: EEVL8tYDjZzxA/vL2LD2I9grZBTMIwyM4NlQUf1u8OlJpkuJLZ0JFOQKj8ObaxCVvAO4dVUQbed16AmLaHhjCcGdPD05JRFdrmpVmNxvW5T1E835hR/jGIMNClTGx87q0DEbNUfzCmTRoZmI+T9klCrMo4wmvn+yLfad5A9xEbu388zFeBDzPVP+ODT5lXbCrRg5plfByZggric3d6ym4c7n/IX75AzIP/MU+/E2nbAtXoHsQ/N9ig9LttOpijO83dSrH9JxfAER1hXvAH5D3pGrxQQ/AW9qebszR80zb1DhDir6rsv0u1cBSjZCoocIMLPIOdNl/7SWYcB9HHC71NS5eSCUpMXOb0tZ5XyK72Jonwut32ekbjVIz4JBfiDS/VvzPN+ZedMWwJoFSB/vuPtd8dTCAg7tdSVUhTweWhRrVKJhh76R4beJOFndbrQXA/d87t1qwwnw34jtyjLnheHzXL2tfagQ5xvVuBfMkcb4Uu7aT5E9+rwPNyJE/9N0+vUjwwDyqPdpuUDn8DyN8s2eGS1eqUfRlppLCMCT61uaqAhe+BowQigbKmgOMA4sedsLVzssNBnUrU+C8JwIjj557XRMfYq4wQ3j3xugz+dTzcgJIfGxEJoBdVFX/5/hoQs49SuDvJuVIH5YutUVLs4k/uZI5Igry2X3NHI5SK5S8lROyBLWXTVGfq0ykafzSn+Cb8lyytb2R3oSsSBWD03KQR2HTUOTkd3vM+zGhpwOkkEmss79BVhGgXaU2MSo12FPUAVbEhYkS8B8n8zMC18wLAXWVjY8JDivXnBJiA1psq2WR80jmt5klQ2Pioyt/5hiLiWd9uPTexkzH+O9jwNqwfJNDoBA91qrPCep1YDS8w0wgwuHK2fuo6Xtc0Dce7DqtJqIc5m46PJzLaTrxba/E09DObEkfokX32lX0+iTvuwMIUffbgcWWVFvcE85gLEeA22IE7phwvQpiNbzB79vRaGmRJlwbs1nLm58MZv3LeyjaqvZLWmBG/WgXFm1fILsOjE9uQfHAhAIbf8Hru3337uIzxSlCM9KRqK339E496C2n/UKJPtiwhszDzeMTtq0fdSEHRjyMr+JuzhkNzVp6iEwOyQtTK8Ob92EI7vNMa9qFjyuGbILFGsPGkztUt+zW54vFZh8IcIuXIHGR295+/4Gg3eG2W/zngkMquS2U7S1uVscZxY2gxJfR8TGqDqWZ54u0unxO6kzojy+fRvg/A6lqUQm2++DeStl50iAnLsEarynaO19acPPZuVlzqFzudUPS4XQZZtp8QW7pzPtSNqLy+4GBO8/AqazGTPNhACyXk2qE4ZCZ3VjN8QA/YVOEzPk17A1i5JdHOj1SiDeZqX5MWMOwPvNX9351uTqshZKzb0yBj6xKT2mznfm0phPnlCmLdABwrmVnNPlpCqZLHizXXB/C53udQ0Ly9aMRhvPYFZWEYZHJ8STcTdzibvqR3n8R0bVGTZsxVmLnh0q2+JuEkDngwk2AQpbLne7t7EqYs+VX5kJcCa4+ySMoLMdk9IWrUAGPbBLXRp1mBUIrTPZQLT7Y7LkX56pUMqV8EX1XFew9+SKg302Vj799sV4Vo3HugfUuzEKr/r7nwyaq5BYDSMppq7aaajjiLFudH5RzpCree+tY8vYzw0uHtWn5w31V0c287FYn+03VX5kRteKgsxKyrvmi7C8fn7DLVK1FZ/acgf/w840uejup+VC8z86Biz/jFZ3kR5P8DSJputo6pMRXbQr3gUesqyni2xVoasfWGYrcEu67m1A3TFmOOjl/iuSv6y/a+WSyqlSkNV1k3Y0nMWVYvOp9SdTFSgtjpELpejICQGWJw9+xDwrf7GM+LUfH3g+25F3S2MnEeWTKknlOG2knTyWIN6p//lQz9oEZ86aNifK2OI+4/uMF+GwligAKPxga1osE3/k9lmegCzkm8urYUMJvHzZxdLk80A7i37MGI3l90QRt+sBD0Xk/jJ+jdQuTAnA3cT9iFSc8GBOKX9JT9BsfV5NR1LgbctPBOJUYEhiHQ5fsvECg1vn4BKKpi37Zd/hK4klEvlRpU317GNpE+c19SmH363oqOCU4UPoDOUC7NDUSGczppnCvxjR2lOwl/aVb+oKlCI2MoSjB5a/imjyqPVBDLRPMjKGOqoqN0DZgWzMJUJGOCcfxi8UnzOTllLE/hH6NiwQoA/fY04y64/VdzJE22CIOmjIAWEFIQnsxCL4pfVaWwRUiBn8+8o5GIZRypsGKHtfWNC0ZRxPOXyARQwY4id38uGSDYvu6vbl4GlLsAgNWcOrM/2Deztm7ypRi2mfLYwbWtqrjzNQ2jZo09msvuX1XHqK4owHIEgNIwTPR83e6JkpjWrcfQe2eVl7DyNBvKMkswC4OdY5HtPFH8kbKi0hMyOOUddYi5DeFqKSoyr7KMgFCWwg3d0P7I7HnfFSjIdWig0eSJYzdfNQ3mYHHKwc/XD2Aw56vrh7Eu4r5TSYyL0zN86n5F++/lkyr7TK+KLtnpFFUoExgfEj8h3yx8G1PULSJZIJqlJ3hqSRfY2E82eWxotCCFTW1iMyaWTNlxOZsZDg1+Ziu8uuBhrlCQMpQMw+ykf3MtJtGUxobm1Oz/so0ra3PRlL/M8Bip1pSip8vYQipUhvaToqC9HX4ApL1qyKKc9cMLQXJrKekSSVqCoDymNeFIiOI8FEvNImx+lJHqh0j4Y59JrUmZtqzH590VDQE4rf0EGdwCgGicb+WT2udHMtCACNVWmBCsMJylgvwbs+9MAXSDekYaX5lWKCErxVDevGfffIFk8+e5N49pe9SnrK4vgX18LCTOYvsL6lABGYpfcJURgufbCQ7C5eXrmEiiSxxbTvHKbexdxpaf+8yNIsbgAxK4fyj//MsrgvKPw34bgWPoODHfEMAi9ndCBJEfmRndeBufzXvj9BHji5eRiLYzMGJ9cOCNe7Md/V5WDEPbc7jn6IPsCJ4hjiiR8gKMbLc8Tj7skItrA9g7giSklQBcXiCy8hxQlGrEE6EgGVaKJlIpP/NNqyZq8zx1o+RmOQ8M340PzCnnF9lWdiani02u0ccSJCTNpr8c+x7UfRGQ8O6XMcar/gi3L1zJZHJlm54OgmC3gJ6kq50j66nZuCHB096m/NIBEcXbcvTPav3ELjU7UePHAP59v9BMXVndAUSVLmzZ1PyU29OQcTgsmHevt4dhULFxAcgaeiVrUon470aDBGJXnNn97fsW5Kfw0onPT6bpG8m+T6q2YNQVUiHN2B12TwdmXVn/O1Quintofcz+ZULnGNXD3a0E123yrkFMB8XcciOozsnCV9vKw6CBeNBYp5RC1xO6vyRlQ4VpHupwlbd4v5AvNMdjltJm4CWwZaBVd6i7SL+OAsxjot+shfADUtD3cBtuJ2n58B1M/lDnIDXuTzg4Fi65D3ImjiV2hrI4L9hLLNWStlDv3m0L1sdIyoMjvap6YK5ya65ZW/Wvp/KWRvs+M9FBTjr50ceVK3kKrw4Jo9UgPUIVZGxQEAoLD7jQHsyUMeDD5iZehU52YRJV8k36eWkiXjr/H+VCipWQ+3Xn7wDSHu7I1XI75K/id1sEajEA4dX8M+Ftdg2DPmhF1aVTgV70Y2d8ptpqgfSCd21Lwgkb/wxEKLw3FYSbx6rkPvcqPOu3cJ4ZVDm5k3NCWmzXpO5DtmmDULPNucqsEDmdzjsrnZ6fcfq9eoiKU6JQKN0E2BXHFDfD5Zq4vcOnpFtF8TAkRZU1jK3n7Ltk4VV82aWwqP0ivGC8COXya3HoscOiFQBXMdfcmqBindrCgknNHv51cIsukR8QmixB7pOHk98SM7kyyoJwiEumsZJ1uA0/wMY793lDeKZig+rAJEaEcUUDGB/NfAjymTaXXX1gygWtEzTHKi+ScHCOcYcWwPsBoV8GoIq7TmjZDXs1ivOzROYxy6C/u3c8A8inuZ8SYXbaYCXf8q+Ge8TMc9i1SSPaJ2QS0PY+OQxhgWQXY8nSqBaQt7pGSu45XxpM7OWKZXKUb4PEOw61//EqFaMjzba45zju6HDQeHKGiariImnj3AwxQlDHuErxssUYt/USU9mMxyDkvHdJkmgFUy1O1srT/B402eSGAuvccv9ohf3UO/wsMArOa41CTZyCkjDyG0NFPhf9c42XBGAOdDTNJ+mGU2aCPuXodk1iCAYHorAvs8Wo/JFCMGt+RIc3R72xk5w/NQ+qsJSAUCI/sv6hzyUCl/vO62bajA0gpFaqP27oct7sEdiutGU8FlxQreogv61xAdeF1SHjC3XXSIPLEImT6h89wYwYG3SH7t6b0OYNStUyJKvuMzB54cg4+nBMiInqPfzFZHfgDfKVE4lNc2zJAffDc3lbIUoW59P1vgiN5Iu/Vkn1EStqW48xdTNJxx6TbcoGaaTQkjGq5eDnJSHiVqyKgyIYUTN9Y4aISs8Hr077LQREcjftaySUTN+R9Y1IDrEtWeBu5btLxNBPPUn/O68Vqt6VmbxJRSf8M4V3HnuUJDA+GXPVtFVrmVdx/ZEyD4sPLZHdsfI+/z18aLZBdmD3AJAhfgNInThQZBNHWR5gkhe25VU47SWDWGpcfpaJEpLYKqMPfAPC7SMJehPzAMBeNilehHKMcBih+AuW5OMyyPSwbmS2BjD+E3+Nfmt3QTBC5sQ1STp0Zll4veU9YujhKk3wTH4B7Bq8ibZUnSf4dLMC9LHhlLUvAPYBkD8L7UZtgjsIs0ENs3rp5xju6Sxq4msS0uQhHv1qh/7KEbnzLqbczJndx94NCmBusCiDpXTD6fDJVYr4ee0427i+3ptjwvdTCZtsuKKE9qUZvqS72ttx4s0pHRNkp3HEe+tDWR4Abjmj/vB8utBvcf3HK0y16pG8ggimQ0tTBX2u4QuqbGYsE12K3j3T1nPbDikjcFhioWcaqPB2XFSiHUJ5MlPUGXldwLA+PV8lZvUbgOKctazELuNtySrQCcoMlGrFZaBpMP3+W60HeKHRPxm1IzQ9gHvstdrtKD4M8fukabDC5XdaGYKUq+v8veDrWdNK+yCfvdJHCaG0N8u12Pqx5ISqkD0ln2WRoSbQZRPi3H80sG9urWAwWQpK2wTtc/9iMOYzSf+qET+276inFwRqH6XPt/ZPjEmCfU3Zu4cTUXmU3dEFm08QQkjqxWMkiguNrtm+hWhh3XVruDj31DaAY0Od3FzxMbtoYJRBucaqq1MtZ39MGsua67zTYFIyAFD86jqkMyqnTns14JZNSt8Sw+j9A6HWcJOTgE0y4UQC3rAO/9wb6twgkOtOsL8/G2AFCPCJ3PZmGffPG06CKRbCaKNyNsbBfbh6IljYspvgyB4lFlrlYeNgcmANZ9OPwjc7ucUGQMMz0WRr0U6Kpb4vzmDy4lrAB9OnQIf8k+amf0FwlM/KoPjiXKzeHoQaa2FDAfDccJlLiWI+eEhx3JDRdz3lTZpXgY87pTyAWYw6MBvC6wRt6XOkXuQtJ+j9v6Vo4VGWVF+NQlLKJ6fS3CMF1pUTWU8MUqL/6S8jt+EqanzkRp0Bkf8jvJBeVUCKb5r0094FXnFiETw7bEb7BqUSo0pMWWIa2yqdY2YVbBvFvQV2vC4LTC5phV/qmyoLqYOhxGkgTNLqFJsCswRxHagAVcTXPpeGnV2nFUIg/QVavYLfD4uZpbvq4luxDFMPykBzpzTJm35gZQ1Mx1lScTOfUt3cW811BOExfplYYi71Xye2wMxLCH7iotVmMEgPMAnVE0gL79QwNW/RspKTEeT2IoOFEUADrjeybTJO15bYMOQ7jvBNjboCEaeM0fEqg8UhiNwAeLXJRHlK0gCm0v7PGuB2XdfTDHcFH82uWHIHJy0FhxvZkvF9GB44skXEC+laNRfmxvvd0H36Rxt8UUiNWMlU3B8VPBrXKuWtq8PjHyCqh8p+9HSdIldNnJApgggVkz6/tdrdSowuTqIU38uWVc5zDsmQ2uQuv1gCrI5g0vh+upxy3PcOLrhVRVSnQqNSUgScvyI0Kv+0zfT/Xf0JqEbY90eKOlsz/8MXy1ln2fDklVWA9kWNldhojwTh3WTN/wlhY7y0bcmnqUcMZ1h1WYOfNjIsuotLQtB2l9AjipT7wenENI7j+WMQ3S3OA6gKBXFbqfNpBuYJ0E9R192GQ7x2/BCz1XjRgN52jwFNTe3BitR9StTUKzJZtlXDzs/Z66RyS990H8crlTo5qKEDKR+Lv1X7puPMqx3+Aq25YstPO7iODnzDBwLwasBkP9Syb2pk6yENP4qi/EV66AA8nvP/Ksd2ddNqZ6u/GxNjJy5KmXEGjHOfqwPWwQkrhuy5mzg1Z+x9PuXyEOjWpeBWmtCFfFmP3TNDKVYrdgKiEFTCahzxASutdbWfI0jszA4ng28LCGCq8gt6v9O50YOx5f+nWRgjQMmFbmxl0gm97aFQVzVvfTRDlP5i+29DYfspT5KVo9vcAlGeAcZaXlY58ZWVn1T8CHgf8Nl4NHhPlLtAiyrxjQ2Y68O4uauAVbX/K6zt2Y+Otg3oETsB6qY7WeD4Odbv6n1Cgnghf7EqpK17NP8m34pbkJTYnxNmahJJgZGpO5H7XR+qvfX6J1AUulgkbFJhMGWu811WSWSYWA/DpgVzOCjAMyEX/4jA02ofsVj4Y5RY3O1xstF4m+3gyVKrtqVCIFv03I5xUBJiUxJ6LW8bgNBBcm4R0frYpTHSF1BMCjCj5XVNrDRnjmxPfDCaok/Iw44Uig4dOBnCmMK/kiLyaOKDiboNni/lXS9OsOjCN3GHBMlPyRVvxg1zfOk8qrS70M39mmdL8Dqyhrvrg1+RS//+yFVEI18loqZQ5x0o0ATYtrHPxLnw9kY9yUpomfBq9NrSJqM3tjyMHlIKlvsdHCfRuc65F7L0FstvcJVlb1PrsFCoVzpF1Rf8YgpeOdiIk6GHzn0JJNGF9bd9pndavp7bNyvEct4+HFg/x04LnBFZdOWDCo67mhUrdbiDbu2ZHc0fkcHIP2zXYI6v27BtW3r5F35iXza21tAfXxXjJ1s/chB70VkNSJZ9RhK3pJQxgF1RXO8gUk5rgC3hBkKLHwsUbWc7Pu5OBtsJFn744gAG5j+s2FNKoHTRjUHWda07ZBYbdgBKp6zv+lmRNiAWxgS0YIRVaTwqQWiZu4oSpE94NeGsohB7SpOYMf2INn7S1AoVyEKV+7W9DbylMqRDgo1MdonC6kkRBRRC1r3V8jvzDSsBhuvI7Vl8ju/7bzpZxOdTFzE+CSJbciByRsgwjG7m3d/nWiM3+YvJerNdgJ+U6ceYgsrR3cHIYxii25P2IQfck9hLTUgTLfR/GWVE/No86kj0hlF0Z14VXqVJ2SToxH/ndt6fVxRaL5+Nn/FT5SHyKwnnWMap+3l5nhPdUFnHUD45n6OA+SeOMEG98/WY8fgPZ2ODJSXojYyDnnAKrHTBnzipq6pJ9ZEuAYPScVoaYwAjLE7yfhnTTVtZfAsAf7BLBUdw/7oIbgk7qJBTk04WqPb2sk4sJFe43t9MA0cvZzkQi0DMmq5hQF3vx3MY6UXEP0woVpYPngiw8cTrWgR27fn3Trb5Qj6mpiADQPuKy78v076fW/Q5d28W7jlriQ5sAW1oDTnCqKJfjOrKyyjf5gktWovd8bDgGYCa7wm200+kYoLpixfgipQVJMcnwtzrkALHZiLf3kIuVIDm8UxQdE8Bvl35m0rFdTEnzcngrdLEPgyfa+il1h5kcZEwEnh5vEAdsT3vm38Q9f3e/ow9vjqK4sp1Wj4tkSE07rfgDj5HjgIBi1PDG9zByD2XP8qMoCgI5ueScHOajpjAES1NTNJ5bT27FsfIeEpJWSaa8cGENsC9AA5gtcM5BaiMY0dwte9yfeV2bP8fEMDoaSjdjBw+iYwEX3d8z4D3LpwK7i4J0HhSFpPzIpMsw69i7XQdspNSVuUGVIo+CkZ37SHOGGe4iHw3UZVj+pyMdP2G0UQV4iurKLaoPLihYmyflKjMTYfPQxKlQQkWBlU6KdJ82y/rLM07+peeoF8a0uWgg7tnBFEWTu9Y3V/oQQU/ioXB7UZ56cKuxzVz5BwdV32OITNov3b7ObRD8usZjgoFZjmUyv2dWRcAkPQD8i9/jf1gaRtyyYAnBsGgpF7sWaPy1SlIaEKQsZlmnkACxWesHf0VtgIoEVZxQ17C5HAG9VgbOSVYH6Ee5M+JiQObn0naksJmao8E37frGBSyFBgS1EAr1TIPHGu61EAU8lbVTWVWYOqEiLDYwqxZsp5bJkP8YOcQ2ltht53YXqq0FGMBgwM87l/GSOHnJqnW3rooCnWfyXH2pyUOiTA83OmoMkEgH06GWz1zgjdO2lPeea/R6i019ePIKsXRU3vgR10FXSVnITQAuZtRF2Yo9m9SMm6gv/kgIfqwGMRFQWUtgc0cZgqpIpgOpQMsBTj2VKS2Bgwhbp3AuzKxGA10kptBFApbO2CaHq7GOdKop2Mkr9p4QkH6b9RnSISycnqj+cPJO2whTuklU5MsUK/+w9YyC2ZNBU2p1JwCree0jB6HyQZE2B5LTookuBbloF1BKpWQ1z84cjcom6uAzwhFThtAhLEP/X+Jh2pCYOcp18k9OFvclwlBu0p43Cvda4A97n+y2dw+Bq8HDOjBsFjZmZGR8iTjXVeZfy9UDLxG59eqrc7CJchV4Z7z3Cq9xoiS+aiE7OdDUTZ/vq3Ys2AIvDnriGQGK6KYqu+YDkM/n3EBpr/rslHGTn3IArp2xxl/KB4lFmF8M1xk1LdLUTp+flPOku6RYq86Gh0mmDwj329v7wA71W9o7e5k2IlHYpHLpge0N/emcJA3UDnaCpCegLZzZjM9iThZ/5IJCGzWpRTEUb5gYh3ozDQYk46PahqCwRyd3ifAiML13I5ockSb+skKHmY/k4T5/+Qtc2jSxPR73NDjiBknldZmrtaWbi+2gcgptc+jQEcOa9V08kENoMQqP9SFSoUMkLoL4kh6ODD/jpozqTZYaqL5BnB2y4ItLgngaiY0V02tZ4oFX93HNcLgINcdBVzkJxmAl+lWVIgJSJbrrwXN6tEp9TD0Q/gl6hAMHs09rCYBuGuTL6UsXuAIqoBWoKCoWSsKs0lPrwG918WjacqPZ0prx/hPutl0vnRXGROPRB5pak2iVoUEoj49bOrPcZrjdTK7kAKeltcDsAHBYWwtcFLp1hDP0aR3hGONxsHi2SfQi7fS3cvz7+Q+KTW6xIBGCU4nY5pwHumoyu9OSQAJ00wToHjJkeOWiBqPsihwH9phTKF2+DrjK4o2S1SOPiNgwurDolO/kcW3A3YQd1o5+9Y8AkMH5yiNtI91kdd+/No/cSzYFSVgz8GqV1QsgFE5g53PEKnauSZ5CjnDJoIW5jXhD8nHh/UVroaUzhCc9m0jdzAkjEv0dR7TC4kRuzR+/h36qBBj/pAroQJr+ggkOZ/iWzECRL1yMzFk7sTdL7L+Owkzj09c73rdEHXtyIX3yzzYvkKRBBTRuE0fz5vd7Xlh3RTHTF32NNadwhf2/55iqU45YXL3YxZMZx5wsd6ZvWruw/0gIoDzOBeneXlORvdQ4ccQg6c/nRBOlr7C2dNtIEcUXRrNooNYoXGrHUZ1rCrt7Uk+XqG9lnW3q8R9H4zRtkOvbmbz5DP4QHY86Ovb7lr0fSpwqxxWAbmQLNTlj+g62m6Xzfz8oICFJgZsvpbyjocBpPkuLbkDKV+OwjCYD5KuUfEp9kUXX5eQJPwtuyf+PcIVmqQ9uz
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      fd4ddaee2b11a274077c2000b1ab86d1e9e27413296e5e53554c57ca39cffe37: eJw1kM1KBDEQhF9lydlDfiZ/3gTBB1AUEQ+ddEfjujNDEt3DMO9usou3qv6guqs3toQviq2y28PbxmDNz1RqXubu2a9gNwd2zDMO90ixUBuTEzVAaNCnG5vhRANjYHtntZU8f9z/05RLbQM7bZzWATE5K7nhKBJ6SpxrjZPFNDmDIpLiSMKoYJVy2gb0XABFNfmxt1Jcrrc4kD5JxWUi5DqhcUZaaZTpMcEkRxFIgwTvPHavMUCI4FPXGEiokXZeyiXr9eFuPcdP+8Rfjmzf3zuKBS8PGXr0qyvEa0lK8PPd2P4HgB1cSA==
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: qtdrozqql57hsirnhjbmoovaoovah2tlrduod4yrxuuw3ijxxuya}
      annotations: {component-operator.cs.sap.com/owner-id: ec8dc775-4cfe-4723-946b-65f251158e1f/default/app, component-operator.cs.sap.com/digest: 00ba48ad24766456550a0496b7d1509f965bc87c8faec4f0b345d870137aaaaf}
      namespace: default
      uid: 342d3ab5-7a13-48a1-886f-e4050453b5cf
      creationTimestamp: '2027-01-05T17:10:10Z'
      resourceVersion: '31'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:13Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:first': {}, 'f:second': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: WUdBcHdjaDdUMFdr
      first: ODU2ODU1YmRkZjg3MjA2MGQxZmQ5ZWYwMDU1ZDQ3ZGY0ODZkMWNlMzBkZTE2M2I3MzM4NTdiZDkwMWFlYzM0OQ==
      second: OGEyOWYyMzAyZmVkMDVmZDY4NjI3MjYzNjQ4NmI2ZjhlY2FlNWEyYTk4OWRiNmY1ZGJhYmNhOWZiNmZkYmUxMw==
    type: Opaque
