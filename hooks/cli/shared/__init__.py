"""Code that several commands use. It imports no command.

Start with `cluster` (the Kubernetes client) and `views` (the objects of both operators, as commands see them).
"""
