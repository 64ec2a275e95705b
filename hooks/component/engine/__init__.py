"""Applies and prunes the objects of one Component, in the same five steps as the Aruba engine.

The steps are `read`, `observe`, `decide`, `act` and `report`, and each imports only earlier ones. The controllers call
them with the rendered manifests. Start with `act.rollout`.

The objects of a Component can be of any kind and in any Namespace, so they cannot be Metacontroller's children. The
engine therefore writes them itself, and records them in an inventory (inventory §1).
"""
