"""What each release has stored, and the tests that the checkout continues with it (TESTING.md#frozen-data).

`aruba_states.py` and `component_states.py` bring a running release into each state, and `record.py` writes the result
to `data/RELEASE/OPERATOR/STATE.yaml`. The tests load these files into the fakes, so they run no code of a release.

Each file has what a release stored when it was stopped in one state: all objects of the simulated cluster except Events
and the operator's CRDs, and the resources of the simulated cloud. The tests check that the upgrade writes nothing to a
dependent or to the cloud, and then take the next step as a user:

- At rest, the checkout must keep passwords, history and reported drift, and apply the next edit or deletion.
- During an operation, it must finish it, and repeat no request and no hook.
- After a rollback, it must stay rolled back, and restore other stored revisions.
- While a confirmation was missing, it must still wait, accept the answer that the release has printed, and delete only
  what was asked about.

`make test` runs the cases that a test lists in `quick`, and every run of the CI has all of them.
"""
