"""The HTTP layer: paths, content types, discovery and OpenAPI. `api` serves it; start with `app`."""
