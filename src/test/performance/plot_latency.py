#!/usr/bin/env python3
"""Runs LatencyBenchmark, draws its results into the documentation's latency.svg, and prints them as a table.

Build target/parley first. To draw earlier results again, pass their file: plot_latency.py target/latency.json
"""

import json
import math
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
RESULTS = ROOT / "target/latency.json"
PLOT = ROOT / "src/main/resources/docs/internals/latency.svg"

PERCENTILES = {"p50": "median", "p99": "99th percentile"}
LEFT, RIGHT, TOP, BOTTOM = 64, 550, 34, 234
STYLE = """<style>
    text { font: 13px system-ui, sans-serif; fill: #4f5d75; }
    .grid { stroke: #7c869a; stroke-opacity: .35; }
    .curve0 { color: #1746a2; }
    .curve1 { color: #a85400; }
    .p99 { stroke-dasharray: 6 4; }
    polyline { stroke: currentColor; stroke-width: 2; fill: none; }
    g circle, g text { fill: currentColor; }
    @media (prefers-color-scheme: dark) {
      text { fill: #a3b2c9; }
      .curve0 { color: #9dbbff; }
      .curve1 { color: #ffd166; }
    }
  </style>"""


def number(value):
    return f"{value:,g}".replace(",", " ")


def millis(run, percentile):
    return run["latency_us"][percentile] / 1000


def label(x, y, text, anchor="start"):
    return f'<text x="{x:.0f}" y="{y:.0f}" text-anchor="{anchor}">{text}</text>'


def plot(curves):
    runs = [run for curve in curves.values() for run in curve]
    low = math.floor(math.log10(min(millis(run, "p50") for run in runs)))
    high = math.ceil(math.log10(max(millis(run, "p99") for run in runs)))
    highest_rate = max(run["offered"] for run in runs)
    step = next(n * 10**e for e in range(9) for n in (1, 2, 5) if n * 10**e * 8 >= highest_rate)

    def x(rate):
        return LEFT + (RIGHT - LEFT) * rate / highest_rate

    def y(ms):
        return BOTTOM - (BOTTOM - TOP) * (math.log10(ms) - low) / (high - low)

    yield '<title id="title">The latency of a durable send against the rate, for one node and for two</title>'
    yield STYLE
    yield label(LEFT, TOP - 16, "latency in ms (logarithmic)")
    yield label(RIGHT, BOTTOM + 40, "messages offered per second", "end")
    for ms in (10**e for e in range(low, high + 1)):
        yield f'<path class="grid" d="M{LEFT} {y(ms):.0f}H{RIGHT}"/>'
        yield label(LEFT - 8, y(ms) + 4, number(ms), "end")
    for rate in range(0, highest_rate + 1, step):
        yield label(x(rate), BOTTOM + 20, number(rate), "middle")
    for column, (name, curve) in enumerate(curves.items()):
        for row, (percentile, title) in enumerate(PERCENTILES.items()):
            points = [(round(x(run["offered"])), round(y(millis(run, percentile)))) for run in curve]
            line = " ".join(f"{a},{b}" for a, b in points)
            dots = "".join(f'<circle cx="{a}" cy="{b}" r="3"/>' for a, b in points)
            left, top = LEFT + 240 * column, BOTTOM + 62 + 20 * row
            legend = f'<polyline points="{left},{top} {left + 26},{top}"/>' + label(left + 34, top + 4, f"{name}, {title}")
            yield f'<g class="curve{column} {percentile}"><polyline points="{line}"/>{dots}{legend}</g>'


def table(curves):
    yield "| | offered a second | achieved | median, ms | 99th percentile, ms | CPU at the first node, µs |"
    yield "|---" * 6 + "|"
    for name, curve in curves.items():
        for run in curve:
            yield (
                f"| {name} | {number(run['offered'])} | {number(round(run['achieved']))} | {millis(run, 'p50'):.1f}"
                f" | {millis(run, 'p99'):.1f} | {number(round(run['node_cpu_us_per_request']))} |"
            )


def measure():
    command = ["mvn", "-q", "test-compile", "exec:exec", "-Dprogram=system.benchmarks.LatencyBenchmark"]
    output = subprocess.run(command, cwd=ROOT, stdout=subprocess.PIPE, text=True)
    if output.returncode != 0:
        sys.exit(output.stdout)
    RESULTS.write_text(next(line for line in output.stdout.splitlines() if line.startswith("{")))
    return RESULTS


def main():
    results = Path(sys.argv[1]) if len(sys.argv) > 1 else measure()
    curves = json.loads(results.read_text())
    if any(len(curve) < 2 for curve in curves.values()):
        sys.exit("plot_latency.py: sends failed at the lowest rates, so there is nothing to draw")
    root = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 580 330" width="580" role="img" aria-labelledby="title">'
    PLOT.write_text("\n  ".join([root, *plot(curves)]) + "\n</svg>\n")
    print(*table(curves), sep="\n")


if __name__ == "__main__":
    main()
