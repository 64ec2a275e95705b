"""Runs charts and other Go templates with Helm's engine, inside the render worker.

Called by `pipeline` and `templates`. Start with `charts`; `rewrite` and `gateway` explain how templates call Python.
"""
