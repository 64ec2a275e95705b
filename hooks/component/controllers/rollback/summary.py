"""Describes a revision for the history: its chart, and the names of the values and objects that have changed."""

from collections.abc import Container, Mapping
from contextlib import suppress
from typing import NamedTuple

from hooks.common.parsing.documents import read_map
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.text import list_first, one_line
from hooks.component.controllers.desired.inputs import Inputs
from hooks.component.model.spec import ComponentSpec
from hooks.component.model.status import Artifact
from hooks.component.render.files import entry_folder, files_below
from hooks.component.stored.manifests import StoredManifests
from hooks.component.stored.value_digests import digest_value, flatten_values

MAX_TEXT_LENGTH = 200
_MAX_CHART_FILE_BYTES = 64 * 2**10


class Origin(NamedTuple):
    """What a revision was rendered from."""

    source: Artifact | None
    chart: str | None
    values: dict[str, str]
    """See `digest_values`."""


def describe_origin(spec: ComponentSpec, inputs: Inputs) -> Origin:
    chart = describe_chart(spec, inputs)
    return Origin(
        inputs.source.status.artifact, chart and one_line(chart, MAX_TEXT_LENGTH), digest_values(spec, inputs)
    )


def describe_chart(spec: ComponentSpec, inputs: Inputs) -> str | None:
    """Returns the name and the version of the chart, as `helm history` shows them."""
    files = inputs.source.files
    with suppress(InvalidFileError):
        content = files_below(files, entry_folder(files, spec.path or "")).get("Chart.yaml")
        if content and len(content) <= _MAX_CHART_FILE_BYTES:
            chart = read_map("Chart.yaml", content.encode() if isinstance(content, str) else content)
            parts = (chart.get("name"), chart.get("version"))
            return "-".join(str(part) for part in parts if isinstance(part, str | int | float))
    return None


def digest_values(spec: ComponentSpec, inputs: Inputs) -> dict[str, str]:
    """Returns a digest for each value and variable, by its name. An entry of `spec.valuesFrom` counts as one value."""
    variables = inputs.secrets.variables | ((spec.postBuild and spec.postBuild.substitute) or {})
    values = {
        **dict(flatten_values(spec.values if isinstance(spec.values, dict) else {})),
        **{
            ref.targetPath or f"from {origin.partition(',')[0]}": content.hex()
            for ref, (origin, content) in zip(spec.valuesFrom or (), inputs.secrets.values, strict=True)
        },
        **{f"${{{name}}}": value for name, value in variables.items()},
    }
    return {name: digest_value(value) for name, value in values.items()}


def describe_changes(
    before: StoredManifests,
    after: StoredManifests,
    values: tuple[Mapping[str, str] | None, Mapping[str, str]],
    cluster_scoped: Container[tuple[str, str]],
) -> str:
    """Names what differs. `values` has the digests of both revisions, if the first revision has them."""
    old_values, new_values = values[1] if values[0] is None else values[0], values[1]
    old, new = before.bodies(cluster_scoped), after.bodies(cluster_scoped)
    objects = {
        "changed": [key for key in new if key in old and old[key] != new[key]],
        "added": new.keys() - old.keys(),
        "removed": old.keys() - new.keys(),
    }
    names = {"values": [name for name in {**old_values, **new_values} if old_values.get(name) != new_values.get(name)]}
    names |= {verb: [f"{key.kind}/{key.name}" for key in keys] for verb, keys in objects.items()}
    return "; ".join(f"{label}: {list_first(sorted(found))}" for label, found in names.items() if found) or "none"
