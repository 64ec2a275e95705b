"""The templates of the frozen Components, and the user's steps that both the recorder and the tests take."""

from __future__ import annotations

import re
from base64 import b64decode
from typing import Any

from hooks.component.model.names import CONFIRM
from tests.support.component.app import AppUser, advised_confirmation, deployment
from tests.support.component.runs import hook_job
from tests.support.component.user import blueprint, component, whole_message
from tests.support.rendering import chart
from tests.support.types import Object

WORD = "randAlphaNum 12"
LONG_TIMEOUT = "24h"
"""No operation times out while a test lets hours pass."""


def db(*keys: str, **values: str) -> str:
    """Returns a Secret with a generated password for each of the `keys`, and with the pipelines in `values`."""
    pipelines = dict.fromkeys(keys, WORD) | values
    lines = [f"  {key}: {{{{ {pipeline} | quote }}}}\n" for key, pipeline in pipelines.items()]
    return "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n" + "".join(lines)


def web(version: int, takes: str = "0s") -> str:
    return deployment("web", ready_after=takes).replace("app:1", f"app:{version}")


def hook(events: str, takes: str = "never") -> str:
    return hook_job("hook", events, takes=takes)


ALL_FUNCTIONS = db(
    "word",
    token="uuidv4",
    hashed=f"{WORD} | sha256sum",
    key='genPrivateKey "ecdsa"',
    certificate='(genSelfSignedCert "db" nil nil 365).Cert',
    login='htpasswd "admin" "secret"',
    kept=f'lookup "v1" "Secret" "default" "db" | dig "data" "kept" ({WORD} | b64enc) | b64dec',
)
RESTARTING_WEB = web(1).replace("      labels:", "      annotations: {rollme: 'r{{ randAlpha 5 }}'}\n      labels:")
_HEX = '{{ define "hex" }}{{ range until 64 }}{{ randInt 0 16 | printf "%x" }}{{ end }}{{ end }}\n'
HEX_TOKENS = _HEX + db("word", first='include "hex" .', second='include "hex" .')


async def set_source(user: AppUser, files: Object) -> str:
    """Replaces the files of the Blueprint `app`, and returns its revision."""
    source = await user.apply(blueprint("app") | {"spec": {"files": files}})
    return f"generation:{source['metadata']['generation']}"


async def deploy(user: AppUser, files: Object, **spec: Any) -> str:
    """Changes the source, and waits until the operator has seen it. The first call also creates the Component."""
    revision = await set_source(user, files)
    if not await user.get("Component", "app"):
        await user.apply(component("app", **{"timeout": LONG_TIMEOUT} | spec))
    await until_field(user, "lastAttemptedRevision", revision)
    return revision


async def install(user: AppUser, files: Object, **spec: Any) -> int:
    """Deploys the files, and waits until they are Ready. Returns the revision of the Component."""
    await until_field(user, "lastAppliedRevision", await deploy(user, files, **spec))
    await user.until_status("Ready")
    return (await user.status())["revision"]


async def install_chart(user: AppUser, **templates: str) -> int:
    return await install(user, chart(**templates))


async def until_field(user: AppUser, name: str, value: str) -> None:
    await user.until_live("Component", "app", lambda item: item.get("status", {}).get(name) == value)


async def read_passwords(user: AppUser, name: str = "db", namespace: str = "default") -> dict[str, str]:
    secret = await user.live("Secret", name, namespace)
    return {key: b64decode(value).decode() for key, value in secret["data"].items()}


async def image(user: AppUser) -> str:
    return (await user.live("Deployment", "web"))["spec"]["template"]["spec"]["containers"][0]["image"]


def printed_token(status: Object) -> str:
    """Returns the value of the annotation `confirm` that a status advises. Early releases have it in the message."""
    in_message = re.findall(rf"{re.escape(CONFIRM)}=([^\s`'\"]*\w)", whole_message(status))
    return advised_confirmation(status) or next(iter(in_message), "")


async def until_asked(user: AppUser, subject: str) -> str:
    """Waits for a question whose token begins with `subject`, and returns the token."""
    await user.until_live("Component", "app", lambda item: printed_token(item.get("status", {})).startswith(subject))
    return printed_token(await user.status())


async def confirm(user: AppUser, token: str) -> None:
    await user.annotate("Component", "app", {CONFIRM: token})
