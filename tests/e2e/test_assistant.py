"""`assistant try` gives a row for each message of any table, and replies wait in the order of their urgency."""
import csv
import io
import pathlib

from consortium import expect
from receivables import same
from routine import has
from sending import invoice, sender

HEADER = ["text", "intents", "handed_over"]
HELD_OUT = pathlib.Path(__file__).parents[1] / "cli/replies/held-out.csv"
PROTECTED = {"dispute", "proof", "identity_theft", "refuse", "stop_autopay", "stop", "cease", "contact_limit", "wrong_person", "attorney",
             "complaint", "human", "bankruptcy", "death", "hardship", "self_harm", "military"}


def tried(m, content, *words, code=0):
    (m.home / "messages.csv").write_bytes(content)
    return [row[:3] for row in csv.reader(io.StringIO(m.tally("assistant", "try", m.home / "messages.csv", *words, code=code)))]


def tables(m):
    rows = [["¿Cuánto debo?", "balance", "no"], ["ok, not mine\nand call me", "dispute", "yes"], ["???", "other", "yes"],
            ["", "other", "yes"], ["Total", "balance", "no"], ["STOP", "stop", "no"]]
    for encoding, delimiter in (("utf-8", ","), ("utf-8-sig", ";"), ("utf-16", "\t"), ("cp1252", ",")):
        text = io.StringIO()
        csv.writer(text, delimiter=delimiter).writerows([["id", " Text "], *([i, row[0]] for i, row in enumerate(rows))])
        named = ["--encoding", encoding] if encoding == "cp1252" else []
        same(tried(m, text.getvalue().encode(encoding), *named), [HEADER, *rows], f"the rows of a file in {encoding}")
    same(tried(m, 'text\n👍\nfriday, but I "dispute" it\nhi, how much\n=1+1'.encode())[1:],
         [["👍", "other", "no"], ['friday, but I "dispute" it', "dispute;promise", "yes"], ["hi, how much", "balance", "no"],
          ["'=1+1", "other", "yes"]], "the rows of a typed file")
    same(tried(m, b"text\n"), [HEADER], "a file without messages")
    for content, cause in ((b"", "empty"), (b"message\nhello\n", "'text'"), (b"text,id\nok,1\nok, not mine,2\n", "line 3"),
                           (b'text\nok\n"never closed\n', "line 3")):
        same(tried(m, content, code=4), [], "the output for a bad file")
        has(m.said, cause)
    (m.home / "messages.csv").write_text("text\npago 40 el 2 de marzo\n")
    (row,) = m.ask("assistant", "try", m.home / "messages.csv")
    same((row["language"], row["amount_cents"], row["day"]), ("es", 4000, {"day_of_month": 2, "month": 3}), "language and slots")


def queue(m):
    texts = ["I will pay on Friday.", "Zebulon", "Talk to my lawyer.", "I do not want to live anymore."]
    m.edit("Acme Supply", "Acme Law Office")  # it comes back in each subject
    m.load([invoice(n, n) for n in range(len(texts))])
    for message, text in zip(m.send(), texts, strict=True):
        m.reply(message, text)
    m.send()
    replies = m.ask("send", "replies")
    same([(row["intents"], row["urgency"]) for row in replies],
         [("self_harm", "now"), ("attorney", "today"), ("other", "next_day"), ("promise", "routine")], "the order of replies")
    has(m.tally("send", "replies"), "safety concern")
    same([(row["topic"], row["count"]) for row in m.ask("send", "status")[:3]],
         [("safety", 1), ("protected", 1), ("replies", 4)], "the first lines of the status")
    summary = m.tally("run", "--summary", code=None)
    has(summary.splitlines()[0], "a safety concern")
    has(summary.split("NEEDS A PERSON")[0], "READ NOW", "/replies")
    has(summary, "has a lawyer (1)")
    m.tally("send", "done", replies[0]["id"])
    same(m.ask("send", "status")[0]["topic"], "protected", "the first line after a person has acted")


def held_out(m):
    """It names no message when it fails, so that the set stays unseen."""
    with HELD_OUT.open(encoding="utf-8", newline="") as file:
        labels = [set(row["intents"].split(";")) & PROTECTED for row in csv.DictReader(file)]
    rows = [(wanted, set(found.split(";")) & PROTECTED, over == "no")
            for wanted, (_, found, over) in zip(labels, tried(m, HELD_OUT.read_bytes())[1:], strict=True)]
    missed = sum(answered and not wanted & found for wanted, found, answered in rows if wanted)
    routine = [answered and not found for wanted, found, answered in rows if not wanted]
    figures = f"{missed} of {len(rows) - len(routine)} protected messages taken for routine; {sum(routine)} of {len(routine)} routine ones answered"
    print(figures)
    expect(missed == 0 and sum(routine) >= 0.6 * len(routine), figures)


def assistant(build, rng):
    with sender(build) as m:
        tables(m)
        held_out(m)
        queue(m)
