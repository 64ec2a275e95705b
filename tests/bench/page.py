"""Generates the tables and charts of docs/explanation/performance.md from the recorded figures."""

from __future__ import annotations

import re
from collections.abc import Callable
from pathlib import Path

from tests.bench.charts import AMBER, BLUE, GREEN, VIOLET, Bars, chart
from tests.bench.earlier import COMPARED, SIDES
from tests.bench.figures import Figure, rounded
from tests.bench.record import Record

ROOT = Path(__file__).parents[2]
DOCS, DIST = ROOT / "docs" / "explanation", ROOT / "dist" / "bench"
PAGE, DATA = "performance.md", "performance/figures.csv"
BLOCK = re.compile(r"(<!-- make bench: (\w+) -->\n).*?(<!-- end -->)", re.DOTALL)
GO_OBJECTS, GO_CPU = 220, 3.5
"""Measured once, in December 2026, on a real API server with two cores. The benchmark does not run the Go operator."""
PERIOD, PASSES, METACONTROLLER_MB = 300, 2, 0.025
"""From docs/how-to/operate.md: the passes of an idle object in one period, and the estimate of its memory."""
SIZES = (1_000, 10_000, 100_000)
LABELS = {
    "to_active": "Seconds until all are Active",
    "to_gone": "Seconds until all are gone",
    "usual_to_active": "Seconds until an address is Active, without the crowd",
    "behind_to_active": "Seconds for an address that arrives just behind the crowd",
    "later_to_active": "Seconds for the slowest of eight later addresses",
    "later_ratio": "The same, as a multiple of the usual time",
    "first_wave": "Seconds for the first wave",
    "first_wave_cloud_calls": "Cloud calls of the first wave",
    "cloud_429": "Responses 429 from the cloud",
    "cpu_per_pass": "CPU per pass, ms",
    "pass_rate": "Passes per second",
    "requests_at_rest": "Kubernetes requests of the webhooks, per Component and second",
    "writes_at_rest": "Writes among all these requests",
    "cpu_at_rest": "Millicores of the webhooks",
    "change_to_ready": "Seconds until a changed Component is Ready",
    "hooks_cpu": "CPU seconds of the webhooks",
    "hooks_memory": "Peak memory of the webhooks, MB",
    "workers_memory": "Peak memory of the render processes together, MB",
    "kubernetes_reads": "Kubernetes reads per object",
    "kubernetes_writes": "Kubernetes writes per object",
    "passes": "Passes per object",
    "passes_with_429": "Passes that end with 429, %",
    "cloud_calls": "Cloud calls",
    "slowest_customize": "Slowest `customize`, seconds",
    "customize_beyond_1s": "Metacontroller's `customize` calls beyond 1 s",
    "failed_calls": "Failed calls of Metacontroller",
    "metacontroller_requests": "Kubernetes requests of Metacontroller",
    "metacontroller_cpu": "CPU seconds of Metacontroller",
    "metacontroller_memory": "Peak memory of Metacontroller, MB",
    "plane_cpu": "CPU seconds of the API server, etcd and the controller manager",
}


def files(record: Record) -> dict[str, str]:
    """Returns the page, its charts and its data, by relative path."""
    blocks = {
        "go": f"The Go operator needed {GO_CPU} CPU seconds in all for {GO_OBJECTS} objects.",
        "others": _table([["Figure", "Value", "Unit"], *([f"`{f.name}`", _cell(f), f.unit] for f in record.limited())]),
        "sizing": _sizing(record),
        "earlier": _earlier(record),
    }

    def filled(found: re.Match[str]) -> str:
        return f"{found[1]}\n{blocks.get(found[2]) or _scenario(record, found[2])}\n\n{found[3]}"

    return {
        PAGE: BLOCK.sub(filled, (DOCS / PAGE).read_text("utf-8")),
        DATA: record.text(),
        "performance/life.svg": _life_chart(record),
        "performance/rest.svg": _rest_chart(record),
    }


def write(record: Record, folder: Path) -> None:
    for name, text in files(record).items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text, "utf-8")


def _scenario(record: Record, name: str) -> str:
    planes = {name: "", f"real_{name}": ", real"}
    runs = {f"{run['objects'].value:,.0f}{note}": run for key, note in planes.items() for run in record.runs(key)}
    if not runs:
        return f"No run is recorded. `make bench ONLY={name} WRITE=1` records one."
    rows = [[label, *(_cell(run.get(key)) for run in runs.values())] for key, label in LABELS.items()]
    return _table([["Objects", *runs], *(row for row in rows if any(row[1:]))])


