"""Takes successive versions of a given chart through their life, with Helm and with `kubectl component`."""
