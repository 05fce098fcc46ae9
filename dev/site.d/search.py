"""Adds the types of the API reference to the search index of the manual."""

import json
import re

import reference

DESCRIPTION = re.compile(r'<section class="class-description".*?<div class="block">(.*?)(?:<pre|<p>|</div>)', re.DOTALL)
MEMBER = re.compile(r'class="member-name-link">(\w+)</a>')
TAG = re.compile(r"<[^>]*>")


def add_types(site):
    file = site / "search.json"
    index = json.loads(file.read_text("utf-8"))
    index["items"] += [item(site, name) for name in reference.types({"@Api"})]
    file.write_text(json.dumps(index, ensure_ascii=False), "utf-8")


def item(site, name):
    """The first paragraph of a type, and the names of its members."""
    location = f"{reference.FOLDER}/{name.replace('.', '/')}.html"
    page = (site / location).read_text("utf-8")
    description = DESCRIPTION.search(page)
    members = ", ".join(dict.fromkeys(MEMBER.findall(page)))
    package, _, title = name.rpartition(".")
    text = f"<p>{TAG.sub('', description[1]) if description else ''}</p><p>{members}</p>"
    return {"location": location, "level": 1, "title": title, "text": text, "path": ["Javadoc", package], "tags": []}
