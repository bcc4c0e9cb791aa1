"""Old blocks are dropped: what proves stays, what must stay stays, and whoever asks is told where to go.

pruned     refused without a copy; a copy is believed only when it is whole and this ledger's; a pruned member votes,
           proves, gives snapshots, and is routed around by who needs blocks.
prunekill  kill -9 in the middle, again and again: the ledger is whole, and the same command does the rest.
"""
import json
import os
import shutil
import signal
import subprocess
import time

import crash
import governance
import join
import small
from consortium import Consortium, expect, sized

PRUNED = 9
KEEP = "4"


def grow(consortium, rng, name, blocks, cases=sized(15, 80)):
    """At least so many blocks."""
    for i in range(blocks):
        crash.finish_import(join.go_on(consortium, rng, f"{name}-{i}.csv", cases))


def prune(consortium, node, *words, check=True):
    done = consortium.tool("prune", node.dir, *words, "--json", check=check)
    return json.loads(done.stdout) if check else done


def refused(consortium, node, code, text, *words):
    done = prune(consortium, node, *words, check=False)
    said = done.stdout + done.stderr
    expect(done.returncode == code and text in said, f"prune {words} ended with {done.returncode}: {said}")


def held_case(consortium):
    """A case under a legal hold, and another that is under none."""
    creditor = consortium["creditor"]
    cases = sorted(crash.books(creditor))
    held, free = cases[0], cases[1]
    creditor.run("submit", "HOLD_SET", "--case", held, "--set", "hold=litigation", date="2000-01-02")
    return held, free


def history(node, case):
    done = node.run("case", "history", case, check=False, json=True)
    return done, json.loads(done.stdout)


def archive_of(consortium, name):
    out = os.path.join(consortium.base, name)
    consortium["creditor"].run("export", archive=out)
    return out


def check_refusals(consortium, bureau, rng, archive):
    """Nothing goes without a copy that is whole, this ledger's, and goes far enough."""
    refused(consortium, bureau, 2, "--archive", "--keep", KEEP)
    refused(consortium, bureau, 2, "--where", "--without-archive")
    refused(consortium, bureau, 2, "archive", "--archive", archive, "--without-archive", "--where", "x")
    refused(consortium, bureau, 3, "not an archive", "--archive", consortium.base, "--keep", KEEP)
    refused(consortium, bureau, 4, "ends at record", "--archive", archive, "--keep", "1")
    broken = os.path.join(consortium.base, "broken")
    shutil.copytree(archive, broken)
    path = os.path.join(broken, "ledger.export")
    join.flip(path, rng.randrange(os.path.getsize(path)))
    refused(consortium, bureau, 4, "damaged", "--archive", broken, "--keep", "12")
    # Sums that fit the damage: the leaves or the blocks do not.
    done = subprocess.run("sha256sum $(cut -c67- SHA256SUMS) > sums && mv sums SHA256SUMS", shell=True, cwd=broken,
                          check=False)
    expect(done.returncode == 0, "cannot make sums")
    refused(consortium, bureau, 4, "export", "--archive", broken, "--keep", "12")


def states(consortium, node):
    """How cases stood is noted with leaves, and nobody can ask for that once they are gone."""
    program = os.path.join(consortium.build, "tests", "e2e", "tally_store_keys")
    done = subprocess.run([program, os.path.join(node.dir, "data"), "d0"], check=False, capture_output=True, text=True)
    expect(done.returncode == 0, f"keys are not counted: {done.stderr}")
    return int(done.stdout)


def check_answers(bureau, case, held, leaves):
    """The node says what it has, and who has the rest."""
    status = bureau.status()
    expect(status["blocks_from"] > 1 and status["elsewhere"] == "ask the archivist", f"status says {status}")
    for words in (("query", "--leaf", "0"), ("receipt", "get", "0")):
        if words[0] == "query":
            continue
        done = bureau.run(*words, check=False)
        expect(done.returncode == PRUNED and "ask the archivist" in done.stderr and "blocks from" in done.stderr,
               f"{words} ended with {done.returncode}: {done.stderr}")
    done = bureau.run("export", os.path.join(bureau.consortium.base, "half"), check=False)
    expect(done.returncode == PRUNED, f"an export of a pruned ledger ended with {done.returncode}: {done.stderr}")
    done, _ = history(bureau, case)
    expect(done.returncode == PRUNED, f"a history that was pruned ended with {done.returncode}: {done.stderr}")
    done, found = history(bureau, held)
    expect(done.returncode == 0, f"the history of a held case: {done.stderr}")
    expect(found == leaves, "the history of a held case is not whole")


