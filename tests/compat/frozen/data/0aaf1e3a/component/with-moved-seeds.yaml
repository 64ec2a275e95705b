# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-05 17:10:41.981597+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: deb54cea-107c-46e4-accd-b67fd1b2154c
      creationTimestamp: '2027-01-05T17:10:39Z'
      generation: 2
      resourceVersion: '27'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:39Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:Chart.yaml': {}, 'f:templates/renamed.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:39Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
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
      uid: cdc735a0-ee37-4685-b413-d8f65b5e3fcd
      creationTimestamp: '2027-01-05T17:10:39Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:39Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/db.yaml': {}}, 'f:revision': {}}}}]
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
      uid: f32fc219-6014-4b4b-9f70-ac4fbe1b2087
      creationTimestamp: '2027-01-05T17:10:39Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:39Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:Chart.yaml': {}, 'f:templates/renamed.yaml': {}}, 'f:revision': {}}}}]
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
      uid: 3df9fc9c-6dc5-4083-b14a-d2b40d749235
      creationTimestamp: '2027-01-05T17:10:39Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:39Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: component-operator.cs.sap.com, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/woken': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-05T17:10:40Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '34'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
      labels: {component-operator.cs.sap.com/woken: 1799169039882-6de9108c068709c2}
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
      operation: {type: Upgrade, stage: Done, revision: 2, startedAt: '2027-01-05T17:10:39Z', digest: 667416b41e5e9a954ed0ec86ea51eaf4cb14d8fe1ebd81797d70aacc203cbfb5, processingDigest: 9cabf293a891cc333425f612ebf0600460945c1a0bf7e855bf48da65a52f3ead, rulesVersion: 3}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: db, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: c3554f693f879993bcf640dbb96bf510d1b48d956740375016e80a913d2bd332, phase: Ready, status: Current, lastAppliedAt: '2027-01-05T17:10:40.468964Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-05T17:10:40Z', message: All objects are ready (1)}]
      keyFingerprint: 3df9fc9c-6dc5-4083-b14a-d2b40d749235.ca50e72cbc4f134c8887f97c4ea1a64c
      cluster: local
      clusterID: bd6dbcef-e792-462e-a268-fab8a7d05e26
      lastObservedAt: '2027-01-05T17:10:40.476Z'
      existingObjects: {digest: 2a7fe0c109a30034a094a0365fa2fbb2, since: '2027-01-05T17:10:39.809006Z'}
      shortRevisions: {applied: 'generation:2'}
      release: {render: 92db0ae900b393d6, target: c3f97aa629cf3e633cc916e229f6285f229f108ddedd5add0565caad1c7fde21}
      appliedGeneration: 1
      lastAppliedDigest: 7853becb4e57bdc0b24f0cf40eca2f3b6964886ee91d925e31e4920fe13e1f22
      lastAppliedRevision: generation:2
      lastAppliedAt: '2027-01-05T17:10:40Z'
      revisedAt: '2027-01-05T17:10:39Z'
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-3df9fc9c-6dc5-4083-b14a-d2b40d749235
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 3df9fc9c-6dc5-4083-b14a-d2b40d749235}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 090a7a70-b8ad-4b29-a544-d11458f55a55
      creationTimestamp: '2027-01-05T17:10:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-05T17:10:39Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"3df9fc9c-6dc5-4083-b14a-d2b40d749235"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '16'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: a8d0c52e-2e27-4ec1-b88e-1f60dc88e754
      creationTimestamp: '2027-01-05T17:10:36Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: bd6dbcef-e792-462e-a268-fab8a7d05e26
      creationTimestamp: '2027-01-05T17:10:36Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 30ca961c-958d-43fa-9563-af6b8738033c
      creationTimestamp: '2027-01-05T17:10:36Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:36Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 98ba077b-245e-4eb5-8298-6ba7623cd3bf
      creationTimestamp: '2027-01-05T17:10:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:39Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:key': {}}, 'f:immutable': {}, 'f:type': {}}}]
      resourceVersion: '18'
    immutable: true
    data:
      key: 1Sk1aggK/t8klpUGhkfHYFROeEGhs4uWo1EERLtnJlQ=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 15cb87a3-abe0-4a6b-bb17-69a08a89ea12
      creationTimestamp: '2027-01-05T17:10:39Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-05T17:10:40Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:c3f97aa629cf3e633cc916e229f6285f229f108ddedd5add0565caad1c7fde21': {}, 'f:objects': {}, 'f:release': {}, 'f:sealed-values': {}, 'f:values': {}}, 'f:type': {}}}]
      resourceVersion: '32'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIzZGY5ZmM5Yy02ZGM1LTQwODMtYjE0YS1kMmI0MGQ3NDkyMzUiLCJjbHVzdGVyIjoiYmQ2ZGJjZWYtZTc5Mi00NjJlLWEyNjgtZmFiOGE3ZDA1ZTI2IiwicmV2aXNpb24iOjIsImNyZWF0ZWQiOiIyMDI3LTAxLTA1VDE3OjEwOjM5WiIsImZpbmdlcnByaW50IjoiM2RmOWZjOWMtNmRjNS00MDgzLWIxNGEtZDJiNDBkNzQ5MjM1LmNhNTBlNzJjYmM0ZjEzNGM4ODg3Zjk3YzRlYTFhNjRjIiwib3BlcmF0aW9uIjp7InR5cGUiOiJVcGdyYWRlIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjIsInN0YXJ0ZWRBdCI6IjIwMjctMDEtMDVUMTc6MTA6MzlaIiwiZGlnZXN0IjoiNjY3NDE2YjQxZTVlOWE5NTRlZDBlYzg2ZWE1MWVhZjRjYjE0ZDhmZTFlYmQ4MTc5N2Q3MGFhY2MyMDNjYmZiNSIsInJ1bGVzVmVyc2lvbiI6M30sImZvbGxvd3NfcG9zaXRpb25zIjpmYWxzZSwibG9va3NfdXBfc2VjcmV0cyI6ZmFsc2V9
      values: eJzNfUvPZTtu3V8x7jiIxZcoZpZhJplk2OkB9UIMtNtBdxseGP7vWaxGgNq1GzGQifetW/U9zjnf+SSRi2tRFPWvv638wx/+/Nt/+bt//S3orG2b+pIbTeg/E779u9/+lH/c//UP//t/5X//53/87T/93W/79PRt3SiX0dFt5+TO1kK1x7jiktw0mtEc02z4aTT43iY79+D6GZPi1sfb/MxDx2+f3Ebie7/73W//46w/nb/U4z/eb9a/f7/zL/n3//JPf9r11f/859Ya/d9n/Pb73//1s5t/+POpz2O3y63t04Y2mu2nofy3P/74yXcvsa0hvfXTpbO1rqOx+KbmNluf+KyPefude0RbW48LL5aVpFo/44xh9dFzWLbRdl9s6effG8X9hz/9+S9/axh43f/jZX8+65/++P85/Pbr+Ik36XWPtD6vqsfipcYYwl6bx2qkO0T2yuPKzadJ7k0Z3MXIfh5/toxjjfeOdiaNL47/NQGxhIf2A1uORRHnKLtlhxcwDBir2U6adw73y7ynJfEiuvcq0bo/T0DIlLlS5MwNC+hfnICXByySoAEfuINg+iKhTttGW8OIvVBAyin1EI8JrzhXGmPwc92zhX+eAJpGlHJ38wGH2V+cAP51AvbJCVtOeDtp61yuLtQG0yWd3csLInuTvOR5UjyZByU+V0wB/TwBHGP47FOnO+DskxAgv07AaI3bZoHPR+Scy/axYaxblvc4HG2ugMs3i9bzLgUS+k7ARWt5Hxbg+8hM2MlaE6DxSQvQXyfgAM0I3r42CWAOgezs5QHzFz+xxsGkHbZ1VdKa2S007LKOOXyljZ8nYDsx3qu3OMJz6xcnwF4uMHP7mLD75cZXFL//GAS/BwiSARB7p2Uyrjc+CBeDYeXwg7AzgXQ/T4C6IODvZg1vuPx+cQL6rxPQ5sxaaVaseAqoSDvw+6vtpjdPLLhu7mQjTjaEgfS1MXhfd+jV/YgCiJe8Dvc95cBuvjgB/poAoHoxsO7tgt8MGDfigDQJhLIF6Degg/rqDt5jCIu+AAEO3nSbnR4/T8CVHnse8btm+I0vTsD4dQI8aqQwaTxviIHRpgH/EdEOgnogOoIcBh+xY3GL6MD4b6h5TsS6BxHqCH1ACYH/DDz679LZ/4gJiF8nAKxumek8ChLct8ECFLHwMmhe6FGQoguUAEWXtUDz54Kb3wlSuO/UeITBoAY+peBN9+Ll9MEJeCsBUpm0BYRwn4r37W7AIF7FcHoacQGJMQ5c/4Lp32HSSeEWExgBwHsYgLojMsJT9OL3+mIQeEuBHHKib/hudDwZ3A7jXzFkAuXg06KgiqSlDOAJVPInSMELFb4wnhOA5yN4akvEAszYFzHwbQHavci7cNyjgDl3XZ0w/sDwJtnqAkCk8OzHru8FgiiOSThn9lz9OQEwGMZEyhk85yct4MWEu94JPTg3gH+3vsEHoek0unXvYAR+z5xnbZgCgSrqaqtdQQyAdqxHHhCQlKsc52rG1E9CwIsJn30B+yBBgO+JAYioTYwuQAF8UyTA4U6aeQcUY5xmEiMy+8IM7POwgD2mXO5jWzmItC9OwIsJg76DtPLYiPUT/G/scwFxsPWrJzAQB9p1eIVkDN3UuUMLKdjQDMT6BxNO7pVSAafim+xfTAfQiwmD2jXQHQIODmAd2M5aAVuYlFABFBC4iH+weKCktUGVCFm9tPJYg6b/PAGYNsF7Js1JzPZFJkwvJgyvXrm1N2UKeEKxfchjDdVsAAiYMjs+H3YkuoAJMijBlhQQHrsPHuSiPkRl9NCZ8kUeRC8mbM07QbxRB42/y4FhnB2MD8FPzooO4Z8JCNCFAIe1H4UHYSAHy2AhP0/ASHiLOd4VcohtfnECXkw49iY7q3KCm4aTO8TuxMAP3MBAfKAW7xxLoBR9ThgHDF1n2GZhGY8JIFFeesa6zODQX5QC9GLCsSLaRNwmOHtBGwa3E3EAQB8weqpcMdSCF0nG7EzbUI5b5oJ6BCN8uADgMWaHfrI4a3wRBF804OARgB4gf0L4YrVBfmcT98OK5e5QxQL6fxH0tbnxCckcAIAZkMY+fx4/QwLg72wODbH4i1GQX0wYuhYGT3euBi8QCGByEGY/S5cOoOKNLdwkTwtQgWASNgEVhuCBQzyYMKsQ/AjTYoNBsb84AS8mPOD+qq2UHXiwCqB/zY6ln0MtO76cDACMG4gRp/YPIBYiji98DWH8iIINCBmtAQphKvZFIsgvF9AFq4Ya6ORtg72Cy3UM1qEOtwEQ4vYhkgx6yKshitAYJZpgH7fpLxh406GjLqAROPlNCHgxYQhhqQyQSuu8ajMIMOckcmlsLCXYjnfA5J257OYtVuBnNxCmy+QPGgBCIQH7d6BFAxR+cQJeTBjaFcyOMLC9G0PKLfCdYwsuscYelw6ZR4ABgiEEgHLShh6EYgKBAF9+YMDYoBR2CRPZxrEvTsCLCUPROBliN8J+O4wpGoj3SyB/2sUaw6JnO9ABIHdj7gu/QCxNV2CB39UeURD0CC8IwntmG1+kAfxiwgcqh3gjgEPFrRxgxspeaLBXG6veoLvLPCfnhUyGYp6t9QsujNhoj63h2jXo2Y83+AJe8cUJeDHhdUYiqF3poD1QwI2aLQgkv9phB37HUCVftWV+uq9r0E4275B2pZ2HGDxw/nEQBPhocn4xH8IvJkwYEJ1KfJNeq0S3JfgwTygAhMJ+QRDbD17gEEmw/ovYcLpZ7Xvs8+ABWzrhW64ILBafTAm+gwDofBfvcmxAwkzne/w06B7p59ylCHaGxyELwXsvpihzHQdt2qvbeWwLeUXODQDUvD2vf3D8rxiwSNZZmSCv0HaIhubdoOfB5WWvuRH5VBaw37D00ueEOJLZ8h5S7uuBAJBPwEtJKq78zZTwKwR4cO6GxWYIOHCYPQ7wDlgIUQRMMOifNjpnAw3SfRAKMFNTJkMZRufHloDrLstPCrhG718MAa8IoPPuWANubSC+cvcAFF4DMz4/kkHjSra+EBbGxcLaVkfIDKhmxIDbHskgtyNLUjbAwXJ+MQK8AgBwfM7FdntA4V7AX6tt736B8ogGy8qc4RuICO6wBYTAm8J7776jP4ujmCCiV4NgXp1lfzEX9MJ/A6mHpIfmO70POh6AwRNrgfD2Sep4bMTyBgI4oIiPX2hmnRF8zuqPAGh7V6VN7ain6f4iB3wlQnyOynCu0bex9NFXGfHl7jBi5ubsrCEs84IltJjQ0lC7LRooM89HIuRYLC2itPeF03xw/O/tEKF7dtXCzCkgOoiDC18y8KB7nErttnX6uA0zUlSIl5J1GLngFfxw/4BOJjiAXM2Fafvg8N+lcWlspyQdzxAo4TYc5KchwkEcaR/bhzd1mvhPZTsThDGnAwMIxv7z+K9GImS2Fot6frE28J0FAU+HxeqZWxadg6C9fEAN9kD04zzStk4mmQC0C67cFuJAJYrudF/7sR1Gu/vp7TRdcCb74vq/7N+AaFLSNzYvn7pWQARcGYo1VDm19ppQST7uLmU3Ex7gHUi44TsP+guaVBUTqxhU5BdLIt45EFD7cD5bdOXRI3dMcPisjQ9EPhg8H9pToAk7DRAfmMQcbIY4CAbUH/YPRajGAIW7aSN4fHD8L/oLXV/FzgdAn7PjuQa5izgHViQuchSEGEx3VcJjJIPzIxCMeRcMofuzKIpO9OSojZQ2yb64/i/6K0K9ZySRjERoi8ELlAjiJhQCn51GRhiW1DOgibbc1oEXUI0Gf3mE/3ldEipxjHFSP4l/L/pbJR57tMFVALXEVj8O+EOUX+1UUjNg0ZUJCLpgPbZh2wMigRUhQvcj/A+mDbnAY8OT5hd3w9/5D8lFVRrP2QOQ1jg0oOB6wX5V/wEZeeJhrm2ys3se6D/yKQFF5PZYf/ClCQGoXXdWKvGD4/8bG4GLJqh/bfwRYnpqnwEtANIHggO8h/Yb7IN796uOhc80sQZfv5ifR2n8CjLKKdaj76kfrAvmF/2F4Vf2c8xDBCa44AbQfgvMT4F6eQeDFZYWEJDkC3pEnjajAwsgk+V5NmJMTFvlSBEgtX0w/fEKfxd4d4mx9PjFq8Spa55CtkGaaiaIY+PU3ii4vmvTHJtuFyz+VZuP5R8IoG2It7uCLb44/Bf9XWRYKAwXMbCzka2RehpjFujHxhcWs1Kf0g3IH7Zz07yGx2Az+cx+aW/90pmR3ioAfnD8L/q7702w22zwcIgfUNpm2Uelw2HmWE1dwrD3OWIAC5S9scu944IkIWA+zL+Tnq7XoJER/j7o/vKiv1OcgNegPXdyw/8Ihul8EQohixdfBEC8toHZtQMp7BdxEYRg70g8+XEsordKIO87t8859IOlQPLy/3WuW0D0JWQfpGAH2cPqgutOPkJToGURBHoHNuwqHLeATsLcXHKEzIf8VWWJDe2jkMp7fPBklLzoL0eV+FHBeu3/wByOZZ1pHI1PZ6ADuD5PCIFWRV6XBwaPVR4pYMb52AGcrTeE0AFW7KqfHP+L/gKrDmJAHO4XHBcuzxA8d1qM5QH+jxCAV4IFn0zX6VUjDlNQRozkZ/aT4p5ssvbCh/VJ+3/RXzHEe2N4bfMqcK16z6FY9UDk1w4jH0pV430VAe9CHLkDFSFuer/3uf9HrJMFzDFtnHM/mP2XF/3lnL46tAwPp6Q5QPqXwxfEBj65VfrtVSXUoez3kTZjHJuCkAGvOI/1zwmAOCYIAOTri9XA8qK/FadyS5VBJhy+wMtPxxgr37fbsUHTmACEEMOJgUnxJBBFsCSA4rMUdIMSuGiAHhEk4gfH/6K/HFhjAsXrp+wcGFj8tzVtHQOMaRCyXHkfIWAbiBECZN8bD8vMX+oAa/cXtN86b+e5Poh/7wIQO3WSmZpUKaDMG/0OncD2ccB8kxgBXVo7evOs0QF5VSaX9xwLk0f2D6oZT9YizDT/elbka8N/0d9Whz5AAbu0qvGwY1qJXjDbC0nUBtnQvW4bEECr985V/jjm6Obp4Y/xS5wru8oACXpRPpj91Bf9ZUi2YZXJVqAdpKCB3exbaZDeDifYHm1IwTG4SYehRK9Ds6BKWomjZ/ibLgGNNKEVQBTmB8f/or94PdAPtN6Y2e1WJhj0xtbcEmqNRz+EWfGsg+PggEBLjn2AERM+8sz+Q/QIAmC4+YH+++D4X/Q3aG+xIj8V0S+4MI8GIOSEKq4TjmMK2L/OYkcIaavPDluR6zmZx0P9HyoA6XNwrJT+Rfh74R9hveqwl4PuzFPH/QaNhd/fBpj8PTCBVey/bY1VW3ur+2jzrKhqUX7IX9CI5MqMt5jB8cXxv+gv0JxrnwMGLdUKpJVZFyOuIxEAvbl+HAs+fckma6cBJ+VU15QGCvRsDDF6B27GOaTD9/xg9lPf9Je2Rawq5qwKwB8H/QycsFKc2WoPp4oaJ4gd7N9ELwwFvhAxYB3teRZKg0EXBjzkMDjDB9M/+qK/nYXDKrsBHTgl5bZd+X7gYbtAeD0d3MB2i+oDAFgcd0IYgwjNZuN5GI789qA6N1MGND+Y/dUX/VWzU8UtM4hWpXXEtIPW7Sm7VwK8V9VLm4ZBhx7amptndUshbpi5x/gJtA8iWXJPSIEPbv7rm/5ioUcVQIy9rHZtXfZGNLgKuXerzw8G1yELrkDxFg9Wl85rtGCR/pD/cBw8eyI41lGAL6b/3uW/quJA/nW33wkFQEMHyGD2H4zX+9Y1BBq4+NzZte0n4ILH2piZ56F+ISTTqiuUWiKsfnDzy170d64w0LZ55zaZSzwh8kD2EPG881ENY2m9asA3NwMKYI03uOKungjyoD9wI0xYbZwEJ33xDIi96G+OgnTSSYhdc4PVYa2nX9I7liP28Y08EMYaVSIJpBxGx4AClf3xR/YX4qf1XFT5Yyb5oPvbi/4uKNnsfo7AmwmoNtqlU79/rGvBhMHJoOQdQY6QAGPB6o8x1oTRPOlfdkjjrAxK1rmZD47/RX8n7wtzXr7pEEH+5fHAms+hAbLjO4F+BqsGqBEUIMG5CUt8BYHOnut/m+A1Dq8AhLp80f9f9Bf0DoGvRV+Ua9Y22I+WLhh/D6lljKEgAQw5kO6jK6jRrCppabMKhh72D6KMyIj50zn1i/THXviPX5MGCCB8f2PJGWr/NNiCVK+wiIDE1aX4jkvz47MKwiDvoX0Nni4P+gfmwNPHONDQCbj84Pjf56Dh+HXgAWqlOv/hFbtXH4hqAbdhyK7njt1mOtVeSCzwXhh3T55CNx74j9CP2Fnlv+Uq9MHsn73ob2W36yDLIBBfIF3VtXRnVtrXQPy0AwQbz77HJsT9xvf2sfq6vBIR4OfxQ/OdgQiy8VbfzH7bi/4itiuETmoMHtFoJFaaK975EZ+9TGHA5w0I2W1O/Lv6qMgPV6dn9t+5i/qtvR+EzvVF+38XP3iv2v6qe84Lybor8SewACA+XwPyITRCGxpYItg+6QI5ntCLkH5H5uP4l6pV3fg+uxGPL+LfW/0m/4A1zAIJlpnAc1ozo3RLhwGAHrJGrir7OUfHnEt9nrVWq+5fPw+/n6i9hAYC3Hu29cHhv+hvATYMuhrYXK+OprJT2rYJtSPLQOIJQQ/M5whi5KY1zzZEBmCl1c7oz+O/iW9ytYUDj8LHD47/3RUTHB+sZZ8TsTqE0CKyDrFvna9sygZJ74UBU+zqPaA+YEWrV+3Tofnz+Dc4g0A1MdOADvxg9qu/ewA0cD+w/w3dj7Xe4YB53qdD8EP2we3X6PjK2BIugODfsrDNt1T3xGftm3qC/k+Ek07UP7j521/0lyuJu4UgfkEDjyPqreS1R3PoezDB5qB5/fZIABq+mc5ZfZOoTr/EA/5kI1LoxIwRZAB/UP70d/aXQHINoq/dGy5AMPzEQVE9IQAE1dkIeNfqwINObXDukVXdgSAHiLOH/ImYZ45qoSaVGfhg9rP/jaNvDiZTp1hHVmfEWFsR41uDfusjoHhhz+C5daqngf3YJEAkpiPSq1fIz+N36lCJCJZ9dtX84vq/4l9nKHZ1iF0WxDvm2gn70QcxvJTvGgxMTLCfxQZSdIfnBRsO/M2lD/yzdi0Z7whORfeLxV/9RX81qwkkzD5mdlB9yqoFo0oKmErUcDQB9UQTwhYIPxK2Uk0zoYv6M/sJWnTq1CxX17j44u5Pf9HfOqnbtMh+tTlAYKMqcPO5azN0DpsQM8sAddX9ZGevmr8NggiOm1UZ87D/Joh9dYps4w39g7X//UV/F2ernl4+qp/JKTWsPa0lHAOv/dHoJs9A0K9dYrD+c6ADa8ay75sP+g/ORKPNvUYTYvtg+uNd+3MwCsh8BstXEnMVSPcLHphEP7o+SNMG7lOdUMQrMzJME0RngSU/1V/rt1IGHBDHt31y+C/6y1Xl9SP5IVXriKjemh46k1Ow6Ah1rdK9De4BIxCt8w865J4kK6n78/jPXH46KHMb1Vv2g/THX/TXexVqZdHapVqNjH8k7q16BG9got8Vs0oAYM4gCBLrVgUYAp/S4mdP9FuFdPgCgWSqffHol79rf9vEmmKArjBn8JbubZKs2uXR41z5QAqueysuonq7/fqpZDDQj9QexR8dOtIcfMH6WKABHxz/i/6W9u+HAFt2Qfk7LPvc43UiDjEweA45ghfXRQHlAIiIceDeRnVPBj2Ln2yNm+lRxwf3F3vA+Tv7i9g+qgf8AvIveHbrbSX0K0YK0nug/NkWUHB4O/PY6uBEdTQaz1n32Q47EBATdJngSACOD4Z/f7fBrKtQQqSaPGgMr/bfaT5ajpKAh6s5qFe271SrVPzd90fuW6MqYZ6NUCGYbLEaV0DNL/r/ux/8j1sc5hQWG/tU9XuHFqytH7wslos7g/xUc1TIur+2CEMokOqO2Onh/1bN4qt0tO6EgVz44Phf8X9O8man0tbRSuIxX/Ba5mBI/CZV+5Sd6nBMa1Pqsg9oobwTVtOWP+RvdsSNVuWB7F2+WPvq76NvGqFgu+AB7TAkYGKkXo3A2xbTq/cH5pf4w7oDJcAHWbVaoS6+8lz/I7euE6nU0JlfLH70dzN4Xxa3qlt2NWwBqSnGV03g1mw7EASX3C21C7RgE5sI8vBcGAvXK57XAax1NKs7lqbOLzb/ei3/LWbj8P2MjfBVvc3wB+GwWwe9I9hyZ1qnLkxgr13xACmu3ChAQPKhfmqzXKzXrSFy836Q/o535weY/xgbT9v9VL4LClCbb8T3moyMfqooDhLJywzIslld+mJ0HErgoX7qYp26XcIyL83+QfgfL/oLs846zvfjKhNB8AOpp7DoNAJo1hyjPcxANWNQ47QtgP4FD6jbpNov9M8oBxyqVQv9L558HS/6y2FwdtA9SokgmwxpC8JXbbHVo1Xvn0WzrkoJqWOheqFvR0Pkl5FP+IOS4juzNtAvhNAHs3/jRX8h+sBu1iEsdtU2MmS/m8C8x61WoLUHDsqnB3QAPFkx6MuLqy0mYqLMn8dfeZJqgU94GLLig/RvvOnv6WA966x5QXUd0A1+73UJXp3yBzrI3nUl1NKEpLkYM7EQomEd8t/7Mf469AqyYAsgwuDBHxz/3yh+EwR1Ww6KK2Pjl8e/cU4HF9bYgLjKekDTNWLg2qleqIds7cTUyLP4I8CMBewB6lF4xQd3/8aL/l66Tgmch7izs6AFPM3YdM3VYjvEoED206kGETlowL2r900XAWQ+Oz9OqQrhqMaQrn8tjPra+N/0t1cZn2I0Yw3In60I7tSp2hxxNccfpmN3ID5YQJ0NzQRdsOvVHmT2h/zVBDeS7DaraOyLd+KNv1X8AH5Xh7YEKpdhtiZ12QVMvnjvkC1a6QBH7E+tTcAZo8+6ABNI/+x8EQLeh5B5r2ye8UH6O170d4PaVnLbC7lW4w7tuoZxKteZaIB8o6vVCgy6HrRemPdgWZZbG6TuA/+gHSijsgUBUPng7ve775tA595qgV2nlhzMBxied7UmK+vse5U5gP2CIOioDtG6Ukvb62on95P+cW5MH2lMRMgvNj6JF/29CyKvHNmGXqsNMLO630KtTrrM7pgYBH6vqu6rUMS1EVT3XAAqLJ7Zb8O7zQO0WGDU/Ys3IcX7KqxW91scPC9kHK3eLfCD62fg89gs8ySk0GK4u95rq2rjAA9VJqrzeQlKXSNL98cBisP9x+UAXxv/i/5ez70R54CCVbF+opp8c53ebLBzBzDOLmcj0GNYt/hfzh+nQSEQ0uSR/ebaPKDaAcWPG+OD9DfenR/uAN0/CPFzGkBuj9MBiL3S/jByuPMGn6U67KF2POqECFQhEdctSfTI/v24R4TXrmtQtucH5W+8G5+NWbd9bgB69KYY1zTteB1W26vUS8mriwXgrG7I5r0PlrjliWLFT/+vJPJo+565xt1fbPwWL/oLzx9A+0Xeq+E5M5Z5Qut2aB2r20Cq1SMej3Gzwx7whrUdcKpPzvql72kfQEfTqn4+9Mne9/HO/mbR1ZbN6qBfNKqarplztm3gwvfUJQBRezkXhBDoVmcES9tgbvp4Hv3t0kbQaM4xk7p+cPwv+lvHnq1u9iGvSxCGOLTgjLobDjNQAnhe6xsQCFDQdhAuHDz4RweAJvch/9bavitTekwCU/rB8b87P8xbdeowWJ4YtkaVtVSCd5pPHqDClQOtYm5YtyoEsEMqeMe01SGXZ/FDXRS/6nwoGBTPD9a+xov/IUzfI85YdbGAxrGovf5QgPk+A2CGqO4DImADA6vbvbW68XZ1Kmr8rP2FP3D22hzx6gzzHzv+f8MX//Knf/jL+XONueFn/v73//Z/ALgxt/Q=
      sealed-values: TlFTEahhqfdHlJhbQTkLEExm0EQQqb/IxiuqZ/sIkIsHCvdrkk5MrlE457iLkdBlRbG9xPRkpboHrey4kDVn2SfLls/ErDDYWVWacfcYao+R5U5DtPr4XvIhkuTo6/w6kf/BeSu4+w62hsiGwnP9AVhpfx0QQHVJDWfxQJWEkrv8cA9bUGwpDxYysRE8E6R6LszWuXPGpJ1BxbgruQeAmWxXgfWAn3zUEZoVuCMOvEhkePhrv1IoTYUfdj/mysE7v0Uhh3d8cNtt3QGGmjAkmRTDTaU1xpvXSl20qrh9lRQ+KhWwkli1mwkC/ixSiw3MdDZvtMyUag81b7PqMjnNUif8fA/CKtJpvi88XqtgL1kYP3BE/EQ3lnu5lAQaEO5IIS2L9m3v8+qvNvYGclRxJ7YpcRCwU54iYcZDDHLnnYda9wve+xWE/OtcPP4u6OFah68qlcedI5HiKG+o8gjlOPPUQjYMkoZkG1JIcfwgCN48ATm/ZE1vLt5XWF/zKJQFCiZbVZUhTa8CczACcPFc/05/PjSAquaZaO6Yw2RjvV+G4ZLHbjyY8YXRdBD3/dqKCEQKJMKTMXNy72aD/F+lsPt3pQnGlTOhpRubtaHfc96gMyXiN2CN9kdrdRfYaTk1dmrlmlCnO5HwtXVYMnX/4oiMpR45fWC+TrNaKYbj9Ghr9SN4PlRc7ITHy/pD7KuKZZ7UjfZwob9GlsC4waM1SD6L7w/yekGufN9xmwkXYcL6/wOTm6mFxaB1MwRTbl1EVCAB1TkAESkAKEU0t/wiuraLcTLCGYaYH/Eqw42fmeNLR3OsYe27gB6/AUA7tFc/yNxuFxW3/RF2XVwDWz0dg6NBowNE0bhtb4oE/mu1HHwtCV7s4NxCOhGrjmrhq9QC/2fxRMKWaijlw0R7HMuM4tHrGCWowHNQYIyRK4vCKaBYNVICjHG8OYGN0SR2qNUq3T6nMJAq67/WYFXX7tFyTCEyG8ANGgri8ORUWL4HiP8MW/f31Ec7+BbxBVaNBMjrfaWYKh1GcWRozG/MYDNkKIVta3Vbaxgmspig4sN8GxXIWKiTN+ESK0+ZMhoS8GhvT8mhbDS1/E5t6nEgC86Bskk9BlYbUfTH16bhljfDzSNB27xxLdTA8KVA58byNhnWwuZd9Pdx7iEtSllpLCwYAvvcjgOlyM/sQD61iFwVwJY8U3gvsWSa7pctIWUvdY7YN3xMEIvnhpEHYfcvYCD4kXqd8VBpjI5IYfyIui7jfFrILeCrElAniC3oHt9CMZtMx083f0QrSOr/b1E52ch21fn3/SsUdcRKLRF1ahpWEZlWYYJ9zuqV6cbRs3LN1m/PVuIQ7NaiFzQ8jf4GK1gIvHUReASs7M7wZH/ZeCXEjBRRCKKv8nNWsUKg7oXS1G/3uB9FaIKznRYYswFfz5CHntgWzjyRqg4Bpe4+tsBUXU0kuxmhYL8lQEdiCUXROcuvNMXM4JWGHd7lFHawg9XSzqeWCyzurH5d9k/MDItovB2j7NF3q63UyeU4YByld5JisysRQxiy9qze88xa2gu/1MtjV1UUmbNhuopfC/4yA1tEtfL62w0O+ZK5MHpj40p8//WnKECHOENmHL1PfVp99xL/d7JDySPKbJX6BX9TMnTHCsQTOLQ4ibxBcskxsg8HbrvmJEt9xA6vWzbCDrnBvVbMROPWFG3MKJKxoJlCX0SsZTOfzkkkOD1FtB0Hab7zGHhE1RBOZhBhwV/vYC8qIowr6NSgE3uVnk2zncEthCwgL6jeJHz8ZpUBrhEfBw72X18Q91IS/l25riJVrF10H25l4/Vo143l8yUdRPL3wU6ZwwOurmXii+3HxJuqBPRHLUHqmfK4SzumIWe2RrDIkukCZuHxDKbdocUX7b4u9k2zLG0ipjHPIUvhJSIENUCD//CsN9z18Q3aiJ6Hrzb8L2Xwq8X2YeXn0So/QqiG+ho/rDn4NLDK7ovTkCSvD01j5Yf9zq6FZDpEWOmCQGndsaCbOFrTZZTdlBqBG0aTZDfob43c6ryiAyeMPChVhNyqcgMKApPiLqk0hExM9UHkC1+284JmnjGnVDYEJtRzQHMFeFU5rTNgLzUHysbxATtzDf9rLoNKB9ZYZvUJtu1Yl6T7TYijwy1hJwLT5esmYLkrq62gEAMGE9lcXx1PPrEvqqVi3P3D4njJeo7l+xFNRCuT44XWB5cjoG8N0FkGDQbGrNYYeGlIxHLcE3VOkpksORC6AGuQYbn/kGfdz/cfYZOGXb8uJvbxVdteTaMnApVcbt+qR7IbT1MFhMOvH7zrEB4f70PwfRAANMQFHgcIiHfBhF6p8KnHTGX70pcB12L9H6yAngNZzEl+6w9wbL/hlsy/X8FA7v83tvIFrmvhHbp4D+NfoFN6OMqrm7mstoGoDltvx5TOMNd0mfJCwWUNyuXx1/i1Q1hJk8fR40LigXqSq3gkDkgPVxIyOx5KN+OcU4G+rMRZHxmjfOS6wLyjSnWj3SpV1FufUz2ITfx02ACAoov5Df0+EiMjyW4CHAdUuxcWKUyqAhn9VMeViJShumVMB/rpRrlPAr4R3Tp+Vk/rs9O8V7W6chBywLMwNdoEpWrN/cfkDsPw3sMaqXxEAb9VLR0Y4NTc+Bhh2+235igyPe0BfjKyWrcCP68/MvaSU9VUBrPn4rkH2r115vcrte3625kQvs3OVBrCXPi4kXf4FL4jet4VbwgjW8aJvlTLEH/RFuBfDvzRMcpQ20hn8fSCK3bDNIRnOhxAZHZnUyKt3ESNe4MZTvkCc580naiKRAaF5KK9Bnh1FRLj0leOrho4Fu8U5fe44oWuJKL1+qj2cvt5I+vwprUi3sEiSbKcNro59kgerF/biQfciUHXbPcB0/LQyIB37stZEm7uM/RBo8pMCx7z/JCUL3cJxt9ZeBrIRqaT3a8fkRJuKRQukoGTLpMO1lnBzzZfMJIEsJV2ldu0yBszC23FH1ZIUCPcYD8ItKow9iTAYjK+wnhKYgaszdjxulTBkjRS63CPhD49KqsftcVAJfe+5c6ohNZztmsROgr55a7c/3pLl+d8jNjousHL6JZm9AVtyjpFzkW5rIJU/pweJLmTIR3zXSmYGfZG7axBqBWvTQsPo/k5KUls55Msf7oDfyGfAW3ILN4mJaISJKCX5Hfy/i5zliU4CRebAiqQ84grZMYbpfF+RVfdi548ZWy3tR0vXJI/8XuYCvCwnP4DQV5wqfqZFedRiX+l/3vjWD/gy/wxIzxNaqcuwEHJpH7XvAC3DMe1PYaUH1RsiD4htJxMin2usl9beucvJ14o+7+CKz1yDmt1Ur1jAKO6ucYaLVDsM9rlRlBkcgL3q6uon/EpNwBNBzPk5hM5QovtsqYA/W5OQD3NzLXTuB2jf0HiroGIqF4JHeBQcLu78ctpaC/7Wi+s5jwdi9JzJKbXqAkdfp8bxNzn0ETpsQ5ybqqM9OiXICltUvg6/ojX49h24F4LYsDxRZCHUtHHRI5gj4uexfdIQi5hCgkjjUmSN6nGhdWmeuJPn7V3PROjyR8PGsclVW+CmnVXxFD84PWpVZ0hnRvIFhY0r+uwy+0WSsKzgXtCIE0fNOX47hMT3eczvNXEVn40k4qWyu1evkD7kiOIyW08ZAugehsFf+65AOJivJQpd7O4d69PHamk4RgGujG2j8hjA9rqveR4sbrCugUU8v1j8yVFejjFsgR8J8CpkcaA2NZew03Ju3yWsPfDU6NukO3rGhL9C2CX1JPfhKlVbRPSCi+oVBI9xsjH4N299U69n+i9oFuzYI1PnNBhoFoy2bl76psG1H5dcGLQB/MPSdUblXkHmqBIzt5p9+7TeY+TUNwuN4w10ZCGQQc2IXRDbeM81fopJHoP36KhupXoJxdyNdtiI9yFt2imKLHDHs+oWXZ4SPogxx84GMRY3HdrAyQpHwfWCyPMJHeNIXwgSY/38zxFniiORZQZbGy+9RxbLMF7rcLdX0e/imRxmx6sZSlvJcRt0CS+zquNohZ3oMjxmRezH2fbXIqwwo99D6Po52RCQ2gQz5HRX3OI9vg8s/iayDDUrjf8nuCAZAzEmIDXEcNOiPulBsH53QAVN4D5WVBR5zH37tupdDRNhiYgzNIdeJurOGCoy5F5nWZzFd6/5uuATBqeQoZsWlhl7tPjA3gHPcdRjdjXIw133zfK4+9a+HOLE0GozZxYjQRtJHooTBnU4ZbTp8TNXFXHySalmGbapYVrJCS+CmLKpkky7Nbz06enq3sqYbj9sOjgmnQDgEJBKLacvjwaPsXOdmyIekU6HxL30e/THgNElOgOe+tUyDuxrItKEHi7w+2IEDYFWRWtagDZNinld0Uc77OEwSmyeMbFamouoA4qIWYqZtdT8SGzdzRTmrwwlmNC1HBbE9t5ickLHNJpr6f3tJ4CcQ50c3JkP4w2mpcR9tjuyLp5X5ARgTt71HpqGbFuI+6cxNGIDBLdCJISIAGD9uH5fTjJfeA6CE6S2xd4IdUbiVlz5ZAqxEnItxlj4RbQSwdiUouqQxX1U657ohs1P/h1n3LxntlyoLgpSCNshhLrs+3TQXLY+FjA2Eq6ohkPDsPvey8VD4ddhpb6DecHPXTbmDGVDBCZ5pH+zYJ4ljDKJ60N7ezI7MV9z32r0/M0XVi4o4q3Q4HALASc8NFkx2OMJO+YaxMvuWFhYn+oeO+5AZC3VmVNRlo7nKZzSDWWj/TwvYzN/Qb2toQJdStZJgaQdBYhXExXdeEQlHa5RKoXIXmFzPa+5fbxxvcyEkHEHW5S+/zzKcFrG0fAG3Eb2sAoZPA4rGRPbUoE2k+axymn70+2NN9qt/O00AuJfBZTK/Fn9pu2dwaG99Eu9WwzxvAkM/+g8Gh9d2Ef6vdC0xR/s2VGNolqhBAjWNUegneeDRrcAh7OvQYwpErMj5XXWP1SVCyz6aTBCO+Tr5XVVRi1cJoUBTVQmc5VoQx0nVc7pv886fiG8D1CEBHnAnKgt338MnQGnrPi+gFgnRDUlDiVK331slxhpZF9NlO/AqEECvth0XCiV5yRn6TiKUTtM4Spb2ZCLSwB0A56ZpWSC3ou2IXJcoKDlWhHd2x2VU/pGoxwVQF+NN/s+yxqTJ7j405Jtyz6Z43UeZ1b/UWex/QR47tvdufwUd7hYtfUkdPjQZsq3U4maNwlDvpY89cBkmTYKedOdx3le+qYjdncGFtjDpf/Cey83vLSy1IVoo6ICF4HZbR5iaWWQuALP/jT5vDr9KoOxJRL+frUl7HaxVq+8C42IptaRzCBFBl2jZzcmbCn91eV521GclAjTc5Av8Qdr/j6DVcUHi+3iuKDZDFcAI+vaoixu8/cyMFU33UaSvtasLDvcprcqSx1NUlbFI8sYNEKwRvoc5manuov3btZ8FHqylNcqRtXe3OdHn6tAyXt5mgfBTJyK1T+PxT1lkkGhqCy1paaVzW6fjbmW+7s8zPI4iJg73Cebe1E2vkXJ8cLHiPAZ6gjeJgyFkr44ObkrLykbcb2wHW1OQeUVOoyXkj7tIrmrD0C+m0jJ2LE5l/TXwSsmISnQp4B8G4KQWehEzYCk1qP+LI8MmVoR3lIAJhPprsqewtIt8Lfv+aG8CZPBTVGx/rXUvB0tExmccogM6jtkUMCqgbWK2QZ+cLGOKQsNPMJLZENiq+qvRDxIjo2bSTSdUH017iODdsNnBhRV07lasghJxNM5t3mq55g5emxoFDPo/y1w8WUjHzzCCK0cjGgolr9/Y4+V4xO9USCaidTlrzQiA0gYLNvbPkdWS4oM8QJZp9fUidNKwKM/KY88SwWq4lvnDXrnVZDbapzdThGrorWtyQEs0O+b32P8s0yzikclmmryYB35viwjSb7xQUm5KylLD0KASVvyke6HqfV4Un/m147STBAKA4CTvVWnlNWGXF6IkUQqgkXZpKnZzzBdTN7rcPGDHeZLZnJ3aal7SwbOOoAKDlMb0FxWyh8FO5pyRdrvWUxAplgMvqcFm3hTem/1uxuI48BDnKHkkCFIteBcRHHVdj/jKAsHhe9JAc5KlzcEdJp2FQN7H9Xv3QwYcldtj+k26CN0JzEqYxXbcow9Ihl6JtB73gtj09Q2j3vp3FhZ+e+DPAouErKibg2EHWOgKbWmMRouBGKvVSqJiWGXYdNNMPq4RAtwkBa8X2am9y3bGqjj09+TP0kp68MUjJPjTGuA3MR5zAR4VqozT3Uj6YxEiEdtOowMw2K4ly0WcHOeJ+izL4QKnmKXB2qJySBcLYQnBxU5Tu0fpTRQCL5jZywMX0JesU04aYWImACtVGfVlTTewzbNOpbUjLPFhUGiW5MZGKqWh6DqlGYy/gLhDi9suK2Z9NwaDJF2LNB1xD3aKeKjpV3uiYpxu9laKvTNE/+Fyzznj/3ihl57T68nbsaWQb2pgMKQP4Nw6Z7q834OFjJZay39SmRfDymXXWZEmDrcjrBPmDSMYNMNEdOHzBwUq6Rcg3K1nQL64OMlGwlULR1jB/sDt8FWZbRKkT28W7k01rbSFrad3UrxpEMOdmRglPORjFrnIQQrl97lwSDZFDx61skzt5jSVleR5N7Twyrc9qBby46j8mm6JX5PhBD2+PUeZJPwrRRBT66ejDH8EPU+sh469tQJwZ5irnyO8dc02wCTI+sCBYOfYBoaTsI0z0kcyGrhb3wxoW+wM7OUe5fPfo5eb0TT/2cER3Sjzx10R7VZ8C0cEiK+7j2T1+MYOcwuPAosSwgw12pWG/4ODBFpdzQ1yEhEWVPbI5kjvPMP+m6k3RkQh8YdCplbIb5X368/htimoYmwYApsGjvLgLlzGgVM0ejxXiN5talpjri+h+3PDCHXi2GQZn6Hy3aQrbzrUHIpbgFNwrMK7KQoup72RE224Se+hWuZvpBBbX1+OpoIpv9D4mj699jn1t/B/puZsw9vQaCahLXWZP0XHa/YlKo4LMKHhYuVfh8Jeqr4g9hsn+HD7O5EeHsQwP8GrKPkkK6vZBbHuKvm2YBopexUyKzzk/f+MvgsgGd6EMdp+tXgatnGOa2RFWYGqkEk5+tznehW22ENzDMtu/jVKOvlHi1QsniS9OlZFkmpSp+IPoT6ru5XhBSNm95AThEnguKnkD2vosomSKTpAIa4JahGEMnEU7IxVlEF9QSqar3pQ9rSSWT8E++oqxkckNq3hhRqP5ZfNc68V2QGiagHTOy4W4mw++xsb0QtuLtVl4TVomfukODNswqJNBMrhEFQfmG7Kd4Q32SDwXtl8e1LHKJNPmRnhMTkLGQUMz874l+bvZN2TYxtMYRbd+MG2b/5VxSrv8oGFfLGcajYu7J4UQZJPbz6jc9XPsessababKOGtBuAGqfrRK5J3teMO2WJgxpATgRZm6N0nK53d7/xjPS0u55uBXGKTURH+eBMTB7je1tpkdR/UYTU7qKJuDoEiDYzFseJGiK8gIJOnyeu4/LuRebL4BZUIVIK/oBeulix1p61DSKC6xUTPSY6TdoGZMLrfuxReS1rOMf/ZTh0Hn+5hwIY+DGLCsQpzrd6SF4oUp76DrzaIbiKRNiKgPznvMScqeOofe/v8oBxegcvZ2txsR6juZ94N72HitLSjgHeSnYbg587MAVV1DbBd9+C+F/3K6FoJ2Hdkfoci9hM2BxmR6ge+sLVDFmgo394BN2rt7FQ3IiWnS8SnyWosbUl/uGSEQEe3lFTLmkNFINyAL/G+EGWO7rBEV4kfn0bVIaUynBVJFKF3yTIKSVQiHXsNh2+sDRStccPU+K4aWSr7sGOqGNT4/w7XDliCuTtOc3RnZ0sbla6EcCPtIFPrwhKmKqwEr0p4sO4bCXjr+oNdGeoNsA//Ss+34Z/nrjHsd8AKAO+G6Y1C832kH43W7PRFRM6p084f6nZ7vTgdwHqi/PHcvwB/ujhpxHY1aVq+LrIUR199QBwUib7pUZ6PagnB92g02IXZI5q8kWAz3mieUC14J980I5e2oVl53RCaZCN9Sy9oJA4UUnSsMonzfSGv1FlQ0JOW7efxdGiYA6GQBzQ+gKJuh7AOuSym4F71ULSf4a/VPVKGVtKnBS+IBZdoXywXd3GxcqKE0g1SXh15bDILQdjtrcL6hmOqK+4kRy6TilgERyyuiL9clM4WFqgaQkXl2r7yhlWlZGE8NjhEHg/B7rJotRnNgUj5/NM6Iic5oNHN2UD2bFUJapgD0qQs6tQ+Ke/OmWBWWrS2a6bcupJMZME8OgPFpf0hF659D7tLl8MJhBY09gxvOfVo0rAYf7VOFnmX3ZKKP4V/hbL6bJDkeO0VAlCpBbKcV4/0Ngv02dLmv5llj76Tf2xHQ58olhURuAeZJ7qmHPqgwGYAxaSg2Woi/vlm41Yy8cAlmDirhLsu0IQs4tcalephasZlMoZQK1qSKxlNdhkzFKPgjhta/XMa/eKRmY6Gn4mGHDsRfEHdd47u6z4Bph4qaOC5fK+3DHvQNOXdkgOoSXgs1zdodiofZP/8BP0UXyEs5ZYdHMrgBhPIdLFnqYvFcbZHP+kUtDIL2qtYqzDdGMIJTuqQSbAdSm5in638iAeys8g98eL2bHSisGa08R4ZFvefqofDYG4nWMPuUn9ovWa/Cdvvjf/6M9ZJGiO0Art9EQl7XGWULgBcNyw71cb1nwa4iWofrvlRsC0OxpLaf+TdNA5aa6WxLAbTARrLlC4mLdhZE+EKbb+s6fWD9u9KAlm1yLpDqBHYV25Rngi9EkpdDvB1X/TGlbOkXWtGUOkEoenOi7GV3L2i2p9yO3Es43iRkFNeYRu7Nl5bURJdss8GYQA7NNpvrTiZM/BWFtIrYYB8s7C1AqSLvpVOPiEre+1X/WNTwR/8CL6rP93DY+JVWHUqTuj576desvsjOIpBqPKZVpHwqfrbRMV7M5k8K0SwYRPyftaY+rfuv2gKmQRc10IpU3f9A0pOSI/UqROKiiaTfdqvdr9vRyjmuEKtG59x0IxNndj9NqZJ2bvY5iOHA0sTtAKtwvFU/rjv/x2nYqdKMtl763EtbDClaEDtSl0mW0OXbdArmxi4gunn1uHewj6XXI3XpBdETSQvvoTGOtHTyTYQtU+TH3eZA6yozq26DoQBR7fyZ2IDK1mW7V+U5HuOx1JHDr0VQx48g5sI0i6DfKjZzaziAINRm031oIy3dETJpuFfTZGYw4UKaE1AAh5Codo6Iuu1oiH9ATG/1EMrlXHWSjdi5Y9TB3WTG69iPdvaVG2j3iU4eWXOWH2j4h17rFysj27DwRRNlnGTwvLiRRwiDqeDUDHekPlzmSR1Y9TrIdetoEuVG1zXXdi8H5yD0eXWAclV168buyveh1Au3JKtDUalO5Chx0tb9Ji5v0o7io6ui7IIkxGFtOfviSW7z/JwQhjCtyqY4CejL0kaHYY0RohqPK4QY2kvSXKt5um+AjWNCmJCHzV10C2zJADHFDvR1Yozgbr1HO2jNYfIi4j+3bDE7Zi8jR5g2lxO/5yvd0xQ3ggqyG8CdGwm9j+4g/+hARbWSkG5EFyF20W3qHSy+YAIOYqC1wA+maON5wLMHb5MTs/Hpndh3TKuy124CL+8M8zDDnQCWwcSU54AfqzxpolpMaI6/7SfHZFulEfdTpadCF8kEH006xLGEGwU2Yu+5pLRt4VemzrC/fJ8ka5oz6F8ugpc8wfzuTu3bII6hOuZLDyOhCXa6czSJpszJpe4wcMk++mHrr3T/k1W+8/UiaD3ZYfXNM09CQ5LyqeBu8tQ1bmhiWD/syYPjBpihl7+cOrMTYJjF0unmNDFpA
      objects: eJxlkDELwjAQhf9Kyeygq6suThGLkzhcc9c2GpOQpJUi/ndzkWLB7b3v3YPHXV4C0PmknT06o9UktpU4tGfrnpZQrCoB3ptJBqSQo3UGSIYS/ZNff188l1F3FBMzdl1wg5/NXVtkXZMKlJhYeBATbGYXPagvohYGU658D7GwEwFOTAIpZ5U2iwXSyuZGKu16sF1ZMniE5cY6ghwpBI0lzjLmH3AybsT7+gE97Ff0
      c3f97aa629cf3e633cc916e229f6285f229f108ddedd5add0565caad1c7fde21: eJw1kM1OAzEMhF+lypmDE2fzwxEhXqBSL4hDEjtoC90tSYDDat+dpBW3GX/S2ONNrPHMqVXxeHjdRLjOJy51XpfuxY8UDwfxMS803JFT4TYmF26BQgt9uoklXHhgimLvrLYyL+/P/zTPpbaBk0UkT8kQsfVkSWOWMkr0QLmnIQCYxAoYtQIvEU3O5KJHylmhGnsrp/V+iwJptHUOPaEKEiBErbTxMhvrtOY8JTQpG901OGU9TuRsYJm8Q4040n7XcsuSzcMLyun8FL/Evr91lArdHjL06FevId1Lcg7fn03sf75UWUc=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: db
      labels: {component-operator.cs.sap.com/owner-id: oharwwby4hfqgepg67s3lpuhno7h5l4phgvuldmub4reb3lgvoiq}
      annotations: {component-operator.cs.sap.com/owner-id: bd6dbcef-e792-462e-a268-fab8a7d05e26/default/app, component-operator.cs.sap.com/digest: c3554f693f879993bcf640dbb96bf510d1b48d956740375016e80a913d2bd332}
      namespace: default
      uid: 75032f70-9843-4a89-9f08-d56e46045f9c
      creationTimestamp: '2027-01-05T17:10:39Z'
      resourceVersion: '31'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-05T17:10:40Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:first': {}, 'f:second': {}, 'f:word': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
    data:
      word: MXQ5MEYzMTVqQmJx
      first: YzczM2Q5ZGM2ZGRlNzlkN2Q0M2YxMWIxMzkwZGZhZGEzMDAwNmNlMjBlMzQyMDkxMzM2ZmZkOGI5M2RmZjIzMg==
      second: MjAxNjQ3ODgzOWQzMmExMDBhYjQyNDY5MWY2Nzg0NGVmNWMzNmNmNjQ0NGUwODI3OTM1ZDg3YWUxYzk4MzQzMw==
    type: Opaque
