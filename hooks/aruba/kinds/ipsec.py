"""The settings of a VPNTunnel that must equal those of its peer. The values are those of Aruba's SDK (api §8.17)."""

import re
from types import MappingProxyType
from typing import Annotated, Literal

from pydantic import BaseModel, Field

from hooks.aruba.model.fields import value_at
from hooks.aruba.model.impossible import has, matches
from hooks.aruba.model.kind import Impossible
from hooks.aruba.model.marks import At
from hooks.aruba.model.schema import Schema
from hooks.common.kube_types.objects import Raw

CLIENT = "vpnClientSettings"
_SECONDS = Field(ge=0)


class Ike(Schema):
    """The key exchange."""

    encryption: Annotated[str | None, At(f"{CLIENT}.ike.encryption")] = None
    """Cipher. The default for a new tunnel is aes256."""
    hash: Annotated[str | None, At(f"{CLIENT}.ike.hash")] = None
    """Hash algorithm. The default for a new tunnel is sha256."""
    dhGroup: Annotated[str | None, At(f"{CLIENT}.ike.dhGroup")] = None
    """Diffie-Hellman group. The default for a new tunnel is "14"."""
    lifetime: Annotated[int | None, At(f"{CLIENT}.ike.lifetime"), _SECONDS] = None
    """Lifetime of the keys in seconds. The default for a new tunnel is 86400."""
    dpdAction: Annotated[Literal["trap", "clear", "restart"] | None, At(f"{CLIENT}.ike.dpdAction")] = None
    """Reaction to a dead peer. The default for a new tunnel is restart."""
    dpdInterval: Annotated[int | None, At(f"{CLIENT}.ike.dpdInterval"), _SECONDS] = None
    """Seconds between two checks of the peer. The default for a new tunnel is 30."""
    dpdTimeout: Annotated[int | None, At(f"{CLIENT}.ike.dpdTimeout"), _SECONDS] = None
    """Seconds without a response until the peer counts as dead. The default for a new tunnel is 120."""


class Esp(Schema):
    """The encryption of the traffic."""

    encryption: Annotated[str | None, At(f"{CLIENT}.esp.encryption")] = None
    """Cipher. The default for a new tunnel is aes256."""
    hash: Annotated[str | None, At(f"{CLIENT}.esp.hash")] = None
    """Hash algorithm. The default for a new tunnel is sha256."""
    pfs: Annotated[str | None, At(f"{CLIENT}.esp.pfs")] = None
    """Perfect forward secrecy. The default for a new tunnel is dh-group14."""
    lifetime: Annotated[int | None, At(f"{CLIENT}.esp.lifetime"), _SECONDS] = None
    """Lifetime of the keys in seconds. The default for a new tunnel is 3600."""


FIELDS = (*(f"ike.{name}" for name in Ike.model_fields), *(f"esp.{name}" for name in Esp.model_fields))


def with_defaults(properties: Raw) -> Raw:
    """Completes a create, because the API publishes no defaults. A change keeps what the spec leaves unset."""
    client, cipher = properties[CLIENT], {"encryption": "aes256", "hash": "sha256"}
    dead_peer = {"dpdAction": "restart", "dpdInterval": 30, "dpdTimeout": 120}
    ike = {**cipher, "dhGroup": "14", "lifetime": 86400, **dead_peer, **client.get("ike", {})}
    esp = {**cipher, "pfs": "dh-group14", "lifetime": 3600, **client.get("esp", {})}
    return {**properties, CLIENT: {**client, "ike": ike, "esp": esp}}


_BITS, _GROUP = "(128|192|256)", "(1|2|5|1[4-9]|2[0-9]|3[0-2])"
_WITH_MODES = f"aes{_BITS}(ctr|gmac|[cg]cm(64|96|128))?|camellia{_BITS}(ctr|ccm(64|96|128))?"
_CIPHER_REGEX = f"{_WITH_MODES}|(blowfish|serpent|twofish){_BITS}|3des|cast128|chacha20poly1305"
_CIPHERS = (_CIPHER_REGEX, "a cipher in lower case, such as aes256 or aes256gcm128")
_HASH_REGEX = f"md5(_128)?|sha1(_160)?|sha256(_96)?|sha384|sha512|aesxcbc|aescmac|aes{_BITS}gmac"
_HASHES = (_HASH_REGEX, "a hash in lower case, such as sha256 or sha512")
_ALLOWED_VALUES = MappingProxyType(
    {
        "ike.encryption": _CIPHERS,
        "ike.hash": _HASHES,
        "ike.dhGroup": (_GROUP, "only the number of a group: 1, 2, 5, or 14 to 32"),
        "esp.encryption": _CIPHERS,
        "esp.hash": _HASHES,
        "esp.pfs": (f"enable|disable|dh-group{_GROUP}", "enable, disable, or a group such as dh-group14"),
    }
)


def settings_must_be_known(spec: BaseModel) -> str | None:
    for name, (pattern, wanted) in _ALLOWED_VALUES.items():
        if (value := value_at(spec, name)) is not None and not re.fullmatch(pattern, value):
            return f"spec.{name} is {value!r}, but must be {wanted}"
    return None


IMPOSSIBLE = tuple(
    Impossible(f"{has(name)} && !{matches(f'self.{name}', pattern)}", f"spec.{name} must be {wanted}")
    for name, (pattern, wanted) in _ALLOWED_VALUES.items()
)
