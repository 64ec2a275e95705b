"""Random bytes and primes that follow from a secret seed."""

from functools import cache, lru_cache
from hashlib import shake_256
from itertools import compress, count
from math import isqrt

RSA_EXPONENT = 65537
_WINDOW_SIZE = 8192
_SIEVE_LIMIT = 2**18


class RandomStream:
    def __init__(self, seed: bytes) -> None:
        self._seed = seed
        self._reads = count()

    def read(self, length: int) -> bytes:
        if length < 0:
            raise ValueError("the length must not be negative")
        return shake_256(self._seed + next(self._reads).to_bytes(8)).digest(length)

    def int_below(self, limit: int) -> int:
        """Returns a number from 0 up to the limit. With 128 more bits than needed, the bias is negligible."""
        return int.from_bytes(self.read(limit.bit_length() // 8 + 17)) % limit

    def prime(self, bits: int) -> int:
        """Returns a prime for an RSA key of twice as many bits. OpenSSL cannot generate one from a seed."""
        return _next_prime(self.int_below(2**bits) | 3 << (bits - 2))


@lru_cache(256)
def _next_prime(start: int) -> int:
    """Returns the next prime. The Fermat test only guards against a library that would accept any number."""
    while True:
        candidates = bytearray([1]) * _WINDOW_SIZE
        for small in _small_primes():
            first = -start % small
            candidates[first::small] = bytes(len(range(first, _WINDOW_SIZE, small)))
        for number in compress(count(start), candidates):
            if number % RSA_EXPONENT != 1 and _is_accepted_by_openssl(number) and pow(2, number - 1, number) == 1:
                return number
        start += _WINDOW_SIZE


def _is_accepted_by_openssl(number: int) -> bool:
    """Tests for a prime several times faster than Python. OpenSSL offers the test only in its check of a key."""
    from cryptography.hazmat.primitives.asymmetric import rsa  # noqa: PLC0415 - a worker must start quickly

    other = 3  # a small second prime costs no time to check
    exponent = pow(RSA_EXPONENT, -1, number - 1)
    public = rsa.RSAPublicNumbers(RSA_EXPONENT, number * other)
    key = rsa.RSAPrivateNumbers(number, other, exponent, exponent, 1, pow(other, -1, number), public)
    try:
        key.private_key()
    except ValueError:
        return False
    return True


@cache
def _small_primes() -> tuple[int, ...]:
    prime = bytearray([0, 0]) + bytearray([1]) * (_SIEVE_LIMIT - 2)
    for number in range(2, isqrt(_SIEVE_LIMIT)):
        prime[number * number :: number] = bytes(len(range(number * number, _SIEVE_LIMIT, number)))
    return tuple(compress(count(), prime))
