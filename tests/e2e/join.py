"""A member that was away for long, or never there, takes a snapshot while the others go on."""
import json
import os
import re
import shutil

import crash
import governance
import small
from consortium import Consortium, Node, expect, free_ports, sized, tail, wait_until
from old_copy import old_copy

TAKEN = "snapshot-taken"


def configure(node, **settings):
    with open(os.path.join(node.dir, "tallyd.conf"), "a") as f:
        for name, value in settings.items():
            f.write(f"{name.replace('_', '-')}: {value}\n")


def said(node, event):
    """The log lines of an event, oldest first."""
    with open(node.log, errors="replace") as f:
        return [line for line in f if re.search(rf"\b{event}\b", line)]


def fill_without(consortium, member, rng, cases=sized(100, 600)):
    """A ledger all but one member know."""
    consortium.start(*[n.member for n in consortium.nodes if n.member != member])
    small.fill(consortium, cases, rng)


def go_on(consortium, rng, name, cases=sized(20, 400)):
    path = small.log(consortium, name, cases, rng)
    return crash.start_import(consortium, path)


def settled(consortium, node):
    """Waits until `node` has taken a snapshot and stands where all others stand."""
    wait_until(lambda: said(node, TAKEN) or not node.running(), 120, f"{node.member} to take a snapshot")
    expect(node.running(), f"{node.member} ended: {tail(node.log)}")
    return consortium.agree(120)


def join(build, rng):
    """A member with an empty ledger joins from a snapshot.

    The bureau starts on an empty ledger while the others go on, and then lives like any other.  Its ledger lies on a
    disk that somebody chose by a link, and stays there."""
    with Consortium(build) as consortium:
        bureau, creditor = consortium["bureau"], consortium["creditor"]
        configure(bureau, snapshot_after=3)
        fill_without(consortium, "bureau", rng)
        disk, data = os.path.join(consortium.base, "disk2"), os.path.join(bureau.dir, "data")
        shutil.rmtree(data, ignore_errors=True)
        os.mkdir(disk, 0o700)
        os.symlink(disk, data)
        more = go_on(consortium, rng, "more.csv")
        bureau.start()
        crash.finish_import(more)
        settled(consortium, bureau)
        expect(os.path.islink(data) and os.path.exists(os.path.join(disk, "CURRENT")), "the ledger has left its disk")
        caught_up = bureau.status()["counters"]["blocks_caught_up"]
        expect(caught_up < bureau.height(), f"the bureau caught up {caught_up} blocks as if there were no snapshot")
        crash.same_books(crash.books(creditor), crash.books(bureau), "after joining")
        bureau.kill()
        bureau.start()
        wait_until(bureau.status, 30, "the bureau to start again")
        # It counts: with one of the others away, nothing is final without it.
        votes(consortium, bureau, "agency-b", rng, "third.csv")
        crash.same_books(crash.books(creditor), crash.books(bureau), "after voting")
        consortium.stop()


def liars(build, rng):
    """A source of wrong snapshot chunks is found and dropped.

    One of three sources gives wrong chunks: it is found out, and the snapshot is whole all the same."""
    with Consortium(build) as consortium:
        bureau, creditor, liar = consortium["bureau"], consortium["creditor"], consortium["agency-b"]
        liar.program = os.path.join(consortium.build, "tests", "e2e", "tallyd_liar")
        configure(bureau, snapshot_after=3)
        fill_without(consortium, "bureau", rng)
        # One of each: all that give one ledger's snapshot give the same chunks.
        bureau.start()
        settled(consortium, bureau)
        expect(bureau.status()["state_root"] == creditor.status()["state_root"], "the states differ")
        crash.same_books(crash.books(creditor), crash.books(bureau), "after joining from a liar too")
        dropped = said(bureau, "snapshot-source-dropped")
        expect(any("agency-b" in line for line in dropped), f"the liar was not found out: {dropped}")
        expect(not any("peer=creditor" in line or "peer=agency-a" in line for line in dropped),
               f"an honest member was dropped: {dropped}")
        consortium.kill_all()


def newest(node, ending, largest=False):
    """A file of the ledger's store by its ending: the newest, or the largest."""
    data = os.path.join(node.dir, "data")
    files = [os.path.join(data, name) for name in os.listdir(data) if name.endswith(ending)]
    expect(files, f"{node.member} has no {ending} file")
    return max(files, key=os.path.getsize if largest else lambda f: (os.path.getmtime(f), f))


def flip(path, at):
    with open(path, "r+b") as f:
        f.seek(at)
        byte = f.read(1)
        f.seek(at)
        f.write(bytes([byte[0] ^ 0x40]))


