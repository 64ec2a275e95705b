from tests.aruba.kinds.data import (
    CONSOLE_TAGS,
    ELSEWHERE,
    IN_PROJECT,
    LOWER_CASE_REGION,
    OTHER_TENANT,
    SECOND,
    SHOP,
    TAGS,
    ImmutableValues,
    KindData,
    rejected_by_rule,
)
from tests.support.manifests import ref
from tests.support.types import Object

IKE = {"encryption": "aes256", "hash": "sha256", "dhGroup": "14", "lifetime": 86400}
IKE |= {"dpdAction": "restart", "dpdInterval": 30, "dpdTimeout": 120}
ESP = {"encryption": "aes256", "hash": "sha256", "pfs": "dh-group14", "lifetime": 3600}
SITES = {"cloudSite": "cloud", "onPremSite": "office"}
SPEC = {
    **IN_PROJECT,
    "tags": ["office"],
    "vpcReference": SHOP,
    "elasticIPReference": ref("tunnel"),
    "cidr": "10.99.0.0/24",
    "peerAddress": "203.0.113.1",
    "psk": {**SITES, "secretFrom": {"secretKeyRef": {"name": "password", "key": "password"}}},
    "ike": IKE,
    "esp": ESP,
    "billingPeriod": "Hour",
}


def put_properties(given: Object) -> Object:
    """Returns the properties of the PUT for `SPEC` with the `given` fields."""
    spec = SPEC | given
    psk = {name: spec["psk"][name] for name in SITES} | {"secret": "***"}  # the simulator's log hides it
    settings = {"peerClientPublicIp": spec["peerAddress"], "ike": spec["ike"], "esp": spec["esp"], "psk": psk}
    return {"vpnType": "Site-To-Site", "vpnClientProtocol": "ikev2", "vpnClientSettings": settings}


DATA = KindData(  # __init__.py explains the fields and the imported constants
    plural="vpntunnels",
    spec=SPEC,
    separate_objects={"elasticIPReference": {}},
    immutable={
        "region": ImmutableValues(rejected_by_rule("ITBG-Other", "RegionMustMatchVPC")),
        "projectReference": ImmutableValues(OTHER_TENANT),
        "vpcReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "ProjectMustMatchVPC"), valid=SECOND),
        "elasticIPReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "ProjectMustMatchElasticIP"), valid=SECOND),
        "cidr": ImmutableValues(rejected_by_rule("8.8.8.0/24", "CidrMustBeValid"), valid="10.98.0.0/24"),
        "billingPeriod": ImmutableValues(valid="Month"),
    },
    edits={
        "tags": TAGS,
        "peerAddress": ("203.0.113.2", "203.0.113.3"),
        # tests/aruba/connectivity changes these all at once, which costs less.
        **dict.fromkeys((*(f"ike.{name}" for name in IKE), *(f"esp.{name}" for name in ESP)), ()),
        **dict.fromkeys(("psk.cloudSite", "psk.onPremSite", "psk.secretFrom.secretKeyRef"), ()),
    },
    other_spelling=LOWER_CASE_REGION,
    drift=(CONSOLE_TAGS, "PUT"),  # a change in the cloud, and the reaction
    recreated=True,
    put=put_properties,
    put_has_region=True,
    non_default_values={"billingPeriod": {"properties": {"billingPlan": {"billingPeriod": "Month"}}}},
    extra_resources=1,  # the tunnel's own subnet
    columns=(("Peer", ".spec.peerAddress", 0), ("Public IP", ".status.publicIP", 0)),  # name, JSONPath, priority
)
