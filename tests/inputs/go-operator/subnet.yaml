# A subnet with its own address range.
apiVersion: arubacloud.com/v1alpha1
kind: Subnet
metadata: {name: wiki, namespace: default}
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  projectReference: {name: wiki, namespace: default}
  vpcReference: {name: wiki, namespace: default}
  type: Advanced
  cidr: 10.42.7.0/24
  dhcp: {enabled: true}
  tags: [intranet, frontend]
