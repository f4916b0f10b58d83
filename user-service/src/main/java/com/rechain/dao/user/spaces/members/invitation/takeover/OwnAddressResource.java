package com.rechain.dao.user.spaces.members.invitation.takeover;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.text.email.EmailForm;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.members.invitation.Invitee;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Invites a member without an email address to sign in, over HTTP. */
@Path("/api/v1/spaces/{idOrSlug}/addressless-members/{userId}/address")
@Tag(name = "spaces")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class OwnAddressResource {
    private final TakeoverInvitations addresses;
    private final CurrentCaller caller;

    OwnAddressResource(TakeoverInvitations addresses, CurrentCaller caller) {
        this.addresses = addresses;
        this.caller = caller;
    }

    /** The member's own email address. */
    public record OwnAddressRequest(
            @Schema(examples = "eva@example.org") @NotNull @EmailForm String email) {}

    @PUT
    @Operation(
            operationId = "inviteAddresslessMember",
            summary = "Enter an address of their own for a member without one",
            description =
                    "The address gets an invitation and the member's mails. Whoever proves it takes over the membership with its history. The log of the space tells of both steps.")
    @APIResponse(responseCode = "204", description = "Invited")
    @Problems("forbidden: only owners and admins may")
    @Problems("not-found: no space that I may see, or no such member without an address")
    @Problems({"already-invited", "already-member", "user-banned"})
    @Problems({"space-closed", "space-limit-reached"})
    @Problems("too-many-requests: too many mails today")
    public Response invite(
            @PathParam("idOrSlug") String idOrSlug,
            @PathParam("userId") UUID userId,
            @NotNull @Valid OwnAddressRequest request) {
        addresses.invite(
                SpaceKey.parse(idOrSlug),
                caller.require().userId(),
                userId,
                Invitee.Address.of(EmailAddress.parse(request.email()).orElseThrow()));
        return Response.noContent().build();
    }
}