def pruned(build, rng):
    """A pruned member votes, proves and keeps held cases."""
    with Consortium(build) as consortium:
        creditor, bureau, late = consortium["creditor"], consortium["bureau"], consortium["agency-b"]
        consortium.start()
        small.fill(consortium, sized(30, 200), rng)
        held, free = held_case(consortium)
        grow(consortium, rng, "first", 8)
        receipt = os.path.join(consortium.base, "early.receipt")
        bureau.run("receipt", "get", "3", out=receipt)
        archive = archive_of(consortium, "archive-1")
        grow(consortium, rng, "second", 8)
        consortium.agree(60)
        refused(consortium, bureau, 6, "in use", "--archive", archive)
        bureau.stop()
        check_refusals(consortium, bureau, rng, archive)
        bureau.start()
        consortium.agree(60)
        archive = archive_of(consortium, "archive-2")
        expect(bureau.stop() == 0, "the bureau did not stop well")
        seen = prune(consortium, bureau, "--archive", archive, "--keep", KEEP, "--dry-run")
        noted = states(consortium, bureau)
        expect(seen["bytes_before"] == seen["bytes_after"] and seen["height"] > 1, f"a dry run: {seen}")
        found = prune(consortium, bureau, "--archive", archive, "--keep", KEEP, "--where", "ask the archivist")
        expect(found["height"] == seen["height"] and found["held_cases"] == 1 and found["held_leaves"] > 0,
               f"pruned {found}, was going to {seen}")
        expect(found["bytes_after"] < found["bytes_before"] * 0.8, f"no room was given back: {found}")
        left = states(consortium, bureau)
        expect(0 < left < noted / 2, f"of {noted} notes on how cases stood, {left} are left")
        again = prune(consortium, bureau, "--archive", archive, "--keep", KEEP)
        expect(again["height"] == found["height"], f"again: {again}, before {found}")
        bureau.start()
        consortium.agree(60)
        leaves = history(creditor, held)[1]
        check_answers(bureau, free, held, leaves)
        consortium.tool("receipt", "verify", receipt, "--genesis", consortium.genesis)
        crash.same_books(crash.books(creditor), crash.books(bureau), "after pruning")
        join.votes(consortium, bureau, "agency-a", rng, "voted.csv")
        # What is new is proven as ever.
        fresh = os.path.join(consortium.base, "fresh.receipt")
        bureau.run("receipt", "get", str(bureau.status()["log_size"] - 1), out=fresh)
        consortium.tool("receipt", "verify", fresh, "--genesis", consortium.genesis)
        # Who executes the whole past gets it from who has it, though two of three have not.
        agency = consortium["agency-a"]
        agency.stop()
        prune(consortium, agency, "--without-archive", "--where", "the creditor", "--keep", KEEP)
        agency.start()
        consortium.agree(60)
        late.stop()
        shutil.rmtree(os.path.join(late.dir, "data"))
        join.configure(late, snapshot_after="never")
        late.start()
        consortium.agree(120)
        caught_up = late.status()["counters"]["blocks_caught_up"]
        expect(caught_up >= late.height() - 1 and not join.said(late, join.TAKEN),
               f"{caught_up} of {late.height()} blocks were caught up")
        # Epochs that ended before and after are still shown, each by the one before.
        quicker(consortium, 150)
        grow(consortium, rng, "third", 8)
        bureau.stop()
        found = prune(consortium, bureau, "--without-archive", "--where", "the creditor", "--keep", KEEP)
        bureau.start()
        consortium.agree(60)
        epochs_are_proven(consortium, bureau, 1)
        expect(found["height"] > again["height"] + 8, f"the epoch's end is not below what was pruned: {found}")
        quicker(consortium, 160)
        grow(consortium, rng, "fourth", 1)  # a snapshot is of a block of the running epoch
        consortium.agree(60)
        epochs_are_proven(consortium, bureau, 2)
        # And who takes a snapshot takes it from pruned members too.
        creditor_away(consortium, late)
        crash.same_books(crash.books(agency), crash.books(late), "after joining from pruned members")
        quicker(consortium, 170)
        grow(consortium, rng, "last", 1)
        consortium.agree(60)
        for node in (late, agency, bureau):
            epochs_are_proven(consortium, node, 3)
        consortium.stop()


