apiVersion: core.cs.sap.com/v1alpha1
kind: Component
metadata:
  name: shop
  namespace: shop-dev
  annotations:
    component-operator.cs.sap.com/delete-policy: orphan-on-delete  # is kept if the Component `environments` is deleted
    component-operator.cs.sap.com/restart-policy: on-config-change  # for a new password
spec:
  sourceRef: {fluxGitRepository: {name: shop, namespace: default}}
  path: chart
  profile: recommended-v1
  timeout: 30m
  values:
    image: nginx:1.29
    replicas: 1
    database: {flavor: DBO1A2, backups: 3, protected: false}
