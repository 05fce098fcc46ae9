"""Copies the manual into a folder for the site generator, with everything in the repository that it links to.

The site must work without the repository. So a link to a source file leads to a page that shows the file, and a link to a folder to a page
that lists its files. All pages keep their place in the tree.
"""

import posixpath
import re
import shutil
import subprocess
import sys
from pathlib import Path

import reference

# Code comes first, so that a link inside of it stays as it is.
CODE_OR_LINK = re.compile(r"^```.*?^```$|`[^`\n]*`|]\((?![a-z]+:|#)([^)#\s]+)(#[^)\s]*)?\)", re.MULTILINE | re.DOTALL)
PICTURES = (".png", ".svg")
UNSEARCHED = "---\nsearch:\n  exclude: true\nhide:\n  - toc\n---\n\n"


class Pages:
    def __init__(self, folder):
        self.folder = folder
        listed = subprocess.check_output(["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"], encoding="utf-8")
        self.files = sorted({name for name in listed.split("\0") if Path(name).is_file()})
        self.staged = set()

    def stage(self):
        self.add("README.md")

    def add(self, path):
        """Stages a file or folder unless that was done, and returns the name of its page."""
        if path.endswith("/README.md") and path.startswith("examples/") and path.count("/") > 1:
            path = posixpath.dirname(path)
        page = page_of(path)
        if page not in self.staged:
            self.staged.add(page)
            target = self.folder / page
            target.parent.mkdir(parents=True, exist_ok=True)
            if path.endswith(PICTURES):
                shutil.copy(path, target)
            else:
                target.write_text(self.markdown(path, page), "utf-8")
        return page

    def markdown(self, path, page):
        if Path(path).is_dir():
            return self.listing(path, page)
        text = Path(path).read_text("utf-8", errors="replace")
        return self.manual(path, text) if path.endswith(".md") else source(path, text)

    def manual(self, path, text):
        text = CODE_OR_LINK.sub(lambda found: self.link(path, found) if found[1] else found[0], text)
        return reference.linked(path, text)

    def link(self, path, found):
        target = posixpath.normpath(posixpath.join(posixpath.dirname(path), found[1]))
        if target not in self.files and not self.below(target):
            sys.exit(f"dev/site: {path} links to {found[1]}, which is not in the repository")
        return f"]({relative(self.add(target), path)}{found[2] or ''})"

    def listing(self, folder, page):
        """The folder's README, if it has one, and its files."""
        has_readme = page in self.files
        head = self.manual(page, Path(page).read_text("utf-8")) + "\n## Files\n" if has_readme else f"{UNSEARCHED}# {folder}\n"
        names = [name for name in self.below(folder) if name != page]
        return head + "".join(f"\n- [`{relative(name, page)}`]({relative(self.add(name), page)})" for name in names) + "\n"

    def below(self, folder):
        return [name for name in self.files if name.startswith(folder + "/")]


def page_of(path):
    if Path(path).is_dir():
        return path + "/README.md"
    # The generator leaves out hidden files.
    return path if path.endswith((".md", *PICTURES)) else re.sub(r"(^|/)\.", r"\1dot-", path) + ".md"


def source(path, text):
    fence = "`" * max([3, *(len(run) + 1 for run in re.findall("`+", text))])
    language = Path(path).suffix.lstrip(".") or "text"
    return f"{UNSEARCHED}# {Path(path).name}\n\n`{path}`\n\n{fence}{language}\n{text.rstrip()}\n{fence}\n"


def relative(target, page):
    return posixpath.relpath(target, posixpath.dirname(page) or ".")
