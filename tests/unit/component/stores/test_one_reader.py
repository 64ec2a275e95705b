"""Only one function decompresses a revision, so all Secrets have one format and are checked against their digest."""

import ast

from tests.support.pages import REPO_ROOT

OTHER_DATA = {
    "cli/commands/probe/database_backups.py": 1,  # the head of a backup
    "cli/installation/setup/detection.py": 1,  # a release of Helm
    "common/http/responses.py": 1,  # the body of a response
    "component/archive.py": 1,  # the archive of a source
    "component/controllers/stores/conversion.py": 2,  # the separate hooks and the index of earlier releases
    "component/controllers/takeover/helm_release.py": 1,  # a release of Helm
    "component/engine/conversion/revision_secrets.py": 1,  # the digests of values of earlier releases
    "component/model/before_deletion.py": 1,  # the records for an undelete
    "component/stored/release.py": 1,  # the records, the notes and the generated values
}
"""How often each file decompresses something that is no revision."""


def find_users(name):
    """Returns the files of `hooks` that use an attribute or a variable with this name, and how often they do."""
    root, counts = REPO_ROOT / "hooks", {}
    for path in root.rglob("*.py"):
        text = path.read_text()
        nodes = ast.walk(ast.parse(text)) if name in text else ()
        if count := sum(name in (getattr(node, "attr", None), getattr(node, "id", None)) for node in nodes):
            counts[path.relative_to(root).as_posix()] = count
    return counts


def test_only_one_function_decompresses_a_revision():
    assert find_users("decompress") == OTHER_DATA | {"component/stored/revision.py": 1}, "Use `read_revision`"


def test_no_other_reader_gets_a_compressed_revision():
    """`open_revision` returns the compressed bytes. Its users are `read_revision` and a check that discards them."""
    assert find_users("open_revision") == {
        "component/stored/revision.py": 1,
        "component/controllers/stores/releases.py": 1,
    }
