"""Each kind, tested for what it declares. The engine is tested in tests/behaviour, on a few kinds."""
