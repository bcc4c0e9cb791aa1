"""An auditor's replica follows a consortium, resumes, and raises the alarm that is due and no other."""
import glob
import json
import os
import shutil
import signal
import subprocess
import time

import small
from consortium import Consortium, expect, wait_until
from governance import rotate

ALARMS = {"rollback": 20, "fork": 21, "divergence": 22}


def replica(consortium):
    """Where the auditor is now: an alarm is the end of a replica."""
    return os.path.join(consortium.base, getattr(consortium, "replica", "replica"))


def position(consortium):
    """Leaves of the checkpoint the auditor cosigned last."""
    try:
        with open(os.path.join(replica(consortium), "checkpoint"), encoding="utf-8") as f:
            return int(f.read().split("\n")[1])
    except FileNotFoundError:
        return 0


def follow_once(consortium, node="bureau", **options):
    options.setdefault("patience", 1)
    options.setdefault("key", getattr(consortium, "visitor", consortium[node].key))
    return consortium[node].run("audit", replica(consortium), follow=True, once=True, poll=50, json=True, check=False,
                                **options)


def expect_alarm(done, name):
    code = ALARMS[name]
    expect(done.returncode == code, f"a {name} ended with {done.returncode} instead of {code}: {done.stdout}{done.stderr}")
    expect("alarm" in done.stdout, f"a {name} without the word: {done.stdout}")


def entries(consortium, count, first):
    """Entries that need no debt, each in a block of its own."""
    for number in range(first, first + count):
        consortium["creditor"].run("submit", "AUDIT_ACCESS", "--set", f"who=clerk {number}", date="2000-01-01")


