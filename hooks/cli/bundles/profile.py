"""Makes the spec of a deployed Component mean what the options say, although it has a profile. No I/O."""

from collections.abc import Mapping

from hooks.common.kube_types.objects import Raw, dig
from hooks.component.archive import CHART_FILE
from hooks.component.model.profiles import expand_profile
from hooks.component.render.fault import BadInput
from hooks.component.render.files import files_below
from hooks.component.render.manifest_files import find_skipped_by_flux
from hooks.component.render.text_warnings import Change, TextWarning, describe_warnings


def adapt_to_profile(spec: Raw, files: Mapping[str, bytes]) -> Raw:
    """Returns the spec with `skipTemplates` only if it differs from the profile. Raises `BadInput`.

    In `spec`, a missing `skipTemplates` means that the files are templates.
    """
    if not spec.get("profile"):
        return spec
    adapted = {name: value for name, value in spec.items() if name != "skipTemplates"}
    if spec.get("skipTemplates"):
        _refuse_skipped_files(spec, files)
    elif CHART_FILE not in files:
        adapted["skipTemplates"] = False
    return adapted


def _refuse_skipped_files(spec: Raw, files: Mapping[str, bytes]) -> None:
    """The operator would refuse these files too, but only after the Component has been changed."""
    if dig(expand_profile(spec), "postBuild", "syntax") != "Flux":
        return
    if skipped := find_skipped_by_flux(files_below(files, spec.get("path", ""))):
        raise BadInput(str(describe_warnings(TextWarning(Change.SKIPPED_FILE, path) for path in skipped)))
