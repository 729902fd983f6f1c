#!/usr/bin/env python3
"""Plots latency against load: parley bench http --json --rate A,B,C | plot_latency.py > latency.svg"""

import json
import math
import sys

LEFT, RIGHT, TOP, BOTTOM = 64, 520, 34, 214
STYLE = """<style>
    text { font: 13px system-ui, sans-serif; fill: #4f5d75; }
    .grid { stroke: #7c869a; stroke-opacity: .35; }
    .p50 { color: #1746a2; }
    .p99 { color: #a85400; stroke-dasharray: 6 4; }
    polyline { stroke: currentColor; stroke-width: 2; fill: none; }
    g circle, g text { fill: currentColor; font-weight: 600; }
    @media (prefers-color-scheme: dark) {
      text { fill: #a3b2c9; }
      .p50 { color: #9dbbff; }
      .p99 { color: #ffd166; }
    }
  </style>"""


def number(value):
    return f"{value:,g}".replace(",", " ")


def label(x, y, text, anchor="start"):
    return f'<text x="{x:.0f}" y="{y:.0f}" text-anchor="{anchor}">{text}</text>'


def plot(runs):
    runs = sorted(runs, key=lambda run: run["requests_per_second"]["median"])
    loads = [run["requests_per_second"]["median"] for run in runs]
    series = {name: [run["latency_us"][name] / 1000 for run in runs] for name in ("p50", "p99")}
    low = math.floor(math.log10(min(series["p50"])))
    high = math.floor(math.log10(max(series["p99"]))) + 1
    step = next(n * 10**e for e in range(9) for n in (1, 2, 5) if n * 10**e * 7 >= loads[-1])

    def x(load):
        return LEFT + (RIGHT - LEFT) * load / loads[-1]

    def y(ms):
        return BOTTOM - (BOTTOM - TOP) * (math.log10(ms) - low) / (high - low)

    values = " ".join(
        f"At {load:.0f} requests a second, p50 is {p50:.1f} ms and p99 is {p99:.1f} ms."
        for load, p50, p99 in zip(loads, series["p50"], series["p99"])
    )
    yield f'<title id="title">{values}</title>'
    yield STYLE
    yield label(LEFT, TOP - 16, "latency in ms (logarithmic)")
    yield label(RIGHT, BOTTOM + 40, "requests per second", "end")
    for ms in [n * 10**e for e in range(low, high) for n in (1, 3)] + [10**high]:
        yield f'<path class="grid" d="M{LEFT} {y(ms):.0f}H{RIGHT}"/>'
        yield label(LEFT - 8, y(ms) + 4, number(ms), "end")
    for load in range(0, round(loads[-1]) + 1, step):
        yield label(x(load), BOTTOM + 20, number(load), "middle")
    for name, label_offset in (("p50", 10), ("p99", -2)):
        points = [(round(x(load)), round(y(ms))) for load, ms in zip(loads, series[name])]
        line = " ".join(f"{a},{b}" for a, b in points)
        dots = "".join(f'<circle cx="{a}" cy="{b}" r="3.5"/>' for a, b in points)
        legend = label(RIGHT + 10, points[-1][1] + label_offset, name)
        yield f'<g class="{name}"><polyline points="{line}"/>{dots}{legend}</g>'


def main():
    runs = json.load(sys.stdin)["runs"]
    if len(runs) < 2 or any("failures" in run for run in runs):
        sys.exit("plot_latency.py: needs at least two rates, and no failed requests")
    print('<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 570 262" width="570" role="img" aria-labelledby="title">')
    for element in plot(runs):
        print("  " + element)
    print("</svg>")


if __name__ == "__main__":
    main()
