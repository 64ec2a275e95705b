"""Generates `metacontroller/overlays/*` and `component-operator/overlay` from the charts with fixed values.

`python -m tools.overlays --write` writes the files; without `--write` it compares them.

The overlays leave out:

- the CRDs, since `kubectl delete -k` would delete them, all objects, and their cloud resources;
- the Namespace, since it contains the user's Secrets and possibly objects;
- Helm's own labels.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Iterator, Mapping
from pathlib import Path
from types import MappingProxyType

import yaml

from hooks.aruba.kinds import discover
from hooks.manifests.yaml_writer import to_yaml
from tools.charts import COMPONENT_RELEASE, REPO_ROOT, Object, merge_values, render_chart

FOLDER = "metacontroller/overlays"
IMAGE_NAME = "aruba-cloud-operator"
"""The name that `images:` in a kustomization replaces."""
BANNER = "# Written by `python -m tools.overlays --write` from the chart: do not edit.\n"
_HELM_LABELS = re.compile(r"^ *(app\.kubernetes\.io/managed-by|helm\.sh/chart): .*\n", re.MULTILINE)
_BLANK = re.compile(r"^[ \t]*\n", re.MULTILINE)
TEMPLATE_ORDER = (
    "serviceaccount", "rbac", "configmap", "access", "admission", "service", "networkpolicy", "deployment",
    "poddisruptionbudget", "monitoring", "compositecontrollers",
)  # fmt: skip
"""The templates in an order that is easy to read. No object comes before one that it needs."""

_BASE_VALUES: Object = {
    "image": {"repository": IMAGE_NAME},
    "crds": {"enabled": False},
    "config": {"existingSecret": "aruba-operator-secret"},
    "hookAuth": {"token": {"existingSecret": "aruba-hook-token"}},
}
_VAULT_VALUES: Object = {
    "config": {"auth": {"mode": "multi", "multi": {"vault": {"address": "https://vault.example:8200"}}}}
}
OVERLAYS: Mapping[str, Object] = MappingProxyType(
    {"direct": _BASE_VALUES, "vault": merge_values(_BASE_VALUES, _VAULT_VALUES)}
)
"""The values for each overlay."""
COMPONENT_FOLDER = "component-operator/overlay"
COMPONENT_VALUES: Object = {
    "image": {"repository": "component-operator"},
    "crds": {"install": False},
    "hookAuth": {"token": {"existingSecret": "component-hook-token"}},
    "options": {"defaultServiceAccount": "deployer"},
    "uninstallCheck": {"enabled": False},
}

KUSTOMIZATION = """\
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - operator.yaml
"""


def generate_files() -> dict[str, str]:
    """Returns the text of each file by its path in the repository."""
    generated = {}
    folders = {f"{FOLDER}/{name}": render_chart(values) for name, values in OVERLAYS.items()}
    folders[COMPONENT_FOLDER] = render_chart(COMPONENT_VALUES, *COMPONENT_RELEASE)
    for folder, templates in folders.items():
        generated[f"{folder}/kustomization.yaml"] = BANNER + KUSTOMIZATION
        generated[f"{folder}/operator.yaml"] = BANNER + "---\n".join(_ordered_documents(templates))
    for group in discover().groups:
        generated |= {f"{FOLDER}/{group}/{name}": BANNER + text for name, text in _group_component(group).items()}
    return generated


def _group_component(group: str) -> dict[str, str]:
    """Returns a Kustomize component that adds a group of kinds to an overlay. It only appends, so groups combine."""
    before, after = (_render_objects(merge_values(_BASE_VALUES, {"kindGroups": groups})) for groups in ([], [group]))
    added = [item for key, item in after.items() if key not in before]
    for item in added:
        item["metadata"]["annotations"] = {"kind-group": group}
    patches = [
        {"target": {"kind": kind, "name": name}, "patch": to_yaml(operations)}
        for (kind, name), item in before.items()
        if kind not in ("Deployment", "ConfigMap") and (operations := list(_append_patch(item, after[kind, name], "")))
    ]
    source = {"kind": added[0]["kind"], "name": added[0]["metadata"]["name"]}
    variable = {
        "select": {"kind": "Deployment", "labelSelector": f"app.kubernetes.io/name={IMAGE_NAME}"},
        "fieldPaths": ["spec.template.spec.containers.0.env.[name=ARUBA_KIND_GROUPS].value"],
        "options": {"create": True, "delimiter": ",", "index": 99},
    }
    component = {
        "apiVersion": "kustomize.config.k8s.io/v1alpha1",
        "kind": "Component",
        "resources": ["compositecontrollers.yaml"],
        "patches": patches,
        "replacements": [{"source": source | {"fieldPath": "metadata.annotations.kind-group"}, "targets": [variable]}],
    }
    return {"kustomization.yaml": to_yaml(component), "compositecontrollers.yaml": "---\n".join(map(to_yaml, added))}


def _render_objects(values: Object) -> dict[tuple[str, str], Object]:
    """Renders the chart's objects by kind and name, without those that metacontroller/secrets has."""
    templates = {path: text for path, text in render_chart(values).items() if Path(path).stem != "connection-secrets"}
    found = (yaml.load(text, yaml.CSafeLoader) for text in _ordered_documents(templates))
    return {(item["kind"], item["metadata"]["name"]): item for item in found if item}


