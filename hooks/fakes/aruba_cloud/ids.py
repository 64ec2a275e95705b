"""Generates IDs, tokens and addresses from a seed, so that runs are reproducible."""

from ipaddress import IPv4Network

from hooks.common.clock import Random, seeded_random

# Ranges for documentation (RFC 5737) and, after them, for benchmarks (RFC 2544): they belong to nobody.
_PUBLIC_NETWORKS = tuple(
    IPv4Network(net) for net in ("203.0.113.0/24", "198.51.100.0/24", "192.0.2.0/24", "198.18.0.0/15")
)


class IdGenerator:
    """IDs, tokens and trace IDs are random; addresses are counted up."""

    def __init__(self, seed: int) -> None:
        self._random: Random = seeded_random(seed)
        self._address_count = 0
        self._mac_count = 0

    def hex(self, digits: int) -> str:
        return f"{self._random.getrandbits(digits * 4):0{digits}x}"

    def resource(self) -> str:
        """Returns a resource ID: 24 hexadecimal digits."""
        return self.hex(24)

    def trace(self) -> str:
        """Returns a trace ID in the W3C format."""
        return f"00-{self.hex(32)}-{self.hex(16)}-00"

    def mac(self) -> str:
        self._mac_count += 1
        low = f"{self._mac_count:06x}"
        return f"fa:16:3e:{low[0:2]}:{low[2:4]}:{low[4:6]}"

    def public_address(self) -> str:
        """Returns the next unused public address."""
        index = self._address_count
        self._address_count += 1
        for network in _PUBLIC_NETWORKS:
            usable = network.num_addresses - 2
            if index < usable:
                return str(network[index + 1])
            index -= usable
        raise RuntimeError("the simulated cloud has no public address left")
