"""A gentle schedule for a group, a late fee and its waiver, and days off."""
import datetime

from consortium import expect
from sending import invoice

SCHEDULE = "/settings/schedule"


def gentle(office):
    admin = office.admin
    office.member.node.run("customer", "assign", "K701", "--group", "Best friends")
    admin.go(SCHEDULE).tab.get_by_role("link", name="Add: Gentle").click()
    admin.looked().check("schedule-new")
    admin.press("Preview the effect").sees("never a demand", "Nobody follows Gentle")
    admin.press("Save this schedule").sees("Now choose who follows it")
    admin.tab.get_by_role("link", name="Change Best friends").click()
    admin.looked().check("schedule-assign").tab.get_by_label("Gentle").check()
    admin.press("Preview the effect").sees("Of 1 open", "Removed")
    admin.press("Save this schedule").sees("now Gentle, for 1 open invoice")


def late_fee(office):
    admin = office.admin
    form = admin.visitor.get(f"{SCHEDULE}?policy=us-commercial&like=standard")
    form.submit("Preview the effect", 422).has("a name")
    form.submit("Preview the effect", 422, new_name="gentle").has("has that name already")
    form.submit("Preview the effect", 422, new_name="Firm", demand="").has("only after a demand")
    form.submit("Preview the effect", 422, new_name="Firm", fee_kind="monthly", fee="18", fee_grace="5").has("for one month")
    form.submit("Preview the effect", new_name="Firm").submit("Save this schedule")
    page = admin.visitor.get(f"{SCHEDULE}/assign?customer=K702").submit("Preview the effect", schedule="Firm")
    customer = page.submit("Save this schedule").has("Schedule Firm")
    admin.go(f"{SCHEDULE}?policy=us-commercial:Firm").tab.get_by_label("A percentage").check()
    admin.tab.get_by_label("Fee", exact=True).fill("1.5")
    admin.tab.get_by_label("Grace").fill("7")
    admin.press("Preview the effect").sees("terms must allow", "Nothing is charged for the past").check("schedule-fee")
    admin.press("Save this schedule").sees("1 open").check("schedule-several")
    admin.go(f"{SCHEDULE}/customers").sees("K702").check("schedule-followers")
    return customer.path


def days_off(office):
    admin, tomorrow = office.admin, office.today + datetime.timedelta(1)
    admin.go("/settings/days-off").sees("Thanksgiving", "None are planned")
    admin.visitor.get("/settings/days-off").submit("Add days off", 422, **{"from": "2001-01-05"}).has("check the year")
    admin.tab.get_by_label("First day").fill(str(tomorrow))
    admin.tab.get_by_label("Last day").fill(str(tomorrow + datetime.timedelta(6)))
    admin.press("Add days off").sees("7 days").check("days-off")


def steps(office):
    due = {"Due Date": str(office.today - datetime.timedelta(8))}
    office.load("schedules", [invoice(7001, 701, "400.00", **due), invoice(7002, 702, "1000.00", **due)])
    with office.routine():
        gentle(office)
        customer = late_fee(office)
    days_off(office)
    office.load("schedules", [invoice(7001, 701, "400.00", **due), invoice(7002, 702, "1000.00", **due), invoice(7003, 703, "70.00", **due)])
    office.later(1)
    expect(not [one for one in office.round() if "ap703@example.com" in one.recipients], "a reminder went out on a day off")
    office.admin.visitor.get("/settings/days-off").submit("Remove").has("None are planned")
    case = office.admin.visitor.get(customer).has("1,015.00").follow("INV-7002")
    office.admin.go(f"{case.path}/waive-fee").press("Waive fee").sees("The fee is waived", "Fee waived")
