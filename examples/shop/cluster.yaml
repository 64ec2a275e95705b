# Apply this file once. The cluster then follows the folder `environments` of your repository.
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: shop, namespace: default}
spec:
  url: https://git.example/team/shop.git
  ref: {branch: main}
  interval: 1m
---
apiVersion: core.cs.sap.com/v1alpha1
kind: Component
metadata:
  name: environments
  namespace: default
  annotations: {component-operator.cs.sap.com/prune: confirm-data}  # asks before it deletes an environment
spec:
  sourceRef: {fluxGitRepository: {name: shop}}
  path: environments
  timeout: 30m
