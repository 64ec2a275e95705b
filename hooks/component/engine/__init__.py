"""One pass over one Component: which objects it needs, which exist, and what to do next."""
