"""Compares what a `targetPath` gives the objects with the value of its Secret.

A template can encode or hash a value. So the objects that depend on a value are found by a render with another value,
which is needed only if `--set`, YAML or the substitution would read the value as syntax.
"""

import re
from collections.abc import Callable, Iterator
from typing import Any

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.parsing.assignments import parse_single_value
from hooks.common.parsing.errors import ParseFault
from hooks.component.render.envsubst import expand, expand_as_flux, may_change
from hooks.component.render.fault import BadInput
from hooks.component.render.generated.fields import FieldPath, decoded_fields, words_of
from hooks.component.render.helm.engine import NO_VALUE
from hooks.component.render.job import RenderJob
from hooks.component.render.parser import parse
from hooks.component.render.secret_values.arrival import has_arrived, print_scalar
from hooks.component.render.text_markers import find_changed_objects
from hooks.component.render.text_warnings import Change, TextWarning, manifest_name

RenderWithValue = Callable[[str, str], list[Raw]]
"""Renders with this string in place of the value with this origin. Returns no objects if that fails."""

_ESCAPE = re.compile(r"\\([\\,{}])")
"""The escapes of the characters that have a meaning for `--set`."""
_PLACEHOLDER = "secretvaluex"


def find_altered_values(objects: list[Raw], job: RenderJob, render: RenderWithValue) -> Iterator[TextWarning]:
    texts = {origin: content.decode() for origin, _, content in job.single_values if origin.startswith("Secret ")}
    for origin, text in texts.items():
        value = parse_single_value(text)
        written = _print_as_written(value)
        if not (has_arrived(written, text) or has_arrived(written, _ESCAPE.sub(r"\1", text))):
            altered = find_changed_objects(objects, render(origin, text))
            if not altered:  # YAML or the substitution may change the whole text in the same way
                value = text
        elif isinstance(value, list):
            printed = f"[{' '.join(map(print_scalar, value))}]"
            altered = _find_printed_lists(objects, printed, render(origin, printed), render(origin, text))
        else:
            altered = []
        yield from (TextWarning(Change.ALTERED_VALUE, origin, manifest=manifest_name(obj)) for obj in altered)
        if isinstance(value, str) and _may_be_misread(value, job):
            misread = _find_misread(objects, value, render(origin, _PLACEHOLDER), job)
            yield from (TextWarning(Change.MISREAD_VALUE, origin, manifest=manifest_name(obj)) for obj in misread)


def _print_as_written(value: Any) -> Any:
    return f"{{{','.join(map(print_scalar, value))}}}" if isinstance(value, list) else value


def _find_printed_lists(objects: list[Raw], printed: str, with_printed: list[Raw], with_text: list[Raw]) -> list[Raw]:
    """Returns the objects in which a template uses the list as a text, which Go prints as `[a b]`.

    Such a field is the same for the list and for that text, and differs for the text of the Secret.
    """
    if not with_printed:  # a template needs a list
        return [obj for obj in objects if any(printed in str(found) for found in decoded_fields(obj).values())]
    printed_fields = _fields_by_name(with_printed)
    text_fields = _fields_by_name(with_text)

    def prints_list(obj: Raw) -> bool:
        same = printed_fields.get(manifest_name(obj), {})
        other = text_fields.get(manifest_name(obj), {})
        return any(same.get(path) == found != other.get(path, found) for path, found in decoded_fields(obj).items())

    return list(filter(prints_list, objects))


def _may_be_misread(value: str, job: RenderJob) -> bool:
    is_substituted = bool(job.variables) and may_change(value)
    return is_substituted or not all(has_arrived(reading, value) for reading in _read_as_output(value))


def _find_misread(objects: list[Raw], value: str, with_placeholder: list[Raw], job: RenderJob) -> Iterator[Raw]:
    """Yields the objects in which the template has written the value, and YAML or the substitution has changed it.

    Any other difference is the work of a function, such as `toJson` or `urlquery`, if no word of the value is lost.
    """
    marked = _fields_by_name(with_placeholder)
    for obj in objects:
        fields = decoded_fields(obj)
        for path, text in marked.get(manifest_name(obj), {}).items():
            if not (isinstance(text, str) and _PLACEHOLDER in text and path in fields):
                continue
            expected = text.replace(_PLACEHOLDER, value)
            readings = _read_as_output(expected)
            readings += (text.replace(_PLACEHOLDER, expanded) for expanded in _substitute(value, job))
            has_all_words = all(word in str(list(fields.values())).lower() for word in words_of(value))
            if (fields[path] in readings or not has_all_words) and not has_arrived(fields[path], expected):
                yield obj


def _read_as_output(text: str) -> list[Any]:
    """Returns what becomes of a text that a template writes: with escapes, bare, or in either kind of quotes."""
    output = text.replace(NO_VALUE, "")
    documents = (parse(f"value: {quote}{output}{quote}\n") for quote in ("", "'", '"'))
    return [output, *(document["value"] for document in documents if not isinstance(document, ParseFault))]


def _substitute(value: str, job: RenderJob) -> list[str]:
    try:
        return [(expand_as_flux if job.flux_syntax else expand)(value, job.variables)] if job.variables else []
    except BadInput:
        return []


def _fields_by_name(objects: list[Raw]) -> dict[Key, dict[FieldPath, Any]]:
    return {manifest_name(obj): decoded_fields(obj) for obj in objects}
