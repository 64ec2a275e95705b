"""Charts for the comparison with Helm, one for each feature."""

from __future__ import annotations

import io
import json
import tarfile
from collections.abc import Mapping
from typing import Any, NamedTuple

from tests.support.rendering import Files, chart, config_map_template, in_folder

HOOKS = ("pre-install", "post-install", "pre-upgrade", "post-upgrade", "pre-rollback", "post-rollback", "test")
HEAD = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: plain}\n"
VALUES = config_map_template(".Values | toJson", '"{{ .Chart.Name }}"')


class Case(NamedTuple):
    files: Files
    objects: int
    """How many objects the chart has, so that no comparison succeeds with nothing."""
    values: Mapping[str, Any] = {}
    revision: int = 1


def hook(name: str, types: str, **more: str) -> str:
    annotations = {"helm.sh/hook": types} | {f"helm.sh/{key.replace('_', '-')}": value for key, value in more.items()}
    return json.dumps({"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": name, "annotations": annotations}})


def _shown(*pipelines: str, files: Files | None = None, **values: Any) -> Case:
    templates = {f"templates/{n}.yaml": config_map_template(one, f"shown-{n}") for n, one in enumerate(pipelines)}
    return Case({**chart(), **templates, **(files or {})}, len(pipelines), values)


def _parent(*dependencies: dict[str, Any], name: str = "shop") -> dict[str, str]:
    return chart(name, {"dependencies": [{"version": "1.0.0", **dependency} for dependency in dependencies]}, a=VALUES)


def _sub(name: str, values: str = "port: 1") -> dict[str, str]:
    return in_folder(f"charts/{name}", chart(name, a=VALUES) | {"values.yaml": values})


def _crd(name: str) -> str:
    return f"apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {{name: '{name}'}}\n"


def _packed(files: Mapping[str, str]) -> bytes:
    archive = io.BytesIO()
    with tarfile.open(fileobj=archive, mode="w:gz") as tar:
        for path, text in files.items():
            entry = tarfile.TarInfo(path)
            entry.size = len(text)
            tar.addfile(entry, io.BytesIO(text.encode()))
    return archive.getvalue()


_RELEASE = _shown(*(f".Release.{field}" for field in ("Name", "Namespace", "Service", "IsInstall", "IsUpgrade")))
_HOOKED = chart() | {f"templates/{name}.yaml": hook(name, name) for name in HOOKS}
_TWO = _sub("db") | _sub("cache")
_LIBRARY = chart("lib", {"type": "library"}, ignored=HEAD) | {
    "templates/_name.tpl": '{{ define "lib.name" }}{{ tpl "{{ .Release.Name }}" . }}-{{ .Chart.Name }}{{ end }}'
}

