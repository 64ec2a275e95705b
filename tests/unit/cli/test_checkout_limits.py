"""A command reads no file outside the checkout, and none that the checkout excludes."""

import pytest

from hooks.cli.checkout.folder import find_repositories, open_checkout
from hooks.common.parsing.errors import InvalidFileError


@pytest.fixture
def top(tmp_path):
    """Returns a checkout. Its manifest names the folder `private`, which exists only beside the checkout."""
    files = {
        "private/key.yaml": "secret",
        "repo/.git/config": "secret",
        "repo/.sourceignore": "ignored.yaml",
        "repo/ignored.yaml": "secret",
        "repo/cluster/app.yaml": "spec: {sourceRef: {}, path: private}",
    }
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text)
    (tmp_path / "repo/link").symlink_to(tmp_path / "private")
    return (tmp_path / "repo").resolve()


def test_the_search_for_the_top_folder_ends_at_the_checkout(top):
    manifest = top / "cluster/app.yaml"
    assert open_checkout(manifest.parent, None).top == top
    assert find_repositories([manifest]) == {manifest: top}


def test_links_and_ignored_files_are_left_out(top):
    files = open_checkout(top, None).files
    assert "cluster/app.yaml" in files
    assert b"secret" not in files.values()


@pytest.mark.parametrize("folder", ["link", "../private"])
def test_a_folder_outside_the_given_top_is_refused(top, folder):
    with pytest.raises(InvalidFileError):
        open_checkout(top / folder, top)
