# An alternative to server.yaml that also uses the volume in data.yaml.
apiVersion: arubacloud.com/v1alpha1
kind: CloudServer
metadata: {name: wiki, namespace: default}
spec:
  tenant: ARU-000001
  region: ITBG-Bergamo
  projectReference: {name: wiki, namespace: default}
  zone: ITBG-2
  flavorName: CSO2A4
  bootVolumeReference: {name: wiki, namespace: default}
  keyPairReference: {name: wiki, namespace: default}
  elasticIPReference: {name: wiki, namespace: default}
  vpcReference: {name: wiki, namespace: default}
  subnetReferences:
    - {name: wiki, namespace: default}
  securityGroupReferences:
    - {name: wiki, namespace: default}
  dataVolumeReferences:
    - {name: wiki-uploads, namespace: default}
  tags: [intranet, uploads]
