"""The lists in the reference that claim to be complete agree with the code."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from dataclasses import fields

import pytest
import yaml

from hooks.aruba.engine.report.events import REPORTED_REASONS
from hooks.aruba.kinds import discover
from hooks.aruba.manifests import access as cloud_access
from hooks.aruba.model.annotations import ALL_ANNOTATIONS
from hooks.aruba.model.moves import MOVED
from hooks.aruba.model.phases import Phase
from hooks.aruba.schedules.model import SCHEDULE, SCHEDULE_GROUP
from hooks.aruba.settings import Settings
from hooks.component.manifests import access as component_access
from hooks.component.settings import Settings as ComponentSettings
from tests.docs.messages import PROGRESS_REASONS
from tests.properties.no_dead_ends.reasons import CAMEL_CASE, reasons_in_source
from tests.support.pages import REPO_ROOT

CATALOG = discover()
NOT_REASONS_OF_READY = {
    *("Ready", "Stalled", "LastRunFailed", "CloudUnreadable", "True", "False"),  # conditions and their values
    *("ConsentRequired", "DataClaimed"),  # reasons of the condition DeletionBlocked
    "ResourceMustExist",  # a rule of validation
}


def read_section(page: str, title: str = "") -> str:
    """Returns the text below a heading of the second level, or the whole page."""
    text = (REPO_ROOT / "docs" / page).read_text(encoding="utf-8")
    return text.split(f"\n## {title}\n")[1].split("\n## ")[0] if title else text


def quoted_words(text: str) -> set[str]:
    return set(re.findall(r"`([^`]+)`", text))


def first_cells(text: str) -> set[str]:
    return set(re.findall(r"^\| \[?`([^`]+)`", text, re.MULTILINE))


def camel_case_texts(node: ast.AST) -> set[str]:
    constants = (inner.value for inner in ast.walk(node) if isinstance(inner, ast.Constant))
    return {value for value in constants if isinstance(value, str) and CAMEL_CASE.fullmatch(value)}


def named_reasons() -> Iterator[str]:
    """Yields the reasons that are declared as constants."""
    for path in (*REPO_ROOT.glob("hooks/aruba/engine/**/*.py"), REPO_ROOT / "hooks/aruba/model/reasons.py"):
        for node in ast.parse(path.read_text()).body:
            if isinstance(node, ast.Assign) and isinstance(node.value, ast.Constant | ast.Tuple):
                yield from camel_case_texts(node)


def reasons_of_contents() -> Iterator[str]:
    """Yields the reasons that the engine derives from the name of a collection, such as `KeysExist`."""
    for kind in CATALOG:
        collections = [holder.collection.rpartition("/")[2] for holder in kind.held_by]
        if kind.holds_data:
            collections += [child.collection.name for child in CATALOG.children(kind) if child.holds_data]
        yield from (f"{collection.capitalize()}Exist" for collection in collections)


@pytest.mark.sweep
@pytest.mark.core
def test_the_page_of_messages_has_every_reason_of_cloud_objects() -> None:
    """If this fails, add a situation to one of the modules `situations_*`, and write the page again."""
    of_schedules = camel_case_texts(ast.parse((REPO_ROOT / "hooks/aruba/schedules/report.py").read_text()))
    of_engine = {*reasons_in_source(), *REPORTED_REASONS, *named_reasons(), *reasons_of_contents(), MOVED}
    entries = re.findall(r"^### (\w+)$", read_section("reference/messages.md", "Cloud objects"), re.MULTILINE)
    assert {*entries, *PROGRESS_REASONS} == (of_engine | of_schedules) - NOT_REASONS_OF_READY


def test_every_phase_has_a_row() -> None:
    first_table = read_section("reference/phases.md").split("\n| Phase |")[1].split("\n\n")[0]
    assert first_cells(first_table) == set(Phase)


def test_every_annotation_is_in_a_table() -> None:
    rows = [line for line in read_section("reference/annotations.md").splitlines() if line.startswith("| ")]
    documented = quoted_words("".join(row.split(" | ")[0] for row in rows))
    assert {name.removeprefix("arubacloud.com/") for name in ALL_ANNOTATIONS} - documented == set()


def test_each_group_lists_its_kinds() -> None:
    rows = re.findall(r"\n\| `(\w+)` \| (.*) \|", read_section("operate/install.md", "Enable more kinds"))
    documented = {(group, kind) for group, kinds in rows for kind in kinds.split(", ")}
    assert documented == {(kind.group, str(kind)) for kind in CATALOG if kind.group} | {(SCHEDULE_GROUP, SCHEDULE.kind)}


def test_the_guide_names_the_kinds_with_data() -> None:
    sentence = re.split(r"\*kinds with\sdata\* are ", read_section("operate/deletion.md"))[1].split(".")[0]
    assert set(re.findall(r"[A-Z]\w+", sentence)) == {str(kind) for kind in CATALOG if kind.holds_data}


def test_every_admission_policy_has_a_row() -> None:
    values = yaml.safe_load((REPO_ROOT / "helm/aruba-cloud-operator/values.yaml").read_text())
    always_on = {cloud_access.ACCESS_POLICY, cloud_access.TENANTS_POLICY, component_access.ACCESS_POLICY}
    always_on.add(component_access.INPUTS_POLICY)
    assert first_cells(read_section("operate/install.md", "Access policies")) == always_on
    assert first_cells(read_section("operate/install.md", "Admission policies")) == {*values["admission"]}


def test_the_page_on_teams_names_every_strict_value() -> None:
    section = read_section("operate/teams.md", "Restrict the Component operator")
    for path in REPO_ROOT.glob("helm/*/values-strict.yaml"):
        names = [f"{block}.{key}" for block, values in yaml.safe_load(path.read_text()).items() for key in values]
        assert [name for name in names if f"`{name}" not in section] == []


@pytest.mark.parametrize(("operator", "settings"), [("Aruba", Settings), ("Component", ComponentSettings)])
def test_the_settings_that_must_not_be_empty_are_listed(operator: str, settings: type) -> None:
    item = read_section("reference/settings.md").split(f"\n- For the {operator} operator, these are ")[1]
    named = quoted_words(item.split(".\n")[0])
    keys = {field.name.replace("_", "-"): field.metadata.get("protects") for field in fields(settings)}
    if "-policy" in named:
        named = named - {"-policy"} | {key for key in keys if key.endswith("-policy")}
    assert named == {key for key, protects in keys.items() if protects}
