"""Runs every shell command of the page about Vault against a real server."""

from __future__ import annotations

import os
import re
import subprocess
from pathlib import Path

import pytest
import trustme

from hooks.aruba.credential_selection import credential_source
from hooks.aruba.credentials import vault
from hooks.aruba.credentials.credential import Credential
from hooks.aruba.settings import Settings
from tests.process.vault.bao import BAO, Bao
from tests.process.vault.clock import AdjustableClock
from tests.support.pages import TOP, steps

HOOKS = TOP / "hooks"


def bao_commands(page: str) -> list[str]:
    """Returns those blocks of a page that need only Vault."""
    return [step.text for step in steps(page) if "bao " in step.text and not step.file]


SETUP = [*bao_commands("docs/operate/vault.md"), *bao_commands("docs/reference/security.md")]
ROTATION = bao_commands("docs/operate/rotate.md")
CONFIG = {"vault-enabled": "true", "kv-mount": "kv", "kv-prefix": "aruba"}


class Desk:
    """The folder in which an administrator runs the commands."""

    def __init__(self, bao: Bao, folder: Path) -> None:
        self.folder = folder
        self._env = {"PATH": f"{BAO.parent}:{os.environ['PATH']}", "HOME": str(folder)}
        self._env |= {"BAO_ADDR": bao.url, "BAO_TOKEN": bao.token}
        (folder / "client-secret").write_text("secret-one\n")
        (folder / "client-secret.new").write_text("secret-two\n")
        (folder / "ca.crt").write_bytes(trustme.CA().cert_pem.bytes())

    def type(self, blocks: list[str]) -> None:
        for block in blocks:
            words = ["bash", "-euo", "pipefail", "-c", block]
            done = subprocess.run(words, cwd=self.folder, env=self._env, capture_output=True, text=True, check=False)
            assert done.returncode == 0, f"{block}\n{done.stderr}"

    def read(self, file: str) -> str:
        return (self.folder / file).read_text()


def settings(bao: Bao, **secret: str) -> Settings:
    """Returns the settings that the page's values give, with the address of this server."""
    named = {key.replace("_", "-"): text for key, text in secret.items()}
    loaded = Settings.load({**CONFIG, "vault-address": bao.url}, named, {})
    assert loaded.settings is not None, loaded.faults
    assert loaded.warnings == ()
    return loaded.settings


@pytest.mark.real_time
async def test_the_pages_for_setup_and_rotation_work(own: Bao, tmp_path: Path) -> None:
    desk = Desk(own, tmp_path)
    desk.type(SETUP)
    role, first = desk.read("role-id"), desk.read("role-secret")
    now = settings(own, role_id=role, role_secret=first)
    source = credential_source(lambda: now, clock := AdjustableClock())
    assert await source.get_credential("ARU-000001") == Credential("cmp-5a1b7c", "secret-one")
    other = settings(own, vault_auth="token", vault_token_file=str(tmp_path / "token"))
    by_file = credential_source(lambda: other, AdjustableClock())
    assert await by_file.get_credential("ARU-000001") == Credential("cmp-5a1b7c", "secret-one")
    desk.type(ROTATION)
    own.call("GET", "kv/data/aruba/ARU-000001?version=2")
    now = settings(own, role_id=role, role_secret=desk.read("role-secret.new"))
    clock.off = 301
    found = await source.get_credential("ARU-000001")
    assert isinstance(found, Credential)
    fresh = credential_source(lambda: now, AdjustableClock())
    assert await fresh.get_credential("ARU-000001") == Credential(
        "cmp-5a1b7c", "secret-one"
    )  # the page ends with a rollback
    told: list[str] = []
    old = settings(own, role_id=role, role_secret=first)
    ended = credential_source(lambda: old, AdjustableClock(), on_lookup=lambda outcome, text: told.append(text))
    await ended.get_credential("ARU-000001")
    assert "the login at auth/approle is refused: invalid role or secret ID" in told[0]


def test_the_policy_of_the_page_allows_only_reads(own: Bao, tmp_path: Path) -> None:
    desk = Desk(own, tmp_path)
    desk.type(SETUP)
    token = desk.read("token").strip()
    assert own.asked("GET", "kv/data/aruba/ARU-000001", token=token).status_code == 200
    for method, path in [
        ("LIST", "kv/metadata/aruba"),
        ("GET", "kv/metadata/aruba/ARU-000001"),
        ("POST", "kv/data/aruba/ARU-000001"),
        ("DELETE", "kv/data/aruba/ARU-000001"),
        ("GET", "kv/data/other"),
        ("GET", "sys/mounts"),
    ]:
        assert own.asked(method, path, {}, token=token).status_code == 403, path


def test_every_message_of_the_table_exists_in_the_code() -> None:
    """Each part between the dots must be in the code or come from Vault."""
    rooms = (HOOKS / "aruba" / room for room in ("credentials", "cloud"))
    code = "".join(path.read_text() for room in rooms for path in room.glob("*.py"))
    code = code.replace("{_NOT_KV2}", vault._NOT_KV2).replace("{state}", "deleted")
    code += "".join((HOOKS / "common" / name).read_text() for name in ("parsing/files.py", "http/errors.py"))
    vaults = ("Vault is sealed", "invalid role or secret ID")
    table = (
        (TOP / "docs/reference/outages.md")
        .read_text()
        .split("## Vault errors")[1]
        .split("| The message says |")[1]
        .split("\n\n")[0]
    )
    firsts = [line.split(" | ")[0] for line in table.splitlines() if line.startswith("| `")]
    said = [message for first in firsts for message in re.findall(r"`(.+?)`", first)]
    assert len(said) > 12
    for piece in (piece for message in said for piece in message.split("…")):
        words = piece.removeprefix("cannot be used: ").removeprefix("vault-token-file: ")
        for own in vaults:
            words = words.replace(own, "")
        assert words.strip(" :") in code, piece
