"""Our own manifests in the form that users of the Go operator write, and the sets in which its tests apply them.

tests/aruba/go_operator/test_real_samples.py compares them with the Go operator's samples.
"""

from __future__ import annotations

import yaml

from tests.support.pages import REPO_ROOT
from tests.support.types import Object

FOLDER = REPO_ROOT / "tests/inputs/go-operator"
ALL_FILES = " ".join(sorted(file.stem for file in FOLDER.glob("*.yaml")))
_FIREWALL = "project vpc group rules"
_NETWORK = f"{_FIREWALL} subnet"
SAMPLE_SETS = {
    "Test1": "project",
    "Test1_01": "project typed-boot",
    "Test_kp_00": "project key",
    "Test_eip_00": "project address",
    "Test2": "project vpc",
    "Test3": "project vpc group",
    "Test4": _FIREWALL,
    "Test5": _NETWORK,
    "Test6": f"{_NETWORK} typed-boot",
    "Test7": f"{_NETWORK} typed-boot address",
    "Test8": f"{_NETWORK} typed-boot address key",
    "Test9": f"{_NETWORK} typed-boot address key server",
    "Test10": f"{_NETWORK} typed-boot address key data data-server",
    "Test12_00": "project vpc subnet",
}
"""The files of each set that can become Active, by its name in tests/aruba/go_operator/scenarios.md."""
ACCEPTANCE_SETS = {
    "01-ProjectOnly": "project",
    "02-NetworkBasic": "project vpc subnet",
    "03-NetworkWithSecurity": _NETWORK,
    "04-StorageBasic": "project typed-boot",
    "05-StorageMulti": "project boot data",
    "06-NetworkComplete": f"{_NETWORK} address",
    "07-Compute": f"{_FIREWALL} address subnet boot key server",
    "08-ComputeWithDataVolumes": f"{_FIREWALL} address subnet boot data key data-server",
}


def read_manifests(files: str, namespace: str = "default") -> list[Object]:
    """Returns the objects in these files, whose names are separated by spaces."""
    items = []
    for name in files.split():
        text = (FOLDER / f"{name}.yaml").read_text()
        text = text.replace("namespace: default", f"namespace: {namespace}")
        items += yaml.load_all(text, yaml.CSafeLoader)
    return items
