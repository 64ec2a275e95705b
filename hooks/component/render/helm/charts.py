"""Renders a Helm chart."""

from __future__ import annotations

import json
import posixpath
import re
from collections.abc import Mapping
from string import whitespace
from typing import Any

from hooks.component.archive import unpack
from hooks.component.render.documents import is_blank, read_map, read_objects
from hooks.component.render.fault import BadInput
from hooks.component.render.files import as_bytes, as_text, below
from hooks.component.render.helm.chart_hooks import translated
from hooks.component.render.helm.dialect import SERVED, Dialect
from hooks.component.render.helm.engine import Engine
from hooks.component.render.helm.functions import api_versions
from hooks.component.render.helm.ignore import not_helmignored
from hooks.component.render.job import Job, Reads
from hooks.reading.text import as_utf8, decoded, normalized, plain

CHART = "Chart.yaml"
DEPTH = 20
"""Levels of subcharts. An archive can contain itself."""

_VERSION_CHECK = "templates/~operator"
"""Helm's commands check the version, but its engine does not. It renders the files in reverse order of their names."""
_CHECK_VERSION = b"""
{{- $wanted := .Chart.KubeVersion }}{{ $found := .Capabilities.KubeVersion.Version }}
{{- if and $wanted (not (semverCompare $wanted $found)) }}
{{- fail (printf "kubeVersion in Chart.yaml is %s, but the cluster has %s" $wanted $found) }}
{{- end }}"""
_FIRST = "templates/" + "~/" * 3 * DEPTH + "operator"
"""The engine renders the deepest file first, and all subcharts share one `.Release`."""
_NOTES = b"""{{ $__was := .Release.IsUpgrade }}{{ $_ := set .Release "IsUpgrade" false }}%b
{{ $_ := set .Release "IsUpgrade" $__was }}"""
"""The notes may refuse values, but not an upgrade as such. Some ask for the passwords, lest Helm generate new ones."""
_MANIFEST = re.compile(r"(charts/\d+/)*templates/(?!tests/)(.*/)?(?!_|NOTES\.txt)[^/]+")
"""The templates that can render an object."""
_CRDS = re.compile(r"(charts/[^/]+/)*crds/")
_DRAFT = re.compile(r"https?://json-schema\.org/(draft-0[467]/|draft/20(19-09|20-12)/)?schema#?")


def chart_files(job: Job) -> dict[str, bytes]:
    """Returns the files that Helm would load, by their path in the chart."""
    files = below(job.files, job.folder)
    return files if job.packaged else not_helmignored(files)


def render_chart(
    job: Job, own: Mapping[str, bytes], values: dict[str, Any], reads: Reads, engine: Engine
) -> list[dict[str, Any]]:
    """Returns the CRDs and the objects of the templates."""
    served, installs = api_versions(reads), job.release == 1 and job.takeover is None
    options = {
        "name": job.name,
        "namespace": job.namespace,
        "revision": job.release,
        "is_install": installs,
        "is_upgrade": not installs,
        "kube_version": reads.ask("version")["gitVersion"],
        "api_versions": [*served, *(SERVED + name for name in served)],
    }

    def origin(path: str) -> str | None:
        return None if path == _VERSION_CHECK else posixpath.join(job.folder, path)

    dialect = Dialect(job, reads)
    files = _prepared(own, job.folder, (), dialect)
    reads.blank = all(is_blank(decoded(content)) for path, content in files.items() if _MANIFEST.fullmatch(path))
    if job.service:
        files[_FIRST] = b'{{ $_ := set .Release "Service" %b }}' % json.dumps(job.service).encode()
    texts = engine.render({**files, _VERSION_CHECK: _CHECK_VERSION}, values, options, dialect, origin)
    outputs = {path: text for path, text in texts.items() if not path.endswith("NOTES.txt")}
    definitions = {f"the output of {origin(path)}": f"{text}\n" for path, text in outputs.items() if _CRDS.match(path)}
    manifests = {
        f"the output of {origin(path)}": _trimmed(text) for path, text in outputs.items() if not _CRDS.match(path)
    }
    # Subcharts often bring the same definition, and Helm creates the first.
    first: dict[tuple[str, str], dict[str, Any]] = {}
    for one in read_objects(definitions):
        meta = one.get("metadata")
        first.setdefault((one["kind"], str(meta.get("name") if isinstance(meta, dict) else None)), one)
    reads.crds = [name for kind, name in first if kind == "CustomResourceDefinition"]
    return translated([*first.values(), *read_objects(manifests)], job.rollback_hooks)


