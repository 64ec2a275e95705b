"""The operators that the commands can run, and how a command imports the chosen one.

An operator is a package of `hooks`. Its modules `settings`, `operator` and `manifests` offer the same names.
"""

from importlib import import_module
from importlib.util import find_spec
from types import MappingProxyType, ModuleType
from typing import NamedTuple

from hooks.cli.shared.installation import install_command
from hooks.cli.usage.options import BOTH


class OperatorInfo(NamedTuple):
    """What commands need to know about an operator before they import it."""

    first_steps: tuple[str, ...]
    """Commands for a first try in local mode. `{folder}` is that of `hooks.cli`."""
    extra_banner: str = ""
    """A line about what local mode runs for this operator only, with names of endpoints."""
    required_modules: tuple[str, ...] = ()
    """Modules that are installed only with the extra of the same name as the operator."""


OPERATORS = MappingProxyType(
    {
        "aruba": OperatorInfo(
            (
                "kubectl apply -f {folder}/first-steps.yaml",
                "kubectl wait --for=condition=Ready cloudservers.arubacloud.com/shop-web --timeout=10m",
                "kubectl aruba tree",
                "kubectl delete projects.arubacloud.com shop-prod",
            ),
            extra_banner="Simulated cloud:  {admin}/state\n",
        ),
        "component": OperatorInfo(
            (
                "kubectl apply -f {folder}/first-component.yaml",
                "kubectl wait --for=condition=Ready component/hello --timeout=10m",
                "kubectl delete component hello",
            ),
            required_modules=("helm_python",),
        ),
    }
)
BOTH_INFO = OPERATORS["aruba"]._replace(
    first_steps=(
        "kubectl apply -f {folder}/demo/environment.yaml",
        "kubectl wait --for=condition=Ready component/shop --timeout=10m",
        "kubectl delete component shop",
    )
)


def import_operator_module(operator: str, module: str) -> ModuleType:
    """Imports a module of an operator. The other operators are not imported."""
    return import_module(f"hooks.{operator}.{module}")


def check_installed(operator: str) -> str:
    """Returns a message about what to install before the operator can run, or an empty string."""
    if operator == BOTH:
        return "; ".join(filter(None, map(check_installed, OPERATORS)))
    missing = [name for name in OPERATORS[operator].required_modules if find_spec(name) is None]
    if not missing:
        return ""
    return f"the {operator} operator needs {', '.join(missing)}. To install it, run `{install_command(operator)}`"
