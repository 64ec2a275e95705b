"""The types of the Component operator: its API, policies and names, and the readers of what it stores. No I/O.

The commands and all other packages of the operator import it. Start with `spec`, `status` and `component`.
"""
