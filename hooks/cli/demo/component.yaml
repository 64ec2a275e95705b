# A Blueprint with six manifests in three waves, and the Component that applies them.
apiVersion: core.cs.sap.com/v1alpha1
kind: Blueprint
metadata:
  name: shop
  namespace: default
spec:
  files:
    wave-1.yaml: |
      apiVersion: v1
      kind: Namespace
      metadata:
        name: shop
        annotations:
          component-operator.cs.sap.com/apply-order: "1"
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        name: menus.shop.example.com
        annotations:
          component-operator.cs.sap.com/apply-order: "1"
      spec:
        group: shop.example.com
        scope: Namespaced
        names: {kind: Menu, listKind: MenuList, plural: menus, singular: menu}
        versions:
          - name: v1
            served: true
            storage: true
            schema:
              openAPIV3Schema:
                type: object
                properties:
                  spec:
                    type: object
                    properties:
                      dishes: {type: array, items: {type: string}}
    wave-2.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        namespace: shop
        annotations:
          component-operator.cs.sap.com/apply-order: "2"
          simulated/ready-after: 2s   # only local mode reads this
      spec:
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: web}
          spec:
            containers:
              - name: web
                image: registry.example/web:1
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: web
        namespace: shop
        annotations:
          component-operator.cs.sap.com/apply-order: "2"
      spec:
        selector: {app: web}
        ports:
          - port: 80
      ---
      apiVersion: shop.example.com/v1
      kind: Menu
      metadata:
        name: lunch
        namespace: shop
        annotations:
          component-operator.cs.sap.com/apply-order: "2"
      spec:
        dishes: [soup, bread]
    wave-3.yaml: |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: register
        namespace: shop
        annotations:
          component-operator.cs.sap.com/apply-order: "3"
          component-operator.cs.sap.com/purge-order: "3"
          simulated/ready-after: 1s
      spec:
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: register
                image: registry.example/web:1
---
apiVersion: core.cs.sap.com/v1alpha1
kind: Component
metadata:
  name: shop
  namespace: default
spec:
  sourceRef:
    blueprint: {name: shop}
