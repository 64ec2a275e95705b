"""The search for primes, which must stay fast and must keep finding the primes of existing keys."""

import pytest

from hooks.component.render.helm import random_stream
from hooks.component.render.helm.random_stream import RandomStream


@pytest.mark.parametrize(("bits", "last_digits"), [(1024, 365885083), (1536, 891838677)])
def test_a_seed_gives_the_same_prime_as_in_earlier_releases(bits, last_digits):
    assert RandomStream(b"\2").prime(bits) % 10**9 == last_digits


def test_python_tests_only_the_candidate_that_openssl_has_accepted(monkeypatch):
    """Each test takes many milliseconds. A chart with three keys would need hundreds, and half of its render time."""
    tested = []

    def recording_pow(base, exponent, modulus):
        if base == 2:
            tested.append(modulus)
        return pow(base, exponent, modulus)

    monkeypatch.setattr(random_stream, "pow", recording_pow, raising=False)
    prime = RandomStream(b"a seed of this test").prime(1024)
    assert tested == [prime]
