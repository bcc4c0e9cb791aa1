#!/usr/bin/env python3
"""Measures what the scrub costs four nodes under the benchmark's load.

Usage: scrub.py --build DIR [--seconds N] [--pause SECONDS]

Each of the three loads lasts --seconds. The first pass begins a minute after the start. With --pause 1 the scrub never
rests between passes, as on a large ledger.
"""
import argparse
import collections
import os
import pathlib
import sys

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.join(HERE, "..", "e2e"))

import small
from consortium import Consortium
from gauges import tool

sys.path.insert(0, HERE)  # tests/e2e has a run.py too
from run import CASES, POLICY, processor_seconds, with_keys


def bytes_read(task: pathlib.Path) -> int:
    return int((task / "io").read_text().split()[1])


def totals(consortium: Consortium) -> collections.Counter[str]:
    """Of a node's own threads beside the loop, only the scrub's reads much."""
    found = collections.Counter({"processor_us": int(sum(processor_seconds(consortium).values()) * 1e6)})
    for node in consortium.nodes:
        process = pathlib.Path(f"/proc/{node.process.pid}")
        scrub = max((task for task in (process / "task").iterdir()
                     if task.name != process.name and (task / "comm").read_text() == "tallyd\n"), key=bytes_read)
        found.update(read=bytes_read(process), scrub_read=bytes_read(scrub),
                     scrub_us=int((scrub / "schedstat").read_text().split()[0]) // 1000)
    return found


def show(name: str, cost: collections.Counter[str]) -> None:
    print(f"{name}: {cost['scrub_us'] / cost['processor_us']:.1%} of {cost['processor_us'] / 1e6:.1f} processor seconds, "
          f"{cost['scrub_read'] / cost['read']:.1%} of {cost['read'] / 1e6:.1f} MB read", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--build", required=True)
    parser.add_argument("--seconds", type=int, default=30)
    parser.add_argument("--pause", type=int, default=600)
    args = parser.parse_args()
    with Consortium(args.build, after_keys=with_keys) as consortium:
        for node in consortium.nodes:
            pathlib.Path(node.dir, "tallyd.conf").write_text(f"scrub-seconds: {args.pause}\n")
        consortium.start()
        small.prepare(consortium)
        creditor = consortium["creditor"]
        whole: collections.Counter[str] = collections.Counter()
        for name, clients, per_envelope, _ in CASES:
            before = totals(consortium)
            tool(args.build, "bench_load", "ipc://" + creditor.socket, consortium.genesis,
                 os.path.join(creditor.dir, "keys", "author-load"), clients, per_envelope, args.seconds, POLICY)
            cost = totals(consortium) - before
            whole += cost
            show(name, cost)
        show("all", whole)
        counters = [node.status(60)["counters"] for node in consortium.nodes]
        print(f"passes: {[c['scrub_passes'] for c in counters]}; damage found: {sum(c['damage_found'] for c in counters)}")


if __name__ == "__main__":
    main()
