"""Keys of one member take turns: a clerk's entry during an import waits for a block or two, and not for the import."""
import collections
import glob
import json
import os
import subprocess

import feed
import governance
import small
from consortium import ALONE, MEMBERS, Consortium, expect, sized

BLOCKS = 3
CASES = sized(2500, 4000)
LARGEST = 4096  # entries of one envelope


def made_ms(consortium, folder):
    """When the node took the entry over: it said so in its promise."""
    (promise,) = glob.glob(os.path.join(folder, "*"))
    return json.loads(consortium.tool("promise", "verify", promise, "--genesis", consortium.genesis, "--json").stdout)["made_ms"]


def turns(build, rng):
    """A clerk's entry waits at most three blocks for an import."""
    with Consortium(build, members=sized(ALONE, MEMBERS), after_keys=governance.add_load_key) as consortium:
        consortium.start()
        small.prepare_plain(consortium)
        creditor = consortium["creditor"]
        path = small.log(consortium, "large.csv", CASES, rng)
        start = creditor.status()["log_size"]
        importing = subprocess.Popen(
            creditor.command("import", path, map=small.MAP, key=governance.load_key(consortium), envelope=LARGEST,
                             quarantine=path + ".quarantine"), stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        taken = []
        while importing.poll() is None and len(taken) < sized(8, 1000):
            folder = os.path.join(consortium.base, f"promises{len(taken)}")
            done = creditor.ask("submit", "AUDIT_ACCESS", "--set", "who=clerk", date="2000-01-01", promises=folder)
            taken.append((folder, done["height"]))
        importing.wait()
        taken = [(made_ms(consortium, folder), height) for folder, height in taken]
        leaves, _ = feed.follow(creditor, creditor.key, start=start)
        sizes = collections.Counter(leaf["height"] for leaf in leaves)
        blocks = {leaf["height"]: leaf["recorded_ms"] for leaf in leaves}
        expect(max(sizes.values()) >= LARGEST, f"the import's envelopes were not large: {max(sizes.values())} leaves in a block")
        last = max(height for height, size in sizes.items() if size >= LARGEST)
        waited = [sum(made < time and height <= final for height, time in blocks.items()) for made, final in taken if final <= last]
        expect(len(waited) > 1, f"only {len(waited)} of {len(taken)} entries came while the import did; it needs more cases")
        expect(max(waited) <= BLOCKS, f"entries beside an import were final after {waited} blocks")
        print(f"final after {waited} blocks of up to {max(sizes.values())} leaves")
