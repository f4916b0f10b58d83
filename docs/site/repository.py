"""MkDocs hook that gives the site the repository's layout, so that one relative link works in both."""

import posixpath
import re
import subprocess
from pathlib import Path

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files, InclusionLevel

ROOT = Path(__file__).resolve().parents[2]
LINK_PATH = re.compile(r"(?<=\]\()[\w.][\w./-]*(?=[#)])")
NOT_SEARCHED = "---\nsearch: {exclude: true}\n---\n"


class Pages:
    """The Markdown of the repository, and a page for each source file or folder that it links to."""

    def __init__(self, paths: list[str]) -> None:
        self.paths = paths
        self.texts: dict[str, str] = {}
        for path in paths:
            if path.endswith(".md") and not path.startswith(".github/"):
                self.add(path, read(path))

    def add(self, page: str, text: str) -> None:
        self.texts[page] = LINK_PATH.sub(lambda link: self.relink(page, link[0]), text)

    def relink(self, page: str, link: str) -> str:
        """Leaves a dead link as it is, for MkDocs to report."""
        path = posixpath.normpath(posixpath.join(posixpath.dirname(page), link))
        if path.endswith((".md", ".png")):
            return link
        if path in self.paths:
            self.texts[f"{path}.md"] = f"{NOT_SEARCHED}# `{Path(path).name}`\n\n~~~~~~\n{read(path)}\n~~~~~~\n"
            return f"{link}.md"
        names = [one.removeprefix(f"{path}/") for one in self.paths if one.startswith(f"{path}/")]
        if not names:
            return link
        if "README.md" not in names:
            rows = [f"- `{name}`" if "/" in name else f"- [`{name}`]({name})" for name in names]
            self.add(f"{path}/README.md", f"{NOT_SEARCHED}# `{path}`\n\n" + "\n".join(rows))
        return posixpath.join(link, "README.md")


def read(path: str) -> str:
    return (ROOT / path).read_text(encoding="utf-8", errors="replace")


def on_config(config: MkDocsConfig) -> None:
    """Makes a section of the navigation from each table in the manual's index."""
    manual = LINK_PATH.sub(lambda link: posixpath.normpath(f"docs/{link[0]}"), read("docs/README.md"))
    config.nav = [{"Start": "README.md"}, {"Index": "docs/README.md"}]
    for readers, rows in re.findall(r"\n\n\| (.+?) \|.*((?:\n\|.*)+)", manual):
        links = re.findall(r"\[([^]]+)\]\(([^)#]+\.md)\)", rows)
        config.nav.append({readers.capitalize(): [{title[0].upper() + title[1:]: path} for title, path in links]})


def on_files(files: Files, config: MkDocsConfig) -> None:
    listing = subprocess.check_output(
        ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"], cwd=ROOT, encoding="utf-8"
    )
    paths = sorted(path for path in listing.split("\0") if (ROOT / path).is_file())
    for path, text in Pages(paths).texts.items():
        files.append(File.generated(config, path, content=text, inclusion=InclusionLevel.NOT_IN_NAV))
    for path in paths:
        if path.startswith("docs/pictures/"):
            files.append(File.generated(config, path, abs_src_path=str(ROOT / path)))
