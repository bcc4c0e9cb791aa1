"""Two Unix users work one list at once; after the loss of machine and homes, the backup alone lets them go on."""
import os
import shutil
import subprocess

from consortium import COMMAND_SECONDS, Skip, expect
from office import CLERKS, Clerk, Office, day, numbers_in, open_to_clerks


def records_clerks(build, rng):
    if os.geteuid() != 0:
        raise Skip("it needs root")
    with Office(build) as office:
        os.chmod(office.base, 0o755)
        office.tally_path = shutil.copy(office.tally_path, office.base)  # the build may be closed to them
        os.chmod(office.tally_path, 0o755)
        member, backup, key = office["acme"].dir, os.path.join(office.base, "backup"), os.path.join(office.base, "b.key")
        office.start()
        office.stop()
        open_to_clerks(member)
        office.start()
        clerks = [Clerk(office, name, uid=CLERKS + 1 + i) for i, name in enumerate(("ann", "bob"))]
        clerks[0].load(range(40))
        clerks[1].run("day", "close", "--until", day(-10))
        runs = [clerk.start("work", "--for", "letters", "--csv") for clerk in clerks]
        lists = [run.communicate(timeout=COMMAND_SECONDS) for run in runs]
        sent = sorted(number for out, _ in lists for number in numbers_in(out))
        expect(sent == sorted(f"INV-{n}" for n in range(40)), f"not each letter went out once: {lists}")
        stranger = subprocess.run(["ls", os.path.join(member, "records")], user=CLERKS + 9, group=CLERKS + 9,
                                  extra_groups=[], capture_output=True, check=False)
        expect(stranger.returncode != 0, "the records are open to everybody")
        office.tool("backup", "keygen", key)
        office.tool("backup", "make", member, backup, "--for", key + ".pub")
        office.tool("backup", "verify", backup, "--secret", key)
        office.stop()
        for path in (member, *(clerk.home for clerk in clerks)):
            shutil.rmtree(path)
        office.tool("restore", backup, member, "--secret", key, "--alone")
        expect(os.stat(os.path.join(member, "genesis.tally")).st_mode & 0o044 == 0o044, "clerks cannot read the genesis file")
        open_to_clerks(member)
        office.start()
        ann, bob = (Clerk(office, name, uid=CLERKS + 1 + i) for i, name in enumerate(("ann", "bob")))
        expect(bob.ask("case", "show", "INV-7")["customer"] == "CUSTOMER7X", "the numbers did not come back")
        expect(bob.load(range(40))["sent"] == 0, "the salt did not come back")
        ann.run("day", "close", "--until", day(-9))
        expect(not numbers_in(ann.run("work", "--for", "letters", "--csv")), "letters are exported again")
        for clerk, (letters, _) in zip((ann, bob), lists, strict=True):
            if numbers_in(letters):
                (clerk.home / "letters.csv").write_text(letters)
                (clerk.home / "letters.csv").chmod(0o644)
                clerk.run("work", "done", "letters.csv")
                clerk.run("work", "done", "letters.csv", "--date", day(0))
                expect("mailing date stays" in clerk.said, f"another date is dropped without a word: {clerk.said}")
                clerk.run("work", "done", "letters.csv", "--sheet", "one", code=2)
