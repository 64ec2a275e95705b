"""Renders a Helm chart."""

from __future__ import annotations

import json
import posixpath
import re
from collections.abc import Mapping
from functools import partial
from string import whitespace
from typing import Any

from hooks.common.kube_types.objects import Raw, dig, list_at
from hooks.common.parsing.text import as_utf8, decode_text, normalize_bytes, normalize_text
from hooks.component.archive import CHART_FILE
from hooks.component.chart_archives import MAX_SUBCHART_DEPTH, unpack_subcharts
from hooks.component.model import names
from hooks.component.model.helm import EVENTS, ROLLBACK_EVENTS, TEST_EVENTS, annotation_values, plain_version
from hooks.component.render import remedies
from hooks.component.render.documents import is_blank, read_map, read_objects
from hooks.component.render.fault import BadInput
from hooks.component.render.files import MAX_FOLDER_BYTES, as_bytes, as_text, files_below
from hooks.component.render.helm.dialect import SERVED_PREFIX, Dialect
from hooks.component.render.helm.engine import FIRST_TEMPLATE_PATH, HelmEngine
from hooks.component.render.helm.functions import api_versions
from hooks.component.render.helm.ignore import apply_helmignore
from hooks.component.render.helm.integers import build_conversion
from hooks.component.render.job import RenderContext, RenderJob, values_digest

_VERSION_CHECK_PATH = "templates/~operator"
"""Helm's commands check `kubeVersion`, but its engine does not. The engine renders files in reverse name order."""
_VERSION_CHECK_TEMPLATE = b"""
{{- $wanted := .Chart.KubeVersion }}{{ $found := .Capabilities.KubeVersion.Version }}
{{- if and $wanted (not (semverCompare $wanted $found)) }}
{{- fail (printf "kubeVersion in Chart.yaml is %s, but the cluster has %s" $wanted $found) }}
{{- end }}"""
_NOTES_WRAPPER = b"""{{ $__was := .Release.IsUpgrade }}{{ $_ := set .Release "IsUpgrade" false }}%b
{{ $_ := set .Release "IsUpgrade" $__was }}"""
"""Renders NOTES.txt as for an install. Some notes fail an upgrade without passwords, lest Helm generate new ones."""
MAX_NOTES_LENGTH = 32_000
_MANIFEST = re.compile(r"(charts/\d+/)*templates/(?!tests/)(.*/)?(?!_|NOTES\.txt)[^/]+")
"""The templates that can render an object."""
_VALUES = re.compile(r"(charts/\d+/)*values\.yaml")
_CRDS = re.compile(r"(charts/[^/]+/)*crds/")
_TEMPLATES = re.compile(r"(charts/[^/]+/)*templates/")
_REJECTING_KEYWORDS = ("oneOf", "not", "if", "unevaluatedProperties", "unevaluatedItems")
_KEYWORDS_WITH_NAMES = ("properties", "patternProperties", "definitions", "$defs")
_SCHEMA_DRAFT_URL = re.compile(r"https?://json-schema\.org/(draft-0[467]/|draft/20(19-09|20-12)/)?schema#?")
_KNOWN_EVENTS = EVENTS | ROLLBACK_EVENTS | TEST_EVENTS


def chart_files(job: RenderJob) -> dict[str, bytes]:
    """Returns the files that Helm would load, by their path in the chart."""
    files = files_below(job.files, job.folder)
    return files if job.packaged else apply_helmignore(files)


