from tests.aruba.kinds.data import (
    IN_PROJECT,
    OTHER_TENANT,
    SECOND,
    UNKNOWN_REGION,
    ImmutableValues,
    KindData,
    rejected_by_cloud,
    rejected_by_rule,
)

KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0"
OTHER_KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOTHEROTHEROTHEROTHEROTHEROTHEROTHEROTHER other"
DATA = KindData(  # __init__.py explains the fields and the imported constants
    plural="keypairs",
    spec={**IN_PROJECT, "tags": ["admins"], "value": f"{KEY} ops@laptop"},
    immutable={
        "region": UNKNOWN_REGION,
        "projectReference": ImmutableValues(OTHER_TENANT, valid=SECOND),
        "tags": ImmutableValues(rejected_by_rule(["abc"], "TagsFit"), valid=["other-tag"]),  # "abc" is too short
        "value": ImmutableValues(rejected_by_cloud("not a key", "an OpenSSH public key is expected"), valid=OTHER_KEY),
    },
    other_spelling={"properties": {"value": f"{KEY}\n"}, "metadata": {"location": {"value": "ITBG-BERGAMO"}}},
    drift=({"properties": {"value": "ssh-ed25519 AAAAother"}}, "spec.value"),  # a change, and a part of the message
    recreated=True,
    read_properties=("value",),
    ready_state=None,
)
