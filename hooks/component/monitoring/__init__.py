"""Events, notifications, metrics and the checks of `/readyz`. Nothing here delays or fails a pass.

A pass reaches it through `recorder`, which is the module to read first.
"""
