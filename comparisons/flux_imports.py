"""`make compare-imports`: compares the render of each imported Kustomization with `flux build`.

Flux alone finds the nested Kustomizations. A variable of a ConfigMap or a Secret has a made-up value in both renders.
"""

from __future__ import annotations

import asyncio
import json
import re
import shutil
import subprocess
import sys
from collections import Counter
from contextlib import aclosing
from pathlib import Path
from tempfile import TemporaryDirectory

from hooks.cli.checkout.source_folder import SourceFolder
from hooks.cli.usage.render import KUBE_VERSION
from hooks.common.kube_types.tool_keys import FLUX_KUSTOMIZATION
from hooks.common.parsing.documents import read_objects
from hooks.component.model.faults import Fault
from hooks.component.planning.offline import ClusterFacts, load_offline, read_manifests
from hooks.component.render.pool import WorkerPool
from hooks.component.render.process import WorkerProcess
from hooks.component.render.renderer import Renderer
from tests.e2e.programs import binary
from tests.support.component.flux_objects import FLUX_GROUPS, flux_object
from tests.support.rendering import EPOCH

EQUAL, REPORTED, OTHER_SOURCE, ENCRYPTED, FAULT = "equal", "named by import", "in another source", "encrypted", "FAULT"
"""The verdicts. REPORTED is a difference that `import` has reported as an error or as left out."""


def parse(text: bytes) -> list[dict]:
    return [obj for _, obj in read_objects({"output": text})]


def flux_build(kustomization: dict, folder: Path, scratch: Path) -> list[dict] | str:
    """Returns the objects without Flux's labels, or the error."""
    (file := scratch / "kustomization.json").write_text(json.dumps(kustomization))
    name, namespace = (kustomization["metadata"][part] for part in ("name", "namespace"))
    arguments = ["build", "ks", name, "-n", namespace, "--dry-run", f"--path={folder}", f"--kustomization-file={file}"]
    offline = {"PATH": "", "HTTPS_PROXY": "127.0.0.1:1", "HTTP_PROXY": "127.0.0.1:1"}  # remote bases must fail
    result = subprocess.run([binary("flux"), *arguments], capture_output=True, check=False, env=offline)
    objects = [] if result.returncode else parse(result.stdout)
    for meta in (obj["metadata"] for obj in objects):
        meta["labels"] = {key: value for key, value in meta["labels"].items() if key not in FLUX_KUSTOMIZATION}
    return result.stderr.decode() if result.returncode else objects


def by_name(objects: list[dict]) -> dict[str, dict]:
    """An empty map of labels or annotations counts as none."""
    normalised = [
        obj | {"metadata": {key: value for key, value in obj["metadata"].items() if value}} for obj in objects
    ]
    return {
        f"{obj['apiVersion']} {obj['kind']} {obj['metadata'].get('namespace')}/{obj['metadata']['name']}": obj
        for obj in normalised
    }


