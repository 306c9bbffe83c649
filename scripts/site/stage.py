"""Copies README.md, and all that its links reach, into the directory from which the site is built.

The manual links to examples and source files, which a site does not have. Each of those becomes a
page that shows the file, so the same Markdown works in the repository and on the site.
"""

import re
import shutil
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
CODE_OR_LINK = re.compile(r"```.*?```|`[^`\n]*`|\]\((?P<path>[^)\s#:]+)(?P<anchor>#[^)\s]*)?\)", re.DOTALL)
PICTURES = {".png", ".svg"}
NOT_SEARCHED = "---\nsearch: {exclude: true}\n---\n\n"


def on_site(path: str, source: Path) -> str:
    """Returns the path of the page that shows `source`. The generator would skip hidden names."""
    visible = re.sub(r"(^|/)\.(?=\w)", r"\1", path.rstrip("/"))
    if source.is_dir():
        return visible + "/README.md"
    return visible if source.suffix in PICTURES | {".md"} else visible + ".md"


def markdown(source: Path) -> str:
    if source.suffix == ".md":
        return source.read_text()
    if (source / "README.md").is_file():
        return (source / "README.md").read_text()
    heading = f"{NOT_SEARCHED}# {source.name}\n\n`{source.relative_to(ROOT)}`\n\n"
    if source.is_dir():
        return heading + "".join(f"- [{it.name}]({it.name})\n" for it in sorted(source.iterdir()) if it.is_file())
    return f"{heading}````{source.suffix[1:]}\n{source.read_text()}````\n"


def stage(source: Path, pages: Path) -> None:
    page = pages / on_site(str(source.relative_to(ROOT)), source)
    if page.exists():
        return
    page.parent.mkdir(parents=True, exist_ok=True)
    if source.suffix in PICTURES:
        shutil.copy(source, page)
        return
    linked: list[Path] = []

    def relink(found: re.Match[str]) -> str:
        if not found["path"]:
            return found[0]
        target = ((source if source.is_dir() else source.parent) / found["path"]).resolve()
        if not target.exists() or not target.is_relative_to(ROOT):
            sys.exit(f"{source.relative_to(ROOT)} links to {found['path']}, which is not in the repository")
        linked.append(target)
        return f"]({on_site(found['path'], target)}{found['anchor'] or ''})"

    page.write_text(CODE_OR_LINK.sub(relink, markdown(source)))
    for target in linked:
        stage(target, pages)


def check_sidebar() -> None:
    sidebar = Path(__file__).with_name("mkdocs.yml")
    for page in ROOT.glob("docs/*/*.md"):
        name = str(page.relative_to(ROOT))
        if page.parent.name != "archive" and name not in sidebar.read_text():
            sys.exit(f"{name} is not in the sidebar; add it to {sidebar.relative_to(ROOT)}")


if __name__ == "__main__":
    check_sidebar()
    stage(ROOT / "README.md", Path(sys.argv[1]))
