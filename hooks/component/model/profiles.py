"""Expands `spec.profile` into the settings that it stands for.

The meaning of a released profile never changes, because that would change Components without an edit. Other
recommendations get a new name. The expansion is never stored, and the digests cover the spec as it was written.
"""

from typing import Any

from hooks.common.kube_types.objects import Raw, dig
from hooks.component.model.names import PRUNE, Profile

RECOMMENDED: Profile = "recommended-v1"


def expand_profile(spec: Any) -> Any:
    """Returns a spec with the settings of its profile, wherever it has no value of its own.

    An explicit `rollback` replaces that of the profile as a whole. The API server adds the default of `automatic` to
    it, so merging its fields would give another result for a file than for the stored object.
    """
    if not _is_recommended(spec):
        return spec
    settings = {"skipTemplates": True, "bundledHealthChecks": True, "rollback": {"history": 5, "automatic": False}}
    post_build = _with_defaults(spec.get("postBuild"), {"syntax": "Flux"})
    return _with_defaults(spec, settings) | {"postBuild": post_build}


def prune_policy(component: Raw) -> str:
    """Returns the text of a Component's annotation `prune`, or else the policy of its profile, or else nothing."""
    text = str(dig(component, "metadata", "annotations", PRUNE) or "").strip()
    if text.lower() not in ("", "default"):
        return text
    return "confirm-deletion" if _is_recommended(component.get("spec")) else ""


def _is_recommended(spec: Any) -> bool:
    return bool(dig(spec, "profile") == RECOMMENDED)


def _with_defaults(fields: Any, defaults: Raw) -> Any:
    """Treats null as absent, as the API server does. A value of the wrong type is left for the validation."""
    if fields is None:
        return defaults
    if not isinstance(fields, dict):
        return fields
    return defaults | {name: value for name, value in fields.items() if value is not None}
