"""Checks that the checkout keeps what the latest release has promised (docs/operate/upgrade.md#what-stays-compatible).

`trees.py` reads and runs either version, and `upgrade.py` lets them take turns on one cluster. The functions in
`breaks.py` and `schema_breaks.py` compare the results, and return one line for each break. An addition is no break.
`corrections.py` explains how to accept a deliberate change. `frozen` has the stored data of all releases.
"""
