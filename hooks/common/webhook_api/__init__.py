"""Metacontroller's hook contract, version v2 (mc §2): requests, replies and the controller of a kind."""