def _trimmed(text: str) -> str:
    """Removes the blanks around separators as Helm does. Empty lines move behind them, so that line numbers stay."""
    first = text.lstrip(whitespace)
    documents = re.split(r"(?m)^---", first)
    parts: list[str] = []
    lines = text.count("\n") - first.count("\n")
    for number, document in enumerate(documents, 1):
        rest = document.lstrip(whitespace)
        content = rest if number == len(documents) else rest.rstrip(whitespace)
        lines += document.count("\n") - rest.count("\n")
        if content:
            parts.append("---" * bool(parts) + "\n" * max(lines, bool(parts)) + content + "\n")
            lines = rest.count("\n") - content.count("\n") - 1
    return "".join(parts)


def _prepared(files: Mapping[str, bytes], folder: str, parents: tuple[str, ...], dialect: Dialect) -> dict[str, bytes]:
    """Returns the files of a chart with rewritten templates, and with all subcharts as folders."""
    if CHART not in files or len(parents) > DEPTH:
        raise BadInput(f"{folder} has no {CHART}, or is nested too deeply: remove it from the folder charts")
    meta = _read(files, folder, CHART) | _read(files, folder, "requirements.yaml")
    _read(files, folder, "values.yaml")  # the engine's own error does not say which chart it means
    names = (*parents, str(meta.get("name")))  # unlike the name of an archive, these stay in a new version
    prepared = {}
    for path, content in files.items():
        if path.startswith("templates/"):
            if not path.startswith("templates/."):
                text = dialect.rewrite(
                    "/".join((*names, path)), as_text(as_utf8(content)), posixpath.join(folder, path)
                )
                prepared[path] = _NOTES % as_bytes(text) if path == "templates/NOTES.txt" else as_bytes(text)
        elif path == "values.schema.json" and content.strip():
            prepared[path] = _local_schema(posixpath.join(folder, path), content)
        elif path in (CHART, "values.yaml"):
            prepared[path] = normalized(content)
        elif not path.startswith("charts/"):
            prepared[path] = content
    present = set()
    for number, (where, subchart) in enumerate(_subcharts(files, folder).items()):
        inner = _prepared(subchart, where, names, dialect)
        prepared |= {f"charts/{number:04}/{path}": content for path, content in inner.items()}
        present.add(str(_read(subchart, where, CHART).get("name")))
    if not parents:
        _check_installable(meta, present, posixpath.join(folder, CHART))
    return prepared


def _read(files: Mapping[str, bytes], folder: str, name: str) -> dict[str, Any]:
    return read_map(posixpath.join(folder, name), files[name]) if name in files else {}


def _subcharts(files: Mapping[str, bytes], folder: str) -> dict[str, dict[str, bytes]]:
    """Returns the files of each folder and each archive in `charts`, by its path in the source."""
    found: dict[str, dict[str, bytes]] = {}
    for path, content in below(files, "charts").items():
        entry, _, inner = path.partition("/")
        where = posixpath.join(folder, "charts", entry)
        if entry.startswith(("_", ".")):
            continue
        if inner:
            found.setdefault(where, {})[inner] = content
        elif entry.endswith(".tgz"):
            unpacked = unpack(content)
            if isinstance(unpacked, str):
                raise BadInput(f"{where}: {unpacked}")
            found[where] = {name.partition("/")[2]: data for name, data in unpacked.items() if "/" in name}
    return found


def _check_installable(meta: dict[str, Any], present: set[str], file: str) -> None:
    if meta.get("type") == "library":
        raise BadInput(f"{file}: a library chart cannot be installed; name a chart that uses it in spec.path")
    declared = meta.get("dependencies")
    for one in declared if isinstance(declared, list) else ():
        if isinstance(one, dict) and str(one.get("name")) not in present:
            raise BadInput(
                f'{file}: the dependency "{one.get("name")}" is not in the folder charts: add it with '
                "`helm dependency build`, or use a HelmChart of Flux as the source"
            )


def _local_schema(path: str, content: bytes) -> bytes:
    """Removes references to other documents, which the engine would read from the network or from this machine."""

    def foreign(key: str, value: Any) -> bool:
        refers = key in ("$ref", "$dynamicRef", "$recursiveRef", "$schema") and isinstance(value, str)
        return refers and not value.startswith("#") and not _DRAFT.fullmatch(value)

    try:
        schema = json.loads(
            plain(content), object_pairs_hook=lambda pairs: dict(one for one in pairs if not foreign(*one))
        )
    except ValueError as error:
        raise BadInput(f"{path} is no valid JSON: {error}") from None
    return json.dumps(schema).encode()
