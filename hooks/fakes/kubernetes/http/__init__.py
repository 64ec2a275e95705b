"""Requests and responses: paths, content types, discovery, OpenAPI, and the calls of kubectl."""
