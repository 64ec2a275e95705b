"""Prints the objects of a repository for `check -o yaml`.

The repository is read a second time for this, with fixed random values and without the values of Secrets. So the
findings and the exit code are the same in every output format.
"""

import json
import sys
from collections.abc import Iterator, Sequence
from datetime import UTC, datetime
from typing import NamedTuple

from hooks.cli.checkout.discovery import is_component
from hooks.cli.checkout.findings import CheckedObject, Severity
from hooks.cli.checkout.roots import as_manifests
from hooks.cli.commands.check.encrypted import mask_ciphertext
from hooks.cli.commands.check.output import CheckReport, as_text
from hooks.cli.commands.check.rendering import RepositoryReader, inputs_of
from hooks.cli.commands.check.secret_values import mask_output
from hooks.cli.output.formatting import print_stderr
from hooks.cli.output.yaml_output import as_yaml
from hooks.common.kube_types.api_resources import ApiResources
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.text import one_line
from hooks.component.model.kinds import CRD
from hooks.component.model.redaction import Redactor
from hooks.component.model.resources import COMPONENT
from hooks.component.planning.cluster_facts import ClusterFacts

_WARNING = "Do not apply these objects: Secrets have placeholders, and generated passwords and keys are not secret."
_INCOMPLETE = "the output is incomplete"
_FIXED_TIME = datetime(2000, 1, 1, tzinfo=UTC)


class Listing(NamedTuple):
    """The objects of one cluster."""

    documents: list[str]
    """Each object as YAML, after a comment with its origin."""
    gaps: list[str]
    """What could not be read or rendered."""
    inputs: list[Raw]
    """The objects that the renders of the check could read. A finding may quote a value of a Secret among them."""


def as_repeatable(facts: ClusterFacts) -> ClusterFacts:
    """Returns the facts with which each run renders the same objects, and among them the hooks of all events."""
    return facts._replace(seed=bytes(32), now=_FIXED_TIME, with_later_hooks=True)


def list_objects(
    objects: Sequence[CheckedObject],
    given: Sequence[CheckedObject],
    masked: RepositoryReader,
    checked: RepositoryReader,
    cluster: str,
) -> Listing:
    """Sorts the objects by their origin and then by name, so that a changed order of templates makes no diff.

    The objects come from `masked`, and the findings from `checked`. `cluster` is empty if there is only one.
    """
    from hooks.component.planning.offline_cluster import OfflineCluster  # noqa: PLC0415 - it imports the Component operator

    crds = as_manifests(obj.raw for obj in (*given, *masked.objects) if obj.key[:2] == CRD)
    resources, _ = OfflineCluster(crds, (), "").resources_for(())
    suffix = f" (in {cluster})" if cluster else ""
    documents = []
    for obj in sorted(objects, key=lambda obj: (obj.origin.component is not None, _describe_origin(obj), obj.key)):
        text = as_yaml([_as_printed(obj, resources)]).removeprefix("---\n")
        documents.append(_as_comment(f"Source: {_describe_origin(obj)}{suffix}") + text)
    referenced = {key for obj in checked.objects if is_component(obj.raw) for key in inputs_of(obj)}
    inputs = [*given, *(obj for obj in checked.objects if obj.key in referenced)]
    return Listing(documents, [gap + suffix for gap in _find_gaps(masked, checked)], [obj.raw for obj in inputs])


def _find_gaps(masked: RepositoryReader, checked: RepositoryReader) -> Iterator[str]:
    """Yields what hides objects. It gives a reason only where the findings have none."""
    for path in sorted(masked.unread):
        yield f"{path or '.'} is not read completely"
    components = {obj.key for obj in masked.objects if is_component(obj.raw)}
    failed = {obj.key for obj in checked.objects if is_component(obj.raw)} - checked.rendered
    for key in sorted(components):
        if key in masked.rendered and key in failed:
            yield f"{key} is rendered without the real values of its Secrets, which may add objects"
        elif key not in masked.rendered and key not in checked.rendered:
            yield f"{key} is not rendered"
        elif key not in masked.rendered:
            cause = "cannot be rendered with all its hooks and with placeholders for the values of Secrets"
            yield f"{key} {cause}{_describe_failure(key, masked)}"


def _describe_failure(component: Key, reader: RepositoryReader) -> str:
    errors = (item for item in reader.findings if item.severity is Severity.ERROR)
    own = (item for item in errors if isinstance(item.subject, CheckedObject) and item.subject.key == component)
    return next((f": {item.text}" for item in own), "")


def print_listings(listings: Sequence[Listing], report: CheckReport) -> None:
    """Prints the objects to stdout, and the findings to stderr. Both say what is missing."""
    gaps = [f"{_INCOMPLETE}: {gap}" for listing in listings for gap in listing.gaps]
    header = "".join(map(_as_comment, (_WARNING, *(f"Warning: {gap}" for gap in gaps))))
    documents = [document for listing in listings for document in listing.documents]
    # The header is part of the first document, because some scanners refuse a document without an object.
    sys.stdout.buffer.write(("---\n" + header + "---\n".join(documents)).encode())
    sys.stdout.flush()
    print(*as_text(report, _new_redactor(listings, report).redact_message), sep="\n", file=sys.stderr)
    print_stderr("check", *gaps)


def _new_redactor(listings: Sequence[Listing], report: CheckReport) -> Redactor:
    redactor = Redactor()
    redactor.allow(item.cluster for item in report.findings)
    for listing in listings:
        for raw in listing.inputs:
            redactor.learn(raw)
    return redactor


def _describe_origin(obj: CheckedObject) -> str:
    return str(obj.origin.component.key) if obj.origin.component else obj.origin.path or "."


def _as_printed(obj: CheckedObject, resources: ApiResources) -> Raw:
    text = json.dumps(obj.raw)  # a copy without shared parts, which YAML would write as aliases
    raw = json.loads(mask_ciphertext(text) if "sops" in obj.raw else text)
    resource = resources.find(obj.key.group, obj.key.kind)
    if resource and not resource.namespaced:
        raw["metadata"].pop("namespace", None)
    if obj.key.group == COMPONENT.group:
        raw.pop("status", None)  # the default of the CRD
    return mask_output(raw)


def _as_comment(text: str) -> str:
    return f"# {one_line(text)}\n"
