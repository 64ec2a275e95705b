"""Which kinds there are, built in or from a CRD, and how a kind is printed as a table."""
