package com.rechain.dao.voting.overview.profile;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.domain.member.Memberships;
import com.rechain.dao.platform.domain.space.Membership;
import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.voting.box.space.SpaceRoles;
import com.rechain.dao.voting.box.space.SpaceVisibility;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP route to the ballots of one voter in a space. */
@Path("/api/v1/voters/{voterId}/ballots")
@Tag(name = "votes")
@RunOnVirtualThread
@Produces(MediaType.APPLICATION_JSON)
public class VoterBallotResource {
    private final VoterBallotReads ballots;
    private final SpaceVisibility visibility;
    private final Memberships members;
    private final CurrentCaller caller;

    VoterBallotResource(
            VoterBallotReads ballots,
            SpaceVisibility visibility,
            Memberships members,
            CurrentCaller caller) {
        this.ballots = ballots;
        this.visibility = visibility;
        this.members = members;
        this.caller = caller;
    }

    /** A page of a voter's ballots. */
    @Schema(name = "PageVoterBallot")
    @JsonInclude(JsonInclude.Include.ALWAYS)
    record BallotPage(
            List<VoterBallot> items,
            @Nullable String nextCursor,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Participation participation) {}

    @GET
    @Operation(
            operationId = "voterBallots",
            summary = "The visible ballots of a voter in a space, newest first",
            description =
                    "With choice, reason and weight. Secret ballots are left out, and so are hidden ones until their vote is closed or canceled.")
    @APIResponseSchema(value = BallotPage.class, responseDescription = "A page of ballots")
    @Problems("malformed-request: spaceId, limit or cursor")
    @Problems("not-found: no such space, or you may not see it")
    @Problems("unavailable")
    public Response list(
            @PathParam("voterId") UUID voterId,
            @Parameter(required = true) @QueryParam("spaceId") @Nullable UUID spaceId,
            @QueryParam("limit") @Nullable Integer limit,
            @QueryParam("cursor") @Nullable String cursor) {
        int size = PageLimit.of(limit);
        if (spaceId == null) {
            return ProblemResponses.of(
                    PlatformProblem.malformed(
                            "spaceId", "required", "It is missing. Send the id of a space."));
        }
        boolean isPrivate = visibility.isPrivate(spaceId);
        Optional<Problem> refusal = isPrivate ? refusalOfOutsiders(spaceId) : Optional.empty();
        return refusal.map(ProblemResponses::of)
                .orElseGet(() ->
                        Response.ok(page(voterId, spaceId, size, cursor))
                                .header(
                                        HttpHeaders.CACHE_CONTROL,
                                        isPrivate
                                                ? CacheControlValues.NO_STORE
                                                : CacheControlValues.FOR_EVERYONE)
                                .build());
    }

    private BallotPage page(UUID voterId, UUID spaceId, int size, @Nullable String cursor) {
        Page<VoterBallot> page = ballots.page(voterId, spaceId, size, cursor);
        return new BallotPage(
                page.items(),
                page.nextCursor(),
                cursor == null ? ballots.participation(voterId, spaceId).orElse(null) : null);
    }

    private Optional<Problem> refusalOfOutsiders(UUID spaceId) {
        return switch (caller.userId()
                .map(id -> members.find(spaceId, id))
                .orElseGet(Membership.NotMember::new)) {
            case Membership.Member _ -> Optional.empty();
            case Membership.NotMember _ ->
                    Optional.of(
                            PlatformProblem.NOT_FOUND.with(
                                    "There is no such space, or you may not see it."));
            case Membership.Unknown _ -> Optional.of(SpaceRoles.membershipUnavailable());
        };
    }
}
