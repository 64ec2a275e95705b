apiVersion: arubacloud.com/v1alpha1
kind: Project
metadata: {name: {{ .Release.Namespace }}}
spec: {}
---
apiVersion: arubacloud.com/v1alpha1
kind: VPC
metadata: {name: shop}
spec: {projectReference: {name: {{ .Release.Namespace }}}}
---
apiVersion: arubacloud.com/v1alpha1
kind: Subnet
metadata: {name: shop}
spec: {vpcReference: {name: shop}, cidr: 10.20.1.0/24}
---
apiVersion: arubacloud.com/v1alpha1
kind: ElasticIP
metadata: {name: shop}
spec: {projectReference: {name: {{ .Release.Namespace }}}}
---
apiVersion: arubacloud.com/v1alpha1
kind: SecurityGroup
metadata: {name: shop}
spec: {vpcReference: {name: shop}}
---
apiVersion: arubacloud.com/v1alpha1
kind: SecurityRule
metadata: {name: mysql}
spec:
  securityGroupReference: {name: shop}
  direction: Ingress
  protocol: TCP
  port: 3306
  target: {type: Ip, value: 198.51.100.0/24}  # the public addresses of your cluster
