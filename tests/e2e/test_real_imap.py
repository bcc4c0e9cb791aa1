"""A real Dovecot's mailbox is read without keywords or write access, and stays as it was."""
import tempfile

from consortium import expect, sized
from dovecot import NO_KEYWORDS, READ_ONLY, Dovecot
from maildriver import Driver, same, secret
from test_shared_mailbox import (
    ASIDE,
    DAY,
    FIRST,
    KEYWORD,
    NOW,
    OTHERS,
    filed_elsewhere,
    folders,
    mail,
    old_and_new,
    read,
)


def driver_of(build, folder, server):
    return Driver(build, folder, mailbox=server.url, mailbox_user=server.login[0], mailbox_ca_file=server.ca_file,
                  mailbox_password_file=secret(folder, server.login[1]))


def like_exchange(build, folder, rights):
    names = {name.replace("/", "."): None for name in ASIDE + OTHERS}
    with Dovecot(folder, rights, names) as server, driver_of(build, folder, server) as driver:
        def add(raw, name, arrived):
            server.deliver(raw, name.replace("/", "."), arrived)

        old_and_new(driver, add)
        filed_elsewhere(driver, add)
        same([path.name for path in server.maildir.glob("**/cur/*") if not path.name.endswith(":2,")], [], "mail with flags")


def staff_at_work(build, folder):
    with Dovecot(folder, folders={"Later": "\\Archive", "Oops": "\\Trash"}) as server, \
            driver_of(build, folder, server) as driver, server.client() as staff:
        for number in range(sized(3000, 100_000)):
            server.deliver(mail(str(number), FIRST - 99 * DAY), arrived=FIRST - 99 * DAY)
        staff.append("INBOX", f"({KEYWORD})", FIRST + DAY, mail("taken by an earlier release", FIRST + DAY))
        backlog = sorted(f"new {number}" for number in range(sized(450, 5000)))
        for subject in backlog:
            server.deliver(mail(subject))
        same(read(driver, connected=NOW - 9 * DAY), backlog, "a backlog behind old mail")
        same(folders(driver), {"INBOX", "Later", "Oops"}, "the folders")

        staff.append("INBOX", None, NOW, mail("deleted at once", answers=True))
        staff.select("INBOX")
        staff.uid("MOVE", "*", "Oops")
        staff.uid("MOVE", "1:500", "Later")
        same(read(driver), ["deleted at once?"], "mail that staff moved before we read it")

        staff.delete("Oops")
        staff.create("Oops")
        staff.append("Oops", None, NOW, mail("under an old number", answers=True))
        same(read(driver), ["under an old number?"], "a folder that was replaced")
        staff.select("INBOX")
        expect(staff.search(None, "SEEN")[1] == [b""], "mail was marked as seen")


def real_imap(build, _rng):
    with tempfile.TemporaryDirectory() as folder:
        for rights in (NO_KEYWORDS, READ_ONLY):
            like_exchange(build, folder, rights)
        staff_at_work(build, folder)
