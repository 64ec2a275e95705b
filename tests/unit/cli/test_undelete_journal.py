"""The journal of `undelete`, which may have the only copy of an object."""

import pytest

from hooks.aruba.kinds import discover
from hooks.cli.commands.undelete.journal import UndeleteJournal
from hooks.cli.objects.object_client import CommandError
from hooks.cli.objects.views import parse_cloud_object
from tests.support.manifests import vpc

SERVER = "https://kube.test:6443/clusters/a"


def journal_in(folder, server=SERVER):
    return UndeleteJournal(server, {"XDG_STATE_HOME": str(folder)})


def saved_vpc(name="net", namespace="default"):
    return parse_cloud_object(discover()["VPC"], vpc(name, namespace))


@pytest.mark.parametrize(
    "other_server",
    ["https://other.test:6443/clusters/a", "https://kube.test:7443/clusters/a", "https://kube.test:6443/clusters/b"],
)
def test_each_cluster_has_its_own_journal(tmp_path, other_server):
    """Otherwise `undelete` would create the object of one cluster in another, with the same cloud resource."""
    file = journal_in(tmp_path).save([saved_vpc()])
    assert journal_in(tmp_path, other_server).load_unfinished(discover()) == {}
    assert journal_in(tmp_path).load_unfinished(discover()) == {file: [saved_vpc()]}


def test_a_run_is_found_by_any_of_its_objects_and_by_no_other(tmp_path):
    journal = journal_in(tmp_path)
    file = journal.save([saved_vpc("first"), saved_vpc("second")])
    journal.save([saved_vpc("second", "other")])
    assert list(journal.find(discover(), saved_vpc("second").key)) == [file]


def test_a_run_that_is_saved_again_has_one_file_that_only_the_user_can_read(tmp_path):
    journal = journal_in(tmp_path)
    file = journal.save([saved_vpc("first")])
    journal.save([saved_vpc("second")], file)
    assert journal.load_unfinished(discover()) == {file: [saved_vpc("second")]}
    assert file.stat().st_mode & 0o777 == 0o600


@pytest.mark.parametrize("text", ["[{", "[1]", "[{}]", '[{"kind": "Widget"}]'])
def test_a_damaged_file_is_reported_and_kept(tmp_path, text):
    file = journal_in(tmp_path).save([])
    file.write_text(text)
    with pytest.raises(CommandError, match="only copy of an object"):
        journal_in(tmp_path).load_unfinished(discover())
    assert file.read_text() == text
