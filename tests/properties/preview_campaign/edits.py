"""Makes random changes to a repository."""

from __future__ import annotations

from collections import Counter
from itertools import count

from hooks.common.clock import Random
from tests.properties.preview_campaign.repository import (
    CLOUD_DATA_KINDS,
    CLOUD_KINDS,
    DATA_KINDS,
    PVC,
    ROOT,
    Entry,
    Option,
    Policy,
    Repository,
    with_contents,
    with_dependents,
    without,
)

MAX_DEPTH = 3
"""Levels of children below the root."""
COMPONENT_POLICIES = (Policy.AUTOMATIC, Policy.CONFIRM_DATA, Policy.CONFIRM_DELETION)


class Editor:
    """Each public method is one kind of change. It returns a summary, which is empty if the change is not possible."""

    def __init__(self, rng: Random, consents: Random, *, has_cloud: bool, has_components: bool) -> None:
        self.repository: Repository = {}
        self.has_consents = False
        """Some manifest has allowed a deletion in advance."""
        self._rng = rng
        self._consents = consents
        self._has_cloud = has_cloud
        self._has_components = has_components
        self._numbers = count(1)
        self._versions: Counter[str] = Counter()
        self._may_adopt = True

    def named(self, *kinds: str, owner: str = "") -> list[str]:
        entries = self.repository.items()
        return [name for name, entry in entries if entry.kind in kinds and owner in ("", entry.owner)]

    def add(self, owner: str = "") -> str:
        owner = owner or self._rng.choice([ROOT, *self.named("Component")])
        if not self._has_components or (self._has_cloud and self._rng.random() < 0.6):
            return f"add {self._add_to_cloud(owner)}"
        return f"add {self._add_to_cluster(owner)}"

    def add_child(self) -> str:
        if not self._has_components:
            return ""
        parents = [name for name in (ROOT, *self.named("Component")) if self._depth(name) < MAX_DEPTH]
        parent = self._rng.choice([*parents, parents[-1]])
        child = self._put("Component", parent)
        for _ in range(self._rng.randint(1, 2)):
            self.add(child)
        return f"add {child}"

    def add_broken_workload(self) -> str:
        if not self._has_components:
            return ""
        owner = self._rng.choice([ROOT, *self.named("Component")])
        return f"add the broken {self._put('Deployment', owner, option=Option.BROKEN)}"

    def add_stuck_address(self) -> str:
        if not (self._has_components and self.named("Project")):
            return ""
        owner = self.repository[self._choose(*CLOUD_KINDS)].owner
        return f"add the stuck {self._put('ElasticIP', owner, option=Option.BROKEN)}"

    def edit(self) -> str:
        if not (name := self._choose("ConfigMap", "Deployment", "StatefulSet", "BlockStorage")):
            return ""
        self._versions[name] = self.repository[name].version + 1
        self._change(name, version=self._versions[name])
        return f"edit {name}"

    def change_policy(self) -> str:
        if not (name := self._choose(*DATA_KINDS, "StatefulSet", "Project", "Component")):
            return ""
        entry = self.repository[name]
        self._change(name, policy=Policy.NONE if entry.policy else self._draw_policy(entry.kind))
        return f"change the policy of {name}"

    def drop(self) -> str:
        """Drops an object with all that refers to it."""
        others = ("ConfigMap", "Deployment", "SecurityRule", "CloudServer", "BackupSchedule", "Project")
        name = self._choose(*DATA_KINDS, "StatefulSet", *(others if self._rng.random() < 0.5 else ()))
        dropped = with_dependents(self.repository, {name})
        if not name or not (self._has_components or self.repository.keys() - dropped):
            return ""
        self.repository = without(self.repository, dropped)
        return f"drop {name}"

    def drop_data_in_use(self) -> str:
        """Drops data, but not the objects that refer to it. Other data may be dropped with it."""
        needed = {need for entry in self.repository.values() for need in entry.needs}
        in_use = [name for name in self.named(*DATA_KINDS) if name in needed]
        if not in_use:
            return ""
        name = self._rng.choice(in_use)
        unused = [other for other in self.named(*DATA_KINDS, owner=self.repository[name].owner) if other not in needed]
        dropped = [name, *unused[: self._rng.randint(0, 1)]]
        self.repository = without(self.repository, set(dropped))
        return f"drop only {' and '.join(dropped)}"

    def release_dropped_data(self) -> str:
        """Detaches dropped volumes, and drops the other objects that refer to something that was dropped."""
        names = [name for name, entry in self.repository.items() if set(entry.needs) - self.repository.keys()]
        for name in names:
            entry = self.repository[name]
            required = {"CloudServer": 4, "Deployment": 0}.get(entry.kind, len(entry.needs))
            self._change(name, needs=entry.needs[:required])
        broken = {name for name in names if set(self.repository[name].needs) - self.repository.keys()}
        remaining = without(self.repository, with_dependents(self.repository, broken))
        self.repository = remaining or self.repository
        return f"release what {' and '.join(names)} used" if names else ""

    def drop_child(self) -> str:
        if not (name := self._choose("Component")):
            return ""
        follow = with_dependents if self._rng.random() < 0.8 else with_contents
        self.repository = without(self.repository, follow(self.repository, {name}))
        return f"drop {name}"

    def rename(self) -> str:
        return self._rename(self._choose("ConfigMap", "Deployment", "StatefulSet", PVC, "BlockStorage"))

    def rename_child(self) -> str:
        return self._rename(self._choose("Component"))

    def move(self) -> str:
        """Moves an object or a child to another Component, with all that refers to it."""
        name = self._choose(*DATA_KINDS, "ConfigMap", "Deployment", "StatefulSet", "Component")
        if not (name and self.named("Component")):
            return ""
        below = with_contents(self.repository, {name})
        owners = [other for other in (ROOT, *self.named("Component")) if other != self.repository[name].owner]
        if not (owners := [other for other in owners if other not in below]):
            return ""
        return self._move(name, self._rng.choice(owners))

    def split(self) -> str:
        """Moves an object to a new Component, which may be anywhere in the tree."""
        name = self._choose(*DATA_KINDS, "ConfigMap", "Deployment", "StatefulSet")
        parents = [other for other in (ROOT, *self.named("Component")) if self._depth(other) < MAX_DEPTH]
        if not (name and self._has_components):
            return ""
        return self._move(name, self._put("Component", self._rng.choice(parents)))

    def merge(self) -> str:
        """Drops a child, and moves all that is below it, or only its own manifests, to another Component."""
        if not (child := self._choose("Component")):
            return ""
        below = with_contents(self.repository, {child})
        owner = self._rng.choice([other for other in (ROOT, *self.named("Component")) if other not in below])
        merged = {child, *(name for name in self.named("Component") if name in below and self._rng.random() < 0.5)}
        for name in sorted(below):
            if self.repository[name].owner in merged:
                self._change(name, owner=owner)
        self.repository = without(self.repository, merged)
        return f"merge {' and '.join(sorted(merged))} into {owner}"

    def _move(self, name: str, owner: str) -> str:
        is_child = self.repository[name].kind == "Component"
        for moved in [name] if is_child else sorted(with_dependents(self.repository, {name})):
            self._change(moved, owner=owner)
        return f"move {name} to {owner}"

    def add_to_cloud(self) -> str:
        return f"add {self._add_to_cloud(ROOT)}"

    def revert(self, commit: Repository) -> None:
        """Without Components, it keeps the size of each volume, because kubectl would fail to reduce it."""
        self.repository = dict(commit)
        for name in () if self._has_components else self.named("BlockStorage"):
            self._change(name, version=max(self._versions[name], commit[name].version))

    def change_nothing(self) -> str:
        return "nothing"

    def _rename(self, old: str) -> str:
        if not old:
            return ""
        entry = self.repository.pop(old)
        new = self._new_name(entry.kind)
        keeps_resource = entry.kind in CLOUD_KINDS and self._rng.random() < 0.7
        self.repository[new] = entry._replace(moved_from=old if keeps_resource else "")
        for name, other in self.repository.items():
            needs = tuple(new if need == old else need for need in other.needs)
            self._change(name, needs=needs, owner=new if other.owner == old else other.owner)
        return f"rename {old} to {new}"

    def _add_to_cluster(self, owner: str) -> str:
        kind = self._rng.choice(("ConfigMap", "Deployment", PVC, PVC, "StatefulSet", "StatefulSet"))
        if kind == "Deployment":
            return self._put(kind, owner, self._find_or_put(PVC, owner, only_own=True))
        if kind == "StatefulSet":
            return self._put(kind, owner, option=self._rng.choice((Option.NONE, *[Option.DELETES_CLAIMS] * 2)))
        return self._put(kind, owner)

    def _add_to_cloud(self, owner: str) -> str:
        project = self._find_or_put_project(self._rng.choice((ROOT, owner)))
        weights = {"BlockStorage": 5, "Backup": 3, "BackupSchedule": 2, "CloudServer": 2, "DBaaS": 2, "SecurityRule": 1}
        [kind] = self._rng.choices(list(weights), list(weights.values()))
        if kind == "BlockStorage":
            return self._put(kind, owner, project)
        if kind == "Backup" and (databases := self.named("DBaaSDatabase", owner=owner)):
            return self._put("DBaaSBackup", owner, databases[0])
        if kind in ("Backup", "BackupSchedule"):
            return self._put(kind, owner, self._find_or_put("BlockStorage", owner, project, only_own=True))
        home = self.repository[project].owner
        vpc = self._find_or_put("VPC", home, project)
        group = self._find_or_put("SecurityGroup", home, vpc)
        if kind == "SecurityRule":
            return self._put(kind, owner, group)
        network = vpc, self._find_or_put("Subnet", home, vpc), group
        if kind == "DBaaS":
            return self._put("DBaaSDatabase", owner, self._put(kind, owner, *network))
        boot = self._put("BlockStorage", owner, project, option=Option.BOOTABLE)
        return self._put(kind, owner, *network, boot, self._put("BlockStorage", owner, project))

    def _find_or_put_project(self, owner: str) -> str:
        is_adopted = self._may_adopt and self._rng.random() < 0.25
        self._may_adopt = False
        if is_adopted:
            return self._put("Project", owner, option=Option.ADOPTED)
        return self._find_or_put("Project", owner)

    def _find_or_put(self, kind: str, owner: str, *needs: str, only_own: bool = False) -> str:
        found = self.named(kind, owner=owner if only_own else "")
        return found[-1] if found else self._put(kind, owner, *needs)

    def _put(self, kind: str, owner: str, *needs: str, option: Option = Option.NONE) -> str:
        name = self._new_name(kind)
        may_have_policy = kind in (*DATA_KINDS, "Project", "Component")
        has_policy = may_have_policy and self._rng.random() < 0.2
        policy = self._draw_policy(kind) if has_policy else Policy.NONE
        self.repository[name] = Entry(kind, owner, needs, policy, option)
        return name

    def _draw_policy(self, kind: str) -> Policy:
        policy = self._draw_other_policy(kind)
        consents = [Policy.DELETE] if self._has_components else []
        if kind in CLOUD_DATA_KINDS:
            consents.append(Policy.ALLOW_DELETE)
        if consents and self._consents.random() < 0.25:
            policy = self._consents.choice(consents)
        self.has_consents |= policy in (*consents, Policy.AUTOMATIC)
        return policy

    def _draw_other_policy(self, kind: str) -> Policy:
        if kind == "Component":
            return self._rng.choice(COMPONENT_POLICIES)
        policies = [Policy.ORPHAN] if self._has_components else []
        if kind in (*CLOUD_DATA_KINDS, "Project"):
            policies += [Policy.CLOUD_ORPHAN, Policy.PROTECTED]
        return self._rng.choice(policies)

    def _new_name(self, kind: str) -> str:
        prefix = {PVC: "pvc", "Component": "child"}.get(kind, kind.lower())
        return f"{prefix}{next(self._numbers)}"

    def _choose(self, *kinds: str) -> str:
        return self._rng.choice(self.named(*kinds) or [""])

    def _change(self, name: str, **fields: object) -> None:
        self.repository[name] = self.repository[name]._replace(**fields)

    def _depth(self, component: str) -> int:
        return 0 if component == ROOT else 1 + self._depth(self.repository[component].owner)
