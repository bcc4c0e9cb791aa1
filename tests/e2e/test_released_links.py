"""The portal links that version 0.4 sent still open their own account, until their address or invoice leaves it."""
import contextlib
import os
import pathlib
import re
import subprocess
import tarfile
import tempfile
import types

import paging
from consortium import COMMAND_SECONDS, expect, shared

PORTAL = types.SimpleNamespace(port=17123, url="http://127.0.0.1:17123")  # as the stored settings have it
LETTER = "/l/8PDZJB2THFD863FK"  # printed for Cedar Works
INVOICES = {"Alder": "INV-1", "Birch": "INV-2", "Cedar": "INV-3", "Dogwood": "INV-4", "Elm": "INV-5"}
# The fixture's own functions pin the clock and start the programs.  Each line of input is then a command.
SHELL = """. "$0"; at 2031-03-04T18:00; start; set +e; echo 0
while read -r line; do eval "$line" >>commands.log 2>&1 </dev/null; echo $?; done"""


@contextlib.contextmanager
def office(build):
    """Gives its folder, and a function that runs a command there."""
    library, pack = shared("released/office-lib.sh"), shared("released/v4-83a236f/office.tar.xz")
    with tempfile.TemporaryDirectory() as name:
        with tarfile.open(pack) as tar:
            tar.extractall(name)
        folder = pathlib.Path(name, "office")
        context = folder / "home/.config/tallystick/contexts/acme.yaml"
        context.write_text(re.sub(r"/tmp/[^/]+/office", str(folder), context.read_text()))
        env = {key: value for key, value in os.environ.items() if not key.startswith(("XDG_", "TALLY_"))}
        with subprocess.Popen(["bash", "-c", SHELL, library], cwd=folder, env=env | {"BUILD": os.path.abspath(build)},
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as shell:
            def run(line, code=0):
                print(line, file=shell.stdin, flush=True)
                expect(shell.stdout.readline() == f"{code}\n", f"{line}: {(folder / 'commands.log').read_text()[-600:]}")

            try:
                expect(shell.stdout.readline() == "0\n", "the office does not start")
                yield folder, run
            finally:
                shell.stdin.close()
                shell.wait(COMMAND_SECONDS)


def links_in(folder):
    """Pairs of a customer and a link."""
    emails = [path.read_text() for path in sorted((folder / "acme/sent").glob("*/*"))]
    found = [re.search(r'^To: "(\w+) Works".*?(/l/\w{16})', email, re.MULTILINE | re.DOTALL) for email in emails]
    by_staff = re.search(r"/l/\w{16}", (folder / "portal-link").read_text())[0]
    return [one.groups() for one in found if one] + [("Alder", by_staff), ("Cedar", LETTER)]


def opened(link):
    return paging.Visitor(PORTAL).get(link).submit("Continue", fact="78701")


def released_links(build, _rng):
    with office(build) as (folder, run):
        links = links_in(folder)
        expect({name for name, _ in links} == set(INVOICES), f"not every customer has a link: {links}")
        for name, link in links:
            opened(link).has(f"{name} Works", INVOICES[name]).lacks(*(other for other in INVOICES if other != name))

        link = dict(links)
        birch, elm = opened(link["Birch"]).visitor, opened(link["Elm"]).visitor
        run("tally customer change C2 --email new@customer.example")
        birch.get("/account").has("You are signed out")
        opened(link["Birch"]).lacks("INV-2")
        run("tally customer change C4 --email new@dogwood.example")
        opened(link["Dogwood"]).lacks("INV-4").submit("Send me a new link").has("You asked for a new link")
        run("tally rules adopt --yes")  # nothing goes out under the rules of 0.4
        run("tally send")
        expect(any("<new@dogwood.example>" in path.read_text() and "/l/" in path.read_text()
                   for path in (folder / "acme/sent").glob("*/*")), "no link went to the present address")

        listed = folder / "list.csv"
        listed.write_text(listed.read_text().replace("C5,Elm Works,ap5@customer.example,5", "C1,Alder Works,ap1@customer.example,1"))
        run("tally reconcile list.csv --as-of 2031-03-04 --yes --allow-protected")
        elm.get("/account").has("You are signed out")
        opened(link["Elm"]).has("no longer show anything").lacks("Alder", "INV-")
        paging.Visitor(PORTAL).get(link["Elm"].replace("/l/", "/stop/")).submit("Stop emails").has("opted out")
        opened(link["Alder"]).has("INV-1", "INV-5")
