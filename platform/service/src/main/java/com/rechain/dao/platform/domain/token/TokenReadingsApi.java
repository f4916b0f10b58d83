package com.rechain.dao.platform.domain.token;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.http.internal.InternalSecretHeaders;
import com.rechain.dao.platform.runtime.failure.ServiceErrors;
import io.quarkus.rest.client.reactive.ClientExceptionMapper;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.Nullable;

/**
 * The routes of user-service that serve a vote's reading: the balances of an ERC-20 token at one
 * block. They never wait for a chain node.
 */
@Path("/internal/v1/token-readings")
@Consumes(MediaType.APPLICATION_JSON)
@RegisterRestClient(configKey = "user-service")
@RegisterClientHeaders(InternalSecretHeaders.class)
public interface TokenReadingsApi {

    /**
     * A page of the listed token holders, sorted by id. The first call starts the reading.
     *
     * @throws ReadingIncompleteException until all holders are read
     * @throws SupplyMismatchException if the balances do not add up
     * @throws TooManyHoldersException if there are more holders than a vote can list
     */
    @POST
    @Path("/entries")
    HolderPage entries(EntriesQuestion question);

    /** The balance of any wallet address in a complete reading. */
    @POST
    @Path("/balance")
    Balance balance(BalanceQuestion question);

    @ClientExceptionMapper
    static RuntimeException refusal(Response response) {
        return switch (response.getStatus()) {
            case 409 -> new SupplyMismatchException();
            case 422 -> new TooManyHoldersException();
            case 503 ->
                    WaitingFor.inProblem(response.readEntity(String.class))
                            .<RuntimeException>map(ReadingIncompleteException::new)
                            .orElseGet(() -> ServiceErrors.exception(response));
            default -> ServiceErrors.exception(response);
        };
    }

    /**
     * Asks for the holders under the rule {@code token}, for a vote from {@code at} to {@code
     * until}.
     */
    record EntriesQuestion(
            JsonNode token, Instant at, Instant until, @Nullable UUID after, int limit) {}

    /** Asks for one balance under the rule {@code token}, for a vote that starts {@code at}. */
    record BalanceQuestion(JsonNode token, Instant at, String address) {}

    /** One page of a reading, which may be empty. {@code next} is null on the last page. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record HolderPage(ReadBlock block, List<Holder> entries, @Nullable UUID next) {}

    /** The block of a reading. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record ReadBlock(long number, String hash, Instant time) {}

    /** A token holder: own weight as a decimal string, and the delegate's wallet address. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Holder(UUID userId, String address, String weight, @Nullable String delegate) {}

    /** A balance in the token's smallest unit, as a decimal string. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Balance(String balance) {}
}
