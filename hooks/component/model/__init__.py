"""The types of the Component operator: its API, policies and names. It does no I/O.

All other packages of the operator import it. Start with `spec` and `status`.
"""
