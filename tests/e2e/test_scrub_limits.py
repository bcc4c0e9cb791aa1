"""A pruned member's repair keeps just what it had kept; a member alone raises the alarm, and names the backup."""
import pathlib
import random

import crash
import join
import pruned
import small
from consortium import ALONE, PAIR, Consortium, Node, expect, wait_until
from test_scrub import Flip, counters, events, scrubbed, scrubs_fast

LEDGER_ALARM = 1


def flip_in_table(node: Node, share: float, rng: random.Random) -> Flip:
    table = pathlib.Path(join.newest(node, ".sst", largest=True))
    return Flip(table, int(table.stat().st_size * share), rng)


def pruned_member(build: str, rng: random.Random) -> None:
    with Consortium(build, members=PAIR, genesis_options=small.LAST_YEAR) as consortium:
        node = consortium["agency-a"]
        consortium.start()
        small.prepare_plain(consortium)
        pruned.grow(consortium, rng, "first", 3)
        held, _ = pruned.held_case(consortium)
        pruned.grow(consortium, rng, "second", 2)
        consortium.agree()
        node.stop()
        pruned.prune(consortium, node, "--without-archive", "--where", "the cellar", "--keep", "1")
        scrubs_fast(node)
        consortium.start("agency-a")
        before, history = consortium.agree() and node.status(), pruned.history(node, held)[1]
        flip_in_table(node, 0.4, rng)
        expect(scrubbed(node) == 0 and events(node, "damage-repaired")["ledger"] == 1, "the pruned ledger was not repaired")
        after = node.status()
        for name in ("blocks_from", "leaves_from", "elsewhere", "log_root"):
            expect(after[name] == before[name], f"the repair changed {name} from {before[name]} to {after[name]}")
        expect(pruned.history(node, held)[1] == history, "the repair lost the records of a case on hold")
        expect(any(pruned.history(node, case)[0].returncode == pruned.PRUNED for case in crash.books(consortium["creditor"])),
               "the repair brought back what was pruned")
        pruned.grow(consortium, rng, "third", 1)
        consortium.stop()


def alone(build: str, rng: random.Random) -> None:
    with Consortium(build, members=ALONE, genesis_options=small.LAST_YEAR) as consortium:
        node = consortium["creditor"]
        scrubs_fast(node)
        consortium.start()
        small.prepare_plain(consortium)
        pruned.grow(consortium, rng, "first", 3, 60)
        books = crash.books(node)
        node.stop()
        consortium.start()
        # The state comes first in a table, and follows from the blocks.
        flip_in_table(node, 0.001, rng)
        expect(scrubbed(node) == 0 and events(node, "damage-repaired")["ledger"] == 1, "the state was not repaired")
        crash.same_books(books, crash.books(node), "after a repair from its own blocks")
        # The ledger's id is first stored in block 1. A running node would repair that from its cache.
        chain_id = bytes.fromhex(node.status()["chain_id"])
        node.stop()
        table = pathlib.Path(join.newest(node, ".sst", largest=True))
        flips = [Flip(table, table.read_bytes().index(chain_id), rng)]
        consortium.start()
        expect(scrubbed(node) == LEDGER_ALARM, "damaged blocks raised no alarm")
        expect("restore a backup" in " ".join(node.run("status", check=False).stdout.split()), "the status names no backup")
        crash.same_books(books, crash.books(node), "during the alarm")
        node.kill()
        flips.append(flip_in_table(node, 0.001, rng))
        join.refuses(node, "restore a backup")
        # The disk gives the right bytes again.
        for flip in flips:
            flip.undo()
        consortium.start()
        wait_until(lambda: counters(node).get("damage_repairing") == 0, 60, "the node to clear its mark")
        crash.same_books(books, crash.books(node), "after the damage has gone")
        consortium.stop()


def scrub_limits(build: str, rng: random.Random) -> None:
    pruned_member(build, rng)
    alone(build, rng)
