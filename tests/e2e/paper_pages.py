"""Page trees (cli/delivery/paper/page.h) for the tests and the benchmark of the PDF renderer."""

SENDER = ["Northfield Recovery LLC", "PO Box 4100", "Dayton, OH 45401"]
RECIPIENT = ["Pat Doe", "2 Elm Street", "Akron, OH 44301"]


def paragraph(*spans):
    return {"type": "paragraph", "text": list(spans)}


def page(blocks, **keys):
    return {"language": "en", "sender": SENDER, "recipient": RECIPIENT,
            "contact": ["(937) 555-0100", "Monday to Friday, 8 am to 6 pm", "www.example.com"],
            "references": [{"label": "Date", "value": "March 2, 2026"}, {"label": "Account", "value": "C-1042"}],
            "blocks": blocks, **keys}


def dollars(cents):
    return f"${cents // 100:,}.{cents % 100:02}"


def reminder(rng, debts=3, **keys):
    cents = [rng.randrange(100, 10 ** rng.randrange(4, 8)) for _ in range(debts)]
    first = rng.randrange(10 ** 6)
    rows = [[f"INV-{first + n}", f"January {rng.randrange(1, 29)}, 2026", dollars(c)] for n, c in enumerate(cents)]
    name = f"Customer {rng.randrange(10 ** 6)}"
    return page([
        {"type": "heading", "text": "Your account is past due"},
        paragraph(f"Dear {name},"),
        paragraph("Our records show that ", {"bold": dollars(sum(cents))}, " is past due. If you have paid in the "
                  "last few days, thank you, and please ignore this letter. Otherwise, please pay it now."),
        {"type": "table", "header": ["Invoice", "Due", "Amount"], "rows": rows,
         "total": ["Total", "", dollars(sum(cents))]},
        {"type": "list", "items": ["Pay online at www.example.com/pay.", "Or mail a check to our office."]},
        {"type": "note", "text": [{"bold": "Trouble paying? "}, "Call us, and we will look for a plan that fits."]},
        {"type": "small", "text": "This letter is from a debt collector."},
    ], **{"recipient": [name, *RECIPIENT[1:]], **keys})


def notice_blocks():
    """As long as Model Form B-1, and of its shape."""
    def words(count):
        return " ".join(["You may write to us about this debt at any time."] * count)

    figures = [["As of January 2, 2026, you owed:", "$2,234.56"],
               ["Between January 2, 2026 and today you were charged this in interest:", "+ $75.00"],
               ["You were charged this amount in fees:", "+ $25.00"], ["You paid or were credited:", "- $50.00"]]
    return [
        paragraph({"bold": "Northfield Recovery LLC is a debt collector. "}, words(3)),
        {"type": "columns",
         "left": [{"type": "heading", "text": "Our information shows:"}, paragraph(words(2)),
                  {"type": "table", "rows": figures, "total": ["Total amount of the debt now:", "$2,284.56"]}],
         "right": [{"type": "heading", "text": "How can you dispute the debt?"},
                   {"type": "list", "items": [words(3), words(7)]},
                   {"type": "heading", "text": "What else can you do?"},
                   {"type": "list", "items": [words(6), words(3), words(1)]}]},
        {"type": "tear_off", "heading": "How do you want to respond?", "hint": "Check all that apply:",
         "choices": [{"text": [{"bold": "I want to dispute the debt because I think:"}]},
                     {"text": "This is not my debt.", "indent": True}, {"text": "The amount is wrong.", "indent": True},
                     {"text": "Other (please describe on reverse).", "indent": True},
                     {"text": [{"bold": "I want you to send me the name and address of the original creditor."}]},
                     {"text": "I enclosed this amount: $", "blank": True, "after": "Include the number C-1042."}],
         "reply_label": "Mail this form to:", "reply": SENDER, "from": RECIPIENT},
    ]
