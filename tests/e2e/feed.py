"""The feed: leaves in order, each member's own, whatever happens to nodes and cases in between.

feed      every key's feed of the portfolio against that of an auditor's key, leaf by leaf; waiting for what is new.
feedpast  a ledger that an earlier release wrote: who may see what is worked out once, and is what it would have been.
"""
import collections
import os
import shutil
import threading
import time

import bureau
import join
import privacy
import small
import upgrade
import walk
from consortium import MEMBERS, Consortium, expect, sized, wait_until

LAST = "2024-08-05"
REPORTS = {"FURNISHED": 10010, "FURNISH_CORRECT": 10020, "FURNISH_DELETE": 10021}  # with the numbers that findings use
FINDINGS = ("DENIED", "DUPLICATE", "DEFERRED", "VIOLATION", "ALERT")


def follow(node, key, start=0, limit=1000, **options):
    """Every leaf from `start` on, page by page, and each case as the last page that touched it had it."""
    leaves, cases = [], {}
    while True:
        page = node.ask("feed", key=key, limit=limit, **{"from": start}, **options)
        expect(len(page["leaves"]) <= limit, f"a page of {limit} has {len(page['leaves'])} leaves")
        leaves += page["leaves"]
        cases.update({case["case"]: case for case in page["cases"]})
        touched = {leaf["case"] for leaf in page["leaves"] if leaf.get("case")}
        expect({case["case"] for case in page["cases"]} <= touched, "a page has cases its leaves do not touch")
        start = page["next"]
        if start >= page["log_size"]:
            return leaves, cases


def in_order(leaves):
    numbers = [leaf["leaf"] for leaf in leaves]
    expect(numbers == sorted(set(numbers)), "leaves are not in order, or one comes twice")
    return numbers


# ---- who is a party, by the leaves alone ----

def comes_and_goes(leaf, owner):
    """Who is a party from a leaf on, and who no more: (members, members)."""
    kind, body = leaf["type"], leaf.get("body") or {}
    if kind == "AGREEMENT":
        return {owner}, set()
    if kind in ("PLACEMENT_OFFERED", "PLACEMENT_ACCEPTED"):
        return {body["agency"]}, set()
    if kind == "PLACEMENT_RECALLED":
        return set(), {body["agency"]}
    if kind == "DEBT_SALE":
        return {body["buyer"]}, set()
    return ({"bureau"} if kind == "FURNISHED" else set()), set()


def times_as_party(history, member):
    """[first, last] leaf of each time a member was one, out of a case's whole history."""
    times, since = [], None
    denied = {leaf["inputs"][0] for leaf in history if leaf["type"] == "DENIED"}
    for leaf in history:
        come, gone = comes_and_goes(leaf, "creditor") if leaf["leaf"] not in denied else (set(), set())
        if member in come and since is None:
            since = leaf["leaf"]
        if member in gone and since is not None:
            times.append((since, leaf["leaf"]))
            since = None
    return times + ([(since, history[-1]["leaf"])] if since is not None else [])


def together(history):
    """The leaves of a case that one entry, or one day's work, wrote in a row: {leaf: number of the row}."""
    rows, number, before = {}, 0, None
    for leaf in history:
        number += before is not None and leaf["leaf"] != before + 1
        rows[leaf["leaf"]] = number
        before = leaf["leaf"]
    return rows


def own_money(history, rows, member):
    """The rows that an agency sees after custody: money that it receives, and what takes a payment back."""
    return {rows[leaf["leaf"]] for leaf in history if leaf["type"] == "PAYMENT_REVERSAL"
            or (leaf["type"] in ("PAYMENT", "PAYMENT_SHARE") and leaf["author"] == member)}


def taken_back(history, rows, member):
    """The rows that reverse a payment which the member recorded.  It sees them even if it never was a party."""
    own = {leaf["body"]["payment"] for leaf in history if leaf["type"] == "PAYMENT" and leaf["author"] == member}
    return {rows[leaf["leaf"]] for leaf in history if leaf["type"] == "PAYMENT_REVERSAL" and leaf["body"]["payment"] in own}


def is_its_own(member, seen, histories):
    """All of the times it was a party, and beside them only what came with them."""
    recalls = 0
    for case, history in histories.items():
        times, rows = times_as_party(history, member), together(history)
        mine = {leaf["leaf"] for leaf in seen.get(case, [])}
        strange = sorted(leaf for leaf in mine if rows[leaf] not in taken_back(history, rows, member))
        expect(times or not strange, f"{member} sees leaves {strange[:3]} of {case}, which it had no part in")
        due = {leaf["leaf"] for leaf in history if any(a <= leaf["leaf"] <= b for a, b in times)}
        expect(due <= mine, f"{member} does not see leaves {sorted(due - mine)[:3]} of {case}: {times}")
        beside = {rows[a] for a, _ in times} | {rows[b] for _, b in times} | own_money(history, rows, member)
        own_entries = {leaf["leaf"] for leaf in history if "rule" not in leaf and leaf.get("author") == member}  # for its closed file
        odd = sorted(leaf for leaf in mine - due - own_entries if rows[leaf] not in beside)
        expect(not odd, f"{member} sees leaves {odd[:3]} of {case}, written when it was no party: {times}")
        recalls += sum(b != history[-1]["leaf"] for _, b in times)
    return recalls


