"""Where the history keeps a revision that has become ready, and for how long."""

import pytest

from hooks.component.controllers import history, storing
from hooks.component.controllers.history import delete_revisions, trim_history
from hooks.component.engine.report.outcome import SUSPENDED
from hooks.component.model.status import State
from tests.unit.component.engine.deletions import component
from tests.unit.component.engine.manifests import config_map
from tests.unit.component.engine.prepared_cluster import FORBIDDEN
from tests.unit.component.stores.prepared_passes import PassPorts
from tests.unit.component.stores.prepared_stores import RELEASE_NAME, SOURCE, operation, status

FIRST = "component-history-uid-app-1"


class Application(PassPorts):
    """A Component with one ConfigMap, which is ready at once. `owner` has the status of the last pass."""

    def __init__(self, namespace="home", **spec):
        super().__init__()
        self.namespace, self.spec = namespace, spec
        self.owner = component(spec=spec, status=status(sourceRef=SOURCE))

    def version(self, number):
        return config_map(namespace=self.namespace, data={"version": str(number)})

    async def run_pass(self, number):
        last = self.owner.status.operation
        during = last if last and last.revision == number else operation("PreHooks", number)
        outcome = await self.roll_out(self.version(number), owner=self.owner, during=during)
        changes = (await trim_history(self.owner, outcome, self)).changes
        entries = self.owner.status.history if changes.history is None else changes.history
        fields = status(sourceRef=SOURCE, operation=changes.operation, release=changes.release, history=entries)
        self.owner = component(*changes.inventory, spec=self.spec, status=fields)
        return outcome

    async def install(self, *numbers):
        for number in numbers:
            assert (await self.run_pass(number)).state is State.READY
        return self

    @property
    def places(self):
        return {entry.revision: entry.secret for entry in self.owner.status.history}

    async def read(self, entry):
        found = await self.releases.find(self.owner, await self.load(self.owner), entry)
        return found and found.objects


@pytest.fixture
def _large_revisions(monkeypatch):
    monkeypatch.setattr(history, "MAX_SHARING_BYTES", 1)


async def test_the_running_and_the_previous_revision_stay_in_the_release_secret():
    app = await Application().install(1, 2)
    first = app.owner.status.history[0]
    assert app.places == {1: RELEASE_NAME, 2: RELEASE_NAME}
    assert await app.read(first) == [app.version(1)]

    await app.install(3)
    assert app.places == {2: RELEASE_NAME, 3: RELEASE_NAME}
    assert [await app.read(entry) for entry in app.owner.status.history] == [[app.version(2)], [app.version(3)]]
    assert await app.read(first) is None
    assert app.writes.count("create Secret") == 1


async def test_the_signed_record_lists_a_revision_in_the_pass_that_makes_it_ready():
    app = await Application().install(1, 2, 3)
    assert (await app.load()).record.revisions == app.owner.status.history


@pytest.mark.parametrize(("spec", "passes"), [({}, (1, 2)), ({"rollback": {"history": 2}}, (1, 2, 2))])
async def test_a_component_at_rest_writes_nothing(spec, passes):
    """With copies, one more pass removes the revision before from the release Secret."""
    app = await Application(**spec).install(*passes)
    app.cluster.requests.clear()
    await app.install(2)
    assert app.writes == []


async def test_a_history_of_size_0_keeps_nothing():
    app = await Application(rollback={"history": 0}).install(1, 2)
    assert app.places == {}


async def test_a_history_in_the_spec_copies_each_revision_also_the_running_one():
    app = await Application().install(1)
    app.spec = {"rollback": {"history": 2}}
    await app.install(1, 1)
    assert app.places == {1: FIRST}


@pytest.mark.usefixtures("_large_revisions")
async def test_a_large_revision_is_copied_and_its_secret_is_deleted_when_it_is_too_old():
    app = await Application().install(1, 2)
    assert await app.read(app.owner.status.history[0]) == [app.version(1)]
    await app.install(3, 3)
    assert app.places == {2: "component-history-uid-app-2", 3: "component-history-uid-app-3"}
    assert app.cluster.deleted == [FIRST]


@pytest.mark.parametrize("limit", [1, history.MAX_SHARING_BYTES], ids=["copied", "shared"])
@pytest.mark.parametrize(("namespace", "is_sealed"), [("home", False), ("away", True)])
async def test_the_default_history_is_encrypted_whenever_the_release_is(monkeypatch, namespace, is_sealed, limit):
    monkeypatch.setattr(history, "MAX_SHARING_BYTES", limit)
    app = await Application(namespace, missingNamespacesPolicy="DoNotCreate").install(1)
    [entry] = app.owner.status.history
    assert bool(entry.encrypted) == is_sealed
    assert await app.read(entry) == [app.version(1)]
    app.releases = PassPorts(app.get_secret(entry.secret), key=None).releases
    assert bool(await app.read(entry)) != is_sealed


async def test_after_the_loss_of_the_secret_the_running_revision_returns_and_the_previous_one_says_why_not():
    app = await Application().install(1, 2)
    await app.cluster.delete(app.cluster.served.find("", "Secret"), app.get_secret())
    await app.install(2)
    previous, running = app.owner.status.history
    assert (previous.secret, previous.digest, "was lost" in previous.message) == (None, None, True)
    assert await app.read(running) == [app.version(2)]


@pytest.mark.usefixtures("_large_revisions")
async def test_a_lost_copy_of_the_running_revision_is_written_again():
    app = await Application().install(1)
    await app.revisions.remove(app.owner, FIRST)
    await app.install(1, 1)
    assert [await app.read(entry) for entry in app.owner.status.history] == [[app.version(1)]]


@pytest.mark.usefixtures("_large_revisions")
async def test_a_release_proceeds_and_says_so_if_a_quota_refuses_the_copy():
    app = await Application().install(1)
    app.cluster.failures["create Secret"] = FORBIDDEN
    outcome = await app.run_pass(2)
    assert outcome.state is State.READY
    assert "cannot be stored for a rollback" in outcome.message.cause
    assert app.places == {1: FIRST, 2: None}


async def test_a_revision_that_the_release_secret_lacks_is_listed_without_manifests(monkeypatch):
    monkeypatch.setattr(storing, "MAX_SECRET_BYTES", 1)
    app = await Application().install(1)
    assert app.places == {1: None}


async def test_a_preview_records_no_revision():
    app = Application()
    app.cluster.is_preview = True
    assert (await app.install(1)).places == {}


async def test_a_smaller_history_never_deletes_the_release_secret():
    app = await Application().install(1, 2)
    owner = component(spec={"rollback": {"history": 0}}, status=app.owner.raw["status"])
    app.cluster.requests.clear()
    assert (await trim_history(owner, SUSPENDED, app)).changes.history == ()
    assert app.cluster.requests == []


async def test_the_deletion_of_a_small_default_history_needs_no_request():
    app = await Application().install(1, 2)
    release = await app.load()
    app.cluster.requests.clear()
    await delete_revisions(app.owner, release, app)
    assert app.cluster.requests == []


@pytest.mark.usefixtures("_large_revisions")
async def test_the_deletion_finds_a_copy_that_a_lost_reply_would_have_named():
    app = await Application().install(1)
    await delete_revisions(component(status=status(release=app.owner.status.release)), await app.load(), app)
    assert app.cluster.deleted == [FIRST]
