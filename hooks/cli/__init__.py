"""The command line of `aruba-hooks`, `kubectl aruba` and `kubectl component`. Start with `hooks.__main__`.

`commands` has one module or folder for each command, and `usage` has their help and options. Every other package is a
subject that several commands share, and imports no command.
"""
