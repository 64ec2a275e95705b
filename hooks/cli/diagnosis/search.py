"""Follows waiting and failure from an object to the root causes. Start with `find_root_causes`."""

from argparse import Namespace
from collections.abc import Sequence
from functools import partial

from hooks.cli.components.live_edits import LiveEditFinder
from hooks.cli.connection.cluster_flags import with_cluster_flags
from hooks.cli.diagnosis import built_in, cloud, component, output, service, workload
from hooks.cli.diagnosis.diagnosis import Candidate, Cause, Diagnosis, SearchContext
from hooks.cli.diagnosis.sync_errors import with_sync_error
from hooks.cli.objects.cached_reader import CachedReader
from hooks.cli.objects.keys import AnyKey, is_component
from hooks.cli.objects.object_client import ObjectClient
from hooks.cli.objects.views import ObjectView, parse_object
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.results import if_readable


async def diagnose_objects(
    reader: CachedReader, selected: list[ObjectView], built_in_keys: Sequence[Key] = ()
) -> dict[AnyKey, Diagnosis]:
    """Returns the diagnoses of the objects that a user has asked about, with their live edits and their causes."""
    context = SearchContext(reader)
    candidates: list[Cause] = [Candidate(obj.key, obj.raw) for obj in selected]
    candidates += [await built_in.examine(context, key) for key in built_in_keys]
    diagnoses = await find_root_causes(context, candidates)
    finder = LiveEditFinder(reader.objects.cluster)
    for obj in (obj for obj in selected if is_component(obj.key)):
        diagnosis = component.with_live_edits(diagnoses[obj.key], await finder.find(obj.raw))
        diagnoses[obj.key] = await component.with_notable_children(context, obj, diagnosis)
        if obj.is_healthy:
            problems = await service.find_problems_of_component(context, obj)
            diagnoses[obj.key] = diagnoses[obj.key].with_problems_below(problems)
            diagnoses |= {problem.key: problem for problem in problems}
    return diagnoses


async def describe_causes(objects: ObjectClient, key: Key, args: Namespace) -> list[str]:
    """Returns the lines that `why` prints for an object, for a command that has waited for it in vain."""
    reader = CachedReader(objects)
    if (raw := await if_readable(reader.get(key))) is None:
        return []
    diagnoses = await find_root_causes(SearchContext(reader), [Candidate(key, raw)])
    if diagnoses[key].is_fine:  # the command has waited for something else, such as a revision
        return []
    return list(output.as_text([key], diagnoses, partial(with_cluster_flags, args=args)))


async def find_root_causes(context: SearchContext, candidates: Sequence[Cause]) -> dict[AnyKey, Diagnosis]:
    """Examines each object once, so that shared causes cost nothing more and cycles end."""
    diagnoses: dict[AnyKey, Diagnosis] = {}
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
    diagnose = component.diagnose if is_component(obj.key) else cloud.diagnose
    view = parse_object(objects.catalog, *obj)
    return await with_sync_error(context, view, await diagnose(context, view))
