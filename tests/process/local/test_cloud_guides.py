"""Follows the guides about cloud resources in local mode, and compares the output that they show.

Each guide is followed twice: with kubectl alone, and with its objects inside a Component.
"""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest
import yaml

from tests.process.local.component_reader import ComponentReader
from tests.process.local.get_started import create_network, create_server
from tests.process.local.reader import GuideReader
from tests.support.foreign_project import make_foreign_project
from tests.support.guide_objects import (
    BOOT_SNAPSHOT,
    SECOND_VPC,
    SERVER_WITHOUT_USER_DATA,
    VOLUME_WITH_BACKUP,
    creation_steps,
    volume_manifest,
)
from tests.support.pages import REPO_ROOT, Step, steps, warnings_in
from tests.support.skips import needs_linux

pytestmark = pytest.mark.real_time

SERVERS = "docs/cloud/servers.md"
NETWORKS = "docs/cloud/networks.md"
BACKUPS = "docs/cloud/backups.md"
DELETION = "docs/operate/deletion.md"
DATABASE = "docs/cloud/database.md"
IMPORT = "docs/cloud/import.md"
GET_RESOURCE_IDS = "kubectl get aruba -A -o jsonpath='{.items[*].status.resourceID}'"
DELETE_BOOT_VOLUME = """
kubectl delete blockstorages.arubacloud.com web-boot --wait=false
kubectl wait --for=jsonpath='{.status.phase}'=Deleting blockstorage/web-boot
"""
"""Starts a deletion that waits, because the server uses the volume."""
TOO_SHORT_NAME = '{"apiVersion": "arubacloud.com/v1alpha1", "kind": "Project", "metadata": {"name": "db"}, "spec": {}}'


def with_kubectl_and_in_component() -> pytest.MarkDecorator:
    """Runs a test again with a `reader` that puts the objects in a Component."""
    in_component = pytest.param(ComponentReader, id="component", marks=needs_linux("it uses options of GNU cp"))
    return pytest.mark.parametrize("reader_type", [pytest.param(GuideReader, id="kubectl"), in_component])


def create(reader: GuideReader, file: str, manifests: str) -> None:
    for step in creation_steps(file, manifests):
        reader.follow(step)


def delete(reader: GuideReader, *files: str) -> None:
    reader.follow(Step("", f"kubectl delete -f {' -f '.join(files)}"))


def read_section(page: str, title: str) -> str:
    return (REPO_ROOT / page).read_text().split(f"\n## {title}\n")[1].partition("\n## ")[0]


def shown_yaml(page: str, title: str) -> str:
    """Returns the last `yaml` block of the section with this title."""
    return re.findall(r"^```yaml\n(.*?)^```", read_section(page, title), re.DOTALL | re.MULTILINE)[-1]


def apply_diffs(page: str, title: str, file: Path) -> None:
    """Makes the edits that the section with this title shows in `diff` blocks."""
    section = read_section(page, title)
    for block in re.findall(r"^```diff\n(.*?)^```", section, re.DOTALL | re.MULTILINE):
        old, new = ("".join(line[1:] for line in block.splitlines(keepends=True) if line[0] != sign) for sign in "+-")
        assert old in file.read_text()
        file.write_text(file.read_text().replace(old, new))


def test_one_apply_gives_a_web_server_the_generated_password_of_its_database(reader: GuideReader) -> None:
    example = "examples/blog.yaml"
    reader.follow(Step("", (REPO_ROOT / example).read_text(), example))
    assert "unchecked" not in reader.run(f"kubectl aruba check -f {example}")
    assert "Note" not in reader.run(f"kubectl aruba plan -f {example}")
    assert shown_yaml(DATABASE, "Give a server the login") in (REPO_ROOT / example).read_text()
    reader.follow_page(DATABASE, "Give a server the login")
    created = [call["path"].rpartition("/")[2] for call in reader.simulator("GET", "calls") if call["status"] == 201]
    assert created[-2:] == ["grants", "cloudServers"]
    delete(reader, example)
    assert reader.resource_ids() == set()


