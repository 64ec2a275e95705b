# The values of `aruba-hooks install --strict`: teams may write Components, which run as a ServiceAccount of their own
# Namespace. See docs/operate/teams.md.
options:
  defaultServiceAccount: deployer
  crossNamespaceDependencies: false
  remoteClusters: false
  artifactServers:
    - http://source-controller.flux-system.svc.cluster.local.
    - http://source-controller.flux-system.svc.cluster.local
    - http://source-watcher.flux-system.svc.cluster.local.
    - http://source-watcher.flux-system.svc.cluster.local
rbac:
  aggregate: true
