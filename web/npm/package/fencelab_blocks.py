"""Hands Fencelab's code blocks to `startCodeBlocks`, in MkDocs, Zensical, Sphinx and mdBook.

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
# MyST's directives, such as ```{note}, have Markdown inside.
DIRECTIVE = re.compile(r"\{(?!code|literal)[\w-]+\}")


def convert(markdown: str, to_pictures: str = "") -> str:
    """Returns the page with HTML in place of each block that may be ours. `to_pictures` leads to the page's folder."""
    return BLOCK.sub(lambda block: convert_block(block, to_pictures), markdown.replace("\r\n", "\n"))


def convert_block(block: re.Match[str], to_pictures: str) -> str:
    language = LANGUAGE.match(block["info"])
    if DIRECTIVE.match(block["info"]):
        return block[0].replace(block["text"], convert(block["text"], to_pictures), 1)
    if not language:
        return block[0]

    start = block["indent"] + (block["bullet"] or "")
    # Only as many marks of a quotation go as the fence has: any further one is the quiz's own.
    margin = r"(?:[ \t]*>)" * start.count(">") + rf"[ \t]{{0,{len(start.rpartition('>')[2])}}}"
    text = re.sub(rf"(?m)^{margin}", "", block["text"])
    attributes = f'data-fencelab-fence="{escape(block["info"])}" data-fencelab-text="{escape(text)}"'
    if to_pictures:
        attributes += f' data-fencelab-folder="{to_pictures}"'
    # A timeline stays readable without scripts, and may be another tool's.
    code = f'<code class="language-timeline">{escape(text)}</code>' if language[1].lower() == "timeline" else ""
    return f"{start}<pre {attributes}>{code}</pre>"


def escape(text: str) -> str:
    """Escapes each ASCII sign, since MkDocs reads Markdown in a callout's HTML too."""
    return re.sub(r"[\t\n!-/:-@\[-`{-~]", lambda sign: f"&#{ord(sign[0])};", text)


def makeExtension(**options: object) -> Any:
    """Python-Markdown calls this for each page of MkDocs and Zensical."""
    from markdown import Extension

    class Blocks(Extension):  # type: ignore[misc]
        def extendMarkdown(self, md: Any) -> None:
            self.md = md
            # After snippets are included, at 32, and before any extension takes a code block or its tabs.
            md.preprocessors.register(self, "fencelab", 31.5)

        def run(self, lines: list[str]) -> list[str]:
            return convert("\n".join(lines), to_pictures(self.md)).split("\n")

    return Blocks(**options)


def to_pictures(md: Any) -> str:
    """Both publish notes.md as notes/index.html, one folder below its pictures."""
    if "rendering_context" in md.preprocessors:
        page = md.preprocessors["rendering_context"].page
        source, address = page.path, page.url
    elif "relpath" in md.treeprocessors:
        page = md.treeprocessors["relpath"].file
        source, address = page.src_uri, page.url
    else:
        return ""
    return "../" if address.lstrip("./").count("/") > source.count("/") else ""


def on_config(config: Any, **_: object) -> None:
    """MkDocs calls this once."""
    config["markdown_extensions"].append(makeExtension())


def setup(app: Any) -> dict[str, bool]:
    """Sphinx calls this once."""
    app.connect("source-read", lambda app, name, source: convert_source(app.env.doc2path(name), source))
    app.connect("include-read", lambda _app, path, _parent, source: convert_source(path, source))
    return {"parallel_read_safe": True}


def convert_source(path: object, source: list[str]) -> None:
    # In reStructuredText, tildes underline a heading.
    if str(path).endswith(".md"):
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
