"""A clerk uploads a payer's advice, sees the receipt post, and answers its deduction."""
from consortium import expect
from sending import invoice

LATER = {"Customer": "Tamarack Bakery", "Due Date": "2072-05-25"}


def upload(clerk, name, text):
    return clerk.go("/money").attach("Bank file", (name, text.encode())).press("Check the bank file").patiently()


def steps(office):
    clerk = office.clerk
    office.load("remittances", [invoice(4731, 473, "1100.00", **LATER), invoice(4732, 473, "450.25", **LATER)])
    office.later(1)  # a first balance may include a payment of its own day
    upload(clerk, "bank.csv", f"Date,Description,Amount\n{office.today},TAMARACK BAKERY PAYABLES,1500.00\n")
    clerk.sees("Needs a person").press("Record this file").patiently()
    head = "Payer,Date,Invoice,Amount\n"
    upload(clerk, "advice.csv", f"{head}Tamarack Bakery,{office.today},INV-4731,1100.00\nTamarack Bakery,{office.today},INV-4732,400.00\n")
    clerk.sees("It has a column of invoices").check("advice-question").choose("A payer's advice").press("Continue").patiently()
    clerk.sees("Advice of 1 payment", "Its bank entry is here", "Matched").check("advice-preview")
    clerk.press("Record this file").patiently().sees("INV-4731", "INV-4732", "$1,500.00")
    upload(clerk, "next.csv", f"{head}Tamarack Bakery,{office.today},INV-4732,7.00\n").sees("Kept until its bank entry comes").press("Cancel")
    clerk.go("/").sees("Tamarack Bakery owes $50.25", "took a deduction").check("deduction-today").open("Resolve Tamarack Bakery")
    clerk.sees("INV-4732", "$50.25").check("deduction").open("choose this one").choose("Credit it").press("Save the answer")
    clerk.sees("The deduction of $50.25 is answered", "INV-4732")
    expect("took a deduction" not in clerk.go("/").text, "the deduction stays on Today")
    clerk.go("/forms/deduction").sees("No deduction waits")
