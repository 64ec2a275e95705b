"""VPNTunnel: an IPsec tunnel to another site. Reads do not return its key, so every PUT has it (api §8.17)."""

import re
from collections.abc import Mapping
from datetime import timedelta
from typing import Annotated, Any

from pydantic import Field

from hooks.aruba.kinds import ipsec
from hooks.aruba.kinds.elasticip import Period, billing_period
from hooks.aruba.kinds.ipsec import CLIENT
from hooks.aruba.kinds.ranges import IS_RANGE, range_warnings, validate_range
from hooks.aruba.kinds.samples import PROJECT_FIELD, REGIONAL_FIELDS, VPC_FIELD
from hooks.aruba.model.health import Health
from hooks.aruba.model.impossible import ADDRESS, matches
from hooks.aruba.model.kind import Check, Collection, Impossible, Kind, Names, Part, Put, Refusal, Rotate, Translation
from hooks.aruba.model.live import Live
from hooks.aruba.model.marks import PASSWORD, At, Column, Confidential, Exclusive, Of, ReadBy, To
from hooks.aruba.model.schema import InVpcSpec, Ref, RotatingStatus, Schema, SecretKey

_UP_WORDS = ("up", "established", "connected", "active", "installed")
_DOWN_WORDS = ("down", "disconnected", "notconnected", "connecting", "inactive", "failed")
"""The API publishes no values, so these are the words of common IPsec gateways (api §8.17)."""
_SITE = Field(min_length=1)
INVALID_PEER_TEXT = "spec.peerAddress must be an IPv4 address such as 203.0.113.1, not a name or a range"


class KeyFrom(Schema):
    """Where the key comes from."""

    secretKeyRef: Annotated[SecretKey, Confidential(f"{CLIENT}.psk.secret", PASSWORD, plain=True)]
    """The pre-shared key, in a Secret with the type arubacloud.com/password.

    The operator sends the key to the cloud with every update of the tunnel.
    """


class Psk(Schema):
    """How the two sites recognise each other."""

    cloudSite: Annotated[str, At(f"{CLIENT}.psk.cloudSite"), _SITE]
    """IKE identity of the tunnel's end in Aruba Cloud, not a key."""
    onPremSite: Annotated[str, At(f"{CLIENT}.psk.onPremSite"), _SITE]
    """IKE identity of the peer, not a key. With a Fortinet gateway, it must be the peer's public address."""
    secretFrom: KeyFrom | None = None
    """Required for a new tunnel. An adopted tunnel keeps its key and refuses changes until the Secret changes."""


class VPNTunnelSpec(InVpcSpec):
    """An IKEv2 tunnel between a VPC and another site."""

    vpcReference: Annotated[Ref, To("VPC"), At("ipConfigurations.vpc")]
    """The VPC of the tunnel."""
    elasticIPReference: Annotated[Ref, To("ElasticIP"), At("ipConfigurations.publicIp"), Exclusive()]
    """The public address to which the other site connects."""
    cidr: Annotated[str, At("ipConfigurations.subnet.cidr"), IS_RANGE]
    """Free private range for the subnet that the tunnel creates."""
    peerAddress: Annotated[str, At(f"{CLIENT}.peerClientPublicIp"), Column("Peer")]
    """Public IPv4 address of the peer, which is the VPN gateway of the other site."""
    psk: Psk
    """How the two sites recognise each other."""
    ike: ipsec.Ike | None = None
    """The key exchange."""
    esp: ipsec.Esp | None = None
    """The encryption of the traffic."""
    billingPeriod: Annotated[Period, At("billingPlan.billingPeriod"), ReadBy(billing_period)] = "Hour"
    """Billing period of the tunnel."""


class VPNTunnelStatus(RotatingStatus):
    """Observed state of a VPNTunnel."""

    publicIP: Annotated[str | None, Of("elasticIPReference", "address"), Column("Public IP")] = None
    """The public address to which the other site connects."""
    connectionState: Annotated[str | None, Column("Connection", trailing=True)] = None
    """Whether the peer is connected: Up, Down, or Unknown if the cloud does not tell. It does not affect Ready."""


def read_connection(response: Live) -> dict[str, str] | None:
    """A finished key exchange alone carries no traffic, so `ikeStatus` can only show that the tunnel is down."""
    tunnel = str(response.get("vpnStatus")).lower()
    key_exchange = str(response.get("ikeStatus")).lower()
    if tunnel in _UP_WORDS:
        return {"connectionState": "Up"}
    if tunnel in _DOWN_WORDS or key_exchange in _DOWN_WORDS:
        return {"connectionState": "Down"}
    return None


