package com.rechain.dao.gateway.ending;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** A request on any of the gateway's paths, with what the service will do about it. */
record DrawnRequest(
        String method,
        String uri,
        Map<String, String> headers,
        String body,
        ServiceEnding service) {
    static final String ENDING = "ending";

    private static final List<String> KINDS =
            List.of(
                    "GET /api/v1/users/me",
                    "GET /api/v1/users/me",
                    "HEAD /api/v1/users/me",
                    "GET /api/v1/spaces/a",
                    "POST /api/v1/spaces/a/join",
                    "PUT /api/v1/proposals/a/ballot",
                    "POST /api/v1/uploads",
                    "GET /api/v1/proposals/a/stream",
                    "GET /api/v1/proposals/a/ballots/export",
                    "POST /nowhere");

    /**
     * @param tokens the empty text stands for a guest
     */
    static DrawnRequest draw(Random random, List<String> tokens, CallerEnding caller) {
        String[] kind = one(random, KINDS).split(" ");
        ServiceEnding service = one(random, List.of(ServiceEnding.values()));
        if (service == ServiceEnding.SENDS_WITHOUT_END && caller == CallerEnding.READS_ALL) {
            service = ServiceEnding.ANSWERS;
        }
        Map<String, String> headers = new HashMap<>();
        String token = one(random, tokens);
        if (!token.isEmpty()) {
            headers.put("Authorization", "Bearer " + token);
        }
        String body = kind[0].startsWith("P") ? "x".repeat(2 + random.nextInt(20_000)) : "";
        if (!body.isEmpty()) {
            headers.put("Content-Type", "application/json");
            headers.put("Content-Length", Integer.toString(body.length()));
            headers.put("Idempotency-Key", "key-" + random.nextLong());
        }
        return new DrawnRequest(
                kind[0], kind[1] + "?" + ENDING + "=" + service, headers, body, service);
    }

    static <T> T one(Random random, List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    String bodyAsSentBy(CallerEnding caller) {
        return caller.sendsItsWholeBody() ? body : body.substring(0, body.length() / 2);
    }

    /**
     * @param version the end of the request line, and further header lines
     */
    String asSentBy(CallerEnding caller, String version) {
        StringBuilder text =
                new StringBuilder(method + " " + uri + " " + version + "\r\nHost: a\r\n");
        headers.forEach((name, value) -> text.append(name + ": " + value + "\r\n"));
        return text.append("\r\n").append(bodyAsSentBy(caller)).toString();
    }
}
