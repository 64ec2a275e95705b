"""Banner and writer for the files that are generated from the kinds."""

from functools import partial

from hooks.manifests import yaml_writer

BANNER = yaml_writer.banner("hooks/aruba/kinds")
manifest = partial(yaml_writer.render_manifest, BANNER)
