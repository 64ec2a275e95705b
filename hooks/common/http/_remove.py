"""Cheap HTTP for the requests that passes make all the time."""
