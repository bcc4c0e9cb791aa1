"""Five companies upgrade one by one, under load and with people's data in their vaults; one goes back.

upgrade   members of an earlier release become members of this one, one after the other: everything stays final
          throughout, and the rules are raised once all know them.
snapshots a member of either release takes a snapshot of members of the other.

Both start from the last release, because members may be one release apart.
"""
import collections
import contextlib
import json
import os
import shutil
import subprocess

import governance
import join
import privacy
import small
from consortium import Consortium, Skip, expect, tail, wait_until

# `rules`: the newest it knows.
Release = collections.namedtuple("Release", "version commit rules")
RELEASES = {r.version: r for r in (Release("0.1.0", "7a17442", 13), Release("0.2.0", "bba9788", 14),
                                   Release("0.3.0", "d0711702", 15), Release("0.4.0", "83a236f0", 16),
                                   Release("0.5.0", "000bd73b9", 17))}
FIRST = RELEASES["0.1.0"]
EARLIER = RELEASES["0.5.0"]
ORDER = ("bureau", "agency-a", "creditor", "trustee", "agency-b")
BUILD_SECONDS = 1800
LOAD_PAUSE_SECONDS = 0.2  # the test needs entries during each restart, not a saturated machine


def released(rev=FIRST.commit):
    """The folder of an earlier release's programs, built once."""
    tool = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "tools", "build_release.sh")
    done = subprocess.run([tool, rev], capture_output=True, text=True, timeout=BUILD_SECONDS, check=False)
    if done.returncode == 77:
        raise Skip(done.stderr.strip())
    expect(done.returncode == 0, f"release {rev} does not build: {done.stderr[-2000:]}")
    return done.stdout.strip()


class Load(governance.Load):
    """Goes on when the creditor's node is away for a moment: what is imported twice is recorded once."""

    def work(self):
        try:
            while not self.ending.is_set():
                path = small.log(self.consortium, f"load{len(self.files)}.csv", governance.ROWS, self.rng)
                wait_until(lambda p=path: self.sends(p), 180, "an import to go through")
                self.files.append(path)
                self.ending.wait(LOAD_PAUSE_SECONDS)
        except Exception as error:  # pylint: disable=broad-except
            self.error = error

    def sends(self, path):
        done = small.try_import(self.consortium, path, key=governance.load_key(self.consortium), timeout=120)
        expect(small.all_read(done) or done.returncode == 12, f"an import ended with {done.returncode}: {done.stderr}")
        return done.returncode != 12


@contextlib.contextmanager
def client(consortium, build):
    before, consortium.tally_path = consortium.tally_path, os.path.join(os.path.abspath(build), "cli", "tally")
    try:
        yield
    finally:
        consortium.tally_path = before


def becomes_final(node):
    node.run("submit", "AUDIT_ACCESS", "--set", "who=x", date="2000-01-01")


def other(consortium, member):
    """A member whose node runs while this one's does not."""
    return consortium["agency-b" if member != "agency-b" else "bureau"]


def exchange(consortium, member, build, load, anew=False):
    """A member's node ends and comes back as another program, in the same directory; `anew`: but for the ledger."""
    node = consortium[member]
    expect(node.stop() == 0, f"{member} did not stop as it should: {tail(node.log)}")
    becomes_final(other(consortium, member))
    height = other(consortium, member).height()
    if anew:
        os.rename(os.path.join(node.dir, "data"), os.path.join(node.dir, "data.away"))
    node.program = os.path.join(os.path.abspath(build), "node", "tallyd")
    node.start()
    wait_until(lambda: node.status() or not node.running(), 60, f"{member} to answer")
    expect(node.running(), f"{member} does not go on where the other program left off: {tail(node.log)}")
    wait_until(lambda: node.height() >= height, 60, f"{member} to know the ledger again: {tail(node.log)}")
    becomes_final(node)
    load.moves()
    one_more_person(consortium)


def people_are_there(consortium):
    for case in consortium.people:
        for member in ("creditor", "agency-a"):
            privacy.gets(consortium[member], case, privacy.PERSON)


def one_more_person(consortium):
    """A new case at agency-a, with somebody's data that its owner delivers."""
    case = f"c0ffee{len(consortium.people) + 1:026x}"
    privacy.agreement(consortium, case)
    privacy.put(consortium["creditor"], case, privacy.PERSON)
    privacy.submit(consortium["creditor"], "PLACEMENT_OFFER", case, "2000-01-02", "agency=agency-a")
    consortium.people.append(case)
    people_are_there(consortium)


def customers_have_records(consortium):
    """What the earlier release stored becomes the customer's record, and a change of that reaches the agency."""
    case = consortium.people[0]
    for member in ("creditor", "agency-a"):
        record = consortium[member].ask("customer", "record", case)
        found = (record["name"], record["street"], record["contacts"][0]["email"])
        expect(found == tuple(privacy.PERSON[field] for field in ("name", "address", "email")), f"the record at {member}: {record}")
    creditor, agency = consortium["creditor"], consortium["agency-a"]

    def email():
        return agency.ask("customer", "record", case)["contacts"][0]["email"]

    # The agency looks at the record when it has the ledger's entry of the change, but not yet the data.
    agency.stop()
    creditor.run("customer", "change", case, email="new@example.org")
    height = creditor.height()
    creditor.stop()
    agency.start()
    wait_until(lambda: agency.status() and agency.height() >= height, 60, "the agency to know of the change")
    expect(email() == privacy.PERSON["email"], "the agency has data that nobody delivered")
    creditor.start()
    wait_until(lambda: email() == "new@example.org", 60, "the agency's record to follow")


