from __future__ import annotations

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds

OWNERS = {  # the kind of each kind's owner
    "VPC": "Project",
    "BlockStorage": "Project",
    "KeyPair": "Project",
    "ElasticIP": "Project",
    "CloudServer": "Project",
    "Subnet": "VPC",
    "SecurityGroup": "VPC",
    "SecurityRule": "SecurityGroup",
}


def schemas() -> dict[str, dict[str, dict[str, object]]]:
    """Returns the spec schema of every kind."""
    installed = crds(discover())
    versions = {crd["spec"]["names"]["kind"]: crd["spec"]["versions"][0] for crd in installed}
    return {kind: v["schema"]["openAPIV3Schema"]["properties"]["spec"] for kind, v in versions.items()}
