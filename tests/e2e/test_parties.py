"""A processor is a stranger until the owner engages it: it sees its denial, the owner sees nothing, and the debt stays."""
from consortium import Consortium, expect
from one_member import DAY, POLICY, ends, fields, open_case, written
from privacy import clerk, with_clerks
from serving import Server

CASE, MISSING = "11" * 16, "22" * 16
DENIAL = "there is no such case, or the case is not this member's to act on"


def pay(node, case, ref):
    return node.run("submit", "PAYMENT", *fields(amount_minor=100), case=case, date=DAY, ref=ref, key=clerk(node), check=False)


def seen(owner):
    return [owner.ask(*words, key=clerk(owner)) for words in (("case", "show", CASE), ("case", "history", CASE))] + [
        owner.ask("feed", key=clerk(owner))["leaves"]]


def as_stranger(ledger, api):
    owner, processor = ledger.nodes
    before = seen(owner)
    said = [pay(processor, case, "p1") for case in (CASE, MISSING)]
    for done in said:
        ends(done, 6, DENIAL, "an engaged processor")
    expect(said[0].stderr == said[1].stderr, f"the denials differ: {said}")
    problem = api.send("POST", "/v1/entries", {"type": "PAYMENT", "case": CASE, "date": DAY, "ref": "p1",
                                               "body": {"amount_minor": 100}}, status=422)
    expect(DENIAL in problem.raw.decode(), f"the API says {problem.raw}")
    ends(processor.run("case", "show", CASE, key=clerk(processor), check=False), 5)
    ledger.agree()
    for was, now in zip(before, seen(owner), strict=True):
        for answer in (was, now):
            if isinstance(answer, dict):
                answer.pop("height", None)
        expect(was == now, f"the owner sees a change: {was} became {now}")


def engaged(ledger, api):
    owner, processor = ledger.nodes
    ends(owner.run("engage", "nobody", check=False), 3, "no member")
    ends(owner.run("engage", "cards", "--end", check=False), 6, "not engaged")
    owner.run("engage", "cards")
    ledger.agree()
    expect([(row["client"], row["engaged"]) for row in api.get("/v1/engagements")["data"]] == [("creditor", True)],
           "the processor sees who engaged it")
    ends(pay(processor, CASE, "p1"), 0)
    owner.run("engage", "cards", "--end")
    ledger.agree()
    ends(pay(processor, CASE, "p2"), 6)
    rows = owner.ask("engagements", key=clerk(owner))
    expect(rows == [{"client": "creditor", "service": "cards", "engaged": False, "entries": 1, "needed": True}], f"{rows}")
    expect(owner.ask("case", "show", CASE)["paid_minor"] == 100, "one payment counts")


def parties(build, _):
    with Consortium(build, (("creditor", "creditor"), ("cards", "processor")), after_keys=with_clerks, seats=1) as ledger:
        ledger.start()
        owner, processor = ledger.nodes
        owner.run("policy", "publish", written(owner, "policy.yaml", POLICY))
        open_case(owner, CASE)
        ledger.agree()
        with Server(processor) as server:
            api = server.client()
            as_stranger(ledger, api)
            engaged(ledger, api)