def render_chart(
    job: RenderJob, chart: Mapping[str, bytes], values: dict[str, Any], context: RenderContext, engine: HelmEngine
) -> list[dict[str, Any]]:
    """Returns the CRDs and the objects of the templates."""
    served = [*api_versions(context), *context.pending_apis]
    installs = job.release == 1 and job.takeover is None
    options = {
        "name": job.name,
        "namespace": job.namespace,
        "revision": job.release,
        "is_install": installs,
        "is_upgrade": not installs,
        "kube_version": context.ask("version")["gitVersion"],
        "api_versions": [*served, *(SERVED_PREFIX + name for name in served)],
    }

    def origin(path: str) -> str | None:
        return None if path == _VERSION_CHECK_PATH else posixpath.join(job.folder, path)

    dialect = Dialect(job, context)
    files = _prepare_chart(_unpack(job, chart), job.folder, (), dialect)
    context.defaults = values_digest(_read_yaml(chart, job.folder, "values.yaml"))
    if not job.as_older_helm:
        files |= {path: content + b"\n" for path, content in files.items() if _lacks_last_line_break(path, content)}
    if job.chart_version:
        files[CHART_FILE] = _with_version_of_flux(files, job)
    context.blank = all(is_blank(decode_text(content)) for path, content in files.items() if _MANIFEST.fullmatch(path))
    files[FIRST_TEMPLATE_PATH] = build_conversion(job, values)
    if job.service:  # all subcharts share one `.Release`
        files[FIRST_TEMPLATE_PATH] += b'{{ $_ := set .Release "Service" %b }}' % json.dumps(job.service).encode()
    texts = engine.render({**files, _VERSION_CHECK_PATH: _VERSION_CHECK_TEMPLATE}, values, options, dialect, origin)
    context.notes = texts.get("templates/NOTES.txt", "").strip()[:MAX_NOTES_LENGTH]
    outputs = {path: text for path, text in texts.items() if not path.endswith("NOTES.txt")}
    crd_texts = {f"the output of {origin(path)}": f"{text}\n" for path, text in outputs.items() if _CRDS.match(path)}
    templates = {path: text for path, text in outputs.items() if not _CRDS.match(path)}
    trim = partial(_trim_documents, trims_ends=job.as_older_helm)
    manifests = {f"the output of {origin(path)}": trim(text) for path, text in templates.items()}
    # Subcharts often bring the same CRD, and Helm creates the first.
    crds: dict[tuple[str, str], Raw] = {}
    for crd in read_objects(crd_texts):
        crds.setdefault(_kind_and_name(crd), crd)
    # Some charts can render the same CRDs as templates. That copy is used, and `skipCrds` does not skip it.
    objects = read_objects(manifests)
    in_templates = {_kind_and_name(obj) for obj in objects if not annotation_values(obj, names.HOOK)}
    only_in_folder = {key: crd for key, crd in crds.items() if key not in in_templates}
    shared = only_in_folder if job.skip_crds else crds
    context.crds = [name for kind, name in shared if kind == "CustomResourceDefinition"]
    return translate_annotations(
        [*only_in_folder.values(), *objects], job.rollback_hooks, job.test_hooks, job.argo_order
    )


def _kind_and_name(obj: Raw) -> tuple[str, str]:
    return obj["kind"], str(dig(obj, "metadata", "name"))


def find_pending_apis(
    job: RenderJob, chart: Mapping[str, bytes], values: dict[str, Any], context: RenderContext, engine: HelmEngine
) -> list[str]:
    """Returns the API versions and kinds that the cluster serves only after the folders `crds` have been applied."""
    files = _unpack(job, chart)
    if job.skip_crds or not any(map(_CRDS.match, files)):
        return []
    # Only Helm knows which subcharts are enabled.
    without_templates = {path: text for path, text in files.items() if not _TEMPLATES.match(path)}
    declared: set[str] = set()
    for crd in render_chart(job, without_templates, values, context, engine):
        for version in list_at(crd, "spec", "versions"):
            if dig(version, "served"):
                api_version = f"{dig(crd, 'spec', 'group')}/{dig(version, 'name')}"
                declared |= {api_version, f"{api_version}/{dig(crd, 'spec', 'names', 'kind')}"}
    return sorted(declared.difference(api_versions(context)))


def _unpack(job: RenderJob, chart: Mapping[str, bytes]) -> Mapping[str, bytes]:
    unpacked = unpack_subcharts(chart, MAX_FOLDER_BYTES)
    if isinstance(unpacked, str):
        raise BadInput(posixpath.join(job.folder, unpacked))
    return unpacked


