# A MySQL database, and a web server that gets its generated password.
# See docs/cloud/database.md#give-a-server-the-login.
apiVersion: arubacloud.com/v1alpha1
kind: Project
metadata: {name: blog}
spec: {tenant: my-tenant}
---
apiVersion: arubacloud.com/v1alpha1
kind: VPC
metadata: {name: blog}
spec:
  projectReference: {name: blog}
---
apiVersion: arubacloud.com/v1alpha1
kind: Subnet
metadata: {name: blog}
spec:
  vpcReference: {name: blog}
  cidr: 10.30.1.0/24
---
# The database, which only the subnet can reach
apiVersion: arubacloud.com/v1alpha1
kind: SecurityGroup
metadata: {name: blog-database}
spec:
  vpcReference: {name: blog}
---
apiVersion: arubacloud.com/v1alpha1
kind: SecurityRule
metadata: {name: blog-mysql}
spec:
  securityGroupReference: {name: blog-database}
  direction: Ingress
  protocol: TCP
  port: 3306
  target: {type: Ip, value: 10.30.1.0/24}
---
apiVersion: arubacloud.com/v1alpha1
kind: DBaaS
metadata: {name: blog}
spec:
  engine: mysql-8.0
  flavorName: DBO2A4
  vpcReference: {name: blog}
  subnetReference: {name: blog}
  securityGroupReference: {name: blog-database}
---
apiVersion: arubacloud.com/v1alpha1
kind: DBaaSDatabase
metadata: {name: blog}
spec:
  dbaasReference: {name: blog}
  name: blog
---
apiVersion: arubacloud.com/v1alpha1
kind: DBaaSUser
metadata: {name: blog}
spec:
  dbaasReference: {name: blog}
  username: blog
  passwordFrom:
    secretKeyRef: {name: blog-password, key: password}
    generate: true
---
apiVersion: arubacloud.com/v1alpha1
kind: DBaaSGrant
metadata: {name: blog}
spec:
  databaseReference: {name: blog}
  userReference: {name: blog}
  connectionSecret: {name: blog-database}
---
# The web server
apiVersion: arubacloud.com/v1alpha1
kind: SecurityGroup
metadata: {name: blog-web}
spec:
  vpcReference: {name: blog}
---
apiVersion: arubacloud.com/v1alpha1
kind: SecurityRule
metadata: {name: blog-http}
spec:
  securityGroupReference: {name: blog-web}
  direction: Ingress
  protocol: TCP
  port: 80
  target: {type: Ip, value: 0.0.0.0/0}
---
apiVersion: arubacloud.com/v1alpha1
kind: SecurityRule
metadata: {name: blog-out}
spec:
  securityGroupReference: {name: blog-web}
  direction: Egress
  protocol: ALL
  target: {type: Ip, value: 0.0.0.0/0}
---
apiVersion: arubacloud.com/v1alpha1
kind: BlockStorage
metadata: {name: blog-boot}
spec:
  projectReference: {name: blog}
  bootable: true
  image: LU24-001
---
apiVersion: arubacloud.com/v1alpha1
kind: ElasticIP
metadata: {name: blog}
spec:
  projectReference: {name: blog}
---
apiVersion: arubacloud.com/v1alpha1
kind: CloudServer
metadata: {name: blog-web}
spec:
  flavorName: CSO1A2
  vpcReference: {name: blog}
  subnetReferences: [{name: blog}]
  securityGroupReferences: [{name: blog-web}]
  bootVolumeReference: {name: blog-boot}
  elasticIPReference: {name: blog}
  userDataVariables:
    DB_HOST:
      secretKeyRef: {name: blog-database, key: host}
    DB_PASSWORD:
      secretKeyRef: {name: blog-database, key: password}
  userData: |
    #cloud-config
    packages: [apache2, libapache2-mod-php, php-mysql]
    write_files:
      - path: /var/www/html/index.php
        content: |
          <?php
          $database = new mysqli('${DB_HOST}', 'blog', '${DB_PASSWORD}', 'blog');
          echo "Connected to MySQL {$database->server_info}\n";
