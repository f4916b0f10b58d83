package com.rechain.dao.user.spaces.voting.delegation.export;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.tally.power.Occasion;
import com.rechain.dao.user.shared.web.Instants;
import com.rechain.dao.user.shared.web.NotFound;
import com.rechain.dao.user.spaces.voting.delegation.export.DelegationExportOutcome.Exported;
import com.rechain.dao.user.spaces.voting.delegation.export.DelegationExportOutcome.NotYet;
import com.rechain.dao.user.spaces.voting.delegation.export.DelegationExportOutcome.UnknownSpace;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Exports delegations to other services: with a proposal id, those that can affect its vote (for
 * voting-service); without one, those of all scopes.
 */
@Path("/internal/v1/spaces/{spaceId}/delegations")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalDelegationResource {
    private static final int MAX_PAGE_SIZE = 5_000;

    private final DelegationExportService exports;

    InternalDelegationResource(DelegationExportService exports) {
        this.exports = exports;
    }

    @GET
    public Response delegations(
            @PathParam("spaceId") UUID spaceId,
            @QueryParam("at") @NotNull String at,
            @QueryParam("proposalId") @Nullable UUID proposalId,
            @QueryParam("label") List<String> labels,
            @QueryParam("after") @Nullable UUID after,
            @QueryParam("limit") @DefaultValue("" + MAX_PAGE_SIZE) @Min(1) @Max(MAX_PAGE_SIZE)
                    int limit) {
        Occasion occasion = proposalId == null ? null : new Occasion(proposalId, labels);
        Instant when = Instants.parse("at", at);
        return switch (exports.export(spaceId, when, occasion, after, limit)) {
            case Exported(DelegationExportView page) -> Response.ok(page).build();
            case NotYet(Instant now) ->
                    ProblemResponses.of(
                            PlatformProblem.STATE_CONFLICT
                                    .with(
                                            "at must be in the past: until then, the delegations can change.")
                                    .and("now", now));
            case UnknownSpace() -> ProblemResponses.of(NotFound.space());
        };
    }
}
