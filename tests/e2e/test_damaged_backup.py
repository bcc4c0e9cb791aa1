"""A backup that could not be restored must not replace one that can."""
import json
import pathlib
import shutil
import subprocess

from alone import back_up, lose, make_key, refused
from consortium import expect
from receivables import creditor, same
from test_pruned_backup import check, import_list


def contents(folder):
    return {path.name: path.read_bytes() for path in folder.iterdir()}


def lacks(node, folder, key, wanted):
    """`wanted` is the lost cases, documents and records."""
    before = contents(folder)
    done = node.consortium.tool("backup", "make", node.dir, str(folder), "--keep", "1", "--for", key + ".pub", "--json", check=False)
    same(done.returncode, 8, f"the exit status without {wanted}: {done.stderr}")
    made = json.loads(done.stdout)
    same((made["lost_cases"], made["lost_documents"], made["lost_records"]), wanted, "what the backup lacks")
    aside = pathlib.Path(made["file"]).replace(folder.with_name(pathlib.Path(made["file"]).name))
    expect(contents(folder) == before, "an incomplete backup removed a complete one")
    return aside


def lost_blobs(node, folder, key):
    (pack,) = pathlib.Path(node.dir).glob("vault/blobs/*/*")
    paper = folder.with_name("contract.txt")
    paper.write_text("signed")
    node.run("vault", "attach", "INV-7", str(paper), kind="contract")
    files = {path: path.read_bytes() for path in pathlib.Path(node.dir).glob("vault/blobs/*/*")}
    for path, data in files.items():
        path.write_bytes(data[:-1] + bytes([data[-1] ^ 1]))
    lacks(node, folder, key, (1, 1, False))
    node.stop()
    for path, data in files.items():
        path.write_bytes(data[:-1])
    pack.unlink()
    lacks(node, folder, key, (1, 1, False))
    for path, data in files.items():
        path.write_bytes(data)
    keys = pathlib.Path(node.dir, "vault-keys-a/vault-keys")
    keys.write_bytes(b"")
    lacks(node, folder, key, (1, 1, False))
    node.consortium.start()


def warns(node, *words, key):
    done = node.consortium.tool(*map(str, words), "--secret", key, "--json")
    same("incomplete" in json.loads(done.stdout), "is incomplete" in done.stderr, "the JSON field beside the warning")
    return "is incomplete" in done.stderr


def lost_records(node, folder, key):
    records, aside = pathlib.Path(node.dir, "records"), folder.with_name("records")
    shutil.copytree(records, aside)
    for path in records.glob("*.db*"):
        path.unlink()
    incomplete = lacks(node, folder, key, (0, 0, True))
    node.ask("query")
    expect(not (records / "records.db").exists(), "new records were begun")
    (backup,) = folder.iterdir()
    good = backup.read_bytes()
    refused(node.consortium, ("backup", "make", node.dir, str(backup), "--for", key + ".pub"), 8, "records are missing")
    expect(pathlib.Path(f"{backup}.1").replace(backup).read_bytes() == good, "the complete backup was replaced")
    shutil.rmtree(records)
    aside.rename(records)
    incomplete = incomplete.replace(folder / incomplete.name)
    back_up(node.consortium, node, str(folder), key, "--keep", "2")
    expect(backup.exists() and "-incomplete" in incomplete.name, "--keep counted an incomplete backup")
    renamed = incomplete.replace(folder.with_name("renamed.backup"))
    same(warns(node, "backup", "verify", backup, key=key), False, "the warning of a complete backup")
    same(warns(node, "backup", "verify", renamed, key=key), True, "the warning of verify")
    same(warns(node, "restore", renamed, folder.with_name("elsewhere"), key=key), True, "the warning of restore")


def damaged_backup(build, _rng):
    with creditor(build) as node:
        consortium = node.consortium
        key = make_key(consortium)
        folder = pathlib.Path(consortium.base, "backups")
        folder.mkdir()
        import_list(node, 0)
        back_up(consortium, node, str(folder), key)
        lost_blobs(node, folder, key)
        lost_records(node, folder, key)
        back_up(consortium, node, str(folder), key, "--keep", "1")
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
