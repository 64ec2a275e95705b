"""Each operator in `OPERATORS` has what the commands need, and only the chosen operator is imported."""

from __future__ import annotations

import re
import subprocess
import sys

import pytest
import yaml

from hooks.__main__ import main
from hooks.cli.installation.operators import OPERATORS, import_operator_module
from hooks.cli.machine.package import PACKAGE, install_command

NAMES_BY_MODULE = {  # for each module of an operator, the names that the commands use
    "settings": {"Settings"},
    "operator": {"serve"},
    "manifests": {"BANNER", "FOLDERS", "generate_files", "names"},
}
# A script that imports modules of one operator, and prints the packages of `hooks` that are loaded then.
IMPORT_SCRIPT = """
import sys
from hooks.cli.commands import controllers, demo, local, serve
from hooks.cli.installation.operators import import_operator_module
for name in sys.argv[2:]:
    import_operator_module(sys.argv[1], name)
print(*{module.split(".")[1] for module in sys.modules if module.startswith("hooks.")})
"""


@pytest.mark.parametrize("operator", OPERATORS)
def test_each_operator_offers_what_the_commands_use(operator):
    for module, names in NAMES_BY_MODULE.items():
        assert names <= set(dir(import_operator_module(operator, module)))


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("operator", OPERATORS)
def test_the_other_operators_are_not_imported(operator):
    done = subprocess.run(
        [sys.executable, "-c", IMPORT_SCRIPT, operator, *NAMES_BY_MODULE], check=True, capture_output=True, text=True
    )
    assert set(done.stdout.split()) & set(OPERATORS) == {operator}


@pytest.mark.parametrize("command", ["serve", "local --state-dir unused", "demo"])
def test_a_missing_package_is_named_in_one_line(command, monkeypatch, capsys):
    monkeypatch.setitem(sys.modules, "helm_python", None)  # makes its import fail
    words = command.split()
    assert main([*words, "--operator", "component"]) == 2
    (line,) = capsys.readouterr().err.splitlines()
    assert line == (
        f"{words[0]}: the component operator needs helm_python. To install it, run `{install_command('component')}`"
    )


def test_the_command_controllers_prints_the_metacontroller_manifests_of_the_chosen_operator(capsys):
    assert main(["controllers", "--operator", "component"]) == 0
    items = list(yaml.safe_load_all(capsys.readouterr().out))  # "wake" controllers watch related objects
    assert [item["metadata"]["name"] for item in items] == [
        f"{name}.core.cs.sap.com" for name in ("components", "blueprints", "wake", "wake-leases")
    ]
    url = items[0]["spec"]["hooks"]["sync"]["webhook"]["url"]
    assert url == "http://component-operator-hooks.component-system.svc:8080/v2/components/sync"


def test_no_command_branches_on_which_operator_is_chosen():
    """What differs between the operators belongs in `OPERATORS`, or in a module with the operator's name."""
    comparison = re.compile(r'[=!]= "(aruba|component)"|"(aruba|component)" (not )?in |is (not )?(ARUBA|COMPONENT)\b')
    files = (PACKAGE / "cli").rglob("*.py")  # hooks/cli
    assert [f"{file.name}: {found[0]}" for file in files if (found := comparison.search(file.read_text()))] == []
