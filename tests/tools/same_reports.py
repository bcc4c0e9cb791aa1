#!/usr/bin/env python3
"""Every report of an earlier release over a ledger, and what this tree's says: to the cent.

usage: same_reports.py EARLIER-TALLY TALLY LEDGER SINCE UNTIL

Both read the same export; what counts by days is also asked for those from SINCE until UNTIL.  Ends
with 1 where a figure differs, after the first rows that do, unless the changelog names the fault.
A row may have more fields than it had, never fewer.
"""
import json
import subprocess
import sys

ROWS = None  # the rows themselves may be others
# What docs/CHANGELOG.md names: the last release with the fault, how the question begins, and the fields that were wrong.
CORRECTED = (
    # What was recorded right after a day was closed counted for that day.
    ("0.1.0", "roll-rates --since", ROWS),
    ("0.1.0", "cure --since", {"cases", "worse", "owed_minor", "left_minor", "cure_bp"}),
    # A reversed payment counted as a case's first.
    ("0.2.0", "collection-time", {"paying_cases", "first_payment_days"}),
    # A reversal counted on its own day, not on its payment's.  Sums over all days were right.
    ("0.2.0", "collection-time --since", {"payments", "collected_minor", "average_days"}),
    ("0.2.0", "productivity --by actor --since", {"received_minor"}),
)


def reports(*window):
    """Words of the command, with and without the days."""
    asked = [("delinquency",), ("roll-rates", *window), ("cure", *window), ("vintage",), ("timers",),
             ("timers", "--within", "4000"), ("trial-balance",), ("remittances",)]
    for name in ("promises", "disputes", "violations", "collection-time"):
        asked += [(name,), (name, *window)]
    for by in ("actor", "agency", "strategy", "segment"):
        asked += [("productivity", "--by", by), ("productivity", "--by", by, *window)]
    return asked


def rows(tally, report, ledger):
    done = subprocess.run([tally, "report", *report, "--ledger", ledger, "--json"], capture_output=True, text=True,
                          check=False)
    if done.returncode != 0:
        sys.exit(f"{tally} report {' '.join(report)} ended with {done.returncode}: {done.stdout}{done.stderr}")
    return json.loads(done.stdout)


def numbers(version):
    return [int(part) for part in version.split(".")]


def is_corrected(release, report, before, now):
    """Do the rows differ only in what the changelog names?"""
    named = [fields for last, words, fields in CORRECTED
             if numbers(release) <= numbers(last) and " ".join(report).startswith(words)]
    if ROWS in named:
        return {frozenset(row) for row in before} == {frozenset(row) for row in now}
    wrong = set().union(*named)
    return len(before) == len(now) and all(
        field in new and (field in wrong or new[field] == old[field]) for old, new in zip(before, now) for field in old)


def main():
    earlier, tally, ledger, since, until = sys.argv[1:]
    release = subprocess.run([earlier, "--version"], capture_output=True, text=True, check=True).stdout.split()[1]
    differ = corrected = 0
    asked = reports("--since", since, "--until", until)
    for report in asked:
        before, now = rows(earlier, report, ledger), rows(tally, report, ledger)
        fields = {field for row in before for field in row}
        now = [{field: value for field, value in row.items() if field in fields} for row in now]
        if before != now and is_corrected(release, report, before, now):
            corrected += 1
        elif before != now:
            differ += 1
            print(f"{' '.join(report)}: {len(before)} rows were, {len(now)} are")
            print("".join([f"  was {row}\n" for row in before if row not in now][:6]), end="")
            print("".join([f"  is  {row}\n" for row in now if row not in before][:6]), end="")
    print(f"{len(asked)} reports, {differ} differ, {corrected} are corrected")
    return 1 if differ else 0


if __name__ == "__main__":
    sys.exit(main())
