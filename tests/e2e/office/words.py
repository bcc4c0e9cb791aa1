"""The list of customers, actions on many of them, Today, and amounts that are long for a phone."""
from sending import invoice


def steps(office):
    office.load("words", [invoice(8801, 881, "1234567.89", Customer="Willow Building Materials and Supply Company"),
                          invoice(8802, 881, "80.00", Customer="Willow Building Materials and Supply Company"),
                          invoice(8803, 882, "45.10", Customer="Willow Deli", Email="")])
    office.member.tally("complaint", "INV-8801")
    clerk = office.clerk.go("/").sees("Overdue", "2 open invoices").check("words-today")
    clerk.menu("Customers").type("Name or contact", "willow").press("Filter").sees("$1,234,692.99 overdue")
    clerk.choose("Choose Willow Deli").choose("Choose Willow Building").press("Continue").sees("For 2 customers").check("words-ask")
    clerk.press("Put on hold").sees("Done for 2 customers", "2 invoices").check("words-done")
    clerk.menu("Customers").sees("Paused", "No email", "Birch Tools").check("words-list")
    clerk.menu("Customers").open("Invoices").open("Willow Building").sees("Full record", "$1,234,567.89")
