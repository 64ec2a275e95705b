"""`doctor` compares Metacontroller's flags with the number of objects and their resync period."""

from __future__ import annotations

import pytest

from hooks.cli.commands.doctor.rate_limits import KindLoad, check_limits, parse_flags
from hooks.cli.inspection.finding import Finding, Level
from hooks.cli.installation.operators import ARUBA
from hooks.cli.installation.setup import InstallMethod, OperatorSetup
from hooks.cli.installation.workloads import Workload
from tests.unit.cli import installed  # objects and API paths of an installed operator
from tests.unit.cli.installed import (
    InstalledCluster,  # a Kubernetes API with scripted responses
    problems,  # the findings whose level is not OK
)

WORKERS = ("--workers=20",)


def metacontroller(*args: str) -> Workload:
    return Workload("StatefulSet", installed.metacontroller(args=args))


def check(args: tuple[str, ...], objects: int, period: float | None = 300.0) -> list[Finding]:
    """Checks the flags for objects of three kinds. Each needs one request per `period`, and one for its requeue."""
    return check_limits(
        metacontroller(*args),
        {kind: KindLoad(objects // 3, period) for kind in ("VPC", "Subnet", "KeyPair")},
        OperatorSetup(ARUBA, InstallMethod.RENDERED),  # installed from the chart, so the advice names its values
    )


def rate_flags(qps: float, burst: int) -> tuple[str, ...]:
    return f"--client-go-qps={qps}", f"--client-go-burst={burst}", *WORKERS


@pytest.mark.parametrize(
    ("args", "objects", "level", "message"),
    [
        (WORKERS, 0, Level.WARN, "(its default): everything is slower"),
        # 1500 objects in a resync period of 300 s need exactly the default of 5 requests per second.
        (WORKERS, 1500, Level.WARN, "(its default); the resync of 1500 objects needs 5.0"),
        (WORKERS, 1503, Level.FAIL, "(its default), but the resync of 1503 objects needs 5.0: it never catches up"),
        (rate_flags(10, 20), 30, Level.WARN, "10 requests per second to the Kubernetes API: everything is slower"),
        (
            rate_flags(qps=15, burst=30),
            4998,
            Level.FAIL,
            "at most 15 requests per second to the Kubernetes API, but the resync of 4998 objects needs 16.7",
        ),
        (
            rate_flags(qps=30, burst=60),
            4998,
            Level.WARN,
            "at most 30 requests per second to the Kubernetes API; the resync of 4998 objects needs 16.7",
        ),
        (rate_flags(qps=100, burst=10), 4998, Level.WARN, "burst of 10 requests is below its 100 requests per second"),
        (
            rate_flags(qps=100, burst=200),
            4998,
            Level.OK,
            "20 workers per kind and 100 requests per second, of which 4998 objects need 33.3",
        ),
        # A rate of -1 is no limit, and 0 selects the default.
        (rate_flags(-1, 1), 30000, Level.WARN, "20 workers have 0.30 s for each reconcile of the 10000 VPC objects"),
        (rate_flags(qps=-1, burst=1), 4998, Level.OK, "any number of requests per second"),
        (rate_flags(qps=0, burst=0), 1503, Level.FAIL, "at most 5 requests per second"),
        (rate_flags(qps=100, burst=200)[:2], 6000, Level.WARN, "5 workers have 0.38 s for each reconcile of the 2000"),
        (rate_flags(qps=100, burst=200)[:2], 300, Level.OK, "5 workers per kind"),  # without --workers
    ],
)
def test_flags_are_compared_with_the_number_of_objects(
    args: tuple[str, ...], objects: int, level: Level, message: str
) -> None:
    (found,) = check(args, objects)
    assert found.level is level, found
    assert message in found.what  # `what` is the finding's text, and `fix` is its advice


@pytest.mark.parametrize(
    ("args", "objects", "flags"),
    [
        ((), 30, "--client-go-qps=500 --client-go-burst=1000"),
        ((), 4998, "--client-go-qps=500 --client-go-burst=1000"),
        (rate_flags(qps=20, burst=40), 42000, "--client-go-qps=600 --client-go-burst=1200"),
        (rate_flags(qps=400, burst=800), 36000, "--workers=80"),
    ],
)
def test_the_recommended_flags_are_sufficient(args: tuple[str, ...], objects: int, flags: str) -> None:
    fix = str(check(("--zap-log-level", "4", *args), objects)[0].fix)
    advised = fix.partition("metacontroller.args={")[2].partition("}")[0].split(",")
    assert (advised[:2], set(flags.split()) <= set(advised)) == (["--zap-log-level", "4"], True)
    with_advised_flags = check(tuple(advised), objects)
    assert [finding.level for finding in with_advised_flags] == [Level.OK], with_advised_flags


def test_without_a_resync_period_the_cache_flush_interval_counts() -> None:
    # 5 requests per second are enough for 9000 objects in the default 30 minutes.
    assert check(WORKERS, objects=9030, period=None)[0].level is Level.FAIL
    assert check(WORKERS, objects=8400, period=None)[0].level is Level.WARN
    assert check(("--cache-flush-interval=1m", *WORKERS), objects=330)[0].level is Level.FAIL
    assert check(("--cache-flush-interval=0", *WORKERS), 90000, None)[0].what.endswith("slower than necessary")


@pytest.mark.parametrize("flag", ["--client-go-qps=many", "--client-go-burst=1.5", "--workers=", "--client-go-qps=nan"])
def test_an_invalid_flag_is_named(flag: str) -> None:
    (found,) = check((flag,), objects=9)
    assert found.level is Level.FAIL
    assert flag in found.what


def test_flags_with_or_without_an_equals_sign_are_read_only_from_the_metacontroller_container() -> None:
    raw = installed.metacontroller(
        args=("-client-go-qps", "70", "--workers", "9", "--workers=8", "--cache-flush-interval=1h")
    )
    raw["spec"]["template"]["spec"]["containers"].insert(0, {"image": "proxy:1", "args": ["--workers=99"]})
    flags = parse_flags(Workload("StatefulSet", raw))
    assert (flags.qps, flags.burst, flags.workers, flags.flush_interval) == (70, 10, 8, 3600)  # 10 is the default


@pytest.mark.sweep
@pytest.mark.core
async def test_doctor_counts_the_objects_and_reads_the_resync_periods() -> None:
    installation = InstalledCluster()
    many = [installed.custom_object("VPC", f"v-{n}") for n in range(600)]
    installation.paths[f"{installed.ARUBA_API}/vpcs"] = {"items": many}  # the response for each API path
    installation.paths[installed.STATEFULSETS] = {"items": [installed.metacontroller(args=rate_flags(20, 40))]}
    assert problems(await installation.run_doctor()) == []
    for item in installation.paths[installed.COMPOSITE_CONTROLLERS]["items"]:
        item["spec"]["resyncPeriodSeconds"] = 20
    found = problems(await installation.run_doctor())
    assert [f.level for f in found] == [Level.FAIL, Level.WARN]
    assert "resync of 600 objects needs 30.0" in found[0].what


async def test_without_metacontroller_nothing_is_reported_about_its_speed() -> None:
    installation = InstalledCluster()
    installation.paths[installed.STATEFULSETS] = {"items": []}
    assert not [f for f in await installation.run_doctor() if "requests per second" in f.what]


METRICS_SERVICE = f"{installed.SERVICE}-metrics"  # an API path; READYZ is `/readyz` through the Service proxy
METRICS_READYZ = installed.READYZ.replace(f"{installed.NAME}:8080", f"{installed.NAME}-metrics:8081")


@pytest.mark.sweep
@pytest.mark.core
async def test_readiness_is_read_from_the_metrics_port_if_there_is_one() -> None:
    """The port of the hooks may require a client certificate, or accept only connections from Metacontroller."""
    installation = InstalledCluster()
    installation.paths[installed.READYZ] = installed.api_error(
        503, "error trying to reach service: tls: certificate required"
    )
    assert [f.level for f in await installation.run_doctor() if "do not respond" in f.what] == [Level.FAIL]
    installation.paths[METRICS_SERVICE] = {"spec": {"ports": [{"port": 8081}]}}
    installation.paths[METRICS_READYZ] = installed.readiness()
    installation.requests.clear()
    findings = await installation.run_doctor()
    assert problems(findings) == []
    assert any(f"{installed.NAMESPACE}/{installed.NAME}-metrics are ready" in f.what for f in findings)
    assert not [request for request in installation.requests if request.endswith(installed.READYZ)]


async def test_without_a_metrics_service_the_port_of_the_hooks_is_used() -> None:
    installation = InstalledCluster()
    text = [str(f) for f in await installation.run_doctor()]
    assert f"ok    webhooks at Service {installed.NAMESPACE}/{installed.NAME} are ready" in text


async def test_the_reasons_for_not_being_ready_are_read_from_the_metrics_port() -> None:
    installation = InstalledCluster()
    installation.paths[METRICS_SERVICE] = {"spec": {"ports": [{"port": 8081}]}}
    installation.paths[METRICS_READYZ] = (503, {"ready": False, "reasons": ["draining"], "notes": [], "peers": {}})
    (found,) = problems(await installation.run_doctor())
    assert "draining" in found.what


async def test_a_closed_metrics_port_of_ready_pods_is_only_a_warning() -> None:
    installation = InstalledCluster()
    installation.paths[METRICS_SERVICE] = {"spec": {"ports": [{"port": 8081}]}}
    installation.paths[METRICS_READYZ] = installed.api_error(503, "error trying to reach service: i/o timeout")
    (found,) = problems(await installation.run_doctor())
    assert (found.level, "metricsFrom" in str(found.fix)) == (Level.WARN, True)  # a chart value of the NetworkPolicy
