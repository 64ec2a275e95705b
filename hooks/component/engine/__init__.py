"""Applies and prunes the objects of one Component, in the same five steps as the Aruba engine.

The steps are `read`, `observe`, `decide`, `act` and `report`, and each imports only earlier ones. The controllers call
them with the rendered manifests. Start with `act.rollout`.
"""