def test_the_readme_shows_real_output(reader: GuideReader) -> None:
    reader.follow_page("README.md")


def test_the_samples_become_ready_and_an_invalid_name_warns(reader: GuideReader) -> None:
    reader.follow_page("docs/reference/manifests.md", "Samples")  # only this section
    warned = reader.run(f"! kubectl apply --dry-run=server --warnings-as-errors -f - 2>&1 <<<'{TOO_SHORT_NAME}'")
    assert "Warning: Project db: the name 'db' is invalid in the cloud" in warned


@with_kubectl_and_in_component()
def test_the_guides_that_change_the_server_can_be_followed(reader: GuideReader, checkout: Path) -> None:
    create_server(reader)
    apply_diffs(SERVERS, "Resize a server", checkout / "website/server.yaml")
    reader.follow_page(SERVERS, "Resize a server")
    before = reader.resource_ids()
    reader.follow(Step("", DELETE_BOOT_VOLUME))
    reader.follow_page(DELETION, "Cancel a deletion")
    apply_diffs("docs/cloud/rename.md", "Rename an object in its Namespace", checkout / "website/server.yaml")
    reader.follow_page("docs/cloud/rename.md")
    assert set(reader.run(GET_RESOURCE_IDS).split()) == reader.resource_ids() == before


@with_kubectl_and_in_component()
def test_a_server_is_rebooted_by_its_power_state(reader: GuideReader) -> None:
    create_server(reader)
    before = reader.resource_ids()
    reader.follow_page(SERVERS, "Reboot a server")
    actions = [call["path"].rpartition("/")[2] for call in reader.simulator("GET", "calls") if "/power" in call["path"]]
    assert actions == ["poweroff", "poweron"]
    assert reader.run("kubectl get cloudserver web-1 -o jsonpath='{.spec.powerState}'") == ""
    assert "running" in reader.run("kubectl aruba tree")
    assert reader.resource_ids() == before


@with_kubectl_and_in_component()
def test_a_data_volume_is_attached_and_detached(reader: GuideReader) -> None:
    create_server(reader)
    before = reader.resource_ids()
    get_attached = "kubectl get cloudserver web-1 -o jsonpath='{.status.dataVolumeIDs[*]}'"

    reader.follow_page(SERVERS, "Attach or detach a data volume/Attach")
    (volume,) = reader.resource_ids() - before
    assert reader.run(get_attached) == volume

    reader.follow_page(SERVERS, "Attach or detach a data volume/Detach")
    assert reader.run(get_attached) == ""
    assert reader.resource_ids() == before | {volume}

    delete(reader, "data.yaml")
    assert reader.resource_ids() == before


def test_one_database_of_a_protected_server_is_deleted_after_a_confirmation(reader: GuideReader) -> None:
    create_network(reader)
    reader.follow_page(DATABASE, "1.", "2.")
    reader.run("kubectl annotate dbaas shop arubacloud.com/deletion-protection=true")
    before = reader.resource_ids()
    spec = {"dbaasReference": {"name": "shop"}, "name": "reports"}
    reports = {"apiVersion": "arubacloud.com/v1alpha1", "kind": "DBaaSDatabase", "metadata": {"name": "reports"}}
    reader.run(f"kubectl apply -f - <<<'{json.dumps(reports | {'spec': spec})}'")
    reader.run("kubectl wait --for=condition=Ready dbaasdatabase/reports --timeout=1m")
    reader.follow_page(DELETION, "Protect or keep everything")
    reader.run("kubectl wait --for=delete dbaasdatabase/reports --timeout=1m")
    assert reader.resource_ids() == before


