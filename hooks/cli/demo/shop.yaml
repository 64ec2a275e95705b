# A full set of resources: project, network, two rules, address, key, boot and data volume, server.
apiVersion: arubacloud.com/v1alpha1
kind: Project
metadata:
  name: shop
  namespace: default
spec:
  tenant: ARU-000001
  description: Everything of the web shop
  tags: [shop, demo]
---
apiVersion: arubacloud.com/v1alpha1
kind: VPC
metadata:
  name: shop
  namespace: default
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  tags: [shop, network]
  projectReference: {name: shop, namespace: default}
---
apiVersion: arubacloud.com/v1alpha1
kind: SecurityGroup
metadata:
  name: shop
  namespace: default
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  tags: [shop, firewall]
  projectReference: {name: shop, namespace: default}
  vpcReference: {name: shop, namespace: default}
---
apiVersion: arubacloud.com/v1alpha1
kind: SecurityRule
metadata:
  name: egress-shop
  namespace: default
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  tags: [shop, firewall]
  direction: Egress
  protocol: TCP
  port: "443"
  target: {type: Ip, value: 0.0.0.0/0}
  projectReference: {name: shop, namespace: default}
  vpcReference: {name: shop, namespace: default}
  securityGroupReference: {name: shop, namespace: default}
---
apiVersion: arubacloud.com/v1alpha1
kind: SecurityRule
metadata:
  name: ingress-shop
  namespace: default
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  tags: [shop, firewall]
  direction: Ingress
  protocol: TCP
  port: "443"
  target: {type: Ip, value: 0.0.0.0/0}
  projectReference: {name: shop, namespace: default}
  vpcReference: {name: shop, namespace: default}
  securityGroupReference: {name: shop, namespace: default}
---
apiVersion: arubacloud.com/v1alpha1
kind: Subnet
metadata:
  name: shop
  namespace: default
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  tags: [shop, network]
  type: Advanced
  cidr: 192.168.1.0/24
  dhcp: {enabled: true}
  projectReference: {name: shop, namespace: default}
  vpcReference: {name: shop, namespace: default}
---
apiVersion: arubacloud.com/v1alpha1
kind: BlockStorage
metadata:
  name: shop
  namespace: default
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  tags: [shop, system]
  zone: ITBG-1
  sizeGB: 40
  billingPeriod: Hour
  type: Standard
  bootable: true
  image: LU24-001
  projectReference: {name: shop, namespace: default}
---
apiVersion: arubacloud.com/v1alpha1
kind: ElasticIP
metadata:
  name: shop
  namespace: default
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  tags: [shop, public]
  billingPeriod: Hour
  projectReference: {name: shop, namespace: default}
---
apiVersion: arubacloud.com/v1alpha1
kind: KeyPair
metadata:
  name: shop
  namespace: default
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  tags: [shop]
  value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
  projectReference: {name: shop, namespace: default}
---
apiVersion: arubacloud.com/v1alpha1
kind: BlockStorage
metadata:
  name: shop-data
  namespace: default
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  tags: [shop, data]
  zone: ITBG-1
  sizeGB: 40
  billingPeriod: Hour
  bootable: false
  projectReference: {name: shop, namespace: default}
---
apiVersion: arubacloud.com/v1alpha1
kind: CloudServer
metadata:
  name: shop
  namespace: default
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  tags: [shop, web-server]
  zone: ITBG-1
  flavorName: CSO1A2
  projectReference: {name: shop, namespace: default}
  vpcReference: {name: shop, namespace: default}
  subnetReferences: [{name: shop, namespace: default}]
  securityGroupReferences: [{name: shop, namespace: default}]
  elasticIPReference: {name: shop, namespace: default}
  keyPairReference: {name: shop, namespace: default}
  bootVolumeReference: {name: shop, namespace: default}
  dataVolumeReferences: [{name: shop-data, namespace: default}]