def live(consortium, rng):
    """Follows while entries come, ends when asked to, and goes on where it was."""
    bureau = consortium["bureau"]
    argv = bureau.command("audit", replica(consortium), follow=True, poll=50)
    process = subprocess.Popen(argv, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
    try:
        small.fill(consortium, 30, rng)
        size = consortium.agree()["log_size"]
        wait_until(lambda: position(consortium) == size or process.poll() is not None, 60, "the replica to catch up")
        bureau.kill()
        bureau.start()
        entries(consortium, 3, 1)
        size = consortium.agree()["log_size"]
        wait_until(lambda: position(consortium) == size or process.poll() is not None, 60, "the replica to go on")
        process.send_signal(signal.SIGTERM)
        out, err = process.communicate(timeout=30)
    finally:
        process.kill()
    expect(process.returncode == 0, f"following ended with {process.returncode}: {out}{err}")


def resumes(consortium):
    """Goes on where it was: blocks are counted by the replica's own heights, since empty ones come when they like."""
    def follow():
        done = follow_once(consortium)
        expect(done.returncode == 0, f"resuming ended with {done.returncode}: {done.stdout}{done.stderr}")
        return json.loads(done.stdout)

    before = follow()
    entries(consortium, 2, 10)
    size = consortium.agree()["log_size"]
    after = follow()
    expect(after["blocks"] == after["height"] - before["height"] > 0 and position(consortium) >= size,
           f"after {before} it went on with {after}")
    consortium.tool("audit", replica(consortium))


def keep(consortium):
    """A copy of every member's directory as it is now, nodes being stopped."""
    for node in consortium.nodes:
        shutil.copytree(node.dir, node.dir + ".kept", ignore=shutil.ignore_patterns("*.sock"))


def put_back(consortium):
    for node in consortium.nodes:
        shutil.rmtree(node.dir)
        os.rename(node.dir + ".kept", node.dir)


def position_is_signed(consortium):
    path = os.path.join(replica(consortium), "position")
    with open(path, "rb") as f:
        clean = f.read()
    for at in (5, len(clean) // 2, len(clean) - 1):
        with open(path, "wb") as f:
            f.write(clean[:at] + bytes([clean[at] ^ 1]) + clean[at + 1:])
        done = follow_once(consortium)
        expect(done.returncode == 4, f"a position with byte {at} changed: {done.returncode}, {done.stdout}")
    with open(path, "wb") as f:
        f.write(clean)


def told_back(consortium, first):
    """All nodes forget what was final, and later agree on something else."""
    consortium.stop()
    keep(consortium)
    consortium.start()
    entries(consortium, 4, first)
    ahead = consortium.agree()["height"]
    expect_none(follow_once(consortium))
    consortium.stop()
    put_back(consortium)
    consortium.start()
    expect_alarm(follow_once(consortium), "rollback")
    number = first + 20
    while consortium.agree()["height"] <= ahead:
        entries(consortium, 1, number)
        number += 1
    expect_alarm(follow_once(consortium), "fork")
    sides = glob.glob(os.path.join(replica(consortium), "alarms", "fork-*.final"))
    expect(len(sides) == 2, f"a fork left {sides}")
    before = position(consortium)
    expect_alarm(follow_once(consortium), "fork")
    expect(position(consortium) == before, "an alarm moved the position")


def expect_none(done):
    expect(done.returncode == 0, f"an honest ledger raised an alarm: {done.returncode}, {done.stdout}{done.stderr}")


def follow(build, rng):
    """An auditor's replica detects rollback, fork and divergence."""
    with Consortium(build) as consortium:
        consortium.start()
        live(consortium, rng)
        resumes(consortium)
        position_is_signed(consortium)
        told_back(consortium, 20)
    diverging(build)


def make_forger(consortium):
    """The bureau's node signs the checkpoints it is told to."""
    bureau = consortium["bureau"]
    bureau.program = os.path.join(consortium.build, "tests", "e2e", "tallyd_forger")
    bureau.environment = {"TALLY_FORGE": os.path.join(consortium.base, "forge")}


def forge(consortium, word):
    path = os.path.join(consortium.base, "forge")
    if not word:
        os.remove(path)
        return
    with open(path, "w", encoding="ascii") as f:
        f.write(word)
    time.sleep(1.1)  # a cosignature's time is in seconds, and must be later


def invite(consortium):
    """The bureau makes an auditor a key, which is in no genesis file."""
    bureau = consortium["bureau"]
    bureau.run("key", "grant", "visitor", dir=bureau.dir, rights="read,audit")
    consortium.visitor = os.path.join(bureau.dir, "keys", "author-visitor.key")
    clerk = os.path.join(bureau.dir, "keys", "author-clerk.key")
    bureau.run("key", "grant", "clerk", dir=bureau.dir, rights="read")
    done = follow_once(consortium, key=clerk)
    expect(done.returncode == 5, f"following without the right ended with {done.returncode}: {done.stdout}")
    done = bureau.run("export", os.path.join(consortium.base, "now.export"), key=consortium.visitor)
    consortium.tool("audit", os.path.join(consortium.base, "now.export"), "--genesis", consortium.genesis)


def told_by_checkpoints(consortium, first):
    """Blocks are as they were, but what the node signs of them is not."""
    entries(consortium, 1, first)
    consortium.agree()
    expect_none(follow_once(consortium))
    entries(consortium, 3, first + 1)
    consortium.agree()
    expect_none(follow_once(consortium))
    for word, alarm in (("older", "rollback"), ("other", "fork")):
        forge(consortium, word)
        before = position(consortium)
        expect_alarm(follow_once(consortium), alarm)
        expect(position(consortium) == before, "an alarm moved the position")
        sides = glob.glob(os.path.join(replica(consortium), "alarms", "checkpoint.*"))
        expect(len(sides) == 2, f"a {alarm} by checkpoints left {sides}")
        for side in sides:
            os.remove(side)
    forge(consortium, None)
    expect_none(follow_once(consortium))


def followepochs(build, rng):
    """The replica raises the same alarms after key changes.

    Every alarm again, by keys that are not in the genesis file."""
    with Consortium(build, after_keys=make_forger) as consortium:
        consortium.start()
        invite(consortium)
        told_by_checkpoints(consortium, 1)
        rotate(consortium, "bureau", "consensus,log,cosign")
        expect_none(follow_once(consortium))
        resumes(consortium)
        rotate(consortium, "agency-a", "consensus,log,cosign")
        told_by_checkpoints(consortium, 20)
        live(consortium, rng)
        consortium.replica = "second"
        expect_none(follow_once(consortium))
        position_is_signed(consortium)
        told_back(consortium, 100)
        for node in consortium.nodes:
            node.stop()
            node.program = os.path.join(consortium.build, "tests", "e2e", "tallyd_diverge")
        consortium.start()
        consortium.replica = "third"
        expect_none(follow_once(consortium))
        entries(consortium, 1, 200)
        consortium.agree()
        expect_alarm(follow_once(consortium), "divergence")


def make_repeaters(consortium):
    for node in consortium.nodes:
        node.program = os.path.join(consortium.build, "tests", "e2e", "tallyd_repeat")


def withheld(consortium):
    """Epochs whose end was proposed again, by the nodes' own word."""
    found = set()
    for node in consortium.nodes:
        with open(node.log, errors="replace") as f:
            found |= {line.split("height ")[1].split()[0] for line in f if line.startswith("withheld")}
    return sorted(int(height) for height in found)


def repeated(build, rng):
    """Readers get past an epoch that ends with a repeated block.

    Epochs that end with a repetition: whoever reads the ledger from a running node goes past them."""
    del rng
    with Consortium(build, after_keys=make_repeaters) as consortium:
        consortium.start()
        bureau = consortium["bureau"]
        entries(consortium, 2, 1)
        expect_none(follow_once(consortium))
        for number, member in enumerate(("agency-a", "bureau")):
            rotate(consortium, member, "consensus,log,cosign")
            entries(consortium, 2, 10 * (number + 1))
            expect_none(follow_once(consortium))
        ends = withheld(consortium)
        expect(len(ends) >= 2, f"no epoch ended with a repetition: {ends}")
        top = consortium.agree()["height"]
        consortium.tool("audit", replica(consortium))
        export = os.path.join(consortium.base, "now.export")
        bureau.run("export", export)
        consortium.tool("audit", export, "--genesis", consortium.genesis)
        past = os.path.join(consortium.base, "past.receipt")
        case = f"{1:032x}"
        bureau.run("receipt", "get", case=case, absence="AGREEMENT", height=top - 1, out=past)
        consortium.tool("receipt", "verify", past, "--genesis", consortium.genesis)
        consortium.replica = "second"
        expect_none(follow_once(consortium))
        told_back(consortium, 100)
        print(f"epochs ended at {ends}")


def diverging(build):
    """A whole consortium that agrees on what the rules do not say."""
    with Consortium(build) as consortium:
        for node in consortium.nodes:
            node.program = os.path.join(consortium.build, "tests", "e2e", "tallyd_diverge")
        consortium.start()
        entries(consortium, 1, 1)
        consortium.agree()
        done = follow_once(consortium)
        expect_alarm(done, "divergence")
        expect("block 1" in done.stdout, f"the block is not named: {done.stdout}")
        expect(position(consortium) == 0, "a diverging ledger was cosigned")
