"""Recognizes the files whose `{{ }}` are meant for another program, such as kubectl, Loki or Alertmanager.

Many of them are valid Go templates that print no missing value: a block vanishes, or `{{namespace}}` is replaced. Their
syntax is the same as ours, but they read the data of their own program. So a file that reads values is ours only if
the Component has one of these values, or if its folder has a configuration. A decrypted value may be a random password,
so it must read one of these values itself.
"""

import re
from collections.abc import Collection, Sequence

from hooks.common.parsing.errors import ParseFault
from hooks.common.parsing.splitting import split_documents
from hooks.common.parsing.text import normalize_text
from hooks.component.render.files import KUSTOMIZATION_FILES
from hooks.component.render.helm.engine import NO_VALUE
from hooks.component.render.manifest_files import MANIFEST_SUFFIXES
from hooks.component.render.parser import parse
from hooks.component.render.template_reads import ACTION, ALL_VALUES, STRING, Action, read_actions

_KNOWN_PHRASE = re.compile(
    r"""legendFormat\\?["']?: *\\?["']?[^"\n]{0,200}?\{\{ *name(?:space)? *\}\}|\{\{-? *range +\.Alerts\b"""
)
"""Grafana's legends with the names of our functions, and Alertmanager's loop."""
_OTHER_PROGRAM = re.compile(r"\b(?:external-secrets\.io|helm\.toolkit\.fluxcd\.io|argoproj\.io)/v\d")
"""The controllers of these API groups render the templates in their objects."""
_FUNCTION = re.compile(r"(?!(?:define|template|block|end)\Z)[a-z][\w.]+")


def find_foreign_actions(
    path: str, text: str, value_names: Collection[str], decrypted: Sequence[str], *, has_config: bool
) -> list[int]:
    """Returns the offsets at which a file that is rendered as a template has the templates of another program.

    `decrypted` are the values that were encrypted in that file.
    """
    without_strings = ACTION.sub(_blank_strings, text)
    phrases = [found.end() for found in _KNOWN_PHRASE.finditer(without_strings)]
    offsets = {without_strings.rindex("{{", 0, end) for end in phrases}
    offsets.update(found.start() for found in re.finditer(NO_VALUE, without_strings))
    actions = [] if has_config else list(read_actions(text))
    has_own_values = has_config or all(_is_own_value(value, value_names) for value in decrypted if "{{" in value)
    if actions and not (has_own_values and _is_own_template(path, text, actions, value_names)):
        offsets.update(action.offset for action in actions if not action.is_in_definition)
    return sorted(offsets)


def _is_own_value(value: str, value_names: Collection[str]) -> bool:
    actions = list(read_actions(value))
    return _reads_given_value(actions, value_names) or all(map(_escapes_braces, actions))


def _reads_given_value(actions: list[Action], value_names: Collection[str]) -> bool:
    given = {*value_names, ALL_VALUES} if value_names else set()
    return any(action.reads & given for action in actions)


def _escapes_braces(action: Action) -> bool:
    return len(action.words) == 1 and bool(STRING.fullmatch(action.words[0]))


def _is_own_template(path: str, text: str, actions: list[Action], value_names: Collection[str]) -> bool:
    if _reads_given_value(actions, value_names):
        return True
    # A definition that the file itself calls reads its argument, which need not be the values.
    calls_templates = any(action.calls_template for action in actions if not action.is_in_definition)
    if any(action.reads for action in actions if not (calls_templates and action.is_in_definition)):
        return False
    return bool(value_names) or _has_sign_of_ours(path, text, actions)


def _has_sign_of_ours(path: str, text: str, actions: list[Action]) -> bool:
    """Decides about a file that reads no value. A password such as `x9{{1}}Zq` has no sign."""
    computes = any(_FUNCTION.fullmatch(word) for action in actions for word in action.words)
    if (computes or any(map(_escapes_braces, actions))) and not _OTHER_PROGRAM.search(text):
        return True
    documents = (document for _, document in split_documents(normalize_text(text)))
    is_yaml = path.endswith((*MANIFEST_SUFFIXES, *KUSTOMIZATION_FILES))
    return is_yaml and any(isinstance(parse(document), ParseFault) for document in documents)


def _blank_strings(action: re.Match[str]) -> str:
    """Overwrites the text of the strings in an action, so that escaped templates are not taken for real ones."""
    return STRING.sub(lambda string: '""'.ljust(len(string[0])), action[0])
