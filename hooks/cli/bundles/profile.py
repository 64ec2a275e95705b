"""Makes the spec of a deployed Component mean what the options say, although it has a profile. No I/O."""

import posixpath
from collections.abc import Mapping

from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import list_first
from hooks.component.archive import CHART_FILE
from hooks.component.model.profiles import expand_profile
from hooks.component.render.fault import BadInput
from hooks.component.render.files import KUSTOMIZATION_FILES, YAML_SUFFIXES


def adapt_to_profile(spec: Raw, files: Mapping[str, bytes]) -> Raw:
    """Returns the spec with `skipTemplates` only if it differs from the profile. Raises `BadInput`.

    In `spec`, a missing `skipTemplates` means that the files are templates.
    """
    if not spec.get("profile"):
        return spec
    adapted = {name: value for name, value in spec.items() if name != "skipTemplates"}
    if spec.get("skipTemplates"):
        _refuse_unread_manifests(spec, files)
    elif CHART_FILE not in files:
        adapted["skipTemplates"] = False
    return adapted


def _refuse_unread_manifests(spec: Raw, files: Mapping[str, bytes]) -> None:
    """Like Flux, the operator would leave these files out, and prune the objects of an earlier run."""
    has_kustomization = any(posixpath.basename(path) in KUSTOMIZATION_FILES for path in files)
    if has_kustomization or dig(expand_profile(spec), "postBuild", "syntax") != "Flux":
        return
    if unread := sorted(path for path in files if not path.endswith(YAML_SUFFIXES)):
        raise BadInput(
            f"with the profile {spec['profile']}, only files that end in .yaml or .yml are applied: "
            f"rename {list_first(unread)}"
        )
