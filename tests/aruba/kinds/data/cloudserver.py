from tests.aruba.kinds.data import (
    ELSEWHERE,
    IN_PROJECT,
    LOWER_CASE_REGION,
    OTHER_TENANT,
    SECOND,
    SHOP,
    ImmutableValues,
    KindData,
    rejected_by_cloud,
    rejected_by_rule,
)
from tests.support.manifests import ref

NEXT, THIRD = ref("next"), ref("third")  # spare objects that the tests create for edits
DATA = KindData(  # __init__.py explains the fields and the imported constants
    plural="cloudservers",
    spec={
        **IN_PROJECT,
        "tags": ["web-server"],
        "zone": "ITBG-1",
        "flavorName": "CSO4A8",
        "vpcReference": SHOP,
        "subnetReferences": [SHOP],
        "securityGroupReferences": [SHOP],
        "elasticIPReference": SHOP,
        "keyPairReference": SHOP,
        "bootVolumeReference": SHOP,
    },
    immutable={
        "region": ImmutableValues(rejected_by_rule("ITBG-Other", "RegionMustMatchVPC")),
        "projectReference": ImmutableValues(OTHER_TENANT),
        "zone": ImmutableValues(rejected_by_rule("ITBG-2", "ZoneMustMatchBootVolume")),
        "flavorName": ImmutableValues(rejected_by_cloud("CSO9A9", "Product not found in catalog"), valid="CSO2A4"),
        "vpcReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "VPCMustMatchAllSubnets")),
        "keyPairReference": ImmutableValues(rejected_by_rule(ELSEWHERE, "ProjectMustMatchKeyPair"), valid=SECOND),
        # The tests create `plain`, a volume that is not bootable.
        "bootVolumeReference": ImmutableValues(rejected_by_rule(ref("plain"), "BootVolumeMustBeBootable"), SECOND),
        "userData": ImmutableValues(),
        "userDataFrom.secretKeyRef": ImmutableValues(),
        "userDataVariables": ImmutableValues(),
        "userDataRevision": ImmutableValues(),
    },
    edits={
        "tags": (),  # a server keeps tags from the console, so tests/aruba/update/test_server_tags.py has its tests
        "subnetReferences": ([SHOP, NEXT], [NEXT]),
        "securityGroupReferences": ([SHOP, NEXT], [NEXT]),
        "elasticIPReference": (NEXT, None, SHOP),
        "dataVolumeReferences": ([NEXT, THIRD], [THIRD]),
        "powerState": ("Off", "On"),
    },
    other_spelling={"properties": {"dataCenter": "itbg-1"}, **LOWER_CASE_REGION},
    drift=({"properties": {"dataCenter": "ITBG-2"}}, "spec.zone"),  # a change, and a part of the message
    recreated=False,
    non_default_values={"zone": {"properties": {"dataCenter": "ITBG-3"}}, "powerState": {"state": "Stopped"}},
    read_properties=("dataCenter", "flavor", "vpc", "keyPair", "bootVolume", "networkInterfaces", "linkedResources"),
    columns=(  # name, JSONPath, priority
        ("Flavor", ".spec.flavorName", 0),
        ("Addresses", ".status.addresses", 1),
        ("Public IP", ".status.publicIP", 0),
    ),
)
