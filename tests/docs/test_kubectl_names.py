"""kubectl commands that change objects name the API group.

Other API groups have `projects`, `vpcs` and `subnets` too. On OpenShift, `kubectl delete projects --all` deletes the
cluster's own projects, which are its Namespaces.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from hooks.aruba.kinds import discover

ROOT = Path(__file__).parents[2]
NAMES = [kind.names for kind in discover()]
AMBIGUOUS = {name.lower() for item in NAMES for name in (item.kind, item.plural, item.short)}
"""Names that another API group could have. `projects.arubacloud.com` and the short name `aruprj` are unambiguous."""
WRITE_VERBS = frozenset(
    "annotate apply autoscale create delete edit label patch replace rollout scale set taint".split()
)
READ_VERBS = frozenset("describe events explain get wait".split())
FLAGS_WITH_VALUE = frozenset(
    "-n --namespace -f --filename -k --kustomize -l --selector -o --output -p --patch --type --context --kubeconfig"
    " --timeout --grace-period --field-selector --subresource".split()
)
INSTALLATION_PAGES = (
    "docs/operate/install.md",
    "docs/cloud/from-go-operator.md",
)
"""Pages for clusters that may hold other groups with the same names. Here, reading commands name the group too."""
CHECKED_FILES = ("*.md", "docs/**/*.md", "crds/*", "helm/**/*", "hooks/**/*.py", "metacontroller/**/*")
COMMAND = re.compile(r"kubectl\b((?:\\\n|[^`;|&\n])*)")
PYTHON_CALL = re.compile(r"kubectl\(([^()]*)")
"""A command in Python: `kubectl("delete", "project", ...)`."""


def ambiguous_commands(text: str, verbs: frozenset[str]) -> Iterator[str]:
    """Returns the commands with one of these verbs that name a kind without its group."""
    for command in (*COMMAND.findall(text), *(re.sub(r"[\"',]+", " ", call) for call in PYTHON_CALL.findall(text))):
        words = iter(command.replace("\\\n", " ").split())
        arguments = [word for word in words if not (word in FLAGS_WITH_VALUE and next(words, "")) and word[0] != "-"]
        verb = next((at for at, word in enumerate(arguments) if word in verbs), None)
        named = arguments[verb + 1 : verb + 2] if verb is not None else []
        if any(item.partition("/")[0].lower() in AMBIGUOUS for word in named for item in word.split(",")):
            yield f"kubectl {' '.join(command.split())}"


def files() -> list[Path]:
    found = {path for place in CHECKED_FILES for path in ROOT.glob(place) if path.is_file()}
    return sorted(path for path in found if path.suffix in (".md", ".py", ".txt", ".yaml", ".json", ".tpl"))


@pytest.mark.sweep
@pytest.mark.core
def test_commands_that_change_objects_name_the_group() -> None:
    wrong = {str(path.relative_to(ROOT)): list(ambiguous_commands(path.read_text(), WRITE_VERBS)) for path in files()}
    assert {path: commands for path, commands in wrong.items() if commands} == {}


@pytest.mark.parametrize("page", INSTALLATION_PAGES)
def test_pages_about_installing_always_name_the_group(page: str) -> None:
    assert list(ambiguous_commands((ROOT / page).read_text(), WRITE_VERBS | READ_VERBS)) == []


@pytest.mark.parametrize(
    "text",
    [
        "$ kubectl delete projects --all --all-namespaces",
        "use `kubectl -n shop annotate cs/web1 arubacloud.com/suspend=true` first",
        "kubectl delete --wait=false -n shop \\\n  VPC,subnets --all",
        'await kubectl("delete", "project", "shop")',
        "kubectl get pods; kubectl patch elasticip front --type merge -p '{}'",
    ],
)
def test_an_ambiguous_command_is_found(text: str) -> None:
    assert len(list(ambiguous_commands(text, WRITE_VERBS))) == 1


@pytest.mark.parametrize(
    "text",
    [
        "kubectl delete projects.arubacloud.com --all",
        "kubectl delete aruprj shop",
        "kubectl apply -f vpc.yaml",
        "kubectl annotate namespace vpc arubacloud.com/mode=observe",
        "kubectl get projects",
        "kubectl -n project delete secret key",
    ],
)
def test_unambiguous_commands_are_not_reported(text: str) -> None:
    assert list(ambiguous_commands(text, WRITE_VERBS)) == []
