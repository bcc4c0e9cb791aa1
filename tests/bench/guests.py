#!/usr/bin/env python3
"""Measures an agency's main pages with ten clients and with 1,000, who have the same number of debts together.

Usage: guests.py --build DIR [--guests N] [--cases N]

Every debt is placed and has one payment.  A row is the median of 9 answers after the first.  Exits with status 1 if a page
takes more than twice as long with many clients.
"""
import argparse
import contextlib
import http.client
import os
import statistics
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "e2e"))

import paging
from consortium import wait_until
from hosting_agency import Host
from serving import Server, today

FEW = 10
ROUNDS = 9
RATIO_MAX = 2
WAITING = "large_from: 100000000\n"  # it times the pages themselves, and no progress page
PAGES = ("/", "/work", "/approvals", "/cases", "/cases?creditor=Clinic+0007", "/cases/{case}", "/customers", "/customers/{case}",
         "/search?q=7x0", "/money", "/money/inbox", "/money/remittances?month={month}",
         "/money/remittances?month={month}&with=Clinic+0007", "/portfolio", "/sending", "/settings")


def milliseconds(admin, path):
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", admin.server.port)) as line:
        began = time.monotonic()
        line.request("GET", path, headers={"Cookie": admin.cookie})
        answer = line.getresponse()
        answer.read()
        if answer.status not in (200, 303):
            raise SystemExit(f"bench: {path} gets status {answer.status}")
        return (time.monotonic() - began) * 1000


def paths_of(host, admin):
    """The first visits wait for the search index and the kept figures."""
    case = host.node.ask("case", "show", "Clinic 0007:A-0")["case"]
    wait_until(lambda: "incomplete" not in admin.get("/search?q=zzzz").text, 3600, "the search index")
    paths = [page.format(case=case, month=today()[:7]) for page in PAGES]
    for path in paths:
        wait_until(lambda path=path: "still being counted" not in admin.get(path).text, 3600, path)
    return paths


def main():
    parser = argparse.ArgumentParser(description="an agency's pages with few clients and with many")
    parser.add_argument("--build", required=True)
    parser.add_argument("--guests", type=int, default=1000)
    parser.add_argument("--cases", type=int, default=10000)
    args = parser.parse_args()
    worst = 0
    with contextlib.ExitStack() as stack:
        sides = []
        for clients in (FEW, args.guests):
            host = stack.enter_context(Host(args.build))
            host.add_clients(clients, args.cases)
            admin = paging.sign_in(stack.enter_context(Server(host.node, WAITING)))
            sides.append((admin, paths_of(host, admin)))
        print(f"{'milliseconds':52}{FEW:>9,}{args.guests:>9,}{'ratio':>7}")
        for place, page in enumerate(PAGES):
            rounds = [[milliseconds(admin, paths[place]) for admin, paths in sides] for _ in range(ROUNDS)]
            few, many = (statistics.median(times) for times in zip(*rounds, strict=True))
            worst = max(worst, many / few)
            print(f"{page:52}{few:>9.1f}{many:>9.1f}{many / few:>7.1f}", flush=True)
    return int(worst > RATIO_MAX)


sys.exit(main())
