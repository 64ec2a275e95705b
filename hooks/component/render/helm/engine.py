"""Runs Helm's template engine on files in memory."""

import gzip
import json
import re
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from helm_python import Chart, Config, HelmError, _native

from hooks.component.archive import to_tar
from hooks.component.chart_archives import MAX_SUBCHART_DEPTH
from hooks.component.render.fault import BadInput
from hooks.component.render.helm.dialect import Dialect
from hooks.component.render.helm.gateway import Gateway

NO_VALUE = "<no value>"
"""The engine removes this text from its output, wherever it comes from."""
HELPERS_PATH = "templates/_operator"
FIRST_TEMPLATE_PATH = "templates/" + "~/" * 3 * MAX_SUBCHART_DEPTH + "operator"
"""The engine renders the deepest file first."""

_ERROR_LOCATION = re.compile(
    r"(?:^|\(|template: )[^\s/:(\"]+/((?:templates|charts)/[^:\n]+):(\d+)(?::\d+)?\)?:?", re.MULTILINE
)
_ERROR_NOISE = re.compile(r"\A.*(?:executing \".*?\" at <.*?>:|gotpl:\d+(?::\d+)?:)|error calling lookup:", re.DOTALL)
_DELIBERATE_ERROR = re.compile(r"execution error at|error calling lookup:")


class BadTemplate(BadInput):
    """The text does not work as a template. It has not called `fail`, and no function of the operator has refused."""


class HelmEngine:
    def __init__(self, gateway: Gateway) -> None:
        self._gateway = gateway
        contexts = [{"name": "gateway", "context": {"cluster": "gateway"}}]
        clusters = [{"name": "gateway", "cluster": {"server": gateway.url}}]
        kubeconfig = {"current-context": "gateway", "contexts": contexts, "clusters": clusters}
        self._config = Config(kubeconfig_content=json.dumps(kubeconfig))

    def render(
        self,
        files: Mapping[str, bytes],
        values: dict[str, Any],
        options: dict[str, Any],
        dialect: Dialect,
        origin: Callable[[str], str | None],
    ) -> dict[str, str]:
        """Returns the CRDs and the rendered templates of a chart by their path in it.

        `origin` returns the user's name for a path in the chart, for errors; None if the file is the operator's.
        """
        self._gateway.function = dialect.call
        try:
            with Chart.load_archive(_pack_chart({**files, HELPERS_PATH: dialect.helpers.encode()})) as chart:
                handles = self._config._raw(), chart._raw()  # noqa: SLF001 - `Config.render` takes no capabilities
                texts = _native.call_string("helm_render_with_config", *handles, *map(json.dumps, (values, options)))
                crds = {crd["filename"]: crd["data"] for crd in chart.crds}  # rendering removes disabled subcharts
        except HelmError as error:
            kind = BadInput if _DELIBERATE_ERROR.search(str(error)) else BadTemplate
            raise kind(_simplify_error(str(error), origin)) from None
        finally:
            self._gateway.function = None
        return {path.partition("/")[2]: text for path, text in (crds | json.loads(texts)).items()}


def as_yaml(objects: Sequence[Mapping[str, Any]]) -> list[str]:
    """Returns each object as Kubernetes' Go library writes it, with the same quotes and line breaks."""
    if not objects:
        return []
    template = b"{{range .Values.objects}}{{mustFromJson . | mustToYaml | toJson}}\n{{end}}"
    files = {"Chart.yaml": b"{apiVersion: v2, name: objects, version: 1.0.0}", "templates/lines": template}
    try:
        with Chart.load_archive(_pack_chart(files)) as chart:
            (lines,) = chart.render({"objects": [json.dumps(obj) for obj in objects]}).values()
    except HelmError:
        raise BadInput("an object cannot be written as YAML: remove its control characters") from None
    # Helm removes the last line break, which belongs to the value if the object ends with a block of text.
    return [f"{json.loads(line)}\n" for line in lines.split("\n") if line]


def _pack_chart(files: Mapping[str, bytes]) -> bytes:
    return gzip.compress(to_tar((f"chart/{path}", content) for path, content in files.items()), compresslevel=0)


def _simplify_error(error: str, origin: Callable[[str], str | None]) -> str:
    """Reduces the engine's stack of calls to the user's innermost and outermost place, and the cause."""
    found = list(_ERROR_LOCATION.finditer(error))
    cause = " ".join(_ERROR_NOISE.sub("", error[found[-1].end() :] if found else error).split())
    places = [f"{name}, line {match[2]}" for match in found if match[1] != HELPERS_PATH and (name := origin(match[1]))]
    if not places:
        return cause
    return f"{places[-1]}: {cause}" + (f" (called from {places[0]})" if places[0] != places[-1] else "")
