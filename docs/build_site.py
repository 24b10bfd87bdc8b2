#!/usr/bin/env python3
"""Builds the manual with mdBook into OUT/book, and checks the site's links. Usage: build_site.py OUT"""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path
from urllib.parse import unquote

ROOT = Path(__file__).resolve().parent.parent
LINK = re.compile(r"(?<=\]\()[^)#:\s]+(?=[)#])")
CONFIG = """
book = { title = "Vestibule" }
build = { create-missing = false, use-default-preprocessors = false }
output.html = { no-section-label = true, print = { enable = false } }
"""


def write(path: Path, content: bytes) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(content)


def stage(page: Path, pages: set[Path], source: Path) -> None:
    """Copies a page and the files that it links to. Source files and directory listings become plain text."""

    def copy(link: re.Match[str]) -> str:
        target = (page.parent / link[0]).resolve()
        if target in pages:
            return link[0]
        name = target if target.suffix in (".png", ".svg") else Path(f"{str(target).removesuffix('.md')}.txt")
        content = "\n".join(sorted(os.listdir(target))).encode() if target.is_dir() else target.read_bytes()
        write(source / name.relative_to(ROOT), content)
        return os.path.relpath(name, page.parent)

    write(source / page.relative_to(ROOT), LINK.sub(copy, page.read_text()).encode())


def broken_links(book: Path) -> list[str]:
    pages = {page: page.read_text() for page in book.rglob("*.html") if page.name != "404.html"}
    broken = []
    for page, html in pages.items():
        for link in re.findall(r'<(?:a|img) [^>]*?(?:href|src)="([^":]+)"', html):
            path, _, anchor = unquote(link).partition("#")
            target = (page.parent / path).resolve() if path else page
            if not target.exists() or anchor and target in pages and f'id="{anchor}"' not in pages[target]:
                broken.append(f"{page.relative_to(book)}: broken link {link}")
    return broken


def main(out: Path) -> None:
    docs, source = ROOT / "docs", out / "src"
    summary = LINK.sub(lambda link: os.path.normpath(f"docs/{link[0]}"), (docs / "SUMMARY.md").read_text())
    summary += "\n[Contents](docs/SUMMARY.md)\n"
    pages = {ROOT / path for path in LINK.findall(summary)}
    shutil.rmtree(source, ignore_errors=True)
    write(out / "book.toml", CONFIG.encode())
    write(source / "SUMMARY.md", summary.encode())
    for page in pages:
        stage(page, pages, source)
    subprocess.run(["mdbook", "build", out], check=True)
    unlisted = [f"{page} is not in SUMMARY.md" for page in docs.rglob("*.md") if page not in pages]
    sys.exit("\n".join(unlisted + broken_links(out / "book")) or None)


if __name__ == "__main__":
    main(Path(sys.argv[1]).resolve())
