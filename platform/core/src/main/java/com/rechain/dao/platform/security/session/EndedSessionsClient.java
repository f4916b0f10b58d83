package com.rechain.dao.platform.security.session;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.rechain.dao.platform.security.InternalTextClient;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Asks user-service which sessions have ended. */
public final class EndedSessionsClient implements EndedSessionsSource {
    private static final String PATH = "/internal/v1/sessions/ended";
    private static final String SECRET_HEADER = "Dao-Internal-Secret";

    /**
     * The timeout for polling changes. It is short, so that an ended session is known everywhere
     * within two seconds even if one instance hangs: {@link EndedSessions#REFRESH}, this timeout,
     * and the retry.
     */
    static final Duration CHANGES_TIMEOUT = Duration.ofMillis(750);

    /** Enough for about 200,000 sessions. */
    private static final long MAX_BYTES = 8L << 20;

    private static final JsonMapper JSON = new JsonMapper();

    private final Supplier<URI> userService;
    private final String secret;
    private final boolean withMembers;
    private final InternalTextClient client = new InternalTextClient(MAX_BYTES);

    /**
     * @param userService supplies the URL of an instance for each request
     * @param secret the secret of internal calls
     * @param withMembers whether to ask for {@link ChangedMembers} too
     */
    public EndedSessionsClient(Supplier<URI> userService, String secret, boolean withMembers) {
        this.withMembers = withMembers;
        this.userService = userService;
        this.secret = secret;
    }

    @Override
    public EndedSessionsUpdate endedSince(@Nullable Instant since)
            throws IOException, InterruptedException {
        String query =
                since == null
                        ? ""
                        : "?since="
                                + URLEncoder.encode(since.toString(), StandardCharsets.UTF_8)
                                + (withMembers ? "&members=true" : "");
        return read(
                client.fetch(
                        HttpRequest.newBuilder(userService.get().resolve(PATH + query))
                                .header(SECRET_HEADER, secret),
                        since == null ? InternalTextClient.TIMEOUT : CHANGES_TIMEOUT));
    }

    @Override
    public void close() {
        client.close();
    }

    private static EndedSessionsUpdate read(String answer) throws IOException {
        JsonNode json = JSON.readTree(answer);
        try {
            List<UUID> sessions = new ArrayList<>();
            json.required("sessions").forEach(id -> sessions.add(UUID.fromString(id.asText())));
            return new EndedSessionsUpdate(
                    Instant.parse(json.required("asOf").asText()),
                    json.required("keepSeconds").longValue(),
                    sessions,
                    members(json.path("members")));
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new IOException("not a list of ended sessions", e);
        }
    }

    private static @Nullable ChangedMembers members(JsonNode json) {
        if (!json.isObject()) {
            return null;
        }
        return new ChangedMembers(
                json.required("ageMillis").longValue(),
                json.required("changes")
                        .valueStream()
                        .map(one ->
                                new ChangedMembers.Change(
                                        UUID.fromString(one.required("accountId").asText()),
                                        Instant.parse(one.required("at").asText())))
                        .toList());
    }
}
