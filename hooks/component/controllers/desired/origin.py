"""Says what a revision was rendered from: the version of the source, the chart, and digests of the values."""

from contextlib import suppress

from hooks.common.parsing.documents import read_map
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.text import one_line
from hooks.component.controllers.desired.inputs import Inputs
from hooks.component.model.spec import ComponentSpec
from hooks.component.model.status import Artifact
from hooks.component.render.files import entry_folder, files_below
from hooks.component.stored.revision import StoredRevision
from hooks.component.stored.value_digests import digest_value, flatten_values

MAX_TEXT_LENGTH = 200
_MAX_CHART_FILE_BYTES = 64 * 2**10


def with_origin(revision: StoredRevision, spec: ComponentSpec, inputs: Inputs) -> StoredRevision:
    artifact, chart = inputs.source.status.artifact or Artifact(), describe_chart(spec, inputs)
    return revision._replace(
        source_revision=artifact.revision and one_line(artifact.revision, MAX_TEXT_LENGTH),
        chart=chart and one_line(chart, MAX_TEXT_LENGTH),
        values=digest_values(spec, inputs),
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
