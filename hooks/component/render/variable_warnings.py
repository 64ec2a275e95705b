"""Finds the text that the substitution of variables damages, in either syntax."""

from collections.abc import Iterable, Iterator, Mapping

from hooks.common.kube_types.objects import Raw
from hooks.component.render.envsubst import inspect, may_change
from hooks.component.render.file_finder import FileFinder, Span
from hooks.component.render.password_text import FieldText, find_dollars_in_password, read_fields
from hooks.component.render.substitution import has_opted_out
from hooks.component.render.text_warnings import Change, TextWarning, manifest_name


def find_variable_warnings(
    originals: list[Raw], results: list[Raw], variables: Mapping[str, str], finder: FileFinder, *, flux: bool
) -> Iterator[TextWarning]:
    """Yields one warning for each object, kind of change and variable. `results` are the substituted `originals`."""
    for original, result in zip(originals, results, strict=True) if variables else ():
        if has_opted_out(original):
            continue
        _, kind, _, name = manifest_name(original)
        seen = set()
        for field in (field for field in read_fields(original) if may_change(field.text)):
            for change, span, variable in _find_changes(field, variables, flux):
                if (change, variable) not in seen:
                    seen.add((change, variable))
                    subject, line = finder.find(field.text, span, original) or (f"{kind} {name}", 0)
                    # In a Secret, what looks like the name of a variable can be a part of a password.
                    shown = "a variable" if variable and kind == "Secret" else variable
                    yield TextWarning(change, subject, line, shown, manifest_name(result))


def _find_changes(field: FieldText, variables: Mapping[str, str], flux: bool) -> Iterator[tuple[Change, Span, str]]:
    found = inspect(field.text, variables, flux=flux)
    for unset in found.unset:
        yield Change.REQUIRED_VARIABLE if unset.is_required else Change.UNSET_VARIABLE, unset.span, unset.name
    for name, span in found.alternatives:
        yield Change.ALTERNATIVE, span, name
    dollars = [offset for offset in found.escapes if field.text[offset] == "$"]
    if (offset := find_dollars_in_password(field, dollars)) is not None:
        yield Change.DOUBLE_DOLLAR, (offset, offset + 2), ""
    for offset in found.escapes:
        if field.text[offset] == "\\":
            yield Change.BACKSLASH, (offset, offset + 2), ""


def follow_patches(warnings: Iterable[TextWarning], before: list[Raw], after: list[Raw]) -> Iterator[TextWarning]:
    """Yields the warnings for the patched objects. An object that is missing may have been renamed to any new one."""
    names = set(map(manifest_name, after))
    new_names = names - set(map(manifest_name, before))
    for warning in warnings:
        successors = [warning.manifest] if warning.manifest in names else new_names
        yield from (warning._replace(manifest=name) for name in successors)
