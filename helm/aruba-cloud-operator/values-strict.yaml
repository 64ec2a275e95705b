# The values of `aruba-hooks install --strict`: nothing is trusted across Namespaces until the owner of the target
# consents. See docs/reference/strict.md.
config:
  separateTenants: true
settings:
  reference-policy: granted
  adoption-scope: namespace
  database-consent: true
rbac:
  aggregateToEdit: false
