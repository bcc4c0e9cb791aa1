"""Notices wait for an itemization and for a time limit, and staff give both on the case's page."""
from agencies import after
from consortium import expect

CARD = "4111111111111234"


def letter(sent, name):
    return " ".join(" ".join(one.text for one in sent if one.channel == "letter" and one.raw["name"].startswith(name)).split())


def steps(office):
    admin, charged_off = office.admin, after(str(office.today), -20)
    office.place(office.debt(CARD, "Cleo", "3150.00", opened="2014-05-06", product="credit-card"),
                 office.debt("FG-2", "Otto", area="US-TX", late=1700), office.debt("FG-3", "Una", area="US-TN", late=2600))
    office.later(2)
    sent = office.round()
    expect(not letter(sent, "Cleo") and not letter(sent, "Una"), "a notice went out without its facts")
    expect("will not sue you" in letter(sent, "Otto") and "start again" not in letter(sent, "Otto"), letter(sent, "Otto"))
    admin.go("/sending").sees("Enter the itemization", "Set the time limit to sue")

    case = admin.go("/search?q=FG-3").sees("may be too old", "On voicemail, say only this").tab.url
    admin.go(f"{case.split('?')[0]}/time-limit").type("Last day to sue", "2025-08-01")
    admin.press("Save time limit").sees("never mention suing", "may start again").check("figures-barred")

    case = admin.go(f"/search?q={CARD}").tab.url
    admin.go(f"{case.split('?')[0]}/itemization").tab.get_by_label("Charge-off").check()
    admin.type("That date", charged_off).type("Balance on that date", "3,400.00").press("Save itemization")
    admin.sees("but $3,150.00 is owed").check("figures-itemization").type("Payments since then", "250").press("Save itemization")

    sent = office.round()
    expect("$3,400.00" in letter(sent, "Cleo") and "2014" not in letter(sent, "Cleo"), letter(sent, "Cleo"))
    expect("XXXX1234" in letter(sent, "Cleo") and CARD not in str([one.raw for one in sent]), "the whole number went out")
    expect("may start again" in letter(sent, "Una"), letter(sent, "Una"))
    expect(not [row for row in office.ask("work") if row.get("number") == CARD and row["kind"] == "notice"], "the notice is not recorded")
    expect("must stay in use" in office.tally("itemize", CARD, "statement", charged_off, "3150", code=None).stderr, "the date changed")