def damaged(build, rng):
    """A torn or damaged store is repaired at the next start.

    A torn end of the store's log is a crash and is cut off.  Damage elsewhere is repaired from the others."""
    with Consortium(build) as consortium:
        consortium.start()
        small.fill(consortium, 40, rng)
        bureau, creditor = consortium["bureau"], consortium["creditor"]
        height = bureau.height()
        bureau.kill()
        log = newest(bureau, ".log")
        os.truncate(log, os.path.getsize(log) - 7)
        bureau.start()
        consortium.agree(60)
        expect(bureau.height() >= height, "a torn end lost what the others have")
        crash.same_books(crash.books(creditor), crash.books(bureau), "after a torn end")
        bureau.kill()
        log = newest(bureau, ".log", largest=True)
        for part in range(1, 20):
            flip(log, os.path.getsize(log) * part // 20 // 2)
        # The journal is whole: the member needs no fence, only its ledger, which the others have.
        consortium.start("bureau")
        consortium.agree(120)
        expect(said(bureau, "damage-repaired"), f"the damage went unnoticed: {tail(bureau.log)}")
        crash.same_books(crash.books(creditor), crash.books(bureau), "after mending")
        votes(consortium, bureau, "agency-a", rng, "voted.csv")
        consortium.stop()


def newcomer(build, rng):
    """A member that is added later takes a snapshot and votes.

    A member that was added in an epoch of its own takes a snapshot of that epoch, and then has a vote."""
    with Consortium(build) as consortium:
        consortium.start()
        small.fill(consortium, 30, rng)
        creditor = consortium["creditor"]
        node = Node(consortium, "regulator", "auditor", free_ports(1)[0])
        consortium.tool("keygen", node.dir, "--member", node.member, "--address", f"127.0.0.1:{node.port}",
                        "--roles", node.roles, "--rights", "all")
        governance.change(consortium, creditor, [consortium[m] for m in ("agency-a", "agency-b")],
                          add=node.dir, out=os.path.join(node.dir, "peers.tally"))
        crash.finish_import(go_on(consortium, rng, "later.csv"))
        configure(node, peers="peers.tally", data="ledger/", snapshot_after=2)
        shutil.copy(consortium.genesis, os.path.join(node.dir, "genesis.tally"))
        consortium.nodes.append(node)
        more = go_on(consortium, rng, "more.csv")
        node.start()
        wait_until(lambda: said(node, TAKEN) or not node.running(), 120, f"{node.member} to take a snapshot")
        crash.finish_import(more)
        consortium.agree(120)
        # It has the links of the epochs before its time.
        epochs = os.path.join(consortium.base, "epochs")
        node.run("members", "history", out=epochs)
        consortium.tool("members", "verify", epochs, "--genesis", consortium.genesis)
        votes(consortium, node, "agency-b", rng, "voted.csv")
        crash.same_books(crash.books(creditor), crash.books(node), "after joining in a later epoch")
        put_away_and_back(consortium, node)
        rejoined(consortium, node)
        consortium.stop()


def put_away_and_back(consortium, node):
    """A backup and what is made of it, where the member's configuration has its things."""
    backup, keys = os.path.join(consortium.base, "backup"), os.path.join(consortium.base, "keys-kept-apart")
    node.stop()
    old_copy(node.dir, backup)
    os.rename(os.path.join(node.dir, "keys"), keys)
    shutil.rmtree(node.dir)
    consortium.tool("restore", backup, node.dir, "--keys", keys)
    names = os.listdir(node.dir)
    expect("ledger" in names and "peers.tally" in names and "data" not in names, f"restored were {sorted(names)}")
    node.start()


def lose_journal(node):
    for copy in ("journal-a", "journal-b"):
        shutil.rmtree(os.path.join(node.dir, copy))


def refuses(node, text):
    """The node says why it does not start, and ends."""
    node.start()
    node.process.wait(30)
    expect(node.process.returncode != 0, f"{node.member} started")
    expect(text in tail(node.log), f"{node.member} did not say '{text}': {tail(node.log)}")


def votes(consortium, node, without, rng, name):
    """With `without` away nothing is final but with the vote of `node`."""
    consortium[without].stop()
    size = consortium.agree(120)["log_size"]
    crash.finish_import(go_on(consortium, rng, name, 10))
    expect(consortium.agree(120)["log_size"] > size, f"nothing became final with {node.member}'s vote")
    consortium[without].start()
    consortium.agree(120)


def rejoined(consortium, node, times=1):
    """Waits until the member says that it can vote, which it reaches without any new entry."""
    wait_until(lambda: len(said(node, "rejoined")) == times and node.status(), 60, f"{node.member} to rejoin")
    floor = int(re.search(r"floor=(\d+)", said(node, "rejoined")[-1])[1])
    expect(node.status()["view"] >= floor, f"{node.member} said that it rejoined below view {floor}")
    consortium.agree(120)


def rejoin(build, rng):
    """A member with a lost journal votes only after a rejoin.

    A journal is lost, damaged, put back old: refused until it is fenced; then it votes."""
    with Consortium(build) as consortium:
        agency = consortium["agency-a"]
        consortium.start()
        small.fill(consortium, 30, rng)
        agency.stop()
        lose_journal(agency)
        refuses(agency, "tally rejoin")
        # An empty ledger does not make it a new member.
        shutil.rmtree(os.path.join(agency.dir, "data"))
        refuses(agency, "tally rejoin")
        consortium.tool("rejoin", agency.dir)
        more = go_on(consortium, rng, "while.csv")
        agency.start()
        crash.finish_import(more)
        rejoined(consortium, agency)
        votes(consortium, agency, "agency-b", rng, "voted.csv")
        # A flipped bit in the middle of each copy.
        agency.stop()
        flip(os.path.join(agency.dir, "journal-a", "votes.journal"), 210)
        flip(os.path.join(agency.dir, "journal-b", "votes.journal"), 200)
        refuses(agency, "rejoin")
        consortium.tool("rejoin", agency.dir)
        agency.start()
        rejoined(consortium, agency, times=2)
        votes(consortium, agency, "bureau", rng, "again.csv")
        expect(any("doubtful" in name for name in os.listdir(os.path.join(agency.dir, "journal-b"))),
               "the doubtful journal is gone")
        consortium.stop()


def whole(consortium, *words):
    verdict = consortium.tool("audit", *words, "--genesis", consortium.genesis).stdout
    expect("every check passed" in verdict, f"an audit of {words}: {verdict}")


def found_elsewhere(consortium, node, ledger, checkpoint):
    """Whatever reads a stopped member finds its ledger where tallyd.conf has it."""
    at = lambda name: os.path.join(consortium.base, name)
    whole(consortium, node.dir)
    consortium.tool("export", at("by-dir.export"), "--dir", node.dir)
    whole(consortium, at("by-dir.export"))
    consortium.tool("tiles", at("by-dir.tiles"), "--dir", node.dir, "--checkpoint", checkpoint)
    whole(consortium, at("by-dir.tiles"))
    pruned = consortium.tool("prune", node.dir, "--without-archive", "--where", "x", "--keep", "1", "--dry-run", "--json")
    expect(json.loads(pruned.stdout)["bytes_before"] > 0, f"prune found nothing: {pruned.stdout}")
    with open(os.path.join(node.dir, "divergence.txt"), "w") as file:
        file.write("as if\n")
    consortium.tool("resume", node.dir, "--rebuild")
    expect(os.path.exists(ledger + ".1") and not os.path.exists(ledger), "another ledger was put aside")
    os.rename(ledger + ".1", ledger)


def signed_checkpoint(consortium, node):
    """A checkpoint of the whole ledger that a quorum has signed. `tally checkpoint` prints the signatures so far, and
    those of other members can come a moment after the node's own."""
    size, quorum = consortium.agree()["log_size"], node.status()["quorum"]

    def signed():
        note = node.run("checkpoint").stdout
        signers = note.count("\n\N{EM DASH} ") // 2  # each signs as the log and as a cosigner
        return note if int(note.split("\n")[1]) == size and signers >= quorum else None

    return wait_until(signed, 60, "a quorum to sign the checkpoint")


def restore(build, rng):
    """A restored member votes only after a fenced rejoin.

    A backup has no journal and no keys; what is made of it votes only after a fenced rejoin."""
    with Consortium(build, genesis_options=small.LAST_YEAR) as consortium:
        agency = consortium["agency-a"]
        ledger, checkpoint = os.path.join(consortium.base, "ledger"), os.path.join(consortium.base, "checkpoint")
        configure(agency, data=ledger)
        consortium.start()
        small.fill(consortium, 30, rng)
        with open(checkpoint, "w") as file:
            file.write(signed_checkpoint(consortium, agency))
        backup = os.path.join(consortium.base, "backup")
        agency.stop()
        found_elsewhere(consortium, agency, ledger, checkpoint)
        consortium.tool("keygen", agency.dir, "--rotate", "tls")
        old_copy(agency.dir, backup)
        keys = os.path.join(consortium.base, "keys-kept-apart")
        shutil.copytree(os.path.join(agency.dir, "keys"), keys)
        agency.start()
        crash.finish_import(go_on(consortium, rng, "later.csv"))
        agency.stop()
        shutil.rmtree(agency.dir)
        shutil.rmtree(ledger)
        # A backup is read by itself, wherever the member had its ledger.
        whole(consortium, backup)
        done = consortium.tool("restore", backup, agency.dir, check=False)
        expect(done.returncode != 0 and "--keys" in done.stderr, f"restored without keys: {done.stderr}")
        shutil.rmtree(agency.dir)
        shutil.rmtree(ledger)
        # Had the new TLS key come into use since, its certificate would be the one.
        later = os.path.join(consortium.base, "keys-of-later")
        shutil.copytree(keys, later)
        os.replace(os.path.join(later, "tls.next.key"), os.path.join(later, "tls.key"))
        consortium.tool("restore", backup, agency.dir, "--keys", later)
        shutil.rmtree(agency.dir)
        shutil.rmtree(ledger)
        consortium.tool("restore", backup, agency.dir, "--keys", keys)
        agency.start()
        rejoined(consortium, agency)
        # The change that was pending goes on.
        epoch = governance.change(consortium, consortium["creditor"], [consortium["agency-b"], consortium["bureau"]],
                                  replace=agency.dir)
        wait_until(lambda: governance.begun(agency, epoch), 60, "agency-a to vote with the TLS key that was to come")
        votes(consortium, agency, "bureau", rng, "voted.csv")
        crash.same_books(crash.books(consortium["creditor"]), crash.books(agency), "after the restore")
        consortium.stop()


def change_keys(consortium, member, **out):
    """The others agree on a new log key and TLS certificate of a member; whether it runs is its affair."""
    node = consortium[member]
    if node.running():  # one that has not connected yet misses the change, like one that is down
        wait_until(lambda: (status := node.status()) and all(m["up"] for m in status["members"]), 60, f"{member} to connect")
    consortium.tool("keygen", node.dir, "--rotate", "log,tls")
    voters = [n for n in consortium.nodes if n.member != member]
    return governance.change(consortium, voters[0], voters[1:], replace=node.dir, **out)


def lose_ledger(node):
    shutil.rmtree(os.path.join(node.dir, "data"))


def newkeys(build, rng):
    """A member catches up across changes of its own keys.

    A member's ledger begins in an epoch that names keys it no longer has: it gets to the one that names its own."""
    with Consortium(build) as consortium:
        agency, bureau = consortium["agency-a"], consortium["bureau"]
        # Who has lost nothing yet has wrong files.
        log_key = os.path.join(bureau.dir, "keys", "log.key")
        shutil.copy(log_key, log_key + ".kept")
        shutil.copy(os.path.join(agency.dir, "keys", "log.key"), log_key)
        refuses(bureau, "does not match the genesis file's")
        os.replace(log_key + ".kept", log_key)
        consortium.start()
        small.fill(consortium, 20, rng)
        agency.stop()
        backup, keys = os.path.join(consortium.base, "backup"), os.path.join(consortium.base, "keys-kept-apart")
        old_copy(agency.dir, backup)
        agency.start()
        wait_until(agency.status, 30, "agency-a to come back")
        # Twice, so that the epoch between names keys that are gone as well.
        for _ in range(2):
            epoch = change_keys(consortium, "agency-a")
            wait_until(lambda e=epoch: governance.begun(agency, e), 60, f"agency-a to vote in epoch {epoch}")
        agency.stop()
        lose_ledger(agency)
        agency.start()
        wait_until(lambda: agency.status() or not agency.running(), 30, "agency-a to answer")
        expect(agency.running(), f"without its ledger agency-a ended: {tail(agency.log)}")
        consortium.agree(120)
        votes(consortium, agency, "agency-b", rng, "lost.csv")
        # An older backup with today's keys.
        agency.stop()
        shutil.copytree(os.path.join(agency.dir, "keys"), keys)
        certificate = os.path.join(consortium.base, "tls.crt")
        os.rename(os.path.join(agency.dir, "tls.crt"), certificate)
        shutil.rmtree(agency.dir)
        done = consortium.tool("restore", backup, agency.dir, "--keys", keys, check=False)
        expect(done.returncode != 0 and "current tls.crt" in done.stderr, f"an old certificate: {done.stderr}")
        shutil.rmtree(agency.dir)
        os.rename(certificate, os.path.join(keys, "tls.crt"))
        consortium.tool("restore", backup, agency.dir, "--keys", keys)
        agency.start()
        rejoined(consortium, agency)
        votes(consortium, agency, "bureau", rng, "restored.csv")
        # Away while its keys were changed: the others know it by the new ones already, says the plan.
        bureau.stop()
        change_keys(consortium, "bureau", out=os.path.join(bureau.dir, "plan.tally"))
        configure(bureau, peers="plan.tally")
        bureau.start()
        consortium.agree(120)
        votes(consortium, bureau, "agency-b", rng, "away.csv")
        consortium.stop()
