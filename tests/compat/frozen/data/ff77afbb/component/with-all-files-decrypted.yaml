# Written by `make freeze`. Do not edit. All keys and passwords belong to a simulated cluster and cloud.
stoppedAt: 2027-01-08 16:25:50.000183+00:00
objects:
  blueprints.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: usual
      namespace: default
      uid: 6e0d7993-0fad-4e77-8572-2606150cb30d
      creationTimestamp: '2027-01-08T16:25:47Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:25:47Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:a.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:25:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:25:47Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '16'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
    spec:
      files: {a.yaml: "apiVersion: v1\nkind: Secret\nmetadata:\n    name: usual\nstringData:\n    password: ENC[AES256_GCM,data:CNvUlhDR2A==,iv:OjEepKnv/78ylYo2cY/jtH5sP+l3YPYClC0SYmXqklo=,tag:zJ04URiV3cx+DW1GvCXu7g==,type:str]\nsops:\n    age:\n        - recipient: age1508gjd848dwn2uycrtqmnyq44vz86wmcfvuucgevtcmfy0udgyrs5jvkm5\n          enc: |\n            -----BEGIN AGE ENCRYPTED FILE-----\n            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBkSzVIYS95Mlhad1Rzd094\n            Q3U1YXFwQytEdFpOSlE4SHpCTStRZFdwMzJRCm9RMWl2QlVjMzJMN3J5T2ZrYzg0\n            MUpxY1ZyekZJS0c4RlZqVU05bTE5SmMKLS0tIHFIVUVnQlFYRnk1ZEsvemljT0da\n            TmFhRlBOTDJraVpnMHBFcnZPNFVoZ0EKfnyunwVFMFUGWmnUmSouRUa86yTlu4bE\n            B5PNKBwH3KqzK334prcUG+WYjeEI2ZOfYSfHXQjMTB+XsvdP2zagNw==\n            -----END AGE ENCRYPTED FILE-----\n    lastmodified: \"2027-01-08T16:25:47Z\"\n    mac: ENC[AES256_GCM,data:hKI26EsbJoIuzQ/H9Wlk6MigQyNbF2H1A4MNiueSZzpJzWHp7yHTkLm2zWH+BLxV+qbDGMx+hT+FUv/wXnDvJ/f46QpmRb3Ef/X6/Eh8j97hpvCwIgvPZ6u22X624I+u4iHinHM3nagxj+KO4uzD1WMSLCBgH2p8Ovis30+nEcI=,iv:s8hn8whp0EvZgYqvvORiUBmqSQ1gkRpdb/CAFad8gxc=,tag:5WbD31lQ6hq/7Nls26wxlw==,type:str]\n    encrypted_regex: ^stringData$\n    version: 3.11.0\n"}
    status:
      observedGeneration: 1
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: annotated
      namespace: default
      uid: 39d81c78-66df-44b7-a722-b57283dd59e4
      creationTimestamp: '2027-01-08T16:25:48Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:a.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '29'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
    spec:
      files: {a.yaml: "apiVersion: v1\nkind: Secret\nmetadata:\n    name: annotated\n    annotations:\n        kustomize.toolkit.fluxcd.io/decrypt: Disabled\nstringData:\n    password: ENC[AES256_GCM,data:D7gWMOynHw==,iv:3qQgNBRWKjnq5zvQ9//VSFykUOns2enCZ+JOlSCcd9Q=,tag:sadgQrWg1C2ikNBSwoyMcA==,type:str]\nsops:\n    age:\n        - recipient: age1508gjd848dwn2uycrtqmnyq44vz86wmcfvuucgevtcmfy0udgyrs5jvkm5\n          enc: |\n            -----BEGIN AGE ENCRYPTED FILE-----\n            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBhVWhrTlRWc2UrZytvRnlx\n            UVF5U3A4SDlPNGwwVlZBUW1zWWJxTUxUSUFjClNGQkVuWVBHSEhpK1RlbU4xekJN\n            Zys0V2o4WFVrMnQ5ZlgrQ2FvUEdNejQKLS0tIEt0Uk5Ba0gzUGlodXNRSnFGWXR1\n            RGsxWmFHN25SMXUxUHRJWFJZdXJRWE0KU5qvsnH20cPHPz8wD0RQetBFmhtlQ7NY\n            1/CJMnrqEuRi9/UIwARwoj95n2i6KirNU7F6caFnnq4gBxpN2Ry4AQ==\n            -----END AGE ENCRYPTED FILE-----\n    lastmodified: \"2027-01-08T16:25:48Z\"\n    mac: ENC[AES256_GCM,data:wF+VYe7UAALKUARZj7lgzrp7yu6G40BJAHTinkZkVr16Y0TPxkA7mJHVzjNPv/eOyBdUdiqBmBumRq6Fq6OFXlkKk1lhQgfm55pm7AoUCZWlwhpbjKIg6kZ/eM2RCQzuVPoQndSfNfDyxeWz/MmxI5gYcuT7ULsyT4atQdOab4Y=,iv:e6UDUAiarAHwx2eFfygDv1ZOabL3q7ysO248EzVGvgQ=,tag:4FjgOt1NoX7ZTlo4tYKz9A==,type:str]\n    encrypted_regex: ^stringData$\n    version: 3.11.0\n"}
    status:
      observedGeneration: 1
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Blueprint
    metadata:
      name: app
      namespace: default
      uid: 879fced9-2758-4610-983f-89f975944ad1
      creationTimestamp: '2027-01-08T16:25:48Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:files': {'f:a.yaml': {}, 'f:b.yaml': {}, 'f:kustomization.yaml': {}, 'f:settings.yaml': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-blueprints.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '43'
      finalizers: [metacontroller.io/compositecontroller-blueprints.core.cs.sap.com]
    spec:
      files: {kustomization.yaml: "configMapGenerator:\n- files:\n  - settings.yaml\n  name: settings\n  options:\n    disableNameSuffixHash: true\nresources:\n- a.yaml\n- b.yaml\n", settings.yaml: "password: ENC[AES256_GCM,data:R6N2jV7g9Q==,iv:9tAaPA/HduXdxDDSHGvJLCxl1T7NTJphKmMhkrxbrDo=,tag:yIWhv9wn7f1J45OcBLD/Bw==,type:str]\nsops:\n    age:\n        - recipient: age1508gjd848dwn2uycrtqmnyq44vz86wmcfvuucgevtcmfy0udgyrs5jvkm5\n          enc: |\n            -----BEGIN AGE ENCRYPTED FILE-----\n            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBsV0pPR0ZlRGEzbHhWdFdv\n            OTUya0hmQ3liQmlyeGpHRHV2T25vQjVpK3hFClBtV0ozWWdYZkhJYklJWjZwQUtm\n            WmRuQkxmYWFneVBlTGs2VDVWYVhnWUkKLS0tIEFuaHRmaUZVcm9JNEM2WFBUVXJT\n            YXNFTUxZSUI2NjNzQjRFOHRiT0lmSkkKmkeHwXyzh/IqNZ1xkUahpd1JffW2dH4G\n            N7zurIZrgFWpjbY5jGFkKe46GMskmSPrOsgAlZBBa88XN/HPQpfRAQ==\n            -----END AGE ENCRYPTED FILE-----\n    lastmodified: \"2027-01-08T16:25:48Z\"\n    mac: ENC[AES256_GCM,data:bpSIfDZOImHG3zBcKVnRi9Vmd8QzNH8MXCeE4LcSTnWlpZ7GXG17TLa4Idw9FTqAOpEA496KLSK4ENK6vjnDtRhftyyJSv7Jei7trByozsysaHbScH3+he50cM7cMdUgl15feq/gU6OSUn1SvniirK0uNFeZ0mJfwtYnvjCB5YA=,iv:5PZbQvRr4TqJ3C4tflgg3Uk4nRSWnMwVde5zS1dut4I=,tag:UazNEXIYI9KZWdEdIn80gQ==,type:str]\n    unencrypted_suffix: _unencrypted\n    version: 3.11.0\n", a.yaml: "apiVersion: v1\ndata:\n  values.yaml: cGFzc3dvcmQ6IEVOQ1tBRVMyNTZfR0NNLGRhdGE6UjZOMmpWN2c5UT09LGl2Ojl0QWFQQS9IZHVYZHhERFNIR3ZKTEN4bDFUN05USnBoS21NaGtyeGJyRG89LHRhZzp5SVdodjl3bjdmMUo0NU9jQkxEL0J3PT0sdHlwZTpzdHJdCnNvcHM6CiAgICBhZ2U6CiAgICAgICAgLSByZWNpcGllbnQ6IGFnZTE1MDhnamQ4NDhkd24ydXljcnRxbW55cTQ0dno4NndtY2Z2dXVjZ2V2dGNtZnkwdWRneXJzNWp2a201CiAgICAgICAgICBlbmM6IHwKICAgICAgICAgICAgLS0tLS1CRUdJTiBBR0UgRU5DUllQVEVEIEZJTEUtLS0tLQogICAgICAgICAgICBZV2RsTFdWdVkzSjVjSFJwYjI0dWIzSm5MM1l4Q2kwK0lGZ3lOVFV4T1NCc1YwcFBSMFpsUkdFemJIaFdkRmR2CiAgICAgICAgICAgIE9UVXlhMGhtUTNsaVFtbHllR3BIUkhWMlQyNXZRalZwSzNoRkNsQnRWMG96V1dkWVpraEpZa2xKV2pad1FVdG0KICAgICAgICAgICAgV21SdVFreG1ZV0ZuZVZCbFRHczJWRFZXWVZobldVa0tMUzB0SUVGdWFIUm1hVVpWY205Sk5FTTJXRkJVVlhKVAogICAgICAgICAgICBZWE5GVFV4WlNVSTJOak56UWpSRk9IUmlUMGxtU2trS21rZUh3WHl6aC9JcU5aMXhrVWFocGQxSmZmVzJkSDRHCiAgICAgICAgICAgIE43enVySVpyZ0ZXcGpiWTVqR0ZrS2U0NkdNc2ttU1ByT3NnQWxaQkJhODhYTi9IUFFwZlJBUT09CiAgICAgICAgICAgIC0tLS0tRU5EIEFHRSBFTkNSWVBURUQgRklMRS0tLS0tCiAgICBsYXN0bW9kaWZpZWQ6ICIyMDI3LTAxLTA4VDE2OjI1OjQ4WiIKICAgIG1hYzogRU5DW0FFUzI1Nl9HQ00sZGF0YTpicFNJZkRaT0ltSEczekJjS1ZuUmk5Vm1kOFF6Tkg4TVhDZUU0TGNTVG5XbHBaN0dYRzE3VExhNElkdzlGVHFBT3BFQTQ5NktMU0s0RU5LNnZqbkR0UmhmdHl5SlN2N0plaTd0ckJ5b3pzeXNhSGJTY0gzK2hlNTBjTTdjTWRVZ2wxNWZlcS9nVTZPU1VuMVN2bmlpckswdU5GZVowbUpmd3RZbnZqQ0I1WUE9LGl2OjVQWmJRdlJyNFRxSjNDNHRmbGdnM1VrNG5SU1duTXdWZGU1elMxZHV0NEk9LHRhZzpVYXpORVhJWUk5S1pXZEVkSW44MGdRPT0sdHlwZTpzdHJdCiAgICB1bmVuY3J5cHRlZF9zdWZmaXg6IF91bmVuY3J5cHRlZAogICAgdmVyc2lvbjogMy4xMS4wCg==\nkind: Secret\nmetadata:\n  name: whole-file\n", b.yaml: "apiVersion: v1\nkind: Secret\nmetadata:\n    name: login\nstringData:\n    password: ENC[AES256_GCM,data:wwXBgmToig==,iv:W//C4TLb+zhyhRIbRd/3i6zCFB2tamM6bbcyQaflJQA=,tag:Q9bUu8wS2CTBVKMZy+IQFw==,type:str]\nsops:\n    age:\n        - recipient: age1508gjd848dwn2uycrtqmnyq44vz86wmcfvuucgevtcmfy0udgyrs5jvkm5\n          enc: |\n            -----BEGIN AGE ENCRYPTED FILE-----\n            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBQNzZyeWhKOEcyaXc2V0VN\n            NHFDRFB4NjI2ZFNIdHlDNHp4Vm90ZmFWclFZCjFyZ3RTMlhjVExqbHVCUW9CaFFL\n            UUlHUG5SMkttZ2hPSzRucUh6dEFtdWMKLS0tIHI2Ny9NZlNJN0VxZ0RqOVlzQWVU\n            N005NzVKTUNOYVBHYkI3Ri9HN0IxeFkKciefOJA8nmqIjzkq6WZkky16jPbDpEGp\n            zI8UdR9HWEpTYvdpNmdUIhn3YD2GL7TRY3TAFZBUB3yVfxnWlt4Bvw==\n            -----END AGE ENCRYPTED FILE-----\n    lastmodified: \"2027-01-08T16:25:48Z\"\n    mac: ENC[AES256_GCM,data:KmZp8y3AViH41T114SM/5x6RK+3O2Sdl7zuiNwIrv29SKbRq4z9Viu5c2vJfypOBJwQNoTJsrioN338eyOhHGCMNsW5vwusoR1VLWcvX44fF7pL38TzGfSCGmFvM5jvCQBCayw5WGf1Bo6CxE4LHeYpaiduUJj6LMHr1AVWqKY8=,iv:T6bK0Y+1K4VZRaF573o6VWx20CiJz7uQJEOXyExx05U=,tag:m8ETVVdOJ11xvW7xLNWAUg==,type:str]\n    encrypted_regex: ^stringData$\n    version: 3.11.0\n"}
    status:
      observedGeneration: 1
  blueprintversions.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: usual--f56a079a163f0c9139fcda1f04fd1f05b7f3f8cef37d2c431c31cb765d8df30e
      uid: b09d6f7b-0f70-433e-a00e-d39e9ab4afc3
      creationTimestamp: '2027-01-08T16:25:47Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:25:47Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:a.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '18'
    spec:
      blueprint: usual
      digest: f56a079a163f0c9139fcda1f04fd1f05b7f3f8cef37d2c431c31cb765d8df30e
      revision: generation:1
      files: {a.yaml: "apiVersion: v1\nkind: Secret\nmetadata:\n    name: usual\nstringData:\n    password: ENC[AES256_GCM,data:CNvUlhDR2A==,iv:OjEepKnv/78ylYo2cY/jtH5sP+l3YPYClC0SYmXqklo=,tag:zJ04URiV3cx+DW1GvCXu7g==,type:str]\nsops:\n    age:\n        - recipient: age1508gjd848dwn2uycrtqmnyq44vz86wmcfvuucgevtcmfy0udgyrs5jvkm5\n          enc: |\n            -----BEGIN AGE ENCRYPTED FILE-----\n            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBkSzVIYS95Mlhad1Rzd094\n            Q3U1YXFwQytEdFpOSlE4SHpCTStRZFdwMzJRCm9RMWl2QlVjMzJMN3J5T2ZrYzg0\n            MUpxY1ZyekZJS0c4RlZqVU05bTE5SmMKLS0tIHFIVUVnQlFYRnk1ZEsvemljT0da\n            TmFhRlBOTDJraVpnMHBFcnZPNFVoZ0EKfnyunwVFMFUGWmnUmSouRUa86yTlu4bE\n            B5PNKBwH3KqzK334prcUG+WYjeEI2ZOfYSfHXQjMTB+XsvdP2zagNw==\n            -----END AGE ENCRYPTED FILE-----\n    lastmodified: \"2027-01-08T16:25:47Z\"\n    mac: ENC[AES256_GCM,data:hKI26EsbJoIuzQ/H9Wlk6MigQyNbF2H1A4MNiueSZzpJzWHp7yHTkLm2zWH+BLxV+qbDGMx+hT+FUv/wXnDvJ/f46QpmRb3Ef/X6/Eh8j97hpvCwIgvPZ6u22X624I+u4iHinHM3nagxj+KO4uzD1WMSLCBgH2p8Ovis30+nEcI=,iv:s8hn8whp0EvZgYqvvORiUBmqSQ1gkRpdb/CAFad8gxc=,tag:5WbD31lQ6hq/7Nls26wxlw==,type:str]\n    encrypted_regex: ^stringData$\n    version: 3.11.0\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: annotated--54aedffd866607bf3645741f944c4b1a1a89eb0523104feddcfb0cd38885b70f
      uid: 5edde8d1-7784-419c-9438-f7520d723885
      creationTimestamp: '2027-01-08T16:25:48Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:a.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '31'
    spec:
      blueprint: annotated
      digest: 54aedffd866607bf3645741f944c4b1a1a89eb0523104feddcfb0cd38885b70f
      revision: generation:1
      files: {a.yaml: "apiVersion: v1\nkind: Secret\nmetadata:\n    name: annotated\n    annotations:\n        kustomize.toolkit.fluxcd.io/decrypt: Disabled\nstringData:\n    password: ENC[AES256_GCM,data:D7gWMOynHw==,iv:3qQgNBRWKjnq5zvQ9//VSFykUOns2enCZ+JOlSCcd9Q=,tag:sadgQrWg1C2ikNBSwoyMcA==,type:str]\nsops:\n    age:\n        - recipient: age1508gjd848dwn2uycrtqmnyq44vz86wmcfvuucgevtcmfy0udgyrs5jvkm5\n          enc: |\n            -----BEGIN AGE ENCRYPTED FILE-----\n            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBhVWhrTlRWc2UrZytvRnlx\n            UVF5U3A4SDlPNGwwVlZBUW1zWWJxTUxUSUFjClNGQkVuWVBHSEhpK1RlbU4xekJN\n            Zys0V2o4WFVrMnQ5ZlgrQ2FvUEdNejQKLS0tIEt0Uk5Ba0gzUGlodXNRSnFGWXR1\n            RGsxWmFHN25SMXUxUHRJWFJZdXJRWE0KU5qvsnH20cPHPz8wD0RQetBFmhtlQ7NY\n            1/CJMnrqEuRi9/UIwARwoj95n2i6KirNU7F6caFnnq4gBxpN2Ry4AQ==\n            -----END AGE ENCRYPTED FILE-----\n    lastmodified: \"2027-01-08T16:25:48Z\"\n    mac: ENC[AES256_GCM,data:wF+VYe7UAALKUARZj7lgzrp7yu6G40BJAHTinkZkVr16Y0TPxkA7mJHVzjNPv/eOyBdUdiqBmBumRq6Fq6OFXlkKk1lhQgfm55pm7AoUCZWlwhpbjKIg6kZ/eM2RCQzuVPoQndSfNfDyxeWz/MmxI5gYcuT7ULsyT4atQdOab4Y=,iv:e6UDUAiarAHwx2eFfygDv1ZOabL3q7ysO248EzVGvgQ=,tag:4FjgOt1NoX7ZTlo4tYKz9A==,type:str]\n    encrypted_regex: ^stringData$\n    version: 3.11.0\n"}
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: BlueprintVersion
    metadata:
      namespace: default
      name: app--f15da08116f83b2b1491b61ec7a7eca4d4f8e9ff6c6cee45c55e2c0189aec6c1
      uid: 39dc7c1c-b010-4ae2-ba4a-f992a6d6f846
      creationTimestamp: '2027-01-08T16:25:48Z'
      generation: 1
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:blueprint': {}, 'f:digest': {}, 'f:files': {'f:a.yaml': {}, 'f:b.yaml': {}, 'f:kustomization.yaml': {}, 'f:settings.yaml': {}}, 'f:revision': {}}}}]
      resourceVersion: '44'
    spec:
      blueprint: app
      digest: f15da08116f83b2b1491b61ec7a7eca4d4f8e9ff6c6cee45c55e2c0189aec6c1
      revision: generation:1
      files: {kustomization.yaml: "configMapGenerator:\n- files:\n  - settings.yaml\n  name: settings\n  options:\n    disableNameSuffixHash: true\nresources:\n- a.yaml\n- b.yaml\n", settings.yaml: "password: ENC[AES256_GCM,data:R6N2jV7g9Q==,iv:9tAaPA/HduXdxDDSHGvJLCxl1T7NTJphKmMhkrxbrDo=,tag:yIWhv9wn7f1J45OcBLD/Bw==,type:str]\nsops:\n    age:\n        - recipient: age1508gjd848dwn2uycrtqmnyq44vz86wmcfvuucgevtcmfy0udgyrs5jvkm5\n          enc: |\n            -----BEGIN AGE ENCRYPTED FILE-----\n            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBsV0pPR0ZlRGEzbHhWdFdv\n            OTUya0hmQ3liQmlyeGpHRHV2T25vQjVpK3hFClBtV0ozWWdYZkhJYklJWjZwQUtm\n            WmRuQkxmYWFneVBlTGs2VDVWYVhnWUkKLS0tIEFuaHRmaUZVcm9JNEM2WFBUVXJT\n            YXNFTUxZSUI2NjNzQjRFOHRiT0lmSkkKmkeHwXyzh/IqNZ1xkUahpd1JffW2dH4G\n            N7zurIZrgFWpjbY5jGFkKe46GMskmSPrOsgAlZBBa88XN/HPQpfRAQ==\n            -----END AGE ENCRYPTED FILE-----\n    lastmodified: \"2027-01-08T16:25:48Z\"\n    mac: ENC[AES256_GCM,data:bpSIfDZOImHG3zBcKVnRi9Vmd8QzNH8MXCeE4LcSTnWlpZ7GXG17TLa4Idw9FTqAOpEA496KLSK4ENK6vjnDtRhftyyJSv7Jei7trByozsysaHbScH3+he50cM7cMdUgl15feq/gU6OSUn1SvniirK0uNFeZ0mJfwtYnvjCB5YA=,iv:5PZbQvRr4TqJ3C4tflgg3Uk4nRSWnMwVde5zS1dut4I=,tag:UazNEXIYI9KZWdEdIn80gQ==,type:str]\n    unencrypted_suffix: _unencrypted\n    version: 3.11.0\n", a.yaml: "apiVersion: v1\ndata:\n  values.yaml: cGFzc3dvcmQ6IEVOQ1tBRVMyNTZfR0NNLGRhdGE6UjZOMmpWN2c5UT09LGl2Ojl0QWFQQS9IZHVYZHhERFNIR3ZKTEN4bDFUN05USnBoS21NaGtyeGJyRG89LHRhZzp5SVdodjl3bjdmMUo0NU9jQkxEL0J3PT0sdHlwZTpzdHJdCnNvcHM6CiAgICBhZ2U6CiAgICAgICAgLSByZWNpcGllbnQ6IGFnZTE1MDhnamQ4NDhkd24ydXljcnRxbW55cTQ0dno4NndtY2Z2dXVjZ2V2dGNtZnkwdWRneXJzNWp2a201CiAgICAgICAgICBlbmM6IHwKICAgICAgICAgICAgLS0tLS1CRUdJTiBBR0UgRU5DUllQVEVEIEZJTEUtLS0tLQogICAgICAgICAgICBZV2RsTFdWdVkzSjVjSFJwYjI0dWIzSm5MM1l4Q2kwK0lGZ3lOVFV4T1NCc1YwcFBSMFpsUkdFemJIaFdkRmR2CiAgICAgICAgICAgIE9UVXlhMGhtUTNsaVFtbHllR3BIUkhWMlQyNXZRalZwSzNoRkNsQnRWMG96V1dkWVpraEpZa2xKV2pad1FVdG0KICAgICAgICAgICAgV21SdVFreG1ZV0ZuZVZCbFRHczJWRFZXWVZobldVa0tMUzB0SUVGdWFIUm1hVVpWY205Sk5FTTJXRkJVVlhKVAogICAgICAgICAgICBZWE5GVFV4WlNVSTJOak56UWpSRk9IUmlUMGxtU2trS21rZUh3WHl6aC9JcU5aMXhrVWFocGQxSmZmVzJkSDRHCiAgICAgICAgICAgIE43enVySVpyZ0ZXcGpiWTVqR0ZrS2U0NkdNc2ttU1ByT3NnQWxaQkJhODhYTi9IUFFwZlJBUT09CiAgICAgICAgICAgIC0tLS0tRU5EIEFHRSBFTkNSWVBURUQgRklMRS0tLS0tCiAgICBsYXN0bW9kaWZpZWQ6ICIyMDI3LTAxLTA4VDE2OjI1OjQ4WiIKICAgIG1hYzogRU5DW0FFUzI1Nl9HQ00sZGF0YTpicFNJZkRaT0ltSEczekJjS1ZuUmk5Vm1kOFF6Tkg4TVhDZUU0TGNTVG5XbHBaN0dYRzE3VExhNElkdzlGVHFBT3BFQTQ5NktMU0s0RU5LNnZqbkR0UmhmdHl5SlN2N0plaTd0ckJ5b3pzeXNhSGJTY0gzK2hlNTBjTTdjTWRVZ2wxNWZlcS9nVTZPU1VuMVN2bmlpckswdU5GZVowbUpmd3RZbnZqQ0I1WUE9LGl2OjVQWmJRdlJyNFRxSjNDNHRmbGdnM1VrNG5SU1duTXdWZGU1elMxZHV0NEk9LHRhZzpVYXpORVhJWUk5S1pXZEVkSW44MGdRPT0sdHlwZTpzdHJdCiAgICB1bmVuY3J5cHRlZF9zdWZmaXg6IF91bmVuY3J5cHRlZAogICAgdmVyc2lvbjogMy4xMS4wCg==\nkind: Secret\nmetadata:\n  name: whole-file\n", b.yaml: "apiVersion: v1\nkind: Secret\nmetadata:\n    name: login\nstringData:\n    password: ENC[AES256_GCM,data:wwXBgmToig==,iv:W//C4TLb+zhyhRIbRd/3i6zCFB2tamM6bbcyQaflJQA=,tag:Q9bUu8wS2CTBVKMZy+IQFw==,type:str]\nsops:\n    age:\n        - recipient: age1508gjd848dwn2uycrtqmnyq44vz86wmcfvuucgevtcmfy0udgyrs5jvkm5\n          enc: |\n            -----BEGIN AGE ENCRYPTED FILE-----\n            YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBQNzZyeWhKOEcyaXc2V0VN\n            NHFDRFB4NjI2ZFNIdHlDNHp4Vm90ZmFWclFZCjFyZ3RTMlhjVExqbHVCUW9CaFFL\n            UUlHUG5SMkttZ2hPSzRucUh6dEFtdWMKLS0tIHI2Ny9NZlNJN0VxZ0RqOVlzQWVU\n            N005NzVKTUNOYVBHYkI3Ri9HN0IxeFkKciefOJA8nmqIjzkq6WZkky16jPbDpEGp\n            zI8UdR9HWEpTYvdpNmdUIhn3YD2GL7TRY3TAFZBUB3yVfxnWlt4Bvw==\n            -----END AGE ENCRYPTED FILE-----\n    lastmodified: \"2027-01-08T16:25:48Z\"\n    mac: ENC[AES256_GCM,data:KmZp8y3AViH41T114SM/5x6RK+3O2Sdl7zuiNwIrv29SKbRq4z9Viu5c2vJfypOBJwQNoTJsrioN338eyOhHGCMNsW5vwusoR1VLWcvX44fF7pL38TzGfSCGmFvM5jvCQBCayw5WGf1Bo6CxE4LHeYpaiduUJj6LMHr1AVWqKY8=,iv:T6bK0Y+1K4VZRaF573o6VWx20CiJz7uQJEOXyExx05U=,tag:m8ETVVdOJ11xvW7xLNWAUg==,type:str]\n    encrypted_regex: ^stringData$\n    version: 3.11.0\n"}
  components.core.cs.sap.com:
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: usual
      namespace: default
      uid: 6b274e80-333b-41c5-8db4-927238182647
      creationTimestamp: '2027-01-08T16:25:47Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:25:47Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:decryption': {'f:secretRef': {'f:name': {}}}, 'f:postBuild': {'f:syntax': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:25:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '24'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
    spec:
      sourceRef: {blueprint: {name: usual}}
      decryption: {secretRef: {name: keys}}
      postBuild: {syntax: Flux}
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/usual/f56a079a163f0c9139fcda1f04fd1f05b7f3f8cef37d2c431c31cb765d8df30e', digest: f56a079a163f0c9139fcda1f04fd1f05b7f3f8cef37d2c431c31cb765d8df30e, revision: 'generation:1'}, digest: cc5aab342c28f3fdad3b973b165d686c3a286fdd605bc5a3d1f82e4277b7acc7}
      lastAttemptedDigest: f56a079a163f0c9139fcda1f04fd1f05b7f3f8cef37d2c431c31cb765d8df30e
      lastAttemptedRevision: generation:1
      processingDigest: 1ac9741411d3d5aecb818f26ba5e309fe3d6620185d47392d824dd81e0a35a71
      revision: 1
      lastProcessingDigest: 1ac9741411d3d5aecb818f26ba5e309fe3d6620185d47392d824dd81e0a35a71
      operation: {type: Install, stage: Done, revision: 1, digest: 9eaaf6c2180100353b0968b06cc7752e688e60f8fdf3eb0c93697a1cd8b940aa, result: {values: 36e51223c529c3d1, objects: 0ca80e487c9ec946, hooks: 33ea8a78f520f455}, processingDigest: 1ac9741411d3d5aecb818f26ba5e309fe3d6620185d47392d824dd81e0a35a71, rulesVersion: 4}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: usual, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 4544399e29ed7ad52c600b16675809f57c8f5a893bd4c5343910d8d7d16ac98e, phase: Ready, status: Current, lastAppliedAt: '2027-01-08T16:25:48.037466Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-08T16:25:48Z', message: All objects are ready (1)}]
      cluster: local
      clusterID: 51bc4e84-37d2-4a6b-8086-026edda95cc2
      lastObservedAt: '2027-01-08T16:25:48.041Z'
      existingObjects: {digest: 7a3bf2b717b64dc97d429d2c173361d4, since: '2027-01-08T16:25:48.039840Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: 68c7d6774f7130be, target: e5a404d16af37c47018c077ff03a53cf8653ab915f0e19a4e151fad7fe8b68ea}
      appliedGeneration: 1
      lastAppliedDigest: f56a079a163f0c9139fcda1f04fd1f05b7f3f8cef37d2c431c31cb765d8df30e
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-08T16:25:48Z'
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: annotated
      namespace: default
      uid: 77493c60-bfd1-4945-9a4b-1c477cf8571d
      creationTimestamp: '2027-01-08T16:25:48Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:decryption': {'f:secretRef': {'f:name': {}}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '37'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
    spec:
      sourceRef: {blueprint: {name: annotated}}
      decryption: {secretRef: {name: keys}}
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/annotated/54aedffd866607bf3645741f944c4b1a1a89eb0523104feddcfb0cd38885b70f', digest: 54aedffd866607bf3645741f944c4b1a1a89eb0523104feddcfb0cd38885b70f, revision: 'generation:1'}, digest: 37087ca450392505403a3fe79e2d480c49df45668d94eac566d952f13c9a53af}
      lastAttemptedDigest: 54aedffd866607bf3645741f944c4b1a1a89eb0523104feddcfb0cd38885b70f
      lastAttemptedRevision: generation:1
      processingDigest: ce6c991ad42d5c2010f17f91be5bcbcd0c354df3574dd3cb8b641dc41cf2c09e
      revision: 1
      lastProcessingDigest: ce6c991ad42d5c2010f17f91be5bcbcd0c354df3574dd3cb8b641dc41cf2c09e
      operation: {type: Install, stage: Done, revision: 1, digest: 6b4432d8a678809525a31a35aa7aa8f00cbbc0965be703f138acb6199199d9fa, result: {values: c286dc845125011f, objects: 8339da4f94cb33ba, hooks: 33ea8a78f520f455}, processingDigest: ce6c991ad42d5c2010f17f91be5bcbcd0c354df3574dd3cb8b641dc41cf2c09e, rulesVersion: 4}
      inventory: [{group: '', version: v1, kind: Secret, namespace: default, name: annotated, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 3efcca98b669f135a35c42e35b73ca602594925d39e2f8e7c624253cce89d1cd, phase: Ready, status: Current, lastAppliedAt: '2027-01-08T16:25:48.182834Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-08T16:25:48Z', message: All objects are ready (1)}]
      cluster: local
      clusterID: 51bc4e84-37d2-4a6b-8086-026edda95cc2
      lastObservedAt: '2027-01-08T16:25:48.186Z'
      existingObjects: {digest: 17efc99758b7f92e27743620903033e7, since: '2027-01-08T16:25:48.184763Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: d759811267ea9673, target: b35aa2bf8349be924d1f5d5cb768796e3ad24726914546828ae6f3f08bdc5d38}
      appliedGeneration: 1
      lastAppliedDigest: 54aedffd866607bf3645741f944c4b1a1a89eb0523104feddcfb0cd38885b70f
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-08T16:25:48Z'
  - apiVersion: core.cs.sap.com/v1alpha1
    kind: Component
    metadata:
      name: app
      namespace: default
      uid: 77800bab-2eb6-4406-9dfe-2c7a220934e8
      creationTimestamp: '2027-01-08T16:25:48Z'
      generation: 1
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:spec': {'f:decryption': {'f:secretRef': {'f:name': {}}}, 'f:postBuild': {'f:syntax': {}}, 'f:sourceRef': {'f:blueprint': {'f:name': {}}}, 'f:timeout': {}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:finalizers': {'v:"metacontroller.io/compositecontroller-components.core.cs.sap.com"': {}}}}}, {manager: metacontroller, operation: Update, apiVersion: core.cs.sap.com/v1alpha1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:status': {}}, subresource: status}]
      resourceVersion: '52'
      finalizers: [metacontroller.io/compositecontroller-components.core.cs.sap.com]
    spec:
      sourceRef: {blueprint: {name: app}}
      timeout: 24h
      decryption: {secretRef: {name: keys}}
      postBuild: {syntax: Flux}
    status:
      observedGeneration: 1
      sourceRef: {artifact: {url: 'blueprint://default/app/f15da08116f83b2b1491b61ec7a7eca4d4f8e9ff6c6cee45c55e2c0189aec6c1', digest: f15da08116f83b2b1491b61ec7a7eca4d4f8e9ff6c6cee45c55e2c0189aec6c1, revision: 'generation:1'}, digest: 6dfc0302d0817c925fc3acf86c2fd388b81688508ab54a5f2bfdece4d2178e06}
      lastAttemptedDigest: f15da08116f83b2b1491b61ec7a7eca4d4f8e9ff6c6cee45c55e2c0189aec6c1
      lastAttemptedRevision: generation:1
      processingDigest: 454417a56154423f50aa87f4f22bf766e934cc66fff13af5def69928ad242a68
      revision: 1
      lastProcessingDigest: 454417a56154423f50aa87f4f22bf766e934cc66fff13af5def69928ad242a68
      operation: {type: Install, stage: Done, revision: 1, digest: a6c7ab568ce318889e1bccc98f64e00711a1ba02cf6712ef7921975d5c6a8617, result: {values: 36e51223c529c3d1, objects: aef02c1357caf570, hooks: 33ea8a78f520f455}, processingDigest: 454417a56154423f50aa87f4f22bf766e934cc66fff13af5def69928ad242a68, rulesVersion: 4}
      inventory: [{group: '', version: v1, kind: ConfigMap, namespace: default, name: settings, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: 9a3c4aa238b74563e0ae43df9801a85c11f11ecdef1b11a9c350638fde4fea81, phase: Ready, status: Current, lastAppliedAt: '2027-01-08T16:25:48.607884Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: login, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: ebb922a57a6c6aa023118ff4dfc35851fb070e0d952b2025d9e48d4896d14932, phase: Ready, status: Current, lastAppliedAt: '2027-01-08T16:25:48.607884Z'}, {group: '', version: v1, kind: Secret, namespace: default, name: whole-file, adoptionPolicy: IfUnowned, reconcilePolicy: OnObjectChange, updatePolicy: SsaOverride, deletePolicy: Delete, applyOrder: 0, deleteOrder: 0, digest: a5968e0c178e52c3a992eadefbd59c5f13ad475b784a40d0a882675305bb2530, phase: Ready, status: Current, lastAppliedAt: '2027-01-08T16:25:48.607884Z'}]
      state: Ready
      conditions: [{type: Ready, status: 'True', reason: Ready, lastTransitionTime: '2027-01-08T16:25:48Z', message: All objects are ready (3)}]
      cluster: local
      clusterID: 51bc4e84-37d2-4a6b-8086-026edda95cc2
      lastObservedAt: '2027-01-08T16:25:48.622Z'
      existingObjects: {digest: 3f89f986fbc76ff7e5200b807a5c92b9, since: '2027-01-08T16:25:48.616438Z'}
      shortRevisions: {applied: 'generation:1'}
      release: {render: ea4ffb14b683b1b9, target: 91fd89295d25ce345eb1c8162d3fef3b4b1fc6bf31bd82170f1284d0b0304bbd}
      appliedGeneration: 1
      lastAppliedDigest: f15da08116f83b2b1491b61ec7a7eca4d4f8e9ff6c6cee45c55e2c0189aec6c1
      lastAppliedRevision: generation:1
      lastAppliedAt: '2027-01-08T16:25:48Z'
  configmaps:
  - apiVersion: v1
    kind: ConfigMap
    metadata:
      name: settings
      labels: {component-operator.cs.sap.com/owner-id: tlqcfseyjo3bkam2gvmlwmt7itbfnuxlol4szlm7rqkosduba5xq}
      annotations: {component-operator.cs.sap.com/owner-id: 51bc4e84-37d2-4a6b-8086-026edda95cc2/default/app, component-operator.cs.sap.com/digest: 9a3c4aa238b74563e0ae43df9801a85c11f11ecdef1b11a9c350638fde4fea81}
      namespace: default
      uid: c023834f-d4a6-40c0-9546-150b7eca8ae5
      creationTimestamp: '2027-01-08T16:25:48Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:settings.yaml': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '47'
    data:
      settings.yaml: "password: example\n"
  leases.coordination.k8s.io:
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-6b274e80-333b-41c5-8db4-927238182647
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: usual, uid: 6b274e80-333b-41c5-8db4-927238182647}]
      labels: {component-operator.cs.sap.com/stored-for: 5b5186f8f4be3d82}
      uid: 78729293-e3f1-48b7-ae04-fb77199c4a1f
      creationTimestamp: '2027-01-08T16:25:47Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-08T16:25:47Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"6b274e80-333b-41c5-8db4-927238182647"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '17'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-77493c60-bfd1-4945-9a4b-1c477cf8571d
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: annotated, uid: 77493c60-bfd1-4945-9a4b-1c477cf8571d}]
      labels: {component-operator.cs.sap.com/stored-for: 67e44c40fbae6628}
      uid: 9377f972-4cf1-4847-87c8-6bb6a7b65d22
      creationTimestamp: '2027-01-08T16:25:48Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"77493c60-bfd1-4945-9a4b-1c477cf8571d"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '30'
  - apiVersion: coordination.k8s.io/v1
    kind: Lease
    metadata:
      name: component-77800bab-2eb6-4406-9dfe-2c7a220934e8
      namespace: default
      ownerReferences: [{apiVersion: core.cs.sap.com/v1alpha1, kind: Component, name: app, uid: 77800bab-2eb6-4406-9dfe-2c7a220934e8}]
      labels: {component-operator.cs.sap.com/stored-for: 165685f14584b0c5}
      uid: bbcffafb-7c25-4ca0-848d-c3c013d0a67b
      creationTimestamp: '2027-01-08T16:25:48Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: coordination.k8s.io/v1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:component-operator.cs.sap.com/stored-for': {}}, 'f:ownerReferences': {'k:{"uid":"77800bab-2eb6-4406-9dfe-2c7a220934e8"}': {.: {}, 'f:apiVersion': {}, 'f:kind': {}, 'f:name': {}, 'f:uid': {}}}}}}]
      resourceVersion: '42'
  namespaces:
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: default
      uid: 5b6b51b0-4ab7-47f0-9603-fcf8457f0f3f
      creationTimestamp: '2027-01-08T16:25:45Z'
      labels: {kubernetes.io/metadata.name: default}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-08T16:25:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '2'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: kube-system
      uid: 51bc4e84-37d2-4a6b-8086-026edda95cc2
      creationTimestamp: '2027-01-08T16:25:45Z'
      labels: {kubernetes.io/metadata.name: kube-system}
      managedFields: [{manager: kube-apiserver, operation: Update, apiVersion: v1, time: '2027-01-08T16:25:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
      resourceVersion: '3'
    spec:
      finalizers: [kubernetes]
    status:
      phase: Active
  - apiVersion: v1
    kind: Namespace
    metadata:
      name: component-system
      uid: df3a1f09-a93d-4f4c-b5b1-bdab329c7b2b
      creationTimestamp: '2027-01-08T16:25:45Z'
      labels: {kubernetes.io/metadata.name: component-system}
      managedFields: [{manager: kubectl, operation: Update, apiVersion: v1, time: '2027-01-08T16:25:45Z', fieldsType: FieldsV1, fieldsV1: {'f:metadata': {'f:labels': {'f:kubernetes.io/metadata.name': {}}}, 'f:spec': {'f:finalizers': {}}}}]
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
      uid: 3f9a3923-42ba-471f-9a8f-8a61692468f7
      creationTimestamp: '2027-01-08T16:25:47Z'
      managedFields: [{manager: kubectl, operation: Apply, apiVersion: v1, time: '2027-01-08T16:25:47Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:a.agekey': {}}}}]
      resourceVersion: '11'
    data:
      a.agekey: IyBwdWJsaWMga2V5OiBhZ2UxNTA4Z2pkODQ4ZHduMnV5Y3J0cW1ueXE0NHZ6ODZ3bWNmdnV1Y2dldnRjbWZ5MHVkZ3lyczVqdmttNQpBR0UtU0VDUkVULUtFWS0xRzY1OTRUN01BVkEwMEw1MzNLRUpBQUhERDdER0tRQ1k0MzdBUlgwUTMyREY1NjVVS0RHUUdEOFVENwo=
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-usual
      namespace: default
      uid: 8690db2f-1590-46df-9ac4-26498716e844
      creationTimestamp: '2027-01-08T16:25:48Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:e5a404d16af37c47018c077ff03a53cf8653ab915f0e19a4e151fad7fe8b68ea': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '22'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI2YjI3NGU4MC0zMzNiLTQxYzUtOGRiNC05MjcyMzgxODI2NDciLCJjbHVzdGVyIjoiNTFiYzRlODQtMzdkMi00YTZiLTgwODYtMDI2ZWRkYTk1Y2MyIiwiY3JlYXRlZCI6IjIwMjctMDEtMDhUMTY6MjU6NDdaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6IjllYWFmNmMyMTgwMTAwMzUzYjA5NjhiMDZjYzc3NTJlNjg4ZTYwZjhmZGYzZWIwYzkzNjk3YTFjZDhiOTQwYWEiLCJydWxlc1ZlcnNpb24iOjR9LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZX0=
      objects: eJxlkL0KAjEQhF/lSG2hra02VhEPK7FYs3t30bgJ+Tk5xHc3CRwe2M18swPDXt4C0LqoLR+t0WoS20YcujPbFxOKVSPAOTNJj+RztM4AyVCkf/Lr76svZdQ9hVhYcb23yc3moRmLbkl5ioUwPKmQFBKYGQQHqlKkDpKph26AUNmJAKdCPCnLSpvFCMnydicVdwNwX8ckh7Cc2QaQI3mvscZZhvyGkowb8bl+AX/IWVg=
      e5a404d16af37c47018c077ff03a53cf8653ab915f0e19a4e151fad7fe8b68ea: eJw1jTsOAjEMRK+yck1DS80NkGhWFCYxKEt+ih1AinJ37JUo38zozYBy38gJw2lZB2ANV2ocSlaG9xEOC7xC9kYXco3EkkSCHgU1HZAxkdWdO0aYWrO0kJ/n/6Ai86e03UFfTDUSzHnToWvefnOPUclEXNHtNk8P7FFg/gBPUzQp
  - apiVersion: v1
    kind: Secret
    metadata:
      name: usual
      labels: {component-operator.cs.sap.com/owner-id: ckrpjhih7zjmyo57keuhki3llmgcigulwd74kx443gzyfk2z2aiq}
      annotations: {component-operator.cs.sap.com/owner-id: 51bc4e84-37d2-4a6b-8086-026edda95cc2/default/usual, component-operator.cs.sap.com/digest: 4544399e29ed7ad52c600b16675809f57c8f5a893bd4c5343910d8d7d16ac98e}
      namespace: default
      uid: 456462fd-377f-43fa-aaa3-b5517f0a7d5a
      creationTimestamp: '2027-01-08T16:25:48Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '21'
    data:
      password: ZXhhbXBsZQ==
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-annotated
      namespace: default
      uid: 8ca0e0f5-5b41-46e3-8322-c844af428e03
      creationTimestamp: '2027-01-08T16:25:48Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:b35aa2bf8349be924d1f5d5cb768796e3ad24726914546828ae6f3f08bdc5d38': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '35'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI3NzQ5M2M2MC1iZmQxLTQ5NDUtOWE0Yi0xYzQ3N2NmODU3MWQiLCJjbHVzdGVyIjoiNTFiYzRlODQtMzdkMi00YTZiLTgwODYtMDI2ZWRkYTk1Y2MyIiwiY3JlYXRlZCI6IjIwMjctMDEtMDhUMTY6MjU6NDhaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6IjZiNDQzMmQ4YTY3ODgwOTUyNWEzMWEzNWFhN2FhOGYwMGNiYmMwOTY1YmU3MDNmMTM4YWNiNjE5OTE5OWQ5ZmEiLCJydWxlc1ZlcnNpb24iOjR9LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZX0=
      objects: eJxlkLEOwjAMRH+lyswAKyssTEVUTIjBxG4bCE6UpEUV4t+JgxCV2HzvfPLJp6cCdD4Zx3tnjZ7UulK79sjuwYRqUSnw3k51QArZWmaAZCnRP/nlt0VLGE1HMQkT1QU3+K+4GUaZG9KBkhCGOwkBZpcgfc4LjB50cZBaGGxZ9j3Ewg4EOAkJpB1rY2dFaq4vV9Jp0wN3pdDgEeZVmwj1SCEYLHYeY36FOONKvc5vDe9a7A==
      b35aa2bf8349be924d1f5d5cb768796e3ad24726914546828ae6f3f08bdc5d38: eJw1jksOwjAMRK9SeY2K2LLuDZDYIBZu4qLQ/BQ7UKhyd5KqLOfJ88YrhPFJShjO3W0FjOZKiU3wNcPrBIcOZuN1SxdSiaQRR4IaBSutFe+DoNQKb3nOLMGZL/USgp2N9JPNi9K9CUddFZ8ozTYYxtGShlKFHh01uLt2ypKMfwz/oYjM75C2X2hBFy1BKfd6qJJu2z5bu8s4otqMmibMVqD8AKWkTko=
  - apiVersion: v1
    kind: Secret
    metadata:
      annotations: {kustomize.toolkit.fluxcd.io/decrypt: Disabled, component-operator.cs.sap.com/owner-id: 51bc4e84-37d2-4a6b-8086-026edda95cc2/default/annotated, component-operator.cs.sap.com/digest: 3efcca98b669f135a35c42e35b73ca602594925d39e2f8e7c624253cce89d1cd}
      name: annotated
      labels: {component-operator.cs.sap.com/owner-id: x3pius4fz34vf772qg7dijzm3yq6d2wujnci3rpnsgcali7wcfiq}
      namespace: default
      uid: dc9c5d62-d0cb-43f9-8599-9d8c49a9cf39
      creationTimestamp: '2027-01-08T16:25:48Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}, 'f:kustomize.toolkit.fluxcd.io/decrypt': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '34'
    data:
      password: ZXhhbXBsZQ==
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: component-release-app
      namespace: default
      uid: 9ebad220-aae7-4442-aba0-a43bb4f4b367
      creationTimestamp: '2027-01-08T16:25:48Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Update, apiVersion: v1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:91fd89295d25ce345eb1c8162d3fef3b4b1fc6bf31bd82170f1284d0b0304bbd': {}, 'f:objects': {}, 'f:release': {}}, 'f:type': {}}}]
      resourceVersion: '50'
    type: component-operator.cs.sap.com/release
    data:
      release: eyJ1aWQiOiI3NzgwMGJhYi0yZWI2LTQ0MDYtOWRmZS0yYzdhMjIwOTM0ZTgiLCJjbHVzdGVyIjoiNTFiYzRlODQtMzdkMi00YTZiLTgwODYtMDI2ZWRkYTk1Y2MyIiwiY3JlYXRlZCI6IjIwMjctMDEtMDhUMTY6MjU6NDhaIiwib3BlcmF0aW9uIjp7InR5cGUiOiJJbnN0YWxsIiwic3RhZ2UiOiJEb25lIiwicmV2aXNpb24iOjEsImRpZ2VzdCI6ImE2YzdhYjU2OGNlMzE4ODg5ZTFiY2NjOThmNjRlMDA3MTFhMWJhMDJjZjY3MTJlZjc5MjE5NzVkNWM2YTg2MTciLCJydWxlc1ZlcnNpb24iOjR9LCJsb29rc191cF9zZWNyZXRzIjpmYWxzZX0=
      objects: eJztkLFqAzEMhl/l8JxAunZNlgzlSkOm0kG1dD61rmRsX8JR8u61DSEH7Z6lm/7vRyB9r98GUENmlWf1bGfz2Jn9cBQ9C6FZdQZC8HMfkWKpNgUgecr0m9z2dy3XZWRHKVdWk4s6hWv4ZME6b1UGdk8QKhT4ogoT5czi0pWlALYVSANMPlceRkiNvRDgXEkkq2LZL07ppX//IJu3I4hrJ00BYXnsIUF/ohgZW13GVGTU5vRgLqvu7oIOZCPlpR2vjuVfzV9qzqN6Wg/l0bv7efsBMIEPQw==
      91fd89295d25ce345eb1c8162d3fef3b4b1fc6bf31bd82170f1284d0b0304bbd: eJyFVduSozYQ/ZUtPycpgY0rTtU+LDbiMoO86GoryQMg1hiJSwwzttnafw+eyyZTk8tDVyF0dLrVOt39ddZmVZEP/eyXD79+naXdkRen/tg203r2aM1++DBT6ZBOq6+zvhiGY3Pof7qmtbntd2nfn9uT+uVDcUnrzhS/NbNv0wl9bNRtf902X46HOO1uNHUxpN+pmrQubohXytm36dw/u38lI0V+KoZ/ZTLt4fjsvR9OE+XmFfAa5A30EuZ/ePvO+5iah+Kvq+Y+HPO5eszrZBl6fJtYg4t5fEVUfsEAoXsfl8r3lqyS27juBLJzh1GwuveNva0MSARMErIKZcD3Mig9DFGI5/KOemiRbSBDwGGkcVtiWyj1h2vhR1fs/7y6D3Apx84hXLWqMvOsUnXMWoDYqkr0xbsH0fwzBb0KzFnSblRBpNYNesyDeLk+fjqEa7eUNnv5frZ74l6lQF3uG5M103182EjqWfGmnLKZLNCm1MpeXNXOVHmDL5lwnJwmQDXtAjVq2NvSVjteSZvbykeDbPRZCdwUu2hEorNTG1h/9zfFYLI6XobB+e6vf6+xgOGeWGvMVESProsBO2DmbJgxCfe4F3oyoh4bnnBJe3h73pXcxj2FSiiuR1LxisDovK9CoEQ4ktqJY8ssEluf74Dx5dxsOeQLaqF1bu3POXRJDLueaQWLOgpTqDSusf029sm8FeM7U8Z+OTCK+pTDIQuMwXM3ZLoUsUmuaCdxauSZjKjFGvVJg0Xsr5bcUlrw7pR6nUztyx23u1RZkCsfvMsFty2iODwVviU5kA+Sy3UGcZCPkcBQ7gSXbWYUT8EQs9EFhHFfCRiy2io578TeBg7RDqQ02mEdcW7KO/7pfc6E5/i3PAiDOKHRNtXOkomOYL2auAyL/cvA7OE0afEkWTkXgVmm61WUMyeNd+WJC9jmfnIhtaz5GGmywcH7nC3mRcOvhHdXCeQu97ujoPwPDOTEywDSCuX2MDDLvdI5ahJxSRMdldtNuafHKQ4Iz9JE7q2G3nGvwZMeJp1M+oABJi6kGhHBXYZZcsDaxJg8Y15qoN/vEMjESqdCdlJMml+H13gTzu/pp8tkC77xpjoNrW2VLMQxfH4b3yr3Y/ukRwEgZGNoIbMKEgB66UOwp90xhyiSGqcUmIF4+VjoqCKWfGC1dnht6S2ES6oPC8rLjWQMUB9R7ju7LHBTBNQej96ce5cSeUar0fg8gC6duzChiYP09M6gB5P/e9TIPzI9VUdd1lOtO8QgG4HOpFSBXEdONu/GYodK4kd0Dw7jnV0aRN2KUlVRgbm0zxckpMnJquFUfmYWf4g5srPadLnuz4o5vuTtOWNdreZYZpO/BISWYN5LD+OJqCOsTHRFEF9IhTYowHXmqya2+An5DmGWeqA7JaTPrMLEl6nXAeTp1x7G97tui3kZCaYdYnU76XFNxGIR+wq/62HP72ZlNX/YzyMnD7CRcDVO7HW6OyxDuHq796JzVfNrbpvHrGoP8XVxicnivD58/PhmLv3PKDmXrSl+/HJ8GhS/T6j8pG7zsXkwZlrdYH2X5k9YVXxJH8wTV//E+jRIvw+a37/9CZNPaZo=
  - apiVersion: v1
    kind: Secret
    metadata:
      name: login
      labels: {component-operator.cs.sap.com/owner-id: tlqcfseyjo3bkam2gvmlwmt7itbfnuxlol4szlm7rqkosduba5xq}
      annotations: {component-operator.cs.sap.com/owner-id: 51bc4e84-37d2-4a6b-8086-026edda95cc2/default/app, component-operator.cs.sap.com/digest: ebb922a57a6c6aa023118ff4dfc35851fb070e0d952b2025d9e48d4896d14932}
      namespace: default
      uid: 0adbcbdc-5f9d-4b53-a404-37bffaa73df6
      creationTimestamp: '2027-01-08T16:25:48Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:password': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '48'
    data:
      password: ZXhhbXBsZQ==
    type: Opaque
  - apiVersion: v1
    kind: Secret
    metadata:
      name: whole-file
      labels: {component-operator.cs.sap.com/owner-id: tlqcfseyjo3bkam2gvmlwmt7itbfnuxlol4szlm7rqkosduba5xq}
      annotations: {component-operator.cs.sap.com/owner-id: 51bc4e84-37d2-4a6b-8086-026edda95cc2/default/app, component-operator.cs.sap.com/digest: a5968e0c178e52c3a992eadefbd59c5f13ad475b784a40d0a882675305bb2530}
      namespace: default
      uid: c3da5d71-a011-4ed6-b04f-81194adc2a58
      creationTimestamp: '2027-01-08T16:25:48Z'
      managedFields: [{manager: component-operator.cs.sap.com, operation: Apply, apiVersion: v1, time: '2027-01-08T16:25:48Z', fieldsType: FieldsV1, fieldsV1: {'f:data': {'f:values.yaml': {}}, 'f:metadata': {'f:annotations': {'f:component-operator.cs.sap.com/digest': {}, 'f:component-operator.cs.sap.com/owner-id': {}}, 'f:labels': {'f:component-operator.cs.sap.com/owner-id': {}}}}}]
      resourceVersion: '49'
    data:
      values.yaml: cGFzc3dvcmQ6IEVOQ1tBRVMyNTZfR0NNLGRhdGE6UjZOMmpWN2c5UT09LGl2Ojl0QWFQQS9IZHVYZHhERFNIR3ZKTEN4bDFUN05USnBoS21NaGtyeGJyRG89LHRhZzp5SVdodjl3bjdmMUo0NU9jQkxEL0J3PT0sdHlwZTpzdHJdCnNvcHM6CiAgICBhZ2U6CiAgICAgICAgLSByZWNpcGllbnQ6IGFnZTE1MDhnamQ4NDhkd24ydXljcnRxbW55cTQ0dno4NndtY2Z2dXVjZ2V2dGNtZnkwdWRneXJzNWp2a201CiAgICAgICAgICBlbmM6IHwKICAgICAgICAgICAgLS0tLS1CRUdJTiBBR0UgRU5DUllQVEVEIEZJTEUtLS0tLQogICAgICAgICAgICBZV2RsTFdWdVkzSjVjSFJwYjI0dWIzSm5MM1l4Q2kwK0lGZ3lOVFV4T1NCc1YwcFBSMFpsUkdFemJIaFdkRmR2CiAgICAgICAgICAgIE9UVXlhMGhtUTNsaVFtbHllR3BIUkhWMlQyNXZRalZwSzNoRkNsQnRWMG96V1dkWVpraEpZa2xKV2pad1FVdG0KICAgICAgICAgICAgV21SdVFreG1ZV0ZuZVZCbFRHczJWRFZXWVZobldVa0tMUzB0SUVGdWFIUm1hVVpWY205Sk5FTTJXRkJVVlhKVAogICAgICAgICAgICBZWE5GVFV4WlNVSTJOak56UWpSRk9IUmlUMGxtU2trS21rZUh3WHl6aC9JcU5aMXhrVWFocGQxSmZmVzJkSDRHCiAgICAgICAgICAgIE43enVySVpyZ0ZXcGpiWTVqR0ZrS2U0NkdNc2ttU1ByT3NnQWxaQkJhODhYTi9IUFFwZlJBUT09CiAgICAgICAgICAgIC0tLS0tRU5EIEFHRSBFTkNSWVBURUQgRklMRS0tLS0tCiAgICBsYXN0bW9kaWZpZWQ6ICIyMDI3LTAxLTA4VDE2OjI1OjQ4WiIKICAgIG1hYzogRU5DW0FFUzI1Nl9HQ00sZGF0YTpicFNJZkRaT0ltSEczekJjS1ZuUmk5Vm1kOFF6Tkg4TVhDZUU0TGNTVG5XbHBaN0dYRzE3VExhNElkdzlGVHFBT3BFQTQ5NktMU0s0RU5LNnZqbkR0UmhmdHl5SlN2N0plaTd0ckJ5b3pzeXNhSGJTY0gzK2hlNTBjTTdjTWRVZ2wxNWZlcS9nVTZPU1VuMVN2bmlpckswdU5GZVowbUpmd3RZbnZqQ0I1WUE9LGl2OjVQWmJRdlJyNFRxSjNDNHRmbGdnM1VrNG5SU1duTXdWZGU1elMxZHV0NEk9LHRhZzpVYXpORVhJWUk5S1pXZEVkSW44MGdRPT0sdHlwZTpzdHJdCiAgICB1bmVuY3J5cHRlZF9zdWZmaXg6IF91bmVuY3J5cHRlZAogICAgdmVyc2lvbjogMy4xMS4wCg==
    type: Opaque
