"""The staff's pages in headless Chromium, with scripts off.  `.ci/setup browser` installs what it needs."""
import contextlib
import os
import pathlib
import shutil
import sys

from consortium import Failure, Skip, expect

TOOLS = pathlib.Path(os.environ.get("TALLY_BROWSER_TOOLS") or pathlib.Path(__file__).parents[2] / "build/browser-venv")
FLAGS = ["--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update",
         "--disable-sync"]
WIDE, NARROW, SMALLEST = 1280, 360, 320
AXE = """async () => (await axe.run(document, {iframes: false, resultTypes: ['violations']})).violations.map(
    found => `${found.id}: ${found.help}: ${found.nodes.slice(0, 3).map(node => node.html.slice(0, 200)).join(' | ')}`)"""
# Amounts that take two lines, or that are cut off or stick out of their card.
AMOUNTS = r"""() => {
    const faults = [], texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), range = document.createRange();
    for (let text; text = texts.nextNode();) {
        if (text.parentElement.closest('.unseen, .scrolls, thead, svg, select, textarea')) continue;
        const box = (text.parentElement.closest('.figures > div, .card') || document.body).getBoundingClientRect();
        for (const found of text.data.matchAll(/−?\$\d[\d,.]*\d|\d[\d,.]* (USD|EUR|GBP|CAD)/g)) {
            range.setStart(text, found.index);
            range.setEnd(text, found.index + found[0].length);
            const parts = [...range.getClientRects()];
            if (parts.some(part => Math.abs(part.top - parts[0].top) > 4 || part.right > box.right + 1))
                faults.push(`the amount ${found[0]} breaks or does not fit in: ${text.parentElement.parentElement.outerHTML.slice(0, 200)}`);
        }
    }
    return faults;
}"""


class Chromium:
    """With TALLY_SHOTS=FOLDER, every page that is checked leaves a screenshot there."""

    def __enter__(self):
        sys.path += [str(path) for path in TOOLS.glob("lib/python*/site-packages")]
        if not (TOOLS / "axe.min.js").exists() or shutil.which("chromium") is None:
            raise (Failure if os.environ.get("TALLY_NEED_TOOLS") else Skip)("the browser is missing; run: .ci/setup browser")
        from playwright.sync_api import sync_playwright

        self.stack, self.checkers, self.checked = contextlib.ExitStack(), {}, 0
        self.browser = self.stack.enter_context(sync_playwright()).chromium.launch(executable_path=shutil.which("chromium"), args=FLAGS)
        self.stack.callback(self.browser.close)
        self.shots = os.environ.get("TALLY_SHOTS")
        return self

    def __exit__(self, *error):
        self.stack.close()

    def tab(self, url, width=WIDE, dark=False, visitor=None):
        """A Playwright page with cookies of its own, or with those of a paging.Visitor."""
        context = self.browser.new_context(base_url=url, viewport={"width": width, "height": 800}, java_script_enabled=False,
                                           color_scheme="dark" if dark else "light")
        context.set_default_timeout(60_000)
        if visitor is not None and visitor.cookie:
            pairs = [cookie.split("=", 1) for cookie in visitor.cookie.split("; ")]
            context.add_cookies([{"name": name, "value": value, "url": url} for name, value in pairs])
        tab = context.new_page()
        tab.dark = dark
        return tab

    def checker(self, tab):
        """axe needs scripts, so it examines a copy of the page in a tab that stays open and asks the server for nothing."""
        key = (tab.viewport_size["width"], tab.dark)
        if key not in self.checkers:
            copy = self.browser.new_page(viewport=tab.viewport_size, color_scheme="dark" if tab.dark else "light")
            copy.evaluate((TOOLS / "axe.min.js").read_text() + "; null")
            self.checkers[key] = copy
        return self.checkers[key]

    def faults(self, tab):
        """What axe finds, the amounts that break, and whether the page scrolls sideways."""
        copy = self.checker(tab)
        style = "".join(tab.request.get(link.get_attribute("href")).text() for link in tab.locator("link[rel=stylesheet]").all())
        copy.evaluate("""([html, css]) => {
            const page = new DOMParser().parseFromString(html, 'text/html');
            page.querySelector('link[rel=stylesheet]').replaceWith(Object.assign(page.createElement('style'), {textContent: css}));
            page.querySelectorAll('link[rel=stylesheet]').forEach(link => link.remove());
            page.querySelectorAll('iframe').forEach(frame => frame.removeAttribute('src'));
            page.querySelectorAll('details').forEach(part => part.open = true);
            document.replaceChild(document.adoptNode(page.documentElement), document.documentElement);
        }""", [tab.content(), style])
        wider = copy.evaluate("document.documentElement.scrollWidth - innerWidth")
        return copy.evaluate(AXE) + copy.evaluate(AMOUNTS) + ([f"the page is {wider} pixels too wide"] if wider > 0 else [])

    def shoot(self, tab, folder, name):
        path = pathlib.Path(folder, f"{name}-{tab.viewport_size['width']}{'-dark' if tab.dark else ''}.png")
        tab.screenshot(path=path, full_page=True)
        return path

    def check(self, tab, name):
        if self.shots:
            self.shoot(tab, self.shots, name)
        faults = self.faults(tab)
        self.checked += 1
        expect(not faults, f"{tab.url} at {tab.viewport_size['width']} pixels:\n" + "\n".join(faults))


def look(visitor, folder, paths, sizes=((WIDE, False), (NARROW, False))):
    """For a developer: saves a screenshot of each {name: path} at each (width, dark), and prints what axe finds."""
    with Chromium() as chromium:
        for width, dark in sizes:
            tab = chromium.tab(visitor.server.url, width, dark, visitor)
            for name, path in paths.items():
                tab.goto(path)
                print(chromium.shoot(tab, folder, name), *chromium.faults(tab), sep="\n  ")
