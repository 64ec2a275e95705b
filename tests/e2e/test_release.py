"""Builds a release with buildah, publishes it to a registry on loopback, and uses it outside the checkout."""

from __future__ import annotations

import asyncio
import json
import os
import shutil
import signal
import subprocess
import sys
import zipfile
from contextlib import suppress
from pathlib import Path

import pytest

from hooks import __version__
from hooks.cli.usage import COMMANDS
from hooks.common.http import AsyncClient
from hooks.common.kustomize_program import STANDALONE_PATH
from tests.e2e import debian
from tests.e2e.programs import binary
from tests.e2e.registry import running_registry
from tests.supply.wheel import build_wheel, read_url, write_mounted_files
from tests.support.ordinary_user import as_ordinary_user
from tests.support.pages import REPO_ROOT
from tests.support.scripts import write_python_program
from tests.support.waiting import REAL_TIMEOUT
from tools.go.modules import read_modules
from tools.release.release import CHECKSUM_FILE, OPERATORS

pytestmark = pytest.mark.real_time
TAG = f"v{__version__}"


def run(*arguments, cwd=REPO_ROOT) -> str:
    result = subprocess.run(arguments, cwd=cwd, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stdout[-3000:] + result.stderr[-3000:]
    return result.stdout.strip()


@pytest.fixture
def buildah(tmp_path, monkeypatch):
    for name, value in debian.engine(tmp_path).items():  # makes buildah keep its images in tmp_path
        monkeypatch.setenv(name, value)
    yield
    run("buildah", "rm", "--all")
    run("buildah", "rmi", "--all", "--force")


@pytest.fixture
def registry(tmp_path):
    with running_registry(tmp_path) as host:
        yield host


class Checkout:
    """A committed copy of the project, in which an ordinary user runs the make targets, as on a runner of GitHub."""

    def __init__(self, home: Path, image_prefix: str) -> None:
        self.home, self.image_prefix = home, image_prefix
        self.folder = folder = home / "checkout"
        for name in run("git", "ls-files", "--cached", "--others", "--exclude-standard").splitlines():
            if (REPO_ROOT / name).is_file() and not name.startswith("tests/"):
                (folder / name).parent.mkdir(parents=True, exist_ok=True)
                shutil.copy2(REPO_ROOT / name, folder / name)
        write_python_program(home / "bin/gh", (REPO_ROOT / "tests/support/fake_gh.py").read_text())
        self.gh_state = home / "github.json"
        self.gh_state.write_text(json.dumps({"tags": {}, "pages": []}))  # the fake gh's Git tags and release pages
        self.git("init")
        self.commit()

    def git(self, *arguments: str) -> str:
        return run(
            *self._as_user("git", "-c", "user.name=Test", "-c", "user.email=test@example.com", *arguments),
            cwd=self.folder,
        )

    def commit(self) -> None:
        """Commits all files, and moves the tag there."""
        self.git("add", ".")
        self.git("commit", "-m.")
        self.revision = self.git("rev-parse", "HEAD")
        self.gh_state.write_text(json.dumps(json.loads(self.gh_state.read_text()) | {"tags": {TAG: self.revision}}))

    def _as_user(self, *arguments: str) -> list[str]:
        variables = [f"HOME={self.home}", f"PATH={self.home}/bin:/usr/bin:/bin", f"FAKE_GH={self.gh_state}"]
        variables += [f"REGISTRY_AUTH_FILE={self.home}/auth.json", "PIP_NO_INDEX=1"]
        return as_ordinary_user(["env", "-i", *variables, *arguments], owns=[self.home])

    def make(self, *arguments: str, code: int = 0, builds_images: bool = False) -> str:
        """Runs make without a package index, so that pip finds no wheel for another architecture.

        buildah runs as the user of the tests, because an ordinary user needs an entry in /etc/subuid for it.
        """
        # `.test` is the target that installs the virtual environment, which make must not do again.
        argv = ["make", f"VENV={sys.prefix}", f"--assume-old={sys.prefix}/.test", "ENGINE=buildah"]
        registry = self.image_prefix.upper()  # the release must turn it into lower case
        argv += [f"BASE={debian.BASE}", f"TAG={TAG}", f"REGISTRY={registry}", *arguments]
        git_trust = ["GIT_CONFIG_COUNT=1", "GIT_CONFIG_KEY_0=safe.directory", f"GIT_CONFIG_VALUE_0={self.folder}"]
        argv = ["env", "MAKEFLAGS=", *git_trust, *argv] if builds_images else self._as_user(*argv)
        result = subprocess.run(argv, cwd=self.folder, capture_output=True, text=True, check=False)
        assert result.returncode == code, result.stdout[-3000:] + result.stderr[-3000:]
        return result.stdout + result.stderr


@pytest.mark.usefixtures("buildah")
async def test_a_published_release_has_images_that_serve_and_charts_that_name_them(tmp_path, registry):
    checkout = Checkout(tmp_path / "home", image_prefix := f"{registry}/owner/project")
    checkout.make("release", builds_images=True)
    built, published = checkout.folder / f"dist/release-{__version__}", checkout.folder / "dist/publish"
    # The notes, the wheel, and for each operator the image, the bill of materials and the chart in two formats.
    assert run("sha256sum", "--check", CHECKSUM_FILE, cwd=built).count(": OK") == len(list(built.iterdir())) - 1 == 10
    assert "run `make release-images` on an amd64 machine" in checkout.make("release-charts", code=2)
    checkout.make("release-check", "release-images", f"ARCHIVES={built}")
    push_empty_arm64_image(f"{image_prefix}/aruba-cloud-operator:commit-{checkout.revision}-arm64", checkout.revision)
    assert f"left out {image_prefix}/component-operator for arm64: " in checkout.make("release-charts")
    # The file OCI-DIGESTS, which lists what was pushed, replaces the four OCI archives.
    assert run("sha256sum", "--check", CHECKSUM_FILE, cwd=published).count(": OK") == 7
    assert f"## {__version__} " in (published / "NOTES.md").read_text()
    # An attempt with another commit has left a chart with this version in the registry, and a draft release.
    earlier = f"oci-archive:{built}/component-operator-{__version__}.chart.oci.tar"
    target = f"docker://{image_prefix}/charts/component-operator:{__version__}"
    run("skopeo", "copy", "--dest-tls-verify=false", earlier, target)
    checkout.gh_state.write_text(
        json.dumps({"tags": {TAG: checkout.revision}, "pages": [{"tagName": TAG, "isDraft": True}]})
    )
    assert f"published the release {TAG}" in checkout.make("release-page")
    digests = {line.split()[1]: line.split()[0] for line in (published / "OCI-DIGESTS").read_text().splitlines()}
    exported = export_from_wheel(next(published.glob("*.whl")), tmp_path / "unpacked")
    for operator, name, _ in OPERATORS:  # `name` is that of the chart and the image
        image = f"{image_prefix}/{name}@sha256:{digests[f'{image_prefix}/{name}']}"
        index = json.loads(
            run("skopeo", "inspect", "--raw", "--tls-verify=false", f"docker://{image_prefix}/{name}:{__version__}")
        )
        architectures = [entry["platform"]["architecture"] for entry in index["manifests"]]
        assert architectures == (["amd64", "arm64"] if operator == "aruba" else ["amd64"])
        helm = ["env", f"HOME={tmp_path}", binary("helm"), "template", f"oci://{image_prefix}/charts/{name}"]
        helm += ["--plain-http", "--set=hookAuth.mode=none,metacontroller.enabled=true"]
        assert f"image: {image}\n" in run(*helm, *(["--set=config.existingSecret=key"] if operator == "aruba" else []))
        assert image in exported
        container = run("buildah", "from", "--quiet", "--tls-verify=false", image)
        (tmp_path / operator).mkdir()
        await check_image_serves(container, operator, tmp_path / operator)
        check_contents(container, operator, (published / f"{name}-{__version__}.cdx.json").read_text())
    check_publishing_again(checkout, built)


def push_empty_arm64_image(reference: str, revision: str) -> None:
    """Stands in for the build on an arm64 machine."""
    container = run("buildah", "from", "scratch")
    run("buildah", "config", "--arch=arm64", f"--label=org.opencontainers.image.revision={revision}", container)
    run("buildah", "commit", "--tls-verify=false", container, f"docker://{reference}")


def export_from_wheel(wheel: Path, folder: Path) -> str:
    with zipfile.ZipFile(wheel) as archive:
        archive.extractall(folder)
    return run(sys.executable, "-m", "hooks", "install", "--export", cwd=folder)


def check_contents(container: str, operator: str, sbom: str) -> None:
    components = json.loads(sbom)["components"]
    listed = {component["name"] for component in components if component["purl"].startswith("pkg:pypi/")}
    code = "from importlib.metadata import distributions; print(*(one.name for one in distributions()))"
    installed = set(run("buildah", "run", container, "python", "-c", code).lower().replace("_", "-").split())
    assert installed - listed <= {"aruba-cloud-operator"}
    assert listed <= installed
    assert ("LGPL" in sbom) == ("pysequoia" in installed)  # only that package has a part under the LGPL
    tree = Path(run("buildah", "mount", container), "opt/aruba-hooks")
    assert not (tree / "bin/kubectl").exists()
    binaries = [*tree.glob(STANDALONE_PATH), *tree.glob("lib/*/site-packages/helm_python/lib/libhelm_c*")]
    go_modules = {(part["name"], part["version"]) for part in components if part["purl"].startswith("pkg:golang/")}
    assert go_modules == {module for file in binaries for module in read_modules(file)}
    if operator == "component":
        shell = ["buildah", "run", container, "sh", "-ec"]
        packages = "/opt/aruba-hooks/lib/*/site-packages"
        assert len(run(*shell, f"ls {packages}/helm_python/lib/libhelm_c*").split()) == 1
        render = f"cd {packages}/hooks/cli/demo; aruba-hooks render -f component.yaml --files chart"
        assert "kind: Deployment" in run(*shell, render)
        write = "mkdir /tmp/app; echo 'configMapGenerator: [{name: generated}]' > /tmp/app/kustomization.yaml"
        assert "name: generated-" in run(*shell, f"{write}; {render.replace('--files chart', '--files /tmp/app')}")


def check_publishing_again(checkout: Checkout, built: Path) -> None:
    """Checks that publishing the same images again keeps the release, and that another commit is refused."""
    assert f"kept the release {TAG}" in checkout.make("release-charts", "release-page")
    (checkout.folder / "README.md").write_text("changed")
    assert "only a commit can be published" in checkout.make("release-images", code=2)
    checkout.commit()
    assert "is not built for amd64 from" in checkout.make("release-images", f"ARCHIVES={built}", code=2)
    assert "is already published" in checkout.make("release-check", code=2)


async def check_image_serves(container: str, operator: str, mounts: Path) -> None:
    """Starts the image's entry point as the image's user, calls it, and stops it."""
    options = [word.replace(str(mounts), "/pod") for word in write_mounted_files(mounts)]  # options of `serve`
    config = json.loads(run("buildah", "inspect", container))["OCIv1"]["config"]
    print_pid_and_user = ["sh", "-c", 'echo $$ $(id -u); exec "$@"', "-"]
    arguments = ["buildah", "run", f"--volume={mounts}:/pod:ro", container, *print_pid_and_user]
    arguments += [*config["Entrypoint"], *config["Cmd"], *options, f"--operator={operator}"]
    pipe = subprocess.PIPE
    process = await asyncio.create_subprocess_exec(*arguments, stdin=subprocess.DEVNULL, stdout=pipe, stderr=pipe)
    pid, user = map(int, (await process.stdout.readline()).split())  # chroot isolation shares the process IDs
    try:
        assert user == 65532  # the image's user, which is not root
        async with AsyncClient(base_url=await read_url(process), timeout=REAL_TIMEOUT) as client:
            assert (await client.get("/readyz")).status_code == 200
            plural = "projects" if operator == "aruba" else "components"
            assert (await client.post(f"/v2/{plural}/sync", json={})).status_code == 400  # the body is invalid
    finally:
        with suppress(ProcessLookupError):
            os.kill(pid, signal.SIGTERM)
        await process.communicate()
    assert process.returncode == 0


@pytest.mark.usefixtures("buildah")
def test_the_wheel_brings_all_that_its_commands_need_to_a_machine_with_only_python(tmp_path):
    wheel = build_wheel(tmp_path / "wheel")
    sources = {
        str(file.relative_to(REPO_ROOT)) for file in REPO_ROOT.glob("hooks/**/*.*") if "__pycache__" not in file.parts
    }
    with zipfile.ZipFile(wheel) as archive:
        assert sources <= set(archive.namelist())
    container = run("buildah", "from", debian.BASE)  # an image with only Python
    shell = ["buildah", "run", f"--volume={wheel.parent}:/wheel:ro", container, "sh", "-ec"]
    run(*shell, "python -m pip install --no-compile /wheel/*.whl")
    assert run(*shell, "kubectl aruba --version") == f"kubectl aruba {__version__}"
    run(*shell, "; ".join(f"aruba-hooks {command} --help" for command in COMMANDS))
    run(*shell, "aruba-hooks demo")
    render = "cd /usr/local/lib/*/*/hooks/cli/demo; aruba-hooks render -f component.yaml --files chart 2>&1"
    hint = run(*shell, f"{render} || true").split("`")[1]
    assert hint.endswith(f"-m pip install '/wheel/{wheel.name}[component]'")
    run(*shell, f"{hint} --no-compile")
    assert "kind: Deployment" in run(*shell, render)
    # Debian's Python is older than that of the other tests, and its regular expressions behave differently.
    substitute = 'from hooks.component.render.envsubst import expand; print(expand("a ${b}", {"b": "c"}))'
    assert run("buildah", "run", container, "python", "-c", substitute) == "a c"
