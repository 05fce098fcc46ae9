"""Writes the Javadoc of all modules together: the types for applications, and below it an edition that adds those for plugins.

verification/api.txt says which types these are. The product is not compiled; Maven only names its libraries.
"""

import os
import re
import shutil
import subprocess
from pathlib import Path

FOLDER = "api"
PAGE = "docs/reference/api.md"
TYPE = re.compile(r"^(@\w+) ((?:[a-z]\w*\.)+[A-Z]\w*) ", re.MULTILINE)
SOURCES = "src/main/java"


def build(work):
    """Returns the folder that it wrote."""
    modules = [module for role in ("framework", "protocols", "plugins") for module in sorted(Path(role).iterdir()) if (module / SOURCES).is_dir()]
    sources = merged(modules, work / "sources")
    common = ["-sourcepath", sources, "-classpath", libraries(modules)]
    output = work / FOLDER
    javadoc(output, sources, {"@Api"}, "API for applications", "..", ("plugins", "Show the types for plugins, too"), common)
    javadoc(output / "plugins", sources, {"@Api", "@Spi"}, "API and SPI", "../..", ("..", "Show only the types for applications"), common)
    return output


def linked(path, text):
    """Adds links into the Javadoc to the page about the API, which cannot have them in the repository."""
    if path != PAGE:
        return text
    links = f'<a href="../../{FOLDER}/index.html">API for applications</a> or <a href="../../{FOLDER}/plugins/index.html">with the SPI for plugins</a>'
    text = text.replace("<!-- links to the Javadoc -->", f"**Open the Javadoc: {links}.**")
    pages = {name: name.replace(".", "/") for name in types({"@Api"})}
    pages |= {name.rpartition(".")[0]: page.rpartition("/")[0] + "/package-summary" for name, page in pages.items()}
    return re.sub(
        r"`([\w.]+)`",
        lambda code: f'<a href="../../{FOLDER}/{pages[code[1]]}.html">{code[0]}</a>' if code[1] in pages else code[0],
        text,
    )


def types(marks):
    return [name for mark, name in TYPE.findall(Path("verification/api.txt").read_text("utf-8")) if mark in marks]


def merged(modules, folder):
    """One tree of sources without modules, so that the reference begins with packages."""
    for module in modules:
        shutil.copytree(module / SOURCES, folder, ignore=shutil.ignore_patterns("module-info.java"), dirs_exist_ok=True)
    return folder


def libraries(modules):
    listed = "target/site-libraries.txt"
    subprocess.run(
        ["mvn", "-q", "-B", "-Punchecked", "-pl", ",".join(map(str, modules)), "-am", "-Dmaven.main.skip", "-Dmaven.test.skip"]
        + ["-Dmaven.resources.skip", "compile", "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath"]
        + ["-DexcludeGroupIds=io.doudou", "-DincludeScope=compile", "-Dmdep.regenerateFile", f"-Dmdep.outputFile={listed}"],
        check=True,
    )
    jars = [jar for module in modules for jar in (module / listed).read_text("utf-8").split(os.pathsep) if jar]
    return os.pathsep.join(dict.fromkeys(jars))


def javadoc(output, sources, marks, title, home, other, common):
    files = [sources / (name.replace(".", "/") + ".java") for name in types(marks)]
    files += sorted({file.with_name("package-info.java") for file in files if file.with_name("package-info.java").exists()})
    top = f'<a href="{{@docRoot}}/{home}/docs/reference/api.html">Manual</a> · <a href="{{@docRoot}}/{other[0]}/index.html">{other[1]}</a>'
    subprocess.run(
        [Path(os.environ["JAVA_HOME"], "bin", "javadoc"), "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-quiet", "-d", output]
        + ["-encoding", "UTF-8", "-Xdoclint:none", "-notimestamp", "--no-fonts", "-windowtitle", "Doudou", "-doctitle", f"Doudou: {title}"]
        + ["--add-stylesheet", Path(__file__).with_name("reference.css")]
        + ["-top", f'<div style="padding: 6px 15px">{top}</div>', *common, *files],
        check=True,
    )
    # The style sheet imports this file even with --no-fonts.
    fonts = output / "resource-files/fonts/dejavu.css"
    fonts.parent.mkdir(exist_ok=True)
    fonts.touch()