def _append_patch(before: object, after: object, path: str) -> Iterator[Object]:
    """Yields a JSON patch with the items by which lists have grown. Any other change is the same for all groups."""
    if isinstance(before, dict) and isinstance(after, dict):
        for key, value in before.items():
            yield from _append_patch(value, after[key], f"{path}/{key}")
    elif isinstance(before, list) and isinstance(after, list):
        for index, value in enumerate(before):
            yield from _append_patch(value, after[index], f"{path}/{index}")
        yield from ({"op": "add", "path": f"{path}/-", "value": value} for value in after[len(before) :])
    elif before != after:
        yield {"op": "replace", "path": path, "value": after}


def _ordered_documents(templates: Mapping[str, str]) -> Iterator[str]:
    found = {Path(path).stem: text for path, text in templates.items() if path.endswith(".yaml")}
    unknown = [name for name, text in found.items() if name not in TEMPLATE_ORDER and text.strip()]
    if unknown:
        raise ValueError(f"no place in an overlay is known for what these templates render: {', '.join(unknown)}")
    for name in TEMPLATE_ORDER:
        for document in re.split(r"^---\n", found.get(name, ""), flags=re.MULTILINE):
            if text := strip_helm_labels(document):
                yield text


def strip_helm_labels(text: str) -> str:
    """Returns the text of an object without Helm's labels and without blank lines."""
    stripped = _BLANK.sub("", _HELM_LABELS.sub("", text)).rstrip()
    return f"{stripped}\n" if stripped else ""


def find_extra_files(root: Path, generated: Mapping[str, str]) -> list[str]:
    """Returns files in the folder that are not generated."""
    found = (path.relative_to(root).as_posix() for path in (root / FOLDER).rglob("*") if path.is_file())
    return sorted(set(found) - set(generated))


def find_outdated(root: Path, generated: Mapping[str, str]) -> list[str]:
    """Returns the files that differ from the chart."""
    outdated = [
        path for path, text in generated.items() if not (root / path).is_file() or (root / path).read_text() != text
    ]
    return [*outdated, *find_extra_files(root, generated)]


def write_files(root: Path, generated: Mapping[str, str]) -> None:
    for path in find_extra_files(root, generated):
        (root / path).unlink()
    for path, text in generated.items():
        (root / path).parent.mkdir(parents=True, exist_ok=True)
        (root / path).write_text(text, encoding="utf-8")


def main(args: list[str], root: Path = REPO_ROOT) -> int:
    if args not in ([], ["--write"]):
        sys.stderr.write("usage: python -m tools.overlays [--write]\n")
        return 2
    generated = generate_files()
    if args:
        write_files(root, generated)
    for path in (outdated := find_outdated(root, generated)):
        sys.stdout.write(f"{path}: differs from what the chart renders. Run: make generate\n")
    return 1 if outdated else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
