package com.rechain.dao.user.spaces.members.membership;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.spaces.core.roster.Roster;
import com.rechain.dao.user.spaces.core.weight.Weight;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.UUID;

/** Serves the current role and weight of a member to other services, from the primary. */
@Path("/internal/v1/spaces/{spaceId}/members/{userId}")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalMemberResource {
    private final Roster roster;

    InternalMemberResource(Roster roster) {
        this.roster = roster;
    }

    /** The fields of a member that other services need. */
    public record MemberSummary(UUID userId, SpaceRole role, Weight weight, Instant joinedAt) {}

    @GET
    public Response member(@PathParam("spaceId") UUID spaceId, @PathParam("userId") UUID userId) {
        return roster.member(spaceId, userId)
                .map(member ->
                        new MemberSummary(
                                member.userId(), member.role(), member.weight(), member.joinedAt()))
                .map(summary -> Response.ok(summary).build())
                .orElseGet(() ->
                        ProblemResponses.of(
                                PlatformProblem.NOT_FOUND.with(
                                        "This user is not an active member of the space.")));
    }
}