@with_kubectl_and_in_component()
def test_the_guide_to_a_rebuild_can_be_followed(reader: GuideReader, checkout: Path) -> None:
    create_server(reader)
    before = reader.resource_ids()
    apply_diffs(SERVERS, "Rebuild a server", checkout / "website/server.yaml")
    printed = reader.follow_page(SERVERS, "Rebuild a server/Change the image")
    create(reader, "snapshot.yaml", BOOT_SNAPSHOT)
    printed += reader.follow_page(SERVERS, "Rebuild a server/Return to", "Rebuild a server/Change the key")
    assert warnings_in(printed) == []

    go_back = """
sed -i.bak -e 's/web-boot-restored/web-boot/' -e 's/{name: team-key}/{name: web-key}/' website/server.yaml
kubectl apply -f website/server.yaml
kubectl wait --for=condition=Ready cloudserver/web-1 --timeout=2m"""
    reader.follow(Step("", go_back))
    delete(reader, "team-key.yaml", "restored.yaml", "snapshot.yaml", "debian.yaml")
    assert len(before - reader.resource_ids()) == len(reader.resource_ids() - before) == 1, "only the server is new"


@with_kubectl_and_in_component()
def test_the_guides_to_firewalls_and_networks_can_be_followed(reader: GuideReader) -> None:
    create_server(reader)
    before = reader.resource_ids()
    create(reader, "tools.yaml", SECOND_VPC)
    assert warnings_in(reader.follow_page(NETWORKS)) == []
    delete(reader, "cache.yaml", "peering.yaml", "tools.yaml", "office.yaml")
    assert reader.resource_ids() == before


@with_kubectl_and_in_component()
@pytest.mark.sample(1)
def test_the_guides_to_user_data_schedules_and_copies_can_be_followed(reader: GuideReader) -> None:
    create_server(reader)
    before = reader.resource_ids()
    printed = reader.follow_page(SERVERS, "Power a server", "Pass user data")
    user_data = shown_yaml(SERVERS, "Pass user data from a Secret to cloud-init")
    create(reader, "web-2.yaml", SERVER_WITHOUT_USER_DATA + user_data)
    create(reader, "uploads.yaml", VOLUME_WITH_BACKUP)
    printed += reader.follow_page(BACKUPS, "Take a snapshot or a backup of a volume", "Overwrite a volume")
    assert warnings_in(printed) == []

    reader.run("kubectl annotate arubkp year-end arubacloud.com/deletion-protection-")
    delete(reader, "night.yaml", "web-2.yaml", "uploads.yaml", "copies.yaml")
    assert reader.resource_ids() == before


@with_kubectl_and_in_component()
@pytest.mark.sample(1)
def test_the_guides_to_databases_and_clusters_can_be_followed(reader: GuideReader) -> None:
    create_network(reader)
    before = reader.resource_ids()
    printed = reader.follow_page(DATABASE, "1.", "2.", "Change the password")
    printed += reader.follow_page("docs/cloud/kubernetes.md")
    assert warnings_in(printed) == []
    delete(reader, "database.yaml", "cluster.yaml")
    assert reader.resource_ids() == before


def test_a_volume_is_deleted_kept_and_protected(reader: GuideReader, checkout: Path) -> None:
    create_network(reader)
    before = reader.resource_ids()
    create(reader, "scratch.yaml", volume_manifest("scratch"))
    reader.follow_page(DELETION, "Delete a resource")
    assert reader.resource_ids() == before

    create(reader, "ledger.yaml", volume_manifest("ledger"))
    apply_diffs(DELETION, "Protect a resource (prevent_destroy in Terraform)", checkout / "ledger.yaml")
    reader.run("kubectl apply -f ledger.yaml")
    reader.run("kubectl delete -f ledger.yaml --wait=false")
    is_blocked = """jsonpath='{.status.conditions[?(@.type=="Ready")].reason}'=DeletionBlocked"""
    reader.run(f"kubectl wait --for={is_blocked} -f ledger.yaml --timeout=20s")
    assert len(reader.resource_ids() - before) == 1
    reader.run("kubectl annotate --overwrite -f ledger.yaml arubacloud.com/deletion-protection=false")
    reader.run("kubectl delete -f ledger.yaml --ignore-not-found")
    assert reader.resource_ids() == before

    create(reader, "archive.yaml", volume_manifest("archive"))
    apply_diffs(DELETION, "Keep a resource when you delete its object (orphan)", checkout / "archive.yaml")
    reader.follow_page(DELETION, "Keep a resource")
    assert reader.resource_ids() - before == {(checkout / "archive.id").read_text()}

    volume_id = (checkout / "archive.id").read_text()
    adopting = yaml.safe_load(volume_manifest("archive"))
    adopting["metadata"]["annotations"] = {
        "arubacloud.com/resource-id": volume_id,
        "arubacloud.com/adoption-policy": "always",
    }
    create(reader, "archive.yaml", yaml.safe_dump(adopting))
    assert len(reader.resource_ids() - before) == 1, "the kept volume is adopted again"


