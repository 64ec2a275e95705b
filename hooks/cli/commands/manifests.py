"""`manifests`: prints or writes the files that the package carries, so that nobody needs a checkout."""

import filecmp
import sys
from argparse import Namespace
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path

from hooks.cli.installation.operators import OPERATORS, OperatorInfo
from hooks.cli.machine.package import PACKAGE, data_root
from hooks.cli.output.formatting import report_failure
from hooks.cli.usage.manifests import FLUX_POLICY_PART, IMAGE_PART
from hooks.cli.usage.options import BOTH
from hooks.common.text import list_first

SHOP_EXAMPLE = "examples/shop"
CLUSTER_FILE = "cluster.yaml"
"""The file of the example that makes a cluster follow its repository."""
_IMAGE_FILES = (
    "Containerfile .dockerignore pyproject.toml README.md LICENSE hooks/**/* "
    "crds/README.md helm/README.md component-operator/**/README.md "
    "requirements/build.txt requirements/runtime.txt requirements/runtime-component.txt "
    "requirements/kustomize/* tools/go/*.py"
)


def run(args: Namespace) -> int:
    """Returns 0, 1 if a file cannot be written, or 2 if the arguments do not fit."""
    if args.part == FLUX_POLICY_PART:
        return _print_flux_policy(args)
    if args.namespace or args.flux_namespace:
        return report_failure("manifests", f"--namespace and --flux-namespace work only with {FLUX_POLICY_PART}")
    operators = [info for name, info in OPERATORS.items() if args.operator in (name, BOTH)]
    if args.to:
        return _write_files(dict(find_packaged_files(_part_patterns(args.part, operators))), args.to, args.force)
    if args.part not in operators[0].printed_files:
        parts = ", ".join((*operators[0].printed_files, FLUX_POLICY_PART))
        return report_failure("manifests", f"specify a part to print ({parts}), or write files with --to DIR")
    groups = args.kind_groups if any(info.chart.has_kind_groups for info in operators) else ()
    grouped = _group_patterns(args.part, groups)
    for _, file in find_packaged_files((*(info.printed_files[args.part] for info in operators), *grouped)):
        if file.name != "kustomization.yaml":
            sys.stdout.buffer.write(b"---\n" + file.read_bytes())
    return 0


def _print_flux_policy(args: Namespace) -> int:
    from hooks.component.manifests.flux_policy import render_flux_policy  # noqa: PLC0415 - other parts need no operator

    if args.to:
        return report_failure("manifests", f"{FLUX_POLICY_PART} can only be printed: remove --to")
    sys.stdout.write(render_flux_policy(args.namespace, args.flux_namespace))
    return 0


def _group_patterns(part: str, groups: Sequence[str]) -> list[str]:
    if part == "controllers" and groups:
        return [f"metacontroller/{folder}/*.yaml" for folder in ("secrets", *groups)]
    return [f"crds/{group}/*.yaml" for group in groups if part == "crds"]


def _part_patterns(part: str | None, operators: Sequence[OperatorInfo]) -> list[str]:
    if part and part != IMAGE_PART:
        return [info.written_files[part] for info in operators]
    if part is None and len(operators) == 1:
        return list(operators[0].written_files.values())
    return [_IMAGE_FILES, *(patterns for info in OPERATORS.values() for patterns in info.written_files.values())]


def find_packaged_files(patterns: Iterable[str]) -> Iterator[tuple[str, Path]]:
    """Yields each file with its path in a checkout."""
    for pattern in " ".join(patterns).split():
        root = PACKAGE.parent if pattern.startswith("hooks/") else data_root()
        for file in sorted(root.glob(pattern)):
            path = file.relative_to(root)
            if file.is_file() and "__pycache__" not in path.parts and not path.is_relative_to("hooks/carried"):
                yield path.as_posix(), file


def _write_files(files: dict[str, Path], folder: Path, force: bool) -> int:
    try:
        existing = {name for name in files if (folder / name).exists()}
        differing = sorted(name for name in existing if not filecmp.cmp(folder / name, files[name], shallow=False))
        if differing and not force:
            advice = "pass an empty folder to --to, or overwrite them with --force"
            return report_failure(
                "manifests", f"{folder} has different versions of {list_first(differing)}: {advice}", code=1
            )
        for name in (files.keys() - existing) | set(differing):
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_bytes(files[name].read_bytes())
    except OSError as error:
        return report_failure("manifests", f"cannot write {error.filename}: {error.strerror}", code=1)
    print(f"Wrote {len(files)} files to {folder}: {' '.join(sorted({name.partition('/')[0] for name in files}))}")
    return 0
