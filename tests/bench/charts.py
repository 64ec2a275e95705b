"""Draws bar charts as SVG. They have no background, and their colours are legible on light and dark pages."""

from __future__ import annotations

from collections.abc import Iterator
from html import escape
from typing import NamedTuple

from tests.bench.figures import Figure, rounded

INK, RED = "#747e8b", "#e5484d"
BLUE, GREEN, AMBER, VIOLET = "#3b82f6", "#14a38b", "#c98510", "#a166e8"
WIDTH, HEIGHT, LEGEND, MARGIN = 440, 220, 40, 16
BASE, TALLEST, BAR = 175, 120, 32
DASHED = f'stroke="{RED}" stroke-width="2" stroke-dasharray="5 3"'


class Bars(NamedTuple):
    """`figures` has one bar for each number of objects."""

    label: str
    colour: str
    figures: dict[int, Figure]


def chart(title: str, panels: dict[str, list[Bars]]) -> str:
    """Returns a picture with a legend and two panels in each row."""
    width, height = 2 * WIDTH, LEGEND + HEIGHT * ((len(panels) + 1) // 2)
    parts = [
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="0 0 {width} {height}"',
        f' role="img" font-family="Helvetica, Arial, DejaVu Sans, sans-serif" font-size="12" fill="{INK}">',
        f"<title>{escape(title)}</title>",
        *_legend({bars.label: bars.colour for panel in panels.values() for bars in panel if bars.figures}),
    ]
    for number, (name, panel) in enumerate(panels.items()):
        row, column = divmod(number, 2)
        parts += [f'<g transform="translate({column * WIDTH} {LEGEND + row * HEIGHT})">', *_panel(name, panel), "</g>"]
    return "\n".join([*parts, "</svg>\n"])


def _legend(colours: dict[str, str]) -> Iterator[str]:
    x = MARGIN
    for label, colour in colours.items():
        yield f'<rect x="{x}" y="12" width="12" height="12" fill="{colour}"/>'
        yield f'<text x="{x + 18}" y="22">{escape(label)}</text>'
        x += 36 + round(6.5 * len(label))
    yield f'<path d="M{x} 18h21" {DASHED}/><text x="{x + 27}" y="22">limit</text>'


def _panel(name: str, panel: list[Bars]) -> Iterator[str]:
    yield f'<text x="{MARGIN}" y="24" font-size="14" font-weight="bold">{escape(name)}</text>'
    yield f'<path d="M{MARGIN} {BASE}H{WIDTH - MARGIN}" stroke="{INK}"/>'
    sizes = sorted({size for bars in panel for size in bars.figures})
    top = max((max(one.value, one.limit or 0) for bars in panel for one in bars.figures.values()), default=0) or 1
    for number, size in enumerate(sizes):
        room = (WIDTH - 2 * MARGIN) / len(sizes)
        middle = MARGIN + room * (number + 0.5)
        group = [(bars.colour, bars.figures[size]) for bars in panel if size in bars.figures]
        step = min(BAR, room / len(group))
        for at, (colour, figure) in enumerate(group):
            yield from _bar(middle + step * (at - len(group) / 2), step, TALLEST / top, colour, figure)
        yield _centred(middle, BASE + 17, f"{size:,} objects")
        if (limit := group[0][1].limit) is not None:
            yield _centred(middle, BASE + 32, f"limit {limit:g}", RED)


def _bar(x: float, width: float, scale: float, colour: str, figure: Figure) -> Iterator[str]:
    top = BASE - scale * figure.value
    yield f'<rect x="{x + 3:.1f}" y="{top:.1f}" width="{width - 6:.1f}" height="{BASE - top:.1f}" fill="{colour}"/>'
    if figure.limit is not None:
        line = BASE - scale * figure.limit
        yield f'<path d="M{x:.1f} {line:.1f}h{width:.1f}" {DASHED}/>'
        top = line if 0 < top - line < 18 else top  # the line must not cross the number
    yield _centred(x + width / 2, top - 5, rounded(figure.value))


def _centred(x: float, y: float, text: str, colour: str = INK) -> str:
    return f'<text x="{x:.1f}" y="{y:.1f}" text-anchor="middle" fill="{colour}">{text}</text>'
