"""Builds the site with MkDocs.  Usage: build_site.py ROOT PAGES SITE [OWNER/NAME]

PAGES receives the sources of the site in the layout of the repository, so that the manual's relative
links stay valid.  Files and folders outside docs/ that the manual links to are copied, and get a page.
"""

import json
import os
import re
import shutil
import sys
from pathlib import Path

from mkdocs.commands.build import build
from mkdocs.config import load_config
from mkdocs.exceptions import MkDocsException

HERE = Path(__file__).resolve().parent
INDEX = Path("docs/README.md")
# Code comes first, so that what looks like a link inside it is skipped.
CODE_OR_LINK = re.compile(r"^```.*?^```|`[^`\n]*`|\]\((?P<path>[^)#: ]+)(?P<anchor>#[^) ]*)?\)", re.M | re.S)
# A browser shows these by itself.  It would download other files, so they get a page with their text.
SHOWN = {".md", ".html", ".png", ".svg"}


class Sources:
    """Copies pages of the repository, and everything that they link to."""

    def __init__(self, root, pages):
        self.root = root
        self.pages = pages
        self.added = {}  # path in the repository -> the page that shows it
        self.unsearched = set()

    def add(self, path):
        """Returns the page that shows this file or folder."""
        if path in self.added:
            return self.added[path]
        source = self.root / path
        if (source / "README.md").is_file():
            return self.add(path / "README.md")
        if source.is_dir():
            self.added[path] = path / "README.md"
            self.write_listing(path)
        elif path.suffix == ".md":
            self.added[path] = path
            self.copy_page(path)
        else:
            self.added[path] = path if path.suffix in SHOWN else path.with_name(path.name + ".md")
            self.copy_file(path)
        return self.added[path]

    def write(self, page, text):
        (self.pages / page).parent.mkdir(parents=True, exist_ok=True)
        (self.pages / page).write_text(text, encoding="utf-8")

    def copy_page(self, page):
        text = (self.root / page).read_text(encoding="utf-8")

        def follow(link):
            if link["path"] is None:
                # In a table, GitHub needs a backslash before a pipe in code, and MkDocs would show it.
                return link[0] if "\n" in link[0] else link[0].replace("\\|", "|")
            target = Path(os.path.normpath(page.parent / link["path"]))
            if target.parts[:1] == ("..",) or not (self.root / target).exists():
                line = text.count("\n", 0, link.start()) + 1
                sys.exit(f"{page}:{line}: expected a file or folder of the repository, not {link['path']}")
            return f"]({os.path.relpath(self.add(target), page.parent)}{link['anchor'] or ''})"

        self.write(page, CODE_OR_LINK.sub(follow, text))

    def copy_file(self, path):
        (self.pages / path).parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(self.root / path, self.pages / path)
        page = self.added[path]
        if page != path:
            text = (self.root / path).read_text(encoding="utf-8")
            self.write(page, f"# {path.name}\n\n[Download]({path.name}){{ download }} `{path}`\n\n````\n{text}\n````\n")
            self.unsearched.add(page)

    def write_listing(self, folder):
        lines = [f"# {folder}\n"]
        # MkDocs leaves out hidden folders, such as .github.
        for name in sorted(one for one in os.listdir(self.root / folder) if not one.startswith(".")):
            lines.append(f"* [{name}]({self.add(folder / name).relative_to(folder)})")
        self.write(self.added[folder], "\n".join(lines) + "\n")
        self.unsearched.add(self.added[folder])


def navigation(pages):
    """Follows the headings and lists of the index page.  The pages of NAME/ come below NAME.md."""
    sections = [{"Start": ["index.md", {"Contents of the manual": str(INDEX)}]}]
    for line in (pages / INDEX).read_text(encoding="utf-8").splitlines():
        if line.startswith("## "):
            entries = []
            sections.append({line[3:]: entries})
        elif link := re.match(r"\* \[(.+?)\]\((.+?)\)", line):
            page = INDEX.parent / link[2]
            below = [str(file.relative_to(pages)) for file in (pages / page.with_suffix("")).glob("*.md")]
            below.sort()
            entries.append({link[1]: [str(page), *below] if below else str(page)})
    return sections


