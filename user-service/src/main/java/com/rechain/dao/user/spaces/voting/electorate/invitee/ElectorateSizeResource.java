package com.rechain.dao.user.spaces.voting.electorate.invitee;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.spaces.core.roster.RoleReads;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceReads;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import io.quarkus.arc.All;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Shows members how many people could vote in their space. */
@Path("/api/v1/spaces/{idOrSlug}/electorate")
@Tag(name = "spaces")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class ElectorateSizeResource {
    private final SpaceReads spaces;
    private final RoleReads roles;
    private final CurrentCaller caller;
    private final List<ElectorateSizes> sizesByKind;

    ElectorateSizeResource(
            SpaceReads spaces,
            RoleReads roles,
            CurrentCaller caller,
            @All List<ElectorateSizes> sizesByKind) {
        this.spaces = spaces;
        this.roles = roles;
        this.caller = caller;
        this.sizesByKind = sizesByKind;
    }

    @GET
    @Operation(
            operationId = "previewElectorate",
            summary = "How many people could vote if a vote began now",
            description = "For members. It has numbers only: no names and no addresses.")
    @APIResponseSchema(ElectorateSizeView.class)
    @Problems("forbidden: only members may")
    @Problems("not-found: no space that I may see")
    public Response electorateSize(@PathParam("idOrSlug") String idOrSlug) {
        UUID userId = caller.require().userId();
        SpaceView space = spaces.require(idOrSlug, Optional.of(userId));
        if (roles.role(space.id(), userId).isEmpty()) {
            return ProblemResponses.of(
                    PlatformProblem.FORBIDDEN.with(
                            "Only members may see how many people can vote."));
        }
        return Ok.forTheCaller(space.kind().select(sizesByKind).size(space));
    }
}
