#!/usr/bin/env python3
"""Measures a member's training, from its records to its stored predictions, at two sizes.

Usage: learn_history.py --build DIR [--invoices N] [--open N]

The member has a tenth of N (1,000,000) past invoices, and then N, with a fiftieth as many open debts on its ledger.  Exits with
status 1 if the larger training takes over twelve times the processor time, or if a command needs 1 GiB.
"""
import argparse
import datetime
import os
import random
import subprocess
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "e2e"))

from serving import Creditor

DAY = datetime.timedelta(1)
EACH = 25  # invoices of a customer


def write_history(path, count):
    rng, today = random.Random(1), datetime.datetime.now(datetime.UTC).date()
    with path.open("w") as file:
        file.write("customer,issued,due,paid,amount\n")
        for n in range(count):
            due = today - rng.randrange(-28, 700) * DAY
            paid = due + round(rng.gauss(n // EACH % 30, 4)) * DAY
            file.write(f"K{n // EACH},{due - 30 * DAY},{due},{paid if paid < today - DAY else ''},{rng.randrange(50, 5000)}.00\n")


def cost(acme, *words):
    """Processor seconds and peak MiB."""
    child = subprocess.Popen(acme.node.command(*words), env=acme.environment, stdout=subprocess.DEVNULL)
    _, status, used = os.wait4(child.pid, 0)
    if status != 0:
        sys.exit(f"{words} failed")
    return used.ru_utime + used.ru_stime, used.ru_maxrss / 1024


def measure(build, invoices, debts):
    with Creditor(build) as acme:
        acme.load([(f"INV-{n}", f"K{n // 2}", n % 50 - 20, "100.00") for n in range(debts)])
        write_history(acme.home / "past.csv", invoices)
        costs = [cost(acme, "learn", *words) for words in (("--history", str(acme.home / "past.csv"), "--later"), (), ("--if-due",))]
    print(f"{invoices:>10,}{debts:>10,}" + "".join(f"{seconds:>8.1f} s{mib:>6.0f} MiB" for seconds, mib in costs), flush=True)
    return costs[1][0], max(mib for _, mib in costs)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--build", required=True, type=os.path.abspath)
    parser.add_argument("--invoices", type=int, default=1_000_000)
    parser.add_argument("--open", type=int)
    args = parser.parse_args()
    print(f"{'past':>10}{'open':>10}{'load':>20}{'train':>20}{'daily refresh':>20}")
    small, large = (measure(args.build, args.invoices // part, (args.open or args.invoices // 50) // part) for part in (10, 1))
    print(f"training took {large[0] / small[0]:.1f} times as long")
    return int(large[0] > 12 * small[0] or large[1] >= 1024)


if __name__ == "__main__":
    sys.exit(main())
