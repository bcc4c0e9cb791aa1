"""Finds the emails and letters that have appeared since the last look."""
import dataclasses
import datetime
import email
import email.message
import email.policy
import pathlib
import subprocess

from creditor import BILLING, STAFF


@dataclasses.dataclass
class Email:
    day: datetime.date
    path: pathlib.Path
    raw: bytes
    message: email.message.EmailMessage

    @property
    def incoming(self) -> bool:
        return str(self.message["To"]) == BILLING

    @property
    def bounce(self) -> bool:
        return self.message.get_content_type() == "multipart/report"

    @property
    def for_staff(self) -> bool:
        return str(self.message["Delivered-To"]) == STAFF


@dataclasses.dataclass
class Letter:
    day: datetime.date
    path: pathlib.Path
    page: int
    text: str


class Post:
    def __init__(self, home: pathlib.Path) -> None:
        self.home = home
        self.emails: list[Email] = []
        self.letters: list[Letter] = []

    def new_emails(self, maildir: str, day: datetime.date) -> list[Email]:
        found = []
        for path in set((self.home / "maildir" / maildir).glob("new/*")) - {seen.path for seen in self.emails}:
            raw = path.read_bytes()
            message = email.message_from_bytes(raw, email.message.EmailMessage, policy=email.policy.default)
            found.append(Email(day, path, raw, message))
        # File names are random, and the demo should tell the same story every time.
        found.sort(key=lambda new: (new.for_staff, str(new.message["To"]), str(new.message["From"])))
        self.emails += found
        return found

    def new_letters(self, day: datetime.date) -> list[Letter]:
        """The demo's letters have one page each."""
        found = []
        for path in sorted(set(self.home.glob("letters/*.pdf")) - {seen.path for seen in self.letters}):
            text = subprocess.check_output(["pdftotext", "-layout", path, "-"], encoding="utf-8")
            found += [Letter(day, path, n, page) for n, page in enumerate(text.split("\f")[:-1], 1)]
        self.letters += found
        return found
