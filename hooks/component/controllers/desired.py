"""Finds out which objects a Component asks for: fetches its source, renders it, and validates the objects."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from datetime import datetime
from functools import partial
from typing import NamedTuple

from hooks.component.clusters.target import Target
from hooks.component.controllers.doubts import incomplete, of_unknown_seed, overwritten
from hooks.component.controllers.lookups import Lookups, ReadSeed
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.seed import Seed
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.limits import size_fault
from hooks.component.engine.read.sap_status import continued_digest, continued_source, inherit
from hooks.component.engine.read.validation import check_against, read_defaults, read_dependents
from hooks.component.engine.report.outcome import RETRY, Attempt
from hooks.component.engine.report.status import attempted
from hooks.component.model.faults import Fault, invalid, missing
from hooks.component.model.spec import ComponentSpec, PostBuild
from hooks.component.model.status import Key
from hooks.component.render.fault import BadInput
from hooks.component.render.files import entry_folder, selected
from hooks.component.render.job import Job
from hooks.component.render.packages import is_packaged
from hooks.component.render.process import Rendered
from hooks.component.sources.secrets import Secrets, read_secrets
from hooks.component.sources.source import Source
from hooks.component.turns import Busy
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.times import parse_time

Desired = dict[Key, Dependent]
MANY = 500
"""More objects are validated in a thread, so that other passes go on."""


class Inputs(NamedTuple):
    """What a Component refers to."""

    source: Source
    secrets: Secrets
    digest: str
    """Of the Component and of all that."""


async def fetch(component: Component, target: Target, ports: Ports, deadline: Deadline) -> Inputs | Fault | KubeFailure:
    """Reads the source and the Secrets, with the operator's own rights."""
    assert component.spec is not None, "the caller has checked the spec"
    kept = component.kept_source(ports.clock.now())
    source = await ports.sources.resolve(
        component.namespace, component.spec, deadline, kept, component.status.sourceRef
    )
    if not isinstance(source, Source):
        return source
    secrets = await learn_secrets(component, ports, deadline)
    if not isinstance(secrets, Secrets):
        return secrets
    if component.spec.sourceRef.httpRepository:
        source = source._replace(status=continued_source(component.status, source.status))
    references = {"source": source.status.digest or "", **secrets.digests, **target.digests}
    digest = continued_digest(component.raw, component.status, references)
    if source.stale and source.stale.outdated and digest != component.status.processingDigest:
        return missing(source.stale.text)  # the change may be meant for the files that are still to come
    return Inputs(source, secrets, digest)


async def learn_secrets(component: Component, ports: Ports, deadline: Deadline) -> Secrets | Fault | KubeFailure:
    """Reads the Secrets that the spec names, and shows them to the filter of messages."""
    if component.spec is None:
        return invalid(component.fault)
    secrets = await read_secrets(component.namespace, component.spec, ports.objects, deadline)
    if isinstance(secrets, Secrets):
        documents = (content for _, content in secrets.values)
        component.hider.learn_texts((*documents, *secrets.variables.values(), *secrets.keys.values()))
    return secrets


async def doubt(
    component: Component,
    rendered: Rendered,
    desired: Desired,
    seed: Seed,
    inputs: Inputs,
    target: Target,
    ports: Ports,
    deadline: Deadline,
) -> Fault | KubeFailure | None:
    """Refuses valid manifests that may be incomplete, or that have other passwords than the live objects."""
    if fault := incomplete(component, rendered, desired):
        return fault
    unproven = (
        uses_seed(rendered) and seed.expected is None and ports.knows_key() and of_unknown_seed(component, desired)
    )
    if not unproven:
        return None
    # The fields that differ with another seed are the generated ones.
    probe = await render(component, inputs, target, ports, deadline, _other_seed)
    other = await validate(component, probe.objects, inputs, target, deadline) if isinstance(probe, Rendered) else probe
    if isinstance(other, KubeFailure):
        return other
    return await overwritten(component, unproven, other if isinstance(other, dict) else {}, target.objects, deadline)


