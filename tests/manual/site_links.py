"""Checks a built site: each link and anchor exists, and is relative; nothing is loaded from another host.

Usage: site_links.py SITE
"""

import re
import sys
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import unquote, urlsplit

STYLE_ADDRESS = re.compile(r"""(?:url\(\s*["']?|@import\s+["'])([^"')\s]+)""")


class Page(HTMLParser):
    def __init__(self, file):
        super().__init__()
        self.anchors = set()
        self.addresses = []  # (line, address, whether the browser loads it without a click)
        self.text = text = file.read_text(encoding="utf-8")
        if file.suffix == ".css":
            self.add_style(text)
        else:
            self.feed(text)

    def add_style(self, text):
        self.addresses += [(self.getpos()[0], address, True) for address in STYLE_ADDRESS.findall(text)]

    def handle_starttag(self, tag, attributes):
        for name, value in attributes:
            if name == "id":
                self.anchors.add(value)
            elif name in ("href", "src"):
                self.addresses.append((self.getpos()[0], value, tag != "a"))

    def handle_data(self, data):
        if self.cdata_elem == "style":
            self.add_style(data)


def problem_of(address, is_loaded, file, site, pages):
    parts = urlsplit(address)
    if parts.scheme == "data":
        return None
    if parts.scheme or parts.netloc:
        return "is loaded from another host" if is_loaded else None
    target = (file.parent / unquote(parts.path)).resolve() if parts.path else file
    if not target.is_relative_to(site):
        return "leaves the site"
    if target.is_dir():
        target /= "index.html"
    if not target.is_file():
        return "does not exist"
    if target.name == "labs.html" and parts.fragment.startswith("lab="):
        return None if f'"name":"{parts.fragment[4:]}"' in pages[target].text else "has no such lab"
    if parts.fragment and target in pages and unquote(parts.fragment) not in pages[target].anchors:
        return "has no such anchor"
    return None


def main(site):
    pages = {file: Page(file) for file in sorted(site.rglob("*")) if file.suffix in (".html", ".css")}
    if site / "index.html" not in pages:
        sys.exit(f"{site}: expected a site with an index.html")
    count = problems = 0
    for file, page in pages.items():
        for line, address, is_loaded in page.addresses:
            count += 1
            if problem := problem_of(address, is_loaded, file, site, pages):
                problems += 1
                print(f"{file.relative_to(site)}:{line}: {address} {problem}")
    print(f"{count} links in {len(pages)} files, {problems} problems")
    return problems > 0


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]).resolve()))
