# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-08 16:32:12.230755+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: usual
      namespace: default
      uid: 5807c8d5-6e85-417e-8167-e07fb3fd6985
      creationTimestamp: '2027-01-08T16:32:08Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:08Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:a.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '16'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
    spec:
      files: {a.yaml: "apiVersion: v1\nkind: Secret\nmetadata:\n    name: usual\nstringData:\n    password: ENC[AES256_GCM,data:BmNI08eq1A==,iv:ZRk4kAwFeemCPOGM2stXzQgqSrwHryASb9B0BPHXnJ4=,tag:hFjNpieOwmn0UIolwdd/vA==,type:str]\nsops:\n    age:\n        - recipient: age19jxu02d8q3t8d5p9l383lq5y6ekz7sjwkmn0tq6ejzdelqrp83rqmjcay4\n          enc: |\n            -----BEGIN AGE ENCRYPTED FILE-----\n            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSAyS05vazNOc2dqRkhOQlJP\n            cWdEUUZScllJWFN5OWN2Y21uaGM5UHpLa1VnCjlRNllSQXNCKzczSVczQjlDZkxU\n            cmlsRXUxK2QybTZHbTdRNmdBR0hkb3cKLS0tIFBhUlMyNGtBKzh1dG9sMTl2SFdO\n            V3N2c1o0UHlrenBMOS9ZMzMrQTBJOVkKYp8WfUiFsx4LBAHjEdzr8XEHC5RKzvU5\n            Dsuv3ieE/vVlBf7jVuNWNEg3Fzo3JBQdQV1vAS9tT9XKen+PRnwbaw==\n            -----END AGE ENCRYPTED FILE-----\n    lastmodified: \"2027-01-08T16:32:08Z\"\n    mac: ENC[AES256_GCM,data:3uK8n2IytjpAlrnzOAAXqM9E/659l3jsnZUHkEU5nka/yNDnEgVnLpsBju0NMcwdQW+i89bR1jODtgCom8q4nVN3GcFgzBv+aM3fKI7ShARAkZxsURDOojZXopNsgPK1N78dgWv67dbL05LPqz/CrXeJ/ioDsDsc1CBNh/GMi2w=,iv:yV3Ot7a85l6zXk8EciCXqnidtKmTMPw+HtLavyOmkxo=,tag:OZmXpAAPZU546m89ERn53Q==,type:str]\n    encrypted_regex: ^stringData$\n    version: 3.11.0\n"}
    status:
      observedGeneration: 1
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: annotated
      namespace: default
      uid: c228f026-ff50-45a8-90d1-e4ca705be471
      creationTimestamp: '2027-01-08T16:32:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:a.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '30'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
    spec:
      files: {a.yaml: "apiVersion: v1\nkind: Secret\nmetadata:\n    name: annotated\n    annotations:\n        kustomize.toolkit.fluxcd.io/decrypt: Disabled\nstringData:\n    password: ENC[AES256_GCM,data:5tjj+Q/Xtw==,iv:9Xbjry6OVgxeUPMEdtQbZdmbL9699hkupfyDZ872bBA=,tag:Y7shwuUlqzTPjBrM9LKaGg==,type:str]\nsops:\n    age:\n        - recipient: age19jxu02d8q3t8d5p9l383lq5y6ekz7sjwkmn0tq6ejzdelqrp83rqmjcay4\n          enc: |\n            -----BEGIN AGE ENCRYPTED FILE-----\n            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBTZmZqMmR3VEhJZHE3alE4\n            eGVCbjFBRzM2aFJOaVJQcGxjZXd3ZWQ4cGhFCkppRG5qRCsxWXpPYVZrV2ptY1VG\n            UG1XNnVPcnhYd2MwTEk2UUR4cEtCOVkKLS0tIC8wN2xKRnFvUEtyRGt0NVZ3aHpa\n            TUQ1L3p4NVd0UCtxWEt2TnFLMXl1bU0KmziAqze509ot+L0/xtnpdcOmYlcQGjay\n            UAajgQIZm6vh9dzhrx0XocjOCows2f/Hdqoqo6TXHNA9qbBI5VzxoA==\n            -----END AGE ENCRYPTED FILE-----\n    lastmodified: \"2027-01-08T16:32:08Z\"\n    mac: ENC[AES256_GCM,data:hbaRKUWFCXhSMEIBaYQ7uBgXFeVTZ7aeJg1EAlUCh/KdcH9m5Ua2Kkfcfji1NGBMG6KnYg3xWSEXOJ4AQDhmWxYx8szRPSeCD8stNTo0rts5PAE3K5mg6BTv6UrQCpdnCr14dp2NEcEOkpQp5xbxu4+MW4YskUjrG64/3bvHH5w=,iv:hYI3Oyqlp0nqu68kph2bRY3jiAg8Dp9xyaToVCcQfng=,tag:f1TIpTwBwbVTxuwimmFvxw==,type:str]\n    encrypted_regex: ^stringData$\n    version: 3.11.0\n"}
    status:
      observedGeneration: 1
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: binary
      namespace: default
      uid: 2667abf2-9a82-4fa9-9ccb-49dc34407fb3
      creationTimestamp: '2027-01-08T16:32:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:a.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '44'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
    spec:
      files: {a.yaml: "{\n\t\"data\": \"ENC[AES256_GCM,data:ftVAowz2J9Bt2odDC/BmhxZK3vDhIJ+GPnES69U1NVpCshm/qA80udrirvFYejw5M+2KNj/j/TpG1mKgVTqAals4TTTRBLopOk2L48FnYWIv3zVuyKXXGsi6Nh1iZQ==,iv:yWWCaVHowLVHYI5GM8FYLwdHZFdhUMzXFcE/AvjlCCQ=,tag:jO/Sa5Zb8Scn54Geo1XMoQ==,type:str]\",\n\t\"sops\": {\n\t\t\"age\": [\n\t\t\t{\n\t\t\t\t\"recipient\": \"age19jxu02d8q3t8d5p9l383lq5y6ekz7sjwkmn0tq6ejzdelqrp83rqmjcay4\",\n\t\t\t\t\"enc\": \"-----BEGIN AGE ENCRYPTED FILE-----\\nYWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBjWEc3Qlp6Q251NWNzWm9z\\nenFvN215UzZQZkZJVGYvWVFLOVRFaW8zTjJRCnpZZWR1U3psTmp1S1JOcUh4K09F\\nZWdYYmwxVG1CMHZRWGszUEgzeXFrR3MKLS0tIEVuVU5sbGNyS2tJODRUNUdxRnVz\\nYUY5RmhwUHZ0eTBXUDVReHJXQUtRd1UKugy65FsaRhDsyigwpOPCCDH29mVKHcAy\\nwU14Nso2qPTQRW3E5X3ncjQ3IwceWZUR8BUIXnIto/95pLMXSi178A==\\n-----END AGE ENCRYPTED FILE-----\\n\"\n\t\t\t}\n\t\t],\n\t\t\"lastmodified\": \"2027-01-08T16:32:08Z\",\n\t\t\"mac\": \"ENC[AES256_GCM,data:o0h6pIYgCrU+qIlcXNvnR9fLBiWm9XuC65OIO2oYi1N05U84vmY5YBNlBTs863Qjknl94A5T5/woTcclcHA5FUyeU3tfHheUHzvA+jrDsi1IOAGsn1sjJ8gLQUxwrmXWHBkqyfDV6GQ8QBoJu009AcCLGNrrcJ1gaUBNC8cqg8E=,iv:PCT7Y8Od5S6mEnxzNx/y1FioxXFHu5WueJ0CAhyxF1g=,tag:kxiC0Z0FRTJ8F6Kslusfrg==,type:str]\",\n\t\t\"version\": \"3.11.0\"\n\t}\n}\n"}
    status:
      observedGeneration: 1
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 3ba341b7-3f3d-49fa-8aa8-ed100e58d5d9
      creationTimestamp: '2027-01-08T16:32:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:a.yaml': {}, 'f:b.yaml': {}, 'f:kustomization.yaml': {}, 'f:settings.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:10Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '56'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
    spec:
      files: {kustomization.yaml: "configMapGenerator:\n- files:\n  - settings.yaml\n  name: settings\n  options:\n    disableNameSuffixHash: true\nresources:\n- a.yaml\n- b.yaml\n", settings.yaml: "password: ENC[AES256_GCM,data:kO0XAeN3wA==,iv:tbxnoC7qdLA64BdgwIeWZeeZrpyo+U8FpSt/w4RBewg=,tag:tzCmowLvS1Vmj5RQyAnxKg==,type:str]\nsops:\n    age:\n        - recipient: age19jxu02d8q3t8d5p9l383lq5y6ekz7sjwkmn0tq6ejzdelqrp83rqmjcay4\n          enc: |\n            -----BEGIN AGE ENCRYPTED FILE-----\n            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSA3R2hob3NtSEpLc295WElG\n            MThmWUxNcDVNN3Z3UzhEUWhZdml5T3Y5clVzCnZKSTZJQlFDVkgrdGQzZG1MVnNL\n            OVFwR01IMGpvb0lvS0lsSkhKQTBYNWsKLS0tIEdqWjZxN3RGVGlETEJnYVJWMVU1\n            YmpDQWxXOGN3VGFocXNDS0JoZUFPdjgKkVX5TAU3GFAU7jeMy0RAenTaeedMqvIM\n            03kSsAqYwxVn18r3L4p2orRSyd1n5gqdnrUTodwhj/65ao0ARWRZnQ==\n            -----END AGE ENCRYPTED FILE-----\n    lastmodified: \"2027-01-08T16:32:10Z\"\n    mac: ENC[AES256_GCM,data:QAh4PFnhteHbyNtn7zBx97vrft9BEBCqbxN3DPL3RTZRW/Uep8rrmCG/TJ+YbyKnET0DMapy6Y0BqbRFc7c8Rvnr+nb4aPP/BhjF0X4VzJEWrg8AwScvsOhS4P4sbbEpucpbHBT5rlVLPuOR8CeIm/lfccl/aAdOq+ZVvHDHoAE=,iv:egSlm+4w+Q7A6mFQjg5+nIDc73sYURKmvM0vJjeRn/4=,tag:ij9HBNLHEHY9aYX9VqYtnA==,type:str]\n    unencrypted_suffix: _unencrypted\n    version: 3.11.0\n", a.yaml: "apiVersion: v1\ndata:\n  values.yaml: cGFzc3dvcmQ6IEVOQ1tBRVMyNTZfR0NNLGRhdGE6a08wWEFlTjN3QT09LGl2OnRieG5vQzdxZExBNjRCZGd3SWVXWmVlWnJweW8rVThGcFN0L3c0UkJld2c9LHRhZzp0ekNtb3dMdlMxVm1qNVJReUFueEtnPT0sdHlwZTpzdHJdCnNvcHM6CiAgICBhZ2U6CiAgICAgICAgLSByZWNpcGllbnQ6IGFnZTE5anh1MDJkOHEzdDhkNXA5bDM4M2xxNXk2ZWt6N3Nqd2ttbjB0cTZlanpkZWxxcnA4M3JxbWpjYXk0CiAgICAgICAgICBlbmM6IHwKICAgICAgICAgICAgLS0tLS1CRUdJTiBBR0UgRU5DUllQVEVEIEZJTEUtLS0tLQogICAgICAgICAgICBZV2RsTFdWdVkzSjVjSFJwYjI0dWIzSm5MM1l4Q2kwK0lGZ3lOVFV4T1NBM1IyaG9iM050U0VwTGMyOTVXRWxHCiAgICAgICAgICAgIE1UaG1XVXhOY0RWTk4zWjNVemhFVVdoWmRtbDVUM1k1Y2xWekNuWktTVFpKUWxGRFZrZ3JkR1F6WkcxTVZuTkwKICAgICAgICAgICAgT1ZGd1IwMUlNR3B2YjBsdlMwbHNTa2hLUVRCWU5Xc0tMUzB0SUVkcVdqWnhOM1JHVkdsRVRFSm5ZVkpXTVZVMQogICAgICAgICAgICBZbXBEUVd4WE9HTjNWR0ZvY1hORFMwSm9aVUZQZGpnS2tWWDVUQVUzR0ZBVTdqZU15MFJBZW5UYWVlZE1xdklNCiAgICAgICAgICAgIDAza1NzQXFZd3hWbjE4cjNMNHAyb3JSU3lkMW41Z3FkbnJVVG9kd2hqLzY1YW8wQVJXUlpuUT09CiAgICAgICAgICAgIC0tLS0tRU5EIEFHRSBFTkNSWVBURUQgRklMRS0tLS0tCiAgICBsYXN0bW9kaWZpZWQ6ICIyMDI3LTAxLTA4VDE2OjMyOjEwWiIKICAgIG1hYzogRU5DW0FFUzI1Nl9HQ00sZGF0YTpRQWg0UEZuaHRlSGJ5TnRuN3pCeDk3dnJmdDlCRUJDcWJ4TjNEUEwzUlRaUlcvVWVwOHJybUNHL1RKK1lieUtuRVQwRE1hcHk2WTBCcWJSRmM3YzhSdm5yK25iNGFQUC9CaGpGMFg0VnpKRVdyZzhBd1NjdnNPaFM0UDRzYmJFcHVjcGJIQlQ1cmxWTFB1T1I4Q2VJbS9sZmNjbC9hQWRPcStaVnZIREhvQUU9LGl2OmVnU2xtKzR3K1E3QTZtRlFqZzUrbklEYzczc1lVUkttdk0wdkpqZVJuLzQ9LHRhZzppajlIQk5MSEVIWTlhWVg5VnFZdG5BPT0sdHlwZTpzdHJdCiAgICB1bmVuY3J5cHRlZF9zdWZmaXg6IF91bmVuY3J5cHRlZAogICAgdmVyc2lvbjogMy4xMS4wCg==\nkind: Secret\nmetadata:\n  name: whole-file\n", b.yaml: "apiVersion: v1\nkind: Secret\nmetadata:\n    name: login\nstringData:\n    password: ENC[AES256_GCM,data:Hg9B4WjOTw==,iv:+bX3wQZn2zW8KCG7mJ+1c3HZV/Z9LJtE+FWGegZfVDY=,tag:sWLtCrfkqVpwOaOMhCclkQ==,type:str]\nsops:\n    age:\n        - recipient: age19jxu02d8q3t8d5p9l383lq5y6ekz7sjwkmn0tq6ejzdelqrp83rqmjcay4\n          enc: |\n            -----BEGIN AGE ENCRYPTED FILE-----\n            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBNKzZqc3hvR2pRNmE5Q0gv\n            NXVYdmVBYmo0cFFSdmV1dXlLaTBUZkRNZzBrCjhXRldVTUJVYVVHSnUveE5TcDIy\n            aVdNV2EvWHVBMjhkb1dMZGZQck9kbUEKLS0tIER1aFVKcURBeGowM3RqK0gxTEFK\n            UjlXUHNaTFlsTW44a3FGN21EaHBUNWMKk/sE5hUI6zyPK4eap3jvm/oGsrVPV+tL\n            pzLcF52xmjFhyMQ0/z2V0K/vUo+6TwXu2EBdr4KFNpT3BszvgQSubQ==\n            -----END AGE ENCRYPTED FILE-----\n    lastmodified: \"2027-01-08T16:32:10Z\"\n    mac: ENC[AES256_GCM,data:yr93HMdQJpXKJ2WNDxeKnlbZbw/iTXOFfHDObV9jfvU2fVEc1b9wa2ELOcJ2B+uoeAb/w647KATL7dXUvJNw5JFuzEmIS5SDuwrFErZ4xoAa7ykFOdbVNHxSHr3fGmM/gWeW2onBi/5MPoyJlZaWGQ3lgDSFiYeLxTWRTMpbOIo=,iv:YC+VhIwmOxv5e/w+Mx4lNyFdKrlLWSdtmSpj6YU87jI=,tag:RJHJlv/bBp3gn0A3wHy9UA==,type:str]\n    encrypted_regex: ^stringData$\n    version: 3.11.0\n"}
    status:
      observedGeneration: 1
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: usual--c8cb1f45d2959d1b9ac65f0f4bc929cf6b94345cdebe1686edef2889227174a1
      uid: 54b565a5-670c-437d-bd2f-76e8091aa155
      creationTimestamp: '2027-01-08T16:32:09Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:a.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '18'
    spec:
      blueprint: usual
      digest: c8cb1f45d2959d1b9ac65f0f4bc929cf6b94345cdebe1686edef2889227174a1
      revision: generation:1
      files: {a.yaml: "apiVersion: v1\nkind: Secret\nmetadata:\n    name: usual\nstringData:\n    password: ENC[AES256_GCM,data:BmNI08eq1A==,iv:ZRk4kAwFeemCPOGM2stXzQgqSrwHryASb9B0BPHXnJ4=,tag:hFjNpieOwmn0UIolwdd/vA==,type:str]\nsops:\n    age:\n        - recipient: age19jxu02d8q3t8d5p9l383lq5y6ekz7sjwkmn0tq6ejzdelqrp83rqmjcay4\n          enc: |\n            -----BEGIN AGE ENCRYPTED FILE-----\n            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSAyS05vazNOc2dqRkhOQlJP\n            cWdEUUZScllJWFN5OWN2Y21uaGM5UHpLa1VnCjlRNllSQXNCKzczSVczQjlDZkxU\n            cmlsRXUxK2QybTZHbTdRNmdBR0hkb3cKLS0tIFBhUlMyNGtBKzh1dG9sMTl2SFdO\n            V3N2c1o0UHlrenBMOS9ZMzMrQTBJOVkKYp8WfUiFsx4LBAHjEdzr8XEHC5RKzvU5\n            Dsuv3ieE/vVlBf7jVuNWNEg3Fzo3JBQdQV1vAS9tT9XKen+PRnwbaw==\n            -----END AGE ENCRYPTED FILE-----\n    lastmodified: \"2027-01-08T16:32:08Z\"\n    mac: ENC[AES256_GCM,data:3uK8n2IytjpAlrnzOAAXqM9E/659l3jsnZUHkEU5nka/yNDnEgVnLpsBju0NMcwdQW+i89bR1jODtgCom8q4nVN3GcFgzBv+aM3fKI7ShARAkZxsURDOojZXopNsgPK1N78dgWv67dbL05LPqz/CrXeJ/ioDsDsc1CBNh/GMi2w=,iv:yV3Ot7a85l6zXk8EciCXqnidtKmTMPw+HtLavyOmkxo=,tag:OZmXpAAPZU546m89ERn53Q==,type:str]\n    encrypted_regex: ^stringData$\n    version: 3.11.0\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: annotated--058391bc59ee1a640be5698adc91194a7a65a3676fc408327d230892415e928f
      uid: 485c485c-7afd-4509-ae44-33117d854ac5
      creationTimestamp: '2027-01-08T16:32:09Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:a.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '31'
    spec:
      blueprint: annotated
      digest: 058391bc59ee1a640be5698adc91194a7a65a3676fc408327d230892415e928f
      revision: generation:1
      files: {a.yaml: "apiVersion: v1\nkind: Secret\nmetadata:\n    name: annotated\n    annotations:\n        kustomize.toolkit.fluxcd.io/decrypt: Disabled\nstringData:\n    password: ENC[AES256_GCM,data:5tjj+Q/Xtw==,iv:9Xbjry6OVgxeUPMEdtQbZdmbL9699hkupfyDZ872bBA=,tag:Y7shwuUlqzTPjBrM9LKaGg==,type:str]\nsops:\n    age:\n        - recipient: age19jxu02d8q3t8d5p9l383lq5y6ekz7sjwkmn0tq6ejzdelqrp83rqmjcay4\n          enc: |\n            -----BEGIN AGE ENCRYPTED FILE-----\n            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBTZmZqMmR3VEhJZHE3alE4\n            eGVCbjFBRzM2aFJOaVJQcGxjZXd3ZWQ4cGhFCkppRG5qRCsxWXpPYVZrV2ptY1VG\n            UG1XNnVPcnhYd2MwTEk2UUR4cEtCOVkKLS0tIC8wN2xKRnFvUEtyRGt0NVZ3aHpa\n            TUQ1L3p4NVd0UCtxWEt2TnFLMXl1bU0KmziAqze509ot+L0/xtnpdcOmYlcQGjay\n            UAajgQIZm6vh9dzhrx0XocjOCows2f/Hdqoqo6TXHNA9qbBI5VzxoA==\n            -----END AGE ENCRYPTED FILE-----\n    lastmodified: \"2027-01-08T16:32:08Z\"\n    mac: ENC[AES256_GCM,data:hbaRKUWFCXhSMEIBaYQ7uBgXFeVTZ7aeJg1EAlUCh/KdcH9m5Ua2Kkfcfji1NGBMG6KnYg3xWSEXOJ4AQDhmWxYx8szRPSeCD8stNTo0rts5PAE3K5mg6BTv6UrQCpdnCr14dp2NEcEOkpQp5xbxu4+MW4YskUjrG64/3bvHH5w=,iv:hYI3Oyqlp0nqu68kph2bRY3jiAg8Dp9xyaToVCcQfng=,tag:f1TIpTwBwbVTxuwimmFvxw==,type:str]\n    encrypted_regex: ^stringData$\n    version: 3.11.0\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: binary--05caa30032e740b8010092fb96e5244dcafada82494df4371d5b1200f92c8806
      uid: fffac679-ff4b-4689-b525-f63dcd2df02f
      creationTimestamp: '2027-01-08T16:32:09Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:a.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '43'
    spec:
      blueprint: binary
      digest: 05caa30032e740b8010092fb96e5244dcafada82494df4371d5b1200f92c8806
      revision: generation:1
      files: {a.yaml: "{\n\t\"data\": \"ENC[AES256_GCM,data:ftVAowz2J9Bt2odDC/BmhxZK3vDhIJ+GPnES69U1NVpCshm/qA80udrirvFYejw5M+2KNj/j/TpG1mKgVTqAals4TTTRBLopOk2L48FnYWIv3zVuyKXXGsi6Nh1iZQ==,iv:yWWCaVHowLVHYI5GM8FYLwdHZFdhUMzXFcE/AvjlCCQ=,tag:jO/Sa5Zb8Scn54Geo1XMoQ==,type:str]\",\n\t\"sops\": {\n\t\t\"age\": [\n\t\t\t{\n\t\t\t\t\"recipient\": \"age19jxu02d8q3t8d5p9l383lq5y6ekz7sjwkmn0tq6ejzdelqrp83rqmjcay4\",\n\t\t\t\t\"enc\": \"-----BEGIN AGE ENCRYPTED FILE-----\\nYWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBjWEc3Qlp6Q251NWNzWm9z\\nenFvN215UzZQZkZJVGYvWVFLOVRFaW8zTjJRCnpZZWR1U3psTmp1S1JOcUh4K09F\\nZWdYYmwxVG1CMHZRWGszUEgzeXFrR3MKLS0tIEVuVU5sbGNyS2tJODRUNUdxRnVz\\nYUY5RmhwUHZ0eTBXUDVReHJXQUtRd1UKugy65FsaRhDsyigwpOPCCDH29mVKHcAy\\nwU14Nso2qPTQRW3E5X3ncjQ3IwceWZUR8BUIXnIto/95pLMXSi178A==\\n-----END AGE ENCRYPTED FILE-----\\n\"\n\t\t\t}\n\t\t],\n\t\t\"lastmodified\": \"2027-01-08T16:32:08Z\",\n\t\t\"mac\": \"ENC[AES256_GCM,data:o0h6pIYgCrU+qIlcXNvnR9fLBiWm9XuC65OIO2oYi1N05U84vmY5YBNlBTs863Qjknl94A5T5/woTcclcHA5FUyeU3tfHheUHzvA+jrDsi1IOAGsn1sjJ8gLQUxwrmXWHBkqyfDV6GQ8QBoJu009AcCLGNrrcJ1gaUBNC8cqg8E=,iv:PCT7Y8Od5S6mEnxzNx/y1FioxXFHu5WueJ0CAhyxF1g=,tag:kxiC0Z0FRTJ8F6Kslusfrg==,type:str]\",\n\t\t\"version\": \"3.11.0\"\n\t}\n}\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--6888baff839d3e0660b1c8c4a1431e1116d017414d5076e10ff169e09f500676
      uid: de626b42-6483-40af-9799-38ab84cb8825
      creationTimestamp: '2027-01-08T16:32:10Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:a.yaml': {}, 'f:b.yaml': {}, 'f:kustomization.yaml': {}, 'f:settings.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '57'
    spec:
      blueprint: app
      digest: 6888baff839d3e0660b1c8c4a1431e1116d017414d5076e10ff169e09f500676
      revision: generation:1
      files: {kustomization.yaml: "configMapGenerator:\n- files:\n  - settings.yaml\n  name: settings\n  options:\n    disableNameSuffixHash: true\nresources:\n- a.yaml\n- b.yaml\n", settings.yaml: "password: ENC[AES256_GCM,data:kO0XAeN3wA==,iv:tbxnoC7qdLA64BdgwIeWZeeZrpyo+U8FpSt/w4RBewg=,tag:tzCmowLvS1Vmj5RQyAnxKg==,type:str]\nsops:\n    age:\n        - recipient: age19jxu02d8q3t8d5p9l383lq5y6ekz7sjwkmn0tq6ejzdelqrp83rqmjcay4\n          enc: |\n            -----BEGIN AGE ENCRYPTED FILE-----\n            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSA3R2hob3NtSEpLc295WElG\n            MThmWUxNcDVNN3Z3UzhEUWhZdml5T3Y5clVzCnZKSTZJQlFDVkgrdGQzZG1MVnNL\n            OVFwR01IMGpvb0lvS0lsSkhKQTBYNWsKLS0tIEdqWjZxN3RGVGlETEJnYVJWMVU1\n            YmpDQWxXOGN3VGFocXNDS0JoZUFPdjgKkVX5TAU3GFAU7jeMy0RAenTaeedMqvIM\n            03kSsAqYwxVn18r3L4p2orRSyd1n5gqdnrUTodwhj/65ao0ARWRZnQ==\n            -----END AGE ENCRYPTED FILE-----\n    lastmodified: \"2027-01-08T16:32:10Z\"\n    mac: ENC[AES256_GCM,data:QAh4PFnhteHbyNtn7zBx97vrft9BEBCqbxN3DPL3RTZRW/Uep8rrmCG/TJ+YbyKnET0DMapy6Y0BqbRFc7c8Rvnr+nb4aPP/BhjF0X4VzJEWrg8AwScvsOhS4P4sbbEpucpbHBT5rlVLPuOR8CeIm/lfccl/aAdOq+ZVvHDHoAE=,iv:egSlm+4w+Q7A6mFQjg5+nIDc73sYURKmvM0vJjeRn/4=,tag:ij9HBNLHEHY9aYX9VqYtnA==,type:str]\n    unencrypted_suffix: _unencrypted\n    version: 3.11.0\n", a.yaml: "apiVersion: v1\ndata:\n  values.yaml: cGFzc3dvcmQ6IEVOQ1tBRVMyNTZfR0NNLGRhdGE6a08wWEFlTjN3QT09LGl2OnRieG5vQzdxZExBNjRCZGd3SWVXWmVlWnJweW8rVThGcFN0L3c0UkJld2c9LHRhZzp0ekNtb3dMdlMxVm1qNVJReUFueEtnPT0sdHlwZTpzdHJdCnNvcHM6CiAgICBhZ2U6CiAgICAgICAgLSByZWNpcGllbnQ6IGFnZTE5anh1MDJkOHEzdDhkNXA5bDM4M2xxNXk2ZWt6N3Nqd2ttbjB0cTZlanpkZWxxcnA4M3JxbWpjYXk0CiAgICAgICAgICBlbmM6IHwKICAgICAgICAgICAgLS0tLS1CRUdJTiBBR0UgRU5DUllQVEVEIEZJTEUtLS0tLQogICAgICAgICAgICBZV2RsTFdWdVkzSjVjSFJwYjI0dWIzSm5MM1l4Q2kwK0lGZ3lOVFV4T1NBM1IyaG9iM050U0VwTGMyOTVXRWxHCiAgICAgICAgICAgIE1UaG1XVXhOY0RWTk4zWjNVemhFVVdoWmRtbDVUM1k1Y2xWekNuWktTVFpKUWxGRFZrZ3JkR1F6WkcxTVZuTkwKICAgICAgICAgICAgT1ZGd1IwMUlNR3B2YjBsdlMwbHNTa2hLUVRCWU5Xc0tMUzB0SUVkcVdqWnhOM1JHVkdsRVRFSm5ZVkpXTVZVMQogICAgICAgICAgICBZbXBEUVd4WE9HTjNWR0ZvY1hORFMwSm9aVUZQZGpnS2tWWDVUQVUzR0ZBVTdqZU15MFJBZW5UYWVlZE1xdklNCiAgICAgICAgICAgIDAza1NzQXFZd3hWbjE4cjNMNHAyb3JSU3lkMW41Z3FkbnJVVG9kd2hqLzY1YW8wQVJXUlpuUT09CiAgICAgICAgICAgIC0tLS0tRU5EIEFHRSBFTkNSWVBURUQgRklMRS0tLS0tCiAgICBsYXN0bW9kaWZpZWQ6ICIyMDI3LTAxLTA4VDE2OjMyOjEwWiIKICAgIG1hYzogRU5DW0FFUzI1Nl9HQ00sZGF0YTpRQWg0UEZuaHRlSGJ5TnRuN3pCeDk3dnJmdDlCRUJDcWJ4TjNEUEwzUlRaUlcvVWVwOHJybUNHL1RKK1lieUtuRVQwRE1hcHk2WTBCcWJSRmM3YzhSdm5yK25iNGFQUC9CaGpGMFg0VnpKRVdyZzhBd1NjdnNPaFM0UDRzYmJFcHVjcGJIQlQ1cmxWTFB1T1I4Q2VJbS9sZmNjbC9hQWRPcStaVnZIREhvQUU9LGl2OmVnU2xtKzR3K1E3QTZtRlFqZzUrbklEYzczc1lVUkttdk0wdkpqZVJuLzQ9LHRhZzppajlIQk5MSEVIWTlhWVg5VnFZdG5BPT0sdHlwZTpzdHJdCiAgICB1bmVuY3J5cHRlZF9zdWZmaXg6IF91bmVuY3J5cHRlZAogICAgdmVyc2lvbjogMy4xMS4wCg==\nkind: Secret\nmetadata:\n  name: whole-file\n", b.yaml: "apiVersion: v1\nkind: Secret\nmetadata:\n    name: login\nstringData:\n    password: ENC[AES256_GCM,data:Hg9B4WjOTw==,iv:+bX3wQZn2zW8KCG7mJ+1c3HZV/Z9LJtE+FWGegZfVDY=,tag:sWLtCrfkqVpwOaOMhCclkQ==,type:str]\nsops:\n    age:\n        - recipient: age19jxu02d8q3t8d5p9l383lq5y6ekz7sjwkmn0tq6ejzdelqrp83rqmjcay4\n          enc: |\n            -----BEGIN AGE ENCRYPTED FILE-----\n            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBNKzZqc3hvR2pRNmE5Q0gv\n            NXVYdmVBYmo0cFFSdmV1dXlLaTBUZkRNZzBrCjhXRldVTUJVYVVHSnUveE5TcDIy\n            aVdNV2EvWHVBMjhkb1dMZGZQck9kbUEKLS0tIER1aFVKcURBeGowM3RqK0gxTEFK\n            UjlXUHNaTFlsTW44a3FGN21EaHBUNWMKk/sE5hUI6zyPK4eap3jvm/oGsrVPV+tL\n            pzLcF52xmjFhyMQ0/z2V0K/vUo+6TwXu2EBdr4KFNpT3BszvgQSubQ==\n            -----END AGE ENCRYPTED FILE-----\n    lastmodified: \"2027-01-08T16:32:10Z\"\n    mac: ENC[AES256_GCM,data:yr93HMdQJpXKJ2WNDxeKnlbZbw/iTXOFfHDObV9jfvU2fVEc1b9wa2ELOcJ2B+uoeAb/w647KATL7dXUvJNw5JFuzEmIS5SDuwrFErZ4xoAa7ykFOdbVNHxSHr3fGmM/gWeW2onBi/5MPoyJlZaWGQ3lgDSFiYeLxTWRTMpbOIo=,iv:YC+VhIwmOxv5e/w+Mx4lNyFdKrlLWSdtmSpj6YU87jI=,tag:RJHJlv/bBp3gn0A3wHy9UA==,type:str]\n    encrypted_regex: ^stringData$\n    version: 3.11.0\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: usual
      namespace: default
      uid: 7f5a4dee-45ee-4d93-b575-20138fcdad36
      creationTimestamp: '2027-01-08T16:32:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:decryption': {'f:secretRef': {'f:name': {}}}, 'f:postBuild': {'f:syntax': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '24'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
    spec:
      sourceRef: {blueprint: {name: usual}}
      decryption: {secretRef: {name: keys}}
      postBuild: {syntax: Flux}
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/usual/c8cb1f45d2959d1b9ac65f0f4bc929cf6b94345cdebe1686edef2889227174a1', digest: c8cb1f45d2959d1b9ac65f0f4bc929cf6b94345cdebe1686edef2889227174a1, revision: 'generation:1'}, digest: fe0f6bf464ad94c97a91c9ee53e23592b097ee33d9e8f3c3d5cb275564a82c5d}
      lastAttemptedDigest: c8cb1f45d2959d1b9ac65f0f4bc929cf6b94345cdebe1686edef2889227174a1
      lastAttemptedRevision: generation:1
      processingDigest: 4ea0424d53cddd7dddee4b2441ebdefcb35600dc2a938499b3fc88d756656188
      revision: 1
      lastProcessingDigest: 4ea0424d53cddd7dddee4b2441ebdefcb35600dc2a938499b3fc88d756656188
      operation: {type: Install, stage: Done, revision: 1, digest: 9eaaf6c2180100353b0968b06cc7752e688e60f8fdf3eb0c93697a1cd8b940aa, result: {values: 36e51223c529c3d1, objects: 0ca80e487c9ec946, hooks: 33ea8a78f520f455}, processingDigest: 4ea0424d53cddd7dddee4b2441ebdefcb35600dc2a938499b3fc88d756656188, rulesVersion: 4}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: usual, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 4544399e29ed7ad52c600b16675809f57c8f5a893bd4c5343910d8d7d16ac98e, phase: Ready, status: Current, lastAppliedAt: '2027-01-08T16:32:09.782243Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-08T16:32:09Z', message: All objects are ready (1)}]
      cluster: local
      clusterID: e6c56b8e-c7d6-4e0c-ba6c-da5a911265c5
      lastObservedAt: '2027-01-08T16:32:09.799Z'
      existingObjects: {digest: f8b62a2c9cf13544600b1cd75e37ee52, since: '2027-01-08T16:32:09.791407Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: 68c7d6774f7130be, target: e5a404d16af37c47018c077ff03a53cf8653ab915f0e19a4e151fad7fe8b68ea}
      appliedGeneration: 1
      lastAppliedDigest: c8cb1f45d2959d1b9ac65f0f4bc929cf6b94345cdebe1686edef2889227174a1
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-08T16:32:09Z'
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: annotated
      namespace: default
      uid: 70688b6c-82f6-4ae1-b63b-6bb0f500b8bc
      creationTimestamp: '2027-01-08T16:32:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:decryption': {'f:secretRef': {'f:name': {}}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '37'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
    spec:
      sourceRef: {blueprint: {name: annotated}}
      decryption: {secretRef: {name: keys}}
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/annotated/058391bc59ee1a640be5698adc91194a7a65a3676fc408327d230892415e928f', digest: 058391bc59ee1a640be5698adc91194a7a65a3676fc408327d230892415e928f, revision: 'generation:1'}, digest: ec4c9714ae2a58f99f31c7cfcd7bb118b800ce26a32b799d670377ea6f8bfb4f}
      lastAttemptedDigest: 058391bc59ee1a640be5698adc91194a7a65a3676fc408327d230892415e928f
      lastAttemptedRevision: generation:1
      processingDigest: 5585417da8532dd1ec2053b8f1fb51c043f3af17d013ab284902fd041fd04649
      revision: 1
      lastProcessingDigest: 5585417da8532dd1ec2053b8f1fb51c043f3af17d013ab284902fd041fd04649
      operation: {type: Install, stage: Done, revision: 1, digest: 6b4432d8a678809525a31a35aa7aa8f00cbbc0965be703f138acb6199199d9fa, result: {values: c286dc845125011f, objects: 8339da4f94cb33ba, hooks: 33ea8a78f520f455}, processingDigest: 5585417da8532dd1ec2053b8f1fb51c043f3af17d013ab284902fd041fd04649, rulesVersion: 4}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: annotated, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 3efcca98b669f135a35c42e35b73ca602594925d39e2f8e7c624253cce89d1cd, phase: Ready, status: Current, lastAppliedAt: '2027-01-08T16:32:09.893526Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-08T16:32:09Z', message: All objects are ready (1)}]
      cluster: local
      clusterID: e6c56b8e-c7d6-4e0c-ba6c-da5a911265c5
      lastObservedAt: '2027-01-08T16:32:09.907Z'
      existingObjects: {digest: 21a5b638ee10724d4de40df990fccb5b, since: '2027-01-08T16:32:09.900224Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: d759811267ea9673, target: b35aa2bf8349be924d1f5d5cb768796e3ad24726914546828ae6f3f08bdc5d38}
      appliedGeneration: 1
      lastAppliedDigest: 058391bc59ee1a640be5698adc91194a7a65a3676fc408327d230892415e928f
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-08T16:32:09Z'
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: binary
      namespace: default
      uid: 7acb10c7-98bb-42eb-8d14-d9e6ed5b2aa5
      creationTimestamp: '2027-01-08T16:32:09Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:decryption': {'f:secretRef': {'f:name': {}}}, 'f:postBuild': {'f:syntax': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:10Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '50'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
    spec:
      sourceRef: {blueprint: {name: binary}}
      decryption: {secretRef: {name: keys}}
      postBuild: {syntax: Flux}
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/binary/05caa30032e740b8010092fb96e5244dcafada82494df4371d5b1200f92c8806', digest: 05caa30032e740b8010092fb96e5244dcafada82494df4371d5b1200f92c8806, revision: 'generation:1'}, digest: f825236bd72dd93ab754dfa24e801ba86612a135e9f781818617921c6eb5b61b}
      lastAttemptedDigest: 05caa30032e740b8010092fb96e5244dcafada82494df4371d5b1200f92c8806
      lastAttemptedRevision: generation:1
      processingDigest: b5209b302fce0568219aa121fe510158644e13e7170d83a5349f7eead3126b89
      revision: 1
      lastProcessingDigest: b5209b302fce0568219aa121fe510158644e13e7170d83a5349f7eead3126b89
      operation: {type: Install, stage: Done, revision: 1, digest: e7644bdd4334f2353a4a97fe88add165c157ae6eac6f86bbf3e0b85f9a8113c6, result: {values: 36e51223c529c3d1, objects: d4e175252177f0a7, hooks: 33ea8a78f520f455}, processingDigest: b5209b302fce0568219aa121fe510158644e13e7170d83a5349f7eead3126b89, rulesVersion: 4}
      inventory: [{group: '', version: v1, kind: ConfigMap, namespace: default, name: binary, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 2969e5535226a227151bdba0bd61bc1d46b1c06e53d94b95fbe8481569cb2f2b, phase: Ready, status: Current, lastAppliedAt: '2027-01-08T16:32:10.170267Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-08T16:32:10Z', message: All objects are ready (1)}]
      cluster: local
      clusterID: e6c56b8e-c7d6-4e0c-ba6c-da5a911265c5
      lastObservedAt: '2027-01-08T16:32:10.182Z'
      existingObjects: {digest: 1515120063eda7b2ad2dead016f20f3e, since: '2027-01-08T16:32:10.174948Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: f9ad87010f3ccebd, target: 6f788f406c5473b1dfcde9f057f9f0943c4e786d4834e9f16a2d5b401961ec58}
      appliedGeneration: 1
      lastAppliedDigest: 05caa30032e740b8010092fb96e5244dcafada82494df4371d5b1200f92c8806
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-08T16:32:10Z'
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: 28bdb0a8-be11-4077-a263-72c38adb1279
      creationTimestamp: '2027-01-08T16:32:10Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:10Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:decryption': {'f:secretRef': {'f:name': {}}}, 'f:postBuild': {'f:syntax': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:32:10Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '65'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
      decryption: {secretRef: {name: keys}}
      postBuild: {syntax: Flux}
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/6888baff839d3e0660b1c8c4a1431e1116d017414d5076e10ff169e09f500676', digest: 6888baff839d3e0660b1c8c4a1431e1116d017414d5076e10ff169e09f500676, revision: 'generation:1'}, digest: d9d2462592d6b91f670e2b0f6bb6f4187b462828fbe0864a90f7e0da18ceb35e}
      lastAttemptedDigest: 6888baff839d3e0660b1c8c4a1431e1116d017414d5076e10ff169e09f500676
      lastAttemptedRevision: generation:1
      processingDigest: 8d7dbc7d5ab76ef30afc8c91823b9fedc6d46301f61cf0aa1cc0360ef2dae09d
      revision: 1
      lastProcessingDigest: 8d7dbc7d5ab76ef30afc8c91823b9fedc6d46301f61cf0aa1cc0360ef2dae09d
      operation: {type: Install, stage: Done, revision: 1, digest: 7f2dfba55f3e632fbf6f885019f2314d324f0458dcfcc514cc515da760b7795c, result: {values: 36e51223c529c3d1, objects: 4d354e9313b98aed, hooks: 33ea8a78f520f455}, processingDigest: 8d7dbc7d5ab76ef30afc8c91823b9fedc6d46301f61cf0aa1cc0360ef2dae09d, rulesVersion: 4}
      inventory: [{group: '', version: v1, kind: ConfigMap, namespace: default, name: settings, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 9a3c4aa238b74563e0ae43df9801a85c11f11ecdef1b11a9c350638fde4fea81, phase: Ready, status: Current, lastAppliedAt: '2027-01-08T16:32:10.814369Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: login, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ebb922a57a6c6aa023118ff4dfc35851fb070e0d952b2025d9e48d4896d14932, phase: Ready, status: Current, lastAppliedAt: '2027-01-08T16:32:10.814369Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: whole-file, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 7a9d30f8d355ba749ecad51503e2f31b51467b8e05bc5f5a6f23ec2ce1a8b201, phase: Ready, status: Current, lastAppliedAt: '2027-01-08T16:32:10.814369Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-08T16:32:10Z', message: All objects are ready (3)}]
      cluster: local
      clusterID: e6c56b8e-c7d6-4e0c-ba6c-da5a911265c5
      lastObservedAt: '2027-01-08T16:32:10.823Z'
      existingObjects: {digest: 761ccb82cca2986a27a68d8b2332eb2b, since: '2027-01-08T16:32:10.820430Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: 54a5c100427589a6, target: ae3c1bd583e1255290826015d7be463cf5543305de669b58610f8b6ab1ad57af}
      appliedGeneration: 1
      lastAppliedDigest: 6888baff839d3e0660b1c8c4a1431e1116d017414d5076e10ff169e09f500676
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-08T16:32:10Z'
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: binary
      labels: {component-operator.cs.sap.com/owner-id: u7raxfae332nxq2syyhc43hfs73cf7blvtblhfqrpw6l5vwqgxia}
      annotations: {component-operator.cs.sap.com/owner-id: e6c56b8e-c7d6-4e0c-ba6c-da5a911265c5/default/binary, component-operator.cs.sap.com/digest: 2969e5535226a227151bdba0bd61bc1d46b1c06e53d94b95fbe8481569cb2f2b}
      namespace: default
      uid: 72d5441a-86ec-472f-9ada-29093e413260
      creationTimestamp: '2027-01-08T16:32:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-08T16:32:10Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:text': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '47'
    data:
      text: hello
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: settings
      labels: {component-operator.cs.sap.com/owner-id: uk6hwrmfcfpof75xahzupr6emrkktjbd7zuhixxegr6ycar55eua}
      annotations: {component-operator.cs.sap.com/owner-id: e6c56b8e-c7d6-4e0c-ba6c-da5a911265c5/default/app, component-operator.cs.sap.com/digest: 9a3c4aa238b74563e0ae43df9801a85c11f11ecdef1b11a9c350638fde4fea81}
      namespace: default
      uid: a2f20ccb-653c-4e66-80e9-31c26111aaff
      creationTimestamp: '2027-01-08T16:32:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-08T16:32:10Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:settings.yaml': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '60'
    data:
      settings.yaml: "password: example\n"
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-7f5a4dee-45ee-4d93-b575-20138fcdad36
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: usual, uid: 7f5a4dee-45ee-4d93-b575-20138fcdad36}]
      labels: {component-operator.cs.sap.com/stored-for: 5b5186f8f4be3d82}
      uid: 01f04a7b-b9dc-4435-96cc-fb6572432e04
      creationTimestamp: '2027-01-08T16:32:09Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"7f5a4dee-45ee-4d93-b575-20138fcdad36"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '17'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-70688b6c-82f6-4ae1-b63b-6bb0f500b8bc
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: annotated, uid: 70688b6c-82f6-4ae1-b63b-6bb0f500b8bc}]
      labels: {component-operator.cs.sap.com/stored-for: 67e44c40fbae6628}
      uid: c0c1f459-67c6-4932-8a0c-3055b8688cbe
      creationTimestamp: '2027-01-08T16:32:09Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"70688b6c-82f6-4ae1-b63b-6bb0f500b8bc"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '29'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-7acb10c7-98bb-42eb-8d14-d9e6ed5b2aa5
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: binary, uid: 7acb10c7-98bb-42eb-8d14-d9e6ed5b2aa5}]
      labels: {component-operator.cs.sap.com/stored-for: bf89fdee1014f2a9}
      uid: 56fa9adc-a211-4812-8cf0-5bd7871e4738
      creationTimestamp: '2027-01-08T16:32:09Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"7acb10c7-98bb-42eb-8d14-d9e6ed5b2aa5"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '42'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-28bdb0a8-be11-4077-a263-72c38adb1279
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 28bdb0a8-be11-4077-a263-72c38adb1279}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: 3436773a-1302-48da-8ce0-c4f17cdcfa3c
      creationTimestamp: '2027-01-08T16:32:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-08T16:32:10Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"28bdb0a8-be11-4077-a263-72c38adb1279"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '55'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 12d51901-1813-44ac-9b5f-837dc5d7c139
      creationTimestamp: '2027-01-08T16:32:05Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-08T16:32:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: e6c56b8e-c7d6-4e0c-ba6c-da5a911265c5
      creationTimestamp: '2027-01-08T16:32:05Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-08T16:32:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: 3ac8d301-1d97-44a0-a420-e2257183dc0a
      creationTimestamp: '2027-01-08T16:32:05Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-08T16:32:05Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '4'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  secrets:
  - apiVersion: v1
    kind: Secret
    metadata:
      name: keys
      namespace: default
      uid: 6adddbc4-be7d-4b58-8615-9c4f683287e1
      creationTimestamp: '2027-01-08T16:32:08Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-08T16:32:08Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:a.agekey': {}}}}]
      resourceVersion: '11'
    data:
      a.agekey: IyBwdWJsaWMga2V5OiBhZ2UxOWp4dTAyZDhxM3Q4ZDVwOWwzODNscTV5NmVrejdzandrbW4wdHE2ZWp6ZGVscXJwODNycW1qY2F5NApBR0UtU0VDUkVULUtFWS0xV0hYRE5ZSE1UWVZVTlc5SENQOVJXMEc1VEdZNlRLOTg0QVRMWUZQREhXRDJLSFBZNUFDU0pZOVlFUQo=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-usual
      namespace: default
      uid: ecca77e5-0c36-4ac2-b3a2-f13865eb16da
      creationTimestamp: '2027-01-08T16:32:09Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:e5a404d16af37c47018c077ff03a53cf8653ab915f0e19a4e151fad7fe8b68ea': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '22'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI3ZjVhNGRlZS00NWVlLTRkOTMtYjU3NS0yMDEzOGZjZGFkMzYiLCJjbHVzdGVyIjoiZTZjNTZiOGUtYzdkNi00ZTBjLWJhNmMtZGE1YTkxMTI2NWM1IiwiY3JlYXRlZCI6IjIwMjctMDEtMDhUMTY6MzI6MDlaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6IjllYWFmNmMyMTgwMTAwMzUzYjA5NjhiMDZjYzc3NTJlNjg4ZTYwZjhmZGYzZWIwYzkzNjk3YTFjZDhiOTQwYWEiLCJydWxlc1ZlcnNpb24iOjR9LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZX0=
      objects: eJxlkL0KAjEQhF/lSG2hra02VhEPK7FYs3t30bgJ+Tk5xHc3CRwe2M18swPDXt4C0LqoLR+t0WoS20YcujPbFxOKVSPAOTNJj+RztM4AyVCkf/Lr76svZdQ9hVhYcb23yc3moRmLbkl5ioUwPKmQFBKYGQQHqlKkDpKph26AUNmJAKdCPCnLSpvFCMnydicVdwNwX8ckh7Cc2QaQI3mvscZZhvyGkowb8bl+AX/IWVg=
      e5a404d16af37c47018c077ff03a53cf8653ab915f0e19a4e151fad7fe8b68ea: eJw1jTsOAjEMRK+yck1DS80NkGhWFCYxKEt+ih1AinJ37JUo38zozYBy38gJw2lZB2ANV2ocSlaG9xEOC7xC9kYXco3EkkSCHgU1HZAxkdWdO0aYWrO0kJ/n/6Ai86e03UFfTDUSzHnToWvefnOPUclEXNHtNk8P7FFg/gBPUzQp
  - apiVersion: v1
    kind: Secret
    metadata:
      name: usual
      labels: {component-operator.cs.sap.com/owner-id: vpfs7jokt4t7uqqarj7lvrqpw4yzu2dx4npf5j2bgddg5juy3rjq}
      annotations: {component-operator.cs.sap.com/owner-id: e6c56b8e-c7d6-4e0c-ba6c-da5a911265c5/default/usual, component-operator.cs.sap.com/digest: 4544399e29ed7ad52c600b16675809f57c8f5a893bd4c5343910d8d7d16ac98e}
      namespace: default
      uid: cfaa79a0-485d-4a47-96bb-8e4140b96fc4
      creationTimestamp: '2027-01-08T16:32:09Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      password: ZXhhbXBsZQ==
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-annotated
      namespace: default
      uid: 796957e7-1cea-45b1-85ae-418766333935
      creationTimestamp: '2027-01-08T16:32:09Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:b35aa2bf8349be924d1f5d5cb768796e3ad24726914546828ae6f3f08bdc5d38': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '35'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI3MDY4OGI2Yy04MmY2LTRhZTEtYjYzYi02YmIwZjUwMGI4YmMiLCJjbHVzdGVyIjoiZTZjNTZiOGUtYzdkNi00ZTBjLWJhNmMtZGE1YTkxMTI2NWM1IiwiY3JlYXRlZCI6IjIwMjctMDEtMDhUMTY6MzI6MDlaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6IjZiNDQzMmQ4YTY3ODgwOTUyNWEzMWEzNWFhN2FhOGYwMGNiYmMwOTY1YmU3MDNmMTM4YWNiNjE5OTE5OWQ5ZmEiLCJydWxlc1ZlcnNpb24iOjR9LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZX0=
      objects: eJxlkLEOwjAMRH+lyswAKyssTEVUTIjBxG4bCE6UpEUV4t+JgxCV2HzvfPLJp6cCdD4Zx3tnjZ7UulK79sjuwYRqUSnw3k51QArZWmaAZCnRP/nlt0VLGE1HMQkT1QU3+K+4GUaZG9KBkhCGOwkBZpcgfc4LjB50cZBaGGxZ9j3Ewg4EOAkJpB1rY2dFaq4vV9Jp0wN3pdDgEeZVmwj1SCEYLHYeY36FOONKvc5vDe9a7A==
      b35aa2bf8349be924d1f5d5cb768796e3ad24726914546828ae6f3f08bdc5d38: eJw1jksOwjAMRK9SeY2K2LLuDZDYIBZu4qLQ/BQ7UKhyd5KqLOfJ88YrhPFJShjO3W0FjOZKiU3wNcPrBIcOZuN1SxdSiaQRR4IaBSutFe+DoNQKb3nOLMGZL/USgp2N9JPNi9K9CUddFZ8ozTYYxtGShlKFHh01uLt2ypKMfwz/oYjM75C2X2hBFy1BKfd6qJJu2z5bu8s4otqMmibMVqD8AKWkTko=
  - apiVersion: v1
    kind: Secret
    metadata:
      annotations: {kustomize.toolkit.fluxcd.io/decrypt: Disabled, component-operator.cs.sap.com/owner-id: e6c56b8e-c7d6-4e0c-ba6c-da5a911265c5/default/annotated, component-operator.cs.sap.com/digest: 3efcca98b669f135a35c42e35b73ca602594925d39e2f8e7c624253cce89d1cd}
      name: annotated
      labels: {component-operator.cs.sap.com/owner-id: xil5bd5knkjvujf4ohecyh37533sqstvtyxric4gunz4xb6ridjq}
      namespace: default
      uid: 7d6b6b85-087f-4543-9af6-604bb13f9708
      creationTimestamp: '2027-01-08T16:32:09Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-08T16:32:09Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:kustomize.toolkit.fluxcd.io/decrypt': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '34'
    data:
      password: ZXhhbXBsZQ==
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-binary
      namespace: default
      uid: c2e90d12-709f-4823-a2ff-bbf51d8304f4
      creationTimestamp: '2027-01-08T16:32:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-08T16:32:10Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:6f788f406c5473b1dfcde9f057f9f0943c4e786d4834e9f16a2d5b401961ec58': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '48'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI3YWNiMTBjNy05OGJiLTQyZWItOGQxNC1kOWU2ZWQ1YjJhYTUiLCJjbHVzdGVyIjoiZTZjNTZiOGUtYzdkNi00ZTBjLWJhNmMtZGE1YTkxMTI2NWM1IiwiY3JlYXRlZCI6IjIwMjctMDEtMDhUMTY6MzI6MDlaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6ImU3NjQ0YmRkNDMzNGYyMzUzYTRhOTdmZTg4YWRkMTY1YzE1N2FlNmVhYzZmODZiYmYzZTBiODVmOWE4MTEzYzYiLCJydWxlc1ZlcnNpb24iOjR9LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZX0=
      objects: eJxlkDELwjAQhf9Kyeygq2tdHCSiOInDNXdto/ESkrRSxP9uEigW3N773j143PUtAK2L2vLRGq0msa3Evr2wfTGhWFUCnDOT9Eg+ResEkAxF+ie//q74XEbdUYiZZdd5O7jZPDRj1rXlVncHcBkyPCnDRjP4aSbBgSoYqYXBxMxdD6GwEwGWS0/KstJmMUSybO6kYt0Dd2XQ4BCWU88B5EjeayxxkiG9IifjRnxuX/ohWsE=
      6f788f406c5473b1dfcde9f057f9f0943c4e786d4834e9f16a2d5b401961ec58: eJxVjr0OwjAMhF+l8tyFlZWZlQV1cBMXAqkTJS4qivLuxOVHYrzz57srEMYbGcmw784FMLoTpewCNw2PHfQdWBRsqoDQKmpfyfsAtZ3ujq06h8CTuxwxKj+T4O+HcSYlRseYnlDr0AiTrPbx4n1TiuSIZuMsTbh40ZxMJtF72H/BJ6v/Lum3pUN9AbpXP9g=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 12804c71-cf38-4f6b-b3bb-2edfed95173f
      creationTimestamp: '2027-01-08T16:32:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-08T16:32:10Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:ae3c1bd583e1255290826015d7be463cf5543305de669b58610f8b6ab1ad57af': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '63'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiIyOGJkYjBhOC1iZTExLTQwNzctYTI2My03MmMzOGFkYjEyNzkiLCJjbHVzdGVyIjoiZTZjNTZiOGUtYzdkNi00ZTBjLWJhNmMtZGE1YTkxMTI2NWM1IiwiY3JlYXRlZCI6IjIwMjctMDEtMDhUMTY6MzI6MTBaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6IjdmMmRmYmE1NWYzZTYzMmZiZjZmODg1MDE5ZjIzMTRkMzI0ZjA0NThkY2ZjYzUxNGNjNTE1ZGE3NjBiNzc5NWMiLCJydWxlc1ZlcnNpb24iOjR9LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZX0=
      objects: eJztkLFqAzEMhl/l8JxAunZNlgzlSkOm0kG1dD61rmRsX8JR8u61DSEH7Z6lm/7vRyB9r98GUENmlWf1bGfz2Jn9cBQ9C6FZdQZC8HMfkWKpNgUgecr0m9z2dy3XZWRHKVdWk4s6hWv4ZME6b1UGdk8QKhT4ogoT5czi0pWlALYVSANMPlceRkiNvRDgXEkkq2LZL07ppX//IJu3I4hrJ00BYXnsIUF/ohgZW13GVGTU5vRgLqvu7oIOZCPlpR2vjuVfzV9qzqN6Wg/l0bv7efsBMIEPQw==
      ae3c1bd583e1255290826015d7be463cf5543305de669b58610f8b6ab1ad57af: eJyFVV2TmzYU/SsZP7cdBPZOnJk8LDaftnAQSDJq8wCIGCOB2QUbTCb/vVpvNunOpu2DZhA6Ovfr6N6vs1NWFXnfzT68+/PrLG2PpHjsjqdG7WcXMPvt3Yynfap2X2dd0ffH5tD9cU1r+XTepl03nB75h3fFmNatLP5qZt/UDXFs+NP56tR8OR5g2j7R1EWf/qBq0rp4QrxQzr6pe782/0IWFflj0f8rkzwdjs/Wu/5RUa5fAC9OPoG+u/kf1n7wXlJ5Ln6Gmjv2lBv8ktfhnWeRXQh6ExF4DWL2BWlBsHVQyR3rLtXeD9SyZVwFRhhry60j9V2DjoWzuIQTH5k1mkGFVszhRkTJntZE0sYfCvr+kcSlk9uBtjVyDQtfcj1fbl1UsqnVChH0mcEhl3AkNXgIiI8KbJ8Lq28+xVrHXTmwuJ246/NVE1xyF96tjvcHb2WWTMffv5/XNjKvjAZt7kiZNSoex25YbC3SpgRw7Yuda018XYpgf7/I1nAO9XEM9kJntL8LjOCB632fVaaWx0ymTSsYHce8uZ9Dwx8z2lbJXmj/tKd8kFkN7zx32Pz89+KL1m8jsEKY+/HRNJGGDwgv1ljKkFjE8izmxxbub7jwdHh932RER11sc8qJmKKKVJHtD0nlaZx6U1QvIARyHupi2GjSYYbcEZvMYxCYEHjX1FkeobbQsEaG2IHXXUz2iI7ua9/VsgBOHbAn+3KXaIjGYj7RKiBFXdqE8BOtUZ+tCYZAgEQfqarVmYo+Jna7wXR0kM0emeELBOw7KvIxJuwci7e5iIFSBfAGiGWADFNPKrNT9R4yN4hTvdxiglYUL/a51kM8mVqEicgJf6BNuYPAd4ngHSLIVnEzItq9skPgL3KW7U0LEz6n1tJVOqVIY5cElDtkwyGqlynBLGRO20R6T6mKKyR4UhiTxPyBYbCAtm8yusAJJZJZYORCBm9ytr6fUhBM4d5m3ChpVlnzvApg4N5fM8OPsCEFpHPADFtkjU+IsxRcLx+2UwIS+n4Iib/Hsj1j9YbecK+0mx6UTpQ+bBdFph2LQD0nEyMcHpCQEEXPmO9voEv2gZbRpUgpaxlVml95V7j2jG18P6o1J2tL31VKA5U10KP3XBsHlMl0uumRaraNJw8EcumGmtYxx9aSuEUhPWjYYufURTJy/EXcoHNgtKtiLQze+DVfS6Vtf51Tf65ybWFrmLBEKZb5hVAy7Fz/muHA3QK02QB5LHB/RiQckAXK3BU6jc2VuhuhGhrJVEa8Xlw3+uIYOHaIV8tV6rQOtA8aadoNIvzKptLkIKh4E3xKbajhNZqS2rdzl1S543uhDEFejzS2TRADT70N4mfRsmN1UGWrZRlS9CmP+pQ0zENWeQkxfu5hNWmwPvabCRkbYKnexnok7Qc24cdMSCuZ8ikHkmDR91xoAxftAyP+eTuFLz2sTSvphWIBI4t4NJYlJYcFaZQ+nIX5poc91w1kNTknhr/IVX6ZvZw4ZXW6P9x59vL12f2zznlNrrkuL1l1OsDrfITRfFgdPn58NZf+Z5QM5UkWv3853gbFZ4XKH/nTfGzOUqrdE6xr0/yG5cWX9CxvXN2N9TZIfwyaz9/+BiMEbC8=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: login
      labels: {component-operator.cs.sap.com/owner-id: uk6hwrmfcfpof75xahzupr6emrkktjbd7zuhixxegr6ycar55eua}
      annotations: {component-operator.cs.sap.com/owner-id: e6c56b8e-c7d6-4e0c-ba6c-da5a911265c5/default/app, component-operator.cs.sap.com/digest: ebb922a57a6c6aa023118ff4dfc35851fb070e0d952b2025d9e48d4896d14932}
      namespace: default
      uid: 5fe9728f-68a2-41f4-b4ff-816842027fa6
      creationTimestamp: '2027-01-08T16:32:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-08T16:32:10Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '61'
    data:
      password: ZXhhbXBsZQ==
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: whole-file
      labels: {component-operator.cs.sap.com/owner-id: uk6hwrmfcfpof75xahzupr6emrkktjbd7zuhixxegr6ycar55eua}
      annotations: {component-operator.cs.sap.com/owner-id: e6c56b8e-c7d6-4e0c-ba6c-da5a911265c5/default/app, component-operator.cs.sap.com/digest: 7a9d30f8d355ba749ecad51503e2f31b51467b8e05bc5f5a6f23ec2ce1a8b201}
      namespace: default
      uid: 2c927c53-bd02-4adb-9559-f89cec4d1772
      creationTimestamp: '2027-01-08T16:32:10Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-08T16:32:10Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:values.yaml': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '62'
    data:
      values.yaml: cGFzc3dvcmQ6IEVOQ1tBRVMyNTZfR0NNLGRhdGE6a08wWEFlTjN3QT09LGl2OnRieG5vQzdxZExBNjRCZGd3SWVXWmVlWnJweW8rVThGcFN0L3c0UkJld2c9LHRhZzp0ekNtb3dMdlMxVm1qNVJReUFueEtnPT0sdHlwZTpzdHJdCnNvcHM6CiAgICBhZ2U6CiAgICAgICAgLSByZWNpcGllbnQ6IGFnZTE5anh1MDJkOHEzdDhkNXA5bDM4M2xxNXk2ZWt6N3Nqd2ttbjB0cTZlanpkZWxxcnA4M3JxbWpjYXk0CiAgICAgICAgICBlbmM6IHwKICAgICAgICAgICAgLS0tLS1CRUdJTiBBR0UgRU5DUllQVEVEIEZJTEUtLS0tLQogICAgICAgICAgICBZV2RsTFdWdVkzSjVjSFJwYjI0dWIzSm5MM1l4Q2kwK0lGZ3lOVFV4T1NBM1IyaG9iM050U0VwTGMyOTVXRWxHCiAgICAgICAgICAgIE1UaG1XVXhOY0RWTk4zWjNVemhFVVdoWmRtbDVUM1k1Y2xWekNuWktTVFpKUWxGRFZrZ3JkR1F6WkcxTVZuTkwKICAgICAgICAgICAgT1ZGd1IwMUlNR3B2YjBsdlMwbHNTa2hLUVRCWU5Xc0tMUzB0SUVkcVdqWnhOM1JHVkdsRVRFSm5ZVkpXTVZVMQogICAgICAgICAgICBZbXBEUVd4WE9HTjNWR0ZvY1hORFMwSm9aVUZQZGpnS2tWWDVUQVUzR0ZBVTdqZU15MFJBZW5UYWVlZE1xdklNCiAgICAgICAgICAgIDAza1NzQXFZd3hWbjE4cjNMNHAyb3JSU3lkMW41Z3FkbnJVVG9kd2hqLzY1YW8wQVJXUlpuUT09CiAgICAgICAgICAgIC0tLS0tRU5EIEFHRSBFTkNSWVBURUQgRklMRS0tLS0tCiAgICBsYXN0bW9kaWZpZWQ6ICIyMDI3LTAxLTA4VDE2OjMyOjEwWiIKICAgIG1hYzogRU5DW0FFUzI1Nl9HQ00sZGF0YTpRQWg0UEZuaHRlSGJ5TnRuN3pCeDk3dnJmdDlCRUJDcWJ4TjNEUEwzUlRaUlcvVWVwOHJybUNHL1RKK1lieUtuRVQwRE1hcHk2WTBCcWJSRmM3YzhSdm5yK25iNGFQUC9CaGpGMFg0VnpKRVdyZzhBd1NjdnNPaFM0UDRzYmJFcHVjcGJIQlQ1cmxWTFB1T1I4Q2VJbS9sZmNjbC9hQWRPcStaVnZIREhvQUU9LGl2OmVnU2xtKzR3K1E3QTZtRlFqZzUrbklEYzczc1lVUkttdk0wdkpqZVJuLzQ9LHRhZzppajlIQk5MSEVIWTlhWVg5VnFZdG5BPT0sdHlwZTpzdHJdCiAgICB1bmVuY3J5cHRlZF9zdWZmaXg6IF91bmVuY3J5cHRlZAogICAgdmVyc2lvbjogMy4xMS4wCg==
    type: Opaque
