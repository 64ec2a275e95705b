# A data volume that states that it is not bootable.
apiVersion: arubacloud.com/v1alpha1
kind: BlockStorage
metadata: {name: wiki-uploads, namespace: default}
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  projectReference: {name: wiki, namespace: default}
  zone: ITBG-2
  billingPeriod: Hour
  sizeGB: 75
  bootable: false
  tags: [uploads]
