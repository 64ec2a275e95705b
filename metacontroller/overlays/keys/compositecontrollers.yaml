# Written by `python -m tools.overlays --write` from the chart: do not edit.
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    kind-group: keys
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: kmips.arubacloud.com
spec:
  generateSelector: true
  hooks:
    customize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 5s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/kmips/customize
    finalize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/kmips/finalize
    sync:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/kmips/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: kmips
  resyncPeriodSeconds: 300
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    kind-group: keys
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: kmses.arubacloud.com
spec:
  generateSelector: true
  hooks:
    customize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 5s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/kmses/customize
    finalize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/kmses/finalize
    sync:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/kmses/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: kmses
  resyncPeriodSeconds: 300
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    kind-group: keys
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: kmskeys.arubacloud.com
spec:
  generateSelector: true
  hooks:
    customize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 5s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/kmskeys/customize
    finalize:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/kmskeys/finalize
    sync:
      version: v2
      webhook:
        authorization:
          secretRef:
            key: token
            name: aruba-hook-token
            namespace: aruba-system
          type: Bearer
        timeout: 30s
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/kmskeys/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: kmskeys
  resyncPeriodSeconds: 300
