package com.rechain.dao.user.spaces.ballotlink;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.http.internal.InternalSecretHeaders;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.request.HttpCalls;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.MultivaluedHashMap;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/** Asks proposal-service about votes. */
@ApplicationScoped
public class VoteClient {
    private static final Logger LOG = Logger.getLogger(VoteClient.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final HttpClient http =
            HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .connectTimeout(TIMEOUT)
                    .build();
    private final String votes;
    private final InternalSecretHeaders headers;
    private final ObjectMapper json;

    VoteClient(
            @ConfigProperty(name = "dao.proposal-service.url") String url,
            InternalSecretHeaders headers,
            ObjectMapper json) {
        this.votes = url.replaceAll("/+$", "") + "/internal/v1/votes";
        this.headers = headers;
        this.json = json;
    }

    @PreDestroy
    void close() {
        http.shutdownNow();
    }

    /**
     * When a vote ends.
     *
     * @param isFinal whether it was concluded or canceled; if not, the end is the planned one
     */
    record VoteEnd(Instant at, boolean isFinal) {}

    /**
     * The end of the vote; empty if it is unknown.
     *
     * @throws ProblemException {@code unavailable} if proposal-service does not answer
     */
    Optional<VoteEnd> end(UUID proposalId) {
        JsonNode vote = ask("?id=" + proposalId).path("votes").path(0);
        return Stream.of("canceledAt", "concludedAt", "endsAt")
                .filter(vote::hasNonNull)
                .findFirst()
                .map(field ->
                        new VoteEnd(
                                Instant.parse(vote.path(field).asText()), !field.equals("endsAt")));
    }

    /**
     * The number of a proposal of the space that names amounts of weight and still needs an
     * electorate with the present decimals.
     *
     * @throws ProblemException {@code unavailable} if proposal-service does not answer
     */
    public Optional<Long> waitingWithAmounts(UUID spaceId) {
        JsonNode number = ask("/waiting-with-amounts?spaceId=" + spaceId).path("numbers").path(0);
        return number.isNumber() ? Optional.of(number.longValue()) : Optional.empty();
    }

    private JsonNode ask(String question) {
        try {
            return read(question);
        } catch (IOException e) {
            LOG.warnf(
                    "Failed to ask proposal-service for votes%s; the request is answered with 503: %s",
                    question, e.toString());
            throw unavailable();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw unavailable();
        }
    }

    private JsonNode read(String question) throws IOException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(votes + question)).timeout(TIMEOUT);
        headers.update(new MultivaluedHashMap<>(), new MultivaluedHashMap<>())
                .forEach((name, values) -> values.forEach(value -> request.header(name, value)));
        HttpResponse<byte[]> response =
                HttpCalls.send(http, request.build(), BodyHandlers.ofByteArray(), TIMEOUT);
        if (response.statusCode() != 200) {
            throw new IOException("status " + response.statusCode());
        }
        return json.readTree(response.body());
    }

    private static ProblemException unavailable() {
        return new ProblemException(
                PlatformProblem.UNAVAILABLE
                        .with("The vote cannot be read at the moment. Try again in a second.")
                        .retryAfter(Duration.ofSeconds(1)));
    }
}
