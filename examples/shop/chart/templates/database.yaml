apiVersion: arubacloud.com/v1alpha1
kind: DBaaS
metadata:
  name: shop
  annotations: {arubacloud.com/deletion-protection: {{ quote .Values.database.protected }}}
spec:
  engine: mysql-8.0
  flavorName: {{ .Values.database.flavor }}
  vpcReference: {name: shop}
  subnetReference: {name: shop}
  securityGroupReference: {name: shop}
  elasticIPReference: {name: shop}
---
apiVersion: arubacloud.com/v1alpha1
kind: DBaaSDatabase
metadata: {name: shop}
spec: {dbaasReference: {name: shop}, name: shop}
---
apiVersion: v1
kind: Secret
metadata:
  name: shop-password
  annotations: {kustomize.toolkit.fluxcd.io/ssa: IfNotPresent}  # keeps a password that you have changed
type: arubacloud.com/password
stringData: {password: "{{ randAlphaNum 12 }}aA1!"}
---
apiVersion: arubacloud.com/v1alpha1
kind: DBaaSUser
metadata: {name: shop}
spec:
  dbaasReference: {name: shop}
  username: shop
  passwordFrom: {secretKeyRef: {name: shop-password, key: password}}
---
apiVersion: arubacloud.com/v1alpha1
kind: DBaaSGrant
metadata: {name: shop}
spec:
  databaseReference: {name: shop}
  userReference: {name: shop}
  connectionSecret: {name: shop-database}
---
apiVersion: arubacloud.com/v1alpha1
kind: BackupSchedule
metadata: {name: nightly}
spec:
  schedule: "0 3 * * *"
  keep: {{ .Values.database.backups }}
  template: {kind: DBaaSBackup, spec: {databaseReference: {name: shop}}}
