"""A logo and a color on an email, a letter and the portal, and wording that is edited as plain text."""
import datetime
import subprocess

import portaling
from browsing import NARROW
from consortium import expect
from sending import invoice, logo_png, text_of

BRAND, REMINDER = "/settings/brand", "/settings/templates/en/reminder_1"


def set_brand(office):
    admin, file = office.admin, office.member.dir / "logo.png"
    file.write_bytes(logo_png())
    admin.go(BRAND).sees("None", "Standard").check("brand-empty")
    admin.visitor.get(BRAND).submit("Upload logo", 422, logo=("logo.pdf", b"%PDF-1.4")).has("not a PNG or JPEG")
    admin.visitor.get(BRAND).submit("Save color", 422, color="red;}").has("a code like")
    admin.tab.get_by_label("Picture").set_input_files(file)
    admin.press("Upload logo").tab.get_by_label("Your color").fill("#ffd400")
    admin.press("Save color").sees("Saved").check("brand")
    tab = office.chromium.tab(office.server.url, NARROW, dark=True, visitor=admin.visitor)
    expect('src="data:image/png' in tab.goto(f"{BRAND}/sample").text(), "the sample has no logo")
    if office.chromium.shots:
        office.chromium.shoot(tab, office.chromium.shots, "brand-email")
    tab.context.close()
    office.member.node.run("brand", "set", "--logo", str(file), "--color", "ffd400")


def edit_wording(office):
    admin = office.admin
    admin.go(REMINDER).sees("[Customer name]", "Greeting").check("wording")
    text = admin.tab.get_by_role("textbox", name="Text").first
    expect("{{" not in admin.text and "[past due or unpaid]" in text.input_value(), text.input_value())
    admin.tab.get_by_label("Subject").fill("A note from [Your business]")
    text.fill("# <b>Oops</b> {{x}}: [Totl] is [past due or unpaid].")
    admin.press("Save wording").sees("no merge field [Totl]").check("wording-wrong")
    text.fill(text.input_value().replace("Totl", "Total"))
    admin.press("Preview").sees("Not saved yet", "A note from", "# <b>Oops</b> {{x}}: $")
    offer = admin.visitor.get("/settings/templates/en/settlement_offer")
    box = next(name for name, value in offer.form("Preview").pairs if "[Amount offered]" in value)
    offer.submit("Save wording", 422, **{box: "Pay less by [Deadline]."}).has("Put [Amount offered] back", "Pay less by")
    admin.visitor.get("/settings/templates/en/validation").has("The law prescribes")
    with office.routine():
        admin.press("Save wording").sees("Yours")


def check_email(office, messages):
    email = next(message for message in messages if "ap901@" in message.recipients[0])
    parts = {part.get_content_type(): part for part in email.parsed.walk()}
    html = parts["text/html"].get_content()
    expect(email.parsed["Subject"].startswith("A note from") and "# <b>Oops</b> {{x}}: $321.00 is past due." in text_of(email),
           text_of(email))
    expect(f'src="cid:{parts["image/png"]["Content-ID"].strip("<>")}"' in html and "multipart/related" in parts, list(parts))
    expect("#ffd400" in html and "<b>Oops" not in html, html)
    letter = office.member.dir / "branded.pdf"
    office.member.tally("send", "preview", "INV-9001", "--by", "letter", "--step", "reminder", "--out", str(letter))
    images = subprocess.run(["pdfimages", "-list", letter], capture_output=True, text=True, check=True).stdout
    expect(len(images.splitlines()) == 3, images)
    if office.chromium.shots:
        subprocess.run(["pdftoppm", "-png", "-r", "70", letter, f"{office.chromium.shots}/brand-letter"], check=True)


def check_portal(office):
    portal = portaling.Portal(office.member.node, name="Acme Supply")
    portal.environment = office.member.environment
    with portal:
        for dark in (False, True):
            tab = office.chromium.tab(portal.url, NARROW, dark=dark)
            tab.goto("/")
            style = tab.request.get(tab.locator("link[href^='/brand.css']").get_attribute("href")).text()
            expect("#ffd400" in style and "data:image/png" in style, style[:400])
            office.chromium.check(tab, "brand-portal")
            tab.context.close()


def steps(office):
    set_brand(office)
    edit_wording(office)
    office.load("brand", [invoice(9001, 901, "321.00", Customer="Fern Florist", **{"Due Date": str(office.today - datetime.timedelta(8))})])
    check_email(office, office.round())
    check_portal(office)
    admin = office.admin
    admin.visitor.get(REMINDER).submit("Use the standard wording").has("Standard")
    admin.visitor.get(BRAND).submit("Remove logo").submit("Use the standard colors").has("None")
    office.member.node.run("brand", "set", "--remove-logo", "--remove-color")
    expect(office.member.node.ask("brand").get("color") is None, "the color stays")
    office.round()
