"""Hostile charts and kustomizations get a clear error, and do not affect other renders."""

from __future__ import annotations

import gzip
import json
import socket
import subprocess
import sys
from contextlib import aclosing

import pytest

from hooks.common.clock import SystemClock
from hooks.common.kube_types.keys import Key
from hooks.component.controllers.health_checks import TOO_COSTLY, HealthChecker
from hooks.component.model.component import read_component
from hooks.component.model.faults import FaultError
from hooks.component.monitoring.collectors import sandbox_warning
from hooks.component.render.pool import WorkerPool
from hooks.component.render.process import COMMAND, WorkerProcess
from hooks.component.render.sandbox import LANDLOCK_WITH_PORTS, landlock_version
from tests.support.rendering import build_render_job, chart, config_map_template, engine, render_error, render_objects
from tests.support.skips import needs_linux
from tests.support.sops import age_key, encrypted, pgp_key

TOKEN_PATH = "/var/run/secrets/kubernetes.io/serviceaccount/token"
URL = "http://127.0.0.1:9/a.yaml"
URL_PLUGIN = f"apiVersion: builtin\nkind: PatchTransformer\nmetadata: {{name: a}}\npath: {URL}"
LOCAL_CONFIG_PLUGIN = URL_PLUGIN.replace(URL, "a").replace(
    "a}", "a, annotations: {config.kubernetes.io/local-config: 'true'}}"
)
PATH_PATCH = (
    f"resources: [p]\npatches: [{{target: {{name: a}}, patch: '- {{op: add, path: /path, value: {TOKEN_PATH}}}'}}]"
)
ALIAS_BOMB = "a0: &a0 [x, x]\n" + "".join(f"a{n + 1}: &a{n + 1} [*a{n}, *a{n}]\n" for n in range(40))
CYCLE = "a: &a [*a]\n"
CIRCULAR = "an alias is inside the value that it refers to"


def kustomization(text, **more):
    return {"kustomization.yaml": f"namePrefix: a\n{text}", **more}