def uses_seed(rendered: Rendered) -> bool:
    return ("seed",) in rendered.questions


async def _other_seed() -> bytes:
    return b"another seed"


async def render(
    component: Component, inputs: Inputs, target: Target, ports: Ports, deadline: Deadline, seed: ReadSeed
) -> Rendered | Fault | KubeFailure:
    """Returns the objects of the source, as its templates make them."""
    source, secrets, digest = inputs
    now = ports.clock.now()
    # Templates see the status with the version that they are rendered for, also in the first pass.
    status = component.raw["status"] | attempted(component.raw["status"], Attempt(digest, source.status), now)
    raw = {**component.raw, "status": status}
    lookups = Lookups(raw, source.files, target, ports, deadline, seed, component.hider)
    try:
        job = build_job(raw, source.files, secrets, now)
        async with asyncio.timeout(deadline.remaining(ports.clock.monotonic())):
            result = await ports.renderer.render(component.uid, job, lookups.ask)
    except BadInput as fault:
        return invalid(str(fault))
    except Busy:
        return KubeFailure("slow templates of other Components in this Namespace occupy its render workers", RETRY / 2)
    except TimeoutError:
        return KubeFailure("the render workers are busy with other Components")
    if isinstance(result, KubeFailure):
        return result
    component.hider.learn(result.objects)
    component.hider.learn_texts(result.secrets)
    return invalid(f"cannot render the manifests: {result.fault}") if result.fault else result


async def validate(
    component: Component, objects: list[Raw], inputs: Inputs, target: Target, deadline: Deadline
) -> Desired | Fault | KubeFailure:
    """Returns the rendered objects as dependents, by key."""
    assert component.spec is not None, "the caller has checked the spec"
    defaults = read_defaults(component.spec, component.namespace, inputs.digest, component.annotations)
    if isinstance(defaults, Fault):
        return defaults
    fault = invalid()
    for fresh in (False, True):  # a kind that is unknown may have been installed a moment ago
        resources = await target.objects.resources(deadline, fresh)
        if isinstance(resources, KubeFailure):
            return resources
        read = partial(read_dependents, objects, defaults, resources)
        dependents = await asyncio.to_thread(read) if len(objects) > MANY else read()
        if not isinstance(dependents, Fault):
            faulty = check_against(component.status.inventory, dependents, component.namespace)
            faulty = faulty or size_fault(component.raw, component.status.inventory, dependents)
            return faulty or inherit(dependents, component.status.inventory, inputs.digest)
        fault = dependents
    return fault


def build_job(component: Raw, files: Mapping[str, str | bytes], secrets: Secrets, now: datetime) -> Job:
    """Returns the job for a Component with a valid spec. Raises BadInput if `spec.path` is wrong."""
    meta, status, spec = component["metadata"], component["status"], ComponentSpec.model_validate(component["spec"])
    folder, post_build = entry_folder(files, spec.path or ""), spec.postBuild or PostBuild()
    created = parse_time(meta.get("creationTimestamp")) or now
    changes = post_build.model_dump(mode="json", include={"patches", "images"}, exclude_none=True)
    return Job(
        folder=folder,
        files=selected(files, folder),
        name=spec.name or meta["name"],
        namespace=spec.namespace or meta["namespace"],
        revision=status.get("revision") or 1,
        digest=status["processingDigest"],
        created=created.timestamp(),
        revised=(parse_time(status.get("revisedAt")) or created).timestamp(),
        now=now.timestamp(),
        values_from=secrets.values,
        values=spec.values,
        keys=secrets.keys if spec.decryption else None,
        variables=secrets.variables | (post_build.substitute or {}),
        changes={name: entries for name, entries in changes.items() if entries},
        answers={},
        skip_templates=bool(spec.skipTemplates),
        packaged=is_packaged(spec.sourceRef, files, folder),
        service=status.get("releaseService") or "",
        home=meta["namespace"],
        release=status.get("revision") or 1,
    )
