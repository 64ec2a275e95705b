"""Checks that the checkout keeps what the latest release has promised (docs/operate/upgrade.md#what-stays-compatible).

`trees.py` reads and runs either version, and `upgrade.py` lets them take turns on one cluster. The functions in
`breaks.py` and `schema_breaks.py` compare the results, and return one line for each break. An addition is no break.
`corrections.py` explains how to accept a deliberate change. `frozen` has the stored data of all releases.

- The tests compare the published files, CRDs and charts, and the commands, settings and annotations that the code
  declares.
- They run the release and then the checkout on one simulated cluster. Routes, metrics and exit codes must stay the
  same.
- `test_stored_digests.py` checks that a new field changes no stored digest. It runs in `make test`, and needs no
  history.
- `test_going_back.py` lets the release continue what the checkout has stored.
"""
