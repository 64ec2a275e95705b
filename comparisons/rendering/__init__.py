"""Renders each chart below a folder with the operator and with `helm template`, and names the differences.

It uses the Helm of `make e2e`, or `HELM=`.
"""
