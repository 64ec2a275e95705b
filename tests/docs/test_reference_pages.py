"""Reference pages: complete, and with links that lead somewhere."""

from __future__ import annotations

import re

import pytest
import yaml

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds, generate_files, samples
from hooks.aruba.manifests.samples import shorten_references
from hooks.component import manifests as component

CATALOG = discover()
CRDS = {crd["spec"]["names"]["kind"]: crd for crd in crds(CATALOG)}
PAGES = {path: text for path, text in generate_files().items() if path.startswith("docs/reference/kinds/")}


def page(kind: str) -> str:
    return PAGES[f"docs/reference/kinds/{kind.lower()}.md"]


def rows(text: str, title: str) -> dict[str, list[str]]:
    """The table below a heading, by its first cell."""
    section = text.split(f"## {title}\n")[1].split("\n## ", maxsplit=1)[0]
    cells = [
        [c.strip() for c in re.split(r"(?<!\\)\|", line)[1:-1]] for line in section.splitlines() if line[:1] == "|"
    ]
    assert len({len(row) for row in cells}) <= 1
    return {row[0].strip("`"): row[1:] for row in cells[2:]}


def described(kind: str, title: str) -> dict[str, list[str]]:
    """The rows that a reader finds for a kind: on its own page, or on the common one."""
    own = rows(page(kind), title)
    common = {
        name: row[:-1] for name, row in rows(page("common"), title).items() if kind not in re.split(r",? ", row[-1])
    }
    assert not own.keys() & common.keys()
    assert not common or f"(common.md#{title.lower()})" in page(kind)
    return own | common


def test_the_index_names_every_kind_and_its_owner():
    index = PAGES["docs/reference/kinds/README.md"]
    assert [re.findall(r"\| \[(\w+)\]", line)[0] for line in index.splitlines() if line.startswith("| [")] == [
        str(kind) for kind in CATALOG
    ]
    assert "| [Subnet](subnet.md) | `sn`, `arusn` |  | [VPC](vpc.md) | A subnet of a VPC. | OpenAPI, clients" in index


@pytest.mark.parametrize("kind", [str(kind) for kind in CATALOG])
def test_every_field_has_its_row(kind):
    parts = {f"{field.name}[].{part.name}" for field in CATALOG[kind].fields for part in field.parts}
    assert set(described(kind, "Spec")) == {field.name for field in CATALOG[kind].fields} | parts
    status = CRDS[kind]["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["status"]["properties"]
    implied = re.findall(r"`(\w+)`", "".join(re.findall("From its references: .*", page(kind))))
    assert set(status) <= {*described(kind, "Status"), *implied}
    columns = CRDS[kind]["spec"]["versions"][0]["additionalPrinterColumns"]
    assert set(described(kind, "Columns")) == {column["name"] for column in columns}


def test_a_row_says_type_default_need_and_freedom():
    spec = described("BlockStorage", "Spec")
    assert spec["sizeGB"][:4] == ["int32", "`20`", "no", "can only increase once the resource exists"]
    assert spec["sizeGB"][4].endswith("(at least 1; at most 16384)")
    assert spec["type"][:4] == ["`Standard` or `Performance`", "", "no", "until created"]
    assert spec["projectReference"][:3] == ["reference to [Project](project.md)", "", "yes"]
    assert rows(page("Subnet"), "Spec")["dhcp.enabled"][:4] == ["boolean", "", "no", "yes"]
    assert rows(page("Project"), "Spec")["tenant"][3] == "no"
    assert (
        rows(page("CloudServer"), "Spec")["dataVolumeReferences"][0] == "references to [BlockStorage](blockstorage.md)"
    )
    assert rows(page("CloudServer"), "Status")["volumeIDs"][0] == "list of strings"
    assert rows(page("Subnet"), "Columns")["Gateway"] == ["`.status.gateway`", "with `-o wide`"]


def test_what_the_kinds_share_is_on_one_page():
    assert rows(page("common"), "Status")["phase"][-1] == "all"
    assert rows(page("common"), "Spec")["region"][-1].startswith("all but DBaaSDatabase, ")
    assert "phase" not in rows(page("Subnet"), "Status")
    assert "From its references: `projectID`, `vpcID`, `projectReference`." in page("Subnet")
    assert "[common fields](common.md#spec) `tenant`, `tags`" in page("Subnet")


def test_a_page_tells_of_the_family():
    deleted = "also deletes its [SecurityGroup](securitygroup.md), [Subnet](subnet.md) and [VPCPeering](vpcpeering.md)"
    assert deleted in page("VPC")
    assert "It is used by [CloudServer](cloudserver.md) objects." in page("KeyPair")
    assert "its owner, the [SecurityGroup](securitygroup.md) in `spec.securityGroupReference`" in page("SecurityRule")
    assert "its owner" not in page("Project")


@pytest.mark.parametrize("kind", [str(kind) for kind in CATALOG])
def test_the_example_is_the_full_sample(kind):
    (block,) = re.findall(r"```yaml\n(.*?)```", page(kind), re.DOTALL)
    full = samples(CATALOG[kind])["full"]
    assert yaml.safe_load(block) == full | {"spec": shorten_references(CATALOG[kind], full["spec"])}


def test_pages_of_the_component_operator():
    pages = {path.rpartition("/")[2]: text for path, text in component.generate_files().items() if "/kinds/" in path}
    spec = rows(pages["component.md"], "Spec")
    assert spec["sourceRef.blueprint.name"] == ["string", "yes", "Name of the object."]
    assert spec["values"][:2] == ["any", "no"]
    assert spec["postBuild.substitute"][0] == "map of strings"
    assert "inventory[].phase" in rows(pages["component.md"], "Status")
    assert re.findall("^## (.*)", pages["blueprintversion.md"], re.MULTILINE) == ["Spec", "Columns"]
    assert set(re.findall(r"\| \[\w+\]\((.+?)\)", pages["README.md"])) == set(pages) - {"README.md"}
