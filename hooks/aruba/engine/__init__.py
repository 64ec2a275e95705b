"""Reconciles the objects of every kind. The server calls it through `controllers`.

Start with `reconcile`: one pass runs the packages `read`, `observe`, `decide`, `act` and `report` in this order.
"""