def narrow_search(site, unsearched):
    """Keeps copied files out of the results; those of the labs would give their solutions away."""
    locations = {str(page.with_suffix(".html")).replace("README.html", "index.html") for page in unsearched}
    file = site / "search/search_index.json"
    index = json.loads(file.read_text(encoding="utf-8"))
    index["docs"] = [entry for entry in index["docs"] if entry["location"].split("#")[0] not in locations]
    file.write_text(json.dumps(index), encoding="utf-8")


def rewrite(file, pattern, replacement, count=0):
    text, found = re.subn(pattern, replacement, file.read_text(encoding="utf-8"), count=count, flags=re.M)
    if not found:
        sys.exit(f"{file}: expected a text that matches {pattern}")
    file.write_text(text, encoding="utf-8")


def add_button(file, label, address):
    rewrite(file, r"^# .*\n", rf"\g<0>\n[{label}]({address}){{ .md-button }}\n", 1)


def link_programs(pages):
    """The lab page and the planner page exist only in the site, so the manual's own text cannot link to them."""
    docs = pages / "docs"
    for name, folder in ("labs", "training"), ("planner", "planning"):
        rewrite(pages / f"{name}.html", "<title>", f'<link rel="help" href="docs/{folder}/{name}.html" /><title>', 1)
        rewrite(docs / "install.md", rf"\[{name}\]\({folder}/{name}.md\)", f"[{name}](../{name}.html)")
        for file in (docs / folder).glob("*.md"):
            add_button(file, f"Open the {name}", f"../../{name}.html")
    sandbox = "../../labs.html#lab=watch-a-migration"
    add_button(docs / "model/live-migration.md", "Watch a live migration", sandbox)
    rewrite(docs / "generated/labs.md", r"^\| (.+?) \| \[(.+?)\]", r"| [\1](../../labs.html#lab=\2) | [\2]")


def link_repository(docs, repository):
    """Returns further tabs.  With the setting repo_url, the theme would send requests to GitHub."""
    address = f"https://github.com/{repository}"
    add_button(docs / "install.md", "Download the latest release", f"{address}/releases/latest")
    clone = f"git clone {address}.git wsfcsim && cd wsfcsim\n"
    rewrite(docs / "install.md", "^(?=tools/wsfcsim --version)", clone, 1)
    rewrite(docs / "testing/tutorial.md", r" Replace\s`OWNER/wsfcsim`.*", "")
    for page in "install.md", "testing/tutorial.md":
        rewrite(docs / page, "ghcr.io/OWNER/wsfcsim", f"ghcr.io/{repository.lower()}")
    rewrite(docs / "testing/tutorial-c.md", r"(?<=uses: )OWNER/wsfcsim", repository)
    rewrite(docs / "testing/tutorial.md", "OWNER/wsfcsim", repository)
    return [{"Download": f"{address}/releases/latest"}, {"Source": address}]


def main(root, pages, site, repository=None):
    sources = Sources(root, pages)
    for file in [*(root / "docs").rglob("*.md"), *(root / "docs/pictures").iterdir()]:
        sources.add(file.relative_to(root))
    for name in "index.md", "site.css":
        shutil.copyfile(HERE / name, pages / name)
    link_programs(pages)
    tabs = navigation(pages) + (link_repository(pages / "docs", repository) if repository else [])
    settings = {"docs_dir": str(pages), "site_dir": str(site), "nav": tabs, "strict": True}
    try:
        build(load_config(str(HERE / "mkdocs.yml"), **settings))
    except MkDocsException as error:
        sys.exit(str(error))
    narrow_search(site, sources.unsearched)
    # These work only if they contain the address of the site, which the build does not know.
    for name in "404.html", "sitemap.xml", "sitemap.xml.gz":
        (site / name).unlink(missing_ok=True)


if __name__ == "__main__":
    if len(sys.argv) not in (4, 5):
        sys.exit(__doc__.splitlines()[0])
    main(*(Path(argument).resolve() for argument in sys.argv[1:4]), *sys.argv[4:])
