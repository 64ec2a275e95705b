"""The generated reference pages of the kinds are complete, and their links lead somewhere."""

from __future__ import annotations

import re

import pytest
import yaml

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds, page_guidance, samples
from hooks.aruba.manifests.cel_rules import Mutability
from hooks.aruba.manifests.samples import shorten_references
from hooks.component.manifests import field_links
from hooks.component.model.profiles import expand_profile
from hooks.component.model.spec import ComponentSpec
from tests.support.pages import REPO_ROOT
from tools.docs.commands import END
from tools.docs.component_spec import refresh_sections

CATALOG = discover()
CRDS = {crd["spec"]["names"]["kind"]: crd for crd in crds(CATALOG)}


def read_pages(folder: str) -> dict[str, str]:
    """Returns the committed pages by their file name. `make check` fails if they are not the generated ones."""
    return {file.name: file.read_text(encoding="utf-8") for file in (REPO_ROOT / folder).glob("*.md")}


ARUBA_PAGES = read_pages("docs/reference/kinds")
COMPONENT_PAGES = read_pages("docs/reference/component-operator/kinds")
SPEC_PAGE = read_pages("docs/reference/component-operator")["spec.md"]


def spec_section(field: str) -> str:
    return SPEC_PAGE.partition(f"\n## spec.{field}\n")[2].partition("\n## ")[0]


def page(kind: str) -> str:
    return ARUBA_PAGES[f"{kind.lower()}.md"]


def rows(text: str, title: str) -> dict[str, list[str]]:
    """Returns the table below a heading, by its first cell. That cell and the column "Can it change?" lose their links.

    In the Spec of a cloud kind, the other cells are the type (0), "Can it change?" (1) and the description (2).
    """
    section = text.split(f"## {title}\n")[1].split("\n## ", maxsplit=1)[0]
    cells = [
        [c.strip() for c in re.split(r"(?<!\\)\|", line)[1:-1]] for line in section.splitlines() if line[:1] == "|"
    ]
    assert len({len(row) for row in cells}) <= 1
    for row in cells:
        for index in (0, 2) if len(row) == 4 else (0,):  # only a table of 4 columns has "Can it change?"
            row[index] = re.sub(r"^\[(.+)\]\(.+\)$", r"\1", row[index])
    return {row[0].strip("`"): row[1:] for row in cells[2:]}  # without the head and the line below it


def documented_rows(kind: str, title: str) -> dict[str, list[str]]:
    """The rows that a reader finds for a kind: on its own page, or on the common one."""
    own = rows(page(kind), title)
    common = rows(page("common"), title)
    if title == "Spec":
        (listed,) = re.findall(r"\(common.md#spec\): (.*)", page(kind))
        common = {name: row for name, row in common.items() if f"`{name}`" in listed}
    assert not own.keys() & common.keys()
    assert f"(common.md#{title.lower()})" in page(kind)
    return own | common


def test_the_index_names_every_kind():
    index = ARUBA_PAGES["README.md"]
    assert [re.findall(r"\| \[(\w+)\]", line)[0] for line in index.splitlines() if line.startswith("| [")] == [
        str(kind) for kind in CATALOG
    ]
    assert "| [Subnet](subnet.md) |  | A subnet of a VPC. | OpenAPI, clients" in index


