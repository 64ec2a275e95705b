"""The entry point: the list of commands, their help, and what they import at the start."""

from __future__ import annotations

import re
import subprocess
import sys
import tomllib
from argparse import ArgumentParser
from importlib import import_module

import pytest

from hooks.__main__ import main
from hooks.cli.commands.probe.optional_trials import TRIALS  # the choices of `probe --trial`
from hooks.cli.installation import operators
from hooks.cli.usage import COMMANDS, HIDDEN_COMMANDS, module_name, usage_of
from hooks.cli.usage.options import OPERATORS
from hooks.cli.usage.probe import TRIAL_NAMES
from hooks.common.kube_types.results import KubeFailure, RequestFailed


@pytest.mark.parametrize("name", COMMANDS)
def test_every_command_has_a_module_with_arguments_and_a_run_function(name):
    module = import_module(f"hooks.cli.commands.{module_name(name)}")
    usage_of(name).add_arguments(ArgumentParser())
    assert callable(module.run)


def test_a_failed_request_that_no_command_handles_ends_with_one_line(monkeypatch, capsys):
    def run(_args):
        raise RequestFailed(KubeFailure("the Kubernetes API answered 503"))

    monkeypatch.setattr("hooks.cli.commands.completion.run", run)
    assert main(["completion", "bash"]) == 1
    assert capsys.readouterr() == ("", "completion: the Kubernetes API answered 503\n")


@pytest.mark.sweep
@pytest.mark.core
def test_help_and_completion_of_all_commands_import_only_light_modules():
    script = """
import argparse, contextlib, io, sys
before = set(sys.modules)
from hooks.__main__ import COMMANDS, main
for name in COMMANDS:
    for words in ([name, "--help"], ["__complete", name, "--"]):
        with contextlib.suppress(SystemExit), contextlib.redirect_stdout(io.StringIO()):
            main(words)
print(*set(sys.modules) - before)
"""
    imported = subprocess.check_output([sys.executable, "-c", script], text=True).split()
    others = [name for name in imported if not name.startswith(("hooks.cli.usage", "hooks.cli.commands.completion"))]
    assert {name for name in others if name.partition(".")[0] not in sys.stdlib_module_names} <= {
        *("hooks", "hooks.__main__", "hooks.cli", "hooks.cli.commands", "hooks.common", "hooks.common.times"),
        *("hooks.component", "hooks.component.model", "hooks.component.model.names"),
    }
    assert len(others) < 80, others  # a budget, because each module slows down help and completion


@pytest.mark.sweep
@pytest.mark.parametrize("command", ["deploy", "remove"])
def test_a_command_does_not_import_the_operator(command):
    """Its controllers and its logging would add half a second to each run."""
    script = f"import sys, hooks.cli.commands.{command}; print(*sys.modules)"
    imported = subprocess.check_output([sys.executable, "-c", script], text=True).split()
    assert {"hooks.component.controllers", "hooks.common.telemetry"}.isdisjoint(imported)


def test_the_help_offers_the_operators_and_trials_that_exist():
    assert (tuple(operators.OPERATORS), tuple(TRIALS)) == (OPERATORS, TRIAL_NAMES)


@pytest.mark.parametrize("words", [[], ["nonsense"], ["serve", "--port", "99999"], ["serve", "--no-such"]])
def test_invalid_arguments_end_with_2(words, capsys):
    with pytest.raises(SystemExit) as raised:
        main(words)
    assert raised.value.code == 2
    assert "usage: aruba-hooks" in capsys.readouterr().err


@pytest.mark.parametrize("words", [["--help"], ["serve", "--help"]])
def test_help_ends_with_0(words, capsys):
    with pytest.raises(SystemExit) as raised:
        main(words)
    assert raised.value.code == 0
    assert capsys.readouterr().out.startswith("usage: aruba-hooks")


def test_help_lists_each_command_once_with_those_for_daily_use_first(capsys):
    with pytest.raises(SystemExit):
        main(["--help"])
    listed = re.findall(r"^    ([a-z][a-z-]*) ", capsys.readouterr().out, re.MULTILINE)
    assert sorted([*listed, *HIDDEN_COMMANDS]) == sorted(COMMANDS)
    assert listed.index("tree") < listed.index("local") < listed.index("install")


@pytest.mark.parametrize(
    "line", ["-n team tree", "-nteam tree", "--namespace=team tree", "--context why -A -n team tree", "tree -n team"]
)
def test_options_may_stand_before_the_command(line, monkeypatch):
    seen = []
    monkeypatch.setattr("hooks.cli.commands.tree.run", lambda args: seen.append(args.namespace) or 0)
    assert main(line.split()) == 0
    assert seen == ["team"]


