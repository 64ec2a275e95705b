# Written by `python -m tools.overlays --write` from the chart: do not edit.
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    kind-group: connectivity
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: vpcpeeringroutes.arubacloud.com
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/vpcpeeringroutes/customize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/vpcpeeringroutes/finalize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/vpcpeeringroutes/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: vpcpeeringroutes
  resyncPeriodSeconds: 300
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    kind-group: connectivity
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: vpcpeerings.arubacloud.com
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/vpcpeerings/customize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/vpcpeerings/finalize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/vpcpeerings/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: vpcpeerings
  resyncPeriodSeconds: 300
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    kind-group: connectivity
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: vpnroutes.arubacloud.com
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/vpnroutes/customize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/vpnroutes/finalize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/vpnroutes/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: vpnroutes
  resyncPeriodSeconds: 300
---
apiVersion: metacontroller.k8s.io/v1alpha1
kind: CompositeController
metadata:
  annotations:
    kind-group: connectivity
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: aruba
    app.kubernetes.io/name: aruba-cloud-operator
    app.kubernetes.io/part-of: aruba-cloud-operator
    app.kubernetes.io/version: 0.1.0
  name: vpntunnels.arubacloud.com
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/vpntunnels/customize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/vpntunnels/finalize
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
        url: http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/vpntunnels/sync
  parentResource:
    apiVersion: arubacloud.com/v1alpha1
    resource: vpntunnels
  resyncPeriodSeconds: 300