@pytest.mark.parametrize("kind", [str(kind) for kind in CATALOG])
def test_every_field_has_its_row(kind):
    # The `parts` of a keyed list are the fields of its items.
    parts = {f"{field.name}[].{part.name}" for field in CATALOG[kind].fields for part in field.parts}
    assert set(documented_rows(kind, "Spec")) == {field.name for field in CATALOG[kind].fields} | parts
    status = CRDS[kind]["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["status"]["properties"]
    from_references = re.findall(r"`(\w+)`", "".join(re.findall("from the references: .*", page(kind))))
    internal_fields = re.findall(r"`(\w+)`", "".join(re.findall("its own records in .*", page("common"))))
    assert set(status) <= {*documented_rows(kind, "Status"), *from_references, *internal_fields}
    columns = CRDS[kind]["spec"]["versions"][0]["additionalPrinterColumns"]
    for column in columns:
        wide = ", with `-o wide`" if column.get("priority") else ""
        assert f"{column['name']} (`{column['jsonPath']}`{wide})" in page(kind) + page("common")


def test_a_row_shows_type_default_requirement_and_mutability():
    spec = documented_rows("BlockStorage", "Spec")
    assert spec["sizeGB"][:2] == ["int32, default `20`", "increase only"]
    assert spec["sizeGB"][2].endswith("16384)")  # the maximum
    assert spec["type"][:2] == ["`Standard` or `Performance`", "until created"]
    assert spec["projectReference"][:2] == ["[Project](project.md), required", "rename only"]
    assert rows(page("Subnet"), "Spec")["dhcp.enabled"][:2] == ["boolean", "yes"]
    assert rows(page("Project"), "Spec")["tenant"][1] == "no"
    assert rows(page("CloudServer"), "Spec")["dataVolumeReferences"][0] == "list of [BlockStorage](blockstorage.md)"
    assert rows(page("CloudServer"), "Status")["volumeIDs"][0] == "list of strings"
    # All answers to "Can it change?".
    assert {*rows(page("common"), "Reading the tables"), "yes", "no"} == set(Mutability)


def test_the_row_of_a_connection_secret_lists_its_keys():
    for kind, key in (("KaaS", 'key "value"'), ("KMIP", "tls.crt"), ("DBaaSGrant", "publicHost")):
        assert key in rows(page(kind), "Spec")["connectionSecret.name"][2]


def test_fields_that_the_kinds_share_are_only_on_the_common_page():
    assert "phase" in rows(page("common"), "Status")
    assert "phase" not in rows(page("Subnet"), "Status")
    assert "connection.names" not in documented_rows("KaaS", "Status")
    assert "`projectID`, `vpcID`, `projectReference`." in page("Subnet")
    assert "(common.md#spec): `tenant`, `tags`" in page("Subnet")


def test_a_page_names_the_owner_the_children_and_the_users_of_a_kind():
    assert "its children: [SecurityGroup](securitygroup.md), [Subnet](subnet.md), [VPCPeering]" in page("VPC")
    assert "Used by: [CloudServer](cloudserver.md)\n" in page("KeyPair")
    assert rows(page("SecurityRule"), "Spec")["securityGroupReference"][2] == "**The owner of this object.**"
    assert "Owner" not in page("Project")


@pytest.mark.parametrize("kind", [str(kind) for kind in CATALOG])
def test_the_example_is_the_minimal_sample(kind):
    (block,) = re.findall(r"```yaml\n(.*?)```", page(kind), re.DOTALL)
    example, minimal = yaml.safe_load(block), samples(CATALOG[kind])["minimal"]
    assert "sample" not in example["metadata"]["name"]
    for name in page_guidance.example_of(CATALOG[kind]).optional_fields:  # fields that it takes from the full sample
        del example["spec"][name]
    assert (example["kind"], example["spec"]) == (kind, shorten_references(CATALOG[kind], minimal["spec"]))


def test_fields_of_cloud_kinds_link_to_the_pages_that_explain_them():
    assert "| [`sizeGB`](../catalog.md#storage) |" in page("BlockStorage")
    assert "| [increase only](common.md#reading-the-tables) |" in page("BlockStorage")
    assert "| [`vpcReference`](../manifests.md#references) |" in page("Subnet")
    assert "| [`nodePools[].autoscaling.min`](../../cloud/kubernetes.md#" in page("KaaS")
    for key, target in page_guidance.FIELD_LINKS.items():  # a key is "field" or "Kind.field"
        kind, field = key.split(".", 1) if key[0].isupper() else ("", key)
        text = page(kind) if kind else "".join(ARUBA_PAGES.values())
        assert re.search(rf"\[`{field}[.\w]*`\]\({re.escape(target)}\)", text.replace("[]", "")), key


def test_each_field_of_a_component_has_one_heading():
    titles = re.findall(r"^## spec\.(.*)", SPEC_PAGE, re.MULTILINE)
    assert sorted(titles) == sorted(ComponentSpec.model_json_schema()["properties"])


@pytest.mark.sweep
@pytest.mark.core
@pytest.mark.parametrize("field", ComponentSpec.model_json_schema()["properties"])
def test_each_field_of_a_component_has_a_valid_example(field):
    blocks = re.findall(r"```yaml\n(spec:\n.*?)```", spec_section(field), re.DOTALL)
    assert blocks
    for block in blocks:
        spec = {"sourceRef": {"blueprint": {"name": "shop"}}} | yaml.safe_load(block)["spec"]
        assert field in spec
        assert ComponentSpec.model_validate(spec).model_dump(mode="json", exclude_unset=True).keys() >= spec.keys()


def test_each_link_of_a_field_is_on_its_page():
    for path, target in field_links.SPEC_GUIDES.items():
        label = "the guide" if path.count(".") == 1 else f"`{path.rpartition('.')[2]}`"
        assert f"[{label}]({target})" in spec_section(path.split(".")[1]), path
    for path, target in field_links.STATUS_LINKS.items():
        assert f"[`{path.rpartition('.')[2]}`]({target})" in COMPONENT_PAGES["component.md"], path


def test_refreshing_the_page_of_the_spec_keeps_the_written_text_and_adds_new_fields():
    page = f"# Title\n\n## spec.a\n\nOld.\n\n{END}\nWritten.\n\n### Part\n"
    assert refresh_sections(page, {"spec.a": "New.", "spec.b": "Added."}) == (
        f"# Title\n\n## spec.a\n\nNew.\n\n{END}\nWritten.\n\n### Part\n\n## spec.b\n\nAdded.\n\n{END}"
    )


@pytest.mark.parametrize(
    ("sections", "problem"),
    [
        (f"## spec.gone\n{END}Written.", "is not a field"),
        (f"## spec.a\n{END}Written.\n## spec.a\n{END}", "is repeated"),
        ("## spec.a\nWritten.", "lacks the line"),
    ],
)
def test_refreshing_the_page_of_the_spec_drops_no_written_text(sections, problem):
    with pytest.raises(ValueError, match=problem):
        refresh_sections(f"# Title\n{sections}", {"spec.a": "New."})


def test_the_example_of_a_component_is_valid():
    (block,) = re.findall(r"```yaml\n(.*?)```", COMPONENT_PAGES["component.md"], re.DOTALL)
    spec = yaml.safe_load(block)["spec"]
    assert ComponentSpec.model_validate(spec).model_dump(mode="json", exclude_unset=True) == expand_profile(spec)


def test_the_pages_of_the_component_operator_show_types_nested_fields_and_links():
    pages = COMPONENT_PAGES
    assert "Type: object, required." in spec_section("sourceRef")
    assert "    - `url` (string): URL of a gzipped tar archive.\n" in spec_section("sourceRef")
    assert "Type: any." in spec_section("values")
    assert "#variables) (map of strings)" in spec_section("postBuild")
    assert "- `phase` (" in pages["component.md"].partition("### status.inventory\n")[2]
    assert re.findall("^## (.*)", pages["blueprintversion.md"], re.MULTILINE) == ["Details", "Spec", "Columns"]
    assert set(re.findall(r"\| \[\w+\]\((.+?)\)", pages["README.md"])) == set(pages) - {"README.md"}
