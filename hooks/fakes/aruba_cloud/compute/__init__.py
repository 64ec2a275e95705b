"""The fake compute service: servers and key pairs. `app` mounts it; start with `routes`."""
