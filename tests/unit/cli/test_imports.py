"""A command loads only what its input needs, because the imports are most of the time of a short command."""

from __future__ import annotations

import subprocess
import sys

import pytest
import yaml

from tests.support.component.user import component
from tests.support.offline import write_files
from tests.support.stacks import stack_of

SCRIPT = """
import atexit, sys
sys.modules.update(dict.fromkeys(["helm_python", "pyrage", "pysequoia", "cryptography", "bcrypt"]))  # the extra
atexit.register(lambda: print("imported:", *(name for name, module in sys.modules.items() if module)))
{}
"""
RUN = "from hooks.__main__ import main; sys.exit(main())"
SERVERS = {"hooks.server", "hooks.fakes.kubernetes.api", "uvicorn", "starlette"}
LOG_AND_METRICS = {"hooks.common.telemetry", "structlog", "prometheus_client"}
TERMINAL_LIBRARIES = {"prompt_toolkit", "typer", "rich"}
UNNEEDED = {"hooks.component.controllers", "jsonpath", *SERVERS, *LOG_AND_METRICS, *TERMINAL_LIBRARIES}


def run(code, *arguments, folder=None):
    """Returns the exit code, the output and the imported modules of a process without the extra `component`."""
    command = [sys.executable, "-c", SCRIPT.format(code), *arguments]
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    output, _, modules = done.stdout.rpartition("imported:")
    return done.returncode, output + done.stderr, set(modules.split())


@pytest.mark.sweep
@pytest.mark.core
def test_check_of_cloud_objects_needs_neither_the_component_operator_nor_its_extra(tmp_path):
    files = {"stack.yaml": yaml.safe_dump_all(stack_of("full")), ".gitignore": "old.yaml", "old.yaml": "{"}
    write_files(tmp_path, files)
    code, output, modules = run(RUN, "check", str(tmp_path))
    assert (code, output) == (0, "Objects: 11, Components: 0, errors: 0, not checked: 0\n")
    assert "hooks.aruba.engine.reconcile" in modules
    assert modules & UNNEEDED == set()


@pytest.mark.sweep
@pytest.mark.parametrize("files", [{"app.yaml": yaml.safe_dump(component("app"))}, {"kustomization.yaml": "{}"}])
def test_check_names_the_extra_if_it_must_render(tmp_path, files):
    write_files(tmp_path, files)
    code, output, _ = run(RUN, "check", str(tmp_path))
    assert code == 2
    assert "the component operator needs helm_python" in output


@pytest.mark.sweep
@pytest.mark.core
def test_the_daily_commands_import_no_operator_until_their_input_needs_it():
    commands = ("plan", "why", "tree", "confirm", "deploy", "remove", "history", "import_")
    code, output, modules = run("\n".join(f"import hooks.cli.commands.{name}" for name in commands))
    assert code == 0, output
    assert modules & UNNEEDED == set()


@pytest.mark.sweep
@pytest.mark.core
def test_deploy_packs_a_chart_without_helm_and_without_the_modules_that_follow_the_result(tmp_path):
    chart = {"Chart.yaml": "{apiVersion: v2, name: web, version: 1.0.0}", "templates/empty.yaml": ""}
    write_files(tmp_path, chart)
    skip_check = "import hooks.cli.installation.operators as module; module.check_installed = lambda _: ''\n"
    code, output, modules = run(skip_check + RUN, "deploy", "web", str(tmp_path), "-o", "yaml")
    assert (code, "kind: Blueprint" in output) == (0, True), output
    assert modules & {"hooks.aruba.engine", "hooks.component.engine.decide", "hooks.component.stored"} == set()


@pytest.mark.sweep
@pytest.mark.core
def test_a_short_command_keeps_its_modules_from_the_garbage_collector_and_searches_for_no_plugins(tmp_path):
    write_files(tmp_path, {"stack.yaml": yaml.safe_dump_all(stack_of("full"))})
    script = """
import gc
from pydantic.plugin import _loader
from hooks.__main__ import main
main()
print(gc.isenabled(), gc.get_freeze_count() > 0, _loader._plugins)
"""
    assert run(script, "check", str(tmp_path))[1].endswith("True True None\n")
