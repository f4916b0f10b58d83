package com.rechain.dao.perf.bench.suite.visit;

import com.rechain.dao.perf.bench.suite.visit.VisitScript.Line;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.load.Response;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Builds requests from the lines of a visit script, for one person on one page.
 *
 * @param space the space of the page
 * @param proposal the proposal of the page
 * @param cards ids of the proposals in the page's lists
 */
record BrowserRequests(
        BrowsingMember person, Visitors.VisitedSpace space, UUID proposal, List<UUID> cards) {
    static final String REFRESH = "/api/v1/auth/refresh";

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
    private static final int NAMES = 5;

    static String draft(UUID spaceId) {
        return """
        {"spaceId":"%s","title":"A proposal of the bench","body":"%s","system":"basic","endsAt":"%s"}\
        """
                .formatted(
                        spaceId,
                        "It has a few sentences, as many proposals do. ".repeat(20),
                        Instant.now().plus(Duration.ofHours(6)));
    }

    /** The request of {@code line}; {@code answered} gets its response. */
    PlannedRequest of(Line line, Consumer<Response> answered) {
        String path = PLACEHOLDER.matcher(line.path()).replaceAll(found -> value(found.group(1)));
        if (path.equals(REFRESH)) {
            Map<String, String> headers =
                    Map.of("Cookie", person.cookie(), "Sec-Fetch-Site", "same-origin");
            return new PlannedRequest("POST", path, headers, "")
                    .andThen(response -> {
                        person.storeTokens(response.header("Set-Cookie"), response.body());
                        answered.accept(response);
                    });
        }
        return of(line.method(), path, line.method().equals("GET") ? null : body(path))
                .andThen(answered);
    }

    /** A request with the headers of the web app. */
    PlannedRequest of(String method, String path, @Nullable String body) {
        Map<String, String> headers = new HashMap<>();
        headers.put("Authorization", "Bearer " + person.token());
        headers.put(
                "Accept", path.contains("/stream") ? PlannedRequest.EVENTS : "application/json");
        headers.put("Accept-Encoding", "gzip, deflate, br");
        if (body != null) {
            headers.put("Content-Type", "application/json");
            headers.put("Idempotency-Key", UUID.randomUUID().toString());
        }
        return new PlannedRequest(method, path, headers, body);
    }

    private static String body(String path) {
        return path.endsWith("/ballot")
                ? "{\"choice\":%d}".formatted(1 + ThreadLocalRandom.current().nextInt(3))
                : "{\"body\":\"A comment of the bench, about as long as those of people.\"}";
    }

    private String value(String placeholder) {
        return switch (placeholder) {
            case "me" -> person.id().toString();
            case "space" -> space.id().toString();
            case "slug" -> space.slug();
            case "proposal" -> proposal.toString();
            case "votes" -> ids(cards);
            case "people" -> {
                int first = ThreadLocalRandom.current().nextInt(space.members().size() - NAMES);
                yield ids(space.members().subList(first, first + NAMES));
            }
            default -> throw new IllegalArgumentException("A visit has no {" + placeholder + "}");
        };
    }

    private static String ids(List<UUID> ids) {
        return ids.stream().map(id -> "id=" + id).collect(Collectors.joining("&"));
    }
}
