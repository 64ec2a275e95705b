"""The fake project service. `app` mounts it; start with `routes`."""
