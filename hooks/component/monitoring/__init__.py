"""Events, notifications, metrics and the checks of `/readyz`. Nothing here delays or fails a pass."""