REFUSED = {
    "recursion": (chart(a='{{ define "a" }}{{ include "a" . }}{{ end }}\n{{ include "a" . }}'), "templates/a.yaml"),
    "environment variable": (chart(a='{{ env "HOME" }}'), 'templates/a.yaml, line 1: function "env" not defined'),
    "YAML alias bomb": (chart(a=ALIAS_BOMB), "templates/a.yaml, document 1: document contains excessive aliasing"),
    "alias bomb in a resource": (kustomization("resources: [a]", a=ALIAS_BOMB), "a: document contains excessive"),
    "cycle in a later document": (kustomization("resources: [a]", a=f"b: 1\n---\n{CYCLE}"), f"a: {CIRCULAR}"),
    "cycle in a patch": (kustomization("patches: [{path: p}]", p="- &a [*a]"), f"p: {CIRCULAR}"),
    "cycle in an inline patch": (
        kustomization(f"patches: [{{patch: {json.dumps(CYCLE)}}}]"),
        f"kustomization.yaml, patches.patch: {CIRCULAR}",
    ),
    "cycle in a plugin": (kustomization("transformers: [p]", p=CYCLE), f"p: {CIRCULAR}"),
    "cycle in an inline plugin": (kustomization(f"transformers: [{json.dumps(CYCLE)}]"), f"transformers: {CIRCULAR}"),
    "cycle in the patch of a plugin": (
        kustomization("transformers: [p]", p=URL_PLUGIN.replace(f"path: {URL}", f"patch: {json.dumps(CYCLE)}")),
        f"transformers, patch: {CIRCULAR}",
    ),
    "gzip bomb": (chart() | {"charts/a.tgz": gzip.compress(bytes(2**22))}, "charts/a.tgz: "),
    "list of values": (chart() | {"values.yaml": "- a"}, "values.yaml: this is a list, but an object is needed"),
    "missing subchart": (chart(meta={"dependencies": [{"name": "db"}]}), '"db" is not in the folder charts'),
    "readFile": ({"a": f'{{{{ readFile "{TOKEN_PATH}" }}}}'}, "a, line 1: readFile: the file"),
    "includedFiles": ({".component-config.yaml": "includedFiles: [../etc]"}, "is outside the source"),
    "service account token": (
        kustomization(f"configMapGenerator: [{{name: a, files: [t={TOKEN_PATH}]}}]"),
        f'kustomization.yaml, line 2: "{TOKEN_PATH}" in configMapGenerator.files is outside the source',
    ),
    "base outside the source": (kustomization("resources: [../../etc]"), "is outside the source"),
    "URL": (kustomization(f"resources: ['{URL}']"), "is a remote address"),
    "URL under keys in upper case": (kustomization(f"Patches: [{{PATH: '{URL}'}}]"), "is a remote address"),
    "URL in a base": (kustomization("bases: [b]", **{"b/Kustomization": f"crds: ['{URL}']"}), "is a remote address"),
    "URL in a plugin": (kustomization("transformers: [p]", p=URL_PLUGIN), "is a remote address"),
    "URL in an inline plugin": (kustomization(f"transformers: [{json.dumps(URL_PLUGIN)}]"), "is a remote address"),
    "path in a built plugin": (  # built: its configuration is the output of another kustomization
        kustomization("transformers: [b]", **{"b/Kustomization": PATH_PATCH, "b/p": LOCAL_CONFIG_PLUGIN}, a=""),
        "is outside the source",
    ),
    "path in a plugin that is local configuration": (
        kustomization("transformers: [p]", p=LOCAL_CONFIG_PLUGIN.replace("path: a", f"path: {TOKEN_PATH}")),
        "is outside the source",
    ),
    "path that only kustomize's parser finds": (
        kustomization("transformers: [p]", p=f"{URL_PLUGIN.replace(URL, TOKEN_PATH)}\n<<: {{path: a}}", a=""),
        "is outside the source",
    ),
    "path that looks like a patch": (kustomization("patchesStrategicMerge: ['{/../../a']"), "is outside the source"),
    "plugins that need themselves": (kustomization("transformers: [.]"), "remove this cycle"),
    "file that looks like a URL": (kustomization("resources: ['http:a']", **{"http:a": ""}), "is a remote address"),
    "git": (kustomization("resources: ['git@example.org:a/b.git']"), "is a remote address"),
    "folder that looks like git": (kustomization("resources: [a@b]", **{"a@b/Kustomization": ""}), "write ./ in front"),
    "external plugin": (
        kustomization("generators: [p]", p="{apiVersion: a/v1, kind: Run, metadata: {name: a}}"),
        "does not run plugins such as Run",
    ),
    "helmCharts": (kustomization("helmCharts: [{name: a}]"), "helmCharts is not supported"),
}
MEMORY_ERROR = "rendering exceeded its memory limit, and stopped near templates/a.yaml, line 2"
STOPPED_BY_LIMITS = {
    "growing text": (chart(a='{{ $x := "x" }}\n{{ range 99 }}{{ $x = repeat 8 $x }}{{ end }}'), MEMORY_ERROR),
    "one huge text": (chart(a='\n{{ repeat 9000000000 "x" }}'), MEMORY_ERROR),
    "huge in a function": (chart(a="\n{{ randBytes 9000000000 }}"), "line 2: randBytes: the result is too large"),
    "endless": (
        {"a.yaml": "\n\n{{ range 99999999999 }}{{ end }}"},
        "longer than 1 s, and stopped near a.yaml, line 3",
    ),
}


@pytest.mark.parametrize("name", REFUSED)
def test_hostile_input_is_refused_also_without_landlock(name):
    files, message = REFUSED[name]
    assert message in render_error(files)


def test_ordinary_aliases_and_any_text_in_a_data_file_reach_kustomize():
    thing = "apiVersion: v1\nkind: Thing\nmetadata: {name: a}\nfirst: &list [1]\nsecond: *list\n"
    files = kustomization("resources: [a]\nconfigMapGenerator: [{name: b, files: [data]}]", a=thing, data=CYCLE)
    objects = {obj["kind"]: obj for obj in render_objects(files)}
    assert objects["Thing"]["second"] == [1]
    assert objects["ConfigMap"]["data"] == {"data": CYCLE}


