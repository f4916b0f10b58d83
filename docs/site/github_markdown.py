"""MkDocs hook that rewrites GitHub's Markdown where Python-Markdown would read it differently."""

import re

# The first line of an item, then its indented lines with the blank ones between them.
LIST_ITEM = r"(?P<first>(?:-|\d+\.) .*\n)(?P<rest>(?:\n*  .*\n)*)"
FENCED = r"(?P<fence>```|~{3,}).*\n(?:.*\n)*?(?P=fence)\n"


def indent_item(block: re.Match[str]) -> str:
    """The blocks of a list item need four spaces, and a blank line before the next item."""
    if block["fence"] or not re.search(r"(?m)^\n|^ +(- |```)", block["rest"]):
        return block[0]
    width = block["first"].index(" ") + 1
    return "\n" + block["first"] + re.sub(rf"(?m)^ {{{width}}}", "    ", block["rest"]) + "\n"


def on_page_markdown(markdown: str, **_: object) -> str:
    # A fence takes a language and no further word.
    markdown = re.sub(r"(?m)^(```\w+) .+$", r"\1", markdown)
    return re.sub(rf"(?m)^(?:{FENCED}|{LIST_ITEM})", indent_item, markdown)
