"""`why`: prints the root causes for objects that wait or have failed, and says what to do."""

import json
from argparse import Namespace
from copy import copy
from functools import partial

from hooks.aruba.model.phases import GROUP
from hooks.cli.connection.cluster_flags import with_cluster_flags
from hooks.cli.diagnosis import built_in, output
from hooks.cli.diagnosis.diagnosis import Diagnosis
from hooks.cli.diagnosis.search import diagnose_objects
from hooks.cli.objects.arguments import run_with_objects
from hooks.cli.objects.cached_reader import CachedReader
from hooks.cli.objects.keys import AnyKey
from hooks.cli.objects.lookup import find_named_objects
from hooks.cli.objects.object_client import ObjectClient
from hooks.cli.objects.views import ObjectView
from hooks.cli.output.formatting import report_failure
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.results import if_readable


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
        from hooks.cli.diagnosis.requests import print_requests  # noqa: PLC0415 - it loads the whole Aruba operator

        await print_requests(objects, await _root_causes(reader, diagnoses) or selected, args)
    return 0


async def _root_causes(reader: CachedReader, diagnoses: dict[AnyKey, Diagnosis]) -> list[ObjectView]:
    """Returns the cloud objects that are not ready and wait for no other object."""
    keys = (key for key, item in diagnoses.items() if isinstance(key, Key) and not (item.ready or item.causes))
    in_cloud = (key for key in keys if key.group == GROUP and reader.objects.catalog.get(key.kind))
    return [view for key in in_cloud if (view := await if_readable(reader.get_view(key)))]
