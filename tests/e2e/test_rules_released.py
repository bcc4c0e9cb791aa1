"""The directories that releases 0.2.0 to 0.5.0 left to a member alone adopt the newest rules in one step."""
import pathlib
import subprocess

from agencies import same
from consortium import Consortium, shared


class Stored(Consortium):
    def __init__(self, build, archive):
        super().__init__(build, (("acme", "creditor"),))
        self.archive, self.genesis = archive, f"{self.base}/acme/genesis.tally"
        self.environment["XDG_DATA_HOME"] = f"{self.base}/home/.local/share"

    def create(self):
        subprocess.run(["tar", "xf", self.archive, "-C", self.base, "--strip-components=1", "--no-same-owner"], check=True)
        pathlib.Path(self["acme"].dir, "tallyd.conf").write_text(f'listen: "127.0.0.1:{self["acme"].port}"\n')
        self.start()


def owed(node):
    return {row["case"]: row["owed_minor"] for row in node.ask("query", limit=1000)}


def rules_released(build, _):
    for release, rules in (("v2-bba9788", 14), ("v3-d071170", 15), ("v4-83a236f", 16), ("v5-000bd73", 17)):
        with Stored(build, shared(f"released/{release}/alone.tar.xz")) as ledger:
            node = ledger["acme"]
            same([row["state"] for row in node.ask("rules", "adopt", "--dry-run")["policies"]], ["older" if rules < 17 else "current"],
                 f"the policy of {release}")
            before = owed(node)
            done = node.ask("rules", "adopt", "--yes", shipped_policy="all")
            same((done["rules_before"], node.status()["rules"]), (rules, 18), f"the rules of {release}")
            same([(row["state"], row["denied"]) for row in done["policies"]], [("current", 0)], "the policies")
            same(owed(node), before, "the balances")
            pathlib.Path(done["backup_secret"]).chmod(0o600)
            ledger.tool("backup", "verify", done["backup"], "--secret", done["backup_secret"])
            node.stop()
            ledger.tool("audit", node.dir)
            print(f"{release}: {len(before)} balances, {done['policies'][0]['moved']} debts moved")
