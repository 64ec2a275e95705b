from __future__ import annotations

import yaml

from tests.e2e.install_environment import InstallEnvironment

API_KEY_FLAGS = "--client-id-file client-id --client-secret-file client-secret"
INSTALL = f"aruba-hooks install --registry registry.example/team --values settings.yaml {API_KEY_FLAGS}"
ONE_REPLICA = {"controller": {"replicas": 1}}


def write_settings_file(env: InstallEnvironment, **aruba: object) -> None:
    cloud = yaml.safe_load(env.with_simulator_url("{}"))  # chart values with only the simulator's URLs
    env.write("settings.yaml", {"aruba": cloud | ONE_REPLICA | aruba, "component": dict(ONE_REPLICA)})
