"""Refuses too many objects before the slow steps of a render: kustomize, the substitution and the trial renders.

The validation of the result decides in all other cases. So only those objects count here that are certain to reach it.
"""

import json
import re
from collections.abc import Iterable, Mapping, Sequence

from hooks.common.kube_types.objects import Raw, dig
from hooks.component.model.limits import MAX_OBJECTS
from hooks.component.render.documents import find_objects
from hooks.component.render.fault import BadInput
from hooks.component.render.job import RenderContext, RenderJob

_UNCERTAIN_ANNOTATION = re.compile(r"hook|local-config|\$")
"""Helm hooks have a limit of their own, kustomize drops local configuration, and a variable can become either."""
_REMOVING_FIELDS = ("patches", "replacements", "transformers", "validators", "generators")
"""How the fields of a kustomization begin that can remove an object."""


class TooManyObjects(BadInput):
    """The Component has more than `MAX_OBJECTS`, whatever the rest of the render does."""


def has_final_objects(job: RenderJob, context: RenderContext) -> bool:
    """Whether the result has all objects of the templates. A patch can delete some, and a lookup can be repeated."""
    has_lookups = any(query[0] in ("object", "list") for query in context.queries)
    return not (has_lookups or job.changes.get("patches") or job.decoy is not None)


def check_objects(objects: Sequence[Raw]) -> None:
    """Raises `TooManyObjects`."""
    if len(objects) <= MAX_OBJECTS:
        return
    certain = (obj for obj in objects if not _is_uncertain(dig(obj, "metadata", "annotations")))
    count = len(set(map(_identity, certain)))
    if count > MAX_OBJECTS:
        raise TooManyObjects(
            f"the manifests have at least {count} objects: use several Components with at most {MAX_OBJECTS} each"
        )


def check_resources(kustomizations: Iterable[Raw], resources: Mapping[str, bytes]) -> None:
    """Raises `TooManyObjects` for the files that these kustomizations name as resources."""
    may_be_too_many = sum(content.count(b"kind") for content in resources.values()) > MAX_OBJECTS
    if may_be_too_many and not any(map(_may_remove_objects, kustomizations)):
        objects, _ = find_objects(resources)
        check_objects(objects)


def _may_remove_objects(kustomization: Raw) -> bool:
    fields = {name.casefold(): value for name, value in kustomization.items() if value}
    return any(name.startswith(_REMOVING_FIELDS) for name in fields) or _is_uncertain(fields.get("commonannotations"))


def _is_uncertain(annotations: object) -> bool:
    return bool(annotations and _UNCERTAIN_ANNOTATION.search(json.dumps(annotations)))


def _identity(obj: Raw) -> str:
    return str((obj["kind"], dig(obj, "metadata", "namespace") or "default", dig(obj, "metadata", "name")))
