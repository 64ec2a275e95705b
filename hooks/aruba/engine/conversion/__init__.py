"""Converts what an earlier release has stored. No other package knows those formats.

`status` converts a status when it is loaded, and `copies` a scheduled copy when it is listed. `records` converts the
records that have a meaning only together with the spec or the kind.

A conversion writes nothing to the cloud, and only `convert_edit` leads to a request. It only adds to what is stored, so
the release before this one can still read it. The tests are in tests/compat/frozen.
"""
