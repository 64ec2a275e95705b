# The values of `aruba-hooks install --strict`: nothing is trusted across Namespaces until the owner of the target
# consents. See docs/reference/strict.md.
options:
  defaultServiceAccount: deployer
  crossNamespaceSources: false
  sharedSources: true
  crossNamespaceDependencies: false
  httpSources: [none]
  remoteClusters: false
  artifactServers:
    - http://source-controller.flux-system.svc.cluster.local.
    - http://source-controller.flux-system.svc.cluster.local
rbac:
  aggregate: true
