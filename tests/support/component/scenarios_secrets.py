"""Mistakes whose messages quote a secret. They run on any API server."""

from __future__ import annotations

import json
from collections.abc import Awaitable, Callable

from tests.support.component.app import AppUser, job
from tests.support.component.user import config_map, secret

NUMBER, WORDS, STARRED = "84736251", "hunter2! is my pass", "*Sup3r x"  # three secret values
VALUES = f"number: '{NUMBER}'\nwords: {WORDS}\nstarred: '{STARRED}'\nnamespace: default\nreplicas: 1\ntls: true\n"
SECRET_PARTS = (NUMBER, "hunter2", "my pass", "Sup3r")
VALUES_FROM = [{"name": "values"}]
_MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n"
_POD = "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec:\n  containers:\n  - name: a\n    image: a\n"
MISTAKES = {
    _POD + "    env:\n    - name: A\n      value: {{ .number }}\n": "Cannot create Pod default/a: ",
    _MAP + "  labels:\n    a: {{ .words }}\n": 'Invalid value: "(hidden)"',
    _MAP + "data:\n  a: {{ .starred }}\n": "a value that begins with * needs quotes",
    _MAP + "  annotations:\n    a: {{ .number }}\n": 'metadata.annotations has (hidden) for "a"',
}
"""Manifests, and the message that each must get."""


async def assert_secrets_are_hidden(user: AppUser, *secrets: str) -> None:
    """Searches the status and all Events."""
    await user.clock.sleep(0.3)
    visible = json.dumps([await user.status(), (await user.client.get("/api/v1/events")).json()]).lower()
    assert [item for item in secrets if item.lower() in visible] == [], await user.message()


async def refused_values(user: AppUser) -> None:
    await user.apply(secret("values", values=VALUES))
    await user.install(config_map("a"), valuesFrom=VALUES_FROM)
    for text, message in MISTAKES.items():
        await user.set_manifests(text, config_map("b"))
        await user.until_status("Error/Error", message)
        await assert_secrets_are_hidden(user, *SECRET_PARTS)
    await user.remove()


async def changed_job(user: AppUser) -> None:
    """The API server refuses the change, and quotes the whole Pod template with the password in it."""

    def with_password(image: str) -> str:
        return job("a", image).replace("name: main", "name: main\n        args: [{{ quote .words }}]")

    await user.apply(secret("values", values=VALUES))
    await user.deploy(with_password("example.org/job:1"), valuesFrom=VALUES_FROM)
    await user.until_live("Job", "a")
    await user.set_manifests(with_password("example.org/job:2"))
    await user.until_status("Error/Error", "Cannot update Job default/a")
    await assert_secrets_are_hidden(user, *SECRET_PARTS)
    await user.remove()


SCENARIOS: dict[str, Callable[[AppUser], Awaitable[None]]] = {
    "secrets in refusals": refused_values,
    "secret in a job": changed_job,
}
"""By name, for the test of each backend."""
