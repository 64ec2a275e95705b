"""The flavors (api §10.3): `CSO<vCPU>A<RAM GB>`. The live catalog has 40; these are the known names."""

import re
from hashlib import sha256
from uuid import UUID

from hooks.fakes.aruba_cloud.resource import Json

_SIZES = "1I1 1A2 1A4 2A4 2A8 4A8 4A16 8A16 8A32 12A24 16A32 16A64 24A48 32A64"
FLAVORS = frozenset(f"CSO{size}" for size in _SIZES.split())
TRIAL_FLAVOR = "CSO1A2"
_TOO_SMALL_FOR_WINDOWS = ("CSO1I1", "CSO1A2")


def flavor_body(name: str) -> Json:
    """Returns the flavor as a server shows it. The ID is a GUID derived from the name."""
    cpu, ram = re.findall(r"\d+", name)
    guid = str(UUID(sha256(name.encode()).hexdigest()[:32]))
    return {"id": guid, "name": name, "category": "cloudServer", "cpu": int(cpu), "ram": int(ram), "hd": 0}


def supports_image(name: str, image: str | None) -> bool:
    return not (image or "").startswith("WS") or name not in _TOO_SMALL_FOR_WINDOWS
