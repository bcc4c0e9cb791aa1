"""Experiments on timing, calls, wording and the channel reach only their arm, and adopting each changes the real setting."""
import datetime

from consortium import expect, sized
from experimenting import creditor
from receivables import same
from routine import has
from sending import invoice


def start(acme, *words):
    with acme.routine():
        return acme.m.ask("experiment", "start", *words)


def adopt(acme, payers):
    acme.pay(payers)
    result = acme.verdict()
    same(result["verdict"], "switch", str(result))
    same("counting only debts" in result["outcome"], result["varies"] in ("timing", "calls"), "whether the verdict names its debts")
    with acme.routine():
        acme.m.ask("experiment", "adopt", result["experiment"])
    acme.round_at(38, 7)
    same(acme.m.ask("experiment", "list")["experiments"][0]["state"], "adopted", "the state")


def moved(acme):
    """The customers whose open invoice is on a trial's schedule."""
    return {int(row["number"][-3:]) for row in acme.m.ask("query")
            if row["owed_minor"] and ":Trial " in acme.m.ask("case", "show", row["case"])["policy_name"]}


def schedule(acme, field):
    return dict(acme.manager().get("/settings/schedule").form("Preview the effect").pairs)[field]


def timing(acme):
    has(acme.m.tally("experiment", "plan", "timing", "5, 99", "--json", code=2), "last reminder")
    has(acme.m.tally("experiment", "plan", "timing", "1, 15", "--json", code=None), "yet to reach day 1 ")
    older = {f"old {n}": invoice(9000 + n, n, **{"Due Date": str(acme.m.now.date() - datetime.timedelta(20))}) for n in acme.customers}
    acme.open |= older
    acme.list_on(0, 9)
    api = acme.server.client()
    same(api.post("/v1/experiment-plans", 200, varies="timing", value="12,20")["customers"], len(acme.customers), "the plan's customers")
    with acme.routine():
        started = api.post("/v1/experiments", varies="timing", value="12,20")
    api.post("/v1/experiment-adoptions", None, experiment=1)
    same(api.get("/v1/experiments")["experiments"][0]["state"], "running", "the state after an early adoption")
    same(started["what"], "Days of reminders: 12, 20 instead of 5, 15", "the trial")
    same({acme.m.ask("case", "show", row["Invoice"])["policy_name"] for row in older.values()}, {"us-commercial"},
         "the schedule of debts that had come to their reminders")
    acme.open = {n: acme.open[n] for n in acme.customers}
    acme.list_on(4)
    trial = set(acme.customers) - set(acme.round_at(4, 10))
    same(len(trial), started["trial_customers"], "the customers without an early reminder")
    acme.list_on(11)
    same(set(acme.round_at(11, 10)) & trial, trial, "those with a later one")
    adopt(acme, trial)
    same(schedule(acme, "reminders"), "12, 20", "the schedule")


def calls(acme):
    started = start(acme, "calls", "none")
    trial = moved(acme)
    same(len(trial), started["trial_customers"], "the customers on the trial's schedule")
    for day in (0, 11):
        acme.list_on(day, 9)
        acme.round_at(day, 10)
    acme.list_on(25)
    called = {int(row["number"][-3:]) for row in acme.m.ask("work") if row["kind"] == "call"}
    same(called, set(acme.customers) - trial, "the customers to call")
    acme.m.ask("experiment", "stop", started["experiment"])
    expect(not moved(acme), "debts stay on the trial's schedule")


def wording(acme):
    start(acme, "wording", "A small favor")
    adopt(acme, {n for n, email in acme.round_at(0, 10).items() if email.parsed["Subject"] == "A small favor"})
    has(next(acme.m.dir.rglob("en/reminder_1.txt")).read_text(), "@subject A small favor")


def channel(acme):
    start(acme, "channel", "letter")
    adopt(acme, set(acme.customers) - set(acme.round_at(0, 10)))
    has(acme.m.settings.read_text(), 'reminders: ["letter", "email"]')


def trials(build, _):
    for kinds in sized([[timing]], [[wording, calls, timing], [channel]]):
        with creditor(build, 30) as acme:
            for cycle, kind in enumerate(kinds):
                acme.bill(cycle, 2 if kind is timing else 8)
                acme.round_at(0, 8)
                kind(acme)