class Comparison:
    """Imports a repository, and compares each Kustomization in it. `scratch` is a folder for temporary files."""

    def __init__(self, top: Path, folder: str, scratch: Path) -> None:
        self._scratch, self._files = scratch, SourceFolder(top)
        self._copy = Path(
            shutil.copytree(top, scratch / "source", ignore=shutil.ignore_patterns(".git"), symlinks=True)
        )
        self._output = scratch / "imported"
        arguments = ["import", "--flux", "-f", top / folder, "--files", top, "--output", self._output]
        result = subprocess.run([sys.executable, "-m", "hooks", *arguments], capture_output=True, check=False)
        assert b"can be switched" in result.stderr, result.stderr.decode()
        top_level = flux_build(flux_object("Kustomization"), self._copy / folder, scratch)
        assert not isinstance(top_level, str), top_level
        self._objects = by_name(top_level)

    async def run(self) -> dict[str, tuple[str, str]]:
        """Returns the verdict and its details for each Kustomization."""
        results: dict[str, tuple[str, str]] = {}
        async with aclosing(WorkerPool([WorkerProcess()])) as pool:
            while name := next((name for name in self._kustomizations() if name not in results), None):
                results[name] = await self._compare(self._objects[name], Renderer(pool))
        return results

    def _kustomizations(self) -> list[str]:
        """Those of an ExternalArtifact come last, because another one can apply their generator."""
        names = [
            name for name, obj in self._objects.items() if obj["apiVersion"].startswith(FLUX_GROUPS["Kustomization"])
        ]
        return sorted(names, key=lambda name: self._objects[name]["spec"]["sourceRef"]["kind"] == "ExternalArtifact")

    async def _compare(self, kustomization: dict, renderer: Renderer) -> tuple[str, str]:
        namespace, name = (kustomization["metadata"][part] for part in ("namespace", "name"))
        if not (file := self._output / f"{namespace}_{name}.yaml").exists():
            left_out = self._output / "left-out.txt"
            is_named = left_out.exists() and f"Kustomization {namespace}/{name} is left out" in left_out.read_text()
            return (REPORTED if is_named else FAULT), "no Component"
        notes = re.findall(r"(?m)^# (?:error|note): (.*)", file.read_text())
        if any("are not here" in note for note in notes):
            return OTHER_SOURCE, ""
        wanted, variables = self._build_with_variables(kustomization)
        self._objects |= {} if isinstance(wanted, str) else by_name(wanted)
        manifests = read_manifests([("", obj) for obj in (*parse(file.read_bytes()), *variables)])
        if kustomization["spec"].get("decryption"):
            return ENCRYPTED, ""
        facts = ClusterFacts(KUBE_VERSION, api_versions=[], revision=1, seed=b"seed", now=EPOCH)
        offline = await load_offline(manifests, self._files, facts)
        if isinstance(fault := await offline.preview(renderer), Fault) or isinstance(wanted, str):
            problem = fault.text if isinstance(fault, Fault) else f"only Flux fails: {wanted}"
        else:
            ours, theirs = by_name((await offline.render(renderer)).objects), by_name(wanted)
            problem = ", ".join(sorted(key for key in ours | theirs if ours.get(key) != theirs.get(key)))
        return (EQUAL if not problem else REPORTED if "# error:" in file.read_text() else FAULT), problem

    def _build_with_variables(self, kustomization: dict) -> tuple[list[dict] | str, list[dict]]:
        """Returns Flux's objects, and the ConfigMaps and Secrets with the variables that it got."""
        spec, namespace = kustomization["spec"], kustomization["metadata"]["namespace"]
        folder = self._source(spec["sourceRef"]) / spec.get("path", "").strip("/")
        post_build = spec.get("postBuild", {})
        if not post_build.get("substituteFrom"):
            return flux_build(kustomization, folder, self._scratch), []
        plain = flux_build(kustomization | {"spec": spec | {"postBuild": None}}, folder, self._scratch)
        values = dict.fromkeys(re.findall(r"\$\{(\w+)", json.dumps(plain)), "example")
        values = {name: value for name, value in values.items() if not name[0].isdigit()}
        inline = {"substitute": values | post_build.get("substitute", {})}
        return flux_build(kustomization | {"spec": spec | {"postBuild": inline}}, folder, self._scratch), [
            {"apiVersion": "v1", "kind": ref["kind"], "metadata": {"name": ref["name"], "namespace": namespace}}
            | {"data" if ref["kind"] == "ConfigMap" else "stringData": values}
            for ref in post_build["substituteFrom"]
        ]

    def _source(self, ref: dict) -> Path:
        """Returns the files of a source. For an ExternalArtifact, it copies them as its generator would."""
        if ref["kind"] != "ExternalArtifact":
            return self._copy
        generators = (obj["spec"] for obj in self._objects.values() if obj["kind"] == "ArtifactGenerator")
        (artifact,) = (item for spec in generators for item in spec["artifacts"] if item["name"] == ref["name"])
        for copy in artifact["copy"]:
            origin = self._copy / copy["from"].partition("/")[2].removesuffix("**")  # both paths begin with `@ALIAS/`
            shutil.copytree(origin, self._scratch / ref["name"] / copy["to"].partition("/")[2], dirs_exist_ok=True)
        return self._scratch / ref["name"]


def main(top: str, folder: str) -> int:
    with TemporaryDirectory() as scratch:
        results = asyncio.run(Comparison(Path(top).resolve(), folder, Path(scratch)).run())
    for name, (verdict, details) in results.items():
        if verdict != EQUAL:
            print(f"{name}: {verdict} {details}")
    counts = Counter(verdict for verdict, _ in results.values())
    print(f"{len(results)} Kustomizations: {', '.join(f'{count} {verdict}' for verdict, count in counts.items())}")
    return int(FAULT in counts)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
