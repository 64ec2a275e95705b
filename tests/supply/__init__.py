"""Supply chain: pinned dependencies, bill of materials, audit and image, with their tests.

`python -m tests.supply sbom|audit|image` is what `make sbom`, `make audit` and `make image` run. It is not part of the
operator, so it is not in `hooks`.
"""
