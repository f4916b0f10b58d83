package com.rechain.dao.platform.storage.idempotency;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.encoding.UncheckedJson;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import io.agroal.api.AgroalDataSource;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.security.MessageDigest;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.time.Clock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes requests with an {@code Idempotency-Key} safe to repeat. The first response is stored in
 * the transaction of the change that it reports. Repetitions within 24 hours get the same response,
 * byte for byte. Only successes are stored, so a refused request can be corrected and sent again
 * with the same key.
 */
@ApplicationScoped
public class IdempotencyKeys {
    public static final String REPLAYED_HEADER = "Idempotency-Replayed";

    private static final int CLAIM_ATTEMPTS = 5;

    private final AgroalDataSource primary;
    private final ObjectMapper json;
    private final Clock clock;

    IdempotencyKeys(AgroalDataSource primary, ObjectMapper json, Clock clock) {
        this.primary = primary;
        this.json = json;
        this.clock = clock;
    }

    /**
     * Runs {@code action} and returns its response, or returns the stored response if {@code
     * request} was answered before. The action runs in the same transaction as the key. If it does
     * not answer with a success, the transaction is rolled back.
     */
    public Response once(IdempotentRequest request, Supplier<Response> action) {
        if (request.key() == null) {
            return action.get();
        }
        for (int attempt = 1; ; attempt++) {
            try {
                return QuarkusTransaction.requiringNew()
                        .call(() ->
                                tryClaim(request)
                                        ? runAndStore(request, action)
                                        : replayStored(request));
            } catch (UnsuccessfulResponse e) {
                return e.response;
            } catch (ClaimLost e) {
                if (attempt == CLAIM_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private Response runAndStore(IdempotentRequest request, Supplier<Response> action) {
        Response response = action.get();
        if (response.getStatus() / 100 != 2) {
            throw new UnsuccessfulResponse(response);
        }
        StoredResponse answer =
                new StoredResponse(
                        request.hash(),
                        response.getStatus(),
                        response.getHeaderString("Location"),
                        body(response));
        try (Connection connection = primary.getConnection()) {
            IdempotencyRows.complete(connection, request, answer);
        } catch (SQLException e) {
            throw new IllegalStateException("Failed to store a response for its key", e);
        }
        Response.ResponseBuilder same = Response.fromResponse(response);
        return answer.body() == null
                ? same.build()
                : same.entity(answer.body()).type(MediaType.APPLICATION_JSON).build();
    }

    private Response replayStored(IdempotentRequest request) {
        StoredResponse answer = stored(request);
        if (!MessageDigest.isEqual(answer.requestHash(), request.hash())) {
            return ProblemResponses.of(
                    PlatformProblem.IDEMPOTENCY_KEY_REUSED.with(
                            "This key was already used for a different request. Use a new key for each new request."));
        }
        return replay(answer);
    }

    /** The stored response, marked as a repetition. */
    public static Response replay(StoredResponse answer) {
        Response.ResponseBuilder response =
                Response.status(answer.status()).header(REPLAYED_HEADER, "true");
        if (answer.location() != null) {
            response.header("Location", answer.location());
        }
        return answer.body() == null
                ? response.build()
                : response.entity(answer.body()).type(MediaType.APPLICATION_JSON).build();
    }

    private boolean tryClaim(IdempotentRequest request) {
        try (Connection connection = primary.getConnection()) {
            return IdempotencyRows.claim(connection, request, clock.instant());
        } catch (SQLTransactionRollbackException e) {
            throw new ClaimLost(e);
        } catch (SQLException e) {
            throw new IllegalStateException("Failed to claim an idempotency key", e);
        }
    }

    /** Carries a response out of a transaction that must be rolled back. */
    private static final class UnsuccessfulResponse extends RuntimeException {
        private final transient Response response;

        UnsuccessfulResponse(Response response) {
            super("The response is not a success", null, false, false);
            this.response = response;
        }
    }

    /**
     * Several requests waited for a first one with the same key. It failed, and they all tried to
     * claim the key at once; the database gave it to one and ended the others as deadlocked. They
     * have done nothing yet, so they can retry.
     */
    private static final class ClaimLost extends RuntimeException {
        ClaimLost(SQLTransactionRollbackException cause) {
            super("Failed to claim an idempotency key", cause);
        }
    }

    private StoredResponse stored(IdempotentRequest request) {
        try (Connection connection = primary.getConnection()) {
            return IdempotencyRows.find(connection, request)
                    .orElseThrow(() ->
                            new IllegalStateException("A claimed idempotency key has no row"));
        } catch (SQLException e) {
            throw new IllegalStateException("Failed to read an idempotency key", e);
        }
    }

    private @Nullable String body(Response response) {
        return switch (response.getEntity()) {
            case null -> null;
            // Text and bytes that a resource returns are JSON already.
            case String text -> text;
            case byte[] bytes -> new String(bytes, UTF_8);
            case Object entity -> UncheckedJson.text(json, entity);
        };
    }
}
