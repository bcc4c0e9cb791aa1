"""The route tables of the staff's site, the guests' and the portal, as the source has them."""
import functools
import pathlib
import re
import urllib.parse

from consortium import expect

APPS = pathlib.Path(__file__).resolve().parents[2] / "cli/apps"
AREAS = {"staff": "serve/pages/areas.c", "guest": "serve/guest/site.c", "portal": "portal/pages/portal_areas.c"}
ROOTS = {"staff": "", "guest": "/guest", "portal": ""}


@functools.cache
def tables():
    """By name, each as a list of (method, path)."""
    found = {}
    for path in APPS.rglob("*.c"):
        source = path.read_text()
        texts = dict(re.findall(r'#define (\w+) +"(/[^"]*)"', "".join(one.read_text() for one in path.parent.glob("*.h")) + source)) \
            if "struct tl_page_route" in source else {}
        for name, rows in re.findall(r"struct tl_page_route (\w+)\[\] = \{(.*?)\{(?:\.method = )?NULL", source, re.DOTALL):
            rows = re.sub(r'FORM\(("[^"]+"),', r'{"GET", \1, {"POST", \1,', rows)
            routes = re.findall(r'\{"(GET|POST)",\s+([^,]+),', rows)
            expect(len(routes) == re.sub(r'"[^"]*"', "", rows).count("{"), f"cannot read every row of {name} in {path}")
            found[name] = [(method, "".join(word.strip('"') if word[0] == '"' else texts.get(word) or text_named(word) for word in words.split()))
                           for method, words in routes]
    return found


def text_named(macro):
    return next(text for path in APPS.parent.rglob("*.h") for text in re.findall(rf'#define {macro} +"(/[^"]*)"', path.read_text()))


@functools.cache
def routes(site):
    """In the order in which the server tries them."""
    names = re.search(r"const areas\[\] = \{(.*?)NULL\}", (APPS / AREAS[site]).read_text(), re.DOTALL)[1]
    return [(method, ROOTS[site] + path) for name in re.findall(r"\w+", re.sub(r"/\*.*?\*/", "", names)) for method, path in tables()[name]]


def route_of(site, method, target):
    """The route's path, or None."""
    path = urllib.parse.urlsplit(target).path
    return next((pattern for verb, pattern in routes(site) if verb == method and fits(pattern, path)), None)


def fits(pattern, path):
    wanted, found = pattern.split("/"), path.split("/")
    return len(wanted) == len(found) and all(one == other or (one[:1] == "{" and other) for one, other in zip(wanted, found, strict=True))
