"""Finds the values that lose a part of their text, in a Secret's values file and in a decrypted file.

Such a value may use variables, so `${NAME}` and its escape `$${NAME}` are intended. An escaped password hash is
accepted too. Any other dollar sign needs no escape, so any other `$$` is a part of the value.
"""

import json
import re
from collections.abc import Callable, Iterator, Mapping, Sequence

from hooks.common.kube_types.objects import Raw
from hooks.common.parsing.errors import ParseFault
from hooks.common.parsing.text import normalize_text
from hooks.component.render.documents import read_values
from hooks.component.render.fault import BadInput
from hooks.component.render.files import as_bytes
from hooks.component.render.generated.fields import decoded_fields
from hooks.component.render.helm.engine import NO_VALUE
from hooks.component.render.job import RenderJob, is_large_number
from hooks.component.render.parser import parse
from hooks.component.render.password_text import ESCAPED_HASH, read_fields
from hooks.component.render.secret_values.arrival import has_arrived
from hooks.component.render.substitution import has_opted_out
from hooks.component.render.text_markers import find_changed_objects
from hooks.component.render.text_warnings import Change, TextWarning, manifest_name

RenderWithFile = Callable[[str, bytes], list[Raw]]
"""Renders with this content in place of the values file with this origin. Returns no objects if that fails."""

_WORD = re.compile(r"""[^\s'"\\]+""")
"""A template may quote or indent a value, which leaves these parts as they are."""
_DOLLARS = re.compile(r"\$\$(?!\{)")
_UNQUOTED_WORD = re.compile(r"""(?m)^[^#\n]*?(?::|^ *-)[ \t]+(?!["'\[{*|>]|#+\s)(\S+)(?:[ \t]+#.*)?[ \t\r]*$""")
"""The value of a key or an item of a list, unless it begins a string, a collection, an alias or a usual comment."""


def find_shortened_values(
    originals: list[Raw], results: list[Raw], job: RenderJob, decrypted: Mapping[str, Sequence[str]]
) -> Iterator[TextWarning]:
    """`results` are the substituted `originals`. `decrypted` has the decrypted values of each file."""
    for origin, values in {**decrypted, **_read_secret_values(job)}.items():
        words = {word for value in values for word in _WORD.findall(value) if _has_unescaped_dollars(word)}
        remainders = {value.replace(NO_VALUE, "") for value in values if NO_VALUE in value}
        for original, result in zip(originals, results, strict=True) if words or remainders else ():
            texts = [field.text for field in read_fields(original)]
            is_substituted = bool(job.variables) and not has_opted_out(original)
            if is_substituted and any(word in text for text in texts for word in words):
                yield TextWarning(Change.DOUBLE_DOLLAR, origin, manifest=manifest_name(result))
            if not remainders.isdisjoint(map(str, decoded_fields(original).values())):
                yield TextWarning(Change.MISREAD_VALUE, origin, manifest=manifest_name(result))


def _has_unescaped_dollars(word: str) -> bool:
    return bool(_DOLLARS.search(word)) and not ESCAPED_HASH.search(word)


def _read_secret_values(job: RenderJob) -> dict[str, list[str]]:
    """Parses only the files that can lose text."""
    return {
        origin: list(map(str, decoded_fields(read_values({origin: content})).values()))
        for origin, content in _secret_files(job)
        if NO_VALUE in normalize_text(content) or "$$" in normalize_text(content)
    }


def _secret_files(job: RenderJob) -> Iterator[tuple[str, bytes]]:
    return ((origin, content) for origin, content in job.values_from if origin.startswith("Secret "))


def find_unquoted_values(objects: list[Raw], job: RenderJob, render: RenderWithFile) -> Iterator[TextWarning]:
    """Yields the objects that get another text because a word has no quotes, as `!x9Zq` and `0123` do.

    Programs often write these files from a template. A number that is used as a number needs no quotes.
    """
    for origin, content in _secret_files(job):
        text = normalize_text(content)
        for found in _UNQUOTED_WORD.finditer(text):
            if _is_read_as_written(word := found[1]):
                continue
            quoted = text[: found.start(1)] + json.dumps(word, ensure_ascii=False) + text[found.end(1) :]
            others = render(origin, as_bytes(quoted)) if _has_value(quoted, word) else []
            by_name = {manifest_name(obj): obj for obj in others}
            line = text.count("\n", 0, found.start(1)) + 1
            for obj in find_changed_objects(objects, others):
                if _lacks_word(obj, by_name.get(manifest_name(obj), obj), word):
                    yield TextWarning(Change.UNQUOTED_VALUE, origin, line, manifest=manifest_name(obj))


def _is_read_as_written(word: str) -> bool:
    """A word that begins with a letter is a text, or else it is meant as true, false or null."""
    if word[0].isalpha() or word == "~":
        return True
    parsed = parse(f"value: {word}")
    if isinstance(parsed, ParseFault):
        return False
    return has_arrived(parsed["value"], word) and not is_large_number(parsed["value"])


def _has_value(text: str, word: str) -> bool:
    """Says whether the word is a whole value, and neither a part of a longer text nor the anchor of a map."""
    try:
        return word in decoded_fields(read_values({"": text})).values()
    except BadInput:
        return False


def _lacks_word(obj: Raw, with_quotes: Raw, word: str) -> bool:
    fields = decoded_fields(obj)
    differing = (fields.get(path) for path, value in decoded_fields(with_quotes).items() if fields.get(path) != value)
    return any(not isinstance(value, int | float) and word not in str(value) for value in differing)
