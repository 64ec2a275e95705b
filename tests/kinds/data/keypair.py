from tests.kinds.data import IN_PROJECT, OTHER_TENANT, SECOND, UNKNOWN_REGION, Fixed, KindData, by_cloud, by_rule

KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE0"
OTHER_KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOTHEROTHEROTHEROTHEROTHEROTHEROTHEROTHER other"
DATA = KindData(
    plural="keypairs",
    spec={**IN_PROJECT, "tags": ["admins"], "value": KEY},
    fixed={
        "region": UNKNOWN_REGION,
        "projectReference": Fixed(OTHER_TENANT, SECOND),
        "tags": Fixed(by_rule(["abc"], "TagsFit"), ["other-tag"]),
        "value": Fixed(by_cloud("not a key", "an OpenSSH public key is expected"), OTHER_KEY),
    },
    edits={},
    spelled={"metadata": {"location": {"value": "ITBG-BERGAMO"}}},
    drift=({"properties": {"value": "ssh-ed25519 AAAAother"}}, "spec.value"),
    recreated=True,
    shown=("value",),
    rest=None,
)
