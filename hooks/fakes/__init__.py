"""Fakes of Aruba Cloud, the Kubernetes API, Metacontroller and Flux's source controller, for tests and local mode.

Production code does not import them, and they share no logic with the operators. Each `__init__.py` says where to
start.

Trying the operators must need no cluster, account or container engine, and the real programs cannot run in virtual
time. With shared logic, one misunderstanding on both sides would go unnoticed. The fakes refuse what they do not
support, and tests compare them with the real programs and the provider's OpenAPI files. The webhooks do not know that
they run locally, so tests run the production code.
"""