@pytest.mark.parametrize(
    ("line", "code"), [("plan -f shop.yaml", 1), ("import --project shop", 2), (f"download --project {'a' * 24}", 2)]
)
@pytest.mark.parametrize("client_id", ["", "me"])
def test_a_command_suggests_local_mode_only_without_an_api_key(capsys, monkeypatch, tmp_path, line, code, client_id):
    (tmp_path / "shop.yaml").write_text("{apiVersion: arubacloud.com/v1alpha1, kind: Project, metadata: {name: shop}}")
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "absent"))
    monkeypatch.setenv("ARUBA_CLIENT_ID", client_id)
    monkeypatch.delenv("ARUBA_CLIENT_SECRET", raising=False)
    assert main(line.split()) == code
    errors = capsys.readouterr().err
    assert "client-secret: missing" in errors
    assert ("`aruba-hooks local`" in errors) == (not client_id)


def test_serve_reports_each_invalid_setting_and_does_not_start(capsys, monkeypatch):
    monkeypatch.delenv("ARUBA_CLIENT_ID", raising=False)
    monkeypatch.setenv("ARUBA_CLIENT_SECRET", "s")
    monkeypatch.setenv("ARUBA_PHASE_TIMEOUT", "banana")
    monkeypatch.setenv("ARUBA_API_GATEWAY", "no-scheme")
    assert main(["serve"]) == 2
    lines = capsys.readouterr().err.splitlines()
    assert [line.split(":")[0] for line in lines] == ["api-gateway", "phase-timeout", "client-id"]


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("name", COMMANDS)
def test_examples_use_only_options_that_exist(name, capsys):
    with pytest.raises(SystemExit):
        main([name, "--help"])
    options, _, examples = capsys.readouterr().out.partition("examples:")
    assert f"aruba-hooks {name}" in examples
    for words in re.findall(rf"(?:hooks|aruba) {name} ([^|#\n]*)", examples):
        assert set(re.findall(r"--[\w-]+", words)) <= set(re.findall(r"--[\w-]+", options))


def test_kubectl_component_lists_only_its_commands_and_defaults_to_the_component_operator(capsys, monkeypatch):
    monkeypatch.setattr("sys.argv", ["/bin/kubectl-component"])
    for words in (["--help"], ["probe", "--help"]):
        with pytest.raises(SystemExit):
            main(words)
    output = capsys.readouterr()
    listed = [name for name in ("why", "render", "undelete", "probe") if f"    {name} " in output.out]
    assert listed == ["why", "render", "undelete"]
    assert "usage: kubectl component probe" in output.out
    assert "aruba-hooks" not in output.out
    monkeypatch.setattr("hooks.cli.commands.controllers.run", lambda args: args.operator == "component")
    assert main(["controllers", "--base-url", "https://hooks.example"]) == 1  # the replaced `run` returns True


def test_the_plugin_prints_the_version_of_the_package(capsys, monkeypatch, pytestconfig):
    monkeypatch.setattr("sys.argv", ["/bin/kubectl-aruba", "--version"])
    with pytest.raises(SystemExit):
        main()
    version = tomllib.loads(pytestconfig.inipath.read_text())["project"]["version"]
    assert capsys.readouterr().out == f"kubectl aruba {version}\n"


@pytest.mark.sweep
def test_why_starts_without_building_the_field_descriptions_or_validators_of_pydantic():
    script = """
import sys
from hooks.__main__ import main
sys.argv = ["aruba-hooks", "why", "shop", "--kubeconfig", "absent"]
assert main() == 2
from hooks.aruba.kinds import discover
spec = discover()["VPC"].spec
print(spec.__pydantic_complete__, spec.model_fields["projectReference"].description)
"""
    assert subprocess.check_output([sys.executable, "-c", script], text=True) == "False None\n"  # neither was built


@pytest.mark.parametrize(
    "line", ["--remove -n shop", "--remove --force", "--hand-back vpc a", "--remove vpc", "--remove "]
)
def test_finalizers_does_not_take_an_incomplete_selection_for_all_components(line, monkeypatch):
    monkeypatch.setattr("hooks.cli.commands.finalizers.with_cluster", pytest.fail)  # the command must not connect
    monkeypatch.setattr("hooks.cli.commands.cloud_finalizers.with_cluster", pytest.fail)
    assert main(["finalizers", *line.split(" ")]) == 2


@pytest.mark.parametrize(
    ("line", "ours"),
    [
        ("install web ./chart", "deploy"),
        ("install --create-namespace web ./chart -n shop", "deploy"),
        ("upgrade --install web ./chart", "deploy"),
        ("uninstall web", "remove"),
        ("-n shop delete web", "remove"),
        ("list -A", "tree"),
        ("status web", "why"),
        ("get values web", "notes"),
        ("template web ./chart", "render"),
        ("lint ./chart", "check"),
        ("diff upgrade web ./chart", "plan"),
        ("repo add shop https://charts.example", "deploy"),
    ],
)
def test_a_command_of_helm_is_a_usage_error_that_names_our_command(line, ours, capsys):
    with pytest.raises(SystemExit, match="2"):
        main(line.split())
    assert f"`{ours}`" in capsys.readouterr().err
    assert ours in COMMANDS


@pytest.mark.parametrize("line", ["install --no-such-flag", "doctor web"])
def test_other_unknown_arguments_get_no_pointer(line, capsys):
    with pytest.raises(SystemExit, match="2"):
        main(line.split())
    assert capsys.readouterr().err.endswith(f"unrecognized arguments: {line.split()[1]}\n")
