"""The commands of gh that a release uses. As a program, it keeps its state in the file that FAKE_GH names.

The state has the commit of each Git tag in `tags`, and the release pages in `pages`.
"""

import json
import os
import sys
from pathlib import Path


def run_gh(state: dict, *words: str) -> str:
    """Returns the output. Like GitHub, it allows several drafts for one tag."""
    pages = state["pages"]
    match words:
        case ("api", path, "--jq=.sha"):
            return state["tags"][path.removeprefix("repos/{owner}/{repo}/commits/tags/")]
        case ("release", "list", _, "--json=tagName,isDraft"):
            return json.dumps(pages)
        case ("release", "create", tag, "--draft", *rest):
            files = [Path(word) for word in rest if not word.startswith("--")]
            pages.append(
                {"tagName": tag, "isDraft": True, "files": {file.name: file.read_text("latin-1") for file in files}}
            )
            return ""
    page = next(page for page in pages if page["tagName"] == words[2])
    match words:
        case ("release", "delete", _, "--yes"):
            pages.remove(page)
        case ("release", "edit", _, "--draft=false"):
            page["isDraft"] = False
        case ("release", "download", _, pattern, "--output=-"):
            return page["files"][pattern.removeprefix("--pattern=")]
        case _:
            raise AssertionError(f"unexpected call of gh: {words}")
    return ""


if __name__ == "__main__":
    file = Path(os.environ["FAKE_GH"])
    sys.stdout.write(run_gh(saved := json.loads(file.read_text()), *sys.argv[1:]))
    file.write_text(json.dumps(saved))
