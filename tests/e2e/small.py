"""A small ledger for tests that are about something else: made-up fines under the conservative policy."""
import csv
import gzip
import os
import re

import synthetic
from consortium import Failure

EXAMPLES = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "docs", "examples")
MAP = os.path.join(EXAMPLES, "maps", "road-traffic-fines.yaml")
# Genesis options.  An import closes every day up to 2013-12-31, and each day is a leaf that every replay executes.
FIRST_FINE = ("--first-date", "2005-12-31")  # each fine is recorded on its day
LAST_YEAR = ("--first-date", "2012-12-31")  # all are recorded late; 365 days still fill a tile of 256 leaves


def log(consortium, name, cases, rng):
    path = os.path.join(consortium.base, name)
    synthetic.write_log(path, cases, rng, name.split(".", maxsplit=1)[0] + "-")
    return path


def rows_until(path, target, day):
    """Writes the rows of the log dated up to `day`."""
    opened = gzip.open(path, "rt", newline="") if path.endswith(".gz") else open(path, newline="")
    with opened as source, open(target, "w", newline="") as out:
        reader = csv.reader(source)
        writer = csv.writer(out, lineterminator="\n")
        writer.writerow(next(reader))
        writer.writerows(row for row in reader if row[3] <= day)


def prepare_plain(consortium):
    """Publishes a policy for fines that has no rules, and so needs no agency."""
    path = os.path.join(consortium.base, "plain.yaml")
    with open(path, "w", encoding="utf-8") as file:
        file.write("policy: fines\nversion: 1\ntitle: plain\nrules: []\n")
    consortium["creditor"].run("policy", "publish", path)


def prepare(consortium, policy="conservative"):
    """Publishes the policy and the agencies' standing acceptance."""
    consortium["creditor"].run("policy", "publish", os.path.join(EXAMPLES, "policies", f"fines-{policy}.yaml"))
    for agency in ("agency-a", "agency-b"):
        standing = ["--set", "accepts=true", "--set", "from_on=2000-01-01", "--set", "terms=test"]
        consortium[agency].run("submit", "PLACEMENT_STANDING", *standing, date="2000-01-01")


def try_import(consortium, path, key=None, **options):
    creditor = consortium["creditor"]
    if key:
        options["key"] = key
    options.setdefault("quarantine", path + ".quarantine")
    return creditor.run("import", path, map=MAP, check=False, **options)


def all_read(done):
    """Fines may be charged to debts that have ended, which the contract finds at fault; no row may be refused."""
    return done.returncode == 0 or (done.returncode == 8 and re.search(r'rejected"?:? +0\b', done.stdout))


def import_log(consortium, path, **options):
    done = try_import(consortium, path, **options)
    if not all_read(done):
        raise Failure(f"import of {path} ended with {done.returncode}: {done.stderr.strip()}")
    return done


def fill(consortium, cases, rng):
    prepare(consortium)
    import_log(consortium, log(consortium, "small.csv", cases, rng))


def export(consortium, path):
    consortium["creditor"].run("export", path)


def without_waiting(policy, folder):
    """Copies a shipped policy into the folder, for debts whose letters nobody records; gives its path."""
    with open(os.path.join(EXAMPLES, "policies", policy + ".yaml"), encoding="utf-8") as shipped:
        lines = [line for line in shipped if not line.lstrip().startswith(("waiting:", "wait:"))]
    path = os.path.join(folder, policy + ".yaml")
    with open(path, "w", encoding="utf-8") as out:
        out.writelines(lines)
    return path