def _with_version_of_flux(files: Mapping[str, bytes], job: RenderJob) -> bytes:
    """Returns Chart.yaml with the digest that Flux appends. Charts put their version into the labels of Pods."""
    own = str(_read_yaml(files, job.folder, CHART_FILE).get("version"))
    if job.chart_digest:
        version = f"{plain_version(own)}+{job.chart_digest}"
    elif "+" not in own and plain_version(own) == plain_version(job.chart_version):
        version = job.chart_version
    else:
        return files[CHART_FILE]
    return re.sub(rb"(?m)^version:.*", lambda _: f"version: {json.dumps(version)}".encode(), files[CHART_FILE])


def _lacks_last_line_break(path: str, content: bytes) -> bool:
    """The library drops such a last line of values if its length is a multiple of 4,096 bytes."""
    return bool(_VALUES.fullmatch(path) and content) and not content.endswith(b"\n")


def _trim_documents(text: str, trims_ends: bool) -> str:
    """Splits and joins the documents as Helm does, which adds a line break to each. That changes a block with `|+`.

    Up to 4.2.3, Helm also removed the blanks before a separator. The empty lines at the start of a document make up for
    the difference, so that errors name the right line.
    """
    stripped = text.lstrip(whitespace)
    documents = re.split(r"(?m)^---", stripped)
    parts: list[str] = []
    lines = text.count("\n") - stripped.count("\n")
    for number, document in enumerate(documents, 1):
        rest = document.lstrip(whitespace)
        content = rest.rstrip(whitespace) if trims_ends and number < len(documents) else rest
        lines += document.count("\n") - rest.count("\n")
        if content:
            parts.append("---" * bool(parts) + "\n" * max(lines, bool(parts)) + content + "\n")
            lines = rest.count("\n") - content.count("\n") - 1
    return "".join(parts)


def _prepare_chart(
    files: Mapping[str, bytes], folder: str, parents: tuple[str, ...], dialect: Dialect
) -> dict[str, bytes]:
    """Returns the files of a chart with rewritten templates, and with its subcharts in numbered folders."""
    if CHART_FILE not in files or len(parents) > MAX_SUBCHART_DEPTH:
        raise BadInput(f"{folder} has no {CHART_FILE}, or is nested too deeply: remove it from the folder charts")
    meta = _read_yaml(files, folder, CHART_FILE) | _read_yaml(files, folder, "requirements.yaml")
    _read_yaml(files, folder, "values.yaml")  # the engine's own error does not say which chart it means
    names = (*parents, str(meta.get("name")))  # unlike the name of an archive, these stay in a new version
    prepared = {}
    for path, content in files.items():
        if path.startswith("templates/"):
            if not path.startswith("templates/."):
                source = as_text(as_utf8(content))
                text = dialect.rewrite("/".join((*names, path)), source, posixpath.join(folder, path))
                prepared[path] = _NOTES_WRAPPER % as_bytes(text) if path == "templates/NOTES.txt" else as_bytes(text)
        elif path == "values.schema.json" and content.strip():
            prepared[path] = _without_external_refs(posixpath.join(folder, path), content)
        elif path in (CHART_FILE, "values.yaml"):
            prepared[path] = normalize_bytes(content)
        elif not path.startswith("charts/"):
            prepared[path] = content
    subcharts = set()
    for number, (location, subchart) in enumerate(_find_subcharts(files, folder).items()):
        inner = _prepare_chart(subchart, location, names, dialect)
        prepared |= {f"charts/{number:04}/{path}": content for path, content in inner.items()}
        subcharts.add(str(_read_yaml(subchart, location, CHART_FILE).get("name")))
    if not parents:
        _check_installable(meta, subcharts, posixpath.join(folder, CHART_FILE))
    return prepared


def _read_yaml(files: Mapping[str, bytes], folder: str, name: str) -> dict[str, Any]:
    return read_map(posixpath.join(folder, name), files[name]) if name in files else {}


