#!/usr/bin/env python3
"""Measures each of the staff's pages on a small ledger and on a large one.

Usage: pages.py --build DIR [--cases N] [--keep FOLDER]

Two creditors have 2,000 and N (200,000) open invoices, a bank file, and one day's routine behind them.  An admin asks both
servers for each page in turn, and a row is the median of 9 answers after the first.  Exits with status 1 if a page of the
large ledger takes more than three times as long.  With --keep the ledgers stay in FOLDER, for the next run.
"""
import argparse
import contextlib
import http.client
import os
import pathlib
import random
import statistics
import subprocess
import sys
import tempfile
import time

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.join(HERE, "..", "e2e"))

import paging
from consortium import wait_until
from serving import Creditor, Server, today

SMALL = 2000
ROUNDS = 9
RATIO_MAX = 3
SYLLABLES = ("ba", "ker", "lin", "nov", "ta", "vel", "son", "ri", "dun", "ash", "po", "wick", "el", "fen", "gar", "hu")
TRADES = ("Bakery", "Dental", "Freight", "Garage", "Hardware", "Print", "Roofing", "Supply")


def name_of(customer):
    return "".join(SYLLABLES[customer >> 4 * place & 15] for place in range(5)).title() + " " + TRADES[customer % len(TRADES)]


def invoices(count):
    """Three for each customer, from 30 days ahead to 150 past due."""
    rng = random.Random(1)
    yield "Invoice,Customer No,Customer,Email,Phone,Street,City,State,ZIP,Invoice Date,Due Date,Balance\n"
    for number in range(count):
        customer, due = number // 3, rng.randrange(-150, 30)
        yield (f"INV-{number},C{customer},{name_of(customer)},ap{customer}@example.com,{200 + customer // 10000}-555-{customer % 10000:04},"
               f"{customer % 900 + 1} Elm Street,Austin,TX,78701,{today(due - 30)},{today(due)},{100 + number % 4000}.50\n")


def receipts(count):
    """One invoice in 40 is paid, and there is a stray receipt for every 200."""
    yield "Date,Description,Amount\n"
    for number in range(40, count, 40):
        yield f"{today()},ACH CREDIT INV-{number},{100 + number % 4000}.50\n"
    for number in range(0, count, 200):
        yield f"{today()},DEPOSIT {number},{7 + number // 100}.13\n"


class Ledger(Creditor):
    def __init__(self, build, folder, cases):
        super().__init__(build, "--policy", "us-commercial", "--sender", "Acme Supply", "--sender-address",
                         "12 Mill Road, Albany, NY 12207", "--from", "billing@example.com", "--smtp", f"maildir:{folder}/mail",
                         "--mailbox", f"maildir:{folder}/replies", "--staff", "owner@example.com", base=str(folder))
        self.cases = cases

    def command(self, *words):
        began = time.monotonic()
        done = subprocess.run(self.node.command(*words), env=self.environment, capture_output=True, text=True, check=False)
        print(f"{self.cases} cases: tally {words[0]}: {time.monotonic() - began:.0f} s", file=sys.stderr, flush=True)
        if done.returncode not in (0, 8):
            raise SystemExit(f"bench: tally {' '.join(words)} ended with {done.returncode}: {done.stderr[-800:]}")

    def create(self):
        if (self.home / "filled").exists():
            self.start()
            return
        super().create()
        for name, lines in (("list.csv", invoices(self.cases)), ("bank.csv", receipts(self.cases))):
            with (self.home / name).open("w") as file:
                file.writelines(lines)
        self.command("reconcile", str(self.home / "list.csv"), "--yes")
        self.command("bank", str(self.home / "bank.csv"))
        self.command("send", "--config", f"{self.node.dir}/send.yaml")
        (self.home / "filled").touch()


def pages_of(admin):
    """The first visits wait for the reporting database, the search index and the kept figures."""
    wait_until(lambda: admin.get("/cases", None).status == 200, 3600, "the server")
    wait_until(lambda: "incomplete" not in admin.get("/search?q=zzzz").text, 3600, "the search index")
    case = admin.get("/search?q=INV-301").path
    found = {"a case": case, "a customer": case.replace("/cases/", "/customers/")}
    found["a receipt"] = next(link for link in admin.get("/money/inbox").links if link.startswith("/money/entries/"))
    found["the cases of a figure"] = wait_until(
        lambda: [link for link in admin.get("/portfolio").links if link.startswith("/portfolio/cases")], 3600, "the portfolio")[0]
    found |= {f"form: {form}": f"{case}/{form}" for form in ("call", "payment", "plan")}
    found |= {f"search: {what}": "/search?q=" + text for what, text in (
        ("number", "INV-301"), ("name", name_of(100).split()[0]), ("common word", "bakery"), ("phone", "200-555-0100"),
        ("email", "ap100@example.com"))}
    return {path: path for path in PATHS} | found


PATHS = ("/", "/work", "/replies", "/approvals", "/sending", "/setup", "/cases", "/money", "/portfolio", "/compliance",
         "/settings", "/settings/sending", "/settings/schedule", "/settings/templates", "/settings/staff", "/settings/tokens", "/node",
         "/next", "/lists", "/money/inbox", "/money/entries", "/money/loads", "/compliance/violations", "/compliance/deadlines",
         "/compliance/complaints", "/compliance/reads", "/account")


def milliseconds(admin, path):
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", admin.server.port)) as line:
        began = time.monotonic()
        line.request("GET", path, headers={"Cookie": admin.cookie})
        answer = line.getresponse()
        answer.read()
        if answer.status not in (200, 303):
            raise SystemExit(f"bench: {path} gets status {answer.status}")
        return (time.monotonic() - began) * 1000


def first_visit(admin, path):
    began = time.monotonic()
    wait_until(lambda: "still being counted" not in admin.get(path).text, 3600, path)
    return (time.monotonic() - began) * 1000


def measure(admins, cases):
    pages = [pages_of(admin) for admin in admins]
    worst = 0
    print(f"{'milliseconds':38}{SMALL:>9,}{cases:>9,}{'ratio':>7}{'first':>9}")
    for name in pages[0]:
        first = [first_visit(admin, paths[name]) for admin, paths in zip(admins, pages, strict=True)][1]
        rounds = [[milliseconds(admin, paths[name]) for admin, paths in zip(admins, pages, strict=True)] for _ in range(ROUNDS)]
        small, large = (statistics.median(times) for times in zip(*rounds, strict=True))
        worst = max(worst, large / small)
        print(f"{name:38.38}{small:>9.1f}{large:>9.1f}{large / small:>7.1f}{first:>9.0f}", flush=True)
    return worst


def main():
    parser = argparse.ArgumentParser(description="the staff's pages on a small ledger and on a large one")
    parser.add_argument("--build", required=True)
    parser.add_argument("--cases", type=int, default=200000)
    parser.add_argument("--keep", metavar="FOLDER")
    args = parser.parse_args()
    with contextlib.ExitStack() as stack:
        home = pathlib.Path(args.keep or stack.enter_context(tempfile.TemporaryDirectory(prefix="tally-")))
        ledgers = []
        for cases in (SMALL, args.cases):
            (home / str(cases)).mkdir(parents=True, exist_ok=True)
            ledgers.append(stack.enter_context(Ledger(args.build, home / str(cases), cases)))
        admins = [paging.sign_in(stack.enter_context(Server(ledger.node))) for ledger in ledgers]
        return int(measure(admins, args.cases) > RATIO_MAX)


sys.exit(main())
