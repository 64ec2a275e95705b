"""The fake network service: VPCs, subnets, security groups, addresses, peerings, VPNs. Start with `routes`."""
