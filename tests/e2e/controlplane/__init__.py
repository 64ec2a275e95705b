"""Builds a real control plane from source (`build`) and runs it (`cluster`)."""
