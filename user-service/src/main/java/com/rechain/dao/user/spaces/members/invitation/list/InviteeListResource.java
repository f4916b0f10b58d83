package com.rechain.dao.user.spaces.members.invitation.list;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.storage.idempotency.IdempotencyKeys;
import com.rechain.dao.platform.storage.idempotency.IdempotentRequest;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.imports.list.ListOptions;
import com.rechain.dao.user.spaces.imports.list.ListPreview;
import com.rechain.dao.user.spaces.imports.list.ListQuery;
import com.rechain.dao.user.spaces.imports.list.ListReader;
import com.rechain.dao.user.spaces.imports.list.PeopleList;
import com.rechain.dao.user.spaces.imports.list.upload.ListAccess;
import com.rechain.dao.user.spaces.imports.list.upload.ListAccess.Editor;
import com.rechain.dao.user.spaces.imports.list.upload.ListPurpose;
import com.rechain.dao.user.spaces.members.invitation.InvitationOffer;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.time.Clock;
import java.time.LocalDate;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Invites many people at once from an uploaded list, and previews the effect. */
@Path("/api/v1/spaces/{idOrSlug}/invitation-lists")
@Tag(name = "invitations")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("forbidden: only owners and admins may")
@Problems("not-found: no space that I may see")
@Problems("payload-too-large: the list is over a limit")
@Problems("unavailable: other large lists are being read")
public class InviteeListResource {
    private static final String EXAMPLE =
            "email,role,weight\nada@example.org,AUTHOR,1\ncharles@example.org,,\n";
    private static final InvitationOffer DEFAULT_OFFER =
            new InvitationOffer(SpaceRole.MEMBER, null, "");

    private final InviteeListService invitations;
    private final ListAccess access;
    private final IdempotencyKeys keys;
    private final CurrentCaller caller;
    private final Clock clock;

    InviteeListResource(
            InviteeListService invitations,
            ListAccess access,
            IdempotencyKeys keys,
            Clock clock,
            CurrentCaller caller) {
        this.invitations = invitations;
        this.access = access;
        this.keys = keys;
        this.clock = clock;
        this.caller = caller;
    }

    @POST
    @Consumes(ListQuery.TYPES)
    @Operation(
            operationId = "inviteList",
            summary = "Invite many people at once",
            description =
                    "For owners, and for admins if they may give each of the roles. Takes up to 5,000 people. If"
                            + " a row is not valid or something is ambiguous, no invitation is sent. A list that is"
                            + " sent again invites only those who are new in it."
                            + ListQuery.FORMATS)
    @RequestBody(
            required = true,
            content = {
                @Content(
                        mediaType = "text/csv",
                        schema = @Schema(implementation = String.class),
                        example = EXAMPLE),
                @Content(
                        mediaType = MediaType.APPLICATION_OCTET_STREAM,
                        schema = @Schema(type = SchemaType.STRING, format = "binary")),
                @Content(
                        mediaType = MediaType.APPLICATION_JSON,
                        schema = @Schema(implementation = InviteeListRequest.class))
            })
    @APIResponseSchema(InviteeListView.class)
    @Problems("malformed-request: each error names its line, or the parameter that is needed")
    @Problems({"space-closed", "space-limit-reached", "state-conflict", "idempotency-key-reused"})
    @Problems("too-many-requests: too many mails today")
    @Problems("not-in-token-space")
    public Response invite(
            @PathParam("idOrSlug") String idOrSlug,
            @HeaderParam(IdempotentRequest.HEADER) @Nullable String key,
            @BeanParam ListQuery query,
            @Context HttpHeaders headers,
            InputStream body)
            throws IOException {
        return send(
                idOrSlug,
                key,
                query.options(headers.getMediaType(), null),
                body.readAllBytes(),
                DEFAULT_OFFER);
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(hidden = true)
    public Response inviteWithOffer(
            @PathParam("idOrSlug") String idOrSlug,
            @HeaderParam(IdempotentRequest.HEADER) @Nullable String key,
            @BeanParam ListQuery query,
            @NotNull @Valid InviteeListRequest request)
            throws IOException {
        return send(
                idOrSlug,
                key,
                query.options(null, request.corrections()),
                request.content(),
                request.offer());
    }

    @POST
    @Path("/preview")
    @Consumes(ListQuery.TYPES)
    @Operation(
            operationId = "previewInvitationList",
            summary = "See whom a list would invite",
            description = "Takes the same body and parameters as inviting, and changes nothing.")
    @RequestBody(
            required = true,
            content = {
                @Content(
                        mediaType = "text/csv",
                        schema = @Schema(implementation = String.class),
                        example = EXAMPLE),
                @Content(
                        mediaType = MediaType.APPLICATION_OCTET_STREAM,
                        schema = @Schema(type = SchemaType.STRING, format = "binary")),
                @Content(
                        mediaType = MediaType.APPLICATION_JSON,
                        schema = @Schema(implementation = InviteeListRequest.class))
            })
    @APIResponse(responseCode = "200")
    @Problems("malformed-request: the file cannot be read")
    @Problems("not-in-token-space")
    public ListPreview preview(
            @PathParam("idOrSlug") String idOrSlug,
            @BeanParam ListQuery query,
            @QueryParam("rows")
                    @DefaultValue("20")
                    @Parameter(description = "How many people to show")
                    int rows,
            @Context HttpHeaders headers,
            InputStream body)
            throws IOException {
        return buildPreview(
                idOrSlug,
                query.options(headers.getMediaType(), null),
                body.readAllBytes(),
                DEFAULT_OFFER,
                rows);
    }

    @POST
    @Path("/preview")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(hidden = true)
    public ListPreview previewWithOffer(
            @PathParam("idOrSlug") String idOrSlug,
            @BeanParam ListQuery query,
            @QueryParam("rows") @DefaultValue("20") int rows,
            @NotNull @Valid InviteeListRequest request)
            throws IOException {
        return buildPreview(
                idOrSlug,
                query.options(null, request.corrections()),
                request.content(),
                request.offer(),
                rows);
    }

    private Response send(
            String idOrSlug,
            @Nullable String key,
            ListOptions options,
            byte[] file,
            InvitationOffer defaults)
            throws IOException {
        SpaceKey space = SpaceKey.parse(idOrSlug);
        Editor editor = access.require(space, caller.require().userId());
        PeopleList list = read(file, options, editor);
        IdempotentRequest idempotentRequest =
                IdempotentRequest.of(
                        editor.accountId(),
                        editor.accountId(),
                        key,
                        "POST /spaces/" + idOrSlug + "/invitation-lists",
                        InviteeListService.lines(list, defaults, editor.space()));
        return keys.once(
                idempotentRequest,
                () -> Response.ok(invitations.invite(space, editor, list, defaults)).build());
    }

    private PeopleList read(byte[] file, ListOptions options, Editor editor) throws IOException {
        return ListReader.read(
                file,
                ListPurpose.INVITATIONS,
                options,
                editor.space().scale(),
                LocalDate.now(clock));
    }

    private ListPreview buildPreview(
            String idOrSlug, ListOptions options, byte[] file, InvitationOffer defaults, int rows)
            throws IOException {
        Editor editor = access.require(SpaceKey.parse(idOrSlug), caller.require().userId());
        PeopleList list = read(file, options, editor);
        return invitations.preview(editor, list, defaults, rows);
    }
}
