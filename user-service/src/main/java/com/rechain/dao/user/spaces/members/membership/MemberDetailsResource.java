package com.rechain.dao.user.spaces.members.membership;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.user.spaces.core.register.MemberDetails;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Reads and changes member numbers and postal addresses over HTTP. */
@Path("/api/v1/spaces/{idOrSlug}/register/{personId}")
@Tag(name = "spaces")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("forbidden: only owners and admins may")
@Problems("not-found: no space that I may see, or no such member or invitation")
public class MemberDetailsResource {
    private final MemberDetailsService details;
    private final CurrentCaller caller;

    MemberDetailsResource(MemberDetailsService details, CurrentCaller caller) {
        this.details = details;
        this.caller = caller;
    }

    @GET
    @Operation(
            operationId = "getMemberDetails",
            summary = "The number and postal address of a member or invitee",
            description = "The id is that of a member, or of an invitation.")
    @APIResponseSchema(MemberDetails.class)
    public Response find(
            @PathParam("idOrSlug") String idOrSlug, @PathParam("personId") UUID personId) {
        return Ok.noStore(
                details.find(SpaceKey.parse(idOrSlug), caller.require().userId(), personId));
    }

    @PATCH
    @Operation(
            operationId = "changeMemberDetails",
            summary = "Change the number and postal address of a member or invitee",
            description =
                    "A missing field stays as it is, and an empty text removes it. An invitee keeps both as a member.")
    @APIResponseSchema(MemberDetails.class)
    public Response change(
            @PathParam("idOrSlug") String idOrSlug,
            @PathParam("personId") UUID personId,
            @NotNull @Valid MemberDetails change) {
        return Ok.noStore(
                details.change(
                        SpaceKey.parse(idOrSlug), caller.require().userId(), personId, change));
    }
}
