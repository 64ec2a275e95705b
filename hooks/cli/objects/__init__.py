"""Finds, reads and patches the live objects of both operators. Start with `views`, and then `object_client`."""
