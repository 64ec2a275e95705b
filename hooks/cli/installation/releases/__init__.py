"""The Helm releases of the operators, for `install` and `uninstall`. Start with `installations`."""
