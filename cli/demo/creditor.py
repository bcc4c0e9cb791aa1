"""The creditor, as `tally init` makes it.  It keeps the demo's clock."""
import datetime
import os
import pathlib
import struct
import time
import zoneinfo

from member import ZONE, Member, free_port

NAME = "Acme Supply"
BILLING = "billing@example.com"
STAFF = "owner@example.com"
# With at-once, letters count as mailed, as if a print service emptied the folder.
SETTINGS = """  settle_seconds: 0

letters: {folder: ../letters, mailed: at-once}
"""


class Creditor(Member):
    def __init__(self, build: pathlib.Path, home: pathlib.Path) -> None:
        super().__init__(build, home, "acme")
        self.now = datetime.datetime.now(datetime.UTC)
        (home / "clock").write_bytes(bytes(8))

    def go(self, day: datetime.date, hour: int) -> None:
        self.now = datetime.datetime.combine(day, datetime.time(hour), zoneinfo.ZoneInfo(ZONE))
        with (self.home / "clock").open("r+b") as clock:
            clock.write(struct.pack("=q", int(self.now.timestamp() - time.time()) + 1))

    def create(self) -> None:
        self.tally("backup", "keygen", "backup.key")
        self.ask("init", "acme", "--dir", str(self.dir), "--address", f"127.0.0.1:{free_port()}",
                 "--policy", "us-commercial", "--time-zone", ZONE, "--sender", NAME,
                 "--sender-address", "12 Mill Road, Albany, NY 12207", "--sender-phone", "(518) 555-0100",
                 "--pay", "Pay by ACH, or mail a check to the address below.", "--from", BILLING, "--staff", STAFF,
                 "--smtp", "maildir:../maildir/sent", "--mailbox", "maildir:../maildir/replies",
                 "--backup-key", "backup.key.pub", "--live")
        with (self.dir / "send.yaml").open("a", encoding="utf-8") as settings:
            settings.write(SETTINGS)

    def drop(self, folder: str, text: str) -> None:
        path = self.dir / "in" / folder / f"{folder}-{self.now.date()}.csv"
        path.write_text(text, encoding="utf-8")
        os.utime(path, (self.now.timestamp() - 3600,) * 2)
