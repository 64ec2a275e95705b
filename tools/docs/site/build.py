"""The hooks that MkDocs calls during `make docs`."""

from __future__ import annotations

from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.exceptions import PluginError
from mkdocs.structure.files import File, Files, InclusionLevel
from mkdocs.structure.pages import Page

from tools.docs.site.markup import indent_lists, label_cells, mark_copyable_commands
from tools.docs.site.navigation import expand_nav
from tools.docs.site.search import add_ranking, complete_index, search_settings
from tools.docs.site.sources import collect_pages, find_external_urls, is_for_contributors


def on_files(files: Files, config: MkDocsConfig) -> Files:
    for file in files.documentation_pages():
        if is_for_contributors(f"docs/{file.src_uri}"):
            files.remove(file)
    existing = {file.src_uri: file for file in files.documentation_pages()}
    config.nav = expand_nav(config.nav or [], existing)
    for name, text in collect_pages(Path(config.docs_dir).resolve().parent).items():
        if name in existing:
            existing[name].content_string = text
        else:
            files.append(File.generated(config, name, content=text, inclusion=InclusionLevel.NOT_IN_NAV))
    return files


def on_page_markdown(markdown: str, page: Page, **_: object) -> str:
    page.meta.setdefault("search", search_settings(page.file.src_uri))  # source files exclude themselves
    return indent_lists(markdown)


def on_page_content(html: str, **_: object) -> str:
    return mark_copyable_commands(label_cells(html))


def on_post_page(output: str, page: Page, config: MkDocsConfig) -> str:
    if urls := find_external_urls(output):
        raise PluginError(f"{page.file.src_uri} loads {urls[0]} from another host. Put the file into docs/")
    return output.replace('<html lang="en"', '<html lang="it"') if page.url.startswith("it/") else output


def on_post_build(config: MkDocsConfig) -> None:
    complete_index(Path(config.site_dir) / "search" / "search_index.json")
    add_ranking(Path(config.site_dir) / "assets" / "javascripts" / "workers")
