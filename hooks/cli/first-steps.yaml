# A project with a network, to try the operator.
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
