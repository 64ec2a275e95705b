# A Component and its values. The demo puts the folder `chart` into the Blueprint. To see the objects:
#   aruba-hooks render -f component.yaml --files chart
apiVersion: v1
kind: Secret
metadata:
  name: shop-values
  namespace: default
stringData:
  values.yaml: |
    dishes: [risotto, tiramisu]
---
apiVersion: core.cs.sap.com/v1alpha1
kind: Component
metadata:
  name: shop
  namespace: default
spec:
  namespace: shop
  sourceRef:
    blueprint: {name: shop}
  valuesFrom:
    - name: shop-values
  postBuild:
    patches:
      - target: {kind: Namespace}
        patch: |
          apiVersion: v1
          kind: Namespace
          metadata:
            name: shop
            annotations: {component-operator.cs.sap.com/apply-order: "-1"}