def of_the_bureau(history):
    """The leaves of a case that concern the bureau: reports, its access to the person, erasures, and findings about a report."""
    reports = {leaf["leaf"]: REPORTS[leaf["type"]] for leaf in history if leaf["type"] in REPORTS}
    return set(reports) | {
        leaf["leaf"] for leaf in history
        if leaf["type"] in ("ERASURE_ORDERED", "ERASED")
        or (leaf["type"] in ("VAULT_GRANTED", "VAULT_REVOKED") and leaf["body"]["member"] == "bureau")
        or (leaf["type"] in FINDINGS and any(reports.get(cause) == leaf["body"]["about"] for cause in leaf["inputs"][:1]))}


def is_only_reporting(seen, histories):
    """From a case's first report on, the bureau sees all that concerns it, and nothing about collection."""
    for case, history in histories.items():
        times = times_as_party(history, "bureau")
        due = {leaf for leaf in of_the_bureau(history) if any(a <= leaf <= b for a, b in times)}
        wrong = due ^ {leaf["leaf"] for leaf in seen.get(case, [])}
        named = [(leaf["leaf"], leaf["type"], leaf["leaf"] in due) for leaf in history if leaf["leaf"] in wrong]
        expect(not wrong, f"the bureau's feed of {case} is wrong in these (leaf, type, whether it is due): {named}")


def by_case(leaves):
    """An entry that its author may not record, and the denial that follows it, are no part of the case that it names."""
    denials = {leaf["leaf"] for leaf in leaves if leaf.get("rule") == "engine.authority"}
    found = collections.defaultdict(list)
    for leaf in leaves:
        if leaf.get("case") and not {leaf["leaf"], leaf["leaf"] + 1} & denials:
            found[leaf["case"]].append(leaf)
    return found


def compared(consortium):
    """Every member's own key against an auditor's; gives how many leaves and recalls there were."""
    creditor = consortium["creditor"]
    everything, _ = follow(creditor, creditor.key)
    expect(in_order(everything) == list(range(creditor.status()["log_size"])), "an auditor does not see every leaf")
    whole, histories, recalls = {leaf["leaf"]: leaf for leaf in everything}, by_case(everything), {}
    for node in consortium.nodes:
        leaves, cases = follow(node, privacy.clerk(node), limit=sized(397, 997))
        in_order(leaves)
        expect(all(whole[leaf["leaf"]] == leaf for leaf in leaves), f"a leaf differs at {node.member}")
        if node.member == "bureau":
            is_only_reporting(by_case(leaves), histories)
        else:
            recalls[node.member] = is_its_own(node.member, by_case(leaves), histories)
        listed = {case["case"] for case in node.ask("query", key=privacy.clerk(node))}
        expect({name for name, case in cases.items() if case["party"]} == listed,
               f"{node.member}: the cases of the feed are not those of its list")
    return len(everything), recalls


# ---- waiting ----

def waits(consortium):
    """Who asks for what is not there yet has it when it comes, and not before."""
    creditor, agency = consortium["creditor"], consortium["agency-a"]
    end = creditor.status()["log_size"]
    nothing = agency.ask("feed", **{"from": end})
    expect(nothing["leaves"] == [] and nothing["next"] == end, f"leaves that nobody wrote: {nothing}")
    found = []
    asking = threading.Thread(target=lambda: found.append(
        agency.ask("feed", key=privacy.clerk(agency), wait=60, **{"from": end})))
    asking.start()
    time.sleep(0.3)
    expect(not found, "an answer before there was a leaf")
    privacy.agreement(consortium, privacy.CASE)  # of no concern to the agency
    privacy.submit(creditor, "PLACEMENT_OFFER", privacy.CASE, "2000-01-02", "agency=agency-a")
    asking.join()
    kinds = [leaf["type"] for leaf in found[0]["leaves"]]
    expect(kinds[0] == "PLACEMENT_OFFER", f"the agency waited for {kinds}")
    expect(found[0]["leaves"][0]["author"] == "creditor", "it is not said who wrote an entry")


def recalled(consortium):
    """An agency sees its own recall, what it led to, and nothing of the case after that."""
    creditor, agency, start = consortium["creditor"], consortium["agency-a"], consortium["creditor"].status()["log_size"]
    privacy.submit(creditor, "PLACEMENT_RECALL", privacy.CASE, "2000-01-02")
    privacy.submit(creditor, "PAYMENT", privacy.CASE, "2000-01-03", "amount_minor=100", "method=transfer", ref="later")
    consortium.agree()
    page = agency.ask("feed", key=privacy.clerk(agency), **{"from": start})
    kinds = [leaf["type"] for leaf in page["leaves"]]
    expect({"PLACEMENT_RECALL", "PLACEMENT_RECALLED"} <= set(kinds) and "PAYMENT" not in kinds, f"the agency sees {kinds}")
    expect(page["cases"] == [{"case": privacy.CASE, "party": False}], f"a case that is gone is shown: {page['cases']}")
    log = agency.ask("vault", "log")
    expect(any(row["method"] == "FEED" and not row["refused"] for row in log), "following is not in the read log")


