"""Downloads Helm charts on this machine. Start with `pull`; `downloads` serves the Flux sources of a preview."""
