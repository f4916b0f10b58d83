package com.rechain.dao.user.chain.listing;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.user.chain.ChainAddresses;
import com.rechain.dao.user.chain.reading.WaitingFor;
import com.rechain.dao.user.shared.web.UserProblem;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Serves voting-service the token holders and their balances at the block of a vote. */
@Path("/internal/v1/token-readings")
@InternalOnly
@Consumes(MediaType.APPLICATION_JSON)
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalReadingResource {
    private static final int MAX_PAGE_SIZE = 5_000;
    private static final Duration LONGEST_VOTE = Duration.ofDays(366);

    private final VoteListingService votes;

    InternalReadingResource(VoteListingService votes) {
        this.votes = votes;
    }

    /**
     * Requests a page of holders for the vote that runs from {@code at} to {@code until}.
     *
     * @param token the vote's {@link TokenRule} as JSON
     * @param after the cursor of the page; null for the first
     */
    public record EntriesRequest(
            @NotNull JsonNode token,
            @NotNull Instant at,
            @Nullable Instant until,
            @Nullable UUID after,
            @Min(1) @Max(MAX_PAGE_SIZE) int limit) {}

    /** Requests a wallet's balance for the vote that starts {@code at}. */
    public record BalanceRequest(
            @NotNull JsonNode token, @NotNull Instant at, @NotNull String address) {}

    @POST
    @Path("/entries")
    public Response entries(@NotNull @Valid EntriesRequest request) {
        Instant until =
                Objects.requireNonNullElse(request.until(), request.at().plus(LONGEST_VOTE));
        UUID after = Objects.requireNonNullElse(request.after(), Ids.BEFORE_ALL);
        return switch (votes.entries(
                rule(request.token()), request.at(), until, after, request.limit())) {
            case HolderPageOutcome.Listed page -> Response.ok(page).build();
            case HolderPageOutcome.Waiting(WaitingFor waitingFor) ->
                    ProblemResponses.of(
                            PlatformProblem.UNAVAILABLE
                                    .with("The holders are not read yet.")
                                    .and("waitingFor", waitingFor)
                                    .retryAfter(Duration.ofSeconds(1)));
            case HolderPageOutcome.Mismatched() ->
                    ProblemResponses.of(
                            PlatformProblem.STATE_CONFLICT.with(
                                    "The balances do not add up to the supply."));
            case HolderPageOutcome.TooMany() ->
                    ProblemResponses.of(
                            UserProblem.TOO_MANY_HOLDERS.with(
                                    "Raise the minimum in the settings of the space."));
        };
    }

    @POST
    @Path("/balance")
    public Response balance(@NotNull @Valid BalanceRequest request) {
        return votes.balance(
                        rule(request.token()),
                        request.at(),
                        ChainAddresses.require("address", request.address()))
                .map(balance -> Response.ok(Map.of("balance", balance.toString())).build())
                .orElseGet(() ->
                        ProblemResponses.of(
                                PlatformProblem.NOT_FOUND.with(
                                        "The balances of this vote are not stored.")));
    }

    private static TokenRule rule(JsonNode json) {
        Parsed<TokenRule> rule = TokenRule.parse(json);
        if (rule instanceof Parsed.Refused<TokenRule>(List<Fault> faults)) {
            throw PlatformProblem.MALFORMED_REQUEST.exception("token: " + faults);
        }
        return rule.orElseThrow();
    }
}
