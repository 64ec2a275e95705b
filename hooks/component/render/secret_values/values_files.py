"""Finds the values of a Secret's values file that lose a part of their text.

Such a value may use variables, so `${NAME}` and its escape `$${NAME}` are intended. Any other dollar sign needs no
escape, so any other `$$` is a part of the value.
"""

import re
from collections.abc import Iterator

from hooks.common.kube_types.objects import Raw
from hooks.component.render.documents import read_values
from hooks.component.render.generated.fields import decoded_fields
from hooks.component.render.helm.engine import NO_VALUE
from hooks.component.render.job import RenderJob
from hooks.component.render.password_text import read_fields
from hooks.component.render.substitution import has_opted_out
from hooks.component.render.text_warnings import Change, TextWarning, manifest_name

_WORD = re.compile(r"""[^\s'"\\]+""")
"""A template may quote or indent a value, which leaves these parts as they are."""
_DOLLARS = re.compile(r"\$\$(?!\{)")


def find_shortened_values(originals: list[Raw], results: list[Raw], job: RenderJob) -> Iterator[TextWarning]:
    """`results` are the substituted `originals`."""
    for origin, content in job.values_from:
        may_lose_text = NO_VALUE.encode() in content or (bool(job.variables) and b"$$" in content)
        if not (origin.startswith("Secret ") and may_lose_text):
            continue
        values = list(map(str, decoded_fields(read_values({origin: content})).values()))
        words = {word for value in values for word in _WORD.findall(value) if _DOLLARS.search(word)}
        remainders = {value.replace(NO_VALUE, "") for value in values if NO_VALUE in value}
        for original, result in zip(originals, results, strict=True):
            texts = [field.text for field in read_fields(original)]
            is_substituted = bool(job.variables) and not has_opted_out(original)
            if is_substituted and any(word in text for text in texts for word in words):
                yield TextWarning(Change.DOUBLE_DOLLAR, origin, manifest=manifest_name(result))
            if not remainders.isdisjoint(map(str, decoded_fields(original).values())):
                yield TextWarning(Change.MISREAD_VALUE, origin, manifest=manifest_name(result))
