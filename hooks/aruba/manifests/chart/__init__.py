"""Generates the parts of the Helm chart that depend on kinds and settings: CRDs, controllers, RBAC, values and README.

Called by `hooks.aruba.manifests.files`. The templates read the generated files. Start with `files`.
"""

from hooks.aruba.manifests.chart.files import FOLDER, TEMPLATES, chart_files

__all__ = ["FOLDER", "TEMPLATES", "chart_files"]
