"""Charts for the comparison with Helm, one for each feature."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any, NamedTuple

from tests.support.artifacts import pack
from tests.support.rendering import Files, chart, config_map_template, in_folder

HOOKS = ("pre-install", "post-install", "pre-upgrade", "post-upgrade", "pre-rollback", "post-rollback", "test")
CONFIG_MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: plain}\n"
VALUES = config_map_template(".Values | toJson", '"{{ .Chart.Name }}"')  # shows all values of its chart


class Case(NamedTuple):
    files: Files
    objects: int
    """How many objects the chart has, so that no comparison succeeds with nothing."""
    values: Mapping[str, Any] = {}
    revision: int = 1


def hook(name: str, types: str, **more: str) -> str:
    annotations = {"helm.sh/hook": types} | {f"helm.sh/{key.replace('_', '-')}": value for key, value in more.items()}
    return json.dumps({"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": name, "annotations": annotations}})


def _case_showing(*pipelines: str, files: Files | None = None, **values: Any) -> Case:
    """Returns a case with one ConfigMap for each template pipeline, which shows its result."""
    templates = {
        f"templates/{n}.yaml": config_map_template(pipeline, f"shown-{n}") for n, pipeline in enumerate(pipelines)
    }
    return Case({**chart(), **templates, **(files or {})}, len(pipelines), values)


def _parent(*dependencies: dict[str, Any], name: str = "shop") -> dict[str, str]:
    return chart(name, {"dependencies": [{"version": "1.0.0", **dependency} for dependency in dependencies]}, a=VALUES)


def _subchart(name: str, values: str = "port: 1") -> dict[str, str]:
    return in_folder(f"charts/{name}", chart(name, a=VALUES) | {"values.yaml": values})


def _crd(name: str) -> str:
    return f"apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {{name: '{name}'}}\n"


_RELEASE = _case_showing(*(f".Release.{field}" for field in ("Name", "Namespace", "Service", "IsInstall", "IsUpgrade")))
_WITH_HOOKS = chart() | {f"templates/{name}.yaml": hook(name, name) for name in HOOKS}
_TWO_SUBCHARTS = _subchart("db") | _subchart("cache")
_LIBRARY = chart("lib", {"type": "library"}, ignored=CONFIG_MAP) | {
    "templates/_name.tpl": '{{ define "lib.name" }}{{ tpl "{{ .Release.Name }}" . }}-{{ .Chart.Name }}{{ end }}'
}

CHARTS = {  # each Case has the files, the number of objects that they render, and the values
    "install": _RELEASE,
    "upgrade": _RELEASE._replace(revision=2),
    "metadata": _case_showing(".Chart | toJson", ".Template.Name", ".Template.BasePath", ".Release.Revision"),
    "merged values": Case(
        chart(a=VALUES) | {"values.yaml": "map: {a: 1, b: 2}\nlist: [1, 2]\ngone: here"},
        1,
        {"map": {"b": 3}, "list": [9], "gone": None},
    ),
    "numbers": _case_showing(
        ".Values.big", ".Values.big | int", "kindOf .Values.big", ".Values.tiny", big=10**7, tiny=1e-5
    ),
    "scalars": Case(chart(a=VALUES) | {"values.yaml": "a: 12:30\nb: yes\nc: 0644\nd: 2026-01-01\ne: 1e3\nf: é😀"}, 1),
    "subcharts": Case(_parent({"name": "db"}) | _TWO_SUBCHARTS, 3, {"db": {"port": 2}}),
    "alias": Case(
        _parent({"name": "db", "alias": "one"}, {"name": "db", "alias": "two"}) | _subchart("db"),
        3,
        {"two": {"port": 2}},
    ),
    "condition": Case(
        _parent({"name": "db", "condition": "absent,db.enabled"}, {"name": "cache", "condition": "cached"})
        | _TWO_SUBCHARTS,
        2,
        {"db": {"enabled": False}, "cached": True},
    ),
    "tags": Case(
        _parent({"name": "db", "tags": ["back"]}, {"name": "cache", "tags": ["back", "fast"]}) | _TWO_SUBCHARTS,
        2,
        {"tags": {"back": False, "fast": True}},
    ),
    "import-values": Case(
        _parent({"name": "db", "import-values": ["data", {"child": "inner", "parent": "outer"}]})
        | _subchart("db", "exports: {data: {user: anna}}\ninner: {port: 1}"),
        2,
    ),
    "nested with globals": Case(
        _parent({"name": "mid"}) | in_folder("charts/mid", _parent({"name": "db"}, name="mid") | _subchart("db")),
        3,
        {"global": {"zone": "a"}, "mid": {"db": {"port": 3}}},
    ),
    "archive": Case(
        {**_parent({"name": "db"}), "charts/db-1.0.0.tgz": pack(in_folder("db", chart("db", a=VALUES)))}, 2
    ),
    "requirements.yaml": Case(
        chart(meta={"apiVersion": "v1"})
        | _subchart("db")
        | {"requirements.yaml": "dependencies: [{name: db, version: 1.0.0, alias: old}]"},
        1,
    ),
    "library": _case_showing('include "lib.name" .', files=in_folder("charts/lib", _LIBRARY)),
    "crds": Case(
        _parent({"name": "db", "condition": "db.enabled"}, {"name": "cache"})
        | _TWO_SUBCHARTS
        | {"crds/a.yaml": f"{_crd('{{ now }}')}---\n{_crd('b')}", "crds/README.md": "Not a manifest"}
        | {"charts/db/crds/c.yaml": _crd("c"), "charts/cache/crds/deep/d.yml": _crd("d")},
        5,
        {"db": {"enabled": False}},
    ),
    "capabilities": _case_showing(
        *(f".Capabilities.KubeVersion{field}" for field in ("", ".Major", ".Minor", ".GitVersion")),
        *(f'.Capabilities.APIVersions.Has "{name}"' for name in ("apps/v1", "batch/v1/Job", "example.com/v1")),
        '"v1" | $.Capabilities.APIVersions.Has',
        files=chart(meta={"kubeVersion": ">=1.30.0-0"}),
    ),
    "hooks of an install": Case(_WITH_HOOKS, 4),  # each operation gets the four hooks of install and upgrade
    "hooks of an upgrade": Case(_WITH_HOOKS, 4, revision=2),
    "files": _case_showing(
        '.Files.Get "conf/a.txt"',
        '.Files.Lines "conf/a.txt"',
        '(.Files.Glob "conf/*").AsSecrets',
        files={"conf/a.txt": "one\n{{ now }}\n", "conf/b.bin": b"\0\xff", "conf/c.bak": "", ".helmignore": "*.bak"},
    ),
    "tpl": _case_showing(
        "tpl .Values.outer .",
        ". | tpl .Values.inner | upper",
        'tpl "" .',
        'tpl "{{ .a }}" (dict "a" 1)',
        outer="<{{ tpl .Values.inner $ }}>",
        inner="{{ .Template.Name }}{{ .Values.absent }}",
    ),
    "checksum": _case_showing(".Values.a", 'include (print .Template.BasePath "/0.yaml") . | sha256sum', a="text"),
    "formats": _case_showing(
        *(f"{name} .Values" for name in ("toYaml", "toToml", "toPrettyJson")),
        'fromYaml "a: [1" | len',
        "keys .Values | sortAlpha",
        "values .Values.b",
        a=[1, 2],
        b={"c": 1.5},
    ),
    "names of functions as text": Case(
        chart(
            a=CONFIG_MAP + "data:\n  {{- /* tpl }} now */}}\n  {{- $keys := `now }}` }}\n"
            '  now: {{ print $keys "\\" tpl {{" (print (len (keys (dict "lookup" \'"\')))) | quote -}}\n'
        ),
        1,
    ),
    "documents": Case(
        chart(
            a="{{ range until 3 }}\n---\n" + config_map_template(".", "n{{ . }}") + "---\n# nothing\n{{ end }}",
            empty="",
        )
        | {
            "templates/deep/b.yml": CONFIG_MAP.replace("\n", "\r\n"),
            "templates/NOTES.txt": "Thanks, {{ .Release.Name }}",
        },
        4,
    ),
    "text at the end of a file": Case(chart(a=CONFIG_MAP + "data:\n  a: |\n    text"), 1),
    "blanks around separators": Case(
        chart(a=f"  ---{CONFIG_MAP}data:\n  a: |\n    text  \n     \n---\n  {config_map_template('1')}"), 2
    ),
    "schema": _case_showing(".Values.port", files={"values.schema.json": '{"required": ["port"]}'}, port=80),
}