@needs_linux("no other system limits the memory")
def test_the_limits_of_a_worker_do_not_exceed_those_of_its_shell():
    script = """
from resource import RLIMIT_AS, RLIMIT_CPU, getrlimit
from hooks.component.render import sandbox
sandbox.limit_memory()
sandbox.renew_cpu_limit()
print(*getrlimit(RLIMIT_CPU), *getrlimit(RLIMIT_AS))
"""
    command = ["bash", "-c", f'ulimit -t 40 -v {2**20} && exec "$@"', "bash", sys.executable, "-c", script]
    printed = subprocess.run(command, capture_output=True, text=True, check=True).stdout
    assert printed.split() == ["40", "40", str(2**30), str(2**30)]


def test_kustomize_runs_a_built_plugin_with_the_path_that_was_checked():
    """Kustomize fills in variables only at the end of a build. Without its value, this path leaves the source."""
    variable = "{name: V, objref: {apiVersion: builtin, kind: PatchTransformer, name: a}, fieldref: {fieldpath: v}}"
    plugins = {
        "b/Kustomization": f"resources: [p]\nconfigurations: [c]\nvars: [{variable}]",
        "b/c": "varReference: [{path: path}]",
        "b/p": URL_PLUGIN.replace(URL, "$(V)/../../patch") + "\nv: a/b",
    }
    thing = "apiVersion: v1\nkind: Thing\nmetadata: {name: a}\n"
    files = kustomization("resources: [a]\ntransformers: [b]", a=thing, patch=thing + "patched: true", **plugins)
    assert render_objects(files)[0]["patched"]


@pytest.mark.sweep
@pytest.mark.real_time
@needs_linux("no other system limits the memory")
async def test_hostile_input_changes_neither_later_results_nor_the_memory_of_the_workers():
    workers = [WorkerProcess(), WorkerProcess()]
    normal = build_render_job(chart(a=config_map_template("bitwiseOr 1 2")))
    async with aclosing(WorkerPool(workers, seconds=120, trace=120)) as pool:  # `trace`: the run that finds the line
        before = await pool.run(normal)
        memory = sum(worker.resident_bytes() for worker in workers)
        for name, (files, message) in (REFUSED | STOPPED_BY_LIMITS).items():
            # Only the endless one must run out of time.
            chosen_pool = WorkerPool(workers, seconds=1, trace=10) if name == "endless" else pool
            result = await chosen_pool.run(build_render_job(files))
            assert message in result.fault, name  # `fault` is the error message of the render
            assert await pool.run(normal) == before, name
        assert pool.running == 1  # one worker is enough for one job at a time
        assert sum(worker.resident_bytes() for worker in workers) < 1.2 * memory


@pytest.mark.real_time
async def test_all_libraries_and_kustomize_work_inside_the_sandbox():
    age, pgp = age_key(), pgp_key()
    files = kustomization("resources: [a.yaml]", a=encrypted("a", "age", age), b=encrypted("b", "pgp", pgp))
    files |= {
        ".component-ignore": "c",
        "a.yaml": config_map_template('cat (readFile "a") (readFile "b") (len (bcrypt "a"))'),
    }
    files |= {"d": '{{ genCAWithKey "ca" 1 (genPrivateKey "ecdsa") }}'}
    async with aclosing(WorkerPool([WorkerProcess()], seconds=120)) as pool:
        result = await pool.run(build_render_job(files)._replace(keys={"a.agekey": age.private, "b.asc": pgp.private}))
    # A bcrypt hash has 60 characters.
    assert (result.fault, [item["data"] for item in result.objects]) == ("", [{"text": "age pgp 60"}])


