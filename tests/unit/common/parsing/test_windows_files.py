"""Every reader of users' files gives the same result for a file that a Windows editor or PowerShell has saved."""

from __future__ import annotations

import json
from base64 import b64encode

import pytest
import trustme

from hooks.__main__ import main
from hooks.aruba.credentials.credential import Credential
from hooks.aruba.kinds import discover
from hooks.aruba.settings import Settings
from hooks.cli.commands.install.api_key import from_secret, read_offered_key
from hooks.cli.commands.probe.journal import ProbeJournal
from hooks.cli.commands.undelete.journal import UndeleteJournal
from hooks.cli.objects.object_client import CommandError
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.parsing.text import decode_text, read_text
from hooks.common.settings import SettingsWatcher
from hooks.fakes.aruba_cloud import load_timings
from hooks.kube.connection import BearerToken
from hooks.kube.kubeconfig import parse_untrusted, read_kubeconfig  # an untrusted kubeconfig may not name files
from tests.support.rendering import chart, config_map_template, render_objects
from tests.support.time import EPOCH

CA = trustme.CA().cert_pem.bytes().decode()


@pytest.fixture(params=["utf-8-sig", "utf-16"])
def as_windows_saves(request):
    """Returns a function that encodes a text with Windows line ends and a byte order mark."""
    return lambda text: text.replace("\n", "\r\n").encode(request.param)


@pytest.fixture
def save(as_windows_saves, tmp_path):  # writes a file as Windows does, and returns its path
    def write(name, text):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_bytes(as_windows_saves(text))
        return tmp_path / name

    return write


def test_settings_are_read_without_byte_order_marks_and_line_ends(save):
    folder = save("client-id", "me\n").parent
    settings = SettingsWatcher(Settings, None, folder, {"ARUBA_CLIENT_SECRET": "\ufeffexample\r"}).current
    assert (settings.client_id, settings.client_secret) == ("me", "example")


def test_install_reads_the_api_key_from_a_secret_a_file_and_a_variable(save, as_windows_saves):
    key = Credential("me", "example")
    assert from_secret({"client-id": as_windows_saves("me\n"), "client-secret": as_windows_saves("example")}) == key
    assert read_offered_key(str(save("id", "me\n")), None, {"ARUBA_CLIENT_SECRET": "\ufeffexample\r"}) == key
    with pytest.raises(CommandError, match="stored API key cannot be read"):
        from_secret({"client-id": b"me", "client-secret": b"\xe8"})


def test_a_kubeconfig_and_the_files_that_it_names(save, as_windows_saves):
    def kubeconfig(cluster, user):
        named = {"contexts": {"context": {"cluster": "a", "user": "a"}}, "users": {"user": user}}
        named["clusters"] = {"cluster": {"server": "https://kube.test", **cluster}}
        whole = {group: [{"name": "a", **entry}] for group, entry in named.items()}
        return json.dumps({"current-context": "a", **whole}, indent="\t")

    save("ca.pem", CA), save("token", "example\n")
    access = read_kubeconfig(save("config", kubeconfig({"certificate-authority": "ca.pem"}, {"tokenFile": "token"})))
    assert (access.authority, BearerToken(access.token).current()) == (CA, "example")
    inline = kubeconfig({"certificate-authority-data": b64encode(as_windows_saves(CA)).decode()}, {})
    assert parse_untrusted(decode_text(as_windows_saves(inline))).authority == CA


def test_a_ca_file_and_the_simulators_timings_are_read(save, capsys):
    assert main(["controllers", "--base-url", "https://hooks.test", "--ca-file", str(save("ca", f"# è\n{CA}"))]) == 0
    assert "\\r" not in capsys.readouterr().out  # YAML would escape a carriage return
    assert load_timings(str(save("t", "VPC: {create: 3 reads}\n"))) != load_timings("fast")


def test_the_journals_of_probe_and_undelete_are_read(save, tmp_path):
    """A journal is the file from which such a command continues after a crash."""
    probe = ProbeJournal.begin("account", EPOCH)
    assert ProbeJournal.load(save("probe.json", probe.model_dump_json(indent=2))) == probe
    journal = UndeleteJournal("server", {"XDG_STATE_HOME": str(tmp_path)})
    deleted_object = {"kind": "Project", "metadata": {"name": "a", "namespace": "b"}, "spec": {}}
    path = save("aruba-hooks/undelete/server/a.json", json.dumps([deleted_object], indent=2))
    assert [item.raw for item in journal.load_unfinished(discover())[path]] == [deleted_object]
    save("aruba-hooks/undelete/server/b.json", "[\n{"), save("aruba-hooks/undelete/server/c.json", "[{}]")
    with pytest.raises(CommandError, match=r"b.json, line 2: this is not valid JSON.*c.json is not a list of"):
        journal.load_unfinished(discover())


SOURCES = {
    "folder": {
        "a.yaml": config_map_template('"caffè"'),
        ".component-ignore": "b.yaml\n",
        "b.yaml": "[",
        "c.json": "{}",
    },
    "folder with a configuration file": {
        "a.yaml.t": config_map_template(".a"),
        ".component-config.yaml": "templateSuffix: .t\nvalues: {a: 1}\n",
    },
    "kustomization": {
        "kustomization.yaml": "resources: [a.yaml, b.yaml]\npatches: [{path: p.yaml}]\nnamePrefix: a-\n",
        "a.yaml": config_map_template("1"),
        "b.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: b}\n",
        "p.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: b}\ndata: {a: è}\n",
    },
    "chart": chart(a=config_map_template(".Values.a"))
    | {"values.yaml": "a: è\n", "values.schema.json": "{}", ".helmignore": "b\n", "templates/b": "["},
}


@pytest.mark.sweep
@pytest.mark.parametrize("name", SOURCES)
def test_sources_saved_on_windows_render_the_same_objects(name, as_windows_saves):
    expected = render_objects(SOURCES[name])
    assert expected
    assert render_objects({path: as_windows_saves(text) for path, text in SOURCES[name].items()}) == expected


def test_a_file_in_utf_16_that_is_cut_off_is_refused_with_its_name_and_line():
    with pytest.raises(InvalidFileError, match=r"a\.yaml, line 2: .* save it as UTF-8"):
        read_text("a.yaml", "a: b\nc: d".encode("utf-16")[:-1])
