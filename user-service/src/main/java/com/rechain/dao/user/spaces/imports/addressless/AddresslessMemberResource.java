package com.rechain.dao.user.spaces.imports.addressless;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.storage.idempotency.IdempotencyKeys;
import com.rechain.dao.platform.storage.idempotency.IdempotentRequest;
import com.rechain.dao.user.spaces.core.roster.MemberView;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Manages the members without an email address over HTTP. */
@Path("/api/v1/spaces/{idOrSlug}/addressless-members")
@Tag(name = "spaces")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("forbidden: only owners and admins may")
@Problems("not-found: no space that I may see, or no such member without an address")
public class AddresslessMemberResource {

    private final AddresslessMembers members;
    private final IdempotencyKeys keys;
    private final CurrentCaller caller;

    AddresslessMemberResource(
            AddresslessMembers members, IdempotencyKeys keys, CurrentCaller caller) {
        this.members = members;
        this.keys = keys;
        this.caller = caller;
    }

    @POST
    @Operation(
            operationId = "addAddresslessMember",
            summary = "Add a member without an address of their own",
            description =
                    "The person is a member at once, and cannot sign in. They vote on paper, with the code of a letter, or with links that go to a shared address.")
    @APIResponseSchema(
            value = MemberView.class,
            responseCode = "201",
            responseDescription = "The new member")
    @Problems({"space-closed", "space-limit-reached", "idempotency-key-reused"})
    @Problems("not-in-token-space")
    public Response add(
            @PathParam("idOrSlug") String idOrSlug,
            @HeaderParam(IdempotentRequest.HEADER) @Nullable String key,
            @NotNull @Valid AddresslessMemberRequest request) {
        UUID editor = caller.require().userId();
        String route = "POST /spaces/" + idOrSlug + "/addressless-members";
        return keys.once(
                IdempotentRequest.of(editor, editor, key, route, request),
                () -> {
                    MemberView added =
                            members.add(SpaceKey.parse(idOrSlug), editor, request.member());
                    return Response.status(Response.Status.CREATED).entity(added).build();
                });
    }

    @GET
    @Path("/{userId}")
    @Operation(
            operationId = "getAddresslessMember",
            summary = "The name and shared address of such a member")
    @APIResponseSchema(AddresslessDetails.class)
    public Response details(
            @PathParam("idOrSlug") String idOrSlug, @PathParam("userId") UUID userId) {
        return Ok.noStore(
                members.details(SpaceKey.parse(idOrSlug), caller.require().userId(), userId));
    }

    @PUT
    @Path("/{userId}")
    @Operation(
            operationId = "correctAddresslessMember",
            summary = "Correct the name and shared address of such a member",
            description =
                    "Another address ends the links that were mailed to the old one, whose reader then cannot take the membership over.")
    @APIResponse(responseCode = "204", description = "Corrected")
    public Response correct(
            @PathParam("idOrSlug") String idOrSlug,
            @PathParam("userId") UUID userId,
            @NotNull @Valid AddresslessDetails details) {
        members.correct(SpaceKey.parse(idOrSlug), caller.require().userId(), userId, details);
        return Response.noContent().build();
    }

    @DELETE
    @Path("/{userId}")
    @Operation(
            operationId = "eraseAddresslessMember",
            summary = "Close the account of such a member",
            description =
                    "Ends the membership, and erases name and address. Ballots stay. It works for a former member too.")
    @APIResponse(responseCode = "204", description = "Erased")
    @Problems("state-conflict: the account is suspended")
    public Response erase(
            @PathParam("idOrSlug") String idOrSlug, @PathParam("userId") UUID userId) {
        members.erase(SpaceKey.parse(idOrSlug), caller.require().userId(), userId);
        return Response.noContent().build();
    }
}
