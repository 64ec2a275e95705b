"""Draws the history of a seed: a prune policy, the place of the root's manifest, and one of four stories.

- `unready`: One leaves a workload stuck, or a server or firewall rule refused by a quota. The next removes its
  predecessor, a login, a rule or something unrelated.
- `move`: A volume, a workload and a generated password with computed names move to a new or existing chart, in any
  wave. That chart may be slow, suspended or lack an input, the giver may get a new spec, or the webhooks are killed.
- `tenant`: A Namespace, its NetworkPolicy and a child are removed, or their parent is. The user confirms, keeps,
  restores them, or does not answer.
- `bootstrap`: The root's manifest is edited, and moves between its own folder, a child's folder and no Component.
"""

from __future__ import annotations

from collections.abc import Iterator
from enum import StrEnum
from typing import NamedTuple

from hooks.common.clock import Random, seeded_random
from tests.properties.removal_campaign import repository as objects
from tests.properties.removal_campaign.repository import (
    NOBODY,
    ROOT,
    Form,
    Obstacle,
    Repository,
    child,
    core_object,
    moved,
    name_of,
    owned_by,
    volume,
    with_spec,
    without,
    workload,
)
from tests.support.component.user import operator_annotations
from tests.support.types import Object

POLICIES = ("", "automatic", "automatic", "confirm-data", "confirm-deletion")
INPUT = core_object("Secret", "input", stringData={"values.yaml": "region: north"})
"""The Secret whose absence is `Obstacle.INPUT`."""
PROTECTED = "ConfigMap/protected"
"""An object of the user that keeps its Namespace from being deleted."""
OWN_DATA = volume("by-hand", "red")
"""A tenant's data that no Component applies."""
SLOW = "50s"
"""Longer than a Component waits for another one to read a commit."""
PASSWORD = core_object("Secret", "shop-login", stringData={"password": "{{ randAlphaNum 24 }}"})
GIVER, TAKER, APP, SYSTEM, TENANTS = (f"Component/{name}" for name in ("giver", "taker", "app", "system", "tenants"))


class Commit(NamedTuple):
    title: str
    repository: Repository
    is_hurried: bool = False
    """The next step follows before the system has come to rest."""
    kill_at_write: int = 0
    """The webhooks are killed at this write after the commit, and stay down for a while."""


class ByHand(NamedTuple):
    """The user applies an object that is not in Git."""

    manifest: Object


class Answer(StrEnum):
    YES = "--yes"
    KEEP = "--keep"
    NONE = "no answer for a long time"


Step = Commit | ByHand | Answer | Obstacle
"""An obstacle as a step means that it ends."""


class History(NamedTuple):
    story: str
    policy: str
    steps: tuple[Step, ...]


def draw_history(seed: int) -> History:
    rng = seeded_random(seed)
    story = rng.choices(list(STORIES), list(STORIES.values()))[0]
    policy = rng.choice(POLICIES)
    root = child("root", policy, owner=rng.choice((NOBODY, NOBODY, ROOT)))
    steps = tuple(story(rng, root, policy))
    is_restored = isinstance(steps[-1], Commit)
    needs_own_question = policy == "automatic" and ByHand(OWN_DATA) in steps
    if story is tenant and not is_restored and rng.random() < (0.7 if needs_own_question else 0.3):
        steps = tuple(_with_parent_of_tenant(step, policy) for step in steps)
    return History(story.__name__, policy, steps)


