#!/usr/bin/env python3
"""Measures what the scrub costs four nodes under the benchmark's load.

Usage: scrub.py --build DIR [--seconds N]

The scrub has its usual share, but does not pause between passes, as on a large ledger. Its time is that of the clock, so it
includes waits for the disk and for a processor, and is an upper bound of its processor time.
"""
import argparse
import collections
import os
import pathlib
import sys

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.join(HERE, "..", "e2e"))

import small  # noqa: E402  (the path is set just above)
from consortium import Consortium  # noqa: E402
from gauges import tool  # noqa: E402

sys.path.insert(0, HERE)  # tests/e2e has a run.py too
from run import CASES, POLICY, processor_seconds, with_keys  # noqa: E402


def totals(consortium: Consortium) -> collections.Counter[str]:
    found = collections.Counter({"processor_us": int(sum(processor_seconds(consortium).values()) * 1e6)})
    for node in consortium.nodes:
        counters = node.status(60)["counters"]
        found.update({name: counters[name] for name in ("scrub_us", "scrub_bytes", "damage_found")})
        io = dict(line.split(": ") for line in pathlib.Path(f"/proc/{node.process.pid}/io").read_text().splitlines())
        found.update(read=int(io["rchar"]), written=int(io["wchar"]))
    return found


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--build", required=True)
    parser.add_argument("--seconds", type=int, default=30)
    args = parser.parse_args()
    with Consortium(args.build, after_keys=with_keys) as consortium:
        for node in consortium.nodes:
            pathlib.Path(node.dir, "tallyd.conf").write_text("scrub-seconds: 1\n")
        consortium.start()
        small.prepare(consortium)
        creditor = consortium["creditor"]
        for name, clients, per_envelope, _ in CASES:
            before = totals(consortium)
            tool(args.build, "bench_load", "ipc://" + creditor.socket, consortium.genesis,
                 os.path.join(creditor.dir, "keys", "author-load"), clients, per_envelope, args.seconds, POLICY)
            cost = totals(consortium) - before
            print(f"{name}: {cost['scrub_us'] / cost['processor_us']:.1%} of {cost['processor_us'] / 1e6:.1f} processor seconds; "
                  f"{cost['scrub_bytes'] / 1e6:.1f} MB scrubbed, beside {cost['read'] / 1e6:.1f} MB read and "
                  f"{cost['written'] / 1e6:.1f} MB written in all; damage found: {cost['damage_found']}", flush=True)


if __name__ == "__main__":
    main()
