# Apply this file once. The cluster then follows the folder `environments` of your repository.
# `aruba-hooks install` creates the Namespaces. Do not add them here: deleting this file would then delete their data.
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {name: shop, namespace: default}
spec:
  url: https://git.example/team/shop.git
  ref: {branch: main}
  interval: 1m
---
# The Component `environments` may manage only Components that act as the ServiceAccount `deployer`, and only in the
# Namespaces that have a binding of this ClusterRole.
apiVersion: v1
kind: ServiceAccount
metadata: {name: environments, namespace: default}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: shop-environments}
rules:
  - {apiGroups: [core.cs.sap.com], resources: [components], verbs: [get, list, create, patch, delete]}
  - {apiGroups: [""], resources: [namespaces], verbs: [get]}
  - {apiGroups: [""], resources: [serviceaccounts], resourceNames: [deployer], verbs: [impersonate]}
---
# To name the repository in the Components of other Namespaces, `environments` must be allowed to read it.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: shop-repository, namespace: default}
rules:
  - {apiGroups: [source.toolkit.fluxcd.io], resources: [gitrepositories], resourceNames: [shop], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: shop-repository, namespace: default}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: shop-repository}
subjects: [{kind: ServiceAccount, name: environments, namespace: default}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: environments, namespace: shop-dev}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: shop-environments}
subjects: [{kind: ServiceAccount, name: environments, namespace: default}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: environments, namespace: shop-prod}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: shop-environments}
subjects: [{kind: ServiceAccount, name: environments, namespace: default}]
---
apiVersion: core.cs.sap.com/v1alpha1
kind: Component
metadata: {name: environments, namespace: default}
spec:
  serviceAccountName: environments
  sourceRef: {fluxGitRepository: {name: shop}}
  path: environments
  profile: recommended-v1
  timeout: 30m
