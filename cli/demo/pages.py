"""Writes each email as a page and an .eml file, and an index of them by customer."""
import datetime
import html
import pathlib
import re

from creditor import NAME
from customers import Customer, Habit, Town, text_of
from outcome import CAUTION, DEFINITION, RESOLVED, Debt, dollars, headline
from post import Email, Post

STYLE = """
body { font: 16px/1.5 system-ui, sans-serif; max-width: 68rem; margin: 2rem auto; padding: 0 1rem; color: #1f2328 }
h1 { font-size: 1.6rem; line-height: 1.25 } h2 { font-size: 1.2rem; margin-top: 2rem } a { color: #0b57d0 }
small, time, dt { color: #59636e } time { flex: 0 0 4.2rem } small { display: block }
.row { display: grid; grid-template-columns: 1fr 1.5fr 1fr; gap: .3rem 1rem; padding: .6rem 0; border-top: 1px solid #d1d9e0 }
ul { list-style: none; margin: 0; padding: 0 } .resolved { color: #1a7f37 } .other { color: #9a4a00 }
dl { display: grid; grid-template-columns: 4rem 1fr; margin: 0 } dd { margin: 0 } pre { white-space: pre-wrap }
.dated li { display: flex } iframe { width: 100%; height: 52rem; border: 1px solid #d1d9e0; margin-top: 1rem } .days { columns: 22rem }
@media (max-width: 44rem) { .row { grid-template-columns: 1fr } }
"""
Line = tuple[datetime.date, str]


def write_page(path: pathlib.Path, title: str, body: str) -> None:
    path.write_text('<!DOCTYPE html>\n<html lang="en"><meta charset="utf-8">\n'
                    '<meta name="viewport" content="width=device-width, initial-scale=1">\n'
                    f"<title>{html.escape(title)}</title><style>{STYLE}</style>\n{body}\n</html>\n", encoding="utf-8")


def link(target: str, text: str) -> str:
    return f'<a href="{html.escape(target)}">{html.escape(text)}</a>'


def write_email(folder: pathlib.Path, name: str, email: Email) -> None:
    message = email.message
    (folder / f"{name}.eml").write_bytes(email.raw)
    files = [link(f"{name}.eml", f"{name}.eml")]
    body = f"<pre>{html.escape(text_of(message))}</pre>"
    for part in message.walk():
        if part.get_content_type() == "application/pdf":
            (folder / f"{name}.pdf").write_bytes(part.get_content())
            files.insert(0, link(f"{name}.pdf", str(part.get_filename())))
        elif part.get_content_type() == "text/html":
            body = f'<iframe sandbox title="The email" srcdoc="{html.escape(part.get_content())}"></iframe>'
    head = "".join(f"<dt>{key}<dd>{html.escape(str(message[key]))}" for key in ("From", "To", "Date"))
    write_page(folder / f"{name}.html", message["Subject"],
               f"{link('../index.html', 'All messages')}<h1>{html.escape(message['Subject'])}</h1>"
               f"<dl>{head}<dt>Files<dd>{', '.join(files)}</dl>{body}")


def listed(lines: list[Line], kind: str = "") -> str:
    items = (f"<li><time>{day:%b} {day.day}</time>{text}" for day, text in sorted(lines, key=lambda line: line[0]))
    return f'<ul class="dated {kind}">{"".join(items)}</ul>'


def email_line(name: str, email: Email) -> Line:
    subject = str(email.message["Subject"])
    if email.for_staff:
        label = re.sub(r"^.*\d{4}-\d\d-\d\d: ", "Summary: ", subject)
    elif email.incoming:
        label = "Bounce" if email.bounce else f"Reply: {text_of(email.message).strip()}"
    else:
        label = subject
    return email.day, link(f"emails/{name}.html", label)


def customer_row(customer: Customer, lines: list[Line], debts: list[Debt]) -> str:
    results = "".join(f'<li class="{"resolved" if debt.result == RESOLVED else "other"}">{html.escape(debt.number)}, '
                      f"{dollars(debt.owed_cents or debt.paid_cents)}<small>{debt.result}</small>"
                      for debt in debts if debt.customer == f"C{customer.number}")
    return (f'<div class="row"><div><b>{html.escape(customer.name)}</b><small>{html.escape(customer.habit.value)}</small>'
            f"</div>{listed(lines)}<ul>{results}</ul></div>\n")


def write_pages(post: Post, town: Town, debts: list[Debt]) -> None:
    folder = post.home / "emails"
    folder.mkdir()
    named = {f"{email.day}-{n:03}": email for n, email in enumerate(post.emails, 1)}
    for name, email in named.items():
        write_email(folder, name, email)
    rows = []
    for customer in sorted(town.customers, key=lambda c: c.habit in (Habit.FIRST, Habit.SECOND, Habit.THIRD)):
        lines = [email_line(name, email) for name, email in named.items()
                 if customer.address and customer.address.encode() in email.raw]
        lines += [(letter.day, link(f"letters/{letter.path.name}#page={letter.page}", "Letter (PDF)"))
                  for letter in post.letters if customer.name in letter.text]
        lines += [(payment.day, f"Paid {dollars(payment.cents)}") for payment in town.booked if payment.customer is customer]
        rows.append(customer_row(customer, lines, debts))
    summaries = [email_line(name, email) for name, email in named.items() if email.for_staff]
    write_page(post.home / "index.html", f"The mailbox of {NAME}",
               f"<h1>The mailbox of {NAME}</h1><p><b>{headline(debts)}</b> {DEFINITION}<p>{CAUTION}"
               f'<p>Tallystick wrote every reminder and letter below, and the {link("#staff", "daily summaries")}. '
               f"Nothing left this machine.<h2>Customers, their messages and their debts</h2>\n{''.join(rows)}"
               f'<h2 id="staff">Daily summaries for the staff</h2>{listed(summaries, "days")}')
