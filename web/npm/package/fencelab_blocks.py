"""Hands Fencelab's code blocks to `startCodeBlocks`, in MkDocs, Sphinx and mdBook.

By themselves, those generators drop the attributes in a block's first line, and their search shows a quiz's answers.
This file moves both into HTML attributes. The script in the browser then decides what each block is.
"""

import json
import re
import sys
from typing import Any

# Matches the blocks of every language, so that an example inside another block stays as it is.
BLOCK = re.compile(
    r"^(?P<indent>[ \t>]*)(?P<bullet>(?:[-*+]|\d+[.)]) +)?"
    r"(?P<fence>`{3,}(?!.*`)|~{3,}(?!~))(?P<info>.*)\n"
    r"(?P<text>(?:.*\n)*?)[ \t>]*(?P=fence)[`~]*[ \t]*$",
    re.MULTILINE,
)
LANGUAGE = re.compile(r"\s*(fencelab-quiz|timeline)(?![\w.-])", re.IGNORECASE)
RELATIVE_PICTURE = re.compile(r"!\[[^\]\n]*\]\(<?(?![/<]|[\w+.-]+:)")
# MyST's directives, such as ```{note}, have Markdown inside.
DIRECTIVE = re.compile(r"\{(?!code|literal)[\w-]+\}")


def convert(markdown: str, to_pictures: str = "") -> str:
    """Returns the page with HTML in place of each block that may be ours. A quiz's pictures get `to_pictures` in front."""
    return BLOCK.sub(lambda block: convert_block(block, to_pictures), markdown.replace("\r\n", "\n"))


def convert_block(block: re.Match[str], to_pictures: str) -> str:
    language = LANGUAGE.match(block["info"])
    if DIRECTIVE.match(block["info"]):
        return block[0].replace(block["text"], convert(block["text"], to_pictures), 1)
    if not language:
        return block[0]

    start = block["indent"] + (block["bullet"] or "")
    text = re.sub(rf"(?m)^[ \t>]{{0,{len(start)}}}", "", block["text"])
    if language[1].lower() == "fencelab-quiz":
        text = RELATIVE_PICTURE.sub(rf"\g<0>{to_pictures}", text)
    attributes = f'data-fencelab-fence="{escape(block["info"])}" data-fencelab-text="{escape(text)}"'
    # A timeline stays readable without scripts, and may be another tool's.
    code = f'<code class="language-timeline">{escape(text)}</code>' if language[1].lower() == "timeline" else ""
    return f"{start}<pre {attributes}>{code}</pre>"


def escape(text: str) -> str:
    """Escapes each ASCII sign, since MkDocs reads Markdown in a callout's HTML too."""
    return re.sub(r"[\t\n!-/:-@\[-`{-~]", lambda sign: f"&#{ord(sign[0])};", text)


def on_page_markdown(markdown: str, page: Any, config: Any, **_: object) -> str:
    """MkDocs calls this for each page."""
    # MkDocs publishes notes.md as notes/index.html, one folder below its pictures.
    has_own_folder = config["use_directory_urls"] and not page.is_index
    return convert(markdown, "../" if has_own_folder else "")


def setup(app: Any) -> dict[str, bool]:
    """Sphinx calls this once."""
    app.connect("source-read", convert_source)
    return {"parallel_read_safe": True}


def convert_source(app: Any, name: str, source: list[str]) -> None:
    # In reStructuredText, tildes underline a heading.
    if str(app.env.doc2path(name)).endswith(".md"):
        source[0] = convert(source[0])


def convert_chapter(part: dict[str, Any]) -> dict[str, Any]:
    if "content" in part and "sub_items" in part:
        part["content"] = convert(part["content"])
    return part


# mdBook first asks whether we support a renderer, and then pipes the book through this file.
if __name__ == "__main__":
    if sys.argv[1:2] == ["supports"]:
        sys.exit(0 if sys.argv[2] == "html" else 1)
    _context, book = json.load(sys.stdin.buffer, object_hook=convert_chapter)
    json.dump(book, sys.stdout)
