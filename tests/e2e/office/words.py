"""The list of customers, actions on many of them, and Today."""


def steps(office):
    office.clerk.go("/").sees("Today").check("today")
