#!/usr/bin/env python3
"""One large import on four nodes, and audits of what it leaves.

Usage: events.py --build DIR [--copies N] [--audits N]

The fines sample, N times (15) with other case numbers, is imported by one command.  An audit's rate is the median of
N (3).
"""
import argparse
import gzip
import json
import os
import random
import statistics
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "e2e"))

import fines  # noqa: E402  (the path is set just above)
import small  # noqa: E402
from consortium import Consortium, Skip  # noqa: E402
from gauges import audit_rate, disk_bytes, memory_mib, processor_seconds, settle  # noqa: E402


def log(consortium, copies):
    """A file with these copies of a real log when it is at hand, else of a made-up one; and what it is."""
    try:
        source, name = gzip.open(fines.sample(), "rt"), "the fines sample"
    except Skip:
        source, name = open(small.log(consortium, "made.csv", 10000, random.Random(1))), "made-up fines"
    path = os.path.join(consortium.base, "events.csv")
    with source, open(path, "w") as out:
        header, *rows = source
        out.write(header)
        out.writelines(f"{copy}-{row}" for copy in copies for row in rows)
    return path, name


def main():
    parser = argparse.ArgumentParser(description="one large import, and audits of it")
    parser.add_argument("--build", required=True)
    parser.add_argument("--copies", type=int, default=15)
    parser.add_argument("--audits", type=int, default=3)
    args = parser.parse_args()
    with Consortium(args.build) as consortium:
        consortium.start()
        small.prepare(consortium)
        creditor, export = consortium["creditor"], os.path.join(consortium.base, "events.export")
        path, name = log(consortium, range(args.copies))
        before = {node: processor_seconds(node) for node in consortium.nodes}
        said = json.loads(small.import_log(consortium, path, json=True, seconds=3600).stdout)
        leaves = consortium.agree(120)["log_size"]
        settle(consortium)
        each_us = {node.member: (processor_seconds(node) - spent) * 1e6 / said["sent"] for node, spent in before.items()}
        node_us = statistics.mean(each_us.values())
        print(f"{name}, {args.copies} times: {said['sent']} entries, {leaves} leaves")
        print(f"imported in {said['time_ms'] / 1e3:.1f} s, {said['sent'] * 1e3 / said['time_ms']:.0f} entries/s")
        print(f"a node has {max(memory_mib(n.process.pid)[1] for n in consortium.nodes)} MiB of memory at most, "
              f"{disk_bytes(creditor) / said['sent']:.0f} bytes of disk for an entry")
        small.export(consortium, export)
        consortium.stop()
        rates = [(audit_rate(consortium, export), audit_rate(consortium, creditor.dir)) for _ in range(args.audits)]
        for what, each in zip(("the export", "a directory"), zip(*rates)):
            print(f"audit of {what}: {statistics.median(each):.0f} leaves for each second of processor time")
        audit_us = leaves / statistics.median(rate for rate, _ in rates) * 1e6 / said["sent"]
        print(f"processor time for an entry: a node {node_us:.1f} us, the export's audit {audit_us:.1f} us, ratio {node_us / audit_us:.2f}")
        print("ratio of each node:", ", ".join(f"{member} {us / audit_us:.2f}" for member, us in each_us.items()))


if __name__ == "__main__":
    main()
