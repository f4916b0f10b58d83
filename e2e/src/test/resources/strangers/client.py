"""Sends requests with urllib. ForeignClient describes the lines on the standard input and output."""

import http.client
import json
import sys
import threading
import urllib.error
import urllib.request
from pathlib import Path


def send(order):
    body = Path(order["body"]).read_bytes() or None
    request = urllib.request.Request(order["url"], body, order["headers"], method=order["method"])
    try:
        response = urllib.request.urlopen(request, timeout=120)
    except urllib.error.HTTPError as refusal:
        response = refusal
    with response, open(order["answer"], "wb", buffering=0) as answer:
        while part := response.read1():
            answer.write(part)
    return response.status


def report(order):
    try:
        outcome = send(order)
    except (OSError, http.client.HTTPException) as failure:
        outcome = repr(failure)
    sys.stdout.write(f"{order['id']} {outcome}\n")
    sys.stdout.flush()


for line in sys.stdin:
    threading.Thread(target=report, args=(json.loads(line),), daemon=True).start()