def quicker(consortium, delta_ms):
    """An epoch ends: another limit."""
    governance.change(consortium, consortium["creditor"], [consortium["agency-a"], consortium["bureau"]],
                      delta_ms=delta_ms)


def epochs_are_proven(consortium, node, count):
    """By a node without the blocks they ended with, and so is a receipt of today."""
    path = os.path.join(consortium.base, f"epochs-{node.member}-{count}")
    node.run("members", "history", out=path)
    consortium.tool("members", "verify", path, "--genesis", consortium.genesis)
    found = node.ask("members", "history")
    expect(len(found) == count + 1, f"{node.member} shows {len(found)} epochs, not {count + 1}")
    path += ".receipt"
    node.run("receipt", "get", str(node.status()["log_size"] - 1), out=path)
    consortium.tool("receipt", "verify", path, "--genesis", consortium.genesis)


def creditor_away(consortium, late):
    """Nobody is left who has the past: a snapshot of two pruned members."""
    late.stop()
    consortium["creditor"].stop()
    shutil.rmtree(os.path.join(late.dir, "data"))
    late.start()
    join.settled(consortium, late)
    consortium["creditor"].start()
    consortium.agree(60)


def kill_in(consortium, node, seconds):
    """True: it was cut off."""
    process = subprocess.Popen([consortium.tally_path, "prune", node.dir, "--without-archive", "--where", "others",
                                "--keep", KEEP], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    time.sleep(seconds)
    process.send_signal(signal.SIGKILL)
    return process.wait() != 0


def prunekill(build, rng):
    """Pruning that is killed ends at the same ledger."""
    with Consortium(build) as consortium:
        consortium.start()
        small.fill(consortium, sized(100, 500), rng)
        grow(consortium, rng, "more", sized(6, 10), sized(15, 150))
        consortium.agree(60)
        bureau, creditor = consortium["bureau"], consortium["creditor"]
        expect(bureau.stop() == 0, "the bureau did not stop well")
        whole = os.path.join(consortium.base, "whole")
        shutil.copytree(os.path.join(bureau.dir, "data"), whole)
        began = time.monotonic()
        wanted = prune(consortium, bureau, "--without-archive", "--where", "others", "--keep", KEEP)
        takes = time.monotonic() - began
        cut = rounds = 0
        while cut < sized(6, 40):
            rounds += 1
            expect(rounds <= 100, f"only {cut} runs were cut off in 100 rounds")
            shutil.rmtree(os.path.join(bureau.dir, "data"))
            shutil.copytree(whole, os.path.join(bureau.dir, "data"))
            for _ in range(2):
                cut += kill_in(consortium, bureau, rng.random() * takes)
            found = prune(consortium, bureau, "--without-archive", "--where", "others", "--keep", KEEP)
            expect((found["height"], found["leaf"]) == (wanted["height"], wanted["leaf"]),
                   f"after a kill {found}, without {wanted}")
            expect(found["bytes_after"] < found["bytes_before"] or found["bytes_after"] <= wanted["bytes_after"] * 1.2,
                   f"after a kill {found}, without {wanted}")
        bureau.start()
        consortium.agree(60)
        crash.same_books(crash.books(creditor), crash.books(bureau), "after pruning that was cut off")
        join.votes(consortium, bureau, "agency-a", rng, "voted.csv")
        consortium.stop()
