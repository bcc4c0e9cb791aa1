"""The creditor's portal, and customers who use it.  As a program, it runs the imitation card processor."""
import html.parser
import pathlib
import re
import signal
import sys
import urllib.parse
import urllib.request

from creditor import NAME, Creditor
from member import PATIENCE_SECONDS, DemoError, free_port
from processor import Processor

ZIP = "12207"


class Page(html.parser.HTMLParser):
    """Its first form, with the values that it has before anybody types."""

    def __init__(self, url: str, text: str) -> None:
        super().__init__()
        self.url, self.text, self.action, self.method = url, text, url, "post"
        self.values: dict[str, str] = {}
        self.forms = 0
        self.feed(text)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        has = {name: value or "" for name, value in attrs}
        self.forms += tag == "form"
        if self.forms != 1:
            return
        if tag == "form":
            self.action, self.method = urllib.parse.urljoin(self.url, has.get("action", "")), has["method"]
        elif tag == "input" and (value := has.get("value") or has.get("max")):
            self.values.setdefault(has["name"], value)


class Browser:
    """One customer's.  Of several choices it takes the first, and of days the last."""

    def __init__(self) -> None:
        self.opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPCookieProcessor())

    def open(self, url: str, body: bytes | None = None) -> Page:
        with self.opener.open(url, body, PATIENCE_SECONDS) as answer:
            return Page(answer.url, answer.read().decode())

    def submit(self, page: Page, **values: str) -> Page:
        fields = urllib.parse.urlencode(page.values | values)
        return self.open(f"{page.action}?{fields}") if page.method == "get" else self.open(page.action, fields.encode())


class Portal:
    def __init__(self, creditor: Creditor) -> None:
        self.creditor, self.url = creditor, f"http://127.0.0.1:{free_port(7490)}"

    def start(self) -> None:
        creditor = self.creditor
        creditor.start("processor", "secret_file", sys.executable, "-B", __file__, str(creditor.dir), self.url)
        cards = (creditor.home / "acme-processor.log").read_text(encoding="utf-8")
        (creditor.dir / "portal.yaml").write_text(
            f"url: {self.url}\nlisten: {self.url.removeprefix('http://')}\nname: {NAME}\nphone: (518) 555-0100\n{cards}",
            encoding="utf-8")
        with (creditor.dir / "send.yaml").open("a", encoding="utf-8") as settings:
            settings.write(f"portal: {self.url}\n")
        creditor.start("portal", self.url, "cli/tally", "portal")

    def sign_in(self, message: str) -> tuple[Browser, Page]:
        link = re.search(re.escape(self.url) + r"/l/\w+", message)
        if link is None:
            raise DemoError(f"a message has no link to the portal:\n{message}")
        browser = Browser()
        return browser, browser.submit(browser.open(link[0]), fact=ZIP)

    def pay(self, message: str) -> None:
        """All that is open, by card."""
        browser, _ = self.sign_in(message)
        browser.submit(browser.submit(browser.submit(browser.open(f"{self.url}/pay"), pick="all")))

    def agree(self, message: str) -> None:
        """To the first plan that is offered, if there is one."""
        browser, account = self.sign_in(message)
        offer = re.search(r"/debts/\w+", account.text)
        page = browser.open(f"{self.url}{offer[0]}/plan") if offer else account
        if "plan" in page.values:
            browser.submit(browser.submit(page))


def run_processor(folder: str, portal: str) -> None:
    with Processor(pathlib.Path(folder)) as processor:
        processor.endpoint = f"{portal}/events/stripe"
        print(processor.settings(), end="", flush=True)
        signal.pause()


if __name__ == "__main__":
    run_processor(*sys.argv[1:])
