"""What `deploy` says about a chart, from its files alone."""

import re
from collections.abc import Mapping

from hooks.common.parsing.documents import read_map
from hooks.common.text import one_line

_CHART_FILE = "Chart.yaml"
_TEST_HOOK = re.compile(rb"""helm\.sh/hook["']?[ \t]*:[^\n#]*\btest(-success)?(?![\w-])""")


def describe_chart(files: Mapping[str, bytes]) -> str:
    """Names the version of a downloaded chart, which the user may not have chosen. Raises `InvalidFileError`."""
    meta = read_map(_CHART_FILE, files[_CHART_FILE])
    return one_line(f"the chart {meta.get('name')} {meta.get('version')}")


def has_tests(files: Mapping[str, bytes]) -> bool:
    """Whether the chart's own templates have a test hook. The values may still turn it off."""
    templates = (content for path, content in files.items() if path.startswith("templates/"))
    return _CHART_FILE in files and any(map(_TEST_HOOK.search, templates))
