"""The operators that the commands can run, and how a command imports the chosen one.

An operator is a package of `hooks`. Its modules `settings`, `operator`, `manifests` and `local` offer the same names.
"""

from __future__ import annotations

from argparse import ArgumentParser
from importlib import import_module
from importlib.util import find_spec
from types import MappingProxyType, ModuleType
from typing import NamedTuple

from hooks.cli.shared.installation import install_command


class Entry(NamedTuple):
    """What commands need to know about an operator before they import it."""

    first_steps: tuple[str, ...]
    """Commands for a first try in local mode. `{folder}` is that of this module."""
    also_runs: str = ""
    """A line about what local mode runs for this operator only, with names of endpoints."""
    needs: tuple[str, ...] = ()
    """Modules that are installed only with the extra of the same name as the operator."""


OPERATORS = MappingProxyType(
    {
        "aruba": Entry(
            (
                "kubectl apply -f {folder}/first-steps.yaml",
                "kubectl wait --for=condition=Ready cloudservers.arubacloud.com/shop-web --timeout=10m",
                "kubectl aruba tree",
                "kubectl delete projects.arubacloud.com shop-prod",
            ),
            also_runs="Simulated cloud:  {admin}/state\n",
        ),
        "component": Entry(
            (
                "kubectl apply -f {folder}/first-component.yaml",
                "kubectl wait --for=condition=Ready component/hello --timeout=10m",
                "kubectl delete component hello",
            ),
            needs=("helm_python",),
        ),
    }
)
BOTH = "both"
"""For `local` and `demo`: the two operators in one cluster."""
TOGETHER = OPERATORS["aruba"]._replace(
    first_steps=(
        "kubectl apply -f {folder}/demo/environment.yaml",
        "kubectl wait --for=condition=Ready component/shop --timeout=10m",
        "kubectl delete component shop",
    )
)


def add_operator(parser: ArgumentParser, *more: str) -> None:
    """Adds the option `--operator`. `more` are further choices."""
    parser.add_argument("--operator", choices=(*OPERATORS, *more), default="aruba", help="default: %(default)s")


def part(operator: str, module: str) -> ModuleType:
    """Imports a module of an operator. The other operators are not imported."""
    return import_module(f"hooks.{operator}.{module}")


def missing(operator: str) -> str:
    """Returns what to install before the operator can run, or an empty text."""
    if operator == BOTH:
        return "; ".join(filter(None, map(missing, OPERATORS)))
    lacking = [name for name in OPERATORS[operator].needs if find_spec(name) is None]
    if not lacking:
        return ""
    return f"the {operator} operator needs {', '.join(lacking)}. To install it, run: {install_command(operator)}"
