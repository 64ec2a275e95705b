"""Runs charts and other Go templates with Helm's engine, inside the render worker."""
