"""The commands of `aruba-hooks`, `kubectl aruba` and `kubectl component`, each in the module with its name.

`hooks.__main__` loads them; read it first. `usage` has their help and options, and `shared` has the code
that several commands use.
"""
