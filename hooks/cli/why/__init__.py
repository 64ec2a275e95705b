"""`why`: follows waiting and failure from an object to the root causes, and says what to do.

Start with `find_root_causes`. The modules `cloud`, `component`, `service` and `workload` each diagnose one type of
object. `health_checks` adds the objects of other operators.
"""

import json
from argparse import Namespace
from collections.abc import Sequence
from copy import copy
from functools import partial

from hooks.aruba.model.phases import GROUP
from hooks.cli.shared.arguments import run_with_objects
from hooks.cli.shared.cached_reader import CachedReader
from hooks.cli.shared.cluster_flags import with_cluster_flags
from hooks.cli.shared.formatting import report_failure
from hooks.cli.shared.live_edits import LiveEditFinder
from hooks.cli.shared.lookup import find_named_objects
from hooks.cli.shared.object_client import ObjectClient
from hooks.cli.shared.views import ObjectKey, ObjectView, parse_object
from hooks.cli.why import built_in, cloud, component, output, service, workload
from hooks.cli.why.diagnosis import Candidate, Cause, Diagnosis, SearchContext
from hooks.cli.why.sync_errors import with_sync_error


def run(args: Namespace) -> int:
    if args.show_requests and args.output == "json":
        return report_failure("why", "--show-requests prints text: remove -o json")
    return run_with_objects("why", args, explain)


async def explain(objects: ObjectClient, namespace: str, args: Namespace) -> int:
    reader = CachedReader(objects)
    own_args = copy(args)
    with objects.cluster.progress.display():
        built_in_keys, own_args.names = await built_in.split_arguments(reader, namespace, args.names)
        selected = await find_named_objects(reader, namespace, own_args)
        selected = [obj for obj in selected if not obj.is_healthy] or selected
        diagnoses = await diagnose_objects(reader, selected, built_in_keys)
    requested = [obj.key for obj in selected] + built_in_keys
    with_flags = partial(with_cluster_flags, args=args)
    if args.output == "json":
        print(json.dumps(output.as_json(requested, diagnoses, with_flags), indent=2))
    else:
        print(*output.as_text(requested, diagnoses, with_flags), sep="\n")
    if args.show_requests:
        from hooks.cli.why.requests import print_requests  # noqa: PLC0415 - it loads the whole Aruba operator

        await print_requests(objects, await _root_causes(reader, diagnoses) or selected, args)
    return 0


async def _root_causes(reader: CachedReader, diagnoses: dict[ObjectKey, Diagnosis]) -> list[ObjectView]:
    """Returns the cloud objects that are not ready and wait for no other object."""
    keys = (key for key, item in diagnoses.items() if not (item.ready or item.causes))
    views = [await reader.get_view(key) for key in keys if key.group == GROUP and reader.objects.catalog.get(key.kind)]
    return [view for view in views if isinstance(view, ObjectView)]


async def diagnose_objects(
    reader: CachedReader, selected: list[ObjectView], built_in_keys: Sequence[ObjectKey] = ()
) -> dict[ObjectKey, Diagnosis]:
    """Returns the diagnoses of the objects that a user has asked about, with their live edits and their causes."""
    context = SearchContext(reader)
    candidates: list[Cause] = [Candidate(obj.key, obj.raw) for obj in selected]
    candidates += [await built_in.examine(context, key) for key in built_in_keys]
    diagnoses = await find_root_causes(context, candidates)
    finder = LiveEditFinder(reader.objects.cluster)
    for obj in (obj for obj in selected if obj.key.is_component):
        diagnosis = component.with_live_edits(diagnoses[obj.key], await finder.find(obj.raw))
        diagnoses[obj.key] = await component.with_edited_children(context, obj, diagnosis)
        if obj.is_healthy:
            problems = await service.find_problems_of_component(context, obj)
            diagnoses[obj.key] = diagnoses[obj.key].with_problems_below(problems)
            diagnoses |= {problem.key: problem for problem in problems}
    return diagnoses


async def describe_causes(objects: ObjectClient, key: ObjectKey, args: Namespace) -> list[str]:
    """Returns the lines that `why` prints for an object, for a command that has waited for it in vain."""
    reader = CachedReader(objects)
    if not isinstance(raw := await reader.get(key), dict):
        return []
    diagnoses = await find_root_causes(SearchContext(reader), [Candidate(key, raw)])
    if diagnoses[key].is_fine:  # the command has waited for something else, such as a revision
        return []
    return list(output.as_text([key], diagnoses, partial(with_cluster_flags, args=args)))


async def find_root_causes(context: SearchContext, candidates: Sequence[Cause]) -> dict[ObjectKey, Diagnosis]:
    """Examines each object once, so that shared causes cost nothing more and cycles end."""
    diagnoses: dict[ObjectKey, Diagnosis] = {}
    stack: list[Cause] = [*reversed(candidates)]
    while stack:
        if (obj := stack.pop()).key not in diagnoses:
            diagnoses[obj.key] = obj if isinstance(obj, Diagnosis) else await _diagnose(context, obj)
            context.reader.objects.cluster.progress.count("Objects examined")
            stack += reversed(diagnoses[obj.key].causes)
    return diagnoses


async def _diagnose(context: SearchContext, obj: Candidate) -> Diagnosis:
    objects = context.reader.objects
    if not objects.supports(obj.key):
        return await workload.diagnose(context, obj)
    diagnose = component.diagnose if obj.key.is_component else cloud.diagnose
    view = parse_object(objects.catalog, *obj)
    return await with_sync_error(context, view, await diagnose(context, view))
