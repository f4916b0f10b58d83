package com.rechain.dao.user.spaces.members.invitation.admin;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.storage.idempotency.IdempotencyKeys;
import com.rechain.dao.platform.storage.idempotency.IdempotentRequest;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.text.email.EmailForm;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.members.invitation.InvitationView;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Corrects the email address of an invitation over HTTP. */
@Path("/api/v1/spaces/{idOrSlug}/invitations/{invitationId}/correct")
@Tag(name = "invitations")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class AddressCorrectionResource {
    private final InvitationService invitations;
    private final IdempotencyKeys keys;
    private final CurrentCaller caller;

    AddressCorrectionResource(
            InvitationService invitations, IdempotencyKeys keys, CurrentCaller caller) {
        this.invitations = invitations;
        this.keys = keys;
        this.caller = caller;
    }

    /** The body of a request that corrects the email address of an invitation. */
    public record AddressCorrectionRequest(
            @Schema(examples = "ada@example.org") @NotNull @EmailForm String email) {}

    @POST
    @Operation(
            operationId = "correctInvitation",
            summary = "Correct the address of an invitation",
            description =
                    "For owners and admins. Replaces a pending or expired invitation by one to this address, which"
                            + " keeps its place in running votes. The old link stops working. The log of the space tells"
                            + " of it, and so does the public log of each vote in which the place is taken.")
    @APIResponse(
            responseCode = "201",
            description = "The new invitation",
            content = @Content(schema = @Schema(implementation = InvitationView.class)))
    @APIResponse(
            responseCode = "200",
            description = "It has this address already; nothing was sent",
            content = @Content(schema = @Schema(implementation = InvitationView.class)))
    @Problems("forbidden: my role does not allow this")
    @Problems("not-found: no such space that I may see, or no such invitation")
    @Problems({"already-invited", "already-member", "user-banned", "invitation-closed"})
    @Problems({"space-closed", "space-limit-reached"})
    @Problems("state-conflict: it has no address")
    @Problems("idempotency-key-reused")
    @Problems("too-many-requests: too many mails today")
    public Response correct(
            @PathParam("idOrSlug") String idOrSlug,
            @PathParam("invitationId") UUID invitationId,
            @HeaderParam(IdempotentRequest.HEADER) @Nullable String key,
            @NotNull @Valid AddressCorrectionRequest request) {
        UUID editor = caller.require().userId();
        SpaceKey space = SpaceKey.parse(idOrSlug);
        EmailAddress address = EmailAddress.parse(request.email()).orElseThrow();
        String route = "POST /spaces/" + idOrSlug + "/invitations/" + invitationId + "/correct";
        return keys.once(
                IdempotentRequest.of(editor, editor, key, route, request),
                () ->
                        InvitationResource.respond(
                                invitations.correct(space, editor, invitationId, address)));
    }
}
