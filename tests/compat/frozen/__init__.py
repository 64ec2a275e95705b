"""What each release has stored, and the tests that the checkout continues with it (TESTING.md#frozen-data).

`aruba_states.py` and `component_states.py` bring a running release into each state, and `record.py` writes the result
to `data/RELEASE/OPERATOR/STATE.yaml`. The tests load these files into the fakes, so they run no code of a release.
"""
