"""The Go code in the Component operator's image. The Containerfile runs this package without any dependencies."""
