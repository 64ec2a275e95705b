# The rules of this group are in rules.yaml.
apiVersion: arubacloud.com/v1alpha1
kind: SecurityGroup
metadata: {name: wiki, namespace: default}
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  projectReference: {name: wiki, namespace: default}
  vpcReference: {name: wiki, namespace: default}
  tags: [firewall, intranet]
