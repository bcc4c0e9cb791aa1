"""A clerk adds a customer and its contacts, and corrects an address."""
from sending import invoice


def steps(office):
    clerk = office.clerk
    clerk.go("/customers/new")
    clerk.type("Customer's name", "Fir Lodge").press("Add customer").sees("This customer has no invoice", "gets no emails")
    clerk.check("customer-empty").open("Remove customer").press("Remove customer").sees("is removed")

    far = {"Due Date": "2070-12-30", "Street": "1 School Lane"}
    office.load("customer", [
        invoice(2101, 21, "1840.00", Customer="County Schools", Email="accounts.payable@county-schools.example.com, books@example.com", **far),
        invoice(2102, 22, "12300.50", Customer="County Schools:East High", Email="", **far)])
    clerk.go(f"/customers/{office.member.ask('case', 'show', 'INV-2101')['case']}").sees("books@example.com", "County Schools:East High")
    clerk.open("Add a contact").type("Name", "Olive Owner").type("Email", "olive@example.com")
    clerk.tab.get_by_label("Escalation").check()
    clerk.press("Save contact").sees("Olive Owner")
    clerk.open("Change details").type("Street", "9 Oak Street").type("Group", "Schools")
    clerk.tab.get_by_label("Person in charge").select_option(label="Chris Clerk")
    clerk.check("customer-details").press("Save details").sees("9 Oak Street", "Chris Clerk").check("customer-full")
    clerk.open("County Schools:East High").sees("9 Oak Street", "Olive Owner", "Schools")
