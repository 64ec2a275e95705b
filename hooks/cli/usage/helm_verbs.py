"""Names our command for each of Helm's commands, which people type out of habit."""

from collections.abc import Sequence
from types import MappingProxyType

RENDER_A_CHART = "To render a chart without a Component, pipe the output of `deploy -o yaml` to `render -f -`"
_CHART_TOOLS = ("create", "dependency", "dep", "package", "pull", "push", "registry", "repo", "search", "show")
_EQUIVALENTS = (
    (("install", "upgrade"), "deploy", "To install or upgrade an application"),
    (("uninstall", "delete", "del", "un"), "remove", "To delete an application"),
    (("list", "ls"), "tree", "To list applications with their state"),
    (("status",), "why", "To see the state of an application"),
    (("get",), "tree", "To see the objects of an application"),
    (("hist",), "history", "To list the revisions of an application"),
    (("template",), "render", "To print the objects of a Component"),
    (("lint",), "check", "To find the mistakes in a repository"),
    (("diff",), "plan", "To preview a change"),
    (_CHART_TOOLS, "deploy", "Use Helm itself for that. To install a chart from a folder, a repository or a registry"),
)
_BY_VERB = MappingProxyType({verb: (ours, purpose) for verbs, ours, purpose in _EQUIVALENTS for verb in verbs})
_ADDITIONS = MappingProxyType(
    {
        "upgrade": "To upgrade the operators, use `install`",
        "template": RENDER_A_CHART,
        "lint": RENDER_A_CHART,
        "get": "The command `notes` prints the chart's notes, and kubectl shows the values in the Component's spec",
    }
)


def describe_helm_verb(verb: str, program: str) -> str:
    """Returns the error for a command that only Helm has, or an empty text for any other word."""
    return f"`{verb}` is a command of Helm. {_point_to_ours(verb, program)}" if verb in _BY_VERB else ""


def describe_unknown_arguments(command: str, unknown: Sequence[str], program: str) -> str:
    """Returns the error for arguments that a command does not take, such as those of Helm's `install`."""
    error = f"unrecognized arguments: {' '.join(unknown)}"
    if command not in _BY_VERB or all(word.startswith("-") for word in unknown):
        return error
    pointer = f"`{command}` is for the operators themselves, and takes no name. {_point_to_ours(command, program)}"
    # After an unknown option, a word may be the value of that option.
    return f"{error}. {pointer}" if unknown[0].startswith("-") else pointer


def _point_to_ours(verb: str, program: str) -> str:
    ours, purpose = _BY_VERB[verb]
    sentences = (f"{purpose}, use `{ours}`", _ADDITIONS.get(verb), f"For examples, run: {program} {ours} --help")
    return ". ".join(filter(None, sentences))
