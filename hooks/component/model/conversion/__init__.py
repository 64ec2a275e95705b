"""Converts a status that an earlier release or SAP's operator has stored, when it is loaded.

`status` converts the status, and `gate` its gate. `operation` writes down as facts what its operation must not do, and
`deletion` serves `undelete`. What needs a request or a render is converted by `hooks.component.engine.conversion`,
which also has the rules of a conversion.
"""
