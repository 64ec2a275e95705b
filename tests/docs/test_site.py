"""The parts of `make docs` that need no MkDocs."""

from __future__ import annotations

from tools.docs.site.markup import indent_lists, label_cells, mark_copyable_commands
from tools.docs.site.navigation import expand_nav
from tools.docs.site.sources import collect_pages, find_external_urls


def test_a_new_page_is_listed_under_the_longest_navigation_pattern_that_matches():
    nav = [{"A": [{"First": "a/z.md"}, "a/*"]}, {"B": ["a/b-*"]}]
    assert expand_nav(nav, ["a/1.md", "a/z.md", "a/b-new.md", "a/README.md"]) == [
        {"A": [{"First": "a/z.md"}, "a/README.md", "a/1.md"]},
        {"B": ["a/b-new.md"]},
    ]


def test_linked_files_and_folders_become_pages(tmp_path):
    files = {
        "docs/a.md": "<!-- Generated -->\n[`a`](../TOP.md#b) [b](../none.md) `[c](../TOP.md)`",
        "TOP.md": "[a](docs/a.md) [b](crds)",
        "crds/vpc.yaml": "text: '[a](../unlinked.md)'",
        "unlinked.md": "",
    }
    for name, text in files.items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(text)
    pages = collect_pages(tmp_path)
    assert pages.pop("a.md") == "[`a`](repository/TOP.md#b) [b](../none.md) `[c](../TOP.md)`"
    assert pages.pop("repository/TOP.md") == "[a](../a.md) [b](crds/README.md)"
    assert "(vpc.yaml.md)" in pages.pop("repository/crds/README.md")
    assert files["crds/vpc.yaml"] in pages.pop("repository/crds/vpc.yaml.md")
    assert pages == {}


def test_pages_for_contributors_are_named_but_left_out(tmp_path):
    (tmp_path / "docs/background").mkdir(parents=True)
    (tmp_path / "docs/background/api.md").write_text("# API")
    (tmp_path / "docs/a.md").write_text("See [the `tags[]`](background/api.md#api).")
    assert collect_pages(tmp_path) == {"a.md": "See the `tags[]` (`docs/background/api.md` in the repository)."}


def test_a_page_may_link_to_other_hosts_but_not_load_from_them():
    html = '<a href="https://a.example"><img alt="" src="https://b.example"><link href="//c.example"><img src="d.svg">'
    assert find_external_urls(html) == ["https://b.example", "//c.example"]


def test_a_list_item_keeps_its_paragraphs():
    code = "```yaml\n- a: 1\n  b: 2\n```\n"
    assert indent_lists(f"{code}1. a\n\n   b\n2. c\n") == f"{code}1. a\n\n    b\n\n2. c\n"


def test_table_cells_are_labelled_with_the_title_of_their_column():
    html = label_cells("<table><thead><th><b>A</b></th><th></th></thead><td>1\\|2</td><td>3</td><td>4</td></table>")
    assert '<td data-title="A">1|2</td><td data-title="">3</td><td data-title="A">4' in html


def test_the_copy_button_copies_commands_without_prompts_and_output():
    block = "<pre><code><b>$ </b>a \\\n  &quot;b&quot;\noutput\n$ c &lt;&lt;END\n$ d\nEND\nmore\n</code></pre>"
    assert mark_copyable_commands(block).startswith(
        '<pre><code data-copy="a \\\n  &quot;b&quot;\nc &lt;&lt;END\n$ d\nEND">'
    )
    assert "data-copy" not in mark_copyable_commands("<pre><code>price: $ 5\n</code></pre>")
