"""Tells Schemathesis that a part of an upload is plain bytes."""

import schemathesis

schemathesis.serializer.alias("application/partial-upload", "application/octet-stream")