def _find_subcharts(files: Mapping[str, bytes], folder: str) -> dict[str, dict[str, bytes]]:
    """Returns the files of each folder in `charts`, by its path in the source."""
    found: dict[str, dict[str, bytes]] = {}
    for path, content in files_below(files, "charts").items():
        entry, _, inner = path.partition("/")
        if inner and not entry.startswith(("_", ".")):
            found.setdefault(posixpath.join(folder, "charts", entry), {})[inner] = content
    return found


def _check_installable(meta: dict[str, Any], subcharts: set[str], file: str) -> None:
    if meta.get("type") == "library":
        raise BadInput(f"{file}: a library chart cannot be installed; set spec.path to a chart that uses it")
    for entry in list_at(meta, "dependencies"):
        if isinstance(entry, dict) and str(entry.get("name")) not in subcharts:
            text = f'{file}: the dependency "{entry.get("name")}" is not in the folder charts'
            raise BadInput(text, remedy=remedies.BUILD_DEPENDENCIES)


def _without_external_refs(path: str, content: bytes) -> bytes:
    """Removes references to other documents, which the engine would read from the network or from this machine.

    What is left of such a reference accepts everything. So the keywords that reject a match are then removed too.
    """

    def is_external(key: str, value: Any) -> bool:
        refers = key in ("$ref", "$dynamicRef", "$recursiveRef", "$schema") and isinstance(value, str)
        return refers and not value.startswith("#") and not _SCHEMA_DRAFT_URL.fullmatch(value)

    try:
        text = normalize_text(content)
        schema = json.loads(
            text, object_pairs_hook=lambda pairs: dict(pair for pair in pairs if not is_external(*pair))
        )
        if schema != json.loads(text):
            schema = _without_rejecting_keywords(schema)
    except ValueError as error:
        raise BadInput(f"{path} is not valid JSON: {error}") from None
    return json.dumps(schema).encode()


def _without_rejecting_keywords(schema: Any, has_names: bool = False) -> Any:
    """`has_names` says that the keys are names, such as those of properties, and not keywords."""
    if not isinstance(schema, dict):
        return list(map(_without_rejecting_keywords, schema)) if isinstance(schema, list) else schema
    kept = (key for key in schema if has_names or key not in _REJECTING_KEYWORDS)
    return {
        key: _without_rejecting_keywords(schema[key], not has_names and key in _KEYWORDS_WITH_NAMES) for key in kept
    }


def translate_annotations(
    objects: list[dict[str, Any]], rollback_hooks: bool, test_hooks: bool = False, argo_order: bool = False
) -> list[dict[str, Any]]:
    """Drops the Helm hooks that cannot run, and sets the delete policy. Helm also skips unknown events.

    Where a chart has both, Helm's annotation wins over the operator's, so that the chart behaves as it does with Helm.
    """
    result, runnable = [], EVENTS.union(ROLLBACK_EVENTS if rollback_hooks else (), TEST_EVENTS if test_hooks else ())
    for item in objects:
        meta = item.get("metadata")
        if isinstance(meta, dict) and isinstance(annotations := meta.get("annotations"), dict):
            _check_annotations(f"{item['kind']} {meta.get('name')}", annotations)
            events = annotation_values(item, names.HOOK)
            is_for_argo = argo_order and names.ARGO_HOOK in annotations
            if events and not is_for_argo and (events.isdisjoint(runnable) or events - _KNOWN_EVENTS):
                continue
            if events and not is_for_argo:
                annotations.pop(names.APPLY_ORDER, None)
            if "keep" in annotation_values(item, names.RESOURCE_POLICY):
                annotations[names.DELETE_POLICY] = "orphan"
        result.append(item)
    return result


def _check_annotations(subject: str, annotations: Mapping[str, Any]) -> None:
    """Refuses the operator's own records, and the answers and requests with which a person controls a Component."""
    for name in annotations:
        if name.startswith(names.PREFIX) and name not in names.MANIFEST_ANNOTATIONS:
            raise BadInput(f"{subject}: a chart must not set the annotation {name}: remove it from the chart")
