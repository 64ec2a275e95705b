# The public address of the server.
apiVersion: arubacloud.com/v1alpha1
kind: ElasticIP
metadata: {name: wiki, namespace: default}
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  projectReference: {name: wiki, namespace: default}
  billingPeriod: Hour
  tags: [public, intranet]
