"""Each kind, tested for what it declares. The engine is tested in tests/aruba, on a few kinds."""