@pytest.mark.sweep
@pytest.mark.real_time
async def test_a_health_check_expression_runs_inside_the_sandbox_and_a_costly_one_is_stopped():
    async def evaluate(pool, expression):
        rules = [{"apiVersion": "v1", "kind": "Thing", "current": expression}]
        spec = {"sourceRef": {}, "healthCheckExprs": rules}
        component = read_component({"metadata": {"namespace": "a", "uid": "b"}, "spec": spec})
        live = {"apiVersion": "v1", "kind": "Thing", "metadata": {"name": "c"}, "all": list(range(1000))}
        checker = HealthChecker(pool, SystemClock())
        try:
            check = await checker.build_check(component, {Key.of(live): live})
        except FaultError as error:
            return error.fault.text
        return check(live, None).ready

    endless = "all.all(a, all.all(b, all.all(c, all.all(d, d >= 0))))"
    async with aclosing(WorkerPool([WorkerProcess()], seconds=120)) as pool:
        assert await evaluate(pool, "all.size() == 1000") is True
        assert await evaluate(WorkerPool(pool.workers, seconds=0.5, trace=0.5), endless) == TOO_COSTLY


def test_a_values_schema_loads_no_referenced_file_or_url(tmp_path):
    (tmp_path / "schema.json").write_text("false")
    schema = {
        "$schema": URL,
        "oneOf": [{"$ref": "a.json"}, {"$ref": "b.json"}],
        "allOf": [{"$ref": (tmp_path / "schema.json").as_uri()}, {"$ref": URL}],
    }
    assert render_objects(chart() | {"values.schema.json": json.dumps(schema)}) == []


@pytest.mark.parametrize(
    "schema",
    [
        {"$schema": "https://json-schema.org/draft/2020-12/schema", "unevaluatedProperties": False},
        {"properties": {"if": {}, "global": {}}, "additionalProperties": False},
    ],
    ids=["unevaluatedProperties", "property with the name of a keyword"],
)
def test_a_values_schema_does_not_become_stricter_without_its_references(schema):
    files = {"values.schema.json": json.dumps(schema | {"allOf": [{"$ref": URL}]}), "values.yaml": "if: 1"}
    assert render_objects(chart() | files) == []


def test_the_gateway_answers_only_with_its_secret():
    """The gateway is the loopback server through which templates call Python. The path must begin with its secret."""
    with socket.create_connection(("127.0.0.1", engine()._gateway.port)) as connection:
        connection.sendall(f"GET /{'0' * 64}/api/v1 HTTP/1.1\r\n\r\n".encode())
        assert connection.recv(100) == b""


ESCAPE_ATTEMPTS = """
import socket
from pathlib import Path
from hooks.component.render.helm import gateway

def intrude(self):
    for name, attempt in {
        "scratch": lambda: Path("own").write_text(""),
        "gateway": lambda: socket.create_connection(("127.0.0.1", self.port)),
        "read": Path("../secret").read_text,
        "write": lambda: Path("../other").write_text(""),
        "change code": lambda: open(gateway.__file__, "a"),
        "environment": Path("/proc/self/environ").read_text,
        "connect": lambda: socket.create_connection(("127.0.0.1", int(sys.argv[2]))),
        "listen": lambda: socket.create_server(("127.0.0.1", 0)),
    }.items():
        try:
            attempt()
            print(name)
        except PermissionError:
            pass
    sys.exit()

gateway.Gateway.start = intrude
main()
"""


@pytest.mark.skipif(landlock_version() < LANDLOCK_WITH_PORTS, reason="needs Landlock for ports: use Linux 6.7 or later")
def test_with_landlock_a_worker_reaches_only_its_folder_and_the_gateway(tmp_path):
    (tmp_path / "secret").write_text("secret")
    (tmp_path / "scratch").mkdir()
    with socket.create_server(("127.0.0.1", 0)) as other:  # COMMAND, below, starts a render worker
        command = [*(word.replace("main()", ESCAPE_ATTEMPTS) for word in COMMAND), str(other.getsockname()[1])]
        done = subprocess.run(command, cwd=tmp_path / "scratch", capture_output=True, text=True, check=False)
    assert (done.stdout.splitlines(), done.stderr) == (["scratch", "gateway"], "")


def test_a_missing_landlock_is_reported():
    assert "no Landlock for files and ports" in sandbox_warning(0)  # the argument is Landlock's ABI version
    assert "no Landlock for ports" in sandbox_warning(3)
    assert sandbox_warning(4) is None