def warn_if_down(status: Mapping[str, Any]) -> str | None:
    if status.get("connectionState") != "Down":
        return None
    return "the tunnel is down: check that the peer is running, and has the same key and IKE and ESP settings"


def cidr_must_be_valid(spec: VPNTunnelSpec) -> str | None:
    return validate_range("cidr", spec.cidr)


def peer_must_be_an_address(spec: VPNTunnelSpec) -> str | None:
    return None if re.fullmatch(ADDRESS, spec.peerAddress) else INVALID_PEER_TEXT


def key_required(spec: VPNTunnelSpec) -> str | None:
    text = (
        f"each request for a tunnel needs its pre-shared key: specify a Secret of the type {PASSWORD} in "
        "spec.psk.secretFrom"
    )
    return None if spec.psk.secretFrom else text


def cidr_advice(spec: VPNTunnelSpec) -> str:
    return f"Set spec.cidr to a private range that no subnet of the VPC overlaps with, instead of {spec.cidr}"


def key_advice(spec: VPNTunnelSpec) -> str | None:
    source = spec.psk.secretFrom
    return f"Put another key into the Secret {source.secretKeyRef.name} of spec.psk.secretFrom" if source else None


_MUTABLE_FIELDS = ("tags", "peerAddress", "psk.cloudSite", "psk.onPremSite", *ipsec.FIELDS)
_SAMPLE = {
    **VPC_FIELD,
    "elasticIPReference": {"name": "shop-vpn", "namespace": "default"},
    "cidr": "10.20.255.0/24",
    "peerAddress": "203.0.113.1",
    "psk": {
        "cloudSite": "cloud",
        "onPremSite": "office",
        "secretFrom": {"secretKeyRef": {"name": "shop-vpn", "key": "password"}},
    },
}

VPN_TUNNEL = Kind(
    names=Names("VPNTunnel", "vpntunnels", "vpntun", "aruvpntun"),
    evidence="OpenAPI, clients, reports; changing keys and settings is known only from OpenAPI",
    spec=VPNTunnelSpec,
    status=VPNTunnelStatus,
    collection=Collection("/projects/{project}/providers/Aruba.Network/vpnTunnels"),
    group="connectivity",
    fixed={"vpnType": "Site-To-Site", "vpnClientProtocol": "ikev2"},
    parts=(Part("ipConfigurations.subnet.name", "ipConfigurations.subnet.uri", "Subnet"),),
    changes=(
        Put(_MUTABLE_FIELDS, body=("vpnType", "vpnClientProtocol", CLIENT)),
        Rotate("psk.secretFrom.secretKeyRef"),
    ),
    translation=Translation(ipsec.with_defaults, lambda live: live, dict),
    checks=(
        Check(("cidr",), cidr_must_be_valid),
        Check(("peerAddress",), peer_must_be_an_address),
        Check(ipsec.FIELDS, ipsec.settings_must_be_known),
        Check(_MUTABLE_FIELDS, key_required),
    ),
    impossible=(
        *range_warnings("cidr"),
        Impossible(f"!{matches('self.peerAddress', ADDRESS)}", INVALID_PEER_TEXT),
        *ipsec.IMPOSSIBLE,
        Impossible("!has(self.psk.secretFrom)", f"spec.psk.secretFrom must name a Secret of the type {PASSWORD}"),
    ),
    refusals=(Refusal("overlaps", cidr_advice), Refusal(r"Psk\.Secret|confidential", key_advice)),
    health=Health(
        "connectionState",
        fields=("connectionState",),
        values=("Up", "Down"),
        read=read_connection,
        warn=warn_if_down,
        metric="vpn_connection_state",
    ),
    max_job_duration=timedelta(minutes=20),
    may_be_absent=(
        *("psk.cloudSite", "psk.onPremSite", "ike.encryption", "ike.hash", "ike.dhGroup", "ike.dpdAction"),
        *("esp.encryption", "esp.hash", "esp.pfs"),
    ),
    sample=_SAMPLE,
    sample_needs={"elasticIPReference": {}},
    full_sample={
        **REGIONAL_FIELDS,
        **PROJECT_FIELD,
        **_SAMPLE,
        "ike": {"dhGroup": "19"},
        "esp": {"pfs": "dh-group19"},
        "billingPeriod": "Hour",
    },
)