def feed(build, _rng):
    """Each member's feed has its own cases and no others."""
    with Consortium(build, members=(*MEMBERS, walk.BUYER), after_keys=privacy.with_clerks,
                    genesis_options=bureau.RECENT) as consortium:
        consortium.start()
        bureau.prepare(consortium)
        privacy.prepare(consortium)
        rows = bureau.sample()
        bureau.import_until(consortium, LAST, rows)
        walk.sell(consortium, rows)
        waits(consortium)
        recalled(consortium)
        leaves, recalls = compared(consortium)
        expect(recalls["agency-a"] > 1 and recalls["agency-b"] > 1, f"too few cases left an agency: {recalls}")
        print(f"{leaves} leaves; times a case left a member: {recalls}")


# ---- an older ledger ----

def begins_late(consortium, node):
    """Takes the ledger anew as a snapshot, which has no leaves of before; gives the first it has."""
    join.configure(node, snapshot_after=1)
    # An older node offers none while its last block has no certificate of its own; the member then takes blocks.
    for _ in range(4):
        node.stop()
        shutil.rmtree(os.path.join(node.dir, "data"))
        node.start()
        wait_until(lambda: node.height() >= consortium["creditor"].height(), 60, f"{node.member} to be back")
        becomes_final(consortium["creditor"])
        if join.said(node, join.TAKEN):
            break
    expect(join.said(node, join.TAKEN), f"{node.member} came back without a snapshot")
    return consortium.agree()["log_size"]


def becomes_final(node):
    node.run("submit", "AUDIT_ACCESS", "--set", "who=x", date="2000-01-01")


def lacks(node, start, word, **options):
    """What cannot be said is refused with the leaf to begin with, or whom to ask."""
    done = node.run("feed", check=False, key=privacy.clerk(node), **{"from": start}, **options)
    expect(done.returncode == 9 and word in done.stderr, f"leaf {start} at {node.member}: {done.returncode} {done.stderr}")
    return done.stderr


def without_a_beginning(consortium, late, size):
    """An older program took a snapshot, and later blocks: who saw those cannot be worked out there."""
    lacks(late, 0, "records from")
    said = lacks(late, size - 1, "start at record")
    start = int(said.split("start at record ")[1].split()[0])
    becomes_final(consortium["creditor"])
    consortium.agree()
    mine, _ = follow(late, privacy.clerk(late), start=start)
    others, _ = follow(consortium["creditor"], privacy.clerk(late), start=start, to="creditor")
    expect(mine and mine == others, f"{late.member} has another feed from leaf {start} on than the creditor")

def feedpast(build, rng):
    """Feeds are right for a ledger that 0.1.0 wrote.

    One member's program notes by running the old blocks once more; another's ran them all itself."""
    with Consortium(upgrade.released(), seats=None, after_keys=privacy.with_clerks) as consortium:
        consortium.start()
        small.fill(consortium, 20, rng)
        consortium["creditor"].run("day", "close", until="2003-12-31")
        consortium.agree()
        with upgrade.client(consortium, build):
            done = consortium["creditor"].run("feed", check=False)
            expect("too old" in done.stderr, f"an older node was asked: {done.returncode} {done.stderr}")
        size = begins_late(consortium, consortium["bureau"])
        consortium.stop()
        os.rename(os.path.join(consortium["agency-b"].dir, "data"), os.path.join(consortium["agency-b"].dir, "data.away"))
        for node in consortium.nodes:
            node.program = os.path.join(os.path.abspath(build), "node", "tallyd")
        consortium.tally_path = os.path.join(os.path.abspath(build), "cli", "tally")
        consortium.start()
        agency, fresh = consortium["agency-a"], consortium["agency-b"]
        wait_until(lambda: fresh.height() >= agency.height(), 60, "agency-b to execute everything")
        asked = time.monotonic()
        made, _ = follow(agency, privacy.clerk(agency))
        asked = time.monotonic() - asked
        there, _ = follow(fresh, privacy.clerk(agency), to=fresh.member)
        expect(made == there and made[-1]["leaf"] < size + 100, "what was worked out later is not what was noted at once")
        beside = [name for name in os.listdir(agency.dir) if name.startswith("data")]
        expect(beside == ["data"], f"the second run left {beside}")
        agency.stop()
        agency.start()
        wait_until(agency.status, 30, "agency-a to be back")
        again, _ = follow(agency, privacy.clerk(agency))
        expect(again == made, "notes are gone after a restart")
        without_a_beginning(consortium, consortium["bureau"], size)
        print(f"{size} leaves of an earlier release noted in {asked:.1f} s")