CHARTS = {
    "install": _RELEASE,
    "upgrade": _RELEASE._replace(revision=2),
    "metadata": _shown(".Chart | toJson", ".Template.Name", ".Template.BasePath", ".Release.Revision"),
    "merged values": Case(
        chart(a=VALUES) | {"values.yaml": "map: {a: 1, b: 2}\nlist: [1, 2]\ngone: here"},
        1,
        {"map": {"b": 3}, "list": [9], "gone": None},
    ),
    "numbers": _shown(".Values.big", ".Values.big | int", "kindOf .Values.big", ".Values.tiny", big=10**7, tiny=1e-5),
    "scalars": Case(chart(a=VALUES) | {"values.yaml": "a: 12:30\nb: yes\nc: 0644\nd: 2026-01-01\ne: 1e3\nf: é😀"}, 1),
    "subcharts": Case(_parent({"name": "db"}) | _TWO, 3, {"db": {"port": 2}}),
    "alias": Case(
        _parent({"name": "db", "alias": "one"}, {"name": "db", "alias": "two"}) | _sub("db"), 3, {"two": {"port": 2}}
    ),
    "condition": Case(
        _parent({"name": "db", "condition": "absent,db.enabled"}, {"name": "cache", "condition": "cached"}) | _TWO,
        2,
        {"db": {"enabled": False}, "cached": True},
    ),
    "tags": Case(
        _parent({"name": "db", "tags": ["back"]}, {"name": "cache", "tags": ["back", "fast"]}) | _TWO,
        2,
        {"tags": {"back": False, "fast": True}},
    ),
    "import-values": Case(
        _parent({"name": "db", "import-values": ["data", {"child": "inner", "parent": "outer"}]})
        | _sub("db", "exports: {data: {user: anna}}\ninner: {port: 1}"),
        2,
    ),
    "nested with globals": Case(
        _parent({"name": "mid"}) | in_folder("charts/mid", _parent({"name": "db"}, name="mid") | _sub("db")),
        3,
        {"global": {"zone": "a"}, "mid": {"db": {"port": 3}}},
    ),
    "archive": Case(
        {**_parent({"name": "db"}), "charts/db-1.0.0.tgz": _packed(in_folder("db", chart("db", a=VALUES)))}, 2
    ),
    "requirements.yaml": Case(
        chart(meta={"apiVersion": "v1"})
        | _sub("db")
        | {"requirements.yaml": "dependencies: [{name: db, version: 1.0.0, alias: old}]"},
        1,
    ),
    "library": _shown('include "lib.name" .', files=in_folder("charts/lib", _LIBRARY)),
    "crds": Case(
        _parent({"name": "db", "condition": "db.enabled"}, {"name": "cache"})
        | _TWO
        | {"crds/a.yaml": f"{_crd('{{ now }}')}---\n{_crd('b')}", "crds/README.md": "Not a manifest"}
        | {"charts/db/crds/c.yaml": _crd("c"), "charts/cache/crds/deep/d.yml": _crd("d")},
        5,
        {"db": {"enabled": False}},
    ),
    "capabilities": _shown(
        *(f".Capabilities.KubeVersion{field}" for field in ("", ".Major", ".Minor", ".GitVersion")),
        *(f'.Capabilities.APIVersions.Has "{name}"' for name in ("apps/v1", "batch/v1/Job", "example.com/v1")),
        '"v1" | $.Capabilities.APIVersions.Has',
        files=chart(meta={"kubeVersion": ">=1.30.0-0"}),
    ),
    "hooks of an install": Case(_HOOKED, 4),
    "hooks of an upgrade": Case(_HOOKED, 4, revision=2),
    "files": _shown(
        '.Files.Get "conf/a.txt"',
        '.Files.Lines "conf/a.txt"',
        '(.Files.Glob "conf/*").AsSecrets',
        files={"conf/a.txt": "one\n{{ now }}\n", "conf/b.bin": b"\0\xff", "conf/c.bak": "", ".helmignore": "*.bak"},
    ),
    "tpl": _shown(
        "tpl .Values.outer .",
        ". | tpl .Values.inner | upper",
        'tpl "" .',
        'tpl "{{ .a }}" (dict "a" 1)',
        outer="<{{ tpl .Values.inner $ }}>",
        inner="{{ .Template.Name }}{{ .Values.absent }}",
    ),
    "checksum": _shown(".Values.a", 'include (print .Template.BasePath "/0.yaml") . | sha256sum', a="text"),
    "formats": _shown(
        *(f"{name} .Values" for name in ("toYaml", "toToml", "toPrettyJson")),
        'fromYaml "a: [1" | len',
        "keys .Values | sortAlpha",
        "values .Values.b",
        a=[1, 2],
        b={"c": 1.5},
    ),
    "names of functions as text": Case(
        chart(
            a=HEAD + "data:\n  {{- /* tpl }} now */}}\n  {{- $keys := `now }}` }}\n"
            '  now: {{ print $keys "\\" tpl {{" (print (len (keys (dict "lookup" \'"\')))) | quote -}}\n'
        ),
        1,
    ),
    "documents": Case(
        chart(
            a="{{ range until 3 }}\n---\n" + config_map_template(".", "n{{ . }}") + "---\n# nothing\n{{ end }}",
            empty="",
        )
        | {"templates/deep/b.yml": HEAD.replace("\n", "\r\n"), "templates/NOTES.txt": "Thanks, {{ .Release.Name }}"},
        4,
    ),
    "text at the end of a file": Case(chart(a=HEAD + "data:\n  a: |\n    text"), 1),
    "blanks around separators": Case(
        chart(a=f"  ---{HEAD}data:\n  a: |\n    text  \n     \n---\n  {config_map_template('1')}"), 2
    ),
    "schema": _shown(".Values.port", files={"values.schema.json": '{"required": ["port"]}'}, port=80),
}
