# A project with a network and a server, to try the operator.
apiVersion: arubacloud.com/v1alpha1
kind: Project
metadata:
  name: shop-prod
  namespace: default
spec:
  tenant: ARU-000001
  description: Web shop, production
  tags: [shop, production]
---
apiVersion: arubacloud.com/v1alpha1
kind: VPC
metadata:
  name: shop-net
  namespace: default
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  tags: [shop]
  projectReference: {name: shop-prod, namespace: default}
---
apiVersion: arubacloud.com/v1alpha1
kind: Subnet
metadata:
  name: shop-front
  namespace: default
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  type: Advanced
  cidr: 10.20.1.0/24
  dhcp: {enabled: true}
  vpcReference: {name: shop-net, namespace: default}
  projectReference: {name: shop-prod, namespace: default}
---
apiVersion: arubacloud.com/v1alpha1
kind: ElasticIP
metadata:
  name: shop-front-ip
  namespace: default
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  billingPeriod: Hour
  projectReference: {name: shop-prod, namespace: default}
---
apiVersion: arubacloud.com/v1alpha1
kind: SecurityGroup
metadata:
  name: shop-firewall
  namespace: default
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  vpcReference: {name: shop-net, namespace: default}
  projectReference: {name: shop-prod, namespace: default}
---
apiVersion: arubacloud.com/v1alpha1
kind: SecurityRule
metadata:
  name: allow-https
  namespace: default
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  direction: Ingress
  protocol: TCP
  port: "443"
  target: {type: Ip, value: 0.0.0.0/0}
  securityGroupReference: {name: shop-firewall, namespace: default}
  vpcReference: {name: shop-net, namespace: default}
  projectReference: {name: shop-prod, namespace: default}
---
apiVersion: arubacloud.com/v1alpha1
kind: KeyPair
metadata:
  name: shop-admin
  namespace: default
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  # An example. For a real server, use your own public key.
  value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0
  projectReference: {name: shop-prod, namespace: default}
---
apiVersion: arubacloud.com/v1alpha1
kind: BlockStorage
metadata:
  name: shop-boot
  namespace: default
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  zone: ITBG-1
  sizeGB: 20
  billingPeriod: Hour
  bootable: true
  image: LU24-001
  projectReference: {name: shop-prod, namespace: default}
---
apiVersion: arubacloud.com/v1alpha1
kind: CloudServer
metadata:
  name: shop-web
  namespace: default
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  zone: ITBG-1
  flavorName: CSO1A2
  bootVolumeReference: {name: shop-boot, namespace: default}
  keyPairReference: {name: shop-admin, namespace: default}
  elasticIPReference: {name: shop-front-ip, namespace: default}
  subnetReferences: [{name: shop-front, namespace: default}]
  securityGroupReferences: [{name: shop-firewall, namespace: default}]
  vpcReference: {name: shop-net, namespace: default}
  projectReference: {name: shop-prod, namespace: default}
