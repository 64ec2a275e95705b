"""Metacontroller's webhook API, version v2 (mc §2): `requests`, `replies` and the `controller` of a kind.

`hooks.server` parses and answers the calls, and each operator implements `controller.Controller`. Start there.
"""
