"""Replaces the variables of `spec.postBuild` as Flux's kustomize-controller does.

Flux writes each object as YAML, expands that text, and parses it again. So the quotes and line breaks that the YAML
library chooses are part of the result, and the value of a variable can add structure to an object.
"""

import json
import re
from collections.abc import Mapping
from decimal import Decimal

from hooks.common.kube_types.objects import Raw, dict_at, dig
from hooks.common.parsing.errors import ParseFault
from hooks.component.render import remedies
from hooks.component.render.envsubst import BadExpression, UndefinedVariable, expand_as_flux
from hooks.component.render.fault import BadInput
from hooks.component.render.file_finder import FileFinder
from hooks.component.render.helm.engine import as_yaml
from hooks.component.render.parser import parse
from hooks.component.render.substitution import has_opted_out

_VARIABLE_NAME = re.compile(r"[_a-zA-Z][_a-zA-Z0-9]*")


def substitute_as_flux(
    objects: list[Raw], variables: Mapping[str, str], secrets: list[str], finder: FileFinder | None = None
) -> list[Raw]:
    """Returns the objects with all expressions expanded, or unchanged if there is no variable. Raises BadInput.

    It adds the values that it has changed to `secrets`, because the redactor knows only the originals.
    """
    enabled = {index: obj for index, obj in enumerate(objects) if variables and not has_opted_out(obj)}
    if not enabled:
        return objects
    if invalid := sorted(name for name in variables if not _VARIABLE_NAME.fullmatch(name)):
        advice = "use only letters, digits and _, and do not begin with a digit"
        raise BadInput(f'spec.postBuild: "{invalid[0]}" is not a valid variable name: {advice}')
    values = {name: value.replace("\n", "") for name, value in variables.items()}
    secrets += [values[name] for name, value in variables.items() if "\n" in value.strip("\n")]
    pending = {index: obj for index, obj in enabled.items() if "$" in json.dumps(obj)}
    for (index, obj), text in zip(pending.items(), as_yaml(list(pending.values())), strict=True):
        enabled[index] = _substitute_object(obj, text, values, finder or FileFinder({}))
    return [_with_rounded_integers(enabled[index]) if index in enabled else obj for index, obj in enumerate(objects)]


def _substitute_object(obj: Raw, text: str, values: Mapping[str, str], finder: FileFinder) -> Raw:
    """Expands one object. Errors name the object as it was before, so that they contain no value of a variable."""
    subject = f"spec.postBuild: {obj.get('kind')} {dig(obj, 'metadata', 'name')}"
    try:
        result = parse(expand_as_flux(text, values))
    except UndefinedVariable as fault:
        # In a Secret, what looks like the name of a variable can be a part of a password.
        variable = "a variable" if obj.get("kind") == "Secret" else f"the variable {fault.name}"
        advice = "set it (an empty value is allowed), or give it a default"
        raise BadInput(
            f"{finder.prefix(text, fault.span, obj)}{subject} uses {variable}, which is not set: {advice}",
            remedy=remedies.ESCAPE_VARIABLE,
        ) from None
    except BadExpression as fault:
        place = finder.prefix(text, fault.span, obj)
        raise BadInput(f"{place}{subject}, written as YAML: {fault}", remedy=remedies.ESCAPE_VARIABLE) from None
    if isinstance(result, ParseFault):
        cause = f"{subject} is not valid YAML after the substitution ({result.text}), which inserts a value as is"
        raise BadInput(cause, remedy=remedies.QUOTE_VARIABLE)
    if key := _find_retyped_key(obj, result):
        cause = f'{subject} has no string for "{key}" after the substitution, which inserts a value as is'
        raise BadInput(cause, remedy=remedies.QUOTE_VARIABLE)
    if not all(isinstance(result.get(field), str) for field in ("apiVersion", "kind")):
        raise BadInput(f"{subject} has no apiVersion or no kind after the substitution: correct its variables")
    return result


def _find_retyped_key(original: Raw, result: Raw) -> str | None:
    """Returns a key of a Secret's data that has become a number or a boolean."""
    for field in ("data", "stringData") if original.get("kind") == "Secret" else ():
        for key, text in dict_at(original, field).items():
            if isinstance(text, str) and isinstance(dig(result, field, key), int | float):
                return key
    return None


def _with_rounded_integers(obj: Raw) -> Raw:
    """Rounds integers above 2^53, because Flux reads all numbers of a substituted object as floats."""
    rounded: Raw = json.loads(json.dumps(obj), parse_int=lambda digits: int(Decimal(repr(float(digits)))))
    return rounded
