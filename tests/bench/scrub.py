#!/usr/bin/env python3
"""Measures what the scrub costs four nodes under the benchmark's load.

Usage: scrub.py --build DIR [--seconds N] [--pause SECONDS]

Each of the three loads lasts --seconds. The first pass begins a minute after the start. With --pause 1 the scrub never
rests between passes, as on a large ledger.
"""
import argparse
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


def bytes_read(task):
    return int((task / "io").read_text().split()[1])


def scrub_thread(node):
    """Of a node's own threads beside the loop, only the scrub's reads much."""
    tasks = pathlib.Path(f"/proc/{node.process.pid}/task").iterdir()
    return max((task for task in tasks if task.name != str(node.process.pid) and (task / "comm").read_text() == "tallyd\n"),
               key=bytes_read)


def show(consortium):
    counters = [node.status(60)["counters"] for node in consortium.nodes]
    if any(c["scrub_bytes"] == 0 for c in counters):
        raise SystemExit("bench: the scrub has not begun; give more --seconds")
    threads = [scrub_thread(node) for node in consortium.nodes]
    seconds = sum(processor_seconds(consortium).values())
    read = sum(bytes_read(pathlib.Path(f"/proc/{node.process.pid}")) for node in consortium.nodes)
    print(f"{sum(int((task / 'schedstat').read_text().split()[0]) for task in threads) / 1e9 / seconds:.1%} of {seconds:.1f} "
          f"processor seconds; {sum(map(bytes_read, threads)) / 1e6:.1f} of {read / 1e6:.1f} MB read; "
          f"{sum(c['damage_found'] for c in counters)} false finds")


def main():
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
        for _, clients, per_envelope, _ in CASES:
            tool(args.build, "bench_load", "ipc://" + creditor.socket, consortium.genesis,
                 os.path.join(creditor.dir, "keys", "author-load"), clients, per_envelope, args.seconds, POLICY)
        show(consortium)


if __name__ == "__main__":
    main()
