package com.rechain.dao.notification.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.test.fake.HttpStub;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/** A channel on this machine that takes, refuses and pings as the manuals of the chats say. */
final class FakeChat implements AutoCloseable {
    static final String SECRET = "made-up-secret-of-a-channel-in-a-test-wxyz";

    private static final Pattern PLAIN_MENTION = Pattern.compile("@(everyone|here|channel)");
    private static final Pattern CODED_MENTION = Pattern.compile("<(@|!(?!date))");

    private final WebhookFormat format;
    private final List<Post> posts = new CopyOnWriteArrayList<>();
    private final AtomicInteger requests = new AtomicInteger();
    private final HttpStub stub = HttpStub.start(this::take);
    private volatile State state = State.OPEN;

    FakeChat(WebhookFormat format) {
        this.format = format;
    }

    enum State {
        OPEN,
        LIMITED,
        GONE,
        LOSING,
        QUOTING
    }

    record Post(String text, boolean pings) {}

    String host() {
        return stub.url().replace("127.0.0.1", "localhost");
    }

    String url() {
        return host() + (isDiscord() ? "/api/webhooks/1/" : "/services/T1/B1/") + SECRET;
    }

    void becomes(State next) {
        state = next;
    }

    int requests() {
        return requests.get();
    }

    Post await(String words) {
        return Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(
                        () ->
                                posts.stream()
                                        .filter(post -> post.text().contains(words))
                                        .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    @Override
    public void close() {
        stub.close();
    }

    private boolean isDiscord() {
        return format == WebhookFormat.DISCORD;
    }

    private void take(HttpExchange exchange) throws IOException {
        requests.incrementAndGet();
        JsonNode body = new ObjectMapper().readTree(exchange.getRequestBody().readAllBytes());
        String path = exchange.getRequestURI().getPath();
        boolean confirms = !isDiscord() || "wait=true".equals(exchange.getRequestURI().getQuery());
        switch (path.endsWith(SECRET) ? state : State.GONE) {
            case GONE ->
                    answer(
                            exchange,
                            isDiscord() ? 404 : 410,
                            isDiscord()
                                    ? "{\"message\":\"Unknown Webhook\"}"
                                    : "channel_is_archived");
            case LIMITED -> {
                boolean inMillis = isDiscord() && !path.startsWith("/api/v10/");
                exchange.getResponseHeaders().set("Retry-After", inMillis ? "3600000" : "3600");
                answer(exchange, 429, "rate_limited");
            }
            case LOSING -> answer(exchange, confirms ? 500 : 204, "");
            case QUOTING -> answer(exchange, 400, "Cannot POST " + path);
            case OPEN -> {
                Optional<Post> post = isDiscord() ? discord(body) : slack(body);
                post.ifPresent(posts::add);
                answer(
                        exchange,
                        post.isPresent() ? 200 : 400,
                        post.isPresent() ? "ok" : "invalid_payload");
            }
        }
    }

    private static Optional<Post> discord(JsonNode body) {
        String title = body.at("/embeds/0/author/name").asText();
        String description = body.at("/embeds/0/description").asText();
        String text =
                String.join("\n", title, body.at("/embeds/0/author/url").asText(), description);
        boolean parses = !body.at("/allowed_mentions/parse").toString().equals("[]");
        return title.isEmpty() || title.length() > 256 || description.length() > 4_096
                ? Optional.empty()
                : Optional.of(new Post(text, parses && text.contains("@")));
    }

    private static Optional<Post> slack(JsonNode body) {
        JsonNode parts = body.at("/blocks/0/elements/0/elements");
        String text =
                parts.valueStream()
                        .flatMap(JsonNode::valueStream)
                        .map(JsonNode::asText)
                        .collect(Collectors.joining(" "));
        String outer = body.path("text").asText();
        boolean pings =
                CODED_MENTION.matcher(outer).find()
                        || PLAIN_MENTION.matcher(outer).find()
                        || !List.of("link", "text", "date")
                                .containsAll(parts.findValuesAsText("type"));
        return text.isEmpty() || text.length() > 3_000
                ? Optional.empty()
                : Optional.of(new Post(text, pings));
    }

    private static void answer(HttpExchange exchange, int status, String body) throws IOException {
        HttpStub.answer(exchange, status, "text/plain", body);
    }
}
