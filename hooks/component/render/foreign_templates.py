"""Recognizes the files whose `{{ }}` are probably meant for another program, such as Alertmanager or Grafana.

Many of them are valid Go templates that print no missing value: a block vanishes, or `{{namespace}}` is replaced.
"""

import re

from hooks.common.parsing.errors import ParseFault
from hooks.common.parsing.splitting import split_documents
from hooks.common.parsing.text import normalize_text
from hooks.component.render.files import KUSTOMIZATION_FILES
from hooks.component.render.helm import seeded_random
from hooks.component.render.manifest_files import MANIFEST_SUFFIXES
from hooks.component.render.parser import parse

_STRING = re.compile(r'"(?:[^"\\\n]|\\.)*+"|`[^`]*`')
_ACTION = re.compile(rf"\{{\{{((?:/\*.*?\*/|{_STRING.pattern}|.)*?)(?:\}}\}}|\Z)", re.DOTALL)
_KNOWN_PHRASE = re.compile(
    r"""legendFormat\\?["']?: *\\?["']?[^"\n]{0,200}?\{\{ *name(?:space)? *\}\}|\{\{-? *range +\.Alerts\b"""
)
"""Grafana's legends with the names of our functions, and Alertmanager's loop."""
_OTHER_PROGRAM = re.compile(r"\b(?:external-secrets\.io|helm\.toolkit\.fluxcd\.io|argoproj\.io)/v\d")
"""The controllers of these API groups render the templates in their objects."""
_OWN_FUNCTIONS = (
    *("name", "namespace", r"component\w*", "now", r"\w*[kK]ubernetesVersion", r"\w*[aA]piResources"),
    *(r"\w*[lL]ookup\w*", "readFile", "listFiles", "existsFile", "include", "tpl", "default", "required", r"fail\w*"),
    *seeded_random.FUNCTIONS,
)
_OWN_ACTION = re.compile(
    rf"(?<![\w.$])(?:{'|'.join(_OWN_FUNCTIONS)})\b"
    r"|\A-?\s*(?:if|with)\s+(?:not\s+)?\.[a-z]"  # most other programs have fields that begin in upper case
    r'|\A-?\s*""\s*-?\Z'  # only a string, which is how braces are escaped
)
_FIELD = re.compile(r"\.(?!\d)")
_FUNCTION = re.compile(r"(?<![\w$])(?!(?:define|template|block|end)\b)[a-z]\w+")
_NO_VALUE = "<no value>"
"""The engine removes this text, even if the file itself has it."""


def find_foreign_actions(path: str, text: str, *, expects_templates: bool) -> list[int]:
    """Returns the offsets at which a file that is rendered as a template has the templates of another program.

    `expects_templates` says that the folder has values or a configuration. Otherwise the file itself must show that it
    was written for the operator.
    """
    without_strings = _ACTION.sub(_blank_strings, text)
    actions = list(_ACTION.finditer(without_strings))
    phrases = [found.end() for found in _KNOWN_PHRASE.finditer(without_strings)]
    offsets = {without_strings.rindex("{{", 0, end) for end in phrases}
    offsets.update(found.start() for found in re.finditer(_NO_VALUE, without_strings))
    if not (expects_templates or _is_own_template(path, text, [action[1] for action in actions])):
        offsets.update(action.start() for action in actions)
    return sorted(offsets)


def _is_own_template(path: str, text: str, actions: list[str]) -> bool:
    """A template that only computes is ours too, because that of another program reads the data of that program."""
    only_computes = any(map(_FUNCTION.search, actions)) and not any(map(_FIELD.search, actions))
    if not _OTHER_PROGRAM.search(text) and (only_computes or any(map(_OWN_ACTION.search, actions))):
        return True
    documents = (document for _, document in split_documents(normalize_text(text)))
    is_yaml = path.endswith((*MANIFEST_SUFFIXES, *KUSTOMIZATION_FILES))
    return is_yaml and any(isinstance(parse(document), ParseFault) for document in documents)


def _blank_strings(action: re.Match[str]) -> str:
    """Overwrites the text of the strings in an action, so that escaped templates are not taken for real ones."""
    return _STRING.sub(lambda string: '""'.ljust(len(string[0])), action[0])
