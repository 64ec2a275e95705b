"""Uses the installed package in another folder, without a checkout."""

from __future__ import annotations

import os
import subprocess
import sys
import zipfile
from pathlib import Path

import pytest

from hooks.cli.bundles.bundle import MAX_BLUEPRINT_BYTES
from tests.e2e.install_environment import install_environment
from tests.e2e.programs import binary
from tests.supply.wheel import build_wheel, install
from tests.support.pages import REPO_ROOT
from tests.support.scripts import PYTHON
from tests.support.waiting import REAL_TIMEOUT

pytestmark = pytest.mark.real_time

FAILS_ON_IMPORT = "raise SystemExit('a file of the user was imported')"
INSTALL_OPERATORS = """
aruba-hooks manifests --to exported
common="--create-namespace --wait --set hookAuth.mode=none,controller.replicas=1"
helm install aruba exported/helm/aruba-cloud-operator -n aruba-system $common -f cloud.yaml \\
    --set metacontroller.enabled=true,image.repository=aruba-cloud-operator,config.existingSecret=key \\
    --set "metacontroller.args={--discovery-interval=1s,--client-go-qps=500,--client-go-burst=1000}"
helm install component exported/helm/component-operator -n component-system $common \\
    --set image.repository=component-operator,metacontroller.namespace=aruba-system \\
    --set metacontroller.serviceAccount=metacontroller
"""
CREATE_CHART = """
helm create app && helm create sub && helm package sub -d app/charts
cat > app/templates/values.yaml <<'END'
{apiVersion: v1, kind: ConfigMap, metadata: {name: values}, data: {text: "{{ .Values.number }} {{ .Values.image }}"}}
END
"""
VALUES = "--set replicaCount=0,sub.replicaCount=0,number=12,image.pullPolicy=null"


def sh(script: str, folder: Path, environ: dict[str, str] | None = None) -> str:
    arguments = ["bash", "-euc", script]
    result = subprocess.run(
        arguments, cwd=folder, env=environ, capture_output=True, text=True, timeout=3 * REAL_TIMEOUT, check=False
    )
    assert result.returncode == 0, result.stdout + result.stderr
    return result.stdout


def test_the_package_from_a_git_url_starts_local_mode_and_deploys_a_chart(tmp_path: Path) -> None:
    """The repository has only the files of the sdist, so that must be complete too."""
    sh(f"{PYTHON} -m hatchling build --target sdist --directory {tmp_path}", REPO_ROOT)
    commit = "git -c user.name=test -c user.email=test@example.com commit -qm all"
    sh(f"mkdir git; cd git; tar xf ../*.tar.gz --strip-components=1; git init -q; git add -f .; {commit}", tmp_path)
    python = install(tmp_path / "venv", f"git+file://{tmp_path}/git")  # a new venv with the package
    (work := tmp_path / "work/hooks").mkdir(parents=True)
    for name in ("__init__.py", "../hooks.py", "../yaml.py", "../json.py"):
        (work / name).write_text(FAILS_ON_IMPORT)  # the user's files have the names of modules that the commands import
    path = [python.parent, Path(sys.executable).parent, binary("helm").parent, os.environ["PATH"]]
    script = """
        kubectl component local > welcome & trap 'kill $!; wait' EXIT
        until grep -q Ctrl-C welcome; do kill -0 $!; sleep 0.1; done
        helm create myapp
        kubectl component deploy myapp ./myapp --local
        kubectl component deploy myapp ./myapp --local --set replicaCount=2,serviceAccount.create=false
        aruba-hooks deploy myapp myapp
        aruba-hooks local 2>&1 || echo "exit code $?"
        aruba-hooks demo --operator component
        aruba-hooks manifests --to ../context
    """
    output = sh(script, work.parent, {"HOME": str(tmp_path), "PATH": ":".join(map(str, path))})
    assert "Deployment default/myapp\nNOTES:\n" in output
    assert "\n\nReady: All objects are ready (3)\n" in output
    assert "Removed    ServiceAccount default/myapp" in output
    assert "(3)\nlocal: already running" in output  # the third `deploy` has ended with 3 ready objects
    assert "exit code 2" in output  # of the second `local`

    sh(f"{PYTHON} -m hatchling build --target wheel --directory ../again", tmp_path / "context")
    with zipfile.ZipFile(next(tmp_path.glob("again/*"))) as again, zipfile.ZipFile(build_wheel(tmp_path)) as first:
        assert again.namelist() == first.namelist(), "the written files must be enough to build the image"


async def test_both_operators_are_installed_from_the_wheel(tmp_path: Path) -> None:
    python = install(tmp_path / "venv", build_wheel(tmp_path))
    async with install_environment(tmp_path) as env:  # a new cluster with a simulated node and cloud
        await env.sh("rm -r bin helm crds metacontroller component-operator")  # only the wheel may provide these files
        env.environ = env.environ | {"PATH": f"{python.parent}:{env.environ['PATH']}", "PYTHONPATH": ""}
        env.write("cloud.yaml", env.with_simulator_url("{}"))  # chart values with only the simulator's URLs
        await env.sh("kubectl create namespace aruba-system")
        await env.sh(
            "kubectl -n aruba-system create secret generic key --from-file=client-id --from-file=client-secret"
        )
        await env.sh(INSTALL_OPERATORS)

        env.write(
            "project.yaml", "{apiVersion: arubacloud.com/v1alpha1, kind: Project, metadata: {name: shop}, spec: {}}"
        )
        assert "Ready      Project default/shop" in await env.sh("aruba-hooks deploy cloud project.yaml")
        assert len(await env.cloud_resources()) == 1

        await env.sh(CREATE_CHART)
        env.write("app/large", "x" * (MAX_BLUEPRINT_BYTES - 40_000))  # the chart just fits into a Blueprint
        assert "Deployment default/app-sub" in await env.sh(f"aruba-hooks deploy app app {VALUES}")
        text = await env.sh("kubectl get configmap values -o jsonpath={.data.text}")
        assert f'"{text}"' in await env.sh(f"helm template app app {VALUES}")
        await env.sh("rm -r app/charts app/large")
        assert "Removed    Deployment default/app-sub" in await env.sh(
            "aruba-hooks deploy app app --set replicaCount=0"
        )
