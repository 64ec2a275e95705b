"""What `lookup` may find, and with whose permissions."""

import pytest

from hooks.component.clusters.lookup_reader import LookupReader
from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.desired.lookups import QueryResolver
from hooks.component.controllers.ports import PassContext
from hooks.component.engine.read.location import ClusterLocation
from hooks.component.model.names import LOCAL
from hooks.component.render.job import LOCAL_CLUSTER
from tests.support.failures import raised_failure
from tests.unit.component.engine.deletions import OURS, component
from tests.unit.component.engine.prepared_cluster import FORBIDDEN, UNAVAILABLE, PreparedCluster
from tests.unit.component.stores.prepared_stores import PASSWORD, RELEASE_NAME, is_redacted, release_secret, secret

LOGIN = secret("login", {"password": PASSWORD.encode()})
STORED = secret("login", {"password": b"from the release"})


async def look_up(cluster, name="login", kubeconfig="", local=None, owner=None):
    """Returns the answer to a chart's lookup of a Secret, or without a name, of all Secrets."""

    async def read_missing(key):
        return STORED

    owner = owner or component()
    target = TargetCluster(cluster, local, ClusterLocation(LOCAL, OURS.cluster), {})
    resolver = QueryResolver(
        context=PassContext(owner, None, target, None),
        files={},
        read_seed=None,
        owner=OURS,
        release=("home", "app"),
        read_missing=read_missing,
        reader=LookupReader({}),
    )
    return await resolver.answer(("object" if name else "list", "v1", "Secret", "home", name, kubeconfig))


async def test_templates_cannot_read_a_release():
    cluster = PreparedCluster(LOGIN, release_secret())
    assert await look_up(cluster, RELEASE_NAME) == (None, "")
    assert await look_up(cluster, "") == ([LOGIN], "")


async def test_a_password_that_was_looked_up_is_redacted():
    owner = component()
    assert await look_up(PreparedCluster(LOGIN), owner=owner) == (LOGIN, "")
    assert is_redacted(owner)


async def test_the_release_replaces_a_missing_secret_only_in_the_target_cluster():
    assert await look_up(PreparedCluster()) == (STORED, "")
    assert await look_up(PreparedCluster(LOGIN), kubeconfig=LOCAL_CLUSTER, local=PreparedCluster()) == (None, "")


@pytest.mark.parametrize("call", ["discover", "get Secret"])
async def test_an_unreadable_secret_does_not_count_as_missing(call):
    assert await raised_failure(look_up(PreparedCluster(LOGIN, failures={call: UNAVAILABLE}))) == UNAVAILABLE
    assert await look_up(PreparedCluster(LOGIN, failures={call: FORBIDDEN})) == (None, FORBIDDEN.text)
