"""Lookups follow the cluster as quickly as `valuesFrom` does, and many cost no more requests than few."""

import asyncio

import pytest

from hooks.component.controllers.customize import CONFIG_POLL
from tests.support.component.faults import refuse
from tests.support.component.rollbacks import claim
from tests.support.component.running import running_components
from tests.support.component.upgrades import PVC
from tests.support.component.user import config_map, secret
from tests.support.rendering import chart

pytestmark = pytest.mark.core

SOON = CONFIG_POLL + 5
LOOKUPS = {
    "by name": 'list (lookup "v1" "ConfigMap" "default" $name)',
    "by Namespace": 'list (lookup "v1" "ConfigMap" $name "input")',
    "lists": 'lookupList "v1" "ConfigMap" $name "input"',
    "selectors": 'lookupList "v1" "ConfigMap" "default" (print "input=" $name)',
}


def summary(shape, count):
    """Returns a ConfigMap with the texts of all inputs."""
    loops = f'{{{{ range until {count} }}}}{{{{ $name := print "n" . }}}}{{{{ range {LOOKUPS[shape]} }}}}'
    texts = loops + '{{ dig "data" "text" "" . }}{{ end }}{{ end }}'
    return f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: summary}}\ndata:\n  text: '{texts}'"


def place_of(shape, number):
    """Returns the name and the Namespace of an input."""
    return ("input", f"n{number}") if shape in ("by Namespace", "lists") else (f"n{number}", "default")


async def set_input(user, shape, number, text):
    name, namespace = place_of(shape, number)
    metadata = {"name": name, "namespace": namespace, "labels": {"input": f"n{number}"}}
    await user.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})
    await user.apply({"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": {"text": text}})


async def until_summary(user, text):
    await user.until_live("ConfigMap", "summary", lambda live: live["data"]["text"] == text, within=SOON)


async def requests_at_rest(cluster):
    """Returns the requests of four polls, without those for the Blueprint and for discovery, which have own timers."""
    await asyncio.sleep(SOON)
    cluster.requests.clear()
    await asyncio.sleep(4 * CONFIG_POLL)
    return [
        (method, path)
        for method, path in cluster.requests
        if "/blueprint" not in path and path not in ("/api", "/apis")
    ]


@pytest.mark.parametrize("shape", LOOKUPS)
async def test_many_lookups_cost_no_more_than_few_and_write_nothing(shape):
    counts = []
    for count in (1, 40):
        async with running_components() as cluster:
            user = cluster.user()
            for number in range(count):
                await set_input(user, shape, number, "a")
            await user.install(summary(shape, count))
            requests = await requests_at_rest(cluster)
            assert {method for method, _ in requests} == {"GET"}
            counts.append(len(requests))
    assert counts[0] == counts[1]


@pytest.mark.parametrize("shape", LOOKUPS)
async def test_each_change_among_many_looked_up_objects_is_noticed(user, shape):
    for number in range(5):
        await set_input(user, shape, number, "a")
    await user.install(summary(shape, 6))
    await set_input(user, shape, 5, "z")
    await until_summary(user, "aaaaaz")
    await set_input(user, shape, 1, "b")
    await until_summary(user, "abaaaz")
    await user.delete("ConfigMap", *place_of(shape, 0))
    await until_summary(user, "baaaz")


async def test_lookups_need_no_permission_to_list(cluster, user):
    for number in range(5):
        await set_input(user, "by Namespace", number, "a")
    refuse(cluster, "GET", "/api/v1/configmaps", 403)
    await user.install(summary("by Namespace", 5))
    await set_input(user, "by Namespace", 1, "b")
    await until_summary(user, "abaaa")


async def test_a_template_that_needs_an_object_continues_soon_after_it_exists(user):
    await user.deploy('{{ $_ := mustLookup "v1" "Secret" "default" "db" }}\n' + config_map("settings"))
    await user.until_status("Error")
    await asyncio.sleep(700)  # the pauses after an error have grown to minutes
    await user.apply(secret("db", word="hello"))
    await user.until_status("Ready", within=SOON)


@pytest.mark.quick
async def test_a_chart_that_looks_up_only_its_own_secret_is_not_polled(cluster, user):
    word = 'dig "data" "word" (randAlphaNum 16 | b64enc) (lookup "v1" "Secret" "default" "db")'
    await user.install_files(
        chart(db=f"apiVersion: v1\nkind: Secret\nmetadata: {{name: db}}\ndata: {{word: {{{{ {word} }}}} }}")
    )
    assert await requests_at_rest(cluster) == []


async def test_a_component_without_lookups_is_not_polled(cluster, user):
    await user.install(config_map("settings"))
    assert await requests_at_rest(cluster) == []


@pytest.mark.quick
@pytest.mark.prune_automatic
async def test_data_that_vanishes_through_a_polled_lookup_waits_for_a_confirmation(user):
    await user.apply(secret("switch", word="hello"))
    await user.install(
        config_map("a"), '{{ if lookup "v1" "Secret" "default" "switch" }}\n' + claim("data") + "\n{{ end }}"
    )
    await user.delete("Secret", "switch")
    await asyncio.sleep(SOON)
    assert "confirm" in await user.message()
    assert await user.get(PVC, "data")
