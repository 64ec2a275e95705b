"""Which backup `download` chooses, and that its file is on the disk before it gets its name."""

import errno
import os
from types import SimpleNamespace

import pytest

from hooks.__main__ import main
from hooks.aruba.kinds import discover
from hooks.aruba.model.annotations import RESOURCE_TENANT
from hooks.cli.commands.download.backups import BackupAddress, find_backup, read_address
from hooks.cli.commands.download.target_file import create_complete
from hooks.cli.objects.object_client import CommandError, ObjectClient
from tests.unit.cli.stored_cluster import StoredCluster

STATUS = {"projectID": "project", "resourceID": "backup"}


async def address_of(words, status=STATUS, tenant_record=""):
    cluster = StoredCluster()
    metadata = {"name": "nightly", "namespace": "team", "uid": "u-1", "resourceVersion": "1"}
    metadata["annotations"] = {RESOURCE_TENANT: tenant_record}
    backup = {"metadata": metadata, "spec": {"tenant": "of-spec"}, "status": status}
    cluster.respond("/team/dbaasbackups/nightly", 200, backup)
    return await read_address(ObjectClient(cluster.api, discover(), 0), "team", words.split())


@pytest.mark.parametrize(("tenant_record", "tenant"), [("recorded u-1", "recorded"), ("copied u-2", "of-spec")])
async def test_the_recorded_tenant_is_used_only_if_the_record_belongs_to_the_object(tenant_record, tenant):
    assert await address_of("nightly", tenant_record=tenant_record) == BackupAddress(tenant, "project", "backup")


@pytest.mark.parametrize(
    ("words", "status", "text"),
    [
        ("nightly weekly", STATUS, "exactly one"),
        ("vpc/nightly", STATUS, "exactly one"),
        ("weekly", STATUS, "there is no"),
        ("nightly", {"projectID": "project"}, "has no cloud resource"),
        ("nightly", {"resourceID": "backup"}, "has no cloud resource"),
    ],
)
async def test_names_that_do_not_lead_to_one_backup_are_refused(words, status, text):
    with pytest.raises(CommandError, match=text):
        await address_of(words, status)


def test_a_name_together_with_a_backup_id_is_refused(capsys, tmp_path):
    assert main(["download", "nightly", "--backup", "a" * 24, "--kubeconfig", str(tmp_path / "missing")]) == 2
    assert "pass either" in capsys.readouterr().err


async def test_an_incomplete_list_does_not_prove_that_a_backup_is_missing():
    async def list_resources(_path):
        return SimpleNamespace(rows=[SimpleNamespace(id="other")], complete=False)

    with pytest.raises(CommandError, match="is incomplete"):
        await find_backup(SimpleNamespace(list_resources=list_resources), BackupAddress("", "project", "backup"))


def test_a_file_that_does_not_reach_the_disk_does_not_replace_the_old_one(tmp_path, monkeypatch):
    def fail(_descriptor):
        raise OSError(errno.EIO, "Input/output error")

    target = tmp_path / "shop.sql"
    target.write_text("old")
    monkeypatch.setattr(os, "fsync", fail)
    with pytest.raises(CommandError, match="cannot write"), create_complete(target, overwrite=True) as file:
        file.write(b"new")
    assert [file.read_text() for file in tmp_path.iterdir()] == ["old"]
