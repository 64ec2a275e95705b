apiVersion: core.cs.sap.com/v1alpha1
kind: Component
metadata:
  name: shop
  namespace: shop-dev
  annotations:
    component-operator.cs.sap.com/delete-policy: orphan-on-delete  # is kept if the Component `environments` is deleted
    component-operator.cs.sap.com/prune: confirm-data  # asks before it deletes data that the chart no longer has
    component-operator.cs.sap.com/restart-policy: on-config-change  # for a new password
spec:
  sourceRef: {fluxGitRepository: {name: shop, namespace: default}}
  path: chart
  timeout: 30m
  rollback: {history: 5}
  bundledHealthChecks: true  # a failed Rollout, route or SealedSecret is an error
  values:
    image: nginx:1.29
    replicas: 1
    database: {flavor: DBO1A2, backups: 3, protected: false}
