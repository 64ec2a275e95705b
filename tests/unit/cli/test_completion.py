"""Completion offers commands, options and names, and nothing can make it hang or print an error.

In a `NameQuery`, `word` is the text to complete, `kind` the kind of a bare name, and `first` the KIND in `KIND NAME`.
"""

from __future__ import annotations

import json
import os
import socket
import subprocess
import sys

import pytest

from hooks.__main__ import main
from hooks.cli.commands.completion import SCRIPTS, candidates
from hooks.cli.commands.completion.lookup import find_names
from hooks.cli.commands.completion.query import NameQuery


@pytest.fixture(autouse=True)
def _hide_the_developers_cluster(tmp_path, monkeypatch):
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "kubeconfig"))
    monkeypatch.setenv("HOME", str(tmp_path))
    for name in ("KUBERNETES_SERVICE_HOST", "HTTPS_PROXY", "https_proxy", "ALL_PROXY", "all_proxy"):
        monkeypatch.delenv(name, raising=False)


@pytest.fixture
def complete(capfd, monkeypatch):
    def run(line: str) -> str:
        monkeypatch.setattr("sys.argv", line.split(" "))
        assert main() == 0
        printed = capfd.readouterr()
        assert printed.err == ""
        return " ".join(printed.out.split())

    return run


@pytest.mark.parametrize(
    ("line", "offered"),
    [
        ("aruba-hooks __complete pl", "plan"),
        ("aruba-hooks __complete g", "graph"),
        ("aruba-hooks __complete plan --de", "--delete --detailed-exitcode"),
        ("aruba-hooks __complete plan --output=m", "--output=markdown"),
        ("kubectl_complete-aruba plan --output=m", "markdown :4"),  # kubectl completes file names after :0, not :4
        ("kubectl_complete-aruba plan -o ", "text json markdown :4"),
        ("kubectl_complete-aruba plan -f ", ":0"),
        ("kubectl_complete-aruba deploy web ", ":0"),
        ("kubectl_complete-aruba deploy --atomic --re x ", ":4"),
        ("kubectl_complete-component su", "suspend :4"),
        ("kubectl_complete-component prob", ":4"),
        ("kubectl_complete-aruba -n tree plan -o ", "text json markdown :4"),
    ],
)
def test_commands_options_and_choices_are_offered(line, offered, complete):
    assert complete(line) == offered


@pytest.mark.parametrize(
    ("line", "query"),
    [
        ("aruba -n ", NameQuery("NAMESPACE")),  # the line follows "kubectl_complete-"
        ("aruba install --context=prod --restrict-to s", NameQuery("NAMESPACE", context="prod")),
        ("aruba why --kubeconfig ~root --context ", NameQuery("CONTEXT", kubeconfig=os.path.expanduser("~root"))),  # noqa: PTH111
        ("aruba -nshop why -o json vpc s", NameQuery("OBJECT", word="s", first="vpc", namespace="shop")),
        ("component why -A s", NameQuery("OBJECT", word="s", kind="component", all_namespaces=True)),
        ("aruba history --local s", NameQuery("OBJECT", word="s", kind="component", local=True)),
        ("aruba download s", NameQuery("OBJECT", word="s", kind="dbaasbackup")),
        ("aruba finalizers s", NameQuery("KIND")),
        ("aruba finalizers vpc s", NameQuery("OBJECT", word="s", kind="vpc")),
    ],
)
def test_names_are_looked_up_where_the_options_say(line, query, complete, monkeypatch):
    queries = []
    monkeypatch.setattr(candidates, "look_up", lambda query: queries.append(query) or ["shop", "s;rm", "s $(x)"])
    assert (complete(f"kubectl_complete-{line}"), queries) == ("shop :4", [query])


@pytest.fixture
def write_kubeconfig(tmp_path):
    """Writes a kubeconfig with a credential plugin, for a port on which nobody listens."""
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))

        def write(mode: str, *command: str) -> None:
            plugin = {"apiVersion": "client.authentication.k8s.io/v1", "interactiveMode": mode}
            config = {
                "current-context": "dev",
                "contexts": [{"name": name, "context": {"cluster": "c", "user": "u"}} for name in ("dev", "prod")],
                "clusters": [{"name": "c", "cluster": {"server": f"https://127.0.0.1:{closed.getsockname()[1]}"}}],
                "users": [{"name": "u", "user": {"exec": plugin | {"command": command[0], "args": command[1:]}}}],
            }
            (tmp_path / "kubeconfig").write_text(json.dumps(config))

        yield write


async def test_an_interactive_credential_plugin_is_not_run(write_kubeconfig, tmp_path):
    write_kubeconfig("IfAvailable", "touch", str(tmp_path / "ran"))  # the plugin's interactiveMode and command
    assert await find_names(NameQuery("NAMESPACE")) == []
    assert await find_names(NameQuery("CONTEXT")) == ["dev", "prod"]
    assert not (tmp_path / "ran").exists()


def test_a_plugin_that_hangs_is_ended_silently(write_kubeconfig, tmp_path, complete, monkeypatch):
    """The timeout is simulated as soon as the plugin has opened the pipe. The end of the pipe shows that it ended."""
    os.mkfifo(pipe := tmp_path / "pipe")
    write_kubeconfig("Never", "sh", "-c", f"echo log in >&2; exec sleep 600 > {pipe}")
    opened = []

    def time_out(*_):
        opened.append(pipe.open())
        return [], [], []

    monkeypatch.setattr(candidates, "select", time_out)
    assert complete("kubectl_complete-aruba why ") == ":4"
    with opened[0] as output:
        assert output.read() == ""


def test_the_lookup_starts_no_second_interpreter(write_kubeconfig, complete, monkeypatch):
    write_kubeconfig("Never", "false")
    monkeypatch.setattr(sys, "executable", "/nonexistent")
    monkeypatch.setattr(candidates, "TIME_LIMIT", 600)
    assert complete("kubectl_complete-aruba why --context ") == "dev prod :4"


@pytest.mark.sweep
def test_the_name_lookup_does_not_import_the_operators_models():
    script = "import sys, hooks.cli.commands.completion.lookup; print(*sys.modules)"
    imported = subprocess.check_output([sys.executable, "-c", script], text=True).split()
    assert [name for name in imported if name.startswith(("hooks.aruba", "hooks.component.model.spec"))] == []


@pytest.mark.parametrize(
    ("line", "last", "result"),  # `last` is the current word for bash, which also splits at = and :
    [("a why ", "", "__complete,why,,"), ("a --context=arn:a", "a", "aws")],
)
def test_bash_passes_whole_words_up_to_the_cursor(line, last, result):
    program = 'aruba-hooks() { [[ $2 == why ]] && printf "%s," "$@" || echo "$2ws"; }'
    typed = f"COMP_LINE='{line} more'; COMP_POINT={len(line)}; _aruba_hooks a '{last}'"
    script = f"{SCRIPTS['bash']}\n{program}; {typed}; echo $COMPREPLY"
    assert subprocess.check_output(["bash", "-c", script], text=True) == f"{result}\n"
