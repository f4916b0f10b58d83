package com.rechain.dao.user.spaces.voting.electorate;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.tally.power.Occasion;
import com.rechain.dao.user.shared.web.Instants;
import com.rechain.dao.user.spaces.core.kind.SpaceKinds;
import com.rechain.dao.user.spaces.core.kind.SpacePolicy.Feature;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceReads;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.voting.delegation.ScopeView;
import com.rechain.dao.user.spaces.voting.electorate.PowerReads.Query;
import io.quarkus.arc.All;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Shows and explains the voting power of members over HTTP. */
@Path("/api/v1/spaces")
@Tag(name = "spaces")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class PowerResource {
    private final SpaceReads spaces;
    private final CurrentCaller caller;
    private final Clock clock;
    private final SpaceKinds kinds;
    private final List<VotingPower> powerByKind;

    PowerResource(
            SpaceReads spaces,
            CurrentCaller caller,
            Clock clock,
            SpaceKinds kinds,
            @All List<VotingPower> powerByKind) {
        this.spaces = spaces;
        this.caller = caller;
        this.clock = clock;
        this.kinds = kinds;
        this.powerByKind = powerByKind;
    }

    @GET
    @Path("/{idOrSlug}/power/{userId}")
    @Operation(
            operationId = "getVotingPower",
            summary = "The weight of a member in a space, and its reasons",
            description =
                    "In a token space it is the weight in the newest reading, without reasons.")
    @APIResponseSchema(PowerView.class)
    @Problems("malformed-request: the time cannot be read or has not passed")
    @Problems("not-in-token-space: a time is given")
    @Problems("not-found: no space that I may see")
    public Response power(
            @PathParam("idOrSlug") String idOrSlug,
            @PathParam("userId") UUID userId,
            @Parameter(
                            description = "An instant in the past. By default it is now",
                            example = "2026-02-28T12:00:00Z")
                    @QueryParam("at")
                    @Nullable String at,
            @QueryParam("explain") @Nullable Boolean explain,
            @Parameter(
                            description =
                                    "A label of the proposal that the weight is for. Repeat the parameter for each"
                                            + " label, in the order of the proposal: the first label with a"
                                            + " delegation counts. Labels must be given even if proposalId is,"
                                            + " because another service stores them")
                    @QueryParam("topic")
                    @Size(max = 10)
                    List<String> topics,
            @Parameter(
                            description =
                                    "The proposal that the weight is for. Delegations for this proposal alone count"
                                            + " too. Give its labels as topic, otherwise delegations for a topic do"
                                            + " not count")
                    @QueryParam("proposalId")
                    @Nullable UUID proposalId) {
        Instant now = clock.instant();
        Instant when = at == null ? now : Instants.parse("at", at);
        if (at != null && !when.isBefore(now)) {
            return ProblemResponses.of(future());
        }
        Occasion occasion =
                new Occasion(proposalId, topics.stream().map(ScopeView::label).toList());
        SpaceView space = spaces.require(idOrSlug, caller.userId());
        kinds.policy(space.kind()).requireIf(at != null, Feature.PAST_WEIGHTS);
        Query query = new Query(space.id(), userId, occasion, when);
        VotingPower power = space.kind().select(powerByKind);
        return Response.ok(power.power(space, query, Boolean.TRUE.equals(explain))).build();
    }

    private static Problem future() {
        return PlatformProblem.MALFORMED_REQUEST
                .with("at must be in the past: later weights are not known yet.")
                .because("at", "past", "must be in the past");
    }
}
