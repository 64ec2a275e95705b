"""The objects that a guide assumes, and that its tests create before they follow it."""

from __future__ import annotations

from tests.support.pages import Step

SECOND_VPC = """
apiVersion: arubacloud.com/v1alpha1
kind: VPC
metadata: {name: tools}
spec:
  projectReference: {name: website}
---
apiVersion: arubacloud.com/v1alpha1
kind: Subnet
metadata: {name: tools}
spec:
  vpcReference: {name: tools}
  cidr: 10.30.1.0/24
---
apiVersion: arubacloud.com/v1alpha1
kind: SecurityGroup
metadata: {name: tools}
spec:
  vpcReference: {name: tools}
---
apiVersion: arubacloud.com/v1alpha1
kind: SecurityRule
metadata: {name: web-to-tools}
spec:
  securityGroupReference: {name: tools}
  direction: Ingress
  protocol: TCP
  port: 443
  target: {type: Ip, value: 10.20.1.0/24}
"""
BOOT_SNAPSHOT = """
apiVersion: arubacloud.com/v1alpha1
kind: Snapshot
metadata: {name: before-change}
spec:
  volumeReference: {name: web-boot-debian}
"""
VOLUME_WITH_BACKUP = """
apiVersion: arubacloud.com/v1alpha1
kind: BlockStorage
metadata: {name: uploads}
spec:
  projectReference: {name: website}
---
apiVersion: arubacloud.com/v1alpha1
kind: Backup
metadata: {name: uploads-monday}
spec:
  volumeReference: {name: uploads}
"""
SERVER_WITHOUT_USER_DATA = """
apiVersion: arubacloud.com/v1alpha1
kind: BlockStorage
metadata: {name: web-2-boot}
spec:
  projectReference: {name: website}
  bootable: true
  image: LU24-001
---
apiVersion: arubacloud.com/v1alpha1
kind: CloudServer
metadata: {name: web-2}
spec:
  flavorName: CSO1A2
  vpcReference: {name: web-net}
  subnetReferences: [{name: web-front}]
  securityGroupReferences: [{name: web-servers}]
  keyPairReference: {name: web-key}
  bootVolumeReference: {name: web-2-boot}
"""
SITE_SETTINGS = """
apiVersion: v1
kind: ConfigMap
metadata: {name: site}
"""
VOLUME_WITH_WORKLOAD = """
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: uploads}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: uploads}
spec:
  selector: {matchLabels: {app: uploads}}
  template:
    metadata: {labels: {app: uploads}}
    spec:
      containers: [{name: web, image: "nginx:1.29", volumeMounts: [{name: uploads, mountPath: /uploads}]}]
      volumes: [{name: uploads, persistentVolumeClaim: {claimName: uploads}}]
"""
OVERLAY_FILES = {
    "shop/base/kustomization.yaml": "configMapGenerator: [{name: settings, literals: [level=debug]}]",
    "shop/production/kustomization.yaml": "{resources: [../base], namePrefix: shop-}",
}


def volume_manifest(name: str) -> str:
    return f"""
apiVersion: arubacloud.com/v1alpha1
kind: BlockStorage
metadata:
  name: {name}
spec:
  projectReference: {{name: website}}
"""


def creation_steps(file: str, manifests: str) -> list[Step]:
    """Returns the steps that save the manifests in this file, apply it, and wait for its objects."""
    commands = f"kubectl apply -f {file}\nkubectl wait --for=condition=Ready -f {file} --timeout=2m"
    return [Step("", manifests, file), Step("", commands)]
