"""Builds a release with buildah, and uses each of its files outside the checkout."""

from __future__ import annotations

import asyncio
import json
import os
import signal
import subprocess
import sys
import tarfile
import zipfile
from contextlib import suppress
from pathlib import Path

import pytest
from starlette.applications import Starlette
from starlette.responses import Response
from starlette.routing import Route

from hooks import __version__
from hooks.__main__ import COMMANDS
from hooks.common.http import AsyncClient
from hooks.server import Server
from tests.e2e.debian import BASE, engine
from tests.e2e.programs import binary
from tests.e2e.waiting import PATIENCE
from tests.supply.test_image_runs import build_wheel, mounted, read_url
from tests.support.pages import TOP
from tools.release.release import CHECKSUM_FILE, OPERATORS

pytestmark = pytest.mark.real_time


def run(*words, cwd=TOP) -> str:
    done = subprocess.run(words, cwd=cwd, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr[-3000:]
    return done.stdout.strip()


@pytest.fixture
def buildah(tmp_path, monkeypatch):
    for name, value in engine(tmp_path).items():
        monkeypatch.setenv(name, value)
    yield
    run("buildah", "rm", "--all")
    run("buildah", "rmi", "--all", "--force")


@pytest.mark.usefixtures("buildah")
async def test_a_release_has_images_that_serve_and_charts_that_helm_pulls(tmp_path):
    run(sys.executable, "-m", "tools.release", "release", "--engine=buildah", f"--base={BASE}", f"--output={tmp_path}")
    folder = tmp_path / f"release-{__version__}"
    assert run("sha256sum", "--check", CHECKSUM_FILE, cwd=folder).count(": OK") == len(list(folder.iterdir())) - 1 == 10
    assert f"## {__version__} " in (folder / "NOTES.md").read_text()
    for operator, name, _ in OPERATORS:
        stem = folder / f"{name}-{__version__}"
        container = run("buildah", "from", "--quiet", f"oci-archive:{stem}.image.oci.tar")
        (tmp_path / operator).mkdir()
        await serves(container, operator, tmp_path / operator)
        listed = {
            component["name"] for component in json.loads((folder / f"{stem.name}.cdx.json").read_text())["components"]
        }
        code = "from importlib.metadata import distributions; print(*(one.name for one in distributions()))"
        held = set(run("buildah", "run", container, "python", "-c", code).lower().replace("_", "-").split())
        assert held - listed <= {"aruba-cloud-operator"}
        assert listed <= held
        assert ("LGPL" in (folder / f"{stem.name}.cdx.json").read_text()) == ("pysequoia" in held)
        assert "kind: DecoratorController" in await pulled_crds(Path(f"{stem}.chart.oci.tar"), name)


async def serves(container: str, operator: str, mounts: Path) -> None:
    """Starts the image's entry point as the image's user, calls it, and stops it."""
    options = [word.replace(str(mounts), "/pod") for word in mounted(mounts)]
    config = json.loads(run("buildah", "inspect", container))["OCIv1"]["config"]
    words = ["buildah", "run", f"--volume={mounts}:/pod:ro", container, "sh", "-c", 'echo $$ $(id -u); exec "$@"', "-"]
    words += [*config["Entrypoint"], *config["Cmd"], *options, f"--operator={operator}"]
    pipe = subprocess.PIPE
    process = await asyncio.create_subprocess_exec(*words, stdin=subprocess.DEVNULL, stdout=pipe, stderr=pipe)
    pid, user = map(int, (await process.stdout.readline()).split())  # chroot isolation shares the process IDs
    try:
        assert user == 65532
        async with AsyncClient(base_url=await read_url(process), timeout=PATIENCE) as client:
            assert (await client.get("/readyz")).status_code == 200
            plural = "projects" if operator == "aruba" else "components"
            assert (await client.post(f"/v2/{plural}/sync", json={})).status_code == 400
    finally:
        with suppress(ProcessLookupError):
            os.kill(pid, signal.SIGTERM)
        await process.communicate()
    assert process.returncode == 0


async def pulled_crds(file: Path, name: str) -> str:
    """Serves the archive like a registry, and lets Helm read the chart from there."""
    with tarfile.open(file) as archive:
        files = {member.name: archive.extractfile(member).read() for member in archive}
    (entry,) = json.loads(files["index.json"])["manifests"]
    tags = {entry["annotations"]["org.opencontainers.image.ref.name"]: entry["digest"]}

    async def blob(request):
        digest = tags.get(request.path_params["name"], request.path_params["name"])
        headers = {"Docker-Content-Digest": digest, "Content-Type": entry["mediaType"]}
        return Response(files[f"blobs/{digest.replace(':', '/')}"], headers=headers)

    server = Server(Starlette(routes=[Route("/v2/{chart}/{part}/{name}", blob)]))
    await server.start()
    try:
        words = [
            "show",
            "crds",
            f"{server.url.replace('http', 'oci')}/{name}",
            "--version",
            __version__,
            "--plain-http",
        ]
        return await asyncio.to_thread(run, "env", f"HOME={file.parents[1]}", binary("helm"), *words)
    finally:
        await server.stop()


@pytest.mark.usefixtures("buildah")
@pytest.mark.sample(0)
def test_the_wheel_brings_all_that_its_commands_need_to_a_machine_with_only_python(tmp_path):
    wheel = build_wheel(tmp_path / "wheel")
    sources = {str(file.relative_to(TOP)) for file in TOP.glob("hooks/**/*.*") if "__pycache__" not in file.parts}
    with zipfile.ZipFile(wheel) as archive:
        assert sources <= set(archive.namelist())
    shell = ["buildah", "run", f"--volume={wheel.parent}:/wheel:ro", run("buildah", "from", BASE), "sh", "-ec"]
    run(*shell, "python -m pip install --no-compile /wheel/*.whl")
    assert run(*shell, "kubectl aruba --version") == f"kubectl aruba {__version__}"
    run(*shell, "; ".join(f"aruba-hooks {command} --help" for command in COMMANDS))
    run(*shell, "aruba-hooks demo")
    render = "cd /usr/local/lib/*/*/hooks/cli/demo; aruba-hooks render -f component.yaml --files chart 2>&1"
    hint = run(*shell, f"{render} || true").partition("run: ")[2]
    assert hint.endswith(f"-m pip install '/wheel/{wheel.name}[component]'")
    run(*shell, f"{hint} --no-compile")
    assert "kind: Deployment" in run(*shell, render)
