#!/usr/bin/env python3
"""Measures every page and form of the staff, a guest and the portal, on a small ledger and on a large one.

Usage: pages.py --build DIR [--cases N] [--keep FOLDER] [--only REGEX] [--no-restarts]

Two creditors have 2,000 and N (200,000) open invoices, a bank file, a guest agency, and one day's routine behind them.  The
requests come from the route tables (tests/e2e/page_requests.py).  A row has the median of several answers, and for each
route also the first answer after a restart.  Where the answer is a progress page, "done" is the time until the result.
Exits with status 1 if an answer takes more than twice as long on the large ledger, in each of three tries.  With --keep the
ledgers stay in FOLDER, and the next run adds only what they lack; the forms change them a little.
"""
import argparse
import contextlib
import os
import pathlib
import re
import statistics
import sys
import tempfile
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "e2e"))

from page_ledger import Ledger
from page_requests import Sites, is_whole, paired

SMALL = 2000
RATIO_MAX = 2
TRIES = 3
ROUNDS = 7
SLOW_S = 0.9  # after such an answer there is no further round


def settle(request):
    """Waits for what the last request left to the background, which would take the next one's processor."""
    clock = (~request.visitor.server.process.pid << 3) | 2  # clock_getcpuclockid
    while True:
        spent = time.clock_gettime(clock)
        time.sleep(0.01)
        if time.clock_gettime(clock) - spent < 0.002:
            return


def warm(pair):
    rounds = []
    while len(rounds) < ROUNDS and not any(answer.done > SLOW_S for answers in rounds for answer in answers):
        rounds.append([])
        for request in pair:
            rounds[-1].append(request.send())
            settle(request)
    return [statistics.median(answer.seconds for answer in answers) for answers in zip(*rounds, strict=True)], rounds[-1][1]


def restarted(pair):
    answers = []
    for request in pair:
        request.visitor.server.stop()
        request.visitor.server.start()
        answers.append(request.send())
        settle(request)
    return [answer.seconds for answer in answers], answers[1]


def best(measure, pair):
    """A single slow answer can be the machine's fault."""
    tries = [measure(pair)]
    while len(tries) < TRIES and tries[-1][0][1] > RATIO_MAX * tries[-1][0][0]:
        tries.append(measure(pair))
    return min(tries, key=lambda one: one[0][1] / one[0][0])


def columns(small, large):
    return f"{small * 1000:>9.1f}{large * 1000:>9.1f}{large / small:>6.1f}"


def measure_all(pairs, sites, cases, restarts):
    slow, routes = [], set()
    print(f"{'milliseconds':60}{'status':>7}{'done':>8}{SMALL:>9,}{cases:>9,}{'ratio':>6}{'after a restart':>24}")
    for name, pair in pairs.items():
        for one in sites:
            one.stay_signed_in()
        times, answer = best(warm, pair)
        route = name.split("?")[0]
        first = best(restarted, pair)[0] if restarts and route not in routes else None
        routes.add(route)
        print(f"{name:60.60}{answer.status:>7}{f'{answer.done * 1000:.0f}' if answer.waited else '':>8}{columns(*times)}"
              f"{columns(*first) if first else ''}", flush=True)
        slow += [name for small, large in filter(None, (times, first)) if large > RATIO_MAX * small][:1]
    print(f"{len(pairs)} requests; too slow: {', '.join(slow) or 'none'}")
    return slow


def main():
    parser = argparse.ArgumentParser(description="every page and form on a small ledger and on a large one")
    parser.add_argument("--build", required=True)
    parser.add_argument("--cases", type=int, default=200000)
    parser.add_argument("--keep", metavar="FOLDER")
    parser.add_argument("--only", metavar="REGEX", default="", help="of a row's name")
    parser.add_argument("--no-restarts", action="store_true")
    args = parser.parse_args()
    with contextlib.ExitStack() as stack:
        home = pathlib.Path(args.keep or stack.enter_context(tempfile.TemporaryDirectory(prefix="tally-")))
        sites = []
        for cases in (SMALL, args.cases):
            (home / str(cases)).mkdir(parents=True, exist_ok=True)
            ledger = stack.enter_context(Ledger(args.build, home / str(cases), cases, lambda text: print(text, file=sys.stderr, flush=True)))
            ledger.complete()
            sites.append(stack.enter_context(Sites(ledger)))
        large = sites[1].requests()  # first, because the other's sessions would not outlast it
        pairs = {name: pair for name, pair in paired(sites[0].requests(), large).items()
                 if re.search(args.only, name) and not is_whole(pair[0].route)}
        return int(bool(measure_all(pairs, sites, args.cases, not args.no_restarts)))


sys.exit(main())
