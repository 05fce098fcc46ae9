"""Builds target/site: the pages by Zensical, the API reference by Javadoc, and then checks every link."""

import shutil
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import links
import navigation
import reference
import search
from pages import Pages

HERE = Path(__file__).parent
WORK = Path("target/site-work").absolute()
SITE = Path("target/site").absolute()


def main():
    for folder in WORK, SITE:
        shutil.rmtree(folder, ignore_errors=True)
    WORK.mkdir(parents=True)
    with ThreadPoolExecutor() as threads:
        javadoc = threads.submit(reference.build, WORK)
        build_pages()
        (WORK / "site").rename(SITE)
        javadoc.result().rename(SITE / reference.FOLDER)
    search.add_types(SITE)
    problems = links.problems(SITE)
    if problems:
        sys.exit("dev/site: broken links\n" + "\n".join(problems))
    print("The site is in target/site; dev/site --serve shows it.")


def build_pages():
    Pages(WORK / "pages").stage()
    shutil.copy(HERE / "site.css", WORK / "pages")
    settings = (HERE / "zensical.toml").read_text("utf-8").replace("nav = []", "nav = " + navigation.toml())
    (WORK / "zensical.toml").write_text(settings, "utf-8")
    subprocess.run([Path(sys.executable).with_name("zensical"), "build", "--strict"], cwd=WORK, check=True)


if __name__ == "__main__":
    try:
        main()
    except subprocess.CalledProcessError as failure:
        sys.exit(f"dev/site: {Path(failure.cmd[0]).name} failed; the lines above say why")
