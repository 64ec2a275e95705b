# Written by `python -m tools.overlays --write` from the chart: do not edit.
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    kind-group: operations
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: backupschedules.arubacloud.com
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/backupschedules/customize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/backupschedules/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: backupschedules
  resyncPeriodSeconds: 300
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    kind-group: operations
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: scheduledjobs.arubacloud.com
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/scheduledjobs/customize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/scheduledjobs/finalize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/scheduledjobs/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: scheduledjobs
  resyncPeriodSeconds: 300
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    kind-group: operations
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: volumerestores.arubacloud.com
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/volumerestores/customize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/volumerestores/finalize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/volumerestores/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: volumerestores
  resyncPeriodSeconds: 300
