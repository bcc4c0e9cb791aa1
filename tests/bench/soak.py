#!/usr/bin/env python3
"""Whether a node's memory levels off under work that goes on.

Usage: soak.py --build DIR [--minutes N] [--rate ENTRIES_PER_SECOND]

Four nodes import made-up fines every ten seconds, as many as the rate says, and keep all of them.  Every two minutes
a line says what is on the ledger and how much memory each node has.
"""
import argparse
import json
import os
import random
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "e2e"))

import small  # noqa: E402  (the path is set just above)
from consortium import Consortium  # noqa: E402
from gauges import memory_mib  # noqa: E402

ENTRIES_OF_A_CASE = 5


def main():
    parser = argparse.ArgumentParser(description="memory under work that goes on")
    parser.add_argument("--build", required=True)
    parser.add_argument("--minutes", type=int, default=60)
    parser.add_argument("--rate", type=int, default=3000)
    args = parser.parse_args()
    with Consortium(args.build) as consortium:
        consortium.start()
        small.prepare(consortium)
        began, entries, cases = time.monotonic(), 0, 0
        piece = args.rate * 10 // ENTRIES_OF_A_CASE
        print("minute    cases   entries  MiB of each node")
        for minute in range(2, args.minutes + 1, 2):
            while time.monotonic() < began + 60 * minute:
                path = small.log(consortium, f"soak{cases}.csv", piece, random.Random(cases))
                entries += json.loads(small.import_log(consortium, path, json=True).stdout)["sent"]
                cases += piece
                os.unlink(path)
                time.sleep(max(0, began + entries / args.rate - time.monotonic()))
            print(f"{minute:>6}{cases:>9}{entries:>10} ", *(memory_mib(n.process.pid)[0] for n in consortium.nodes),
                  flush=True)


if __name__ == "__main__":
    main()
