# The tags are deliberately not sorted.
apiVersion: arubacloud.com/v1alpha1
kind: VPC
metadata: {name: wiki, namespace: default}
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  projectReference: {name: wiki, namespace: default}
  tags: [network, intranet]
