"""Recognizes the files whose `{{ }}` are probably meant for another program, such as Alertmanager or Grafana.

Many of them are valid Go templates that print no missing value: a block vanishes, or `{{namespace}}` is replaced.
"""

import re

from hooks.common.kube_types.objects import Raw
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
_NO_VALUE = "<no value>"
"""The engine removes this text, even if the file itself has it."""


def is_foreign_template(path: str, text: str, *, expects_templates: bool) -> bool:
    """Says whether to warn about a file that was rendered as a template.

    `expects_templates` says that the folder has values or a configuration. Otherwise the file itself must show that it
    was written for the operator.
    """
    without_strings = _ACTION.sub(_empty_strings, text)
    if _KNOWN_PHRASE.search(without_strings) or _NO_VALUE in without_strings:
        return True
    if expects_templates:
        return False
    if not _OTHER_PROGRAM.search(text) and any(map(_OWN_ACTION.search, _ACTION.findall(without_strings))):
        return False
    is_yaml = path.endswith((*MANIFEST_SUFFIXES, *KUSTOMIZATION_FILES))
    return not is_yaml or _parse_all(text) is not None


def differs_only_in_comments(template: str, rendered: str) -> bool:
    documents = _parse_all(template)
    return documents is not None and documents == _parse_all(rendered)


def _empty_strings(action: re.Match[str]) -> str:
    """Removes the text of the strings in an action, so that escaped templates are not taken for real ones."""
    return _STRING.sub('""', action[0])


def _parse_all(text: str) -> list[Raw] | None:
    """Returns the documents, or None if the text is not valid YAML."""
    documents = []
    for _, document in split_documents(normalize_text(text)):
        parsed = parse(document)
        if isinstance(parsed, ParseFault):
            return None
        documents.append(parsed)
    return documents
