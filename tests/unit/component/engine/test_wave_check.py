"""The changes of a wave are tried as dry runs, and an invalid one is sent before the others."""

import pytest

from hooks.common.deadline import Deadline, current_deadline, until
from hooks.common.kube_types.results import KubeFailure
from hooks.component.engine.act.wave_check import WaveChecker
from hooks.component.engine.decide.applying.records import has_applied_changes
from tests.unit.component.engine.manifests import crd, widget
from tests.unit.component.engine.prepared_cluster import PreparedCluster
from tests.unit.component.engine.rollouts import Rollouts, obj, restarting_web, web


def refusal(code, text="no"):
    return KubeFailure(text, code=code, server_message=text)


INVALID = refusal(422, "field is immutable")


class DryRuns:
    """Stands in for the writer. It refuses the objects with the given names."""

    clock = PreparedCluster()

    def __init__(self, lost=0, **refusals):
        self.refusals = refusals
        self.lost = lost
        """The number of dry runs of each object that get no response."""
        self.tried = []

    async def try_step(self, step):
        self.deadline = current_deadline()
        self.tried.append(step.item.name)
        is_lost = self.tried.count(step.item.name) <= self.lost
        return KubeFailure("no response") if is_lost else self.refusals.get(step.item.name)


def settings(text):
    return obj("ConfigMap", "settings", data={"text": text})


async def first_writes(app, manifests, writer, **fields):
    plan = app.commit(*manifests, writes=False, **fields)
    return [step.item.name for step in await WaveChecker(writer).select_steps(plan, app.snapshot(*manifests))]


@pytest.mark.parametrize(
    ("failure", "is_invalid"),
    [
        (INVALID, True),
        (refusal(400, "strict decoding error"), True),
        (refusal(500, "failed to create typed patch object"), True),
        (refusal(500), False),
        (refusal(403, "exceeded quota"), False),
        (refusal(404), False),
        (refusal(422, "provided port is already allocated"), False),
        (refusal(400, 'admission webhook "a" denied the request'), False),
        (refusal(422, "ValidatingAdmissionPolicy 'a' with binding 'b' denied request"), False),
    ],
)
async def test_only_the_own_validation_of_the_api_server_stops_a_wave(failure, is_invalid):
    app = Rollouts(settings("old"), web())
    names = await first_writes(app, [settings("new"), web("2")], DryRuns(web=failure))
    assert names == (["web"] if is_invalid else ["settings", "web"])


@pytest.mark.parametrize(("lost", "first"), [(2, ["web"]), (100, ["settings", "web"])])
async def test_a_dry_run_without_a_response_is_repeated_but_does_not_block_the_wave_for_good(lost, first):
    app = Rollouts(settings("old"), web())
    assert await first_writes(app, [settings("new"), web("2")], DryRuns(lost, web=INVALID)) == first


async def test_a_workload_that_follows_its_configuration_is_checked_before_that_is_written():
    app = Rollouts(settings("old"), restarting_web())
    assert await first_writes(app, [settings("new"), restarting_web(version="2")], DryRuns(web=INVALID)) == ["web"]


@pytest.mark.parametrize(("version", "first"), [("1", ["w"]), ("2", ["widgets.x.io", "web"])])
async def test_a_custom_object_is_checked_with_its_wave_unless_its_crd_changes(version, first):
    def manifests(number, crd_version="1"):
        definition = crd() | {"metadata": {"name": "widgets.x.io", "labels": {"version": crd_version}}}
        return [definition, web(number), widget(spec={"size": number})]

    app = Rollouts(*manifests("1"))
    assert await first_writes(app, manifests("2", version), DryRuns(w=INVALID)) == first


def route(version):
    return obj("HTTPRoute", "route", version)


@pytest.mark.parametrize(
    ("kind", "is_written"),
    [
        *((kind, True) for kind in ("Deployment", "Job", "ConfigMap", "ClusterRole", "Component", "HTTPRoute")),
        *((kind, False) for kind in ("Service", "NetworkPolicy", "Server")),
    ],
)
async def test_a_write_that_may_bring_a_new_crd_precedes_an_invalid_custom_object(kind, is_written):
    app = Rollouts(route("1"), obj(kind, "other"))
    names = await first_writes(app, [route("2"), obj(kind, "other", "2")], DryRuns(route=INVALID))
    assert names == (["other"] if is_written else ["route"])


