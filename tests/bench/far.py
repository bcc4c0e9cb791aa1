#!/usr/bin/env python3
"""Four members at a distance: how long one entry takes, against the least it could.

Usage: far.py --build DIR [--seconds N] [--rounds N] [MS...]

Every connection between members runs through a relay that delays each piece by MS (10, 40 and 100) and holds up none
behind another.  One client that stays connected writes entry after entry.  The floor is four trips and what the same
entry takes at no distance, through the same relays.  Figures are medians of --rounds.
"""
import argparse
import asyncio
import contextlib
import os
import statistics
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "e2e"))

import small  # noqa: E402  (the path is set just above)
from chaos import hide_behind  # noqa: E402
from consortium import Consortium, free_ports  # noqa: E402
from faultnet import CHUNK, FaultNet  # noqa: E402
from gauges import tool  # noqa: E402

TRIPS = 4  # the envelope to the leader, its block, NOTARIZE, FINALIZE


class Distance(FaultNet):
    """Links that never fail and all take `one_way_ms`."""

    one_way_ms = 0

    async def _relay(self, link, reader, writer):
        under_way = asyncio.Queue()
        arriving = asyncio.create_task(self._arrive(under_way, writer))
        with contextlib.suppress(OSError):
            while piece := await reader.read(CHUNK):
                under_way.put_nowait((time.monotonic() + self.one_way_ms / 1e3, piece))
        arriving.cancel()
        writer.transport.abort()

    @staticmethod
    async def _arrive(under_way, writer):
        while True:
            due, piece = await under_way.get()
            await asyncio.sleep(max(0, due - time.monotonic()))
            writer.write(piece)


def with_key(consortium):
    consortium.tool("keygen", consortium["creditor"].dir, "--add-author", "--author", "load0", "--rights", "submit,read")


def median_ms(consortium, net, one_way_ms, seconds):
    creditor = consortium["creditor"]
    net.one_way_ms = one_way_ms
    said = tool(consortium.build, "bench_load", "ipc://" + creditor.socket, consortium.genesis,
                os.path.join(creditor.dir, "keys", "author-load"), 1, 1, seconds, "fines")
    return said["p50_us"] / 1e3


def measure(args):
    """The median of one entry, by distance; 0 among them."""
    distances = [0, *args.ms]
    with Consortium(args.build, after_keys=with_key) as consortium:
        taken = {node.port for node in consortium.nodes}
        hide_behind(consortium, [port for port in free_ports(2 * len(taken)) if port not in taken])
        net = Distance(consortium, 0)
        net.start()
        consortium.start()
        small.prepare(consortium)
        rounds = [[median_ms(consortium, net, ms, args.seconds) for ms in distances] for _ in range(args.rounds)]
        consortium.stop()
        net.stop()
    return dict(zip(distances, map(statistics.median, zip(*rounds))))


def main():
    parser = argparse.ArgumentParser(description="one entry among four members at a distance")
    parser.add_argument("--build", required=True)
    parser.add_argument("--seconds", type=int, default=5, help="for each distance")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("ms", type=int, nargs="*", default=[10, 40, 100], help="one way")
    args = parser.parse_args()
    took = measure(args)
    print(f"at no distance an entry takes {took[0]:.1f} ms")
    print(f"{'one way ms':>10}{'trips ms':>10}{'floor ms':>10}{'median ms':>11}{'of floor':>10}")
    for ms in args.ms:
        floor = TRIPS * ms + took[0]
        print(f"{ms:>10}{TRIPS * ms:>10}{floor:>10.1f}{took[ms]:>11.1f}{took[ms] / floor:>10.2f}")


if __name__ == "__main__":
    main()
