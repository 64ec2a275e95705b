apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: menus.shop.example.com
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
