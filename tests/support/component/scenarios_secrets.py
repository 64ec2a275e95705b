"""Mistakes whose messages quote a secret. They run on any API server."""

from __future__ import annotations

import json
from collections.abc import Awaitable, Callable

from tests.support.component.app import AppUser, job
from tests.support.component.user import config_map, secret

NUMBER, WORDS, STARRED = "84736251", "hunter2! is my pass", "*Sup3r x"
VALUES = f"number: '{NUMBER}'\nwords: {WORDS}\nstarred: '{STARRED}'\nnamespace: default\nreplicas: 1\ntls: true\n"
PARTS = (NUMBER, "hunter2", "my pass", "Sup3r")
FROM = [{"name": "values"}]
_MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n"
_POD = "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec:\n  containers:\n  - name: a\n    image: a\n"
MISTAKES = {
    _POD + "    env:\n    - name: A\n      value: {{ .number }}\n": "Cannot create Pod default/a: ",
    _MAP + "  labels:\n    a: {{ .words }}\n": 'Invalid value: "(hidden)"',
    _MAP + "data:\n  a: {{ .starred }}\n": "a value that begins with * needs quotes",
    _MAP + "  annotations:\n    a: {{ .number }}\n": 'metadata.annotations has (hidden) for "a"',
}
"""Manifests, and what the user is told."""


async def nothing_shows(user: AppUser, *secrets: str) -> None:
    """Searches the status and all Events."""
    await user.clock.sleep(0.3)
    told = json.dumps([await user.status(), (await user.client.get("/api/v1/events")).json()]).lower()
    assert [item for item in secrets if item.lower() in told] == [], await user.message()


async def refused_values(user: AppUser) -> None:
    await user.apply(secret("values", values=VALUES))
    await user.deploy(config_map("a"), valuesFrom=FROM)
    await user.until_ready()
    for text, told in MISTAKES.items():
        await user.provide(text, config_map("b"))
        await user.until_shown("Error/Error", told)
        await nothing_shows(user, *PARTS)
    await user.remove()


async def changed_job(user: AppUser) -> None:
    """The API server quotes the whole Pod template."""

    def with_password(image: str) -> str:
        return job("a", image).replace("name: main", "name: main\n        args: [{{ quote .words }}]")

    await user.apply(secret("values", values=VALUES))
    await user.deploy(with_password("example.org/job:1"), valuesFrom=FROM)
    await user.until_live("Job", "a")
    await user.provide(with_password("example.org/job:2"))
    await user.until_shown("Error/Error", "Cannot update Job default/a")
    await nothing_shows(user, *PARTS)
    await user.remove()


SCENARIOS: dict[str, Callable[[AppUser], Awaitable[None]]] = {
    "secrets in refusals": refused_values,
    "secret in a job": changed_job,
}
"""By name, for the test of each backend."""
