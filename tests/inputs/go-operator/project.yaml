# Objects of different kinds share the name wiki, as is common among users of the Go operator.
apiVersion: arubacloud.com/v1alpha1
kind: Project
metadata: {name: wiki, namespace: default}
spec:
  tenant: ARU-000001
  description: The wiki of the documentation team
  tags: [intranet, docs-team]
