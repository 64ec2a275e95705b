"""Holds new releases back, as `spec.release` asks. Start with `gatekeeper`.

Each pass renders the source as usual. A render that differs from the running release is stored in a Secret, so that
`confirm` can show exactly that, and the running revision is rolled out in its place.
A render that only rotates secrets, or changes nothing, passes at once (`harmless`). While another release waits, the
running revision receives rotated passwords (`running_release`). `moves` finds objects that move between Components.

A release passes in a pass of its own, which writes no object. So the status names a release and its manifests before
anything of it is applied, and it can finish on any replica, whatever happens to the window, the approval or the source.
"""
