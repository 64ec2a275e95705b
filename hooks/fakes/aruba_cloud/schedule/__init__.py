"""The fake scheduling service, which switches servers on and off. `app` mounts it; start with `jobs`."""
