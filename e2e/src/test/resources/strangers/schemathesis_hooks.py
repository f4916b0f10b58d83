"""Tells Schemathesis that a part of an upload is plain bytes, and that responses have only listed enum values."""

import schemathesis

schemathesis.serializer.alias("application/partial-upload", "application/octet-stream")


@schemathesis.hook
def before_load_schema(_context, raw_schema):
    close_enums(raw_schema)


def close_enums(node):
    if isinstance(node, dict):
        if "x-extensible-enum" in node:
            node["enum"] = node.pop("x-extensible-enum")
        close_enums(list(node.values()))
    elif isinstance(node, list):
        for child in node:
            close_enums(child)