def unready(rng: Random, first: Repository, policy: str) -> Iterator[Step]:
    """One commit leaves an object unready, and the next one removes its predecessor or other objects."""
    first = first | child("app", policy)
    owner, unready_owner = rng.choice(((ROOT, ROOT), (APP, APP), (APP, APP), (ROOT, APP)))
    cause = rng.choice(("upgrade", "upgrade", "rename", "rename", "rename with Recreate", "server", "server", "rule"))
    has_cloud = cause in ("server", "rule") or rng.random() < 0.2
    unready_owner = owner if cause in ("server", "rule") else unready_owner
    predecessor, successor, mended = _draw_replacement(cause, unready_owner)
    removable = [
        owned_by(owner, core_object("ConfigMap", "unrelated")),
        owned_by(owner, objects.network_policy("unrelated")),
        owned_by(owner, objects.admission_rule("unrelated")),
        owned_by(owner, volume("unrelated")),
    ]
    removable = rng.sample(removable, rng.randint(1, 2))
    if has_cloud:
        first |= owned_by(owner, *objects.network(), objects.firewall_rule("https", 443))
        removable.append(owned_by(owner, objects.firewall_rule("ssh-access", 22)))
    if has_cloud and cause not in ("server", "rule"):
        first |= owned_by(owner, *objects.database())
        removable.append(owned_by(owner, *objects.login("blue")))
    first |= predecessor | {key: entry for group in removable for key, entry in group.items()}
    if cause != "upgrade":
        removable.append(predecessor)
    removed = [key for group in rng.sample(removable, rng.randint(1, min(3, len(removable)))) for key in group]
    last = without(first | successor, *removed)

    yield Commit("install", first)
    yield Commit(f"begin the {cause}", first | successor, is_hurried=rng.random() < 0.3)
    yield Commit(f"remove {', '.join(removed)}", last)
    ending = rng.choice(("mend", "mend", "revert", "stop waiting"))
    if ending == "stop waiting":
        last = with_spec(last, owner, wait=False)
        yield Commit("set spec.wait to false", last)
    if ending == "revert":
        yield Commit("revert both commits", first)
    else:
        yield Commit("mend the image", last | mended) if mended else Obstacle.QUOTA
    yield Answer.YES


def _draw_replacement(cause: str, owner: str) -> tuple[Repository, Repository, Repository]:
    """Returns the old objects, the new ones that do not become ready, and the manifests that mend them."""
    if cause == "server":
        new = owned_by(owner, objects.boot_volume("green")) | owned_by(
            owner, objects.server("green"), obstacle=Obstacle.QUOTA
        )
        return owned_by(owner, objects.boot_volume("blue"), objects.server("blue")), new, {}
    if cause == "rule":
        new = owned_by(owner, objects.firewall_rule("green", 8081), obstacle=Obstacle.QUOTA)
        return owned_by(owner, objects.firewall_rule("blue", 8080)), new, {}
    name = "blue" if cause == "upgrade" else "green"
    spec = {"strategy": {"type": "Recreate"}} if cause == "rename with Recreate" else {}
    new = owned_by(owner, workload(name, "never", **spec), obstacle=Obstacle.IMAGE)
    return owned_by(owner, workload("blue")), new, owned_by(owner, workload(name, "5s", **spec))


def move(rng: Random, first: Repository, policy: str) -> Iterator[Step]:
    """One commit moves a volume, a workload or both to another chart, which may come late."""
    taker_wave = rng.choice((1, 2, 3))
    taker = child("taker", policy, form=rng.choice((Form.CHART, Form.CHART, Form.SWITCHED)), wave=taker_wave)
    is_new = rng.random() < 0.6
    both = (volume("shop-data"), workload("shop-web", mounts="shop-data"))
    moving = owned_by(GIVER, *rng.choice((both, both, both[:1], (workload("shop-web"),))))
    dropped = owned_by(GIVER, volume("shop-cache")) if rng.random() < 0.3 else {}
    first = first | owned_by(ROOT, workload("gateway")) | child("giver", policy, form=Form.CHART, wave=2)
    first |= moving | dropped | ({} if is_new else taker)
    second = without(moved(first | taker, TAKER, *moving), *dropped)
    if rng.random() < 0.2:
        second = without(second, GIVER)
    delay = rng.choice(("no delay", "a slow wave", "a missing input", "killed webhooks"))
    if delay == "a slow wave":
        second |= owned_by(ROOT, workload("gateway", SLOW))
    if delay == "a missing input":
        second = with_spec(second, TAKER, valuesFrom=[{"name": INPUT["metadata"]["name"]}])
        second[TAKER] = second[TAKER]._replace(obstacle=Obstacle.INPUT)
    kill_at_write = rng.randint(1, 12) if delay == "killed webhooks" else 0
    is_reverted = rng.random() < 0.3
    if GIVER in second and rng.random() < 0.2:
        second = with_spec(second, GIVER, timeout="61m")
        delay += ", and a new spec of the giver"
    if rng.random() < 0.6:
        first |= owned_by(GIVER, PASSWORD)
        second |= owned_by(TAKER, PASSWORD)

    yield Commit("install", first)
    title = f"move to {'a new' if is_new else 'an existing'} {taker[TAKER].form} in wave {taker_wave}, with {delay}"
    if delay == "no delay" and rng.random() < 0.7:
        suspended = with_spec(second, TAKER, suspend=True)
        suspended[TAKER] = suspended[TAKER]._replace(obstacle=Obstacle.SUSPENSION)
        yield Commit(f"{title}, but suspend it", suspended)
        title = "resume it"
    yield Commit(title, second, kill_at_write=kill_at_write)
    if second[TAKER].obstacle:
        yield Obstacle.INPUT
    if is_reverted:
        yield Commit("revert", first)
    yield Answer.YES


