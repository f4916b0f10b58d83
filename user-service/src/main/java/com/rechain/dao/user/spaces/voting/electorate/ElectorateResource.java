package com.rechain.dao.user.spaces.voting.electorate;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.shared.web.Instants;
import com.rechain.dao.user.shared.web.NotFound;
import com.rechain.dao.user.spaces.voting.electorate.ElectorateOutcome.Exported;
import com.rechain.dao.user.spaces.voting.electorate.ElectorateOutcome.NotYet;
import com.rechain.dao.user.spaces.voting.electorate.ElectorateOutcome.UnknownSpace;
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
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** Exports the electorate of a vote to voting-service. */
@Path("/internal/v1/spaces/{spaceId}/electorate")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class ElectorateResource {
    private static final int MAX_PAGE_SIZE = 5_000;

    private final ElectorateService electorates;

    ElectorateResource(ElectorateService electorates) {
        this.electorates = electorates;
    }

    @GET
    @Operation(hidden = true)
    public Response electorate(
            @PathParam("spaceId") UUID spaceId,
            @QueryParam("at") @NotNull String at,
            @QueryParam("after") @Nullable UUID after,
            @QueryParam("limit") @DefaultValue("" + MAX_PAGE_SIZE) @Min(1) @Max(MAX_PAGE_SIZE)
                    int limit) {
        return switch (electorates.export(spaceId, Instants.parse("at", at), after, limit)) {
            case Exported(ElectorateView page) -> Response.ok(page).build();
            case NotYet(Instant now) ->
                    ProblemResponses.of(
                            PlatformProblem.STATE_CONFLICT
                                    .with(
                                            "at must be in the past: until then, the electorate can change.")
                                    .and("now", now));
            case UnknownSpace() -> ProblemResponses.of(NotFound.space());
        };
    }
}
