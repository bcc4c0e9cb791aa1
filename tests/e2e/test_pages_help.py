"""The manual at /help has no broken link or anchor, each page's Help link leads into it, and its search works."""
import base64
import pathlib
import urllib.parse

from consortium import expect
from paging import Visitor, crawl, sign_in
from receivables import same
from serving import Creditor, Server

ROOT = pathlib.Path(__file__).parents[2]
MARKUP = "<script>alert(1)</script>\"'&amp;<!--html-->{{page.title}}"


def read_manual(visitor):
    """By path, every page that links lead to from /help."""
    pages, waiting = {}, ["/help"]
    while waiting:
        path = waiting.pop()
        if path not in pages:
            pages[path] = visitor.get(path)
            waiting += [link for link in pages[path].links if link.startswith("/help")]
    return pages


def ids_of(page):
    return [element.get("id") for element in page.root.all() if element.get("id")]


def check_link(manual, page, link):
    path, _, anchor = link.partition("#")
    target = manual.get(path or page.path)
    expect(target and (not anchor or anchor in ids_of(target)), f"{page.path} links to {link}, which the manual lacks")


def check_page(manual, page, policy):
    same(page.headers["Content-Security-Policy"], policy, f"the policy of {page.path}")
    same(len(set(ids_of(page))), len(ids_of(page)), f"the number of different ids on {page.path}")
    expect(b"raw HTML omitted" not in page.raw, f"the Markdown of {page.path} has HTML, which is not shown")
    for link in page.main.all("a"):
        if link.get("href") != "/search" and not link.get("href").startswith("https://"):
            check_link(manual, page, link.get("href"))
    for picture in page.main.all("img"):
        content = base64.b64decode(picture.get("src").removeprefix("data:image/png;base64,"), validate=True)
        expect(content.startswith(b"\x89PNG") and picture.get("alt"), f"a picture on {page.path}")
    for name in (next(span.all("code")).text for span in page.main.all("span") if span.get("class") == "file"):
        expect((ROOT / name).exists(), f"{page.path} names the file {name}")
        page.has("Ask your operator for the files")


def whole_manual(viewer):
    manual, policy = read_manual(viewer), viewer.get("/").headers["Content-Security-Policy"]
    for page in manual.values():
        check_page(manual, page, policy)
    titles = {next(page.main.all("h1")).text for page in manual.values()}
    for file in (file for pattern in ("start/*.md", "staff/*.md", "guides/*.md", "reference/glossary.md", "reference/recipients.md")
                 for file in (ROOT / "docs").glob(pattern)):
        expect(file.read_text().split("\n")[0].removeprefix("# ") in titles, f"no link leads to {file}")
    manual["/help/staff/users"].has("Remove this account", "(see docs/reference/services.md)")
    for path in ("/help/staff/nothing", "/help/operate/server", "/help/staff/today.md"):
        viewer.get(path, 404).has("The manual has no such page")
    return manual


def help_links(admin, manual):
    found = {page.path: page for page in crawl(admin, "/nowhere", each=1) if page.main.tag == "main"}
    links = {path: next(link for link in page.root.all("a") if link.text == "Help").get("href") for path, page in found.items()}
    for path, link in links.items():
        check_link(manual, found[path], link)
    expect(len(links) > 20, f"too few pages: {list(links)}")
    same((links["/node"], links["/nowhere"]), ("/help/staff/settings#check-the-node", "/help"), "two Help links")


def search(viewer, manual):
    def ask(words):
        return viewer.get("/help/search?" + urllib.parse.urlencode({"words": words}))

    found = manual["/help"].submit("Search", words="BOUNCED chéck")
    first = next(found.main.all("h3"))
    same(next(first.all("a")).get("href"), "/help/guides/payments#record-a-bounced-check", "the first result")
    same({mark.text.lower() for mark in first.parent.all("mark")}, {"bounced", "check"}, "the marked words")
    check_page(manual, ask("payment").has("These are the best 20"), found.headers["Content-Security-Policy"])
    ask("").has("Type a few words")
    ask("zzyzx").has("No section has all of these words", "Try fewer or other words")
    ask("payment " * 13).has("That is too many words")
    same(next(ask(MARKUP).main.all("input")).get("value"), MARKUP, "the query in its box")
    viewer.get("/help?" + urllib.parse.urlencode({"words": MARKUP})).has("add and remove people")


def pages_help(build, _):
    with Creditor(build) as acme, Server(acme.node) as server:
        acme.load([("INV-1", "C1", 20, "100.00")])
        for path in ("/help", "/help/staff/today", "/help/search?words=check"):
            Visitor(server).get(path).has("Sign in").lacks("manual")
        viewer = sign_in(server, "viewer")
        manual = whole_manual(viewer)
        help_links(sign_in(server), manual)
        search(viewer, manual)
        acme.node.stop()
        viewer.get("/help/staff/settings").has("Check the node")
