"""The names that programs may import. tests/compat compares the exports with those of the latest release."""

from __future__ import annotations

import ast
from importlib import import_module
from pathlib import Path

from hooks.aruba import model
from tests.support.pages import REPO_ROOT
from tests.support.releases import WITH_PROMISED_IMPORT_PATHS, extract_release

PROMISED_EXPORTS = """
    Accepted Action Added At AtLeast AtMeta BaseSpec ByName CaseInsensitive Check Collection Column CommonSpec
    CommonStatus Confidential ConnectedStatus ConnectionSecret DefaultFrom Download Exclusive Follows From Grows
    Holder Ignored Impossible InDbaasSpec InKmsSpec InVpcSpec Inherited Invocation Keyed Kind Live LocatedSpec Names
    Of OfSource OfVolumeSpec OnDelete Output Overwrites PASSWORD Part Pointer Prerequisite Put ReadBy Rebuild Ref
    ReferenceCheck Refusal RegionalSpec Remote Replace ReportedContents Resize ResizeRecord Rotate RotatingStatus
    Schema SecretKey Seed SeedMinimum Seen Sibling Source States Supplies Switch TagInName To Translation USER_DATA
    Unless UsedBy Version Within
""".split()


def test_the_model_exports_exactly_the_promised_declarations():
    assert sorted(model.__all__) == PROMISED_EXPORTS
    assert all(hasattr(model, name) for name in PROMISED_EXPORTS)


def test_every_public_class_of_the_modules_kind_and_marks_is_exported():
    defined = {name for module in ("kind", "marks") for name in classes(REPO_ROOT / f"hooks/aruba/model/{module}.py")}
    assert defined <= set(PROMISED_EXPORTS)


def test_every_released_import_path_into_the_model_still_works(tmp_path):
    extract_release(WITH_PROMISED_IMPORT_PATHS, tmp_path, "hooks/aruba/model")
    files = sorted(tmp_path.glob("hooks/aruba/model/[a-z]*.py"))
    paths = [(f"hooks.aruba.model.{file.stem}", name) for file in files for name in importable(file)]
    assert len(paths) > 300  # the search has found the modules
    assert [path for path in paths if not hasattr(import_module(path[0]), path[1])] == []


def statements(file: Path) -> list[ast.stmt]:
    return ast.parse(file.read_text("utf-8")).body


def classes(file: Path) -> list[str]:
    return [node.name for node in statements(file) if isinstance(node, ast.ClassDef) and node.name[0] != "_"]


def importable(file: Path) -> list[str]:
    """Returns the public names that a module defines, or imports from this project."""
    names = []
    for node in statements(file):
        if isinstance(node, ast.ClassDef | ast.FunctionDef):
            names.append(node.name)
        elif isinstance(node, ast.Assign | ast.AnnAssign):
            targets = node.targets if isinstance(node, ast.Assign) else [node.target]
            names += [part.id for target in targets for part in ast.walk(target) if isinstance(part, ast.Name)]
        elif isinstance(node, ast.ImportFrom) and node.module.startswith("hooks"):
            names += [alias.name for alias in node.names]
    return [name for name in names if name[0] != "_"]
