"""Reports laid out as QuickBooks Online saves them as CSV."""
import csv
import datetime
import io


def saved(rows):
    text = io.StringIO()
    width = max(map(len, rows))
    csv.writer(text).writerows([*row, *[""] * (width - len(row))] for row in rows)
    return text.getvalue().encode("utf-8-sig")


def open_invoices(day, customers):
    """`customers` has each name with its invoices, as (number, days past due, cents)."""
    rows = [["Acme Supply"], ["Open Invoices Report"], [f"As of {day:%B} {day.day}, {day.year}"], [],
            ["", "Date", "Transaction Type", "Num", "Terms", "Due Date", "Open Balance"]]
    for name, invoices in customers.items():
        rows.append([name])
        for number, late, cents in invoices:
            due = day - datetime.timedelta(late)
            rows.append(["", f"{due - datetime.timedelta(30):%m/%d/%Y}", "Invoice", number, "Net 30", f"{due:%m/%d/%Y}",
                         f"{cents / 100:,.2f}"])
        rows.append([f"Total for {name}", *[""] * 5, f"${sum(one[2] for one in invoices) / 100:,.2f}"])
    total = sum(one[2] for invoices in customers.values() for one in invoices)
    return "Acme Supply_Open Invoices Report.csv", saved([*rows, ["TOTAL", *[""] * 5, f"${total / 100:,.2f}"]])


def contact_list(emails):
    """Each name with its email address, which may be empty."""
    rows = [[name, f"Phone: (512) 555-01{n:02}", email, "Pat Lee", f"{n + 1} Elm Street\nAustin TX 78701"]
            for n, (name, email) in enumerate(emails.items())]
    return "Acme Supply_Customer Contact List.csv", saved(
        [["Acme Supply"], ["Customer Contact List"], [], ["Customer", "Phone Numbers", "Email", "Full Name", "Billing Address"], *rows])