def _earlier(record: Record) -> str:
    rows = [
        [f"{words}{plane}: {LABELS[name]}", *(_cell(run[f"{scenario}_{name}_{side}"]) for side in SIDES)]
        for series, plane in (("real_earlier", ", real"), ("earlier", ""))
        for run in record.runs(series)
        for scenario, (words, names) in COMPARED.items()
        for name in names
        if f"{scenario}_{name}_ratio" in run
    ]
    if not rows:
        return "No run is recorded. `make bench ONLY=earlier WRITE=1` records one."
    return _table([["Figure", "Earlier version", "This version", "Ratio"], *rows])


def _cell(figure: Figure | None) -> str:
    if figure is None:
        return ""
    if figure.limit is None:
        return rounded(figure.value)
    limit = f"{'≥' if figure.at_least else '≤'} {figure.limit:g}"
    return f"**{rounded(figure.value)}** ({limit}, missed)" if figure.missed else f"{rounded(figure.value)} ({limit})"


def _table(rows: list[list[str]]) -> str:
    head, *body = (f"| {' | '.join(row)} |" for row in rows)
    return "\n".join([head, "|---" * len(rows[0]) + "|", *body])


def _sizing(record: Record) -> str:
    """Draws straight lines through the largest runs."""
    rows: dict[str, Callable[[int], float]] = {"Passes per second, and requests of Metacontroller": _rate}
    if runs := record.runs("rest"):
        rest = {name: figure.value for name, figure in runs[-1].items()}
        empty, each = rest["hooks_memory_at_start"], 1 / rest["objects"]
        rows |= {
            "Webhooks: millicores, all replicas together": lambda n: _rate(n) * rest["cpu_per_pass"],
            "Webhooks: MB, each replica": lambda n: empty + n * each * (rest["hooks_memory"] - empty),
            "Webhooks: cloud calls of a first wave, each replica": lambda n: n * each * rest["first_wave_cloud_calls"],
            "Webhooks: CPU seconds for a first wave": lambda n: n * each * rest["first_wave_cpu"],
        }
    if runs := record.runs("real_life"):
        life = {name: figure.value for name, figure in runs[-1].items()}
        per_pass = 1000 * life["metacontroller_cpu"] / (life["passes"] * life["objects"])
        rows |= {
            "Metacontroller: millicores": lambda n: _rate(n) * per_pass,
            "Metacontroller: MB": lambda n: life["metacontroller_memory"] + n * METACONTROLLER_MB,
        }
    body = ([label, *(rounded(float(f"{value(n):.2g}")) for n in SIZES)] for label, value in rows.items())
    return _table([["Objects at rest", *(f"{n:,}" for n in SIZES)], *body])


def _rate(objects: int) -> float:
    return objects * PASSES / PERIOD


def _by_objects(record: Record, series: str, name: str) -> dict[int, Figure]:
    return {int(run["objects"].value): run[name] for run in record.runs(series)}


def _life_chart(record: Record) -> str:
    def ours(name: str) -> list[Bars]:
        return [
            Bars("webhooks, small control plane", BLUE, _by_objects(record, "life", name)),
            Bars("webhooks, real control plane", GREEN, _by_objects(record, "real_life", name)),
        ]

    def theirs(name: str) -> Bars:
        return Bars("Metacontroller", AMBER, _by_objects(record, "real_life", name))

    go = Bars("Go operator", VIOLET, {GO_OBJECTS: Figure("cpu", GO_CPU, "seconds")})
    panels = {LABELS[name]: ours(name) for name in ("to_active", "to_gone", "kubernetes_reads", "passes")}
    panels["CPU seconds"] = [*ours("hooks_cpu"), theirs("metacontroller_cpu"), go]
    panels["Peak memory, MB"] = [*ours("hooks_memory"), theirs("metacontroller_memory")]
    return chart("From apply to deletion", panels)


def _rest_chart(record: Record) -> str:
    names = ("first_wave", "first_wave_cloud_calls", "cpu_per_pass", "hooks_memory")
    panels = {LABELS[name]: [Bars("webhooks", BLUE, _by_objects(record, "rest", name))] for name in names}
    return chart("Objects at rest", panels)