def tenant(rng: Random, others: Repository, policy: str) -> Iterator[Step]:
    """One commit removes a tenant. The user then confirms, keeps, restores it, or does not answer."""
    others = others | owned_by(ROOT, core_object("ConfigMap", "unrelated"))
    red = owned_by(ROOT, core_object("Namespace", "red"), objects.network_policy("red", "red"))
    red |= with_spec(child("red", policy, home=rng.choice(("default", "red"))), "Component/red", namespace="red")
    red |= owned_by("Component/red", workload("red"))
    extras = (
        owned_by("Component/red", volume("uploads")),
        owned_by(ROOT, volume("shared", "red")),
        owned_by(ROOT, core_object("ConfigMap", "shared", "red")),
        owned_by(ROOT, objects.admission_rule("red")),
    )
    for extra, share in zip(extras, (0.7, 0.2, 0.4, 0.3), strict=True):
        red |= extra if rng.random() < share else {}

    yield Commit("install", others | red)
    if rng.random() < 0.3:
        yield ByHand(OWN_DATA)
    if rng.random() < 0.15:
        protected = core_object(*PROTECTED.split("/"), "red")
        protected["metadata"]["annotations"] = operator_annotations({"delete_policy": "orphan"})
        yield ByHand(protected)
    is_stuck = rng.random() < 0.2
    stuck = owned_by(ROOT, workload("gateway", "never"), obstacle=Obstacle.IMAGE) if is_stuck else {}
    yield Commit("remove the tenant", others | stuck, kill_at_write=rng.choice((0, 0, 0, rng.randint(1, 6))))
    if is_stuck or rng.random() < 0.3:
        others = without(others, "ConfigMap/unrelated") | owned_by(ROOT, workload("gateway"))
        yield Commit("continue with other work", others)
    yield rng.choice((Answer.YES, Answer.YES, Answer.KEEP, Answer.NONE, Commit("restore the tenant", others | red)))


def _with_parent_of_tenant(step: Step, policy: str) -> Step:
    """Gives the tenant to a Component of its own, which the root then deletes in place of the tenant."""
    if not isinstance(step, Commit) or "Namespace/red" not in step.repository:
        return step
    of_root = (key for key, entry in step.repository.items() if entry.owner == ROOT)
    of_tenant = [key for key in of_root if name_of(key) in ("red", "shared")]
    return step._replace(repository=moved(step.repository | child("tenants", policy), TENANTS, *of_tenant))


def bootstrap(rng: Random, repository: Repository, policy: str) -> Iterator[Step]:
    """The root's manifest is edited, and moves between its own folder, that of a child, and no Component's folder."""
    repository = repository | child("app", policy) | owned_by(APP, volume("data")) | child("system", policy)
    places = (NOBODY, ROOT, SYSTEM)
    repository = moved(repository, rng.choice(places[1:]), ROOT)
    yield Commit("install", repository)
    for minutes in range(61, 61 + rng.randint(2, 3)):
        place = rng.choice([place for place in places if place in (NOBODY, *repository)])
        repository = moved(repository, place, ROOT)
        title = f"keep the root's manifest with {place or 'nobody'}"
        if rng.random() < 0.5:
            repository = with_spec(repository, ROOT, timeout=f"{minutes}m")
            title += ", and edit it"
        if place != SYSTEM and SYSTEM in repository and rng.random() < 0.3:
            repository = without(repository, SYSTEM)
            title += f", and remove {SYSTEM}"
        yield Commit(title, repository)
    yield Answer.YES


STORIES = {unready: 3, move: 4, tenant: 3, bootstrap: 1}
"""Each story with its weight."""
