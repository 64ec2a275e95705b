"""Runs the planner of the waves on objects in memory, for tests of what an upgrade writes, prunes and waits for."""

from datetime import timedelta

from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.common.kube_types.keys import Key
from hooks.component.engine.decide.applying.waves import plan_waves
from hooks.component.engine.decide.steps import RelatedState, Snapshot, WriteAction
from hooks.component.engine.observe.kstatus import CURRENT, in_progress
from hooks.component.model.advisor import Advisor
from hooks.component.model.names import DIGEST, OWNER_ID
from tests.unit.component.engine.deletions import NOW, OURS, PVC, component, policies
from tests.unit.component.engine.manifests import SERVED, manifest, valid_dependents

TIMEOUT = timedelta(minutes=1)
_ADMISSION = "admissionregistration.k8s.io"
_KINDS = {
    **dict.fromkeys(("ResourceQuota", "LimitRange", "Service", PVC), ("", True)),
    "Job": ("batch", True),
    "HTTPRoute": ("gateway.networking.k8s.io", True),
    "Server": ("x.io", True),
    "Component": ("core.cs.sap.com", True),
    "NetworkPolicy": ("networking.k8s.io", True),
    **dict.fromkeys(("ValidatingWebhookConfiguration", "MutatingWebhookConfiguration"), (_ADMISSION, False)),
    **dict.fromkeys(("ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding"), (_ADMISSION, False)),
}
_SERVED = ApiResources(
    [*SERVED, *(ApiResource(group, "v1", kind, f"{kind.lower()}s", scoped) for kind, (group, scoped) in _KINDS.items())]
)


def obj(kind, name, version="1", **fields):
    """Returns a manifest. An object whose version is `bad` never becomes ready."""
    body = manifest(kind, name, _SERVED.find(_group_of(kind), kind).api_version, **fields)
    body["metadata"]["labels"] = {"version": version}
    return body


def _group_of(kind):
    return next(resource.group for resource in _SERVED if resource.kind == kind)


def web(version="1", name="web", **fields):
    return obj("Deployment", name, version, **fields)


def restarting_web(**fields):
    """Returns a workload that is restarted when the ConfigMap `settings` changes."""
    pod = {"containers": [{"envFrom": [{"configMapRef": {"name": "settings"}}]}]}
    return web(spec={"template": {"spec": pod}}, restart_policy="on-config-change", **fields)


class Rollouts:
    """The objects and the inventory of one Component. The objects whose names are in `broken` are not ready."""

    def __init__(self, *installed, **rules):
        self.live = {}
        self.inventory = ()
        self.broken = set()
        self.now = NOW
        self.writes = []
        """The writes of the last commit, such as `delete web`."""
        self.plans = []
        self._rules = rules
        assert self.commit(*installed).done

    @property
    def names(self):
        return {key.name for key in self.live}

    def record(self, name):
        return next(item for item in self.inventory if item.name == name)

    def reapply(self):
        self.inventory = tuple(item.model_copy(update={"due": True}) for item in self.inventory)

    def commit(self, *manifests, writes=True, **fields):
        """Plans and writes until a plan has no steps, and returns that plan. `fields` are those of the snapshot."""
        self.writes, self.plans = [], []
        self.now += timedelta(seconds=5)
        while True:
            plan = plan_waves(self.inventory, self.snapshot(*manifests, **fields))
            self.plans.append(plan)
            assert len(self.plans) < 30
            written = {step.item.key: self._execute(step) for step in plan.steps if writes}
            if written:
                fields["nothing_written"] = False
            self.inventory = tuple(written.get(item.key, item) for item in plan.inventory)
            if not written and not (plan.must_store and not plan.prunes):
                return plan

    def snapshot(self, *manifests, **fields):
        dependents = {dependent.key: dependent for dependent in valid_dependents(*manifests, cluster=_SERVED)}
        return Snapshot(
            dependents,
            dict(self.live),
            OURS,
            False,
            (),
            self.now,
            readiness=self._assess,
            policies=policies(**self._rules),
            related=RelatedState(config=dict(self.live)),
            advisor=Advisor(component().raw),
            timeout=TIMEOUT,
        )._replace(**fields)

    def _assess(self, live, now):
        meta = live["metadata"]
        is_broken = meta["name"] in self.broken or meta["labels"].get("version") == "bad"
        return in_progress("it is broken") if is_broken else CURRENT

    def _execute(self, step):
        key = step.item.key
        self.writes.append(f"{step.action.value} {key.name}")
        if step.action is WriteAction.DELETE:
            del self.live[key]
            return step.item
        meta = step.dependent.body["metadata"]
        owned = {
            "uid": f"uid-{key.name}",
            "labels": meta["labels"] | {OWNER_ID: OURS.label},
            "annotations": meta["annotations"] | {OWNER_ID: OURS.text, DIGEST: step.dependent.digest},
        }
        body = step.dependent.body | {"metadata": meta | owned}
        self.live[Key.of(body)] = body
        return step.item