def test_drift_can_be_tried_in_local_mode(reader: GuideReader) -> None:
    create_server(reader)
    before = reader.resource_ids()
    reader.follow_page("docs/cloud/how-it-works.md")
    assert len(reader.resource_ids() - before) == 1, "the added rule is kept"


@with_kubectl_and_in_component()
def test_the_guide_to_backups_can_be_followed(reader: GuideReader) -> None:
    create_server(reader)
    reader.follow_page(DATABASE, "1.", "2.")
    before = reader.resource_ids()
    printed = reader.follow_page(BACKUPS, "Back up on a schedule/1.", "Back up on a schedule/2.", "Restore after")
    reader.run("kubectl delete blockstorages.arubacloud.com restored")
    delete(reader, "schedules.yaml")
    reader.run("kubectl delete arubkp,arudbbkp -l 'arubacloud.com/schedule in (web-nightly,shop-nightly)'")
    assert warnings_in(printed) == []
    assert reader.resource_ids() == before
    calls = reader.simulator("GET", "calls")
    assert [call["method"] for call in calls if call["path"].endswith("/restore")] == ["POST"]
    follow_guide_to_downloads(reader)


def follow_guide_to_downloads(reader: GuideReader) -> None:
    """Downloads a backup by name, then by ID without its DBaaS or a cluster. The stub `mysql` prints its input."""
    reader.follow_page(BACKUPS, "Back up a database once", "Download/1.")
    reader.run("rm shop.backup")
    rows = reader.simulator("GET", "state")["resources"]
    ids = {row["kind"]: row["id"] for row in rows}
    reader.simulator("DELETE", f"resources/{ids['DBaaS']}")
    variables = (
        f"export KUBECONFIG=/nonexistent; PROJECT_ID={ids['Project']} BACKUP_ID={ids['DBaaSBackup']} DB_HOST=new"
    )
    *_, loaded = (
        reader.follow(step._replace(text=f"{variables}; mysql() {{ cat; }}\n{step.text}"))
        for step in steps(BACKUPS, "Download/Without a cluster", "Download/2.")
    )
    assert ids["DBaaSDatabase"] in loaded


@with_kubectl_and_in_component()
def test_a_project_is_imported_and_then_taken_over_from_terraform(reader: GuideReader) -> None:
    foreign = reader.in_cloud(lambda http: make_foreign_project(http, server=False))  # http: a client of the cloud
    before = reader.resource_ids()
    for step in steps(IMPORT, "Import a project"):
        reader.follow(step._replace(text=f"PROJECT_ID={foreign.project}\n{step.text}"))
    delete(reader, "imported/")
    assert reader.resource_ids() == before

    reader.follow(Step("", "kubectl apply -f imported/\nkubectl wait --for=condition=Ready -f imported/ --timeout=1m"))
    reader.follow_page(IMPORT, "Migrate from Terraform")
    assert set(reader.run(GET_RESOURCE_IDS).split()) == before
    reader.follow(Step("", "kubectl delete -f imported/elasticip-spare-ip.yaml"))  # a command without a section
    assert before - reader.resource_ids() == {foreign.id("ElasticIP", "Spare-Ip")}
