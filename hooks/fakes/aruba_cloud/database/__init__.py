"""The fake database service: servers (start with `dbaas`), their contents, and backups. `app` mounts it."""
