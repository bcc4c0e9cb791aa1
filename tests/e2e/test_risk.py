"""From past invoices, `tally run` rates debts, reminds by the schedule that a manager chose, and shows who has slowed down."""
import datetime
import subprocess

import paging
import serving
from consortium import expect
from receivables import same
from routine import START, ZONE, has
from sending import invoice, sender

OWNER = "robin@example.com"
DUE = START + datetime.timedelta(20)
# Days late of each past invoice, oldest first: reliable, risky, slowed down.  K4 is new, and the others owe nothing now.
HABITS = {1: [-2, 0, -1] * 6, 2: [24, 27, 22] * 6, 3: [0, -1] * 7 + [19, 21, 20, 19], **{n: [0, 2, -1] * 6 for n in range(70, 78)}}


def history(m):
    rows = ["customer,issued,due,paid,amount"]
    for customer, days in HABITS.items():
        for number, late in enumerate(days):
            due = START - datetime.timedelta(28 + 7 * (len(days) - 1 - number))
            rows.append(f"K{customer},{due - datetime.timedelta(30)},{due},{due + datetime.timedelta(late)},100.00")
    (m.home / "past.csv").write_text("\n".join(rows) + "\n")
    m.tally("learn", "--history", "past.csv")


def reminded(m, day):
    before = len(m.server.messages)
    m.go(day, 10)
    m.round()
    return sorted(one.recipients[0][:3] for one in m.server.messages[before:] if one.recipients != [OWNER])


def bands(m):
    return [m.ask("case", "show", f"INV-{n}")["risk"] for n in (1, 2, 4)]


def verify(m, lines, code, words):
    (m.home / "arms.csv").write_text("".join(lines))
    done = subprocess.run([f"{m.build}/cli/tally-verify", "export", m.home / "ledger.export", "--arms", m.home / "arms.csv"],
                          capture_output=True, text=True, check=False)
    expect(done.returncode == code and words in done.stdout + done.stderr, f"the verifier says: {done.stdout}{done.stderr}")


def arms(m):
    """The independent verifier accepts an assignment, and no other."""
    m.load([invoice(n, n) for n in range(1, 61)])
    m.tally("experiment", "start", "hour", "17")
    lines = m.tally("experiment", "arms", "1", "--csv").splitlines(keepends=True)
    m.tally("export", "ledger.export")
    verify(m, lines, 0, "60 customers")
    verify(m, ["\ufeff", *(line.rstrip() + "\r\n" for line in lines)], 0, "60 customers")
    moved = lines[5][:65] + "10"[int(lines[5][65])] + lines[5][66:]
    verify(m, [*lines[:5], moved, *lines[6:]], 4, "customer 5 of the arms is not in the arm")
    verify(m, lines[:-1], 4, "no experiment that took effect")
    verify(m, lines[:0:-1], 4, "do not ascend")
    verify(m, ["subject,arm\n"], 4, "arms.csv' is not valid: the arms must be lines")


def risk(build, _):
    with sender(build) as m:
        m.set("max_age: {list: 0}", "run: {settle_seconds: 0}")
        m.load([invoice(n, n, **{"Invoice Date": str(START), "Due Date": str(DUE)}) for n in range(1, 5)])
        history(m)
        same(reminded(m, 0), [], "reminders on the first day")
        same(bands(m), ["none"] * 3, "the bands while no schedule reads them")
        server = serving.Server(m.node)
        server.environment = m.environment | {"TZ": ZONE}
        with server:
            owner = paging.Visitor(server)
            link = m.node.ask("staff", "add", OWNER, name="Robin", role="admin")["link"]
            owner.get(link[link.index("/welcome/"):]).submit("Save and sign in", password=paging.PASSWORD, password_again=paging.PASSWORD)
            has(owner.get("/").text, "Zebulon Works 3 pays later than before", "used to pay on time")
            owner.get("/").lacks("Zebulon Works 2 pays later")
            owner.get("/settings/schedule").submit("Preview the effect", 422, risky_before_due="3").has("give it more days")
            effect = owner.get("/settings/schedule").submit("Preview the effect", risky_before_due="14", spare_reliable="yes")
            effect.has("neither risky nor reliable")
            effect.has("only for risky customers", "except for reliable customers").submit("Save this schedule", None)
            m.round()
            form = dict(owner.get("/settings/schedule").form("Preview the effect").pairs)
            same((form["risky_before_due"], form["spare_reliable"]), ("14", "yes"), "the saved schedule")
        same(bands(m), ["low", "high", "none"], "the bands")
        expect({"ap2"} <= set(reminded(m, 7)) <= {"ap2", "ap3"}, "others than the risky customers are reminded two weeks ahead")
        same(reminded(m, 14), ["ap2", "ap3", "ap4"], "who is reminded a week ahead")
        rated = [row for row in m.ask("case", "history", "INV-2") if row["type"] == "RISK_BAND"]
        same(len(rated), 1, "the entries of a band that stays")
        arms(m)
