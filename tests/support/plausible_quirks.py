"""All quirks that a working live cloud may have at the same time, with `lag` seconds for each delay.

hooks/fakes/aruba_cloud/quirks.py explains each name and value.
"""

from typing import Any


def plausible_quirks(lag: float) -> dict[str, Any]:
    lags = ("listLag", "readLag", "deletedRuleLag", "ruleBusiesGroup", "releaseLag")
    flags = (
        *("networkFilter", "uriCasing", "emptyListIs404", "strictNames", "unsafeDefaults", "uniqueNames"),
        *("firstVpcDefault", "firstSubnetDefault", "firstGroupDefault", "basicKeepsRange", "putIgnoresDhcp"),
        *("thinServerList", "earlyActive", "refuseSecondAssociate", "trialAccount", "listsOmitTags", "deletedListed"),
        *("oneRulePerPort", "targetKindAsSent", "volumeLinksCopies", "bootVolumeOnce"),
    )
    return {
        **dict.fromkeys(lags, lag),
        **dict.fromkeys(flags, True),
        "dropsTags": {"SecurityRule": "always"},
        "thinCreate": "noUri",
        "errorShape": 2,
        "secondDelete": 400,
        "deletedRead": "Deleted",
        "pageLimit": 2,
        "serverInterfaces": "null",
        "serverLinks": "null",
        "backLinks": "null",
    }
