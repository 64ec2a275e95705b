"""How revisions of sources are shown and matched. The forms are those of Flux's source controller."""

import pytest

from hooks.component.model.source_revisions import attempted_commit, matches_revision, short_revision, source_revisions

HASH = "132f4e719209eb10b9485302f8593fc0e680f4fc"
GIT, OCI = f"main@sha1:{HASH}", f"v1.2.0@sha256:{HASH}{HASH[:24]}"


@pytest.mark.parametrize(
    ("revision", "short", "commit"),
    [
        (GIT, "main@sha1:132f4e71", HASH),
        (f"sha1:{HASH}", "sha1:132f4e71", HASH),
        (OCI, "v1.2.0@sha256:132f4e71", ""),
        ("6.0.3+a1b2c3d4e5f6", "6.0.3+a1b2c3d4e5f6", ""),
        ("generation:2", "generation:2", ""),
        ('W/"an etag"\n', 'W/"an_etag"', ""),
    ],
)
def test_a_revision_is_one_short_word(revision, short, commit):
    assert (short_revision(revision), attempted_commit({"lastAttemptedRevision": revision})) == (short, commit)


@pytest.mark.parametrize("wanted", [GIT, HASH, HASH[:7], HASH.upper(), "main@sha1:132f4e71", "sha1:132f4e71", "main"])
def test_a_commit_is_named_in_any_usual_form(wanted):
    assert matches_revision(GIT, wanted)


@pytest.mark.parametrize(("revision", "wanted"), [(GIT, "132f"), (GIT, HASH[1:]), ("1.2.10", "1.2.1"), ("", "")])
def test_a_similar_text_does_not_name_the_revision(revision, wanted):
    assert not matches_revision(revision, wanted)


def test_after_a_requested_rollback_the_earlier_revision_is_the_applied_one():
    status = {
        "lastAppliedRevision": "new",
        "lastAttemptedRevision": "new",
        "history": [{"revision": 1, "sourceRevision": "old"}, {"revision": 2, "sourceRevision": "new"}],
    }
    assert source_revisions(status) == ("new", "")
    assert source_revisions(status | {"operation": {"stage": "Done", "rollback": {"to": 1}}}) == ("old", "new")
