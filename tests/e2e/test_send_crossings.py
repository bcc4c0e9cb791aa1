"""No message goes out while a list is partly recorded, even after a later list of another source."""
import struct

from consortium import COMMAND_SECONDS
from debiting import STEPS_LEFT
from receivables import same
from routine import has
from sending import invoice, recipients, sender

EAST = "Invoice,Customer,Email,Invoice Date,Due Date,Balance\nINV-1,Eastern Ltd,east@example.com,2070-04-20,2070-05-25,55.00\n"


def interrupted_list(m):
    (m.home / "east.csv").write_text(EAST)
    words = ("reconcile", "east.csv", "--yes", "--source", "east", "--as-of", m.now.date())
    for step in range(1, 100):
        (m.home / "killer").write_bytes((m.home / "clock").read_bytes()[:STEPS_LEFT] + struct.pack("=q", step))
        m.start_tally(*words, TALLY_FAULTS=str(m.home / "killer")).communicate(timeout=COMMAND_SECONDS)
        if states := [run["state"] for run in m.ask("import", "list")]:
            break
    same(states, ["unfinished"], "runs after the kill")
    m.load([invoice(1, 1)])
    same(m.send(code=8), [], "emails while a list is partly recorded")
    has(m.result["held"], "partly recorded")
    m.tally(*words)
    same(recipients(m.send()), ["ap1", "east"], "recipients once the list is whole")


def send_crossings(build, _rng):
    with sender(build) as m:
        interrupted_list(m)
