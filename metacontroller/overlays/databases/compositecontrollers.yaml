# Written by `python -m tools.overlays --write` from the chart: do not edit.
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    kind-group: databases
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: dbaasbackups.arubacloud.com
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/dbaasbackups/customize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/dbaasbackups/finalize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/dbaasbackups/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: dbaasbackups
  resyncPeriodSeconds: 300
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    kind-group: databases
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: dbaasdatabases.arubacloud.com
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/dbaasdatabases/customize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/dbaasdatabases/finalize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/dbaasdatabases/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: dbaasdatabases
  resyncPeriodSeconds: 300
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    kind-group: databases
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: dbaases.arubacloud.com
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/dbaases/customize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/dbaases/finalize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/dbaases/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: dbaases
  resyncPeriodSeconds: 300
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    kind-group: databases
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: dbaasgrants.arubacloud.com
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/dbaasgrants/customize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/dbaasgrants/finalize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/dbaasgrants/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: dbaasgrants
  resyncPeriodSeconds: 300
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    kind-group: databases
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: dbaasrestores.arubacloud.com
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/dbaasrestores/customize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/dbaasrestores/finalize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/dbaasrestores/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: dbaasrestores
  resyncPeriodSeconds: 300
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    kind-group: databases
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: dbaasusers.arubacloud.com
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/dbaasusers/customize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/dbaasusers/finalize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/dbaasusers/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: dbaasusers
  resyncPeriodSeconds: 300
