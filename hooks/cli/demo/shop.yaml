# A full set of resources: project, network, two rules, address, key, boot and data volume, server.
apiVersion: arubacloud.com/v1alpha1
kind: Project
metadata:
  name: shop
  namespace: default
spec:
  tenant: ARU-000001
  description: Test project for local development
  tags:
  - test-ciao
  - local
---
apiVersion: arubacloud.com/v1alpha1
kind: VPC
metadata:
  name: shop
  namespace: default
spec:
  tenant: ARU-000001
  tags:
  - tag-4
  - tag-3
  region: ITBG-Bergamo
  projectReference:
    name: shop
    namespace: default
---
apiVersion: arubacloud.com/v1alpha1
kind: SecurityGroup
metadata:
  name: shop
  namespace: default
spec:
  tenant: ARU-000001
  tags:
  - tag-1
  - tag-2
  region: ITBG-Bergamo
  vpcReference:
    name: shop
    namespace: default
  projectReference:
    name: shop
    namespace: default
---
apiVersion: arubacloud.com/v1alpha1
kind: SecurityRule
metadata:
  name: egress-shop
  namespace: default
spec:
  tenant: ARU-000001
  tags:
  - tag-1
  - tag-2
  region: ITBG-Bergamo
  protocol: TCP
  port: 80-90
  direction: Egress
  target:
    type: Ip
    value: 0.0.0.0/0
  securityGroupReference:
    name: shop
    namespace: default
  vpcReference:
    name: shop
    namespace: default
  projectReference:
    name: shop
    namespace: default
---
apiVersion: arubacloud.com/v1alpha1
kind: SecurityRule
metadata:
  name: ingress-shop
  namespace: default
spec:
  tenant: ARU-000001
  tags:
  - tag-1
  - tag-2
  region: ITBG-Bergamo
  protocol: TCP
  port: 80-90
  direction: Ingress
  target:
    type: Ip
    value: 0.0.0.0/0
  securityGroupReference:
    name: shop
    namespace: default
  vpcReference:
    name: shop
    namespace: default
  projectReference:
    name: shop
    namespace: default
---
apiVersion: arubacloud.com/v1alpha1
kind: Subnet
metadata:
  name: shop
  namespace: default
spec:
  tenant: ARU-000001
  tags:
  - aruba-operator
  - sample
  region: ITBG-Bergamo
  type: Advanced
  cidr: 192.168.1.0/24
  dhcp:
    enabled: true
  vpcReference:
    name: shop
    namespace: default
  projectReference:
    name: shop
    namespace: default
---
apiVersion: arubacloud.com/v1alpha1
kind: BlockStorage
metadata:
  name: shop
  namespace: default
spec:
  tenant: ARU-000001
  tags:
  - tag-1
  region: ITBG-Bergamo
  sizeGB: 40
  billingPeriod: Hour
  zone: ITBG-1
  bootable: true
  image: LU20-001
  type: Standard
  projectReference:
    name: shop
    namespace: default
---
apiVersion: arubacloud.com/v1alpha1
kind: ElasticIP
metadata:
  name: shop
  namespace: default
spec:
  tenant: ARU-000001
  tags:
  - sample
  - elastic-ip
  - test
  region: ITBG-Bergamo
  billingPeriod: Hour
  projectReference:
    name: shop
    namespace: default
---
apiVersion: arubacloud.com/v1alpha1
kind: KeyPair
metadata:
  name: shop
  namespace: default
spec:
  tenant: ARU-000001
  tags:
  - tag-1
  region: ITBG-Bergamo
  value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIN2gewMCH4bZ1q+Y7+CHs7SHrRCTmwJmi3dANUlrTGmC
  projectReference:
    name: shop
    namespace: default
---
apiVersion: arubacloud.com/v1alpha1
kind: BlockStorage
metadata:
  name: shop-data
  namespace: default
spec:
  tenant: ARU-000001
  tags:
  - tag-1
  region: ITBG-Bergamo
  sizeGB: 40
  billingPeriod: Hour
  zone: ITBG-1
  bootable: false
  projectReference:
    name: shop
    namespace: default
---
apiVersion: arubacloud.com/v1alpha1
kind: CloudServer
metadata:
  name: shop
  namespace: default
spec:
  tenant: ARU-000001
  tags:
  - aruba-operator
  - sample
  - data-volume
  region: ITBG-Bergamo
  zone: ITBG-1
  vpcReference:
    name: shop
    namespace: default
  flavorName: CSO4A8
  subnetReferences:
  - name: shop
    namespace: default
  elasticIPReference:
    name: shop
    namespace: default
  securityGroupReferences:
  - name: shop
    namespace: default
  keyPairReference:
    name: shop
    namespace: default
  bootVolumeReference:
    name: shop
    namespace: default
  projectReference:
    name: shop
    namespace: default
  dataVolumeReferences:
  - name: shop-data
    namespace: default
