"""Fakes of Aruba Cloud, the Kubernetes API and Metacontroller, for the tests and the commands `local` and `simulator`.

Production code does not import them, and they share no logic with the operators. Each `__init__.py` says where to
start.
"""
