"""Reads users' YAML files in the worker. It uses the parser of Kubernetes itself, and raises BadInput."""

import re
from collections.abc import Iterator, Mapping
from contextlib import contextmanager

from hooks.common.kube_types.objects import Raw
from hooks.common.parsing import documents
from hooks.common.parsing.documents import Content
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.parsing.splitting import split_documents
from hooks.common.parsing.text import normalize_text
from hooks.component.render.fault import BadInput
from hooks.component.render.parser import parse

_TEMPLATE_COMMENT = re.compile(r"\{\{-?\s*/\*.*?(?:\*/\s*-?\}\}|\Z)", re.DOTALL)


@contextmanager
def _as_bad_input() -> Iterator[None]:
    try:
        yield
    except InvalidFileError as fault:
        raise BadInput(str(fault)) from None


def find_objects(files: Mapping[str, Content]) -> tuple[list[Raw], list[str]]:
    """Returns the objects of all files in their order, and what is wrong with the files."""
    objects, faults = documents.find_objects(files, parse=parse)
    return [obj for _, obj in objects], faults


@_as_bad_input()
def read_objects(files: Mapping[str, Content]) -> list[Raw]:
    return [obj for _, obj in documents.read_objects(files, parse=parse)]


@_as_bad_input()
def read_map(name: str, content: bytes) -> Raw:
    return documents.read_map(name, content, parse)


@_as_bad_input()
def read_values(files: Mapping[str, Content]) -> Raw:
    return documents.read_values(files, parse, secret=True)


@_as_bad_input()
def check_separators(name: str, content: bytes) -> None:
    documents.check_separators(name, content, parse)


@_as_bad_input()
def check_aliases(name: str, content: bytes | str) -> None:
    documents.check_aliases(name, content, parse)


def is_blank(template: str) -> bool:
    """Says whether a file has only comments and separators."""
    return not any(split_documents(normalize_text(_TEMPLATE_COMMENT.sub("", template))))
