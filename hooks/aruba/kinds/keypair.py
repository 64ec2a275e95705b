"""KeyPair: an SSH public key. It cannot be changed, and the API may return no state for it (api §8.6)."""

import re
from typing import Annotated

from pydantic import Field

from hooks.aruba.kinds.samples import PROJECT_FIELD, REGIONAL_FIELDS
from hooks.aruba.model.kind import Collection, Impossible, Kind, Names
from hooks.aruba.model.marks import At, ComparedBy
from hooks.aruba.model.schema import CommonStatus, RegionalSpec
from hooks.aruba.model.states import States


def type_and_key(text: str) -> str:
    """Returns a public key without its comment, which the cloud may drop."""
    found = re.search(r"(?:ssh|ecdsa|sk)-\S+\s+AAAA\S*", text)
    return " ".join((found[0] if found else text).split())


class KeyPairSpec(RegionalSpec):
    """An SSH public key for logging in to servers."""

    value: Annotated[str, At("value"), ComparedBy(type_and_key), Field(min_length=1)]
    """The public key in OpenSSH format. Its comment is not compared with the cloud."""


class KeyPairStatus(CommonStatus):
    """Observed state of a KeyPair."""


_SAMPLE = {
    "value": "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE ops",
    **PROJECT_FIELD,
}

KEY_PAIR = Kind(
    names=Names("KeyPair", "keypairs", "kp", "arukp"),
    evidence="OpenAPI, clients",
    spec=KeyPairSpec,
    status=KeyPairStatus,
    collection=Collection("/projects/{project}/providers/Aruba.Compute/keyPairs"),
    states=States.SHOWN_OR_EXISTS,
    edit_advice={
        "value": (
            "Revert the edit. For another key, add a KeyPair with a new name, and set it in the CloudServer's"
            " keyPairReference, together with rebuildPolicy: Replace. The old key stays on the boot volume until you"
            " remove it from authorized_keys, or give the server a new boot volume too"
        ),
    },
    impossible=(
        Impossible(
            "!self.value.matches('(ssh|ecdsa|sk)-[^ ]+[[:space:]]+AAAA')",
            "spec.value is not an OpenSSH public key: use the line in the .pub file, never the private key",
        ),
    ),
    sample=_SAMPLE,
    full_sample={**REGIONAL_FIELDS, **_SAMPLE},
)