async def test_an_invalid_custom_object_is_sent_once_the_other_changes_are_written():
    app, checker = Rollouts(route("1"), web()), WaveChecker(DryRuns(route=INVALID))
    plan = app.commit(route("2"), web("2"), writes=False)
    await checker.select_steps(plan, app.snapshot())
    rest = tuple(step for step in plan.steps if step.item.name == "route")
    assert await checker.select_steps(plan._replace(steps=rest), app.snapshot()) == rest


async def test_custom_objects_that_are_all_invalid_are_sent_together():
    app = Rollouts(route("1"), obj("HTTPRoute", "other"), obj("Service", "service"))
    manifests = [route("2"), obj("HTTPRoute", "other", "2"), obj("Service", "service", "2")]
    assert await first_writes(app, manifests, DryRuns(route=INVALID, other=INVALID)) == ["route", "other"]


@pytest.mark.parametrize(
    ("refused", "held_back"),
    [(["web"], "ConfigMap home/settings, HTTPRoute home/route"), (["route"], ""), (["web", "settings", "route"], "")],
)
async def test_the_changes_that_are_held_back_are_named(refused, held_back):
    app = Rollouts(settings("old"), web(), route("1"))
    plan = app.commit(settings("new"), web("2"), route("2"), writes=False)
    checker = WaveChecker(DryRuns(**dict.fromkeys(refused, INVALID)))
    await checker.select_steps(plan, app.snapshot())
    assert checker.describe_held_back(plan, app.snapshot()).cause.partition(": ")[2] == held_back


async def test_a_later_wave_is_not_checked_yet():
    app, writer = Rollouts(settings("old"), web(), web(name="later", apply_order="1")), DryRuns()
    await first_writes(app, [settings("new"), web("2"), web("2", "later", apply_order="1")], writer)
    assert writer.tried == ["settings", "web"]


async def test_drift_is_still_corrected_but_no_rule_is_pruned_beside_an_invalid_object():
    app = Rollouts(settings("old"), web(), obj("ResourceQuota", "quota"))
    assert await first_writes(app, [settings("old"), web("2")], DryRuns(web=INVALID)) == ["web"]
    app = Rollouts(settings("old"), web(), obj("Service", "service"))
    app.reapply()
    manifests = [settings("old"), web("2"), obj("Service", "service", "2")]
    assert await first_writes(app, manifests, DryRuns(web=INVALID)) == ["settings", "web"]


async def test_all_invalid_objects_are_sent_together_and_each_is_tried_once():
    app, writer = Rollouts(settings("old"), web()), DryRuns(settings=INVALID, web=INVALID)
    plan, checker = app.commit(settings("new"), web("2"), writes=False), WaveChecker(writer)
    for _ in range(2):
        assert len({step.priority for step in await checker.select_steps(plan, app.snapshot())}) == 1
    assert writer.tried == ["settings", "web"]


@pytest.mark.parametrize(
    ("before", "after", "is_installing", "is_checked"),
    [
        ([], [settings("new"), web()], True, False),
        ([], [settings("new"), web()], False, True),
        ([web()], [settings("new"), web("2")], True, True),
        ([settings("old"), web()], [settings("old"), web("2")], False, False),
        ([settings("old"), web()], [settings("old"), web()], False, False),
    ],
    ids=["installation", "additions", "takeover", "single-change", "reapply"],
)
async def test_only_several_changes_of_an_existing_application_cost_dry_runs(before, after, is_installing, is_checked):
    app, writer = Rollouts(*before), DryRuns()
    app.reapply()
    await first_writes(app, after, writer, is_installing=is_installing)
    assert bool(writer.tried) == is_checked


@pytest.mark.parametrize(
    ("manifests", "writes", "has_changed"),
    [
        ([settings("old"), web()], True, False),
        ([settings("new"), obj("Service", "new")], False, False),
        ([settings("new"), web()], True, True),
        ([settings("old"), web(), obj("Service", "new")], True, True),
        ([settings("old")], True, True),
    ],
    ids=["reapply", "refused", "update", "creation", "deletion"],
)
def test_the_records_show_whether_an_upgrade_has_written_anything(manifests, writes, has_changed):
    app = Rollouts(settings("old"), web())
    app.reapply()
    before = app.inventory
    app.commit(*manifests, writes=writes)
    assert has_applied_changes(before, app.inventory) == has_changed


def test_a_record_that_is_gone_counts_as_a_deletion():
    assert has_applied_changes(Rollouts(web()).inventory, ())


async def test_dry_runs_leave_half_of_the_time_to_the_writes():
    writer = DryRuns()
    with until(Deadline(10.0)):
        await first_writes(Rollouts(settings("old"), web()), [settings("new"), web("2")], writer)
    assert writer.deadline.at == 5.0
