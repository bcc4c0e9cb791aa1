"""A backup that could not be restored must not replace one that can."""
import pathlib
import subprocess

from alone import back_up, lose, make_key, refused
from consortium import expect
from receivables import creditor
from test_pruned_backup import check, import_list


def contents(folder):
    return {path.name: path.read_bytes() for path in folder.iterdir()}


def damaged_backup(build, _rng):
    with creditor(build) as node:
        consortium = node.consortium
        key = make_key(consortium)
        folder = pathlib.Path(consortium.base, "backups")
        folder.mkdir()
        import_list(node, 0)
        back_up(consortium, node, str(folder), key)
        good = contents(folder)
        (backup,) = folder.iterdir()

        node.stop()
        subprocess.run([f"{build}/tests/node/store_flip", f"{node.dir}/data", "c"], check=True, stdout=subprocess.DEVNULL, timeout=60)
        # After an orderly stop the ledger opens without reading its state.
        refused(consortium, ("backup", "make", node.dir, str(folder), "--keep", "1", "--for", key + ".pub"), 11, "damaged")
        consortium.start()
        # A block that does not touch the damaged case.
        node.run("submit", "PAYMENT", "--set", "amount_minor=100", case="7" * 32, date="2020-03-01", ref="other", check=False)
        for target in ([str(folder), "--keep", "1"], [str(backup)]):
            done = consortium.tool("backup", "make", node.dir, *target, "--for", key + ".pub", check=False)
            expect(done.returncode == 11 and "could not be restored" in done.stderr, f"{done.returncode}: {done.stderr}")
            expect(contents(folder) == good, "the good backup was replaced")

        node.stop()
        lose(node)
        consortium.tool("restore", str(backup), node.dir, "--secret", key, "--alone")
        consortium.start()
        check(node, 0)
