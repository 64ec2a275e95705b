"""Renders the charts and manages their releases with Helm's own library, so that they are ordinary Helm releases."""

from __future__ import annotations

import asyncio
import json
import sys
from pathlib import Path
from subprocess import CompletedProcess, run
from tempfile import TemporaryDirectory
from typing import NamedTuple

from helm_python import Chart, Config, HelmError, HelmNotFoundError, HelmValuesError

from hooks.cli.connection.kubeconfigs import ClusterAccess
from hooks.cli.installation.operators import INSTALL_LABELS, OperatorChart
from hooks.cli.installation.releases.helm_access import lend_access
from hooks.cli.installation.releases.helm_process import HelmAction
from hooks.cli.installation.webhooks import belongs_to_webhooks
from hooks.cli.machine.package import PACKAGE
from hooks.cli.objects.object_client import CommandError
from hooks.common.kube_types.merging import merge_applied
from hooks.common.kube_types.objects import Raw
from hooks.common.parsing.documents import merge_values, read_objects
from hooks.common.text import one_line

MAX_HISTORY = 10
"""Helm's own default."""
_BOOTSTRAP = (
    "import sys; sys.path[:] = sys.argv[1:]; from hooks.cli.installation.releases.helm_process import main; main()"
)
"""Through its link, the interpreter may not find its virtual environment, so it gets the search path."""


class Release(NamedTuple):
    """The last revision of a Helm release. `values` are those of the last revision that succeeded, if there is one."""

    chart: str
    version: str
    revision: int
    status: str
    values: Raw
    objects: list[Raw]


def render_chart(chart: OperatorChart, release: str, namespace: str, values: Raw) -> list[Raw]:
    """Returns the objects of a chart without a cluster. Raises `CommandError` if the chart refuses the values."""
    try:
        with Chart.load(chart.folder) as loaded:
            loaded.validate_schema(values)
            files = loaded.render(values, name=release, namespace=namespace)
    except HelmValuesError as error:
        cause = str(error).removeprefix(f"{chart.name}:").strip()
        step = f"Correct the value, or remove a stored one with --set {chart.operator}.PATH=null"
        raise CommandError(f"the chart {chart.name} refuses its values: {cause}. {step}") from None
    except HelmError as error:
        cause = str(error).partition("): ")[2] if str(error).startswith("execution error") else str(error)
        raise CommandError(f"the chart {chart.name} refuses its values: {cause.strip()}") from None
    return _parse("\n---\n".join(text for name, text in sorted(files.items()) if name.endswith(".yaml")))


def effective_values(chart: OperatorChart, values: Raw) -> Raw:
    """Returns the values together with the chart's defaults. A value that `null` removes has its default too."""
    with Chart.load(chart.folder) as loaded:
        without_nulls = merge_applied({}, values)
        return merge_values(loaded.values, without_nulls)


def chart_metadata(chart: OperatorChart) -> Raw:
    with Chart.load(chart.folder) as loaded:
        return loaded.metadata


def metacontroller_crds(chart: OperatorChart) -> list[Raw]:
    """Returns the CRDs that Helm installs with the chart's Metacontroller. They are not part of a render."""
    return _parse((chart.folder / "charts/metacontroller/crds/kinds.yaml").read_text("utf-8"))


class Helm:
    """The releases of one cluster. A change that has begun finishes even after Ctrl-C, so no release stays locked."""

    def __init__(self, access: ClusterAccess) -> None:
        self._access = access

    async def read(self, name: str, namespace: str) -> Release | None:
        try:
            return await asyncio.to_thread(self._read, name, namespace)
        except HelmNotFoundError:
            return None
        except HelmError as error:
            raise CommandError(f"cannot read the Helm release {namespace}/{name}: {error}") from None

    async def install(
        self, chart: OperatorChart, name: str, namespace: str, values: Raw, *, force_conflicts: bool, skip_crds: bool
    ) -> None:
        """Installs a release. It may replace the history that `helm uninstall --keep-history` has left.

        `skip_crds` leaves out Metacontroller's CRDs. Those of the operator are templates.
        """
        options = {"namespace": namespace, "replace": True, "skip_crds": skip_crds}
        options |= {"labels": dict(INSTALL_LABELS), "force_conflicts": force_conflicts}
        await _run(self._access, HelmAction("install", name, namespace, options, str(chart.folder), values))

    async def upgrade(
        self, chart: OperatorChart, name: str, namespace: str, values: Raw, *, force_conflicts: bool
    ) -> None:
        options = {"namespace": namespace, "reset_values": True, "max_history": MAX_HISTORY}
        options |= {"labels": dict(INSTALL_LABELS), "force_conflicts": force_conflicts}
        await _run(self._access, HelmAction("upgrade", name, namespace, options, str(chart.folder), values))

    async def uninstall(self, name: str, namespace: str) -> None:
        """Uninstalls without the chart's hook, which would refuse while Components exist."""
        await _run(self._access, HelmAction("uninstall", name, namespace, {"disable_hooks": True}))

    def _read(self, name: str, namespace: str) -> Release:
        with lend_access(self._access) as connection, Config(**connection, namespace=namespace) as config:
            last, metadata = config.status(name), config.get_metadata(name)
            succeeded = [item["revision"] for item in config.history(name) if item["status"] == "deployed"]
            values = config.get_values(name, revision=max(succeeded, default=None)) or {}
        objects = _parse(last.get("manifest") or "")
        return Release(metadata["chart"], metadata["version"], last["revision"], last["status"], values, objects)


async def _run(access: ClusterAccess, action: HelmAction) -> None:
    """Runs the action in a session of its own, which Ctrl-C does not reach. The thread keeps this process waiting."""

    def run_process() -> CompletedProcess[str]:
        with TemporaryDirectory() as folder, lend_access(access) as connection:
            (program := Path(folder, "helm")).symlink_to(sys.executable)
            command = [str(program), "-I", "-X", "utf8", "-c", _BOOTSTRAP, *filter(None, sys.path), str(PACKAGE.parent)]
            text = json.dumps([connection, action])
            return run(command, input=text, capture_output=True, encoding="utf-8", start_new_session=True, check=False)  # noqa: S603

    done = await asyncio.to_thread(run_process)
    if done.returncode:
        cause = done.stdout.strip() or done.stderr.strip().rpartition("\n")[2] or f"exit code {done.returncode}"
        is_conflict = action.verb == "upgrade" and "Apply failed with" in cause  # Helm's library gives only a text
        step = (
            "To overwrite these fields, add --force-conflicts"
            if is_conflict
            else "Fix the cause, and run the command again"
        )
        raise CommandError(f"cannot {action.verb} the Helm release {action.release}: {one_line(cause, 1500)}. {step}")


def has_webhooks(release: Release) -> bool:
    """Whether a release is one of this project. SAP's chart has the same name as that of the Component operator."""
    return any(map(belongs_to_webhooks, release.objects))


def _parse(text: str) -> list[Raw]:
    return [item for _, item in read_objects({"the chart": text.encode()}, lambda _: None)]
