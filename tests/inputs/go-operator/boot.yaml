# A boot volume that leaves its type to the cloud.
apiVersion: arubacloud.com/v1alpha1
kind: BlockStorage
metadata: {name: wiki, namespace: default}
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  projectReference: {name: wiki, namespace: default}
  zone: ITBG-2
  billingPeriod: Hour
  sizeGB: 30
  bootable: true
  image: LU22-001
  tags: [system, intranet]
