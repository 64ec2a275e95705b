# The two rules allow the same range of ports, and differ only in their direction.
apiVersion: arubacloud.com/v1alpha1
kind: SecurityRule
metadata: {name: wiki-out, namespace: default}
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  projectReference: {name: wiki, namespace: default}
  vpcReference: {name: wiki, namespace: default}
  securityGroupReference: {name: wiki, namespace: default}
  direction: Egress
  protocol: TCP
  port: "8440-8449"
  target: {type: Ip, value: 0.0.0.0/0}
  tags: [firewall, intranet]
---
apiVersion: arubacloud.com/v1alpha1
kind: SecurityRule
metadata: {name: wiki-in, namespace: default}
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  projectReference: {name: wiki, namespace: default}
  vpcReference: {name: wiki, namespace: default}
  securityGroupReference: {name: wiki, namespace: default}
  direction: Ingress
  protocol: TCP
  port: "8440-8449"
  target: {type: Ip, value: 0.0.0.0/0}
  tags: [firewall, intranet]
