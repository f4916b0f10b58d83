-- The document of a meeting, which proposal-service and voting-service both store. The first of a space is under way.
CONCAT('{"id": "${id}", "spaceId": "${space}", "state": "', IF($position = 1, 'NOTICED', 'CANCELED'), '",
    "details": {"title": "Meeting ${position}", "form": "HYBRID", "startsAt": "${past}", "endsAt": "${future}",
        "place": "Town hall", "paper": true},
    "officers": {"chairId": "${owner}", "secretaryId": "${member}", "tellerIds": []},
    "items": [{"id": "${id}", "inNotice": true, "note": "", "amendments": [], "votes": [],
        "text": {"title": "Reports", "body": "", "choices": [],
            "hash": "0a6b8d5b25c453c132a9d3bc728397a861699e1671d5c855bc5ae01dc0a54ae6"}}],
    "steps": [{"kind": "NOTICE", "at": "${past}", "by": "${owner}",
        "officers": {"chairId": "${owner}", "secretaryId": "${member}", "tellerIds": []}}',
    IF($position = 1, '], ', ', {"kind": "CANCELED", "at": "${past}", "by": "${owner}"}], "cancelReason": "Put off.", '),
    '"notes": "", "noticedEndsAt": "${future}", "weightDecimals": 0, "version": 1, "textVersion": 1}')
