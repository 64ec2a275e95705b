"""Writes objects as YAML that Kubernetes reads back unchanged."""

import re

import yaml

from hooks.common.kube_types.objects import Raw


class _Dumper(yaml.SafeDumper):
    def represent_text(self, value: str) -> yaml.ScalarNode:
        """Quotes also what only Kubernetes takes for a number or a flag, such as 1e3, 0o7 and y."""
        ambiguous = re.search(r"\A(?:[-+]?[\d.][\w.+-]*|[-+]_.*|[yYnN])\Z|[\x85\u2028\u2029]", value)
        style = '"' if ambiguous else "|" if "\n" in value else None
        return self.represent_scalar("tag:yaml.org,2002:str", value, style)


_Dumper.add_representer(str, _Dumper.represent_text)


def as_yaml(objects: list[Raw]) -> str:
    return yaml.dump_all(objects, Dumper=_Dumper, explicit_start=True, sort_keys=False, allow_unicode=True, width=2**30)
