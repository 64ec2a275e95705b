"""Fakes of Aruba Cloud, the Kubernetes API, Metacontroller and Flux's source controller, for tests and local mode.

Production code does not import them, and they share no logic with the operators. Each `__init__.py` says where to
start.
"""