def says(consortium, at, new):
    """What a node of this release says of the members' programs: those of `new` have said theirs."""
    version = json.loads(consortium.tool("version", "--json").stdout)
    newest = version["rules_preview"]
    earlier = (EARLIER.version, EARLIER.rules, True)

    def agrees():
        rows = {row["id"]: row for row in consortium[at].ask("members")}
        found = {m: (rows[m].get("program"), rows[m].get("rules_newest"), rows[m].get("wire", 0) > 0) for m in rows}
        return found == {m: (version["tally"], newest, True) if m in new else earlier for m in rows}

    wait_until(agrees, 30, f"{at} to know that {' and '.join(new)} run this release")
    return newest


def all_vote(node):
    """Members of the earlier release say nothing about their state, and count by their votes."""
    def counted():
        status = node.status()
        return status and status["can_stop"] and {row["state"] for row in status["members"]} == {"voting"}

    wait_until(counted, 60, f"{node.member} to see that all five vote")


def upgrade(build, rng):
    old = released(EARLIER.commit)
    with Consortium(old, members=governance.FIVE, after_keys=governance.add_load_key, seats=None) as consortium:
        consortium.start()
        small.prepare(consortium)
        privacy.prepare(consortium)
        consortium.people = []
        one_more_person(consortium)
        load = Load(consortium, rng)
        try:
            load.moves()
            for number, member in enumerate(ORDER):
                # A member upgrades all its programs together, because an earlier tally refuses migrated records.
                consortium[member].tally_path = os.path.join(os.path.abspath(build), "cli", "tally")
                exchange(consortium, member, build, load, anew=member == "agency-a")
                with client(consortium, build):
                    says(consortium, member, ORDER[:number + 1])
                    all_vote(consortium[member])
            one_goes_back(consortium, old, build, load)
        finally:
            load.ending.set()
            load.thread.join()
        files = load.end()
        last = consortium.agree(120)
        for node in consortium.nodes:
            with open(node.log, errors="replace") as log:
                expect("member-ignored" not in log.read(), f"{node.member} took another release's member for a liar")
        with client(consortium, build):
            export = os.path.join(consortium.base, "ledger.export")
            small.export(consortium, export)
            consortium.tool("audit", export, "--genesis", consortium.genesis)
            customers_have_records(consortium)
        print(f"five members upgraded, {len(files)} files of {governance.ROWS} rows meanwhile, {last['height']} blocks")


def refused(node, *words, **options):
    done = node.run("members", *words, check=False, **options)
    expect(done.returncode == 6 and f"agency-a supports rules 12 to {EARLIER.rules}" in done.stderr,
           f"rules are raised that a member does not know: {done.returncode} {done.stderr}")


def plan_that_waits(consortium, rules):
    """Proposes rules that agency-a's program does not know; only --force gets the plan on the ledger."""
    refused(consortium["creditor"], "propose", rules=rules)
    plan = consortium["creditor"].ask("members", "propose", rules=rules, force=True)["plan"]
    refused(consortium["bureau"], "approve", plan)
    return plan


def one_goes_back(consortium, old, build, load):
    """The old program opens the store as it is; rules it does not know wait for it."""
    exchange(consortium, "agency-a", old, load)
    with client(consortium, build):
        newest = says(consortium, "creditor", [m for m in ORDER if m != "agency-a"])
        plan = plan_that_waits(consortium, newest) if newest > EARLIER.rules else None
    exchange(consortium, "agency-a", build, load)
    with client(consortium, build):
        says(consortium, "creditor", ORDER)
        if plan:
            for member in ("agency-a", "agency-b", "bureau"):
                consortium[member].run("members", "approve", plan)
            wait_until(lambda: governance.epoch_of(consortium["creditor"]) == 1, 60, "the newer rules to be in force")
        load.moves()
        one_more_person(consortium)


# ---- snapshots ----


def takes_snapshot(consortium, build):
    """A member of one release that has lost its ledger takes a snapshot of members of the other."""
    node, creditor = consortium["bureau"], consortium["creditor"]
    node.stop()
    shutil.rmtree(os.path.join(node.dir, "data"))
    for _ in range(4):
        becomes_final(creditor)
    node.program = os.path.join(os.path.abspath(build), "node", "tallyd")
    node.start()
    join.settled(consortium, node)
    becomes_final(node)


def snapshots(build, rng):
    old = released(EARLIER.commit)
    # An older member cannot go on by rules that came after its release.
    for others, taker in ((old, build), (build, old)):
        with Consortium(others, rules=EARLIER.rules, seats=None) as consortium:
            join.configure(consortium["bureau"], snapshot_after=3)
            consortium.start()
            small.prepare(consortium)
            small.import_log(consortium, small.log(consortium, "some.csv", 4, rng))
            takes_snapshot(consortium, taker)


__all__ = ["upgrade", "snapshots"]
